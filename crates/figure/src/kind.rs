//! Which picture a link shows.

use crate::ShownRun;
use crate::resolved::counterpart;
use crate::subject::suited_to;
use faultline_scenario::link::{Link, Picture, REVEAL};

/// What a link says about its picture.
#[derive(Clone, Copy)]
pub struct Wanted {
    pub named: Option<Picture>,
    /// Whether its steps are revealed one by one, which needs rows.
    pub reveals: bool,
}

impl Wanted {
    pub fn of(link: &Link) -> Wanted {
        let has_key = link.view.iter().any(|view| view == REVEAL);
        let reveals = has_key && link.embed && !link.scenario.values.is_sandbox();
        Wanted { named: link.diagram(), reveals }
    }

    /// `named` is the second run that the link names.
    pub fn picture_beside(self, run: &ShownRun, named: Option<&ShownRun>) -> Picture {
        self.picture(run, || named.is_some() || counterpart(run).is_some(), || suited_to(run))
    }

    /// The last two are computed only if they matter, because each may take further runs.
    pub fn picture(self, run: &ShownRun, has_other: impl FnOnce() -> bool, usual: impl FnOnce() -> Picture) -> Picture {
        if self.named == Some(Picture::Pair) && has_other() {
            return Picture::Pair;
        }
        if self.reveals {
            return Picture::Steps;
        }

        match self.named {
            Some(picture) if picture != Picture::Pair => picture,
            _ if run.scenario.values.is_sandbox() => Picture::Live,
            _ => usual(),
        }
    }
}
