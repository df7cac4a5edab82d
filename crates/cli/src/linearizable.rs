//! `faultline linearizable`: the linearizability checker for histories recorded by other tools.

use super::options::{self, Parsed};
use super::{FINE, Failure, UNEXPECTED, help, input};
use clap::{Arg, ArgMatches, Command, ValueHint};
use faultline_check::jepsen::{self, BadLine, Nil, Places, Reading, Recorded, Specification};
use faultline_check::linearizable::{CheckResult, Effort, Linearizability, judge};
use faultline_export::history::explanation;
use faultline_text::Text;
use serde_json::{Value, json};
use std::io::Write;

/// The default search limit. A configuration is a set of linearized operations, and takes about 100 bytes.
const CONFIGURATIONS_DEFAULT: u64 = 5_000_000;
const CONFIGURATIONS_MAX: u64 = 1_000_000_000;

/// A verdict with the statistics and the explanation that go with it.
struct Analysis {
    judged: CheckResult,
    operations: usize,
    indeterminate: usize,
    nil_reads: usize,
    /// The first operation that cannot be linearized.
    first: Option<Places>,
    /// The same explanation as on the page.
    why: Option<Text>,
}

pub(super) fn command() -> Command {
    let specifications = options::one_of(Specification::ALL.map(|specification| (specification.word(), specification)));
    let meanings = options::one_of([("nothing", Nil::Nothing), ("unknown", Nil::Unknown)]);
    let initial = |text: &str| jepsen::value(text).map_err(|why| why.to_string());
    let configurations = format!("Give up after this many search configurations [default: {CONFIGURATIONS_DEFAULT}]");
    let file = Arg::new("file").value_name("FILE").required(true).value_hint(ValueHint::FilePath);
    Command::new("linearizable")
        .about("Check a Jepsen, Knossos or Maelstrom history for linearizability")
        .args([
            file.help("A `history.edn`, `history.txt` or `jepsen.log`, or `-` for standard input"),
            options::option("spec", "SPEC", "The sequential specification").required(true).value_parser(specifications),
            options::option("initial", "VALUE", "The initial value, in EDN [default: nil]").value_parser(initial),
            options::option("nil", "MEANING", "What a read of nil observed").value_parser(meanings).default_value("nothing"),
            options::number_option("configurations", 1, CONFIGURATIONS_MAX, configurations),
            options::json(),
        ])
        .after_help(help::notes(
            "Exits with 1 if the history is not linearizable, or if the search gives up. With `--nil nothing`, a read of nil\n\
             saw an empty register; with `--nil unknown`, it is ignored.",
            &[("Check a history that has a lost write (exits with 1)", "linearizable --spec register history.edn")],
        ))
}

pub(super) fn linearizable(arguments: &ArgMatches, out: &mut dyn Write) -> Result<i32, Failure> {
    let (specification, nil) = (*arguments.value::<Specification>("spec"), *arguments.value::<Nil>("nil"));
    let initial = arguments.get_one::<Option<String>>("initial").cloned().flatten();
    let configurations_max = arguments.number("configurations").unwrap_or(CONFIGURATIONS_DEFAULT);
    if specification == Specification::Versioned && initial.is_some() {
        let message = "--initial cannot be used with --spec versioned: every key is empty at version 0";
        return Err(Failure::Input(message.to_owned()));
    }
    let file = arguments.value::<String>("file");
    let text = input::read(file).map_err(Failure::Input)?;
    let reading = Reading { specification, initial, nil };
    let recorded = jepsen::read(&text, specification, nil).map_err(|BadLine { number, why }| {
        Failure::Input(format!("{}, line {number}: {why}", input::display_name(file)))
    })?;
    if recorded.events == 0 {
        let message = "contains no operations; expected lines such as 0 :invoke :read nil or {:process 0, :type :invoke, :f :read, :value nil}";
        return Err(Failure::Input(format!("{} {message}", input::display_name(file))));
    }
    if recorded.telling == 0 {
        let message = "has nothing to check: no completed operation observes a value";
        return Err(Failure::Input(format!("{} {message}", input::display_name(file))));
    }
    let result = check(&reading, &recorded, configurations_max);
    let otherwise = match result.judged.verdict {
        Linearizability::Not { operation } => {
            reading.otherwise(&text, &recorded, operation, &mut Effort::up_to(configurations_max))
        }
        _ => None,
    };
    let otherwise = otherwise.map(|other| options(&reading, &other));
    if arguments.get_flag("json") {
        writeln!(out, "{}", to_json(&result, &reading, otherwise.as_deref()))?;
    } else {
        write_result(&result, &reading, otherwise.as_deref(), out)?;
    }
    Ok(match result.judged.verdict {
        Linearizability::Linearizable(_) => FINE,
        Linearizability::Not { .. } | Linearizability::Undecided => UNEXPECTED,
    })
}

/// The options that change the given interpretation of a history into the other one.
fn options(given: &Reading, other: &Reading) -> String {
    let initial = other.initial.iter().filter(|_| given.initial.is_none());
    let nil = (other.nil != given.nil).then(|| "--nil unknown".to_owned());
    initial.map(|value| format!("--initial {}", quoted(value))).chain(nil).collect::<Vec<_>>().join(" ")
}

/// Quotes a value for a shell, if necessary.
fn quoted(value: &str) -> String {
    let is_plain = value.chars().all(|character| character.is_alphanumeric() || "-_.:/".contains(character));
    if is_plain { value.to_owned() } else { format!("'{value}'") }
}

fn check(reading: &Reading, recorded: &Recorded, configurations_max: u64) -> Analysis {
    let judged = judge(&reading.keys(), &recorded.history, configurations_max);
    let calls = recorded.history.calls();
    let (first, why) = match judged.verdict {
        Linearizability::Not { operation } => {
            let why = explanation(reading, recorded, operation, &mut Effort::up_to(configurations_max));
            (Some(recorded.places[operation].clone()), why)
        }
        _ => (None, None),
    };
    let indeterminate = calls.iter().filter(|call| call.answer.is_none()).count();
    Analysis { judged, operations: calls.len(), indeterminate, nil_reads: recorded.nil_reads, first, why }
}

fn to_json(result: &Analysis, reading: &Reading, otherwise: Option<&str>) -> Value {
    let linearizable = match result.judged.verdict {
        Linearizability::Linearizable(_) => Value::from(true),
        Linearizability::Not { .. } => Value::from(false),
        Linearizability::Undecided => Value::Null,
    };
    let first = result.first.as_ref().map(|places| {
        json!({
            "line": places.answered.as_ref().map(|line| line.number),
            "answered": places.answered.as_ref().map(|line| line.text.as_str()),
            "called_line": places.called.number,
            "called": places.called.text,
        })
    });
    json!({
        "linearizable": linearizable,
        "linearizable_with": otherwise,
        "operations": result.operations,
        "unanswered": result.indeterminate,
        "initial": reading.initial,
        "nil_reads": result.nil_reads,
        "nil": match reading.nil { Nil::Nothing => "nothing", Nil::Unknown => "unknown" },
        "configurations": result.judged.configurations,
        "first_that_cannot_be_placed": first,
        "why": result.why.as_ref().map(|why| &why.en),
    })
}

fn write_result(
    result: &Analysis,
    reading: &Reading,
    otherwise: Option<&str>,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    let Analysis { judged, operations, indeterminate, nil_reads, first, why } = result;
    let verdict = match judged.verdict {
        Linearizability::Linearizable(_) => "linearizable",
        Linearizability::Not { .. } => "not linearizable",
        Linearizability::Undecided => "undecided: the search reached its limit; raise --configurations",
    };
    writeln!(out, "{verdict}")?;
    if let Some(Places { called, answered: Some(answered), .. }) = first {
        writeln!(out, "line {}  {}", answered.number, answered.text)?;
        if let Some(why) = why {
            writeln!(out, "{why}")?;
        }
        writeln!(out, "It was invoked on line {}; the history is linearizable until its response.", called.number)?;
    }
    if let Some(options) = otherwise {
        writeln!(out, "it would be linearizable with {options}, if that matches your system")?;
    }
    let configurations = judged.configurations;
    writeln!(
        out,
        "operations: {operations} ({indeterminate} indeterminate); configurations explored: {configurations}"
    )?;
    if *nil_reads > 0 {
        let meaning = match reading.nil {
            Nil::Nothing => "treated as reads of an empty register; --nil unknown ignores them",
            Nil::Unknown => "ignored; --nil nothing treats them as reads of an empty register",
        };
        writeln!(out, "nil reads: {nil_reads}, {meaning}")?;
    }
    Ok(())
}
