//! How a proof makes a system's states fewer. A run uses none of this.

use super::System;
use crate::bytecode::Symbol;
use crate::limits;
use crate::runtime::heap::Heap;
use crate::runtime::opaque::ID_MARK;
use crate::runtime::pack::Destination;
use crate::runtime::value::Value;
use faultline_text::id::has_id;
use std::sync::atomic::Ordering;

#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct Simplifications {
    /// Whether `unique()` returns the lowest of its node's IDs that is not [held](crate::Process::hold_ids).
    pub reuses_ids: bool,
    /// Whether a statement can meet the locks of transactions that have been rolled back early.
    pub hides_transactions: bool,
    /// Whether `for key in rows` keeps only the keys, if nothing else refers to `rows`.
    pub forgets_loop_values: bool,
    /// One bit for each node on which a task's slot depends on its request, and not on the order of arrival.
    pub spreads_tasks: u16,
}

impl System {
    /// Whether the program spells out something that could equal a result of `unique()`, reused or not.
    pub fn mentions_id(&self) -> bool {
        self.constants.text.contains(ID_MARK) || has_id(&self.constants.text)
    }

    /// The first line whose result has depended on the order of two results of `unique()`. It is 0 inside a component.
    pub fn line_ordering_ids(&self) -> Option<u16> {
        self.probes.line_ordering_ids.get().copied()
    }

    /// Whether a handler or a property has told reused IDs apart by more than their equality, or a node has run out of them.
    pub fn needs_fresh_ids(&self) -> bool {
        self.probes.needs_fresh_ids.load(Ordering::Relaxed)
    }

    /// The slot that a new task tries first.
    pub(crate) fn home_slot(&self, heap: &Heap, node: u8, method: Symbol, arguments: &[Value]) -> usize {
        if self.simplifications.spreads_tasks >> node & 1 == 0 {
            return 0;
        }

        // Two requests with the same home only merge fewer states.
        let mut hash = u32::from(method.0);
        for byte in heap.pack(arguments, Destination::Memory).unwrap_or_default().bytes.iter() {
            hash = hash.wrapping_mul(31).wrapping_add(u32::from(*byte));
        }

        // A duplicate of the request takes the next slot, so homes are even.
        let mixed = hash.wrapping_mul(0x9e37_79b9) >> 16;
        2 * mixed as usize % limits::TASKS
    }
}
