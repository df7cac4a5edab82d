//! The short form of a search's verdicts, which the page, the terminal, reports and grades all lead with.

use crate::verdicts::Verdict;
use faultline_text::{Text, say};
use serde::{Deserialize, Serialize};

/// At most five lines: the result, one or two about its scope, the next step, and what the full verdicts add.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Brief {
    pub verdict: Verdict,
    pub result: Text,
    pub scope: Vec<Text>,
    pub next: Option<NextStep>,
    /// What only the full verdicts have, as nouns: "the bounds".
    pub omitted: Vec<Text>,
    /// The steps of a violation that no timed run reproduces. They take the place of a counterexample's.
    #[serde(default)]
    pub path: Option<Path>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum NextStep {
    /// Each front end has its own way to raise the budget.
    SearchLonger,
    /// What keeps the search from a better result, and what to change if that is known.
    Change(Text),
}

/// A violating path of the model checker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Path {
    pub heading: Text,
    pub steps: Vec<Text>,
}

impl Path {
    pub fn paragraph(&self) -> Text {
        self.steps.iter().fold(self.heading.clone(), |all, step| say!("{all} {step}", "{}{}", all.zh, step.zh))
    }
}

impl Brief {
    pub fn new(verdict: Verdict, result: Text) -> Brief {
        Brief { verdict, result, scope: Vec::new(), next: None, omitted: Vec::new(), path: None }
    }

    /// The lines after the result, except for those that name a button or an option.
    pub fn sentences(&self) -> impl Iterator<Item = &Text> {
        self.scope.iter().chain(self.change())
    }

    pub fn change(&self) -> Option<&Text> {
        if let Some(NextStep::Change(change)) = &self.next { Some(change) } else { None }
    }

    /// The result and its scope, in one line.
    pub fn summary(&self) -> Text {
        self.scope.iter().fold(self.result.clone(), |all, next| say!("{all} {next}", "{}{}", all.zh, next.zh))
    }

    /// The label of what opens the full verdicts.
    pub fn details(&self) -> Text {
        let omitted = Text::list(self.omitted.clone());
        say!("Details: {omitted}", "详情：{}", omitted.zh)
    }
}
