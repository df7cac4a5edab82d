//! The log panel: each server's slots, gaps and quorums.

use super::groups::Groups;
use super::log::{Command, Disk, Proposal};
use super::server::{Server, ServerState};
use super::settings::{SERVERS_MAX, Settings};
use faultline_components::consensus::voters::{count, nodes, set};
use faultline_components::consensus::{Number, majority};
use faultline_protocol::prelude::*;
use faultline_sim::clock::Clock;
use faultline_sim::network::NodeSet;

/// A server and its disk.
struct Replica<'a> {
    node: NodeId,
    server: Option<&'a Server>,
    disk: &'a Disk,
}

impl Replica<'_> {
    /// Its state including writes that await fsync, or its disk if it is down.
    fn written(&self) -> &Disk {
        self.server.map_or(self.disk, |server| &server.written)
    }

    /// The command that it has learned for the slot.
    fn chosen(&self, slot: u32) -> Option<Command> {
        self.server.filter(|server| server.knows(slot))?;
        self.written().accepted.get(&slot).map(|proposal| proposal.command)
    }

    fn last(&self) -> u32 {
        self.written().accepted.last().map_or(self.written().snapshot.slots, |(slot, _)| *slot)
    }
}

/// The membership, according to the most advanced server.
struct Members {
    groups: Groups,
    /// The next slot's voters.
    voters: NodeSet,
    /// All servers that receive the log.
    all: NodeSet,
}

impl Members {
    fn of(replicas: &[Replica], settings: &Settings) -> Members {
        let first = replicas.iter().filter_map(|replica| replica.server).max_by_key(|server| server.applied);
        let groups = first.map_or_else(|| Groups::of(settings.group()), |server| server.groups.clone());
        let next = first.map_or(1, |server| server.applied + 1);
        Members { voters: groups.at(next), all: groups.all(), groups }
    }
}

fn epoch(number: Option<Number>) -> Epoch {
    number.map_or_else(Epoch::default, |number| Epoch {
        number: number.round.saturating_sub(1) * u32::from(SERVERS_MAX) + u32::from(number.proposer),
        name: number.to_string(),
    })
}

pub fn logs(context: &EventContext, world: &World, settings: &Settings) -> Logs {
    let nodes = (0..).zip(world.nodes());
    let replicas: Vec<Replica> = nodes
        .filter_map(|(index, node)| {
            let (server, disk) = look::<Server>(&**node)?;
            Some(Replica { node: NodeId(index), server, disk })
        })
        .collect();
    let is_leader = |replica: &&Replica| replica.server.is_some_and(|server| server.leadership().is_some());
    let leader = replicas.iter().filter(is_leader).max_by_key(|replica| replica.written().promised);
    let members = Members::of(&replicas, settings);
    Logs {
        title: Text::new("Server logs", "各服务器的日志"),
        epochs: Text::new("number", "编号"),
        servers: replicas.iter().map(|replica| server_log(replica, leader, &members, settings, context)).collect(),
        quorums: promised(&replicas, leader, &members)
            .into_iter()
            .chain(chosen(&replicas, &members, settings))
            .collect(),
        broken: first_conflict(&replicas),
    }
}

/// One server's row.
fn server_log(
    replica: &Replica,
    leader: Option<&Replica>,
    members: &Members,
    settings: &Settings,
    context: &EventContext,
) -> ServerLog {
    let written = replica.written();
    let before = context.before.get(replica.node.index()).and_then(|node| look::<Server>(&**node));
    let before = before.and_then(|(server, _)| server).map(|server| &server.written);
    let entry = |slot: u32| {
        let proposal = written.accepted.get(&slot)?;
        let leaders = leader.and_then(|leader| leader.written().accepted.get(&slot));
        let state = match () {
            () if replica.chosen(slot).is_some() => EntryState::Decided,
            () if leaders.is_some_and(|leaders| leaders.command != proposal.command) => EntryState::Conflicting,
            () if replica.disk.accepted.get(&slot) == Some(proposal) => EntryState::OnDisk,
            () => EntryState::InMemory,
        };
        let is_new = before.is_some_and(|before| before.accepted.get(&slot) != Some(proposal));
        let value = Some(settings.called(proposal.command));
        Some(LogEntry { epoch: epoch(Some(proposal.number)), value, state, is_new })
    };
    ServerLog {
        node: replica.node,
        role: match replica.server.map(|server| &server.state) {
            None => ServerRole::Down,
            _ if members.all & set(replica.node) == 0 => ServerRole::Left,
            _ if members.voters & set(replica.node) == 0 => ServerRole::Learns,
            Some(ServerState::Follower) => ServerRole::Follows,
            Some(ServerState::Candidate(_)) => ServerRole::Asks,
            Some(ServerState::Leader(_)) => ServerRole::Leads,
        },
        epoch: epoch(written.promised),
        snapshot: written.snapshot.slots,
        entries: (written.snapshot.slots + 1..=replica.last()).map(entry).collect(),
        applied: replica.server.map_or(0, |server| server.applied),
        lease: lease(replica, settings, context),
    }
}

/// The leader's remaining lease, by its own clock.
fn lease(replica: &Replica, settings: &Settings, context: &EventContext) -> Option<Lease> {
    let ends = replica.server?.lease()?;
    let at = context.step().at;
    let clocks = context.trace.clocks.iter().rev();
    let mut clocks = clocks.filter(|(since, node, _)| *node == replica.node && *since <= at).map(|(.., clock)| clock);
    let ends = clocks.next().map_or(Clock::default(), Clock::clone).instant_of(ends);
    (ends > at).then_some(Lease { ends, length: settings.lease_used() })
}

/// The servers that promised the leader's number or, without a leader, the highest candidate's.
fn promised(replicas: &[Replica], leader: Option<&Replica>, members: &Members) -> Option<Quorum> {
    let own_number = |replica: &Replica| match &replica.server?.state {
        ServerState::Follower => None,
        ServerState::Candidate(candidacy) => Some(candidacy.number),
        ServerState::Leader(leadership) => Some(leadership.number),
    };
    let number = leader.and_then(own_number).or_else(|| replicas.iter().filter_map(own_number).max())?;
    let has_promised =
        |replica: &&Replica| replica.disk.promised == Some(number) && members.voters & set(replica.node) != 0;
    let servers: Vec<NodeId> = replicas.iter().filter(has_promised).map(|replica| replica.node).collect();
    let all = count(members.voters);
    let count = servers.len();
    let text = say!("{number} promised by {count} of {all}", "{all} 台中 {count} 台已承诺 {number}");
    let decides = count >= majority(all);
    (count > 0).then_some(Quorum { on: QuorumOn::Epoch, servers, decides, text })
}

/// The last slot in which a majority has accepted a command under one number.
fn chosen(replicas: &[Replica], members: &Members, settings: &Settings) -> Option<Quorum> {
    let last = replicas.iter().map(Replica::last).max()?;
    let acceptors_of = |slot: u32, proposal: Proposal| {
        let has = |replica: &&Replica| replica.disk.accepted.get(&slot) == Some(&proposal);
        replicas.iter().filter(has).fold(0, |all: NodeSet, replica| all | set(replica.node)) & members.groups.at(slot)
    };
    (1..=last).rev().find_map(|slot| {
        let proposals = replicas.iter().filter_map(|replica| replica.disk.accepted.get(&slot).copied());
        let mut quorums = proposals.map(|proposal| (acceptors_of(slot, proposal), proposal));
        let all = count(members.groups.at(slot));
        let (by, Proposal { command, .. }) = quorums.find(|(by, _)| count(*by) >= majority(all))?;
        let count = count(by);
        let command = settings.called(command);
        let text =
            say!("{command} chosen: accepted by {count} of {all}", "{command} 已选定：{all} 台中 {count} 台已接受");
        Some(Quorum { on: QuorumOn::Entry(slot), servers: nodes(by).collect(), decides: true, text })
    })
}

/// The first slot for which two servers learned different commands.
fn first_conflict(replicas: &[Replica]) -> Option<u32> {
    let last = replicas.iter().map(Replica::last).max()?;
    (1..=last).find(|slot| {
        let mut chosen = replicas.iter().filter_map(|replica| replica.chosen(*slot));
        chosen.next().is_some_and(|first| chosen.any(|other| other != first))
    })
}
