//! State cards and message labels.

use super::client::Client;
use super::log::{Log, SagaState};
use super::message::Message;
use super::orchestrator::Orchestrator;
use super::service::Service;
use super::settings::{Settings, TextMessage};
use super::store::Store;
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::components::eventual::cards::ServiceData;
use crate::components::eventual::service_rows::{Anomaly, Operation};
use crate::components::messaging::show::NodeAccess;
use crate::components::order_cards::{applied, flagged, joined, listed, qualified, without_effect};
use faultline_protocol::prelude::*;

pub(super) fn cards(context: &EventContext, world: &World, settings: &Settings) -> Option<Vec<Card>> {
    let services: Vec<_> = settings.services().filter_map(|node| world.node::<Service>(node)).collect();
    // The order that each service's last local transaction applied this operation to, with the service's step.
    let last = |wanted: Operation| {
        services.iter().zip(1..).filter_map(move |((_, store), number)| {
            let posting =
                store.rows.last().filter(|posting| posting.written.is_some() && posting.operation == wanted)?;
            // A late action follows the compensations through no fault of theirs.
            let is_late = store.rows.anomaly() == Some(Anomaly::Late(wanted));
            (!is_late).then_some((posting.transaction, settings.step(number)))
        })
    };
    let (client, _) = world.node::<Client>(settings.client())?;
    let is_undone = |texted| last(Operation::Compensate).any(|(transaction, _)| transaction == texted);
    let mut cards = vec![client_card(settings, client, &is_undone)];
    let orchestrator = world.node::<Orchestrator>(settings.first_recipient());
    cards.extend(orchestrator.map(|(orchestrator, log)| orchestrator_card(context, settings, orchestrator, log)));
    let orchestrator = orchestrator.and_then(|(orchestrator, _)| orchestrator);
    for ((service, store), number) in services.iter().zip(1..) {
        let card = service_card(settings, number, store);
        let step = settings.step(number);
        let undone = last(Operation::Compensate).find(|(_, at)| *at == step).map(|(transaction, _)| transaction);
        let stuck =
            orchestrator.zip(*service).and_then(|(orchestrator, service)| stuck(settings, orchestrator, service));
        cards.push(if card.alert.is_some() {
            card
        } else if undone.is_some() && settings.is_pivot(step) {
            flagged(
                card,
                Text::new("Pivot undone", "撤销关键步骤"),
                Text::new("compensated the pivot", "补偿了不可撤销的步骤"),
            )
        } else if last(Operation::Action).any(|(transaction, later)| Some(transaction) == undone && later > step) {
            let detail = Text::new("not compensated in reverse order", "未按逆序补偿");
            flagged(card, Text::new("Wrong order", "顺序错误"), detail)
        } else if let Some(detail) = stuck {
            flagged(card, Text::new("Stuck", "停滞"), detail)
        } else {
            card
        });
    }
    Some(cards)
}

/// Why the oldest saga cannot get past this service, once a retry has shown that.
fn stuck(settings: &Settings, orchestrator: &Orchestrator, service: &Service) -> Option<Text> {
    let (transaction, entry) = orchestrator.log().all_open().next()?;
    if orchestrator.step(transaction) != Some(service.step()) || !orchestrator.is_retrying(transaction) {
        return None;
    }
    match entry.state {
        SagaState::Forward(_) if settings.business().refuses == Some(service.number()) => {
            Some(Text::new("rejects every retry", "每次重试都被拒绝"))
        }
        SagaState::Back { .. } if service.lacks(entry.order) => {
            Some(Text::new("cannot compensate: funds already spent", "余额已花掉，无法补偿"))
        }
        SagaState::Back { .. } if service.failing().contains(&transaction) => {
            Some(Text::new("compensation keeps failing", "补偿一直失败"))
        }
        _ => None,
    }
}

fn client_card(settings: &Settings, client: Option<&Client>, is_undone: &dyn Fn(Transaction) -> bool) -> Card {
    let card = settings.business().client_card(client.and_then(|client| client.orders.tally()));
    if settings.text_message == TextMessage::Never {
        return card;
    }
    let texted = client.and_then(Client::texted);
    let card = card.optional(Text::new("SMS", "短信"), texted.map(|_| Text::new("shipped", "已发货")));
    if !texted.is_some_and(is_undone) {
        return card;
    }
    let label = Text::new("told “shipped”, but rolled back", "已通知发货，订单却已撤销");
    card.band(Some(Band::new(BandKind::FalseBelief, label, Text::new("misled", "通知有误"))))
        .alert(Some(Text::new("Misinformed", "通知有误")))
}

fn orchestrator_card(
    context: &EventContext,
    settings: &Settings,
    orchestrator: Option<&Orchestrator>,
    disk: &Log,
) -> Card {
    let log = orchestrator.map_or(disk, Orchestrator::log);
    let oldest = log.all_open().next().map(|(transaction, entry)| (transaction, entry.state));
    let fallback = settings.business().fallback_order().and_then(|order| log.outcome(order));
    let last = || orchestrator.and_then(Orchestrator::last_outcome).or(fallback).map(SagaState::Over);
    let transaction = oldest.map(|(transaction, _)| transaction);
    let state = oldest.map(|(_, saga_state)| saga_state).or_else(last).map(|saga_state| match saga_state {
        SagaState::Forward(_) => (BandKind::Waiting, Text::new("running", "执行中")),
        SagaState::Back { .. } => (BandKind::Waiting, Text::new("compensating", "补偿中")),
        SagaState::Over(outcome) => (BandKind::Value, applied(outcome)),
    });
    let step = orchestrator.zip(transaction).and_then(|(orchestrator, transaction)| orchestrator.step(transaction));
    let band = state.clone().and_then(|(kind, word)| settings.business().band(kind, transaction, word.clone(), word));
    Card::new(Icon::Coordinator)
        .optional(Text::same("saga"), state.map(|(_, word)| word))
        .optional(Text::new("calling", "正在调用"), step.map(|step| context.display_name(settings.service(step))))
        .band(band)
}

fn service_card(settings: &Settings, number: u8, store: &Store) -> Card {
    let service = ServiceData { business: settings.business(), number, rows: &store.rows };
    let is_locked = store.flags().next().is_some();
    let band = match store.rows.last() {
        _ if store.spent() > 0 => {
            let spent = Business::amount(number, store.spent());
            let left = service.available();
            let label = joined(&say!("{spent} spent", "已花掉 {spent}"), &Business::transition(number, left, left));
            Some(Band::new(BandKind::Value, label, Text::new("spent", "已花掉")))
        }
        Some(posting) if posting.written.is_none() => {
            service.band(BandKind::Value, Text::new("nothing to undo", "空补偿"))
        }
        Some(posting) if posting.operation.undoes() => service.band(BandKind::Value, Text::new("undone", "已补偿")),
        _ if is_locked => service.band(BandKind::Held, Text::new("locked", "已加锁")),
        _ if settings.is_pivot(settings.step(number)) => {
            service.band(BandKind::Value, Text::new("pivot done", "关键步骤完成"))
        }
        _ => service.band(BandKind::Value, Text::new("done", "已完成")),
    };
    let mut card = service.card(band);
    if settings.has_semantic_locks() {
        card = card.optional(Text::new("locked by", "语义锁"), listed(&mut store.flags().map(|(_, holder)| holder)));
    }
    if !settings.is_orchestrated() {
        card = card.optional(Text::new("outbox", "待发事件"), listed(&mut store.outbox().map(|(order, _)| order)));
    }
    if settings.guarded {
        let rows = store.rows.last().map(|posting| Text::same(posting.operation.word()));
        card = card.optional(Text::new("barrier", "屏障表"), rows);
    }
    card
}

pub(super) fn label(message: &Message, to: NodeId, context: &EventContext, settings: &Settings) -> MessageLabel {
    let business = settings.business();
    let transaction = Transaction::of(message);
    let (name, content) = match *message {
        Message::Order { order, .. } => return business.order_label(transaction, order),
        Message::Result { outcome, .. } => (applied(outcome), None),
        Message::Action { order, .. } => {
            let number = (1..=settings.steps()).find(|number| settings.node(*number) == to);
            (Text::new("action", "执行"), number.map(|number| Business::request(number, order)))
        }
        Message::Compensate { .. } => (Text::new("compensate", "补偿"), None),
        Message::Done { .. } => (Text::new("done", "完成"), None),
        Message::Refused { .. } => (Text::new("refused", "拒绝"), None),
        Message::Busy { .. } => (Text::new("busy", "忙"), None),
        Message::Compensated { .. } => (Text::new("compensated", "已补偿"), None),
        Message::Failed { .. } => (Text::new("exception", "异常"), None),
        Message::Finish { .. } => (Text::new("unlock", "解锁"), None),
        Message::Finished { .. } | Message::Noted { .. } => (Text::same("ack"), None),
        Message::Happened { .. } => (Text::new("step done", "步骤完成"), None),
        Message::Unwound { .. } => (Text::new("roll back", "回滚"), None),
        Message::Text { .. } => (Text::new("SMS", "短信"), Some(Text::new("shipped", "已发货"))),
    };
    let is_response = matches!(message, Message::Done { .. } | Message::Compensated { .. });
    qualified(business.label(transaction, name, content), without_effect(context).filter(|_| is_response))
}
