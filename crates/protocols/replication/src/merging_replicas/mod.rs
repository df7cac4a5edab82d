//! # Conflict-free replicated data types (CRDTs)
//!
//! **The problem.** Offline replicas must accept every write, lose no update, and converge.
//!
//! **The idea.** Each replica applies updates locally and later sends its full state to its peers. The *merge* is
//! commutative, associative and idempotent, and updates are monotonic. Replicas that have received the same updates
//! therefore have the same state, despite reordering and duplication: *strong eventual consistency*.
//!
//! **What can go wrong.** Convergence is not correctness: last write wins loses updates, and a counter oversells. A sum
//! is not idempotent, a plain union resurrects removed items, and a reused replica ID loses new adds. During a
//! partition, convergence has no time bound.
//!
//! **Where to read.** [`state`] has the types and their merges; [`replica`] persists and replicates them; [`history`]
//! is the causal history that [`properties`] checks them against.
//!
//! **Sources.** Shapiro, Preguiça, Baquero, Zawirski, *A comprehensive study of Convergent and Commutative Replicated Data
//! Types* (2011). · Bieniusa et al., *An optimized conflict-free replicated set* (2012). · Balegas et al., *Extending Eventually
//! Consistent Cloud Databases for Enforcing Numeric Invariants* (2015). · Demers et al., *Epidemic Algorithms for Replicated
//! Database Maintenance* (1987). · Basho, riak_dt.

mod cards;
pub mod history;
mod measures;
pub mod message;
mod narration;
mod panels;
pub mod plans;
pub mod properties;
pub mod replica;
pub mod settings;
pub mod state;
#[cfg(test)]
mod tests;
pub mod value;
mod words;

use faultline_check::{Finished, Measure};
use faultline_protocol::prelude::*;
use faultline_sim::trace;
use replica::Replica;
use settings::{NAMES, Settings};

/// Replicas that converge by merging CRDTs.
pub struct MergingReplicas;

impl Definition for MergingReplicas {
    type Settings = Settings;
    const ID: &'static str = "merging-replicas";
    const FAMILY: Family = Family::Replication;
    const NAME: Text = Text::new("CRDTs (mergeable replicas)", "最终一致与 CRDT");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const CUSTOM_FAULTS: &'static [CustomFault] = words::CUSTOM_FAULTS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_checked(settings: &Settings, property: &Property) -> bool {
        properties::concerns(property, settings.object())
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let title = settings.object().title();
        let fsync = Distribution::Fixed(settings.fsync);
        let replica = |(number, name)| node::<Replica>(name, title.clone(), Position::Service(number), fsync, settings);
        let nodes = (1..=settings.replicas).zip(NAMES).map(replica).collect();
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn assumptions(_settings: &Settings, _topology: &Topology) -> Assumptions {
        Assumptions::default().excluding(&["reinstall"])
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures::measures(run)
    }

    fn cards(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, settings)
    }

    fn label(message: &trace::Message, _context: &EventContext, _settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?))
    }

    fn panels(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(&context.view(), settings)
    }
}
