//! Seed sweep: the distribution of each measure, and how often each property is violated, over many seeds.
//!
//! Each run is the one that the player would show; only its measures and verdicts are kept.

mod statistics;

pub use statistics::{Bar, Quantiles, Spread, Tally};

use faultline_check::measure::{Extent, Total, Unit};
use faultline_check::{PropertyKind, Verdict};
use faultline_scenario::Scenario;
use faultline_scenario::run::{IncrementalRun, Run};
use faultline_scenario::words::span;
use faultline_sim::driver::Limits;
use faultline_sim::show::Timeline;
use faultline_sim::time::Span;
use faultline_sim::trace::Ending;
use faultline_text::Text;
use faultline_text::grouped;
use faultline_text::say;
use serde::{Deserialize, Serialize};
use statistics::{bars, share};

/// The maximum number of seeds in a sweep.
pub const SEEDS_MAX: u32 = 100_000;

/// A seed sweep in progress. [`Sampling::advance`] advances it in slices.
pub struct Sampling {
    scenario: Scenario,
    seeds: u32,
    run_in_progress: Option<IncrementalRun>,
    done: u32,
    cut: u32,
    runs_at_limit: u32,
    events: u64,
    costs: Vec<Cost>,
    tallies: Vec<Tally>,
    timeline: Option<(u64, Timeline)>,
}

/// One measure's value in each run.
struct Cost {
    id: String,
    name: Text,
    unit: Unit,
    /// Each with the seed of its run. One that lasts forever has no value.
    totals: Vec<(Total, u64)>,
}

/// The results of a seed sweep.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SweepResults {
    /// How many seeds are wanted, from the scenario's own upwards, and how many are done.
    pub seeds: u32,
    pub done: u32,
    /// The window of each run, and how many runs it truncated.
    pub until: Span,
    pub cut: u32,
    /// The events of all runs together.
    pub events: u64,
    pub costs: Vec<Spread>,
    pub properties: Vec<Tally>,
    /// The seed of the first run and its requests, if it has a partition.
    pub timeline: Option<(u64, Timeline)>,
}

/// What to do instead of a seed sweep of a user's program, in which nothing is random.
pub fn advice(scenario: &Scenario) -> Option<Text> {
    scenario.own_source().map(|_| {
        Text::new(
            "Not checked: faults. A program has no randomness, so every seed gives the same run. To inject faults, search \
             for a counterexample.",
            "未检查：故障。程序没有随机性，所有种子的运行完全相同。要注入故障，请搜索反例。",
        )
    })
}

impl Sampling {
    /// The scenario under this many seeds, at most [`SEEDS_MAX`], from its own upwards.
    pub fn new(scenario: Scenario, seeds: u32) -> Sampling {
        let tally = |property: &faultline_check::Property| Tally {
            id: property.id.to_owned(),
            title: property.title.clone(),
            only_possible: property.kind == PropertyKind::Sometimes,
            holds: 0,
            violated: 0,
            not_yet: 0,
            not_seen: 0,
            violated_first: None,
            not_yet_first: None,
        };

        Sampling {
            tallies: scenario.properties().map(tally).collect(),
            scenario,
            seeds: seeds.min(SEEDS_MAX),
            run_in_progress: None,
            done: 0,
            cut: 0,
            runs_at_limit: 0,
            events: 0,
            costs: Vec::new(),
            timeline: None,
        }
    }

    /// The scenario under the n-th seed.
    fn nth(&self, n: u32) -> Scenario {
        Scenario { seed: self.scenario.seed.wrapping_add(u64::from(n)), ..self.scenario.clone() }
    }

    /// Advances by about this many actions of runs; returns whether every seed is done.
    pub fn advance(&mut self, actions: u32) -> bool {
        let mut left = actions;
        while left > 0 && self.done < self.seeds {
            let next = self.nth(self.done);
            let run_in_progress =
                self.run_in_progress.get_or_insert_with(|| IncrementalRun::new(next, Limits::default()));

            let before = run_in_progress.events();
            let ended = run_in_progress.advance(left);
            left = left.saturating_sub((run_in_progress.events() - before).max(1));
            if !ended {
                break;
            }

            if let Some(run_in_progress) = self.run_in_progress.take() {
                self.count(&run_in_progress.finish());
            }
        }

        self.done >= self.seeds
    }

    fn count(&mut self, run: &Run) {
        if self.done == 0 {
            let Scenario { protocol, faults, seed, .. } = &run.scenario;
            self.timeline = protocol.timeline(&run.trace, faults).map(|timeline| (*seed, timeline));
        }

        self.done += 1;
        self.cut += u32::from(run.ending != Ending::Quiescent);
        self.runs_at_limit += u32::from(run.ending.is_limit());
        self.events += u64::from(run.len());

        for (index, measure) in run.measures().into_iter().enumerate() {
            if index == self.costs.len() {
                let id = measure.id;
                let name = measure.name;
                let unit = measure.unit;
                self.costs.push(Cost { id, name, unit, totals: Vec::new() });
            }
            let total = Total { value: measure.value, goes_on: measure.extent != Extent::Over };
            self.costs[index].totals.push((total, run.scenario.seed));
        }

        for (tally, result) in self.tallies.iter_mut().zip(&run.verdicts) {
            match result.verdict {
                Verdict::Holds => tally.holds += 1,
                Verdict::NotYet { .. } => {
                    tally.not_yet += 1;
                    tally.not_yet_first.get_or_insert(run.scenario.seed);
                }
                Verdict::NotSeen => tally.not_seen += 1,
                Verdict::Violated { .. } => {
                    tally.violated += 1;
                    tally.violated_first.get_or_insert(run.scenario.seed);
                }
            }
        }
    }

    /// How many seeds are done.
    pub fn done(&self) -> u32 {
        self.done
    }

    /// How many runs a limit of the simulator has cut short.
    pub fn runs_at_limit(&self) -> u32 {
        self.runs_at_limit
    }

    /// The results so far.
    pub fn results(&self) -> SweepResults {
        SweepResults {
            seeds: self.seeds,
            done: self.done,
            until: self.scenario.until,
            cut: self.cut,
            events: self.events,
            costs: self.costs.iter().map(Cost::spread).collect(),
            properties: self.tallies.clone(),
            timeline: self.timeline.clone(),
        }
    }
}

impl SweepResults {
    /// The result or progress, in one sentence.
    pub fn sentence(&self) -> Text {
        let done = grouped(self.done.into());
        let seeds = grouped(self.seeds.into());
        let (so_far, so_far_zh) = if self.done < self.seeds {
            (format!("{done} of {seeds} seeds so far"), format!("目前运行了 {seeds} 个种子中的 {done} 个"))
        } else {
            (format!("{done} seeds"), format!("共 {done} 个种子"))
        };
        let window = span(self.until);
        let (watched, watched_zh) = match self.cut {
            0 => (String::new(), String::new()),
            _ => (format!(", each simulated for {window}"), format!("，每次模拟 {window}")),
        };

        let worst = self.properties.iter().filter(|tally| tally.violated > 0).max_by_key(|tally| tally.violated);
        let Some(worst) = worst else {
            let open = self.properties.iter().filter(|tally| tally.not_yet > 0).max_by_key(|tally| tally.not_yet);
            return match open {
                None => say!(
                    "{so_far}{watched}: no violation; not a proof for other seeds",
                    "{so_far_zh}{watched_zh}：未发现反例，但不代表其他种子也如此"
                ),
                Some(open) => {
                    let title = &open.title;
                    let share = share(open.not_yet, open.runs());
                    say!(
                        "{so_far}{watched}: “{title}” was still pending in {share} of the runs",
                        "{so_far_zh}{watched_zh}：{share} 的运行结束时“{}”仍未达成",
                        title.zh
                    )
                }
            };
        };

        let title = &worst.title;
        let share = worst.share_failed();
        say!(
            "{so_far}: “{title}” was violated in {share} of the runs",
            "{so_far_zh}：{share} 的运行违反了“{}”",
            title.zh
        )
    }
}

impl Cost {
    fn spread(&self) -> Spread {
        let mut values: Vec<u64> = self.totals.iter().filter_map(|(total, _)| total.value).collect();
        values.sort_unstable();
        let quantiles = Quantiles::of(&values);
        let median = quantiles.map(|quantiles| Total::of(quantiles.median));
        let is_median = |total: Total| median.is_some_and(|median| median.value == total.value);

        let totals = self.totals.iter().map(|(total, _)| *total);
        let open =
            |has_value: bool| totals.clone().filter(|it| it.goes_on && it.value.is_some() == has_value).count() as u32;
        let unbounded = |total: Total| Total { value: total.value.or(total.goes_on.then_some(u64::MAX)), ..total };
        let all: Vec<Total> = totals.clone().map(unbounded).collect();

        Spread {
            id: self.id.to_owned(),
            name: self.name.clone(),
            unit: self.unit,
            count: values.len() as u32,
            goes_on: open(true),
            for_ever: open(false),
            is_median_final: median == Some(Total::percentile(&all, 50)),
            quantiles,
            median_seed: self.totals.iter().find(|(total, _)| is_median(*total)).map(|(_, seed)| *seed),
            bars: bars(&values),
        }
    }
}
