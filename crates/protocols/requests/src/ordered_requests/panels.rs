//! The panel of pending steps and the order in which the database applied them.

use super::Broker;
use super::instance::Instance;
use super::instance::workers::{Job, Phase};
use super::message::{Action, Step};
use super::router::Router;
use super::settings::{FRONT, Settings};
use super::tables::{Store, applied};
use faultline_protocol::prelude::*;
use faultline_sim::show::contents::{Item, Mark, Section};
use faultline_sim::sorted::SortedMap;

pub(super) fn panels(view: &View, settings: &Settings) -> Vec<Panel> {
    let mut boxes = front(view);
    for (node, instance) in view.all::<Instance>() {
        let letters = instance.into_iter().flat_map(Instance::jobs).map(job).collect();
        boxes.push(Mailbox { node, name: Text::new("In memory", "内存中"), letters });
    }
    boxes.extend(orders(view, settings.store()));
    vec![
        Panel::Mailboxes(Mailboxes { title: Text::new("Pending and applied steps", "步骤处理进度"), boxes }),
        contents(view, settings),
    ]
}

/// The steps that wait at each node, and those that the database has applied, with a row for each order.
fn contents(view: &View, settings: &Settings) -> Panel {
    let queued = |node, title, steps: Vec<Step>| Section::table(node, title, by_order(steps, |_| Mark::Pending));
    let mut sections = Vec::new();
    if let Some((broker, disk)) = view.node::<Broker>(FRONT) {
        let log = broker.map_or(disk, Broker::log);
        let steps = log.used().flat_map(|(partition, steps)| &steps[log.committed(partition) as usize..]);
        sections.push(queued(FRONT, Text::new("partitions", "分区"), steps.copied().collect()));
    }
    for (node, instance) in view.all::<Instance>() {
        let steps = instance.into_iter().flat_map(Instance::jobs).map(|job| job.step);
        sections.push(queued(node, Text::new("in memory", "内存中"), steps.collect()));
    }
    if let Some((_, log)) = view.node::<Store>(settings.store()) {
        let mark = |steps: &[Step]| if steps.is_sorted() { Mark::Succeeded } else { Mark::Wrong };
        let rows = by_order(applied(log, &mut 0).collect(), mark);
        sections.push(Section::table(settings.store(), Text::new("applied", "执行顺序"), rows));
    }
    Panel::Contents(sections)
}

fn by_order(steps: Vec<Step>, mark: fn(&[Step]) -> Mark) -> Vec<Item> {
    let mut rows = Vec::new();
    for (order, steps) in grouped(steps).iter() {
        for step in steps {
            let verb = match step.action {
                Action::Insert => Text::new("insert", "插入"),
                Action::Update => Text::new("update", "更新"),
                Action::Delete => Text::new("delete", "删除"),
            };
            rows.push(Item::new(say!("order {order}", "订单 {order}"), verb, mark(steps)));
        }
    }
    rows
}

fn grouped(steps: Vec<Step>) -> SortedMap<u32, Vec<Step>> {
    let mut orders: SortedMap<u32, Vec<Step>> = SortedMap::new();
    for step in steps {
        orders.entry(step.order).or_default().push(step);
    }
    orders
}

fn queued_message(step: &Step) -> QueuedMessage {
    QueuedMessage { name: format!("#{}", step.order), state: step.action.name(), kind: StatusKind::Waiting }
}

fn front(view: &View) -> Vec<Mailbox> {
    let mailbox =
        |name, steps: &[Step]| Mailbox { node: FRONT, name, letters: steps.iter().map(queued_message).collect() };
    let Some((broker, disk)) = view.node::<Broker>(FRONT) else {
        let held = view.node::<Router>(FRONT).and_then(|(router, _)| router).map_or(&[][..], Router::held);
        return vec![mailbox(Text::new("Buffered", "暂存"), held)];
    };
    let log = broker.map_or(disk, Broker::log);
    let uncommitted = log.used().map(|(partition, steps)| (partition, &steps[log.committed(partition) as usize..]));
    uncommitted.map(|(partition, steps)| mailbox(say!("Partition {partition}", "分区 {partition}"), steps)).collect()
}

fn job(job: &Job) -> QueuedMessage {
    let (en, zh, kind) = match job.phase {
        Phase::Queued => ("queued", "排队", StatusKind::Idle),
        Phase::Locking => ("awaiting lock", "等锁", StatusKind::Waiting),
        Phase::Working | Phase::Writing | Phase::Ended => ("running", "处理中", StatusKind::Busy),
        Phase::Suspended | Phase::SetAside => ("awaiting retry", "等待重试", StatusKind::Waiting),
    };
    let action = job.step.action.name();
    QueuedMessage { state: say!("{action}, {en}", "{}，{zh}", action.zh), kind, ..queued_message(&job.step) }
}

fn orders(view: &View, node: NodeId) -> Option<Mailbox> {
    let orders = grouped(applied(view.node::<Store>(node)?.1, &mut 0).collect());
    let letters = orders.iter().map(|(order, steps)| {
        let (en, zh): (Vec<_>, Vec<_>) =
            steps.iter().map(|step| step.action.name()).map(|name| (name.en, name.zh)).unzip();
        let state = Text { en: en.join(" → ").into(), zh: zh.join(" → ").into() };
        let outcome = if steps.is_sorted() { Outcome::Commit } else { Outcome::Abort };
        QueuedMessage { name: format!("#{order}"), state, kind: StatusKind::Decided(outcome) }
    });
    Some(Mailbox { node, name: Text::new("Applied", "执行顺序"), letters: letters.collect() })
}
