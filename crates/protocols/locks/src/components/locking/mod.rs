//! Components shared by all distributed locks: the client, the protected storage, and the properties.
//!
//! A lock has three observable sides: what the service has granted, what each client *believes*, and which writes the
//! storage accepts. The properties check them separately. Two clients can both believe that they hold the lock when a
//! lease expires unnoticed. A *fencing token* makes that harmless: it increases with each grant and accompanies every
//! write, and the storage rejects a token lower than the highest it has seen.
//!
//! A stale write that arrives *before* the next holder's first write passes any fence. It is displayed but is not a
//! violation, because the storage cannot distinguish it from a timely one.
//!
//! A protocol implements [`Probe`] and calls [`properties`]. Sources: C. Gray, D. Cheriton, *Leases*, 1989; M. Burrows,
//! *The Chubby lock service*, 2006 (sequencers); M. Kleppmann, *How to do distributed locking*, 2016.

pub(crate) mod cards;
pub mod client;
pub mod counter;
pub(crate) mod labels;
pub(crate) mod leases;
pub mod measures;
pub mod message;
mod monitors;
pub mod narration;
pub(crate) mod operations;
pub(crate) mod parameters;
pub mod queue;
pub(crate) mod recipe;
pub(crate) mod redis_cards;
pub(crate) mod redis_key;
pub(crate) mod resource;
pub(crate) mod stage;
pub(crate) mod terms;
pub mod topology;

use client::Client;
use faultline_components::Word;
use faultline_components::timing::clock;
use faultline_protocol::prelude::*;
use recipe::Recipe;

/// The maximum number of clients.
pub(crate) const CLIENTS_MAX: u8 = 6;
/// The clients' node IDs. Clients come first in the topology.
pub(crate) const CLIENT_NAMES: [&str; CLIENTS_MAX as usize] = ["c1", "c2", "c3", "c4", "c5", "c6"];

/// The client's node ID, as links write it. Narration uses its display name.
pub fn name(client: NodeId) -> &'static str {
    CLIENT_NAMES.get(client.index()).copied().unwrap_or("?")
}

/// One client's attempt to hold the lock, from acquisition to release.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Hold {
    pub client: NodeId,
    /// Counted per client, from 1.
    pub number: u32,
}

impl Hold {
    /// The owner ID stored at the lock service, such as "c1.2". Real clients use random bytes; only uniqueness matters.
    pub fn token(self) -> Word {
        format!("{}.{}", name(self.client), self.number).into()
    }

    /// Parses an owner ID.
    pub(crate) fn of_token(token: &str) -> Option<Hold> {
        let (client, number) = token.split_once('.')?;
        let client = CLIENT_NAMES.iter().position(|name| *name == client)? as u8;
        Some(Hold { client: NodeId(client), number: number.parse().ok()? })
    }
}

impl About for Hold {
    fn subject(&self) -> Subject {
        Subject(self.number)
    }
}

/// The current holder according to the lock service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Held {
    pub hold: Hold,
    /// The remaining lease on the service's clock; `None` if it never expires.
    pub left: Option<Span>,
}

/// A lock's state as the monitors and the queue panel see it. Each function inspects one step and the resulting state.
pub trait Probe: Sized + 'static {
    /// The client-side algorithm.
    type Recipe: Recipe;
    /// Whether the service grants the lock in FIFO order.
    const PROMISES_ORDER: bool = false;
    /// Whether a release wakes at most one waiter.
    const PROMISES_ONE_WOKEN: bool = false;

    /// The client at a node, if it is running or paused.
    fn client<'a>(view: &View<'a>, node: NodeId) -> Option<&'a Client<Self::Recipe>> {
        view.node::<Client<Self::Recipe>>(node)?.0
    }
    /// The holder according to the active server; `None` if the lock is free or the service is down.
    fn held(view: &View) -> Option<Held>;
    /// All current grants. Independent servers can each grant the lock to a different client.
    fn granted(view: &View) -> Vec<Hold> {
        Self::held(view).map(|held| held.hold).into_iter().collect()
    }
    /// The hold that a running client believes it has, by its own clock.
    fn belief(view: &View, client: NodeId) -> Option<Hold> {
        Self::client(view, client)?.belief(clock(view, client).monotonic(view.step.at))
    }
    /// The hold that a running client is trying to acquire.
    fn wants(view: &View, client: NodeId) -> Option<Hold> {
        Self::client(view, client)?.wants()
    }
    /// Whether a client has finished all its rounds or is down; `None` for other nodes.
    fn is_done(view: &View, client: NodeId) -> Option<bool> {
        let (role, _) = view.node::<Client<Self::Recipe>>(client)?;
        Some(role.is_none_or(Client::is_done))
    }
    /// Whether a waiter counts as having arrived, for fairness. With a server-side queue, that is once it is enqueued.
    fn has_come(view: &View, client: NodeId) -> bool {
        Self::wants(view, client).is_some()
    }
    /// The node that caused a release in this step: by default, the sender of the delivered message.
    fn released_by(view: &View) -> Option<NodeId> {
        view.delivered().map(|message| message.name.from)
    }
    /// The waiter that this step notifies of a release, if any.
    fn woken(_view: &View) -> Option<Woken> {
        None
    }

    /// If a message tells a waiter that this holder's lock is gone: what has ended the hold.
    fn notified_end(
        _message: &<Self::Recipe as Recipe>::Service,
        _holder: NodeId,
        _context: &EventContext,
    ) -> Option<HoldEnd> {
        None
    }

    /// Whether the lock service is unavailable.
    fn is_down(view: &View) -> bool;
    /// The expiry of the lease that a message requests, given its arrival time and the server's start time. Not needed
    /// where expiry is an event of its own.
    fn lease_end(
        _message: &<Self::Recipe as Recipe>::Service,
        _at: Instant,
        _running_since: Instant,
    ) -> Option<Instant> {
        None
    }
    /// The event that a waiter is blocked on. [`queue::due`] finds when its timers fire.
    fn waits_on(context: &EventContext, client: NodeId) -> WaitsOn {
        queue::waits_on::<Self>(context, client)
    }
    /// The server-side queue from its head, including the holder's entry.
    fn entries(_view: &View) -> Vec<queue::Entry> {
        Vec::new()
    }
    /// The state of the lock on each of several servers.
    fn grants(_view: &View) -> Vec<ServerGrant> {
        Vec::new()
    }
}

/// A waiter notified that the lock may be free.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Woken {
    pub waiter: NodeId,
    /// The hold that ended, if the notification names it. The wake-up then counts for that release only.
    pub after: Option<Hold>,
}

/// The clients, which come first in the topology.
fn clients<P: Probe>(view: &View) -> Vec<NodeId> {
    view.nodes().take_while(|node| P::is_done(view, *node).is_some()).collect()
}

/// The properties, with the IDs that links and scenarios use.
pub mod property {
    use faultline_check::{PropertySpec, always, eventually, sometimes};

    pub const ONE_HOLDER: PropertySpec = always(
        "one-holder",
        "Mutual exclusion: at most one client believes it holds the lock",
        "互斥：任何时刻最多一个客户端认为自己持锁",
    )
    .so_far("One holder at a time so far", "目前最多一个客户端持锁")
    .broken("Two lock holders", "两个客户端都以为自己持锁")
    .held("One holder at a time", "始终最多一个客户端持锁")
    .source("Redis documentation, Distributed locks: mutual exclusion");
    pub const NO_STALE_WRITE: PropertySpec = always(
        "no-stale-write",
        "No stale write: an earlier holder never overwrites a later holder's data",
        "无过期写入：旧持有者不会覆盖新持有者的数据",
    )
    .so_far("No newer data overwritten so far", "目前新数据未被覆盖")
    .broken("Newer data was overwritten", "新数据被旧写入覆盖")
    .held("Newer data was never overwritten", "新数据没有被覆盖")
    .source("M. Kleppmann, How to do distributed locking, 2016: fencing tokens");
    pub const OWNER_RELEASES: PropertySpec =
        always("only-the-owner-releases", "Only the owner releases the lock", "锁只能由持有者释放")
            .so_far("No release by a non-owner so far", "目前锁都由持有者自己释放")
            .broken("Another client's lock was released", "误删了其他客户端的锁")
            .held("Only owners released the lock", "锁都由持有者自己释放")
            .source("Redis documentation, Distributed locks: safe release");
    pub const SERVED: PropertySpec = eventually(
        "every-client-is-served",
        "Every live client eventually gets the lock",
        "存活的客户端最终都能拿到锁",
    )
    .so_far("Not all clients have finished yet", "还有客户端未完成")
    .broken("A client is still blocked", "有客户端一直被阻塞")
    .held("Every live client got the lock", "存活的客户端都拿到了锁")
    .source("Redis documentation, Distributed locks: deadlock free");
    pub const FREED: PropertySpec = eventually(
        "freed-after-a-crash",
        "Deadlock freedom: a crashed holder's lock is eventually released",
        "无死锁：持有者宕机后，锁最终会释放",
    )
    .so_far("A crashed client still holds the lock", "宕机的客户端仍持有锁")
    .broken("A crashed client still holds the lock", "宕机的客户端一直持有锁")
    .held("No crashed client holds the lock", "锁不在宕机的客户端手里")
    .source("Redis documentation, Distributed locks: deadlock free");
    pub const CONTENDED: PropertySpec = sometimes(
        "contended",
        "Contention: a client waits while another holds the lock",
        "锁竞争：有客户端在等待持有者释放锁",
    )
    .so_far("No contention yet", "还没有发生锁竞争")
    .broken("There was no contention", "没有发生锁竞争")
    .held("Clients contended for the lock", "发生了锁竞争")
    .source("shows that the run exercises the lock");
    /// For locks that guarantee FIFO order.
    pub const FIRST_COME: PropertySpec =
        always("first-come-first-served", "Fairness: the lock is granted in request order", "公平性：按请求顺序获得锁")
            .so_far("First come, first served so far", "目前先来先得")
            .broken("A later client got the lock first", "后请求者先拿到锁")
            .held("First come, first served", "先来先得")
            .source("ZooKeeper documentation, Recipes, Locks: the lowest sequence number holds the lock");
    /// For locks without that guarantee.
    pub const OVERTAKEN: PropertySpec =
        sometimes("overtaken", "Unfairness: a later client gets the lock first", "非公平：后来的客户端先拿到锁")
            .so_far("No client has jumped the queue yet", "还没有客户端插队")
            .broken("No client jumped the queue", "没有客户端插队")
            .held("A later client got the lock first", "后请求者先拿到锁")
            .source("this lock does not guarantee fairness");
    /// For locks that guarantee no herd effect.
    pub const ONE_WOKEN: PropertySpec = always(
        "one-woken-per-release",
        "No herd effect: a release wakes at most one waiter",
        "无羊群效应：每次释放最多唤醒一个等待者",
    )
    .so_far("No herd effect so far", "目前没有羊群效应")
    .broken("Several waiters were woken at once", "多个等待者同时被唤醒")
    .held("Each release woke at most one waiter", "每次释放最多唤醒一个等待者")
    .source("ZooKeeper documentation, Recipes, Locks: no herd effect");
    /// For locks without that guarantee.
    pub const HERD: PropertySpec =
        sometimes("herd", "Herd effect: one release wakes several waiters", "羊群效应：一次释放唤醒多个等待者")
            .so_far("No herd effect yet", "还没有出现羊群效应")
            .broken("There was no herd effect", "没有出现羊群效应")
            .held("One release woke several waiters", "一次释放唤醒了多个等待者")
            .source("unlike ZooKeeper's recipe, this lock does not prevent it");
}

/// The number of properties.
pub(crate) const PROPERTIES: usize = 8;

/// The properties of a distributed lock. Fairness and the absence of a herd effect are invariants only for locks that
/// guarantee them; for the others, the opposite is reported as an observation.
pub const fn properties<P: Probe>() -> [Property; PROPERTIES] {
    [
        property::ONE_HOLDER.watched(monitors::one_holder::<P>),
        property::NO_STALE_WRITE.watched(monitors::no_stale_write::<P>),
        property::OWNER_RELEASES.watched(monitors::owner_releases::<P>),
        property::SERVED.watched(monitors::served::<P>),
        property::FREED.watched(monitors::freed::<P>),
        property::CONTENDED.watched(monitors::contended::<P>),
        if P::PROMISES_ORDER {
            property::FIRST_COME.watched(monitors::fairness::<P>)
        } else {
            property::OVERTAKEN.watched(monitors::fairness::<P>)
        },
        if P::PROMISES_ONE_WOKEN {
            property::ONE_WOKEN.watched(monitors::herd_effect::<P>)
        } else {
            property::HERD.watched(monitors::herd_effect::<P>)
        },
    ]
}
