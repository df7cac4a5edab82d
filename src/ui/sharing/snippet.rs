//! HTML and Markdown snippets for posts. `docs/guide/embedding.md` describes the attributes.

use super::settings::ExportRequest;
use crate::ui::environment;
use faultline_figure::edits::text;
use faultline_link::Theme;
use faultline_scenario::link::{Link, TRIES};
use faultline_state::State;
use faultline_text::Language;
use faultline_text::markup::escaped_attribute;
use std::fmt::Write;

/// A linked image of the run.
pub fn markdown(request: &ExportRequest, language: Language) -> String {
    let text = ['\\', '[', ']', '<', '`', '*', '_', '&', '~', '$', '{', '|']
        .iter()
        .fold(request.title_in(language).to_owned(), |text, mark| text.replace(*mark, &format!("\\{mark}")));
    // An image that is not hosted is expected next to the document, under its download name.
    let picture = request.hosted_image.clone().unwrap_or_else(|| format!("{}.svg", request.name));
    format!("[![{text}]({picture})]({})\n", request.share_url())
}

/// A Markdown block with the run's link and its figure's edits.
pub fn edits(request: &ExportRequest, state: &State) -> String {
    let mut link = Link { at: None, view: Vec::new(), digest: None, ..request.link.clone() };
    link.scenario.figure_edits = None;

    let figure = faultline_state::resolved::of(state).edits().unwrap_or_default();
    let description = state.player.run.stored_edits().map(|edits| edits.description.clone()).unwrap_or_default();
    text::block(&link.to_string(), &figure, &description, state.language)
}

/// The `<fault-line>` element with its script, and a fallback image if there is one.
pub fn element(request: &ExportRequest, language: Language, image_size: Option<(u32, u32)>) -> String {
    let settings = &request.settings;
    // The element's attributes carry these settings, so the link omits them.
    let bare = Link { play: None, theme: None, language: None, view: Vec::new(), ..request.link.clone() };
    let base = environment::site_url();
    let address = escaped_attribute(&format!("{base}{}", bare.fragment()));
    let mut attributes = String::new();
    let mut attribute = |name: &str, value: &str| {
        let written = match value {
            "" => write!(attributes, " {name}"),
            value => write!(attributes, " {name}=\"{}\"", escaped_attribute(value)),
        };
        written.expect("writing to a String cannot fail");
    };
    if let Some(height_px) = request.height_px {
        attribute("height", &height_px.to_string());
    }
    if let Some(range) = request.link.play {
        let instant =
            |instant: Option<_>| instant.map_or_else(String::new, |at: faultline_sim::time::Instant| at.to_string());
        attribute("play", &format!("{}-{}", instant(range.from), instant(range.to)));
    }
    let flags = [
        ("autoplay", settings.autoplay),
        ("loop", settings.repeats),
        ("readonly", settings.read_only),
        ("reveal", request.reveals()),
    ];
    flags.iter().filter(|(_, on)| *on).for_each(|(name, _)| attribute(name, ""));
    if let Some(theme) = request.link.theme {
        attribute("theme", if theme == Theme::Dark { "dark" } else { "light" });
    }
    if let Some(language) = request.link.language {
        attribute("lang", if language == Language::English { "en" } else { "zh" });
    }
    let tries = request.link.view.iter().any(|view| view == TRIES).then_some(TRIES);
    if let Some(view) = tries.or(settings.view.map(|section| section.key())) {
        attribute("view", view);
    }
    let script = escaped_attribute(&environment::file("fault-line.js"));
    let text = escaped_attribute(request.title_in(language));
    let picture = escaped_attribute(&request.name);
    // The image shows the ending.
    let fallback = match image_size.filter(|_| !request.reveals()) {
        Some((width, height)) => {
            format!("<img src=\"{picture}.svg\" width=\"{width}\" height=\"{height}\" alt=\"{text}\">")
        }
        None => text,
    };
    format!(
        "<script src=\"{script}\" defer></script>\n\
         <fault-line src=\"{address}\"{attributes}><a href=\"{address}\">{fallback}</a></fault-line>\n"
    )
}

pub fn frame(request: &ExportRequest, language: Language) -> String {
    plain_frame(&frame_address(request), request.title_in(language), request.frame_height_px)
}

pub fn plain_frame(address: &str, title: &str, height_px: u32) -> String {
    let address = escaped_attribute(address);
    let title = escaped_attribute(title);
    format!(
        "<iframe title=\"{title}\" loading=\"lazy\" width=\"100%\" height=\"{height_px}\" frameborder=\"0\" src=\"{address}\"></iframe>\n"
    )
}

/// The app's URL in embed mode.
pub fn frame_address(request: &ExportRequest) -> String {
    let framed = Link {
        embed: true,
        readonly: request.settings.read_only,
        repeats: request.settings.repeats,
        ..request.link.clone()
    };
    environment::site_url() + &framed.fragment()
}
