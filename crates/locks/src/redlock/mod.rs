//! # RedLock
//!
//! **The problem.** One Redis is one point of failure, and a replica does not help: the lock is acknowledged before the replica
//! has it. Can several that know nothing of each other hold one lock?
//!
//! **The idea.** A client asks all N masters at once for the lock, `SET lock token NX PX lease`, each with a time-out of some
//! milliseconds. It has the lock if *more than half* granted it, and if the lease, less the time that asking took and less an
//! allowance for clocks that run unequally (1 % and 2 ms), has something left: for that long the lock is *valid*. If not, it
//! unlocks *all* masters, also those that did not answer, and tries again after a *random* time, so that clients which split
//! the masters among them do not split them again. Two majorities have a master in common, and that grants one only.
//!
//! **What can go wrong.** Everything rests on time. A master whose clock jumps forward lets go early; one that restarts
//! without its file, or with one that lacks the last second, has forgotten what it granted. Either can be the master that two
//! majorities have in common. A restart can wait until all it may have forgotten is over (*delayed restart*). Nothing helps
//! against a pause between the check and the write; that takes a fencing token, and RedLock has none: its tokens are random,
//! and no master counts for the others.
//!
//! **Where to read.** [`recipe`] is how a client takes and releases the lock, [`round`] how the masters' answers are counted.
//! What all clients do is [`locking::client`], the server is [`parts::redis`](faultline_components::redis). With
//! `fencing=on` tokens come from [`locking::counter`], a node beside the masters.
//!
//! **Sources.** Redis documentation, *Distributed Locks with Redis*. · redlock-rb, `lib/redlock/client.rb`. · Redisson,
//! `RedissonRedLock` (2.2.17 to 2.2.24 only counted the grants). · M. Kleppmann, *How to do distributed locking*, 2016; S. Sanfilippo, *Is Redlock
//! safe?*, 2016.

mod cards;
mod narration;
pub mod recipe;
pub mod round;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use faultline_check::Measure;
use faultline_components::locking::queue;
use faultline_components::locking::redis_key;
use faultline_components::locking::topology::{position, topology};
use faultline_components::locking::{self, Held, Hold, PROPERTIES, Probe, measures, parameters};
use faultline_components::redis::message::Message as Redis;
use faultline_components::redis::server::{Server, Setup};
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::sorted::{SortedMap, sort_by_key};
use faultline_sim::topology::LinkSpec;
use faultline_sim::trace::{Ending, Message as Sent, Trace};
use recipe::{Majority, Message};
use settings::{MASTERS_MAX, Settings};
use std::cmp::Reverse;

/// The protocol of this folder.
pub struct RedLock;

faultline_protocol::scenarios!(RedLock, "redlock");

static PROPERTY_LIST: [Property; PROPERTIES] = locking::properties::<RedLock>();

const MASTER_NAMES: [&str; MASTERS_MAX as usize] = ["m1", "m2", "m3", "m4", "m5", "m6", "m7"];

static INTERVENTIONS: &[Intervention] = &[parameters::HANG];

impl Definition for RedLock {
    type Settings = Settings;
    const ID: &'static str = "redlock";
    const FAMILY: Family = Family::Locks;
    const NAME: Text = Text::new("RedLock", "RedLock");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const INTERVENTIONS: &'static [Intervention] = INTERVENTIONS;
    const PROPERTIES: &'static [Property] = &PROPERTY_LIST;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["every-client-is-served", "freed-after-a-crash"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["lease"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let clients: Vec<NodeId> = (0..settings.clients).map(NodeId).collect();
        let (persistence, restart_delay) = (settings.persistence, settings.restart_delay());
        let setup = Setup { persistence, master: None, clients: clients.clone(), restart_delay };
        let master = |(place, name)| {
            let title = Text::same("Redis");
            node::<Server<Message>>(name, title, position(place), Distribution::Fixed(settings.fsync), &setup)
        };
        let masters = (0..settings.masters).zip(MASTER_NAMES).map(master).collect();
        let far = Distribution::Fixed(settings.latency + settings.latency);
        let pairs = clients.iter().flat_map(|client| settings.masters().map(|master| (*client, master)));
        let apart = pairs.filter(|(client, master)| !settings.is_near(*client, *master));
        let both_ways = apart.flat_map(|(client, master)| [(client, master), (master, client)]);
        let links = both_ways.map(|(from, to)| LinkSpec { from, to, latency: far }).collect();
        let near = topology::<Majority>(settings, settings.clients, masters, settings.latency, settings.fsync);
        Topology { links, ..near }
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn cards(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, settings)
    }

    fn label(message: &Sent, moment: &Moment, _settings: &Settings) -> Option<MessageLabel> {
        locking::labels::label::<Majority>(message, moment, locking::redis_cards::label)
    }

    fn witnessed(view: &View) -> Vec<(NodeId, Condition)> {
        queue::witnessed::<RedLock>(view)
    }

    fn measures(trace: &Trace, _topology: &Topology, _faults: &[Fault], ending: Ending) -> Vec<Measure> {
        measures::measures::<RedLock>(trace, ending)
    }

    fn panels(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Panel> {
        vec![queue::panel::<RedLock>(moment, Some(settings.lease))]
    }
}

/// The masters, each with what it says of the lock; nothing while it is down or stays out.
fn masters(view: &View) -> impl Iterator<Item = (NodeId, Option<Option<Held>>)> {
    view.nodes().filter_map(|node| {
        let (server, _) = view.node::<Server<Message>>(node)?;
        let answers = server.filter(|server| !server.stays_out());
        Some((node, answers.map(|server| redis_key::held(server, view, node))))
    })
}

fn quorum(masters: usize) -> usize {
    masters / 2 + 1
}

impl Probe for RedLock {
    type Recipe = Majority;

    /// Whoever more than half of the masters have granted it, and until fewer will have.
    fn held(view: &View) -> Option<Held> {
        let said: Vec<Option<Option<Held>>> = masters(view).map(|(_, said)| said).collect();
        let quorum = quorum(said.len());
        let mut grants: SortedMap<Hold, Vec<Span>> = SortedMap::new();
        for held in said.iter().copied().flatten().flatten() {
            let left = held.left.unwrap_or_default();
            match grants.get_mut(&held.hold) {
                Some(lefts) => lefts.push(left),
                None => drop(grants.insert(held.hold, vec![left])),
            }
        }
        let (hold, mut lefts) = grants.into_iter().find(|(_, lefts)| lefts.len() >= quorum)?;
        sort_by_key(&mut lefts, |left| Reverse(*left));
        Some(Held { hold, left: Some(lefts[quorum - 1]) })
    }

    /// Nobody can be granted the lock while so many masters are silent.
    fn is_down(view: &View) -> bool {
        let said: Vec<bool> = masters(view).map(|(_, said)| said.is_some()).collect();
        said.iter().filter(|answers| **answers).count() < quorum(said.len())
    }

    fn lease_end(message: &Redis, at: Instant, _running_since: Instant) -> Option<Instant> {
        redis_key::lease_end(message, at)
    }

    fn grants(view: &View) -> Vec<ServerGrant> {
        queue::grants(view, masters(view))
    }
}
