//! State cards and message labels.

use super::message::{Message, Notice};
use super::notifier::{Notices, Notifier, Status};
use super::receiver::Receiver;
use super::sender::Sender;
use super::settings::{BROKER, NOTIFIER, RECEIVER_NODE, SENDER_NODE, Settings};
use super::{Broker, in_hands};
use crate::components::database::Transaction;
use crate::components::messaging::CLIENT;
use crate::components::messaging::cards::{
    Committed, broker_card, broker_label, client_label, duplicate, event_label, receiver_card, sender_card,
};
use crate::components::messaging::client::Client;
use crate::components::messaging::consumer::Inbox;
use crate::components::messaging::show::NodeAccess;
use crate::components::messaging::tables::Tables;
use crate::components::order_cards::{flagged, joined, listed, qualified};
use faultline_components::broker::server::Server;
use faultline_protocol::prelude::*;

pub(super) fn cards(world: &World, settings: &Settings) -> Option<Vec<Card>> {
    let business = settings.business();
    let (client, _) = world.node::<Client<Message>>(CLIENT)?;
    let (_, stock) = world.node::<Sender>(SENDER_NODE)?;
    let (server, log) = world.node::<Broker>(BROKER)?;
    let (notifier, notices) = world.node::<Notifier>(NOTIFIER)?;
    let (_, payments) = world.node::<Receiver>(RECEIVER_NODE)?;
    // A receiver that reconciles catches up after a restart, so nothing is lost while it is down.
    let in_hands = |transaction| settings.reconcile > Span::ZERO || in_hands(world, transaction);
    let committed = Committed { rows: &stock.rows, orders: &stock.done, in_hands: &in_hands };
    Some(vec![
        business.client_card(client.and_then(Client::tally)),
        sender_card(business, &stock.rows, stock.table.to_hand_over().next(), stock.table.has_rejections())
            .optional(Text::new("outbox", "消息表"), listed(&mut stock.table.to_hand_over())),
        broker_card(business, server.map_or(log, Server::log), false),
        notifier_card(settings, notifier, notices, payments),
        receiver_card(business, payments, &committed, world),
    ])
}

fn notifier_card(settings: &Settings, notifier: Option<&Notifier>, disk: &Notices, payments: &Tables<Inbox>) -> Card {
    let table = notifier.map_or(disk, Notifier::table);
    let gaps = settings.schedule.gaps();
    let row = table.first_open().and_then(|open| table.row(open)).or(table.last_row());
    let attempts = row.map_or(0, |row| row.attempts);
    let limit = gaps.len() + 1;
    let is_due = row.is_some_and(|row| matches!(row.status, Status::Due(_)));
    let gap = notifier.filter(|_| is_due).and_then(|notifier| notifier.next_after(attempts));
    let card = Card::new(Icon::Server)
        .optional(Text::new("attempts", "已通知"), row.map(|_| say!("{attempts} of {limit}", "{attempts}/{limit} 次")))
        .optional(Text::new("interval", "重试间隔"), gap.map(|gap| literal(gap.short())));
    let Some(row) = row else { return card };
    let transaction = row.event.transaction;
    let is_early = attempts > 1 && gap.zip(gaps.get(usize::from(attempts) - 2)).is_some_and(|(gap, due)| gap < *due);
    let (kind, label, short) = match row.status {
        Status::Due(_) if is_early => {
            let detail = Text::new("retries earlier than scheduled", "重试间隔短于规定");
            return flagged(card, Text::new("Too early", "过早重试"), detail);
        }
        Status::Due(_) => (
            BandKind::Waiting,
            Text::new("notifying until confirmed", "通知中，等待确认"),
            Text::new("notifying", "通知中"),
        ),
        Status::Confirmed => {
            let label = say!("confirmed on attempt {attempts}", "第 {attempts} 次通知后记为成功");
            (BandKind::Value, label, Text::new("confirmed", "已确认"))
        }
        Status::GivenUp => {
            let label = say!("gave up after {attempts} attempts", "通知 {attempts} 次后放弃");
            if !payments.has(transaction) {
                return flagged(card, Text::new("Gave up", "已放弃"), label);
            }
            (BandKind::Value, label, Text::new("gave up", "已放弃"))
        }
    };
    card.band(settings.business().band(kind, Some(transaction), label, short))
}

pub(super) fn label(message: &Message, context: &EventContext, settings: &Settings) -> MessageLabel {
    let business = &settings.business();
    let (name, content) = match message {
        Message::Client(message) => return client_label(business, message),
        Message::Broker(message) => return broker_label(business, message),
        Message::Notice(Notice::Notify { event, .. }) => {
            return event_label(business, Text::new("notify", "通知"), event);
        }
        Message::Notice(Notice::Query) => return MessageLabel::of(Text::new("reconcile", "对账")),
        Message::Notice(Notice::Statement { events }) => {
            let name = Text::new("statement", "账单");
            let orders = listed(&mut events.iter().map(|event| event.transaction));
            return MessageLabel::new(joined(&name, &orders.unwrap_or(Text::new("empty", "空"))), name);
        }
        Message::Notice(Notice::Success { transaction }) => {
            let label = business.label(*transaction, Text::same("success"), None);
            return qualified(label, duplicate::<Receiver>(context, *transaction));
        }
        // A forged notification is a custom fault, not a message.
        Message::Notice(Notice::Failure { .. }) if is_forgery_rejected(context) => {
            (Text::new("rejected", "拒绝"), Some(Text::new("bad signature", "验签失败")))
        }
        Message::Notice(Notice::Failure { .. }) if !settings.confirms() => {
            (Text::new("invalid response", "响应格式不符"), None)
        }
        Message::Notice(Notice::Failure { .. }) => (Text::new("failure", "失败"), None),
    };
    business.label(Transaction::of(message), name, content)
}

fn is_forgery_rejected(context: &EventContext) -> bool {
    matches!(context.step().kind, StepKind::Inject(_))
        && context.runs::<Receiver>().is_some_and(|(receiver, _)| receiver.checks_signatures())
}
