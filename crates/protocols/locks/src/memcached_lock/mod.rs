//! # The memcached lock
//!
//! **The problem.** Mutual exclusion among processes on several machines that share a memcached.
//!
//! **The idea.** `add` stores a key only if it does not exist: the client that gets STORED holds the lock, and the
//! others poll. A *TTL* frees a crashed holder's lock. An *owner ID* keeps a stale holder from deleting its successor's
//! lock: it reads the owner and CAS value with `gets`, then removes only that version (`cas`, or the meta command
//! `md`).
//!
//! **What can go wrong.** The lease expires during the work, or up to a second early, because the clock has one-second
//! resolution. The key is evicted, or lost in a restart. Clients that disagree on which servers are alive acquire the
//! same lock on different servers.
//!
//! **Where to read.** [`recipe`] acquires and releases the lock; [`servers`] selects a server. The shared client is
//! [`locking::client`], and the server is [`components::memcached`](faultline_components::memcached). With `fencing=on`,
//! tokens come from [`locking::counter`].
//!
//! **Sources.** memcached's `doc/protocol.txt`. · twemproxy's README (ejecting servers). · M. Kleppmann, *How to do
//! distributed locking*, 2016.

mod cards;
mod narration;
pub mod recipe;
pub mod servers;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use crate::components::locking::queue;
use crate::components::locking::topology::{position, topology};
use crate::components::locking::{self, Held, Hold, PROPERTIES, Probe, measures, parameters};
use faultline_check::{Finished, Measure};
use faultline_components::memcached::Command;
use faultline_components::memcached::message::Message as Memcached;
use faultline_components::memcached::server::{Server, Setup};
use faultline_protocol::prelude::*;
use faultline_sim::trace::Message as Sent;
use recipe::{AddState, Message};
use settings::{LOCK, SERVERS_MAX, Settings};

/// The memcached lock protocol.
pub struct MemcachedLock;

static PROPERTY_LIST: [Property; PROPERTIES] = locking::properties::<MemcachedLock>();

const SERVER_NAMES: [&str; SERVERS_MAX as usize] = ["m1", "m2", "m3"];
/// A server's capacity; only the lock is stored.
const ITEMS_MAX: u32 = 16;

static CUSTOM_FAULTS: &[CustomFault] = &[
    parameters::HANG,
    CustomFault {
        key: "evict",
        name: Text::new("The lock is evicted", "内存不足，淘汰了这把锁"),
        help: Text::new(
            "Under memory pressure, memcached evicts the least recently used item, here the lock, without \
             notifying its holder.",
            "内存不足，memcached 按 LRU 淘汰了这把锁，且不通知持有者。",
        ),
        applies: |node, topology| topology.name(node).starts_with('m'),
        arguments: &[],
    },
];

impl Definition for MemcachedLock {
    type Settings = Settings;
    const ID: &'static str = "memcached-lock";
    const FAMILY: Family = Family::Locks;
    const NAME: Text = Text::new("memcached lock", "memcached 分布式锁");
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

    fn topology(settings: &Settings) -> Topology {
        let setup = Setup { items_max: ITEMS_MAX, evictable: LOCK.into() };
        let server = |(index, name)| {
            let title = Text::same("memcached");
            node::<Server<Message>>(name, title, position(index), Distribution::Fixed(settings.fsync), &setup)
        };
        let servers = (0..settings.servers).zip(SERVER_NAMES).map(server).collect();
        topology::<AddState>(settings, settings.clients, servers, settings.latency, settings.fsync)
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn cards(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, settings)
    }

    fn label(message: &Sent, context: &EventContext, _settings: &Settings) -> Option<MessageLabel> {
        locking::labels::label::<AddState>(message, context, cards::label)
    }

    fn witnessed(view: &View) -> Vec<(NodeId, Condition)> {
        queue::witnessed::<MemcachedLock>(view)
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures::measures::<MemcachedLock>(run)
    }

    fn panels(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Panel> {
        vec![queue::panel::<MemcachedLock>(context, settings.lease())]
    }
}

/// Each server's lock state, or `None` while it is down.
fn servers(view: &View) -> impl Iterator<Item = (NodeId, Option<Option<Held>>)> {
    view.nodes().filter_map(|node| {
        let (server, _) = view.node::<Server<Message>>(node)?;
        Some((node, server.map(|server| held_at(server, view, node))))
    })
}

fn held_at(server: &Server<Message>, view: &View, node: NodeId) -> Option<Held> {
    let now = faultline_components::timing::clock(view, node).monotonic(view.step.at);
    let hold = Hold::of_token(server.memory().peek(LOCK, now)?)?;
    Some(Held { hold, left: server.memory().left(LOCK, now) })
}

impl Probe for MemcachedLock {
    type Recipe = AddState;

    /// The first grant, if several servers have one. None is authoritative.
    fn held(view: &View) -> Option<Held> {
        servers(view).find_map(|(_, held)| held?)
    }

    fn granted(view: &View) -> Vec<Hold> {
        servers(view).filter_map(|(_, held)| Some(held??.hold)).collect()
    }

    fn is_down(view: &View) -> bool {
        servers(view).all(|(_, held)| held.is_none())
    }

    /// Leases end on a tick of the server's clock, which counts whole seconds since startup.
    fn lease_end(message: &Memcached, at: Instant, running_since: Instant) -> Option<Instant> {
        match message {
            Memcached::Request { command: Command::Add { expires, .. }, .. } => {
                let ticks = at.since(running_since).as_micros() / Span::seconds(1).as_micros();
                let expires = u64::try_from(*expires).ok().filter(|expires| *expires > 0)?;
                Some(running_since + Span::seconds(ticks + expires))
            }
            _ => None,
        }
    }

    /// Empty for a single server, whose grant is the lock itself.
    fn grants(view: &View) -> Vec<ServerGrant> {
        let grants = queue::grants(view, servers(view));
        if grants.len() > 1 { grants } else { Vec::new() }
    }
}
