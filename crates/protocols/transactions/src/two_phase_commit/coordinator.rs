//! The 2PC coordinator: collects votes, decides, and resends the decision until every participant acknowledges it.
//!
//! The commit point is the fsync of `decided-commit`. Before it, a crash or timeout aborts the transaction; after it,
//! nothing can. A crash before the decision is sent leaves every prepared participant in doubt.

use super::log::{Log, Record};
use super::message::{Message, Timer};
use super::settings::{Mistake, Settings};
use crate::components::atomic_commitment::{CLIENT, participants};
use crate::components::business::Order;
use crate::components::database::Transaction;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// A transaction's phase at the coordinator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Stage {
    /// Phase 1: the votes so far.
    Collecting { yes: SortedSet<NodeId>, no: SortedSet<NodeId> },
    /// Phase 2: the decision, and the participants that have not acknowledged it.
    SecondPhase { outcome: Outcome, unacknowledged: SortedSet<NodeId> },
}

/// The coordinator's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Coordinator {
    #[serde(skip)]
    settings: Settings,
    open: SortedMap<Transaction, Stage>,
    /// The client has the result of every order below this one.
    answered_below: Transaction,
    /// The latest decision, for display.
    last: Option<Outcome>,
}

impl Coordinator {
    /// The transaction's phase, unless it has ended.
    pub fn stage(&self, transaction: Transaction) -> Option<&Stage> {
        self.open.get(&transaction)
    }

    /// The oldest transaction that has not ended.
    pub fn oldest(&self) -> Option<(Transaction, &Stage)> {
        self.open.first().map(|(transaction, stage)| (*transaction, stage))
    }

    pub fn last_decision(&self) -> Option<Outcome> {
        self.last
    }

    /// Every transaction below this one is decided and, where required, acknowledged.
    fn ended_below(&self) -> Transaction {
        self.open.first().map_or(self.answered_below, |(first, _)| self.answered_below.min(*first))
    }

    fn participants(&self) -> SortedSet<NodeId> {
        participants(self.settings.participants).collect()
    }

    /// Starts phase 1: sends prepare to every participant that has not voted.
    fn begin(
        &mut self,
        transaction: Transaction,
        order: Order,
        answered_below: Transaction,
        yes: SortedSet<NodeId>,
        turn: &mut Turn<Self>,
    ) {
        if self.open.contains_key(&transaction) {
            return;
        }
        self.answered_below = self.answered_below.max(answered_below);
        let recipients: Vec<NodeId> = self.participants().difference(&yes).copied().collect();
        self.open.insert(transaction, Stage::Collecting { yes, no: SortedSet::new() });
        let ended_below = self.ended_below();
        for participant in recipients {
            turn.send(participant, Message::Prepare { transaction, order, ended_below });
        }
        turn.set(Timer::Votes(transaction), self.settings.vote_timeout);
        self.count_votes(transaction, turn);
    }

    fn handle_vote(&mut self, from: NodeId, transaction: Transaction, is_yes: bool, turn: &mut Turn<Self>) {
        if let Some(Stage::Collecting { yes, no }) = self.open.get_mut(&transaction) {
            if is_yes { yes } else { no }.insert(from);
            self.count_votes(transaction, turn);
        }
    }

    /// Decides if the votes allow it: a commit needs every yes, and one no aborts.
    fn count_votes(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(Stage::Collecting { yes, no }) = self.open.get(&transaction) else { return };
        let all = usize::from(self.settings.participants);
        let enough = match self.settings.mistake {
            Mistake::CommitOnMajority => all / 2 + 1,
            _ => all,
        };
        if yes.len() >= enough {
            self.decide(transaction, Outcome::Commit, turn);
        } else if no.len() > all - enough {
            self.decide(transaction, Outcome::Abort, turn);
        }
    }

    /// Logs the decision durably, then sends it.
    fn decide(&mut self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        turn.cancel(Timer::Votes(transaction));
        self.last = Some(outcome);
        if self.settings.presumed_abort && outcome == Outcome::Abort {
            self.abort_and_forget(transaction, turn);
            return;
        }
        let unacknowledged = self.participants();
        self.open.insert(transaction, Stage::SecondPhase { outcome, unacknowledged });
        turn.write(Record::decision(transaction, outcome));
        if self.settings.mistake == Mistake::CommitBeforeFsync && outcome == Outcome::Commit {
            self.announce(transaction, turn);
            turn.fsync();
        } else {
            turn.fsync();
            self.announce(transaction, turn);
        }
    }

    /// Presumed abort: no log record and no acks. A participant that voted no has already rolled back.
    fn abort_and_forget(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(Stage::Collecting { no, .. }) = self.open.remove(&transaction) else { return };
        for participant in self.participants().difference(&no) {
            turn.send(*participant, Message::Abort { transaction });
        }
        self.send_result(transaction, Outcome::Abort, turn);
    }

    /// Phase 2: sends the decision and starts the retry timer.
    fn announce(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(Stage::SecondPhase { outcome, unacknowledged }) = self.open.get(&transaction) else { return };
        let outcome = *outcome;
        for participant in unacknowledged {
            turn.send(*participant, Message::decision(transaction, outcome));
        }
        self.send_result(transaction, outcome, turn);
        turn.set(Timer::Retry(transaction), self.settings.decision_retry);
    }

    fn resend_decision(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(Stage::SecondPhase { outcome, unacknowledged }) = self.open.get_mut(&transaction) else { return };
        if self.settings.mistake == Mistake::AbortAfterCommitPoint {
            *outcome = Outcome::Abort;
        }
        for participant in unacknowledged.iter() {
            turn.send(*participant, Message::decision(transaction, *outcome));
        }
        turn.set(Timer::Retry(transaction), self.settings.decision_retry);
    }

    /// Records an ack. After the last one, the transaction is forgotten.
    fn handle_ack(&mut self, from: NodeId, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(Stage::SecondPhase { unacknowledged, .. }) = self.open.get_mut(&transaction) else { return };
        unacknowledged.remove(&from);
        if unacknowledged.is_empty() {
            self.open.remove(&transaction);
            turn.cancel(Timer::Retry(transaction));
            turn.write(Record::End { transaction });
        }
    }

    /// Answers an inquiry. An undecided transaction gets its response with the decision, and an unknown one is aborted.
    fn handle_inquiry(&mut self, from: NodeId, transaction: Transaction, turn: &mut Turn<Self>) {
        let acknowledged_by_all = turn.disk().is_committed_everywhere(transaction);
        let outcome = match (turn.disk().decision(transaction), self.open.get(&transaction)) {
            (Some(outcome), _) => outcome,
            (None, Some(_)) => return,
            (None, None) if acknowledged_by_all => Outcome::Commit,
            (None, None) => Outcome::Abort,
        };
        if from == CLIENT {
            turn.send_connected(CLIENT, Message::Result { transaction, outcome });
        } else if !acknowledged_by_all {
            // Otherwise the inquiry is stale: this participant has since acknowledged the commit.
            turn.send(from, Message::decision(transaction, outcome));
        }
    }

    /// Prompts in-doubt participants to inquire now, without waiting for their timers (XA: `xa_recover`).
    fn send_recover(&self, turn: &mut Turn<Self>) {
        for participant in self.participants() {
            turn.send(participant, Message::Recover);
        }
        if !self.settings.participant_begins {
            turn.send_connected(CLIENT, Message::Recover);
        }
    }

    fn send_result(&self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        if !self.settings.participant_begins {
            turn.send_connected(CLIENT, Message::Result { transaction, outcome });
        }
    }
}

impl Role for Coordinator {
    type Message = Message;
    type Timer = Timer;
    type Durable = Log;
    type Setup = Settings;

    /// Recovery: resends unacknowledged decisions. Transactions in phase 1 were not logged, so they abort.
    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let mut coordinator =
            Coordinator { settings: *settings, open: SortedMap::new(), answered_below: Transaction(1), last: None };
        let decided: Vec<(Transaction, Outcome)> = turn.disk().unacknowledged().collect();
        for (transaction, outcome) in decided {
            let unacknowledged = coordinator.participants();
            coordinator.open.insert(transaction, Stage::SecondPhase { outcome, unacknowledged });
            coordinator.last = Some(outcome);
            coordinator.announce(transaction, turn);
        }
        // A start after time zero is a restart. With no decision to resend, look for in-doubt transactions.
        if coordinator.open.is_empty() && settings.inquiry && turn.now() > LocalTime::default() {
            coordinator.send_recover(turn);
        }
        coordinator
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Order { transaction, order, answered_below } => {
                self.begin(transaction, order, answered_below, SortedSet::new(), turn);
            }
            Message::BeginCommit { transaction, order, answered_below } => {
                self.begin(transaction, order, answered_below, SortedSet::from_iter([from]), turn);
            }
            Message::Yes { transaction } => self.handle_vote(from, transaction, true, turn),
            Message::No { transaction } => self.handle_vote(from, transaction, false, turn),
            Message::Ack { transaction } | Message::Heuristic { transaction } => {
                self.handle_ack(from, transaction, turn);
            }
            Message::Inquire { transaction } => self.handle_inquiry(from, transaction, turn),
            Message::Prepare { .. }
            | Message::Commit { .. }
            | Message::Abort { .. }
            | Message::Result { .. }
            | Message::Recover => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match *timer {
            Timer::Votes(transaction) => {
                if let Some(Stage::Collecting { .. }) = self.open.get(&transaction) {
                    self.decide(transaction, Outcome::Abort, turn);
                }
            }
            Timer::Retry(transaction) => self.resend_decision(transaction, turn),
            Timer::Inquiry(_) | Timer::LockWait(_) | Timer::ResponseTimeout(_) => {}
        }
    }

    fn status(&self, disk: &Log) -> NodeStatus {
        let collecting = self.open.values().any(|stage| matches!(stage, Stage::Collecting { .. }));
        let second_phase = self.open.iter().find_map(|(transaction, stage)| match stage {
            Stage::SecondPhase { outcome, .. } => Some((*outcome, disk.decision(*transaction).is_some())),
            Stage::Collecting { .. } => None,
        });
        match (collecting, second_phase, self.last) {
            (true, ..) => NodeStatus { word: Text::new("collecting", "收集投票"), kind: StatusKind::Waiting },
            (false, Some((_, false)), _) => {
                NodeStatus { word: Text::new("deciding", "记录事务决定"), kind: StatusKind::Busy }
            }
            (false, Some((Outcome::Commit, _)), _) => {
                NodeStatus { word: Text::new("committing", "提交中"), kind: StatusKind::Decided(Outcome::Commit) }
            }
            (false, Some((Outcome::Abort, _)), _) => {
                NodeStatus { word: Text::new("aborting", "回滚中"), kind: StatusKind::Decided(Outcome::Abort) }
            }
            (false, None, Some(outcome)) => {
                NodeStatus { word: Text::new("done", "完成"), kind: StatusKind::Decided(outcome) }
            }
            (false, None, None) => NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle },
        }
    }
}
