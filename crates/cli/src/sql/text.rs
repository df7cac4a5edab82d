//! The answer for SQL in the terminal: the sessions side by side, their locks, and the verdicts at each level.

use super::design::Design;
use super::search::{self, Searched, explanation, qualified, verdict};
use super::shown_run;
use crate::table::write_table;
use crate::verdicts::Printing;
use crate::{Failure, verdicts};
use faultline_picture::sql::{engine_name, logger_name};
use faultline_search::Verdicts;
use faultline_sql::answer::{Advice, Finding, Level, Lock, Note, Plan, READING, Record, Run, Status, Step, Wait};
use faultline_sql::{Answer, Options, Verdict, level_title, level_word};
use faultline_text::{Text, counted, say};
use std::fmt::Alignment;
use std::io::{self, Write};
use textwrap::core::display_width;

/// The terminal's columns for all sessions, after those for the line numbers.
const WIDTH: usize = 92;
/// With many sessions, their statements overlap like stairs instead of getting narrower than this.
const STATEMENT_WIDTH_MIN: usize = 40;

/// "MySQL 8.4, repeatable read".
pub(super) fn title(design: &Design, answer: &Answer) -> String {
    if answer.is_only_logged() {
        return format!("A deadlock log of {}", logger_name(answer.engine));
    }

    let is_assumed = design.link.options.engine.is_none() && answer.reproduction.is_none();
    let assumed = if is_assumed { " (assumed; set engine= to choose)" } else { "" };
    format!("{}{assumed}, {}", engine_name(answer.engine), level_title(answer.isolation).en.to_lowercase())
}

/// A step in one sentence.
pub(super) fn narration(answer: &Answer, step: &Step) -> Text {
    if step.sql == Step::PURGE {
        return step.result.clone();
    }

    let session = &answer.sessions[step.session];
    let sql = &step.sql;
    let outcome = outcome(step);
    say!("{session}: {sql} → {outcome}", "{session}：{sql} → {outcome:#}")
}

fn outcome(Step { result, lock_summary, status, .. }: &Step) -> Text {
    match (lock_summary, status) {
        (None, _) => result.clone(),
        (Some(locks), Status::Done) => say!("{result}; {locks}", "{result:#}；{locks:#}"),
        // It took these locks before it stopped.
        (Some(locks), _) => say!("{locks}; {result}", "{locks:#}；{result:#}"),
    }
}

/// Names and values come from the user's file, and must not control the terminal.
fn write_printable(text: &[u8], out: &mut dyn Write) -> Result<(), Failure> {
    let text =
        String::from_utf8_lossy(text).replace(|letter: char| letter.is_control() && !"\n\t".contains(letter), " ");
    Ok(out.write_all(text.as_bytes())?)
}

pub(super) fn write_search(searched: &Searched, printing: Printing, out: &mut dyn Write) -> Result<(), Failure> {
    let Searched { design, answer, verdicts, .. } = searched;
    let text = &mut Vec::new();
    printing.write_brief(&searched.brief(), text)?;
    if printing.is_verbose {
        writeln!(text)?;
        verdicts::write_rows(verdicts, text)?;
    }

    for (finding, row) in answer.findings.iter().zip(&verdicts.rows) {
        let (Some(run), Some(found)) = (&finding.counterexample, &row.counterexample) else { continue };
        writeln!(text, "\nviolated      {}", found.property)?;
        write_sessions(design, answer, run.steps.iter().filter(|step| !step.is_minor), text)?;
        match finding.property.as_str() {
            faultline_sql::NO_DEADLOCK => write_indexes(design, answer, run, text)?,
            _ => write_tables(run, text)?,
        }
        write_cause("The cycle", &finding.cycle, finding.cause.as_ref(), text)?;
        write_advice(design, answer, &finding.advice, text)?;
        writeln!(text, "\n    {}\n    {}", found.why, found.link)?;
    }
    if let Some((logged, _)) = answer.reproduction.as_ref().and_then(|it| it.separate()) {
        write_cause("The logged cycle", &logged.cycle, logged.cause.as_ref(), text)?;
        write_advice(design, answer, &logged.advice, text)?;
    }
    if let Some(draft) = answer.reproduction.as_ref().and_then(|it| it.draft.as_ref()) {
        write!(text, "\nTo edit the sessions, append this to the file:\n{draft}")?;
    }
    if answer.lock_summary.is_some() {
        writeln!(text, "{}", if verdicts.has_violation() { "\nThe locks of one connection:" } else { "" })?;
        write_sessions(design, answer, answer.example.steps.iter().filter(|step| !step.is_minor), text)?;
        write_indexes(design, answer, &answer.example, text)?;
    }
    if verdicts.has_violation() || (printing.is_verbose && answer.lock_summary.is_none()) {
        write_levels(answer, text)?;
    }

    if printing.is_verbose {
        write_scope(design, answer, verdicts, text)?;
    }
    if let Some((introduction, sql)) = searched.proposal() {
        write!(text, "\n{introduction}\n\n{sql}")?;
    }
    write_printable(text, out)
}

pub(super) fn write_replay(design: &Design, answer: &Answer, out: &mut dyn Write) -> Result<(), Failure> {
    let run = shown_run(answer);
    let text = &mut Vec::new();
    writeln!(text, "{}\n", title(design, answer))?;
    write_sessions(design, answer, run.steps.iter(), text)?;
    write_indexes(design, answer, run, text)?;
    write_tables(run, text)?;

    writeln!(text)?;
    for finding in &answer.findings {
        let result = match finding.verdict {
            Verdict::Violated => format!("violated. {}", explanation(finding)),
            Verdict::NotChecked => finding.sentence.to_string(),
            Verdict::Verified | Verdict::NoViolationFound => "holds in this run".to_owned(),
        };
        writeln!(text, "{} {}: {result}", verdict(finding.verdict).sign(), finding.property)?;
    }

    write_scope(design, answer, &search::verdicts(design, answer), text)?;
    for guess in answer.proposal.iter().flat_map(|proposal| &proposal.guesses) {
        writeln!(text, "{guess}")?;
    }
    match &answer.reproduction {
        Some(reproduction) => writeln!(text, "{}", reproduction.text)?,
        None => {
            let mut options = Options::default();
            options.choices =
                run.variant.as_ref().map_or(&design.link.options.choices, |variant| &variant.choices).clone();
            options.order = Some(run.order.clone());
            writeln!(text, "This run is {options}. `faultline explore` searches every interleaving.")?;
        }
    }
    write_printable(text, out)
}

fn write_sessions<'a>(
    design: &Design,
    answer: &Answer,
    steps: impl Iterator<Item = &'a Step>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let count = answer.sessions.len().max(1);
    let width = (WIDTH / count).max(STATEMENT_WIDTH_MIN);
    let names_width = answer.sessions.iter().map(|name| display_width(name) + 2).max().unwrap_or(0);
    let stride = ((WIDTH - width) / (count - 1).max(1)).max(names_width);

    let heading = |name: &String| format!("| {name}{}", " ".repeat(stride - display_width(name) - 2));
    writeln!(out, "    line {}", answer.sessions.iter().map(heading).collect::<String>().trim_end())?;

    for step in steps {
        let sign = match step.status {
            Status::Done => "  → ",
            Status::Interrupted | Status::Waiting => "  … ",
            Status::Failed => "  ✗ ",
        };
        let options = textwrap::Options::new(width - 2).subsequent_indent("    ");
        let prefix = if step.is_continued { "(continued) " } else { "" };
        let statement = textwrap::fill(&format!("{prefix}{}", step.sql), &options);
        let outcome = textwrap::fill(&outcome(step).en, options.initial_indent(sign));

        let margin = format!("{:stride$}", "|").repeat(step.session);
        let mut number = step.line.map(|line| design.origin.line(line).to_string());
        for line in statement.lines().chain(outcome.lines()) {
            writeln!(out, "{:>8} {margin}| {line}", number.take().unwrap_or_default())?;
        }
    }
    Ok(())
}

fn write_cause(title: &str, cycle: &[Wait], cause: Option<&Text>, out: &mut dyn Write) -> io::Result<()> {
    if cycle.is_empty() {
        return Ok(());
    }

    writeln!(out, "\n    {title}:")?;
    cycle.iter().try_for_each(|wait| writeln!(out, "      {}", wait.sentence()))?;
    cause.iter().try_for_each(|cause| writeln!(out, "    {cause}"))
}

fn write_advice(design: &Design, answer: &Answer, advice: &[Advice], out: &mut dyn Write) -> io::Result<()> {
    for advice in advice {
        writeln!(out, "    {}", advice.text)?;
        advice.sql.iter().try_for_each(|sql| writeln!(out, "      {sql}"))?;
        if let Some(link) = design.link_of_fix(answer, advice) {
            writeln!(out, "      To try it: faultline explore '{link}'")?;
        }
    }
    Ok(())
}

fn write_indented(lines: &[Vec<String>], out: &mut dyn Write) -> io::Result<()> {
    let mut table = Vec::new();
    write_table(lines, Alignment::Left, &mut table)?;
    write!(out, "{}", textwrap::indent(&String::from_utf8_lossy(&table), "      "))
}

/// The records and the locks of each index, at the run's decisive step.
fn write_indexes(design: &Design, answer: &Answer, run: &Run, out: &mut dyn Write) -> io::Result<()> {
    let Some(step) = run.steps.get(run.key_step) else { return Ok(()) };
    let place = step.line.map(|line| format!(" at line {}", design.origin.line(line))).unwrap_or_default();
    let record = |record: &Record| format!("[{}{}]", record.label, if record.is_deleted { ", deleted" } else { "" });
    let lock = |lock: &Lock| {
        let state = match (lock.is_waiting, lock.is_implicit) {
            (true, _) => "waits for",
            (false, true) => "holds implicitly",
            (false, false) => "holds",
        };
        vec![answer.sessions[lock.session].clone(), state.to_owned(), lock.mode.clone(), lock.interval.clone()]
    };

    for index in step.indexes.iter().filter(|index| !index.locks.is_empty()) {
        let records: Vec<String> = index.records.iter().map(record).collect();
        let records = if records.is_empty() { "no records".to_owned() } else { records.join(" ") };
        writeln!(out, "\n    Index {}.{}{place}: {records}", index.table, index.name)?;
        write_indented(&index.locks.iter().map(lock).collect::<Vec<_>>(), out)?;
    }
    Ok(())
}

fn write_tables(run: &Run, out: &mut dyn Write) -> io::Result<()> {
    for table in &run.tables {
        writeln!(out, "\n    Table {} at the end: {}", table.name, counted(table.rows.len() as u64, "row"))?;
        if !table.rows.is_empty() {
            write_indented(&[&table.columns].into_iter().chain(&table.rows).cloned().collect::<Vec<_>>(), out)?;
        }
    }
    Ok(())
}

fn write_levels(answer: &Answer, out: &mut dyn Write) -> io::Result<()> {
    let Some(first) = answer.findings.first().filter(|first| !first.other_levels.is_empty()) else { return Ok(()) };
    let names = first.other_levels.iter().map(|level| level_word(level.isolation).to_owned());

    let mut lines: Vec<Vec<String>> = vec![["Other levels".to_owned()].into_iter().chain(names).collect()];
    for finding in &answer.findings {
        let cells = finding.other_levels.iter().map(|level| level_cell(level, finding));
        lines.push([finding.property.clone()].into_iter().chain(cells).collect());
    }
    writeln!(out)?;
    write_table(&lines, Alignment::Left, out)
}

fn level_cell(level: &Level, finding: &Finding) -> String {
    let has_warning = finding.has_warning() && level.verdict == Verdict::Verified;
    let words = if has_warning { "no proof".to_owned() } else { level.verdict.title().en.to_lowercase() };
    format!("{} {words}", qualified(level.verdict, finding).sign())
}

fn write_scope(design: &Design, answer: &Answer, verdicts: &Verdicts, out: &mut dyn Write) -> Result<(), Failure> {
    if !answer.reading.is_empty() {
        writeln!(out, "\n{READING}:")?;
    }
    for Note { line, text, .. } in &answer.reading {
        match line {
            Some(line) => writeln!(out, "    line {} {text}", design.origin.line(*line))?,
            None => writeln!(out, "    {text}")?,
        }
    }

    if !answer.plans.is_empty() {
        writeln!(out, "\nAssumed query plans (compare them with EXPLAIN):")?;
    }
    // Statements on one line often have the same plan.
    let mut plans: Vec<&Plan> = answer.plans.iter().collect();
    plans.dedup();
    for Plan { line, description, alternatives, .. } in plans {
        let others: Vec<String> = alternatives.iter().map(|name| format!("index.{line}={name}")).collect();
        let others = if others.is_empty() { String::new() } else { format!("; try {}", others.join(" or ")) };
        writeln!(out, "    line {} {description}{others}", design.origin.line(*line))?;
    }

    for warning in &verdicts.warnings {
        writeln!(out, "\nWarning on line {}: {}", warning.line, warning.message)?;
    }
    verdicts::write_assumptions(verdicts, out)
}
