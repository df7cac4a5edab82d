//! The length of a run as the published tables of mistakes count it, from the order in its link alone.

use crate::Scenario;
use faultline_sim::fault::Fault;
use faultline_sim::name::MessageName;
use faultline_sim::schedule::Scheduled;
use std::collections::BTreeSet;

/// The timers that are timeouts. All others only send what the tables let a server send at any time.
const TIME_OUTS: [&str; 2] = ["election", "new-round"];
const ANSWERS: [&str; 8] = ["pre-voted", "voted", "appended", "refused", "promise", "refuse", "accepted", "following"];
/// The tables have no clients: a command is one step, with whatever its client is told.
const TO_CLIENTS: [&str; 2] = ["value", "elsewhere"];

/// A step is one timeout, one command, one restart, one exchange of a request and its answer, or one late message.
pub fn length(scenario: &Scenario) -> usize {
    let is_step = |fault: &&Fault| matches!(fault, Fault::Restart { .. } | Fault::Intervention { .. });
    let mut steps = scenario.faults.iter().filter(is_step).count();
    let mut question: Option<MessageName> = None;
    // Its table counts the actions of Paxos.tla: to send a proposal is one, to hear an answer is none.
    let is_paxos = scenario.protocol.id() == "paxos";
    let mut proposals = BTreeSet::new();
    for action in scenario.schedule.iter().flat_map(|schedule| schedule.actions.iter()) {
        match *action {
            Scheduled::Fires { kind, .. } => {
                question = None;
                steps += usize::from(TIME_OUTS.contains(&kind));
            }
            Scheduled::Arrives(name) if TO_CLIENTS.contains(&name.kind) => {}
            Scheduled::Arrives(name) if ANSWERS.contains(&name.kind) => {
                let is_at_once = question.take().is_some_and(|asked| (asked.to, asked.from) == (name.from, name.to));
                steps += usize::from(!is_at_once && !is_paxos);
            }
            Scheduled::Arrives(name) => {
                question = Some(name);
                steps += 1;
                if is_paxos && name.kind == "accept" {
                    proposals.insert(name.subject);
                }
            }
            _ => {}
        }
    }
    steps + proposals.len()
}
