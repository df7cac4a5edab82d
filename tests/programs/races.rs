//! Races inside a program's SQL statements. Real servers have both of these bugs.

use super::*;

const STEPS: u64 = 400_000;

/// The verdict without faults. A counterexample must need a preemption, and its link must replay and show that.
fn verdict(source: &str, settings: &str, property: &str) -> Verdict {
    let request = Request {
        properties: vec![property.to_owned()],
        steps_max: STEPS,
        ..Request::of(&link_of(source, &format!("assume.faults=0{settings}")))
    };
    let row = Search::new(&request, KNOWN).expect("a search").run().rows.remove(0);

    if let Some(found) = &row.counterexample {
        let link = Link::read(&found.link, KNOWN).expect("a link");
        assert!(found.added.iter().all(|fault| fault.contains("preempt-statement")), "{:?}", found.added);

        let run = ShownRun::of(link.scenario);
        assert_eq!(violated(&run), [property]);
        let notes = run.outline().rows.iter().filter_map(|row| row.note.as_ref());
        assert_eq!(notes.filter(|note| note.en.contains("is preempted")).count(), 1);
    }
    row.verdict
}

#[test]
fn two_deletes_deadlock_only_through_different_indexes() {
    let source = design("two-indexes.py");
    assert_eq!(verdict(&source, "", "no-deadlock"), Verdict::Violated);
    assert_eq!(verdict(&rewritten(&source, "{'b': 21})", "{'a': 20})"), "", "no-deadlock"), Verdict::Verified);
    assert_eq!(verdict(&rewritten(&source, "mysql", "postgresql"), "", "no-deadlock"), Verdict::Verified);
}

#[test]
fn a_snapshot_can_be_older_than_the_lock_that_its_statement_takes() {
    let source = design("try-lock.py");
    assert_eq!(verdict(&source, "&isolation=repeatable-read", "unique-job"), Verdict::Violated);
    assert_eq!(verdict(&source, "&isolation=read-committed", "unique-job"), Verdict::Verified);
}

#[test]
fn a_preemption_causes_no_timeout_and_no_error() {
    let source = "
class Client(Node):
    state = 'waiting'
    def main(self):
        try:
            with db.transaction() as tx:
                tx.add('stock', 1, 1, timeout=ms(20))
            self.state = 'done'
        except (Timeout, Failed):
            self.state = 'late'
clients, db = many(Client, 2), Database(stock={1: 0})
@always
def in_time():
    return all(client.state != 'late' for client in clients)
";
    assert_ne!(verdict(source, "", "in-time"), Verdict::Violated);
}
