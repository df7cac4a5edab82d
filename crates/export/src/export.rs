//! A run with its link resolved, and with the frame of its images. Every format is written from this.

use crate::live::Live;
use crate::{EventRange, Form, animated, carrier, json, mermaid, nothing_happens, picture, shiviz, sql, table};
use faultline_figure::kind::Wanted;
use faultline_figure::{Resolved, ShownRun, named_run};
use faultline_link::Theme;
use faultline_picture::layout::{self, Animation, Frame, Layout};
use faultline_picture::source::Source;
use faultline_picture::steps::Strip;
use faultline_picture::svg::ColourScheme;
use faultline_scenario::link::{Link, Picture};
use faultline_scenario::run::Run;
use faultline_text::{Language, Text};
use serde::{Deserialize, Serialize};
use std::ops::{Deref, RangeInclusive};
use std::sync::Arc;

/// The width of a blog's column of text, and of a phone.
pub const WIDTH_PX: u32 = 680;
pub const SMALL_PX: u32 = 390;
/// The widths that an author can choose.
pub const WIDTHS_PX: RangeInclusive<u32> = 320..=1_600;

/// What an image adds to its link, besides a theme and a language.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ImageFrame {
    /// `None` is the format's usual one. A timeline is as wide as its range needs.
    pub width_px: Option<u32>,
    pub has_source: bool,
    /// It comes with the source, and is left out if the link does not fit.
    pub has_qr_code: bool,
}

impl ImageFrame {
    pub fn source(self, address: &str) -> Option<Source> {
        // A code of the bare site would not lead to the run.
        let has_qr_code = self.has_qr_code && carrier::is_address(address);
        (self.has_source || self.has_qr_code).then(|| Source::new(address, has_qr_code))
    }
}

/// An export job: a run, a range and presentation options.
#[derive(Clone)]
pub struct Export<'a> {
    pub(crate) run: Held<'a>,
    /// The link that identifies the run.
    pub link: &'a Link,
    /// The link to embed, with the page's URL if that is known. It is left out for a user's own program, whose source it
    /// contains; set it to the link to include that.
    pub address: String,
    pub range: EventRange,
    pub language: Language,
    pub colour_scheme: ColourScheme,
    pub frame: ImageFrame,
    picture: Picture,
    /// The second run that the link names.
    named: Option<Arc<ShownRun>>,
}

#[derive(Clone)]
pub(crate) enum Held<'a> {
    Own(Arc<ShownRun>),
    Lent(&'a ShownRun),
}

impl Deref for Held<'_> {
    type Target = ShownRun;

    fn deref(&self) -> &ShownRun {
        match self {
            Held::Own(run) => run,
            Held::Lent(run) => run,
        }
    }
}

impl<'a> Export<'a> {
    /// Exports the link's `play` range, in its language and theme. Fails if the range has no events.
    pub fn of(run: &Run, link: &'a Link) -> Result<Export<'a>, Text> {
        Export::new(Held::Own(Arc::new(run.clone().into())), link)
    }

    /// The same without a copy of the run, and with all that has been derived from it.
    #[doc(hidden)]
    pub fn of_shown(run: &'a ShownRun, link: &'a Link) -> Result<Export<'a>, Text> {
        Export::new(Held::Lent(run), link)
    }

    fn new(run: Held<'a>, link: &'a Link) -> Result<Export<'a>, Text> {
        let range = EventRange::of(&run, link.play.unwrap_or_default()).ok_or_else(nothing_happens)?;
        let language = link.language.unwrap_or(Language::English);
        let colour_scheme = match link.theme {
            None => ColourScheme::Both,
            Some(Theme::Light) => ColourScheme::Light,
            Some(Theme::Dark) => ColourScheme::Dark,
        };
        let frame = ImageFrame::default();
        let address = carrier::address("", &link.to_string(), link.has_code(), frame);

        let named = named_run(link, &run).map(Arc::new);
        let picture = Wanted::of(link).picture_beside(&run, named.as_deref());
        Ok(Export { run, link, address, range, language, colour_scheme, frame, picture, named })
    }

    #[doc(hidden)]
    pub fn figure(&self) -> Resolved<'_> {
        Resolved::of_parts(&self.run, self.link.scenario_spec, self.picture, self.named.as_deref())
    }

    /// The address, if it reopens the run.
    pub(crate) fn carried_link(&self) -> Option<&str> {
        Some(self.address.as_str()).filter(|address| carrier::is_address(address))
    }

    /// Whether the run is of a user's program, which the file must not give away.
    pub(crate) fn hides_source_of(&self, run: &Run) -> bool {
        run.scenario.own_source().is_some() && self.carried_link().is_none()
    }

    /// Writes the run in a format. Fails if the range is too long for it, or if the run has nothing that it describes.
    pub fn write(&self, form: Form) -> Result<String, Text> {
        let width = self.width(if form == Form::Small { SMALL_PX } else { WIDTH_PX });
        match (form, self.figure().picture()) {
            (Form::ShiViz, _) => Ok(shiviz::write(self)),
            (Form::Json, _) => Ok(json::write(self)),
            (Form::Table, _) => Ok(table::write(self)),
            (Form::Sql, _) => sql::write(self),

            (Form::Mermaid, Picture::Timeline) => mermaid::write(self),
            (Form::Mermaid, _) => Ok(mermaid::write_steps(self)),

            (Form::Animation, Picture::Timeline) => animated::write(self),
            (Form::Animation, Picture::Live) => Live::moving(self).animated(),
            (Form::Animation, _) => Ok(self.animation().write(self.colour_scheme, &self.address)),

            (_, Picture::Timeline) => picture::write(self, width <= f64::from(SMALL_PX)),
            (_, Picture::Live) => Ok(Live::of(self).still(width)),
            _ => Ok(Layout::of(&self.figure(), &self.layout_frame(width)).write(self.colour_scheme, &self.address)),
        }
    }

    pub(crate) fn title(&self) -> String {
        self.figure().file_title().in_language(self.language).to_owned()
    }

    pub(crate) fn width(&self, usual_px: u32) -> f64 {
        self.frame.width_px.unwrap_or(usual_px).clamp(*WIDTHS_PX.start(), *WIDTHS_PX.end()).into()
    }

    pub(crate) fn footer(&self, width: f64) -> Strip {
        layout::footer(&self.run, self.frame.source(&self.address).as_ref(), width, self.language)
    }

    pub(crate) fn animation(&self) -> Animation {
        Animation::of(&self.figure(), &self.layout_frame(self.width(WIDTH_PX)))
    }

    fn layout_frame(&self, width: f64) -> Frame {
        let mut frame = Frame::image(width, self.language);
        frame.events = self.range.events();
        frame.source = self.frame.source(&self.address);
        frame
    }
}
