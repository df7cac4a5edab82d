//! A protocol's nodes as a [`Model`]: all untimed interleavings, with faults from a budget, checked by the protocol's
//! own monitors.

mod budget;
mod faults;
mod generation;
mod memo;
mod model;
mod monitors;
mod order;
mod reduction;
mod sleep_set;
mod state;

pub use budget::{ALLOWANCES_MAX, Allowance, Budget};
pub use model::Transition;
pub use order::{Ordered, apart};
pub use reduction::Asymmetry;
pub use state::WorldState;

use super::property::Property;
use faultline_sim::interned::Outline;
use faultline_sim::partitions::{self, Sides};
use faultline_sim::recorder::Recorder;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{FaultIndex, MessageIndex, NodeId};
use faultline_sim::untimed::Names;
pub use faultline_sim::untimed::TimerRule;
use faultline_sim::world::{Action, World};
use memo::Memo;
use state::StateStore;
use std::sync::Mutex;

/// The untimed state space of a protocol.
pub struct StateSpace {
    topology: Topology,
    rule: TimerRule,
    budget: Budget,
    /// The candidate partitions, numbered from 1, and whether each is one-way.
    cuts: Vec<(Sides, bool)>,
    custom_faults: Vec<CustomFaultCall>,
    /// Whether partial-order reduction is on.
    uses_sleep_sets: bool,
    keeps_ignored_messages: bool,
    store: StateStore,
    /// Those that no thread is using.
    #[expect(clippy::vec_box, reason = "one is taken out for every state")]
    memos: Mutex<Vec<Box<Memo>>>,
    /// Replaces link IDs in the names of actions.
    names: Option<Box<dyn Names + Send + Sync>>,
}

/// A protocol-specific fault at a node, with its arguments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CustomFaultCall {
    pub node: NodeId,
    pub key: &'static str,
    pub arguments: Vec<u32>,
}

/// An action of the model: a protocol step, a fault or a recovery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Act {
    /// A step that runs to completion.
    Happens(Action),
    /// The node crashes after this many of the step's effects.
    CrashesIn(Action, u32),
    /// The node pauses after this many of the step's effects.
    PausesIn(Action, u32),
    Crash(NodeId),
    PowerLoss {
        node: NodeId,
        kept: u32,
    },
    Restart(NodeId),
    Pause(NodeId),
    /// A paused node resumes.
    Wake(NodeId),
    Drop(MessageIndex),
    Duplicate(MessageIndex),
    /// The partition with this number starts.
    Cut(FaultIndex),
    /// The partition with this number heals.
    Heal(FaultIndex),
    /// The custom fault at this index.
    CustomFault(u16),
}

impl Act {
    fn message_mut(&mut self) -> Option<&mut MessageIndex> {
        match self {
            Act::Happens(Action::Deliver(index))
            | Act::CrashesIn(Action::Deliver(index), _)
            | Act::PausesIn(Action::Deliver(index), _)
            | Act::Drop(index)
            | Act::Duplicate(index) => Some(index),
            _ => None,
        }
    }

    /// The message that it delivers, drops or duplicates.
    fn message(mut self) -> Option<MessageIndex> {
        self.message_mut().copied()
    }

    fn with_message(mut self, index: MessageIndex) -> Act {
        if let Some(own) = self.message_mut() {
            *own = index;
        }
        self
    }
}

impl StateSpace {
    /// The state space of these nodes under a timer rule and a fault budget, with at most 32 properties. The seed fixes
    /// the nodes' own random values.
    pub fn new(
        topology: Topology,
        seed: u64,
        properties: Vec<&'static Property>,
        rule: TimerRule,
        budget: Budget,
    ) -> StateSpace {
        let nodes = topology.nodes.len();
        let both_ways = partitions::both_ways(nodes).into_iter().map(|sides| (sides, false));
        let cuts = both_ways.chain(partitions::one_way(nodes).into_iter().map(|sides| (sides, true))).collect();
        let store = StateStore::new(World::new(&topology, seed), properties, Vec::new(), true);

        StateSpace {
            topology,
            rule,
            budget,
            cuts,
            custom_faults: Vec::new(),
            uses_sleep_sets: false,
            keeps_ignored_messages: false,
            store,
            memos: Mutex::default(),
            names: None,
        }
    }

    /// Enables these custom faults, within the budget.
    #[must_use]
    pub fn with_custom_faults(self, custom_faults: Vec<CustomFaultCall>) -> StateSpace {
        StateSpace { custom_faults, ..self }
    }

    /// Describes actions with these names instead of link IDs.
    #[must_use]
    pub fn with_names(self, names: impl Names + Send + Sync + 'static) -> StateSpace {
        StateSpace { names: Some(Box::new(names)), ..self }
    }

    /// Leaves a message in flight while its delivery would change nothing, as Stateright does.
    #[must_use]
    pub fn keeping_ignored_messages(self) -> StateSpace {
        StateSpace { keeps_ignored_messages: true, ..self }
    }

    /// For tests: runs every transition on the whole world, and gives every state its own nodes and monitors.
    #[must_use]
    pub fn without_sharing(self) -> StateSpace {
        let renamings = self.store.renamings.clone();
        StateSpace { store: self.store.with(renamings, false), memos: Mutex::default(), ..self }
    }

    pub fn rule(&self) -> TimerRule {
        self.rule
    }

    pub fn properties(&self) -> &[&'static Property] {
        self.store.properties()
    }

    fn world(&self, state: &WorldState) -> World {
        self.store.world(&state.row)
    }

    fn names(&self) -> &dyn Names {
        match &self.names {
            Some(names) => names.as_ref(),
            None => &self.topology,
        }
    }

    /// The sides of the partition with this number, and whether it is one-way.
    fn cut(&self, number: FaultIndex) -> &(Sides, bool) {
        &self.cuts[usize::from(number) - 1]
    }

    /// "the partition of c from p1, p2".
    fn partition_name(&self, number: FaultIndex) -> String {
        let (sides, one_way) = self.cut(number);
        let names =
            |side: &Vec<NodeId>| side.iter().map(|node| self.names().node(*node)).collect::<Vec<_>>().join(", ");
        let sides: Vec<String> = sides.iter().map(names).collect();
        format!("the {}partition of {}", if *one_way { "one-way " } else { "" }, sides.join(" from "))
    }

    /// The node at which an action happens; none for the network's actions.
    fn actor(&self, world: &Outline, act: Act) -> Option<NodeId> {
        match act {
            Act::Happens(action) | Act::CrashesIn(action, _) | Act::PausesIn(action, _) => world.node_of(action),
            Act::Drop(index) | Act::Duplicate(index) => world.node_of(Action::Deliver(index)),
            Act::Crash(node)
            | Act::PowerLoss { node, .. }
            | Act::Restart(node)
            | Act::Pause(node)
            | Act::Wake(node) => Some(node),
            Act::CustomFault(index) => Some(self.custom_faults[usize::from(index)].node),
            Act::Cut(_) | Act::Heal(_) => None,
        }
    }

    /// Applies an action. Returns the number of effects if it is an ordinary step, and none if it has no effect at all.
    fn apply(&self, world: &mut World, act: Act, recorder: &mut dyn Recorder) -> Option<u32> {
        match act {
            Act::Happens(action) => return Some(world.choose(action, self.rule, u32::MAX, recorder)),
            Act::CrashesIn(action, effects) => {
                let node = world.node_of(action);
                world.choose(action, self.rule, effects, recorder);
                if let Some(node) = node {
                    world.crash_now(node, None, recorder);
                }
            }
            Act::PausesIn(action, effects) => {
                let node = world.node_of(action);
                world.choose(action, self.rule, effects, recorder);
                if let Some(node) = node {
                    world.pause_now(node, recorder);
                }
            }
            Act::Crash(node) => world.crash_now(node, None, recorder),
            Act::PowerLoss { node, kept } => world.crash_now(node, Some(kept), recorder),
            Act::Restart(node) => world.restart_now(node, recorder),
            Act::Pause(node) => world.pause_now(node, recorder),
            Act::Wake(node) => world.wake_now(node, recorder),
            Act::Drop(message) => world.lose_now(message, recorder),
            Act::Duplicate(message) => world.double_now(message),
            Act::Cut(number) => {
                let (sides, one_way) = self.cut(number);
                world.cut_now(number, sides, *one_way, recorder);
            }
            Act::Heal(number) => world.heal_now(number, &self.cut(number).0, recorder),
            Act::CustomFault(index) => {
                let CustomFaultCall { node, key, arguments } = &self.custom_faults[usize::from(index)];
                if !world.inject_custom_now(*node, key, arguments, recorder) {
                    return None;
                }
            }
        }
        Some(0)
    }
}
