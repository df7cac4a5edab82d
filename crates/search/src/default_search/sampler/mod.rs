//! Random faults from the whole [fault space](crate::fault_space). Nothing is pruned, so every run inside the assumptions
//! can be drawn.
//!
//! A *trial* chooses a few kinds of fault (Groce et al., *Swarm testing*, 2012), and an order for its faults and actions. It
//! adds them one at a time, and draws each from the run so far, so that a second fault can hit the recovery from the first.
//! A run that behaves in a new way is extended several times.

mod draw;
mod guided;
mod random;
mod variation;

use super::candidate::Candidate;
use super::choices::Occasion;
use super::execution::{Execution, Setup};
use super::hash_of;
use super::planner::Scope;
use super::sites::{Site, sites};
use super::source::Source;
use draw::Draw;
use faultline_scenario::durations::Durations;
use faultline_sim::fault_kind::FaultKind;
use random::Random;
use std::collections::BTreeSet;
use std::rc::Rc;

pub(super) use guided::Guided;
pub(super) use variation::Focus;

/// The most kinds of fault in one trial.
const KINDS_MAX: usize = 4;
/// The most choices that one trial changes.
const CHOICES_MAX: usize = 3;
/// How often a run with a new behaviour is extended. Any other is extended once.
const EXTENSIONS: u8 = 6;
/// The most runs in one trial, so that one with many faults does not use up the budget.
const TRIAL_RUNS: u8 = 24;
/// How often a fault is drawn again because it does not apply or has been tried.
const ATTEMPTS: u8 = 8;
/// Faults that last far beyond every timeout make long runs, so they get one part in this many of the steps.
const LONG_SHARE: u64 = 4;

pub(super) struct Sampler {
    random: Random,
    /// Each as often as its weight.
    kinds: Vec<Source>,
    actions: Vec<Source>,
    base: Rc<[Site]>,
    base_choices: Rc<[Occasion]>,
    /// Whether any run has had a choice that can make a difference.
    has_choices: bool,
    /// The classes of steps in the scenario's own run.
    usual: BTreeSet<u64>,
    trial: Trial,
    behaviours: BTreeSet<u64>,
    /// The hashes of the fault lists that have been run and not extended.
    tried: BTreeSet<u64>,
    steps: u64,
    long_steps: u64,
    pub runs: u64,
}

#[derive(Default)]
struct Trial {
    kinds: Vec<Source>,
    /// What each run adds to the one before it.
    order: Vec<Slot>,
    /// The runs that are being extended: one with no added fault, one with one, and so on.
    parents: Vec<Parent>,
    runs_left: u8,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Slot {
    Fault,
    Action,
    Choice,
}

struct Parent {
    /// `None` for the scenario's own run.
    candidate: Option<Candidate>,
    sites: Rc<[Site]>,
    choices: Rc<[Occasion]>,
    extensions_left: u8,
}

/// How often a kind is drawn, relative to the others. Kinds with many placements and durations need more samples.
fn weight(kind: FaultKind) -> usize {
    use FaultKind::*;
    match kind {
        Crash => 5,
        Delay | Pause | Partition => 3,
        Drop | Duplicate | Reset | ClockJump | CustomFault => 2,
        Restart | PowerLoss | OneWayPartition | SlowLink | DiskStall | ClockRate => 1,
    }
}

impl Sampler {
    pub fn new(setup: &Setup, base: &Execution, sources: &[Source], scope: Scope, seed: u64) -> Sampler {
        let protocol = setup.scenario.protocol;
        let is_action = |source: &Source| source.custom_fault(protocol).is_some_and(|it| setup.space.is_action(it.key));
        let kinds = sources.iter().filter(|source| setup.space.has_kind(source.kind));
        let base_choices = open_choices(setup, scope, base);
        let base: Rc<[Site]> = scope.sites(base.trace()).into();

        Sampler {
            random: Random::new(seed),
            kinds: kinds.flat_map(|source| std::iter::repeat_n(*source, weight(source.kind))).collect(),
            actions: sources.iter().copied().filter(is_action).collect(),
            usual: base.iter().map(|site| site.class).collect(),
            base,
            has_choices: !base_choices.is_empty(),
            base_choices,
            trial: Trial::default(),
            behaviours: BTreeSet::new(),
            tried: BTreeSet::new(),
            steps: 0,
            long_steps: 0,
            runs: 0,
        }
    }

    /// The next list of faults, unless this attempt has drawn nothing new.
    pub fn next(&mut self, setup: &Setup, scope: Scope, durations: &Durations) -> Option<Candidate> {
        while self.trial.parents.pop_if(|parent| parent.extensions_left == 0).is_some() {}
        if self.trial.parents.is_empty() || self.trial.runs_left == 0 {
            self.trial = self.new_trial(setup);
        }

        let Trial { kinds, order, parents, runs_left } = &mut self.trial;
        let depth = parents.len();
        let parent = parents.last_mut()?;
        parent.extensions_left -= 1;
        *runs_left -= 1;

        // A run without choices leaves that place to the next fault.
        while order.get(depth - 1) == Some(&Slot::Choice) && parent.choices.is_empty() {
            order.remove(depth - 1);
        }
        let slot = *order.get(depth - 1)?;
        let sources = if slot == Slot::Action { &self.actions } else { &*kinds };
        let mut draw = Draw {
            random: &mut self.random,
            setup,
            scope,
            durations,
            usual: &self.usual,
            sites: &parent.sites,
            previous: parent.candidate.as_ref(),
            allows_long: self.long_steps * LONG_SHARE <= self.steps,
        };

        let is_last = depth == order.len();
        let mut attempts = (0..ATTEMPTS)
            .filter_map(|_| if slot == Slot::Choice { draw.choice(&parent.choices) } else { draw.candidate(sources) });
        attempts.find(|it| setup.space.contains(&it.faults) && (!is_last || self.tried.insert(hash_of(&it.faults))))
    }

    /// Takes in the run of the latest candidate, and says whether its behaviour is new.
    pub fn learn(&mut self, setup: &Setup, scope: Scope, candidate: &Candidate, run: &Execution) -> bool {
        self.runs += 1;
        self.steps += run.steps();
        if candidate.ends.since(candidate.begins) > scope.longest.times(2) {
            self.long_steps += run.steps();
        }

        let is_new = self.behaviours.insert(run.behaviour());
        let choices = open_choices(setup, scope, run);
        self.has_choices |= !choices.is_empty();
        if self.trial.parents.len() < self.trial.order.len() && run.limit.is_none() {
            let trace = run.trace();
            let first = scope.from.map_or(0, |from| trace.steps.partition_point(|step| step.at <= from));
            self.trial.parents.push(Parent {
                candidate: Some(candidate.clone()),
                sites: sites(trace, first, trace.end()).into(),
                choices,
                extensions_left: if is_new { EXTENSIONS } else { 1 },
            });
        }
        is_new
    }

    fn new_trial(&mut self, setup: &Setup) -> Trial {
        let random = &mut self.random;
        let is_relevant = |source: &Source| source.kind != FaultKind::ClockJump || setup.reads_clock;
        let kinds = (0..=random.index(KINDS_MAX)).filter_map(|_| random.among(&self.kinds));
        let kinds = kinds.filter(is_relevant).collect();

        // Every shorter list is run on the way to a longer one.
        let most = setup.space.budget.in_all();
        let faults = if most > 2 { 2 + random.index(usize::from(most) - 1) } else { most.into() };
        let mut order = vec![Slot::Fault; faults];
        for _ in 0..random.index(usize::from(setup.space.free_actions) + 1) {
            // Actions shape the workload, so they tend to come first.
            let position = if random.one_in(2) { 0 } else { random.index(order.len() + 1) };
            order.insert(position, Slot::Action);
        }

        if self.has_choices {
            for _ in 0..random.index(CHOICES_MAX + 1) {
                order.insert(random.index(order.len() + 1), Slot::Choice);
            }
        }

        let choices = self.base_choices.clone();
        let root = Parent { candidate: None, sites: self.base.clone(), choices, extensions_left: 1 };
        Trial { kinds, order, parents: vec![root], runs_left: TRIAL_RUNS }
    }
}

fn open_choices(setup: &Setup, scope: Scope, run: &Execution) -> Rc<[Occasion]> {
    run.choices.iter().copied().filter(|occasion| occasion.is_open(setup, scope)).collect()
}
