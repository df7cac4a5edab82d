//! Scenarios and sandboxes, from `scenarios.toml`.

use crate::leaked;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// A catalogue scenario. Parameters and faults are in link syntax.
#[derive(Serialize, Deserialize)]
pub struct ScenarioSpec {
    /// Kebab case, and unique in the catalogue.
    pub id: &'static str,
    /// The question that the scenario explores, in one sentence.
    pub question: Text,
    /// The answer that the run demonstrates.
    pub answer: Text,
    /// The ID of the property that best answers the question. Its verdict is the run's headline.
    /// It must be checked in this run, but need not be with other parameter values.
    pub about: &'static str,
    /// Overrides of the protocol's defaults: `("participants", "3")`.
    #[serde(deserialize_with = "leaked")]
    pub parameters: &'static [(&'static str, &'static str)],
    pub seed: u64,
    /// One fault each: `crash=c@after:commit.1:p1`.
    #[serde(deserialize_with = "leaked")]
    pub faults: &'static [&'static str],
    /// The run's horizon.
    pub until_micros: u64,
    /// The name of the event that answers the question, where the run opens: `c1 receives value from s3`. Without one, that
    /// event is derived from the run.
    pub rests_on: Option<&'static str>,
    /// Suggested changes, offered below the diagram.
    #[serde(deserialize_with = "leaked")]
    pub suggestions: &'static [Suggestion],
    /// Only the command line and the tests read them, so the page is built without.
    #[serde(deserialize_with = "leaked")]
    pub expected: &'static [Expectation],
}

impl ScenarioSpec {
    /// The default values of a scenario.
    pub const EMPTY: ScenarioSpec = ScenarioSpec {
        id: "",
        question: Text::NONE,
        answer: Text::NONE,
        about: "",
        parameters: &[],
        seed: 1,
        faults: &[],
        until_micros: 5_000_000,
        rests_on: None,
        suggestions: &[],
        expected: &[],
    };
}

/// A suggested change to a scenario.
#[derive(Serialize, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub struct Suggestion {
    /// A short imperative: "Restart the coordinator".
    pub name: Text,
    pub change: SuggestedChange,
}

/// The change that a suggestion makes.
#[derive(Serialize, Deserialize)]
pub enum SuggestedChange {
    /// Adds a fault, in link syntax. `@now` means the playhead's time.
    Fault(&'static str),
    /// Replaces the scenario's faults, in link syntax.
    Instead(#[serde(deserialize_with = "leaked")] &'static [&'static str]),
    /// Opens the same seed and faults under another protocol.
    Protocol(&'static str),
    /// Sets a parameter.
    Parameter(&'static str, &'static str),
}

/// A property's expected verdict, derived from the protocol's sources before looking at the run.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct Expectation {
    pub property: &'static str,
    pub verdict: Expected,
    /// The source or argument for the verdict.
    pub because: &'static str,
}

/// A verdict without its details.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Expected {
    Holds,
    Violated,
    NotYet,
    NotSeen,
}

impl Expected {
    pub const ALL: [Expected; 4] = [Expected::Holds, Expected::Violated, Expected::NotYet, Expected::NotSeen];

    /// The word of a run's verdict of this kind.
    pub fn word(self) -> &'static str {
        match self {
            Expected::Holds => "holds",
            Expected::Violated => "violated",
            Expected::NotYet => "not-yet",
            Expected::NotSeen => "not-seen",
        }
    }
}

/// The end of every sandbox's ID, and of no scenario's.
pub const SANDBOX_SUFFIX: &str = "-sandbox";

/// A small, healthy system that keeps running while the user sends requests and injects faults.
#[derive(Serialize, Deserialize)]
pub struct Sandbox {
    /// Its question is the sandbox's title, and its answer suggests what to try.
    pub spec: ScenarioSpec,
    /// Its grid, controls and tries, in the format in which a link carries an author's.
    pub figure: &'static str,
}
