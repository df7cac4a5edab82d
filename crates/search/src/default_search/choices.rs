//! The stage that changes what is unspecified, such as the order of a set: first in the scenario's own run, and then in
//! every run that has behaved in a new way.

use super::candidate::Candidate;
use super::execution::{Execution, Setup};
use super::planner::Scope;
use faultline_program::ProgramNode;
use faultline_sim::choice::{ChoiceKind, ChoicePoint, Pick, USUAL_LATENESS};
use faultline_sim::fault::Fault;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::NodeId;
use std::collections::{BTreeSet, VecDeque};

/// The most choices that it changes in one run.
const PICKS_MAX: usize = 3;
/// Of a line that a node runs again and again, it changes only this many choices.
const REPEATS_MAX: usize = 4;
/// The first options that it tries. It also tries the last, which reverses an order.
const OPTIONS_MAX: u64 = 6;
/// How many messages in a row can overtake a late task, before it waits as long as it may.
const OVERTAKERS: [u64; 3] = [1, 3, 5];
/// The most runs that wait with the same number of faults and picks.
const WAITING_MAX: usize = 4_096;

/// A choice in a run.
#[derive(Clone, Copy)]
pub(super) struct Occasion {
    pub node: NodeId,
    pub at: Instant,
    pub point: ChoicePoint,
    /// Among the node's choices of its kind.
    pub ordinal: u32,
}

#[derive(Default)]
pub(super) struct Choices {
    /// By their number of entries, so that the simplest come first.
    untried: Vec<VecDeque<Candidate>>,
    behaviours: BTreeSet<u64>,
}

impl Occasion {
    /// Whether a search may change it, and that can make a difference.
    pub fn is_open(&self, setup: &Setup, scope: Scope) -> bool {
        let program = ProgramNode::of(&*setup.topology.nodes[self.node.index()].node);
        let orders_ids = program.is_some_and(|program| program.system().line_ordering_ids().is_some());
        self.point.taken == 0
            && scope.from.is_none_or(|from| self.at > from)
            && (self.point.kind != ChoiceKind::IdOrder || orders_ids)
    }

    /// The faults of its run, and this option.
    pub fn candidate(&self, previous: Option<&Candidate>, option: u64) -> Candidate {
        let pick = Pick { kind: self.point.kind, ordinal: self.ordinal, option };
        let fault = Fault::Choose { node: self.node, pick };
        let ends = self.at + fault.lateness().unwrap_or(Span::ZERO);
        // Only a late start takes time, as a pause does.
        let candidate = Candidate::new(vec![fault], FaultKind::Pause.into(), self.at, ends);
        match previous {
            Some(previous) => candidate.after(previous, 0),
            None => candidate,
        }
    }

    fn options(&self, setup: &Setup, scope: Scope) -> Vec<u64> {
        if self.point.kind != ChoiceKind::TaskStart {
            let last = self.point.options - 1;
            return (1..last.min(OPTIONS_MAX)).chain([last]).collect();
        }

        let longest = setup.space.assumptions.pause_max.map_or(scope.longest, |pause| pause.min(scope.longest));
        let brief = OVERTAKERS.map(|count| setup.topology.base_latency.times(count + 1));
        let all = [USUAL_LATENESS.min(longest)].into_iter().chain(brief).chain([longest]);
        all.map(Span::as_micros).collect()
    }
}

impl Choices {
    pub fn has_more(&self) -> bool {
        self.untried.iter().any(|waiting| !waiting.is_empty())
    }

    /// Whether a run with one changed choice and no fault is left.
    pub(crate) fn has_singles(&self) -> bool {
        self.untried.get(1).is_some_and(|waiting| !waiting.is_empty())
    }

    pub fn next(&mut self) -> Option<Candidate> {
        self.untried.iter_mut().find_map(VecDeque::pop_front)
    }

    /// Plans the other options of a run's choices, if it has behaved in a new way. Returns whether it has.
    pub fn learn(&mut self, setup: &Setup, scope: Scope, candidate: Option<&Candidate>, run: &Execution) -> bool {
        let faults = candidate.map_or(&[][..], |candidate| &candidate.faults);
        let picks = faults.iter().filter(|fault| matches!(fault, Fault::Choose { .. })).count();
        if run.choices.is_empty() {
            return false;
        }

        // One changed order often shows only together with a second.
        let is_first = picks == 1 && faults.len() == 1;
        let is_new = self.behaviours.insert(run.behaviour());
        if !(is_new || is_first) || picks >= PICKS_MAX {
            return is_new;
        }

        if self.untried.len() <= faults.len() + 1 {
            self.untried.resize_with(faults.len() + 2, VecDeque::new);
        }
        let waiting = &mut self.untried[faults.len() + 1];
        let changed = run.choices.iter().rposition(|occasion| occasion.point.taken != 0).filter(|_| picks > 0);
        let later = &run.choices[changed.unwrap_or(0)..];
        for (position, occasion) in later.iter().enumerate() {
            let place = |it: &Occasion| (it.node, it.point.kind, it.point.line);
            let repeats = later[..position].iter().filter(|earlier| place(earlier) == place(occasion)).count();
            if repeats >= REPEATS_MAX || waiting.len() >= WAITING_MAX || !occasion.is_open(setup, scope) {
                continue;
            }
            let options = occasion.options(setup, scope).into_iter();
            let candidates = options.map(|option| occasion.candidate(candidate, option));
            waiting.extend(candidates.filter(|it| setup.space.contains(&it.faults)));
        }
        is_new
    }
}
