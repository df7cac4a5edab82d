//! `Database` as programs use it. The engines themselves are compared with recordings and with real servers.

use super::network::Network;
use super::{build, with_main};
use crate::Event;

const DATABASE: &str = "db = Database(rows={1: {'n': 10}, 2: {'n': 20}}, counts={'x': 1})";

/// Two nodes, `c1` and `c2`, that run these statements against a database.
fn pair(body: &str) -> Network {
    Network::of(&with_main(body, DATABASE).replace("a = A()", "cs = many(A, 2)"))
}

#[test]
fn single_statements_read_and_write_rows() {
    let body = "
self.out = [db.get('rows', 1), db.get('rows', 3), db.insert('rows', 3, {'n': 0}), db.delete('rows', 2)]
self.out += [db.insert('rows', 3, {}, if_absent=True), db.update('rows', 1, {'m': 1}, where={'n': 11})]
self.out += [db.update('rows', 1, {'m': 2}, where={'n': 10}), db.add('rows', 3, -1, column='n', minimum=0)]
self.out += [db.add('counts', 'x', 2), db.put('counts', 'y', 0), db.next_id(), db.scan('rows', where={'n': 0})]";
    let network = Network::of(&with_main(body, DATABASE)).finished();
    assert_eq!(
        network.field("a.out"),
        "[{'n': 10}, None, True, True, False, False, True, False, True, None, 1, {3: {'n': 0}}]"
    );
    assert_eq!(network.field("db.rows"), "{1: {'n': 10, 'm': 2}, 3: {'n': 0}}");
    assert_eq!(network.field("db.counts"), "{'x': 3, 'y': 0}");
}

#[test]
fn an_exception_rolls_back_and_a_return_commits() {
    let body = "
try:
    with db.transaction() as tx:
        tx.put('counts', 'x', 2)
        self.out = tx.get('counts', 'x'), db.get('counts', 'x', autonomous=True)
        tx.insert('rows', 1, {})
except DuplicateKey:
    with db.transaction() as tx:
        return tx.put('counts', 'y', 3)";
    let network = Network::of(&with_main(body, DATABASE)).finished();
    assert_eq!([network.field("a.out"), network.field("db.counts")], ["(2, 1)", "{'x': 1, 'y': 3}"]);
}

#[test]
fn read_committed_loses_an_update_unless_the_row_is_locked() {
    for (locks, counts) in [("False", "{'x': 2}"), ("True", "{'x': 3}")] {
        let body =
            format!("with db.transaction() as tx:\n    tx.put('counts', 'x', tx.get('counts', 'x', {locks}) + 1)");
        assert_eq!(pair(&body).finished().field("db.counts"), counts);
    }
}

#[test]
fn a_deadlock_aborts_one_transaction() {
    let body = "
try:
    with db.transaction() as tx:
        tx.put('rows', self.number, self.name)
        tx.put('rows', 3 - self.number, self.name)
except Deadlock:
    self.out = now()";
    let network = pair(body).finished();
    assert_eq!(["c1.out", "c2.out", "db.rows"].map(|path| network.field(path)), ["1s", "None", "{1: 'c2', 2: 'c2'}"]);
}

#[test]
fn a_broken_connection_releases_its_locks() {
    let mut network =
        pair("with db.transaction() as tx:\n    tx.add('counts', 'x', self.number)\n    sleep(seconds(3))");
    network.run_until(2);
    network.crash(network.node("c1"));
    network.handle(network.node("db"), Event::Disconnected(network.node("c1")));
    assert_eq!(network.finished().field("db.counts"), "{'x': 3}");
}

#[test]
fn a_database_restart_fails_open_transactions() {
    let body = "
db.put('counts', 'y', 1)
try:
    with db.transaction() as tx:
        tx.put('counts', 'x', 2)
        sleep(seconds(2))
except Failed as error:
    self.out = str(error)";
    let mut network = Network::of(&with_main(body, DATABASE));
    network.run_until(1);
    network.restart("db");
    let network = network.finished();
    assert_eq!(network.field("a.out"), "the transaction was rolled back");
    assert_eq!(network.field("db.counts"), "{'x': 1, 'y': 1}");
}

/// What `a.out` and the table `t` are after these statements.
fn outcome(options: &str, body: &str) -> [String; 2] {
    let network = Network::of(&with_main(body, &format!("db = Database({options})"))).finished();
    assert!(network.error().is_none(), "{:?}", network.error());
    ["a.out", "db.t"].map(|path| network.field(path))
}

/// Clients `c1`, `c2` and so on, each with one transaction. `out` is its last result, or its exception.
fn transactions(database: &str, bodies: &[&str]) -> Network {
    let mut body = "try:\n    with db.transaction() as tx:\n".to_owned();
    for (number, own) in (1..).zip(bodies) {
        body += &format!("        if self.number == {number}:\n            {}\n", own.replace("; ", "\n            "));
    }
    body += "except Deadlock:\n    self.out = 'deadlock'\nexcept SerializationFailure:\n    self.out = 'serialization'";
    Network::of(&with_main(&body, database).replace("a = A()", &format!("cs = many(A, {})", bodies.len()))).finished()
}

#[test]
fn conditions_compare_and_a_limit_follows_the_index() {
    let body = "
self.out = [list(db.scan('t', where={'n >': 1, 'n <=': 3})), list(db.scan('t', where={'n >=': 0}, limit=2))]
self.out += [db.update_where('t', {'id <': 3}, add={'n': 10}), db.delete_where('t', {'n !=': 13})]
db.upsert('t', 1, {'n': 0}, add={'n': 1})
db.upsert('t', 2, {'n': 0}, add={'n': 1})";
    for engine in ["postgresql", "mysql"] {
        let options = format!("engine='{engine}', indexes=['t(n)'], t={{1: {{'n': 3}}, 2: {{'n': 2}}, 3: {{'n': 1}}}}");
        assert_eq!(outcome(&options, body), ["[[2, 1], [3, 2], 2, 2]", "{1: {'n': 14}, 2: {'n': 0}}"], "{engine}");
    }
}

#[test]
fn after_a_caught_error_postgresql_commits_nothing_and_mysql_commits_the_rest() {
    let body = "
with db.transaction() as tx:
    tx.insert('t', 2, {'u': 2})
    try:
        tx.insert('t', 3, {'u': 1})
    except DuplicateKey:
        pass
self.out = 'no exception'";
    for (engine, rows) in [("postgresql", "{1: {'u': 1}}"), ("mysql", "{1: {'u': 1}, 2: {'u': 2}}")] {
        let options = format!("engine='{engine}', unique=['t(u)'], t={{1: {{'u': 1}}}}");
        assert_eq!(outcome(&options, body), ["no exception", rows]);
    }
}

#[test]
fn an_exception_rolls_back_only_to_its_savepoint() {
    let body = "
with db.transaction() as tx:
    tx.insert('t', 2, 'kept')
    try:
        with tx.savepoint():
            tx.insert('t', 3, 'undone')
            tx.insert('t', 1, 'duplicate')
    except DuplicateKey:
        with tx.savepoint():
            tx.insert('t', 4, 'released')";
    for engine in ["postgresql", "mysql"] {
        assert_eq!(outcome(&format!("engine='{engine}', t={{1: 0}}"), body)[1], "{1: 0, 2: 'kept', 4: 'released'}");
    }
}

#[test]
fn a_transaction_can_have_its_own_level() {
    for (level, out) in [("'read-committed'", "(1, 2)"), ("'repeatable-read'", "(1, 1)"), ("None", "(1, 2)")] {
        let body = format!(
            "with db.transaction(isolation={level}) as tx:\n    first = tx.get('t', 1)\n    db.put('t', 1, 2, autonomous=True)\n    self.out = first, tx.get('t', 1)"
        );
        assert_eq!(outcome("t={1: 1}", &body)[0], out);
    }
}

#[test]
fn repeatable_read_loses_an_update_only_in_mysql() {
    let increment = |pause| format!("n = tx.get('t', 1); sleep(ms({pause})); tx.update('t', 1, n + 1)");
    for (engine, second) in [("postgresql", "serialization"), ("mysql", "None")] {
        let database = format!("db = Database(engine='{engine}', isolation='repeatable-read', t={{1: 0}})");
        let network = transactions(&database, &[&increment(100), &increment(200)]);
        assert_eq!(["c2.out", "db.t"].map(|path| network.field(path)), [second, "{1: 1}"]);
    }
}

#[test]
fn a_waiter_stops_waiting_when_its_row_is_deleted() {
    let network = transactions(
        "db = Database(t={'a': 0, 'b': 0})",
        &[
            "tx.delete('t', 'a'); sleep(ms(500))",
            "sleep(ms(100)); tx.insert('t', 'a', 2); self.out = tx.update('t', 'b', 2)",
            "sleep(ms(200)); tx.update('t', 'b', 3); self.out = tx.update('t', 'a', 3)",
        ],
    );
    assert_eq!(["c2.out", "c3.out"].map(|path| network.field(path)), ["True", "False"]);
}

/// The third waits for the second, which is ahead of it in the row's queue, so the second is the first victim.
/// The third then starts a new wait, whose timer expires after that of the first.
#[test]
fn a_second_waiter_queues_behind_the_first() {
    let network = transactions(
        "db = Database(t={'a': 0, 'b': 0})",
        &[
            "tx.update('t', 'a', 1); sleep(ms(300)); tx.update('t', 'b', 1)",
            "sleep(ms(100)); tx.update('t', 'a', 2)",
            "tx.update('t', 'b', 3); sleep(ms(200)); tx.update('t', 'a', 3)",
        ],
    );
    assert_eq!(["c1.out", "c2.out", "c3.out"].map(|path| network.field(path)), ["deadlock", "deadlock", "None"]);
}

#[test]
fn a_range_that_ends_at_a_row_locks_the_next_gap_only_at_the_end_of_the_table() {
    for (last, inserted_at) in [(4, "100ms"), (6, "1s")] {
        let scan = format!("tx.scan('t', where={{'id >': 3, 'id <=': {last}}}, for_share=True); sleep(seconds(1))");
        let insert = format!("sleep(ms(100)); tx.insert('t', {last} + 1, 0); self.out = now()");
        let network = transactions("db = Database(engine='mysql', t={4: 0, 6: 0})", &[&scan, &insert]);
        assert_eq!(network.field("c2.out"), inserted_at);
    }
}

#[test]
fn a_table_may_have_the_name_of_an_option() {
    let tables = "engine={1: 'v8'}, isolation={}, indexes={}, unique={}, t={}";
    assert_eq!(
        outcome(tables, "db.put('unique', 1, 2)\nself.out = db.get('engine', 1), db.scan('unique')")[0],
        "('v8', {1: 2})"
    );
}

#[test]
fn wrong_options_say_what_to_write() {
    for (options, advice) in [
        ("engine='oracle'", "Write \"postgresql\" or \"mysql\""),
        ("isolation='snapshot'", "\"repeatable-read\""),
        ("indexes=['n']", "as in \"seats(show, seat)\""),
        ("indexes=['other(n)']", "does not exist"),
        ("unique=['t(n)']", "violate the unique index"),
    ] {
        let source = with_main("pass", &format!("db = Database({options}, t={{1: {{'n': 0}}, 2: {{'n': 0}}}})"));
        let error = build(&source).err().unwrap_or_else(|| panic!("{options} is accepted"));
        assert!(error.message.en.contains(advice) && error.at.line == 5, "{options}: {error:?}");
    }
}
