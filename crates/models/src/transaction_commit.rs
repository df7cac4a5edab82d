//! `TCommit`: the abstract specification of atomic commit. Each resource manager prepares, then decides. It may commit
//! once all have prepared, and abort while none has committed.
//!
//! Gray and Lamport, "Consensus on Transaction Commit" (2004); tlaplus/Examples, transaction_commit/TCommit.tla.

use super::resource_managers::{RmState, consistent, count, is, set};
use super::{Constant, ReferenceModel, searched, searched_by_symmetry};
use faultline_check::model::{Model, StateProperty};
use faultline_check::symmetry::Symmetric;
use faultline_sim::fingerprint::mix;

pub static MODEL: ReferenceModel = ReferenceModel {
    id: "transaction-commit",
    names: &["TCommit", "t-commit"],
    title: "transaction commit, the problem itself",
    source: "tlaplus/Examples, transaction_commit/TCommit.tla",
    constants: &[Constant { key: "rms", meaning: "resource managers", default: 3, minimum: 1, maximum: 31 }],
    search: |values, options, watch| Ok(searched(&TransactionCommit { rms: values[0] }, options, watch)),
    by_symmetry: Some(|values, options, watch| {
        searched_by_symmetry(TransactionCommit { rms: values[0] }, options, watch)
    }),
};

pub(super) struct TransactionCommit {
    pub rms: u32,
}

/// A resource manager's action.
pub(super) struct Decide {
    rm: u32,
    to: RmState,
}

impl Model for TransactionCommit {
    type State = u64;
    type Action = Decide;

    fn initial_states(&self) -> Vec<u64> {
        vec![0]
    }

    fn actions(&self, state: &u64, actions: &mut Vec<Decide>) {
        let committed = count(*state, RmState::Committed);
        let can_commit = count(*state, RmState::Prepared) + committed == self.rms;
        for rm in 0..self.rms {
            let working = is(*state, rm, RmState::Working);
            let prepared = is(*state, rm, RmState::Prepared);
            if working {
                actions.push(Decide { rm, to: RmState::Prepared });
            }
            if prepared && can_commit {
                actions.push(Decide { rm, to: RmState::Committed });
            }
            if (working || prepared) && committed == 0 {
                actions.push(Decide { rm, to: RmState::Aborted });
            }
        }
    }

    fn next_state(&self, state: &u64, action: &Decide) -> Option<u64> {
        Some(set(*state, action.rm, action.to))
    }

    fn properties(&self) -> Vec<StateProperty<TransactionCommit>> {
        vec![
            StateProperty::always("tc-consistent", "No two resource managers decide differently", |_, state| {
                consistent(*state)
            }),
            StateProperty::sometimes("all-commit", "All commit", |model: &TransactionCommit, state| {
                count(*state, RmState::Committed) == model.rms
            }),
            StateProperty::sometimes("all-abort", "All abort", |model: &TransactionCommit, state| {
                count(*state, RmState::Aborted) == model.rms
            }),
        ]
    }

    fn fingerprint(&self, state: &u64) -> u64 {
        mix(*state)
    }

    fn fingerprint_is_exact(&self) -> bool {
        true
    }

    fn action_name(&self, _state: &Self::State, action: &Decide) -> String {
        let rm = action.rm + 1;
        match action.to {
            RmState::Prepared => format!("Prepare(r{rm})"),
            other => format!("Decide(r{rm}): {}", format!("{other:?}").to_lowercase()),
        }
    }
}

/// Resource managers are symmetric.
impl Symmetric for TransactionCommit {
    /// The resource managers' states, sorted.
    fn representative(&self, state: &u64) -> u64 {
        let with = |sorted: u64, rm_state| {
            (0..count(*state, rm_state)).fold(sorted, |sorted, _| sorted << 2 | rm_state as u64)
        };
        [RmState::Prepared, RmState::Committed, RmState::Aborted].into_iter().fold(0, with)
    }
}
