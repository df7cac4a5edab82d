//! # Best-effort notification
//!
//! **The problem.** A payment service must notify a merchant, whose server is outside its control and may be down for
//! days. The payment must not depend on that server or wait for it forever.
//!
//! **The idea.** The sender commits first. A *notifier* then calls the receiver and retries on a published backoff
//! schedule (15 s, 15 s, 30 s and longer) until it gets a success response: HTTP status 200 or 204 for WeChat Pay's API
//! v3, XML for its API v2, the body `success` for Alipay. After the last attempt it gives up, by design. The receiver
//! recovers missed orders through a query API and daily reconciliation.
//!
//! **What can go wrong.** Lost or late responses cause duplicates, so the receiver must be idempotent. Anyone can call
//! it, so it must verify the signature and the amount. An outage longer than the schedule needs reconciliation. If the
//! receiver refuses an order, nothing rolls the sender back.
//!
//! **Where to read.** [`notifier`] and [`receiver`]; [`schedule`] has the published schedules; [`settings`] has the
//! parameters.
//!
//! **Sources.** WeChat Pay, API v3, *Payment notification* (支付通知), and API v2, *Notes on callbacks* (回调通知注意事项).
//! · Alipay, *Asynchronous notification* (异步通知).

mod cards;
pub mod message;
mod narration;
pub(crate) mod notifier;
pub mod properties;
pub(crate) mod receiver;
pub mod schedule;
pub mod sender;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use crate::components::database::Transaction;
use crate::components::eventual::{self, ServiceRows};
use crate::components::measures::MESSAGING;
use crate::components::messaging::client::{self, Client};
use crate::components::messaging::show::{self, NodeAccess, ServiceNode};
use crate::components::messaging::{self, CLIENT, Event, Service, parameters as shared};
use crate::components::ranges::Ranges;
use crate::components::{contents, operations};
use faultline_check::measure::transactions::measures;
use faultline_check::{Finished, Measure};
use faultline_components::broker;
use faultline_components::broker::server::Server;
use faultline_protocol::prelude::*;
use faultline_sim::show::contents::{Item, Mark, Section};
use faultline_sim::trace;
use message::Message;
use notifier::{Notices, Notifier, Status};
use receiver::Receiver;
use sender::Sender;
use settings::{BROKER, NOTIFIER, RECEIVER_NODE, SENDER_NODE, Settings};

/// The best-effort notification protocol.
pub struct BestEffortNotification;

type Broker = Server<Message, Event>;

static CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: "forge",
        name: Text::new("Forged notification", "收到伪造的通知"),
        help: Text::new(
            "An attacker who knows the callback URL sends a notification for a nonexistent order, without a valid \
             signature.",
            "攻击者知道回调地址，伪造了一条通知：订单并不存在，签名也无效。",
        ),
        applies: shared::is_receiver,
        arguments: &[Argument::number("transaction", "order", "订单", 1..=20_000)],
    },
    shared::CLEAN,
];

impl Definition for BestEffortNotification {
    type Settings = Settings;
    const ID: &'static str = "notify";
    const VERSION: u16 = 2;
    const FAMILY: Family = Family::Transactions;
    const NAME: Text = Text::new("Best-effort notification", "最大努力通知");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const CUSTOM_FAULTS: &'static [CustomFault] = CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = &properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] =
        &["keeps-to-its-schedule", "told-or-given-up", "every-order-is-answered"];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["no-answer", "answer"];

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
        let receiver = Text::new("Payments", "支付服务");
        let nodes = vec![
            node::<Client<Message>>("cl", Text::new("Client", "客户端"), Position::Initiator, fsync, &client),
            node::<Sender>("a", Text::new("Stock", "库存服务"), Position::Service(1), fsync, settings),
            node::<Broker>("mq", Text::new("Broker", "消息队列"), Position::Store, fsync, &settings.broker()),
            node::<Notifier>("n", Text::new("Notifier", "通知服务"), Position::Decider, fsync, settings),
            node::<Receiver>("b", receiver, Position::Service(2), fsync, settings),
        ];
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
        Some(cards::label(message.payload.get()?, context, settings))
    }

    fn panels(_context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        let sender = NodeAccess::node::<Sender>(world, SENDER_NODE);
        let receiver = NodeAccess::node::<Receiver>(world, RECEIVER_NODE);
        let broker = NodeAccess::node::<Broker>(world, BROKER);
        let notifier = NodeAccess::node::<Notifier>(world, NOTIFIER);
        let (Some((sender, stock)), Some((receiver, payments)), Some((server, disk)), Some((notifier, notices))) =
            (sender, receiver, broker, notifier)
        else {
            return Vec::new();
        };
        let sending = ServiceNode {
            node: SENDER_NODE,
            working: sender.map(|sender| sender.volatile_state().tables()),
            stored: stock,
        };
        let receiving = ServiceNode {
            node: RECEIVER_NODE,
            working: receiver.map(|receiver| receiver.volatile_state().tables()),
            stored: payments,
        };
        let in_hands = |transaction| in_hands(world, transaction);
        let ledger = show::ledger(&settings.business(), &sending, &receiving, in_hands);
        let is_delivered = |offset| server.is_some_and(|server| server.is_delivered(offset));
        let mut boxes = broker::show::mailboxes(BROKER, server.map_or(disk, Server::log), is_delivered);
        boxes.push(notices_mailbox(notifier.map_or(notices, Notifier::table), settings.schedule.gaps().len()));
        boxes.push(show::inbox(RECEIVER_NODE, &payments.table));

        let mut sections = vec![Section::fields(SENDER_NODE, 1)];
        sections.extend(contents::topic(BROKER, server.map_or(disk, Server::log), &is_delivered));
        sections.extend(notifications(notifier.map_or(notices, Notifier::table), settings.schedule.gaps()));
        sections.extend(contents::receiver(RECEIVER_NODE, &payments.table, messaging::consumer::Mistake::None));
        vec![
            ledger,
            Panel::Mailboxes(Mailboxes { title: Text::new("Messages", "消息"), boxes }),
            Panel::Contents(sections),
        ]
    }
}

/// The notifier's table, and the intervals that remain for its oldest open row.
fn notifications(notices: &Notices, gaps: &[Span]) -> [Section; 2] {
    let limit = gaps.len() + 1;
    let rows = notices.rows().map(|row| {
        let attempts = row.attempts;
        let (status, mark) = match row.status {
            Status::Due(_) => (say!("sent {attempts}/{limit}", "已发 {attempts}/{limit}"), Mark::Pending),
            Status::Confirmed => (Text::new("confirmed", "已确认"), Mark::Succeeded),
            Status::GivenUp => (Text::new("gave up", "已放弃"), Mark::Wrong),
        };
        contents::row(row.event.transaction, status, mark)
    });

    let open = notices.first_open().and_then(|open| notices.row(open));
    let remaining = gaps.iter().skip(open.map_or(0, |row| usize::from(row.attempts).saturating_sub(1)));
    let marks = [Mark::Pending].into_iter().chain(std::iter::repeat(Mark::Finished));
    let intervals = remaining.zip(marks).map(|(gap, mark)| Item::new(literal(gap.short()), Text::NONE, mark));
    [
        Section::table(NOTIFIER, Text::new("notifications", "通知表"), rows.collect()),
        Section::queue(NOTIFIER, Text::new("retry intervals", "重试间隔"), intervals.collect()),
    ]
}

fn notices_mailbox(notices: &Notices, gaps: usize) -> Mailbox {
    let limit = gaps + 1;
    let letters = notices.rows().map(|row| {
        let attempts = row.attempts;
        let (state, kind) = match row.status {
            Status::Due(_) => {
                (say!("{attempts} of {limit} attempts", "已通知 {attempts}/{limit} 次"), StatusKind::Waiting)
            }
            Status::Confirmed => (
                say!("confirmed, attempt {attempts}", "第 {attempts} 次通知得到确认"),
                StatusKind::Decided(Outcome::Commit),
            ),
            Status::GivenUp => (
                say!("gave up after {attempts} attempts", "通知 {attempts} 次后放弃"),
                StatusKind::Decided(Outcome::Abort),
            ),
        };
        QueuedMessage { name: row.event.transaction.to_string(), state, kind }
    });
    Mailbox { node: NOTIFIER, name: Text::new("Notifications", "通知表"), letters: letters.collect() }
}

/// Whether a live node or a disk holds the order's notification, for delivery or manual handling.
fn in_hands(look: &impl NodeAccess, transaction: Transaction) -> bool {
    let sender = look.node::<Sender>(SENDER_NODE);
    let at_sender = sender.is_some_and(|(_, disk)| disk.table.must_hand_over(transaction));
    let at_broker = || {
        let broker = look.node::<Broker>(BROKER);
        broker.is_some_and(|(server, disk)| server.map_or(disk, Server::log).keeps(transaction.subject()))
    };
    let at_notifier = || {
        let notifier = look.node::<Notifier>(NOTIFIER);
        let table = notifier.map(|(notifier, disk)| notifier.map_or(disk, Notifier::table));
        let row = table.and_then(|table| table.row(transaction));
        row.is_some_and(|row| row.status != Status::Confirmed)
    };
    let at_receiver = || {
        look.node::<Receiver>(RECEIVER_NODE).is_some_and(|(receiver, disk)| {
            let reconciles = receiver.is_some_and(Receiver::reconciles);
            let working = receiver.is_some_and(|receiver| receiver.volatile_state().tables().has(transaction));
            reconciles || working || disk.table.has_rejected(transaction)
        })
    };
    at_sender || at_broker() || at_notifier() || at_receiver()
}

/// The first order that the sender has committed and that is neither confirmed nor abandoned.
fn first_unsettled(view: &View) -> Option<Transaction> {
    let (_, sender) = view.node::<Sender>(SENDER_NODE)?;
    let (notifier, disk) = view.node::<Notifier>(NOTIFIER)?;
    let table = notifier.map_or(disk, Notifier::table);
    sender.done.difference(table.settled()).next().map(Transaction)
}

impl eventual::Probe for BestEffortNotification {
    fn rows<'a>(view: &View<'a>, node: NodeId) -> Option<&'a ServiceRows> {
        let stock = || view.node::<Sender>(node).map(|(_, disk)| &disk.rows);
        stock().or_else(|| view.node::<Receiver>(node).map(|(_, disk)| &disk.rows))
    }

    fn unanswered(view: &View, node: NodeId) -> Option<Option<Transaction>> {
        view.node::<Client<Message>>(node).filter(|_| node == CLIENT)?.0?.unanswered()
    }
}

impl messaging::Probe for BestEffortNotification {
    fn done<'a>(view: &View<'a>, service: Service) -> Option<&'a Ranges> {
        match service {
            Service::Sender => view.node::<Sender>(SENDER_NODE).map(|(_, disk)| &disk.done),
            Service::Receiver => view.node::<Receiver>(RECEIVER_NODE).map(|(_, disk)| &disk.done),
        }
    }

    fn in_hands(view: &View, transaction: Transaction) -> bool {
        in_hands(view, transaction)
    }
}
