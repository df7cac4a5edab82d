//! A run's metrics.
//!
//! Every protocol computes its own from a [`Finished`] run, under the same rules, so that none contradicts a verdict:
//!
//! - A wait or a window that is still open counts up to the end of the run, and its [`Extent`] says so.
//! - A latency includes the requests that are still waiting. If it leaves any request out, its name says so, and another
//!   measure counts them.
//! - A throughput is taken over the whole run if any work is unfinished.

mod finished;
mod total;
pub mod transactions;

pub use finished::{Finished, Interval};
pub use total::Total;

use faultline_sim::show::ConditionKind;
use faultline_sim::time::Span;
use faultline_sim::trace::{Ending, StepKind, Stretch, StretchKind, Trace};
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// The unit of a measure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Unit {
    Count,
    /// Three sequential messages are 1.5 round trips, stored as 3.
    Halves,
    Tenths,
    Thousandths,
    /// Virtual microseconds.
    Micros,
    Percent,
}

impl Unit {
    /// The identifier in machine-readable output.
    pub fn id(self) -> &'static str {
        match self {
            Unit::Count => "count",
            Unit::Halves => "halves",
            Unit::Tenths => "tenths",
            Unit::Thousandths => "thousandths",
            Unit::Micros => "us",
            Unit::Percent => "percent",
        }
    }
}

/// Whether the measured interval had ended by the end of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Extent {
    /// It had ended: the value is exact.
    Over,
    /// Still open at the horizon or at a limit: the value is a lower bound.
    GoesOn,
    /// Still open at quiescence, so it lasts forever and has no value.
    ForEver,
}

/// One measured cost of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Measure {
    /// In kebab-case.
    pub id: String,
    pub name: Text,
    pub unit: Unit,
    /// None if it does not apply (the time to a decision that never came) or lasts forever.
    pub value: Option<u64>,
    pub extent: Extent,
}

impl Measure {
    /// A measure from a total at the end of the run.
    pub fn of(id: &'static str, name: Text, unit: Unit, total: Total, ending: Ending) -> Measure {
        let (value, extent) = total.at_the_end(ending);
        Measure { id: id.into(), name, unit, value, extent }
    }
}

/// The nearest-rank percentile of sorted values; none if there are none.
pub fn nearest_rank(values: &[u64], hundredths: usize) -> Option<u64> {
    let rank = (values.len() * hundredths).div_ceil(100).max(1);
    values.get(rank - 1).copied()
}

/// Formats an amount: `3`, `1.5`, `12ms`.
pub fn amount(value: u64, unit: Unit) -> String {
    match unit {
        Unit::Count => value.to_string(),
        Unit::Halves if value % 2 == 1 => format!("{}.5", value / 2),
        Unit::Halves => (value / 2).to_string(),
        Unit::Tenths if !value.is_multiple_of(10) => format!("{}.{}", value / 10, value % 10),
        Unit::Tenths => (value / 10).to_string(),
        Unit::Thousandths => format!("{}.{:03}", value / 1_000, value % 1_000),
        Unit::Micros => Span::micros(value).to_string(),
        Unit::Percent => format!("{value}%"),
    }
}

/// The measures that need no knowledge of the protocol: messages and fsyncs.
pub fn traffic(run: &Finished) -> Vec<Measure> {
    let messages = run.trace.messages.len() as u64;
    let fsyncs = run.trace.steps.iter().filter(|step| step.kind == StepKind::Fsync).count() as u64;
    let count = |id, en, zh, value| run.measure(id, Text::new(en, zh), Unit::Count, Total::of(value));
    vec![
        count("messages", "Messages sent", "发送的消息数", messages),
        count("fsyncs", "Forced writes (fsync)", "强制刷盘（fsync）次数", fsyncs),
    ]
}

/// The intervals of a kind of condition, by start time.
pub fn stretches_of(trace: &Trace, kind: ConditionKind) -> impl Iterator<Item = &Stretch> {
    trace
        .stretches
        .iter()
        .filter(move |stretch| matches!(&stretch.what, StretchKind::Condition(condition) if condition.kind == kind))
}
