//! What Multi-Paxos promises, judged by what servers have ever accepted and applied, not by what anybody believes.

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

pub const ONE_COMMAND: Claim = always("one-command", "No slot has two commands chosen", "一个槽位不会选定两个命令")
    .so_far("Each slot has one command at most", "每个槽位最多选定一个命令")
    .broken("One slot has two commands chosen", "同一槽位选定了两个命令")
    .held("Each slot had one command at most", "每个槽位最多选定了一个命令")
    .source("Lamport, Paxos Made Simple, 2001, §3");
pub const SAME_ORDER: Claim =
    always("same-order", "All servers carry out the same commands in order", "所有服务器按同样的顺序执行同样的命令")
        .so_far("All servers have done the same so far", "目前各服务器执行的命令一致")
        .broken("Two servers went different ways", "有服务器执行了不同的命令")
        .held("All servers did the same", "各服务器执行的命令一致")
        .source("van Renesse, Altinbuken 2015: Paxos Made Moderately Complex, §2");
pub const ANSWERED: Claim =
    client::ANSWERED.source("Lamport, Paxos Made Simple, 2001, §3: with one leader that a majority hears");
pub const CAUGHT_UP: Claim =
    eventually("caught-up", "All servers that are up catch up", "所有在线的服务器最终都会跟上")
        .so_far("A server lags behind", "有服务器落后")
        .broken("A server lagged behind", "有服务器一直落后")
        .held("All servers have caught up", "所有服务器都已跟上")
        .source("van Renesse, Altinbuken 2015: Paxos Made Moderately Complex, §2");

pub static PROPERTIES: &[Property] = &[
    ONE_COMMAND.watched(|| watching(Book::default(), one_command)),
    SAME_ORDER.watched(|| watching(Applied::default(), same_order)),
    LINEARIZABLE.watched(|| watching(client::Answers::default(), client::linearizable::<Message>)),
    ANSWERED.watched(|| watching(Outstanding::default(), client::answered::<Message>)),
    CAUGHT_UP.watched(|| watching(Outstanding::default(), caught_up)),
];

/// Who has ever accepted what. Nothing is struck out, not even what a disk has lost.
#[derive(Clone, Default, Serialize)]
struct Book {
    accepted: SortedMap<(u32, Number), (Command, NodeSet)>,
    chosen: SortedMap<u32, Proposal>,
    /// Who decides, by the changes that are chosen.
    groups: Groups,
    /// What each server has written and may not have on its disk yet.
    written: SortedMap<NodeId, Vec<(u32, Proposal)>>,
}

impl Book {
    /// What the server's disk has since this step. It counts from then on, whether anybody is told or not.
    fn read(&mut self, view: &View) -> Vec<(u32, Proposal)> {
        let written = self.written.entry(view.step.node).or_default();
        if let Some(Record::Proposal { slot, proposal }) = view.wrote().and_then(|record| record.get()) {
            written.push((*slot, *proposal));
        }
        let Some((_, disk)) = view.node::<Server>(view.step.node) else { return Vec::new() };
        let is_there = |(slot, proposal): &(u32, Proposal)| disk.accepted.get(slot) == Some(proposal);
        match view.step.kind {
            // A crashed process may leave more on its disk than it had waited for, and the rest is lost.
            StepKind::Start => std::mem::take(written).into_iter().filter(is_there).collect(),
            StepKind::Durable(_) => {
                let (there, later) = written.iter().partition(|written| is_there(written));
                *written = later;
                there
            }
            _ => Vec::new(),
        }
    }
}

fn one_command(book: &mut Book, view: &View) -> Judgement {
    let Some((server, _)) = view.node::<Server>(view.step.node) else { return Judgement::Unchanged };
    let accepted = book.read(view);
    let Some(settings) = server.map(|server| &server.settings) else { return Judgement::Unchanged };
    if book.groups.all() == 0 {
        book.groups = Groups::of(settings.group());
    }
    for (slot, Proposal { number, command }) in accepted {
        let (known, servers) = book.accepted.entry((slot, number)).or_insert((command, 0));
        // By mistake a number can have two commands: then the later one counts for itself.
        if *known != command {
            (*known, *servers) = (command, 0);
        }
        *servers |= set(view.step.node);
        if Voters::of(book.groups.at(slot)).tally(*servers, 0) != Tally::Won {
            continue;
        }
        if let Command::Members(members) = command {
            book.groups.change(slot + settings.window, members);
        }
        let before = *book.chosen.entry(slot).or_insert(Proposal { number, command });
        if before.command != command {
            let (one, other) = (settings.called(before.command), settings.called(command));
            let first = before.number;
            return Judgement::Broken(say!(
                "In slot {slot}, command {one} was chosen with ballot {first}, and {other} with ballot {number}",
                "槽位 {slot} 先以编号 {first} 选定了 {one}，又以编号 {number} 选定了 {other}"
            ));
        }
    }
    Judgement::Unchanged
}

/// What was carried out first in each slot and, where that is known, what the counter showed then; and how many slots each
/// server has carried out.
#[derive(Clone, Default, Serialize)]
struct Applied {
    commands: SortedMap<u32, Command>,
    values: SortedMap<u32, u32>,
    servers: SortedMap<NodeId, u32>,
}

fn same_order(seen: &mut Applied, view: &View) -> Judgement {
    let Some((Some(server), _)) = view.node::<Server>(view.step.node) else { return Judgement::Unchanged };
    let me = view.step.node.0;
    let before = seen.servers.insert(view.step.node, server.applied).unwrap_or(0).min(server.applied);
    for slot in before + 1..=server.applied {
        let Some(Proposal { command, .. }) = server.written.accepted.get(&slot).copied() else { continue };
        let first = *seen.commands.entry(slot).or_insert(command);
        if first != command {
            let (command, first) = (server.settings.called(command), server.settings.called(first));
            return Judgement::Broken(say!(
                "In slot {slot}, Server {me} applied {command}, but another server applied {first}",
                "槽位 {slot}：服务器 {me} 执行了 {command}，另一台执行了 {first}"
            ));
        }
    }
    let (slot, value) = (server.applied, server.counter.value);
    let first = *seen.values.entry(slot).or_insert(value);
    if first != value {
        return Judgement::Broken(say!(
            "After slot {slot} the counter is {value} at Server {me}, and {first} at another server",
            "执行到槽位 {slot} 后，服务器 {me} 的计数器是 {value}，另一台是 {first}"
        ));
    }
    Judgement::Unchanged
}

fn caught_up(seen: &mut Outstanding<NodeId>, view: &View) -> Judgement {
    if seen.has_begun() && view.node::<Server>(view.step.node).is_none() {
        return Judgement::Unchanged;
    }
    let servers = || view.all::<Server>().filter_map(|(node, server)| Some((node, server?)));
    let Some((_, first)) = servers().max_by_key(|(_, server)| server.applied) else { return Judgement::Unchanged };
    let belongs = |node| first.groups.all() & set(node) != 0;
    let behind =
        servers().find(|(node, server)| server.applied < first.applied && belongs(*node)).map(|(node, _)| node);
    seen.judge(behind, |server| {
        let server = server.0;
        say!("Server {server} lags behind", "服务器 {server} 落后")
    })
}
