//! Searches one design, and places its results on the lines of its file.

use super::find::{Design, Program};
use super::mark::Expected;
use super::open::{Findings, Opened, links_in};
use crate::explore::Options;
use crate::{Conclusion, FINE, Failure, Requirement};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::program::NO_ERRORS;
use faultline_search::verdicts::Row;
use faultline_search::{Verdict, Verdicts};
use serde_json::{Value, json};

/// In an annotation, the rest of the message is the link.
pub(super) const BEFORE_LINK: &str = "\nCounterexample: ";

/// From the best to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Outcome {
    NoViolation,
    FailsAsExpected,
    /// No violation was found, but something was not checked, or the search falls short of what was required.
    Incomplete,
    /// It is marked `fails`, and does not.
    DoesNotFail,
    Violated,
    Invalid,
}

/// A message about one line of the file.
pub(super) struct Annotation {
    pub is_error: bool,
    pub line: usize,
    pub message: String,
}

pub(super) struct Checked {
    /// `None` for a link.
    pub file: Option<String>,
    /// The file with the line of its block, or the link.
    pub place: String,
    pub title: String,
    pub conclusion: Conclusion,
    pub outcome: Outcome,
    /// The short form of its verdict, in one line.
    pub summary: String,
    /// The link of the design, and its verdicts.
    pub searched: Option<(String, Verdicts)>,
    /// The label of the full verdicts.
    pub details: String,
    /// The steps of its first counterexample, each with its number unless it is a fold.
    pub steps: Vec<(Option<u32>, String)>,
    /// For SQL that is not exact: a paragraph, and the SQL of its reading.
    pub proposal: Option<(String, String)>,
    pub annotations: Vec<Annotation>,
    /// What `explore` prints for a single design.
    pub text: String,
    pub json: Value,
}

impl Outcome {
    /// Its name in JSON.
    pub fn word(self) -> &'static str {
        match self {
            Outcome::NoViolation => "no-violation",
            Outcome::FailsAsExpected => "fails-as-expected",
            Outcome::Incomplete => "incomplete",
            Outcome::DoesNotFail => "does-not-fail",
            Outcome::Violated => "violated",
            Outcome::Invalid => "invalid",
        }
    }
}

impl Expected {
    /// The violation that is expected, if the search has found it. A run-time error is expected only by its name.
    pub fn found<'a>(&self, verdicts: &'a Verdicts) -> Option<&'a Row> {
        let Expected::Violation(wanted) = self else {
            return None;
        };
        let is_wanted = |row: &Row| wanted.as_ref().map_or(row.property != NO_ERRORS, |_| self.names(&row.property));
        verdicts.rows.iter().find(|row| row.counterexample.is_some() && is_wanted(row))
    }

    /// A mark does not distinguish underscores from hyphens.
    pub fn names(&self, property: &str) -> bool {
        self.property().is_some_and(|id| id == property.replace('_', "-"))
    }

    pub fn property(&self) -> Option<&str> {
        if let Expected::Violation(Some(id)) = self { Some(id) } else { None }
    }
}

/// The conclusion about a block that is marked `fails`, given that of a search which has not found that violation.
pub(super) fn without_expected_violation(search: Conclusion) -> Conclusion {
    match search {
        // The mark is wrong.
        Conclusion::Done | Conclusion::Unproved | Conclusion::BadInput => Conclusion::BadInput,
        Conclusion::OutOfBudget | Conclusion::NotChecked => Conclusion::NotChecked,
        Conclusion::Violated => Conclusion::Violated,
    }
}

/// The conclusion, the outcome that names it, and a sentence about it.
fn outcome_of(findings: &Findings, expected: &Expected, requirement: Requirement) -> (Conclusion, Outcome, String) {
    let Findings { verdicts, brief, .. } = findings;
    if let Some(Row { title, .. }) = expected.found(verdicts) {
        return (Conclusion::Done, Outcome::FailsAsExpected, format!("It fails as expected: “{title}” is violated."));
    }

    let must_fail = matches!(expected, Expected::Violation(_));
    let conclusion = if must_fail { without_expected_violation(findings.conclusion) } else { findings.conclusion };
    let summary = brief.sentences().fold(brief.result.to_string(), |all, next| format!("{all} {next}"));
    let (outcome, summary) = match conclusion {
        Conclusion::Violated => (Outcome::Violated, summary),
        Conclusion::BadInput => (Outcome::DoesNotFail, "It is marked `fails`, but no violation was found.".to_owned()),
        _ if conclusion.exit_code(requirement) == FINE => (Outcome::NoViolation, summary),
        _ if must_fail => (Outcome::Incomplete, format!("It is marked `fails`. {summary}")),
        Conclusion::Unproved => (Outcome::Incomplete, format!("Not verified. {summary}")),
        _ => (Outcome::Incomplete, summary),
    };
    (conclusion, outcome, summary)
}

impl Checked {
    pub fn of(design: &Design, options: &Options, base: Option<&str>, catalogue: Catalogue) -> Checked {
        let (file, fence, name) = match design {
            Design::Link(link) => (None, 0, link),
            Design::Program(Program { file, fence, .. }) => (Some(file), *fence, file),
            Design::Unreadable { file, line, .. } => (Some(file), *line, file),
        };
        let mut checked = Checked {
            file: file.cloned(),
            place: if fence == 0 { name.clone() } else { format!("{name}:{fence}") },
            title: String::new(),
            conclusion: Conclusion::BadInput,
            outcome: Outcome::Invalid,
            summary: "It has an input error.".to_owned(),
            searched: None,
            details: String::new(),
            steps: Vec::new(),
            proposal: None,
            annotations: Vec::new(),
            text: String::new(),
            json: json!({}),
        };

        let searched = match design {
            Design::Unreadable { why, .. } => Err(Failure::Input(why.clone())),
            Design::Link(link) => Opened::of_link(link, catalogue)
                .and_then(|opened| checked.search(&opened, &Program::default(), options, base, catalogue)),
            Design::Program(program) => program
                .open(catalogue)
                .and_then(|opened| checked.search(&opened, program, options, base, catalogue))
                .map_err(|failure| program.located(failure)),
        };
        match searched {
            Ok(()) => {}
            Err(Failure::Lines(errors)) => checked.refuse(errors),
            Err(failure) => checked.refuse(vec![(fence.max(1), failure.to_string())]),
        }

        checked.json["file"] = json!(file);
        checked.json["line"] = json!((fence > 0).then_some(fence));
        checked.json["outcome"] = checked.outcome.word().into();
        checked
    }

    fn refuse(&mut self, errors: Vec<(usize, String)>) {
        self.text = errors.iter().map(|(_, message)| format!("{message}\n")).collect();
        self.json["errors"] =
            errors.iter().map(|(line, message)| json!({ "line": line, "message": message })).collect();
        self.annotations =
            errors.into_iter().map(|(line, message)| Annotation { is_error: true, line, message }).collect();
    }

    fn search(
        &mut self,
        opened: &Opened,
        program: &Program,
        options: &Options,
        base: Option<&str>,
        catalogue: Catalogue,
    ) -> Result<(), Failure> {
        let mut findings = opened.search(&program.expected, options, catalogue)?;

        // Links open on the site. JSON keeps them as `explore` prints them for a single design.
        let site = base.map(|base| format!("{base}#")).unwrap_or_default();
        for link in links_in(&mut findings.verdicts) {
            findings.text = findings.text.replace(&format!(" {link}\n"), &format!(" {site}{link}\n"));
            link.insert_str(0, &site);
        }

        (self.conclusion, self.outcome, self.summary) = outcome_of(&findings, &program.expected, options.requirement);
        self.annotate(&findings, program.fence.max(1));
        self.details = findings.brief.details().to_string();
        self.title = findings.title;
        self.steps = findings.steps;
        self.proposal = findings.proposal;
        self.text = findings.text;
        self.json = findings.json;
        self.searched = Some((site + &opened.link(), findings.verdicts));
        Ok(())
    }

    fn annotate(&mut self, findings: &Findings, first_line: usize) {
        let Findings { verdicts, lines, shift, .. } = findings;
        let mut add = |is_error, line, message| self.annotations.push(Annotation { is_error, line, message });
        match self.outcome {
            Outcome::DoesNotFail | Outcome::Incomplete => add(true, first_line, self.summary.clone()),
            Outcome::Violated => {
                for (row, line) in verdicts.rows.iter().zip(lines).filter(|(row, _)| row.verdict == Verdict::Violated) {
                    let title = &row.title;
                    let detail = &row.detail;
                    let run = row
                        .counterexample
                        .as_ref()
                        .map(|found| format!("\n{}{BEFORE_LINK}{}\n", found.why, found.link));
                    let line = line.unwrap_or(first_line);
                    add(true, line, format!("“{title}”: {detail}{}", run.unwrap_or_default()));
                }
            }
            Outcome::NoViolation | Outcome::FailsAsExpected | Outcome::Invalid => {}
        }
        for warning in &verdicts.warnings {
            add(false, shift + usize::from(warning.line), warning.message.to_string());
        }
    }
}
