//! The bug itself: the step that a program takes differently with its author's fix, and what the difference is.

use super::diagnosis;
use super::difference::{self, Difference, Fixed};
use crate::ShownRun;
use crate::outline::Source;
use faultline_explanation::{Component, Decision, Deed, Fact, Place, Recorded, TracedProgram};
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_text::{Text, say};

#[derive(Debug)]
pub(super) struct Mistake {
    pub event: EventIndex,
    /// `None` if the difference has no short description.
    pub sentence: Option<Text>,
    /// The fields that the sentence is about.
    pub places: Vec<Place>,
}

/// It is the first difference since the first fault that the fix makes by a check, or else the first that can be put into words.
pub(super) fn of(source: Source, fixed: &ShownRun, switch: &str) -> Option<Mistake> {
    // A switch that changes the nodes makes another system.
    let run = source.run;
    if !run.topology.nodes.iter().map(|node| node.name).eq(fixed.topology.nodes.iter().map(|node| node.name)) {
        return None;
    }

    let activities = &diagnosis::replay(&TracedProgram::of(&fixed.topology)?, fixed);
    let differences = difference::all(source, Fixed { run: fixed, activities }, switch);

    let faults = run.scenario.faults.iter().zip(&run.trace.injected).filter(|(fault, _)| run.is_harmful(fault));
    let injected = faults.filter_map(|(_, steps)| Some(run.trace.event_of(*steps.first()?)));
    let first_fault = injected.clone().min();
    let (earlier, later): (Vec<_>, Vec<_>) = differences.iter().partition(|it| Some(it.event) < first_fault);

    if let Some(mistake) = later.iter().find_map(|it| it.unchecked()) {
        return Some(mistake);
    }

    // After a loss, whatever else differs may only follow from that.
    if source.diagnosis.losses.is_empty()
        && let Some(mistake) = later.iter().chain(earlier.last()).find_map(|it| it.described())
    {
        return Some(mistake);
    }

    let [Difference { event, own, fixed, .. }] = later[..] else { return None };
    let is_cause = injected.max() <= Some(*event) && own.calls != fixed.calls;
    is_cause.then_some(Mistake { event: *event, sentence: None, places: Vec::new() })
}

/// Whether a node sends or receives any message that needs a row.
fn takes_part(source: Source, node: NodeId) -> bool {
    source.sent_in(0..source.run.len()).any(|message| {
        let name = source.message(message).name;
        [name.from, name.to].contains(&node) && !source.is_implied(message)
    })
}

impl Difference<'_> {
    /// It does something that a check of the fix prevents.
    fn unchecked(&self) -> Option<Mistake> {
        let (action, mut places) = self.action()?;
        let check = self.fixed.activity.decisions.iter().rfind(|it| self.is_missing_check(it, places.first()))?;

        places.extend(check.facts.iter().flat_map(Fact::places).cloned());
        let grounds = self.source.words()?.grounds(&check.facts);
        self.mistake(say!("{action}, although {grounds}", "{action:#}，尽管当时{grounds:#}"), places)
    }

    /// Whether only the fixed run makes a decision, on grounds that a reader can follow and that say more than the old
    /// value of the `changed` field.
    fn is_missing_check(&self, decision: &Decision, changed: Option<&Place>) -> bool {
        let facts = &decision.facts;
        !self.own.activity.has_decided(decision)
            && facts.iter().any(Fact::is_informative)
            && facts.iter().all(Fact::is_readable)
            && !facts.iter().all(|fact| matches!(fact, Fact::Is(term) if term.place() == changed))
            && facts.iter().flat_map(Fact::terms).all(|term| self.is_known(term))
    }

    fn described(&self) -> Option<Mistake> {
        let kinds = [Self::omitted_change, Self::omitted_call, Self::premature, Self::wrong_argument];
        kinds.iter().find_map(|kind| kind(self))
    }

    fn omitted_change(&self) -> Option<Mistake> {
        if !self.own.calls_beyond(&self.fixed).is_empty() {
            return None;
        }
        let change = self.fixed.changes_beyond(&self.own).find(|it| self.is_known(&it.old_value()))?;

        let is_unrecorded =
            change.before.is_none() && self.own.changes.is_empty() && self.source.handles_request(self.event);
        let words = match self.source.handled(self.event).map(|it| self.source.method(it)) {
            Some("consume") if is_unrecorded => {
                Text::new("keeps no record of this message", "没有为这条消息留下任何记录")
            }
            Some(method) if is_unrecorded => {
                say!("keeps no record of this {method}()", "没有为这次 {method}() 留下任何记录")
            }
            _ => self.source.words()?.omission(change),
        };
        self.mistake(words, vec![change.place.clone()])
    }

    fn omitted_call(&self) -> Option<Mistake> {
        let source = self.source;
        let calls = self.fixed.calls_beyond(&self.own);
        let &(to, method) = calls.first()?;
        if source.component(to).is_some() || !takes_part(source, to) {
            return None;
        }
        let receivers: Vec<NodeId> = calls.iter().filter(|(_, own)| *own == method).map(|(to, _)| *to).collect();

        let callee = source.names(&receivers);
        let timed_out = source.timed_out(self.event).map(|it| (source.message(it).name.to, source.method(it)));
        let words = match self.action() {
            Some((action, _)) if timed_out == Some((to, method)) => {
                say!("{action} instead of retrying", "没有重试就{action:#}")
            }
            Some((action, _)) => {
                say!("{action} without sending {method}() to {callee}", "没有向{callee:#}发送 {method}() 就{action:#}")
            }
            None => say!("does not send {method}() to {callee} here", "此时没有向{callee:#}发送 {method}()"),
        };
        self.mistake(words, Vec::new())
    }

    /// It removes something that the fix keeps, or records something before the call that would justify it.
    fn premature(&self) -> Option<Mistake> {
        let change = self.own.changes_beyond(&self.fixed).find(|it| {
            self.source.diagnosis.quotes(&it.place.field) || !it.removed().is_empty() || it.after.is_none()
        })?;
        let (action, places) = self.action()?;

        let words = match self.own.calls.first() {
            Some((_, method)) if self.own.calls == self.fixed.calls => {
                say!("{action} before its {method}() has succeeded", "在 {method}() 成功之前就{action:#}")
            }
            _ if matches!(Deed::of(change), Deed::Removes(..)) => action,
            _ => return None,
        };
        self.mistake(words, places)
    }

    /// It makes the same call as the fix, with one other argument.
    fn wrong_argument(&self) -> Option<Mistake> {
        if self.own.calls != self.fixed.calls {
            return None;
        }

        let (to, _) = self.own.calls.last()?;
        let differing: Vec<_> =
            self.own.arguments.iter().zip(&self.fixed.arguments).filter(|(own, fixed)| own != fixed).collect();
        let [((name, own), (same, fixed))] = differing[..] else { return None };
        let is_plain =
            matches!((own, fixed), (Recorded::Int(_), Recorded::Int(_)) | (Recorded::Text(_), Recorded::Text(_)));
        if !is_plain || name != same || self.source.is(*to, Component::Database) {
            return None;
        }

        let words = self.source.words()?;
        let [own, fixed] = [own, fixed].map(|value| words.quoted(value));
        self.mistake(
            say!("uses {own} as the {name} instead of {fixed}", "使用的 {name} 是 {own}，而不是 {fixed}"),
            Vec::new(),
        )
    }

    /// What it does only without the fix, with the field that this changes.
    fn action(&self) -> Option<(Text, Vec<Place>)> {
        let Difference { source, own, fixed, .. } = self;
        if let Some(change) = own.changes_beyond(fixed).min_by_key(|it| !source.diagnosis.quotes(&it.place.field)) {
            return Some((self.change(&Deed::of(change))?, vec![change.place.clone()]));
        }

        let words = match (own.calls_beyond(fixed).first(), &own.activity.result[..]) {
            (Some((to, _)), _) if source.component(*to).is_some() => Text::new("goes ahead", "继续执行"),
            (Some((_, method)), _) => source.words()?.deed(&Deed::Calls((*method).to_owned())),
            (None, [result]) if own.responses != fixed.responses => {
                source.words()?.deed(&Deed::Returns(result.value.clone()))
            }
            _ => return None,
        };
        Some((words, Vec::new()))
    }

    /// If the fix does nothing at all with a message, the row's tags show the details.
    fn change(&self, deed: &Deed) -> Option<Text> {
        let is_refused = self.fixed.changes.is_empty() && self.fixed.calls.is_empty();
        let is_plain = matches!(deed, Deed::Sets(_, Recorded::Int(_) | Recorded::Text(_)) | Deed::Adds(..));
        if is_refused && is_plain && self.source.handled(self.event).is_some() {
            return Some(Text::new("applies it", "照样执行了它"));
        }
        self.source.action(self.event, deed)
    }

    fn mistake(&self, predicate: Text, places: Vec<Place>) -> Option<Mistake> {
        let name = self.source.name(self.source.node_of(self.event)?);
        let sentence = say!("The bug: {name} {predicate}.", "问题在于：{name:#}{predicate:#}。");
        Some(Mistake { event: self.event, sentence: Some(sentence), places })
    }
}
