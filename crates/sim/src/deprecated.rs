//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod show {
    #[deprecated = "renamed to `NodeStatus`"]
    pub type Face = crate::show::NodeStatus;
    #[deprecated = "renamed to `StatusKind`"]
    pub use crate::show::StatusKind as Mood;
    #[deprecated = "renamed to `WriterStatus`"]
    pub use crate::show::WriterStatus as Standing;
    #[deprecated = "renamed to `QueuedMessage`"]
    pub type Letter = crate::show::QueuedMessage;
    #[deprecated = "renamed to `StaleHolder`"]
    pub type Believer = crate::show::StaleHolder;
    #[deprecated = "renamed to `ServerRole`"]
    pub use crate::show::ServerRole as Place;
}

pub mod fault {
    use crate::fault::{Fault, InjectionPoint};

    #[deprecated = "renamed to `InjectionPoint`"]
    pub use crate::fault::InjectionPoint as Place;

    impl Fault {
        #[deprecated = "renamed to `injection_point`"]
        #[doc(hidden)]
        pub fn place(&self) -> Option<InjectionPoint> {
            self.injection_point()
        }

        #[deprecated = "renamed to `at_point`"]
        #[doc(hidden)]
        pub fn at_place(&self, to: InjectionPoint) -> Option<Fault> {
            self.at_point(to)
        }
    }
}

pub mod name {
    #[deprecated = "renamed to `Anchor`"]
    pub use crate::name::Anchor as Moment;
}

pub mod root {
    #[deprecated = "renamed to `interned`"]
    pub mod parts {
        pub use crate::interned::*;
    }

    #[deprecated = "renamed to `partitions`"]
    pub mod cuts {
        pub use crate::partitions::*;
    }
}

mod trace {
    use crate::name::Anchor;
    use crate::trace::{StepKind, Trace};

    impl Trace {
        #[deprecated = "renamed to `anchor`"]
        #[doc(hidden)]
        pub fn moment(&self, step: StepKind) -> Option<Anchor> {
            self.anchor(step)
        }
    }
}

mod untimed {
    use crate::fault::InjectionPoint;
    use crate::name::MessageName;
    use crate::recorder::Recorder;
    use crate::trace::{MessageIndex, NodeId};
    use crate::untimed::TimerRule;
    use crate::world::{Action, World};

    impl World {
        #[deprecated = "renamed to `apply_now`"]
        #[doc(hidden)]
        pub fn happen_now(&mut self, action: Action, recorder: &mut dyn Recorder) -> bool {
            self.apply_now(action, recorder)
        }

        #[deprecated = "renamed to `inject_custom_now`"]
        #[doc(hidden)]
        pub fn intervene_now(
            &mut self,
            node: NodeId,
            key: &'static str,
            arguments: &[u32],
            recorder: &mut dyn Recorder,
        ) -> bool {
            self.inject_custom_now(node, key, arguments, recorder)
        }

        #[deprecated = "renamed to `message_in_flight`"]
        #[doc(hidden)]
        pub fn message_under_way(&self, index: MessageIndex) -> Option<MessageName> {
            self.message_in_flight(index)
        }

        #[deprecated = "renamed to `point_in_handler`"]
        #[doc(hidden)]
        pub fn place_in_part(&self, action: Action, rule: TimerRule, effects: u32) -> Option<InjectionPoint> {
            self.point_in_handler(action, rule, effects)
        }
    }
}
