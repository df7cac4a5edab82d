//! # Ordered requests
//!
//! **The problem.** A client inserts an order, updates it and deletes it. Each request is acknowledged immediately and
//! processed later, by any thread of any instance, so the database may see update, delete, insert.
//!
//! **The ideas.** Route each order through one FIFO queue: one thread's queue on one instance, or one partition with a
//! single consumer. Or let the database accept only the next sequence number, or only a higher version. A lock does
//! neither: it gives mutual exclusion, not ordering.
//!
//! **What can go wrong.** Routing changes when an instance joins, partitions are added or a paused consumer is
//! replaced. A retry can arrive after its successor. A crash loses in-memory queues. A hot key or a poison message
//! causes head-of-line blocking. A sequence check can deadlock a partition: an early step stays uncommitted while its
//! predecessor is beyond the prefetch window.
//!
//! **Where to read.** [`client`], [`router`] and [`instance`]; the broker is
//! [`partitioned`](faultline_components::broker::partitioned); [`tables`] has the database's conditions.
//!
//! **Sources.** Apache Kafka, producer and consumer configuration. · Apache RocketMQ, `ConsumeMessageOrderlyService`. ·
//! RabbitMQ, *Queues*: message ordering.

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
pub(crate) mod router;
pub(crate) mod settings;
pub(crate) mod tables;
#[cfg(test)]
mod tests;
mod words;

use client::Client;
use faultline_check::{Finished, Measure};
use faultline_components::broker::partitioned::server as broker;
use faultline_components::redis::{log::Persistence, server as redis};
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::trace;
use instance::Instance;
use message::{Message, Step};
use properties::property;
use router::Router;
use settings::{CLIENT, Failing, Guard, INSTANCE_NAMES, Settings, Strategy};
use tables::Store;

type Broker = broker::Server<Message, Step>;

/// The ordered requests protocol.
pub struct OrderedRequests;

impl Definition for OrderedRequests {
    type Settings = Settings;
    const ID: &'static str = "ordered-requests";
    const FAMILY: Family = Family::Requests;
    const NAME: Text = Text::new("Ordered requests", "请求顺序性");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const CUSTOM_FAULTS: &'static [CustomFault] = words::CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["others-go-on"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["session"];

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    /// Races are harmless under a sequence or version check, and a version check skips steps on purpose.
    fn is_checked(settings: &Settings, property: &Property) -> bool {
        match property.id {
            id if id == property::ONE_AT_A_TIME.id => matches!(settings.guard, Guard::None | Guard::Generation),
            id if id == property::ALL_APPLIED.id => settings.guard != Guard::Version,
            id if id == property::OTHERS_GO_ON.id => settings.failing == Failing::Always,
            _ => true,
        }
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(settings.fsync);
        let front = match settings.ownership() {
            None => node::<Router>("lb", Text::new("Router", "接入服务"), Position::Decider, fsync, settings),
            Some(ownership) => {
                let Settings { partitions, prefetch, .. } = *settings;
                let consumers = (0..settings.instances).map(settings::instance).collect();
                let setup = broker::Setup { ownership, partitions, prefetch, producer: CLIENT, consumers };
                node::<Broker>("mq", Text::new("Broker", "消息队列"), Position::Decider, fsync, &setup)
            }
        };
        let mut nodes =
            vec![node::<Client>("c", Text::new("Client", "客户端"), Position::Initiator, fsync, settings), front];
        for (number, name) in (1..=settings.instances + settings.standby).zip(INSTANCE_NAMES) {
            nodes.push(node::<Instance>(
                name,
                Text::new("Instance", "实例"),
                Position::Service(number),
                fsync,
                settings,
            ));
        }
        nodes.push(node::<Store>("db", Text::new("Database", "数据库"), Position::Store, fsync, &Vec::new()));
        if settings.strategy == Strategy::Lock {
            let setup = redis::Setup {
                persistence: Persistence::None,
                master: None,
                clients: Vec::new(),
                restart_delay: Span::ZERO,
            };
            nodes.push(node::<redis::Server<Message>>(
                "r",
                Text::new("Redis", "Redis（服务器）"),
                Position::Service(6),
                fsync,
                &setup,
            ));
        }
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Client>(topology)
    }

    fn depends_on_clocks(settings: &Settings) -> bool {
        matches!(settings.strategy, Strategy::Lock | Strategy::LockedQueue)
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        operations::narrate(context).or_else(|| narration::narrate(context))
    }

    fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, world, settings)
    }

    fn label(message: &trace::Message, _context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        labels::label(message.payload.get()?, settings)
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        let mut measures = measures::measures(run);
        // It would measure how fast the user clicks.
        if run
            .faults
            .iter()
            .any(|it| matches!(it, Fault::CustomFault { key: operations::BURST | operations::STEP, .. }))
        {
            measures.retain(|measure| measure.id != "throughput");
        }
        measures
    }

    fn panels(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(&context.view(), settings)
    }
}
