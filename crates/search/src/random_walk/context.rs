//! The state shared by all walks, and each walk's random values.

use super::step::Cause;
use super::walk::Walk;
use faultline_check::Property;
use faultline_protocol::parameter::{Choice, Value};
use faultline_protocol::{CustomFault, ScenarioSpec};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Listed;
use faultline_sim::fault::Fault;
use faultline_sim::random::{draw, one_of};
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;

pub(super) struct Context {
    topology: Topology,
    pub seed: u64,
    pub nodes: Vec<NodeId>,
    /// The operations that can be requested of a node.
    pub requests: Vec<&'static CustomFault>,
}

impl Context {
    pub fn of(scenario: &Scenario) -> Context {
        let topology = scenario.protocol.topology(&scenario.values);
        let nodes = (0..topology.nodes.len() as u8).map(NodeId).collect();
        Context { topology, seed: scenario.seed, nodes, requests: requests(scenario) }
    }

    /// A walk in the initial state.
    pub fn start(&self, properties: &[&'static Property]) -> Walk {
        Walk::new(&self.topology, self.seed, properties)
    }
}

/// The deliberate mistakes that are switched on, each with its parameter's key.
pub(crate) fn mistakes(scenario: &Scenario) -> impl Iterator<Item = (&'static str, &'static Choice)> {
    let parameters = scenario.protocol.parameters().iter();
    let all = parameters.flat_map(|parameter| parameter.mistakes().map(|mistake| (parameter.key, mistake)));
    all.filter(|(key, mistake)| scenario.values.get(key) == Some(Value::Choice(mistake.key)))
}

/// The protocol's operations. With a deliberate mistake, only those that its scenarios use: a membership change fills a
/// slot just as a client command does, and would look like part of the mistake.
///
/// This is a hint from the known counterexample. It misses a violation that needs another operation.
fn requests(scenario: &Scenario) -> Vec<&'static CustomFault> {
    let protocol = scenario.protocol;
    let demonstrates =
        |entry: &&ScenarioSpec| mistakes(scenario).any(|(key, choice)| entry.parameters.contains(&(key, choice.key)));
    let examples = protocol.entries().iter().filter(demonstrates).map(|entry| Listed { protocol, entry }.scenario());
    let examples: Vec<Scenario> = examples.collect();

    let is_offered = |request: &&CustomFault| {
        let uses_request = |fault: &Fault| matches!(fault, Fault::Intervention { key, .. } if *key == request.key);
        let is_wanted = examples.is_empty() || examples.iter().any(|scenario| scenario.faults.iter().any(uses_request));
        is_wanted && protocol.requests().contains(&request.key)
    };
    protocol.interventions().iter().filter(is_offered).collect()
}

/// Random values that depend only on the seed and the walk number.
pub(super) struct Draws {
    seed: u64,
    walk: u64,
    count: u64,
}

impl Draws {
    pub fn new(seed: u64, walk: u64) -> Draws {
        Draws { seed, walk, count: 0 }
    }

    /// An independent stream for part of this walk.
    pub fn branch(&mut self) -> Draws {
        self.count += 1;
        Draws::new(draw(self.seed, "branch", &[self.walk]), self.count)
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

    /// The same request for every node, starting at a random one. The first that accepts it executes it.
    pub fn request_causes(&mut self, request: &CustomFault, nodes: &[NodeId]) -> Vec<Cause> {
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
