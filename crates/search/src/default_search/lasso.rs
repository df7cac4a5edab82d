//! Evidence that a program's run is stuck, although a growing counter keeps it from repeating a state.
//!
//! That is no proof, so the conditions are strict. After its first quarter, the run must
//!
//! - have no fault that begins or ends,
//! - repeat every kind of event at a steady rate,
//! - do so for [`MARGIN`] times the program's longest duration, and
//! - repeat the rarest event [`MARGIN`] times as often as any number that could be a limit.
//!
//! A number could be a limit unless it keeps growing. So a design that gives up after many retries, or counts down, is left
//! undecided if the run is too short to see it end.

use super::execution::{Execution, Setup};
use super::sites::class_of;
use faultline_check::Property;
use faultline_program::ProgramNode;
use faultline_scenario::words::span;
use faultline_sim::node::Node;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{Step, StepKind};
use faultline_text::{Text, grouped, say};
use std::collections::BTreeMap;
use std::sync::Arc;

const MARGIN: u64 = 4;
const ROUNDS_MIN: u64 = 100;
/// The rates of two quarters may differ by one part in this many.
const RATE_TOLERANCE: u64 = 10;
/// A growing counter can hide a limit in later events, but not in this many first ones.
const FIRST_EVENTS: usize = 2;

/// The largest number that each event of a run has used.
pub(super) struct History {
    /// The property's position in the source.
    property: usize,
    events: Vec<u64>,
    /// The same for the property, at exponentially growing intervals.
    evaluations: Vec<u64>,
}

/// The events of one class.
#[derive(Default)]
struct Series {
    counts: [u64; 4],
    numbers: Vec<u64>,
}

impl History {
    pub fn of(setup: &Setup, property: &Property) -> History {
        let position = setup.scenario.protocol.properties().iter().position(|it| it.id == property.id);
        History { property: position.unwrap_or(0), events: Vec::new(), evaluations: Vec::new() }
    }

    pub fn record(&mut self, event: Step, nodes: &[Arc<dyn Node>]) {
        let node = |index: usize| ProgramNode::of(&*nodes[index]);
        let Some(acting) = node(event.node.index()) else { return };
        self.events.push(acting.report.as_ref().map_or(0, |report| report.largest_number));

        if self.events.len().is_power_of_two() {
            let snapshot = |other: u8| node(other.into()).unwrap_or(acting).snapshot();
            self.evaluations.push(acting.system().largest_number(self.property, &snapshot));
        }
    }

    /// The evidence in a sentence, if the run is stuck. Its faults have no effect after `settled`.
    pub fn evidence(&self, run: &Execution, settled: Instant, longest: Span) -> Option<Text> {
        let trace = run.trace();
        let quarter = trace.end().as_micros() / 4;
        let duration = Span::micros(3 * quarter);
        let longest = longest.max(run.durations.longest());

        let is_fault = |step: &&Step| matches!(step.kind, StepKind::Inject(_) | StepKind::Heal(_));
        let settled = trace.steps.iter().rfind(is_fault).map_or(settled, |step| step.at.max(settled));
        let goes_on = run.may_cycle && !run.has_cycle;
        if !goes_on || settled.as_micros() >= quarter || duration < longest.times(MARGIN) {
            return None;
        }

        let mut classes: BTreeMap<u64, Series> = BTreeMap::new();
        for (index, number) in (0..).zip(&self.events) {
            let event = trace.event(index);
            let series = classes.entry(class_of(trace, event).unwrap_or(0)).or_default();
            series.counts[(event.at.as_micros() / quarter).min(3) as usize] += 1;
            series.numbers.push(*number);
        }

        let repeated = || classes.values().filter(|series| series.repeats() > 0);
        let rounds = repeated().map(Series::repeats).min()?;
        let numbers = classes.values().map(|series| &series.numbers).chain([&self.evaluations]);
        let largest = numbers.map(|numbers| limit(numbers)).max()?;
        let has_growth = run.reads_clock || repeated().any(|series| grows(&series.numbers));

        let is_stuck = has_growth && repeated().all(Series::is_steady);
        (is_stuck && rounds >= largest.saturating_mul(MARGIN).max(ROUNDS_MIN)).then(|| {
            let [rounds, largest] = [rounds, largest].map(grouped);
            let duration = duration.short();
            let longest = span(longest);
            say!(
                "Evidence: the same events repeat {rounds} times in {duration}, and only counters or timestamps grow. The program's longest wait is {longest}, and its largest other number is {largest}.",
                "依据：同样的事件在 {duration} 内重复了 {rounds} 次，只有计数器或时间戳在增长。程序中最长的等待是 {longest}，其余数值最大为 {largest}。"
            )
        })
    }
}

impl Series {
    fn repeats(&self) -> u64 {
        self.counts[1..].iter().sum()
    }

    fn is_steady(&self) -> bool {
        let [_, one, two, three] = self.counts;
        let most = one.max(two).max(three);
        most - one.min(two).min(three) <= 1 + most / RATE_TOLERANCE
    }
}

/// Whether the last quarter has a new maximum. A limit that stays above a counter has none.
fn grows(numbers: &[u64]) -> bool {
    let (earlier, last) = numbers.split_at(numbers.len() - numbers.len() / 4);
    numbers.len() as u64 > MARGIN && last.iter().max() > earlier.iter().max()
}

/// The largest of these numbers that could be a limit.
fn limit(numbers: &[u64]) -> u64 {
    let count = if grows(numbers) { FIRST_EVENTS } else { numbers.len() };
    numbers.iter().copied().take(count).max().unwrap_or(0)
}
