//! # The Redis lock
//!
//! **The problem.** Several processes on several machines want to do something that only one may do at a time. They have a
//! Redis in common.
//!
//! **The idea.** Whoever puts a key there first holds the lock: `SET lock token NX PX 30000` does so only if nothing is
//! there, and Redis deletes the key by itself after the lease, so that a holder that dies does not lock out the others for
//! ever. To release is to delete the key, but only if the token in it is one's own: by then it may be somebody else's.
//! Reading and deleting must be one step, hence a script. *Redisson* puts a hash there instead, so that its owner may enter
//! again; waits on a channel rather than polling; and has a watchdog that renews the lease every third of it.
//!
//! **What can go wrong.** The lease ends by the *server's* clock while the holder works on, unaware: its work took
//! longer, the process was paused (and its watchdog with it), the server's clock jumped. The master acknowledges what no replica has yet,
//! and dies. It restarts without a file. Each gives the lock to two. A watchdog errs on the other side: as long as the
//! process lives the lock is held, although the thread that works under it hangs. What protects the resource is not
//! the lock but a *fencing token*, and only as long as the counter that it is drawn from forgets nothing either.
//!
//! **Where to read.** [`recipe`] is how a client takes, keeps and releases the lock; [`settings`] says what can be varied and
//! what each command is. What all clients do is [`locking::client`], the server is
//! [`parts::redis`](faultline_components::redis).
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

use faultline_check::Measure;
use faultline_components::locking::queue;
use faultline_components::locking::redis_key;
use faultline_components::locking::topology::{position, topology};
use faultline_components::locking::{self, Held, PROPERTIES, Probe, Woken, measures, parameters};
use faultline_components::redis::message::Message as Redis;
use faultline_components::redis::server::{Server, Setup};
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{Ending, Message as Sent, Trace};
use recipe::{Message, SingleInstance};
use settings::Settings;

/// The protocol of this folder.
pub struct RedisLock;

faultline_protocol::scenarios!(RedisLock, "redis_lock");

static PROPERTY_LIST: [Property; PROPERTIES] = locking::properties::<RedisLock>();

const MASTER: &str = "m";
const REPLICA: &str = "s";

static INTERVENTIONS: &[Intervention] = &[
    parameters::hang(
        "The thread that works under the lock never ends; the rest of the process lives on, its watchdog too.",
        "持锁干活的线程永远不结束；进程的其余部分照常运行，包括看门狗。",
    ),
    Intervention {
        key: "fail-over",
        name: Text::new("Fail over to the replica", "升为主库"),
        help: Text::new(
            "A Sentinel or an operator makes the replica the master and tells the clients, whatever it has received so far.",
            "Sentinel 或运维人员把从库升为主库并通知客户端，不管从库的数据是否完整。",
        ),
        applies: |node, topology| topology.name(node) == REPLICA,
        arguments: &[],
    },
    Intervention {
        key: "flush-all",
        name: Text::new("Somebody runs FLUSHALL", "执行 FLUSHALL"),
        help: Text::new(
            "Every key is deleted, the lock and the counter of fencing tokens among them; the replica follows.",
            "删除所有键，包括锁和 fencing token 的计数器；从库也跟着删。",
        ),
        applies: |node, topology| topology.name(node) == MASTER,
        arguments: &[],
    },
    Intervention {
        key: "fill",
        name: Text::new("Memory is full", "内存写满"),
        help: Text::new(
            "maxmemory is reached, and with noeviction, the default, Redis refuses whatever takes memory.",
            "达到 maxmemory；淘汰策略是默认的 noeviction，凡是占内存的写入都被拒绝。",
        ),
        applies: |node, topology| topology.name(node) == MASTER,
        arguments: &[],
    },
    Intervention {
        key: "make-room",
        name: Text::new("There is memory again", "腾出内存"),
        help: Text::new("Redis takes writes again.", "Redis 恢复写入。"),
        applies: |node, topology| topology.name(node) == MASTER,
        arguments: &[],
    },
    Intervention {
        key: "min-replicas",
        name: Text::new("min-replicas-to-write is set", "设置 min-replicas-to-write"),
        help: Text::new(
            "The master refuses to write once it has heard of too few replicas for 10 s (min-replicas-max-lag).",
            "超过 10 秒（min-replicas-max-lag）没有足够的从库响应，主库就拒绝写入。",
        ),
        applies: |node, topology| topology.name(node) == MASTER,
        arguments: &[Argument::number("replicas", "replicas", "从库数量", 0..=1)],
    },
];

impl Definition for RedisLock {
    type Settings = Settings;
    const ID: &'static str = "redis-lock";
    const FAMILY: Family = Family::Locks;
    const NAME: Text = Text::new("Redis lock", "Redis 分布式锁");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const INTERVENTIONS: &'static [Intervention] = INTERVENTIONS;
    const PROPERTIES: &'static [Property] = &PROPERTY_LIST;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["every-client-is-served", "freed-after-a-crash"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["lease"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let clients: Vec<NodeId> = (0..settings.clients).map(NodeId).collect();
        let server = |name, title, place, master| {
            let persistence = settings.persistence;
            let setup = Setup { persistence, master, clients: clients.clone(), restart_delay: Span::ZERO };
            node::<Server<Message>>(name, title, position(place), Distribution::Fixed(settings.fsync), &setup)
        };
        let mut servers = vec![server(MASTER, Text::same("Redis"), 0, None)];
        if settings.replica {
            servers.push(server(REPLICA, Text::new("Replica", "从库"), 1, Some(settings.master())));
        }
        topology::<SingleInstance>(settings, settings.clients, servers, settings.latency, settings.fsync)
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn cards(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, settings)
    }

    fn label(message: &Sent, moment: &Moment, _settings: &Settings) -> Option<MessageLabel> {
        locking::labels::label::<SingleInstance>(message, moment, locking::redis_cards::label)
    }

    fn witnessed(view: &View) -> Vec<(NodeId, Condition)> {
        queue::witnessed::<RedisLock>(view)
    }

    fn measures(trace: &Trace, _topology: &Topology, _faults: &[Fault], ending: Ending) -> Vec<Measure> {
        measures::measures::<RedisLock>(trace, ending)
    }

    fn panels(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Panel> {
        vec![queue::panel::<RedisLock>(moment, Some(settings.lease))]
    }
}

/// The server that clients ask: the replica once it is promoted, before that the master; none while that one is down.
fn asked_now<'a>(view: &View<'a>) -> Option<(NodeId, &'a Server<Message>)> {
    let mut servers = view.nodes().filter_map(|node| Some((node, view.node::<Server<Message>>(node)?.0)));
    let (master, replica) = (servers.next(), servers.next());
    let promoted = replica.filter(|(_, server)| server.is_some_and(Server::is_master));
    let (node, server) = promoted.or(master)?;
    Some((node, server?))
}

impl Probe for RedisLock {
    type Recipe = SingleInstance;

    fn held(view: &View) -> Option<Held> {
        let (node, server) = asked_now(view)?;
        redis_key::held(server, view, node)
    }

    /// Redisson's message that the lock is free goes to everybody who waits.
    fn woken(view: &View) -> Option<Woken> {
        let message: &Message = view.delivered()?.payload.get()?;
        let published = matches!(message, Message::Service(Redis::Published { .. }));
        let waiter = Some(view.step.node).filter(|node| published && Self::wants(view, *node).is_some())?;
        Some(Woken { waiter, after: None })
    }

    fn is_down(view: &View) -> bool {
        asked_now(view).is_none()
    }

    fn lease_end(message: &Redis, at: Instant, _running_since: Instant) -> Option<Instant> {
        redis_key::lease_end(message, at)
    }
}
