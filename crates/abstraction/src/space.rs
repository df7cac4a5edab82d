//! The states of all nodes together, their successors, and the invariants that hold in them.

use crate::bounds::Resource;
use crate::design::{Design, Reduction};
use crate::local::{Input, LocalId, Locals, STEPS_PER_WORK};
use crate::message::MessageId;
use crate::moves::Move;
use crate::obstacle::Obstacle;
use crate::site::{Contents, Effect, SiteId, Sites};
use crate::subsumption::Covers;
use crate::table::{Encoding, Table};
use faultline_lang::{PropertyKind, limits};
use faultline_program::choices::Uncovered;
use faultline_program::transport::has_connection;
use faultline_sim::fingerprint::mix;
use smallvec::smallvec;

/// Evaluating an invariant costs about as much as this many memoised transitions, apart from its steps.
const EVALUATION_WORK: u64 = 10;
/// The most urgent moves in a row. A task can retry forever without ever waiting for another.
const URGENT_MAX: usize = 32;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct State {
    pub sites: [SiteId; limits::NODES],
    /// These are counted only while the workload is limited.
    pub crashes: u8,
    pub actions: u8,
}

/// One input on a path.
#[derive(Clone, Copy)]
pub struct Step {
    pub node: u8,
    pub input: Input,
    /// The datagram that it adds, if it does nothing else.
    pub answer: Option<MessageId>,
}

/// A state as the invariants see it.
pub struct View {
    pub locals: Vec<LocalId>,
    /// One bit for each violated property of the program, followed by that of `no-errors`.
    pub violated: u32,
}

pub struct Space {
    pub sites: Sites,
    pub covers: Covers,
    pub views: Table<View>,
    /// The bounds that have cut off a run.
    pub exceeded: Vec<Resource>,
    /// Kept only while a path is followed.
    log: Option<Vec<Step>>,
}

impl State {
    pub fn fingerprint(&self) -> u64 {
        let counters = mix(u64::from_le_bytes([self.crashes, self.actions, 0, 0, 0, 0, 0, 1]));
        let pairs = self.sites.as_chunks().0.iter().map(|[one, other]| u64::from(*one) << 32 | u64::from(*other));
        // No two nodes share a site, so only unused pairs are zero, or that of a single node.
        pairs.take_while(|pair| *pair != 0).fold(counters, |hash, pair| mix(hash ^ pair))
    }
}

impl Space {
    pub fn new(design: Design) -> Space {
        Space {
            sites: Sites::new(Locals::new(design)),
            covers: Covers::default(),
            views: Table::default(),
            exceeded: Vec::new(),
            log: None,
        }
    }

    pub fn design(&self) -> &Design {
        &self.sites.locals.design
    }

    /// Starts a pass.
    pub fn reset(&mut self, work_max: u64) {
        self.sites.locals.work_max = work_max;
        self.exceeded.clear();
        self.covers.reset(&self.sites);
    }

    /// Ends a pass, so that its paths can be followed again.
    pub fn finish(&mut self) {
        self.sites.locals.work_max = u64::MAX;
        self.covers.is_active = false;
    }

    pub fn initial(&mut self) -> State {
        let mut state = State::default();
        for node in self.design().nodes() {
            let local = self.sites.locals.initial(node);
            state.sites[usize::from(node)] = self.sites.intern(Contents::of(local));
        }

        for node in self.design().nodes() {
            let site = state.sites[usize::from(node)];
            let local = self.sites.table[site].contents.local;
            if self.sites.starts_at_once(local, local) {
                let start = self.sites.perform(site, smallvec![Input::Start]);
                state = self.apply(&state, node, &start);
            }
        }
        state
    }

    /// Each comes with the fingerprint of a state that covers it, which may be itself.
    ///
    /// A state that exceeds a bound is left out, unless it violates one of the `open` properties and so ends the search.
    pub fn successors(&mut self, state: &State, open: u32, successors: &mut Vec<(State, u64)>) {
        if self.covers.is_superseded(state) {
            return;
        }

        for node in self.design().nodes() {
            for next in self.sites.moves(state.sites[usize::from(node)]).iter() {
                let successor = self.apply(state, node, next);
                if successor.sites == state.sites {
                    continue;
                }

                if self.is_within_bounds(&successor) {
                    successors.push((successor, self.covers.representative(&mut self.sites, &successor)));
                } else if self.violated(&successor) & open != 0 {
                    successors.push((successor, successor.fingerprint()));
                }
            }
        }
    }

    /// The inputs that lead through these states, after the initial one.
    pub fn steps(&mut self, path: &[State]) -> Option<Vec<Step>> {
        self.log = Some(Vec::new());
        let mut state = self.initial();
        let mut steps = self.log.take()?;

        for target in path {
            steps.extend(self.design().nodes().find_map(|node| {
                self.sites.moves(state.sites[usize::from(node)]).iter().find_map(|next| {
                    self.log = Some(Vec::new());
                    let reached = self.apply(&state, node, next);
                    self.log.take().filter(|_| reached == *target)
                })
            })?);
            state = *target;
        }
        Some(steps)
    }

    pub fn violated(&mut self, state: &State) -> u32 {
        let views = || state.sites[..self.design().roles.len()].iter().map(|site| self.sites.table[*site].view);
        let encoding = Encoding::of_ids(views());
        if let Some(known) = self.views.find(&encoding) {
            return self.views[known].violated;
        }

        let locals: Vec<LocalId> = views().collect();
        let violated = self.evaluate(&locals);
        self.views.add(encoding, View { locals, violated });
        violated
    }

    fn evaluate(&mut self, locals: &[LocalId]) -> u32 {
        let Locals { design, states, work, obstacle, .. } = &mut self.sites.locals;
        let properties = &design.system.module.properties;
        let snapshot = |node: u8| states[locals[usize::from(node)]].snapshot();

        let has_error = locals.iter().any(|local| states[*local].process.error().is_some());
        let mut violated = u32::from(has_error) << properties.len();
        for index in (0..properties.len()).filter(|index| properties[*index].kind == PropertyKind::Always) {
            let mut steps_left = limits::STEPS;
            match design.system.evaluate_untimed(index, &snapshot, &mut steps_left) {
                Ok(used_time) => *obstacle = obstacle.or(used_time.map(|used| Obstacle::Clock(used.line))),
                Err(failure) if failure.is_limit => *obstacle = obstacle.or(Some(Obstacle::Size)),
                Err(_) => violated |= 1 << index,
            }
            if design.system.needs_fresh_ids() {
                *obstacle = obstacle.or(Some(Obstacle::Reduction(Reduction::Ids)));
            }
            *obstacle = obstacle.or(Uncovered::of(&design.system, &[]).map(Obstacle::Choice));
            *work += EVALUATION_WORK + u64::from((limits::STEPS - steps_left) / STEPS_PER_WORK);
        }
        violated
    }

    fn apply(&mut self, state: &State, node: u8, next: &Move) -> State {
        let mut state = *state;
        let mut changed = self.take(&mut state, node, next);
        if self.design().uses(Reduction::Rollbacks) || self.design().uses(Reduction::Continuations) {
            changed = self.take_urgent(&mut state, changed);
        }
        if self.design().uses(Reduction::Ids) {
            changed |= self.release_ids(&mut state);
        }

        self.answer(&mut state, changed);
        state
    }

    /// Returns the nodes whose sites have changed, as bits.
    fn take(&mut self, state: &mut State, node: u8, next: &Move) -> u16 {
        state.sites[usize::from(node)] = next.site;
        self.sites.locals.spend(1);
        if let Some(log) = &mut self.log {
            log.extend(next.inputs.iter().map(|input| Step { node, input: *input, answer: None }));
        }
        if self.design().bounds.limits_workload {
            state.crashes += u8::from(next.is_crash());
            state.actions += u8::from(next.is_action());
        }

        // The old calls end everywhere before a new one takes over a number.
        let mut changed: u16 = 1 << node;
        for other in self.design().nodes().filter(|other| *other != node) {
            if next.is_crash() && has_connection(&self.design().system, node, other) {
                changed |= self.affect(state, other, Effect::Reset(node));
            }
            if next.ended.numbers != 0 && self.sites.table[state.sites[usize::from(other)]].callers >> node & 1 == 1 {
                changed |= self.affect(state, other, Effect::Abandon(next.ended));
            }
        }
        for message in &next.sends {
            changed |= self.send(state, *message);
        }
        changed
    }

    /// Likewise, with those that had changed before.
    fn take_urgent(&mut self, state: &mut State, mut changed: u16) -> u16 {
        let mut unchecked = changed;
        let mut taken = 0;
        while unchecked != 0 && taken < URGENT_MAX && self.sites.locals.obstacle.is_none() {
            let node = unchecked.trailing_zeros() as u8;
            unchecked &= unchecked - 1;

            if let Some(next) = self.sites.urgent(state.sites[usize::from(node)]) {
                unchecked |= self.take(state, node, &next);
                changed |= unchecked;
                taken += 1;
            }
        }
        changed
    }

    /// Lets each node reuse the IDs that no state and no message has any more. Returns the nodes that had some, as bits.
    fn release_ids(&mut self, state: &mut State) -> u16 {
        let mut ids = 0;
        for node in self.design().nodes() {
            ids |= self.sites.table[state.sites[usize::from(node)]].ids;
        }

        let mut changed = 0;
        for (node, stored) in self.design().nodes().zip(ids.to_le_bytes()) {
            while let gone @ 1.. = self.sites.table[state.sites[usize::from(node)]].sought_ids & !ids
                && self.sites.locals.obstacle.is_none()
            {
                changed |= self.affect(state, node, Effect::Forget(gone.trailing_zeros() as u8));
            }

            let local = self.sites.table[state.sites[usize::from(node)]].contents.local;
            let held = self.sites.locals.states[local].process.held_ids();
            if held & !stored == 0 {
                continue;
            }

            changed |= self.affect(state, node, Effect::Hold(held & stored));
            if let Some(log) = &mut self.log {
                log.push(Step { node, input: Input::Hold(held & stored), answer: None });
            }
        }
        changed
    }

    /// Sends the answers of the sites that have changed, until there are no new ones.
    fn answer(&mut self, state: &mut State, mut changed: u16) {
        while changed != 0 && self.sites.locals.obstacle.is_none() {
            let node = changed.trailing_zeros() as u8;
            changed &= changed - 1;

            for &(input, message) in self.sites.answers(state.sites[usize::from(node)]).iter() {
                let receiver = self.send(state, message);
                changed |= receiver;
                if let Some(log) = self.log.as_mut().filter(|_| receiver != 0) {
                    log.push(Step { node, input, answer: Some(message) });
                }
            }
        }
    }

    fn send(&mut self, state: &mut State, message: MessageId) -> u16 {
        self.affect(state, self.sites.locals.messages[message].to, Effect::Send(message))
    }

    /// Returns the node's bit if its site changes.
    fn affect(&mut self, state: &mut State, node: u8, effect: Effect) -> u16 {
        let site = &mut state.sites[usize::from(node)];
        let before = std::mem::replace(site, self.sites.affect(*site, effect));
        u16::from(before != *site) << node
    }

    fn is_within_bounds(&mut self, state: &State) -> bool {
        let bounds = &self.design().bounds;
        let sites = || state.sites[..self.design().roles.len()].iter().map(|site| &self.sites.table[*site]);
        let totals = [
            (Resource::UniqueIds, sites().map(|site| site.unique_ids).sum()),
            (Resource::Crashes, state.crashes.into()),
            (Resource::Actions, state.actions.into()),
        ];
        let totals = totals.into_iter().filter(|(_, amount)| *amount > bounds.margin);
        let totals = totals.map(|(resource, amount)| (bounds.margin_for(resource, amount), resource));

        let excess = sites().filter_map(|site| site.excess).chain(totals).find(|(margin, _)| *margin > bounds.margin);
        let is_allowed = bounds.allow_retrying(sites().fold(0, |nodes, site| nodes | site.retrying));
        let duplicates = sites().filter(|_| !bounds.allows_duplicates).find_map(|site| site.duplicates);
        let resource = match duplicates.or(excess.map(|(_, resource)| resource)) {
            Some(resource) => resource,
            None if is_allowed => return true,
            None => Resource::RetryingNodes,
        };

        if !self.exceeded.contains(&resource) {
            self.exceeded.push(resource);
        }
        false
    }
}
