//! `faultline bench`: simulator throughput, memory and seek time, a load test, and the machine that ran them.

use super::memory::status_bytes;
use super::options;
use super::{Conclusion, Failure, help, load_test};
use clap::Command;
use faultline_protocol::{ParameterKind, Protocol, Value};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_search::load_test::REQUESTS_MAX;
use faultline_sim::time::Span;
use serde_json::json;
use std::fs;
use std::io::Write;
use std::time::Duration;
use web_time::Instant;

/// The number of timed runs. The fastest counts, because other processes can only slow a run down.
const RUNS: usize = 5;
/// The number of seeks, spread evenly over the run.
const SEEKS: u32 = 101;
/// A shorter run is reported as too small for a reliable result.
const EVENTS_MIN: u32 = 100_000;

struct Measured {
    link: String,
    events: u32,
    fastest: Duration,
    seek_median: Duration,
    seek_worst: Duration,
    /// The growth in resident memory while the run is held; `None` if the OS does not report it.
    memory_bytes: Option<u64>,
    digest: String,
}

/// The default workload: many concurrent orders, with moderate lock contention.
const WORKLOAD: [(&str, u32); 3] = [("orders", 5_000), ("at-once", 32), ("rows", 64)];

pub(super) fn command() -> Command {
    Command::new("bench")
        .about("Measure the simulator's events per second, memory and seek time")
        .args([options::scenario().required(false), options::json()])
        .after_help(help::notes(
            "Without a scenario, it measures 5,000 transactions and then a load test of a million requests.\n\
             Use a release build.",
            &[("Measure one scenario", "bench 2pc-all-yes")],
        ))
}

/// The default workload under the first protocol that has all parameters of [`WORKLOAD`].
pub(super) fn default_workload(catalogue: Catalogue) -> Result<Scenario, Failure> {
    catalogue.protocols().find_map(with_workload).ok_or_else(|| {
        let keys = WORKLOAD.map(|(key, _)| key).join(", ");
        Failure::Input(format!("no protocol has the parameters {keys}; name a scenario"))
    })
}

fn with_workload(protocol: &'static dyn Protocol) -> Option<Scenario> {
    let mut scenario = Scenario { until: Span::seconds(100_000), ..Scenario::of(protocol) };
    for (key, wanted) in WORKLOAD {
        let parameter = protocol.parameters().iter().find(|parameter| parameter.key == key)?;
        let ParameterKind::Number { minimum, maximum, .. } = parameter.kind else { return None };
        scenario.set(parameter.key, Value::Number(wanted.clamp(minimum, maximum)));
    }
    Some(scenario)
}

/// Benchmarks `scenario`, then load tests `under_load` with the maximum number of requests.
pub(super) fn bench(
    scenario: Scenario,
    under_load: Option<Scenario>,
    as_json: bool,
    out: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let measured = measure(scenario);
    let load = under_load.and_then(|scenario| load_test::measure(scenario, REQUESTS_MAX));
    let per_second = (f64::from(measured.events) / measured.fastest.as_secs_f64()) as u64;
    let machine = Machine::detect();
    let millis = |duration: Duration| (duration.as_secs_f64() * 1e6).round() / 1e3;
    if as_json {
        let object = json!({
            "scenario": measured.link,
            "events": measured.events,
            "digest": measured.digest,
            "run_ms": millis(measured.fastest),
            "events_per_second": per_second,
            "memory_bytes": measured.memory_bytes,
            "seek_median_ms": millis(measured.seek_median),
            "seek_worst_ms": millis(measured.seek_worst),
            "under_load": load.as_ref().map(load_test::Measurement::throughput_json),
            "machine": {
                "processor": machine.processor,
                "threads": machine.threads,
                "system": std::env::consts::OS,
                "architecture": std::env::consts::ARCH,
                "optimised": machine.optimised,
            },
        });
        writeln!(out, "{object}")?;
        return Ok(Conclusion::Done);
    }
    writeln!(out, "scenario   {}", measured.link)?;
    writeln!(out, "events     {} (digest {})", measured.events, measured.digest)?;
    if measured.events < EVENTS_MIN {
        writeln!(out, "           fewer than the {EVENTS_MIN} that a reliable result needs")?;
    }
    writeln!(out, "run        {} ms, {per_second} events/s", millis(measured.fastest))?;
    match measured.memory_bytes {
        Some(bytes) => writeln!(out, "memory     {:.1} MB for the run and its snapshots", bytes as f64 / 1e6)?,
        None => writeln!(out, "memory     unknown on this system")?,
    }
    let median = millis(measured.seek_median);
    let worst = millis(measured.seek_worst);
    writeln!(out, "seek       median {median} ms, max {worst} ms")?;
    if let Some(load) = load {
        writeln!(out, "load test  {}", load.link)?;
        writeln!(out, "           {}", load.throughput())?;
        writeln!(out, "           {}", load.memory())?;
    }
    writeln!(out, "machine    {machine}")?;
    Ok(Conclusion::Done)
}

fn measure(scenario: Scenario) -> Measured {
    let before = status_bytes("VmRSS:");
    let run = Run::of(scenario.clone());
    let memory_bytes = status_bytes("VmRSS:").zip(before).map(|(after, before)| after.saturating_sub(before));
    let mut seeks: Vec<Duration> = (0..SEEKS)
        .map(|index| {
            // A stride coprime to the number of seeks jumps back and forth, like a user dragging the playhead.
            let event = u64::from(index * 37 % SEEKS) * u64::from(run.len().saturating_sub(1)) / u64::from(SEEKS - 1);
            let start = Instant::now();
            std::hint::black_box(run.scene(event as u32));
            start.elapsed()
        })
        .collect();
    seeks.sort();
    let events = run.len();
    let digest = run.digest.to_string();
    drop(run);
    let fastest = (0..RUNS)
        .map(|_| {
            let scenario = scenario.clone();
            let start = Instant::now();
            std::hint::black_box(Run::of(scenario));
            start.elapsed()
        })
        .min()
        .unwrap_or_default();
    Measured {
        link: Link::of(scenario).to_string(),
        events,
        fastest,
        seek_median: seeks[seeks.len() / 2],
        seek_worst: seeks[seeks.len() - 1],
        memory_bytes,
        digest,
    }
}

/// The environment that the results depend on.
struct Machine {
    processor: String,
    threads: usize,
    optimised: bool,
}

impl Machine {
    fn detect() -> Machine {
        let cpuinfo = fs::read_to_string("/proc/cpuinfo").ok();
        let model = cpuinfo.as_deref().and_then(|text| {
            text.lines().find_map(|line| line.strip_prefix("model name")?.split_once(": ").map(|(_, name)| name))
        });
        Machine {
            processor: model.unwrap_or("unknown processor").to_owned(),
            threads: std::thread::available_parallelism().map_or(1, usize::from),
            optimised: !cfg!(debug_assertions),
        }
    }
}

impl std::fmt::Display for Machine {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Machine { processor, threads, optimised } = self;
        let build = if *optimised { "optimised build" } else { "unoptimised build" };
        let system = std::env::consts::OS;
        let architecture = std::env::consts::ARCH;
        write!(formatter, "{processor}, {threads} threads, {system} {architecture}, {build}")
    }
}
