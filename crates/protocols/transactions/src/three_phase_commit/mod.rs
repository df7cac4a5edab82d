//! Three-phase commit (3PC): two-phase commit with an extra round, so that a coordinator crash need not block.
//!
//! **Problem.** In 2PC, a participant that has voted yes cannot tell whether the transaction has committed or aborted.
//! If the coordinator crashes then, the participant blocks with its locks held.
//!
//! **Idea** (Skeen 1981). No state may be adjacent to both commit and abort. So canCommit collects votes, preCommit
//! announces that all voted yes, and doCommit follows once every participant has acknowledged that. A participant in
//! READY then knows that none has committed, and one in PRECOMMIT knows that none voted no.
//!
//! **Timeout rules.** canCommit only checks: nothing is executed or locked before preCommit, which a participant may
//! still reject. The coordinator aborts on a timeout in phase 1 or 2. On a timeout, a participant aborts in INIT and
//! READY and **commits in PRECOMMIT**.
//!
//! **Failures.** A broadcast is not atomic. If the coordinator crashes after its first preCommit, one participant is in
//! PRECOMMIT and the others are in READY, and their timeouts lead to opposite decisions. This needs no partition and no
//! message loss.
//!
//! **Termination protocol.** Skeen's protocol does not let a participant decide alone. A backup coordinator collects
//! all states and leads the participants to one decision (`termination=on`). It assumes that an unresponsive node has
//! crashed, which is false in a partition. Quorums (`termination=quorum`) are safe under partitions, but the minority
//! blocks.
//!
//! **Two deviations from the papers** follow from executing nothing before preCommit. With a termination protocol, a
//! participant that rejects preCommit stays in READY, and the coordinator moves the others out of PRECOMMIT before it
//! aborts: PRECOMMIT and ABORT must never coexist. And a participant that receives a commit in READY (it was down, or
//! in the minority) executes it regardless of the row's constraints, because its yes vote is binding.
//!
//! **Code.** `coordinator.rs` and `participant.rs` have the three phases, `timeouts.rs` a participant's timeouts and
//! recovery, `termination.rs` the termination rules, and `settings.rs` the parameters.
//!
//! Sources: D. Skeen, "Nonblocking commit protocols", SIGMOD 1981; "A quorum-based commit protocol", 1982; P.
//! Bernstein, V. Hadzilacos, N. Goodman, *Concurrency Control and Recovery in Database Systems*, 1987, ch. 7.

mod cards;
mod client;
mod coordinator;
mod disk;
mod execution;
mod inquiries;
mod message;
mod narration;
mod participant;
mod properties;
mod settings;
mod state;
mod termination;
mod timeouts;
mod words;

#[cfg(test)]
mod tests;

use crate::components::atomic_commitment::property::ABORT_HAS_A_REASON;
use crate::components::atomic_commitment::{COORDINATOR, nodes};
use crate::components::measures::ATOMIC;
use crate::components::{contents, operations};
use client::Client;
use coordinator::Coordinator;
use faultline_check::measure::transactions::measures;
use faultline_check::{Finished, Measure};
use faultline_protocol::prelude::*;
use faultline_sim::trace;
use participant::Participant;
use settings::Settings;

/// The three-phase commit protocol.
pub struct ThreePhaseCommit;

impl Definition for ThreePhaseCommit {
    type Settings = Settings;
    const ID: &'static str = "3pc";
    const FAMILY: Family = Family::Transactions;
    const NAME: Text = Text::new("Three-phase commit", "三阶段提交（3PC）");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const CUSTOM_FAULTS: &'static [CustomFault] = words::CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] =
        &["abort-has-a-reason", "nobody-stays-in-doubt", "every-order-is-answered"];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["votes", "acks", "patience", "answers", "answer"];

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        if key == "stock" { settings.is_sandbox } else { settings.applies(key) }
    }

    fn topology(settings: &Settings) -> Topology {
        let nodes = nodes::<Client, Coordinator, Participant>(settings, settings.participants, settings.fsync);
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Client>(topology).excluding(&["lose"])
    }

    /// Non-triviality says nothing after a fault, and its monitor cannot tell a sandbox's operations from faults.
    fn is_checked(settings: &Settings, property: &Property) -> bool {
        !settings.is_sandbox || property.id != ABORT_HAS_A_REASON.id
    }

    fn depends_on_clocks(_settings: &Settings) -> bool {
        false
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures(run, &ATOMIC)
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        operations::narrate(context, |client: &Client| &client.orders).or_else(|| narration::narrate(context))
    }

    fn cards(_context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(world, settings).unwrap_or_default()
    }

    fn label(message: &trace::Message, _context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, message.name.to, &settings.business()))
    }

    fn panels(context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        let business = settings.business();
        let logged = |order| {
            let (_, log) = context.view().node::<Coordinator>(COORDINATOR)?;
            log.runs.get(&order).and_then(|run| run.outcome).or(log.ended.outcome(order))
        };
        vec![business.ledger(&cards::sites(world, &business)), contents::of_atomic_commit(context, &business, &logged)]
    }
}
