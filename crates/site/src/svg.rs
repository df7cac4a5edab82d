//! Minifies the site's pictures, which are most of its text.
//!
//! Colours stay presentation attributes, so a picture still renders under a strict content security policy and in
//! programs without CSS.

use faultline_export::{Export, Form};
use faultline_picture::svg::TOKENS;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_text::Text;
use maud::{Markup, PreEscaped};

/// Attributes that repeat SVG's initial value or what the root sets.
const DEFAULTS: [&str; 4] = ["fill=\"none\"", "stroke=\"none\"", "stroke-width=\"1\"", "rx=\"0\""];

/// The picture of a run, for light and dark themes.
pub(crate) fn picture(run: &Run, link: &Link) -> Result<String, Text> {
    Export::of(run, link)?.write(Form::Picture).map(|exported| compact(&exported))
}

/// Relies on the exporter's output: `<` only starts tags, and every mark has its own `fill`.
fn compact(exported: &str) -> String {
    let mut svg = String::with_capacity(exported.len());
    let mut previous = "";
    for piece in exported.split('<').skip(1) {
        let (tag, content) = piece.split_once('>').unwrap_or((piece, ""));
        let name = tag.split(' ').next().unwrap_or(tag);
        match name {
            "path" | "rect" | "text" => {
                let content = if name == "text" { content } else { "" };
                svg.extend(["<", &shortened(tag, is_redundant), ">", content]);
            }
            "style" => svg.extend(["<style>", &dark_rules(exported)]),
            "svg" if svg.is_empty() => svg.extend(["<", tag, " fill=\"none\">"]),
            "title" | "metadata" => svg.extend(["<", piece]),
            // The end of a container without children: its start tag is the last thing written.
            "/svg" | "/g" if previous == &name[1..] => svg.truncate(svg.rfind('<').unwrap_or_default()),
            _ => svg.extend(["<", tag, ">"]),
        }
        previous = name;
    }
    svg + "\n"
}

/// An attribute with its position or length in whole pixels: the digits after the point are most of what does not compress.
fn rounded(attribute: &str) -> String {
    let length =
        attribute.split_once("=\"").filter(|(name, _)| ["x", "y", "width", "height", "textLength"].contains(name));
    match length.and_then(|(name, value)| Some((name, value.trim_end_matches('"').parse::<f64>().ok()?))) {
        Some((name, value)) => format!("{name}=\"{}\"", value.round()),
        None => attribute.to_owned(),
    }
}

/// Uses `h` and `v` for axis-parallel lines, and drops the zero before a decimal point.
fn short_path(path: &str) -> String {
    let mut short = String::with_capacity(path.len());
    let starts: Vec<usize> = path.match_indices(char::is_alphabetic).map(|(at, _)| at).chain([path.len()]).collect();
    for command in starts.windows(2).map(|span| &path[span[0]..span[1]]) {
        let is_number = |text: &&str| text.trim_start().parse::<f64>().is_ok();
        let horizontal = command.strip_prefix('l').and_then(|line| line.strip_suffix(" 0")).filter(is_number);
        let vertical = command.strip_prefix("l0").filter(|rest| rest.starts_with([' ', '-'])).filter(is_number);
        match (horizontal, vertical) {
            (Some(x), _) => short.extend(["h", x]),
            (_, Some(y)) => short.extend(["v", y.trim_start()]),
            _ => short.push_str(command),
        }
    }
    short.replace(" 0.", " .").replace("-0.", "-.")
}

/// An SVG picture for an HTML document, where values of one word or number need no quotes.
pub(crate) fn inline(picture: &str) -> Markup {
    let mut html = String::with_capacity(picture.len());
    for piece in picture.split('<').skip(1) {
        let (tag, content) = piece.split_once('>').unwrap_or((piece, ""));
        let tag = &shortened(tag, |attribute| attribute.starts_with("data-"));
        html.push('<');
        let parts: Vec<&str> = tag.split('"').collect();
        for (place, part) in parts.iter().enumerate() {
            let is_word =
                !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-".contains(&byte));
            // An unquoted value would swallow the slash of a self-closing tag.
            let needs_quotes = place % 2 == 1 && (!is_word || parts.get(place + 1) == Some(&"/"));
            let quote = if needs_quotes { "\"" } else { "" };
            html.extend([quote, part, quote]);
        }
        html.extend([">", content]);
    }
    PreEscaped(html)
}

/// A mark's tag without some attributes, and with shorter numbers.
fn shortened(tag: &str, is_dropped: fn(&str) -> bool) -> String {
    let Some((name @ ("path" | "rect" | "text"), attributes)) = tag.split_once(' ') else { return tag.to_owned() };
    let mut short = name.to_owned();
    for attribute in attributes.trim_end_matches('/').split_inclusive("\" ").map(str::trim_end) {
        match attribute.strip_prefix("d=\"") {
            Some(path) => short.extend([" d=\"", &short_path(path.trim_end_matches('"')), "\""]),
            None if is_dropped(attribute) => {}
            None => short.extend([" ", &rounded(attribute)]),
        }
    }
    short + if tag.ends_with('/') { "/" } else { "" }
}

/// The dark theme selects by colour, and no script runs in an image.
fn is_redundant(attribute: &str) -> bool {
    DEFAULTS.contains(&attribute) || ["class=", "data-"].iter().any(|name| attribute.starts_with(name))
}

/// One rule for each light colour that the picture uses as a fill or a stroke.
fn dark_rules(exported: &str) -> String {
    let mut rules = String::new();
    for (_, light, dark) in TOKENS {
        for property in ["fill", "stroke"] {
            let attribute = format!("{property}=\"{light}\"");
            if exported.contains(&attribute) {
                rules.push_str(&format!("[{attribute}]{{{property}:{dark}}}"));
            }
        }
    }
    format!("@media (prefers-color-scheme:dark){{{rules}}}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_keep_their_paint_and_text() {
        let exported = r##"<svg class="paper">
<title>a > b </title>
<style>
.paper path.line{stroke:#E4EBEF}
</style>
<path class="a line" fill="none" stroke="#14212B" stroke-width="4" data-event="1 2" d="M0 0l1 1"/>
<text class="status" fill="#F5F7F8" x="1"> a="b" > c</text>
<text class="label" fill="#14212B" text-anchor="end" x="1">&lt;</text>
<g transform="translate(0 1)"></g>
</svg>
"##;
        let expected = concat!(
            r##"<svg class="paper" fill="none"><title>a > b </title><style>@media (prefers-color-scheme:dark){"##,
            r##"[fill="#F5F7F8"]{fill:#0F161B}[fill="#14212B"]{fill:#E4EBEF}"##,
            r##"[stroke="#14212B"]{stroke:#E4EBEF}}</style><path stroke="#14212B" stroke-width="4" d="M0 0l1 1"/>"##,
            r##"<text fill="#F5F7F8" x="1"> a="b" > c</text>"##,
            r##"<text fill="#14212B" text-anchor="end" x="1">&lt;</text></svg>"##,
            "\n"
        );
        assert_eq!(compact(exported), expected);
    }

    #[test]
    fn paths_keep_their_geometry() {
        assert_eq!(short_path("M0 0l-8.5 0l0 10l0-0.5l10 0.5l0.5-10.5z"), "M0 0h-8.5v10v-.5l10 .5l0.5-10.5z");
        assert_eq!(short_path("M1 1l0 1 2 0a2 2 0 1 0 4 0"), "M1 1l0 1 2 0a2 2 0 1 0 4 0");
    }

    #[test]
    fn inline_pictures_keep_the_quotes_that_html_needs() {
        let picture = r#"<svg x="-1.5" class="a b" id=""><path d="z"/><text y="2">x="1" > &lt;</text></svg>"#;
        let expected = r#"<svg x=-1.5 class="a b" id=""><path d="z"/><text y=2>x="1" > &lt;</text></svg>"#;
        assert_eq!(inline(picture).0, expected);
    }

    #[test]
    fn a_light_colour_identifies_its_token() {
        let lights: std::collections::BTreeSet<_> = TOKENS.iter().map(|(_, light, _)| light).collect();
        assert_eq!(lights.len(), TOKENS.len());
    }
}
