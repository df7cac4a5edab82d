//! From a search to its figure: `export --search`, and the command for it that `explore` prints.

use super::default_search::{Searched, default_request};
use super::explore::{Options, STEPS_MAX, require_timed};
use super::options::{self, Parsed};
use super::{Failure, open, steps};
use clap::{Arg, ArgMatches};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::{Link, Picture};
use faultline_search::STEPS_DEFAULT;
use faultline_search::Verdicts;
use faultline_search::brief::{Brief, NextStep};
use faultline_search::default_search::DefaultSearchReport;
use faultline_search::fault_injection::Counterexample;
use std::io::Write;

/// Begins the line with the command that draws a counterexample.
pub(super) const HINT: &str = "To draw the counterexample: ";

/// `--search`, and those options of `explore` that decide what its default search finds.
pub(super) fn arguments() -> [Arg; 4] {
    [
        options::flag("search", "Search as `explore` does, and export the counterexample"),
        options::property().requires("search"),
        options::number_option("steps", 1, STEPS_MAX, "The search's budget, as for `explore`").requires("search"),
        options::flag("keep-going", "After a counterexample, go on for the other properties").requires("search"),
    ]
}

pub(super) fn search(link: &Link, arguments: &ArgMatches, catalogue: Catalogue) -> Result<Searched, Failure> {
    require_timed(&link.scenario)?;
    let mut request = default_request(link, &arguments.texts("property"))?;
    request.steps_max = arguments.number("steps").unwrap_or(STEPS_DEFAULT);
    request.keeps_going = arguments.get_flag("keep-going");
    Searched::of(&request, catalogue)
}

/// The counterexample that answers a default search, or else the first that it lists.
pub(super) fn of_report(report: &DefaultSearchReport) -> Option<&Counterexample> {
    match &report.answer {
        Some(answer) => Some(&answer.run),
        None => first(&report.verdicts),
    }
}

pub(super) fn first(verdicts: &Verdicts) -> Option<&Counterexample> {
    verdicts.rows.iter().find_map(|row| row.counterexample.as_ref())
}

/// The link of a counterexample's figure, in the language, the theme and the picture of the link that was searched.
pub(super) fn figure(found: &Counterexample, searched: Link, catalogue: Catalogue) -> Result<Link, Failure> {
    let Link { mut scenario, scenario_spec, at, .. } = steps::link(&found.link, Some(&found.property), catalogue)?;
    if let Some(edits) = searched.scenario.figure_edits.as_ref() {
        scenario.figure_edits = Some(edits.clone());
    }
    let picture = searched.diagram().or(Some(Picture::Steps));
    Ok(Link { scenario, scenario_spec, at, picture, digest: None, ..searched })
}

/// Says why `export --search` writes nothing.
pub(super) fn report_none(brief: &Brief, err: &mut dyn Write) -> Result<(), Failure> {
    writeln!(err, "faultline: there is no counterexample to export\n{} {}", brief.verdict.sign(), brief.result)?;
    for sentence in brief.sentences() {
        writeln!(err, "{sentence}")?;
    }
    if brief.next == Some(NextStep::SearchLonger) {
        writeln!(err, "To search longer, raise --steps")?;
    }
    Ok(())
}

/// Prints the command that draws a search's counterexample, if it has one. Only the default search can be repeated by
/// `export`, so the command for any other has the counterexample's link.
pub(super) fn suggest(
    found: Option<&Counterexample>,
    options: &Options,
    catalogue: Catalogue,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<(), Failure> {
    let Some(found) = found else { return Ok(()) };
    if options.is_default_search() {
        return suggest_search(options, out, err);
    }

    // A program's file may have changed during the search, which must not change the exit code.
    let Ok(searched) = open(catalogue, options.start()) else { return Ok(()) };
    let figure = figure(found, searched, catalogue)?;
    write_hint(&quoted(&figure.to_string()), options, out, err)
}

/// Prints the command that repeats a default search and draws its counterexample.
pub(super) fn suggest_search(options: &Options, out: &mut dyn Write, err: &mut dyn Write) -> Result<(), Failure> {
    // A file's name must not pass for an option.
    let folder = if options.start().starts_with('-') { "./" } else { "" };
    let mut words = format!("{} --search", quoted(&format!("{folder}{}", options.start())));
    if !options.properties.is_empty() {
        words += &format!(" --property {}", quoted(&options.properties.join(",")));
    }
    if let Some(steps) = options.steps {
        words += &format!(" --steps {steps}");
    }
    if options.keeps_going {
        words += " --keep-going";
    }
    write_hint(&words, options, out, err)
}

/// On standard error, because scripts read the report.
fn write_hint(words: &str, options: &Options, out: &mut dyn Write, err: &mut dyn Write) -> Result<(), Failure> {
    if options.json {
        return Ok(());
    }

    // A terminal shows both streams, and the hint belongs below the report.
    out.flush()?;
    // A hint that cannot be written must not change the exit code.
    let _ = writeln!(err, "\n{HINT}faultline export {words} --as svg > counterexample.svg");
    Ok(())
}

/// A word for a POSIX shell.
fn quoted(word: &str) -> String {
    let is_plain = |letter: char| letter.is_alphanumeric() || "-_./,:".contains(letter);
    if !word.is_empty() && word.chars().all(is_plain) {
        return word.to_owned();
    }
    format!("'{}'", word.replace('\'', r"'\''"))
}
