//! A catalogue of one small protocol, for tests.

#[path = "../../../tests/support/errand.rs"]
mod errand;

use faultline_scenario::catalogue::Catalogue;

pub static CATALOGUE: Catalogue = Catalogue(&[&errand::Errand]);
