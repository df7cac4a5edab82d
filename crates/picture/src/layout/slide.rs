//! A layout that is fitted to a screen: whole, and as large as it can be. Its subject follows the steps.

use super::{Contents, Frame, Layout};
use crate::flow::Point;
use crate::panel::{Subject, Topic};
use crate::steps::stage::subject_strip;
use crate::svg::moved;
use faultline_figure::Resolved;
use faultline_scenario::run::Run;
use faultline_text::Language;

/// The widths that are tried. A wider layout wraps less, and so is lower.
const WIDTHS_PX: [f64; 6] = [1_280.0, 1_040.0, 840.0, 680.0, 520.0, 360.0];
/// That of a subject beside the steps.
const SUBJECT_PX: f64 = 420.0;

#[non_exhaustive]
pub struct Slide {
    pub layout: Layout,
    /// Of the whole, before it is scaled to the screen.
    pub size: (f64, f64),
    /// The top of the layout.
    top: f64,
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

        let mut best = Slide::at(&contents, WIDTHS_PX[0], is_landscape, language);
        for width in &WIDTHS_PX[1..] {
            let narrower = Slide::at(&contents, *width, is_landscape, language);
            if scale(&narrower) > scale(&best) {
                best = narrower;
            }
        }
        best
    }

    fn at(contents: &Contents, width: f64, is_landscape: bool, language: Language) -> Slide {
        let run = contents.run;
        let layout = Layout::with(contents, &Frame::bare(width, language));
        let mut slide = Slide { size: (width, layout.height), layout, top: 0.0, subject: None, language };
        if contents.pair.is_some() || (contents.has_steps && !Topic::of(run).adds_to(run)) {
            return slide;
        }

        let rows_px = slide.layout.height;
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
    pub fn elements(&self, run: &Run, steps: usize) -> String {
        let mut text = moved(&self.layout.elements(steps), 0.0, self.top);
        if let Some((subject, corner, room)) = &self.subject {
            let event = self.layout.steps.iter().take(steps).next_back().map_or(0, |step| step.event);
            text += &moved(&subject_strip(subject, (run, event), *room, self.language).svg, corner.x, corner.y);
        }
        text
    }
}
