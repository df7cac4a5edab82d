//! The `if` statements that decide a user's counterexample: those that go a way in which they never go without its faults.
//! A comparison sends nothing and changes no field, so nothing else would show it.

use crate::Scenario;
use crate::run::{Run, Scene};
use faultline_sim::driver::Limits;
use faultline_sim::fault::Fault;
use faultline_sim::show::Panel;
use faultline_sim::trace::{EventIndex, StepKind};
use faultline_text::{Text, say};

/// How many events are read of each run. A scene evaluates every property.
const EVENTS_MAX: EventIndex = 200;
const BRANCHES_MAX: usize = 2;
/// A longer condition is hard to read without its source.
const CONDITION_CHARS_MAX: usize = 70;
const COMPARISONS: [&str; 8] = [" < ", " <= ", " > ", " >= ", " == ", " != ", " in ", " is "];

#[derive(Debug)]
pub(super) struct Branch {
    pub event: EventIndex,
    line: u16,
    condition: String,
    is_taken: bool,
}

impl Branch {
    pub fn sentence(&self, run: &Run) -> Text {
        let node = run.topology.display_name(run.trace.event(self.event).node);
        let condition = &self.condition;
        match self.is_taken {
            true => say!("{node} checks {condition}: true.", "{node:#}判断 {condition}：成立。"),
            false => say!("{node} checks {condition}: false.", "{node:#}判断 {condition}：不成立。"),
        }
    }

    fn repeats(&self, other: &Branch) -> bool {
        (self.line, self.is_taken) == (other.line, other.is_taken)
    }
}

/// Up to the handler that causes the `violation`. If all go their usual way, it is that handler's check, which let it happen.
pub(super) fn deciding(run: &Run, violation: EventIndex) -> Vec<Branch> {
    let scenario = &run.scenario;
    let Some(source) = scenario.own_source() else { return Vec::new() };
    let lines: Vec<&str> = source.text().lines().map(str::trim).collect();
    let read = |run: &Run, count: EventIndex| -> Vec<Branch> {
        // An fsync has the lines of the handler before it.
        let is_handler = |scene: &Scene| !matches!(run.trace.event(scene.event).kind, StepKind::Durable(_));
        run.scenes()
            .take(count.min(EVENTS_MAX) as usize)
            .filter(is_handler)
            .flat_map(|scene| of_scene(&lines, &scene))
            .collect()
    };

    let is_action =
        |fault: &&Fault| matches!(fault, Fault::Intervention { key, .. } if scenario.protocol.requests().contains(key));
    let calm = Scenario {
        faults: scenario.faults.iter().filter(is_action).cloned().collect(),
        schedule: None,
        ..scenario.clone()
    };
    let usual = read(&Run::within(calm, Limits { events_max: EVENTS_MAX, ..Limits::default() }), EVENTS_MAX);

    let mut unusual: Vec<Branch> = Vec::new();
    for branch in read(run, violation + 1).into_iter().rev() {
        let is_new = !usual.iter().chain(&unusual).any(|other| other.repeats(&branch));
        if is_new && unusual.len() < BRANCHES_MAX && unusual.iter().all(|other| other.event != branch.event) {
            unusual.push(branch);
        }
    }
    if unusual.is_empty() {
        unusual.extend(of_scene(&lines, &run.scene(violation)).pop());
    }
    unusual
}

/// The branches that an event's handler takes or skips.
fn of_scene(lines: &[&str], scene: &Scene) -> Vec<Branch> {
    let marks = scene.panels.iter().find_map(|it| if let Panel::Program(marks) = it { Some(marks) } else { None });
    let Some(marks) = marks else { return Vec::new() };

    // A condition that waits for a response, or has raised an error, has no outcome.
    let is_open = |line: u16| marks.waiting.iter().any(|it| it.1 == line) || marks.failed.iter().any(|it| it.0 == line);
    let branch = |line: u16| {
        let (code, below) = lines.get(usize::from(line).checked_sub(1)?..)?.split_first()?;
        let body = usize::from(line) + 1 + below.iter().position(|code| !code.is_empty() && !code.starts_with('#'))?;
        let is_taken = marks.ran.iter().any(|own| usize::from(*own) == body);
        Some(Branch { event: scene.event, line, condition: condition(code)?, is_taken })
    };
    marks.ran.iter().copied().filter(|line| !is_open(*line)).filter_map(branch).collect()
}

/// The condition of an `if`, provided that it compares a field or the time, which the picture shows too.
fn condition(code: &str) -> Option<String> {
    let test = code.strip_prefix("if ").or(code.strip_prefix("elif "))?.strip_suffix(':')?;
    let reads_state = test.contains("self.") || test.contains("now()");
    let compares = COMPARISONS.iter().any(|operator| test.contains(operator));
    (reads_state && compares && !test.contains('#') && test.chars().count() <= CONDITION_CHARS_MAX)
        .then(|| test.to_owned())
}
