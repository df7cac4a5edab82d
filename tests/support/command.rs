//! The command line, run in the test's process.

#![allow(dead_code, reason = "each test program uses only some of these")]

use faultline_catalogue::CATALOGUE;
use faultline_cli as command;
use faultline_scenario::catalogue::Catalogue;

/// The exit code, standard output and standard error, with the whole catalogue.
pub fn streams(arguments: &[&str]) -> (i32, String, String) {
    streams_in(Catalogue(CATALOGUE), arguments)
}

/// As [`streams`], with another catalogue.
pub fn streams_in(catalogue: Catalogue, arguments: &[&str]) -> (i32, String, String) {
    let arguments: Vec<String> = arguments.iter().map(|word| (*word).to_owned()).collect();
    let mut out = Vec::new();
    let mut err = Vec::new();
    let code = command::main(catalogue, &arguments, &mut out, &mut err);
    (code, String::from_utf8(out).expect("text"), String::from_utf8(err).expect("text"))
}

/// The exit code, and all that was printed.
pub fn cli(arguments: &[&str]) -> (i32, String) {
    let (code, out, err) = streams(arguments);
    (code, out + &err)
}
