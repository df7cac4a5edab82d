//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod player {
    use crate::player::{PlaybackState, PlayerState};

    #[deprecated = "renamed to `PlaybackState`"]
    pub type Standing = crate::player::PlaybackState;
    #[deprecated = "renamed to `PlayerState`"]
    pub type Bench = crate::player::PlayerState;

    impl PlayerState {
        #[deprecated = "renamed to `playback_state`"]
        #[doc(hidden)]
        pub fn standing(&self) -> PlaybackState {
            self.playback_state()
        }
    }
}

pub mod exploring_saved_run {
    use crate::exploring::saved_run::SavedRun;
    use crate::shared::Shared;
    use faultline_picture::axis::{Axis, Scale};
    use faultline_scenario::run::Run;

    #[deprecated = "renamed to `SavedRun`"]
    pub type Beside = SavedRun;

    impl SavedRun {
        #[deprecated = "use `Axis::shared`"]
        pub fn axis_with(&self, run: &Run, scale: Scale) -> Shared<Axis> {
            Shared::new(Axis::shared(&[run, &self.run], scale))
        }
    }
}

pub mod exploring_inquiry {
    use crate::State;
    use crate::exploring::inquiry::Inquiry;
    use crate::shared::Shared;

    #[deprecated = "renamed to `SearchPhase`"]
    pub use crate::exploring::inquiry::SearchPhase as Course;
    #[deprecated = "renamed to `SubmittedTask`"]
    pub type Asked = crate::exploring::inquiry::SubmittedTask;

    impl Inquiry {
        #[deprecated = "renamed to `is_in_progress`"]
        #[doc(hidden)]
        pub fn is_under_way(&self) -> bool {
            self.is_in_progress()
        }
    }

    #[deprecated = "renamed to `in_progress`"]
    pub fn under_way(state: &State) -> Option<&Shared<Inquiry>> {
        crate::exploring::inquiry::in_progress(state)
    }
}

pub mod history {
    #[deprecated = "renamed to `UndoEntry`"]
    pub type Past = crate::history::UndoEntry;
}

pub mod playhead {
    use faultline_scenario::run::Run;
    use faultline_sim::trace::EventIndex;
    use faultline_text::Text;

    #[deprecated = "use `Story::next_step`"]
    pub fn next_beat(run: &Run, after: EventIndex) -> Option<EventIndex> {
        run.story().next_step(after)
    }

    #[deprecated = "use `Story::is_step`"]
    pub fn is_beat(run: &Run, event: EventIndex) -> bool {
        run.story().is_step(event)
    }

    #[deprecated = "renamed to `resting_event`"]
    pub fn resting_place(run: &Run) -> EventIndex {
        crate::playhead::resting_event(run)
    }

    #[deprecated = "renamed to `edit_notice`"]
    pub fn news(old: &Run, new: &Run) -> Option<&'static Text> {
        crate::playhead::edit_notice(old, new)
    }
}

pub mod root {
    #[deprecated = "renamed to `Announcement`"]
    pub type Saying = crate::Announcement;
    #[deprecated = "renamed to `Route`"]
    pub use crate::Route as Place;
    #[deprecated = "renamed to `ScenarioHandle`"]
    pub use crate::ScenarioHandle as EntryHandle;

    #[deprecated = "renamed to `player`"]
    pub mod bench {
        pub use crate::player::*;
    }

    #[deprecated = "renamed to `playhead`"]
    pub mod moving {
        pub use crate::playhead::*;
    }

    #[deprecated = "renamed to `scheduling`"]
    pub mod choosing {
        pub use crate::scheduling::*;
    }

    #[deprecated = "renamed to `partial_run`"]
    pub mod beginning {
        pub use crate::partial_run::*;
    }
}

pub mod verdict {
    use crate::verdict::{PropertyStatus, outcome};
    use faultline_scenario::run::{PropertyVerdict, Run};
    use faultline_sim::trace::EventIndex;
    use faultline_text::Text;

    #[deprecated = "the headline no longer depends on the playhead: use `outcome`"]
    pub fn asked(run: &Run, result: &PropertyVerdict, _cursor: EventIndex) -> (PropertyStatus, &'static Text) {
        outcome(run, result)
    }

    #[deprecated = "renamed to `PropertyStatus`"]
    pub use crate::verdict::PropertyStatus as Standing;
}

pub mod address {
    use crate::State;
    use faultline_text::Language;

    #[deprecated = "renamed to `of_scenario`"]
    pub fn of_entry(id: &str) -> String {
        crate::address::of_scenario(id)
    }

    #[deprecated = "renamed to `full_page_link`"]
    pub fn way_out(state: &State, usual: Language) -> String {
        crate::address::full_page_link(state, usual)
    }
}

pub mod breaking_targets {
    use crate::PlayerState;
    use faultline_sim::fault::InjectionPoint;
    use faultline_sim::trace::{EventIndex, NodeId};

    #[deprecated = "renamed to `injection_points`"]
    pub fn places(player: &PlayerState, node: NodeId, event: EventIndex) -> Vec<InjectionPoint> {
        crate::breaking::targets::injection_points(player, node, event)
    }
}

pub mod exploring {
    #[deprecated = "renamed to `saved_run`"]
    pub mod beside {
        pub use crate::exploring::saved_run::*;
    }
}

pub mod words {
    use faultline_text::Text;

    #[deprecated = "renamed to `NEXT_KEY_EVENT`"]
    pub const NEXT_BEAT: Text = crate::words::NEXT_KEY_EVENT;
    #[deprecated = "renamed to `PREVIOUS_KEY_EVENT`"]
    pub const PREVIOUS_BEAT: Text = crate::words::PREVIOUS_KEY_EVENT;
    #[deprecated = "renamed to `EDIT_LINK`"]
    pub const MEND_LINK: Text = crate::words::EDIT_LINK;
}
