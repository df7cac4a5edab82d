//! The panel of pending steps and the order in which the database applied them.

use super::Broker;
use super::instance::Instance;
use super::instance::workers::{Job, Phase};
use super::message::Step;
use super::router::Router;
use super::settings::{FRONT, Settings};
use super::tables::{Store, applied};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

pub(super) fn panels(view: &View, settings: &Settings) -> Vec<Panel> {
    let mut boxes = front(view);
    for (node, instance) in view.all::<Instance>() {
        let letters = instance.into_iter().flat_map(Instance::jobs).map(job).collect();
        boxes.push(Mailbox { node, name: Text::new("In memory", "内存中"), letters });
    }
    boxes.extend(orders(view, settings.store()));
    vec![Panel::Mailboxes(Mailboxes { title: Text::new("Pending and applied steps", "步骤处理进度"), boxes })]
}

fn queued_message(step: &Step) -> QueuedMessage {
    QueuedMessage { name: format!("#{}", step.order), state: step.action.name(), mood: StatusKind::Waiting }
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
    QueuedMessage { state: say!("{action}, {en}", "{}，{zh}", action.zh), mood: kind, ..queued_message(&job.step) }
}

fn orders(view: &View, node: NodeId) -> Option<Mailbox> {
    let mut orders: SortedMap<u32, Vec<Step>> = SortedMap::new();
    for step in applied(view.node::<Store>(node)?.1, &mut 0) {
        orders.entry(step.order).or_default().push(step);
    }
    let letters = orders.iter().map(|(order, steps)| {
        let (en, zh): (Vec<_>, Vec<_>) =
            steps.iter().map(|step| step.action.name()).map(|name| (name.en, name.zh)).unzip();
        let state = Text { en: en.join(" → ").into(), zh: zh.join(" → ").into() };
        let outcome = if steps.is_sorted() { Outcome::Commit } else { Outcome::Abort };
        QueuedMessage { name: format!("#{order}"), state, mood: StatusKind::Decided(outcome) }
    });
    Some(Mailbox { node, name: Text::new("Applied", "执行顺序"), letters: letters.collect() })
}
