//! The verdicts of a search, as text and as JSON. Every command that searches reports them alike.

use super::{Failure, program, steps};
use faultline_export::json;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::program::Warning;
use faultline_search::brief::{Brief, NextStep};
use faultline_search::default_search::DefaultSearchReport;
use faultline_search::verdicts::{BEYOND, Beyond, NOT_CHECKED, Row};
use faultline_search::{Verdict, Verdicts};
use faultline_text::Text;
use serde_json::{Value, json};
use std::io::Write;

/// Longer titles do not widen the column.
const TITLE_WIDTH_MAX: usize = 60;

/// How a command prints a search that has a short form.
#[derive(Clone, Copy)]
pub(super) struct Printing<'a> {
    pub is_verbose: bool,
    /// The options that raise the budget.
    pub longer: &'a str,
}

impl Printing<'_> {
    pub fn write_brief(self, brief: &Brief, out: &mut dyn Write) -> Result<(), Failure> {
        writeln!(out, "{} {}", brief.verdict.sign(), brief.result)?;
        brief.sentences().try_for_each(|sentence| writeln!(out, "{sentence}"))?;
        if brief.next == Some(NextStep::SearchLonger) {
            writeln!(out, "To search longer, add {}", self.longer)?;
        }
        if !self.is_verbose && !brief.omitted.is_empty() {
            writeln!(out, "Add --verbose for {}.", Text::list(brief.omitted.clone()))?;
        }
        Ok(())
    }

    pub fn write_report(
        self,
        report: &DefaultSearchReport,
        scenario: &Scenario,
        catalogue: Catalogue,
        out: &mut dyn Write,
    ) -> Result<(), Failure> {
        self.write_brief(&report.brief, out)?;
        if let Some(path) = report.brief.path.as_ref().filter(|_| !self.is_verbose) {
            writeln!(out, "\n{}", path.heading)?;
            for step in &path.steps {
                writeln!(out, "    {step}")?;
            }
        }
        if self.is_verbose {
            write(&report.verdicts, scenario, catalogue, out)
        } else {
            report.verdicts.rows.iter().try_for_each(|row| write_counterexample(row, catalogue, out))
        }
    }
}

/// One line for each property.
pub(super) fn write_rows(verdicts: &Verdicts, out: &mut dyn Write) -> Result<(), Failure> {
    let width =
        verdicts.rows.iter().map(|row| row.title.en.chars().count()).filter(|width| *width <= TITLE_WIDTH_MAX).max();
    for Row { verdict, title, detail, .. } in &verdicts.rows {
        writeln!(out, "{} {:<width$}  {detail}", verdict.sign(), title.en, width = width.unwrap_or(0))?;
    }
    Ok(())
}

pub(super) fn write_counterexample(row: &Row, catalogue: Catalogue, out: &mut dyn Write) -> Result<(), Failure> {
    let Some(found) = &row.counterexample else { return Ok(()) };
    writeln!(out, "\nviolated      {}", found.property)?;
    found.added.iter().try_for_each(|fault| writeln!(out, "    + {fault}"))?;
    row.threshold.iter().try_for_each(|threshold| writeln!(out, "    {threshold}"))?;
    steps::write(&steps::run(&found.link, Some(&found.property), catalogue)?, out)?;
    Ok(writeln!(out, "    at event {}: {}\n    {}", found.at, found.why, found.link)?)
}

/// The assumptions, and whatever the rows do not cover.
pub(super) fn write_assumptions(verdicts: &Verdicts, out: &mut dyn Write) -> Result<(), Failure> {
    writeln!(out)?;
    verdicts.assumptions.iter().try_for_each(|assumptions| writeln!(out, "{assumptions}"))?;
    for Beyond { sentence, counterexample } in &verdicts.beyond {
        writeln!(out, "{BEYOND}: {sentence}\n    {}", counterexample.link)?;
    }
    let sign = Verdict::NotChecked.sign();
    verdicts.left_out.iter().try_for_each(|what| writeln!(out, "{sign} {NOT_CHECKED}: {what}."))?;
    verdicts.notes.iter().try_for_each(|note| writeln!(out, "{note}"))?;
    Ok(())
}

/// The assumptions, with a program's warnings and what it does not model.
pub(super) fn write_scope(verdicts: &Verdicts, scenario: &Scenario, out: &mut dyn Write) -> Result<(), Failure> {
    program::write_warnings(&verdicts.warnings, scenario, out)?;
    write_assumptions(verdicts, out)?;
    if scenario.own_source().is_some() && !verdicts.has_violation() {
        let parts: Vec<&str> = scenario.protocol.not_modelled().iter().map(|part| &*part.en).collect();
        writeln!(out, "Not modelled: {}", parts.join(" "))?;
        program::write_unreached(&faultline_scenario::program::unreached_lines(scenario), out)?;
    }
    Ok(())
}

pub(super) fn write(
    verdicts: &Verdicts,
    scenario: &Scenario,
    catalogue: Catalogue,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    writeln!(out)?;
    write_rows(verdicts, out)?;
    verdicts.rows.iter().try_for_each(|row| write_counterexample(row, catalogue, out))?;
    write_scope(verdicts, scenario, out)
}

/// The entries of `explore`'s key `properties`.
pub(super) fn properties(verdicts: &Verdicts) -> Vec<Value> {
    let property = |row: &Row| {
        let found = row.counterexample.as_ref();
        let verdict = match row.verdict {
            Verdict::Violated => "violated",
            _ if row.is_complete => "not-violated",
            _ => "not-judged",
        };
        json!({
            "property": row.property,
            "verdict": verdict,
            "faults": found.map(|found| &found.added),
            "link": found.map(|found| &found.link),
            "at_event": found.map(|found| found.at),
            "why": found.map(|found| json::text(&found.why)),
        })
    };
    verdicts.rows.iter().filter(|row| !row.property.is_empty()).map(property).collect()
}

/// Adds the keys that all searches have to an object.
pub(super) fn add_to_json(verdicts: &Verdicts, object: &mut Value) {
    let row = |row: &Row| {
        json!({
            "property": row.property,
            "title": json::text(&row.title),
            "verdict": row.verdict.word(),
            "detail": json::text(&row.detail),
            "verified_faults": row.verified_faults,
            "any_faults": row.any_faults,
            "complete": row.is_complete,
            "threshold": row.threshold.as_ref().map(json::text),
            "link": row.counterexample.as_ref().map(|found| &found.link),
        })
    };
    let beyond = |Beyond { sentence, counterexample: found }: &Beyond| json!({ "property": found.property, "sentence": json::text(sentence), "faults": found.added, "link": found.link });
    object["verdicts"] = verdicts.rows.iter().map(row).collect();
    object["assumptions"] = verdicts.assumptions.as_ref().map(json::text).into();
    object["beyond"] = verdicts.beyond.iter().map(beyond).collect();
    object["not_checked"] = verdicts.left_out.iter().map(json::text).collect();
    let warning = |it: &Warning| json!({ "line": it.line, "column": it.column, "message": json::text(&it.message), "property": it.property });
    object["warnings"] = verdicts.warnings.iter().map(warning).collect();
    object["notes"] = verdicts.notes.iter().map(json::text).collect();
}
