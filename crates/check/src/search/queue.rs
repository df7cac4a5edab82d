//! The BFS frontier.

use std::collections::VecDeque;

/// States per block, the unit of work for one thread.
pub(super) const BLOCK_STATES: usize = 256;

/// Consecutive frontier states.
pub(super) struct Block<S> {
    /// The BFS position of the first.
    pub first: u32,
    pub states: Vec<S>,
}

impl<S> Block<S> {
    /// The state at this BFS position, counted from 1.
    pub fn state(&self, position: u32) -> &S {
        &self.states[(position - 1 - self.first) as usize]
    }
}

/// First in, first out.
pub(super) struct Queue<S> {
    blocks: VecDeque<Block<S>>,
    /// The BFS position of the next state to be added.
    end: u32,
    len: usize,
    /// The total capacity of the blocks, in states.
    capacity: usize,
}

impl<S> Queue<S> {
    pub fn new() -> Queue<S> {
        Queue { blocks: VecDeque::new(), end: 0, len: 0, capacity: 0 }
    }

    /// Appends up to [`BLOCK_STATES`] states. Takes over their allocation unless they fit in the last block.
    pub fn adopt(&mut self, mut states: Vec<S>) {
        let added = states.len();
        let first = self.end;
        self.end += added as u32;
        self.len += added;

        match self.blocks.back_mut().filter(|block| block.states.len() + added <= BLOCK_STATES) {
            Some(block) => {
                self.capacity -= block.states.capacity();
                block.states.append(&mut states);
                self.capacity += block.states.capacity();
            }
            None => {
                // A narrow search has one block per level, which is recycled.
                if states.len() < states.capacity() / 2 && !self.blocks.is_empty() {
                    states.shrink_to_fit();
                }
                self.capacity += states.capacity();
                self.blocks.push_back(Block { first, states });
            }
        }
    }

    /// Dequeues up to this many states.
    pub fn take(&mut self, states: usize) -> Vec<Block<S>> {
        let mut left = states.min(self.len);
        let mut taken = Vec::new();
        self.len -= left;

        while left > 0
            && let Some(mut block) = self.blocks.pop_front()
        {
            self.capacity -= block.states.capacity();
            if block.states.len() > left {
                let rest = block.states.split_off(left);
                self.capacity += rest.capacity();
                self.blocks.push_front(Block { first: block.first + left as u32, states: rest });
            }
            left -= block.states.len();
            taken.push(block);
        }

        taken
    }

    /// Removes the most recently added state.
    pub fn pop(&mut self) -> Option<S> {
        let block = self.blocks.back_mut()?;
        let state = block.states.pop()?;
        if block.states.is_empty() {
            self.capacity -= block.states.capacity();
            self.blocks.pop_back();
        }
        self.end -= 1;
        self.len -= 1;
        Some(state)
    }

    /// The number of states ever added, which is the next BFS position.
    pub fn end(&self) -> u32 {
        self.end
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn bytes(&self) -> u64 {
        (self.capacity * size_of::<S>() + self.blocks.capacity() * size_of::<Block<S>>()) as u64
    }
}
