//! Tests of the library's public API. A released name that no longer resolves is a compile error in this program, and so
//! is a new field or variant of a supported type.

mod errors;

/// `module | alias: { names }`: each of these modules or enums exports all of the names.
macro_rules! paths {
    ($($($($segment:ident)::+)|+: $names:tt)*) => {
        $($(const _: () = { use $($segment)::+::$names; };)+)*
    };
}

/// `[generics] Type { [fields] methods and constants; Variant(fields) }`: the type has these members. A trait's items are
/// listed as those of a type parameter that implements it.
macro_rules! members {
    ($([$($generics:tt)*] $type:ty { [$($field:tt)*] $($item:ident)*; $($variant:ident($($variant_field:tt)*))* })*) => {
        $(const _: () = {
            // Only inside an `impl` can a pattern name the variants of an arbitrary type, through `Self`.
            trait Released {
                fn name_members(&self);
            }

            impl<$($generics)*> Released for $type {
                fn name_members(&self) {
                    $(let _ = self.$field;)*
                    $(let _ = Self::$item;)*
                    $(let _ = matches!(self, Self::$variant { $($variant_field: _,)* .. });)*
                }
            }
        };)*
    };
}

#[allow(dead_code, unused_imports, reason = "the patterns only have to compile")]
mod exhaustive;
#[allow(dead_code, deprecated, unused_imports, reason = "the names only have to resolve")]
mod released;

/// These derive macros have the names of their traits, so an import would still resolve without them.
#[allow(dead_code, reason = "the names only have to resolve")]
mod derives {
    use faultline::{derived, protocols, sim};

    macro_rules! derives {
        ($attribute:meta: $($derive:path),+) => {
            $(const _: () = {
                #[derive(Clone, Copy, Debug, PartialEq, Eq, protocols::prelude::Serialize, $derive)]
                enum Example {
                    /// A variant.
                    #[$attribute]
                    One,
                }
            };)+
        };
    }

    derives!(word("one", "一", "一。"):
        derived::Named, protocols::derived::Named, protocols::prelude::Named, sim::payload::Named);
    derives!(word("one", "一"):
        derived::Choices, protocols::derived::Choices, protocols::prelude::Choices, protocols::parameter::Choices);
}
