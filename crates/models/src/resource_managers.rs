//! `rmState` of the transaction commit specifications, two bits per resource manager.

/// A resource manager's state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RmState {
    Working = 0,
    Prepared = 1,
    Committed = 2,
    Aborted = 3,
}

/// The low bit of each of the 32 pairs.
const LOW: u64 = 0x5555_5555_5555_5555;

/// The pairs of `states` that equal `rm_state`, as their low bits; pairs beyond the resource managers are `Working`.
fn matching(states: u64, rm_state: RmState) -> u64 {
    let differing = states ^ (LOW * rm_state as u64);
    !(differing | differing >> 1) & LOW
}

/// Whether resource manager `rm` is in this state.
pub(super) fn is(states: u64, rm: u32, rm_state: RmState) -> bool {
    states >> (2 * rm) & 3 == rm_state as u64
}

/// Sets the state of resource manager `rm`.
pub(super) fn set(states: u64, rm: u32, rm_state: RmState) -> u64 {
    states & !(3 << (2 * rm)) | (rm_state as u64) << (2 * rm)
}

/// The number of resource managers in this state, which must not be `Working`.
pub(super) fn count(states: u64, rm_state: RmState) -> u32 {
    matching(states, rm_state).count_ones()
}

/// `TCConsistent`: no resource manager has aborted while another has committed.
pub(super) fn consistent(states: u64) -> bool {
    count(states, RmState::Aborted) == 0 || count(states, RmState::Committed) == 0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_state_is_packed_into_two_bits() {
        let states = set(set(set(0, 0, RmState::Aborted), 3, RmState::Committed), 2, RmState::Prepared);
        assert!(
            is(states, 0, RmState::Aborted) && is(states, 1, RmState::Working) && is(states, 3, RmState::Committed)
        );
        assert_eq!(
            [RmState::Prepared, RmState::Committed, RmState::Aborted].map(|rm_state| count(states, rm_state)),
            [1; 3]
        );
        assert!(!consistent(states) && consistent(set(states, 0, RmState::Committed)));
        assert_eq!(set(states, 3, RmState::Working) >> 6, 0);
    }
}
