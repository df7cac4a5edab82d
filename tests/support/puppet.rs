//! Puppets: scripted nodes for engine tests, and a one-line rendering of each step.

use faultline_sim::clock::{LocalTime, WallTime};
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::{Anchor, LocalName, MessageName};
use faultline_sim::node::{look, process};
use faultline_sim::payload::{Named, Subject};
use faultline_sim::random::Distribution;
use faultline_sim::recorder::Recording;
use faultline_sim::role::{Durable, Role, Turn};
use faultline_sim::show::{NodeStatus, StatusKind};
use faultline_sim::time::{Instant, Span};
use faultline_sim::topology::{LinkSpec, NodeSpec, Position, Topology};
use faultline_sim::trace::{Ending, NodeId, Step, StepKind, Trace};
use faultline_text::Text;
use serde::Serialize;
use std::sync::Arc;

pub const A: NodeId = NodeId(0);
pub const B: NodeId = NodeId(1);
pub const C: NodeId = NodeId(2);

/// The names of the nodes, in order.
pub const NAMES: [&str; 4] = ["a", "b", "c", "d"];

/// A message, record or timer: its kind and subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Word(pub &'static str, pub u32);

impl Named for Word {
    fn kind(&self) -> &'static str {
        self.0
    }
    fn subject(&self) -> Subject {
        Subject(self.1)
    }
}

/// An event that a puppet reacts to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum On {
    Start,
    /// A message of this kind is delivered.
    Receive(&'static str),
    Fire(&'static str),
    Synced,
    Disconnected,
    Intervene,
}

/// An effect in a puppet's script.
#[derive(Clone, Copy, Debug)]
pub enum Do {
    /// A datagram.
    Send(NodeId, &'static str),
    /// A message over the connection.
    Tell(NodeId, &'static str),
    Write(&'static str),
    Fsync,
    Set(&'static str, Span),
    Cancel(&'static str),
}

pub type Script = Vec<(On, Vec<Do>)>;

/// How many events a puppet keeps in its state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Memory {
    All,
    Last,
    Nothing,
}

#[derive(Clone)]
pub struct Setup {
    script: Arc<Script>,
    memory: Memory,
}

/// A puppet's volatile state: the events that it saw, with its clock readings.
#[derive(Clone, Serialize)]
pub struct Puppet {
    #[serde(skip)]
    setup: Setup,
    pub seen: Vec<(String, LocalTime, WallTime)>,
}

/// A puppet's durable records.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    pub words: Vec<Word>,
}

impl Durable for Disk {
    type Record = Word;
    fn apply(&mut self, record: &Word) {
        self.words.push(*record);
    }
    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32]) -> bool {
        key == "lose-record" && self.words.pop().is_some()
    }
}

impl Puppet {
    fn react(&mut self, on: On, seen: String, turn: &mut Turn<Puppet>) -> bool {
        if self.setup.memory == Memory::Last {
            self.seen.clear();
        }
        if self.setup.memory != Memory::Nothing {
            self.seen.push((seen, turn.now(), turn.wall()));
        }
        let script = self.setup.script.clone();
        let mut reacted = false;
        for (_, todo) in script.iter().filter(|(when, _)| *when == on) {
            reacted = true;
            for effect in todo {
                match *effect {
                    Do::Send(to, word) => turn.send(to, Word(word, 0)),
                    Do::Tell(to, word) => turn.send_connected(to, Word(word, 0)),
                    Do::Write(word) => turn.write(Word(word, 0)),
                    Do::Fsync => turn.fsync(),
                    Do::Set(word, after) => turn.set(Word(word, 0), after),
                    Do::Cancel(word) => turn.cancel(Word(word, 0)),
                }
            }
        }
        reacted
    }
}

impl Role for Puppet {
    type Message = Word;
    type Timer = Word;
    type Durable = Disk;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn<Puppet>) -> Puppet {
        let mut puppet = Puppet { setup: setup.clone(), seen: Vec::new() };
        puppet.react(On::Start, "start".into(), turn);
        puppet
    }
    fn receive(&mut self, from: NodeId, message: &Word, turn: &mut Turn<Puppet>) {
        self.react(On::Receive(message.0), format!("{} from {}", message.0, NAMES[from.index()]), turn);
    }
    fn fire(&mut self, timer: &Word, turn: &mut Turn<Puppet>) {
        self.react(On::Fire(timer.0), format!("fire {}", timer.0), turn);
    }
    fn synced(&mut self, turn: &mut Turn<Puppet>) {
        self.react(On::Synced, "synced".into(), turn);
    }
    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Puppet>) {
        self.react(On::Disconnected, format!("lost {}", NAMES[peer.index()]), turn);
    }
    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Puppet>) -> bool {
        key == "poke" && self.react(On::Intervene, "poked".into(), turn)
    }
    fn status(&self, _disk: &Disk) -> NodeStatus {
        NodeStatus { word: Text::same("here"), kind: StatusKind::Idle }
    }
}

/// A test setup: puppets, faults and limits.
#[derive(Clone)]
pub struct Stage {
    pub topology: Topology,
    pub faults: Vec<Fault>,
    pub seed: u64,
    pub until: Span,
    pub limits: Limits,
}

/// By default messages take 1 ms, fsyncs take 5 ms, and connections time out after 50 ms.
pub fn stage(scripts: &[Script]) -> Stage {
    let nodes = scripts.iter().enumerate().map(|(index, script)| NodeSpec {
        name: NAMES[index],
        title: Text::same(NAMES[index]),
        position: Position::Service(index as u8 + 1),
        node: process::<Puppet>(Setup { script: Arc::new(script.clone()), memory: Memory::All }),
        fsync: Distribution::Fixed(Span::millis(5)),
    });
    let topology = Topology {
        nodes: nodes.collect(),
        latency: Distribution::Fixed(Span::millis(1)),
        links: Vec::new(),
        connection_timeout: Span::millis(50),
        base_latency: Span::millis(1),
        renamed: Vec::new(),
    };
    Stage { topology, faults: Vec::new(), seed: 1, until: Span::seconds(10), limits: Limits::default() }
}

impl Stage {
    pub fn fault(mut self, fault: Fault) -> Stage {
        self.faults.push(fault);
        self
    }

    pub fn until(mut self, until: Span) -> Stage {
        self.until = until;
        self
    }

    /// Sets the latency of one directed link.
    pub fn link(mut self, from: NodeId, to: NodeId, latency: Span) -> Stage {
        self.topology.links.push(LinkSpec { from, to, latency: Distribution::Fixed(latency) });
        self
    }

    /// Limits the puppets' memory, so that states can repeat.
    pub fn with_memory(mut self, memory: Memory, scripts: &[Script]) -> Stage {
        for (node, script) in self.topology.nodes.iter_mut().zip(scripts) {
            node.node = process::<Puppet>(Setup { script: Arc::new(script.clone()), memory });
        }
        self
    }

    pub fn driver(&self) -> Driver {
        let until = Instant::START + self.until;
        Driver::new(&self.topology, self.seed, &self.faults, until, self.limits)
    }

    pub fn run(&self) -> Played {
        let mut driver = self.driver();
        let mut recording = Recording::new(self.topology.nodes.len(), self.faults.len(), ());
        let ending = loop {
            if let Some(ending) = driver.advance(&mut recording) {
                break ending;
            }
        };
        Played { trace: recording.trace, ending, driver }
    }
}

/// A run of puppets.
pub struct Played {
    pub trace: Trace,
    pub ending: Ending,
    pub driver: Driver,
}

impl Played {
    /// Every step as a line: `1ms a sends ping`.
    pub fn lines(&self) -> Vec<String> {
        self.trace.steps.iter().map(|step| line(&self.trace, step)).collect()
    }

    /// The lines of one node.
    pub fn lines_of(&self, node: NodeId) -> Vec<String> {
        self.trace.steps.iter().filter(|step| step.node == node).map(|step| line(&self.trace, step)).collect()
    }

    /// The events that a running puppet has seen since it last started.
    pub fn seen(&self, node: NodeId) -> Vec<String> {
        let (puppet, _) = look::<Puppet>(&*self.driver.nodes()[node.index()]).expect("a puppet");
        puppet.map_or_else(Vec::new, |puppet| puppet.seen.iter().map(|(seen, ..)| seen.clone()).collect())
    }

    /// A running puppet's monotonic and wall-clock readings at an event, in microseconds.
    pub fn clocks_at(&self, node: NodeId, what: &str) -> Option<(u64, i64)> {
        let (puppet, _) = look::<Puppet>(&*self.driver.nodes()[node.index()])?;
        let (_, local, wall) = puppet?.seen.iter().find(|(seen, ..)| seen == what)?;
        Some((local.as_micros(), wall.as_micros()))
    }

    /// A puppet's durable records.
    pub fn disk(&self, node: NodeId) -> Vec<&'static str> {
        let (_, disk) = look::<Puppet>(&*self.driver.nodes()[node.index()]).expect("a puppet");
        disk.words.iter().map(|word| word.0).collect()
    }
}

/// Renders a step by stable names rather than trace indices.
pub fn line(trace: &Trace, step: &Step) -> String {
    let what = match step.kind {
        StepKind::Start => "starts".into(),
        StepKind::Deliver(index) => format!("gets {}", message(trace.message(index).name)),
        StepKind::Fire(index) => format!("fires {}", local(trace.local(index).name)),
        StepKind::Durable(index) => format!("has {} durable", local(trace.local(index).name)),
        StepKind::Disconnected(peer) => format!("is told that {} is gone", NAMES[peer.index()]),
        StepKind::Lose(index, loss) => format!("loses {} ({loss:?})", message(trace.message(index).name)),
        StepKind::Inject(fault) => format!("is struck by {fault}"),
        StepKind::Heal(fault) => format!("is healed of {fault}"),
        StepKind::Send(index) => format!("sends {}", message(trace.message(index).name)),
        StepKind::Write(index) => format!("writes {}", local(trace.local(index).name)),
        StepKind::Fsync => "syncs".into(),
        StepKind::Set(index) => format!("sets {} for {}", local(trace.local(index).name), trace.local(index).due),
        StepKind::Cancel(index) => format!("cancels {}", local(trace.local(index).name)),
    };
    format!("{} {} {what}", step.at, NAMES.get(step.node.index()).unwrap_or(&"?"))
}

fn message(name: MessageName) -> String {
    let node = |node: NodeId| NAMES.get(node.index()).copied().map_or_else(|| node.0.to_string(), String::from);
    format!("{}:{}.{}:{}*{}", node(name.from), name.kind, name.subject.0, node(name.to), name.ordinal)
}

fn local(name: LocalName) -> String {
    format!("{}.{}*{}", name.kind, name.subject.0, name.ordinal)
}

/// The first message of that kind between two puppets.
pub fn first(from: NodeId, kind: &'static str, to: NodeId) -> MessageName {
    MessageName { from, to, kind, subject: Subject::NONE, ordinal: 1 }
}

/// The first record or timer of that kind at a puppet.
pub fn own(node: NodeId, kind: &'static str) -> LocalName {
    LocalName { node, kind, subject: Subject::NONE, ordinal: 1 }
}

pub fn at(millis: u64) -> InjectionPoint {
    InjectionPoint::At(Instant::START + Span::millis(millis))
}

pub fn instant(millis: u64) -> Instant {
    Instant::START + Span::millis(millis)
}

pub fn after_send(from: NodeId, kind: &'static str, to: NodeId) -> InjectionPoint {
    InjectionPoint::After(Anchor::Sends(first(from, kind, to)))
}

pub fn before_send(from: NodeId, kind: &'static str, to: NodeId) -> InjectionPoint {
    InjectionPoint::Before(Anchor::Sends(first(from, kind, to)))
}
