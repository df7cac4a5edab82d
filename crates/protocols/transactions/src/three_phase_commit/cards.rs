//! State cards and message labels.

use super::client::Client;
use super::coordinator::{Coordinator, Phase};
use super::disk::CoordinatorDisk;
use super::message::{Body, Message};
use super::participant::Participant;
use super::settings::Settings;
use crate::components::atomic_commitment::cards::{self as shared, Vote, database_card};
use crate::components::atomic_commitment::{COORDINATOR, participant_number};
use crate::components::business::{Business, Site};
use crate::components::messaging::show::NodeAccess;
use crate::components::order_cards::{Progress, acks, applied, decision, flagged, votes};
use faultline_protocol::prelude::*;

pub(super) fn sites<'a>(world: &'a World, business: &Business) -> Vec<Site<'a>> {
    shared::sites::<Participant>(world, business, |participant| &participant.database, |disk| &disk.stored)
}

pub(super) fn cards(world: &World, settings: &Settings) -> Option<Vec<Card>> {
    let business = &settings.business();
    let (coordinator, log) = world.node::<Coordinator>(COORDINATOR)?;
    let sites = sites(world, business);
    let mut card = business.coordinator_card(progress(business, coordinator, log));
    let ended = |vote: Vote| coordinator?.ended.outcome(vote.transaction);
    if sites.iter().any(|site| vote(world, site).and_then(ended) == Some(Outcome::Commit)) {
        let detail = Text::new("forgot an unacked commit", "未收齐 ack 就清除了记录");
        card = flagged(card, Text::new("Purged early", "过早清除"), detail);
    }
    let decided =
        |transaction| log.runs.get(&transaction).and_then(|run| run.outcome).or(log.ended.outcome(transaction));
    let database = |(site, number)| database_card(business, &sites, number, vote(world, site), &decided);
    let databases = sites.iter().zip(1..).map(database);
    Some(shared::node_cards::<Client>(world, business, |client| &client.orders, card, databases))
}

/// The first transaction that the database has voted yes on and not decided.
fn vote(world: &World, site: &Site) -> Option<Vote> {
    let (participant, disk) = world.node::<Participant>(site.node)?;
    let (transaction, _) = disk.undecided().next()?;
    let open = participant.and_then(|participant| participant.sites.get(&transaction));
    Some(Vote {
        transaction,
        state: disk.state(transaction).name(),
        is_blocked: open.is_some_and(|open| open.is_blocked),
    })
}

fn progress(business: &Business, coordinator: Option<&Coordinator>, log: &CoordinatorDisk) -> Progress {
    let Some((transaction, run)) = coordinator.and_then(|coordinator| coordinator.runs.first()) else {
        let fallback = business.fallback_order().and_then(|order| log.ended.outcome(order));
        let logged = log.runs.values().find_map(|run| run.outcome).or(fallback);
        let outcome = coordinator.and_then(|coordinator| coordinator.last).or(logged);
        return Progress { decision: outcome.map(decision), ..Progress::default() };
    };
    let missing = |count| usize::from(business.databases).saturating_sub(count);
    let (phase, awaited) = match &run.phase {
        Phase::Voting { yes } => (Text::new("phase 1: canCommit", "阶段 1：canCommit"), votes(missing(yes.len()))),
        Phase::PreCommitting { acknowledged } => {
            (Text::new("phase 2: preCommit", "阶段 2：preCommit"), acks(missing(acknowledged.len())))
        }
        Phase::Ending { .. } | Phase::Unsure { .. } => {
            (Text::new("termination protocol", "终止协议"), Text::new("states", "各方状态"))
        }
        Phase::Decided { missing, .. } => (Text::new("logging the decision", "正在记录决定"), acks(missing.len())),
    };
    Progress {
        transaction: Some(*transaction),
        decision: log.runs.get(transaction).and_then(|run| run.outcome).map(decision),
        phase: Some(phase),
        awaited: Some(awaited),
    }
}

pub(super) fn label(message: &Message, to: NodeId, business: &Business) -> MessageLabel {
    let (name, content) = match message.body {
        Body::Order { order, .. } => return business.order_label(message.transaction, order),
        Body::Inquire => (Text::new("decision?", "查询决定"), None),
        Body::Result { outcome } => (applied(outcome), None),
        Body::CanCommit { order, .. } => {
            (Text::same("canCommit"), participant_number(to).map(|number| Business::request(number, order)))
        }
        Body::Yes => (Text::same("yes"), None),
        Body::No => (Text::same("no"), None),
        Body::PreCommit { .. } => (Text::same("preCommit"), None),
        Body::PreAbort { .. } => (Text::same("preAbort"), None),
        Body::Ack { .. } => (Text::same("ack"), None),
        Body::Refuse { .. } => (Text::new("refused", "拒绝执行"), None),
        Body::Commit => (Text::same("doCommit"), None),
        Body::Abort => (Text::same("abort"), None),
        Body::Done { outcome } => (Text::same("ack"), Some(applied(outcome))),
        Body::StateRequest { .. } => (Text::new("state?", "询问状态"), None),
        Body::State { report, .. } => {
            (report.state.name(), report.restarted.then_some(Text::new("restarted", "已重启")))
        }
    };
    business.label(message.transaction, name, content)
}
