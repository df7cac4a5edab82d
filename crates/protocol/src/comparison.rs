//! Comparisons: alternative strategies for one problem, run under the same workloads, faults and seeds.
//!
//! A comparison is data: strategies, loads and columns, with a link for each strategy under each load. Each cell is a
//! seed sweep, and links to a seed that produces its median. A comparison may start with a model-checked table
//! ([`Searched`]), which shows how long each counterexample violates its property.

use super::Family;
use faultline_text::Text;

/// The ID of the measure that counts the requests served on the majority side of a partition.
pub const MAJORITY_SERVED: &str = "majority-requests";

/// A side-by-side comparison of strategies.
pub struct Comparison {
    /// Kebab case; used in links and on the command line.
    pub id: &'static str,
    pub family: Family,
    pub question: Text,
    /// One paragraph on the shared setup and how to read the results.
    pub about: Text,
    /// When to choose which strategy, based on the results.
    pub advice: Text,
    /// The strategies that are compared.
    pub strategies: &'static [ComparedStrategy],
    /// A table of model-checking results, shown before the trials.
    pub searched: Option<&'static Searched>,
    pub trials: &'static [Trial],
}

/// A table of the situations in which each strategy can violate a property. Each cell is model-checked.
pub struct Searched {
    pub title: Text,
    pub note: Text,
    /// The property's ID.
    pub property: &'static str,
    /// The ID of the measure that gives the duration of the violation in a counterexample.
    pub lasting: &'static str,
    pub situations: &'static [Situation],
}

/// One column of a [`Searched`] table.
pub struct Situation {
    pub load: Load,
    /// The fault budget, in the syntax of `faultline check --faults`. Empty for no faults.
    pub faults: &'static str,
}

/// One of the compared strategies.
pub struct ComparedStrategy {
    pub name: Text,
    /// The protocol's ID.
    pub protocol: &'static str,
    /// The parameters that select this strategy, in link syntax.
    pub parameters: &'static [&'static str],
    /// This strategy's version of each fault case, in link syntax. The target nodes differ between strategies.
    pub accidents: &'static [&'static [&'static str]],
}

/// One table: every strategy under every workload.
pub struct Trial {
    pub title: Text,
    pub note: Text,
    pub loads: &'static [Load],
    pub columns: &'static [Column],
}

/// A workload, with its faults.
pub struct Load {
    /// A short label: "4 clients". Empty if there is only one workload.
    pub name: Text,
    /// Its parameters and faults, in link syntax.
    pub link: &'static [&'static str],
    /// An index into each strategy's [`ComparedStrategy::accidents`], to inject as well.
    pub accident: Option<usize>,
}

/// A column of a trial's table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    /// A measure, by ID.
    Cost(&'static str),
    /// The number of runs that violate a property, by ID.
    Failed(&'static str),
    /// Which of the strategy's properties are violated in any run.
    Guarantees,
}

impl Load {
    /// A workload without strategy-specific faults.
    pub const fn of(name: Text, link: &'static [&'static str]) -> Load {
        Load { name, link, accident: None }
    }
}

impl Trial {
    /// Whether it measures availability during a partition, in which case each row shows a timeline.
    pub fn has_timelines(&self) -> bool {
        self.columns.contains(&Column::Cost(MAJORITY_SERVED))
    }
}

impl ComparedStrategy {
    /// A strategy without faults of its own.
    pub const fn of(name: Text, protocol: &'static str, parameters: &'static [&'static str]) -> ComparedStrategy {
        ComparedStrategy { name, protocol, parameters, accidents: &[] }
    }

    /// The link that runs this strategy under a workload.
    pub fn under(&self, load: &Load) -> String {
        let accident = load.accident.and_then(|index| self.accidents.get(index)).copied().unwrap_or_default();
        let query: Vec<&str> = [self.parameters, load.link, accident].concat();
        let mark = if query.is_empty() { "" } else { "?" };
        format!("1/{}{mark}{}", self.protocol, query.join("&"))
    }
}
