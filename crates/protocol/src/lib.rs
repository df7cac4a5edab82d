//! The API that protocols are written against: [`Definition`](definition::Definition) for authors, and the object-safe
//! [`Protocol`] for everything that runs or draws one.

pub mod annotation;
pub mod assumptions;
pub mod card;
pub mod comparison;
#[doc(hidden)]
pub mod content;
pub mod definition;
pub mod disk;
pub mod entry;
pub mod parameter;
pub mod placement;
pub mod prelude;
pub mod protocol;
pub mod sandbox;
pub mod setting;
mod source;

pub use assumptions::{Assumptions, Clocks};
pub use entry::{Expectation, Expectations, Expected, ScenarioSpec};
pub use parameter::{Parameter, ParameterKind, Value, Values};
pub use protocol::{Argument, ArgumentKind, CustomFault, EventContext, Family, Protocol, Reading, ShownBy, Term};
pub use source::{Incident, Mutant, OrderedConnections, Source, Warning};

/// The items that derived code names.
#[doc(hidden)]
pub mod derived {
    pub use crate::Term;
    pub use crate::parameter::{Choice, Choices};
    pub use faultline_sim::payload::{About, Named, Outcome, Subject, Tone};
    pub use faultline_text::Text;
}

/// Lists a family's protocols as `PROTOCOLS`, in catalogue order, and gives each the registry tests of `faultline-testkit`.
#[macro_export]
macro_rules! family {
    ($($folder:ident::$protocol:ident),+ $(,)?) => {
        /// The protocols of this family, in catalogue order.
        pub const PROTOCOLS: &[&dyn $crate::Protocol] = &[$(&$folder::$protocol),+];

        #[cfg(test)]
        mod registry {
            $(mod $folder {
                const CATALOGUE: faultline_testkit::Catalogue = faultline_testkit::Catalogue(&[&super::super::$folder::$protocol]);

                faultline_testkit::registry_tests!();
                faultline_testkit::registry_tests!(golden::golden_traces_match,);
            })+
        }
    };
}
