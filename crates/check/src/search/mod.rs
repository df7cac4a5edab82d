//! The explicit-state model checker: breadth-first search of a [`Model`]'s state space. Counterexamples are shortest,
//! and counts match TLC's (initial states, self-loops and duplicates count as generated).
//!
//! States are expanded in FIFO order, in batches. Successors go to the shard of their fingerprint, each shard inserts
//! them in FIFO order, and new states are enqueued in that order too. Threads divide expansion by state and insertion
//! by shard, so verdicts, counts and counterexamples do not depend on the number of threads or shards. Of the shortest
//! counterexamples, the one with the lexicographically least action indices is reported. Between batches the caller
//! can show progress or stop.

mod evaluator;
mod expand;
mod graph;
mod model_ref;
mod new_states;
mod order;
mod parallel;
mod parent_log;
mod path;
mod pool;
mod queue;
mod report;
mod shard;
#[cfg(test)]
mod tests;
mod visited;
mod walks;

use super::model::Model;
#[cfg(test)]
use super::model::StateProperty;
use super::property::PropertyKind;
use evaluator::Evaluator;
use expand::{Arrival, Candidate, Decided, Next};
use graph::Graph;
use model_ref::ModelRef;
use new_states::NewStates;
use order::Order;
use parallel::{BatchWork, BlockResults};
pub use path::Path;
use pool::{Pool, WorkSlot};
use queue::Queue;
pub use report::{End, Finding, Identity, Outcome, Report};
use shard::{Shard, Sharding};
use std::sync::Arc;
use walks::{Walk, Walks};

/// A batch is this fraction of the states expanded so far, clamped to the bounds below. Limits are checked between
/// batches: often in a small search, rarely in a large one.
const BATCH_DIVISOR: u32 = 32;
const BATCH_STATES_MIN: u32 = 512;
const BATCH_STATES_MAX: u32 = 16_384;
/// Parallel expansion pays off from this batch size and this many visited states.
const PARALLEL_BATCH_MIN: usize = 256;
const PARALLEL_STATES_MIN: u64 = 2_000;

/// Fingerprint bits that select the shard.
const SHARD_BITS: u32 = 5;

/// Search limits and options.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Options {
    /// Distinct states, at most 2,000,000,000.
    pub states_max: u32,
    /// Levels; the initial states are level 1.
    pub depth_max: u32,
    /// The search's own memory limit, in bytes.
    pub memory_bytes_max: u64,
    /// Compare full states, not just fingerprints: no collisions, but more memory.
    pub exact: bool,
    /// Worker threads; 1 on platforms without threads.
    pub threads: usize,
}

impl Options {
    /// The upper bound of [`Options::states_max`].
    pub const STATES_MAX: u32 = 2_000_000_000;
}

impl Default for Options {
    fn default() -> Options {
        Options {
            states_max: Options::STATES_MAX,
            depth_max: u32::MAX,
            memory_bytes_max: u64::MAX,
            exact: false,
            threads: 1,
        }
    }
}

/// A progress report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// Distinct states so far.
    pub distinct: u64,
    /// Generated states so far, as TLC counts them.
    pub generated: u64,
    /// The level of the states that are being expanded; the initial states are level 1.
    pub depth: u32,
    /// States visited but not yet expanded.
    pub frontier: u64,
    /// Peak memory use, in bytes.
    pub memory_bytes: u64,
}

/// A callback after each batch, which may end the search.
pub type Watch<'a> = dyn FnMut(Progress) -> Option<End> + 'a;

/// Where a property was decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Witness {
    /// The state at this BFS position.
    State(u32),
    /// The transition from the state at this BFS position, by action index.
    Step(u32, u16),
}

/// A search in progress. [`Search::advance`] runs one batch.
pub struct Search<'m, M: Model> {
    evaluator: Arc<Evaluator<'m, M>>,
    options: Options,
    witnesses: Vec<Option<Witness>>,
    walks: Option<Walks>,
    sharding: Sharding,
    shards: Vec<Shard<M::State>>,
    /// Whether full states are compared.
    compares: bool,
    /// The frontier: the rest of this level, then the next level.
    queue: Queue<M::State>,
    /// Frontier states that belong to this level.
    of_level: usize,
    order: Order,
    /// The number of distinct initial states.
    initial: u32,
    depth: u32,
    /// Whether the search is at the start of a level.
    begins: bool,
    generated: u64,
    /// Heap bytes owned by frontier states.
    heap_bytes: u64,
    /// Peak memory use, sampled after each batch.
    memory_peak: u64,
    /// The transition graph, kept only for liveness properties.
    graph: Option<Graph>,
    /// The properties decided in this batch, in order.
    decided: Vec<Decided>,
    /// Buffers reused across batches, for sequential and parallel expansion.
    new_states: NewStates<M::State>,
    actions: Vec<M::Action>,
    candidates: Vec<Candidate<M>>,
    results: Vec<BlockResults<M>>,
    end: Option<End>,
}

impl<M: Model> Search<'static, M> {
    /// Like [`Search::new`], for a caller that stores the model and the search together.
    pub fn shared(model: Arc<M>, options: Options) -> Search<'static, M> {
        Search::of(ModelRef::Shared(model), options, Sharding::new(SHARD_BITS))
    }
}

impl<'m, M: Model> Search<'m, M> {
    /// Starts a search by visiting the initial states.
    ///
    /// # Panics
    /// If the model has more than 32 properties.
    pub fn new(model: &'m M, options: Options) -> Search<'m, M> {
        Search::of(ModelRef::Borrowed(model), options, Sharding::new(SHARD_BITS))
    }

    fn of(model: ModelRef<'m, M>, options: Options, sharding: Sharding) -> Search<'m, M> {
        let evaluator = Evaluator::new(model.clone());
        let eventually = evaluator.properties.iter().any(|property| property.kind == PropertyKind::Eventually);
        let compares = options.exact && !model.fingerprint_is_exact();

        let mut search = Search {
            witnesses: vec![None; evaluator.properties.len()],
            walks: None,
            evaluator: Arc::new(evaluator),
            sharding,
            shards: sharding.shards(model.fingerprint_bits(), compares, eventually),
            compares,
            queue: Queue::new(),
            of_level: 0,
            order: Order::default(),
            initial: 0,
            depth: 0,
            begins: true,
            generated: 0,
            heap_bytes: 0,
            memory_peak: 0,
            graph: eventually.then(Graph::default),
            decided: Vec::new(),
            new_states: NewStates::default(),
            actions: Vec::new(),
            candidates: Vec::new(),
            results: Vec::new(),
            end: None,
            options,
        };

        let mut new_states = NewStates::default();
        for (position, state) in model.initial_states().into_iter().enumerate() {
            search.generated += 1;
            let fingerprint = model.fingerprint(&state);
            let action = position as u16;
            let next = Next::Made(Box::new(state.clone()));
            let arrival = Arrival { fingerprint, parent: 0, action };
            if search.shards[sharding.of(fingerprint)].insert(&*model, arrival, || &next).0 {
                new_states.add_state(&search.evaluator, state);
            }
        }

        search.enqueue(&mut new_states);
        search.settle();
        search.begin_level();
        search.initial = search.queue.end();
        search.memory_peak = search.memory_bytes();
        search.end = search.end.or_else(|| search.limit(search.memory_peak));
        search
    }

    /// Also takes random walks once the search is large. A counterexample from a walk need not be a shortest one.
    #[must_use]
    pub fn with_random_walks(self) -> Self {
        Search { walks: Some(Walks::new(self.witnesses.len())), ..self }
    }

    /// Expands the next batch of states on this thread; false once the search is over.
    pub fn advance(&mut self) -> bool {
        self.advance_with(None)
    }

    fn advance_with(&mut self, pool: Option<&mut Pool<'_, '_, BatchWork<'m, M>>>) -> bool {
        if self.end.is_some() {
            return false;
        }

        let generated_before = self.generated;
        let expanded = self.queue.end() - self.queue.len() as u32;
        let states = (expanded / BATCH_DIVISOR).clamp(BATCH_STATES_MIN, BATCH_STATES_MAX);
        let states = self.of_level.min(states as usize);
        let batch = self.queue.take(states);
        self.of_level -= states;

        let is_parallel = states >= PARALLEL_BATCH_MIN && self.distinct() >= PARALLEL_STATES_MIN;
        let ready = pool.and_then(|pool| (is_parallel && pool.has_helpers()).then_some(pool));
        match ready {
            Some(pool) => self.expand_parallel(batch, pool),
            None => self.expand_sequential(batch),
        }

        self.settle();
        self.begins = self.of_level == 0;
        if self.begins {
            self.begin_level();
        }

        let is_large = self.distinct() >= walks::STATES_MIN;
        if let Some(walks) = self.walks.as_mut().filter(|_| is_large && self.end.is_none()) {
            walks.take(&self.evaluator, self.generated - generated_before);
        }

        let memory_bytes = self.memory_bytes();
        self.memory_peak = self.memory_peak.max(memory_bytes);
        self.end = self.end.or_else(|| self.limit(memory_bytes));
        self.end.is_none()
    }

    /// Searches to the end.
    pub fn run(self) -> Report<M::State> {
        self.run_watched(&mut |_| None)
    }

    /// Searches on [`Options::threads`] threads until the search ends or `watch` stops it.
    pub fn run_watched(mut self, watch: &mut Watch) -> Report<M::State> {
        let mut look = |search: &mut Self| {
            if let Some(end) = watch(search.progress()) {
                search.stop(end);
            }
        };

        if self.options.threads > 1 {
            let slot = WorkSlot::new();
            std::thread::scope(|scope| {
                let mut pool = Pool::new(scope, &slot, self.options.threads);
                while self.advance_with(Some(&mut pool)) {
                    look(&mut self);
                }
            });
        }

        while self.advance() {
            look(&mut self);
        }
        self.report()
    }

    /// Stops the search, for example on a timeout or cancellation.
    pub fn stop(&mut self, end: End) {
        self.end.get_or_insert(end);
    }

    /// Whether a safety or liveness violation has been found.
    pub fn has_broken(&self) -> bool {
        let mut properties = self.evaluator.properties.iter().enumerate();
        properties.any(|(position, property)| property.kind != PropertyKind::Sometimes && self.is_decided(position))
    }

    fn is_decided(&self, position: usize) -> bool {
        self.witnesses[position].is_some() || self.walk(position).is_some()
    }

    fn walk(&self, position: usize) -> Option<&Walk> {
        self.walks.as_ref()?.found[position].as_ref()
    }

    pub fn progress(&self) -> Progress {
        Progress {
            distinct: self.distinct(),
            generated: self.generated,
            depth: self.depth,
            frontier: self.queue.len() as u64,
            memory_bytes: self.memory_peak,
        }
    }

    fn distinct(&self) -> u64 {
        u64::from(self.queue.end())
    }

    /// Relies on the model's own figures for heap memory.
    fn memory_bytes(&self) -> u64 {
        let shards: u64 = self.shards.iter().map(|shard| shard.bytes().0).sum();
        let graph = self.graph.as_ref().map_or(0, Graph::bytes);
        let model = self.evaluator.model.shared_bytes();
        shards + self.heap_bytes + self.queue.bytes() + self.order.bytes() + graph + model
    }

    /// Appends new states to the frontier, in order.
    fn enqueue(&mut self, new_states: &mut NewStates<M::State>) {
        let first = self.queue.end();
        let decided = new_states.decided.drain(..);
        self.decided.extend(decided.map(|(decided, position)| (decided, Witness::State(first + position))));
        if let Some(graph) = &mut self.graph {
            graph.states(&new_states.truths);
        }
        new_states.truths.clear();
        self.heap_bytes += std::mem::take(&mut new_states.bytes);
        new_states.drain().for_each(|states| self.queue.adopt(states));
    }

    /// Advances to the next BFS level.
    fn begin_level(&mut self) {
        self.order.end_level(&self.shards);
        self.of_level = self.queue.len();
        if self.of_level == 0 {
            self.end.get_or_insert(End::Complete);
        } else {
            self.depth += 1;
        }
    }

    /// The reason to stop now, if there is one.
    fn limit(&self, memory_bytes: u64) -> Option<End> {
        let decided = (0..self.witnesses.len()).all(|position| self.is_decided(position)) && !self.witnesses.is_empty();
        let growing = || self.shards.iter().map(|shard| shard.bytes().1).sum::<u64>();
        if decided {
            Some(End::Decided)
        } else if self.begins && self.depth >= self.options.depth_max {
            Some(End::Depth)
        } else if memory_bytes + growing() > self.options.memory_bytes_max {
            Some(End::Memory)
        } else {
            self.shards.iter().any(Shard::is_full).then_some(End::States)
        }
    }

    /// After a batch: enforces the state limit, and records the first witness of each decided property.
    fn settle(&mut self) {
        if self.queue.end() > self.options.states_max {
            // Discard the excess, so that the count is exactly the limit.
            while self.queue.end() > self.options.states_max
                && let Some(state) = self.queue.pop()
            {
                self.shards[self.sharding.of(self.evaluator.model.fingerprint(&state))].forget_last();
            }
            self.end.get_or_insert(End::States);
        }

        // A witness among the discarded states has no path, so it does not count.
        for (decided, witness) in std::mem::take(&mut self.decided) {
            let decided = decided & self.evaluator.open();
            if matches!(witness, Witness::State(position) if position >= self.queue.end()) {
                continue;
            }
            for (position, slot) in
                self.witnesses.iter_mut().enumerate().filter(|(position, _)| decided >> position & 1 == 1)
            {
                debug_assert!(slot.is_none(), "property {position} was open");
                *slot = Some(witness);
            }
            self.evaluator.close(decided);
        }
    }
}
