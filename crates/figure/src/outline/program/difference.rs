//! The events that go differently with the fix of a program's author.

use super::execution;
use crate::ShownRun;
use crate::outline::Source;
use faultline_explanation::{Activity, FieldChange, Recorded, Term, components};
use faultline_program::{ProgramNode, System};
use faultline_sim::trace::{EventIndex, NodeId, StepKind};

/// How many of the latest events that read the switch are compared. Each takes replays.
const COMPARED_MAX: usize = 16;
/// For how many events the task that has read it is followed.
const FOLLOWED_MAX: usize = 3;

/// The run with the fix.
#[derive(Clone, Copy)]
pub(super) struct Fixed<'a> {
    pub run: &'a ShownRun,
    pub activities: &'a [Activity],
}

/// One event, in one of the two runs.
pub(super) struct Version<'a> {
    pub activity: &'a Activity,
    pub changes: Vec<FieldChange>,
    /// The receiver and the method of each request.
    pub calls: Vec<(NodeId, &'a str)>,
    /// Those of its last request, with the entries of a dict as arguments of their own.
    pub arguments: Vec<(String, Recorded)>,
    pub responses: Vec<String>,
}

/// The same event as it is, and with the fix.
pub(super) struct Difference<'a> {
    pub source: Source<'a>,
    pub event: EventIndex,
    pub own: Version<'a>,
    pub fixed: Version<'a>,
    /// Whether the fields that it reads with the fix, and the messages of its task, are the same in both runs.
    has_same_inputs: bool,
}

/// For each event that reads a switch, the first difference there or soon after in its task.
pub(super) fn all<'a>(source: Source<'a>, fixed: Fixed<'a>, switch: &str) -> Vec<Difference<'a>> {
    let activities = (0..=source.last).zip(&source.diagnosis.activities);
    let readers: Vec<_> = activities.filter(|(_, it)| it.constants.keys().any(|name| name == switch)).collect();

    let mut all = Vec::new();
    for &(reader, activity) in &readers[readers.len().saturating_sub(COMPARED_MAX)..] {
        let Some(node) = source.node_of(reader) else { continue };
        let later = source.later_activities(node, reader).take_while(|(event, _)| *event <= source.last);
        let of_task = later.filter(|(_, it)| it.task().is_some() && it.task() == activity.task());
        let mut followed = [reader].into_iter().chain(of_task.map(|(event, _)| event)).take(FOLLOWED_MAX);
        if let Some(difference) = followed.find_map(|event| Difference::at(source, fixed, event)) {
            all.push(difference);
        }
    }
    all.dedup_by_key(|difference| difference.event);
    all
}

impl<'a> Version<'a> {
    fn of(source: Source<'a>, activity: &'a Activity, changes: Vec<FieldChange>) -> Option<Version<'a>> {
        let system = source.system()?;
        let sends = activity.report.as_ref()?.sends.iter();
        let (responses, requests): (Vec<_>, Vec<_>) = sends.partition(|(_, message)| message.responds_to().is_some());

        let mut calls: Vec<_> = requests.iter().map(|(to, it)| (NodeId(*to), system.module.name(it.method))).collect();
        calls.retain(|(to, method)| *method != "begin" || source.component(*to).is_none());
        let responses = responses.iter().map(|(to, response)| system.content(response, *to)).collect();

        let words = source.words()?;
        let mut arguments = Vec::new();
        if let Some((to, request)) = requests.last() {
            for (name, value) in Recorded::arguments(system, request, *to) {
                match value {
                    Recorded::Dict(entries) => {
                        arguments.extend(entries.into_iter().map(|(key, value)| (words.value(&key), value)))
                    }
                    value => arguments.push((name.to_owned(), value)),
                }
            }
        }
        Some(Version { activity, changes, calls, arguments, responses })
    }

    /// Its changes to places that the other leaves alone.
    pub(crate) fn changes_beyond<'s>(&'s self, other: &'s Version) -> impl Iterator<Item = &'s FieldChange> {
        self.changes.iter().filter(|change| other.changes.iter().all(|it| !it.place.overlaps(&change.place)))
    }

    pub(crate) fn calls_beyond(&self, other: &Version) -> Vec<(NodeId, &'a str)> {
        self.calls.iter().copied().filter(|call| !other.calls.contains(call)).collect()
    }
}

impl<'a> Difference<'a> {
    /// `None` unless the fixed run has the same event, with the same message, and it goes differently there.
    fn at(source: Source<'a>, fixed: Fixed<'a>, event: EventIndex) -> Option<Difference<'a>> {
        let same = counterpart(source.run, event, fixed.run)?;
        let activity = fixed.activities.get(same as usize)?;
        let own = Version::of(source, source.activity(event)?, source.changes(event))?;
        let other = Version::of(source, activity, execution::changes(fixed.run, same))?;
        if (&own.changes, &own.calls, &own.arguments, &own.responses)
            == (&other.changes, &other.calls, &other.arguments, &other.responses)
        {
            return None;
        }

        let system = source.system()?;
        let has_same_inputs = inputs(source.run, event, activity) == inputs(fixed.run, same, activity)
            && received(system, source.run, &source.diagnosis.activities, event)
                == received(system, fixed.run, fixed.activities, same);
        Some(Difference { source, event, own, fixed: other, has_same_inputs })
    }

    /// Whether a value of the fixed run is the same in this one. A field that only the fix writes would mean nothing to a reader.
    pub fn is_known(&self, term: &Term) -> bool {
        let Some(place) = term.place() else { return self.has_same_inputs };
        let is_written = self.fixed.changes.iter().any(|change| change.place.overlaps(place));
        let is_of_fix = is_written && self.source.writes_to(place).next().is_none();

        let state = execution::state_before(self.source.run, NodeId(place.node), self.event);
        !is_of_fix && state.as_deref().and_then(ProgramNode::of).is_some_and(|node| term.holds_of(node))
    }
}

/// The event of another run that corresponds to one of this run.
fn counterpart(run: &ShownRun, event: EventIndex, other: &ShownRun) -> Option<EventIndex> {
    let identity = |run: &ShownRun, event: EventIndex| {
        let step = run.trace.event(event);
        (step.node, run.trace.anchor(step.kind).ok_or((step.kind, step.at)))
    };
    let own = identity(run, event);
    let duplicates = (0..event).filter(|earlier| identity(run, *earlier) == own).count();
    (0..other.len()).filter(|candidate| identity(other, *candidate) == own).nth(duplicates)
}

/// The values before an event of the fields that an activity reads.
fn inputs(run: &ShownRun, event: EventIndex, activity: &Activity) -> Option<Vec<Recorded>> {
    let state = execution::state_before(run, run.trace.event(event).node, event)?;
    let node = ProgramNode::of(&*state)?;

    let fields = Recorded::fields(node.system(), node.me, node.latest()).into_iter();
    let used = fields.filter(|(name, _)| activity.uses.iter().any(|own| own == name));
    Some(used.map(|(_, value)| value).collect())
}

/// The contents of the messages that the task of an event has received by then.
fn received(system: &System, run: &ShownRun, activities: &[Activity], event: EventIndex) -> Vec<String> {
    let task = activities.get(event as usize).and_then(Activity::task);

    let mut contents = Vec::new();
    for (earlier, activity) in (0..=event).zip(activities) {
        if activity.task() == task
            && let StepKind::Deliver(message) = run.trace.event(earlier).kind
            && let Some(content) = components::content(system, run.trace.message(message))
        {
            contents.push(content);
        }
    }
    contents
}
