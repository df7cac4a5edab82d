//! `faultline explore` on design documents, folders and several files, and `faultline link` on a document (`docs/guide/ci.md`).

mod check;
mod document;
mod fence;
mod find;
mod github;
mod mark;
mod open;
mod reports;

use super::explore::Options;
use super::options::{self, Parsed};
use super::{Conclusion, Failure, host};
use crate::figure::Edits;
use check::{Checked, Outcome, without_expected_violation};
use clap::{Arg, ArgMatches};
use faultline_scenario::catalogue::Catalogue;
use find::{Design, Found, Reason};
use github::without_workflow_commands;
use mark::Expected;
use mark::Syntax;
use reports::Results;
use std::io::Write;

pub(super) use find::is_document;

/// The options that only this module reads.
pub(super) fn arguments() -> [Arg; 4] {
    [
        options::base("The URL of a Faultline site, on which links then open"),
        options::option("markdown", "FILE", "Also write a summary with links, as Markdown"),
        options::option("junit", "FILE", "Also write a JUnit XML report"),
        options::flag("github", "Also print annotations for GitHub Actions").conflicts_with("json"),
    ]
}

/// Whether the arguments name more than one scenario or program, or ask for a report.
pub(super) fn are_asked_for(arguments: &ArgMatches, catalogue: Catalogue) -> bool {
    let has_report =
        arguments.get_flag("github") || ["base", "markdown", "junit"].iter().any(|id| arguments.contains_id(id));
    match arguments.texts("scenario")[..] {
        [] => has_report,
        [one] => has_report || is_document(one) || find::is_folder(one, catalogue),
        _ => true,
    }
}

/// Finding nothing is an error, so that a mistyped mark or path cannot pass.
fn designs_in(named: &[&str], catalogue: Catalogue) -> Result<Found, Failure> {
    let mut found = Found::default();
    for argument in named {
        found.add(argument, catalogue);
    }
    with_designs(found, named)
}

fn with_designs(found: Found, named: &[&str]) -> Result<Found, Failure> {
    if found.designs.is_empty() {
        let skipped: String = found.skipped.iter().map(|skipped| format!("\n{skipped}")).collect();
        let place = if let [one] = named { format!("“{one}”") } else { "these files".to_owned() };
        return Err(Failure::Input(format!(
            "there is no design in {place}; start a fenced block with ```python faultline or ```sql faultline{skipped}"
        )));
    }
    Ok(found)
}

pub(super) fn explore(
    options: &Options,
    arguments: &ArgMatches,
    catalogue: Catalogue,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    if !options.is_default_search() {
        return Err(Failure::Input(
            "documents, folders, several designs and reports need the default search; leave out --faults, --at-most, --by and --from".to_owned(),
        ));
    }

    let is_github = arguments.get_flag("github");
    let printable = |text: &str| {
        if is_github { without_workflow_commands(text) } else { text.to_owned() }
    };
    let Found { designs, skipped, .. } = designs_in(&arguments.texts("scenario"), catalogue)?;
    let mut results = Results { all: Vec::new(), skipped, requirement: options.requirement };
    for design in designs {
        let checked = Checked::of(&design, options, arguments.text("base"), catalogue);
        let Checked { place, title, outcome, summary, text, json, .. } = &checked;
        match outcome {
            Outcome::Invalid => write!(err, "{}", printable(text))?,
            _ if options.json => {}
            Outcome::FailsAsExpected | Outcome::DoesNotFail => {
                writeln!(out, "{}", printable(&format!("== {place} {title}\n{summary}\n{text}")))?
            }
            _ => writeln!(out, "{}", printable(&format!("== {place} {title}\n{text}")))?,
        }
        if options.json {
            writeln!(out, "{json}")?;
        }
        // The next search may take a while.
        out.flush()?;
        results.all.push(checked);
    }

    if is_github {
        write!(out, "{}", github::annotations(&results))?;
    }
    let skipped: String = results.skipped.iter().map(|skipped| format!("{skipped}\n")).collect();
    if options.json {
        write!(err, "{skipped}")?;
    } else {
        writeln!(out, "{}{}.", printable(&skipped), results.tally())?;
    }

    if let Some(file) = arguments.text("markdown") {
        let bytes_max = if is_github { github::SUMMARY_BYTES_MAX } else { usize::MAX };
        host::write(file, results.markdown(bytes_max).as_bytes())?;
    }
    if let Some(file) = arguments.text("junit") {
        host::write(file, results.junit().as_bytes())?;
    }

    // What cannot be read may have a design.
    let unread = results.skipped.iter().filter(|skipped| skipped.reason == Reason::Unreadable);
    let conclusions = results.all.iter().map(|checked| checked.conclusion);
    Ok(Conclusion::worst(conclusions.chain(unread.map(|_| Conclusion::NotChecked))))
}

/// Prints the link of each block of a document. Only a block that is marked `fails` is searched.
pub(super) fn links(
    document: &str,
    catalogue: Catalogue,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let mut found = Found::default();
    found.add(document, catalogue);
    for notice in &found.notices {
        writeln!(err, "{notice}")?;
    }
    let Found { designs, figures: mut programs, .. } =
        if found.figures.is_empty() { with_designs(found, &[document])? } else { found };
    for design in designs {
        match design {
            Design::Program(program) => programs.push(program),
            Design::Unreadable { why, .. } | Design::Link(why) => return Err(Failure::Input(why)),
        }
    }
    programs.sort_by_key(|program| program.fence);

    for program in programs {
        if program.syntax == Syntax::Figure {
            let edits = Edits::read(&program.file, program.fence, &program.source)?;
            writeln!(out, "{}", edits.applied_to(edits.link(catalogue, program.fence)?)?)?;
            continue;
        }

        let opened = program.open(catalogue).map_err(|failure| program.located(failure))?;
        let (link, conclusion) = match program.expected {
            Expected::NoViolation => (Some(opened.link()), Conclusion::Done),
            Expected::Violation(_) => {
                opened.counterexample(&program.expected, catalogue).map_err(|failure| program.located(failure))?
            }
        };
        let Some(link) = link else {
            writeln!(
                err,
                "{}:{}: the block is marked `fails`, but no such counterexample was found",
                program.file, program.fence
            )?;
            return Ok(without_expected_violation(conclusion));
        };

        match Edits::in_program(&program.file, program.fence, &program.source)?
            .filter(|_| program.syntax == Syntax::Python)
        {
            Some(edits) => writeln!(out, "{}", edits.applied_to(crate::open(catalogue, &link)?)?)?,
            None => writeln!(out, "{link}")?,
        }
    }
    Ok(Conclusion::Done)
}
