//! # RedLock
//!
//! **The problem.** One Redis is a single point of failure, and asynchronous replication can lose a lock in a failover.
//! RedLock uses several independent instances (masters) instead.
//!
//! **The idea.** A client sends `SET lock owner NX PX lease` to all N instances in parallel, with a timeout of a few
//! milliseconds. It holds the lock if a *majority* granted it and the *validity time* is positive: the TTL minus the
//! elapsed time and a clock drift allowance (1 % + 2 ms). Otherwise it unlocks *all* instances, including those that
//! did not respond, and retries after a *random* delay to avoid another split vote. Any two majorities overlap, and an
//! instance grants the lock to one client at a time.
//!
//! **What can go wrong.** Safety depends on timing. An instance whose clock jumps forward expires the lock early; one
//! that restarts without a durable AOF loses it. Either can be the only instance in the overlap. A *delayed restart*
//! waits until any lost lock has expired. A pause between the validity check and the write needs a fencing token, which
//! RedLock lacks: its owner IDs are random, and the instances share no counter.
//!
//! **Where to read.** [`recipe`] acquires and releases the lock; [`round`] counts the responses. The shared client is
//! [`locking::client`], and the server is [`components::redis`](faultline_components::redis). With `fencing=on`, tokens come
//! from a separate node, [`locking::counter`].
//!
//! **Sources.** Redis documentation, *Distributed Locks with Redis*. · redlock-rb, `lib/redlock/client.rb`. · Redisson,
//! `RedissonRedLock` (2.2.17 to 2.2.24 only counted the grants). · M. Kleppmann, *How to do distributed locking*, 2016;
//! S. Sanfilippo, *Is Redlock safe?*, 2016.

mod cards;
mod narration;
pub mod recipe;
pub mod round;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use crate::components::locking::queue;
use crate::components::locking::redis_key;
use crate::components::locking::topology::{position, topology};
use crate::components::locking::{self, Held, Hold, PROPERTIES, Probe, measures, parameters};
use faultline_check::{Finished, Measure};
use faultline_components::redis::message::Message as Redis;
use faultline_components::redis::server::{Server, Setup};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, sort_by_key};
use faultline_sim::topology::LinkSpec;
use faultline_sim::trace::Message as Sent;
use recipe::{Majority, Message};
use settings::{MASTERS_MAX, Settings};
use std::cmp::Reverse;

/// A lock on a majority of independent Redis instances.
pub struct RedLock;

static PROPERTY_LIST: [Property; PROPERTIES] = locking::properties::<RedLock>();

const INSTANCE_IDS: [&str; MASTERS_MAX as usize] = ["m1", "m2", "m3", "m4", "m5", "m6", "m7"];

static CUSTOM_FAULTS: &[CustomFault] = &[parameters::HANG];

impl Definition for RedLock {
    type Settings = Settings;
    const ID: &'static str = "redlock";
    const FAMILY: Family = Family::Locks;
    const NAME: Text = Text::new("RedLock", "RedLock");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const CUSTOM_FAULTS: &'static [CustomFault] = CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = locking::operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = &PROPERTY_LIST;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["every-client-is-served", "freed-after-a-crash"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["lease"];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["no-reply", "lease-end"];

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    /// In a sandbox, the user decides whether a holder ever releases the lock.
    fn is_checked(settings: &Settings, property: &Property) -> bool {
        !settings.is_sandbox || property.id != locking::property::SERVED.id
    }

    fn topology(settings: &Settings) -> Topology {
        let clients: Vec<NodeId> = (0..settings.clients).map(NodeId).collect();
        let persistence = settings.persistence;
        let restart_delay = settings.restart_delay();
        let setup = Setup { persistence, master: None, clients: clients.clone(), restart_delay };
        let master = |(index, name)| {
            let title = Text::same("Redis");
            node::<Server<Message>>(name, title, position(index), Distribution::Fixed(settings.fsync), &setup)
        };
        let masters = (0..settings.masters).zip(INSTANCE_IDS).map(master).collect();
        let far = Distribution::Fixed(settings.latency + settings.latency);
        let pairs = clients.iter().flat_map(|client| settings.masters().map(|master| (*client, master)));
        let apart = pairs.filter(|(client, master)| !settings.is_near(*client, *master));
        let both_directions = apart.flat_map(|(client, master)| [(client, master), (master, client)]);
        let links = both_directions.map(|(from, to)| LinkSpec { from, to, latency: far }).collect();
        let near = topology::<Majority>(settings, settings.clients, masters, settings.latency, settings.fsync);
        Topology { links, ..near }
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn cards(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, settings)
    }

    fn label(message: &Sent, context: &EventContext, _settings: &Settings) -> Option<MessageLabel> {
        locking::labels::label::<Majority>(message, context, locking::redis_cards::label)
    }

    fn witnessed(view: &View) -> Vec<(NodeId, Condition)> {
        queue::witnessed::<RedLock>(view)
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures::measures::<RedLock>(run)
    }

    fn panels(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Panel> {
        vec![queue::panel::<RedLock>(context, Some(settings.lease))]
    }
}

/// Each instance's view of the lock; `None` while it is down or in its restart delay.
fn instances(view: &View) -> impl Iterator<Item = (NodeId, Option<Option<Held>>)> {
    view.nodes().filter_map(|node| {
        let (server, _) = view.node::<Server<Message>>(node)?;
        let serving = server.filter(|server| !server.stays_out());
        Some((node, serving.map(|server| redis_key::held(server, view, node))))
    })
}

fn quorum(masters: usize) -> usize {
    masters / 2 + 1
}

impl Probe for RedLock {
    type Recipe = Majority;

    /// The hold that has a majority, and the time until it loses it.
    fn held(view: &View) -> Option<Held> {
        let states: Vec<Option<Option<Held>>> = instances(view).map(|(_, state)| state).collect();
        let quorum = quorum(states.len());
        let mut grants: SortedMap<Hold, Vec<Span>> = SortedMap::new();
        for held in states.iter().copied().flatten().flatten() {
            let left = held.left.unwrap_or_default();
            match grants.get_mut(&held.hold) {
                Some(ttls) => ttls.push(left),
                None => drop(grants.insert(held.hold, vec![left])),
            }
        }
        let (hold, mut ttls) = grants.into_iter().find(|(_, ttls)| ttls.len() >= quorum)?;
        sort_by_key(&mut ttls, |left| Reverse(*left));
        Some(Held { hold, left: Some(ttls[quorum - 1]) })
    }

    /// The lock is unavailable while fewer than a majority are serving.
    fn is_down(view: &View) -> bool {
        let states: Vec<bool> = instances(view).map(|(_, state)| state.is_some()).collect();
        states.iter().filter(|serving| **serving).count() < quorum(states.len())
    }

    fn lease_end(message: &Redis, at: Instant, _running_since: Instant) -> Option<Instant> {
        redis_key::lease_end(message, at)
    }

    fn grants(view: &View) -> Vec<ServerGrant> {
        queue::grants(view, instances(view))
    }
}
