//! The steps and the subject on a page: how the two share the width.

use super::grid::GUTTER_PX;
use super::pair::PairPicture;
use super::{Steps, Strip, WIDTH_PX_MIN, moved};
use crate::flow::Area;
use crate::panel::Subject;
use crate::path::written;
use crate::svg::{self, ColourScheme, Document};
use faultline_figure::Resolved;
use faultline_figure::ShownRun;
use faultline_figure::outline::Outline;
use faultline_figure::pair::Pair;
use faultline_scenario::link::Picture;
use faultline_sim::trace::EventIndex;
use faultline_text::Language;

pub use faultline_figure::subject::suited_to;

/// From this width on, the subject is beside the steps. Otherwise it is below them.
const BESIDE_PX: f64 = 960.0;
/// Wider columns would put a label too far from its ends.
const PITCH_PX_MAX: f64 = 200.0;
const STEPS_PX_MIN: f64 = 720.0;
/// The least and the greatest width of the subject beside the steps.
const SUBJECT_PX: (f64, f64) = (400.0, 540.0);
/// An embed of more steps than fit into this height scrolls.
const EMBED_PX_MAX: f64 = 760.0;
/// Below the row at the playhead, when that is scrolled into view.
pub const SCROLL_MARGIN_PX: f64 = 8.0;

#[non_exhaustive]
pub struct Stage {
    pub steps: Steps,
    pub subject: Option<Subject>,
    pub is_subject_beside: bool,
}

impl Stage {
    pub fn of(run: &ShownRun, outline: &Outline, width: f64, language: Language) -> Stage {
        let width = width.max(WIDTH_PX_MIN);
        let useful = (GUTTER_PX + outline.columns.len() as f64 * PITCH_PX_MAX).max(STEPS_PX_MIN);
        let is_subject_beside = width >= BESIDE_PX;
        let subject = if is_subject_beside {
            Subject::beside(run, (width - useful).clamp(SUBJECT_PX.0, SUBJECT_PX.1))
        } else {
            Subject::of(run, width)
        };

        let room = if is_subject_beside { width - subject.width } else { width };
        let subject = (is_subject_beside || subject.topic.adds_to(run)).then_some(subject);
        Stage { steps: Steps::of(outline, room.min(useful), language), subject, is_subject_beside }
    }
}

/// The subject of a single run's steps, if it is worth the room below them.
pub fn subject_below(figure: &Resolved, width: f64) -> Option<Subject> {
    if figure.picture() != Picture::Steps {
        return None;
    }
    Some(Subject::of(figure.run(), width)).filter(|subject| subject.topic.adds_to(figure.run()))
}

/// The height that an embed of this width needs for the steps, or for the subject alone.
pub fn height(run: &ShownRun, picture: Picture, width: f64, language: Language) -> f64 {
    let event = run.outline().opening_event(run, picture);
    let height_of = |subject: Subject| subject_strip(&subject, (run, event), width, language).height;
    if picture == Picture::Subject {
        return height_of(Subject::alone(run, width)) + SCROLL_MARGIN_PX;
    }

    let Stage { steps, subject, is_subject_beside } = Stage::of(run, run.outline(), width, language);
    let steps: f64 = steps.strips().map(|strip| strip.height).sum();
    let subject = subject.map_or(0.0, height_of);
    (if is_subject_beside { steps.max(subject) } else { steps + subject } + SCROLL_MARGIN_PX).min(EMBED_PX_MAX)
}

/// The same for a pair.
pub fn pair_height(run: &ShownRun, other: &ShownRun, width: f64, language: Language) -> f64 {
    let picture = PairPicture::of(&Pair::of(run, run.outline(), other), width, language);
    picture.height() + SCROLL_MARGIN_PX
}

/// The subject at one event, centred in this width.
pub(crate) fn subject_strip(
    subject: &Subject,
    (run, event): (&ShownRun, EventIndex),
    width: f64,
    language: Language,
) -> Strip {
    let (drawing, height) = subject.draw(&mut Default::default(), run, language, &run.scene(event));
    Strip {
        svg: moved(&drawing.groups.concat(), ((width - subject.width) / 2.0).floor(), 0.0),
        height,
        ..Strip::default()
    }
}

/// The frame on which a run's page opens: as much of its figure as fits into this size. It needs the page's style sheet.
pub fn opening(run: &ShownRun, language: Language, size: (f64, f64)) -> String {
    let [w, h] = [size.0, size.1].map(written);
    let elements = frame(run, language, size, Scrolling::None);
    format!(
        "<svg class=\"paper\" aria-hidden=\"true\" width=\"{w}\" height=\"{h}\" viewBox=\"0 0 {w} {h}\">{elements}</svg>\n"
    )
}

/// A standalone file in the light theme, which has the decisive event in view.
pub fn preview(run: &ShownRun, language: Language, size: (f64, f64)) -> String {
    let document = Document { size, language, title: "", address: "" };
    document.write(&frame(run, language, size, Scrolling::WholeRows), ColourScheme::Light, "")
}

#[derive(PartialEq)]
enum Scrolling {
    None,
    /// Just far enough to show the row at the decisive event. No row is cut off.
    WholeRows,
}

fn frame(run: &ShownRun, language: Language, (width, height): (f64, f64), scrolling: Scrolling) -> String {
    let outline = run.outline();
    let picture = suited_to(run);
    let decisive = outline.opening_event(run, picture);
    if picture == Picture::Subject {
        return subject_strip(&Subject::alone(run, width).within(height), (run, decisive), width, language).svg;
    }

    let Stage { steps, subject, is_subject_beside } = Stage::of(run, outline, width, language);
    let beside = if is_subject_beside { subject.map(|subject| subject.within(height)) } else { None };
    let left = ((width - steps.width - beside.as_ref().map_or(0.0, |subject| subject.width)) / 2.0).floor();

    let reached = outline.reached(decisive);
    let top = |row: usize| steps.rows[..row].iter().map(|row| row.height).sum::<f64>();
    let room = height - steps.header.height;
    let mut scrolled = 0.0;
    if scrolling == Scrolling::WholeRows {
        let least = ((top(reached) + SCROLL_MARGIN_PX).min(top(steps.rows.len())) - room).max(0.0);
        scrolled = (0..reached).map(top).find(|top| *top >= least).unwrap_or(least);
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
        text += &moved(&subject_strip(&subject, (run, decisive), subject.width, language).svg, left + steps.width, 0.0);
    }
    text
}
