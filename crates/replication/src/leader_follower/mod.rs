//! # A leader and its followers
//!
//! **The problem.** One server takes the writes, and others repeat its log, to serve reads and to stand in for it. When
//! may a writer be told “done”, and what may the reader of a copy see?
//!
//! **The idea.** The leader appends a write to its log, makes it durable and sends it on. A follower has two positions
//! in that log: what it has *received* is on its disk, what it has *applied* can be read. The *way* says which of them
//! the leader awaits, from any one follower, before it answers. A client's session remembers the furthest position that
//! it has written or read, so a follower can tell whether it is too far behind for this client.
//!
//! When the leader falls silent, a monitor begins a new *term*, asks what each server has, and promotes the one that
//! has most. A leader that is *fenced* serves only under a lease, which ends before the monitor's patience does.
//!
//! **What can go wrong.** A follower shows the past, and two followers show different pasts. What only the leader had
//! is lost in a failover, whoever has been told of it. A leader that stops waiting for its followers is asynchronous,
//! and tells no client. A leader without a fence goes on accepting writes after it was replaced.
//!
//! **Where to read.** [`server`] has a server's state and events, [`leader`] and [`follower`] its two parts,
//! [`routing`] where a request is served, and [`monitor`] the failover. There is no router: a server passes on what
//! another must serve.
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

use faultline_check::Measure;
use faultline_components::register;
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::ShownBy;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{self, Ending, Trace};
use message::Message;
use monitor::FailoverMonitor;
use properties::claim;
use server::Server;
use settings::Settings;

type Client = register::Client<Message>;

const CLIENTS: [&str; 8] = ["c1", "c2", "c3", "c4", "c5", "c6", "c7", "c8"];
const SERVERS: [&str; 9] = ["s1", "s2", "s3", "s4", "s5", "s6", "s7", "s8", "s9"];

/// The protocol of this folder.
pub struct LeaderFollower;

faultline_protocol::scenarios!(LeaderFollower, "leader_follower");

impl Definition for LeaderFollower {
    type Settings = Settings;
    const ID: &'static str = "leader-follower";
    const FAMILY: Family = Family::Replication;
    const NAME: Text = Text::new("Leader and followers", "主从复制");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const INTERVENTIONS: &'static [Intervention] = words::INTERVENTIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["available"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["wait-limit", "timeout"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(settings.fsync);
        let mut nodes = Vec::new();
        for (place, name) in (0..settings.clients.count()).zip(CLIENTS) {
            let position =
                if place == 0 { Position::Initiator } else { Position::Service(SERVERS.len() as u8 + place) };
            let setup = register::Setup { name, plan: plans::plan(settings, place), timeout: settings.timeout };
            nodes.push(node::<Client>(name, Text::new("Client", "客户端"), position, fsync, &setup));
        }
        for (number, name) in (1..=settings.followers + 1).zip(SERVERS) {
            nodes.push(node::<Server>(
                name,
                Text::new("Database", "数据库"),
                Position::Service(number),
                fsync,
                settings,
            ));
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

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn shown_by(property: &str) -> ShownBy {
        let is_among = |claims: &[Claim]| claims.iter().any(|claim| claim.id == property);
        if is_among(&[claim::MONOTONIC_READS, claim::LINEARIZABLE]) {
            ShownBy::History
        } else if is_among(&[claim::WRITES_KEPT, claim::READS_KEPT, claim::COPIES_EQUAL]) {
            ShownBy::Logs
        } else {
            ShownBy::Messages
        }
    }

    fn measures(trace: &Trace, _topology: &Topology, faults: &[Fault], ending: Ending) -> Vec<Measure> {
        measures::measures(trace, faults, ending)
    }

    fn answering(settings: &Settings) -> &'static [&'static str] {
        if settings.clients == plans::Clients::Crowd { &["served-per-second", "writes-per-follower"] } else { &[] }
    }

    fn timeline(trace: &Trace, faults: &[Fault]) -> Option<Timeline> {
        register::timeline::<Message>(trace, faults, &measures::lost(trace))
    }

    fn cards(moment: &Moment, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, world, settings)
    }

    fn label(message: &trace::Message, _moment: &Moment, _settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?))
    }

    fn panels(moment: &Moment, world: &World, settings: &Settings) -> Vec<Panel> {
        vec![Panel::Logs(panels::logs(moment, world, settings)), Panel::History(register::history::<Message>(moment))]
    }
}
