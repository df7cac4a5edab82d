//! The serialisable model-checking request.

use super::{faults, state_space};
use crate::fault_injection::Budget;
use crate::searchable;
use faultline_check::PropertyKind;
use faultline_check::search::Options;
use faultline_check::state_space::{StateSpace, TimerRule};
use faultline_link::parsing::{InputSlice, Read, listed};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_text::Text;
use faultline_text::say;
use serde::{Deserialize, Serialize};

/// A model-checking request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckRequest {
    /// The scenario; its own faults are ignored.
    pub link: String,
    /// Property IDs; all safety properties if empty.
    pub properties: Vec<String>,
    /// In the syntax of [`Budget::read`]; no faults if empty.
    pub faults: String,
    /// The maximum number of faults per run; see [`Budget::read`] for the default.
    pub at_most: Option<u8>,
    /// Check a user's choice with [`super::timer_conflict`] first.
    pub timers: TimerRule,
    pub bounds: Bounds,
}

/// Resource limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bounds {
    /// Distinct states.
    pub states_max: u32,
    /// Levels; the initial states are level 1.
    pub depth_max: u32,
    pub memory_bytes_max: u64,
}

impl Default for Bounds {
    fn default() -> Bounds {
        Bounds { states_max: 1_000_000, depth_max: u32::MAX, memory_bytes_max: 512 * 1024 * 1024 }
    }
}

/// A parsed and validated request.
pub struct ValidatedRequest {
    pub scenario: Scenario,
    pub state_space: StateSpace,
    pub budget: Budget,
    pub options: Options,
}

impl CheckRequest {
    /// Checks all safety properties without faults, under [`TimerRule::Patient`].
    pub fn of(link: &Link) -> CheckRequest {
        CheckRequest {
            link: link.to_string(),
            properties: Vec::new(),
            faults: String::new(),
            at_most: None,
            timers: TimerRule::WhenIdle,
            bounds: Bounds::default(),
        }
    }

    pub fn validate(&self, catalogue: Catalogue) -> Read<ValidatedRequest> {
        let scenario = searchable(Link::read(&self.link, catalogue)?)?.scenario;
        let mut properties: Vec<_> = Vec::new();
        for id in &self.properties {
            properties.push(scenario.property(id).map_err(|why| {
                let known = listed(scenario.properties().map(|property| property.id));
                InputSlice::of(id)
                    .bad(say!("this {why}", "{}", why.zh), say!("Expected one of: {known}", "可选值：{}", known.zh))
            })?);
        }
        if self.properties.is_empty() {
            properties.extend(scenario.properties().filter(|property| property.kind == PropertyKind::Always));
        }

        let budget = if self.faults.is_empty() {
            Budget::new(Vec::new(), 0)
        } else {
            let topology = scenario.protocol.topology(&scenario.values);
            Budget::read(&self.faults, self.at_most, scenario.protocol, &topology)?
        };
        let allowed = faults(&budget).map_err(|why| {
            InputSlice::of(&self.faults).bad(why, Text::new("Remove this fault kind", "请去掉这类故障"))
        })?;

        let Bounds { states_max, depth_max, memory_bytes_max } = self.bounds;
        let options = Options {
            states_max: states_max.min(Options::STATES_MAX),
            depth_max,
            memory_bytes_max,
            ..Options::default()
        };

        Ok(ValidatedRequest {
            state_space: state_space(&scenario, properties, self.timers, allowed),
            scenario,
            budget,
            options,
        })
    }
}
