//! Runs of a program with far more actions than its proofs have.
//!
//! Authors write their real limits, such as 20 uploads, which three actions cannot reach. These runs either violate the invariant,
//! or show that its counter [would have gone on](super::evidence).

use super::execution::Setup;
use super::findings::Findings;
use super::long_runs::own_copy;
use super::planner::Scope;
use super::timed_runs::RUN_OVERHEAD_STEPS;
use faultline_check::PropertyKind;
use faultline_program::{ProgramNode, System};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::time::{Instant, Span};
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;

/// The numbers of actions, each with the time between two. A node has room for 32 tasks.
const LOADS: [(u64, Span); 7] =
    [(8, GAP), (8, Span::ZERO), (16, GAP), (16, Span::ZERO), (30, GAP), (30, Span::ZERO), (64, GAP)];
/// Enough for most requests to finish. The first action waits as long.
const GAP: Span = Span::millis(100);
/// A run goes on for this long after its last action.
const AFTERMATH: Span = Span::millis(10_000);
/// No further run starts after one part in this many of the budget.
const SHARE: u64 = 8;

type Action = (NodeId, &'static str);

#[derive(Default)]
pub(super) struct Load {
    /// Each action alone, and all in turn.
    mixes: Vec<Vec<Action>>,
    runs: usize,
    /// What properties see here stays apart from what they see within the bounds.
    copy: Option<Topology>,
    steps_max: u64,
    pub steps: u64,
}

impl Load {
    pub fn new(setup: &Setup, steps_max: u64) -> Load {
        let mut actions = Vec::new();
        for custom in setup.scenario.protocol.custom_faults().iter().filter(|it| setup.space.is_action(it.key)) {
            let nodes = setup.injector.nodes().filter(|node| (custom.applies)(*node, &setup.topology));
            actions.extend(nodes.map(|node| (node, custom.key)));
        }

        let mut mixes: Vec<Vec<Action>> = actions.iter().map(|action| vec![*action]).collect();
        if actions.len() > 1 {
            mixes.push(actions);
        }
        Load { mixes, steps_max: steps_max / SHARE, ..Load::default() }
    }

    pub fn has_more(&self) -> bool {
        self.runs < self.mixes.len() * LOADS.len() && self.steps < self.steps_max
    }

    /// The copy of the program that these runs have used.
    pub fn system(&self) -> Option<&System> {
        Some(ProgramNode::of(&*self.copy.as_ref()?.nodes.first()?.node)?.system())
    }

    /// `open` has the properties that are neither settled nor verified.
    pub fn advance(&mut self, setup: &Setup, scope: Scope, findings: &mut Findings, open: &[bool]) {
        let (count, gap) = LOADS[self.runs / self.mixes.len()];
        let mix = &self.mixes[self.runs % self.mixes.len()];
        self.runs += 1;

        let at = |number| Instant::START + GAP + gap.times(number);
        let action = |(number, &(node, key)): (u64, &Action)| Fault::CustomFault {
            node,
            injection_point: InjectionPoint::At(at(number)),
            key,
            arguments: Vec::new(),
        };
        let faults: Vec<Fault> = (0..count).zip(mix.iter().cycle()).map(action).collect();

        // A backlog may take any time to drain, so liveness is left out.
        let properties = setup.properties.iter().zip(open);
        let watched: Vec<bool> = properties.map(|(it, is_open)| *is_open && it.kind == PropertyKind::Always).collect();
        let copy = self.copy.get_or_insert_with(|| own_copy(&setup.topology).unwrap_or_else(|| setup.topology.clone()));
        let run = setup.execute_within(copy, setup.limits, &faults, at(count) + AFTERMATH, &watched, None);
        self.steps += RUN_OVERHEAD_STEPS + run.steps();

        for (index, instant) in run.violated {
            if findings.0[index].with_more_faults.is_none() || setup.defaults.has_actions() {
                findings.replay(setup, scope, index, &faults, instant);
            }
        }
    }
}
