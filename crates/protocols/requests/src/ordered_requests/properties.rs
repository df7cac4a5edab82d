//! Properties, which compare the database's log with the steps acknowledged to the client.

use super::message::{Action, Message, Step, Timer};
use super::settings::FAILING_ORDER;
use super::tables::{self, Row, Store};
use faultline_components::store::Commit;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

pub mod property {
    use faultline_protocol::prelude::*;

    pub const IN_ORDER: PropertySpec =
        always("in-order", "An order's writes are applied in sequence", "同一订单的写入不乱序")
            .so_far("Nothing is out of order so far", "目前没有乱序")
            .broken("An earlier write overwrote a later one", "旧写入覆盖了新写入")
            .held("Nothing was applied out of order", "没有出现乱序")
            .source("Terry and others, Session Guarantees, 1994: monotonic writes");
    pub const ONE_AT_A_TIME: PropertySpec =
        always("one-at-a-time", "No concurrent writes to an order", "同一订单不会被并发修改")
            .so_far("No races on any order so far", "目前没有并发修改")
            .broken("Two threads raced on the same order", "两个线程并发修改同一订单")
            .held("No two threads raced on an order", "没有出现并发修改")
            .source("a read-modify-write must not interleave with another write");
    pub const ALL_APPLIED: PropertySpec =
        eventually("all-applied", "Every accepted write is applied", "已受理的写入都会执行")
            .so_far("An accepted write is still pending", "还有已受理的写入没执行")
            .broken("Not every accepted write was applied", "有已受理的写入没有执行")
            .held("Every accepted write is applied", "已受理的写入都已执行")
            .source("a client does not retry an accepted request");
    pub const ENDS_RIGHT: PropertySpec =
        eventually("ends-right", "Each order reaches its final state", "每笔订单都会到达最终状态")
            .so_far("An order is not in its final state yet", "有订单尚未到达最终状态")
            .broken("An order was left in a stale state", "有订单停在了旧状态")
            .held("Every order is up to date", "订单都是最新状态")
            .source("each step sets the full state, so the last one decides");
    pub const OTHERS_GO_ON: PropertySpec =
        eventually("others-go-on", "A failing order never blocks others", "单笔订单失败不会阻塞其他订单")
            .so_far("Other orders are unfinished", "其他订单还没处理完")
            .broken("Other orders were blocked too", "其他订单也被阻塞")
            .held("The other orders are up to date", "其他订单都已处理完")
            .source("steps of different orders do not depend on each other");
}

pub(crate) static PROPERTIES: &[Property] = &[
    property::IN_ORDER.watched(|| watching(Default::default(), in_order)),
    property::ONE_AT_A_TIME.watched(|| watching(SortedMap::new(), one_at_a_time)),
    property::ALL_APPLIED.watched(|| watching(Progress::default(), all_applied)),
    property::ENDS_RIGHT.watched(|| watching(Progress::default(), ends_right)),
    property::OTHERS_GO_ON.watched(|| watching(Progress::default(), others_go_on)),
];

/// The steps that became durable since the monitor last read the log.
fn newly_applied<'a>(view: &View<'a>, position: &mut u32) -> impl Iterator<Item = Step> + use<'a> {
    view.node::<Store>(view.step.node).map(|(_, log)| tables::applied(log, position)).into_iter().flatten()
}

/// Applying the same step twice is a duplicate, not a reordering.
fn in_order((position, states): &mut (u32, SortedMap<u32, Action>), view: &View) -> MonitorOutput {
    for step in newly_applied(view, position) {
        if let Some(later) = states.insert(step.order, step.action).filter(|before| *before > step.action) {
            let order = step.order;
            let step = step.action.name();
            let later = later.state();
            return MonitorOutput::Broken(say!(
                "the {step} is applied after order {order} was already {later}",
                "订单 {order} {later:#}，之后才执行{step:#}"
            ));
        }
    }
    MonitorOutput::Unchanged
}

/// Tracks each running job's order and whether another job has written it since. A paused thread is harmless
/// until it writes, so the check runs when its write commits.
fn one_at_a_time(running: &mut SortedMap<(NodeId, u32), (u32, bool)>, view: &View) -> MonitorOutput {
    if let StepKind::Set(timer) = view.step.kind
        && let Some(Timer::Work { job, step }) = view.trace.local(timer).payload.get()
    {
        running.insert((view.step.node, *job), (step.order, false));
    }
    let Some((node, call)) = view.wrote().and_then(|record| record.get::<Commit<Row>>()?.origin) else {
        return MonitorOutput::Unchanged;
    };
    if let Some((_, true)) = running.remove(&(node, call.job)) {
        let step = call.step.name();
        return MonitorOutput::Broken(say!(
            "another thread modified the order while {step} was being processed",
            "{step:#}处理期间，另一个线程修改了这笔订单"
        ));
    }
    for (_, (order, is_overtaken)) in running.iter_mut() {
        *is_overtaken |= *order == call.step.order;
    }
    MonitorOutput::Unchanged
}

#[derive(Clone, Default, Serialize)]
struct Progress {
    position: u32,
    accepted: SortedSet<Step>,
    applied: SortedSet<Step>,
    states: SortedMap<u32, Action>,
    outstanding: Outstanding<Step>,
}

impl Progress {
    /// The property stays pending while any accepted write is.
    fn evaluate(
        &mut self,
        view: &View,
        is_pending: fn(&Progress, &Step) -> bool,
        reason: fn(Text) -> Text,
    ) -> MonitorOutput {
        let accepted = view.delivered().and_then(|message| message.payload.get::<Message>()?.accepts());
        let mut has_changed = accepted.is_some_and(|step| self.accepted.insert(step));
        for step in newly_applied(view, &mut self.position) {
            self.applied.insert(step);
            self.states.insert(step.order, step.action);
            has_changed = true;
        }
        if !has_changed && self.outstanding.has_begun() {
            return MonitorOutput::Unchanged;
        }
        let pending = self.accepted.iter().copied().find(|step| is_pending(self, step));
        self.outstanding.evaluate(pending, |step| reason(step.name()))
    }

    fn is_behind(&self, step: &Step) -> bool {
        self.states.get(&step.order) < Some(&step.action)
    }
}

fn all_applied(progress: &mut Progress, view: &View) -> MonitorOutput {
    let reason = |step: Text| say!("{step} was accepted but has not been applied", "{step:#}已受理，但没有执行");
    progress.evaluate(view, |progress, step| !progress.applied.contains(step), reason)
}

fn ends_right(progress: &mut Progress, view: &View) -> MonitorOutput {
    progress.evaluate(view, Progress::is_behind, behind)
}

fn others_go_on(progress: &mut Progress, view: &View) -> MonitorOutput {
    progress.evaluate(view, |progress, step| step.order != FAILING_ORDER && progress.is_behind(step), behind)
}

fn behind(step: Text) -> Text {
    say!("{step} was accepted, but the order is in an earlier state", "{step:#}已受理，但订单仍停留在之前的状态")
}
