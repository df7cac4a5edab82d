//! A node's own state, and its memoised reactions. Only this module runs handlers.
//!
//! A handler and its fsync are one step. In the simulator, neither a property nor another node learns of a handler before
//! its fsync completes, and a power loss before that leaves what a crash before the handler would, except that used IDs
//! stay used and a Redis failover stays known.
//!
//! The exception is a durable change that follows a send. One more guess then decides whether the node *stops* at that
//! [stage](faultline_lang::Stage), where it stays until it crashes. If it would go on instead, the whole step covers that.
//!
//! If a Redis syncs in the background, a guess decides whether each step reaches the disk. A crash can therefore lose any
//! suffix of its writes.

use crate::clocks;
use crate::design::{Design, Reduction};
use crate::ids::Ids;
use crate::message::{ABANDONED, Calls, Envelope, MessageId, Messages};
use crate::obstacle::Obstacle;
use crate::ordering;
use crate::table::{Encoding, Table};
use crate::transactions;
use faultline_check::IdMap;
use faultline_lang::{Call, Component, Event, Memory, Packed, Process, Snapshot, Stage, Symbol, Timer, TurnReport};
use faultline_program::choices::Uncovered;
use faultline_sim::choice::OUTCOMES_MAX;
use smallvec::SmallVec;

pub type LocalId = u32;

/// Running a handler costs about as much as this many memoised transitions, and one more for this many bytes of state
/// or steps of the interpreter.
const HANDLER_WORK: u64 = 12;
const BYTES_PER_WORK: usize = 12;
pub const STEPS_PER_WORK: u32 = 20;
/// The most guesses of one event.
const GUESSES_MAX: u8 = 24;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    Start,
    Crash,
    SkipId,
    /// A node starts and learns of a failover, and a power loss undoes the start.
    Reroute(MessageId),
    Deliver(MessageId),
    Fire(Timer),
    /// A reset makes the task with this timer send its command again.
    Resend(Timer),
    /// The key with this one of Redis's stored times expires, as its timer fires.
    Expire(u16, Timer),
    Action(u16),
    /// A component notices that this client's connection is broken.
    Disconnect(u8),
    /// The same for the connection of only one of its transactions.
    ResetSession {
        client: u8,
        index: u8,
    },
    /// A request is lost with its connection.
    Lose(MessageId),
    /// A request leaves its connection, and will arrive late. The reaction sends it again, bound to its transaction's session.
    Detach(MessageId),
    /// Another node has stopped waiting for these.
    Abandon(Calls),
    /// A detached `COMMIT` is lost, so its transaction is rolled back.
    Abort(MessageId),
    /// These of its IDs are still stored somewhere, as bits.
    Hold(u8),
    /// The outcomes of the next input's [guesses](faultline_database::Guesses). Without it they are all false.
    Guess(u32),
}

/// Each input but the guesses, with its outcomes.
pub fn with_outcomes(inputs: &[Input]) -> SmallVec<[(Input, u32); 4]> {
    let mut all = SmallVec::new();
    let mut outcomes = 0;
    for input in inputs {
        match input {
            Input::Guess(next) => outcomes = *next,
            _ => all.push((*input, std::mem::take(&mut outcomes))),
        }
    }
    all
}

pub struct Local {
    pub node: u8,
    pub process: Process,
    pub disk: Packed,
    /// Its fields, if it has stopped in the middle of an event. Its process is then down already.
    pub stopped: Option<Memory>,
    /// The first state that invariants cannot tell from this one.
    pub view: LocalId,
    /// One bit for each node that waits for one of its tasks.
    pub callers: u16,
    pub ids: Ids,
    /// How it was first reached.
    pub origin: Option<(LocalId, Input)>,
}

#[derive(Clone)]
pub struct Reaction {
    pub local: LocalId,
    /// The numbers of the calls that it has stopped waiting for, as bits. A new call may have taken one over.
    pub ended: u32,
    pub sends: SmallVec<[MessageId; 4]>,
    /// How many guesses it has made. If there are any, the input has other reactions too.
    pub guesses: u8,
    /// Whether it has left alone all that the node's tasks share, so that it commutes with their steps.
    pub is_private: bool,
}

impl Reaction {
    fn silent(local: LocalId) -> Reaction {
        Reaction { local, ended: 0, sends: SmallVec::new(), guesses: 0, is_private: false }
    }

    pub(crate) fn is_certainly(&self, other: &Reaction) -> bool {
        let is_certain = self.guesses == 0 && other.guesses == 0;
        is_certain && self.local == other.local && self.ended == other.ended && self.sends == other.sends
    }
}

pub struct Locals {
    pub design: Design,
    pub states: Table<Local>,
    pub messages: Messages,
    shapes: Table<()>,
    views: Table<LocalId>,
    reactions: IdMap<(LocalId, Input, u32), Reaction>,
    /// In memoised transitions.
    pub work: u64,
    pub work_max: u64,
    /// Once there is one, no search of these states is a proof, and nothing new is computed.
    pub obstacle: Option<Obstacle>,
}

impl Local {
    pub fn is_up(&self) -> bool {
        self.process.memory().is_some()
    }

    pub fn snapshot(&self) -> Snapshot<'_> {
        let memory = self.process.memory().or(self.stopped.as_ref());
        memory.map_or_else(|| self.process.snapshot_down(&self.disk), Snapshot::Up)
    }
}

impl Locals {
    pub fn new(design: Design) -> Locals {
        Locals {
            design,
            states: Table::default(),
            messages: Messages::default(),
            shapes: Table::default(),
            views: Table::default(),
            reactions: IdMap::default(),
            work: 0,
            work_max: u64::MAX,
            obstacle: None,
        }
    }

    /// A node before its first start.
    pub fn initial(&mut self, node: u8) -> LocalId {
        let design = &self.design;
        let renumbers =
            design.uses(Reduction::Queues) && design.is(node, Component::Queue) && !design.is_observed(node);

        let mut process = Process::new(&design.system, node);
        // It cannot hold that many, so it discards nothing.
        process.retries_max = renumbers.then_some(u8::MAX);
        self.intern(node, process, design.system.nodes[usize::from(node)].initial_disk.clone(), None, None)
    }

    /// The reaction if every guess is false.
    pub fn react(&mut self, id: LocalId, input: Input) -> Reaction {
        self.react_guessing(id, input, 0)
    }

    /// The state after several inputs.
    pub fn after(&mut self, mut id: LocalId, inputs: &[Input]) -> LocalId {
        for (input, outcomes) in with_outcomes(inputs) {
            id = self.react_guessing(id, input, outcomes).local;
        }
        id
    }

    /// Every way in which an input's guesses can turn out.
    pub fn outcomes(&mut self, id: LocalId, input: Input) -> SmallVec<[u32; 4]> {
        let mut all: SmallVec<[u32; 4]> = SmallVec::from_slice(&[0]);
        let mut position = 0;
        while let Some(outcomes) = all.get(position).copied() {
            // The guesses up to its last true one were varied by an earlier entry.
            let fixed = u32::BITS - outcomes.leading_zeros();
            for guess in fixed..self.react_guessing(id, input, outcomes).guesses.into() {
                all.push(outcomes | 1 << guess);
            }
            if all.len() > OUTCOMES_MAX {
                self.obstacle.get_or_insert(Obstacle::Size);
                break;
            }
            position += 1;
        }
        all
    }

    pub fn react_guessing(&mut self, id: LocalId, input: Input, outcomes: u32) -> Reaction {
        if let Some(known) = self.reactions.get(&(id, input, outcomes)) {
            return known.clone();
        }
        if self.obstacle.is_some() {
            return Reaction::silent(id);
        }

        if let Input::Detach(message) = input {
            return self.detach(id, message);
        }

        let (mut process, mut report) = self.run(id, input, outcomes);
        let mut stopped = self.states[id].stopped.clone().filter(|_| input != Input::Crash);
        let stage = self.guess_stage(id, &process, &mut report, outcomes);
        let disk = stage.as_ref().map(|stage| stage.disk.clone()).or(report.disk.take());
        report.disk = disk.map(|fields| self.guess_fsync(id, fields, &mut report, outcomes));
        self.note_obstacle(id, input, outcomes, &process, &report);
        if let Some(Stage { sent, memory, .. }) = stage {
            process.crash();
            report.sends.truncate(sent);
            stopped = Some(memory);
        }

        let guesses = report.guesses.count.min(GUESSES_MAX);
        let is_private = !report.uses_shared_state && process.error().is_none();

        let Local { node, process: before, disk, .. } = &self.states[id];
        let node = *node;
        let ended = awaited(before) & !awaited(&process);
        let slots: SmallVec<[_; 4]> = process.awaited_calls().map(|call| (call, process.slot_of(call))).collect();
        let mut renumbered = |call: Call| match slots.iter().find(|(own, _)| *own == call) {
            Some((_, Some(slot))) => u32::from(*slot),
            _ if call.caller == node || matches!(input, Input::Abandon(calls) if calls.contain(call)) => ABANDONED,
            _ => call.number,
        };
        process.renumber_calls(ABANDONED + 1, &mut renumbered);

        let sends = report.sends.into_iter().map(|(to, message)| {
            let number = message.call().map_or(ABANDONED, renumbered);
            self.messages.intern(&self.design, node, to, message.renumbered(number))
        });
        let sends = sends.collect();
        let local = self.intern(node, process, report.disk.unwrap_or_else(|| disk.clone()), stopped, Some((id, input)));

        let reaction = Reaction { local, ended, sends, guesses, is_private };
        self.reactions.insert((id, input, outcomes), reaction.clone());
        reaction
    }

    /// The stage at which an event stops, if any. That matters only if a crash can follow, or an invariant can tell.
    fn guess_stage(&self, id: LocalId, process: &Process, report: &mut TurnReport, outcomes: u32) -> Option<Stage> {
        let Design { system, observed, .. } = &self.design;
        let node = self.states[id].node;
        let view = |memory| system.packed_fields(node, Snapshot::Up(memory), observed);

        for stage in &std::mem::take(&mut report.stages) {
            let matters = self.design.role(node).can_crash || view(&stage.memory) != process.memory().and_then(view);
            if matters && guess(report, outcomes) {
                return Some(stage.clone());
            }
        }
        None
    }

    /// The disk after an event that leaves these durable fields.
    fn guess_fsync(&self, id: LocalId, fields: Packed, report: &mut TurnReport, outcomes: u32) -> Packed {
        let Local { node, disk, .. } = &self.states[id];
        let system = &self.design.system;
        let can_lose = system.nodes[usize::from(*node)].syncs_in_background && self.design.role(*node).can_crash;
        if can_lose && fields != *disk && guess(report, outcomes) {
            return system.with_latest_role(*node, disk, &fields);
        }
        fields
    }

    fn detach(&mut self, id: LocalId, statement: MessageId) -> Reaction {
        let Local { node, process, disk, stopped, .. } = &self.states[id];
        let Envelope { from, message, .. } = &self.messages[statement];
        let node = *node;
        let from = *from;
        let mut process = process.clone();
        let detached = process.detach(&self.design.system, from, message).unwrap_or_else(|| message.clone());

        let input = Input::Detach(statement);
        let local = self.intern(node, process, disk.clone(), stopped.clone(), Some((id, input)));
        let sends = SmallVec::from_slice(&[self.messages.intern_detached(&self.design, from, node, detached)]);
        self.reactions.entry((id, input, 0)).or_insert(Reaction { sends, ..Reaction::silent(local) }).clone()
    }

    /// The timer of a client, which has at most one.
    pub fn timer_of_client(&self, id: LocalId) -> Option<Timer> {
        let Local { node, process, .. } = &self.states[id];
        let is_client = self.design.role(*node).is_client && self.design.uses(Reduction::Clients);
        process.tasks().first().filter(|_| is_client)?.timer()
    }

    pub fn run(&self, id: LocalId, input: Input, outcomes: u32) -> (Process, TurnReport) {
        let Local { node, process, disk, .. } = &self.states[id];
        let system = &self.design.system;
        let now = clocks::now(&self.design, *node);
        let arrival =
            |id: MessageId| Event::Message { from: self.messages[id].from, message: &self.messages[id].message };

        let mut process = process.clone();
        match input {
            Input::Crash => process.crash(),
            Input::SkipId => process.skip_unique_id(),
            Input::Hold(ids) => process.hold_ids(ids),
            Input::Abort(commit) => {
                let Envelope { from, message, .. } = &self.messages[commit];
                if let Some(message) = &system.rollback_of(message) {
                    let report =
                        process.handle_guessing(system, Event::Message { from: *from, message }, now, Some(outcomes));
                    return (process, report);
                }
            }
            Input::Expire(index, _) => {
                process.memory_mut().into_iter().for_each(|it| it.times_mut()[usize::from(index)] = clocks::REDIS_NOW);
            }
            Input::Reroute(announcement) => {
                process.handle(system, Event::Start { disk }, now);
                process.handle(system, arrival(announcement), now);
                process.crash();
            }
            _ => {}
        }

        let event = match input {
            Input::Start => Event::Start { disk },
            Input::Deliver(it) => arrival(it),
            Input::Fire(timer) | Input::Expire(_, timer) => Event::Timer(timer),
            Input::Resend(timer) => Event::Resend(timer),
            Input::Action(action) => Event::Action(Symbol(action)),
            Input::Disconnect(client) => Event::Disconnected(client),
            Input::ResetSession { client, index } => Event::SessionReset { client, index },
            Input::Crash
            | Input::SkipId
            | Input::Reroute(_)
            | Input::Lose(_)
            | Input::Detach(_)
            | Input::Abandon(_)
            | Input::Abort(_)
            | Input::Hold(_)
            | Input::Guess(_) => {
                return (process, TurnReport::default());
            }
        };
        let report = process.handle_guessing(system, event, now, Some(outcomes));
        (process, report)
    }

    pub fn spend(&mut self, work: u64) {
        self.work += work;
        if self.work > self.work_max {
            self.obstacle.get_or_insert(Obstacle::Size);
        }
    }

    /// An estimate. It is the same on every platform, so that a search ends at the same state.
    pub fn bytes(&self) -> u64 {
        let entries = self.states.values().len() + self.messages.table.values().len();
        let encoded = self.states.encoded_bytes() + self.messages.table.encoded_bytes();
        8 * encoded + 400 * entries as u64 + 80 * self.reactions.len() as u64
    }

    fn note_obstacle(&mut self, id: LocalId, input: Input, outcomes: u32, process: &Process, report: &TurnReport) {
        if self.obstacle.is_some() {
            return;
        }

        let design = &self.design;
        let message = if let Input::Deliver(message) = input { Some(&self.messages[message].message) } else { None };
        self.obstacle = if design.uses(Reduction::Ids) && ordering::tells_ids_apart(&design.system, process, report) {
            Some(Obstacle::Reduction(Reduction::Ids))
        } else if let Some(reduction) = transactions::unsound_reduction(design, process, report) {
            Some(Obstacle::Reduction(reduction))
        } else if let Some(clock) = clocks::dependence(design, self.states[id].node, message, process, report) {
            Some(clock)
        } else if let Some(choice) = Uncovered::of(&design.system, &report.choices) {
            Some(Obstacle::Choice(choice))
        } else if report.guesses.count > GUESSES_MAX {
            Some(Obstacle::Size)
        } else if process.error().is_some() && process.is_at_limit() {
            Some(Obstacle::Limit(id, input, outcomes))
        } else {
            None
        };
    }

    fn intern(
        &mut self,
        node: u8,
        mut process: Process,
        disk: Packed,
        stopped: Option<Memory>,
        origin: Option<(LocalId, Input)>,
    ) -> LocalId {
        let steps = process.forget_age(&self.design.system);
        if self.design.uses(Reduction::TaskOrder) && !self.design.role(node).has_ordered_tasks {
            process.sort_tasks(&self.design.system);
        }

        let mut callers = 0;
        process.renumber_calls(ABANDONED + 1, &mut |call| {
            callers |= u16::from(call.number < ABANDONED) << call.caller;
            call.number
        });

        let seen = stopped.as_ref().map(|memory| self.observed_part(node, memory));
        let encoding = encode(node, &process, &disk, seen.as_ref());
        self.spend(HANDLER_WORK + (encoding.0.len() / BYTES_PER_WORK) as u64 + u64::from(steps / STEPS_PER_WORK));
        if let Some(id) = self.states.find(&encoding) {
            return id;
        }

        let ids = self.ids_of(node, &process, &disk, seen.as_ref());
        let id = self.states.add(encoding, Local { node, process, disk, stopped, view: 0, callers, ids, origin });
        self.states[id].view = self.view_of(id);
        id
    }

    /// All that matters of a stopped node's fields.
    fn observed_part(&mut self, node: u8, memory: &Memory) -> Packed {
        let fields = self.design.system.packed_fields(node, Snapshot::Up(memory), &self.design.observed);
        if fields.is_none() {
            self.obstacle.get_or_insert(Obstacle::Size);
        }
        fields.unwrap_or_default()
    }

    /// Those of the state that is added next.
    fn ids_of(&mut self, node: u8, process: &Process, disk: &Packed, stopped: Option<&Packed>) -> Ids {
        if !self.design.uses(Reduction::Ids) {
            return Ids::none(self.states.values().len() as u32);
        }

        // A bound counts the IDs that it holds, but which they are follows from the rest of the state.
        let mut process = process.clone();
        process.hold_ids(u8::MAX.unbounded_shr(process.held_ids().count_zeros()));
        Ids::of(encode(node, &process, disk, stopped), &mut self.shapes)
    }

    fn view_of(&mut self, id: LocalId) -> LocalId {
        let local = &self.states[id];
        let mut encoding = Encoding(vec![local.node, local.process.error().is_some().into()]);
        if self.design.is_observed(local.node) {
            let fields = self.design.system.packed_fields(local.node, local.snapshot(), &self.design.observed);
            let Some(fields) = fields else { return id };
            fields.identify(&mut encoding);
        }

        let view = self.views.intern(encoding, id);
        self.views[view]
    }
}

/// Makes one more guess after those of an event's handler.
fn guess(report: &mut TurnReport, outcomes: u32) -> bool {
    let position = report.guesses.count;
    report.guesses.count = position.saturating_add(1);
    outcomes.unbounded_shr(position.into()) & 1 == 1
}

fn encode(node: u8, process: &Process, disk: &Packed, stopped: Option<&Packed>) -> Encoding {
    let mut encoding = Encoding(Vec::with_capacity(128));
    encoding.0.push(node);
    process.identify(&mut encoding);
    disk.identify(&mut encoding);
    if let Some(fields) = stopped {
        fields.identify(&mut encoding);
    }
    encoding
}

/// The numbers of the calls that it has waited for since before the latest event, as bits.
fn awaited(process: &Process) -> u32 {
    process.awaited_calls().filter(|call| call.number < ABANDONED).fold(0, |bits, call| bits | 1 << call.number)
}
