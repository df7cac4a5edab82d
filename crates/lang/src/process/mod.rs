//! A node's volatile state: its fields and its waiting tasks.
//!
//! At rest it is packed into bytes. An event unpacks it into a scratch heap, runs, and packs it again, so a copy shares a
//! pointer and equal states have equal bytes.

mod calls;
mod database;
mod memoised;
mod message;
pub(crate) mod pipeline;
mod pool;
mod queue;
mod stages;
mod turn;
mod untimed;

pub use message::{Body, Call, Message};
pub use stages::Stage;

use crate::bytecode::Symbol;
use crate::database::preemption::Preemption;
use crate::error::Error;
use crate::limits;
use crate::runtime::heap::UsedTime;
use crate::runtime::pack::Packed;
use crate::system::{Snapshot, System};
use database::Server;
use faultline_database::{Database, Effects, Guesses, Session};
use faultline_sim::choice::{ChoicePoint, Pick};
use pool::Pool;
use std::sync::Arc;

#[derive(Clone, Debug)]
pub struct Process {
    me: u8,
    /// None while it is down.
    memory: Option<Memory>,
    /// Oldest first.
    tasks: Vec<Task>,
    /// The transactions, versions and locks of a `Database` that is up.
    server: Option<Arc<Server>>,
    pool: Pool,
    /// A process that meets an error stops.
    error: Option<Arc<Error>>,
    /// Whether that error is a limit of the interpreter.
    is_at_limit: bool,
    /// These outlast a crash.
    calls: u32,
    unique_ids: u32,
    /// In a proof that reuses IDs: one bit for each of its own that may still be stored somewhere.
    held_ids: u8,
    has_started: bool,
    /// Whether it has taken a time for a duration, so that no two instants are alike to it.
    has_used_epoch: bool,
    /// Pairs of a Redis primary and the replica that has replaced it.
    routes: Vec<(u8, u8)>,
    /// Its share of the run's budget. It is no part of the state's identity.
    steps_left: u32,
    /// For a `Queue` in the model checker: the most equal messages that it holds. It then also reuses their numbers.
    pub retries_max: Option<u8>,
}

/// The packed fields, followed by the tasks' threads.
#[derive(Clone, Debug)]
pub struct Memory {
    pub(crate) packed: Packed,
    /// How many of the bytes and of the times belong to the fields.
    fields_end: (usize, usize),
    /// Whether two variables refer to one container, so that a task can share data without touching a field.
    has_aliases: bool,
}

/// One execution of `main`, a handler, an action or a background call.
#[derive(Clone, Debug)]
pub struct Task {
    pub method: Symbol,
    pub wait: Wait,
    /// The line that it waits at. It is no part of the state's identity.
    pub line: u16,
    /// The lowest number that was free when it started, unless a proof spreads the tasks. It names the task's timer.
    slot: u8,
    timer: Option<TimerKind>,
    sender: Option<u8>,
    /// The call that it responds to.
    call: Option<Call>,
}

#[derive(Clone, Debug)]
pub enum Wait {
    /// It runs, or is about to. No task is left like this after an event.
    Ready,
    /// A background task that starts late.
    Start,
    Sleep,
    Condition,
    /// In a `Database`: for a lock, or for the session's earlier statements.
    Statement(Session),
    /// `from` has one bit for each node that has not responded yet.
    Response {
        number: u32,
        method: Symbol,
        from: u16,
        quorum: Option<Quorum>,
        /// The arguments of a write to a Redis, until it has been resent.
        resendable: Option<Packed>,
    },
}

/// The progress of a call to a group.
#[derive(Clone, Debug)]
pub struct Quorum {
    need: usize,
    /// By ascending node.
    responses: Vec<(u8, Packed)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TimerKind {
    Timeout,
    Sleep,
    Start,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Timer {
    pub kind: TimerKind,
    pub slot: u8,
}

#[derive(Clone, Copy)]
pub enum Event<'a> {
    Start {
        disk: &'a Packed,
    },
    Message {
        from: u8,
        message: &'a Message,
    },
    Timer(Timer),
    Disconnected(u8),
    /// The connection on which it calls this node is reset, so the calls that wait for a response on it fail.
    Reset(u8),
    /// For a proof: a reset makes the task with this timer send its command again.
    Resend(Timer),
    /// For a `Database`: the connection of one of this client's transactions is reset.
    SessionReset {
        client: u8,
        index: u8,
    },
    Action(Symbol),
    /// For a `Database`.
    Preempt(Preemption),
}

/// What an event did.
#[derive(Clone, Debug, Default)]
pub struct TurnReport {
    pub sends: Vec<(u8, Message)>,
    /// Each with its duration in microseconds, or `None` if it is cancelled.
    pub timers: Vec<(Timer, Option<u64>)>,
    /// The durable fields, if the node has any and code has run.
    pub disk: Option<Packed>,
    /// Where a durable change has followed a send, in order.
    pub stages: Vec<Stage>,
    /// The lines that ran, each once, the latest last.
    pub lines: Vec<u16>,
    pub uncaught: Option<Uncaught>,
    /// The first few lines that `print` wrote.
    pub printed: Vec<String>,
    /// Whether no task was waiting for this event.
    pub is_ignored: bool,
    /// Whether the node has stopped at a feature that the components do not model.
    pub is_unmodelled: bool,
    pub reads_clock: bool,
    pub used_time: Option<UsedTime>,
    /// The largest magnitude of an integer that it has used. A limit on retries is no larger.
    pub largest_number: u64,
    /// Whether it has discarded a message because of [`Process::retries_max`].
    pub has_folded_retry: bool,
    /// The durations that it computed, in microseconds.
    pub durations: Vec<u64>,
    /// Whether it has used anything that the node's other tasks can: a field, a shared container, an ID or a slot.
    pub uses_shared_state: bool,
    pub choices: Vec<ChoicePoint>,
    /// Those of [`Process::handle_guessing`].
    pub guesses: Guesses,
    /// The line of the last of them, unless a component has made it.
    pub guessed_line: u16,
    /// What a `Database` has executed.
    pub statements: Effects,
}

/// A `Timeout`, a `Failed` or one of the program's own exceptions that has ended a task.
#[derive(Clone, Debug)]
pub struct Uncaught {
    pub method: Symbol,
    /// The name of its class.
    pub exception: String,
    /// The line of the call that raised it, if no caller learns of it either.
    pub unnoticed_at: Option<u16>,
}

/// A sink for the parts of a state that determine its future.
///
/// Times and calls are reported apart from the bytes, so that a search can merge states that differ only by a shift in
/// time or by the numbers of their calls. [`Process::identify`] says when that is sound.
pub trait Identity {
    fn bytes(&mut self, bytes: &[u8]);
    fn number(&mut self, number: u64);
    /// A wall-clock reading, in microseconds.
    fn time(&mut self, micros: i64);
    fn call(&mut self, call: Call);
}

impl Packed {
    pub fn identify(&self, identity: &mut dyn Identity) {
        identity.bytes(&self.bytes);
        self.times.iter().for_each(|time| identity.time(*time));
    }
}

impl Memory {
    fn fields(&self) -> (&[u8], &[i64]) {
        (&self.packed.bytes[..self.fields_end.0], &self.packed.times[..self.fields_end.1])
    }

    pub fn has_same_fields(&self, other: &Memory) -> bool {
        self.fields() == other.fields()
    }

    pub fn identify_fields(&self, identity: &mut dyn Identity) {
        let (bytes, times) = self.fields();
        identity.bytes(bytes);
        for time in times.iter() {
            identity.time(*time);
        }
    }
}

impl Process {
    /// A process that has not started.
    pub fn new(system: &System, me: u8) -> Process {
        let steps_left = limits::RUN_STEPS / system.nodes.len() as u32;
        Process {
            me,
            memory: None,
            tasks: Vec::new(),
            server: None,
            pool: Pool::default(),
            error: None,
            is_at_limit: false,
            calls: 0,
            unique_ids: 0,
            held_ids: 0,
            has_started: false,
            has_used_epoch: false,
            routes: Vec::new(),
            steps_left,
            retries_max: None,
        }
    }

    /// Runs until every task waits. `now` is the node's wall clock, in microseconds.
    pub fn handle(&mut self, system: &System, event: Event, now: i64) -> TurnReport {
        self.handle_picking(system, event, now, &[])
    }

    /// The same with other options for some of the event's choices.
    pub fn handle_picking(&mut self, system: &System, event: Event, now: i64, picks: &[Pick]) -> TurnReport {
        turn::take(system, self, event, now, picks, None)
    }

    /// The same for a proof, with the outcomes of the event's [`Guesses`]. Those also make its choices.
    pub fn handle_guessing(&mut self, system: &System, event: Event, now: i64, outcomes: Option<u32>) -> TurnReport {
        turn::take(system, self, event, now, &[], outcomes)
    }

    pub fn crash(&mut self) {
        self.memory = None;
        self.tasks = Vec::new();
        self.server = None;
        self.pool = Pool::default();
        self.error = None;
        self.is_at_limit = false;
        self.has_started = true;
    }

    /// Its fields while it is not running, which are also those that it starts with.
    pub fn snapshot_down<'a>(&self, disk: &'a Packed) -> Snapshot<'a> {
        if self.has_started { Snapshot::Down { disk } } else { Snapshot::Initial }
    }

    pub fn memory(&self) -> Option<&Memory> {
        self.memory.as_ref()
    }

    pub fn database(&self) -> Option<&Database> {
        self.server.as_ref().map(|server| &server.database)
    }

    pub fn tasks(&self) -> &[Task] {
        &self.tasks
    }

    pub fn error(&self) -> Option<&Error> {
        self.error.as_deref()
    }

    /// Whether its error is a limit of the interpreter, and no mistake in the program.
    pub fn is_at_limit(&self) -> bool {
        self.is_at_limit
    }

    /// The task that a timer belongs to.
    pub fn task_of(&self, timer: Timer) -> Option<&Task> {
        self.tasks.iter().find(|task| task.has(timer))
    }

    /// The calls whose responses still matter, in the order of the tasks.
    pub fn awaited_calls(&self) -> impl Iterator<Item = Call> {
        self.tasks.iter().filter_map(|task| match task.wait {
            Wait::Response { number, .. } => Some(Call { caller: self.me, number }),
            _ => None,
        })
    }

    /// The number of the task that waits for this call. Unlike the call's own, it does not depend on earlier calls.
    pub fn slot_of(&self, call: Call) -> Option<u8> {
        let waits = |task: &&Task| matches!(task.wait, Wait::Response { number, .. } if number == call.number);
        self.tasks.iter().find(waits).filter(|_| call.caller == self.me).map(|task| task.slot)
    }

    /// Replaces the number of every call that it waits for or must respond to, and that of its next call.
    ///
    /// A program never sees these numbers, and the runtime only tests them for equality. Renumbering is therefore sound
    /// if the caller applies it to all nodes and messages, and gives no other call the number of an awaited one.
    pub fn renumber_calls(&mut self, next: u32, renumbered: &mut dyn FnMut(Call) -> u32) {
        self.calls = next;
        for task in &mut self.tasks {
            if let Some(call) = &mut task.call {
                call.number = renumbered(*call);
            }
            if let Wait::Response { number, .. } = &mut task.wait {
                *number = renumbered(Call { caller: self.me, number: *number });
            }
        }
    }

    /// The number of its next call.
    pub(crate) fn next_call(&self) -> Call {
        Call { caller: self.me, number: self.calls }
    }

    /// Reports the state to a search, which merges processes that report the same.
    ///
    /// That is sound because an event resumes from the packed memory and the tasks, and both are reported. A task's
    /// line, its method and the method that it awaits follow from its packed frames. Three things are approximate:
    ///
    /// - The step budget is left out, or no state would recur. A merged run may reach that limit at another point.
    /// - Only the presence of an error counts, so two errors from the same memory are merged.
    /// - A sink may take times relative to the present, which is exact while a program only compares and subtracts
    ///   them. Once it has used one as a duration, the epoch is reported too. States before that first use are still
    ///   merged, and so are those of a program that formats a time, so behaviour that needs a particular clock reading
    ///   can be missed.
    pub fn identify(&self, identity: &mut dyn Identity) {
        let flags =
            u8::from(self.memory.is_some()) | u8::from(self.error.is_some()) << 1 | u8::from(self.held_ids != 0) << 2;
        let header = [flags, u8::from(self.has_started), self.tasks.len() as u8, self.routes.len() as u8];
        identity.number(u64::from(self.unique_ids) << 32 | u64::from(u32::from_le_bytes(header)));
        identity.call(self.next_call());
        if self.held_ids != 0 {
            identity.number(self.held_ids.into());
        }
        if self.has_used_epoch {
            identity.time(0);
        }

        self.routes.iter().for_each(|(old, new)| identity.bytes(&[*old, *new]));
        self.memory.iter().for_each(|memory| memory.packed.identify(identity));
        if let Some(server) = &self.server {
            identity.bytes(&server.encoding.bytes);
            server.encoding.times.iter().for_each(|time| identity.time(*time));
            self.pool.identify(identity);
        }

        for task in &self.tasks {
            let timer = task.timer.map_or(0, |kind| 1 + kind as u8);
            let sender = task.sender.unwrap_or(u8::MAX);
            let (wait, from) = match &task.wait {
                Wait::Response { from, quorum, .. } => {
                    (3 + quorum.as_ref().map_or(0, |quorum| 1 + quorum.need as u8), *from)
                }
                // It has no frames that would imply its method.
                Wait::Statement(_) => (2, task.method.0),
                other => (u8::from(matches!(other, Wait::Sleep)), 0),
            };
            let [low, high] = from.to_le_bytes();
            let has_call = u8::from(task.call.is_some());
            let can_resend = u8::from(task.can_resend());
            identity.number(u64::from_le_bytes([task.slot, timer, sender, has_call, wait, low, high, can_resend]));
            task.call.into_iter().for_each(|call| identity.call(call));

            if let Wait::Statement(Session(number)) = task.wait {
                identity.number(number.into());
            }
            let Wait::Response { number, quorum, resendable, .. } = &task.wait else { continue };
            identity.call(Call { caller: self.me, number: *number });
            if let Some(arguments) = resendable {
                arguments.identify(identity);
            }
            for (node, response) in quorum.iter().flat_map(|quorum| &quorum.responses) {
                identity.number((*node).into());
                response.identify(identity);
            }
        }
    }
}

impl Task {
    /// The node whose request has started it.
    pub fn sender(&self) -> Option<u8> {
        self.sender
    }

    /// In a `Database`: its session, while its statement is preempted.
    pub fn preempted(&self) -> Option<Session> {
        match (&self.wait, self.timer) {
            (Wait::Statement(session), Some(TimerKind::Sleep)) => Some(*session),
            _ => None,
        }
    }

    /// Whether a reset may make it send the command that it waits for again.
    pub fn can_resend(&self) -> bool {
        matches!(self.wait, Wait::Response { resendable: Some(_), .. })
    }

    fn has(&self, timer: Timer) -> bool {
        (self.slot, self.timer) == (timer.slot, Some(timer.kind))
    }
}
