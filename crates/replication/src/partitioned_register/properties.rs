//! What is judged: the theorem's C and A by what clients are told, and what is left on the disks after a partition.

use super::losses::Writes;
use super::message::Message;
use super::replica::Disk;
use super::{leader, lease, local, majority};
use faultline_components::register::calls::listed;
use faultline_components::register::properties::{available, linearizable};
use faultline_protocol::prelude::*;

pub const CONVERGED: Claim = eventually("converged", "The copies that are up become equal", "在线的副本最终相同")
    .so_far("The copies differ for now", "各副本暂时不同")
    .broken("The copies still differ", "各副本仍不相同")
    .held("The copies are equal", "各副本相同")
    .source("eventual consistency; majorities promise it only for the copies that a later request repairs");
pub const NOTHING_LOST: Claim = eventually("nothing-lost", "No acknowledged write is lost", "确认过的写入不会丢失")
    .so_far("An acknowledged write is missing", "有确认过的写入不见了")
    .broken("An acknowledged write is lost", "确认过的写入丢了")
    .held("No acknowledged write is lost", "确认过的写入都没丢")
    .source("a value may give way only to a write that knew of it, or that was under way at the same time");

pub static PROPERTIES: &[Property] = &[
    linearizable::<Message>(),
    available::<Message>(),
    CONVERGED.watched(|| watching(Outstanding::default(), converged)),
    NOTHING_LOST.watched(|| watching(Default::default(), nothing_lost)),
];

/// A server that keeps a copy.
pub(super) struct Keeper<'a> {
    pub node: NodeId,
    pub is_up: bool,
    pub disk: &'a Disk,
}

pub(super) fn keepers<'a>(view: &View<'a>) -> Vec<Keeper<'a>> {
    fn of<'a, R: Role<Durable = Disk>>(view: &View<'a>, node: NodeId) -> Option<Keeper<'a>> {
        view.node::<R>(node).map(|(server, disk)| Keeper { node, is_up: server.is_some(), disk })
    }
    let keeper = |node| match view.node::<leader::Server>(node) {
        Some((Some(server), _)) if !server.has_copy => None,
        Some(_) => of::<leader::Server>(view, node),
        None => of::<majority::Server>(view, node)
            .or_else(|| of::<lease::Server>(view, node))
            .or_else(|| of::<local::Server>(view, node)),
    };
    view.nodes().filter_map(keeper).collect()
}

/// Whether the step can change a disk, or who is up.
fn may_change_copies(view: &View) -> bool {
    matches!(view.step.kind, StepKind::Start | StepKind::Durable(_) | StepKind::Strike(_))
}

/// A server, and what a read finds in its copy.
type Held = (NodeId, Vec<u32>);

fn converged(outstanding: &mut Outstanding<(Held, Held)>, view: &View) -> Judgement {
    if !may_change_copies(view) {
        return Judgement::Unchanged;
    }
    let up = keepers(view).into_iter().filter(|keeper| keeper.is_up);
    let mut copies = up.map(|keeper| (keeper.node, keeper.disk.content.values()));
    let differing = copies.next().and_then(|first| copies.find(|other| other.1 != first.1).map(|other| (first, other)));
    outstanding.judge(differing, |((one, has), (other, other_has))| {
        let (one, has, other, other_has) = (one.0, listed(&has), other.0, listed(&other_has));
        say!(
            "Server {one} has {has}, and Server {other} has {other_has}",
            "服务器 {one} 上是 {}，服务器 {other} 上是 {}",
            has.zh,
            other_has.zh
        )
    })
}

fn nothing_lost((writes, outstanding): &mut (Writes, Outstanding<u32>), view: &View) -> Judgement {
    let acknowledges = writes.see(view.step, view.trace);
    if !acknowledges && !may_change_copies(view) {
        return Judgement::Unchanged;
    }
    let lost = writes.lost(keepers(view).iter().map(|keeper| &keeper.disk.content));
    outstanding.judge(lost.first().copied(), |value| {
        say!(
            "The write of {value} was acknowledged, then overwritten by a write that had not seen it",
            "{value} 已经确认，却被一个不知道它存在的写入覆盖了"
        )
    })
}
