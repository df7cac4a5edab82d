//! Requests that come twice, and requests that must not overtake each other.

// Derived code names `::faultline::derived`.
extern crate faultline_protocol as faultline;

pub mod comparison;
pub mod idempotent_request;
pub mod ordered_requests;
mod show;

use faultline_protocol::prelude::*;

/// A sentence about an event, which says first if the message that arrives in it has arrived before.
fn noting_a_copy(moment: &Moment, said: Text) -> Text {
    let StepKind::Deliver(message) = moment.step().kind else { return said };
    let (trace, now) = (moment.trace, moment.trace.events[moment.event as usize]);
    let mut earlier = trace.message(message).ends.iter().filter(|end| **end < now);
    match earlier.any(|end| matches!(trace.steps[*end as usize].kind, StepKind::Deliver(_))) {
        true => say!("A copy of an earlier message arrives. {said}", "先前的消息又到了一份。{}", said.zh),
        false => said,
    }
}

faultline_protocol::family![idempotent_request::IdempotentRequest, ordered_requests::OrderedRequests,];

#[cfg(test)]
mod tests {
    faultline_testkit::family_helpers!(super::PROTOCOLS);
}
