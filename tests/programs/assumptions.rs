//! `assume(…)` moves a fault between the verdict and *Beyond its assumptions*.

use super::*;

/// The server loses its value in a crash.
const SOURCE: &str = "
class Client(Node):
    outcome = durable(None)
    def main(self):
        if self.outcome is None:
            try:
                server.store(timeout=seconds(4))
                self.outcome = 'stored'
            except Timeout:
                self.outcome = 'timeout'
class Server(Node):
    has_value = False
    def store(self):
        self.has_value = True
client, server = Client(), Server()
@always
def kept():
    return client.outcome != 'stored' or server.has_value
";

fn assuming(options: &str) -> Verdicts {
    verdicts_of(&format!("{SOURCE}assume({options})\n"), "", 100_000)
}

#[test]
fn the_crash_of_a_reliable_node_is_beyond_the_assumptions() {
    assert_eq!(headline(&assuming("")), Verdict::Violated);
    assert_eq!(headline(&assuming("reliable=[client]")), Verdict::Violated);
    let verdicts = assuming("reliable=[server]");
    assert_eq!((headline(&verdicts), verdicts.beyond.len()), (Verdict::Verified, 1));
    assert!(verdicts.assumptions.expect("a sentence").en.contains("Server"));
}

#[test]
fn the_number_of_faults_bounds_the_verdict() {
    assert_eq!(headline(&assuming("faults=0")), Verdict::Verified);
    assert_eq!(headline(&assuming("faults=1")), Verdict::Violated);
}

#[test]
fn a_node_may_stay_down_only_if_the_program_says_so() {
    let source = design("restart-never-fires.py") + "assume(stops=1)\n";
    assert_eq!(headline(&verdicts_of(&source, "", 100_000)), Verdict::Violated);
}

#[test]
fn a_lease_is_safe_only_if_pauses_are_shorter() {
    let source = "
class Holder(Node):
    has_overrun = durable(False)
    def main(self):
        expiry = now() + seconds(10)
        sleep(seconds(1))
        self.has_overrun = now() > expiry
holder = Holder()
@always
def within_the_lease():
    return not holder.has_overrun
";
    let with = |longest| {
        let assumed = format!("assume(faults=1, max_pause=seconds({longest}), clocks='synchronized')\n");
        verdicts_of(&format!("{source}{assumed}"), "", 100_000)
    };
    assert_eq!(headline(&with(20)), Verdict::Violated);
    assert!(!with(5).has_violation());
    assert_eq!(with(5).beyond.len(), 1);
}

#[test]
fn a_mistake_in_the_call_names_its_cause() {
    for (options, message) in [
        ("fault=1", "assume() has no option “fault”"),
        ("2", "Name each option"),
        ("faults=99", "“faults” must be from 0 to"),
        ("reliable=['server']", "Write their variables, without quotes"),
        ("clocks='good'", "“clocks” is"),
        (")\nassume(", "Call assume(…) once"),
    ] {
        let error = program::compile(&format!("{SOURCE}assume({options})\n")).err().expect("an error");
        assert!(error.message.en.contains(message), "{options}: {}", error.message);
    }
}

#[test]
fn a_program_may_define_the_name_itself() {
    let source = format!("def assume(value):\n    return value\nLIMIT = assume(3)\n{SOURCE}");
    assert_eq!(headline(&verdicts_of(&source, "", 100_000)), Verdict::Violated);
}
