//! The outline of a run: about a dozen rows that tell what happened, in what order, and why it went wrong.
//!
//! It has no geometry, so the sequence diagram, Mermaid and the terminal all show the same rows. It takes four stages:
//!
//! 1. [`exchanges`] pairs requests with responses, and gathers those that happen together, such as a broadcast.
//! 2. [`weights`] ranks them by how much they tell, and [`selection`] keeps as many as fit. If the run has a figure, it
//!    keeps those that the [`annotations`] name. An edited run has its origin's by [`inheritance`], and its [`differences`].
//! 3. [`arrangement`] and [`order`] merge what is kept into as few rows as they can without misstating the order of events at any node.
//! 4. [`rows`] words those rows, and folds the rest. [`notes`] explains a few of them, and [`playhead`] gives each its event.
//!
//! A user's [`program`] has further rules in each stage. [`joint`] chooses the rows of two runs at once, by their [`matching`].
//! A user's edits are a last layer, which [`editing`] applies. Their names for nodes reach only the [`wording`].

mod annotations;
mod arrangement;
mod closing;
mod colours;
mod columns;
mod culprit;
mod differences;
mod editing;
mod effects;
mod exchanges;
mod faults;
mod gaps;
mod identity;
mod inheritance;
pub mod joint;
mod labels;
mod lifelines;
mod matching;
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
pub mod sheet;
mod verdict;
mod weights;
mod wording;

pub use annotations::Annotations;
pub use editing::{Reason, Unapplied};
pub use joint::Line;
pub use labels::titled;

use crate::ShownRun;
use crate::difference::Edit;
use crate::ownership::{Colour, Ownership};
use crate::story::{EVENTS_MAX, Story};
use closing::Closing;
use faultline_check::Property;
use faultline_protocol::annotation::{Annotation, Figure};
use faultline_protocol::card::{BandKind, Icon};
use faultline_scenario::link::Picture;
use faultline_sim::driver::Limits;
use faultline_sim::payload::Tone;
use faultline_sim::recorder::Status;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind};
use faultline_text::{Text, say};
use identity::Identities;
use inheritance::Inheritance;
use matching::Matching;
use order::Item;
use program::Diagnosis;
use relevance::Relevance;
use std::borrow::Cow;
use std::ops::Range;
use std::sync::{Arc, OnceLock, PoisonError};
use wording::Named;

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
    /// The user's edits that do not apply, or that need another look.
    pub unapplied: Vec<Unapplied>,
    /// The events that have a row because a host page narrates them.
    narrated: Vec<EventIndex>,
    is_lesson: bool,
    /// The narrated fsyncs and timers of a lesson that no other row would show.
    singled_out: Vec<EventIndex>,
    /// The columns that it shares with another run, if any.
    groups: Vec<Vec<NodeId>>,
    /// Beside another run, it replaces the basis's.
    closing: Option<Closing>,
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
    ownership: Ownership,
    relevance: Relevance,
    diagnosis: Diagnosis,
    annotations: Annotations,
    identities: OnceLock<Identities>,
    /// Present if the run fixes its origin.
    closing: Option<Closing>,
}

/// One node, or several that take the same part in every row.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Column {
    pub nodes: Vec<NodeId>,
    /// "Redis", "Clients 3–5".
    pub name: Text,
    /// If it is one of several competing clients.
    pub colour: Option<Colour>,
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
    /// That of the client or the order that its messages belong to, if the run has several.
    pub colour: Option<Colour>,
    /// Whether it causes the violation.
    pub is_culprit: bool,
    /// Whether it is a recovery or an operation, which is injected like a fault but need not do harm.
    pub is_operation: bool,
    /// Whether its label is a verb that continues its subject, as "Crashed" does.
    pub is_verb: bool,
    /// The state of each column after it.
    pub lifelines: Vec<Lifeline>,
    pub effects: Vec<Effect>,
    /// The messages that it stands for without showing each, or that follow it and have no row.
    pub fold: Option<Fold>,
    /// In a pair: whether it is the difference that leads to the other outcome.
    pub is_first_difference: bool,
    /// In a pair: whether the other run does the same.
    pub is_quiet: bool,
    /// For a verdict: whether it is drawn without red or green, because it is no better or worse than the other run's.
    pub is_neutral: bool,
    /// Whether the user has hidden it. Only a [`sheet`] has such rows.
    pub is_hidden: bool,
    /// In an edited figure: whether it has a note or is a fold without the user's doing.
    has_own_text: bool,
    /// What it shows. Folds and the verdict have none.
    items: Vec<Item>,
}

impl Row {
    pub fn is_verdict(&self) -> bool {
        matches!(self.kind, RowKind::Verdict(_))
    }

    fn leg(&self) -> Option<Leg> {
        if let RowKind::Messages(arrow) = &self.kind { Some(arrow.leg) } else { None }
    }

    /// Its items without the responses, which come with their requests.
    fn named_items(&self) -> impl Iterator<Item = Item> {
        let responses = if let RowKind::Messages(arrow) = &self.kind { &arrow.responses[..] } else { &[] };
        self.items.iter().copied().filter(move |item| {
            let is_response = item.message().is_some_and(|it| responses.contains(&it));
            let is_end_of_own = matches!(item, Item::End(..)) && self.items.contains(&item.whole());
            !is_response && !is_end_of_own
        })
    }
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
    /// That of the client or the order that owns the lock or the value.
    pub colour: Option<Colour>,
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
    run: &'a ShownRun,
    story: &'a Story,
    /// Present while rows are worded with a user's names. The run and the story above never have them.
    named: Option<Named<'a>>,
    /// The event that the outline leads up to.
    decisive: EventIndex,
    /// The last event that may have a row without being a fault. The outline of a failure ends with it.
    last: EventIndex,
    /// For each node, what kind it is.
    icons: &'a [Icon],
    ownership: &'a Ownership,
    relevance: &'a Relevance,
    diagnosis: &'a Diagnosis,
    annotations: &'a Annotations,
    identities: &'a OnceLock<Identities>,
    closing: Option<&'a Closing>,
    narrated: &'a [EventIndex],
    /// Whether every response has a row of its own.
    is_lesson: bool,
    singled_out: &'a [EventIndex],
}

impl<'a> Source<'a> {
    /// The same with other annotations, whose rows may end later.
    fn showing(self, annotations: &'a Annotations) -> Source<'a> {
        let ends = annotations.kept.iter().chain(&annotations.added).map(|item| self.end_of(*item));
        let last = if annotations.has_rows() { ends.fold(self.last, EventIndex::max) } else { self.last };
        Source { annotations, last, ..self }
    }

    fn is_neutral(self) -> bool {
        self.closing.is_some_and(|closing| closing.is_neutral)
    }
}

/// How much of a run is replayed if the whole is too long for a story.
const BEGINNING_EVENTS: EventIndex = EVENTS_MAX / 4;
/// How many of the latest narrated events keep their rows.
const NARRATED_MAX: usize = 12;

fn beginning_limits() -> Limits {
    Limits { events_max: BEGINNING_EVENTS, ..Limits::default() }
}

impl Basis {
    /// Without a figure, and without any further run.
    fn bare(run: &ShownRun) -> Basis {
        let limits = beginning_limits();
        let beginning =
            (!run.story().is_detailed).then(|| ShownRun::within(run.scenario.clone(), limits).story().clone());
        let story = beginning.as_ref().unwrap_or(run.story());
        let failure = run.story().note.as_ref();
        let is_calm = run.scenario.faults.is_empty() && failure.is_none();
        let decisive = if is_calm { story.decisive } else { run.story().decisive };
        let observed = story.scores.len().saturating_sub(1) as EventIndex;
        let last = if failure.is_some() { decisive } else { observed.max(decisive) };

        let icons: Vec<Icon> = run.scene(0).cards.iter().map(|card| card.icon).collect();
        let ownership = Ownership::of(run, &icons);
        Basis { beginning, decisive, last, icons, ownership, ..Basis::default() }
    }

    /// Of two layers, the figure wins over what the run inherits from `origin`.
    fn of(run: &ShownRun, origin: Option<&ShownRun>, figure: Option<&Figure>) -> Basis {
        let mut basis = Basis::bare(run);
        let layer = figure.map_or(&[][..], Figure::annotations);
        if let Some(origin) = origin.filter(|origin| !origin.is_empty()) {
            basis.inherit(run, origin, layer);
        } else {
            let mut annotations = Annotations::default();
            annotations.apply(basis.source(run, &[]), layer);
            basis.annotations = annotations;
            if !basis.annotations.has_rows() {
                basis.analyse(run);
            }
        }

        let source = basis.source(run, &[]);
        if let Some(last) = basis.annotations.last(source) {
            basis.last = last.max(source.violation().unwrap_or(0));
        }
        basis
    }

    /// Finds out what the rules need in order to rank the run's events.
    fn analyse(&mut self, run: &ShownRun) {
        let source = self.source(run, &[]);
        if !source.is_own_program() {
            self.relevance = Relevance::of(run, self.last);
            return;
        }

        self.last = source.end_of_last_exchange();
        self.diagnosis = Diagnosis::of(self.source(run, &[]));
    }

    /// An edit may lead to another catalogue scenario. Its `own` figure then explains the rows, but does not choose them.
    fn inherit(&mut self, run: &ShownRun, origin: &ShownRun, own: &[Annotation]) {
        let inheritance = Inheritance::of(origin, self.source(run, &[]));
        let mut annotations = inheritance.annotations();
        let is_visible = !inheritance.is_invisible();

        annotations.apply(self.source(run, &[]), own.iter().filter(|annotation| explains(annotation)));
        if is_visible || run.scenario.own_source().is_some() {
            self.analyse(run);
            differences::add(origin, self.source(run, &[]), &mut annotations);
        }
        self.annotations = annotations;
        self.closing = Closing::of_fix(&Edit::between(origin, run));
    }

    fn source<'a>(&'a self, run: &'a ShownRun, narrated: &'a [EventIndex]) -> Source<'a> {
        let Basis { beginning, decisive, last, icons, relevance, diagnosis, annotations, identities, .. } = self;
        let story = beginning.as_ref().unwrap_or(run.story());
        Source {
            run,
            story,
            named: None,
            decisive: *decisive,
            last: *last,
            icons,
            ownership: &self.ownership,
            relevance,
            diagnosis,
            annotations,
            identities,
            closing: self.closing.as_ref(),
            narrated,
            is_lesson: false,
            singled_out: &[],
        }
    }
}

/// Whether an annotation explains rows, and does not choose them.
fn explains(annotation: &Annotation) -> bool {
    use Annotation::{Culprit, Detail, Label, Note, Reason, Results, SubjectAt};
    matches!(annotation, Note(..) | Label(..) | Detail(..) | Reason(_) | Culprit(_) | Results(_) | SubjectAt(_))
}

/// The columns and the rows of a plan.
fn compose(source: Source, traffic: &exchanges::Traffic, plan: &arrangement::Plan) -> (Vec<Column>, Vec<Row>) {
    let columns = columns::of(source, &plan.parts);
    let mut rows = rows::write(source, traffic, plan, &columns);
    notes::write(source, &plan.parts, &mut rows);
    (columns, rows)
}

impl Outline {
    /// [`ShownRun::outline`] keeps it.
    pub(crate) fn of(run: &ShownRun) -> Outline {
        if run.edited.is_some() && !run.is_empty() {
            Outline::build(run, &run.unedited().outline().basis, &[], &[])
        } else {
            Outline::layered(run, run.origin(), annotations::written_for(run))
        }
    }

    pub(crate) fn drawn_as(run: &ShownRun, figure: &Figure) -> Outline {
        Outline::layered(run, None, Some(figure))
    }

    fn inheriting(run: &ShownRun, origin: &ShownRun) -> Outline {
        let mut latest = origin.neighbours.heir.lock().unwrap_or_else(PoisonError::into_inner);
        let known = latest.take().filter(|(scenario, _)| *scenario == run.scenario);
        let heir = known.unwrap_or_else(|| (run.scenario.clone(), Outline::layered(run, Some(origin), None)));
        latest.insert(heir).1.clone()
    }

    fn layered(run: &ShownRun, origin: Option<&ShownRun>, figure: Option<&Figure>) -> Outline {
        if run.is_empty() {
            return Outline::default();
        }
        Outline::build(run, &Arc::new(Basis::of(run, origin, figure)), &[], &[])
    }

    fn source<'a>(&'a self, run: &'a ShownRun) -> Source<'a> {
        Source {
            is_lesson: self.is_lesson,
            singled_out: &self.singled_out,
            closing: self.closing.as_ref().or(self.basis.closing.as_ref()),
            ..self.basis.source(run.unedited(), &self.narrated)
        }
    }

    /// The same outline with one more fold open.
    #[must_use]
    pub fn opening(&self, run: &ShownRun, fold: Range<EventIndex>) -> Outline {
        Outline { opened: [&self.opened[..], &[fold]].concat(), ..self.clone() }.redrawn(run)
    }

    /// The same outline for a first lesson, in which a response is an arrow of its own.
    #[must_use]
    pub fn as_lesson(&self, run: &ShownRun) -> Outline {
        Outline { is_lesson: true, ..self.clone() }.redrawn(run)
    }

    /// The same outline with a row at this event, which a caption is about. `None` if it is narrated already.
    pub fn narrating(&self, run: &ShownRun, event: EventIndex) -> Option<Outline> {
        let earlier = &self.narrated[self.narrated.len().saturating_sub(NARRATED_MAX - 1)..];
        if event >= run.len() || self.narrated.contains(&event) {
            return None;
        }
        let mut outline = Outline { narrated: [earlier, &[event]].concat(), ..self.clone() }.redrawn(run);

        // Every caption of a lesson adds a row.
        let previous = earlier.iter().copied().filter(|other| *other < event).max();
        let adds_no_row = outline.reached(event) <= previous.map_or(0, |previous| outline.reached(previous));
        let is_local = matches!(run.trace.event(event).kind, StepKind::Durable(_) | StepKind::Fire(_));
        if self.is_lesson && adds_no_row && is_local {
            outline.singled_out.push(event);
            outline = outline.redrawn(run);
        }
        Some(outline)
    }

    fn build(run: &ShownRun, basis: &Arc<Basis>, opened: &[Range<EventIndex>], narrated: &[EventIndex]) -> Outline {
        Outline { opened: opened.to_vec(), narrated: narrated.to_vec(), basis: basis.clone(), ..Outline::default() }
            .redrawn(run)
    }

    /// With the rows and the columns that its other fields call for.
    fn redrawn(self, run: &ShownRun) -> Outline {
        let opened = &self.opened;
        let mut annotations = Cow::Borrowed(self.annotations());
        if !self.groups.is_empty() {
            annotations.to_mut().set_columns(&self.groups);
        }
        let source = Source { annotations: &annotations, ..self.source(run) };
        let (columns, rows, unapplied) = match run.figure_edits() {
            Some(figure) => editing::Layer::own(source, None, figure).draw(source, opened).shown(),
            None => {
                let traffic = exchanges::Traffic::of(source);
                let (columns, rows) = compose(source, &traffic, &selection::plan(source, &traffic, opened));
                (columns, rows, Vec::new())
            }
        };

        let mut steps: Vec<EventIndex> =
            rows.iter().filter(|row| row.kind != RowKind::Fold).map(|row| row.event).collect();
        steps.dedup();
        Outline { columns, rows, steps, unapplied, ..self }
    }

    pub fn annotations(&self) -> &Annotations {
        &self.basis.annotations
    }

    /// The last of an author's rows, or else the decisive event.
    pub fn resting_event(&self, run: &ShownRun) -> EventIndex {
        match self.steps.last() {
            Some(&last) if self.annotations().has_rows() => last,
            _ => run.story().decisive.max(self.basis.decisive),
        }
    }

    /// The event at which the page opens. A subject alone opens where its figure is, unless a failure has to be in view.
    pub fn opening_event(&self, run: &ShownRun, picture: Picture) -> EventIndex {
        if picture == Picture::Subject && run.failed().is_none() {
            self.subject_event(run)
        } else {
            self.resting_event(run)
        }
    }

    /// The event at which a figure shows the subject.
    pub fn subject_event(&self, run: &ShownRun) -> EventIndex {
        self.annotations().subject_at.unwrap_or_else(|| self.resting_event(run))
    }

    /// The label of the last step, and its time in both runs, if another run has the same step much earlier or later.
    pub(crate) fn last_step_in(&self, run: &ShownRun, other: &ShownRun) -> Option<(Text, [Instant; 2])> {
        if !self.annotations().has_rows() {
            return None;
        }

        let row = self.rows.iter().rfind(|row| row.number.is_some())?;
        let item = *row.items.first()?;
        let matching = Matching::of([self.source(run), other.outline().source(other)]);
        let twin = matching.twin(0, item)?;
        if matching.goes_differently(0, item) {
            return None;
        }

        let [own, theirs] = matching.sources;
        let times = [row.at?, theirs.at(theirs.event_of(twin))];
        if own.is_near(times[0], times[1]) { None } else { Some((row.label.clone(), times)) }
    }

    /// The line of a program that calls a built-in component, if a row shows that request or its response.
    pub fn component_call_line(&self, run: &ShownRun, row: &Row) -> Option<u16> {
        let source = self.source(run);
        let message = row.items.first()?.message()?;
        let request = source.message(source.request_of(message).unwrap_or(message));
        if source.component(request.name.to).is_none() || source.component(request.name.from).is_some() {
            return None;
        }
        faultline_explanation::components::line(request)
    }

    /// Whether a picture of it ends in a closing row, so that a page needs no other outcome.
    pub fn ends_in_outcome(&self, picture: Picture) -> bool {
        picture != Picture::Subject && self.verdict().is_some()
    }

    /// Whether the closing row states a property's verdict.
    pub fn states(&self, run: &ShownRun, property: &Property) -> bool {
        match &self.basis.closing {
            Some(closing) => closing.names(property),
            None => {
                run.failed().is_some_and(|failed| failed.property.id == property.id)
                    || self.annotations().result_ids().any(|id| id == property.id)
            }
        }
    }

    /// The first item of each row that follows a fold.
    fn items_below_folds(&self) -> impl Iterator<Item = Item> {
        let pairs = self.rows.windows(2).filter(|rows| rows[0].kind == RowKind::Fold);
        pairs.filter_map(|rows| rows[1].items.first().copied())
    }

    pub fn verdict(&self) -> Option<&Row> {
        self.rows.iter().find(|row| row.is_verdict())
    }

    /// For a report that states the verdict in its own way.
    pub fn rows_without_verdict(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(|row| !row.is_verdict())
    }

    /// How many rows have happened when the playhead is at this event.
    pub fn reached(&self, event: EventIndex) -> usize {
        self.rows.partition_point(|row| row.event <= event)
    }
}
