//! Load balancing.

// Derived code names `::faultline::derived`.
extern crate faultline_protocol as faultline;

pub mod comparison;
mod deprecated;
pub mod load_balancer;

faultline_protocol::family![load_balancer::LoadBalancer,];

#[cfg(test)]
mod tests {
    faultline_testkit::family_helpers!(super::PROTOCOLS);
}
