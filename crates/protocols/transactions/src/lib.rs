//! Distributed transactions: seven protocols that apply one order to several databases.

// Derived code names `::faultline::derived`.
extern crate faultline_protocol as faultline;

pub mod best_effort_notification;
pub mod comparison;
pub mod components;
mod deprecated;
pub mod local_message_table;
pub mod saga;
#[cfg(test)]
mod sandbox_tests;
pub mod tcc;
#[cfg(test)]
mod tests;
pub mod three_phase_commit;
pub mod transactional_message;
pub mod two_phase_commit;

faultline_protocol::family![
    two_phase_commit::TwoPhaseCommit,
    three_phase_commit::ThreePhaseCommit,
    tcc::TryConfirmCancel,
    saga::Saga,
    local_message_table::LocalMessageTable,
    transactional_message::TransactionalMessage,
    best_effort_notification::BestEffortNotification,
];
