//! Caching protocols: consistency with the database, and behaviour under load.
//!
//! - [`cache_beside_database::CacheBesideDatabase`] is cache-aside: readers and writers race over one price, and a
//!   strategy decides whether the cache can stay stale.
//! - [`cache_under_load::CacheUnderLoad`] has the ways in which misses overload the database: a stampede, penetration
//!   and an avalanche.
//!
//! Start reading at [`cache_beside_database`], and then at its `strategy.rs`, which gives each strategy as a list of
//! steps.
//!
//! Each protocol is a folder, whose `mod.rs` describes the problem and implements `Definition`. `CONTRIBUTING.md` lists
//! the other files. [`protocols`] lists the protocols for the catalogue.

pub mod cache_beside_database;
pub mod cache_under_load;

faultline_protocol::family![cache_beside_database::CacheBesideDatabase, cache_under_load::CacheUnderLoad,];

#[cfg(test)]
mod tests {
    faultline_testkit::family_helpers!(super::PROTOCOLS);
}
