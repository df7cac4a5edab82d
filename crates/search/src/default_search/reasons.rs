//! Why a counterexample is beyond the assumptions: every assumption that its run breaks, and none that it need not break.
//!
//! A new kind of assumption is a [`Breach`]. If a run can also be made to keep it, that is one more arm in [`repairs`].

use super::candidate::recovery;
use super::execution::Setup;
use super::findings::trial;
use super::planner::Scope;
use crate::Outage;
use crate::counterexample::Found;
use crate::downtime::{Downtime, downtimes};
use crate::threshold::duration;
use faultline_check::PropertyKind;
use faultline_scenario::assumptions::Breach;
use faultline_scenario::run::Run;
use faultline_scenario::window::plain;
use faultline_scenario::words::{Words, span};
use faultline_sim::choice::USUAL_LATENESS;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::time::{Instant, Span, TICK, TIME_MAX_MICROS};
use faultline_text::{Text, counted, say};

/// A repaired run goes on for this many times the longest wait, so that it can repeat a state.
const SETTLING_FACTOR: u64 = 8;

/// A counterexample beyond the assumptions.
pub(super) struct Excluded {
    pub found: Found,
    /// There is at least one.
    pub breaches: Vec<Breach>,
    /// How long its faults must last, if they are too long.
    pub threshold: Option<Text>,
}

impl Excluded {
    pub fn has_only_more_faults(&self) -> bool {
        matches!(self.breaches[..], [Breach::TooManyFaults(_)])
    }

    pub fn is_permanent(&self) -> bool {
        self.breaches.iter().any(|breach| breach.is_permanent())
    }

    /// All that it needs, as in "with 2 faults and if db never restarts".
    pub fn condition(&self, setup: &Setup) -> Text {
        let conditions: Vec<Text> = self.breaches.iter().map(|breach| self.need(setup, *breach)).collect();
        let zh = conditions.iter().map(|it| it.zh.trim_start()).collect::<Vec<_>>();
        let zh = zh.join("，并且");
        let en = Text::list(conditions);
        say!("{en}", "如果{zh}")
    }

    /// It has the run's own number or length, because one just above the assumed limit may be harmless.
    fn need(&self, setup: &Setup, breach: Breach) -> Text {
        let faults = &self.found.added;
        let culprits = faults.iter().filter(|fault| setup.space.is_culprit(fault, breach));
        let longest = culprits.clone().filter_map(duration).max_by_key(|(length, _)| *length);
        let are_late_tasks = culprits.clone().all(|fault| fault.lateness().is_some());
        let latest_task = culprits.max_by_key(|fault| fault.lateness()).filter(|_| are_late_tasks);

        // A late task counts as a pause, but its run shows none.
        if let (Breach::Pauses(_), Some(late)) = (breach, latest_task) {
            let late = Words::new(setup.scenario.protocol, &setup.topology).fault(late);
            return say!("if {late}", "{late:#}");
        }

        match (breach, longest) {
            (Breach::TooManyFaults(_), _) => amount(setup, faults),
            (Breach::LongPause(_) | Breach::LongDelay(_), Some((length, noun))) => {
                let length = span(length);
                say!("if a {noun} lasts {length}", "{noun:#}长达 {length}")
            }
            (Breach::LongDowntime(_), _) => {
                let length = span(longest_downtime(&self.found));
                say!(
                    "if a node stays down too long (for example {length}; less may be enough)",
                    "节点宕机过久（例如 {length}，更短也可能触发）"
                )
            }
            _ => breach.condition(&setup.scenario, &setup.topology),
        }
    }
}

/// What follows a safety violation does not matter, and for liveness a node that stays down is a reason of its own.
fn longest_downtime(found: &Found) -> Span {
    let is_liveness = found.property.kind == PropertyKind::Eventually;
    let length = |Downtime { begins, ends, .. }| match ends {
        Some(ends) if is_liveness => ends.since(begins),
        None if is_liveness => Span::ZERO,
        _ => ends.unwrap_or(found.instant).min(found.instant).max(begins).since(begins),
    };
    downtimes(&Run::of(found.scenario.clone()).trace).into_iter().map(length).max().unwrap_or(Span::ZERO)
}

/// A program's actions are named apart if there are so many that they count as faults.
fn amount(setup: &Setup, added: &[Fault]) -> Text {
    let space = &setup.space;
    let actions = if setup.is_program() { space.actions_in(added) } else { 0 };
    let count = space.count(added) - actions.saturating_sub(space.free_actions);

    let faults = counted(count.into(), "fault");
    let actions_en = counted(actions.into(), "action");
    let has_late_task = added.iter().any(|fault| fault.lateness().is_some() && !fault.is_free_choice());
    match count {
        1 if has_late_task && actions <= space.free_actions => {
            let usual = USUAL_LATENESS.short();
            say!(
                "with {faults} (a background task that starts over {usual} late)",
                "发生 1 个故障（后台任务推迟 {usual} 以上才启动）"
            )
        }
        _ if actions <= space.free_actions => say!("with {faults}", "发生 {count} 个故障"),
        0 => say!("with {actions_en}", "发生 {actions} 个动作"),
        _ => say!("with {faults} and {actions_en}", "发生 {count} 个故障和 {actions} 个动作"),
    }
}

/// The same violation without the breaches that it does not need. Shrinking adds some: it drops restarts, and makes
/// partitions permanent.
pub(super) fn repaired(setup: &Setup, scope: Scope, mut found: Found) -> Found {
    if found.property.kind != PropertyKind::Eventually && setup.space.assumptions.delay_max.is_some() {
        found = healed_afterwards(setup, scope, found);
    }

    // A fault that is made to end may then be too long, so the lengths come second.
    for is_permanent in [true, false] {
        for breach in setup.breaches_of(&found).into_iter().filter(|it| it.is_permanent() == is_permanent) {
            let repair = repairs(setup, scope, &found, breach).into_iter().find_map(|(faults, ends)| {
                let until = ends.max(found.instant) + scope.longest.times(SETTLING_FACTOR);
                let trial = trial(setup, scope, until.min(Instant::from_micros(TIME_MAX_MICROS / 2)), false);
                let other = trial.violates(&faults, found.property).then(|| trial.shown(faults, found.property))??;
                (!setup.breaches_of(&other).contains(&breach)).then_some(other)
            });
            found = repair.unwrap_or(found);
        }
    }
    found
}

/// A safety violation needs a partition only until it has happened, so its reason can name a length.
fn healed_afterwards(setup: &Setup, scope: Scope, found: Found) -> Found {
    let mut faults = found.added.clone();
    for fault in &mut faults {
        if let Fault::Partition { at, lasting: lasting @ None, .. } = fault {
            *lasting = Some(plain(found.instant.max(*at).since(*at) + TICK));
        }
    }
    if faults == found.added {
        return found;
    }
    trial(setup, scope, found.instant, false).shown(faults, found.property).unwrap_or(found)
}

/// Variants of a counterexample's faults that keep one more assumption, each with the instant by which they end.
fn repairs(setup: &Setup, scope: Scope, found: &Found, breach: Breach) -> Vec<(Vec<Fault>, Instant)> {
    let added = &found.added;
    if let Breach::LongDowntime(longest) = breach {
        return [longest, longest.min(Span::millis(1))].map(|wait| restarted_after(found, longest, wait)).into();
    }
    if !breach.is_permanent() {
        let shorter = setup.space.shortened(added, breach);
        return Vec::from_iter((shorter != *added).then_some((shorter, found.instant)));
    }

    // A recovery that comes at once meets other messages than one that comes after every timeout.
    let trace = Run::of(found.scenario.clone()).trace;
    let last = trace.injected.iter().flatten().max().map_or(Instant::START, |step| trace.steps[*step as usize].at);
    let mut variants = Vec::new();
    for wait in [Span::millis(1), scope.longest] {
        let ends = Instant::START + plain(last.since(Instant::START) + wait);
        let mut faults = added.clone();
        match breach {
            Breach::NeverRestarts(node) | Breach::NeverResumes(node) => {
                let is_restart = matches!(breach, Breach::NeverRestarts(_));
                let own = added.iter().filter(|fault| fault.node() == Some(node));
                let mut recoveries = own.filter_map(|fault| recovery(fault, InjectionPoint::At(ends)));
                faults.extend(recoveries.find(|it| matches!(it, Fault::Restart { .. }) == is_restart));
            }
            _ => {
                for fault in faults.iter_mut().filter(|it| Outage::of(it).is_some_and(|outage| !outage.ends())) {
                    if let Fault::Partition { at, lasting, .. } = fault {
                        *lasting = Some(plain(ends.since(*at)));
                    }
                }
            }
        }
        variants.push((faults, ends));
    }
    variants
}

/// With each node that is down for longer than `longest` restarted after `wait`.
fn restarted_after(found: &Found, longest: Span, wait: Span) -> (Vec<Fault>, Instant) {
    let mut faults = found.added.clone();
    let mut last = found.instant;
    for Downtime { node, begins, ends } in downtimes(&Run::of(found.scenario.clone()).trace) {
        if ends.is_none_or(|ends| ends > begins + longest) {
            let restart = |at| Fault::Restart { node, injection_point: InjectionPoint::At(at) };
            faults.retain(|fault| ends.is_none_or(|ends| *fault != restart(ends)));
            faults.push(restart(begins + wait));
            last = last.max(begins + wait);
        }
    }
    (faults, last)
}
