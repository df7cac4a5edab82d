//! `faultline help`, and the layout of the text that follows a command's options.

use super::options::{self, Parsed};
use super::{Conclusion, Failure, program};
use clap::{Arg, ArgMatches, Command};
use std::io::Write;

pub(super) const EXAMPLES: &str = "Examples:\n";

/// Notes, then examples as pairs of a comment and the arguments. A test runs every example and expects exit code 0,
/// unless the comment ends in "(exits with 1)".
pub(super) fn notes(notes: &str, examples: &[(&str, &str)]) -> String {
    let example = |(comment, arguments): &(&str, &str)| format!("  # {comment}\n  faultline {arguments}");
    format!("{notes}\n\n{EXAMPLES}{}", examples.iter().map(example).collect::<Vec<_>>().join("\n"))
}

pub(super) fn command() -> Command {
    Command::new("help")
        .about("Print the help of a command")
        .arg(Arg::new("command").value_name("COMMAND").help("The command; without it, list all commands"))
        // Wrapper scripts that always add `--json` can still ask for help.
        .arg(options::json().hide(true))
        .after_help(notes(
            "`-h` or `--help` anywhere on the command line prints the same text.",
            &[("Show the options of the model checker", "help check")],
        ))
}

pub(super) fn help(arguments: &ArgMatches, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    match arguments.text("command") {
        Some(name) if program().find_subcommand(name).is_none() => {
            Err(Failure::Input(format!("unknown command “{name}”; `faultline --help` lists the commands")))
        }
        name => write(name, out),
    }
}

/// Prints the help of the named command, or the program's if there is no such command.
pub(super) fn write(name: Option<&str>, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    let mut program = program();
    program.build();
    let help = match name.and_then(|name| program.find_subcommand_mut(name)) {
        Some(command) => command.render_help(),
        None => program.render_help(),
    };
    write!(out, "{help}")?;
    Ok(Conclusion::Done)
}
