//! What explains the failure of a user's program. It takes replays and further runs, so it is computed once.

use super::branches::{self, Branch};
use super::causes::{self, Cause};
use super::fields::{self, Loss};
use super::{Source, aftermath};
use crate::run::Run;
use crate::untriggered::untriggered;
use faultline_check::PropertyKind;
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_text::{Text, say};

/// Two longer values are hard to compare by eye.
const CONTRAST_CHARS_MAX: usize = 100;

/// Empty for any other run.
#[derive(Debug, Default)]
pub(super) struct Diagnosis {
    /// For each node, a bit for each field that the failed property reads.
    pub quoted: Vec<u32>,
    pub losses: Vec<Loss>,
    pub branches: Vec<Branch>,
    pub causes: Vec<Cause>,
    pub aftermath: Vec<EventIndex>,
    /// The fields that end with another value than without the faults, each with a line that has both.
    stuck: Vec<(String, Text)>,
}

impl Diagnosis {
    pub fn of(source: Source) -> Diagnosis {
        let run = source.run;
        if run.failed().is_none() || run.is_remote() {
            return Diagnosis::default();
        }

        let actions = run.scenario.faults.iter().filter(|fault| causes::is_action(run, fault));
        let calm = causes::rerun(run, actions.cloned().collect());
        let losses = fields::losses(source);
        let branches = branches::deciding(source, &calm, &losses);

        let known = Diagnosis {
            quoted: fields::quoted(source),
            losses,
            branches,
            causes: Vec::new(),
            aftermath: aftermath::of(source),
            stuck: stuck(run, &calm),
        };
        Diagnosis { causes: causes::of(Source { diagnosis: &known, ..source }), ..known }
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

/// Only liveness is about the final state. A run that misses one of the actions is no fair comparison.
fn stuck(run: &Run, calm: &Run) -> Vec<(String, Text)> {
    let is_liveness = run.failed().is_some_and(|failed| failed.property.kind == PropertyKind::Eventually);
    if !is_liveness || !causes::holds_in(run, calm) || untriggered(calm).next().is_some() {
        return Vec::new();
    }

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
