//! The 3PC participant: a database that votes, moves to PRECOMMIT and decides. Its writes are in `execution.rs`, and
//! its timeouts in `timeouts.rs`.

use super::disk::ParticipantDisk;
use super::message::{Body, Message, ParticipantRecord, Timer, TimerKind};
use super::settings::{Mistake, Settings, TerminationMode};
use super::state::{Attempt, LocalState, StateReport};
use super::termination::Termination;
use crate::components::atomic_commitment::COORDINATOR;
use crate::components::business::{Business, Order};
use crate::components::database::{Database, Schema, Transaction};
use faultline_protocol::prelude::*;
use faultline_sim::changes::{ChangeLog, ChangeReader};
use faultline_sim::sorted::SortedMap;

/// A participant's volatile state.
#[derive(Clone, Serialize)]
pub struct Participant {
    #[serde(skip)]
    pub(super) settings: Settings,
    /// Which database it is, from 1.
    pub(super) number: u8,
    pub database: Database,
    /// The transactions that it has voted yes on and not durably decided.
    pub(super) sites: SortedMap<Transaction, Site>,
    /// The latest transactions whose site was added or removed, or changed its state.
    #[serde(skip)]
    changes: ChangeLog,
}

/// A participant's state for one transaction.
#[derive(Clone, Debug, Serialize)]
pub struct Site {
    pub(super) order: Order,
    /// The latest state, which may not be durable yet.
    pub state: LocalState,
    /// Whether the participant has restarted since it voted.
    pub restarted: bool,
    /// Whether it has rejected preCommit.
    pub refuses: bool,
    /// The highest attempt that it has seen. Lower ones are ignored.
    pub(super) promised: Attempt,
    /// The node and attempt to acknowledge once the row lock is granted.
    pub(super) waits_for_row: Option<(NodeId, Attempt)>,
    /// It received the commit before executing, and is waiting for the row lock.
    pub(super) told_to_commit: bool,
    /// Whether it must broadcast its decision.
    pub(super) announces: bool,
    /// The termination attempt or state query that it is running.
    pub termination: Option<Termination>,
    /// For its card only: a termination attempt has failed.
    #[serde(skip)]
    pub(super) is_blocked: bool,
}

impl Site {
    fn new(order: Order, state: LocalState, restarted: bool) -> Site {
        Site {
            order,
            state,
            restarted,
            refuses: false,
            promised: Attempt::FIRST,
            waits_for_row: None,
            told_to_commit: false,
            announces: false,
            termination: None,
            is_blocked: false,
        }
    }

    pub(super) fn report(&self) -> StateReport {
        StateReport { state: self.state, restarted: self.restarted, refuses: self.refuses }
    }
}

impl Participant {
    pub(super) fn schema(&self) -> Schema {
        self.settings.business().schema(self.number)
    }

    pub(super) fn reset_timeout(&self, transaction: Transaction, turn: &mut Turn<Self>) {
        turn.set(TimerKind::Timeout.of(transaction), self.settings.timeout_of(self.number));
    }

    /// The local outcome, durable or not.
    pub(super) fn outcome(&self, transaction: Transaction, turn: &Turn<Self>) -> Option<Outcome> {
        let site = self.sites.get(&transaction).and_then(|site| site.state.decided());
        site.or_else(|| self.database.outcome(&turn.disk().stored, transaction))
    }

    /// Sends a message after an fsync.
    pub(super) fn send_when_durable(&self, to: NodeId, message: Message, turn: &mut Turn<Self>) {
        if self.settings.mistake == Mistake::ReplyBeforeFsync {
            turn.send(to, message);
            turn.fsync();
        } else {
            turn.fsync();
            turn.send(to, message);
        }
    }

    /// Reports this participant's state, once that state is durable.
    pub(super) fn send_state(&self, to: NodeId, transaction: Transaction, attempt: Attempt, turn: &mut Turn<Self>) {
        let (report, promised) = match self.sites.get(&transaction) {
            Some(site) => (site.report(), site.promised),
            None => {
                let outcome = self.outcome(transaction, turn).unwrap_or(Outcome::Abort);
                let state = LocalState::Decided(outcome);
                (StateReport { state, restarted: false, refuses: false }, Attempt::FIRST)
            }
        };
        if turn.disk().state(transaction) != report.state {
            turn.fsync();
        }
        turn.send(to, Body::State { attempt, report, promised }.about(transaction));
    }

    /// Phase 1: checks the order and votes, without executing or locking.
    fn vote(&mut self, order: Order, ended_below: Transaction, transaction: Transaction, turn: &mut Turn<Self>) {
        match self.outcome(transaction, turn) {
            Some(Outcome::Abort) => return turn.send(COORDINATOR, Body::No.about(transaction)),
            Some(Outcome::Commit) => return,
            None => {}
        }
        if turn.disk().stored.has_forgotten(transaction) {
            return;
        }
        if self.sites.contains_key(&transaction) {
            if turn.disk().state(transaction) == LocalState::Ready {
                turn.send(COORDINATOR, Body::Yes.about(transaction));
            }
            return;
        }
        let changes = Business::changes(self.number, order);
        if !self.settings.rejects_late(self.number) && !turn.disk().stored.allows(&self.schema(), &changes) {
            self.abort_unilaterally(transaction, turn);
            return turn.send(COORDINATOR, Body::No.about(transaction));
        }
        self.sites.insert(transaction, Site::new(order, LocalState::Ready, false));
        self.changes.push(transaction.subject());
        self.reset_timeout(transaction, turn);
        turn.write(ParticipantRecord::Ready { transaction, order, ended_below });
        self.send_when_durable(COORDINATOR, Body::Yes.about(transaction), turn);
    }

    /// A participant may abort unilaterally before it votes yes. No fsync is needed: without a record, it aborts again.
    pub(super) fn abort_unilaterally(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let (record, _) = self.database.abort_at_once(&turn.disk().stored, &self.schema(), transaction);
        turn.write(ParticipantRecord::Database(record));
    }

    /// Whether to obey a preCommit or preAbort. If not, responds with the current state.
    fn accepts(&mut self, from: NodeId, transaction: Transaction, attempt: Attempt, turn: &mut Turn<Self>) -> bool {
        if turn.disk().stored.has_forgotten(transaction) {
            return false;
        }
        let frozen = self.settings.termination == TerminationMode::On;
        match self.sites.get(&transaction) {
            Some(site) => {
                let takes_part = site.state.decided().is_none() && !(site.restarted && frozen);
                if takes_part && attempt >= site.promised {
                    self.promise(transaction, attempt, turn);
                    return true;
                }
            }
            None if self.outcome(transaction, turn).is_none() => self.abort_unilaterally(transaction, turn),
            None => {}
        }
        self.send_state(from, transaction, attempt, turn);
        false
    }

    /// Promises to ignore lower attempts, and abandons its own.
    pub(super) fn promise(&mut self, transaction: Transaction, attempt: Attempt, turn: &mut Turn<Self>) {
        let Some(site) = self.sites.get_mut(&transaction) else { return };
        site.promised = attempt;
        site.termination = None;
        turn.cancel(TimerKind::Answers.of(transaction));
        turn.cancel(TimerKind::Again.of(transaction));
        self.reset_timeout(transaction, turn);
    }

    /// Phase 2: executes, locks, logs undo and redo.
    fn pre_commit(&mut self, from: NodeId, transaction: Transaction, attempt: Attempt, turn: &mut Turn<Self>) {
        if !self.accepts(from, transaction, attempt, turn) {
            return;
        }
        let Some(site) = self.sites.get(&transaction) else { return };
        match site.state {
            LocalState::PreCommitted => self.acknowledge(from, transaction, attempt, turn),
            state if self.settings.is_quorum_bound(state) => self.send_state(from, transaction, attempt, turn),
            _ => self.execute(Some((from, attempt)), transaction, turn),
        }
    }

    /// Acknowledges the requested state, once it is durable.
    pub(super) fn acknowledge(&self, to: NodeId, transaction: Transaction, attempt: Attempt, turn: &mut Turn<Self>) {
        let Some(site) = self.sites.get(&transaction) else { return };
        let message = Body::Ack { attempt, state: site.state }.about(transaction);
        if turn.disk().state(transaction) == site.state {
            turn.send(to, message);
        } else {
            self.send_when_durable(to, message, turn);
        }
    }

    fn pre_abort(&mut self, from: NodeId, transaction: Transaction, attempt: Attempt, turn: &mut Turn<Self>) {
        if !self.accepts(from, transaction, attempt, turn) {
            return;
        }
        let Some(site) = self.sites.get(&transaction) else { return };
        match site.state {
            LocalState::PreAborted => self.acknowledge(from, transaction, attempt, turn),
            state if self.settings.is_quorum_bound(state) => self.send_state(from, transaction, attempt, turn),
            _ => {
                self.enter_pre_abort(transaction, turn);
                self.acknowledge(from, transaction, attempt, turn);
            }
        }
    }

    /// Moves a transaction to another state, and returns its site, if it has one.
    pub(super) fn set_state(&mut self, transaction: Transaction, state: LocalState) -> Option<&mut Site> {
        let site = self.sites.get_mut(&transaction)?;
        site.state = state;
        self.changes.push(transaction.subject());
        Some(site)
    }

    /// With a termination protocol, a participant cannot decide alone once its yes vote is durable.
    fn doubt(&self, disk: &ParticipantDisk, transaction: Transaction) -> Option<Condition> {
        let site = self.sites.get(&transaction)?;
        let has_voted = disk.state(transaction) != LocalState::Initial;
        let is_in_doubt = self.settings.terminates() && has_voted && site.state.decided().is_none();
        is_in_doubt.then_some(Condition { kind: ConditionKind::InDoubt, subject: transaction.subject() })
    }
}

impl Role for Participant {
    type Message = Message;
    type Timer = Timer;
    type Durable = ParticipantDisk;
    /// The settings, and the database's number, from 1.
    type Setup = (Settings, u8);

    fn start((settings, number): &(Settings, u8), turn: &mut Turn<Self>) -> Self {
        let database = Database::recovered(&turn.disk().stored);
        let mut participant = Participant {
            settings: *settings,
            number: *number,
            database,
            sites: SortedMap::new(),
            changes: ChangeLog::default(),
        };
        let undecided: Vec<(Transaction, Order)> = turn.disk().undecided().collect();
        for (transaction, order) in undecided {
            let state = turn.disk().state(transaction);
            participant.sites.insert(transaction, Site::new(order, state, true));
            participant.recover(transaction, state, turn);
        }
        participant
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        let transaction = message.transaction;
        match message.body {
            Body::CanCommit { order, ended_below } => self.vote(order, ended_below, transaction, turn),
            Body::PreCommit { attempt } => self.pre_commit(from, transaction, attempt, turn),
            Body::PreAbort { attempt } => self.pre_abort(from, transaction, attempt, turn),
            Body::Commit => self.handle_decision(from, transaction, Outcome::Commit, turn),
            Body::Abort => self.handle_decision(from, transaction, Outcome::Abort, turn),
            Body::StateRequest { attempt } => self.handle_state_request(from, transaction, attempt, turn),
            Body::State { attempt, report, promised } => {
                self.handle_report(from, transaction, attempt, report, promised, turn)
            }
            Body::Ack { attempt, state } => {
                let report = StateReport { state, restarted: false, refuses: false };
                self.handle_report(from, transaction, attempt, report, attempt, turn);
            }
            Body::Refuse { attempt } => {
                let report = StateReport { state: LocalState::Ready, restarted: false, refuses: true };
                self.handle_report(from, transaction, attempt, report, attempt, turn);
            }
            Body::Order { .. } | Body::Inquire | Body::Result { .. } | Body::Yes | Body::No | Body::Done { .. } => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match timer.kind {
            TimerKind::Timeout => self.handle_participant_timeout(timer.transaction, turn),
            TimerKind::Answers => self.handle_response_timeout(timer.transaction, turn),
            TimerKind::Again => self.retry_termination(timer.transaction, turn),
            TimerKind::Votes | TimerKind::Acks | TimerKind::Retry | TimerKind::Answer => {}
        }
    }

    /// An fsync can release locks, and lets this participant's own attempt count its state.
    fn synced(&mut self, turn: &mut Turn<Self>) {
        let resumed = self.database.settle(&turn.disk().stored, &self.schema());
        let disk = turn.disk();
        let decided = |transaction: &Transaction, site: &Site| {
            site.state.decided().is_some() && disk.state(*transaction) == site.state
                || disk.stored.has_forgotten(*transaction)
        };
        let over: Vec<Transaction> =
            self.sites.iter().filter(|(transaction, site)| decided(transaction, site)).map(|(t, _)| *t).collect();
        for transaction in over {
            self.sites.remove(&transaction);
            self.changes.push(transaction.subject());
        }
        self.resume(resumed, turn);
        let leading: Vec<Transaction> =
            self.sites.iter().filter(|(_, site)| site.termination.is_some()).map(|(t, _)| *t).collect();
        for transaction in leading {
            self.record_own_state(transaction, turn);
        }
    }

    fn status(&self, disk: &ParticipantDisk) -> NodeStatus {
        let last = || self.database.latest_decided(&disk.stored).map(|(_, outcome)| LocalState::Decided(outcome));
        let state = self.sites.values().next_back().map(|site| site.state).or_else(last);
        let Some(state) = state else {
            return NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle };
        };
        let kind = match state {
            LocalState::Initial => StatusKind::Idle,
            LocalState::Decided(outcome) => StatusKind::Decided(outcome),
            LocalState::PreCommitted => StatusKind::Holding,
            LocalState::Ready | LocalState::PreAborted => StatusKind::Waiting,
        };
        NodeStatus { word: state.name(), kind }
    }

    fn conditions(&self, disk: &ParticipantDisk, _now: LocalTime) -> Vec<Condition> {
        let mut conditions = Vec::new();
        for (transaction, _) in self.database.open() {
            self.database.add_conditions(transaction, &mut conditions);
        }
        for transaction in self.sites.keys() {
            conditions.extend(self.doubt(disk, *transaction));
        }
        conditions
    }

    fn changed_conditions(&self, disk: &ParticipantDisk, changes: &mut ChangeReader) -> Option<Vec<Condition>> {
        let mut conditions = Vec::new();
        for subject in changes.read(&[self.database.changes(), &self.changes, &disk.stored.changes])? {
            let transaction = Transaction(subject.0);
            self.database.add_conditions(transaction, &mut conditions);
            conditions.extend(self.doubt(disk, transaction));
        }
        Some(conditions)
    }
}
