//! One run of the search, with its monitors.

use super::choices::Occasion;
use super::defaults::Defaults;
use super::lasso::History;
use super::options::Options;
use super::sites::class_of;
use crate::budget::Budget;
use crate::counterexample::{Found, unended};
use crate::cycles::{self, CycleDetector};
use crate::downtime::{Downtime, DowntimeLimit, downtimes};
use crate::fault_space::FaultSpace;
use crate::injection::Injector;
use crate::watch::{Record, Tape, Watch};
use crate::{Outage, OutageKind, Request};
use faultline_check::Property;
use faultline_check::PropertyKind;
use faultline_program::{ProgramNode, System};
use faultline_scenario::Scenario;
use faultline_scenario::assumptions::Breach;
use faultline_scenario::durations::Durations;
use faultline_sim::choice::Tally;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::fault::Fault;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::fingerprint::mix;
use faultline_sim::node::{Node, Visibility};
use faultline_sim::recorder::Recorder;
use faultline_sim::time::{Instant, Span};
use faultline_sim::topology::Topology;
use faultline_sim::trace::{Ending, NodeId, Step, StepKind, Trace};
use faultline_text::{Text, grouped, say};
use std::sync::Arc;

/// A run lists at most about this many choices.
const OCCASIONS_MAX: usize = 200;

/// A finished run. Properties are named by their index in the search's list.
pub(super) struct Execution {
    record: Record,
    pub ending: Ending,
    /// The safety properties that it violates, each with the instant.
    pub violated: Vec<(usize, Instant)>,
    /// The liveness properties that were not met when it ended, or at some point of its cycle.
    pub pending: Vec<usize>,
    pub reached: Vec<usize>,
    /// The properties that a limit kept from being evaluated.
    pub limits: Vec<(usize, Text)>,
    /// The limit that cut it short.
    pub limit: Option<Text>,
    /// Whether it was stopped because it returned to an earlier state.
    pub has_cycle: bool,
    /// Whether it can return to an earlier state, which would make a pending property a violation.
    pub may_cycle: bool,
    /// The first added fault from which it has not recovered, or not in time.
    pub unended: Option<Breach>,
    /// All from which it has not recovered.
    all_unended: Vec<Breach>,
    /// The limit on downtime, if it is exceeded after this instant.
    overdue: Option<(Span, Instant)>,
    /// Those that a program has evaluated.
    pub durations: Durations,
    pub reads_clock: bool,
    pub choices: Vec<Occasion>,
    data: u64,
    /// For each event of a program, a hash of the lines that it ran.
    lines: Vec<u32>,
}

/// What all runs of a search share.
pub(super) struct Setup {
    pub scenario: Scenario,
    pub topology: Topology,
    pub injector: Injector,
    /// The reachability properties last.
    pub properties: Vec<&'static Property>,
    pub limits: Limits,
    pub space: FaultSpace,
    /// Whether a user has listed the faults.
    pub has_chosen_faults: bool,
    /// Whether a clock jump can matter: for a program, whether any run so far has read a clock.
    pub reads_clock: bool,
    pub looks_beyond: bool,
    /// Whether default bounds and the budget excuse nothing. That goes for a program with all the assumed kinds of fault, unless
    /// it answers an exercise.
    pub is_strict: bool,
    pub defaults: Defaults,
    /// For each property, whether a crash can erase what it counts. Only runs can tell whether that matters.
    pub has_tally: Vec<bool>,
    pub plans_single_faults: bool,
    /// Whether the plan has the other [lengths](super::lengths) of single faults.
    pub plans_all_lengths: bool,
    from: Instant,
}

impl Setup {
    pub fn new(
        scenario: Scenario,
        properties: Vec<&'static Property>,
        request: &Request,
        options: &Options,
        chosen: Option<Budget>,
        faults_max: u8,
    ) -> Setup {
        let topology = scenario.protocol.topology(&scenario.values);
        let mut space = FaultSpace::assumed(&scenario, &topology, faults_max);
        if let Some(only) = request.only {
            space = space.lasting_up_to(only.longest);
        }

        let only_kind = request.only.and_then(|only| only.kind.fault_kind());
        let has_chosen_faults = chosen.is_some();
        let chosen = chosen.or(only_kind.map(|kind| Budget::up_to(space.budget.in_all(), &[kind])));
        if let Some(chosen) = chosen {
            space = space.restricted_to(&chosen);
        }
        if let Some(Outage { kind: OutageKind::Downtime, longest }) = request.only {
            space.assumptions.downtime_max = Some(longest);
            space.assumptions.stops = 0;
        }

        let protocol = scenario.protocol;
        let is_strict = protocol.source().is_some() && !space.is_restricted && !options.is_exercise;
        let mut setup = Setup {
            injector: Injector::new(protocol, topology.clone()),
            reads_clock: protocol.source().is_none() && protocol.depends_on_clocks(&scenario.values),
            scenario,
            topology,
            properties,
            limits: Limits::default(),
            space,
            has_chosen_faults,
            looks_beyond: options.looks_beyond,
            is_strict,
            defaults: Defaults::default(),
            has_tally: Vec::new(),
            plans_single_faults: true,
            plans_all_lengths: protocol.source().is_some(),
            from: request.from.unwrap_or(Instant::START),
        };

        if is_strict && faults_max == u8::MAX {
            setup.defaults = Defaults::of(&setup);
        }
        let has_tally =
            |index| setup.system().is_some_and(|it| it.has_tally(setup.position(index), &|node| setup.can_crash(node)));
        setup.has_tally = (0..setup.properties.len()).map(has_tally).collect();
        setup
    }

    pub fn system(&self) -> Option<&System> {
        // A search of a protocol in Rust must not load the language's chunk.
        self.scenario.protocol.source()?;
        Some(ProgramNode::of(&*self.topology.nodes.first()?.node)?.system())
    }

    /// A property's position among the protocol's, which is that in a program's source.
    pub fn position(&self, index: usize) -> usize {
        self.scenario.protocol.properties().iter().take_while(|it| it.id != self.properties[index].id).count()
    }

    pub fn is_invariant(&self, index: usize) -> bool {
        self.properties[index].kind == PropertyKind::Always
    }

    pub fn can_crash(&self, node: u8) -> bool {
        self.space.budget.in_all() > 0 && !self.space.assumptions.reliable.contains(&NodeId(node))
    }

    /// A program reports its durations and clock readings, and its state is small enough to look for cycles in every run.
    pub fn is_program(&self) -> bool {
        self.scenario.protocol.source().is_some()
    }

    pub fn has_database(&self) -> bool {
        self.scenario.protocol.source().is_some_and(|source| source.has_database())
    }

    /// The nodes that the scenario's own faults take down.
    pub(crate) fn crashed_nodes(&self) -> Vec<NodeId> {
        let is_crash = |fault: &&Fault| matches!(fault.kind(), Some(FaultKind::Crash | FaultKind::PowerLoss));
        self.scenario.faults.iter().filter(is_crash).filter_map(Fault::node).collect()
    }

    /// Whether violating the property loses, duplicates or corrupts data.
    pub fn is_about_data(&self, property: &Property) -> bool {
        !self.scenario.protocol.service_properties().contains(&property.id)
    }

    /// Why the assumptions exclude a counterexample. Empty if they do not.
    pub(crate) fn breaches_of(&self, found: &Found) -> Vec<Breach> {
        if found.property.kind != PropertyKind::Eventually && self.space.assumptions.downtime_max.is_none() {
            return self.space.breaches(&found.added);
        }
        let until = Instant::START + found.scenario.until;
        let run = self.execute(&found.added, until, &vec![false; self.properties.len()]);
        self.breaches_in(&found.added, &run, found.property, found.instant)
    }

    /// The same for a run that violates a property at an instant. One of a safety property could always go on with a recovery.
    pub(crate) fn breaches_in(
        &self,
        added: &[Fault],
        run: &Execution,
        property: &Property,
        at: Instant,
    ) -> Vec<Breach> {
        let mut breaches = self.space.breaches(added);
        if property.kind != PropertyKind::Eventually {
            breaches.extend(run.long_downtime(at));
            return breaches;
        }

        // It goes without saying that a partition which never heals is too long.
        let ending = || added.iter().filter(|fault| !matches!(fault, Fault::Partition { lasting: None, .. }));
        breaches.retain(|breach| {
            !matches!(breach, Breach::LongDelay(_)) || ending().any(|fault| self.space.is_culprit(fault, *breach))
        });
        for breach in &run.all_unended {
            if !breaches.contains(breach) {
                breaches.push(*breach);
            }
        }

        // Likewise for a node that never restarts.
        if let Some((longest, _)) = run.overdue {
            let stays_down = breaches.iter().any(|breach| matches!(breach, Breach::NeverRestarts(_)));
            let is_late = |it: &Downtime| it.ends.is_some_and(|ends| ends > it.begins + longest);
            if !stays_down || downtimes(run.trace()).iter().any(is_late) {
                breaches.push(Breach::LongDowntime(longest));
            }
        }
        breaches
    }

    /// Runs the scenario with these faults after its own, and checks the properties that are `unsettled`.
    pub fn execute(&self, added: &[Fault], until: Instant, unsettled: &[bool]) -> Execution {
        self.execute_within(&self.topology, self.limits, added, until, unsettled, None)
    }

    pub(crate) fn execute_within(
        &self,
        topology: &Topology,
        limits: Limits,
        added: &[Fault],
        until: Instant,
        unsettled: &[bool],
        mut history: Option<&mut History>,
    ) -> Execution {
        let faults = [&self.scenario.faults[..], added].concat();
        let mut driver = Driver::new(topology, self.scenario.seed, &faults, until, limits).without_digest();
        let mut record = Record::default();
        let mut watch = Watch::new(&self.properties).branch(unsettled);
        let mut broken = Vec::new();
        let mut violated = Vec::new();
        let mut durations = Durations::default();

        // A program's state is small, and it often polls until the horizon.
        let is_program = self.is_program();
        let mut cycles = CycleDetector::default();
        let mut cycle = None;
        let mut reads_clock = false;
        let mut lines = Vec::new();
        let mut choices = ChoiceLog::default();

        let ending = loop {
            let events = driver.events();
            let ending = driver.advance(&mut Tape { record: &mut record, watch: &mut watch, broken: &mut broken });
            for index in broken.drain(..) {
                watch.forget(index);
                violated.push((index, driver.now()));
            }
            if let Some(ending) = ending {
                break ending;
            }

            if is_program && driver.events() > events {
                let event = record.trace().event(events);
                durations.step(event, driver.nodes());
                reads_clock |= driver.nodes()[event.node.index()].time_use().reads_clock;
                choices.record(event, &*driver.nodes()[event.node.index()]);
                if self.plans_all_lengths {
                    lines.resize(driver.events() as usize, latest_lines(&*driver.nodes()[event.node.index()]));
                }
                for history in history.iter_mut() {
                    history.record(event, driver.nodes());
                }
            }

            // The rest of the run would repeat the cycle, which the monitors have already seen.
            if is_program && driver.now() >= self.from && cycles::is_at_rest(&driver) {
                cycle = cycles.again(cycles::shape(&driver, &watch), record.steps());
                if cycle.is_some() {
                    break Ending::Horizon;
                }
            }
        };

        let overdue = DowntimeLimit::of(&self.space.assumptions).and_then(|limit| {
            Some((limit.longest, limit.kept_until(record.trace(), &faults, self.scenario.faults.len())?))
        });
        let all_unended: Vec<Breach> =
            added.chunks(1).filter_map(|fault| unended(&driver, fault, self.space.assumptions.stops)).collect();
        Execution {
            record,
            ending,
            violated,
            pending: watch.pending_since(cycle.unwrap_or(usize::MAX)),
            reached: watch.reached().collect(),
            limits: watch.limits().map(|(index, limit)| (index, limit.clone())).collect(),
            limit: ending.is_limit().then(|| limit(&driver)),
            has_cycle: cycle.is_some(),
            may_cycle: ending != Ending::Quiescent && cycles::can_repeat(&driver),
            unended: all_unended.first().copied().or(overdue.map(|(longest, _)| Breach::LongDowntime(longest))),
            all_unended,
            overdue,
            durations,
            reads_clock,
            choices: choices.occasions,
            data: observed_data(driver.nodes()),
            lines,
        }
    }
}

#[derive(Default)]
struct ChoiceLog {
    occasions: Vec<Occasion>,
    tally: Tally,
    /// Each node that has made choices, with the number of the report that had the latest.
    reports: Vec<(NodeId, u32)>,
}

impl ChoiceLog {
    fn record(&mut self, Step { node, at, .. }: Step, process: &dyn Node) {
        let made = process.choices();
        let Some(program) = ProgramNode::of(process).filter(|_| !made.is_empty()) else { return };
        // An event without a handler, such as an fsync, leaves the report as it was.
        if self.occasions.len() >= OCCASIONS_MAX || self.reports.contains(&(node, program.reports)) {
            return;
        }

        self.reports.retain(|(other, _)| *other != node);
        self.reports.push((node, program.reports));
        for point in made {
            self.occasions.push(Occasion { node, at, point: *point, ordinal: self.tally.count(node, point).ordinal });
        }
    }
}

fn observed_data(nodes: &[Arc<dyn Node>]) -> u64 {
    let fields = |node: &Arc<dyn Node>| if let Visibility::Fields(hash) = node.visibility() { hash } else { 0 };
    nodes.iter().map(fields).fold(0, |hash, fields| mix(hash ^ fields))
}

fn latest_lines(node: &dyn Node) -> u32 {
    let Some(report) = ProgramNode::of(node).and_then(|node| node.report.as_ref()) else { return 0 };
    report.lines.iter().fold(0, |hash: u32, line| hash.wrapping_mul(1_009).wrapping_add((*line).into()))
}

/// The limit that has ended a run, as a clause.
fn limit(driver: &Driver) -> Text {
    let events = grouped(driver.events().into());
    let of_node = driver.nodes().iter().find_map(|node| node.limit().cloned());
    of_node.unwrap_or_else(|| {
        say!("the event limit was reached after {events} events", "运行 {events} 个事件后达到事件数上限")
    })
}

impl Execution {
    pub fn trace(&self) -> &Trace {
        self.record.trace()
    }

    /// Whether a node has been down for longer than assumed by this instant.
    pub(crate) fn long_downtime(&self, by: Instant) -> Option<Breach> {
        self.overdue.filter(|(_, last)| by > *last).map(|(longest, _)| Breach::LongDowntime(longest))
    }

    pub fn steps(&self) -> u64 {
        self.record.steps() as u64
    }

    /// A program's events, each with a hash of its class and of the lines that it ran.
    pub fn code(&self) -> impl Iterator<Item = (Step, u64)> {
        let trace = self.trace();
        (0..).zip(&self.lines).filter_map(|(index, lines)| {
            let step = trace.event(index);
            Some((step, class_of(trace, step)? ^ u64::from(*lines)))
        })
    }

    /// A hash of what a program's properties read at its end.
    pub fn data(&self) -> u64 {
        self.data
    }

    /// Equal for runs in which the same classes of steps first occur in the same order, and about as often, and whose properties
    /// read the same data at the end.
    ///
    /// It ignores other data and subjects, so runs with equal behaviours can end in different states.
    pub fn behaviour(&self) -> u64 {
        let trace = self.trace();
        let is_reaction = |kind| !matches!(kind, StepKind::Inject(_) | StepKind::Heal(_) | StepKind::Lose(..));
        let mut classes: Vec<(u64, u32)> = Vec::new();
        let mut order = self.data;
        for step in trace.steps.iter().filter(|step| is_reaction(step.kind)) {
            let Some(class) = class_of(trace, *step) else { continue };
            match classes.binary_search_by_key(&class, |(class, _)| *class) {
                Ok(index) => classes[index].1 += 1,
                Err(index) => {
                    classes.insert(index, (class, 1));
                    order = mix(order ^ class);
                }
            }
        }

        classes.iter().fold(order, |hash, (_, count)| mix(hash ^ u64::from(count.ilog2() + 1)))
    }
}
