//! The search limits and the report that `faultline model` and `faultline check` share.

use super::memory::Memory;
use super::options::{self, Parsed, number_option};
use super::progress::Progress;
use super::{Conclusion, Failure, host, steps};
use clap::{Arg, ArgMatches};
use faultline_check::search::{End, Finding, Identity, Options, Outcome, Path, Report, Watch};
use faultline_scenario::catalogue::Catalogue;
use serde_json::{Map, Value, json};
use std::io::Write;
use std::time::Duration;
use web_time::Instant;

/// One year.
const SECONDS_MAX: u64 = 365 * 24 * 3_600;
const THREADS_MAX: u64 = 1_024;
/// The most steps of a path that are printed: the last ones.
const STEPS_PRINTED: usize = 60;

/// The untimed model checker's memory limit, unless `--memory-mb` is given.
pub(super) const MEGABYTES_DEFAULT: u64 = 512;

/// The search limits and output options.
pub(super) struct Bounds {
    options: Options,
    states_max: Option<u32>,
    pub memory_bytes_max: Option<u64>,
    start: Instant,
    time_max: Duration,
    pub json: bool,
}

impl Bounds {
    /// The options that [`Bounds::read`] reads.
    pub fn arguments() -> [Arg; 8] {
        [
            number_option("states", 1, Options::STATES_MAX.into(), "Stop after this many distinct states"),
            number_option("depth", 1, u32::MAX.into(), "Stop at this depth"),
            number_option("memory-mb", 1, u32::MAX.into(), "Stop at this much memory, in megabytes"),
            number_option("seconds", 1, SECONDS_MAX, "Stop after this many seconds"),
            number_option("threads", 1, THREADS_MAX, "The number of threads [default: one per core]"),
            options::flag("exact", "Compare whole states instead of 64-bit fingerprints"),
            options::require_proof(),
            options::json(),
        ]
    }

    /// Whether the user has given a limit that takes the place of the default limit on work.
    pub(crate) fn limits_work(&self) -> bool {
        self.time_max.as_secs() < SECONDS_MAX || self.memory_bytes_max.is_some() || self.states_max.is_some()
    }

    /// All of a command's searches share the time limit.
    pub fn is_out_of_time(&self) -> bool {
        self.start.elapsed() >= self.time_max
    }

    pub fn states_max(&self, default: u32) -> u32 {
        self.states_max.unwrap_or(if self.limits_work() { Options::STATES_MAX } else { default })
    }

    /// For the untimed model checker.
    pub fn options(&self, states_default: u32) -> Options {
        Options {
            states_max: self.states_max(states_default),
            memory_bytes_max: self.memory_bytes_max.unwrap_or(MEGABYTES_DEFAULT * 1_000_000),
            ..self.options.clone()
        }
    }

    pub fn read(arguments: &ArgMatches) -> Bounds {
        let unbounded = Options::default();
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let options = Options {
            depth_max: arguments.number("depth").map_or(unbounded.depth_max, |depth| depth as u32),
            exact: arguments.get_flag("exact"),
            threads: arguments
                .number("threads")
                .filter(|_| host::HAS_THREADS)
                .map_or(cores, |threads| threads as usize),
            ..unbounded
        };
        let time_max = Duration::from_secs(arguments.number("seconds").unwrap_or(SECONDS_MAX));
        Bounds {
            options,
            states_max: arguments.number("states").map(|states| states as u32),
            memory_bytes_max: arguments.number("memory-mb").map(|megabytes| megabytes * 1_000_000),
            start: Instant::now(),
            time_max,
            json: arguments.get_flag("json"),
        }
    }
}

/// A finished search with its time and memory.
pub(super) struct SearchResult {
    pub report: Report<()>,
    elapsed: Duration,
    peak_memory_bytes: Option<u64>,
    threads: usize,
    /// For each finding, a link that replays it, if there is one.
    pub replays: Vec<Option<Replay>>,
}

/// A link to a counterexample.
pub(super) struct Replay {
    pub link: String,
    /// Whether the link fixes an interleaving, because no timed faults reproduce it.
    pub order_only: bool,
}

/// Of a specification, whose `sometimes` properties say that it does something useful, and so must be reached.
pub(super) fn conclusion<S>(report: &Report<S>) -> Conclusion {
    if has_violation(report) {
        Conclusion::Violated
    } else if hit_limit(report.end) {
        Conclusion::NotChecked
    } else {
        Conclusion::Done
    }
}

fn has_violation<S>(report: &Report<S>) -> bool {
    report.findings.iter().any(|finding| finding.outcome.is_broken())
}

pub(super) fn hit_limit(end: End) -> bool {
    !matches!(end, End::Complete | End::Decided)
}

impl SearchResult {
    /// Runs `search` within the time limit, shows its progress, and measures it.
    pub fn measure<E>(
        bounds: &Bounds,
        search: impl FnOnce(&mut Watch) -> Result<Report<()>, E>,
    ) -> Result<SearchResult, E> {
        let memory = Memory::watch();
        let start = Instant::now();
        let progress = Progress::start();
        let report = search(&mut |status| {
            progress.show_states(status.distinct);
            bounds.is_out_of_time().then_some(End::Time)
        })?;
        let elapsed = start.elapsed();
        let peak_memory_bytes = memory.peak_bytes();
        Ok(SearchResult { report, elapsed, peak_memory_bytes, threads: bounds.options.threads, replays: Vec::new() })
    }

    fn per_second(&self) -> u64 {
        (self.report.generated as f64 / self.elapsed.as_secs_f64().max(1e-9)) as u64
    }

    pub fn to_json(&self) -> Map<String, Value> {
        let report = &self.report;
        let property = |(index, found)| finding(found, self.replay(index));
        let (identity, odds) = match report.identity {
            Identity::Exact => ("exact", 0.0),
            Identity::Fingerprint { collision_odds } => ("fingerprint-64", collision_odds),
        };
        let object = json!({
            "end": report.end.word(),
            "complete": report.end == End::Complete,
            "distinct": report.distinct,
            "generated": report.generated,
            "depth": report.depth,
            "frontier": report.frontier,
            "seconds": (self.elapsed.as_secs_f64() * 1e6).round() / 1e6,
            "states_per_second": self.per_second(),
            "threads": self.threads,
            "memory_bytes": report.memory_bytes,
            "peak_memory_bytes": self.peak_memory_bytes,
            "identity": identity,
            "collision_odds": odds,
            "properties": report.findings.iter().enumerate().map(property).collect::<Vec<_>>(),
        });
        match object {
            Value::Object(object) => object,
            _ => Map::new(),
        }
    }

    fn replay(&self, index: usize) -> Option<&Replay> {
        self.replays.get(index)?.as_ref()
    }

    /// Writes the text report of a model, which has no runs to replay.
    pub fn write(&self, out: &mut dyn Write) -> Result<(), Failure> {
        self.write_statistics(out)?;
        self.write_findings(&|_| true, Catalogue(&[]), out)?;
        if hit_limit(self.report.end) && !has_violation(&self.report) {
            let states = self.report.distinct;
            writeln!(out, "\nThe search is incomplete: no violation in {states} states, which is not a proof.")?;
            self.write_advice(out)?;
        }
        Ok(())
    }

    /// Names the option that raises the limit at which the search stopped, if it did.
    pub fn write_advice(&self, out: &mut dyn Write) -> Result<(), Failure> {
        let option = match self.report.end {
            End::States => "--states",
            End::Depth => "--depth",
            End::Memory => "--memory-mb",
            End::Time => "--seconds",
            End::Complete | End::Decided | End::Cancelled => return Ok(()),
        };
        Ok(writeln!(
            out,
            "The model checker {}. Make the model smaller, or give a larger {option}.",
            covered(self.report.end)
        )?)
    }

    pub fn write_statistics(&self, out: &mut dyn Write) -> Result<(), Failure> {
        let report = &self.report;
        writeln!(out, "distinct    {} states, {} generated", report.distinct, report.generated)?;
        writeln!(out, "depth       {}, {} states left to expand", report.depth, report.frontier)?;
        let incomplete = if hit_limit(report.end) { "incomplete: " } else { "" };
        writeln!(out, "covered     {incomplete}{}", covered(report.end))?;
        match report.identity {
            Identity::Exact => writeln!(out, "identity    exact")?,
            Identity::Fingerprint { collision_odds } => {
                writeln!(
                    out,
                    "identity    64-bit fingerprints; probability of a missed state at most {collision_odds:.1e}"
                )?;
            }
        }
        let seconds = self.elapsed.as_secs_f64();
        let threads = self.threads;
        let threads = if threads == 1 { "1 thread".to_owned() } else { format!("{threads} threads") };
        writeln!(out, "time        {seconds:.3} s, {} states/s, {threads}", self.per_second())?;
        let search_mb = report.memory_bytes as f64 / 1e6;
        match self.peak_memory_bytes {
            Some(peak) => {
                writeln!(out, "memory      {:.1} MB peak, {search_mb:.1} MB for the search", peak as f64 / 1e6)?
            }
            None => writeln!(out, "memory      {search_mb:.1} MB for the search")?,
        }
        Ok(())
    }

    pub fn write_findings(
        &self,
        is_shown: &dyn Fn(&Finding<()>) -> bool,
        catalogue: Catalogue,
        out: &mut dyn Write,
    ) -> Result<(), Failure> {
        let report = &self.report;
        let width = report.findings.iter().map(|finding| finding.id.len()).max().unwrap_or(0);
        for (index, finding) in report.findings.iter().enumerate().filter(|(_, finding)| is_shown(finding)) {
            let kind = finding.kind.word();
            let word = match finding.outcome {
                Outcome::Undecided if hit_limit(report.end) => "incomplete",
                // One run proves a `sometimes` property, but "holds" would read as a result of the whole search.
                Outcome::Seen(_) if hit_limit(report.end) => "seen",
                _ => finding.outcome.word(),
            };
            writeln!(out, "\n{:<width$}  {word}  {kind}: {}", finding.id, finding.title)?;
            if let Some(why) = &finding.why {
                writeln!(out, "{:<width$}  {why}", "")?;
            }
            if let Some(replay) = self.replay(index) {
                steps::write(&steps::run(&replay.link, Some(finding.id), catalogue)?, out)?;
            } else if let Some(path) = finding.outcome.path() {
                let earlier = path.steps.len().saturating_sub(STEPS_PRINTED);
                if earlier > 0 {
                    writeln!(out, "        ({earlier} earlier steps)")?;
                }
                for (index, name) in names(path).iter().enumerate().skip(earlier) {
                    writeln!(out, "{:>6}  {name}", index + 1)?;
                }
            }
            if let Outcome::Violated { trapped_among: Some(size), .. } = finding.outcome {
                let lasso = if size == 1 {
                    "then stays in this state".to_owned()
                } else {
                    format!("then cycles through {size} states")
                };
                writeln!(out, "        {lasso} forever")?;
            }
            if finding.by_random_walk {
                writeln!(out, "        found by a random walk; a shorter run may exist")?;
            }
            if let Some(Replay { link, order_only }) = self.replay(index) {
                let how = if *order_only { " (order only)" } else { "" };
                writeln!(out, "{:<width$}  open{how}: {link}", "")?;
            }
        }
        Ok(())
    }
}

fn finding(finding: &Finding<()>, replay: Option<&Replay>) -> Value {
    let path = finding.outcome.path().map(names);
    let trapped_among = match finding.outcome {
        Outcome::Violated { trapped_among, .. } => trapped_among,
        _ => None,
    };
    json!({
        "property": finding.id,
        "kind": finding.kind.word(),
        "title": finding.title,
        "verdict": finding.outcome.word(),
        "why": finding.why,
        "path": path,
        "trapped_among": trapped_among,
        "random_walk": finding.by_random_walk,
        "link": replay.map(|replay| &replay.link),
        "order_only": replay.map(|replay| replay.order_only),
    })
}

fn names(path: &Path<()>) -> Vec<&str> {
    path.steps.iter().map(|(name, ())| name.as_str()).collect()
}

fn covered(end: End) -> &'static str {
    match end {
        End::Complete => "all reachable states",
        End::Decided => "enough states to decide every property",
        End::States => "stopped at the state limit",
        End::Depth => "stopped at the depth limit",
        End::Memory => "stopped at the memory limit",
        End::Time => "stopped at the time limit",
        End::Cancelled => "cancelled",
    }
}
