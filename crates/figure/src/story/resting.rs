//! Where a run rests if its own events cannot tell: on the event that its scenario names, or where a fix takes effect.

use super::key_steps::fault_events;
use super::observation::{category, trigger};
use crate::ShownRun;
use crate::variants;
use faultline_check::{PropertyKind, Verdict};
use faultline_protocol::Values;
use faultline_scenario::Scenario;
use faultline_sim::driver::Limits;
use faultline_sim::payload::Tone;
use faultline_sim::sorted::SortedSet;
use faultline_sim::trace::{EventIndex, StepKind};

/// The longest runs that are compared. Finding a fix takes a second run, and may take the narration of both.
const COMPARED_EVENTS_MAX: EventIndex = 1_500;
/// How many network latencies a fix may shift an event by, with extra round trips or disk writes.
const SHIFT_LATENCIES_MAX: u64 = 8;

pub(super) fn event(run: &ShownRun) -> Option<EventIndex> {
    declared(run).or_else(|| Comparison::with_unfixed(run)?.fix())
}

/// The `rests-on` event of the scenario that this run is.
fn declared(run: &ShownRun) -> Option<EventIndex> {
    run.find_event(run.scenario.listed()?.scenario_spec.rests_on?, 0)
}

/// Settings count as changed relative to the scenario's origin, or else to the defaults.
fn unfixed_variants(run: &ShownRun) -> Vec<Scenario> {
    let scenario = &run.scenario;
    let protocol = run.scenario.protocol;
    let origin = scenario.origin.filter(|origin| origin.protocol.id() == protocol.id());
    let original = origin.map_or_else(|| Values::defaults(protocol.parameters()), |origin| origin.scenario().values);
    variants::undone(run, original)
}

/// A run that holds, beside the same run without its changed settings, which fails.
struct Comparison<'a> {
    fixed: &'a ShownRun,
    unfixed: ShownRun,
    failure: EventIndex,
}

impl<'a> Comparison<'a> {
    fn with_unfixed(fixed: &'a ShownRun) -> Option<Comparison<'a>> {
        // A fixed interleaving belongs to the settings that it was found with.
        let is_comparable =
            fixed.len() <= COMPARED_EVENTS_MAX && !fixed.is_remote() && fixed.scenario.schedule.is_none();
        if !is_comparable || fixed.failed().is_some() {
            return None;
        }
        let limits = Limits { events_max: COMPARED_EVENTS_MAX, ..Limits::default() };
        let mut variants = unfixed_variants(fixed).into_iter().map(|scenario| ShownRun::within(scenario, limits));
        let unfixed = variants.find(|variant| variant.failed().is_some())?;
        let failed = unfixed.failed()?;
        let failure = match (failed.property.kind, &failed.verdict) {
            // This saves the replay that a story takes.
            (PropertyKind::Always, Verdict::Violated { at, .. }) => (*at).min(unfixed.len().checked_sub(1)?),
            _ => unfixed.story().note.as_ref()?.event,
        };
        Some(Comparison { fixed, unfixed, failure })
    }

    /// The step towards the failure that now has another outcome. If it has the same, the fix repairs the damage afterwards.
    /// If the fixed run has no such step, the fix is the last new thing that it does before the failure is due.
    fn fix(&self) -> Option<EventIndex> {
        let mut causes = std::iter::successors(Some(self.failure), |event| trigger(&self.unfixed, *event));
        let step = causes.find_map(|cause| {
            let twin = self.counterpart(cause)?;
            // Narration says best whether two events have the same outcome.
            let differs = self.fixed.scene(twin).narration != self.unfixed.scene(cause).narration;
            // Disk writes look alike, so the event that caused this one tells more.
            (differs || !matches!(self.kind(twin), StepKind::Durable(_))).then_some((cause, twin, differs))
        });
        if let Some((cause, twin, true)) = step {
            return Some(if cause == self.failure { twin } else { self.effect(twin) });
        }

        let novelties = self.novelties();
        if let Some((_, twin, _)) = step
            && let Some(repair) = novelties.iter().find(|event| **event > twin)
        {
            return Some(self.effect(*repair));
        }

        let due = self.unfixed.trace.event(self.failure).at;
        let prevention = novelties.iter().rfind(|event| self.fixed.trace.event(**event).at <= due);
        prevention.or(novelties.first()).map(|event| self.effect(*event))
    }

    /// From the first fault on, the first event of each kind that only the fixed run has. A lost message fixes nothing.
    fn novelties(&self) -> Vec<EventIndex> {
        let mut known = SortedSet::new();
        for sentence in self.unfixed.narration() {
            known.insert(category(0, &sentence.en));
        }

        let first_fault = fault_events(self.fixed).into_iter().min().unwrap_or(0);
        let mut novelties = Vec::new();
        for (event, sentence) in (0..).zip(self.fixed.narration()) {
            let is_new = known.insert(category(0, &sentence.en));
            if is_new && event >= first_fault && !matches!(self.kind(event), StepKind::Lose(..)) {
                novelties.push(event);
            }
        }
        novelties
    }

    fn kind(&self, event: EventIndex) -> StepKind {
        self.fixed.trace.event(event).kind
    }

    /// The event of the fixed run that has the same name as one of the unfixed run, at about the same time.
    fn counterpart(&self, event: EventIndex) -> Option<EventIndex> {
        let [name, full_name] = self.unfixed.event_names(event);
        let at = self.unfixed.trace.event(event).at;
        let shift_max = SHIFT_LATENCIES_MAX.saturating_mul(self.fixed.topology.base_latency.as_micros());

        // The same full name counts for more than the nearest time.
        let mut candidates = Vec::new();
        for other in 0..self.fixed.len() {
            let shift = self.fixed.trace.event(other).at.as_micros().abs_diff(at.as_micros());
            if shift > shift_max {
                continue;
            }

            let [own, own_full] = self.fixed.event_names(other);
            if own == name {
                candidates.push((own_full != full_name, shift, other));
            }
        }
        candidates.into_iter().min().map(|(.., other)| other)
    }

    /// Where an event takes effect: if it only sends one request, then where that request is handled.
    fn effect(&self, event: EventIndex) -> EventIndex {
        let trace = &self.fixed.trace;
        let mut sent = trace.steps_of(event).iter().filter_map(|step| match step.kind {
            StepKind::Send(message) => Some(trace.message(message)),
            _ => None,
        });
        let (Some(only), None) = (sent.next(), sent.next()) else { return event };
        if only.payload.tone() != Tone::Request {
            return event;
        }

        let Some(end) = only.ends.first().map(|step| trace.event_of(*step)) else { return event };
        if matches!(self.kind(end), StepKind::Deliver(_)) { end } else { event }
    }
}
