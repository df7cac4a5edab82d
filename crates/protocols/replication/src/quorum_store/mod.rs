//! # A quorum store
//!
//! **The problem.** Writes must succeed while nodes are down or partitioned. So replication is leaderless: any node
//! coordinates a request, and conflicts are resolved afterwards.
//!
//! **The idea.** A key has N replicas. A write goes to all of them and succeeds after W persist it; a read waits for R.
//! If R + W > N, the quorums overlap. Stale replicas catch up by *hinted handoff*, *read repair* and *anti-entropy*.
//! Conflicts are resolved by last write wins, or detected by version vectors and kept as *siblings*.
//!
//! **What can go wrong.** Quorums need not overlap if R + W ≤ N, if fallback nodes count (a *sloppy* quorum), or if
//! membership changes. Overlap alone does not give linearizability. Last write wins loses acknowledged writes. A
//! *tombstone* that is purged before every replica has it lets deleted data reappear.
//!
//! **Where to read.** [`versions`] says which version wins. [`server`] is the one role: a replica, with a file each for
//! coordinating writes, coordinating reads, and hints.
//!
//! **Sources.** G. DeCandia et al., *Dynamo*, 2007. · The manuals of Apache Cassandra and Riak KV. · P. Bailis et al.,
//! *Probabilistically Bounded Staleness for Practical Partial Quorums*, 2012.

mod anomalies;
mod cards;
pub(crate) mod delays;
pub(crate) mod disk;
pub(crate) mod measures;
pub(crate) mod message;
mod narration;
mod panels;
pub(crate) mod plans;
pub mod properties;
pub(crate) mod server;
pub(crate) mod settings;
#[cfg(test)]
mod tests;
pub(crate) mod versions;
mod words;

use crate::components::register::operations::{SERVER, read, write};
use crate::components::register::properties::LINEARIZABLE;
use crate::components::register::{self, Client};
use delays::Delays;
use faultline_check::{Finished, Measure};
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::ShownBy;
use faultline_sim::fault::Fault;
use faultline_sim::topology::LinkSpec;
use faultline_sim::trace::{self, Trace};
use message::Message;
use plans::Clients;
use properties::property;
use server::Server;
use settings::Settings;

const SERVER_NAMES: [&str; 9] = ["s1", "s2", "s3", "s4", "s5", "s6", "s7", "s8", "s9"];

/// A Dynamo-style quorum store.
pub struct QuorumStore;

impl Definition for QuorumStore {
    type Settings = Settings;
    const ID: &'static str = "quorum-store";
    const VERSION: u16 = 2;
    const FAMILY: Family = Family::Replication;
    const NAME: Text = Text::new("Quorum store (Dynamo, Cassandra)", "Quorum NWR（Dynamo、Cassandra）");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const CUSTOM_FAULTS: &'static [CustomFault] = words::CUSTOM_FAULTS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["available", "no-hints-left"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["hint-window", "gc-grace"];
    const OPERATIONS: &'static [CustomFault] = &[read(SERVER), write(SERVER)];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["timeout", "silence"];

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_checked(settings: &Settings, property: &Property) -> bool {
        let deletes = settings.clients == Clients::Delete;
        match property.id {
            id if id == LINEARIZABLE.id => !deletes && settings.has_short_history(),
            id if id == property::KEPT.id => settings.has_short_history(),
            id if id == property::FRESH.id => !deletes,
            id if id == property::STAYS_DELETED.id => deletes,
            _ => true,
        }
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        // Measured delays are sampled by the servers, and include disk time.
        let (latency, fsync) = match settings.delays {
            Delays::Plain => (settings.latency_model.around(settings.latency), Distribution::Fixed(settings.fsync)),
            _ => (Distribution::Fixed(Span::ZERO), Distribution::Fixed(Span::ZERO)),
        };
        let mut nodes = Vec::new();
        for (name, plan) in ["c1", "c2"].into_iter().zip(plans::plans(settings)) {
            let setup = register::Setup { name, plan, timeout: settings.timeout };
            nodes.push(node::<Client<Message>>(
                name,
                Text::new("Client", "客户端"),
                Position::Initiator,
                fsync,
                &setup,
            ));
        }
        for (index, name) in (0..settings.servers()).zip(SERVER_NAMES) {
            let title = if index < settings.n { Text::new("Replica", "副本") } else { Text::new("Node", "节点") };
            nodes.push(node::<Server>(name, title, Position::Service(index + 1), fsync, settings));
        }
        Topology { links: cross_dc_links(settings), ..Topology::of(nodes, latency, settings.latency) }
    }

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Client<Message>>(topology).excluding(&["lose-disk"])
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        register::narrate::<Message>(context).or_else(|| narration::narrate(context))
    }

    fn shown_by(property: &str) -> ShownBy {
        if property == LINEARIZABLE.id { ShownBy::History } else { ShownBy::Messages }
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures::measures(run)
    }

    fn answering(settings: &Settings) -> &'static [&'static str] {
        if settings.clients == plans::Clients::Staleness { &["fresh", "fresh-published"] } else { &[] }
    }

    fn published(settings: &Settings) -> Option<Measure> {
        measures::published(settings)
    }

    fn timeline(trace: &Trace, faults: &[Fault]) -> Option<Timeline> {
        register::timeline::<Message>(trace, faults, &measures::lost(trace))
    }

    fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, world, settings)
    }

    fn label(message: &trace::Message, _context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, settings))
    }

    fn panels(context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        let mut all = panels::panels(context, settings);
        all.push(cards::stale(&context.view(), world, settings));
        all
    }
}

/// The links between two data centres.
fn cross_dc_links(settings: &Settings) -> Vec<LinkSpec> {
    if settings.distance == Span::ZERO {
        return Vec::new();
    }
    let latency = settings.latency_model.around(settings.distance);
    let pairs = (0..settings.servers()).flat_map(|from| (0..settings.servers()).map(move |to| (from, to)));
    let across = pairs.filter(|(from, to)| settings.is_far(*from) != settings.is_far(*to));
    across.map(|(from, to)| LinkSpec { from: settings.server(from), to: settings.server(to), latency }).collect()
}
