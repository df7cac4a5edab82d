//! Narration of PreVote, RequestVote and their responses.

use super::super::log::EntryId;
use super::super::message::Message;
use super::super::server::{RaftState, Server};
use faultline_protocol::prelude::*;

pub fn pre_vote(context: &EventContext, from: &Text, term: u32, last: EntryId, before: &Server) -> Option<Text> {
    let me = &context.display_name(context.step().node);
    match context.sent::<Message>().map(|(_, response)| response).next() {
        Some(Message::PreVoted { granted: true, .. }) => {
            Some(say!("{me} grants {from}'s PreVote", "{me:#}同意{from:#}的 PreVote"))
        }
        Some(_) if last < before.written.log.last() => Some(log_is_behind(me, from)),
        Some(_) => Some(say!("{me} denies {from}'s PreVote", "{me:#}拒绝{from:#}的 PreVote")),
        None if term < before.term() && before.leader.is_none() => Some(say!(
            "{me} ignores a PreVote with a stale term, so {from} never learns the current term",
            "{me:#}忽略了携带旧任期的 PreVote，导致{from:#}无法得知当前任期"
        )),
        None => Some(ignored(me, from)),
    }
}

pub fn request_vote(
    context: &EventContext,
    from: NodeId,
    term: u32,
    last: EntryId,
    states: (&Server, &Server),
) -> Option<Text> {
    let me = &context.display_name(context.step().node);
    let candidate = &context.display_name(from);
    let (before, after) = states;
    let previous_vote = before.written.vote.filter(|_| before.term() == term);
    if after.term() < term {
        return Some(ignored(me, candidate));
    }
    match (after.written.vote, previous_vote) {
        (Some(vote), Some(other)) if vote == from && other != from => Some(say!(
            "{me} votes for {candidate}, although it has already voted in term {term}",
            "{me:#}在任期 {term} 已投过票，却又投给{candidate:#}"
        )),
        (Some(vote), _) if vote == from && before.would_vote(last) => {
            Some(say!("{me} votes for {candidate} in term {term}", "{me:#}在任期 {term} 投票给{candidate:#}"))
        }
        (Some(kept), None) if before.term() < term => {
            let kept =
                if kept == context.step().node { Text::new("itself", "自己") } else { context.display_name(kept) };
            Some(say!(
                "{me} denies the vote: it never cleared its vote for {kept} from an earlier term",
                "{me:#}拒绝投票：它仍保留着在旧任期投票给{kept:#}的记录"
            ))
        }
        (_, Some(other)) if other == context.step().node => Some(say!(
            "{me} denies the vote: it voted for itself in term {term}",
            "{me:#}拒绝投票：它在任期 {term} 已投给自己"
        )),
        (_, Some(other)) => {
            let other = context.display_name(other);
            Some(say!("{me} has already voted for {other} in term {term}", "{me:#}在任期 {term} 已投票给{other:#}"))
        }
        _ if last < before.written.log.last() => Some(log_is_behind(me, candidate)),
        _ if last == before.written.log.last() && after.term() == term => Some(say!(
            "{me} denies the vote, although {candidate}'s log is as up to date as its own",
            "{candidate:#}的日志并不落后，{me:#}却拒绝投票"
        )),
        _ => None,
    }
}

fn ignored(me: &Text, from: &Text) -> Text {
    say!(
        "{me} ignores {from}'s vote request because it has recently heard from the leader",
        "{me:#}仍能收到 Leader 的消息，忽略{from:#}的投票请求"
    )
}

fn log_is_behind(me: &Text, from: &Text) -> Text {
    say!("{me} denies the vote: its log is more up to date than {from}'s", "{me:#}拒绝投票：它的日志比{from:#}的新")
}

/// A response that doesn't decide the election.
pub fn vote_response(me: &Text, from: &Text, granted: bool, before: &Server, after: &Server) -> Text {
    match (granted, &before.state, &after.state) {
        (true, RaftState::PreCandidate { .. }, RaftState::Candidate { .. }) => {
            say!("{me} wins the PreVote and becomes a candidate", "{me:#}赢得 PreVote，成为 Candidate")
        }
        (true, _, RaftState::Leader(_)) => {
            say!("{me} is already the leader when {from}'s vote arrives", "{me:#}在当选后才收到{from:#}的选票")
        }
        (true, ..) => say!("{me} receives {from}'s vote", "{me:#}收到{from:#}的赞成票"),
        (false, ..) => say!("{me} learns that {from} denied the vote", "{me:#}得知{from:#}拒绝投票"),
    }
}
