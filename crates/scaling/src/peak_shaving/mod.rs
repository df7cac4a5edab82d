//! # Shaving a peak
//!
//! **The problem.** For a minute 5,000 orders come every second, and the database takes 2,000. And in a flash sale
//! 10,000 buyers want the same 100 pieces.
//!
//! **The idea.** A *queue* before the database lets it work at its own pace. That moves load in time and removes none:
//! the backlog grows by the difference of the two rates, and so does the wait. So the queue is *bounded* by how long
//! buyers wait, and the rest hears “busy” at once. Where pieces are few, one script in Redis *takes a piece in advance*
//! and marks the buyer, and only who got one goes on. Redis' number is a guess. The last word is one local transaction:
//! a unique key for the buyer, `stock = stock - 1 where stock > 0`, and the order. What it refuses is *put back*.
//!
//! **What can go wrong.** Looking and taking in two steps *oversells*, in the database and in Redis alike. A piece that
//! is taken in advance and never ordered *undersells*. An overloaded server that serves the oldest first works for
//! buyers who have gone. And “accepted” promises an answer, not a piece.
//!
//! **Where to read.** In the order of a click: [`buyers`], [`gate`], [`redis`], [`broker`], [`database`] with its
//! [`tables`]. The roles are small ones of this folder's own, so that a million clicks stay cheap.
//!
//! **Sources.** J. Little, *A Proof for the Queuing Formula: L = λW*, 1961. · L. Kleinrock, *Queueing Systems*, vol. 1
//! (M/M/1/K). · B. Maurer, *Fail at Scale*, 2015 (newest first). · RabbitMQ, *Queue Length Limit*. · Redis, *Scripting
//! with Lua*.

pub mod broker;
pub mod buyers;
mod cards;
mod charting;
mod closed_forms;
pub mod comparison;
pub mod database;
pub mod gate;
pub mod message;
mod narration;
mod panels;
pub mod properties;
pub mod redis;
pub mod settings;
pub mod tables;
#[cfg(test)]
mod tests;
mod words;

use broker::Broker;
use buyers::Buyers;
use database::OrderDatabase;
use faultline_check::Measure;
use faultline_protocol::prelude::*;
use faultline_protocol::protocol::BeginsCharting;
use faultline_protocol::{Value, Values};
use faultline_sim::fault::Fault;
use faultline_sim::trace::{self, Ending, Trace};
use gate::Gate;
use properties::claim;
use redis::Redis;
use settings::{FSYNC, Settings, Way};

/// The protocol of this folder.
pub struct PeakShaving;

faultline_protocol::scenarios!(PeakShaving, "peak_shaving");

impl Definition for PeakShaving {
    type Settings = Settings;
    const ID: &'static str = "peak-shaving";
    const FAMILY: Family = Family::Scaling;
    const NAME: Text = Text::new("Shaving a peak", "削峰与秒杀");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const TERMS: &'static [Term] = words::TERMS;
    const INTERVENTIONS: &'static [Intervention] = words::INTERVENTIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["in-time", "not-overrun", "answered", "last-pieces-found"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_judged(settings: &Settings, property: &Property) -> bool {
        let is = |claim: Claim| claim.id == property.id;
        if is(claim::COUNTS_AGREE) || is(claim::PUT_BACK_ONCE) {
            settings.way == Way::InAdvance
        } else if is(claim::ANSWERED) || is(claim::NOT_LOST) {
            settings.way != Way::Direct
        } else {
            !is(claim::LAST_PIECES_FOUND) || settings.rows > 1
        }
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let (fsync, title) = (Distribution::Fixed(FSYNC), Text::new);
        let mut nodes = vec![
            node::<Buyers>("u", title("Buyers", "买家"), Position::Initiator, fsync, settings),
            node::<Gate>("g", title("Gateway", "秒杀入口"), Position::Decider, fsync, settings),
        ];
        let servers = [("r", Text::same("Redis")), ("r2", title("Replica", "从库"))];
        for (number, (name, title)) in (2..).zip(servers).take(settings.redis_servers().into()) {
            nodes.push(node::<Redis>(name, title, Position::Service(number), fsync, settings));
        }
        if settings.way != Way::Direct {
            nodes.push(node::<Broker>("mq", title("Queue", "消息队列"), Position::Service(1), fsync, settings));
        }
        nodes.push(node::<OrderDatabase>("db", title("Database", "数据库"), Position::Store, fsync, settings));
        Topology::of(nodes, Distribution::Fixed(settings.latency), settings.latency)
    }

    fn cards(moment: &Moment, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(&moment.view(), world, settings)
    }

    fn label(message: &trace::Message, _moment: &Moment, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, settings))
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn panels(_moment: &Moment, world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(world, settings)
    }

    fn measures(trace: &Trace, topology: &Topology, _faults: &[Fault], ending: Ending) -> Vec<Measure> {
        charting::measures(trace, topology, ending)
    }

    fn answering(settings: &Settings) -> &'static [&'static str] {
        match settings.stock < settings.buyers {
            true => &["oversold", "undersold", "bought-in-vain"],
            false => &["answered", "refused", "longest-wait", "wasted"],
        }
    }

    fn charting() -> Option<BeginsCharting> {
        Some(charting::charting)
    }

    /// A request is one buyer. The stock stays what it is.
    fn under_load(values: &Values, requests: u32) -> Option<(Values, Span)> {
        let mut values = values.clone();
        values.set("buyers", Value::Number(requests));
        let lasting = Settings::of(&values).lasting();
        Some((values, lasting))
    }
}
