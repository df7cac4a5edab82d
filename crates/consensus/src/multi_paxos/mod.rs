//! # Multi-Paxos
//!
//! **The problem.** Single-decree Paxos settles one value. A service needs a whole log of them: several servers that carry out
//! the same commands in the same order, whoever fails.
//!
//! **The idea.** Each slot of the log is a decision of its own, and one *leader* makes them all. It asks a majority for promises
//! once, for all slots that are still open (phase 1). From then on a command takes one round trip: the leader has it accepted in
//! the next free slot (phase 2), and once a majority has it, it is *chosen*. A new leader hears with the promises what was
//! accepted so far. It proposes that again, closes the holes between with commands that do nothing, and only then takes new ones.
//!
//! **What can go wrong.** Two leaders can get in each other's way, and then little is chosen; never two commands in one slot. A
//! hole in the log holds up all that is chosen behind it. What clients see can be wrong if reads are answered without asking, or
//! commands are repeated without sessions.
//!
//! **Where to read.** [`log`] has the slots and what a new leader takes over; [`groups`] says who decides in which slot;
//! [`server`] has one function for each thing that can happen, with leading, following, reading and changes of members in files
//! of their own; [`settings`] has what can be varied, and the mistakes.
//!
//! **Sources.** L. Lamport, *Paxos Made Simple*, 2001, §3. · R. van Renesse, D. Altinbuken, *Paxos Made Moderately Complex*,
//! 2015. · T. Chandra, R. Griesemer, J. Redstone, *Paxos Made Live*, 2007 (leases).

mod cards;
pub mod groups;
pub mod log;
pub mod message;
mod narration;
mod panels;
mod properties;
pub mod server;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use faultline_check::measure::Measure;
use faultline_components::consensus::cards::client_title;
use faultline_components::consensus::client::Client;
use faultline_components::consensus::history::history;
use faultline_components::consensus::measures::{measures, timeline};
use faultline_components::consensus::parameters::disk;
use faultline_components::consensus::{is_server, members, server};
use faultline_protocol::ShownBy;
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{self, Ending, Trace};
use message::Message;
use server::Server;
use settings::Settings;

/// The protocol of this folder.
pub struct MultiPaxos;

faultline_protocol::scenarios!(MultiPaxos, "multi_paxos");

/// The servers, which are the nodes from 1 on.
const SERVERS: [&str; settings::SERVERS_MAX as usize] = ["s1", "s2", "s3", "s4", "s5"];

/// The clients that add. The first is the node before the servers, the others stand behind them, and then one that reads.
const ADDERS: [&str; settings::CLIENTS_MAX as usize] = ["c1", "c2", "c3"];
const READER: &str = "r1";

/// A server's name.
fn name(server: NodeId) -> &'static str {
    server.index().checked_sub(1).and_then(|place| SERVERS.get(place)).copied().unwrap_or("?")
}

const MEMBERS: &[Argument] = &members::arguments(settings::SERVERS_MAX);

const STAND: Intervention = Intervention {
    key: "stand",
    name: Text::new("Ask to lead", "立即参选"),
    help: Text::new(
        "The server waits for a leader no longer, and asks the others for promises.",
        "服务器不再等待领导者，马上向其他服务器索取承诺。",
    ),
    applies: is_server,
    arguments: &[],
};

impl Definition for MultiPaxos {
    type Settings = Settings;
    const ID: &'static str = "multi-paxos";
    const FAMILY: Family = Family::Consensus;
    const NAME: Text = Text::same("Multi-Paxos");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const INTERVENTIONS: &'static [Intervention] = &[STAND, members::intervention(MEMBERS)];
    const REQUESTS: &'static [&'static str] = &["members"];
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["answered", "caught-up"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["election", "heartbeat"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let client = |name, position, reads| {
            let setup = settings.client(name, reads);
            node::<Client<Message>>(name, client_title(reads), position, disk(settings.fsync, false), &setup)
        };
        let server =
            |number| server::<Server>(number, name, disk(settings.fsync, settings.slow_disk == number), settings);
        let mut nodes = vec![client(ADDERS[0], Position::Initiator, false)];
        nodes.extend((1..=settings.servers).map(server));
        let others = ADDERS.iter().take(settings.clients.into()).skip(1);
        nodes.extend(others.map(|name| client(name, Position::Initiator, false)));
        if settings.queries > 0 {
            nodes.push(client(READER, Position::Store, true));
        }
        Topology::of(nodes, Distribution::Fixed(settings.latency), settings.latency)
    }

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    /// A lease leans on clocks.
    fn holds_without_timing(settings: &Settings, property: &Property) -> bool {
        let leans_on_clocks = property.id == properties::LINEARIZABLE.id && settings.reads == settings::Reads::Lease;
        property.kind == PropertyKind::Always && !leans_on_clocks
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn shown_by(property: &str) -> ShownBy {
        let of_logs = [properties::ONE_COMMAND.id, properties::SAME_ORDER.id, properties::CAUGHT_UP.id];
        match property {
            id if of_logs.contains(&id) => ShownBy::Logs,
            id if id == properties::LINEARIZABLE.id => ShownBy::History,
            _ => ShownBy::Messages,
        }
    }

    fn measures(trace: &Trace, _topology: &Topology, faults: &[Fault], ending: Ending) -> Vec<Measure> {
        measures::<Message>(trace, faults, ending, "prepare")
    }

    fn timeline(trace: &Trace, faults: &[Fault]) -> Option<Timeline> {
        timeline::<Message>(trace, faults)
    }

    fn cards(moment: &Moment, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, world, settings)
    }

    fn label(message: &trace::Message, moment: &Moment, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, moment, settings))
    }

    fn panels(moment: &Moment, world: &World, settings: &Settings) -> Vec<Panel> {
        vec![Panel::Logs(panels::logs(moment, world, settings)), Panel::History(history::<Message>(moment))]
    }
}
