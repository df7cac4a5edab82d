//! The plan tries every single fault with every length that matters, whatever else the program has.

use super::*;
use crate::command::cli;
use crate::programs::broken::{Broken, TUNING};
use crate::programs::folder::Folder;
use faultline_search::STEPS_DEFAULT;

const UNRELATED_ACTION: &str = "
class Bystander(Node):
    clicks = 0
    @action
    def click(self):
        self.clicks += 1
bystander = Bystander()
";
const UNRELATED_NODES: &str = "
class Pinger(Node):
    def main(self):
        for _ in range(2):
            sleep(ms(1300))
            try:
                ponger.pong()
            except Timeout:
                pass
class Ponger(Node):
    def pong(self):
        pass
pinger, ponger = Pinger(), Ponger()
";

#[test]
fn a_write_is_delayed_past_its_timeout_and_the_recovery_that_follows() {
    for file in ["late-claim.py", "late-claim-and-action.py"] {
        let report = sampled(&design(file), "", STEPS_DEFAULT);
        assert_eq!(headline(&report.verdicts), Verdict::Violated, "{file}");
        assert_eq!(report.coverage.pairs.tried, 0, "{file}");
    }
}

/// The write must land between the last of three waits and the next one, and no random length is likely to.
#[test]
fn a_fault_ends_on_both_sides_of_each_wait_of_a_long_recovery() {
    let source = "\
class Client(Node):
    phase = 0
    def main(self):
        try:
            store.write()
        except Timeout:
            sleep(seconds(7))
            sleep(seconds(7))
            sleep(seconds(7))
            store.open()
            sleep(ms(20))
            store.close()
class Store(Node):
    is_open = False
    is_broken = False
    def write(self):
        self.is_broken = self.is_broken or self.is_open
    def open(self):
        self.is_open = True
    def close(self):
        self.is_open = False
client, store = Client(), Store()
assume(faults=1)
@always
def intact():
    return not store.is_broken
";
    assert_eq!(headline(&sampled(source, "", 20_000).verdicts), Verdict::Violated);
}

#[test]
fn a_search_is_complete_only_once_every_single_fault_is_tried() {
    let folder = Folder::new("single-faults");
    let file = format!("{}?compares=on&assume.faults=1", folder.write("poller.py", design("clock-poller.py")));
    let (code, report) = cli(&["explore", &file, "--steps", "1500"]);
    assert!(code == 3 && report.contains("but not every single fault"), "{report}");
    let (code, report) = cli(&["explore", &file, "--require-complete"]);
    assert!(code == 0 && !report.contains("not every"), "{report}");
}

fn assert_no_bug_is_hidden_by(addition: &str) {
    let mut hidden = Vec::new();
    for Broken { file, source, .. } in Broken::all(TUNING).into_iter().filter(|it| it.faults == 1) {
        if headline(&verdicts_of(&format!("{source}{addition}"), "", STEPS_DEFAULT)) != Verdict::Violated {
            hidden.push(file);
        }
    }
    assert_eq!(hidden, [""; 0]);
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn an_unrelated_action_hides_no_bug_that_needs_one_fault() {
        assert_no_bug_is_hidden_by(UNRELATED_ACTION);
    }

    #[test]
    #[ignore = "release"]
    fn unrelated_nodes_hide_no_bug_that_needs_one_fault() {
        assert_no_bug_is_hidden_by(UNRELATED_NODES);
    }
}
