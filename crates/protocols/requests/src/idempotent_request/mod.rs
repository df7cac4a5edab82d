//! # An idempotent request
//!
//! **The problem.** A client that times out cannot know whether it was charged. It must be able to retry safely.
//!
//! **The idea.** The client sends the same *idempotency key* with every attempt. The service stores one record per
//! key, with the response, under a unique index, in the same local transaction as the charge. If that is impossible,
//! it first *claims* the key with a lease, and then either fences the charge with the claim's version or passes a key
//! downstream.
//!
//! The usual Redis design claims the key with `SET NX PX`, charges, and overwrites the claim with the response. It
//! handles lost responses and concurrent retries. But the key can expire, be evicted or be lost in a failover while the
//! charge stays, so the system that charges must still deduplicate.
//!
//! **What can go wrong.** If the record and the charge are not atomic, a crash or a concurrent request between them
//! causes a double charge, a confirmation without a charge, or a lockout. A status query that returns “not found”
//! shows only that nothing has committed yet: the request may still arrive, unless the client closes the payment.
//!
//! **Where to read.** [`way`] has the strategies, [`instance`] executes them, and [`tables`] is the schema.
//!
//! **Sources.** IETF draft, *The Idempotency-Key HTTP Header Field*. · Stripe, *Idempotent requests*. · B. Leach,
//! rocket-rides-atomic. · AWS Powertools and the Idempo gem, for Redis.

mod cards;
pub mod client;
pub(crate) mod instance;
mod labels;
mod measures;
pub(crate) mod message;
mod narration;
mod operations;
mod panels;
pub mod properties;
pub(crate) mod provider;
mod redis_value;
pub(crate) mod settings;
pub mod strategy;
pub(crate) mod tables;
#[cfg(test)]
mod tests;
mod words;

use client::Client;
use faultline_check::{Finished, Measure};
use faultline_components::redis::{log::Persistence, server as redis};
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::trace;
use instance::Instance;
use message::Message;
use properties::property;
use provider::Provider;
use settings::{OnTimeout, Plan, Settings};
use tables::Store;

type Redis = redis::Server<Message>;

/// The idempotent request protocol.
pub struct IdempotentRequest;

impl Definition for IdempotentRequest {
    type Settings = Settings;
    const ID: &'static str = "idempotent-request";
    const FAMILY: Family = Family::Requests;
    const NAME: Text = Text::new("Idempotent request", "接口幂等");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const CUSTOM_FAULTS: &'static [CustomFault] = words::CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["not-locked-out"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["lease", "timeout"];

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_checked(settings: &Settings, property: &Property) -> bool {
        match property.id {
            id if id == property::RIGHT_AMOUNT.id => settings.plan == Plan::OtherAmount,
            id if id == property::OWN_RECEIPT.id => settings.plan == Plan::TwoCustomers,
            id if id == property::UNPAID_IS_TRUE.id => settings.is_sandbox || settings.on_timeout != OnTimeout::Retry,
            _ => true,
        }
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(settings.fsync);
        let mut nodes = Vec::new();
        let clients = [("c", Position::Initiator), ("c2", Position::Service(4))];
        for (customer, (name, position)) in (1..=settings.customers()).zip(clients) {
            let title = match settings.customers() {
                1 => Text::new("Client", "客户端"),
                _ => say!("Client {customer}", "客户端 {customer}"),
            };
            nodes.push(node::<Client>(name, title, position, fsync, &(*settings, customer)));
        }
        for (number, name) in (1..=settings.instances).zip(["s1", "s2", "s3"]) {
            nodes.push(node::<Instance>(
                name,
                Text::new("Instance", "实例"),
                Position::Service(number),
                fsync,
                settings,
            ));
        }
        nodes.push(node::<Store>(
            "db",
            Text::new("Database", "数据库"),
            Position::Store,
            fsync,
            &tables::initial(settings),
        ));
        if settings.uses_redis() {
            for (name, number, master) in [("r1", 6, None), ("r2", 7, Some(settings.redis()))] {
                let clients = (0..settings.instances).map(|index| settings.instance(index)).collect();
                let setup = redis::Setup { persistence: Persistence::None, master, clients, restart_delay: Span::ZERO };
                nodes.push(node::<Redis>(
                    name,
                    Text::new("Redis", "Redis（服务器）"),
                    Position::Service(number),
                    fsync,
                    &setup,
                ));
            }
        }
        if settings.strategy.calls_provider() {
            nodes.push(node::<Provider>("p", Text::new("Provider", "支付渠道"), Position::Service(5), fsync, settings));
        }
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Client>(topology)
    }

    fn depends_on_clocks(settings: &Settings) -> bool {
        use strategy::Strategy::*;
        !matches!(settings.strategy, Transaction | Memory | LookFirst | ChargeFirst | RowFirst | TokenFirst | TokenLast)
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        match key {
            "lease" | "errors" => {
                settings.strategy.steps().contains(&strategy::Step::Claim) || settings.strategy.claims_in_redis()
            }
            "retention-hours" => settings.strategy.claims_in_redis(),
            "provider" => settings.strategy.steps().contains(&strategy::Step::CallProvider),
            _ => true,
        }
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        operations::narrate(context).or_else(|| narration::narrate(context))
    }

    fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, world, settings)
    }

    fn label(message: &trace::Message, context: &EventContext, _settings: &Settings) -> Option<MessageLabel> {
        labels::label(message.payload.get()?, context)
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        let mut measures = measures::measures(run);
        // It counts from the start of the run, so it would include the time between the user's clicks.
        if run.faults.iter().any(|fault| matches!(fault, Fault::CustomFault { key: operations::PAY, .. })) {
            measures.retain(|measure| measure.id != "answer-time");
        }
        measures
    }

    fn panels(context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(&context.view(), world, settings)
    }
}
