//! The catalogue: every protocol and every comparison, and the [`content`] of their files.

pub mod content;

use content::Packed;
use faultline_protocol::Protocol;
use faultline_protocol::comparison::Comparison;

const FAMILIES: &[&[&dyn Protocol]] = &[
    faultline_transactions::protocols::<Packed>(),
    faultline_locks::protocols::<Packed>(),
    faultline_balancing::protocols::<Packed>(),
    faultline_sessions::protocols::<Packed>(),
    faultline_requests::protocols::<Packed>(),
    faultline_caching::protocols::<Packed>(),
    faultline_scaling::protocols::<Packed>(),
    faultline_replication::protocols::<Packed>(),
    faultline_consensus::protocols::<Packed>(),
    faultline_systems::protocols::<Packed>(),
];

/// Every protocol, crate by crate.
pub static CATALOGUE: &[&dyn Protocol] = &{
    let mut all = [FAMILIES[0][0]; protocol_count()];
    let mut family = 0;
    let mut filled = 0;
    while family < FAMILIES.len() {
        let (_, rest) = all.split_at_mut(filled);
        rest.split_at_mut(FAMILIES[family].len()).0.copy_from_slice(FAMILIES[family]);
        filled += FAMILIES[family].len();
        family += 1;
    }
    all
};

const fn protocol_count() -> usize {
    let mut family = 0;
    let mut count = 0;
    while family < FAMILIES.len() {
        count += FAMILIES[family].len();
        family += 1;
    }
    count
}

/// Every comparison, in the order of the families.
pub static COMPARISONS: &[&Comparison] = &[
    &faultline_transactions::comparison::TRANSACTIONS,
    &faultline_locks::comparison::LOCKS,
    &faultline_balancing::comparison::BALANCING,
    &faultline_balancing::comparison::HASHING,
    &faultline_sessions::comparison::SESSIONS,
    &faultline_requests::comparison::IDEMPOTENCY,
    &faultline_requests::comparison::ORDERING,
    &faultline_caching::cache_beside_database::comparison::COMPARISON,
    &faultline_scaling::peak_shaving::comparison::COMPARISON,
    &faultline_scaling::resharding::comparison::COMPARISON,
    &faultline_replication::comparison::CAP,
    &faultline_replication::comparison::STORES,
    &faultline_consensus::comparison::CONSENSUS,
    &faultline_consensus::leaders::LEADERS,
];
