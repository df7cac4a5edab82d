//! Scenarios, their links and their runs.
//!
//! A [`Scenario`] is the complete input of a run: a protocol, its parameters, a seed, faults and a horizon. A
//! [`link::Link`] is a scenario and its display options as text (`docs/reference/links.md`). [`run::Run::of`] simulates
//! a scenario, feeds every step to the property monitors, and keeps periodic snapshots, from which [`run::Run::scene`]
//! recomputes the state at any event. Start reading at [`Scenario`], and then at [`run`] and [`link`].
//!
//! The crate depends on no protocol family: callers pass in a [`catalogue::Catalogue`].
//!
//! | Module | Job |
//! | --- | --- |
//! | [`notation`], [`program`] | faults as text, and the scenarios of users' programs |
//! | [`assumptions`], [`window`] | which faults lie beyond the assumptions, and how long a run must last |
//! | [`narration`], [`words`] | a sentence for each event, and descriptions of faults and messages |
//! | [`side_by_side`], [`next`] | the same faults under another protocol, and the events that can happen next |
//!
//! `faultline-figure` decides what to show of a run, and `faultline-picture` draws it.

pub mod assumed;
pub mod assumptions;
pub mod catalogue;
pub mod durations;
pub mod event_name;
#[cfg(test)]
pub(crate) mod fixture;
pub mod key_event;
pub mod link;
pub mod monitors;
pub mod narration;
pub mod next;
pub mod node_map;
pub mod notation;
pub mod program;
pub mod replay;
pub mod run;
pub mod settings;
pub mod side_by_side;
pub mod sql;
pub mod transcript;
pub mod untriggered;
pub mod window;
pub mod wire;
pub mod words;

use catalogue::Listed;
use faultline_check::Property;
use faultline_protocol::{Protocol, Value, Values};
use faultline_sim::fault::Fault;
use faultline_sim::schedule::Schedule;
use faultline_sim::time::Span;
use faultline_text::Text;
use faultline_text::say;
use node_map::NodeMap;
use std::fmt;
use std::sync::Arc;

/// The complete input of a run. Equal scenarios give identical runs.
#[derive(Clone)]
pub struct Scenario {
    pub protocol: &'static dyn Protocol,
    /// The version of the protocol's model: the current one, unless an old link gives another.
    pub version: u16,
    pub values: Values,
    pub seed: u64,
    pub faults: Vec<Fault>,
    /// The run's horizon.
    pub until: Span,
    /// A fixed interleaving, which replaces ordering by time.
    pub schedule: Option<Schedule>,
    /// The headline property. It survives edits and does not affect the run.
    pub about: Option<About>,
    /// The user's changes to the protocol's assumptions. They affect searches, but not the run.
    pub assumed: Vec<assumed::Assumed>,
    /// The catalogue scenario that this one was edited from, which tells what a fix has changed. It does not affect the run.
    pub origin: Option<Listed>,
    /// The user's edits of its figure, as a link encodes them. They follow it through every change, and no run reads them.
    pub figure_edits: Option<Arc<str>>,
}

/// The headline property of a catalogue scenario or a link.
#[derive(Clone, Debug)]
pub struct About {
    /// The property whose verdict answers the scenario's question.
    pub property: &'static str,
    /// The faults that the question assumes; `None` if it applies under any faults.
    pub faults: Option<Vec<Fault>>,
}

impl About {
    /// Keeps this property as the headline, even if another one is violated.
    pub fn only(property: &'static str) -> About {
        About { property, faults: None }
    }
}

/// The default seed.
pub(crate) const SEED_DEFAULT: u64 = 1;

/// The default run length. It exceeds the products' default timeouts, which are at most a minute.
pub(crate) const UNTIL_DEFAULT: Span = Span::seconds(120);

impl Scenario {
    /// The protocol with default parameters and no faults.
    pub fn of(protocol: &'static dyn Protocol) -> Scenario {
        Scenario {
            protocol,
            version: protocol.version(),
            values: Values::defaults(protocol.parameters()),
            seed: SEED_DEFAULT,
            faults: Vec::new(),
            until: UNTIL_DEFAULT,
            schedule: None,
            about: None,
            assumed: Vec::new(),
            origin: None,
            figure_edits: None,
        }
    }

    /// The source of a program that a user wrote, which its link must carry.
    pub fn own_source(&self) -> Option<&'static dyn faultline_protocol::Source> {
        (self.protocol.id() == program::ID).then(|| self.protocol.source()).flatten()
    }

    /// Whether both are of one protocol or of one program, so that a name means the same in their runs.
    pub fn shares_names_with(&self, other: &Scenario) -> bool {
        let source = |scenario: &Scenario| scenario.own_source().map(|source| source.text());
        self.protocol.id() == other.protocol.id() && source(self) == source(other)
    }

    /// Whether both have the same run and the same assumptions. `==` ignores assumptions, which affect only searches.
    pub fn eq_with_assumptions(&self, other: &Scenario) -> bool {
        self == other && self.assumed == other.assumed
    }

    /// Sets a parameter. Faults and scheduled actions follow their nodes by name, and are removed with them; new nodes join
    /// a side of each partition.
    pub fn set(&mut self, key: &'static str, value: Value) {
        let from = self.protocol.topology(&self.values);
        self.values.set(key, value);
        let map = NodeMap { protocol: self.protocol, from: &from, to: &self.protocol.topology(&self.values) };
        let assumed = self.about.as_mut().and_then(|about| about.faults.as_mut());
        for faults in [&mut self.faults].into_iter().chain(assumed) {
            *faults = faults.iter().filter_map(|fault| map.fault(fault)).collect();
        }
        if let Some(schedule) = &mut self.schedule {
            schedule.actions = schedule.actions.iter().filter_map(|action| map.action(action)).collect();
        }
    }

    /// The properties that are checked with these parameters, in the protocol's order.
    pub fn properties(&self) -> impl Iterator<Item = &'static Property> + Clone {
        let all = self.protocol.properties().iter();
        all.filter(|property| self.protocol.is_checked(&self.values, property))
    }

    /// The checked property with this ID. The error is a predicate that follows the ID in a sentence.
    pub fn property(&self, id: &str) -> Result<&'static Property, Text> {
        let protocol = self.protocol.id();
        match self.protocol.properties().iter().find(|property| property.id == id) {
            None => Err(say!("is not a property of {protocol}", "不是 {protocol} 的性质")),
            Some(property) if self.protocol.is_checked(&self.values, property) => Ok(property),
            Some(_) => Err(say!(
                "is not checked, because {protocol} does not guarantee it with these parameters",
                "不在检查范围内，因为 {protocol} 在这组参数下不保证该性质"
            )),
        }
    }
}

/// Protocols are compared by ID, and programs by source.
impl PartialEq for Scenario {
    fn eq(&self, other: &Scenario) -> bool {
        self.shares_names_with(other)
            && self.version == other.version
            && self.values == other.values
            && self.seed == other.seed
            && self.faults == other.faults
            && self.until == other.until
            && self.schedule == other.schedule
    }
}

impl Eq for Scenario {}

impl fmt::Debug for Scenario {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("Scenario")
            .field("protocol", &self.protocol.id())
            .field("version", &self.version)
            .field("values", &self.values)
            .field("seed", &self.seed)
            .field("faults", &self.faults)
            .field("until", &self.until)
            .field("schedule", &self.schedule)
            .finish()
    }
}
