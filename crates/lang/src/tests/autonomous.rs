//! A statement on a database inside a transaction on it must say that it is meant to commit by itself.

use super::network::Network;
use super::with_main;

const REST: &str = "    def note(self): db.put('t', 2, 'note')
def note(database): database.put('t', 2, 'note')
class B(Node):
    def note(self): db.put('t', 2, 'note')
b, db, other = B(), Database(t={}), Database(t={})";

fn inside(statements: &str) -> String {
    format!("with db.transaction() as tx:\n    {}", statements.replace('\n', "\n    "))
}

#[test]
fn it_is_an_input_error_on_its_line_however_it_is_reached() {
    for (statements, line, expected) in [
        ("db.put('t', 1, 0)", 5, "Write tx.put(…), or move it out"),
        ("db.get('t', 1)", 5, "Write tx.get(…)"),
        ("db.put('t', 1, 0, wait=False)", 5, "tx.put"),
        ("db.put('t', 1, 0, autonomous=False)", 5, "tx.put"),
        ("alias = db\nalias.put('t', 1, 0)", 6, "tx.put"),
        ("[other, db].put('t', 1, 0)", 5, "tx.put"),
        ("self.note()", 6, "tx.put"),
        ("note(db)", 7, "tx.put"),
        ("tx.get('t', 1)\nsleep(ms(1))\ntx = None\ndb.put('t', 1, 0)", 8, "tx.put"),
        ("try:\n    db.put('t', 1, 0)\nexcept Exception:\n    pass", 6, "tx.put"),
        ("try:\n    raise Failed()\nexcept Failed:\n    db.put('t', 1, 0)", 8, "tx.put"),
        ("with other.transaction() as second:\n    db.put('t', 1, 0)", 6, "tx.put"),
        ("with db.transaction() as second:\n    pass", 5, "with tx.savepoint():"),
    ] {
        let mut network = Network::of(&with_main(&inside(statements), REST));
        while network.error().is_none() && network.step(u64::MAX) {}

        let error = network.error().expect(statements);
        assert!(error.at.line == line && error.message.en.contains(expected), "{statements}: {error}");
        assert!(network.processes[network.node("a") as usize].is_at_limit(), "{statements}");
    }
}

#[test]
fn other_databases_tasks_and_places_are_free() {
    let put = "db.put('t', 2, 'note')";
    let block = inside("tx.get('t', 1)");
    for body in [
        format!("{put}\n{block}\n{put}"),
        inside("db.next_id()\nnote(other)\nnote(tx)"),
        inside("b.note()"),
        inside("self.note(wait=False)\nsleep(ms(1))"),
        format!("try:\n  with db.transaction() as tx:\n    return\nfinally:\n  {put}"),
        format!("try:\n  with db.transaction() as tx:\n    raise Failed()\nexcept Failed:\n  {put}"),
        format!("for _ in range(2):\n  with db.transaction() as tx:\n    break\n{put}"),
    ] {
        assert_eq!(Network::of(&with_main(&body, REST)).finished().field("db.t"), "{2: 'note'}", "{body}");
    }
}

#[test]
fn an_autonomous_write_survives_the_rollback() {
    for write in [
        "db.put('t', 2, 'note', autonomous=True)",
        "with db.transaction(autonomous=True) as audit: note(audit)",
        "with db.transaction('serializable', autonomous=True) as audit: note(audit)",
    ] {
        let body = format!(
            "try:\n  with db.transaction() as tx:\n    tx.put('t', 1, 0)\n    {write}\n    raise Failed()\nexcept Failed:\n  pass"
        );
        assert_eq!(Network::of(&with_main(&body, REST)).finished().field("db.t"), "{2: 'note'}", "{write}");
    }
}
