//! The stage of [random walks](crate::random_walk). They start in the initial state and choose their own faults.

use super::execution::{Execution, Setup};
use super::findings::Findings;
use super::planner::Scope;
use crate::fault_injection::SearchStatus;
use crate::{Request, random_walk};
use faultline_check::{Property, PropertyKind};
use faultline_protocol::assumptions::DUPLICATES;
use faultline_scenario::Scenario;
use faultline_scenario::assumptions::Breach;

/// A step of a random walk costs about as much as this many steps of a timed run.
const WALK_STEP_COST: u64 = 5;

#[derive(Default)]
pub(super) struct Walks {
    state: State,
    /// The budget and what is spent of it, in steps of a timed run.
    pub steps_max: u64,
    pub steps: u64,
    pub count: u64,
    /// The IDs of the properties that the walks check.
    checked: Vec<&'static str>,
}

/// The walks begin only when it is their turn, because the page downloads their code on first use.
#[derive(Default)]
enum State {
    Planned,
    Running(Box<random_walk::Search>),
    #[default]
    Done,
}

impl Walks {
    pub fn new(setup: &Setup, request: &Request, base: &Execution) -> Walks {
        let steps_max = steps_max(setup, request, base);
        Walks { state: if steps_max > 0 { State::Planned } else { State::Done }, steps_max, ..Walks::default() }
    }

    pub fn has_more(&self) -> bool {
        !matches!(self.state, State::Done)
    }

    /// How many walks have checked this property.
    pub fn count_for(&self, property: &Property) -> u64 {
        if self.checked.contains(&property.id) { self.count } else { 0 }
    }

    /// `open` has the properties that are neither settled nor verified.
    pub fn advance(&mut self, setup: &Setup, scope: Scope, findings: &mut Findings, open: &[bool]) {
        let State::Running(walker) = &mut self.state else { return self.begin(setup, open) };
        let status = walker.run_slice(1);
        self.count = walker.walks();
        self.steps = walker.steps() * WALK_STEP_COST;

        for found in walker.take_found() {
            let index = setup.properties.iter().position(|property| property.id == found.property.id);
            let Some(index) = index.filter(|index| findings.0[*index].counterexample.is_none()) else { continue };

            // An interleaving is only for a protocol that claims to tolerate any. A timed run must count its faults.
            match setup.space.breach(&found.added).filter(|_| !found.is_order_only()) {
                None => findings.accept(setup, scope, index, found),
                Some(Breach::TooManyFaults(_)) => findings.note(setup, scope, index, found),
                Some(_) => {}
            }
        }

        if status != SearchStatus::Searching {
            self.state = State::Done;
        }
    }

    fn begin(&mut self, setup: &Setup, open: &[bool]) {
        let mut properties = Vec::new();
        for (property, is_open) in setup.properties.iter().zip(open) {
            if *is_open && property.kind != PropertyKind::Sometimes {
                properties.push(*property);
            }
        }

        let walker = random_walk::for_default_search(&setup.scenario, &properties, self.steps_max / WALK_STEP_COST);
        self.checked = walker.iter().flat_map(|walker| walker.properties()).map(|property| property.id).collect();
        self.state = walker.map_or(State::Done, |walker| State::Running(Box::new(walker)));
    }
}

fn steps_max(setup: &Setup, request: &Request, base: &Execution) -> u64 {
    let Scenario { protocol, values, .. } = &setup.scenario;
    let is_untimed = |property: &&Property| protocol.holds_without_timing(values, property);
    let assumptions = &setup.space.assumptions;
    let is_asynchronous =
        [assumptions.pause_max, assumptions.delay_max, assumptions.downtime_max] == [None; 3] && !setup.reads_clock;
    // A walk loses and duplicates single requests and responses, which a connection does not.
    let uses_datagrams =
        base.trace().messages.iter().all(|message| !message.connected) && !assumptions.excluded.contains(&DUPLICATES);

    match setup.is_program() {
        _ if !request.pairs || request.only.is_some() || setup.space.is_restricted => 0,
        false if setup.properties.iter().any(is_untimed) => request.steps_max,
        // A program's walk usually has more faults than it assumes.
        true if is_asynchronous && uses_datagrams && setup.looks_beyond => request.steps_max / 16,
        _ => 0,
    }
}
