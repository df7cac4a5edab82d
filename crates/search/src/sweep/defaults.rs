//! The axes and values of a sweep for which the user has chosen none.
//!
//! The default axes are the design's main timeouts and `outage`, with lengths on both sides of those timeouts. A
//! program's parameters for a database's engine and isolation level come first.

use super::axis::{Axis, Dimension};
use crate::{Outage, OutageKind};
use faultline_protocol::parameter::ParameterKind;
use faultline_protocol::{Parameter, Value};
use faultline_scenario::Scenario;
use faultline_scenario::durations::Durations;
use faultline_sim::time::{Span, TIME_MAX_MICROS};

const VALUES: usize = 4;

/// The protocol's key timeouts, or else its first ones. A single timeout is set against the duration of a fault.
pub fn default_axes(scenario: &Scenario) -> Vec<Axis> {
    let parameters = scenario.protocol.parameters();
    let declared = scenario.protocol.key_timeouts();
    let own = outages(scenario).next();
    let is_set = |parameter: &&Parameter| time(scenario, parameter).is_some_and(|time| time > Span::ZERO);
    let timeouts: Vec<&Parameter> = match declared {
        [] => parameters.iter().filter(is_set).take(if own.is_some() { 1 } else { 2 }).collect(),
        keys => keys.iter().filter_map(|key| parameters.iter().find(|parameter| parameter.key == *key)).collect(),
    };

    let outage = Dimension::Outage(OutageKind::Any);
    let dimensions: Vec<Dimension> = timeouts.into_iter().map(Dimension::Parameter).chain([outage]).take(2).collect();
    let axis = |(index, dimension): (usize, &Dimension)| Axis {
        key: dimension.key().to_owned(),
        values: default_values(scenario, *dimension, dimensions.get(1 - index).copied()),
    };
    dimensions.iter().enumerate().map(axis).collect()
}

/// The scenario's own value, and others around it. Times fall on both sides of the other axis's time, where verdicts change.
pub fn default_values(scenario: &Scenario, dimension: Dimension, other: Option<Dimension>) -> String {
    let current = |dimension| match dimension {
        Dimension::Parameter(parameter) => time(scenario, parameter),
        Dimension::Outage(kind) => {
            outages(scenario).find(|own| [own.kind, OutageKind::Any].contains(&kind)).map(|own| own.longest)
        }
    };

    let times = |minimum: Span, maximum: Span| {
        let own = current(dimension);
        let other = other.and_then(current);
        let pivot = other.or(own).map_or(0, Span::as_micros).max(1_000);
        let around = [pivot / 2, pivot * 2, pivot / 10, pivot * 10, pivot * 5, pivot / 5];
        // The other axis's time may be outside this one's range.
        let near = own.into_iter().flat_map(|own| [Span::micros(own.as_micros() / 2), own.times(2)]);
        let all = own.into_iter().chain(around.map(Span::micros)).chain(near).chain([minimum, maximum]);
        chosen(all.filter(|time| (minimum..=maximum).contains(time)).map(Value::Time))
    };

    let Dimension::Parameter(parameter) = dimension else {
        let is_timeout = |other| !matches!(other, Dimension::Parameter(Parameter { key: "latency", .. }));
        return match current(dimension).or(other.filter(|other| is_timeout(*other)).and_then(current)) {
            Some(_) => times(Span::micros(1), Span::micros(TIME_MAX_MICROS)),
            None => around_timeouts(scenario),
        };
    };

    match (parameter.kind, scenario.values.get(parameter.key)) {
        (ParameterKind::Time { minimum, maximum, .. }, _) => times(minimum, maximum),
        (ParameterKind::Number { minimum, maximum, .. }, Some(Value::Number(own))) => {
            let around = [own, own.saturating_add(1), own.saturating_sub(1), own.saturating_mul(2), own / 2];
            chosen(around.into_iter().filter(|number| (minimum..=maximum).contains(number)).map(Value::Number))
        }
        (ParameterKind::Choice(choices), Some(own)) => {
            chosen([own].into_iter().chain(choices.iter().map(|choice| Value::Choice(choice.key))))
        }
        _ => parameter.default().to_string(),
    }
}

/// Lengths of faults on both sides of the design's timeouts, which need not be parameters.
fn around_timeouts(scenario: &Scenario) -> String {
    let durations = Durations::of(scenario);
    let latency = scenario.protocol.topology(&scenario.values).base_latency;
    let timeouts = durations.iter().filter(|duration| *duration > latency.times(10));
    let shortest = timeouts.clone().next().unwrap_or(Span::seconds(1));
    let longest = durations.longest();
    let half = |span: Span| Span::micros(span.as_micros() / 2);
    let around = [half(shortest), longest.times(2), shortest.times(2), half(longest)].into_iter();
    let all = around.chain(timeouts.map(|timeout| timeout.times(2))).chain([longest.times(10)]);
    chosen(all.filter(|span| (1..=TIME_MAX_MICROS).contains(&span.as_micros())).map(Value::Time))
}

/// The scenario's own faults that end.
pub(super) fn outages(scenario: &Scenario) -> impl Iterator<Item = Outage> {
    scenario.faults.iter().filter_map(Outage::of).filter(|own| own.ends())
}

fn time(scenario: &Scenario, parameter: &Parameter) -> Option<Span> {
    if let Value::Time(time) = scenario.values.get(parameter.key)? { Some(time) } else { None }
}

/// The first few distinct values, in ascending order.
fn chosen(values: impl Iterator<Item = Value>) -> String {
    let mut distinct: Vec<Value> = Vec::new();
    for value in values {
        if distinct.len() < VALUES
            && let Err(index) = distinct.binary_search(&value)
        {
            distinct.insert(index, value);
        }
    }
    distinct.iter().map(Value::to_string).collect::<Vec<_>>().join(",")
}
