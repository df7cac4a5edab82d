//! Two-phase commit (2PC).
//!
//! **Problem.** An order deducts stock in one database and records a payment in another. It must commit in all of them
//! or in none, although any node can fail at any time.
//!
//! **Protocol.** In *phase 1* the coordinator sends `prepare` to every participant. A participant executes the writes,
//! keeps the row locks, logs undo and redo, and votes `yes`, after which it cannot decide unilaterally. Or it rolls
//! back and votes `no`. In *phase 2* the coordinator decides to commit if all voted yes, and to abort otherwise. It
//! logs the decision, which is the *commit point*, and sends it to every participant. That takes four messages per
//! participant: prepare, vote, decision and ack.
//!
//! **Failures.** As long as the logs survive, agreement holds under crashes, partitions and dropped, duplicated or
//! delayed messages. The cost is *blocking*: a participant that has voted yes is *in doubt*, and holds its locks until
//! it learns the decision, indefinitely if the coordinator never recovers. The textbook case in which only some
//! participants receive the commit is such blocking, and ends when the network heals. Permanent inconsistency takes a
//! *heuristic decision* (an operator or a database ends a prepared transaction without the coordinator), a lost log
//! record, or one of the [mistakes](settings::Mistake).
//!
//! **Code.** [`coordinator`] and [`participant`] are the roles, and [`settings`] has the parameters. The properties are
//! in [`atomic_commitment`].
//!
//! **Sources.** J. Gray, *Notes on Data Base Operating Systems*, 1978, §5.8.3.3. · P. Bernstein, V. Hadzilacos, N.
//! Goodman, *Concurrency Control and Recovery in Database Systems*, 1987, ch. 7. · C. Mohan, B. Lindsay, R. Obermarck,
//! *Transaction Management in the R\* Distributed Database Management System*, 1986 (presumed abort). · J. Gray, L.
//! Lamport, *Consensus on Transaction Commit*, 2006 (message counts). · X/Open, *Distributed Transaction Processing:
//! The XA Specification*, 1991 (heuristic decisions).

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

use crate::components::atomic_commitment::parameters::{TRANSACTION, is_participant};
use crate::components::atomic_commitment::property::ABORT_HAS_A_REASON;
use crate::components::atomic_commitment::{self, COORDINATOR, PROPERTIES, Probe, nodes};
use crate::components::database::{Database, Stored, Transaction};
use crate::components::measures::ATOMIC;
use crate::components::{contents, operations};
use client::Client;
use coordinator::Coordinator;
use faultline_check::measure::transactions::measures;
use faultline_check::{Finished, Measure};
use faultline_protocol::prelude::*;
use faultline_sim::trace;
use message::{Message, Timer};
use participant::Participant;
use settings::Settings;

/// The two-phase commit protocol.
pub struct TwoPhaseCommit;

static PROPERTY_LIST: [Property; PROPERTIES] = atomic_commitment::properties::<TwoPhaseCommit>();

/// A heuristic decision: an operator ends a prepared transaction without the coordinator.
const fn heuristic(key: &'static str, name: Text) -> CustomFault {
    let help = Text::new(
        "Resolves a prepared transaction without the coordinator, as an operator would. XA also lets a database do this on its own.",
        "绕过协调者，人工结束已准备的事务，即启发式（heuristic）决定。XA 也允许数据库自行这样做。",
    );
    CustomFault { key, name, help, applies: is_participant, arguments: TRANSACTION }
}

static CUSTOM_FAULTS: &[CustomFault] = &[
    heuristic("force-abort", Text::new("Heuristic rollback", "人工回滚")),
    heuristic("force-commit", Text::new("Heuristic commit", "人工提交")),
    CustomFault {
        key: "lose",
        name: Text::new("Lose a log record", "丢失日志记录"),
        help: Text::new(
            "The disk loses a participant's prepared record or the coordinator's decision. The loss takes effect at the next restart.",
            "模拟磁盘丢失参与者的 prepared 记录或协调者的决定记录。该故障在节点下次重启时生效。",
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
    const CUSTOM_FAULTS: &'static [CustomFault] = CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = &PROPERTY_LIST;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] =
        &["abort-has-a-reason", "nobody-stays-in-doubt", "every-order-is-answered"];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["votes", "answer"];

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
        Assumptions::with_clients::<Client>(topology).excluding(&["force-abort", "force-commit", "lose"])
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

    fn label(message: &trace::Message, context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, message.name.to, context, &settings.business()))
    }

    fn panels(context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        let business = settings.business();
        let logged = |order| context.view().node::<Coordinator>(COORDINATOR)?.1.outcome(order);
        vec![business.ledger(&cards::sites(world, &business)), contents::of_atomic_commit(context, &business, &logged)]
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
