//! The outline of a run: about a dozen rows that tell what happened, in what order, and why it went wrong.
//!
//! It has no geometry, so the sequence diagram, Mermaid and the terminal all show the same rows. It takes four stages:
//!
//! 1. [`exchanges`] pairs requests with responses, and gathers those that happen together, such as a broadcast.
//! 2. [`weights`] ranks them by how much they tell, and [`selection`] keeps as many as fit. In a catalogue scenario, it
//!    keeps those that the [`annotations`] name.
//! 3. [`arrangement`] and [`order`] merge what is kept into as few rows as they can without misstating the order of events at any node.
//! 4. [`rows`] words those rows, and folds the rest. [`notes`] explains a few of them, and [`playhead`] gives each its event.
//!
//! A user's [`program`] has further rules in each stage. `docs/internals/page.md` has the rules as a reader sees them.

mod annotations;
mod arrangement;
mod columns;
mod culprit;
mod effects;
mod exchanges;
mod faults;
mod gaps;
mod labels;
mod lifelines;
mod names;
mod notes;
mod novelty;
mod order;
mod playhead;
mod program;
mod relevance;
mod restarts;
mod rows;
mod selection;
mod verdict;
mod weights;

pub use annotations::Annotations;
pub use labels::titled;

use crate::link::Diagram;
use crate::run::Run;
use crate::story::{EVENTS_MAX, Story};
use faultline_protocol::annotation::Annotation;
use faultline_protocol::card::{BandKind, Icon};
use faultline_sim::driver::Limits;
use faultline_sim::payload::Tone;
use faultline_sim::recorder::Status;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId};
use faultline_text::{Text, say};
use program::Diagnosis;
use relevance::Relevance;
use std::ops::Range;
use std::sync::Arc;

/// See the module documentation.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Outline {
    pub columns: Vec<Column>,
    pub rows: Vec<Row>,
    /// The events at which the playhead rests on a row, in ascending order.
    pub steps: Vec<EventIndex>,
    /// The folds that are open.
    pub opened: Vec<Range<EventIndex>>,
    /// The events that have a row because a host page narrates them.
    narrated: Vec<EventIndex>,
    basis: Arc<Basis>,
}

/// What is the same whichever folds are open. It takes further runs, so it is computed once.
#[derive(Debug, Default)]
struct Basis {
    /// The story of the beginning of a run that is too long for one.
    beginning: Option<Story>,
    decisive: EventIndex,
    last: EventIndex,
    icons: Vec<Icon>,
    relevance: Relevance,
    diagnosis: Diagnosis,
    annotations: Annotations,
}

/// One node, or several that take the same part in every row.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Column {
    pub nodes: Vec<NodeId>,
    /// "Redis", "Clients 3–5".
    pub name: Text,
}

#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Row {
    pub kind: RowKind,
    /// Folds and the verdict have none.
    pub number: Option<u32>,
    /// Where the playhead shows this row. It never decreases from one row to the next.
    pub event: EventIndex,
    /// `None` in a run that has only an order.
    pub at: Option<Instant>,
    /// When it begins, even if that is before the previous row.
    pub begins: Instant,
    /// "SET NX → OK", "Paused for 40 s".
    pub label: Text,
    /// For a broadcast whose receivers respond differently: the request and each response as labelled arrows of their own.
    pub itemised: Vec<(Text, Arrow)>,
    /// "Client 1 to Redis", "Client 1". Empty if the row has no node, or its label names it.
    pub subject: Text,
    /// What a verdict adds to its label: the reason for a failure, and the measures that answer the question.
    pub details: Vec<Text>,
    /// Why it matters, if it is one of the few rows that tell most.
    pub note: Option<Text>,
    /// Under a program's verdict: the fix that its author offers, if that prevents this failure.
    pub fix: Option<Text>,
    /// The label with its nodes and its effects: "Client 1 to Redis: SET NX → OK [Redis: lock = Client 1]".
    pub sentence: Text,
    /// Whether it causes the violation.
    pub is_culprit: bool,
    /// Whether it is a recovery or an operation, which is injected like a fault but need not do harm.
    pub is_operation: bool,
    /// The state of each column after it.
    pub lifelines: Vec<Lifeline>,
    pub effects: Vec<Effect>,
    /// The messages that it stands for without showing each, or that follow it and have no row.
    pub fold: Option<Fold>,
}

#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum RowKind {
    Messages(Arrow),
    /// A fault begins or ends at these columns.
    Fault(Vec<usize>),
    /// A timeout, an expiry or a broken connection at these columns.
    Local(Vec<usize>),
    /// Folded messages, a long gap, or both.
    Fold,
    Verdict(Ending),
}

/// Messages from one or more columns to one or more others.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Arrow {
    pub from: Vec<usize>,
    pub to: Vec<usize>,
    /// The columns among `to` that get nothing, because their message is lost.
    pub lost: Vec<usize>,
    pub leg: Leg,
    /// Tells apart the messages that are in flight between the same columns at the same time. 0 is on the sender's side.
    pub lane: u8,
    pub tone: Tone,
    pub messages: Vec<MessageIndex>,
    /// The column of each message's receiver.
    pub receivers: Vec<usize>,
    /// The responses that share the row.
    pub responses: Vec<MessageIndex>,
}

/// Which part of a message's way a row shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Leg {
    Whole,
    /// It is sent, and ends in a later row, if at all.
    Departure,
    /// It is delivered or lost.
    Arrival,
    /// It is delivered once more.
    Duplicate,
}

/// The state that a row gives a node.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Effect {
    pub columns: Vec<usize>,
    /// Of those columns' nodes. Empty if only some of a column's nodes have the band; the label then names them.
    pub names: Text,
    pub label: Text,
    pub kind: BandKind,
}

/// What became of the headline property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Ending {
    Violated,
    /// A liveness property is still pending when the run ends.
    Unmet,
    Holds,
    /// The run gets into the situation that a reachability property names.
    Reached,
    /// It does not fail, and the question is answered by measures or by other properties.
    Measured,
}

impl Ending {
    /// "✓ One holder at a time".
    pub fn signed(self, label: &Text) -> Text {
        match self.sign() {
            "" => label.clone(),
            sign => say!("{sign} {label}", "{sign} {}", label.zh),
        }
    }

    fn sign(self) -> &'static str {
        match self {
            Ending::Violated => "✗",
            Ending::Unmet => "!",
            Ending::Holds => "✓",
            Ending::Reached | Ending::Measured => "",
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Lifeline {
    pub status: Status,
    pub band: Option<BandKind>,
    /// Whether a partition separates this column from the next.
    pub has_wall: bool,
}

impl Lifeline {
    /// Of a node that is running, before anything has happened.
    pub const IDLE: Lifeline = Lifeline { status: Status::Running, band: None, has_wall: false };
}

#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Fold {
    /// Opening the fold shows each message that these events send.
    pub events: Range<EventIndex>,
    pub messages: u32,
}

/// A run with what is known about its cards and labels. The story of a long run covers only its beginning.
#[derive(Clone, Copy)]
struct Source<'a> {
    run: &'a Run,
    story: &'a Story,
    /// The event that the outline leads up to.
    decisive: EventIndex,
    /// The last event that may have a row without being a fault. The outline of a failure ends with it.
    last: EventIndex,
    /// For each node, what kind it is.
    icons: &'a [Icon],
    relevance: &'a Relevance,
    diagnosis: &'a Diagnosis,
    annotations: &'a Annotations,
    narrated: &'a [EventIndex],
}

/// How much of a run is replayed if the whole is too long for a story.
const BEGINNING_EVENTS: EventIndex = EVENTS_MAX / 4;
/// How many of the latest narrated events keep their rows.
const NARRATED_MAX: usize = 12;

impl Basis {
    fn of(run: &Run, annotations: &'static [Annotation]) -> Basis {
        let limits = Limits { events_max: BEGINNING_EVENTS, ..Limits::default() };
        let beginning = (!run.story().is_detailed).then(|| Run::within(run.scenario.clone(), limits).story().clone());
        let story = beginning.as_ref().unwrap_or(run.story());
        let failure = run.story().note.as_ref();
        let is_calm = run.scenario.faults.is_empty() && failure.is_none();
        let decisive = if is_calm { story.decisive } else { run.story().decisive };
        let observed = story.scores.len().saturating_sub(1) as EventIndex;
        let last = if failure.is_some() { decisive } else { observed.max(decisive) };

        let icons = run.scene(0).cards.iter().map(|card| card.icon).collect();
        let mut basis = Basis { beginning, decisive, last, icons, ..Basis::default() };
        basis.annotations = Annotations::resolve(basis.source(run, &[]), annotations);
        let source = basis.source(run, &[]);
        match basis.annotations.last(source) {
            Some(last) => basis.last = last.max(source.violation().unwrap_or(0)),
            None if source.is_own_program() => {
                let attempt = source.last_attempt();
                basis.last = source.end_of_last_exchange().max(attempt.unwrap_or(0));
                basis.decisive = attempt.unwrap_or(decisive);
                basis.diagnosis = Diagnosis::of(basis.source(run, &[]));
            }
            None => basis.relevance = Relevance::of(run, last),
        }
        basis
    }

    fn source<'a>(&'a self, run: &'a Run, narrated: &'a [EventIndex]) -> Source<'a> {
        let Basis { beginning, decisive, last, icons, relevance, diagnosis, annotations } = self;
        let story = beginning.as_ref().unwrap_or(run.story());
        Source { run, story, decisive: *decisive, last: *last, icons, relevance, diagnosis, annotations, narrated }
    }
}

impl Outline {
    /// [`Run::outline`] keeps it.
    pub(crate) fn of(run: &Run) -> Outline {
        Outline::annotated(run, annotations::written_for(run))
    }

    pub(crate) fn annotated(run: &Run, annotations: &'static [Annotation]) -> Outline {
        if run.is_empty() {
            return Outline::default();
        }
        Outline::build(run, &Arc::new(Basis::of(run, annotations)), &[], &[])
    }

    /// The same outline with one more fold open.
    #[must_use]
    pub fn opening(&self, run: &Run, fold: Range<EventIndex>) -> Outline {
        Outline::build(run, &self.basis, &[&self.opened[..], &[fold]].concat(), &self.narrated)
    }

    /// The same outline with a row at this event, which a caption is about. `None` if it is narrated already.
    pub fn narrating(&self, run: &Run, event: EventIndex) -> Option<Outline> {
        let earlier = &self.narrated[self.narrated.len().saturating_sub(NARRATED_MAX - 1)..];
        let is_new = event < run.len() && !self.narrated.contains(&event);
        is_new.then(|| Outline::build(run, &self.basis, &self.opened, &[earlier, &[event]].concat()))
    }

    fn build(run: &Run, basis: &Arc<Basis>, opened: &[Range<EventIndex>], narrated: &[EventIndex]) -> Outline {
        let source = basis.source(run, narrated);
        let traffic = exchanges::Traffic::of(source);
        let plan = selection::plan(source, &traffic, opened);
        let columns = columns::of(source, &plan.parts);
        let mut rows = rows::write(source, &traffic, &plan, &columns);
        notes::write(source, &plan.parts, &mut rows);
        if let Some(own) = run.scenario.own_source() {
            program::round_times(&mut rows, own.text());
        }

        let mut steps: Vec<EventIndex> =
            rows.iter().filter(|row| row.kind != RowKind::Fold).map(|row| row.event).collect();
        steps.dedup();
        Outline { columns, rows, steps, opened: opened.to_vec(), narrated: narrated.to_vec(), basis: basis.clone() }
    }

    pub fn annotations(&self) -> &Annotations {
        &self.basis.annotations
    }

    /// The last of an author's rows, or else the decisive event.
    pub fn resting_event(&self, run: &Run) -> EventIndex {
        let last = self.steps.last().copied().filter(|_| self.annotations().has_rows());
        last.unwrap_or(run.story().decisive.max(self.basis.decisive))
    }

    /// The event at which the page opens. A subject alone opens where its figure is, unless a failure has to be in view.
    pub fn opening_event(&self, run: &Run, picture: Diagram) -> EventIndex {
        if picture == Diagram::Subject && run.failed().is_none() {
            self.subject_event(run)
        } else {
            self.resting_event(run)
        }
    }

    /// The event at which a figure shows the subject.
    pub fn subject_event(&self, run: &Run) -> EventIndex {
        self.annotations().subject_at.unwrap_or_else(|| self.resting_event(run))
    }

    pub fn verdict(&self) -> Option<&Row> {
        self.rows.iter().find(|row| matches!(row.kind, RowKind::Verdict(_)))
    }

    /// For a report that states the verdict in its own way.
    pub fn rows_without_verdict(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(|row| !matches!(row.kind, RowKind::Verdict(_)))
    }

    /// How many rows have happened when the playhead is at this event.
    pub fn reached(&self, event: EventIndex) -> usize {
        self.rows.partition_point(|row| row.event <= event)
    }
}
