//! The default search within the faults that a user has chosen, after the exhaustive search that the options select.
//!
//! That search has blind spots: timed fault injection checks only safety, and untimed model checking misses every race
//! behind a sleep. This one checks the properties that it skipped, and a program's others again.

use crate::budget::Budget;
use crate::default_search::{Options, Request, Search};
use crate::verdicts::{Row, Verdict, Verdicts, skipped};
use faultline_check::{Property, PropertyKind};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;

/// The search that follows these verdicts, unless they have a counterexample or leave nothing to check. `request` has the
/// scenario, the budget, and the properties that the user has named.
pub fn search(
    scenario: &Scenario,
    request: &Request,
    faults: &Budget,
    first: &Verdicts,
    catalogue: Catalogue,
) -> Option<Search> {
    let is_refuted = |property: &Property| first.row(property.id).is_some_and(|row| row.verdict == Verdict::Violated);
    let breakable = || scenario.properties().filter(|property| property.kind != PropertyKind::Sometimes);
    let is_wanted = |property: &&Property| match first.row(property.id) {
        Some(_) => scenario.protocol.source().is_some(),
        None => request.properties.is_empty(),
    };
    let properties: Vec<String> = breakable().filter(is_wanted).map(|property| property.id.to_owned()).collect();
    if properties.is_empty() || breakable().any(is_refuted) {
        return None;
    }

    let faults = Some(faults.clone());
    let checks_reachability = request.properties.is_empty();
    let options = Options { faults, looks_beyond: false, checks_reachability, ..Options::of(request) };
    Search::with(&Request { properties, ..request.clone() }, options, catalogue).ok()
}

/// Both searches' verdicts.
pub fn merged(scenario: &Scenario, mut first: Verdicts, second: Verdicts) -> Verdicts {
    let was_skipped = skipped(scenario, &first.rows);
    let is_stopped = second.rows.iter().any(|row| row.counterexample.is_some());
    let says_more = |old: &Row, new: &Row| match new.verdict {
        Verdict::Violated => old.verdict != Verdict::Verified,
        Verdict::Verified => true,
        Verdict::NoViolationFound => {
            new.is_complete && (new.verified_faults.is_some() || old.verdict == Verdict::NotChecked)
        }
        Verdict::NotChecked => !is_stopped && old.verdict == Verdict::NoViolationFound,
    };

    for row in second.rows {
        match first.rows.iter_mut().find(|old| old.property == row.property) {
            Some(old) if says_more(old, &row) => *old = row,
            Some(_) => {}
            None => first.rows.push(row),
        }
    }

    first.left_out.retain(|text| Some(text) != was_skipped.as_ref());
    first.left_out.extend(skipped(scenario, &first.rows));
    first.rows.iter_mut().for_each(|row| row.doubt(scenario, &second.warnings));
    Verdicts { beyond: second.beyond, warnings: second.warnings, ..first }
}
