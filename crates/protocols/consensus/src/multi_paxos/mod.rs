//! # Multi-Paxos
//!
//! **The problem.** Single-decree Paxos chooses one value. State machine replication needs a log of them, so that all
//! servers apply the same commands in the same order despite failures.
//!
//! **The idea.** Each log slot is an instance of Paxos, and one *leader* proposes in all of them. It runs phase 1 once for
//! all undecided slots. After that a command needs only phase 2, one round trip, and is *chosen* when a majority accepts
//! it. A new leader re-proposes what the promises report, fills gaps with no-ops, and only then takes new commands.
//!
//! **What can go wrong.** Competing leaders slow progress, but never get two commands chosen in one slot. A gap blocks
//! every later slot. Local reads can be stale, and without client sessions a retry can be applied twice.
//!
//! **Where to read.** [`log`] has the slots and recovery; [`groups`] has each slot's configuration; [`server`] has the
//! event handlers, split into leader, follower, reads and membership; [`settings`] has the parameters and the mistakes.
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

use faultline_check::{Finished, Measure};
use faultline_components::consensus::cards::client_title;
use faultline_components::consensus::client::{Client, REQUEST};
use faultline_components::consensus::history::history;
use faultline_components::consensus::measures::{measures, timeline};
use faultline_components::consensus::parameters::disk;
use faultline_components::consensus::{is_server, members, server};
use faultline_protocol::ShownBy;
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{self, Trace};
use message::Message;
use server::Server;
use settings::Settings;

/// Multi-Paxos.
pub struct MultiPaxos;

/// Server IDs. Servers start at node 1.
const SERVERS: [&str; settings::SERVERS_MAX as usize] = ["s1", "s2", "s3", "s4", "s5"];

/// Writer IDs. The first writer is node 0; the others follow the servers, and the reader is last.
const WRITERS: [&str; settings::CLIENTS_MAX as usize] = ["c1", "c2", "c3"];
const READER: &str = "r1";

/// A server's ID, as in links.
fn name(server: NodeId) -> &'static str {
    server.index().checked_sub(1).and_then(|index| SERVERS.get(index)).copied().unwrap_or("?")
}

const MEMBERS: &[Argument] = &members::arguments(settings::SERVERS_MAX);

const STAND: CustomFault = CustomFault {
    key: "stand",
    name: Text::new("Start an election", "发起选举"),
    help: Text::new(
        "The server starts phase 1 without waiting for its election timeout.",
        "服务器不等选举超时，立即发起 Prepare。",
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
    const CUSTOM_FAULTS: &'static [CustomFault] = &[STAND, members::custom_fault(MEMBERS)];
    const REQUESTS: &'static [&'static str] = &["members"];
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["answered", "caught-up"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["election", "heartbeat"];
    const OPERATIONS: &'static [CustomFault] = &[REQUEST];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["election", "patience"];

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
        let mut nodes = vec![client(WRITERS[0], Position::Initiator, false)];
        nodes.extend((1..=settings.servers).map(server));
        let others = WRITERS.iter().take(settings.clients.into()).skip(1);
        nodes.extend(others.map(|name| client(name, Position::Initiator, false)));
        if settings.queries > 0 {
            nodes.push(client(READER, Position::Store, true));
        }
        Topology::of(nodes, Distribution::Fixed(settings.latency), settings.latency)
    }

    fn assumptions(settings: &Settings, topology: &Topology) -> Assumptions {
        let has_leases = settings.reads == settings::Reads::Lease;
        crate::assumptions::of_replicated_log::<Client<Message>>(topology, settings.members(), has_leases)
    }

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    /// Lease reads assume bounded clock drift.
    fn holds_without_timing(settings: &Settings, property: &Property) -> bool {
        let needs_clocks = property.id == properties::LINEARIZABLE.id && settings.reads == settings::Reads::Lease;
        property.kind == PropertyKind::Always && !needs_clocks
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn shown_by(property: &str) -> ShownBy {
        let of_logs = [properties::ONE_COMMAND.id, properties::SAME_ORDER.id, properties::CAUGHT_UP.id];
        match property {
            id if of_logs.contains(&id) => ShownBy::Logs,
            id if id == properties::LINEARIZABLE.id => ShownBy::History,
            _ => ShownBy::Messages,
        }
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures::<Message>(run, "prepare")
    }

    fn timeline(trace: &Trace, faults: &[Fault]) -> Option<Timeline> {
        timeline::<Message>(trace, faults)
    }

    fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, world, settings)
    }

    fn label(message: &trace::Message, context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, context, settings))
    }

    fn panels(context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        vec![Panel::Logs(panels::logs(context, world, settings)), Panel::History(history::<Message>(context))]
    }
}
