//! A picture whose marks say themselves how they are painted. Programs for documents, slides and drawings know neither custom
//! properties nor most selectors, and paint black what they do not understand. So each element has what the style sheet of
//! the marks says of it as attributes of its own, in light or in dark; a picture for both has the dark inks in rules besides,
//! which only browsers obey.

use super::svg::{Inks, TOKENS};
use std::collections::BTreeMap;

/// The style sheet of the marks: the page links the same file.
const STYLE: &str = include_str!("../styles/picture.css");

/// What every selector of the marks begins with.
const PICTURE: &str = ".paper ";

/// What a picture needs of a mark: how its strokes, faces and letters look. All else is for a page that moves.
const SAID: [&str; 10] = [
    "fill",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "stroke-linejoin",
    "shape-rendering",
    "text-anchor",
    "font-weight",
    "font-size",
    "opacity",
];

/// What a rule says of the elements of one name, or of all, that have its classes.
struct Rule {
    element: &'static str,
    classes: Vec<&'static str>,
    says: Vec<(&'static str, &'static str)>,
}

/// What is said of one element.
type Said = BTreeMap<&'static str, &'static str>;

/// Writes into each element how it is painted; gives the picture, and the rules for it in dark if it is for both.
pub(super) fn inked(picture: &str, inks: Inks) -> (String, String) {
    let rules = rules();
    let is_dark = inks == Inks::Dark;
    let mut known: BTreeMap<String, Said> = BTreeMap::new();
    let mut text = String::with_capacity(2 * picture.len());
    for (number, tag) in picture.split('<').enumerate() {
        let painted = tag.split_once(" class=\"").filter(|(name, _)| matches!(*name, "path" | "rect" | "text"));
        let Some((name, rest)) = painted else {
            text.push_str(if number == 0 { "" } else { "<" });
            text.push_str(tag);
            continue;
        };
        let (classes, rest) = rest.split_once('"').unwrap_or((rest, ""));
        let said = known.entry(format!("{name} {classes}")).or_insert_with(|| of(&rules, name, classes));
        text.push_str(&format!("<{name} class=\"{classes}\""));
        write(&mut text, said, is_dark);
        text.push_str(rest);
    }
    let dark = if inks == Inks::Both { in_dark(&known) } else { String::new() };
    (text, dark)
}

/// The rules for single marks, the more particular ones later.
fn rules() -> Vec<Rule> {
    let mut rules = Vec::new();
    let mut rest = STYLE;
    while let Some((selectors, body)) = rest.split_once('{') {
        let selectors = selectors.rsplit("*/").next().unwrap_or_default().trim();
        if selectors.starts_with('@') {
            rest = behind_block(body);
            continue;
        }
        let (body, after) = body.split_once('}').unwrap_or((body, ""));
        rest = after;
        let says = body.split(';').filter_map(|line| line.split_once(':'));
        let says: Vec<_> =
            says.map(|(key, value)| (key.trim(), value.trim())).filter(|(key, _)| SAID.contains(key)).collect();
        for selector in selectors.split(',').filter_map(|selector| selector.trim().strip_prefix(PICTURE)) {
            // What stands in something else is of a run that moves.
            if !selector.contains([' ', '[', ':']) {
                let mut names = selector.split('.');
                let element = names.next().unwrap_or_default();
                rules.push(Rule { element, classes: names.collect(), says: says.clone() });
            }
        }
    }
    faultline_sim::sorted::sort_by_key(&mut rules, |rule| (rule.classes.len(), !rule.element.is_empty()));
    rules
}

/// What comes after the block that has just begun.
fn behind_block(text: &str) -> &str {
    let mut depth = 1;
    let end = text.find(|letter| {
        depth += match letter {
            '{' => 1,
            '}' => -1,
            _ => 0,
        };
        depth == 0
    });
    end.map_or("", |end| &text[end + 1..])
}

/// What the rules say of an element.
fn of(rules: &[Rule], name: &str, classes: &str) -> Said {
    let has = |class: &&str| classes.split(' ').any(|own| own == *class);
    let matching =
        rules.iter().filter(|rule| (rule.element.is_empty() || rule.element == name) && rule.classes.iter().all(has));
    matching.flat_map(|rule| rule.says.iter().copied()).collect()
}

fn write(text: &mut String, said: &Said, is_dark: bool) {
    for (key, value) in said {
        text.push_str(&format!(" {key}=\"{}\"", colour(value, is_dark).trim_end_matches("px")));
    }
}

/// A value, and for the name of an ink its colour.
fn colour(value: &'static str, is_dark: bool) -> &'static str {
    let name = value.strip_prefix("var(--").and_then(|name| name.strip_suffix(')'));
    let token = name.and_then(|name| TOKENS.iter().find(|(own, ..)| *own == name));
    token.map_or(value, |(_, light, dark)| if is_dark { dark } else { light })
}

/// The inks of these elements for readers who prefer dark: `path.arrow.request{stroke:#A8C4FF}`.
fn in_dark(known: &BTreeMap<String, Said>) -> String {
    let mut rules = String::new();
    for (element, said) in known {
        let inks = said.iter().filter(|(_, value)| value.starts_with("var(") || **value == "none");
        let inks: Vec<String> = inks.map(|(key, value)| format!("{key}:{}", colour(value, true))).collect();
        if !inks.is_empty() {
            rules.push_str(&format!("{PICTURE}{}{{{}}}\n", element.replace(' ', "."), inks.join(";")));
        }
    }
    format!("@media (prefers-color-scheme:dark){{\n{rules}}}\n")
}
