//! The workload of all transaction protocols: a shop whose orders update several databases.
//!
//! Database 1 is Stock and database 2 is Payments; up to six more can take part. The invariant is that the value of the
//! stock plus the payments received is constant, so a partially applied order changes the sum permanently.
//!
//! An order's product and quantity depend on the seed and its number but not on the protocol, so all protocols get the
//! same load.

use super::database::{Database, RowDelta, RowNumber, Schema, Stored, Transaction};
use faultline_protocol::prelude::*;
use faultline_sim::show;

/// The maximum number of databases in an order.
pub const DATABASES_MAX: u8 = 8;
/// The maximum number of products. Each is one row in every database.
pub const ROWS_MAX: RowNumber = 64;
/// The unit price of every product, in yuan.
pub const PRICE_YUAN: i64 = 30;
/// The maximum number of units in an order.
pub const UNITS_MAX: u16 = 3;
/// The minimum initial stock of each product. It is raised so that every order can succeed.
const STOCK_MIN: i64 = 10;
/// An upper bound that no run reaches.
const UNLIMITED: i64 = 1_000_000_000;
/// The number of orders in a sandbox, where the user places them.
const ON_DEMAND: u32 = u32::MAX;
/// In a sandbox, Payments accepts the price of fewer units than this in total.
const UNITS_OVER_LIMIT_MAX: u16 = 500;

/// An order for one product.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Order {
    /// The product: the row that it touches in every database.
    pub row: RowNumber,
    pub units: u16,
}

impl Order {
    /// The random order with this number. `draw` returns 64 random bits for a label and a key.
    pub fn drawn(number: u32, rows: RowNumber, draw: impl Fn(&str, &[u64]) -> u64) -> Order {
        let name = [u64::from(number)];
        Order {
            row: (draw("product", &name) % u64::from(rows.max(1))) as RowNumber,
            units: 1 + (draw("units", &name) % u64::from(UNITS_MAX)) as u16,
        }
    }

    /// The total price, in yuan.
    pub fn price_yuan(self) -> i64 {
        i64::from(self.units) * PRICE_YUAN
    }
}

/// How an order changes a database's row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Effect {
    /// Subtracts the units ordered.
    TakesUnits,
    /// Adds the price.
    ReceivesPrice,
    /// Adds ten points for each unit.
    AddsPoints,
    /// Adds one.
    AddsOne,
    /// Subtracts one.
    TakesOne,
}

/// The description of one database.
struct Kind {
    name: Text,
    /// The name of its value column.
    column: Text,
    unit: Text,
    effect: Effect,
    /// The reason that it gives for rejecting an order.
    refusal: Text,
}

static KINDS: [Kind; DATABASES_MAX as usize] = [
    Kind {
        name: Text::new("Stock", "库存"),
        column: Text::new("stock", "库存"),
        unit: Text::new("units", "件"),
        effect: Effect::TakesUnits,
        refusal: Text::new("the product is out of stock", "库存不足"),
    },
    Kind {
        name: Text::new("Payments", "支付"),
        column: Text::new("revenue", "收款额"),
        unit: Text::new("yuan", "元"),
        effect: Effect::ReceivesPrice,
        refusal: Text::new("the card is over its limit", "银行卡超出限额"),
    },
    Kind {
        name: Text::new("Orders", "订单"),
        column: Text::new("orders", "订单数"),
        unit: Text::new("orders", "单"),
        effect: Effect::AddsOne,
        refusal: Text::new("it is not accepting orders", "已停止接单"),
    },
    Kind {
        name: Text::new("Coupons", "优惠券"),
        column: Text::new("coupons", "优惠券"),
        unit: Text::new("coupons", "张"),
        effect: Effect::TakesOne,
        refusal: Text::new("no coupons are left", "优惠券已用完"),
    },
    Kind {
        name: Text::new("Points", "积分"),
        column: Text::new("points", "积分"),
        unit: Text::new("points", "分"),
        effect: Effect::AddsPoints,
        refusal: Text::new("the points account is frozen", "积分账户已冻结"),
    },
    Kind {
        name: Text::new("Shipping", "配送"),
        column: Text::new("parcels", "包裹数"),
        unit: Text::new("parcels", "件包裹"),
        effect: Effect::AddsOne,
        refusal: Text::new("there is no delivery capacity", "运力已满"),
    },
    Kind {
        name: Text::new("Invoices", "发票"),
        column: Text::new("invoices", "发票数"),
        unit: Text::new("invoices", "张"),
        effect: Effect::AddsOne,
        refusal: Text::new("the invoice quota is used up", "发票额度已用完"),
    },
    Kind {
        name: Text::new("Gift boxes", "礼盒"),
        column: Text::new("boxes", "礼盒"),
        unit: Text::new("boxes", "个"),
        effect: Effect::TakesOne,
        refusal: Text::new("no gift boxes are left", "礼盒已用完"),
    },
];

/// The shop's configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Business {
    /// How many databases an order touches, 1 to [`DATABASES_MAX`].
    pub databases: u8,
    /// How many products there are, 1 to [`ROWS_MAX`]. Fewer products mean more lock contention.
    pub rows: RowNumber,
    /// How many orders the client places. The initial stock covers all of them.
    pub orders: u32,
    /// The database, from 1, that rejects every order.
    pub refuses: Option<u8>,
    /// The initial stock of each product, if it does not follow from the number of orders.
    pub stock: Option<u16>,
}

/// One database: its volatile state (`None` while its node is down) and its durable state.
#[derive(Clone, Copy)]
pub struct Site<'a> {
    pub node: NodeId,
    pub database: Option<&'a Database>,
    pub stored: &'a Stored,
}

impl Business {
    fn kind(number: u8) -> &'static Kind {
        &KINDS[usize::from(number.clamp(1, DATABASES_MAX)) - 1]
    }

    /// In a sandbox, the user's orders replace the scripted ones.
    pub(crate) fn sandboxed_if(self, is_sandbox: bool, stock: u16) -> Business {
        if is_sandbox { Business { orders: ON_DEMAND, stock: Some(stock), ..self } } else { self }
    }

    /// The size of an order that is in stock, but that Payments refuses. `None` outside a sandbox.
    pub(crate) fn units_over_limit(&self) -> Option<u16> {
        self.stock.map(|stock| UNITS_OVER_LIMIT_MAX.min(stock / 2))
    }

    pub(crate) fn is_sandbox(&self) -> bool {
        self.orders == ON_DEMAND
    }

    /// The name of database `number`, counted from 1.
    pub fn name(number: u8) -> &'static Text {
        &Self::kind(number).name
    }

    /// The title of its node. The Chinese ends in `kind`: 库 for a database, 服务 for a service that owns one.
    pub fn title(number: u8, kind: &str) -> Text {
        let Text { en, zh } = Self::name(number);
        Text { en: en.clone(), zh: format!("{zh}{kind}").into() }
    }

    /// The unit of the database's values: "units", "yuan".
    pub fn unit(number: u8) -> &'static Text {
        &Self::kind(number).unit
    }

    /// The name of the database's value column: "stock", "revenue".
    pub fn column(number: u8) -> &'static Text {
        &Self::kind(number).column
    }

    /// Whether the database's values are money.
    pub fn is_money(number: u8) -> bool {
        Self::kind(number).effect == Effect::ReceivesPrice
    }

    /// A formatted value of the database: "19", "¥30".
    pub fn amount(number: u8, value: i64) -> String {
        let sign = if value < 0 { "-" } else { "" };
        let currency = if Self::is_money(number) { "¥" } else { "" };
        format!("{sign}{currency}{}", value.unsigned_abs())
    }

    /// The reason that the database gives for rejecting an order.
    pub fn refusal(number: u8) -> &'static Text {
        &Self::kind(number).refusal
    }

    /// Whether an order credits the database with something that others can spend: money or points.
    pub fn brings(number: u8) -> bool {
        matches!(Self::kind(number).effect, Effect::ReceivesPrice | Effect::AddsPoints)
    }

    /// The database's initial values and constraints.
    pub fn schema(&self, number: u8) -> Schema {
        let refuses = self.refuses == Some(number);
        let stock = self.stock.map_or(STOCK_MIN.max(i64::from(self.orders) * i64::from(UNITS_MAX)), i64::from);
        let payable = self.units_over_limit().map_or(UNLIMITED, |units| (i64::from(units) - 1) * PRICE_YUAN);
        let (initially, at_most) = match (Self::kind(number).effect, refuses) {
            (Effect::TakesUnits | Effect::TakesOne, false) => (stock, UNLIMITED),
            (Effect::ReceivesPrice, false) => (0, payable),
            (Effect::AddsPoints | Effect::AddsOne, false) => (0, UNLIMITED),
            (_, true) => (0, 0),
        };
        Schema { rows: self.rows.clamp(1, ROWS_MAX), initially, at_least: 0, at_most }
    }

    /// An order's changes to the database.
    pub fn changes(number: u8, order: Order) -> [RowDelta; 1] {
        let by = match Self::kind(number).effect {
            Effect::TakesUnits => -i64::from(order.units),
            Effect::ReceivesPrice => order.price_yuan(),
            Effect::AddsPoints => 10 * i64::from(order.units),
            Effect::AddsOne => 1,
            Effect::TakesOne => -1,
        };
        [RowDelta { row: order.row, by }]
    }

    /// How far the committed value of stock plus payments is from its initial value, in yuan. Zero unless an order is
    /// partially applied.
    pub fn imbalance_yuan(stock: &Stored, payments: &Stored) -> i64 {
        stock.net_change() * PRICE_YUAN + payments.net_change()
    }

    /// The current value of the conserved sum. `None` without a Payments database. `sites` are the databases in order.
    pub fn conserved_sum(&self, sites: &[Site]) -> Option<ConservedSum> {
        let [stock, payments, ..] = sites else { return None };
        let rows = i64::from(self.schema(1).rows);
        let expected = rows * (self.schema(1).initially * PRICE_YUAN + self.schema(2).initially);
        let now = expected + Self::imbalance_yuan(stock.stored, payments.stored);
        Some(ConservedSum {
            name: Text::new("Total value (¥)", "总价值（元）"),
            expected,
            now,
            in_progress: Self::in_progress(&sites[..2]),
            parts: Vec::new(),
        })
    }

    /// Whether an order is committed at one of the sites and still open at another.
    fn in_progress(sites: &[Site]) -> bool {
        let open_at = |site: &Site| -> Vec<Transaction> {
            match site.database {
                Some(database) => database.open().map(|(transaction, _)| transaction).collect(),
                None => site.stored.prepared().collect(),
            }
        };
        sites.iter().any(|site| {
            open_at(site).iter().any(|transaction| {
                sites
                    .iter()
                    .any(|other| other.node != site.node && other.stored.outcome(*transaction) == Some(Outcome::Commit))
            })
        })
    }

    /// The panel that shows the databases' rows. `sites` are the databases in order.
    pub fn ledger(&self, sites: &[Site]) -> Panel {
        let databases = sites.iter().zip(1u8..).map(|(site, number)| self.table(site, number)).collect();
        Panel::Ledger(Ledger { title: Text::new("Databases", "数据库"), databases, sum: self.conserved_sum(sites) })
    }

    fn table(&self, site: &Site, number: u8) -> show::Database {
        let schema = self.schema(number);
        let rows = (0..schema.rows)
            .map(|row| show::Row {
                key: format!("#{}", row + 1),
                initially: schema.initially,
                committed: site.stored.committed(&schema, row),
                uncommitted: site.database.and_then(|database| database.uncommitted(row)),
                reserved: None,
                locked_by: site
                    .database
                    .and_then(|database| database.holder(row))
                    .map(|transaction| transaction.subject()),
                waiting: site.database.map_or_else(Vec::new, |database| {
                    database.waiters(row).map(|transaction| transaction.subject()).collect()
                }),
            })
            .collect();
        let kind = Self::kind(number);
        let name = kind.name.clone();
        let unit = kind.unit.clone();
        show::Database { node: site.node, name, unit, rows, journals: Vec::new() }
    }

    /// A description of the order: "2 units for ¥60".
    pub fn describe(order: Order) -> Text {
        let units = order.units;
        let price = order.price_yuan();
        let plural = if units == 1 { "unit" } else { "units" };
        say!("{units} {plural} for ¥{price}", "{units} 件，共 {price} 元")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::components::database::{Record, Writing};

    const SHOP: Business = Business { databases: 8, rows: 3, orders: 20, refuses: None, stock: None };

    fn draw(purpose: &str, name: &[u64]) -> u64 {
        faultline_sim::fingerprint::mix(purpose.len() as u64 * 1_000 + name[0])
    }

    fn commit(number: u8, stored: &mut Stored, order: Order) -> Writing {
        let mut database = Database::default();
        let transaction = Transaction(1);
        let writing = database.write(stored, &SHOP.schema(number), transaction, &Business::changes(number, order));
        let prepared = database.prepare(transaction, transaction).expect("it is open");
        stored.read(&prepared);
        stored.read(&Record::Committed { transaction });
        writing
    }

    fn sites(stored: &[Stored]) -> Vec<Site<'_>> {
        (1u8..).zip(stored).map(|(node, stored)| Site { node: NodeId(node), database: None, stored }).collect()
    }

    #[test]
    fn complete_orders_conserve_the_sum_and_a_partial_order_does_not() {
        let mut stored = vec![Stored::default(); 8];
        let before = SHOP.conserved_sum(&sites(&stored)).expect("there is a Payments database");
        assert_eq!(before.now, before.expected);
        for number in 1..=20 {
            let order = Order::drawn(number, SHOP.rows, draw);
            for (database, stored) in (1u8..).zip(&mut stored) {
                assert_eq!(commit(database, stored, order), Writing::Granted, "the shop is stocked for all orders");
            }
        }
        let after = SHOP.conserved_sum(&sites(&stored)).expect("there is a Payments database");
        assert_eq!(after.now, after.expected);
        commit(1, &mut stored[0], Order { row: 0, units: 2 });
        let half = SHOP.conserved_sum(&sites(&stored)).expect("there is a Payments database");
        assert_eq!(half.now, half.expected - 60, "two units were deducted without payment");
        assert!(!half.in_progress);
    }

    #[test]
    fn every_database_can_reject_an_order() {
        for number in 1..=DATABASES_MAX {
            let shop = Business { refuses: Some(number), ..SHOP };
            let order = Order { row: 0, units: 1 };
            let changes = Business::changes(number, order);
            let writing = Database::default().write(&Stored::default(), &shop.schema(number), Transaction(1), &changes);
            assert_eq!(writing, Writing::Refused { row: 0 }, "{}", Business::name(number));
        }
    }

    #[test]
    fn there_is_no_conserved_sum_without_payments() {
        assert_eq!(SHOP.conserved_sum(&sites(&[Stored::default()])), None);
    }
}
