//! Multi-Paxos's properties, checked against everything that servers have ever accepted and applied.

use super::groups::Groups;
use super::log::{Command, Proposal, Record};
use super::message::Message;
use super::server::Server;
pub use faultline_components::consensus::client::LINEARIZABLE;
use faultline_components::consensus::voters::set;
use faultline_components::consensus::{Number, Tally, Voters, client};
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;
use faultline_sim::sorted::SortedMap;

pub const ONE_COMMAND: PropertySpec =
    always("one-command", "At most one command is chosen per slot", "每个槽位最多选定一条命令")
        .so_far("At most one command per slot so far", "目前每个槽位最多选定一条命令")
        .broken("Two commands are chosen in one slot", "同一槽位选定了两条命令")
        .held("At most one command was chosen per slot", "每个槽位最多选定了一条命令")
        .source("Lamport, Paxos Made Simple, 2001, §3");
pub const SAME_ORDER: PropertySpec = always(
    "same-order",
    "All servers apply the same commands in the same order",
    "所有服务器按同样的顺序执行同样的命令",
)
.so_far("The replicas agree so far", "目前各副本一致")
.broken("The replicas diverged", "副本状态出现分叉")
.held("The replicas agreed", "各副本保持一致")
.source("van Renesse, Altinbuken 2015: Paxos Made Moderately Complex, §2");
pub const ANSWERED: PropertySpec =
    client::ANSWERED.source("Lamport, Paxos Made Simple, 2001, §3: with a single leader that can reach a majority");
pub const CAUGHT_UP: PropertySpec =
    eventually("caught-up", "Every live server eventually catches up", "所有存活的服务器最终都会追平日志")
        .so_far("A server is lagging", "有服务器落后")
        .broken("A server never caught up", "有服务器一直落后")
        .held("All servers have caught up", "所有服务器都已追平日志")
        .source("van Renesse, Altinbuken 2015: Paxos Made Moderately Complex, §2");

pub static PROPERTIES: &[Property] = &[
    ONE_COMMAND.watched(|| watching(Acceptances::default(), one_command)),
    SAME_ORDER.watched(|| watching(Applied::default(), same_order)),
    LINEARIZABLE.watched(|| watching(client::Answers::default(), client::linearizable::<Message>)),
    ANSWERED.watched(|| watching(Outstanding::default(), client::answered::<Message>)),
    CAUGHT_UP.watched(|| watching(Outstanding::default(), caught_up)),
];

/// Every acceptance in a run, including those that a disk later lost.
#[derive(Clone, Default, Serialize)]
struct Acceptances {
    accepted: SortedMap<(u32, Number), (Command, NodeSet)>,
    chosen: SortedMap<u32, Proposal>,
    /// The configurations, according to the chosen membership changes.
    groups: Groups,
    /// Each server's writes that may not be durable yet.
    written: SortedMap<NodeId, Vec<(u32, Proposal)>>,
}

impl Acceptances {
    /// The proposals that became durable in this step. They count even if never acknowledged.
    fn newly_durable(&mut self, view: &View) -> Vec<(u32, Proposal)> {
        let written = self.written.entry(view.step.node).or_default();
        if let Some(Record::Proposal { slot, proposal }) = view.wrote().and_then(|record| record.get()) {
            written.push((*slot, *proposal));
        }
        let Some((_, disk)) = view.node::<Server>(view.step.node) else { return Vec::new() };
        let is_durable = |(slot, proposal): &(u32, Proposal)| disk.accepted.get(slot) == Some(proposal);
        match view.step.kind {
            // A crash may persist some unsynced writes, and loses the rest.
            StepKind::Start => std::mem::take(written).into_iter().filter(is_durable).collect(),
            StepKind::Durable(_) => {
                let (durable, pending) = written.iter().partition(|written| is_durable(written));
                *written = pending;
                durable
            }
            _ => Vec::new(),
        }
    }
}

fn one_command(acceptances: &mut Acceptances, view: &View) -> MonitorOutput {
    let Some((server, _)) = view.node::<Server>(view.step.node) else { return MonitorOutput::Unchanged };
    let accepted = acceptances.newly_durable(view);
    let Some(settings) = server.map(|server| &server.settings) else { return MonitorOutput::Unchanged };
    if acceptances.groups.all() == 0 {
        acceptances.groups = Groups::of(settings.group());
    }
    for (slot, Proposal { number, command }) in accepted {
        let (known, servers) = acceptances.accepted.entry((slot, number)).or_insert((command, 0));
        // A mistake can give one number two commands: the later one is counted separately.
        if *known != command {
            *known = command;
            *servers = 0;
        }
        *servers |= set(view.step.node);
        if Voters::of(acceptances.groups.at(slot)).tally(*servers, 0) != Tally::Won {
            continue;
        }
        if let Command::Members(members) = command {
            acceptances.groups.change(slot + settings.window, members);
        }
        let before = *acceptances.chosen.entry(slot).or_insert(Proposal { number, command });
        if before.command != command {
            let one = settings.called(before.command);
            let other = settings.called(command);
            let first = before.number;
            return MonitorOutput::Broken(say!(
                "In slot {slot}, command {one} was chosen under ballot {first}, and {other} under ballot {number}",
                "槽位 {slot} 先以编号 {first} 选定了 {one}，又以编号 {number} 选定了 {other}"
            ));
        }
    }
    MonitorOutput::Unchanged
}

/// The first command applied in each slot, the counter after it where known, and each server's applied index.
#[derive(Clone, Default, Serialize)]
struct Applied {
    commands: SortedMap<u32, Command>,
    values: SortedMap<u32, u32>,
    servers: SortedMap<NodeId, u32>,
}

fn server_name(view: &View, server: NodeId) -> Text {
    let number = server.0;
    view.name_or(server, say!("Server {number}", "服务器 {number}"))
}

fn same_order(seen: &mut Applied, view: &View) -> MonitorOutput {
    let Some((Some(server), _)) = view.node::<Server>(view.step.node) else { return MonitorOutput::Unchanged };
    let before = seen.servers.insert(view.step.node, server.applied).unwrap_or(0).min(server.applied);
    for slot in before + 1..=server.applied {
        let Some(Proposal { command, .. }) = server.written.accepted.get(&slot).copied() else { continue };
        let first = *seen.commands.entry(slot).or_insert(command);
        if first != command {
            let me = server_name(view, view.step.node);
            let command = server.settings.called(command);
            let first = server.settings.called(first);
            return MonitorOutput::Broken(say!(
                "In slot {slot}, {me} applied {command}, but another server applied {first}",
                "槽位 {slot}：{me:#}执行了 {command}，另一台执行了 {first}"
            ));
        }
    }
    let slot = server.applied;
    let value = server.counter.value;
    let first = *seen.values.entry(slot).or_insert(value);
    if first != value {
        let me = server_name(view, view.step.node);
        return MonitorOutput::Broken(say!(
            "After slot {slot}, the counter is {value} on {me} but {first} on another server",
            "执行到槽位 {slot} 后，{me:#}的计数器是 {value}，另一台是 {first}"
        ));
    }
    MonitorOutput::Unchanged
}

fn caught_up(seen: &mut Outstanding<NodeId>, view: &View) -> MonitorOutput {
    if seen.has_begun() && view.node::<Server>(view.step.node).is_none() {
        return MonitorOutput::Unchanged;
    }
    let servers = || view.all::<Server>().filter_map(|(node, server)| Some((node, server?)));
    let Some((_, first)) = servers().max_by_key(|(_, server)| server.applied) else { return MonitorOutput::Unchanged };
    let is_member = |node| first.groups.all() & set(node) != 0;
    let behind =
        servers().find(|(node, server)| server.applied < first.applied && is_member(*node)).map(|(node, _)| node);
    seen.evaluate(behind, |server| {
        let server = server_name(view, server);
        say!("{server} is lagging", "{server:#}落后")
    })
}
