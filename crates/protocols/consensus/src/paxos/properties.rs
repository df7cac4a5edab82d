//! Paxos's properties, checked against every acceptance in the run rather than what nodes have learned.

use super::acceptor::{Acceptor, Record};
use super::history;
use super::message::Message;
use super::proposer::Proposer;
use super::rules::{AcceptanceLog, AcceptorState, Number, Proposal, Value, value_to_propose};
use super::settings::{Mistake, Settings};
use faultline_protocol::prelude::*;
use faultline_sim::renaming;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::trace::{Step, Trace};

/// The properties, as mistakes and scenarios refer to them.
pub mod property {
    use faultline_protocol::prelude::*;

    pub const ONE_VALUE: PropertySpec = always("one-value", "At most one value is chosen", "最多选定一个值")
        .so_far("At most one value so far", "目前最多选定一个值")
        .broken("Two values are chosen", "选定了两个不同的值")
        .held("At most one value was chosen", "最多只选定了一个值")
        .source("Lamport, Paxos Made Simple, 2001, §2.1");
    pub const PROPOSED: PropertySpec =
        always("only-proposed", "Only a proposed value is chosen", "被选定的值必须是提议过的值")
            .broken("The chosen value was never proposed", "选定了从未提议过的值")
            .held("Only proposed values were chosen", "选定的值都来自提案")
            .source("Lamport, Paxos Made Simple, 2001, §2.1");
    pub const SAFE: PropertySpec = always(
        "higher-numbers-agree",
        "Higher-numbered proposals carry the chosen value (P2c)",
        "编号更大的提案沿用已选定的值（P2c）",
    )
    .so_far("Every proposal is safe so far", "目前所有提案都安全")
    .broken("A proposal may override a chosen value", "有提案可能推翻已选定的值")
    .held("Every proposal was safe", "所有提案都安全")
    .source("Lamport, Paxos Made Simple, 2001, §2.2, P2c");
    pub const PROMISES: PropertySpec =
        always("promises-are-kept", "Acceptors never violate a promise", "接受者不会违背承诺")
            .so_far("No promise violated so far", "目前没有接受者违背承诺")
            .broken("An acceptor violated a promise", "有接受者违背了承诺")
            .held("No promise was violated", "没有接受者违背承诺")
            .source("Lamport, Paxos Made Simple, 2001, §2.2, P1a");
    pub const ONE_PER_NUMBER: PropertySpec =
        always("one-value-per-number", "Each proposal number has at most one value", "一个提案编号只对应一个值")
            .so_far("One value per proposal number so far", "目前每个编号只对应一个值")
            .broken("A proposal number has two values", "同一编号有两个值")
            .held("No proposal number had two values", "每个编号都只对应一个值")
            .source("Lamport, Paxos Made Simple, 2001, §2.2: different proposals have different numbers");
    pub const ANNOUNCED: PropertySpec =
        always("announced-is-chosen", "Only a chosen value is learned", "只有选定的值才会被学习")
            .so_far("Only chosen values learned so far", "目前学习到的都是已选定的值")
            .broken("An unchosen value was learned", "学习者得知了未选定的值")
            .held("Only chosen values were learned", "只学习了已选定的值")
            .source("Lamport, Paxos Made Simple, 2001, §2.1: a learner learns only what has been chosen");
    pub const HIGHEST: PropertySpec = always(
        "highest-number-decides",
        "Proposers adopt the highest-numbered reported value",
        "提议者采用编号最大的已接受值",
    )
    .so_far("Every proposer adopted the right value", "提议者都采用了正确的值")
    .broken("A proposer adopted the wrong value", "有提议者采用了错误的值")
    .held("Every proposer adopted the right value", "提议者都采用了正确的值")
    .source("Lamport, Paxos Made Simple, 2001, §2.2, phase 2 (a)");
    pub const LINEARIZABLE: PropertySpec =
        always("linearizable", "Linearizability of a write-once register", "线性一致性（只写一次的寄存器）")
            .so_far("The history is linearizable so far", "目前的历史满足线性一致性")
            .broken("The history is not linearizable", "历史不满足线性一致性")
            .held("The history is linearizable", "历史满足线性一致性")
            .source("Herlihy, Wing 1990: Linearizability, §2");
    pub const CHOSEN: PropertySpec =
        eventually("a-value-is-chosen", "A value is eventually chosen", "最终会选定一个值")
            .so_far("No value is chosen yet", "还没有选定任何值")
            .broken("No value was chosen", "始终没有选定任何值")
            .held("A value is chosen", "已选定一个值")
            .source("Lamport, Paxos Made Simple, 2001, §2.4: with one proposer and a majority that can be reached");
}

pub static PROPERTIES: &[Property] = &[
    property::ONE_VALUE.watched(|| watching(AcceptanceLog::default(), one_value)),
    property::CHOSEN.watched(|| watching(Default::default(), is_chosen)),
    property::PROPOSED.watched(|| watching(AcceptanceLog::default(), only_proposed)),
    property::SAFE.watched(|| watching(Default::default(), higher_numbers_agree)),
    property::PROMISES.watched(|| watching(Promises::default(), promises_are_kept)),
    property::ONE_PER_NUMBER.watched(|| watching(SortedMap::new(), one_value_per_number)),
    property::ANNOUNCED.watched(|| watching(AcceptanceLog::default(), announced_is_chosen)),
    property::HIGHEST.watched(|| watching(SortedMap::new(), highest_number_decides)),
    property::LINEARIZABLE.watched(|| watching(Responses::default(), linearizable)),
];

/// The proposal accepted in this step. It counts once it is durable or acknowledged.
pub fn accepted_in(step: Step, trace: &Trace) -> Option<Proposal> {
    match step.kind {
        StepKind::Durable(record) => match *trace.local(record).payload.get()? {
            Record::Proposal { state, .. } => state.accepted,
            Record::Promised { .. } => None,
        },
        StepKind::Send(message) => match *trace.message(message).payload.get()? {
            Message::Accepted { number, value } => Some(Proposal { number, value }),
            _ => None,
        },
        _ => None,
    }
}

/// The proposal recovered from disk. A crash between a write and its fsync can leave one that no step records. A
/// corrupted value, or one that came with a Prepare, was never accepted.
pub fn recovered((acceptor, disk): (Option<&Acceptor>, &AcceptorState)) -> Option<Proposal> {
    let was_accepted = acceptor?.settings().mistake != Mistake::PrepareWithValue;
    disk.accepted.filter(|proposal| was_accepted && proposal.value != Value::Garbled)
}

impl AcceptanceLog {
    /// Records this step's acceptance, and returns the settings if it is new.
    fn record<'a>(&mut self, view: &View<'a>) -> Option<&'a Settings> {
        let node = view.step.node;
        let accepted = match view.step.kind {
            StepKind::Start => recovered(view.node::<Acceptor>(node)?),
            _ => accepted_in(view.step, view.trace),
        };
        if !self.note(node, accepted?) {
            return None;
        }
        view.node::<Acceptor>(node)?.0.map(Acceptor::settings)
    }
}

fn one_value(acceptances: &mut AcceptanceLog, view: &View) -> MonitorOutput {
    let Some(settings) = acceptances.record(view) else { return MonitorOutput::Unchanged };
    let mut chosen = acceptances.chosen(settings.acceptances());
    let Some(first) = chosen.next() else { return MonitorOutput::Unchanged };
    match chosen.find(|proposal| proposal.value != first.value) {
        Some(Proposal { number: later, value: other }) => {
            let Proposal { number, value } = first;
            MonitorOutput::Broken(say!(
                "{value} was chosen with proposal number {number}, and {other} with {later}",
                "提案 {number} 选定了 {value}，提案 {later} 也选定了 {other}"
            ))
        }
        None => MonitorOutput::Unchanged,
    }
}

fn is_chosen((acceptances, outstanding): &mut (AcceptanceLog, Outstanding<()>), view: &View) -> MonitorOutput {
    let chosen =
        acceptances.record(view).is_some_and(|settings| acceptances.chosen(settings.acceptances()).next().is_some());
    if outstanding.has_begun() && !chosen {
        return MonitorOutput::Unchanged;
    }
    outstanding.evaluate((!chosen).then_some(()), |()| {
        Text::new("No proposal has been accepted by a quorum", "没有提案被足够多的接受者接受")
    })
}

fn only_proposed(acceptances: &mut AcceptanceLog, view: &View) -> MonitorOutput {
    let Some(settings) = acceptances.record(view) else { return MonitorOutput::Unchanged };
    let is_proposed = |value| settings.proposers().any(|(proposer, _)| Value::wanted_of(proposer) == value);
    match acceptances.chosen(settings.acceptances()).find(|proposal| !is_proposed(proposal.value)) {
        Some(Proposal { value, .. }) => MonitorOutput::Broken(say!(
            "{value} is chosen, but no client proposed it",
            "选定了 {value}，但没有客户端提议过它"
        )),
        None => MonitorOutput::Unchanged,
    }
}

/// Each acceptor's highest promise.
#[derive(Clone, Default, Serialize)]
struct Promises(#[serde(serialize_with = "renaming::keys")] SortedMap<NodeId, Number>);

/// P2c: for each accepted proposal, a quorum has promised its number, and the highest lower-numbered proposal that the
/// quorum accepted, if any, has the same value.
fn higher_numbers_agree(
    (acceptances, Promises(promised)): &mut (AcceptanceLog, Promises),
    view: &View,
) -> MonitorOutput {
    let node = view.step.node;
    let Some((Some(_), kept)) = view.node::<Acceptor>(node) else { return MonitorOutput::Unchanged };
    let latest = promised_in(view).max(kept.promised);
    if let Some(number) = latest.max(promised.get(&node).copied()) {
        promised.insert(node, number);
    }
    let Some(settings) = acceptances.record(view) else { return MonitorOutput::Unchanged };
    let Some(Proposal { number, value }) = accepted_in(view.step, view.trace) else { return MonitorOutput::Unchanged };
    let bound = promised.iter().filter(|(_, promised)| **promised >= number).map(|(acceptor, _)| *acceptor);
    let highest: Vec<Option<Proposal>> = bound.map(|acceptor| acceptances.highest_below(number, acceptor)).collect();
    let agrees = |last: &Option<Proposal>| last.is_none_or(|last| last.value == value);
    let is_safe = highest.iter().filter(|last| agrees(last)).any(|last| {
        let no_higher = highest.iter().filter(|other| *other <= last).count();
        no_higher >= settings.promises()
    });
    if is_safe {
        return MonitorOutput::Unchanged;
    }
    MonitorOutput::Broken(say!(
        "{value} is accepted under proposal {number}, but a different value may already have been chosen under a lower number",
        "提案 {number}（值为 {value}）被接受，但编号更小的提案可能已经选定了另一个值"
    ))
}

/// The number that an acceptor commits to by the message it sends in this step.
fn promised_in(view: &View) -> Option<Number> {
    match *view.sent()?.payload.get()? {
        Message::Promise { number, .. } | Message::Accepted { number, .. } => Some(number),
        _ => None,
    }
}

fn promises_are_kept(Promises(promises): &mut Promises, view: &View) -> MonitorOutput {
    let node = view.step.node;
    let Some(number) = promised_in(view) else { return MonitorOutput::Unchanged };
    match promises.insert(node, number) {
        Some(promised) if promised > number => MonitorOutput::Broken(say!(
            "An acceptor promised {promised}, then granted a request with a lower proposal number, {number}",
            "接受者已承诺 {promised}，却又同意了编号更小的请求 {number}"
        )),
        _ => MonitorOutput::Unchanged,
    }
}

fn one_value_per_number(values: &mut SortedMap<Number, Value>, view: &View) -> MonitorOutput {
    let Some(Message::Accept { number, value }) = view.sent().and_then(|sent| sent.payload.get()) else {
        return MonitorOutput::Unchanged;
    };
    match values.insert(*number, *value) {
        Some(other) if other != *value => MonitorOutput::Broken(say!(
            "Proposal number {number} is used for both {other} and {value}",
            "提案编号 {number} 既对应 {other}，又对应 {value}"
        )),
        _ => MonitorOutput::Unchanged,
    }
}

fn announced_is_chosen(acceptances: &mut AcceptanceLog, view: &View) -> MonitorOutput {
    acceptances.record(view);
    let Some(Message::Chosen { number, value }) = view.sent().and_then(|sent| sent.payload.get()) else {
        return MonitorOutput::Unchanged;
    };
    let Some((Some(proposer), _)) = view.node::<Proposer>(view.step.node) else { return MonitorOutput::Unchanged };
    if acceptances.chosen(proposer.settings().acceptances()).any(|proposal| proposal.value == *value) {
        return MonitorOutput::Unchanged;
    }
    MonitorOutput::Broken(say!(
        "{value} is announced as chosen, but no quorum has accepted proposal {number}",
        "宣布 {value} 已选定，但提案 {number} 还没有被多数派接受"
    ))
}

/// The requested values, and the first response.
#[derive(Clone, Default, Serialize)]
struct Responses {
    wanted: SortedSet<Value>,
    told: Option<Value>,
}

/// Every response is the same value, which was requested before the first response.
fn linearizable(seen: &mut Responses, view: &View) -> MonitorOutput {
    if let Some(value) = history::requested_in(view.step, view.trace) {
        seen.wanted.insert(value);
    }
    let Some(value) = history::returned_in(view.step, view.trace) else { return MonitorOutput::Unchanged };
    match *seen.told.get_or_insert(value) {
        first if first != value => MonitorOutput::Broken(say!(
            "A client got {value} after an earlier response returned {first}",
            "先前的响应是 {first}，现在却有客户端得到 {value}"
        )),
        _ if !seen.wanted.contains(&value) => MonitorOutput::Broken(say!(
            "A client got {value}, which was never proposed",
            "客户端得到了从未提议过的 {value}"
        )),
        _ => MonitorOutput::Unchanged,
    }
}

/// A proposer's promises in its current round, and whether it has sent Accept.
#[derive(Clone, Default, Serialize)]
struct Round {
    number: Option<Number>,
    #[serde(serialize_with = "renaming::keys")]
    promises: SortedMap<NodeId, Option<Proposal>>,
    has_proposed: bool,
}

fn highest_number_decides(rounds: &mut SortedMap<NodeId, Round>, view: &View) -> MonitorOutput {
    let node = view.step.node;
    let Some((Some(proposer), _)) = view.node::<Proposer>(node) else { return MonitorOutput::Unchanged };
    let round = rounds.entry(node).or_default();
    if view.step.kind == StepKind::Start {
        *round = Round::default();
    }
    if let Some(delivered) = view.delivered()
        && let Some(Message::Promise { number, accepted }) = delivered.payload.get()
    {
        round.advance_to(*number);
        if round.number == Some(*number) {
            round.promises.insert(delivered.name.from, *accepted);
        }
    }
    let Some(Message::Accept { number, value }) = view.sent().and_then(|sent| sent.payload.get()) else {
        return MonitorOutput::Unchanged;
    };
    round.advance_to(*number);
    if std::mem::replace(&mut round.has_proposed, true) {
        return MonitorOutput::Unchanged;
    }
    let count = round.promises.len();
    let needed = proposer.settings().promises();
    if count < needed {
        return MonitorOutput::Broken(say!(
            "{value} is proposed with proposal number {number} after only {count} of the {needed} required promises",
            "以编号 {number} 提议 {value} 时只收到 {count} 个承诺，不足所需的 {needed} 个"
        ));
    }
    let required = value_to_propose(round.promises.values().copied(), proposer.own());
    if required == *value {
        return MonitorOutput::Unchanged;
    }
    MonitorOutput::Broken(say!(
        "{value} is proposed with number {number}, but the promises received require proposing {required}",
        "提案 {number} 的值是 {value}，但根据收到的 Promise，必须提议 {required}"
    ))
}

impl Round {
    /// A higher number begins a new round.
    fn advance_to(&mut self, number: Number) {
        if self.number < Some(number) {
            *self = Round { number: Some(number), ..Round::default() };
        }
    }
}
