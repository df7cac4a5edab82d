//! # A cache under load
//!
//! **The problem.** A database that stands behind a cache is sized for the misses. It falls when many reads miss at
//! once, and that has three causes. One hot key expires, and all who come during its load go to the database (a
//! *stampede*, 击穿). Keys are asked for that do not exist, so that nothing is ever cached (穿透). Many keys expire
//! together, or the cache is gone (an *avalanche*, 雪崩).
//!
//! **The idea.** For the hot key, let few load: one in each process, or one for all under a lock; or load before anybody
//! has to wait, by chance shortly before the expiry or while the old value is served. For absent keys, cache “nothing”,
//! or ask a Bloom filter first. For the avalanche, spread the expiries, and refuse what the database cannot do.
//!
//! **What can go wrong.** A lock outlives its holder, or expires under it. “Nothing” and the filter deny a row that
//! has been created since. A filter that is too small lets much through. And once queries wait for longer than their
//! time-out, none of them fills the cache: the overload then keeps itself going.
//!
//! **Where to read.** [`instance`] has the ways; [`cache`], [`database`] and [`client`] are the other roles; [`closed_forms`]
//! has the closed forms that stand beside what is measured.
//!
//! **Sources.** R. Nishtala and others, *Scaling Memcache at Facebook*, 2013 (leases, stale values, the spare pool). ·
//! A. Vattani, F. Chierichetti, K. Lowenstein, *Optimal Probabilistic Cache Stampede Prevention*, 2015. · B. Bloom,
//! *Space/Time Trade-offs in Hash Coding with Allowable Errors*, 1970. · N. Bronson and others, *Metastable Failures in
//! Distributed Systems*, 2021. · Go, `x/sync/singleflight`. · Redis, `redis.conf`.

pub mod bloom;
pub mod cache;
mod cards;
mod charting;
pub mod client;
pub mod closed_forms;
pub mod database;
pub mod instance;
mod labels;
mod measures;
pub mod message;
mod meter;
mod narration;
mod panels;
pub mod properties;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use cache::Cache;
use client::Client;
use database::Database;
use faultline_check::Measure;
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::BeginsCharting;
use faultline_protocol::{Value, Values};
use faultline_sim::fault::Fault;
use faultline_sim::random::Zipf;
use faultline_sim::trace::{self, Ending, Trace};
use instance::Instance;
use properties::claim;
use settings::{LATENCY, OnFailure, Settings, Way};
use std::sync::Arc;

/// The protocol of this folder.
pub struct CacheUnderLoad;

faultline_protocol::scenarios!(CacheUnderLoad, "cache_under_load");

const INSTANCES: [&str; 8] = ["s1", "s2", "s3", "s4", "s5", "s6", "s7", "s8"];
const SERVERS: [&str; 10] = ["r1", "r2", "r3", "r4", "r5", "r6", "r7", "r8", "r9", "r10"];

/// Zipf's own exponent, in thousandths.
const ZIPF_EXPONENT: u32 = 1_000;

impl Definition for CacheUnderLoad {
    type Settings = Settings;
    const ID: &'static str = "cache-under-load";
    const FAMILY: Family = Family::Caching;
    const NAME: Text = Text::new("A cache under load", "缓存击穿、穿透、雪崩");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const INTERVENTIONS: &'static [Intervention] = words::INTERVENTIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] =
        &["database-copes", "one-load", "one-per-process", "no-miss", "servers-cope", "recovers"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_judged(settings: &Settings, property: &Property) -> bool {
        let Settings { way, cache_limit, .. } = *settings;
        match property.id {
            id if id == claim::ONE_LOAD.id => way.locks() || (way == Way::None && settings.has_one_key()),
            id if id == claim::ONE_PER_PROCESS.id => way == Way::Singleflight,
            id if id == claim::NO_MISS.id => {
                matches!(way, Way::EarlyRefresh | Way::ServeStale) && settings.has_one_key()
            }
            id if id == claim::SERVERS_COPE.id => cache_limit > 0,
            _ => true,
        }
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(Span::millis(1));
        let clients = (*settings, Arc::new(Zipf::new(settings.keys, ZIPF_EXPONENT)));
        let mut nodes = vec![node::<Client>("c", Text::new("Clients", "客户端"), Position::Initiator, fsync, &clients)];
        let instances = (*settings, settings.filter().map(Arc::new));
        for (number, name) in (1..=settings.instances).zip(INSTANCES) {
            let title = Text::new("Instance", "实例");
            nodes.push(node::<Instance>(name, title, Position::Service(number), fsync, &instances));
        }
        let servers = SERVERS.into_iter().take(settings.servers.into());
        let servers = servers.map(|name| (name, Text::new("Cache", "缓存")));
        let spare = (settings.on_failure == OnFailure::Spare).then(|| ("sp", Text::new("Spare cache", "备用缓存")));
        for (number, (name, title)) in (INSTANCES.len() as u8 + 1..).zip(servers.chain(spare)) {
            nodes.push(node::<Cache>(name, title, Position::Service(number), fsync, settings));
        }
        nodes.push(node::<Database>("db", Text::new("Database", "数据库"), Position::Store, fsync, settings));
        Topology::of(nodes, Distribution::Fixed(LATENCY), LATENCY)
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn panels(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(&moment.view(), settings)
    }

    fn cards(moment: &Moment, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, world, settings)
    }

    fn label(message: &trace::Message, _moment: &Moment, settings: &Settings) -> Option<MessageLabel> {
        Some(labels::label(message.payload.get()?, settings))
    }

    fn measures(trace: &Trace, _topology: &Topology, _faults: &[Fault], _ending: Ending) -> Vec<Measure> {
        measures::measures(trace)
    }

    fn answering(settings: &Settings) -> &'static [&'static str] {
        measures::answering(settings)
    }

    fn published(settings: &Settings) -> Option<Measure> {
        closed_forms::expected(settings).map(measures::by_formula)
    }

    fn charting() -> Option<BeginsCharting> {
        Some(charting::charting)
    }

    fn under_load(values: &Values, requests: u32) -> Option<(Values, Span)> {
        let mut values = values.clone();
        values.set("requests", Value::Number(requests));
        let settings = Settings::of(&values);
        // Twice the mean leaves room for random arrivals.
        let coming = settings.gap().times(2 * u64::from(requests));
        Some((values, coming + settings.timeout.times(1 + u64::from(settings.retries)) + Span::seconds(60)))
    }
}
