//! A search of SQL, with its answer as the verdicts that every search reports.

use super::design::Design;
use super::{json, shown_run, text};
use crate::memory::Memory;
use crate::progress::Progress;
use crate::verdicts::Printing;
use crate::{Conclusion, Failure};
use faultline_check::search::Watch;
use faultline_scenario::program::Warning;
use faultline_search::brief::{Brief, NextStep};
use faultline_search::fault_injection::Counterexample;
use faultline_search::verdicts::Row;
use faultline_search::{Verdict, Verdicts};
use faultline_sql::answer::{Finding, Note, Run};
use faultline_sql::log::Sessions;
use faultline_sql::{self as sql, Answer, Budget, Move};
use faultline_text::{Text, counted, grouped, say};
use serde_json::Value;
use std::io::Write;
use std::time::Duration;
use web_time::Instant;

const SMALLER_WORKLOAD: Text = Text::new(
    "More steps would not help. Use fewer sessions or rows: most races need only two or three of each.",
    "增加步数没有帮助。请减少会话或数据：多数竞争只需要两三个会话、两三行数据。",
);

/// A finished search.
pub(crate) struct Searched {
    pub design: Design,
    pub answer: Answer,
    /// A row for each of the answer's findings.
    pub verdicts: Verdicts,
    pub elapsed: Duration,
    pub peak_memory_bytes: Option<u64>,
    budget: Budget,
}

/// For all of the engine's levels.
pub(crate) fn budget(states: Option<u64>) -> Budget {
    let mut budget = Budget::COMMAND_LINE;
    budget.states = states.map_or(budget.states, |states| states.try_into().unwrap_or(u32::MAX));
    budget
}

pub(crate) fn one_level(states: Option<u64>) -> Budget {
    let mut budget = budget(states);
    budget.other_levels = false;
    budget
}

impl Searched {
    pub fn of(design: &Design, budget: Budget) -> Result<Searched, Failure> {
        let progress = Progress::start();
        Searched::watched(design, budget, &mut |status| {
            progress.show_states(status.distinct);
            None
        })
    }

    pub fn watched(design: &Design, budget: Budget, watch: &mut Watch) -> Result<Searched, Failure> {
        // A link that is copied from the page has the order of one run, which is not meant to limit the search.
        let mut design = design.clone();
        design.link.options.forget_run();

        let memory = Memory::watch();
        let start = Instant::now();
        let answer = design.answer(&design.link.options, budget, watch)?;
        let elapsed = start.elapsed();

        let verdicts = Verdicts { left_out: left_out(&design, &answer)?, ..verdicts(&design, &answer) };
        Ok(Searched { design, answer, verdicts, elapsed, peak_memory_bytes: memory.peak_bytes(), budget })
    }

    pub fn title(&self) -> String {
        text::title(&self.design, &self.answer)
    }

    /// The page leads with the same sentence and scope.
    pub fn brief(&self) -> Brief {
        let answer = &self.answer;
        let headline = answer.headline();
        let verdict = headline.map_or(Verdict::NoViolationFound, |it| qualified(it.verdict, it));
        let mut brief = Brief::new(verdict, headline.map_or(Text::NONE, explanation));
        match answer.lock_summary.clone() {
            Some(locks) if verdict == Verdict::Verified && headline.is_some_and(|it| it.remark.is_none()) => {
                brief.result = locks
            }
            locks => brief.scope.extend(locks),
        }
        let logged = answer.reproduction.as_ref().and_then(|it| it.separate());
        brief.scope.extend(logged.map(|(logged, _)| logged.sentence.clone()));
        brief.scope.extend(answer.origin.as_ref().map(|origin| say!("{origin}.", "{origin:#}。")));
        brief.scope.extend(answer.reproduction.as_ref().map(|it| it.text.clone()));
        // The log's own sentence has replaced the one that names what the run assumes.
        let is_reproduced = answer.reproduction.as_ref().is_some_and(|it| it.is_reproduced());
        let variant = shown_run(answer).variant.as_ref().filter(|_| is_reproduced);
        brief.scope.extend(variant.map(|it| it.condition.clone()));
        brief.scope.extend(answer.other_findings().filter(|_| self.verdicts.left_out.is_empty()));
        brief.scope.extend(self.qualifications());
        brief.scope.extend(answer.other_engine.clone());
        brief.scope.push(answer.scope.clone());
        brief.scope.extend(self.verdicts.left_out_sentences().take(1));
        let next = if answer.is_out_of_memory { NextStep::Change(SMALLER_WORKLOAD) } else { NextStep::SearchLonger };
        brief.next = answer.findings.iter().any(|it| it.verdict == sql::Verdict::NoViolationFound).then_some(next);
        brief.omitted = answer.details();
        if !self.verdicts.has_violation() && !answer.notes.is_empty() {
            // The count of the notes comes first.
            brief.omitted.remove(0);
        }
        brief
    }

    /// What the headline leaves out of the caveats and, unless there is a violation, of the notes.
    fn qualifications(&self) -> Vec<Text> {
        let Some(headline) = self.answer.headline() else { return Vec::new() };
        let mut notes = self.answer.caveats(headline);
        if !self.verdicts.has_violation() {
            let stated = Vec::from_iter(headline.stated_notes());
            let others = self.answer.notes.iter().filter(|it| !stated.contains(it) && !notes.contains(it));
            notes.extend(Vec::from_iter(others));
        }

        let placed = |Note { line, text, .. }: &Note| match line.map(|line| self.design.origin.line(line)) {
            Some(line) => say!("Line {line}: {text}", "第 {line} 行：{text:#}"),
            None => text.clone(),
        };
        notes.into_iter().map(placed).collect()
    }

    /// For a text that is not exact: what was guessed, and the exact SQL of that reading.
    pub fn proposal(&self) -> Option<(String, String)> {
        let proposal = self.answer.proposal.as_ref()?;
        let purpose = if self.verdicts.has_violation() && !self.answer.is_only_logged() {
            "The violation is for this reading of the text:"
        } else {
            "If this reading is right, save it as a file and check that. Otherwise correct it first:"
        };
        let sentences = Vec::from_iter(proposal.guesses.iter().map(|guess| &*guess.en).chain([purpose]));
        Some((sentences.join(" "), proposal.sql()))
    }

    /// The search is exhaustive, so one that is incomplete has stopped at a limit.
    pub fn conclusion(&self) -> Conclusion {
        if self.verdicts.has_violation() {
            Conclusion::Violated
        } else if !self.verdicts.is_complete() {
            Conclusion::NotChecked
        } else if self.answer.findings.iter().any(|it| it.has_warning()) {
            // A warning says that a violation may be hidden.
            Conclusion::Unproved
        } else if let Some((_, Sessions::NoDeadlock)) = self.answer.reproduction.as_ref().and_then(|it| it.separate()) {
            // The proof is about the sessions, which may not be the logged transactions.
            Conclusion::Unproved
        } else {
            Conclusion::Done
        }
    }

    /// For each row, the line in the file of its counterexample's decisive statement.
    pub fn lines(&self) -> Vec<Option<usize>> {
        let line = |run: &Run| run.steps.iter().take(run.key_step + 1).rev().find_map(|step| step.line);
        let lines = self.answer.findings.iter().map(|finding| finding.counterexample.as_ref().and_then(line));
        lines.map(|line| Some(self.design.origin.line(line?))).collect()
    }

    /// The main steps of the first counterexample.
    pub fn steps(&self) -> impl Iterator<Item = Text> {
        let steps = shown_run(&self.answer).steps.iter();
        steps
            .filter(|step| self.verdicts.has_violation() && !step.is_minor)
            .map(|step| text::narration(&self.answer, step))
    }

    pub(crate) fn to_json(&self) -> Value {
        json::explored(self)
    }

    /// What `explore` prints below the title.
    pub fn write(&self, is_verbose: bool, out: &mut dyn Write) -> Result<(), Failure> {
        let longer = &format!("--steps {}", u64::from(self.budget.states) * 10);
        text::write_search(self, Printing { is_verbose, longer }, out)
    }
}

pub(super) fn verdict(verdict: sql::Verdict) -> Verdict {
    match verdict {
        sql::Verdict::Verified => Verdict::Verified,
        sql::Verdict::NoViolationFound => Verdict::NoViolationFound,
        sql::Verdict::NotChecked => Verdict::NotChecked,
        sql::Verdict::Violated => Verdict::Violated,
    }
}

/// A warning says that a violation may be hidden, so a pass gets no ✓. It is about the text, so it holds at every level.
pub(super) fn qualified(own: sql::Verdict, finding: &Finding) -> Verdict {
    if own == sql::Verdict::Verified && finding.has_warning() { Verdict::NoViolationFound } else { verdict(own) }
}

/// The property's question, and its answer.
pub(super) fn explanation(Finding { question, sentence, .. }: &Finding) -> Text {
    say!("{question} {sentence}", "{question:#}{sentence:#}")
}

pub(super) fn verdicts(design: &Design, answer: &Answer) -> Verdicts {
    let rows = answer.findings.iter().map(|finding| row(design, answer, finding)).collect();
    let mut verdicts = Verdicts { rows, assumptions: Some(answer.scope.clone()), ..Verdicts::default() };
    for Note { line, text, .. } in &answer.notes {
        let message = text.clone();
        match line.and_then(|line| design.origin.line(line).try_into().ok()) {
            Some(line) => verdicts.warnings.push(Warning { line, column: 0, length: 0, message, property: None }),
            None => verdicts.notes.push(message),
        }
    }
    verdicts
}

fn left_out(design: &Design, answer: &Answer) -> Result<Vec<Text>, Failure> {
    if design.link.options.properties.is_empty() {
        return Ok(Vec::new());
    }
    let all = design.overview()?.findings.into_iter().map(|finding| finding.property);
    let others = all.filter(|id| answer.findings.iter().all(|finding| finding.property != *id));
    Ok(others.map(|id| say!("the property “{id}”", "性质“{id}”")).collect())
}

fn row(design: &Design, answer: &Answer, finding: &Finding) -> Row {
    let id = &finding.property;
    let states = counted(answer.states, "state");
    let number = grouped(answer.states);
    let detail = match finding.verdict {
        sql::Verdict::NotChecked => finding.sentence.clone(),
        sql::Verdict::Verified if finding.has_warning() => {
            let sentence = &finding.sentence;
            say!(
                "no violation in {states}, but no proof. {sentence}",
                "{number} 个状态中未发现反例，但不算证明。{sentence:#}"
            )
        }
        sql::Verdict::Verified => say!("verified: {states}", "已验证：{number} 个状态"),
        sql::Verdict::NoViolationFound => {
            say!("no violation in {states}; not exhaustive", "{number} 个状态中未发现反例（未穷尽）")
        }
        sql::Verdict::Violated => Text::new("violated", "不成立"),
    };

    let counterexample = |run: &Run| Counterexample {
        property: id.clone(),
        link: design.link_of(answer, run, &[id]),
        added: run.order.0.iter().filter(|it| matches!(it, Move::Disconnect(_))).map(Move::to_string).collect(),
        order: Some(run.order.0.len() as u32),
        at: run.key_step as u32,
        instant: faultline_sim::time::Instant::START,
        why: explanation(finding),
        line: None,
    };
    Row {
        property: id.clone(),
        title: say!("{id}", "{id}"),
        verdict: qualified(finding.verdict, finding),
        detail,
        counterexample: finding.counterexample.as_ref().map(counterexample),
        threshold: None,
        verified_faults: (qualified(finding.verdict, finding) == Verdict::Verified)
            .then_some(design.link.options.faults as u8),
        any_faults: false,
        exceptions: Text::NONE,
        is_complete: matches!(finding.verdict, sql::Verdict::Verified | sql::Verdict::Violated),
    }
}
