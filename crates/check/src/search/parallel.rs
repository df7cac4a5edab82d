//! Parallel expansion of a batch, in three phases: expand blocks, insert successors by shard, then build the new states
//! by block. Transitions stay in their block, and each shard gets their indices in sequential order.

use super::evaluator::Evaluator;
use super::expand::{Arrival, Candidate, Decided, Edge, Needs, PREFETCH_BATCH, block_heap_bytes, expand, prefetch};
use super::new_states::NewStates;
use super::pool::{Pool, Work, WorkerId, lock, wait_until};
use super::queue::Block;
use super::shard::{Shard, Sharding};
use super::{Model, Search};
use std::cell::OnceCell;
use std::sync::atomic::{AtomicBool, AtomicU32, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};
use std::thread;

/// A block and its results. The expand and build phases write it; the insert phase only reads it.
pub(super) struct Job<M: Model> {
    block: Block<M::State>,
    results: BlockResults<M>,
}

/// The results of expanding a block.
pub(super) struct BlockResults<M: Model> {
    generated: u64,
    decided: Vec<Decided>,
    /// Heap bytes that the block's states owned.
    heap_bytes: u64,
    /// The transitions in order.
    candidates: Vec<Candidate<M>>,
    /// For each shard the transitions that lead to it.
    lists: Vec<Vec<Listed>>,
    /// For each inserted transition, its target's index in the shard, and the [`NEW`] flag.
    inserted: Vec<AtomicU32>,
    /// Filled only if the graph is needed.
    edges: Vec<Edge>,
    /// The new states, in order.
    new_states: NewStates<M::State>,
}

/// A shard's reference to a transition. Small, because the candidate is in another core's cache.
struct Listed {
    arrival: Arrival,
    /// The index among the block's candidates.
    position: u32,
}

/// A flag above the bits of a state's index.
const NEW: u32 = 1 << 31;

impl<M: Model> BlockResults<M> {
    fn new(sharding: Sharding) -> BlockResults<M> {
        BlockResults {
            generated: 0,
            decided: Vec::new(),
            heap_bytes: 0,
            candidates: Vec::new(),
            lists: (0..sharding.count()).map(|_| Vec::new()).collect(),
            inserted: Vec::new(),
            edges: Vec::new(),
            new_states: NewStates::default(),
        }
    }
}

/// The tasks of a batch, claimed by idle threads.
pub(super) struct BatchWork<'m, M: Model> {
    evaluator: Arc<Evaluator<'m, M>>,
    needs: Needs,
    sharding: Sharding,
    jobs: Vec<RwLock<Job<M>>>,
    shards: Vec<Mutex<Shard<M::State>>>,
    to_expand: Tasks,
    to_insert: Tasks,
    to_make: Tasks,
    /// Whether a thread has panicked.
    broken: AtomicBool,
}

impl<M: Model> Work for BatchWork<'_, M> {
    fn participate(&self, worker: WorkerId) {
        let _guard = PanicGuard(&self.broken);
        let mut actions = Vec::new();
        self.to_expand.participate(worker, &self.broken, |job| self.expand(job, &mut actions));
        {
            // Lock lazily, so that a late thread with no shard left doesn't block the next phase.
            let jobs = OnceCell::new();
            let read = || self.jobs.iter().map(read).collect::<Vec<_>>();
            self.to_insert.participate(worker, &self.broken, |shard| self.insert(shard, jobs.get_or_init(read)));
        }
        self.to_make.participate(worker, &self.broken, |job| self.make(job));
    }
}

impl<M: Model> BatchWork<'_, M> {
    fn expand(&self, number: usize, actions: &mut Vec<M::Action>) {
        let mut job = write(&self.jobs[number]);
        let Job { block, results } = &mut *job;
        let BlockResults { generated, decided, heap_bytes, candidates, lists, inserted, .. } = results;
        for position in 0..block.states.len() {
            *generated += expand(&self.evaluator, self.needs, block, position, actions, decided, |candidate| {
                let Candidate { arrival, .. } = candidate;
                lists[self.sharding.of(arrival.fingerprint)]
                    .push(Listed { arrival, position: candidates.len() as u32 });
                candidates.push(candidate);
            });
        }

        inserted.resize_with(candidates.len(), AtomicU32::default);
        *heap_bytes = block_heap_bytes(&self.evaluator, block);
    }

    /// Inserts a shard's candidates.
    fn insert(&self, number: usize, jobs: &[RwLockReadGuard<Job<M>>]) {
        let mut shard = lock(&self.shards[number]);
        for job in jobs {
            let results = &job.results;
            let list = &results.lists[number];
            prefetch(list.iter().take(PREFETCH_BATCH).map(|listed| (&*shard, listed.arrival.fingerprint)));
            for Listed { arrival, position } in list {
                let position = *position as usize;
                let (is_new, index) =
                    shard.insert(&*self.evaluator.model, *arrival, || &results.candidates[position].next);
                let inserted = if is_new { index | NEW } else { index };
                results.inserted[position].store(inserted, Ordering::Relaxed);
            }
        }
    }

    /// Builds a block's new successors in order, and recycles the block.
    fn make(&self, number: usize) {
        let mut job = write(&self.jobs[number]);
        let Job { block, results } = &mut *job;
        let BlockResults { candidates, lists, inserted, edges, new_states, .. } = results;

        new_states.expect(inserted.iter().filter(|inserted| inserted.load(Ordering::Relaxed) & NEW != 0).count());
        for (candidate, inserted) in candidates.drain(..).zip(inserted.drain(..)) {
            let inserted = inserted.into_inner();
            if self.needs.edges {
                edges.push(candidate.edge(self.sharding.of(candidate.arrival.fingerprint), inserted & !NEW));
            }
            if inserted & NEW != 0 {
                new_states.add(&self.evaluator, block.state(candidate.arrival.parent), candidate.next);
            }
        }

        lists.iter_mut().for_each(Vec::clear);
        new_states.reuse(Block { first: 0, states: std::mem::take(&mut block.states) });
    }
}

impl<'m, M: Model> Search<'m, M> {
    /// Expands a batch on all threads of the pool.
    pub(super) fn expand_parallel(&mut self, batch: Vec<Block<M::State>>, pool: &mut Pool<'_, '_, BatchWork<'m, M>>) {
        let sharding = self.sharding;
        let blocks = batch.len();
        let mut spare = std::mem::take(&mut self.results);
        let mut job = |block| Job { block, results: spare.pop().unwrap_or_else(|| BlockResults::new(sharding)) };
        let work = pool.run(BatchWork {
            evaluator: self.evaluator.clone(),
            needs: self.needs(),
            sharding,
            jobs: batch.into_iter().map(|block| job(block).into()).collect(),
            shards: std::mem::take(&mut self.shards).into_iter().map(Mutex::new).collect(),
            to_expand: Tasks::of(blocks),
            to_insert: Tasks::of(sharding.count()),
            to_make: Tasks::of(blocks),
            broken: false.into(),
        });
        assert!(!work.broken.into_inner(), "a thread of the search panicked");
        self.results = spare;

        let inner = |mutex: Mutex<Shard<_>>| mutex.into_inner().unwrap_or_else(PoisonError::into_inner);
        self.shards = work.shards.into_iter().map(inner).collect();

        // Merging in block order gives the same BFS order as a sequential expansion.
        for job in work.jobs {
            let Job { mut results, .. } = job.into_inner().unwrap_or_else(PoisonError::into_inner);
            faultline_meter::count(results.generated);
            self.generated += std::mem::take(&mut results.generated);
            self.enqueue(&mut results.new_states);
            self.heap_bytes -= std::mem::take(&mut results.heap_bytes);
            self.decided.append(&mut results.decided);
            if let Some(graph) = &mut self.graph {
                results.edges.drain(..).for_each(|edge| graph.edge(edge));
            }
            self.results.push(results);
        }
    }
}

fn read<T>(lock: &RwLock<T>) -> RwLockReadGuard<'_, T> {
    lock.read().unwrap_or_else(PoisonError::into_inner)
}

fn write<T>(lock: &RwLock<T>) -> RwLockWriteGuard<'_, T> {
    lock.write().unwrap_or_else(PoisonError::into_inner)
}

/// The independent tasks of one phase.
struct Tasks {
    taken: Vec<AtomicBool>,
    done: AtomicUsize,
}

impl Tasks {
    fn of(count: usize) -> Tasks {
        Tasks { taken: (0..count).map(|_| false.into()).collect(), done: 0.into() }
    }

    /// Runs unclaimed tasks, then waits until all are done or another thread has panicked.
    fn participate(&self, worker: WorkerId, broken: &AtomicBool, mut work: impl FnMut(usize)) {
        let is_broken = || broken.load(Ordering::Acquire);
        for task in worker.tasks(self.taken.len()) {
            let taken = &self.taken[task];
            if taken.load(Ordering::Relaxed) || taken.swap(true, Ordering::Relaxed) {
                continue;
            }
            if is_broken() {
                break;
            }
            work(task);
            self.done.fetch_add(1, Ordering::Release);
        }

        let all = self.taken.len();
        wait_until(|| self.done.load(Ordering::Acquire) >= all || is_broken(), thread::yield_now);
    }
}

/// Flags a panic, so that other threads don't wait for this one.
struct PanicGuard<'a>(&'a AtomicBool);

impl Drop for PanicGuard<'_> {
    fn drop(&mut self) {
        if thread::panicking() {
            self.0.store(true, Ordering::Release);
        }
    }
}
