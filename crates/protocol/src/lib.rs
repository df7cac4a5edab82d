//! The API that protocols are written against: [`Definition`](definition::Definition) for authors, and the object-safe
//! [`Protocol`] for everything that runs or draws one.

pub mod assumptions;
pub mod card;
pub mod comparison;
pub mod content;
pub mod definition;
pub mod disk;
pub mod parameter;
pub mod placement;
pub mod prelude;
pub mod protocol;
pub mod setting;
mod source;

pub use assumptions::{Assumptions, Clocks};
pub use faultline_specs::program::Incident;
pub use faultline_specs::scenario::{Expectation, Expected, ScenarioSpec};
pub use faultline_specs::{annotation, scenario};
pub use parameter::{Parameter, ParameterKind, Value, Values};
pub use protocol::{Argument, ArgumentKind, CustomFault, EventContext, Family, Protocol, Reading, ShownBy, Term};
pub use source::{Mutant, OrderedConnections, Source, Warning};

/// The items that derived code names.
#[doc(hidden)]
pub mod derived {
    pub use crate::Term;
    pub use crate::parameter::{Choice, Choices};
    pub use faultline_sim::payload::{About, Named, Outcome, Subject, Tone};
    pub use faultline_text::Text;
}

/// Lists a family's protocols in catalogue order, and gives each the registry tests of `faultline-testkit`.
#[macro_export]
macro_rules! family {
    ($($folder:ident::$protocol:ident),+ $(,)?) => {
        $(impl $crate::content::Folder for $folder::$protocol {
            const NAME: &'static str = stringify!($folder);
        })+

        $crate::family!(@list<L> $($folder: $crate::content::Stocked::<$folder::$protocol, L>::PROTOCOL),+);
    };
    (@list<$library:ident> $($folder:ident: $protocol:expr),+) => {
        /// The protocols of this family, in catalogue order, with their content from a library.
        pub const fn protocols<$library: $crate::content::Library>() -> &'static [&'static dyn $crate::Protocol] {
            const { &[$(&$protocol),+] }
        }

        #[cfg(test)]
        const PROTOCOLS: &[&dyn $crate::Protocol] = protocols::<faultline_testkit::SourceFiles>();

        #[cfg(test)]
        mod registry {
            $(mod $folder {
                use super::super::$folder;
                use faultline_testkit::{Catalogue, SourceFiles as $library};

                const CATALOGUE: Catalogue = Catalogue(&[&$protocol]);

                faultline_testkit::registry_tests!();
                faultline_testkit::registry_tests!(golden::golden_traces_match,);
            })+
        }
    };
}
