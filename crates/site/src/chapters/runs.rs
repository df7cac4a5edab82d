//! The simulations and searches behind a chapter, which both languages share.

use crate::interview::Alternatives;
use faultline_chapters::live::{self, Outcome};
use faultline_chapters::{Chapter, asking};
use faultline_figure::ShownRun;
use faultline_figure::subject::suited_to;
use faultline_link::parsing::Read;
use faultline_picture::thumbnail::Thumbnail;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::{LESSON, Link, Only, Picture};
use std::collections::BTreeMap;

/// The run of a stage.
pub(super) struct Staged {
    /// The stage's ID, which also names its pictures.
    pub id: &'static str,
    pub link: Link,
    pub run: ShownRun,
}

impl Staged {
    /// A first lesson has the plain flow. One about load or placement shows the system itself, unless its link names a picture.
    fn lesson(mut link: Link) -> Staged {
        let run = ShownRun::of(link.scenario.clone());
        link.picture.get_or_insert(if suited_to(&run) == Picture::Steps { Picture::Steps } else { Picture::Live });
        link.view.push(LESSON.to_owned());
        Staged { id: "calm", link, run }
    }

    /// Captions describe messages, so a run about load has the timeline beside its charts, unless its link names a picture.
    fn of(id: &'static str, mut link: Link) -> Staged {
        let run = ShownRun::of(link.scenario.clone());
        link.picture.get_or_insert(if suited_to(&run) == Picture::Steps { Picture::Steps } else { Picture::Timeline });
        Staged { id, link, run }
    }

    /// Its frame, with the columns of another run that the reader can switch to.
    pub(crate) fn alternating_with(&self, other: &Staged) -> Link {
        let has_steps = self.link.picture == Some(Picture::Steps);
        let is_related = has_steps && self.link.scenario.shares_names_with(&other.link.scenario);
        Link { beside: is_related.then(|| other.link.scenario.clone()), ..self.bare() }
    }

    /// The link that shows it as a pair with the run before it.
    pub fn after(&self, other: &Staged) -> Link {
        Link { picture: Some(Picture::Pair), beside: Some(other.link.scenario.clone()), ..self.link.clone() }
    }

    /// The link for a frame without controls or narration, which the chapter provides.
    pub fn bare(&self) -> Link {
        Link { readonly: true, only: self.link.only.or(Some(Only::Messages)), ..self.link.clone() }
    }
}

pub(super) struct Runs {
    pub calm: Staged,
    pub guess: Staged,
    pub fix: Staged,
    pub task: Staged,
    pub attempts: Vec<Link>,
    /// What the chapter's search starts from, and whose assumptions the chapter states.
    pub searched: Scenario,
    /// Of the chapter's further search.
    pub further: Option<Outcome>,
    pub follow_ups: Vec<Thumbnail>,
    /// The tables of its stop on the interview path.
    pub alternatives: Vec<Alternatives>,
}

impl Runs {
    pub fn of(chapter: &Chapter, catalogue: Catalogue, thumbnails: &BTreeMap<&str, Thumbnail>) -> Read<Runs> {
        let Chapter { calm, guess, fix, further, task, follow_ups, .. } = chapter;
        let (property, _) = guess.shown_by;
        let guess = Staged::of("guess", asking(guess.story.run, property, catalogue)?);
        Ok(Runs {
            calm: Staged::lesson(Link::read(calm.run, catalogue)?),
            fix: Staged::of("cure", asking(fix.run, property, catalogue)?),
            guess,
            task: Staged::of("task", asking(task.search.run, task.search.property, catalogue)?),
            attempts: task
                .attempts
                .iter()
                .map(|attempt| faultline_chapters::attempted(task, attempt, catalogue))
                .collect::<Read<_>>()?,
            searched: asking(chapter.search.run, chapter.search.property, catalogue)?.scenario,
            further: further.as_ref().map(|(_, search)| live::outcome(search, catalogue, 0, &mut drop)).transpose()?,
            follow_ups: follow_ups.iter().filter_map(|asked| thumbnails.get(asked.run)).cloned().collect(),
            alternatives: Alternatives::of_stop(chapter.id, catalogue)?,
        })
    }
}
