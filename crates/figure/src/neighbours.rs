//! The runs that a run is compared with. They follow from its link alone, never from how the user got there.

use crate::ShownRun;
use crate::difference::carried_faults;
use crate::outline::Outline;
use crate::variants;
use faultline_check::Verdict;
use faultline_protocol::{Parameter, ParameterKind, Value, Values};
use faultline_scenario::Scenario;
use faultline_scenario::untriggered::untriggered;
use faultline_sim::driver::Limits;
use faultline_sim::fault::Fault;
use std::cell::RefCell;
use std::sync::{Arc, Mutex, OnceLock};

/// Of a run that is only tried.
pub(crate) const EVENTS_MAX: u32 = 3_000;
/// Each takes a run.
const SWITCHES_MAX: usize = 3;
const FAULTS_MAX: usize = 4;
const FIX_PREFIXES: [&str; 3] = ["Fix:", "修复：", "修复:"];

/// Each is computed on first use.
#[derive(Default)]
pub(crate) struct Neighbours {
    origin: OnceLock<Option<Arc<ShownRun>>>,
    fixed: OnceLock<Option<(&'static Parameter, Box<ShownRun>)>>,
    spared: OnceLock<Option<Box<ShownRun>>>,
    /// The outline of the latest run that has inherited this one's figure. Each edit of a pair needs it again.
    pub heir: Mutex<Option<(Scenario, Outline)>>,
}

thread_local! {
    /// The latest catalogue scenario that was an origin. Dragging a slider edits the same one many times.
    static LATEST: RefCell<Option<Arc<ShownRun>>> = const { RefCell::new(None) };
}

impl ShownRun {
    /// The run that this one was edited from: its catalogue scenario, or else the counterexample that its settings fix.
    pub fn origin(&self) -> Option<&ShownRun> {
        let run = self.unedited();
        run.neighbours.origin.get_or_init(|| origin(run)).as_deref()
    }

    /// The nearest run that passes, if this one fails: the same faults with the fix, or else the same design without the last
    /// fault that the failure needs.
    pub fn nearest_passing(&self) -> Option<&ShownRun> {
        self.with_fix().map(|(_, run)| run).or_else(|| self.without_last_cause())
    }

    /// What a pair shows beside this run if its link names no other.
    pub fn counterpart(&self) -> Option<&ShownRun> {
        self.origin().or_else(|| self.nearest_passing())
    }

    /// The switch that a program's author offers as its fix, or a deliberate mistake, with the run that confirms it.
    pub(crate) fn with_fix(&self) -> Option<(&'static Parameter, &ShownRun)> {
        let run = self.unedited();
        run.neighbours.fixed.get_or_init(|| with_fix(run)).as_ref().map(|(switch, fixed)| (*switch, &**fixed))
    }

    pub(crate) fn without_last_cause(&self) -> Option<&ShownRun> {
        let run = self.unedited();
        run.neighbours.spared.get_or_init(|| without_last_cause(run)).as_deref()
    }

    /// The same scenario with only these faults.
    pub(crate) fn with_faults(&self, faults: Vec<Fault>) -> ShownRun {
        bounded(Scenario { faults, schedule: None, ..self.scenario.clone() })
    }

    /// Whether the property that fails in this run holds to the end of another.
    pub(crate) fn is_passed_by(&self, other: &ShownRun) -> bool {
        let id = self.failed().map(|failed| failed.property.id);
        let result = other.verdicts.iter().find(|result| Some(result.property.id) == id);
        !other.ending.is_limit() && result.is_some_and(|result| matches!(result.verdict, Verdict::Holds))
    }

    /// Whether a fault is neither a recovery nor one of a program's own actions, which are its workload.
    pub(crate) fn is_harmful(&self, fault: &Fault) -> bool {
        !self.is_action(fault) && !fault.is_recovery()
    }

    pub(crate) fn is_action(&self, fault: &Fault) -> bool {
        matches!(fault, Fault::CustomFault { key, .. } if self.scenario.protocol.requests().contains(key))
    }
}

fn bounded(scenario: Scenario) -> ShownRun {
    ShownRun::within(scenario, Limits { events_max: EVENTS_MAX, ..Limits::default() })
}

fn origin(run: &ShownRun) -> Option<Arc<ShownRun>> {
    let scenario = &run.scenario;
    if scenario.values.is_sandbox() || scenario.schedule.is_some() {
        return None;
    }

    let listed =
        scenario.origin.filter(|origin| origin.protocol.id() == scenario.protocol.id()).map(|it| it.scenario());
    let Some(listed) = listed else {
        // Outside the catalogue, only a user's program has an origin.
        scenario.own_source()?;
        return unfixed(run, Values::defaults(scenario.protocol.parameters()));
    };

    if (Scenario { version: scenario.version, ..listed.clone() }) == *scenario
        && headline(&listed) == headline(scenario)
    {
        return None;
    }

    let values = listed.values.clone();
    let has_others = variants::with_values(run, values.clone()).faults.iter().any(|it| !listed.faults.contains(it));
    let listed = listed_run(listed);
    let has_own_faults = has_others && carried_faults(&listed, &run.topology) != scenario.faults;
    if has_own_faults && let Some(unfixed) = unfixed(run, values) {
        return Some(unfixed);
    }
    Some(listed)
}

fn headline(scenario: &Scenario) -> Option<&str> {
    scenario.about.as_ref().map(|about| about.property)
}

/// The same faults without the changed settings, if that fails and the run does not.
fn unfixed(run: &ShownRun, original: Values) -> Option<Arc<ShownRun>> {
    if run.failed().is_some() {
        return None;
    }
    variants::undone(run, original).into_iter().map(bounded).find(|variant| variant.is_passed_by(run)).map(Arc::new)
}

fn listed_run(scenario: Scenario) -> Arc<ShownRun> {
    let id = |scenario: &Scenario| scenario.origin.map(|origin| origin.scenario_spec.id);
    let latest = LATEST.take().filter(|run| run.scenario == scenario && id(&run.scenario) == id(&scenario));
    let run = latest.unwrap_or_else(|| Arc::new(ShownRun::of(scenario)));
    LATEST.set(Some(run.clone()));
    run
}

fn with_fix(run: &ShownRun) -> Option<(&'static Parameter, Box<ShownRun>)> {
    let scenario = &run.scenario;
    // A fixed interleaving fits no other design.
    if run.failed().is_none() || scenario.schedule.is_some() {
        return None;
    }

    let offered = scenario.protocol.parameters().iter().filter_map(|switch| Some((switch, remedy(scenario, switch)?)));
    for (switch, value) in offered.take(SWITCHES_MAX) {
        let mut values = scenario.values.clone();
        values.set(switch.key, value);
        if scenario.protocol.conflict(&values).is_some() {
            continue;
        }

        let fixed = bounded(variants::with_values(run, values));
        let has_violation = fixed.verdicts.iter().any(|it| matches!(it.verdict, Verdict::Violated { .. }));
        let has_faults = fixed.scenario.faults.len() == scenario.faults.len() && untriggered(&fixed).next().is_none();
        if has_faults && !has_violation && run.is_passed_by(&fixed) {
            return Some((switch, Box::new(fixed)));
        }
    }
    None
}

/// The value that turns a deliberate mistake off, or a program's fix on.
fn remedy(scenario: &Scenario, parameter: &Parameter) -> Option<Value> {
    let ParameterKind::Choice(choices) = &parameter.kind else { return None };
    let Some(Value::Choice(chosen)) = scenario.values.get(parameter.key) else { return None };

    if parameter.mistakes().any(|mistake| mistake.key == chosen) {
        return choices.iter().find(|choice| choice.breaks.is_none()).map(|correct| Value::Choice(correct.key));
    }
    if chosen == "off" && fix_description(parameter).is_some() {
        return parameter.parse("on").ok();
    }
    None
}

/// What a switch fixes, in its author's words. Any other switch may only turn the workload off.
pub fn fix_description(switch: &Parameter) -> Option<&str> {
    let comment = &*switch.help.en;
    let marked = FIX_PREFIXES.iter().find_map(|prefix| comment.strip_prefix(prefix));
    let words = match marked {
        Some(words) => words.trim(),
        None if switch.key == "fix" => comment.trim(),
        None => return None,
    };
    (!words.is_empty()).then_some(words)
}

/// A restart goes with its crash.
fn without_last_cause(run: &ShownRun) -> Option<Box<ShownRun>> {
    if run.failed().is_none() || run.scenario.schedule.is_some() {
        return None;
    }

    let faults = &run.scenario.faults;
    let mut suspects: Vec<usize> = (0..faults.len()).filter(|index| run.is_harmful(&faults[*index])).collect();
    faultline_sim::sorted::sort_by_key(&mut suspects, |index| run.trace.injected[*index].first().copied());

    for index in suspects.into_iter().rev().take(FAULTS_MAX) {
        let mut others = faults.clone();
        others.remove(index);

        let spared = run.with_faults(others);
        let triggered = (0..).zip(&spared.scenario.faults).filter(|(index, _)| spared.trace.applied(*index));
        let triggered: Vec<Fault> = triggered.map(|(_, fault)| fault.clone()).collect();
        let spared = if triggered.len() < spared.scenario.faults.len() { run.with_faults(triggered) } else { spared };
        if run.is_passed_by(&spared) {
            return Some(Box::new(spared));
        }
    }
    None
}
