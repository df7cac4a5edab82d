//! Records schedules of SQL statements on real servers. The tests of `faultline-sql-parser` compare the model with them.

mod compound;
mod generator;
mod recorder;
mod schemas;
mod statements;

use super::client::Server;
use super::cluster::Running;
use super::mysql::MySql;
use crate::recording::{Engine, Recording};
use recorder::Recorder;
use std::io::Write;
use std::{env, fs};

/// The session that reads the final rows.
const READER: char = 'z';
/// How often a schedule with a wait is recorded. A woken statement can race with another, or with a rollback.
const REPEATS: usize = 3;

/// The distinct outcomes of a schedule.
fn outcomes(recorder: &mut Recorder, schedule: &Recording) -> Vec<Recording> {
    let mut outcomes = vec![recorder.record(schedule)];
    if outcomes[0].steps.iter().flat_map(|step| &step.results).any(|result| result.ends_with(" waits")) {
        for _ in 1..REPEATS {
            let outcome = recorder.record(schedule);
            if !outcomes.contains(&outcome) {
                outcomes.push(outcome);
            }
        }
    }
    outcomes
}

/// The schedules of a range of seeds, such as `0..100`, or of a file.
fn schedules(source: &str, engine: Engine) -> Vec<Recording> {
    if let Some((Ok(start), Ok(end))) = source.split_once("..").map(|(start, end)| (start.parse(), end.parse())) {
        return (start..end).map(|seed| generator::schedule(engine, seed)).collect();
    }
    let mut schedules = Recording::parse_all(&fs::read_to_string(source).expect("a range of seeds or a file"));
    schedules.dedup_by_key(|schedule| schedule.heading());
    schedules
}

/// Checks that the server still does what the named cases say, unless the environment asks for new recordings.
fn check_or_record(server: &dyn Server, engine: Engine, named: &str) {
    let mut recorder = Recorder::new(server, engine);
    let Ok(source) = env::var("FAULTLINE_SQL_SCHEDULES") else {
        for expected in Recording::parse_all(named) {
            let actual = recorder.record(&expected);
            assert!(actual == expected, "the recording is\n{expected}but the server gave\n{actual}");
        }
        return;
    };

    let schedules = schedules(&source, engine);
    let path = env::var("FAULTLINE_SQL_RECORDINGS").expect("FAULTLINE_SQL_RECORDINGS names the file to write");
    let mut file = fs::File::create(path).expect("a writable file");
    for outcome in schedules.iter().flat_map(|schedule| outcomes(&mut recorder, schedule)) {
        file.write_all(outcome.to_string().as_bytes()).expect("a writable file");
    }
}

#[test]
fn recordings_match_postgresql() {
    let Some(server) = Running::start_in_english() else { return };
    check_or_record(&server, Engine::Postgres, include_str!("../../../vectors/sql/postgresql-named.txt"));
}

#[test]
fn recordings_match_mysql() {
    let Some(server) = MySql::start() else { return };
    check_or_record(&server, Engine::MySql, include_str!("../../../vectors/sql/mysql-named.txt"));
}
