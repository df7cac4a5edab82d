//! The model checker's state: unpacked while it is expanded, and a short vector of interned IDs in the frontier. See
//! [`faultline_sim::parts`].

use super::budget::Remaining;
use super::sleep_set::SleepSet;
use crate::intern::Interner;
use crate::property::{Monitor, MonitorOutput, View};
use faultline_sim::fingerprint::{Hasher, encoded, hash_into};
use faultline_sim::network::NodeSet;
use faultline_sim::node::Node;
use faultline_sim::parts::{Part, nodes_of};
use faultline_sim::recorder::Recorder;
use faultline_sim::trace::{Local, LocalIndex, Message, MessageIndex, Step, Trace};
use faultline_sim::world::World;
use faultline_text::Text;
use std::borrow::Cow;
use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// A world, its monitors' states and the remaining fault budget.
#[derive(Clone)]
pub struct WorldState {
    repr: Repr,
    /// See [`crate::model::Model::marks`].
    pub(super) marks: u32,
    /// The hash of the state's identity.
    pub(super) fingerprint: u64,
    pub(super) sleep_set: SleepSet,
}

#[derive(Clone)]
enum Repr {
    Unpacked(Box<Unpacked>),
    Packed(Box<[u32]>),
}

/// An executable state.
#[derive(Clone)]
pub(super) struct Unpacked {
    pub world: World,
    /// The messages and records that monitors can look up.
    pub names: Trace,
    pub watched: Vec<Watched>,
    pub remaining: Remaining,
    /// The interned IDs of its nodes, if it was unpacked from a row.
    pub nodes: Vec<u32>,
}

#[derive(Clone)]
pub(super) struct Watched {
    pub monitor: BoxedMonitor,
    pub status: MonitorStatus,
}

pub(super) struct BoxedMonitor(pub Box<dyn Monitor>);

impl Clone for BoxedMonitor {
    fn clone(&self) -> Self {
        BoxedMonitor(self.0.cloned())
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum MonitorStatus {
    Nothing,
    Broken(Text),
    Met,
    Pending(Text),
}

/// Compares fingerprints; [`StateStore::is_same`] is exact.
impl PartialEq for WorldState {
    fn eq(&self, other: &WorldState) -> bool {
        self.fingerprint == other.fingerprint
    }
}

impl Eq for WorldState {}

impl fmt::Debug for WorldState {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "WorldState({:016x})", self.fingerprint)
    }
}

impl WorldState {
    /// Heap bytes owned by the state.
    pub(super) fn bytes(&self) -> usize {
        let repr = match &self.repr {
            Repr::Unpacked(_) => size_of::<Unpacked>(),
            Repr::Packed(row) => size_of_val(&row[..]),
        };
        repr + self.sleep_set.bytes()
    }
}

impl Unpacked {
    pub fn identified(self, marks: u32, sleep_set: SleepSet) -> WorldState {
        let mut hasher = Hasher::keyed(0);
        self.hash_into(&mut hasher);
        WorldState { repr: Repr::Unpacked(Box::new(self)), marks, fingerprint: hasher.finish(), sleep_set }
    }

    /// Feeds the state's identity to `hasher`.
    fn hash_into(&self, hasher: &mut Hasher) {
        self.world.hash_into(hasher);
        self.remaining.hash_into(hasher);
        self.hash_watched(hasher);
    }

    /// The hash of the monitors' states.
    pub fn monitor_hash(&self) -> u64 {
        let mut hasher = Hasher::keyed(0);
        self.hash_watched(&mut hasher);
        hasher.finish()
    }

    fn hash_watched(&self, hasher: &mut Hasher) {
        for Watched { monitor, status } in &self.watched {
            monitor.0.hash_into(hasher);
            hasher.number(status.code());
        }
    }
}

impl MonitorStatus {
    fn code(&self) -> u64 {
        match self {
            MonitorStatus::Nothing => 0,
            MonitorStatus::Broken(_) => 1,
            MonitorStatus::Met => 2,
            MonitorStatus::Pending(_) => 3,
        }
    }

    /// The reason, if violated or pending.
    pub fn why(&self) -> Option<&Text> {
        match self {
            MonitorStatus::Broken(why) | MonitorStatus::Pending(why) => Some(why),
            MonitorStatus::Nothing | MonitorStatus::Met => None,
        }
    }
}

/// The interned components of all states.
pub(super) struct StateStore {
    /// A template world with the same nodes.
    template: World,
    parts: Interner<Part>,
    watched: Interner<Watched>,
    remaining: Interner<Remaining>,
    bytes: AtomicU64,
}

impl StateStore {
    pub fn new(template: World) -> StateStore {
        let (parts, watched, remaining) = (Interner::default(), Interner::default(), Interner::default());
        StateStore { template, parts, watched, remaining, bytes: 0.into() }
    }

    /// Packs a state into IDs: the remaining budget, the monitors, then the world's own row.
    pub fn packed(&self, state: WorldState) -> WorldState {
        let WorldState { repr, marks, fingerprint, sleep_set } = state;
        let Repr::Unpacked(unpacked) = repr else { return WorldState { repr, marks, fingerprint, sleep_set } };
        let remaining = encoded(|hasher| unpacked.remaining.hash_into(hasher));
        let mut row = vec![self.remaining.intern(&remaining, || self.keep(&remaining, unpacked.remaining))];
        for watched in &unpacked.watched {
            let encoding = encoded(|hasher| {
                watched.monitor.0.hash_into(hasher.number(watched.status.code()));
                hash_into(&watched.status.why(), hasher);
            });
            // Monitors of different properties may have the same encoding.
            let encoding = [&[row.len() as u8][..], &encoding].concat();
            row.push(self.watched.intern(&encoding, || self.keep(&encoding, watched.clone())));
        }
        let mut number = |encoding: &[u8], make: &mut dyn FnMut() -> Part| {
            self.parts.intern(encoding, || self.keep(encoding, make()))
        };
        let before: Vec<(u32, &Part)> =
            unpacked.nodes.iter().map(|number| (*number, self.parts.get(*number))).collect();
        unpacked.world.take_apart(&unpacked.names, &before, &mut number, &mut row);
        WorldState { repr: Repr::Packed(row.into()), marks, fingerprint, sleep_set }
    }

    fn keep<T>(&self, encoding: &[u8], thing: T) -> T {
        self.bytes.fetch_add(Part::bytes(encoding) as u64, Ordering::Relaxed);
        thing
    }

    /// Unpacks a state.
    pub fn unpack<'a>(&self, state: &'a WorldState, properties: usize) -> Cow<'a, Unpacked> {
        let row = match &state.repr {
            Repr::Unpacked(unpacked) => return Cow::Borrowed(unpacked),
            Repr::Packed(row) => row,
        };
        let of_world = &row[1 + properties..];
        let (world, names) = self.template.put_together(of_world, |number| self.parts.get(number));
        let nodes = nodes_of(of_world, world.nodes().len()).to_vec();
        let watched = row[1..=properties].iter().map(|number| self.watched.get(*number).clone()).collect();
        Cow::Owned(Unpacked { world, names, watched, remaining: *self.remaining.get(row[0]), nodes })
    }

    /// Compares two states by their full encodings.
    pub fn is_same(&self, one: &WorldState, other: &WorldState, properties: usize) -> bool {
        let [one, other] = [one, other].map(|state| {
            let unpacked = self.unpack(state, properties);
            encoded(|hasher| unpacked.hash_into(hasher))
        });
        one == other
    }

    /// Approximate memory use.
    pub fn bytes(&self) -> u64 {
        self.bytes.load(Ordering::Relaxed)
    }
}

/// Feeds each step to the monitors, and records what they may look up.
pub(super) struct MonitorRecorder<'a> {
    pub names: &'a mut Trace,
    pub watched: &'a mut [Watched],
    /// The nodes that monitors have read.
    pub looked_at: NodeSet,
}

impl Recorder for MonitorRecorder<'_> {
    fn message(&mut self, _index: MessageIndex, message: Message) {
        self.names.messages.push(message);
    }

    fn local(&mut self, _index: LocalIndex, local: Local) {
        self.names.locals.push(local);
    }

    fn step(&mut self, step: Step, nodes: &[Arc<dyn Node>]) {
        let view = View::new(step, self.names, nodes);
        for Watched { monitor, status } in &mut *self.watched {
            if matches!(status, MonitorStatus::Broken(_)) {
                continue;
            }
            *status = match monitor.0.observe(&view) {
                MonitorOutput::Unchanged => continue,
                MonitorOutput::Broken(why) => MonitorStatus::Broken(why),
                MonitorOutput::Met => MonitorStatus::Met,
                MonitorOutput::Pending(why) => MonitorStatus::Pending(why),
            };
        }
        self.looked_at |= view.looked_at();
    }
}
