//! Exports of a run, or of a range of it, for posts, documents and other tools (`docs/guide/exports.md`).
//!
//! There is no I/O here: the command line and the page's worker share this code, which keeps it out of the page's
//! initial load. An [`Export`] is a run with its link and an [`EventRange`], and [`Export::write`] gives its text in a
//! [`Form`]. Start reading there, and then at [`framed`], which resolves the link and from which every format is
//! written. The drawing itself is in `faultline-picture`.
//!
//! | Module | Job |
//! | --- | --- |
//! | `picture`, `animated`, `live` | the timeline as a still and as an animated SVG; stills and animations of Live |
//! | `mermaid`, `shiviz`, [`json`], `table`, `sql` | the text formats |
//! | [`animated_gif`] | the frames and the encoder of a GIF |
//! | [`card`] | preview cards for links |
//! | [`carrier`] | the link inside an exported file, by which the file reopens its run |
//! | [`history`] | recorded histories that a user opens: read, checked and prepared for drawing |
//! | [`wire`] | the worker's export requests and responses |
//!
//! This crate turns no SVG into pixels. The command line uses `faultline-raster` for that. In a browser only the main
//! thread can draw an SVG, so it rasterises the worker's SVG and sends the pixels back. A GIF's frames are cut from one
//! such image.

mod animated;
pub mod animated_gif;
pub mod card;
pub mod carrier;
pub mod encoding;
mod export;
pub mod history;
pub mod json;
mod live;
mod mermaid;
mod palette;
mod picture;
mod shiviz;
mod sql;
mod table;
#[cfg(test)]
mod tests;
pub mod wire;

pub use export::{Export, ImageFrame, SMALL_PX, WIDTH_PX, WIDTHS_PX};
use faultline_figure::ShownRun;
use faultline_scenario::link::Range;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;
use faultline_text::say;

/// An export format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// The link's picture as a still SVG image.
    Picture,
    /// The same for a phone.
    Small,
    /// The same as an animated SVG, which needs no script.
    Animation,
    /// A Mermaid sequence diagram.
    Mermaid,
    /// A log with vector clocks, for ShiViz.
    ShiViz,
    /// JSON Lines: the events, the verdicts and a summary.
    Json,
    /// The events as tab-separated values.
    Table,
    /// The statements of a program's `Database`, for a real server.
    Sql,
}

impl Form {
    pub const ALL: &[Form] =
        &[Form::Picture, Form::Small, Form::Animation, Form::Mermaid, Form::ShiViz, Form::Json, Form::Table, Form::Sql];

    /// The format's name on the command line.
    pub fn word(self) -> &'static str {
        match self {
            Form::Picture => "svg",
            Form::Small => "small-svg",
            Form::Animation => "animated-svg",
            Form::Mermaid => "mermaid",
            Form::ShiViz => "shiviz",
            Form::Json => "json",
            Form::Table => "table",
            Form::Sql => "sql",
        }
    }

    /// The format with this name.
    pub fn of(word: &str) -> Option<Form> {
        Form::ALL.iter().copied().find(|form| form.word() == word)
    }
}

/// An inclusive range of a run's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventRange {
    pub first: EventIndex,
    pub last: EventIndex,
}

impl EventRange {
    /// The events in a time range. `None` if there are none.
    pub fn of(run: &ShownRun, range: Range) -> Option<EventRange> {
        let at = |event: &u32| run.trace.steps[*event as usize].at;
        let events = &run.trace.events;
        let first = range.from.map_or(0, |from| events.partition_point(|event| at(event) < from));
        let end = range.to.map_or(events.len(), |to| events.partition_point(|event| at(event) <= to));
        let last = end.checked_sub(1).filter(|last| *last >= first)?;
        Some(EventRange { first: first as EventIndex, last: last as EventIndex })
    }

    pub fn events(self) -> std::ops::RangeInclusive<EventIndex> {
        self.first..=self.last
    }

    pub fn contains(self, event: EventIndex) -> bool {
        self.events().contains(&event)
    }
}

fn nothing_happens() -> Text {
    say!(
        "Nothing happens in this part of the run: choose a range with at least one event",
        "所选范围内没有事件：请选择至少包含一个事件的范围"
    )
}

/// The error for a range that exceeds a format's limit.
fn too_long(form: &str, form_zh: &str, most: usize, of: &str, of_zh: &str) -> Text {
    say!(
        "This part of the run is too long for {form}, which is limited to {most} {of}: choose a shorter part",
        "所选范围过长，{form_zh}最多容纳 {most} {of_zh}：请缩小范围"
    )
}
