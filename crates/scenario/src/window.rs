//! The run length. A run that stops before the next timeout does not show that the timeout is harmless, so edits,
//! suggestions, comparisons and searches extend it.
//!
//! A run is extended until its open conditions (a held lock, an in-doubt transaction) end, its faults have begun and
//! ended, the system has reacted to them, and no property changes any more. Steady background activity, such as polling, does not extend it.

use super::Scenario;
use super::durations::Durations;
use super::run::{IncrementalRun, Run};
use super::words::{Words, exactly, span};
use faultline_check::Verdict;
use faultline_sim::driver::Limits;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::schedule::Scheduled;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::time::{Instant, Span, TIME_MAX_MICROS};
use faultline_sim::trace::{Ending, StepKind, StretchKind, Trace};
use faultline_text::say;
use faultline_text::{Text, grouped};

/// How many events to look ahead: about eleven minutes at three events per second.
const EVENTS_AHEAD: u32 = 2_000;

/// A run with more events than this is not extended.
const EVENTS_MAX: u32 = 20_000;

/// A kind of message that a node has received this often is routine.
const ROUTINE_COUNT: u32 = 3;

/// The run lengths that the UI offers.
const RUN_LENGTHS_SECONDS: [u64; 8] = [10, 60, 300, 1_800, 7_200, 36_000, 172_800, 1_000_000];

/// Rounds a run length up to whole seconds, minutes or hours.
pub fn plain(needed: Span) -> Span {
    let seconds = needed.as_micros().div_ceil(1_000_000).max(1);
    let unit = match seconds {
        0..=120 => 1,
        121..=3_600 => 60,
        _ => 3_600,
    };
    Span::seconds(seconds.div_ceil(unit) * unit).min(Span::micros(TIME_MAX_MICROS))
}

/// The next longer run length on offer, if any.
pub fn longer(window: Span) -> Option<Span> {
    RUN_LENGTHS_SECONDS.into_iter().map(Span::seconds).find(|longer| *longer > window)
}

/// How long a fault lasts, if it ends by itself.
fn duration(fault: &Fault) -> Option<Span> {
    match fault {
        Fault::Pause { lasting, .. } => Some(*lasting),
        Fault::Partition { lasting, .. } | Fault::SlowLink { lasting, .. } => *lasting,
        _ => None,
    }
}

/// When the last fault with a fixed time has begun and ended.
fn last_fault_end(faults: &[Fault]) -> Instant {
    let over = faults.iter().filter_map(|fault| match fault.injection_point()? {
        InjectionPoint::At(at) => Some(at + duration(fault).unwrap_or(Span::ZERO)),
        InjectionPoint::Before(_) | InjectionPoint::After(_) => None,
    });
    over.max().unwrap_or(Instant::START)
}

/// A run continued past its horizon.
struct Lookahead {
    run: Run,
    /// When the state of any property last changed.
    last_property_change: Instant,
    /// Whether the run returned to an earlier state, so that it repeats forever.
    is_cyclic: bool,
    /// Until when a user's program does something new. It declares no conditions that would tell.
    last_novelty: Option<Instant>,
}

/// Runs a scenario past its horizon; `None` if it has a fixed schedule or too many events.
fn look_ahead(scenario: &Scenario, detects_cycles: bool, follows_novelty: bool) -> Option<Lookahead> {
    if scenario.schedule.is_some() {
        return None;
    }

    let horizon = Instant::START + scenario.until;
    let planned = horizon.max(last_fault_end(&scenario.faults));
    let unbounded = Scenario { until: Span::micros(TIME_MAX_MICROS), ..scenario.clone() };
    let mut incremental =
        IncrementalRun::new(unbounded, Limits { events_max: EVENTS_MAX + EVENTS_AHEAD, ..Limits::default() });

    let mut fingerprints = SortedSet::new();
    let mut events_limit = EVENTS_MAX;
    let mut is_cyclic = false;
    let mut timeouts_end = None;
    while incremental.events() < events_limit && !incremental.advance(1) {
        let is_ahead = incremental.now() > planned;
        if is_ahead && events_limit == EVENTS_MAX {
            events_limit = incremental.events() + EVENTS_AHEAD;
        }

        // Fast polling uses up the events long before the lease of a crashed holder expires.
        let is_last = incremental.events() >= events_limit && events_limit + EVENTS_AHEAD < EVENTS_MAX;
        if is_last && incremental.has_pending_property() && !scenario.faults.is_empty() {
            let end = *timeouts_end.get_or_insert_with(|| last_fault_end(&scenario.faults) + outlasting(scenario));
            if incremental.now() < end {
                events_limit += EVENTS_AHEAD;
            }
        }
        if (follows_novelty || (detects_cycles && is_ahead))
            && incremental.cycle_fingerprint().is_some_and(|fingerprint| !fingerprints.insert(fingerprint))
        {
            is_cyclic = true;
            break;
        }
    }

    let last_property_change = incremental.last_property_change();
    let run = incremental.finish();
    let last_novelty =
        follows_novelty.then(|| if is_cyclic { run.trace.end() } else { last_novelty(&run.trace, planned) });
    let is_known = is_cyclic || run.ending == Ending::Quiescent || run.trace.end() > horizon;
    is_known.then_some(Lookahead { run, last_property_change, is_cyclic, last_novelty })
}

/// The last of the first two messages and timeouts of each kind, or the deadline of a timer that was set by `horizon` and
/// is still pending.
fn last_novelty(trace: &Trace, horizon: Instant) -> Instant {
    let mut counts = SortedMap::new();
    let mut waits = SortedMap::new();
    let mut last = Instant::START;
    for step in &trace.steps {
        let class = match step.kind {
            StepKind::Deliver(message) => Some((trace.message(message).name.kind, Span::ZERO)),
            StepKind::Set(timer) => {
                waits.insert(timer, step.at);
                None
            }
            StepKind::Cancel(timer) => {
                waits.remove(&timer);
                None
            }
            StepKind::Fire(timer) => waits.remove(&timer).map(|set| (trace.local(timer).name.kind, step.at.since(set))),
            _ => None,
        };
        if let Some(class) = class {
            let count: &mut u32 = counts.entry((step.node, class)).or_default();
            *count += 1;
            if *count <= 2 {
                last = step.at;
            }
        }
    }

    let pending = waits.iter().filter(|(_, set)| **set <= horizon).map(|(timer, _)| trace.local(*timer).due);
    pending.filter(|due| *due > trace.end()).fold(last, Instant::max)
}

/// When the reaction to the last fault is over, such as the election that follows a crash: the last of the first
/// deliveries of each kind of message after it. Kinds that were routine before the fault do not count.
fn last_reaction(trace: &Trace) -> Option<Instant> {
    let fault = trace.steps.iter().rposition(|step| matches!(step.kind, StepKind::Inject(_)))?;
    let mut counts = SortedMap::new();
    let mut last = None;
    for (index, step) in trace.steps.iter().enumerate() {
        let StepKind::Deliver(message) = step.kind else { continue };
        let count: &mut u32 = counts.entry((step.node, trace.message(message).name.kind)).or_default();
        if index > fault && *count < ROUTINE_COUNT {
            *count = ROUTINE_COUNT;
            last = Some(step.at);
        }
        *count += 1;
    }
    last
}

impl Lookahead {
    /// The time of the last significant event, for a run with this horizon.
    fn last_significant(&self, horizon: Instant) -> Instant {
        let trace = &self.run.trace;
        let at = |event| trace.event(event).at;
        let open = trace.stretches.iter().filter(|stretch| at(stretch.from) <= horizon);
        let ended = open.filter_map(|stretch| stretch.to).map(at).max();
        let faults = trace.steps.iter().rev().find(|step| matches!(step.kind, StepKind::Inject(_) | StepKind::Heal(_)));
        // A liveness violation is final only at quiescence, so include it.
        let quiescence = (self.run.ending == Ending::Quiescent).then(|| trace.end());
        [Some(self.last_property_change), ended, faults.map(|step| step.at), quiescence, self.last_novelty]
            .into_iter()
            .chain([last_reaction(trace)])
            .flatten()
            .max()
            .unwrap_or(horizon)
    }
}

/// Extends a scenario to cover every significant event. It never shortens the run.
#[must_use]
pub fn long_enough(scenario: Scenario) -> Scenario {
    let is_own = scenario.own_source().is_some();
    extended(scenario, is_own)
}

/// The same for a search, which treats a program of the catalogue like a user's.
#[must_use]
pub fn for_search(scenario: Scenario) -> Scenario {
    let is_program = scenario.protocol.source().is_some();
    extended(scenario, is_program)
}

fn extended(scenario: Scenario, follows_novelty: bool) -> Scenario {
    let horizon = Instant::START + scenario.until;
    let needed = look_ahead(&scenario, false, follows_novelty).map_or(horizon, |ahead| ahead.last_significant(horizon));
    if needed <= horizon {
        return scenario;
    }
    Scenario { until: plain(needed.since(Instant::START)), ..scenario }
}

/// A duration that exceeds every timeout and lease of the scenario.
pub fn outlasting(scenario: &Scenario) -> Span {
    Durations::of(scenario).outlasting()
}

/// The run length for a scenario with this many extra faults, each of which may last as long as the longest timeout.
pub fn with_more_faults(scenario: &Scenario, faults: u8) -> Span {
    plain(scenario.until + Durations::of(scenario).longest().times(faults.into()))
}

/// A note on how long the run was simulated and what follows; `None` if it ran to completion.
pub fn outlook(run: &Run) -> Option<Text> {
    comes_round(run).or_else(|| told(run))
}

/// The note for a run that cycles without any property changing, so that its future is known.
pub fn comes_round(run: &Run) -> Option<Text> {
    if run.ending != Ending::Horizon {
        return None;
    }
    let horizon = Instant::START + run.scenario.until;
    let ahead = look_ahead(&run.scenario, true, run.scenario.own_source().is_some())
        .filter(|ahead| ahead.is_cyclic && ahead.last_significant(horizon) <= horizon)?;
    debug_assert!(ahead.run.ending != Ending::Quiescent);
    let window = span(run.scenario.until);
    Some(say!("Simulated for {window}. Nothing changes after that.", "已模拟 {window}，此后不再变化。"))
}

/// The note from the trace alone, without looking ahead.
pub fn told(run: &Run) -> Option<Text> {
    let window = span(run.scenario.until);
    match run.ending {
        Ending::Horizon => {}
        Ending::Quiescent | Ending::Order => return None,
        Ending::NodeLimit => {
            let end = exactly(run.trace.end());
            return Some(say!(
                "Simulated until {end}: the simulator cannot run the program any further.",
                "已模拟到 {end}：模拟器无法继续运行该程序。"
            ));
        }
        Ending::TooManyEvents | Ending::TooManyAtOneInstant => {
            let events = grouped(run.len().into());
            let end = exactly(run.trace.end());
            return Some(say!(
                "Simulated for {events} events, until {end}: the event limit was reached.",
                "已模拟 {events} 个事件，到 {end} 时达到事件数上限。"
            ));
        }
    }
    let Some(next) = next(run) else {
        return Some(say!("Simulated for {window}; the system is still active.", "已模拟 {window}，系统仍在运行。"));
    };
    Some(say!("Simulated for {window}. Next: {next}.", "已模拟 {window}。接下来：{next:#}。"))
}

/// The note from [`told`], only if the headline property is still pending at the horizon.
pub fn left_open(run: &Run) -> Option<Text> {
    if matches!(run.asked()?.verdict, Verdict::NotYet { .. }) { told(run) } else { None }
}

/// The next timer or fault after the horizon. A timer that has fired before counts only while a verdict is pending, and
/// then ranks last. A program's timers have no names that its author would know.
fn next(run: &Run) -> Option<Text> {
    let horizon = Instant::START + run.scenario.until;
    let words = Words::new(run.scenario.protocol, &run.topology);

    let mut upcoming = upcoming_timers(run, &words);
    upcoming.extend(upcoming_faults(run, &words));
    upcoming.retain(|it| it.at > horizon);
    upcoming.into_iter().min_by_key(|it| (it.is_repeat, it.at)).map(|it| it.text)
}

/// A timer that is pending, or the beginning or the end of a fault.
struct Upcoming {
    is_repeat: bool,
    at: Instant,
    text: Text,
}

fn upcoming_timers(run: &Run, words: &Words) -> Vec<Upcoming> {
    if run.scenario.protocol.source().is_some() {
        return Vec::new();
    }

    let trace = &run.trace;
    let mut set = SortedMap::new();
    let mut fired = SortedSet::new();
    for step in &trace.steps {
        let key = |timer| {
            let name = trace.local(timer).name;
            (step.node, name.kind, name.subject)
        };
        match step.kind {
            StepKind::Set(timer) => drop(set.insert(key(timer), timer)),
            StepKind::Cancel(timer) => drop(set.remove(&key(timer))),
            StepKind::Fire(timer) => {
                set.remove(&key(timer));
                fired.insert(key(timer));
            }
            // A restart clears the node's timers.
            StepKind::Start => set.retain(|(node, ..), _| *node != step.node),
            _ => {}
        }
    }

    let is_pending = run.verdicts.iter().any(|result| matches!(result.verdict, Verdict::NotYet { .. }));
    let mut upcoming = Vec::new();
    for (key, timer) in set.iter() {
        let (node, kind, subject) = *key;
        let is_down =
            trace.stretches.iter().any(|it| it.node == node && it.what == StretchKind::Down && it.to.is_none());
        let is_repeat = fired.contains(key);
        if is_down || (is_repeat && !is_pending) {
            continue;
        }

        let at = trace.local(*timer).due;
        let event = words.action(&Scheduled::Fires { node, kind, subject });
        upcoming.push(Upcoming { is_repeat, at, text: with_time(event, at) });
    }
    upcoming
}

fn upcoming_faults(run: &Run, words: &Words) -> Vec<Upcoming> {
    let mut upcoming = Vec::new();
    for (index, fault) in run.scenario.faults.iter().enumerate() {
        if let Some(step) = run.trace.injected[index].first() {
            let Some(lasting) = duration(fault) else { continue };
            let at = run.trace.steps[*step as usize].at + lasting;
            upcoming.push(Upcoming { is_repeat: false, at, text: with_time(words.over(fault), at) });
        } else if let Some(InjectionPoint::At(at)) = fault.injection_point() {
            upcoming.push(Upcoming { is_repeat: false, at, text: words.fault(fault) });
        }
    }
    upcoming
}

fn with_time(event: Text, at: Instant) -> Text {
    let at = exactly(at);
    say!("{event} at {at}", "{at} 时{event:#}")
}

#[cfg(test)]
mod tests;
