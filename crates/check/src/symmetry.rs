//! Symmetry reduction. If neither actions nor properties distinguish some components of a model, states that differ
//! only by a permutation of them are equivalent, and one state per orbit is explored.

use super::model::{Model, Predicate, StateProperty};
use super::property::PropertyKind;

/// A model with interchangeable components.
pub trait Symmetric: Model {
    /// The canonical representative of the state's orbit.
    ///
    /// It must be a permutation of `state`, or the search can miss states. Several representatives for one orbit only
    /// weaken the reduction.
    fn representative(&self, state: &Self::State) -> Self::State;
}

/// A symmetry-reduced model. The search expands the first state that it reaches in each orbit, so counterexamples are
/// shortest runs of the original model.
pub struct Reduced<M: Model> {
    model: M,
    properties: Vec<StateProperty<M>>,
}

impl<M: Symmetric> Reduced<M> {
    /// None if there is a transition or liveness property: a cycle between orbits need not be a run of the model.
    pub fn of(model: M) -> Option<Reduced<M>> {
        let properties = model.properties();
        let by_state = |property: &StateProperty<M>| {
            property.kind != PropertyKind::Eventually && matches!(property.holds, Predicate::State(_))
        };
        properties.iter().all(by_state).then_some(Reduced { model, properties })
    }
}

impl<M: Symmetric> Model for Reduced<M> {
    type State = M::State;
    type Action = M::Action;

    fn initial_states(&self) -> Vec<M::State> {
        self.model.initial_states()
    }

    fn actions(&self, state: &M::State, actions: &mut Vec<M::Action>) {
        self.model.actions(state, actions);
    }

    fn next_state(&self, state: &M::State, action: &M::Action) -> Option<M::State> {
        self.model.next_state(state, action)
    }

    fn properties(&self) -> Vec<StateProperty<Reduced<M>>> {
        let properties = self.properties.iter().enumerate();
        properties
            .map(|(index, StateProperty { id, kind, title, .. })| StateProperty {
                id,
                kind: *kind,
                title,
                holds: Predicate::Mark(1 << index),
            })
            .collect()
    }

    fn marks(&self, state: &M::State) -> u32 {
        self.properties.iter().enumerate().fold(0, |marks, (index, property)| match property.holds {
            Predicate::State(holds) => marks | u32::from(holds(&self.model, state)) << index,
            Predicate::Step(_) | Predicate::Mark(_) => marks,
        })
    }

    fn fingerprint(&self, state: &M::State) -> u64 {
        self.model.fingerprint(&self.model.representative(state))
    }

    fn fingerprint_bits(&self) -> u32 {
        self.model.fingerprint_bits()
    }

    fn fingerprint_is_exact(&self) -> bool {
        self.model.fingerprint_is_exact()
    }

    fn is_same(&self, one: &M::State, other: &M::State) -> bool {
        self.model.is_same(&self.model.representative(one), &self.model.representative(other))
    }

    fn packed(&self, state: M::State) -> M::State {
        self.model.packed(state)
    }

    fn shared_bytes(&self) -> u64 {
        self.model.shared_bytes()
    }

    fn state_bytes(&self, state: &M::State) -> usize {
        self.model.state_bytes(state)
    }

    fn is_fault(&self, action: &M::Action) -> bool {
        self.model.is_fault(action)
    }

    fn action_name(&self, state: &M::State, action: &M::Action) -> String {
        self.model.action_name(state, action)
    }
}
