//! # Transactional messages (RocketMQ)
//!
//! **The problem.** As with the [local message table](super::local_message_table): a local commit, and word of it for
//! another service, must both happen or neither. But the sender's database is not to have a table of messages, nor the
//! sender a relay.
//!
//! **The idea.** The broker keeps the message before the outcome is known. The producer sends a *half message*, which
//! the broker stores and shows to no consumer; once it is stored the producer runs its local transaction, and then says
//! commit or rollback. That is said once, one way, and may be lost. So the broker goes through its half messages every
//! 30 s (60 s before RocketMQ 5.1.1) and asks any producer of the group how the transaction ended: the *check-back*. The answer is in the database,
//! which all producers of the group share.
//!
//! **What can go wrong.** Nobody can tell a transaction that never began from one that is still open: for both there is
//! no row. Who takes that for a rollback loses the message of a transaction that commits a moment later; who answers
//! "unknown" is asked again, 15 times, and then the message is parked. The cure is to settle the question by asking it:
//! write a tombstone under the transaction's key, so that it cannot commit any more. An answer from a producer's memory
//! is worth nothing, for any other may be asked. And as ever the receiver can be told twice, and cannot undo the sender
//! if its business refuses.
//!
//! **Where to read.** [`producer`], its database [`store`], and the broker's side of it,
//! [`parts::broker::halves`](faultline_components::broker::halves). Then [`settings`].
//!
//! **Sources.** Apache RocketMQ, documentation, *Transaction Message*; source of `TransactionalMessageServiceImpl`,
//! `EndTransactionProcessor`, `BrokerConfig`. · dtm, documentation, *Two-phase messages*, and `barrier.go`
//! (`QueryPrepared`).

mod cards;
pub mod message;
mod narration;
pub mod producer;
pub mod properties;
pub mod settings;
pub mod store;
#[cfg(test)]
mod tests;
mod words;

use faultline_components::broker::server::Server;
use faultline_components::broker::{self};
use faultline_components::database::Transaction;
use faultline_components::flexible::{self, Books};
use faultline_components::messaging::client::{self, Client};
use faultline_components::messaging::consumer::Receiver;
use faultline_components::messaging::show::{self, Look, Place};
use faultline_components::messaging::{self, CLIENT, Event, Service, parameters as shared};
use faultline_components::ranges::Ranges;
use faultline_protocol::prelude::*;
use faultline_sim::trace;
use message::Message;
use producer::Producer;
use settings::{PRODUCER, Settings};
use store::Store;

/// The protocol of this folder.
pub struct TransactionalMessage;

faultline_protocol::scenarios!(TransactionalMessage, "transactional_message");

type Broker = Server<Message, Event>;
type Till = Receiver<Message>;

static INTERVENTIONS: &[Intervention] = &[shared::CLEAN];

impl Definition for TransactionalMessage {
    type Settings = Settings;
    const ID: &'static str = "mq-transaction";
    const FAMILY: Family = Family::Transactions;
    const NAME: Text = Text::new("Transactional messages (RocketMQ)", "事务消息（RocketMQ）");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const INTERVENTIONS: &'static [Intervention] = INTERVENTIONS;
    const PROPERTIES: &'static [Property] = &properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["every-message-is-settled", "every-order-is-answered"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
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
        let (database, receiver) = (Text::new("Stock", "库存库"), Text::new("Payments", "收款服务"));
        nodes.extend([
            node::<Store>("db", database, Position::Service(1), fsync, settings),
            node::<Broker>("mq", Text::new("Broker", "消息队列"), Position::Store, fsync, &settings.broker()),
            node::<Till>("b", receiver, Position::Service(2), fsync, &settings.receiver()),
        ]);
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn cards(_moment: &Moment, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(world, settings).unwrap_or_default()
    }

    fn label(message: &trace::Message, moment: &Moment, settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, moment, &settings.business()))
    }

    fn panels(_moment: &Moment, world: &World, settings: &Settings) -> Vec<Panel> {
        let (database, receiver_node) = (settings.database_node(), settings.receiver_node());
        let store = Look::node::<Store>(world, database);
        let receiver = Look::node::<Till>(world, receiver_node);
        let broker = Look::node::<Broker>(world, settings.broker_node());
        let (Some((store, shelf)), Some((receiver, till)), Some((server, disk))) = (store, receiver, broker) else {
            return Vec::new();
        };
        let sender_place = Place { node: database, working: store.map(|store| store.desk().tables()), stored: shelf };
        let receiver_place =
            Place { node: receiver_node, working: receiver.map(|receiver| receiver.desk().tables()), stored: till };
        let nodes = || (0..world.nodes().len() as u8).map(NodeId);
        let in_hands = |transaction| in_hands(world, nodes(), transaction);
        let ledger = show::ledger(&settings.business(), &sender_place, &receiver_place, in_hands);
        let log = server.map_or(disk, Server::log);
        let is_delivered = |offset| server.is_some_and(|server| server.is_delivered(offset));
        let node = settings.broker_node();
        let mut boxes = broker::show::half_mailboxes(node, log, &settings.checking());
        boxes.extend(broker::show::mailboxes(node, log, is_delivered));
        boxes.push(show::inbox(receiver_node, &till.table));
        vec![ledger, Panel::Mailboxes(Mailboxes { title: Text::new("Messages", "消息"), boxes })]
    }
}

/// Whether somebody who runs, or some disk, has the message of an order, and will bring it on or show it to people.
fn in_hands(look: &impl Look, mut nodes: impl Iterator<Item = NodeId>, transaction: Transaction) -> bool {
    nodes.any(|node| {
        if let Some((producer, _)) = look.node::<Producer>(node) {
            producer.is_some_and(|producer| producer.will_commit(transaction))
        } else if let Some((server, disk)) = look.node::<Broker>(node) {
            server.map_or(disk, Server::log).keeps(transaction.subject())
        } else if let Some((receiver, disk)) = look.node::<Till>(node) {
            let working = receiver.is_some_and(|receiver| receiver.desk().tables().has(transaction));
            working || disk.table.has_rejected(transaction)
        } else {
            false
        }
    })
}

impl flexible::Probe for TransactionalMessage {
    fn books<'a>(view: &View<'a>, node: NodeId) -> Option<&'a Books> {
        let shelf = || view.node::<Store>(node).map(|(_, disk)| &disk.books);
        shelf().or_else(|| view.node::<Till>(node).map(|(_, disk)| &disk.books))
    }

    fn unanswered(view: &View, node: NodeId) -> Option<Option<Transaction>> {
        view.node::<Client<Message>>(node).filter(|_| node == CLIENT)?.0?.unanswered()
    }
}

impl messaging::Probe for TransactionalMessage {
    fn done<'a>(view: &View<'a>, service: Service) -> Option<&'a Ranges> {
        match service {
            Service::Sender => view.nodes().find_map(|node| view.node::<Store>(node)).map(|(_, disk)| &disk.done),
            Service::Receiver => view.nodes().find_map(|node| view.node::<Till>(node)).map(|(_, disk)| &disk.done),
        }
    }

    fn in_hands(view: &View, transaction: Transaction) -> bool {
        in_hands(view, view.nodes(), transaction)
    }

    fn hands_on(view: &View, node: NodeId) -> bool {
        view.node::<Producer>(node).is_some()
    }
}
