//! The offered load: the work that each tier would receive if no tier in front of it were saturated.
//!
//! A run cannot measure it, because a saturated tier holds requests back. It follows from the request mix and the routes.

use super::roles::HALVES;
use super::simulation::STOCK;
use super::{BUYERS, Layout, Load, Request, TierKind, Usage, Visit};

/// Rates are in ten-thousandths: a percentage of requests times a percentage of cache hits.
const RATE_SCALE: u64 = 10_000;

impl Layout<'_> {
    /// A tier's capacity and offered load, before a run has admitted anything. In a sale, during the sale's second.
    pub fn demand(self, tier: TierKind) -> Usage {
        let mut scaled = [0; 4];
        for request in Request::ALL {
            let halves: u64 = self.route(request).into_iter().map(|visit| self.halves(visit, tier)).sum();
            scaled[request.kind() as usize] += self.scaled_rate(request) * halves;
        }
        // Rounds the running total, so that rounding errors don't add up.
        let unit = RATE_SCALE * HALVES;
        let mut total = 0;
        let offered = scaled.map(|work| {
            let before = (total + unit / 2) / unit;
            total += work;
            (total + unit / 2) / unit - before
        });
        let capacity = u64::from(self.machines(tier)) * u64::from(self.capacity(tier));
        Usage { tier, capacity, offered, asked: [0; 4] }
    }

    /// The fraction of all requests that are of this type.
    pub fn share(self, request: Request) -> f64 {
        let all: u64 = Request::ALL.into_iter().map(|other| self.scaled_rate(other)).sum();
        self.scaled_rate(request) as f64 / all as f64
    }

    /// The work that a visit causes at a tier, in halves: each replica replays a write at half its cost.
    fn halves(self, visit: Visit, tier: TierKind) -> u64 {
        let halves_per_unit = match (visit.tier, tier) {
            _ if visit.tier == tier => HALVES,
            (TierKind::Database(written), TierKind::Copies(replicated)) if visit.writes && written == replicated => {
                self.replicas_per_primary(tier).into()
            }
            _ => 0,
        };
        u64::from(visit.work) * halves_per_unit
    }

    fn scaled_rate(self, request: Request) -> u64 {
        let load = self.0.load;
        let assumptions = &self.0.assumptions;
        let pages = assumptions.pages().unwrap_or(0);
        let steady = |share: u32| u64::from(load.rate()) * u64::from(share);
        let sale = |buyers: u32| if load == Load::Sale { u64::from(buyers) * RATE_SCALE } else { 0 };
        match request {
            Request::PopularPage => steady(pages * assumptions.hits),
            Request::RarePage => steady(pages * (100 - assumptions.hits)),
            Request::Search => steady(100 * assumptions.searches),
            Request::OwnOrders => steady(100 * assumptions.own_orders),
            Request::Order => steady(100 * assumptions.orders),
            Request::Purchase => sale(STOCK),
            Request::LatePurchase => sale(BUYERS - STOCK),
        }
    }
}
