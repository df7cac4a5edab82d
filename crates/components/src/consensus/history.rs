//! The client history of a replicated counter, extracted from the trace and checked for linearizability.

use super::client::{Client, ClientMessages};
use super::requests::{recorded, requests, steps_until};
use faultline_check::linearizable::{self, Counter, CounterCall, SequentialSpecification};
use faultline_protocol::prelude::*;

/// The checker's budget for one verdict. Clients are sequential, so it needs only a few configurations per operation.
const CONFIGURATIONS_MAX: u64 = 100_000;

/// The title of a history panel.
pub const TITLE: Text = Text::new("Client history", "客户端操作历史");

/// The history of all clients of `M` up to this moment.
pub fn history<M: ClientMessages>(context: &EventContext) -> History {
    let nodes = (0..).zip(context.after);
    let clients = nodes.filter_map(|(index, node)| look::<Client<M>>(&**node).map(|_| NodeId(index))).collect();
    let history = recorded(requests::<M>(context.trace, steps_until(context)));
    let why_not = |index| contradiction(history.calls(), index, &|node| context.display_name(node));
    History {
        title: TITLE,
        clients,
        initially: "0".to_owned(),
        operations: history.calls().iter().map(operation).collect(),
        explained: explained(&Counter, &history, |value| value.to_string(), why_not),
    }
}

type Call = linearizable::Call<CounterCall, u32>;

fn operation(call: &Call) -> Operation {
    let text = match (call.call, call.response) {
        (CounterCall::Add, None) => Text::same("+1"),
        (CounterCall::Add, Some(value)) => say!("+1 → {value}", "+1 → {value}"),
        (CounterCall::Read, None) => Text::new("read", "读"),
        (CounterCall::Read, Some(value)) => say!("read {value}", "读到 {value}"),
    };
    Operation {
        client: client(call),
        called: call.called as u32,
        answered: call.response.map(|_| call.returned as u32),
        changes: call.call == CounterCall::Add,
        text,
        value: call.response.map_or(String::new(), |value| value.to_string()),
    }
}

/// The client that made the call.
pub fn client<C, A>(call: &linearizable::Call<C, A>) -> NodeId {
    NodeId(call.process as u8)
}

/// The checker's verdict for display. `describe_state` formats a state, and `why_not` explains the operation that
/// cannot be linearized.
pub fn explained<S: SequentialSpecification<Key = ()>>(
    specification: &S,
    history: &linearizable::History<S>,
    describe_state: impl Fn(S::State) -> String,
    why_not: impl FnOnce(usize) -> Contradiction,
) -> Explained {
    match linearizable::explained(specification, history, CONFIGURATIONS_MAX) {
        linearizable::Explained::InOrder(effects) => {
            let effect =
                |(index, state): (usize, S::State)| Effect { operation: index as u32, holds: describe_state(state) };
            Explained::InOrder(effects.into_iter().map(effect).collect())
        }
        linearizable::Explained::Not { operation } => Explained::Not(why_not(operation)),
        linearizable::Explained::Undecided => Explained::Undecided,
    }
}

/// Explains an impossible response: the counter never decreases, and never exceeds the number of increments.
fn contradiction(calls: &[Call], index: usize, name: &dyn Fn(NodeId) -> Text) -> Contradiction {
    let wrong = &calls[index];
    let returned = wrong.response.unwrap_or(0);
    let is_increment = wrong.call == CounterCall::Add;
    let before = calls.iter().enumerate().filter(|(_, call)| call.returned < wrong.called);
    let highest = before.filter_map(|(index, call)| Some((call.response?, call.returned, index))).max();
    // Only operations that completed before the call give a lower bound.
    let least = highest.map_or(0, |(value, ..)| value) + u32::from(is_increment);
    let added = |call: &&Call| call.call == CounterCall::Add && call.called < wrong.returned;
    let most = calls.iter().filter(added).count() as u32;
    let excluded_by = highest.filter(|_| returned < least).map(|(.., index)| index);
    let me = name(client(wrong));
    let text = match excluded_by.map(|index| &calls[index]) {
        Some(other) => regression(wrong, other, &me, &name(client(other))),
        None if returned > most => {
            say!(
                "{me} got {returned}, but the counter could not have exceeded {most} at that point.",
                "{me:#}收到的结果是 {returned}，但当时计数器的值不可能超过 {most}。"
            )
        }
        None => {
            say!("No linearization explains why {me} got {returned}.", "不存在能让{me:#}得到 {returned} 的线性化顺序。")
        }
    };
    Contradiction {
        operation: index as u32,
        excluded_by: excluded_by.into_iter().map(|index| index as u32).collect(),
        text,
        // With concurrent increments, not every value in the range is possible for an increment.
        possible: (!is_increment || least == most).then(|| possible(least, most)),
    }
}

/// Describes a response that contradicts an earlier one.
fn regression(wrong: &Call, other: &Call, me: &Text, earlier: &Text) -> Text {
    let returned = wrong.response.unwrap_or(0);
    let value = other.response.unwrap_or(0);
    // Name the client only once if it made both calls.
    let (subject, later) = if earlier == me { ("it", &Text::NONE) } else { (&*earlier.en, me) };
    let had = match other.call {
        CounterCall::Add => Text::new("had incremented to", "已将计数器加到"),
        CounterCall::Read => Text::new("had read", "已经读到"),
    };
    match wrong.call {
        CounterCall::Read => say!(
            "{me} got {returned} after {subject} {had} {value}.",
            "{earlier:#}{had:#} {value}，{later:#}之后却读到旧值 {returned}。"
        ),
        CounterCall::Add => say!(
            "{me}'s increment returned {returned} after {subject} {had} {value}.",
            "{earlier:#}{had:#} {value}，此后{later:#}发起的自增却返回 {returned}。"
        ),
    }
}

fn possible(least: u32, most: u32) -> Text {
    match most.saturating_sub(least) {
        0 => say!("could only be {least}", "只可能是 {least}"),
        1 => say!("could only be {least} or {most}", "只可能是 {least} 或 {most}"),
        _ => say!("could only be between {least} and {most}", "只可能是 {least} 到 {most}"),
    }
}
