//! The result of the default search, as every front end shows it.

use super::coverage::Coverage;
use super::search::Search;
use crate::Search as _;
use crate::fault_injection::{Counterexample, Found};
use crate::verdicts::{ANY_FAULTS, Row, Verdict, Verdicts};
use faultline_check::{Property, PropertyKind};
use faultline_scenario::program::NO_ERRORS;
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
pub struct ExplainedCounterexample {
    /// What goes wrong, in a few words.
    pub violation: Text,
    /// The added faults, one sentence each.
    pub faults: Vec<Text>,
    /// Its link, and the cause in one sentence.
    pub run: Counterexample,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    pub status: Status,
    pub runs: u64,
    pub steps: u64,
    /// How much of its budget the search has used.
    pub percent_spent: u8,
    /// The answer in one line.
    pub summary: Text,
    /// What the scenario violates without a further fault.
    pub already: Vec<ExplainedCounterexample>,
    /// A violation of the headline property, or else one that loses, duplicates or corrupts data.
    pub answer: Option<ExplainedCounterexample>,
    /// The other violations inside the assumptions, the worst first.
    pub others: Vec<ExplainedCounterexample>,
    /// A warning that one of the scenario's own faults never triggered, so the search did not test what it describes.
    pub untriggered: Option<Text>,
    pub coverage: Coverage,
    pub verdicts: Verdicts,
    /// Whether it ended with neither a proof nor its answer, so that a larger budget may find one.
    pub can_go_further: bool,
}

impl Report {
    /// Whether any property is violated, with or without a further fault.
    pub fn has_violation(&self) -> bool {
        self.verdicts.has_violation()
    }

    /// The answer, if it violates the headline property.
    pub fn headline_violation(&self) -> Option<&ExplainedCounterexample> {
        let headline = self.coverage.properties.first()?;
        self.answer.as_ref().filter(|answer| answer.run.property == headline.id)
    }

    /// Whether every planned run was tried and decided every property, with all of the scenario's faults triggered.
    pub fn is_complete(&self) -> bool {
        self.status == Status::Complete && self.verdicts.is_complete()
    }

    pub fn counterexamples(&self) -> impl Iterator<Item = &ExplainedCounterexample> {
        self.already.iter().chain(&self.answer).chain(&self.others)
    }

    /// The verdicts of a search that was cancelled. Only its counterexamples are conclusive.
    pub fn verdicts_when_cancelled(&self) -> Verdicts {
        let mut verdicts = self.verdicts.clone();
        for row in verdicts.rows.iter_mut().filter(|row| row.counterexample.is_none()) {
            row.withdraw(&Text::new("the search was cancelled", "搜索已取消"));
        }
        verdicts
    }

    /// The line for a search that the user has cancelled.
    pub fn cancelled(&self) -> Text {
        let en = counted(self.runs, "run");
        let zh = grouped(self.runs);
        let already = already_line(&self.already);
        say!("{already}Incomplete: cancelled after {en}.", "{}搜索未完成：运行 {zh} 次后取消。", already.zh)
    }
}

impl Search {
    pub fn report(&self) -> Report {
        let mut already = Vec::new();
        let mut found = Vec::new();
        for (index, finding) in self.findings.0.iter().enumerate() {
            match &finding.counterexample {
                Some(it) if finding.is_violated_already() => already.push(self.counterexample(it)),
                Some(it) => found.push((self.severity(index, it), self.counterexample(it))),
                None => {}
            }
        }

        let verdicts = self.verdicts();
        sort_by_key(&mut found, |(severity, _)| *severity);
        let is_answer = |(severity, _): &(Severity, _)| *severity <= Severity::Data || self.status == Status::Found;
        let answer = found.first().is_some_and(is_answer).then(|| found.remove(0).1);
        let others: Vec<_> = found.into_iter().map(|(_, counterexample)| counterexample).collect();

        let before = already_line(&already);
        let line = self.line(&verdicts, answer.as_ref(), others.len());
        let untriggered = self.untriggered.clone();
        // A counterexample is valid whatever the scenario's own faults did. A negative result is not.
        let caveat = untriggered.as_ref().filter(|_| answer.is_none());
        let caveat = caveat.map_or(Text::NONE, |warning| say!("{warning} ", "{}", warning.zh));
        let summary = say!("{before}{caveat}{line}", "{}{}{}", before.zh, caveat.zh, line.zh);
        let summary = Text { en: summary.en.trim_end().to_owned().into(), ..summary };

        // The sampler never runs out of runs.
        let can_go_further = matches!(self.status, Status::Complete | Status::Incomplete) && !self.is_verified();

        Report {
            status: self.status,
            runs: self.runs,
            steps: self.steps(),
            percent_spent: self.percent_spent(),
            summary,
            already,
            answer,
            others,
            untriggered,
            coverage: self.coverage(&verdicts),
            verdicts,
            can_go_further,
        }
    }

    fn counterexample(&self, found: &Found) -> ExplainedCounterexample {
        let words = Words::new(found.scenario.protocol, &self.setup.topology);
        let faults = found.added.iter().map(|fault| words.fault(fault)).collect();
        ExplainedCounterexample {
            violation: found.property.says.broken.clone(),
            faults,
            run: Counterexample::of(found),
        }
    }

    fn severity(&self, index: usize, found: &Found) -> Severity {
        match (index, self.setup.is_about_data(found.property)) {
            (0, _) => Severity::Headline,
            (_, true) => Severity::Data,
            (_, false) => Severity::Service,
        }
    }

    /// The line for a search without a counterexample whose answer is something other than "no violation found".
    fn line_without_counterexample(&self, verdicts: &Verdicts) -> Option<Text> {
        let first =
            |verdict| verdicts.rows.iter().find(|row| row.verdict == verdict).map(|row| (&row.title, &row.detail));
        if let Some((title, _)) = first(Verdict::Violated) {
            return Some(say!("No run reaches “{title}”.", "没有任何运行能达到“{title:#}”。"));
        }

        let not_checked = first(Verdict::NotChecked).filter(|_| self.untriggered.is_none());
        if let Some((title, detail)) = not_checked
            && (*title == verdicts.rows[0].title || self.setup.is_program())
        {
            return Some(say!("Incomplete: “{title}” was {detail}.", "搜索未完成：“{title:#}”{detail:#}。"));
        }

        let is_verified = |(row, property): (&Row, &&Property)| {
            row.verdict == Verdict::Verified || property.kind == PropertyKind::Sometimes
        };
        let is_verified = verdicts.rows.iter().zip(&self.setup.properties).all(is_verified);
        let Row { exceptions, any_faults, .. } = verdicts.weakest_proof().filter(|_| is_verified)?;
        Some(match any_faults {
            true => say!(
                "Verified for any number of faults{exceptions}: no run inside the assumptions violates a property.",
                "任意次故障下均已验证{}：在假设范围内，没有任何运行违反性质。",
                exceptions.zh
            ),
            false => say!(
                "Verified{exceptions}: no run inside the assumptions violates a property.",
                "已验证{}：在假设范围内，没有任何运行违反性质。",
                exceptions.zh
            ),
        })
    }

    /// The line while the search runs. It names a proof at once, since the other stages may take much longer.
    fn progress(&self, verdicts: &Verdicts) -> Text {
        let running = self.statistics().filter(|checker| checker.end.is_none());
        let activity = match running.map(|checker| checker.states).or(self.any_faults.states()).map(grouped) {
            Some(states) => {
                say!("Model checking: {states} states so far.", "正在进行模型检查：已搜索 {states} 个状态。")
            }
            None => {
                let runs = counted(self.runs, "run");
                say!("Searching: {runs} so far.", "正在搜索：已运行 {} 次。", grouped(self.runs))
            }
        };

        let mut own = verdicts.rows.iter().take(self.findings.0.len()).enumerate();
        let proved = own.find_map(|(index, row)| Some((row, self.provisional_proof(index)?)));
        let Some((Row { title, .. }, proof)) = proved.filter(|(row, _)| row.property != NO_ERRORS) else {
            return activity;
        };
        let bounds = self.bounds(proof);
        say!(
            "{activity} Provisional result: “{title}” is {ANY_FAULTS}{bounds}.",
            "{}初步结果：“{}”在{ANY_FAULTS:#}{}。",
            activity.zh,
            title.zh,
            bounds.zh
        )
    }

    fn line(&self, verdicts: &Verdicts, answer: Option<&ExplainedCounterexample>, others: usize) -> Text {
        let runs = counted(self.runs, "run");
        let runs_zh = grouped(self.runs);
        if self.status == Status::Searching {
            return self.progress(verdicts);
        }

        if self.findings.0.iter().all(|finding| finding.counterexample.is_none())
            && let Some(line) = self.line_without_counterexample(verdicts)
        {
            return line;
        }

        let headline = &self.setup.properties[0].title;
        let finding = &self.findings.0[0];
        let violation = answer.map(|answer| &answer.violation);
        let is_already = finding.is_violated_already();
        let what = match violation {
            Some(violation) if finding.counterexample.is_some() && !is_already => {
                return say!("Counterexample found. {violation}.", "找到反例：{}。", violation.zh);
            }
            _ if self.status == Status::Found || (is_already && (violation.is_some() || others > 0)) => None,
            _ if is_already => Some(Text::new("further violation", "其他违反性质的情况")),
            _ => Some(say!("violation of “{headline}”", "违反“{}”的情况", headline.zh)),
        };

        let from = self.planner.scope.from.map(instant);
        let after = from.map_or(Text::NONE, |from| say!(" with faults after {from}", "只在 {from} 之后注入故障，"));
        let negative = what.map_or(Text::NONE, |what| match self.status {
            _ if verdicts.rows[0].any_faults => {
                let exceptions = &verdicts.rows[0].exceptions;
                say!(
                    "“{headline}” is {ANY_FAULTS}{exceptions}. ",
                    "“{}”在{ANY_FAULTS:#}{}。",
                    headline.zh,
                    exceptions.zh
                )
            }
            Status::Complete if !is_already && !verdicts.rows[0].is_complete => say!(
                "Incomplete: no {what} in {runs}{after}. ",
                "搜索未完成：{}运行 {runs_zh} 次，没有发现{}。",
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
}

fn already_line(already: &[ExplainedCounterexample]) -> Text {
    let Some(ExplainedCounterexample { violation, .. }) = already.first() else { return Text::NONE };
    say!("This run already violates a property. {violation}. ", "这次运行本身已经违反性质：{}。", violation.zh)
}
