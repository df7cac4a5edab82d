//! # The ZooKeeper lock
//!
//! **The problem.** Mutual exclusion among processes on several machines that share a ZooKeeper ensemble.
//!
//! **The idea.** Each client creates an *ephemeral sequential* znode, and the lowest sequence number holds the lock.
//! Each waiter *watches* its predecessor and lists the children again when notified, because the predecessor may have
//! been a waiter that crashed. The lock is fair, and a release (deleting the znode) wakes one waiter.
//!
//! **What can go wrong.** The ensemble expires a session after its negotiated timeout (4 to 40 s). A crashed holder
//! keeps the lock that long; a paused or partitioned one loses it without knowing. The znode's czxid serves as a
//! *fencing token*: unlike the sequence number, it does not reset if the parent is recreated. If the response to a
//! create is lost, a client without a GUID in the znode's name (Curator's *protection*) deadlocks behind its own
//! orphan. Watching the *first* znode causes the herd effect.
//!
//! **Where to read.** [`recipe`] acquires and releases the lock; [`settings`] has the parameters. The shared client is
//! [`locking::client`]; the servers and the client library are [`components::zookeeper`](crate::components::zookeeper).
//!
//! **Sources.** ZooKeeper documentation (3.8), *Recipes: Locks*, *Programmer's Guide*. · P. Hunt et al., *ZooKeeper:
//! Wait-free coordination for Internet-scale systems*, USENIX ATC 2010, §2.4. · Apache Curator, `LockInternals` and
//! `ProtectedMode`. · M. Kleppmann, *How to do distributed locking*, 2016.

mod cards;
mod labels;
mod narration;
pub mod recipe;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use crate::components::locking::queue;
use crate::components::locking::recipe::Recipe;
use crate::components::locking::stage::Stage;
use crate::components::locking::topology::{position, topology};
use crate::components::locking::{self, Held, Hold, PROPERTIES, Probe, Woken, measures, parameters};
use crate::components::zookeeper::log::Record;
use crate::components::zookeeper::message::{Message as ZooKeeper, Proposal, ToClient};
use crate::components::zookeeper::server::{Server, Setup};
use crate::components::zookeeper::tree::{Tree, TreeChange};
use crate::components::zookeeper::{EventKind, name, sequence};
use faultline_check::{Finished, Measure};
use faultline_components::Word;
use faultline_protocol::ShownBy;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::Message as Sent;
use recipe::{Message, Queueing};
use settings::{LOCK, Settings};

/// The ZooKeeper lock protocol.
pub struct ZooKeeperLock;

static PROPERTY_LIST: [Property; PROPERTIES] = locking::properties::<ZooKeeperLock>();

/// Server IDs. Without faults, the last is elected.
const SERVER_NAMES: [&str; 5] = ["z1", "z2", "z3", "z4", "z5"];

static CUSTOM_FAULTS: &[CustomFault] = &[
    parameters::hang(
        "The worker thread hangs while holding the lock; the process keeps sending heartbeats.",
        "持锁的业务线程卡死；进程照常发送心跳。",
    ),
    CustomFault {
        key: "delete-node",
        name: Text::new("Delete a znode manually", "删除一个节点"),
        help: Text::new(
            "An operator deletes a znode on the leader: either an orphaned znode or the current holder's.",
            "运维人员在 Leader 上手动删除一个节点，可以是孤儿节点，也可以是当前持有者的节点。",
        ),
        applies: |node, topology| topology.name(node).starts_with('z'),
        arguments: &[Argument::number("number", "number", "序号", 0..=9_999)],
    },
];

/// How long a connection survives a partition (Linux `tcp_retries2`, about 15 minutes). ZooKeeper's own timeouts are
/// far shorter.
const CONNECTION_TIMEOUT: Span = Span::seconds(900);

impl Definition for ZooKeeperLock {
    type Settings = Settings;
    const ID: &'static str = "zookeeper-lock";
    const VERSION: u16 = 2;
    const FAMILY: Family = Family::Locks;
    const NAME: Text = Text::new("ZooKeeper lock", "ZooKeeper 分布式锁");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const CUSTOM_FAULTS: &'static [CustomFault] = CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = locking::operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = &PROPERTY_LIST;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] =
        &["every-client-is-served", "freed-after-a-crash", "first-come-first-served", "one-woken-per-release"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["session"];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["silence", "session-expiry"];

    /// The session timeout plays the role of the other locks' lease.
    fn known_as(key: &'static str) -> &'static str {
        if key == "session" { "lease" } else { key }
    }

    /// In a sandbox, the user decides whether a holder ever releases the lock.
    fn is_checked(settings: &Settings, property: &Property) -> bool {
        !settings.is_sandbox || property.id != locking::property::SERVED.id
    }

    fn topology(settings: &Settings) -> Topology {
        let setup = Setup { ensemble: settings.ensemble().collect(), tick: settings.tick };
        let server = |(number, name)| {
            // With equal zxids, the highest server ID wins the election.
            let position = position(if number == settings.servers() { 0 } else { number });
            let title = Text::same("ZooKeeper");
            let fsync = Distribution::Fixed(settings.fsync);
            node::<Server<Message>>(name, title, position, fsync, &setup)
        };
        let servers = (1..=settings.servers()).zip(SERVER_NAMES).map(server).collect();
        let nodes = topology::<Queueing>(settings, settings.clients, servers, settings.latency, settings.fsync);
        Topology { connection_timeout: CONNECTION_TIMEOUT, ..nodes }
    }

    fn assumptions(_settings: &Settings, _topology: &Topology) -> Assumptions {
        Assumptions::default().excluding(&["delete-node"])
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn shown_by(property: &str) -> ShownBy {
        // The queue panel shows all woken waiters at once; messages show them one by one.
        if property == locking::property::ONE_WOKEN.id { ShownBy::Queue } else { ShownBy::Messages }
    }

    fn cards(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, settings)
    }

    fn label(message: &Sent, context: &EventContext, _settings: &Settings) -> Option<MessageLabel> {
        locking::labels::label::<Queueing>(message, context, labels::label)
    }

    fn witnessed(view: &View) -> Vec<(NodeId, Condition)> {
        queue::witnessed::<ZooKeeperLock>(view)
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures::measures::<ZooKeeperLock>(run)
    }

    fn panels(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Panel> {
        vec![queue::panel::<ZooKeeperLock>(context, Some(settings.granted()))]
    }
}

/// The leader of the highest epoch. An older leader has lost its quorum, even if it has not noticed yet.
fn current_leader<'a>(view: &View<'a>) -> Option<(NodeId, &'a Server<Message>)> {
    let servers = view.nodes().filter_map(|node| Some((node, view.node::<Server<Message>>(node)?.0?)));
    servers.filter(|(_, server)| server.is_leader()).max_by_key(|(_, server)| server.leads_in())
}

/// A znode's owner, read from its data. Curator stores the client's address there; these clients store their owner ID.
fn owner_of(tree: &Tree, path: &str) -> Option<Hold> {
    tree.data(path).and_then(|data| Hold::of_token(data))
}

/// The lock's znodes and their owners, in sequence order.
fn queue_in(tree: &Tree) -> Vec<queue::Entry> {
    let mut paths: Vec<&Word> = tree.children(LOCK).filter(|path| sequence(path).is_some()).collect();
    sort_by_key(&mut paths, |path| sequence(path));
    let entry = |path: &Word| Some(queue::Entry { name: name(path).to_string(), owner: owner_of(tree, path)? });
    paths.into_iter().filter_map(entry).collect()
}

/// The transactions that the servers have logged so far, the latest first.
fn transactions<'a>(context: &EventContext<'a>) -> impl Iterator<Item = &'a Proposal> + use<'a> {
    let trace = context.trace;
    let steps = (0..=context.event).rev().flat_map(move |event| trace.steps_of(event));
    steps.filter_map(move |step| {
        let StepKind::Write(record) = step.kind else { return None };
        let Record::Transaction(proposal) = trace.local(record).payload.get()? else { return None };
        Some(proposal)
    })
}

impl Probe for ZooKeeperLock {
    type Recipe = Queueing;
    const PROMISES_ORDER: bool = true;
    const PROMISES_ONE_WOKEN: bool = true;

    fn held(view: &View) -> Option<Held> {
        let (node, server) = current_leader(view)?;
        let tree = server.tree();
        let queue = tree.children(LOCK).filter_map(|path| Some((sequence(path)?, path)));
        let (_, first) = queue.min_by_key(|(number, _)| *number)?;
        let session = tree.stat(first)?.owner?;
        let now = faultline_components::timing::clock(view, node).monotonic(view.step.at);
        let left = server.session_ends(session).map(|ends| ends.since(now));
        Some(Held { hold: owner_of(tree, first)?, left })
    }

    /// A client has arrived once its znode is in the queue.
    fn has_come(view: &View, node: NodeId) -> bool {
        let stands = |tree: &Tree, hold| tree.children(LOCK).any(|path| owner_of(tree, path) == Some(hold));
        let charge = current_leader(view);
        Self::wants(view, node).zip(charge).is_some_and(|(hold, (_, server))| stands(server.tree(), hold))
    }

    /// A release takes effect on commit, not on request.
    fn released_by(view: &View) -> Option<NodeId> {
        current_leader(view)?.1.changed_by()
    }

    fn woken(view: &View) -> Option<Woken> {
        let message: &Message = view.delivered()?.payload.get()?;
        let Message::Service(ZooKeeper::ToClient { said: ToClient::Happened { event, .. }, .. }) = message else {
            return None;
        };
        let waiter = view.step.node;
        let watched = Self::client(view, waiter)?.recipe().watched().filter(|watched| watched.path == event.path)?;
        let is_end = event.kind == EventKind::Deleted && Self::wants(view, waiter).is_some();
        is_end.then_some(Woken { waiter, after: watched.owner })
    }

    fn notified_end(
        message: &<Queueing as Recipe>::Service,
        holder: NodeId,
        context: &EventContext,
    ) -> Option<HoldEnd> {
        let ZooKeeper::ToClient { said: ToClient::Happened { zxid, event }, .. } = message else { return None };
        if event.kind != EventKind::Deleted {
            return None;
        }

        // A waiter's session may expire at the same tick as the holder's.
        let creation = transactions(context)
            .find(|it| matches!(&it.change, TreeChange::Create { path, .. } if *path == event.path))?;
        if creation.origin?.client != holder {
            return None;
        }

        let deletion = transactions(context).find(|it| it.zxid == *zxid)?;
        Some(match (deletion.origin, &deletion.change) {
            (Some(origin), _) if origin.client == holder => HoldEnd::Released,
            (None, TreeChange::CloseSession { .. }) => HoldEnd::SessionExpired,
            _ => HoldEnd::Deleted,
        })
    }

    fn is_down(view: &View) -> bool {
        current_leader(view).is_none()
    }

    fn waits_on(context: &EventContext, node: NodeId) -> WaitsOn {
        let view = context.view();
        let waits = Self::client(&view, node).filter(|client| client.stage() == Stage::Waiting);
        match waits.and_then(|client| client.recipe().watched()) {
            Some(watched) => {
                WaitsOn::Watch { entry: name(&watched.path).to_string(), of: watched.owner.map(|owner| owner.client) }
            }
            None => WaitsOn::Reply { until: queue::due(context, node, "silence") },
        }
    }

    fn entries(view: &View) -> Vec<queue::Entry> {
        current_leader(view).map_or_else(Vec::new, |(_, server)| queue_in(server.tree()))
    }
}
