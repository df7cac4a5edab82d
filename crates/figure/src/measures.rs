//! Measured values as text.

use crate::ShownRun;
use faultline_check::{Extent, Measure, Unit};
use faultline_sim::time::Span;
use faultline_text::{Text, say};

/// Rates and charts say little about a shorter run.
pub const LOAD_EVENTS_MIN: u32 = 60;

/// An amount with its unit; times have three significant digits: "12 ms", "1.5".
pub fn amount(value: u64, unit: Unit) -> String {
    match unit {
        Unit::Micros => Span::micros(value).short(),
        _ => faultline_check::measure::amount(value, unit),
    }
}

/// A measured value as text: "12 ms", "1.5", "forever", "3 s, ongoing".
pub fn value(measure: &Measure) -> Text {
    match (measure.extent, measure.value) {
        (Extent::ForEver, _) => Text::new("forever", "永久"),
        (Extent::GoesOn, Some(value)) => {
            let value = amount(value, measure.unit);
            say!("{value}, ongoing", "{value}，仍在持续")
        }
        (Extent::Over, Some(value)) => {
            let value = amount(value, measure.unit);
            say!("{value}", "{value}")
        }
        (_, None) => Text::new("–", "–"),
    }
}

/// "Staleness window: 12 ms".
pub fn named(measure: &Measure) -> Text {
    let name = &measure.name;
    let value = value(measure);
    say!("{name}: {value}", "{name:#}：{value:#}")
}

/// The measures that answer the run's question, each with its name.
pub fn answering(run: &ShownRun) -> Vec<Text> {
    let wanted = run.scenario.protocol.answering(&run.scenario.values);
    if wanted.is_empty() {
        return Vec::new();
    }
    run.measures().iter().filter(|measure| wanted.contains(&&*measure.id)).map(named).collect()
}
