//! The canonical text form of a link.

use super::{FIGURE_EDITS, Link, Only, Picture, beside, faults_of};
use crate::catalogue::{Listed, scenarios_of};
use crate::notation::Notation;
use crate::program::CODE;
use crate::{About, SEED_DEFAULT, UNTIL_DEFAULT};
use faultline_link::{Theme, VERSION};
use faultline_protocol::Values;
use faultline_text::Language;
use std::fmt;

impl fmt::Display for Link {
    /// Omits the `#`, and any fault on a node that does not exist.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = self.parts();
        let path = self.listed().map_or(self.scenario.protocol.id(), |listed| listed.scenario_spec.id);
        write!(formatter, "{VERSION}/{path}")?;
        if !parts.is_empty() {
            write!(formatter, "?{}", parts.join("&"))?;
        }
        Ok(())
    }
}

impl Link {
    /// The catalogue scenario that the text is relative to, if it has the same protocol.
    fn listed(&self) -> Option<Listed> {
        // Only its ID says that a run is played in a sandbox.
        if self.scenario.values.is_sandbox() {
            return self.scenario.origin;
        }

        let protocol = self.scenario.protocol;
        self.scenario_spec.and_then(|spec| scenarios_of(protocol).find(|own| own.scenario_spec.id == spec.id))
    }

    /// The `key=value` pairs that differ from the catalogue scenario, or else from the protocol's defaults.
    fn parts(&self) -> Vec<String> {
        let mut parts = Vec::new();
        self.write_scenario(&mut parts);
        if let Some(About { property, faults: None }) = self.scenario.about
            && self.scenario.protocol.properties().iter().any(|known| known.id == property)
        {
            parts.push(format!("about={property}"));
        }
        if let Some(at) = self.at {
            parts.push(format!("t={at}"));
        }
        if let Some(range) = self.play {
            let [from, to] = [range.from, range.to].map(|end| end.map_or_else(String::new, |at| at.to_string()));
            parts.push(format!("play={from}-{to}"));
        }
        if !self.view.is_empty() {
            parts.push(format!("view={}", self.view.join(",")));
        }
        if !self.compare.is_empty() {
            let ids: Vec<&str> = self.compare.iter().map(|protocol| protocol.id()).collect();
            parts.push(format!("compare={}", ids.join(",")));
        }
        if let Some(scenario) = &self.beside {
            parts.push(format!("beside={}", beside::write(scenario, self.scenario_spec)));
        }
        match self.language {
            Some(Language::English) => parts.push("lang=en".to_owned()),
            Some(Language::SimplifiedChinese) => parts.push("lang=zh".to_owned()),
            None => {}
        }
        match self.theme {
            Some(Theme::Light) => parts.push("theme=light".to_owned()),
            Some(Theme::Dark) => parts.push("theme=dark".to_owned()),
            None => {}
        }
        if self.embed {
            parts.push(if self.is_puzzle { "embed=puzzle" } else { "embed=1" }.to_owned());
        }
        if self.readonly {
            parts.push("readonly=1".to_owned());
        }
        if self.repeats {
            parts.push("loop=1".to_owned());
        }
        match self.only {
            Some(Only::Messages) => parts.push("only=messages".to_owned()),
            Some(Only::Panel) => parts.push("only=panel".to_owned()),
            None => {}
        }
        let protocol = self.scenario.protocol;
        if let Some(picture) = self.picture.filter(|_| self.scenario.values.get(Picture::KEY).is_none()) {
            parts.push(format!("{}={}", Picture::KEY, picture.word()));
        }
        if self.digest.is_some() || self.scenario.version != protocol.version() || self.scenario.own_source().is_some()
        {
            parts.push(format!("model={}", self.scenario.version));
        }
        if let Some(digest) = self.digest {
            parts.push(format!("digest={digest:08x}"));
        }
        // Last, so that the rest stays readable.
        if let Some(encoded) = &self.scenario.figure_edits {
            let mut pieces = encoded.split(';');
            let packed = pieces.next().filter(|packed| !packed.is_empty() || encoded.is_empty());
            parts.extend(pieces.map(|list| format!("figure.{list}")));
            parts.extend(packed.map(|packed| format!("{FIGURE_EDITS}={packed}")));
        }
        parts.extend(self.scenario.own_source().map(|source| format!("{CODE}={}", source.encoded())));
        parts
    }

    fn write_scenario(&self, parts: &mut Vec<String>) {
        let scenario = &self.scenario;
        let base = self.listed().map(Listed::scenario);
        if scenario.seed != base.as_ref().map_or(SEED_DEFAULT, |base| base.seed) {
            parts.push(format!("seed={}", scenario.seed));
        }
        let parameters = scenario.protocol.parameters();
        let values = base.as_ref().map_or_else(|| Values::defaults(parameters), |base| base.values.clone());
        for parameter in parameters {
            match scenario.values.get(parameter.key) {
                Some(value) if Some(value) != values.get(parameter.key) => {
                    parts.push(format!("{}={value}", parameter.key));
                }
                _ => {}
            }
        }
        if scenario.until != base.as_ref().map_or(UNTIL_DEFAULT, |base| base.until) {
            parts.push(format!("until={}", scenario.until));
        }
        let topology = scenario.protocol.topology(&scenario.values);
        let notation = Notation::new(scenario.protocol, &topology);
        let base_faults = self.listed().map_or_else(Vec::new, |listed| faults_of(listed.scenario_spec, &notation));
        if scenario.faults != base_faults {
            if scenario.faults.is_empty() {
                parts.push("faults=none".to_owned());
            }
            let known = scenario.faults.iter().filter(|fault| notation.knows_nodes_of(fault));
            parts.extend(known.map(|fault| notation.write(fault)));
        }
        if let Some(schedule) = &scenario.schedule {
            parts.push(format!("order={}", notation.write_schedule(schedule)));
        }
        parts.extend(scenario.assumed.iter().map(|assumed| assumed.write(scenario, &topology)));
    }
}
