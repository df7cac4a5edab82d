//! The candidates that wait to be tried. Every kind of fault has a queue, and the queues share the budget evenly.

use super::candidate::Candidate;
use super::source::Source;
use faultline_sim::fault_kind::FaultKind;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The head start, in steps, of each kind over the next rarer one: a counterexample should use a common fault if it can.
const HEAD_START_STEPS: u64 = 15_000;
/// A queue keeps no more candidates than a search has runs; those of the highest rank are dropped.
const QUEUED_MAX: usize = 20_000;

#[derive(Default)]
pub(super) struct Queue {
    by_rank: BTreeMap<u32, VecDeque<Candidate>>,
    pub waiting: usize,
    pub dropped: u64,
    pub tried: u64,
    steps: u64,
    behaviours: BTreeSet<u64>,
}

impl Queue {
    fn push(&mut self, candidate: Candidate) {
        let same_rank = self.by_rank.entry(candidate.rank).or_default();
        if candidate.is_promising {
            same_rank.push_front(candidate);
        } else {
            same_rank.push_back(candidate);
        }
        self.waiting += 1;

        if self.waiting > QUEUED_MAX
            && let Some(mut last) = self.by_rank.last_entry()
        {
            last.get_mut().pop_back();
            if last.get().is_empty() {
                last.remove();
            }
            self.waiting -= 1;
            self.dropped += 1;
        }
    }

    fn pop(&mut self) -> Option<Candidate> {
        let mut first = self.by_rank.first_entry()?;
        let candidate = first.get_mut().pop_front();
        if first.get().is_empty() {
            first.remove();
        }
        self.waiting -= 1;
        self.tried += 1;
        candidate
    }

    /// Whether its best candidate is one of the protocol's own faults, right after another property's violation.
    fn has_follow_up(&self) -> bool {
        let best = self.by_rank.values().next().and_then(VecDeque::front);
        best.is_some_and(|best| best.is_promising && best.kind.kind == FaultKind::CustomFault)
    }

    pub fn is_complete(&self) -> bool {
        self.waiting == 0 && self.dropped == 0
    }
}

/// One queue for each kind, in the order of the kinds.
pub(super) struct Frontier(Vec<(Source, Queue)>);

impl Frontier {
    pub fn new(kinds: &[Source]) -> Frontier {
        let queue =
            |(kind, index): (&Source, u64)| (*kind, Queue { steps: index * HEAD_START_STEPS, ..Queue::default() });
        Frontier(kinds.iter().zip(0..).map(queue).collect())
    }

    /// Without head starts, which would use up a small budget before a rare kind had its turn.
    pub fn even(kinds: &[Source]) -> Frontier {
        Frontier(kinds.iter().map(|kind| (*kind, Queue::default())).collect())
    }

    pub fn queues(&self) -> &[(Source, Queue)] {
        &self.0
    }

    fn queue(&mut self, kind: Source) -> Option<&mut Queue> {
        self.0.iter_mut().find(|(other, _)| *other == kind).map(|(_, queue)| queue)
    }

    pub fn push(&mut self, candidate: Candidate) {
        if let Some(queue) = self.queue(candidate.kind) {
            queue.push(candidate);
        }
    }

    pub fn has_follow_up(&self) -> bool {
        self.0.iter().any(|(_, queue)| queue.has_follow_up())
    }

    /// Whether at most one candidate is waiting for this many that have been tried, and none was dropped.
    pub fn is_nearly_complete(&self, tried_per_waiting: u64) -> bool {
        let queues = || self.0.iter().map(|(_, queue)| queue);
        let waiting: u64 = queues().map(|queue| queue.waiting as u64).sum();
        queues().all(|queue| queue.dropped == 0) && waiting * tried_per_waiting <= queues().map(|it| it.tried).sum()
    }

    /// A follow-up, or else the best candidate of the kind that has used the least of the budget.
    pub fn pop(&mut self) -> Option<Candidate> {
        let waiting = self.0.iter_mut().map(|(_, queue)| queue).filter(|queue| queue.waiting > 0);
        waiting.min_by_key(|queue| (!queue.has_follow_up(), queue.steps))?.pop()
    }

    /// Records a run of this kind, and says whether its behaviour is new.
    pub fn record(&mut self, kind: Source, steps: u64, behaviour: u64) -> bool {
        self.queue(kind).is_some_and(|queue| {
            queue.steps += steps;
            queue.behaviours.insert(behaviour)
        })
    }

    /// Forgets the waiting candidates of some kinds, which need not be tried.
    pub fn clear(&mut self, is_needless: impl Fn(Source) -> bool) {
        for (_, queue) in self.0.iter_mut().filter(|(kind, _)| is_needless(*kind)) {
            *queue = Queue { tried: queue.tried, ..Queue::default() };
        }
    }

    pub fn is_empty(&self) -> bool {
        self.0.iter().all(|(_, queue)| queue.waiting == 0)
    }

    pub fn is_complete(&self) -> bool {
        self.0.iter().all(|(_, queue)| queue.is_complete())
    }
}
