//! The chapters: documents that embed runs the way any blog post does. Readers without scripts see every step and each stage's
//! picture; `static/chapter/` makes the document interactive.

mod document;
mod options;
mod page;
mod runs;
mod searches;
mod stories;

use crate::document::Document;
use crate::edition::EDITIONS;
use crate::failure::Failure;
use crate::files::CHAPTERS_FOLDER;
use crate::shell::Shell;
use crate::svg;
use faultline_chapters::Chapter;
use faultline_picture::thumbnail::Thumbnail;
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_scenario::link::Link;
use faultline_text::Text;
use page::Page;
use runs::Runs;
use std::collections::BTreeMap;

pub(crate) use document::better_answer;
pub(crate) use options::shown_options;

/// Whether one of the chapter's follow-up questions shows a thumbnail of the scenario.
pub(crate) fn cites(chapter: &Chapter, listed: Listed) -> bool {
    chapter.follow_ups.iter().any(|asked| asked.run == listed.scenario_spec.id)
}

/// The chapter's files in both languages: each one's path in the site, and its text. `thumbnails` has the scenarios that it
/// [`cites`], by ID.
pub(crate) fn files(
    chapter: &'static Chapter,
    next: Option<&'static Chapter>,
    catalogue: Catalogue,
    thumbnails: &BTreeMap<&str, Thumbnail>,
    shell: &Shell,
    base: Option<&str>,
) -> Result<Vec<(String, String)>, Failure> {
    let failed = |reason: Text| Failure::Input(format!("chapter {}: {reason}", chapter.id));
    let runs = &Runs::of(chapter, catalogue, thumbnails).map_err(|bad| failed(bad.sentence()))?;
    let mut files = Vec::new();
    for edition in EDITIONS {
        let document = Document { folder: format!("{CHAPTERS_FOLDER}/{}", chapter.id), edition, shell, base };
        let page = Page { chapter, runs, edition, document };
        files.push((page.document.file("index.html"), page.html(next)?.into_string()));
        for staged in [&runs.calm, &runs.guess, &runs.fix, &runs.task] {
            let link = Link { language: Some(edition.language), ..staged.link.clone().unframed() };
            let picture = svg::picture(&staged.run, &link).map_err(failed)?;
            files.push((page.document.file(&format!("{}.svg", staged.id)), picture));
        }
    }
    Ok(files)
}
