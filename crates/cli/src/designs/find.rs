//! Finds the designs that the arguments name: in Markdown files, in `.py` files and in folders.

use crate::program::is_program;
use crate::{host, input};
use faultline_scenario::catalogue::Catalogue;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

const DOCUMENT_SUFFIXES: [&str; 3] = [".md", ".mdx", ".markdown"];
/// They hold other people's documents, or copies.
const SKIPPED_FOLDERS: [&str; 2] = ["node_modules", "target"];
/// In a folder, a `.py` file without a property is taken to be ordinary Python.
const PROPERTIES: [&str; 3] = ["@always", "@eventually", "@sometimes"];

/// Something to search.
#[derive(Debug, PartialEq)]
pub(super) enum Design {
    /// A scenario's ID, or a link.
    Link(String),
    Program(Program),
    /// A file, a folder, or the block on a line. Line 0 stands for all of it.
    Unreadable {
        file: String,
        line: usize,
        why: String,
    },
}

#[derive(Debug, Default, PartialEq)]
pub(super) struct Program {
    pub file: String,
    /// The line of its opening fence, or 0 if it is the whole file.
    pub fence: usize,
    /// The columns that a list or a quote adds to each line.
    pub indentation: usize,
    pub source: String,
    /// Parameters and faults, as in a link.
    pub query: String,
    pub expected: Expected,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Expected {
    #[default]
    NoViolation,
    /// Of the property with this ID, or of any that the program defines.
    Violation(Option<String>),
}

pub(crate) fn is_document(file: &str) -> bool {
    DOCUMENT_SUFFIXES.iter().any(|suffix| file.to_ascii_lowercase().ends_with(suffix))
}

/// A scenario's or a protocol's ID keeps its meaning beside a folder of that name, which is written `./raft`.
pub(super) fn is_folder(argument: &str, catalogue: Catalogue) -> bool {
    catalogue.find(argument).is_none()
        && catalogue.protocol(argument).is_none()
        && !matches!(host::entries(argument), Ok(None))
}

pub(super) fn designs(argument: &str, catalogue: Catalogue) -> Vec<Design> {
    let (file, query) = argument.split_once('?').unwrap_or((argument, ""));
    if is_folder(argument, catalogue) {
        in_folder(argument)
    } else if is_document(argument) {
        in_file(argument, "")
    } else if is_program(file) {
        in_file(file, query)
    } else {
        vec![Design::Link(argument.to_owned())]
    }
}

fn in_folder(folder: &str) -> Vec<Design> {
    let entries = match host::entries(folder) {
        Ok(entries) => entries.unwrap_or_default(),
        Err(why) => return vec![Design::Unreadable { file: folder.to_owned(), line: 0, why }],
    };
    let has_property = |design: &Design| match design {
        Design::Program(program) => program.source.lines().any(|line| PROPERTIES.iter().any(|it| line.starts_with(it))),
        _ => true,
    };
    let inside = |entry: host::Entry| match entry.is_folder {
        true if SKIPPED_FOLDERS.contains(&&*entry.name) => Vec::new(),
        true => in_folder(&entry.path),
        false if is_document(&entry.name) => in_file(&entry.path, ""),
        false if is_program(&entry.name) => in_file(&entry.path, "").into_iter().filter(has_property).collect(),
        false => Vec::new(),
    };
    entries.into_iter().flat_map(inside).collect()
}

fn in_file(file: &str, query: &str) -> Vec<Design> {
    match input::read(file) {
        Err(why) => vec![Design::Unreadable { file: file.to_owned(), line: 0, why }],
        Ok(text) if is_document(file) => {
            let Blocks { programs, unparsed } = blocks(file, &text);
            let unparsed = unparsed.into_iter().map(|line| {
                let why = "Markdown reads this block as HTML or as indented text; put a blank line before it, and remove its indentation";
                Design::Unreadable { file: file.to_owned(), line, why: format!("{file}:{line}: {why}") }
            });
            programs.into_iter().map(Design::Program).chain(unparsed).collect()
        }
        Ok(source) => vec![Design::Program(Program {
            file: file.to_owned(),
            source,
            query: query.to_owned(),
            ..Program::default()
        })],
    }
}

/// A block without its place and its source, if its info string marks it. Other words belong to site generators.
fn marked(info: &str) -> Option<Program> {
    let mut words = info.split(|letter: char| letter.is_whitespace() || "{}".contains(letter));
    let is_python = words.next().is_some_and(|language| ["python", "py"].contains(&&*language.to_ascii_lowercase()));
    let mut program = Program::default();
    let mut is_marked = false;
    for word in words {
        let (word, query) = word.split_once('?').unwrap_or((word, ""));
        match word.split_once('=').unwrap_or((word, "")) {
            (mark, "") if mark.eq_ignore_ascii_case("faultline") => {
                is_marked = true;
                program.query = query.to_owned();
            }
            ("fails", "") => program.expected = Expected::Violation(None),
            ("fails", id) => {
                program.expected = Expected::Violation(Some(id.trim_matches(['"', '\'']).replace('_', "-")))
            }
            _ => {}
        }
    }
    (is_python && is_marked).then_some(program)
}

/// The marked blocks of a document.
#[derive(Default)]
struct Blocks {
    programs: Vec<Program>,
    /// The lines of the marked fences that Markdown does not take for fences, outside comments. Skipping them would be a
    /// false pass.
    unparsed: Vec<usize>,
}

fn is_marked_fence(line: &str) -> bool {
    let line = line.trim_start();
    line.starts_with(['`', '~']) && marked(line.trim_start_matches(['`', '~'])).is_some()
}

fn blocks(file: &str, text: &str) -> Blocks {
    // Blocks come in the order of the text, so each line break is counted once.
    let mut line = 1;
    let mut counted = 0;
    let mut line_at = |offset: usize| {
        line += text[counted..offset].matches('\n').count();
        counted = offset;
        line
    };

    let mut found = Blocks::default();
    let mut open = None;
    for (event, range) in Parser::new(text).into_offset_iter() {
        match (event, &mut open) {
            (Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))), _) => {
                let fence = line_at(range.start);
                let indentation = text[..range.start].chars().rev().take_while(|letter| *letter != '\n').count();
                open = marked(&info).map(|block| Program { file: file.to_owned(), fence, indentation, ..block });
            }
            (Event::Text(code), Some(block)) => block.source += &code,
            (Event::End(TagEnd::CodeBlock), _) => found.programs.extend(open.take()),
            (Event::Start(Tag::HtmlBlock | Tag::CodeBlock(CodeBlockKind::Indented)), _)
                if !text[range.clone()].trim_start().starts_with("<!--") =>
            {
                let lines = (line_at(range.start)..).zip(text[range].lines());
                found.unparsed.extend(lines.filter(|(_, text)| is_marked_fence(text)).map(|(line, _)| line));
            }
            _ => {}
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_marked_block_that_is_not_parsed_as_one_is_noticed() {
        let text =
            "<details>\n```python faultline\na\n```\n\n<!--\n```python faultline\n-->\n\n    ```py faultline\n    b\n";
        assert_eq!(blocks("a.md", text).unparsed, [2, 10]);
    }

    #[test]
    fn marked_blocks_are_found_in_lists_and_quotes_but_not_in_other_blocks() {
        let text = "```python\nplain\n```\n\n1. A list\n   ```py faultline?lease=3s fails title=\"a\"\n   if a:\n\n       b\n   ```\n\n\
            > ~~~Python{2} fails=no_loss faultline\n> c\n> ~~~\n\n````md\n```python faultline\nshown\n```\n````\n\n```python faultline\nopen";
        let found: Vec<_> = blocks("a.md", text)
            .programs
            .into_iter()
            .map(|it| (it.fence, it.indentation, it.source, it.query, it.expected))
            .collect();
        let block = |fence, indentation, source: &str, query: &str, expected| {
            (fence, indentation, source.to_owned(), query.to_owned(), expected)
        };
        assert_eq!(
            found,
            [
                block(6, 3, "if a:\n\n    b\n", "lease=3s", Expected::Violation(None)),
                block(12, 2, "c\n", "", Expected::Violation(Some("no-loss".to_owned()))),
                block(22, 0, "open", "", Expected::NoViolation),
            ]
        );
    }
}
