//! What PostgreSQL does when a connection falls silent or closes, and when its backends resume.

use super::client::{Server, Session, output, wait_for};
use super::cluster::Running;
use crate::conformance::program::failure;
use std::process::Command;

fn signal(session: &Session, name: &str) {
    output(Command::new("sh").args(["-c", &format!("kill -{name} {}", session.id)]));
}

/// The server's own timeout stands for the 30 s of the model. The proxy lets nothing reach it, as a partition would.
#[test]
fn an_idle_session_loses_its_lock_without_a_word_from_its_client() {
    let Some(server) = Running::start() else { return };
    let mut standby = server.connect();
    let (mut leader, proxy) = server.connect_through_proxy();
    leader.query("BEGIN");
    leader.query("SELECT pg_advisory_xact_lock(1)");
    assert_eq!(standby.query("SELECT pg_try_advisory_xact_lock(1)"), ["f"]);

    leader.query("SET idle_in_transaction_session_timeout = '200ms'");
    wait_for("the lock", || standby.query("SELECT pg_try_advisory_xact_lock(1)") == ["t"]);
    drop((leader, proxy));

    let program = "\
class Leader(Node):
    def main(self):
        with db.transaction() as tx:
            tx.advisory_lock(1)
            wait_until(lambda: False)
class Standby(Node):
    got = []
    def main(self):
        for wait in (10, 30):
            sleep(seconds(wait))
            with db.transaction() as tx:
                self.got.append(tx.try_advisory_lock(1))
leader, standby, db = Leader(), Standby(), Database(t={})
@eventually
def conforms():
    return standby.got == [False, True]
";
    assert_eq!(failure(program, &["cut=leader/db@1s+50s".to_owned()]), None);
}

#[test]
fn a_write_on_a_closed_connection_lands_after_the_next_connection_has_deleted_it() {
    let Some(server) = Running::start() else { return };
    let mut second = server.connect();
    second.query("CREATE TABLE t (k int)");

    // The server has the statement, and waits for a lock before it executes it.
    let mut first = server.connect();
    let backend = format!("SELECT wait_event_type FROM pg_stat_activity WHERE pid = {}", first.id);
    second.query("SELECT pg_advisory_lock(1)");
    first.send("INSERT INTO t SELECT 1 FROM pg_advisory_xact_lock(1)");
    wait_for("the insert to wait", || second.query(&backend) == ["Lock"]);
    drop(first);

    assert_eq!(second.query("DELETE FROM t"), ["DELETE 0"]);
    second.query("SELECT pg_advisory_unlock(1)");
    wait_for("the backend to exit", || second.query(&backend).is_empty());
    assert_eq!(second.query("SELECT k FROM t"), ["1"]);

    let program = "\
class Client(Node):
    has_started = durable(False)
    deleted = None
    def main(self):
        if self.has_started:
            self.deleted = db.delete('t', 1)
        else:
            self.has_started = True
            db.insert('t', 1, 1)
client, db = Client(), Database(t={})
assume(ordered=[client])
@eventually
def conforms():
    return client.deleted == False and 1 in db.t
";
    let faults = ["delay=client:insert:db+3s", "crash=client@1s", "restart=client@2s"].map(String::from);
    assert_eq!(failure(program, &faults), None);
}

#[test]
fn backends_that_resume_execute_their_statements_in_the_order_in_which_they_wake() {
    let Some(server) = Running::start() else { return };
    let [mut first, mut second] = [(); 2].map(|()| server.connect());
    second.query("CREATE TABLE t (k int)");

    signal(&first, "STOP");
    signal(&second, "STOP");
    first.send("INSERT INTO t VALUES (1)");
    second.send("DELETE FROM t");
    for (session, expected) in [(&second, "DELETE 0"), (&first, "INSERT 0 1")] {
        signal(session, "CONT");
        let response = session.receive(std::time::Duration::from_secs(60)).expect("a response");
        assert_eq!(response.lines, [expected]);
    }
    assert_eq!(second.query("SELECT k FROM t"), ["1"]);

    let program = "\
class Client(Node):
    deleted = None
    def main(self):
        sleep(seconds(1))
        try:
            db.insert('t', 1, 1)
        except Timeout:
            self.deleted = db.delete('t', 1)
client, db = Client(), Database(t={})
@eventually
def conforms():
    return client.deleted == False and 1 in db.t
";
    let faults = ["pause=db@500ms+7s", "first=client:delete:db@500ms"].map(String::from);
    assert_eq!(failure(program, &faults), None);
}
