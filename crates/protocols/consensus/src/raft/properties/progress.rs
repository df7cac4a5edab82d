//! Safety properties that stand in for liveness. A search cannot refute "every request gets a response": a stuck run
//! never repeats a state, because timeouts are random and terms grow, and correct Raft is also stuck without a
//! majority. These monitors instead flag the steps that stall a cluster needlessly. Correct Raft takes none of them
//! under any fault.

use super::super::message::{Message, Timer};
use super::super::progress::Progress;
use super::super::server::{RaftState, Server};
use super::{current_server, server_name};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// The election monitor's state for one server.
#[derive(Clone, Default, PartialEq, Serialize)]
pub struct ElectionState {
    /// The latest term in which it was a candidate, or got a RequestVote with an up-to-date log.
    spoken_for: u32,
    leads: bool,
    duty: Option<Duty>,
    /// The term of its candidacy, and its election timeout.
    waits: Option<(u32, Span)>,
    /// The latest term in which another candidate had the same timeout.
    in_step: Option<u32>,
}

/// What a server must do about the vote request that it just received.
#[derive(Clone, Copy, PartialEq, Serialize)]
enum Duty {
    /// The request has a stale term: the sender must be told the current one.
    TellTerm(NodeId),
    /// The sender's log is behind: the election timer must not be reset.
    KeepTimer(NodeId),
}

impl ElectionState {
    /// Checks an event, given the server's state after it. Returns the violation, if any.
    fn on_event(&mut self, server: &Server, view: &View) -> Option<Text> {
        let was_leader = std::mem::replace(&mut self.leads, server.leadership().is_some());
        if self.leads || is_candidate(server) {
            self.spoken_for = self.spoken_for.max(server.term());
        }
        // A fault may have prevented the response.
        let could_respond = matches!(view.step.kind, StepKind::Deliver(_) | StepKind::Fire(_));
        if let Some(Duty::TellTerm(sender)) = self.duty.take().filter(|_| could_respond) {
            let me = server_name(view, view.step.node);
            let sender = server_name(view, sender);
            return Some(say!(
                "{sender} sent a request with a stale term, and {me} did not reject it",
                "{sender:#}的请求任期已过期，{me:#}却没有拒绝"
            ));
        }
        let (from, request) = view.delivered().and_then(|message| Some((message.name.from, message.payload.get()?)))?;
        let (&Message::PreVote { term, last } | &Message::RequestVote { term, last, .. }) = request else {
            return None;
        };
        let is_up_to_date = last >= server.written.log.last();
        let has_vote = server.written.vote == Some(from);
        // A server with a leader may ignore the request. Stepping down and granting a vote both reset the timer.
        let has_no_leader = server.leader.is_none();
        self.duty = if has_no_leader && term < server.term() {
            Some(Duty::TellTerm(from))
        } else {
            (!is_up_to_date && !was_leader && !has_vote).then_some(Duty::KeepTimer(from))
        };
        if !is_up_to_date || request.has_proposed_term() || term != server.term() || term <= self.spoken_for {
            return None;
        }
        self.spoken_for = term;
        (has_no_leader && !has_vote).then(|| {
            let me = server_name(view, view.step.node);
            let candidate = server_name(view, from);
            say!(
                "{me} has not voted in term {term}, but rejects {candidate}, whose log is up to date",
                "{me:#}在任期 {term} 还没投过票，却拒绝了日志足够新的{candidate:#}"
            )
        })
    }

    /// Checks a reset of the election timer.
    fn on_timer_reset(&mut self, timeout: Span, server: &Server, view: &View) -> Option<Text> {
        self.waits = is_candidate(server).then_some((server.term(), timeout));
        let Some(Duty::KeepTimer(sender)) = self.duty else { return None };
        let me = server_name(view, view.step.node);
        let sender = server_name(view, sender);
        Some(say!(
            "{me} resets its election timer for {sender}, whose log is less up to date",
            "{sender:#}的日志更旧，其请求却让{me:#}重置了选举计时器"
        ))
    }
}

fn is_candidate(server: &Server) -> bool {
    matches!(server.state, RaftState::Candidate { .. })
}

pub fn election_progress(states: &mut SortedMap<NodeId, ElectionState>, view: &View) -> MonitorOutput {
    let Some((server, _)) = current_server(view) else { return MonitorOutput::Unchanged };
    let me = view.step.node;
    let state = states.entry(me).or_default();
    let violation = match view.step.kind {
        // It responds, now or after the fsync.
        StepKind::Send(_) | StepKind::Fsync => {
            state.duty = None;
            None
        }
        StepKind::Set(timer) if matches!(view.trace.local(timer).payload.get(), Some(Timer::Election)) => {
            let timeout = view.trace.local(timer).due.since(view.step.at);
            state.on_timer_reset(timeout, server, view).or_else(|| check_lockstep(states, view))
        }
        kind if kind.is_event() => state.on_event(server, view),
        _ => None,
    };
    violation.map_or(MonitorOutput::Unchanged, MonitorOutput::Broken)
}

/// Candidates with equal timeouts split the vote again. Timeouts are random to the microsecond, so two such terms in a
/// row are not a coincidence.
fn check_lockstep(states: &mut SortedMap<NodeId, ElectionState>, view: &View) -> Option<Text> {
    let me = view.step.node;
    let waits = states.get(&me)?.waits;
    let (term, _) = waits?;
    let (rival, _) = states.iter().find(|(other, state)| **other != me && state.waits == waits)?;
    let rival = *rival;
    let before = states.get_mut(&me)?.in_step.replace(term);
    (before == Some(term - 1)).then(|| {
        let me = server_name(view, me);
        let rival = server_name(view, rival);
        say!(
            "{rival} and {me} are both candidates in term {term}, and their election timeouts are identical again",
            "{rival:#}和{me:#}都在任期 {term} 发起选举，两者的选举超时时间又一次相同"
        )
    })
}

/// `acknowledged` is the term and index of each follower's highest acknowledgement.
pub fn replication_progress(acknowledged: &mut SortedMap<NodeId, (u32, u32)>, view: &View) -> MonitorOutput {
    let Some(message) = view.sent().or_else(|| view.delivered()) else { return MonitorOutput::Unchanged };
    let Some((server, _)) = current_server(view) else { return MonitorOutput::Unchanged };
    let node = view.step.node;
    let sends = view.sent().is_some();
    let peer = if sends { message.name.to } else { message.name.from };
    let violation = match (message.payload.get(), sends) {
        (Some(&Message::Appended { term, matched, .. }), true) => {
            let highest = acknowledged.entry(node).or_default();
            *highest = (*highest).max((term, matched));
            None
        }
        (Some(Message::Append(append) | Message::Heartbeat(append)), false) => {
            let index = append.previous.index;
            let has_acknowledged =
                acknowledged.get(&node).is_some_and(|(term, last)| *term == append.term && index <= *last);
            (has_acknowledged && append.term == server.term() && !server.written.log.has(append.previous)).then(|| {
                let me = server_name(view, node);
                let other = server_name(view, peer);
                say!(
                    "{me} acknowledged entry {index} to {other}, but doesn't have it",
                    "{me:#}曾向{other:#}确认收到日志 {index}，但本地并没有这条日志"
                )
            })
        }
        (Some(&Message::Refused { term, asked: rejected, .. }), false) if term == server.term() => {
            let follower = server.leadership().and_then(|leadership| leadership.followers.get(&peer));
            follower.and_then(|follower| check_backtracking(follower.progress, rejected, view, peer))
        }
        _ => None,
    };
    violation.map_or(MonitorOutput::Unchanged, MonitorOutput::Broken)
}

/// After a rejection, nextIndex must be at most the rejected index, and above matchIndex.
fn check_backtracking(
    Progress { matched, next, .. }: Progress,
    rejected: u32,
    view: &View,
    peer: NodeId,
) -> Option<Text> {
    if next <= matched {
        let me = server_name(view, view.step.node);
        let other = server_name(view, peer);
        return Some(say!(
            "{me} lowers nextIndex to {next}, although {other} has acknowledged that entry",
            "{other:#}已确认日志 {next}，{me:#}却把 nextIndex 回退到该位置"
        ));
    }
    (matched < rejected && next == rejected + 1).then(|| {
        let me = server_name(view, view.step.node);
        let other = server_name(view, peer);
        say!(
            "{other} is missing entry {rejected}, but {me} keeps sending only later entries",
            "{other:#}缺少日志 {rejected}，{me:#}却仍只发送之后的日志"
        )
    })
}
