//! Searches one design, and places its results on the lines of its file.

use super::find::{Design, Program};
use super::mark::Expected;
use crate::default_search::{Searched, request};
use crate::explore::Options;
use crate::program::{diagnostic, link_of_code};
use crate::{BAD_INPUT, FINE, Failure, INCOMPLETE, UNEXPECTED, open_searchable};
use faultline_lang::limits::SOURCE_BYTES;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::program::{Error, NO_ERRORS, code_of, marks};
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
    /// No violation was found, but the search did not finish, left a property not checked, or lacks a required proof.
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
    pub outcome: Outcome,
    /// The result in one sentence.
    pub summary: String,
    /// The link of the design, and its verdicts.
    pub searched: Option<(String, Verdicts)>,
    /// The steps of its first counterexample, each with its number unless it is a fold.
    pub steps: Vec<(Option<u32>, String)>,
    pub annotations: Vec<Annotation>,
    /// What `explore` prints for a single design.
    pub text: String,
    pub json: Value,
}

/// A design that compiles.
pub(super) struct Opened {
    /// Of the program after blank lines, so that every message has the line numbers of its file.
    pub link: Link,
    /// What is still to be added to its line numbers, where the limit on a source leaves no room for those lines.
    shift: usize,
    /// The `code` of the link, and that of the program alone. The digests of both are the same.
    codes: Option<[&'static str; 2]>,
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

    pub fn exit_code(self, requires_complete: bool) -> i32 {
        match self {
            Outcome::Incomplete if requires_complete => INCOMPLETE,
            Outcome::NoViolation | Outcome::FailsAsExpected | Outcome::Incomplete => FINE,
            Outcome::DoesNotFail | Outcome::Violated => UNEXPECTED,
            Outcome::Invalid => BAD_INPUT,
        }
    }
}

impl Expected {
    /// The violation that is expected, if the search has found it. A run-time error is expected only by its name.
    pub fn found<'a>(&self, verdicts: &'a Verdicts) -> Option<&'a Row> {
        let Expected::Violation(wanted) = self else {
            return None;
        };
        let is_wanted = |row: &Row| wanted.as_ref().map_or(row.property != NO_ERRORS, |id| *id == row.property);
        verdicts.rows.iter().find(|row| row.counterexample.is_some() && is_wanted(row))
    }

    pub fn property(&self) -> Option<&str> {
        if let Expected::Violation(Some(id)) = self { Some(id) } else { None }
    }
}

impl Program {
    fn error(&self, line: usize, message: &str) -> Annotation {
        Annotation { is_error: true, line: line.max(1), message: format!("{}:{}: {message}", self.file, line.max(1)) }
    }

    pub fn open(&self, catalogue: Catalogue) -> Result<Opened, Vec<Annotation>> {
        let located = |error: Error| Annotation {
            is_error: true,
            line: self.fence + usize::from(error.at.line),
            message: diagnostic(&self.file, &self.source, self.fence, self.indentation, &error),
        };
        let code = |source: &str| code_of(source).map_err(|all| all.into_iter().map(located).collect::<Vec<_>>());

        let padding = if self.fence + self.source.len() <= SOURCE_BYTES { self.fence } else { 0 };
        let alone = code(&self.source)?;
        let padded = code(&("\n".repeat(padding) + &self.source))?;
        let link = Link::read(&link_of_code(padded, &self.query), catalogue).map_err(|error| {
            vec![self.error(self.fence, &format!("“{}”: {}. {}", error.part, error.what, error.mend))]
        })?;
        Ok(Opened { link, shift: self.fence - padding, codes: Some([padded, alone]) })
    }
}

impl Opened {
    /// A text whose links carry the program without the blank lines.
    pub fn unpadded(&self, text: &str) -> String {
        self.codes.map_or_else(|| text.to_owned(), |[padded, alone]| text.replace(padded, alone))
    }

    /// The line that is false or has raised, or else the property's definition.
    fn line_of(&self, row: &Row) -> Option<usize> {
        let failed = row.counterexample.as_ref().and_then(|found| marks::cited_line(&found.why));
        let defines = |line: &str| {
            line.strip_prefix("def ")
                .and_then(|rest| rest.split_once('('))
                .is_some_and(|(name, _)| name.replace('_', "-") == row.property)
        };
        let source = self.link.scenario.protocol.source()?.text();
        Some(self.shift + failed.or_else(|| Some(1 + source.lines().position(defines)?))?)
    }
}

fn message_of(failure: Failure) -> String {
    match failure {
        Failure::Input(message) => message,
        Failure::Output(error) => error.to_string(),
    }
}

impl Checked {
    pub fn of(design: &Design, options: &Options, base: Option<&str>, catalogue: Catalogue) -> Checked {
        let (file, fence, name) = match design {
            Design::Link(link) => (None, 0, link),
            Design::Program(Program { file, fence, .. }) => (Some(file), *fence, file),
            Design::Unreadable { file, line, .. } => (Some(file), *line, file),
        };
        let error = |message| vec![Annotation { is_error: true, line: fence.max(1), message }];
        let mut checked = Checked {
            file: file.cloned(),
            place: if fence == 0 { name.clone() } else { format!("{name}:{fence}") },
            title: String::new(),
            outcome: Outcome::Invalid,
            summary: "It cannot be searched.".to_owned(),
            searched: None,
            steps: Vec::new(),
            annotations: Vec::new(),
            text: String::new(),
            json: json!({}),
        };
        let searched = match design {
            Design::Unreadable { why, .. } => Err(error(why.clone())),
            Design::Link(link) => open_searchable(catalogue, link)
                .and_then(|link| {
                    checked.search(
                        &Opened { link, shift: 0, codes: None },
                        &Program::default(),
                        options,
                        base,
                        catalogue,
                    )
                })
                .map_err(|failure| error(message_of(failure))),
            Design::Program(program) => program.open(catalogue).and_then(|opened| {
                let searched = checked.search(&opened, program, options, base, catalogue);
                searched.map_err(|failure| vec![program.error(fence, &message_of(failure))])
            }),
        };
        if let Err(errors) = searched {
            checked.text = errors.iter().map(|error| format!("{}\n", error.message)).collect();
            checked.json["errors"] =
                errors.iter().map(|it| json!({ "line": it.line, "message": it.message })).collect();
            checked.annotations = errors;
        }
        checked.json["file"] = json!(file);
        checked.json["line"] = json!((fence > 0).then_some(fence));
        checked.json["outcome"] = checked.outcome.word().into();
        checked
    }

    fn search(
        &mut self,
        opened: &Opened,
        program: &Program,
        options: &Options,
        base: Option<&str>,
        catalogue: Catalogue,
    ) -> Result<(), Failure> {
        let expected = &program.expected;
        let properties = expected.property().map_or_else(|| options.properties.clone(), |id| vec![id]);
        let searched = Searched::of(&request(&opened.link, &properties, options)?, catalogue)?;
        let mut verdicts = searched.report.verdicts.clone();
        let mut text = Vec::new();
        searched.write(catalogue, &mut text)?;
        (self.outcome, self.summary) = match (expected.found(&verdicts), expected) {
            (Some(Row { title, .. }), _) => {
                (Outcome::FailsAsExpected, format!("It fails as expected: “{title}” is violated."))
            }
            (None, Expected::Violation(_)) if verdicts.rows.iter().all(|row| row.counterexample.is_none()) => {
                (Outcome::DoesNotFail, "It is marked `fails`, but no violation was found.".to_owned())
            }
            _ if verdicts.has_violation() => (Outcome::Violated, searched.report.summary.to_string()),
            _ if !verdicts.is_complete() => (Outcome::Incomplete, searched.report.summary.to_string()),
            _ if options.requirement.is_met(&verdicts, &opened.link.scenario) => {
                (Outcome::NoViolation, searched.report.summary.to_string())
            }
            _ => (Outcome::Incomplete, format!("Not verified. {}", searched.report.summary)),
        };
        self.annotate(opened, &verdicts, program.fence.max(1), options.requirement.requires_complete());

        if let Some(found) = verdicts.rows.iter().find_map(|row| row.counterexample.as_ref()) {
            let run = crate::steps::run(&found.link, Some(&found.property), catalogue)?;
            self.steps = crate::steps::rows(&run).map(|row| (row.number, row.sentence.to_string())).collect();
        }

        // Links open on the site. JSON keeps them as `explore` prints them for a single design.
        let url = |link: &str| {
            format!("{}{}", base.map(|base| format!("{base}#")).unwrap_or_default(), opened.unpadded(link))
        };
        self.text = String::from_utf8_lossy(&text).into_owned();
        let rows = verdicts.rows.iter_mut().filter_map(|row| row.counterexample.as_mut());
        for found in rows.chain(verdicts.beyond.iter_mut().map(|beyond| &mut beyond.counterexample)) {
            let listed = format!(" {}\n", found.link);
            let public = url(&found.link);
            for text in self.annotations.iter_mut().map(|it| &mut it.message).chain([&mut self.text]) {
                *text = text.replace(&listed, &format!(" {public}\n"));
            }
            found.link = public;
        }
        if opened.shift > 0 {
            self.text += "The document is long, so these line numbers count from the start of the block.\n";
        }
        self.json =
            serde_json::from_str(&opened.unpadded(&searched.to_json().to_string())).expect("only a code has changed");
        self.title = opened.link.scenario.protocol.name().to_string();
        self.searched = Some((url(&opened.link.to_string()), verdicts));
        Ok(())
    }

    fn annotate(&mut self, opened: &Opened, verdicts: &Verdicts, first_line: usize, requires_complete: bool) {
        let mut add = |is_error, line, message| self.annotations.push(Annotation { is_error, line, message });
        match self.outcome {
            Outcome::DoesNotFail => add(true, first_line, self.summary.clone()),
            Outcome::Incomplete => add(requires_complete, first_line, self.summary.clone()),
            Outcome::Violated => {
                for row in verdicts.rows.iter().filter(|row| row.verdict == Verdict::Violated) {
                    let title = &row.title;
                    let detail = &row.detail;
                    let run = row
                        .counterexample
                        .as_ref()
                        .map(|found| format!("\n{}{BEFORE_LINK}{}\n", found.why, found.link));
                    let line = opened.line_of(row).unwrap_or(first_line);
                    add(true, line, format!("“{title}”: {detail}{}", run.unwrap_or_default()));
                }
            }
            Outcome::NoViolation | Outcome::FailsAsExpected | Outcome::Invalid => {}
        }
        for warning in &verdicts.warnings {
            add(false, opened.shift + usize::from(warning.line), warning.message.to_string());
        }
    }
}
