//! The result of the default search, as every front end shows it.

use super::coverage::{Coverage, PropertyCoverage, PropertyResult};
use super::findings::Finding;
use super::search::Search;
use crate::fault_injection::{Break, Found};
use faultline_scenario::words::{Words, instant};
use faultline_sim::sorted::sort_by_key;
use faultline_text::{Text, say};
use faultline_text::{counted, grouped};
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Status {
    Searching,
    /// It stopped at a counterexample.
    Found,
    /// Every planned run was tried.
    Complete,
    /// The budget ran out first.
    Incomplete,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counterexample {
    /// What goes wrong, in a few words.
    pub violation: Text,
    /// The added faults, one sentence each.
    pub faults: Vec<Text>,
    /// Its link, and the cause in one sentence.
    pub run: Break,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    pub status: Status,
    pub runs: u64,
    pub steps: u64,
    /// The answer in one line.
    pub summary: Text,
    /// What the scenario violates without a further fault.
    pub already: Vec<Counterexample>,
    /// A violation of the headline property, or else one that loses, duplicates or corrupts data.
    pub answer: Option<Counterexample>,
    /// The other violations, the worst first.
    pub others: Vec<Counterexample>,
    /// A warning that one of the scenario's own faults never triggered, so the search did not test what it describes.
    pub untriggered: Option<Text>,
    pub coverage: Coverage,
}

impl Report {
    /// Whether any property is violated, with or without a further fault.
    pub fn has_violation(&self) -> bool {
        self.counterexamples().next().is_some()
    }

    /// The answer, if it violates the headline property.
    pub fn headline_violation(&self) -> Option<&Counterexample> {
        let headline = self.coverage.properties.first()?;
        self.answer.as_ref().filter(|answer| answer.run.property == headline.id)
    }

    /// Whether every planned run was tried and decided every property, with all of the scenario's faults triggered.
    pub fn is_complete(&self) -> bool {
        let is_decided = |property: &PropertyCoverage| property.result != PropertyResult::Undecided;
        self.status == Status::Complete && self.untriggered.is_none() && self.coverage.properties.iter().all(is_decided)
    }

    pub fn counterexamples(&self) -> impl Iterator<Item = &Counterexample> {
        self.already.iter().chain(&self.answer).chain(&self.others)
    }

    /// The line for a search that the user has cancelled.
    pub fn cancelled(&self) -> Text {
        let (en, zh) = (counted(self.runs, "run"), grouped(self.runs));
        let already = already_line(&self.already);
        say!("{already}Incomplete: cancelled after {en}.", "{}搜索未完成：运行 {zh} 次后取消。", already.zh)
    }
}

impl Search {
    pub fn report(&self) -> Report {
        let (mut already, mut found) = (Vec::new(), Vec::new());
        for (index, finding) in self.findings.0.iter().enumerate() {
            match finding {
                Finding::None | Finding::Pending => {}
                Finding::Already(it) => already.push(self.counterexample(it, false)),
                Finding::Violated(it) => found.push((self.severity(index, it, false), self.counterexample(it, false))),
                Finding::Unhealed(it) => found.push((self.severity(index, it, true), self.counterexample(it, true))),
            }
        }
        sort_by_key(&mut found, |(severity, _)| *severity);
        let is_answer = |(severity, _): &(Severity, _)| *severity <= Severity::Data || self.status == Status::Found;
        let answer = found.first().is_some_and(is_answer).then(|| found.remove(0).1);
        let others: Vec<_> = found.into_iter().map(|(_, counterexample)| counterexample).collect();
        let (before, line) = (already_line(&already), self.line(answer.as_ref(), others.len()));
        let untriggered = self.untriggered.clone();
        // A counterexample is valid whatever the scenario's own faults did. A negative result is not.
        let caveat = untriggered.as_ref().filter(|_| answer.is_none());
        let caveat = caveat.map_or(Text::NONE, |warning| say!("{warning} ", "{}", warning.zh));
        let summary = say!("{before}{caveat}{line}", "{}{}{}", before.zh, caveat.zh, line.zh);
        let summary = Text { en: summary.en.trim_end().to_owned().into(), ..summary };
        let (status, runs, steps) = (self.status, self.runs, self.steps());
        Report { status, runs, steps, summary, already, answer, others, untriggered, coverage: self.coverage() }
    }

    fn counterexample(&self, found: &Found, is_unhealed: bool) -> Counterexample {
        let words = Words::new(found.scenario.protocol, &self.setup.topology);
        let broken = &found.property.says.broken;
        let violation = match is_unhealed {
            true => say!("{broken}, if the fault is permanent", "{}（故障一直不恢复时）", broken.zh),
            false => broken.clone(),
        };
        let faults = found.added.iter().map(|fault| words.fault(fault)).collect();
        Counterexample { violation, faults, run: Break::of(found) }
    }

    fn severity(&self, index: usize, found: &Found, is_unhealed: bool) -> Severity {
        match (index, is_unhealed, self.setup.is_about_data(found.property)) {
            (0, ..) => Severity::Headline,
            (_, true, _) => Severity::Unhealed,
            (_, false, true) => Severity::Data,
            (_, false, false) => Severity::Service,
        }
    }

    fn line(&self, answer: Option<&Counterexample>, others: usize) -> Text {
        let (runs, runs_zh) = (counted(self.runs, "run"), grouped(self.runs));
        let headline = &self.setup.properties[0].title;
        let violation = answer.map(|answer| &answer.violation);
        let what = match (self.status, &self.findings.0[0], violation) {
            (Status::Searching, ..) => return say!("Searching: {runs} so far.", "正在搜索：已运行 {runs_zh} 次。"),
            (_, Finding::Violated(_) | Finding::Unhealed(_), Some(violation)) => {
                return say!("Counterexample found. {violation}.", "找到反例：{}。", violation.zh);
            }
            (Status::Found, _, _) | (_, Finding::Already(_), Some(_)) => None,
            (_, Finding::Already(_), None) => {
                (others == 0).then(|| Text::new("further violation", "其他违反性质的情况"))
            }
            _ => Some(say!("violation of “{headline}”", "违反“{}”的情况", headline.zh)),
        };
        let after = self
            .planner
            .scope
            .from
            .map(instant)
            .map_or(Text::NONE, |from| say!(" with faults after {from}", "只在 {from} 之后注入故障，"));
        let negative = what.map_or(Text::NONE, |what| match self.status {
            Status::Complete if matches!(self.findings.0[0], Finding::Pending) => say!(
                "Incomplete: no {what} in {runs}{after}, but the property was still pending at the end of some runs. ",
                "搜索未完成：{}运行 {runs_zh} 次，没有发现{}，但部分运行结束时该性质仍未达成。",
                after.zh,
                what.zh
            ),
            Status::Complete => {
                say!("No {what} in {runs}{after}. ", "{}运行 {runs_zh} 次，没有发现{}。", after.zh, what.zh)
            }
            _ => say!(
                "Incomplete: no {what} in the {runs}{after} that the budget allows. ",
                "搜索未完成：{}预算内运行了 {runs_zh} 次，没有发现{}。",
                after.zh,
                what.zh
            ),
        });
        let positive = match (violation, others) {
            (Some(violation), _) => {
                say!("Another property can be violated. {violation}.", "其他性质可能不成立：{}。", violation.zh)
            }
            (None, 0) => Text::NONE,
            (None, 1) => Text::new("1 other property can be violated.", "另有 1 条性质可能被违反。"),
            (None, _) => say!("{others} other properties can be violated.", "另有 {others} 条性质可能被违反。"),
        };
        say!("{negative}{positive}", "{}{}", negative.zh, positive.zh)
    }
}

/// The order in which violations are reported.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Severity {
    Headline,
    Data,
    Service,
    Unhealed,
}

fn already_line(already: &[Counterexample]) -> Text {
    let Some(Counterexample { violation, .. }) = already.first() else { return Text::NONE };
    say!("This run already violates a property. {violation}. ", "这次运行本身已经违反性质：{}。", violation.zh)
}
