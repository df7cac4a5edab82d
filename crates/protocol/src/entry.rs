//! Catalogue scenarios as plain data, generated from `scenarios.toml`.

pub use faultline_check::expectation::{Expectation, Expectations, Expected, PropertyGroup};
use faultline_sim::time::Span;
use faultline_text::Text;

/// A catalogue scenario. Parameters and faults are in link syntax.
pub struct ScenarioSpec {
    /// Kebab case, and unique in the catalogue.
    pub id: &'static str,
    /// The question that the scenario explores, in one sentence.
    pub question: Text,
    /// The answer that the run demonstrates.
    pub answer: Text,
    /// The ID of the property that best answers the question. Its [`VerdictTexts`](faultline_check::VerdictTexts) is the run's
    /// headline. It must be checked in this run, but need not be with other parameter values.
    pub about: &'static str,
    /// Overrides of the protocol's defaults: `("participants", "3")`.
    pub parameters: &'static [(&'static str, &'static str)],
    pub seed: u64,
    /// One fault each: `crash=c@after:commit.1:p1`.
    pub faults: &'static [&'static str],
    /// The run's horizon.
    pub until: Span,
    /// The name of the event that answers the question, where the run opens: `c1 receives value from s3`. Without one, that
    /// event is derived from the run.
    pub rests_on: Option<&'static str>,
    /// Suggested changes, offered below the diagram.
    pub suggestions: &'static [Suggestion],
    pub expected: Expectations,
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
        until: Span::seconds(5),
        rests_on: None,
        suggestions: &[],
        expected: Expectations::of(&[]),
    };
}

/// A suggested change to a scenario.
pub struct Suggestion {
    /// A short imperative: "Restart the coordinator".
    pub name: Text,
    pub change: SuggestedChange,
}

/// `suggest("Crash the coordinator", "让协调者宕机", SuggestedChange::Fault("crash=c@now"))`.
pub const fn suggest(en: &'static str, zh: &'static str, change: SuggestedChange) -> Suggestion {
    Suggestion { name: Text::new(en, zh), change }
}

/// The change that a suggestion makes.
pub enum SuggestedChange {
    /// Adds a fault, in link syntax. `@now` means the playhead's time.
    Fault(&'static str),
    /// Replaces the scenario's faults, in link syntax.
    Instead(&'static [&'static str]),
    /// Opens the same seed and faults under another protocol.
    Protocol(&'static str),
    /// Sets a parameter.
    Parameter(&'static str, &'static str),
}
