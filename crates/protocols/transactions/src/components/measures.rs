//! What the shared measures need to know about each kind of scheme.

use super::{atomic_commitment, eventual, messaging};
use faultline_check::measure::transactions::{Commit, Scheme};

const RESULT: &str = "result";
const SETTLED: &[&str] = &[eventual::property::ALL_OR_NOTHING.id, eventual::property::CONSERVED.id];

/// Two-phase and three-phase commit.
pub const ATOMIC: Scheme =
    Scheme { result: RESULT, commit: Commit::Atomic, balance: Some(atomic_commitment::property::CONSERVED.id) };

/// TCC and sagas.
pub const COMPENSATING: Scheme = Scheme {
    result: RESULT,
    commit: Commit::Eventual { services: atomic_commitment::PARTICIPANTS_MAX, settled: SETTLED },
    balance: Some(eventual::property::CONSERVED.id),
};

/// The schemes in which one service sends a message to another. A further service is a standby without data.
pub const MESSAGING: Scheme =
    Scheme { commit: Commit::Eventual { services: messaging::DATABASES, settled: SETTLED }, ..COMPENSATING };
