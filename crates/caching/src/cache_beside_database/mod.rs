//! # A cache beside a database
//!
//! **The problem.** A price stands in two places, and no transaction covers both.
//!
//! **The idea.** A reader asks the cache; on a miss it loads the row and *fills* the cache, with a ttl. A writer commits
//! and gets the old copy out of the way. Every recipe that people quote is an order of these two or three steps.
//!
//! **What can go wrong.** A fill is a write of something that was read earlier, and it may land after the writer has
//! cleaned up. No order of deletes prevents that; the cache must refuse the fill, by a *lease* or a *version*. A writer
//! may die between its steps: then only a follower of the database's log finishes the job. And a replica, or a second
//! cache, brings old data in by another door. What is left in every case is the ttl.
//!
//! **Where to read.** [`way`] has the recipes, a line each; [`writer`] carries them out; [`reader`] is the same for all;
//! [`cache`] is where leases and versions are checked.
//!
//! **Sources.** R. Nishtala et al., *Scaling Memcache at Facebook*, NSDI 2013. · memcached, `doc/protocol.txt`. · Redis,
//! *Client-side caching reference*.

pub mod cache;
mod cards;
pub mod comparison;
pub mod database;
pub mod follower;
mod labels;
mod measures;
pub mod message;
mod narration;
mod observer;
mod panels;
pub mod properties;
pub mod reader;
pub mod settings;
#[cfg(test)]
mod tests;
pub mod way;
mod words;
pub mod writer;

use cache::Cache;
use database::Database;
use faultline_check::Measure;
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::topology::LinkSpec;
use faultline_sim::trace::{self, Ending, Trace};
use follower::Follower;
use properties::claim;
use reader::Reader;
use settings::{SecondCache, Settings};
use writer::Writer;

/// A replica's time is its lag; its disk is a data-centre SSD.
const REPLICA_FSYNC: Span = Span::micros(500);

/// The protocol of this folder.
pub struct CacheBesideDatabase;

faultline_protocol::scenarios!(CacheBesideDatabase, "cache_beside_database");

impl Definition for CacheBesideDatabase {
    type Settings = Settings;
    const ID: &'static str = "cache-beside-database";
    const FAMILY: Family = Family::Caching;
    const NAME: Text = Text::new("A cache beside a database", "缓存与数据库一致性");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const INTERVENTIONS: &'static [Intervention] = words::INTERVENTIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const KEY_TIMEOUTS: &'static [&'static str] = &["second-delete"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn is_judged(settings: &Settings, property: &Property) -> bool {
        property.id != claim::OWN_WRITE.id || settings.reloads
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        match key {
            "second-delete" => settings.way == way::Way::DeleteTwice,
            "lag" => settings.replica().is_some(),
            _ => true,
        }
    }

    fn topology(settings: &Settings) -> Topology {
        let (fsync, mut nodes) = (Distribution::Fixed(settings.commit), Vec::new());
        for (place, name) in (0..settings.readers).zip(["r1", "r2", "r3"]) {
            let position = if place == 0 { Position::Initiator } else { Position::Service(4 + place) };
            nodes.push(node::<Reader>(name, Text::new("Reader", "读请求"), position, fsync, settings));
        }
        for (place, name) in (0..settings.caches()).zip(["c", "c2"]) {
            let title = match settings.second_cache {
                _ if place == 0 => Text::new("Cache", "缓存"),
                SecondCache::Replica => Text::new("Cache replica", "缓存从库"),
                _ => Text::new("Spare cache", "备用缓存"),
            };
            nodes.push(node::<Cache>(name, title, Position::Service(1 + place), fsync, settings));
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
            let title = Text::new("Log follower", "日志订阅者");
            nodes.push(node::<Follower>("log", title, Position::Service(4), fsync, settings));
        }
        let writers = [("w1", Position::Decider, 80), ("w2", Position::Service(7), 90)];
        for (name, position, price) in writers.into_iter().take(settings.writers.into()) {
            nodes.push(node::<Writer>(name, Text::new("Writer", "写请求"), position, fsync, &(*settings, price)));
        }
        Topology { links, ..Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency) }
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn cards(moment: &Moment, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, world, settings)
    }

    fn label(message: &trace::Message, moment: &Moment, settings: &Settings) -> Option<MessageLabel> {
        labels::label(message.payload.get()?, moment, settings)
    }

    fn measures(trace: &Trace, topology: &Topology, faults: &[Fault], ending: Ending) -> Vec<Measure> {
        measures::measures(trace, topology, faults, ending)
    }

    fn answering(_settings: &Settings) -> &'static [&'static str] {
        &[measures::STALE_FOR]
    }

    fn panels(moment: &Moment, _world: &World, _settings: &Settings) -> Vec<Panel> {
        panels::panels(&moment.view())
    }
}

/// What is there at first, a warm cache or a request, is gone after a restart.
fn is_first_start<R: Role>(turn: &Turn<R>) -> bool {
    turn.now() == LocalTime::default()
}
