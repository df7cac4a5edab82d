//! # Sagas
//!
//! **The problem.** Some transactions take so long, or touch so many services, that nobody can keep anything locked or even
//! reserved until their end.
//!
//! **The idea.** Split the transaction into steps T₁ … Tₙ, each a local transaction that commits at once, for all to see;
//! and give each step a *compensation* C that makes up for it. Either all steps happen, or the first j do and are then
//! compensated, the last first: T₁ … Tⱼ, Cⱼ … C₁ (*backward recovery*). Or a step that fails is asked for again until it
//! succeeds (*forward recovery*). Many sagas have a *pivot*: the one step that cannot be compensated. What comes before it
//! can be; what comes after it must succeed in the end.
//!
//! **Who leads.** An *orchestrator* calls the steps and keeps a log; or there is none, and each service publishes what it
//! has done, in the same local transaction, for the next to react to: *choreography*.
//!
//! **What can go wrong.** A step that has not answered may have been done: it is compensated too, so a compensation must
//! bear finding nothing; and the step may come after it (a *dangling action*), so it must then do nothing. dtm's
//! [barrier](faultline_components::flexible::barrier) sees to both. A compensation may fail; it is asked for again for
//! ever. And between the steps there is no isolation at all: others read what may yet be taken back, and a compensation
//! that puts an old value back wipes out what they have written. Countermeasures: updates that commute, a *semantic lock*
//! (a flag on the row while the saga lasts), a comparison before an old value is put back.
//!
//! **Where to read.** [`orchestrator`] and [`service`]; then [`settings`] for what can be varied.
//!
//! **Sources.** H. Garcia-Molina, K. Salem, *Sagas*, 1987. · L. Frank, T. Zahle, *Semantic ACID properties in
//! multidatabases using remote procedure calls and update propagations*, 1998 (countermeasures). · C. Richardson,
//! *Microservices Patterns*, 2018, ch. 4 (pivot, choreography). · dtm: `dtmsvr/trans_type_saga.go`. · Seata: `saga`.

mod cards;
pub mod client;
pub mod log;
pub mod message;
mod narration;
pub mod orchestrator;
pub mod properties;
pub mod service;
pub mod settings;
pub mod store;
#[cfg(test)]
mod tests;
mod words;

use client::Client;
use faultline_components::atomic_commitment::parameters::{TRANSACTION, is_participant};
use faultline_components::business::{Business, ROWS_MAX};
use faultline_components::flexible::{self, Account, Elsewhere, Site};
use faultline_protocol::prelude::*;
use faultline_sim::trace;
use orchestrator::Orchestrator;
use service::Service;
use settings::Settings;
use store::{Event, Store};

/// The protocol of this folder.
pub struct Saga;

faultline_protocol::scenarios!(Saga, "saga");

static INTERVENTIONS: &[Intervention] = &[
    Intervention {
        key: "fail-compensation",
        name: Text::new("The business fails the compensation", "补偿开始抛异常"),
        help: Text::new(
            "From now on the service answers this order’s compensation with an exception.",
            "从现在起，该服务对这个订单的补偿一律抛异常。",
        ),
        applies: is_participant,
        arguments: TRANSACTION,
    },
    Intervention {
        key: "mend",
        name: Text::new("The service is fixed", "补偿恢复正常"),
        help: Text::new("The service can compensate this order again.", "该服务又能补偿这个订单了。"),
        applies: is_participant,
        arguments: TRANSACTION,
    },
    Intervention {
        key: "spend",
        name: Text::new("The money is spent", "订单带来的钱被花掉"),
        help: Text::new(
            "All that orders have added to this row is used up, as by a payment to a supplier. Flagged rows are left alone.",
            "该行中订单增加的部分全部被用掉，例如付给供应商。有标记的行不会被动用。",
        ),
        applies: is_participant,
        arguments: ROW,
    },
];

static ROW: &[Argument] = &[Argument::number("row", "row", "行", 1..=ROWS_MAX as u32)];

impl Definition for Saga {
    type Settings = Settings;
    const ID: &'static str = "saga";
    const FAMILY: Family = Family::Transactions;
    const NAME: Text = Text::same("Saga");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const INTERVENTIONS: &'static [Intervention] = INTERVENTIONS;
    const PROPERTIES: &'static [Property] = &properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["every-order-is-answered"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(settings.fsync);
        let name = |id| properties::name(id, settings.is_orchestrated());
        let title = Text::new("Client", "客户端");
        let mut nodes = vec![node::<Client>(name(settings.client()), title, Position::Initiator, fsync, settings)];
        if settings.is_orchestrated() {
            let (name, title) = (name(settings.first_to_ask()), Text::new("Orchestrator", "编排者"));
            nodes.push(node::<Orchestrator>(name, title, Position::Decider, fsync, settings));
        }
        for number in 1..=settings.steps() {
            let (name, title) = (name(settings.node(number)), Business::title(number, "服务"));
            nodes.push(node::<Service>(name, title, Position::Service(number), fsync, &(*settings, number)));
        }
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn depends_on_clocks(_settings: &Settings) -> bool {
        false
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn cards(moment: &Moment, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, world, settings).unwrap_or_default()
    }

    fn label(message: &trace::Message, moment: &Moment, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, message.name.to, moment, settings))
    }

    fn panels(_moment: &Moment, world: &World, settings: &Settings) -> Vec<Panel> {
        let (mut open, mut spent) = (false, 0);
        let mut sites = Vec::new();
        for (node, index) in world.nodes().iter().zip(0..) {
            if let Some((_, log)) = look::<Orchestrator>(&**node) {
                open |= log.all_open().any(|(transaction, _)| log.outcome(transaction).is_none());
            }
            if let Some((service, store)) = look::<Service>(&**node) {
                open |= store.outbox().next().is_some();
                // The second service is the till: what it took and then paid out is part of the sum.
                spent += if sites.len() == 1 { store.spent() } else { 0 };
                sites.push(Site {
                    node: NodeId(index),
                    schema: settings.business().schema(sites.len() as u8 + 1),
                    working: service.map(|service| &service.store().books),
                    stored: &store.books,
                    journals: journals(settings, store),
                });
            }
        }
        let elsewhere = Elsewhere { name: Text::new("paid out by the till", "已从收款中付出"), yuan: spent };
        let elsewhere = if spent == 0 { Vec::new() } else { vec![elsewhere] };
        vec![flexible::panel(Account::Direct, &sites, elsewhere, open)]
    }
}

/// What a service keeps besides its rows, as the ledger shows it.
fn journals(settings: &Settings, store: &Store) -> Vec<Journal> {
    let mut journals = Vec::new();
    if settings.guarded {
        journals.push(flexible::barrier_journal(&store.barrier));
    }
    if settings.has_semantic_locks() {
        let line = |(row, by): (u16, _)| {
            (format!("#{}", row + 1), Text { en: format!("{by}").into(), zh: format!("{by}").into() })
        };
        journals.push(Journal { name: Text::new("flags", "标记"), lines: store.flags().map(line).collect() });
    }
    if !settings.is_orchestrated() {
        let word = |event: Event| match event {
            Event::Happened(_) => Text::same("happened"),
            Event::Unwound(_) | Event::Over(Outcome::Abort) => Text::same("unwound"),
            Event::Over(Outcome::Commit) => Text::same("over"),
        };
        let lines = store.outbox().map(|(transaction, event)| (transaction.to_string(), word(event))).collect();
        journals.push(Journal { name: Text::new("outbox", "发件箱"), lines });
    }
    journals
}
