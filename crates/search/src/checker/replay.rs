//! From a path of the model checker to an ordinary timed run.
//!
//! The path becomes a [`Script`] of named events, with a time for the end of each fault. A timed run then follows the
//! script. Whenever it is about to deviate, a fault is added or adjusted, and the run starts again.

use super::observer::Outcome;
use super::space::{Observations, Space};
use super::state::{Hold, Injection, Key, Move, State};
use super::steering::steered;
use crate::counterexample::{Found, Trial};
use crate::fault_injection::SearchParameters;
use crate::watch::Watch;
use faultline_check::Property;
use faultline_scenario::Scenario;
use faultline_scenario::assumptions::breach;
use faultline_scenario::durations::Durations;
use faultline_scenario::window::plain;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::fault::{Fault, Place};
use faultline_sim::name::MessageName;
use faultline_sim::recorder::Silent;
use faultline_sim::schedule::Scheduled;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::NodeId;

/// How much of the run without faults is measured.
const MEASURED_EVENTS: u32 = 2_000;
/// A fault ends this far into the range of instants that the path allows, if the range is wide enough. In microseconds.
const SLACK_MICROS: i64 = 400_000;

/// How a path violates its property.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Ending {
    Violation,
    DeadEnd,
    Cycle,
}

#[derive(Clone, Default)]
pub(super) struct Script {
    pub cues: Vec<Cue>,
    pub faults: Vec<Fault>,
    /// The messages that were in flight when the path ended. Any other that has no cue has no effect.
    pub undelivered: Vec<MessageName>,
}

/// Faults are named by their index in the script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cue {
    Event(Scheduled),
    /// The message runs into a partition, and waits on its connection.
    Blocked(MessageName),
    /// The next event starts an instant, from which the ends of later faults are timed.
    Instant,
    /// A fault without an anchor starts, this long after the latest instant.
    Begin(usize, Span),
    End(usize, Span),
}

impl Cue {
    pub fn node(self) -> Option<NodeId> {
        let Cue::Event(event) = self else { return None };
        match event {
            Scheduled::Arrives(name) => Some(name.to),
            Scheduled::Fires { node, .. } | Scheduled::Syncs(node) | Scheduled::Disconnects { node, .. } => Some(node),
            Scheduled::Breaks { .. } => None,
        }
    }
}

/// The longest time for which messages and fsyncs follow each other in the scenario's run.
pub(super) fn longest_burst(scenario: &Scenario) -> Span {
    let (topology, limits) =
        (scenario.protocol.topology(&scenario.values), Limits { events_max: MEASURED_EVENTS, ..Limits::default() });
    let mut driver =
        Driver::new(&topology, scenario.seed, &[], Instant::START + scenario.until, limits).without_digest();
    let (mut since, mut longest) = (None, Span::ZERO);
    while driver.advance(&mut Silent).is_none() {
        longest = longest.max(driver.now().since(*since.get_or_insert(driver.now())));
        if driver.is_between_events() && driver.world().immediate().is_empty() {
            since = None;
        }
    }
    longest
}

/// A shrunk timed run that violates the property as these moves do, if one is found.
pub(super) fn counterexample(
    space: &Space,
    moves: &[Move],
    faults: u8,
    property: &'static Property,
    ending: Ending,
    burst: Span,
) -> Option<Found> {
    let (script, scenario) = (script(space, moves, faults)?, &space.scenario);
    let topology = scenario.protocol.topology(&scenario.values);
    let aftermath = scenario.until + Durations::of(scenario).outlasting();
    let attempt = |script: &Script, is_strict: bool| {
        let (faults, end) = steered(scenario, &topology, script, is_strict.then_some(burst))?;
        let until = plain((end.since(Instant::START) + aftermath).times(if ending == Ending::Cycle { 2 } else { 1 }));
        let to = Some(Instant::START + scenario.until);
        let parameters = SearchParameters { to, ..SearchParameters::of(Scenario { until, ..scenario.clone() }) };
        let assumptions = space.assumptions.clone();
        let trial = Trial::new(&parameters, topology.clone()).after_recovery(assumptions.stops);
        let is_inside = move |faults: &[Fault]| faults.iter().all(|fault| breach(&assumptions, fault).is_none());
        trial.content_with_never(ending == Ending::Cycle).allowing(is_inside).minimised(faults, property)
    };
    let mut slow = script.clone();
    for fault in &mut slow.faults {
        if let Fault::ClockRate { error_ppm, .. } = fault {
            *error_ppm = -*error_ppm;
        }
    }
    let scripts = [Some(&script), Some(&slow).filter(|slow| slow.faults != script.faults)];
    // The faults alone often suffice, and give the simpler counterexample.
    [false, true]
        .into_iter()
        .find_map(|is_strict| scripts.iter().flatten().find_map(|script| attempt(script, is_strict)))
}

fn script(space: &Space, moves: &[Move], faults: u8) -> Option<Script> {
    let mut state = State::initial(space, Watch::new(&[]), faults);
    let mut seen = Observations { links: space.links.clone(), ..Observations::default() };
    let (mut script, mut holds) = (Script::default(), Vec::<(Hold, usize)>::new());
    // Each cue with a time, and the markers of the latest instant and of its own.
    let (mut timed, mut latest) = (Vec::new(), 0);
    state.update_zone(space, &mut seen, Some(latest));
    for (number, step) in (1..).zip(moves.iter().copied()) {
        let count = script.cues.len();
        let interrupted = state.interrupted.take();
        match step {
            Move::Wait(_) | Move::Miss(_) => {}
            Move::Reach(_) => {
                script.cues.extend(matches!(moves.get(number), Some(Move::Happen(..))).then_some(Cue::Instant))
            }
            Move::Happen(action, _) => script.cues.extend(state.world.name_in_order(action).map(|event| match event {
                Scheduled::Arrives(name)
                    if state.world.is_on_connection(&name) && state.world.network().is_cut(name.from, name.to) =>
                {
                    Cue::Blocked(name)
                }
                event => Cue::Event(event),
            })),
            Move::Inject(injection) => {
                let (fault, index) = (injection.fault(space, &state.world)?, script.faults.len());
                let anchored = interrupted.and_then(|moment| fault.at_place(Place::Before(moment)));
                if anchored.is_none() && fault.place().is_some() && !matches!(injection, Injection::Drift(_)) {
                    script.cues.push(Cue::Begin(index, Span::ZERO));
                }
                script.faults.push(anchored.unwrap_or(fault));
                holds.extend(injection.hold().map(|hold| (hold, index)));
            }
            Move::Recover(hold) => {
                script.cues.push(Cue::End(holds.iter().rfind(|(other, _)| *other == hold)?.1, Span::ZERO))
            }
        }
        let mut outcome = Outcome::default();
        state.apply(step, space, &mut seen, &mut outcome)?;
        script.cues.extend(outcome.syncs.into_iter().map(|node| Cue::Event(Scheduled::Syncs(node))));
        match script.cues.get(count) {
            Some(Cue::Begin(..) | Cue::End(..)) => timed.push((count, latest, number)),
            Some(Cue::Instant) if timed.iter().all(|(_, from, to)| ![*from, *to].contains(&latest)) => {
                state.forget_marker(latest)
            }
            Some(Cue::Instant) => {}
            _ => continue,
        }
        latest = number;
        state.update_zone(space, &mut seen, Some(latest));
    }
    for (cue, from, to) in timed {
        let (from, to) = (state.variable(Key::Marker(from))?, state.variable(Key::Marker(to))?);
        let (least, most) = state.zone.between(from, to);
        let micros = least + SLACK_MICROS.min((most - least) / 2);
        state.zone.fix(from, to, micros);
        if let Cue::Begin(_, after) | Cue::End(_, after) = &mut script.cues[cue] {
            *after = Span::micros(micros as u64);
        }
    }
    script.undelivered = state.world.in_flight().copied().collect();
    Some(script)
}
