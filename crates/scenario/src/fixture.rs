//! A catalogue of one small protocol, for tests.

#[path = "../../../tests/support/errand.rs"]
mod errand;

use crate::Scenario;
use crate::catalogue::Catalogue;
use crate::link::Link;
pub use errand::Errand;

pub static CATALOGUE: Catalogue = Catalogue(&[&Errand]);

pub fn scenario(link: &str) -> Scenario {
    Link::read(link, CATALOGUE).unwrap_or_else(|error| panic!("{link}: {error}")).scenario
}
