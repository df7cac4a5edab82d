//! The abstraction as a model for the general checker.

use crate::space::{Space, State};
use faultline_check::model::{Model, StateProperty};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// One search of the abstraction. All of a program's searches share their memoised transitions.
#[derive(Clone)]
pub struct Pass {
    pub space: Arc<Mutex<Space>>,
    /// The properties to check, as bits.
    pub open: u32,
}

impl Pass {
    pub fn space(&self) -> MutexGuard<'_, Space> {
        self.space.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Model for Pass {
    type State = State;
    /// The successor, and the fingerprint under which it is visited. That depends on the earlier states, so the search must
    /// use one thread. [`Space::steps`] recovers the inputs of the few transitions that are replayed.
    type Action = (State, u64);

    fn initial_states(&self) -> Vec<State> {
        vec![self.space().initial()]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Self::Action>) {
        let mut space = self.space();
        if space.sites.locals.obstacle.is_none() {
            space.successors(state, self.open, actions);
        }
    }

    fn next_state(&self, _state: &State, (successor, _): &Self::Action) -> Option<State> {
        Some(*successor)
    }

    /// They count as one, so that the search stops at the first violation.
    fn properties(&self) -> Vec<StateProperty<Pass>> {
        let holds = |pass: &Pass, state: &State| pass.space().violated(state) & pass.open == 0;
        vec![StateProperty::always("invariants", "Every invariant holds", holds)]
    }

    fn fingerprint(&self, state: &State) -> u64 {
        state.fingerprint()
    }

    fn next_fingerprint(&self, _state: &State, (_, fingerprint): &Self::Action) -> Option<u64> {
        Some(*fingerprint)
    }

    fn shared_bytes(&self) -> u64 {
        let space = self.space();
        space.sites.bytes() + space.covers.bytes()
    }

    fn action_name(&self, _state: &State, _action: &Self::Action) -> String {
        String::new()
    }
}
