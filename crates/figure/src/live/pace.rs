//! The mapping between virtual time and playback time. It follows the events, so that a 1 ms message and a 30 s lease
//! are both watchable.

use crate::ShownRun;
use crate::story::hash;
use faultline_protocol::card::FieldValue;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{Ending, EventIndex, StepKind, Stretch, StretchKind, Trace};

/// The playback time of a message's flight.
const FLIGHT_MS: f64 = 1_000.0;
/// With no message in flight, a wait takes this much longer each time that its length doubles.
const DOUBLING_MS: f64 = 400.0;
/// The most that repeated events, such as polls, may take before something new happens.
const REPEATS_MS_MAX: f64 = 7_000.0;
/// The most that a time without events takes under load.
const SILENCE_MS_MAX: f64 = 2_000.0;
/// How many events of one kind count as new after each fault or operation.
const NEW_COUNT: u32 = 2;

/// How long the clock runs on when nothing is pending, in typical latencies. That keeps the user's requests apart when
/// they are repeated under a slower setting.
const IDLE_LATENCIES: u64 = 20;

/// An instant at which something happens.
#[derive(Clone, Copy, Debug)]
struct Knot {
    at: Instant,
    position_ms: f64,
    /// Whether the time since the previous knot is fast-forwarded.
    is_hurried: bool,
}

/// A *position* is a playback time in milliseconds, at normal speed. Virtual time is linear between two events.
#[derive(Clone, Debug)]
pub struct Pace {
    /// Never empty, and in ascending order.
    knots: Vec<Knot>,
    last_novelty: EventIndex,
}

impl Pace {
    pub fn of(run: &ShownRun) -> Pace {
        let trace = &run.trace;
        let latency = run.topology.base_latency;
        let start = Knot { at: Instant::START, position_ms: 0.0, is_hurried: false };
        let mut pace = Pace { knots: vec![start], last_novelty: 0 };

        if let Some(traffic) = crate::load::traffic(run) {
            pace.stream(run, traffic.second);
            return pace;
        }

        let mut flights: Vec<(Instant, Span)> = Vec::new();
        let mut repeats_from = 0;
        for (event, is_new) in (0..).zip(novelties(trace)) {
            let at = trace.event(event).at;
            pace.extend(at, &mut flights, latency);
            if is_new {
                pace.hurry(repeats_from);
                pace.last_novelty = event;
                repeats_from = pace.knots.len() - 1;
            }

            for step in trace.steps_of(event) {
                if let StepKind::Send(index) = step.kind {
                    let message = trace.message(index);
                    let trip = message.due.since(at);
                    flights.push((at, trip));

                    // A delayed message waits halfway, and then completes its flight.
                    let ends =
                        message.ends.iter().map(|end| trace.steps[*end as usize].at).filter(|end| *end > message.due);
                    flights.extend(ends.map(|end| (at + end.since(message.due), trip)));
                }
            }
        }

        if let Some(idle_at) = idle_at(run) {
            pace.extend(last_expiry(run).max(idle_at), &mut flights, latency);
        }
        pace
    }

    /// One clock for two runs: each stretch takes as long as the slower of them needs.
    #[must_use]
    pub fn beside(&self, other: &Pace) -> Pace {
        let instants: SortedSet<Instant> = self.knots.iter().chain(&other.knots).map(|knot| knot.at).collect();
        let mut joint = Pace { knots: vec![self.knots[0]], last_novelty: self.last_novelty };
        for &at in instants.iter().skip(1) {
            let last = joint.last();
            let [own_ms, other_ms] = [self, other].map(|pace| pace.position_of(at) - pace.position_of(last.at));
            joint.knots.push(Knot { at, position_ms: last.position_ms + own_ms.max(other_ms), is_hurried: false });
        }
        joint
    }

    /// Under load the clock is steady, so that queues are seen to grow and drain at their real rates.
    fn stream(&mut self, run: &ShownRun, second: Span) {
        let events = (0..run.len()).map(|event| run.trace.event(event).at);
        for at in events.chain(idle_at(run)) {
            let last = self.last();
            if at > last.at {
                let length_ms = (1_000.0 * ratio(at.since(last.at), second)).min(SILENCE_MS_MAX);
                self.knots.push(Knot { at, position_ms: last.position_ms + length_ms, is_hurried: false });
            }
        }
        self.last_novelty = novelties(&run.trace).iter().rposition(|is_new| *is_new).unwrap_or(0) as EventIndex;
    }

    /// The position at the end of the run.
    pub fn length_ms(&self) -> f64 {
        self.last().position_ms
    }

    /// The event after which the run only repeats itself.
    pub fn last_novelty(&self) -> EventIndex {
        self.last_novelty
    }

    pub fn position_of(&self, at: Instant) -> f64 {
        let [from, to] = self.around(self.knots.partition_point(|knot| knot.at <= at));
        from.position_ms + (to.position_ms - from.position_ms) * ratio(at.since(from.at), to.at.since(from.at))
    }

    /// The virtual time at a position, in microseconds.
    pub fn micros_at(&self, position_ms: f64) -> f64 {
        let [from, to] = self.around_position(position_ms);
        let share = (position_ms - from.position_ms) / (to.position_ms - from.position_ms).max(f64::EPSILON);
        from.at.as_micros() as f64 + to.at.since(from.at).as_micros() as f64 * share.clamp(0.0, 1.0)
    }

    pub fn instant_at(&self, position_ms: f64) -> Instant {
        Instant::from_micros(self.micros_at(position_ms) as u64)
    }

    /// The position halfway between the events around this one, where a still picture shows its messages best.
    pub fn midpoint(&self, position_ms: f64) -> f64 {
        let [from, to] = self.around_position(position_ms);
        f64::midpoint(from.position_ms, to.position_ms)
    }

    /// Whether playback fast-forwards through repeated events here.
    pub fn is_hurried(&self, position_ms: f64) -> bool {
        self.around_position(position_ms)[1].is_hurried
    }

    fn last(&self) -> Knot {
        self.knots[self.knots.len() - 1]
    }

    fn around_position(&self, position_ms: f64) -> [Knot; 2] {
        self.around(self.knots.partition_point(|knot| knot.position_ms <= position_ms))
    }

    fn around(&self, next: usize) -> [Knot; 2] {
        [self.knots[next.saturating_sub(1)], self.knots.get(next).copied().unwrap_or(self.last())]
    }

    /// Adds the time until `end`. The fastest message in flight sets the pace. Each flight is a start and a length.
    fn extend(&mut self, end: Instant, flights: &mut Vec<(Instant, Span)>, latency: Span) {
        while self.last().at < end {
            let Knot { at: from, position_ms, .. } = self.last();
            flights.retain(|(start, trip)| *start + *trip > from);

            let changes = flights.iter().map(|(start, trip)| if *start > from { *start } else { *start + *trip });
            let at = changes.fold(end, Instant::min);
            let fastest = flights.iter().filter(|(start, _)| *start <= from).map(|(_, trip)| *trip).min();
            let length_ms = match fastest {
                Some(trip) => FLIGHT_MS * ratio(at.since(from), trip),
                None => DOUBLING_MS * (1.0 + ratio(at.since(from), latency)).log2(),
            };
            self.knots.push(Knot { at, position_ms: position_ms + length_ms, is_hurried: false });
        }
    }

    /// Shortens the time from this knot to the last but one. The flight that leads to the new event keeps its pace.
    fn hurry(&mut self, first: usize) {
        let [start, repeats @ .., end] = &mut self.knots[first..] else { return };
        let length_ms = repeats.last().map_or(0.0, |last| last.position_ms - start.position_ms);
        if length_ms <= REPEATS_MS_MAX {
            return;
        }

        for knot in repeats {
            knot.position_ms = start.position_ms + (knot.position_ms - start.position_ms) * REPEATS_MS_MAX / length_ms;
            knot.is_hurried = length_ms > 2.0 * REPEATS_MS_MAX;
        }
        end.position_ms -= length_ms - REPEATS_MS_MAX;
    }
}

/// Where the clock comes to rest, unless a lease runs longer. `None` if something is still pending at the end of the run.
pub(super) fn idle_at(run: &ShownRun) -> Option<Instant> {
    let quiet_from = run.trace.end().max(run.warmed_up());
    (run.ending == Ending::Quiescent).then(|| quiet_from + run.topology.base_latency.times(IDLE_LATENCIES))
}

fn ratio(part: Span, whole: Span) -> f64 {
    part.as_micros() as f64 / whole.as_micros().max(1) as f64
}

/// For each event, whether it is a fault, or among the first of its kind since the last fault. An event that begins or
/// ends a condition is of another kind than one that does not: a poll that gets the lock differs from those that fail.
fn novelties(trace: &Trace) -> Vec<bool> {
    let mut changes = vec![0; trace.events.len()];
    for Stretch { what, from, to, .. } in &trace.stretches {
        let StretchKind::Condition(condition) = what else { continue };
        for (event, bit) in [(Some(*from), 1), (*to, 2)] {
            if let Some(bits) = event.and_then(|event| changes.get_mut(event as usize)) {
                *bits |= bit << (2 * condition.kind as u32);
            }
        }
    }

    let mut counts: SortedMap<u32, u32> = SortedMap::new();
    let mut novelties = Vec::with_capacity(trace.events.len());
    for (start, changes) in trace.events.iter().zip(changes) {
        let step = trace.steps[*start as usize];
        let (kind, peer) = match step.kind {
            StepKind::Deliver(it) | StepKind::Lose(it, _) => (trace.message(it).name.kind, trace.message(it).name.from),
            StepKind::Fire(it) | StepKind::Durable(it) => (trace.local(it).name.kind, step.node),
            StepKind::Disconnected(peer) => ("", peer),
            _ => {
                counts.clear();
                novelties.push(true);
                continue;
            }
        };

        let count = counts.entry(hash(changes, &mut kind.bytes().chain([step.node.0, peer.0]))).or_insert(0);
        *count += 1;
        novelties.push(*count <= NEW_COUNT);
    }
    novelties
}

/// When the last lease runs out. That needs no event, so it can be after the end of the run.
fn last_expiry(run: &ShownRun) -> Instant {
    let cards = run.scene(run.len().saturating_sub(1)).cards;
    let values = cards.iter().flat_map(|card| &card.fields).map(|field| &field.value);
    values.fold(Instant::START, |last, it| if let FieldValue::Lease(lease) = it { last.max(lease.ends) } else { last })
}
