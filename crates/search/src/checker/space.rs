//! What all states of a model check share: the nodes, the faults on offer, and how time is represented.

use super::local::{Item, Turn};
use super::ttl;
use crate::fault_space::FaultSpace;
use crate::model_check::every_custom_fault;
use faultline_abstraction::uses_time;
use faultline_check::state_space::CustomFaultCall;
use faultline_lang::{Body, Component, Message};
use faultline_program::ProgramNode;
use faultline_program::choices::Uncovered;
use faultline_scenario::Scenario;
use faultline_scenario::assumptions::breach;
use faultline_scenario::durations::Durations;
use faultline_sim::choice::LATE_START;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::network::NodeSet;
use faultline_sim::node::Node;
use faultline_sim::partitions::{self, ALL_SHAPES_NODES_MAX, Sides};
use faultline_sim::payload::Tone;
use faultline_sim::random::Distribution;
use faultline_sim::rules;
use faultline_sim::time::{Instant, Span};
use faultline_sim::topology::Topology;
use faultline_sim::trace::{NodeId, StepKind};
use faultline_text::Text;
use std::collections::BTreeSet;

/// The first bound on the equal messages that wait for a node.
const RETRIES_MIN: u8 = 2;

pub(super) fn contains(set: NodeSet, node: NodeId) -> bool {
    set >> node.0 & 1 == 1
}

/// A clock jump without its time and its size.
pub(super) fn clock_jump(node: NodeId) -> Fault {
    Fault::ClockJump { node, injection_point: InjectionPoint::At(Instant::START), by_micros: 0 }
}

pub(super) struct Space {
    pub scenario: Scenario,
    pub topology: Topology,
    pub faults: FaultSpace,
    /// Of equal messages that wait at a paused node, on a blocked connection or in a queue during a fault, only this many
    /// are kept. Otherwise a retry loop would never revisit a state.
    pub retries_max: u8,
    /// The longest that messages and fsyncs keep the run without faults busy.
    pub usual_burst: Span,
    /// How long a message and an fsync take in the simulator, in microseconds.
    pub latency: u32,
    pub fsync: u32,
    pub time: Time,
    /// Those that had been observed when the search with this many faults began.
    pub links: Links,
    /// One of each class of partitions that block the same links.
    pub cuts: Vec<Cut>,
    pub custom_faults: Vec<CustomFaultCall>,
    /// The nodes whose clock drift can matter.
    pub drifting: NodeSet,
    /// Those among them that have TTLs, and whose clocks may also jump.
    pub jumping: NodeSet,
    is_program: bool,
}

pub(super) enum Time {
    /// Clocks stand still, and a state's zone covers every timing.
    Symbolic,
    /// For a design that reads clocks. A fault ends at a deadline, or just after one of these durations.
    Sampled(Durations),
}

pub(super) struct Cut {
    pub sides: Sides,
    pub is_one_way: bool,
    /// For each node, the nodes that it cannot reach.
    blocked: Vec<NodeSet>,
}

/// What the transitions so far have shown about the design.
#[derive(Clone, Default)]
pub(super) struct Observations {
    pub links: Links,
    /// The nodes that have had a timer while time passed.
    pub waiting: NodeSet,
    /// The nodes that have had a TTL as a deadline.
    pub expiring: NodeSet,
    /// The nodes that have written to their disks.
    pub writing: NodeSet,
    /// The longest chain of messages and fsyncs, in microseconds of the simulator.
    pub burst: u32,
    /// The most latency, in microseconds, that has added up before a choice between deadlines.
    pub lag: u32,
    /// Whether it depends on a clock in a way that deadlines do not cover.
    pub reads_clock: bool,
    pub durations: Durations,
    /// The shortest positive timer, or time between two fixed deadlines of a run without faults.
    pub shortest_wait: Option<Span>,
    pub has_zero_wait: bool,
    pub has_connections: bool,
    pub has_folded_retries: bool,
    /// The nodes that have background tasks.
    pub spawning: NodeSet,
    pub uncovered: Option<Uncovered>,
    /// The first limit of the interpreter that a node has reached.
    pub limit: Option<Text>,
}

/// Which nodes send to which.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Links {
    /// For each node, the receivers of its messages, and of its requests.
    messages: Vec<NodeSet>,
    requests: Vec<NodeSet>,
}

impl Links {
    pub fn new(nodes: usize) -> Links {
        Links { messages: vec![0; nodes], requests: vec![0; nodes] }
    }

    fn add(&mut self, from: NodeId, to: NodeId, is_request: bool) {
        self.messages[from.index()] |= 1 << to.0;
        self.requests[from.index()] |= u64::from(is_request) << to.0;
    }

    pub fn is_empty(&self) -> bool {
        self.messages.iter().all(|receivers| *receivers == 0)
    }

    /// In either direction.
    pub fn joins(&self, one: NodeId, other: NodeId) -> bool {
        (self.messages[one.index()] >> other.0 | self.messages[other.index()] >> one.0) & 1 == 1
    }

    pub fn calls(&self, from: NodeId, to: NodeId) -> bool {
        self.requests[from.index()] >> to.0 & 1 == 1
    }
}

impl Cut {
    fn new(sides: Sides, is_one_way: bool, nodes: &[NodeId]) -> Cut {
        let shape = rules::Cut::new(&sides, is_one_way);
        let blocked = |from: &NodeId| {
            nodes.iter().filter(|to| shape.blocks(*from, **to)).fold(0, |set: NodeSet, to| set | 1 << to.0)
        };
        Cut { blocked: nodes.iter().map(blocked).collect(), sides, is_one_way }
    }

    pub fn blocks(&self, from: NodeId, to: NodeId) -> bool {
        contains(self.blocked[from.index()], to)
    }
}

impl Observations {
    /// Takes in the steps of a node. Returns whether it has depended on a clock.
    pub fn learn(&mut self, node: NodeId, turn: &Turn) -> bool {
        if let ttl::Use::Started(_, ttl) = turn.ttl_use {
            self.expiring |= 1 << node.0;
            self.note_wait(ttl);
        }

        let needs_clock = turn.local.ttls.is_none() || matches!(turn.ttl_use, ttl::Use::NeedsClock);
        let mut reads_clock = false;
        for step in &turn.steps {
            match (step.kind, &step.item) {
                (StepKind::Send(_), Some(Item { payload, peer: Some((to, is_connected)), .. })) => {
                    self.has_connections |= is_connected;
                    self.links.add(node, *to, payload.tone() == Tone::Request)
                }
                (StepKind::Write(_), _) => self.writing |= 1 << node.0,
                (StepKind::Set(_), Some(Item { payload, .. })) if payload.kind() == LATE_START => {
                    self.spawning |= 1 << node.0
                }
                (StepKind::Set(_), Some(Item { after, .. })) => {
                    self.note_wait(*after);
                    self.has_zero_wait |= *after == Span::ZERO;
                }
                (kind, _) if kind.is_event() => {
                    let time_use = step.node.time_use();
                    reads_clock |= depends_on_clock(&*step.node, needs_clock);
                    time_use.durations.iter().for_each(|micros| self.durations.insert(Span::micros(*micros)));
                    self.has_folded_retries |= step.node.has_folded_retry();
                    if let Some(program) = ProgramNode::of(&*step.node) {
                        self.uncovered = self.uncovered.or(Uncovered::of(program.system(), program.choices()));
                    }
                    self.limit = self.limit.take().or_else(|| step.node.limit().cloned());
                }
                _ => {}
            }
        }

        self.reads_clock |= reads_clock;
        reads_clock
    }

    pub fn note_wait(&mut self, wait: Span) {
        if wait > Span::ZERO && self.shortest_wait.is_none_or(|shortest| wait < shortest) {
            self.shortest_wait = Some(wait);
        }
    }
}

impl Space {
    pub fn new(scenario: Scenario, faults: FaultSpace, usual_burst: Span) -> Space {
        let topology = scenario.protocol.topology(&scenario.values);
        let has_custom_faults = !scenario.protocol.custom_faults().is_empty();
        let custom_faults = if has_custom_faults { every_custom_fault(&scenario, &topology) } else { Vec::new() };
        let links = Links::new(topology.nodes.len());
        let latencies = topology.links.iter().map(|link| link.latency).chain([topology.latency]);

        Space {
            latency: longest_median(latencies),
            fsync: longest_median(topology.nodes.iter().map(|node| node.fsync)),
            is_program: scenario.protocol.source().is_some(),
            scenario,
            topology,
            faults,
            retries_max: RETRIES_MIN,
            usual_burst,
            time: Time::Symbolic,
            links,
            cuts: Vec::new(),
            custom_faults,
            drifting: 0,
            jumping: 0,
        }
    }

    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.topology.nodes.len() as u8).map(NodeId)
    }

    pub fn is_program(&self) -> bool {
        self.is_program
    }

    /// Whether a property of a program has depended on a clock reading.
    pub fn has_timed_property(&self) -> bool {
        let first = self.topology.nodes.first().and_then(|spec| ProgramNode::of(&*spec.node));
        first.is_some_and(|node| node.system().has_timed_property())
    }

    /// The same for the order of IDs.
    pub(crate) fn uncovered_choice(&self) -> Option<Uncovered> {
        Uncovered::of(ProgramNode::of(&*self.topology.nodes.first()?.node)?.system(), &[])
    }

    pub fn cut(&self, index: u16) -> &Cut {
        &self.cuts[usize::from(index)]
    }

    /// Whether the partitions that the assumptions allow are too many to list.
    pub(crate) fn has_unlisted_cuts(&self) -> bool {
        let partitions = [FaultKind::Partition, FaultKind::OneWayPartition];
        self.topology.nodes.len() > ALL_SHAPES_NODES_MAX && partitions.iter().any(|kind| self.faults.has_kind(*kind))
    }

    /// Leaves out the faults and orders that cannot make a difference. The result holds only while no further link is observed.
    pub(crate) fn specialise(&mut self, seen: &Observations, faults: u8) {
        if seen.reads_clock {
            self.time = Time::Sampled(seen.durations.clone());
        }
        // Without clock readings, drift only moves timers. It costs a fault, so the searches with fewer faults have
        // already shown which nodes wait.
        self.drifting = if seen.reads_clock { 0 } else { seen.waiting | seen.expiring };
        let jumping =
            self.nodes().filter(|node| contains(self.drifting & seen.expiring, *node) && self.may_jump(*node));
        self.jumping = jumping.fold(0, |set, node| set | 1 << node.0);
        self.links = seen.links.clone();
        self.cuts = if faults > 0 { self.distinct_cuts() } else { Vec::new() };
    }

    fn may_jump(&self, node: NodeId) -> bool {
        self.faults.has_kind(FaultKind::ClockJump) && breach(&self.faults.assumptions, &clock_jump(node)).is_none()
    }

    /// Partitions that block the same observed links have the same runs, and the search starts again when it sees a new
    /// link. So one of each such class covers every partition that a link can express.
    fn distinct_cuts(&self) -> Vec<Cut> {
        let nodes: Vec<NodeId> = self.nodes().collect();
        let joined = |from| self.nodes().filter(|to| self.links.joins(from, *to)).fold(0, |set, to| set | 1 << to.0);
        let links: Vec<NodeSet> = self.nodes().map(joined).collect();

        let mut classes = BTreeSet::new();
        let is_distinct = |cut: &Cut| {
            let blocked: Vec<NodeSet> =
                cut.blocked.iter().zip(&links).map(|(blocked, links)| blocked & links).collect();
            // A budget can name the kind of a partition, or a node that it isolates, which an equivalent one may not share.
            let kind = self.faults.is_restricted.then_some(cut.is_one_way);
            let isolated = cut.sides.iter().filter(|side| side.len() == 1 && self.faults.budget.names_nodes());
            blocked.iter().any(|set| *set != 0) && classes.insert((blocked, kind, isolated.cloned().collect::<Sides>()))
        };

        let all = partitions::all_shapes(nodes.len())
            .into_iter()
            .map(|(sides, is_one_way)| Cut::new(sides, is_one_way, &nodes));
        all.filter(is_distinct).collect()
    }
}

/// Clocks stand still, which is sound while a program only stores and sends its readings.
fn depends_on_clock(node: &dyn Node, needs_clock: bool) -> bool {
    let reads_clock = node.time_use().reads_clock && needs_clock;
    let Some((node, report)) = ProgramNode::of(node).and_then(|it| Some((it, it.report.as_ref()?))) else {
        return reads_clock;
    };

    let is_redis = |node_index| node.system().component(node_index) == Some(Component::Redis);
    // Redis's deadlines are told from other values by being times.
    let stores_time = |(to, message): &(u8, Message)| {
        is_redis(*to) && matches!(&message.body, Body::Request { arguments, .. } if !arguments.times().is_empty())
    };
    if is_redis(node.me) {
        reads_clock
    } else {
        uses_time(node.system(), node.me, &node.process, report) || report.sends.iter().any(stores_time)
    }
}

fn longest_median(distributions: impl Iterator<Item = Distribution>) -> u32 {
    let longest = distributions.map(|distribution| distribution.sample(u64::MAX / 2).as_micros()).max();
    longest.unwrap_or(0).min(u32::MAX.into()) as u32
}
