//! Finds the designs that the arguments name: in Markdown files, in `.py` and `.sql` files and in folders.
//!
//! In a folder, a file's size or encoding is an error only if the file has a design. A path that cannot be read is
//! listed as not checked. So is a `.py` file that has no `Node` class, and defines or imports its own `@always`,
//! `@eventually` or `@sometimes`.
//!
//! A `.sql` file in a folder is a design if it creates a table and then has at least two `-- session NAME` lines, with
//! no `CREATE`, `ALTER` or `DROP` in a session. Any other file with such a line is listed as not checked; migrations
//! and dumps without one are ignored.

use super::document::{Block, blocks};
use super::mark::{Expected, Mark, Syntax};
use crate::diagram::{self, Converted};
use crate::program::is_program;
use crate::{host, input, sql};
use faultline_export::encoding::decoded;
use faultline_scenario::catalogue::Catalogue;
use faultline_search::verdicts::NOT_CHECKED;
use faultline_sql_parser::has_sessions;
use std::fmt;

const DOCUMENT_SUFFIXES: [&str; 3] = [".md", ".mdx", ".markdown"];
const FILE_MIB_MAX: u32 = 16;
/// They hold other people's documents, or copies.
const SKIPPED_FOLDERS: [&str; 2] = ["node_modules", "target"];
/// In a folder, a `.py` file without a property is taken to be ordinary Python.
const PROPERTIES: [&str; 3] = ["always", "eventually", "sometimes"];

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
    pub syntax: Syntax,
    pub source: String,
    /// Parameters and faults, as in a link.
    pub query: String,
    pub expected: Expected,
}

/// Something that may be a design, and is reported instead of searched.
pub(super) struct Skipped {
    pub reason: Reason,
    /// Its place, and why.
    pub message: String,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Reason {
    Example,
    CommentedOut,
    OtherPython,
    OtherSql,
    Unreadable,
}

#[derive(Default)]
pub(super) struct Found {
    pub designs: Vec<Design>,
    /// The lines of diagrams that are not converted.
    pub notices: Vec<String>,
    /// The blocks that are only drawn.
    pub figures: Vec<Program>,
    pub skipped: Vec<Skipped>,
}

impl fmt::Display for Skipped {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "{NOT_CHECKED}: {}.", self.message)
    }
}

pub(crate) fn is_document(file: &str) -> bool {
    DOCUMENT_SUFFIXES.iter().any(|suffix| file.to_ascii_lowercase().ends_with(suffix))
}

fn is_source(file: &str) -> bool {
    is_program(file) || sql::is_file(file)
}

/// A scenario's or a protocol's ID keeps its meaning beside a folder of that name, which is written `./raft`.
pub(super) fn is_folder(argument: &str, catalogue: Catalogue) -> bool {
    catalogue.find(argument).is_none()
        && catalogue.protocol(argument).is_none()
        && !matches!(host::entries(argument), Ok(None))
}

impl Found {
    pub fn add(&mut self, argument: &str, catalogue: Catalogue) {
        let (file, query) = argument.split_once('?').unwrap_or((argument, ""));
        if is_folder(argument, catalogue) {
            if let Err(why) = self.add_folder(argument) {
                self.refuse(argument, 0, why);
            }
        } else if is_document(argument) {
            self.add_file(argument, "", read(argument));
        } else if is_source(file) {
            self.add_file(file, query, read(file));
        } else {
            self.designs.push(Design::Link(argument.to_owned()));
        }
    }

    fn add_folder(&mut self, folder: &str) -> Result<(), String> {
        for entry in host::entries(folder)?.unwrap_or_default() {
            let added = match entry.is_folder {
                true if !SKIPPED_FOLDERS.contains(&&*entry.name) => self.add_folder(&entry.path),
                false if is_document(&entry.name) || is_source(&entry.name) => self.add_if_related(&entry.path),
                _ => Ok(()),
            };
            if let Err(why) = added {
                self.skip(Reason::Unreadable, why);
            }
        }
        Ok(())
    }

    /// In a folder, a file's encoding or size is an error only if the file has a design.
    fn add_if_related(&mut self, file: &str) -> Result<(), String> {
        let exact = read(file);
        let text = match &exact {
            Ok(text) => text,
            // A dump can have gigabytes, and a design that is too large still has its sessions near the start.
            Err(_) if sql::is_file(file) => &approximate(input::start(file, FILE_MIB_MAX << 20)?),
            Err(_) => &approximate(input::bytes(file)?),
        };

        if is_document(file) {
            let blocks = blocks(text);
            let has_design = blocks.iter().any(|(_, block)| matches!(block, Block::Design { .. } | Block::Invalid(_)));
            match exact {
                Err(why) if has_design => self.refuse(file, 0, why),
                _ => self.add_blocks(file, blocks),
            }
            return Ok(());
        }

        if sql::is_file(file) {
            match sign_of_ordinary_sql(text) {
                _ if !has_sessions(text) => {}
                None => self.add_file(file, "", exact),
                Some(sign) => self.skip(Reason::OtherSql, format!("{file} {sign}; name the file to search it")),
            }
            return Ok(());
        }

        let used: Vec<&str> = PROPERTIES.into_iter().filter(|name| uses_decorator(text, name)).collect();
        if used.iter().any(|name| text.contains("(Node)") || !has_own(text, name)) {
            self.add_file(file, "", exact);
        } else if let Some(name) = used.first() {
            self.skip(Reason::OtherPython, format!("{file} defines or imports its own @{name}"));
        }
        Ok(())
    }

    fn add_file(&mut self, file: &str, query: &str, text: Result<String, String>) {
        match text {
            Err(why) => self.refuse(file, 0, why),
            Ok(text) if is_document(file) => self.add_blocks(file, blocks(&text)),
            Ok(source) => {
                let syntax = if sql::is_file(file) { Syntax::Sql(None) } else { Syntax::Python };
                let program =
                    Program { file: file.to_owned(), syntax, source, query: query.to_owned(), ..Program::default() };
                if diagram::is_file(file) {
                    return self.add_diagram(program);
                }
                self.designs.push(Design::Program(program));
            }
        }
    }

    fn add_diagram(&mut self, block: Program) {
        match diagram::converted(&block.file, block.fence, &block.source, &block.query) {
            Ok(Converted { source, query, notices }) => {
                self.notices.extend(notices);
                self.designs.push(Design::Program(Program { syntax: Syntax::Python, source, query, ..block }));
            }
            Err(why) => self.refuse(&block.file, block.fence, why),
        }
    }

    fn add_blocks(&mut self, file: &str, blocks: Vec<(usize, Block)>) {
        for (fence, block) in blocks {
            match block {
                Block::Design { mark: Mark { syntax, query, expected }, indentation, source } => {
                    let program =
                        Program { file: file.to_owned(), fence, indentation, syntax, source, query, expected };
                    match syntax {
                        Syntax::Figure => self.figures.push(program),
                        Syntax::Mermaid => self.add_diagram(program),
                        _ => self.designs.push(Design::Program(program)),
                    }
                }
                Block::Example => self.skip(Reason::Example, format!("{file}:{fence} is quoted as an example")),
                Block::CommentedOut => self.skip(Reason::CommentedOut, format!("{file}:{fence} is commented out")),
                Block::Invalid(why) => self.refuse(file, fence, format!("{file}:{fence}: {why}")),
            }
        }
    }

    fn refuse(&mut self, file: &str, line: usize, why: String) {
        self.designs.push(Design::Unreadable { file: file.to_owned(), line, why });
    }

    fn skip(&mut self, reason: Reason, message: String) {
        self.skipped.push(Skipped { reason, message });
    }
}

fn read(file: &str) -> Result<String, String> {
    let name = input::display_name(file);
    let bytes = input::at_most(file, FILE_MIB_MAX << 20)?.ok_or_else(|| {
        format!("{name} is larger than the limit of {FILE_MIB_MAX} MiB; move its designs to a smaller file")
    })?;
    let text = decoded(bytes).map_err(|why| format!("{name}{why}"))?;
    // In Markdown, a carriage return ends a line even among other line endings.
    Ok(if is_document(file) { text.replace('\r', "\n") } else { text })
}

/// The ASCII characters of a text in any common encoding, which are enough to recognise a design.
fn approximate(mut bytes: Vec<u8>) -> String {
    bytes.retain(|byte| byte.is_ascii() && *byte != 0);
    decoded(bytes).unwrap_or_default()
}

/// Why a file is no design even if it seems to have sessions: a migration may have the comment `-- session table`.
fn sign_of_ordinary_sql(text: &str) -> Option<&'static str> {
    let is_ddl = |line: &str| {
        let first = line.split_whitespace().next().unwrap_or_default();
        ["create", "alter", "drop"].iter().any(|verb| first.eq_ignore_ascii_case(verb))
    };
    let mut setup = text.lines().take_while(|line| !has_sessions(line));
    let mut sessions = text.lines().skip_while(|line| !has_sessions(line));

    if text.lines().filter(|line| has_sessions(line)).count() < 2 {
        Some("has only one session")
    } else if !setup.any(|line| identifiers(line).any(|word| word.eq_ignore_ascii_case("create"))) {
        Some("creates no table before its sessions")
    } else {
        sessions.any(is_ddl).then_some("changes the schema in a session")
    }
}

fn identifiers(code: &str) -> impl Iterator<Item = &str> {
    code.split(|letter: char| !letter.is_alphanumeric() && !"_.".contains(letter)).filter(|word| !word.is_empty())
}

fn uses_decorator(source: &str, name: &str) -> bool {
    source.lines().filter_map(|line| identifiers(line.strip_prefix('@')?).next()).any(|used| used == name)
}

/// Whether a Python file defines this name, or may import it from another library.
fn has_own(source: &str, name: &str) -> bool {
    let mut is_import = false;
    source.lines().any(|line| {
        let code = line.split('#').next().unwrap_or_default();
        let words: Vec<&str> = identifiers(code).collect();
        is_import = match words[..] {
            ["from", library, "import", ..] => library != "faultline",
            // An indented line continues an import's list of names.
            _ => is_import && line.starts_with([' ', '\t']),
        };

        let is_imported = is_import && (words.contains(&name) || code.trim_end().ends_with('*'));
        let is_defined = (code.starts_with("def ") || code.starts_with("class ")) && words.get(1) == Some(&name);
        let is_assigned = code.split_once('=').is_some_and(|(target, _)| target.trim_end() == name);
        is_imported || is_defined || is_assigned
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ordinary_python_may_have_a_decorator_with_the_name_of_a_property() {
        for (source, expected) in [
            ("from myhdl import *", true),
            ("try:\n    from retries import always", true),
            ("always = retries.forever()", true),
            ("class always: pass", true),
            ("from faultline import *", false),
            ("from enum import Enum\n@always", false),
        ] {
            assert_eq!(has_own(source, "always"), expected, "{source}");
        }
    }
}
