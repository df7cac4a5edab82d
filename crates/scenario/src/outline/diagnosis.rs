//! What explains the failure of a user's program. It takes replays and further runs, so it is computed once.

use super::branches::{self, Branch};
use super::causes::{self, Cause};
use super::exchanges::route;
use super::fields::{self, Loss};
use super::fix::{self, Fix};
use super::{Source, aftermath, deadlines, tasks};
use crate::run::Run;
use crate::untriggered::untriggered;
use faultline_check::PropertyKind;
use faultline_protocol::card::literal;
use faultline_sim::payload::Tone;
use faultline_sim::sorted::SortedSet;
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_text::{Text, say};

/// Two longer values are hard to compare by eye.
const CONTRAST_CHARS_MAX: usize = 100;
const PRINTED_MAX: usize = 5;

/// Empty for any other run.
#[derive(Debug, Default)]
pub(super) struct Diagnosis {
    /// For each node, a bit for each field that the failed property reads.
    quoted: Vec<u32>,
    pub losses: Vec<Loss>,
    pub branches: Vec<Branch>,
    pub deadline: Option<(EventIndex, Text)>,
    /// What to say where a crash ends a background task, and where that has started.
    pub tasks: Vec<(EventIndex, Text)>,
    pub causes: Vec<Cause>,
    pub aftermath: Vec<EventIndex>,
    /// What the program prints, whether it fails or not: its author's notes.
    pub printed: Vec<(EventIndex, Text)>,
    pub fix: Option<Fix>,
    /// The request that a liveness failure waits for in vain.
    pub omission: Option<Text>,
    /// The fields that end with another value than without the faults, each with a line that has both.
    stuck: Vec<(String, Text)>,
}

impl Diagnosis {
    pub fn of(source: Source) -> Diagnosis {
        let run = source.run;
        if run.is_remote() {
            return Diagnosis::default();
        }

        let printed = printed(source);
        if run.failed().is_none() {
            return Diagnosis { printed, ..Diagnosis::default() };
        }

        let actions = run.scenario.faults.iter().filter(|fault| causes::is_action(run, fault));
        let calm = causes::rerun(run, actions.cloned().collect());
        let losses = fields::losses(source);
        let branches = branches::deciding(source, &calm, &losses);
        let is_comparable = is_comparable(run, &calm);

        let known = Diagnosis {
            quoted: fields::quoted(source),
            printed,
            losses,
            branches,
            deadline: deadlines::deciding(source, &calm),
            tasks: tasks::notes(source),
            causes: Vec::new(),
            aftermath: aftermath::of(source),
            fix: fix::confirmed(run),
            omission: is_comparable.then(|| omission(source, &calm)).flatten(),
            stuck: if is_comparable { stuck(run, &calm) } else { Vec::new() },
        };
        Diagnosis { causes: causes::of(Source { diagnosis: &known, ..source }), ..known }
    }

    /// See [`Fix::mistake`].
    pub fn mistake(&self) -> Option<EventIndex> {
        self.fix.as_ref()?.mistake
    }

    /// Whether the failed property reads one of these fields, given as bits.
    pub fn is_quoted(&self, node: NodeId, fields: u32) -> bool {
        self.quoted.get(node.index()).is_some_and(|bits| bits & fields != 0)
    }

    /// Whether a crash loses a field, or a deciding condition reads it.
    pub fn involves(&self, node: NodeId, field: &str) -> bool {
        self.losses.iter().any(|loss| loss.node == node && loss.field == field)
            || self.branches.iter().any(|branch| branch.reads(node, field))
    }

    /// Rewords a verdict's "a.x = 1" if that field is stuck.
    pub fn contrasted(&self, line: Text) -> Text {
        let stuck = self.stuck.iter().find(|(path, _)| line.en.starts_with(&format!("{path} = ")));
        stuck.map_or(line, |(_, contrast)| contrast.clone())
    }
}

/// The latest few, each with its first event.
fn printed(source: Source) -> Vec<(EventIndex, Text)> {
    if !branches::lines(source.run).iter().any(|line| line.contains("print(")) {
        return Vec::new();
    }

    let mut all: Vec<(EventIndex, Text)> = Vec::new();
    for scene in source.run.scenes().take(branches::EVENTS_MAX.min(source.last + 1) as usize) {
        let words = branches::marks(&scene).and_then(|marks| marks.printed.last()).map_or(Text::NONE, literal);
        if words != Text::NONE && all.iter().all(|(_, known)| *known != words) {
            all.push((scene.event, words));
        }
    }
    all.split_off(all.len().saturating_sub(PRINTED_MAX))
}

/// Only liveness is about the final state. A run that misses one of the actions is no fair comparison.
fn is_comparable(run: &Run, calm: &Run) -> bool {
    let is_liveness = run.failed().is_some_and(|failed| failed.property.kind == PropertyKind::Eventually);
    is_liveness && causes::holds_in(run, calm) && untriggered(calm).next().is_none()
}

/// The first call that a node makes only without the faults.
fn omission(source: Source, calm: &Run) -> Option<Text> {
    let made: SortedSet<_> = source.run.trace.messages.iter().map(route).collect();
    let requests = calm.trace.messages.iter().filter(|message| message.payload.tone() == Tone::Request);
    let (from, kind, to) = requests.map(route).find(|call| !made.contains(call))?;

    let from = source.name(from);
    let callee = source.name(to);
    let method = kind.trim_end_matches("-request");
    Some(say!("{from} never sends {method}() to {callee}", "{from:#}始终没有向{callee:#}发出 {method}()"))
}

fn stuck(run: &Run, calm: &Run) -> Vec<(String, Text)> {
    let expected = fields::finals(calm);
    let contrast = |(path, value): (String, Text)| {
        let (_, usual) = expected.iter().find(|(own, usual)| *own == path && *usual != value)?;
        let line = say!(
            "{path} ends up {value} (without faults: {usual})",
            "{path} 最终为{value:#}（无故障时：{}）",
            usual.zh
        );
        (line.en.chars().count() <= CONTRAST_CHARS_MAX).then_some((path, line))
    };
    fields::finals(run).into_iter().filter_map(contrast).collect()
}
