//! The `if` statements that decide a user's counterexample: those that go a way in which they never go without its faults.
//! A comparison sends nothing and changes no field, so nothing else would show it.

use super::Source;
use super::code::{self, Method};
use super::fields::Loss;
use super::operands::Operands;
use crate::run::{Run, Scene};
use faultline_protocol::card::literal;
use faultline_sim::show::{Panel, ProgramMarks};
use faultline_sim::trace::{EventIndex, NodeId, StepKind};
use faultline_text::{Text, say};

/// How many events are read of each run. A scene evaluates every property.
pub(super) const EVENTS_MAX: EventIndex = 200;
const BRANCHES_MAX: usize = 2;
/// A longer condition is hard to read without its source.
const CONDITION_CHARS_MAX: usize = 70;
const DOCSTRING_CHARS_MAX: usize = 120;
/// Each operator, and what it says in words if it is true and if it is false, before the row's effects. One that contains another comes first.
const COMPARISONS: [[&str; 3]; 10] = [
    [" not in ", "was not in", "was in"],
    [" in ", "was in", "was not in"],
    [" is not ", "was not", "was"],
    [" is ", "was", "was not"],
    [" == ", "equalled", "differed from"],
    [" != ", "differed from", "equalled"],
    [" < ", "was less than", "was not less than"],
    [" > ", "was greater than", "was not greater than"],
    [" <= ", "was at most", "exceeded"],
    [" >= ", "had reached", "had not reached"],
];

/// One comparison in a condition, with its outcome.
#[derive(Clone, Debug)]
struct Finding {
    sides: [String; 2],
    comparison: [&'static str; 3],
    is_true: bool,
}

#[derive(Clone, Debug)]
pub(super) struct Branch {
    pub event: EventIndex,
    node: NodeId,
    line: u16,
    finding: Finding,
    /// Whether it is taken, and ends its method at once.
    is_refusal: bool,
}

impl Finding {
    fn of(operand: &str, is_true: bool) -> Option<Finding> {
        let comparison_in = |code: &str| COMPARISONS.into_iter().find(|[it, ..]| code::split(code, it).len() > 1);
        let comparison = comparison_in(operand)?;
        let [left, right] = code::split(operand, comparison[0])[..] else { return None };

        let is_plain = |side: &str| !side.starts_with("not ") && comparison_in(side).is_none();
        (is_plain(left) && is_plain(right)).then(|| Finding {
            sides: [left, right].map(str::to_owned),
            comparison,
            is_true,
        })
    }

    fn words(&self, describe: &dyn Fn(&str) -> Text) -> Text {
        let [operator, if_true, if_false] = self.comparison;

        // Of "x is None" or "x equals 0", the value is said already.
        let is_evident = ["was", "equalled"].contains(if self.is_true { &if_true } else { &if_false });
        let [left, right] = self.sides.each_ref().map(|side| if is_evident { literal(side) } else { describe(side) });
        match self.is_true {
            _ if right.en == "None" && !is_evident => say!("{left} was already set", "{left:#}已有值"),
            true => say!("{left} {if_true} {right}", "{}{operator}{right:#}成立", left.zh),
            false => say!("{left} {if_false} {right}", "{}{operator}{right:#}不成立", left.zh),
        }
    }
}

impl Branch {
    /// With the other chosen comparisons of its condition.
    pub fn sentence(&self, source: Source) -> Text {
        let scene = source.run.scene(self.event);
        let ran = marks(&scene).map_or(&[][..], |marks| &marks.ran);
        let operands = Operands { source, lines: &lines(source.run), event: self.event, line: self.line, ran };

        let node = source.name(self.node);
        let own = source.diagnosis.branches.iter().filter(|other| other.event == self.event);
        let findings = own.map(|branch| branch.finding.words(&|side| operands.described(side)));
        let finding = code::without_self(&Text::list(findings), &node);
        say!("{node} found that {finding}.", "{node:#}判断{finding:#}。")
    }

    pub fn reads(&self, node: NodeId, field: &str) -> bool {
        let mut names = self.finding.sides.iter().flat_map(|side| code::names(side));
        self.node == node && names.any(|name| name.strip_prefix("self.") == Some(field))
    }

    /// Whether it reads a field after a crash has reset it.
    pub fn misses(&self, loss: &Loss) -> bool {
        loss.crash < self.event && self.reads(loss.node, &loss.field)
    }

    /// The effects of any other branch have their own tags.
    fn is_invisible(&self) -> bool {
        let words = self.finding.words(&|side| literal(side)).en;

        // A tag already names the state that a node is in.
        let names_state = self.finding.sides.iter().any(|side| side.starts_with(['"', '\'']));
        self.is_refusal || (!self.finding.is_true && !names_state) || words.ends_with(" was None")
    }

    /// Whether it finds that a field is not `None`. After a loss, that field has been restored.
    fn finds_value(&self) -> bool {
        let Finding { sides, comparison, is_true } = &self.finding;
        sides[1] == "None" && *is_true == [" is not ", " != "].contains(&comparison[0])
    }

    fn repeats(&self, other: &Branch) -> bool {
        (self.line, self.finding.is_true) == (other.line, other.finding.is_true)
    }
}

/// Up to the handler that causes the violation: the first check of a lost field, and those that never go their way in the
/// `calm` run. Without any, it is that handler's check, which let the violation happen.
pub(super) fn deciding(source: Source, calm: &Run, losses: &[Loss]) -> Vec<Branch> {
    let run = source.run;
    let Some(handler) = source.violation().map(|event| source.trigger_at_node(event)) else { return Vec::new() };
    let usual = of_run(calm, EVENTS_MAX);
    let all = of_run(run, handler + 1);

    let misled =
        losses.iter().filter_map(|loss| all.iter().find(|branch| branch.misses(loss))).filter(|it| !it.finds_value());
    let unusual = all.iter().rev().filter(|it| it.is_invisible() && !usual.iter().any(|other| other.repeats(it)));
    let mut chosen: Vec<Branch> = Vec::new();
    for branch in misled.take(1).chain(unusual) {
        if chosen.len() < BRANCHES_MAX && chosen.iter().all(|it| it.event != branch.event && it.line != branch.line) {
            // A refusal has its whole condition as the reason.
            let is_part = |other: &&Branch| match branch.is_refusal {
                true => (other.event, other.line) == (branch.event, branch.line),
                false => std::ptr::eq(*other, branch),
            };
            chosen.extend(all.iter().filter(is_part).cloned());
        }
    }

    if chosen.is_empty() {
        let is_telling = |it: &Branch| it.is_invisible() && it.finding.comparison[0] != " != ";
        chosen.extend(of_scene(run, &lines(run), &run.scene(handler)).pop().filter(is_telling));
    }
    chosen
}

/// The result that an `except` clause makes up at this event, which its caller cannot tell from a real one.
pub(super) fn fallback(run: &Run, event: EventIndex) -> Option<&str> {
    let lines = lines(run);
    let scene = run.scene(event);
    let ran = &marks(&scene)?.ran;
    let begins_clause =
        |line: &u16| code::line(&lines, line.saturating_sub(1)).is_some_and(|above| above.starts_with("except"));

    let mut clause = ran.iter().skip_while(|line| !begins_clause(line)).filter_map(|line| code::line(&lines, *line));
    let result = clause.find(|code| code::condition(code).is_none())?.strip_prefix("return ")?;
    if lines.iter().any(|code| code.starts_with("finally")) {
        return None;
    }

    // A number, such as an index, means nothing by itself.
    (!result.contains([' ', '(', '.']) && result.parse::<i64>().is_err()).then_some(result)
}

/// Quotes the docstring of the method that an event runs. It states an intent, which the run may well contradict.
pub(super) fn intent(run: &Run, event: EventIndex) -> Option<Text> {
    let lines = lines(run);
    let scene = run.scene(event);
    let mut methods = marks(&scene)?.ran.iter().filter_map(|line| Method::around(&lines, *line));
    let (name, docstring) = methods.find_map(|method| Some((method.name, method.docstring()?)))?;

    let docstring = docstring.trim_end_matches(['.', '。']);
    let fits = docstring.chars().count() <= DOCSTRING_CHARS_MAX;
    fits.then(|| say!("{name}() is documented as “{docstring}”.", "{name}() 的说明是“{docstring}”。"))
}

pub(super) fn lines(run: &Run) -> Vec<&str> {
    run.scenario.own_source().map_or(Vec::new(), |source| source.text().lines().map(str::trim).collect())
}

pub(super) fn marks(scene: &Scene) -> Option<&ProgramMarks> {
    scene.panels.iter().find_map(|it| if let Panel::Program(marks) = it { Some(marks) } else { None })
}

fn of_run(run: &Run, events: EventIndex) -> Vec<Branch> {
    let lines = lines(run);
    let scenes = run.scenes().take(events.min(EVENTS_MAX) as usize);

    // An fsync has the lines of the handler before it.
    let handlers = scenes.filter(|scene| !matches!(run.trace.event(scene.event).kind, StepKind::Durable(_)));
    handlers.flat_map(|scene| of_scene(run, &lines, &scene)).collect()
}

/// The branches that an event's handler takes or skips.
fn of_scene(run: &Run, lines: &[&str], scene: &Scene) -> Vec<Branch> {
    let Some(marks) = marks(scene) else { return Vec::new() };
    let event = scene.event;
    let node = run.trace.event(event).node;

    // A condition that waits for a response, or has raised an error, has no outcome.
    let is_open = |line: u16| marks.waiting.iter().any(|it| it.1 == line) || marks.failed.iter().any(|it| it.0 == line);
    let branches = |line: u16| {
        let (code, below) = lines.get(usize::from(line).checked_sub(1)?..)?.split_first()?;
        let body = usize::from(line) + 1 + below.iter().position(|code| !code.is_empty() && !code.starts_with('#'))?;
        let is_taken = marks.ran.iter().any(|own| usize::from(*own) == body);
        let is_refusal = is_taken && ["raise", "return"].iter().any(|word| lines[body - 1].starts_with(word));
        Some(findings(code, is_taken).into_iter().map(move |finding| Branch { event, node, line, finding, is_refusal }))
    };
    marks.ran.iter().copied().filter(|line| !is_open(*line)).filter_map(branches).flatten().collect()
}

/// What an `if` has found out about fields, by plain comparisons. Those of times are in [`deadlines`](super::deadlines).
fn findings(code: &str, is_taken: bool) -> Vec<Finding> {
    let Some(test) = code::condition(code) else { return Vec::new() };

    // Every operand of a true `and` is true, and of a false `or` false. Nothing is known about those of the other.
    let (known, unknown) = if is_taken { (" and ", " or ") } else { (" or ", " and ") };
    if code::split(test, unknown).len() > 1 || [" if ", " for ", "#", "\\"].iter().any(|word| test.contains(word)) {
        return Vec::new();
    }

    let reads_state = |operand: &&str| operand.contains("self.") && !operand.contains("now()");
    let operands = code::split(test, known).into_iter().filter(reads_state);
    operands.filter(|it| it.chars().count() <= CONDITION_CHARS_MAX).filter_map(|it| Finding::of(it, is_taken)).collect()
}

#[cfg(test)]
mod tests {
    use super::{findings, literal};

    #[test]
    fn a_finding_follows_from_the_way_that_the_branch_went() {
        for (code, is_taken, expected) in [
            ("if key in self.seen:", false, Some("key was not in self.seen")),
            ("if self.stamp is None or stamp > self.stamp:", false, Some("stamp was not greater than self.stamp")),
            ("if self.stamp is None or stamp > self.stamp:", true, None),
            ("if ready and count >= self.due:", true, Some("count had reached self.due")),
            ("if ready and count >= self.due:", false, None),
            ("if 0 < self.count < 3:", false, None),
            ("if not self.count > 3:", true, None),
            ("if check(self.count > 3):", true, None),
        ] {
            let words = findings(code, is_taken).pop().map(|it| it.words(&|side| literal(side)).en);
            assert_eq!(words.as_deref(), expected, "{code}");
        }
    }
}
