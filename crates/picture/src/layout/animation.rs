//! A layout that reveals itself step by step, as a background and the patches that are drawn over it in turn.

use super::{Frame, Layout, Role};
use crate::flow::Area;
use crate::pace::reading_ms;
use crate::panel::Subject;
use crate::path::written;
use crate::steps::stage::subject_strip;
use crate::svg::{self, ColourScheme, moved};
use faultline_figure::Resolved;
use faultline_scenario::link::Picture;

/// An animation cannot be paused or skipped, so no step takes longer than this.
const STEP_MS_MAX: f64 = 2_300.0;
/// Before the first step.
const OPENING_MS: f64 = 800.0;

pub struct Animation {
    layout: Layout,
    pub patches: Vec<Patch>,
}

/// Replaces some rows of pixels, across the whole width.
#[non_exhaustive]
pub struct Patch {
    pub at_ms: f64,
    pub top: usize,
    pub height: usize,
    /// In the layout's coordinates.
    marks: String,
}

impl Animation {
    pub fn of(figure: &Resolved, frame: &Frame) -> Animation {
        let mut layout = Layout::of(figure, frame);
        let subjects =
            if figure.picture() == Picture::Subject { subjects(figure, frame, &mut layout) } else { Vec::new() };

        let mut patches = Vec::new();
        let mut at_ms = OPENING_MS;
        for (index, step) in layout.steps.iter().enumerate() {
            let mut marks = String::new();
            let mut rows = (layout.height, 0.0_f64);
            for (position, part) in layout.parts[..layout.parts_shown(index + 1)].iter().enumerate() {
                let drawn = match (part.role, subjects.get(index)) {
                    (Role::Subject, Some(subject)) => subject,
                    (Role::Text, _) => continue,
                    _ if position < layout.parts_shown(index) => continue,
                    _ => &part.strip.svg,
                };
                marks += &moved(drawn, 0.0, part.top);
                rows = (rows.0.min(part.top), rows.1.max(part.top + part.strip.height));
            }

            let top = rows.0.floor() as usize;
            let height = (rows.1.ceil() as usize).saturating_sub(top);
            patches.push(Patch { at_ms, top, height, marks });
            at_ms += reading_ms(step.headline.in_language(frame.language)).min(STEP_MS_MAX);
        }
        Animation { layout, patches }
    }

    /// That of a frame, in pixels.
    pub fn size(&self) -> (usize, usize) {
        (self.layout.width as usize, self.layout.height as usize)
    }

    /// An SVG file that plays once. Without animation, it shows the whole figure.
    pub fn write(&self, colour_scheme: ColourScheme, address: &str) -> String {
        let mut elements = self.layout.elements(0);
        let mut style = String::from("@keyframes later{from,to{opacity:0}}\n");
        for (number, patch) in self.patches.iter().enumerate() {
            elements += &format!("\n<g class=\"step step{number}\">{}</g>", self.drawn(patch));
            style += &format!(".step{number}{{animation:later {:.2}s}}\n", patch.at_ms / 1_000.0);
        }
        style += "@media (prefers-reduced-motion:reduce){.step{animation:none}}\n";
        self.layout.document(self.layout.height, address).write(&elements, colour_scheme, &style)
    }

    /// The first frame above all patches as SVG, and its height.
    pub fn sprite_sheet(&self, colour_scheme: ColourScheme) -> (String, usize) {
        let mut elements = self.layout.elements(0);
        let mut bottom = self.size().1;
        let width = written(self.layout.width);
        for patch @ Patch { top, height, .. } in &self.patches {
            let marks = self.drawn(patch);
            elements += &format!(
                "\n<svg y=\"{bottom}\" width=\"{width}\" height=\"{height}\" viewBox=\"0 {top} {width} {height}\">{marks}</svg>"
            );
            bottom += height;
        }
        (self.layout.document(bottom as f64, "").write(&elements, colour_scheme, ""), bottom)
    }

    fn drawn(&self, patch: &Patch) -> String {
        let mut text = String::new();
        let area = Area { x: 0.0, y: patch.top as f64, width: self.layout.width, height: patch.height as f64 };
        svg::rect(&mut text, "ground", area, 0.0);
        text + &patch.marks
    }
}

/// The subject at each step. Its part grows to hold the tallest.
fn subjects(figure: &Resolved, frame: &Frame, layout: &mut Layout) -> Vec<String> {
    let run = figure.run();
    let subject = Subject::alone(run, frame.width);
    let mut drawings = Vec::new();
    let mut tallest = 0.0_f64;
    for step in &layout.steps {
        let strip = subject_strip(&subject, (run, step.event), frame.width, frame.language);
        tallest = tallest.max(strip.height);
        drawings.push(strip.svg);
    }

    for part in layout.parts.iter_mut().filter(|part| part.role == Role::Subject) {
        part.strip.height = tallest;
    }
    layout.height = super::stack(&mut layout.parts);
    drawings
}
