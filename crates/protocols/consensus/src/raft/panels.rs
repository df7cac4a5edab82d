//! The log panel, with its quorums, and the client history panel.

use super::log::{Disk, EntryId, Log};
use super::message::Message;
use super::server::{RaftState, Server};
use super::settings::Settings;
use faultline_components::consensus::history::history;
use faultline_components::consensus::voters::set;
use faultline_components::consensus::{Members, Tally, majority};
use faultline_protocol::prelude::*;
use faultline_sim::clock::Clock;
use faultline_sim::network::NodeSet;

/// A server, if it is up, and its disk.
struct Replica<'a> {
    node: NodeId,
    server: Option<&'a Server>,
    disk: &'a Disk,
}

impl Replica<'_> {
    /// The log including unsynced writes, or the log on disk if the server is down.
    fn log(&self) -> &Log {
        self.server.map_or(&self.disk.log, |server| &server.written.log)
    }

    fn term(&self) -> u32 {
        self.server.map_or(self.disk.term, Server::term)
    }
}

pub fn panels(context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
    let replicas: Vec<Replica> = (0..)
        .zip(world.nodes())
        .filter_map(|(index, node)| {
            let (server, disk) = look::<Server>(&**node)?;
            Some(Replica { node: NodeId(index), server, disk })
        })
        .collect();
    let is_leader = |replica: &&Replica| replica.server.is_some_and(|server| server.leadership().is_some());
    let leader = replicas.iter().filter(is_leader).max_by_key(|replica| replica.term());
    let before = context.before.get(context.step().node.index()).and_then(|node| look::<Server>(&**node));
    let previous_last = before.and_then(|(server, _)| server).map(|server| server.written.log.last());
    let at = context.step().node;
    let logs = Panel::Logs(Logs {
        title: Text::new("Server logs", "各服务器的日志"),
        epochs: Text::new("term", "任期"),
        servers: replicas
            .iter()
            .map(|replica| server_log(replica, leader, previous_last.filter(|_| replica.node == at), settings, context))
            .collect(),
        quorums: quorums(&replicas, leader, context),
        broken: first_violation(&replicas),
    });
    let has_clients = settings.is_sandbox || settings.commands + settings.queries > 0;
    let history = has_clients.then(|| Panel::History(history::<Message>(context)));
    [Some(logs), history].into_iter().flatten().collect()
}

/// One server's row. `previous_last` is its last entry before this event, if the event happened here.
fn server_log(
    replica: &Replica,
    leader: Option<&Replica>,
    previous_last: Option<EntryId>,
    settings: &Settings,
    context: &EventContext,
) -> ServerLog {
    let log = replica.log();
    let conflict = leader.map(|leader| leader.log().agrees_up_to(log)).filter(|agreed| {
        // Entries beyond the leader's last one don't conflict yet.
        leader.is_some_and(|leader| leader.log().last().index > *agreed)
    });
    let commit = replica.server.map_or(0, |server| server.commit);
    let entry = |(id, _): (EntryId, _)| {
        let state = match () {
            () if conflict.is_some_and(|agreed| id.index > agreed) => EntryState::Conflicting,
            () if id.index <= commit => EntryState::Decided,
            () if replica.disk.log.has(id) => EntryState::OnDisk,
            () => EntryState::InMemory,
        };
        let is_new =
            previous_last.is_some_and(|previous_last| id.index > previous_last.index || id.term > previous_last.term);
        Some(LogEntry { epoch: Epoch::of(id.term), value: None, state, is_new })
    };
    let members =
        leader.or(Some(replica)).and_then(|replica| replica.server).map_or(Members::default(), |server| server.members);
    ServerLog {
        node: replica.node,
        role: match replica.server.map(|server| &server.state) {
            None => ServerRole::Down,
            _ if members.all() >> replica.node.0 & 1 == 0 => ServerRole::Left,
            _ if members.learners >> replica.node.0 & 1 == 1 => ServerRole::Learns,
            Some(RaftState::Follower) => ServerRole::Follows,
            Some(RaftState::PreCandidate { .. } | RaftState::Candidate { .. }) => ServerRole::Asks,
            Some(RaftState::Leader(_)) => ServerRole::Leads,
        },
        epoch: Epoch::of(replica.term()),
        snapshot: log.snapshot.last.index,
        entries: log.entries().map(entry).collect(),
        applied: replica.server.map_or(0, |server| server.applied),
        lease: lease(replica, settings, context),
    }
}

/// The server's unexpired read lease, in simulation time.
fn lease(replica: &Replica, settings: &Settings, context: &EventContext) -> Option<Lease> {
    let ends = replica.server?.lease()?;
    let at = context.step().at;
    let clocks = context.trace.clocks.iter().rev();
    let mut clocks = clocks.filter(|(since, node, _)| *node == replica.node && *since <= at).map(|(.., clock)| clock);
    let ends = clocks.next().map_or(Clock::default(), Clock::clone).instant_of(ends);
    (ends > at).then_some(Lease { ends, length: settings.lease })
}

fn members(replicas: &[Replica], votes: NodeSet) -> Vec<NodeId> {
    replicas.iter().map(|replica| replica.node).filter(|node| votes >> node.0 & 1 == 1).collect()
}

/// The votes of each candidate and leader, and the last entry on a majority, which commits only in its own term.
fn quorums(replicas: &[Replica], leader: Option<&Replica>, context: &EventContext) -> Vec<Quorum> {
    let newest = leader.or(replicas.iter().max_by_key(|replica| replica.term())).and_then(|replica| replica.server);
    let configuration = newest.map_or(Members::default(), |server| server.members);
    let voters = configuration.voters | configuration.outgoing;
    let servers = voters.count_ones();
    let mut quorums = Vec::new();
    for replica in replicas {
        let Some((votes, decides)) = replica.server.and_then(|server| match &server.state {
            RaftState::Candidate { votes, .. } => Some((*votes, false)),
            RaftState::Leader(leadership) => Some((leadership.votes, true)),
            _ => None,
        }) else {
            continue;
        };
        if decides && leader.is_some_and(|leader| leader.node != replica.node) {
            continue;
        }
        let voters = members(replicas, votes);
        let name = context.display_name(replica.node);
        let count = voters.len();
        let text = match decides {
            // The cluster may have grown since the election.
            true if count < majority(servers as usize) => {
                say!("{name} won with {count} votes", "{name:#}以 {count} 票当选")
            }
            true => say!("{name} won {count} of {servers} votes", "{name:#}以 {count}/{servers} 票当选"),
            false => say!("{name}: {count} of {servers}", "{name:#}获得 {count}/{servers} 票"),
        };
        quorums.push(Quorum { on: QuorumOn::Epoch, servers: voters, decides, text });
    }
    let Some(leader) = leader else { return quorums };
    let log = leader.log();
    let stored_on = |id: EntryId| -> Vec<NodeId> {
        let has = |replica: &&Replica| replica.disk.log.has(id) && replica.disk.log.last().index >= id.index;
        replicas.iter().filter(has).map(|replica| replica.node).filter(|node| voters >> node.0 & 1 == 1).collect()
    };
    let is_on_majority = |id: &EntryId| {
        let disks = stored_on(*id).into_iter().fold(0, |all, node| all | set(node));
        configuration.deciding(majority).tally(disks, 0) == Tally::Won
    };
    let newest = log.entries().rev().map(|(id, _)| id).find(is_on_majority);
    let commit = leader.server.map_or(0, |server| server.commit);
    let committed =
        newest.filter(|id| id.term == leader.term()).or_else(|| log.id_at(commit).filter(|id| id.index > 0));
    if let Some(id) = committed {
        let by = stored_on(id);
        let count = by.len();
        let text = say!("committed: on {count} of {servers}", "已提交：{count}/{servers} 台");
        quorums.push(Quorum { on: QuorumOn::Entry(id.index), servers: by, decides: true, text });
    }
    if let Some(id) = newest.filter(|id| committed.is_none_or(|committed| committed.index < id.index)) {
        let by = stored_on(id);
        let count = by.len();
        let text = say!("on {count} of {servers}, older term", "{count}/{servers} 台，但属于旧任期");
        quorums.push(Quorum { on: QuorumOn::Entry(id.index), servers: by, decides: false, text });
    }
    quorums
}

/// The first committed index that the latest leader lacks, or at which two servers committed different entries.
fn first_violation(replicas: &[Replica]) -> Option<u32> {
    let servers: Vec<&Server> = replicas.iter().filter_map(|replica| replica.server).collect();
    let newest = servers.iter().filter(|server| server.leadership().is_some()).max_by_key(|server| server.term());
    let mut found: Option<u32> = None;
    for one in &servers {
        for other in &servers {
            let is_newest = newest.is_some_and(|newest| newest.term() == other.term() && other.leadership().is_some());
            let both = if is_newest && other.term() >= one.term() { one.commit } else { one.commit.min(other.commit) };
            let agreed = one.written.log.agrees_up_to(&other.written.log);
            if agreed < both {
                found = Some(found.map_or(agreed + 1, |index| index.min(agreed + 1)));
            }
        }
    }
    found
}
