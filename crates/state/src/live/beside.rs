//! The second run of a pair in Live. It has no playhead of its own, and follows the first one's time.

use crate::shared::Shared;
use faultline_figure::ShownRun;
use faultline_figure::live::{Moment, Observer, Pace, Status, Twin};
use faultline_scenario::run::Scene;
use faultline_sim::time::Instant;
use faultline_text::Text;

pub struct Beside {
    pub run: Shared<ShownRun>,
    pub scene: Shared<Scene>,
    pub moment: Moment,
    pub is_first: bool,
    /// Of the figure's own run, and of this one.
    pub labels: [Text; 2],
    pub(super) pace: Pace,
    observer: Observer,
}

impl Beside {
    pub(super) fn new(Twin { run, is_first, labels }: Twin) -> Beside {
        let mut observer = Observer::default();
        let scene = Shared::new(run.scene(0));
        let moment = observer.moment(&run, 0);
        Beside { pace: Pace::of(&run), run: Shared::new(run), scene, moment, is_first, labels, observer }
    }

    /// Returns whether that is another event.
    pub(super) fn reach(&mut self, now: Instant) -> bool {
        let event = self.run.trace.event_at(now);
        if event == self.scene.event {
            return false;
        }
        self.scene = Shared::new(self.run.scene(event));
        self.moment = self.observer.moment(&self.run, event);
        true
    }

    pub fn status(&self) -> Status {
        Status::of(&self.run, &self.pace, self.scene.event)
    }
}
