//! The model checker's serialisable report.

use super::search::OrderSearch;
use crate::fault_injection::{Budget, memory};
use crate::verdicts::Row;
use crate::{Search as _, Verdict, Verdicts};
use faultline_check::search::{End, Finding, Identity, Outcome};
use faultline_scenario::program::unreached_lines;
use faultline_text::Text;
use faultline_text::say;
use faultline_text::{counted, grouped};
use serde::{Deserialize, Serialize};

/// A progress report or final result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ModelCheckReport {
    /// Why it ended; `None` while it searches or builds counterexamples.
    pub end: Option<End>,
    /// Distinct states.
    pub states: u64,
    /// Initial states and the results of all transitions, repeats included.
    pub generated: u64,
    /// Levels; the initial states are level 1.
    pub depth: u32,
    /// States discovered but not yet expanded.
    pub frontier: u64,
    pub memory_bytes: u64,
    /// Coverage or progress, in one sentence.
    pub sentence: Text,
    /// The risk of a fingerprint collision, once the search has ended.
    pub identity: Option<Text>,
    /// The lines of a program that no run reached, once the search has ended without a counterexample.
    pub unreached: Vec<(u16, String)>,
    /// It has no rows until the search has ended.
    pub verdicts: Verdicts,
}

impl ModelCheckReport {
    /// The search's current report.
    pub fn of(search: &OrderSearch) -> ModelCheckReport {
        let progress = search.progress;
        let report = search.report.as_ref().filter(|report| search.found.len() >= report.findings.len());
        let identity = report.map(|report| match report.identity {
            Identity::Exact => Text::new("States were compared exactly, so collisions are impossible", "状态经过精确比较，不存在哈希冲突"),
            Identity::Fingerprint { collision_odds } => say!(
                "States were compared by 64-bit fingerprints; the probability of a collision is at most {collision_odds:.1e}",
                "用 64 位指纹区分状态；哈希冲突的概率不超过 {collision_odds:.1e}"
            ),
        });

        let mut search_report = ModelCheckReport {
            end: report.map(|report| report.end),
            states: progress.distinct,
            generated: progress.generated,
            depth: progress.depth,
            frontier: progress.frontier,
            memory_bytes: progress.memory_bytes,
            sentence: Text::same(""),
            identity,
            unreached: Vec::new(),
            verdicts: report.map_or_else(Verdicts::default, |_| search.verdicts()),
        };

        if search_report.end.is_some() && search_report.broken().is_none() {
            search_report.unreached = unreached_lines(&search.scenario);
        }

        let topology = search.scenario.protocol.topology(&search.scenario.values);
        search_report.sentence = match search_report.end {
            None if search.report.is_some() => Text::new("Building the counterexample", "正在生成反例"),
            None => search_report.progress_sentence(),
            Some(end) => match report.and_then(|report| report.findings.iter().find(|it| is_violation(it))) {
                Some(finding) => search_report.found(finding),
                None => search_report.covered(end, topology.nodes.len(), &search.budget),
            },
        };
        search_report
    }

    /// The first property that is violated.
    pub fn broken(&self) -> Option<&Row> {
        self.verdicts.rows.iter().find(|row| row.verdict == Verdict::Violated)
    }

    /// Labelled statistics, given the elapsed time.
    pub fn figures(&self, took_micros: u64) -> [(Text, String); 5] {
        let per_second = u128::from(self.states) * 1_000_000 / u128::from(took_micros.max(1));
        [
            (Text::new("States", "状态数"), grouped(self.states)),
            (Text::new("States per second", "每秒状态数"), grouped(per_second as u64)),
            (Text::new("Depth", "深度"), self.depth.to_string()),
            (Text::new("Frontier", "待展开"), grouped(self.frontier)),
            (Text::new("Memory", "内存"), memory(self.memory_bytes)),
        ]
    }

    fn progress_sentence(&self) -> Text {
        let depth = self.depth;
        let states = grouped(self.states);
        let frontier = grouped(self.frontier);
        say!(
            "Searching at depth {depth}: {states} states so far, {frontier} in the frontier",
            "正在搜索第 {depth} 层：已有 {states} 个状态，其中 {frontier} 个待展开"
        )
    }

    fn found<S>(&self, finding: &Finding<S>) -> Text {
        let states = grouped(self.states);
        let steps = finding.outcome.path().map_or(0, |path| path.steps.len() as u64);
        if finding.by_random_walk {
            return say!(
                "Found by a random walk of {steps} steps after exploring {states} states; a shorter counterexample may exist",
                "搜索 {states} 个状态后，随机游走 {steps} 步找到反例；可能存在更短的反例"
            );
        }

        let found = counted(self.states, "state");
        let shortest = counted(steps, "step");
        say!(
            "Found after exploring {found}; the shortest counterexample has {shortest}",
            "搜索 {states} 个状态后找到反例，最短为 {steps} 步"
        )
    }

    fn covered(&self, end: End, nodes: usize, budget: &Budget) -> Text {
        let states = grouped(self.states);
        let depth = self.depth;
        let (with, with_zh) = match budget.in_all() {
            0 => ("without faults".to_owned(), "无故障".to_owned()),
            most => {
                let most = budget.at_most(most);
                (format!("with at most {}", most.en), format!("最多 {}", most.zh))
            }
        };
        let all = format!("all interleavings of {nodes} nodes {with}");
        let all_zh = format!("{nodes} 个节点、{with_zh}时的所有交错");

        let limit = match end {
            End::Complete | End::Decided => None,
            End::States => Some(("state", "状态数")),
            End::Depth => Some(("depth", "深度")),
            End::Memory => Some(("memory", "内存")),
            End::Time | End::Cancelled => Some(("time", "时间")),
        };

        match limit {
            None => say!(
                "No violation in {all}: {states} states; not a proof beyond that",
                "{all_zh}：共 {states} 个状态，未发现性质被违反；结论仅在此范围内成立"
            ),
            Some((bound, bound_zh)) => say!(
                "Incomplete: the search reached its {bound} limit after {states} states while checking {all}; no violation in the states checked, up to depth {depth}",
                "搜索未完成：检查{all_zh}时达到{bound_zh}上限；已检查 {states} 个状态（深度 {depth} 以内），未发现违反性质的情况"
            ),
        }
    }
}

fn is_violation<S>(finding: &Finding<S>) -> bool {
    matches!(finding.outcome, Outcome::Violated { .. })
}
