//! A [resolved link](Resolved) in a frame: its steps, its pair or its subject as strips, from top to bottom.
//!
//! An image, its editor, an animation, a slide and an embed that reveals its steps all draw this one layout.

mod animation;
mod parts;
mod slide;
mod steps;

pub use animation::{Animation, Patch};
pub use parts::footer;
pub use slide::Slide;
pub use steps::Step;

use crate::flow::Area;
use crate::source::{self, Source};
use crate::steps::{Strip, WIDTH_PX_MIN};
use crate::svg::{self, ColourScheme, Document, moved};
use faultline_figure::Resolved;
use faultline_figure::ShownRun;
use faultline_figure::pair::Pair;
use faultline_scenario::link::Picture;
use faultline_sim::trace::EventIndex;
use faultline_text::{Language, Text};
use std::ops::RangeInclusive;

/// Tells the reader of an edited figure what to rely on.
pub const EDITED: Text = Text::new(
    "Edited by its author. The order, the faults and the verdict come from the run.",
    "此图经作者编辑。顺序、故障和结论均来自实际运行。",
);

/// All that an outlet adds to a link.
#[derive(Clone)]
#[non_exhaustive]
pub struct Frame {
    pub width: f64,
    pub language: Language,
    /// A single run has the rows at these events.
    pub events: RangeInclusive<EventIndex>,
    pub source: Option<Source>,
    /// Whether it has only the rows, because the outlet shows the title, the notice and the subject around them.
    pub(crate) is_bare: bool,
}

impl Frame {
    /// The whole figure, with its title.
    pub fn image(width: f64, language: Language) -> Frame {
        let width = width.floor().max(WIDTH_PX_MIN);
        Frame { width, language, events: 0..=EventIndex::MAX, source: None, is_bare: false }
    }

    pub fn bare(width: f64, language: Language) -> Frame {
        Frame { is_bare: true, ..Frame::image(width, language) }
    }
}

/// What is laid out. It does not depend on the width.
pub(crate) struct Contents<'a> {
    pub run: &'a ShownRun,
    pub pair: Option<Pair<'a>>,
    /// Without them, it has only the subject and the verdict.
    pub has_steps: bool,
    pub title: String,
    pub caption: String,
}

impl<'a> Contents<'a> {
    fn of(figure: &'a Resolved, frame: &Frame) -> Contents<'a> {
        let words = |text: Text| text.in_language(frame.language).to_owned();
        Contents {
            run: figure.run(),
            pair: figure.pair(),
            has_steps: figure.picture() != Picture::Subject,
            title: words(figure.file_title()),
            caption: if frame.is_bare { String::new() } else { words(figure.caption()) },
        }
    }
}

#[non_exhaustive]
pub struct Layout {
    pub width: f64,
    pub height: f64,
    pub parts: Vec<Part>,
    /// The order in which the parts are revealed.
    pub steps: Vec<Step>,
    /// The side of a pair that is the link's own run; 0 for a single run.
    pub own: usize,
    /// Whether a band marks a pair's key difference.
    pub has_band: bool,
    language: Language,
    title: String,
}

/// A strip across the whole figure.
#[non_exhaustive]
pub struct Part {
    pub role: Role,
    pub top: f64,
    pub strip: Strip,
    /// What stands in its place until it is revealed.
    pub blank: String,
    /// What a screen reader says.
    pub spoken: String,
    /// The names and the rows in it.
    pub targets: Vec<Target>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub enum Role {
    /// The title, the caption or a footer, which is never hidden.
    Text,
    /// The columns' names, and the titles of a pair's sides.
    Heading,
    /// The index of each side's row.
    Rows([Option<usize>; 2]),
    Subject,
}

/// Where something is drawn that the user can edit. The area is relative to its part.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Target {
    pub side: usize,
    /// That of a column in a heading, and of a row elsewhere.
    pub index: usize,
    pub area: Area,
}

impl Layout {
    /// The timeline and Live have layouts of their own.
    pub fn suits(picture: Picture) -> bool {
        matches!(picture, Picture::Steps | Picture::Pair | Picture::Subject)
    }

    pub fn of(figure: &Resolved, frame: &Frame) -> Layout {
        Layout::with(&Contents::of(figure, frame), frame)
    }

    pub(crate) fn with(contents: &Contents, frame: &Frame) -> Layout {
        let mut parts = Vec::new();
        if !frame.is_bare {
            parts.push(parts::heading_text(contents, frame));
        }
        parts.extend(parts::body(contents, frame));
        if !frame.is_bare {
            parts.push(parts::closing_text(contents, frame));
            parts.push(Part::of(Role::Text, source::footer(frame.source.as_ref(), frame.width, frame.language)));
        }

        let height = stack(&mut parts);

        let has_band = contents.pair.as_ref().is_some_and(|pair| pair.has_band && pair.first_difference.is_some());
        Layout {
            width: frame.width,
            height,
            steps: steps::of(contents, &parts, frame),
            parts,
            own: contents.pair.as_ref().map_or(0, |pair| pair.own),
            has_band,
            language: frame.language,
            title: contents.title.clone(),
        }
    }

    /// How many parts come before the rest is hidden, once so many steps are revealed.
    pub fn parts_shown(&self, steps: usize) -> usize {
        if steps >= self.steps.len() {
            return self.parts.len();
        }
        match steps.checked_sub(1) {
            Some(last) => self.steps[last].parts,
            None => self.parts.iter().take_while(|part| matches!(part.role, Role::Text | Role::Heading)).count(),
        }
    }

    /// How many steps have happened when the playhead is at this event.
    pub fn steps_until(&self, event: EventIndex) -> usize {
        self.steps.iter().take_while(|step| step.event <= event).count()
    }

    /// Its marks on their background, once so many steps are revealed.
    pub fn elements(&self, steps: usize) -> String {
        let shown = self.parts_shown(steps);
        let mut text = String::new();
        svg::rect(&mut text, "ground", Area { x: 0.0, y: 0.0, width: self.width, height: self.height }, 0.0);
        for (index, part) in self.parts.iter().enumerate() {
            let marks = part.marks(index < shown, shown == self.parts.len());
            if !marks.is_empty() {
                text += &moved(&marks, 0.0, part.top);
            }
        }
        text
    }

    /// The whole figure as a file, which carries the run's link.
    pub fn write(&self, colour_scheme: ColourScheme, address: &str) -> String {
        self.document(self.height, address).write(&self.elements(usize::MAX), colour_scheme, "")
    }

    fn document<'a>(&'a self, height: f64, address: &'a str) -> Document<'a> {
        Document { size: (self.width, height), language: self.language, title: &self.title, address }
    }
}

/// Places the parts below each other, and returns their height in whole pixels.
fn stack(parts: &mut [Part]) -> f64 {
    let mut height = 0.0;
    for part in parts {
        part.top = height;
        height += part.strip.height;
    }
    height.ceil()
}

impl Part {
    fn of(role: Role, strip: Strip) -> Part {
        Part { role, top: 0.0, strip, blank: String::new(), spoken: String::new(), targets: Vec::new() }
    }

    /// Until the end, the page draws a heading without the colour that would give its run's verdict away.
    pub fn marks(&self, is_shown: bool, is_finished: bool) -> String {
        match self.role {
            Role::Text => self.strip.svg.clone(),
            _ if !is_shown => self.blank.clone(),
            Role::Heading if !is_finished => format!("<g class=\"undecided\">{}</g>", self.strip.svg),
            _ => self.strip.svg.clone(),
        }
    }
}
