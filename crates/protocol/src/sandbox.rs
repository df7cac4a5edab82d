//! Sandboxes: small, healthy systems that keep running while the user sends requests and injects faults. They are
//! generated from `scenarios.toml`.

use crate::ScenarioSpec;
use faultline_sim::show::ConditionKind;
use faultline_sim::time::Span;
use faultline_text::Text;

/// The end of every sandbox's ID, and of no scenario's.
pub const ID_SUFFIX: &str = "-sandbox";

#[non_exhaustive]
pub struct Sandbox {
    /// Its question is the sandbox's title, and its answer suggests what to try.
    pub spec: ScenarioSpec,
    /// The startup that playback skips, such as the first election.
    pub warm_up: Span,
    /// The length of a pause or a long delay. It exceeds the timeout that matters.
    pub outage: Span,
    /// The layout, starting at the clients: node IDs separated by spaces, and in parentheses if they are peers.
    pub tiers: &'static [&'static str],
    pub controls: &'static [Control],
}

impl Sandbox {
    pub const fn new(
        spec: ScenarioSpec,
        warm_up: Span,
        outage: Span,
        tiers: &'static [&'static str],
        controls: &'static [Control],
    ) -> Sandbox {
        Sandbox { spec, warm_up, outage, tiers, controls }
    }
}

/// One item of a sandbox's toolbar.
#[non_exhaustive]
pub enum Control {
    /// The first of these that is possible, such as "Acquire" or "Release".
    Button(&'static [(Text, Command)]),
    Menu(Text, &'static [(Text, Command)]),
    /// A parameter's key, and the values on offer.
    Setting(Text, &'static str, &'static [&'static str]),
}

#[non_exhaustive]
pub enum Command {
    /// The first of these operations or custom faults that has an effect, in link syntax without a time: `c1:write.2`.
    Do(&'static [&'static str]),
    /// Crashes the running node that has most recently gained this condition.
    Crash(ConditionKind),
    Pause(ConditionKind),
}
