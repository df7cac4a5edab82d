//! The visited states.
//!
//! A run is redundant if an earlier one reached its state no later in virtual time: that one had at least as much of the
//! injection window and of the horizon left. Every violation that the redundant run could reach has then been reached
//! before, so pruning it changes neither a verdict nor which counterexample comes first.
//!
//! Most timers are cancelled before they fire. If that happens in every run from a state, the timer is *inactive* there:
//! any deadline after its last cancellation leads to the same runs. So a fully searched state also subsumes those that
//! differ from it only in such deadlines. Like inactive-clock reduction for timed automata, but learned while backtracking.
//!
//! Besides the state of the world, two runs must have the same pending faults. They must also be at the same instant if
//! anything compares clock readings, a clock drifts, a liveness property is pending, or the injection window has not
//! begun.

use faultline_check::IdMap;
use faultline_sim::driver::Driver;
use faultline_sim::fingerprint::mix;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::LocalIndex;
use std::collections::hash_map::Entry;

/// Estimated sizes of a slot of each table, in bytes.
const EXACT_BYTES: usize = 20;
const INACTIVE_BYTES: usize = 72;
const SUMMARY_BYTES: usize = 28;

/// A bit set of positions among a state's timers. Further timers count as active.
type TimerSet = u64;

/// The hashes of a state between two instants.
///
/// States are compared by these alone, so a collision of two 64-bit hashes would prune a run wrongly.
pub(super) struct StateKey {
    pub exact: u64,
    /// Without the timers' deadlines; `None` if the search from here depends on them even if they never fire.
    pub without_deadlines: Option<u64>,
}

#[derive(Default)]
pub(super) struct Visited {
    /// The earliest instant at which each state was reached.
    exact: IdMap<u64, Instant>,
    /// By state without deadlines, each set of timers that has been found inactive.
    inactive: IdMap<u64, Vec<TimerSet>>,
    /// By [`summary_key`].
    summaries: IdMap<u64, Summary>,
    lifetimes: Vec<Span>,
    /// The states of the current run, whose subtrees are still being searched, and all their timers.
    path: Vec<OpenState>,
    timers: Vec<Timer>,
}

/// A fully searched state with inactive timers.
struct Summary {
    at: Instant,
    /// Where [`Visited::lifetimes`] lists how long each of its timers stayed set.
    first_lifetime: usize,
}

struct OpenState {
    key: u64,
    at: Instant,
    first_timer: usize,
}

struct Timer {
    id: LocalIndex,
    due: Instant,
    /// The latest instant that a run has reached with this timer still set.
    set_until: Instant,
}

impl Visited {
    /// Records a visit; `next` is when the run's next event happens. Returns false if the run is redundant.
    pub fn insert(&mut self, state: &StateKey, driver: &Driver, next: Instant) -> bool {
        let at = driver.now();
        let Some(key) = state.without_deadlines else {
            self.keep_deadlines(driver);
            return self.insert_exact(state.exact, at);
        };

        let first_timer = self.push_active_timers(driver);
        let open = OpenState { key, at, first_timer };
        if self.subsumes(&open) || !self.insert_exact(state.exact, at) {
            self.pop_timers(first_timer);
            return false;
        }

        self.timers[first_timer..].iter_mut().for_each(|timer| timer.set_until = next);
        self.path.push(open);
        true
    }

    /// Counts the run's current timers as active, because not all of its continuations are seen to their end.
    pub(crate) fn keep_deadlines(&mut self, driver: &Driver) {
        if !self.path.is_empty() {
            let first = self.push_active_timers(driver);
            self.pop_timers(first);
        }
    }

    /// A position in the current run to [backtrack](Visited::backtrack) to.
    pub fn depth(&self) -> usize {
        self.path.len()
    }

    /// Marks the states beyond a depth as fully searched.
    pub fn backtrack(&mut self, depth: usize) {
        while self.path.len() > depth
            && let Some(state) = self.path.pop()
        {
            self.summarise(&state);
            self.pop_timers(state.first_timer);
        }
    }

    fn insert_exact(&mut self, state: u64, at: Instant) -> bool {
        match self.exact.entry(state) {
            Entry::Occupied(earliest) if *earliest.get() <= at => false,
            entry => {
                entry.insert_entry(at);
                true
            }
        }
    }

    /// Whether a summary covers the state. If so, its timers get that summary's lifetimes.
    ///
    /// The active timers must have the same deadlines, and each inactive one must still be due after its last
    /// cancellation. No other timer can then fire, so the runs are the same.
    fn subsumes(&mut self, state: &OpenState) -> bool {
        let timers = &mut self.timers[state.first_timer..];
        let covering = self.inactive.get(&state.key).into_iter().flatten().find_map(|inactive| {
            let summary = self.summaries.get(&summary_key(state, timers, *inactive))?;
            let lifetimes = &self.lifetimes[summary.first_lifetime..];
            let outlasting = set_of(timers.iter().zip(lifetimes).map(|(timer, span)| state.at + *span < timer.due));
            (summary.at <= state.at && outlasting == *inactive).then_some(lifetimes)
        });
        let Some(lifetimes) = covering else { return false };
        timers.iter_mut().zip(lifetimes).for_each(|(timer, span)| timer.set_until = state.at + *span);
        true
    }

    fn summarise(&mut self, state: &OpenState) {
        let timers = &self.timers[state.first_timer..];
        let inactive = set_of(timers.iter().map(|timer| timer.set_until < timer.due));
        if inactive == 0 {
            return;
        }

        let known = self.inactive.entry(state.key).or_default();
        if !known.contains(&inactive) {
            known.push(inactive);
        }
        let summary = Summary { at: state.at, first_lifetime: self.lifetimes.len() };
        self.summaries.insert(summary_key(state, timers, inactive), summary);
        self.lifetimes.extend(timers.iter().map(|timer| timer.set_until.since(state.at)));
    }

    /// Returns the position of the first.
    fn push_active_timers(&mut self, driver: &Driver) -> usize {
        let first = self.timers.len();
        self.timers.extend(driver.timers().map(|(id, due)| Timer { id, due, set_until: due }));
        first
    }

    /// Removes the last state's timers, and passes their lifetimes on to the state before it.
    fn pop_timers(&mut self, first: usize) {
        let (earlier, own) = self.timers.split_at_mut(first);
        let parent = self.path.last().map_or(first, |parent| parent.first_timer);
        // A timer that stays set keeps its place among the others.
        let mut rest = &own[..];
        for timer in &mut earlier[parent..] {
            if let Some(same) = rest.iter().position(|other| other.id == timer.id) {
                timer.set_until = timer.set_until.max(rest[same].set_until);
                rest = &rest[same + 1..];
            }
        }
        self.timers.truncate(first);
    }

    pub fn len(&self) -> u64 {
        self.exact.len() as u64
    }

    pub fn bytes(&self) -> u64 {
        let tables = self.exact.capacity() * EXACT_BYTES
            + self.inactive.capacity() * INACTIVE_BYTES
            + self.summaries.capacity() * SUMMARY_BYTES;
        (tables + size_of_val(&*self.lifetimes) + size_of_val(&*self.path) + size_of_val(&*self.timers)) as u64
    }
}

fn set_of(members: impl Iterator<Item = bool>) -> TimerSet {
    members.zip(0..TimerSet::BITS).map(|(is_member, position)| TimerSet::from(is_member) << position).sum()
}

/// Hashes a state with the deadlines of its active timers only.
fn summary_key(state: &OpenState, timers: &[Timer], inactive: TimerSet) -> u64 {
    let active = timers.iter().zip(0..).filter(|(_, position)| inactive.unbounded_shr(*position) & 1 == 0);
    active.fold(mix(state.key ^ inactive), |hash, (timer, _)| mix(hash ^ timer.due.since(state.at).as_micros()))
}
