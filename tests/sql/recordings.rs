//! The model against the schedules in `tests/vectors/sql/`, which were recorded on real servers.

use crate::recording::{Recording, Step, describe_lock, describe_success};
use faultline_database::{Datum, Engine};
use faultline_sql::answer::Lock;
use faultline_sql::{Error, Options, Outcome, Runner, StatementReport, Workload};
use std::collections::BTreeSet;
use std::path::Path;
use std::{env, fs};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/vectors/sql");

/// From the least serious.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Locks,
    Results,
    Refused,
}

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Difference {
    kind: Kind,
    explanation: String,
}

fn statements(recording: &Recording, session: char) -> impl Iterator<Item = &String> {
    recording.steps.iter().filter(move |step| step.session == session).map(|step| &step.sql)
}

fn source(recording: &Recording) -> String {
    let line = |sql| format!("{sql};\n");
    let mut source: String = recording.setup.iter().map(line).collect();
    for session in recording.sessions() {
        source += &format!("-- session {session}\n");
        source.extend(statements(recording, session).map(line));
    }
    source
}

fn read(recording: &Recording) -> Result<(Workload, Options), Error> {
    let options = Options::parse(&format!("engine={}&isolation={}", recording.engine.name(), recording.isolation))?;
    let workload = faultline_sql_parser::parse(&source(recording), options.engine).map_err(|mut all| all.remove(0))?;
    Ok((workload, options))
}

fn sender(recording: &Recording, step: &Step) -> usize {
    recording.sessions().into_iter().position(|name| name == step.session).expect("a session of the recording")
}

/// The same step, with the model's results and locks.
fn observe(
    recording: &Recording,
    workload: &Workload,
    step: &Step,
    runner: &Runner,
    reports: Vec<StatementReport>,
) -> Step {
    let engine = workload.schema.engine;
    let names: Vec<char> = recording.sessions().into_iter().collect();

    let result = |StatementReport { session, command, outcome, .. }| {
        let sql = &workload.sessions[session].commands[command?].sql;
        Some(format!("{} {}", names[session], describe(engine, sql, outcome)?))
    };
    let is_listed = |lock: &Lock| engine == Engine::InnoDb && !lock.table.is_empty() && !lock.is_implicit;
    let lock = |it: Lock| describe_lock(names[it.session], [&it.table, &it.index, &it.mode, &it.data], it.is_waiting);

    let mut results: Vec<String> = reports.into_iter().filter_map(result).collect();
    results.extend(runner.is_waiting(sender(recording, step)).then(|| format!("{} waits", step.session)));
    results.sort();

    let locks = runner.locks().into_iter().filter(is_listed).map(lock).collect();
    Step { results, locks, ..Step::new(step.session, &step.sql) }
}

fn replay(recording: &Recording) -> Result<Vec<Step>, Error> {
    let (workload, options) = read(recording)?;
    let mut runner = Runner::new(&workload, &options)?;

    let mut steps = Vec::new();
    for step in &recording.steps {
        let reports = runner.send(sender(recording, step))?;
        steps.push(observe(recording, &workload, step, &runner, reports));
    }
    Ok(steps)
}

/// The first step whose results and locks no order of a search's moves gives.
fn unreachable_step(recording: &Recording) -> Option<&Step> {
    let (workload, options) = read(recording).unwrap();
    let mut runners = vec![Runner::new(&workload, &options).unwrap()];

    recording.steps.iter().find(|step| {
        let ends = runners.iter().flat_map(|runner| runner.races(sender(recording, step)).unwrap());
        let agreeing = ends.filter_map(|(runner, reports)| {
            let model = observe(recording, &workload, step, &runner, reports);
            (observations(&model) == observations(step)).then_some(runner)
        });
        runners = agreeing.collect();
        runners.is_empty()
    })
}

fn describe(engine: Engine, sql: &str, outcome: Outcome) -> Option<String> {
    let value = |value: &Datum| match (value, engine) {
        (Datum::Bool(flag), Engine::Postgres) => if *flag { "t" } else { "f" }.to_owned(),
        (Datum::Bool(flag), Engine::InnoDb) => u8::from(*flag).to_string(),
        // The model has no `void`, which psql prints as nothing.
        (Datum::Null, _) if sql.starts_with("SELECT pg_advisory") => String::new(),
        _ => value.to_string(),
    };
    match outcome {
        Outcome::Finished(Ok(reply)) => {
            let rows = reply.rows.iter().map(|row| row.iter().map(value).collect::<Vec<_>>().join(", "));
            Some(describe_success(sql, rows, &reply.count.to_string()))
        }
        Outcome::Finished(Err(error)) => Some(format!("error {}", error.code(engine).unwrap_or("without a code"))),
        _ => None,
    }
}

fn observations(step: &Step) -> BTreeSet<&String> {
    step.results.iter().chain(&step.locks).collect()
}

fn difference(recording: &Recording) -> Option<Difference> {
    let steps = match replay(recording) {
        Ok(steps) => steps,
        Err(error) => {
            return Some(Difference { kind: Kind::Refused, explanation: format!("{}! {error}\n", source(recording)) });
        }
    };
    let pairs = || recording.steps.iter().zip(&steps);
    let first = pairs().position(|(server, model)| observations(server) != observations(model))?;
    let kind = if pairs().all(|(server, model)| server.results == model.results) { Kind::Locks } else { Kind::Results };

    let server = observations(&recording.steps[first]);
    let model = observations(&steps[first]);
    let mut explanation = Recording { steps: recording.steps[..=first].to_vec(), ..recording.clone() }.to_string();
    explanation += &format!("! after {}: {}\n", steps[first].session, steps[first].sql);
    explanation.extend(server.difference(&model).map(|line| format!("!   only the server: {line}\n")));
    explanation.extend(model.difference(&server).map(|line| format!("!   only the model:  {line}\n")));
    Some(Difference { kind, explanation })
}

/// Prints the differences that are not known and a summary, and returns the headings of all that differ.
fn compare(path: &Path, known: &BTreeSet<String>) -> Vec<String> {
    let recordings = Recording::parse_all(&fs::read_to_string(path).expect("a file of recordings"));
    let schedules: Vec<&[Recording]> = recordings.chunk_by(|one, other| one.heading() == other.heading()).collect();
    assert!(!schedules.is_empty(), "{} is empty", path.display());

    // Of the outcomes of a race, the closest counts.
    let closest = |outcomes: &&[Recording]| Some((outcomes[0].heading(), outcomes.iter().map(difference).min()??));
    let differences: Vec<(String, Difference)> = schedules.iter().filter_map(closest).collect();
    for (heading, Difference { kind, explanation }) in differences.iter().filter(|(it, _)| !known.contains(it)) {
        println!("! {kind:?}: {heading}\n{explanation}");
    }

    let count = |kind| differences.iter().filter(|(_, difference)| difference.kind == kind).count();
    println!(
        "! {}: {} of {} schedules agree; {} differ in results, {} only in locks, and {} are refused",
        path.display(),
        schedules.len() - differences.len(),
        schedules.len(),
        count(Kind::Results),
        count(Kind::Locks),
        count(Kind::Refused),
    );
    differences.into_iter().map(|(heading, _)| heading).collect()
}

#[test]
fn the_model_agrees_with_the_recordings() {
    if let Some(path) = env::var_os("FAULTLINE_SQL_RECORDINGS") {
        assert!(compare(Path::new(&path), &BTreeSet::new()).is_empty());
        return;
    }

    let list = fs::read_to_string(format!("{FOLDER}/disagreements.md")).unwrap();
    let known = list.lines().filter_map(|line| Some(line.strip_prefix("| `")?.split_once('`')?.0.to_owned())).collect();
    let paths = fs::read_dir(FOLDER).unwrap().map(|file| file.unwrap().path());
    let recorded = paths.filter(|path| path.extension().is_some_and(|extension| extension == "txt"));
    let differing: BTreeSet<String> = recorded.flat_map(|path| compare(&path, &known)).collect();
    assert_eq!(differing, known, "disagreements.md must list exactly the schedules that differ");
}

#[test]
fn a_different_result_wait_or_lock_is_noticed() {
    let text = fs::read_to_string(format!("{FOLDER}/mysql-named.txt")).unwrap();
    let kind = |text: &str| difference(&Recording::parse_all(text)[0]).map(|difference| difference.kind);
    assert_eq!(kind(&text), None);

    for (recorded, changed, expected) in [
        ("count 1", "count 0", Kind::Results),
        ("  a waits\n", "", Kind::Results),
        ("error 1213", "error 1062", Kind::Results),
        ("z (2, 1)", "z (2, 2)", Kind::Results),
        ("S,REC_NOT_GAP", "S", Kind::Locks),
        ("UPDATE p", "UPDATE missing", Kind::Refused),
    ] {
        assert_eq!(kind(&text.replace(recorded, changed)), Some(expected), "{recorded}");
    }
}

#[test]
fn a_search_reaches_every_recorded_outcome_of_a_mysql_race() {
    let recordings = Recording::parse_all(&fs::read_to_string(format!("{FOLDER}/mysql-random.txt")).unwrap());
    let differing = recordings.iter().filter(|it| difference(it).is_some());
    let missed = Vec::from_iter(differing.filter(|it| unreachable_step(it).is_some()).map(Recording::heading));

    // This one differs in its plan, and not by a race.
    assert_eq!(missed, ["mysql serializable indexes-587"]);
}
