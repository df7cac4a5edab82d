//! Keys, conditions, aggregates and locks of `Database` beyond those of a key-value store.

use super::network::Network;
use super::{build, with_main};
use crate::Lints;
use crate::runtime::value::Kind;

const ENGINES: [&str; 2] = ["postgresql", "mysql"];
const JOBS: &str =
    "jobs={1: {'state': 'new', 'due': 30}, 2: {'state': 'done', 'due': 10}, 3: {'state': 'held', 'due': None}}";

fn source(engine: &str, options: &str, body: &str) -> String {
    with_main(body, &format!("db = Database(engine='{engine}', {options})"))
}

fn run(engine: &str, options: &str, body: &str) -> Network {
    let source = source(engine, options, body);
    let network = Network::of(&source).finished();
    let lints = Lints::of(&source);
    assert_eq!(lints.warnings, []);
    assert_eq!(network.system.observed_warnings(&lints), []);
    network
}

#[test]
fn conditions_orders_and_aggregates_follow_sql() {
    for (expression, expected) in [
        ("list(db.scan('jobs', where={'state in': ['new', 'held']}))", "[1, 3]"),
        ("list(db.scan('jobs', where={'id IN': (3, 1, 3)}, for_update=True))", "[1, 3]"),
        ("list(db.scan('jobs', where={'id in': []}))", "[]"),
        ("list(db.scan('jobs', where={'due not in': {10}}))", "[1]"),
        ("list(db.scan('jobs', where={'or': [{'due': None}, {'due >': 5, 'state': 'new'}]}))", "[1, 3]"),
        ("list(db.scan('jobs', order_by='state'))", "[2, 3, 1]"),
        ("list(db.scan('jobs', order_by='id desc', limit=2, for_update=True))", "[3, 2]"),
        ("[db.count('jobs'), db.sum('jobs', 'due'), db.min('jobs', 'due'), db.max('jobs', 'id')]", "[3, 40, 10, 3]"),
        ("[db.count('jobs', {'id': 9}), db.sum('jobs', 'due', {'id': 9})]", "[0, None]"),
    ] {
        for engine in ENGINES {
            assert_eq!(
                run(engine, JOBS, &format!("self.out = {expression}")).field("a.out"),
                expected,
                "{engine}: {expression}"
            );
        }
    }

    let by_due = |engine| run(engine, JOBS, "self.out = list(db.scan('jobs', order_by='due'))").field("a.out");
    assert_eq!(ENGINES.map(by_due), ["[2, 1, 3]", "[3, 2, 1]"]);
}

#[test]
fn setting_the_id_moves_the_row() {
    for engine in ENGINES {
        for (body, expected) in [
            ("db.update_where('t', {'n': 0}, {'id': 2, 'n': 5})", "{2: {'n': 5}}"),
            ("db.upsert('t', 1, {}, changes={'id': 2})", "{2: {'n': 0}}"),
            ("db.add('t', 1, 2, column='id')", "{3: {'n': 0}}"),
            ("db.update('t', 1, {'id': 1})", "{1: {'n': 0, 'id': 1}}"),
        ] {
            assert_eq!(run(engine, "t={1: {'n': 0}}", body).field("db.t"), expected, "{engine}: {body}");
        }
    }
}

#[test]
fn a_composite_key_is_a_tuple_with_named_parts() {
    assert_eq!(faultline_database::Opaque::TUPLE, u32::from(Kind::Tuple.tag()));

    let options = "primary_keys=['seats(show, seat)'], seats={(1, 1): 'ann', (2, 1): 'bob'}";
    let body = "db.insert('seats', (1, 2), 'cy')\ndb.update('seats', (1, 1), {'seat': 3})\nself.out = db.scan('seats', where={'show': 1})";
    for engine in ENGINES {
        assert_eq!(run(engine, options, body).field("a.out"), "{(1, 2): 'cy', (1, 3): 'ann'}");
    }
}

#[test]
fn foreign_keys_refuse_or_cascade() {
    for (actions, statement, expected) in [
        ("", "insert('items', 8, {'order': 2})", "refused"),
        ("", "delete('orders', 1)", "refused"),
        ("on delete restrict", "delete('orders', 1)", "refused"),
        ("on delete cascade", "delete('orders', 1)", "{}"),
        ("ON UPDATE CASCADE ON DELETE SET NULL", "delete('orders', 1)", "{7: {'order': None}}"),
        ("on delete set null on update cascade", "update('orders', 1, {'id': 2})", "{7: {'order': 2}}"),
    ] {
        let options =
            format!("orders={{1: 0}}, items={{7: {{'order': 1}}}}, foreign_keys={{'items.order': 'orders {actions}'}}");
        let body = format!(
            "try:\n    db.{statement}\n    self.out = db.scan('items')\nexcept ForeignKeyViolation:\n    self.out = 'refused'"
        );
        for engine in ENGINES {
            assert_eq!(run(engine, &options, &body).field("a.out"), expected, "{engine}: {actions}, {statement}");
        }
    }
}

#[test]
fn nowait_fails_where_the_lock_strengths_conflict() {
    let modes = ["for_key_share", "for_share", "for_no_key_update", "for_update"];
    for (held, conflicts) in modes.into_iter().zip(["...X", "..XX", ".XXX", "XXXX"]) {
        let mut body = format!("self.out = ''\nwith db.transaction() as tx:\n    tx.get('jobs', 1, {held}=True)");
        for wanted in modes {
            body += &format!(
                "\n    try:\n        db.get('jobs', 1, {wanted}=True, nowait=True, autonomous=True)\n        self.out += '.'"
            );
            body += "\n    except LockNotAvailable:\n        self.out += 'X'";
        }
        assert_eq!(run("postgresql", JOBS, &body).field("a.out"), conflicts, "{held}");
    }
}

#[test]
fn an_advisory_lock_lasts_until_it_is_released_or_its_block_ends() {
    let body = "
with db.transaction() as other:
    with db.transaction(autonomous=True) as tx:
        tx.advisory_lock('a')
        tx.advisory_lock('b', session=True)
        self.out = [other.try_advisory_lock('a'), other.advisory_unlock('b')]
        self.out += [tx.advisory_unlock('b'), other.try_advisory_lock('b')]
    self.out += [other.try_advisory_lock('a')]";
    for engine in ENGINES {
        assert_eq!(run(engine, JOBS, body).field("a.out"), "[False, False, True, True, True]");
    }
}

#[test]
fn a_wrong_key_is_refused_where_it_is_declared() {
    for (option, expected) in [
        ("foreign_keys=['jobs.due']", "is a dict"),
        ("foreign_keys={'due': 'jobs'}", "is not an index or a key"),
        ("foreign_keys={'jobs.due': 'jobs on delete set default'}", "is not a parent table"),
        ("foreign_keys={'jobs.due': 'jobs(state)'}", "unique index"),
        ("foreign_keys={'jobs.due': 'jobs'}", "row 1 violates"),
        ("foreign_keys={'jobs.id': 'jobs on delete set null'}", "cannot be set to null"),
        ("primary_keys=['jobs(a)']", "composite"),
        ("primary_keys=['jobs(a, b)']", "tuple of 2"),
    ] {
        let error = build(&source("mysql", &format!("{JOBS}, {option}"), "pass")).unwrap_err();
        assert!(error.at.line == 5 && error.message.en.contains(expected), "{option}: {error:?}");
    }
}

#[test]
fn a_misspelt_column_has_a_warning() {
    for (option, body) in [
        ("foreign_keys={'jobs.stat': 'jobs'}", "pass"),
        ("", "db.scan('jobs', order_by='due, stat desc')"),
        ("", "db.max('jobs', 'stat')"),
        ("", "db.count('jobs', {'or': [{'stat in': ['new']}]})"),
    ] {
        let warnings = Lints::of(&source("mysql", &format!("{JOBS}, {option}"), body)).warnings;
        assert!(matches!(&warnings[..], [only] if only.message.en.contains("column “stat”")), "{body}: {warnings:?}");
    }
}

#[test]
fn what_the_engine_lacks_is_refused() {
    for (engine, call, expected) in [
        ("mysql", "tx.get('jobs', 1, for_key_share=True)", "MySQL has no FOR KEY SHARE"),
        ("mysql", "tx.advisory_lock(1, shared=True)", "always exclusive"),
        ("mysql", "db.advisory_lock(1, autonomous=True)", "needs a connection"),
        ("mysql", "tx.get('jobs', 1, nowait=True)", "locking read"),
        ("mysql", "tx.scan('jobs', {'id in': range(2)})", "list(…)"),
        ("postgresql", "tx.count('jobs', for_update=True)", "aggregate"),
        ("postgresql", "tx.scan('jobs', order_by='-due')", "due desc"),
    ] {
        let mut network = Network::of(&source(engine, JOBS, &format!("with db.transaction() as tx:\n    {call}")));
        while network.error().is_none() && network.step(u64::MAX) {}
        assert!(network.error().is_some_and(|it| it.message.en.contains(expected)), "{call}: {:?}", network.error());
    }
}
