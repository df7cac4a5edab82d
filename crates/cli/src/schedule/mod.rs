//! `faultline schedule`: what the models of PostgreSQL and MySQL do with interleaved transactions.

mod execute;
mod format;
mod serial;

use super::{Conclusion, Failure, help, input};
use clap::{Arg, Command};
use execute::Checked;
use format::Schedule;
use std::io::Write;

pub(super) fn command() -> Command {
    Command::new("schedule")
        .about("Run interleaved transactions on the models of PostgreSQL and MySQL, at each isolation level")
        .arg(Arg::new("file").value_name("FILE").required(true).help("Schedules as JSON Lines, or - for standard input"))
        .after_help(help::notes(
            "Prints each schedule with the model's `results` in place of any that it had. docs/reference/databases.md describes the format.",
            &[("Compare the engines and levels", "schedule schedules.jsonl")],
        ))
}

pub(super) fn schedule(file: &str, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    let text = input::read(file).map_err(Failure::Input)?;
    let name = input::display_name(file);
    let mut schedules = Vec::new();
    // Values may also span lines, as a formatter leaves them.
    let mut values = serde_json::Deserializer::from_str(&text).into_iter::<Schedule>();
    let mut line = 1;
    let mut counted = 0;
    loop {
        let rest = text[values.byte_offset()..].trim_start();
        line += text[counted..text.len() - rest.len()].matches('\n').count();
        counted = text.len() - rest.len();
        if rest.starts_with('[') {
            return Err(Failure::Input(format!(
                "{name}, line {line}: this is a JSON array; write one schedule per line, without the brackets"
            )));
        }
        let Some(value) = values.next() else { break };
        let mut schedule = value.map_err(|error| {
            Failure::Input(format!("{name} is no file of schedules: {error}; `faultline help schedule` says more"))
        })?;
        let results = Checked::of(&schedule).and_then(|checked| checked.results());
        schedule.results = results.map_err(|why| Failure::Input(format!("{name}, line {line}: {why}")))?;
        schedules.push(schedule);
    }
    if schedules.is_empty() {
        return Err(Failure::Input(format!(
            "{name} has no schedules; write one per line, with \"rows\" and \"steps\""
        )));
    }
    for schedule in schedules {
        serde_json::to_writer(&mut *out, &schedule).map_err(std::io::Error::from)?;
        writeln!(out)?;
    }
    Ok(Conclusion::Done)
}
