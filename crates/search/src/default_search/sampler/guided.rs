//! The runs that spend the rest of the budget on what a proof [leaves out](crate::default_search::exceptions).
//!
//! Such a run usually needs one fault to open a path and another to strain it, which two independent draws rarely do. So this
//! stage keeps the runs that hold a *record*, and [varies](super::variation) them, as a coverage-guided fuzzer does
//! (Lemieux et al., *PerfFuzz*, 2018). For each number of faults, there is a record for
//!
//! - the shortest run that executes a piece of code,
//! - the most unanswered requests at a node,
//! - the most time that slow links cost before another timer fires, and
//! - the shortest run in which two given statements meet in a database.

use super::draw::Draw;
use super::random::Random;
use super::variation::{Focus, Variation, meetings};
use super::{LONG_SHARE, Sampler, open_choices};
use crate::default_search::candidate::Candidate;
use crate::default_search::choices::Occasion;
use crate::default_search::execution::{Execution, Setup};
use crate::default_search::hash_of;
use crate::default_search::planner::Scope;
use crate::default_search::sites::{Site, class_of, sites};
use faultline_scenario::durations::Durations;
use faultline_sim::fault::Fault;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::fingerprint::mix;
use faultline_sim::payload::Tone;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{NodeId, StepKind, Trace};
use std::collections::{BTreeMap, BTreeSet};

/// How many variations of a run are tried at a time, and the steps after which that ends sooner.
const VARIATIONS: u8 = 8;
const BATCH_STEPS: u64 = 10_000;
/// Of this many random runs, the one that has cost the least is varied next.
const TOURNAMENT: usize = 3;
/// The cost of a run that can take no further fault counts this many times.
const FULL_PENALTY: u64 = 4;
/// How often a variation is drawn again because it does not apply or has been tried.
const ATTEMPTS: u8 = 8;
/// After this many draws in a row without an untried run, there is none.
const IDLE_MAX: u32 = 200;
/// A run is long if its faults last for this many times the longest wait.
const LONG_FACTOR: u64 = 8;
/// A record of time must be beaten by one part in this many.
const IMPROVEMENT_SHARE: u64 = 1_024;

pub(in crate::default_search) struct Guided {
    random: Random,
    /// The scenario's own run comes first.
    kept: Vec<Kept>,
    records: Vec<Record>,
    /// Positions in `records`, by a hash of what they are about.
    subjects: BTreeMap<u64, usize>,
    behaviours: BTreeSet<u64>,
    tried: BTreeSet<u64>,
    batch: Batch,
    idle: u32,
    steps: u64,
    long_steps: u64,
    pub runs: u64,
}

/// A run with a record or a new behaviour.
struct Kept {
    candidate: Candidate,
    /// Its steps, and those of its variations.
    cost: u64,
    is_full: bool,
}

struct Record {
    score: u64,
    holder: usize,
}

/// The variations of one run.
#[derive(Default)]
struct Batch {
    parent: usize,
    /// `None` until it has been run again. Keeping them for every run would take too much memory.
    sites: Option<Vec<Site>>,
    meetings: Vec<(NodeId, Instant)>,
    choices: Vec<Occasion>,
    left: u8,
    steps: u64,
}

impl Guided {
    pub fn new(seed: u64) -> Guided {
        let own = Candidate::new(Vec::new(), FaultKind::Drop.into(), Instant::START, Instant::START);
        Guided {
            random: Random::new(!seed),
            kept: vec![Kept { candidate: own, cost: 0, is_full: false }],
            records: Vec::new(),
            subjects: BTreeMap::new(),
            behaviours: BTreeSet::new(),
            tried: BTreeSet::new(),
            batch: Batch::default(),
            idle: 0,
            steps: 0,
            long_steps: 0,
            runs: 0,
        }
    }

    pub fn has_more(&self) -> bool {
        self.idle < IDLE_MAX
    }

    /// The next list of faults, unless this attempt has drawn nothing new.
    pub fn next(
        &mut self,
        sampler: &Sampler,
        setup: &Setup,
        scope: Scope,
        durations: &Durations,
        focus: Focus,
    ) -> Option<Candidate> {
        if self.batch.left == 0 || self.batch.steps > BATCH_STEPS {
            self.batch = Batch { parent: self.choose(), left: VARIATIONS, ..Batch::default() };
        }
        let other = self.holder();
        let parent = &self.kept[self.batch.parent];
        let Some(sites) = &self.batch.sites else { return Some(parent.candidate.clone()) };
        self.batch.left -= 1;

        let other = &self.kept[other].candidate;
        let allows_long = self.long_steps * LONG_SHARE <= self.steps;
        let previous = Some(&parent.candidate).filter(|it| !it.faults.is_empty());
        let usual = &sampler.usual;
        let draw = Draw { random: &mut self.random, setup, scope, durations, usual, sites, previous, allows_long };
        let Batch { meetings, choices, .. } = &self.batch;
        let mut variation = Variation { draw, sampler, focus, parent: &parent.candidate, other, meetings, choices };

        let mut attempts = (0..ATTEMPTS).filter_map(|_| variation.candidate());
        let candidate = attempts.find(|it| {
            let is_allowed = setup.space.contains(&it.faults) && (allows_long || !is_long(it, scope));
            is_allowed && self.tried.insert(hash_of(&it.faults) ^ it.ends.as_micros())
        });
        self.idle = if candidate.is_some() { 0 } else { self.idle + 1 };
        candidate
    }

    /// Takes in the run of the latest candidate, and says whether its behaviour is new. `None` if it has only repeated a run,
    /// or does not count because it is beyond the assumptions.
    pub fn learn(
        &mut self,
        setup: &Setup,
        scope: Scope,
        candidate: &Candidate,
        run: &Execution,
        counts: bool,
    ) -> Option<bool> {
        self.steps += run.steps();
        self.batch.steps += run.steps();
        self.kept[self.batch.parent].cost += run.steps();
        if is_long(candidate, scope) {
            self.long_steps += run.steps();
        }
        if self.batch.sites.is_none() {
            self.batch.steps = 0;
            self.vary(setup, scope, self.batch.parent, run);
            return None;
        }
        if !counts {
            return None;
        }

        self.runs += 1;
        let is_retimed = candidate.faults.len() == self.kept[self.batch.parent].candidate.faults.len();
        let (is_new, is_slower) = self.keep(setup, scope, candidate, run);
        // A tight margin takes several small improvements in a row.
        if is_slower && is_retimed {
            self.vary(setup, scope, self.kept.len() - 1, run);
        }
        Some(is_new)
    }

    /// Keeps a run inside the assumptions, of any stage, if it is worth varying. Returns whether its behaviour is new, and
    /// whether it has beaten a record of slow links.
    pub fn keep(&mut self, setup: &Setup, scope: Scope, candidate: &Candidate, run: &Execution) -> (bool, bool) {
        let trace = run.trace();
        let faults = &candidate.faults;
        let size = mix(faults.iter().filter(|fault| !fault.is_recovery()).count() as u64);
        let brevity = u64::MAX - run.steps();
        let is_new = self.behaviours.insert(run.behaviour() ^ size);

        let mut is_kept = is_new;
        if is_new {
            for (_, code) in run.code() {
                is_kept |= self.claim(size ^ code, brevity, 0);
            }
        }
        for (node, peak) in (0..).zip(pile_ups(trace, setup.topology.nodes.len())) {
            is_kept |= self.claim(mix(size ^ node), peak, 0);
        }
        let meetings = meetings(setup, trace);
        for meeting in &meetings {
            is_kept |= self.claim(size ^ meeting.statements, brevity, 0);
        }
        let is_slower = slowness(faults, trace, scope.longest)
            .is_some_and(|(subject, micros)| self.claim(size ^ subject, micros, micros / IMPROVEMENT_SHARE));

        if is_kept || is_slower {
            let space = &setup.space;
            let is_full = space.count(faults) >= space.budget.in_all()
                && space.actions_in(faults) >= space.free_actions
                && meetings.is_empty();
            self.kept.push(Kept { candidate: candidate.clone(), cost: run.steps(), is_full });
        }
        (is_new, is_slower)
    }

    /// Gives a record to the run that is kept next, if its score is better by more than the margin.
    fn claim(&mut self, subject: u64, score: u64, margin: u64) -> bool {
        let record = Record { score, holder: self.kept.len() };
        let position = *self.subjects.entry(subject).or_insert(self.records.len());
        match self.records.get_mut(position) {
            Some(known) if known.score >= score - margin => return false,
            Some(known) => *known = record,
            None => self.records.push(record),
        }
        true
    }

    fn vary(&mut self, setup: &Setup, scope: Scope, parent: usize, run: &Execution) {
        let trace = run.trace();
        let meetings = meetings(setup, trace).iter().map(|meeting| (meeting.node, meeting.at)).collect();
        let sites = Some(sites(trace, 0, trace.end()));
        let choices = open_choices(setup, scope, run).to_vec();
        self.batch = Batch { parent, sites, meetings, choices, left: VARIATIONS, steps: self.batch.steps };
    }

    /// The run to vary next: the scenario's own, one with a record, or any that is kept.
    fn choose(&mut self) -> usize {
        let roll = self.random.below(8);
        if roll == 0 {
            return 0;
        }

        let mut best = (u64::MAX, 0);
        for _ in 0..TOURNAMENT {
            let index = if roll <= 5 { self.holder() } else { self.random.index(self.kept.len()) };
            let Kept { cost, is_full, .. } = self.kept[index];
            best = best.min((if is_full { cost * FULL_PENALTY } else { cost }, index));
        }
        best.1
    }

    fn holder(&mut self) -> usize {
        self.records.get(self.random.index(self.records.len())).map_or(0, |record| record.holder)
    }
}

fn is_long(candidate: &Candidate, scope: Scope) -> bool {
    candidate.ends > scope.to + scope.longest.times(LONG_FACTOR)
}

/// For each node, the most requests that were on their way to it or unanswered at once.
fn pile_ups(trace: &Trace, nodes: usize) -> Vec<u64> {
    let mut current = vec![0_u64; nodes];
    let mut peaks = vec![0; nodes];
    for step in &trace.steps {
        let (StepKind::Send(index) | StepKind::Lose(index, _)) = step.kind else { continue };
        let message = trace.message(index);
        let is_reply = message.payload.tone() == Tone::Reply;
        let server = if is_reply { message.name.from } else { message.name.to }.index();

        match (step.kind, is_reply) {
            (StepKind::Send(_), false) => current[server] += 1,
            (StepKind::Lose(..), true) => {}
            _ => current[server] = current[server].saturating_sub(1),
        }
        peaks[server] = peaks[server].max(current[server]);
    }
    peaks
}

/// If links are slow: a hash of them and of the timers that have fired, and the time that all messages have taken.
fn slowness(faults: &[Fault], trace: &Trace, longest: Span) -> Option<(u64, u64)> {
    let mut subject = None;
    for fault in faults {
        if let Fault::SlowLink { from, to, .. } = fault {
            subject = Some(subject.unwrap_or(0) ^ mix(u64::from_le_bytes([from.0, to.0, 1, 0, 0, 0, 0, 0])));
        }
    }

    let mut subject = subject?;
    let mut timers = BTreeSet::new();
    let mut micros = 0;
    for step in &trace.steps {
        match step.kind {
            StepKind::Fire(_) => subject ^= class_of(trace, *step).filter(|class| timers.insert(*class)).unwrap_or(0),
            StepKind::Deliver(index) => {
                let sent = trace.steps[trace.message(index).sent as usize].at;
                micros += step.at.since(sent).min(longest).as_micros();
            }
            _ => {}
        }
    }
    Some((subject, micros))
}
