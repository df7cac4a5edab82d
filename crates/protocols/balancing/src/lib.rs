//! Load balancing: how a balancer spreads requests over providers that are slow, fail, join or leave.
//!
//! The family has one protocol, [`load_balancer::LoadBalancer`], with a setting for the algorithm. The algorithms
//! themselves are in [`faultline_components::balancing`]; this crate has the nodes that run them, their properties and
//! their pictures. [`comparison`] compares the algorithms, and the ways of hashing a key.
//!
//! Start reading at [`load_balancer`], and then at its roles: `balancer.rs`, `provider.rs` and `client.rs`.
//!
//! The protocol's `mod.rs` describes the problem and implements `Definition`, and `CONTRIBUTING.md` lists the other
//! files. [`protocols`] lists it for the catalogue.

pub mod comparison;
pub mod load_balancer;

faultline_protocol::family![load_balancer::LoadBalancer,];

#[cfg(test)]
mod tests {
    faultline_testkit::family_helpers!(super::PROTOCOLS);
}
