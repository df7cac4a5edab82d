//! The `if` statements that decide a user's counterexample: those that go a way in which they never go without its faults.
//! A comparison sends nothing and changes no field, so nothing else would show it.

use super::Source;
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
/// Each operator, and what it says in words if it is true and if it is false. One that contains another comes first.
const COMPARISONS: [[&str; 3]; 10] = [
    [" not in ", "is not in", "is in"],
    [" in ", "is in", "is not in"],
    [" is not ", "is not", "is"],
    [" is ", "is", "is not"],
    [" == ", "equals", "differs from"],
    [" != ", "differs from", "equals"],
    [" < ", "is less than", "is not less than"],
    [" > ", "is greater than", "is not greater than"],
    [" <= ", "is at most", "exceeds"],
    [" >= ", "has reached", "has not reached"],
];

#[derive(Debug)]
pub(super) struct Branch {
    pub event: EventIndex,
    line: u16,
    /// What is true, given the way that it went.
    finding: Text,
    is_taken: bool,
}

impl Branch {
    pub fn sentence(&self, source: Source) -> Text {
        let node = source.names(&[source.run.trace.event(self.event).node]);
        let finding = &self.finding;
        say!("{node} finds that {finding}.", "{node:#}判断{finding:#}。")
    }

    /// The effects of any other branch have their own tags.
    fn is_invisible(&self) -> bool {
        !self.is_taken || self.finding.en.contains("now()") || self.finding.en.ends_with(" is None")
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
        if is_new
            && branch.is_invisible()
            && unusual.len() < BRANCHES_MAX
            && unusual.iter().all(|other| other.event != branch.event)
        {
            unusual.push(branch);
        }
    }
    if unusual.is_empty() {
        unusual.extend(of_scene(&lines, &run.scene(violation)).pop().filter(Branch::is_invisible));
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
        Some(Branch { event: scene.event, line, finding: finding(code, is_taken)?, is_taken })
    };
    marks.ran.iter().copied().filter(|line| !is_open(*line)).filter_map(branch).collect()
}

/// What an `if` has found out about a field or the time, if that is a single plain comparison.
fn finding(code: &str, is_taken: bool) -> Option<Text> {
    let test = code.strip_prefix("if ").or(code.strip_prefix("elif "))?.strip_suffix(':')?;

    // Every operand of a true `and` is true, and of a false `or` false. Nothing is known about those of the other.
    let (known, unknown) = if is_taken { (" and ", " or ") } else { (" or ", " and ") };
    if [unknown, " if ", " for ", "#", "not (", "\"", "'"].iter().any(|word| test.contains(word)) {
        return None;
    }

    let reads_state = |operand: &&str| operand.contains("self.") || operand.contains("now()");
    let operand = test.rsplit(known).find(reads_state).filter(|it| it.chars().count() <= CONDITION_CHARS_MAX)?;
    let [operator, if_true, if_false] = COMPARISONS.iter().find(|[operator, ..]| operand.contains(operator))?;
    let (left, right) = operand.split_once(operator)?;

    let is_plain = |side: &str| {
        let is_balanced = side.matches(['(', '[', '{']).count() == side.matches([')', ']', '}']).count();
        is_balanced && !side.starts_with("not ") && COMPARISONS.iter().all(|[other, ..]| !side.contains(other))
    };
    (is_plain(left) && is_plain(right)).then(|| match is_taken {
        true => say!("{left} {if_true} {right}", "{operand} 成立"),
        false => say!("{left} {if_false} {right}", "{operand} 不成立"),
    })
}

#[cfg(test)]
mod tests {
    use super::finding;

    #[test]
    fn a_finding_follows_from_the_way_that_the_branch_went() {
        for (code, is_taken, expected) in [
            ("if key in self.seen:", false, Some("key is not in self.seen")),
            ("if self.stamp is None or stamp > self.stamp:", false, Some("stamp is not greater than self.stamp")),
            ("if self.stamp is None or stamp > self.stamp:", true, None),
            ("if ready and now() >= self.due:", true, Some("now() has reached self.due")),
            ("if ready and now() >= self.due:", false, None),
            ("if 0 < self.count < 3:", false, None),
            ("if not self.count > 3:", true, None),
            ("if check(self.count > 3):", true, None),
        ] {
            assert_eq!(finding(code, is_taken).map(|it| it.en).as_deref(), expected, "{code}");
        }
    }
}
