//! The catalogue of protocols and their scenarios. It is always passed in, so that a test can use its own protocol with
//! links, the CLI and the player.

use super::notation::Notation;
use super::{About, Scenario};
use faultline_check::Verdict;
use faultline_link::parsing::nearest;
use faultline_protocol::scenario::{SANDBOX_SUFFIX, Sandbox};
use faultline_protocol::{Expected, Family, Protocol, ScenarioSpec};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::time::Span;

/// The IDs of the default scenario, which is a failure, and of its fix.
pub(crate) const FRONT_SCENARIOS: [&str; 2] = ["redis-lock-pause", "redis-lock-pause-fenced"];

/// A list of protocols: `faultline::protocols::CATALOGUE`, or a test's own.
#[derive(Clone, Copy)]
pub struct Catalogue(pub &'static [&'static dyn Protocol]);

/// A scenario of the catalogue with its protocol.
#[derive(Clone, Copy)]
pub struct Listed {
    pub protocol: &'static dyn Protocol,
    /// The scenario spec from the catalogue.
    pub scenario_spec: &'static ScenarioSpec,
}

impl Catalogue {
    pub fn protocols(self) -> impl Iterator<Item = &'static dyn Protocol> {
        self.0.iter().copied()
    }

    pub fn protocol(self, id: &str) -> Option<&'static dyn Protocol> {
        self.protocols().find(|protocol| protocol.id() == id)
    }

    /// Every scenario, protocol by protocol.
    pub fn scenarios(self) -> impl Iterator<Item = Listed> {
        self.protocols().flat_map(scenarios_of)
    }

    pub fn sandboxes(self) -> impl Iterator<Item = Listed> {
        self.protocols().flat_map(sandboxes_of)
    }

    /// One protocol's scenarios. Unlike filtering [`Catalogue::entries`], this loads no other protocol's chunk.
    pub fn scenarios_in(self, protocol: &dyn Protocol) -> impl Iterator<Item = Listed> + use<> {
        self.protocol(protocol.id()).into_iter().flat_map(scenarios_of)
    }

    /// The scenario or sandbox with this ID. Protocols whose ID is a prefix of it are searched first, so that the page need not
    /// load every protocol's chunk to open one scenario.
    pub fn find(self, id: &str) -> Option<Listed> {
        if id.ends_with(SANDBOX_SUFFIX) {
            let named = self.protocols().filter(|protocol| id.starts_with(protocol.id()));
            return named.flat_map(sandboxes_of).find(|listed| listed.scenario_spec.id == id);
        }

        let of = |named| {
            self.protocols().filter(move |protocol| id.starts_with(protocol.id()) == named).flat_map(scenarios_of)
        };
        of(true).chain(of(false)).find(|listed| listed.scenario_spec.id == id)
    }

    /// The default scenario, or the first scenario if this catalogue does not have it.
    pub fn opening(self) -> Option<Listed> {
        self.find(FRONT_SCENARIOS[0]).or_else(|| self.scenarios().next())
    }

    /// The families that have scenarios, in order, each with its scenarios.
    pub fn families(self) -> Vec<(Family, Vec<Listed>)> {
        let mut families: Vec<(Family, Vec<Listed>)> = Vec::new();
        for listed in self.scenarios() {
            let family = listed.protocol.family();
            match families.iter_mut().find(|(known, _)| *known == family) {
                Some((_, entries)) => entries.push(listed),
                None => families.push((family, vec![listed])),
            }
        }
        sort_by_key(&mut families, |(family, _)| *family);
        families
    }

    /// The scenario whose ID is closest to a misspelt one. A protocol ID selects that protocol's first scenario.
    pub fn nearest(self, id: &str) -> Option<Listed> {
        let ids = self.scenarios().chain(self.sandboxes()).map(|listed| listed.scenario_spec.id);
        let known = nearest(id, ids.chain(self.protocols().map(|protocol| protocol.id())))?;
        self.find(known).or_else(|| self.protocol(known).and_then(|protocol| scenarios_of(protocol).next()))
    }

    /// The scenario that an entry of this catalogue describes.
    pub fn scenario_of(self, spec: &'static ScenarioSpec) -> Option<Scenario> {
        self.find(spec.id).map(Listed::scenario)
    }
}

pub fn scenarios_of(protocol: &'static dyn Protocol) -> impl Iterator<Item = Listed> {
    protocol.scenarios().iter().map(move |scenario_spec| Listed { protocol, scenario_spec })
}

fn sandboxes_of(protocol: &'static dyn Protocol) -> impl Iterator<Item = Listed> {
    protocol.sandboxes().iter().map(move |sandbox| Listed { protocol, scenario_spec: &sandbox.spec })
}

impl Scenario {
    /// The sandbox that this scenario is played in.
    pub fn sandbox(&self) -> Option<&'static Sandbox> {
        if !self.values.is_sandbox() {
            return None;
        }

        let origin = self.origin?;
        self.protocol.sandboxes().iter().find(|sandbox| sandbox.spec.id == origin.scenario_spec.id)
    }

    /// The catalogue scenario that this one is, however the user arrived at it and however long it runs.
    pub fn listed(&self) -> Option<Listed> {
        let about = self.about.as_ref()?.property;
        self.origin.into_iter().chain(scenarios_of(self.protocol)).find(|listed| {
            listed.scenario_spec.about == about
                && listed.scenario_spec.faults.len() == self.faults.len()
                && Scenario { until: self.until, ..listed.scenario() } == *self
        })
    }
}

impl Listed {
    /// The scenario that the entry describes.
    ///
    /// # Panics
    /// If the entry is invalid. Entries are not user input, and a test parses all of them.
    pub fn scenario(self) -> Scenario {
        let Listed { protocol, scenario_spec } = self;
        let mut scenario = Scenario {
            seed: scenario_spec.seed,
            until: Span::micros(scenario_spec.until_micros),
            origin: Some(self),
            ..Scenario::of(protocol)
        };
        if scenario_spec.id.ends_with(SANDBOX_SUFFIX) {
            scenario.values = scenario.values.in_sandbox();
        }
        for (key, value) in scenario_spec.parameters {
            let parameter = protocol.parameters().iter().find(|parameter| parameter.key == *key);
            let parameter = parameter.unwrap_or_else(|| panic!("{}: no parameter {key}", scenario_spec.id));
            let value = parameter.parse(value).unwrap_or_else(|error| panic!("{}: {}", scenario_spec.id, error.0));
            scenario.values.set(parameter.key, value);
        }
        let topology = protocol.topology(&scenario.values);
        let notation = Notation::new(protocol, &topology);
        scenario.faults = scenario_spec
            .faults
            .iter()
            .map(|fault| {
                notation.fault(fault).unwrap_or_else(|error| panic!("{}: {}", scenario_spec.id, error.sentence()))
            })
            .collect();
        scenario.about = Some(About { property: scenario_spec.about, faults: Some(scenario.faults.clone()) });
        scenario
    }

    /// The expected verdict of a property, if the entry lists one.
    pub fn expected(self, property: &str) -> Option<Expected> {
        self.scenario_spec.expected.iter().find(|expectation| expectation.property == property).map(|e| e.verdict)
    }

    /// Whether a verdict matches the expected one. Any verdict matches if the entry does not list the property.
    pub fn agrees(self, property: &str, verdict: &Verdict) -> bool {
        self.expected(property).is_none_or(|expected| expected.word() == verdict.word())
    }
}
