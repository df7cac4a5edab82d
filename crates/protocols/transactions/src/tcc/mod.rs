//! # TCC (Try, Confirm, Cancel)
//!
//! **The problem.** Two-phase commit holds locks in every database until the decision arrives. Across teams, or with a
//! payment that takes seconds, one service's crash would block all the others.
//!
//! **The idea.** Move both phases into the application. *Try* checks and reserves resources, *Confirm* consumes the
//! reservation, *Cancel* releases it. Each is one local transaction, so no lock is held between the phases. The
//! initiator registers each branch with a coordinator and calls its Try. If all succeed, the coordinator confirms every
//! branch; otherwise it cancels them. The second phase is retried until it succeeds, and a Confirm never becomes a
//! Cancel.
//!
//! **Failure modes.** Calls can be dropped, duplicated and reordered, so all three must be idempotent. A Cancel without
//! a Try (*empty rollback*) must succeed and be recorded. A Try after its Cancel (*suspension*, 悬挂) must be rejected,
//! or its reservation leaks. Seata's [fence](crate::components::eventual::fence) and dtm's
//! [barrier](crate::components::eventual::barrier) handle all three with a row written in the business transaction.
//!
//! **Limits.** Reservations are the only isolation: an order can be refused because of a reservation that is later
//! cancelled. If a Confirm fails permanently, nothing undoes the other branches.
//!
//! **Where to read.** [`initiator`], [`coordinator`] and [`branch`]; then [`settings`] for what can be varied.
//!
//! **Sources.** P. Helland, *Life beyond Distributed Transactions*, 2007 (reservations). · Seata: `GlobalStatus`,
//! `DefaultValues`, `SpringFenceHandler`. · dtm: `dtmsvr`, `client/dtmcli/barrier.go`.

pub mod branch;
mod cards;
mod contents;
pub mod coordinator;
pub mod initiator;
pub mod log;
pub mod message;
mod narration;
pub mod settings;
pub mod table;
#[cfg(test)]
mod tests;
mod words;

use crate::components::atomic_commitment::parameters::{TRANSACTION, is_participant};
use crate::components::atomic_commitment::{NAMES, name, participant, participant_number};
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::components::eventual::{self, Account, Probe, ServiceRows, Site};
use crate::components::measures::COMPENSATING;
use crate::components::operations;
use branch::Branch;
use coordinator::{Coordinator, Rank};
use faultline_check::measure::Total;
use faultline_check::measure::transactions::measures;
use faultline_check::{Extent, Finished, Measure, Unit};
use faultline_protocol::prelude::*;
use faultline_sim::trace;
use initiator::Initiator;
use settings::{Guard, Settings};
use table::Table;

/// The TCC protocol.
pub struct TryConfirmCancel;

static PROPERTY_LIST: [Property; 10] = [
    eventual::no_effect_twice::<TryConfirmCancel>(),
    eventual::no_late_effect::<TryConfirmCancel>(),
    eventual::undoes_what_was_done::<TryConfirmCancel>(),
    eventual::one_way::<TryConfirmCancel>(),
    eventual::never_below_zero::<TryConfirmCancel>(),
    eventual::all_or_nothing::<TryConfirmCancel>(),
    eventual::nothing_reserved::<TryConfirmCancel>(),
    eventual::conserved::<TryConfirmCancel>(),
    eventual::answered::<TryConfirmCancel>(),
    eventual::intermediate::<TryConfirmCancel>(),
];

static CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: "fail-confirm",
        name: Text::new("Confirm starts failing", "Confirm 开始抛异常"),
        help: Text::new(
            "The service throws an exception on every Confirm of this order, although its Try succeeded.",
            "从现在起，该服务对这个订单的 Confirm 一律抛异常，尽管 Try 已经成功。",
        ),
        applies: is_participant,
        arguments: TRANSACTION,
    },
    CustomFault {
        key: "mend",
        name: Text::new("Service recovers", "Confirm 恢复正常"),
        help: Text::new("The service can confirm this order again.", "该服务恢复正常，可以确认这个订单。"),
        applies: is_participant,
        arguments: TRANSACTION,
    },
];

/// The standby's node ID.
const STAND_BY: &str = "c2";

impl Definition for TryConfirmCancel {
    type Settings = Settings;
    const ID: &'static str = "tcc";
    const VERSION: u16 = 2;
    const FAMILY: Family = Family::Transactions;
    const NAME: Text = Text::new("Try, confirm, cancel (TCC)", "TCC（Try–Confirm–Cancel）");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const CUSTOM_FAULTS: &'static [CustomFault] = CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = &PROPERTY_LIST;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["nothing-stays-reserved", "every-order-is-answered"];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["call", "global"];

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        if key == "stock" { settings.is_sandbox } else { settings.applies(key) }
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(settings.fsync);
        let title = Text::new("Coordinator", "协调者");
        let mut nodes = vec![
            node::<Initiator>(NAMES[0], Text::new("Initiator", "发起方"), Position::Initiator, fsync, settings),
            node::<Coordinator>(NAMES[1], title, Position::Decider, fsync, &(*settings, Rank::First)),
        ];
        for number in 1..=settings.branches() {
            let name = name(participant(number));
            let title = Business::title(number, "服务");
            nodes.push(node::<Branch>(name, title, Position::Service(number), fsync, &(*settings, number)));
        }
        if settings.stand_by().is_some() {
            let title = Text::new("Standby", "备用协调者");
            let setup = (*settings, Rank::StandBy);
            nodes.push(node::<Coordinator>(STAND_BY, title, Position::Decider, fsync, &setup));
        }
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Initiator>(topology).excluding(&["fail-confirm"])
    }

    fn depends_on_clocks(_settings: &Settings) -> bool {
        false
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        operations::narrate(context, |client: &Initiator| &client.orders).or_else(|| narration::narrate(context))
    }

    /// Reservations block nobody, so their duration is reported separately from lock time.
    fn measures(run: &Finished) -> Vec<Measure> {
        let mut all = measures(run, &COMPENSATING);
        if let Some(held) = all.iter_mut().find(|measure| measure.id == "locks-held") {
            held.value = Some(0);
            held.extent = Extent::Over;
        }

        // A row can stay reserved although its branch has forgotten the order.
        let leaked = run.unmet_since(eventual::property::NOTHING_RESERVED.id).map(|since| run.duration(since, None));
        let reserved = Total::longest([Total::sum(run.durations(ConditionKind::Holds))].into_iter().chain(leaked));
        all.push(run.measure(
            "set-aside",
            Text::new("Total reservation time", "资源预留时间合计"),
            Unit::Micros,
            reserved,
        ));
        all
    }

    fn cards(_context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(world, settings).unwrap_or_default()
    }

    fn label(message: &trace::Message, context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, message.name.to, context, settings))
    }

    fn panels(_context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        let mut sites = Vec::new();
        for (node, index) in world.nodes().iter().zip(0..) {
            let node_id = NodeId(index);
            let (Some((branch, table)), Some(number)) = (look::<Branch>(&**node), participant_number(node_id)) else {
                continue;
            };
            sites.push(Site {
                node: node_id,
                schema: settings.business().schema(number),
                working: branch.map(|branch| &branch.table().rows),
                stored: &table.rows,
                journals: journals(settings, table),
            });
        }
        let open = sites.iter().any(|site| site.stored.touched().any(|(_, levels)| !levels.is_at_rest()));
        vec![eventual::panel(Account::Reserving, &sites, Vec::new(), open), contents::of(world, settings)]
    }
}

/// The guard's rows, as the ledger shows them.
fn journals(settings: &Settings, table: &Table) -> Vec<Journal> {
    let line = |transaction: Transaction, word: &'static str| (transaction.to_string(), Text::same(word));
    match settings.guard {
        Guard::Seata => {
            let lines = table.fences().map(|(transaction, status)| line(transaction, status.word()));
            vec![Journal { name: Text::new("fence", "事务控制表"), lines: lines.collect() }]
        }
        Guard::Dtm => vec![eventual::barrier_journal(&table.barrier)],
        Guard::Reservations | Guard::None => Vec::new(),
    }
}

impl Probe for TryConfirmCancel {
    fn rows<'a>(view: &View<'a>, node: NodeId) -> Option<&'a ServiceRows> {
        view.node::<Branch>(node).map(|(_, table)| &table.rows)
    }

    fn unanswered(view: &View, node: NodeId) -> Option<Option<Transaction>> {
        let (initiator, _) = view.node::<Initiator>(node)?;
        initiator?.unanswered()
    }
}
