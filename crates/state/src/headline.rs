//! The verdicts under a run's question. They cover the whole run, wherever the playhead is.

use super::verdict::{PropertyStatus, decided_at, fails, outcome};
use faultline_figure::ShownRun;
use faultline_scenario::run::PropertyVerdict;
use faultline_scenario::words::instant;
use faultline_text::{Text, say};

/// One property's verdict, as a sign and a sentence.
pub struct Line<'a> {
    /// The result of the check.
    pub result: &'a PropertyVerdict,
    /// The status.
    pub status: PropertyStatus,
    /// The text that describes it.
    pub text: &'static Text,
}

impl Line<'_> {
    /// The CSS classes and the second line of its chip. `is_upcoming` says that the playhead has not reached it yet.
    pub fn detail(&self, run: &ShownRun, is_upcoming: bool) -> (&'static str, Text) {
        let at = instant(run.trace.event(decided_at(run, self.result)).at);
        match self.status {
            PropertyStatus::Violated if is_upcoming => {
                ("is-violated upcoming", say!("Upcoming at {at}", "将在 {at} 发生"))
            }
            PropertyStatus::Violated => ("is-violated", say!("Violation at {at}", "发生在 {at}")),
            PropertyStatus::Open => ("is-unmet", Text::new("At the end of the run", "运行结束时")),
            PropertyStatus::Holds => ("is-held", Text::new("Holds in this run", "本次运行中成立")),
            PropertyStatus::Undecided | PropertyStatus::Seen => ("", Text::new("In this run", "本次运行")),
        }
    }
}

/// A run's verdicts at a glance.
pub struct Headline<'a> {
    /// The property that the question is about.
    pub asked: Line<'a>,
    /// The worst of the other properties, if that fails and the asked one is not as bad.
    pub also: Option<Line<'a>>,
    /// How many more properties fail.
    pub more: usize,
}

impl Headline<'_> {
    /// None if no property is checked.
    pub fn of(run: &ShownRun) -> Option<Headline<'_>> {
        let line = |result| {
            let (status, text) = outcome(run, result);
            Line { result, status, text }
        };
        let asked = line(run.asked()?);
        let others = run.verdicts.iter().filter(|other| other.property.id != asked.result.property.id && fails(other));
        let worst = others.clone().map(line).min_by_key(|other| other.status);
        let also = worst.filter(|worst| worst.status < asked.status);
        Some(Headline { more: others.count() - usize::from(also.is_some()), asked, also })
    }
}

/// A sentence about a failure that is worse than the figure's closing row, if that row omits it.
pub fn unstated(run: &ShownRun) -> Option<Text> {
    let also = Headline::of(run)?.also.filter(|also| !run.outline().states(run, also.result.property))?;
    let says = also.text;
    Some(say!("Also in this run: {says}.", "本次运行中还出现：{}。", says.zh))
}

/// The label for [`Headline::more`].
pub fn further_failures(more: usize) -> Text {
    say!("+{more} not met", "另有 {more} 条不成立")
}
