//! The stage that tries races inside SQL statements. The [guided runs](super::sampler::Guided) combine them with faults, and
//! every other stage runs a statement until it waits.
//!
//! It preempts each step of each statement of the scenario's own run, and resumes it after each of the requests that arrive
//! meanwhile. Then it does the same to every run that has behaved in a new way.

use super::execution::{Execution, Setup};
use faultline_program::preemption::{MILLIS_MAX, PREEMPT, STEP_MAX, is_database};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{NodeId, Step, StepKind};
use std::collections::VecDeque;

pub(super) const PREEMPTIONS_MAX: usize = 3;
/// The longest preemption, in message latencies: enough for another session's whole transaction.
const LATENCIES_MAX: u64 = 100;
const MICROS_PER_MILLI: u64 = 1_000;

#[derive(Default)]
pub(super) struct Races {
    databases: Vec<NodeId>,
    longest_millis: u32,
    untried: VecDeque<Race>,
    behaviours: Vec<u64>,
    pub runs: u64,
}

#[derive(Clone)]
pub(super) struct Race {
    earlier: Vec<Preemption>,
    last: Preemption,
}

#[derive(Clone, Copy)]
struct Preemption {
    node: NodeId,
    at: Instant,
    step: u32,
    millis: u32,
}

impl Races {
    pub fn new(setup: &Setup, base: &Execution, from: Instant) -> Races {
        let databases = setup.injector.nodes().filter(|node| is_database(*node, &setup.topology)).collect();
        let longest_millis = longest_preemption_millis(setup);

        let mut races = Races { databases, longest_millis, ..Races::default() };
        races.extend(&[], base, from);
        races
    }

    pub fn has_more(&self) -> bool {
        !self.untried.is_empty()
    }

    pub fn next(&mut self) -> Option<Race> {
        self.untried.pop_front()
    }

    /// Derives further races from the run of this one. Returns whether that run counts. A preemption is no fault, so it
    /// must not outlast a timer.
    pub fn learn(&mut self, race: Race, run: &Execution) -> bool {
        let last = race.last;
        let steps = || run.trace().steps.iter();
        let is_timer = |step: &&Step| matches!(step.kind, StepKind::Fire(_));

        // Otherwise the database has fewer steps at that instant.
        let resumptions = steps().filter(is_timer).filter(|step| (step.node, step.at) == (last.node, last.end()));
        if resumptions.count() < race.all().filter(|it| (it.node, it.end()) == (last.node, last.end())).count() {
            return false;
        }
        self.runs += 1;

        let mut timers = steps().filter(is_timer).filter(|step| !self.databases.contains(&step.node));
        let outlasted = timers.find(|timer| race.all().any(|it| it.at < timer.at && timer.at <= it.end()));
        if last.millis == self.longest_millis {
            self.vary(&race, run, outlasted.map_or(last.end(), |timer| timer.at));
        }

        let behaviour = run.behaviour();
        if outlasted.is_none() && race.all().count() < PREEMPTIONS_MAX && !self.behaviours.contains(&behaviour) {
            self.behaviours.push(behaviour);
            self.extend(&race.all().collect::<Vec<_>>(), run, last.at);
        }
        outlasted.is_none()
    }

    /// Adds the race at the next step, and the shorter ones that end before `limit`.
    fn vary(&mut self, race: &Race, run: &Execution, limit: Instant) {
        let last = race.last;
        let arrivals = instants(run, last.node, last.at).into_iter().take_while(|at| *at < limit);
        let lengths = arrivals.map(|at| (at.since(last.at).as_micros() / MICROS_PER_MILLI) as u32 + 1);
        let mut lengths: Vec<u32> = lengths.filter(|millis| *millis < last.millis).collect();
        lengths.dedup();

        let later = Some(Preemption { step: last.step + 1, ..last }).filter(|later| later.step <= STEP_MAX);
        for last in later.into_iter().chain(lengths.into_iter().map(|millis| Preemption { millis, ..last })) {
            self.untried.push_front(Race { earlier: race.earlier.clone(), last });
        }
    }

    /// Adds a long preemption of the first step at each instant.
    fn extend(&mut self, earlier: &[Preemption], run: &Execution, from: Instant) {
        for node in self.databases.iter().copied() {
            for at in instants(run, node, from) {
                let taken = earlier.iter().filter(|it| (it.node, it.at) == (node, at)).map(|it| it.step).max();
                let last = Preemption { node, at, step: taken.unwrap_or(0) + 1, millis: self.longest_millis };
                self.untried.push_back(Race { earlier: earlier.to_vec(), last });
            }
        }
    }
}

fn longest_preemption_millis(setup: &Setup) -> u32 {
    let longest = LATENCIES_MAX * setup.topology.base_latency.as_micros() / MICROS_PER_MILLI;
    longest.clamp(1, MILLIS_MAX.into()) as u32
}

/// Whether each preemption among these faults has held a step, has outlasted no timer of another node, has made no response
/// late, and has kept the order of every ordered connection.
pub(super) fn are_only_races(setup: &Setup, faults: &[Fault], run: &Execution) -> bool {
    let timers = || run.trace().steps.iter().filter(|step| matches!(step.kind, StepKind::Fire(_)));
    let preemptions = || faults.iter().filter_map(Preemption::of);
    let total = Span::millis(preemptions().map(|it| u64::from(it.millis)).sum());
    preemptions().all(|it| {
        let resumptions = timers().filter(|timer| (timer.node, timer.at) == (it.node, it.end())).count();
        resumptions >= preemptions().filter(|other| (other.node, other.end()) == (it.node, it.end())).count()
            && !timers().any(|timer| timer.node != it.node && it.at < timer.at && timer.at <= it.end())
            && !timers().any(|timer| timer.node != it.node && timer.at > it.at && just_misses(run, timer, total))
            && !reorders_connection(setup, it, run)
    })
}

/// Whether the response to an earlier request arrives within this margin after a timer has fired at its caller.
fn just_misses(run: &Execution, timer: &Step, margin: Span) -> bool {
    let trace = run.trace();
    let first = trace.steps.partition_point(|step| step.at < timer.at);
    let mut soon = trace.steps[first..].iter().take_while(|step| step.at <= timer.at + margin);
    soon.any(|step| {
        let (StepKind::Deliver(index) | StepKind::Lose(index, _)) = step.kind else { return false };
        let Some(call) = trace.message(index).payload.call().filter(|_| step.node == timer.node) else { return false };
        let mut earlier = trace.messages.iter().take_while(|message| (message.sent as usize) < first);
        earlier.any(|request| request.name.from == timer.node && request.payload.call() == Some(call))
    })
}

/// Whether a statement has started during a preemption, while an earlier one on its ordered connection was unanswered. The
/// model gives each a session of its own, whereas one connection runs them one at a time.
fn reorders_connection(setup: &Setup, preemption: Preemption, run: &Execution) -> bool {
    let Some(source) = setup.scenario.protocol.source() else { return false };
    let ordered = source.ordered_connections(&setup.scenario.values);
    let is_ordered = |client| ordered.servers.contains(&preemption.node) || ordered.clients.contains(&client);

    let trace = run.trace();
    let mut unanswered = vec![0_u32; setup.topology.nodes.len()];
    for step in trace.steps.iter().filter(|step| step.node == preemption.node && step.at <= preemption.end()) {
        match step.kind {
            StepKind::Deliver(index) => {
                let client = trace.message(index).name.from;
                if step.at >= preemption.at && is_ordered(client) && unanswered[client.index()] > 0 {
                    return true;
                }
                unanswered[client.index()] += 1;
            }
            StepKind::Send(index) => {
                let count = &mut unanswered[trace.message(index).name.to.index()];
                *count = count.saturating_sub(1);
            }
            // The next connection does not wait for what the last one has left running.
            StepKind::Disconnected(client) => unanswered[client.index()] = 0,
            _ => {}
        }
    }
    false
}

/// When a database executes anything.
fn instants(run: &Execution, node: NodeId, from: Instant) -> Vec<Instant> {
    let events = run.trace().steps.iter().filter(|step| matches!(step.kind, StepKind::Deliver(_) | StepKind::Fire(_)));
    let mut instants: Vec<Instant> = events.filter(|it| it.node == node && it.at >= from).map(|it| it.at).collect();
    instants.dedup();
    instants
}

impl Race {
    pub fn faults(&self) -> Vec<Fault> {
        let fault = |Preemption { node, at, step, millis }| Fault::CustomFault {
            node,
            injection_point: InjectionPoint::At(at),
            key: PREEMPT,
            arguments: vec![step, millis],
        };
        self.all().map(fault).collect()
    }

    fn all(&self) -> impl Iterator<Item = Preemption> {
        self.earlier.iter().copied().chain([self.last])
    }
}

impl Preemption {
    fn of(fault: &Fault) -> Option<Preemption> {
        let Fault::CustomFault { node, injection_point: InjectionPoint::At(at), key: PREEMPT, arguments } = fault
        else {
            return None;
        };
        let [step, millis] = arguments[..] else { return None };
        Some(Preemption { node: *node, at: *at, step, millis })
    }

    fn end(self) -> Instant {
        self.at + Span::millis(self.millis.into())
    }
}
