//! # Sagas
//!
//! **The problem.** A long-lived transaction across many services cannot hold locks or reservations until it ends.
//!
//! **The idea.** Split it into local transactions T₁ … Tₙ that commit at once, each with a *compensation* C. Either all
//! steps run, or the first j run and are compensated in reverse order: T₁ … Tⱼ, Cⱼ … C₁ (*backward recovery*).
//! Alternatively a failed step is retried until it succeeds (*forward recovery*). The *pivot* is the first step that
//! cannot be compensated; the steps after it must eventually succeed.
//!
//! **Coordination.** With *orchestration*, one node calls the steps and keeps a log. With *choreography*, each service
//! commits an event with its step, and that event triggers the next service.
//!
//! **Failure modes.** A step that timed out may have run, so it is compensated too. The compensation may then find
//! nothing to undo (a *null compensation*), and the step may arrive after it (a *dangling action*). dtm's
//! [barrier](crate::components::eventual::barrier) handles both. A failed compensation is retried forever. There is
//! no isolation, so dirty reads and lost updates are possible. The countermeasures are commutative updates, a *semantic
//! lock* (a flag on the row until the saga ends) and rereading the value before restoring it.
//!
//! **Where to read.** [`orchestrator`] and [`service`]; then [`settings`] for what can be varied.
//!
//! **Sources.** H. Garcia-Molina, K. Salem, *Sagas*, 1987. · L. Frank, T. Zahle, *Semantic ACID properties in
//! multidatabases using remote procedure calls and update propagations*, 1998 (countermeasures). · C. Richardson,
//! *Microservices Patterns*, 2018, ch. 4 (pivot, choreography). · dtm: `dtmsvr/trans_type_saga.go`. · Seata: `saga`.

mod cards;
pub mod client;
mod contents;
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

use crate::components::atomic_commitment::parameters::{TRANSACTION, is_participant};
use crate::components::business::{Business, ROWS_MAX};
use crate::components::eventual::{self, Account, InTransit, Site};
use crate::components::measures::COMPENSATING;
use crate::components::operations;
use client::Client;
use faultline_check::measure::transactions::measures;
use faultline_check::{Finished, Measure};
use faultline_protocol::prelude::*;
use faultline_sim::trace;
use orchestrator::Orchestrator;
use service::Service;
use settings::Settings;
use store::{Event, Store};

/// The saga protocol.
pub struct Saga;

static CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: "fail-compensation",
        name: Text::new("Compensation starts failing", "补偿开始抛异常"),
        help: Text::new(
            "The service throws an exception on every compensation of this order.",
            "从现在起，该服务对这个订单的补偿一律抛异常。",
        ),
        applies: is_participant,
        arguments: TRANSACTION,
    },
    CustomFault {
        key: "mend",
        name: Text::new("Service recovers", "补偿恢复正常"),
        help: Text::new(
            "The service recovers, so compensation for this order can now succeed.",
            "该服务恢复正常，可以补偿这个订单。",
        ),
        applies: is_participant,
        arguments: TRANSACTION,
    },
    CustomFault {
        key: "spend",
        name: Text::new("Credited funds are spent", "入账资金已被使用"),
        help: Text::new(
            "Spends all the funds that orders have credited to this row, for example to pay a supplier. A semantic lock prevents this.",
            "订单记入这一行的款项被全部支出，例如付给供应商。加了语义锁的行不受影响。",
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
    const CUSTOM_FAULTS: &'static [CustomFault] = CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = &properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["every-order-is-answered"];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["answer", "global"];

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        if key == "stock" { settings.is_sandbox } else { settings.applies(key) }
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(settings.fsync);
        let name = |id| properties::name(id, settings.is_orchestrated());
        let title = Text::new("Client", "客户端");
        let mut nodes = vec![node::<Client>(name(settings.client()), title, Position::Initiator, fsync, settings)];
        if settings.is_orchestrated() {
            let name = name(settings.first_recipient());
            let title = Text::new("Orchestrator", "编排器");
            nodes.push(node::<Orchestrator>(name, title, Position::Decider, fsync, settings));
        }
        for number in 1..=settings.steps() {
            let name = name(settings.node(number));
            let title = Business::title(number, "服务");
            nodes.push(node::<Service>(name, title, Position::Service(number), fsync, &(*settings, number)));
        }
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Client>(topology).excluding(&["fail-compensation"])
    }

    fn depends_on_clocks(_settings: &Settings) -> bool {
        false
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures(run, &COMPENSATING)
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        operations::narrate(context, |client: &Client| &client.orders).or_else(|| narration::narrate(context))
    }

    fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, world, settings).unwrap_or_default()
    }

    fn label(message: &trace::Message, context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, message.name.to, context, settings))
    }

    fn panels(context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        let mut open = false;
        let mut spent = 0;
        let mut sites = Vec::new();
        for (node, index) in world.nodes().iter().zip(0..) {
            if let Some((_, log)) = look::<Orchestrator>(&**node) {
                open |= log.all_open().any(|(transaction, _)| log.outcome(transaction).is_none());
            }
            if let Some((service, store)) = look::<Service>(&**node) {
                open |= store.outbox().next().is_some();
                // The second service is Payments: what it has paid out still counts towards the sum.
                spent += if sites.len() == 1 { store.spent() } else { 0 };
                sites.push(Site {
                    node: NodeId(index),
                    schema: settings.business().schema(sites.len() as u8 + 1),
                    working: service.map(|service| &service.store().rows),
                    stored: &store.rows,
                    journals: journals(settings, store),
                });
            }
        }
        let in_transit = InTransit { name: Text::new("paid out", "已支出"), yuan: spent };
        let in_transit = if spent == 0 { Vec::new() } else { vec![in_transit] };
        vec![eventual::panel(Account::Direct, &sites, in_transit, open), contents::of(context, settings)]
    }
}

/// A service's auxiliary tables, for the ledger.
fn journals(settings: &Settings, store: &Store) -> Vec<Journal> {
    let mut journals = Vec::new();
    if settings.guarded {
        journals.push(eventual::barrier_journal(&store.barrier));
    }
    if settings.has_semantic_locks() {
        let line = |(row, by): (u16, _)| {
            (format!("#{}", row + 1), Text { en: format!("{by}").into(), zh: format!("{by}").into() })
        };
        journals
            .push(Journal { name: Text::new("semantic locks", "语义锁"), lines: store.flags().map(line).collect() });
    }
    if !settings.is_orchestrated() {
        let word = |event: Event| match event {
            Event::Happened(_) => Text::same("step done"),
            Event::Unwound(_) | Event::Over(Outcome::Abort) => Text::same("roll back"),
            Event::Over(Outcome::Commit) => Text::same("completed"),
        };
        let lines = store.outbox().map(|(transaction, event)| (transaction.to_string(), word(event))).collect();
        journals.push(Journal { name: Text::new("outbox", "本地消息表"), lines });
    }
    journals
}
