//! The client, which places orders concurrently and retries each with the same ID until it gets a response.

use super::CLIENT;
use crate::components::business::{Business, Order};
use crate::components::database::Transaction;
use crate::components::orders::{Orders, Tally};
use faultline_components::Carries;
use faultline_protocol::prelude::*;
use std::marker::PhantomData;

/// Messages between the client and a service, over a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Message {
    /// The client places an order. On a timeout it retries with the same order ID.
    #[request("order", "下单", "客户端下单；超时后用同一个订单号重试。")]
    Order { transaction: Transaction, order: Order },
    /// The outcome of the order.
    ///
    /// It is committed, or it did not happen and never will.
    #[word("result", "结果", "订单的结果。")]
    Result { transaction: Transaction, outcome: Outcome },
}

/// The client times out and retries its order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[word("answer" = "response timeout", "响应超时", "客户端等待响应超时，重试下单。")]
pub struct AnswerTimeout(pub Transaction);

/// The client's configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setup {
    /// The service that takes orders, and a fallback for timeouts.
    pub services: (NodeId, NodeId),
    pub business: Business,
    pub at_once: u32,
    pub answer_timeout: Span,
}

/// The client's volatile state. `M` is the protocol's message type.
#[derive(Clone, Debug, Serialize)]
pub struct Client<M> {
    #[serde(skip)]
    setup: Setup,
    /// Attempt counts of outstanding orders.
    pub(crate) orders: Orders<u32>,
    #[serde(skip)]
    messages: PhantomData<fn() -> M>,
}

impl<M: Carries<Message>> Client<M> {
    /// See [`Orders::unanswered`].
    pub fn unanswered(&self) -> Option<Option<Transaction>> {
        self.orders.unanswered()
    }

    /// See [`Orders::tally`].
    pub fn tally(&self) -> Option<Tally> {
        self.orders.tally()
    }

    fn place_orders(&mut self, turn: &mut Turn<Self>) {
        while let Some((transaction, _)) = self.orders.place(turn, |_| 0) {
            self.place(transaction, turn);
        }
    }

    /// Sends or retries an order, always with the same ID.
    fn place(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(attempts) = self.orders.waiting.get_mut(&transaction) else { return };
        let (primary, fallback) = self.setup.services;
        let service = if *attempts % 2 == 0 { primary } else { fallback };
        *attempts += 1;
        let order = self.orders.content(transaction, turn);
        turn.send_connected(service, M::carrying(Message::Order { transaction, order }));
        turn.set(AnswerTimeout(transaction), self.setup.answer_timeout);
    }
}

impl<M: Carries<Message>> Role for Client<M> {
    type Message = M;
    type Timer = AnswerTimeout;
    type Durable = Diskless;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn<Self>) -> Self {
        assert_eq!(turn.me(), CLIENT);
        let orders = Orders::known_at(turn.now(), setup.business, setup.at_once);
        let mut client = Client { setup: *setup, orders, messages: PhantomData };
        client.place_orders(turn);
        client
    }

    fn receive(&mut self, _from: NodeId, message: &M, turn: &mut Turn<Self>) {
        if let Some(Message::Result { transaction, outcome }) = message.carried()
            && self.orders.record_outcome(*transaction, *outcome)
        {
            turn.cancel(AnswerTimeout(*transaction));
            self.place_orders(turn);
        }
    }

    fn fire(&mut self, timer: &AnswerTimeout, turn: &mut Turn<Self>) {
        self.place(timer.0, turn);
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
