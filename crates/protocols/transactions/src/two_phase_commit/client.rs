//! The 2PC client: places orders and waits for their results.

use super::message::{Message, Timer};
use super::settings::Settings;
use crate::components::atomic_commitment::{COORDINATOR, participant};
use crate::components::database::Transaction;
use crate::components::orders::Orders;
use faultline_protocol::prelude::*;

/// The client's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Client {
    #[serde(skip)]
    settings: Settings,
    pub orders: Orders<()>,
}

impl Client {
    /// The node that receives the client's requests.
    fn server(&self) -> NodeId {
        if self.settings.participant_begins { participant(1) } else { COORDINATOR }
    }

    fn place_orders(&mut self, turn: &mut Turn<Self>) {
        while let Some((transaction, order)) = self.orders.place(turn, |_| ()) {
            let answered_below = self.orders.answered_below();
            turn.send_connected(self.server(), Message::Order { transaction, order, answered_below });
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
        let mut client = Client { settings: *settings, orders };
        client.place_orders(turn);
        client
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match message {
            Message::Result { transaction, outcome } if self.orders.record_outcome(*transaction, *outcome) => {
                turn.cancel(Timer::ResponseTimeout(*transaction));
                self.place_orders(turn);
            }
            Message::Recover => {
                for transaction in self.orders.waiting.keys() {
                    turn.send_connected(self.server(), Message::Inquire { transaction: *transaction });
                }
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        let transaction = Transaction::of(timer);
        if self.orders.waiting.contains_key(&transaction) {
            turn.send_connected(self.server(), Message::Inquire { transaction });
            turn.set(Timer::ResponseTimeout(transaction), self.settings.answer_timeout);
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
        self.orders.status()
    }
}
