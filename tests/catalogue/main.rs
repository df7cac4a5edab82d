//! Tests over the whole catalogue. They are one program, so that each scenario is simulated once for all of them.

#[path = "../support/lease.rs"]
mod lease;
#[path = "../support/wild.rs"]
mod wild;

mod comparisons;
mod flow_picture;
mod links;
mod lock_queue;
mod lookup;
mod narration;
mod panels;
mod product_values;
mod registry;
mod replica_cards;
mod resting;
mod resting_frame;
mod side_by_side;
mod subjects;
mod table_of_events;
mod windows;

use faultline::protocols::CATALOGUE;
use faultline::scenario::catalogue::{Catalogue, Listed};
use faultline::scenario::run::Run;

fn runs() -> &'static [(Listed, Run)] {
    faultline_testkit::runs(Catalogue(CATALOGUE))
}
