//! The search for a linearization of one object: Wing and Gong's backtracking, with Lowe's memoised *configurations* (a
//! set of linearized operations and a state).
//!
//! Three rules prune it, and none changes the verdict:
//! - A read that the current state satisfies is linearized at once.
//! - Of interchangeable operations, only the one that responds first is tried.
//! - Indeterminate operations are tried last, and only where they help the next completed one.

mod dead_ends;
mod events;
mod pool;

use super::Effort;
use dead_ends::DeadEnds;
use events::{Entry, EventList};
use faultline_sim::fingerprint::mix;
use pool::Pool;
use std::hash::Hash;

/// The response step of an indeterminate operation.
pub const NEVER: u32 = u32::MAX;
/// Examining this many candidates costs as much of the budget as a configuration, so that the budget bounds the time.
const CANDIDATES_PER_CONFIGURATION: usize = 512;
/// How many configurations [`Indeterminate::Sparing`] explores before it turns to an indeterminate operation.
const SPARING_CONFIGURATIONS: u64 = 256;

/// A sequential object, as the search sees it.
pub trait Object {
    type State: Clone + Eq + Hash;
    /// An invocation with its response, if it has one.
    type Action;

    fn initial(&self) -> Self::State;
    /// The state after an action; none if the state rules out its response.
    fn step(&self, state: &Self::State, action: &Self::Action) -> Option<Self::State>;
    /// Whether the action never changes the state.
    fn is_read(&self, _action: &Self::Action) -> bool {
        false
    }
    /// Whether an indeterminate step may be needed, possibly with further ones, before the completed action `next`.
    ///
    /// The search skips a step that helps no enabled action, so a wrong `false` can cause a false violation.
    fn helps(&self, _before: &Self::State, _after: &Self::State, _next: &Self::Action) -> bool {
        true
    }
    /// The memory that a state owns.
    fn heap_bytes(&self, _state: &Self::State) -> usize {
        0
    }
}

/// An operation, from its invocation step to its response step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Interval {
    pub called: u32,
    pub returned: u32,
    /// An index into [`Problem::actions`]. Operations with the same action are interchangeable.
    pub action: u32,
}

/// An object and its operations.
pub struct Problem<O: Object> {
    pub object: O,
    pub actions: Vec<O::Action>,
    /// In invocation order.
    pub operations: Vec<Interval>,
}

/// How a search uses indeterminate operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Indeterminate {
    /// Each at most once, anywhere after its invocation.
    Exact,
    /// Only at a response that the search cannot pass otherwise. [`Outcome::Stuck`] then proves nothing.
    Sparing,
    /// Each any number of times, which needs a finite state space. [`Outcome::Linearized`] then proves nothing.
    Reusable,
}

/// The options of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Options {
    pub indeterminate: Indeterminate,
    /// The search ends once every operation that responds before this step is linearized.
    pub until: u32,
    /// The limit on the memory that grows with the number of configurations.
    pub bytes_max: usize,
}

impl Default for Options {
    fn default() -> Options {
        Options { indeterminate: Indeterminate::Exact, until: NEVER, bytes_max: usize::MAX }
    }
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The operations in linearization order, without indeterminate ones that are not needed.
    Linearized(Vec<u32>),
    /// The first operation, by response step, that cannot be linearized.
    Stuck(u32),
    OutOfConfigurations,
    OutOfMemory,
}

impl<O: Object> Problem<O> {
    /// Searches for a linearization.
    pub fn search(&self, options: Options, effort: &mut Effort) -> Outcome {
        let pool = Pool::of(&self.operations, options.indeterminate == Indeterminate::Reusable);
        // An exact search returns to distant configurations whenever it saves an indeterminate operation.
        let keeps_all = options.indeterminate == Indeterminate::Exact && !pool.is_empty();

        let search = Search {
            problem: self,
            options,
            events: EventList::of(&self.operations),
            pool,
            dead_ends: DeadEnds::new(keeps_all),
            trail: Vec::with_capacity(self.operations.len()),
            trail_heap_bytes: 0,
            state: self.object.initial(),
            linearized: [0; 2],
            due: 0,
            permitted: Vec::new(),
            candidates: 0,
        };
        search.run(effort)
    }
}

/// The next choice to try in a configuration.
#[derive(Clone, Copy)]
enum Cursor {
    Start,
    Completed(Entry),
    /// The index of a class in the [`Pool`].
    Indeterminate(u32),
    Exhausted,
}

/// A step from a configuration.
struct Move<S> {
    operation: u32,
    /// The state after the step; on the trail, the one before it.
    state: S,
    /// Where to continue if the step leads to a dead end.
    resume: Cursor,
}

struct Search<'a, O: Object> {
    problem: &'a Problem<O>,
    options: Options,
    events: EventList,
    pool: Pool,
    dead_ends: DeadEnds<O::State>,
    /// The steps to the current configuration.
    trail: Vec<Move<O::State>>,
    trail_heap_bytes: usize,
    state: O::State,
    /// A 128-bit Zobrist hash of the completed operations on the trail.
    ///
    /// Dead ends are matched by this hash, not by the set. A collision could prune the only linearization.
    linearized: [u64; 2],
    /// The earliest response step of an operation that is not linearized.
    due: u32,
    /// The response steps at which a sparing search may use indeterminate operations, in ascending order.
    permitted: Vec<u32>,
    /// The candidates examined since the last step.
    candidates: usize,
}

impl<'a, O: Object> Search<'a, O> {
    fn run(mut self, effort: &mut Effort) -> Outcome {
        let mut cursor = Cursor::Start;
        let mut furthest = None;
        let mut progressed_at = effort.spent;
        loop {
            let due = self.events.first_response().filter(|due| self.interval(*due).returned < self.options.until);
            let Some(due) = due else {
                return Outcome::Linearized(self.trail.iter().map(|step| step.operation).collect());
            };
            self.due = self.interval(due).returned;

            // If the search fails, it reports the latest response that it ever reached.
            let stuck = match furthest {
                Some(furthest) if self.interval(furthest).returned >= self.due => furthest,
                _ => {
                    progressed_at = effort.spent;
                    *furthest.insert(due)
                }
            };

            let step = self.next_move(cursor);
            let cost =
                usize::from(step.is_some()) + std::mem::take(&mut self.candidates) / CANDIDATES_PER_CONFIGURATION;
            if !(0..cost).all(|_| effort.spend()) {
                return Outcome::OutOfConfigurations;
            }

            let is_stalled = self.trail.is_empty() || effort.spent - progressed_at > SPARING_CONFIGURATIONS;
            cursor = match step {
                Some(step) => self.advance(step),
                None if is_stalled && self.permit(stuck) => Cursor::Start,
                None if !self.record_dead_end() => return Outcome::OutOfMemory,
                None => match self.backtrack() {
                    Some(resume) => resume,
                    None => return Outcome::Stuck(stuck),
                },
            };

            if self.dead_ends.bytes() + self.other_bytes() > self.options.bytes_max {
                return Outcome::OutOfMemory;
            }
        }
    }

    fn interval(&self, operation: u32) -> Interval {
        self.problem.operations[operation as usize]
    }

    fn action(&self, operation: u32) -> &'a O::Action {
        &self.problem.actions[self.interval(operation).action as usize]
    }

    fn next_move(&mut self, cursor: Cursor) -> Option<Move<O::State>> {
        match cursor {
            Cursor::Start => match self.satisfied_read() {
                Some(read) => self.unless_dead(read, self.state.clone(), Cursor::Exhausted),
                None => self.completed_move(self.events.first()),
            },
            Cursor::Completed(entry) => self.completed_move(entry),
            Cursor::Indeterminate(class) => self.indeterminate_move(class),
            Cursor::Exhausted => None,
        }
    }

    /// An enabled read that the current state satisfies. No alternative needs trying: moving it to the front of any
    /// linearization changes no state, and no remaining operation responded before its invocation.
    fn satisfied_read(&self) -> Option<u32> {
        let object = &self.problem.object;
        self.events.enabled().find(|operation| {
            let action = self.action(*operation);
            object.is_read(action) && object.step(&self.state, action).is_some()
        })
    }

    fn completed_move(&mut self, mut entry: Entry) -> Option<Move<O::State>> {
        while let Some(operation) = entry.invoked() {
            entry = self.events.after(entry);
            let step = self.successor(operation).filter(|_| self.responds_first(operation));
            if let Some(step) = step.and_then(|state| self.unless_dead(operation, state, Cursor::Completed(entry))) {
                return Some(step);
            }
        }
        self.indeterminate_move(0)
    }

    fn indeterminate_move(&mut self, mut class: u32) -> Option<Move<O::State>> {
        if self.options.indeterminate == Indeterminate::Sparing && self.permitted.binary_search(&self.due).is_err() {
            return None;
        }

        while let Some(operation) = self.pool.next_available(&mut class, self.due, &mut self.candidates) {
            let Some(state) = self.successor(operation).filter(|state| !self.is_cycle(state)) else { continue };
            let helps = |next| self.problem.object.helps(&self.state, &state, self.action(next));
            if !self.events.enabled().any(helps) {
                continue;
            }
            if !self.is_dead(self.linearized, &state, Some(class - 1)) {
                return Some(Move { operation, state, resume: Cursor::Indeterminate(class) });
            }
        }
        None
    }

    /// The state after an operation, unless it reaches that state without the indeterminate step just before it.
    ///
    /// Skipping it is sound: the shorter path reaches the same state with one more indeterminate operation available,
    /// and no linearization has to use that one.
    fn successor(&mut self, operation: u32) -> Option<O::State> {
        let object = &self.problem.object;
        let action = self.action(operation);
        self.candidates += 1 + object.heap_bytes(&self.state) / 16;
        let state = object.step(&self.state, action)?;
        let previous = self.indeterminate_run().next();
        previous.is_none_or(|before| object.step(before, action).as_ref() != Some(&state)).then_some(state)
    }

    /// The states since the last completed operation, latest first, without the current one.
    fn indeterminate_run(&self) -> impl Iterator<Item = &O::State> {
        let steps = self.trail.iter().rev();
        steps.take_while(|step| matches!(step.resume, Cursor::Indeterminate(_))).map(|step| &step.state)
    }

    /// Whether indeterminate steps have led back to an earlier state. A linearization stays valid without such a cycle.
    fn is_cycle(&mut self, state: &O::State) -> bool {
        self.candidates += self.indeterminate_run().count();
        *state == self.state || self.indeterminate_run().any(|earlier| earlier == state)
    }

    /// Whether no interchangeable operation that may be linearized now responds earlier.
    ///
    /// Trying only that one is sound: swapping the two in a linearization changes no state, and leaves the later
    /// deadline for the later position.
    fn responds_first(&mut self, operation: u32) -> bool {
        let own = self.interval(operation);
        let mut examined = 0;
        let mut others = self.events.enabled().map(|other| self.interval(other)).inspect(|_| examined += 1);
        let is_first = !others.any(|other| other.action == own.action && other.returned < own.returned);
        drop(others);
        self.candidates += examined;
        is_first
    }

    /// The step of a completed operation, unless it is known to lead to a dead end.
    fn unless_dead(&mut self, operation: u32, state: O::State, resume: Cursor) -> Option<Move<O::State>> {
        let is_dead = self.is_dead(toggled(self.linearized, operation), &state, None);
        (!is_dead).then_some(Move { operation, state, resume })
    }

    /// A configuration is also a dead end if it was one with more indeterminate operations still available. `taking`
    /// is the class of an operation that it uses in addition to those on the trail.
    ///
    /// Indeterminate operations are optional, so having fewer of them allows no new linearization.
    fn is_dead(&mut self, linearized: [u64; 2], state: &O::State, taking: Option<u32>) -> bool {
        self.dead_ends.any(linearized, state, |used| self.pool.has_used(used, taking, &mut self.candidates))
    }

    fn advance(&mut self, mut step: Move<O::State>) -> Cursor {
        if let Cursor::Indeterminate(next_class) = step.resume {
            self.pool.take(next_class - 1);
        } else {
            self.events.remove(step.operation);
            self.linearized = toggled(self.linearized, step.operation);
        }
        std::mem::swap(&mut self.state, &mut step.state);
        self.trail_heap_bytes += self.problem.object.heap_bytes(&step.state);
        self.trail.push(step);
        Cursor::Start
    }

    /// Undoes the last step; none if there is none.
    fn backtrack(&mut self) -> Option<Cursor> {
        let step = self.trail.pop()?;
        if let Cursor::Indeterminate(_) = step.resume {
            self.pool.put_back();
        } else {
            self.events.restore(step.operation);
            self.linearized = toggled(self.linearized, step.operation);
        }
        self.trail_heap_bytes -= self.problem.object.heap_bytes(&step.state);
        self.state = step.state;
        Some(step.resume)
    }

    /// Returns whether there was enough memory.
    fn record_dead_end(&mut self) -> bool {
        let heap_bytes = self.problem.object.heap_bytes(&self.state);
        let dead_end = dead_ends::DeadEnd { used: self.pool.used(), due: self.due, heap_bytes: heap_bytes as u32 };
        let bytes_max = self.options.bytes_max.saturating_sub(self.other_bytes());
        self.dead_ends.insert(self.linearized, self.state.clone(), dead_end, bytes_max)
    }

    /// The limited memory outside the table of dead ends.
    fn other_bytes(&self) -> usize {
        self.trail_heap_bytes + self.pool.bytes()
    }

    /// Lets a sparing search use indeterminate operations at an operation's response. Returns whether that is new.
    fn permit(&mut self, operation: u32) -> bool {
        let step = self.interval(operation).returned;
        let is_new = self.options.indeterminate == Indeterminate::Sparing && self.permitted.last() != Some(&step);
        if is_new {
            self.permitted.push(step);
            // The new moves may lead out of a recorded dead end.
            self.dead_ends.clear();
        }
        is_new
    }
}

fn toggled([low, high]: [u64; 2], operation: u32) -> [u64; 2] {
    let word = mix(operation.into());
    [low ^ word, high ^ mix(word)]
}
