//! # The memcached lock
//!
//! **The problem.** Several processes on several machines want to do something that only one may do at a time. They have a
//! memcached in common, which was put there to cache things.
//!
//! **The idea.** `add` stores a value only where nothing is: whoever's `add` is answered STORED holds the lock, whoever's is
//! answered NOT_STORED asks again later. To release is to `delete` the key. Short recipes end there; two things must be
//! added. An *expiry time*, or a holder that dies locks out everybody for ever. And an *owner*: a late holder that simply
//! deletes would delete the lock of the next one; so it asks with `gets` whose token is there and which number the item
//! has, and then touches the item of that number only (`cas`, or the meta command `md`).
//!
//! **What can go wrong.** All of it, because a cache promises nothing. The lease ends while the holder works on. It ends up
//! to a second before its time, because memcached's clock ticks once a second. The item is evicted because memory is
//! short. The server restarts and knows nothing. And which server a key falls to each client decides for itself: two that see
//! different servers alive ask different servers for the same lock, and both get it.
//!
//! **Where to read.** [`recipe`] is how a client takes and releases the lock, [`servers`] how it chooses a server. What all
//! clients do is [`locking::client`], the server is [`parts::memcached`](faultline_components::memcached). memcached
//! hands out no fencing tokens: with `fencing=on` they come from [`locking::counter`].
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

use faultline_check::Measure;
use faultline_components::locking::queue;
use faultline_components::locking::topology::{position, topology};
use faultline_components::locking::{self, Held, Hold, PROPERTIES, Probe, measures, parameters};
use faultline_components::memcached::Command;
use faultline_components::memcached::message::Message as Memcached;
use faultline_components::memcached::server::{Server, Setup};
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{Ending, Message as Sent, Trace};
use recipe::{Adding, Message};
use settings::{LOCK, SERVERS_MAX, Settings};

/// The protocol of this folder.
pub struct MemcachedLock;

faultline_protocol::scenarios!(MemcachedLock, "memcached_lock");

static PROPERTY_LIST: [Property; PROPERTIES] = locking::properties::<MemcachedLock>();

const SERVER_NAMES: [&str; SERVERS_MAX as usize] = ["m1", "m2", "m3"];
/// How many items a server has room for: it holds one lock here.
const ITEMS_MAX: u32 = 16;

static INTERVENTIONS: &[Intervention] = &[
    parameters::HANG,
    Intervention {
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
        let setup = Setup { items_max: ITEMS_MAX, evictable: LOCK.into() };
        let server = |(place, name)| {
            let title = Text::same("memcached");
            node::<Server<Message>>(name, title, position(place), Distribution::Fixed(settings.fsync), &setup)
        };
        let servers = (0..settings.servers).zip(SERVER_NAMES).map(server).collect();
        topology::<Adding>(settings, settings.clients, servers, settings.latency, settings.fsync)
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn cards(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, settings)
    }

    fn label(message: &Sent, moment: &Moment, _settings: &Settings) -> Option<MessageLabel> {
        locking::labels::label::<Adding>(message, moment, cards::label)
    }

    fn witnessed(view: &View) -> Vec<(NodeId, Condition)> {
        queue::witnessed::<MemcachedLock>(view)
    }

    fn measures(trace: &Trace, _topology: &Topology, _faults: &[Fault], ending: Ending) -> Vec<Measure> {
        measures::measures::<MemcachedLock>(trace, ending)
    }

    fn panels(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Panel> {
        vec![queue::panel::<MemcachedLock>(moment, settings.lease())]
    }
}

/// The servers, each with what it says of the lock; nothing while it is down.
fn servers(view: &View) -> impl Iterator<Item = (NodeId, Option<Option<Held>>)> {
    view.nodes().filter_map(|node| {
        let (server, _) = view.node::<Server<Message>>(node)?;
        Some((node, server.map(|server| held_at(server, view, node))))
    })
}

fn held_at(server: &Server<Message>, view: &View, node: NodeId) -> Option<Held> {
    let now = locking::clock(view, node).monotonic(view.step.at);
    let hold = Hold::of_token(server.memory().peek(LOCK, now)?)?;
    Some(Held { hold, left: server.memory().left(LOCK, now) })
}

impl Probe for MemcachedLock {
    type Recipe = Adding;

    /// Of several servers that have granted it: the first. Each is asked by somebody, and none decides.
    fn held(view: &View) -> Option<Held> {
        servers(view).find_map(|(_, held)| held?)
    }

    fn granted(view: &View) -> Vec<Hold> {
        servers(view).filter_map(|(_, held)| Some(held??.hold)).collect()
    }

    fn is_down(view: &View) -> bool {
        servers(view).all(|(_, held)| held.is_none())
    }

    /// With a tick of the server's clock, which counts whole seconds since the process began.
    fn lease_end(message: &Memcached, at: Instant, running_since: Instant) -> Option<Instant> {
        match message {
            Memcached::Ask { command: Command::Add { expires, .. }, .. } => {
                let ticks = at.since(running_since).as_micros() / Span::seconds(1).as_micros();
                let expires = u64::try_from(*expires).ok().filter(|expires| *expires > 0)?;
                Some(running_since + Span::seconds(ticks + expires))
            }
            _ => None,
        }
    }

    /// Only where there are several: one server's grant is the lock itself.
    fn grants(view: &View) -> Vec<ServerGrant> {
        let grants = queue::grants(view, servers(view));
        if grants.len() > 1 { grants } else { Vec::new() }
    }
}
