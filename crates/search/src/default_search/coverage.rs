//! What a search covered and what it did not.

use super::findings::Finding;
use super::frontier::Queue;
use super::planner::Planner;
use super::report::Status;
use super::search::Search;
use crate::verdicts::{Verdict, Verdicts};
use faultline_check::PropertyKind;
use faultline_scenario::program::unreached_lines;
use faultline_scenario::words::instant;
use faultline_sim::time::{Instant, Span};
use faultline_text::{Text, say};
use faultline_text::{counted, grouped};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Coverage {
    /// The headline first.
    pub properties: Vec<PropertyCoverage>,
    /// Single faults.
    pub kinds: Vec<KindCoverage>,
    pub pairs: KindCoverage,
    pub walks: u64,
    /// When faults were injected.
    pub from: Option<Instant>,
    pub to: Instant,
    /// The longest pause or delay.
    pub longest: Span,
    /// The lines of a program that no run reached, each with its text. Empty if the search stopped at a counterexample.
    pub unreached: Vec<(u16, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PropertyCoverage {
    pub id: String,
    pub title: Text,
    pub result: PropertyResult,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PropertyResult {
    NoViolationFound,
    /// The search stopped early, at a counterexample for another property.
    Stopped,
    /// A liveness property that was still pending when some run ended, although its faults had healed.
    Undecided,
    ViolatedIfPermanent,
    Violated,
    AlreadyViolated,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KindCoverage {
    /// As links write it.
    pub key: String,
    pub name: Text,
    pub tried: u64,
    /// Planned, but not tried.
    pub left: u64,
}

impl Search {
    pub(super) fn coverage(&self, verdicts: &Verdicts) -> Coverage {
        let property = |(property, finding): (&&faultline_check::Property, &Finding)| PropertyCoverage {
            id: property.id.to_owned(),
            title: property.title.clone(),
            result: match finding {
                _ if finding.is_violated_already() => PropertyResult::AlreadyViolated,
                Finding { counterexample: Some(_), .. } => PropertyResult::Violated,
                Finding { beyond: Some(beyond), .. } if beyond.breaches.iter().all(|it| it.is_permanent()) => {
                    PropertyResult::ViolatedIfPermanent
                }
                _ if self.status == Status::Found => PropertyResult::Stopped,
                _ if verdicts.row(property.id).is_some_and(|row| row.verdict == Verdict::NotChecked) => {
                    PropertyResult::Undecided
                }
                _ => PropertyResult::NoViolationFound,
            },
        };

        let all = self.setup.properties.iter().zip(&self.findings.0);
        let left = |queue: &Queue| queue.waiting as u64 + queue.dropped;
        let Planner { singles, lengths, actions, .. } = &self.planner;
        let kinds = singles.queues().iter().enumerate().map(|(index, (kind, _))| {
            let (key, name) = kind.described(self.setup.scenario.protocol);
            let [first, other, action] = [singles, lengths, actions].map(|it| &it.queues()[index].1);
            // A proof makes the other lengths unnecessary.
            let lengths_left = if self.is_verified() { 0 } else { left(other) };
            let tried = first.tried + other.tried + action.tried;
            KindCoverage { key, name, tried, left: left(first) + lengths_left + left(action) }
        });
        let pairs = || self.planner.pairs.queues().iter().map(|(_, queue)| queue);
        let scope = self.planner.scope;

        Coverage {
            properties: all.filter(|(property, _)| property.kind != PropertyKind::Sometimes).map(property).collect(),
            kinds: kinds.filter(|kind| kind.tried + kind.left > 0).collect(),
            pairs: KindCoverage {
                key: "pairs".to_owned(),
                name: Text::new("pairs of faults", "两个故障的组合"),
                tried: pairs().map(|queue| queue.tried).sum(),
                left: pairs().map(left).sum(),
            },
            walks: self.walks.count,
            from: scope.from,
            to: scope.to,
            longest: scope.longest.max(self.tally.longest_delay),
            unreached: if self.status == Status::Found { Vec::new() } else { unreached_lines(&self.setup.scenario) },
        }
    }
}

impl KindCoverage {
    fn words(&self) -> Text {
        let tried = grouped(self.tried);
        let all = grouped(self.tried + self.left);
        match self.left {
            0 => say!("all {all} planned runs", "计划的 {all} 次全部完成"),
            _ => say!("{tried} of {all} planned runs", "计划 {all} 次，完成 {tried} 次"),
        }
    }
}

impl Coverage {
    pub const TITLE: Text = Text::new("Search coverage", "搜索覆盖范围");

    pub const UNREACHED: Text =
        Text::new("No run reached these lines, so they were not checked:", "以下代码行从未执行，因此没有得到检查：");

    /// What the timed runs covered: sections with a heading, and rows of a label and a value.
    pub fn sections(&self) -> [(Text, Vec<(Text, Text)>); 2] {
        let kinds = self.kinds.iter().chain([&self.pairs]).map(|kind| (kind.name.clone(), kind.words()));
        let walks = counted(self.walks, "walk");
        let walks_zh = grouped(self.walks);
        let walks = (self.walks > 0)
            .then(|| (Text::new("random interleavings", "随机交错"), say!("{walks}", "随机游走 {walks_zh} 次")));

        let from = instant(self.from.unwrap_or(Instant::START));
        let to = instant(self.to);
        let longest = self.longest.short();
        let limits = vec![
            (
                Text::new("Time range", "时间范围"),
                say!("faults between {from} and {to}", "故障发生在 {from} 到 {to} 之间"),
            ),
            (
                Text::new("Pauses and delays", "停顿与延迟"),
                say!("sampled durations up to {longest}", "对时长抽样，上限为 {longest}"),
            ),
            (
                Text::new("Not covered", "未覆盖"),
                Text::new(
                    "the combinations of faults that were not sampled, and other seeds, settings and workloads",
                    "未被抽样到的故障组合，以及其他种子、配置和负载",
                ),
            ),
        ];

        [(Text::new("Faults", "故障"), kinds.chain(walks).collect()), (Text::new("Limits", "范围"), limits)]
    }
}
