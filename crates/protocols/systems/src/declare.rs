//! The macro that turns folders into protocols.

/// Declares a module for each folder, with its program's ID and family. `with <file>` names a file with its own measures.
macro_rules! programs {
    ($($folder:ident: $id:literal in $family:ident $(with $measures:ident)?,)+) => {
        $(mod $folder {
            use faultline_program::{Measures, Program};
            use faultline_protocol::Family;
            use faultline_protocol::content::{Folder, Library};

            programs!(@measures $($measures)?);

            struct Files;

            impl Folder for Files {
                const NAME: &'static str = stringify!($folder);
            }

            pub const fn program<L: Library>() -> Program {
                Program::listed::<Files, L>($id, Family::$family, MEASURES)
            }

            #[cfg(test)]
            mod tests {
                use faultline_protocol::content::Library;
                use faultline_testkit::SourceFiles;

                static PROGRAM: &[&dyn faultline_protocol::Protocol] = &[&super::program::<SourceFiles>()];

                #[test]
                fn the_description_matches_the_program() {
                    assert_eq!($id, stringify!($folder).replace('_', "-"));
                    crate::tests::check_description(PROGRAM, SourceFiles::description::<super::Files>());
                }
            }
        })+

        faultline_protocol::family!(@list<L> $($folder: const { $folder::program::<L>() }),+);
    };
    (@measures) => {
        const MEASURES: Measures = faultline_check::measure::traffic;
    };
    (@measures $file:ident) => {
        mod $file;
        const MEASURES: Measures = $file::measures;
    };
}
