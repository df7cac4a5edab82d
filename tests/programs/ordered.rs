//! `assume(ordered=…)` between a program's own nodes.

use super::connections::{STEPS, assert_found_by_all};
use super::*;

/// The editor sends its second update a second after the first.
fn spaced() -> String {
    rewritten(
        &design("ordered-stream.py"),
        "        server.update(2",
        "        sleep(seconds(1))\n        server.update(2",
    )
}

#[test]
fn the_calls_of_an_ordered_node_arrive_in_order() {
    let source = design("ordered-stream.py");
    let verdicts = verdicts_of(&source, "", STEPS);
    assert_eq!(headline(&verdicts), Verdict::Verified);
    assert!(
        verdicts.assumptions.is_some_and(|it| it.en.contains("calls from Editor arrive at most once, and in order"))
    );
    assert_eq!(violated(&run_of(&source, "delay=editor:update:server+1s")), [""; 0]);
}

#[test]
fn the_calls_of_other_nodes_do_not() {
    for ordered in ["ordered=[]", "ordered=[server]"] {
        assert_found_by_all(&rewritten(&design("ordered-stream.py"), "ordered=[editor]", ordered), "");
    }
}

#[test]
fn a_late_call_can_land_after_those_of_the_next_connection() {
    let source = spaced();
    assert_eq!(headline(&verdicts_of(&source, "assume.faults=1", STEPS)), Verdict::Verified);
    assert_eq!(violated(&run_of(&source, "delay=editor:update:server+2s&reset=editor/server@500ms")), ["in-order"]);
    assert_found_by_all(&source, "");
    assert!(!super::abstraction::proves(&source, 1_000_000));
}

#[test]
fn a_reset_a_long_partition_or_a_crash_loses_a_call_in_flight() {
    let source = rewritten(&spaced(), "version < self.version", "version > self.version + 1");
    for faults in ["reset=editor/server@0.5ms", "crash=server@0.5ms&restart=server@100ms"] {
        assert_eq!(violated(&run_of(&source, faults)), ["in-order"], "{faults}");
    }
    assert_eq!(violated(&run_of(&source, "partition=editor/server@0.5ms+20s&until=1min")), [""; 0]);
    let slow = rewritten(&source, "seconds(1)", "seconds(40)");
    assert_eq!(violated(&run_of(&slow, "partition=editor/server@0.5ms+35s&until=1min")), ["in-order"]);

    let reliable = rewritten(&source, "reliable=[editor]", "reliable=[editor, server], max_delay=seconds(1)");
    assert_found_by_all(&reliable, "assume.faults=1");
    assert!(!super::abstraction::proves(&reliable, 1_000_000));
}

#[test]
fn the_network_does_not_duplicate_them() {
    let source = "\
class Client(Node):
    def main(self):
        server.add()
class Server(Node):
    count = 0
    def add(self):
        self.count += 1
client, server = Client(), Server()
assume(reliable=[client], ordered=[client])
@always
def counted_once():
    return server.count <= 1
";
    assert!(super::abstraction::proves(source, 1_000_000));
    assert_eq!(checked(source, ""), Verdict::Verified);
    assert_found_by_all(&rewritten(source, ", ordered=[client]", ""), "");
}
