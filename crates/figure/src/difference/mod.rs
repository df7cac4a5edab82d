//! What distinguishes two runs. [`outcome`] compares how they end, and [`wording`] puts both into words.
//!
//! # What an edited run shows
//!
//! An edited run keeps the figure of its *origin*: its catalogue scenario, or the counterexample that its settings fix.
//! The result depends only on the link. `outline/inheritance.rs` lists which rows, labels and notes are kept, and
//! `outline/joint/mod.rs` has the rules for a pair.
//!
//! When a setting changes, faults follow their nodes by name (`node_map.rs`), and are removed with them. One that
//! waited for a removed node's message moves to the last message that its node had received from a remaining one. New
//! nodes join the side of a partition that has most of their kind.
//!
//! The sentence under the question has the suggestion's words, and what happened instead: to a property, or else to the
//! measure that the question asks about, or else to the figure's timing or the nodes' final states. It is left out if
//! the link has a title of its own, and from a single figure in an image or an embed. The page also leaves it out for a
//! link that opens with other settings but the same ending, unless they are a suggestion.
//!
//! The verdict also names another property whose verdict is worse. After a fix, the repaired property leads, and what
//! still fails comes second.

mod outcome;
mod wording;

pub use outcome::Impact;
pub(crate) use outcome::{FinalState, differ};

use crate::ShownRun;
use faultline_protocol::card::literal;
use faultline_protocol::{Parameter, Value};
use faultline_scenario::node_map::NodeMap;
use faultline_scenario::words::span;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::topology::Topology;
use faultline_sim::trace::StepKind;
use faultline_text::Text;

/// The step from one run to another.
pub struct Edit<'a> {
    pub(crate) before: &'a ShownRun,
    pub(crate) after: &'a ShownRun,
    pub(crate) settings: Vec<Setting>,
    /// The faults that only the first run has, and those that only the second has.
    pub(crate) removed: Vec<&'a Fault>,
    pub(crate) added: Vec<&'a Fault>,
}

pub(crate) struct Setting {
    parameter: &'static Parameter,
    pub old: Value,
    new: Value,
}

impl Setting {
    /// Its name, its old value and its new value.
    pub fn words(&self) -> [Text; 3] {
        [self.parameter.name.clone(), self.value_name(self.old), self.value_name(self.new)]
    }

    fn value_name(&self, value: Value) -> Text {
        match value {
            Value::Time(time) => literal(span(time)),
            value => self.parameter.named(value),
        }
    }

    fn is_mistake(&self, value: Value) -> bool {
        self.parameter.mistakes().any(|mistake| value == Value::Choice(mistake.key))
    }
}

impl<'a> Edit<'a> {
    pub fn between(before: &'a ShownRun, after: &'a ShownRun) -> Edit<'a> {
        let mut edit = Edit { before, after, settings: Vec::new(), removed: Vec::new(), added: Vec::new() };
        let was = &before.scenario;
        let is = &after.scenario;
        if !was.shares_names_with(is) {
            return edit;
        }

        for parameter in is.protocol.parameters() {
            if let Some(old) = was.values.get(parameter.key)
                && let Some(new) = is.values.get(parameter.key)
                && old != new
            {
                edit.settings.push(Setting { parameter, old, new });
            }
        }

        let map = NodeMap { protocol: is.protocol, from: &before.topology, to: &after.topology };
        edit.added = is.faults.iter().collect();
        for (index, fault) in was.faults.iter().enumerate() {
            if let Some(moved) = carried(before, index, map)
                && let Some(kept) = edit.added.iter().position(|own| is_same(own, &moved, map))
            {
                edit.added.remove(kept);
            } else {
                edit.removed.push(fault);
            }
        }
        edit
    }

    /// Of a run from its origin.
    pub fn of(run: &'a ShownRun) -> Option<Edit<'a>> {
        Some(Edit::between(run.origin()?, run))
    }

    /// Whether it adds a fault, and changes no setting.
    pub(crate) fn only_injects(&self) -> bool {
        !self.added.is_empty() && self.settings.is_empty()
    }

    pub(crate) fn keeps_faults_exactly(&self) -> bool {
        self.removed.is_empty() && self.added.is_empty()
    }

    /// Whether it turns a deliberate mistake on. That may hide another one.
    pub fn adds_mistake(&self) -> bool {
        self.settings.iter().any(|setting| setting.is_mistake(setting.new))
    }

    /// The removed faults whose nodes no longer exist.
    pub(crate) fn orphaned(&self) -> impl Iterator<Item = &'a Fault> {
        let map =
            NodeMap { protocol: self.after.scenario.protocol, from: &self.before.topology, to: &self.after.topology };
        self.removed.iter().copied().filter(move |fault| map.fault(fault).is_none())
    }
}

/// The faults of a run in another topology. One that waits for a message of a removed node is injected a little earlier.
pub fn carried_faults(run: &ShownRun, to: &Topology) -> Vec<Fault> {
    let map = NodeMap { protocol: run.scenario.protocol, from: &run.topology, to };
    (0..run.scenario.faults.len()).filter_map(|index| carried(run, index, map)).collect()
}

fn carried(run: &ShownRun, index: usize, map: NodeMap) -> Option<Fault> {
    map.fault(&run.scenario.faults[index]).or_else(|| reanchored(run, index, map))
}

/// The same fault, after the last message that its node has received from one that still exists.
fn reanchored(run: &ShownRun, index: usize, map: NodeMap) -> Option<Fault> {
    let mut fault = run.scenario.faults.get(index)?.clone();
    let node = fault.node()?;
    let earlier = &run.trace.steps[..*run.trace.injected.get(index)?.first()? as usize];

    for step in earlier.iter().rev() {
        if step.node != node || !matches!(step.kind, StepKind::Deliver(_)) {
            continue;
        }
        let Some(anchor) = run.trace.anchor(step.kind) else { continue };

        let (_, point) = fault.target_mut()?;
        *point = InjectionPoint::After(anchor);
        if let Some(moved) = map.fault(&fault) {
            return Some(moved);
        }
    }
    None
}

/// Whether a fault is the `moved` one. An edit gives new nodes a side of a partition, but a link may give them another, or none.
fn is_same(fault: &Fault, moved: &Fault, map: NodeMap) -> bool {
    without_new_nodes(fault, map) == without_new_nodes(moved, map)
}

fn without_new_nodes(fault: &Fault, map: NodeMap) -> Fault {
    let mut fault = fault.clone();
    if let Fault::Partition { groups, .. } = &mut fault {
        for side in groups {
            side.retain(|node| map.from.named(map.to.name(*node)).is_some());
        }
    }
    fault
}
