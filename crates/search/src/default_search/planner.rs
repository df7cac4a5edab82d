//! Decides which list of faults runs next: single faults, then pairs, each derived from what earlier runs did.

use super::candidate::{Candidate, is_recovery};
use super::execution::{Execution, Setup};
use super::frontier::Frontier;
use super::injection::Target;
use super::sites::{Site, sites};
use super::source::Source;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{NodeId, StepKind};
use std::collections::BTreeSet;

/// What a second fault costs in rank if it hits a step that also occurs without the first.
const UNRELATED_PENALTY: u32 = 2;

/// Where and how long faults may be.
#[derive(Clone, Copy)]
pub(super) struct Scope {
    /// Faults are injected after this instant, or from the start.
    pub from: Option<Instant>,
    pub to: Instant,
    /// The longest pause or delay.
    pub longest: Span,
    /// Whether a fault may last longer than that by never ending.
    pub allows_permanent: bool,
    pub pairs: bool,
}

pub(super) struct Planner {
    pub scope: Scope,
    kinds: Vec<Source>,
    pub singles: Frontier,
    pub pairs: Frontier,
    /// The classes of steps in the scenario's own run.
    usual: BTreeSet<u64>,
    /// A pair is tried once for each kind and node of the first fault, and kind and site of the second.
    paired: BTreeSet<(Source, Option<NodeId>, u64)>,
}

impl Planner {
    pub fn new(setup: &Setup, base: &Execution, kinds: Vec<Source>, scope: Scope) -> Planner {
        let trace = base.trace();
        let first = scope.from.map_or(0, |from| trace.steps.partition_point(|step| step.at <= from));
        let sites = sites(trace, first, scope.to);
        let mut planner = Planner {
            scope,
            singles: Frontier::new(&kinds),
            pairs: Frontier::new(&kinds),
            kinds,
            usual: sites.iter().map(|site| site.class).collect(),
            paired: BTreeSet::new(),
        };
        let target = scope.target(setup, base, &sites);
        for kind in &planner.kinds {
            for (candidate, _) in target.faults(*kind) {
                if scope.from.is_none_or(|from| candidate.begins > from) {
                    planner.singles.push(candidate);
                }
            }
        }
        planner
    }

    /// Single faults come first, until `wants_pair` says that they have had their share.
    pub fn next(&mut self, wants_pair: bool) -> Option<Candidate> {
        let [first, second] =
            if wants_pair { [&mut self.pairs, &mut self.singles] } else { [&mut self.singles, &mut self.pairs] };
        first.pop().or_else(|| second.pop())
    }

    /// Derives further candidates from a run whose behaviour is new, and says whether it is.
    pub fn learn(&mut self, setup: &Setup, candidate: &Candidate, execution: &Execution) -> bool {
        let frontier = if candidate.is_pair { &mut self.pairs } else { &mut self.singles };
        if !frontier.record(candidate.kind, execution.steps(), execution.behaviour()) {
            return false;
        }
        let trace = execution.trace();
        let sites = sites(trace, first_affected_step(setup, candidate, execution), trace.end());
        if candidate.is_open {
            candidate.endings(&sites).into_iter().for_each(|ending| frontier.push(ending));
        }
        if !candidate.is_pair && self.scope.pairs {
            self.add_pairs(setup, candidate, execution, sites);
        }
        true
    }

    fn add_pairs(&mut self, setup: &Setup, first: &Candidate, execution: &Execution, mut sites: Vec<Site>) {
        let node = first.faults.first().and_then(|fault| fault.node().or(fault.message().map(|message| message.to)));
        sites.retain(|site| site.rank == 0 && self.paired.insert((first.kind, node, site.class)));
        let target = self.scope.target(setup, execution, &sites);
        for kind in self.kinds.iter().copied().filter(|kind| is_second(*kind)) {
            for (second, site) in target.faults(kind) {
                let penalty = if self.usual.contains(&site.class) { UNRELATED_PENALTY } else { 0 };
                self.pairs.push(second.after(first, penalty));
            }
        }
    }
}

impl Scope {
    fn target<'a>(self, setup: &'a Setup, execution: &'a Execution, sites: &'a [Site]) -> Target<'a> {
        Target {
            setup,
            trace: execution.trace(),
            sites,
            longest: self.longest,
            allows_permanent: self.allows_permanent,
        }
    }
}

/// The other kinds differ little from one of these as a second fault, or matter only if they come first.
fn is_second(source: Source) -> bool {
    use faultline_sim::fault_kind::FaultKind::*;
    matches!(source.kind, Crash | Drop | Delay | Pause | Partition | Duplicate | Intervention | PowerLoss)
}

/// The step after the one at which the candidate's last fault was injected.
fn first_affected_step(setup: &Setup, candidate: &Candidate, execution: &Execution) -> usize {
    let trace = execution.trace();
    let last = candidate.faults.iter().rposition(|fault| !is_recovery(fault)).unwrap_or(0);
    let injected = trace.steps.iter().position(|step| match step.kind {
        StepKind::Strike(index) => usize::from(index) == setup.scenario.faults.len() + last,
        StepKind::Send(index) => Some(trace.message(index).name) == candidate.faults[last].message(),
        _ => false,
    });
    injected.map_or(trace.steps.len(), |step| step + 1)
}
