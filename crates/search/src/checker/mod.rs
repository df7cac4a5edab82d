//! The timed model checker: every interleaving and every fault timing inside the assumptions.
//!
//! It searches breadth-first, without faults and then with one more at a time. Timers fire in the order of their deadlines,
//! which a [zone](zone) tracks for every instant at which a fault can end. A [TTL](ttl) is such a deadline. A design that
//! depends on clock readings otherwise is searched at sampled instants instead, which finds counterexamples but proves nothing.
//!
//! A [state] refers to interned nodes and messages, whose [reactions](tables) are memoised. The checker therefore has its own
//! representation of the network and of faults, in [change], and shares the simulator's [rules](faultline_sim::rules).
//!
//! A liveness property must be true from some point on: once all faults have ended, it may be false neither where the run
//! stops nor on any cycle. Every counterexample is [replayed](replay) as an ordinary timed run before it is reported.
//!
//! A Redis that syncs in the background is taken to sync at once, until a [move](moves::Move::StopSyncing) commits the run to a
//! power loss within the next second. Only those runs have unsynced writes in their states.
//!
//! Once a run's faults are used up, independent actions of a program's nodes are explored in one order (ample sets).
//!
//! A [proof] names the runs inside the assumptions that it does not cover.
//!
//! `tests/programs/outcomes.rs` checks that the checker reaches every outcome that the simulator does.
//! `tests/programs/soundness.rs` compares all algorithms on generated programs, harmless rewrites and mutated examples.

mod change;
mod graph;
mod local;
mod model;
mod monitors;
mod moves;
mod network;
mod path;
mod proof;
mod reduction;
mod replay;
mod space;
mod state;
mod steering;
mod tables;
mod timing;
mod transitions;
mod ttl;
mod zone;

pub(crate) use proof::{Exclusion, Proof};

use crate::bursts::longest_burst;
use crate::counterexample::Found;
use crate::fault_space::FaultSpace;
use faultline_check::Property;
use faultline_scenario::Scenario;
use faultline_scenario::durations::Durations;
use faultline_scenario::words::span;
use faultline_sim::partitions::ALL_SHAPES_NODES_MAX;
use faultline_sim::time::{Instant, Span};
use faultline_text::{Text, say};
use graph::{Edge, Graph, StateId, Visit};
use model::Model;
use monitors::members;
use moves::Move;
use replay::Ending;
use smallvec::SmallVec;
use space::{Observations, Space, Time};
use state::State;
use std::collections::VecDeque;
use transitions::{Transition, expand};
use zone::NOW;

/// After this many violations of a property that do not replay, the checker gives up on it.
const REPLAYS_MAX: u8 = 6;
/// One more fault multiplies the transitions by at least about this much. The checker does not begin what it cannot finish.
const GROWTH: u64 = 50;
/// The bound on equal waiting messages is doubled up to this. A node has room for twice as many tasks.
const RETRIES_MAX: u8 = 16;
/// Once every property is proved, raising that bound may go on until one part in this many of the budget is used.
const REFINEMENT_SHARE: u64 = 16;
/// A design with TTLs may use one part in this many of the budget without faults, before time is sampled up to a horizon.
const ENDLESS_SHARE: u64 = 64;
/// Longer paths are not replayed.
const PATH_MAX: usize = 4_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// See [`Statistics::work`].
    pub work_max: u64,
    pub states_max: u64,
    /// An estimate.
    pub memory_bytes_max: u64,
}

/// Why the checker has stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum End {
    /// It has covered the whole fault budget, or no property is left.
    Complete,
    Work,
    States,
    Memory,
    /// By its caller.
    Stopped,
    /// A limit of the interpreter.
    Limit(Text),
}

/// How far the checker has got.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statistics {
    /// Of the largest number of faults so far.
    pub states: u64,
    pub transitions: u64,
    /// In transitions. One counts for more if it has to run a handler or a monitor, whose results are memoised.
    pub work: u64,
    pub depth: u32,
    pub frontier: u64,
    /// The peak, as an estimate.
    pub memory_bytes: u64,
    pub end: Option<End>,
}

/// What the checker knows about a property.
#[derive(Clone, Default)]
pub(crate) struct Conclusion {
    /// The one with the most faults.
    pub proof: Option<Proof>,
    pub counterexample: Option<Found>,
    pub is_reached: bool,
    /// Why it may be violated although there is no counterexample.
    pub doubt: Option<Text>,
    /// The violating path that no timed run reproduces, as numbered steps.
    pub path: Option<Vec<Text>>,
    failed_replays: u8,
}

pub(crate) struct Checker {
    model: Model,
    properties: Vec<&'static Property>,
    limits: Limits,
    /// Which properties are still checked.
    open: Vec<bool>,
    results: Vec<Conclusion>,
    /// Whether it has its proofs, and is only trying to remove their bound on retries.
    is_refining: bool,
    /// Whether messages can follow each other forever, so that no timer would fire.
    has_busy_loop: bool,
    /// Whether it has begun to inject faults although it cannot list every partition.
    lacks_cuts: bool,
    /// Whether a state in which a liveness property is pending can be covered by one with more timings. That is much
    /// cheaper, but can make a countdown look like a cycle.
    covers_pending: bool,
    /// See [`Checker::give_up_deadlines`].
    has_given_up_deadlines: bool,
    /// Whether the bound on retries or the representation of time has changed since this level began.
    is_outdated: bool,
    /// Once it has stopped: a low estimate of the work of a proof with all assumed faults.
    work_needed: u64,
    level: Level,
    /// Empty between steps.
    transitions: Vec<Transition>,
    statistics: Statistics,
}

/// The search with a given number of faults.
#[derive(Default)]
struct Level {
    faults: u8,
    graph: Graph,
    /// The states that are not expanded yet, in the order of their IDs, each with the path that has reached it.
    queue: VecDeque<(State, Path)>,
    queue_bytes: u64,
    longest_queue: usize,
    /// Where runs end if clocks advance. A stored timestamp keeps a poller from ever repeating a state.
    horizon: Instant,
    /// Those of the searches before it.
    earlier_transitions: u64,
}

#[derive(Clone, Copy)]
struct Path {
    depth: u32,
    /// The sum of its latencies, in microseconds.
    lag: u32,
}

impl Checker {
    /// Checks the `open` properties of a scenario that has no faults of its own.
    pub fn new(
        scenario: &Scenario,
        properties: &[&'static Property],
        open: Vec<bool>,
        faults: FaultSpace,
        limits: Limits,
    ) -> Checker {
        let space = Space::new(scenario.clone(), faults, longest_burst(scenario));
        let seen =
            Observations { links: space.links.clone(), durations: Durations::of(scenario), ..Observations::default() };

        let mut checker = Checker {
            is_refining: false,
            model: Model::new(space, seen),
            properties: properties.to_vec(),
            limits,
            results: vec![Conclusion::default(); open.len()],
            open,
            has_busy_loop: false,
            lacks_cuts: false,
            covers_pending: true,
            has_given_up_deadlines: false,
            is_outdated: false,
            work_needed: 0,
            level: Level::default(),
            transitions: Vec::new(),
            statistics: Statistics::default(),
        };
        checker.begin(0);
        checker
    }

    pub fn results(&self) -> &[Conclusion] {
        &self.results
    }

    pub fn statistics(&self) -> Statistics {
        Statistics { frontier: self.level.queue.len() as u64, ..self.statistics.clone() }
    }

    /// See [`Statistics::work`].
    pub fn work(&self) -> u64 {
        self.statistics.work
    }

    pub fn is_done(&self) -> bool {
        self.statistics.end.is_some()
    }

    /// Whether the design depends on clock readings, which its paths then only approximate.
    pub(crate) fn reads_clock(&self) -> bool {
        self.model.seen.reads_clock
    }

    /// Whether the states that wait to be expanded are becoming fewer. Most of the search is then behind it.
    pub(crate) fn is_converging(&self) -> bool {
        self.level.queue.len() * 10 < self.level.longest_queue * 9
    }

    /// Whether a finished search is a proof. Messages take no time in the model, which keeps the order of events only
    /// if every wait outlasts the messages around it.
    pub(crate) fn can_prove(&self) -> bool {
        let is_covered = !self.model.seen.reads_clock && self.model.seen.uncovered.is_none() && !self.lacks_cuts;
        is_covered && !self.has_busy_loop && self.short_wait().is_none()
    }

    /// The shortest timeout or sleep that it has seen.
    pub(crate) fn shortest_wait(&self) -> Option<Span> {
        self.model.seen.shortest_wait
    }

    /// The shortest wait, if a chain of messages and fsyncs can outlast it, with or without faults.
    fn short_wait(&self) -> Option<Span> {
        let Model { space, seen, .. } = &self.model;
        seen.shortest_wait.filter(|wait| *wait <= space.usual_burst.max(Span::micros(seen.burst.into())))
    }

    /// Whether it has stopped for its budget, and this many times as much may let it finish within its memory.
    pub(crate) fn may_finish_with(&self, factor: u64) -> bool {
        let Statistics { end, work, memory_bytes, .. } = &self.statistics;
        let growth = self.work_needed / work.max(&1);
        *end == Some(End::Work)
            && self.can_prove()
            && self.work_needed <= self.work_max().saturating_mul(factor)
            && memory_bytes.saturating_mul(growth) <= self.limits.memory_bytes_max
    }

    /// Why a finished search of the states proves nothing, if it does not.
    pub fn gap(&self) -> Option<Text> {
        if self.has_given_up_deadlines {
            return Some(Text::new(
                "The model checker could not cover every timing of the TTLs, so it sampled the lengths of faults, which is no proof.",
                "模型检查未能覆盖 TTL 的所有时序，改为对故障时长抽样，抽样结果不构成证明。",
            ));
        }

        if self.model.seen.reads_clock {
            return Some(Text::new(
                "No proof: the design compares clock readings or keeps them in Redis, or has a TTL that is read, replicated or one of many. Let a timeout or a version number decide instead.",
                "未能证明：该设计会比较时钟读数或把它存入 Redis，或者 TTL 被读取、被复制、数量过多。可改用超时或版本号来判断。",
            ));
        }

        if let Some(choice) = self.model.seen.uncovered {
            let reason = choice.explained();
            return Some(say!("No proof: {reason}", "未能证明：{}", reason.zh));
        }

        if self.has_busy_loop {
            return Some(Text::new(
                "A loop can keep sending messages without sleeping, so the result is no proof.",
                "有循环会不经 sleep 持续发送消息，因此结果不构成证明。",
            ));
        }

        if self.lacks_cuts {
            return Some(say!(
                "More than {ALL_SHAPES_NODES_MAX} nodes have too many partitions for a proof with faults.",
                "节点超过 {ALL_SHAPES_NODES_MAX} 个时，网络分区的方式太多，无法给出带故障的证明。"
            ));
        }

        let wait = span(self.short_wait()?);
        Some(say!(
            "A wait of {wait} is no longer than the messages around it take, so the result is no proof.",
            "有一段 {wait} 的等待不长于前后消息的传输时间，因此结果不构成证明。"
        ))
    }

    /// Frees the memory of the states.
    pub fn stop(&mut self, end: End) {
        let end = if self.is_refining { End::Complete } else { end };
        let levels_left = self.model.space.faults.budget.in_all().saturating_sub(self.level.faults);
        let this_level = self.work().saturating_mul(if self.level.queue.is_empty() { 1 } else { 2 });
        self.work_needed = this_level.saturating_mul(GROWTH.saturating_pow(levels_left.into()));

        self.statistics = Statistics { end: Some(end), ..self.statistics() };
        self.level = Level::default();
        self.model.free();
    }

    /// Does about this much [work](Statistics::work), but stops at a counterexample.
    pub fn advance(&mut self, work: u64) {
        let open = |checker: &Checker| checker.open.iter().filter(|is_open| **is_open).count();
        let pause = self.work() + work;
        let open_before = open(self);
        while !self.is_done() && self.work() < pause && open(self) == open_before {
            self.step();
        }
    }

    /// Expands one state.
    fn step(&mut self) {
        let Some((state, Path { depth, lag })) = self.level.queue.pop_front() else { return self.finish_level() };
        self.level.queue_bytes -= state.bytes() as u64;
        let id = (self.level.graph.len() - self.level.queue.len() as u64 - 1) as StateId;

        // A cover has all of this state's runs, and the edge to it keeps their cycles. Only sampled time, which proves
        // nothing, reaches the horizon.
        let cover = self.level.graph.cover(id);
        if cover.is_some() || state.now > self.level.horizon {
            let edge = cover.map(|target| Edge { target, ..Edge::default() });
            return self.level.graph.set_targets(id, edge.as_slice());
        }

        let mut transitions = std::mem::take(&mut self.transitions);
        if expand(&mut self.model, &state, &mut transitions).is_err() {
            return self.stop(End::States);
        }
        faultline_meter::count(transitions.len() as u64);
        self.statistics.transitions += transitions.len() as u64;
        self.statistics.depth = self.statistics.depth.max(depth);

        self.model.seen.reads_clock |= self.model.space.has_timed_property();
        self.model.seen.uncovered = self.model.seen.uncovered.or(self.model.space.uncovered_choice());
        let Model { space, seen, .. } = &self.model;
        if let Some(limit) = seen.limit.clone() {
            return self.stop(End::Limit(limit));
        }
        // The reductions so far rest on what had been observed before.
        if seen.links != space.links || (seen.reads_clock && matches!(space.time, Time::Symbolic)) {
            return self.begin(self.level.faults);
        }

        // The run can stop here, because nothing forces a further fault.
        let mut is_stale = false;
        if !transitions.iter().any(Transition::is_ordinary) {
            for index in members(state.pending(&self.model.space)) {
                is_stale |= self.confirm(index, self.level.graph.path(id), Ending::DeadEnd);
            }
        }

        let has_rivals = state.timing.deadlines().nth(1).is_some();
        let mut targets = SmallVec::<[Edge; 16]>::new();
        for (number, transition) in (0..).zip(transitions.drain(..)) {
            is_stale |= self.examine(&transition, (id, number));
            let is_ordinary = transition.is_ordinary();
            let takes_time = transition.takes_time(self.model.seen.has_zero_wait);
            let latency = transition.latency(&self.model.space);
            let orders_deadlines = takes_time && has_rivals;
            self.model.seen.lag = self.model.seen.lag.max(if orders_deadlines { lag } else { 0 });

            let changed = transition.outcome.changed;
            let path = Path { depth: depth + 1, lag: lag.saturating_add(latency) };
            let target = self.visit(transition.state, (id, number), path);
            let edge = Edge { target, takes_time, has_latency: latency > 0, orders_deadlines, changed };
            targets.extend(is_ordinary.then_some(edge));
        }

        self.transitions = transitions;
        self.level.graph.set_targets(id, &targets);
        if is_stale { self.begin(self.level.faults) } else { self.enforce_limits() }
    }

    /// Returns whether a safety or liveness property is no longer checked, which changes the identity of all states.
    fn examine(&mut self, transition: &Transition, (parent, number): (StateId, u32)) -> bool {
        let Transition { moves, state, outcome } = transition;
        if self.level.faults == 0
            && let Some(Move::Wait(Some(wait))) = moves.first()
        {
            self.model.seen.note_wait(*wait);
        }

        let mut is_stale = false;
        if state.monitors.has_findings {
            // Nothing replays a state that is reached, and no single jump or pause may lead to this one.
            let is_approximate = state.drifting & self.model.space.jumping != 0 || state.sweeping_late != 0;
            if is_approximate
                && state.monitors.watch.reached().any(|index| self.open[index])
                && self.give_up_deadlines()
            {
                return true;
            }
            for index in state.monitors.watch.reached() {
                self.results[index].is_reached = true;
                self.open[index] = false;
                self.model.observer.open[index] = false;
            }
            for (index, limit) in state.monitors.watch.limits() {
                self.results[index].doubt = Some(limit.clone());
                self.open[index] = false;
                is_stale = true;
            }
        }

        for index in members(outcome.violated) {
            is_stale |= self.confirm(index, [self.level.graph.path(parent), vec![number]].concat(), Ending::Violation);
        }
        is_stale
    }

    fn visit(&mut self, state: State, parent: (StateId, u32), path: Path) -> StateId {
        let pending = state.pending(&self.model.space);
        let zone = self.model.zones.get(state.timing.zone);

        // If a fresh timeout were covered by one that may be due now, a retry would seem to time out forever.
        let due = state.timing.deadlines().filter(|(variable, _)| pending != 0 && zone.between(NOW, *variable).0 == 0);
        let due = due.fold(0u64, |set, (variable, _)| set | 1 << (variable % 64));

        let visit = Visit {
            fingerprint: state.fingerprint(&self.model) ^ due,
            zone: state.timing.zone,
            faults_left: state.faults_left,
            deadlines: state.timing.deadlines().fold(0, |set, (_, deadline)| set | deadline.bit()),
            pending,
            may_be_covered: pending == 0 || self.covers_pending,
        };

        let (id, is_new) = self.level.graph.visit(visit, parent, &self.model.zones);
        if is_new {
            self.level.queue_bytes += state.bytes() as u64;
            self.level.queue.push_back((state, path));
            self.level.longest_queue = self.level.longest_queue.max(self.level.queue.len());
        }
        id
    }

    /// A search that cannot end in a proof uses an eighth of its budget. So does that of a protocol in Rust, whose workload
    /// is too large for a proof with faults, and that of a design with TTLs, which often is. One that is about to end in a
    /// proof may exceed its budget.
    fn work_max(&self) -> u64 {
        match self.can_prove() && self.model.space.is_program() {
            _ if self.is_refining => self.limits.work_max / REFINEMENT_SHARE,
            true if self.is_converging() => self.limits.work_max.saturating_mul(2),
            true if self.model.seen.expiring != 0 => self.limits.work_max / 8,
            true => self.limits.work_max,
            false => self.limits.work_max / 8,
        }
    }

    fn enforce_limits(&mut self) {
        let states = self.level.graph.len();
        let bytes = self.level.graph.bytes() + self.level.queue_bytes + self.model.bytes();
        self.statistics.states = self.statistics.states.max(states);
        self.statistics.memory_bytes = self.statistics.memory_bytes.max(bytes);
        self.statistics.work = self.statistics.transitions + self.model.work();

        let seems_endless = self.level.faults == 0 && self.statistics.work >= self.limits.work_max / ENDLESS_SHARE;
        if seems_endless && self.model.space.faults.budget.in_all() > 0 && self.give_up_deadlines() {
            self.begin(0);
        } else if self.statistics.work >= self.work_max() {
            self.stop(End::Work);
        } else if states >= self.limits.states_max {
            self.stop(End::States);
        } else if bytes >= self.limits.memory_bytes_max {
            self.stop(End::Memory);
        }
    }

    fn begin(&mut self, faults: u8) {
        if !self.open.contains(&true) {
            return self.stop(End::Complete);
        }

        self.is_outdated = false;
        self.lacks_cuts = faults > 0 && self.model.space.has_unlisted_cuts();
        self.model.specialise(&self.open, faults);
        let Model { space, seen, .. } = &self.model;
        let horizon = Instant::START + space.scenario.until + seen.durations.outlasting().times(u64::from(faults) + 1);
        self.level = Level { faults, horizon, earlier_transitions: self.statistics.transitions, ..Level::default() };
        let initial = self.model.initial(&self.properties, faults);
        self.visit(initial, (0, 0), Path { depth: 1, lag: 0 });
    }

    fn finish_level(&mut self) {
        let faults = self.level.faults;

        // Covering can add cycles but removes none, so only a search that has found one is repeated without it.
        let cycles = self.level.graph.pending_on_cycles();
        if !cycles.is_empty() && std::mem::take(&mut self.covers_pending) {
            return self.begin(faults);
        }
        for (id, pending) in cycles {
            for index in members(pending) {
                if self.open[index] {
                    self.confirm(index, self.level.graph.path(id), Ending::Cycle);
                }
            }
        }
        self.covers_pending = true;
        if self.is_outdated {
            return self.begin(faults);
        }

        self.has_busy_loop |= self.level.graph.has_timeless_cycle();
        if self.level.graph.has_drifting_cycle() {
            self.model.seen.lag = u32::MAX;
        }
        let proof =
            self.can_prove().then(|| Proof::new(faults, self.level.graph.len(), &self.model.space, &self.model.seen));
        let open = self.results.iter_mut().zip(&self.open).filter(|(_, is_open)| **is_open);
        for (result, _) in open.filter(|(result, _)| result.doubt.is_none()) {
            result.proof = proof.or(result.proof);
        }

        let next_transitions = (self.statistics.transitions - self.level.earlier_transitions) * GROWTH;
        if faults == self.model.space.faults.budget.in_all() {
            // A bounded retry loop folds only until the bound exceeds its attempts.
            self.is_refining = proof.is_some();
            let is_affordable = self.statistics.work * 2 < self.work_max();
            if self.is_refining && is_affordable && self.model.seen.has_folded_retries && self.raise_retries() {
                self.begin(faults);
            } else {
                self.stop(End::Complete);
            }
        } else if faults > 0 && next_transitions > self.work_max().saturating_sub(self.statistics.work) {
            self.stop(End::Work);
        } else {
            self.begin(faults + 1);
        }
    }

    /// Returns false if the bound is at its maximum. Otherwise the search must start again.
    fn raise_retries(&mut self) -> bool {
        let Model { space, seen, .. } = &mut self.model;
        if space.retries_max >= RETRIES_MAX {
            return false;
        }
        space.retries_max *= 2;
        seen.has_folded_retries = false;
        true
    }

    /// Samples time from now on, and returns true, if TTLs are deadlines so far. The search must then start again.
    ///
    /// Deadlines allow more than the simulator does after a clock jump, and have no horizon. Sampled time can still find a
    /// counterexample where they fail.
    fn give_up_deadlines(&mut self) -> bool {
        let Model { space, seen, .. } = &mut self.model;
        let has_deadlines = seen.expiring != 0 && matches!(space.time, Time::Symbolic);
        seen.reads_clock |= has_deadlines;
        self.has_given_up_deadlines |= has_deadlines;
        has_deadlines
    }

    /// Replays a violation. Returns whether the search must start again, as it must if the property is no longer checked.
    fn confirm(&mut self, index: usize, path: Vec<u32>, ending: Ending) -> bool {
        if !self.open[index] || self.is_outdated {
            return self.is_outdated;
        }

        let initial = self.model.initial(&self.properties, self.level.faults);
        let moves = self.moves(initial.clone(), &path[..path.len().min(PATH_MAX)]);
        let had_folded = std::mem::take(&mut self.model.seen.has_folded_retries);
        let script = replay::script(&mut self.model, initial, &moves);
        let has_folded = self.model.seen.has_folded_retries;
        self.model.seen.has_folded_retries |= had_folded;

        let whole = script.as_ref().filter(|_| path.len() <= PATH_MAX);
        let found =
            whole.and_then(|script| replay::counterexample(&self.model, script, self.properties[index], ending));

        // The path may only have lost a message that it took for a retry, or have an impossible expiry.
        if found.is_none() && ((has_folded && self.raise_retries()) || self.give_up_deadlines()) {
            self.is_outdated = true;
            return true;
        }

        let result = &mut self.results[index];
        result.failed_replays += u8::from(found.is_none());
        result.doubt = found.is_none().then_some(Text::new(
            "the model checker found a violation that no timed run reproduces",
            "模型检查发现了违反，但未能在带时间的运行中复现",
        ));
        // The first path is the shortest.
        result.path = match found {
            Some(_) => None,
            None => result
                .path
                .take()
                .or_else(|| Some(path::described(&script?, &self.model.space, self.properties[index]))),
        };
        self.open[index] = found.is_none() && result.failed_replays < REPLAYS_MAX;
        result.counterexample = found;
        !self.open[index]
    }

    /// The moves along a path.
    fn moves(&mut self, mut state: State, path: &[u32]) -> Vec<Move> {
        let mut moves = Vec::new();
        for number in path {
            let mut transitions = Vec::new();
            let listed = expand(&mut self.model, &state, &mut transitions).ok();
            let Some(transition) = listed.and(transitions.into_iter().nth(*number as usize)) else { break };
            moves.extend(transition.moves);
            state = transition.state;
        }
        moves
    }
}
