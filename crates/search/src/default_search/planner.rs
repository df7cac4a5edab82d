//! Decides which list of faults runs next: single faults, then actions and pairs, each derived from what earlier runs did.

use super::candidate::Candidate;
use super::execution::{Execution, Setup};
use super::frontier::Frontier;
use super::sites::{Site, sites};
use super::source::Source;
use super::target::Target;
use super::{hash_of, lengths};
use faultline_scenario::assumptions::Breach;
use faultline_scenario::durations::Durations;
use faultline_sim::fault::Fault;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::name::Anchor;
use faultline_sim::partitions::Sides;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{StepKind, Trace};
use std::collections::BTreeSet;

/// What a second fault costs in rank if it hits a step that also occurs without the first.
const UNRELATED_PENALTY: u32 = 2;
/// And if it follows a postponed workload.
const POSTPONED_PENALTY: u32 = 2;
/// How many events from a violation on are the sites of a second fault.
const SITES_AFTER_VIOLATION: usize = 2;

/// Where and how long faults may be.
#[derive(Clone, Copy)]
pub(super) struct Scope {
    /// Faults are injected after this instant, or from the start.
    pub from: Option<Instant>,
    pub to: Instant,
    /// The longest pause or delay.
    pub longest: Span,
    /// Whether a fault may last longer than that by never ending.
    pub allows_permanent: bool,
    pub pairs: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Section {
    Singles,
    /// The other [lengths] of a program's single faults.
    Lengths,
    /// A program's actions, without a fault.
    Actions,
    Pairs,
    /// Single faults and pairs that the assumptions exclude.
    Beyond,
}

pub(super) struct Planner {
    pub scope: Scope,
    kinds: Vec<Source>,
    pub singles: Frontier,
    pub lengths: Frontier,
    pub actions: Frontier,
    pub pairs: Frontier,
    beyond: Frontier,
    /// The classes of steps in the scenario's own run.
    usual: BTreeSet<u64>,
    /// Hashes of those steps themselves.
    own_steps: BTreeSet<u64>,
    /// A pair is tried once for each kind and target of the first fault, and kind and site of the second.
    /// The flag says whether the workload is postponed.
    paired: BTreeSet<(Section, Source, u64, u64, bool)>,
    /// Hashes of what actions alone have caused: their number, the data that they leave, and the class of a step.
    caused: BTreeSet<u64>,
    /// Hashes of a program's single faults, so that no length is tried twice.
    planned: BTreeSet<u64>,
    /// The [effects](lengths::effect) of the faults whose other lengths are planned.
    varied: BTreeSet<u64>,
    /// Whether the model checker has verified every open property with one fault.
    has_single_fault_proof: bool,
}

impl Planner {
    pub fn new(setup: &Setup, base: &Execution, kinds: Vec<Source>, scope: Scope) -> Planner {
        let sites = scope.sites(base.trace());
        let mut planner = Planner {
            scope,
            singles: Frontier::new(&kinds),
            lengths: Frontier::even(&kinds),
            actions: Frontier::even(&kinds),
            pairs: Frontier::new(&kinds),
            beyond: Frontier::even(&kinds),
            kinds,
            usual: sites.iter().map(|site| site.class).collect(),
            own_steps: sites.iter().map(|site| hash_of(&site.anchor)).collect(),
            paired: BTreeSet::new(),
            caused: BTreeSet::new(),
            planned: BTreeSet::new(),
            varied: BTreeSet::new(),
            has_single_fault_proof: false,
        };

        if !setup.plans_single_faults {
            return planner;
        }

        let target = scope.target(setup, base, &sites);
        let mut rare = if can_finish(setup) { target.initial_partial_partitions() } else { Vec::new() };
        if setup.plans_all_lengths && setup.has_database() {
            rare.extend(target.idle_partitions().into_iter().map(|it| Candidate { is_other_length: true, ..it }));
        }

        // One kind at a time: a long run has a million candidates, most of which their queues drop.
        let singles = planner.kinds.clone().into_iter().flat_map(|kind| target.faults(kind)).map(|(it, _)| it);
        for candidate in singles.chain(rare).filter(|it| scope.from.is_none_or(|from| it.begins > from)) {
            planner.push(setup, candidate);
        }
        planner
    }

    fn frontier(&mut self, section: Section) -> &mut Frontier {
        match section {
            Section::Singles => &mut self.singles,
            Section::Lengths => &mut self.lengths,
            Section::Actions => &mut self.actions,
            Section::Pairs => &mut self.pairs,
            Section::Beyond => &mut self.beyond,
        }
    }

    fn push(&mut self, setup: &Setup, candidate: Candidate) {
        let is_sampled = candidate.is_pair && candidate.is_intermediate && can_finish(setup);
        if is_sampled || !setup.space.is_chosen(&candidate.faults) {
            return;
        }

        let downtime_max = setup.space.assumptions.downtime_max;
        let long_downtime =
            downtime_max.filter(|longest| candidate.downtime() > Some(*longest)).map(Breach::LongDowntime);
        let Some(breach) = setup.space.breach(&candidate.faults).or(long_downtime) else {
            let section = section_of(setup, &candidate);
            if self.is_needed(setup, section, &candidate) {
                self.frontier(section).push(candidate);
            }
            return;
        };

        // A fault that is only too long is also tried at the longest duration that the assumptions allow.
        if let Breach::LongPause(longest) | Breach::LongDelay(longest) = breach
            && let Some(shorter) =
                candidate.shortened(longest).filter(|it| candidate.is_open && setup.space.breach(&it.faults).is_none())
        {
            self.push(setup, shorter);
        }

        if setup.looks_beyond && !candidate.is_other_length {
            self.beyond.push(candidate);
        }
    }

    /// Remembers a single fault. Another length of one is needless if it is planned already, or if a proof covers it.
    fn is_needed(&mut self, setup: &Setup, section: Section, candidate: &Candidate) -> bool {
        if !setup.plans_all_lengths || !matches!(section, Section::Singles | Section::Lengths) {
            return true;
        }

        let is_new = self.planned.insert(hash_of(&(&candidate.faults, candidate.ends, candidate.is_open)));
        section == Section::Singles || (is_new && !(self.has_single_fault_proof && is_model_checked(candidate.kind)))
    }

    /// Leaves out the lengths that a proof for one fault covers.
    pub fn note_single_fault_proof(&mut self) {
        if !std::mem::replace(&mut self.has_single_fault_proof, true) {
            self.lengths.clear(is_model_checked);
        }
    }

    pub fn has(&self, section: Section) -> bool {
        ![&self.singles, &self.lengths, &self.actions, &self.pairs, &self.beyond][section as usize].is_empty()
    }

    pub fn has_tried_single_faults(&self) -> bool {
        self.singles.is_complete() && self.lengths.is_complete()
    }

    /// Whether single faults are left, and this many times the runs so far may be enough for them.
    pub fn may_finish_single_faults_with(&self, factor: u64) -> bool {
        let mut tried = 0;
        let mut waiting = 0;
        for (_, queue) in self.singles.queues().iter().chain(self.lengths.queues()) {
            tried += queue.tried;
            waiting += queue.waiting as u64;
        }
        waiting > 0 && tried + waiting <= tried.max(1) * factor
    }

    /// Whether every candidate inside the assumptions has been tried.
    ///
    /// The plan is pruned by heuristics, so a complete one proves nothing.
    pub fn is_complete(&self) -> bool {
        self.has_tried_single_faults() && self.actions.is_complete() && self.pairs.is_complete()
    }

    pub fn next(&mut self, section: Section) -> Option<Candidate> {
        self.frontier(section).pop()
    }

    /// Derives further candidates from a run, and says whether its behaviour is new.
    ///
    /// Only a new behaviour leads to pairs. This is a heuristic: what a known one leads to is left to the sampler.
    pub fn learn(
        &mut self,
        setup: &Setup,
        section: Section,
        candidate: &Candidate,
        execution: &Execution,
        durations: &Durations,
    ) -> bool {
        let behaviour = execution.behaviour() ^ u64::from(candidate.resumes.is_some());
        let is_new = self.frontier(section).record(candidate.kind, execution.steps(), behaviour);
        if is_new && section != Section::Lengths {
            self.follow(setup, section, candidate, execution, durations);
        }
        if setup.plans_all_lengths && matches!(section, Section::Singles | Section::Lengths) {
            self.add_lengths(setup, candidate, execution, durations);
        }
        is_new
    }

    fn follow(
        &mut self,
        setup: &Setup,
        section: Section,
        candidate: &Candidate,
        execution: &Execution,
        durations: &Durations,
    ) {
        let trace = execution.trace();
        let mut sites = affected_sites(setup, candidate, execution);
        if candidate.is_open {
            for ending in endings(setup, candidate, execution, &sites, durations) {
                self.push(setup, ending);
            }
        }
        if candidate.is_open && !candidate.is_pair && section == Section::Singles {
            let postponed =
                candidate.postponed(trace, &setup.space.assumptions.clients, &self.usual, self.scope.longest);
            if let Some(postponed) = postponed {
                self.push(setup, postponed);
            }
        }

        if !self.scope.pairs || !is_noticed(setup, candidate.kind) {
            return;
        }

        if is_workload(setup, candidate) {
            self.follow_actions(setup, candidate, execution, &mut sites);
        }
        if !candidate.is_pair {
            self.add_pairs(setup, section, candidate, execution, sites);
        }
    }

    /// Actions are no faults, but a bug may need several of them before its first fault. So the steps that they have caused
    /// are taken from the sites, and each gets one more action or a fault, whenever the actions leave other data.
    fn follow_actions(&mut self, setup: &Setup, first: &Candidate, execution: &Execution, sites: &mut Vec<Site>) {
        let mut caused = Vec::new();
        for site in std::mem::take(sites) {
            if site.rank > 0 || self.own_steps.contains(&hash_of(&site.anchor)) {
                sites.push(site);
            } else if self.caused.insert(hash_of(&(first.faults.len(), execution.data(), site.class))) {
                caused.push(site);
            }
        }
        self.extend(setup, first, execution, &caused, 0);
    }

    fn add_lengths(&mut self, setup: &Setup, candidate: &Candidate, execution: &Execution, durations: &Durations) {
        let mut others = lengths::resumptions(candidate, execution.trace());
        if candidate.is_open && self.varied.insert(lengths::effect(candidate, execution)) {
            let sites = affected_sites(setup, candidate, execution);
            others.extend(endings(setup, candidate, execution, &sites, durations));
            others.extend(lengths::of(candidate, execution, durations, self.scope.to));
        }

        for other in others {
            self.push(setup, Candidate { is_other_length: true, ..other });
        }
    }

    /// A single fault that violates one property has often removed a safeguard of another, such as the second replica. So
    /// the protocol's own faults, such as a lost disk, are tried right after that violation. A search that `keeps_going`
    /// for the other properties also delays each kind of message in that run.
    pub fn follow_violation(&mut self, setup: &Setup, first: &Candidate, execution: &Execution, keeps_going: bool) {
        let Some((_, at)) = execution.violated.first().filter(|_| !first.is_pair && self.scope.pairs) else { return };
        let trace = execution.trace();

        let mut next = sites(trace, trace.steps.partition_point(|step| step.at < *at), trace.end());
        next.retain(Site::is_event);
        next.truncate(SITES_AFTER_VIOLATION);
        let mut all = affected_sites(setup, first, execution);
        all.retain(|site| site.rank == 0);

        for source in self.kinds.clone() {
            let sites = match source.kind {
                FaultKind::CustomFault => &next,
                FaultKind::Delay if keeps_going => &all,
                _ => continue,
            };
            for (second, _) in self.scope.target(setup, execution, sites).faults(source) {
                self.push(setup, Candidate { rank: 0, is_promising: true, ..second.after(first, 0) });
            }
        }
    }

    fn add_pairs(
        &mut self,
        setup: &Setup,
        section: Section,
        first: &Candidate,
        execution: &Execution,
        mut sites: Vec<Site>,
    ) {
        // What a fault holds up later meets a node that has lost its memory. Which message is held matters, so these pairs
        // are tried for every such fault.
        let holds_up = matches!(first.kind.kind, FaultKind::Delay | FaultKind::Pause | FaultKind::Partition);
        if holds_up && first.is_open && can_finish(setup) {
            let amnesias = self.scope.target(setup, execution, &sites).amnesias();
            for second in amnesias {
                self.push(setup, second.after(first, 0));
            }
        }

        // A heuristic: each pair of classes is tried once, at its first occurrence. It misses a pair that needs a later
        // occurrence, or another timing of the first fault.
        let fault = if first.resumes.is_some() { first.faults.last() } else { first.faults.first() };
        let target = fault.map_or(0, |fault| target_of(setup, fault));
        let key = |site: &Site| (section, first.kind, target, site.class, first.resumes.is_some());
        sites.retain(|site| site.rank == 0 && self.paired.insert(key(site)));
        self.extend(setup, first, execution, &sites, UNRELATED_PENALTY);
    }

    /// Adds one more fault of each kind at each site. `usual_penalty` is for a class of step that occurs without `first`.
    fn extend(&mut self, setup: &Setup, first: &Candidate, execution: &Execution, sites: &[Site], usual_penalty: u32) {
        let clients = &setup.space.assumptions.clients;
        let target = self.scope.target(setup, execution, sites);
        for kind in self.kinds.clone().into_iter().filter(|kind| is_noticed(setup, *kind)) {
            for (second, site) in target.faults(kind) {
                if can_finish(setup) && is_redundant(setup, &second, site) {
                    continue;
                }

                // A crash right after a response tests what the client was promised.
                let is_response = matches!(site.anchor, Anchor::Sends(name) if clients.contains(&name.to));
                let is_promising = is_response && kind.kind == FaultKind::Crash;
                let second = Candidate { is_promising, ..second };

                let penalty = if self.usual.contains(&site.class) && !is_promising { usual_penalty } else { 0 };
                let postponement = if first.resumes.is_some() { POSTPONED_PENALTY } else { 0 };
                self.push(setup, second.after(first, penalty + postponement));
            }
        }
    }
}

impl Scope {
    /// The sites of the scenario's own run.
    pub fn sites(self, trace: &Trace) -> Vec<Site> {
        let first = self.from.map_or(0, |from| trace.steps.partition_point(|step| step.at <= from));
        sites(trace, first, self.to)
    }

    fn target<'a>(self, setup: &'a Setup, execution: &'a Execution, sites: &'a [Site]) -> Target<'a> {
        Target {
            setup,
            trace: execution.trace(),
            sites,
            longest: self.longest,
            allows_permanent: self.allows_permanent,
        }
    }
}

/// Whether the plan is meant to finish within the budget, as a program's is. It then has room for rare kinds of fault, and
/// leaves near-duplicates and a second fault's intermediate durations to the sampler. A built-in protocol's budget ends long
/// before its plan does, so there only the order of the candidates matters.
fn can_finish(setup: &Setup) -> bool {
    setup.is_program()
}

/// Whether it has only actions of a program, and no more than are free.
fn is_workload(setup: &Setup, candidate: &Candidate) -> bool {
    let actions = setup.space.actions_in(&candidate.faults);
    can_finish(setup) && usize::from(actions) == candidate.faults.len() && actions <= setup.space.free_actions
}

fn section_of(setup: &Setup, candidate: &Candidate) -> Section {
    match candidate.faults.last() {
        _ if candidate.is_pair => Section::Pairs,
        _ if candidate.is_other_length => Section::Lengths,
        Some(Fault::CustomFault { key, .. }) if can_finish(setup) && setup.space.is_action(key) => Section::Actions,
        _ => Section::Singles,
    }
}

/// Whether the timed model checker injects this kind of fault.
fn is_model_checked(source: Source) -> bool {
    !matches!(source.kind, FaultKind::SlowLink | FaultKind::DiskStall)
}

/// The shorter versions of an open candidate.
fn endings(
    setup: &Setup,
    candidate: &Candidate,
    execution: &Execution,
    sites: &[Site],
    durations: &Durations,
) -> Vec<Candidate> {
    let thresholds = Some(durations).filter(|_| execution.reads_clock);
    let mut steps = execution.trace().steps.iter();
    let breaks = steps.find(|step| step.at > candidate.begins && matches!(step.kind, StepKind::Disconnected(_)));
    let breaks = breaks.map(|step| step.at).filter(|_| can_finish(setup) && !candidate.is_pair);
    let mut endings = candidate.endings(sites, breaks, thresholds);

    // The longest downtime that the assumptions allow takes the place of the longer ones.
    let longest = setup.space.assumptions.downtime_max.and_then(|longest| candidate.ended(candidate.begins + longest));
    endings.extend(longest.filter(|it| it.downtime().is_some()));
    endings
}

fn affected_sites(setup: &Setup, candidate: &Candidate, execution: &Execution) -> Vec<Site> {
    let trace = execution.trace();
    sites(trace, first_affected_step(setup, candidate, execution), trace.end())
}

/// A hash of the faulty node, of a message's receiver, or of the sides of a partial partition.
fn target_of(setup: &Setup, fault: &Fault) -> u64 {
    match fault {
        Fault::Partition { groups, .. } if is_partial(setup, groups) && !can_finish(setup) => hash_of(groups),
        Fault::Reset { one, other, .. } => hash_of(&(one, other)),
        _ => hash_of(&fault.node().or(fault.message().map(|message| message.to))),
    }
}

/// Nothing notices a jump of a clock that is never read.
fn is_noticed(setup: &Setup, source: Source) -> bool {
    source.kind != FaultKind::ClockJump || setup.reads_clock
}

/// Whether another second fault at this site does nearly the same. The sampler and the model checker try these too.
fn is_redundant(setup: &Setup, second: &Candidate, site: &Site) -> bool {
    match &second.faults[..] {
        [Fault::Crash { node, .. }] => *node != site.node(),
        // An acknowledged write can be lost until its fsync.
        [Fault::PowerLoss { node, .. }] if setup.topology.nodes[node.index()].node.syncs_in_background() => {
            !matches!(site.anchor, Anchor::Durable(_))
        }
        [Fault::PowerLoss { .. }] => !matches!(site.anchor, Anchor::Writes(_)),
        [Fault::Partition { one_way: true, .. }] => site.is_connected,
        [Fault::Partition { groups, .. }] => is_partial(setup, groups) || groups.iter().all(|side| side.len() > 1),
        _ => false,
    }
}

fn is_partial(setup: &Setup, sides: &Sides) -> bool {
    sides.iter().map(Vec::len).sum::<usize>() < setup.topology.nodes.len()
}

/// The step after the one at which the candidate's last fault was injected, or at which its workload resumes.
fn first_affected_step(setup: &Setup, candidate: &Candidate, execution: &Execution) -> usize {
    let trace = execution.trace();
    if let Some(resumes) = candidate.resumes {
        return trace.steps.partition_point(|step| step.at < resumes);
    }

    let last = candidate.faults.iter().rposition(|fault| !fault.is_recovery()).unwrap_or(0);
    let injected = trace.steps.iter().position(|step| match step.kind {
        StepKind::Inject(index) => usize::from(index) == setup.scenario.faults.len() + last,
        StepKind::Send(index) => Some(trace.message(index).name) == candidate.faults[last].message(),
        _ => false,
    });
    injected.map_or(trace.steps.len(), |step| step + 1)
}
