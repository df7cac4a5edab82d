//! State cards: where each step waits, and the order in which the database applied them.

use super::Broker;
use super::client::Client;
use super::instance::Instance;
use super::instance::workers::Job;
use super::labels::brief;
use super::message::{Action, Message, Step};
use super::router::Router;
use super::settings::{FRONT, Guard, Settings};
use super::tables::{Store, applied};
use crate::show::{instant_of, joined};
use faultline_components::broker::partitioned;
use faultline_components::redis::{Value, server as redis};
use faultline_protocol::prelude::*;

/// Up to this many steps or orders are named; more are counted.
const NAMED_MAX: usize = 3;

pub(super) fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
    let view = &context.view();
    let store = view.node::<Store>(settings.store());
    let applied: Vec<Step> = store.map(|(_, log)| applied(log, &mut 0).collect()).unwrap_or_default();
    let is_committing = store.is_some_and(|(store, log)| store.is_some_and(|store| store.is_ahead_of(log)));
    let is_lost = |step: &&Step| {
        // A version check drops a step on purpose when a later one has been applied.
        let covers = |done: &Step| {
            done == *step || (settings.guard == Guard::Version && done.order == step.order && done > *step)
        };
        let mut jobs = view.all::<Instance>().filter_map(|(_, instance)| instance).flat_map(Instance::jobs);
        !applied.iter().any(covers) && !jobs.any(|job| job.step == **step)
    };
    let with_lost = |card: Card, candidates: &mut dyn Iterator<Item = &Step>| {
        let lost = listed(candidates.filter(is_lost).copied().collect(), settings);
        let value = lost.clone().map_or(FieldValue::Absent, FieldValue::Wrong);
        let card = card.with(Text::new("lost", "已丢失"), value);
        let Some(lost) = lost else { return card };
        let band = Band::new(BandKind::Wrong, say!("lost: {lost}", "已丢失：{}", lost.zh), Text::new("lost", "已丢失"));
        card.band(Some(band)).expiry(None).alert(Some(Text::new("Steps lost", "步骤丢失")))
    };
    let card = |node| {
        if let Some((client, _)) = view.node::<Client>(node) {
            Card::new(Icon::Client)
                .optional(Text::new("steps sent", "已发出"), client.map(|client| literal(client.decided)))
                .optional(
                    Text::new("unacked", "未确认"),
                    client.and_then(|client| listed(client.unacknowledged().collect(), settings)),
                )
        } else if let Some((router, _)) = view.node::<Router>(node) {
            let held = router.and_then(|router| listed(router.held().to_vec(), settings));
            let band = held.as_ref().map(|held| {
                Band::new(BandKind::Held, say!("buffers {held}", "暂存：{}", held.zh), Text::new("buffering", "暂存"))
            });
            let card = Card::new(Icon::Balancer).optional(Text::new("buffered", "暂存"), held).band(band);
            // The last write of a crashed instance may still become durable.
            with_lost(card, &mut router.filter(|_| !is_committing).into_iter().flat_map(|router| &router.orphaned))
        } else if let Some((broker, disk)) = view.node::<Broker>(node) {
            let log = broker.map_or(disk, Broker::log);
            let card = partitioned::card(context, world, node, log, broker.map(Broker::owners));
            let mut committed = log.used().flat_map(|(it, steps)| steps.iter().take(log.committed(it) as usize));
            with_lost(card, &mut committed)
        } else if let Some((instance, _)) = view.node::<Instance>(node) {
            instance_card(view, world, node, instance.map_or(&[], Instance::jobs), settings)
        } else if let Some((redis, _)) = view.node::<redis::Server<Message>>(node) {
            redis_card(context, world, node, redis, settings)
        } else if settings.is_sandbox {
            last_order_card(&applied, settings)
        } else {
            database_card(&applied, settings)
        }
    };
    view.nodes().map(card).collect()
}

fn listed(steps: Vec<Step>, settings: &Settings) -> Option<Text> {
    match steps.len() {
        count if count > NAMED_MAX => Some(say!("{count} steps", "{count} 步")),
        _ => joined(steps.into_iter().map(|step| brief(step, settings)).collect()),
    }
}

fn instance_card(view: &View, world: &World, node: NodeId, jobs: &[Job], settings: &Settings) -> Card {
    let steps = |keeps: fn(&&Job) -> bool| listed(jobs.iter().filter(keeps).map(|job| job.step).collect(), settings);
    let running = steps(|job| job.is_running());
    let failing = jobs.iter().find(|job| job.has_failed());
    let owners = view.node::<Broker>(FRONT).and_then(|(broker, _)| broker).map(Broker::owners);
    let is_replaced = jobs.iter().filter_map(|job| job.origin).any(|origin| {
        let owner = owners.and_then(|owners| owners.of(origin.partition, world.clock(FRONT).wall(world.now())));
        owner.is_some_and(|(owner, _)| owner != node)
    });
    let shares_key = |job: &Job| jobs.iter().any(|it| it.step.key == job.step.key && it.step.order != job.step.order);
    let is_hot = settings.by_seller && jobs.iter().filter(|job| !job.is_running()).any(shares_key);
    let busy = Text::new("working", "处理中");
    let band = match (failing, &running) {
        (Some(job), _) => {
            let step = brief(job.step, settings);
            let label = say!("{step} failed: retrying", "{}失败，重试中", step.zh);
            Some(Band::new(BandKind::Waiting, label, Text::new("retrying", "重试中")))
        }
        (_, Some(steps)) if is_replaced => {
            let label = say!("replaced, still processing {steps}", "已被接替，仍在处理{}", steps.zh);
            Some(Band::new(BandKind::FalseBelief, label, Text::new("replaced", "已被接替")))
        }
        _ if is_hot => {
            let label = Text::new("backlog from one seller", "同一卖家的订单积压");
            Some(Band::new(BandKind::Waiting, label, Text::new("hot key", "热点键")))
        }
        (_, Some(_)) if settings.orders as usize >= NAMED_MAX => Some(Band::new(BandKind::Held, busy.clone(), busy)),
        (_, Some(steps)) => {
            let short = if jobs.iter().filter(|job| job.is_running()).count() == 1 { steps.clone() } else { busy };
            Some(Band::new(BandKind::Held, say!("runs {steps}", "处理：{}", steps.zh), short))
        }
        (None, None) => None,
    };
    Card::new(Icon::Server)
        .optional(Text::new("running", "处理中"), running)
        .optional(Text::new("waiting", "等待中"), steps(|job| !job.is_running()))
        .band(band)
        .alert(jobs.iter().any(Job::is_stuck).then_some(Text::new("Stuck", "卡住")))
}

/// A sandbox has any number of orders, so the database shows the last one written as if it were the only one.
fn last_order_card(applied: &[Step], settings: &Settings) -> Card {
    let order = applied.last().map(|step| step.order);
    let steps = applied.iter().filter(|step| Some(step.order) == order).map(|step| Step { order: 1, ..*step });
    database_card(&Vec::from_iter(steps), &Settings { orders: 1, ..*settings })
        .optional(Text::new("order ID", "订单号"), order.map(literal))
}

fn database_card(applied: &[Step], settings: &Settings) -> Card {
    let mut card = Card::new(Icon::Database);
    // For each order: its state, and the furthest step that it has seen.
    let mut orders: Vec<Option<(Action, Action)>> = vec![None; settings.orders as usize];
    for step in applied {
        if let Some(order) = (step.order as usize).checked_sub(1).and_then(|index| orders.get_mut(index)) {
            *order = Some((step.action, order.map_or(step.action, |(_, furthest)| furthest.max(step.action))));
        }
    }
    let mut states = Vec::new();
    let mut reverted = None;
    for (number, order) in (1..).zip(&orders) {
        let name =
            if orders.len() == 1 { Text::new("order", "订单") } else { say!("order {number}", "订单 {number}") };
        let value = order.map_or(FieldValue::Absent, |(last, furthest)| {
            let state = last.state();
            states.push(say!("{name} {state}", "{} {}", name.zh, state.zh));
            if last == furthest {
                return FieldValue::Text(state);
            }
            let last = last.name();
            let later = furthest.name();
            let expected = furthest.state();
            reverted = Some(say!("{name}: {last} after {later}", "{}：先{}后{}", name.zh, later.zh, last.zh));
            FieldValue::Wrong(say!("{state} ≠ {expected}", "{} ≠ {}", state.zh, expected.zh))
        });
        if orders.len() < NAMED_MAX {
            card = card.with(name, value);
        }
    }
    if orders.len() >= NAMED_MAX {
        let done = orders.iter().flatten().filter(|(last, _)| *last == Action::Delete).count();
        card = card.field(Text::new("orders done", "已完成"), literal(format_args!("{done} / {}", orders.len())));
        states.clear();
    }
    let cell = |index: u32| {
        let step = applied.get(index as usize - 1)?;
        let verb = match step.action {
            Action::Insert => "INS",
            Action::Update => "UPD",
            Action::Delete => "DEL",
        };
        let text = if (2..10).contains(&settings.orders) { format!("{verb}{}", step.order) } else { verb.to_owned() };
        Some(LogCell { text, term: step.order, is_committed: true })
    };
    let card = card.log(Text::new("applied", "执行顺序"), applied.len() as u32, &cell);
    match (reverted, joined(states).zip(applied.last())) {
        (Some(label), _) => card
            .band(Some(Band::new(BandKind::Wrong, label, Text::new("reverted", "被覆盖"))))
            .alert(Some(Text::new("Out of order", "乱序"))),
        (None, states) => card.band(states.map(|(label, last)| Band::new(BandKind::Value, label, last.action.state()))),
    }
}

fn redis_card(
    context: &EventContext,
    world: &World,
    node: NodeId,
    redis: Option<&redis::Server<Message>>,
    settings: &Settings,
) -> Card {
    // A lock's value is "instance:job".
    let holders = redis.into_iter().flat_map(|redis| redis.keys().all()).filter_map(|(_, entry)| {
        let Value::Text(token) = &entry.value else { return None };
        Some((NodeId(token.split_once(':')?.0.parse().ok()?), instant_of(world, node, entry.expires?)?))
    });
    let card = Card::new(Icon::Cache);
    if !settings.has_one_order() {
        return card.field(Text::new("locks held", "持锁数"), literal(holders.count()));
    }
    let (holder, ends) = holders.map(|(holder, ends)| (context.display_name(holder), ends)).next().unzip();
    let band = holder.clone().map(|it| Band::new(BandKind::Held, say!("lock = {it}", "锁 = {}", it.zh), it));
    let expiry = ends.map(|at| Expiry { at, label: Some(Text::new("TTL expires", "锁过期")), then: None });
    card.optional(Text::new("lock", "锁"), holder).band(band).expiry(expiry)
}
