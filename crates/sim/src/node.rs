//! Type-erased nodes, so that the driver is compiled once for all protocols.

use super::calls::CallId;
use super::changes::ChangeReader;
use super::choice::{ChoicePoint, Pick};
use super::clock::LocalTime;
use super::fingerprint::{Hasher, hash_into};
use super::payload::Payload;
use super::role::{Durable, Effect, Now, RecordOf, Role, turn};
use super::rules::{Closure, Transport};
use super::show::{Condition, NodeStatus};
use super::trace::NodeId;
use faultline_text::Text;
use std::any::Any;
use std::sync::Arc;

/// The object-safe interface of a node. [`process`] creates one from a [`Role`].
pub trait Node: Send + Sync {
    fn start(&mut self, now: Now, effects: &mut Vec<Effect>);
    fn receive(&mut self, now: Now, from: NodeId, message: &dyn Payload, effects: &mut Vec<Effect>);
    fn fire(&mut self, now: Now, timer: &dyn Payload, effects: &mut Vec<Effect>);
    fn disconnected(&mut self, now: Now, peer: NodeId, effects: &mut Vec<Effect>);
    /// The same, for a node to which the cause matters.
    fn closed(&mut self, now: Now, peer: NodeId, _cause: Closure, effects: &mut Vec<Effect>) {
        self.disconnected(now, peer, effects);
    }
    /// Applies a custom fault to the disk and the process. Returns whether it had any effect.
    fn on_custom_fault(&mut self, now: Now, key: &str, arguments: &[u32], effects: &mut Vec<Effect>) -> bool;
    /// Appends a record to the log, not yet durable.
    fn write(&mut self, record: &dyn Payload);
    /// Makes the first `count` unsynced records durable and notifies the role.
    fn synced(&mut self, now: Now, count: usize, effects: &mut Vec<Effect>);
    /// The number of unsynced records.
    fn unsynced(&self) -> usize;
    fn has_disk(&self) -> bool;
    /// Whether nothing waits for its fsyncs, which then [take longer](crate::rules::BACKGROUND_FSYNC).
    fn syncs_in_background(&self) -> bool {
        false
    }
    /// Discards the volatile state. Only the first `kept` unsynced records survive.
    fn crash(&mut self, kept: usize);
    /// Feeds the node's identity (volatile and durable state) to `hasher`.
    fn hash_into(&self, hasher: &mut Hasher);
    /// Appends the calls whose responses it waits for, if it numbers its calls.
    fn awaited_calls(&self, _calls: &mut Vec<CallId>) {}
    /// For a call that it waits for: a number below 32 that depends only on its state, and stays while it waits.
    fn slot_of(&self, _call: CallId) -> Option<u8> {
        None
    }
    /// Replaces the number of every call that it waits for or must respond to, and that of its next call.
    fn renumber_calls(&mut self, _next: u32, _renumbered: &mut dyn FnMut(CallId) -> u32) {}
    /// How many responses from this node it waits for.
    fn responses_awaited(&self, _from: NodeId) -> usize {
        0
    }
    /// How many requests of this kind from this node it is still working on.
    fn requests_in_progress(&self, _from: NodeId, _request: &dyn Payload) -> usize {
        0
    }
    /// How a message that it sends on a connection travels.
    fn transport(&self, _to: NodeId, _message: &dyn Payload) -> Transport {
        Transport::Stream
    }
    /// Keeps the connection of a delayed pooled message open, while its sender goes on with others. Returns the message as it
    /// will arrive, if that differs.
    fn detach(&mut self, _from: NodeId, _message: &dyn Payload) -> Option<Arc<dyn Payload>> {
        None
    }
    /// Whether it has a session for this client, which a partition ends even if nothing is sent.
    fn has_session(&self, _client: NodeId) -> bool {
        false
    }
    /// How many transactions of this client it has that are each on a connection of their own.
    fn pooled_sessions(&self, _client: NodeId) -> u8 {
        0
    }
    /// Gives its next handler these picks.
    fn pick(&mut self, _picks: &[Pick]) {}
    /// The choices that it has made since then, or in its latest handler.
    fn choices(&self) -> &[ChoicePoint] {
        &[]
    }
    /// What properties can see of it.
    fn visibility(&self) -> Visibility {
        Visibility::Steps
    }
    /// For the model checker: if it stores messages, it keeps at most this many equal ones from now on. Returns
    /// whether it does.
    fn fold_retries(&mut self, _most: u8) -> bool {
        false
    }
    /// Whether its latest handler has discarded a message for that reason.
    fn has_folded_retry(&self) -> bool {
        false
    }
    /// How its latest handler used time, if it runs a program.
    fn time_use(&self) -> TimeUse<'_> {
        TimeUse::default()
    }
    /// The limit of the interpreter that has stopped it, if any. What follows says nothing about the design.
    fn limit(&self) -> Option<&Text> {
        None
    }
    /// The status label, or `None` while the node is down.
    fn status(&self) -> Option<NodeStatus>;
    fn conditions(&self, now: LocalTime) -> Vec<Condition>;
    /// See [`Role::changed_conditions`].
    fn changed_conditions(&self, _changes: &mut ChangeReader) -> Option<Vec<Condition>> {
        None
    }
    fn as_any(&self) -> &dyn Any;
    fn cloned(&self) -> Arc<dyn Node>;
}

/// What properties can see of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Visibility {
    /// Its whole state, and each of its steps.
    Steps,
    /// Only the fields that have this hash.
    Fields(u64),
    Nothing,
}

#[derive(Clone, Copy, Default)]
pub struct TimeUse<'a> {
    pub reads_clock: bool,
    /// The durations that it evaluated, in microseconds.
    pub durations: &'a [u64],
}

/// A role with its configuration and its disk.
#[derive(Clone)]
pub struct Process<R: Role> {
    setup: R::Setup,
    /// None while the node is down.
    role: Option<R>,
    /// What completed fsyncs have made durable.
    durable: R::Durable,
    /// Records written since the last completed fsync, in order.
    unsynced: Vec<RecordOf<R>>,
}

/// A node that runs the role.
pub fn process<R: Role>(setup: R::Setup) -> Arc<dyn Node> {
    Arc::new(Process::<R> { setup, role: None, durable: R::Durable::default(), unsynced: Vec::new() })
}

/// Downcasts a node to its volatile and durable state, if it runs role `R`. The volatile state is `None` while it is
/// down.
pub fn look<R: Role>(node: &dyn Node) -> Option<(Option<&R>, &R::Durable)> {
    let process = node.as_any().downcast_ref::<Process<R>>()?;
    Some((process.role.as_ref(), &process.durable))
}

impl<R: Role> Process<R> {
    /// Downcasts a payload. A node only receives payloads of its own protocol.
    fn own<T: super::payload::Named>(payload: &dyn Payload) -> &T {
        payload.get().expect("a protocol's nodes send each other its own messages only")
    }
}

impl<R: Role> Node for Process<R> {
    fn start(&mut self, now: Now, effects: &mut Vec<Effect>) {
        self.role = Some(R::start(&self.setup, &mut turn(now, &self.durable, effects)));
    }

    fn receive(&mut self, now: Now, from: NodeId, message: &dyn Payload, effects: &mut Vec<Effect>) {
        if let Some(role) = &mut self.role {
            role.receive(from, Self::own(message), &mut turn(now, &self.durable, effects));
        }
    }

    fn fire(&mut self, now: Now, timer: &dyn Payload, effects: &mut Vec<Effect>) {
        if let Some(role) = &mut self.role {
            role.fire(Self::own(timer), &mut turn(now, &self.durable, effects));
        }
    }

    fn disconnected(&mut self, now: Now, peer: NodeId, effects: &mut Vec<Effect>) {
        if let Some(role) = &mut self.role {
            role.disconnected(peer, &mut turn(now, &self.durable, effects));
        }
    }

    fn on_custom_fault(&mut self, now: Now, key: &str, arguments: &[u32], effects: &mut Vec<Effect>) -> bool {
        let on_disk = self.durable.on_custom_fault(key, arguments);
        let in_process = match &mut self.role {
            Some(role) => role.on_custom_fault(key, arguments, &mut turn(now, &self.durable, effects)),
            None => false,
        };
        on_disk || in_process
    }

    fn write(&mut self, record: &dyn Payload) {
        self.unsynced.push(Self::own::<RecordOf<R>>(record).clone());
    }

    fn synced(&mut self, now: Now, count: usize, effects: &mut Vec<Effect>) {
        for record in self.unsynced.drain(..count.min(self.unsynced.len())) {
            self.durable.apply(&record);
        }
        if let Some(role) = &mut self.role {
            role.synced(&mut turn(now, &self.durable, effects));
        }
    }

    fn has_disk(&self) -> bool {
        R::Durable::IS_ON_DISK
    }

    fn unsynced(&self) -> usize {
        self.unsynced.len()
    }

    fn crash(&mut self, kept: usize) {
        self.role = None;
        self.unsynced.truncate(kept);
        for record in self.unsynced.drain(..) {
            self.durable.apply(&record);
        }
    }

    fn hash_into(&self, hasher: &mut Hasher) {
        hash_into(&(&self.role, &self.durable, &self.unsynced), hasher);
    }

    fn status(&self) -> Option<NodeStatus> {
        self.role.as_ref().map(|role| role.status(&self.durable))
    }

    fn conditions(&self, now: LocalTime) -> Vec<Condition> {
        self.role.as_ref().map_or_else(Vec::new, |role| role.conditions(&self.durable, now))
    }

    fn changed_conditions(&self, changes: &mut ChangeReader) -> Option<Vec<Condition>> {
        self.role.as_ref()?.changed_conditions(&self.durable, changes)
    }

    fn as_any(&self) -> &dyn Any {
        self
    }

    fn cloned(&self) -> Arc<dyn Node> {
        Arc::new(self.clone())
    }
}
