//! `faultline grade`: one answer in detail, or many as a table.

use super::options::{self, Parsed};
use super::program::{is_program, underlined};
use super::progress::Progress;
use super::steps;
use super::table::write_table;
use super::verdicts::Printing;
use super::{Conclusion, Failure, exercises, help, host, input};
use clap::{Arg, ArgAction, ArgMatches, Command};
use faultline_course::{Cost, Grade, Grader};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::program::{Error, Location};
use faultline_text::Text;
use serde_json::{Value, json};
use std::fmt::Alignment;
use std::io::Write;

struct Graded {
    file: String,
    source: String,
    grade: Grade,
}

pub(super) fn command() -> Command {
    let workload =
        "Also run the workload in this file, which defines the same constants as the exercise's own (repeatable)";
    Command::new("grade")
        .about("Grade answers to an exercise with the default search")
        .arg(exercises::argument().required(true))
        .arg(Arg::new("answers").value_name("ANSWER").required(true).num_args(1..).action(ArgAction::Append).help("Files, or folders of .py files"))
        .arg(options::option("workload", "FILE", workload).action(ArgAction::Append))
        .arg(options::flag("verbose", "For a pass, also print what each workload covers, the bounds and the assumptions"))
        .arg(options::json())
        .after_help(help::notes(
            "An answer has passed (exit code 0), has failed with a counterexample (1), is rejected because it does not compile or \
             uses what it may not (2), or is undecided because its search could not finish (3).",
            &[("Grade an answer", "grade charge-once answer.py")],
        ))
}

pub(super) fn grade(catalogue: Catalogue, arguments: &ArgMatches, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    let name = arguments.value::<String>("exercise");
    let (_, mut exercise) = exercises::open(name)?;
    for file in arguments.texts("workload") {
        exercise.workloads.push(input::read(file).map_err(Failure::Input)?);
    }
    let grader = Grader::new(exercise).map_err(|why| Failure::Input(format!("“{name}” cannot be graded: {why}")))?;
    let files = arguments.texts("answers").into_iter().map(files).collect::<Result<Vec<_>, _>>()?.concat();
    let all = grade_all(&grader, files);
    match &all[..] {
        _ if arguments.get_flag("json") => {
            let answers: Vec<Value> = all.iter().map(as_json).collect();
            writeln!(
                out,
                "{}",
                json!({ "exercise": name, "reference": cost(grader.reference()), "answers": answers })
            )?;
        }
        [one] => write_details(one, grader.reference(), arguments.get_flag("verbose"), catalogue, out)?,
        _ => {
            let row = |it: &Graded| vec![it.file.clone(), it.grade.word().to_owned(), it.grade.summary().to_string()];
            let plain = |row: Vec<String>| row.iter().map(|cell| cell.replace(char::is_control, " ")).collect();
            write_table(&all.iter().map(row).map(plain).collect::<Vec<_>>(), Alignment::Left, out)?;
        }
    }
    Ok(Conclusion::worst(all.iter().map(|it| conclusion(&it.grade))))
}

fn conclusion(grade: &Grade) -> Conclusion {
    match grade {
        Grade::Passed { .. } => Conclusion::Unproved,
        Grade::Undecided { .. } => Conclusion::NotChecked,
        Grade::Failed(_) => Conclusion::Violated,
        Grade::Rejected(_) => Conclusion::BadInput,
    }
}

fn grade_all(grader: &Grader, files: Vec<String>) -> Vec<Graded> {
    let progress = Progress::start();
    let total = files.len() as u64;
    let grade = |(done, file)| graded(grader, file, &|| progress.show_part("Grading", done, total, "answer"));
    (0..).zip(files).map(grade).collect()
}

/// A file, or a folder's own programs by name.
fn files(path: &str) -> Result<Vec<String>, Failure> {
    let Some(entries) = host::entries(path).map_err(Failure::Input)? else {
        // A path that cannot be opened is a mistake in the command, not in an answer.
        host::read(path, 0).map_err(|error| Failure::Input(format!("“{path}” cannot be read: {error}")))?;
        return Ok(vec![path.to_owned()]);
    };
    let files: Vec<String> = entries.into_iter().map(|entry| entry.path).filter(|path| is_program(path)).collect();
    if files.is_empty() {
        Err(Failure::Input(format!("“{path}” has no .py files; name the folder that has the answers")))
    } else {
        Ok(files)
    }
}

/// One unreadable file does not stop a class from being graded.
fn graded(grader: &Grader, file: String, report: &dyn Fn()) -> Graded {
    match input::read(&file) {
        Ok(source) => Graded { grade: grader.grade_reporting(&source, &mut |_, _| report()), file, source },
        Err(why) => {
            let at = Location { line: 1, column: 0, length: 0 };
            let message = Text { en: why.clone().into(), zh: why.into() };
            Graded {
                file,
                source: String::new(),
                grade: Grade::Rejected(vec![Error { at, message, replacement: None }]),
            }
        }
    }
}

fn cost(Cost { messages, time }: Cost) -> Value {
    json!({ "messages": messages, "time_us": time.as_micros() })
}

fn as_json(Graded { file, grade, .. }: &Graded) -> Value {
    let mut value = match grade {
        Grade::Passed { coverage, scope, cost: own, .. } => {
            json!({ "coverage": coverage, "scope": scope, "cost": cost(*own) })
        }
        Grade::Failed(it) => {
            json!({ "workload": it.workload, "property": it.property, "why": it.why, "faults": it.faults, "link": it.link })
        }
        Grade::Undecided { workload, link, .. } => json!({ "workload": workload, "link": link }),
        Grade::Rejected(errors) => {
            let error =
                |Error { at, message, .. }: &Error| json!({ "line": at.line, "column": at.column, "message": message });
            json!({ "errors": errors.iter().map(error).collect::<Vec<_>>() })
        }
    };
    value["file"] = json!(file);
    value["grade"] = json!(grade.word());
    value["summary"] = json!(grade.summary());
    value
}

fn write_details(
    Graded { file, source, grade }: &Graded,
    reference: Cost,
    is_verbose: bool,
    catalogue: Catalogue,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    match grade {
        Grade::Passed { brief, coverage, scope, cost } => {
            writeln!(out, "Passed. {}", cost.beside(reference))?;
            Printing { is_verbose, longer: "" }.write_brief(brief, out)?;
            if is_verbose {
                (1..)
                    .zip(coverage)
                    .try_for_each(|(number, covered)| writeln!(out, "    workload {number}: {covered}"))?;
                scope.iter().try_for_each(|sentence| writeln!(out, "{sentence}"))?;
            }
        }
        Grade::Failed(failure) => {
            writeln!(out, "Failed: {}.", grade.summary())?;
            failure.faults.iter().try_for_each(|fault| writeln!(out, "    + {fault}"))?;
            steps::write(&steps::run(&failure.link, None, catalogue)?, out)?;
            writeln!(out, "    {}\n    {}", failure.why, failure.link)?;
        }
        Grade::Undecided { link, .. } => writeln!(out, "Undecided, in {}\n    {link}", grade.summary())?,
        Grade::Rejected(errors) => {
            writeln!(out, "Rejected.")?;
            for Error { at, message, .. } in errors {
                match at.column {
                    0 => writeln!(out, "{file}: {message}")?,
                    column => writeln!(out, "{file}:{}:{column}: {message}\n{}", at.line, underlined(source, *at))?,
                }
            }
        }
    }
    Ok(())
}
