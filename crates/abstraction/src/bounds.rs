//! What retries and restarts can pile up without limit. A proof bounds these, and names each bound that a run exceeds.
//!
//! The first pass allows no duplicate that overlaps its original, so its proof may be *narrow*. The next gives one node at a
//! time a margin of 1 for those too. Further passes let all nodes use the margin, and double it.

use faultline_lang::{Body, Component, Process, Symbol, System};
use faultline_program::{Item, ProgramNode};
use faultline_sim::fault::Fault;
use faultline_sim::node::Node;
use faultline_sim::recorder::Recorder;
use faultline_sim::trace::{Message, MessageIndex, NodeId, Step, StepKind};
use faultline_text::{Text, say};
use std::sync::Arc;

const MARGIN_MAX: u32 = 16;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Resource {
    /// The unfinished tasks of a method on one node.
    Tasks(Symbol),
    /// The messages that this `Queue` holds.
    Messages(u8),
    /// One client's queued requests that this node has not executed yet. A `BEGIN` counts as part of its first statement.
    Backlog(u8),
    /// The transactions that this database keeps open for a late statement.
    Stalled(u8),
    /// The rest count for all nodes together.
    UniqueIds,
    Crashes,
    Actions,
    /// The nodes that need any margin for the first four.
    RetryingNodes,
}

impl Resource {
    /// Further actions count as faults, and every restart or retry may take an ID.
    pub fn counts_faults(self) -> bool {
        matches!(self, Resource::Crashes | Resource::Actions | Resource::UniqueIds)
    }

    /// Whether a retry or a duplicate that overlaps its original needs more of it.
    pub(crate) fn counts_duplicates(self) -> bool {
        matches!(self, Resource::Tasks(_) | Resource::Messages(_) | Resource::Stalled(_))
    }
}

/// Each bound is a margin above what the run without faults needs.
#[derive(Clone)]
pub struct Bounds {
    usual: Vec<(Resource, u32)>,
    pub(crate) margin: u32,
    /// Whether tasks and a queue's messages have the margin too.
    pub(crate) allows_duplicates: bool,
    /// Whether only one node at a time may use the margin.
    pub(crate) is_exclusive: bool,
    /// Whether restarts and actions are bounded too. That is needed if each of them creates new data.
    pub limits_workload: bool,
}

/// Measures a timed run.
#[derive(Default)]
pub struct Meter {
    peaks: Vec<(Resource, u32)>,
    workload: Vec<(Resource, u32)>,
    /// What each node uses now.
    current: Vec<(u8, Resource, u32)>,
    /// The requests on connections, each with its sender and its receiver.
    queued: Vec<(MessageIndex, NodeId, NodeId)>,
    /// Whether the other requests are among them too, because none is duplicated.
    pub(crate) counts_datagrams: bool,
}

impl Bounds {
    pub(crate) fn above(meter: Meter, faults: u8, free_actions: u8) -> Bounds {
        let mut usual = meter.peaks;
        usual.push((Resource::Crashes, faults.saturating_sub(1).into()));
        usual.push((Resource::Actions, free_actions.saturating_sub(1).into()));
        Bounds { usual, margin: 1, allows_duplicates: false, is_exclusive: true, limits_workload: false }
    }

    /// Whether a run is within the bounds now.
    pub fn contain(&self, meter: &Meter) -> bool {
        let margins = meter.current.iter().map(|(node, resource, amount)| (node, self.margin_for(*resource, *amount)));
        let retrying = margins.fold(0, |nodes, (node, margin)| nodes | u16::from(margin > 0) << node);
        let totals = meter.workload.iter().filter(|_| self.limits_workload);
        self.allow_retrying(retrying) && meter.peaks.iter().chain(totals).all(|(it, amount)| *amount <= self.most(*it))
    }

    pub(crate) fn allow_retrying(&self, nodes: u16) -> bool {
        !self.is_exclusive || nodes.count_ones() <= 1
    }

    /// Whether they have cut off a run as soon as a retry or a duplicate overlapped its original.
    pub(crate) fn exclude_duplicates(&self, exceeded: &[Resource]) -> bool {
        !self.allows_duplicates && exceeded.iter().any(|resource| resource.counts_duplicates())
    }

    /// Moves on to the next wider bounds. Returns false if there are none.
    pub(crate) fn widen(&mut self, exceeded: &[Resource]) -> bool {
        let is_narrow = self.exclude_duplicates(exceeded);
        self.allows_duplicates = true;
        if is_narrow {
            return true;
        }

        self.is_exclusive = false;
        if !exceeded.contains(&Resource::RetryingNodes) {
            self.margin *= 2;
        }
        !exceeded.is_empty() && self.margin <= MARGIN_MAX
    }

    /// The least margin that allows this amount.
    pub(crate) fn margin_for(&self, resource: Resource, amount: u32) -> u32 {
        amount.saturating_sub(self.usual(resource))
    }

    /// A bound, in words that follow "with".
    pub(crate) fn stated(&self, resource: Resource, system: &System) -> Text {
        let most = self.most(resource);
        let s = if most == 1 { "" } else { "s" };
        let name = match resource {
            Resource::Tasks(method) => system.module.name(method),
            Resource::Messages(node) | Resource::Backlog(node) | Resource::Stalled(node) => {
                &system.names[usize::from(node)]
            }
            _ => "",
        };
        match resource {
            Resource::Tasks(_) => {
                say!(
                    "at most {most} {name}() call{s} at a time on a node",
                    "每个节点同时最多执行 {most} 个 {name}() 调用"
                )
            }
            Resource::Messages(_) => say!("at most {most} message{s} in {name}", "{name} 中最多积压 {most} 条消息"),
            Resource::Backlog(_) => say!(
                "at most {most} pending requests from a client to {name}",
                "每个客户端发往 {name} 的未完成请求最多 {most} 个"
            ),
            Resource::Stalled(_) if most == 0 => {
                say!("no transaction left open in {name} by a timeout", "{name} 中没有因超时而遗留的事务")
            }
            Resource::Stalled(_) => say!(
                "at most {most} transaction{s} left open in {name} by a timeout",
                "{name} 中因超时而遗留的事务最多 {most} 个"
            ),
            Resource::UniqueIds => say!("at most {most} unique() calls", "unique() 最多调用 {most} 次"),
            Resource::Crashes => say!("at most {most} crashes", "宕机最多 {most} 次"),
            Resource::RetryingNodes => Text::new("a backlog at only one node at a time", "同时只有一个节点积压"),
            Resource::Actions => say!("at most {most} actions", "动作最多 {most} 个"),
        }
    }

    fn most(&self, resource: Resource) -> u32 {
        let has_margin = self.allows_duplicates || !resource.counts_duplicates();
        self.usual(resource) + if has_margin { self.margin } else { 0 }
    }

    fn usual(&self, resource: Resource) -> u32 {
        let least = u32::from(!matches!(resource, Resource::Stalled(_)));
        self.usual.iter().find(|(own, _)| *own == resource).map_or(0, |(_, amount)| *amount).max(least)
    }
}

/// Reports what is in use at a node, and by which node. `senders` has the sender of each request on its connections.
pub(crate) fn measure(
    system: &System,
    node: u8,
    process: &Process,
    senders: &[u8],
    report: &mut dyn FnMut(u8, Resource, u32),
) {
    let tasks = process.tasks();
    let component = system.component(node);
    match component {
        Some(Component::Queue) => report(node, Resource::Messages(node), tasks.len() as u32),
        Some(Component::Database) => report(node, Resource::Stalled(node), process.stalled_transactions() as u32),
        Some(_) => {}
        None => {
            for task in tasks {
                report(
                    node,
                    Resource::Tasks(task.method),
                    tasks.iter().filter(|it| it.method == task.method).count() as u32,
                );
            }
        }
    }

    let blocked = || tasks.iter().filter(|_| component == Some(Component::Database)).filter_map(|task| task.sender());
    let clients = || senders.iter().copied().chain(blocked());
    for client in clients() {
        report(client, Resource::Backlog(node), clients().filter(|it| *it == client).count() as u32);
    }
}

impl Meter {
    /// For a run with these faults.
    pub fn of(faults: &[Fault]) -> Meter {
        let count = |is: fn(&&Fault) -> bool| faults.iter().filter(is).count() as u32;
        let crashes = count(|it| matches!(it, Fault::Crash { .. } | Fault::PowerLoss { .. }));
        let actions = count(|it| matches!(it, Fault::CustomFault { .. }));
        Meter { workload: vec![(Resource::Crashes, crashes), (Resource::Actions, actions)], ..Meter::default() }
    }

    fn note(&mut self, resource: Resource, amount: u32) {
        match self.peaks.iter_mut().find(|(own, _)| *own == resource) {
            Some((_, peak)) => *peak = amount.max(*peak),
            None => self.peaks.push((resource, amount)),
        }
    }
}

impl Recorder for Meter {
    fn message(&mut self, index: MessageIndex, message: Message) {
        let is_request = Item::message(&*message.payload).is_some_and(|it| matches!(it.body, Body::Request { .. }));
        let is_begin = message.connected && message.name.kind == "begin";
        if (message.connected || self.counts_datagrams) && is_request && !is_begin {
            self.queued.push((index, message.name.from, message.name.to));
        }
    }

    fn step(&mut self, step: Step, nodes: &[Arc<dyn Node>]) {
        if let StepKind::Deliver(message) | StepKind::Lose(message, _) = step.kind {
            self.queued.retain(|(index, ..)| *index != message);
        }

        let mut unique_ids = 0;
        self.current.clear();
        for node in nodes.iter().filter_map(|node| ProgramNode::of(&**node)) {
            let senders: Vec<u8> =
                self.queued.iter().filter(|(.., to)| to.0 == node.me).map(|(_, from, _)| from.0).collect();
            measure(node.system(), node.me, &node.process, &senders, &mut |owner, resource, amount| {
                self.current.push((owner, resource, amount));
                self.note(resource, amount);
            });
            unique_ids += node.process.unique_ids();
        }
        self.note(Resource::UniqueIds, unique_ids);
    }
}
