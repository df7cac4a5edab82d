//! State cards and message labels.

use super::message::{Message, Table};
use super::outbox::{Outbox, Status};
use super::relay::Relay;
use super::sender::Sender;
use super::settings::{Mistake, SENDER_NODE, Settings};
use super::{Broker, Payments, in_hands};
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::components::eventual::{Posting, ServiceRows};
use crate::components::messaging::cards::{
    Committed, broker_card, broker_label, client_label, consumer_label, duplicate, receiver_card, sender_card,
};
use crate::components::messaging::client::Client;
use crate::components::messaging::consumer::Inbox;
use crate::components::messaging::show::NodeAccess;
use crate::components::messaging::tables::Tables;
use crate::components::messaging::{CLIENT, Event};
use crate::components::order_cards::{flagged, joined, listed, qualified};
use faultline_components::broker::server::Server;
use faultline_components::broker::{Body, Log};
use faultline_protocol::prelude::*;

/// After this many failures in a row, a message counts as blocking those behind it.
const BLOCKING_FAILURES: u8 = 2;

pub(super) fn cards(world: &World, settings: &Settings) -> Option<Vec<Card>> {
    let business = settings.business();
    let nodes = || (0..world.nodes().len() as u8).map(NodeId);
    let (client, _) = world.node::<Client<Message>>(CLIENT)?;
    let (sender, stock) = world.node::<Sender>(SENDER_NODE)?;
    let (_, payments) = world.node::<Payments>(settings.receiver_node())?;
    let mut cards = vec![business.client_card(client.and_then(Client::tally)), outbox_card(settings, sender, stock)];
    for (relay, _) in nodes().filter_map(|node| world.node::<Relay>(node)) {
        let sending = relay.and_then(|relay| listed(&mut relay.orders()));
        cards.push(Card::new(Icon::Server).optional(Text::new("sending", "发送中"), sending));
    }
    if let Some((server, disk)) = settings.broker_node().and_then(|node| world.node::<Broker>(node)) {
        let log = server.map_or(disk, Server::log);
        let card = broker_card(business, log, false);
        cards.push(if settings.mistake != Mistake::OutOfOrder && is_blocked(log) {
            let detail = Text::new("a failing message blocks the rest", "一条消息反复失败，阻塞后续消息");
            flagged(card, Text::new("Blocked", "阻塞"), detail)
        } else {
            card
        });
    }
    let in_hands = |transaction| in_hands(world, nodes(), transaction);
    let committed = Committed { rows: &stock.rows, orders: &stock.done, in_hands: &in_hands };
    let card = receiver_card(business, payments, &committed, world);
    cards.push(match find_reordering(&stock.rows, payments).filter(|_| card.alert.is_none()) {
        Some((Transaction(later), Transaction(earlier))) => {
            let detail = say!("order {later} before order {earlier}", "订单 {later} 先于订单 {earlier}");
            flagged(card, Text::new("Out of order", "乱序"), detail)
        }
        None => card,
    });
    Some(cards)
}

fn outbox_card(settings: &Settings, sender: Option<&Sender>, disk: &Tables<Outbox>) -> Card {
    let with_status =
        |status| disk.table.rows().filter(move |(_, row)| row.status == status).map(|(_, row)| row.event.transaction);
    let in_memory = disk.rows.last().map(|posting| posting.transaction);
    let in_memory = in_memory.filter(|order| sender.is_some_and(|sender| sender.will_send(*order)));
    let unsent = with_status(Status::New).next().or(in_memory);
    let card = sender_card(settings.business(), &disk.rows, unsent, disk.table.is_rejected(Transaction(1)));
    if matches!(settings.mistake, Mistake::SendBeforeCommit | Mistake::SendAfterCommit) {
        return card.field(Text::new("outbox", "消息表"), Text::new("not used", "未使用"));
    }
    let card = card.optional(Text::new("outbox", "消息表"), listed(&mut with_status(Status::New)));
    if settings.calls_back() {
        card.optional(Text::new("unconfirmed", "待回执"), listed(&mut with_status(Status::Sent)))
    } else {
        card
    }
}

/// Whether the first message keeps failing while the next one of the same key waits for it.
fn is_blocked(log: &Log<Event>) -> bool {
    let mut waiting = log.waiting().map(|(_, entry)| entry);
    let head = waiting.next().filter(|head| head.failures >= BLOCKING_FAILURES);
    head.is_some_and(|head| waiting.any(|entry| entry.body.key() == head.body.key()))
}

/// The order that the receiver applied last, and an earlier one for the same product that it has not applied.
fn find_reordering(stock: &ServiceRows, payments: &Tables<Inbox>) -> Option<(Transaction, Transaction)> {
    let row = |posting: &Posting| posting.written.map(|written| written.change.row);
    let last = payments.rows.last()?;
    let mut earlier = None;
    for posting in stock.posted_since(0) {
        if posting.transaction == last.transaction {
            return earlier.map(|earlier| (last.transaction, earlier));
        }
        if earlier.is_none() && row(&posting) == row(&last) && !payments.has(posting.transaction) {
            earlier = Some(posting.transaction);
        }
    }
    None
}

pub(super) fn label(message: &Message, context: &EventContext, business: &Business) -> MessageLabel {
    let received = |label| qualified(label, duplicate::<Payments>(context, Transaction::of(message)));
    match message {
        Message::Client(message) => client_label(business, message),
        Message::Broker(message) => received(broker_label(business, message)),
        Message::Receiver(message) => received(consumer_label(business, message)),
        Message::Table(Table::Poll) => MessageLabel::routine(Text::new("poll", "轮询")),
        Message::Table(Table::Capture) => {
            MessageLabel::new(Text::new("tail the binlog", "订阅 binlog"), Text::new("CDC", "订阅"))
        }
        Message::Table(Table::Rows { rows }) => match listed(&mut rows.iter().map(|(_, event)| event.transaction)) {
            Some(orders) => MessageLabel::new(joined(&Text::new("outbox", "消息表"), &orders), orders),
            None => MessageLabel::routine(Text::new("no rows", "没有消息")),
        },
        Message::Table(Table::MarkSent { transaction, .. }) => {
            business.label(*transaction, Text::new("mark sent", "标记已发送"), None)
        }
        Message::Table(Table::Marked { transaction, .. }) => business.label(*transaction, Text::same("OK"), None),
    }
}
