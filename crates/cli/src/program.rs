//! Programs on the command line: `.py` files in place of links, `faultline link` and `faultline source`.

use super::diagram::{self, Converted};
use super::{Conclusion, Failure, help, input, options};
use clap::Command;
use faultline_scenario::Scenario;
use faultline_scenario::link::Link;
use faultline_scenario::program::{Error, InputError, Location, Warning, code_of, link_of_code};
use faultline_scenario::run::Run;
use faultline_search::default_search::Coverage;
use faultline_sim::show::Panel;
use std::io::Write;

pub(super) fn link_command() -> Command {
    Command::new("link").about("Print the link of a program, a SQL file or a scenario").arg(options::scenario_or_sql()).after_help(help::notes(
        "A program's link carries its source. Append it to the page's URL after a `#` to open it in the playground.\n\
         A Mermaid sequence diagram in a `.mmd` file is converted into a program. In `flow.mmd?twice=3&lost=5`,\n\
         message 3 must not happen twice, and message 5 must not be lost.\n\
         A Markdown file gives one link for each marked block: that of its counterexample, if it is marked `fails`.",
        &[("Print the link of the playground's first example, with a fault", "link '1/own?drop=bank:charge-reply:api'")],
    ))
}

pub(super) fn source_command() -> Command {
    Command::new("source")
        .about("Print the program or the SQL that a link carries")
        .arg(options::scenario())
        .after_help(help::notes(
            "Save it as a `.py` file, which every command accepts in place of a link, or as a `.sql` file.",
            &[("Print the playground's first example", "source 1/own")],
        ))
}

pub(super) fn link(link: &Link, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    writeln!(out, "{link}")?;
    Ok(Conclusion::Done)
}

pub(super) fn source(link: &Link, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    let protocol = link.scenario.protocol;
    let source = protocol
        .source()
        .ok_or_else(|| Failure::Input(format!("{} is built in, so its link carries no program", protocol.id())))?;
    out.write_all(source.text().as_bytes())?;
    Ok(Conclusion::Done)
}

pub(super) fn is_program(file: &str) -> bool {
    file.to_ascii_lowercase().ends_with(".py")
}

/// The link for `file.py` or `file.mmd`, which a query may follow; `None` for any other argument.
pub(super) fn link_of_file(argument: &str) -> Result<Option<String>, Failure> {
    let (file, query) = argument.split_once('?').unwrap_or((argument, ""));
    let (text, query) = match diagram::of_argument(argument)? {
        Some(Converted { source, query, .. }) => (source, query),
        None if is_program(file) => (input::read(file).map_err(Failure::Input)?, query.to_owned()),
        None => return Ok(None),
    };
    let code = code_of(&text).map_err(|errors| {
        let diagnostics: Vec<String> = errors.iter().map(|error| diagnostic(file, &text, 0, 0, error)).collect();
        Failure::Input(diagnostics.join("\n"))
    })?;
    Ok(Some(link_of_code(code, &query)))
}

/// An error as compilers print it. In its file, the source follows the line `fence` and is indented by `indentation`.
pub(super) fn diagnostic(file: &str, source: &str, fence: usize, indentation: usize, error: &Error) -> String {
    let line = fence + usize::from(error.at.line);
    let column = indentation + usize::from(error.at.column);
    format!("{file}:{line}:{column}: {}\n{}", error.message, underlined(source, error.at))
}

/// A line of the source, and below it the range, unless that is the whole line.
pub(super) fn underlined(source: &str, Location { line, column, length }: Location) -> String {
    const SHOWN_MAX: usize = 200;
    let text = source.lines().nth(usize::from(line).saturating_sub(1)).unwrap_or_default();
    let text: String =
        text.chars().take(SHOWN_MAX).map(|letter| if letter.is_control() { ' ' } else { letter }).collect();
    let [indent, width] = [column.saturating_sub(1), length.max(1)].map(|count| usize::from(count).min(SHOWN_MAX));
    if column == 0 {
        format!("    {text}")
    } else {
        format!("    {text}\n    {}{}", " ".repeat(indent), "^".repeat(width))
    }
}

pub(super) fn write_warnings(warnings: &[Warning], scenario: &Scenario, out: &mut dyn Write) -> Result<(), Failure> {
    let source = scenario.protocol.source().map_or("", |source| source.text());
    for Warning { line, column, length, message, .. } in warnings {
        let code = underlined(source, Location { line: *line, column: *column, length: *length });
        writeln!(out, "\nWarning on line {line}: {message}\n{code}")?;
    }
    Ok(())
}

/// Fails if a program has an input error.
pub(super) fn refuse(error: Option<InputError>) -> Result<(), Failure> {
    error.map_or(Ok(()), |error| Err(Failure::Input(explained(&error))))
}

pub(super) fn explained(error: &InputError) -> String {
    match error.line() {
        Some(line) => format!("line {line}: {}", error.advice()),
        None => format!("{}. {}", error.problem(), error.advice()),
    }
}

/// What a user's program has printed, by event.
pub(super) fn write_printed(run: &Run, out: &mut dyn Write) -> Result<(), Failure> {
    if !run.scenario.own_source().is_some_and(|source| source.text().contains("print")) {
        return Ok(());
    }
    for scene in run.scenes() {
        let [Panel::Program(marks), ..] = &scene.panels[..] else { continue };
        marks.printed.iter().try_for_each(|text| writeln!(out, "printed at event {}: {text}", scene.event))?;
    }
    Ok(())
}

pub(super) fn write_unreached(lines: &[(u16, String)], out: &mut dyn Write) -> Result<(), Failure> {
    if !lines.is_empty() {
        writeln!(out, "\n{}", Coverage::UNREACHED)?;
    }
    Ok(lines.iter().try_for_each(|(line, text)| writeln!(out, "{line:>7} | {text}"))?)
}
