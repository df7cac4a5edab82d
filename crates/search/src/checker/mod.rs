//! The timed model checker: every interleaving and every fault timing inside the assumptions.
//!
//! It searches breadth-first, without faults and then with one more at a time. Timers fire in the order of their deadlines,
//! which a [zone](zone) tracks for every instant at which a fault can end. A design that reads clocks is searched at sampled
//! instants instead, which finds counterexamples but proves nothing.
//!
//! A liveness property must be true from some point on: once all faults have ended, it may be false neither where the run
//! stops nor on any cycle. Every counterexample is [replayed](replay) as an ordinary timed run before it is reported.

mod graph;
mod observer;
mod reduction;
mod replay;
mod space;
mod state;
mod steering;
mod transitions;
mod zone;

use crate::budget::Budget;
use crate::counterexample::Found;
use crate::watch::Watch;
use faultline_check::Property;
use faultline_protocol::Assumptions;
use faultline_scenario::Scenario;
use faultline_scenario::durations::Durations;
use faultline_scenario::words::span;
use faultline_sim::time::{Instant, Span};
use faultline_text::{Text, say};
use graph::{Edge, Graph, StateId, Visit};
use replay::Ending;
use space::{Observations, Space, Time};
use state::{Move, RETRIES_MAX, State};
use std::collections::VecDeque;
use transitions::{Transition, transitions};

/// After this many violations of a property that do not replay, the checker gives up on it.
const REPLAYS_MAX: u8 = 6;
/// One more fault multiplies the transitions by at least about this much. The checker does not begin what it cannot finish.
const GROWTH: u64 = 25;
/// Longer paths are not replayed.
const PATH_MAX: usize = 4_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    pub transitions_max: u64,
    pub states_max: u64,
    /// An estimate.
    pub memory_bytes_max: u64,
}

/// Why the checker has stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum End {
    /// It has covered the whole fault budget, or no property is left.
    Complete,
    Transitions,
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
    pub depth: u32,
    pub frontier: u64,
    /// The peak, as an estimate.
    pub memory_bytes: u64,
    pub end: Option<End>,
}

/// What the checker knows about a property.
#[derive(Clone, Default)]
pub(crate) struct Conclusion {
    /// The number of faults with which every run satisfies it, and the number of states.
    pub proof: Option<(u8, u64)>,
    pub counterexample: Option<Found>,
    pub is_reached: bool,
    /// Why it may be violated although there is no counterexample.
    pub doubt: Option<Text>,
    failed_replays: u8,
}

pub(crate) struct Checker {
    space: Space,
    properties: Vec<&'static Property>,
    limits: Limits,
    /// Which properties are still checked.
    open: Vec<bool>,
    results: Vec<Conclusion>,
    seen: Observations,
    /// The longest that messages and fsyncs keep the run without faults busy.
    burst: Span,
    /// Whether messages can follow each other forever, so that no timer would fire.
    has_busy_loop: bool,
    level: Level,
    statistics: Statistics,
}

/// The search with a given number of faults.
#[derive(Default)]
struct Level {
    faults: u8,
    graph: Graph,
    /// The states that are not expanded yet, in the order of their IDs, each with its depth.
    queue: VecDeque<(State, u32)>,
    queue_bytes: u64,
    /// Where runs end if clocks advance. A stored timestamp keeps a poller from ever repeating a state.
    horizon: Instant,
    /// Those of the searches before it.
    earlier_transitions: u64,
}

impl Checker {
    /// Checks the `open` properties of a scenario that has no faults of its own.
    pub fn new(
        scenario: &Scenario,
        properties: &[&'static Property],
        open: Vec<bool>,
        (assumptions, budget): (Assumptions, Budget),
        limits: Limits,
    ) -> Checker {
        let space = Space::new(scenario.clone(), assumptions, budget);
        let links = space.links.clone();
        let mut checker = Checker {
            burst: replay::longest_burst(scenario),
            seen: Observations { links, durations: Durations::of(scenario), ..Observations::default() },
            space,
            properties: properties.to_vec(),
            limits,
            results: vec![Conclusion::default(); open.len()],
            open,
            has_busy_loop: false,
            level: Level::default(),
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

    pub fn is_done(&self) -> bool {
        self.statistics.end.is_some()
    }

    pub fn can_prove(&self) -> bool {
        !self.seen.reads_clock && !self.has_busy_loop && self.seen.shortest_wait.is_none_or(|wait| wait > self.burst)
    }

    /// Why a finished search of the states proves nothing, if it does not.
    pub fn gap(&self) -> Option<Text> {
        if self.seen.reads_clock {
            return Some(Text::new(
                "The design reads a clock, so the lengths of faults are sampled and the result is no proof.",
                "该设计会读取时钟，故障时长只能抽样，因此结果不构成证明。",
            ));
        }
        if self.has_busy_loop {
            return Some(Text::new(
                "A loop can keep sending messages without sleeping, so the result is no proof.",
                "有循环会不经 sleep 持续发送消息，因此结果不构成证明。",
            ));
        }
        let wait = span(self.seen.shortest_wait.filter(|wait| *wait <= self.burst)?);
        Some(say!(
            "A wait of {wait} is no longer than the messages around it take, so the result is no proof.",
            "有一段 {wait} 的等待不长于前后消息的传输时间，因此结果不构成证明。"
        ))
    }

    /// What a proof leaves out.
    pub fn simplification(&self) -> Option<Text> {
        self.seen.has_folded_retries.then(|| {
            say!(
                "The proof keeps at most {RETRIES_MAX} identical retries waiting at a paused or unreachable node.",
                "证明中，停顿或不可达的节点最多积压 {RETRIES_MAX} 个相同的重试请求。"
            )
        })
    }

    /// Frees the memory of the states.
    pub fn stop(&mut self, end: End) {
        self.statistics = Statistics { end: Some(end), ..self.statistics() };
        self.level = Level::default();
    }

    /// Expands one state.
    pub fn step(&mut self) {
        let Some((state, depth)) = self.level.queue.pop_front() else { return self.finish_level() };
        self.level.queue_bytes -= state.bytes() as u64;
        let id = (self.level.graph.len() - self.level.queue.len() as u64 - 1) as StateId;
        if state.world.now() > self.level.horizon {
            return self.level.graph.set_targets(id, &[]);
        }
        let transitions = transitions(&self.space, &state, &self.open, &mut self.seen);
        self.statistics.transitions += transitions.len() as u64;
        self.statistics.depth = self.statistics.depth.max(depth);
        // The reductions so far rest on what had been observed before.
        if self.seen.links != self.space.links || (self.seen.reads_clock && matches!(self.space.time, Time::Symbolic)) {
            return self.begin(self.level.faults);
        }
        let (has_recovered, mut targets) = (state.has_recovered(&self.space), Vec::new());
        let mut is_stale = false;
        if has_recovered && !transitions.iter().any(Transition::is_ordinary) {
            for index in state.watch.pending() {
                is_stale |= self.confirm(index, self.level.graph.path(id), Ending::DeadEnd);
            }
        }
        for (number, transition) in (0..).zip(transitions) {
            if let Some(limit) = transition.outcome.limit {
                return self.stop(End::Limit(limit));
            }
            is_stale |= self.examine(&transition, (id, number));
            let (is_ordinary, takes_time) = (transition.is_ordinary(), transition.takes_time(&self.seen));
            let target = self.visit(transition.state, Some((id, number)), depth + 1);
            targets.extend(is_ordinary.then_some(Edge { target, takes_time }));
        }
        self.level.graph.set_targets(id, &targets);
        if is_stale { self.begin(self.level.faults) } else { self.enforce_limits() }
    }

    /// Returns whether a safety or liveness property is no longer checked, which changes the identity of all states.
    fn examine(&mut self, transition: &Transition, (parent, number): (StateId, u32)) -> bool {
        let Transition { moves, state, outcome } = transition;
        if let (0, Some(Move::Wait(Some(wait)))) = (self.level.faults, moves.first()) {
            self.seen.note_wait(*wait);
        }
        for index in state.watch.reached() {
            (self.results[index].is_reached, self.open[index]) = (true, false);
        }
        let mut is_stale = false;
        for (index, limit) in state.watch.limits() {
            (self.results[index].doubt, self.open[index], is_stale) = (Some(limit.clone()), false, true);
        }
        for index in outcome.violated.iter().copied() {
            is_stale |= self.confirm(index, [self.level.graph.path(parent), vec![number]].concat(), Ending::Violation);
        }
        is_stale
    }

    fn visit(&mut self, state: State, parent: Option<(StateId, u32)>, depth: u32) -> StateId {
        let pending = if state.has_recovered(&self.space) { state.watch.pending() } else { Vec::new() };
        let (id, is_new) = self.level.graph.visit(Visit {
            fingerprint: state.fingerprint(),
            zone: &state.zone,
            faults_left: state.remaining.in_all,
            pending: pending.into_iter().fold(0, |set, index| set | 1 << index),
            parent,
        });
        if is_new {
            self.level.queue_bytes += state.bytes() as u64;
            self.level.queue.push_back((state, depth));
        }
        id
    }

    /// A search that cannot end in a proof uses an eighth of its budget. So does that of a protocol in Rust, whose workload
    /// is too large for a proof with faults.
    fn transitions_max(&self) -> u64 {
        if self.can_prove() && self.space.is_program() {
            self.limits.transitions_max
        } else {
            self.limits.transitions_max / 8
        }
    }

    fn enforce_limits(&mut self) {
        let (states, bytes) = (self.level.graph.len(), self.level.graph.bytes() + self.level.queue_bytes);
        self.statistics.states = self.statistics.states.max(states);
        self.statistics.memory_bytes = self.statistics.memory_bytes.max(bytes);
        if self.statistics.transitions >= self.transitions_max() {
            self.stop(End::Transitions);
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
        self.space.specialise(&self.seen);
        let horizon =
            Instant::START + self.space.scenario.until + self.seen.durations.outlasting().times(u64::from(faults) + 1);
        self.level = Level { faults, horizon, earlier_transitions: self.statistics.transitions, ..Level::default() };
        let watch = Watch::new(&self.properties).branch(&self.open);
        self.visit(State::initial(&self.space, watch, faults), None, 1);
    }

    fn finish_level(&mut self) {
        let faults = self.level.faults;
        for (id, pending) in self.level.graph.pending_on_cycles() {
            for index in (0..self.open.len()).filter(|index| pending >> index & 1 == 1) {
                if self.open[index] {
                    self.confirm(index, self.level.graph.path(id), Ending::Cycle);
                }
            }
        }
        self.has_busy_loop |= self.level.graph.has_timeless_cycle();
        let proof = self.can_prove().then_some((faults, self.level.graph.len()));
        for (result, _) in
            self.results.iter_mut().zip(&self.open).filter(|(result, is_open)| **is_open && result.doubt.is_none())
        {
            result.proof = proof.or(result.proof);
        }
        let next_transitions = (self.statistics.transitions - self.level.earlier_transitions) * GROWTH;
        if faults == self.space.budget.in_all() {
            self.stop(End::Complete);
        } else if faults > 0 && next_transitions > self.transitions_max().saturating_sub(self.statistics.transitions) {
            self.stop(End::Transitions);
        } else {
            self.begin(faults + 1);
        }
    }

    /// Replays a violation. Returns whether the property is no longer checked.
    fn confirm(&mut self, index: usize, path: Vec<u32>, ending: Ending) -> bool {
        if !self.open[index] {
            return false;
        }
        let property = self.properties[index];
        let replayed =
            || replay::counterexample(&self.space, &self.moves(&path), self.level.faults, property, ending, self.burst);
        let found = (path.len() <= PATH_MAX).then(replayed).flatten();
        let result = &mut self.results[index];
        result.failed_replays += u8::from(found.is_none());
        result.doubt = found.is_none().then_some(Text::new(
            "the model checker found a violation that no timed run reproduces",
            "模型检查发现了违反，但未能在带时间的运行中复现",
        ));
        self.open[index] = found.is_none() && result.failed_replays < REPLAYS_MAX;
        result.counterexample = found;
        !self.open[index]
    }

    /// The moves along a path.
    fn moves(&self, path: &[u32]) -> Vec<Move> {
        let (mut seen, mut moves) = (self.seen.clone(), Vec::new());
        let mut state = State::initial(&self.space, Watch::new(&[]), self.level.faults);
        for number in path {
            let Some(transition) = transitions(&self.space, &state, &[], &mut seen).into_iter().nth(*number as usize)
            else {
                break;
            };
            moves.extend(transition.moves);
            state = transition.state;
        }
        moves
    }
}
