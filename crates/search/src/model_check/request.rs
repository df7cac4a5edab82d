//! The state space that a request describes.

use super::{assumed_faults, faults, state_space};
use crate::budget::Budget;
use crate::request::wrong_property;
use crate::{Limits, Request};
use faultline_check::PropertyKind;
use faultline_check::search::Options;
use faultline_check::state_space::StateSpace;
use faultline_link::parsing::{InputSlice, Read};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_text::Text;

/// What the untimed model checker searches.
pub struct Model {
    pub scenario: Scenario,
    pub state_space: StateSpace,
    pub budget: Budget,
    pub options: Options,
}

impl Request {
    /// The untimed model of this request. Check a user's timer rule with [`super::timer_conflict`] first.
    pub fn model(&self, catalogue: Catalogue) -> Read<Model> {
        Model::of(self, false, catalogue)
    }
}

impl Model {
    /// With `is_symmetric`, the assumed faults are only those that symmetry reduction allows.
    pub fn of(request: &Request, is_symmetric: bool, catalogue: Catalogue) -> Read<Model> {
        let scenario = request.scenario(catalogue)?;
        let mut properties = Vec::new();
        for id in &request.properties {
            properties.push(scenario.property(id).map_err(|why| wrong_property(id, &why, scenario.properties()))?);
        }
        if request.properties.is_empty() {
            properties.extend(scenario.properties().filter(|property| property.kind == PropertyKind::Always));
        }

        let (budget, allowed) = match request.chosen_faults(&scenario)? {
            Some(budget) => {
                let written = InputSlice::of(request.faults.as_deref().unwrap_or_default());
                let fix = Text::new("Remove this fault kind", "请去掉这类故障");
                let allowed = faults(&budget).map_err(|why| written.bad(why, fix))?;
                (budget, allowed)
            }
            None => assumed_faults(&scenario, is_symmetric),
        };

        let Limits { states_max, depth_max, memory_bytes_max, .. } = request.limits;
        let states_max = states_max.min(Options::STATES_MAX);
        let options = Options { states_max, depth_max, memory_bytes_max, ..Options::default() };
        let state_space = state_space(&scenario, properties, request.timers, allowed);
        Ok(Model { scenario, state_space, budget, options })
    }
}
