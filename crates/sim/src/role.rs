//! The node API: a role is a state machine with one handler per event. A handler updates volatile state immediately and
//! queues effects. The driver applies them one at a time, so a fault can be injected between any two.

use super::changes::ChangeReader;
use super::clock::{LocalTime, WallTime};
use super::payload::{Named, Payload};
use super::random::draw;
use super::show::{Condition, NodeStatus};
use super::time::Span;
use super::trace::NodeId;
use serde::Serialize;
use std::sync::Arc;

/// State that survives a crash: the result of replaying the node's write-ahead log.
pub trait Durable: Clone + Default + Serialize + Send + Sync + 'static {
    /// Whether the node has a disk.
    const IS_ON_DISK: bool = true;
    type Record: Named;
    /// Applies the next log record.
    fn apply(&mut self, record: &Self::Record);
    /// Applies a custom fault to the disk, such as losing a record, even while the node is down. Returns whether it
    /// had any effect.
    fn on_custom_fault(&mut self, _key: &str, _arguments: &[u32]) -> bool {
        false
    }
}

/// Durable state that is just the log itself.
#[derive(Clone, Debug, Serialize)]
pub struct Records<R>(pub Vec<R>);

impl<R> Default for Records<R> {
    fn default() -> Records<R> {
        Records(Vec::new())
    }
}

impl<R: Named> Durable for Records<R> {
    type Record = R;
    fn apply(&mut self, record: &R) {
        self.0.push(record.clone());
    }
}

/// The durable state of a node without a disk.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Diskless;

/// The uninhabited record type of [`Diskless`].
#[derive(Clone, Debug, Serialize)]
pub enum NoRecord {}

impl Named for NoRecord {
    fn kind(&self) -> &'static str {
        match *self {}
    }
    fn subject(&self) -> super::payload::Subject {
        match *self {}
    }
}

impl Durable for Diskless {
    const IS_ON_DISK: bool = false;
    type Record = NoRecord;
    fn apply(&mut self, record: &NoRecord) {
        match *record {}
    }
}

/// A node's state machine: its volatile state and its event handlers.
///
/// Handlers must be deterministic. Clocks, random values and I/O all go through the [`Turn`].
pub trait Role: Clone + Serialize + Send + Sync + Sized + 'static {
    /// The protocol's messages.
    type Message: Named;
    type Timer: Named;
    type Durable: Durable;
    /// Immutable configuration, such as parameters and peers. It survives restarts.
    type Setup: Clone + Send + Sync + 'static;

    /// Builds the volatile state from the disk, at the first start and after every restart.
    fn start(setup: &Self::Setup, turn: &mut Turn<Self>) -> Self;
    /// Handles a message.
    fn receive(&mut self, from: NodeId, message: &Self::Message, turn: &mut Turn<Self>);
    /// Handles an expired timer.
    fn fire(&mut self, _timer: &Self::Timer, _turn: &mut Turn<Self>) {}
    /// Called when an fsync completes. [`Turn::disk`] now includes its records.
    fn synced(&mut self, _turn: &mut Turn<Self>) {}
    /// Called when the connection to `peer` breaks. Its in-flight messages are lost.
    fn disconnected(&mut self, _peer: NodeId, _turn: &mut Turn<Self>) {}
    /// Handles one of the protocol's custom faults. Returns whether it had any effect.
    fn on_custom_fault(&mut self, _key: &str, _arguments: &[u32], _turn: &mut Turn<Self>) -> bool {
        false
    }

    /// The node's status label.
    fn status(&self, disk: &Self::Durable) -> NodeStatus;
    /// The active conditions, without duplicates: locks held, waits and in-doubt transactions.
    fn conditions(&self, _disk: &Self::Durable, _now: LocalTime) -> Vec<Condition> {
        Vec::new()
    }
    /// The active conditions of the subjects that `changes` reads from the role's logs, or `None` if
    /// [`conditions`](Role::conditions) must be asked. A role that can have hundreds of conditions implements it, so
    /// that an event's cost does not grow with their number.
    fn changed_conditions(&self, _disk: &Self::Durable, _changes: &mut ChangeReader) -> Option<Vec<Condition>> {
        None
    }
}

/// The log record type of a role.
pub type RecordOf<R> = <<R as Role>::Durable as Durable>::Record;

/// A side effect queued by a handler. Effects are applied in order.
#[derive(Clone, Debug)]
pub enum Effect {
    Send { to: NodeId, payload: Arc<dyn Payload>, connected: bool },
    Write { record: Arc<dyn Payload> },
    Fsync,
    Set { timer: Arc<dyn Payload>, after: Span },
    Cancel { timer: Arc<dyn Payload> },
}

/// The node's ID, its clock readings and the run's seed at an event.
#[derive(Clone, Copy, Debug)]
pub struct Now {
    pub me: NodeId,
    pub monotonic: LocalTime,
    pub wall: WallTime,
    pub seed: u64,
}

/// A handler's context: it reads the disk and the clocks, and queues effects.
pub struct Turn<'a, R: Role> {
    now: Now,
    disk: &'a R::Durable,
    effects: &'a mut Vec<Effect>,
}

impl<R: Role> Turn<'_, R> {
    /// This node.
    pub fn me(&self) -> NodeId {
        self.now.me
    }

    /// The durable state as of the last completed fsync. After a restart, everything that survived the crash.
    pub fn disk(&self) -> &R::Durable {
        self.disk
    }

    /// The monotonic clock.
    pub fn now(&self) -> LocalTime {
        self.now.monotonic
    }

    /// The node's wall clock, which can be skewed and can jump.
    pub fn wall(&self) -> WallTime {
        self.now.wall
    }

    /// Returns 64 random bits keyed only by the run's seed, `purpose` and `name`. Equal keys give equal values, even on
    /// different nodes.
    pub fn draw(&self, purpose: &str, name: &[u64]) -> u64 {
        draw(self.now.seed, purpose, name)
    }

    /// For a choice that is fixed under the usual seed. Any other uses [`Turn::draw`].
    pub fn seed(&self) -> u64 {
        self.now.seed
    }

    /// Sends a datagram, which may be dropped, duplicated or reordered.
    pub fn send(&mut self, to: NodeId, message: R::Message) {
        self.effects.push(Effect::Send { to, payload: Arc::new(message), connected: false });
    }

    /// Sends over a TCP-like connection: in order and exactly once, until the connection breaks.
    pub fn send_connected(&mut self, to: NodeId, message: R::Message) {
        self.effects.push(Effect::Send { to, payload: Arc::new(message), connected: true });
    }

    /// Appends to the log; durable only after an [`fsync`](Turn::fsync).
    pub fn write(&mut self, record: RecordOf<R>) {
        self.effects.push(Effect::Write { record: Arc::new(record) });
    }

    /// Makes all earlier writes durable. This handler's later effects wait for it to complete; other events do not.
    pub fn fsync(&mut self) {
        self.effects.push(Effect::Fsync);
    }

    /// Sets a timer on the monotonic clock, replacing any timer of the same kind and subject.
    pub fn set(&mut self, timer: R::Timer, after: Span) {
        self.effects.push(Effect::Set { timer: Arc::new(timer), after });
    }

    /// Cancels the timer of this kind and subject, if it is set.
    pub fn cancel(&mut self, timer: R::Timer) {
        self.effects.push(Effect::Cancel { timer: Arc::new(timer) });
    }
}

pub(super) fn turn<'a, R: Role>(now: Now, disk: &'a R::Durable, effects: &'a mut Vec<Effect>) -> Turn<'a, R> {
    Turn { now, disk, effects }
}
