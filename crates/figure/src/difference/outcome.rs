//! What an edit does to the ending: the verdicts, the measures and the nodes' final states.

use super::Edit;
use crate::ShownRun;
use crate::measures::value;
use faultline_check::{Measure, Property, PropertyKind, Verdict};
use faultline_protocol::card::Band;
use faultline_scenario::run::PropertyVerdict;
use faultline_scenario::untriggered::untriggered;
use faultline_sim::fault::Fault;
use faultline_sim::sorted::sort_by_key;
use faultline_text::Text;

/// How the second run's verdicts compare with the first one's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Impact {
    /// It restores a property, and breaks none.
    Better,
    /// It breaks a property, and restores none.
    Worse,
    /// It does both, or restores one by adding a mistake or a fault.
    TradeOff,
    /// It does neither, or leaves the question's own failure as it is.
    Neutral,
    /// It passes, but was cut short or has missed a fault.
    Inconclusive,
}

/// Nodes that end alike within each run, but differently in the two.
pub(crate) struct FinalState {
    /// Their names in links.
    pub nodes: Vec<&'static str>,
    /// In each run, unless they have no band there.
    pub labels: [Option<Text>; 2],
}

impl<'a> Edit<'a> {
    pub(crate) fn impact(&self) -> Impact {
        if self.new_problems().next().is_some() {
            let has_gain = self.is_tested() && self.gains().next().is_some();
            return if has_gain { Impact::TradeOff } else { Impact::Worse };
        }
        if self.after.failed().is_none() && !self.is_tested() {
            return Impact::Inconclusive;
        }

        if self.restored().is_none() {
            return Impact::Neutral;
        }

        // Another mistake or another fault may hide a failure, but does not fix it.
        let adds_harm =
            self.added.iter().any(|fault| !fault.is_recovery() && !matches!(fault, Fault::CustomFault { .. }));
        if self.adds_mistake() || adds_harm { Impact::TradeOff } else { Impact::Better }
    }

    /// Whether the second run is complete, and has had all its faults.
    fn is_tested(&self) -> bool {
        !self.after.ending.is_limit() && untriggered(self.after).next().is_none() && self.orphaned().next().is_none()
    }

    /// The properties that fail in the first run, and hold in the second.
    fn gains(&self) -> impl Iterator<Item = &'a PropertyVerdict> + use<'a> {
        let before = self.before;
        self.after.verdicts.iter().filter(move |is| is.verdict == Verdict::Holds && before.fails(is.property))
    }

    /// Of those, the one whose failure the first run's figure is about.
    pub fn restored(&self) -> Option<&'a PropertyVerdict> {
        let mut gains = self.gains().peekable();
        if gains.peek().is_none() || !self.is_tested() {
            return None;
        }

        match self.before.failed() {
            Some(failed) => gains.find(|it| it.property.id == failed.property.id),
            None => gains.find(|it| self.before.outline().states(self.before, it.property)),
        }
    }

    /// The properties that fail only in the second run.
    pub fn new_problems(&self) -> impl Iterator<Item = &'a PropertyVerdict> + use<'a> {
        let before = self.before;
        self.after.verdicts.iter().filter(move |is| is.fails() && !before.fails(is.property))
    }

    /// The second run's headline property, if it is one of them, and otherwise the first.
    pub(super) fn new_problem(&self) -> Option<&'a PropertyVerdict> {
        let headline = self.after.failed().filter(|failed| !self.before.fails(failed.property));
        headline.or_else(|| self.new_problems().next())
    }

    /// The property by which the two runs are compared: one that the edit changes, or else a headline. Both check it.
    pub fn property(&self) -> Option<&'static Property> {
        let candidates = [self.restored(), self.new_problem(), self.before.asked(), self.after.asked()];
        let mut properties: Vec<_> = candidates.into_iter().flatten().map(|it| it.property).collect();
        properties.extend(self.after.verdicts.iter().map(|it| it.property));
        properties.retain(|it| result(self.before, it).is_some() && result(self.after, it).is_some());

        // Without a question, the headline of a passing run may be any situation that it has not reached.
        let has_question = self.before.scenario.about.is_some();
        let telling = properties.iter().find(|it| has_question || it.kind != PropertyKind::Sometimes);
        telling.or(properties.first()).copied()
    }

    /// The other properties that fail in either run: new problems, those that remain, and restored ones.
    pub(crate) fn other_failures(&self) -> Vec<&'static Property> {
        let main = self.property().map(|property| property.id);
        let mut others: Vec<&'static Property> = Vec::new();
        for it in self.after.verdicts.iter().chain(&self.before.verdicts).filter(|it| it.fails()) {
            if Some(it.property.id) != main && others.iter().all(|known| known.id != it.property.id) {
                others.push(it.property);
            }
        }

        sort_by_key(&mut others, |it| (!self.after.fails(it), self.before.fails(it)));
        others
    }

    /// The IDs of the properties and the measures that the question asks about.
    pub(crate) fn result_ids(&self) -> Vec<&'a str> {
        let scenario = &self.before.scenario;
        let mut ids: Vec<&str> = self.before.outline().annotations().result_ids().collect();
        for id in scenario.protocol.answering(&scenario.values) {
            if !ids.contains(id) {
                ids.push(id);
            }
        }
        ids
    }

    /// Those measures, as each run has them.
    pub(crate) fn measures(&self) -> Vec<[Measure; 2]> {
        let ids = self.result_ids();
        if ids.is_empty() {
            return Vec::new();
        }

        let all = [self.before, self.after].map(|run| run.measures());
        let mut both = Vec::new();
        for id in ids {
            if let [Some(was), Some(is)] = all.each_ref().map(|own| own.iter().find(|measure| measure.id == id)) {
                both.push([was.clone(), is.clone()]);
            }
        }
        both
    }

    pub(crate) fn changed_measures(&self) -> Vec<[Measure; 2]> {
        let mut measures = self.measures();
        measures.retain(differ);
        measures
    }

    /// The largest group comes first.
    pub(crate) fn final_states(&self) -> Vec<FinalState> {
        let mut states: Vec<FinalState> = Vec::new();
        for node in self.after.topology.nodes.iter().filter(|node| self.before.topology.named(node.name).is_some()) {
            let bands = [self.before, self.after].map(|run| final_band(run, node.name));
            let mut labels = bands.map(|band| band.map(|band| band.short.clone()));
            if labels[0] == labels[1] {
                labels = bands.map(|band| band.map(|band| band.label.clone()));
            }

            match states.iter_mut().find(|state| state.labels == labels) {
                Some(state) => state.nodes.push(node.name),
                None if labels[0] != labels[1] => states.push(FinalState { nodes: vec![node.name], labels }),
                None => {}
            }
        }

        // A node by itself has room for its whole label.
        for state in states.iter_mut().filter(|state| state.nodes.len() == 1) {
            state.labels = [self.before, self.after].map(|run| Some(final_band(run, state.nodes[0])?.label.clone()));
        }
        sort_by_key(&mut states, |state| (state.labels.contains(&None), usize::MAX - state.nodes.len()));
        states
    }

    /// The second run's first property whose verdict is another one in the first run.
    pub(super) fn changed_verdict(&self) -> Option<&'a PropertyVerdict> {
        let mut all = self.after.asked().into_iter().chain(&self.after.verdicts);
        all.find(|is| result(self.before, is.property).is_some_and(|was| was.verdict.word() != is.verdict.word()))
    }

    /// Whether the verdicts, the measures that are asked about and the nodes' final states are all equal.
    pub fn has_same_ending(&self) -> bool {
        self.changed_verdict().is_none()
            && self.other_failures().iter().all(|it| self.before.fails(it) == self.after.fails(it))
            && self.changed_measures().is_empty()
            && self.final_states().is_empty()
    }
}

/// Whether a measure reads differently in two runs.
pub(crate) fn differ([was, is]: &[Measure; 2]) -> bool {
    value(was) != value(is)
}

fn final_band<'r>(run: &'r ShownRun, name: &str) -> Option<&'r Band> {
    let node = run.topology.named(name)?;
    let span = run.story().bands.iter().rfind(|span| span.node == node && span.to.is_none())?;
    Some(&span.band)
}

pub(super) fn result<'r>(run: &'r ShownRun, property: &Property) -> Option<&'r PropertyVerdict> {
    run.verdicts.iter().find(|own| own.property.id == property.id)
}
