//! Distributed transactions: seven protocols that apply one order to several databases.
//!
//! - [`two_phase_commit::TwoPhaseCommit`] and [`three_phase_commit::ThreePhaseCommit`] commit atomically. They share
//!   [`components::atomic_commitment`], and [`components::database`], a participant with row locks and an undo/redo log
//!   that is validated against PostgreSQL.
//! - [`tcc::TryConfirmCancel`] and [`saga::Saga`] are sequences of local transactions. [`components::eventual`] has the
//!   properties of eventually consistent transactions, with Seata's TCC fence and DTM's barrier.
//! - [`local_message_table::LocalMessageTable`], [`transactional_message::TransactionalMessage`] and
//!   [`best_effort_notification::BestEffortNotification`] commit locally, and then deliver a message. They share
//!   [`components::messaging`].
//!
//! All run the workload in [`components::business`], so [`comparison`] can measure them side by side. Start reading at
//! that workload, and then at [`two_phase_commit`], with its `coordinator.rs` and `participant.rs`.
//!
//! Each protocol is a folder, whose `mod.rs` describes the problem and implements `Definition`. `CONTRIBUTING.md` lists
//! the other files. [`protocols`] lists the protocols for the catalogue.

pub mod best_effort_notification;
pub mod comparison;
pub mod components;
#[cfg(test)]
mod condition_tests;
pub mod local_message_table;
mod saga;
#[cfg(test)]
mod sandbox_tests;
mod tcc;
#[cfg(test)]
mod tests;
mod three_phase_commit;
pub mod transactional_message;
mod two_phase_commit;

faultline_protocol::family![
    two_phase_commit::TwoPhaseCommit,
    three_phase_commit::ThreePhaseCommit,
    tcc::TryConfirmCancel,
    saga::Saga,
    local_message_table::LocalMessageTable,
    transactional_message::TransactionalMessage,
    best_effort_notification::BestEffortNotification,
];
