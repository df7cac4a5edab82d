//! The client: places orders, a few at once, and repeats an order under the same number until it is answered.

use super::CLIENT;
use crate::Carries;
use crate::business::{Business, Order};
use crate::database::Transaction;
use crate::orders::{Orders, Tally};
use faultline_protocol::prelude::*;
use std::marker::PhantomData;

/// What the client and a service say to each other, on a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Message {
    /// The client wants this done, once. Without an answer it repeats the order under the same number.
    #[request("order", "下单（order）", "客户端下单，要求只执行一次；没有答复就用同一个订单号重发。")]
    Order { transaction: Transaction, order: Order },
    /// What became of the order.
    ///
    /// It is committed, or it did not happen and never will.
    #[word("result", "结果（result）", "订单的结果。")]
    Result { transaction: Transaction, outcome: Outcome },
}

/// The client has no answer and repeats its order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[word("answer" = "answer time-out", "答复超时", "客户端没有等到答复，重发订单。")]
pub struct AnswerTimeout(pub Transaction);

/// What the client is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setup {
    /// The services that take orders: the first, and one more that is asked when the one before is silent.
    pub services: (NodeId, NodeId),
    pub business: Business,
    pub at_once: u32,
    pub answer_timeout: Span,
}

/// The client's memory, in a protocol whose messages are `M`.
#[derive(Clone, Debug, Serialize)]
pub struct Client<M> {
    #[serde(skip)]
    setup: Setup,
    /// How often each order was placed that is without an answer.
    orders: Orders<u32>,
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

    /// Places an order, for the first time or again: its number says that it is the same.
    fn place(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some(times) = self.orders.waiting.get_mut(&transaction) else { return };
        let (first, other) = self.setup.services;
        let service = if *times % 2 == 0 { first } else { other };
        *times += 1;
        let order = Order::drawn(transaction.0, self.setup.business.rows, |purpose, name| turn.draw(purpose, name));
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
        debug_assert_eq!(turn.me(), CLIENT);
        let orders = Orders::known_at(turn.now(), setup.business, setup.at_once);
        let mut client = Client { setup: *setup, orders, messages: PhantomData };
        client.place_orders(turn);
        client
    }

    fn receive(&mut self, _from: NodeId, message: &M, turn: &mut Turn<Self>) {
        if let Some(Message::Result { transaction, outcome }) = message.carried()
            && self.orders.answer(*transaction, *outcome)
        {
            turn.cancel(AnswerTimeout(*transaction));
            self.place_orders(turn);
        }
    }

    fn fire(&mut self, timer: &AnswerTimeout, turn: &mut Turn<Self>) {
        self.place(timer.0, turn);
    }

    fn face(&self, _disk: &Diskless) -> Face {
        self.orders.face()
    }
}
