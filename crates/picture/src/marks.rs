//! A tree of marks with CSS classes. The page renders it as DOM elements, and exports write it as SVG text.

use super::path::{Path, written};
use super::svg::{ColourScheme, TOKENS, words};
use super::text_metrics;
use faultline_text::markup::escaped;

/// A drawable element.
#[derive(Clone, Debug, PartialEq)]
pub enum Mark {
    Path { class: &'static str, path: String },
    Words { class: String, x: f64, y: f64, words: String },
    Group(Group),
}

/// Marks that belong together.
#[derive(Clone, Debug, PartialEq)]
pub struct Group {
    /// Identifies it among its siblings, across steps.
    pub key: u32,
    pub class: String,
    pub marks: Vec<Mark>,
}

/// A builder for a list of marks.
#[derive(Default)]
pub(super) struct Marks(pub Vec<Mark>);

impl Marks {
    pub fn path(&mut self, class: &'static str, draw: impl FnOnce(&mut Path)) {
        let mut path = Path::default();
        draw(&mut path);
        if !path.is_empty() {
            self.0.push(Mark::Path { class, path: path.text() });
        }
    }

    pub fn words(&mut self, class: impl Into<String>, x: f64, y: f64, words: &str) {
        if !words.is_empty() {
            self.0.push(Mark::Words { class: class.into(), x, y, words: words.to_owned() });
        }
    }

    pub fn group(self, key: u32, class: String) -> Group {
        Group { key, class, marks: self.0 }
    }
}

pub(super) fn corners(x: f64, y: f64, width: f64, height: f64) -> [(f64, f64); 4] {
    [(x, y), (x + width, y), (x + width, y + height), (x, y + height)]
}

/// A file's margin and title font size, in pixels.
const MARGIN: f64 = 16.0;
const TITLE: f64 = 16.0;

/// A standalone SVG file.
pub(super) struct File<'a> {
    pub class: &'a str,
    pub width: f64,
    pub height: f64,
    /// Drawn above the marks.
    pub title: &'a str,
    /// The style sheet, which the page loads too.
    pub style: &'a str,
}

impl File<'_> {
    /// The SVG text.
    pub fn write(&self, marks: &[Group], colour_scheme: ColourScheme) -> String {
        // Renderers other than browsers know no CSS variables.
        let flow = format!("svg{{font-family:system-ui,sans-serif}}rect{{fill:var(--ground)}}{}", self.style);
        let resolved = |is_dark: bool| {
            TOKENS.iter().fold(flow.clone(), |flow, (name, light, dark)| {
                flow.replace(&format!("var(--{name})"), if is_dark { dark } else { light })
            })
        };
        let style = match colour_scheme {
            ColourScheme::Both => format!("{}@media(prefers-color-scheme:dark){{{}}}", resolved(false), resolved(true)),
            _ => resolved(colour_scheme == ColourScheme::Dark),
        };
        let wide = self.width.max(text_metrics::width(self.title) / text_metrics::LABEL_PX * TITLE);
        let class = self.class;
        let top = 2.0 * MARGIN + TITLE;
        let [width, height, margin, top, size] =
            [wide + 2.0 * MARGIN, top + self.height, MARGIN, top, TITLE].map(written);
        let title = escaped(self.title);
        let mut text = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"{class}\" width=\"{width}\" height=\"{height}\" \
             viewBox=\"-{margin} -{top} {width} {height}\" role=\"img\"><title>{title}</title>\
             <style>{style}</style>\n\
             <rect x=\"-{margin}\" y=\"-{top}\" width=\"{width}\" height=\"{height}\"/>\n\
             <text y=\"-{margin}\" font-size=\"{size}\">{title}</text>\n"
        );
        for each in marks {
            group(&mut text, each);
            text.push('\n');
        }
        text.push_str("</svg>\n");
        text
    }
}

fn group(text: &mut String, group: &Group) {
    text.push_str(&format!("<g class=\"{}\">", group.class));
    for mark in &group.marks {
        match mark {
            Mark::Path { class, path } => text.push_str(&format!("<path class=\"{class}\" d=\"{path}\"/>")),
            Mark::Words { class, x, y, words: said } => words(text, class, *x, *y, said),
            Mark::Group(inner) => self::group(text, inner),
        }
    }
    text.push_str("</g>");
}
