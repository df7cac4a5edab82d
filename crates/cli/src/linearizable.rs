//! `faultline linearizable`: the linearizability checker for histories recorded by other tools.

use super::options::{self, Parsed};
use super::progress::Progress;
use super::{Conclusion, Failure, export, help, host, input};
use clap::{Arg, ArgAction, ArgMatches, Command, ValueHint};
use faultline_export::carrier;
use faultline_export::history::{Key, file, format};
use faultline_history::{
    BadLine, Explanation, History, Limit, Limits, Line, Mapping, Nil, Options, Report, Specification, Suggestion,
    Verdict, quoted,
};
use faultline_picture::history::{Window, write};
use faultline_picture::svg::ColourScheme;
use faultline_text::{Language, Text, counted};
use serde_json::{Value, json};
use std::io::Write;
use std::num::NonZero;
use std::thread;

/// The default search limit is this, plus some for each operation.
const CONFIGURATIONS_DEFAULT: u64 = 5_000_000;
const CONFIGURATIONS_PER_OPERATION: u64 = 50;
const CONFIGURATIONS_MAX: u64 = 1_000_000_000;
const MEGABYTES_DEFAULT: u64 = 512;
const MEGABYTES_MAX: u64 = 1 << 20;
/// More conflicting operations than this are not listed, and a longer source line is cut off.
const CONFLICTING_MAX: usize = 8;
const LINE_CHARS_MAX: usize = 200;
/// The width of a picture in pixels, and more operations than fit in it.
const PICTURE_WIDTH: f64 = 1_000.0;
const PICTURE_OPERATIONS: usize = 1_000;

/// A checked history.
struct Analysis<'a> {
    history: &'a History,
    format: Text,
    report: Report<'a>,
    /// Of the first violation.
    explanation: Option<Explanation>,
    suggestion: Option<Suggestion>,
    limits: Limits,
}

pub(super) fn command() -> Command {
    let specifications = options::one_of(Specification::ALL.map(|specification| (specification.word(), specification)));
    let meanings = options::one_of([("nothing", Nil::Nothing), ("unknown", Nil::Unknown)]);
    let initial = |text: &str| match text {
        "" => Ok(Some(String::new())),
        _ => faultline_history::value(text).map_err(|why| why.to_string()),
    };
    let configurations = format!(
        "Give up after this many search configurations [default: {CONFIGURATIONS_DEFAULT}, plus \
         {CONFIGURATIONS_PER_OPERATION} per operation]"
    );
    let memory = format!("Give up when the search needs this many megabytes [default: {MEGABYTES_DEFAULT}]");
    let file = Arg::new("file").value_name("FILE").required(true).value_hint(ValueHint::FilePath);
    Command::new("linearizable")
        .about("Check a recorded history for linearizability")
        .args([
            file.help("A history from Jepsen, or in JSON, JSON Lines or CSV, optionally gzipped; `-` for standard input"),
            options::option("spec", "SPEC", "The data type, if it should not be detected").value_parser(specifications),
            options::option("initial", "VALUE", "The initial value, in EDN, or `:infer` to infer each key's [default: nil]").value_parser(initial),
            options::option("nil", "MEANING", "What a read of nil observed").value_parser(meanings).default_value("nothing"),
            options::option("map", "FROM=TO", "What a field or a word of the file means; repeatable").action(ArgAction::Append),
            options::number_option("configurations", 1, CONFIGURATIONS_MAX, configurations),
            options::number_option("memory", 1, MEGABYTES_MAX, memory),
            options::option("picture", "FILE", "Draw the violation, or else the first operations, as SVG or PNG")
                .value_hint(ValueHint::FilePath),
            options::json(),
        ])
        .after_help(help::notes(
            "Exits with 1 if the history is not linearizable, and with 3 if the search gives up. With `--nil nothing`, a read of nil\n\
             saw an empty register. `--nil unknown` ignores such reads, and so hides lost writes.\n\
             The output says how the file was read. Correct that with --map: `got=result` and `note=ignore` for a field,\n\
             `op:fetch=get`, `status:BUSY=fail` and `result:MISS=nil` for a word.",
            &[("Check a history that has a lost write (exits with 1)", "linearizable history.edn")],
        ))
}

pub(super) fn linearizable(
    arguments: &ArgMatches,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let picture = arguments.text("picture");
    let is_png = picture.map(is_png).transpose()?;
    let (history, format) = read(arguments)?;
    let default = CONFIGURATIONS_DEFAULT + CONFIGURATIONS_PER_OPERATION * history.operations().len() as u64;
    let limits = Limits {
        configurations: arguments.number("configurations").unwrap_or(default),
        bytes: usize::try_from(arguments.number("memory").unwrap_or(MEGABYTES_DEFAULT) << 20).unwrap_or(usize::MAX),
        threads: thread::available_parallelism().map_or(1, NonZero::get),
        decides_all: false,
    };
    let progress = Progress::start();
    let report =
        history.check(&limits, &|count| progress.show(|| format!("Checking: {}", counted(count, "configuration"))));
    drop(progress);
    let explanation = report.violation().map(|(key, operation)| key.object.explain(operation));
    let suggestion = history.suggestion(&report, &limits);
    let analysis = Analysis { history: &history, format, report, explanation, suggestion, limits };
    if arguments.get_flag("json") {
        writeln!(out, "{}", analysis.to_json())?;
    } else {
        analysis.write(out)?;
    }
    if let Some((path, is_png)) = picture.zip(is_png) {
        host::write(path, &analysis.picture(is_png, err)?)?;
    }
    Ok(match analysis.report.is_linearizable() {
        Some(true) => Conclusion::Done,
        Some(false) => Conclusion::Violated,
        None => Conclusion::NotChecked,
    })
}

fn is_png(path: &str) -> Result<bool, Failure> {
    match path.rsplit_once('.').map(|(_, extension)| extension.to_ascii_lowercase()).as_deref() {
        Some(extension @ ("png" | "svg")) => Ok(extension == "png"),
        _ => Err(Failure::Input(format!("--picture needs a name that ends in .svg or .png, not “{path}”"))),
    }
}

/// The history and its format. One that has nothing to check is an error.
fn read(arguments: &ArgMatches) -> Result<(History, Text), Failure> {
    let options = Options {
        specification: arguments.get_one("spec").copied(),
        initial: arguments.get_one::<Option<String>>("initial").cloned(),
        nil: *arguments.value("nil"),
    };
    // A given data type is checked before the file is read, and a detected one after.
    let accepts_initial = |specification: Specification| match options.initial {
        Some(Some(_)) if !specification.has_initial_value() => Err(Failure::Input(format!(
            "--initial cannot be used with the data type {}, which starts empty",
            specification.word()
        ))),
        _ => Ok(()),
    };
    options.specification.map_or(Ok(()), accepts_initial)?;
    let entries: Vec<&str> = arguments.get_many::<String>("map").into_iter().flatten().map(String::as_str).collect();
    let mapping = Mapping::parse(&entries.join(",")).map_err(|why| Failure::Input(format!("--map: {why}")))?;
    let path = arguments.value::<String>("file");
    let name = input::display_name(path);
    let bytes = input::bytes(path).map_err(Failure::Input)?;
    let is_gzip = file::is_gzip(&bytes);
    let text = file::text(bytes, input::BYTES_MAX).map_err(|why| Failure::Input(format!("{name}{why}")))?;
    let history = History::read_with(text, &options, &mapping)
        .map_err(|BadLine { number, why }| Failure::Input(format!("{name}, line {number}: {why}")))?;
    accepts_initial(history.reading.specification)?;
    if history.records == 0 {
        return Err(Failure::Input(format!(
            "{name} contains no operations; expected lines such as 0 :invoke :read nil, EDN maps, JSON objects, or a \
             table with the columns client, op, value, start and end"
        )));
    }
    if !history.observes() {
        return Err(Failure::Input(format!("{name} has nothing to check: no completed operation observes a value")));
    }
    let format = format(&history, is_gzip);
    Ok((history, format))
}

/// The option that sets an initial value, quoted for a shell.
fn initial_option(suggestion: &Suggestion) -> String {
    let value = suggestion.reading.initial.as_deref().unwrap_or_default();
    let is_plain =
        !value.is_empty() && value != "nil" && value.chars().all(|it| it.is_alphanumeric() || "_.:/".contains(it));
    if is_plain {
        format!("--initial {value}")
    } else {
        format!("--initial='{}'", quoted(Some(value)).replace('\'', "'\\''"))
    }
}

impl Analysis<'_> {
    fn indeterminate(&self) -> usize {
        self.history.operations().iter().filter(|operation| !operation.is_completed()).count()
    }

    /// The source lines of the operations that rule out the violating response.
    fn conflicting(&self) -> Vec<Line> {
        let Some(((key, _), explanation)) = self.report.violation().zip(self.explanation.as_ref()) else {
            return Vec::new();
        };
        let operations = explanation.conflicting.iter().map(|index| &key.object.operations[*index]);
        let mut lines: Vec<Line> =
            operations.chain(&explanation.failed).map(|it| self.history.line(it.response)).collect();
        lines.sort_by_key(|line| line.number);
        lines
    }

    fn to_json(&self) -> Value {
        let history = self.history;
        let violation = self.report.violation();
        let first = violation.map(|(key, operation)| {
            let operation = &key.object.operations[operation];
            let [called, answered] = [operation.invocation, operation.response].map(|span| history.line(span));
            json!({ "line": answered.number, "answered": answered.text, "called_line": called.number, "called": called.text })
        });
        let linearizable_with = match &self.suggestion {
            Some(suggestion) => suggestion.violated_line.is_none().then(|| initial_option(suggestion)),
            None => history.has_transient_nil(&self.report, &self.limits).then(|| "--nil unknown".to_owned()),
        };
        let limit = self.report.keys.first().and_then(|key| match key.verdict {
            Verdict::Undecided(Limit::Configurations) => Some("configurations"),
            Verdict::Undecided(Limit::Memory) => Some("memory"),
            _ => None,
        });
        json!({
            "linearizable": self.report.is_linearizable(),
            "linearizable_with": linearizable_with,
            "limit": limit,
            "format": self.format.en,
            "read_as": history.read_as,
            "warnings": history.warnings().iter().map(|warning| &warning.en).collect::<Vec<_>>(),
            "spec": history.reading.specification.word(),
            "operations": history.operations().len(),
            "unanswered": self.indeterminate(),
            "initial": history.reading.initial,
            "nil_reads": history.nil_reads,
            "nil": match history.reading.nil { Nil::Nothing => "nothing", Nil::Unknown => "unknown" },
            "configurations": self.report.configurations,
            "first_that_cannot_be_placed": first,
            "key": violation.map(|(key, _)| key.object.name()).filter(|name| !name.is_empty()),
            "why": self.explanation.as_ref().map(|explanation| &explanation.says.en),
            "conflicting_lines": self.conflicting().iter().map(|line| line.number).collect::<Vec<_>>(),
        })
    }

    fn write(&self, out: &mut dyn Write) -> Result<(), Failure> {
        let history = self.history;
        let verdict = match self.report.keys.first().map(|key| &key.verdict) {
            None | Some(Verdict::Linearizable(_) | Verdict::Unfinished) => "linearizable",
            Some(Verdict::Violated { .. }) => "not linearizable",
            Some(Verdict::Undecided(Limit::Configurations)) => {
                "undecided: the search reached its limit; raise --configurations"
            }
            Some(Verdict::Undecided(Limit::Memory)) => "undecided: the search reached its memory limit; raise --memory",
        };
        writeln!(out, "{verdict}")?;
        self.write_violation(out)?;
        for warning in history.warnings() {
            writeln!(out, "warning: {warning}")?;
        }
        writeln!(out, "format: {}; data type: {}", self.format, history.data_type())?;
        if !history.read_as.is_empty() {
            writeln!(out, "read as: {}", history.read_as.join(", "))?;
        }
        let operations = history.operations().len();
        let configurations = self.report.configurations;
        let indeterminate = self.indeterminate();
        writeln!(
            out,
            "operations: {operations} ({indeterminate} indeterminate); configurations explored: {configurations}"
        )?;
        if history.nil_reads > 0 {
            let meaning = match history.reading.nil {
                Nil::Nothing if self.explanation.is_some() => "treated as reads of an empty register",
                Nil::Nothing => "treated as reads of an empty register; --nil unknown ignores them",
                Nil::Unknown => "ignored; --nil nothing treats them as reads of an empty register",
            };
            writeln!(out, "nil reads: {}, {meaning}", history.nil_reads)?;
        }
        Ok(())
    }

    fn write_violation(&self, out: &mut dyn Write) -> Result<(), Failure> {
        let Some(((key, operation), explanation)) = self.report.violation().zip(self.explanation.as_ref()) else {
            return Ok(());
        };
        let source = |Line { number, text }: Line| match text.char_indices().nth(LINE_CHARS_MAX) {
            Some((end, _)) => format!("line {number}  {}…", &text[..end]),
            None => format!("line {number}  {text}"),
        };
        let operation = &key.object.operations[operation];
        writeln!(out, "{}", source(self.history.line(operation.response)))?;
        let has_keys = self.report.keys.len() > 1;
        let prefix = if has_keys { format!("Key {}: ", key.object.name()) } else { String::new() };
        writeln!(out, "{prefix}{}", explanation.says)?;
        for line in Some(self.conflicting()).filter(|lines| lines.len() <= CONFLICTING_MAX).unwrap_or_default() {
            writeln!(out, "  {}", source(line))?;
        }
        let before = match key.verdict {
            Verdict::Violated { is_first: false, .. } => "there may be an earlier violation",
            _ if self.report.keys.iter().any(|key| matches!(key.verdict, Verdict::Undecided(_))) => {
                "its key is linearizable until its response, and some other keys are undecided"
            }
            _ => "the history is linearizable until its response",
        };
        writeln!(out, "It was invoked on line {}; {before}.", self.history.line_number(operation.invocation))?;
        if let Some(suggestion) = &self.suggestion {
            let option = initial_option(suggestion);
            match suggestion.violated_line {
                None => writeln!(out, "it would be linearizable with {option}, if that matches your system")?,
                Some(line) => {
                    writeln!(out, "with {option}, if that matches your system, the first violation is on line {line}")?
                }
            }
        }
        Ok(())
    }

    /// The picture that the page opens with.
    fn picture(&self, is_png: bool, err: &mut dyn Write) -> Result<Vec<u8>, Failure> {
        let key = Key::of(&self.report.keys[0], self.explanation.as_ref(), PICTURE_OPERATIONS);
        let key = key.map_err(|why| Failure::Input(why.en.into_owned()))?;
        let picture = key.picture(Window::opening(&key.history, PICTURE_WIDTH), PICTURE_WIDTH, Language::English);
        let prefix = if self.report.keys.len() > 1 { format!("Key {}: ", key.name) } else { String::new() };
        let svg = write(&picture, &format!("{prefix}{}", key.sentence()), ColourScheme::Light);
        if !is_png {
            return Ok(svg.into_bytes());
        }
        let (width, height, pixels) = export::render(Language::English, &svg, 2.0, err)?;
        carrier::write(width, height, &pixels, "")
            .ok_or_else(|| Failure::Input("The picture is too large for a PNG: write SVG".into()))
    }
}
