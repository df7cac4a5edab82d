//! A user's edits of a run's figure: names, labels, notes, and the rows to show. They never change the run.
//!
//! The edits are a [`Figure`], like a catalogue scenario's annotations. A scenario carries them in their link
//! [`encoding`], and a run that has some is a reworded copy of the [unedited](Run::unedited) one, from which everything
//! is derived. `docs/reference/figures.md` is the reference.

mod edit;
pub mod encoding;
mod renaming;
#[cfg(test)]
mod tests;

pub use edit::{describe, single};
pub(crate) use renaming::Renaming;

use crate::run::{PropertyVerdict, Run, Scene};
use crate::story::Story;
use faultline_check::Verdict;
use faultline_protocol::annotation::{Annotation, Figure};
use faultline_protocol::card::{Band, FieldValue};
use faultline_text::Text;
use std::sync::{Arc, OnceLock};

/// Begins the name of a row of the other run in a pair.
pub const BESIDE: &str = "beside: ";

/// What an edited run has besides the run itself.
pub(crate) struct Edited {
    pub unedited: Arc<Run>,
    /// Or else why the edits cannot be read.
    figure: Result<Figure, Text>,
    renaming: Renaming,
}

impl Edited {
    pub fn scene(&self, mut scene: Scene) -> Scene {
        self.renaming.apply(&mut scene.narration);
        for card in &mut scene.cards {
            card.band.iter_mut().for_each(|band| self.band(band));
            for field in &mut card.fields {
                self.renaming.apply(&mut field.label);
                match &mut field.value {
                    FieldValue::Text(text) | FieldValue::Wrong(text) => self.renaming.apply(text),
                    FieldValue::Abridged(texts) => texts.iter_mut().for_each(|text| self.renaming.apply(text)),
                    _ => {}
                }
            }
        }
        scene
    }

    pub fn story(&self) -> Story {
        let mut story = self.unedited.story().clone();
        story.bands.iter_mut().for_each(|span| self.band(&mut span.band));

        let labels = story.arrows.iter_mut().flat_map(|arrow| [&mut arrow.label.long, &mut arrow.label.short]);
        let expiries = story.expiries.iter_mut().map(|expiry| &mut expiry.label);
        let note = story.note.iter_mut().map(|note| &mut note.text);
        labels.chain(expiries).chain(note).for_each(|text| self.renaming.apply(text));
        story
    }

    fn band(&self, band: &mut Band) {
        self.renaming.apply(&mut band.label);
        self.renaming.apply(&mut band.short);
    }

    fn verdict(&self, result: &PropertyVerdict) -> PropertyVerdict {
        let mut result = result.clone();
        if let Verdict::Violated { why, .. } | Verdict::NotYet { why } = &mut result.verdict {
            self.renaming.apply(why);
        }
        result
    }
}

impl Run {
    /// The same run without the user's edits of its figure.
    pub fn unedited(&self) -> &Run {
        self.edited.as_ref().map_or(self, |edited| &edited.unedited)
    }

    /// The user's edits of its figure, if it has any that can be read.
    pub fn figure_edits(&self) -> Option<&Figure> {
        self.edited.as_ref()?.figure.as_ref().ok()
    }

    /// Why the edits in its link cannot be read.
    pub fn figure_error(&self) -> Option<&Text> {
        self.edited.as_ref()?.figure.as_ref().err()
    }

    pub fn edited_title(&self) -> Option<&Text> {
        let mut edits = self.figure_edits()?.annotations().iter().rev();
        edits.find_map(|edit| if let Annotation::Title(title) = edit { Some(title) } else { None })
    }

    pub fn edited_caption(&self) -> Option<&Text> {
        let mut edits = self.figure_edits()?.annotations().iter().rev();
        edits.find_map(|edit| if let Annotation::Caption(caption) = edit { Some(caption) } else { None })
    }

    /// A text about this run, with the names that the user has given to its nodes.
    pub fn renamed(&self, text: &Text) -> Text {
        let mut text = text.clone();
        self.edited.iter().for_each(|edited| edited.renaming.apply(&mut text));
        text
    }

    /// The same run with other edits, as [`encoding::encode`] writes them. Nothing is simulated again.
    pub fn with_figure_edits(&self, encoded: Option<Arc<str>>) -> Run {
        match (encoded, &self.edited) {
            (None, _) => self.unedited().copy(),
            (Some(encoded), Some(edited)) => edit(edited.unedited.clone(), encoded),
            (Some(encoded), None) => edit(Arc::new(self.copy()), encoded),
        }
    }

    /// Of an unedited run, with all that has been derived from it.
    fn copy(&self) -> Run {
        Run { story: self.story.clone(), outline: self.outline.clone(), ..self.bare_copy() }
    }

    fn bare_copy(&self) -> Run {
        Run {
            scenario: self.scenario.clone(),
            topology: self.topology.clone(),
            trace: self.trace.clone(),
            ending: self.ending,
            verdicts: self.verdicts.clone(),
            beats: self.beats.clone(),
            digest: self.digest,
            snapshots: self.snapshots.clone(),
            precomputed: self.precomputed.clone(),
            story: OnceLock::new(),
            outline: OnceLock::new(),
            neighbours: Default::default(),
            edited: None,
        }
    }
}

/// Applies the edits in the scenario of a run that has just been simulated.
pub(crate) fn applied(mut run: Run) -> Run {
    let Some(encoded) = run.scenario.values.figure_edits().cloned() else { return run };
    run.scenario.values.set_figure_edits(None);
    edit(Arc::new(run), encoded)
}

fn edit(unedited: Arc<Run>, encoded: Arc<str>) -> Run {
    let mut run = unedited.bare_copy();
    let figure = encoding::decode(&encoded);
    run.scenario.values.set_figure_edits(Some(encoded));

    let edits = figure.as_ref().map_or(&[][..], Figure::annotations);
    run.topology.renamed = renaming::names(&run.topology, edits);
    let renaming = Renaming::of(&unedited.topology, edits, &|_| None);

    let edited = Edited { unedited, figure, renaming };
    run.verdicts = run.verdicts.iter().map(|result| edited.verdict(result)).collect();
    Run { edited: Some(Box::new(edited)), ..run }
}
