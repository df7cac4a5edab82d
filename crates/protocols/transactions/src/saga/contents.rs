//! The chain of the latest saga's steps, and the local transactions of each service.

use super::log::SagaState;
use super::orchestrator::Orchestrator;
use super::service::Service;
use super::settings::Settings;
use crate::components::contents::row;
use crate::components::database::Transaction;
use crate::components::eventual::service_rows::Posting;
use crate::components::order_cards::order_name;
use faultline_protocol::prelude::*;
use faultline_sim::show::contents::{Item, Mark, Section};

/// How many of a service's latest local transactions are read.
const POSTINGS_MAX: u32 = 8;

pub(super) fn of(context: &EventContext, settings: &Settings) -> Panel {
    let view = context.view();
    let postings = |node: NodeId| -> Vec<Posting> {
        let Some((_, store)) = view.node::<Service>(node) else { return Vec::new() };
        store.rows.posted_since(store.rows.posted().saturating_sub(POSTINGS_MAX)).collect()
    };

    let mut sections = Vec::new();
    for node in settings.services() {
        let rows = postings(node).into_iter().map(|posting| {
            let (status, mark) = status(&posting);
            row(posting.transaction, status, mark)
        });
        sections.push(Section::fields(node, 1));
        sections.push(Section::table(node, Text::new("local txns", "本地事务"), rows.collect()));
    }

    let node = settings.first_recipient();
    let Some((orchestrator, disk)) = view.node::<Orchestrator>(node) else { return Panel::Contents(sections) };
    let log = orchestrator.map_or(disk, Orchestrator::log);
    let posted = settings.services().filter_map(|node| Some(postings(node).last()?.transaction));
    let latest = log.all_open().map(|(order, _)| order).chain(posted).max();

    let link = |step: u8| {
        let name = context.display_name(settings.service(step));
        let key = say!("{step}. {name}", "{step}. {}", name.zh);
        let Some(order) = latest else { return Item::blank(key) };
        let state = log.open(order).map(|entry| entry.state).or(log.outcome(order).map(SagaState::Over));
        let is_called = orchestrator.and_then(|it| it.step(order)) == Some(step);
        let reached = |step| last_of(order, &postings(settings.service(step)));

        let (status, mark) = match (state, reached(step)) {
            (Some(SagaState::Forward(_)), _) if is_called => (Text::new("running", "执行中"), Mark::Pending),
            (Some(SagaState::Back { .. }), _) if is_called => (Text::new("undoing", "补偿中"), Mark::Pending),
            (_, Some(Posting { written: None, .. })) => (Text::new("failed", "失败"), Mark::Wrong),
            (_, Some(posting)) => status(&posting),
            (Some(SagaState::Back { .. } | SagaState::Over(Outcome::Abort)), None)
                if step == 1 || reached(step - 1).is_some_and(|posting| posting.written.is_some()) =>
            {
                (Text::new("failed", "失败"), Mark::Wrong)
            }
            _ => return Item::blank(key),
        };
        Item::new(key, status, mark)
    };
    let title = latest.map_or(Text::new("steps", "步骤"), order_name);
    sections.push(Section::record(node, title, (1..=settings.steps()).map(link).collect()));
    Panel::Contents(sections)
}

fn last_of(order: Transaction, postings: &[Posting]) -> Option<Posting> {
    postings.iter().rfind(|posting| posting.transaction == order).copied()
}

fn status(posting: &Posting) -> (Text, Mark) {
    match (posting.written, posting.operation.undoes()) {
        (None, _) => (Text::new("no effect", "空补偿"), Mark::Finished),
        (_, true) => (Text::new("undone", "已补偿"), Mark::Value),
        (_, false) => (Text::new("done", "已完成"), Mark::Succeeded),
    }
}
