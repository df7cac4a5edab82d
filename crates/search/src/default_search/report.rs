//! The result of the default search, as every front end shows it.

use super::coverage::Coverage;
use super::search::Search;
use crate::Search as _;
use crate::brief::Brief;
use crate::fault_injection::{Counterexample, Found};
use crate::verdicts::Verdicts;
use faultline_scenario::words::Words;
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
pub struct DefaultSearchReport {
    pub status: Status,
    pub runs: u64,
    pub steps: u64,
    /// How much of its budget the search has used.
    pub percent_spent: u8,
    /// Its progress, or else its result and scope, in one line.
    pub summary: Text,
    /// The best result so far, while it is searching.
    pub provisional: Option<Text>,
    /// The verdicts in their short form. Only a counterexample is final while it is searching.
    pub brief: Brief,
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

impl DefaultSearchReport {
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
    pub fn report(&self) -> DefaultSearchReport {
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

        let brief = self.brief(&verdicts, already.first().or(answer.as_ref()).or(others.first()));
        let summary = match self.status {
            Status::Searching => {
                let before = already_line(&already);
                let progress = self.progress();
                say!("{before}{progress}", "{}{}", before.zh, progress.zh)
            }
            _ => brief.summary(),
        };

        DefaultSearchReport {
            status: self.status,
            runs: self.tally.runs,
            steps: self.steps(),
            percent_spent: self.percent_spent(),
            summary,
            provisional: (self.status == Status::Searching).then(|| self.result_so_far()).flatten(),
            brief,
            already,
            answer,
            others,
            untriggered: self.tally.untriggered.clone(),
            coverage: self.coverage(&verdicts),
            verdicts,
            can_go_further: self.can_go_further(),
        }
    }

    fn counterexample(&self, found: &Found) -> ExplainedCounterexample {
        let words = Words::new(found.scenario.protocol, &self.setup.topology);
        let faults = found.added.iter().map(|fault| words.fault(fault)).collect();
        ExplainedCounterexample {
            violation: found.property.text.broken.clone(),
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

    /// The line while the search runs.
    fn progress(&self) -> Text {
        let running = self.statistics().filter(|checker| checker.end.is_none());
        match running.map(|checker| checker.states).or(self.any_faults.states()).map(grouped) {
            Some(states) => {
                say!("Model checking: {states} states so far.", "正在进行模型检查：已搜索 {states} 个状态。")
            }
            None => {
                let runs = counted(self.tally.runs, "run");
                say!("Searching: {runs} so far.", "正在搜索：已运行 {} 次。", grouped(self.tally.runs))
            }
        }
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
