//! The monitors of a state. Those of a program depend only on the fields that they read, so their results are memoised.

use super::local::{Item, LocalStep};
use super::state::hash_of;
use super::tables::{LocalId, Tables};
use crate::watch::Watch;
use faultline_check::IdMap;
use faultline_program::ProgramNode;
use faultline_sim::fingerprint::Hasher;
use faultline_sim::name::{LocalName, MessageName};
use faultline_sim::node::Visibility;
use faultline_sim::time::Instant;
use faultline_sim::trace::{Local, Message, NodeId, Step, StepKind, Trace};
use smallvec::SmallVec;
use std::sync::Arc;

/// The estimated size of a copy of the monitors.
const MONITORS_BYTES: u64 = 400;

/// A set of properties, by their indices in the search.
pub(super) type Properties = u64;

pub(super) struct Monitors {
    pub watch: Watch,
    pub identity: u64,
    /// The liveness properties that are pending.
    pub pending: Properties,
    /// The safety properties that their latest steps have violated.
    pub violated: Properties,
    /// Whether a property is reached or at a limit.
    pub has_findings: bool,
}

/// Shows steps to monitors.
#[derive(Default)]
pub(super) struct Observer {
    /// Which properties are still checked.
    pub open: Vec<bool>,
    memo: IdMap<u64, Arc<Monitors>>,
    /// Holds only what the current step refers to.
    trace: Trace,
    /// How often monitors have run.
    pub evaluations: u64,
}

/// Where steps happen: at one of a state's nodes, and at its time.
#[derive(Clone, Copy)]
pub(super) struct Scene<'a> {
    pub tables: &'a Tables,
    pub locals: &'a [LocalId],
    pub node: NodeId,
    pub now: Instant,
}

pub(super) fn members(properties: Properties) -> impl Iterator<Item = usize> {
    (0..(Properties::BITS - properties.leading_zeros()) as usize).filter(move |index| properties >> index & 1 == 1)
}

fn fields_hash(visibility: Visibility) -> u64 {
    if let Visibility::Fields(hash) = visibility { hash } else { 0 }
}

fn set_of(indices: Vec<usize>) -> Properties {
    indices.into_iter().fold(0, |set, index| set | 1 << index)
}

impl Monitors {
    pub fn new(watch: Watch, violated: Properties) -> Arc<Monitors> {
        let mut hasher = Hasher::fast();
        watch.hash_into(&mut hasher);
        let has_findings = watch.reached().next().is_some() || watch.limits().next().is_some();
        Arc::new(Monitors {
            identity: hasher.finish(),
            pending: set_of(watch.pending()),
            violated,
            has_findings,
            watch,
        })
    }
}

impl Observer {
    /// Forgets its results, which hold only for the same properties.
    pub fn clear(&mut self) {
        self.memo = IdMap::default();
    }

    pub fn bytes(&self) -> u64 {
        self.memo.len() as u64 * MONITORS_BYTES
    }

    /// Updates the monitors after these steps of a node. Returns the safety properties that they violate.
    pub fn observe(
        &mut self,
        monitors: &mut Arc<Monitors>,
        scene: Scene,
        steps: &[(LocalStep, Visibility)],
    ) -> Properties {
        // A monitor in Rust can read anything in a step, so its results are not memoised.
        if let [(_, Visibility::Steps), ..] = steps {
            *monitors = self.evaluate(monitors, scene, steps);
            return monitors.violated;
        }

        let mut violated = 0;
        let mut before = scene.tables.local(scene.locals[scene.node.index()]).visibility;
        for step in steps {
            let fields = scene.locals.iter().enumerate().map(|(node, local)| {
                let visibility =
                    if node == scene.node.index() { step.1 } else { scene.tables.local(*local).visibility };
                fields_hash(visibility)
            });
            // The key has all that a program's monitors read: the observed fields of every node, their own state, and what
            // a crash has replaced, or any step while a liveness property is pending.
            let is_down = ProgramNode::of(&*step.0.node).is_some_and(|node| node.process.memory().is_none());
            let replaced = fields_hash(std::mem::replace(&mut before, step.1));
            let change =
                [if monitors.pending == 0 && !is_down { 0 } else { replaced }, u64::from(is_down) << scene.node.0];
            let key = hash_of(fields.chain(change).chain([monitors.identity]));
            *monitors = self.memo.get(&key).cloned().unwrap_or_else(|| {
                let evaluated = self.evaluate(monitors, scene, std::slice::from_ref(step));
                self.memo.insert(key, evaluated.clone());
                evaluated
            });
            violated |= monitors.violated;
        }
        violated
    }

    fn evaluate(&mut self, monitors: &Monitors, scene: Scene, steps: &[(LocalStep, Visibility)]) -> Arc<Monitors> {
        self.evaluations += 1;
        let mut watch = monitors.watch.branch(&self.open);
        let mut violated = Vec::new();
        let node = |local: &LocalId| scene.tables.local(*local).local.node.clone();
        let mut nodes: SmallVec<[_; 8]> = scene.locals.iter().map(node).collect();

        for (LocalStep { kind, node, item }, _) in steps {
            nodes[scene.node.index()] = node.clone();
            for item in item.iter() {
                self.record(item, *kind, scene);
            }
            watch.observe(Step { at: scene.now, node: scene.node, kind: *kind }, &self.trace, &nodes, &mut violated);
        }
        Monitors::new(watch, set_of(violated))
    }

    /// Makes the item the trace's only message, record or timer. No monitor reads its ordinal.
    fn record(&mut self, Item { payload, peer, after }: &Item, step: StepKind, Scene { node, now, .. }: Scene) {
        let kind = payload.kind();
        let subject = payload.subject();
        let payload = payload.clone();
        self.trace.messages.clear();
        self.trace.locals.clear();

        let Some((peer, connected)) = *peer else {
            let name = LocalName { node, kind, subject, ordinal: 1 };
            return self.trace.locals.push(Local { name, payload, due: now + *after });
        };

        let (from, to) = if matches!(step, StepKind::Send(_)) { (node, peer) } else { (peer, node) };
        let name = MessageName { to, kind, subject, from, ordinal: 1 };
        self.trace.messages.push(Message { name, payload, connected, sent: 0, due: now, ends: Vec::new() });
    }
}
