//! The producer, which sends a half message, runs the local transaction, sends the outcome and answers check-backs.
//!
//! The outcome is sent once, one-way, and can be lost. The check-back can go to any producer in the group, so the
//! answer must come from the database.

use super::message::{Database, Message, ProducerTimer};
use super::settings::{BROKER_RETRIES, HEARTBEAT, Mistake, SEND_TIMEOUT, Settings, TOPIC};
use crate::components::business::Order;
use crate::components::database::Transaction;
use crate::components::messaging::{CLIENT, Event, client};
use faultline_components::broker::Offset;
use faultline_components::broker::message::Message as Brokered;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// An order in progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct PendingOrder {
    order: Order,
    /// The number of times its half message was sent.
    sends: u8,
    /// Acknowledged half messages. The first one starts the local transaction.
    halves: Vec<Offset>,
    executing: bool,
}

/// A producer's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Producer {
    #[serde(skip)]
    settings: Settings,
    in_progress: SortedMap<Transaction, PendingOrder>,
    /// Outcomes of this producer's transactions, used only by the from-memory mistake.
    ended: SortedMap<Transaction, Outcome>,
}

impl Producer {
    /// Whether the producer will send commit once it learns that the order has committed.
    pub fn will_commit(&self, transaction: Transaction) -> bool {
        self.in_progress.get(&transaction).is_some_and(|pending| pending.executing && !pending.halves.is_empty())
    }

    /// Whether any order is in progress.
    pub fn is_busy(&self) -> bool {
        !self.in_progress.is_empty()
    }

    /// Whether the order is in progress.
    pub fn has(&self, transaction: Transaction) -> bool {
        self.in_progress.contains_key(&transaction)
    }

    /// The orders in progress.
    pub fn orders(&self) -> impl Iterator<Item = Transaction> + '_ {
        self.in_progress.keys().copied()
    }

    fn on_order(&mut self, transaction: Transaction, order: Order, turn: &mut Turn<Self>) {
        if !self.in_progress.contains_key(&transaction) {
            let pending = PendingOrder { order, sends: 0, halves: Vec::new(), executing: false };
            self.in_progress.insert(transaction, pending);
            self.send_half(transaction, turn);
        }
    }

    /// Sends the half message, with retries. The local transaction must not begin without it.
    fn send_half(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(pending) = self.in_progress.get_mut(&transaction).filter(|pending| !pending.executing) else {
            return;
        };
        if pending.sends < 1 + BROKER_RETRIES {
            pending.sends += 1;
            let body = Event { transaction, order: pending.order };
            turn.send(self.settings.broker_node(), Message::Broker(Brokered::Half { topic: TOPIC, body }));
            turn.set(ProducerTimer::SendTimeout(transaction), SEND_TIMEOUT);
        } else if self.settings.mistake == Mistake::RunsAnyway {
            self.execute(transaction, turn);
        } else {
            // The client will retry with the same order ID.
            self.in_progress.remove(&transaction);
        }
    }

    fn on_half_stored(&mut self, transaction: Transaction, half: Offset, turn: &mut Turn<Self>) {
        turn.cancel(ProducerTimer::SendTimeout(transaction));
        let Some(pending) = self.in_progress.get_mut(&transaction) else { return };
        pending.halves.push(half);
        if self.settings.mistake == Mistake::CommitsFirst {
            self.send_outcome(transaction, half, Some(Outcome::Commit), turn);
        }
        self.execute(transaction, turn);
    }

    fn execute(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(pending) = self.in_progress.get_mut(&transaction) else { return };
        if !std::mem::replace(&mut pending.executing, true) {
            let execute = Database::Execute { transaction, order: pending.order };
            turn.send_connected(self.settings.database_node(), Message::Database(execute));
        }
    }

    /// Sends the local transaction's outcome to the broker, once, and to the client.
    fn on_executed(&mut self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        let Some(pending) = self.in_progress.remove(&transaction) else { return };
        self.ended.insert(transaction, outcome);
        for half in pending.halves {
            self.send_outcome(transaction, half, Some(outcome), turn);
        }
        turn.send_connected(CLIENT, Message::Client(client::Message::Result { transaction, outcome }));
    }

    fn send_outcome(&self, transaction: Transaction, half: Offset, outcome: Option<Outcome>, turn: &mut Turn<Self>) {
        let end = Brokered::End { subject: transaction.subject(), half, outcome };
        turn.send(self.settings.broker_node(), Message::Broker(end));
    }

    /// Handles a check-back, possibly for another producer's transaction.
    fn on_check_back(&mut self, transaction: Transaction, half: Offset, turn: &mut Turn<Self>) {
        if self.settings.mistake == Mistake::FromMemory {
            let known = self.ended.get(&transaction).copied();
            let unknown = if self.has(transaction) { None } else { Some(Outcome::Abort) };
            self.send_outcome(transaction, half, known.or(unknown), turn);
        } else {
            let query = Message::Database(Database::Query { transaction, half });
            turn.send_connected(self.settings.database_node(), query);
        }
    }

    /// Answers a check-back from the database's response. A missing row is inconclusive.
    fn on_status(&self, transaction: Transaction, half: Offset, outcome: Option<Outcome>, turn: &mut Turn<Self>) {
        let if_missing = match self.settings.mistake {
            Mistake::AbsentRollsBack => Some(Outcome::Abort),
            _ => None,
        };
        self.send_outcome(transaction, half, outcome.or(if_missing), turn);
    }

    /// The database has disconnected, so pending outcomes are unknown.
    fn on_database_disconnected(&mut self, turn: &mut Turn<Self>) {
        let executing = |pending: &PendingOrder| pending.executing;
        let in_doubt: Vec<(Transaction, PendingOrder)> = self
            .in_progress
            .iter()
            .filter(|(_, pending)| executing(pending))
            .map(|(transaction, pending)| (*transaction, pending.clone()))
            .collect();
        for (transaction, pending) in in_doubt {
            self.in_progress.remove(&transaction);
            for half in pending.halves {
                self.send_outcome(transaction, half, None, turn);
            }
        }
    }
}

impl Role for Producer {
    type Message = Message;
    type Timer = ProducerTimer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        turn.send_connected(settings.broker_node(), Message::Broker(Brokered::Register));
        Producer { settings: *settings, in_progress: SortedMap::new(), ended: SortedMap::new() }
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Client(client::Message::Order { transaction, order }) => self.on_order(transaction, order, turn),
            Message::Broker(Brokered::HalfStored { subject, half }) => {
                self.on_half_stored(Transaction(subject.0), half, turn);
            }
            Message::Broker(Brokered::CheckBack { half, body }) => self.on_check_back(body.transaction, half, turn),
            Message::Database(Database::Executed { transaction, outcome }) => {
                self.on_executed(transaction, outcome, turn)
            }
            Message::Database(Database::TransactionStatus { transaction, half, outcome }) => {
                self.on_status(transaction, half, outcome, turn);
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &ProducerTimer, turn: &mut Turn<Self>) {
        match *timer {
            ProducerTimer::SendTimeout(transaction) => self.send_half(transaction, turn),
            ProducerTimer::Heartbeat => {
                turn.send_connected(self.settings.broker_node(), Message::Broker(Brokered::Register));
            }
        }
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Self>) {
        if peer == self.settings.broker_node() {
            turn.set(ProducerTimer::Heartbeat, HEARTBEAT);
        } else if peer == self.settings.database_node() {
            self.on_database_disconnected(turn);
        }
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        let executing = self.in_progress.values().any(|pending| pending.executing);
        match (self.in_progress.is_empty(), executing) {
            (true, _) => NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle },
            (false, false) => {
                NodeStatus { word: Text::new("half message sent", "已发半消息"), kind: StatusKind::Waiting }
            }
            (false, true) => NodeStatus { word: Text::new("executing", "执行中"), kind: StatusKind::Busy },
        }
    }
}
