//! # An idempotent request
//!
//! **The problem.** A client that gets no answer cannot know whether it has paid. It must be able to ask again.
//!
//! **The idea.** The client gives its intent a *key*, the same in every attempt. The service keeps one row for each
//! key, under a unique index, with the reply. Row and charge are one local transaction. Where they cannot be, the row
//! is *claimed* first, for a lease, and the charge is either fenced by the claim's number or made under a key of its
//! own.
//!
//! The usual Redis design claims the key with `SET NX PX`, charges, and overwrites the claim with the response. It
//! handles lost responses and concurrent retries. But the key can expire, be evicted or be lost in a failover while the
//! charge stays, so the system that charges must still deduplicate.
//!
//! **What can go wrong.** Wherever row and charge are two steps, a crash or a second request fits between them: the
//! customer pays twice, is told “paid” for nothing, or is locked out. And a client that *queries* instead of repeating
//! learns from “not found” only that nothing is committed yet: its request may still arrive, unless it closes the key.
//!
//! **Where to read.** [`way`] has the strategies, a line each; [`instance`] carries them out; [`tables`] is what is
//! durable.
//!
//! **Sources.** IETF draft, *The Idempotency-Key HTTP Header Field*. · Stripe, *Idempotent requests*. · B. Leach,
//! rocket-rides-atomic. · AWS Powertools and the Idempo gem, for Redis.

mod cards;
pub mod client;
pub mod instance;
mod labels;
mod measures;
pub mod message;
mod narration;
mod panels;
pub mod properties;
pub mod provider;
mod redis_value;
pub mod settings;
pub mod tables;
#[cfg(test)]
mod tests;
pub mod way;
mod words;

use client::Client;
use faultline_check::Measure;
use faultline_components::redis::{log::Persistence, server as redis};
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{self, Ending, Trace};
use instance::Instance;
use message::Message;
use properties::claim;
use provider::Provider;
use settings::{OnTimeout, Plan, Settings};
use tables::Store;

type Redis = redis::Server<Message>;

/// The protocol of this folder.
pub struct IdempotentRequest;

faultline_protocol::scenarios!(IdempotentRequest, "idempotent_request");

impl Definition for IdempotentRequest {
    type Settings = Settings;
    const ID: &'static str = "idempotent-request";
    const FAMILY: Family = Family::Requests;
    const NAME: Text = Text::new("Idempotent request", "接口幂等");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const INTERVENTIONS: &'static [Intervention] = words::INTERVENTIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["not-locked-out"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["lease", "timeout"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_judged(settings: &Settings, property: &Property) -> bool {
        match property.id {
            id if id == claim::RIGHT_AMOUNT.id => settings.plan == Plan::OtherAmount,
            id if id == claim::OWN_RECEIPT.id => settings.plan == Plan::TwoCustomers,
            id if id == claim::UNPAID_IS_TRUE.id => settings.on_timeout != OnTimeout::Retry,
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
                let clients = (0..settings.instances).map(|place| settings.instance(place)).collect();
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
        if settings.way.calls_provider() {
            nodes.push(node::<Provider>("p", Text::new("Provider", "支付渠道"), Position::Service(5), fsync, settings));
        }
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn depends_on_clocks(settings: &Settings) -> bool {
        use way::Way::*;
        !matches!(settings.way, Transaction | Memory | LookFirst | ChargeFirst | RowFirst | TokenFirst | TokenLast)
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        match key {
            "lease" | "errors" => settings.way.steps().contains(&way::Step::Claim) || settings.way.claims_in_redis(),
            "retention-hours" => settings.way.claims_in_redis(),
            "provider" => settings.way.steps().contains(&way::Step::CallProvider),
            _ => true,
        }
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn cards(moment: &Moment, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, world, settings)
    }

    fn label(message: &trace::Message, moment: &Moment, _settings: &Settings) -> Option<MessageLabel> {
        labels::label(message.payload.get()?, moment)
    }

    fn measures(trace: &Trace, _topology: &Topology, _faults: &[Fault], ending: Ending) -> Vec<Measure> {
        measures::measures(trace, ending)
    }

    fn panels(moment: &Moment, world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(&moment.view(), world, settings)
    }
}
