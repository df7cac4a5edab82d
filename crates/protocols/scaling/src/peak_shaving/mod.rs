//! # Peak shaving and flash sales
//!
//! **The problem.** For a minute, 5,000 orders/s arrive at a database that can commit 2,000. In a flash sale, 10,000
//! buyers also compete for the same 100 units.
//!
//! **The idea.** A *queue* in front of the database levels the load but adds no capacity: the backlog, and with it the
//! latency, grows by the difference between the two rates. So the queue is *bounded* by the client timeout, and the
//! excess is shed at once. When stock is scarce, a Lua script in Redis atomically *reserves* a unit and marks the
//! buyer, and only requests with a reservation go on. The database remains the source of truth, with one local
//! transaction: a unique key on the buyer, `stock = stock - 1 WHERE stock > 0`, and the order. If it rejects the order,
//! the reservation is *released*.
//!
//! **What can go wrong.** A non-atomic check-then-act *oversells*, in the database and in Redis alike. A reservation
//! that never becomes an order *undersells*. An overloaded FIFO queue serves requests that have already timed out. And
//! “accepted” promises a result, not a unit.
//!
//! **Where to read.** In the order of a request: [`buyers`], [`gate`], [`redis`], [`broker`], [`database`] with its
//! [`tables`]. These roles are lighter than the shared components, so that a million requests stay cheap.
//!
//! **Sources.** J. Little, *A Proof for the Queuing Formula: L = λW*, 1961. · L. Kleinrock, *Queueing Systems*, vol. 1
//! (M/M/1/K). · B. Maurer, *Fail at Scale*, 2015 (adaptive LIFO). · RabbitMQ, *Queue Length Limit*. · Redis, *Scripting
//! with Lua*.

pub(crate) mod broker;
pub(crate) mod buyers;
mod cards;
mod charting;
mod closed_forms;
pub mod comparison;
pub(crate) mod database;
pub(crate) mod gate;
pub(crate) mod message;
mod narration;
mod operations;
mod panels;
pub mod properties;
pub mod redis;
pub(crate) mod settings;
pub(crate) mod tables;
#[cfg(test)]
mod tests;
mod words;

use broker::Broker;
use buyers::Buyers;
use database::OrderDatabase;
use faultline_check::{Finished, Measure};
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::BeginsCharting;
use faultline_protocol::{Value, Values};
use faultline_sim::trace;
use gate::Gate;
use properties::property;
use redis::Redis;
use settings::{FSYNC, Settings, Strategy};

/// The peak-shaving protocol.
pub struct PeakShaving;

impl Definition for PeakShaving {
    type Settings = Settings;
    const ID: &'static str = "peak-shaving";
    const FAMILY: Family = Family::Scaling;
    const NAME: Text = Text::new("Peak shaving", "削峰与秒杀");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const CUSTOM_FAULTS: &'static [CustomFault] = words::CUSTOM_FAULTS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["in-time", "not-overrun", "answered", "last-pieces-found"];
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_checked(settings: &Settings, property: &Property) -> bool {
        let is = |spec: PropertySpec| spec.id == property.id;
        if is(property::COUNTS_AGREE) || is(property::PUT_BACK_ONCE) {
            settings.strategy == Strategy::InAdvance
        } else if is(property::ANSWERED) || is(property::NOT_LOST) {
            settings.strategy != Strategy::Direct
        } else {
            !is(property::LAST_UNITS_FOUND) || settings.rows > 1
        }
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(FSYNC);
        let title = Text::new;
        let mut nodes = vec![
            node::<Buyers>("u", title("Buyers", "买家"), Position::Initiator, fsync, settings),
            node::<Gate>("g", title("Gateway", "网关"), Position::Decider, fsync, settings),
        ];
        let servers = [("r", Text::same("Redis")), ("r2", title("Replica", "从库"))];
        for (number, (name, title)) in (2..).zip(servers).take(settings.redis_servers().into()) {
            nodes.push(node::<Redis>(name, title, Position::Service(number), fsync, settings));
        }
        if settings.strategy != Strategy::Direct {
            nodes.push(node::<Broker>("mq", title("Queue", "消息队列"), Position::Service(1), fsync, settings));
        }
        nodes.push(node::<OrderDatabase>("db", title("Database", "数据库"), Position::Store, fsync, settings));
        Topology::of(nodes, Distribution::Fixed(settings.latency), settings.latency)
    }

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Buyers>(topology)
    }

    fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(&context.view(), world, settings)
    }

    fn label(message: &trace::Message, _context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, settings))
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn panels(_context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(world, settings)
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        charting::measures(run)
    }

    fn answering(settings: &Settings) -> &'static [&'static str] {
        if settings.stock < settings.buyers {
            &["oversold", "undersold", "bought-in-vain"]
        } else {
            &["answered", "refused", "longest-wait", "wasted"]
        }
    }

    fn charting() -> Option<BeginsCharting> {
        Some(charting::charting)
    }

    /// Each request is one buyer; the stock is not scaled.
    fn under_load(values: &Values, requests: u32) -> Option<(Values, Span)> {
        if values.is_sandbox() {
            return None;
        }

        let mut values = values.clone();
        values.set("buyers", Value::Number(requests));
        let lasting = Settings::of(&values).lasting();
        Some((values, lasting))
    }
}
