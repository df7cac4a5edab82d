//! The comparison of times that decides a user's counterexample, with the values that the program saw.

use super::{Source, code};
use crate::run::Run;
use faultline_program::{Location, ProgramNode, TimeCheck};
use faultline_protocol::card::literal;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::fault::Fault;
use faultline_sim::node::Node;
use faultline_sim::recorder::Recorder;
use faultline_sim::sorted::SortedSet;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{EventIndex, Step, StepKind};
use faultline_text::{Text, say};
use std::cmp::Ordering;
use std::sync::Arc;

/// A longer operand is hard to read without its source.
const OPERAND_CHARS_MAX: usize = 40;

#[derive(Default)]
struct Checks {
    events: EventIndex,
    found: Vec<(EventIndex, TimeCheck)>,
}

impl Recorder for Checks {
    fn step(&mut self, step: Step, nodes: &[Arc<dyn Node>]) {
        if matches!(step.kind, StepKind::Start | StepKind::Deliver(_) | StepKind::Fire(_))
            && let Some(report) = ProgramNode::of(&*nodes[step.node.index()]).and_then(|node| node.report.as_ref())
        {
            self.found.extend(report.time_checks.iter().map(|check| (self.events, *check)));
        }
        self.events += EventIndex::from(step.kind.is_event());
    }
}

/// Up to the violation: the first that has an outcome which it never has in the `calm` run. Otherwise it is the latest,
/// or with correct clocks the latest whose outcome is new.
pub(super) fn deciding(source: Source, calm: &Run) -> Option<(EventIndex, Text)> {
    let program = source.run.scenario.own_source().filter(|program| program.text().contains("now()"))?;
    let violation = source.violation()?;
    let outcome = |check: &TimeCheck| (check.at.line, check.at.column, check.is_true);
    let usual: SortedSet<_> = checks(calm, calm.len()).iter().map(|(_, check)| outcome(check)).collect();
    let own = checks(source.run, violation + 1);

    let mut seen = SortedSet::new();
    let turns: Vec<_> = own.iter().filter(|(_, check)| seen.insert(outcome(check))).collect();
    let unusual = turns.iter().copied().find(|(_, check)| !usual.contains(&outcome(check)) && !calm.ending.is_limit());
    let is_skewed =
        source.run.scenario.faults.iter().any(|it| matches!(it, Fault::ClockJump { .. } | Fault::ClockRate { .. }));
    let (event, check) = unusual.or(own.last().filter(|_| is_skewed)).or(turns.last().copied())?;

    let node = source.name(source.node_of(*event)?);
    let finding = code::without_self(&finding(program.text(), check)?, &node);
    Some((*event, say!("{node} found that {finding}.", "{node:#}判断{finding:#}。")))
}

/// A trace has no values, so this takes another run.
fn checks(run: &Run, events_max: EventIndex) -> Vec<(EventIndex, TimeCheck)> {
    let scenario = &run.scenario;
    let limits = Limits { events_max, ..Limits::default() };
    let mut driver =
        Driver::new(&run.topology, scenario.seed, &scenario.faults, Instant::START + scenario.until, limits)
            .following(scenario.schedule.clone(), &run.topology);

    let mut checks = Checks::default();
    while driver.advance(&mut checks).is_none() {}
    checks.found.retain(|(event, _)| *event < events_max);
    checks.found
}

/// "now() - heard (46 s) exceeded TIMEOUT (30 s)".
fn finding(program: &str, TimeCheck { at, operands, .. }: &TimeCheck) -> Option<Text> {
    let Location { line, column, length } = *at;
    let line = code::statement(program, line)?;
    let (operator, _) = line.char_indices().nth(usize::from(column).checked_sub(1)?)?;
    let sides = code::operands(&line[..operator], line.get(operator + usize::from(length)..)?)?;
    if sides.iter().any(|side| side.chars().count() > OPERAND_CHARS_MAX) {
        return None;
    }

    let [left, right] = sides.map(literal);
    let [one, other] = operands.map(|micros| {
        let sign = if micros < 0 { "-" } else { "" };
        format!("{sign}{}", Span::micros(micros.unsigned_abs()).short())
    });
    let relation = match operands[0].cmp(&operands[1]) {
        Ordering::Less if one == other => Text::new("was just below", "略小于"),
        Ordering::Greater if one == other => Text::new("was just past", "略大于"),
        Ordering::Less => Text::new("was below", "小于"),
        Ordering::Equal => Text::new("had reached", "等于"),
        Ordering::Greater => Text::new("exceeded", "大于"),
    };
    Some(say!("{left} ({one}) {relation} {right} ({other})", "{left}（{one}）{} {right}（{other}）", relation.zh))
}
