//! What the page, a chapter and the command line ask of any search.

use crate::budget::Budget;
use crate::{searchable, teaching};
use faultline_check::state_space::TimerRule;
use faultline_check::{Property, PropertyKind};
use faultline_link::parsing::{InputSlice, ParseError, Read, listed};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_sim::fault::Fault;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::time::{Instant, Span, TIME_MAX_MICROS};
use faultline_text::{Text, say};
use serde::{Deserialize, Serialize};

/// The default budget, in simulation steps.
pub const STEPS_DEFAULT: u64 = 2_000_000;
/// *Search longer* multiplies the budget by this.
pub(crate) const LONGER_FACTOR: u64 = 8;

/// The error for a fault search on an untimed interleaving.
pub const BY_ORDER: Text = Text::new(
    "a fault search needs a timed run, but this run is an untimed interleaving",
    "故障搜索需要带时间信息的运行，而本次运行只有事件顺序，没有时间信息",
);

/// What to search. Every engine takes the same request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The scenario. Its playhead is ignored. A search in time keeps its faults and adds others; the others ignore them.
    pub link: String,
    /// Faults are injected only after this instant.
    pub from: Option<Instant>,
    /// Property IDs, the headline first. If there are none, the default search checks all properties, and the other
    /// engines check the safety properties.
    pub properties: Vec<String>,
    /// The only faults to inject, such as `crash:c=1,drop=2` or `none`. They count as inside the assumptions. By default,
    /// timed fault injection takes crashes and dropped messages, and the other engines take the assumed faults.
    pub faults: Option<String>,
    /// The most faults in one run. By default, the sum of the counts in `faults`, or 2 if a kind has none.
    pub at_most: Option<u8>,
    /// For the default search: the only faults to inject, with their longest duration.
    pub only: Option<Outage>,
    /// Whether several faults may be added to a run, or only one.
    pub pairs: bool,
    /// The budget of the default search and of random walks, in simulation steps.
    pub steps_max: u64,
    /// Whether the search goes on for the other properties once the headline property is violated.
    pub keeps_going: bool,
    /// Whether timed fault injection begins with random walks, where they apply.
    pub walks_first: bool,
    /// When a timer of the untimed model can fire.
    pub timers: TimerRule,
    pub limits: Limits,
}

/// Where an exhaustive search gives up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Limits {
    /// An estimate.
    pub memory_bytes_max: u64,
    /// Of timed fault injection, like the two limits on steps.
    pub runs_max: u64,
    pub steps_max: u64,
    /// The verdict on the design is known by then, and covering the other properties can take hours.
    pub steps_after_violation: u64,
    /// Of the untimed model, like the depth. Its initial states are at depth 1.
    pub states_max: u32,
    pub depth_max: u32,
}

impl Default for Limits {
    fn default() -> Limits {
        Limits {
            memory_bytes_max: 512 * 1024 * 1024,
            runs_max: 5_000_000,
            steps_max: u64::MAX,
            steps_after_violation: u64::MAX,
            states_max: 1_000_000,
            depth_max: u32::MAX,
        }
    }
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
    pub(crate) fn fault_kind(self) -> Option<FaultKind> {
        match self {
            OutageKind::Pause => Some(FaultKind::Pause),
            OutageKind::Delay => Some(FaultKind::Delay),
            OutageKind::Partition => Some(FaultKind::Partition),
            OutageKind::Downtime => Some(FaultKind::Crash),
            OutageKind::Any => None,
        }
    }
}

impl Request {
    /// The whole run, all properties, every kind of fault.
    pub fn of(link: &Link) -> Request {
        Request::of_text(link.to_string())
    }

    pub(crate) fn of_text(link: String) -> Request {
        Request {
            link,
            from: None,
            properties: Vec::new(),
            faults: None,
            at_most: None,
            only: None,
            pairs: true,
            steps_max: STEPS_DEFAULT,
            keeps_going: false,
            walks_first: false,
            timers: TimerRule::WhenIdle,
            limits: Limits::default(),
        }
    }

    /// The same with only these faults. An empty list allows none.
    #[must_use]
    pub fn with_faults(self, faults: &str) -> Request {
        let faults = if faults.is_empty() { Budget::NONE } else { faults };
        Request { faults: Some(faults.to_owned()), ..self }
    }

    /// The same with at most this many faults of these kinds in a run.
    #[must_use]
    pub fn with_kinds(self, kinds: impl IntoIterator<Item = FaultKind>, at_most: u8) -> Request {
        let keys: Vec<&str> = kinds.into_iter().map(FaultKind::key).collect();
        Request { at_most: Some(at_most), ..self.with_faults(&keys.join(",")) }
    }

    /// The same with a larger budget.
    #[must_use]
    pub fn longer(self) -> Request {
        Request { steps_max: self.steps_max.saturating_mul(LONGER_FACTOR), ..self }
    }

    pub(crate) fn scenario(&self, catalogue: Catalogue) -> Read<Scenario> {
        Ok(searchable(Link::read(&self.link, catalogue)?)?.scenario)
    }

    /// The same for a search in time. A fixed interleaving has no instants at which to inject faults.
    pub(crate) fn timed_scenario(&self, catalogue: Catalogue) -> Read<Scenario> {
        let scenario = self.scenario(catalogue)?;
        if scenario.schedule.is_some() {
            let fix = Text::new("Remove “order” from the link", "请从链接中去掉 order 参数");
            return Err(InputSlice::of("order").bad(BY_ORDER, fix));
        }
        Ok(scenario)
    }

    /// The faults that the request names, if it does.
    pub(crate) fn chosen_faults(&self, scenario: &Scenario) -> Read<Option<Budget>> {
        let Some(faults) = &self.faults else { return Ok(None) };
        let topology = scenario.protocol.topology(&scenario.values);
        Budget::read(faults, self.at_most, scenario.protocol, &topology).map(Some)
    }

    /// The properties that the request names, which must be ones that a run can violate, or else the safety properties.
    pub(crate) fn named_or_safety(&self, scenario: &Scenario) -> Read<Vec<&'static Property>> {
        if self.properties.is_empty() {
            return Ok(scenario.properties().filter(|property| property.kind == PropertyKind::Always).collect());
        }
        self.properties.iter().map(|id| breakable(scenario, id)).collect()
    }

    /// The safety and liveness properties that the default search checks, the headline first. There is at least one.
    pub(crate) fn checked(&self, scenario: &Scenario, catalogue: Catalogue) -> Read<Vec<&'static Property>> {
        if !self.properties.is_empty() {
            return self.named_or_safety(scenario);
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

/// The safety or liveness property with this ID.
fn breakable(scenario: &Scenario, id: &str) -> Read<&'static Property> {
    let is_breakable = |property: &&Property| property.kind != PropertyKind::Sometimes;
    let why = match scenario.property(id) {
        Ok(property) if is_breakable(&property) => return Ok(property),
        Ok(_) => Text::new("is not a safety or liveness property", "不是安全性或活性性质"),
        Err(why) => why,
    };
    Err(wrong_property(id, &why, scenario.properties().filter(is_breakable)))
}

pub(crate) fn wrong_property(id: &str, why: &Text, known: impl Iterator<Item = &'static Property>) -> Box<ParseError> {
    let known = listed(known.map(|property| property.id));
    InputSlice::of(id).bad(say!("this {why}", "{}", why.zh), say!("Expected one of: {known}", "可选值：{}", known.zh))
}
