//! The faults and recoveries that a state allows, and what they cost.

use super::Act;
use super::budget::Target;
use super::memo::Expansion;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::recorder::Status;
use faultline_sim::trace::{FaultIndex, NodeId};
use faultline_sim::world::Action;

fn partition(is_one_way: bool) -> FaultKind {
    if is_one_way { FaultKind::OneWayPartition } else { FaultKind::Partition }
}

impl Expansion<'_> {
    /// Appends the enabled faults and recoveries.
    pub fn faults(&mut self, choices: &[Action], actions: &mut Vec<Act>) {
        let space = self.state_space;
        let kinds = space.store.budget(self.row.budget).kinds(&space.budget);
        let has = |allowed: FaultKind| kinds >> allowed as u8 & 1 == 1;

        // Only crashes and pauses interrupt a handler, and only in an ordinary step. The search misses a power loss
        // between two effects, and any fault between the effects of a custom fault or of a resumed handler.
        let crash = has(FaultKind::Crash);
        let pause = has(FaultKind::Pause);
        if crash || pause {
            for action in choices.iter().copied() {
                let effects = self.effects(action);
                actions.extend((0..effects).filter(|_| crash).map(|effects| Act::CrashesIn(action, effects)));
                actions.extend((0..effects).filter(|_| pause).map(|effects| Act::PausesIn(action, effects)));
            }
        }

        // A restart advances time, after which another node would take its first start for a restart too.
        let is_starting = choices.iter().any(|action| matches!(action, Action::Start(_)));
        let can_restart = !is_starting && (has(FaultKind::Restart) || space.budget.has_free_restarts());

        let world = &self.outline;
        for node in (0..space.topology.nodes.len() as u8).map(NodeId) {
            match world.status(node) {
                Status::Down => {
                    actions.extend(can_restart.then_some(Act::Restart(node)));
                    continue;
                }
                Status::Paused => actions.push(Act::Wake(node)),
                Status::Running => actions.extend(pause.then_some(Act::Pause(node))),
            }
            actions.extend(crash.then_some(Act::Crash(node)));
            if has(FaultKind::PowerLoss) {
                actions.extend((0..=world.unsynced(node) as u32).map(|kept| Act::PowerLoss { node, kept }));
            }
        }

        let drop = has(FaultKind::Drop);
        let duplicate = has(FaultKind::Duplicate);
        if drop || duplicate {
            for (message, copies) in world.datagrams() {
                actions.extend(drop.then_some(Act::Drop(message)));
                actions.extend((duplicate && copies == 1).then_some(Act::Duplicate(message)));
            }
        }

        actions.extend(world.cuts().map(Act::Heal));
        if has(FaultKind::Partition) || has(FaultKind::OneWayPartition) {
            let is_new = |number: FaultIndex| world.cuts().all(|active| active != number);
            for (number, (_, is_one_way)) in (1..).zip(&space.cuts) {
                actions.extend((has(partition(*is_one_way)) && is_new(number)).then_some(Act::Cut(number)));
            }
        }

        if has(FaultKind::CustomFault) {
            actions.extend((0..space.custom_faults.len() as u16).map(Act::CustomFault));
        }
    }

    /// The ID of the budget after an action; none if the budget does not allow it.
    pub(crate) fn budget_after(&self, act: Act) -> Option<u32> {
        let space = self.state_space;
        let (allowed, key) = match act {
            Act::Happens(_) | Act::Wake(_) | Act::Heal(_) => return Some(self.row.budget),
            Act::Restart(_) if space.budget.has_free_restarts() => return Some(self.row.budget),
            Act::CrashesIn(..) | Act::Crash(_) => (FaultKind::Crash, ""),
            Act::PausesIn(..) | Act::Pause(_) => (FaultKind::Pause, ""),
            Act::PowerLoss { .. } => (FaultKind::PowerLoss, ""),
            Act::Restart(_) => (FaultKind::Restart, ""),
            Act::Drop(_) => (FaultKind::Drop, ""),
            Act::Duplicate(_) => (FaultKind::Duplicate, ""),
            Act::Cut(number) => (partition(space.cut(number).1), ""),
            Act::CustomFault(index) => (FaultKind::CustomFault, space.custom_faults[usize::from(index)].key),
        };

        let target = match act {
            Act::Drop(index) | Act::Duplicate(index) => {
                self.outline.message(index).map(|name| Target::Message(name.from, name.to))?
            }
            Act::Cut(number) => Target::Sides(&space.cut(number).0),
            _ => Target::Node(space.actor(&self.outline, act)?),
        };
        Some(space.store.budget_id(space.store.budget(self.row.budget).after(allowed, key, target, &space.budget)?))
    }
}
