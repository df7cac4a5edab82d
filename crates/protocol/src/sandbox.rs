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
    pub tries: &'static [Try],
    /// The values of parameters that a link with inputs has unless it names them. They keep the runs of released links.
    pub implied: &'static [(&'static str, &'static str)],
}

impl Sandbox {
    pub const fn new(
        spec: ScenarioSpec,
        warm_up: Span,
        outage: Span,
        tiers: &'static [&'static str],
        controls: &'static [Control],
    ) -> Sandbox {
        Sandbox { spec, warm_up, outage, tiers, controls, tries: &[], implied: &[] }
    }

    #[must_use]
    pub const fn with(mut self, tries: &'static [Try], implied: &'static [(&'static str, &'static str)]) -> Sandbox {
        self.tries = tries;
        self.implied = implied;
        self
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
    /// The same with a name for each value.
    NamedSetting(Text, &'static str, &'static [(Text, &'static str)]),
}

#[non_exhaustive]
pub enum Command {
    /// The first of these operations or custom faults that has an effect, in link syntax without a time: `c1:write.2`.
    Do(&'static [&'static str]),
    /// Crashes the running node that has most recently gained this condition.
    Crash(ConditionKind),
    Pause(ConditionKind),
}

/// A guided experiment. It drives the real run, so the user can leave it at any point.
pub struct Try {
    pub name: Text,
    /// The parameters that it changes.
    pub settings: &'static [(&'static str, &'static str)],
    pub steps: &'static [Step],
    /// When its result is shown, and that result.
    pub ends: Wait,
    pub result: Text,
    /// For its test: the properties that fail by then, and rows that the picture has, such as `p1: stock = 99`.
    pub fails: &'static [&'static str],
    pub shows: &'static [&'static str],
}

/// A pause in playback, with an instruction.
pub struct Step {
    pub wait: Wait,
    pub instruction: Text,
    pub deed: Deed,
}

/// It counts from the previous step.
#[derive(Clone, Copy)]
pub enum Wait {
    /// So long, or until the system is idle.
    For(Span),
    /// Until the next such message is halfway: its sender, its kind and its receiver.
    Message([&'static str; 3]),
}

/// What the user does at a step. Nodes are named by their IDs.
#[derive(Clone, Copy)]
pub enum Deed {
    /// Only looks.
    Continue,
    /// An operation, as in [`Command::Do`].
    Do(&'static str),
    Crash(&'static str),
    Restart(&'static str),
    Pause(&'static str),
    /// Separates these nodes from the others.
    Partition(&'static [&'static str]),
    Heal,
    /// Of the message that the step has waited for. A delay lasts for the sandbox's outage.
    Drop,
    Delay,
}
