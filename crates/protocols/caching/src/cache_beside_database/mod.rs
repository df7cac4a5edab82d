//! # Cache-aside
//!
//! **The problem.** A price is stored in both the database and the cache, and no transaction spans the two.
//!
//! **The idea.** A reader checks the cache. On a miss it queries the database and *fills* the cache, with a TTL. A
//! writer commits and then invalidates or updates the entry. The well-known strategies are orderings of these steps.
//!
//! **What can go wrong.** A fill writes a value that was read earlier, so it can arrive after the invalidation (a
//! *stale set*). Delayed double delete narrows that window. Closing it takes a cache that rejects the fill, by *lease*
//! or by *version*. If a writer crashes between its steps, only change data capture (CDC) still invalidates the entry.
//! A lagging replica or a second cache can also bring stale data back. The TTL bounds the staleness in every case.
//!
//! **Where to read.** [`way`] lists each strategy's steps and [`writer`] executes them. [`reader`] is common to all
//! strategies. [`cache`] checks leases and versions, and [`follower`] is the CDC consumer.
//!
//! **Sources.** R. Nishtala et al., *Scaling Memcache at Facebook*, NSDI 2013. · memcached, `doc/protocol.txt`. ·
//! Redis, *Client-side caching reference*.

pub(crate) mod cache;
mod cards;
pub mod comparison;
pub(crate) mod database;
pub(crate) mod follower;
mod labels;
mod measures;
pub(crate) mod message;
mod narration;
mod observer;
mod operations;
mod panels;
pub mod properties;
pub(crate) mod reader;
pub(crate) mod settings;
pub mod strategy;
#[cfg(test)]
mod tests;
mod words;
pub(crate) mod writer;

use cache::Cache;
use database::Database;
use faultline_check::{Finished, Measure};
use faultline_protocol::prelude::*;
use faultline_sim::topology::LinkSpec;
use faultline_sim::trace;
use follower::Follower;
use properties::property;
use reader::Reader;
use settings::{SecondCache, Settings};
use writer::Writer;

/// A data-centre SSD. Replication lag is modelled as link latency instead.
const REPLICA_FSYNC: Span = Span::micros(500);

/// The cache-aside protocol.
pub struct CacheBesideDatabase;

impl Definition for CacheBesideDatabase {
    type Settings = Settings;
    const ID: &'static str = "cache-beside-database";
    const FAMILY: Family = Family::Caching;
    const NAME: Text = Text::new("Cache-aside", "缓存与数据库一致性");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const CUSTOM_FAULTS: &'static [CustomFault] = words::CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const EXPIRY_FREE_PROPERTIES: &'static [&'static str] = &[properties::property::AGREES.id];
    const KEY_TIMEOUTS: &'static [&'static str] = &["second-delete"];

    fn is_checked(settings: &Settings, property: &Property) -> bool {
        property.id != property::OWN_WRITE.id || settings.reloads
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        match key {
            "second-delete" => settings.strategy == strategy::Strategy::DeleteTwice,
            "reads" | "read-at" | "every" | "write-at" => !settings.is_sandbox,
            "lag" => settings.replica().is_some(),
            _ => true,
        }
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(settings.commit);
        let mut nodes = Vec::new();
        for (index, name) in (0..settings.readers).zip(["r1", "r2", "r3"]) {
            let position = if index == 0 { Position::Initiator } else { Position::Service(4 + index) };
            nodes.push(node::<Reader>(name, Text::new("Reader", "读服务"), position, fsync, settings));
        }
        for (index, name) in (0..settings.caches()).zip(["c", "c2"]) {
            let title = match settings.second_cache {
                _ if index == 0 => Text::new("Cache", "缓存"),
                SecondCache::Replica => Text::new("Cache replica", "缓存从库"),
                _ => Text::new("Spare cache", "备用缓存"),
            };
            nodes.push(node::<Cache>(name, title, Position::Service(1 + index), fsync, settings));
        }
        nodes.push(node::<Database>("db", Text::new("Database", "数据库"), Position::Store, fsync, settings));
        let mut links = Vec::new();
        if let Some(replica) = settings.replica() {
            let fsync = Distribution::Fixed(REPLICA_FSYNC);
            nodes.push(node::<Database>("rep", Text::new("Replica", "从库"), Position::Service(3), fsync, settings));
            let latency = settings.latency_model.around(settings.lag);
            links.push(LinkSpec { from: settings.database(), to: replica, latency });
        }
        if settings.follower().is_some() {
            let title = Text::new("CDC consumer", "Canal");
            nodes.push(node::<Follower>("log", title, Position::Service(4), fsync, settings));
        }
        let writers = [("w1", Position::Decider, 80), ("w2", Position::Service(7), 90)];
        for (name, position, price) in writers.into_iter().take(settings.writers.into()) {
            nodes.push(node::<Writer>(name, Text::new("Writer", "写服务"), position, fsync, &(*settings, price)));
        }
        Topology { links, ..Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency) }
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        operations::narrate(context).or_else(|| narration::narrate(context))
    }

    fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, world, settings)
    }

    fn label(message: &trace::Message, context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        labels::label(message.payload.get()?, context, settings)
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures::measures(run)
    }

    fn answering(_settings: &Settings) -> &'static [&'static str] {
        &[measures::STALE_FOR]
    }

    fn panels(context: &EventContext, _world: &World, _settings: &Settings) -> Vec<Panel> {
        panels::panels(&context.view())
    }
}

/// Initial conditions, such as a warm cache or a scheduled request, do not recur after a restart.
fn is_first_start<R: Role>(turn: &Turn<R>) -> bool {
    turn.now() == LocalTime::default()
}
