//! The 2PC participant: a database that executes on prepare, votes, and waits for the decision.
//!
//! It may abort unilaterally until it votes yes. Once its `prepared` record is durable it is in doubt: it holds its
//! locks and may inquire, but must not decide.

use super::message::{Message, Timer};
use super::settings::{Mistake, Settings};
use crate::components::atomic_commitment::{CLIENT, COORDINATOR};
use crate::components::business::{Business, Order};
use crate::components::database::{Database, Resumed, Schema, Stored, Transaction, TransactionState, Writing};
use faultline_protocol::prelude::*;
use faultline_sim::changes::ChangeReader;
use faultline_sim::sorted::SortedMap;

/// The participant's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Participant {
    #[serde(skip)]
    settings: Settings,
    #[serde(skip)]
    schema: Schema,
    /// Which database it is, from 1.
    number: u8,
    database: Database,
    /// Transactions below this one have ended at every node.
    ended_below: Transaction,
    /// Transactions that this participant initiated and has not yet sent to the coordinator.
    begun: SortedMap<Transaction, Order>,
}

impl Participant {
    pub fn database(&self) -> &Database {
        &self.database
    }

    /// Whether this participant initiates transactions, so that the client talks to it.
    fn is_initiator(&self) -> bool {
        self.settings.participant_begins && self.number == 1
    }

    /// Handles an order at the initiating participant.
    fn handle_order(&mut self, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        if self.is_initiator() && self.database.state_of(transaction).is_none() {
            self.begun.insert(transaction, order);
            self.execute(transaction, order, turn);
        }
    }

    fn prepare(&mut self, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        let outcome = self.database.outcome(turn.disk(), transaction);
        if transaction < self.ended_below || turn.disk().has_forgotten(transaction) || outcome == Some(Outcome::Commit)
        {
            return; // A stale duplicate.
        }
        if outcome == Some(Outcome::Abort) && self.settings.mistake != Mistake::ReopenAfterAbort {
            turn.send(COORDINATOR, Message::No { transaction });
        } else if self.database.in_doubt(turn.disk(), transaction) {
            turn.send(COORDINATOR, Message::Yes { transaction });
        } else if self.database.state_of(transaction).is_none() {
            self.execute(transaction, order, turn);
        }
    }

    /// Applies the order's writes, until one blocks or is rejected.
    fn execute(&mut self, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        let changes = Business::changes(self.number, order);
        let writing = self.database.write(turn.disk(), &self.schema, transaction, &changes);
        self.handle_write_result(transaction, writing, turn);
    }

    fn handle_write_result(&mut self, transaction: Transaction, writing: Writing, turn: &mut Turn<Self>) {
        match writing {
            Writing::Granted => self.log_and_vote_yes(transaction, turn),
            Writing::Waits { .. } => turn.set(Timer::LockWait(transaction), self.settings.lock_wait),
            Writing::Refused { .. } => self.vote_no(transaction, turn),
        }
    }

    /// Continues the transactions that were granted a released lock.
    fn resume(&mut self, resumed: Vec<Resumed>, turn: &mut Turn<Self>) {
        for (transaction, writing) in resumed {
            if !matches!(writing, Writing::Waits { .. }) {
                turn.cancel(Timer::LockWait(transaction));
            }
            self.handle_write_result(transaction, writing, turn);
        }
    }

    /// Logs the `prepared` record durably, then votes yes.
    fn log_and_vote_yes(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(prepared) = self.database.prepare(transaction, self.ended_below) else { return };
        self.schedule_inquiry(transaction, turn);
        if self.settings.mistake == Mistake::ReplyBeforeFsync {
            self.vote_yes(transaction, turn);
            turn.write(prepared);
            turn.fsync();
        } else {
            turn.write(prepared);
            turn.fsync();
            self.vote_yes(transaction, turn);
        }
        if self.settings.mistake == Mistake::ReleaseAfterVote {
            let resumed = self.database.unlock_early(turn.disk(), &self.schema, transaction);
            self.resume(resumed, turn);
        }
    }

    fn vote_yes(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        match self.begun.remove(&transaction) {
            Some(order) => {
                let answered_below = self.ended_below;
                turn.send_connected(COORDINATOR, Message::BeginCommit { transaction, order, answered_below });
            }
            None => turn.send(COORDINATOR, Message::Yes { transaction }),
        }
    }

    /// Aborts unilaterally, which is always allowed before a yes vote.
    fn vote_no(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let never_begun = self.begun.remove(&transaction).is_some();
        self.roll_back(transaction, turn);
        if never_begun {
            turn.send_connected(CLIENT, Message::Result { transaction, outcome: Outcome::Abort });
        } else {
            turn.send(COORDINATOR, Message::No { transaction });
        }
    }

    /// With presumed abort, the abort record needs no fsync.
    fn roll_back(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        turn.cancel(Timer::LockWait(transaction));
        turn.cancel(Timer::Inquiry(transaction));
        if self.settings.presumed_abort {
            let (aborted, resumed) = self.database.abort_at_once(turn.disk(), &self.schema, transaction);
            turn.write(aborted);
            self.resume(resumed, turn);
        } else {
            turn.write(self.database.decide(transaction, Outcome::Abort));
            turn.fsync();
        }
    }

    fn commit(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        match (self.database.state_of(transaction), self.database.outcome(turn.disk(), transaction)) {
            (Some(TransactionState::Prepared), _) => {
                self.decide(transaction, Outcome::Commit, turn);
                turn.send(COORDINATOR, Message::Ack { transaction });
            }
            // The ack follows the pending fsync, or a majority committed while this participant was still executing.
            (Some(_), _) => {}
            (None, Some(Outcome::Commit)) => turn.send(COORDINATOR, Message::Ack { transaction }),
            (None, Some(Outcome::Abort)) => turn.send(COORDINATOR, Message::Heuristic { transaction }),
            (None, None) if turn.disk().has_forgotten(transaction) => {
                turn.send(COORDINATOR, Message::Ack { transaction });
            }
            // A commit implies a yes vote and thus a `prepared` record, so the record was lost. An ack would hide that.
            (None, None) if self.settings.mistake == Mistake::AcknowledgeUnknown => {
                turn.send(COORDINATOR, Message::Ack { transaction });
            }
            (None, None) => {}
        }
    }

    fn abort(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        match (self.database.state_of(transaction), self.database.outcome(turn.disk(), transaction)) {
            // The ack follows the pending fsync.
            (Some(TransactionState::Deciding(_)), _) => return,
            (None, Some(Outcome::Commit)) => {
                turn.send(COORDINATOR, Message::Heuristic { transaction });
                return;
            }
            (None, Some(Outcome::Abort)) if turn.disk().outcome(transaction).is_none() => return,
            (None, Some(Outcome::Abort)) => {}
            (None, None) if turn.disk().has_forgotten(transaction) => {}
            // An abort can overtake its prepare. Record it, so that the late prepare is rejected.
            (Some(_), _) | (None, None) => {
                self.begun.remove(&transaction);
                self.roll_back(transaction, turn);
                self.send_result(transaction, Outcome::Abort, turn);
            }
        }
        if !self.settings.presumed_abort {
            turn.send(COORDINATOR, Message::Ack { transaction });
        }
    }

    /// Logs the decision. The locks are released once it is durable.
    fn decide(&mut self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        turn.cancel(Timer::Inquiry(transaction));
        turn.write(self.database.decide(transaction, outcome));
        turn.fsync();
        self.send_result(transaction, outcome, turn);
    }

    fn send_result(&self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        if self.is_initiator() {
            turn.send_connected(CLIENT, Message::Result { transaction, outcome });
        }
    }

    /// Handles the inquiry timer. Deciding here instead of asking is a mistake.
    fn handle_inquiry_timeout(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        if self.database.state_of(transaction) != Some(TransactionState::Prepared) {
            return;
        }
        match self.settings.mistake {
            Mistake::PreparedTimeoutAbort => self.decide(transaction, Outcome::Abort, turn),
            Mistake::PreparedTimeoutCommit => self.decide(transaction, Outcome::Commit, turn),
            _ => {
                self.inquire(transaction, turn);
                self.schedule_inquiry(transaction, turn);
            }
        }
    }

    /// Inquires about every in-doubt transaction.
    fn handle_recover(&self, turn: &mut Turn<Self>) {
        for (transaction, _) in self.database.open() {
            if self.database.in_doubt(turn.disk(), transaction) {
                self.inquire(transaction, turn);
            }
        }
    }

    fn inquire(&self, transaction: Transaction, turn: &mut Turn<Self>) {
        if self.is_initiator() {
            // Use the connection that carried `begin-commit`, so that the inquiry cannot overtake it.
            turn.send_connected(COORDINATOR, Message::Inquire { transaction });
        } else {
            turn.send(COORDINATOR, Message::Inquire { transaction });
        }
    }

    fn schedule_inquiry(&self, transaction: Transaction, turn: &mut Turn<Self>) {
        let decides_alone =
            matches!(self.settings.mistake, Mistake::PreparedTimeoutAbort | Mistake::PreparedTimeoutCommit);
        if self.settings.inquiry || decides_alone {
            turn.set(Timer::Inquiry(transaction), self.settings.inquiry_retry);
        }
    }

    /// Handles the client's inquiry at the initiating participant.
    fn handle_client_inquiry(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        if !self.is_initiator() || self.database.state_of(transaction).is_some() {
            return;
        }
        let outcome = self.database.outcome(turn.disk(), transaction).unwrap_or(Outcome::Abort);
        turn.send_connected(CLIENT, Message::Result { transaction, outcome });
    }

    fn add_conditions(&self, disk: &Stored, transaction: Transaction, conditions: &mut Vec<Condition>) {
        self.database.add_conditions(transaction, conditions);
        if self.database.in_doubt(disk, transaction) {
            conditions.push(Condition { kind: ConditionKind::InDoubt, subject: transaction.subject() });
        }
    }
}

impl Role for Participant {
    type Message = Message;
    type Timer = Timer;
    type Durable = Stored;
    /// The settings, and the database's number.
    type Setup = (Settings, u8);

    /// Recovery: prepared transactions reacquire their locks and inquire immediately.
    fn start((settings, number): &(Settings, u8), turn: &mut Turn<Self>) -> Self {
        let participant = Participant {
            settings: *settings,
            schema: settings.business().schema(*number),
            number: *number,
            database: Database::recovered(turn.disk()),
            ended_below: Transaction(1),
            begun: SortedMap::new(),
        };
        let prepared: Vec<Transaction> = turn.disk().prepared().collect();
        for transaction in prepared {
            if settings.inquiry {
                participant.inquire(transaction, turn);
            }
            participant.schedule_inquiry(transaction, turn);
        }
        participant
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Order { transaction, order, answered_below } => {
                self.ended_below = self.ended_below.max(answered_below);
                self.handle_order(transaction, order, turn);
            }
            Message::Prepare { transaction, order, ended_below } => {
                self.ended_below = self.ended_below.max(ended_below);
                self.prepare(transaction, order, turn);
            }
            Message::Commit { transaction } => self.commit(transaction, turn),
            Message::Abort { transaction } => self.abort(transaction, turn),
            Message::Recover => self.handle_recover(turn),
            Message::Inquire { transaction } if from == CLIENT => self.handle_client_inquiry(transaction, turn),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match *timer {
            Timer::Inquiry(transaction) => self.handle_inquiry_timeout(transaction, turn),
            Timer::LockWait(transaction) => {
                if let Some(TransactionState::Waiting(_)) = self.database.state_of(transaction) {
                    self.vote_no(transaction, turn);
                }
            }
            Timer::Votes(_) | Timer::Retry(_) | Timer::ResponseTimeout(_) => {}
        }
    }

    fn synced(&mut self, turn: &mut Turn<Self>) {
        let resumed = self.database.settle(turn.disk(), &self.schema);
        self.resume(resumed, turn);
    }

    /// `force-commit` and `force-abort`: an operator's heuristic decision on a prepared transaction.
    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        let (outcome, transaction) = match (key, arguments) {
            ("force-commit", [transaction]) => (Outcome::Commit, Transaction(*transaction)),
            ("force-abort", [transaction]) => (Outcome::Abort, Transaction(*transaction)),
            _ => return false,
        };
        let prepared = self.database.in_doubt(turn.disk(), transaction);
        if prepared {
            self.decide(transaction, outcome, turn);
        }
        prepared
    }

    fn status(&self, disk: &Stored) -> NodeStatus {
        let any = |wanted: fn(TransactionState) -> bool| self.database.open().any(|(_, state)| wanted(state));
        if self.database.first_in_doubt(disk).is_some() {
            NodeStatus { word: Text::new("prepared", "已准备"), kind: StatusKind::Holding }
        } else if any(|state| matches!(state, TransactionState::Deciding(Outcome::Commit))) {
            NodeStatus { word: Text::new("committing", "提交中"), kind: StatusKind::Busy }
        } else if any(|state| matches!(state, TransactionState::Deciding(Outcome::Abort))) {
            NodeStatus { word: Text::new("rolling back", "回滚中"), kind: StatusKind::Busy }
        } else if any(|state| matches!(state, TransactionState::Working | TransactionState::Prepared)) {
            NodeStatus { word: Text::new("working", "执行中"), kind: StatusKind::Busy }
        } else if any(|state| matches!(state, TransactionState::Waiting(_))) {
            NodeStatus { word: Text::new("lock wait", "等锁"), kind: StatusKind::Waiting }
        } else {
            match self.database.latest_decided(disk).map(|(_, outcome)| outcome) {
                Some(Outcome::Commit) => {
                    NodeStatus { word: Text::new("committed", "已提交"), kind: StatusKind::Decided(Outcome::Commit) }
                }
                Some(Outcome::Abort) => {
                    NodeStatus { word: Text::new("aborted", "已回滚"), kind: StatusKind::Decided(Outcome::Abort) }
                }
                None => NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle },
            }
        }
    }

    fn conditions(&self, disk: &Stored, _now: LocalTime) -> Vec<Condition> {
        let mut conditions = Vec::new();
        for (transaction, _) in self.database.open() {
            self.add_conditions(disk, transaction, &mut conditions);
        }
        conditions
    }

    fn changed_conditions(&self, disk: &Stored, changes: &mut ChangeReader) -> Option<Vec<Condition>> {
        let mut conditions = Vec::new();
        for subject in changes.read(&[self.database.changes(), &disk.changes])? {
            self.add_conditions(disk, Transaction(subject.0), &mut conditions);
        }
        Some(conditions)
    }
}
