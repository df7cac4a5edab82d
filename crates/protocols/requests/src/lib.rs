//! Idempotent requests and ordered requests.
//!
//! - [`idempotent_request::IdempotentRequest`] is a payment that a client retries after a timeout, and that must be
//!   charged only once.
//! - [`ordered_requests::OrderedRequests`] is an insert, an update and a delete that are processed asynchronously, and
//!   must reach the database in that order.
//!
//! Each has a setting for its strategy, and [`comparison`] runs the strategies under the same faults and seeds. Start
//! reading at [`idempotent_request`], and then at its `strategy.rs`, which gives each strategy as a list of steps.
//!
//! Each protocol is a folder, whose `mod.rs` describes the problem and implements `Definition`. `CONTRIBUTING.md` lists
//! the other files. [`protocols`] lists the protocols for the catalogue.

pub mod comparison;
pub mod idempotent_request;
pub mod ordered_requests;
mod show;

use faultline_protocol::prelude::*;

/// Prefixes the narration with a note if the delivered message is a duplicate.
fn note_duplicate(context: &EventContext, sentence: Text) -> Text {
    let StepKind::Deliver(message) = context.step().kind else { return sentence };
    let trace = context.trace;
    let now = context.trace.events[context.event as usize];
    let mut earlier = trace.message(message).ends.iter().filter(|end| **end < now);
    if earlier.any(|end| matches!(trace.steps[*end as usize].kind, StepKind::Deliver(_))) {
        say!("A duplicate message arrives. {sentence}", "收到一条重复消息。{sentence:#}")
    } else {
        sentence
    }
}

faultline_protocol::family![idempotent_request::IdempotentRequest, ordered_requests::OrderedRequests,];

#[cfg(test)]
mod tests {
    faultline_testkit::family_helpers!(super::PROTOCOLS);
}
