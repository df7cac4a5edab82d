//! A catalogue of one small protocol, for tests.

#[path = "../../../tests/support/errand.rs"]
mod errand;

pub use errand::Errand;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;

pub static CATALOGUE: Catalogue = Catalogue(&[&Errand]);

pub fn scenario(link: &str) -> Scenario {
    Link::read(link, CATALOGUE).unwrap_or_else(|error| panic!("{link}: {error}")).scenario
}
