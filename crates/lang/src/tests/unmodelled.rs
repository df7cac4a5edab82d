//! SQL that `Database` does not model gets an error, a warning or a limit. It is never misread silently.

use super::network::Network;
use super::{build, with_main};
use crate::{Error, Lints};

const DATABASE: &str = "
db = Database(
    jobs={1: {'state': 'queued', 'qty': 1, 'owner': None}},
    plain={1: 'queued'},
    lists={(1, 2): {'id': 7, 'tags': ['a'], 'sign in': None, 'rate': '5%', 'later': None}},
)";

fn shown(error: &Error) -> String {
    format!("{} {}", error.at.line, error.message.en)
}

/// Runs until a node stops, which only a limit may cause.
fn run(source: &str) -> Network {
    let mut network = Network::of(source);
    while network.error().is_none() && network.step(u64::MAX) {}
    assert!(network.processes.iter().all(|it| it.error().is_none() || it.is_at_limit()), "{:?}", network.error());
    network
}

fn observed(body: &str) -> Vec<String> {
    let source = with_main(body, DATABASE);
    run(&source).system.observed_warnings(&Lints::of(&source)).iter().map(shown).collect()
}

fn assert_only(actual: &[String], line: u16, expected: &str) {
    let is_expected = |it: &String| it.starts_with(&format!("{line} ")) && it.contains(expected);
    assert!(matches!(actual, [only] if is_expected(only)), "{expected}: {actual:?}");
}

#[test]
fn a_misread_condition_has_a_warning_on_its_line() {
    for (table, condition) in [
        ("jobs", "{'state': ['queued', 'running']}"),
        ("jobs", "{'state !=': {'queued'}}"),
        ("jobs", "{'qty': (1, 5)}"),
        ("jobs", "{'qty': range(5)}"),
        ("jobs", "{'qty': {'$gt': 0}}"),
        ("jobs", "{'id': [1, 2]}"),
        ("jobs", "{'qty': '> 0'}"),
        ("jobs", "{'state': 'que%'}"),
        ("jobs", "{'owner': 'is null'}"),
        ("jobs", "{'state LIKE': 'q'}"),
        ("jobs", "{'owner is not': None}"),
        ("jobs", "{'qty__gt': 0}"),
        ("jobs", "[{'qty': 1}, {'qty': 2}]"),
        ("jobs", "'qty = 1'"),
        ("plain", "['queued', 'running']"),
        ("plain", "{'value in': 'queued'}"),
        ("lists", "{'id': [7]}"),
    ] {
        let body = format!("condition = {condition}\ndb.delete_where('{table}', condition)");
        assert_only(&observed(&body), 5, "no LIKE");
    }
}

#[test]
fn a_misread_change_or_lock_has_a_warning_on_its_line() {
    for (body, expected) in [
        ("db.update('jobs', 1, {'qty': 'qty + 1'})", "“qty + 1” is stored"),
        ("db.update('jobs', 1, {'qty +=': 1})", "“qty +=” is stored"),
        ("db.get('jobs', 1, for_update='nowait')", "nowait"),
    ] {
        assert_only(&observed(body), 4, expected);
    }
}

#[test]
fn legitimate_statements_have_no_warning() {
    for body in [
        "assert db.scan('lists', where={'tags': ['a']}) and not db.scan('lists', where={'tags': ['b']})",
        "db.scan('lists', where={'sign in': 1, 'rate': '7%', 'later': [1]})",
        "db.get('jobs', (1, 2))",
        "assert db.update('lists', (1, 2), {'id': 8}, where={'id': 7})",
        "db.update('jobs', 1, {'id': 1, 'state': 'state-2', 'qty': 'qty unknown'})",
        "db.update('plain', 1, {'id': 'm1', 'amount': 3})",
        "db.scan('jobs', where={'state': 'in progress', 'owner': None})",
        "for _ in range(2):\n    db.scan('plain', where=('running', 1))\n    db.put('plain', 1, ('running', 1))",
    ] {
        assert_eq!(observed(body), [""; 0], "{body}");
    }
}

#[test]
fn the_source_shows_options_and_operators() {
    for (body, options, line, expected) in [
        ("pass", "foreign_keys={'t': {'parent': 't'}}", 5, "The options are"),
        ("pass", "triggers=dict(t='audit')", 5, "The options are"),
        ("pass", "checks={'t': 'n > 0'}", 5, "The options are"),
        ("pass", "relations={'t.parent': 't'}", 5, "The options are"),
        ("pass", "unique=['t(lower(email))']", 5, "SQL expressions"),
        ("pass", "indexes=['t(n desc)']", 5, "SQL expressions"),
        ("db.scan('t', where={'n like': 1})", "", 4, "no LIKE"),
    ] {
        let source = with_main(body, &format!("db = Database(t={{}}, {options})"));
        assert!(build(&source).is_ok(), "{source}");
        assert_only(&Lints::of(&source).warnings.iter().map(shown).collect::<Vec<_>>(), line, expected);
    }

    let tables = "db = Database(checks={}, views={}, engine='mysql', indexes=['checks(id)'])";
    assert_eq!(Lints::of(&with_main("db.put('checks', 1, 2)", tables)).warnings, []);
}

#[test]
fn an_unknown_option_is_not_taken_for_a_table() {
    for option in ["references=['t.parent']", "primary_key='id'", "lock_timeout=seconds(1)"] {
        let errors = crate::errors(&with_main("pass", &format!("db = Database(t={{}}, {option})")));
        assert_only(&errors.iter().map(shown).collect::<Vec<_>>(), 5, "Database has no option");
    }
    assert!(build(&with_main("pass", "db = Database(orders=[])")).unwrap_err().message.en.contains("orders={}"));
}

#[test]
fn an_unknown_method_or_clause_names_the_limit() {
    let worker = "class Worker(Node):\n    def execute(self, job): pass";
    for (call, expected) in [
        ("execute('SELECT 1')", "Raw SQL"),
        ("lock_table('jobs')", "table locks"),
        ("scan('jobs', group_by='qty')", "GROUP BY"),
        ("delete('jobs', 1, returning=True)", "RETURNING"),
    ] {
        for receiver in ["db", "t"] {
            let body = format!("with db.transaction() as t:\n    {receiver}.{call}");
            let errors = crate::errors(&with_main(&body, &format!("{worker}{DATABASE}")));
            assert_only(&errors.iter().map(shown).collect::<Vec<_>>(), 5, expected);
        }

        // In a function, the receiver may be known only in a run.
        let helper = format!("def f(tx): tx.{call}\n{worker}{DATABASE}");
        let source = with_main("with db.transaction() as t: f(t)", &helper);
        let error = build(&source).err().map_or_else(|| run(&source).error().unwrap().clone(), |error| *error);
        assert_only(&[shown(&error)], 5, expected);
    }

    let joined = run(&with_main("db.scan('jobs join plain')", DATABASE));
    assert!(joined.error().unwrap().message.en.contains("Joins"));
}

#[test]
fn a_variable_that_is_no_longer_the_transaction_has_its_own_methods() {
    for body in ["self.out = [tx.upper() for tx in 'a']", "tx = 'a'; self.out = [tx.upper()]"] {
        let source = with_main(&format!("with db.transaction() as tx:\n    {body}"), DATABASE);
        assert_eq!(run(&source).field("a.out"), "['A']");
    }
}
