//! Conversion of a counterexample into the faults and schedule of a link.

use super::{Act, CustomFaultCall, StateSpace, Transition, WorldState};
use crate::model::Model;
use crate::search::Path;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::schedule::{Schedule, Scheduled, pace};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::NodeId;
use faultline_sim::world::{Action, World};

/// One step of an untimed run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ordered {
    Action(Scheduled),
    /// A fault, anchored to a named event if possible, otherwise to an instant between its neighbouring actions (see
    /// [`Schedule::instant`]).
    Fault(Fault),
    /// The end of the run's fault with this index.
    End(usize),
}

/// Splits a run into its faults and its schedule.
pub fn apart(run: &[Ordered]) -> (Vec<Fault>, Schedule) {
    let mut faults = Vec::new();
    let mut actions = Vec::new();
    for step in run {
        match step {
            Ordered::Action(action) => actions.push(*action),
            Ordered::Fault(fault) => faults.push(fault.clone()),
            Ordered::End(_) => {}
        }
    }
    (faults, Schedule { from: None, actions: actions.into() })
}

impl StateSpace {
    /// Converts a path into named steps. None if it is not a path of this model.
    pub fn ordered(&self, path: &Path<WorldState>) -> Option<Vec<Ordered>> {
        let mut run =
            Run { state_space: self, steps: Vec::new(), actions: 0, in_gap: 0, faults: 0, lasting: Vec::new() };
        let mut state = path.initial.clone();

        for (name, next) in &path.steps {
            let mut transitions = Vec::new();
            self.actions(&state, &mut transitions);
            let is = |transition: &&Transition| self.action_name(&state, transition) == *name;
            let (act, after) = transitions.iter().filter(is).find_map(|transition| {
                let after = self.next_state(&state, transition)?;
                (after == *next).then_some((transition.act, after))
            })?;
            run.take(&self.world(&state), act);
            state = after;
        }
        Some(run.finish())
    }
}

/// A conversion in progress.
struct Run<'a> {
    state_space: &'a StateSpace,
    steps: Vec<Ordered>,
    /// The number of actions so far, and of instants used since the last.
    actions: usize,
    in_gap: u64,
    /// The number of faults so far, and those that are still active.
    faults: usize,
    lasting: Vec<ActiveFault>,
}

struct ActiveFault {
    step: usize,
    fault: usize,
    since: Instant,
    ends_with: Act,
}

impl Run<'_> {
    fn take(&mut self, world: &World, act: Act) {
        let rule = self.state_space.rule;
        match act {
            Act::Happens(action) => self.happens(world, action),
            Act::CrashesIn(action, effects) => {
                let injection_point = world.point_in_handler(action, rule, effects);
                self.happens(world, action);
                let Some(node) = world.node_of(action) else { return };
                let injection_point = injection_point.unwrap_or_else(|| InjectionPoint::At(self.now()));
                self.inject(Fault::Crash { node, injection_point });
            }
            Act::PausesIn(action, effects) => {
                let injection_point = world.point_in_handler(action, rule, effects);
                self.happens(world, action);
                let Some(node) = world.node_of(action) else { return };
                let since = self.schedule().instant(self.actions.saturating_sub(1), self.pace());
                match injection_point {
                    Some(injection_point) => {
                        self.lasts(Fault::Pause { node, injection_point, lasting: Span::ZERO }, since, Act::Wake(node))
                    }
                    None => self.pauses(node),
                }
            }
            Act::Crash(node) => self.inject_now(|injection_point| Fault::Crash { node, injection_point }),
            Act::PowerLoss { node, kept } => {
                self.inject_now(|injection_point| Fault::PowerLoss { node, injection_point, kept })
            }
            Act::Restart(node) => self.inject_now(|injection_point| Fault::Restart { node, injection_point }),
            Act::Pause(node) => self.pauses(node),
            Act::Drop(index) => {
                if let Some(message) = world.message_in_flight(index) {
                    self.inject(Fault::Drop { message });
                }
            }
            Act::Duplicate(index) => {
                if let Some(message) = world.message_in_flight(index) {
                    let after = self.pace();
                    self.inject(Fault::Duplicate { message, after });
                }
            }
            Act::Cut(number) => {
                let (groups, one_way) = self.state_space.cut(number).clone();
                let at = self.now();
                self.lasts(Fault::Partition { groups, one_way, at, lasting: None }, at, Act::Heal(number));
            }
            Act::Wake(_) | Act::Heal(_) => self.ends(act),
            Act::CustomFault(injection_point) => {
                let CustomFaultCall { node, key, arguments } =
                    self.state_space.custom_faults[usize::from(injection_point)].clone();
                self.inject_now(|injection_point| Fault::CustomFault { node, injection_point, key, arguments });
            }
        }
    }

    fn happens(&mut self, world: &World, action: Action) {
        if let Some(named) = world.name_in_order(action) {
            self.steps.push(Ordered::Action(named));
            self.actions += 1;
            self.in_gap = 0;
        }
    }

    fn inject(&mut self, fault: Fault) {
        self.steps.push(Ordered::Fault(fault));
        self.faults += 1;
    }

    fn inject_now(&mut self, fault: impl FnOnce(InjectionPoint) -> Fault) {
        let point = InjectionPoint::At(self.now());
        self.inject(fault(point));
    }

    fn pauses(&mut self, node: NodeId) {
        let at = self.now();
        self.lasts(
            Fault::Pause { node, injection_point: InjectionPoint::At(at), lasting: Span::ZERO },
            at,
            Act::Wake(node),
        );
    }

    fn lasts(&mut self, fault: Fault, since: Instant, ends_with: Act) {
        self.lasting.push(ActiveFault { step: self.steps.len(), fault: self.faults, since, ends_with });
        self.inject(fault);
    }

    /// Ends the most recent fault that this action recovers from.
    fn ends(&mut self, end: Act) {
        let Some(index) = self.lasting.iter().rposition(|lasting| lasting.ends_with == end) else { return };
        let ActiveFault { step, fault, since, .. } = self.lasting.remove(index);
        let lasted = self.now().since(since);
        self.end_after(step, lasted);
        self.steps.push(Ordered::End(fault));
    }

    fn end_after(&mut self, step: usize, lasted: Span) {
        match &mut self.steps[step] {
            Ordered::Fault(Fault::Pause { lasting, .. }) => *lasting = lasted,
            Ordered::Fault(Fault::Partition { lasting, .. }) => *lasting = Some(lasted),
            _ => {}
        }
    }

    /// A pause needs a duration, so one that is still active is extended past the end of the run.
    fn finish(mut self) -> Vec<Ordered> {
        let after = self.now() + self.pace().times(2);
        for ActiveFault { step, since, .. } in std::mem::take(&mut self.lasting) {
            if let Ordered::Fault(Fault::Pause { .. }) = self.steps[step] {
                self.end_after(step, after.since(since));
            }
        }
        self.steps
    }

    fn pace(&self) -> Span {
        pace(&self.state_space.topology)
    }

    fn schedule(&self) -> Schedule {
        Schedule { from: None, actions: [].into() }
    }

    /// A fresh instant between the last action and the next.
    fn now(&mut self) -> Instant {
        let now = self.schedule().gap(self.actions, self.pace()) + Span::micros(self.in_gap);
        self.in_gap += 1;
        now
    }
}
