//! Minifies the site's pictures, which are most of its text.
//!
//! In a file, colours stay presentation attributes, so it still renders under a strict content security policy and in
//! programs without CSS. An inline picture is painted by the page's style sheet.

use faultline_export::{Export, Form};
use faultline_figure::ShownRun;
use faultline_picture::svg::TOKENS;
use faultline_scenario::link::Link;
use faultline_text::Text;
use faultline_text::markup::escaped;
use maud::{Markup, PreEscaped};
use roxmltree::{Document, Node};

/// Attributes that repeat SVG's initial value or what the root sets.
const DEFAULTS: [(&str, &str); 8] = [
    ("fill", "none"),
    ("stroke", "none"),
    ("stroke-width", "1"),
    ("font-weight", "400"),
    ("transform", "translate(0 0)"),
    ("x", "0"),
    ("y", "0"),
    ("rx", "0"),
];
/// The attributes that marks of the same look have in common.
const PAINT: [&str; 8] =
    ["class", "fill", "stroke", "stroke-width", "stroke-dasharray", "font-size", "font-weight", "text-anchor"];
/// The layers of labels and of cards. Nothing covers their text, so it can be written last and in any order.
const SORTABLE: [&str; 2] = ["over", "heads"];

#[derive(Clone, Copy, PartialEq)]
enum Target {
    File,
    Inline,
}

type Attributes = Vec<(String, String)>;

#[derive(Default)]
struct Element {
    name: String,
    paint: Attributes,
    attributes: Attributes,
    /// Escaped.
    text: String,
    children: Vec<Element>,
}

/// The picture of a run as a file, for light and dark themes.
pub(crate) fn picture(run: &ShownRun, link: &Link) -> Result<String, Text> {
    export(run, link, Form::Picture)
}

/// The same in one of the forms that are SVG.
pub(crate) fn export(run: &ShownRun, link: &Link, form: Form) -> Result<String, Text> {
    Export::of_shown(run, link)?.write(form).map(|exported| minify(&exported, Target::File) + "\n")
}

/// An SVG picture for an HTML document.
pub(crate) fn inline(picture: &str) -> Markup {
    PreEscaped(minify(picture, Target::Inline))
}

fn minify(svg: &str, target: Target) -> String {
    let document = Document::parse(svg).expect("pictures are well-formed XML");
    let node = document.root_element();
    let mut root = Element { name: "svg".to_owned(), children: children(node, target, false), ..Element::default() };
    root.attributes.extend(node.default_namespace().map(|uri| ("xmlns".to_owned(), uri.to_owned())));
    root.attributes.extend(node.attributes().map(|it| (it.name().to_owned(), it.value().to_owned())));
    root.attributes.extend((target == Target::File).then(|| ("fill".to_owned(), "none".to_owned())));
    if let Some(style) = root.children.iter_mut().find(|child| child.name == "style") {
        style.text = dark_rules(svg);
    }
    let mut minified = String::with_capacity(svg.len());
    root.write(&mut minified, target);
    minified
}

fn children(parent: Node, target: Target, is_sortable: bool) -> Vec<Element> {
    let mut children = flattened(parent, target, is_sortable);
    if is_sortable {
        children.sort_by_cached_key(|child| (child.name == "text").then(|| child.paint.clone()));
    }
    merged(children, target)
}

/// A node's children, without empty containers and without groups that do nothing.
fn flattened(parent: Node, target: Target, is_sortable: bool) -> Vec<Element> {
    let mut elements = Vec::new();
    for node in parent.children().filter(Node::is_element) {
        let mut element = Element::of(node, target);
        let is_layer = node.attribute("class").is_some_and(|class| SORTABLE.contains(&class));
        if element.name == "g" && element.attributes.is_empty() && element.paint.is_empty() && !is_layer {
            elements.extend(flattened(node, target, is_sortable));
        } else if matches!(element.name.as_str(), "g" | "svg") {
            element.children = children(node, target, is_sortable || is_layer);
            elements.extend((!element.children.is_empty()).then_some(element));
        } else {
            element.text = escaped(node.text().unwrap_or_default());
            elements.push(element);
        }
    }
    elements
}

/// Writes the paint of neighbours that look alike only once: on a `text` around spans, or on a group around boxes.
fn merged(elements: Vec<Element>, target: Target) -> Vec<Element> {
    let can_share = |element: &Element| match element.name.as_str() {
        // Firefox ignores the length of a span.
        "text" => element.attribute("textLength").is_none(),
        // The style sheet selects boxes by their own class.
        "rect" => target == Target::File,
        _ => false,
    };
    let mut merged = Vec::new();
    let mut elements = elements.into_iter().peekable();
    while let Some(mut first) = elements.next() {
        let is_alike = |next: &Element| can_share(&first) && can_share(next) && next.look() == first.look();
        let others: Vec<Element> = std::iter::from_fn(|| elements.next_if(is_alike)).collect();
        let unpainted = |name: &str, element| Element { name: name.to_owned(), paint: Vec::new(), ..element };
        if first.name == "text" {
            first.children.extend(others.into_iter().map(|text| unpainted("tspan", text)));
        } else if !others.is_empty() {
            let paint = first.paint.clone();
            let children = [first].into_iter().chain(others).map(|rect| unpainted("rect", rect)).collect();
            first = Element { name: "g".to_owned(), paint, children, ..Element::default() };
        }
        merged.push(first);
    }
    merged
}

impl Element {
    /// An element without its contents. Lengths are whole pixels: their decimals are most of what does not compress.
    fn of(node: Node, target: Target) -> Element {
        let name = node.tag_name().name().to_owned();
        let mut element = Element { name, ..Element::default() };
        let is_mark = matches!(element.name.as_str(), "path" | "rect" | "text");
        for attribute in node.attributes() {
            let name = attribute.name();
            let value = attribute.value();
            // A span without a position would continue the text before it.
            let is_default = DEFAULTS.contains(&(name, value)) && !(element.name == "text" && name.len() == 1);
            let is_unused =
                name.starts_with("data-") || (name == "class" && (target == Target::File || element.name == "g"));
            let value = match (name, value.parse::<f64>()) {
                _ if is_default || is_unused => continue,
                ("d", _) => short_path(value),
                ("x" | "y" | "width" | "height" | "textLength", Ok(length)) if is_mark => length.round().to_string(),
                _ => value.to_owned(),
            };
            let list = if PAINT.contains(&name) { &mut element.paint } else { &mut element.attributes };
            list.push((name.to_owned(), value));
        }
        element
    }

    fn look(&self) -> (&str, &Attributes) {
        (&self.name, &self.paint)
    }

    fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(own, _)| own == name).map(|(_, value)| value.as_str())
    }

    fn write(&self, svg: &mut String, target: Target) {
        svg.extend(["<", &self.name]);
        let mut is_bare = false;
        for (name, value) in self.paint.iter().chain(&self.attributes) {
            // HTML needs no quotes around one word or number.
            let is_word =
                !value.is_empty() && value.bytes().all(|it| it.is_ascii_alphanumeric() || b".-".contains(&it));
            is_bare = target == Target::Inline && is_word;
            let quote = if is_bare { "" } else { "\"" };
            svg.extend([" ", name, "=", quote, &escaped(value).replace('"', "&quot;"), quote]);
        }
        if self.text.is_empty() && self.children.is_empty() {
            // A bare value would swallow the slash.
            return svg.push_str(if is_bare { " />" } else { "/>" });
        }
        svg.extend([">", &self.text]);
        self.children.iter().for_each(|child| child.write(svg, target));
        svg.extend(["</", &self.name, ">"]);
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
            r##"<svg class="paper" fill="none"><title>a &gt; b </title><style>@media (prefers-color-scheme:dark){"##,
            r##"[fill="#F5F7F8"]{fill:#0F161B}[fill="#14212B"]{fill:#E4EBEF}"##,
            r##"[stroke="#14212B"]{stroke:#E4EBEF}}</style><path stroke="#14212B" stroke-width="4" d="M0 0l1 1"/>"##,
            r##"<text fill="#F5F7F8" x="1"> a="b" &gt; c</text>"##,
            r##"<text fill="#14212B" text-anchor="end" x="1">&lt;</text></svg>"##,
        );
        assert_eq!(minify(exported, Target::File), expected);
    }

    #[test]
    fn labels_that_look_alike_share_their_paint() {
        let label =
            |x| format!(r#"<g><rect fill="a" x="{x}" height="18"/><text fill="b" x="{x}" y="0">{x}</text></g>"#);
        let picture = format!(r#"<svg><svg class="over">{}{}</svg></svg>"#, label(1), label(2));
        let expected = concat!(
            r#"<svg fill="none"><svg><g fill="a"><rect x="1" height="18"/><rect x="2" height="18"/></g>"#,
            r#"<text fill="b" x="1" y="0">1<tspan x="2" y="0">2</tspan></text></svg></svg>"#,
        );
        assert_eq!(minify(&picture, Target::File), expected);
    }

    #[test]
    fn inline_pictures_keep_their_classes_and_the_quotes_that_html_needs() {
        let picture = r#"<svg x="-1.5" id=""><path class="a b" d="z"/><text y="2">x="1" > &lt;</text></svg>"#;
        let expected = r#"<svg x=-1.5 id=""><path class="a b" d=z /><text y=2>x="1" &gt; &lt;</text></svg>"#;
        assert_eq!(inline(picture).0, expected);
    }

    #[test]
    fn paths_keep_their_geometry() {
        assert_eq!(short_path("M0 0l-8.5 0l0 10l0-0.5l10 0.5l0.5-10.5z"), "M0 0h-8.5v10v-.5l10 .5l0.5-10.5z");
        assert_eq!(short_path("M1 1l0 1 2 0a2 2 0 1 0 4 0"), "M1 1l0 1 2 0a2 2 0 1 0 4 0");
    }

    #[test]
    fn a_light_colour_identifies_its_token() {
        let lights: std::collections::BTreeSet<_> = TOKENS.iter().map(|(_, light, _)| light).collect();
        assert_eq!(lights.len(), TOKENS.len());
    }
}
