//! Stateright's Paxos as an ordinary protocol, with monitors. It checks [`StateSpace`] against Stateright's state counts, and
//! compares their speed.

use super::client::{self, Client};
use super::history::Clients;
use super::paxos::{Internal, Server};
use super::{CHOSEN, OBSERVED, Observer, Servers};
use faultline_check::state_space::{Budget, StateSpace, TimerRule};
use faultline_check::{MonitorOutput, Property, View, always, sometimes, watching};
use faultline_sim::random::Distribution;
use faultline_sim::time::Span;
use faultline_sim::topology::{Position, Topology, node};
use faultline_text::Text;

const SERVERS: [&str; 3] = ["s0", "s1", "s2"];
const CLIENTS: [&str; 3] = ["c0", "c1", "c2"];

fn history() -> Clients {
    Clients::new::<Internal>(SERVERS.len() as u8, CLIENTS.len())
}

static LINEARIZABLE: Property =
    always("linearizable", "The client history is linearizable", "客户端历史满足线性一致性")
        .watched(|| watching(history(), linearizable));

static VALUE_CHOSEN: Property = sometimes("value-chosen", "A read returns a written value", "读操作返回已写入的值")
    .watched(|| {
        watching(history(), |history, view| match view.sent() {
            Some(sent) if history.marks(&*sent.payload) & CHOSEN != 0 => MonitorOutput::Met,
            _ => MonitorOutput::Unchanged,
        })
    });

fn linearizable(history: &mut Clients, view: &View) -> MonitorOutput {
    if let Some(sent) = view.sent() {
        history.sent(sent.name.from, sent.name.to, &*sent.payload);
    }
    let is_for_client = view.step.node.index() >= SERVERS.len();
    if let Some(response) =
        view.delivered().filter(|message| is_for_client && history.marks(&*message.payload) & OBSERVED != 0)
    {
        history.delivered(response.name.from, response.name.to, &*response.payload);
        if !history.is_well() {
            return MonitorOutput::Broken(Text::new("The history is not linearizable", "历史不满足线性一致性"));
        }
    }
    MonitorOutput::Unchanged
}

/// Three servers and up to three clients. Each node's start adds one state to those of `stateright-paxos`.
pub fn paxos_as_protocol(clients: usize) -> StateSpace {
    let servers = SERVERS.len() as u32;
    let latency = Span::millis(1);
    let delay = Distribution::Fixed(latency);
    let count = servers as u8;
    let server = |name| node::<Server>(name, Text::same(name), Position::Decider, delay, &Servers { count });
    let client = |(id, name)| {
        node::<Client<Internal>>(name, Text::same(name), Position::Initiator, delay, &client::Setup { id, servers })
    };
    let nodes = SERVERS.into_iter().map(server).chain((servers..).zip(CLIENTS).take(clients).map(client)).collect();
    let topology = Topology::of(nodes, delay, latency);
    let properties = vec![&LINEARIZABLE, &VALUE_CHOSEN];
    StateSpace::new(topology, 0, properties, TimerRule::WhenIdle, Budget::default()).keeping_ignored_messages()
}

#[cfg(test)]
mod tests {
    use faultline_check::search::{End, Options, Search};

    #[test]
    fn it_has_the_states_that_stateright_counts() {
        let report = Search::new(&super::paxos_as_protocol(2), Options::default()).run();
        assert_eq!((report.end, report.distinct), (End::Complete, 16_668 + 5));
        assert!(report.findings.iter().all(|finding| finding.outcome.word() == "holds"));
    }
}
