//! A scenario's settings in words.

use crate::Scenario;
use crate::words::span;
use faultline_protocol::parameter::{BadValue, SandboxRange};
use faultline_protocol::{Parameter, ParameterKind, Protocol, Value};
use faultline_sim::time::{Span, TIME_MAX_MICROS};
use faultline_text::{Text, say};

/// The parameter that a link's key or an option names.
pub fn parameter(protocol: &dyn Protocol, written: &str) -> Option<&'static Parameter> {
    let parameters = protocol.parameters();
    let key = faultline_link::migration::key(written, parameters.iter().map(|parameter| parameter.key))?;
    parameters.iter().find(|parameter| parameter.key == key)
}

/// The settings that differ from their defaults and can affect the run, as a sentence. An answer is true only with them.
pub fn non_default(scenario: &Scenario) -> Option<Text> {
    let Scenario { protocol, values, .. } = scenario;
    let mut all: Option<Text> = None;
    for parameter in protocol.parameters().iter().filter(|parameter| protocol.applies(values, parameter.key)) {
        let Some(value) = values.get(parameter.key).filter(|value| *value != parameter.default()) else { continue };
        let name = &parameter.name;
        let value = if let Value::Time(time) = value {
            let time = span(time);
            say!("{time}", "{time}")
        } else {
            parameter.named(value)
        };
        all = Some(match all {
            None => say!("Non-default settings: {name} = {value}", "非默认参数：{name:#} = {value:#}"),
            Some(all) => say!("{all}; {name} = {value}", "{all:#}；{name:#} = {value:#}"),
        });
    }
    all.map(|all| say!("{all}.", "{all:#}。"))
}

/// Parses a parameter's value. If it is too large for the simulator rather than for the product, the error says so.
pub fn parse(scenario: &Scenario, parameter: &Parameter, text: &str) -> Result<Value, Text> {
    parameter.parse(text).map_err(|BadValue(bad)| {
        let rule = sandbox_range(scenario, parameter).map_or(bad, SandboxRange::rule);
        match why_limited(scenario.protocol, parameter, text) {
            Some(why) => say!("{rule}. {why}", "{rule:#}。{why:#}"),
            None => rule,
        }
    })
}

/// A parameter's kind, with the range that it has in this scenario.
pub fn kind_in(scenario: &Scenario, parameter: &Parameter) -> ParameterKind {
    let ends = sandbox_range(scenario, parameter).map(|range| (*range.values.start(), *range.values.end()));
    match (parameter.kind, ends) {
        (ParameterKind::Number { default, .. }, Some((Value::Number(minimum), Value::Number(maximum)))) => {
            ParameterKind::Number { minimum, maximum, default }
        }
        (ParameterKind::Time { default, .. }, Some((Value::Time(minimum), Value::Time(maximum)))) => {
            ParameterKind::Time { minimum, maximum, default }
        }
        (kind, _) => kind,
    }
}

fn sandbox_range(scenario: &Scenario, parameter: &Parameter) -> Option<&'static SandboxRange> {
    scenario.protocol.sandbox_ranges().iter().find(|range| scenario.values.is_sandbox() && range.key == parameter.key)
}

/// Why a value above the parameter's range is refused, as a sentence without a full stop.
pub fn why_limited(protocol: &dyn Protocol, parameter: &Parameter, text: &str) -> Option<Text> {
    match parameter.kind {
        ParameterKind::Number { maximum, .. } if text.parse::<u64>().is_ok_and(|number| number > maximum.into()) => {
            if protocol.id() == crate::program::ID {
                let line = &parameter.source;
                return Some(say!("To allow more, widen the range on {line}", "如需更大的值，请修改{line:#}的 range"));
            }
            (!protocol.natural_limits().contains(&parameter.key)).then_some(Text::new(
                "The limit is Faultline's, not the product's: larger values make runs too slow or too large to draw",
                "这是 Faultline 的上限，不是产品的上限：取值再大，运行会太慢，或者图上画不下",
            ))
        }
        ParameterKind::Time { maximum, .. } if text.parse::<Span>().is_ok_and(|time| time > maximum) => {
            let days = TIME_MAX_MICROS / Span::days(1).as_micros();
            Some(say!(
                "The limit is Faultline's, not the product's: a run covers about {days} days at most",
                "这是 Faultline 的上限，不是产品的上限：一次运行最多模拟约 {days} 天"
            ))
        }
        _ => None,
    }
}
