//! A participant's database operations: execute, reject and decide.

use super::message::{Body, ParticipantRecord, TimerKind};
use super::participant::Participant;
use super::settings::Mistake;
use super::state::{Attempt, LocalState};
use crate::components::atomic_commitment::COORDINATOR;
use crate::components::business::Business;
use crate::components::database::{self, Resumed, Schema, Transaction, TransactionState, Writing};
use faultline_protocol::prelude::*;

impl Participant {
    /// Executes the order to enter PRECOMMIT. `requester` is `None` in the participant's own attempt.
    pub(super) fn execute(
        &mut self,
        requester: Option<(NodeId, Attempt)>,
        transaction: Transaction,
        turn: &mut Turn<Self>,
    ) {
        let Some(site) = self.sites.get(&transaction) else { return };
        let changes = Business::changes(self.number, site.order);
        let schema = self.schema();
        let writing = match self.database.state_of(transaction) {
            Some(TransactionState::Prepared) => Writing::Granted,
            Some(TransactionState::Waiting(_)) if requester.is_some_and(|(_, attempt)| attempt.is_first()) => return,
            Some(_) => Writing::Refused { row: site.order.row },
            None => self.database.write(&turn.disk().stored, &schema, transaction, &changes),
        };
        // Only the coordinator's phase 2 waits for a lock. The termination protocol does not.
        match (writing, requester) {
            (Writing::Granted, _) => self.enter_pre_commit(requester, transaction, turn),
            (Writing::Waits { .. }, Some((from, attempt))) if attempt.is_first() => {
                if let Some(site) = self.sites.get_mut(&transaction) {
                    site.waits_for_row = Some((from, attempt));
                }
            }
            (Writing::Waits { .. } | Writing::Refused { .. }, _) => self.refuse(requester, transaction, turn),
        }
    }

    /// Enters PRECOMMIT: undo and redo are fsynced before the ack.
    pub(super) fn enter_pre_commit(
        &mut self,
        requester: Option<(NodeId, Attempt)>,
        transaction: Transaction,
        turn: &mut Turn<Self>,
    ) {
        let Some(record) = self.database.prepare(transaction, Transaction(1)) else { return };
        turn.write(ParticipantRecord::Database(record));
        if let Some(site) = self.set_state(transaction, LocalState::PreCommitted) {
            site.refuses = false;
        }
        match requester {
            Some((from, attempt)) => self.acknowledge(from, transaction, attempt, turn),
            None => turn.fsync(),
        }
        if self.settings.mistake == Mistake::ReleaseAfterPreCommit {
            let resumed = self.database.unlock_early(&turn.disk().stored, &self.schema(), transaction);
            self.resume(resumed, turn);
        }
    }

    /// Rejects preCommit. The timeout rules abort at once. With a termination protocol it stays in READY, because a
    /// participant in PRECOMMIT may still commit.
    pub(super) fn refuse(
        &mut self,
        requester: Option<(NodeId, Attempt)>,
        transaction: Transaction,
        turn: &mut Turn<Self>,
    ) {
        if self.settings.terminates() {
            let resumed = self.database.withdraw(&turn.disk().stored, &self.schema(), transaction);
            if let Some(site) = self.sites.get_mut(&transaction) {
                site.refuses = true;
            }
            match requester {
                Some((from, attempt)) => turn.send(from, Body::Refuse { attempt }.about(transaction)),
                None => self.record_own_state(transaction, turn),
            }
            self.resume(resumed, turn);
        } else {
            if let Some(site) = self.sites.get_mut(&transaction) {
                site.refuses = true;
            }
            self.decide(transaction, Outcome::Abort, turn);
            if let Some((from, attempt)) = requester {
                turn.send(from, Body::Refuse { attempt }.about(transaction));
            }
        }
    }

    /// Enters PREABORT. Executed writes stay locked, because without quorums the transaction can still commit.
    pub(super) fn enter_pre_abort(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        if let Some(site) = self.set_state(transaction, LocalState::PreAborted) {
            site.waits_for_row = None;
        }
        turn.write(ParticipantRecord::PreAborted { transaction });
        if !matches!(self.database.state_of(transaction), Some(TransactionState::Prepared)) {
            let resumed = self.database.withdraw(&turn.disk().stored, &self.schema(), transaction);
            self.resume(resumed, turn);
        }
    }

    /// Handles a decision from the coordinator or a backup coordinator.
    pub(super) fn handle_decision(
        &mut self,
        from: NodeId,
        transaction: Transaction,
        outcome: Outcome,
        turn: &mut Turn<Self>,
    ) {
        let forgotten = turn.disk().stored.has_forgotten(transaction);
        let mut forces = false;
        if self.settings.mistake == Mistake::TakesBack
            && self.outcome(transaction, turn).is_some_and(|decided| decided != outcome)
        {
            let record = database::Record::of(transaction, outcome);
            turn.write(ParticipantRecord::Database(record));
            turn.fsync();
            return turn.send(COORDINATOR, Body::Done { outcome }.about(transaction));
        }
        if !forgotten && self.outcome(transaction, turn).is_none() {
            if self.sites.contains_key(&transaction) {
                self.decide(transaction, outcome, turn);
                forces = true;
            } else {
                self.abort_unilaterally(transaction, turn);
            }
        }
        if from != COORDINATOR {
            return;
        }
        match self.outcome(transaction, turn) {
            Some(outcome) => {
                if !forces && turn.disk().state(transaction) != LocalState::Decided(outcome) {
                    turn.fsync();
                }
                turn.send(COORDINATOR, Body::Done { outcome }.about(transaction));
            }
            None if forgotten => turn.send(COORDINATOR, Body::Done { outcome }.about(transaction)),
            None => {} // Waiting for a row lock. The coordinator will resend.
        }
    }

    /// Logs and fsyncs the decision. A commit in READY first executes the order, which can no longer be rejected.
    pub(super) fn decide(&mut self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        let executed = self.database.state_of(transaction) == Some(TransactionState::Prepared);
        let schema = self.schema();
        let mut resumed = Vec::new();
        let record = match (outcome, executed) {
            (_, true) => self.database.decide(transaction, outcome),
            (Outcome::Abort, false) => {
                let (record, waiters) = self.database.abort_at_once(&turn.disk().stored, &schema, transaction);
                resumed = waiters;
                record
            }
            (Outcome::Commit, false) => {
                let Some(prepared) = self.execute_regardless(transaction, turn) else { return };
                turn.write(ParticipantRecord::Database(prepared));
                self.database.decide(transaction, outcome)
            }
        };
        for kind in [TimerKind::Timeout, TimerKind::Answers, TimerKind::Again] {
            turn.cancel(kind.of(transaction));
        }
        turn.write(ParticipantRecord::Database(record));
        turn.fsync();
        if let Some(site) = self.set_state(transaction, LocalState::Decided(outcome)) {
            site.waits_for_row = None;
            site.termination = None;
            if std::mem::take(&mut site.announces) {
                self.announce(transaction, outcome, turn);
            }
        }
        self.resume(resumed, turn);
    }

    /// Executes without checking the row's constraints. `None` while it waits for the row lock.
    pub(super) fn execute_regardless(
        &mut self,
        transaction: Transaction,
        turn: &mut Turn<Self>,
    ) -> Option<database::Record> {
        let site = self.sites.get_mut(&transaction)?;
        site.told_to_commit = true;
        let schema = Schema { at_least: i64::MIN, at_most: i64::MAX, ..self.settings.business().schema(self.number) };
        let changes = Business::changes(self.number, site.order);
        match self.database.state_of(transaction) {
            None => {
                if let Writing::Waits { .. } = self.database.write(&turn.disk().stored, &schema, transaction, &changes)
                {
                    return None;
                }
            }
            Some(TransactionState::Waiting(_)) => return None,
            Some(_) => {}
        }
        self.database.prepare(transaction, Transaction(1))
    }

    /// Continues the transactions that were granted a released lock.
    pub(super) fn resume(&mut self, resumed: Vec<Resumed>, turn: &mut Turn<Self>) {
        for (transaction, writing) in resumed {
            let Some(site) = self.sites.get_mut(&transaction) else { continue };
            if site.told_to_commit {
                if !matches!(writing, Writing::Waits { .. }) {
                    self.decide(transaction, Outcome::Commit, turn);
                }
                continue;
            }
            match (writing, site.waits_for_row) {
                (Writing::Waits { .. }, _) | (_, None) => {}
                (Writing::Granted, Some(requester)) => {
                    site.waits_for_row = None;
                    self.enter_pre_commit(Some(requester), transaction, turn);
                }
                (Writing::Refused { .. }, Some(requester)) => {
                    site.waits_for_row = None;
                    self.refuse(Some(requester), transaction, turn);
                }
            }
        }
    }
}
