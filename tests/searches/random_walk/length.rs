//! The length of a run as the published tables of mistakes count it, computed from its schedule.

use faultline_scenario::Scenario;
use faultline_sim::fault::Fault;
use faultline_sim::name::MessageName;
use faultline_sim::schedule::Scheduled;
use std::collections::BTreeSet;

/// The timeouts. Other timers only send messages that the models allow at any time.
const TIMEOUTS: [&str; 2] = ["election", "new-round"];
const RESPONSES: [&str; 8] =
    ["pre-voted", "voted", "appended", "refused", "promise", "refuse", "accepted", "following"];
/// The tables have no clients: a command is one step, including its response.
const TO_CLIENTS: [&str; 2] = ["value", "elsewhere"];

/// A step is one timeout, one command, one restart, one request with its response, or one delayed message.
pub fn length(scenario: &Scenario) -> usize {
    let is_step = |fault: &&Fault| matches!(fault, Fault::Restart { .. } | Fault::CustomFault { .. });
    let mut steps = scenario.faults.iter().filter(is_step).count();
    let mut request: Option<MessageName> = None;
    // The Paxos table counts the actions of Paxos.tla: sending a proposal is one, receiving a response is not.
    let is_paxos = scenario.protocol.id() == "paxos";
    let mut proposals = BTreeSet::new();
    for action in scenario.schedule.iter().flat_map(|schedule| schedule.actions.iter()) {
        match *action {
            Scheduled::Fires { kind, .. } => {
                request = None;
                steps += usize::from(TIMEOUTS.contains(&kind));
            }
            Scheduled::Arrives(name) if TO_CLIENTS.contains(&name.kind) => {}
            Scheduled::Arrives(name) if RESPONSES.contains(&name.kind) => {
                let is_immediate = request.take().is_some_and(|sent| (sent.to, sent.from) == (name.from, name.to));
                steps += usize::from(!is_immediate && !is_paxos);
            }
            Scheduled::Arrives(name) => {
                request = Some(name);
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
