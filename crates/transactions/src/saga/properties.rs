//! What must be true of it: the properties of flexible transactions, and what a saga adds.

use super::client::Client;
use super::message::Message;
use super::service::Service;
use faultline_components::atomic_commitment::NAMES;
use faultline_components::database::Transaction;
use faultline_components::flexible::books::Operation;
use faultline_components::flexible::{self, Books, Probe, Reader, service_name};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// The identifiers of the properties that a saga adds.
pub const LAST_FIRST: Claim = always(
    "last-step-is-undone-first",
    "No step is compensated while a later one still stands",
    "后面的步骤补偿完之前，不会补偿前面的步骤",
)
.so_far("The last step is undone first so far", "目前都先撤销后面的步骤")
.broken("Steps were undone in the wrong order", "撤销的顺序错了")
.held("The last step was always undone first", "都先撤销后面的步骤")
.source("Garcia-Molina, Salem 1987: T1 … Tj, Cj … C1");
pub const NO_WAY_BACK: Claim = always(
    "no-way-back-after-the-pivot",
    "Nothing is compensated after the pivot",
    "关键步骤完成之后，不再补偿任何步骤",
)
.so_far("Nothing is undone past its pivot yet", "关键步骤后还没有撤销过")
.broken("An order was undone past its pivot", "过了关键步骤，却又撤销")
.held("Nothing was undone past its pivot", "关键步骤后没有撤销")
.source("Richardson 2018, §4.3: after the pivot only forward");
pub const TOLD_THE_TRUTH: Claim = always(
    "nobody-is-told-what-is-taken-back",
    "No order of which the customer had word is taken back",
    "已通知顾客的订单不会再被撤销",
)
.so_far("What customers were told is true so far", "告诉顾客的目前属实")
.broken("A customer was told what is not true", "告诉顾客的不属实")
.held("What customers were told is true", "告诉顾客的都属实")
.source("Richardson 2018, §4.3: what cannot be compensated comes after the pivot");

pub static PROPERTIES: [Property; 12] = [
    flexible::no_effect_twice::<SagaProbe>(),
    flexible::no_late_effect::<SagaProbe>(),
    flexible::undoes_what_was_done::<SagaProbe>(),
    LAST_FIRST.watched(|| watching(LastFirst::default(), LastFirst::judge)),
    NO_WAY_BACK.watched(|| watching(NoWayBack::default(), NoWayBack::judge)),
    TOLD_THE_TRUTH.watched(|| watching(ToldTheTruth::default(), ToldTheTruth::judge)),
    flexible::no_lost_update::<SagaProbe>(),
    flexible::never_below_zero::<SagaProbe>(),
    flexible::all_or_nothing::<SagaProbe>(),
    flexible::conserved::<SagaProbe>(),
    flexible::answered::<SagaProbe>(),
    flexible::intermediate::<SagaProbe>(),
];

/// How the monitors of flexible transactions see this protocol.
pub struct SagaProbe;

impl Probe for SagaProbe {
    fn books<'a>(view: &View<'a>, node: NodeId) -> Option<&'a Books> {
        view.node::<Service>(node).map(|(_, store)| &store.books)
    }

    fn unanswered(view: &View, node: NodeId) -> Option<Option<Transaction>> {
        let (client, _) = view.node::<Client>(node)?;
        client?.orders.unanswered()
    }
}

/// What a node is called. Without an orchestrator the services follow the client.
pub fn name(node: NodeId, orchestrated: bool) -> &'static str {
    let place = if orchestrated || node.0 == 0 { node.index() } else { node.index() + 1 };
    NAMES.get(place).copied().unwrap_or("?")
}

/// What became durable at the step's node, in the words of a saga: which order's step was done or taken back there.
fn news(reader: &mut Reader, view: &View) -> Vec<(Transaction, Operation)> {
    let with_effect = reader.news::<SagaProbe>(view).into_iter().filter(|posting| posting.written.is_some());
    with_effect.map(|posting| (posting.transaction, posting.operation)).collect()
}

/// Which of each order's steps stand, and where.
#[derive(Clone, Default, Serialize)]
struct LastFirst {
    reader: Reader,
    /// Which step, from 1, is whose, as each said when it started: it may be down when its step becomes durable.
    #[serde(skip)]
    steps: SortedMap<NodeId, u8>,
    standing: SortedMap<Transaction, SortedSet<(u8, NodeId)>>,
}

impl LastFirst {
    fn judge(&mut self, view: &View) -> Judgement {
        let node = view.step.node;
        if let Some((Some(service), _)) = view.node::<Service>(node) {
            self.steps.insert(node, service.step());
        }
        for (transaction, operation) in news(&mut self.reader, view) {
            let standing = self.standing.entry(transaction).or_default();
            let step = (self.steps.get(&node).copied().unwrap_or_default(), node);
            match operation {
                Operation::Action => {
                    standing.insert(step);
                }
                _ => {
                    standing.remove(&step);
                    if let Some((_, later)) = standing.last().filter(|later| **later > step) {
                        let (here, later) =
                            (service_name::<SagaProbe>(view, node), service_name::<SagaProbe>(view, *later));
                        return Judgement::Broken(say!(
                            "{here} compensated order {transaction:#} before {later}, whose step came later",
                            "{}服务已补偿订单 {transaction:#}，后面{}服务的那一步却还没有撤销",
                            here.zh,
                            later.zh
                        ));
                    }
                }
            }
        }
        Judgement::Unchanged
    }
}

/// Which orders have passed their pivot.
#[derive(Clone, Default, Serialize)]
struct NoWayBack {
    reader: Reader,
    passed: SortedSet<Transaction>,
}

impl NoWayBack {
    fn judge(&mut self, view: &View) -> Judgement {
        let node = view.step.node;
        for (transaction, operation) in news(&mut self.reader, view) {
            match operation {
                Operation::Action => {
                    let (service, _) = view.node::<Service>(node).unzip();
                    if service.flatten().is_some_and(Service::is_pivot) {
                        self.passed.insert(transaction);
                    }
                }
                _ if self.passed.contains(&transaction) => {
                    let here = service_name::<SagaProbe>(view, node);
                    return Judgement::Broken(say!(
                        "{here} compensates order {transaction:#} after its pivot, which cannot be undone",
                        "订单 {transaction:#} 的关键步骤已经完成、无法撤销，{}服务却做了补偿",
                        here.zh
                    ));
                }
                _ => {}
            }
        }
        Judgement::Unchanged
    }
}

/// Of which orders the customer had word, and which were taken back, wholly or in part.
#[derive(Clone, Default, Serialize)]
struct ToldTheTruth {
    reader: Reader,
    told: SortedSet<Transaction>,
    taken_back: SortedSet<Transaction>,
}

impl ToldTheTruth {
    fn judge(&mut self, view: &View) -> Judgement {
        let heard = match view.delivered().and_then(|message| message.payload.get::<Message>()) {
            Some(Message::Text { transaction }) => Some(*transaction),
            _ => None,
        };
        let taken_back = news(&mut self.reader, view).into_iter().filter(|(_, operation)| operation.undoes());
        let taken_back: Vec<Transaction> = taken_back.map(|(transaction, _)| transaction).collect();
        self.told.extend(heard);
        self.taken_back.extend(taken_back.iter().copied());
        let wrong =
            heard.into_iter().chain(taken_back).find(|it| self.told.contains(it) && self.taken_back.contains(it));
        match wrong {
            Some(transaction) => Judgement::Broken(say!(
                "the customer was told by SMS that order {transaction:#} is on its way, but it was rolled back",
                "已短信告诉顾客订单 {transaction:#} 已发货，订单却被撤销：短信无法收回"
            )),
            None => Judgement::Unchanged,
        }
    }
}
