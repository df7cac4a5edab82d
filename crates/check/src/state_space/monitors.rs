//! Monitors as components of a state, and how they observe an action.

use super::state::StateStore;
use crate::property::{Monitor, MonitorOutput, Property, PropertyKind, View};
use faultline_sim::bookkeeping;
use faultline_sim::fingerprint::{Hasher, append_encoding, encoded, hash_into};
use faultline_sim::interned::Outline;
use faultline_sim::network::NodeSet;
use faultline_sim::node::Node;
use faultline_sim::recorder::Recorder;
use faultline_sim::renaming::Renaming;
use faultline_sim::trace::{Local, LocalIndex, Message, MessageIndex, NodeId, Step, Trace};
use faultline_text::Text;
use smallvec::SmallVec;
use std::sync::Arc;

type Process = Arc<dyn Node>;

const BOOKKEEPING_BYTES: usize = size_of::<u64>();

pub(super) struct Watched {
    /// The property's index. Monitors of different properties may have the same encoding.
    index: usize,
    monitor: Box<dyn Monitor>,
    /// The latest output that was not [`MonitorOutput::Unchanged`], if any.
    status: MonitorOutput,
    /// The result of [`encode`].
    encoding: Box<[u8]>,
    /// The hash of its identity.
    pub hash: u64,
}

impl Watched {
    /// The ID of a property's initial monitor.
    pub fn initial(store: &StateStore, index: usize, property: &Property) -> u32 {
        let monitor = (property.monitor)();
        let status = MonitorOutput::Unchanged;
        let mut encoding = Vec::new();
        encode(index, &*monitor, &status, &mut encoding);
        Watched::intern(store, index, &*monitor, &status, &mut encoding)
    }

    /// `key` holds the result of [`encode`], and is extended by the status's text.
    fn intern(
        store: &StateStore,
        index: usize,
        monitor: &dyn Monitor,
        status: &MonitorOutput,
        key: &mut Vec<u8>,
    ) -> u32 {
        let length = key.len();
        append_encoding(key, |hasher| hash_into(&reason(status), hasher));
        store.monitor_id(key, || {
            let monitor = monitor.cloned();
            let encoding = &key[..length];
            let hash = hashed(&encoding[..length - BOOKKEEPING_BYTES]);
            Watched { index, monitor, status: status.clone(), encoding: encoding.into(), hash }
        })
    }

    pub fn holds(&self, kind: PropertyKind) -> bool {
        match kind {
            PropertyKind::Always => !matches!(self.status, MonitorOutput::Broken(_)),
            PropertyKind::Sometimes => self.status == MonitorOutput::Met,
            PropertyKind::Eventually => self.why().is_none(),
        }
    }

    /// The reason, if violated or pending.
    pub fn why(&self) -> Option<&Text> {
        reason(&self.status)
    }

    pub fn identity(&self) -> &[u8] {
        &self.encoding[..self.encoding.len() - BOOKKEEPING_BYTES]
    }

    pub(crate) fn renamed_hash(&self, renaming: &Renaming) -> u64 {
        hashed(&renaming.during(|| encoded(|hasher| identify(self.index, &*self.monitor, &self.status, hasher))))
    }
}

fn reason(status: &MonitorOutput) -> Option<&Text> {
    match status {
        MonitorOutput::Broken(why) | MonitorOutput::Pending(why) => Some(why),
        MonitorOutput::Unchanged | MonitorOutput::Met => None,
    }
}

/// Encodes a monitor's identity. It omits the status's text, which explains a verdict but never affects one.
fn identify(index: usize, monitor: &dyn Monitor, status: &MonitorOutput, hasher: &mut Hasher) {
    let code = match status {
        MonitorOutput::Unchanged => 0,
        MonitorOutput::Broken(_) => 1,
        MonitorOutput::Met => 2,
        MonitorOutput::Pending(_) => 3,
    };
    monitor.hash_into(hasher.bytes(&[index as u8, code]));
}

/// Replaces `bytes` with a monitor's identity and the hash of its [`bookkeeping`] fields.
fn encode(index: usize, monitor: &dyn Monitor, status: &MonitorOutput, bytes: &mut Vec<u8>) {
    bytes.clear();
    let omitted = bookkeeping::hashed(|| append_encoding(bytes, |hasher| identify(index, monitor, status, hasher)));
    bytes.extend_from_slice(&omitted.to_le_bytes());
}

fn hashed(identity: &[u8]) -> u64 {
    Hasher::keyed(1).bytes(identity).finish()
}

/// The steps of one action.
pub(super) struct Log {
    pub trace: Trace,
    /// The only node whose process can change.
    actor: Option<NodeId>,
    /// Each with the actor as it was then, if that differs from the step before.
    steps: SmallVec<[(Step, Option<Process>); 4]>,
}

impl Log {
    pub fn new(trace: Trace, actor: Option<NodeId>) -> Log {
        Log { trace, actor, steps: SmallVec::new() }
    }
}

impl Recorder for Log {
    fn message(&mut self, _index: MessageIndex, message: Message) {
        self.trace.messages.push(message);
    }

    fn local(&mut self, _index: LocalIndex, local: Local) {
        self.trace.locals.push(local);
    }

    fn step(&mut self, step: Step, nodes: &[Process]) {
        let last = self.steps.iter().rev().find_map(|(_, process)| process.as_ref());
        let process = self.actor.map(|actor| &nodes[actor.index()]);
        let changed = process.filter(|process| last.is_none_or(|last| !Arc::ptr_eq(last, process))).cloned();
        self.steps.push((step, changed));
    }
}

/// Shows actions to monitors. Few actions change a monitor, so it keeps its working copies for the next one.
#[derive(Default)]
pub(super) struct Observer {
    /// By property.
    copies: Vec<WorkingCopy>,
    nodes: Vec<Process>,
    encoding: Vec<u8>,
}

struct WorkingCopy {
    /// The interned monitor that it equals.
    id: u32,
    monitor: Box<dyn Monitor>,
    is_reusable: bool,
    is_violated: bool,
    /// The action's latest output that was not [`MonitorOutput::Unchanged`].
    output: Option<MonitorOutput>,
}

impl Observer {
    /// Returns the monitors' next ID, and the nodes that they read.
    pub fn observe(&mut self, store: &StateStore, monitors: u32, outline: &Outline, log: &Log) -> (u32, NodeSet) {
        let before = &store.monitors(monitors).ids;
        self.load(store, before, outline);
        let read = self.replay(log);

        // A monitor keeps its ID only if its status and its whole state, bookkeeping included, are unchanged.
        for (index, copy) in self.copies.iter_mut().enumerate() {
            let watched = store.monitor(copy.id);
            let output = &copy.output;
            let status = output.as_ref().unwrap_or(&watched.status);
            let has_same_status = store.is_sharing() && (output.is_none() || *status == watched.status);
            if !(has_same_status && copy.monitor.is_known_to_equal(&*watched.monitor)) {
                encode(index, &*copy.monitor, status, &mut self.encoding);
                if !has_same_status || *self.encoding != *watched.encoding {
                    copy.id = Watched::intern(store, index, &*copy.monitor, status, &mut self.encoding);
                }
            }
            copy.output = None;
        }

        let after = || self.copies.iter().map(|copy| copy.id);
        let is_unchanged = after().eq(before.iter().copied());
        let next = if is_unchanged { monitors } else { store.monitors_id(after()) };
        (next, read)
    }

    fn load(&mut self, store: &StateStore, ids: &[u32], outline: &Outline) {
        for (index, &id) in ids.iter().enumerate() {
            if self.copies.get(index).is_none_or(|copy| copy.id != id || !copy.is_reusable) {
                let Watched { monitor, status, .. } = store.monitor(id);
                let is_violated = matches!(status, MonitorOutput::Broken(_));
                let is_reusable = monitor.is_fully_hashed();
                let monitor = monitor.cloned();
                put(&mut self.copies, index, WorkingCopy { id, monitor, is_reusable, is_violated, output: None });
            }
        }

        for (index, process) in outline.processes().enumerate() {
            if self.nodes.get(index).is_none_or(|loaded| !Arc::ptr_eq(loaded, process)) {
                put(&mut self.nodes, index, process.clone());
            }
        }
    }

    /// Shows every step to every monitor, and returns the nodes that they read.
    fn replay(&mut self, log: &Log) -> NodeSet {
        let mut read = 0;
        for (step, process) in &log.steps {
            if let Some((actor, process)) = log.actor.zip(process.as_ref()) {
                self.nodes[actor.index()] = process.clone();
            }

            let view = View::new(*step, &log.trace, &self.nodes);
            // A violation is final, so freezing its monitor changes no verdict.
            for copy in self.copies.iter_mut().filter(|copy| !copy.is_violated) {
                let output = copy.monitor.observe(&view);
                if !matches!(output, MonitorOutput::Unchanged) {
                    copy.is_violated = matches!(output, MonitorOutput::Broken(_));
                    copy.output = Some(output);
                }
            }
            read |= view.looked_at();
        }
        read
    }
}

/// Replaces the item at an index, or appends the next one.
fn put<T>(items: &mut Vec<T>, index: usize, item: T) {
    match items.get_mut(index) {
        Some(old) => *old = item,
        None => items.push(item),
    }
}
