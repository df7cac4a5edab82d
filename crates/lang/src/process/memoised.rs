//! Handles an event by reusing the result of an equal one, in an equal state.

use super::database::Server;
use super::{Body, Event, Identity, Message, Process, TurnReport};
use crate::limits;
use crate::memo::{Key, Memo};
use crate::runtime::pack::Packed;
use crate::system::System;
use std::cell::RefCell;
use std::sync::Arc;

/// A database's tables and locks take about this many times the bytes of their encoding.
const SERVER_BYTES_FACTOR: usize = 32;

thread_local! {
    static TURNS: RefCell<Memo<KnownTurn>> = const { RefCell::new(Memo::new()) };
}

struct KnownTurn {
    after: Process,
    report: Arc<TurnReport>,
    steps: u32,
    /// The key has its address, which must not be reused.
    server_before: Option<Arc<Server>>,
}

impl Process {
    /// The same as [`Process::handle`], for a caller that repeats its events.
    pub fn handle_memoised(&mut self, system: &System, event: Event, now: i64) -> Arc<TurnReport> {
        // An identity has neither the step budget nor the text of an error.
        let is_misuse = matches!(event, Event::Message { message: Message { body: Body::Misuse { .. }, .. }, .. });
        if is_misuse || self.error.is_some() || self.steps_left < limits::STEPS || system.module.tracer.is_some() {
            return Arc::new(self.handle(system, event, now));
        }

        TURNS.with_borrow_mut(|turns| {
            self.write_key(turns.begin_key(system));
            event.write_key(&mut turns.key);
            if let Some(known) = turns.get() {
                return self.repeat(known);
            }

            // A handler that reads the clock is kept for that instant only.
            turns.key.number(now as u64);
            if let Some(known) = turns.get() {
                return self.repeat(known);
            }

            let turn = self.record(system, event, now);
            let report = turn.report.clone();
            if !report.reads_clock {
                turns.key.pop();
            }
            if self.error.is_none() {
                let bytes = turn.heap_bytes();
                turns.insert(turn, bytes);
            }
            report
        })
    }

    fn record(&mut self, system: &System, event: Event, now: i64) -> KnownTurn {
        let server = self.server.clone();
        let steps_before = self.steps_left;
        let report = Arc::new(self.handle(system, event, now));
        KnownTurn { after: self.clone(), report, steps: steps_before - self.steps_left, server_before: server }
    }

    fn repeat(&mut self, known: &KnownTurn) -> Arc<TurnReport> {
        *self = Process { steps_left: self.steps_left - known.steps, ..known.after.clone() };
        known.report.clone()
    }

    /// A database counts by its address, because its encoding leaves out what only pictures show.
    fn write_key(&self, key: &mut Key) {
        key.number(self.retries_max.map_or(u64::MAX, u64::from));
        key.number(self.server.as_ref().map_or(0, |server| Arc::as_ptr(server).addr() as u64));
        self.identify(key);
    }
}

impl Event<'_> {
    fn write_key(self, key: &mut Key) {
        let mut tagged = |tag: u64, number: u32| key.number(tag << 32 | u64::from(number));
        match self {
            Event::Start { disk } => {
                tagged(0, 0);
                disk.identify(key);
            }
            Event::Message { from, message } => {
                let line = if let Body::Request { line, .. } = message.body { line } else { 0 };
                tagged(1, u32::from(line) << 8 | u32::from(from));
                message.identify(key);
            }
            Event::Timer(timer) => tagged(2, (timer.kind as u32) << 8 | u32::from(timer.slot)),
            Event::Disconnected(peer) => tagged(3, peer.into()),
            Event::Reset(peer) => tagged(3, 1 << 8 | u32::from(peer)),
            Event::SessionReset { client, index } => tagged(3, (2 + u32::from(index)) << 8 | u32::from(client)),
            Event::Resend(timer) => tagged(6, timer.slot.into()),
            Event::Action(action) => tagged(4, action.0.into()),
            Event::Preempt(preemption) => {
                tagged(5, preemption.step);
                key.number(preemption.micros);
            }
        }
    }
}

impl KnownTurn {
    /// An estimate. What the turn shares with others counts in full.
    fn heap_bytes(&self) -> usize {
        let KnownTurn { after, report, server_before, .. } = self;
        let memory = after.memory.iter().map(|memory| &memory.packed);
        let sent = report.sends.iter().filter_map(|(_, message)| contents(message));
        let stages = report.stages.iter().flat_map(|stage| [&stage.disk, &stage.memory.packed]);
        let packed =
            memory.chain(&report.disk).chain(sent).chain(stages).map(|it| it.bytes.len() + size_of_val(&it.times[..]));
        let servers = after.server.iter().chain(server_before).map(|it| it.encoding.bytes.len() * SERVER_BYTES_FACTOR);

        let lists = size_of_val(&after.tasks[..]) + size_of_val(&report.sends[..]) + size_of_val(&report.choices[..]);
        size_of::<TurnReport>() + lists + packed.chain(servers).sum::<usize>()
    }
}

fn contents(message: &Message) -> Option<&Packed> {
    match &message.body {
        Body::Request { arguments: packed, .. }
        | Body::Response { value: packed, .. }
        | Body::Failure { message: packed, .. } => Some(packed),
        Body::Misuse { .. } | Body::SwitchMaster { .. } => None,
    }
}
