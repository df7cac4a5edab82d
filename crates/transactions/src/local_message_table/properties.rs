//! What this protocol adds to the properties of messages: order, and a table that does not grow for ever.

use super::LocalMessageTable;
use super::outbox::Status;
use super::sender::Sender;
use super::settings::SENDER_NODE;
use faultline_components::database::{RowNumber, Transaction};
use faultline_components::flexible::{self, Posting, Reader};
use faultline_components::messaging;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// The identifiers of the properties that this protocol adds.
pub const IN_ORDER: Claim = always(
    "in-order-for-each-product",
    "The receiver books the orders for one product in the order in which the sender committed them",
    "同一商品的订单，接收方的执行顺序与发送方的提交顺序一致",
)
.so_far("Every product's orders are in order yet", "同一商品的订单目前没乱序")
.broken("Orders for a product were mixed up", "同一商品的订单乱序了")
.held("Orders for a product stayed in order", "同一商品的订单没乱序")
.source("Richardson, Microservices Patterns, 2018, §3.3; Debezium, Outbox Event Router");
pub const OUTBOX_EMPTY: Claim = eventually(
    "the-table-empties",
    "In the end no message is left in the sender's table",
    "最终，消息表里没有未完成的消息",
)
.so_far("A message waits in the table", "消息表里有待办消息")
.broken("A message still waits in the table", "消息表里还有待办消息")
.held("No message waits in the table", "消息表里没有待办消息")
.source("Richardson, Microservices Patterns, 2018, §3.3");

/// All properties.
pub static PROPERTIES: [Property; 8] = [
    flexible::no_effect_twice::<LocalMessageTable>(),
    messaging::committed_first::<LocalMessageTable>(),
    messaging::in_hands::<LocalMessageTable>(),
    IN_ORDER.watched(|| watching(InOrder::default(), InOrder::judge)),
    flexible::all_or_nothing::<LocalMessageTable>(),
    OUTBOX_EMPTY.watched(outbox_empty),
    flexible::conserved::<LocalMessageTable>(),
    flexible::answered::<LocalMessageTable>(),
];

/// Which orders the sender has committed for each product and the receiver has not done, in order; and the latest that
/// the receiver has done.
#[derive(Clone, Default, Serialize)]
struct InOrder {
    reader: Reader,
    committed: SortedMap<RowNumber, Vec<Transaction>>,
}

impl InOrder {
    /// Whoever the receiver passes over is taken off the list: what it does later comes too late.
    fn done(&mut self, row: RowNumber, transaction: Transaction) -> Option<Transaction> {
        let waiting = self.committed.get_mut(&row)?;
        let place = waiting.iter().position(|waits| *waits == transaction)?;
        let passed_over = waiting.first().copied().filter(|first| *first != transaction);
        waiting.drain(..=place);
        passed_over
    }

    fn judge(&mut self, view: &View) -> Judgement {
        for Posting { transaction, written, .. } in self.reader.news::<LocalMessageTable>(view) {
            let Some(row) = written.map(|written| written.change.row) else { continue };
            if view.step.node == SENDER_NODE {
                self.committed.entry(row).or_default().push(transaction);
            } else if let Some(first) = self.done(row, transaction) {
                let (product, first) = (row + 1, first.0);
                return Judgement::Broken(say!(
                    "Payments applied order {transaction:#} before order {first}, which Stock committed first for product {product}",
                    "商品 {product} 的订单 {first} 先提交，收款服务却先执行了订单 {transaction:#}"
                ));
            }
        }
        Judgement::Unchanged
    }
}

fn outbox_empty() -> Box<dyn Monitor> {
    watching(Outstanding::default(), |outstanding, view| {
        let changes = matches!(view.step.kind, StepKind::Durable(_) | StepKind::Strike(_) | StepKind::Start);
        if outstanding.has_begun() && (!changes || view.step.node != SENDER_NODE) {
            return Judgement::Unchanged;
        }
        let row = view.node::<Sender>(SENDER_NODE).and_then(|(_, disk)| disk.table.rows().next());
        let first = row.map(|(_, row)| (row.event.transaction, row.status));
        outstanding.judge(first, |(transaction, status)| match status {
            Status::New => say!(
                "the message of order {transaction:#} is still in the outbox",
                "订单 {transaction:#} 的消息还没有发出"
            ),
            Status::Sent => say!(
                "the message of order {transaction:#} was sent, but no callback has arrived",
                "订单 {transaction:#} 的消息已发出，还没有收到回执"
            ),
        })
    })
}
