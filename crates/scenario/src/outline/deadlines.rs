//! A handler's comparisons with `now()`. In a conditional expression or a comprehension, the lines that it runs do not
//! show the outcome, so [`branches`](super::branches) has nothing to say about them.

use super::operands::Operands;
use super::order::{Item, Part};
use super::{Source, branches, code};
use faultline_sim::fault::Fault;
use faultline_sim::time::Instant;
use faultline_sim::trace::EventIndex;
use faultline_text::{Text, say};

/// Says that a deadline in a field has passed. Any other comparison is quoted, but only on the red row.
pub(super) fn note(source: Source, part: &Part, is_culprit: bool) -> Option<Text> {
    let violation = source.violation()?;
    let handlers = part.items.iter().filter_map(|item| match *item {
        Item::End(message, end) if source.applies(message, end) => Some(end),
        Item::Local(event) if is_culprit => Some(event),
        _ => None,
    });
    handlers.filter(|event| *event <= violation).find_map(|event| of_handler(source, event, is_culprit))
}

fn of_handler(source: Source, event: EventIndex, is_culprit: bool) -> Option<Text> {
    let lines = branches::lines(source.run);
    // A scene takes a replay.
    lines.iter().find_map(|code| comparison(code))?;
    let scene = source.run.scene(event);
    let ran = &branches::marks(&scene)?.ran;

    ran.iter().find_map(|&line| {
        let [left, operator, right] = comparison(code::line(&lines, line)?)?;
        let operands = Operands { source, lines: &lines, event, line, ran };
        if let ("now()", field) | (field, "now()") = (left, right)
            && operands.field(field).is_some()
        {
            return passed(&operands, field);
        }

        let [left, right] = is_culprit.then(|| [left, right].map(|side| operands.described(side)))?;
        let node = source.name(source.node_of(event)?);
        let test = code::without_self(&say!("{left}{operator}{right}", "{}{operator}{}", left.zh, right.zh), &node);
        Some(say!("{node} has a time check here: {test}.", "{node:#}在这里有时间判断：{}。", test.zh))
    })
}

fn passed(operands: &Operands, field: &str) -> Option<Text> {
    let source = operands.source;
    let skews = |fault: &Fault| matches!(fault, Fault::ClockJump { .. } | Fault::ClockRate { .. });
    if source.run.scenario.schedule.is_some() || source.run.scenario.faults.iter().any(skews) {
        return None;
    }

    // Zero stands for a deadline that was never set.
    let deadline = Instant::START + code::time(&operands.field(field)?.en)?;
    let now = Some(source.at(operands.event)).filter(|now| Instant::START < deadline && deadline < *now)?;

    let ago = now.since(deadline).short();
    let node = source.name(source.node_of(operands.event)?);
    let field = field.strip_prefix("self.")?;
    Some(say!("The time in {node}.{field} passed {ago} ago.", "{node}.{field} 已在 {ago} 前到期。"))
}

/// The sides and the operator of an inequality with `now()`, in the condition after a line's `if`.
fn comparison(code: &str) -> Option<[&str; 3]> {
    let code = code.split('#').next()?.trim_end();
    let test = code::condition(code).or_else(|| Some(code::enclosed(code.split_once(" if ")?.1)))?;

    let mut operand = *code::split(test, " else ").first()?;
    for separator in [" or ", " and "] {
        operand = code::split(operand, separator).into_iter().find(|it| it.contains("now()"))?;
    }

    [" < ", " <= ", " > ", " >= "].into_iter().find_map(|operator| {
        let [left, right] = code::split(operand, operator)[..] else { return None };
        Some([left, operator, right])
    })
}
