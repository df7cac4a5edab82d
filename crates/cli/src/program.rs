//! Programs on the command line: `.py` files in place of links, `faultline link` and `faultline source`.

use super::{FINE, Failure, help, input, options};
use clap::Command;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::program::{CODE, Error, Location, PATH, Warning, code_of};
use faultline_scenario::run::Run;
use faultline_scenario::story::Story;
use faultline_search::default_search::Coverage;
use faultline_sim::show::Panel;
use faultline_sim::trace::{EventIndex, StepKind};
use faultline_text::counted;
use std::io::Write;

/// The most events of a counterexample that are printed.
const EVENTS_PRINTED: usize = 50;

pub(super) fn link_command() -> Command {
    Command::new("link").about("Print the link of a program or a scenario").arg(options::scenario()).after_help(help::notes(
        "A program's link carries its source. Append it to the page's URL after a `#` to open it in the playground.\n\
         A Markdown file gives one link for each `python faultline` block: that of its counterexample, if it is marked `fails`.",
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

pub(super) fn is_program(file: &str) -> bool {
    file.to_ascii_lowercase().ends_with(".py")
}

/// The link for `file.py` or `file.py?query`; `None` for any other argument.
pub(super) fn link_of_file(argument: &str) -> Result<Option<String>, Failure> {
    let (file, query) = argument.split_once('?').unwrap_or((argument, ""));
    if !is_program(file) {
        return Ok(None);
    }

    let text = input::read(file).map_err(Failure::Input)?;
    let code = code_of(&text).map_err(|errors| {
        let diagnostics: Vec<String> = errors.iter().map(|error| diagnostic(file, &text, 0, 0, error)).collect();
        Failure::Input(diagnostics.join("\n"))
    })?;
    Ok(Some(link_of_code(code, query)))
}

pub(super) fn link_of_code(code: &str, query: &str) -> String {
    format!("{PATH}?{query}&{CODE}={code}")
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

/// The events to print of those that a violation depends on. If they are too many, those before the first fault are left
/// out first, and then those in the middle.
fn printed(run: &Run, until: EventIndex) -> Vec<EventIndex> {
    let mut events = Story::causes(run, until).unwrap_or_else(|| (0..=until).collect());
    // Folding a single event would save nothing.
    let single = events.windows(2).filter(|pair| pair[1] - pair[0] == 2).map(|pair| pair[0] + 1);
    events.extend(single.filter(|event| run.trace.event(*event).kind != StepKind::Start).collect::<Vec<_>>());
    events.sort_unstable();
    let first_fault = run.trace.struck.iter().flatten().min().map_or(0, |step| run.trace.event_of(*step));
    let before = events.partition_point(|event| *event < first_fault);
    events.drain(..before.min(events.len().saturating_sub(EVENTS_PRINTED)));
    if events.len() > EVENTS_PRINTED {
        events.drain(EVENTS_PRINTED / 2..events.len() - EVENTS_PRINTED / 2);
    }
    events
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
    let mut next = 0;
    for scene in printed(&run, until).into_iter().map(|event| run.scene(event)) {
        let skipped = (next..scene.event).filter(|event| run.trace.event(*event).kind != StepKind::Start).count();
        if skipped > 0 {
            writeln!(out, "    {:>10}  ({} folded)", "…", counted(skipped as u64, "event"))?;
        }
        next = scene.event + 1;
        writeln!(out, "    {:>10}  {}", scene.at.to_string(), scene.narration)?;
        let is_sync = matches!(run.trace.event(scene.event).kind, StepKind::Durable(_));
        if let [Panel::Program(marks), ..] = &scene.panels[..]
            && let Some(line) = marks.ran.last().filter(|_| !is_sync)
        {
            let text = source.text().lines().nth(usize::from(*line).saturating_sub(1)).unwrap_or_default();
            writeln!(out, "{line:>20} | {}", text.trim().replace(char::is_control, " "))?;
        }
    }
    Ok(())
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
