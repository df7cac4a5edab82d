//! The lists of scenarios. They appear only once all chunks have loaded, so they are outside the initial load.

pub mod scenario_list;
pub mod search_results;
pub mod subject_scenarios;
