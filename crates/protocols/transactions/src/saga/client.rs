//! The client: places orders, several at a time, and waits for their results.

use super::message::{Message, Timer};
use super::settings::Settings;
use crate::components::business::Order;
use crate::components::database::Transaction;
use crate::components::orders::Orders;
use faultline_protocol::prelude::*;

/// The client's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Client {
    #[serde(skip)]
    settings: Settings,
    pub orders: Orders<Order>,
    last: Option<Outcome>,
    /// For its card only.
    #[serde(skip)]
    texted: Option<Transaction>,
}

impl Client {
    /// The order that the last text message was about.
    pub fn texted(&self) -> Option<Transaction> {
        self.texted
    }

    fn place_orders(&mut self, turn: &mut Turn<Self>) {
        while let Some((transaction, _)) = self.orders.place(turn, |order| order) {
            self.send_request(transaction, turn);
        }
    }

    /// A retry resends the order with the same ID, which makes it idempotent.
    fn send_request(&self, transaction: Transaction, turn: &mut Turn<Self>) {
        if let Some(order) = self.orders.waiting.get(&transaction) {
            turn.send_connected(self.settings.first_recipient(), Message::Order { transaction, order: *order });
            turn.set(Timer::ResponseTimeout(transaction), self.settings.answer_timeout);
        }
    }
}

impl Role for Client {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let orders = Orders::known_at(turn.now(), settings.business(), settings.at_once);
        let mut client = Client { settings: *settings, orders, last: None, texted: None };
        client.place_orders(turn);
        client
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        if let Message::Text { transaction } = *message {
            self.texted = Some(transaction);
        }
        if let Message::Result { transaction, outcome } = *message {
            if !self.settings.is_orchestrated() {
                turn.send(from, Message::Noted { transaction, unwound: outcome == Outcome::Abort });
            }
            if self.orders.record_outcome(transaction, outcome) {
                self.last = Some(outcome);
                turn.cancel(Timer::ResponseTimeout(transaction));
                self.place_orders(turn);
            }
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        self.send_request(Transaction::of(timer), turn);
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        let is_accepted = self.orders.request(key, turn);
        if is_accepted {
            self.place_orders(turn);
        }
        is_accepted
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        let status = self.orders.status();
        match (self.orders.unanswered(), self.last) {
            (Some(None), Some(outcome)) => NodeStatus { kind: StatusKind::Decided(outcome), ..status },
            _ => status,
        }
    }
}
