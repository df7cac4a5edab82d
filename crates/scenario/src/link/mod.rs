//! Links: a scenario and its display options as short, editable text that lists only what differs from the defaults.
//! `docs/reference/links.md` is the reference.

mod beside;
mod position;
mod read;
#[cfg(test)]
mod tests;
mod write;

use super::Scenario;
use super::catalogue::{Catalogue, Listed};
use super::notation::{Notation, is_fault_key};
use super::run::{Digest, Run};
use faultline_link::Theme;
pub use faultline_link::parsing::ParseError;
use faultline_protocol::{Protocol, ScenarioSpec};
use faultline_sim::fault::Fault;
use faultline_sim::time::Instant;
use faultline_text::say;
use faultline_text::{Language, Text};
pub use position::Position;
use std::fmt;

/// The maximum length of a link.
pub const BYTES_MAX: usize = 64 * 1024;

/// The maximum number of values in `view`, and in `compare`.
pub(crate) const SECTIONS_MAX: usize = 8;

/// The maximum length of a value in `view`.
pub(crate) const SECTION_BYTES_MAX: usize = 24;

/// The keys other than faults and parameters. `packed` is reserved for a compressed encoding.
pub const KEYS: [&str; 19] = [
    "seed", "until", "faults", "order", "t", "play", "view", "compare", "beside", "lang", "theme", "embed", "readonly",
    "loop", "model", "digest", "packed", "about", "only",
];

/// Whether the link format uses this key, so that no parameter may have it. Two faults have the names of likely parameters.
pub fn is_reserved(key: &str) -> bool {
    KEYS.contains(&key) || (is_fault_key(key) && !["partition", "reset"].contains(&key))
}

/// The picture that an embed shows without any controls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Only {
    Messages,
    /// The messages together with the run's charts or history, if it has either.
    Panel,
}

/// The most bytes in the value of [`FIGURE_EDITS`].
pub const EDITS_BYTES_MAX: usize = 17 * 1024;

/// The key of the user's edits of the figure. No parameter's key has this form.
pub(crate) const FIGURE_EDITS: &str = "figure.edits";

/// The two lists of a composed figure that can be typed: `figure.hide=c,b1`. [`Scenario::figure_edits`] has each after the
/// packed edits, as `;hide=c,b1`.
pub const FIGURE_LISTS: [&str; 2] = ["figure.hide", "figure.controls"];

/// Begins packed edits that describe a composed figure.
pub const COMPOSED_VERSION: &str = "3.";

/// Whether a typed list can have this letter in an ID.
pub fn is_list_letter(letter: char) -> bool {
    letter.is_alphanumeric() || "-_:.".contains(letter)
}

/// The `view` of an embed that shows its steps one by one. It is also a key, unless a parameter has this name.
pub const REVEAL: &str = "reveal";

/// The `view` of a bare embed that teaches a run: responses are arrows of their own, and later rows are faint, not hidden.
pub const LESSON: &str = "lesson";

/// The value of `view` that opens a sandbox in its first try, as a page does by default and an embed does not.
pub const TRIES: &str = "tries";

/// The value of `view` that opens a sandbox with its free controls.
pub const CONTROLS: &str = "controls";

/// The `view` of two runs' measures.
const COMPARISON_VIEW: &str = "compare";

/// How a run is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Picture {
    /// A numbered sequence diagram of the run's outline.
    Steps,
    /// A space-time diagram.
    Timeline,
    /// Only what the run is about: its ring, queue, logs or charts, or else the state of its nodes.
    Subject,
    /// The system at the playhead: its nodes, timers and messages in flight.
    Live,
    /// The run beside another: the link's `beside`, or else its counterpart.
    Pair,
}

impl Picture {
    pub const ALL: [Picture; 5] = [Picture::Steps, Picture::Timeline, Picture::Subject, Picture::Live, Picture::Pair];

    /// Its key in links. It is not reserved: a parameter with this name takes precedence.
    pub const KEY: &str = "picture";

    pub fn word(self) -> &'static str {
        match self {
            Picture::Steps => "steps",
            Picture::Timeline => "timeline",
            Picture::Subject => "subject",
            Picture::Live => "live",
            Picture::Pair => "pair",
        }
    }
}

/// The time range to play. A missing bound means the start or the end of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Range {
    pub from: Option<Instant>,
    pub to: Option<Instant>,
}

/// A parsed link.
#[derive(Clone)]
pub struct Link {
    pub scenario: Scenario,
    /// The catalogue scenario that the link is based on, which supplies the question and the suggestions. It has the
    /// same protocol.
    pub scenario_spec: Option<&'static ScenarioSpec>,
    /// Opens paused here.
    pub at: Option<Position>,
    pub play: Option<Range>,
    /// The open sections of the page. Unknown names are ignored.
    pub view: Vec<String>,
    /// The protocols to compare with, under the same seed and faults.
    pub compare: Vec<&'static dyn Protocol>,
    /// A second run to show side by side, with its own settings.
    pub beside: Option<Scenario>,
    pub language: Option<Language>,
    pub theme: Option<Theme>,
    /// Uses the compact layout for an iframe.
    pub embed: bool,
    /// In an embed, the fault menu does not preview verdicts.
    pub is_puzzle: bool,
    /// Allows playback, but not fault injection.
    pub readonly: bool,
    /// Loops the run in an embed.
    pub repeats: bool,
    /// Shows only this picture. The host page narrates the run and moves the playhead.
    pub only: Option<Only>,
    /// `None` leaves the choice to the page or the command.
    pub picture: Option<Picture>,
    /// The first eight hexadecimal digits of the run's digest when the link was made.
    pub digest: Option<u32>,
    /// A notice about extra text that the parser ignored.
    pub note: Option<Box<Text>>,
}

impl Link {
    /// A link to a scenario and nothing else.
    pub fn of(scenario: Scenario) -> Link {
        Link {
            scenario,
            scenario_spec: None,
            at: None,
            play: None,
            view: Vec::new(),
            compare: Vec::new(),
            beside: None,
            language: None,
            theme: None,
            embed: false,
            is_puzzle: false,
            readonly: false,
            repeats: false,
            only: None,
            picture: None,
            digest: None,
            note: None,
        }
    }

    /// A link to a scenario of the catalogue.
    pub fn of_scenario(listed: Listed) -> Link {
        Link { scenario_spec: Some(listed.scenario_spec), ..Link::of(listed.scenario()) }
    }

    /// Whether the run is an unmodified catalogue scenario, so that the scenario's answer applies.
    pub fn is_as_written(&self, catalogue: Catalogue) -> bool {
        let original = self.scenario_spec.and_then(|spec| catalogue.scenario_of(spec));
        original.is_some_and(|original| Scenario { version: self.scenario.version, ..original } == self.scenario)
    }

    /// Whether it carries a program that a user wrote, in either of its runs.
    pub fn has_code(&self) -> bool {
        self.scenario.own_source().is_some() || self.beside.as_ref().is_some_and(|other| other.own_source().is_some())
    }

    /// The link to share. It carries the digest and the current model version, so that a different replay is detected.
    pub fn sharing(self, run: &Run, at: Option<Position>) -> Link {
        let mut scenario = run.scenario.clone();
        scenario.version = scenario.protocol.version();
        Link { scenario, at, digest: Some(run.digest.short()), note: None, ..self }
    }

    /// The picture that it names. One that opens a comparison shows the pair, a composed figure Live, and any other edited
    /// one its steps.
    pub fn diagram(&self) -> Option<Picture> {
        let has_other = self.beside.is_some() || !self.compare.is_empty();
        let compares = has_other && (self.picture.is_none() || self.view.iter().any(|view| view == COMPARISON_VIEW));
        let edits = self.scenario.figure_edits.as_ref().filter(|_| !self.scenario.values.is_sandbox());
        let is_composed = |edits: &str| edits.starts_with(COMPOSED_VERSION) || edits.contains(';');
        let edited = edits.map(|edits| if is_composed(edits) { Picture::Live } else { Picture::Steps });
        if compares { Some(Picture::Pair) } else { self.picture.or(edited) }
    }

    /// The same link without its embed options.
    #[must_use]
    pub fn unframed(self) -> Link {
        Link { embed: false, is_puzzle: false, readonly: false, repeats: false, only: None, ..self }
    }

    /// The link as a URL fragment, with its `#`.
    pub fn fragment(&self) -> String {
        format!("#{self}")
    }

    /// A warning if the link was made with another model version, or if part of its text was ignored.
    pub fn warning(&self) -> Option<Text> {
        let protocol = self.scenario.protocol;
        let then = self.scenario.version;
        let now = protocol.version();
        let name = protocol.name();
        let version_warning = (then != now).then(|| {
            say!(
                "This link was made with version {then} of the model “{name}”. The current version is {now}, so the \
                 run may differ",
                "此链接由{name:#}模型的第 {then} 版生成，当前是第 {now} 版，运行结果可能与分享时不同"
            )
        });
        version_warning.or_else(|| self.note.as_deref().cloned())
    }
}

/// A warning if a run's digest does not start with the link's digest, `then`.
pub fn mismatch(then: u32, digest: Digest) -> Option<Text> {
    let now = digest.short();
    (then != now).then(|| {
        say!(
            "This link no longer reproduces its run: expected digest {then:08x}, got {now:08x}",
            "此链接已无法复现原来的运行：预期摘要 {then:08x}，实际为 {now:08x}"
        )
    })
}

impl Digest {
    /// The first eight hexadecimal digits, as a number.
    pub fn short(self) -> u32 {
        (self.0 >> 32) as u32
    }
}

impl PartialEq for Link {
    fn eq(&self, other: &Link) -> bool {
        let ids = |link: &Link| link.compare.iter().map(|protocol| protocol.id()).collect::<Vec<_>>();
        self.scenario == other.scenario
            && self.scenario.figure_edits.as_ref() == other.scenario.figure_edits.as_ref()
            && self.scenario_spec.map(|spec| spec.id) == other.scenario_spec.map(|spec| spec.id)
            && self.at == other.at
            && self.play == other.play
            && self.view == other.view
            && ids(self) == ids(other)
            && self.beside == other.beside
            && self.language == other.language
            && self.theme == other.theme
            && (self.embed, self.readonly, self.repeats) == (other.embed, other.readonly, other.repeats)
            && (self.only, self.is_puzzle) == (other.only, other.is_puzzle)
            && self.picture == other.picture
            && self.digest == other.digest
    }
}

impl fmt::Debug for Link {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "Link({self}: {:?})", self.scenario)
    }
}

/// A catalogue scenario's faults in a topology that parameters may have changed. Faults on missing nodes are dropped.
fn faults_of(spec: &ScenarioSpec, notation: &Notation) -> Vec<Fault> {
    spec.faults.iter().filter_map(|fault| notation.fault(fault).ok()).collect()
}
