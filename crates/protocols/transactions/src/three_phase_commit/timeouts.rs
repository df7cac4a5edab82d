//! A participant's timeouts and recovery, and its role in the termination protocol.

use super::message::{Body, TimerKind};
use super::participant::{Participant, Site};
use super::settings::{Mistake, TerminationMode};
use super::state::{Attempt, LocalState, StateReport};
use super::termination::{NextStep, Termination};
use crate::components::atomic_commitment::{COORDINATOR, participants};
use crate::components::database::Transaction;
use faultline_protocol::prelude::*;

impl Participant {
    fn participants(&self) -> impl Iterator<Item = NodeId> + Clone + use<> {
        participants(self.settings.participants)
    }

    /// The timeout rules commit in PRECOMMIT and abort otherwise. With a termination protocol, the participant becomes
    /// a backup coordinator instead.
    pub(super) fn handle_participant_timeout(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(site) = self.sites.get(&transaction) else { return };
        let alone = match site.state {
            LocalState::Decided(_) => return,
            LocalState::PreCommitted => Outcome::Commit,
            LocalState::Initial | LocalState::Ready | LocalState::PreAborted => Outcome::Abort,
        };
        if self.settings.terminates() {
            self.lead(transaction, turn);
        } else {
            self.decide(transaction, alone, turn);
        }
    }

    /// Recovery. With a termination protocol, the others may have decided in the meantime, so the participant queries
    /// them. Otherwise it restarts its timeout.
    pub(super) fn recover(&mut self, transaction: Transaction, state: LocalState, turn: &mut Turn<Self>) {
        if self.settings.mistake == Mistake::ReadyDecidesAlone && state == LocalState::Ready {
            self.decide(transaction, Outcome::Abort, turn);
        } else if self.settings.terminates() {
            self.query(transaction, turn);
        } else {
            self.reset_timeout(transaction, turn);
        }
    }

    /// Becomes a backup coordinator, with an attempt above any that it has seen.
    fn lead(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let sites = self.participants();
        let Some(site) = self.sites.get_mut(&transaction) else { return };
        let attempt = site.promised.next(turn.me());
        site.promised = attempt;
        site.termination = Some(Termination::lead(attempt, sites, false));
        self.collect(transaction, attempt, self.participants(), turn);
    }

    /// Queries the states of all participants and the coordinator, without taking over.
    fn query(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let nodes = self.participants().chain([COORDINATOR]);
        let Some(site) = self.sites.get_mut(&transaction) else { return };
        site.termination = Some(Termination::query(nodes.clone()));
        self.collect(transaction, Attempt::FIRST, nodes, turn);
    }

    fn collect(
        &mut self,
        transaction: Transaction,
        attempt: Attempt,
        sites: impl Iterator<Item = NodeId>,
        turn: &mut Turn<Self>,
    ) {
        turn.set(TimerKind::Answers.of(transaction), self.settings.phase_timeout);
        let me = turn.me();
        for site in sites.filter(|site| *site != me) {
            turn.send(site, Body::StateRequest { attempt }.about(transaction));
        }
        self.record_own_state(transaction, turn);
    }

    /// Counts this participant's own state, once it is durable.
    pub(super) fn record_own_state(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(site) = self.sites.get_mut(&transaction) else { return };
        let report = site.report();
        if turn.disk().state(transaction) != report.state {
            return;
        }
        let Some(termination) = &mut site.termination else { return };
        if let Some(next_step) = termination.record(turn.me(), report, &self.settings) {
            self.take_step(transaction, next_step, turn);
        }
    }

    /// Handles a state request from a backup coordinator or a recovering node.
    pub(super) fn handle_state_request(
        &mut self,
        from: NodeId,
        transaction: Transaction,
        attempt: Attempt,
        turn: &mut Turn<Self>,
    ) {
        if turn.disk().stored.has_forgotten(transaction) {
            return;
        }
        let leads = |site: &Site| !attempt.is_first() && attempt > site.promised && site.state.decided().is_none();
        match self.sites.get(&transaction).map(leads) {
            Some(true) => self.promise(transaction, attempt, turn),
            None if self.outcome(transaction, turn).is_none() => self.abort_unilaterally(transaction, turn),
            _ => {}
        }
        self.send_state(from, transaction, attempt, turn);
    }

    /// Handles a response in the termination protocol, which may be stale.
    pub(super) fn handle_report(
        &mut self,
        from: NodeId,
        transaction: Transaction,
        attempt: Attempt,
        report: StateReport,
        promised: Attempt,
        turn: &mut Turn<Self>,
    ) {
        let Some(site) = self.sites.get_mut(&transaction) else { return };
        if site.state.decided().is_some() {
            return;
        }
        if let Some(outcome) = report.state.decided() {
            site.announces = site.termination.as_ref().is_some_and(|termination| !termination.is_query());
            return self.decide(transaction, outcome, turn);
        }
        let Some(termination) = &mut site.termination else { return };
        if !termination.is_query() && promised > termination.attempt {
            // A higher attempt has superseded this one.
            return self.promise(transaction, promised, turn);
        }
        if attempt == termination.attempt
            && let Some(next_step) = termination.record(from, report, &self.settings)
        {
            self.take_step(transaction, next_step, turn);
        }
    }

    pub(super) fn handle_response_timeout(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(site) = self.sites.get_mut(&transaction) else { return };
        let Some(termination) = &mut site.termination else { return };
        let next_step = termination.time_out(&self.settings);
        self.take_step(transaction, next_step, turn);
    }

    fn take_step(&mut self, transaction: Transaction, next_step: NextStep, turn: &mut Turn<Self>) {
        match next_step {
            NextStep::Decide(outcome) => {
                if let Some(site) = self.sites.get_mut(&transaction) {
                    site.announces = true;
                }
                self.decide(transaction, outcome, turn);
            }
            NextStep::Move(target, sites) => {
                let Some(termination) = self.sites.get(&transaction).and_then(|site| site.termination.as_ref()) else {
                    return;
                };
                let attempt = termination.attempt;
                turn.set(TimerKind::Answers.of(transaction), self.settings.phase_timeout);
                let me = turn.me();
                for site in sites.iter().filter(|site| **site != me) {
                    turn.send(*site, Body::move_to(target, attempt).about(transaction));
                }
                if sites.contains(&me) {
                    self.enter(target, transaction, turn);
                }
            }
            NextStep::Wait => self.retry_later(transaction, turn),
        }
    }

    fn enter(&mut self, target: LocalState, transaction: Transaction, turn: &mut Turn<Self>) {
        match target {
            LocalState::PreAborted => {
                self.enter_pre_abort(transaction, turn);
                turn.fsync();
            }
            _ => self.execute(None, transaction, turn),
        }
    }

    /// Neither decision is possible yet, so retry later. With quorums, a recovered participant takes part again and
    /// restarts its timeout.
    fn retry_later(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(site) = self.sites.get_mut(&transaction) else { return };
        site.is_blocked = true;
        let was_query = site.termination.take().is_some_and(|termination| termination.is_query());
        turn.cancel(TimerKind::Answers.of(transaction));
        if was_query && self.settings.termination == TerminationMode::Quorum {
            self.reset_timeout(transaction, turn);
        } else if was_query {
            turn.set(TimerKind::Again.of(transaction), self.settings.decision_retry);
        } else {
            turn.cancel(TimerKind::Timeout.of(transaction));
            turn.set(TimerKind::Again.of(transaction), self.settings.timeout_of(self.number));
        }
    }

    pub(super) fn retry_termination(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(site) = self.sites.get(&transaction) else { return };
        if site.state.decided().is_some() {
            return;
        }
        if site.restarted && self.settings.termination == TerminationMode::On {
            self.query(transaction, turn);
        } else {
            self.lead(transaction, turn);
        }
    }

    /// Broadcasts this participant's decision.
    pub(super) fn announce(&self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        let me = turn.me();
        for other in self.participants().chain([COORDINATOR]).filter(|other| *other != me) {
            turn.send(other, Body::of(outcome).about(transaction));
        }
    }
}
