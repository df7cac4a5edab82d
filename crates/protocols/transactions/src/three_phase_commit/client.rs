//! The 3PC client: places orders and waits for their results.

use super::message::{Body, Message, Timer, TimerKind};
use super::settings::Settings;
use crate::components::atomic_commitment::COORDINATOR;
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
    fn place_orders(&mut self, turn: &mut Turn<Self>) {
        while let Some((transaction, order)) = self.orders.place(turn, |_| ()) {
            let answered_below = self.orders.answered_below();
            turn.send_connected(COORDINATOR, Body::Order { order, answered_below }.about(transaction));
            turn.set(TimerKind::Answer.of(transaction), self.settings.answer_timeout);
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
        if let Body::Result { outcome } = message.body
            && self.orders.record_outcome(message.transaction, outcome)
        {
            turn.cancel(TimerKind::Answer.of(message.transaction));
            self.place_orders(turn);
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        if self.orders.waiting.contains_key(&timer.transaction) {
            turn.send_connected(COORDINATOR, Body::Inquire.about(timer.transaction));
            turn.set(TimerKind::Answer.of(timer.transaction), self.settings.answer_timeout);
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
