//! The ledger panel: every service's rows and the conserved sum.

use super::Site;
use super::barrier::Barrier;
use super::service_rows::{Levels, ServiceRows};
use crate::components::business::{Business, PRICE_YUAN};
use faultline_protocol::prelude::*;

/// Whether services reserve resources, in which case rows show the reserved amounts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Account {
    Reserving,
    Direct,
}

/// A share of the sum that no service currently holds.
pub struct InTransit {
    /// Where: "in flight".
    pub name: Text,
    pub yuan: i64,
}

/// The panel. `sites` starts with Stock and Payments. `open` means that an order is unfinished, so the sum may differ.
pub fn panel(account: Account, sites: &[Site], elsewhere: Vec<InTransit>, open: bool) -> Panel {
    let databases = sites.iter().zip(1u8..).map(|(site, number)| database(account, site, number)).collect();
    let title = Text::new("Service databases", "各服务的数据库");
    Panel::Ledger(Ledger { title, databases, sum: sum(account, sites, elsewhere, open) })
}

fn database(account: Account, site: &Site, number: u8) -> Database {
    let rows = (0..site.schema.rows).map(|row| {
        let Levels { available, frozen, pending } = site.stored.levels(&site.schema, row);
        let working = site.working.map(|service_rows| service_rows.levels(&site.schema, row));
        Row {
            key: format!("#{}", row + 1),
            initially: site.schema.initially,
            committed: available,
            uncommitted: working.map(|levels| levels.available).filter(|working| *working != available),
            reserved: (account == Account::Reserving).then_some(Reserved { frozen, pending }),
            locked_by: None,
            waiting: Vec::new(),
        }
    });
    Database {
        node: site.node,
        name: Business::name(number).clone(),
        unit: Business::unit(number).clone(),
        rows: rows.collect(),
        journals: site.journals.clone(),
    }
}

/// The sum over all rows of a site.
fn total(site: &Site, of: fn(Levels) -> i64) -> i64 {
    (0..site.schema.rows).map(|row| of(site.stored.levels(&site.schema, row))).sum()
}

fn sum(account: Account, sites: &[Site], elsewhere: Vec<InTransit>, open: bool) -> Option<ConservedSum> {
    let [stock, payments, ..] = sites else { return None };
    let at_first = |site: &Site| i64::from(site.schema.rows) * site.schema.initially;
    let expected = at_first(stock) * PRICE_YUAN + at_first(payments);
    let mut parts = vec![
        SumPart { name: Text::new("stock", "库存"), amount: PRICE_YUAN * total(stock, |levels| levels.available) },
        SumPart { name: Text::new("payments", "已收款"), amount: total(payments, |levels| levels.available) },
    ];
    if account == Account::Reserving {
        let frozen = PRICE_YUAN * total(stock, |levels| levels.frozen);
        parts.insert(1, SumPart { name: Text::new("frozen", "已冻结"), amount: frozen });
    }
    parts.extend(elsewhere.into_iter().map(|InTransit { name, yuan }| SumPart { name, amount: yuan }));
    Some(ConservedSum {
        name: Text::new("Total value (¥)", "总价值（元）"),
        expected,
        now: parts.iter().map(|part| part.amount).sum(),
        in_progress: open,
        parts,
    })
}

/// The change in yuan of stock value plus payments since the start.
pub(super) fn imbalance_yuan(stock: &ServiceRows, payments: &ServiceRows) -> i64 {
    stock.net_change() * PRICE_YUAN + payments.net_change()
}

/// The barrier's rows for the ledger: each operation and, in brackets, the one that inserted it if different.
pub fn barrier_journal(barrier: &Barrier) -> Journal {
    let line = |row: super::barrier::Row| {
        let operation = row.operation.word();
        let reason = row.reason.word();
        let by_another = row.operation != row.reason;
        let word = if by_another { format!("{operation} ({reason})") } else { operation.to_owned() };
        (row.transaction.to_string(), Text { en: word.clone().into(), zh: word.into() })
    };
    Journal { name: Text::new("barrier", "屏障表"), lines: barrier.rows().map(line).collect() }
}
