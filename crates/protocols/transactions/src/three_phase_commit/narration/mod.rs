//! Narration of 3PC events.

mod coordinator;
mod participant;
mod termination;
mod timers;

use super::coordinator::{Coordinator, Phase};
use super::disk::CoordinatorDisk;
use super::message::{Body, CoordinatorRecord, Message, ParticipantRecord, Timer, TimerKind};
use super::participant::{Participant, Site};
use super::settings::Settings;
use super::state::LocalState;
use crate::components::atomic_commitment::{CLIENT, COORDINATOR, narration as shared, participant_number};
use crate::components::business::Business;
use crate::components::database::{Record, Transaction, TransactionState};
use faultline_protocol::prelude::*;
use faultline_sim::node::Node;
use std::sync::Arc;

/// The sentence for an event. `None` falls back to the generic narration.
pub fn narrate(context: &EventContext) -> Option<Text> {
    let step = context.step();
    let event = Event { context, node: step.node, here: context.display_name(step.node) };
    match step.kind {
        StepKind::Start => event.start(),
        StepKind::Deliver(message) => {
            let message = context.trace.message(message);
            event.deliver(message.name.from, message.payload.get()?)
        }
        StepKind::Durable(record) => {
            let payload = &context.trace.local(record).payload;
            match payload.get::<ParticipantRecord>() {
                Some(record) => event.durable(record),
                None => event.logged(payload.get()?),
            }
        }
        StepKind::Fire(timer) => event.fire(*context.trace.local(timer).payload.get()?),
        StepKind::Inject(_) => event.fault(),
        _ => None,
    }
}

/// An event, with its node and that node's display name.
struct Event<'a> {
    context: &'a EventContext<'a>,
    node: NodeId,
    here: Text,
}

type NodeState<'a, R> = Option<(Option<&'a R>, &'a <R as faultline_sim::role::Role>::Durable)>;

fn participant_at(nodes: &[Arc<dyn Node>], node: NodeId) -> NodeState<'_, Participant> {
    look(&**nodes.get(node.index())?)
}

fn coordinator_at(nodes: &[Arc<dyn Node>]) -> NodeState<'_, Coordinator> {
    look(&**nodes.get(COORDINATOR.index())?)
}

impl Event<'_> {
    fn site_before(&self, transaction: Transaction) -> Option<&Site> {
        self.context.ran::<Participant>()?.0.sites.get(&transaction)
    }

    fn site_after(&self, transaction: Transaction) -> Option<&Site> {
        self.context.runs::<Participant>()?.0.sites.get(&transaction)
    }

    /// The local outcome before the event.
    fn outcome_before(&self, transaction: Transaction) -> Option<Outcome> {
        let (role, disk) = self.context.ran::<Participant>()?;
        role.database.outcome(&disk.stored, transaction)
    }

    fn phase_before(&self, transaction: Transaction) -> Option<&Phase> {
        Some(&coordinator_at(self.context.before)?.0?.runs.get(&transaction)?.phase)
    }

    fn phase_after(&self, transaction: Transaction) -> Option<&Phase> {
        Some(&coordinator_at(self.context.after)?.0?.runs.get(&transaction)?.phase)
    }

    /// The settings, taken from any running participant.
    fn settings(&self) -> Option<Settings> {
        let nodes = (0..self.context.after.len() as u8).map(NodeId);
        let mut roles = nodes.filter_map(|node| participant_at(self.context.after, node)?.0);
        roles.next().map(|role| role.settings)
    }

    /// Whether a termination protocol is enabled.
    fn terminates(&self) -> bool {
        self.settings().is_some_and(|settings| settings.terminates())
    }

    fn has_quorums(&self) -> bool {
        self.settings().is_some_and(|settings| settings.quorums().is_some())
    }

    fn all(&self) -> usize {
        self.context.after.len().saturating_sub(2)
    }

    /// The participants whose durable state after the event satisfies `wanted`.
    fn participants_in(&self, transaction: Transaction, wanted: impl Fn(LocalState) -> bool) -> Vec<NodeId> {
        let nodes = (0..self.context.after.len() as u8).map(NodeId);
        nodes
            .filter(|node| {
                participant_at(self.context.after, *node).is_some_and(|(_, disk)| wanted(disk.state(transaction)))
            })
            .collect()
    }

    fn start(&self) -> Option<Text> {
        let here = &self.here;
        if self.context.step().at == Instant::START {
            return (self.node == CLIENT).then_some(shared::OPENING);
        }
        if self.node == COORDINATOR {
            return self.coordinator_restart(coordinator_at(self.context.after)?.1);
        }
        let (after, disk) = self.context.runs::<Participant>()?;
        let Some((transaction, _)) = disk.undecided().next() else {
            return Some(say!(
                "{here} restarts with no in-doubt transactions in its log",
                "{here:#}重启，日志中没有未决事务"
            ));
        };
        let state = disk.state(transaction).word();
        let asks = after.sites.get(&transaction).is_some_and(|site| site.termination.is_some());
        let alone = after.sites.get(&transaction).and_then(|site| site.state.decided());
        Some(match (asks, alone) {
            (_, Some(_)) => say!(
                "{here} restarts with order {transaction:#} in {state} and decides unilaterally, ignoring what \
                 happened while it was down",
                "{here:#}重启，订单 {transaction:#} 处于 {state}；它没有查询宕机期间的事务进展，就自行作出决定"
            ),
            (true, None) => say!(
                "{here} restarts with order {transaction:#} in {state}. The others may have decided in the meantime, \
                 so it queries them",
                "{here:#}重启，订单 {transaction:#} 处于 {state}。其他参与者可能已作出决定，所以先向它们询问"
            ),
            (false, None) => say!(
                "{here} restarts with order {transaction:#} in {state}, resets its timeout, and waits for the \
                 coordinator",
                "{here:#}重启，订单 {transaction:#} 处于 {state}；重新计时，等待协调者"
            ),
        })
    }

    fn deliver(&self, from: NodeId, message: &Message) -> Option<Text> {
        let transaction = message.transaction;
        let from_name = &self.context.display_name(from);
        if self.node == CLIENT {
            let Body::Result { outcome } = message.body else { return None };
            return Some(shared::result_received(transaction, outcome));
        }
        if self.node == COORDINATOR {
            return self.at_coordinator(from_name, transaction, message.body);
        }
        match message.body {
            Body::CanCommit { .. } => self.can_commit(transaction),
            Body::PreCommit { .. } => self.pre_commit(from, transaction),
            Body::PreAbort { .. } => self.pre_abort(transaction),
            Body::Commit => self.decision(from_name, transaction, Outcome::Commit),
            Body::Abort => self.decision(from_name, transaction, Outcome::Abort),
            Body::StateRequest { attempt } => Some(self.state_request(from_name, transaction, attempt.is_first())),
            Body::State { .. } | Body::Ack { .. } | Body::Refuse { .. } => {
                self.response(from_name, transaction, message.body)
            }
            _ => None,
        }
    }

    /// Narrates a crash of the coordinator.
    fn fault(&self) -> Option<Text> {
        let crashed = self.node == COORDINATOR
            && coordinator_at(self.context.before)?.0.is_some()
            && coordinator_at(self.context.after)?.0.is_none();
        if !crashed {
            return None;
        }
        let open = coordinator_at(self.context.before)?.0?.runs.keys().next().copied()?;
        let mut ahead = self.participants_in(open, |state| state == LocalState::PreCommitted);
        ahead.extend(self.sent_pre_commits(open));
        let mut behind = self.participants_in(open, |state| state == LocalState::Ready);
        behind.retain(|node| !ahead.contains(node));
        let precommitted = self.context.names(&ahead);
        let ready = self.context.names(&behind);
        let decided = matches!(self.phase_before(open), Some(Phase::Decided { .. }));
        Some(match (ahead.is_empty(), behind.is_empty()) {
            (false, false) if decided => say!(
                "The coordinator crashes in phase 3, leaving {precommitted} in PRECOMMIT and {ready} in READY. It \
                 can't resend its decision while it is down",
                "协调者在阶段 3 宕机：{precommitted:#}处于 PRECOMMIT，{ready:#}处于 READY。宕机期间它无法重发决定"
            ),
            (false, false) if self.terminates() => say!(
                "The coordinator crashes between two preCommits, leaving {precommitted} in PRECOMMIT and {ready} in READY. They must reach the same state before deciding",
                "协调者只发出部分 preCommit 就宕机了：{precommitted:#}将处于 PRECOMMIT，{ready:#}处于 READY。必须先统一状态，才能作出决定"
            ),
            (false, false) => say!(
                "The coordinator crashes between two preCommits, leaving {precommitted} in PRECOMMIT and {ready} in \
                 READY. Their timeouts would lead to opposite decisions",
                "协调者只发出部分 preCommit 就宕机了：{precommitted:#}将进入 PRECOMMIT，{ready:#}仍处于 READY，一旦超时，双方会做出相反的决定"
            ),
            (false, true) => say!(
                "The coordinator crashes after sending preCommit to {precommitted}. No participant is left in READY, \
                 so none has to block",
                "协调者向{precommitted:#}发出 preCommit 后宕机。没有参与者停留在 READY 状态，因此不会阻塞"
            ),
            (true, false) => say!(
                "The coordinator crashes before any participant reaches PRECOMMIT, leaving {ready} in READY with no locks held",
                "协调者宕机，还没有参与者进入 PRECOMMIT：{ready:#}处于 READY，没有持锁"
            ),
            (true, true) => return None,
        })
    }

    /// The recipients of the preCommits in flight.
    fn sent_pre_commits(&self, transaction: Transaction) -> Vec<NodeId> {
        let here = self.context.trace.events[self.context.event as usize];
        let in_flight = |message: &&faultline_sim::trace::Message| {
            let ends = |at: &u32| *at > here;
            message.name.kind == "pre-commit"
                && message.name.subject == transaction.subject()
                && message.sent < here
                && message.ends.iter().all(ends)
        };
        self.context.trace.messages.iter().filter(in_flight).map(|message| message.name.to).collect()
    }
}
