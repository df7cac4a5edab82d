//! What a sweep varies: a parameter of the protocol, or the longest duration of a fault.

use crate::{Outage, OutageKind};
use faultline_link::parsing::{InputSlice, Read, listed};
use faultline_protocol::{Parameter, Value};
use faultline_scenario::{Scenario, settings};
use faultline_sim::time::Span;
use faultline_text::{Text, say};
use serde::{Deserialize, Serialize};

pub const VALUES_MAX: usize = 12;

/// As the user writes it: `lease` and `10s,30s,60s`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Axis {
    pub key: String,
    pub values: String,
}

#[derive(Clone, Copy)]
pub enum Dimension {
    Parameter(&'static Parameter),
    Outage(OutageKind),
}

/// One value on an axis.
#[derive(Clone, Copy)]
pub(super) enum Point {
    Parameter(&'static str, Value),
    Outage(Outage),
}

impl Dimension {
    /// Everything that can be varied in a scenario.
    pub fn all(scenario: &Scenario) -> impl Iterator<Item = Dimension> + Clone + use<> {
        let outages =
            [OutageKind::Any, OutageKind::Pause, OutageKind::Delay, OutageKind::Partition, OutageKind::Downtime]
                .map(Dimension::Outage);
        scenario.protocol.parameters().iter().map(Dimension::Parameter).chain(outages)
    }

    pub fn key(self) -> &'static str {
        match self {
            Dimension::Parameter(parameter) => parameter.key,
            Dimension::Outage(OutageKind::Any) => "outage",
            Dimension::Outage(OutageKind::Pause) => "pause",
            Dimension::Outage(OutageKind::Delay) => "delay",
            Dimension::Outage(OutageKind::Partition) => "partition",
            Dimension::Outage(OutageKind::Downtime) => "downtime",
        }
    }

    pub fn name(self) -> Text {
        match self {
            Dimension::Parameter(parameter) => parameter.name.clone(),
            Dimension::Outage(OutageKind::Any) => {
                Text::new("Longest pause, delay or partition", "最长停顿、延迟或网络分区")
            }
            Dimension::Outage(OutageKind::Pause) => Text::new("Longest pause", "最长停顿"),
            Dimension::Outage(OutageKind::Delay) => Text::new("Longest message delay", "最长消息延迟"),
            Dimension::Outage(OutageKind::Partition) => Text::new("Longest partition", "最长网络分区"),
            Dimension::Outage(OutageKind::Downtime) => Text::new("Longest downtime", "最长宕机时间"),
        }
    }

    /// Whether it restricts the search to one fault of one kind.
    pub(super) fn is_single_fault(self) -> bool {
        matches!(self, Dimension::Outage(kind) if kind != OutageKind::Any)
    }

    /// Whether the two cannot be the axes of one sweep.
    pub(super) fn excludes(self, other: Dimension) -> bool {
        self.key() == other.key() || matches!((self, other), (Dimension::Outage(_), Dimension::Outage(_)))
    }

    fn point(self, scenario: &Scenario, slice: InputSlice) -> Read<Point> {
        match self {
            Dimension::Parameter(parameter) => match settings::parse(scenario, parameter, slice.text()) {
                Ok(value) => Ok(Point::Parameter(parameter.key, value)),
                Err(bad) => Err(slice.bad(bad, Text::new("Change this value", "请修改这个值"))),
            },
            Dimension::Outage(kind) => Ok(Point::Outage(Outage { kind, longest: slice.time::<Span>()? })),
        }
    }
}

impl Point {
    pub fn label(self) -> String {
        match self {
            Point::Parameter(_, value) => value.to_string(),
            Point::Outage(outage) => outage.longest.to_string(),
        }
    }
}

impl Axis {
    pub fn dimension(&self, scenario: &Scenario) -> Read<Dimension> {
        Dimension::all(scenario).find(|dimension| dimension.key() == self.key).ok_or_else(|| {
            let known = listed(Dimension::all(scenario).map(Dimension::key));
            let what = Text::new("unknown parameter", "参数不存在");
            InputSlice::of(&self.key).bad(what, say!("Expected one of: {known}", "可选值：{}", known.zh))
        })
    }

    pub(super) fn read(&self, scenario: &Scenario) -> Read<(Dimension, Vec<Point>)> {
        let dimension = self.dimension(scenario)?;
        let values = self.values.split([',', '，', '、']).map(str::trim).filter(|value| !value.is_empty());
        if !(1..=VALUES_MAX).contains(&values.clone().count()) {
            let what = say!("an axis has 1 to {VALUES_MAX} values", "每个维度需要 1 到 {VALUES_MAX} 个值");
            return Err(InputSlice::of(&self.key).bad(what, Text::new("Separate them with commas", "请用逗号分隔")));
        }

        let points = values.map(|value| dimension.point(scenario, InputSlice::of(&value.replace(' ', ""))));
        Ok((dimension, points.collect::<Read<_>>()?))
    }
}
