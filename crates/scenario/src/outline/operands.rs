//! The values that a condition compares. The trace has the state only between events, so a value is left out if the
//! handler may have changed it before the comparison.

use super::code::{self, Method};
use super::labels::joined;
use super::{Source, fields};
use faultline_protocol::card::literal;
use faultline_sim::payload::Tone;
use faultline_sim::trace::{EventIndex, StepKind};
use faultline_text::{Text, say};

const VALUE_CHARS_MAX: usize = 40;
const UNITS: [(&str, &str); 4] = [("ms", "ms"), ("seconds", "s"), ("minutes", "min"), ("hours", "h")];

/// A line that an event runs.
pub(super) struct Operands<'a> {
    pub source: Source<'a>,
    pub lines: &'a [&'a str],
    pub event: EventIndex,
    pub line: u16,
    /// All lines of the event, the latest last.
    pub ran: &'a [u16],
}

impl Operands<'_> {
    /// "token (1)", "len(self.log) (self.log: [1])".
    pub fn described(&self, operand: &str) -> Text {
        let named = |name: &str| self.value(name).map(|value| say!("{name}: {value}", "{name}：{}", value.zh));
        let values = self.value(operand).unwrap_or_else(|| joined(code::names(operand).filter_map(named), "; "));
        if values == Text::NONE {
            return literal(operand);
        }

        // The row's tag may show it filled.
        let values = if values.en == "empty" { Text::new("empty until then", "当时为空") } else { values };
        say!("{operand} ({values})", "{operand}（{}）", values.zh)
    }

    fn value(&self, name: &str) -> Option<Text> {
        let value = self.field(name).or_else(|| self.argument(name)).or_else(|| self.constant(name));
        value.filter(|value| value.en.chars().count() <= VALUE_CHARS_MAX)
    }

    fn field(&self, name: &str) -> Option<Text> {
        let source = self.source;
        let field = name.strip_prefix("self.")?;
        let earlier = self.ran.iter().take_while(|line| **line != self.line);
        let mut earlier = earlier.filter_map(|line| self.lines.get(usize::from(*line).checked_sub(1)?));
        if earlier.any(|code| code::may_change(code, name)) || self.is_syncing() {
            return None;
        }

        let node = source.run.trace.event(self.event).node;
        let value_at = |event| fields::value_at(source.run, node, field, event);
        let before = value_at(self.event.checked_sub(1)?)?;

        let settled = if source.writes(self.event) { source.synced(self.event) } else { Some(self.event) };
        (self.request().is_some() || value_at(settled?)? == before).then_some(before)
    }

    /// A card lags behind its node until the fsync of the latest write.
    fn is_syncing(&self) -> bool {
        let trace = &self.source.run.trace;
        let node = trace.event(self.event).node;
        let own = (0..self.event).rev().filter(|event| trace.event(*event).node == node);

        let mut since_crash = own.take_while(|event| !self.source.is_crash(*event));
        let write = since_crash.find(|event| self.source.writes(*event));
        write.is_some_and(|write| self.source.synced(write).is_none_or(|synced| synced > self.event))
    }

    fn argument(&self, name: &str) -> Option<Text> {
        let (method, label) = self.request()?;
        let (_, values) = code::call(&label.en)?;
        if values.len() != method.parameters.len() || method.above.iter().any(|code| code::may_change(code, name)) {
            return None;
        }

        let (_, value) = method.parameters.iter().zip(values).find(|(own, _)| **own == name)?;
        Some(literal(value.strip_prefix(&format!("{name}=")).unwrap_or(value)))
    }

    /// The method and the label of the request that the event delivers, if it gets to the line without a loop or a wait.
    fn request(&self) -> Option<(Method<'_>, Text)> {
        let StepKind::Deliver(message) = self.source.kind(self.event) else { return None };
        let method = Method::around(self.lines, self.line)?;
        let label = self.source.full_label(message);

        let is_request = self.source.message(message).payload.tone() == Tone::Request;
        let mut words = method.above.iter().filter(|code| !code.starts_with(['"', '#'])).flat_map(|it| code::names(it));
        let is_straight = !words.any(|word| ["for", "while", "wait_until"].contains(&word));
        (is_request && is_straight && code::call(&label.en)?.0 == method.name).then_some((method, label))
    }

    /// A number or a duration that is assigned once. A link may override a `param`, so that has no value here.
    fn constant(&self, name: &str) -> Option<Text> {
        let assignments = self.lines.iter().filter_map(|code| code.strip_prefix(name)?.strip_prefix(' '));
        let [assignment] = assignments.collect::<Vec<_>>()[..] else { return None };
        let value = assignment.strip_prefix("= ").filter(|_| name.starts_with(char::is_uppercase))?;

        let Some((function, arguments)) = code::call(value) else { return value.parse::<i64>().ok().map(literal) };
        let (_, unit) = UNITS.iter().find(|(own, _)| *own == function)?;
        let number: i64 = arguments.first()?.parse().ok()?;
        Some(literal(format!("{number} {unit}")))
    }
}
