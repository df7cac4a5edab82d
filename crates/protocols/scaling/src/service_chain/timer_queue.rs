//! A timer queue: any number of deadlines behind one simulator timer, so that a backlog costs the driver nothing.

use super::message::{CallId, Timer};
use faultline_protocol::prelude::*;
use std::collections::BTreeMap;

/// Pending calls, each with its deadline and its caller's context.
#[derive(Clone, Serialize)]
pub struct TimerQueue<T> {
    waits: BTreeMap<CallId, (LocalTime, T)>,
    by_time: BTreeMap<(LocalTime, CallId), Timer>,
    /// The timer that is set in the driver.
    armed: Option<Timer>,
}

impl<T> TimerQueue<T> {
    pub fn new() -> TimerQueue<T> {
        TimerQueue { waits: BTreeMap::new(), by_time: BTreeMap::new(), armed: None }
    }

    pub fn add(&mut self, timer: fn(CallId) -> Timer, request_id: CallId, due: LocalTime, value: T) {
        self.waits.insert(request_id, (due, value));
        self.by_time.insert((due, request_id), timer(request_id));
    }

    pub fn get(&self, request_id: CallId) -> Option<&T> {
        self.waits.get(&request_id).map(|(_, value)| value)
    }

    pub fn remove(&mut self, request_id: CallId) -> Option<T> {
        let (due, value) = self.waits.remove(&request_id)?;
        self.by_time.remove(&(due, request_id));
        Some(value)
    }

    pub fn is_empty(&self) -> bool {
        self.waits.is_empty()
    }

    /// Sets the timer for the earliest deadline. Every handler that adds or removes one must end with this.
    pub fn arm<R: Role<Timer = Timer>>(&mut self, turn: &mut Turn<R>) {
        let earliest = self.by_time.first_key_value();
        if self.armed.as_ref() == earliest.map(|(_, timer)| timer) {
            return;
        }
        if let Some(stale) = self.armed.take() {
            turn.cancel(stale);
        }
        if let Some((&(due, _), &timer)) = earliest {
            turn.set(timer, due.since(turn.now()));
            self.armed = Some(timer);
        }
    }
}
