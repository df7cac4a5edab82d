//! Model checking of a scenario: all interleavings within a fault budget. A counterexample is replayed as a timed run
//! if faults alone can reproduce it, and otherwise as a schedule.
//!
//! The checker itself is in `faultline_check`. A step at one node runs once for each combination of that node, its
//! message, the network's faults and the time; other states reuse the result. That helps least where time keeps
//! advancing, as with Raft's heartbeats. The register models use `faultline_check::collapse` instead, which is faster
//! because it has no timers, disks, faults or message names.

mod assumed;
mod report;
mod request;
mod rows;
mod search;
mod steering;

pub use report::ModelCheckReport;
pub use request::Model;
pub use rows::{discard_results_of_limits, left_out, verdicts};
pub use search::OrderSearch;

use crate::Limits;
use crate::counterexample::Trial;
use crate::fault_injection::{self, Budget, Found, Search, SearchParameters, StopCondition};
use crate::injection::{Injector, Subjects};
use assumed::assumed_faults;
use faultline_check::search::{self as untimed, Finding, Options, Outcome, Watch};
use faultline_check::state_space::{
    ALLOWANCES_MAX, Allowance, Budget as Faults, CustomFaultCall, Ordered, StateSpace, TimerRule, WorldState, apart,
};
use faultline_check::{Property, PropertyKind};
use faultline_scenario::Scenario;
use faultline_scenario::run::Run;
use faultline_sim::fault::{FAULTS_MAX, Fault};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::schedule::{SCHEDULE_MAX, pace};
use faultline_sim::time::Instant;
use faultline_sim::topology::Topology;
use faultline_text::Text;
use faultline_text::say;

/// The run limit of the fallback fault search, used when steering does not reproduce a counterexample.
const RUNS_MAX: u64 = 4_000;

/// The state space of a scenario. Its own faults and schedule are ignored: the model checker injects faults itself.
pub fn state_space(
    scenario: &Scenario,
    properties: Vec<&'static Property>,
    rule: TimerRule,
    budget: Faults,
) -> StateSpace {
    let topology = scenario.protocol.topology(&scenario.values);
    let has_custom_faults = budget.allowances().iter().any(|allowance| allowance.allowed == FaultKind::CustomFault);
    let custom_faults = if has_custom_faults { every_custom_fault(scenario, &topology) } else { Vec::new() };
    StateSpace::new(topology, scenario.seed, properties, rule, budget).with_custom_faults(custom_faults)
}

/// Searches a state space to the end. The checker is generic, so this compiles it here, and not in the unoptimised command line.
#[inline(never)]
pub fn run(space: &StateSpace, options: Options, watch: &mut Watch) -> untimed::Report<WorldState> {
    untimed::Search::new(space, options).with_random_walks().run_watched(watch)
}

/// Every protocol-specific fault at every node, on the subjects of the fault-free run.
///
/// A subject that only a fault brings about is missed.
pub(crate) fn every_custom_fault(scenario: &Scenario, topology: &Topology) -> Vec<CustomFaultCall> {
    let run = Run::of(fault_free(scenario));
    let messages = run.trace.messages.iter().map(|message| message.name.subject.0);
    let subjects = Subjects(messages.chain(run.trace.locals.iter().map(|local| local.name.subject.0)).collect());
    let injector = Injector::new(scenario.protocol, topology.clone());
    let at_node = |node| {
        let all = injector.custom_faults(node, &|_| true, &|argument| subjects.values_of(argument));
        all.into_iter().map(move |(key, arguments)| CustomFaultCall { node, key, arguments })
    };
    injector.nodes().flat_map(at_node).collect()
}

/// The scenario without its faults.
fn fault_free(scenario: &Scenario) -> Scenario {
    Scenario { faults: Vec::new(), schedule: None, ..scenario.clone() }
}

/// Whether the model checker can inject faults of that kind.
pub fn places(kind: FaultKind) -> bool {
    allowed(kind).is_ok()
}

/// Why a timer rule must not be offered for a scenario: it would miss runs that [`TimerRule::WhenIdle`] finds.
pub fn timer_conflict(scenario: &Scenario, rule: TimerRule) -> Option<Text> {
    (rule == TimerRule::Any && scenario.protocol.depends_on_clocks(&scenario.values)).then_some(Text::new(
        "the “any” timer rule freezes clocks, but this scenario reads them, so leases, TTLs and deadlines would never \
         expire; use “patient” timers or search for faults",
        "“any”定时器规则会冻结时钟，而这个场景依赖时钟，租约、TTL 和截止时间将永不到期；请改用“patient”规则或故障搜索",
    ))
}

/// The kind, or why the untimed model cannot inject it.
fn allowed(kind: FaultKind) -> Result<FaultKind, Text> {
    match kind {
        FaultKind::Delay | FaultKind::SlowLink | FaultKind::DiskStall => Err(Text::new(
            "model checking already tries every message order, so delays add nothing",
            "模型检查已覆盖所有消息顺序，无需注入延迟",
        )),
        FaultKind::ClockJump | FaultKind::ClockRate => Err(Text::new(
            "model checking has no clocks: use faultline explore for clock jumps",
            "模型检查不模拟时钟：请用 faultline explore 注入时钟跳变",
        )),
        FaultKind::Reset => Err(Text::new(
            "model checking breaks connections only with partitions: use faultline explore for resets",
            "模型检查只通过网络分区断开连接：请用 faultline explore 注入连接重置",
        )),
        _ => Ok(kind),
    }
}

/// Converts a fault budget for the model checker, or explains which kind does not apply.
pub fn faults(budget: &Budget) -> Result<Faults, Text> {
    let allowance = |allowance: &fault_injection::Allowance| {
        let fault_injection::Allowance { kind, node, custom_fault, most } = *allowance;
        Ok(Allowance { allowed: allowed(kind)?, node, custom_fault, most })
    };
    let allowances = budget.allowances().iter().map(allowance).collect::<Result<Vec<_>, Text>>()?;
    Faults::new(allowances, budget.in_all())
        .ok_or_else(|| say!("more than {ALLOWANCES_MAX} kinds of faults", "故障种类超过 {ALLOWANCES_MAX} 种"))
}

/// A replayable counterexample for a finding; `None` if it is not a violation or does not replay (for example, because
/// nodes read clocks). It has a schedule if no fault list was found that reproduces it in a timed run.
pub fn shown(scenario: &Scenario, space: &StateSpace, finding: &Finding<WorldState>) -> Option<Found> {
    let Outcome::Violated { path, trapped_among } = &finding.outcome else { return None };
    let property = space.properties().iter().find(|property| property.id == finding.id)?;
    let order = space.ordered(path)?;
    let fault_free = fault_free(scenario);
    let has_cycle = trapped_among.is_some_and(|size| size > 1);
    as_timed_run(&fault_free, &order, property, has_cycle).or_else(|| in_order(&fault_free, &order, property))
}

/// Reproduces an interleaving as a timed run, using only faults. `adjusted` sets what its trial accepts.
pub(crate) fn in_time(
    fault_free: &Scenario,
    order: &[Ordered],
    property: &'static Property,
    adjusted: &dyn Fn(Trial) -> Trial,
) -> Option<Found> {
    let topology = fault_free.protocol.topology(&fault_free.values);
    let faults = steering::steered(fault_free, &topology, order).filter(|faults| faults.len() <= FAULTS_MAX)?;
    adjusted(Trial::new(&SearchParameters::of(fault_free.clone()), topology)).minimised(faults, property)
}

/// The same, or else a timed run in which the same kinds of faults violate the property elsewhere. Steering cannot move
/// timers or fsyncs.
///
/// A node that stays down refutes almost any liveness property, so that run leaves no more of them down than the path does.
fn as_timed_run(
    fault_free: &Scenario,
    order: &[Ordered],
    property: &'static Property,
    has_cycle: bool,
) -> Option<Found> {
    let (faults, _) = apart(order);
    let stops = left_down(&faults);
    in_time(fault_free, order, property, &|trial| trial.content_with_never(has_cycle).after_recovery(stops)).or_else(
        || {
            let parameters =
                SearchParameters { properties: vec![property], ..SearchParameters::of(fault_free.clone()) };
            let budget = Budget::of_faults(&faults)?;
            let limits = Limits { runs_max: RUNS_MAX, ..Limits::default() };
            let (_, found) =
                Search::new(SearchParameters { budget, stop_condition: StopCondition::First, limits, ..parameters })
                    .finish();
            found
                .into_iter()
                .find(|found| property.kind != PropertyKind::Eventually || left_down(&found.added) <= stops)
        },
    )
}

/// How many crashes and power losses no restart follows.
fn left_down(faults: &[Fault]) -> u8 {
    let stopped = faults.iter().filter(|fault| matches!(fault, Fault::Crash { .. } | Fault::PowerLoss { .. })).count();
    let restarted = faults.iter().filter(|fault| matches!(fault, Fault::Restart { .. })).count();
    u8::try_from(stopped.saturating_sub(restarted)).unwrap_or(u8::MAX)
}

/// Replays an interleaving as a schedule. It is public only for tests.
pub fn in_order(fault_free: &Scenario, order: &[Ordered], property: &'static Property) -> Option<Found> {
    let (faults, schedule) = apart(order);
    if faults.len() > FAULTS_MAX || schedule.actions.len() > SCHEDULE_MAX {
        return None;
    }

    let pace = pace(&fault_free.protocol.topology(&fault_free.values));
    let end = schedule.instant(schedule.actions.len() + 1, pace).since(Instant::START);
    let added = faults.clone();
    let run =
        Run::of(Scenario { faults, schedule: Some(schedule), until: fault_free.until.max(end), ..fault_free.clone() });
    Found::of(run, property, added)
}
