//! Properties: the theorem's C and A, checked on the client history, and convergence and lost writes, checked on the
//! disks.

use super::lost_writes::Writes;
use super::message::Message;
use super::replica::Disk;
use super::{leader, lease, local, majority};
use crate::components::register::calls::listed;
use crate::components::register::properties::{available, linearizable};
use faultline_protocol::prelude::*;

pub(crate) const CONVERGED: PropertySpec =
    eventually("converged", "Convergence: live replicas eventually agree", "最终一致性：存活的副本最终收敛")
        .so_far("Replicas have not converged yet", "副本尚未收敛")
        .broken("Replicas did not converge", "副本没有收敛")
        .held("Replicas have converged", "副本已收敛")
        .source("eventual consistency; with quorums, only replicas that a later request repairs converge");
pub(crate) const NOTHING_LOST: PropertySpec =
    eventually("nothing-lost", "No acknowledged write is lost", "已确认的写入不会丢失")
        .so_far("An acknowledged write is missing", "有已确认的写入缺失")
        .broken("An acknowledged write was lost", "已确认的写入丢失了")
        .held("No acknowledged write was lost", "已确认的写入均未丢失")
        .source("a value may be overwritten only by a write that saw it or overlapped it in time");

pub(crate) static PROPERTIES: &[Property] = &[
    linearizable::<Message>(),
    available::<Message>(),
    CONVERGED.watched(|| watching(Outstanding::default(), converged)),
    NOTHING_LOST.watched(|| watching(Default::default(), nothing_lost)),
];

/// A server that stores the value.
pub(super) struct StoredReplica<'a> {
    pub node: NodeId,
    pub is_up: bool,
    pub disk: &'a Disk,
}

pub(super) fn replicas<'a>(view: &View<'a>) -> Vec<StoredReplica<'a>> {
    fn of<'a, R: Role<Durable = Disk>>(view: &View<'a>, node: NodeId) -> Option<StoredReplica<'a>> {
        view.node::<R>(node).map(|(server, disk)| StoredReplica { node, is_up: server.is_some(), disk })
    }
    let replica = |node| match view.node::<leader::Server>(node) {
        Some((Some(server), _)) if !server.stores_data => None,
        Some(_) => of::<leader::Server>(view, node),
        None => of::<majority::Server>(view, node)
            .or_else(|| of::<lease::Server>(view, node))
            .or_else(|| of::<local::Server>(view, node)),
    };
    view.nodes().filter_map(replica).collect()
}

pub(super) fn display_name(view: &View, server: NodeId) -> Text {
    let number = server.0;
    view.name_or(server, say!("Server {number}", "服务器 {number}"))
}

/// Whether the step can change a disk or the set of live servers.
fn may_change_replicas(view: &View) -> bool {
    matches!(view.step.kind, StepKind::Start | StepKind::Durable(_) | StepKind::Inject(_))
}

/// A server and the values that a local read would return.
type ServerValues = (NodeId, Vec<u32>);

fn converged(outstanding: &mut Outstanding<(ServerValues, ServerValues)>, view: &View) -> MonitorOutput {
    if !may_change_replicas(view) {
        return MonitorOutput::Unchanged;
    }
    let up = replicas(view).into_iter().filter(|replica| replica.is_up);
    let mut values = up.map(|replica| (replica.node, replica.disk.content.values()));
    let differing = values.next().and_then(|first| values.find(|other| other.1 != first.1).map(|other| (first, other)));
    outstanding.evaluate(differing, |((one, has), (other, other_has))| {
        let one = display_name(view, one);
        let has = listed(&has);
        let other = display_name(view, other);
        let other_has = listed(&other_has);
        say!("{one} has {has}, but {other} has {other_has}", "{one:#}的值是 {has:#}，{other:#}却是 {other_has:#}")
    })
}

fn nothing_lost((writes, outstanding): &mut (Writes, Outstanding<u32>), view: &View) -> MonitorOutput {
    let acknowledges = writes.see(view.step, view.trace);
    if !acknowledges && !may_change_replicas(view) {
        return MonitorOutput::Unchanged;
    }
    let lost = writes.lost(replicas(view).iter().map(|replica| &replica.disk.content));
    outstanding.evaluate(lost.first().copied(), |value| {
        say!(
            "The write x = {value} was acknowledged, then overwritten by a write that had not seen it",
            "已确认写入的 x = {value} 被覆盖，而覆盖方从未读到过该值"
        )
    })
}
