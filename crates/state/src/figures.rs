//! Measured values as text, for the app and the static pages.

use faultline_check::{Extent, Measure, Unit};
use faultline_scenario::run::Run;
use faultline_sim::time::Span;
use faultline_text::{Text, say};

/// An amount with its unit, set apart, a time to three digits: "12 ms", "1.5".
pub fn amount(value: u64, unit: Unit) -> String {
    match unit {
        Unit::Micros => Span::micros(value).short(),
        _ => faultline_check::measure::amount(value, unit),
    }
}

/// A cost as words: "12ms", "1.5", "for ever", "still going on: 3s".
pub fn value(measure: &Measure) -> Text {
    let plain = |value: u64| amount(value, measure.unit);
    match (measure.extent, measure.value) {
        (Extent::ForEver, _) => Text::new("for ever", "永远"),
        (Extent::GoesOn, Some(value)) => {
            let value = plain(value);
            say!("{value}, going on", "{value}，仍在继续")
        }
        (Extent::Over, Some(value)) => {
            let value = plain(value);
            say!("{value}", "{value}")
        }
        (_, None) => Text::new("–", "–"),
    }
}

/// The measures that answer the run's question, each with its name.
pub fn answering(run: &Run) -> Vec<Text> {
    let wanted = run.scenario.protocol.answering(&run.scenario.values);
    if wanted.is_empty() {
        return Vec::new();
    }
    let line = |measure: &Measure| {
        let (name, value) = (&measure.name, value(measure));
        say!("{name}: {value}", "{}：{}", name.zh, value.zh)
    };
    run.measures().iter().filter(|measure| wanted.contains(&&*measure.id)).map(line).collect()
}
