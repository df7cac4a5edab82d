//! Reads a SQL file (`docs/reference/sql-syntax.md`). It is a crate of its own, so that the page does not compile the
//! parser.
//!
//! [`parse`] turns a text into a [`Workload`] for `faultline-sql`, and [`answer`] also checks it. Whatever could change
//! locks or results and is not modelled is an [`Error`]. Start reading at these two functions.
//!
//! `log` takes out a server's deadlock log, and `script` splits the rest into statements and remarks. `paste` gives each
//! statement its session, and records what it has to guess. `syntax` tokenises and parses the statements, `schema` collects
//! the DDL, and `resolve` turns queries into the engines' types.
//!
//! The `sqlparser` crate supplies tokens, types, expressions, `SELECT`, `INSERT`, `UPDATE` and `DELETE`. The rest is
//! written here:
//!
//! - Splitting the text into statements. Prompts, printed results, `DELIMITER` and `\gset` belong to the clients, not
//!   to SQL.
//! - Locking clauses, `INTO` and `:=`, which are taken out of the tokens before parsing. `sqlparser` lacks
//!   `LOCK IN SHARE MODE`, `FOR KEY SHARE` and `FOR NO KEY UPDATE`, and variables must work on both engines.
//! - The clauses of DDL, `SET` and transaction control, which are lists of keywords. Matching the allowed ones accepts
//!   both dialects at once and refuses any other on its own line. It also avoids `Parser::parse_statement`, which would
//!   link the grammar of every statement.
//! - Limits on nesting. `sqlparser` limits its recursion, but not the height of a chain such as `1 + 1 + …`.
//!
//! # Why `sqlparser`
//!
//! It is pure Rust, compiles to WebAssembly, and has the grammars of both MySQL and PostgreSQL. It also parses what the
//! model lacks, so an outer join is refused by name instead of as a syntax error. The patterns in `resolve` name every
//! field of a statement's node, so a clause that a new version adds fails the build until it is modelled or refused.
//!
//! It costs size and stack. Only the worker and the command line link it, and only the SQL page downloads it.
//! Unoptimised, it needs about 45 KB of stack for each level of an expression in WebAssembly, and twice that natively.
//! That sets the limit on nesting in `limits.rs`, and native builds parse on a thread with a stack of its own.

mod block;
mod clock;
mod document;
mod engines;
mod fix;
mod limits;
mod log;
mod notes;
mod paste;
mod printed;
mod reading;
mod refusal;
mod replay;
mod resolve;
mod schema;
mod script;
mod session;
mod settings;
mod setup;
mod syntax;
mod translation;
mod typography;
mod variables;

use std::{panic, thread};

use faultline_database::Engine;
use faultline_sql::workload::{Assertion, Session};
use faultline_sql::{Answer, Budget, Date, Error, Options, Progress, SOURCE_BYTES_MAX, Watch, Workload};

use block::Block;
use clock::Clock;
use document::{Document, Section};
use paste::Read;
use refusal::{At, invalid};
use resolve::Place;
use script::{Line, marker};
use syntax::Lexemes;

/// Checks a text: its sessions, or the deadlock log in it. `watch` gets the states of all searches so far, and can stop them.
///
/// # Errors
///
/// Those of [`parse`], a log that is cut off, or a statement that the model cannot run.
pub fn answer(source: &str, options: &Options, budget: Budget, watch: &mut Watch) -> Result<Answer, Vec<Error>> {
    limits::text(source).map_err(|error| vec![error])?;
    let lines = script::lines(source);

    let mut earlier = 0;
    let mut latest = 0;
    let mut watch = |mut progress: Progress| {
        earlier += if progress.distinct < latest { latest } else { 0 };
        latest = progress.distinct;
        progress.distinct += earlier;
        watch(progress)
    };

    let mut answer = match log::find(&lines).map_err(|error| vec![error])? {
        Some(found) if found.is_in_transcript => {
            let sessions = without_log(&lines, options, budget, &mut watch);
            log::beside_transcript(&found, &lines, sessions, options)
        }
        Some(found) => {
            let mut answer = log::answer(&found, options, budget, &mut watch);
            if let Some(proposal) = &mut answer.proposal {
                proposal.log = Some(script::text(&found.report));
            }
            if source.len() > SOURCE_BYTES_MAX {
                answer.excerpt = Some(script::text(&found.rest) + &script::text(&found.report));
            }
            answer
        }
        None => without_log(&lines, options, budget, &mut watch)?,
    };
    fix::add(&mut answer, source, options, budget, &mut watch);
    Ok(answer)
}

fn without_log(lines: &[Line], options: &Options, budget: Budget, watch: &mut Watch) -> Result<Answer, Vec<Error>> {
    let mut answer = engines::answer(lines, options, budget, watch)
        .map_err(|errors| log::missing_log(lines).map_or(errors, |error| vec![error]))?;
    reading::add(&mut answer, lines);
    Ok(answer)
}

/// Reads an exact text for an engine, or for the one whose syntax it uses.
///
/// # Errors
///
/// The first error of the setup, or else the first of each session and assertion. Later ones often only follow from these.
/// For a text that is not exact, what would have to be guessed.
pub fn parse(source: &str, engine: Option<Engine>) -> Result<Workload, Vec<Error>> {
    limits::text(source).map_err(|error| vec![error])?;
    let Read { workload, guesses, .. } = read(&script::lines(source), engine, None)?;
    if guesses.is_empty() { Ok(workload) } else { Err(guesses) }
}

fn read(lines: &[Line], engine: Option<Engine>, date: Option<Date>) -> Result<Read, Vec<Error>> {
    let read = || paste::read(lines, engine, Clock::on(date));
    if cfg!(target_family = "wasm") {
        return read();
    }

    // Native builds leave `sqlparser` unoptimised, and then it needs more stack than the caller's thread may have.
    thread::scope(|scope| match thread::Builder::new().stack_size(limits::STACK_BYTES).spawn_scoped(scope, read) {
        Ok(reader) => reader.join().unwrap_or_else(|payload| panic::resume_unwind(payload)),
        Err(_) => read(),
    })
}

fn workload(mut document: Document, engine: Engine, dialect: Engine, clock: Clock) -> Result<Workload, Vec<Error>> {
    let only = |error| vec![error];
    let mut notes = notes::of(&document, engine, dialect, clock);
    let date = clock.is_read_by(&document).then_some(clock.date);
    let in_same_second =
        clock.shared_by(&document).map(|it| workload(document.clone(), engine, dialect, it)).transpose()?;
    printed::apply(&mut document, dialect, &mut notes).map_err(only)?;
    let unread_level = printed::unread(&document);
    let used = document.words();
    let setup = setup::read(document.setup, engine, dialect, clock, &used, &mut notes).map_err(only)?;
    let mut doubts = notes::doubts(&document.sessions, &document.assertions, &setup.catalog, clock);
    doubts.extend(unread_level);

    let mut errors = Vec::new();
    let mut variables = 0;
    let mut commands = |section: &Section, place| {
        let mut block = Block::new(&setup.catalog, setup.variables.clone(), place);
        let outcome =
            if place == Place::Session { session::read(section, &mut block) } else { assertion(section, &mut block) };
        errors.extend(outcome.err().map(|error| error.at(section.name.line)));
        variables = block.variables.count().max(variables);
        block.commands
    };
    let session = |section: Section| Session { commands: commands(&section, Place::Session), name: section.name.text };
    let sessions: Vec<Session> = document.sessions.into_iter().map(session).collect();
    doubts.extend(sessions.iter().filter_map(notes::nested_begin));

    let assertion = |section: Section| {
        let command = commands(&section, Place::Assertion).pop()?;
        Some(Assertion { command, name: section.name.text })
    };
    let assertions = document.assertions.into_iter().filter_map(assertion).collect();

    if !errors.is_empty() {
        return Err(errors);
    }
    Ok(Workload {
        doubts,
        schema: setup.catalog.schema,
        omitted_indexes: setup.catalog.omitted_indexes,
        setup: setup.steps,
        setup_sql: setup.sql,
        setup_checks_foreign_keys: setup.checks_foreign_keys,
        sessions,
        assertions,
        variables,
        has_ignored_reference: setup.has_ignored_reference,
        has_labels: !document.has_markers,
        turns_off_autocommit: setup.turns_off_autocommit,
        date,
        in_same_second: in_same_second.map(Box::new),
        notes,
    })
}

/// Whether a text has a line that begins a session, as opposed to a migration or a dump.
pub fn has_sessions(text: &str) -> bool {
    text.split(['\n', '\r'])
        .any(|line| matches!(marker::read(line), Ok(Some(faultline_sql::reading::Section::Session(_)))))
}

fn assertion(section: &Section, block: &mut Block) -> Result<(), Error> {
    match &section.entries[..] {
        [entry] if entry.lexemes.begin("SELECT") => {
            let command = block.query(entry).map_err(|error| error.at(entry.line))?;
            block.commands.push(command);
            Ok(())
        }
        entries => {
            let error = invalid(
                "An assertion is exactly one SELECT. Begin another with `-- assert NAME`, or a session with `-- session NAME`.",
                "一个断言只能是一条 SELECT。请用 `-- assert 名称` 开始新的断言，或用 `-- session 名称` 开始会话。",
            );
            Err(error.at(entries.get(1).map_or(section.name.line, |entry| entry.line)))
        }
    }
}
