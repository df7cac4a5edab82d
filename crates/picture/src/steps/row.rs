//! One row of the diagram: its number and time, its label, its arrow, its effects and its note.

use super::strip::{Block, INSET_PX, LABEL, LINE_PX, PADDING_PX, PROSE, SMALL, SMALL_STRONG, STRONG};
use super::{Grid, Strip, arrow, lifelines, moved, tags, verdict};
use crate::colour::filled;
use crate::flow::Area;
use crate::svg::{self, Style};
use faultline_figure::outline::{Arrow, Leg, Lifeline, Row, RowKind, titled};
use faultline_scenario::words::{finest_time, instant};
use faultline_sim::payload::Tone;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::MessageIndex;
use faultline_text::Text;

const NUMBER_PX: f64 = 22.0;
/// Where a time begins that is beside its number.
const TIME_LEFT_PX: f64 = 37.0;
/// Without a gutter for times, a row has its time above it if this part of the whole has passed since the last one.
const LEAP_DIVISOR: u64 = 10;
const LEAP_MIN: Span = Span::millis(20);
const LEAP_MAX: Span = Span::seconds(60);
/// The room at the right of a label for the button that opens its row.
const BUTTON_PX: f64 = 16.0;
/// The width of the bar at a note's left edge.
const ACCENT_PX: f64 = 3.0;

/// A row's strip, with what goes on below it.
pub(super) struct Drawn {
    pub strip: Strip,
    lifelines: Vec<Lifeline>,
    /// The positions of the messages in flight.
    flights: Vec<f64>,
}

impl Drawn {
    /// What is above the first row.
    pub fn start(columns: usize) -> Drawn {
        Drawn { strip: Strip::default(), lifelines: vec![Lifeline::IDLE; columns], flights: Vec::new() }
    }

    /// Its lifelines further down, between two heights.
    pub fn continued(&self, grid: &Grid, heights: (f64, f64)) -> String {
        let mut svg = String::new();
        lifelines::draw(&mut svg, grid, &self.lifelines, &self.flights, heights);
        svg
    }
}

pub(super) fn draw_all(grid: &Grid, rows: &[Row]) -> Vec<Drawn> {
    let mut flights: Vec<(MessageIndex, f64)> = Vec::new();
    let mut all: Vec<Drawn> = Vec::new();

    for (index, (row, time)) in rows.iter().zip(times(grid, rows)).enumerate() {
        let idle = vec![Lifeline::IDLE; row.lifelines.len()];
        let before = index.checked_sub(1).map_or(&idle, |previous| &rows[previous].lifelines);
        let wall = before.iter().zip(&row.lifelines).position(|(old, new)| old.has_wall != new.has_wall);
        let wall = if row.kind == RowKind::Fold { None } else { wall.map(|column| grid.edges[column + 1]) };

        let ground = if row.is_first_difference { "difference" } else { "ground" };
        let mut drawing = Drawing { grid, row, time, wall, ground, strip: Strip::default() };
        let anchor = drawing.contents();
        drawing.effects(anchor);
        drawing.note(row.note.as_ref(), ("column", if row.is_culprit { "number culprit" } else { "fault" }));
        drawing.note(row.fix.as_ref(), ("effect held", "activation held"));
        drawing.gutter(anchor);
        let anchor = anchor + drawing.time_above();
        let Drawing { mut strip, .. } = drawing;
        strip.height = (strip.height + PADDING_PX).ceil();

        let mut behind = String::new();
        lifelines::draw(&mut behind, grid, before, &positions(&flights), (0.0, anchor));
        update_flights(grid, &mut flights, row);
        let mut drawn =
            Drawn { strip: Strip::default(), lifelines: row.lifelines.clone(), flights: positions(&flights) };
        if index + 1 == rows.len() && row.is_verdict() {
            drawn = Drawn::start(0);
        }
        strip.svg.insert_str(0, &(behind + &drawn.continued(grid, (anchor, strip.height))));
        all.push(Drawn { strip, ..drawn });
    }
    all
}

fn positions(flights: &[(MessageIndex, f64)]) -> Vec<f64> {
    flights.iter().map(|(_, x)| *x).collect()
}

/// The time that each row shows: in the gutter whenever it changes, and without a gutter only after a long wait that may matter.
fn times(grid: &Grid, rows: &[Row]) -> Vec<Option<String>> {
    let end = rows.iter().rev().find_map(|row| row.at).unwrap_or(Instant::START);
    let leap = Span::micros(end.as_micros() / LEAP_DIVISOR).clamp(LEAP_MIN, LEAP_MAX);

    let start = rows.iter().find_map(|row| row.at).unwrap_or(end);
    let is_about_time = end.since(start) >= leap && rows.iter().any(involves_time);

    let mut times = Vec::new();
    let mut previous = None;
    for row in rows {
        let Some(at) = row.at else {
            times.push(None);
            continue;
        };

        let is_news = if grid.is_narrow {
            is_about_time && at.since(previous.unwrap_or(Instant::START)) >= leap
        } else {
            previous.map(instant) != Some(instant(at))
        };
        times.push(is_news.then(|| instant(at)));
        previous = Some(at);
    }
    times
}

/// Whether it is a timer, or names a time or a duration.
fn involves_time(row: &Row) -> bool {
    matches!(row.kind, RowKind::Local(_))
        || row.note.iter().chain([&row.sentence]).any(|text| finest_time(&text.en).is_some())
}

/// Draws a row's number at the left edge.
fn number(strip: &mut Strip, row: &Row, top: f64) {
    let Some(number) = row.number else { return };
    let block = Block::of(&number.to_string(), SMALL_STRONG, f64::MAX);
    let width = NUMBER_PX.max(block.width + 4.0);
    let classes = if row.is_culprit { ("number culprit", "fault") } else { ("number idle", "") };
    strip.write_boxed(&block, classes, Area { x: 18.0 - width / 2.0, y: top, width, height: NUMBER_PX });
    strip.height = strip.height.max(top + NUMBER_PX);
}

fn update_flights(grid: &Grid, flights: &mut Vec<(MessageIndex, f64)>, row: &Row) {
    let RowKind::Messages(arrow) = &row.kind else { return };
    flights.retain(|(message, _)| !arrow.messages.contains(message));
    if arrow.leg == Leg::Departure {
        let waiting = arrow.messages.iter().zip(&arrow.receivers);
        flights.extend(waiting.map(|(message, to)| (*message, arrow::waiting_point(grid, arrow, *to))));
    }
}

/// A row in progress. The strip's height is that of what has been drawn.
struct Drawing<'a> {
    grid: &'a Grid,
    row: &'a Row,
    time: Option<String>,
    /// The position of the partition that it begins or heals.
    wall: Option<f64>,
    /// The class of what lies behind it.
    ground: &'static str,
    strip: Strip,
}

impl Drawing<'_> {
    /// The right edge of the room for the row's label.
    fn right(&self) -> f64 {
        let has_button = self.row.fold.is_some() && self.row.number.is_some();
        self.grid.right - if has_button { BUTTON_PX } else { 0.0 }
    }

    fn place(&self, x: f64, width: f64) -> f64 {
        self.grid.place(x, width).min(self.right() - width)
    }

    fn label(&self, text: &Text, style: Style<'static>, inset: f64) -> Block {
        Block::label(text.in_language(self.grid.language), style, self.right() - self.grid.left - 2.0 * inset)
    }

    /// Draws what happens, and returns the height at which it does.
    fn contents(&mut self) -> f64 {
        let row = self.row;
        match &row.kind {
            RowKind::Messages(arrow) => self.messages(arrow),
            RowKind::Fault(columns) if row.is_operation && row.is_culprit => {
                self.pill(columns, STRONG, ("culprit", "culprit"))
            }
            RowKind::Fault(columns) if row.is_operation => self.pill(columns, STRONG, ("operation", "")),
            RowKind::Fault(columns) => self.pill(columns, STRONG, ("fault", "fault")),
            RowKind::Local(columns) if row.is_culprit => self.pill(columns, LABEL, ("culprit", "culprit")),
            RowKind::Local(columns) if row.is_quiet => self.pill(columns, LABEL, ("idle", "idle")),
            RowKind::Local(columns) => self.pill(columns, LABEL, ("timer", "waiting")),
            RowKind::Verdict(ending) => {
                verdict::draw(&mut self.strip, (self.grid.left, self.grid.right), (row, *ending), self.grid.language)
            }
            _ => self.pill(&[], SMALL, ("idle", "idle")),
        }
    }

    fn messages(&mut self, arrow: &Arrow) -> f64 {
        let row = self.row;
        let y = self.arrow(row.itemised.first().map_or(&row.label, |(label, _)| label), arrow);
        for (label, response) in row.itemised.iter().skip(1) {
            self.arrow(label, response);
        }
        y
    }

    /// Adds an arrow under its label, and returns the height of its shaft.
    fn arrow(&mut self, label: &Text, arrow: &Arrow) -> f64 {
        let is_culprit = self.row.is_culprit && (self.row.itemised.is_empty() || arrow.tone != Tone::Reply);
        let tone = match arrow.tone {
            Tone::Reply if is_culprit => "culprit response",
            _ if is_culprit => "culprit",
            Tone::Request | Tone::Decision(_) if self.row.is_quiet => "equal",
            Tone::Reply => "reply",
            Tone::Request | Tone::Decision(_) => "request",
        };
        let colour = if is_culprit || self.row.is_quiet { None } else { self.row.colour };
        let block = self.label(label, if is_culprit { STRONG } else { LABEL }, 0.0);
        let (left, right) = arrow::extent(self.grid, arrow);
        let x = self.place(f64::midpoint(left, right), block.width);
        let top = self.strip.height.max(PADDING_PX);

        // The label hides the lifelines that it crosses.
        svg::rect(
            &mut self.strip.svg,
            self.ground,
            Area { x, y: top, width: block.width, height: block.height() },
            3.0,
        );
        self.strip.write(&block, &filled(tone, colour), x + block.width / 2.0, top);

        self.strip.height = top + block.height();
        let y = self.strip.height + arrow::REACH_PX;
        for line in arrow::lines(arrow) {
            let y = self.strip.height + arrow::REACH_PX;
            arrow::draw(&mut self.strip, self.grid, (&line, &self.row.lifelines), (tone, colour), y);
            self.strip.height = y + arrow::REACH_PX;
        }
        y
    }

    fn pill(&mut self, columns: &[usize], style: Style<'static>, classes: (&str, &str)) -> f64 {
        if let Some(blocks) = self.at_lifelines(columns, style) {
            let mut anchor: f64 = 0.0;
            for (&column, block) in columns.iter().zip(blocks) {
                anchor = anchor.max(self.boxed(&block, self.grid.x(column), classes));
            }
            return anchor;
        }

        // Its place does not show its nodes, so it names them.
        let label = titled(&self.row.subject, &self.row.label);
        if let Some((block, middle)) = self.between_neighbours(columns, &label, style) {
            return self.boxed(&block, middle, classes);
        }

        let block = self.label(&label, style, INSET_PX);
        let middle = match self.wall {
            Some(wall) if columns.is_empty() => wall,
            _ => self.grid.middle(columns),
        };
        self.boxed(&block, middle, classes)
    }

    /// A label for each column, if a lifeline keeps them apart. One across them would lie on the nodes in between.
    fn at_lifelines(&self, columns: &[usize], style: Style<'static>) -> Option<Vec<Block>> {
        let are_apart = !columns.is_empty() && columns.windows(2).all(|pair| pair[1] > pair[0] + 1);
        if !are_apart {
            return None;
        }
        columns.iter().map(|column| self.at_lifeline(*column, style)).collect()
    }

    /// A label of adjacent columns that stays clear of the other lifelines, with its middle, if a few lines are enough.
    fn between_neighbours(&self, columns: &[usize], label: &Text, style: Style<'static>) -> Option<(Block, f64)> {
        let &[first, .., last] = columns else { return None };
        let grid = self.grid;
        let left = first.checked_sub(1).map_or(grid.left, |previous| grid.x(previous) + INSET_PX);
        let right = if last + 1 < self.row.lifelines.len() { grid.x(last + 1) - INSET_PX } else { self.right() };

        let block = Block::label(label.in_language(grid.language), style, right - left - 2.0 * INSET_PX);
        let half = block.width / 2.0 + INSET_PX;
        let fits = last - first + 1 == columns.len() && left + half <= right - half && block.height() <= 3.0 * LINE_PX;
        fits.then(|| (block, grid.middle(columns).min(right - half).max(left + half)))
    }

    /// Returns the height of its middle.
    fn boxed(&mut self, block: &Block, middle: f64, classes: (&str, &str)) -> f64 {
        let width = block.width + 2.0 * INSET_PX;
        let area = Area { x: self.place(middle, width), y: PADDING_PX, width, height: block.height() + 4.0 };

        self.strip.write_boxed(block, classes, area);
        self.strip.height = self.strip.height.max(area.y + area.height);
        area.y + area.height / 2.0
    }

    /// The row's label on one line or two, if it then fits between the neighbouring lifelines.
    fn at_lifeline(&self, column: usize, style: Style<'static>) -> Option<Block> {
        let whole = self.label(&self.row.label, style, INSET_PX);
        let halved = Block::halved(self.row.label.in_language(self.grid.language), style);
        [Some(whole), halved].into_iter().flatten().find(|block| {
            let width = block.width + 2.0 * INSET_PX;
            self.grid.left + width <= self.right() && self.covers_only(column, width)
        })
    }

    /// Whether a box at a column stays clear of the other lifelines, and so shows which one it belongs to.
    fn covers_only(&self, column: usize, width: f64) -> bool {
        let left = self.place(self.grid.x(column), width);
        let covered = left - INSET_PX..left + width + INSET_PX;
        (0..self.row.lifelines.len()).all(|other| other == column || !covered.contains(&self.grid.x(other)))
    }

    fn effects(&mut self, anchor: f64) {
        let Drawing { grid, row, strip, .. } = self;
        if let RowKind::Messages(arrow) = &row.kind
            && row.itemised.is_empty()
            && tags::draw_beside(strip, grid, &row.effects, arrow::extent(grid, arrow), anchor)
        {
            return;
        }
        tags::draw_below(strip, grid, &row.effects);
    }

    /// The classes are those of its ground and of the bar at its left.
    fn note(&mut self, note: Option<&Text>, (ground, accent): (&str, &str)) {
        let Drawing { grid, row, strip, .. } = self;
        let Some(note) = note else { return };
        let (left, right) = match &row.kind {
            RowKind::Messages(arrow) => arrow::extent(grid, arrow),
            RowKind::Fault(columns) | RowKind::Local(columns) => grid.span(columns),
            _ => grid.span(&[]),
        };

        let block = Block::filled(note.in_language(grid.language), PROSE, grid.room() - INSET_PX - ACCENT_PX);
        let is_wide = grid.is_narrow || block.height() > LINE_PX || row.number.is_none();
        let width = if is_wide { grid.room() } else { block.width + INSET_PX + ACCENT_PX };
        let x = grid.place(f64::midpoint(left, right), width);
        let area = Area { x, y: strip.height + PADDING_PX, width, height: block.height() + 4.0 };

        svg::rect(&mut strip.svg, ground, area, 3.0);
        svg::rect(&mut strip.svg, accent, Area { width: ACCENT_PX, ..area }, 0.0);
        strip.write(&block, "", x + INSET_PX, area.y + 2.0);
        strip.height = area.y + area.height;
    }

    fn has_time_above(&self) -> bool {
        self.time.as_ref().is_some_and(|time| TIME_LEFT_PX + SMALL.width(time) > self.grid.left)
    }

    /// Puts a time that the gutter has no room for above what has been drawn. Returns how far that has moved down.
    fn time_above(&mut self) -> f64 {
        let Some(time) = &self.time else { return 0.0 };
        if !self.has_time_above() {
            return 0.0;
        }

        let block = Block::of(time, SMALL, f64::MAX);
        let strip = &mut self.strip;
        let shift = LINE_PX - PADDING_PX;

        strip.svg = moved(&strip.svg, 0.0, shift);
        for area in &mut strip.boxes {
            area.y += shift;
        }
        strip.height += shift;

        svg::rect(&mut strip.svg, self.ground, Area { x: PADDING_PX, y: 2.0, width: block.width, height: shift }, 0.0);
        strip.write(&block, "key", PADDING_PX + block.width / 2.0, 0.0);
        shift
    }

    fn gutter(&mut self, anchor: f64) {
        let lift = if matches!(self.row.kind, RowKind::Messages(_)) { 6.0 } else { 0.0 };
        let is_under_time = self.has_time_above();
        let top = if is_under_time { PADDING_PX } else { (anchor - NUMBER_PX / 2.0 - lift).max(PADDING_PX) };
        number(&mut self.strip, self.row, top);

        if is_under_time {
            return;
        }
        let Some(time) = &self.time else { return };
        let block = Block::of(time, SMALL, self.grid.left - TIME_LEFT_PX);
        let top = top + (NUMBER_PX - LINE_PX) / 2.0;
        self.strip.write(&block, "key", TIME_LEFT_PX + block.width / 2.0, top);
        self.strip.height = self.strip.height.max(top + block.height() - PADDING_PX);
    }
}
