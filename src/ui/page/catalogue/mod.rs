//! The lists of scenarios. They appear only after input, so they are outside the initial load.
//!
//! The search's corpus and the scenarios' summaries are `published` with the static pages. Where those are missing, as in a
//! development build or the single file, the same data is `computed` from the protocols.

mod computed;
mod lookup;
mod published;
pub mod scenario_list;
pub mod search_results;
pub mod subject_scenarios;
mod tools;
