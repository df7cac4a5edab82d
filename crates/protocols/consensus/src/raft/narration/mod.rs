//! Narration of Raft's events.

mod elections;

use super::log::{Command, EntryId, Record};
use super::message::{Append, Message, Timer};
use super::node_id;
use super::progress::Sending;
use super::server::{RaftState, Server};
use elections::{pre_vote, request_vote, vote_response};
use faultline_components::consensus::voters::set;
use faultline_components::consensus::{Tally, client, majority};
use faultline_protocol::prelude::*;

pub fn narrate(context: &EventContext) -> Option<Text> {
    client::narrate::<Message>(context, node_id).or_else(|| server(context))
}

fn server(context: &EventContext) -> Option<Text> {
    let step = context.step();
    let me = &context.display_name(step.node);
    let (after, disk) = context.runs::<Server>()?;
    if step.kind == StepKind::Start && after.term() < disk.term {
        let term = disk.term;
        return Some(say!(
            "{me} restarts in term 0: it has lost term {term} and its vote",
            "{me:#}重启后回到任期 0：任期 {term} 和投票记录都已丢失"
        ));
    }
    if step.kind == StepKind::Start {
        let last = after.written.log.last().index;
        let durable = disk.log.last().index;
        return (last > durable).then(|| {
            say!(
                "{me} starts with {last} entries in its log, as in Figure 7 of the paper",
                "{me:#}启动，已有 {last} 条日志，与论文图 7 相同"
            )
        });
    }
    let (before, _) = context.ran::<Server>()?;
    let term = after.term();
    if let (None, Some(leadership)) = (before.leadership(), after.leadership()) {
        let votes = leadership.votes.count_ones();
        if before.members.deciding(majority).tally(leadership.votes, 0) != Tally::Won {
            return Some(say!(
                "{me} wrongly treats {votes} votes as a majority and becomes leader for term {term}",
                "{me:#}误把 {votes} 票当作多数派，成为任期 {term} 的 Leader"
            ));
        }
        return Some(say!(
            "{me} wins a majority of the votes ({votes}) and becomes leader for term {term}",
            "{me:#}获得 {votes} 票，超过半数，成为任期 {term} 的 Leader"
        ));
    }
    if after.leadership().is_some() && after.commit > before.commit {
        let index = after.commit;
        let first = before.commit + 1;
        if let Some(sentence) = unsafe_commit(context, before, after) {
            return Some(sentence);
        }
        return Some(if first == index {
            say!(
                "A majority has entry {index} on disk, so {me} commits it",
                "日志 {index} 已在多数派落盘，{me:#}将其提交"
            )
        } else {
            say!(
                "A majority has entry {index} on disk, so {me} commits entries {first} to {index}",
                "日志 {index} 已在多数派落盘，{me:#}一并提交日志 {first} 到 {index}"
            )
        });
    }
    if let Some(sentence) = unchecked_commit(context, before, after) {
        return Some(sentence);
    }
    if before.leadership().is_some() && after.leadership().is_none() {
        return Some(match after.term() > before.term() {
            true => say!(
                "{me} discovers the higher term {term} and steps down",
                "{me:#}发现更高的任期 {term}，转为 Follower"
            ),
            false if !matches!(step.kind, StepKind::Fire(_)) && !after.has_vote(step.node) => {
                say!("{me} has been removed from the cluster and steps down", "{me:#}已被移出集群，于是退位")
            }
            false if matches!(step.kind, StepKind::Deliver(_)) => say!(
                "{me} hears from another leader in the same term and steps down",
                "{me:#}发现同一任期内还有另一个 Leader，转为 Follower"
            ),
            false => say!(
                "{me} hasn't heard from a majority and steps down (CheckQuorum)",
                "{me:#}收不到多数派的响应，主动退位（CheckQuorum）"
            ),
        });
    }
    match step.kind {
        StepKind::Fire(_) => timer(context, context.fired()?, after),
        StepKind::Inject(_) if after.is_in_sandbox() && (term > before.term() || context.sends("pre-vote")) => {
            timer(context, &Timer::Election, after)
        }
        StepKind::Durable(_) => durable(context, after),
        StepKind::Deliver(message) => {
            let message = context.trace.message(message);
            let from = &context.display_name(message.name.from);
            match message.payload.get()? {
                Message::PreVote { term, last } => pre_vote(context, from, *term, *last, before),
                Message::RequestVote { term, last, .. } => {
                    request_vote(context, message.name.from, *term, *last, (before, after))
                }
                Message::PreVoted { granted, .. } | Message::Voted { granted, .. } => {
                    Some(vote_response(me, from, *granted, before, after))
                }
                Message::Append(append) | Message::Heartbeat(append) => {
                    append_entries(context, from, append, before, after)
                }
                Message::Appended { matched, .. } if after.leadership().is_some() => Some(say!(
                    "{me} learns that {from}'s log matches up to index {matched}",
                    "{me:#}得知{from:#}的日志已匹配到索引 {matched}"
                )),
                Message::Appended { .. } => Some(say!(
                    "{me} is no longer the leader and ignores the acknowledgement",
                    "{me:#}已不是 Leader，忽略这条确认"
                )),
                Message::Refused { term, asked, .. } => {
                    Some(rejection(context, message.name.from, *term, *asked, before))
                }
                Message::Snapshot { term, snapshot, .. }
                    if *term == after.term() && !after.written.log.has(snapshot.last) =>
                {
                    Some(say!(
                        "{me} acknowledges the snapshot but keeps a log that conflicts with it",
                        "{me:#}确认了快照，却保留着与它冲突的日志"
                    ))
                }
                Message::Snapshot { .. } => Some(if after.applied > before.applied {
                    let last = after.applied;
                    say!("{me} installs a snapshot of the first {last} entries", "{me:#}安装包含前 {last} 条日志的快照")
                } else {
                    say!("{me} has already applied everything in the snapshot", "{me:#}已经应用过快照中的全部日志")
                }),
                Message::TimeoutNow { .. } => Some(say!(
                    "{me} receives TimeoutNow: {from} is transferring leadership to it",
                    "{me:#}收到 TimeoutNow：{from:#}要把 Leader 身份转移给它"
                )),
                Message::Add { .. } | Message::Read { .. } => client_request(context, from, before, after),
                Message::AskIndex { .. } => Some(read_index(context, from)),
                Message::Index { index, .. } => Some(if *index <= after.applied {
                    say!(
                        "{me} has applied all entries up to read index {index}, so it serves the read",
                        "{me:#}已应用到 ReadIndex {index}，返回读结果"
                    )
                } else {
                    say!(
                        "{me} hasn't applied entry {index} yet, so the read waits",
                        "{me:#}还没应用到日志 {index}，读请求继续等待"
                    )
                }),
                _ => None,
            }
        }
        _ => None,
    }
}

/// Describes a commit that is unsafe given what is really on the disks, if this one is.
fn unsafe_commit(context: &EventContext, before: &Server, after: &Server) -> Option<Text> {
    let me = context.display_name(context.step().node);
    let index = after.commit;
    let id = after.written.log.id_at(index)?;
    let disks = (0..).zip(context.after).filter_map(|(index, node)| Some((NodeId(index), look::<Server>(&**node)?.1)));
    let replicas = disks.filter(|(_, disk)| disk.log.has(id)).fold(0, |all, (node, _)| all | set(node));
    if before.members.deciding(majority).tally(replicas, 0) != Tally::Won {
        return Some(say!(
            "{me} commits entry {index}, although too few have it on disk",
            "{me:#}提交了日志 {index}，但它还没有在多数派落盘"
        ));
    }
    (id.term < after.term()).then(|| {
        say!(
            "{me} commits entry {index} by counting replicas, although it is from an older term",
            "日志 {index} 属于旧任期，{me:#}却仅凭副本数过半就提交了它"
        )
    })
}

/// Describes a follower committing an entry that the consistency check has not covered.
fn unchecked_commit(context: &EventContext, before: &Server, after: &Server) -> Option<Text> {
    let (Message::Append(append) | Message::Heartbeat(append)) = context.delivered::<Message>()? else {
        return None;
    };
    let index = after.commit;
    let is_checked =
        before.written.log.has(append.previous) && index <= append.previous.index + append.entries.len() as u32;
    (index > before.commit && !is_checked).then(|| {
        let me = context.display_name(context.step().node);
        say!(
            "{me} commits its own entry {index} without checking that it matches the leader's",
            "{me:#}未确认自己的日志 {index} 与 Leader 一致，就提交了它"
        )
    })
}

fn timer(context: &EventContext, fired: &Timer, after: &Server) -> Option<Text> {
    let me = context.display_name(context.step().node);
    let term = after.term();
    match (fired, &after.state) {
        (Timer::Election, RaftState::PreCandidate { .. }) => {
            Some(say!("{me} times out waiting for a leader and sends PreVote", "{me:#}选举超时，发起 PreVote"))
        }
        (Timer::Election, RaftState::Candidate { .. }) => Some(say!(
            "{me} times out, becomes a candidate for term {term} and votes for itself",
            "{me:#}选举超时，成为任期 {term} 的 Candidate，并投票给自己"
        )),
        (Timer::Heartbeat, RaftState::Leader(_)) => {
            Some(say!("{me} sends heartbeats to its followers", "{me:#}向 Follower 发送心跳"))
        }
        (Timer::HandOver, _) => Some(say!(
            "{me} aborts the leadership transfer and accepts requests again",
            "{me:#}放弃 Leader 转移，重新接受请求"
        )),
        (Timer::Election, _) => {
            Some(say!("{me} is not a voter, so it doesn't start an election", "{me:#}没有投票权，不发起选举"))
        }
        _ => None,
    }
}

/// An fsync has completed, which releases the messages that waited for it.
fn durable(context: &EventContext, after: &Server) -> Option<Text> {
    let me = context.display_name(context.step().node);
    let sent = context.sent::<Message>().map(|(_, message)| message).next();
    match (context.durable::<Record>()?, sent) {
        (_, Some(Message::RequestVote { .. })) => Some(say!(
            "{me} has persisted its term and vote, and sends RequestVote",
            "{me:#}已将任期和投票记录落盘，随后发送 RequestVote"
        )),
        (_, Some(Message::Voted { granted: true, .. })) => Some(say!(
            "{me} has persisted its vote, and responds to the candidate",
            "{me:#}已将投票记录落盘，随后响应 Candidate"
        )),
        (_, Some(Message::Voted { .. })) => {
            Some(say!("{me} has persisted the new term, and denies the vote", "{me:#}已将新任期落盘，随后拒绝投票"))
        }
        (_, Some(Message::Refused { asked, .. })) => Some(say!(
            "{me} has persisted the new term, and rejects AppendEntries at index {asked}",
            "{me:#}的新任期已落盘，拒绝 AppendEntries：索引 {asked} 不匹配"
        )),
        (Record::Term { .. }, Some(Message::Appended { .. })) => Some(say!(
            "{me} has persisted currentTerm and votedFor, and responds to the leader",
            "{me:#}已将 currentTerm 和 votedFor 落盘，随后响应 Leader"
        )),
        (Record::State(snapshot), _) => {
            let last = snapshot.last.index;
            Some(say!(
                "{me} has persisted a snapshot, which replaces the first {last} entries",
                "{me:#}的快照已落盘，前 {last} 条日志可以删除"
            ))
        }
        (Record::Entries { first, entries }, sent) => {
            let last = (first + entries.len() as u32).saturating_sub(1);
            match sent {
                Some(Message::Appended { .. }) => Some(say!(
                    "{me} has persisted entry {last}, and acknowledges it",
                    "{me:#}的日志 {last} 已落盘，向 Leader 返回确认"
                )),
                None if after.leadership().is_some() => Some(say!(
                    "{me} has persisted entry {last}, so its own copy now counts towards the majority",
                    "{me:#}的日志 {last} 已落盘，可以把自己计入多数派"
                )),
                _ => Some(say!("{me} has persisted entry {last}", "{me:#}的日志 {last} 已落盘")),
            }
        }
        _ => None,
    }
}

/// The leader receives an AppendEntries rejection.
fn rejection(context: &EventContext, follower: NodeId, term: u32, asked: u32, before: &Server) -> Text {
    let me = context.display_name(context.step().node);
    let from = context.display_name(follower);
    let leadership = before.leadership().filter(|_| term == before.term());
    let progress = leadership.and_then(|leadership| Some(leadership.followers.get(&follower)?.progress));
    let is_acknowledged = progress.is_some_and(|progress| asked <= progress.matched);
    let is_still_missing = look::<Server>(&*context.after[follower.index()])
        .is_some_and(|(_, disk)| before.written.log.id_at(asked).is_some_and(|asked| !disk.log.has(asked)));
    match context.sent::<Message>().map(|(_, response)| response).next() {
        Some(Message::Append(_)) if is_acknowledged => say!(
            "{me} backtracks and resends entry {asked}, although {from} has since acknowledged it",
            "{from:#}已确认日志 {asked}，{me:#}却仍回退并重发这条日志"
        ),
        None if is_still_missing && is_acknowledged => say!(
            "{me} ignores the rejection, because {from} acknowledged entry {asked} earlier",
            "{from:#}之前确认过日志 {asked}，{me:#}忽略这次拒绝"
        ),
        None if is_still_missing && progress.is_some_and(|progress| progress.sending == Sending::Stream) => {
            say!(
                "{from} is missing entry {asked}, but {me} doesn't lower nextIndex",
                "{from:#}缺少日志 {asked}，{me:#}却不回退 nextIndex"
            )
        }
        Some(Message::Append(append) | Message::Heartbeat(append)) => {
            let next = append.previous.index + 1;
            say!(
                "{from}'s log doesn't match at index {asked}, so {me} lowers nextIndex to {next} and retries",
                "{from:#}的日志在索引 {asked} 处不匹配，{me:#}把 nextIndex 回退到 {next} 后重试"
            )
        }
        Some(Message::Snapshot { .. }) => say!(
            "{me} has compacted the entries that {from} needs, so it sends InstallSnapshot",
            "{from:#}需要的日志已被压缩，{me:#}改发 InstallSnapshot"
        ),
        _ => say!("{me} ignores a stale rejection from {from}", "{me:#}忽略来自{from:#}的过期拒绝响应"),
    }
}

fn append_entries(
    context: &EventContext,
    from: &Text,
    append: &Append,
    before: &Server,
    after: &Server,
) -> Option<Text> {
    let me = context.display_name(context.step().node);
    if let Some(Message::Refused { asked, .. }) = context.sent::<Message>().map(|(_, response)| response).next() {
        return Some(if append.term < after.term() {
            let term = after.term();
            say!(
                "{me} is in term {term} and rejects {from}'s stale AppendEntries",
                "{me:#}的当前任期是 {term}，拒绝{from:#}发来的旧任期 AppendEntries"
            )
        } else {
            say!(
                "{me} rejects {from}'s AppendEntries: the logs don't match at index {asked}",
                "{me:#}拒绝{from:#}的 AppendEntries：索引 {asked} 处的日志不匹配"
            )
        });
    }
    let old_last = before.written.log.last();
    let last = after.written.log.last();
    if !after.written.log.has(old_last) {
        let first = before.written.log.agrees_up_to(&after.written.log) + 1;
        if before.written.log.has(last) {
            return Some(say!(
                "{me} truncates its log from index {first}, although no entry conflicts",
                "日志并没有冲突，{me:#}却从索引 {first} 起截断了日志"
            ));
        }
        return Some(say!(
            "{me} truncates its log from index {first} to match {from}'s",
            "{me:#}从索引 {first} 起截断日志，以{from:#}的日志为准"
        ));
    }
    if last != old_last {
        return stored(&me, last, after);
    }
    if before.term() == after.term() && before.written.vote.is_some() && after.written.vote.is_none() {
        return Some(say!(
            "{me} hears from {from} and clears votedFor, although the term hasn't changed",
            "{me:#}收到{from:#}的心跳，任期未变却清空了 votedFor"
        ));
    }
    let commit = after.commit;
    Some(if commit > before.commit {
        say!(
            "{me} advances commitIndex to {commit} and applies the committed entries",
            "{me:#}把 commitIndex 推进到 {commit}，并将已提交的日志应用到状态机"
        )
    } else {
        say!(
            "{me} hears from the leader, {from}, and resets its election timer",
            "{me:#}收到{from:#}的心跳，重置选举计时器"
        )
    })
}

fn stored(me: &Text, last: EntryId, after: &Server) -> Option<Text> {
    let EntryId { index, term } = last;
    let is_no_op = after.written.log.get(index)?.command == Command::Nothing;
    let is_first = after.written.log.id_at(index - 1).is_none_or(|previous| previous.term < term);
    Some(if is_no_op && is_first {
        say!(
            "{me} appends entry {index}, the no-op that starts term {term}",
            "{me:#}追加日志 {index}：这是任期 {term} 开始时写入的空日志"
        )
    } else {
        say!("{me} appends entry {index} from term {term}", "{me:#}追加任期 {term} 的日志 {index}")
    })
}

/// The leader receives a ReadIndex request.
fn read_index(context: &EventContext, from: &Text) -> Text {
    let me = context.display_name(context.step().node);
    match context.sent::<Message>().map(|(_, response)| response).last() {
        Some(Message::Index { index, .. }) => say!(
            "{me} returns read index {index} to {from} without a heartbeat round",
            "{me:#}不等心跳确认，直接向{from:#}返回 ReadIndex {index}"
        ),
        Some(_) => say!(
            "{me} sends heartbeats to confirm its leadership before responding to {from}",
            "{me:#}先发心跳确认自己仍是 Leader，再响应{from:#}"
        ),
        None => say!(
            "{me} isn't accepting requests and ignores {from}'s ReadIndex",
            "{me:#}当前不接受请求，忽略{from:#}的 ReadIndex"
        ),
    }
}

fn client_request(context: &EventContext, from: &Text, before: &Server, after: &Server) -> Option<Text> {
    let me = context.display_name(context.step().node);
    let last = after.written.log.last().index;
    match context.sent::<Message>().map(|(_, response)| response).next() {
        Some(Message::NotLeader { leader: Some(leader), .. }) => {
            let leader = context.display_name(*leader);
            Some(say!(
                "{me} is not the leader and redirects {from} to {leader}",
                "{me:#}不是 Leader，把{from:#}重定向到{leader:#}"
            ))
        }
        Some(Message::NotLeader { .. }) if after.leadership().is_some() => {
            Some(say!("{me} is transferring leadership and rejects the request", "{me:#}正在转移 Leader，拒绝请求"))
        }
        Some(Message::NotLeader { .. }) => Some(say!(
            "{me} is not the leader and doesn't know which server is",
            "{me:#}不是 Leader，也不知道 Leader 是谁"
        )),
        Some(Message::AskIndex { .. }) => Some(say!(
            "{me} asks the leader for a read index before responding to {from}",
            "{me:#}先向 Leader 获取 ReadIndex，再响应{from:#}"
        )),
        Some(Message::Value { .. }) => {
            Some(say!("{me} serves the read from its local state", "{me:#}直接读本地状态并返回"))
        }
        _ if last > before.written.log.last().index => Some(say!(
            "{me} appends {from}'s request as entry {last} and sends AppendEntries",
            "{me:#}把{from:#}的请求追加为日志 {last}，并发送 AppendEntries"
        )),
        _ => Some(say!(
            "{me} sends heartbeats to confirm its leadership before responding to {from}",
            "{me:#}先发心跳确认自己仍是 Leader，再响应{from:#}"
        )),
    }
}
