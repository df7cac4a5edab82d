//! The transitions of a state.
//!
//! Messages and fsyncs happen in any order, and take no time. Time passes only when none is left, up to the first deadline.
//! A deadline that is reached races with whatever else happens at that instant.
//!
//! A fault that only withholds actions (a drop, a delay, a pause, a partition) commutes with all other actions, so it is
//! injected as late as possible: when the faults that are left can withhold everything that keeps time from passing. Its
//! end commutes the other way, so it comes as early in its instant as possible. The datagrams that a crash or a partition
//! dooms are lost as late as possible too: when time passes, or just before the fault ends.

use super::change::{Outcome, StateChange};
use super::model::Model;
use super::moves::{Action, Deadline, Hold, InFlight, Injection, Move};
use super::reduction::{Isolated, isolated_nodes};
use super::space::{Space, Time, contains};
use super::state::{Actions, State};
use super::tables::{Output, Picks, ReactionId};
use super::zone::NOW;
use faultline_program::choices::Uncovered;
use faultline_sim::choice::OUTCOMES_MAX;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::time::Span;
use faultline_sim::trace::NodeId;
use smallvec::SmallVec;

/// How long after a duration a sampled fault ends.
const MARGIN: Span = Span::millis(100);
/// Every subset of at most this many doomed datagrams is tried.
const DOOMED_MAX: usize = 12;

pub(super) type Moves = SmallVec<[Move; 4]>;

pub(super) struct Transition {
    pub moves: Moves,
    pub state: State,
    pub outcome: Outcome,
}

impl Transition {
    /// Whether it is an ordinary step of the design, which a run can take forever. The start or the end of a fault is none.
    pub fn is_ordinary(&self) -> bool {
        !self.moves.iter().any(|step| match step {
            Move::Choose(picks) => picks.skips_consumer,
            _ => matches!(step, Move::Inject(_) | Move::Recover(_) | Move::Stop(_) | Move::StopSyncing(_)),
        })
    }

    /// How long it takes in the simulator, in microseconds.
    pub fn latency(&self, space: &Space) -> u32 {
        let latency = |step: &Move| match step {
            Move::Apply(Action::Deliver(_), _) => space.latency,
            Move::Apply(Action::Sync(_), _) => space.fsync,
            _ => 0,
        };
        self.moves.iter().map(latency).fold(0, u32::saturating_add)
    }

    /// Whether time must pass before a cycle can take it again.
    pub(crate) fn takes_time(&self, has_zero_wait: bool) -> bool {
        self.moves.iter().any(|step| match step {
            Move::Wait(wait) => *wait != Some(Span::ZERO),
            Move::Reach(_) => !has_zero_wait,
            _ => false,
        })
    }
}

/// The state has too many transitions to list.
pub(super) struct TooMany;

struct Expansion<'a> {
    model: &'a mut Model,
    state: &'a State,
    urgent: &'a Actions,
    has_doomed: bool,
    transitions: &'a mut Vec<Transition>,
}

/// Fills an empty list with the transitions, in a fixed order.
pub(super) fn expand(model: &mut Model, state: &State, transitions: &mut Vec<Transition>) -> Result<(), TooMany> {
    let urgent = &state.urgent(model);
    let doomed = state.network.flights.iter().filter(|flight| state.is_doomed(&model.space, flight)).count();
    if doomed > DOOMED_MAX || state.network.flights.len() > u8::MAX.into() {
        return Err(TooMany);
    }

    let mut expansion = Expansion { model, state, urgent, has_doomed: doomed > 0, transitions };
    match urgent[..] {
        // No node can tell in which order the nodes start.
        [Action::Start(node)] => expansion.start(node),
        _ if expansion.reduced() => {}
        _ => expansion.all(),
    }
    Ok(())
}

fn joined(before: &[Move], after: &[Move]) -> Moves {
    let mut moves = Moves::from_slice(before);
    moves.extend_from_slice(after);
    moves
}

impl Expansion<'_> {
    fn add(&mut self, moves: Moves) -> Option<Outcome> {
        let index = self.transitions.len();
        self.transitions.push(Transition { moves, state: self.state.clone(), outcome: Outcome::default() });
        let Transition { moves, state, outcome } = &mut self.transitions[index];
        let mut change = StateChange::new(state, self.model);
        if moves.iter().all(|step| change.apply(*step).is_some()) {
            *outcome = change.outcome;
            return Some(*outcome);
        }

        self.transitions.truncate(index);
        None
    }

    fn allows(&mut self, injection: Injection) -> bool {
        self.state.faults_left > 0 && self.model.spend(self.state.budget, injection).is_some()
    }

    fn inject(&mut self, before: &[Move], injection: Injection, after: &[Move]) {
        if self.allows(injection) {
            self.add(joined(&joined(before, &[Move::Inject(injection)]), after));
        }
    }

    fn has(&self, kind: FaultKind) -> bool {
        self.model.remaining(self.state.budget).has(kind, &self.model.space.faults.budget)
    }

    fn start(&mut self, node: NodeId) {
        self.apply(&[], Action::Start(node));
        self.inject(&[], Injection::Pause(node), &[]);
        // A drift that begins later changes fewer timers, each of which may also keep its time.
        if contains(self.model.space.drifting & !self.state.drifting, node) {
            self.inject(&[], Injection::Drift(node), &[]);
        }
    }

    /// Adds the transitions of an ample set, if there is one.
    fn reduced(&mut self) -> bool {
        let state = self.state;
        for isolated @ Isolated { node, .. } in isolated_nodes(self.model, state, self.urgent) {
            self.urgent.iter().filter(|action| action.node() == Some(node)).for_each(|action| self.apply(&[], *action));
            let deadlines = state.timing.deadlines().filter(|(_, deadline)| deadline.node() == Some(node));
            deadlines.for_each(|(variable, deadline)| self.reach(variable, deadline));
            if self.transitions.iter().all(|next| isolated.admits(self.model, state, next.outcome)) {
                return true;
            }
            self.transitions.clear();
        }
        false
    }

    fn all(&mut self) {
        let state = self.state;
        self.urgent.iter().for_each(|action| self.apply(&[], *action));
        state.timing.deadlines().for_each(|(variable, deadline)| self.reach(variable, deadline));
        if state.holds.is_empty() && state.faults_left == 0 && state.actions_left == 0 {
            return;
        }

        let waits = self.waits();
        state.holds.iter().for_each(|hold| self.recover(*hold, &waits));
        if state.faults_left > 0 {
            self.withhold();
            self.duplicate();
            self.delay_beyond_crash();
            self.cut_off_sessions(&waits);
        }

        for wait in self.is_busy().then_some(&[][..]).into_iter().chain(waits.chunks(1)) {
            if state.faults_left > 0 {
                self.model.space.nodes().for_each(|node| self.crash(wait, node, None));
                self.reset(wait);
            }
            (0..self.model.space.custom_faults.len() as u16).for_each(|index| self.on_custom_fault(wait, index));
        }
    }

    /// A custom fault or an action.
    fn on_custom_fault(&mut self, before: &[Move], index: u16) {
        let whole = Injection::Custom(index, None);
        let is_free = self.state.is_free(&self.model.space, whole);
        if !is_free && !self.allows(whole) {
            return;
        }

        let node = self.model.space.custom_faults[usize::from(index)].node;
        let interruptible = Some(node).filter(|_| self.state.faults_left > u8::from(!is_free));
        self.handle(before, interruptible, &|effects| Move::Inject(Injection::Custom(index, effects)));
    }

    /// Adds a move that may run a handler, with every outcome of the handler's choices. If that is at an `interruptible`
    /// node, it also adds the same with a crash or a pause before each of its sends and writes.
    fn handle(&mut self, before: &[Move], interruptible: Option<NodeId>, step: &dyn Fn(Option<u8>) -> Move) {
        let mut all = SmallVec::<[Picks; 4]>::from_slice(&[Picks::default()]);
        let mut tried = 0;
        while let Some(&picks) = all.get(tried) {
            let choice = if tried == 0 { &[][..] } else { &[Move::Choose(picks)] };
            let moves = |effects| joined(&joined(choice, before), &[step(effects)]);
            tried += 1;

            let Some(reaction) = self.add(moves(None)).and_then(|outcome| outcome.reaction) else { continue };
            if let Some(node) = interruptible {
                self.interrupt(node, reaction, |effects| moves(Some(effects)));
                if self.may_stop_syncing(node, reaction) {
                    self.add([before, &[Move::StopSyncing(node)], choice, &[step(None)]].concat().into());
                }
            }

            let reaction = self.model.tables.reaction(reaction);
            all.extend_from_slice(&reaction.alternatives);
            if all.len() > OUTCOMES_MAX {
                self.model.seen.uncovered = reaction.choices.last().copied().map(Uncovered::Excess);
                return;
            }
        }
    }

    /// Whether something can happen in the present instant that cannot after a wait.
    fn is_busy(&self) -> bool {
        !self.urgent.is_empty() || self.has_doomed
    }

    /// The ways in which time can pass before a fault starts or ends.
    ///
    /// Sampled time misses a violation that needs a fault of another length, so it gives no proof.
    fn waits(&self) -> Moves {
        if !self.urgent.is_empty() {
            return Moves::new();
        }
        let Time::Sampled(durations) = &self.model.space.time else { return joined(&[], &[Move::Wait(None)]) };
        let slack = self.model.zones.get(self.state.timing.zone).slack().map(|micros| Span::micros(micros as u64));
        let later =
            durations.iter().map(|duration| duration + MARGIN).filter(|wait| slack.is_none_or(|slack| *wait < slack));
        [Span::ZERO].into_iter().chain(later).chain(slack).map(|wait| Move::Wait(Some(wait))).collect()
    }

    fn recover(&mut self, hold: Hold, waits: &[Move]) {
        let state = self.state;
        if let Hold::Unsynced(_) = hold {
            return;
        }
        if let Hold::Down(node) = hold {
            if contains(state.stopped, node) {
                return;
            }
            let assumptions = &self.model.space.faults.assumptions;
            if assumptions.downtime_max.is_some() && state.stopped.count_ones() < assumptions.stops.into() {
                self.add(joined(&[], &[Move::Stop(node)]));
            }
        }

        for wait in waits {
            self.add(joined(&[*wait], &[Move::Recover(hold)]));
        }

        // Messages are lost until these end, so their place within an instant matters.
        let loses = matches!(hold, Hold::Down(_) | Hold::Partition(_));
        if !self.is_busy() || !(loses || state.is_recovering || self.urgent.is_empty()) {
            return;
        }

        // Any subset of the doomed datagrams may have arrived, and been lost, before the fault ends.
        let doomed = state.network.in_flight().rev().filter(|(_, it)| state.is_doomed_by(&self.model.space, hold, it));
        let doomed: SmallVec<[InFlight; DOOMED_MAX]> = doomed.map(|(message, _)| message).collect();
        for subset in 0..1u32 << doomed.len() {
            let lost = (0..).zip(&doomed).filter(|(bit, _)| subset >> bit & 1 == 1);
            self.add(lost.map(|(_, message)| Move::Lose(*message)).chain([Move::Recover(hold)]).collect());
        }
    }

    fn apply(&mut self, before: &[Move], action: Action) {
        let injected = before.iter().filter(|step| matches!(step, Move::Inject(_))).count();
        let interruptible = action.node().filter(|_| usize::from(self.state.faults_left) > injected);
        self.handle(before, interruptible, &|effects| Move::Apply(action, effects));
    }

    /// Whether a power loss can undo a reaction's writes after it has responded.
    fn may_stop_syncing(&mut self, node: NodeId, reaction: ReactionId) -> bool {
        self.model.space.topology.nodes[node.index()].node.syncs_in_background()
            && self.model.tables.reaction(reaction).outputs.iter().any(|it| matches!(it, Output::Write(_)))
            && !self.state.holds.contains(&Hold::Unsynced(node))
            && self.allows(Injection::PowerLoss(node, 0))
    }

    /// `partly` gives the moves that run a handler up to so many of its sends and writes.
    fn interrupt(&mut self, node: NodeId, reaction: ReactionId, partly: impl Fn(u8) -> Moves) {
        for effects in 0..self.model.tables.reaction(reaction).effects {
            let partly = partly(effects);
            self.inject(&partly, Injection::Pause(node), &[]);
            self.crash_after(&partly, node);
        }

        // A pause after the last send delays the timers that follow it, but not the message.
        let reaction = self.model.tables.reaction(reaction);
        let mut trailing =
            reaction.outputs.iter().rev().take_while(|it| !matches!(it, Output::Send(_) | Output::Write(_)));
        let effects = reaction.effects;
        if effects > 0 && trailing.any(|it| matches!(it, Output::Set(..))) {
            self.inject(&partly(effects), Injection::Pause(node), &[]);
        }
    }

    fn reach(&mut self, variable: usize, deadline: Deadline) {
        let zone = self.model.zones.get(self.state.timing.zone);
        let (least, most) = zone.between(NOW, variable);
        let can_wait = self.urgent.is_empty() && least <= zone.slack().unwrap_or(0) && (most > 0 || !self.has_doomed);
        let fixed = (can_wait && (most == 0 || zone.is_point())).then_some(Span::micros(most as u64));
        if can_wait {
            self.expire(&[Move::Wait(fixed), Move::Reach(deadline)], deadline);
        }
        if least == 0 && self.is_busy() {
            self.expire(&[Move::Reach(deadline)], deadline);
        }
    }

    fn expire(&mut self, before: &[Move], deadline: Deadline) {
        let state = self.state;
        let action = Action::Expire(deadline);
        let Some(node) = deadline.node() else { return self.apply(before, action) };
        if let Deadline::Ttl(_, slot) = deadline {
            let lapse = joined(before, &[Move::Lapse(node, slot)]);
            if state.is_down(node) || contains(state.sweeping_late, node) {
                self.add(lapse);
            } else {
                self.expire(&lapse, Deadline::Sweep(node));
            }
        } else if state.is_paused(node) {
            self.add(joined(before, &[Move::Miss(deadline)]));
        } else if state.timing.missed.iter().all(|missed| missed.node() != Some(node)) {
            self.apply(before, action);
            let others = self.mask(|action| action.node() != Some(node));
            if self.allows(Injection::Pause(node)) && self.can_withhold(others, state.faults_left - 1) {
                self.inject(before, Injection::Pause(node), &[Move::Miss(deadline)]);
            }
        }
    }

    /// Crashes a node in the middle of a handler, which may have written records and opened connections.
    fn crash_after(&mut self, partly: &[Move], node: NodeId) {
        let mut interrupted = self.state.clone();
        let mut change = StateChange::new(&mut interrupted, self.model);
        if partly.iter().all(|step| change.apply(*step).is_some()) {
            self.crash(partly, node, Some(&interrupted));
        }
    }

    fn crash(&mut self, before: &[Move], node: NodeId, interrupted: Option<&State>) {
        let state = interrupted.unwrap_or(self.state);
        if state.is_down(node) {
            return;
        }
        self.inject(before, Injection::Crash(node), &[]);

        // A power loss differs from a crash in losing unsynced writes, and in resetting no connection.
        let unsynced = self.model.tables.local(state.locals[node.index()]).local.node.unsynced().min(254) as u8;
        let is_connected = state.network.peers(node).next().is_some();
        let is_distinct = is_connected || !self.has(FaultKind::Crash);
        for kept in 0..unsynced + u8::from(is_distinct) {
            self.inject(before, Injection::PowerLoss(node, kept), &[]);
        }

        // A partition also withholds the reset.
        if is_connected && interrupted.is_none() && state.faults_left > 1 {
            let withholds_reset =
                |cut: &u16| state.network.peers(node).any(|it| self.model.space.cut(*cut).blocks(node, it));
            for cut in self.new_cuts().filter(withholds_reset).collect::<SmallVec<[u16; 64]>>() {
                self.inject(before, Injection::Partition(cut), &[Move::Inject(Injection::Crash(node))]);
            }
        }
    }

    fn reset(&mut self, before: &[Move]) {
        if !self.has(FaultKind::Reset) {
            return;
        }

        let state = self.state;
        for (one, other) in state.resettable(self.model) {
            let reset = Injection::Reset(one, other);
            self.inject(before, reset, &[]);
            self.reset_sessions(before, one, other);
            self.reset_sessions(before, other, one);
            if state.faults_left < 2 {
                continue;
            }

            // A delay does not commute with the reset: it lets a request outlive the connection, and meet its own retry.
            for action in self.urgent {
                if let Action::Deliver(message) = *action
                    && state.network.flight(message).is_between(one, other)
                    && self.model.tables.message(state.network.flight(message).message).is_request
                {
                    self.inject(before, Injection::Delay(message), &[Move::Inject(reset)]);
                }
            }
        }
    }

    fn reset_sessions(&mut self, before: &[Move], client: NodeId, server: NodeId) {
        let state = self.state;
        let node = |id: NodeId| &self.model.tables.local(state.locals[id.index()]).local.node;
        let sessions = node(server).pooled_sessions(client);

        // For a single idle transaction, it is the same as a reset of all connections.
        let is_idle = node(client).responses_awaited(server) == 0
            && !state.network.flights.iter().any(|flight| flight.is_between(client, server));
        if state.is_running(server) && (sessions > 1 || !is_idle) {
            for index in 0..sessions {
                // It can release a statement that waits, and that one may make choices.
                self.handle(before, None, &|_| Move::Inject(Injection::SessionReset { client, server, index }));
            }
        }
    }

    /// A partition that withholds nothing still matters if it lasts until a session times out.
    fn cut_off_sessions(&mut self, waits: &[Move]) {
        let space = &self.model.space;
        let longest = space.faults.assumptions.delay_max.map(|it| it.times(self.state.faults_left.into()));
        if waits.is_empty() || longest.is_some_and(|it| it < space.topology.connection_timeout) {
            return;
        }

        let links = self.state.session_links(self.model);
        let separates = |cut: &u16| links.iter().any(|(from, to)| space.cut(*cut).blocks(*from, *to));
        for cut in self.new_cuts().filter(separates).collect::<SmallVec<[u16; 64]>>() {
            for wait in waits.chunks(1) {
                self.inject(wait, Injection::Partition(cut), &[]);
            }
        }
    }

    /// A delay does not commute with the crash of its receiver if it lets a request reach the restarted server.
    fn delay_beyond_crash(&mut self) {
        let state = self.state;
        for action in self.urgent.iter().filter(|_| state.faults_left > 1) {
            let Action::Deliver(message) = *action else { continue };
            let flight = state.network.flight(message);
            if flight.is_connected
                && state.transport(self.model, flight).outlasts_crash_when_delayed()
                && self.allows(Injection::Delay(message))
            {
                self.crash_after(&[Move::Inject(Injection::Delay(message))], message.to);
            }
        }
    }

    fn duplicate(&mut self) {
        for action in self.urgent {
            let Action::Deliver(message) = *action else { continue };
            for injection in [false, true].map(|is_late| Injection::Duplicate { message, is_late }) {
                if self.state.network.flight(message).is_datagram() && self.allows(injection) {
                    self.apply(&[Move::Inject(injection)], *action);
                }
            }
        }
    }

    /// Injects only the faults after which the remaining ones can withhold every other urgent action. Otherwise one of
    /// those happens before time passes, and the same fault is offered after it.
    fn withhold(&mut self) {
        let all = self.mask(|_| true);
        let faults = self.state.faults_left;
        let withholding = self.withholding();
        for (injection, mask) in &withholding {
            if can_withhold(all & !mask, faults - 1, &withholding) {
                self.inject(&[], *injection, &[]);
            }
        }
    }

    fn can_withhold(&self, actions: u64, faults: u8) -> bool {
        actions == 0 || (faults > 0 && can_withhold(actions, faults, &self.withholding()))
    }

    /// Each fault that withholds an urgent action, with all that it withholds.
    fn withholding(&self) -> Withholding {
        let state = self.state;
        let space = &self.model.space;
        let mut faults = Withholding::new();
        let in_progress = |action: Action| match action {
            Action::Deliver(message) | Action::Arrive(message) if !state.network.flight(message).has_arrived => {
                Some(message)
            }
            _ => None,
        };

        for message in self.urgent.iter().copied().filter_map(in_progress) {
            let mask = self.mask(|action| in_progress(action) == Some(message));
            faults.extend(state.network.flight(message).is_datagram().then_some((Injection::Drop(message), mask)));
            faults.push((Injection::Delay(message), mask));
        }

        for node in space.nodes().filter(|node| state.is_running(*node)) {
            faults.push((Injection::Pause(node), self.mask(|action| action.node() == Some(node))));
        }
        for cut in self.new_cuts() {
            let is_blocked = |action| in_progress(action).is_some_and(|it| space.cut(cut).blocks(it.from, it.to));
            faults.push((Injection::Partition(cut), self.mask(is_blocked)));
        }

        faults.retain(|(_, mask)| *mask != 0);
        faults
    }

    fn new_cuts(&self) -> impl Iterator<Item = u16> {
        (0..self.model.space.cuts.len() as u16).filter(|index| !self.state.holds.contains(&Hold::Partition(*index)))
    }

    /// A set of urgent actions. Beyond 64 they share bits, which only offers more faults.
    fn mask(&self, is_member: impl Fn(Action) -> bool) -> u64 {
        let members = self.urgent.iter().enumerate().filter(|(_, action)| is_member(**action));
        members.fold(0, |mask, (index, _)| mask | 1 << (index % 64))
    }
}

type Withholding = SmallVec<[(Injection, u64); 32]>;

/// Whether this many faults may be enough to withhold these urgent actions.
fn can_withhold(actions: u64, faults: u8, withholding: &Withholding) -> bool {
    match faults {
        _ if actions == 0 => true,
        0 => false,
        1 => withholding.iter().any(|(_, mask)| actions & !mask == 0),
        // An overestimate only offers more faults.
        _ => true,
    }
}
