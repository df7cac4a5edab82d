//! Counterexample shrinking by local search. Removing steps is not enough: a shorter run often needs other roles or
//! another order. A random mutation is kept if the property is still violated and the run is no longer, and
//! occasionally even if it is longer, to escape a local minimum.

use super::change;
use super::context::{Context, Draws};
use super::step::Step;
use super::walk::Walk;
use super::walker::walk_on;
use faultline_check::Property;

/// The event budget for shrinking one counterexample.
const EVENTS_MAX: u64 = 350_000;
/// Shrinking stops after this many events, times the squared length, without improvement.
const STALL_EVENTS: u64 = 1_500;
/// How much heavier than the best run the current one may be: three steps.
const SLACK: u32 = 12;

pub(super) struct Shrinker {
    pub property: &'static Property,
    draws: Draws,
    /// The current run and its weight.
    steps: Vec<Step>,
    weight: u32,
    /// The shortest so far.
    pub best: Walk,
    /// The total number of events so far, and that total at the last improvement.
    pub events: u64,
    improved_at: u64,
}

/// Steps excluded from the length still have a small weight, so that they do not accumulate.
fn weight(walk: &Walk) -> u32 {
    3 * walk.length + walk.steps.len() as u32
}

impl Shrinker {
    /// Deterministic, given the random values.
    pub fn new(walk: Walk, property: &'static Property, draws: Draws, context: &Context) -> Shrinker {
        let steps = walk.steps.clone();
        let weight = weight(&walk);
        let mut shrinker = Shrinker { property, draws, steps, weight, best: walk, events: 0, improved_at: 0 };
        shrinker.trim(context);
        shrinker
    }

    fn is_done(&self) -> bool {
        self.events >= EVENTS_MAX || self.events - self.improved_at >= STALL_EVENTS * u64::from(self.best.length).pow(2)
    }

    /// Tries one mutation. Returns whether shrinking is done.
    pub fn advance(&mut self, context: &Context) -> bool {
        let mut walk = context.start(&[self.property]);
        if self.draws.chance("walks anew", 30) {
            self.restart_walk(walk, context);
        } else {
            change::replay_mutated(&mut walk, &self.steps, context, &mut self.draws);
            let weight_max = if self.draws.chance("may grow", 10) { self.weight_max() } else { self.weight };
            self.consider(walk, weight_max);
        }

        let is_done = self.is_done();
        if is_done {
            self.finish(context);
        }
        is_done
    }

    fn weight_max(&self) -> u32 {
        weight(&self.best) + SLACK
    }

    /// Keeps a random prefix, possibly empty, and continues at random.
    fn restart_walk(&mut self, mut walk: Walk, context: &Context) {
        if !self.draws.chance("from the start", 15) {
            walk.follow(&self.steps[..self.draws.place("kept", self.steps.len().max(1))]);
        }
        let walk = walk_on(walk, context, self.draws.branch(), 2 * self.best.length);
        self.events += walk.events();

        if walk.has_violation() {
            let steps_before = std::mem::take(&mut self.steps);
            let weight_before = self.weight;
            self.weight = weight(&walk);
            self.steps = walk.steps;
            self.trim(context);
            if self.weight > self.weight_max() {
                self.steps = steps_before;
                self.weight = weight_before;
            }
        }
    }

    /// Removes unneeded responses from the shortest run, and minimises its arguments.
    fn finish(&mut self, context: &Context) {
        self.steps = self.best.steps.clone();
        self.weight = weight(&self.best);
        self.trim(context);
        for index in 0..self.steps.len() {
            self.try_with(context, |steps| change::drop_response(steps, index));
            while self.try_with(context, |steps| change::lower_argument(steps, index, context)) {}
        }
    }

    /// Removes whole RPC rounds, then single steps, and merges responses into requests, until nothing improves.
    fn trim(&mut self, context: &Context) {
        let mut exchanges: Vec<u32> = self.steps.iter().map(|step| step.exchange).collect();
        exchanges.dedup();
        for exchange in exchanges.into_iter().rev() {
            self.try_with(context, |steps| steps.retain(|step| step.exchange != exchange));
        }

        loop {
            let before = self.weight;
            for number in self.steps.iter().rev().map(|step| step.number).collect::<Vec<_>>() {
                self.try_with(context, |steps| steps.retain(|step| step.number != number));
            }
            for index in (0..self.steps.len()).rev() {
                self.try_with(context, |steps| change::merge_response(steps, index));
            }
            if self.weight == before {
                return;
            }
        }
    }

    /// Returns whether the change is kept.
    fn try_with(&mut self, context: &Context, change: impl FnOnce(&mut Vec<Step>)) -> bool {
        let mut steps = self.steps.clone();
        change(&mut steps);
        if steps == self.steps {
            return false;
        }
        let mut walk = context.start(&[self.property]);
        walk.follow(&steps);
        self.consider(walk, self.weight)
    }

    fn consider(&mut self, walk: Walk, weight_max: u32) -> bool {
        self.events += walk.events();
        if !walk.has_violation() || weight(&walk) > weight_max {
            return false;
        }

        self.steps = walk.steps.clone();
        self.weight = weight(&walk);
        if walk.length < self.best.length {
            self.improved_at = self.events;
        }
        if (walk.length, walk.events()) <= (self.best.length, self.best.events()) {
            self.best = walk;
        }
        true
    }
}
