//! Measures of a replicated register.

use super::calls::{Call, calls};
use super::{CarriesRegister, Verb};
use faultline_check::measure::{Finished, Measure, Total, Unit};
use faultline_components::partition;
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::trace::Trace;

/// The measures of a run. `lost` has the values of the acknowledged writes that it lost.
pub fn measures<M: CarriesRegister>(run: &Finished, lost: &[u32]) -> Vec<Measure> {
    let Finished { trace, faults, .. } = *run;
    let requests = timed(&calls::<M>(trace), trace, lost);
    let mut measures =
        partition::measures(&requests, partition::timeline(requests.clone(), trace, faults).as_ref(), run);
    let messages = Total::of(trace.messages.len() as u64);
    measures.push(run.measure("messages", Text::new("Messages sent", "发送的消息数"), Unit::Count, messages));
    measures
}

/// The run's requests around its first partition, if it has one.
pub fn timeline<M: CarriesRegister>(trace: &Trace, faults: &[Fault], lost: &[u32]) -> Option<Timeline> {
    partition::timeline(timed(&calls::<M>(trace), trace, lost), trace, faults)
}

fn timed(calls: &[Call], trace: &Trace, lost: &[u32]) -> Vec<TimedRequest> {
    let timed = |call: &Call| TimedRequest {
        client: call.client,
        writes: call.verb != Verb::Read,
        called: call.called,
        ended: call.ended.as_ref().map_or(trace.end(), |(at, _)| *at),
        service: match (call.answered(), call.verb) {
            (None, _) => Service::Failed,
            (_, Verb::Write(value)) if lost.contains(&value) => Service::Lost,
            _ => Service::Served,
        },
    };
    calls.iter().map(timed).collect()
}
