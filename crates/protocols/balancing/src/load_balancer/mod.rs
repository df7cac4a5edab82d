//! # Load balancer
//!
//! A *balancer* routes each request to a *provider* with one of the algorithms in
//! [`balancing`](faultline_components::balancing). Its view consists of configured weights, its own in-flight counts and
//! response times, and health checks. Balancers share no state. A failed request is retried on a different provider.
//!
//! **Failure modes.** Requests go to a crashed provider until an active or passive check detects it. A slow provider
//! still passes health checks. A dropped check looks like a crash and remaps keys needlessly. A hot key overloads its
//! owner however even the ring is. Balancers with stale counts herd onto one provider. Each algorithm is checked against
//! its own guarantees ([`Guarantee`]) and those common to all balancers.
//!
//! **Modules.** [`balancer`], [`provider`] and [`client`] are the roles; see also [`settings`] and [`properties`].
//!
//! **Sources.** Those of the algorithms, and: nginx, `ngx_http_upstream_module` (`max_fails`, `fail_timeout`, `backup`) and
//! `ngx_http_upstream_round_robin.c`. · HAProxy, *Configuration Manual* (`inter`, `fall`, `rise`). · Envoy, *Outlier detection*,
//! and `outlier_detection_impl.cc`. · Dubbo, *Load balancing* and *Cluster fault tolerance*. ·
//! M. Mitzenmacher, *How Useful Is Old Information?*, 2000 (stale views).

pub(crate) mod balancer;
mod cards;
mod charting;
pub mod client;
mod hashing;
mod layout;
mod measures;
pub mod message;
mod narration;
mod operations;
mod panels;
mod picks;
pub mod properties;
pub(crate) mod provider;
mod ring_sandbox;
#[cfg(test)]
mod sandbox_tests;
pub(crate) mod seen;
pub(crate) mod settings;
mod words;

use balancer::Balancer;
use client::Client;
use faultline_check::{Finished, Measure};
use faultline_components::balancing::algorithms::AlgorithmInput;
use faultline_components::balancing::{Algorithm, Guarantee};
use faultline_protocol::parameter::SandboxRange;
use faultline_protocol::placement::Hashing;
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::BeginsCharting;
use faultline_protocol::{Value, Values};
use faultline_sim::random::Zipf;
use faultline_sim::trace;
use layout::BALANCER_NAMES;
use message::Message;
use provider::Provider;
use settings::{PROVIDERS_MAX, STANDBY_MAX, Settings};
use std::sync::Arc;

/// The load balancer protocol.
pub struct LoadBalancer;

fn is_provider(node: NodeId, topology: &Topology) -> bool {
    topology.name(node).starts_with('p')
}

static CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: "join",
        name: Text::new("Join the pool", "加入"),
        help: Text::new(
            "It registers with the balancers and starts receiving requests.",
            "向各负载均衡器注册，此后可以收到请求。",
        ),
        applies: is_provider,
        arguments: &[],
    },
    CustomFault {
        key: "leave",
        name: Text::new("Leave the pool", "下线"),
        help: Text::new(
            "Graceful shutdown: it deregisters and drains its in-flight requests.",
            "优雅下线：先注销，再处理完在途请求。",
        ),
        applies: is_provider,
        arguments: &[],
    },
];

/// The Zipf exponent in thousandths. Web requests measure 0.64 to 0.83 (Breslau et al., 1999).
const ZIPF_EXPONENT: u32 = 800;
/// Additional balancers are positioned after all providers.
const EXTRA_BALANCERS_OFFSET: u8 = (PROVIDERS_MAX + STANDBY_MAX) as u8;

impl Definition for LoadBalancer {
    type Settings = Settings;
    const ID: &'static str = "load-balancer";
    const VERSION: u16 = 2;
    const FAMILY: Family = Family::Balancing;
    const NAME: Text = Text::new("Load balancer", "负载均衡器");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const CUSTOM_FAULTS: &'static [CustomFault] = CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &[
        "exact-cycles",
        "keys-stay",
        "bounded-load",
        "least-busy",
        "dead-get-nothing",
        "counted-once",
        "every-request-answered",
    ];
    const KEY_TIMEOUTS: &'static [&'static str] = &["timeout", "check-every"];
    const NATURAL_LIMITS: &'static [&'static str] = &["ejected-percent"];
    // Every change to a sandbox's pool rebuilds the ring and looks up every key.
    const SANDBOX_RANGES: &'static [SandboxRange] = &[
        SandboxRange::numbers("virtual-nodes", 1..=160),
        SandboxRange::numbers("keys", 1..=100),
        SandboxRange::numbers("ring-size", 1..=1_024),
        SandboxRange::times("every", Span::millis(8)..=DURATION_MAX),
    ];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["unanswered", "try-again"];

    fn applies(settings: &Settings, key: &str) -> bool {
        match key {
            "slow-factor" => settings.slow().is_some(),
            "hashed-traffic" => settings.is_sandbox && settings.algorithm.input() == AlgorithmInput::AtKey,
            _ if !settings.is_sandbox => true,
            "virtual-nodes" => matches!(settings.algorithm, Algorithm::DubboRing | Algorithm::EnvoyRing),
            "ring-size" => settings.algorithm == Algorithm::BoundedLoad,
            "arrivals" | "every" | "fail-timeout" => settings.has_endless_traffic(),
            "requests" | "check-every" | "fall" | "rise" => false,
            _ => true,
        }
    }

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn topology(settings: &Settings) -> Topology {
        // No node has a disk.
        let fsync = Distribution::Fixed(Span::ZERO);
        let clients = client::Setup { settings: *settings, zipf: Arc::new(Zipf::new(settings.keys, ZIPF_EXPONENT)) };
        let title = Text::new("Clients", "客户端");
        let mut nodes = vec![node::<Client>("c", title, Position::Initiator, fsync, &clients)];
        for (number, name) in (0..settings.balancers as u8).zip(BALANCER_NAMES) {
            let position =
                if number == 0 { Position::Decider } else { Position::Service(EXTRA_BALANCERS_OFFSET + number) };
            nodes.push(node::<Balancer>(name, Text::new("Balancer", "负载均衡器"), position, fsync, settings));
        }
        for index in settings.provider_indices() {
            let title = settings.provider_title();
            let position = Position::Service(1 + index as u8);
            nodes.push(node::<Provider>(settings.name(index), title, position, fsync, &(*settings, index)));
        }
        Topology::of(nodes, Distribution::Fixed(settings.latency), settings.latency)
    }

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Client>(topology)
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures::measures(run)
    }

    fn charting() -> Option<BeginsCharting> {
        Some(charting::charting)
    }

    fn under_load(values: &Values, requests: u32) -> Option<(Values, Span)> {
        if values.is_sandbox() {
            return None;
        }

        let mut values = values.clone();
        values.set("requests", Value::Number(requests));
        let time_limit = charting::time_limit(values.time("every"), &Settings::of(&values));
        Some((values, time_limit))
    }

    fn is_checked(settings: &Settings, property: &Property) -> bool {
        let guarantee = match property.id {
            // A failover interrupts a cycle, and that is no failure of the balancer.
            id if id == properties::property::EXACT_CYCLES.id && settings.is_sandbox => return false,
            id if id == properties::property::EXACT_CYCLES.id => Guarantee::WeightedCycles,
            id if id == properties::property::KEYS_STAY.id => Guarantee::KeysStay,
            id if id == properties::property::BOUNDED.id => Guarantee::BoundedLoad,
            id if id == properties::property::LEAST_BUSY.id => Guarantee::LeastBusy,
            // A sandbox's traffic may be endless, and its clients forget their requests in a crash.
            id if id == properties::property::ANSWERED.id => return !settings.is_sandbox,
            // The other properties apply to every algorithm.
            _ => return true,
        };
        settings.guarantees(guarantee)
    }

    fn cards(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, settings)
    }

    fn label(message: &trace::Message, context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, context, settings))
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn panels(context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(context, world, settings)
    }

    fn hashing() -> Option<&'static Hashing> {
        Some(&hashing::HASHING)
    }

    fn hashed_key(message: &trace::Message) -> Option<u32> {
        match *message.payload.get()? {
            Message::Request { key, .. } | Message::Call { key, .. } => Some(key),
            _ => None,
        }
    }
}
