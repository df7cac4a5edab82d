//! A state of the model checker, and the moves that change it.

use super::observer::{Names, Observer, Outcome};
use super::space::{Observations, Space, Time};
use super::zone::{NOW, Origin, Zone};
use crate::budget::Remaining;
use crate::watch::Watch;
use faultline_scenario::assumptions::breach;
use faultline_sim::clock::RATE_ERROR_MAX_PPM;
use faultline_sim::fault::{Fault, Place};
use faultline_sim::fingerprint::{Hasher, hash_into};
use faultline_sim::name::Moment;
use faultline_sim::network::NodeSet;
use faultline_sim::recorder::Recorder;
use faultline_sim::stepping::Deadline;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{FaultIndex, Local, LocalIndex, MessageIndex, NodeId, Trace};
use faultline_sim::untimed::TimerRule;
use faultline_sim::world::{Action, World};

/// Of equal messages that wait at a paused node or on a blocked connection, older ones are dropped. Otherwise a retry
/// loop would never revisit a state.
pub(super) const RETRIES_MAX: usize = 2;
/// How far ahead a [`Key::Marker`] is set, in microseconds: beyond any run.
const MARKER_MICROS: i64 = 1 << 55;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Move {
    /// Time passes: this much, or any amount up to the first deadline.
    Wait(Option<Span>),
    /// This deadline is now.
    Reach(Deadline),
    /// An action, stopped after this many of its sends and writes if a fault interrupts it.
    Happen(Action, Option<u8>),
    /// A deadline passes while its node is paused.
    Miss(Deadline),
    Inject(Injection),
    Recover(Hold),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Injection {
    Crash(NodeId),
    /// With the number of unsynced writes that survive.
    PowerLoss(NodeId, u32),
    Pause(NodeId),
    /// By its index among the space's cuts.
    Partition(FaultIndex),
    Drop(MessageIndex),
    Delay(MessageIndex),
    Duplicate(MessageIndex),
    /// By its index among the space's interventions.
    Intervention(u16),
    /// Each of the node's timers may be as early or as late as the largest drift makes it.
    Drift(NodeId),
}

/// A fault that lasts until the checker ends it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Hold {
    Down(NodeId),
    Paused(NodeId),
    Partition(FaultIndex),
    Message(MessageIndex),
}

/// A variable of the zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Key {
    Deadline(Deadline),
    /// The latest end that the assumptions allow.
    End(Hold),
    /// Remembers an instant while a counterexample is timed.
    Marker(usize),
}

pub(super) struct State {
    pub world: World,
    pub watch: Watch,
    pub remaining: Remaining,
    pub zone: Zone,
    /// The zone's variables after the current time.
    pub keys: Vec<Key>,
    /// The deadlines that paused nodes have missed, oldest first.
    pub missed: Vec<Deadline>,
    /// Sorted.
    pub holds: Vec<Hold>,
    /// Whether a fault has just ended, so that another one can end at the same instant.
    pub is_recovering: bool,
    pub drifting: NodeSet,
    /// No part of its identity: it only turns a reduction off.
    pub has_duplicated: bool,
    /// The records that an fsync will name.
    records: Vec<(LocalIndex, Local)>,
    /// The effect before which the latest action was interrupted.
    pub interrupted: Option<Moment>,
}

impl Injection {
    /// The fault, without its time. `None` if its message is no longer in flight.
    pub fn fault(self, space: &Space, world: &World) -> Option<Fault> {
        let place = Place::At(Instant::START);
        Some(match self {
            Injection::Crash(node) => Fault::Crash { node, place },
            Injection::PowerLoss(node, kept) => Fault::PowerLoss { node, place, kept },
            Injection::Pause(node) => Fault::Pause { node, place, lasting: Span::ZERO },
            Injection::Partition(index) => {
                let cut = &space.cuts[usize::from(index)];
                let (groups, one_way) = (cut.sides.clone(), cut.is_one_way);
                Fault::Partition { groups, one_way, at: Instant::START, lasting: Some(Span::ZERO) }
            }
            Injection::Drop(index) => Fault::Drop { message: world.message_under_way(index)? },
            Injection::Delay(index) => Fault::Delay { message: world.message_under_way(index)?, by: Span::ZERO },
            Injection::Duplicate(index) => {
                Fault::Duplicate { message: world.message_under_way(index)?, after: Span::ZERO }
            }
            Injection::Intervention(index) => {
                let own = &space.interventions[usize::from(index)];
                Fault::Intervention { node: own.node, place, key: own.key, arguments: own.arguments.clone() }
            }
            Injection::Drift(node) => Fault::ClockRate { node, place, error_ppm: RATE_ERROR_MAX_PPM },
        })
    }

    pub fn hold(self) -> Option<Hold> {
        match self {
            Injection::Crash(node) | Injection::PowerLoss(node, _) => Some(Hold::Down(node)),
            Injection::Pause(node) => Some(Hold::Paused(node)),
            Injection::Partition(index) => Some(Hold::Partition(index)),
            Injection::Delay(index) | Injection::Duplicate(index) => Some(Hold::Message(index)),
            Injection::Drop(_) | Injection::Intervention(_) | Injection::Drift(_) => None,
        }
    }
}

impl State {
    pub fn initial(space: &Space, watch: Watch, faults: u8) -> State {
        State {
            world: World::new(&space.topology, space.scenario.seed),
            watch,
            remaining: space.budget.left(faults),
            zone: Zone::new(),
            keys: Vec::new(),
            missed: Vec::new(),
            holds: Vec::new(),
            is_recovering: false,
            drifting: 0,
            has_duplicated: false,
            records: Vec::new(),
            interrupted: None,
        }
    }

    /// A copy that checks only the properties that are `open`.
    pub fn branch(&self, open: &[bool]) -> State {
        State {
            world: self.world.clone(),
            watch: self.watch.branch(open),
            remaining: self.remaining.clone(),
            zone: self.zone.clone(),
            keys: self.keys.clone(),
            missed: self.missed.clone(),
            holds: self.holds.clone(),
            records: self.records.clone(),
            ..*self
        }
    }

    /// Hashes everything but the zone and the number of faults that are left, which are compared by inclusion.
    pub fn fingerprint(&self) -> u64 {
        let held =
            self.holds.iter().filter_map(|hold| if let Hold::Message(index) = hold { Some(*index) } else { None });
        let mut hasher = Hasher::fast();
        hasher.number(self.world.fingerprint_without_deadlines(held)).number(self.drifting);
        hasher.bytes(&[self.holds.len() as u8, self.keys.len() as u8, self.is_recovering.into()]);
        self.missed.iter().for_each(|deadline| hash_into(&deadline.action, &mut hasher));
        self.watch.hash_into(&mut hasher);
        self.remaining.hash_scarce_kinds(&mut hasher);
        hasher.finish()
    }

    pub fn deadlines(&self) -> impl Iterator<Item = Deadline> {
        self.keys.iter().filter_map(|key| if let Key::Deadline(deadline) = key { Some(*deadline) } else { None })
    }

    pub fn variable(&self, key: Key) -> Option<usize> {
        self.keys.iter().position(|other| *other == key).map(|index| index + 1)
    }

    /// Whether every fault has ended, except the crashes that may be permanent. Liveness is judged from there on.
    pub fn has_recovered(&self, space: &Space) -> bool {
        self.holds.len() <= space.assumptions.stops.into()
            && self.holds.iter().all(|hold| matches!(hold, Hold::Down(_)))
    }

    /// The budget after a fault, if the budget and the assumptions allow it.
    pub fn allows(&self, space: &Space, injection: Injection) -> Option<Remaining> {
        let fault = injection.fault(space, &self.world).filter(|fault| breach(&space.assumptions, fault).is_none())?;
        self.remaining.after(&fault, &space.budget)
    }

    /// Returns `None` if the move is impossible or has no effect.
    pub fn apply(&mut self, step: Move, space: &Space, seen: &mut Observations, outcome: &mut Outcome) -> Option<()> {
        self.is_recovering = false;
        match step {
            Move::Wait(span) => {
                self.wait(span, space, seen);
                return Some(());
            }
            Move::Reach(deadline) => {
                return self.zone.fix(NOW, self.variable(Key::Deadline(deadline))?, 0).then_some(());
            }
            Move::Miss(deadline) => self.missed.push(deadline),
            Move::Happen(..) | Move::Inject(_) | Move::Recover(_) => self.change_world(step, space, seen, outcome)?,
        }
        self.is_recovering = matches!(step, Move::Recover(_)) && !self.holds.is_empty();
        self.update_zone(space, seen, None);
        Some(())
    }

    fn wait(&mut self, span: Option<Span>, space: &Space, seen: &mut Observations) {
        for deadline in self.deadlines() {
            if let Action::Fire { node, .. } = deadline.action {
                seen.waiting |= 1 << node.0;
            }
        }
        let holds = &self.holds;
        seen.has_folded_retries |= self.world.fold_retries(RETRIES_MAX, &|index| holds.contains(&Hold::Message(index)));
        match span {
            Some(span) => self.zone.wait_for(span.as_micros() as i64),
            None => self.zone.wait(),
        }
        if let (Some(span), Time::Sampled(_)) = (span, &space.time) {
            self.world.pass_until(self.world.now() + span);
        }
    }

    fn change_world(
        &mut self,
        step: Move,
        space: &Space,
        seen: &mut Observations,
        outcome: &mut Outcome,
    ) -> Option<()> {
        if let Move::Inject(injection) = step {
            self.remaining = self.allows(space, injection)?;
            self.holds.extend(injection.hold());
            self.holds.sort_unstable();
            self.has_duplicated |= matches!(injection, Injection::Duplicate(_));
        }
        let State { world, watch, records, .. } = self;
        let names =
            (!space.is_program()).then(|| Names { before: world.clone(), messages: Vec::new(), locals: records });
        let recorder = &mut Observer { watch, seen, outcome, names, trace: Trace::default() };
        match step {
            Move::Happen(action, Some(effects)) => {
                self.interrupted = Some(world.choose_partly(action, effects, recorder)?)
            }
            Move::Happen(action, None) => {
                let node = world.node_of(action);
                world.choose(action, TimerRule::Any, u32::MAX, recorder);
                // A program's handler is invisible until its fsync, so only a fault can tell the two steps from one.
                let is_atomic = space.is_program() && self.remaining.in_all == 0;
                while let Some(node) = node.filter(|node| is_atomic && world.is_syncing(*node))
                    && world.happen_now(Action::Sync(node), recorder)
                {
                    recorder.outcome.syncs.push(node);
                }
            }
            Move::Inject(Injection::Drift(node)) => self.drifting |= 1 << node.0,
            Move::Inject(injection) => inject(injection, space, world, recorder)?,
            Move::Recover(hold) => {
                self.holds.retain(|other| *other != hold);
                recover(hold, space, world, recorder);
            }
            Move::Wait(_) | Move::Reach(_) | Move::Miss(_) => {}
        }
        self.world.discard_dead_messages();
        let world = &self.world;
        self.records.retain(|(index, _)| world.refers_to_record(*index));
        self.holds.retain(|hold| match *hold {
            Hold::Message(index) => world.message_under_way(index).is_some(),
            Hold::Paused(node) => world.status(node) == faultline_sim::recorder::Status::Paused,
            Hold::Down(_) | Hold::Partition(_) => true,
        });
        Some(())
    }

    /// Gives the zone a variable for each deadline and each bounded fault, and a marker with this number.
    pub fn update_zone(&mut self, space: &Space, seen: &mut Observations, marker: Option<usize>) {
        let (deadlines, now) = (self.world.deadlines(), self.world.now());
        self.missed.retain(|missed| deadlines.iter().any(|(deadline, _)| deadline == missed));
        let timers = deadlines.iter().filter(|(deadline, _)| !self.missed.contains(deadline));
        let timers = timers.map(|(deadline, due)| (Key::Deadline(*deadline), due.since(now)));
        let ends = self.holds.iter().filter_map(|hold| {
            let longest = match hold {
                Hold::Down(_) => None,
                Hold::Paused(_) => space.assumptions.pause_max,
                Hold::Partition(_) | Hold::Message(_) => space.assumptions.delay_max,
            };
            Some((Key::End(*hold), longest?))
        });
        let markers =
            self.keys.iter().copied().filter(|key| matches!(key, Key::Marker(_))).chain(marker.map(Key::Marker));
        let wanted = timers.chain(ends).chain(markers.map(|key| (key, Span::micros(MARKER_MICROS as u64))));
        let (keys, origins): (Vec<Key>, Vec<Origin>) =
            wanted.map(|(key, after)| (key, self.origin(key, after, seen))).unzip();
        if keys != self.keys {
            (self.zone, self.keys) = (self.zone.rearranged(&origins), keys);
        }
    }

    pub fn forget_marker(&mut self, marker: usize) {
        let kept = (1..).zip(&self.keys).filter(|(_, key)| **key != Key::Marker(marker));
        let (origins, keys): (Vec<Origin>, Vec<Key>) =
            kept.map(|(variable, key)| (Origin::Kept(variable), *key)).unzip();
        (self.zone, self.keys) = (self.zone.rearranged(&origins), keys);
    }

    fn origin(&self, key: Key, after: Span, seen: &mut Observations) -> Origin {
        const MILLION: i128 = 1_000_000;
        if let Some(variable) = self.variable(key) {
            return Origin::Kept(variable);
        }
        let micros = after.as_micros() as i64;
        let Key::Deadline(Deadline { action: Action::Fire { node, .. }, .. }) = key else {
            return Origin::After(micros, micros);
        };
        seen.note_wait(after);
        seen.has_zero_wait |= after == Span::ZERO;
        let error = if self.drifting >> node.0 & 1 == 1 { RATE_ERROR_MAX_PPM.into() } else { 0 };
        let at_rate = |rate: i128| (i128::from(micros) * MILLION / rate) as i64;
        Origin::After(at_rate(MILLION + error), at_rate(MILLION - error))
    }

    /// An estimate.
    pub fn bytes(&self) -> usize {
        const NODE_BYTES: usize = 600;
        size_of::<State>()
            + self.world.bytes()
            + size_of_val(self.zone.bounds())
            + size_of_val(&self.keys[..])
            + NODE_BYTES
    }
}

fn inject(injection: Injection, space: &Space, world: &mut World, recorder: &mut dyn Recorder) -> Option<()> {
    match injection {
        Injection::Crash(node) => world.crash_now(node, None, recorder),
        Injection::PowerLoss(node, kept) => world.crash_now(node, Some(kept), recorder),
        Injection::Pause(node) => world.pause_now(node, recorder),
        Injection::Partition(index) => {
            let cut = &space.cuts[usize::from(index)];
            world.cut_now(index, &cut.sides, cut.is_one_way, recorder);
        }
        Injection::Drop(index) => world.lose_now(index, recorder),
        Injection::Duplicate(index) => world.double_now(index),
        Injection::Intervention(index) => {
            let own = &space.interventions[usize::from(index)];
            return world.intervene_now(own.node, own.key, &own.arguments, recorder).then_some(());
        }
        Injection::Delay(_) | Injection::Drift(_) => {}
    }
    Some(())
}

fn recover(hold: Hold, space: &Space, world: &mut World, recorder: &mut dyn Recorder) {
    match hold {
        Hold::Down(node) => world.restart_now(node, recorder),
        Hold::Paused(node) => world.wake_now(node, recorder),
        Hold::Partition(index) => world.heal_now(index, &space.cuts[usize::from(index)].sides, recorder),
        Hold::Message(_) => {}
    }
}
