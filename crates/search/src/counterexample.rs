//! Counterexamples and their shrinking: redundant faults are removed, instants become named events, and times are
//! rounded.

use crate::bursts::{longest_burst, reordering_max};
use crate::cycles::{self, CycleDetector};
use crate::downtime::DowntimeLimit;
use crate::fault_injection::SearchParameters;
use crate::watch::{Record, Tape, Watch};
use faultline_check::{Property, PropertyKind, Verdict};
use faultline_scenario::Scenario;
use faultline_scenario::assumptions::Breach;
use faultline_scenario::link::{Link, Position};
use faultline_scenario::run::{Digest, Run};
use faultline_scenario::window::long_enough;
use faultline_sim::disk::STALL;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::Anchor;
use faultline_sim::partitions;
use faultline_sim::recorder::Status;
use faultline_sim::time::{Instant, Span, TIME_MAX_MICROS};
use faultline_sim::topology::Topology;
use faultline_sim::trace::{Ending, EventIndex, FaultIndex, NodeId, Trace};
use faultline_text::{Text, say};
use std::sync::OnceLock;

/// A minimal counterexample.
#[derive(Clone)]
pub struct Found {
    pub property: &'static Property,
    /// The original scenario, with the added faults appended to its own.
    pub scenario: Scenario,
    /// The added faults; empty if the scenario violates the property by itself.
    pub added: Vec<Fault>,
    /// When the first added fault was injected.
    pub begins: Option<Instant>,
    /// The violating event.
    pub at: EventIndex,
    pub instant: Instant,
    /// The same event, as a link names it.
    position: Position,
    pub why: Text,
    pub line: Option<u16>,
    pub digest: Digest,
}

impl Found {
    /// The counterexample in a run whose last faults are `added`, if it violates the property. A liveness property that
    /// is pending at the end counts as violated.
    pub(crate) fn of(run: Run, property: &'static Property, added: Vec<Fault>) -> Option<Found> {
        let result = run.verdicts.iter().find(|result| result.property.id == property.id)?;
        let line = result.line;
        let (at, why) = match result.verdict.clone() {
            Verdict::Violated { at, why } => (at, why),
            Verdict::NotYet { why } => (run.len().saturating_sub(1), why),
            _ => return None,
        };

        let instant = run.trace.event(at).at;
        let triggered = run.trace.injected.iter().skip(run.scenario.faults.len() - added.len()).flatten();
        let begins = triggered.min().map(|step| run.trace.steps[*step as usize].at);

        let position = Position::of(&run.trace, at);
        Some(Found {
            property,
            added,
            begins,
            at,
            instant,
            position,
            why,
            line,
            digest: run.digest,
            scenario: run.scenario,
        })
    }

    /// Whether it is an untimed interleaving.
    pub fn is_order_only(&self) -> bool {
        self.scenario.schedule.is_some()
    }

    /// Its link, paused at the violation.
    pub fn link(&self) -> Link {
        Link { at: Some(self.position), digest: Some(self.digest.short()), ..Link::of(self.scenario.clone()) }
    }
}

/// Rounding units in microseconds, coarsest first.
const UNITS_MICROS: [u64; 9] = [60_000_000, 10_000_000, 1_000_000, 100_000, 10_000, 1_000, 500, 100, 10];

/// How much later or longer a fault may become, to make up for one that is removed.
pub(crate) const NUDGES: [Span; 3] = [Span::millis(10), Span::millis(100), Span::seconds(1)];

/// Replays and shrinks fault lists.
pub(crate) struct Trial {
    scenario: Scenario,
    topology: Topology,
    from: Option<Instant>,
    /// The original run's window, in which a counterexample is shown if it fits.
    window: Span,
    /// Whether a liveness property that is pending at the end counts as violated.
    never: bool,
    is_allowed: Box<Filter>,
    /// If set, a liveness violation counts only once the added faults have ended, but for this many crashes.
    stops: Option<u8>,
    downtime: Option<DowntimeLimit>,
    /// The scenario's longest burst, once it is needed.
    burst: OnceLock<Span>,
}

/// Whether shrinking may use a list of faults.
type Filter = dyn Fn(&[Fault]) -> bool + Send + Sync;

impl Trial {
    pub fn new(parameters: &SearchParameters, topology: Topology) -> Trial {
        let window = parameters.to.map_or(parameters.scenario.until, |to| to.since(Instant::START));
        Trial {
            scenario: parameters.scenario.clone(),
            topology,
            from: parameters.from,
            window,
            never: false,
            is_allowed: Box::new(|_| true),
            stops: None,
            downtime: None,
            burst: OnceLock::new(),
        }
    }

    /// Counts a pending liveness property as violated, for callers that have already found a cycle.
    pub(crate) fn content_with_never(self, never: bool) -> Trial {
        Trial { never, ..self }
    }

    /// Shrinks only within the lists of faults that pass this filter.
    pub(crate) fn allowing(self, is_allowed: impl Fn(&[Fault]) -> bool + Send + Sync + 'static) -> Trial {
        Trial { is_allowed: Box::new(is_allowed), ..self }
    }

    /// Checks liveness only in runs whose added faults end, except that this many nodes may stay down.
    pub(crate) fn after_recovery(self, stops: u8) -> Trial {
        Trial { stops: Some(stops), ..self }
    }

    /// Counts a violation only if no added crash has exceeded this limit before it.
    pub(crate) fn restarting_within(self, downtime: Option<DowntimeLimit>) -> Trial {
        Trial { downtime, ..self }
    }

    pub fn topology(&self) -> &Topology {
        &self.topology
    }

    pub fn until(&self) -> Instant {
        Instant::START + self.scenario.until
    }

    /// Whether adding these faults to the scenario violates the property.
    pub fn violates(&self, added: &[Fault], property: &'static Property) -> bool {
        if !(self.is_allowed)(added) {
            return false;
        }
        let faults = [&self.scenario.faults[..], added].concat();
        let mut driver = Driver::new(&self.topology, self.scenario.seed, &faults, self.until(), Limits::default())
            .without_digest()
            .following(self.scenario.schedule.clone(), &self.topology);

        let mut record = Record::default();
        let mut watch = Watch::new(&[property]);
        let mut broken = Vec::new();
        let may_cycle = property.kind == PropertyKind::Eventually;
        let mut cycles = CycleDetector::default();
        let kept_until = |trace: &Trace| self.downtime?.kept_until(trace, &faults, self.scenario.faults.len());
        let reordering_max = self.reordering_max(added);
        let since = loop {
            let latest = reordering_max.and_then(|longest| Some(driver.choices().first()?.due + longest));
            let mut tape = Tape { record: &mut record, watch: &mut watch, broken: &mut broken };
            let ending = driver.advance(&mut tape);
            if latest.is_some_and(|latest| driver.now() > latest) {
                return false;
            }
            if !broken.is_empty() {
                return kept_until(record.trace()).is_none_or(|last| driver.now() <= last);
            }

            match ending {
                Some(Ending::Quiescent) => break usize::MAX,
                // The property may also keep becoming false again.
                Some(ending) if self.never && ending != Ending::NodeLimit => {
                    let late = Instant::from_micros(driver.now().as_micros() / 4 * 3);
                    break record.trace().steps.partition_point(|step| step.at <= late);
                }
                Some(_) => return false,
                None => {}
            }

            // Without random values or pending faults, a repeated state means that the run loops forever.
            if may_cycle
                && cycles::can_repeat(&driver)
                && cycles::is_between_instants(&driver)
                && let Some(since) = cycles.again(cycles::shape(&driver, &watch), record.steps())
            {
                break since;
            }
        };

        let has_recovered = self.stops.is_none_or(|stops| unended(&driver, added, stops).is_none())
            && kept_until(record.trace()).is_none();
        has_recovered && watch.limits().next().is_none() && !watch.pending_since(since).is_empty()
    }

    /// An added [`Fault::First`] counts as no fault, so shrinking must not turn it into a long stall. The scenario's own may
    /// be one.
    fn reordering_max(&self, added: &[Fault]) -> Option<Span> {
        let reorders = |faults: &[Fault]| faults.iter().any(|fault| matches!(fault, Fault::First { .. }));
        let is_limited = reorders(added) && !reorders(&self.scenario.faults);
        is_limited.then(|| reordering_max(*self.burst.get_or_init(|| longest_burst(&self.scenario))))
    }

    /// The shrunk counterexample; `None` if these faults do not violate the property.
    pub(crate) fn minimised(&self, added: Vec<Fault>, property: &'static Property) -> Option<Found> {
        if !self.violates(&added, property) {
            return None;
        }

        let mut best = added;
        self.remove_redundant(&mut best, property);
        for index in 0..best.len() {
            self.simplify_partition(&mut best, index, property);
            self.anchor_to_event(&mut best, index, property);
            self.round(&mut best, index, property);
        }

        // Moving a fault can make another one redundant.
        self.remove_redundant(&mut best, property);
        self.shown(best, property)
    }

    /// The same for a run that is longer by this much.
    pub fn prolonged(&self, by: Span) -> Trial {
        let until = Span::micros((self.scenario.until + by).as_micros().min(TIME_MAX_MICROS));
        let scenario = Scenario { until, ..self.scenario.clone() };
        let topology = self.topology.clone();
        Trial { scenario, topology, is_allowed: Box::new(|_| true), downtime: None, burst: self.burst.clone(), ..*self }
    }

    /// The counterexample with faults that are known to violate the property.
    pub fn shown(&self, best: Vec<Fault>, property: &'static Property) -> Option<Found> {
        let scenario = Scenario { faults: [&self.scenario.faults[..], &best].concat(), ..self.scenario.clone() };

        // A liveness violation is already established, so the run may be shown in a shorter window.
        let shown = |scenario| Found::of(Run::of(scenario), property, best.clone());
        let plain = Scenario { until: self.window, ..scenario.clone() };
        let shorter = if self.window < self.scenario.until { shown(long_enough(plain)) } else { None };

        shorter.or_else(|| shown(scenario.clone())).or_else(|| {
            let found = shown(until_last_relapse(scenario, property)?)?;
            let why = &found.why;
            let why = say!("{why}; it keeps becoming true and false again", "{why:#}；该性质反复成立又失效");
            Some(Found { why, ..found })
        })
    }

    /// Removes every fault that the violation does not need.
    fn remove_redundant(&self, best: &mut Vec<Fault>, property: &'static Property) {
        let mut index = 0;
        while index < best.len() {
            let mut fewer = best.clone();
            fewer.remove(index);
            if self.violates(&fewer, property) {
                *best = fewer;
            } else {
                index += 1;
            }
        }
    }

    /// The faults with one removed and another retimed, if any such list violates the property. A fault often only
    /// shifts what a second one hits.
    pub(crate) fn without_one(&self, faults: &[Fault], property: &'static Property) -> Option<Vec<Fault>> {
        (0..faults.len()).filter(|index| !faults[*index].is_recovery()).find_map(|removed| {
            let mut fewer = faults.to_vec();
            let own = read_span(&fewer.remove(removed)).map(i64::abs);
            let nudges = own.into_iter().chain(NUDGES.map(|nudge| nudge.as_micros() as i64));

            let variants =
                nudges.flat_map(|nudge| (0..fewer.len()).flat_map(move |index| TIMES.map(|time| (nudge, index, time))));
            let mut variants = variants.filter_map(|(nudge, index, (read, write))| {
                let mut variant = fewer.clone();
                write(&mut variant[index], read(&fewer[index])? + nudge);
                Some(variant)
            });
            variants.find(|variant| self.violates(variant, property))
        })
    }

    /// Replaces a fault if the property is still violated.
    fn replace(&self, best: &mut [Fault], index: usize, fault: Fault, property: &'static Property) -> bool {
        if best[index] == fault {
            return false;
        }

        let before = std::mem::replace(&mut best[index], fault);
        let fits =
            self.violates(best, property) && (property.kind != PropertyKind::Eventually || self.restarts_apply(best));
        if !fits {
            best[index] = before;
        }
        fits
    }

    /// Whether every added restart finds its node down. Rounding can move one before its crash, and a liveness violation
    /// would then seem to outlast the restart.
    pub(crate) fn restarts_apply(&self, added: &[Fault]) -> bool {
        let indexed = (self.scenario.faults.len() as FaultIndex..).zip(added);
        let mut restarts = indexed.filter(|(_, fault)| matches!(fault, Fault::Restart { .. })).peekable();
        restarts.peek().is_none() || {
            let faults = [&self.scenario.faults[..], added].concat();
            let trace = Run::of(Scenario { faults, ..self.scenario.clone() }).trace;
            restarts.all(|(index, _)| trace.applied(index))
        }
    }

    /// Replaces a partial or many-sided partition with the isolation of one node.
    fn simplify_partition(&self, best: &mut [Fault], index: usize, property: &'static Property) {
        let Fault::Partition { groups, one_way, at, lasting } = best[index].clone() else { return };
        let count = self.topology.nodes.len();
        if groups.len() == 2 && groups.concat().len() == count {
            return;
        }

        let isolations = if one_way { partitions::one_way(count) } else { partitions::both_ways(count) };
        for groups in isolations.into_iter().filter(|sides| sides.iter().any(|side| side.len() == 1)) {
            if self.replace(best, index, Fault::Partition { groups, one_way, at, lasting }, property) {
                return;
            }
        }
    }

    /// Replaces an instant with a named event ("after it sends commit"), for a fault on a running node.
    fn anchor_to_event(&self, best: &mut [Fault], point: usize, property: &'static Property) {
        let fault = best[point].clone();
        let (Some(node), Some(InjectionPoint::At(at))) = (fault.node(), fault.injection_point()) else { return };
        if matches!(fault, Fault::Restart { .. }) {
            return;
        }

        let scenario = Scenario { faults: [&self.scenario.faults[..], best].concat(), ..self.scenario.clone() };
        let trace = Run::of(scenario).trace;
        let [last, next] = anchors_around(&trace, node, at);
        let late_enough = |(when, _): &(Instant, Anchor)| self.from.is_none_or(|from| *when > from);
        let named = last.filter(late_enough).map(|(_, own)| InjectionPoint::After(own));

        for anchor in named.into_iter().chain(next.map(|(_, own)| InjectionPoint::Before(own))) {
            if let Some(fault) = fault.at_point(anchor)
                && self.replace(best, point, fault, property)
            {
                return;
            }
        }
    }

    /// Rounds a fault's instant and duration.
    fn round(&self, best: &mut [Fault], place: usize, property: &'static Property) {
        // A permanent partition is simpler than one that heals. A pause always needs a duration.
        if let Fault::Partition { groups, one_way, at, lasting: Some(_) } = best[place].clone() {
            self.replace(best, place, Fault::Partition { groups, one_way, at, lasting: None }, property);
        }

        // The coarsest unit that keeps the violation wins.
        for (read, write) in TIMES {
            let Some(micros) = read(&best[place]) else { continue };
            let rounded = UNITS_MICROS.iter().filter(|unit| **unit <= micros.unsigned_abs().max(1)).flat_map(|unit| {
                let unit = *unit as i64;
                let down = micros / unit * unit;
                [down, down + unit * micros.signum()]
            });

            for candidate in rounded {
                if candidate == micros {
                    break;
                }

                let mut fault = best[place].clone();
                write(&mut fault, candidate);
                let too_early = |from: Instant| {
                    fault.injection_point().is_some_and(|place| matches!(place, InjectionPoint::At(at) if at <= from))
                };
                if !self.from.is_some_and(too_early) && self.replace(best, place, fault, property) {
                    break;
                }
            }
        }
    }
}

/// Why a run that is over has not recovered from the faults that were added to it, if it has not. `stops` nodes may be down.
pub(crate) fn unended(driver: &Driver, added: &[Fault], stops: u8) -> Option<Breach> {
    let is_down = |node: &NodeId| driver.world().status(*node) == Status::Down;
    let down = (0..driver.nodes().len() as u8).map(NodeId).filter(is_down).count();

    let lasts = |fault: &Fault| match *fault {
        Fault::Crash { node, .. } | Fault::PowerLoss { node, .. } => {
            (is_down(&node) && down > stops.into()).then_some(Breach::NeverRestarts(node))
        }
        Fault::Partition { lasting: None, .. } => Some(Breach::NeverHeals),
        Fault::CustomFault { node, key: STALL, .. } => {
            driver.world().is_disk_stalled(node).then_some(Breach::NeverResumes(node))
        }
        _ => None,
    };
    added.iter().find_map(lasts)
}

/// The scenario, ending just after a liveness property has last become false again.
fn until_last_relapse(scenario: Scenario, property: &Property) -> Option<Scenario> {
    let run = Run::of(scenario);
    let turns = &run.verdicts.iter().find(|checked| checked.property.id == property.id)?.turns;
    let relapse = run.trace.event(*turns.iter().rev().nth(1)?).at;
    Some(Scenario { until: relapse.since(Instant::START), ..run.scenario })
}

/// A getter and a setter for one of a fault's times, in microseconds.
pub(crate) type Time = (fn(&Fault) -> Option<i64>, fn(&mut Fault, i64));

pub(crate) const TIMES: [Time; 3] =
    [(read_instant, write_instant), (read_span, write_span), (read_slowness, write_slowness)];

fn read_instant(fault: &Fault) -> Option<i64> {
    match fault.injection_point() {
        Some(InjectionPoint::At(at)) => Some(at.as_micros() as i64),
        _ => None,
    }
}

fn write_instant(fault: &mut Fault, micros: i64) {
    let instant = Instant::from_micros(micros.unsigned_abs());
    if let Some(moved) = fault.at_point(InjectionPoint::At(instant)) {
        *fault = moved;
    }
}

fn read_span(fault: &Fault) -> Option<i64> {
    match fault {
        Fault::Pause { lasting, .. }
        | Fault::Partition { lasting: Some(lasting), .. }
        | Fault::SlowLink { lasting: Some(lasting), .. } => Some(lasting.as_micros() as i64),
        Fault::Delay { by, .. } => Some(by.as_micros() as i64),
        Fault::Duplicate { after, .. } => Some(after.as_micros() as i64),
        Fault::ClockJump { by_micros, .. } => Some(*by_micros),
        _ => Some(fault.lateness()?.as_micros() as i64),
    }
}

fn write_span(fault: &mut Fault, micros: i64) {
    let span = Span::micros(micros.unsigned_abs());
    match fault {
        Fault::Pause { lasting, .. }
        | Fault::Partition { lasting: Some(lasting), .. }
        | Fault::SlowLink { lasting: Some(lasting), .. } => *lasting = span,
        Fault::Delay { by, .. } => *by = span,
        Fault::Duplicate { after, .. } => *after = span,
        Fault::ClockJump { by_micros, .. } => *by_micros = micros,
        Fault::Choose { pick, .. } => pick.option = span.as_micros(),
        _ => {}
    }
}

fn read_slowness(fault: &Fault) -> Option<i64> {
    if let Fault::SlowLink { by, .. } = fault { Some(by.as_micros() as i64) } else { None }
}

fn write_slowness(fault: &mut Fault, micros: i64) {
    if let Fault::SlowLink { by, .. } = fault {
        *by = Span::micros(micros.unsigned_abs());
    }
}

/// The last moment of a node before an instant, and its first from then on.
fn anchors_around(trace: &Trace, node: NodeId, at: Instant) -> [Option<(Instant, Anchor)>; 2] {
    let mut last = None;
    for step in trace.steps.iter().filter(|step| step.node == node) {
        let Some(anchor) = trace.anchor(step.kind) else { continue };
        if step.at >= at {
            return [last, Some((step.at, anchor))];
        }
        last = Some((step.at, anchor));
    }
    [last, None]
}
