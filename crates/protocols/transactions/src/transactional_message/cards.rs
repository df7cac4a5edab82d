//! State cards and message labels.

use super::message::{Database, Message};
use super::producer::Producer;
use super::settings::Settings;
use super::store::{Store, Verdicts};
use super::{Broker, Payments, in_hands};
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::components::messaging::cards::{
    Committed, broker_card, broker_label, client_label, consumer_label, duplicate, receiver_card, sender_card,
};
use crate::components::messaging::client::Client;
use crate::components::messaging::show::NodeAccess;
use crate::components::messaging::tables::Tables;
use crate::components::messaging::{CLIENT, SENDER};
use crate::components::order_cards::{applied, flagged, listed, qualified};
use faultline_components::broker::server::Server;
use faultline_protocol::prelude::*;

pub(super) fn cards(world: &World, settings: &Settings) -> Option<Vec<Card>> {
    let business = settings.business();
    let nodes = || (0..world.nodes().len() as u8).map(NodeId);
    let (client, _) = world.node::<Client<Message>>(CLIENT)?;
    let (store, stock) = world.node::<Store>(settings.database_node())?;
    let (server, disk) = world.node::<Broker>(settings.broker_node())?;
    let (_, payments) = world.node::<Payments>(settings.receiver_node())?;
    let mut cards = vec![business.client_card(client.and_then(Client::tally))];
    for (producer, _) in nodes().filter_map(|node| world.node::<Producer>(node)) {
        let orders = producer.and_then(|producer| listed(&mut producer.orders()));
        cards.push(Card::new(Icon::Server).optional(Text::new("handling", "处理中"), orders));
    }
    cards.push(database_card(business, store, stock));
    let log = server.map_or(disk, Server::log);
    let card = broker_card(business, log, true);
    cards.push(if log.waiting().any(|(_, entry)| !stock.has(entry.body.transaction)) {
        let detail = Text::new("delivers before the commit", "投递了未提交订单的消息");
        flagged(card, Text::new("Uncommitted", "提前投递"), detail)
    } else {
        card
    });
    let in_hands = |transaction| in_hands(world, nodes(), transaction);
    let committed = Committed { rows: &stock.rows, orders: &stock.done, in_hands: &in_hands };
    cards.push(receiver_card(business, payments, &committed, world));
    Some(cards)
}

fn database_card(business: Business, store: Option<&Store>, disk: &Tables<Verdicts>) -> Card {
    let card = sender_card(business, &disk.rows, None, disk.table.has_rejections());
    let open = store.and_then(|store| store.open().next());
    let tombstone = disk.table.tombstones().next();
    let band = match (open, tombstone) {
        (Some(_), _) => {
            let label = Text::new("local transaction open", "本地事务未提交");
            business.band(BandKind::Held, open, label, Text::new("open", "未提交"))
        }
        (None, Some(_)) => {
            let label = Text::new("tombstone: can never commit", "已写墓碑，不能再提交");
            business.band(BandKind::Value, tombstone, label, Text::new("tombstone", "墓碑"))
        }
        (None, None) => card.band.clone(),
    };
    let committed = listed(&mut disk.done.numbers().map(Transaction));
    card.band(band).optional(applied(Outcome::Commit), committed)
}

pub(super) fn label(message: &Message, context: &EventContext, business: &Business) -> MessageLabel {
    let received = |label| qualified(label, duplicate::<Payments>(context, Transaction::of(message)));
    let (name, content) = match message {
        Message::Client(message) => return client_label(business, message),
        Message::Broker(message) => return received(broker_label(business, message)),
        Message::Receiver(message) => return received(consumer_label(business, message)),
        Message::Database(Database::Execute { order, .. }) => {
            (Text::new("local txn", "本地事务"), Some(Business::request(SENDER, *order)))
        }
        Message::Database(Database::Query { .. }) => (Text::new("committed?", "是否提交"), None),
        Message::Database(
            Database::Executed { outcome, .. } | Database::TransactionStatus { outcome: Some(outcome), .. },
        ) => (applied(*outcome), None),
        Message::Database(Database::TransactionStatus { outcome: None, .. }) => (Text::new("no row", "没有记录"), None),
    };
    business.label(Transaction::of(message), name, content)
}
