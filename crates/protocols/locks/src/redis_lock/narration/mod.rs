//! Narration of the Redis lock. A sentence names a cause only if the run shows it.

mod client;
mod server;

use super::recipe::SingleInstance;
use crate::components::locking::message::Timer;
use crate::components::locking::narration;
use faultline_components::redis::message::{Message as Redis, Timer as ServerTimer};
use faultline_protocol::prelude::*;
use std::ops::Deref;

type LockEvent<'a> = narration::Event<'a, SingleInstance>;

/// An event of this lock. Adds the sentences that only this lock has.
struct Event<'a>(LockEvent<'a>);

impl<'a> Deref for Event<'a> {
    type Target = LockEvent<'a>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let event = Event(LockEvent::of(context));
    match context.step().kind {
        StepKind::Deliver(_) => match event.told() {
            Some((from, Redis::Request { command, .. })) => event.command(from, command),
            Some((_, Redis::Response { number, reply })) => event.response(*number, reply),
            Some((from, message)) => event.notification(from, message),
            None => event.common(),
        },
        StepKind::Fire(timer) => match event.timer() {
            Some(Timer::Own(timer)) => event.client_timer(timer),
            Some(Timer::Common(timer)) => event.missed_notification(timer).or_else(|| event.common()),
            None => context.trace.local(timer).payload.get::<ServerTimer>().map(|timer| event.server_timer(*timer)),
        },
        StepKind::Durable(_) => event.common().or_else(|| event.logged()),
        StepKind::Inject(_) => event.operation().or_else(|| event.fault()),
        StepKind::Start if context.sends("psync") => {
            let node = event.name();
            Some(say!("{node} starts and requests a full sync", "{node:#}启动，请求全量同步"))
        }
        _ => None,
    }
}
