//! Display names of the algorithms, in form order.

use super::Algorithm;
use faultline_protocol::prelude::*;

impl Choices for Algorithm {
    const ALL: &'static [Choice] = &[
        word(Algorithm::NginxSmooth.key(), "smooth weighted round robin (nginx)", "平滑加权轮询（nginx）"),
        word(Algorithm::DubboSmooth.key(), "smooth weighted round robin (Dubbo)", "平滑加权轮询（Dubbo）"),
        word(Algorithm::NaiveWeighted.key(), "naive weighted round robin", "普通加权轮询"),
        word(Algorithm::RoundRobin.key(), "round robin", "轮询"),
        word(Algorithm::Random.key(), "random", "随机"),
        word(Algorithm::WeightedRandom.key(), "weighted random", "加权随机"),
        word(Algorithm::LeastActive.key(), "least active (Dubbo)", "最少活跃（Dubbo leastactive）"),
        word(Algorithm::LeastConnections.key(), "least connections (nginx)", "最少连接（nginx least_conn）"),
        word(Algorithm::ShortestResponse.key(), "shortest response (Dubbo)", "最短响应（Dubbo shortestresponse）"),
        word(Algorithm::TwoChoices.key(), "power of two choices", "随机二选一（P2C）"),
        word(Algorithm::DubboRing.key(), "consistent hashing (Dubbo)", "一致性哈希（Dubbo）"),
        word(Algorithm::NginxRing.key(), "consistent hashing (nginx)", "一致性哈希（nginx hash … consistent）"),
        word(Algorithm::Ketama.key(), "ketama (libmemcached)", "ketama（libmemcached）"),
        word(Algorithm::EnvoyRing.key(), "ring hash (Envoy)", "一致性哈希（Envoy ring hash）"),
        word(Algorithm::BoundedLoad.key(), "consistent hashing with bounded loads", "有界负载的一致性哈希"),
        word(Algorithm::Maglev.key(), "Maglev", "Maglev"),
        word(Algorithm::Jump.key(), "jump consistent hash", "跳跃哈希（jump hash）"),
        word(Algorithm::Rendezvous.key(), "rendezvous hashing", "最高随机权重（rendezvous）"),
        word(Algorithm::Modulo.key(), "modulo", "取模"),
        word(Algorithm::IpHash.key(), "IP hash (nginx)", "IP 哈希（nginx）"),
    ];

    fn of(key: &str) -> Algorithm {
        Algorithm::of(key).unwrap_or(Algorithm::NginxSmooth)
    }
}
