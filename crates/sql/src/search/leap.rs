//! Partial-order reduction inside a long statement: a *leap* takes many of one session's steps as a single transition.
//!
//! A statement on n rows has about n steps, and another session can run before each. Mostly it makes no difference before
//! which: that session only queues for a lock, or reads its snapshot. A leap is taken if trying it shows that:
//!
//! 1. Whatever the other sessions and the server do meanwhile, the steps are quiet: they only add locks, versions and
//!    index entries ([`Database::after_quiet_steps`](faultline_database::Database::after_quiet_steps)).
//! 2. Each of those moves leads to the same state, with the same results, before the leap and after it.
//!
//! A move that met one of the additions in the middle of the leap would also meet it at the end, so it commutes with every
//! step. The steps are then a persistent set (Godefroid, 1996), which keeps every deadlock and every final state.
//! A dirty read is the exception, because it can see a value that is later replaced. It rules out a leap.

use super::BYTES_PER_STATE;
use super::independence::Independence;
use crate::run::{Design, Outcome, State, hash};
use crate::schedule::Move;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicI64, Ordering::Relaxed};
use std::sync::{Mutex, PoisonError};

/// A shorter leap saves less than it costs.
const STEPS_MIN: usize = 8;
/// The most states that the others may reach while a session stands still.
const REACHABLE_MAX: usize = 128;
/// The most steps that they may take in a row inside statements. More means a second long statement, with too many states.
const RACING_STEPS_MAX: usize = 6;
/// Copying and hashing a small state takes about as long as this many steps.
const STEPS_PER_STATE: usize = 12;
/// In states.
const CREDIT_MAX: i64 = 256;

#[derive(Clone, Copy)]
pub(super) struct Leap {
    pub session: usize,
    pub steps: usize,
}

pub(super) struct Leaps<'a> {
    design: &'a Design<'a>,
    moves: &'a [Move],
    independence: &'a Independence,
    /// Costs are counted in steps.
    state_cost: i64,
    spent: AtomicI64,
    /// A leap counts as one state, so its cost needs a limit of its own. Beyond that, the search takes single steps.
    spent_max: i64,
    ledger: Mutex<Ledger>,
}

struct Ledger {
    /// Attempts pause while they have cost more. The states that are searched or saved raise it, so that failed attempts
    /// cannot slow a search much.
    earned: i64,
    /// By fingerprint. The checker replays a path, and must then be offered the same actions.
    decisions: BTreeMap<u64, Option<Leap>>,
}

/// A state that the others can reach, with their moves from it and the fingerprints that those lead to.
struct Reachable {
    state: State,
    fingerprint: u64,
    edges: Vec<(Move, u64)>,
}

impl<'a> Leaps<'a> {
    /// They may cost as much as `states_max` states.
    pub fn new(design: &'a Design, moves: &'a [Move], independence: &'a Independence, states_max: u32) -> Leaps<'a> {
        let bytes = design.database.encoding().bytes.len();
        let state_cost = (STEPS_PER_STATE + STEPS_PER_STATE * bytes / BYTES_PER_STATE) as i64;
        let spent_max = if independence.is_reduced() { state_cost * i64::from(states_max) } else { 0 };
        let ledger = Mutex::new(Ledger { earned: CREDIT_MAX * state_cost, decisions: BTreeMap::new() });
        Leaps { design, moves, independence, state_cost, spent: 0.into(), spent_max, ledger }
    }

    /// The leap that replaces all moves from a state. `independent` is a session that is known to go first.
    pub fn find(&self, state: &State, fingerprint: u64, independent: Option<usize>) -> Option<Leap> {
        let mut sessions = state.paused_sessions();
        sessions.retain(|session| independent.is_none_or(|it| it == *session) && !self.reads_dirty(state, *session));
        if sessions.is_empty() {
            return None;
        }

        let Ledger { earned, decisions } = &mut *self.ledger.lock().unwrap_or_else(PoisonError::into_inner);
        *decisions.entry(fingerprint).or_insert_with(|| {
            let mut leap = None;
            if self.spent.load(Relaxed) < self.spent_max.min(*earned) {
                leap = sessions.into_iter().find_map(|it| self.attempt(state, it, independent.is_some()));
            }
            let gain = leap.map_or(self.state_cost / 4, |it: Leap| self.state_cost * it.steps as i64);
            *earned = (*earned + gain).min(self.spent.load(Relaxed) + CREDIT_MAX * self.state_cost);
            leap
        })
    }

    /// The state after a leap. The error is the number of its steps that are quiet.
    pub fn take(&self, state: &State, Leap { session, steps }: Leap) -> Result<State, usize> {
        let after = state.after_quiet_steps(session, steps);
        self.spent.fetch_add(self.state_cost + *after.as_ref().err().unwrap_or(&steps) as i64, Relaxed);
        after
    }

    fn attempt(&self, state: &State, session: usize, is_independent: bool) -> Option<Leap> {
        self.take(state, Leap { session, steps: STEPS_MIN }).ok()?;
        let reachable = if is_independent { Vec::new() } else { self.reachable(state, session)? };

        // Where the others have taken a lock on its way, the leap must end before that.
        let mut steps = self.take(state, Leap { session, steps: usize::MAX }).err()?;
        while steps >= STEPS_MIN {
            match self.commutes(&reachable, Leap { session, steps }) {
                Ok(commutes) => return commutes.then_some(Leap { session, steps }),
                Err(fewer) => steps = fewer,
            }
        }
        None
    }

    /// All that the others can do while a session stands still. `None` if that is too much, or rules out a leap.
    fn reachable(&self, start: &State, session: usize) -> Option<Vec<Reachable>> {
        let mut seen = BTreeSet::from([fingerprint(start)]);
        let mut pending = vec![(start.clone(), fingerprint(start), 0)];
        let mut reachable = Vec::new();
        while let Some((state, own, racing_steps)) = pending.pop() {
            let mut edges = Vec::new();
            for next in self.other_moves(&state, session) {
                let (after, is_interrupted) = self.after(&state, next)?;
                let racing_steps = if is_interrupted { racing_steps + 1 } else { 0 };
                if racing_steps > RACING_STEPS_MAX || seen.len() > REACHABLE_MAX {
                    return None;
                }

                let target = fingerprint(&after);
                edges.push((next, target));
                if next != Move::Disconnect(session) && seen.insert(target) {
                    after.paused_sessions().contains(&session).then_some(())?;
                    pending.push((after, target, racing_steps));
                }
            }
            reachable.push(Reachable { state, fingerprint: own, edges });
        }
        Some(reachable)
    }

    /// Whether each move has the same effect before a leap and after it. The error is the number of steps that are quiet.
    fn commutes(&self, reachable: &[Reachable], Leap { session, steps }: Leap) -> Result<bool, usize> {
        // Nothing else can happen, and the steps have been counted in this state.
        if reachable.iter().all(|it| it.edges.is_empty()) {
            return Ok(true);
        }

        // By the state that a move leads to without the leap: the one that it must lead to with it.
        let mut images = BTreeMap::new();
        let mut agrees = |before: u64, after: &State| {
            let image = fingerprint(after);
            *images.entry(before).or_insert(image) == image
        };
        let mut commutes = true;
        for Reachable { state, fingerprint: own, edges } in reachable {
            let leapt = self.take(state, Leap { session, steps })?;
            commutes = commutes
                && agrees(*own, &leapt)
                && self.other_moves(&leapt, session).into_iter().eq(edges.iter().map(|(next, _)| *next))
                && edges.iter().all(|&(next, target)| match self.after(&leapt, next) {
                    // A rollback must leave no trace of the leap.
                    Some((after, _)) if next == Move::Disconnect(session) => fingerprint(&after) == target,
                    Some((after, _)) => agrees(target, &after),
                    None => false,
                });
        }
        Ok(commutes)
    }

    fn other_moves(&self, state: &State, session: usize) -> Vec<Move> {
        let planned = state.planned_session();
        let others = self.moves.iter().copied().filter(|it| *it != Move::Step(session));
        let others = others.filter(|it| planned.is_none() || it.session() == planned);
        others.filter(|it| self.independence.needs(state, *it) && state.allows(self.design, *it)).collect()
    }

    /// The state after a move, and whether that has left a statement paused. `None` if the move rules out a leap.
    fn after(&self, state: &State, next: Move) -> Option<(State, bool)> {
        if next.session().is_some_and(|session| self.reads_dirty(state, session)) {
            return None;
        }

        self.spent.fetch_add(self.state_cost, Relaxed);
        let mut after = state.clone();
        let transition = after.apply(self.design, next).ok()?;
        let is_interrupted = transition.reports.iter().any(|it| it.outcome == Outcome::Interrupted);
        transition.effects.deadlock.is_none().then_some((after, is_interrupted))
    }

    fn reads_dirty(&self, state: &State, session: usize) -> bool {
        state.current_command(session).is_some_and(|command| self.independence.may_read_dirty(session, command))
    }
}

fn fingerprint(state: &State) -> u64 {
    hash(&state.encoding(true))
}
