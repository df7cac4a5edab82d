//! The commands for SQL files and SQL links (`docs/guide/sql.md`).

mod design;
mod json;
mod search;
mod sweep;
mod text;

use crate::explore::Options;
use crate::export::{self, Format};
use crate::options::Parsed;
use crate::progress::Progress;
use crate::search_report::Bounds;
use crate::timed_check::{BUDGET_FACTOR, LONGER, MEMORY_BYTES_DEFAULT};
use crate::verdicts::Printing;
use crate::{Conclusion, Failure, counterexample};
use clap::ArgMatches;
use clap::parser::ValueSource;
use faultline_check::search::End;
use faultline_export::Form;
use faultline_link::{Address, Route};
use faultline_picture::source::Source;
use faultline_picture::sql::figure_with_source;
use faultline_sql::answer::Run;
use faultline_sql::{Answer, Budget, Verdict};
use faultline_text::Language;
use std::io::Write;

pub(super) use design::{Design, Origin};
pub(super) use search::{Searched, budget, one_level};
pub(super) use sweep::sweep;

pub(super) const UNSUPPORTED: &str = "this command does not take SQL. `explore` searches every interleaving of its sessions, \
    and `sweep` compares engines and isolation levels; `run`, `check`, `link`, `source` and `export` take SQL too";

pub(super) fn is_file(path: &str) -> bool {
    path.to_ascii_lowercase().ends_with(".sql")
}

/// Whether an argument is a SQL link, or a SQL file or a deadlock log with any `?query`.
pub(super) fn is_named(argument: &str) -> bool {
    let file = argument.split('?').next().unwrap_or_default().to_ascii_lowercase();
    matches!(Address::of(argument).route(), Ok(Route::Sql)) || is_file(&file) || file.ends_with(".log")
}

fn open(arguments: &ArgMatches) -> Result<Design, Failure> {
    Design::open(arguments.value::<String>("scenario"))
}

/// The headline's counterexample, or else an example.
fn shown_run(answer: &Answer) -> &Run {
    answer.headline().map_or(&answer.example, |finding| answer.run(finding))
}

fn refuse_options(names: &[&str], arguments: &ArgMatches) -> Result<(), Failure> {
    let Some(name) = names.iter().find(|name| arguments.value_source(name) == Some(ValueSource::CommandLine)) else {
        return Ok(());
    };
    let advice = match *name {
        "faults" | "at-most" => "its only fault is a broken connection; allow one with 'file.sql?faults=1'",
        _ => "it has one search, of every interleaving from the start; leave the option out",
    };
    Err(Failure::Input(format!("--{name} does not apply to SQL: {advice}")))
}

pub(super) fn explore(
    options: &Options,
    arguments: &ArgMatches,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    refuse_options(&["faults", "at-most", "from", "by"], arguments)?;
    let design = open(arguments)?.with_properties(&options.properties);
    let searched = Searched::of(&design, budget(options.steps))?;

    if options.json {
        writeln!(out, "{}", searched.to_json())?;
    } else {
        writeln!(out, "{}", searched.title())?;
        searched.write(options.is_verbose, out)?;
    }
    if searched.verdicts.has_violation() {
        counterexample::suggest_search(options, out, err)?;
    }
    Ok(searched.conclusion())
}

pub(super) fn check(arguments: &ArgMatches, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    refuse_options(&["faults", "timers", "partial-order", "symmetry", "exact", "depth"], arguments)?;
    let mut design = open(arguments)?.with_properties(&arguments.texts("property"));
    for setting in arguments.texts("set") {
        let (key, value) = setting.split_once('=').unwrap_or((setting, ""));
        design = design.with_option(key, value)?;
    }

    let bounds = Bounds::read(arguments);
    let states_default = u64::from(Budget::COMMAND_LINE.states) * BUDGET_FACTOR;
    let states = arguments.number("states").unwrap_or(states_default);
    let mut budget = one_level(Some(states));
    budget.memory_bytes = bounds.memory_bytes_max.unwrap_or(MEMORY_BYTES_DEFAULT);

    let progress = Progress::start();
    let searched = Searched::watched(&design, budget, &mut |status| {
        progress.show_states(status.distinct);
        bounds.is_out_of_time().then_some(End::Time)
    })?;
    drop(progress);
    let limit = match searched.answer.is_out_of_memory {
        true => End::Memory,
        false if bounds.is_out_of_time() => End::Time,
        false => End::States,
    };

    if bounds.json {
        writeln!(out, "{}", json::checked(&searched, limit))?;
    } else {
        writeln!(out, "{}", searched.title())?;
        text::write_search(&searched, Printing { is_verbose: arguments.get_flag("verbose"), longer: LONGER }, out)?;
    }
    Ok(searched.conclusion())
}

pub(super) fn run(arguments: &ArgMatches, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    let design = open(arguments)?;
    let answer = design.replay()?;

    if arguments.get_flag("json") {
        write!(out, "{}", json::run_lines(&design, &answer, true))?;
    } else {
        text::write_replay(&design, &answer, out)?;
    }
    Ok(match answer.verdict() {
        Verdict::Violated => Conclusion::Violated,
        Verdict::NotChecked => Conclusion::NotChecked,
        Verdict::Verified | Verdict::NoViolationFound => Conclusion::Done,
    })
}

pub(super) fn link(arguments: &ArgMatches, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    let mut design = open(arguments)?;
    // A link must not open on an error.
    design.link.options.date = design.replay()?.date;
    writeln!(out, "{design}")?;
    Ok(Conclusion::Done)
}

/// It need not parse: the reader may want to fix it.
pub(super) fn source(arguments: &ArgMatches, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    out.write_all(open(arguments)?.link.source.as_bytes())?;
    Ok(Conclusion::Done)
}

/// Exports what the page shows for the link: the run of its `order`, or else the result of a search.
pub(super) fn export(arguments: &ArgMatches, out: &mut dyn Write, err: &mut dyn Write) -> Result<Conclusion, Failure> {
    let format = *arguments.value::<Format>("as");
    if !matches!(format, Format::Png | Format::Text(Form::Picture | Form::Sql | Form::Json)) {
        return Err(Failure::Input("SQL has no export in this format; use --as svg, png, sql or json".into()));
    }

    if arguments.contains_id("width") {
        return Err(Failure::Input("a SQL image is as wide as its sessions need; leave out --width".into()));
    }

    let mut design = open(arguments)?;
    let mut conclusion = Conclusion::Done;
    let answer = if arguments.get_flag("search") {
        let narrowed = design.with_properties(&arguments.texts("property"));
        let searched = Searched::of(&narrowed, budget(arguments.number("steps")))?;
        conclusion = searched.conclusion();
        if !searched.verdicts.has_violation() {
            counterexample::report_none(&searched.brief(), err)?;
            return Ok(conclusion);
        }
        design = searched.design;
        searched.answer
    } else {
        let progress = Progress::start();
        design.answer(&design.link.options, budget(None), &mut |status| {
            progress.show_states(status.distinct);
            None
        })?
    };

    design.link.options.date = answer.date;
    let (address, frame) = export::address_and_frame(&design.to_string(), true, arguments, err)?;
    let source = frame.source(&address);
    let figure = || figure(&design, &answer, &address, source.as_ref());
    let file = match format {
        Format::Png => export::png(&figure()?, design.language(), &address, err)?,
        Format::Text(Form::Sql) => script(&answer, design.language())?.into(),
        Format::Text(Form::Json) => {
            design.link.options = design.link.options.of_run(&answer, shown_run(&answer));
            let run = design.with_option("order", &shown_run(&answer).order.to_string())?;
            json::run_lines(&run, &run.replay()?, arguments.get_flag("include-code")).into_bytes()
        }
        _ => figure()?.into_bytes(),
    };
    out.write_all(&file)?;
    Ok(conclusion)
}

fn figure(design: &Design, answer: &Answer, address: &str, source: Option<&Source>) -> Result<String, Failure> {
    let finding = answer.headline().ok_or_else(|| Failure::Input("there is no property to draw".to_owned()))?;
    Ok(figure_with_source(answer, finding, design.language(), design.colour_scheme(), address, source))
}

fn script(answer: &Answer, language: Language) -> Result<&str, Failure> {
    match &answer.reproduction {
        Some(it) if answer.is_only_logged() => {
            Err(Failure::Input(format!("there is no script to replay. {}", it.text)))
        }
        _ => Ok(shown_run(answer).script.in_language(language)),
    }
}
