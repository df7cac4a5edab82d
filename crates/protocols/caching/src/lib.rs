//! Caching protocols: consistency with the database, and behaviour under load.

// Derived code names `::faultline::derived`.
extern crate faultline_protocol as faultline;

pub mod cache_beside_database;
pub mod cache_under_load;
mod deprecated;

faultline_protocol::family![cache_beside_database::CacheBesideDatabase, cache_under_load::CacheUnderLoad,];

#[cfg(test)]
mod tests {
    faultline_testkit::family_helpers!(super::PROTOCOLS);
}
