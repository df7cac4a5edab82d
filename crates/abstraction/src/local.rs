//! A node's own state, and its memoised reactions. Only this module runs handlers.
//!
//! A handler and its fsync are one step. In the simulator, neither a property nor another node learns of a handler before
//! its fsync completes, and a power loss before that leaves what a crash before the handler would, except that used IDs
//! stay used and a Redis failover stays known.

use crate::clocks;
use crate::design::{Design, Reduction};
use crate::message::{ABANDONED, Calls, Envelope, MessageId};
use crate::obstacle::Obstacle;
use crate::table::{Encoding, Table};
use faultline_check::IdMap;
use faultline_lang::{Call, Component, Event, Packed, Process, Report, Snapshot, Symbol, Timer};
use smallvec::SmallVec;

pub type LocalId = u32;

/// Running a handler costs about as much as this many memoised transitions, and one more for this many bytes of state
/// or steps of the interpreter.
const HANDLER_WORK: u64 = 12;
const BYTES_PER_WORK: usize = 12;
pub const STEPS_PER_WORK: u32 = 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    Start,
    Crash,
    SkipId,
    /// A node starts and learns of a failover, and a power loss undoes the start.
    Reroute(MessageId),
    Deliver(MessageId),
    Fire(Timer),
    /// The key with this one of Redis's stored times expires, as its timer fires.
    Expire(u16, Timer),
    Action(u16),
    /// A component notices that this client's connection is broken.
    Disconnect(u8),
    /// A request is lost with its connection.
    Lose(MessageId),
    /// A request leaves its connection, and will arrive late. The reaction sends it again, bound to its transaction's session.
    Detach(MessageId),
    /// Another node has stopped waiting for these.
    Abandon(Calls),
}

pub struct Local {
    pub node: u8,
    pub process: Process,
    pub disk: Packed,
    /// The first state that invariants cannot tell from this one.
    pub view: LocalId,
    /// One bit for each node that waits for one of its tasks.
    pub callers: u16,
    /// How it was first reached.
    pub origin: Option<(LocalId, Input)>,
}

#[derive(Clone, PartialEq)]
pub struct Reaction {
    pub local: LocalId,
    /// The numbers of the calls that it has stopped waiting for, as bits. A new call may have taken one over.
    pub ended: u32,
    pub sends: SmallVec<[MessageId; 4]>,
}

pub struct Locals {
    pub design: Design,
    pub states: Table<Local>,
    pub messages: Table<Envelope>,
    views: Table<LocalId>,
    reactions: IdMap<(LocalId, Input), Reaction>,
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
        self.process.memory().map_or(Snapshot::Down { disk: &self.disk }, Snapshot::Up)
    }
}

impl Locals {
    pub fn new(design: Design) -> Locals {
        Locals {
            design,
            states: Table::default(),
            messages: Table::default(),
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
        self.intern(node, process, design.system.nodes[usize::from(node)].initial_disk.clone(), None)
    }

    pub fn react(&mut self, id: LocalId, input: Input) -> Reaction {
        if let Some(known) = self.reactions.get(&(id, input)) {
            return known.clone();
        }
        if self.obstacle.is_some() {
            return Reaction { local: id, ended: 0, sends: SmallVec::new() };
        }

        if let Input::Detach(message) = input {
            return self.detach(id, message);
        }

        let (mut process, report) = self.run(id, input);
        self.note_obstacle(id, input, &process, &report);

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
        let local = self.intern(node, process, report.disk.unwrap_or_else(|| disk.clone()), Some((id, input)));

        let reaction = Reaction { local, ended, sends };
        self.reactions.insert((id, input), reaction.clone());
        reaction
    }

    fn detach(&mut self, id: LocalId, statement: MessageId) -> Reaction {
        let Local { node, process, disk, .. } = &self.states[id];
        let Envelope { from, message, .. } = &self.messages[statement];
        let node = *node;
        let from = *from;
        let mut process = process.clone();
        let detached = process.detach(&self.design.system, from, message).unwrap_or_else(|| message.clone());

        let input = Input::Detach(statement);
        let local = self.intern(node, process, disk.clone(), Some((id, input)));
        let sends = SmallVec::from_slice(&[self.messages.intern_detached(&self.design, from, node, detached)]);
        self.reactions.entry((id, input)).or_insert(Reaction { local, ended: 0, sends }).clone()
    }

    /// The timer of a client, which has at most one.
    pub fn timer_of_client(&self, id: LocalId) -> Option<Timer> {
        let Local { node, process, .. } = &self.states[id];
        let is_client = self.design.role(*node).is_client && self.design.uses(Reduction::Clients);
        process.tasks().first().filter(|_| is_client)?.timer()
    }

    pub fn run(&self, id: LocalId, input: Input) -> (Process, Report) {
        let Local { node, process, disk, .. } = &self.states[id];
        let system = &self.design.system;
        let now = clocks::now(&self.design, *node);
        let arrival =
            |id: MessageId| Event::Message { from: self.messages[id].from, message: &self.messages[id].message };

        let mut process = process.clone();
        match input {
            Input::Crash => process.crash(),
            Input::SkipId => process.skip_unique_id(),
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
            Input::Action(action) => Event::Action(Symbol(action)),
            Input::Disconnect(client) => Event::Disconnected(client),
            Input::Crash
            | Input::SkipId
            | Input::Reroute(_)
            | Input::Lose(_)
            | Input::Detach(_)
            | Input::Abandon(_) => {
                return (process, Report::default());
            }
        };
        let report = process.handle(system, event, now);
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
        let entries = self.states.values().len() + self.messages.values().len();
        let encoded = self.states.encoded_bytes() + self.messages.encoded_bytes();
        8 * encoded + 400 * entries as u64 + 80 * self.reactions.len() as u64
    }

    fn note_obstacle(&mut self, id: LocalId, input: Input, process: &Process, report: &Report) {
        let message = if let Input::Deliver(message) = input { Some(&self.messages[message].message) } else { None };
        let clock = clocks::dependence(&self.design, self.states[id].node, message, process, report);
        let limit = process.error().filter(|_| process.is_at_limit()).map(|_| Obstacle::Limit(id, input));
        self.obstacle = self.obstacle.or(clock).or(limit);
    }

    fn intern(&mut self, node: u8, mut process: Process, disk: Packed, origin: Option<(LocalId, Input)>) -> LocalId {
        let steps = process.forget_age(&self.design.system);
        if self.design.uses(Reduction::TaskOrder) && !self.design.role(node).has_ordered_tasks {
            process.sort_tasks(&self.design.system);
        }

        let mut callers = 0;
        process.renumber_calls(ABANDONED + 1, &mut |call| {
            callers |= u16::from(call.number < ABANDONED) << call.caller;
            call.number
        });

        let mut encoding = Encoding(Vec::with_capacity(128));
        encoding.0.push(node);
        process.identify(&mut encoding);
        disk.identify(&mut encoding);
        self.spend(HANDLER_WORK + (encoding.0.len() / BYTES_PER_WORK) as u64 + u64::from(steps / STEPS_PER_WORK));
        if let Some(id) = self.states.find(&encoding) {
            return id;
        }

        let id = self.states.add(encoding, Local { node, process, disk, view: 0, callers, origin });
        self.states[id].view = self.view_of(id);
        id
    }

    fn view_of(&mut self, id: LocalId) -> LocalId {
        let local = &self.states[id];
        let mut encoding = Encoding(vec![local.node, local.process.error().is_some().into()]);
        if self.design.is_observed(local.node) {
            let fields = self.design.system.packed_fields(local.node, local.snapshot(), &self.design.observed);
            let Some(fields) = fields else { return id };
            fields.identify(&mut encoding);
        }

        let view = self.views.find(&encoding).unwrap_or_else(|| self.views.add(encoding, id));
        self.views[view]
    }
}

/// The numbers of the calls that it has waited for since before the latest event, as bits.
fn awaited(process: &Process) -> u32 {
    process.awaited_calls().filter(|call| call.number < ABANDONED).fold(0, |bits, call| bits | 1 << call.number)
}
