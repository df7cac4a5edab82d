//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod flow {
    #[doc(hidden)]
    pub mod heads {
        use crate::flow::flow_layout::FlowLayout;
        use crate::flow::lanes::{Geometry, Orientation};
        use crate::flow::{cards, ruler};
        use faultline_scenario::run::{NodeScene, Run, Scene};
        use faultline_sim::time::Instant;
        use faultline_text::Language;

        #[deprecated = "use `Layout::fit`"]
        pub fn extent(run: &Run, _language: Language, orientation: Orientation, width: f64) -> f64 {
            cards::extent(&Geometry::fit(orientation, run.topology.nodes.len(), width, 0), width)
        }

        #[deprecated = "use `cards::draw`"]
        pub fn names(flow: &FlowLayout, extent: f64, nodes: &[NodeScene]) -> String {
            cards::draw(flow, extent, &Scene { nodes: nodes.to_vec(), ..flow.run.sketch(0) }).concat()
        }

        #[deprecated = "use `ruler::playhead`"]
        pub fn pen(geometry: &Geometry) -> String {
            ruler::playhead(geometry, Instant::START)
        }
    }

    #[deprecated = "renamed to `ViolationMarker`"]
    pub type Break = crate::flow::ViolationMarker;

    #[deprecated = "renamed to `flow_layout`"]
    pub mod sheet {
        pub use crate::flow::flow_layout::*;
    }
}

pub mod flow_camera {
    #[deprecated = "the playhead keeps a distance from the far edge: see `Camera::with_trail`"]
    pub const PEN_AT: f64 = 0.85;
}

pub mod flow_draw {
    use crate::flow::bands::band_of;
    use faultline_protocol::card::BandKind;
    use faultline_sim::show::ConditionKind;

    #[deprecated = "bands are centred on their lifeline"]
    pub fn bar_side(kind: ConditionKind) -> f64 {
        if band_of(kind) == BandKind::Waiting { -1.0 } else { 1.0 }
    }

    #[deprecated = "renamed to `MarkPath`"]
    pub type Piece = crate::flow::draw::MarkPath;
}

pub mod flow_lanes {
    #[deprecated = "a violation no longer displaces the lanes"]
    pub const BREAK_PX: f64 = 0.0;
    #[deprecated = "a violation is marked at its event"]
    pub const BREAK_AFTER_PX: f64 = 0.0;
}

pub mod flow_ruler {
    #[deprecated = "there is no ruler where time runs down"]
    pub const RULER_DOWN_PX: f64 = 0.0;
}

pub mod history {
    #[deprecated = "renamed to `ViolationMarker`"]
    pub type Tear = crate::history::ViolationMarker;
    #[deprecated = "renamed to `BarStyle`"]
    pub use crate::history::BarStyle as Look;
}

pub mod log {
    #[deprecated = "renamed to `BarStyle`"]
    pub use crate::log::BarStyle as Look;
    #[deprecated = "renamed to `EntryChange`"]
    pub use crate::log::EntryChange as News;
    #[deprecated = "renamed to `EntryColour`"]
    pub use crate::log::EntryColour as Ink;
    #[deprecated = "renamed to `ViolationMarker`"]
    pub type Tear = crate::log::ViolationMarker;
    #[deprecated = "renamed to `QuorumLine`"]
    pub type Comb = crate::log::QuorumLine;
}

pub mod pace {
    use crate::axis::Axis;
    use faultline_scenario::run::Run;
    use faultline_sim::time::Instant;
    use faultline_sim::trace::EventIndex;

    #[deprecated = "playback pauses at `Story::steps`"]
    pub fn news(run: &Run) -> Vec<EventIndex> {
        run.story().steps.clone()
    }

    #[deprecated = "playback no longer pauses where a repetition begins: use `Axis::repeat`"]
    pub fn folded(run: &Run, axis: &Axis) -> Option<(EventIndex, Instant)> {
        let (repeat, ..) = axis.repeat()?;
        Some((run.trace.event_at(repeat.from), repeat.to))
    }
}

pub mod svg {
    #[deprecated = "see `Layout::cards`"]
    pub const HEADS_DOWN_PX: f64 = 122.0;
    #[deprecated = "renamed to `ColourScheme`"]
    pub use crate::svg::ColourScheme as Inks;
}

impl crate::flow::camera::Camera {
    #[deprecated = "every camera has most of its view behind the playhead"]
    #[doc(hidden)]
    #[must_use]
    pub fn looking_back(self) -> Self {
        self
    }
}

impl crate::flow::Flow {
    #[deprecated = "a violation no longer displaces the lanes"]
    #[doc(hidden)]
    pub fn shift(&self, _along: f64) -> f64 {
        0.0
    }
}

pub mod flow_layout {
    #[deprecated = "renamed to `FlowLayout`"]
    pub type Sheet<'a> = crate::flow::flow_layout::FlowLayout<'a>;
}

pub mod flow_marks {
    use crate::flow::marks::MarkKind;
    use faultline_sim::fault::Fault;

    #[deprecated = "renamed to `fault_mark_kind`"]
    pub fn struck_kind(fault: &Fault) -> Option<MarkKind> {
        crate::flow::marks::fault_mark_kind(fault)
    }
}

mod flow_place {
    use crate::flow::flow_layout::FlowLayout;
    use crate::flow::place::Placing;

    impl Placing {
        #[deprecated = "renamed to `advance`"]
        #[doc(hidden)]
        pub fn go_on(&mut self, flow: &FlowLayout, count: usize) -> bool {
            self.advance(flow, count)
        }
    }
}

pub mod flow_words {
    use faultline_protocol::Protocol;
    use faultline_text::Language;

    #[deprecated = "renamed to `custom_fault`"]
    pub fn intervention(protocol: &dyn Protocol, key: &str, language: Language) -> String {
        crate::flow::words::custom_fault(protocol, key, language)
    }
}

pub mod root {
    #[deprecated = "renamed to `text_metrics`"]
    pub mod letters {
        pub use crate::text_metrics::*;
    }
}

pub mod steps {
    pub mod figure {
        use crate::layout::{Contents, Frame, Layout};
        use crate::svg::ColourScheme;
        use faultline_figure::pair::Pair;
        use faultline_scenario::run::Run;
        use faultline_sim::trace::EventIndex;
        use faultline_text::Language;
        use std::ops::RangeInclusive;

        pub use crate::layout::EDITED;

        /// A figure whose caller chooses what it shows. `Export` takes that from a link.
        #[non_exhaustive]
        pub struct Figure<'a> {
            pub run: &'a Run,
            pub other: Option<&'a Run>,
            pub language: Language,
            pub colour_scheme: ColourScheme,
            pub width: f64,
            pub has_steps: bool,
            pub events: RangeInclusive<EventIndex>,
            pub question: &'a str,
            pub answer: &'a str,
            pub address: &'a str,
        }

        impl<'a> Figure<'a> {
            pub fn of(run: &'a Run, language: Language, width: f64) -> Figure<'a> {
                Figure {
                    run,
                    other: None,
                    language,
                    colour_scheme: ColourScheme::Both,
                    width,
                    has_steps: true,
                    events: 0..=EventIndex::MAX,
                    question: "",
                    answer: "",
                    address: "",
                }
            }

            pub fn write(&self) -> String {
                let contents = Contents {
                    run: self.run,
                    pair: self.other.map(|other| Pair::of(self.run, self.run.outline(), other)),
                    has_steps: self.has_steps,
                    title: self.question.to_owned(),
                    caption: self.answer.to_owned(),
                };
                let frame = Frame { events: self.events.clone(), ..Frame::image(self.width, self.language) };
                Layout::with(&contents, &frame).write(self.colour_scheme, self.address)
            }
        }
    }
}
