//! What the shared measures need to know about each kind of scheme.

use super::{atomic_commitment, eventual, messaging};
use faultline_check::measure::transactions::{Commit, Scheme};

const RESULT: &str = "result";

/// Two-phase and three-phase commit.
pub const ATOMIC: Scheme = Scheme {
    result: RESULT,
    commit: Commit::Atomic,
    consistency: &[atomic_commitment::property::AGREEMENT.id, atomic_commitment::property::CONSERVED.id],
};

/// TCC and sagas.
pub const COMPENSATING: Scheme = Scheme {
    result: RESULT,
    commit: Commit::Eventual { services: atomic_commitment::PARTICIPANTS_MAX },
    consistency: &[eventual::property::ALL_OR_NOTHING.id, eventual::property::CONSERVED.id],
};

/// The schemes in which one service sends a message to another. A further service is a standby without data.
pub const MESSAGING: Scheme = Scheme { commit: Commit::Eventual { services: messaging::DATABASES }, ..COMPENSATING };
