//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod key_event {
    use crate::key_event::KeyEvent;
    use faultline_sim::trace::{EventIndex, Trace};

    #[deprecated = "renamed to `KeyEvent`"]
    pub type Beat = crate::key_event::KeyEvent;
    #[deprecated = "renamed to `KeyEventKind`"]
    pub use crate::key_event::KeyEventKind as BeatKind;

    #[deprecated = "renamed to `key_events`"]
    pub fn beats(trace: &Trace, settled: &[EventIndex]) -> Vec<KeyEvent> {
        crate::key_event::key_events(trace, settled)
    }
}

pub mod monitors {
    #[deprecated = "renamed to `RunMonitors`"]
    pub type Judge = crate::monitors::RunMonitors;
}

pub mod next {
    use crate::next::Endings;
    use crate::run::Run;
    use faultline_sim::trace::{EventIndex, FaultIndex};

    #[deprecated = "renamed to `PossibleEvent`"]
    pub type Prospect = crate::next::PossibleEvent;

    impl Endings {
        #[deprecated = "renamed to `advance`"]
        #[doc(hidden)]
        pub fn go_on(&mut self, actions: u32) -> bool {
            self.advance(actions)
        }
    }

    #[deprecated = "renamed to `injected_at`"]
    pub fn struck_at(run: &Run, fault: FaultIndex) -> Option<EventIndex> {
        crate::next::injected_at(run, fault)
    }
}

pub mod run {
    use crate::run::{IncrementalRun, NodeScene, PropertyVerdict, Run};
    use faultline_protocol::annotation::{Annotation, Figure};
    use faultline_sim::trace::EventIndex;
    use faultline_text::Text;

    #[deprecated = "renamed to `PropertyVerdict`"]
    pub type Judged = crate::run::PropertyVerdict;
    #[deprecated = "renamed to `IncrementalRun`"]
    pub type Making = crate::run::IncrementalRun;

    impl Run {
        #[deprecated = "use `with_figure`"]
        #[doc(hidden)]
        #[must_use]
        pub fn with_annotations(self, annotations: &'static [Annotation]) -> Run {
            self.with_figure(&Figure::from_static(annotations))
        }

        #[deprecated = "renamed to `verdict_text`"]
        #[doc(hidden)]
        pub fn says(&self, result: &PropertyVerdict, event: EventIndex) -> &'static Text {
            self.verdict_text(result, event)
        }

        #[deprecated = "renamed to `is_remote`"]
        #[doc(hidden)]
        pub fn is_elsewhere(&self) -> bool {
            self.is_remote()
        }

        #[deprecated = "use `scenes_in_words`, whose scenes have the nodes"]
        #[doc(hidden)]
        pub fn nodes_by_event(&self) -> impl Iterator<Item = (EventIndex, Vec<NodeScene>)> {
            let mut driver = self.replay();
            (0..self.len()).map_while(move |event| {
                let driver = driver.as_mut()?;
                driver.replay_to(self.end_of(event));
                Some((event, self.node_scenes(driver.world())))
            })
        }
    }

    impl IncrementalRun {
        #[deprecated = "renamed to `advance`"]
        #[doc(hidden)]
        pub fn go_on(&mut self, actions: u32) -> bool {
            self.advance(actions)
        }
    }
}

mod catalogue {
    use crate::catalogue::{Catalogue, Listed};

    impl Catalogue {
        #[deprecated = "renamed to `scenarios`"]
        #[doc(hidden)]
        pub fn entries(self) -> impl Iterator<Item = Listed> {
            self.scenarios()
        }

        #[deprecated = "renamed to `find`"]
        #[doc(hidden)]
        pub fn entry(self, id: &str) -> Option<Listed> {
            self.find(id)
        }
    }
}

mod link {
    use crate::catalogue::Listed;
    use crate::link::Link;

    impl Link {
        #[deprecated = "renamed to `of_scenario`"]
        #[doc(hidden)]
        pub fn of_entry(listed: Listed) -> Link {
            Self::of_scenario(listed)
        }
    }
}

mod notation {
    use crate::notation::Notation;
    use faultline_sim::name::Anchor;

    impl Notation<'_> {
        #[deprecated = "renamed to `anchor_name`"]
        #[doc(hidden)]
        pub fn moment_name(&self, anchor: &Anchor) -> String {
            self.anchor_name(anchor)
        }
    }
}

pub mod parsing {
    use crate::parsing::InputSlice;

    #[deprecated = "renamed to `InputSlice`"]
    pub type Piece<'a> = crate::parsing::InputSlice<'a>;

    impl<'a> InputSlice<'a> {
        #[deprecated = "renamed to `split_all`"]
        #[doc(hidden)]
        pub fn pieces(self, mark: char) -> impl Iterator<Item = InputSlice<'a>> {
            self.split_all(mark)
        }
    }
}

pub mod root {
    #[deprecated = "renamed to `monitors`"]
    pub mod judge {
        pub use crate::monitors::*;
    }

    #[deprecated = "renamed to `key_event`"]
    pub mod beat {
        pub use crate::key_event::*;
    }
}

mod words {
    use crate::words::Words;
    use faultline_text::Text;

    impl<'a> Words<'a> {
        #[deprecated = "renamed to `custom_fault`"]
        #[doc(hidden)]
        pub fn intervention(&self, key: &'static str, arguments: &[u32]) -> Text {
            self.custom_fault(key, arguments)
        }
    }
}

pub mod program {
    #[deprecated = "use `link_of_code`"]
    pub fn link_of_source(_source: &str, code: &str, query: &str) -> String {
        crate::program::link_of_code(code, query)
    }
}
