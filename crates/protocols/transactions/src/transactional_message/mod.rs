//! # Transactional messages (RocketMQ)
//!
//! **The problem.** As with the [outbox](super::local_message_table), a local commit and its message must be atomic,
//! but here without an outbox table or a relay.
//!
//! **The idea.** The producer sends a *half message*, which the broker stores but hides from consumers. It then runs
//! its local transaction and sends commit or rollback, once and one-way. In case that is lost, the broker scans its
//! half messages every 30 s (60 s before RocketMQ 5.1.1) and sends a *check-back* to any producer in the group, which
//! answers from the shared database.
//!
//! **What can go wrong.** A missing row can mean that the transaction never began or that it is still open. Answering
//! rollback loses the message if it commits later. Answering unknown causes up to 15 check-backs, after which the
//! message is parked. A tombstone on the transaction's unique key makes rollback safe. Answering from memory is wrong,
//! because any instance can be asked. Messages can be duplicated, and the receiver can't roll back the sender.
//!
//! **Where to read.** [`producer`], its database [`store`], and the broker's half-message handling,
//! [`components::broker::halves`](faultline_components::broker::halves). Then [`settings`].
//!
//! **Sources.** Apache RocketMQ, documentation, *Transaction Message*; source of `TransactionalMessageServiceImpl`,
//! `EndTransactionProcessor`, `BrokerConfig`. · dtm, documentation, *Two-phase messages*, and `barrier.go`
//! (`QueryPrepared`).

mod cards;
pub mod message;
mod narration;
pub(crate) mod producer;
pub mod properties;
pub mod settings;
pub mod store;
#[cfg(test)]
mod tests;
mod words;

use crate::components::database::Transaction;
use crate::components::eventual::{self, ServiceRows};
use crate::components::measures::MESSAGING;
use crate::components::messaging::client::{self, Client};
use crate::components::messaging::consumer::Receiver;
use crate::components::messaging::show::{self, NodeAccess, ServiceNode};
use crate::components::messaging::{self, CLIENT, Event, Service, parameters as shared};
use crate::components::ranges::Ranges;
use crate::components::{contents, operations};
use faultline_check::measure::transactions::measures;
use faultline_check::{Finished, Measure};
use faultline_components::broker::server::Server;
use faultline_components::broker::{self};
use faultline_protocol::prelude::*;
use faultline_sim::show::contents::Section;
use faultline_sim::trace;
use message::Message;
use producer::Producer;
use settings::{PRODUCER, Settings};
use store::Store;

/// RocketMQ's transactional message protocol.
pub struct TransactionalMessage;

type Broker = Server<Message, Event>;
type Payments = Receiver<Message>;

static CUSTOM_FAULTS: &[CustomFault] = &[shared::CLEAN];

impl Definition for TransactionalMessage {
    type Settings = Settings;
    const ID: &'static str = "mq-transaction";
    const FAMILY: Family = Family::Transactions;
    const NAME: Text = Text::new("Transactional messages (RocketMQ)", "事务消息（RocketMQ）");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const CUSTOM_FAULTS: &'static [CustomFault] = CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = &properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["every-message-is-settled", "every-order-is-answered"];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["send-timeout", "answer"];

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        if key == "stock" { settings.is_sandbox } else { settings.applies(key) }
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(settings.fsync);
        let other = NodeId(PRODUCER.0 + settings.producers - 1);
        let client = client::Setup {
            services: (PRODUCER, other),
            business: settings.business(),
            at_once: settings.at_once,
            answer_timeout: settings.answer_timeout,
        };
        let mut nodes = vec![
            node::<Client<Message>>("cl", Text::new("Client", "客户端"), Position::Initiator, fsync, &client),
            node::<Producer>("a1", Text::new("Producer", "生产者"), Position::Decider, fsync, settings),
        ];
        if settings.producers > 1 {
            let title = Text::new("Producer", "生产者");
            nodes.push(node::<Producer>("a2", title, Position::Service(3), fsync, settings));
        }
        let database = Text::new("Stock", "库存库");
        let receiver = Text::new("Payments", "支付服务");
        nodes.extend([
            node::<Store>("db", database, Position::Service(1), fsync, settings),
            node::<Broker>("mq", Text::new("Broker", "消息队列"), Position::Store, fsync, &settings.broker()),
            node::<Payments>("b", receiver, Position::Service(2), fsync, &settings.receiver()),
        ]);
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Client<Message>>(topology).excluding(&["clean"])
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures(run, &MESSAGING)
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        operations::narrate(context, |client: &Client<Message>| &client.orders).or_else(|| narration::narrate(context))
    }

    fn cards(_context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(world, settings).unwrap_or_default()
    }

    fn label(message: &trace::Message, context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, context, &settings.business()))
    }

    fn panels(_context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        let database = settings.database_node();
        let receiver_node = settings.receiver_node();
        let store = NodeAccess::node::<Store>(world, database);
        let receiver = NodeAccess::node::<Payments>(world, receiver_node);
        let broker = NodeAccess::node::<Broker>(world, settings.broker_node());
        let (Some((store, stock)), Some((receiver, payments)), Some((server, disk))) = (store, receiver, broker) else {
            return Vec::new();
        };
        let sending =
            ServiceNode { node: database, working: store.map(|store| store.volatile_state().tables()), stored: stock };
        let receiving = ServiceNode {
            node: receiver_node,
            working: receiver.map(|receiver| receiver.volatile_state().tables()),
            stored: payments,
        };
        let nodes = || (0..world.nodes().len() as u8).map(NodeId);
        let in_hands = |transaction| in_hands(world, nodes(), transaction);
        let ledger = show::ledger(&settings.business(), &sending, &receiving, in_hands);
        let log = server.map_or(disk, Server::log);
        let is_delivered = |offset| server.is_some_and(|server| server.is_delivered(offset));
        let node = settings.broker_node();
        let mut boxes = broker::show::half_mailboxes(node, log, &settings.checking());
        boxes.extend(broker::show::mailboxes(node, log, is_delivered));
        boxes.push(show::inbox(receiver_node, &payments.table));

        let mut sections = vec![Section::fields(database, 1), contents::half_messages(node, log)];
        sections.extend(contents::topic(node, log, &is_delivered));
        sections.extend(contents::receiver(receiver_node, &payments.table, settings.receiver().mistake));
        vec![
            ledger,
            Panel::Mailboxes(Mailboxes { title: Text::new("Messages", "消息"), boxes }),
            Panel::Contents(sections),
        ]
    }
}

/// Whether a live node or a disk holds the order's message, for delivery or manual handling.
fn in_hands(look: &impl NodeAccess, mut nodes: impl Iterator<Item = NodeId>, transaction: Transaction) -> bool {
    nodes.any(|node| {
        if let Some((producer, _)) = look.node::<Producer>(node) {
            producer.is_some_and(|producer| producer.will_commit(transaction))
        } else {
            show::is_held_downstream::<Message>(look, node, transaction)
        }
    })
}

impl eventual::Probe for TransactionalMessage {
    fn rows<'a>(view: &View<'a>, node: NodeId) -> Option<&'a ServiceRows> {
        let stock = || view.node::<Store>(node).map(|(_, disk)| &disk.rows);
        stock().or_else(|| view.node::<Payments>(node).map(|(_, disk)| &disk.rows))
    }

    fn unanswered(view: &View, node: NodeId) -> Option<Option<Transaction>> {
        view.node::<Client<Message>>(node).filter(|_| node == CLIENT)?.0?.unanswered()
    }
}

impl messaging::Probe for TransactionalMessage {
    fn done<'a>(view: &View<'a>, service: Service) -> Option<&'a Ranges> {
        match service {
            Service::Sender => view.nodes().find_map(|node| view.node::<Store>(node)).map(|(_, disk)| &disk.done),
            Service::Receiver => view.nodes().find_map(|node| view.node::<Payments>(node)).map(|(_, disk)| &disk.done),
        }
    }

    fn in_hands(view: &View, transaction: Transaction) -> bool {
        in_hands(view, view.nodes(), transaction)
    }

    fn hands_on(view: &View, node: NodeId) -> bool {
        view.node::<Producer>(node).is_some()
    }
}
