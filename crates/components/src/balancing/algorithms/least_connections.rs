//! nginx's `least_conn`: the provider with the fewest in-flight requests per unit of weight; ties are broken by smooth
//! weighted round robin.
//!
//! Source: nginx, `ngx_http_upstream_least_conn_module.c`. Without a shared-memory `zone`, each worker process keeps
//! its own counts, so several balancers here correspond to several nginx workers.

use super::NginxSmooth;
use crate::balancing::{Balancer, Fleet, Guarantee, Index, Provider, Request};
use serde::Serialize;

/// nginx's `least_conn`.
#[derive(Clone, Debug, Default, Serialize)]
pub struct LeastConnections {
    turns: NginxSmooth,
}

/// Compares in-flight requests per unit of weight.
fn compare(one: &Provider, other: &Provider) -> std::cmp::Ordering {
    let load = |of: &Provider, by: &Provider| u64::from(of.in_flight) * u64::from(by.weight);
    load(one, other).cmp(&load(other, one))
}

impl Balancer for LeastConnections {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[Guarantee::LeastBusyByWeight]
    }

    fn pick(&mut self, _request: &Request, fleet: &Fleet) -> Option<Index> {
        let (first, least) = fleet.available().min_by(|(_, one), (_, other)| compare(one, other))?;
        let is_least = |provider: &Provider| compare(provider, least).is_eq();
        if fleet.available().filter(|(_, provider)| is_least(provider)).count() == 1 {
            return Some(first);
        }
        self.turns.pick_among(fleet, is_least)
    }

    fn failed(&mut self, provider: Index, fleet: &Fleet) {
        self.turns.failed(provider, fleet);
    }
}
