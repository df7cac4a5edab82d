//! The worker pool as a concurrency limit.
//!
//! A worker waits for one call at a time, so calls that time out reach the database at no more than one per worker and
//! timeout. If the database can execute that many, retries can't keep it overloaded.

use super::is_database;
use super::message::{Message, Timer};
use super::properties::{owed_to_users, property};
use super::settings::{Settings, USERS};
use faultline_protocol::prelude::*;
use faultline_sim::trace::{EventIndex, Trace};

/// The database time for one call from every worker, if the run is about recovery and that is less than the timeout.
pub(super) fn below_timeout(settings: &Settings) -> Option<Span> {
    let work = settings.service_time().times(settings.workers.into());
    (owed_to_users(settings) == property::RECOVERS && work < settings.timeout).then_some(work)
}

/// How many calls found every worker of a service busy: the service neither responded nor called the next layer.
pub(super) fn queued_calls(trace: &Trace, topology: &Topology) -> u64 {
    let events = trace.events.len() as EventIndex;
    let is_queued = |event: &EventIndex| {
        let steps = trace.steps_of(*event);
        let (node, StepKind::Deliver(message)) = (steps[0].node, steps[0].kind) else { return false };
        // A fault can stop the handler before it sends anything.
        let is_interrupted = event + 1 < events && matches!(trace.event(event + 1).kind, StepKind::Inject(_));
        node != USERS
            && !is_database(node, topology)
            && !is_interrupted
            && matches!(trace.message(message).payload.get(), Some(Message::Call(_)))
            && !steps.iter().any(|step| matches!(step.kind, StepKind::Send(_)))
    };
    (0..events).filter(is_queued).count() as u64
}

/// How long the database takes for this many calls, at its mean speed in this run.
pub(super) fn work_of(calls: u64, trace: &Trace) -> Option<Span> {
    let mut micros = 0_u64;
    let mut begun = 0;
    for step in &trace.steps {
        if let StepKind::Set(timer) = step.kind
            && let Some(Timer::Done(_)) = trace.local(timer).payload.get()
        {
            micros += trace.local(timer).due.since(step.at).as_micros();
            begun += 1;
        }
    }
    micros.checked_div(begun).map(|mean| Span::micros(mean).times(calls))
}

/// Explains a recovery, if the run reached the limit.
pub(super) fn explanation(context: &EventContext, settings: &Settings) -> Option<Text> {
    let workers = settings.workers;
    let work = below_timeout(settings)?.short();
    let timeout = settings.timeout.short();
    (queued_calls(context.trace, context.topology) > 0).then(|| {
        say!(
            "The pool of {workers} workers acted as a concurrency limit: the database needs only {work} to serve their concurrent calls, which is within the {timeout} timeout",
            "{workers} 个线程相当于限制了并发数：数据库处理完这些并发调用只需 {work}，未达到 {timeout} 的超时时间"
        )
    })
}
