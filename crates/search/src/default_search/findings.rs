//! What the search knows about each property so far.

use super::execution::{Execution, Setup};
use super::planner::Scope;
use super::reasons::{Excluded, repaired};
use super::simplification::simplified;
use crate::Outage;
use crate::checker::Checker;
use crate::counterexample::{Found, NUDGES, Trial};
use crate::downtime::DowntimeLimit;
use crate::fault_injection::SearchParameters;
use crate::threshold::shortened;
use faultline_check::{Property, PropertyKind};
use faultline_scenario::Scenario;
use faultline_scenario::assumptions::{Breach, breach};
use faultline_scenario::program::{self, NO_ERRORS};
use faultline_scenario::window::plain;
use faultline_sim::fault::{FAULTS_MAX, Fault};
use faultline_sim::time::{Instant, Span, TIME_MAX_MICROS};
use faultline_sim::trace::Ending;
use faultline_text::Text;

/// A cycle check hashes the whole state at every instant, and counts as this many runs.
const CYCLE_CHECK_RUNS: u64 = 4;
/// Retiming rarely saves more faults than this.
const EXCESS_MAX: u8 = 3;

#[derive(Default)]
pub(super) struct Finding {
    /// Inside the assumptions.
    pub counterexample: Option<Found>,
    /// Whether it has more faults or actions than a [default](super::defaults) allows.
    pub exceeds_default: bool,
    /// How long that counterexample's faults must last, or the evidence that its run is stuck.
    pub threshold: Option<Text>,
    /// The search goes on for one inside them, and for one that breaks fewer of them.
    pub beyond: Option<Excluded>,
    /// One that only has more faults than assumed.
    pub with_more_faults: Option<Excluded>,
    /// For a liveness property: the fewest faults of a run that ended with it pending, which neither proves nor refutes it.
    pub pending_with: Option<u8>,
    /// The faults of the first such run.
    pub pending_example: Vec<Fault>,
    /// For a reachability property.
    pub is_reached: bool,
    /// The limit of the interpreter that kept it from being evaluated.
    pub limit: Option<Text>,
}

/// In the order of the search's properties.
pub(super) struct Findings(pub Vec<Finding>);

impl Finding {
    pub fn is_settled(&self) -> bool {
        self.counterexample.is_some() || self.is_reached
    }

    /// Whether a run violates it with faults of the assumed kinds, however many.
    pub fn is_refuted(&self) -> bool {
        self.counterexample.is_some()
            || self.with_more_faults.is_some()
            || self.beyond.as_ref().is_some_and(Excluded::has_only_more_faults)
    }

    /// Whether a violation with this many breaches would be news.
    fn wants(&self, breaches: usize) -> bool {
        breaches == 0 || self.beyond.as_ref().is_none_or(|known| breaches < known.breaches.len())
    }

    /// Whether the scenario violates it without a further fault.
    pub fn is_violated_already(&self) -> bool {
        self.counterexample.as_ref().is_some_and(|found| found.added.is_empty() && !found.is_order_only())
    }
}

impl Findings {
    /// Which properties a run inside the assumptions still has to check.
    pub fn unsettled(&self) -> Vec<bool> {
        self.0.iter().map(|finding| !finding.is_settled()).collect()
    }

    /// The same for a run beyond them.
    pub(crate) fn unsettled_beyond(&self, setup: &Setup) -> Vec<bool> {
        let is_open = |(property, finding): (&&Property, &Finding)| {
            property.kind != PropertyKind::Sometimes && finding.counterexample.is_none() && finding.wants(1)
        };
        setup.properties.iter().zip(&self.0).map(is_open).collect()
    }

    /// Whether the question has its answer: the headline property is violated, or, if it was already, the worst other one.
    /// A search that `keeps_going` needs a violation of each.
    pub(crate) fn are_enough(&self, setup: &Setup, keeps_going: bool) -> bool {
        let all =
            || setup.properties.iter().zip(&self.0).filter(|(property, _)| property.kind != PropertyKind::Sometimes);

        // A program that stops with an error in its own run is not worth searching.
        if all().any(|(property, finding)| property.id == NO_ERRORS && finding.is_violated_already()) {
            return true;
        }
        if keeps_going {
            return all().all(|(_, finding)| finding.counterexample.is_some());
        }

        let others = || all().filter(|(_, finding)| !finding.is_violated_already());
        let has_data = others().any(|(property, _)| setup.is_about_data(property));
        if self.0[0].is_violated_already() && others().any(|(property, _)| property.id != NO_ERRORS) {
            return others()
                .any(|(property, it)| it.counterexample.is_some() && (setup.is_about_data(property) || !has_data));
        }
        self.0[0].counterexample.is_some()
    }

    /// Confirms and shrinks what a run violates. Returns the steps that this cost beyond the run's own.
    pub fn examine(&mut self, setup: &Setup, scope: Scope, added: &[Fault], run: &Execution, is_new: bool) -> u64 {
        self.confirm_violations(setup, scope, added, run);

        if setup.space.breach(added).is_none() && run.long_downtime(run.trace().end()).is_none() {
            run.reached.iter().for_each(|index| self.0[*index].is_reached = true);
            run.limits.iter().for_each(|(index, limit)| self.0[*index].limit = Some(limit.clone()));
        }

        // Looking for a cycle is costly, so it is skipped for a known behaviour. The property then counts as not
        // checked, unless the model checker decides it.
        let is_decidable = run.ending == Ending::Quiescent || run.has_cycle || (run.may_cycle && is_new);
        let mut steps = 0;
        for index in run.pending.iter().copied().filter(|_| is_decidable && !run.ending.is_limit()) {
            if self.confirm(setup, scope, added, run, index, run.trace().end()) {
                steps += run.steps() * CYCLE_CHECK_RUNS;
            }
        }

        steps
    }

    /// Confirms and shrinks the safety properties' violations.
    pub(crate) fn confirm_violations(&mut self, setup: &Setup, scope: Scope, added: &[Fault], run: &Execution) {
        for (index, at) in &run.violated {
            self.confirm(setup, scope, added, run, *index, *at);
        }
    }

    /// Records the liveness properties that a run inside the assumptions has left undecided.
    pub(crate) fn note_pending(&mut self, setup: &Setup, added: &[Fault], run: &Execution) {
        if run.ending.is_limit() || run.unended.is_some() {
            return;
        }

        let faults = setup.space.count(added);
        for index in run.pending.iter().copied() {
            let finding = &mut self.0[index];
            if finding.pending_with.is_none_or(|fewest| faults < fewest) {
                finding.pending_with = Some(faults);
                finding.pending_example = added.to_vec();
            }
        }
    }

    /// Tries the faults that the abstraction suggests. Returns whether they violate the property, and break no assumption
    /// but that on their number.
    pub fn replay(&mut self, setup: &Setup, scope: Scope, index: usize, faults: &[Fault], at: Instant) -> bool {
        let fits = faults.len() <= FAULTS_MAX && at.as_micros() < TIME_MAX_MICROS / 2;
        let shrunk =
            |faults: &[Fault]| trial(setup, scope, at, false).minimised(faults.to_vec(), setup.properties[index]);
        let found = fits.then(|| shrunk(faults)).flatten().filter(|found| setup.space.is_chosen(&found.added));
        let Some(found) = found else { return false };

        if matches!(setup.breaches_of(&found)[..], [] | [Breach::TooManyFaults(_)]) || setup.looks_beyond {
            self.note(setup, scope, index, found);
        }
        self.0[index].is_refuted()
    }

    /// Returns whether it has tried, which it does not if it knows as good a violation.
    fn confirm(
        &mut self,
        setup: &Setup,
        scope: Scope,
        added: &[Fault],
        run: &Execution,
        index: usize,
        at: Instant,
    ) -> bool {
        let property = setup.properties[index];
        let breaches = setup.breaches_in(added, run, property, at);
        if !self.0[index].wants(breaches.len()) {
            return false;
        }

        let mut trial = trial(setup, scope, at, breaches.is_empty());
        if run.unended.is_none() {
            let assumptions = &setup.space.assumptions;
            trial = trial.after_recovery(assumptions.stops).restarting_within(DowntimeLimit::of(assumptions));
        }
        match trial.minimised(added.to_vec(), property) {
            Some(found) if breaches.is_empty() => self.accept(setup, scope, index, found),
            Some(found) => {
                if let Some(excluded) = self.classify(setup, scope, index, found) {
                    self.exclude(index, excluded);
                }
            }
            None => {}
        }
        true
    }

    /// Takes over what a model checker has found so far.
    pub fn adopt(&mut self, setup: &Setup, scope: Scope, checker: &Checker) {
        for (index, conclusion) in checker.results().iter().enumerate() {
            self.0[index].is_reached |= conclusion.is_reached;
            if let Some(found) = &conclusion.counterexample
                && self.0[index].counterexample.is_none()
            {
                self.accept(setup, scope, index, found.clone());
            }
        }
    }

    /// Records a counterexample from a stage that does not count its faults.
    pub fn note(&mut self, setup: &Setup, scope: Scope, index: usize, found: Found) {
        match self.classify(setup, scope, index, found) {
            Some(excluded) if excluded.has_only_more_faults() => {
                self.0[index].with_more_faults.get_or_insert(excluded);
            }
            Some(excluded) => self.exclude(index, excluded),
            None => {}
        }
    }

    /// Accepts a counterexample if it can do without its breaches. Otherwise it returns it with those that it needs.
    fn classify(&mut self, setup: &Setup, scope: Scope, index: usize, found: Found) -> Option<Excluded> {
        let mut found = repaired(setup, scope, found);
        let mut threshold = None;
        // The threshold may be far above the assumed limit, or below it.
        if setup.breaches_of(&found).iter().any(|it| matches!(it, Breach::LongPause(_) | Breach::LongDelay(_))) {
            (found, threshold) = shorten(setup, scope, found, false);
        }

        let breaches = setup.breaches_of(&found);
        let inside = match breaches[..] {
            [] => Some(found.clone()),
            [Breach::TooManyFaults(_)] => with_assumed_faults(setup, scope, &found),
            _ => None,
        };
        let exceeds_default = inside.is_none()
            && matches!(breaches[..], [Breach::TooManyFaults(_)])
            && setup.has_only_more_actions(&found);
        if inside.is_none() && !exceeds_default {
            return Some(Excluded { found, breaches, threshold });
        }

        self.accept(setup, scope, index, inside.unwrap_or(found));
        self.0[index].exceeds_default = exceeds_default;
        None
    }

    fn exclude(&mut self, index: usize, excluded: Excluded) {
        if self.0[index].wants(excluded.breaches.len()) {
            self.0[index].beyond = Some(excluded);
        }
    }

    /// Records a counterexample inside the assumptions, with its faults as plain and as short as they can be.
    pub fn accept(&mut self, setup: &Setup, scope: Scope, index: usize, mut found: Found) {
        let is_unrestricted = scope.allows_permanent && scope.from.is_none();
        if is_unrestricted && setup.scenario.protocol.id() == program::ID && !found.is_order_only() {
            found = simplified(&trial(setup, scope, found.instant, true), &setup.space, scope.to, found);
        }

        let (found, threshold) = shorten(setup, scope, found, true);
        self.0[index].counterexample = Some(found);
        self.0[index].threshold = threshold;
    }
}

/// The same violation inside the assumptions, if other timings make enough of its faults redundant.
fn with_assumed_faults(setup: &Setup, scope: Scope, found: &Found) -> Option<Found> {
    let excess = setup.space.count(&found.added).saturating_sub(setup.space.budget.in_all());
    if excess > EXCESS_MAX || found.is_order_only() {
        return None;
    }

    let trial = trial(setup, scope, found.instant + NUDGES[NUDGES.len() - 1], true);
    let fewer = std::iter::successors(Some(found.added.clone()), |faults| trial.without_one(faults, found.property));
    let faults = fewer.skip(1).find(|faults| setup.space.contains(faults))?;
    trial.minimised(faults, found.property).filter(|found| setup.breaches_of(found).is_empty())
}

/// The counterexample with its faults as short as they can be, and the sentence about their thresholds.
fn shorten(setup: &Setup, scope: Scope, found: Found, is_inside: bool) -> (Found, Option<Text>) {
    // A search for outages of one length is about that length.
    if !scope.allows_permanent || found.is_order_only() {
        return (found, None);
    }
    let is_fixed = |fault: &Fault| setup.space.is_postponement(fault);
    shortened(&trial(setup, scope, found.instant, is_inside), found, scope.longest, &is_fixed)
}

/// What shrinks a violation at an instant, inside the assumptions or beyond them.
pub(super) fn trial(setup: &Setup, scope: Scope, at: Instant, is_inside: bool) -> Trial {
    // Rounding a fault's times may move the violation a little later.
    let until = plain(Span::micros(at.as_micros() / 4 * 5 + 4)).max(setup.scenario.until);
    let scenario = Scenario { until, ..setup.scenario.clone() };
    let parameters = SearchParameters { from: scope.from, to: Some(scope.to), ..SearchParameters::of(scenario) };

    let fits = move |outage: Outage| scope.allows_permanent || outage.longest <= scope.longest;
    let space = setup.space.clone();
    let is_allowed = move |faults: &[Fault]| {
        let is_within = || faults.iter().all(|fault| breach(&space.assumptions, fault).is_none());
        let mut outages = faults.iter().filter(|fault| !space.is_postponement(fault)).filter_map(Outage::of);
        outages.all(fits) && (!is_inside || is_within())
    };

    let trial = Trial::new(&parameters, setup.topology.clone()).allowing(is_allowed);
    let assumptions = &setup.space.assumptions;
    if is_inside {
        trial.after_recovery(assumptions.stops).restarting_within(DowntimeLimit::of(assumptions))
    } else {
        trial
    }
}
