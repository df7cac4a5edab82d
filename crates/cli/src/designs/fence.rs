//! One line of Markdown: the quotes, list markers and indentation before its content, and its fence.

use super::mark;
use std::borrow::Cow;

const LENGTH_MIN: usize = 3;
/// A fence that is indented by this much within a block is part of its code.
const TAB: usize = 4;
/// MyST's directives whose content is code. That of any other is read as Markdown.
const CODE_DIRECTIVES: [&str; 4] = ["code", "code-block", "code-cell", "sourcecode"];

#[derive(Clone, Copy)]
pub(super) struct Fence<'a> {
    /// What precedes it on its line.
    pub prefix: &'a str,
    quotes: usize,
    /// In columns, after the last quote marker.
    indentation: usize,
    letter: char,
    length: usize,
    pub info: &'a str,
    /// Whether it has neither an info string nor a list marker, and so can close a block.
    pub is_bare: bool,
}

/// A line without its indentation, and without the markers of quotes, lists, definitions and footnotes.
pub(super) fn content(mut line: &str) -> &str {
    loop {
        line = line.trim_start_matches(|letter: char| letter.is_whitespace() || letter == '>');
        let Some((word, rest)) = line.split_once([' ', '\t']) else {
            return line;
        };
        let is_number = word.strip_suffix(['.', ')']).is_some_and(|number| number.parse::<u32>().is_ok());
        let is_footnote = word.starts_with("[^") && word.ends_with("]:");
        if !is_number && !is_footnote && !["-", "*", "+", ":"].contains(&word) {
            return line;
        }
        line = rest;
    }
}

/// What follows a fence that opens no block, because it follows text or is too short. Inline code has none.
pub(super) fn misplaced_info(line: &str) -> Option<&str> {
    ["``", "~~~"].into_iter().find_map(|run| {
        let (before, info) = line.rsplit_once(run)?;
        let is_paired = before.trim_end_matches(['`', '~']).contains(run) || info.contains('`');
        (!is_paired).then_some(info)
    })
}

fn column_after(column: usize, letter: char) -> usize {
    if letter == '\t' { (column / TAB + 1) * TAB } else { column + 1 }
}

fn width(text: &str) -> usize {
    text.chars().fold(0, column_after)
}

/// The column at which indentation starts. One space after a quote marker belongs to the marker.
fn margin(markers: &str, rest: &str) -> usize {
    width(markers) + usize::from(!markers.is_empty() && rest.starts_with([' ', '\t']))
}

impl<'a> Fence<'a> {
    pub fn on(line: &'a str) -> Option<Self> {
        let content = content(line);
        let letter = content.chars().next().filter(|letter| "`~:".contains(*letter))?;
        let info = content.trim_start_matches(letter);
        let length = content.len() - info.len();
        let is_inline_code = letter == '`' && info.contains(&content[..length]);
        if length < LENGTH_MIN || is_inline_code {
            return None;
        }

        let prefix = &line[..line.len() - content.len()];
        let (markers, rest) = prefix.split_at(prefix.rfind('>').map_or(0, |last| last + 1));
        let indentation = width(prefix) - margin(markers, rest);
        let info = info.trim();
        let is_bare = info.is_empty() && prefix.chars().all(|letter| letter.is_whitespace() || letter == '>');
        Some(Fence { prefix, quotes: prefix.matches('>').count(), indentation, letter, length, info, is_bare })
    }

    /// The name and the arguments of a MyST directive.
    fn directive(&self) -> Option<(&'a str, &'a str)> {
        let (name, arguments) = self.info.strip_prefix('{')?.split_once('}')?;
        let is_name = name.chars().all(|letter| letter.is_alphanumeric() || "-_:".contains(letter));
        is_name.then_some((name, arguments))
    }

    /// The arguments of a MyST directive for code.
    pub(crate) fn code_arguments(&self) -> Option<&'a str> {
        self.directive().filter(|(name, _)| CODE_DIRECTIVES.contains(name)).map(|(_, arguments)| arguments)
    }

    /// Whether it opens an admonition, a tab or the like, whose content is rendered.
    pub(crate) fn holds_markdown(&self) -> bool {
        let first = self.info.split_whitespace().next().unwrap_or_default();
        match self.directive() {
            Some((name, _)) => !CODE_DIRECTIVES.contains(&name) && !mark::is_language(name),
            // The `::: faultline` of mkdocstrings names a module.
            None if self.letter == ':' => {
                !mark::is_language(first) || first == self.info || mark::read(self.info).is_none()
            }
            // Those of Docusaurus, mdBook and Obsidian.
            None => ["mdx-code-block", "admonish"].contains(&first) || first.starts_with("ad-"),
        }
    }

    /// Whether it has the shape and the place of the closing fence, so that it cannot be nested in that block.
    pub fn matches(&self, opening: &Fence) -> bool {
        self.letter == opening.letter
            && self.length >= opening.length
            && self.quotes <= opening.quotes
            && self.indentation < opening.indentation + TAB
    }

    pub fn closes(&self, opening: &Fence) -> bool {
        self.is_bare && self.matches(opening)
    }

    /// A line of its block without the fence's quote markers and indentation, and whether it had all of them.
    pub(crate) fn unindented<'b>(&self, whole: &'b str) -> (Cow<'b, str>, bool) {
        let mut line = whole;
        for _ in 0..self.quotes {
            let Some(rest) = line.trim_start().strip_prefix('>') else {
                return (line.into(), false);
            };
            line = rest;
        }

        let markers = &whole[..whole.len() - line.len()];
        let start = margin(markers, line) + self.indentation;
        let mut column = width(markers);
        while column < start {
            let Some(space) = line.chars().next().filter(|letter| letter.is_whitespace()) else {
                return (line.into(), line.is_empty());
            };
            column = column_after(column, space);
            line = &line[space.len_utf8()..];
        }
        match column - start {
            0 => (line.into(), true),
            rest_of_tab => ((" ".repeat(rest_of_tab) + line).into(), true),
        }
    }
}
