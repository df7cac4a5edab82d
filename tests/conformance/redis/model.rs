//! The Rust component, driven without a simulator.

use faultline_components::redis::log::Persistence;
use faultline_components::redis::message::Message;
use faultline_components::redis::server::{Server as Role, Setup};
use faultline_components::redis::{Command, Entry, Reply};
use faultline_sim::clock::{LocalTime, WallTime};
use faultline_sim::node::{Node, look, process};
use faultline_sim::role::{Effect, Now};
use faultline_sim::time::Span;
use faultline_sim::trace::NodeId;
use std::sync::Arc;

pub const CLIENT: NodeId = NodeId(10);

/// The same role that protocols use, with its effects applied immediately.
pub struct Model {
    pub node: Arc<dyn Node>,
    pub me: NodeId,
    requests: u32,
}

/// A message sent by the model.
pub struct Sent {
    pub to: NodeId,
    pub message: Message,
}

impl Model {
    pub fn new(me: NodeId, persistence: Persistence, master: Option<NodeId>) -> Model {
        let node =
            process::<Role<Message>>(Setup { persistence, master, clients: vec![CLIENT], restart_delay: Span::ZERO });
        Model { node, me, requests: 0 }
    }

    pub fn node(&mut self) -> &mut dyn Node {
        Arc::get_mut(&mut self.node).expect("the node is not shared")
    }

    /// Runs one handler, applies its writes and fsyncs, and returns the messages that it sent.
    pub fn turn(&mut self, micros: u64, act: impl FnOnce(&mut dyn Node, Now, &mut Vec<Effect>)) -> Vec<Sent> {
        let wall = WallTime::from_micros(micros as i64);
        let now = Now { me: self.me, monotonic: LocalTime::from_micros(micros), wall, seed: 0 };
        let mut sent = Vec::new();
        let mut effects = Vec::new();
        act(self.node(), now, &mut effects);
        for effect in effects {
            match effect {
                Effect::Write { record } => self.node().write(&*record),
                Effect::Fsync => {
                    let count = self.node.unsynced();
                    self.node().synced(now, count, &mut Vec::new());
                }
                Effect::Send { to, payload, .. } => {
                    let message = payload.get::<Message>().expect("its own message").clone();
                    sent.push(Sent { to, message });
                }
                Effect::Set { .. } | Effect::Cancel { .. } => {}
            }
        }
        sent
    }

    pub fn start(&mut self, micros: u64) -> Vec<Sent> {
        self.turn(micros, |node, now, effects| node.start(now, effects))
    }

    pub fn receive(&mut self, micros: u64, from: NodeId, message: &Message) -> Vec<Sent> {
        self.turn(micros, |node, now, effects| node.receive(now, from, message, effects))
    }

    /// Executes a client command. Returns the reply and any other messages sent.
    pub fn send_request(&mut self, micros: u64, from: NodeId, command: &Command) -> (Reply, Vec<Sent>) {
        self.requests += 1;
        let number = self.requests;
        let mut sent = self.receive(micros, from, &Message::Request { number, command: command.clone() });
        let is_answer = |sent: &Sent| matches!(&sent.message, Message::Response { number: of, .. } if *of == number);
        let at = sent.iter().position(is_answer).expect("every command is answered");
        let Message::Response { reply, .. } = sent.remove(at).message else { unreachable!("it is an answer") };
        (reply, sent)
    }

    pub fn entry(&self, key: &str, micros: u64) -> Option<Entry> {
        let (role, _) = look::<Role<Message>>(&*self.node)?;
        role?.keys().get(key, WallTime::from_micros(micros as i64)).cloned()
    }

    /// A key's expiry time in microseconds, even if it has just passed.
    pub fn expiry(&self, key: &str) -> Option<u64> {
        // Read at the earliest time, when nothing has expired.
        let entry = look::<Role<Message>>(&*self.node)?.0?.keys().get(key, WallTime::from_micros(i64::MIN)).cloned();
        u64::try_from(entry?.expires?.as_micros()).ok()
    }
}
