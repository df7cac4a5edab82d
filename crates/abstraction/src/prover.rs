//! The passes of a proof: which bounds each has, and what its result means.

use crate::bounds::{Bounds, Resource};
use crate::design::{Design, Reduction};
use crate::local::Input;
use crate::model::Pass;
use crate::obstacle::{self, Obstacle};
use crate::replay;
use crate::space::{Space, State};
use faultline_check::search::{Options, Outcome, Report, Search};
use faultline_lang::{PropertyKind, Sightings, Snapshot, limits};
use faultline_sim::fault::Fault;
use faultline_sim::time::Instant;
use faultline_text::Text;
use std::sync::{Arc, Mutex};

/// By default, a proof and the passes that widen its bounds get one part in this many of the budget.
const REFINEMENT_SHARE: u64 = 8;
/// Overlapping duplicates usually multiply a pass's work by more than this.
const DUPLICATES_FACTOR: u64 = 8;
/// After one part in this many of the budget, it looks for a field that keeps growing.
const GROWTH_SHARE: u64 = 16;

pub struct Prover {
    pass: Pass,
    search: Option<Search<'static, Pass>>,
    budget: Budget,
    /// The work that went into passes before the workload was limited, or a reduction was switched off.
    discarded_work: u64,
    proof: Option<Proof>,
    /// A violation that may be due to a coarse reduction. It is reported only if the search without that cannot tell.
    doubt: Option<Suspect>,
    obstacle: Option<Text>,
    is_too_large: bool,
}

#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Budget {
    /// Of all passes, in memoised transitions.
    pub work: u64,
    /// The part of that after which a proof's bounds are no longer widened.
    pub refinement_work: u64,
    pub states: u64,
    pub memory_bytes: u64,
}

impl Budget {
    pub fn of(work: u64) -> Budget {
        Budget { work, refinement_work: work / REFINEMENT_SHARE, states: u64::MAX, memory_bytes: u64::MAX }
    }
}

/// Some invariants hold in every run within the bounds.
#[derive(Clone)]
#[non_exhaustive]
pub struct Proof {
    /// One bit for each, by its position among the protocol's properties.
    pub properties: u32,
    pub states: u64,
    pub transitions: u64,
    pub depth: u32,
    pub memory_bytes: u64,
    /// The bounds that have cut off a run, in words that follow "with". That on crashes is not among them, because it allows
    /// as many as the design assumes faults.
    pub conditions: Vec<Text>,
    /// Whether a bound limits the number of faults.
    pub counts_faults: bool,
    /// Whether it leaves out a retry or a duplicate that overlaps its original. A single fault can cause that, so a narrow
    /// proof verifies nothing by itself.
    pub is_narrow: bool,
    pub bounds: Bounds,
    /// What each property has seen within them.
    pub sightings: Vec<Sightings>,
}

impl Proof {
    /// Whether any bound has cut off a run.
    pub fn is_bounded(&self) -> bool {
        self.counts_faults || !self.conditions.is_empty()
    }
}

/// A violation in the abstraction. It counts only if a timed run reproduces it.
#[non_exhaustive]
pub struct Suspect {
    /// As in [`Proof`].
    pub properties: u32,
    /// They steer a timed run towards it, by `end`.
    pub faults: Vec<Fault>,
    pub end: Instant,
    /// The line of the last wait or TTL that ran out.
    pub wait: Option<u16>,
    /// The line of its last comparison with a clock reading.
    pub clock: Option<u16>,
    /// The line at which its last event resumes the program, or else that of the node.
    pub line: u16,
}

impl Prover {
    /// `properties` are invariants or `no-errors`, as in [`Proof`].
    pub fn new(design: Design, properties: u32, budget: Budget) -> Prover {
        let pass = Pass { space: Arc::new(Mutex::new(Space::new(design))), open: properties };
        let mut prover = Prover {
            pass,
            search: None,
            budget,
            discarded_work: 0,
            proof: None,
            doubt: None,
            obstacle: None,
            is_too_large: false,
        };
        prover.begin();
        prover
    }

    pub fn is_done(&self) -> bool {
        self.search.is_none()
    }

    pub fn work(&self) -> u64 {
        self.pass.space().sites.locals.work
    }

    /// The states of the current pass.
    pub fn states(&self) -> u64 {
        self.search.as_ref().map_or(0, |search| search.progress().distinct)
    }

    /// The proof with the widest bounds so far.
    pub fn proof(&self) -> Option<&Proof> {
        self.proof.as_ref()
    }

    /// Why the invariants that no suspect violates have no proof, or only a narrow one. It continues a sentence after a colon.
    pub fn obstacle(&self) -> Option<&Text> {
        self.obstacle.as_ref()
    }

    /// Whether that obstacle is only the number of states, so that it names no change.
    pub fn is_too_large(&self) -> bool {
        self.is_too_large
    }

    /// Calls `visit` with the nodes of each state that the invariants have seen.
    pub fn visit_views(&self, visit: &mut dyn FnMut(&[Snapshot])) {
        let space = self.pass.space();
        for view in space.views.values() {
            visit(&view.locals.iter().map(|id| space.sites.locals.states[*id].snapshot()).collect::<Vec<_>>());
        }
    }

    /// Expands one batch of states. After a suspect, it goes on with the other invariants.
    pub fn advance(&mut self) -> Option<Suspect> {
        let mut search = self.search.take()?;
        let work_before = self.work();
        let has_more = search.advance();
        let is_at_checkpoint = (work_before..self.work()).contains(&(self.budget.work / GROWTH_SHARE));

        let obstacle = self.pass.space().sites.locals.obstacle;
        match obstacle {
            Some(Obstacle::Reduction(reduction)) if !self.is_refining() => self.begin_without(&[reduction]),
            Some(obstacle) => {
                self.proof.take_if(|_| search.has_broken());
                return self.give_up(obstacle);
            }
            None if !has_more => return self.conclude(search),
            None if is_at_checkpoint && !self.is_refining() && self.has_growth() => self.limit_workload(),
            None => self.search = Some(search),
        }
        None
    }

    fn is_refining(&self) -> bool {
        self.proof.as_ref().is_some_and(|proof| !proof.is_narrow)
    }

    fn has_growth(&self) -> bool {
        obstacle::growth(&self.pass.space().sites.locals).is_some()
    }

    /// A counter may grow only with restarts or actions.
    fn limit_workload(&mut self) {
        self.pass.space().sites.locals.design.bounds.limits_workload = true;
        self.discarded_work = self.work();
        self.begin();
    }

    fn pass_work_max(&self) -> u64 {
        if self.is_refining() { self.discarded_work + self.budget.refinement_work } else { self.budget.work }
    }

    fn begin(&mut self) {
        self.pass.space().reset(self.pass_work_max());
        let states_max = self.budget.states.min(Options::STATES_MAX.into()) as u32;
        let options = Options { states_max, memory_bytes_max: self.budget.memory_bytes, ..Options::default() };
        self.search = Some(Search::shared(Arc::new(self.pass.clone()), options));
    }

    /// Starts the pass again, because no memoised transition holds without a reduction.
    fn begin_without(&mut self, reductions: &[Reduction]) {
        let work = self.work();
        let Some(design) = self.pass.space().design().fresh() else { return };

        let mut space = Space::new(reductions.iter().copied().fold(design, Design::without));
        space.sites.locals.work = work;
        self.pass.space = Arc::new(Mutex::new(space));
        self.discarded_work = work;
        self.begin();
    }

    fn give_up(&mut self, obstacle: Obstacle) -> Option<Suspect> {
        let suspect = self.doubt.take();
        if let Some(suspect) = &suspect {
            self.withdraw(suspect.properties);
        }
        if !self.is_refining() {
            self.is_too_large = matches!(obstacle, Obstacle::Size | Obstacle::Reduction(_)) && !self.has_growth();
            self.obstacle = Some(obstacle.explained(&self.pass.space().sites.locals));
        }
        suspect
    }

    fn conclude(&mut self, search: Search<'static, Pass>) -> Option<Suspect> {
        self.pass.space().finish();
        let report = search.report();
        if let Some(path) = report.findings[0].outcome.path() {
            let states: Vec<State> = path.steps.iter().map(|(_, state)| *state).collect();
            return self.refute(&states, path.last());
        }

        match report.findings[0].outcome {
            Outcome::Holds => self.prove(&report),
            _ => return self.give_up(Obstacle::Size),
        }
        None
    }

    fn refute(&mut self, path: &[State], last: &State) -> Option<Suspect> {
        let mut space = self.pass.space();
        let violated = space.violated(last) & self.pass.open;
        let steps = space.steps(path).unwrap_or_default();
        let messages = &space.sites.locals.messages;
        let has_repeat = steps.iter().any(|step| matches!(step.input, Input::Deliver(it) if messages[it].is_repeat()));
        let suspect = replay::suspect(&mut space.sites.locals, steps, violated);
        let no_errors = 1 << space.design().system.module.properties.len();
        let is_coarse = Reduction::COARSE.iter().any(|reduction| space.design().uses(*reduction));
        drop(space);

        // A timed run follows only the path of an exact search, and not even that if it guesses the time.
        if has_repeat || (is_coarse && suspect.clock.is_none()) {
            self.doubt = Some(suspect);
            self.begin_without(if has_repeat { &[Reduction::Repeats] } else { Reduction::COARSE });
            return None;
        }

        self.withdraw(violated);
        if self.pass.open & !no_errors != 0 {
            self.begin();
        }
        Some(suspect)
    }

    /// A violation also withdraws a proof with narrower bounds.
    fn withdraw(&mut self, violated: u32) {
        self.pass.open &= !violated;
        self.doubt.take_if(|doubt| doubt.properties & self.pass.open == 0);
        if let Some(proof) = &mut self.proof {
            proof.properties &= !violated;
        }
    }

    fn prove(&mut self, report: &Report<State>) {
        self.doubt = None;
        self.share_coverage();

        let mut space = self.pass.space();
        let Design { bounds, system, .. } = space.design();
        let stated = space.exceeded.iter().filter(|resource| **resource != Resource::Crashes);
        let conditions = stated.map(|resource| bounds.stated(*resource, system)).collect();
        let is_narrow = bounds.exclude_duplicates(&space.exceeded);
        self.proof = Some(Proof {
            properties: self.pass.open,
            states: report.distinct,
            transitions: report.generated,
            depth: report.depth,
            memory_bytes: report.memory_bytes,
            conditions,
            counts_faults: space.exceeded.iter().any(|resource| resource.counts_faults()),
            is_narrow,
            bounds: bounds.clone(),
            sightings: (0..system.module.properties.len()).map(|index| system.sightings(index)).collect(),
        });
        let Space { sites, exceeded, .. } = &mut *space;
        let can_widen = sites.locals.design.bounds.widen(exceeded);
        drop(space);

        let factor = if is_narrow { DUPLICATES_FACTOR } else { 2 };
        let estimate = self.discarded_work + factor * (self.work() - self.discarded_work);
        if can_widen && estimate < self.pass_work_max() {
            self.begin();
        } else {
            self.give_up(Obstacle::Size);
        }
    }

    /// A proof saves timed runs, so the warnings about unreached lines and idle properties must learn what it has covered.
    fn share_coverage(&self) {
        let instance = self.pass.space().design().instance.clone();
        let system = &instance.system;
        system.reach_as(&self.pass.space().design().system);

        self.visit_views(&mut |nodes| {
            let properties = system.module.properties.iter().enumerate();
            for (index, _) in properties.filter(|(_, property)| property.kind == PropertyKind::Always) {
                drop(system.evaluate(index, &|node| nodes[usize::from(node)], &mut { limits::STEPS }));
            }
        });
    }
}
