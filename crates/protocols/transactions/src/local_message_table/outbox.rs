//! The outbox table.

use crate::components::database::Transaction;
use crate::components::messaging::Event;
use crate::components::ranges::Ranges;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use std::collections::VecDeque;

/// A row ID. Like `AUTO_INCREMENT`, it is assigned on insert, not on commit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct RowId(pub u32);

/// The status of an outbox row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Status {
    /// Pending.
    New,
    /// Sent, awaiting the receiver's callback.
    Sent,
}

/// An outbox row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Row {
    pub event: Event,
    pub status: Status,
}

/// An outbox update. With `kept`, a sent row stays until its callback arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum OutboxUpdate {
    #[kind("row-inserted")]
    #[about(event)]
    Insert { row: RowId, event: Event },
    /// An outbox update: the row was sent.
    #[word("row-sent" = "row sent", "消息记录：已发送", "更新消息表：这一行已发送。")]
    #[about(transaction)]
    Sent { row: RowId, transaction: Transaction, kept: bool },
    /// An outbox update: the callback timed out, so the row is pending again.
    #[word("row-again" = "row pending", "消息记录：待重发", "更新消息表：回执超时，这一行重新置为待发送。")]
    #[about(transaction)]
    Again { row: RowId, transaction: Transaction },
    /// An outbox update: the receiver applied the order.
    #[word("row-done" = "row done", "消息记录：已完成", "更新消息表：接收方已执行。")]
    #[about(transaction)]
    Done { row: RowId, transaction: Transaction },
    /// An outbox update: the receiver refused the order.
    #[word("row-refused" = "marked rejected", "消息记录：被拒绝", "更新消息表：接收方拒绝执行。")]
    #[about(transaction)]
    Refused { row: RowId, transaction: Transaction },
    /// The sender rejected this order, and will return the same response to any retry.
    #[word("order-rejected" = "order rejected", "订单：已拒绝", "发送方拒绝了这个订单，重复请求也得到同样的响应。")]
    Rejected { transaction: Transaction },
}

/// The outbox.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Outbox {
    /// The lowest unused row ID.
    next: RowId,
    rows: SortedMap<RowId, Row>,
    /// An index from order to row.
    by_order: SortedMap<Transaction, RowId>,
    /// The cursor of a relay that tracks the highest ID instead of each row's status.
    position: RowId,
    /// Recently finished rows, and whether the receiver applied each.
    over: VecDeque<(Event, bool)>,
    refused: Ranges,
    rejected: Ranges,
}

impl Outbox {
    /// The number of finished rows retained.
    const RETAINED: usize = 16;

    /// The next row ID.
    pub fn next(&self) -> RowId {
        self.next
    }

    /// Unfinished rows, in ID order.
    pub fn rows(&self) -> impl Iterator<Item = (RowId, Row)> + '_ {
        self.rows.iter().map(|(id, row)| (*id, *row))
    }

    /// Recently finished rows, and whether the receiver applied each.
    pub fn over(&self) -> impl Iterator<Item = (Event, bool)> + '_ {
        self.over.iter().copied()
    }

    /// The order's row, if it is unfinished.
    pub fn row_of(&self, transaction: Transaction) -> Option<(RowId, Row)> {
        let id = *self.by_order.get(&transaction)?;
        self.rows.get(&id).map(|row| (id, *row))
    }

    /// The cursor of a relay that tracks the highest ID.
    pub fn position(&self) -> RowId {
        self.position
    }

    /// Whether the receiver has refused the order.
    pub fn is_refused(&self, transaction: Transaction) -> bool {
        self.refused.contains(transaction.0)
    }

    /// Whether the sender has rejected the order.
    pub fn is_rejected(&self, transaction: Transaction) -> bool {
        self.rejected.contains(transaction.0)
    }

    fn finish(&mut self, id: RowId, is_applied: bool) {
        if let Some(row) = self.rows.remove(&id) {
            self.by_order.remove(&row.event.transaction);
            self.over.push_back((row.event, is_applied));
            if self.over.len() > Self::RETAINED {
                self.over.pop_front();
            }
        }
    }
}

impl Durable for Outbox {
    type Record = OutboxUpdate;

    fn apply(&mut self, change: &OutboxUpdate) {
        match *change {
            OutboxUpdate::Insert { row, event } => {
                self.next = self.next.max(RowId(row.0 + 1));
                self.rows.insert(row, Row { event, status: Status::New });
                self.by_order.insert(event.transaction, row);
            }
            OutboxUpdate::Sent { row, kept, .. } => {
                self.position = self.position.max(row);
                match self.rows.get_mut(&row) {
                    Some(sent) if kept => sent.status = Status::Sent,
                    _ => self.finish(row, true),
                }
            }
            OutboxUpdate::Again { row, .. } => {
                if let Some(row) = self.rows.get_mut(&row) {
                    row.status = Status::New;
                }
            }
            OutboxUpdate::Done { row, .. } => self.finish(row, true),
            OutboxUpdate::Refused { row, transaction } => {
                self.refused.insert(transaction.0);
                self.finish(row, false);
            }
            OutboxUpdate::Rejected { transaction } => {
                self.rejected.insert(transaction.0);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::components::business::Order;

    fn event(number: u32) -> Event {
        Event { transaction: Transaction(number), order: Order { row: 0, units: 1 } }
    }

    #[test]
    fn a_sent_row_can_be_resent_until_it_is_done() {
        let mut outbox = Outbox::default();
        let row = RowId(0);
        let transaction = Transaction(1);
        let status = |outbox: &Outbox| outbox.row_of(transaction).map(|(_, row)| row.status);
        outbox.apply(&OutboxUpdate::Insert { row, event: event(1) });
        assert_eq!(status(&outbox), Some(Status::New));
        outbox.apply(&OutboxUpdate::Sent { row, transaction, kept: true });
        assert_eq!(status(&outbox), Some(Status::Sent));
        outbox.apply(&OutboxUpdate::Again { row, transaction });
        assert_eq!(status(&outbox), Some(Status::New));
        outbox.apply(&OutboxUpdate::Done { row, transaction });
        assert_eq!(status(&outbox), None);
        assert_eq!(outbox.over().collect::<Vec<_>>(), [(event(1), true)]);
    }

    #[test]
    fn without_callbacks_a_row_is_finished_once_sent() {
        let mut outbox = Outbox::default();
        let row = RowId(4);
        let transaction = Transaction(9);
        outbox.apply(&OutboxUpdate::Insert { row, event: event(9) });
        outbox.apply(&OutboxUpdate::Sent { row, transaction, kept: false });
        assert_eq!((outbox.rows().count(), outbox.next(), outbox.position()), (0, RowId(5), RowId(4)));
    }
}
