//! `faultline completions`: a shell completion script.

use super::options::Parsed;
use super::{Conclusion, Failure, help, program};
use clap::{Arg, ArgMatches, Command, value_parser};
use clap_complete::Shell;
use std::io::Write;

pub(super) fn command() -> Command {
    Command::new("completions")
        .about("Print a shell completion script")
        .arg(Arg::new("shell").value_name("SHELL").required(true).value_parser(value_parser!(Shell)).help("The shell"))
        .after_help(help::notes(
            "Save the script where your shell looks for completions:\n\
             - bash: `~/.local/share/bash-completion/completions/faultline`\n\
             - fish: `~/.config/fish/completions/faultline.fish`\n\
             - zsh: `_faultline` in a directory of `$fpath`",
            &[("Print the script for bash", "completions bash")],
        ))
}

pub(super) fn completions(arguments: &ArgMatches, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    // The generator panics on a write error, such as a closed pipe, so it writes to memory.
    let mut script = Vec::new();
    clap_complete::generate(*arguments.value::<Shell>("shell"), &mut program(), "faultline", &mut script);
    out.write_all(&script)?;
    Ok(Conclusion::Done)
}
