//! A program in the editor, with all that belongs to its design and to no other: its draft, its faults, its figure and its run.

use super::example_of;
use crate::address::CATALOGUE;
use crate::drafts::{Content, Document, Drafts, Storage, is_mostly_replaced};
use crate::program::text_of;
use faultline_link::Address;
use faultline_scenario::Scenario;
use faultline_scenario::link::{Link, Picture};
use faultline_scenario::program::notices::{Notices, version_of};
use faultline_scenario::program::stored::{with_program, with_source};
use faultline_scenario::program::{CODE, Error, PATH, SOURCE_BYTES, carried, compile_in, upgraded};
use faultline_scenario::window::long_enough;
use std::collections::BTreeSet;

#[derive(Clone)]
pub(super) struct Program {
    pub document: Document,
    /// The name of the file or example.
    pub name: Option<String>,
    pub notices: Notices,
    /// That of the text, or of its last version that compiled. `None` if none has.
    pub run: Option<Scenario>,
    /// The picture in which it opens, until that is shown.
    pub picture: Option<Picture>,
    pub base: Base,
}

/// The last settings that typing did not produce. Faults are carried from them, so that an intermediate text, such as one with
/// a half-renamed node, loses none.
#[derive(Clone)]
pub(super) enum Base {
    Run(Box<Scenario>),
    /// The link of a program that does not compile. Its faults cannot be read without one that does.
    Link(String),
}

impl Program {
    /// A draft, or a text with the link that has brought it.
    pub fn open(drafts: &mut Drafts<impl Storage>, content: Content) -> Program {
        let version = version_of(&content.link);
        let upgraded = upgraded(&content.text, version);
        let mut document = Document::of(content.clone());
        if let Some(text) = upgraded {
            document.rewrite(drafts, Content { text, ..content.clone() });
        }

        let has_code = Address::of(&content.link).value(CODE).is_some();
        let link = has_code.then(|| Link::read(&content.link, CATALOGUE).ok()).flatten();
        let link = link.filter(|link| !is_another_design(text_of(&link.scenario), document.text()));
        let picture = link.as_ref().and_then(Link::diagram);
        let run = link.map(|Link { scenario, .. }| Scenario { version: scenario.protocol.version(), ..scenario });
        Program { picture, ..Program::new(drafts, document, version, run) }
    }

    /// `version` is that of the language which the text was written for.
    pub fn new(drafts: &Drafts<impl Storage>, document: Document, version: u16, run: Option<Scenario>) -> Program {
        let example = example_of(document.text());
        let is_example = example.is_some() && drafts.continued_by(document.content()).is_none();
        Program {
            name: example.map(|example| example.file.to_owned()),
            notices: Notices::of(document.text(), version),
            base: run.clone().map_or_else(|| Base::Link(document.link().to_owned()), |run| Base::Run(Box::new(run))),
            document: if is_example { document.into_example() } else { document },
            run,
            picture: None,
        }
    }

    /// Compiles the text, and gives it a run if it has changed.
    pub fn compile(&mut self) -> Result<(), Box<Error>> {
        let protocol = compile_in(self.document.text(), CATALOGUE)?;
        let text = protocol.source().map_or("", |source| source.text());
        if self.run.as_ref().is_some_and(|run| text_of(run) == text) {
            return Ok(());
        }

        let mut scenario = match &self.base {
            Base::Run(base) => carried(base, protocol),
            Base::Link(link) => {
                let link = with_program(link, protocol, CATALOGUE);
                self.picture = link.diagram().filter(|_| self.run.is_none());
                long_enough(link.scenario)
            }
        };
        if let Some(run) = &self.run {
            scenario.figure_edits = run.figure_edits.clone();
        }
        self.run = Some(scenario);
        Ok(())
    }

    /// The link of a run of the text, with the version of the language that the text is written for.
    pub fn link_of(&self, scenario: Scenario) -> String {
        Link::of(Scenario { version: self.notices.version(self.document.text()), ..scenario }).to_string()
    }

    /// The link of the text while it has no run.
    pub fn link_without_run(&self) -> String {
        let text = self.document.text();
        with_source(self.document.link(), text, self.notices.version(text))
    }

    /// The address while it has no run. The bare one reopens the latest draft, which no link can carry.
    pub fn address_without_run(&self) -> String {
        let text = self.document.text();
        if text.trim().is_empty() || text.len() > SOURCE_BYTES { PATH.to_owned() } else { self.link_without_run() }
    }
}

/// Whether one text is no version of the other. A design that was revised elsewhere and pasted back may differ from its first
/// line to its last, but it keeps most of its lines.
pub(super) fn is_another_design(old: &str, new: &str) -> bool {
    if old.trim().is_empty() || new.trim().is_empty() {
        return true;
    }
    if !is_mostly_replaced(old, new) {
        return false;
    }

    let lines: BTreeSet<&str> = new.lines().map(str::trim).collect();
    let all: usize = old.lines().map(|line| line.trim().len()).sum();
    let kept: usize = old.lines().map(str::trim).filter(|line| lines.contains(line)).map(str::len).sum();
    2 * kept <= all
}
