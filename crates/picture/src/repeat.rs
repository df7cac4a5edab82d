//! Detection of periodic intervals, such as a blocked participant that polls every second. The axis collapses one, at
//! the end of a run or between two key events.

use faultline_figure::ShownRun;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{Ending, NodeId, StepIndex, StepKind, Trace};

/// A periodic interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Repeat {
    /// The start of the collapsed part. One round stays visible before it.
    pub from: Instant,
    /// Its end, or later than any run if it lasts to the horizon.
    pub to: Instant,
    /// The time from one round to the next.
    pub period: Span,
}

/// The complete rounds shown before the fold, and the minimum number folded. A final partial round is not counted.
const SHOWN_ROUNDS: usize = 1;
const FOLDED_ROUNDS_MIN: usize = 1;

/// The minimum number of rounds for a fold in the middle of a run.
const ROUNDS_BETWEEN_MIN: usize = 6;

/// The most events between the last round and the key event that ends the interval.
const TRAILING_EVENTS_MAX: u32 = 16;

/// Later than any run.
const NEVER: Instant = Instant::from_micros(u64::MAX);

/// A step's signature, without the ordinals that differ between rounds.
type Key = (NodeId, u8, &'static str, NodeId, u32);

impl Repeat {
    /// The periodic tail of a run that reached its horizon, if it has one.
    ///
    /// Rounds are counted back from the last timer that fires: timers keep their period exactly, while messages jitter
    /// and can be reordered.
    pub fn of(trace: &Trace, ending: Ending) -> Option<Repeat> {
        if ending == Ending::Quiescent {
            return None;
        }
        Repeat::before(trace, trace.events.len(), SHOWN_ROUNDS + FOLDED_ROUNDS_MIN)
    }

    /// The periodic part, if any, of the longest interval between two key events.
    pub fn between(run: &ShownRun) -> Option<Repeat> {
        let trace = &run.trace;
        let at = |event| trace.event(event).at;
        let stretches = run.key_events.windows(2).map(|key_events| (key_events[0].event, key_events[1].event));
        let (from, to) = stretches.max_by_key(|(from, to)| at(*to).since(at(*from)))?;

        for end in (to.saturating_sub(TRAILING_EVENTS_MAX).max(from)..=to).rev() {
            if let Some(repeat) = Repeat::before(trace, end as usize, ROUNDS_BETWEEN_MIN)
                && repeat.from >= at(from)
            {
                return Some(Repeat { to: at(end), ..repeat });
            }
        }
        None
    }

    /// The periodic interval of at least `rounds_min` rounds that ends before event `end`.
    fn before(trace: &Trace, end: usize, rounds_min: usize) -> Option<Repeat> {
        let events = &trace.events[..end];
        let last = events.iter().rposition(|step| matches!(trace.steps[*step as usize].kind, StepKind::Fire(_)))?;
        let anchor = key(trace, events[last]);

        // The first event of each round, latest first, while the period is constant.
        let mut starts = vec![last];
        let mut period = None;
        for event in (0..last).rev() {
            let step = trace.events[event];
            if key(trace, step) != anchor {
                continue;
            }
            let gap = instant(trace, starts[starts.len() - 1]).since(instant(trace, event));
            if *period.get_or_insert(gap) != gap {
                break;
            }
            starts.push(event);
        }
        let period = period?;

        // Count the rounds that match the last complete one. The partial round must contain nothing new.
        let whole = round(trace, *starts.get(1)?, starts[0]);
        if round(trace, starts[0], end).iter().any(|key| whole.binary_search(key).is_err()) {
            return None;
        }
        let same = starts.windows(2).take_while(|pair| round(trace, pair[1], pair[0]) == whole).count();
        if same < rounds_min {
            return None;
        }
        Some(Repeat { from: instant(trace, starts[same - SHOWN_ROUNDS]), to: NEVER, period })
    }
}

/// The keys of all steps in the events `from..to`, sorted because messages can be reordered.
fn round(trace: &Trace, from: usize, to: usize) -> Vec<Key> {
    let end = trace.events.get(to).map_or(trace.steps.len() as StepIndex, |step| *step);
    let mut keys: Vec<Key> = (trace.events[from]..end).map(|step| key(trace, step)).collect();
    keys.sort_unstable();
    keys
}

fn instant(trace: &Trace, event: usize) -> Instant {
    trace.steps[trace.events[event] as usize].at
}

fn key(trace: &Trace, step: StepIndex) -> Key {
    let step = trace.steps[step as usize];
    let message = |tag: u8, index| {
        let name = trace.message(index).name;
        (step.node, tag, name.kind, name.from, name.subject.0)
    };
    let local = |tag: u8, index| {
        let name = trace.local(index).name;
        (step.node, tag, name.kind, name.node, name.subject.0)
    };
    let other = |tag: u8, peer| (step.node, tag, "", peer, 0);
    match step.kind {
        StepKind::Start => other(0, step.node),
        StepKind::Deliver(index) => message(1, index),
        StepKind::Fire(index) => local(2, index),
        StepKind::Durable(index) => local(3, index),
        StepKind::Disconnected(peer) => other(4, peer),
        StepKind::Lose(index, _) => message(5, index),
        StepKind::Inject(fault) => (step.node, 6, "", step.node, u32::from(fault)),
        StepKind::Heal(fault) => (step.node, 7, "", step.node, u32::from(fault)),
        StepKind::Send(index) => message(8, index),
        StepKind::Write(index) => local(9, index),
        StepKind::Fsync => other(10, step.node),
        StepKind::Set(index) => local(11, index),
        StepKind::Cancel(index) => local(12, index),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_sim::name::LocalName;
    use faultline_sim::payload::{Named, Subject};
    use faultline_sim::trace::{Local, Step};
    use std::sync::Arc;

    #[derive(Clone, Debug, serde::Serialize)]
    struct Ask;

    impl Named for Ask {
        fn kind(&self) -> &'static str {
            "ask"
        }
        fn subject(&self) -> Subject {
            Subject(1)
        }
    }

    /// A run whose only node starts and then fires at the given instants in milliseconds.
    fn firing_at(millis: &[u64]) -> Trace {
        let mut trace = Trace::default();
        let node = NodeId(0);
        trace.events.push(0);
        trace.steps.push(Step { at: Instant::START, node, kind: StepKind::Start });
        for (ordinal, at) in millis.iter().enumerate() {
            let due = Instant::START + Span::millis(*at);
            let name = LocalName { node, kind: "ask", subject: Subject(1), ordinal: ordinal as u32 + 1 };
            trace.locals.push(Local { name, payload: Arc::new(Ask), due });
            trace.events.push(trace.steps.len() as StepIndex);
            trace.steps.push(Step { at: due, node, kind: StepKind::Fire(ordinal as u32) });
        }
        trace
    }

    #[test]
    fn a_tail_with_a_fixed_period_folds_after_one_round() {
        let trace = firing_at(&[30, 1_000, 2_000, 3_000, 4_000, 5_000]);
        let repeat = Repeat::of(&trace, Ending::Horizon);
        assert_eq!(
            repeat,
            Some(Repeat { from: Instant::START + Span::seconds(2), to: NEVER, period: Span::seconds(1) })
        );
    }

    #[test]
    fn backoff_quiescent_and_short_runs_do_not_fold() {
        let backing_off = firing_at(&[1_000, 2_000, 4_000, 8_000, 16_000, 32_000]);
        assert_eq!(Repeat::of(&backing_off, Ending::Horizon), None);
        let steady = firing_at(&[1_000, 2_000, 3_000, 4_000, 5_000]);
        assert_eq!(Repeat::of(&steady, Ending::Quiescent), None);
        let short = firing_at(&[1_000, 2_000]);
        assert_eq!(Repeat::of(&short, Ending::Horizon), None);
        assert_eq!(Repeat::of(&firing_at(&[]), Ending::Horizon), None);
    }
}
