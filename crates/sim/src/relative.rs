//! The values in a state's identity that depend on the rest of the world: times count from now, and calls by whether
//! they are awaited. Collecting them apart lets the model checker hash a component once, for every state that has it.

use super::calls::CallId;
use serde::Serialize;
use std::cell::{Cell, RefCell};

#[derive(Clone, Copy, Serialize)]
pub(super) enum Relative {
    /// A clock reading in microseconds.
    Time(i64),
    /// When a timer is due. All overdue timers are alike.
    Deadline(u64),
    Call(CallId),
}

thread_local! {
    static IS_COLLECTING: Cell<bool> = const { Cell::new(false) };
    static WAS_USED: Cell<bool> = const { Cell::new(false) };
    static COLLECTED: RefCell<Vec<Relative>> = const { RefCell::new(Vec::new()) };
}

/// Runs `encode` with every relative value encoded as zero, and returns those values in order.
pub(super) fn collected(encode: impl FnOnce()) -> Vec<Relative> {
    IS_COLLECTING.set(true);
    encode();
    IS_COLLECTING.set(false);
    COLLECTED.take()
}

/// Runs `encode`, and returns whether it encoded any relative value.
pub(super) fn is_relative(encode: impl FnOnce()) -> bool {
    WAS_USED.set(false);
    encode();
    WAS_USED.get()
}

/// Suspends [`collected`] for `encode`.
pub(super) fn uncollected(encode: impl FnOnce()) {
    let was_collecting = IS_COLLECTING.replace(false);
    encode();
    IS_COLLECTING.set(was_collecting);
}

impl Relative {
    /// What to encode for this value: zero inside [`collected`], and otherwise its resolved form.
    pub fn encoded_as(self, resolved: u64) -> u64 {
        if !IS_COLLECTING.get() {
            WAS_USED.set(true);
            return resolved;
        }
        COLLECTED.with_borrow_mut(|values| values.push(self));
        0
    }
}
