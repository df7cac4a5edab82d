//! State cards and message labels.

use super::client::Client;
use super::coordinator::{Coordinator, Stage};
use super::log::Log;
use super::message::Message;
use super::participant::Participant;
use super::settings::Settings;
use crate::components::atomic_commitment::cards::{self as shared, Vote, database_card};
use crate::components::atomic_commitment::{CLIENT, COORDINATOR, participant_number};
use crate::components::business::{Business, Site};
use crate::components::database::{Transaction, TransactionState};
use crate::components::messaging::show::NodeAccess;
use crate::components::order_cards::{Progress, acks, applied, decision, flagged, votes};
use faultline_protocol::prelude::*;
use faultline_sim::name::MessageName;

pub(super) fn sites<'a>(world: &'a World, business: &Business) -> Vec<Site<'a>> {
    shared::sites(world, business, Participant::database, |stored| stored)
}

pub(super) fn cards(world: &World, settings: &Settings) -> Option<Vec<Card>> {
    let business = &settings.business();
    let (coordinator, log) = world.node::<Coordinator>(COORDINATOR)?;
    let sites = sites(world, business);
    let mut card = coordinator_card(business, coordinator, log);
    let is_unknown = |transaction| {
        log.outcome(transaction).is_none() && coordinator.and_then(|running| running.stage(transaction)).is_none()
    };
    let mut latest = sites.iter().filter_map(|site| site.stored.outcomes().next_back());
    if latest.any(|(transaction, outcome)| outcome == Outcome::Commit && is_unknown(transaction)) {
        let detail = Text::new("no record of the commit", "无提交记录");
        card = flagged(card, Text::new("No record", "没有记录"), detail);
    }
    let databases = sites.iter().zip(1..).map(|(site, number)| {
        let is_open = |open: &Transaction| site.database.is_none_or(|database| database.state_of(*open).is_some());
        let vote = site.stored.prepared().find(is_open).map(|transaction| Vote {
            transaction,
            state: Text::new("prepared", "已准备"),
            is_blocked: is_blocked(world, settings, coordinator, site, transaction),
        });
        let card = database_card(business, &sites, number, vote, &|transaction| log.outcome(transaction));
        let mut commits = log.unacknowledged().filter(|(_, outcome)| *outcome == Outcome::Commit);
        if commits.next().is_some_and(|(transaction, _)| has_no_record(site, transaction)) {
            let detail = Text::new("no record of the committed order", "订单已提交，但本库无记录");
            flagged(card, Text::new("No record", "没有记录"), detail)
        } else {
            card
        }
    });
    Some(shared::node_cards::<Client>(world, business, |client| &client.orders, card, databases))
}

fn has_no_record(Site { database, stored, .. }: &Site, transaction: Transaction) -> bool {
    let is_durable = stored.is_prepared(transaction) || stored.outcome(transaction).is_some();
    let is_in_memory = database.is_some_and(|database| {
        database.state_of(transaction).is_some() || database.outcome(stored, transaction).is_some()
    });
    !is_durable && !is_in_memory && !stored.has_forgotten(transaction)
}

/// Whether a running database is in doubt, and cannot learn the decision in the current state.
fn is_blocked(
    world: &World,
    settings: &Settings,
    coordinator: Option<&Coordinator>,
    site: &Site,
    transaction: Transaction,
) -> bool {
    let is_in_flight = |wanted: &dyn Fn(&MessageName) -> bool| {
        world.in_flight().any(|name| name.subject == transaction.subject() && wanted(name))
    };
    site.database.and_then(|database| database.state_of(transaction)) == Some(TransactionState::Prepared)
        && match coordinator {
            _ if world.network().is_cut(COORDINATOR, site.node) => true,
            None => !is_in_flight(&|name| name.to == site.node),
            Some(coordinator) => {
                let is_abandoned = !settings.inquiry && coordinator.stage(transaction).is_none();
                is_abandoned && !is_in_flight(&|name| name.from != CLIENT && name.to != CLIENT)
            }
        }
}

fn coordinator_card(business: &Business, coordinator: Option<&Coordinator>, log: &Log) -> Card {
    let Some((transaction, stage)) = coordinator.and_then(Coordinator::oldest) else {
        let fallback = business.fallback_order().and_then(|order| log.outcome(order));
        let logged = log.unacknowledged().next().map(|(_, outcome)| outcome).or(fallback);
        let outcome = coordinator.and_then(Coordinator::last_decision).or(logged);
        return business.coordinator_card(Progress { decision: outcome.map(decision), ..Progress::default() });
    };
    let logged = log.decision(transaction);
    let (phase, awaited) = match stage {
        Stage::Collecting { yes, no } => {
            let missing = usize::from(business.databases).saturating_sub(yes.len() + no.len());
            (Text::new("collecting votes", "收集投票"), votes(missing))
        }
        Stage::SecondPhase { unacknowledged, .. } => {
            (Text::new("logging the decision", "正在记录决定"), acks(unacknowledged.len()))
        }
    };
    let card = business.coordinator_card(Progress {
        transaction: Some(transaction),
        decision: logged.map(decision),
        phase: Some(phase),
        awaited: Some(awaited),
    });
    match (stage, logged) {
        (Stage::SecondPhase { outcome: Outcome::Abort, .. }, Some(Outcome::Commit)) => {
            let detail = Text::new("sends abort after logging commit", "已记录提交，却发出回滚");
            flagged(card, Text::new("Decision reversed", "决定被推翻"), detail)
        }
        _ => card,
    }
}

/// Whether a database is responding to `xa_recover` in this event.
fn is_recovery_report(context: &EventContext) -> bool {
    context.step().node != CLIENT && matches!(context.delivered::<Message>(), Some(Message::Recover))
}

pub(super) fn label(message: &Message, to: NodeId, context: &EventContext, business: &Business) -> MessageLabel {
    let transaction = Transaction::of(message);
    let (name, content) = match *message {
        Message::Order { order, .. } => return business.order_label(transaction, order),
        // The client is not an XA resource: it only learns that it can ask again.
        Message::Recover if to == CLIENT => return MessageLabel::of(Text::new("restarted", "已重启")),
        Message::Recover => return MessageLabel::of(Text::same("xa_recover")),
        Message::BeginCommit { .. } => (Text::new("begin commit", "发起提交"), Some(Text::same("yes"))),
        Message::Prepare { order, .. } => {
            (Text::same("prepare"), participant_number(to).map(|number| Business::request(number, order)))
        }
        Message::Yes { .. } => (Text::same("yes"), None),
        Message::No { .. } => (Text::same("no"), None),
        Message::Commit { .. } => (Text::same("commit"), None),
        Message::Abort { .. } => {
            let is_presumed = context.runs::<Coordinator>().is_some_and(|(coordinator, log)| {
                coordinator.stage(transaction).is_none() && log.decision(transaction).is_none()
            });
            (Text::same("abort"), is_presumed.then_some(Text::new("no record", "没有记录")))
        }
        Message::Ack { .. } => (Text::same("ack"), None),
        Message::Inquire { .. } if business.orders == 1 && is_recovery_report(context) => {
            return MessageLabel::new(Text::new("in doubt", "报告未决事务"), Text::new("decision?", "查询决定"));
        }
        Message::Inquire { .. } => (Text::new("decision?", "查询决定"), None),
        Message::Heuristic { .. } if business.orders == 1 => {
            return MessageLabel::new(Text::new("already decided", "已无法更改"), Text::new("heuristic", "启发式决定"));
        }
        Message::Heuristic { .. } => (Text::new("heuristic", "启发式决定"), Some(Text::new("too late", "已无法更改"))),
        Message::Result { outcome, .. } => (applied(outcome), None),
    };
    business.label(transaction, name, content)
}
