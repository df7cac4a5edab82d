//! The properties of 3PC: those of atomic commitment, and the non-blocking rule.

use super::ThreePhaseCommit;
use super::client::Client;
use super::message::{Body, CoordinatorRecord, Message, ParticipantRecord, Timer, TimerKind};
use super::participant::Participant;
use super::state::LocalState;
use crate::components::atomic_commitment::monitors::*;
use crate::components::atomic_commitment::{Probe, display_name, property};
use crate::components::database::{Database, Record, Stored, Transaction};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// The rule that 3PC adds to 2PC: no commit while an operational participant is uncertain.
pub const NOBODY_LAGS: PropertySpec = always(
    "nobody-lags-behind-a-commit",
    "Non-blocking rule: no commit until every operational participant is in PRECOMMIT",
    "非阻塞规则：未宕机的参与者都进入 PRECOMMIT 后才能提交",
)
.so_far("No commit before PRECOMMIT so far", "目前没有提前提交")
.broken("Committed before all reached PRECOMMIT", "提交时有参与者尚未预提交")
.held("All reached PRECOMMIT before any commit", "提交前都已进入 PRECOMMIT")
.source("Skeen 1981: adjacent states");

pub static PROPERTIES: &[Property] = &[
    property::AGREEMENT.watched(monitor::<ThreePhaseCommit, Agreement>),
    NOBODY_LAGS.watched(|| watching(Lagging::default(), Lagging::check)),
    property::ALL_VOTED_YES.watched(monitor::<ThreePhaseCommit, AllVotedYes>),
    property::ABORT_HAS_A_REASON.watched(monitor::<ThreePhaseCommit, AbortHasAReason>),
    property::IRREVOCABLE.watched(monitor::<ThreePhaseCommit, Irrevocable>),
    property::LOCKS.watched(monitor::<ThreePhaseCommit, Locks>),
    property::FORGETTING.watched(monitor::<ThreePhaseCommit, Forgetting>),
    property::NOBODY_IN_DOUBT.watched(monitor::<ThreePhaseCommit, NobodyInDoubt>),
    property::ANSWERED.watched(monitor::<ThreePhaseCommit, Answered>),
    property::CONSERVED.watched(monitor::<ThreePhaseCommit, Conserved>),
];

fn sent<'a>(view: &View<'a>) -> Option<&'a Message> {
    view.sent().and_then(|message| message.payload.get::<Message>())
}

impl Probe for ThreePhaseCommit {
    fn site<'a>(view: &View<'a>, node: NodeId) -> Option<(Option<&'a Database>, &'a Stored)> {
        let (participant, disk) = view.node::<Participant>(node)?;
        Some((participant.map(|participant| &participant.database), &disk.stored))
    }

    fn vote(view: &View) -> Option<(Transaction, bool)> {
        let message = sent(view)?;
        match message.body {
            Body::Yes => Some((message.transaction, true)),
            Body::No | Body::Refuse { .. } => Some((message.transaction, false)),
            _ => None,
        }
    }

    fn decision(view: &View) -> Option<(Transaction, Outcome)> {
        let message = sent(view)?;
        match message.body {
            Body::Commit => Some((message.transaction, Outcome::Commit)),
            Body::Abort => Some((message.transaction, Outcome::Abort)),
            _ => None,
        }
    }

    fn forgets(view: &View) -> Option<Transaction> {
        match view.wrote()?.get::<CoordinatorRecord>()? {
            CoordinatorRecord::Ended { transaction } => Some(*transaction),
            _ => None,
        }
    }

    /// A rejection also justifies an abort, even while its message waits for an fsync.
    fn timeout(view: &View) -> Option<Transaction> {
        if let StepKind::Fire(local) = view.step.kind {
            let timer = view.trace.local(local).payload.get::<Timer>()?;
            return (timer.kind != TimerKind::Answer).then_some(timer.transaction);
        }
        if !view.step.kind.is_event() {
            return None;
        }
        let (participant, _) = view.node::<Participant>(view.step.node)?;
        let aborted = LocalState::Decided(Outcome::Abort);
        let refused = |site: &super::participant::Site| site.refuses && site.state == aborted;
        participant?.sites.iter().find(|(_, site)| refused(site)).map(|(transaction, _)| *transaction)
    }

    /// A participant is in doubt from READY until it decides.
    fn in_doubt(view: &View, node: NodeId) -> Option<Transaction> {
        let (participant, disk) = view.node::<Participant>(node)?;
        let undecided = |transaction: &Transaction| {
            !matches!(disk.state(*transaction), LocalState::Initial | LocalState::Decided(_))
        };
        participant?.sites.keys().copied().find(undecided)
    }

    fn unanswered(view: &View, node: NodeId) -> Option<Option<Transaction>> {
        let (client, _) = view.node::<Client>(node)?;
        client?.orders.unanswered()
    }
}

/// Commits that are written and not yet durable, by node.
#[derive(Clone, Default, Serialize)]
struct Lagging(SortedMap<NodeId, SortedSet<Transaction>>);

impl Lagging {
    /// A participant that has not restarted since it voted and has not reached PRECOMMIT.
    fn laggard(view: &View, transaction: Transaction) -> Option<(NodeId, LocalState)> {
        view.nodes().find_map(|node| {
            let (participant, disk) = view.node::<Participant>(node)?;
            let participant = participant?;
            let over = participant.database.outcome(&disk.stored, transaction).is_some()
                || disk.stored.has_forgotten(transaction);
            let has_been_down = participant.sites.get(&transaction).is_some_and(|site| site.restarted);
            let state = disk.state(transaction);
            let short = matches!(state, LocalState::Initial | LocalState::Ready);
            (short && !over && !has_been_down).then_some((node, state))
        })
    }

    fn check(&mut self, view: &View) -> MonitorOutput {
        let node = view.step.node;
        if let Some(ParticipantRecord::Database(Record::Committed { transaction })) =
            view.wrote().and_then(|record| record.get::<ParticipantRecord>())
        {
            self.0.entry(node).or_default().insert(*transaction);
        }
        if !view.step.kind.is_event() {
            return MonitorOutput::Unchanged;
        }
        let Some(written) = self.0.get_mut(&node) else { return MonitorOutput::Unchanged };
        let Some((_, disk)) = view.node::<Participant>(node) else { return MonitorOutput::Unchanged };
        let durable = |transaction: &Transaction| disk.state(*transaction) == LocalState::Decided(Outcome::Commit);
        let committed: Vec<Transaction> = written.iter().copied().filter(durable).collect();
        written.retain(|transaction| !durable(transaction));
        if written.is_empty() {
            self.0.remove(&node);
        }
        for transaction in committed {
            if let Some((other, state)) = Lagging::laggard(view, transaction) {
                let here = display_name(view, node);
                let there = display_name(view, other);
                let state = state.word();
                return MonitorOutput::Broken(say!(
                    "{here} committed order {transaction:#} while {there} was still in {state}",
                    "{here:#}已提交订单 {transaction:#}，而{there:#}还停在 {state}"
                ));
            }
        }
        MonitorOutput::Unchanged
    }
}
