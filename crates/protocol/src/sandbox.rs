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
    /// The grid, starting at the clients: node IDs separated by spaces, and in parentheses if they are peers.
    pub tiers: &'static [&'static str],
    pub controls: &'static [Control],
    pub tries: &'static [Try],
    /// One for each try.
    pub lessons: &'static [Lesson],
    /// Present if it is about load. Its requests are then dots, at a steady pace.
    pub traffic: Option<Traffic>,
}

impl Sandbox {
    pub const fn new(
        spec: ScenarioSpec,
        warm_up: Span,
        outage: Span,
        tiers: &'static [&'static str],
        controls: &'static [Control],
    ) -> Sandbox {
        Sandbox { spec, warm_up, outage, tiers, controls, tries: &[], lessons: &[], traffic: None }
    }

    #[must_use]
    pub const fn with(mut self, tries: &'static [Try]) -> Sandbox {
        self.tries = tries;
        self
    }

    #[must_use]
    pub const fn teaching(mut self, lessons: &'static [Lesson], traffic: Option<Traffic>) -> Sandbox {
        self.lessons = lessons;
        self.traffic = traffic;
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

/// What a try's outcome is computed from.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Lesson {
    pub kind: TryKind,
    /// The ID of a property. Without one, the outcome is the peak of the sandbox's [`Gauge`].
    pub property: Option<&'static str>,
    /// The node that the picture marks with the outcome's colour.
    pub focus: Option<&'static str>,
}

impl Lesson {
    pub const fn new(kind: TryKind, property: Option<&'static str>, focus: Option<&'static str>) -> Lesson {
        Lesson { kind, property, focus }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum TryKind {
    /// It has no fault, and plays by itself.
    Work,
    /// It stops at its worst moment.
    Break,
    /// It repeats the inputs of the previous try with other settings.
    Fix,
    /// A recovery, a variant or one side of a trade-off.
    Other,
}

/// How a sandbox about load is drawn.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Traffic {
    pub gauge: Gauge,
    /// The greatest acceptable value of the gauge, in microseconds or in requests.
    pub limit: u64,
    /// The age from which a request is late.
    pub late: Span,
    /// The virtual time that one second of playback shows.
    pub second: Span,
    /// The kinds of message by which a node drops a request.
    pub drops: &'static [&'static str],
}

impl Traffic {
    pub const fn new(gauge: Gauge, limit: u64, late: Span, second: Span, drops: &'static [&'static str]) -> Traffic {
        Traffic { gauge, limit, late, second, drops }
    }
}

/// The measure that a chart shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Gauge {
    /// The slowest of the latest responses.
    Latency,
    /// The requests that the node with this ID has received and not yet responded to.
    Backlog(&'static str),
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
