//! # Replicas that merge
//!
//! **The problem.** Two phones without a network, one shopping list. Nobody may be refused, nothing may be lost, and all
//! copies must end equal.
//!
//! **The idea.** Each replica saves its user's updates alone, and later sends its whole state to the others. They *merge* it
//! into their own by a function that is commutative, associative and idempotent, and every update only grows the state. So
//! replicas that have heard of the same updates have the same state, in whatever order and however often messages came. Such a
//! type is a *conflict-free replicated data type*, a CRDT.
//!
//! **What can go wrong.** Equal is not right. Last write wins obeys the three laws, and drops saved updates. A counter obeys
//! them, and sells the last item twice. A sum is not idempotent, a plain union forgets removes, and a replica that numbers its
//! updates from 1 again is not believed. And "eventually" names no time: it takes messages that arrive.
//!
//! **Where to read.** [`state`] has the types and their merges; [`replica`] saves and spreads them; [`history`] is what really
//! happened, by which [`properties`] judges.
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

use faultline_check::Measure;
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{self, Ending, Trace};
use replica::Replica;
use settings::{NAMES, Settings};

/// The protocol of this folder.
pub struct MergingReplicas;

faultline_protocol::scenarios!(MergingReplicas, "merging_replicas");

impl Definition for MergingReplicas {
    type Settings = Settings;
    const ID: &'static str = "merging-replicas";
    const FAMILY: Family = Family::Replication;
    const NAME: Text = Text::new("Replicas that merge (CRDT)", "最终一致与 CRDT");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const INTERVENTIONS: &'static [Intervention] = words::INTERVENTIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_judged(settings: &Settings, property: &Property) -> bool {
        properties::concerns(property, settings.object())
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let (title, fsync) = (settings.object().title(), Distribution::Fixed(settings.fsync));
        let replica = |(number, name)| node::<Replica>(name, title.clone(), Position::Service(number), fsync, settings);
        let nodes = (1..=settings.replicas).zip(NAMES).map(replica).collect();
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn measures(trace: &Trace, topology: &Topology, _faults: &[Fault], ending: Ending) -> Vec<Measure> {
        measures::measures(trace, topology, ending)
    }

    fn cards(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, settings)
    }

    fn label(message: &trace::Message, _moment: &Moment, _settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?))
    }

    fn panels(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(&moment.view(), settings)
    }
}
