//! The share dialog's settings, and the export request that they produce.

use super::format::Format;
use crate::ui::draft::time;
use crate::ui::embedding::height;
use crate::ui::environment;
use crate::ui::views::Breakpoint;
use faultline_export::carrier;
use faultline_export::{ImageFrame, SMALL_PX, WIDTH_PX};
use faultline_figure::ShownRun;
use faultline_figure::subject::suited_to;
use faultline_scenario::link::{self, Link, Picture, Range};
use faultline_sim::time::Instant;
use faultline_state::{Frame, Section, State, Theme, address};
use faultline_text::say;
use faultline_text::{Language, Text};
use std::cell::Cell;

/// The limits of an embed's height.
pub const HEIGHT_PX_MIN: u32 = 320;
pub const HEIGHT_PX_MAX: u32 = 1_200;

thread_local! {
    /// The frame that the user chose last, in the editor or in the share dialog.
    static CHOSEN_FRAME: Cell<Option<ImageFrame>> = const { Cell::new(None) };
}

/// By default, an image is as wide as the figure on this screen, and names its source.
pub fn image_frame() -> ImageFrame {
    CHOSEN_FRAME.get().unwrap_or_else(|| {
        let mut frame = ImageFrame::default();
        frame.width_px = Some(if environment::breakpoint(false) == Breakpoint::Phone { SMALL_PX } else { WIDTH_PX });
        frame.has_source = true;
        frame
    })
}

pub fn remember_image_frame(frame: ImageFrame) {
    CHOSEN_FRAME.set(Some(frame));
}

#[derive(Clone, PartialEq)]
pub struct Settings {
    pub format: Format,
    /// Open at the playhead's position.
    pub from_here: bool,
    /// Show all of a long run in an image, not only the decisive part.
    pub whole: bool,
    /// The time range as typed. Either end may be empty.
    pub from: String,
    pub to: String,
    pub language: Option<Language>,
    /// Without one, a link follows its reader's theme, and an image has that of this page.
    pub theme: Option<faultline_link::Theme>,
    /// An SVG image follows its reader's theme instead.
    pub follows_reader: bool,
    pub image: ImageFrame,
    /// A file has the user's program, so that it can be reopened.
    pub includes_code: bool,
    pub read_only: bool,
    pub autoplay: bool,
    pub repeats: bool,
    /// An embed shows its steps one by one.
    pub reveals: bool,
    pub view: Option<Section>,
    /// The height of an embed, as it was typed. If it is empty, the embed is as tall as its run needs.
    pub height: String,
}

impl Settings {
    /// The defaults. If the user has paused the run, the link opens at that position.
    pub fn new(state: &State) -> Settings {
        let player = &state.player;
        let range = player.range;
        let written = |instant: Option<Instant>| instant.map_or_else(String::new, |instant| instant.to_string());
        let mut image = image_frame();
        // A QR code that was chosen for another run would give this program away.
        image.has_qr_code &= !has_code(state);
        Settings {
            format: Format::Link,
            from_here: player.is_paused(),
            whole: false,
            from: written(range.from),
            to: written(range.to),
            language: None,
            theme: None,
            follows_reader: false,
            image,
            includes_code: false,
            read_only: false,
            autoplay: false,
            repeats: false,
            reveals: false,
            view: None,
            height: String::new(),
        }
    }

    pub fn range(&self) -> Result<Range, Text> {
        let read = |typed: &str| match time(typed).as_str() {
            "" => Ok(None),
            typed => typed.parse().map(Some).map_err(|_| UNREADABLE),
        };
        let range = Range { from: read(&self.from)?, to: read(&self.to)? };
        let backwards = range.from.zip(range.to).is_some_and(|(from, to)| from > to);
        if backwards { Err(BACKWARDS) } else { Ok(range) }
    }

    pub fn height_px(&self) -> Result<Option<u32>, Text> {
        if self.height.trim().is_empty() {
            return Ok(None);
        }
        let typed = self.height.trim().parse().ok();
        typed.filter(|height| (HEIGHT_PX_MIN..=HEIGHT_PX_MAX).contains(height)).map(Some).ok_or_else(|| {
            say!(
                "The height must be between {HEIGHT_PX_MIN} and {HEIGHT_PX_MAX}",
                "高度须为 {HEIGHT_PX_MIN} 到 {HEIGHT_PX_MAX} 之间的数"
            )
        })
    }

    /// The export request for the current run.
    pub fn request(&self, state: &State) -> Result<ExportRequest, Text> {
        let range = self.range()?;
        let height_px = if self.format.has(Setting::Height) { self.height_px()? } else { None };
        let reveals = self.reveals && self.format.has(Setting::Reveal) && !state.player.is_sandbox();
        let shown = State { frame: Frame { reveals, ..state.frame }, ..state.clone() };
        let state = &shown;

        let fitting = || height::estimated(state, self.view.is_some());
        let frame_height_px = if self.format.is_interactive() { height_px.unwrap_or_else(fitting) } else { 0 };
        let mut link = address::to_share(state, self.from_here && self.format.has(Setting::FromHere));
        link.play = (range != Range::default()).then_some(range);
        link.theme = self.theme;
        // The author's words are in one language, and the rest of an embed must match them.
        let is_worded = self.format.is_embedded() && link.scenario.figure_edits.is_some();
        link.language = self.language.or(is_worded.then_some(state.language));
        if self.format.is_embedded() {
            link.view = self.view.iter().map(|section| section.key().to_owned()).collect();
            link.view.extend(reveals.then(|| link::REVEAL.to_owned()));
        }
        // A file has one language and one theme, which default to the page's.
        let language = self.language.unwrap_or(state.language);
        let mut drawn = Link { language: Some(language), view: Vec::new(), ..link.clone() };
        if drawn.picture != Some(Picture::Pair) {
            drawn = Link { compare: Vec::new(), beside: None, ..drawn };
        }
        if self.format.draws() && !(self.follows_reader && self.format.is_svg()) {
            drawn.theme = Some(self.theme.unwrap_or_else(|| theme_on_screen(state.theme)));
        }
        if self.whole && range == Range::default() && self.format.has(Setting::WholeRun) {
            drawn.play = Some(Range { from: Some(Instant::START), to: None });
        }
        if !self.format.is_linked() {
            link = drawn.clone();
        } else if let Some(first) = address::first_try(state).filter(|_| link.at.is_none() && link.play.is_none()) {
            link = Link { scenario: first, digest: None, ..link };
        } else if let Some(lesson) =
            address::of_demonstration(state).filter(|_| link.at.is_none() && link.play.is_none())
        {
            // While its first try plays, a sandbox is passed on as the lesson, and not as the inputs so far.
            link = Link { scenario: lesson.scenario, digest: None, picture: None, ..link };
            link.view.extend(self.format.is_embedded().then(|| link::TRIES.to_owned()));
        }
        let page = scenario_page(&link, language);
        let host = page.as_ref().filter(|_| self.format == Format::Markdown);
        let hosted_image = host.and_then(|page| hosted_image(page, &link, &state.player.run));
        Ok(ExportRequest {
            settings: self.clone(),
            link,
            drawn,
            page,
            hosted_image,
            height_px,
            frame_height_px,
            title: state.player.title(),
            name: name(state),
        })
    }
}

const UNREADABLE: Text = Text::new("Enter a time such as 2.5ms, 40ms or 1s", "请输入时间，如 2.5ms、40ms 或 1s");
const BACKWARDS: Text = Text::new("The range ends before it starts", "范围的终点早于起点");

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Setting {
    FromHere,
    Range,
    WholeRun,
    Language,
    Theme,
    ReadOnly,
    Autoplay,
    Repeats,
    Reveal,
    View,
    Height,
    /// The width, the source line and the QR code.
    Frame,
}

impl Format {
    /// Whether a setting applies to this format.
    pub fn has(self, setting: Setting) -> bool {
        match setting {
            Setting::FromHere => self.is_linked() && self != Format::Embed,
            Setting::Range => true,
            Setting::WholeRun => self.is_image(),
            Setting::Language => true,
            Setting::Theme => self == Format::Link || self.is_interactive() || self.is_image(),
            Setting::ReadOnly | Setting::View | Setting::Height => self.is_embedded(),
            Setting::Reveal => matches!(self, Format::Embed | Format::Frame),
            Setting::Frame => self.is_image(),
            Setting::Autoplay => self == Format::Embed,
            Setting::Repeats => matches!(self, Format::Embed | Format::Frame | Format::Gif),
        }
    }
}

/// A request to export the current run in one format.
#[derive(Clone, PartialEq)]
pub struct ExportRequest {
    pub settings: Settings,
    pub link: Link,
    /// The link that the export worker renders.
    pub drawn: Link,
    /// The scenario's static page, if the site has it and its preview is true of the link.
    page: Option<String>,
    /// The public URL of the image that Markdown refers to, if the site has it.
    pub hosted_image: Option<String>,
    /// The height that the user chose for an embed.
    pub height_px: Option<u32>,
    /// The height of the iframe, in a format that has one.
    pub frame_height_px: u32,
    /// The run's question.
    pub title: Text,
    /// The file name without its extension.
    pub name: String,
}

impl ExportRequest {
    pub fn format(&self) -> Format {
        self.settings.format
    }

    pub fn reveals(&self) -> bool {
        self.link.view.iter().any(|view| view == link::REVEAL)
    }

    /// The app's URL for the link.
    pub fn address(&self) -> String {
        environment::site_url() + &self.link.fragment()
    }

    /// What a file says of its link.
    pub fn file_address(&self) -> String {
        let is_private = self.link.has_code() && !self.settings.includes_code;
        carrier::address(&environment::site_url(), &self.link.to_string(), is_private, self.settings.image)
    }

    /// The URL to share: the scenario's static page if there is one, else the app's.
    pub fn share_url(&self) -> String {
        self.page.clone().unwrap_or_else(environment::site_url) + &self.link.fragment()
    }

    /// The title in the export's language.
    pub fn title_in(&self, language: Language) -> &str {
        self.title.in_language(self.link.language.unwrap_or(language))
    }
}

fn name(state: &State) -> String {
    let player = &state.player;
    let spec = player.scenario_spec.map(|spec| spec.0);
    let id = spec.map_or_else(|| player.run.scenario.protocol.id(), |spec| spec.id);
    let is_own = spec.and_then(|spec| address::CATALOGUE.scenario_of(spec)) == Some(player.run.scenario.clone());
    // One post may contain two runs of the same scenario.
    let own = if is_own { String::new() } else { format!("-{:08x}", player.run.digest.short()) };
    let pair = if state.chosen_picture() == Picture::Pair { "-pair" } else { "" };
    format!("faultline-{id}{own}{pair}")
}

/// Whether the link of what is shown contains a user's program.
pub fn has_code(state: &State) -> bool {
    address::to_share(state, false).has_code()
}

/// The static page whose preview has the link's question, answer and run.
fn scenario_page(link: &Link, language: Language) -> Option<String> {
    let entry = link.scenario_spec?;
    let scenario = &link.scenario;
    let is_same_question = scenario.about.as_ref().is_some_and(|about| about.property == entry.about);
    let is_previewed = link.is_as_written(address::CATALOGUE)
        && is_same_question
        && scenario.figure_edits.is_none()
        && link.diagram() != Some(Picture::Pair);
    if is_previewed { environment::page_of(&format!("s/{}", entry.id), language) } else { None }
}

/// The build renders two images of the whole run beside each scenario's page.
fn hosted_image(page: &str, link: &Link, run: &ShownRun) -> Option<String> {
    let name = match link.picture.filter(|_| link.play.is_none())? {
        Picture::Timeline => "run.svg",
        picture if picture == suited_to(run) => "figure.svg",
        _ => return None,
    };
    Some(format!("{page}{name}"))
}

pub fn theme_on_screen(theme: Theme) -> faultline_link::Theme {
    match theme {
        Theme::Light => faultline_link::Theme::Light,
        Theme::Dark => faultline_link::Theme::Dark,
        Theme::Auto if environment::matches("(prefers-color-scheme: dark)") => faultline_link::Theme::Dark,
        Theme::Auto => faultline_link::Theme::Light,
    }
}
