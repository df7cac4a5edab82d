//! The verdicts of untimed model checking.

use crate::budget::Budget;
use crate::counterexample::Found;
use crate::fault_injection::Counterexample;
use crate::verdicts::{Row, Verdicts};
use faultline_check::PropertyKind;
use faultline_check::search::{End, Finding, Outcome, Report};
use faultline_check::state_space::TimerRule;
use faultline_scenario::Scenario;
use faultline_text::{Text, counted, grouped, say};

fn limit(scenario: &Scenario) -> Option<Text> {
    scenario.protocol.source()?.limit(&scenario.values)
}

/// A node that has reached a limit of the interpreter does nothing more. Only what happened before that says anything.
pub fn discard_results_of_limits<S>(scenario: &Scenario, report: &mut Report<S>) {
    let is_witness =
        |finding: &Finding<S>| finding.kind != PropertyKind::Eventually && finding.outcome.path().is_some();
    for finding in report.findings.iter_mut().filter(|finding| !is_witness(finding) && limit(scenario).is_some()) {
        finding.outcome = Outcome::Undecided;
        finding.why = None;
    }
}

/// `found` has the counterexample of each finding, if it replays.
pub fn verdicts<S>(
    scenario: &Scenario,
    budget: &Budget,
    rule: TimerRule,
    report: &Report<S>,
    found: &[Option<Found>],
) -> Verdicts {
    let states = counted(report.distinct, "state");
    let number = grouped(report.distinct);
    let has_violation = report.findings.iter().any(|finding| matches!(finding.outcome, Outcome::Violated { .. }));

    let row = |(finding, found): (&Finding<S>, &Option<Found>)| {
        let property = scenario.property(finding.id).ok()?;
        Some(match (&finding.outcome, limit(scenario)) {
            (Outcome::Violated { .. }, _) => Row::violated(property, found.as_ref().map(Counterexample::of)),
            (Outcome::Seen(_), _) => Row::reachable(scenario, property, true, true),
            (Outcome::NotSeen, _) => Row::reachable(scenario, property, false, true),
            (Outcome::Holds, _) => {
                let detail =
                    say!("no violation with these options: all {states}", "这些选项下未发现反例：共 {number} 个状态");
                Row::no_violation(property, detail, true)
            }
            (Outcome::Undecided, Some(limit)) => Row::not_checked(property, &limit),
            (Outcome::Undecided, None) if has_violation && report.end == End::Cancelled => {
                Row::not_checked(property, &Row::STOPPED)
            }
            (Outcome::Undecided, None) if property.kind == PropertyKind::Always => Row::no_violation(
                property,
                say!("no violation in the first {states}", "前 {number} 个状态中未发现反例"),
                false,
            ),
            (Outcome::Undecided, None) => Row::not_checked(
                property,
                &Text::new(
                    "it needs all states, and the search stopped at a limit",
                    "需要搜索全部状态，但搜索已达上限",
                ),
            ),
        })
    };

    let mut verdicts = Verdicts::of(scenario, report.findings.iter().zip(found).filter_map(row).collect());
    verdicts.left_out.extend(left_out(budget, rule));
    verdicts
}

/// The faults and the races that the untimed model does not have with these options.
pub fn left_out(budget: &Budget, rule: TimerRule) -> Vec<Text> {
    let faults = if budget.in_all() == 0 { Text::new("faults of any kind", "任何故障") } else { budget.left_out() };
    let races = (rule == TimerRule::WhenIdle).then_some(Text::new(
        "races with a sleep or a timeout, because “patient” timers fire only when nothing else can happen",
        "与 sleep 或超时的竞争，因为“patient”定时器只在没有其他事件时触发",
    ));
    [faults].into_iter().chain(races).collect()
}
