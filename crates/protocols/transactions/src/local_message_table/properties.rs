//! Outbox properties: per-product ordering, and eventual draining.

use super::outbox::Status;
use super::sender::Sender;
use super::settings::SENDER_NODE;
use super::{LocalMessageTable, Payments};
use crate::components::database::{RowNumber, Transaction};
use crate::components::eventual::{self, Posting, Reader};
use crate::components::messaging;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// Per-product ordering.
pub(crate) const IN_ORDER: PropertySpec = always(
    "in-order-for-each-product",
    "Per-key ordering: for each product, Payments applies orders in the same sequence as Stock committed them",
    "按 key 有序：对于同一商品的订单，支付服务的执行顺序与库存服务的提交顺序一致",
)
.so_far("No reordering so far", "同一商品的订单暂无乱序")
.broken("Per-product ordering was violated", "同一商品的订单出现乱序")
.held("Per-product ordering was preserved", "同一商品的订单保持有序")
.source("Richardson, Microservices Patterns, 2018, §3.3; Debezium, Outbox Event Router");
pub(crate) const OUTBOX_EMPTY: PropertySpec =
    eventually("the-table-empties", "The outbox eventually drains", "消息表里的消息最终都会处理完")
        .so_far("A message is pending in the outbox", "消息表里有待处理消息")
        .broken("An outbox message is stuck", "有消息一直未能处理")
        .held("The outbox has drained", "消息表里没有待处理消息")
        .source("Richardson, Microservices Patterns, 2018, §3.3");

/// All properties.
pub(crate) static PROPERTIES: [Property; 8] = [
    eventual::no_effect_twice::<LocalMessageTable>(),
    messaging::committed_first::<LocalMessageTable>(),
    messaging::in_hands::<LocalMessageTable>(),
    IN_ORDER.watched(|| watching(InOrder::default(), InOrder::evaluate)),
    eventual::all_or_nothing::<LocalMessageTable>(),
    OUTBOX_EMPTY.watched(outbox_empty),
    eventual::conserved::<LocalMessageTable>(),
    eventual::answered::<LocalMessageTable>(),
];

/// Per product, the orders committed but not yet applied, in commit order, and the last one applied.
#[derive(Clone, Default, Serialize)]
struct InOrder {
    reader: Reader,
    committed: SortedMap<RowNumber, Vec<Transaction>>,
}

impl InOrder {
    /// Drops the orders that the receiver skipped: applying them later is a reordering.
    fn record_applied(&mut self, view: &View, row: RowNumber, transaction: Transaction) -> Option<Transaction> {
        let waiting = self.committed.get_mut(&row)?;
        let index = waiting.iter().position(|pending| *pending == transaction)?;

        // A rejected order has had its turn.
        let (_, payments) = view.node::<Payments>(view.step.node)?;
        let skipped = waiting[..index].iter().copied().find(|earlier| !payments.table.has_rejected(*earlier));
        waiting.drain(..=index);
        skipped
    }

    fn evaluate(&mut self, view: &View) -> MonitorOutput {
        for Posting { transaction, written, .. } in self.reader.changes::<LocalMessageTable>(view) {
            let Some(row) = written.map(|written| written.change.row) else { continue };
            if view.step.node == SENDER_NODE {
                self.committed.entry(row).or_default().push(transaction);
            } else if let Some(first) = self.record_applied(view, row, transaction) {
                let first = first.0;
                let stock = view.name_or(SENDER_NODE, Text::new("Stock", "库存服务"));
                let payments = view.name_or(view.step.node, Text::new("Payments", "支付服务"));
                return MonitorOutput::Broken(say!(
                    "{payments} applied order {transaction:#} before order {first}, which {stock} committed first",
                    "同一商品的订单 {first} 先提交，{payments:#}却先执行了订单 {transaction:#}"
                ));
            }
        }
        MonitorOutput::Unchanged
    }
}

fn outbox_empty() -> Box<dyn Monitor> {
    watching(Outstanding::default(), |outstanding, view| {
        let may_have_changed = matches!(view.step.kind, StepKind::Durable(_) | StepKind::Inject(_) | StepKind::Start);
        if outstanding.has_begun() && (!may_have_changed || view.step.node != SENDER_NODE) {
            return MonitorOutput::Unchanged;
        }
        let row = view.node::<Sender>(SENDER_NODE).and_then(|(_, disk)| disk.table.rows().next());
        let first = row.map(|(_, row)| (row.event.transaction, row.status));
        outstanding.evaluate(first, |(transaction, status)| match status {
            Status::New => say!(
                "the message for order {transaction:#} is still in the outbox",
                "订单 {transaction:#} 的消息还没有发出"
            ),
            Status::Sent => say!(
                "the message for order {transaction:#} was sent, but no callback has arrived",
                "订单 {transaction:#} 的消息已发出，还没有收到回执"
            ),
        })
    })
}
