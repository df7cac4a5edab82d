//! The search UI: the form, progress and results.

mod assumptions;
mod button;
pub mod counterexample;
pub mod default_search;
mod fields;
mod form;
mod load_test;
mod mistakes;
mod mutation;
mod next_steps;
pub mod panel;
mod parameter_sweep;
mod result;
mod scope;
mod seed_sweep;
pub mod strip;
mod verdicts;
