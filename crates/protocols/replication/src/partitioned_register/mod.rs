//! # A replicated register under a network partition (CAP)
//!
//! **The problem.** Several servers replicate one value, and the network partitions. An isolated server cannot know
//! whether the other side has accepted a write. If it responds, its value may be stale; if it waits, it is unavailable.
//!
//! **The CAP theorem.** No algorithm is both *linearizable* and *available* (every request to a live server gets a
//! non-error response) in all executions in which messages may be lost. Without a partition both are possible, and
//! linearizability costs round trips.
//!
//! **The strategies.** Seven, implemented by four roles:
//!
//! | `way` | Role | Linearizable | Available during a partition |
//! | --- | --- | --- | --- |
//! | `one-copy` | [`leader`] | yes | the side of s2 |
//! | `leader` | [`leader`] | no | the side of s2; the other serves stale reads |
//! | `majority` | [`majority`] | no, even without a partition | the majority side |
//! | `write-back` | [`majority`] | yes | the majority side |
//! | `lease` | [`lease`] | with bounded clock drift | reads at the leader until its lease expires; then the majority side |
//! | `last-write` | [`local`] | no, and acknowledged writes are lost | both sides |
//! | `versions` | [`local`] | no, and readers must merge siblings | both sides |
//!
//! [`replica`] has each server's volatile and durable state. Client c1 is next to s1, and c2 next to s2.
//!
//! **Sources.** S. Gilbert, N. Lynch, *Brewer's Conjecture and the Feasibility of Consistent, Available,
//! Partition-Tolerant Web Services*, 2002. · H. Attiya, A. Bar-Noy, D. Dolev, *Sharing Memory Robustly in
//! Message-Passing Systems*, 1995. · C. Gray, D. Cheriton, *Leases*, 1989. · D. Abadi, *Consistency Tradeoffs in Modern
//! Distributed Database System Design*, 2012.

mod cards;
pub(crate) mod leader;
pub(crate) mod lease;
pub(crate) mod local;
mod lost_writes;
pub(crate) mod majority;
pub(crate) mod measures;
pub(crate) mod message;
mod narration;
mod panels;
mod plans;
pub mod properties;
pub(crate) mod replica;
mod replicator;
pub(crate) mod settings;
#[cfg(test)]
mod tests;
mod words;

use crate::components::register::operations::{read, write};
use crate::components::register::{self, Client, properties::LINEARIZABLE};
use faultline_check::{Finished, Measure};
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::ShownBy;
use faultline_sim::fault::Fault;
use faultline_sim::topology::LinkSpec;
use faultline_sim::trace::{self, Trace};
use message::Message;
use settings::{C1, S1, S2, Settings, Strategy, server_name};

/// The latency between servers, as a multiple of the latency between a client and its server.
const LATENCY_RATIO: u64 = 20;

/// The CAP register protocol.
pub struct PartitionedRegister;

impl Definition for PartitionedRegister {
    type Settings = Settings;
    const ID: &'static str = "partitioned-register";
    const VERSION: u16 = 2;
    const FAMILY: Family = Family::Replication;
    const NAME: Text = Text::new("Register under partition (CAP)", "网络分区下的读写（CAP）");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["available"];
    const OPERATIONS: &'static [CustomFault] = &[read(&[]), write(&[])];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["timeout", "patience", "suspect", "lease-ends"];

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(settings.fsync);
        let client = |name, position, plan| {
            let setup = register::Setup { name, plan, timeout: settings.timeout };
            node::<Client<Message>>(name, Text::new("Client", "客户端"), position, fsync, &setup)
        };
        let server = match settings.strategy {
            Strategy::OneCopy | Strategy::Leader => node::<leader::Server>,
            Strategy::Majority | Strategy::WriteBack => node::<majority::Server>,
            Strategy::Lease => node::<lease::Server>,
            Strategy::LastWrite | Strategy::Versions => node::<local::Server>,
        };
        let server = |id: NodeId| {
            server(server_name(id), Text::new("Server", "服务器"), Position::Service(id.0), fsync, settings)
        };
        let [first, second] = plans::plans(settings);
        let mut nodes = vec![client("c1", Position::Initiator, first)];
        nodes.extend(settings.servers().map(server));
        nodes.push(client("c2", Position::Service(settings.c2().0), second));

        let latency = settings.latency_model.around(Span::micros(settings.latency.as_micros().div_ceil(LATENCY_RATIO)));
        let both_directions = |(from, to)| [LinkSpec { from, to, latency }, LinkSpec { from: to, to: from, latency }];
        let links = [(C1, S1), (settings.c2(), S2)].into_iter().flat_map(both_directions).collect();
        Topology { links, ..Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency) }
    }

    fn assumptions(settings: &Settings, topology: &Topology) -> Assumptions {
        match settings.strategy {
            Strategy::Lease => Assumptions {
                clocks: Clocks::BoundedDrift,
                source: "Ongaro 2014, §6.4.1",
                ..Assumptions::with_clients::<Client<Message>>(topology)
            },
            _ => Assumptions::with_clients::<Client<Message>>(topology),
        }
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, world, settings)
    }

    fn label(message: &trace::Message, _context: &EventContext, _settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?))
    }

    fn panels(context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        let view = &context.view();
        vec![
            Panel::History(register::history::<Message>(context)),
            panels::disks(view, settings),
            cards::stale(view, world),
        ]
    }

    fn shown_by(property: &str) -> ShownBy {
        if property == LINEARIZABLE.id { ShownBy::History } else { ShownBy::Messages }
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        register::measures::<Message>(run, &measures::lost(run.trace))
    }

    fn timeline(trace: &Trace, faults: &[Fault]) -> Option<Timeline> {
        register::timeline::<Message>(trace, faults, &measures::lost(trace))
    }
}
