//! One event at one node: unpacking its state, scheduling its tasks, and packing it again.

use super::database::{self, Input};
use super::{Body, Call, Event, Memory, Message, Process, Task, Timer, TimerKind, TurnReport, Uncaught, Wait};
use crate::bytecode::{Class, Symbol};
use crate::error::{Location, Result};
use crate::library::Component;
use crate::limits;
use crate::runtime::arguments::Arguments;
use crate::runtime::choice::Choices;
use crate::runtime::exception::{Exception, ExceptionKind, Outcome};
use crate::runtime::heap::Heap;
use crate::runtime::machine::{Host, Machine, Stop, Trap};
use crate::runtime::opaque::{IDS_MAX, reused_id};
use crate::runtime::pack::{Destination, Packer, Unpacker};
use crate::runtime::thread::Thread;
use crate::runtime::value::Value;
use crate::system::{ASSUME_AT_TOP_LEVEL, System};
use faultline_database::Guesses;
use faultline_sim::choice::{ChoiceKind, Pick};
use faultline_text::say;
use std::cell::Cell;
use std::collections::VecDeque;
use std::sync::atomic::Ordering;

/// The most lines that a report lists.
const LINES_MAX: usize = 100;
/// The most calls of `print` that it lists, and the most characters of each.
const PRINTED_MAX: usize = 8;
const PRINTED_LENGTH_MAX: usize = 200;

pub(super) struct Turn<'a> {
    pub system: &'a System,
    pub process: &'a mut Process,
    pub report: TurnReport,
    /// One for each task. A task that has not started has its arguments instead.
    threads: Vec<(Thread, Option<Vec<Value>>)>,
    pub fields: Vec<Value>,
    is_unpacked: bool,
    /// The messages that the node sends to itself. They take no time and are never lost.
    pub loopback: VecDeque<Message>,
    /// The index of the running task.
    pub current: usize,
    /// The `wait_until` that the running task is in.
    condition: Option<Condition>,
    has_left_condition: bool,
    now: i64,
}

struct Condition {
    /// The timeout, until its timer is set.
    timeout: Option<u64>,
}

pub(super) fn take(
    system: &System,
    process: &mut Process,
    event: Event,
    now: i64,
    picks: &[Pick],
    outcomes: Option<u32>,
) -> TurnReport {
    if process.error.is_some() || (process.memory.is_none() && !matches!(event, Event::Start { .. })) {
        return TurnReport { is_ignored: true, ..TurnReport::default() };
    }

    let mut machine = system.machine(process.steps_left);
    machine.heap.choices = Some(Choices::new(picks));
    machine.heap.runs_own_task = system.component(process.me).is_none();
    machine.heap.is_redis_client =
        machine.heap.runs_own_task && system.module.components().any(|it| it == Component::Redis);
    if let Some(outcomes) = outcomes {
        let mut guesses = Guesses::default();
        guesses.outcomes = outcomes;
        guesses.has_hidden_transactions = system.simplifications.hides_transactions;
        machine.heap.guesses = Some(Cell::new(guesses));
    }

    let uses_shared_state = process.memory.as_ref().is_some_and(|memory| memory.has_aliases);
    let mut turn = Turn {
        system,
        process,
        report: TurnReport { uses_shared_state, ..TurnReport::default() },
        threads: Vec::new(),
        fields: Vec::new(),
        loopback: VecDeque::new(),
        is_unpacked: matches!(event, Event::Start { .. }),
        current: 0,
        condition: None,
        has_left_condition: false,
        now,
    };
    let result = turn.handle(&mut machine, event);

    let Turn { mut report, process, .. } = turn;
    process.steps_left -= machine.heap.steps_spent();
    process.has_used_epoch |= machine.heap.has_used_epoch.get();

    if let Err(mut error) = result {
        // A component has no lines, and neither has an error between tasks.
        if error.at.line == 0 {
            error.at = match report.lines.last() {
                Some(&line) => Location { line, column: 1, length: 0 },
                None => system.nodes[usize::from(process.me)].at,
            };
        }

        // A failed event sends nothing, writes nothing and sets no timer.
        let is_unmodelled = machine.heap.is_unmodelled.get();
        report = TurnReport { lines: report.lines, printed: report.printed, is_unmodelled, ..TurnReport::default() };
        process.error = Some(error.into());
        process.tasks = Vec::new();
        process.is_at_limit = machine.heap.has_reached_limit();
    }

    let Heap { used_time, largest_number, durations, guesses, guessed_line, choices, .. } = machine.heap;
    TurnReport {
        used_time: used_time.get(),
        largest_number: largest_number.get(),
        durations,
        guesses: guesses.unwrap_or_default().get(),
        guessed_line: guessed_line.get(),
        choices: choices.unwrap_or_default().made.into_inner(),
        ..report
    }
}

impl Turn<'_> {
    fn handle(&mut self, machine: &mut Machine, event: Event) -> Result<()> {
        let module = machine.module;
        let me = self.process.me;
        let system = self.system;
        let method = |name| module.symbol(name).filter(|name| system.class(me).method(*name).is_some());

        match event {
            Event::Start { disk } => {
                self.fields = self.system.unpack_fields(&mut machine.heap, me, self.process.snapshot_down(disk));
                // A node counts as up even if `main` meets an error.
                self.pack(machine)?;
                if system.nodes[usize::from(me)].schema.is_some() {
                    database::serve(self, machine, Input::Start)?;
                }
                if let Some(main) = method("main") {
                    self.spawn(&machine.heap, main, Vec::new(), None, None).map_err(between_tasks(machine))?;
                }
            }
            Event::Disconnected(peer) | Event::Reset(peer) if self.process.server.is_some() => {
                self.unpack(&mut machine.heap);
                database::serve(self, machine, Input::Disconnected(peer))?;
            }
            Event::Disconnected(_) => self.report.is_ignored = true,
            Event::Reset(peer) => self.fail_calls_to(machine, peer)?,
            Event::Resend(timer) => {
                if let Some(index) = self.process.tasks.iter().position(|task| task.has(timer)) {
                    self.resend(&machine.heap, index).map_err(between_tasks(machine))?;
                }
            }
            Event::SessionReset { client, index } => {
                self.unpack(&mut machine.heap);
                database::serve(self, machine, Input::SessionReset { client, index })?;
            }
            Event::Preempt(preemption) => {
                self.unpack(&mut machine.heap);
                database::serve(self, machine, Input::Preempt(preemption))?;
            }
            Event::Action(action) => {
                self.unpack(&mut machine.heap);
                self.spawn(&machine.heap, action, Vec::new(), None, None).map_err(between_tasks(machine))?;
            }
            Event::Timer(timer) => self.fire(machine, timer)?,
            Event::Message { from, message } => self.receive(machine, from, message)?,
        }

        // Nothing is unpacked for a late response, or for one that does not complete a quorum.
        if !self.is_unpacked {
            return Ok(());
        }

        self.schedule(machine)?;
        self.process.has_started = true;
        // Every task waits now, so only the size of the state can exceed the steps or the depth.
        machine.heap.runs_own_task = false;
        self.pack(machine)?;
        self.report.end_stages();
        self.forget_loop_values(machine)
    }

    /// Only packing tells whether a dict has a second reference.
    fn forget_loop_values(&mut self, machine: &mut Machine) -> Result<()> {
        let has_aliases = self.process.memory.as_ref().is_none_or(|memory| memory.has_aliases);
        if has_aliases || !self.system.simplifications.forgets_loop_values {
            return Ok(());
        }

        let mut has_forgotten = false;
        for (thread, _) in &self.threads {
            has_forgotten |= thread.forget_loop_values(machine.module, &mut machine.heap);
        }
        if has_forgotten { self.pack(machine) } else { Ok(()) }
    }

    pub fn unpack(&mut self, heap: &mut Heap) {
        let Some(memory) = self.process.memory.as_ref().filter(|_| !self.is_unpacked) else { return };
        self.is_unpacked = true;
        let mut unpacker = Unpacker::new(&memory.packed);
        self.fields = unpacker.values(heap);
        self.threads = self.process.tasks.iter().map(|_| (Thread::unpack(&mut unpacker, heap), None)).collect();
    }

    fn pack(&mut self, machine: &Machine) -> Result<()> {
        // Fields and threads share a packer, so that a local and a field that hold the same list still do afterwards.
        let mut packer = Packer::new(&machine.heap, Destination::Memory);
        packer.values(&self.fields).map_err(between_tasks(machine))?;
        let fields_end = (packer.bytes.len(), packer.times.len());
        for (thread, _) in &mut self.threads {
            thread.pack(machine.module, &mut packer).map_err(between_tasks(machine))?;
        }

        let spec = &self.system.nodes[usize::from(self.process.me)];
        let disk = spec.has_disk().then(|| spec.pack_durable(&machine.heap, &self.fields));
        self.report.disk = disk.transpose().map_err(between_tasks(machine))?;
        self.process.memory = Some(Memory { has_aliases: packer.has_aliases, packed: packer.finish(), fields_end });
        Ok(())
    }

    /// Adds a task, which starts once the running one waits.
    pub fn spawn(
        &mut self,
        heap: &Heap,
        method: Symbol,
        arguments: Vec<Value>,
        sender: Option<u8>,
        call: Option<Call>,
    ) -> Outcome<()> {
        // Reusing slots lets states recur. A free slot has no timer: a task's timer has fired or is cancelled by its
        // end.
        let home = self.system.home_slot(heap, self.process.me, method, &arguments);
        let tasks = &mut self.process.tasks;
        let most = limits::TASKS;
        let mut slots = (home..most).chain(0..home).map(|slot| slot as u8);
        let Some(slot) = slots.find(|slot| tasks.iter().all(|task| task.slot != *slot)) else {
            let name = self.system.module.name(method);
            return Err(heap.limit(say!(
                "{name}() cannot start: this node has {most} unfinished tasks. Limit the retries or requests that pile up, or the length of faults with assume().",
                "{name}() 无法启动：该节点已有 {most} 个未结束的任务。请限制积压的重试或请求，或用 assume() 限制故障时长。"
            )));
        };

        tasks.push(Task { method, wait: Wait::Ready, line: 0, slot, timer: None, sender, call });
        self.report.uses_shared_state = true;
        self.threads.push((Thread::default(), Some(arguments)));
        Ok(())
    }

    /// Adds a background task of the program, which may start later.
    pub(crate) fn spawn_background(&mut self, heap: &mut Heap, method: Symbol, arguments: Vec<Value>) -> Outcome<()> {
        let sender = self.process.tasks[self.current].sender;
        let lateness = if heap.runs_own_task { heap.choose(ChoiceKind::TaskStart, 2) } else { 0 };
        self.spawn(heap, method, arguments, sender, None)?;
        if lateness == 0 {
            return Ok(());
        }

        // Only a thread is packed, so the task enters its method now.
        let me = self.process.me;
        let parent = std::mem::replace(&mut self.current, self.process.tasks.len() - 1);
        let (thread, arguments) = &mut self.threads[self.current];
        if let Some((arguments, function)) = arguments.take().zip(self.system.class(me).method(method)) {
            thread.enter(heap, (&self.system.module, &self.system.globals), function, Some(me), &arguments)?;
        }
        self.process.tasks[self.current].wait = Wait::Start;
        self.process.tasks[self.current].timer = Some(TimerKind::Start);
        self.change_timer(TimerKind::Start, Some(lateness));
        self.current = parent;
        Ok(())
    }

    /// Starts new tasks and tries conditions, oldest first, until nothing can go on.
    pub(super) fn schedule(&mut self, machine: &mut Machine) -> Result<()> {
        let mut untried = 0;
        loop {
            let tasks = &self.process.tasks;
            if let Some(message) = self.loopback.pop_front() {
                self.receive(machine, self.process.me, &message)?;
            } else if let Some(index) = tasks.iter().position(|task| matches!(task.wait, Wait::Ready)) {
                self.run(machine, index, None)?;
            } else if let Some(index) =
                (untried..tasks.len()).find(|index| matches!(tasks[*index].wait, Wait::Condition))
            {
                self.has_left_condition = false;
                self.run(machine, index, Some(Ok(Value::Bool(false))))?;
                // A condition that stays false is taken to have changed nothing, so the earlier ones are not tried
                // again.
                if !self.has_left_condition {
                    untried = index + 1;
                    continue;
                }
            } else {
                return Ok(());
            }

            // Any other code may have made an earlier condition true.
            untried = 0;
        }
    }

    fn fire(&mut self, machine: &mut Machine, timer: Timer) -> Result<()> {
        let Some(index) = self.process.tasks.iter().position(|task| task.has(timer)) else {
            self.report.is_ignored = true;
            return Ok(());
        };
        self.unpack(&mut machine.heap);
        self.process.tasks[index].timer = None;
        let input = match self.process.tasks[index].wait {
            Wait::Condition => Ok(Value::Bool(true)),
            Wait::Response { .. } => self.give_up(&mut machine.heap, index),
            Wait::Statement(session) => return database::serve(self, machine, Input::Timer(session, timer.kind)),
            Wait::Start => return self.run(machine, index, None),
            Wait::Ready | Wait::Sleep => Ok(Value::None),
        };
        self.run(machine, index, Some(input))
    }

    /// Runs a task until it waits or ends.
    pub fn run(&mut self, machine: &mut Machine, index: usize, mut input: Option<Outcome<Value>>) -> Result<()> {
        self.note_stage(&machine.heap).map_err(between_tasks(machine))?;
        let me = self.process.me;
        let task = &mut self.process.tasks[index];
        let is_late = matches!(task.wait, Wait::Start);
        let is_parked = matches!(std::mem::replace(&mut task.wait, Wait::Ready), Wait::Condition);
        let method = task.method;
        let line = task.line;
        machine.heap.line = line;
        self.current = index;
        self.condition = is_parked.then_some(Condition { timeout: None });

        let (mut thread, arguments) = std::mem::take(&mut self.threads[index]);
        if let Some(tracer) = &machine.module.tracer {
            tracer.resume(task.slot, arguments.is_some() || is_late);
        }
        if let Some((arguments, function)) = arguments.zip(self.system.class(me).method(method)) {
            input = machine.enter(&mut thread, function, Some(me), &arguments).err().map(Err);
        } else if !is_parked {
            self.cancel_timer();
            self.note(line);
        }

        let result = match machine.run(&mut thread, self, input) {
            Stop::Suspended => {
                self.process.tasks[index].line = thread.location(machine.module).line;
                self.threads[index].0 = thread;
                return Ok(());
            }
            Stop::Returned(value) => Ok(value),
            Stop::Uncaught(exception, at) => Err((exception, at)),
        };
        self.finish(machine, index, result)
    }

    /// Removes a task that has ended, and responds to its call.
    pub fn finish(
        &mut self,
        machine: &mut Machine,
        index: usize,
        result: std::result::Result<Value, (Exception, Location)>,
    ) -> Result<()> {
        self.threads.remove(index);
        let task = self.process.tasks.remove(index);

        let heap = &mut machine.heap;
        let raised = if let Err((Exception::Raised(value), _)) = result {
            heap.raised(value).map(|raised| (value, raised))
        } else {
            None
        };

        let body = match (result, raised, task.call) {
            (Ok(value), _, call) => {
                call.map(|call| heap.pack(&[value], Destination::Message).map(|value| Body::Response { call, value }))
            }
            (Err((_, at)), Some((value, (kind, message))), call)
                if matches!(kind, ExceptionKind::Timeout | ExceptionKind::Own(_))
                    || heap.is_caught_by(kind, ExceptionKind::Failed) =>
            {
                let is_unnoticed = call.is_none() && at.line > 0 && machine.module.snippet(at) != "raise";
                let exception = heap.exception_name(kind).to_owned();
                self.report.uncaught =
                    Some(Uncaught { method: task.method, exception, unnoticed_at: is_unnoticed.then_some(at.line) });
                // The caller has not timed out itself.
                let (kind, message) = if kind == ExceptionKind::Timeout {
                    (ExceptionKind::Failed, heap.string(&heap.described(value)))
                } else {
                    (kind, Ok(message))
                };
                call.map(|call| {
                    heap.pack(&[message?], Destination::Message).map(|message| Body::Failure { call, kind, message })
                })
            }
            // Line 0 is inside a component, so the error goes to the caller. A limit is not the caller's mistake.
            (Err((exception, at)), _, Some(call)) if at.line == 0 && !heap.has_reached_limit() => {
                // A type error in a component's own Python says nothing about the real product.
                let is_database = self.system.component(self.process.me) == Some(Component::Database);
                let is_mistake = is_database && matches!(exception, Exception::Mistake(_));
                Some(Ok(Body::Misuse { call, message: heap.uncaught(exception, at).message, is_mistake }))
            }
            (Err((exception, at)), ..) => return Err(heap.stopped_by(exception, at)),
        };

        let Some((body, call)) = body.zip(task.call) else { return Ok(()) };
        body.and_then(|body| self.send(heap, call.caller, Message { method: task.method, body }))
            .map_err(between_tasks(machine))
    }

    /// Suspends the running task.
    pub(crate) fn suspend(&mut self, wait: Wait, timer: Option<(TimerKind, u64)>) -> Outcome<Option<Value>> {
        if self.condition.is_some() && !matches!(wait, Wait::Condition) {
            fatal!(
                "The condition of wait_until cannot wait or call another node. Poll in a loop with sleep(…).",
                "wait_until 的条件中不能等待，也不能调用其他节点。请用循环加 sleep(…) 轮询。"
            );
        }

        let task = &mut self.process.tasks[self.current];
        task.wait = wait;
        if let Some((kind, micros)) = timer {
            task.timer = Some(kind);
            self.change_timer(kind, Some(micros));
        }
        Ok(None)
    }

    pub(crate) fn cancel_timer(&mut self) {
        if let Some(kind) = self.process.tasks[self.current].timer.take() {
            self.change_timer(kind, None);
        }
    }

    fn change_timer(&mut self, kind: TimerKind, duration: Option<u64>) {
        let timer = Timer { kind, slot: self.process.tasks[self.current].slot };
        self.report.timers.retain(|(other, _)| *other != timer);
        self.report.timers.push((timer, duration));
    }

    fn note(&mut self, line: u16) {
        let lines = &mut self.report.lines;
        if line > 0 {
            lines.retain(|other| *other != line);
            lines.drain(..lines.len().saturating_sub(LINES_MAX));
            lines.push(line);
        }
    }

    fn builtin(&mut self, heap: &mut Heap, name: &str, argument: Value) -> Outcome<Option<Value>> {
        Ok(Some(match (name, argument) {
            ("sleep", _) => return self.suspend(Wait::Sleep, Some((TimerKind::Sleep, heap.delay(argument)?))),
            ("now", _) => {
                self.report.reads_clock = true;
                Value::Time(self.now)
            }
            ("sender", _) => self.process.tasks[self.current].sender.map_or(Value::None, Value::Node),
            ("restarted", _) => Value::Bool(self.process.has_started),
            ("unique", _) => heap.string(&self.take_id(heap))?,
            ("any_consumer", Value::Int(count)) => Value::Int(heap.choose(ChoiceKind::Consumer, count as u64) as i64),
            ("switch_master", Value::Node(old)) => self.announce_failover(heap, old).map(|()| Value::None)?,
            _ => Value::None,
        }))
    }

    fn take_id(&mut self, heap: &Heap) -> String {
        let Turn { system, process, report, .. } = self;
        report.uses_shared_state = true;
        if !system.simplifications.reuses_ids {
            process.unique_ids += 1;
            let rank = heap.id_rank(process.unique_ids);
            return format!("{rank}{}-{}", system.names[usize::from(process.me)], process.unique_ids);
        }

        let number = process.held_ids.trailing_ones() as u8;
        if number < IDS_MAX {
            process.held_ids |= 1 << number;
        } else {
            system.probes.needs_fresh_ids.store(true, Ordering::Relaxed);
        }
        reused_id(process.me, number)
    }

    fn print(&mut self, heap: &Heap, mut arguments: Arguments) {
        let separator = arguments.take(&self.system.module, "sep");
        let separator = if let Value::Str(separator) = separator { heap.text(separator) } else { " " };
        if self.report.printed.len() < PRINTED_MAX {
            // The program cannot read what it prints.
            let used_time = heap.used_time.get();
            let words: Vec<String> = arguments.positional.iter().map(|value| heap.shown(*value)).collect();
            heap.used_time.set(used_time);
            self.report.printed.push(crate::excerpt(&words.join(separator), PRINTED_LENGTH_MAX));
        }
    }

    /// The index of one of the node's own fields.
    fn own_field(&mut self, node: u8, index: usize, name: Symbol) -> Outcome<usize> {
        self.report.uses_shared_state = true;
        if node == self.process.me { Ok(index) } else { Err(self.system.foreign_field(node, name)) }
    }
}

/// The error for a limit that is reached outside any instruction.
pub(super) fn between_tasks<'m>(machine: &'m Machine) -> impl Fn(Exception) -> Box<crate::Error> + 'm {
    |exception| machine.heap.stopped_by(exception, Location::default())
}

impl Host for Turn<'_> {
    fn local_class(&self, node: u8) -> Option<&Class> {
        (node == self.process.me).then(|| self.system.class(node))
    }

    fn field(&mut self, heap: &mut Heap, node: u8, name: Symbol) -> Outcome<Value> {
        match self.system.member(heap, node, name)? {
            Ok(index) => self.own_field(node, index, name).map(|index| self.fields[index]),
            Err(attribute) => Ok(attribute),
        }
    }

    fn line(&mut self, line: u16) {
        self.system.reach(line);
        if self.condition.is_none() {
            self.note(line);
        }
    }

    fn trap(&mut self, heap: &mut Heap, trap: Trap) -> Outcome<Option<Value>> {
        match trap {
            Trap::Call { receiver, method, arguments, line } => {
                let result = self.call(heap, receiver, method, arguments, line);
                if !matches!(result, Ok(None)) {
                    self.note_stage(heap)?;
                }
                return result;
            }
            Trap::Builtin("assume", _) => return Err(Exception::fatal(ASSUME_AT_TOP_LEVEL)),
            Trap::Builtin("print", arguments) => self.print(heap, arguments),
            Trap::Builtin(name, arguments) => {
                let count = usize::from(matches!(name, "sleep" | "switch_master" | "any_consumer"));
                return self.builtin(heap, name, arguments.between(&self.system.module, name, count, count)?[0]);
            }
            Trap::SetField(node, name, value) => {
                let index = self.own_field(node, self.system.field_to_assign(node, name)?, name)?;
                self.fields[index] = value;
            }
            Trap::Transaction(database, number) => return self.transaction(database, number).map(Some),
            Trap::BeginWait(_) if self.condition.is_some() => fatal!(
                "The condition of wait_until cannot wait. Combine the conditions with “and”.",
                "wait_until 的条件中不能再等待。请用 and 合并条件。"
            ),
            Trap::BeginWait(timeout) => {
                self.condition =
                    Some(Condition { timeout: (timeout != Value::None).then(|| heap.delay(timeout)).transpose()? })
            }
            Trap::Park => {
                let timeout = self.condition.take().and_then(|condition| condition.timeout);
                return self.suspend(Wait::Condition, timeout.map(|micros| (TimerKind::Timeout, micros)));
            }
            Trap::EndWait => {
                self.condition = None;
                self.has_left_condition = true;
                self.cancel_timer();
            }
            Trap::Construct { .. } | Trap::Parameter(..) => fatal!(
                "Nodes cannot be created during a run. Create this one at the top level.",
                "运行期间不能创建节点。请在顶层创建。"
            ),
        }
        Ok(Some(Value::None))
    }
}
