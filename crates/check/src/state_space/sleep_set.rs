//! Partial-order reduction with sleep sets (Godefroid, "Partial-Order Methods for the Verification of Concurrent
//! Systems", 1996, chapter 5): independent actions commute, so one order is enough.
//!
//! An action already explored from a state is *asleep* in the successors of later actions, for as long as the actions
//! taken are independent of it. Sleep sets prune transitions, never states, so no cycle proviso is needed. Visibility
//! matters in one respect: monitors are part of the state and see every step. A step that changes a monitor's state
//! depends on all others, and one in which a monitor reads a node depends on that node's actions.
//!
//! It is enough to keep the sleep set with which a state was first reached. Suppose that an unreduced BFS first reaches
//! x along s₀ a₁ s₁ … aₙ x, and that aₙ is asleep before the last step. Then u = aₙ was explored from some sⱼ before
//! aⱼ₊₁, and is independent of every later action. So z = sⱼ u was reached before sⱼ₊₁, z's successor under aⱼ₊₁ before
//! sⱼ₊₂, and so on: x was reached by aₙ₋₁ from a state expanded before sₙ₋₁, a contradiction. The transition that first
//! reaches a state is therefore never pruned: states, depths and counterexamples match the unreduced search.
//!
//! Faults never sleep, and they clear the sleep set: they share a budget, and a crash depends on everything at its
//! node.

use faultline_sim::network::NodeSet;
use faultline_sim::trace::NodeId;

/// The read and write set of a single-node action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Footprint {
    /// Identifies the action among the enabled ones.
    pub name: u64,
    pub node: NodeId,
    /// The nodes that monitors read.
    pub looked_at: NodeSet,
    /// Whether it changed a monitor's state.
    pub is_visible: bool,
}

impl Footprint {
    /// Whether the two actions commute when both are enabled.
    fn is_independent_of(&self, other: &Footprint) -> bool {
        let looks = |one: &Footprint, other: &Footprint| one.looked_at >> other.node.0 & 1 == 1;
        !self.is_visible && !other.is_visible && self.node != other.node && !looks(self, other) && !looks(other, self)
    }
}

/// The actions that need not be explored from a state. It is one word, because every state has one and most are empty.
#[derive(Clone, Default)]
pub(super) struct SleepSet(Option<Box<Box<[Footprint]>>>);

impl SleepSet {
    fn footprints(&self) -> &[Footprint] {
        self.0.as_deref().map_or(&[], |footprints| footprints)
    }

    pub fn has(&self, name: u64) -> bool {
        self.footprints().iter().any(|footprint| footprint.name == name)
    }

    /// Heap bytes owned by the set.
    pub fn bytes(&self) -> usize {
        size_of_val(self.footprints())
    }

    /// Starts the set of actions that are asleep or already explored in a state.
    pub fn tried(&self) -> Tried {
        Tried(self.footprints().to_vec())
    }
}

/// See [`SleepSet::tried`].
pub(super) struct Tried(Vec<Footprint>);

impl Tried {
    /// Records an action as explored and returns its successor's sleep set, which is empty without a footprint.
    pub fn then(&mut self, footprint: Option<Footprint>) -> SleepSet {
        let Some(footprint) = footprint else { return SleepSet::default() };
        let asleep: Box<[_]> = self.0.iter().filter(|before| before.is_independent_of(&footprint)).copied().collect();
        self.0.push(footprint);
        SleepSet((!asleep.is_empty()).then(|| Box::new(asleep)))
    }
}
