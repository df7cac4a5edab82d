//! What the closing row of a run says when it is compared with another, so that both can be read side by side.

use super::program::violates;
use super::verdict::Summary;
use super::{Ending, Source};
use crate::difference::{Edit, Impact, differ};
use crate::measures::named;
use faultline_check::{Property, Verdict};
use faultline_scenario::run::PropertyVerdict;
use faultline_text::{Text, say};

const OTHERS_MAX: usize = 2;
const MEASURES_MAX: usize = 3;
const STATES_MAX: usize = 2;

#[derive(Clone, Debug)]
pub(super) struct Closing {
    /// The ID of the property that it leads with.
    property: &'static str,
    /// The IDs of further properties, and whether each has failed before the edit.
    others: Vec<(&'static str, bool)>,
    /// How many more properties fail.
    more: usize,
    measures: Vec<String>,
    /// The final states that tell the two runs apart, with the names of their nodes.
    states: Vec<(Vec<&'static str>, Text)>,
    /// Whether it is drawn without red and green.
    pub is_neutral: bool,
}

impl Closing {
    /// For the run before an edit, and the one after it. `None` if they check no common property.
    pub fn of_pair(edit: &Edit) -> Option<[Closing; 2]> {
        let property = edit.property()?;
        let impact = edit.impact();
        let all = edit.other_failures();
        let (others, rest) = all.split_at(all.len().min(OTHERS_MAX));

        let mut measures = edit.measures();
        let has_changed_measure = measures.iter().any(differ);
        if has_changed_measure {
            measures.retain(differ);
        }
        let measures: Vec<String> = measures.iter().take(MEASURES_MAX).map(|[it, _]| it.id.to_string()).collect();

        // Where neither the verdict nor a measure differs, only the states say what has happened.
        let is_told = !matches!(impact, Impact::Neutral | Impact::Inconclusive) || has_changed_measure;
        let states = if is_told { Vec::new() } else { edit.final_states() };

        Some([0, 1].map(|side| {
            let run = [edit.before, edit.after][side];
            let states = states.iter().take(STATES_MAX);
            Closing {
                property: property.id,
                others: others.iter().map(|it| (it.id, side == 1 && edit.before.fails(it))).collect(),
                more: rest.iter().filter(|it| run.fails(it)).count(),
                measures: measures.clone(),
                states: states.filter_map(|it| Some((it.nodes.clone(), it.labels[side].clone()?))).collect(),
                is_neutral: impact != Impact::Better && !(impact == Impact::Worse && run.fails(property) && side == 1),
            }
        }))
    }

    /// For a fixed run that is shown alone: the restored property, and then what still fails.
    pub fn of_fix(edit: &Edit) -> Option<Closing> {
        edit.restored()?;
        let [_, mut closing] = Closing::of_pair(edit)?;
        closing.others.retain(|(id, _)| edit.after.verdicts.iter().any(|it| it.property.id == *id && it.fails()));
        Some(closing)
    }

    pub fn names(&self, property: &Property) -> bool {
        self.property == property.id || self.others.iter().any(|(id, _)| *id == property.id)
    }

    /// `None` if a pass would say nothing.
    pub fn summary(&self, source: Source) -> Option<Summary> {
        let run = source.run;
        let main = run.verdicts.iter().find(|it| it.property.id == self.property)?;
        let mut summary = match run.failed() {
            Some(failed) if failed.property.id == self.property => Summary::of_failure(source)?,
            _ => {
                let (ending, label) = stated(source, main)?;
                Summary { ending, label, details: reason(source, main).into_iter().collect() }
            }
        };

        for (id, has_failed) in &self.others {
            let result = run.verdicts.iter().find(|it| it.property.id == *id);
            let Some((ending, label)) = result.and_then(|it| stated(source, it)) else { continue };
            let is_left = *has_failed && ending != Ending::Holds && summary.ending == Ending::Holds;
            let line = ending.signed(&label);
            summary.details.push(if is_left { say!("Still: {line}", "仍然存在：{}", line.zh) } else { line });
        }
        if self.more > 0 {
            let more = self.more;
            summary.details.push(say!("{more} more not met", "另有 {more} 条不成立"));
        }

        if !self.measures.is_empty() {
            let all = source.worded_run().measures();
            let measures = self.measures.iter().filter_map(|id| all.iter().find(|measure| measure.id == **id));
            summary.details.extend(measures.map(named));
        }
        for (names, label) in &self.states {
            let nodes: Vec<_> = names.iter().filter_map(|name| run.topology.named(name)).collect();
            if source.annotations.groups.iter().flatten().any(|shown| nodes.contains(shown)) {
                let names = source.names(&nodes);
                summary.details.push(say!("Final state of {names}: “{label}”", "{names:#}的最终状态：“{}”", label.zh));
            }
        }
        Some(summary)
    }
}

fn stated(source: Source, result: &PropertyVerdict) -> Option<(Ending, Text)> {
    let ending = if result.verdict == Verdict::NotSeen { Ending::Measured } else { source.ending_of(result)? };
    if source.is_own_program() && ending == Ending::Violated {
        return Some((ending, violates(&result.property.title)));
    }
    Some((ending, source.run.verdict_text(result, source.run.len() - 1).clone()))
}

/// Why a property fails, with the user's names.
fn reason(source: Source, result: &PropertyVerdict) -> Option<Text> {
    let worded = source.worded_run().verdicts.iter().find(|it| it.property.id == result.property.id)?;
    match &worded.verdict {
        Verdict::Violated { why, .. } | Verdict::NotYet { why } => Some(crate::story::capitalised(why.clone())),
        Verdict::Holds | Verdict::NotSeen => None,
    }
}
