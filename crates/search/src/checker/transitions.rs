//! The transitions of a state.
//!
//! Messages and fsyncs happen in any order, and take no time. Time passes only when none is left, up to the first deadline.
//! A deadline that is reached races with whatever else happens at that instant.
//!
//! A fault that only withholds actions (a drop, a delay, a pause, a partition) commutes with all other actions, so it is
//! injected as late as possible: when the faults that are left can withhold everything that keeps time from passing. Its
//! end commutes the other way, so it comes as early in its instant as possible.

use super::observer::Outcome;
use super::reduction::isolated_nodes;
use super::space::{Observations, Space, Time};
use super::state::{Hold, Injection, Key, Move, State};
use super::zone::NOW;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::recorder::Status;
use faultline_sim::stepping::Deadline;
use faultline_sim::time::Span;
use faultline_sim::trace::{FaultIndex, NodeId};
use faultline_sim::world::Action;

/// How long after a duration a sampled fault ends.
const MARGIN: Span = Span::millis(100);

pub(super) struct Transition {
    pub moves: Vec<Move>,
    pub state: State,
    pub outcome: Outcome,
}

impl Transition {
    /// Whether it is an ordinary step of the design, as opposed to the start or the end of a fault.
    pub fn is_ordinary(&self) -> bool {
        !self.moves.iter().any(|step| matches!(step, Move::Inject(_) | Move::Recover(_)))
    }

    /// Whether time must pass before a cycle can take it again.
    pub fn takes_time(&self, seen: &Observations) -> bool {
        self.moves.iter().any(|step| match step {
            Move::Wait(wait) => *wait != Some(Span::ZERO),
            Move::Reach(_) => !seen.has_zero_wait,
            _ => false,
        })
    }
}

struct Expansion<'a> {
    space: &'a Space,
    state: &'a State,
    /// Which properties are still checked.
    open: &'a [bool],
    seen: &'a mut Observations,
    /// The actions that keep time from passing.
    urgent: Vec<Action>,
    transitions: Vec<Transition>,
}

/// In a fixed order, with the ordinary ones first.
pub(super) fn transitions(space: &Space, state: &State, open: &[bool], seen: &mut Observations) -> Vec<Transition> {
    let mut expansion = Expansion { space, state, open, seen, urgent: urgent(state), transitions: Vec::new() };
    // No node can tell in which order the nodes start.
    match expansion.urgent.iter().copied().find(|action| matches!(action, Action::Start(_))) {
        Some(start) => expansion.start(start),
        None if expansion.reduced() => {}
        None => expansion.all(),
    }
    expansion.transitions
}

fn urgent(state: &State) -> Vec<Action> {
    let mut actions = state.world.immediate();
    actions.retain(|action| !matches!(action, Action::Deliver(index) if state.holds.contains(&Hold::Message(*index))));
    for (index, missed) in state.missed.iter().enumerate() {
        let node = state.world.node_of(missed.action);
        let is_oldest = state.missed[..index].iter().all(|older| state.world.node_of(older.action) != node);
        if is_oldest && node.is_some_and(|node| state.world.status(node) == Status::Running) {
            actions.push(missed.action);
        }
    }
    actions
}

impl Expansion<'_> {
    fn add(&mut self, moves: Vec<Move>) -> Option<&Transition> {
        let (mut state, mut outcome) = (self.state.branch(self.open), Outcome::default());
        moves.iter().try_for_each(|step| state.apply(*step, self.space, self.seen, &mut outcome))?;
        self.transitions.push(Transition { moves, state, outcome });
        self.transitions.last()
    }

    fn inject(&mut self, before: &[Move], injection: Injection, after: &[Move]) {
        if self.state.allows(self.space, injection).is_some() {
            self.add([before, &[Move::Inject(injection)], after].concat());
        }
    }

    fn has(&self, kind: FaultKind) -> bool {
        self.state.remaining.has(kind, &self.space.budget)
    }

    fn start(&mut self, start: Action) {
        self.happen(&[], start);
        let Some(node) = self.state.world.node_of(start) else { return };
        self.inject(&[], Injection::Pause(node), &[]);
        // A drift that begins later changes fewer timers, each of which may also keep its time.
        if (self.space.drifting & !self.state.drifting) >> node.0 & 1 == 1 {
            self.inject(&[], Injection::Drift(node), &[]);
        }
    }

    /// Adds the transitions of an ample set, if there is one.
    fn reduced(&mut self) -> bool {
        let (state, world) = (self.state, &self.state.world);
        // Only a fault can make it matter when a late response is thrown away.
        let is_final = state.remaining.in_all == 0 && !state.is_recovering;
        if let Some(late) = self.urgent.iter().find(|action| is_final && world.is_ignored(**action)) {
            return self.add(vec![Move::Happen(*late, None)]).is_some();
        }
        for node in isolated_nodes(self.space, state, &self.urgent) {
            let is_own = |action: &Action| world.node_of(*action) == Some(node);
            self.urgent.clone().into_iter().filter(is_own).for_each(|action| self.happen(&[], action));
            state.deadlines().filter(|deadline| is_own(&deadline.action)).for_each(|deadline| self.reach(deadline));
            let is_invisible =
                |next: &Transition| next.state.world.nodes()[node.index()].looks_like(&*world.nodes()[node.index()]);
            if self.transitions.iter().all(is_invisible) {
                return true;
            }
            self.transitions.clear();
        }
        false
    }

    fn all(&mut self) {
        let state = self.state;
        for index in 0..self.urgent.len() {
            self.happen(&[], self.urgent[index]);
        }
        state.deadlines().for_each(|deadline| self.reach(deadline));
        let waits = self.waits();
        for hold in state.holds.iter().copied() {
            // Messages are lost until these end, so their place within an instant matters.
            let loses = matches!(hold, Hold::Down(_) | Hold::Partition(_));
            if self.urgent.is_empty() || loses || state.is_recovering {
                for wait in &waits {
                    self.add([wait, &[Move::Recover(hold)][..]].concat());
                }
            }
        }
        if state.remaining.in_all > 0 {
            self.withhold();
            self.duplicate();
            for wait in &waits {
                self.space.nodes().for_each(|node| self.crash(wait, node, false));
                (0..self.space.interventions.len() as u16)
                    .for_each(|own| self.inject(wait, Injection::Intervention(own), &[]));
            }
        }
    }

    /// The ways in which time can pass before a fault starts or ends.
    fn waits(&self) -> Vec<Vec<Move>> {
        let Time::Sampled(durations) = &self.space.time else {
            return vec![self.urgent.is_empty().then_some(Move::Wait(None)).into_iter().collect()];
        };
        if !self.urgent.is_empty() {
            return vec![Vec::new()];
        }
        let slack = self.state.zone.slack().map(|micros| Span::micros(micros as u64));
        let later =
            durations.iter().map(|duration| duration + MARGIN).filter(|wait| slack.is_none_or(|slack| *wait < slack));
        [Span::ZERO].into_iter().chain(later).chain(slack).map(|wait| vec![Move::Wait(Some(wait))]).collect()
    }

    /// An action, and the same with a crash or a pause before each of its sends and writes.
    fn happen(&mut self, before: &[Move], action: Action) {
        let Some(whole) = self.add([before, &[Move::Happen(action, None)]].concat()) else { return };
        let (effects, has_faults) = (whole.outcome.effects, whole.state.remaining.in_all > 0);
        let Some(node) = self.state.world.node_of(action).filter(|_| has_faults) else { return };
        for effects in 0..effects {
            let partly = [before, &[Move::Happen(action, Some(effects))]].concat();
            self.inject(&partly, Injection::Pause(node), &[]);
            self.crash(&partly, node, true);
        }
    }

    fn reach(&mut self, deadline: Deadline) {
        let state = self.state;
        let Some(variable) = state.variable(Key::Deadline(deadline)) else { return };
        let (least, most) = state.zone.between(NOW, variable);
        let slack = if self.urgent.is_empty() { state.zone.slack().unwrap_or(0) } else { 0 };
        if least > slack {
            return;
        }
        let fixed = (state.zone.is_point() || most == 0).then_some(Span::micros(most as u64));
        let mut moves: Vec<Move> = self.urgent.is_empty().then_some(Move::Wait(fixed)).into_iter().collect();
        moves.push(Move::Reach(deadline));
        let Some(node) = state.world.node_of(deadline.action) else { return self.happen(&moves, deadline.action) };
        let is_behind = state.missed.iter().any(|missed| state.world.node_of(missed.action) == Some(node));
        if state.world.status(node) == Status::Paused {
            self.add([&moves[..], &[Move::Miss(deadline)]].concat());
        } else if !is_behind {
            self.happen(&moves, deadline.action);
            let others = self.mask(|action| state.world.node_of(action) != Some(node));
            if self.has(FaultKind::Pause) && self.can_withhold(others, state.remaining.in_all - 1) {
                self.inject(&moves, Injection::Pause(node), &[Move::Miss(deadline)]);
            }
        }
    }

    fn crash(&mut self, before: &[Move], node: NodeId, is_in_handler: bool) {
        let world = &self.state.world;
        if world.status(node) == Status::Down {
            return;
        }
        self.inject(before, Injection::Crash(node), &[]);
        // A power loss differs from a crash in losing unsynced writes, and in resetting no connection.
        let unsynced = world.unsynced(node) as u32;
        let is_connected = world.is_connected(node);
        let is_distinct = is_connected || !self.has(FaultKind::Crash);
        for kept in 0..unsynced + u32::from(is_distinct) {
            self.inject(before, Injection::PowerLoss(node, kept), &[]);
        }
        // A partition also withholds the reset.
        if is_connected && !is_in_handler && self.state.remaining.in_all > 1 {
            for cut in self.new_cuts() {
                self.inject(before, Injection::Partition(cut), &[Move::Inject(Injection::Crash(node))]);
            }
        }
    }

    fn duplicate(&mut self) {
        for (index, _) in self.state.world.datagrams() {
            let deliver = Action::Deliver(index);
            if self.urgent.contains(&deliver) && self.state.allows(self.space, Injection::Duplicate(index)).is_some() {
                self.happen(&[Move::Inject(Injection::Duplicate(index))], deliver);
            }
        }
    }

    fn withhold(&mut self) {
        let (all, faults) = (self.mask(|_| true), self.state.remaining.in_all);
        for (injection, mask) in self.withholding() {
            if self.can_withhold(all & !mask, faults - 1) {
                self.inject(&[], injection, &[]);
            }
        }
    }

    /// Whether this many faults may be enough to withhold these urgent actions.
    fn can_withhold(&self, actions: u64, faults: u8) -> bool {
        match faults {
            _ if actions == 0 => true,
            0 => false,
            1 => self.withholding().iter().any(|(_, mask)| actions & !mask == 0),
            _ => true,
        }
    }

    /// Each fault that withholds an urgent action, with all that it withholds.
    fn withholding(&self) -> Vec<(Injection, u64)> {
        let world = &self.state.world;
        let message = |action| {
            if let Action::Deliver(index) = action { Some((index, world.message_under_way(index)?)) } else { None }
        };
        let mut faults = Vec::new();
        for (index, name) in self.urgent.iter().copied().filter_map(message) {
            let mask = self.mask(|action| action == Action::Deliver(index));
            faults.extend((!world.is_on_connection(&name)).then_some((Injection::Drop(index), mask)));
            faults.push((Injection::Delay(index), mask));
        }
        let running = self.space.nodes().filter(|node| world.status(*node) == Status::Running);
        faults.extend(
            running.map(|node| (Injection::Pause(node), self.mask(|action| world.node_of(action) == Some(node)))),
        );
        for index in self.new_cuts() {
            let cut = &self.space.cuts[usize::from(index)];
            let is_blocked = |action| message(action).is_some_and(|(_, name)| cut.blocks(name.from, name.to));
            faults.push((Injection::Partition(index), self.mask(is_blocked)));
        }
        faults.retain(|(_, mask)| *mask != 0);
        faults
    }

    fn new_cuts(&self) -> Vec<FaultIndex> {
        (0..self.space.cuts.len() as FaultIndex)
            .filter(|index| !self.state.holds.contains(&Hold::Partition(*index)))
            .collect()
    }

    /// A set of urgent actions. Beyond 64 they share bits, which only offers more faults.
    fn mask(&self, is_member: impl Fn(Action) -> bool) -> u64 {
        let members = self.urgent.iter().enumerate().filter(|(_, action)| is_member(**action));
        members.fold(0, |mask, (index, _)| mask | 1 << (index % 64))
    }
}
