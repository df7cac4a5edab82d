//! # Retries in a chain of services
//!
//! **The problem.** A monolith has been split into services that call each other. A request needs all of them, so their
//! latencies add up and their availabilities multiply. Each masks what failures it can by retrying.
//!
//! **What goes wrong.** *Retry amplification*: three attempts at each of five layers are 243 database calls. Retries
//! also sustain themselves. Once the database's queueing delay exceeds the timeout, every call times out and is
//! retried; if the retries exceed its capacity, the queue keeps growing long after the trigger has gone. This is a
//! *metastable failure*: the database is fully busy, and its goodput is zero. (It takes enough workers to fill that
//! queue: a pool smaller than the number of calls served within one timeout acts as a concurrency limit.)
//!
//! **The idea.** Bound the cost of a request. Retry at one layer only, or within a *retry budget* earned by first
//! attempts. Propagate a *deadline*, and drop work that can't meet it. *Shed load* when a queue is full, and don't
//! retry the rejection. A *circuit breaker* stops calls to a failing dependency, and a *bulkhead* (one pool per
//! dependency) keeps workers free for the others.
//!
//! **Where to read.** [`service`] is one layer, with its budget and breaker in [`guards`]; [`store`] is the database,
//! and [`users`] the load generator. [`settings`] defines the call graph.
//!
//! **Sources.** M. Brooker, *Timeouts, retries, and backoff with jitter*. · B. Beyer et al., *Site Reliability
//! Engineering*, chapters 21 and 22. · N. Bronson et al., *Metastable Failures in Distributed Systems*, 2021. · gRPC,
//! *Deadlines*. · Resilience4j, *CircuitBreaker*.

mod cards;
mod charting;
pub(crate) mod guards;
mod measures;
pub(crate) mod message;
mod narration;
mod operations;
mod panels;
pub mod properties;
pub mod service;
pub(crate) mod settings;
pub(crate) mod store;
#[cfg(test)]
mod tests;
mod timer_queue;
pub(crate) mod users;
mod words;
mod worker_limit;

use faultline_check::{Finished, Measure};
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::BeginsCharting;
use faultline_protocol::{Value, Values};
use faultline_sim::time::TIME_MAX_MICROS;
use faultline_sim::trace;
use properties::property;
use service::Service;
use settings::{Breakers, LATENCY, SecondPath, Settings};
use store::Store;
use users::Users;

/// The service-chain protocol.
pub struct ServiceChain;

fn is_database(node: NodeId, topology: &Topology) -> bool {
    topology.name(node).starts_with("db")
}

impl Definition for ServiceChain {
    type Settings = Settings;
    const ID: &'static str = "service-chain";
    const FAMILY: Family = Family::Scaling;
    const NAME: Text = Text::new("Service chain", "服务调用链");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const CUSTOM_FAULTS: &'static [CustomFault] = words::CUSTOM_FAULTS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] =
        &["few-calls", "no-work-for-nobody", "recovers", "goodput", "answered", "contained", "breaker-probes"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["timeout", "user-timeout"];
    const NATURAL_LIMITS: &'static [&'static str] = &["budget", "errors"];
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const TIMEOUT_TIMERS: &'static [&'static str] = &["time-out"];

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        // No node has a disk.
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

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Users>(topology)
    }

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_checked(settings: &Settings, property: &Property) -> bool {
        match property.id {
            id if id == property::FEW_CALLS.id || id == property::NO_WASTE.id => true,
            id if id == property::ONE_ORDER.id => settings.creates_orders,
            id if id == property::BREAKER_PROBES.id => settings.breakers != Breakers::Off,
            id => id == properties::owed_to_users(settings).id,
        }
    }

    fn cards(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(&context.view(), settings)
    }

    fn label(message: &trace::Message, _context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, settings))
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn panels(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(&context.view(), settings)
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures::measures(run)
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
        // Leaves a margin for slow random arrivals.
        let lasting = settings.think_time().times(2 * u64::from(requests) + 20) + settings.user_timeout;
        Some((values, lasting.min(Span::micros(TIME_MAX_MICROS))))
    }
}
