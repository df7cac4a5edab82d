//! Exported SQL scripts, replayed on a real PostgreSQL and a real MySQL.

use super::client::Server;
use super::cluster::Running;
use super::examples::assert_examples_replay;
use super::mysql::MySql;
use super::replay::{assert_all_replay, difference};
use crate::command::cli;
use crate::conformance::sequence::Choices;
use faultline_catalogue::CATALOGUE;
use faultline_cli::FINE;
use faultline_scenario::Scenario;
use faultline_scenario::program::compile;
use faultline_scenario::run::Run;
use faultline_scenario::sql::scripts;
use faultline_sql::Engine;
use faultline_text::Language;

/// For each isolation level. `FAULTLINE_SQL_PROGRAMS` overrides it.
const RANDOM_PROGRAMS: u64 = 15;

/// Names and values that need quotes, and a client that crashes while its statement waits.
const AWKWARD: &str = r#"
class Client(Node):
    def main(self):
        sleep(ms(100) * self.number)
        with db.transaction() as tx:
            tx.put("order", "it's; --", {"select": "a\\b", "Group": True, "id": self.number, "名字": "张三"})
            tx.scan("order", where={"select": "a\\b"})
            sleep(seconds(2))
clients = many(Client, 2)
db = Database(engine=ENGINE, order={"x": {"select": None, "Group": False, "id": 0}})
"#;

/// Statements that both set a column and add to it.
const SET_AND_ADD: &str = r#"
class Client(Node):
    def main(self):
        db.update_where("t", {"id": 1}, changes={"n": 2000000000, "s": "b"}, add={"n": 2000000000, "m": -1, "s": "c"})
        db.upsert("t", 2, {"n": 0, "m": 0, "s": ""}, changes={"n": 5}, add={"n": -7})
        db.update_where("plain", {"id": 1}, changes=5, add=1)
client = Client()
db = Database(engine=ENGINE, t={key: {"n": 1, "m": 1, "s": "a"} for key in (1, 2)}, plain={1: 0})
"#;

/// Composite and foreign keys, `IN`, `OR`, an order, aggregates, `NOWAIT` and an advisory lock.
const RELATIONAL: &str = r#"
class Client(Node):
    def main(self):
        sleep(ms(100) * self.number)
        try:
            db.get("shows", "a", for_update=True, nowait=True)
            db.insert("seats", ("z", 1), {"price": 1})
        except (LockNotAvailable, ForeignKeyViolation):
            pass
        with db.transaction() as tx:
            if not tx.try_advisory_lock("it's"):
                tx.advisory_lock("it's", session=True)
            tx.upsert("seats", ("a", self.number), {"price": 5}, add={"price": 1})
            tx.scan("seats", where={"or": [{"seat in": [1, 2]}, {"price >": 7, "show": "b"}]}, order_by="price desc", limit=2)
            tx.update("shows", "b", {"id": "c"})
            tx.count("seats", {"show not in": ["a"]})
            tx.sum("seats", "price")
            sleep(ms(500))
clients = many(Client, 2)
db = Database(engine=ENGINE, seats={("b", 3): {"price": 9}}, shows={"a": 0, "b": 0},
              primary_keys=["seats(show, seat)"], foreign_keys={"seats.show": "shows on update cascade"})
"#;

fn export(link: &str) -> String {
    let (code, script) = cli(&["export", link, "--as", "sql"]);
    assert_eq!(code, FINE, "{link}: {script}");
    script
}

/// The counterexample that a search finds for a link.
fn counterexample(link: &str) -> String {
    let (_, report) = cli(&["explore", link]);
    let found = report.split_whitespace().find(|word| word.contains("1/database-"));
    export(found.unwrap_or_else(|| panic!("{link}: {report}")))
}

fn script_of(source: &str, fault: Option<&str>) -> String {
    let protocol =
        compile(source).unwrap_or_else(|error| panic!("line {}: {}\n{source}", error.at.line, error.message.en));
    let mut scenario = Scenario::of(protocol);
    let topology = protocol.topology(&scenario.values);
    let notation = faultline_scenario::notation::Notation::new(protocol, &topology);
    scenario.faults.extend(fault.map(|fault| notation.fault(fault).expect("a fault")));
    let run = Run::of(scenario);
    scripts(&run, run.len(), Language::English).remove(0).1
}

fn random_condition(choices: &mut Choices) -> String {
    let (column, unit) = choices.one_of(&[("id", 1), ("id", 1), ("k", 10), ("u", 100), ("v", 1)]);
    let low = 1 + choices.below(7);
    let width = 1 + choices.below(3);
    let above = choices.one_of(&[">", ">="]);
    let below = choices.one_of(&["<", "<="]);
    match choices.below(5) {
        0 => format!("{{'{column} {above}': {}}}", low * unit),
        1 => format!("{{'{column} {above}': {}, '{column} {below}': {}}}", low * unit, (low + width) * unit),
        _ => format!("{{'{column}': {}}}", low * unit),
    }
}

/// A call without its closing parenthesis.
fn random_statement(choices: &mut Choices) -> String {
    let [key, k, u, v] = [1, 10, 100, 1].map(|unit| unit * (1 + choices.below(7)));
    let row = format!("{{'k': {k}, 'u': {u}, 'v': {v}}}");
    let condition = random_condition(choices);
    let lock = choices.one_of(&["for_update=True", "for_share=True", "for_update=True, skip_locked=True, limit=1"]);
    match choices.below(12) {
        0 | 1 => format!("scan('t', {condition}"),
        2 | 3 => format!("scan('t', {condition}, {lock}"),
        4 | 5 => format!("insert('t', {key}, {row}"),
        6 => format!("insert('t', {key}, {row}, if_absent=True"),
        7 => format!("upsert('t', {key}, {row}, add={{'v': 1}}"),
        8 => format!("update_where('t', {condition}, add={{'v': 1}}"),
        9 => format!("update('t', {key}, {{'u': {u}}}"),
        10 => format!("update('t', {key}, {{'k': {k}}}"),
        _ => format!("delete_where('t', {condition}"),
    }
}

/// Two transactions that go on after any error, on a table with a plain and a unique index.
fn random_program(seed: u64, engine: &str, isolation: &str) -> String {
    let mut choices = Choices::of(seed);
    let mut source = String::new();
    for client in ["A", "B"] {
        source += &format!("class {client}(Node):\n def main(self):\n  try:\n   with db.transaction() as tx:\n");
        for _ in 0..4 {
            let call = format!("tx.{}, timeout=seconds(100))", random_statement(&mut choices));
            let body = match choices.below(6) {
                0 => format!("with tx.savepoint():\n      {call}"),
                1 => format!("with tx.savepoint():\n      {call}\n      sleep(seconds(3))\n      raise Failed()"),
                _ => call,
            };
            let pause = 1_500 + choices.below(3_000);
            source += &format!("    sleep(ms({pause}))\n    try:\n     {body}\n    except Failed:\n     pass\n");
        }
        source += "    sleep(seconds(4))\n  except Failed:\n   pass\n";
    }
    source
        + &format!("a, b = A(), B()\ndb = Database(engine='{engine}', isolation='{isolation}', ")
        + "indexes=['t(k)'], unique=['t(u)'], t={n: {'k': 10 * n, 'u': 100 * n, 'v': n} for n in (2, 4, 6)})\n"
}

fn assert_exports_replay(server: &dyn Server, name: &str, engine: &str, levels: &[&str]) {
    let topics = CATALOGUE.iter().filter(|protocol| protocol.source().is_some_and(|source| source.has_database()));
    let scenarios = topics.flat_map(|protocol| protocol.scenarios());
    let mut all: Vec<String> = scenarios.map(|entry| export(&format!("1/{}", entry.id))).collect();
    all.retain(|script| script.contains(&format!("-- For {name}")));
    assert!(all.len() >= 5, "only {} scenarios", all.len());
    for level in levels {
        let workloads = ["deposit", "rollback", "reread", "recount", "interest", "withdraw"];
        let link = |workload| format!("1/database-isolation?engine={engine}&isolation={level}&workload={workload}");
        all.extend(workloads.map(|workload| export(&link(workload))));

        let settings = format!("ENGINE = '{engine}'\nISOLATION = '{level}'\n");
        all.push(script_of(&(settings + include_str!("constraints.py")), None));
    }
    all.push(counterexample(&format!("1/database-isolation?engine={engine}&workload=withdraw&bob-starts=1s")));
    all.push(export(&format!("1/database-gap-locks?engine={engine}&isolation=read-committed&workload=two-rows")));
    all.push(counterexample(&format!("1/database-locks?engine={engine}&lock=for-update")));
    all.push(script_of(&AWKWARD.replace("ENGINE", &format!("'{engine}'")), Some("crash=client2@1s")));
    all.extend(
        [SET_AND_ADD, RELATIONAL].map(|source| script_of(&source.replace("ENGINE", &format!("'{engine}'")), None)),
    );

    let count =
        std::env::var("FAULTLINE_SQL_PROGRAMS").map_or(RANDOM_PROGRAMS, |count| count.parse().expect("a number"));
    let seeds = (0..count * levels.len() as u64).zip(levels.iter().cycle());
    let random = seeds.map(|(seed, level)| script_of(&random_program(seed, engine, level), None));
    // A cycle that is already closed is found with any timeout.
    all.extend(random.map(|script| script.replace("deadlock_timeout = '1s'", "deadlock_timeout = '10ms'")));

    for seen in ["waits for", "(deadlock)", "(duplicate key)", "ROLLBACK TO", "Cancel step"] {
        assert!(all.iter().any(|script| script.contains(seen)), "no script has “{seen}”");
    }
    assert_all_replay(server, &all);

    let correct = export(&format!("1/database-isolation?engine={engine}&isolation=read-committed&for-update=on"));
    for (stated, wrong) in [("=> (1, 100)", "=> (1, 99)"), ("=> 1 row", "=> 0 rows"), (" FOR UPDATE", "")] {
        assert!(difference(server, &correct.replace(stated, wrong)).is_some(), "“{wrong}” is not noticed");
    }
}

/// Uses each word that a query lists as a column's name. MySQL rejects some that it does not list as reserved.
fn assert_keywords_replay(server: &dyn Server, engine: &str, query: &str) {
    let keywords = server.connect().query(query);
    assert!(keywords.len() > 400, "only {} keywords", keywords.len());

    for words in keywords.chunks(50) {
        let source = format!(
            "ROW = {{word: 1 for word in {words:?}}}\n\
             class Client(Node):\n def main(self):\n  db.update_where('t', ROW, add=ROW)\n\
             client = Client()\ndb = Database(engine='{engine}', t={{1: ROW}})\n"
        );
        let script = script_of(&source, None);
        assert!(script.contains("=> 1 row"), "{script}");
        assert_eq!(difference(server, &script), None);
    }
}

#[test]
fn exported_scripts_replay_on_postgresql() {
    let Some(server) = Running::start() else { return };
    assert_keywords_replay(&server, "postgresql", "SELECT word FROM pg_get_keywords()");
    assert_exports_replay(&server, "PostgreSQL", "postgresql", &["read-committed", "repeatable-read", "serializable"]);
    assert_examples_replay(&server, Engine::Postgres);
}

#[test]
fn exported_scripts_replay_on_mysql() {
    let Some(server) = MySql::start() else { return };
    let levels = ["read-uncommitted", "read-committed", "repeatable-read", "serializable"];
    assert_keywords_replay(&server, "mysql", "SELECT LOWER(word) FROM information_schema.keywords");
    assert_exports_replay(&server, "MySQL", "mysql", &levels);
    assert_examples_replay(&server, Engine::InnoDb);

    let settings = "\n-- Step 99: bob\nSELECT @@innodb_lock_wait_timeout;\n-- => (3600)\n";
    assert_eq!(difference(&server, &(export("1/database-isolation?engine=mysql") + settings)), None);
}
