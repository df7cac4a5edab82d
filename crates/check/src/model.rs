//! The [`Model`] trait: the transition system that the model checker explores. Implemented by hand-written
//! specifications and by [`crate::state_space::StateSpace`].

use super::property::PropertyKind;

/// A transition system. All methods are pure, so any number of threads may call them.
pub trait Model: Send + Sync {
    /// Equal states must have the same successors.
    type State: Clone + Eq + Send + Sync;
    /// The label of a transition.
    type Action: Send + Sync;

    fn initial_states(&self) -> Vec<Self::State>;
    /// Appends the actions enabled in `state`, in a deterministic order; at most 65,535. An existential with several
    /// witnesses appears once per witness, as TLC counts it.
    fn actions(&self, state: &Self::State, actions: &mut Vec<Self::Action>);
    /// The successor state; none if the action turns out to be disabled.
    fn next_state(&self, state: &Self::State, action: &Self::Action) -> Option<Self::State>;
    /// The properties to check.
    fn properties(&self) -> Vec<StateProperty<Self>>
    where
        Self: Sized;

    /// A well-mixed 64-bit hash; equal states have equal fingerprints.
    fn fingerprint(&self, state: &Self::State) -> u64;
    /// The successor's fingerprint, if it can be computed without building the successor, so that the search builds
    /// only unvisited states. If this returns a fingerprint, the successor must exist.
    fn next_fingerprint(&self, _state: &Self::State, _action: &Self::Action) -> Option<u64> {
        None
    }
    /// The number of low fingerprint bits in use, at most 64; the rest are 0. Fewer bits need less memory.
    fn fingerprint_bits(&self) -> u32 {
        64
    }
    /// Whether fingerprints are collision-free (for example, a bijective mix of a state of at most 64 bits).
    fn fingerprint_is_exact(&self) -> bool {
        false
    }
    /// Whether two states with the same fingerprint are equal.
    fn is_same(&self, one: &Self::State, other: &Self::State) -> bool {
        one == other
    }
    /// Compresses a new state for storage.
    fn packed(&self, state: Self::State) -> Self::State {
        state
    }
    /// Bytes of state data stored in the model itself.
    fn shared_bytes(&self) -> u64 {
        0
    }
    /// Heap bytes owned by a state.
    fn state_bytes(&self, _state: &Self::State) -> usize {
        0
    }
    /// Whether the action is a fault. Liveness is checked on the assumption that faults eventually stop.
    fn is_fault(&self, _action: &Self::Action) -> bool {
        false
    }
    /// The state's bits for [`Predicate::Mark`] properties.
    fn marks(&self, _state: &Self::State) -> u32 {
        0
    }
    /// Why the property at this index is violated in a counterexample's last state, if its title doesn't say enough.
    fn why(&self, _state: &Self::State, _index: usize) -> Option<String> {
        None
    }
    /// The action's label in a counterexample, when taken in `state`.
    fn action_name(&self, state: &Self::State, action: &Self::Action) -> String;
}

/// The predicate of a property.
pub enum Predicate<M: Model + ?Sized> {
    /// A state predicate.
    State(fn(&M, &M::State) -> bool),
    /// A transition predicate over the states before and after. Only for `always`.
    Step(fn(&M, &M::State, &M::State) -> bool),
    /// A bit of [`Model::marks`]. An `eventually` of this kind can become false again, so it must hold infinitely
    /// often.
    Mark(u32),
}

impl<M: Model + ?Sized> Clone for Predicate<M> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<M: Model + ?Sized> Copy for Predicate<M> {}

/// A property of a model.
pub struct StateProperty<M: Model + ?Sized> {
    /// In kebab-case.
    pub id: &'static str,
    pub kind: PropertyKind,
    /// A short sentence: "No two resource managers decide differently".
    pub title: &'static str,
    pub holds: Predicate<M>,
}

impl<M: Model + ?Sized> StateProperty<M> {
    /// Safety: an invariant of every state.
    pub fn always(id: &'static str, title: &'static str, holds: fn(&M, &M::State) -> bool) -> Self {
        StateProperty { id, kind: PropertyKind::Always, title, holds: Predicate::State(holds) }
    }

    /// Safety: holds for every transition from the first state to the second.
    pub fn always_step(id: &'static str, title: &'static str, holds: fn(&M, &M::State, &M::State) -> bool) -> Self {
        StateProperty { id, kind: PropertyKind::Always, title, holds: Predicate::Step(holds) }
    }

    /// Reachability: holds in some state.
    pub fn sometimes(id: &'static str, title: &'static str, holds: fn(&M, &M::State) -> bool) -> Self {
        StateProperty { id, kind: PropertyKind::Sometimes, title, holds: Predicate::State(holds) }
    }

    /// Liveness: every run in which faults stop reaches a state where it holds.
    pub fn eventually(id: &'static str, title: &'static str, holds: fn(&M, &M::State) -> bool) -> Self {
        StateProperty { id, kind: PropertyKind::Eventually, title, holds: Predicate::State(holds) }
    }
}
