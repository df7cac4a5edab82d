//! What every distributed lock must do, said once: the cast, the resource that the lock protects, what a protocol lets the
//! monitors see, the properties.
//!
//! Nobody can look at a lock: there is what the service says, what each client *believes*, and what the resource accepts.
//! The properties take these apart. Two clients may believe at once that they hold it (a lease that ran out unnoticed);
//! whether that does harm shows at the resource, which a *fencing token* can protect: a number that grows with each
//! grant, sent along with every write; the resource refuses a number smaller than one that it has seen.
//!
//! A stale write that arrives *before* the next holder's first is accepted by any fence. It is shown, and no violation: to
//! the resource it looks as if it had come in time.
//!
//! A protocol implements [`Probe`] and calls [`properties`]. Sources: C. Gray, D. Cheriton, *Leases*, 1989; M. Burrows,
//! *The Chubby lock service*, 2006 (sequencers); M. Kleppmann, *How to do distributed locking*, 2016.

pub mod cards;
pub mod client;
pub mod counter;
pub mod labels;
pub mod leases;
pub mod measures;
pub mod message;
mod monitors;
pub mod narration;
pub mod parameters;
pub mod queue;
pub mod recipe;
pub mod redis_cards;
pub mod redis_key;
pub mod resource;
#[deprecated = "scenarios are declared in each protocol's scenarios.toml"]
pub mod scenarios;
pub mod stage;
pub mod terms;
pub mod topology;

use super::Word;
use client::Client;
use faultline_protocol::prelude::*;
use faultline_sim::clock::Clock;
use recipe::Recipe;

/// The most clients.
pub const CLIENTS_MAX: u8 = 6;
/// The clients' names, by node: they come before all other nodes.
pub const CLIENT_NAMES: [&str; CLIENTS_MAX as usize] = ["c1", "c2", "c3", "c4", "c5", "c6"];

/// The client's name.
pub fn name(client: NodeId) -> &'static str {
    CLIENT_NAMES.get(client.index()).copied().unwrap_or("?")
}

/// One attempt of one client to hold the lock, from asking for it to letting it go.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Hold {
    pub client: NodeId,
    /// From 1, for each client.
    pub number: u32,
}

impl Hold {
    /// What stands for it at a lock service: "c1.2". Real clients draw random bytes, which only need to differ, as these do.
    pub fn token(self) -> Word {
        format!("{}.{}", name(self.client), self.number).into()
    }

    /// The hold that a token stands for.
    pub fn of_token(token: &str) -> Option<Hold> {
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

/// Who holds the lock, by the service's word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Held {
    pub hold: Hold,
    /// How long until the service takes it back, by its own clock; none if it never does.
    pub left: Option<Span>,
}

/// What a lock lets the monitors and its panel see. All functions look at one step and the world that it led to.
pub trait Probe: Sized + 'static {
    /// How its clients take the lock.
    type Recipe: Recipe;
    /// Whether the service promises the lock to those who wait in the order in which they came.
    const PROMISES_ORDER: bool = false;
    /// Whether the service promises to wake one waiter at most when the lock is let go.
    const PROMISES_ONE_WOKEN: bool = false;

    /// The client at a node, if there is one that runs, paused or not.
    fn client<'a>(view: &View<'a>, node: NodeId) -> Option<&'a Client<Self::Recipe>> {
        view.node::<Client<Self::Recipe>>(node)?.0
    }
    /// Who holds the lock, by the word of the service that clients ask now; none also while it is down.
    fn held(view: &View) -> Option<Held>;
    /// Everybody to whom the lock is granted now: several where its servers know nothing of each other, and each decides.
    fn granted(view: &View) -> Vec<Hold> {
        Self::held(view).map(|held| held.hold).into_iter().collect()
    }
    /// What a running client believes to hold at this reading of its clocks.
    fn belief(view: &View, client: NodeId) -> Option<Hold> {
        Self::client(view, client)?.belief(clock(view, client).monotonic(view.step.at))
    }
    /// The attempt for which a running client wants the lock and does not have it.
    fn wants(view: &View, client: NodeId) -> Option<Hold> {
        Self::client(view, client)?.wants()
    }
    /// Whether a client, running or not, has had all its turns; none for nodes that are no clients.
    fn is_done(view: &View, client: NodeId) -> Option<bool> {
        let (role, _) = view.node::<Client<Self::Recipe>>(client)?;
        Some(role.is_none_or(Client::is_done))
    }
    /// Whether a client that wants the lock has come, for the order in which it is granted. Where the service keeps a
    /// queue: once it stands in it.
    fn has_come(view: &View, client: NodeId) -> bool {
        Self::wants(view, client).is_some()
    }
    /// Who has had the lock taken from its holder in this step, where that is somebody: whoever's message arrived just now,
    /// unless the service says otherwise.
    fn released_by(view: &View) -> Option<NodeId> {
        view.delivered().map(|message| message.name.from)
    }
    /// The waiter whom this step tells that the lock may be free, if it does.
    fn woken(_view: &View) -> Option<Woken> {
        None
    }

    /// Whether the service that clients ask now is down.
    fn is_down(view: &View) -> bool;
    /// When the lease ends that this message asks of a server, if it asks for one, it arrives at that instant, and the server
    /// has run since the other. Where a lease ends by an event of its own nobody need know.
    fn lease_end(
        _message: &<Self::Recipe as Recipe>::Service,
        _at: Instant,
        _running_since: Instant,
    ) -> Option<Instant> {
        None
    }
    /// What a client that wants the lock waits on. [`queue::due`] finds when its timers fire.
    fn waits_on(moment: &Moment, client: NodeId) -> WaitsOn {
        queue::waits_on::<Self>(moment, client)
    }
    /// The queue that the service keeps, from its head on, the holder's entry among the rest.
    fn entries(_view: &View) -> Vec<queue::Entry> {
        Vec::new()
    }
    /// What each of several services has granted.
    fn grants(_view: &View) -> Vec<ServerGrant> {
        Vec::new()
    }
}

/// A waiter that is told that the lock may be free.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Woken {
    pub waiter: NodeId,
    /// Whose hold is over, if that is said: then being woken counts for that hold only.
    pub after: Option<Hold>,
}

/// The clients of a run: they come before all other nodes.
fn clients<P: Probe>(view: &View) -> Vec<NodeId> {
    view.nodes().take_while(|node| P::is_done(view, *node).is_some()).collect()
}

/// A node's clocks at this step: as they ran from the start, or since a fault last changed them.
pub fn clock(view: &View, node: NodeId) -> Clock {
    let changed = |(at, changed, _): &&(Instant, NodeId, Clock)| *changed == node && *at <= view.step.at;
    let last = view.trace.clocks.iter().rev().find(changed);
    last.map_or(Clock::default(), |(.., clock)| clock.clone())
}

/// The identifiers of the properties, as links and catalogue entries name them.
pub mod claim {
    use faultline_check::{Claim, always, eventually, sometimes};

    pub const ONE_HOLDER: Claim = always(
        "one-holder",
        "No two clients believe at once that they hold the lock",
        "任何时刻，最多只有一个客户端认为自己持有锁",
    )
    .so_far("One holder at a time so far", "目前同一时刻最多一人持锁")
    .broken("Two lock holders", "两个客户端都以为自己持锁")
    .held("One holder at a time", "同一时刻最多一人持锁")
    .source("Redis documentation, Distributed locks: mutual exclusion");
    pub const NO_STALE_WRITE: Claim = always(
        "no-stale-write",
        "The resource accepts no write of an earlier holder after one of a later holder",
        "后一位持有者写入之后，资源不再接受前一位的写入",
    )
    .so_far("No newer data is overwritten yet", "新数据还没被覆盖")
    .broken("Newer data was overwritten", "新数据被旧写入覆盖")
    .held("Newer data was never overwritten", "新数据没有被覆盖")
    .source("M. Kleppmann, How to do distributed locking, 2016: fencing tokens");
    pub const OWNER_RELEASES: Claim =
        always("only-the-owner-releases", "Nobody but its owner releases the lock", "锁只会被持有者本人释放")
            .so_far("Each released only its own lock so far", "目前锁都由持有者自己释放")
            .broken("Another client's lock was released", "别人的锁被释放了")
            .held("Each released only its own lock", "锁都由持有者自己释放")
            .source("Redis documentation, Distributed locks: only the owner's token releases");
    pub const SERVED: Claim = eventually(
        "every-client-is-served",
        "Every client that lives gets the lock in the end",
        "在线的客户端最终都能拿到锁",
    )
    .so_far("Not everyone has had their turn yet", "还有客户端没轮完")
    .broken("A client has not had its turn", "有客户端没等到锁")
    .held("Every live client got the lock", "在线的客户端都拿到了锁")
    .source("Redis documentation, Distributed locks: free of deadlock");
    pub const FREED: Claim = eventually(
        "freed-after-a-crash",
        "The lock of a holder that crashed is free in the end",
        "持有者宕机后，锁最终会释放",
    )
    .so_far("A crashed client still holds the lock", "锁还被宕机的客户端占着")
    .broken("A crashed client still holds the lock", "锁一直被宕机的客户端占着")
    .held("No crashed client holds the lock", "没有宕机的客户端占着锁")
    .source("Redis documentation, Distributed locks: free of deadlock, even if the holder crashes");
    pub const CONTENDED: Claim =
        sometimes("contended", "Somebody waits while another holds the lock", "有人持有锁时，另有人在等")
            .so_far("Nobody has waited for a holder yet", "还没有人要等别人放锁")
            .broken("Nobody had to wait for a holder", "没有人要等别人放锁")
            .held("One had to wait for another", "有人要等别人放锁")
            .source("what a lock is for");
    /// Where order is promised …
    pub const FIRST_COME: Claim =
        always("first-come-first-served", "Who came first gets the lock first", "先来的先拿到锁")
            .so_far("First come, first served so far", "目前先来先得")
            .broken("A later client got the lock first", "后来的先拿到了锁")
            .held("First come, first served", "先来先得")
            .source("ZooKeeper documentation, Recipes, Locks: the lowest number holds the lock");
    /// … and where it is not.
    pub const OVERTAKEN: Claim = sometimes("overtaken", "Who came later gets the lock first", "后来的反而先拿到锁")
        .so_far("Nobody has jumped the queue yet", "还没有人插队")
        .broken("Nobody jumped the queue", "没有人插队")
        .held("A later client got the lock first", "后来的先拿到了锁")
        .source("nobody promises an order here");
    /// Where it is promised that one waiter at most is woken …
    pub const ONE_WOKEN: Claim = always(
        "one-woken-per-release",
        "A release wakes one waiter at most",
        "每次释放最多唤醒一个等待者（没有羊群效应）",
    )
    .so_far("One woken per release at most so far", "目前每次释放最多唤醒一个")
    .broken("One release woke several waiters", "一次释放唤醒了多个")
    .held("Each release woke one waiter at most", "每次释放最多唤醒一个")
    .source("ZooKeeper documentation, Recipes, Locks: no herd effect");
    /// … and where it is not.
    pub const HERD: Claim =
        sometimes("herd", "One release wakes several waiters", "一次释放唤醒了多个等待者（羊群效应）")
            .so_far("No release has woken several yet", "还没有一次释放唤醒多个")
            .broken("No release woke several waiters", "没有一次释放唤醒多个")
            .held("One release woke several waiters", "一次释放唤醒了多个")
            .source("here nothing is promised; ZooKeeper's recipe does promise it");
}

/// How many properties there are.
pub const PROPERTIES: usize = 8;

/// The properties of a distributed lock. What some locks promise and others do not is a claim where it is promised, and
/// elsewhere a possibility: nobody is blamed for what nobody promised, and it is shown all the same.
pub const fn properties<P: Probe>() -> [Property; PROPERTIES] {
    [
        claim::ONE_HOLDER.watched(monitors::one_holder::<P>),
        claim::NO_STALE_WRITE.watched(monitors::no_stale_write::<P>),
        claim::OWNER_RELEASES.watched(monitors::owner_releases::<P>),
        claim::SERVED.watched(monitors::served::<P>),
        claim::FREED.watched(monitors::freed::<P>),
        claim::CONTENDED.watched(monitors::contended::<P>),
        if P::PROMISES_ORDER {
            claim::FIRST_COME.watched(monitors::in_order::<P>)
        } else {
            claim::OVERTAKEN.watched(monitors::in_order::<P>)
        },
        if P::PROMISES_ONE_WOKEN {
            claim::ONE_WOKEN.watched(monitors::one_woken::<P>)
        } else {
            claim::HERD.watched(monitors::one_woken::<P>)
        },
    ]
}
