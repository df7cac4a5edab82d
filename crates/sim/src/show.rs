//! View models: the plain data that protocols expose for display, so that views stay independent of protocols.

pub mod contents;
mod history;
mod logs;
mod shards;
mod tables;
mod timeline;
mod views;

pub use history::{Contradiction, Effect, Explained, History, Operation};
pub use logs::{EntryState, Epoch, LogEntry, Logs, Quorum, QuorumOn, ServerLog, ServerRole};
pub use shards::{RowState, ShardRows, Shards};
pub use tables::{IndexRecord, LockMark, RecordAccess, TableIndex, Tables, TransactionLane};
pub use timeline::{Service, TimedRequest, Timeline};
pub use views::{Backlog, Bucket, Figure, MachineState, TimeWindow, View};

use super::payload::{Outcome, Subject};
use super::time::{Instant, Span};
use super::trace::NodeId;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// The category of a node's status. It is never shown by colour alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StatusKind {
    /// No work in progress.
    Idle,
    /// Working, with no commitment made.
    Busy,
    /// Blocked on another node.
    Waiting,
    /// Holds a contended resource.
    Holding,
    /// Has decided.
    Decided(Outcome),
}

/// A node's status label: one or two words and a category.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeStatus {
    pub word: Text,
    /// The kind of status.
    pub kind: StatusKind,
}

impl NodeStatus {
    pub const fn new(en: &'static str, zh: &'static str, kind: StatusKind) -> NodeStatus {
        NodeStatus { word: Text::new(en, zh), kind }
    }
}

/// A condition that holds over an interval. It is drawn as a bar beside the lifeline and measured for comparisons.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Condition {
    pub kind: ConditionKind,
    pub subject: Subject,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum ConditionKind {
    /// Holds a lock or reservation.
    Holds,
    /// Believes that it holds one, but the granting service disagrees.
    BelievesToHold,
    /// Waits for another to release a lock or reservation.
    WaitsForLock,
    /// Has voted and cannot decide unilaterally.
    InDoubt,
    /// Considers itself the leader, whether or not others follow it.
    Leads,
}

impl ConditionKind {
    /// In ascending order.
    pub(crate) const ALL: [ConditionKind; 5] = [
        ConditionKind::Holds,
        ConditionKind::BelievesToHold,
        ConditionKind::WaitsForLock,
        ConditionKind::InDoubt,
        ConditionKind::Leads,
    ];
}

/// A structured view of a run's state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Panel {
    Ledger(Ledger),
    Queue(Queue),
    Ring(HashRing),
    Loads(Loads),
    Mailboxes(Mailboxes),
    Logs(Logs),
    History(History),
    Shards(Shards),
    Program(ProgramMarks),
    Views(Vec<View>),
    Tables(Tables),
    Contents(Vec<contents::Section>),
    /// The nodes whose first field is an older value than another node has.
    Stale(Vec<NodeId>),
}

/// The lines of a program's source that matter at one event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProgramMarks {
    /// The lines that the event ran, the latest last.
    pub ran: Vec<u16>,
    /// Where each task waits.
    pub waiting: Vec<(NodeId, u16)>,
    /// Run-time errors and violated invariants.
    pub failed: Vec<(u16, Text)>,
    /// The fields that a violated invariant reads, by the label of their row or the title of their table.
    pub blamed: Vec<(NodeId, Text)>,
    /// The lines that the event printed.
    pub printed: Vec<String>,
}

/// Databases with their rows, and a sum over them that must be conserved.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ledger {
    pub title: Text,
    pub databases: Vec<Database>,
    pub sum: Option<ConservedSum>,
}

/// One database of a ledger.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Database {
    pub node: NodeId,
    pub name: Text,
    /// What the numbers count: "units", "yuan".
    pub unit: Text,
    pub rows: Vec<Row>,
    /// What else the database keeps, in the same local transactions as its rows.
    pub journals: Vec<Journal>,
}

/// An auxiliary table, such as a TCC fence table or an outbox.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Journal {
    pub name: Text,
    /// Each line's key and value: "t1", "TRIED".
    pub lines: Vec<(String, Text)>,
}

/// The amounts that unfinished transactions have reserved in a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reserved {
    /// Deducted from the available amount, but not yet confirmed.
    pub frozen: i64,
    /// Expected, and not available yet.
    pub pending: i64,
}

/// A row with its committed and uncommitted values, its reservations, and its lock holder and waiters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    pub key: String,
    pub initially: i64,
    pub committed: i64,
    pub uncommitted: Option<i64>,
    /// None where nothing is ever reserved.
    pub reserved: Option<Reserved>,
    pub locked_by: Option<Subject>,
    pub waiting: Vec<Subject>,
}

/// A sum of committed values across databases. It must equal `expected` when no transaction is in progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConservedSum {
    pub name: Text,
    pub expected: i64,
    pub now: i64,
    /// Whether a transaction is in progress: decided at one database and not yet at another.
    pub in_progress: bool,
    /// An optional breakdown. The amounts add up to `now`.
    pub parts: Vec<SumPart>,
}

/// The membership of a hash ring. Key placement is too expensive to compute at every step, so `protocols::placement`
/// derives it on demand.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HashRing {
    pub title: Text,
    pub owners: Vec<Owner>,
    /// The latest, if there has been one.
    pub change: Option<RingChange>,
    /// The run's seed, on which the owners' addresses may depend.
    pub seed: u64,
}

/// Why a ring's members have changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RingChange {
    /// A node has joined or left.
    Registration,
    /// A node was marked down, or up again.
    Health,
}

/// A node that can own keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Owner {
    pub node: NodeId,
    /// Whether it is a member now; `was_available` is the same before the last membership change.
    pub available: bool,
    pub was_available: bool,
    /// Its relative share of the keys.
    pub weight: u32,
    /// It has reached its load bound, so its keys spill over to the next node.
    pub full: bool,
    /// It stays available, and keeps its keys, until the ring's keeper finds out.
    pub outage: Option<OwnerOutage>,
}

/// An owner's crash or pause, while it lasts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnerOutage {
    pub is_pause: bool,
    /// Whether it began after the last membership change.
    pub is_after_change: bool,
}

/// The load on several nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Loads {
    pub title: Text,
    pub nodes: Vec<Load>,
}

/// The load on one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Load {
    pub node: NodeId,
    /// Whether its callers consider it healthy.
    pub available: bool,
    /// Requests since it started. The unanswered ones are `in_flight` (in transit or being served) or `waiting`
    /// (queued).
    pub requests: u32,
    pub in_flight: u32,
    pub waiting: u32,
}

/// One term of a [`ConservedSum`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SumPart {
    pub name: Text,
    pub amount: i64,
}

/// A lock with its holder, its stale holders, its wait queue and the writes to the protected resource.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Queue {
    pub title: Text,
    pub lock: LockState,
    /// The stale holders: clients that wrongly believe that they hold the lock, oldest first.
    pub stale_holders: Vec<StaleHolder>,
    /// In grant order if the lock is fair, otherwise in arrival order.
    pub waiters: Vec<Waiter>,
    /// Each server's grant, for quorum locks such as Redlock. Otherwise empty.
    pub grants: Vec<ServerGrant>,
    /// The latest writes that reached the resource, oldest first.
    pub writes: Vec<ResourceWrite>,
    /// The end of the latest hold, if it has woken anybody, until another client asks for the lock.
    pub ended: Option<EndedHold>,
}

/// The end of a hold, and the waiters that were notified of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EndedHold {
    pub node: NodeId,
    pub how: HoldEnd,
    pub woken: Vec<NodeId>,
}

/// What has ended a hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum HoldEnd {
    /// By its holder.
    Released,
    SessionExpired,
    /// By another client, or by an operator.
    Deleted,
}

impl Queue {
    /// A queue without stale holders, grants or writes.
    pub fn of(title: Text, lock: LockState, waiters: Vec<Waiter>) -> Queue {
        Queue { title, lock, stale_holders: Vec::new(), waiters, grants: Vec::new(), writes: Vec::new(), ended: None }
    }
}

/// The state of a lock according to the lock service.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LockState {
    Free,
    /// The lock service is down.
    Unknown,
    Held(Holder),
}

/// The holder of a lock according to the lock service.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Holder {
    pub node: NodeId,
    /// When it was granted.
    pub since: Instant,
    /// Whether the holder knows. False while it is down, or while the response is in flight or lost.
    pub believes: bool,
    pub fencing_token: Option<u64>,
    /// `None` if the lock never expires.
    pub lease: Option<Lease>,
    /// The number of renewals acknowledged to the holder.
    pub renewals: u32,
    /// How many clients still wait although they had asked before it.
    pub overtaken: u32,
    /// The name of its entry in the service's queue, if any.
    pub entry: Option<String>,
}

impl Holder {
    /// A holder that knows it has the lock, without a lease or a fencing token.
    pub const fn of(node: NodeId, since: Instant) -> Holder {
        Holder { node, since, believes: true, fencing_token: None, lease: None, renewals: 0, overtaken: 0, entry: None }
    }
}

/// A lease, timed by the grantor's clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lease {
    /// The expiry time, assuming no renewal and no clock fault.
    pub ends: Instant,
    /// The duration from a grant or renewal to expiry.
    pub length: Span,
}

/// A stale holder: a client that wrongly believes that it holds the lock.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StaleHolder {
    pub node: NodeId,
    /// When its belief became false.
    pub since: Instant,
    pub fencing_token: Option<u64>,
}

/// A client that waits for the lock.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Waiter {
    pub node: NodeId,
    /// When it started waiting, or `None` if it has given up and only its queue entry remains.
    pub since: Option<Instant>,
    pub waits_on: WaitsOn,
    /// How often it has asked in vain during this wait.
    pub refusals: u32,
    /// The name of its entry in the service's queue, if any.
    pub entry: Option<String>,
}

/// What a waiter waits on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum WaitsOn {
    /// A response, with its deadline.
    Reply { until: Option<Instant> },
    /// The next poll.
    Poll { at: Option<Instant> },
    /// A release notification, with the time at which it retries without one.
    Subscription { until: Option<Instant> },
    /// A watch on the deletion of a queue entry, with that entry's owner.
    Watch { entry: String, of: Option<NodeId> },
    /// Nothing: it is down, or does not know that it is queued.
    Nothing,
}

/// One server's grant in a quorum lock.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ServerGrant {
    pub server: NodeId,
    pub state: GrantState,
}

/// The state of the lock on one server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum GrantState {
    Free,
    Down,
    To { client: NodeId, lease: Option<Lease> },
}

/// A write that reached the resource.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResourceWrite {
    pub node: NodeId,
    pub at: Instant,
    pub fencing_token: Option<u64>,
    /// Whether the resource accepted it.
    pub accepted: bool,
    /// The status.
    pub status: WriterStatus,
}

/// The writer's lock status when its write arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum WriterStatus {
    /// The lock had not been granted to a later client.
    Current,
    /// It had, but the resource had accepted no write from that client yet, so fencing cannot detect it.
    Stale,
    /// It had, and the resource had already accepted a write from that client.
    Overtaken,
}

/// The message queues at nodes: outbox tables, topics and dead-letter queues.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mailboxes {
    pub title: Text,
    pub boxes: Vec<Mailbox>,
}

/// One message queue, in arrival order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mailbox {
    pub node: NodeId,
    pub name: Text,
    pub letters: Vec<QueuedMessage>,
}

/// A queued message and its state, in a word or two.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QueuedMessage {
    /// Its display name: `t1`.
    pub name: String,
    pub state: Text,
    /// The kind of status.
    pub kind: StatusKind,
}
