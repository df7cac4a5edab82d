//! The stateless router, which acknowledges a step and forwards it by round robin or consistent hashing.

use super::message::{Message, Step};
use super::settings::{INSTANCE_NAMES, Settings, Strategy, instance, place};
use faultline_components::NoTimer;
use faultline_components::balancing::{self, Algorithm, Balancer, Fleet, Picker, Provider, Request};
use faultline_protocol::prelude::*;

#[derive(Clone, Serialize)]
pub struct Router {
    #[serde(skip)]
    drains: bool,
    fleet: Fleet,
    picker: Picker,
    /// Accepted steps not yet forwarded, oldest first.
    held: Vec<Step>,
    /// With draining: the steps that instances have not finished.
    unfinished: Vec<(NodeId, Step)>,
    /// For the card: the steps that were forwarded, and those whose instance has disconnected since.
    #[serde(skip)]
    passed: Vec<(NodeId, Step)>,
    #[serde(skip)]
    pub(super) orphaned: Vec<Step>,
}

impl Router {
    pub fn held(&self) -> &[Step] {
        &self.held
    }

    fn forward(&mut self, turn: &mut Turn<Router>) {
        for step in std::mem::take(&mut self.held) {
            let Some(owner) = self.owner(step) else {
                self.held.push(step);
                continue;
            };
            if self.drains {
                self.unfinished.push((owner, step));
            }
            self.passed.push((owner, step));
            turn.send_connected(owner, Message::Do(step));
        }
    }

    /// None while there is no instance, or another one is still processing the key.
    fn owner(&mut self, step: Step) -> Option<NodeId> {
        let picked = self.picker.pick(&Request { key: step.key_text().as_bytes(), draw: &|_| 0 }, &self.fleet)?;
        let owner = instance(picked as u8);
        self.unfinished.iter().all(|(at, earlier)| earlier.key != step.key || *at == owner).then_some(owner)
    }
}

impl Role for Router {
    type Message = Message;
    type Timer = NoTimer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, _turn: &mut Turn<Router>) -> Router {
        let provider = |(place, name)| Provider { available: place < settings.instances, ..Provider::new(name, 1) };
        let algorithm = match settings.strategy {
            Strategy::Hash | Strategy::HashQueue => Algorithm::DubboRing,
            _ => Algorithm::RoundRobin,
        };
        Router {
            drains: settings.drains,
            fleet: Fleet::of((0..).zip(INSTANCE_NAMES).map(provider).collect()),
            picker: algorithm.picker(&balancing::Settings::default()),
            held: Vec::new(),
            unfinished: Vec::new(),
            passed: Vec::new(),
            orphaned: Vec::new(),
        }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Router>) {
        match *message {
            Message::Do(step) => {
                self.held.push(step);
                turn.send(from, Message::Accepted(step));
            }
            Message::Done(step) => {
                if let Some(index) = self.unfinished.iter().position(|open| *open == (from, step)) {
                    self.unfinished.remove(index);
                }
            }
            Message::Register => self.fleet.set_available(place(from).into(), true),
            _ => {}
        }
        self.forward(turn);
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Router>) {
        self.fleet.set_available(place(peer).into(), false);
        self.orphaned.extend(self.passed.extract_if(.., |(at, _)| *at == peer).map(|(_, step)| step));
        self.unfinished.retain(|(at, _)| *at != peer);
        self.forward(turn);
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match self.held.len() {
            0 => NodeStatus::new("Routing", "转发", StatusKind::Idle),
            _ => NodeStatus::new("Buffering", "暂存中", StatusKind::Waiting),
        }
    }
}
