//! An export with its link resolved, and with the frame of its images. Every format is written from this.

use crate::live::Live;
use crate::{Export, Form, animated, carrier, json, mermaid, picture, shiviz, sql, table};
use faultline_figure::Resolved;
use faultline_picture::layout::{self, Animation, Frame, Layout};
use faultline_picture::source::Source;
use faultline_picture::steps::Strip;
use faultline_scenario::link::Picture;
use faultline_text::Text;
use serde::{Deserialize, Serialize};
use std::ops::{Deref, RangeInclusive};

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

pub struct Framed<'a> {
    export: &'a Export<'a>,
    frame: ImageFrame,
    pub figure: Resolved<'a>,
}

impl<'a> Deref for Framed<'a> {
    type Target = Export<'a>;

    fn deref(&self) -> &Export<'a> {
        self.export
    }
}

impl<'a> Framed<'a> {
    pub fn of(export: &'a Export<'a>, frame: ImageFrame) -> Framed<'a> {
        Framed { export, frame, figure: Resolved::exported(export.link, export.run) }
    }

    /// Fails if the range is too long for the format, or if the run has nothing that it describes.
    pub fn write(&self, form: Form) -> Result<String, Text> {
        let width = self.width(if form == Form::Small { SMALL_PX } else { WIDTH_PX });
        match (form, self.figure.picture()) {
            (Form::ShiViz, _) => Ok(shiviz::write(self)),
            (Form::Json, _) => Ok(json::write(self)),
            (Form::Table, _) => Ok(table::write(self)),
            (Form::Sql, _) => sql::write(self),

            (Form::Mermaid, Picture::Timeline) => mermaid::write(self),
            (Form::Mermaid, _) => Ok(mermaid::write_steps(self)),

            (Form::Animation, Picture::Timeline) => animated::write(self),
            (Form::Animation, Picture::Live) => Live::of(self).animated(),
            (Form::Animation, _) => Ok(self.animation().write(self.colour_scheme, &self.address)),

            (_, Picture::Timeline) => picture::write(self, width <= f64::from(SMALL_PX)),
            (_, Picture::Live) => Ok(Live::of(self).still(width)),
            _ => Ok(Layout::of(&self.figure, &self.layout_frame(width)).write(self.colour_scheme, &self.address)),
        }
    }

    pub(crate) fn title(&self) -> String {
        self.figure.title().in_language(self.language).to_owned()
    }

    pub(crate) fn width(&self, usual_px: u32) -> f64 {
        self.frame.width_px.unwrap_or(usual_px).clamp(*WIDTHS_PX.start(), *WIDTHS_PX.end()).into()
    }

    pub(crate) fn footer(&self, width: f64) -> Strip {
        layout::footer(self.run, self.frame.source(&self.address).as_ref(), width, self.language)
    }

    pub(crate) fn animation(&self) -> Animation {
        Animation::of(&self.figure, &self.layout_frame(self.width(WIDTH_PX)))
    }

    fn layout_frame(&self, width: f64) -> Frame {
        let mut frame = Frame::image(width, self.language);
        frame.events = self.range.events();
        frame.source = self.frame.source(&self.address);
        frame
    }
}
