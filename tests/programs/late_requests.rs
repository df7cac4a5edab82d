//! A request to a component that has timed out, or whose client has crashed, can land after later ones.

use super::*;
use crate::command::cli;
use crate::programs::folder::Folder;

const STEPS: u64 = 100_000;

/// A component, a write, and its undo. The property reads whether the write is there.
const COMPONENTS: [[&str; 4]; 4] = [
    ["Database(t={1: 0})", "store.put('t', 1, 1)", "store.put('t', 1, 0)", "store.t[1] == 1"],
    [
        "Database(t={})",
        "with store.transaction() as tx: tx.put('t', 1, 1)",
        "if store.get('t', 1): return",
        "store.t.get(1) == 1",
    ],
    ["Redis(persist=True, appendfsync='always')", "store.set('k', 1)", "store.delete('k')", "'k' in store.data"],
    [
        "Queue(to=client)",
        "store.publish('write', key=1)",
        "store.publish('undo', key=1)",
        "client.seen == ['undo', 'write']",
    ],
];

/// The client undoes a write that has timed out, and believes that it is gone.
fn undoing([component, write, undo, is_written]: [&str; 4]) -> String {
    let consume = "    def consume(self, message):\n        self.seen += [message] * (message not in self.seen)\n";
    let consume = if component.starts_with("Queue") { consume } else { "" };
    format!(
        "\
class Client(Node):
    is_undone = False
    seen = []
    def main(self):
        try:
            {write}
        except Timeout:
            {undo}
            self.is_undone = True
{consume}client = Client()
store = {component}
assume(faults=1, reliable=[client, store])
@always
def stays_undone():
    return not (client.is_undone and {is_written})
"
    )
}

#[test]
fn a_write_lands_after_its_undo_in_timed_runs_and_in_both_provers() {
    for component in COMPONENTS {
        let source = undoing(component);
        assert_eq!(headline(&verdicts_of(&source, "", STEPS)), Verdict::Violated, "{source}");
        assert_eq!(checked(&source, ""), Verdict::Violated, "{source}");
        assert!(!super::abstraction::proves(&source, 1_000_000), "{source}");
    }
}

#[test]
fn one_ordered_connection_keeps_the_undo_last_and_is_named() {
    for component in [&COMPONENTS[0], &COMPONENTS[2]] {
        let source = rewritten(&undoing(*component), "faults=1", "faults=1, ordered=[client]");
        let verdicts = verdicts_of(&source, "", STEPS);
        assert_eq!(checked(&source, ""), Verdict::Verified, "{source}");

        // A reset ends that connection, and a statement can still be running when the next one brings the undo.
        if source.contains("Database") {
            let link = &verdicts.rows[0].counterexample.as_ref().expect("a counterexample").link;
            assert!(link.contains("reset=") && link.contains("preempt-statement"), "{link}");
        } else {
            assert_eq!(headline(&verdicts), Verdict::Verified, "{source}");
        }
        assert!(verdicts.assumptions.is_some_and(|it| it.en.contains("calls from Client arrive at most once")));
    }
}

#[test]
fn a_write_of_a_crashed_client_lands_after_its_restart() {
    let source = "\
class Client(Node):
    is_undone = False
    has_started = durable(False)
    def main(self):
        if self.has_started:
            redis.delete('k')
            self.is_undone = True
        else:
            self.has_started = True
            redis.set('k', 1)
client, redis = Client(), Redis()
assume(reliable=[redis])
@always
def stays_undone():
    return not (client.is_undone and 'k' in redis.data)
";
    assert_eq!(headline(&verdicts_of(source, "", STEPS)), Verdict::Violated);
    assert_eq!(checked(source, ""), Verdict::Violated);
    assert!(!super::abstraction::proves(source, 1_000_000));
}

#[test]
fn a_fault_has_the_same_run_in_a_file_and_in_its_link() {
    let source = "\
class App(Node):
    is_done = False
    def main(self):
        try:
            redis.set('k', 1)
        except Timeout:
            pass
        redis.set('k', 2)
        self.is_done = True
app, redis = App(), Redis()
@always
def keeps_the_last_write():
    return not app.is_done or redis.data['k'] == 2
";
    let folder = Folder::new("file-and-link");
    let file = folder.write("design.py", source);
    let link = link_of(source, "");
    let delay = "delay=app:set:redis+1.1s";

    let reports = [format!("{file}?{delay}"), format!("{link}&{delay}")].map(|input| cli(&["run", &input]).1);
    assert!(reports[0].contains("violated  keeps-the-last-write"), "{}", reports[0]);
    assert_eq!(reports[0], reports[1]);
}

#[test]
fn a_file_with_the_faults_of_its_counterexample_repeats_it() {
    let folder = Folder::new("late-request");
    let file = folder.write("design.py", design("unknown-commit.py"));
    let (_, report) = cli(&["explore", &file]);
    let fault = report.lines().find_map(|line| line.strip_prefix("    + ")).expect("a fault");
    assert!(cli(&["run", &format!("{file}?{fault}")]).1.contains("violated  table-is-readable"), "{fault}");
}
