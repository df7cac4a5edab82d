//! # Single-decree Paxos
//!
//! **The problem.** Servers must agree on a single value although they crash and messages are dropped or delayed. Once a
//! value is chosen, no other may ever be.
//!
//! **The idea.** A value is *chosen* when a majority of *acceptors* accepts it under one *proposal number*. In *phase 1* a
//! *proposer* picks an unused number and sends Prepare. Acceptors promise to reject lower numbers, and report the last
//! proposal they accepted. In *phase 2* it sends Accept with the highest-numbered reported value, or its own if there is
//! none. Any two majorities intersect, so phase 1 finds every value that may be chosen.
//!
//! **What can go wrong.** Duelling proposers can preempt each other indefinitely (livelock). Safety holds as long as
//! acceptors persist their state before they respond, so an acceptor that loses its state is worse than one that is down.
//!
//! **Where to read.** [`rules`] has the algorithm as three pure functions; [`acceptor`] and [`proposer`] are the roles;
//! [`properties`] has the invariants.
//!
//! **Sources.** L. Lamport, *Paxos Made Simple*, 2001. · L. Lamport, *The Part-Time Parliament*, 1998. · T. Chandra,
//! R. Griesemer, J. Redstone, *Paxos Made Live*, 2007 (disk corruption). · H. Howard, D. Malkhi, A. Spiegelman,
//! *Flexible Paxos*, 2016 (non-majority quorums).

pub mod acceptor;
mod cards;
mod history;
mod measures;
pub mod message;
mod narration;
mod operations;
mod panels;
pub mod properties;
pub mod proposer;
pub mod rules;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use acceptor::Acceptor;
use faultline_check::{Finished, Measure};
use faultline_components::consensus::parameters::disk;
use faultline_protocol::ShownBy;
use faultline_protocol::prelude::*;
use faultline_sim::trace;
use proposer::Proposer;
use rules::Number;
use settings::{Mistake, Settings};

/// Single-decree Paxos.
pub struct Paxos;

static CUSTOM_FAULTS: &[CustomFault] = &[CustomFault {
    key: "garble",
    name: Text::new("Corrupt the accepted value", "损坏已接受的值"),
    help: Text::new(
        "The disk silently returns a different value from the one written.",
        "磁盘静默损坏：读出的值与写入的不同。",
    ),
    applies: |node, topology| matches!(topology.nodes[node.index()].position, Position::Service(_)),
    arguments: &[],
}];

impl Definition for Paxos {
    type Settings = Settings;
    const ID: &'static str = "paxos";
    const FAMILY: Family = Family::Consensus;
    const NAME: Text = Text::same("Paxos");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const CUSTOM_FAULTS: &'static [CustomFault] = CUSTOM_FAULTS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["a-value-is-chosen"];
    const OPERATIONS: &'static [CustomFault] = &[operations::PROPOSE, operations::TIME_OUT];

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = |number| disk(settings.fsync, settings.slow_disk == number);
        let proposer = |(id, name)| {
            node::<Proposer>(name, Text::new("Proposer", "提议者"), Position::Initiator, fsync(id), &(*settings, id))
        };
        let acceptor = |(index, name)| {
            node::<Acceptor>(name, Text::new("Acceptor", "接受者"), Position::Service(index), fsync(index), settings)
        };
        let nodes = settings.proposers().map(proposer).chain(settings.acceptor_names().map(acceptor)).collect();
        Topology::of(nodes, Distribution::Fixed(settings.latency), settings.latency)
    }

    fn assumptions(_settings: &Settings, _topology: &Topology) -> Assumptions {
        Assumptions::default().excluding(&["garble"])
    }

    /// In a sandbox, nothing has to be chosen, because the user may never propose.
    fn is_checked(settings: &Settings, property: &Property) -> bool {
        !settings.is_sandbox || property.id != properties::property::CHOSEN.id
    }

    fn number(subject: Subject) -> String {
        Number::of(subject).to_string()
    }

    fn shown_by(property: &str) -> ShownBy {
        match property {
            // No single message shows that a value is chosen: only the acceptors' disks do.
            _ if property == properties::property::ONE_VALUE.id => ShownBy::Logs,
            _ if property == properties::property::LINEARIZABLE.id => ShownBy::History,
            _ => ShownBy::Messages,
        }
    }

    fn depends_on_clocks(_settings: &Settings) -> bool {
        false
    }

    fn interchangeable(settings: &Settings) -> Vec<NodeId> {
        // That mistake takes the value from the acceptor with the lowest ID.
        settings.acceptors().filter(|_| settings.mistake != Mistake::AnyValue).collect()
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
        vec![Panel::Logs(panels::logs(context, settings)), Panel::History(history::history(context, settings))]
    }
}
