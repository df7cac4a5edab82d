//! # A search index beside the database
//!
//! **The problem.** A search index is a denormalized replica of the database's rows. It must converge to the database
//! and contain only committed data, but no transaction spans both.
//!
//! **The idea.** The application writes only to the database. An *indexer* reads commits from the binlog (change data
//! capture) and sends whole documents to the index, at least once. Each carries its row's *external version*, and
//! the index rejects stale versions, so duplicates and reordering are harmless. The *primary* shard sequences
//! the writes, and acknowledges one when every *in-sync* copy has it in its *translog*. Searches see it after the next
//! *refresh*.
//!
//! **What can go wrong.** With dual writes, the application can crash in between. Searches lack read-your-writes.
//! A tombstone expires after a minute, and a delayed write then resurrects the document. An isolated primary allows
//! dirty reads.
//!
//! **Where to read.** [`application`] and [`follower`] (the indexer) write; [`index`] is a primary or replica,
//! [`shard`] has its documents and version checks, and [`master`] tracks the in-sync set.
//!
//! **Sources.** Elasticsearch: *Reading and writing documents*, *Delete API*, *The refresh parameter*, *Translog*;
//! `VersionType.java`. · Debezium, *Outbox Event Router*.

pub(crate) mod application;
mod cards;
pub(crate) mod follower;
pub(crate) mod index;
mod labels;
pub(crate) mod master;
mod measures;
pub(crate) mod message;
mod narration;
mod operations;
mod panels;
pub(crate) mod plans;
pub mod properties;
pub(crate) mod settings;
pub(crate) mod shard;
pub(crate) mod tables;
#[cfg(test)]
mod tests;
mod words;

use application::Application;
use faultline_check::{Finished, Measure};
use faultline_protocol::prelude::*;
use faultline_sim::topology::LinkSpec;
use faultline_sim::trace;
use follower::Follower;
use index::Index;
use master::Master;
use plans::Plan;
use properties::property;
use settings::{DATABASE, Settings};
use tables::{Products, Store};

/// The search index protocol.
pub struct SearchIndex;

impl Definition for SearchIndex {
    type Settings = Settings;
    const ID: &'static str = "search-index";
    const FAMILY: Family = Family::Scaling;
    const NAME: Text = Text::new("Syncing a database to Elasticsearch", "数据库同步到 Elasticsearch");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const CUSTOM_FAULTS: &'static [CustomFault] = words::CUSTOM_FAULTS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["bounded-lag"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["gc-deletes"];
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const TIMEOUT_TIMERS: &'static [&'static str] = &["timeout", "replica-timeout"];

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_checked(settings: &Settings, property: &Property) -> bool {
        match property.id {
            id if id == property::STAYS_DELETED.id => settings.plan == Plan::Delete,
            id if id == property::FRESH.id => settings.plan != Plan::Rebuild,
            id if id == property::FINDS.id => settings.is_sandbox || !settings.plan.after_saving().is_empty(),
            id if id == property::NO_DIRTY_READ.id => settings.replicas > 0,
            _ => true,
        }
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(settings.fsync);
        let rows = Products::initial(settings).rows();
        let mut nodes = vec![
            node::<Application>("app", Text::new("Application", "应用"), Position::Initiator, fsync, settings),
            node::<Store>("db", Text::new("Database", "数据库"), Position::Store, fsync, &rows),
        ];
        let mut links = Vec::new();
        if settings.strategy.has_follower() {
            // The indexer's lag is the time that the log takes to reach it.
            let latency = settings.latency_model.around(settings.lag);
            links.push(LinkSpec { from: DATABASE, to: NodeId(nodes.len() as u8), latency });
            nodes.push(node::<Follower>("f", Text::new("Indexer", "同步程序"), Position::Service(1), fsync, settings));
        }
        nodes.push(node::<Index>("es", Text::new("Index", "搜索索引"), Position::Service(2), fsync, settings));
        if settings.replicas > 0 {
            nodes.push(node::<Index>("es2", Text::new("Replica", "副本分片"), Position::Service(3), fsync, settings));
            nodes.push(node::<Master>("m", Text::new("Master", "主节点"), Position::Decider, fsync, settings));
        }
        Topology { links, ..Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency) }
    }

    fn cards(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, settings)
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
        match settings.plan {
            Plan::Burst => &["index-writes", "segments"],
            Plan::Rename => &["commits", "index-writes"],
            _ => &[],
        }
    }

    fn panels(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Panel> {
        let mut all = panels::panels(&context.view(), settings);
        all.push(cards::stale(&context.view(), settings));
        all
    }
}
