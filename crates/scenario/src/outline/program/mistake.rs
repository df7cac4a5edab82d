//! The bug itself: the step that a program takes differently with its author's fix, and what the difference is.

use super::causes;
use crate::outline::Source;
use faultline_explanation::{Activity, Change, Component, Decision, Deed, Fact, Place, Recorded, Term};
use faultline_program::ProgramNode;
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_text::{Text, say};

/// How many of the latest events that read the switch are compared. Each takes replays.
const COMPARED_MAX: usize = 16;
/// For how many events the task that has read it is followed.
const FOLLOWED_MAX: usize = 3;

#[derive(Debug)]
pub(super) struct Mistake {
    pub event: EventIndex,
    /// `None` if the difference has no short description.
    pub sentence: Option<Text>,
    /// The fields that the sentence is about.
    pub places: Vec<Place>,
}

impl Mistake {
    /// Whether a fact finds `None` in one of its fields.
    pub fn has_emptied(&self, fact: &Fact) -> bool {
        matches!(fact, Fact::Is(term) if term.value == Recorded::None && term.place().is_some_and(|it| self.places.contains(it)))
    }
}

/// One event, in one of the two runs.
struct Version<'a> {
    activity: &'a Activity,
    changes: Vec<Change>,
    /// The receiver and the method of each request.
    calls: Vec<(u8, &'a str)>,
    /// Those of its last request, with the entries of a dict as arguments of their own.
    arguments: Vec<(String, Recorded)>,
    responses: Vec<String>,
}

/// The same event as it is, and with the fix.
struct Difference<'a> {
    source: Source<'a>,
    event: EventIndex,
    own: Version<'a>,
    fixed: Version<'a>,
}

/// It is the first difference since the first fault that the fix makes by a check, or else the first that can be put into words.
/// `fixed` has only its run and its activities.
pub(super) fn of(source: Source, fixed: Source, switch: &str) -> Option<Mistake> {
    let run = source.run;
    let faults = run.scenario.faults.iter().zip(&run.trace.struck).filter(|(fault, _)| causes::is_harmful(run, fault));
    let injected = faults.filter_map(|(_, steps)| Some(run.trace.event_of(*steps.first()?)));
    let activities = (0..source.last + 1).zip(&source.diagnosis.activities);
    let readers = activities.filter(|(_, it)| it.constants.keys().any(|name| name == switch));
    let events: Vec<EventIndex> = readers.map(|(event, _)| event).collect();

    let latest = &events[events.len().saturating_sub(COMPARED_MAX)..];
    let mut differences: Vec<Difference> =
        latest.iter().filter_map(|event| Difference::since(source, fixed, *event)).collect();
    differences.dedup_by_key(|difference| difference.event);

    let first_fault = injected.clone().min().unwrap_or(0);
    let (earlier, later) = differences.split_at(differences.partition_point(|it| it.event < first_fault));
    let checked = later.iter().find_map(Difference::unchecked);

    // After a loss, whatever else differs may only follow from that.
    let mut direct = later.iter().chain(earlier.last()).filter(|_| source.diagnosis.losses.is_empty());
    let worded = checked.or_else(|| {
        direct.find_map(|it| {
            it.omitted().or_else(|| it.premature()).or_else(|| it.wrong_value()).or_else(|| it.wrong_argument())
        })
    });
    worded.or_else(|| {
        let [only] = later else { return None };
        (injected.max()? <= only.event && only.own.calls != only.fixed.calls).then(|| Mistake {
            event: only.event,
            sentence: None,
            places: Vec::new(),
        })
    })
}

impl<'a> Version<'a> {
    fn of(source: Source<'a>, event: EventIndex) -> Option<Version<'a>> {
        let system = source.system()?;
        let activity = source.activity(event)?;
        let sends = activity.report.as_ref()?.sends.iter();
        let (responses, requests): (Vec<_>, Vec<_>) = sends.partition(|(_, message)| message.responds_to().is_some());

        let mut calls: Vec<_> =
            requests.iter().map(|(to, request)| (*to, system.module.name(request.method))).collect();
        calls.retain(|(to, method)| *method != "begin" || system.component(*to).is_none());
        let responses = responses.iter().map(|(to, response)| system.content(response, *to)).collect();

        let words = source.words()?;
        let flattened = |(name, value): (&str, Recorded)| match value {
            Recorded::Dict(entries) => entries.into_iter().map(|(key, value)| (words.value(&key), value)).collect(),
            value => vec![(name.to_owned(), value)],
        };
        let arguments = requests.last().into_iter().flat_map(|(to, request)| Recorded::arguments(system, request, *to));
        Some(Version {
            activity,
            changes: source.changes(event),
            calls,
            arguments: arguments.flat_map(flattened).collect(),
            responses,
        })
    }

    /// Its changes to places that the other leaves alone.
    fn changes_beyond<'s>(&'s self, other: &'s Version) -> impl Iterator<Item = &'s Change> {
        self.changes.iter().filter(|change| other.changes.iter().all(|it| !it.place.overlaps(&change.place)))
    }

    fn call_beyond(&self, other: &Version) -> Option<(u8, &'a str)> {
        self.calls.iter().copied().find(|call| !other.calls.contains(call))
    }
}

impl<'a> Difference<'a> {
    /// At this event, or at one of the next of its task.
    fn since(source: Source<'a>, fixed: Source<'a>, event: EventIndex) -> Option<Difference<'a>> {
        let task = source.activity(event)?.task();
        let later = source
            .later_activities(source.node_of(event)?, event)
            .filter(|(_, it)| task.is_some() && it.task() == task);
        let mut events = [event].into_iter().chain(later.map(|(event, _)| event)).take(FOLLOWED_MAX);
        events.find_map(|event| Difference::at(source, fixed, event))
    }

    /// `None` unless the fixed run has the same event, with the same message, and it goes differently there.
    fn at(source: Source<'a>, fixed: Source<'a>, event: EventIndex) -> Option<Difference<'a>> {
        let identity = |source: Source, event: EventIndex| {
            let trace = &source.run.trace;
            let kind = source.kind(event);
            (trace.event(event).node, trace.anchor(kind).ok_or((kind, source.at(event))))
        };
        let own = identity(source, event);
        let duplicates = (0..event).filter(|earlier| identity(source, *earlier) == own).count();
        let same = (0..fixed.run.len()).filter(|other| identity(fixed, *other) == own).nth(duplicates)?;

        let own = Version::of(source, event)?;
        let fixed = Version::of(fixed, same)?;
        let differs = (&own.changes, &own.calls, &own.arguments, &own.responses)
            != (&fixed.changes, &fixed.calls, &fixed.arguments, &fixed.responses);
        differs.then_some(Difference { source, event, own, fixed })
    }

    /// It does something that a check of the fix prevents.
    fn unchecked(&self) -> Option<Mistake> {
        let (action, mut places) = self.action()?;
        let is_new = |decision: &&Decision| {
            !self.own.activity.has_decided(decision)
                && decision.facts.iter().flat_map(Fact::terms).all(|term| self.is_known(term))
        };
        let check = self
            .fixed
            .activity
            .decisions
            .iter()
            .filter(|it| it.facts.iter().any(Fact::is_informative))
            .rfind(is_new)?;

        places.extend(check.facts.iter().flat_map(Fact::places).cloned());
        let grounds = self.source.words()?.grounds(&check.facts);
        self.mistake(say!("{action}, although {grounds}", "{action:#}，尽管当时{grounds:#}"), places)
    }

    /// Whether a value of the fixed run is the same in this one. A field that only the fix writes would mean nothing to a reader.
    fn is_known(&self, term: &Term) -> bool {
        let Some(place) = term.place() else { return true };
        let is_written = self.fixed.changes.iter().any(|change| change.place.overlaps(place));
        let is_of_fix = is_written && self.source.writes_to(place).next().is_none();

        let state = self.event.checked_sub(1).and_then(|before| self.source.run.driver_after(before));
        let node = state.as_ref().and_then(|state| ProgramNode::of(&*state.nodes()[usize::from(place.node)]));
        !is_of_fix && node.is_some_and(|node| term.holds_of(node))
    }

    /// It leaves out a change or a call.
    fn omitted(&self) -> Option<Mistake> {
        let source = self.source;
        let is_subset = self.own.call_beyond(&self.fixed).is_none();
        if let Some(change) =
            self.fixed.changes_beyond(&self.own).find(|it| is_subset && self.is_known(&it.old_value()))
        {
            return self.mistake(source.words()?.omission(change), vec![change.place.clone()]);
        }

        let (to, method) =
            self.fixed.call_beyond(&self.own).filter(|(to, _)| source.component(NodeId(*to)).is_none())?;
        let callee = source.names(
            &self
                .fixed
                .calls
                .iter()
                .filter(|it| it.1 == method && !self.own.calls.contains(it))
                .map(|it| NodeId(it.0))
                .collect::<Vec<_>>(),
        );
        let is_retry = source
            .timed_out(self.event)
            .is_some_and(|it| (source.message(it).name.to.0, source.method(it)) == (to, method));
        let words = match self.action() {
            Some((action, _)) if is_retry => say!("{action} instead of retrying", "没有重试就{action:#}"),
            Some((action, _)) => {
                say!("{action} without sending {method}() to {callee}", "没有向{callee:#}发送 {method}() 就{action:#}")
            }
            None if !self.own.calls.is_empty() => {
                say!("sends no {method}() to {callee} here", "在这里没有向{callee:#}发送 {method}()")
            }
            None => {
                say!("stops here, and sends no {method}() to {callee}", "到此为止，没有向{callee:#}发送 {method}()")
            }
        };
        self.mistake(words, Vec::new())
    }

    /// It removes something that the fix keeps, or records something before the call that would justify it.
    fn premature(&self) -> Option<Mistake> {
        let is_telling = |it: &&Change| {
            self.source.diagnosis.quotes(&it.place.field) || !it.removed().is_empty() || it.after.is_none()
        };
        let change = self.own.changes_beyond(&self.fixed).find(is_telling)?;
        let (action, places) = self.action()?;
        let words = match self.own.calls.first().filter(|_| self.own.calls == self.fixed.calls) {
            Some((_, method)) => {
                say!("{action} before its {method}() has succeeded", "在 {method}() 成功之前就{action:#}")
            }
            None => matches!(Deed::of(change), Deed::Removes(..)).then_some(action)?,
        };
        self.mistake(words, places)
    }

    /// It gives a field another number or time than the fix does, or forgets what the fix keeps.
    fn wrong_value(&self) -> Option<Mistake> {
        let words = self.source.words()?;
        self.own.changes.iter().find_map(|own| {
            let fixed = self
                .fixed
                .changes
                .iter()
                .find(|it| (&it.place, &it.before) == (&own.place, &own.before) && it.after != own.after)?;
            let action = words.deed(&Deed::of(own));
            let value = words.value(fixed.after.as_ref()?);

            let predicate = match (own.after.as_ref()?, fixed.after.as_ref()?) {
                (Recorded::None, Recorded::Text(_)) => {
                    say!("{action} instead of keeping “{value}”", "{action:#}，而没有保留 {value}")
                }
                (Recorded::Int(_), Recorded::Int(_)) | (Recorded::Time(_), Recorded::Time(_)) => {
                    say!("{action} instead of {value}", "{action:#}，而不是 {value}")
                }
                _ => return None,
            };
            self.mistake(predicate, vec![own.place.clone()])
        })
    }

    /// It makes the same call as the fix, with one other argument.
    fn wrong_argument(&self) -> Option<Mistake> {
        let (to, _) = self.own.calls.last().filter(|_| self.own.calls == self.fixed.calls)?;
        let differing: Vec<_> =
            self.own.arguments.iter().zip(&self.fixed.arguments).filter(|(own, fixed)| own != fixed).collect();
        let [((name, own), (same, fixed))] = differing[..] else { return None };
        let is_plain =
            matches!((own, fixed), (Recorded::Int(_), Recorded::Int(_)) | (Recorded::Text(_), Recorded::Text(_)));
        if !is_plain || name != same || self.source.is(NodeId(*to), Component::Database) {
            return None;
        }

        let words = self.source.words()?;
        let [own, fixed] = [own, fixed].map(|value| words.value(value));
        self.mistake(
            say!("uses {own} as the {name} instead of {fixed}", "使用的 {name} 是 {own}，而不是 {fixed}"),
            Vec::new(),
        )
    }

    /// What it does only without the fix, with the field that this changes.
    fn action(&self) -> Option<(Text, Vec<Place>)> {
        let source = self.source;
        let words = source.words()?;
        let changes = self.own.changes_beyond(&self.fixed);

        match (
            changes.min_by_key(|change| !source.diagnosis.quotes(&change.place.field)),
            self.own.call_beyond(&self.fixed),
        ) {
            (Some(change), _) => {
                let deed = Deed::of(change);
                let is_refused = source.handled(self.event).is_some()
                    && self.fixed.changes.is_empty()
                    && self.fixed.calls.is_empty();
                let is_plain = matches!(deed, Deed::Sets(_, Recorded::Int(_) | Recorded::Text(_)) | Deed::Adds(..));
                let action = if is_refused && is_plain {
                    Text::new("applies it", "照样执行了它")
                } else {
                    source.action(self.event, &deed)?
                };
                Some((action, vec![change.place.clone()]))
            }
            (None, Some((to, _))) if source.component(NodeId(to)).is_some() => {
                Some((Text::new("goes ahead", "继续执行"), Vec::new()))
            }
            (None, Some((_, method))) => Some((words.deed(&Deed::Calls(method.to_owned())), Vec::new())),
            (None, None) => {
                let [result] = &self.own.activity.result[..] else { return None };
                (self.own.responses != self.fixed.responses)
                    .then(|| (words.deed(&Deed::Returns(result.value.clone())), Vec::new()))
            }
        }
    }

    fn mistake(&self, predicate: Text, places: Vec<Place>) -> Option<Mistake> {
        let name = self.source.name(self.source.node_of(self.event)?);
        let sentence = say!("The bug: {name} {predicate}.", "问题在于：{name:#}{predicate:#}。");
        Some(Mistake { event: self.event, sentence: Some(sentence), places })
    }
}
