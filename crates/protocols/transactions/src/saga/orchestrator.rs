//! The orchestrator: calls the steps in turn and logs each response before continuing. If a step fails or the saga
//! times out, it compensates in reverse order, including the step whose effect is unknown.

use super::log::{Log, Record, SagaState};
use super::message::{Message, Timer};
use super::settings::{Mistake, Settings, TextMessage};
use crate::components::business::Order;
use crate::components::database::Transaction;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// The orchestrator's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Orchestrator {
    #[serde(skip)]
    settings: Settings,
    /// The log, including writes that are not yet durable.
    log: Log,
    /// For each ended saga, the services that have yet to release a semantic lock.
    finishing: SortedMap<Transaction, SortedSet<NodeId>>,
    /// The number of retries of the current call.
    repeated: SortedMap<Transaction, u8>,
    last: Option<Outcome>,
}

impl Orchestrator {
    /// The log, including writes that are not yet durable.
    pub fn log(&self) -> &Log {
        &self.log
    }

    /// The progress of an open saga.
    pub fn state(&self, transaction: Transaction) -> Option<SagaState> {
        self.log.open(transaction).map(|entry| entry.state)
    }

    /// The step, from 1, that is being called.
    pub fn step(&self, transaction: Transaction) -> Option<u8> {
        match self.state(transaction)? {
            SagaState::Forward(step) => Some(step),
            SagaState::Back { from, undone } => Some(self.back(from, undone)),
            SagaState::Over(_) => None,
        }
    }

    /// Whether the current call of a saga has been repeated.
    pub fn is_retrying(&self, transaction: Transaction) -> bool {
        self.repeated.contains_key(&transaction)
    }

    pub fn last_outcome(&self) -> Option<Outcome> {
        self.last
    }

    /// The next step to compensate, in reverse order.
    fn back(&self, from: u8, undone: u8) -> u8 {
        match self.settings.mistake {
            Mistake::CompensateInOrder => undone + 1,
            _ => from - undone,
        }
    }

    fn persist(&mut self, record: Record, turn: &mut Turn<Self>) {
        self.log.apply(&record);
        turn.write(record);
        turn.fsync();
    }

    /// Handles a new or retried order.
    fn ordered(&mut self, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        if let Some(outcome) = turn.disk().outcome(transaction) {
            turn.send_connected(self.settings.client(), Message::Result { transaction, outcome });
        } else if self.log.open(transaction).is_none() && self.log.outcome(transaction).is_none() {
            self.persist(Record::Opened { transaction, order }, turn);
            turn.set(Timer::Global(transaction), self.settings.saga_timeout);
            self.call(transaction, turn);
        }
    }

    /// Sends or resends the current call.
    fn call(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(entry) = self.log.open(transaction) else { return };
        let order = entry.order;
        match entry.state {
            SagaState::Forward(step) => {
                turn.send(self.settings.service(step), Message::Action { transaction, order });
            }
            SagaState::Back { from, undone } => {
                let step = self.back(from, undone);
                turn.send(self.settings.service(step), Message::Compensate { transaction, order });
            }
            SagaState::Over(_) => {
                for service in self.finishing.get(&transaction).into_iter().flatten() {
                    turn.send(*service, Message::Finish { transaction });
                }
            }
        }
        let repeated = self.repeated.get(&transaction).copied().unwrap_or(0);
        turn.set(Timer::Retry(transaction), self.settings.pause_before_repeat(repeated));
    }

    /// Moves on to the next call and resets the retry count.
    fn advance(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        self.repeated.remove(&transaction);
        self.call(transaction, turn);
    }

    fn done(&mut self, transaction: Transaction, from: NodeId, turn: &mut Turn<Self>) {
        let Some(SagaState::Forward(step)) = self.state(transaction) else { return };
        if from != self.settings.service(step) {
            return;
        }
        if step == self.settings.steps() {
            self.end(transaction, Outcome::Commit, turn);
        } else {
            self.persist(Record::StepDone { transaction, step }, turn);
            self.advance(transaction, turn);
        }
    }

    /// A rejected step starts compensation. After the pivot, or with forward recovery, it is retried instead.
    fn refused(&mut self, transaction: Transaction, from: NodeId, turn: &mut Turn<Self>) {
        let Some(SagaState::Forward(step)) = self.state(transaction) else { return };
        if from == self.settings.service(step) && self.settings.may_turn_back_when_refused(step) {
            self.start_compensation(transaction, step, turn);
        }
    }

    /// An unanswered step may have run, so it is compensated too, unless it is the pivot.
    fn timed_out(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        if let Some(SagaState::Forward(step)) = self.state(transaction)
            && self.settings.may_turn_back_in_doubt(step)
        {
            self.start_compensation(transaction, step, turn);
        }
    }

    fn start_compensation(&mut self, transaction: Transaction, step: u8, turn: &mut Turn<Self>) {
        turn.cancel(Timer::Global(transaction));
        let from = if self.settings.is_pivot(step) { step - 1 } else { step };
        self.persist(Record::Turned { transaction, step: from }, turn);
        if from == 0 {
            self.end(transaction, Outcome::Abort, turn);
        } else {
            self.advance(transaction, turn);
        }
    }

    fn compensated(&mut self, transaction: Transaction, by: NodeId, turn: &mut Turn<Self>) {
        let Some(SagaState::Back { from, undone }) = self.state(transaction) else { return };
        let step = self.back(from, undone);
        if by != self.settings.service(step) {
            return;
        }
        if undone + 1 == from {
            self.end(transaction, Outcome::Abort, turn);
        } else {
            self.persist(Record::StepUndone { transaction, step }, turn);
            self.advance(transaction, turn);
        }
    }

    /// Ends the saga and releases any semantic locks.
    fn end(&mut self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        turn.cancel(Timer::Global(transaction));
        turn.cancel(Timer::Retry(transaction));
        self.repeated.remove(&transaction);
        self.last = Some(outcome);
        self.persist(Record::Ended { transaction, outcome }, turn);
        turn.send_connected(self.settings.client(), Message::Result { transaction, outcome });
        if outcome == Outcome::Commit && self.settings.text_message == TextMessage::WhenItIsOver {
            turn.send(self.settings.client(), Message::Text { transaction });
        }
        self.release_locks(transaction, outcome, turn);
    }

    /// Compensated steps have already released their locks.
    fn release_locks(&mut self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        if self.settings.has_semantic_locks() && outcome == Outcome::Commit {
            self.finishing.insert(transaction, self.settings.services().collect());
            self.call(transaction, turn);
        } else {
            self.close(transaction, turn);
        }
    }

    fn finished(&mut self, transaction: Transaction, from: NodeId, turn: &mut Turn<Self>) {
        let Some(left) = self.finishing.get_mut(&transaction) else { return };
        left.remove(&from);
        if left.is_empty() {
            self.finishing.remove(&transaction);
            turn.cancel(Timer::Retry(transaction));
            self.close(transaction, turn);
        }
    }

    fn close(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let record = Record::Closed { transaction };
        self.log.apply(&record);
        turn.write(record);
    }
}

impl Role for Orchestrator {
    type Message = Message;
    type Timer = Timer;
    type Durable = Log;
    type Setup = Settings;

    /// Recovery: resumes each saga at its first unlogged step, which may already have run.
    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let mut orchestrator = Orchestrator {
            settings: *settings,
            log: turn.disk().clone(),
            finishing: SortedMap::new(),
            repeated: SortedMap::new(),
            last: None,
        };
        let open: Vec<(Transaction, SagaState)> =
            turn.disk().all_open().map(|(transaction, entry)| (transaction, entry.state)).collect();
        for (transaction, state) in open {
            match state {
                SagaState::Over(outcome) => {
                    turn.send_connected(settings.client(), Message::Result { transaction, outcome });
                    orchestrator.release_locks(transaction, outcome, turn);
                }
                SagaState::Back { from, undone } if undone == from => {
                    orchestrator.end(transaction, Outcome::Abort, turn);
                }
                SagaState::Forward(_) => {
                    turn.set(Timer::Global(transaction), settings.saga_timeout);
                    orchestrator.call(transaction, turn);
                }
                SagaState::Back { .. } => orchestrator.call(transaction, turn),
            }
        }
        orchestrator
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Order { transaction, order } => self.ordered(transaction, order, turn),
            Message::Done { transaction } => self.done(transaction, from, turn),
            Message::Refused { transaction } => self.refused(transaction, from, turn),
            Message::Compensated { transaction } => self.compensated(transaction, from, turn),
            Message::Finished { transaction } => self.finished(transaction, from, turn),
            // The retry timer sends the call again.
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match *timer {
            Timer::Global(transaction) => self.timed_out(transaction, turn),
            Timer::Retry(transaction) => {
                let repeated = self.repeated.entry(transaction).or_insert(0);
                *repeated = repeated.saturating_add(1);
                self.call(transaction, turn);
            }
            Timer::ResponseTimeout(_) => {}
        }
    }

    fn status(&self, _disk: &Log) -> NodeStatus {
        let state =
            self.log.all_open().map(|(_, entry)| entry.state).find(|state| !matches!(state, SagaState::Over(_)));
        match (state, self.last) {
            (Some(SagaState::Forward(step)), _) => {
                let word = faultline_text::say!("step {step}", "第 {step} 步");
                NodeStatus { word, kind: StatusKind::Waiting }
            }
            (Some(_), _) => {
                NodeStatus { word: Text::new("compensating", "补偿中"), kind: StatusKind::Decided(Outcome::Abort) }
            }
            (None, Some(outcome)) => {
                NodeStatus { word: Text::new("done", "完成"), kind: StatusKind::Decided(outcome) }
            }
            (None, None) => NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle },
        }
    }
}
