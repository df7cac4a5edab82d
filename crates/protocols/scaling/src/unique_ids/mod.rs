//! # Unique IDs
//!
//! Sharded rows need globally unique IDs without a round trip to one database for each. Several databases can
//! auto-increment in *steps* from different offsets. A generator can reserve a *segment* of a counter and serve it from
//! memory. *Snowflake* partitions the ID space by timestamp and worker ID. *Random* UUIDs rely on their length.
//!
//! **Failure modes.** Clock rollback makes Snowflake unavailable until the clock catches up; across a restart, which loses
//! the last timestamp, it causes duplicates. So does a shared worker ID. IDs are ordered only within the clock skew, and at
//! low rates nearly all have sequence 0, so `id mod n` fills one shard. Segments depend on their database and leave gaps.
//!
//! **Modules.** [`snowflake`] is the algorithm, in Twitter's and Leaf's variants; [`generator`] runs it, and [`registry`]
//! assigns Leaf's worker IDs. [`database`] is a durable counter, from which [`segments`] reserves.
//!
//! **Sources.** Twitter, Snowflake: `IdWorker.scala` and its tests. · Meituan, Leaf: `SnowflakeIDGenImpl`,
//! `SnowflakeZookeeperHolder`, `SegmentIDGenImpl`. · RFC 9562, *Universally Unique IDentifiers*.

mod cards;
mod charting;
pub mod client;
pub(crate) mod database;
pub(crate) mod generator;
pub mod id;
pub(crate) mod message;
mod narration;
mod operations;
mod panels;
pub mod properties;
pub(crate) mod random;
pub(crate) mod registry;
pub(crate) mod segments;
pub(crate) mod settings;
pub(crate) mod shards;
pub(crate) mod snowflake;
#[cfg(test)]
mod tests;
mod words;

use client::Client;
use database::{Counter, Database};
use faultline_check::{Finished, Measure};
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::BeginsCharting;
use faultline_protocol::{Value, Values};
use faultline_sim::trace;
use generator::Generator;
use properties::property;
use random::RandomGenerator;
use registry::Registry;
use segments::SegmentGenerator;
use settings::{Format, Settings, Strategy};

const LATENCY: Span = Span::millis(1);
const FSYNC: Distribution = Distribution::Fixed(Span::micros(500));

/// The unique ID protocol.
pub struct UniqueIds;

impl Definition for UniqueIds {
    type Settings = Settings;
    const ID: &'static str = "unique-ids";
    const VERSION: u16 = 2;
    const FAMILY: Family = Family::Scaling;
    const NAME: Text = Text::new("Unique IDs", "分布式 ID");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["in-time", "even"];
    const NATURAL_LIMITS: &'static [&'static str] = &["per-millisecond"];
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;

    fn is_checked(settings: &Settings, property: &Property) -> bool {
        match property.id {
            id if id == property::ORDERED.id => settings.generator_count() > 1,
            id if id == property::ROUGHLY_ORDERED.id => settings.strategy.reads_clock(),
            id if id == property::EVEN.id => settings.fills_shards(),
            id if id == property::EXACT.id => settings.format != Format::Integer,
            id if id == property::DISCREET.id => settings.has_competitor && !settings.is_sandbox,
            _ => true,
        }
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let database = |name, position, counter| {
            node::<Database>(name, Text::new("Database", "数据库"), position, FSYNC, &counter)
        };
        let mut nodes = vec![node::<Client>("c", Text::new("Client", "客户端"), Position::Initiator, FSYNC, settings)];
        for (index, name) in (0..settings.generator_count()).zip(["g1", "g2", "g3", "g4"]) {
            let title = Text::new("Generator", "发号器");
            let position = Position::Service(1 + index);
            nodes.push(match settings.strategy {
                Strategy::Snowflake | Strategy::Leaf => {
                    node::<Generator>(name, title, position, FSYNC, &(*settings, index))
                }
                Strategy::Segments => node::<SegmentGenerator>(name, title, position, FSYNC, settings),
                Strategy::Sequence => database(name, position, Counter::FROM_ONE),
                Strategy::Steps => database(name, position, Counter::in_steps(index, settings.increment)),
                Strategy::Random => node::<RandomGenerator>(name, title, position, FSYNC, &()),
            });
        }
        if settings.strategy == Strategy::Segments {
            nodes.push(database("db", Position::Store, Counter::FROM_ONE));
        }
        if settings.strategy == Strategy::Leaf {
            nodes.push(node::<Registry>("zk", Text::new("Registry", "注册中心"), Position::Store, FSYNC, &()));
        }
        Topology::of(nodes, Distribution::Fixed(LATENCY), LATENCY)
    }

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Client>(topology)
    }

    fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, world, settings)
    }

    fn label(message: &trace::Message, _context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, settings))
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn panels(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(context, settings)
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        charting::measures(run.trace, run.topology)
    }

    fn answering(settings: &Settings) -> &'static [&'static str] {
        if settings.fills_shards() { &[charting::FULLEST, charting::FULLEST_EXPECTED] } else { &[] }
    }

    fn published(settings: &Settings) -> Option<Measure> {
        charting::expected(settings)
    }

    fn charting() -> Option<BeginsCharting> {
        Some(charting::charting)
    }

    /// Only Poisson arrivals can run as a load test; evenly spaced requests are a scripted scenario.
    fn under_load(values: &Values, requests: u32) -> Option<(Values, Span)> {
        let mut values = values.clone();
        values.set("requests", Value::Number(requests));
        let settings = Settings::of(&values);
        let is_load = settings.is_poisson && (Span::micros(1)..=Span::millis(100)).contains(&settings.every);
        // A generous margin for the variance of random arrivals.
        let time_limit = settings.planned().times(2) + settings.every.times(100) + settings.timeout;
        (is_load && !settings.is_sandbox).then_some((values, time_limit))
    }
}
