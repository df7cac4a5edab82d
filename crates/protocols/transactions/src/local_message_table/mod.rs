//! # Local message table (transactional outbox)
//!
//! **The problem.** A service must commit to its database and notify another service: a dual write. Publishing first
//! can announce a transaction that rolls back. Committing first can lose the message in a crash.
//!
//! **The idea.** The message is written to an *outbox* table in the same local transaction as the business data. A
//! *relay* polls the table or tails the binlog (CDC), sends each row to a broker or the receiver, and then marks it as
//! sent. Delivery is at-least-once, so the receiver writes a dedup record in the same transaction as its effect. With
//! callbacks, the sender resends until the receiver confirms.
//!
//! **What can go wrong.** Crashes and network faults delay messages but never lose them or apply them twice. Ordering
//! needs a single relay and a topic partitioned by key. If the receiver refuses an order, nothing rolls the sender
//! back. Other failures are deliberate [mistakes](settings::Mistake).
//!
//! **Where to read.** [`sender`], [`relay`], and the receiver, which is shared:
//! [`components::messaging::consumer`](crate::components::messaging::consumer). Then [`settings`] for the
//! parameters.
//!
//! **Sources.** D. Pritchett, *BASE: An ACID Alternative*, ACM Queue 2008. · C. Richardson, *Microservices Patterns*,
//! 2018, §3.3: transactional outbox, polling publisher, transaction log tailing. · Debezium documentation, *Outbox
//! Event Router*.

mod cards;
pub mod message;
mod narration;
pub(crate) mod outbox;
pub mod properties;
pub(crate) mod relay;
pub mod sender;
pub mod settings;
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
use faultline_sim::show::contents::{Mark, Section};
use faultline_sim::trace;
use message::Message;
use outbox::{Outbox, Status};
use relay::Relay;
use sender::Sender;
use settings::{SENDER_NODE, Settings};

/// The transactional outbox protocol.
pub struct LocalMessageTable;

type Broker = Server<Message, Event>;
type Payments = Receiver<Message>;

static CUSTOM_FAULTS: &[CustomFault] = &[shared::CLEAN];

impl Definition for LocalMessageTable {
    type Settings = Settings;
    const ID: &'static str = "outbox";
    const VERSION: u16 = 2;
    const FAMILY: Family = Family::Transactions;
    const NAME: Text = Text::new("Local message table (outbox)", "本地消息表（outbox）");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const CUSTOM_FAULTS: &'static [CustomFault] = CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = &properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["the-table-empties", "every-order-is-answered"];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["answer"];

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        if key == "stock" { settings.is_sandbox } else { settings.applies(key) }
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(settings.fsync);
        let client = client::Setup {
            services: (SENDER_NODE, SENDER_NODE),
            business: settings.business(),
            at_once: settings.at_once,
            answer_timeout: settings.answer_timeout,
        };
        let mut nodes = vec![
            node::<Client<Message>>("cl", Text::new("Client", "客户端"), Position::Initiator, fsync, &client),
            node::<Sender>("a", Text::new("Stock", "库存服务"), Position::Service(1), fsync, settings),
            node::<Relay>("r1", Text::new("Relay", "投递任务"), Position::Decider, fsync, settings),
        ];
        if settings.relays > 1 {
            let title = Text::new("Relay", "投递任务");
            nodes.push(node::<Relay>("r2", title, Position::Service(3), fsync, settings));
        }
        if settings.broker_node().is_some() {
            let title = Text::new("Broker", "消息队列");
            nodes.push(node::<Broker>("mq", title, Position::Store, fsync, &settings.broker()));
        }
        let title = Text::new("Payments", "支付服务");
        nodes.push(node::<Payments>("b", title, Position::Service(2), fsync, &settings.receiver()));
        Topology::of(nodes, settings.latency_model.around(settings.latency), settings.latency)
    }

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Client<Message>>(topology).excluding(&["clean"])
    }

    fn depends_on_clocks(_settings: &Settings) -> bool {
        false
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
        let receiver_node = settings.receiver_node();
        let sender = NodeAccess::node::<Sender>(world, SENDER_NODE);
        let receiver = NodeAccess::node::<Payments>(world, receiver_node);
        let (Some((sender, stock)), Some((receiver, payments))) = (sender, receiver) else { return Vec::new() };
        let sending = ServiceNode {
            node: SENDER_NODE,
            working: sender.map(|sender| sender.volatile_state().tables()),
            stored: stock,
        };
        let receiving = ServiceNode {
            node: receiver_node,
            working: receiver.map(|receiver| receiver.volatile_state().tables()),
            stored: payments,
        };
        let nodes = || (0..world.nodes().len() as u8).map(NodeId);
        let in_hands = |transaction| in_hands(world, nodes(), transaction);
        let ledger = show::ledger(&settings.business(), &sending, &receiving, in_hands);
        let mut boxes = vec![outbox_mailbox(&stock.table)];
        let mut sections = vec![Section::fields(SENDER_NODE, 1), outbox_table(&stock.table)];
        sections.extend(contents::receiver(receiver_node, &payments.table, settings.receiver().mistake));
        if let Some(node) = settings.broker_node()
            && let Some((server, disk)) = NodeAccess::node::<Broker>(world, node)
        {
            let log = server.map_or(disk, Server::log);
            let is_delivered = |offset| server.is_some_and(|server| server.is_delivered(offset));
            boxes.extend(broker::show::mailboxes(node, log, is_delivered));
            sections.extend(contents::topic(node, log, &is_delivered));
        }
        boxes.push(show::inbox(receiver_node, &payments.table));
        vec![
            ledger,
            Panel::Mailboxes(Mailboxes { title: Text::new("Messages", "消息"), boxes }),
            Panel::Contents(sections),
        ]
    }
}

fn outbox_table(outbox: &Outbox) -> Section {
    let finished = outbox.over().map(|(event, is_applied)| {
        if is_applied {
            (event.transaction, Text::new("done", "已完成"), Mark::Finished)
        } else {
            (event.transaction, Text::new("refused", "被拒绝"), Mark::Wrong)
        }
    });
    let open = outbox.rows().map(|(_, row)| match row.status {
        Status::New => (row.event.transaction, Text::new("pending", "待发送"), Mark::Pending),
        Status::Sent => (row.event.transaction, Text::new("sent", "已发送"), Mark::Pending),
    });
    contents::by_order(SENDER_NODE, Text::new("outbox", "消息表"), finished.chain(open).collect())
}

fn outbox_mailbox(outbox: &Outbox) -> Mailbox {
    let finished = outbox.over().map(|(event, is_applied)| QueuedMessage {
        name: event.transaction.to_string(),
        state: if is_applied {
            Text::new("done", "已完成")
        } else {
            Text::new("refused, needs manual handling", "被拒绝，待人工处理")
        },
        kind: StatusKind::Decided(if is_applied { Outcome::Commit } else { Outcome::Abort }),
    });
    let rows = outbox.rows().map(|(_, row)| QueuedMessage {
        name: row.event.transaction.to_string(),
        state: match row.status {
            Status::New => Text::new("pending", "待发送"),
            Status::Sent => Text::new("sent, awaiting callback", "已发送，待回执"),
        },
        kind: match row.status {
            Status::New => StatusKind::Holding,
            Status::Sent => StatusKind::Waiting,
        },
    });
    Mailbox { node: SENDER_NODE, name: Text::new("Outbox", "消息表"), letters: finished.chain(rows).collect() }
}

/// Whether a live node or a disk holds the order's message, for delivery or manual handling.
fn in_hands(look: &impl NodeAccess, mut nodes: impl Iterator<Item = NodeId>, transaction: Transaction) -> bool {
    nodes.any(|node| {
        if let Some((sender, disk)) = look.node::<Sender>(node) {
            sender.is_some_and(|sender| sender.will_send(transaction))
                || is_retained_in(&disk.table, transaction, sender)
        } else if let Some((relay, _)) = look.node::<Relay>(node) {
            relay.is_some_and(|relay| relay.has(transaction))
        } else {
            show::is_held_downstream::<Message>(look, node, transaction)
        }
    })
}

/// Whether an outbox row will be sent, resent or handled manually. A crashed sender resumes it on restart.
fn is_retained_in(outbox: &Outbox, transaction: Transaction, sender: Option<&Sender>) -> bool {
    let is_skipped = |row| sender.is_some_and(|sender| sender.passes_over(outbox, row));
    outbox.is_refused(transaction) || outbox.row_of(transaction).is_some_and(|(row, _)| !is_skipped(row))
}

impl eventual::Probe for LocalMessageTable {
    fn rows<'a>(view: &View<'a>, node: NodeId) -> Option<&'a ServiceRows> {
        let stock = || view.node::<Sender>(node).map(|(_, disk)| &disk.rows);
        stock().or_else(|| view.node::<Payments>(node).map(|(_, disk)| &disk.rows))
    }

    fn unanswered(view: &View, node: NodeId) -> Option<Option<Transaction>> {
        view.node::<Client<Message>>(node).filter(|_| node == CLIENT)?.0?.unanswered()
    }
}

impl messaging::Probe for LocalMessageTable {
    fn done<'a>(view: &View<'a>, service: Service) -> Option<&'a Ranges> {
        match service {
            Service::Sender => view.node::<Sender>(SENDER_NODE).map(|(_, disk)| &disk.done),
            Service::Receiver => view.nodes().find_map(|node| view.node::<Payments>(node)).map(|(_, disk)| &disk.done),
        }
    }

    fn in_hands(view: &View, transaction: Transaction) -> bool {
        in_hands(view, view.nodes(), transaction)
    }

    fn hands_on(view: &View, node: NodeId) -> bool {
        view.node::<Relay>(node).is_some()
    }
}
