//! The `faultline` command line (`docs/reference/cli.md`).
//!
//! [`main`] runs one command and returns its exit code: [`FINE`], [`VIOLATED`], [`BAD_INPUT`] or [`INCOMPLETE`]. It
//! takes its catalogue, arguments and streams as parameters, so tests call it exactly as the binary does.
//!
//! Start reading at `program` and `dispatch` in this file, which define the subcommands with clap and run them. Most
//! subcommands have a module of their name, with the definition in its `command` function; `run.rs` is a typical one.
//! The other modules serve several commands:
//!
//! | Module | Job |
//! | --- | --- |
//! | `conclusion` | what a command returns, and its exit code |
//! | `progress` | the line that a long command shows on a terminal |
//! | `options` | shared arguments, and typed access to the parsed ones |
//! | `host` | file access, through the operating system or, in the npm package, through Node.js |
//! | `program`, `sql`, `designs` | Python programs, SQL files and Markdown documents in place of a link |
//! | `verdicts`, `steps` | a search's verdicts and its counterexample, as every command reports them |
//! | `reference` | the tests that generate `docs/reference/cli.md` and run its examples |

mod bench;
mod check;
mod compare;
mod comparison_table;
mod completions;
mod conclusion;
mod counterexample;
mod default_search;
mod describe;
mod designs;
mod diagram;
mod exercises;
mod explore;
mod export;
mod figure;
mod grade;
mod help;
mod host;
mod input;
mod linearizable;
mod list;
mod load_test;
mod memory;
mod model;
mod mutate;
mod next;
mod options;
mod pages;
mod pick;
mod pipe;
mod program;
mod progress;
mod providers;
mod random_walk;
#[cfg(test)]
mod reference;
mod run;
mod sample;
mod schedule;
mod search_report;
mod shop;
mod sql;
mod steps;
mod sweep;
mod table;
#[cfg(test)]
mod tests;
mod timed_check;
mod unknown_parameter;
mod verdicts;

use clap::{ArgMatches, Command};
use conclusion::{Conclusion, Requirement};
use faultline_check::Property;
use faultline_link::parsing::ParseError;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_scenario::link::Link;
use figure::Edits;
use options::Parsed;
use pipe::Pipe;
use std::fmt;
use std::io::{self, Write};

pub use conclusion::{BAD_INPUT, FINE, INCOMPLETE, VIOLATED};

/// The definition of the whole command line.
fn program() -> Command {
    Command::new("faultline")
        .version(env!("CARGO_PKG_VERSION"))
        .about("Deterministic simulation, fault injection and model checking for distributed protocols")
        .subcommand_required(true)
        .disable_help_subcommand(true)
        .args_override_self(true)
        .subcommands([
            list::command(), describe::command(), run::command(), next::command(), compare::command(), sample::command(),
            explore::command(), sweep::command(), mutate::command(), check::command(), model::command(), linearizable::command(), schedule::command(), shop::command(),
            exercises::command(), grade::command(), pick::command(), program::link_command(), program::source_command(), export::command(), pages::command(), bench::command(), completions::command(), help::command(),
        ])
        .after_help(help::notes(
            &format!(
                "A link is the web page's URL, or the part after its `#`, such as `1/2pc?seed=7&crash=c@12ms`. Quote it in a shell.\n\
                 A program's file can take its place: `pay.py`, or `pay.py?crash=api@3ms`.\n\
                 So can a SQL file, in `explore`, `check`, `sweep`, `run`, `link` and `export`: `orders.sql?engine=mysql&isolation=read-committed`.\n\n{}",
                conclusion::HELP
            ),
            &[("Crash the coordinator of two-phase commit and print the trace", "run 2pc-coordinator-dies")],
        ))
}

enum Failure {
    /// The message for standard error.
    Input(String),
    /// Errors in a design, as compilers print them, each with its line in the file.
    Lines(Vec<(usize, String)>),
    Output(io::Error),
}

impl fmt::Display for Failure {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Failure::Input(message) => out.write_str(message),
            Failure::Lines(errors) => {
                out.write_str(&errors.iter().map(|(_, message)| message.as_str()).collect::<Vec<_>>().join("\n"))
            }
            Failure::Output(error) => write!(out, "cannot write: {error}"),
        }
    }
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Failure {
        Failure::Output(error)
    }
}

impl From<Box<ParseError>> for Failure {
    fn from(error: Box<ParseError>) -> Failure {
        let mut message = error.sentence().to_string();
        if let Some(nearest) = error.nearest.filter(|nearest| !message.contains(nearest)) {
            message.push_str(&format!(" The closest scenario is {nearest}."));
        }
        Failure::Input(message)
    }
}

/// Runs one command; the arguments do not include the program's own name. Returns the exit code.
pub fn main(catalogue: Catalogue, arguments: &[String], out: &mut dyn Write, err: &mut dyn Write) -> i32 {
    let out = &mut Pipe(out);
    let err = &mut Pipe(err);
    let result = dispatch(catalogue, arguments, out, err);
    // A command may fail after it has printed its report.
    let flushed = out.flush().map_err(Failure::Output);

    let (conclusion, requirement) = result.and_then(|result| flushed.map(|()| result)).unwrap_or_else(|failure| {
        // If standard error cannot be written either, the exit code still reports the failure.
        let _ = writeln!(err, "faultline: {failure}");
        (Conclusion::BadInput, Requirement::Nothing)
    });
    conclusion.exit_code(requirement)
}

fn dispatch(
    catalogue: Catalogue,
    arguments: &[String],
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<(Conclusion, Requirement), Failure> {
    let mut words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    // `--json` may precede the command that it belongs to.
    if let Some(command) = words.iter().position(|word| *word != "--json") {
        words[..=command].rotate_right(1);
    }
    // Help and version take precedence over mistakes in the other arguments, whereas clap stops at the first mistake.
    let request = words.iter().copied().find(|word| matches!(*word, "-h" | "--help" | "-V" | "--version"));
    if let Some("-h" | "--help") = request {
        let command = words.iter().copied().find(|word| !word.starts_with('-'));
        return Ok((help::write(command, out)?, Requirement::Nothing));
    }
    match program().try_get_matches_from(["faultline"].into_iter().chain(words)) {
        Ok(matches) => {
            let (name, arguments) = matches.subcommand().expect("a command is required");
            Ok((execute(catalogue, name, arguments, out, err)?, Requirement::read(arguments)))
        }
        Err(_) if request.is_some() => {
            out.write_all(program().render_version().as_bytes())?;
            Ok((Conclusion::Done, Requirement::Nothing))
        }
        Err(error) => Err(Failure::Input(error.to_string().trim_start_matches("error: ").trim_end().to_owned())),
    }
}

fn execute(
    catalogue: Catalogue,
    name: &str,
    arguments: &ArgMatches,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let json = || arguments.get_flag("json");
    let link = || open(catalogue, arguments.value::<String>("scenario"));
    let searchable = || open_searchable(catalogue, arguments.value::<String>("scenario"));
    let is_sql = || sql::is_named(arguments.value::<String>("scenario"));
    if let Ok(Some(scenario)) = arguments.try_get_one::<String>("scenario") {
        diagram::write_notices(scenario, err)?;
    }

    match name {
        "run" if is_sql() => sql::run(arguments, out),
        "sweep" if is_sql() => sql::sweep(arguments, out),
        "check" if is_sql() => sql::check(arguments, out),
        "link" if is_sql() => sql::link(arguments, out),
        "source" if is_sql() => sql::source(arguments, out),
        "export" if is_sql() => sql::export(arguments, out, err),
        "list" => match arguments.texts("words")[..] {
            [] => list::list(catalogue, json(), out),
            ref words => list::find(catalogue, &words.join(" "), json(), out),
        },
        "describe" => describe::describe(catalogue, arguments.value::<String>("protocol"), json(), out),
        "run" => run::run(link()?, json(), out, err),
        "next" => next::next(link()?, json(), out),
        "compare" => compare::compare(catalogue, arguments, out),
        "sample" => sample::sample(searchable()?.scenario, arguments, out, err),
        "explore" => explore::explore(catalogue, arguments, out, err),
        "sweep" => sweep::sweep(&searchable()?, catalogue, arguments, out),
        "mutate" => mutate::mutate(&searchable()?, catalogue, arguments, out),
        "check" => check::check(searchable()?.scenario, catalogue, arguments, out),
        "model" => model::model(arguments, out),
        "linearizable" => linearizable::linearizable(arguments, out, err),
        "schedule" => schedule::schedule(arguments.value::<String>("file"), out),
        "shop" => shop::shop(arguments.text("design").unwrap_or_default(), json(), out),
        "exercises" => exercises::exercises(arguments, out),
        "grade" => grade::grade(catalogue, arguments, out),
        "pick" => pick::pick(arguments, out),
        "link" if designs::is_document(arguments.value::<String>("scenario")) => {
            designs::links(arguments.value::<String>("scenario"), catalogue, out, err)
        }
        "link" => program::link(&link()?, out),
        "source" => program::source(&link()?, out),
        "export" if arguments.get_flag("search") => export::search(searchable()?, catalogue, arguments, out, err),
        "export" => export::export(link()?, Edits::of_option(arguments)?, arguments, out, err),
        "pages" => pages::pages(catalogue, arguments, out),
        "bench" if arguments.contains_id("scenario") => bench::bench(link()?.scenario, None, json(), out),
        "bench" => bench::bench(bench::default_workload(catalogue)?, load_test::first(catalogue), json(), out),
        "completions" => completions::completions(arguments, out),
        "help" => help::help(arguments, out),
        _ => unreachable!("{name} is defined but not dispatched"),
    }
}

/// The checked property with this ID, or an error message.
fn checked_property(scenario: &Scenario, id: &str) -> Result<&'static Property, String> {
    scenario.property(id).map_err(|why| {
        let known = scenario.properties().map(|property| property.id).collect::<Vec<_>>().join(", ");
        format!("“{id}” {why}; expected one of: {known}")
    })
}

/// Like [`open`], for a command that needs a workload.
fn open_searchable(catalogue: Catalogue, text: &str) -> Result<Link, Failure> {
    faultline_search::searchable(open(catalogue, text)?)
        .map_err(|error| Failure::Input(format!("“{}”: {}. {}.", error.part, error.what, error.fix)))
}

/// Resolves a scenario ID, a protocol ID, a link or a program's file.
fn open(catalogue: Catalogue, text: &str) -> Result<Link, Failure> {
    if sql::is_named(text) {
        return Err(Failure::Input(sql::UNSUPPORTED.to_owned()));
    }
    if let Some(link) = program::link_of_file(text)? {
        // A position in the generated link would mean nothing to the user.
        return Link::read(&link, catalogue)
            .map_err(|error| Failure::Input(format!("“{}”: {}. {}", error.part, error.what, error.fix)));
    }
    let read = Link::read(text, catalogue);
    if let Some(message) = read.as_ref().err().and_then(|error| unknown_parameter::message(catalogue, error)) {
        return Err(Failure::Input(message));
    }
    if read.is_ok() || text.contains(['/', '#', '?', '&', '%']) {
        return Ok(read?);
    }
    let short: String = text.chars().take(60).collect();
    let nearest = catalogue
        .nearest(text)
        .map_or_else(String::new, |Listed { scenario_spec, .. }| format!("; did you mean “{}”?", scenario_spec.id));
    Err(Failure::Input(format!("unknown scenario or protocol “{short}”{nearest}")))
}
