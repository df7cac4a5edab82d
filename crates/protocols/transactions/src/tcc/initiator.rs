//! The initiator (Seata's transaction manager): begins a global transaction, registers each branch before its Try, and
//! requests a commit or a rollback.
//!
//! It has no durable state. If it crashes, the global timeout rolls back its undecided orders. If a coordinator does
//! not respond, it retries, at the standby if there is one.

use super::message::{Message, Timer};
use super::settings::Settings;
use crate::components::atomic_commitment::participants as branches;
use crate::components::business::Order;
use crate::components::database::Transaction;
use crate::components::orders::{Orders, Tally};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;

/// An order's stage at the initiator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Stage {
    /// Waiting for the coordinator to begin the transaction.
    Beginning,
    /// Registering branches and sending each its Try.
    Trying { registered: SortedSet<NodeId>, tried: SortedSet<NodeId> },
    /// Waiting for the decision.
    Ending { wants: Outcome },
}

/// An order in flight.
#[derive(Clone, Debug, Serialize)]
pub(super) struct InFlight {
    order: Order,
    stage: Stage,
}

/// The initiator's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Initiator {
    #[serde(skip)]
    settings: Settings,
    pub(super) orders: Orders<InFlight>,
    /// The coordinator that it talks to.
    coordinator: NodeId,
    /// The outcome of its last order.
    last: Option<Outcome>,
}

impl Initiator {
    /// See [`Orders::unanswered`].
    pub fn unanswered(&self) -> Option<Option<Transaction>> {
        self.orders.unanswered()
    }

    /// See [`Orders::tally`].
    pub fn tally(&self) -> Option<Tally> {
        self.orders.tally()
    }

    pub fn stage(&self, transaction: Transaction) -> Option<&Stage> {
        self.orders.waiting.get(&transaction).map(|in_progress| &in_progress.stage)
    }

    fn place_orders(&mut self, turn: &mut Turn<Self>) {
        let begins = |order| InFlight { order, stage: Stage::Beginning };
        while let Some((transaction, _)) = self.orders.place(turn, begins) {
            self.send_request(transaction, turn);
        }
    }

    /// Sends or resends the current stage's request to the coordinator.
    fn send_request(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let answered_below = self.orders.answered_below();
        let Some(InFlight { order, stage }) = self.orders.waiting.get(&transaction) else { return };
        match stage {
            Stage::Beginning => {
                let order = *order;
                turn.send_connected(self.coordinator, Message::Begin { transaction, order, answered_below });
            }
            Stage::Trying { registered, .. } => {
                for branch in branches(self.settings.branches()).filter(|branch| !registered.contains(branch)) {
                    turn.send_connected(self.coordinator, Message::Register { transaction, branch });
                }
            }
            Stage::Ending { wants: Outcome::Commit } => {
                turn.send_connected(self.coordinator, Message::Submit { transaction });
            }
            Stage::Ending { wants: Outcome::Abort } => {
                turn.send_connected(self.coordinator, Message::GiveUp { transaction });
            }
        }
        turn.set(Timer::Call(transaction), self.settings.call_timeout);
    }

    fn begun(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        if let Some(InFlight { stage: stage @ Stage::Beginning, .. }) = self.orders.waiting.get_mut(&transaction) {
            *stage = Stage::Trying { registered: SortedSet::new(), tried: SortedSet::new() };
            self.send_request(transaction, turn);
        }
    }

    /// A registered branch is sure to get the second phase, so its Try can be sent.
    fn registered(&mut self, transaction: Transaction, branch: NodeId, turn: &mut Turn<Self>) {
        let Some(InFlight { order, stage: Stage::Trying { registered, .. } }) =
            self.orders.waiting.get_mut(&transaction)
        else {
            return;
        };
        if registered.insert(branch) {
            turn.send(branch, Message::Try { transaction, order: *order });
        }
    }

    fn tried(&mut self, transaction: Transaction, branch: NodeId, turn: &mut Turn<Self>) {
        let Some(InFlight { stage: Stage::Trying { tried, .. }, .. }) = self.orders.waiting.get_mut(&transaction)
        else {
            return;
        };
        tried.insert(branch);
        if tried.len() == usize::from(self.settings.branches()) {
            self.end(transaction, Outcome::Commit, turn);
        }
    }

    /// One failed Try rolls the order back. A duplicate response is ignored.
    fn refused(&mut self, transaction: Transaction, branch: NodeId, turn: &mut Turn<Self>) {
        match self.stage(transaction) {
            Some(Stage::Trying { tried, .. }) if !tried.contains(&branch) => {
                self.end(transaction, Outcome::Abort, turn);
            }
            _ => {}
        }
    }

    fn end(&mut self, transaction: Transaction, wants: Outcome, turn: &mut Turn<Self>) {
        if let Some(in_progress) = self.orders.waiting.get_mut(&transaction) {
            in_progress.stage = Stage::Ending { wants };
            self.send_request(transaction, turn);
        }
    }

    /// The outcome may differ from the request if the global timeout fired first.
    fn decided(&mut self, transaction: Transaction, outcome: Outcome, turn: &mut Turn<Self>) {
        if self.orders.record_outcome(transaction, outcome) {
            turn.cancel(Timer::Call(transaction));
            self.last = Some(outcome);
            self.place_orders(turn);
        }
    }

    /// A Try timeout counts as a failure. A coordinator timeout is retried, at the other coordinator if there is one.
    fn call_timed_out(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(stage) = self.stage(transaction) else { return };
        let branches = usize::from(self.settings.branches());
        match stage {
            Stage::Trying { registered, .. } if registered.len() == branches => {
                self.end(transaction, Outcome::Abort, turn);
            }
            _ => {
                self.coordinator = self.settings.other_coordinator(self.coordinator);
                self.send_request(transaction, turn);
            }
        }
    }
}

impl Role for Initiator {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let orders = Orders::known_at(turn.now(), settings.business(), settings.at_once);
        let mut initiator = Initiator { settings: *settings, orders, coordinator: settings.coordinator(), last: None };
        initiator.place_orders(turn);
        initiator
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Begun { transaction } => self.begun(transaction, turn),
            Message::Registered { transaction, branch } => self.registered(transaction, branch, turn),
            Message::Tried { transaction } => self.tried(transaction, from, turn),
            Message::Refused { transaction } => self.refused(transaction, from, turn),
            Message::Result { transaction, outcome } => self.decided(transaction, outcome, turn),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        if let Timer::Call(transaction) = *timer {
            self.call_timed_out(transaction, turn);
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        let is_accepted = self.orders.request(key, turn);
        if is_accepted {
            self.place_orders(turn);
        }
        is_accepted
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        let waiting = |word| NodeStatus { word, kind: StatusKind::Waiting };
        match self.orders.waiting.first().map(|(_, in_progress)| &in_progress.stage) {
            _ if self.unanswered().is_none() => self.orders.status(),
            Some(Stage::Beginning) => waiting(Text::new("beginning", "开启事务")),
            Some(Stage::Trying { registered, .. }) if registered.is_empty() => {
                waiting(Text::new("registering", "注册分支"))
            }
            Some(Stage::Trying { .. }) => waiting(Text::new("trying", "Try 中")),
            Some(Stage::Ending { wants: Outcome::Commit }) => waiting(Text::new("committing", "请求提交")),
            Some(Stage::Ending { wants: Outcome::Abort }) => waiting(Text::new("aborting", "请求回滚")),
            None => match self.last {
                Some(outcome) => NodeStatus { word: Text::new("done", "完成"), kind: StatusKind::Decided(outcome) },
                None => NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle },
            },
        }
    }
}
