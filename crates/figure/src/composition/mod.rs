//! What Live is composed of: its nodes, grid, zones, controls and tries. `docs/reference/figures.md` has the keys.
//!
//! A sandbox and a link carry the same [`Description`], and [`read`] turns either into a [`Composition`]. An author's keys
//! replace the sandbox's.

pub mod change;
mod description;
mod hiding;
mod ids;
pub(crate) mod inputs;
mod lesson;
mod offers;
mod read;
mod record;

pub use description::{Description, Entry};
pub use inputs::blank;
pub use lesson::lesson;
pub use offers::offered;
pub use read::{KEYS, Problem};
pub use record::Recording;

use crate::ShownRun;
use faultline_protocol::Value;
use faultline_protocol::scenario::Sandbox;
use faultline_scenario::Scenario;
use faultline_scenario::window::outlasting;
use faultline_sim::show::ConditionKind;
use faultline_sim::time::{Instant, Span};
use faultline_text::Text;
use std::sync::Arc;

pub type Settings = Vec<(&'static str, Value)>;

/// Nodes are named by their IDs, because a setting may add or remove some.
#[derive(Clone, Default)]
pub struct Composition {
    /// Which parts a link's author has described.
    pub authored: Option<Authored>,
    pub hidden: Vec<String>,
    /// From the clients on. Empty if the rules choose the places.
    pub grid: Vec<Tier>,
    pub zones: Vec<Zone>,
    pub controls: Vec<Control>,
    pub tries: Vec<Try>,
    /// What its own tries start from, in link syntax, unless that is only what its sandbox has.
    inputs: Option<Vec<String>>,
    /// What differs in the run beside it. Empty without one.
    pub beside: Settings,
    /// The startup that playback skips, such as the first election.
    warm_up: Span,
    outage: Option<Span>,
    /// Present if it is about load. Its requests are then dots, at a steady pace.
    pub traffic: Option<Traffic>,
}

#[derive(Clone, Copy, Default)]
pub struct Authored {
    pub has_grid: bool,
    pub has_tries: bool,
}

#[derive(Clone, PartialEq)]
pub struct Tier {
    pub nodes: Vec<String>,
    /// Whether they talk to each other, and so stand in a circle.
    pub are_peers: bool,
}

#[derive(Clone, PartialEq)]
pub struct Zone {
    pub name: Text,
    pub nodes: Vec<String>,
}

#[derive(Clone)]
pub struct Control {
    /// What an author lists it by.
    pub id: String,
    pub name: Text,
    pub kind: ControlKind,
}

#[derive(Clone, PartialEq)]
pub enum ControlKind {
    /// The first of these that is possible, such as "Acquire" or "Release".
    Button(Vec<Button>),
    Menu(Vec<Button>),
    /// A parameter's key, and the values on offer. Some have a name of their own.
    Setting(&'static str, Vec<(Option<Text>, Value)>),
    Seed,
    /// A field for a key to look up on a hash ring, and what it begins with.
    Key(String),
    /// Restarts or resumes a node, or else heals a partition.
    Recover,
    Reset,
    Scrubber,
    Narration,
    /// The fault menus of nodes, links and messages.
    Tap,
    /// The sandbox's own.
    Tries,
}

#[derive(Clone, PartialEq)]
pub struct Button {
    pub name: Text,
    pub(crate) command: Command,
    /// The parameter that it raises by one if its operation needs another node.
    pub(crate) adds: Option<&'static str>,
}

#[derive(Clone, PartialEq)]
pub(crate) enum Command {
    /// The first of these operations or custom faults that has an effect, in link syntax without a time: `c1:write.2`.
    Do(Vec<String>),
    Crash(Target),
    Pause(Target),
    Isolate(Target),
}

#[derive(Clone, PartialEq)]
pub(crate) enum Target {
    Node(String),
    /// The running node that has most recently gained this condition.
    Having(ConditionKind),
}

/// A guided experiment. It drives the real run, so the user can leave it at any point.
#[derive(Clone)]
pub struct Try {
    pub name: Text,
    pub kind: TryKind,
    pub settings: Settings,
    pub beside: Settings,
    pub steps: Vec<Step>,
    /// When its result is shown, and that result.
    pub(crate) ends: Wait,
    pub result: Text,
    /// The ID of the property that decides its outcome. Without one, that is the peak of the [`Gauge`].
    pub property: Option<&'static str>,
    /// The node that the picture marks with the outcome's colour.
    pub focus: Option<String>,
    /// The messages that explain its result, each as its sender, kind and receiver. The picture keeps the latest of each.
    pub decisive: Vec<[String; 3]>,
    /// The kinds of message that its picture does without.
    pub(crate) without: Vec<String>,
    /// The properties that failed when it was written, if it says.
    pub fails: Option<Vec<&'static str>>,
    /// For a sandbox's test: rows that the picture has at the end, such as `p1: stock = 99`.
    pub shows: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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

/// A pause in playback, with an instruction.
#[derive(Clone)]
pub struct Step {
    pub(crate) wait: Wait,
    pub instruction: Text,
    pub(crate) deed: Deed,
}

/// It counts from the previous step.
#[derive(Clone)]
pub(crate) enum Wait {
    /// So long, or until the system is idle.
    For(Span),
    /// Until the next such message is halfway: its sender, its kind and its receiver.
    Message([String; 3]),
}

/// What the user does at a step.
#[derive(Clone)]
pub(crate) enum Deed {
    /// Only looks.
    Continue,
    /// An operation, as in [`Command::Do`].
    Do(String),
    Crash(String),
    Restart(String),
    /// For so long, or else for the outage.
    Pause(String, Option<Span>),
    /// Separates these nodes from the others.
    Partition(Vec<String>),
    Heal,
    /// Of the message that the step has waited for. A delay lasts for the outage.
    Drop,
    Delay,
    /// Any fault in link syntax. It happens at the step, whatever time it has.
    Inject(String),
}

/// How a run about load is drawn.
#[derive(Clone)]
pub struct Traffic {
    pub(crate) gauge: Gauge,
    /// The greatest acceptable value of the gauge, in microseconds or in requests.
    pub(crate) limit: u64,
    /// The age from which a request is late.
    pub(crate) late: Span,
    /// The virtual time that one second of playback shows.
    pub second: Span,
    /// The kinds of message by which a node drops a request.
    pub(crate) drops: Vec<String>,
}

/// The measure that a chart shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Gauge {
    /// The slowest of the latest responses.
    Latency,
    /// The requests that the node with this ID has received and not yet responded to.
    Backlog(String),
}

impl Composition {
    /// `origin` is the sandbox as it opens.
    pub fn of_sandbox(sandbox: &Sandbox, origin: &Scenario) -> Result<Composition, Problem> {
        let description = Description::parse(sandbox.figure.lines()).unwrap_or_default();
        read::read(Composition::default(), &description, origin)
    }

    /// Without an author's keys.
    pub(crate) fn of(scenario: &Scenario) -> Composition {
        match scenario.sandbox().zip(scenario.origin) {
            // A test reads every sandbox.
            Some((sandbox, origin)) => Composition::of_sandbox(sandbox, &origin.scenario()).unwrap_or_default(),
            None => Composition { controls: offers::derived(scenario), ..Composition::default() },
        }
    }

    /// With an author's keys.
    pub fn described(&self, description: &Description, scenario: &Scenario) -> Result<Composition, Problem> {
        let has = |key| description.get(key).is_some();
        let authored = Some(Authored { has_grid: has("grid") || has("zone"), has_tries: has("try") });
        read::read(Composition { authored, ..self.clone() }, description, scenario)
    }

    pub fn has(&self, kind: &ControlKind) -> bool {
        self.controls.iter().any(|control| control.kind == *kind)
    }

    pub fn has_own_tries(&self) -> bool {
        self.authored.is_some_and(|authored| authored.has_tries)
    }

    /// Those of a composed figure: the author's, or the sandbox's if they are listed.
    pub fn listed_tries(&self) -> &[Try] {
        if self.has_own_tries() || self.has(&ControlKind::Tries) { &self.tries } else { &[] }
    }

    pub fn buttons(&self) -> impl Iterator<Item = &Button> {
        self.controls.iter().flat_map(|control| match &control.kind {
            ControlKind::Button(buttons) | ControlKind::Menu(buttons) => &buttons[..],
            _ => &[],
        })
    }

    /// Whether one of its pictures is a pair.
    pub fn has_pair(&self) -> bool {
        !self.beside.is_empty() || self.listed_tries().iter().any(|it| !it.beside.is_empty())
    }
}

impl ShownRun {
    pub fn composition(&self) -> &Arc<Composition> {
        self.composition.get_or_init(|| Arc::new(Composition::of(&self.scenario)))
    }

    /// Whether its link says what Live consists of.
    pub fn is_composed(&self) -> bool {
        self.scenario.figure_edits.is_some() && self.composition().authored.is_some()
    }

    /// The tries that it has in every outlet.
    pub fn tries(&self) -> &[Try] {
        if self.is_composed() { self.composition().listed_tries() } else { &self.composition().tries }
    }

    /// Whether the reader is expected to go on acting, so that no wait is final.
    pub(crate) fn is_open_ended(&self) -> bool {
        let takes_input = |it: &Composition| it.buttons().next().is_some() || it.has_own_tries();
        self.scenario.values.is_sandbox() || (self.is_composed() && takes_input(self.composition()))
    }

    /// When playback begins: at the start, or after a warm-up.
    pub fn warmed_up(&self) -> Instant {
        Instant::START + self.composition().warm_up
    }

    /// The length of a pause or a long delay. It exceeds the timeout that matters.
    pub(crate) fn outage(&self) -> Span {
        self.composition().outage.unwrap_or_else(|| outlasting(&self.scenario))
    }
}
