//! The state shared by all walks, and each walk's random values.

use super::step::Cause;
use super::walk::Walk;
use faultline_check::Property;
use faultline_protocol::CustomFault;
use faultline_scenario::Scenario;
use faultline_scenario::assumed::in_force;
use faultline_sim::random::{draw, one_of};
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;

pub(super) struct Context {
    topology: Topology,
    pub seed: u64,
    pub nodes: Vec<NodeId>,
    /// The nodes that never lose power.
    pub reliable: Vec<NodeId>,
    /// The operations that can be requested of a node.
    pub requests: Vec<&'static CustomFault>,
}

impl Context {
    pub fn of(scenario: &Scenario) -> Context {
        let topology = scenario.protocol.topology(&scenario.values);
        let nodes = (0..topology.nodes.len() as u8).map(NodeId).collect();
        let reliable = in_force(scenario, &topology).reliable;
        let protocol = scenario.protocol;
        let requests = protocol.custom_faults().iter().filter(|custom| protocol.requests().contains(&custom.key));
        Context { topology, seed: scenario.seed, nodes, reliable, requests: requests.collect() }
    }

    /// A walk in the initial state.
    pub fn start(&self, properties: &[&'static Property]) -> Walk {
        Walk::new(&self.topology, self.seed, properties)
    }
}

/// Random values that depend only on the seed and the walk number.
pub(super) struct Draws {
    seed: u64,
    walk: u64,
    count: u64,
    /// Whether the walk, and every branch of it, may use operations with arguments.
    has_arguments: bool,
}

impl Draws {
    pub fn new(seed: u64, walk: u64, has_arguments: bool) -> Draws {
        Draws { seed, walk, count: 0, has_arguments }
    }

    /// An independent stream for part of this walk.
    pub fn branch(&mut self) -> Draws {
        self.count += 1;
        Draws { seed: draw(self.seed, "branch", &[self.walk]), walk: self.count, count: 0, ..*self }
    }

    /// An index below `of`.
    pub fn place(&mut self, purpose: &str, of: usize) -> usize {
        self.count += 1;
        one_of(draw(self.seed, purpose, &[self.walk, self.count]), of as u64) as usize
    }

    pub fn among<T: Copy>(&mut self, purpose: &str, choices: &[T]) -> T {
        choices[self.place(purpose, choices.len())]
    }

    /// True with this probability, in percent.
    pub fn chance(&mut self, purpose: &str, percent: u64) -> bool {
        percent > 0 && (self.place(purpose, 100) as u64) < percent
    }

    /// This walk's fixed weight for a kind of trigger.
    pub fn weight(&self, kind: &str) -> usize {
        [1, 3, 6][one_of(draw(self.seed, kind, &[self.walk]), 3) as usize]
    }

    /// Whether this walk uses an operation.
    pub fn uses(&self, request: &CustomFault) -> bool {
        request.arguments.is_empty() || self.has_arguments
    }

    /// The same request for every node, starting at a random one. The first that accepts it executes it.
    pub(crate) fn request_causes(&mut self, request: &CustomFault, nodes: &[NodeId]) -> Vec<Cause> {
        let first = self.place("who is asked", nodes.len());
        let arguments = request.arguments.iter().map(|argument| {
            let choices = argument.maximum - argument.minimum + 1;
            argument.minimum + self.place("argument", choices as usize) as u32
        });
        let arguments: Vec<u32> = arguments.collect();
        let cause_at = |node: &NodeId| Cause::Requested { node: *node, key: request.key, arguments: arguments.clone() };
        nodes[first..].iter().chain(&nodes[..first]).map(cause_at).collect()
    }
}
