//! A node of the search tree: a run that forks at each injection point.

use super::injection_points::InjectionPoints;
use crate::budget::Remaining;
use crate::cycles::{self, CycleDetector};
use crate::injection::Subjects;
use crate::watch::{Mark, Record, Tape, Watch};
use faultline_sim::driver::{Act, Driver, Next};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::fingerprint::{Hasher, hash_into};
use faultline_sim::name::Anchor;
use faultline_sim::network::NodeSet;
use faultline_sim::recorder::Status;
use faultline_sim::time::{Instant, Span, TICK};
use faultline_sim::trace::{Ending, FaultIndex, NodeId};
use std::collections::VecDeque;

/// A choice at an injection point.
#[derive(Clone, Debug)]
pub(super) enum Candidate {
    Inject(Fault),
    /// The end of an open fault. It costs no budget.
    End(FaultIndex, Instant),
}

/// A pause, partition or held message whose end is not chosen yet.
#[derive(Clone, Copy)]
struct OpenFault {
    fault: FaultIndex,
    /// A held message's normal arrival time, or the start until it is sent. After that it may arrive between any two
    /// instants: even an idle receiver's reaction can race with other nodes.
    due: Option<Instant>,
}

/// The phase of a branch's next step.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// About to look up the next action.
    Between,
    /// About to collect the faults that can precede it.
    Before,
    /// About to execute it.
    Executing,
}

/// The result of advancing a branch.
pub(super) enum Advance {
    Continued,
    /// Between two instants, where the caller may prune a visited state.
    BetweenInstants,
    Ended(Ending),
}

/// A run, with its remaining budget and untried candidates.
pub(super) struct Branch {
    pub driver: Driver,
    pub watch: Watch,
    pub left: Remaining,
    pub untried: VecDeque<Candidate>,
    /// The length of the record at the fork.
    pub mark: Mark,
    /// The depth of the visited states at the fork.
    pub depth: usize,
    pub cycles: CycleDetector,
    stage: Stage,
    next: Next,
    /// Nodes with no fault tried since their last step.
    gaps: NodeSet,
    lasting: Vec<OpenFault>,
    /// Whether the injection window has opened.
    can_inject: bool,
}

fn bit(node: NodeId) -> NodeSet {
    1 << node.0
}

/// Hashes an open fault's effect, ignoring when it began.
///
/// What it has done so far is in the state, and its end is still to be chosen.
fn hash_open_fault(fault: &Fault, hasher: &mut Hasher) {
    match fault {
        Fault::Pause { node, .. } => hash_into(&(1, node), hasher),
        Fault::Partition { groups, one_way, .. } => hash_into(&(2, groups, one_way), hasher),
        other => {
            let message = other.message().map(|name| (name.from, name.to, name.kind, name.subject));
            hash_into(&(3, message, matches!(other, Fault::Delay { .. })), hasher);
        }
    }
}

impl Branch {
    /// The base run in its initial state.
    pub fn root(driver: Driver, watch: Watch, left: Remaining) -> Branch {
        Branch {
            next: driver.next(),
            driver,
            watch,
            left,
            untried: VecDeque::new(),
            mark: Mark::default(),
            depth: 0,
            cycles: CycleDetector::default(),
            stage: Stage::Between,
            gaps: 0,
            lasting: Vec::new(),
            can_inject: false,
        }
    }

    /// Forks the run with one more candidate; `None` if the budget does not allow it.
    pub fn with(
        &mut self,
        candidate: Candidate,
        points: &InjectionPoints,
        unsettled: &[bool],
        mark: Mark,
        depth: usize,
    ) -> Option<Branch> {
        let left = match &candidate {
            Candidate::Inject(fault) => self.left.after(fault, &points.budget)?,
            Candidate::End(..) => self.left.clone(),
        };

        let mut driver = self.driver.snapshot();
        let mut lasting = self.lasting.clone();
        let mut stage = Stage::Before;
        match candidate {
            Candidate::End(fault, at) => {
                if !driver.conclude(fault, at) {
                    return None;
                }
                lasting.retain(|other| other.fault != fault);
            }
            Candidate::Inject(fault) => {
                let open_fault = |due| OpenFault { fault: driver.faults().len() as FaultIndex, due };
                match &fault {
                    Fault::Pause { .. } | Fault::Partition { .. } => lasting.push(open_fault(None)),
                    Fault::Delay { by: span, .. } | Fault::Duplicate { after: span, .. } if *span == points.forever => {
                        lasting.push(open_fault(Some(Instant::START)));
                    }
                    _ => {}
                }
                if fault.message().is_some() {
                    stage = Stage::Executing;
                }
                driver.add(fault);
            }
        }

        Some(Branch {
            next: driver.next(),
            driver,
            watch: self.watch.branch(unsettled),
            left,
            untried: VecDeque::new(),
            mark,
            depth,
            cycles: CycleDetector::default(),
            stage,
            gaps: self.gaps,
            lasting,
            can_inject: self.can_inject,
        })
    }

    /// Whether no further fault or recovery is possible.
    fn is_closed(&self) -> bool {
        self.left.in_all == 0 && self.lasting.is_empty()
    }

    /// Advances to the next injection point.
    pub fn advance(
        &mut self,
        points: &InjectionPoints,
        from: Option<Instant>,
        record: &mut Record,
        broken: &mut Vec<usize>,
    ) -> Advance {
        match self.stage {
            // Without candidates to collect, there is no need to look at a handler's effects before they are applied.
            Stage::Between if self.is_closed() && !self.driver.is_between_events() => {
                let ending = self.driver.advance(&mut Tape { record, watch: &mut self.watch, broken });
                ending.map_or(Advance::Continued, Advance::Ended)
            }
            Stage::Between => {
                self.next = self.driver.next();
                self.stage = Stage::Before;
                let now = self.driver.now();
                let first = self.driver.steps() == 0;
                if now > points.to {
                    self.left.spend();
                    self.gaps = 0;
                }

                match self.next {
                    Next::End(_) => {
                        self.enable_injection();
                        Advance::BetweenInstants
                    }
                    Next::Fault { at, .. } | Next::Act(Act { at, .. }) if at > now || first => {
                        if from.is_none_or(|from| at > from) {
                            self.enable_injection();
                        }
                        Advance::BetweenInstants
                    }
                    _ => Advance::Continued,
                }
            }
            Stage::Before => {
                if let Next::End(ending) = self.next {
                    return Advance::Ended(ending);
                }
                self.stage = Stage::Executing;
                if let Next::Act(act) = self.next {
                    self.before(act, points, record);
                }
                Advance::Continued
            }
            Stage::Executing => {
                let next = self.next;
                let running = |driver: &Driver, node| driver.world().status(node) == Status::Running;
                let ran = match next {
                    Next::Act(act) => running(&self.driver, act.node),
                    _ => true,
                };

                let mut tape = Tape { record, watch: &mut self.watch, broken };
                let ending = self.driver.advance(&mut tape);
                self.stage = Stage::Between;

                match next {
                    Next::Act(act) if act.counts && ran => self.after(act, points, record),
                    Next::Fault { fault, .. } => {
                        if let Some(node) = self.driver.faults()[usize::from(fault)].node() {
                            self.gaps |= bit(node);
                        }
                    }
                    _ => {}
                }
                self.resolve_held_messages(points);
                ending.map_or(Advance::Continued, Advance::Ended)
            }
        }
    }

    /// Enables fault injection, starting with each node's current gap.
    fn enable_injection(&mut self) {
        if !std::mem::replace(&mut self.can_inject, true) {
            self.gaps = NodeSet::MAX;
            // No fault has been tried in the states so far, so returning to one is no reason to stop.
            if self.left.in_all > 0 {
                self.cycles = CycleDetector::default();
            }
        }
    }

    /// When the next event happens, unless the run ends.
    pub(crate) fn next_instant(&self) -> Option<Instant> {
        match self.next {
            Next::Act(Act { at, .. }) | Next::Fault { at, .. } => Some(at),
            Next::End(_) => None,
        }
    }

    /// Queues the candidates between two instants.
    ///
    /// An open fault ends just after an instant, never later in the gap, so a race that needs a timer to be set in
    /// between is missed.
    pub(crate) fn between_instants(&mut self, points: &InjectionPoints, from: Option<Instant>, record: &Record) {
        if !self.can_inject || self.is_closed() {
            return;
        }

        let now = self.driver.now();
        let early = match from {
            Some(from) => now.max(from) + TICK,
            None if self.driver.steps() == 0 => now,
            None => now + TICK,
        };
        if early > self.driver.until() {
            return;
        }

        let late = self.next_instant().filter(|next| *next > early);
        for lasting in &self.lasting {
            if lasting.due.is_none_or(|due| early > due) {
                self.untried.push_back(Candidate::End(lasting.fault, early));
            }
        }

        if self.left.in_all == 0 {
            return;
        }
        let subjects = self.subjects(points, record);
        // A node's state does not change between its steps, so its faults are tried once in each gap. This misses a
        // violation that depends on when, within the gap, its peers notice the fault.
        let gaps = std::mem::take(&mut self.gaps);
        for node in (0..self.driver.nodes().len() as u8).map(NodeId).filter(|node| gaps & bit(*node) != 0) {
            let faults = points.at_node(node, InjectionPoint::At(early), &self.driver, &self.left, &subjects);
            self.untried.extend(faults.into_iter().map(Candidate::Inject));
        }

        let faults = points.between(early, late, &self.driver, &self.left);
        self.untried.extend(faults.into_iter().map(Candidate::Inject));
    }

    /// Queues the candidates just before an action.
    fn before(&mut self, act: Act, points: &InjectionPoints, record: &Record) {
        if !self.can_inject || self.left.in_all == 0 {
            return;
        }
        let Some(anchor) = act.anchor else { return };

        if self.gaps & bit(act.node) != 0 {
            self.gaps &= !bit(act.node);
            let subjects = self.subjects(points, record);
            let faults = points.at_node(act.node, InjectionPoint::Before(anchor), &self.driver, &self.left, &subjects);
            self.untried.extend(faults.into_iter().map(Candidate::Inject));
        }

        if let Anchor::Sends(message) = anchor {
            let faults = points.on_message(message, act.connected, &self.driver, &self.left);
            self.untried.extend(faults.into_iter().map(Candidate::Inject));
        }
    }

    /// Queues the candidates just after an action.
    fn after(&mut self, act: Act, points: &InjectionPoints, record: &Record) {
        let Some(anchor) = act.anchor.filter(|_| self.can_inject) else {
            self.gaps |= bit(act.node);
            return;
        };

        self.gaps &= !bit(act.node);
        if self.left.in_all > 0 {
            let subjects = self.subjects(points, record);
            let faults = points.at_node(act.node, InjectionPoint::After(anchor), &self.driver, &self.left, &subjects);
            self.untried.extend(faults.into_iter().map(Candidate::Inject));
        }
    }

    /// Records the normal arrival time of each held message that has been sent.
    fn resolve_held_messages(&mut self, points: &InjectionPoints) {
        let driver = &self.driver;
        self.lasting.retain_mut(|lasting| {
            let Some(Instant::START) = lasting.due else { return true };
            let fault = &driver.faults()[usize::from(lasting.fault)];
            let Some(due) = fault.message().and_then(|message| driver.world().due_of(&message)) else { return false };

            // The original of a duplicated message arrives on time.
            let delay = if matches!(fault, Fault::Delay { .. }) { points.forever } else { Span::ZERO };
            let normal = due.since(Instant::START) - delay;
            lasting.due = Some(Instant::START + normal);
            true
        });
    }

    fn subjects(&self, points: &InjectionPoints, record: &Record) -> Subjects {
        if self.left.has(FaultKind::CustomFault, &points.budget) { record.subjects() } else { Subjects::default() }
    }

    /// Adds to a shape what else determines the rest of this subtree. The current time is included unless
    /// `is_time_invariant`.
    pub fn state(&self, shape: u64, is_time_invariant: bool) -> u64 {
        let now = self.driver.now();
        let mut hasher = Hasher::fast();
        hasher.number(shape).number(if is_time_invariant { u64::MAX } else { now.as_micros() });
        for number in self.left.numbers() {
            hasher.number(number.into());
        }
        hasher.number(if self.left.in_all == 0 { 0 } else { self.gaps }).number(u64::from(self.can_inject));
        for lasting in &self.lasting {
            hash_open_fault(&self.driver.faults()[usize::from(lasting.fault)], &mut hasher);
            hasher.number(lasting.due.map_or(0, |due| due.since(now).as_micros()));
        }
        hasher.finish()
    }

    /// See [`cycles::shape_without_deadlines`].
    pub fn shape_without_deadlines(&self) -> u64 {
        cycles::shape_without_deadlines(
            &self.driver,
            &self.watch,
            self.lasting.iter().any(|lasting| lasting.due.is_some()),
        )
    }

    /// See [`cycles::can_repeat`]. A run that still has faults to inject must first reach the injection window.
    pub fn can_repeat(&self) -> bool {
        (self.can_inject || self.left.in_all == 0) && self.lasting.is_empty() && cycles::can_repeat(&self.driver)
    }
}
