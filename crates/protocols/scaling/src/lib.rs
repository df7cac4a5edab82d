//! The scaling protocols: peak shaving, resharding, unique IDs, search indexes and service chains.

// Derived code names `::faultline::derived`.
extern crate faultline_protocol as faultline;

mod cards;
mod deprecated;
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
