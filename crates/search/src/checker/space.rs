//! What all states of a model check share: the nodes, the faults on offer, and how time is represented.

use super::local::{Item, LocalStep};
use crate::budget::Budget;
use crate::model_check::every_custom_fault;
use faultline_check::state_space::CustomFaultCall;
use faultline_protocol::Assumptions;
use faultline_scenario::Scenario;
use faultline_scenario::durations::Durations;
use faultline_sim::network::NodeSet;
use faultline_sim::partitions::{self, Sides};
use faultline_sim::payload::Tone;
use faultline_sim::time::Span;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{NodeId, StepKind};
use faultline_text::Text;

pub(super) fn contains(set: NodeSet, node: NodeId) -> bool {
    set >> node.0 & 1 == 1
}

pub(super) struct Space {
    pub scenario: Scenario,
    pub topology: Topology,
    pub assumptions: Assumptions,
    pub budget: Budget,
    pub time: Time,
    /// Those that had been observed when the search with this many faults began.
    pub links: Links,
    /// One of each class of partitions that block the same links.
    pub cuts: Vec<Cut>,
    pub custom_faults: Vec<CustomFaultCall>,
    /// The nodes whose clock drift can matter.
    pub drifting: NodeSet,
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
    /// The first side.
    first: NodeSet,
}

/// What the transitions so far have shown about the design.
#[derive(Clone, Default)]
pub(super) struct Observations {
    pub links: Links,
    /// The nodes that have had a timer while time passed.
    pub waiting: NodeSet,
    pub reads_clock: bool,
    pub durations: Durations,
    /// The shortest positive timer, or time between two fixed deadlines of a run without faults.
    pub shortest_wait: Option<Span>,
    pub has_zero_wait: bool,
    pub has_folded_retries: bool,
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

    /// In either direction.
    pub fn joins(&self, one: NodeId, other: NodeId) -> bool {
        (self.messages[one.index()] >> other.0 | self.messages[other.index()] >> one.0) & 1 == 1
    }

    pub fn calls(&self, from: NodeId, to: NodeId) -> bool {
        self.requests[from.index()] >> to.0 & 1 == 1
    }
}

impl Cut {
    fn new(sides: Sides, is_one_way: bool) -> Cut {
        Cut { first: sides[0].iter().fold(0, |set, node| set | 1 << node.0), sides, is_one_way }
    }

    pub fn blocks(&self, from: NodeId, to: NodeId) -> bool {
        let is_from_first = contains(self.first, from);
        let is_to_first = contains(self.first, to);
        is_from_first != is_to_first && (is_from_first || !self.is_one_way)
    }
}

impl Observations {
    /// Takes in the steps of a node. Returns whether it has read a clock.
    pub fn learn(&mut self, node: NodeId, steps: &[LocalStep]) -> bool {
        let mut reads_clock = false;
        for step in steps {
            match (step.kind, &step.item) {
                (StepKind::Send(_), Some(Item { payload, peer: Some((to, _)), .. })) => {
                    self.links.add(node, *to, payload.tone() == Tone::Request)
                }
                (StepKind::Set(_), Some(Item { after, .. })) => {
                    self.note_wait(*after);
                    self.has_zero_wait |= *after == Span::ZERO;
                }
                (kind, _) if kind.is_event() => {
                    let time_use = step.node.time_use();
                    reads_clock |= time_use.reads_clock;
                    time_use.durations.iter().for_each(|micros| self.durations.insert(Span::micros(*micros)));
                    self.has_folded_retries |= step.node.has_folded_retry();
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
    pub fn new(scenario: Scenario, assumptions: Assumptions, budget: Budget) -> Space {
        let topology = scenario.protocol.topology(&scenario.values);
        let has_custom_faults = !scenario.protocol.interventions().is_empty();
        let custom_faults = if has_custom_faults { every_custom_fault(&scenario, &topology) } else { Vec::new() };
        let links = Links::new(topology.nodes.len());

        Space {
            is_program: scenario.protocol.source().is_some(),
            scenario,
            topology,
            assumptions,
            budget,
            time: Time::Symbolic,
            links,
            cuts: Vec::new(),
            custom_faults,
            drifting: 0,
        }
    }

    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.topology.nodes.len() as u8).map(NodeId)
    }

    pub fn is_program(&self) -> bool {
        self.is_program
    }

    pub fn cut(&self, index: u16) -> &Cut {
        &self.cuts[usize::from(index)]
    }

    /// Leaves out the faults and orders that cannot make a difference. The result holds only while no further link is observed.
    pub fn specialise(&mut self, seen: &Observations) {
        if seen.reads_clock {
            self.time = Time::Sampled(seen.durations.clone());
        }
        // Without clock readings, drift only moves timers. It costs a fault, so the searches with fewer faults have
        // already shown which nodes wait.
        self.drifting = if seen.reads_clock { 0 } else { seen.waiting };
        self.links = seen.links.clone();
        self.cuts = self.distinct_cuts();
    }

    /// Partitions that block the same observed links have the same runs, and the search starts again when it sees a new
    /// link. Only two-way splits of all nodes are listed, so a single broken link between two nodes that both reach a
    /// third is missed.
    fn distinct_cuts(&self) -> Vec<Cut> {
        let count = self.topology.nodes.len();
        let both_ways = partitions::both_ways(count).into_iter().map(|sides| Cut::new(sides, false));
        let one_way = partitions::one_way(count).into_iter().map(|sides| Cut::new(sides, true));
        let pairs = self.nodes().flat_map(|from| self.nodes().map(move |to| (from, to)));
        let links: Vec<_> = pairs.filter(|(from, to)| self.links.joins(*from, *to)).collect();

        let mut cuts = Vec::new();
        for cut in both_ways.chain(one_way) {
            let is_alike =
                |other: &Cut| links.iter().all(|(from, to)| other.blocks(*from, *to) == cut.blocks(*from, *to));
            // A budget can name the node that a partition isolates, which an equivalent one may not.
            if self.budget.names_nodes() || !cuts.iter().any(is_alike) {
                cuts.push(cut);
            }
        }
        cuts
    }
}
