//! The steps and the subject on a page: which picture suits a run, and how the two share the width.

use super::{GUTTER_PX, Steps, WIDTH_PX_MIN, moved};
use crate::flow::Area;
use crate::panel::{Kind, Subject};
use crate::path::written;
use crate::svg::{self, ColourScheme, Document};
use faultline_scenario::link::Diagram;
use faultline_scenario::outline::Outline;
use faultline_scenario::run::Run;
use faultline_text::Language;

/// From this width on, the subject is beside the steps. Otherwise it is below them.
const BESIDE_PX: f64 = 960.0;
/// Wider columns would put a label too far from its ends.
const PITCH_PX_MAX: f64 = 200.0;
const STEPS_PX_MIN: f64 = 720.0;
/// Below the row at the playhead, when that is scrolled into view.
pub const SCROLL_MARGIN_PX: f64 = 8.0;

/// The picture that answers a run's question better. A list of messages explains nothing about load or distribution.
pub fn suited_to(run: &Run) -> Diagram {
    const LOAD_EVENTS_MIN: u32 = 60;
    let kind = Kind::of(run);
    let is_about_load = run.len() >= LOAD_EVENTS_MIN && (run.has_charts() || matches!(kind, Some(Kind::Shards { .. })));
    if is_about_load || kind == Some(Kind::Ring) { Diagram::Timeline } else { Diagram::Steps }
}

#[non_exhaustive]
pub struct Stage {
    pub steps: Steps,
    pub subject: Option<Subject>,
    pub is_subject_beside: bool,
}

impl Stage {
    pub fn of(run: &Run, outline: &Outline, width: f64, language: Language) -> Stage {
        let width = width.max(WIDTH_PX_MIN);
        let useful = (GUTTER_PX + outline.columns.len() as f64 * PITCH_PX_MAX).max(STEPS_PX_MIN);
        let (least, most) = Subject::WIDTHS_PX;
        let has_room = width >= BESIDE_PX;
        let subject = Subject::of(run, if has_room { (width - useful).clamp(least, most) } else { width.min(most) });

        let beside = subject.filter(|_| has_room);
        let room = width - beside.map_or(0.0, |subject| subject.width);
        Stage { steps: Steps::of(outline, room.min(useful), language), subject, is_subject_beside: beside.is_some() }
    }
}

/// The frame on which a run's page opens, in a picture of this size. It needs the page's style sheet.
pub fn opening(run: &Run, language: Language, size: (f64, f64)) -> String {
    let [w, h] = [size.0, size.1].map(written);
    let elements = frame(run, language, size, Scrolling::Exact);
    format!(
        "<svg class=\"paper\" aria-hidden=\"true\" width=\"{w}\" height=\"{h}\" viewBox=\"0 0 {w} {h}\">{elements}</svg>\n"
    )
}

/// Nearly the same as a standalone file, in the light theme.
pub fn preview(run: &Run, language: Language, size: (f64, f64)) -> String {
    let document = Document { size, language, title: "", address: "" };
    document.write(&frame(run, language, size, Scrolling::WholeRows), ColourScheme::Light, "")
}

#[derive(PartialEq)]
enum Scrolling {
    Exact,
    /// No row is cut off.
    WholeRows,
}

/// Like the page, it scrolls just far enough to show the row at the decisive event.
fn frame(run: &Run, language: Language, (width, height): (f64, f64), scrolling: Scrolling) -> String {
    let outline = run.outline();
    let decisive = run.story().decisive;
    let Stage { steps, subject, is_subject_beside } = Stage::of(run, outline, width, language);
    let beside = subject.filter(|_| is_subject_beside);
    let left = ((width - steps.width - beside.map_or(0.0, |subject| subject.width)) / 2.0).floor();

    let reached = outline.reached(decisive);
    let top = |row: usize| steps.rows[..row].iter().map(|row| row.height).sum::<f64>();
    let room = height - steps.header.height;
    let mut scrolled = ((top(reached) + SCROLL_MARGIN_PX).min(top(steps.rows.len())) - room).max(0.0);
    if scrolling == Scrolling::WholeRows {
        scrolled = (0..reached).map(top).find(|top| *top >= scrolled).unwrap_or(scrolled);
    }

    let mut text = String::new();
    for (index, strip) in steps.rows.iter().enumerate() {
        let y = top(index) - scrolled;
        let needed = if scrolling == Scrolling::WholeRows { strip.height } else { 0.0 };
        if y + strip.height > 0.0 && y + needed <= room {
            let row = moved(&strip.svg, left, steps.header.height + y);
            text += &if index < reached { row } else { format!("<g class=\"to-come\">{row}</g>") };
        }
    }
    svg::rect(&mut text, "ground", Area { x: 0.0, y: 0.0, width, height: steps.header.height }, 0.0);
    text += &moved(&steps.header.svg, left, 0.0);

    if let Some(subject) = beside {
        let drawing = subject.draw(&mut Default::default(), run, language, &run.scene(decisive));
        text += &moved(&drawing.groups.concat(), left + steps.width, 0.0);
    }
    text
}
