//! Narration, derived from what a node did in each event.

use super::follower::ReplicaState;
use super::log::{Record, Write};
use super::message::{ClientMessage, Message, Request, Timer};
use super::monitor::FailoverMonitor;
use super::properties::value_text;
use super::server::{Server, ServerState};
use super::settings::{Failover, Mistake, Reads};
use crate::components::register::{self, Verb};
use faultline_protocol::prelude::*;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    if let Some((monitor, _)) = context.runs::<FailoverMonitor>() {
        return at_monitor(context, monitor);
    }
    let Some((after, _)) = context.runs::<Server>() else { return register::narrate::<Message>(context) };
    let before = context.ran::<Server>().map_or(after, |(before, _)| before);
    let scene = AtServer { context, before, after, me: server_name(context, context.step().node, Some(before)) };
    match context.step().kind {
        StepKind::Start => Some(scene.started()),
        StepKind::Deliver(_) => scene.received(context.delivered()?, &sender(context)),
        StepKind::Fire(_) => scene.fired(*context.fired()?),
        StepKind::Durable(_) => scene.synced(context.durable()?),
        _ => None,
    }
}

/// A server's display name is its initial role, so it is qualified once a failover has changed that role.
fn server_name(context: &EventContext, node: NodeId, server: Option<&Server>) -> Text {
    let name = context.display_name(node);
    match server.map(|server| (node == server.settings.server(0), server.leads())) {
        Some((true, false)) => say!("{name} (demoted)", "{name:#}（已降级）"),
        Some((false, true)) => say!("{name} (promoted)", "{name:#}（已升主）"),
        _ => name,
    }
}

fn name(context: &EventContext, node: NodeId) -> Text {
    server_name(context, node, context.view().node::<Server>(node).and_then(|(server, _)| server))
}

/// The name of the delivered message's sender.
fn sender(context: &EventContext) -> Text {
    let StepKind::Deliver(message) = context.step().kind else { return Text::NONE };
    name(context, context.trace.message(message).name.from)
}

fn at_monitor(context: &EventContext, monitor: &FailoverMonitor) -> Option<Text> {
    let from = sender(context);
    let term = monitor.term;
    if context.fired::<Timer>().is_some() {
        return Some(say!(
            "The monitor times out waiting for a heartbeat and starts a failover in term {term}",
            "心跳超时，监控节点发起主从切换，进入任期 {term}"
        ));
    }
    Some(match (context.delivered(), context.sent().next()) {
        (None, Some((_, Message::Poll { .. }))) => {
            say!("The monitor asks every server for its log position", "监控节点查询各库的位点")
        }
        (Some(Message::Heartbeat { .. }), Some(_)) => {
            say!("The monitor receives a heartbeat from {from}", "监控节点收到{from:#}的心跳")
        }
        (Some(Message::Heartbeat { .. }), None) => {
            say!(
                "The monitor ignores a heartbeat from {from}: its term is stale",
                "{from:#}的任期已过时，监控节点忽略它的心跳"
            )
        }
        (Some(Message::Position { term_ends, .. }), sent) => {
            let end = term_ends.last().map_or(0, |end| end.index);
            match sent.map(|(primary, _)| name(context, primary)) {
                Some(primary) => say!(
                    "{from} is at log position {end}. The monitor promotes {primary}",
                    "{from:#}的位点是 {end}。监控节点把{primary:#}提升为新主库"
                ),
                None if monitor.candidates.is_some() => {
                    say!(
                        "{from} is at log position {end}. The monitor waits for more responses",
                        "{from:#}的位点是 {end}。监控节点继续等待其他库的响应"
                    )
                }
                None => say!(
                    "{from} is at log position {end}, but its response arrives too late",
                    "{from:#}的位点是 {end}，但响应来得太晚"
                ),
            }
        }
        _ => return None,
    })
}

/// An event at a server.
struct AtServer<'a> {
    context: &'a EventContext<'a>,
    before: &'a Server,
    after: &'a Server,
    me: Text,
}

impl AtServer<'_> {
    /// The responses that it sends in this event, directly or through another server.
    fn responses(&self) -> impl Iterator<Item = &ClientMessage> {
        self.context.sent().filter_map(|(_, message)| match message {
            Message::Client(response) | Message::PassBack { response, .. } => Some(response),
            _ => None,
        })
    }

    fn acknowledges(&self) -> bool {
        self.responses().any(|response| matches!(response, ClientMessage::Done { .. }))
    }

    fn is_fenced(&self) -> bool {
        self.after.is_fenced(self.context.view().now(self.context.step().node))
    }

    /// The value at this index of its log.
    fn value(&self, index: u32) -> String {
        value_text(self.after.log.get(index).map(|write| write.value))
    }

    fn started(&self) -> Text {
        let me = &self.me;
        let term = self.after.term;
        let value = value_text(self.after.value);
        match (self.context.step().at == Instant::START, self.after.leads()) {
            (true, true) => say!("{me} starts and accepts writes", "{me:#}启动，开始接受写入"),
            (true, false) => say!("{me} starts and replicates from the primary", "{me:#}启动，开始从主库复制"),
            (false, true) => say!(
                "{me} restarts with x = {value}, and assumes it is still the primary of term {term}",
                "{me:#}重启后 x = {value}，它认为自己仍是任期 {term} 的主库"
            ),
            (false, false) => {
                say!(
                    "{me} restarts with x = {value}, and looks for the current primary",
                    "{me:#}重启后 x = {value}，开始寻找当前的主库"
                )
            }
        }
    }

    fn received(&self, message: &Message, from: &Text) -> Option<Text> {
        let me = &self.me;
        let term = self.after.term;
        if self.before.leads() && !self.after.leads() {
            return Some(say!("{me} learns of term {term} and steps down", "{me:#}发现更大的任期 {term}，降为从库"));
        }
        Some(match *message {
            Message::Client(ClientMessage::Request { verb, .. }) | Message::PassOn(Request { verb, .. }) => {
                self.request(verb)?
            }
            Message::PassBack { client, .. } => {
                let client = name(self.context, client);
                say!("{me} relays the response to {client}", "{me:#}把响应转发给{client:#}")
            }
            Message::Follow { term: old } | Message::Log { term: old, .. } if old < term => {
                say!(
                    "{me} is in term {term}, and rejects a stale message from {from}",
                    "{me:#}已进入任期 {term}，拒绝{from:#}的过期消息"
                )
            }
            Message::Follow { .. } => say!("{me} starts replicating from {from}", "{me:#}开始从{from:#}复制"),
            Message::Subscribe { .. } if self.context.sends("log") => {
                let log = self.after.settings.strategy.log_name();
                say!(
                    "{me} sends its {log} to {from}, starting at their last common position",
                    "{me:#}从双方日志一致的位点开始，向{from:#}发送 {log}"
                )
            }
            Message::Log { end, .. } => self.log(end, from)?,
            Message::Received { index, .. } | Message::Applied { index, .. } => self.ack(index, from),
            Message::Lease { term: granted, .. }
                if granted == term && self.after.settings.failover == Failover::Fenced && !self.is_fenced() =>
            {
                say!("{me} renews its lease", "{me:#}续约成功")
            }
            Message::Lease { .. } => {
                say!("{me} receives the monitor's heartbeat response", "{me:#}收到监控节点的心跳响应")
            }
            Message::Poll { .. } if term > self.before.term => {
                say!(
                    "{me} enters term {term} and stops replicating from the old primary",
                    "{me:#}进入任期 {term}，停止从旧主库复制"
                )
            }
            Message::Promote { .. } if self.after.leads() && !self.before.leads() => {
                let last = self.value(self.after.log.end());
                match self.after.log.end() {
                    0 => say!("{me} becomes the new primary, with an empty log", "{me:#}成为新主库，它的日志是空的"),
                    _ => say!(
                        "{me} becomes the new primary. Its last log entry is x = {last}",
                        "{me:#}成为新主库，最后一条日志是 x = {last}"
                    ),
                }
            }
            _ => return None,
        })
    }

    fn request(&self, verb: Verb) -> Option<Text> {
        let AtServer { me, before, after, .. } = self;
        let forwarded = self.forwarded_to();
        Some(match (verb, self.responses().next(), forwarded) {
            (_, Some(ClientMessage::Refused { .. }), _) => self.rejection(),
            (Verb::Write(value), ..) if after.log.end() > before.log.end() => {
                let log = self.after.settings.strategy.log_name();
                say!("{me} appends x = {value} to its {log}", "{me:#}把 x = {value} 写入 {log}")
            }
            (Verb::Read, Some(_), _) => self.read(),
            (Verb::Read, _, Some(server)) if after.settings.reads == Reads::Sticky => {
                say!(
                    "{me} forwards the read to {server}, which this client is pinned to",
                    "该客户端固定从{server:#}读取，{me:#}把读请求转发过去"
                )
            }
            (Verb::Read, _, Some(primary)) => {
                say!("{me} forwards the read to {primary}", "{me:#}把读请求转发给{primary:#}")
            }
            (_, _, Some(primary)) => say!("{me} forwards the write to {primary}", "{me:#}把写请求转发给{primary:#}"),
            _ if after.waiting_reads.len() > before.waiting_reads.len() => {
                let wanted = after.waiting_reads.last()?.1.session.position.index;
                let applied = after.applied;
                say!(
                    "The read requires log position {wanted}, but {me} has only applied up to {applied}, so the read waits",
                    "读请求需要位点 {wanted}，但{me:#}只回放到 {applied}，因此请求进入等待"
                )
            }
            _ if after.request_ids > before.request_ids => say!("{me} queues the request", "请求在{me:#}排队"),
            _ => return None,
        })
    }

    fn forwarded_to(&self) -> Option<Text> {
        let forwarded = self.context.sent().find(|(_, message)| matches!(message, Message::PassOn(_)));
        forwarded.map(|(server, _)| name(self.context, server))
    }

    fn read(&self) -> Text {
        let me = &self.me;
        let value = value_text(self.after.value);
        let last = self.value(self.after.log.end());
        match (self.after.applied < self.after.log.end(), self.after.leads()) {
            (false, _) => say!("{me} returns x = {value}", "{me:#}返回 x = {value}"),
            (true, false) => say!(
                "{me} returns x = {value}: it has received {last} but not applied it yet",
                "{me:#}返回 x = {value}：{last} 已收到，但还没回放"
            ),
            (true, true) => {
                say!("{me} returns x = {value}: {last} is not committed yet", "{me:#}返回 x = {value}：{last} 还没提交")
            }
        }
    }

    fn rejection(&self) -> Text {
        let me = &self.me;
        match &self.after.state {
            ServerState::Leads(_) if self.is_fenced() => {
                say!("{me} rejects the request: its lease has expired", "{me:#}的租约已到期，拒绝请求")
            }
            ServerState::Leads(_) => {
                say!("{me} rejects the request: it is still applying its log", "{me:#}还没回放完日志，拒绝请求")
            }
            ServerState::Follows(ReplicaState { leader: None, .. }) => {
                say!(
                    "{me} rejects the request: it doesn't know the current primary",
                    "{me:#}不知道当前主库是哪个节点，拒绝请求"
                )
            }
            ServerState::Follows(_) => {
                say!("{me} rejects the request: it is not the current primary", "{me:#}不是当前的主库，拒绝请求")
            }
        }
    }

    fn log(&self, end: u32, from: &Text) -> Option<Text> {
        let AtServer { me, before, after, context } = self;
        let dropped = before.log.between(before.log.shared(&after.log), before.log.end());
        let last = self.value(end);
        Some(if !dropped.is_empty() {
            let values = register::calls::listed(&dropped.iter().map(|write| write.value).collect::<Vec<_>>());
            say!(
                "{me} truncates the writes that {from} doesn't have: {values}",
                "{me:#}截断日志，丢弃{from:#}上没有的写入：{values:#}"
            )
        } else if context.writes("entry")
            && context.sends("received")
            && after.settings.mistake == Mistake::ReceivedBeforeFsync
        {
            say!("{me} acknowledges x = {last} before its fsync", "x = {last} 还没刷盘，{me:#}就返回了 ACK")
        } else if context.writes("entry") {
            let log = self.after.settings.strategy.log_name();
            say!("{me} receives the {log} up to x = {last}", "{me:#}收到 {log}，最新一条是 x = {last}")
        } else if matches!(after.state, ServerState::Follows(ReplicaState { is_streaming: true, .. })) {
            say!("{me} is up to date with {from}", "{me:#}已与{from:#}同步")
        } else if context.sends("subscribe") {
            return None;
        } else {
            say!("{me} has diverged from {from} and can't replicate", "{me:#}的日志与{from:#}分叉，无法继续复制")
        })
    }

    fn ack(&self, index: u32, from: &Text) -> Text {
        let me = &self.me;
        let value = self.value(index);
        let is_degraded = |server: &Server| matches!(&server.state, ServerState::Leads(primary) if primary.is_degraded);
        if is_degraded(self.before) && !is_degraded(self.after) {
            say!("{from} has caught up, so {me} resumes waiting for ACKs", "{from:#}已追平日志，{me:#}恢复等待从库 ACK")
        } else if self.acknowledges() {
            say!(
                "{from} acknowledges x = {value}. One ACK is enough, so {me} returns OK",
                "{from:#}确认了 x = {value}。只需一个 ACK，{me:#}返回成功"
            )
        } else {
            say!(
                "{from} acknowledges position {index}, but no write is waiting for this ACK",
                "{from:#}确认了位点 {index}，但没有写请求在等待该 ACK"
            )
        }
    }

    fn synced(&self, record: &Record) -> Option<Text> {
        let me = &self.me;
        if self.context.sends("position") {
            return Some(say!("{me} reports its log position", "{me:#}上报自己的位点"));
        } else if self.context.sends("follow") {
            return Some(say!(
                "{me} tells the other servers to replicate from it",
                "{me:#}通知其他实例切换复制源，改从本实例复制"
            ));
        } else if self.context.sends("subscribe") {
            let log = self.after.settings.strategy.log_name();
            return Some(say!("{me} reports its position and requests the {log}", "{me:#}上报位点，请求 {log}"));
        }
        let Record::Entry { write: Write { value, .. }, .. } = *record else { return None };
        Some(if self.acknowledges() {
            say!(
                "{me} commits x = {value} and returns OK before any replica has it",
                "{me:#}提交 x = {value} 并返回成功，此时尚未复制到任何从库"
            )
        } else if self.after.leads() && self.after.applied > self.before.applied {
            say!(
                "{me} commits x = {value}: other clients can read it while the write is still waiting for an ACK",
                "{me:#}提交 x = {value}：该值对其他客户端已可见，写入方仍在等待响应"
            )
        } else if self.after.leads() {
            say!("{me} persists x = {value}, but doesn't commit it yet", "{me:#}持久化 x = {value}，但暂不提交")
        } else if self.context.sends("received") {
            say!("{me} persists x = {value} and sends an ACK", "{me:#}持久化 x = {value}，返回 ACK")
        } else {
            say!(
                "{me} persists x = {value}, but reads can't see it until it is applied",
                "{me:#}持久化 x = {value}，回放后才对读请求可见"
            )
        })
    }

    fn fired(&self, timer: Timer) -> Option<Text> {
        let AtServer { me, before, after, .. } = self;
        Some(match timer {
            Timer::Apply { index } => {
                let value = self.value(index);
                let old = value_text(before.value);
                if after.value == before.value && index > after.applied {
                    say!(
                        "{me} can't apply x = {value}: a reporting query holds the lock",
                        "报表查询持有锁，{me:#}无法回放 x = {value}"
                    )
                } else if after.value != before.value && index < before.applied {
                    say!(
                        "{me} applies x = {value}, overwriting the newer value {old}",
                        "{me:#}回放 x = {value}，覆盖了较新的值 {old}"
                    )
                } else if self.responses().next().is_some() {
                    say!(
                        "{me} applies x = {value} and serves the waiting read",
                        "{me:#}回放 x = {value}，随即响应等待中的读请求"
                    )
                } else {
                    say!("{me} applies x = {value}", "{me:#}回放 x = {value}")
                }
            }
            Timer::Served { request, .. } => self.request(request.verb)?,
            Timer::WaitLimit { .. } if self.acknowledges() => {
                say!(
                    "{me} times out waiting for an ACK, so it falls back to async and returns OK",
                    "等待 ACK 超时，{me:#}退化为异步复制，仍返回成功"
                )
            }
            Timer::ReadWait { .. } => {
                let primary = self.forwarded_to()?;
                say!(
                    "{me} is still lagging, so it forwards the read to {primary}",
                    "{me:#}还没追上主库，把读请求转发给{primary:#}"
                )
            }
            Timer::Heartbeat => say!("{me} sends a heartbeat", "{me:#}发送心跳"),
            Timer::Reconnect => say!("{me} tries to reconnect", "{me:#}尝试重连"),
            Timer::WaitLimit { .. } | Timer::Silence => return None,
        })
    }
}
