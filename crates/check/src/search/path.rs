//! Reconstruction of counterexamples and witnesses.

use super::{Model, Search, Witness};

/// A run of a model, action by action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Path<S> {
    pub initial: S,
    /// Each action's name and resulting state.
    pub steps: Vec<(String, S)>,
}

impl<M: Model> Search<'_, M> {
    /// The path to a witness.
    pub(super) fn path(&self, witness: Witness) -> Option<Path<M::State>> {
        let (mut position, mut positions) = match witness {
            Witness::State(position) => (position, Vec::new()),
            Witness::Step(parent, action) => (parent, vec![action]),
        };

        let initial = loop {
            match self.reached_by(position) {
                (None, initial) => break initial,
                (Some(parent), action) => {
                    positions.push(action);
                    position = parent;
                }
            }
        };

        positions.reverse();
        self.replay(initial, &positions)
    }

    /// A state's parent position and action index; for an initial state, its index among the initial states.
    pub(super) fn reached_by(&self, position: u32) -> (Option<u32>, u16) {
        let state = self.order.state(position, &self.shards);
        self.shards[state.shard()].reached_by(state.index())
    }

    /// Replays actions by index from an initial state. None if the model is nondeterministic.
    pub(super) fn replay(&self, initial: u16, positions: &[u16]) -> Option<Path<M::State>> {
        let initial = self.evaluator.model.initial_states().into_iter().nth(usize::from(initial))?;
        let mut path = Path { initial, steps: Vec::with_capacity(positions.len()) };
        let mut actions = Vec::new();

        for position in positions {
            let state = path.last();
            actions.clear();
            self.evaluator.model.actions(state, &mut actions);
            let action = actions.get(usize::from(*position))?;
            let next = self.evaluator.model.next_state(state, action)?;
            let name = self.evaluator.model.action_name(state, action);
            path.steps.push((name, next));
        }
        Some(path)
    }
}

impl<S> Path<S> {
    pub(super) fn without_states(self) -> Path<()> {
        Path { initial: (), steps: self.steps.into_iter().map(|(name, _)| (name, ())).collect() }
    }

    /// The final state.
    pub fn last(&self) -> &S {
        self.steps.last().map_or(&self.initial, |(_, state)| state)
    }
}
