//! The tests that need both a search and a protocol of the catalogue. They are here so that neither `faultline-search` nor
//! a family is rebuilt for a change in the other.
//!
//! [`families`] tests the protocols by searching them. Every other module tests one search.

mod default_search;
mod families;
mod fault_injection;
mod fix_loop;
mod load_test;
mod model_check;
mod random_walk;
mod seed_sweep;
mod sweep;
mod workers;

use faultline_catalogue::CATALOGUE;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;

const KNOWN: Catalogue = Catalogue(CATALOGUE);

fn link(text: &str) -> Link {
    Link::read(text, KNOWN).unwrap_or_else(|bad| panic!("{text}: {}", bad.sentence()))
}

fn scenario(text: &str) -> Scenario {
    link(text).scenario
}
