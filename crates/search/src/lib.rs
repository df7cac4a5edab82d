//! Searches over the runs of a scenario.

pub mod comparison_table;
pub mod default_search;
pub mod fault_injection;
pub mod load_test;
pub mod model_check;
pub mod random_walk;
pub mod searched_table;
pub mod seed_sweep;
pub mod share;
pub mod sweep;
