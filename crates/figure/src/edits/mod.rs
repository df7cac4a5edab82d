//! A user's edits of a run's figure: names, labels, notes, and the rows to show. They never change the run.
//!
//! The edits that a run shows are a [`Figure`], like a catalogue scenario's annotations. A scenario carries all the
//! [`StoredEdits`] in their link [`encoding`], and a run that has some is a copy of the [unedited](ShownRun::unedited) one, from
//! which everything but the wording is derived. `docs/reference/figures.md` is the reference.

mod change;
mod edit;
pub mod encoding;
mod proposal;
mod run_id;
mod stored;
#[cfg(test)]
mod tests;
pub mod text;

pub use change::*;
pub(crate) use edit::describe;
pub use edit::single;
pub(crate) use edit::{of_other_run, row_of};
pub use stored::{Runs, StoredEdits};

use crate::ShownRun;
use crate::composition::Problem;
use crate::naming::Naming;
use crate::story::Story;
use faultline_protocol::annotation::{Annotation, Figure};
use faultline_text::{Text, say};
use std::sync::{Arc, OnceLock};

/// Begins the name of a row of the other run in a pair.
pub const BESIDE: &str = "beside: ";

/// The name of the verdict's row. A caption is written about it, as a note is about its own row.
pub(crate) const VERDICT: &str = "verdict";

/// A hash of which properties hold. It is stored in links, so it must not change.
pub(crate) fn verdicts_digest(run: &ShownRun) -> u16 {
    let letters = run.verdicts.iter().flat_map(|result| result.verdict.word().bytes());
    letters.fold(0, |hash: u16, letter| hash.wrapping_mul(31).wrapping_add(letter.into()))
}

pub fn title_in(figure: &Figure) -> Option<&Text> {
    let mut edits = figure.annotations().iter().rev();
    edits.find_map(|edit| if let Annotation::Title(title) = edit { Some(title) } else { None })
}

pub(crate) fn caption_in(figure: &Figure) -> Option<&Text> {
    let mut edits = figure.annotations().iter().rev();
    edits.find_map(|edit| if let Annotation::Caption(caption) = edit { Some(caption) } else { None })
}

/// What an edited run has besides the run itself.
pub(crate) struct Edited {
    pub unedited: Arc<ShownRun>,
    /// Or else why the edits cannot be read.
    stored: Result<StoredEdits, Text>,
    /// What it shows of them when it is alone.
    figure: Option<Figure>,
    /// Why its description does not apply.
    problem: Option<Problem>,
    naming: Option<Arc<Naming>>,
}

impl Edited {
    pub fn story(&self) -> Story {
        match &self.naming {
            Some(naming) => naming.run(&self.unedited).story().clone(),
            None => self.unedited.story().clone(),
        }
    }
}

impl ShownRun {
    /// The same run without the user's edits of its figure.
    pub fn unedited(&self) -> &ShownRun {
        self.edited.as_ref().map_or(self, |edited| &edited.unedited)
    }

    /// The edits in its link, if it has any that can be read. Some may have been written for other runs.
    pub fn stored_edits(&self) -> Option<&StoredEdits> {
        self.edited.as_ref()?.stored.as_ref().ok()
    }

    /// Those that it shows when it is alone.
    pub fn figure_edits(&self) -> Option<&Figure> {
        self.edited.as_ref()?.figure.as_ref()
    }

    /// Those that it shows in a pair.
    pub(crate) fn figure_edits_beside(&self, other: Option<&ShownRun>) -> Option<Figure> {
        Some(self.stored_edits()?.shown(Runs { own: self, other }))
    }

    /// Why the edits in its link cannot be read, or why it is not composed as they say.
    pub fn figure_error(&self) -> Option<Text> {
        if let Some(Problem { text, .. }) = self.description_problem() {
            return Some(say!("This figure cannot be composed. {text}.", "无法按描述组合这张图。{}。", text.zh));
        }
        self.edited.as_ref()?.stored.as_ref().err().cloned()
    }

    pub fn description_problem(&self) -> Option<&Problem> {
        self.edited.as_ref()?.problem.as_ref()
    }

    pub fn edited_title(&self) -> Option<&Text> {
        title_in(self.figure_edits()?)
    }

    pub fn edited_caption(&self) -> Option<&Text> {
        caption_in(self.figure_edits()?)
    }

    /// Proposes how an author's sentence could read with the names that the user has given to the nodes. The result
    /// differs from `text` if that seems to have an old name.
    ///
    /// It replaces words, and cannot tell a name from the same word in another sense. So it is for the author to review,
    /// and not for display: the run's own texts have the new names already.
    pub fn renamed(&self, text: &Text) -> Text {
        proposal::propose(self, text)
    }

    /// The same run with other edits, as [`encoding::encode`] writes them. Nothing is simulated again.
    pub fn with_figure_edits(&self, encoded: Option<Arc<str>>) -> ShownRun {
        match (encoded, &self.edited) {
            (None, _) => self.unedited().copy(),
            (Some(encoded), Some(edited)) => edit(edited.unedited.clone(), encoded),
            (Some(encoded), None) => edit(Arc::new(self.copy()), encoded),
        }
    }

    /// Of an unedited run, with all that has been derived from it.
    fn copy(&self) -> ShownRun {
        ShownRun {
            story: self.story.clone(),
            outline: self.outline.clone(),
            naming: self.naming.clone(),
            composition: self.composition.clone(),
            ..self.bare_copy()
        }
    }

    pub(crate) fn bare_copy(&self) -> ShownRun {
        ShownRun::bare(self.run.clone())
    }
}

/// Applies the edits in the scenario of a run that has just been simulated.
pub(crate) fn applied(mut run: ShownRun) -> ShownRun {
    let Some(encoded) = run.scenario.figure_edits.clone() else { return run };
    run.run.scenario.figure_edits = None;
    edit(Arc::new(run), encoded)
}

fn edit(unedited: Arc<ShownRun>, encoded: Arc<str>) -> ShownRun {
    let mut run = unedited.bare_copy();
    let stored = encoding::decode(&encoded);
    let figure = stored.as_ref().ok().map(|stored| stored.shown(Runs::alone(&unedited)));
    run.run.scenario.figure_edits = Some(encoded);

    let edits = figure.as_ref().map_or(&[][..], Figure::annotations);
    let naming = Naming::of(&unedited, edits);
    if let Some(naming) = &naming {
        run.run.topology.renamed = naming.bare().topology.renamed.clone();
        run.run.verdicts = naming.bare().verdicts.clone();
    }

    let own = unedited.composition();
    let description = stored.as_ref().ok().map(|stored| &stored.description).filter(|it| !it.is_empty());
    let (composition, problem) = match description.map(|description| own.described(description, &run.scenario)) {
        Some(Ok(described)) => (Arc::new(described), None),
        other => (own.clone(), other.and_then(Result::err)),
    };
    run.composition = OnceLock::from(composition);

    let edited = Edited { unedited, stored, figure, problem, naming };
    ShownRun { edited: Some(Box::new(edited)), ..run }
}
