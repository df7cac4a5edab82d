//! The state of each column from row to row.

use super::order::{Item, Moment, Part, Phase};
use super::{Arrow, Column, Leg, Lifeline, Row, RowKind, Source};
use faultline_protocol::card::{Band, BandKind};
use faultline_sim::recorder::Status;
use faultline_sim::rules::Cut;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, FaultIndex, NodeId, StepKind, StretchKind};

pub(super) struct Lifelines<'a> {
    source: Source<'a>,
    parts: &'a [Part],
    columns: &'a [Column],
    /// For each node, how far its history has been told.
    told: Vec<Moment>,
    /// The partitions in force.
    cuts: Vec<(FaultIndex, Cut)>,
}

impl<'a> Lifelines<'a> {
    pub fn new(source: Source<'a>, parts: &'a [Part], columns: &'a [Column]) -> Lifelines<'a> {
        let told = vec![Moment { event: 0, phase: Phase::Before }; source.run.topology.nodes.len()];
        Lifelines { source, parts, columns, told, cuts: Vec::new() }
    }

    /// After the fold that ends with this event, and comes before the part at `position`.
    pub fn after_fold(&mut self, position: usize, event: EventIndex) -> Vec<Lifeline> {
        self.advance(None, position, Moment { event, phase: Phase::After });
        self.state()
    }

    pub fn after_part(&mut self, position: usize) -> Vec<Lifeline> {
        let part = &self.parts[position];
        for item in &part.items {
            if let Item::Local(event) = item {
                self.update_cuts(*event);
            }
        }

        let phase = if matches!(part.items[0], Item::Expiry(_)) { Phase::Before } else { Phase::After };
        self.advance(Some(part), position + 1, Moment { event: part.end(), phase });
        self.state()
    }

    fn update_cuts(&mut self, event: EventIndex) {
        match (self.source.kind(event), self.source.partition(event)) {
            (StepKind::Inject(index), Some(sides)) => self.cuts.push((index, Cut::new(sides, false))),
            (StepKind::Heal(index), _) => self.cuts.retain(|(own, _)| *own != index),
            _ => {}
        }
    }

    /// Tells each node's history up to `until`, but not what the parts from `next` on show there.
    fn advance(&mut self, part: Option<&Part>, next: usize, until: Moment) {
        let source = self.source;

        // A partition also ends if its healing has no row.
        let trace = &source.run.trace;
        let events = trace.injected.iter().flatten().map(|step| trace.event_of(*step));
        for event in events.filter(|event| *event <= until.event && source.omits(Item::Local(*event))) {
            self.update_cuts(event);
        }

        // A bystander's state may change with a fault that has been moved to a later row.
        let locals = self.parts[next..].iter().filter(|part| matches!(part.items[0], Item::Local(_)));
        let of_bystanders = locals.map(|part| Moment { phase: Phase::Before, ..part.start() }).fold(until, Moment::min);

        for &node in self.columns.iter().flat_map(|column| &column.nodes) {
            let latest = part.and_then(|part| moments_at(part, node).max());
            let mut reached = if latest.is_some() { until } else { of_bystanders };

            // A handler's fsync belongs to its row.
            if let Some(event) = latest.and_then(|latest| source.synced(latest.event)) {
                reached = reached.max(Moment { event, phase: Phase::After });
            }
            if let Some(limit) = self.limit(node, next, latest) {
                reached = reached.min(limit);
            }

            let told = &mut self.told[node.index()];
            *told = reached.max(*told);
        }
    }

    /// How far a node's history may be told before the parts from `next` on. `latest` is its last moment in the current row.
    fn limit(&self, node: NodeId, next: usize, latest: Option<Moment>) -> Option<Moment> {
        let later = self.parts[next..].iter().filter(|part| !part.is_verdict());
        let first = later.flat_map(|part| moments_at(part, node)).min()?;
        let event = first.event;
        Some(match first.phase {
            Phase::Sending if latest.is_some_and(|it| it.event >= self.source.trigger_at_node(event)) => first,
            Phase::Before => Moment { event: event.saturating_sub(1), phase: Phase::After },
            _ => Moment { event, phase: Phase::Before },
        })
    }

    fn state(&self) -> Vec<Lifeline> {
        (0..self.columns.len()).map(|index| self.lifeline(index)).collect()
    }

    fn lifeline(&self, index: usize) -> Lifeline {
        let nodes = &self.columns[index].nodes;
        let node = nodes[0];
        let band = self.band(node).filter(|band| nodes.iter().all(|other| self.band(*other) == Some(*band)));
        let neighbour = self.columns.get(index + 1).map(|next| next.nodes[0]);
        Lifeline {
            status: status_at(self.source, node, self.told[node.index()]),
            band: band.map(|it| it.kind),
            has_wall: neighbour.is_some_and(|other| self.cuts.iter().any(|(_, cut)| cut.blocks(node, other))),
        }
    }

    fn band(&self, node: NodeId) -> Option<&'a Band> {
        band_at(self.source, node, self.told[node.index()])
    }
}

fn moments_at(part: &Part, node: NodeId) -> impl Iterator<Item = Moment> {
    part.moments.iter().filter(move |(own, _)| *own == node).map(|(_, moment)| *moment)
}

/// A bar is drawn only from a row that says what it means. It may return to an earlier meaning.
pub(super) fn hide_unnamed_bands(rows: &mut [Row]) {
    let mut above: Vec<Option<BandKind>> = Vec::new();
    let mut known: Vec<(usize, BandKind)> = Vec::new();
    for row in rows {
        for (column, lifeline) in row.lifelines.iter_mut().enumerate() {
            let Some(kind) = lifeline.band else { continue };
            if row.effects.iter().any(|it| it.kind == kind && it.columns.contains(&column)) {
                known.push((column, kind));
                continue;
            }

            let is_below_bar = above.get(column).copied().flatten().is_some_and(|it| it != BandKind::Value);
            if !is_below_bar || !known.contains(&(column, kind)) {
                lifeline.band = None;
            }
        }
        above = row.lifelines.iter().map(|lifeline| lifeline.band).collect();
    }
}

/// The same for the bars that begin at a row which the user has hidden.
pub(super) fn hide_bands_of_hidden_rows(rows: &mut [Row]) {
    let mut unnamed: Vec<usize> = Vec::new();
    let mut above: Vec<Option<BandKind>> = Vec::new();
    for row in rows {
        let bands: Vec<Option<BandKind>> = row.lifelines.iter().map(|lifeline| lifeline.band).collect();
        for (column, lifeline) in row.lifelines.iter_mut().enumerate() {
            let is_named = row.effects.iter().any(|it| Some(it.kind) == lifeline.band && it.columns.contains(&column));
            let begins = above.get(column).copied().flatten() != lifeline.band;
            if begins || (is_named && !row.is_hidden) {
                unnamed.retain(|other| *other != column);
            }
            if begins && row.is_hidden {
                unnamed.push(column);
            }
            if unnamed.contains(&column) {
                lifeline.band = None;
            }
        }
        above = bands;
    }
}

/// A message can get past a one-way or partial partition, which a wall would contradict.
pub(super) fn hide_crossed_walls(rows: &mut [Row]) {
    for column in 0..rows.first().map_or(0, |row| row.lifelines.len()) {
        let walls = rows.chunk_by_mut(|one, other| one.lifelines[column].has_wall == other.lifelines[column].has_wall);
        for wall in walls {
            if wall.iter().any(|row| crosses_wall(row, column)) {
                for row in wall {
                    row.lifelines[column].has_wall = false;
                }
            }
        }
    }
}

/// Whether a row delivers a message across the boundary between this column and the next.
fn crosses_wall(row: &Row, column: usize) -> bool {
    let RowKind::Messages(Arrow { from, to, lost, leg: Leg::Whole, .. }) = &row.kind else { return false };
    to.iter().any(|to| !lost.contains(to) && from.iter().any(|from| (*from <= column) != (*to <= column)))
}

/// See [`Arrow::lane`].
pub(super) fn assign_lanes(rows: &mut [Row]) {
    // What arrives during a partition has got past its wall before.
    let mut past_wall = Vec::new();
    for row in rows.iter() {
        if let RowKind::Messages(Arrow { leg: Leg::Arrival, messages, .. }) = &row.kind
            && row.lifelines.iter().any(|lifeline| lifeline.has_wall)
        {
            past_wall.extend_from_slice(messages);
        }
    }

    let mut flights: Vec<Arrow> = Vec::new();
    for row in rows {
        let RowKind::Messages(arrow) = &mut row.kind else { continue };
        if arrow.leg == Leg::Departure {
            let is_taken = |lane| flights.iter().any(|other| other.to == arrow.to && other.lane == lane);
            let own = u8::from(arrow.messages.iter().any(|message| past_wall.contains(message)));
            arrow.lane = if is_taken(own) && !is_taken(1 - own) { 1 - own } else { own };
            flights.push(arrow.clone());
        } else if let Some(flight) = flights.iter_mut().find(|it| it.messages.contains(&arrow.messages[0])) {
            arrow.lane = flight.lane;
            for (_, part) in &mut row.itemised {
                part.lane = flight.lane;
            }
            flight.messages.retain(|message| !arrow.messages.contains(message));
            flights.retain(|flight| !flight.messages.is_empty());
        }
    }
}

impl Moment {
    /// Whether something has happened by then that the replay noticed at this event, and that happened at this time.
    fn has_seen(self, source: Source, event: EventIndex, at: Instant) -> bool {
        event < self.event || (event == self.event && (self.phase > Phase::Before || at < source.at(event)))
    }
}

fn band_at<'a>(source: Source<'a>, node: NodeId, moment: Moment) -> Option<&'a Band> {
    let mut spans = source.story.bands.iter().rev().filter(|span| span.node == node);
    let span = spans.find(|span| moment.has_seen(source, span.event, span.from))?;

    let has_ended = span.to.zip(span.last_event).is_some_and(|(to, event)| moment.has_seen(source, event, to));
    let is_observed = (moment.event as usize) < source.story.scores.len();
    (is_observed && !has_ended).then_some(&span.band)
}

fn status_at(source: Source, node: NodeId, moment: Moment) -> Status {
    let has_happened = |event: EventIndex| moment.has_seen(source, event, source.at(event));
    for stretch in source.run.trace.stretches.iter().filter(|stretch| stretch.node == node) {
        if !has_happened(stretch.from) || stretch.to.is_some_and(has_happened) {
            continue;
        }
        match stretch.what {
            StretchKind::Down => return Status::Down,
            StretchKind::Paused => return Status::Paused,
            StretchKind::Condition(_) => {}
        }
    }
    Status::Running
}
