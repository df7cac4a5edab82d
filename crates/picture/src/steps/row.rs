//! One row of the diagram: its number and time, its label, its arrow, and its effects.

use super::strip::{Block, LABEL, LINE_PX, SMALL, SMALL_STRONG, STRONG};
use super::{Grid, Strip, arrow, lifelines};
use crate::flow::Area;
use crate::svg::{self, Style};
use faultline_scenario::outline::{Arrow, Effect, Ending, Leg, Lifeline, Row, RowKind, titled};
use faultline_scenario::words::instant;
use faultline_sim::payload::Tone;
use faultline_sim::time::Instant;
use faultline_sim::trace::MessageIndex;
use faultline_text::Text;

/// Above and below a row's contents.
const PADDING_PX: f64 = 4.0;
/// At either side of the text in a box.
const INSET_PX: f64 = 9.0;
const NUMBER_PX: f64 = 22.0;
/// Where a time begins that is beside its number.
const TIME_LEFT_PX: f64 = 37.0;
/// A time makes a narrow row taller, so it is shown only once it has grown by this factor.
const NARROW_TIME_FACTOR: u64 = 2;
/// A box that is wider than this many columns no longer shows which one it belongs to.
const OWN_COLUMNS: f64 = 1.7;

pub(super) fn draw_all(grid: Grid, rows: &[Row]) -> Vec<Strip> {
    let mut flights: Vec<(MessageIndex, f64)> = Vec::new();
    let mut time = None;
    let mut strips = Vec::new();

    for (index, row) in rows.iter().enumerate() {
        let mut drawing = Drawing { grid, row, strip: Strip::default() };
        let anchor = drawing.contents();
        drawing.effects();
        drawing.gutter(anchor, &mut time);
        let Drawing { mut strip, .. } = drawing;
        strip.height = (strip.height + PADDING_PX).ceil();

        let positions = |flights: &[(MessageIndex, f64)]| flights.iter().map(|(_, x)| *x).collect::<Vec<_>>();
        let mut behind = String::new();
        let before = index.checked_sub(1).map(|previous| &rows[previous].lifelines[..]);
        let idle = vec![Lifeline::IDLE; row.lifelines.len()];
        lifelines::draw(&mut behind, grid, before.unwrap_or(&idle), &positions(&flights), (0.0, anchor));
        update_flights(grid, &mut flights, row);
        if index + 1 < rows.len() || !matches!(row.kind, RowKind::Verdict(_)) {
            lifelines::draw(&mut behind, grid, &row.lifelines, &positions(&flights), (anchor, strip.height));
        }

        strip.svg.insert_str(0, &behind);
        strips.push(strip);
    }
    strips
}

fn update_flights(grid: Grid, flights: &mut Vec<(MessageIndex, f64)>, row: &Row) {
    let RowKind::Messages(arrow) = &row.kind else { return };
    flights.retain(|(message, _)| !arrow.messages.contains(message));
    if arrow.leg == Leg::Departure {
        let waiting = arrow.messages.iter().zip(&arrow.receivers);
        flights.extend(waiting.map(|(message, to)| (*message, arrow::waiting_point(grid, arrow, *to))));
    }
}

/// A row in progress. The strip's height is that of what has been drawn.
struct Drawing<'a> {
    grid: Grid,
    row: &'a Row,
    strip: Strip,
}

impl Drawing<'_> {
    fn block(&self, text: &Text, style: Style<'static>) -> Block {
        Block::of(text.in_language(self.grid.language), style, self.grid.room() - 2.0 * INSET_PX)
    }

    /// Draws what happens, and returns the height at which it does.
    fn contents(&mut self) -> f64 {
        let row = self.row;
        match &row.kind {
            RowKind::Messages(arrow) => self.messages(arrow),
            RowKind::Fault(columns) => self.pill(columns, STRONG, ("fault", "fault")),
            RowKind::Local(columns) if row.is_culprit => self.pill(columns, LABEL, ("culprit", "culprit")),
            RowKind::Local(columns) => self.pill(columns, LABEL, ("timer", "waiting")),
            RowKind::Verdict(ending) => self.verdict(*ending),
            _ => self.pill(&[], SMALL, ("idle", "idle")),
        }
    }

    fn messages(&mut self, arrow: &Arrow) -> f64 {
        let tone = match arrow.tone {
            _ if self.row.is_culprit => "culprit",
            Tone::Reply => "reply",
            Tone::Request => "request",
            Tone::Decision(_) => "decision",
        };
        let block = self.block(&self.row.label, if self.row.is_culprit { STRONG } else { LABEL });
        let (left, right) = arrow::extent(self.grid, arrow);
        let x = self.grid.place(f64::midpoint(left, right), block.width);

        // The label hides the lifelines that it crosses.
        svg::rect(
            &mut self.strip.svg,
            "ground",
            Area { x, y: PADDING_PX, width: block.width, height: block.height() },
            3.0,
        );
        self.strip.write(&block, tone, x + block.width / 2.0, PADDING_PX);

        let y = PADDING_PX + block.height() + arrow::REACH_PX;
        arrow::draw(&mut self.strip, self.grid, arrow, tone, y);
        self.strip.height = y + arrow::REACH_PX;
        y
    }

    fn pill(&mut self, columns: &[usize], style: Style<'static>, classes: (&str, &str)) -> f64 {
        let block = self.owned_block(columns, &self.row.subject, &self.row.label, style);
        let width = block.width + 2.0 * INSET_PX;
        let area = Area {
            x: self.grid.place(self.grid.middle(columns), width),
            y: PADDING_PX,
            width,
            height: block.height() + 4.0,
        };

        self.strip.write_boxed(&block, classes, area);
        self.strip.height = area.y + area.height;
        area.y + area.height / 2.0
    }

    /// A label, preceded by the names of its nodes unless its place shows them.
    fn owned_block(&self, columns: &[usize], names: &Text, label: &Text, style: Style<'static>) -> Block {
        let block = self.block(label, style);
        let is_placed = columns.len() == 1 && block.width + 2.0 * INSET_PX <= OWN_COLUMNS * self.grid.pitch;
        if is_placed { block } else { self.block(&titled(names, label), style) }
    }

    fn verdict(&mut self, ending: Ending) -> f64 {
        let (shape, tone) = match ending {
            Ending::Violated => ("culprit", "culprit"),
            Ending::Holds => ("holds", "holds"),
            _ => ("timer", "waiting"),
        };
        let heading = format!("{} {}", ending.sign(), self.row.label.in_language(self.grid.language));
        let heading = Block::of(&heading, STRONG, self.grid.room() - 2.0 * INSET_PX);
        let detail = self.block(&self.row.detail, LABEL);

        let height = heading.height() + detail.height() + 2.0 * PADDING_PX + 2.0;
        let area = Area { x: self.grid.left, y: PADDING_PX, width: self.grid.room(), height };
        let x = self.grid.middle(&[]);
        svg::rect(&mut self.strip.svg, shape, area, 8.0);
        self.strip.write(&heading, tone, x, area.y + PADDING_PX + 1.0);
        self.strip.write(&detail, "", x, area.y + PADDING_PX + 1.0 + heading.height());

        self.strip.height = area.y + height;
        area.y + height / 2.0
    }

    /// Side by side if they fit, and otherwise one below the other.
    fn effects(&mut self) {
        let mut top = self.strip.height + 2.0;
        let mut taken = f64::MIN;
        for Effect { columns, names, label, kind, .. } in &self.row.effects {
            let block = self.owned_block(columns, names, label, SMALL);
            let width = block.width + INSET_PX;
            let x = self.grid.place(self.grid.middle(columns), width);
            if x < taken + 4.0 {
                top = self.strip.height + 2.0;
            }

            let area = Area { x, y: top, width, height: block.height() };
            let class = lifelines::class(*kind);
            self.strip.write_boxed(&block, (&format!("effect {class}"), &format!("effect {class}")), area);
            self.strip.height = self.strip.height.max(top + area.height);
            taken = x + width;
        }
    }

    /// The number, and the time unless it is that of the row above.
    fn gutter(&mut self, anchor: f64, previous: &mut Option<Instant>) {
        let Some(number) = self.row.number else { return };
        let top = if self.grid.is_narrow { PADDING_PX } else { (anchor - NUMBER_PX / 2.0 - 4.0).max(PADDING_PX) };
        let x = if self.grid.is_narrow { self.grid.left / 2.0 } else { 20.0 };
        let block = Block::of(&number.to_string(), SMALL_STRONG, f64::MAX);
        let width = NUMBER_PX.max(block.width + 4.0);
        let classes = if self.row.is_culprit { ("number culprit", "fault") } else { ("number idle", "") };
        self.strip.write_boxed(&block, classes, Area { x: x - width / 2.0, y: top, width, height: NUMBER_PX });
        self.strip.height = self.strip.height.max(top + NUMBER_PX);

        let is_news = |at: &Instant| match *previous {
            Some(previous) if self.grid.is_narrow => at.as_micros() > previous.as_micros() * NARROW_TIME_FACTOR,
            _ => previous.map(instant) != Some(instant(*at)),
        };
        let Some(at) = self.row.at.filter(is_news) else { return };
        let time = with_units_attached(&instant(at));

        let block =
            Block::of(&time, SMALL, if self.grid.is_narrow { self.grid.left } else { self.grid.left - TIME_LEFT_PX });
        let (x, top) = match self.grid.is_narrow {
            true => (x, top + NUMBER_PX),
            false => (TIME_LEFT_PX + block.width / 2.0, top + (NUMBER_PX - LINE_PX) / 2.0),
        };
        self.strip.write(&block, "key", x, top);
        self.strip.height = self.strip.height.max(top + block.height() - PADDING_PX);
        *previous = Some(at);
    }
}

/// Makes a time such as "1 min 30 s" wrap only after a unit.
fn with_units_attached(time: &str) -> String {
    let attached = |word: &str| match word.strip_suffix(' ') {
        Some(number) if number.ends_with(|letter: char| letter.is_ascii_digit()) => format!("{number}\u{a0}"),
        _ => word.to_owned(),
    };
    time.split_inclusive(' ').map(attached).collect()
}
