//! Programs on the command line: `.py` files in place of links, `faultline link` and `faultline source`.

use super::{FINE, Failure, help, input, options};
use clap::Command;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::program::{self, CODE, Error, Location, PATH};
use faultline_scenario::run::Run;
use faultline_search::default_search::Coverage;
use faultline_sim::show::Panel;
use faultline_sim::time::Instant;
use faultline_sim::trace::StepKind;
use std::io::Write;

/// The most events of a counterexample that are printed: the last ones.
const EVENTS_PRINTED: u32 = 40;

pub(super) fn link_command() -> Command {
    Command::new("link").about("Print the link of a program or a scenario").arg(options::scenario()).after_help(help::notes(
        "A program's link carries its source. Append it to the page's URL after a `#` to open it in the playground.",
        &[("Print the link of the playground's first example, with a fault", "link '1/own?drop=bank:charge-reply:api'")],
    ))
}

pub(super) fn source_command() -> Command {
    Command::new("source").about("Print the program that a link carries").arg(options::scenario()).after_help(
        help::notes(
            "Save it as a `.py` file, which every command accepts in place of a link.",
            &[("Print the playground's first example", "source 1/own")],
        ),
    )
}

pub(super) fn link(link: &Link, out: &mut dyn Write) -> Result<i32, Failure> {
    writeln!(out, "{link}")?;
    Ok(FINE)
}

pub(super) fn source(link: &Link, out: &mut dyn Write) -> Result<i32, Failure> {
    let protocol = link.scenario.protocol;
    let source = protocol
        .source()
        .ok_or_else(|| Failure::Input(format!("{} is built in, so its link carries no program", protocol.id())))?;
    out.write_all(source.text().as_bytes())?;
    Ok(FINE)
}

/// The link for `file.py` or `file.py?query`; `None` for any other argument.
pub(super) fn link_of_file(argument: &str) -> Result<Option<String>, Failure> {
    let (file, query) = argument.split_once('?').unwrap_or((argument, ""));
    if !file.to_ascii_lowercase().ends_with(".py") {
        return Ok(None);
    }
    let text = input::read(file).map_err(Failure::Input)?;
    let program = program::compile(&text).map_err(|error| Failure::Input(diagnostic(file, &text, &error)))?;
    Ok(program.source().map(|source| format!("{PATH}?{query}&{CODE}={}", source.encoded())))
}

/// The location and the message, then the line with the range underlined.
fn diagnostic(
    file: &str,
    source: &str,
    Error { at: Location { line, column, length }, message, .. }: &Error,
) -> String {
    const SHOWN_MAX: usize = 200;
    let text = source.lines().nth(usize::from(*line).saturating_sub(1)).unwrap_or_default();
    let text: String =
        text.chars().take(SHOWN_MAX).map(|letter| if letter.is_control() { ' ' } else { letter }).collect();
    let [indent, width] = [column.saturating_sub(1), (*length).max(1)].map(|count| usize::from(count).min(SHOWN_MAX));
    format!("{file}:{line}:{column}: {message}\n    {text}\n    {}{}", " ".repeat(indent), "^".repeat(width))
}

/// Prints a program's counterexample event by event, each with the last line that it ran.
pub(super) fn write_counterexample(
    link: &str,
    until: u32,
    catalogue: Catalogue,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    let scenario = Link::read(link, catalogue)?.scenario;
    let Some(source) = scenario.protocol.source() else { return Ok(()) };
    let run = Run::of(scenario);
    let first = until.saturating_sub(EVENTS_PRINTED - 1);
    if first > 0 {
        writeln!(out, "    ({first} earlier events)")?;
    }
    for scene in (first..=until).map(|event| run.scene(event)) {
        if scene.at == Instant::START
            && matches!(&scene.panels[..], [Panel::Program(marks)] if marks.ran.is_empty())
            && run.trace.event(scene.event).kind == StepKind::Start
        {
            continue;
        }
        writeln!(out, "    {:>10}  {}", scene.at.to_string(), scene.narration)?;
        let is_sync = matches!(run.trace.event(scene.event).kind, StepKind::Durable(_));
        if let [Panel::Program(marks)] = &scene.panels[..]
            && let Some(line) = marks.ran.last().filter(|_| !is_sync)
        {
            let text = source.text().lines().nth(usize::from(*line).saturating_sub(1)).unwrap_or_default();
            writeln!(out, "{line:>20} | {}", text.trim().replace(char::is_control, " "))?;
        }
    }
    Ok(())
}

pub(super) fn write_unreached(lines: &[(u16, String)], out: &mut dyn Write) -> Result<(), Failure> {
    if !lines.is_empty() {
        writeln!(out, "\n{}", Coverage::UNREACHED)?;
    }
    Ok(lines.iter().try_for_each(|(line, text)| writeln!(out, "{line:>7} | {text}"))?)
}
