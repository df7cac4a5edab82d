//! What the page, a chapter and the command line ask of the default search.

use crate::budget::Budget;
use crate::checker::Limits;
use crate::fault_injection::breakable;
use crate::teaching;
use faultline_check::{Property, PropertyKind};
use faultline_link::parsing::{InputSlice, Read};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_sim::fault::Fault;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::time::{Instant, Span, TIME_MAX_MICROS};
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// The default budget, in simulation steps.
pub const STEPS_DEFAULT: u64 = 2_000_000;
/// *Search longer* multiplies the budget by this.
pub(super) const LONGER_FACTOR: u64 = 8;
/// The model checker's budget, for each step of the timed runs' budget.
const WORK_PER_STEP: u64 = 3;
const MEMORY_BYTES_DEFAULT: u64 = 512 * 1024 * 1024;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The scenario. Its faults stay, and the search adds others. Its playhead is ignored.
    pub link: String,
    /// Faults are injected only after this instant.
    pub from: Option<Instant>,
    /// Property IDs, the headline first. If there are none, all properties are checked.
    pub properties: Vec<String>,
    /// The only faults to inject, instead of every kind.
    pub only: Option<Outage>,
    /// Whether several faults may be added to a run, or only one.
    pub pairs: bool,
    pub steps_max: u64,
    /// Whether the search goes on for the other properties once the headline property is violated.
    pub keeps_going: bool,
}

/// Faults of one kind that last at most this long.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outage {
    pub kind: OutageKind,
    pub longest: Span,
}

/// A kind of fault that has a duration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum OutageKind {
    Pause,
    Delay,
    Partition,
    /// A crash with its restart.
    Downtime,
    /// Every kind of fault is injected, and none lasts longer.
    Any,
}

impl Outage {
    /// The kind and the duration of a fault that has them.
    pub fn of(fault: &Fault) -> Option<Outage> {
        let (kind, longest) = match fault {
            Fault::Pause { lasting, .. } => (OutageKind::Pause, *lasting),
            Fault::Delay { by, .. } => (OutageKind::Delay, *by),
            Fault::Partition { lasting, .. } => {
                (OutageKind::Partition, lasting.unwrap_or(Span::micros(TIME_MAX_MICROS)))
            }
            _ => return None,
        };
        Some(Outage { kind, longest })
    }

    pub(crate) fn ends(self) -> bool {
        self.longest.as_micros() < TIME_MAX_MICROS
    }
}

impl OutageKind {
    pub(super) fn fault_kind(self) -> Option<FaultKind> {
        match self {
            OutageKind::Pause => Some(FaultKind::Pause),
            OutageKind::Delay => Some(FaultKind::Delay),
            OutageKind::Partition => Some(FaultKind::Partition),
            OutageKind::Downtime => Some(FaultKind::Crash),
            OutageKind::Any => None,
        }
    }
}

/// How the command line and sweeps adjust the default search.
#[derive(Clone)]
pub struct Options {
    /// The only faults to inject. Crashed nodes may restart, and must if it names restarts.
    pub faults: Option<Budget>,
    /// Whether faults beyond the assumptions are injected too.
    pub looks_beyond: bool,
    /// Whether reachability properties are checked even if the request names others.
    pub checks_reachability: bool,
    pub checker: Limits,
}

impl Options {
    pub fn of(request: &Request) -> Options {
        let work_max = request.steps_max.saturating_mul(WORK_PER_STEP);
        let checker = Limits { work_max, states_max: u32::MAX.into(), memory_bytes_max: MEMORY_BYTES_DEFAULT };
        Options { faults: None, looks_beyond: request.only.is_none(), checks_reachability: false, checker }
    }
}

impl Request {
    /// The whole run, all properties, every kind of fault.
    pub fn of(link: &Link) -> Request {
        Request {
            link: link.to_string(),
            from: None,
            properties: Vec::new(),
            only: None,
            pairs: true,
            steps_max: STEPS_DEFAULT,
            keeps_going: false,
        }
    }

    /// The same with a larger budget.
    #[must_use]
    pub fn longer(self) -> Request {
        Request { steps_max: self.steps_max.saturating_mul(LONGER_FACTOR), ..self }
    }

    /// The safety and liveness properties to check, the headline first. There is at least one.
    pub(crate) fn checked(&self, scenario: &Scenario, catalogue: Catalogue) -> Read<Vec<&'static Property>> {
        if !self.properties.is_empty() {
            return self.properties.iter().map(|id| breakable(scenario, id)).collect();
        }

        let mut properties: Vec<_> = scenario.properties().filter(|it| it.kind != PropertyKind::Sometimes).collect();
        let headline = teaching::headline(scenario, &properties, catalogue).ok_or_else(|| {
            let what = Text::new(
                "this protocol has no property that a single run can violate",
                "该协议的性质都无法通过单次运行找到反例",
            );
            InputSlice::of(scenario.protocol.id()).bad(what, Text::new("Use model checking instead", "请改用模型检查"))
        })?;

        properties[..=headline].rotate_right(1);
        Ok(properties)
    }
}
