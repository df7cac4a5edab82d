//! What Raft promises. What was seen once is remembered, even if a disk forgets.

mod progress;

use super::log::{Disk, EntryId, Log, Record};
use super::message::Message;
use super::server::Server;
pub use faultline_components::consensus::client::LINEARIZABLE;
use faultline_components::consensus::{client, majority};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use std::ops::Range;

const PAPER: &str = "Ongaro, Ousterhout 2014: Raft, extended version, figure 3";

pub const ONE_LEADER: Claim = always("one-leader", "No term has two leaders", "一个任期不会有两个领导者")
    .so_far("At most one leader a term so far", "目前每个任期最多一个领导者")
    .broken("Two servers lead the same term", "同一任期出现了两个领导者")
    .held("Each term had one leader at most", "每个任期最多一个领导者")
    .source(PAPER);
pub const ONE_VOTE: Claim =
    always("one-vote", "A server votes for one candidate in a term", "一台服务器在一个任期只投一票")
        .so_far("At most one vote a term so far", "目前每台服务器每个任期只投了一票")
        .broken("A server voted twice in one term", "有服务器在同一任期投了两个候选者")
        .held("Each server voted once a term", "每台服务器每个任期只投了一票")
        .source("Ongaro, Ousterhout 2014: Raft, extended version, §5.2");
pub const COMMITTED_STAYS: Claim = always("committed-stays", "What is committed stays", "已提交的条目不会丢失")
    .so_far("All that was committed is still there", "已提交的条目目前都在")
    .broken("A committed entry was lost", "已提交的条目丢失了")
    .held("All that was committed stayed", "已提交的条目都保留了下来")
    .source(PAPER);
pub const SAME_ORDER: Claim = always(
    "same-order",
    "All servers apply the same entries in the same order",
    "所有服务器按同样的顺序应用同样的条目",
)
.so_far("All servers have applied the same so far", "目前各服务器应用的条目一致")
.broken("Two servers applied different entries", "两台服务器应用了不同的条目")
.held("All servers applied the same", "各服务器应用的条目一致")
.source(PAPER);
pub const LOGS_MATCH: Claim =
    always("logs-match", "Logs that share an entry are equal up to it", "两份日志只要有同一条目，此前的内容就完全相同")
        .so_far("The logs have agreed so far", "目前各份日志互不矛盾")
        .broken("Two logs contradict each other", "两份日志互相矛盾")
        .held("The logs agreed", "各份日志互不矛盾")
        .source(PAPER);
pub const HEALTHY_LEADER_STAYS: Claim = always(
    "healthy-leader-stays",
    "Nobody deposes a leader that a majority follows",
    "多数派仍在跟随的领导者不会被赶下台",
)
.so_far("No healthy leader deposed so far", "目前没有正常的领导者被赶下台")
.broken("A healthy leader was deposed", "正常的领导者被赶下台了")
.held("No healthy leader was deposed", "没有正常的领导者被赶下台")
.source("Ongaro 2014: Consensus: Bridging Theory and Practice, §4.2.3 and §9.6");
pub const ELECTIONS_GO_ON: Claim =
    always("elections-go-on", "No election is held up without a reason", "选举不会被无故拖延")
        .so_far("No election held up needlessly so far", "目前没有选举被无故拖延")
        .broken("An election was held up needlessly", "有选举被无故拖延")
        .held("No election was held up needlessly", "没有选举被无故拖延")
        .source("Ongaro, Ousterhout 2014: Raft, extended version, figure 2 and §5.2");
pub const REPLICATION_GOES_ON: Claim =
    always("replication-goes-on", "Replication does not go round in circles", "日志复制不会原地打转")
        .so_far("Replication has gone in no circle so far", "目前日志复制没有原地打转")
        .broken("Replication went in a circle", "日志复制在原地打转")
        .held("Replication went in no circle", "日志复制没有原地打转")
        .source("Ongaro, Ousterhout 2014: Raft, extended version, §5.3");
pub const LEASE_ENDS: Claim =
    always("lease-ends", "A leader that has handed over has no lease", "移交过领导权的领导者不再持有租约")
        .so_far("No lease outlived a hand-over so far", "目前没有租约延续到移交之后")
        .broken("A lease outlived a hand-over", "移交之后租约仍在使用")
        .held("No lease outlived a hand-over", "没有租约延续到移交之后")
        .source("Ongaro 2014: Consensus: Bridging Theory and Practice, §6.4.1");
pub const MONOTONIC_TERMS: Claim =
    always("monotonic-terms", "Terms never decrease within a log", "同一份日志中的任期不会递减")
        .so_far("No log has decreasing terms so far", "目前没有日志出现任期递减")
        .broken("Terms decrease within a log", "有日志出现了任期递减")
        .held("No log had decreasing terms", "没有日志出现任期递减")
        .source("Ongaro, Ousterhout 2014: Raft, extended version, figure 2: currentTerm increases monotonically");
pub const ANSWERED: Claim = client::ANSWERED.source("Ongaro, Ousterhout 2014: Raft, extended version, §5.4.3");

pub static PROPERTIES: &[Property] = &[
    ONE_LEADER.watched(|| watching(SortedMap::<u32, NodeId>::new(), one_leader)),
    ONE_VOTE.watched(|| watching(SortedMap::<NodeId, (u32, NodeId)>::new(), one_vote)),
    COMMITTED_STAYS.watched(|| watching(Committed::default(), committed_stays)),
    SAME_ORDER.watched(|| watching(Applied::default(), same_order)),
    LOGS_MATCH.watched(|| watching(SortedMap::<u32, EntryId>::new(), logs_match)),
    LINEARIZABLE.watched(|| watching(client::Answers::default(), client::linearizable::<Message>)),
    HEALTHY_LEADER_STAYS.watched(|| watching(SortedMap::<NodeId, (u32, bool)>::new(), healthy_leader_stays)),
    ANSWERED.watched(|| watching(Outstanding::default(), client::answered::<Message>)),
    ELECTIONS_GO_ON.watched(|| watching(SortedMap::new(), progress::elections_go_on)),
    REPLICATION_GOES_ON.watched(|| watching(SortedMap::new(), progress::replication_goes_on)),
    LEASE_ENDS.watched(|| watching(SortedMap::new(), lease_ends)),
    MONOTONIC_TERMS.watched(|| watching((), monotonic_terms)),
];

/// The server at which this step happened, if it is up, with its disk.
fn here<'a>(view: &View<'a>) -> Option<(&'a Server, &'a Disk)> {
    let (server, disk) = view.node::<Server>(view.step.node)?;
    Some((server?, disk))
}

/// Who led each term.
fn one_leader(leaders: &mut SortedMap<u32, NodeId>, view: &View) -> Judgement {
    let Some((server, _)) = here(view).filter(|(server, _)| server.leadership().is_some()) else {
        return Judgement::Unchanged;
    };
    let (me, term) = (view.step.node, server.term());
    match leaders.insert(term, me) {
        Some(other) if other != me => {
            let (other, me) = (other.0, me.0);
            Judgement::Broken(say!(
                "Server {other} and Server {me} both lead term {term}",
                "服务器 {other} 和服务器 {me} 都是任期 {term} 的 Leader"
            ))
        }
        _ => Judgement::Unchanged,
    }
}

/// Whom each server gave its last vote, and in which term.
fn one_vote(votes: &mut SortedMap<NodeId, (u32, NodeId)>, view: &View) -> Judgement {
    let Some(sent) = view.sent() else { return Judgement::Unchanged };
    let Some(Message::Voted { term, granted: true }) = sent.payload.get() else { return Judgement::Unchanged };
    let (voter, candidate) = (sent.name.from, sent.name.to);
    match votes.insert(voter, (*term, candidate)) {
        Some((before, other)) if before == *term && other != candidate => {
            let (voter, one, other) = (voter.0, other.0, candidate.0);
            Judgement::Broken(say!(
                "Server {voter} voted for Server {one} and for Server {other} in term {term}",
                "服务器 {voter} 在第 {term} 任期既投了服务器 {one}，又投了服务器 {other}"
            ))
        }
        _ => Judgement::Unchanged,
    }
}

/// What is committed: what a majority has on disk while the term in which it was made lasts, and what a server takes for
/// committed.
#[derive(Clone, Default, Serialize)]
struct Committed {
    /// Of each term up to where each server's disk had that term's log.
    copies: SortedMap<u32, SortedMap<NodeId, u32>>,
    /// Of each committed entry its term, and the term in which it was committed.
    entries: Vec<(u32, u32)>,
    /// The newest leader, and its term.
    leader: Option<(u32, NodeId)>,
}

impl Committed {
    /// That log is committed up to there, as somebody sees it in that term. Gives an entry that it has not, although that was
    /// committed before.
    fn note(&mut self, log: &Log, last: u32, term: u32) -> Option<EntryId> {
        let known = self.entries.len() as u32;
        for index in known + 1..=last {
            let Some(id) = log.id_at(index) else { break };
            self.entries.push((id.term, term));
        }
        self.lacking(log, last.min(known), u32::MAX)
    }

    /// The first entry up to that one which the log lacks, of those that were committed before that term.
    fn lacking(&self, log: &Log, last: u32, before: u32) -> Option<EntryId> {
        let count = self.entries.partition_point(|(_, since)| *since < before).min(last as usize);
        let id = |place: usize| EntryId { term: self.entries[place].0, index: place as u32 + 1 };
        // Logs that share an entry are equal up to it.
        let has_last = count == 0 || log.has(id(count - 1));
        if has_last { None } else { (0..count).map(id).find(|id| !log.has(*id)) }
    }
}

fn committed_stays(seen: &mut Committed, view: &View) -> Judgement {
    let Some((server, disk)) = here(view) else { return Judgement::Unchanged };
    let (me, last, known) = (view.step.node, disk.log.last(), seen.entries.len());
    let mut lacks = seen.note(&server.written.log, server.commit, server.term());
    if last.term == disk.term && last.term > 0 {
        let copies = seen.copies.entry(last.term).or_default();
        let had = copies.get(&me).copied().unwrap_or(0);
        copies.insert(me, had.max(last.index));
        let copied = server.members.deciding(majority).reached(|server| copies.get(&server).copied().unwrap_or(0));
        lacks = lacks.or_else(|| seen.note(&disk.log, copied.min(last.index), last.term));
    }
    if let Some(id) = lacks {
        return lost(id, me);
    }
    let is_new = server.leadership().is_some() && seen.leader.is_none_or(|(term, _)| server.term() > term);
    if is_new {
        seen.leader = Some((server.term(), me));
    }
    if let Some((term, leader)) = seen.leader.filter(|_| is_new || seen.entries.len() > known)
        && let Some((Some(leading), _)) = view.node::<Server>(leader)
        && let Some(id) = seen.lacking(&leading.written.log, u32::MAX, term)
    {
        return lost(id, leader);
    }
    Judgement::Unchanged
}

fn lost(EntryId { index, term }: EntryId, at: NodeId) -> Judgement {
    let at = at.0;
    Judgement::Broken(say!(
        "Entry {index} of term {term} was committed, but Server {at} lacks it",
        "第 {term} 任期的条目 {index} 已提交，服务器 {at} 却没有它"
    ))
}

/// The term of each applied entry, and how many each server has applied.
#[derive(Clone, Default, Serialize)]
struct Applied {
    entries: Vec<u32>,
    servers: SortedMap<NodeId, u32>,
}

fn same_order(seen: &mut Applied, view: &View) -> Judgement {
    let Some((server, _)) = here(view) else { return Judgement::Unchanged };
    let me = view.step.node;
    let before = seen.servers.insert(me, server.applied).unwrap_or(0).min(server.applied);
    for index in before + 1..=server.applied {
        // Of what a snapshot covers only the last entry is known.
        let Some(EntryId { term, .. }) = server.written.log.id_at(index) else { continue };
        match seen.entries.get(index as usize - 1) {
            Some(other) if *other != 0 && *other != term => {
                let me = me.0;
                return Judgement::Broken(say!(
                    "Server {me} applied a different entry {index} from the other servers",
                    "服务器 {me} 应用的条目 {index} 与其他服务器不同"
                ));
            }
            _ => {
                seen.entries.resize(seen.entries.len().max(index as usize), 0);
                seen.entries[index as usize - 1] = term;
            }
        }
    }
    Judgement::Unchanged
}

/// Notes for each term the entry before its first, as far as it begins within these indexes. If all logs agree on that, then
/// any two that share an entry are equal up to it. Gives a term that begins elsewhere in another log.
pub fn begins_elsewhere(before: &mut SortedMap<u32, EntryId>, log: &Log, mut indexes: Range<u32>) -> Option<u32> {
    indexes.find_map(|index| {
        let (id, previous) = (log.id_at(index)?, log.id_at(index - 1)?);
        let is_other =
            id.term != previous.term && before.insert(id.term, previous).is_some_and(|other| other != previous);
        is_other.then_some(id.term)
    })
}

fn logs_match(before: &mut SortedMap<u32, EntryId>, view: &View) -> Judgement {
    let Some(Record::Entries { first, entries }) = view.wrote().and_then(|record| record.get()) else {
        return Judgement::Unchanged;
    };
    let Some((server, _)) = here(view) else { return Judgement::Unchanged };
    let term = begins_elsewhere(before, &server.written.log, *first..first + entries.len() as u32);
    term.map_or(Judgement::Unchanged, |term| {
        let me = view.step.node.0;
        Judgement::Broken(say!(
            "Server {me} differs from another log before the entries of term {term}",
            "服务器 {me} 在第 {term} 任期的条目之前，内容与别处不同"
        ))
    })
}

/// Elections compare logs by their last term, which is only sound if no earlier entry has a later one.
fn monotonic_terms((): &mut (), view: &View) -> Judgement {
    let Some(Record::Entries { first, entries }) = view.wrote().and_then(|record| record.get()) else {
        return Judgement::Unchanged;
    };
    let Some((server, _)) = here(view) else { return Judgement::Unchanged };
    let log = &server.written.log;
    let decrease = (*first..first + entries.len() as u32).find_map(|index| {
        let (previous, id) = (log.id_at(index - 1)?, log.id_at(index)?);
        (id.term < previous.term).then_some((previous.term, id))
    });
    decrease.map_or(Judgement::Unchanged, |(previous, EntryId { term, index })| {
        let me = view.step.node.0;
        Judgement::Broken(say!(
            "Entry {index} at Server {me} has term {term}, after an entry of term {previous}",
            "服务器 {me} 的条目 {index} 属于任期 {term}，前一条却属于任期 {previous}"
        ))
    })
}

/// Of each server its term, and whether it leads in it and is followed.
fn healthy_leader_stays(healthy: &mut SortedMap<NodeId, (u32, bool)>, view: &View) -> Judgement {
    let me = view.step.node;
    let Some((server, _)) = here(view) else {
        // Whoever is down was not deposed.
        healthy.remove(&me);
        return Judgement::Unchanged;
    };
    let (me, term, is_healthy) = (me.0, server.term(), server.is_followed(view.now(me)));
    let before = healthy.insert(view.step.node, (term, is_healthy));
    if before.is_some_and(|(older, was_healthy)| was_healthy && older < term) {
        return Judgement::Broken(say!(
            "Server {me} was deposed by term {term}, although a majority followed it",
            "多数派仍在跟随服务器 {me}，它却因第 {term} 任期下台"
        ));
    }
    Judgement::Unchanged
}

/// Of each leader that has told another to take over: in which term, and whom. That may arrive at any time, and then the
/// successor is elected without waiting for a lease.
fn lease_ends(told: &mut SortedMap<NodeId, (u32, NodeId)>, view: &View) -> Judgement {
    let me = view.step.node;
    if let Some(sent) = view.sent()
        && let Some(Message::Lead { term }) = sent.payload.get()
    {
        told.insert(me, (*term, sent.name.to));
    }
    let Some((term, successor)) = told.get(&me) else { return Judgement::Unchanged };
    let lease = here(view).filter(|(server, _)| server.term() == *term).and_then(|(server, _)| server.lease());
    if lease.is_none_or(|lease| lease <= view.now(me)) {
        return Judgement::Unchanged;
    }
    let (me, successor) = (me.0, successor.0);
    Judgement::Broken(say!(
        "Server {me} trusts its lease, but it sent TimeoutNow to Server {successor}, which may be elected at any moment",
        "服务器 {me} 仍然相信自己的租约，而它通知过接任的服务器 {successor} 随时可能当选"
    ))
}
