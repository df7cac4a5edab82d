//! The command line, with the whole catalogue.

use faultline::command;
use faultline::protocols::CATALOGUE;
use faultline::scenario::catalogue::Catalogue;

/// The exit code, standard output and standard error.
pub fn streams(arguments: &[&str]) -> (i32, String, String) {
    let arguments: Vec<String> = arguments.iter().map(|word| (*word).to_owned()).collect();
    let mut out = Vec::new();
    let mut err = Vec::new();
    let code = command::main(Catalogue(CATALOGUE), &arguments, &mut out, &mut err);
    (code, String::from_utf8(out).expect("text"), String::from_utf8(err).expect("text"))
}

/// The exit code, and all that was printed.
pub fn cli(arguments: &[&str]) -> (i32, String) {
    let (code, out, err) = streams(arguments);
    (code, out + &err)
}
