//! A layout that is fitted to a screen: as large as it can be, and whole unless that would be too small to read. Its
//! subject follows the steps.

use super::{Contents, Frame, Layout, Part, Role};
use crate::flow::{Area, Point};
use crate::panel::{Subject, Topic};
use crate::path::written;
use crate::steps::stage::subject_strip;
use crate::svg::{self, moved};
use faultline_figure::Resolved;
use faultline_figure::ShownRun;
use faultline_text::Language;

/// The widths that are tried. A wider layout wraps less, and so is lower.
const WIDTHS_PX: [f64; 6] = [1_280.0, 1_040.0, 840.0, 680.0, 520.0, 360.0];
/// That of a subject beside the steps.
const SUBJECT_PX: f64 = 420.0;
/// Text is legible in a room if a layout of this width fills the screen, and on a phone at this scale.
const LEGIBLE_PX: f64 = 1_280.0;
const SCALE_MIN: f64 = 0.95;
/// A figure that is this much smaller is still better seen whole.
const SHRINKAGE_MAX: f64 = 0.85;

#[non_exhaustive]
pub struct Slide {
    pub layout: Layout,
    /// Of the whole, before it is scaled to the screen.
    pub size: (f64, f64),
    /// The top of the layout.
    top: f64,
    /// The height in which the layout is shown. If it is taller, its earlier rows scroll away under their heading.
    rows_px: f64,
    /// With its top left corner and the width that it is centred in.
    subject: Option<(Subject, Point, f64)>,
    language: Language,
}

impl Slide {
    /// `room` is the width and the height to fill.
    pub fn of(figure: &Resolved, room: (f64, f64), language: Language) -> Slide {
        let contents = Contents::of(figure, &Frame::bare(room.0, language));
        let scale = |slide: &Slide| (room.0 / slide.size.0).min(room.1 / slide.size.1);
        let is_landscape = room.0 > room.1;

        let mut best = Slide::at(&contents, (WIDTHS_PX[0], f64::MAX), is_landscape, language);
        for &width in &WIDTHS_PX[1..] {
            let narrower = Slide::at(&contents, (width, f64::MAX), is_landscape, language);
            if scale(&narrower) > scale(&best) {
                best = narrower;
            }
        }

        let legible = (room.0 / LEGIBLE_PX).max(SCALE_MIN);
        if scale(&best) >= SHRINKAGE_MAX * legible || best.layout.parts.iter().any(|part| part.role == Role::Subject) {
            return best;
        }

        let rows_px_max = (room.1 / legible).floor();
        for width in WIDTHS_PX {
            let scrolling = Slide::at(&contents, (width, rows_px_max), is_landscape, language);
            if scale(&scrolling) >= legible {
                return scrolling;
            }
        }
        best
    }

    fn at(contents: &Contents, (width, rows_px_max): (f64, f64), is_landscape: bool, language: Language) -> Slide {
        let run = contents.run;
        let layout = Layout::with(contents, &Frame::bare(width, language));
        let rows_px = layout.height.min(rows_px_max);
        let mut slide = Slide { size: (width, rows_px), layout, top: 0.0, rows_px, subject: None, language };
        if contents.pair.is_some() || (contents.has_steps && !Topic::of(run).adds_to(run)) {
            return slide;
        }

        let (subject, corner, room) = match (contents.has_steps, is_landscape) {
            (false, _) => (Subject::alone(run, width), Point { x: 0.0, y: 0.0 }, width),
            (true, true) => (Subject::beside(run, SUBJECT_PX), Point { x: width, y: 0.0 }, SUBJECT_PX),
            (true, false) => (Subject::of(run, width), Point { x: 0.0, y: rows_px }, width),
        };

        let mut tallest = 0.0_f64;
        for step in &slide.layout.steps {
            tallest = tallest.max(subject_strip(&subject, (run, step.event), room, language).height);
        }
        slide.top = if contents.has_steps { 0.0 } else { tallest };
        slide.size = (corner.x + room, (slide.top + rows_px).max(corner.y + tallest));
        slide.subject = Some((subject, corner, room));
        slide
    }

    /// Its marks once so many steps are revealed. `run` is the link's own.
    pub fn elements(&self, run: &ShownRun, steps: usize) -> String {
        let mut text = moved(&self.rows(steps), 0.0, self.top);
        if let Some((subject, corner, room)) = &self.subject {
            let event = self.layout.steps.iter().take(steps).next_back().map_or(0, |step| step.event);
            text += &moved(&subject_strip(subject, (run, event), *room, self.language).svg, corner.x, corner.y);
        }
        text
    }

    fn rows(&self, steps: usize) -> String {
        let Layout { width, parts, .. } = &self.layout;
        let shown = &parts[..self.layout.parts_shown(steps)];
        let elements = self.layout.elements(steps);
        let bottom = shown.last().map_or(0.0, |part| part.top + part.strip.height);
        if self.layout.height <= self.rows_px {
            return elements;
        }

        // The first part in view is whole, and has the heading that it belongs to above it.
        let mut heading: Option<&Part> = None;
        let mut scrolled = 0.0;
        for part in shown {
            let is_heading = part.role == Role::Heading;
            if is_heading {
                heading = None;
            }
            scrolled = part.top - heading.map_or(0.0, |heading| heading.strip.height);
            if bottom - scrolled <= self.rows_px {
                break;
            }
            if is_heading {
                heading = Some(part);
            }
        }

        let mut text = moved(&elements, 0.0, -scrolled);
        if let Some(heading) = heading {
            svg::rect(&mut text, "ground", Area { x: 0.0, y: 0.0, width: *width, height: heading.strip.height }, 0.0);
            text += &heading.marks(true, shown.len() == parts.len());
        }
        format!("<svg width=\"{width}\" height=\"{}\" overflow=\"hidden\">{text}</svg>", written(self.rows_px))
    }
}
