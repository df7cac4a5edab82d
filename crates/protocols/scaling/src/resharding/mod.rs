//! # Sharding and online resharding
//!
//! **The problem.** The shard key determines each row's shard. When the shard count changes, some rows must migrate
//! while clients keep writing.
//!
//! **The idea.** *Placement* decides how many rows move: most with modulo, only the new shard's share with consistent
//! hashing or slots. The *strategy* decides whether they arrive intact. Backfill in batches and replay the old shard's
//! binlog (change data capture). Then block writes, catch up, and cut over. Each routing table has an
//! *epoch*, and a shard rejects rows that it does not own. Redis `MIGRATE` needs no log: keys move one
//! by one, and the source returns `ASK` for those that have left.
//!
//! **What can go wrong.** Dual writes race with the backfill and with each other: updates are lost and deleted rows
//! are resurrected. With any strategy, a query without the shard key is a scatter-gather.
//!
//! **Where to read.** [`placement`] maps rows to shards; [`mover`] is the migrator; [`shard`] checks ownership;
//! [`slots`] has the Redis Cluster rules; [`queries`] has cross-shard queries.
//!
//! **Sources.** Vitess, *VReplication* and *Reshard*. · *Redis cluster specification*. · Karger and others,
//! *Consistent Hashing and Random Trees*, 1997.

mod cards;
pub mod client;
pub mod comparison;
pub(crate) mod crc16;
mod labels;
mod map;
mod measures;
pub(crate) mod message;
pub(crate) mod mover;
mod narration;
mod operations;
mod panels;
pub(crate) mod placement;
pub mod properties;
pub(crate) mod queries;
pub(crate) mod settings;
pub(crate) mod shard;
pub(crate) mod slots;
pub(crate) mod store;
#[cfg(test)]
mod tests;
mod words;

use client::Client;
use faultline_check::{Finished, Measure};
use faultline_protocol::prelude::*;
use faultline_sim::trace;
use mover::Mover;
use placement::Layout;
use properties::property;
use queries::Analyst;
use settings::{Settings, Work};
use shard::Shard;
use std::sync::Arc;

/// The resharding protocol.
pub struct Resharding;

/// A running shard's layout, which saves placing every row again.
fn layout(view: &View, settings: &Settings) -> Arc<Layout> {
    map::layout_in(view).unwrap_or_else(|| Arc::new(Layout::of(*settings)))
}

impl Definition for Resharding {
    type Settings = Settings;
    const ID: &'static str = "resharding";
    const FAMILY: Family = Family::Scaling;
    const NAME: Text = Text::new("Sharding and resharding", "分库分表与扩容");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["short-wait"];
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_checked(settings: &Settings, property: &Property) -> bool {
        match property.id {
            id if id == property::ROWS_INTACT.id => true,
            id if id == property::UNIQUE_IDS.id => settings.work == Work::Insert,
            _ => settings.writers() > 0,
        }
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let layout = Arc::new(Layout::of(*settings));
        let fsync = Distribution::Fixed(settings.fsync);
        let application = || Text::new("App", "应用");
        let mut nodes = Vec::new();
        let clients = [("c1", Position::Initiator), ("c2", Position::Service(u8::MAX))];
        for (index, (name, position)) in (0..settings.writers()).zip(clients) {
            nodes.push(node::<Client>(name, application(), position, fsync, &(layout.clone(), index)));
        }
        if settings.is_query() {
            nodes.push(node::<Analyst>("c1", application(), Position::Initiator, fsync, &layout));
        }
        if settings.added > 0 {
            nodes.push(node::<Mover>("m", Text::new("Migrator", "迁移程序"), Position::Decider, fsync, &layout));
        }
        for (index, name) in (0..settings.all_shards()).zip(words::SHARDS) {
            let title = if index < settings.shards {
                Text::new("Shard", "分片")
            } else {
                Text::new("New shard", "新分片")
            };
            nodes.push(node::<Shard>(name, title, Position::Service(index + 1), fsync, &(layout.clone(), index)));
        }
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Client>(topology)
    }

    fn depends_on_clocks(_settings: &Settings) -> bool {
        false
    }

    fn cards(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Card> {
        let view = context.view();
        cards::cards(&view, &layout(&view, settings))
    }

    fn label(message: &trace::Message, context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        Some(labels::label(message.payload.get()?, context, settings))
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures::measures(run)
    }

    fn answering(settings: &Settings) -> &'static [&'static str] {
        match settings.work {
            Work::Nothing => &["share-moved", "share-expected", "rows-moved"],
            Work::List | Work::Page => &["shards-asked", "rows-sent"],
            Work::Count if settings.tables > 1 => &["tables-used", "tables-empty"],
            Work::Count => &["fullest-shard"],
            Work::Insert | Work::TwoKeys => &["shards-asked"],
            _ => &["writes-stopped", "longest-wait", "redirections"],
        }
    }

    fn published(settings: &Settings) -> Option<Measure> {
        measures::expected_share(settings)
    }

    fn panels(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Panel> {
        let view = context.view();
        vec![panels::panel(&view, &layout(&view, settings))]
    }
}
