//! # One value, two sides of a partition
//!
//! **The problem.** Several servers keep one value, and the line between them is cut. A server that hears nothing
//! cannot know whether the other side has written. If it answers, it may be wrong; if it waits, it is not available.
//!
//! **The theorem.** No algorithm is both *linearizable* (clients see one copy) and *available* (every request to a
//! server that is up gets an answer that is no error) in all runs in which messages may be lost. It forbids nothing
//! while the line is whole. There, seeing one copy costs round trips.
//!
//! **The ways.** Seven, in four roles:
//!
//! | `way` | role | linearizable | who answers in a partition |
//! | --- | --- | --- | --- |
//! | `one-copy` | [`leader`] | yes | the side of s2 |
//! | `leader` | [`leader`] | no | the side of s2; the other one reads old values |
//! | `majority` | [`majority`] | no, even on a whole line | the side with a majority |
//! | `write-back` | [`majority`] | yes | the side with a majority |
//! | `lease` | [`lease`] | while clocks keep their rate | the leader reads until its lease ends; then the majority |
//! | `last-write` | [`local`] | no, and acknowledged writes get lost | both |
//! | `versions` | [`local`] | no, and readers must merge | both |
//!
//! [`replica`] is what each server keeps, and what is durable. Client c1 stands beside s1, and c2 beside s2.
//!
//! **Sources.** S. Gilbert, N. Lynch, *Brewer's Conjecture and the Feasibility of Consistent, Available,
//! Partition-Tolerant Web Services*, 2002. · H. Attiya, A. Bar-Noy, D. Dolev, *Sharing Memory Robustly in
//! Message-Passing Systems*, 1995. · C. Gray, D. Cheriton, *Leases*, 1989. · D. Abadi, *Consistency Tradeoffs in Modern
//! Distributed Database System Design*, 2012.

mod cards;
pub mod leader;
pub mod lease;
pub mod local;
mod losses;
pub mod majority;
pub mod measures;
pub mod message;
mod narration;
mod panels;
mod plans;
pub mod properties;
pub mod replica;
pub mod settings;
mod spread;
#[cfg(test)]
mod tests;
mod words;

use faultline_check::Measure;
use faultline_components::register::{self, Client, properties::LINEARIZABLE};
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::ShownBy;
use faultline_sim::fault::Fault;
use faultline_sim::topology::LinkSpec;
use faultline_sim::trace::{self, Ending, Trace};
use message::Message;
use settings::{C1, S1, S2, Settings, Way, server_name};

/// So many times nearer is a client to its server than the servers are to each other.
const NEARER: u64 = 20;

/// The protocol of this folder.
pub struct PartitionedRegister;

faultline_protocol::scenarios!(PartitionedRegister, "partitioned_register");

impl Definition for PartitionedRegister {
    type Settings = Settings;
    const ID: &'static str = "partitioned-register";
    const FAMILY: Family = Family::Replication;
    const NAME: Text = Text::new("One value in a partition (CAP)", "网络分区下的一个值（CAP）");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["available"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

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
        let server = match settings.way {
            Way::OneCopy | Way::Leader => node::<leader::Server>,
            Way::Majority | Way::WriteBack => node::<majority::Server>,
            Way::Lease => node::<lease::Server>,
            Way::LastWrite | Way::Versions => node::<local::Server>,
        };
        let server = |id: NodeId| {
            server(server_name(id), Text::new("Server", "服务器"), Position::Service(id.0), fsync, settings)
        };
        let [first, second] = plans::plans(settings);
        let mut nodes = vec![client("c1", Position::Initiator, first)];
        nodes.extend(settings.servers().map(server));
        nodes.push(client("c2", Position::Service(settings.c2().0), second));

        let latency = settings.latency_model.around(Span::micros(settings.latency.as_micros().div_ceil(NEARER)));
        let both_ways = |(from, to)| [LinkSpec { from, to, latency }, LinkSpec { from: to, to: from, latency }];
        let links = [(C1, S1), (settings.c2(), S2)].into_iter().flat_map(both_ways).collect();
        Topology { links, ..Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency) }
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn cards(moment: &Moment, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, world, settings)
    }

    fn label(message: &trace::Message, _moment: &Moment, _settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?))
    }

    fn panels(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Panel> {
        vec![Panel::History(register::history::<Message>(moment)), panels::copies(&moment.view(), settings)]
    }

    fn shown_by(property: &str) -> ShownBy {
        if property == LINEARIZABLE.id { ShownBy::History } else { ShownBy::Messages }
    }

    fn measures(trace: &Trace, _topology: &Topology, faults: &[Fault], ending: Ending) -> Vec<Measure> {
        register::measures::<Message>(trace, faults, ending, &measures::lost(trace))
    }

    fn timeline(trace: &Trace, faults: &[Fault]) -> Option<Timeline> {
        register::timeline::<Message>(trace, faults, &measures::lost(trace))
    }
}
