//! The sessions as a model for the general checker.

use super::independence::Independence;
use super::leap::{Leap, Leaps};
use super::property::{Incident, Property};
use super::serial::Unclear;
use crate::error::Error;
use crate::run::{Design, Outcome, State, Transition, hash};
use crate::schedule::Move;
use faultline_check::model::{Model, Predicate, StateProperty};
use faultline_check::property::PropertyKind;
use std::sync::atomic::{AtomicI64, AtomicU32, Ordering::Relaxed};
use std::sync::{Arc, OnceLock};

/// The checker's properties are `properties`, followed by the absence of each of [`Incident::INSTRUCTIVE`].
pub(super) struct Sessions<'a> {
    design: &'a Design<'a>,
    properties: &'a [Property<'a>],
    moves: &'a [Move],
    independence: &'a Independence,
    leaps: Leaps<'a>,
    /// The bytes that the new states may still take until the search next counts its memory.
    bytes_left: AtomicI64,
    /// A bit for each property that some state violates. Evaluating one is costly, so it is not evaluated again.
    violated: AtomicU32,
    /// A bit for each property that could not be evaluated in some state.
    undecided: AtomicU32,
    /// The first statement that could not be modelled. It voids the search.
    pub refusal: OnceLock<Error>,
    /// The first stale read that a write may rely on.
    pub unclear: OnceLock<Arc<Unclear>>,
}

#[derive(Clone, Copy)]
pub(super) enum Action {
    Move(Move),
    Leap(Leap),
}

#[derive(Clone)]
pub(super) struct Node {
    state: State,
    /// The action that first reached it, and what happened in that action.
    reached_by: Option<Action>,
    incident: Option<Incident>,
    fingerprint: u64,
    bytes: usize,
}

impl Action {
    fn moves(self) -> impl Iterator<Item = Move> {
        match self {
            Action::Move(next) => std::iter::repeat_n(next, 1),
            Action::Leap(Leap { session, steps }) => std::iter::repeat_n(Move::Step(session), steps),
        }
    }
}

impl Node {
    /// The moves that first reached it.
    pub fn moves(&self) -> impl Iterator<Item = Move> {
        self.reached_by.into_iter().flat_map(Action::moves)
    }
}

impl PartialEq for Node {
    fn eq(&self, other: &Node) -> bool {
        self.fingerprint == other.fingerprint
    }
}

impl Eq for Node {}

impl<'a> Sessions<'a> {
    pub fn new(
        design: &'a Design,
        properties: &'a [Property],
        moves: &'a [Move],
        independence: &'a Independence,
        states_max: u32,
    ) -> Sessions<'a> {
        Sessions {
            design,
            properties,
            moves,
            independence,
            leaps: Leaps::new(design, moves, independence, states_max),
            bytes_left: i64::MAX.into(),
            violated: 0.into(),
            undecided: 0.into(),
            refusal: OnceLock::new(),
            unclear: OnceLock::new(),
        }
    }

    /// Whether searching on can change no verdict.
    pub fn is_decided(&self) -> bool {
        self.refusal.get().is_some() || self.violated.load(Relaxed).count_ones() as usize == self.properties.len()
    }

    /// Whether the property at this position has held in every state so far.
    pub fn has_held(&self, property: usize) -> bool {
        (self.violated.load(Relaxed) | self.undecided.load(Relaxed)) & (1 << property) == 0
    }

    fn node(&self, state: State, reached_by: Option<Action>, incident: Option<Incident>) -> Node {
        let with_results = self.properties.iter().any(|it| matches!(it, Property::Serializable));
        // A state that is also reachable without a deadlock must not hide one.
        let encoding = state.encoding(with_results);
        let fingerprint = hash(&encoding) ^ u64::from(incident == Some(Incident::Deadlock));
        let bytes = State::bytes_in_memory(&encoding);
        self.bytes_left.fetch_sub(bytes as i64, Relaxed);
        Node { state, reached_by, incident, fingerprint, bytes }
    }

    /// A batch of large states could take all the memory before the checker looks at it.
    pub(crate) fn allow_bytes(&self, bytes: u64) {
        self.bytes_left.store(bytes.try_into().unwrap_or(i64::MAX), Relaxed);
    }

    /// Whether it has left out states for lack of memory.
    pub fn is_out_of_memory(&self) -> bool {
        self.bytes_left.load(Relaxed) < 0
    }

    /// Whether one order of a session's next step and the others' moves is enough. An error can release locks.
    fn goes_first(&self, state: &State, session: usize) -> bool {
        let Some(command) = state.current_command(session).filter(|it| self.independence.has(session, *it)) else {
            return false;
        };
        let step = self.moves.iter().find(|it| matches!(it, Move::Statement(own) | Move::Step(own) if *own == session));
        let Some(&step) = step.filter(|step| state.allows(self.design, **step)) else { return false };
        let is_quiet = |outcome: &Outcome| matches!(outcome, Outcome::Interrupted | Outcome::Finished(Ok(_)));

        self.design.command(session, command).is_independent()
            || state.clone().apply(self.design, step).is_ok_and(|it| it.reports.iter().all(|it| is_quiet(&it.outcome)))
    }

    fn unless_refused<T>(&self, result: Result<T, Error>) -> Option<T> {
        result.map_err(|error| self.refusal.set(error)).ok()
    }

    fn is_first_violation(&self, node: &Node, position: usize) -> bool {
        let bit = 1 << position;
        if self.violated.load(Relaxed) & bit != 0 {
            return false;
        }

        let result =
            self.properties[position].holds(self.design, &node.state, node.incident == Some(Incident::Deadlock));
        let holds = self.unless_refused(result).flatten();
        if holds == Some(true)
            && self.unclear.get().is_none()
            && let Some(unclear) = self.properties[position].unclear_read(self.design, &node.state)
        {
            self.unclear.get_or_init(|| unclear.into());
        }
        match holds {
            Some(true) => return false,
            Some(false) => self.violated.fetch_or(bit, Relaxed),
            None => self.undecided.fetch_or(bit, Relaxed),
        };
        holds.is_some()
    }
}

impl Model for Sessions<'_> {
    type State = Node;
    type Action = Action;

    fn initial_states(&self) -> Vec<Node> {
        vec![self.node(State::new(self.design), None, None)]
    }

    fn actions(&self, node: &Node, actions: &mut Vec<Action>) {
        if self.is_out_of_memory() {
            return;
        }

        // Planning commutes with every other session's moves too.
        let mut sessions = 0..self.design.sessions.len();
        let only = node.state.planned_session().or_else(|| sessions.find(|it| self.goes_first(&node.state, *it)));
        if let Some(leap) = self.leaps.find(&node.state, node.fingerprint, only) {
            return actions.push(Action::Leap(leap));
        }

        let moves = self.moves.iter().copied().filter(|it| only.is_none() || it.session() == only);
        let moves = moves.filter(|it| self.independence.needs(&node.state, *it) && node.state.allows(self.design, *it));
        actions.extend(moves.map(Action::Move));
    }

    fn next_state(&self, node: &Node, action: &Action) -> Option<Node> {
        let (transition, state) = match *action {
            Action::Move(next) => {
                let mut state = node.state.clone();
                (self.unless_refused(state.apply(self.design, next))?, state)
            }
            Action::Leap(leap) => (
                Transition::default(),
                self.leaps.take(&node.state, leap).expect("a leap has been tried before it is offered"),
            ),
        };
        let incident = Incident::of(self.design, &transition, &state);
        Some(self.node(state, Some(*action), incident))
    }

    fn properties(&self) -> Vec<StateProperty<Self>> {
        let property = |bit: usize| StateProperty {
            id: "",
            kind: PropertyKind::Always,
            title: "",
            holds: Predicate::Mark(1 << bit),
        };
        (0..self.properties.len() + Incident::INSTRUCTIVE.len()).map(property).collect()
    }

    fn marks(&self, node: &Node) -> u32 {
        let violations = (0..self.properties.len()).map(|position| self.is_first_violation(node, position));
        let incidents = Incident::INSTRUCTIVE.map(|incident| node.incident == Some(incident));
        violations.chain(incidents).zip(0..).map(|(is_found, bit)| u32::from(!is_found) << bit).sum()
    }

    fn fingerprint(&self, node: &Node) -> u64 {
        node.fingerprint
    }

    fn state_bytes(&self, node: &Node) -> usize {
        node.bytes
    }

    fn action_name(&self, _: &Node, action: &Action) -> String {
        action.moves().map(|it| it.to_string()).collect()
    }
}
