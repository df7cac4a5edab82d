//! The memcached role: immediate responses and no persistence.

use super::Memcached;
use super::message::Message;
use crate::{Carries, NoTimer, Word};
use faultline_protocol::prelude::*;
use std::marker::PhantomData;

/// Server configuration.
#[derive(Clone, Debug)]
pub struct Setup {
    /// Capacity in items.
    pub items_max: u32,
    /// The key that the custom fault `evict` evicts.
    pub evictable: Word,
}

/// A memcached in a protocol whose messages are `M`.
#[derive(Clone, Serialize)]
pub struct Server<M> {
    #[serde(skip)]
    setup: Setup,
    memory: Memcached,
    #[serde(skip)]
    messages: PhantomData<M>,
}

impl<M> Server<M> {
    pub fn memory(&self) -> &Memcached {
        &self.memory
    }
}

impl<M: Carries<Message>> Role for Server<M> {
    type Message = M;
    type Timer = NoTimer;
    type Durable = Diskless;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn<Self>) -> Self {
        let memory = Memcached::started(turn.now(), turn.wall(), setup.items_max);
        Server { setup: setup.clone(), memory, messages: PhantomData }
    }

    fn receive(&mut self, from: NodeId, message: &M, turn: &mut Turn<Self>) {
        if let Some(Message::Request { number, command }) = message.carried() {
            let reply = self.memory.execute(command, turn.now());
            turn.send(from, M::carrying(Message::Response { number: *number, reply }));
        }
    }

    fn fire(&mut self, timer: &NoTimer, _turn: &mut Turn<Self>) {
        match *timer {}
    }

    /// `evict` removes the configured key.
    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        let evicted = self.setup.evictable.clone();
        key == "evict" && self.memory.peek(&evicted, turn.now()).is_some() && self.memory.evict(&evicted)
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        if self.memory.is_empty() {
            NodeStatus { word: Text::new("Empty", "空"), kind: StatusKind::Idle }
        } else {
            NodeStatus { word: Text::new("Up", "正常"), kind: StatusKind::Busy }
        }
    }
}
