//! A run with all that figures derive from it.

use crate::composition::Composition;
use crate::edits::{self, Edited};
use crate::naming::Naming;
use crate::neighbours::Neighbours;
use crate::outline::Outline;
use crate::story::Story;
use faultline_protocol::annotation::Figure;
use faultline_scenario::Scenario;
use faultline_scenario::run::Run;
use faultline_sim::driver::Limits;
use std::ops::Deref;
use std::sync::{Arc, Mutex, OnceLock};

/// A run under the user's edits of its figure. Whatever else it has is computed on first use.
pub struct ShownRun {
    pub(crate) run: Run,
    pub(crate) story: OnceLock<Story>,
    pub(crate) outline: OnceLock<Outline>,
    pub(crate) composition: OnceLock<Arc<Composition>>,
    pub(crate) neighbours: Neighbours,
    /// The latest names that it has had. Its copies share them.
    pub(crate) naming: Arc<Mutex<Option<Arc<Naming>>>>,
    /// Present if the user has edited its figure.
    pub(crate) edited: Option<Box<Edited>>,
}

impl ShownRun {
    /// As [`Run::of`].
    pub fn of(scenario: Scenario) -> ShownRun {
        Run::of(scenario).into()
    }

    /// As [`Run::within`].
    pub fn within(scenario: Scenario, limits: Limits) -> ShownRun {
        Run::within(scenario, limits).into()
    }

    /// The most events that the page simulates on its main thread.
    pub const AT_ONCE_EVENTS_MAX: u32 = 20_000;

    /// As much of a run as a reader can wait for.
    pub fn at_once(scenario: Scenario) -> ShownRun {
        ShownRun::within(scenario, Limits { events_max: ShownRun::AT_ONCE_EVENTS_MAX, ..Limits::default() })
    }

    /// Without its scenario's edits.
    pub(crate) fn bare(run: Run) -> ShownRun {
        ShownRun {
            run,
            story: OnceLock::new(),
            outline: OnceLock::new(),
            composition: OnceLock::new(),
            neighbours: Neighbours::default(),
            naming: Arc::default(),
            edited: None,
        }
    }

    /// The condition keeps the code of edits out of the page's initial load.
    pub(crate) fn with_own_edits(self) -> ShownRun {
        if self.scenario.figure_edits.is_some() { edits::applied(self) } else { self }
    }

    /// What a picture of the run shows: bands, labels, key steps and the decisive event.
    pub fn story(&self) -> &Story {
        self.story.get_or_init(|| self.edited.as_ref().map_or_else(|| Story::of(self), |edited| edited.story()))
    }

    /// The run as a short list of steps.
    pub fn outline(&self) -> &Outline {
        self.outline.get_or_init(|| Outline::of(self))
    }

    /// The same run with this figure in place of the catalogue's. With an empty one, the rules alone choose its steps.
    #[must_use]
    pub fn with_figure(mut self, figure: &Figure) -> ShownRun {
        self.outline = OnceLock::from(Outline::drawn_as(&self, figure));
        self
    }
}

impl From<Run> for ShownRun {
    fn from(run: Run) -> ShownRun {
        ShownRun::bare(run).with_own_edits()
    }
}

impl Deref for ShownRun {
    type Target = Run;

    fn deref(&self) -> &Run {
        &self.run
    }
}
