//! The state card of a service that keeps books.

use super::barrier::Barrier;
use super::service_rows::{Anomaly, Operation, ServiceRows};
use crate::components::business::Business;
use crate::components::order_cards::{flagged, joined};
use faultline_protocol::prelude::*;

/// The books of the service of that number, from 1.
pub struct ServiceData<'a> {
    pub business: Business,
    pub number: u8,
    /// The service's rows.
    pub rows: &'a ServiceRows,
}

impl ServiceData<'_> {
    /// What is available in all rows together.
    pub fn available(&self) -> i64 {
        let initially = self.business.schema(self.number).initially;
        let change: i64 = self.rows.touched().map(|(_, levels)| levels.available - initially).sum();
        self.business.initial_total(self.number) + change
    }

    /// What is frozen or pending in all rows together.
    pub fn reserved(&self) -> i64 {
        self.rows.touched().map(|(_, levels)| levels.frozen + levels.pending).sum()
    }

    /// What the last local transaction did to the total: "stock 20 → 19".
    pub fn last_change(&self) -> Text {
        let written = self.rows.last().and_then(|posting| posting.written);
        let change = written.map_or(0, |written| written.after.available - written.before.available);
        let now = self.available();
        Business::transition(self.number, now - change, now)
    }

    /// A band for the last local transaction, which the protocol calls `name`.
    pub fn band(&self, kind: BandKind, name: Text) -> Option<Band> {
        let transaction = self.rows.last()?.transaction;
        self.business.band(kind, Some(transaction), joined(&name, &self.last_change()), name)
    }

    /// A card with the total and a band. An anomaly in the books replaces the band.
    pub fn card(&self, band: Option<Band>) -> Card {
        let total = literal(Business::amount(self.number, self.available()));
        let card = Card::new(Icon::Database).field(Business::column(self.number).clone(), total).band(band);
        let Some(anomaly) = self.rows.anomaly() else { return card };
        let alert = match anomaly {
            Anomaly::Repeated(Operation::Action) if Business::is_money(self.number) => {
                Text::new("Charged twice", "重复扣款")
            }
            Anomaly::Repeated(_) => Text::new("Applied twice", "重复执行"),
            Anomaly::Late(Operation::Try) => Text::new("Late Try", "悬挂"),
            Anomaly::Late(_) => Text::new("Late action", "悬挂"),
            Anomaly::UndoneWithoutEffect => Text::new("Bad rollback", "误回滚"),
            Anomaly::LostUpdate => Text::new("Lost update", "丢失更新"),
            Anomaly::BelowZero => Text::new("Below zero", "出现负数"),
        };
        let detail = match anomaly {
            Anomaly::Late(Operation::Try) => Text::new("reserved after Cancel", "Cancel 之后才预留"),
            Anomaly::Late(_) => Text::new("applied after its compensation", "补偿之后才执行"),
            Anomaly::UndoneWithoutEffect => Text::new("undid an unapplied step", "撤销了未执行的操作"),
            Anomaly::BelowZero if self.reserved() < 0 => {
                let reserved = self.reserved();
                joined(&alert, &say!("reserved = {reserved}", "预留 = {reserved}"))
            }
            _ if self.business.orders > 2 => alert.clone(),
            _ => joined(&alert, &self.last_change()),
        };
        flagged(card, alert, detail)
    }

    /// The barrier's TCC rows for the order of the last local transaction: "try, cancel".
    pub fn barrier_rows(&self, barrier: &Barrier) -> Option<Text> {
        use Operation::{Cancel, Confirm, Try};
        let transaction = self.rows.last()?.transaction;
        let present = [Try, Confirm, Cancel].into_iter();
        let words: Vec<&str> = present
            .filter(|operation| barrier.reason(transaction, *operation).is_some())
            .map(Operation::word)
            .collect();
        (!words.is_empty()).then(|| literal(words.join(", ")))
    }
}
