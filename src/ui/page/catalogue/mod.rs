//! The lists of scenarios. They appear only after input, so they are outside the initial load.

pub mod scenario_list;
pub mod search_results;
pub mod subject_scenarios;
