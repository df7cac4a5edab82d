//! # Unique ids
//!
//! **The problem.** Rows on many shards need names that nobody else gives, and asking one database for each is slow.
//!
//! **The idea.** Divide the numbers beforehand. Several databases count in *steps*, each from its own offset. A
//! generator reserves a *segment* of a counter and serves it from memory. *Snowflake* divides them by millisecond and
//! by worker, and asks nobody. A *random* id divides nothing, and is long enough for that.
//!
//! **What can go wrong.** Snowflake leans on a wall clock and on a worker number. A clock that goes back costs ids for
//! as long as it is behind; across a restart, which forgets the last millisecond, it gives the same ids again. So do
//! two workers with one number. Its ids are ordered only as well as the clocks agree, and at a low rate nearly all end
//! in twelve zero bits, so that `id mod n` fills one shard. Segments need their database, though not at once, and
//! leave gaps.
//!
//! **Where to read.** [`snowflake`] is the algorithm, by Twitter's rules and by Leaf's; [`generator`] runs it, and
//! [`registry`] numbers Leaf's workers. [`database`] is a counter on disk, from which [`segments`] reserves.
//!
//! **Sources.** Twitter, Snowflake: `IdWorker.scala` and its tests. · Meituan, Leaf: `SnowflakeIDGenImpl`,
//! `SnowflakeZookeeperHolder`, `SegmentIDGenImpl`. · RFC 9562, *Universally Unique IDentifiers*.

mod cards;
mod charting;
pub mod client;
pub mod database;
pub mod generator;
pub mod id;
pub mod message;
mod narration;
mod panels;
pub mod properties;
pub mod random;
pub mod registry;
pub mod segments;
pub mod settings;
pub mod shards;
pub mod snowflake;
#[cfg(test)]
mod tests;
mod words;

use client::Client;
use database::{Counter, Database};
use faultline_check::Measure;
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::BeginsCharting;
use faultline_protocol::{Value, Values};
use faultline_sim::fault::Fault;
use faultline_sim::trace::{self, Ending, Trace};
use generator::Generator;
use properties::claim;
use random::RandomGenerator;
use registry::Registry;
use segments::SegmentGenerator;
use settings::{Format, Settings, Way};

const LATENCY: Span = Span::millis(1);
const FSYNC: Distribution = Distribution::Fixed(Span::micros(500));

/// The protocol of this folder.
pub struct UniqueIds;

faultline_protocol::scenarios!(UniqueIds, "unique_ids");

impl Definition for UniqueIds {
    type Settings = Settings;
    const ID: &'static str = "unique-ids";
    const FAMILY: Family = Family::Scaling;
    const NAME: Text = Text::new("Unique ids", "分布式 ID");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["in-time", "even"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn is_judged(settings: &Settings, property: &Property) -> bool {
        match property.id {
            id if id == claim::ORDERED.id => settings.generator_count() > 1,
            id if id == claim::ROUGHLY_ORDERED.id => settings.way.reads_clock(),
            id if id == claim::EVEN.id => settings.fills_shards(),
            id if id == claim::EXACT.id => settings.format != Format::Integer,
            id if id == claim::DISCREET.id => settings.has_competitor,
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
        for (place, name) in (0..settings.generator_count()).zip(["g1", "g2", "g3", "g4"]) {
            let (title, position) = (Text::new("Generator", "发号器"), Position::Service(1 + place));
            nodes.push(match settings.way {
                Way::Snowflake | Way::Leaf => node::<Generator>(name, title, position, FSYNC, &(*settings, place)),
                Way::Segments => node::<SegmentGenerator>(name, title, position, FSYNC, settings),
                Way::Sequence => database(name, position, Counter::FROM_ONE),
                Way::Steps => database(name, position, Counter::in_steps(place, settings.increment)),
                Way::Random => node::<RandomGenerator>(name, title, position, FSYNC, &()),
            });
        }
        if settings.way == Way::Segments {
            nodes.push(database("db", Position::Store, Counter::FROM_ONE));
        }
        if settings.way == Way::Leaf {
            nodes.push(node::<Registry>("zk", Text::new("Registry", "注册中心"), Position::Store, FSYNC, &()));
        }
        Topology::of(nodes, Distribution::Fixed(LATENCY), LATENCY)
    }

    fn cards(moment: &Moment, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, world, settings)
    }

    fn label(message: &trace::Message, _moment: &Moment, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, settings))
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn panels(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(moment, settings)
    }

    fn measures(trace: &Trace, topology: &Topology, _faults: &[Fault], _ending: Ending) -> Vec<Measure> {
        charting::measures(trace, topology)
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

    /// Evenly spaced requests are a script.
    fn under_load(values: &Values, requests: u32) -> Option<(Values, Span)> {
        let mut values = values.clone();
        values.set("requests", Value::Number(requests));
        let settings = Settings::of(&values);
        let is_load = settings.is_poisson && (Span::micros(1)..=Span::millis(100)).contains(&settings.every);
        // Far more than chance adds to the planned time.
        let lasting = settings.planned().times(2) + settings.every.times(100) + settings.timeout;
        is_load.then_some((values, lasting))
    }
}
