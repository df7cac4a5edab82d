//! The saga's properties: those of eventually consistent transactions, and three of its own.

use super::client::Client;
use super::message::Message;
use super::service::Service;
use crate::components::atomic_commitment::NAMES;
use crate::components::database::Transaction;
use crate::components::eventual::service_rows::Operation;
use crate::components::eventual::{self, Probe, Reader, ServiceRows, display_name};
use faultline_protocol::prelude::*;
use faultline_sim::bookkeeping;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// Compensation runs in reverse step order.
pub const LAST_FIRST: PropertySpec =
    always("last-step-is-undone-first", "Compensations run in reverse order", "按步骤的逆序补偿")
        .so_far("Compensation order is correct so far", "目前补偿顺序正确")
        .broken("Steps were compensated out of order", "补偿顺序错误")
        .held("Steps were compensated in reverse order", "均按逆序补偿")
        .source("Garcia-Molina, Salem 1987: T1 … Tj, Cj … C1");
pub const NO_WAY_BACK: PropertySpec = always(
    "no-way-back-after-the-pivot",
    "Nothing is compensated after the pivot",
    "关键步骤完成之后，不再补偿任何步骤",
)
.so_far("No compensation after the pivot so far", "关键步骤之后暂无补偿")
.broken("Compensation ran after the pivot", "关键步骤提交后仍执行了补偿")
.held("No compensation after the pivot", "关键步骤之后没有补偿")
.source("Richardson 2018, §4.3: after the pivot only forward");
pub const TOLD_THE_TRUTH: PropertySpec = always(
    "nobody-is-told-what-is-taken-back",
    "No order is rolled back after the customer is notified",
    "已通知顾客的订单不会回滚",
)
.so_far("No false notification so far", "目前没有错误通知")
.broken("A customer got a false notification", "顾客收到了错误通知")
.held("Every notification was correct", "通知都正确")
.source("Richardson 2018, §4.3: what cannot be compensated comes after the pivot");

pub static PROPERTIES: [Property; 12] = [
    eventual::no_effect_twice::<SagaProbe>(),
    eventual::no_late_effect::<SagaProbe>(),
    eventual::undoes_what_was_done::<SagaProbe>(),
    LAST_FIRST.watched(|| watching(ReverseOrder::default(), ReverseOrder::check)),
    NO_WAY_BACK.watched(|| watching(PivotIsFinal::default(), PivotIsFinal::check)),
    TOLD_THE_TRUTH.watched(|| watching(NotificationIsFinal::default(), NotificationIsFinal::check)),
    eventual::no_lost_update::<SagaProbe>(),
    eventual::never_below_zero::<SagaProbe>(),
    eventual::all_or_nothing::<SagaProbe>(),
    eventual::conserved::<SagaProbe>(),
    eventual::answered::<SagaProbe>(),
    eventual::intermediate::<SagaProbe>(),
];

/// How the monitors of eventually consistent transactions see this protocol.
pub struct SagaProbe;

impl Probe for SagaProbe {
    fn rows<'a>(view: &View<'a>, node: NodeId) -> Option<&'a ServiceRows> {
        view.node::<Service>(node).map(|(_, store)| &store.rows)
    }

    fn unanswered(view: &View, node: NodeId) -> Option<Option<Transaction>> {
        let (client, _) = view.node::<Client>(node)?;
        client?.orders.unanswered()
    }
}

/// A node's ID. Without an orchestrator the services follow the client.
pub fn name(node: NodeId, orchestrated: bool) -> &'static str {
    let index = if orchestrated || node.0 == 0 { node.index() } else { node.index() + 1 };
    NAMES.get(index).copied().unwrap_or("?")
}

/// The steps and compensations that became durable in this event.
fn new_effects(reader: &mut Reader, view: &View) -> Vec<(Transaction, Operation)> {
    let with_effect = reader.changes::<SagaProbe>(view).into_iter().filter(|posting| posting.written.is_some());
    with_effect.map(|posting| (posting.transaction, posting.operation)).collect()
}

/// Each order's uncompensated steps, with their nodes.
#[derive(Clone, Default, Serialize)]
struct ReverseOrder {
    reader: Reader,
    /// Each node's step, from 1. Recorded at startup, because the node may be down when its step becomes durable.
    #[serde(serialize_with = "bookkeeping::value")]
    steps: SortedMap<NodeId, u8>,
    applied: SortedMap<Transaction, SortedSet<(u8, NodeId)>>,
}

impl ReverseOrder {
    fn check(&mut self, view: &View) -> MonitorOutput {
        let node = view.step.node;
        if let Some((Some(service), _)) = view.node::<Service>(node) {
            self.steps.insert(node, service.step());
        }
        for (transaction, operation) in new_effects(&mut self.reader, view) {
            let applied = self.applied.entry(transaction).or_default();
            let step = (self.steps.get(&node).copied().unwrap_or_default(), node);
            match operation {
                Operation::Action => {
                    applied.insert(step);
                }
                _ => {
                    applied.remove(&step);
                    if let Some((_, later)) = applied.last().filter(|later| **later > step) {
                        let here = display_name::<SagaProbe>(view, node);
                        let later = display_name::<SagaProbe>(view, *later);
                        return MonitorOutput::Broken(say!(
                            "{here} compensated order {transaction:#} out of sequence: the later step at {later} had not been compensated yet",
                            "{}服务已补偿订单 {transaction:#}，但排在其后的{}服务尚未补偿",
                            here.zh,
                            later.zh
                        ));
                    }
                }
            }
        }
        MonitorOutput::Unchanged
    }
}

/// Which orders have passed their pivot.
#[derive(Clone, Default, Serialize)]
struct PivotIsFinal {
    reader: Reader,
    passed: SortedSet<Transaction>,
}

impl PivotIsFinal {
    fn check(&mut self, view: &View) -> MonitorOutput {
        let node = view.step.node;
        for (transaction, operation) in new_effects(&mut self.reader, view) {
            match operation {
                Operation::Action => {
                    let (service, _) = view.node::<Service>(node).unzip();
                    if service.flatten().is_some_and(Service::is_pivot) {
                        self.passed.insert(transaction);
                    }
                }
                _ if self.passed.contains(&transaction) => {
                    let here = display_name::<SagaProbe>(view, node);
                    return MonitorOutput::Broken(say!(
                        "{here} compensates order {transaction:#} after its pivot, which cannot be undone",
                        "订单 {transaction:#} 的关键步骤已经完成、无法撤销，{}服务却做了补偿",
                        here.zh
                    ));
                }
                _ => {}
            }
        }
        MonitorOutput::Unchanged
    }
}

/// The orders whose customer was notified, and those with a compensated step.
#[derive(Clone, Default, Serialize)]
struct NotificationIsFinal {
    reader: Reader,
    told: SortedSet<Transaction>,
    compensated: SortedSet<Transaction>,
}

impl NotificationIsFinal {
    fn check(&mut self, view: &View) -> MonitorOutput {
        let heard = match view.delivered().and_then(|message| message.payload.get::<Message>()) {
            Some(Message::Text { transaction }) => Some(*transaction),
            _ => None,
        };
        let compensated = new_effects(&mut self.reader, view).into_iter().filter(|(_, operation)| operation.undoes());
        let compensated: Vec<Transaction> = compensated.map(|(transaction, _)| transaction).collect();
        self.told.extend(heard);
        self.compensated.extend(compensated.iter().copied());
        let wrong =
            heard.into_iter().chain(compensated).find(|it| self.told.contains(it) && self.compensated.contains(it));
        match wrong {
            Some(transaction) => MonitorOutput::Broken(say!(
                "the customer was told by SMS that order {transaction:#} had shipped, but it was rolled back",
                "顾客已收到订单 {transaction:#} 的发货短信，订单却被回滚，而短信无法撤回"
            )),
            None => MonitorOutput::Unchanged,
        }
    }
}
