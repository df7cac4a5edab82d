//! Seed sweep: the distribution of each measure, and how often each property is violated, over many seeds.
//!
//! Each run is the one that the player would show; only its measures and verdicts are kept.

use faultline_check::measure::{Extent, Unit, nearest_rank};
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

/// The maximum number of seeds in a sweep.
pub const SEEDS_MAX: u32 = 100_000;

/// The most bars of a histogram.
const BARS_MAX: u64 = 24;

/// A seed sweep in progress. [`Sampling::advance`] advances it in slices.
pub struct Sampling {
    scenario: Scenario,
    seeds: u32,
    run_in_progress: Option<IncrementalRun>,
    done: u32,
    cut: u32,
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
    /// Each with the seed of its run.
    values: Vec<(u64, u64)>,
    goes_on: u32,
    for_ever: u32,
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

/// How a measured cost is distributed over the runs that have a value of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Spread {
    /// As [`faultline_check::Measure`] has it.
    pub id: String,
    pub name: Text,
    pub unit: Unit,
    /// The runs with a value; those in which it was still growing at the end; and those with none because it is
    /// unbounded. It does not apply to the rest.
    pub count: u32,
    pub goes_on: u32,
    pub for_ever: u32,
    /// None if no run has a value.
    pub quantiles: Option<Quantiles>,
    /// The first seed whose run came to the median.
    pub median_seed: Option<u64>,
    /// From the least value to the greatest, none left out.
    pub bars: Vec<Bar>,
}

/// Nearest-rank quantiles.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quantiles {
    pub least: u64,
    pub lower_quartile: u64,
    pub median: u64,
    pub upper_quartile: u64,
    pub percentile_95: u64,
    pub percentile_99: u64,
    pub greatest: u64,
    /// Rounded to the nearest.
    pub mean: u64,
}

/// How many runs have a value from `from` to `to`, both included.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bar {
    pub from: u64,
    pub to: u64,
    pub count: u32,
}

/// A property's verdict counts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    /// The property's ID.
    pub id: String,
    pub title: Text,
    /// Whether it is a reachability property, which cannot be violated.
    pub only_possible: bool,
    pub holds: u32,
    pub violated: u32,
    pub not_yet: u32,
    pub not_seen: u32,
    /// The first seed under which it was violated.
    pub violated_first: Option<u64>,
    /// The first seed under which it was still pending at the end.
    pub not_yet_first: Option<u64>,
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
        self.events += u64::from(run.len());
        for (index, measure) in run.measures().into_iter().enumerate() {
            if index == self.costs.len() {
                let id = measure.id;
                let name = measure.name;
                let unit = measure.unit;
                self.costs.push(Cost { id, name, unit, values: Vec::new(), goes_on: 0, for_ever: 0 });
            }
            let cost = &mut self.costs[index];
            cost.values.extend(measure.value.map(|value| (value, run.scenario.seed)));
            cost.goes_on += u32::from(measure.extent == Extent::GoesOn && measure.value.is_some());
            cost.for_ever += u32::from(measure.extent == Extent::ForEver);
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
        let worst = self.properties.iter().filter(|tally| tally.violated > 0).max_by_key(|tally| tally.violated);
        let (so_far, so_far_zh) = match self.done < self.seeds {
            true => (format!("{done} of {seeds} seeds so far"), format!("目前运行了 {seeds} 个种子中的 {done} 个")),
            false => (format!("{done} seeds"), format!("共 {done} 个种子")),
        };
        let window = span(self.until);
        let (watched, watched_zh) = match self.cut {
            0 => (String::new(), String::new()),
            _ => (format!(", each simulated for {window}"), format!("，每次模拟 {window}")),
        };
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

impl Spread {
    /// The median's prefix: “≥ ” if the value was still growing at the end of most runs.
    pub fn bound(&self, runs: u32) -> &'static str {
        if self.goes_on * 2 > runs { "≥ " } else { "" }
    }

    /// Whether it is unbounded in most runs, and so has no median.
    pub fn is_for_ever(&self, runs: u32) -> bool {
        self.for_ever * 2 > runs
    }
}

impl Tally {
    /// In how many runs it was checked.
    pub fn runs(&self) -> u32 {
        self.holds + self.violated + self.not_yet + self.not_seen
    }

    /// The number of runs in which it was violated or still pending.
    pub fn broken(&self) -> u32 {
        self.violated + self.not_yet
    }

    /// The first seed under which it was violated or still pending.
    pub fn broken_first(&self) -> Option<u64> {
        self.violated_first.into_iter().chain(self.not_yet_first).min()
    }

    /// The violation rate as text: "2.3 %". Never rounded to 0 or 100.
    pub fn share_failed(&self) -> String {
        share(self.violated, self.runs())
    }
}

fn share(some: u32, all: u32) -> String {
    let some = u64::from(some);
    let all = u64::from(all).max(1);
    let thousandths = (some * 1_000 + all / 2) / all;
    match thousandths {
        0 if some > 0 => "< 0.1 %".to_owned(),
        1_000 if some < all => "> 99.9 %".to_owned(),
        whole if whole % 10 == 0 => format!("{} %", whole / 10),
        _ => format!("{}.{} %", thousandths / 10, thousandths % 10),
    }
}

impl Cost {
    fn spread(&self) -> Spread {
        let mut values: Vec<u64> = self.values.iter().map(|(value, _)| *value).collect();
        values.sort_unstable();
        let quantiles = Quantiles::of(&values);
        let is_median = |value: u64| quantiles.is_some_and(|quantiles| quantiles.median == value);
        Spread {
            id: self.id.to_owned(),
            name: self.name.clone(),
            unit: self.unit,
            count: values.len() as u32,
            goes_on: self.goes_on,
            for_ever: self.for_ever,
            quantiles,
            median_seed: self.values.iter().find(|(value, _)| is_median(*value)).map(|(_, seed)| *seed),
            bars: bars(&values),
        }
    }
}

impl Quantiles {
    /// Of values in order.
    fn of(values: &[u64]) -> Option<Quantiles> {
        let least = *values.first()?;
        let greatest = *values.last()?;
        let at = |hundredths| nearest_rank(values, hundredths).unwrap_or(greatest);
        let sum: u128 = values.iter().map(|value| u128::from(*value)).sum();
        let count = values.len() as u128;
        Some(Quantiles {
            least,
            lower_quartile: at(25),
            median: at(50),
            upper_quartile: at(75),
            percentile_95: at(95),
            percentile_99: at(99),
            greatest,
            mean: ((sum + count / 2) / count) as u64,
        })
    }
}

/// A histogram of values in order, in bars of the same width.
fn bars(values: &[u64]) -> Vec<Bar> {
    let (Some(least), Some(greatest)) = (values.first(), values.last()) else { return Vec::new() };
    let width = (greatest - least) / BARS_MAX + 1;
    let mut bars: Vec<Bar> = (0..=(greatest - least) / width)
        .map(|index| Bar {
            from: least + index * width,
            to: (least + index * width).saturating_add(width - 1),
            count: 0,
        })
        .collect();
    for value in values {
        bars[((value - least) / width) as usize].count += 1;
    }
    bars
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_catalogue::CATALOGUE;
    use faultline_scenario::catalogue::Catalogue;
    use faultline_scenario::link::Link;

    fn scenario(link: &str) -> Scenario {
        Link::read(link, Catalogue(CATALOGUE)).unwrap_or_else(|bad| panic!("{}", bad.sentence())).scenario
    }

    fn results(link: &str, seeds: u32, actions: u32) -> SweepResults {
        let mut sampling = Sampling::new(scenario(link), seeds);
        while !sampling.advance(actions) {}
        sampling.results()
    }

    #[test]
    fn quantiles_are_values_at_their_nearest_rank() {
        let hundred: Vec<u64> = (1..=100).collect();
        let quantiles = Quantiles::of(&hundred).expect("values");
        assert_eq!((quantiles.least, quantiles.lower_quartile, quantiles.median), (1, 25, 50));
        assert_eq!((quantiles.upper_quartile, quantiles.percentile_95), (75, 95));
        assert_eq!((quantiles.percentile_99, quantiles.greatest, quantiles.mean), (99, 100, 51));
        assert_eq!(Quantiles::of(&[7]).map(|one| (one.least, one.median, one.greatest)), Some((7, 7, 7)));
        assert_eq!(Quantiles::of(&[]), None);
    }

    #[test]
    fn bars_hold_every_value_once() {
        for values in [vec![5], vec![0, 1, 2, 2], (0..1_000).map(|n| n * n).collect(), vec![0, u64::MAX]] {
            let bars = bars(&values);
            assert!(
                bars.len() as u64 <= BARS_MAX + 1
                    && bars.iter().map(|bar| bar.count as usize).sum::<usize>() == values.len()
            );
            for bar in &bars {
                let inside = values.iter().filter(|value| (bar.from..=bar.to).contains(value)).count();
                assert_eq!(bar.count as usize, inside, "{bar:?}");
            }
        }
    }

    #[test]
    fn a_sweep_is_independent_of_slice_size_and_counts_every_seed() {
        let link = "1/2pc?latency-model=long-tailed&drop=c:commit.1:p1&until=20s";
        let whole = results(link, 40, u32::MAX);
        assert_eq!(results(link, 40, 7), whole);
        assert_eq!((whole.seeds, whole.done), (40, 40));
        for tally in &whole.properties {
            assert_eq!(tally.holds + tally.violated + tally.not_yet + tally.not_seen, 40, "{}", tally.id);
            assert_eq!(tally.violated, 0, "{}", tally.id);
        }
        let decided = whole.costs.iter().find(|spread| spread.id == "decision-time").expect("a measure");
        let quantiles = decided.quantiles.expect("values");
        assert!(quantiles.least < quantiles.median && quantiles.median < quantiles.greatest, "latencies are drawn");
        assert_eq!(decided.count, 40);
    }

    /// A mistake that only some latencies show: its seeds are found, and the first of them shows it.
    #[test]
    fn violations_are_reported_with_a_reproducing_seed() {
        let link = "1/2pc?latency-model=long-tailed&refuse=p2&mistake=reopen-after-abort&until=5s";
        let sweep_results = results(link, 200, u32::MAX);
        let irrevocable = sweep_results.properties.iter().find(|tally| tally.id == "irrevocable").expect("a property");
        assert!(irrevocable.violated > 0 && irrevocable.holds > 0, "{irrevocable:?}");
        let seed = irrevocable.violated_first.expect("a seed");
        let run = Run::of(Scenario { seed, ..scenario(link) });
        let result = run.verdicts.iter().find(|result| result.property.id == "irrevocable").expect("a property");
        assert!(matches!(result.verdict, Verdict::Violated { .. }));
    }
}
