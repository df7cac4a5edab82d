//! Tests over the whole catalogue. Each scenario is simulated once for all of them.

mod assumptions;
mod chapters;
mod command_examples;
mod comparisons;
mod composed;
mod edits;
mod exports;
mod faults;
mod figure_edits;
mod flow_picture;
mod link_kinds;
mod links;
mod live;
mod lock_queue;
mod lookup;
mod measures;
mod names;
mod narration;
mod next_event;
mod pairs;
mod panels;
mod playback;
mod product_values;
mod queueing;
mod redlock;
mod registry;
mod replica_cards;
mod resting;
mod resting_frame;
mod ring;
mod run_length;
mod shop;
mod side_by_side;
mod stage;
mod steps;
mod subject_state;
mod subjects;
mod suggestions;
mod table_of_events;
mod traced;
mod windows;

use faultline_catalogue::CATALOGUE;
use faultline_figure::ShownRun;
use faultline_protocol::Protocol;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_scenario::side_by_side::are_comparable;

const KNOWN: Catalogue = Catalogue(CATALOGUE);

fn scenario(link: &str) -> Scenario {
    faultline_testkit::scenario(KNOWN, link)
}

pub(crate) fn run(link: &str) -> ShownRun {
    ShownRun::of(scenario(link))
}

fn runs() -> &'static [(Listed, ShownRun)] {
    faultline_testkit::runs(KNOWN)
}

/// Whether tests carry the scenarios of one protocol to another. Programs are slow to run, so they are paired only where the
/// page offers it.
fn are_paired(own: &dyn Protocol, other: &dyn Protocol) -> bool {
    match own.source().or(other.source()) {
        Some(_) => are_comparable(own, other),
        None => other.id() != own.id() && other.family() == own.family(),
    }
}
