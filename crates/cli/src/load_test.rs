//! The load test of `faultline sample --requests` and `faultline bench`. It runs the same code as the page's worker.

use super::memory::Memory;
use super::progress::{Progress, STEPS_PER_REPORT};
use super::{Conclusion, Failure};
use faultline_check::chart::Chart;
use faultline_check::measure::amount;
use faultline_export::json;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_scenario::link::Link;
use faultline_search::load_test::{LoadReport, LoadTest};
use serde_json::{Value, json};
use std::io::Write;
use web_time::Instant;

/// A finished load test with its wall time and memory.
pub(super) struct Measurement {
    pub link: String,
    report: LoadReport,
    seconds: f64,
    /// The peak resident memory, if the OS reports it.
    peak_bytes: Option<u64>,
}

/// The first catalogue scenario that supports load tests.
pub(super) fn first(catalogue: Catalogue) -> Option<Scenario> {
    catalogue.scenarios().map(Listed::scenario).find(LoadTest::is_possible)
}

/// Runs a load test; `None` if the scenario does not support one.
pub(super) fn measure(scenario: Scenario, requests: u32) -> Option<Measurement> {
    let memory = Memory::watch();
    let start = Instant::now();
    let mut test = LoadTest::new(&scenario, requests)?;
    let progress = Progress::start();
    while !test.advance(STEPS_PER_REPORT) {
        progress.show(|| test.report().sentence().to_string());
    }
    let report = test.report();
    let seconds = start.elapsed().as_secs_f64();
    Some(Measurement { link: Link::of(scenario).to_string(), report, seconds, peak_bytes: memory.peak_bytes() })
}

/// `faultline sample … --requests`.
pub(super) fn sample(
    scenario: Scenario,
    requests: u32,
    as_json: bool,
    out: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let Some(measurement) = measure(scenario, requests) else {
        let message = "--requests needs a scenario whose load can be any size, such as a load balancer's";
        return Err(Failure::Input(message.to_owned()));
    };
    let is_cut_short = measurement.report.cut_off.is_some_and(|ending| ending.is_limit());
    let conclusion = if is_cut_short { Conclusion::NotChecked } else { Conclusion::Done };
    if as_json {
        writeln!(out, "{}", measurement.to_json())?;
        return Ok(conclusion);
    }
    writeln!(out, "scenario  {}", measurement.link)?;
    writeln!(out, "requests  {}", measurement.report.sentence())?;
    writeln!(out, "events    {} (digest {})", measurement.report.events, measurement.report.digest)?;
    writeln!(out, "duration  {} of virtual time", measurement.report.lasted)?;
    writeln!(out, "speed     {}", measurement.throughput())?;
    writeln!(out, "memory    {}", measurement.memory())?;
    writeln!(out)?;
    for figure in &measurement.report.figures {
        let value = figure.value.map_or_else(|| "no value".to_owned(), |value| amount(value, figure.unit));
        writeln!(out, "{:<20}{value:>14}", figure.id)?;
    }
    Ok(conclusion)
}

impl Measurement {
    fn per_second(&self, count: u32) -> u64 {
        (f64::from(count) / self.seconds) as u64
    }

    pub fn throughput(&self) -> String {
        let LoadReport { settled, events, .. } = self.report;
        let requests = self.per_second(settled);
        let events = self.per_second(events);
        format!("{settled} requests in {:.3} s: {requests} requests/s, {events} events/s", self.seconds)
    }

    pub fn memory(&self) -> String {
        self.peak_bytes.map_or_else(
            || "unknown on this system".to_owned(),
            |bytes| format!("{:.1} MB peak, whole process", bytes as f64 / 1e6),
        )
    }

    pub fn throughput_json(&self) -> Value {
        let LoadReport { settled, events, digest, .. } = &self.report;
        json!({
            "scenario": self.link,
            "requests": settled,
            "events": events,
            "digest": digest.to_string(),
            "seconds": self.seconds,
            "requests_per_second": self.per_second(*settled),
            "events_per_second": self.per_second(*events),
            "peak_memory_bytes": self.peak_bytes,
        })
    }

    fn to_json(&self) -> Value {
        let LoadReport { requests, lasted, figures, charts, .. } = &self.report;
        let figures: Vec<Value> = figures
            .iter()
            .map(|figure| {
                let unit = figure.unit.id();
                let name = json::text(&figure.name);
                json!({ "measure": figure.id, "name": name, "unit": unit, "value": figure.value })
            })
            .collect();
        let mut object = self.throughput_json();
        object["wanted"] = json!(requests);
        object["lasted_us"] = json!(lasted.as_micros());
        object["figures"] = json!(figures);
        object["charts"] = json!(charts.iter().map(chart_json).collect::<Vec<_>>());
        object
    }
}

/// Each point is a pair of microseconds and a value.
fn chart_json(chart: &Chart) -> Value {
    let lines: Vec<Value> = chart
        .series
        .iter()
        .map(|series| {
            let points: Vec<Value> =
                series.points.iter().map(|point| json!([point.at.as_micros(), point.value])).collect();
            json!({ "name": json::text(&series.name), "points": points })
        })
        .collect();
    json!({ "chart": chart.id, "title": json::text(&chart.title), "unit": chart.unit.id(), "series": lines })
}
