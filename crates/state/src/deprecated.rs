//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod bench {
    #[deprecated = "renamed to `PlaybackState`"]
    pub type Standing = crate::bench::PlaybackState;
    #[deprecated = "renamed to `PlayerState`"]
    pub type Bench = crate::bench::PlayerState;
}

pub mod exploring_beside {
    #[deprecated = "renamed to `SavedRun`"]
    pub type Beside = crate::exploring::beside::SavedRun;
}

pub mod exploring_inquiry {
    #[deprecated = "renamed to `SearchPhase`"]
    pub use crate::exploring::inquiry::SearchPhase as Course;
    #[deprecated = "renamed to `SubmittedTask`"]
    pub type Asked = crate::exploring::inquiry::SubmittedTask;
}

pub mod history {
    #[deprecated = "renamed to `UndoEntry`"]
    pub type Past = crate::history::UndoEntry;
}

pub mod moving {
    use faultline_scenario::run::Run;
    use faultline_sim::trace::EventIndex;

    #[deprecated = "use `Story::next_step`"]
    pub fn next_beat(run: &Run, after: EventIndex) -> Option<EventIndex> {
        run.story().next_step(after)
    }
    #[deprecated = "use `Story::is_step`"]
    pub fn is_beat(run: &Run, event: EventIndex) -> bool {
        run.story().is_step(event)
    }
}

pub mod root {
    #[deprecated = "renamed to `Announcement`"]
    pub type Saying = crate::Announcement;
}

pub mod verdict {
    use crate::verdict::{PropertyStatus, outcome};
    use faultline_scenario::run::{PropertyVerdict, Run};
    use faultline_sim::trace::EventIndex;
    use faultline_text::Text;

    #[deprecated = "the headline no longer depends on the playhead: use `outcome`"]
    pub fn asked(run: &Run, judged: &PropertyVerdict, _cursor: EventIndex) -> (PropertyStatus, &'static Text) {
        outcome(run, judged)
    }
    #[deprecated = "renamed to `PropertyStatus`"]
    pub use crate::verdict::PropertyStatus as Standing;
}
