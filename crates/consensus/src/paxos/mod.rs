//! # Single-decree Paxos
//!
//! **The problem.** Several servers must settle on one value: who leads, what comes next in a log. Anybody may propose one,
//! messages get lost and come late, servers die and return. Once a value is settled, nobody may ever find another.
//!
//! **The idea.** A value is *chosen* when a majority of the *acceptors* has accepted it under one number. Any two majorities have
//! a server in common, so whoever asks a majority hears of every value that may be chosen. A *proposer* therefore asks twice. In
//! *phase 1* it takes a number that nobody has used and asks for promises: "accept nothing below it, and tell me what you have
//! accepted". In *phase 2* it has a value accepted under that number: the reported one with the highest number, and its own only
//! where nobody has reported any.
//!
//! **What can go wrong.** Two proposers can overtake each other again and again, and then nothing is chosen for as long as that
//! lasts. Nothing makes two values chosen, as long as acceptors remember what they said: that is why all of it is on a disk
//! before it is said, and why an acceptor that forgets is worse than one that is dead.
//!
//! **Where to read.** [`rules`], three functions that are the whole idea; then [`acceptor`] and [`proposer`], each with one
//! function for each thing that can happen; [`properties`] for what is promised.
//!
//! **Sources.** L. Lamport, *Paxos Made Simple*, 2001. · L. Lamport, *The Part-Time Parliament*, 1998. · T. Chandra,
//! R. Griesemer, J. Redstone, *Paxos Made Live*, 2007 (disks that lose what was written). · H. Howard, D. Malkhi, A. Spiegelman,
//! *Flexible Paxos*, 2016 (quorums that are no majorities).

pub mod acceptor;
mod cards;
mod history;
mod measures;
pub mod message;
mod narration;
mod panels;
pub mod properties;
pub mod proposer;
pub mod rules;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use acceptor::Acceptor;
use faultline_check::measure::Measure;
use faultline_components::consensus::parameters::disk;
use faultline_protocol::ShownBy;
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{self, Ending, Trace};
use proposer::Proposer;
use rules::Number;
use settings::Settings;

/// The protocol of this folder.
pub struct Paxos;

faultline_protocol::scenarios!(Paxos, "paxos");

static INTERVENTIONS: &[Intervention] = &[Intervention {
    key: "garble",
    name: Text::new("The disk damages the value", "磁盘损坏了已接受的值"),
    help: Text::new(
        "The acceptor reads another value than it has written, and does not notice.",
        "接受者读到的值与写入的不同，而自己毫无察觉。",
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
    const INTERVENTIONS: &'static [Intervention] = INTERVENTIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["a-value-is-chosen"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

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
        let acceptor = |(place, name)| {
            node::<Acceptor>(name, Text::new("Acceptor", "接受者"), Position::Service(place), fsync(place), settings)
        };
        let nodes = settings.proposers().map(proposer).chain(settings.acceptor_names().map(acceptor)).collect();
        Topology::of(nodes, Distribution::Fixed(settings.latency), settings.latency)
    }

    fn number(subject: Subject) -> String {
        Number::of(subject).to_string()
    }

    fn shown_by(property: &str) -> ShownBy {
        match property {
            // No message tells when a value is chosen: only the acceptors' disks together do.
            _ if property == properties::claim::ONE_VALUE.id => ShownBy::Logs,
            _ if property == properties::claim::LINEARIZABLE.id => ShownBy::History,
            _ => ShownBy::Messages,
        }
    }

    fn depends_on_clocks(_settings: &Settings) -> bool {
        false
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn measures(trace: &Trace, _topology: &Topology, _faults: &[Fault], ending: Ending) -> Vec<Measure> {
        measures::measures(trace, ending)
    }

    fn cards(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, settings)
    }

    fn label(message: &trace::Message, _moment: &Moment, _settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?))
    }

    fn panels(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Panel> {
        vec![Panel::Logs(panels::logs(moment, settings)), Panel::History(history::history(moment, settings))]
    }
}
