//! # A cache under load
//!
//! **The problem.** A database behind a cache is sized for the misses, so it is overloaded when many reads miss at
//! once. There are three causes. A hot key expires, and every read during its reload goes to the database (a
//! *stampede*, 击穿). Clients request keys that do not exist, so nothing is ever cached (*penetration*, 穿透). Many
//! keys expire together, or the cache fails (an *avalanche*, 雪崩).
//!
//! **The idea.** For a stampede, coalesce loads per process (singleflight) or globally (a mutex), or reload before
//! anyone has to wait (probabilistic early refresh, stale-while-revalidate). For penetration, use negative caching or a
//! Bloom filter. For an avalanche, add jitter to TTLs and shed the load that exceeds the database's capacity.
//!
//! **What can go wrong.** A lock outlives its holder, or expires during the load. A cached null or the filter hides a
//! row that was inserted later. An undersized filter has many false positives. And once queries time out in the queue,
//! none of them fills the cache, so the overload sustains itself: a metastable failure.
//!
//! **Where to read.** [`instance`] implements the strategies. [`cache`], [`database`] and [`client`] are the other
//! roles. [`closed_forms`] has the analytical predictions that are shown beside the measurements. A *load* is a
//! database query after a miss or for a refresh.
//!
//! **Sources.** R. Nishtala et al., *Scaling Memcache at Facebook*, 2013 (leases, stale values, the Gutter pool). · A.
//! Vattani, F. Chierichetti, K. Lowenstein, *Optimal Probabilistic Cache Stampede Prevention*, 2015. · B. Bloom,
//! *Space/Time Trade-offs in Hash Coding with Allowable Errors*, 1970. · N. Bronson et al., *Metastable Failures in
//! Distributed Systems*, 2021. · Go, `x/sync/singleflight`. · Redis, `redis.conf`.

pub(crate) mod bloom;
pub(crate) mod cache;
mod cards;
mod charting;
pub mod client;
pub(crate) mod closed_forms;
pub(crate) mod database;
pub(crate) mod instance;
mod labels;
mod measures;
pub(crate) mod message;
mod meter;
mod narration;
mod operations;
mod panels;
pub mod properties;
pub(crate) mod settings;
#[cfg(test)]
mod tests;
mod words;

use cache::Cache;
use client::Client;
use database::Database;
use faultline_check::{Finished, Measure};
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::BeginsCharting;
use faultline_protocol::{Value, Values};
use faultline_sim::fault::Fault;
use faultline_sim::random::Zipf;
use faultline_sim::trace;
use instance::Instance;
use properties::property;
use settings::{LATENCY, OnFailure, Settings, Strategy};
use std::sync::Arc;

/// The protocol for cache stampedes, penetration and avalanches.
pub struct CacheUnderLoad;

const INSTANCES: [&str; 8] = ["s1", "s2", "s3", "s4", "s5", "s6", "s7", "s8"];
const SERVERS: [&str; 10] = ["r1", "r2", "r3", "r4", "r5", "r6", "r7", "r8", "r9", "r10"];

/// The classic Zipf exponent of 1, in thousandths.
const ZIPF_EXPONENT: u32 = 1_000;

impl Definition for CacheUnderLoad {
    type Settings = Settings;
    const ID: &'static str = "cache-under-load";
    const FAMILY: Family = Family::Caching;
    const NAME: Text = Text::new("Cache under load", "缓存击穿、穿透、雪崩");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const CUSTOM_FAULTS: &'static [CustomFault] = words::CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] =
        &["database-copes", "one-load", "one-per-process", "no-miss", "servers-cope", "recovers"];
    const NATURAL_LIMITS: &'static [&'static str] = &["absent", "jitter"];

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_checked(settings: &Settings, property: &Property) -> bool {
        let Settings { strategy, cache_limit, .. } = *settings;
        match property.id {
            id if id == property::ONE_LOAD.id => {
                strategy.locks() || (strategy == Strategy::None && settings.has_one_key())
            }
            id if id == property::ONE_PER_PROCESS.id => strategy == Strategy::Singleflight,
            id if id == property::NO_MISS.id => {
                matches!(strategy, Strategy::EarlyRefresh | Strategy::ServeStale) && settings.has_one_key()
            }
            id if id == property::SERVERS_COPE.id => cache_limit > 0,
            // Without a steady load, no reads need follow a failure.
            id if id == property::RECOVERS.id => !settings.is_sandbox,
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

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Client>(topology)
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        operations::narrate(context).or_else(|| narration::narrate(context))
    }

    fn panels(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(context, settings)
    }

    fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, world, settings)
    }

    fn label(message: &trace::Message, _context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        Some(labels::label(message.payload.get()?, settings))
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        let mut measures = measures::measures(run.trace);
        // It tells expiries apart by the TTL, which the user has cut short.
        if run.faults.iter().any(|fault| matches!(fault, Fault::CustomFault { key: operations::EXPIRE, .. })) {
            measures.retain(|measure| measure.id != "loads-per-expiry");
        }
        measures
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
        if values.is_sandbox() {
            return None;
        }

        let mut values = values.clone();
        values.set("requests", Value::Number(requests));
        let settings = Settings::of(&values);
        // Twice the mean leaves room for random arrivals.
        let duration = settings.gap().times(2 * u64::from(requests));
        Some((values, duration + settings.timeout.times(1 + u64::from(settings.retries)) + Span::seconds(60)))
    }
}
