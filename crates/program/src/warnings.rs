//! The warnings of a user's program, as the searches and the editor report them.
//!
//! In the source (`crates/lang/src/lint`):
//!
//! - a property that returns a tuple, a string or a comprehension, or stops at a loop's first element;
//! - a comparison with only one outcome; a string or a `where` column that nothing produces;
//! - a statement that has no effect or cannot be reached; a definition that nothing uses, such as a misspelled `main`;
//! - a local that was meant to be a field; a field that hides `name`, `number` or `peers`;
//! - the result of a call with `wait=False`; an option that `Database` does not have.
//!
//! In any run: a positional argument that lands on a component's switch, such as `nx`, and is no boolean.
//!
//! In 16 runs without faults: a task that ends because a call raised, with no caller to tell; a `@sometimes` property
//! that is true from the start.
//!
//! After a search: a comparison of types that cannot be equal; SQL that is not modelled; a property that never returns
//! a boolean, or whose inputs no run changes. A property that only forbids something, such as
//! `return not bank.is_overdrawn`, may keep its inputs if a method that ran can set them. Also a lookup that never finds
//! anything, and a property that a crash satisfies by erasing its evidence (`crates/lang/src/evidence`).

use crate::names;
use crate::node::ProgramNode;
use faultline_lang::{Error, Location, Module, Uncaught};
use faultline_protocol::Warning;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::node::Node;
use faultline_sim::random::Distribution;
use faultline_sim::recorder::Recorder;
use faultline_sim::time::{Instant, Span, TICK};
use faultline_sim::topology::Topology;
use faultline_sim::trace::{NodeId, Step};
use faultline_text::say;
use std::sync::Arc;

/// The editor repeats these runs after every change, so they are short. All but the first have random latencies.
const RUNS: u64 = 16;
const EVENTS_MAX: u32 = 2_000;
const RANDOM_EVENTS_MAX: u32 = 150;

pub fn of(module: &Module, Error { at: Location { line, column, length }, message, .. }: Error) -> Warning {
    let property = module.property_at(line).map(|property| names::key(&property.name).to_owned());
    Warning { line, column, length, message, property }
}

/// The properties that a crash of one of these nodes has satisfied, in all runs of this topology so far.
pub fn erased_evidence(topology: &Topology, can_crash: &dyn Fn(NodeId) -> bool) -> Vec<Warning> {
    let Some(system) = ProgramNode::of(&*topology.nodes[0].node).map(ProgramNode::system) else { return Vec::new() };
    system.erased_evidence(&|node| can_crash(NodeId(node))).into_iter().map(|it| of(&system.module, it)).collect()
}

/// The tasks that end with an exception that nobody sees, in a few interleavings without faults.
pub(crate) fn dying_tasks(topology: &Topology, until: Span) -> Vec<Warning> {
    let latency = Distribution::Uniform { from: TICK, to: topology.base_latency };
    let random = Topology { latency, ..topology.clone() };
    let mut deaths = Crashes(Vec::new());
    for seed in 0..RUNS {
        let (topology, events_max) = if seed == 0 { (topology, EVENTS_MAX) } else { (&random, RANDOM_EVENTS_MAX) };
        let limits = Limits { events_max, ..Limits::default() };
        let mut driver = Driver::new(topology, seed, &[], Instant::START + until, limits).without_digest();
        while driver.advance(&mut deaths).is_none() {}
    }
    deaths.0
}

struct Crashes(Vec<Warning>);

impl Recorder for Crashes {
    fn step(&mut self, step: Step, nodes: &[Arc<dyn Node>]) {
        let Some(node) = ProgramNode::of(&*nodes[step.node.index()]) else { return };
        let uncaught = node.report.as_ref().and_then(|report| report.uncaught.as_ref());
        if let Some(Uncaught { method, exception, unnoticed_at: Some(line) }) = uncaught
            && self.0.iter().all(|known| known.line != *line)
        {
            let name = &node.system().names[usize::from(node.me)];
            let method = node.system().module.name(*method);
            let message = say!(
                "Even without a fault, {exception} here can end {name}.{method}(), so the rest of it is not checked. Fix the cause, or catch it.",
                "即使没有故障，这里抛出的 {exception} 也可能让 {name}.{method}() 提前结束，其余代码得不到检查。请排除原因，或捕获该异常。"
            );
            self.0.push(Warning { line: *line, column: 0, length: 0, message, property: None });
        }
    }
}
