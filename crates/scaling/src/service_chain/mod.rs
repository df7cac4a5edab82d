//! # A chain of services
//!
//! **The problem.** One system has become several that call each other. A click needs all of them, so their delays
//! add up and their chances of success multiply. Each hides what it can of this by trying again.
//!
//! **What goes wrong.** Retries multiply too: three tries at each of five layers are 243 calls at the store. And they
//! feed themselves. Once a call waits in the store's queue for longer than its caller does, every call times out and
//! is repeated; if the repeats are more than the store can do, the queue grows although its first cause is long gone.
//! The store is fully busy then, and all of its work is for callers who have left. (It takes workers enough to fill
//! that queue: a service with fewer than the store serves within a time-out holds the flood back.)
//!
//! **The idea.** Bound what a click may cost. One layer retries, or each from a *budget* that first tries earn. A
//! *deadline* travels with the call, and whoever is late stops. A full queue refuses at once, and a refusal is final.
//! A *breaker* stops calling what keeps failing, and a *pool* for each callee keeps workers for the others.
//!
//! **Where to read.** [`service`] is one layer, with the [`guards`] on its calls; [`store`] is the bottleneck, and
//! [`users`] the load. [`settings`] says who calls whom.
//!
//! **Sources.** M. Brooker, *Timeouts, retries, and backoff with jitter*. · B. Beyer et al., *Site Reliability
//! Engineering*, chapters 21 and 22. · N. Bronson et al., *Metastable Failures in Distributed Systems*, 2021. · gRPC,
//! *Deadlines*. · Resilience4j, *CircuitBreaker*.

mod alarms;
mod cards;
mod charting;
pub mod guards;
mod measures;
pub mod message;
mod narration;
mod panels;
pub mod properties;
pub mod service;
pub mod settings;
pub mod store;
#[cfg(test)]
mod tests;
pub mod users;
mod words;
mod worker_limit;

use faultline_check::Measure;
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::BeginsCharting;
use faultline_protocol::{Value, Values};
use faultline_sim::fault::Fault;
use faultline_sim::time::TIME_MAX_MICROS;
use faultline_sim::trace::{self, Ending, Trace};
use properties::claim;
use service::Service;
use settings::{Breakers, LATENCY, SecondPath, Settings};
use store::Store;
use users::Users;

/// The protocol of this folder.
pub struct ServiceChain;

faultline_protocol::scenarios!(ServiceChain, "service_chain");

fn is_store(node: NodeId, topology: &Topology) -> bool {
    topology.name(node).starts_with("db")
}

impl Definition for ServiceChain {
    type Settings = Settings;
    const ID: &'static str = "service-chain";
    const FAMILY: Family = Family::Scaling;
    const NAME: Text = Text::new("Chain of services", "服务调用链");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const INTERVENTIONS: &'static [Intervention] = words::INTERVENTIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] =
        &["few-calls", "no-work-for-nobody", "recovers", "goodput", "answered", "contained", "breaker-probes"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["timeout", "patience"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        // Nobody has a disk.
        let fsync = Distribution::Fixed(Span::ZERO);
        let service = |name, number| {
            node::<Service>(name, Text::new("Service", "服务"), Position::Service(number), fsync, settings)
        };
        let store = |name, title, position| node::<Store>(name, title, position, fsync, settings);
        let mut nodes = vec![node::<Users>("u", Text::new("Users", "用户"), Position::Initiator, fsync, settings)];
        nodes.extend((1..=settings.depth).zip(["a", "b", "c", "d", "e"]).map(|(number, name)| service(name, number)));
        nodes.push(store("db", Text::new("Database", "数据库"), Position::Store));
        if settings.side_service().is_some() {
            nodes.push(service("x", 6));
        }
        if matches!(settings.second_path, SecondPath::Service | SecondPath::Shard) {
            nodes.push(store("db2", Text::new("Database 2", "数据库 2"), Position::Service(7)));
        }
        Topology::of(nodes, Distribution::Fixed(LATENCY), LATENCY)
    }

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_judged(settings: &Settings, property: &Property) -> bool {
        match property.id {
            id if id == claim::FEW_CALLS.id || id == claim::NO_WASTE.id => true,
            id if id == claim::ONE_ORDER.id => settings.creates_orders,
            id if id == claim::BREAKER_PROBES.id => settings.breakers != Breakers::Off,
            id => id == properties::owed_to_users(settings).id,
        }
    }

    fn cards(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(&moment.view(), settings)
    }

    fn label(message: &trace::Message, _moment: &Moment, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, settings))
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn panels(moment: &Moment, _world: &World, _settings: &Settings) -> Vec<Panel> {
        panels::panels(&moment.view())
    }

    fn measures(trace: &Trace, topology: &Topology, faults: &[Fault], ending: Ending) -> Vec<Measure> {
        measures::measures(trace, topology, faults, ending)
    }

    fn answering(settings: &Settings) -> &'static [&'static str] {
        match worker_limit::below_timeout(settings) {
            Some(_) => &["store-calls", "answered", "wasted-calls", "queued-calls", "work-in-flight"],
            None => &["store-calls", "answered", "wasted-calls"],
        }
    }

    fn published(settings: &Settings) -> Option<Measure> {
        measures::closed_form(settings)
    }

    fn charting() -> Option<BeginsCharting> {
        Some(charting::charting)
    }

    fn under_load(values: &Values, requests: u32) -> Option<(Values, Span)> {
        let settings = Some(Settings::of(values)).filter(Settings::is_load)?;
        let mut values = values.clone();
        values.set("clicks", Value::Number(requests));
        // Room for arrivals that happen to come slowly.
        let lasting = settings.between_clicks().times(2 * u64::from(requests) + 20) + settings.patience;
        Some((values, lasting.min(Span::micros(TIME_MAX_MICROS))))
    }
}
