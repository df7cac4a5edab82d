//! Equal states have equal identities, and only they do.

use super::network::Network;
use crate::{Call, Identity, Process};

impl Identity for Vec<u8> {
    fn bytes(&mut self, bytes: &[u8]) {
        self.number(bytes.len() as u64);
        self.extend_from_slice(bytes);
    }

    fn number(&mut self, number: u64) {
        self.extend_from_slice(&number.to_le_bytes());
    }

    fn time(&mut self, micros: i64) {
        self.number(micros as u64);
    }

    fn call(&mut self, call: Call) {
        self.number(u64::from(call.number) << 8 | u64::from(call.caller));
    }
}

fn identity(process: &Process) -> Vec<u8> {
    let mut identity = Vec::new();
    process.identify(&mut identity);
    identity
}

#[test]
fn only_live_variables_tell_waiting_tasks_apart() {
    let waiting = |value: u8, rest: &str| {
        identity(&Network::of(&super::with_main(&format!("x = {value}\nsleep(ms(1))\n{rest}"), "")).processes[0])
    };
    assert_eq!(waiting(1, "x = 3\nself.out = x"), waiting(2, "x = 3\nself.out = x"));
    assert_ne!(waiting(1, "self.out = x"), waiting(2, "self.out = x"));
}

#[test]
fn a_property_tells_memories_apart_by_the_fields_that_it_reads() {
    let looks_alike = |change: &str| {
        let source = format!(
            "
class A(Node):
    noise = {{'k': [1, 'text']}}
    stamp = None
    read = [(1, 'x')]
    later = 0
    def main(self):
        self.stamp = now()
        self.read.append(now())
        sleep(ms(1))
        {change}
a = A()
@always
def short():
    return len(a.read) < 9
"
        );
        let network = Network::of(&source);
        let before = network.processes[0].memory().cloned().expect("a memory");
        let network = network.finished();
        network.system.look_alike(0, 0, &before, network.processes[0].memory().expect("a memory"))
    };

    for unread in ["self.noise[(2, 3)] = {'longer text', 'b'}", "self.noise = [now(), None]", "self.later = 1"] {
        assert!(looks_alike(unread), "{unread}");
    }
    for read in ["self.read.pop()", "self.read[0] = (1, 'y')", "self.read[1] = now()", "self.noise = self.read"] {
        assert!(!looks_alike(read), "{read}");
    }
}
