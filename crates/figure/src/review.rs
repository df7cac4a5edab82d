//! The sentences that still use a node's old name.
//!
//! Only typed mentions follow a new name. In any other sentence the old name may be an ordinary word, as "Redis" is in
//! "Redis lock", so the figure's author decides.

use crate::Resolved;
use crate::ShownRun;
use crate::draft::Draft;
use crate::outline::sheet::{Handle, Sheet};
use crate::outline::{Row, RowKind};
use faultline_protocol::annotation::Annotation;
use faultline_scenario::link::Picture;
use faultline_text::{Language, Text};

#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct OldName {
    pub text: Text,
    /// The same text with the new name in place of the old.
    pub proposal: Text,
    /// The edit that would put the proposal in its place. A verdict cannot be edited.
    pub edit: Option<Annotation>,
}

/// Those that a reader of this language sees. `draft` is that of the figure, if it shows any rows.
pub fn old_names(figure: &Resolved, draft: Option<&Draft>, language: Language) -> Vec<OldName> {
    let mut list = List { run: figure.run(), language, found: Vec::new() };
    if figure.run().topology.renamed.is_empty() {
        return list.found;
    }

    list.check(&figure.title(), |text| Some(Annotation::Title(text)));
    let caption = figure.hint().cloned().unwrap_or_else(|| figure.caption());
    list.check(&caption, |text| Some(Annotation::Caption(text)));
    if let Some(draft) = draft {
        for sheet in &draft.sheets {
            list.check_rows(sheet, figure.picture() != Picture::Subject);
        }
    }
    list.found
}

struct List<'a> {
    run: &'a ShownRun,
    language: Language,
    found: Vec<OldName>,
}

impl List<'_> {
    fn check_rows(&mut self, sheet: &Sheet, has_steps: bool) {
        for (row, handle) in sheet.outline.rows.iter().zip(&sheet.handles) {
            if row.is_verdict() {
                for detail in &row.details {
                    self.check(detail, |_| None);
                }
            } else if has_steps && !row.is_hidden {
                self.check_row(row, handle);
            }
        }
    }

    fn check_row(&mut self, row: &Row, handle: &Handle) {
        let Some(name) = &handle.name else { return };
        if row.kind == RowKind::Fold {
            self.check(&row.label, |text| Some(Annotation::Fold(name.clone(), text)));
        } else if let Some(label) = &handle.label {
            self.check(label, |text| Some(Annotation::Label(name.clone(), text)));
        }
        if let Some(note) = &row.note {
            self.check(note, |text| Some(Annotation::Note(name.clone(), text)));
        }
    }

    fn check(&mut self, text: &Text, edit: impl FnOnce(Text) -> Option<Annotation>) {
        let proposal = self.run.renamed(text);
        if proposal.in_language(self.language) == text.in_language(self.language) {
            return;
        }

        // The author sees only one language, so the other one stays as it is written.
        let proposal = match self.language {
            _ if text.is_untranslated() => faultline_protocol::card::literal(proposal.in_language(self.language)),
            Language::English => Text { en: proposal.en, zh: text.zh.clone() },
            Language::SimplifiedChinese => Text { en: text.en.clone(), zh: proposal.zh },
        };
        let found = OldName { text: text.clone(), edit: edit(proposal.clone()), proposal };
        if !self.found.contains(&found) {
            self.found.push(found);
        }
    }
}
