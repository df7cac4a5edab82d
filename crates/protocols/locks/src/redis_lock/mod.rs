//! # The Redis lock
//!
//! **The problem.** Processes on several machines need mutual exclusion, and they share a Redis.
//!
//! **The idea.** `SET lock owner NX PX 30000` acquires the lock only if the key is absent. The TTL makes it a lease, so
//! a crashed holder cannot block the others forever. A Lua script releases it, atomically checking the owner ID and
//! deleting the key, because the lock may have passed to another client. *Redisson* stores a hash to make the lock
//! reentrant, waits on Pub/Sub instead of polling, and has a watchdog that renews the lease every third of its length.
//!
//! **What can go wrong.** The lease expires on the *server's* clock without the holder noticing: the work runs long,
//! the process is paused (along with its watchdog), or the server's clock jumps. The primary crashes before replicating
//! the lock, or restarts without persistence. Each of these gives two holders. A watchdog has the opposite failure too:
//! it keeps renewing the lock of a hung worker thread. Only a *fencing token* protects the storage, and only if its
//! counter is never lost.
//!
//! **Where to read.** [`recipe`] acquires, renews and releases the lock; [`settings`] has the parameters and builds the
//! commands. The shared client is [`locking::client`], and the server is [`components::redis`](faultline_components::redis).
//!
//! **Sources.** Redis documentation, *Distributed Locks with Redis*, *SET*, *Replication*, *Persistence*. · Redisson
//! documentation, *Locks and synchronizers*. · M. Kleppmann, *How to do distributed locking*, 2016.

mod cards;
mod narration;
pub mod recipe;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use crate::components::locking::queue;
use crate::components::locking::redis_key;
use crate::components::locking::topology::{position, topology};
use crate::components::locking::{self, Held, PROPERTIES, Probe, Woken, measures, parameters};
use faultline_check::{Finished, Measure};
use faultline_components::redis::message::Message as Redis;
use faultline_components::redis::server::{Server, Setup};
use faultline_protocol::prelude::*;
use faultline_sim::trace::Message as Sent;
use recipe::{Message, SingleInstance};
use settings::Settings;

/// A lock on a single Redis primary, with an optional replica.
pub struct RedisLock;

static PROPERTY_LIST: [Property; PROPERTIES] = locking::properties::<RedisLock>();

const PRIMARY: &str = "m";
const REPLICA: &str = "s";

static CUSTOM_FAULTS: &[CustomFault] = &[
    parameters::hang(
        "The worker thread never finishes, but the watchdog keeps running.",
        "业务线程永不结束，看门狗照常续期。",
    ),
    CustomFault {
        key: "failover",
        name: Text::new("Fail over to the replica", "主从切换"),
        help: Text::new(
            "Sentinel promotes the replica, even if it lags, and notifies the clients.",
            "Sentinel 提升从库并通知客户端，即使从库数据落后。",
        ),
        applies: |node, topology| topology.name(node) == REPLICA,
        arguments: &[],
    },
    CustomFault {
        key: "flush-all",
        name: Text::new("Run FLUSHALL", "执行 FLUSHALL"),
        help: Text::new(
            "Deletes all keys, including the lock and the token counter.",
            "删除所有 key，包括锁和 token 计数器。",
        ),
        applies: |node, topology| topology.name(node) == PRIMARY,
        arguments: &[],
    },
    CustomFault {
        key: "fill",
        name: Text::new("Reach maxmemory", "内存写满"),
        help: Text::new(
            "With noeviction, the default, writes that need memory fail.",
            "默认 noeviction 策略下，需分配内存的写入会失败。",
        ),
        applies: |node, topology| topology.name(node) == PRIMARY,
        arguments: &[],
    },
    CustomFault {
        key: "make-room",
        name: Text::new("Free memory", "释放内存"),
        help: Text::new("Redis accepts writes again.", "Redis 恢复写入。"),
        applies: |node, topology| topology.name(node) == PRIMARY,
        arguments: &[],
    },
    CustomFault {
        key: "min-replicas",
        name: Text::new("Set min-replicas-to-write", "设置 min-replicas-to-write"),
        help: Text::new(
            "The primary rejects writes once it has had too few replicas for 10 s (min-replicas-max-lag).",
            "可用从库数量不足且持续超过 10 秒（min-replicas-max-lag）时，主库拒绝写入。",
        ),
        applies: |node, topology| topology.name(node) == PRIMARY,
        arguments: &[Argument::number("replicas", "replicas", "从库数量", 0..=1)],
    },
];

impl Definition for RedisLock {
    type Settings = Settings;
    const ID: &'static str = "redis-lock";
    const VERSION: u16 = 2;
    const FAMILY: Family = Family::Locks;
    const NAME: Text = Text::new("Redis lock", "Redis 分布式锁");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const CUSTOM_FAULTS: &'static [CustomFault] = CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = locking::operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = &PROPERTY_LIST;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["every-client-is-served", "freed-after-a-crash"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["lease"];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["waited", "no-reply", "lease-end"];

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    /// In a sandbox, the user decides whether a holder ever releases the lock.
    fn is_checked(settings: &Settings, property: &Property) -> bool {
        !settings.is_sandbox || property.id != locking::property::SERVED.id
    }

    fn topology(settings: &Settings) -> Topology {
        let clients: Vec<NodeId> = (0..settings.clients).map(NodeId).collect();
        let server = |name, title, index, master| {
            let persistence = settings.persistence;
            let setup = Setup { persistence, master, clients: clients.clone(), restart_delay: Span::ZERO };
            node::<Server<Message>>(name, title, position(index), Distribution::Fixed(settings.fsync), &setup)
        };
        let mut servers = vec![server(PRIMARY, Text::same("Redis"), 0, None)];
        if settings.replica {
            servers.push(server(REPLICA, Text::new("Replica", "从库"), 1, Some(settings.master())));
        }
        topology::<SingleInstance>(settings, settings.clients, servers, settings.latency, settings.fsync)
    }

    fn assumptions(_settings: &Settings, _topology: &Topology) -> Assumptions {
        Assumptions::default().excluding(&["flush-all", "min-replicas"])
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn cards(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, settings)
    }

    fn label(message: &Sent, context: &EventContext, _settings: &Settings) -> Option<MessageLabel> {
        locking::labels::label::<SingleInstance>(message, context, locking::redis_cards::label)
    }

    fn witnessed(view: &View) -> Vec<(NodeId, Condition)> {
        queue::witnessed::<RedisLock>(view)
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures::measures::<RedisLock>(run)
    }

    fn panels(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Panel> {
        vec![queue::panel::<RedisLock>(context, Some(settings.lease))]
    }
}

/// The active primary: the replica once it is promoted, else the original one. `None` while it is down.
fn active_primary<'a>(view: &View<'a>) -> Option<(NodeId, &'a Server<Message>)> {
    let mut servers = view.nodes().filter_map(|node| Some((node, view.node::<Server<Message>>(node)?.0)));
    let primary = servers.next();
    let replica = servers.next();
    let promoted = replica.filter(|(_, server)| server.is_some_and(Server::is_master));
    let (node, server) = promoted.or(primary)?;
    Some((node, server?))
}

impl Probe for RedisLock {
    type Recipe = SingleInstance;

    fn held(view: &View) -> Option<Held> {
        let (node, server) = active_primary(view)?;
        redis_key::held(server, view, node)
    }

    /// Redisson publishes a release to all waiters.
    fn woken(view: &View) -> Option<Woken> {
        let message: &Message = view.delivered()?.payload.get()?;
        let published = matches!(message, Message::Service(Redis::Published { .. }));
        let waiter = Some(view.step.node).filter(|node| published && Self::wants(view, *node).is_some())?;
        Some(Woken { waiter, after: None })
    }

    /// Only the owner's release is published. An expiry or an eviction wakes nobody.
    fn notified_end(message: &Redis, _holder: NodeId, _context: &EventContext) -> Option<HoldEnd> {
        matches!(message, Redis::Published { .. }).then_some(HoldEnd::Released)
    }

    fn is_down(view: &View) -> bool {
        active_primary(view).is_none()
    }

    fn lease_end(message: &Redis, at: Instant, _running_since: Instant) -> Option<Instant> {
        redis_key::lease_end(message, at)
    }
}
