//! The macro that turns folders into protocols.

/// Declares a module for each folder and lists them as `PROTOCOLS`. `with <file>` names a file with its own measures.
macro_rules! programs {
    ($($folder:ident: $family:ident $(with $measures:ident)?,)+) => {
        $(pub mod $folder {
            use faultline_check::VerdictTexts;
            use faultline_program::Program;
            use faultline_program::description::*;
            use faultline_protocol::prelude::*;

            programs!(@measures $($measures)?);
            include!(concat!(env!("OUT_DIR"), "/", stringify!($folder), ".rs"));

            pub const PROGRAM: Program = Program::listed(ID, Family::$family, description);

            /// A function, so that the page loads the description with the program's chunk.
            fn description() -> &'static Description {
                &DESCRIPTION
            }

            #[test]
            fn the_description_matches_the_program() {
                crate::tests::check_description(&[&PROGRAM], &DESCRIPTION);
            }

            #[test]
            fn a_copy_runs_alike_in_the_playground() {
                crate::tests::check_copies(&[&PROGRAM]);
            }
        })+

        faultline_protocol::family![$($folder::PROGRAM),+];
    };
    (@measures) => {
        const MEASURES: Measures = faultline_check::measure::traffic;
    };
    (@measures $file:ident) => {
        mod $file;
        const MEASURES: Measures = $file::measures;
    };
}
