//! The status and coverage of a search as text.

use super::{Progress, SearchParameters, SearchStatus};
use crate::budget::Budget;
use faultline_scenario::words::{instant, span};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::time::Instant;
use faultline_text::say;
use faultline_text::{Text, counted, grouped};

impl SearchStatus {
    /// Its name in command-line output.
    pub fn word(self) -> &'static str {
        match self {
            SearchStatus::Searching => "searching",
            SearchStatus::Found => "found",
            SearchStatus::Covered => "covered",
            SearchStatus::OutOfRuns => "out-of-runs",
            SearchStatus::OutOfMemory => "out-of-memory",
        }
    }
}

impl Budget {
    fn uses(&self, kind: FaultKind) -> bool {
        self.allowances().iter().any(|allowance| allowance.kind == kind)
    }

    /// The fault budget as text: "2 crashes, restarts or dropped messages".
    pub fn at_most(&self, number: u8) -> Text {
        let kinds = FaultKind::ALL
            .into_iter()
            .filter(|kind| self.uses(*kind))
            .map(|kind| kind.name(number))
            .collect::<Vec<_>>();
        let kinds_zh = listed(&kinds, |name| &name.zh, "、", "或");
        let kinds = listed(&kinds, |name| &name.en, ", ", " or ");
        say!("{number} {kinds}", "{number} 次{kinds_zh}")
    }

    /// The kinds of faults that were left out: "clock jumps and slow links".
    pub fn left_out(&self) -> Text {
        let unused = FaultKind::ALL.into_iter().filter(|kind| !self.uses(*kind)).map(|kind| kind.name(2));
        let kinds: Vec<Text> = unused.chain(FaultKind::NOT_SEARCHED.into_iter().map(|(_, name)| name)).collect();
        let kinds_zh = listed(&kinds, |name| &name.zh, "、", "和");
        let kinds = listed(&kinds, |name| &name.en, ", ", " and ");
        say!("{kinds}", "{kinds_zh}")
    }
}

fn listed<'a>(names: &'a [Text], language: fn(&'a Text) -> &'a str, comma: &str, last: &str) -> String {
    let mut list = String::new();
    for (index, name) in names.iter().enumerate() {
        if index > 0 {
            list.push_str(if index + 1 == names.len() { last } else { comma });
        }
        list.push_str(language(name));
    }
    list
}

impl Progress {
    /// The injection window and the duration of each run.
    fn watched(&self, parameters: &SearchParameters) -> Text {
        let until = parameters.scenario.until;
        let window = span(until);
        let open =
            self.open.first().and_then(|index| parameters.properties.get(*index)).map(|property| &property.title);
        let (each, each_zh) = match (self.cut, open) {
            (0, _) => (", each run to completion".to_owned(), "，每次都运行到结束".to_owned()),
            (_, None) => (format!(", each simulated for {window}"), format!("，每次模拟 {window}")),
            (_, Some(Text { en, zh })) => (
                format!(", each simulated for {window}; in some “{en}” was still pending at the end"),
                format!("，每次模拟 {window}；部分运行结束时“{zh}”仍未达成"),
            ),
        };

        let to = parameters.to.map_or(until, |to| to.since(Instant::START));
        match (parameters.from.filter(|from| *from > Instant::START).map(instant), span(to)) {
            (Some(from), to) => say!(" between {from} and {to}{each}", "（故障发生在 {from} 到 {to} 之间）{each_zh}"),
            (None, first) if to < until => say!(" in the first {first}{each}", "（故障发生在前 {first} 内）{each_zh}"),
            (None, _) => say!("{each}", "{each_zh}"),
        }
    }

    /// Coverage or progress as a sentence, given the number of violated properties.
    pub fn sentence(&self, parameters: &SearchParameters, broken: usize) -> Text {
        let budget = &parameters.budget;
        let runs = grouped(self.runs);
        let counted = counted(self.runs, "run");
        let Text { en: in_all, zh: in_all_zh } = budget.at_most(budget.in_all());
        let Text { en: left_out, zh: left_out_zh } = budget.left_out();

        match (self.status, self.covered) {
            (SearchStatus::Searching, _) => {
                let depth = self.depth;
                let most = budget.in_all();
                say!(
                    "Searching with {depth} of at most {most} faults: {counted} so far",
                    "正在搜索 {depth} 个故障的组合（最多 {most} 个）：已运行 {runs} 次"
                )
            }
            (SearchStatus::Found, _) => say!("Found in {counted}", "运行 {runs} 次后找到"),
            (SearchStatus::Covered, _) => {
                let (nothing, nothing_zh) = if broken == 0 {
                    ("No violation", "未发现反例")
                } else {
                    ("No other violations", "未发现其他违反")
                };
                let Text { en: watched, zh: watched_zh } = self.watched(parameters);
                say!(
                    "{nothing} in {counted} with at most {in_all}{watched}; not a proof beyond that; not searched: {left_out}",
                    "最多 {in_all_zh}{watched_zh}：共运行 {runs} 次，{nothing_zh}；结论仅在此范围内成立；未搜索：{left_out_zh}"
                )
            }
            (SearchStatus::OutOfRuns | SearchStatus::OutOfMemory, covered) => {
                let (what, what_zh) =
                    if self.status == SearchStatus::OutOfRuns { ("run", "运行次数") } else { ("memory", "内存") };
                let (en, zh) = match covered {
                    Some(covered) => {
                        let covered = budget.at_most(covered);
                        (
                            format!("all runs with at most {} were tried", covered.en),
                            format!("最多 {}的情形都已试过", covered.zh),
                        )
                    }
                    None => ("the original run did not finish".to_owned(), "原始运行尚未完成".to_owned()),
                };
                say!(
                    "Incomplete: the search reached its {what} limit after {counted}; {en}",
                    "搜索未完成：已达到{what_zh}上限（已运行 {runs} 次）；{zh}"
                )
            }
        }
    }
}
