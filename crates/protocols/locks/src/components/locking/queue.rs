//! The lock queue panel, built from a [`Probe`] and the conditions recorded in the trace.

use super::client::Client;
use super::message::Message;
use super::recipe::Recipe;
use super::resource::{self, Written};
use super::stage::Stage;
use super::{Held, Hold, Probe, clients};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedSet, sort_by_key};
use faultline_sim::trace::{EventIndex, Stretch, StretchKind, Trace};

/// The number of recent writes shown.
const WRITES_SHOWN: usize = 8;
/// A follower notifies its clients this many latencies after the end of a hold, at the latest.
const NOTIFYING_LATENCIES: u64 = 3;

/// An entry in a server-side queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub name: String,
    pub owner: Hold,
}

/// Converts each server's view of the lock (`None` while it is down) to a grant.
pub(crate) fn grants(view: &View, states: impl Iterator<Item = (NodeId, Option<Option<Held>>)>) -> Vec<ServerGrant> {
    let lease = |held: Held| held.left.map(|left| lease(view.step.at, left, None));
    let state = |held: Option<Option<Held>>| match held {
        None => GrantState::Down,
        Some(None) => GrantState::Free,
        Some(Some(held)) => GrantState::To { client: held.hold.client, lease: lease(held) },
    };
    states.map(|(server, held)| ServerGrant { server, state: state(held) }).collect()
}

/// Implements [`Protocol::witnessed`]: which clients really hold the lock and which only believe so. Clients cannot
/// know this, so they report only that they are waiting.
///
/// [`Protocol::witnessed`]: faultline_protocol::Protocol::witnessed
pub(crate) fn witnessed<P: Probe>(view: &View) -> Vec<(NodeId, Condition)> {
    let granted = P::granted(view);
    let condition = |kind| move |hold: Hold| (hold.client, Condition { kind, subject: Subject(hold.number) });
    let stale_holders = clients::<P>(view).into_iter().filter_map(|client| P::belief(view, client));
    let mistaken: Vec<Hold> = stale_holders.filter(|hold| !granted.contains(hold)).collect();
    let holds = granted.into_iter().map(condition(ConditionKind::Holds));
    holds.chain(mistaken.into_iter().map(condition(ConditionKind::BelievesToHold))).collect()
}

/// The deadline of the client's most recent timer of this kind.
pub(crate) fn due(context: &EventContext, client: NodeId, kind: &str) -> Option<Instant> {
    let trace = context.trace;
    (0..=context.event).rev().filter(|event| trace.event(*event).node == client).find_map(|event| {
        trace.steps_of(event).iter().rev().find_map(|step| match step.kind {
            StepKind::Set(timer) if trace.local(timer).name.kind == kind => Some(trace.local(timer).due),
            _ => None,
        })
    })
}

/// The event that a waiter is blocked on, for services without a queue.
pub fn waits_on<P: Probe>(context: &EventContext, client: NodeId) -> WaitsOn {
    let due = |timer| due(context, client, timer);
    let Some(client) = P::client(&context.view(), client) else { return WaitsOn::Nothing };
    match client.stage() {
        Stage::Asking | Stage::LookingAgain(_) => WaitsOn::Reply { until: due("no-reply") },
        Stage::Drawing(_) => WaitsOn::Reply { until: due("redraw") },
        Stage::Waiting if client.recipe().is_subscribed() => WaitsOn::Subscription { until: due("retry") },
        Stage::Waiting => WaitsOn::Poll { at: due("retry") },
        _ => WaitsOn::Nothing,
    }
}

/// The panel of a lock with the given lease length.
pub fn panel<P: Probe>(context: &EventContext, length: Option<Span>) -> Panel {
    let view = &context.view();
    let past = TracePrefix { trace: context.trace, event: context.event };
    let entries = P::entries(view);
    let entry_of = |hold: Hold| entries.iter().find(|entry| entry.owner == hold).map(|entry| entry.name.clone());
    let held = P::held(view);
    let of = |hold: Hold| P::client(view, hold.client).filter(|client| client.hold() == hold);
    let fencing_token = |hold| of(hold).and_then(Client::fencing_token);
    let waiters = waiters::<P>(context, view, past, &entries, held.map(|held| held.hold));
    let overtaken = |holder: NodeId| {
        let asked = past.wait_before_hold(holder);
        waiters
            .iter()
            .filter(|waiter| waiter.node != holder && waiter.since.is_some_and(|since| Some(since) < asked))
            .count()
    };
    let lock = match held {
        Some(held) => LockState::Held(Holder {
            node: held.hold.client,
            since: past.since(held.hold.client, ConditionKind::Holds),
            believes: P::belief(view, held.hold.client) == Some(held.hold),
            fencing_token: fencing_token(held.hold),
            lease: held.left.map(|left| lease(past.now(), left, length)),
            renewals: of(held.hold).map_or(0, |client| client.recipe().renewals()),
            overtaken: overtaken(held.hold.client) as u32,
            entry: entry_of(held.hold),
        }),
        None if P::is_down(view) => LockState::Unknown,
        None => LockState::Free,
    };
    let granted = P::granted(view);
    let mistaken = |client| P::belief(view, client).filter(|hold| !granted.contains(hold));
    let mut stale_holders: Vec<StaleHolder> = clients::<P>(view)
        .into_iter()
        .filter_map(|client| {
            let since = past.since(client, ConditionKind::BelievesToHold);
            Some(StaleHolder { node: client, since, fencing_token: fencing_token(mistaken(client)?) })
        })
        .collect();
    sort_by_key(&mut stale_holders, |stale_holder| stale_holder.since);
    Panel::Queue(Queue {
        title: Text::new("The lock", "锁"),
        lock,
        stale_holders,
        ended: past.ended::<P>(context, &waiters, held.map(|held| held.hold.client)),
        waiters,
        grants: P::grants(view),
        writes: past.writes::<P::Recipe>(),
    })
}

/// A lease with the given remaining time.
pub fn lease(now: Instant, left: Span, length: Option<Span>) -> Lease {
    Lease { ends: now + left, length: length.unwrap_or(left).max(left) }
}

/// The server-side queue in order, then the other waiters by arrival time.
fn waiters<P: Probe>(
    context: &EventContext,
    view: &View,
    past: TracePrefix,
    entries: &[Entry],
    holder: Option<Hold>,
) -> Vec<Waiter> {
    let refusals = |node| P::client(view, node).map_or(0, Client::refusals);
    let mut waiters = Vec::new();
    let mut wanting: Vec<(Instant, NodeId)> = clients::<P>(view)
        .into_iter()
        .filter(|client| P::wants(view, *client).is_some())
        .map(|client| (past.since(client, ConditionKind::WaitsForLock), client))
        .collect();
    let mut listed = SortedSet::new();
    for entry in entries.iter().filter(|entry| Some(entry.owner) != holder) {
        let node = entry.owner.client;
        let wants = wanting.iter().find(|(_, client)| *client == node && P::wants(view, node) == Some(entry.owner));
        let waits_on = wants.map_or(WaitsOn::Nothing, |_| P::waits_on(context, node));
        listed.extend(wants.map(|_| node));
        let since = wants.map(|(since, _)| *since);
        waiters.push(Waiter { node, since, waits_on, refusals: refusals(node), entry: Some(entry.name.clone()) });
    }
    wanting.retain(|(_, client)| !listed.contains(client));
    sort_by_key(&mut wanting, |waiting| *waiting);
    waiters.extend(wanting.into_iter().map(|(since, node)| Waiter {
        node,
        since: Some(since),
        waits_on: P::waits_on(context, node),
        refusals: refusals(node),
        entry: None,
    }));
    waiters
}

/// A prefix of a trace.
#[derive(Clone, Copy)]
struct TracePrefix<'a> {
    trace: &'a Trace,
    event: EventIndex,
}

impl<'a> TracePrefix<'a> {
    fn now(self) -> Instant {
        self.trace.event(self.event).at
    }

    /// The conditions of this kind that have started.
    fn begun(self, kind: ConditionKind) -> impl DoubleEndedIterator<Item = (&'a Stretch, Subject)> {
        self.trace.stretches.iter().filter(move |stretch| stretch.from <= self.event).filter_map(move |stretch| {
            match &stretch.what {
                StretchKind::Condition(condition) if condition.kind == kind => Some((stretch, condition.subject)),
                _ => None,
            }
        })
    }

    /// The time at which a node entered this condition. A wait continues across a change of subject.
    fn since(self, node: NodeId, kind: ConditionKind) -> Instant {
        let mut from = None;
        for (stretch, _) in self.begun(kind).rev().filter(|(stretch, _)| stretch.node == node) {
            let lasts = match from {
                None => stretch.to.is_none_or(|to| to > self.event),
                Some(from) => kind == ConditionKind::WaitsForLock && stretch.to == Some(from),
            };
            if !lasts {
                break;
            }
            from = Some(stretch.from);
        }
        from.map_or(self.now(), |event| self.trace.event(event).at)
    }

    /// When a holder began to wait for its lock.
    fn wait_before_hold(self, holder: NodeId) -> Option<Instant> {
        let (hold, _) = self.begun(ConditionKind::Holds).rfind(|(stretch, _)| stretch.node == holder)?;
        Some(TracePrefix { event: hold.from, ..self }.since(holder, ConditionKind::WaitsForLock))
    }

    /// The end of the latest hold with the clients that it has woken, unless somebody has come since.
    fn ended<P: Probe>(self, context: &EventContext, waiters: &[Waiter], holder: Option<NodeId>) -> Option<EndedHold> {
        let ends = self.begun(ConditionKind::Holds).filter_map(|(hold, _)| Some((hold.to?, hold.node)));
        let (event, node) = ends.filter(|(event, _)| *event <= self.event).max()?;
        let at = self.trace.event(event).at;
        if waiters.iter().any(|waiter| waiter.since > Some(at)) {
            return None;
        }

        let deadline = at + context.topology.base_latency.times(NOTIFYING_LATENCIES);
        let events = (event..=self.event).take_while(|event| self.trace.event(*event).at <= deadline);
        let mut how = None;
        let mut woken = Vec::new();
        for step in events.flat_map(|event| self.trace.steps_of(event)) {
            let StepKind::Send(message) = step.kind else { continue };
            let message = self.trace.message(message);
            let to = message.name.to;
            if let Some(Message::<P::Recipe>::Service(said)) = message.payload.get()
                && (holder == Some(to) || waiters.iter().any(|waiter| waiter.node == to))
                && !woken.contains(&to)
                && let Some(end) = P::notified_end(said, node, context)
            {
                how = Some(end);
                woken.push(to);
            }
        }
        Some(EndedHold { node, how: how?, woken })
    }

    /// The latest writes that reached the storage, oldest first.
    fn writes<R: Recipe>(self) -> Vec<ResourceWrite> {
        let grants: Vec<Grant> = self
            .begun(ConditionKind::Holds)
            .map(|(stretch, number)| Grant { hold: Hold { client: stretch.node, number: number.0 }, at: stretch.from })
            .collect();
        // The latest grant whose write the storage has accepted so far.
        let mut newest: Option<usize> = None;
        let mut writes: Vec<ResourceWrite> = Vec::new();
        for event in 0..=self.event {
            let Some((hold, fencing_token, accepted)) = self.write::<R>(event) else { continue };
            let granted = &grants[..grants.partition_point(|grant| grant.at <= event)];
            let index = granted.iter().rposition(|grant| grant.hold == hold);
            let status = match index {
                Some(index) if index + 1 == granted.len() => WriterStatus::Current,
                Some(index) if newest.is_some_and(|newest| newest > index) => WriterStatus::Overtaken,
                _ => WriterStatus::Stale,
            };
            if accepted {
                newest = newest.max(index);
            }
            let at = self.trace.event(event).at;
            writes.push(ResourceWrite { node: hold.client, at, fencing_token, accepted, status });
        }
        writes.split_off(writes.len().saturating_sub(WRITES_SHOWN))
    }

    /// The write that reached the storage in this event, and whether it was accepted.
    fn write<R: Recipe>(self, event: EventIndex) -> Option<(Hold, Option<u64>, bool)> {
        let StepKind::Deliver(message) = self.trace.event(event).kind else { return None };
        let payload = |message| match self.trace.message(message).payload.get()? {
            Message::<R>::Resource(payload) => Some(payload),
            _ => None,
        };
        let resource::Message::Write { hold, token } = payload(message)? else { return None };
        self.trace.steps_of(event).iter().find_map(|effect| match effect.kind {
            StepKind::Write(record) => self.trace.local(record).payload.get::<Written>().map(|_| (*hold, *token, true)),
            StepKind::Send(response) => {
                matches!(payload(response)?, resource::Message::Refused { .. }).then_some((*hold, *token, false))
            }
            _ => None,
        })
    }
}

/// A grant by the lock service.
struct Grant {
    hold: Hold,
    at: EventIndex,
}
