//! # The ZooKeeper lock
//!
//! **The problem.** Several processes on several machines want to do something that only one may do at a time. They have a
//! ZooKeeper in common: a small tree of nodes that an ensemble of servers keeps alike.
//!
//! **The idea.** The lock is a queue. Whoever wants it creates an *ephemeral, sequential* node: ZooKeeper numbers it, and
//! deletes it when its creator's session ends. Whoever has the lowest number holds the lock. Everybody else *watches* the
//! node just before its own, and looks again when that is gone: it may be first now, or the one before it has only died
//! waiting. Nobody polls, a release wakes one waiter, and the order is that in which they came. To release is to delete
//! one's node.
//!
//! **What can go wrong.** A session ends by the *ensemble's* word, when nobody has heard of its client for the time-out that
//! was agreed upon (4 to 40 s). A holder that crashes keeps the lock for that long. One that is paused or cut off for
//! longer loses it, and the ensemble can tell it only when it is back: until then two believe that they hold it. What protects the resource is
//! a *fencing token*, and ZooKeeper has one: the number of the transaction that created the holder's node (czxid). It grows
//! from holder to holder, because it grows with everything in the ensemble. The number in the node's name grows too, but
//! starts anew if the parent is ever deleted and made again. — When the answer to a create is lost, the node may be there
//! all the same, with a number that its creator does not know: without a name of its own in it (Curator's
//! *protection*) the client queues up behind itself for ever. — If all waiters watch the *first* node, each
//! release wakes the whole herd.
//!
//! **Where to read.** [`recipe`] is how a client takes its place in the queue and gives it up; [`settings`] says what can be
//! varied. What all clients do is [`locking::client`]; the servers and the library inside each client are
//! [`parts::zookeeper`](faultline_components::zookeeper).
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

use faultline_check::Measure;
use faultline_components::Word;
use faultline_components::locking::queue;
use faultline_components::locking::stage::Stage;
use faultline_components::locking::topology::{position, topology};
use faultline_components::locking::{self, Held, Hold, PROPERTIES, Probe, Woken, measures, parameters};
use faultline_components::zookeeper::message::{Message as ZooKeeper, ToClient};
use faultline_components::zookeeper::server::{Server, Setup};
use faultline_components::zookeeper::tree::Tree;
use faultline_components::zookeeper::{EventKind, name, sequence};
use faultline_protocol::ShownBy;
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::{Ending, Message as Sent, Trace};
use recipe::{Message, Queueing};
use settings::{LOCK, Settings};

/// The protocol of this folder.
pub struct ZooKeeperLock;

faultline_protocol::scenarios!(ZooKeeperLock, "zookeeper_lock");

static PROPERTY_LIST: [Property; PROPERTIES] = locking::properties::<ZooKeeperLock>();

/// The servers' names; the ensemble of an undisturbed run elects its last.
const SERVER_NAMES: [&str; 5] = ["z1", "z2", "z3", "z4", "z5"];

static INTERVENTIONS: &[Intervention] = &[
    parameters::hang(
        "The worker thread hangs while holding the lock; the process keeps sending heartbeats.",
        "持锁的业务线程卡死；进程照常发送心跳。",
    ),
    Intervention {
        key: "delete-node",
        name: Text::new("An operator deletes a node", "删除一个节点"),
        help: Text::new(
            "An operator deletes a znode at the leader: an orphan, or a live holder's.",
            "运维人员在 Leader 上删除一个节点：可能是孤儿节点，也可能属于当前持有者。",
        ),
        applies: |node, topology| topology.name(node).starts_with('z'),
        arguments: &[Argument::number("number", "number", "序号", 0..=9_999)],
    },
];

/// How long a connection holds data through a partition before it breaks (Linux: `tcp_retries2`, 15, about a quarter of an
/// hour). ZooKeeper's own time-outs are far shorter.
const CONNECTION_TIMEOUT: Span = Span::seconds(900);

impl Definition for ZooKeeperLock {
    type Settings = Settings;
    const ID: &'static str = "zookeeper-lock";
    const FAMILY: Family = Family::Locks;
    const NAME: Text = Text::new("ZooKeeper lock", "ZooKeeper 分布式锁");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const INTERVENTIONS: &'static [Intervention] = INTERVENTIONS;
    const PROPERTIES: &'static [Property] = &PROPERTY_LIST;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] =
        &["every-client-is-served", "freed-after-a-crash", "first-come-first-served", "one-woken-per-release"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["session"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    /// What ends a dead holder's lock is its session, as elsewhere its lease.
    fn known_as(key: &'static str) -> &'static str {
        if key == "session" { "lease" } else { key }
    }

    fn topology(settings: &Settings) -> Topology {
        let setup = Setup { ensemble: settings.ensemble().collect(), tick: settings.tick };
        let server = |(number, name)| {
            // Where all know the same, the one with the highest number leads.
            let position = position(if number == settings.servers() { 0 } else { number });
            let (title, fsync) = (Text::same("ZooKeeper"), Distribution::Fixed(settings.fsync));
            node::<Server<Message>>(name, title, position, fsync, &setup)
        };
        let servers = (1..=settings.servers()).zip(SERVER_NAMES).map(server).collect();
        let nodes = topology::<Queueing>(settings, settings.clients, servers, settings.latency, settings.fsync);
        Topology { connection_timeout: CONNECTION_TIMEOUT, ..nodes }
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn shown_by(property: &str) -> ShownBy {
        // Of whom a release wakes, messages tell one by one; the queue shows who was woken at once.
        if property == locking::claim::ONE_WOKEN.id { ShownBy::Queue } else { ShownBy::Messages }
    }

    fn cards(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, settings)
    }

    fn label(message: &Sent, moment: &Moment, _settings: &Settings) -> Option<MessageLabel> {
        locking::labels::label::<Queueing>(message, moment, labels::label)
    }

    fn witnessed(view: &View) -> Vec<(NodeId, Condition)> {
        queue::witnessed::<ZooKeeperLock>(view)
    }

    fn measures(trace: &Trace, _topology: &Topology, _faults: &[Fault], ending: Ending) -> Vec<Measure> {
        measures::measures::<ZooKeeperLock>(trace, ending)
    }

    fn panels(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Panel> {
        vec![queue::panel::<ZooKeeperLock>(moment, Some(settings.granted()))]
    }
}

/// The server by whose word the ensemble goes: of those that lead the one of the newest epoch. An older one has no quorum
/// any more, even if it has not noticed yet.
fn current_leader<'a>(view: &View<'a>) -> Option<(NodeId, &'a Server<Message>)> {
    let servers = view.nodes().filter_map(|node| Some((node, view.node::<Server<Message>>(node)?.0?)));
    servers.filter(|(_, server)| server.is_leader()).max_by_key(|(_, server)| server.leads_in())
}

/// Whose a node of the queue is, by its data: Curator puts its client's address there, these clients their hold's token.
fn owner_of(tree: &Tree, path: &str) -> Option<Hold> {
    tree.data(path).and_then(|data| Hold::of_token(data))
}

/// The queue from its head on, as a tree has it: the names of the nodes, with whose they are.
fn queue_in(tree: &Tree) -> Vec<queue::Entry> {
    let mut paths: Vec<&Word> = tree.children(LOCK).filter(|path| sequence(path).is_some()).collect();
    sort_by_key(&mut paths, |path| sequence(path));
    let entry = |path: &Word| Some(queue::Entry { name: name(path).to_string(), owner: owner_of(tree, path)? });
    paths.into_iter().filter_map(entry).collect()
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
        let now = locking::clock(view, node).monotonic(view.step.at);
        let left = server.session_ends(session).map(|ends| ends.since(now));
        Some(Held { hold: owner_of(tree, first)?, left })
    }

    /// A client has come once its node stands in the queue.
    fn has_come(view: &View, node: NodeId) -> bool {
        let stands = |tree: &Tree, hold| tree.children(LOCK).any(|path| owner_of(tree, path) == Some(hold));
        let charge = current_leader(view);
        Self::wants(view, node).zip(charge).is_some_and(|(hold, (_, server))| stands(server.tree(), hold))
    }

    /// A change is made when the ensemble has agreed on it, not when it is asked for.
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

    fn is_down(view: &View) -> bool {
        current_leader(view).is_none()
    }

    fn waits_on(moment: &Moment, node: NodeId) -> WaitsOn {
        let view = moment.view();
        let waits = Self::client(&view, node).filter(|client| client.stage() == Stage::Waiting);
        match waits.and_then(|client| client.recipe().watched()) {
            Some(watched) => {
                WaitsOn::Watch { entry: name(&watched.path).to_string(), of: watched.owner.map(|owner| owner.client) }
            }
            None => WaitsOn::Reply { until: queue::due(moment, node, "silence") },
        }
    }

    fn entries(view: &View) -> Vec<queue::Entry> {
        current_leader(view).map_or_else(Vec::new, |(_, server)| queue_in(server.tree()))
    }
}
