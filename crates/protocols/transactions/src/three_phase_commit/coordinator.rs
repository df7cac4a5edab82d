//! The 3PC coordinator: runs the three phases, and resends the decision until every participant acknowledges it.

use super::disk::{CoordinatorDisk, Ended};
use super::message::{Body, CoordinatorRecord, Message, Timer, TimerKind};
use super::settings::{Mistake, Settings};
use super::state::{Attempt, LocalState, StateReport};
use super::termination::{NextStep, Termination};
use crate::components::atomic_commitment::{CLIENT, participants};
use crate::components::business::Order;
use crate::components::database::Transaction;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// The coordinator's volatile state.
#[derive(Clone, Serialize)]
pub struct Coordinator {
    #[serde(skip)]
    pub(super) settings: Settings,
    pub runs: SortedMap<Transaction, Run>,
    pub(super) ended: Ended,
    /// The latest outcome, for display.
    pub(super) last: Option<Outcome>,
}

/// The coordinator's state for one open transaction.
#[derive(Clone, Debug, Serialize)]
pub struct Run {
    pub phase: Phase,
    /// Whether the coordinator has restarted since the transaction began.
    pub(super) restarted: bool,
    /// The highest attempt that a participant has reported.
    pub(super) highest: Attempt,
}

/// A transaction's phase at the coordinator.
#[derive(Clone, Debug, Serialize)]
pub enum Phase {
    /// Phase 1: the participants that have voted yes.
    Voting { yes: SortedSet<NodeId> },
    /// Phase 2: the participants that are in PRECOMMIT.
    PreCommitting { acknowledged: SortedSet<NodeId> },
    /// Phase 2 has failed. Some participants may be in PRECOMMIT, so the termination protocol tries to abort.
    Ending { termination: Termination },
    /// The participants may decide without the coordinator, so it only queries their states.
    Unsure { asking: Option<Termination> },
    /// Phase 3: the participants that have not acknowledged the decision.
    Decided { outcome: Outcome, missing: SortedSet<NodeId> },
}

impl Run {
    pub(super) fn new(phase: Phase, restarted: bool) -> Run {
        Run { phase, restarted, highest: Attempt::FIRST }
    }
}

impl Coordinator {
    pub(super) fn participants(&self) -> impl Iterator<Item = NodeId> + Clone + use<> {
        participants(self.settings.participants)
    }

    /// The number of yes votes, and then of acks, that a commit needs.
    fn needed(&self) -> usize {
        let all = usize::from(self.settings.participants);
        if self.settings.mistake == Mistake::CommitOnMajority { all / 2 + 1 } else { all }
    }

    fn broadcast(&self, transaction: Transaction, body: Body, turn: &mut Turn<Self>) {
        for participant in self.participants() {
            turn.send(participant, body.about(transaction));
        }
    }

    fn begin(&mut self, transaction: Transaction, order: Order, answered_below: Transaction, turn: &mut Turn<Self>) {
        self.ended.answered_below(answered_below);
        if self.ended.contains(transaction) {
            if let Some(outcome) = self.ended.outcome(transaction) {
                turn.send_connected(CLIENT, Body::Result { outcome }.about(transaction));
            }
            return;
        }
        if let Some(run) = self.runs.get(&transaction) {
            if let Phase::Decided { outcome, .. } = run.phase {
                turn.send_connected(CLIENT, Body::Result { outcome }.about(transaction));
            }
            return;
        }
        self.runs.insert(transaction, Run::new(Phase::Voting { yes: SortedSet::new() }, false));
        turn.write(CoordinatorRecord::Started { transaction, answered_below });
        turn.set(TimerKind::Votes.of(transaction), self.settings.phase_timeout);
        self.broadcast(transaction, Body::CanCommit { order, ended_below: self.ended.below() }, turn);
    }

    fn handle_yes(&mut self, from: NodeId, transaction: Transaction, turn: &mut Turn<Self>) {
        let needed = self.needed();
        let Some(Run { phase: Phase::Voting { yes }, .. }) = self.runs.get_mut(&transaction) else { return };
        yes.insert(from);
        if yes.len() >= needed {
            turn.cancel(TimerKind::Votes.of(transaction));
            self.pre_commit(transaction, turn);
        }
    }

    /// Starts phase 2. It is logged first, because recovery must know that a participant may be in PRECOMMIT.
    fn pre_commit(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(run) = self.runs.get_mut(&transaction) else { return };
        run.phase = Phase::PreCommitting { acknowledged: SortedSet::new() };
        turn.set(TimerKind::Acks.of(transaction), self.settings.phase_timeout);
        turn.write(CoordinatorRecord::PreCommitting { transaction });
        turn.fsync();
        self.broadcast(transaction, Body::PreCommit { attempt: Attempt::FIRST }, turn);
    }

    fn handle_ack(&mut self, from: NodeId, transaction: Transaction, turn: &mut Turn<Self>) {
        let needed = self.needed();
        let Some(Run { phase: Phase::PreCommitting { acknowledged }, .. }) = self.runs.get_mut(&transaction) else {
            return;
        };
        acknowledged.insert(from);
        if acknowledged.len() >= needed {
            self.decide(transaction, Outcome::Commit, turn);
        }
    }

    /// Handles a rejected preCommit or an ack timeout. The timeout rules abort at once. With a termination protocol,
    /// the participants must first leave PRECOMMIT.
    fn phase_two_failed(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        if !self.settings.terminates() {
            self.decide(transaction, Outcome::Abort, turn);
            return;
        }
        let sites = self.participants();
        let Some(run) = self.runs.get_mut(&transaction) else { return };
        turn.cancel(TimerKind::Acks.of(transaction));
        let attempt = run.highest.next(turn.me());
        run.highest = attempt;
        run.phase = Phase::Ending { termination: Termination::lead(attempt, sites.clone(), true) };
        turn.set(TimerKind::Answers.of(transaction), self.settings.phase_timeout);
        for site in sites {
            turn.send(site, Body::StateRequest { attempt }.about(transaction));
        }
    }

    pub(super) fn take_step(&mut self, transaction: Transaction, next_step: NextStep, turn: &mut Turn<Self>) {
        match next_step {
            NextStep::Decide(outcome) => self.decide(transaction, outcome, turn),
            NextStep::Move(target, sites) => {
                let Some(Run { phase: Phase::Ending { termination }, .. }) = self.runs.get(&transaction) else {
                    return;
                };
                let attempt = termination.attempt;
                turn.set(TimerKind::Answers.of(transaction), self.settings.phase_timeout);
                let body = Body::move_to(target, attempt);
                for site in sites {
                    turn.send(site, body.about(transaction));
                }
            }
            NextStep::Wait => self.schedule_query(transaction, turn),
        }
    }

    /// Handles a participant's state report, ack or rejection.
    fn handle_report(
        &mut self,
        from: NodeId,
        transaction: Transaction,
        attempt: Attempt,
        report: StateReport,
        promised: Attempt,
        turn: &mut Turn<Self>,
    ) {
        let Some(run) = self.runs.get_mut(&transaction) else { return };
        run.highest = run.highest.max(promised);
        if matches!(run.phase, Phase::Decided { .. }) {
            return;
        }
        if let Some(outcome) = report.state.decided() {
            let voted_down = self.settings.mistake == Mistake::CommitOnMajority && outcome == Outcome::Abort;
            if !voted_down {
                self.decide(transaction, outcome, turn);
            }
            return;
        }
        let next_step = match &mut run.phase {
            Phase::PreCommitting { .. } if attempt.is_first() && promised.is_first() && !report.restarted => {
                match report.state {
                    LocalState::PreCommitted => return self.handle_ack(from, transaction, turn),
                    _ if report.refuses => return self.phase_two_failed(transaction, turn),
                    _ => None,
                }
            }
            Phase::PreCommitting { .. } if !promised.is_first() => Some(NextStep::Wait),
            Phase::Ending { termination } if promised > termination.attempt => Some(NextStep::Wait),
            Phase::Ending { termination } | Phase::Unsure { asking: Some(termination) }
                if attempt == termination.attempt =>
            {
                termination.record(from, report, &self.settings)
            }
            _ => None,
        };
        if let Some(next_step) = next_step {
            self.take_step(transaction, next_step, turn);
        }
    }

    pub(super) fn decide(&mut self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        let missing = self.participants().collect();
        let Some(run) = self.runs.get_mut(&transaction) else { return };
        run.phase = Phase::Decided { outcome, missing };
        for kind in [TimerKind::Votes, TimerKind::Acks, TimerKind::Answers, TimerKind::Again] {
            turn.cancel(kind.of(transaction));
        }
        turn.write(CoordinatorRecord::Decided { transaction, outcome });
        turn.fsync();
        self.announce(transaction, outcome, turn);
    }

    fn announce(&mut self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        self.broadcast(transaction, Body::of(outcome), turn);
        turn.send_connected(CLIENT, Body::Result { outcome }.about(transaction));
        if self.settings.mistake == Mistake::ForgetsEarly {
            return self.end(transaction, outcome, turn);
        }
        turn.set(TimerKind::Retry.of(transaction), self.settings.decision_retry);
    }

    fn handle_done(&mut self, from: NodeId, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(Run { phase: Phase::Decided { outcome, missing }, .. }) = self.runs.get_mut(&transaction) else {
            return;
        };
        missing.remove(&from);
        if missing.is_empty() {
            let outcome = *outcome;
            self.end(transaction, outcome, turn);
        }
    }

    /// Forgets a transaction that has ended at every node.
    fn end(&mut self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        self.last = Some(outcome);
        self.runs.remove(&transaction);
        self.ended.insert(transaction, outcome);
        turn.cancel(TimerKind::Retry.of(transaction));
        turn.write(CoordinatorRecord::Ended { transaction });
    }

    fn resend(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(Run { phase: Phase::Decided { outcome, missing }, .. }) = self.runs.get(&transaction) else { return };
        for participant in missing {
            turn.send(*participant, Body::of(*outcome).about(transaction));
        }
        turn.set(TimerKind::Retry.of(transaction), self.settings.decision_retry);
    }

    /// Adopts the decision of a backup coordinator.
    pub(super) fn adopt_decision(&mut self, transaction: Transaction, body: Body, turn: &mut Turn<Self>) {
        let undecided = self.runs.get(&transaction).is_some_and(|run| !matches!(run.phase, Phase::Decided { .. }));
        if undecided {
            let outcome = if body == Body::Commit { Outcome::Commit } else { Outcome::Abort };
            self.decide(transaction, outcome, turn);
        }
    }
}

impl Role for Coordinator {
    type Message = Message;
    type Timer = Timer;
    type Durable = CoordinatorDisk;
    type Setup = Settings;

    /// Recovery: resends a logged decision, and aborts a transaction that never reached phase 2. Otherwise a
    /// participant may be in PRECOMMIT, so it reruns phase 2 or, with a termination protocol, queries the participants.
    fn start(setup: &Settings, turn: &mut Turn<Self>) -> Self {
        let disk = turn.disk().clone();
        let mut coordinator = Coordinator { settings: *setup, runs: SortedMap::new(), ended: disk.ended, last: None };
        for (transaction, logged) in disk.runs {
            let voting = Phase::Voting { yes: SortedSet::new() };
            coordinator.runs.insert(transaction, Run::new(voting, true));
            match logged.outcome {
                Some(outcome) => {
                    let missing = coordinator.participants().collect();
                    coordinator.runs.insert(transaction, Run::new(Phase::Decided { outcome, missing }, true));
                    coordinator.announce(transaction, outcome, turn);
                }
                None if !logged.pre_committing => coordinator.decide(transaction, Outcome::Abort, turn),
                None if !coordinator.settings.terminates() => coordinator.pre_commit(transaction, turn),
                None => {
                    coordinator.runs.insert(transaction, Run::new(Phase::Unsure { asking: None }, true));
                    coordinator.query(transaction, turn);
                }
            }
        }
        coordinator
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        let transaction = message.transaction;
        match message.body {
            Body::Order { order, answered_below } => self.begin(transaction, order, answered_below, turn),
            Body::Yes => self.handle_yes(from, transaction, turn),
            Body::No => {
                if let Some(Run { phase: Phase::Voting { .. }, .. }) = self.runs.get(&transaction)
                    && self.settings.mistake != Mistake::CommitOnMajority
                {
                    self.decide(transaction, Outcome::Abort, turn);
                }
            }
            Body::Ack { attempt, state } => {
                let report = StateReport { state, restarted: false, refuses: false };
                self.handle_report(from, transaction, attempt, report, attempt, turn);
            }
            Body::Refuse { attempt } => {
                let report = StateReport { state: LocalState::Ready, restarted: false, refuses: true };
                self.handle_report(from, transaction, attempt, report, attempt, turn);
            }
            Body::State { attempt, report, promised } => {
                self.handle_report(from, transaction, attempt, report, promised, turn);
            }
            Body::Inquire => self.handle_inquiry(transaction, turn),
            Body::StateRequest { attempt } => self.handle_state_request(from, transaction, attempt, turn),
            Body::Commit | Body::Abort => self.adopt_decision(transaction, message.body, turn),
            Body::Done { .. } => self.handle_done(from, transaction, turn),
            Body::Result { .. } | Body::CanCommit { .. } | Body::PreCommit { .. } | Body::PreAbort { .. } => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        let transaction = timer.transaction;
        let Some(run) = self.runs.get_mut(&transaction) else { return };
        match (timer.kind, &mut run.phase) {
            (TimerKind::Votes, Phase::Voting { .. }) => self.decide(transaction, Outcome::Abort, turn),
            (TimerKind::Acks, Phase::PreCommitting { .. }) => self.phase_two_failed(transaction, turn),
            (TimerKind::Answers, Phase::Ending { termination } | Phase::Unsure { asking: Some(termination) }) => {
                let next_step = termination.time_out(&self.settings);
                self.take_step(transaction, next_step, turn);
            }
            (TimerKind::Again, Phase::Unsure { .. }) => self.query(transaction, turn),
            (TimerKind::Retry, Phase::Decided { .. }) => self.resend(transaction, turn),
            _ => {}
        }
    }

    fn status(&self, _disk: &CoordinatorDisk) -> NodeStatus {
        let word = |word: Text, kind| NodeStatus { word, kind };
        match self.runs.values().next_back().map(|run| &run.phase) {
            None => match self.last {
                Some(outcome) => word(LocalState::Decided(outcome).name(), StatusKind::Decided(outcome)),
                None => word(Text::new("idle", "空闲"), StatusKind::Idle),
            },
            Some(Phase::Voting { .. }) => word(Text::same("WAIT"), StatusKind::Busy),
            Some(Phase::PreCommitting { .. }) => word(Text::same("PRECOMMIT"), StatusKind::Busy),
            Some(Phase::Ending { .. }) => word(Text::new("collecting", "收集中"), StatusKind::Busy),
            Some(Phase::Unsure { .. }) => word(Text::new("asking", "询问中"), StatusKind::Waiting),
            Some(Phase::Decided { outcome, .. }) => {
                word(LocalState::Decided(*outcome).name(), StatusKind::Decided(*outcome))
            }
        }
    }
}
