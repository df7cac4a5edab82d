//! Programs in the playground's language, run as ordinary protocols.

mod command_line;
mod examples;
mod links;
mod runs;
mod searches;

use faultline::protocols::CATALOGUE;
use faultline::scenario::catalogue::Catalogue;
use faultline::scenario::link::Link;
use faultline::scenario::program::{self, EXAMPLES};
use faultline::scenario::run::Run;

const KNOWN: Catalogue = Catalogue(CATALOGUE);

fn source_of(file: &str) -> &'static str {
    EXAMPLES.iter().find(|example| example.file == file).expect("an example").source
}

fn link_of(source: &str, query: &str) -> Link {
    let protocol = program::compile(source).unwrap_or_else(|error| panic!("{error:?}"));
    let code = protocol.source().expect("a program").encoded();
    Link::read(&format!("1/own?{query}&code={code}"), KNOWN).unwrap_or_else(|error| panic!("{}", error.sentence()))
}

fn run_of(source: &str, query: &str) -> Run {
    Run::of(link_of(source, query).scenario)
}

/// The IDs of the violated properties.
fn violated(run: &Run) -> Vec<&'static str> {
    run.verdicts.iter().filter(|it| it.verdict.word() == "violated").map(|it| it.property.id).collect()
}
