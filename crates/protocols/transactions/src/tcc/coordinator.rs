//! The coordinator: registers an order's branches, decides once, and retries the second phase until every branch
//! acknowledges it.
//!
//! State is logged before it is acted on. An undecided order is rolled back at the global timeout. A decision is final,
//! whatever a branch responds.
//!
//! **The standby.** With a standby, a record takes effect only once it is replicated, and the standby's decision wins.
//! It can therefore safely take over a stalled order: it resends an existing decision, or else rolls back. A primary
//! that resumes with a different decision learns of the conflict when it replicates.

use super::log::{Log, Record};
use super::message::{Message, Timer};
use super::settings::{Mistake, Settings};
use crate::components::atomic_commitment::CLIENT as INITIATOR;
use crate::components::business::Order;
use crate::components::database::Transaction;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// Primary or standby.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Rank {
    First,
    StandBy,
}

/// The second phase of an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SecondPhase {
    pub outcome: Outcome,
    /// The branches that have not acknowledged.
    pub left: SortedSet<NodeId>,
    /// The number of retries so far.
    pub repeated: u8,
}

/// A coordinator's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Coordinator {
    #[serde(skip)]
    settings: Settings,
    rank: Rank,
    /// The log, including writes that are not yet durable.
    log: Log,
    second_phase: SortedMap<Transaction, SecondPhase>,
    /// Records that the standby has not acknowledged, by order and kind.
    unreplicated: SortedMap<(Transaction, u8), Record>,
    /// At the standby: orders that the initiator began here because the primary did not respond.
    owned: SortedSet<Transaction>,
    /// The last decision, for display.
    last: Option<Outcome>,
}

impl Coordinator {
    pub fn rank(&self) -> Rank {
        self.rank
    }

    pub fn last_decision(&self) -> Option<Outcome> {
        self.last
    }

    /// Whether its decision has yet to be acknowledged by the standby.
    pub fn awaits_stand_by(&self, transaction: Transaction) -> bool {
        self.unreplicated.contains_key(&(transaction, DECIDED))
    }

    /// An order's second phase, while it is in progress.
    pub fn second_phase(&self, transaction: Transaction) -> Option<&SecondPhase> {
        self.second_phase.get(&transaction)
    }

    /// The log, including writes that are not yet durable.
    pub fn log(&self) -> &Log {
        &self.log
    }

    /// Whether records must be replicated before they take effect.
    fn has_stand_by(&self) -> bool {
        self.rank == Rank::First && self.settings.stand_by().is_some()
    }

    /// Logs and replicates a record, then continues.
    fn persist(&mut self, record: Record, turn: &mut Turn<Self>) {
        self.log.apply(&record);
        turn.write(record.clone());
        let decides = matches!(record, Record::Decided { .. });
        if decides && self.settings.mistake == Mistake::DecideBeforeFsync {
            self.on_persisted(record, turn);
            turn.fsync();
            return;
        }
        turn.fsync();
        let alone = decides && self.settings.mistake == Mistake::DecideAlone;
        if self.has_stand_by() {
            self.replicate(record.clone(), turn);
        }
        if !self.has_stand_by() || alone {
            self.on_persisted(record, turn);
        }
    }

    fn replicate(&mut self, record: Record, turn: &mut Turn<Self>) {
        let Some(stand_by) = self.settings.stand_by() else { return };
        let transaction = Transaction::of(&record);
        self.unreplicated.insert((transaction, sequence(&record)), record.clone());
        turn.send_connected(stand_by, Message::Replicate { record });
        turn.set(Timer::Retry(transaction), self.settings.retry);
    }

    /// Continues after a record has taken effect.
    fn on_persisted(&mut self, record: Record, turn: &mut Turn<Self>) {
        match record {
            Record::Opened { transaction, .. } => {
                turn.send_connected(INITIATOR, Message::Begun { transaction });
                turn.set(Timer::Global(transaction), self.settings.global_timeout);
            }
            Record::Branch { transaction, branch } => {
                turn.send_connected(INITIATOR, Message::Registered { transaction, branch });
            }
            Record::Decided { transaction, outcome } => self.announce(transaction, outcome, turn),
            Record::Ended { .. } => {}
        }
    }

    fn begin(&mut self, transaction: Transaction, order: Order, answered_below: Transaction, turn: &mut Turn<Self>) {
        if self.send_result(transaction, turn) || self.log.is_over(transaction) {
            return;
        }
        if self.log.open(transaction).is_none() {
            if self.rank == Rank::StandBy {
                self.owned.insert(transaction);
            }
            self.persist(Record::Opened { transaction, order, answered_below }, turn);
        } else if self.leads(transaction)
            && self.is_persisted(transaction, OPENED, turn.disk().open(transaction).is_some())
        {
            turn.send_connected(INITIATOR, Message::Begun { transaction });
        }
    }

    /// Only before the decision: a later branch would never get the second phase.
    fn register(&mut self, transaction: Transaction, branch: NodeId, turn: &mut Turn<Self>) {
        if self.send_result(transaction, turn) || !self.leads(transaction) {
            return;
        }
        let Some(entry) = self.log.open(transaction).filter(|entry| entry.decided.is_none()) else { return };
        let record = Record::Branch { transaction, branch };
        let durable = turn.disk().open(transaction).is_some_and(|entry| entry.branches.contains(&branch));
        if !entry.branches.contains(&branch) {
            self.persist(record, turn);
        } else if self.is_persisted(transaction, sequence(&record), durable) {
            turn.send_connected(INITIATOR, Message::Registered { transaction, branch });
        }
    }

    /// Whether this coordinator may advance an order. The standby advances only its own.
    fn leads(&self, transaction: Transaction) -> bool {
        self.rank == Rank::First || self.owned.contains(&transaction)
    }

    /// Whether the standby has begun an order itself, or has taken it over.
    fn drives(&self, transaction: Transaction) -> bool {
        self.owned.contains(&transaction) || self.second_phase.contains_key(&transaction)
    }

    /// Whether an earlier record has taken effect.
    fn is_persisted(&self, transaction: Transaction, index: u8, durable: bool) -> bool {
        durable && !self.unreplicated.contains_key(&(transaction, index))
    }

    /// Whether any decision has yet to take effect.
    fn is_deciding(&self, disk: &Log) -> bool {
        let is_pending = |transaction| {
            let decided = self.log.open(transaction).and_then(|entry| entry.decided);
            decided.is_some() && !self.is_persisted(transaction, DECIDED, disk.outcome(transaction) == decided)
        };

        // The disk gets the same records as the memory, only later, so a backlog of older decisions needs no scan.
        match self.log.decisions.since(disk.decisions.count()) {
            Some(unsynced) => {
                let unreplicated = self.unreplicated.keys().map(|(transaction, _)| *transaction);
                unsynced.map(|subject| Transaction(subject.0)).chain(unreplicated).any(is_pending)
            }
            None => self.log.all_open().map(|(transaction, _)| transaction).any(is_pending),
        }
    }

    /// Handles a commit or rollback request. A late one gets the existing decision.
    fn end(&mut self, transaction: Transaction, wants: Outcome, turn: &mut Turn<Self>) {
        if self.send_result(transaction, turn) || self.log.outcome(transaction).is_some() {
            return;
        }
        if self.leads(transaction) && self.log.open(transaction).is_some() {
            self.decide(transaction, wants, turn);
        }
    }

    /// Sends the initiator the decision, if one has taken effect.
    fn send_result(&self, transaction: Transaction, turn: &mut Turn<Self>) -> bool {
        match turn.disk().outcome(transaction) {
            Some(outcome) if self.is_persisted(transaction, DECIDED, true) => {
                turn.send_connected(INITIATOR, Message::Result { transaction, outcome });
                true
            }
            _ => false,
        }
    }

    fn decide(&mut self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        turn.cancel(Timer::Global(transaction));
        self.persist(Record::Decided { transaction, outcome }, turn);
    }

    /// Starts the second phase: responds to the initiator and calls every branch.
    fn announce(&mut self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        let Some(entry) = self.log.open(transaction) else { return };
        let order = entry.order;
        let left = entry.branches.clone();
        self.last = Some(outcome);
        for branch in &left {
            turn.send(*branch, Message::second_phase(transaction, order, outcome));
        }
        turn.send_connected(INITIATOR, Message::Result { transaction, outcome });
        let nobody = left.is_empty();
        self.second_phase.insert(transaction, SecondPhase { outcome, left, repeated: 0 });
        if nobody {
            self.finish(transaction, turn);
        } else {
            turn.set(Timer::Retry(transaction), self.settings.retry);
        }
    }

    /// Retries whatever is unacknowledged, without limit.
    fn repeat(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let outstanding = self.unreplicated.iter().filter(|((of, _), _)| *of == transaction);
        let outstanding: Vec<Record> = outstanding.map(|(_, record)| record.clone()).collect();
        let mut again = (!outstanding.is_empty()).then_some(self.settings.retry);
        for record in outstanding {
            self.replicate(record, turn);
        }
        if let (Some(entry), Some(second_phase)) = (self.log.open(transaction), self.second_phase.get_mut(&transaction))
        {
            for branch in &second_phase.left {
                turn.send(*branch, Message::second_phase(transaction, entry.order, second_phase.outcome));
            }
            second_phase.repeated = second_phase.repeated.saturating_add(1);
            again = Some(self.settings.pause_before_repeat(second_phase.repeated));
        }
        if let Some(again) = again {
            turn.set(Timer::Retry(transaction), again);
        }
    }

    fn acknowledged(&mut self, transaction: Transaction, branch: NodeId, outcome: Outcome, turn: &mut Turn<Self>) {
        let Some(second_phase) = self.second_phase.get_mut(&transaction) else { return };
        if second_phase.outcome == outcome {
            second_phase.left.remove(&branch);
            if second_phase.left.is_empty() {
                self.finish(transaction, turn);
            }
        }
    }

    /// Ends the transaction. The record is not forced: losing it only repeats the second phase.
    fn finish(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        self.second_phase.remove(&transaction);
        self.owned.remove(&transaction);
        turn.cancel(Timer::Retry(transaction));
        let record = Record::Ended { transaction };
        self.log.apply(&record);
        turn.write(record.clone());
        if self.has_stand_by() {
            self.replicate(record, turn);
        }
    }

    /// A failed second phase does not change the decision; it is retried.
    fn failed(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let confirming = self.second_phase.get(&transaction).is_some_and(|it| it.outcome == Outcome::Commit);
        if confirming && self.settings.mistake == Mistake::CancelAfterFailedConfirm {
            self.second_phase.remove(&transaction);
            self.decide(transaction, Outcome::Abort, turn);
        }
    }

    /// At the standby: logs a replicated record, unless it conflicts with a local decision.
    fn accept_replica(&mut self, from: NodeId, record: &Record, turn: &mut Turn<Self>) {
        let transaction = Transaction::of(record);
        let decided = self.log.outcome(transaction);
        // It may have decided the order by itself, and forgotten how. An acknowledgement would let the primary decide otherwise.
        let may_conflict = !matches!(record, Record::Ended { .. });
        if may_conflict && decided.is_none() && self.log.is_over(transaction) {
            return turn.send_connected(from, Message::Replicated { record: Record::Ended { transaction }, decided });
        }

        let change = match record {
            Record::Opened { .. } => self.log.open(transaction).is_none() && !self.log.is_over(transaction),
            Record::Branch { branch, .. } => {
                decided.is_none() && self.log.open(transaction).is_some_and(|entry| !entry.branches.contains(branch))
            }
            Record::Decided { .. } => decided.is_none() && self.log.open(transaction).is_some(),
            // The standby ends its own orders: it may know of branches that the primary does not.
            Record::Ended { .. } => self.log.open(transaction).is_some() && !self.drives(transaction),
        };
        if change {
            self.log.apply(record);
            turn.write(record.clone());
        }
        let decided = self.log.outcome(transaction);
        if change || turn.disk().outcome(transaction) != decided {
            turn.fsync();
        }
        turn.send_connected(from, Message::Replicated { record: record.clone(), decided });
        match record {
            _ if self.drives(transaction) => {}
            Record::Ended { .. } => turn.cancel(Timer::TakeOver(transaction)),
            _ if self.log.is_over(transaction) => {}
            _ => turn.set(Timer::TakeOver(transaction), self.settings.take_over),
        }
    }

    /// At the primary: handles the standby's acknowledgement or conflicting decision.
    fn replicated(&mut self, record: &Record, decided: Option<Outcome>, turn: &mut Turn<Self>) {
        let transaction = Transaction::of(record);
        if matches!(record, Record::Ended { .. }) && self.log.open(transaction).is_some() {
            return self.abandon(transaction, turn);
        }
        if self.unreplicated.remove(&(transaction, sequence(record))).is_none() {
            return;
        }
        match (decided, self.log.outcome(transaction)) {
            // The standby has taken over, so its decision wins.
            (Some(theirs), ours) if ours != Some(theirs) && self.log.open(transaction).is_some() => {
                self.unreplicated.retain(|(of, _), _| *of != transaction);
                turn.cancel(Timer::Global(transaction));
                let adopted = Record::Decided { transaction, outcome: theirs };
                self.log.apply(&adopted);
                turn.write(adopted.clone());
                turn.fsync();
                self.on_persisted(adopted, turn);
            }
            _ if self.second_phase.contains_key(&transaction) => {}
            _ => self.on_persisted(record.clone(), turn),
        }
        let outstanding = self.unreplicated.keys().any(|(of, _)| *of == transaction);
        if !outstanding && !self.second_phase.contains_key(&transaction) {
            turn.cancel(Timer::Retry(transaction));
        }
    }

    /// At the primary: ends an order that the standby has ended and forgotten.
    fn abandon(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        self.unreplicated.retain(|(of, _), _| *of != transaction);
        self.second_phase.remove(&transaction);
        turn.cancel(Timer::Global(transaction));
        turn.cancel(Timer::Retry(transaction));

        let record = Record::Ended { transaction };
        self.log.apply(&record);
        turn.write(record);
    }

    /// At the standby: takes over an order that has been idle for too long.
    fn take_over(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        match self.log.open(transaction).map(|entry| entry.decided) {
            Some(Some(outcome)) => self.announce(transaction, outcome, turn),
            Some(None) => self.decide(transaction, Outcome::Abort, turn),
            None => {}
        }
    }
}

/// The sequence of an order's records: opened, its branches by node, decided, ended.
const OPENED: u8 = 0;
const DECIDED: u8 = 254;
const ENDED: u8 = 255;

fn sequence(record: &Record) -> u8 {
    match record {
        Record::Opened { .. } => OPENED,
        Record::Branch { branch, .. } => 1 + branch.0,
        Record::Decided { .. } => DECIDED,
        Record::Ended { .. } => ENDED,
    }
}

impl Role for Coordinator {
    type Message = Message;
    type Timer = Timer;
    type Durable = Log;
    /// The settings and the rank.
    type Setup = (Settings, Rank);

    /// Recovery: resends logged decisions and restarts the timeouts of undecided orders.
    fn start((settings, rank): &(Settings, Rank), turn: &mut Turn<Self>) -> Self {
        let mut coordinator = Coordinator {
            settings: *settings,
            rank: *rank,
            log: turn.disk().clone(),
            second_phase: SortedMap::new(),
            unreplicated: SortedMap::new(),
            owned: SortedSet::new(),
            last: None,
        };
        let open: Vec<(Transaction, Option<Outcome>)> =
            turn.disk().all_open().map(|(transaction, entry)| (transaction, entry.decided)).collect();
        for (transaction, decided) in open {
            match decided {
                _ if *rank == Rank::StandBy => turn.set(Timer::TakeOver(transaction), settings.take_over),
                Some(outcome) if coordinator.has_stand_by() => {
                    coordinator.replicate(Record::Decided { transaction, outcome }, turn);
                }
                Some(outcome) => coordinator.announce(transaction, outcome, turn),
                None => turn.set(Timer::Global(transaction), settings.global_timeout),
            }
        }
        coordinator
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Begin { transaction, order, answered_below } => {
                self.begin(transaction, order, answered_below, turn);
            }
            Message::Register { transaction, branch } => self.register(transaction, branch, turn),
            Message::Submit { transaction } => self.end(transaction, Outcome::Commit, turn),
            Message::GiveUp { transaction } => self.end(transaction, Outcome::Abort, turn),
            Message::Confirmed { transaction } => self.acknowledged(transaction, from, Outcome::Commit, turn),
            Message::Cancelled { transaction } => self.acknowledged(transaction, from, Outcome::Abort, turn),
            Message::Failed { transaction } => self.failed(transaction, turn),
            Message::Replicate { ref record } => self.accept_replica(from, record, turn),
            Message::Replicated { ref record, decided } => self.replicated(record, decided, turn),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match *timer {
            Timer::Global(transaction) => {
                if self.log.open(transaction).is_some_and(|entry| entry.decided.is_none()) {
                    self.decide(transaction, Outcome::Abort, turn);
                }
            }
            Timer::Retry(transaction) => self.repeat(transaction, turn),
            Timer::TakeOver(transaction) => self.take_over(transaction, turn),
            Timer::Call(_) | Timer::Clean(_) => {}
        }
    }

    fn status(&self, disk: &Log) -> NodeStatus {
        let second_phase = self.second_phase.first().map(|(_, second_phase)| second_phase.outcome);
        let stands_by = self.rank == Rank::StandBy && self.log.all_open().next().is_some();
        match (second_phase, self.last) {
            _ if self.is_deciding(disk) => {
                NodeStatus { word: Text::new("deciding", "记录事务决定"), kind: StatusKind::Busy }
            }
            (Some(Outcome::Commit), _) => {
                NodeStatus { word: Text::new("confirming", "确认中"), kind: StatusKind::Decided(Outcome::Commit) }
            }
            (Some(Outcome::Abort), _) => {
                NodeStatus { word: Text::new("cancelling", "取消中"), kind: StatusKind::Decided(Outcome::Abort) }
            }
            _ if stands_by => NodeStatus { word: Text::new("standby", "备用"), kind: StatusKind::Idle },
            _ if self.log.all_open().any(|(_, entry)| entry.decided.is_none()) => {
                NodeStatus { word: Text::new("open", "进行中"), kind: StatusKind::Waiting }
            }
            (None, Some(outcome)) => {
                NodeStatus { word: Text::new("done", "完成"), kind: StatusKind::Decided(outcome) }
            }
            (None, None) => NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle },
        }
    }
}
