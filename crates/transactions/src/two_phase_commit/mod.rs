//! # Two-phase commit
//!
//! **The problem.** An order takes goods from one database and money from another. Each database can do its part or
//! undo it, but none can see the others: if one commits and another cannot, goods are gone that nobody paid for. All must
//! do the same, although any of them may fail at any moment.
//!
//! **The idea.** One node decides for all. In *phase one* the coordinator asks every database whether it can
//! (`prepare`). A database does the work, locks what it touched, writes to its log how to finish and how to undo it, and
//! answers `yes`: from then on it has given away its right to decide. Or it answers `no` and undoes. In *phase two* the
//! coordinator decides: commit if all said yes, abort otherwise; writes that to its own log, which is the one moment at
//! which the transaction becomes committed; and tells everybody. Four messages for each database: prepare, vote,
//! decision, acknowledgement.
//!
//! **What can go wrong.** Nothing that breaks the agreement, as long as logs are kept: lost, doubled and late messages,
//! partitions, crashes of anybody at any moment leave at most *doubt*. Doubt is the price: a database that has said yes
//! and hears nothing may neither commit nor abort, and holds its locks. Until the coordinator is back, that is: if it is
//! gone for good, for ever. The textbook's "inconsistency when only some receive the commit" is this doubt, and ends when
//! the network heals; lasting inconsistency needs somebody to break the protocol: an operator, or the database itself,
//! who ends a prepared transaction without the coordinator (a *heuristic* decision), a log that lost a record, or one of
//! the [mistakes](settings::Mistake).
//!
//! **Where to read.** [`coordinator`] and [`participant`], each with one function for each thing that can happen to it;
//! then [`settings`] for what can be varied. What every atomic-commit protocol must do is in
//! [`parts::atomic_commitment`](faultline_components::atomic_commitment).
//!
//! **Sources.** J. Gray, *Notes on Data Base Operating Systems*, 1978, §5.8.3.3. · P. Bernstein, V. Hadzilacos,
//! N. Goodman, *Concurrency Control and Recovery in Database Systems*, 1987, ch. 7. · C. Mohan, B. Lindsay,
//! R. Obermarck, *Transaction Management in the R\* Distributed Database Management System*, 1986 (presumed abort). ·
//! J. Gray, L. Lamport, *Consensus on Transaction Commit*, 2006 (message counts). · X/Open, *Distributed Transaction
//! Processing: The XA Specification*, 1991 (heuristic decisions).

mod cards;
pub mod client;
pub mod coordinator;
pub mod log;
pub mod message;
mod narration;
pub mod participant;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use client::Client;
use coordinator::Coordinator;
use faultline_components::atomic_commitment::parameters::{TRANSACTION, is_participant};
use faultline_components::atomic_commitment::{self, COORDINATOR, PROPERTIES, Probe, nodes};
use faultline_components::database::{Database, Stored, Transaction};
use faultline_protocol::prelude::*;
use faultline_sim::trace;
use message::{Message, Timer};
use participant::Participant;
use settings::Settings;

/// The protocol of this folder.
pub struct TwoPhaseCommit;

faultline_protocol::scenarios!(TwoPhaseCommit, "two_phase_commit");

static PROPERTY_LIST: [Property; PROPERTIES] = atomic_commitment::properties::<TwoPhaseCommit>();

/// An operator ends a prepared transaction without the coordinator.
const fn forced(key: &'static str, name: Text) -> Intervention {
    let help = Text::new(
        "Ends a prepared transaction without the coordinator: a heuristic decision. XA lets a database do so by itself, too.",
        "不问协调者就了结已准备的事务：启发式（heuristic）决定。按 XA，数据库也可以自行这样做。",
    );
    Intervention { key, name, help, applies: is_participant, arguments: TRANSACTION }
}

static INTERVENTIONS: &[Intervention] = &[
    forced("force-abort", Text::new("An operator forces abort", "手工中止")),
    forced("force-commit", Text::new("An operator forces commit", "手工提交")),
    Intervention {
        key: "lose",
        name: Text::new("The log loses a record", "日志丢失一条记录"),
        help: Text::new(
            "The disk forgets a participant's prepared record, or the coordinator's decision; memory notices at the \
             next start.",
            "磁盘丢失参与者的 prepared 记录，或协调者的决定；进程要到下次启动才会发现。",
        ),
        applies: has_a_log,
        arguments: TRANSACTION,
    },
];

fn has_a_log(node: NodeId, topology: &Topology) -> bool {
    node == COORDINATOR || is_participant(node, topology)
}

impl Definition for TwoPhaseCommit {
    type Settings = Settings;
    const ID: &'static str = "2pc";
    const FAMILY: Family = Family::Transactions;
    const NAME: Text = Text::new("Two-phase commit", "两阶段提交（2PC）");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const INTERVENTIONS: &'static [Intervention] = INTERVENTIONS;
    const PROPERTIES: &'static [Property] = &PROPERTY_LIST;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] =
        &["abort-has-a-reason", "nobody-stays-in-doubt", "every-order-is-answered"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let nodes = nodes::<Client, Coordinator, Participant>(settings, settings.participants, settings.fsync);
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn depends_on_clocks(_settings: &Settings) -> bool {
        false
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn cards(_moment: &Moment, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(world, settings).unwrap_or_default()
    }

    fn label(message: &trace::Message, moment: &Moment, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, message.name.to, moment, &settings.business()))
    }

    fn panels(_moment: &Moment, world: &World, settings: &Settings) -> Vec<Panel> {
        vec![settings.business().ledger(&cards::sites(world, settings))]
    }
}

impl Probe for TwoPhaseCommit {
    fn site<'a>(view: &View<'a>, node: NodeId) -> Option<(Option<&'a Database>, &'a Stored)> {
        let (participant, stored) = view.node::<Participant>(node)?;
        Some((participant.map(Participant::database), stored))
    }

    fn vote(view: &View) -> Option<(Transaction, bool)> {
        match view.sent()?.payload.get::<Message>()? {
            Message::Yes { transaction } | Message::BeginCommit { transaction, .. } => Some((*transaction, true)),
            Message::No { transaction } => Some((*transaction, false)),
            _ => None,
        }
    }

    fn decision(view: &View) -> Option<(Transaction, Outcome)> {
        match view.sent()?.payload.get::<Message>()? {
            Message::Commit { transaction } => Some((*transaction, Outcome::Commit)),
            Message::Abort { transaction } => Some((*transaction, Outcome::Abort)),
            Message::Result { transaction, outcome } => Some((*transaction, *outcome)),
            _ => None,
        }
    }

    fn forgets(view: &View) -> Option<Transaction> {
        match view.wrote()?.get::<log::Record>()? {
            log::Record::End { transaction } => Some(*transaction),
            _ => None,
        }
    }

    fn timeout(view: &View) -> Option<Transaction> {
        let StepKind::Fire(timer) = view.step.kind else { return None };
        match view.trace.local(timer).payload.get::<Timer>()? {
            Timer::Votes(transaction) | Timer::LockWait(transaction) => Some(*transaction),
            _ => None,
        }
    }

    fn unanswered(view: &View, node: NodeId) -> Option<Option<Transaction>> {
        let (client, _) = view.node::<Client>(node)?;
        client?.orders.unanswered()
    }
}
