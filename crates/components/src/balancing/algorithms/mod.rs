//! The load balancing algorithms, one per file.

mod bounded_load;
mod dubbo_ring;
mod dubbo_smooth;
mod envoy_ring;
mod ip_hash;
mod jump;
mod ketama;
mod least_active;
mod least_connections;
mod maglev;
mod modulo;
mod naive_weighted;
mod nginx_ring;
mod nginx_smooth;
mod random;
mod rendezvous;
mod round_robin;
mod shortest_response;
mod two_choices;
mod weighted_random;

pub use bounded_load::{BoundedLoad, capacity};
pub use dubbo_ring::DubboRing;
pub use dubbo_smooth::DubboSmooth;
pub use envoy_ring::EnvoyRing;
pub use ip_hash::IpHash;
pub use jump::{Jump, jump};
pub use ketama::{Ketama, points_of};
pub use least_active::LeastActive;
pub use least_connections::LeastConnections;
pub use maglev::{MAGLEV_SIZE_MAX, Maglev, is_prime};
pub use modulo::Modulo;
pub use naive_weighted::NaiveWeighted;
pub use nginx_ring::NginxRing;
pub use nginx_smooth::NginxSmooth;
pub use random::Random;
pub use rendezvous::Rendezvous;
pub use round_robin::RoundRobin;
pub use shortest_response::ShortestResponse;
pub use two_choices::TwoChoices;
pub use weighted_random::WeightedRandom;

use super::{Balancer, Fleet, Guarantee, Index, Request, Ring};
use serde::Serialize;

/// An algorithm's input besides membership.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AlgorithmInput {
    /// None: random or round robin.
    AtNothing,
    /// The providers' load.
    AtLoad,
    /// The request's key.
    AtKey,
}

/// One of the algorithms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Algorithm {
    Random,
    WeightedRandom,
    RoundRobin,
    NaiveWeighted,
    NginxSmooth,
    DubboSmooth,
    LeastActive,
    LeastConnections,
    ShortestResponse,
    TwoChoices,
    DubboRing,
    NginxRing,
    Ketama,
    EnvoyRing,
    BoundedLoad,
    Maglev,
    Jump,
    Rendezvous,
    Modulo,
    IpHash,
}

impl Algorithm {
    pub const ALL: [Algorithm; 20] = [
        Algorithm::Random,
        Algorithm::WeightedRandom,
        Algorithm::RoundRobin,
        Algorithm::NaiveWeighted,
        Algorithm::NginxSmooth,
        Algorithm::DubboSmooth,
        Algorithm::LeastActive,
        Algorithm::LeastConnections,
        Algorithm::ShortestResponse,
        Algorithm::TwoChoices,
        Algorithm::DubboRing,
        Algorithm::NginxRing,
        Algorithm::Ketama,
        Algorithm::EnvoyRing,
        Algorithm::BoundedLoad,
        Algorithm::Maglev,
        Algorithm::Jump,
        Algorithm::Rendezvous,
        Algorithm::Modulo,
        Algorithm::IpHash,
    ];

    /// Its name in links and on the command line: lower case, words joined by hyphens.
    pub const fn key(self) -> &'static str {
        match self {
            Algorithm::Random => "random",
            Algorithm::WeightedRandom => "weighted-random",
            Algorithm::RoundRobin => "round-robin",
            Algorithm::NaiveWeighted => "naive-weighted",
            Algorithm::NginxSmooth => "nginx-smooth",
            Algorithm::DubboSmooth => "dubbo-smooth",
            Algorithm::LeastActive => "least-active",
            Algorithm::LeastConnections => "least-connections",
            Algorithm::ShortestResponse => "shortest-response",
            Algorithm::TwoChoices => "two-choices",
            Algorithm::DubboRing => "dubbo-ring",
            Algorithm::NginxRing => "nginx-ring",
            Algorithm::Ketama => "ketama",
            Algorithm::EnvoyRing => "envoy-ring",
            Algorithm::BoundedLoad => "bounded-load",
            Algorithm::Maglev => "maglev",
            Algorithm::Jump => "jump",
            Algorithm::Rendezvous => "rendezvous",
            Algorithm::Modulo => "modulo",
            Algorithm::IpHash => "ip-hash",
        }
    }

    pub fn of(key: &str) -> Option<Algorithm> {
        Algorithm::ALL.into_iter().find(|algorithm| algorithm.key() == key)
    }

    pub const fn input(self) -> AlgorithmInput {
        match self {
            Algorithm::LeastActive
            | Algorithm::LeastConnections
            | Algorithm::ShortestResponse
            | Algorithm::TwoChoices => AlgorithmInput::AtLoad,
            Algorithm::DubboRing
            | Algorithm::NginxRing
            | Algorithm::Ketama
            | Algorithm::EnvoyRing
            | Algorithm::BoundedLoad
            | Algorithm::Maglev
            | Algorithm::Jump
            | Algorithm::Rendezvous
            | Algorithm::Modulo
            | Algorithm::IpHash => AlgorithmInput::AtKey,
            _ => AlgorithmInput::AtNothing,
        }
    }

    /// The algorithm in its initial state.
    pub fn picker(self, settings: &Settings) -> Picker {
        match self {
            Algorithm::Random => Picker::Random(Random),
            Algorithm::WeightedRandom => Picker::WeightedRandom(WeightedRandom),
            Algorithm::RoundRobin => Picker::RoundRobin(RoundRobin::default()),
            Algorithm::NaiveWeighted => Picker::NaiveWeighted(NaiveWeighted::default()),
            Algorithm::NginxSmooth => Picker::NginxSmooth(NginxSmooth::default()),
            Algorithm::DubboSmooth => Picker::DubboSmooth(DubboSmooth::default()),
            Algorithm::LeastActive => Picker::LeastActive(LeastActive),
            Algorithm::LeastConnections => Picker::LeastConnections(LeastConnections::default()),
            Algorithm::ShortestResponse => Picker::ShortestResponse(ShortestResponse),
            Algorithm::TwoChoices => Picker::TwoChoices(TwoChoices::default()),
            Algorithm::DubboRing => Picker::DubboRing(DubboRing::new(settings.virtual_nodes)),
            Algorithm::NginxRing => Picker::NginxRing(NginxRing::default()),
            Algorithm::Ketama => Picker::Ketama(Ketama::default()),
            Algorithm::EnvoyRing => Picker::EnvoyRing(EnvoyRing::new(settings.ring_size)),
            Algorithm::BoundedLoad => {
                Picker::BoundedLoad(BoundedLoad::new(settings.ring_size, settings.factor_hundredths))
            }
            Algorithm::Maglev => Picker::Maglev(Maglev::new(settings.table_size)),
            Algorithm::Jump => Picker::Jump(Jump::default()),
            Algorithm::Rendezvous => Picker::Rendezvous(Rendezvous::default()),
            Algorithm::Modulo => Picker::Modulo(Modulo::default()),
            Algorithm::IpHash => Picker::IpHash(IpHash::default()),
        }
    }
}

/// Tuning parameters, with the products' defaults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// Virtual nodes per provider on Dubbo's ring (`hash.nodes`, 160), rounded down to a multiple of four.
    pub virtual_nodes: u32,
    /// The minimum size of Envoy's ring (`minimum_ring_size`, 1,024).
    pub ring_size: u32,
    /// The size of Maglev's table, a prime (Envoy's `table_size`, 65,537).
    pub table_size: u32,
    /// The load bound as a percentage of the average load (HAProxy recommends a `hash-balance-factor` of 125 to 200).
    pub factor_hundredths: u32,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings { virtual_nodes: 160, ring_size: 1_024, table_size: 65_537, factor_hundredths: 125 }
    }
}

/// Any of the algorithms with its state, as plain data: part of a balancer's state.
#[derive(Clone, Serialize)]
pub enum Picker {
    Random(Random),
    WeightedRandom(WeightedRandom),
    RoundRobin(RoundRobin),
    NaiveWeighted(NaiveWeighted),
    NginxSmooth(NginxSmooth),
    DubboSmooth(DubboSmooth),
    LeastActive(LeastActive),
    LeastConnections(LeastConnections),
    ShortestResponse(ShortestResponse),
    TwoChoices(TwoChoices),
    DubboRing(DubboRing),
    NginxRing(NginxRing),
    Ketama(Ketama),
    EnvoyRing(EnvoyRing),
    BoundedLoad(BoundedLoad),
    Maglev(Maglev),
    Jump(Jump),
    Rendezvous(Rendezvous),
    Modulo(Modulo),
    IpHash(IpHash),
}

impl Picker {
    fn inner_mut(&mut self) -> &mut dyn Balancer {
        match self {
            Picker::Random(balancer) => balancer,
            Picker::WeightedRandom(balancer) => balancer,
            Picker::RoundRobin(balancer) => balancer,
            Picker::NaiveWeighted(balancer) => balancer,
            Picker::NginxSmooth(balancer) => balancer,
            Picker::DubboSmooth(balancer) => balancer,
            Picker::LeastActive(balancer) => balancer,
            Picker::LeastConnections(balancer) => balancer,
            Picker::ShortestResponse(balancer) => balancer,
            Picker::TwoChoices(balancer) => balancer,
            Picker::DubboRing(balancer) => balancer,
            Picker::NginxRing(balancer) => balancer,
            Picker::Ketama(balancer) => balancer,
            Picker::EnvoyRing(balancer) => balancer,
            Picker::BoundedLoad(balancer) => balancer,
            Picker::Maglev(balancer) => balancer,
            Picker::Jump(balancer) => balancer,
            Picker::Rendezvous(balancer) => balancer,
            Picker::Modulo(balancer) => balancer,
            Picker::IpHash(balancer) => balancer,
        }
    }

    fn inner(&self) -> &dyn Balancer {
        match self {
            Picker::Random(balancer) => balancer,
            Picker::WeightedRandom(balancer) => balancer,
            Picker::RoundRobin(balancer) => balancer,
            Picker::NaiveWeighted(balancer) => balancer,
            Picker::NginxSmooth(balancer) => balancer,
            Picker::DubboSmooth(balancer) => balancer,
            Picker::LeastActive(balancer) => balancer,
            Picker::LeastConnections(balancer) => balancer,
            Picker::ShortestResponse(balancer) => balancer,
            Picker::TwoChoices(balancer) => balancer,
            Picker::DubboRing(balancer) => balancer,
            Picker::NginxRing(balancer) => balancer,
            Picker::Ketama(balancer) => balancer,
            Picker::EnvoyRing(balancer) => balancer,
            Picker::BoundedLoad(balancer) => balancer,
            Picker::Maglev(balancer) => balancer,
            Picker::Jump(balancer) => balancer,
            Picker::Rendezvous(balancer) => balancer,
            Picker::Modulo(balancer) => balancer,
            Picker::IpHash(balancer) => balancer,
        }
    }
}

impl Balancer for Picker {
    fn guarantees(&self) -> &'static [Guarantee] {
        self.inner().guarantees()
    }

    fn pick(&mut self, request: &Request, fleet: &Fleet) -> Option<Index> {
        self.inner_mut().pick(request, fleet)
    }

    fn failed(&mut self, provider: Index, fleet: &Fleet) {
        self.inner_mut().failed(provider, fleet);
    }

    fn ring(&mut self, fleet: &Fleet) -> Option<&Ring> {
        self.inner_mut().ring(fleet)
    }

    fn position(&self, key: &[u8]) -> Option<u64> {
        self.inner().position(key)
    }

    fn is_full(&self, provider: Index, fleet: &Fleet) -> bool {
        self.inner().is_full(provider, fleet)
    }

    fn table(&mut self, fleet: &Fleet) -> Option<&[Index]> {
        self.inner_mut().table(fleet)
    }
}
