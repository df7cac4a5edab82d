//! `TwoPhase`: Gray and Lamport's two-phase commit. Messages are a grow-only set, so loss and duplication need no
//! actions. A resource manager prepares or aborts spontaneously. The transaction manager commits once all have
//! prepared, or aborts at any time before.
//!
//! Gray and Lamport, "Consensus on Transaction Commit" (2004); tlaplus/Examples, transaction_commit/TwoPhase.tla. A state
//! is one number of 4n + 4 bits for n resource managers.

use super::resource_managers::{RmState, consistent, count, is, set};
use super::{Constant, ReferenceModel, searched, searched_by_symmetry};
use faultline_check::model::{Model, StateProperty};
use faultline_check::symmetry::Symmetric;
use faultline_sim::fingerprint::mix_within;

/// The maximum that fits into 64 bits. The state space exhausts memory long before that.
const RMS_MAX: u32 = 15;

pub static MODEL: ReferenceModel = ReferenceModel {
    id: "two-phase",
    names: &["TwoPhase"],
    title: "two-phase commit",
    source: "tlaplus/Examples, transaction_commit/TwoPhase.tla",
    constants: &[Constant { key: "rms", meaning: "resource managers", default: 3, minimum: 1, maximum: RMS_MAX }],
    search: |values, options, watch| Ok(searched(&TwoPhase { rms: values[0] }, options, watch)),
    by_symmetry: Some(|values, options, watch| searched_by_symmetry(TwoPhase { rms: values[0] }, options, watch)),
};

/// Two-phase commit with this many resource managers, at most 15.
pub struct TwoPhase {
    pub rms: u32,
}

/// An action, with its resource manager if it has one.
#[derive(Clone, Copy, Debug)]
enum Name {
    TMCommit,
    TMAbort,
    TMRcvPrepared(u8),
    RMPrepare(u8),
    RMChooseToAbort(u8),
    RMRcvCommitMsg(u8),
    RMRcvAbortMsg(u8),
}

/// The enabled actions with their successor states, computed together.
#[derive(Clone, Copy, Debug)]
pub struct Action {
    name: Name,
    after: u64,
}

impl TwoPhase {
    // The bit layout, from the low end: `rmState`, `Prepared` messages, `tmPrepared`, `Commit`, `Abort`. `tmState` is
    // implied by the last two, because the transaction manager decides and sends in one step.

    fn sent_prepared(&self, rm: u8) -> u64 {
        1 << (2 * self.rms + u32::from(rm))
    }

    fn received_prepared(&self, rm: u8) -> u64 {
        1 << (3 * self.rms + u32::from(rm))
    }

    fn received_all(&self) -> u64 {
        ((1 << self.rms) - 1) << (3 * self.rms)
    }

    fn commit(&self) -> u64 {
        1 << (4 * self.rms)
    }

    fn abort(&self) -> u64 {
        2 << (4 * self.rms)
    }

    fn rm_states(&self, state: u64) -> u64 {
        state & ((1 << (2 * self.rms)) - 1)
    }
}

impl Model for TwoPhase {
    type State = u64;
    type Action = Action;

    fn initial_states(&self) -> Vec<u64> {
        vec![0]
    }

    fn actions(&self, state: &u64, actions: &mut Vec<Action>) {
        let state = *state;
        let has = |bits: u64| state & bits == bits;
        let undecided = state & (self.commit() | self.abort()) == 0;
        let mut enable = |name: Name, after: u64| actions.push(Action { name, after });
        if undecided && has(self.received_all()) {
            enable(Name::TMCommit, state | self.commit());
        }
        if undecided {
            enable(Name::TMAbort, state | self.abort());
        }
        for rm in 0..self.rms as u8 {
            let with_state = |rm_state| set(state, u32::from(rm), rm_state);
            if undecided && has(self.sent_prepared(rm)) {
                enable(Name::TMRcvPrepared(rm), state | self.received_prepared(rm));
            }
            if is(state, u32::from(rm), RmState::Working) {
                enable(Name::RMPrepare(rm), with_state(RmState::Prepared) | self.sent_prepared(rm));
                enable(Name::RMChooseToAbort(rm), with_state(RmState::Aborted));
            }
            if has(self.commit()) {
                enable(Name::RMRcvCommitMsg(rm), with_state(RmState::Committed));
            }
            if has(self.abort()) {
                enable(Name::RMRcvAbortMsg(rm), with_state(RmState::Aborted));
            }
        }
    }

    fn next_state(&self, _state: &u64, action: &Action) -> Option<u64> {
        Some(action.after)
    }

    fn properties(&self) -> Vec<StateProperty<TwoPhase>> {
        vec![
            StateProperty::always(
                "tc-consistent",
                "No two resource managers decide differently",
                |model: &TwoPhase, state| consistent(model.rm_states(*state)),
            ),
            StateProperty::sometimes("all-commit", "All commit", |model: &TwoPhase, state| {
                count(model.rm_states(*state), RmState::Committed) == model.rms
            }),
            StateProperty::sometimes("all-abort", "All abort", |model: &TwoPhase, state| {
                count(model.rm_states(*state), RmState::Aborted) == model.rms
            }),
        ]
    }

    fn fingerprint(&self, state: &u64) -> u64 {
        mix_within(self.fingerprint_bits(), *state)
    }

    fn next_fingerprint(&self, _state: &u64, action: &Action) -> Option<u64> {
        Some(self.fingerprint(&action.after))
    }

    fn fingerprint_bits(&self) -> u32 {
        4 * self.rms + 4
    }

    fn fingerprint_is_exact(&self) -> bool {
        true
    }

    fn action_name(&self, _state: &Self::State, action: &Action) -> String {
        let of = |name: &str, rm: &u8| format!("{name}(r{})", rm + 1);
        match &action.name {
            Name::TMCommit => "TMCommit".to_owned(),
            Name::TMAbort => "TMAbort".to_owned(),
            Name::TMRcvPrepared(rm) => of("TMRcvPrepared", rm),
            Name::RMPrepare(rm) => of("RMPrepare", rm),
            Name::RMChooseToAbort(rm) => of("RMChooseToAbort", rm),
            Name::RMRcvCommitMsg(rm) => of("RMRcvCommitMsg", rm),
            Name::RMRcvAbortMsg(rm) => of("RMRcvAbortMsg", rm),
        }
    }
}

/// Resource managers are symmetric.
impl Symmetric for TwoPhase {
    /// Sorts the per-resource-manager parts of the state.
    fn representative(&self, state: &u64) -> u64 {
        let mut parts = [0u64; RMS_MAX as usize];
        let parts = &mut parts[..self.rms as usize];
        let bit = |mask: u64| u64::from(state & mask != 0);
        for (rm, part) in (0..).zip(&mut *parts) {
            let rm_state = state >> (2 * u32::from(rm)) & 3;
            *part = rm_state << 2 | bit(self.sent_prepared(rm)) << 1 | bit(self.received_prepared(rm));
        }
        parts.sort_unstable();
        let decisions = state & (self.commit() | self.abort());
        (0..).zip(&*parts).fold(decisions, |state, (rm, part)| {
            let sent = if part & 2 == 0 { 0 } else { self.sent_prepared(rm) };
            let received = if part & 1 == 0 { 0 } else { self.received_prepared(rm) };
            state | part >> 2 << (2 * u32::from(rm)) | sent | received
        })
    }
}
