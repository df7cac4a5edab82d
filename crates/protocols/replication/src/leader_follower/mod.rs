//! # Primary/replica replication, as in MySQL and PostgreSQL
//!
//! **The problem.** The primary accepts writes, and replicas apply its log to serve reads and to take over if it fails.
//! When can a write be acknowledged, and what can a read from a replica return? In identifiers, *leader* is the primary
//! and *follower* a replica.
//!
//! **The protocol.** The primary appends a write to its log, fsyncs it and ships it. A replica has two log positions:
//! *received* (on disk) and *applied* (visible to reads). The [`settings::SyncMode`] says which of them the primary
//! waits for, from any one replica, before it acknowledges. A client's session carries the highest position that it has
//! written or read, so a replica can tell whether it is too stale for that client.
//!
//! When heartbeats stop, a monitor starts a new *term*, polls the servers' positions and promotes the most up-to-date
//! one. A *fenced* primary serves only under a lease, which expires before the monitor's failover timeout.
//!
//! **Failure modes.** Replication lag causes stale and non-monotonic reads. A failover loses unreplicated writes, even
//! acknowledged ones. After its timeout, semi-sync silently falls back to asynchronous replication. An unfenced primary
//! keeps accepting writes after it is replaced (split brain).
//!
//! **Modules.** [`server`] has a server's state and event handlers, [`leader`] and [`follower`] its two roles,
//! [`routing`] the request routing, and [`monitor`] the failover. There is no proxy: servers forward requests
//! themselves.
//!
//! **Sources.** MySQL Reference Manual, *Semisynchronous Replication*. · PostgreSQL, *Log-Shipping Standby Servers*. ·
//! MariaDB MaxScale, *Readwritesplit*. · D. Terry et al., *Session Guarantees for Weakly Consistent Replicated Data*,
//! 1994.

mod cards;
pub mod follower;
pub mod leader;
pub mod log;
pub mod measures;
pub mod message;
pub mod monitor;
mod narration;
mod panels;
pub mod plans;
pub mod properties;
pub mod routing;
pub mod server;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use crate::components::register;
use crate::components::register::operations::{BURST, SERVER, read, write};
use faultline_check::{Finished, Measure};
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::ShownBy;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{self, Trace};
use message::Message;
use monitor::FailoverMonitor;
use properties::property;
use server::Server;
use settings::Settings;

type Client = register::Client<Message>;

const CLIENTS: [&str; 8] = ["c1", "c2", "c3", "c4", "c5", "c6", "c7", "c8"];
const SERVERS: [&str; 9] = ["s1", "s2", "s3", "s4", "s5", "s6", "s7", "s8", "s9"];

/// The primary/replica protocol.
pub struct LeaderFollower;

impl Definition for LeaderFollower {
    type Settings = Settings;
    const ID: &'static str = "leader-follower";
    const VERSION: u16 = 2;
    const FAMILY: Family = Family::Replication;
    const NAME: Text = Text::new("Primary/replica replication", "主从复制");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const CUSTOM_FAULTS: &'static [CustomFault] = words::CUSTOM_FAULTS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["available"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["wait-limit", "timeout"];
    const NATURAL_LIMITS: &'static [&'static str] = &["writes"];
    const OPERATIONS: &'static [CustomFault] = &[read(SERVER), write(SERVER), BURST];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["timeout", "wait-limit", "read-wait", "silence"];

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(settings.fsync);
        let mut nodes = Vec::new();
        for (index, name) in (0..settings.clients.count()).zip(CLIENTS) {
            let position =
                if index == 0 { Position::Initiator } else { Position::Service(SERVERS.len() as u8 + index) };
            let setup = register::Setup { name, plan: plans::plan(settings, index), timeout: settings.timeout };
            nodes.push(node::<Client>(name, Text::new("Client", "客户端"), position, fsync, &setup));
        }
        for (number, name) in (1..=settings.followers + 1).zip(SERVERS) {
            // Titles are the initial roles. After a failover, the card's band shows the current one.
            let title = if number == 1 { Text::new("Primary", "主库") } else { Text::new("Replica", "从库") };
            nodes.push(node::<Server>(name, title, Position::Service(number), fsync, settings));
        }
        if settings.has_monitor() {
            nodes.push(node::<FailoverMonitor>(
                "m",
                Text::new("Monitor", "监控节点"),
                Position::Decider,
                fsync,
                settings,
            ));
        }
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Client>(topology)
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn shown_by(property: &str) -> ShownBy {
        let is_among = |specs: &[PropertySpec]| specs.iter().any(|spec| spec.id == property);
        if is_among(&[property::MONOTONIC_READS, property::LINEARIZABLE]) {
            ShownBy::History
        } else if is_among(&[property::WRITES_KEPT, property::READS_KEPT, property::COPIES_EQUAL]) {
            ShownBy::Logs
        } else {
            ShownBy::Messages
        }
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures::measures(run)
    }

    fn answering(settings: &Settings) -> &'static [&'static str] {
        if settings.clients == plans::Clients::Crowd { &["served-per-second", "writes-per-follower"] } else { &[] }
    }

    fn timeline(trace: &Trace, faults: &[Fault]) -> Option<Timeline> {
        register::timeline::<Message>(trace, faults, &measures::lost(trace))
    }

    fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, world, settings)
    }

    fn label(message: &trace::Message, _context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, settings.strategy))
    }

    fn panels(context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        vec![Panel::Logs(panels::logs(context, world, settings)), Panel::History(register::history::<Message>(context))]
    }
}
