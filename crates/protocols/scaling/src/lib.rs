//! The protocols of a system that grows: they absorb load, split data, or split a service.
//!
//! | Protocol | Models |
//! | --- | --- |
//! | [`peak_shaving::PeakShaving`] | a burst of orders that exceeds the database's capacity, and flash sales |
//! | [`resharding::Resharding`] | sharding, and the migration of rows while clients keep writing |
//! | [`unique_ids::UniqueIds`] | IDs from auto-increment steps, segments, Snowflake or random UUIDs |
//! | [`search_index::SearchIndex`] | a search index that must converge to the database |
//! | [`service_chain::ServiceChain`] | retries in a chain of services |
//!
//! They share only a few helpers, so start reading at the module of the one that you need. Scenarios are scaled down to
//! what a picture can show. The parameters reach realistic rates, at which unit tests compare the runs with closed
//! forms, such as those in `peak_shaving/closed_forms.rs`.
//!
//! Each protocol is a folder, whose `mod.rs` describes the problem and implements `Definition`. `CONTRIBUTING.md` lists
//! the other files. [`protocols`] lists the protocols for the catalogue.

mod cards;
mod numbering;
pub mod peak_shaving;
pub mod resharding;
#[cfg(test)]
mod sandbox_tests;
pub mod search_index;
pub mod service_chain;
pub mod unique_ids;

faultline_protocol::family![
    peak_shaving::PeakShaving,
    resharding::Resharding,
    unique_ids::UniqueIds,
    search_index::SearchIndex,
    service_chain::ServiceChain,
];

#[cfg(test)]
mod tests {
    faultline_testkit::family_helpers!(super::PROTOCOLS);
}
