//! The buffer of newly discovered states, built and evaluated in BFS order.

use super::Model;
use super::evaluator::Evaluator;
use super::expand::Next;
use super::queue::{BLOCK_STATES, Block};

/// The maximum number of recycled blocks.
const SPARE_MAX: usize = 8;

pub(super) struct NewStates<S> {
    /// In the blocks that the queue will take over.
    pub blocks: Vec<Vec<S>>,
    /// Recycled blocks, to avoid allocation.
    spare: Vec<Vec<S>>,
    count: u32,
    /// The properties that are true in each state.
    pub truths: Vec<u32>,
    /// Decided properties, each with the index of its first witness.
    pub decided: Vec<(u32, u32)>,
    /// Heap bytes owned by the states.
    pub bytes: u64,
}

impl<S> Default for NewStates<S> {
    fn default() -> NewStates<S> {
        NewStates { blocks: Vec::new(), spare: Vec::new(), count: 0, truths: Vec::new(), decided: Vec::new(), bytes: 0 }
    }
}

impl<S> NewStates<S> {
    /// Reserves a block for a known number of states.
    pub fn expect(&mut self, states: usize) {
        if states > 0 {
            let block = self.spare.pop().unwrap_or_else(|| Vec::with_capacity(states.min(BLOCK_STATES)));
            self.blocks.push(block);
        }
    }

    /// Recycles an expanded block, unless there are enough spares.
    pub fn reuse(&mut self, Block { mut states, .. }: Block<S>) {
        if states.capacity() >= BLOCK_STATES && self.spare.len() < SPARE_MAX {
            states.clear();
            self.spare.push(states);
        }
    }

    /// Adds a successor of `parent`.
    ///
    /// # Panics
    /// If the model gave a fingerprint for an action that has no successor.
    pub fn add<M: Model<State = S>>(&mut self, evaluator: &Evaluator<M>, parent: &S, next: Next<M>) {
        let state = match next {
            Next::Made(state) => *state,
            Next::By(action) => {
                let state = evaluator.model.next_state(parent, &action);
                state.expect("an action whose fingerprint is known leads to a state")
            }
        };
        self.add_state(evaluator, state);
    }

    pub fn add_state<M: Model<State = S>>(&mut self, evaluator: &Evaluator<M>, state: S) {
        let state = evaluator.model.packed(state);
        let truths = evaluator.truths(&state);
        let decided = self.decided.iter().fold(evaluator.decided(truths), |open, (decided, _)| open & !decided);
        if decided != 0 {
            self.decided.push((decided, self.count));
        }

        self.count += 1;
        self.truths.push(truths);
        self.bytes += evaluator.model.state_bytes(&state) as u64;

        match self.blocks.last_mut().filter(|block| block.len() < block.capacity().min(BLOCK_STATES)) {
            Some(block) => block.push(state),
            None => {
                let mut block = self.spare.pop().unwrap_or_else(|| Vec::with_capacity(BLOCK_STATES));
                block.push(state);
                self.blocks.push(block);
            }
        }
    }

    /// Removes the blocks and resets the count.
    pub fn drain(&mut self) -> impl Iterator<Item = Vec<S>> {
        self.count = 0;
        self.blocks.drain(..)
    }
}
