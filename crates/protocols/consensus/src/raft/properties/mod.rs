//! Raft's properties (Figure 3 of the paper) and their monitors. Monitors keep their own history, so they also detect
//! what a disk has lost.

mod progress;

use super::log::{Disk, EntryId, Log, Record};
use super::message::Message;
use super::server::Server;
use faultline_check::watching_eq;
pub use faultline_components::consensus::client::LINEARIZABLE;
use faultline_components::consensus::{client, majority};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use std::ops::Range;

const PAPER: &str = "Ongaro, Ousterhout 2014: Raft, extended version, Figure 3";

pub const ELECTION_SAFETY: PropertySpec =
    always("one-leader", "Election Safety: at most one leader per term", "选举安全性：每个任期最多一个 Leader")
        .so_far("At most one leader per term so far", "目前每个任期最多一个 Leader")
        .broken("Two leaders were elected in one term", "同一任期选出了两个 Leader")
        .held("Each term had at most one leader", "每个任期最多一个 Leader")
        .source(PAPER);
pub const ONE_VOTE: PropertySpec =
    always("one-vote", "A server grants at most one vote per term", "每台服务器在一个任期内最多投一票")
        .so_far("At most one vote per term so far", "目前没有服务器重复投票")
        .broken("A server voted twice in one term", "有服务器在同一任期投了两票")
        .held("No server voted twice in one term", "没有服务器在同一任期投两票")
        .source("Ongaro, Ousterhout 2014: Raft, extended version, §5.2");
pub const LEADER_COMPLETENESS: PropertySpec = always(
    "committed-stays",
    "Leader Completeness: committed entries are never lost",
    "Leader 完整性：已提交的日志不会丢失",
)
.so_far("No committed entry lost so far", "目前没有已提交的日志丢失")
.broken("A committed entry was not preserved", "已提交的日志没有保留下来")
.held("No committed entry was lost", "已提交的日志没有丢失")
.source(PAPER);
pub const STATE_MACHINE_SAFETY: PropertySpec = always(
    "same-order",
    "State Machine Safety: all servers apply the same entry at each index",
    "状态机安全性：各服务器在同一位置应用的日志相同",
)
.so_far("Applied entries match so far", "目前各服务器应用的日志一致")
.broken("Two servers applied different entries", "两台服务器应用了不同的日志")
.held("All servers applied the same entries", "各服务器应用的日志一致")
.source(PAPER);
pub const LOG_MATCHING: PropertySpec = always(
    "logs-match",
    "Log Matching: logs that share an entry are identical up to it",
    "日志匹配：若两份日志中某个条目的索引和任期相同，则该条目及之前的条目完全相同",
)
.so_far("Log Matching holds so far", "目前满足日志匹配特性")
.broken("Two logs differ before a shared entry", "相同条目之前的日志不一致")
.held("Log Matching held", "满足日志匹配特性")
.source(PAPER);
pub const LEADER_STABILITY: PropertySpec = always(
    "healthy-leader-stays",
    "Leader stability: a leader with a quorum is not deposed",
    "Leader 稳定性：仍有多数派支持的 Leader 不会被迫退位",
)
.so_far("No healthy leader deposed so far", "目前没有正常的 Leader 被迫退位")
.broken("A healthy leader was deposed", "正常的 Leader 被迫退位")
.held("No healthy leader was deposed", "没有正常的 Leader 被迫退位")
.source("Ongaro 2014: Consensus: Bridging Theory and Practice, §4.2.3 and §9.6");
pub const ELECTION_PROGRESS: PropertySpec =
    always("elections-go-on", "Elections never stall unnecessarily", "选举能正常推进")
        .so_far("No unnecessary election stalls so far", "目前选举没有异常停滞")
        .broken("Leader election stalled unnecessarily", "选举异常停滞")
        .held("No unnecessary election stalls occurred", "选举没有异常停滞")
        .source("Ongaro, Ousterhout 2014: Raft, extended version, Figure 2 and §5.2");
pub const REPLICATION_PROGRESS: PropertySpec =
    always("replication-goes-on", "Replication makes progress", "日志复制能正常推进")
        .so_far("Replication has made progress so far", "目前日志复制正常推进")
        .broken("Replication did not move forward", "日志复制没有正常推进")
        .held("Replication made progress", "日志复制正常推进")
        .source("Ongaro, Ousterhout 2014: Raft, extended version, §5.3");
pub const LEASE_REVOCATION: PropertySpec =
    always("lease-ends", "A leadership transfer revokes the lease", "发起 Leader 转移后租约即失效")
        .so_far("No post-transfer lease use so far", "目前没有在转移后使用租约")
        .broken("A lease outlived a leadership transfer", "Leader 转移后仍在使用租约")
        .held("No lease outlived a leadership transfer", "Leader 转移后没有再使用租约")
        .source("Ongaro 2014: Consensus: Bridging Theory and Practice, §6.4.1");
pub const MONOTONIC_TERMS: PropertySpec =
    always("monotonic-terms", "Terms never decrease within a log", "同一份日志中的任期不会递减")
        .so_far("No log's terms have decreased so far", "目前各日志中的任期均未递减")
        .broken("Terms decrease within a log", "日志中出现任期递减")
        .held("No log had decreasing terms", "各日志的任期均未递减")
        .source("Ongaro, Ousterhout 2014: Raft, extended version, Figure 2: currentTerm increases monotonically");
pub const ANSWERED: PropertySpec = client::ANSWERED.source("Ongaro, Ousterhout 2014: Raft, extended version, §5.4.3");

pub static PROPERTIES: &[Property] = &[
    ELECTION_SAFETY.watched(|| watching_eq(SortedMap::<u32, NodeId>::new(), election_safety)),
    ONE_VOTE.watched(|| watching_eq(SortedMap::<NodeId, (u32, NodeId)>::new(), one_vote)),
    LEADER_COMPLETENESS.watched(|| watching_eq(Committed::default(), leader_completeness)),
    STATE_MACHINE_SAFETY.watched(|| watching_eq(Applied::default(), state_machine_safety)),
    LOG_MATCHING.watched(|| watching_eq(SortedMap::<u32, EntryId>::new(), log_matching)),
    LINEARIZABLE.watched(|| watching_eq(client::Answers::default(), client::linearizable::<Message>)),
    LEADER_STABILITY.watched(|| watching_eq(SortedMap::new(), leader_stability)),
    ANSWERED.watched(|| watching_eq(Outstanding::default(), client::answered::<Message>)),
    ELECTION_PROGRESS.watched(|| watching_eq(SortedMap::new(), progress::election_progress)),
    REPLICATION_PROGRESS.watched(|| watching_eq(SortedMap::new(), progress::replication_progress)),
    LEASE_REVOCATION.watched(|| watching_eq(SortedMap::new(), lease_revocation)),
    MONOTONIC_TERMS.watched(|| watching_eq((), monotonic_terms)),
];

fn server_name(view: &View, server: NodeId) -> Text {
    let number = server.0;
    view.name_or(server, say!("Server {number}", "服务器 {number}"))
}

/// The server that took this step, if it is up, and its disk.
fn current_server<'a>(view: &View<'a>) -> Option<(&'a Server, &'a Disk)> {
    let (server, disk) = view.node::<Server>(view.step.node)?;
    Some((server?, disk))
}

/// Like [`current_server`], but only after an event: applying its effects changes neither.
fn changed_server<'a>(view: &View<'a>) -> Option<(&'a Server, &'a Disk)> {
    view.step.kind.is_event().then(|| current_server(view))?
}

/// `leaders` is the leader of each term.
fn election_safety(leaders: &mut SortedMap<u32, NodeId>, view: &View) -> MonitorOutput {
    let Some((server, _)) = changed_server(view).filter(|(server, _)| server.leadership().is_some()) else {
        return MonitorOutput::Unchanged;
    };
    let me = view.step.node;
    let term = server.term();
    match leaders.insert(term, me) {
        Some(other) if other != me => {
            let other = server_name(view, other);
            let me = server_name(view, me);
            MonitorOutput::Broken(say!(
                "{other} and {me} are both leaders in term {term}",
                "{other:#}和{me:#}都是任期 {term} 的 Leader"
            ))
        }
        _ => MonitorOutput::Unchanged,
    }
}

/// `votes` is each server's last vote: its term and candidate.
fn one_vote(votes: &mut SortedMap<NodeId, (u32, NodeId)>, view: &View) -> MonitorOutput {
    let Some(sent) = view.sent() else { return MonitorOutput::Unchanged };
    let Some(Message::Voted { term, granted: true }) = sent.payload.get() else { return MonitorOutput::Unchanged };
    let voter = sent.name.from;
    let candidate = sent.name.to;
    match votes.insert(voter, (*term, candidate)) {
        Some((before, other)) if before == *term && other != candidate => {
            let voter = server_name(view, voter);
            let one = server_name(view, other);
            let other = server_name(view, candidate);
            MonitorOutput::Broken(say!(
                "{voter} voted for {one} and for {other} in term {term}",
                "{voter:#}在任期 {term} 既投票给{one:#}，又投票给{other:#}"
            ))
        }
        _ => MonitorOutput::Unchanged,
    }
}

/// The committed entries: those that reached a majority of disks during their own term, and those below any server's
/// commitIndex.
#[derive(Clone, Default, PartialEq, Serialize)]
struct Committed {
    /// For each term, how much of its leader's log each server has had on disk.
    copies: SortedMap<u32, SortedMap<NodeId, u32>>,
    /// For each committed entry, its own term and the term in which it was committed.
    entries: Vec<(u32, u32)>,
    /// The latest term with a leader, and that leader.
    leader: Option<(u32, NodeId)>,
}

impl Committed {
    /// Records that `log` is committed up to `last` in `term`. Returns a previously committed entry that the log lacks.
    fn record(&mut self, log: &Log, last: u32, term: u32) -> Option<EntryId> {
        let known = self.entries.len() as u32;
        for index in known + 1..=last {
            let Some(id) = log.id_at(index) else { break };
            self.entries.push((id.term, term));
        }
        self.first_missing(log, last.min(known), u32::MAX)
    }

    /// The first entry up to `last` that was committed before term `before` and is missing from the log.
    fn first_missing(&self, log: &Log, last: u32, before: u32) -> Option<EntryId> {
        let count = self.entries.partition_point(|(_, since)| *since < before).min(last as usize);
        let id = |offset: usize| EntryId { term: self.entries[offset].0, index: offset as u32 + 1 };
        // By Log Matching, checking the last entry is enough.
        let has_last = count == 0 || log.has(id(count - 1));
        if has_last { None } else { (0..count).map(id).find(|id| !log.has(*id)) }
    }
}

fn leader_completeness(seen: &mut Committed, view: &View) -> MonitorOutput {
    let Some((server, disk)) = changed_server(view) else { return MonitorOutput::Unchanged };
    let me = view.step.node;
    let last = disk.log.last();
    let known = seen.entries.len();
    let mut missing = seen.record(&server.written.log, server.commit, server.term());
    if last.term == disk.term && last.term > 0 {
        let copies = seen.copies.entry(last.term).or_default();
        let had = copies.get(&me).copied().unwrap_or(0);
        copies.insert(me, had.max(last.index));
        let replicated = server.members.deciding(majority).reached(|server| copies.get(&server).copied().unwrap_or(0));
        missing = missing.or_else(|| seen.record(&disk.log, replicated.min(last.index), last.term));
    }
    if let Some(id) = missing {
        return lost(view, id, me);
    }
    let is_new = server.leadership().is_some() && seen.leader.is_none_or(|(term, _)| server.term() > term);
    if is_new {
        seen.leader = Some((server.term(), me));
    }
    if let Some((term, leader)) = seen.leader.filter(|_| is_new || seen.entries.len() > known)
        && let Some((Some(leading), _)) = view.node::<Server>(leader)
        && let Some(id) = seen.first_missing(&leading.written.log, u32::MAX, term)
    {
        return lost(view, id, leader);
    }
    MonitorOutput::Unchanged
}

fn lost(view: &View, EntryId { index, term }: EntryId, at: NodeId) -> MonitorOutput {
    let at = server_name(view, at);
    MonitorOutput::Broken(say!(
        "Entry {index} from term {term} was committed, but {at} doesn't have it",
        "任期 {term} 的日志 {index} 已提交，{at:#}却缺少这条日志"
    ))
}

/// The term of each applied entry, and each server's lastApplied.
#[derive(Clone, Default, PartialEq, Serialize)]
struct Applied {
    entries: Vec<u32>,
    servers: SortedMap<NodeId, u32>,
}

fn state_machine_safety(seen: &mut Applied, view: &View) -> MonitorOutput {
    let Some((server, _)) = changed_server(view) else { return MonitorOutput::Unchanged };
    let me = view.step.node;
    let before = seen.servers.insert(me, server.applied).unwrap_or(0).min(server.applied);
    for index in before + 1..=server.applied {
        // Of the compacted entries, only the last is known.
        let Some(EntryId { term, .. }) = server.written.log.id_at(index) else { continue };
        match seen.entries.get(index as usize - 1) {
            Some(other) if *other != 0 && *other != term => {
                let me = server_name(view, me);
                return MonitorOutput::Broken(say!(
                    "{me} and another server applied different entries at index {index}",
                    "{me:#}在索引 {index} 应用的日志与其他服务器不同"
                ));
            }
            _ => {
                seen.entries.resize(seen.entries.len().max(index as usize), 0);
                seen.entries[index as usize - 1] = term;
            }
        }
    }
    MonitorOutput::Unchanged
}

/// Records the predecessor of each term's first entry within `indexes`, and returns a term that has a different
/// predecessor in another log. Log Matching holds if there is none.
pub fn find_log_mismatch(before: &mut SortedMap<u32, EntryId>, log: &Log, mut indexes: Range<u32>) -> Option<u32> {
    indexes.find_map(|index| {
        let id = log.id_at(index)?;
        let previous = log.id_at(index - 1)?;
        let conflicts =
            id.term != previous.term && before.insert(id.term, previous).is_some_and(|other| other != previous);
        conflicts.then_some(id.term)
    })
}

fn log_matching(before: &mut SortedMap<u32, EntryId>, view: &View) -> MonitorOutput {
    let Some(Record::Entries { first, entries }) = view.wrote().and_then(|record| record.get()) else {
        return MonitorOutput::Unchanged;
    };
    let Some((server, _)) = current_server(view) else { return MonitorOutput::Unchanged };
    let term = find_log_mismatch(before, &server.written.log, *first..first + entries.len() as u32);
    term.map_or(MonitorOutput::Unchanged, |term| {
        let me = server_name(view, view.step.node);
        MonitorOutput::Broken(say!(
            "{me}'s log shares an entry from term {term} with another log, but the preceding entries differ",
            "{me:#}与另一台服务器有同一条任期 {term} 的日志，但之前的日志不一致"
        ))
    })
}

/// Elections compare logs by their last term, which is only sound if no earlier entry has a higher one.
fn monotonic_terms((): &mut (), view: &View) -> MonitorOutput {
    let Some(Record::Entries { first, entries }) = view.wrote().and_then(|record| record.get()) else {
        return MonitorOutput::Unchanged;
    };
    let Some((server, _)) = current_server(view) else { return MonitorOutput::Unchanged };
    let log = &server.written.log;
    let decrease = (*first..first + entries.len() as u32).find_map(|index| {
        let previous = log.id_at(index - 1)?;
        let id = log.id_at(index)?;
        (id.term < previous.term).then_some((previous.term, id))
    });
    decrease.map_or(MonitorOutput::Unchanged, |(previous, EntryId { term, index })| {
        let me = server_name(view, view.step.node);
        MonitorOutput::Broken(say!(
            "Entry {index} on {me} has term {term}, but follows an entry from term {previous}",
            "{me:#}的条目 {index} 属于任期 {term}，前一条却属于任期 {previous}"
        ))
    })
}

/// What a server knows about its support in its term.
#[derive(Clone, Copy, PartialEq, Serialize)]
struct Support {
    term: u32,
    has_quorum: bool,
    /// When it last lost its quorum. An election that began then may still depose it, whatever responses have arrived since.
    lost_at: Option<LocalTime>,
}

fn leader_stability(support: &mut SortedMap<NodeId, Support>, view: &View) -> MonitorOutput {
    if !view.step.kind.is_event() {
        return MonitorOutput::Unchanged;
    }
    let me = view.step.node;
    let Some((server, _)) = current_server(view) else {
        // A crash doesn't count as being deposed.
        support.remove(&me);
        return MonitorOutput::Unchanged;
    };
    let now = view.now(me);
    let term = server.term();
    let before = support.get(&me).copied();
    let has_quorum = server.is_followed(now);
    let lost_at = before.and_then(|it| if it.has_quorum && !has_quorum { Some(now) } else { it.lost_at });
    let is_recent = |lost_at: &LocalTime| now.since(*lost_at) <= server.election_timeout();
    let is_same_term = before.is_some_and(|before| before.term == term);
    support.insert(me, Support { term, has_quorum, lost_at: lost_at.filter(|at| is_same_term && is_recent(at)) });
    if before.is_some_and(|it| it.has_quorum && it.lost_at.is_none() && it.term < term) {
        let me = server_name(view, me);
        return MonitorOutput::Broken(say!(
            "{me} had recently heard from a quorum, but a higher term ({term}) forced it to step down",
            "{me:#}不久前还收到多数派的响应，却因发现更高的任期 {term} 而被迫退位"
        ));
    }
    MonitorOutput::Unchanged
}

/// `transfers` is the term and target of each leader's last TimeoutNow. It may arrive at any time, and the target is
/// then elected without waiting for the lease to expire.
fn lease_revocation(transfers: &mut SortedMap<NodeId, (u32, NodeId)>, view: &View) -> MonitorOutput {
    let me = view.step.node;
    if let Some(sent) = view.sent()
        && let Some(Message::TimeoutNow { term }) = sent.payload.get()
    {
        transfers.insert(me, (*term, sent.name.to));
    }
    let Some((term, successor)) = transfers.get(&me) else { return MonitorOutput::Unchanged };
    let lease =
        current_server(view).filter(|(server, _)| server.term() == *term).and_then(|(server, _)| server.lease());
    if lease.is_none_or(|lease| lease <= view.now(me)) {
        return MonitorOutput::Unchanged;
    }
    let me = server_name(view, me);
    let successor = server_name(view, *successor);
    MonitorOutput::Broken(say!(
        "{me} still uses its lease after sending TimeoutNow to {successor}, which may be elected at any moment",
        "{me:#}仍在使用租约，但它已向{successor:#}发送 TimeoutNow，对方随时可能当选"
    ))
}
