//! What progress rests on. That a client is answered in the end no search refutes here: a run that is stuck draws new time-outs
//! and counts terms or rounds, so it does not go round, and correct Raft is stuck too without a majority. These are the steps by
//! which a group gets stuck although it could go on. Correct Raft takes none of them, whatever is lost or late.

use super::super::message::{Message, Timer};
use super::super::progress::Progress;
use super::super::server::{Server, Standing};
use super::here;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// What is remembered of a server's part in elections.
#[derive(Clone, Default, Serialize)]
pub struct Elector {
    /// The latest term in which it has stood, or was asked by a candidate whose log is new enough.
    spoken_for: u32,
    leads: bool,
    duty: Option<Duty>,
    /// The term in which it stands, and how long it will wait.
    waits: Option<(u32, Span)>,
    /// The latest term in which another candidate waited exactly as long.
    in_step: Option<u32>,
}

/// What the request that a server has just heard calls for.
#[derive(Clone, Copy, Serialize)]
enum Duty {
    /// It is about a term that is over: whoever asks must learn so.
    TellTerm(NodeId),
    /// It comes with an older log: the server's own election stays due.
    KeepTimer(NodeId),
}

impl Elector {
    /// Something happens at the server, which is as that leaves it. Says what is wrong, if anything is.
    fn event(&mut self, server: &Server, view: &View) -> Option<Text> {
        let led = std::mem::replace(&mut self.leads, server.leadership().is_some());
        if self.leads || stands(server) {
            self.spoken_for = self.spoken_for.max(server.term());
        }
        // A fault may have cut an answer off.
        let goes_on = matches!(view.step.kind, StepKind::Deliver(_) | StepKind::Fire(_));
        let me = view.step.node.0;
        if let Some(Duty::TellTerm(asker)) = self.duty.take().filter(|_| goes_on) {
            let asker = asker.0;
            return Some(say!(
                "Server {asker} sent a request with a stale term, and Server {me} did not reject it",
                "服务器 {asker} 问的任期已经过去，服务器 {me} 却没有告诉它"
            ));
        }
        let (from, request) = view.delivered().and_then(|heard| Some((heard.name.from, heard.payload.get()?)))?;
        let (&Message::PreVote { term, last } | &Message::Vote { term, last, .. }) = request else { return None };
        let (is_new_enough, has_vote) = (last >= server.written.log.last(), server.written.vote == Some(from));
        // Who has a leader may take no notice. A leader that is deposed begins to wait, and so does whoever gives its vote.
        let is_free = server.leader.is_none();
        self.duty = match is_free && term < server.term() {
            true => Some(Duty::TellTerm(from)),
            false => (!is_new_enough && !led && !has_vote).then_some(Duty::KeepTimer(from)),
        };
        if !is_new_enough || request.is_trial() || term != server.term() || term <= self.spoken_for {
            return None;
        }
        self.spoken_for = term;
        let candidate = from.0;
        (is_free && !has_vote).then(|| {
            say!(
                "Server {me} has not voted in term {term}, but rejects Server {candidate}, whose log is up to date",
                "服务器 {me} 在第 {term} 任期还没投过票，却拒绝了日志足够新的服务器 {candidate}"
            )
        })
    }

    /// It sets its election timer.
    fn wait(&mut self, long: Span, server: &Server, me: u8) -> Option<Text> {
        self.waits = stands(server).then_some((server.term(), long));
        let Some(Duty::KeepTimer(asker)) = self.duty else { return None };
        let asker = asker.0;
        Some(say!(
            "Server {me} resets its election timer for Server {asker}, whose log is older",
            "服务器 {asker} 的日志更旧，服务器 {me} 却因为它推迟了自己的参选"
        ))
    }
}

fn stands(server: &Server) -> bool {
    matches!(server.standing, Standing::Candidate { .. })
}

pub fn elections_go_on(electors: &mut SortedMap<NodeId, Elector>, view: &View) -> Judgement {
    let Some((server, _)) = here(view) else { return Judgement::Unchanged };
    let me = view.step.node;
    let elector = electors.entry(me).or_default();
    let broken = match view.step.kind {
        // It answers, or will when its disk is done.
        StepKind::Send(_) | StepKind::Fsync => {
            elector.duty = None;
            None
        }
        StepKind::Set(timer) if matches!(view.trace.local(timer).payload.get(), Some(Timer::Election)) => {
            let long = view.trace.local(timer).due.since(view.step.at);
            elector.wait(long, server, me.0).or_else(|| in_step(electors, me))
        }
        kind if kind.is_event() => elector.event(server, view),
        _ => None,
    };
    broken.map_or(Judgement::Unchanged, Judgement::Broken)
}

/// Rivals that wait equally long meet again. Drawn to the microsecond, two terms of that in a row are no chance.
fn in_step(electors: &mut SortedMap<NodeId, Elector>, me: NodeId) -> Option<Text> {
    let waits = electors.get(&me)?.waits;
    let (term, _) = waits?;
    let (rival, _) = electors.iter().find(|(other, elector)| **other != me && elector.waits == waits)?;
    let rival = rival.0;
    let before = electors.get_mut(&me)?.in_step.replace(term);
    let me = me.0;
    (before == Some(term - 1)).then(|| {
        say!(
            "Server {rival} and Server {me} are both candidates in term {term}, again with the same election timeout",
            "服务器 {rival} 和服务器 {me} 都在第 {term} 任期参选，等待的时间又一次完全相同"
        )
    })
}

/// Of each follower the term in which it has last confirmed entries, and up to which.
pub fn replication_goes_on(confirmed: &mut SortedMap<NodeId, (u32, u32)>, view: &View) -> Judgement {
    let Some(message) = view.sent().or_else(|| view.delivered()) else { return Judgement::Unchanged };
    let Some((server, _)) = here(view) else { return Judgement::Unchanged };
    let (node, sends) = (view.step.node, view.sent().is_some());
    let peer = if sends { message.name.to } else { message.name.from };
    let (me, other) = (node.0, peer.0);
    let broken = match (message.payload.get(), sends) {
        (Some(&Message::Appended { term, matched, .. }), true) => {
            let most = confirmed.entry(node).or_default();
            *most = (*most).max((term, matched));
            None
        }
        (Some(Message::Append(append) | Message::Heartbeat(append)), false) => {
            let index = append.previous.index;
            let has_confirmed = confirmed.get(&node).is_some_and(|(term, most)| *term == append.term && index <= *most);
            (has_confirmed && append.term == server.term() && !server.written.log.has(append.previous)).then(|| {
                say!(
                    "Server {me} has confirmed entry {index} to Server {other}, and now lacks it",
                    "服务器 {me} 已向服务器 {other} 确认过条目 {index}，现在却没有它"
                )
            })
        }
        (Some(&Message::Refused { term, asked, .. }), false) if term == server.term() => {
            let follower = server.leadership().and_then(|leadership| leadership.followers.get(&peer));
            follower.and_then(|follower| after_refusal(follower.progress, asked, me, other))
        }
        _ => None,
    };
    broken.map_or(Judgement::Unchanged, Judgement::Broken)
}

/// A leader goes back from what was refused, and not as far as what was confirmed.
fn after_refusal(Progress { matched, next, .. }: Progress, asked: u32, me: u8, other: u8) -> Option<Text> {
    if next <= matched {
        return Some(say!(
            "Server {me} goes back to entry {next}, which Server {other} has confirmed",
            "服务器 {other} 已经确认过条目 {next}，服务器 {me} 却又退回到那里"
        ));
    }
    (matched < asked && next == asked + 1).then(|| {
        say!(
            "Server {other} lacks entry {asked}, and Server {me} will go on sending only what follows it",
            "服务器 {other} 缺少条目 {asked}，服务器 {me} 却仍然只发它之后的条目"
        )
    })
}
