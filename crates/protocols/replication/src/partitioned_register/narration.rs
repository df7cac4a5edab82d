//! Narration, derived from what a server did in each event.

use super::lease::LeaseState;
use super::majority::Phase;
use super::message::{Message, Request, Timer};
use super::properties::replicas;
use super::replica::{Content, Record, Version, values};
use super::settings::Mistake;
use super::{lease, local, majority};
use crate::components::register::{self, calls::listed};
use faultline_protocol::prelude::*;
use faultline_sim::trace::Loss;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let here = &context.display_name(context.step().node);
    register::narrate::<Message>(context)
        .or_else(|| dropped(context, here))
        .or_else(|| synced(context, here))
        .or_else(|| quorum_event(context, here))
        .or_else(|| lease_event(context, here))
        .or_else(|| local_event(context, here))
}

/// The delivered message and its sender.
fn arrival<'a>(context: &'a EventContext) -> Option<(NodeId, &'a Message)> {
    let StepKind::Deliver(message) = context.step().kind else { return None };
    Some((context.trace.message(message).name.from, context.delivered()?))
}

/// The delivered request, whether direct or forwarded.
fn request(context: &EventContext) -> Option<Request> {
    match arrival(context)? {
        (_, Message::Forward { request }) => Some(*request),
        (from, message) => Some(Request::of(from, message)?.0),
    }
}

/// The read result sent in this event.
fn read_result(context: &EventContext) -> Option<Text> {
    context.sent().find_map(|(_, message)| match message {
        Message::Client(register::Message::Value { values, .. })
        | Message::Response { request: Request { writes: None, .. }, values } => Some(listed(values)),
        _ => None,
    })
}

fn value_text(version: Option<Version>) -> Text {
    listed(&values(version))
}

/// The server's durable data before the event.
fn disk_before(context: &EventContext) -> Option<Content> {
    let view = View::new(context.step(), context.trace, context.before);
    Some(replicas(&view).iter().find(|replica| replica.node == context.step().node)?.disk.content.clone())
}

/// These runs drop many messages, so each gets a short sentence.
fn dropped(context: &EventContext, here: &Text) -> Option<Text> {
    let StepKind::Lose(message, loss) = context.step().kind else { return None };
    let sender = &context.display_name(context.trace.message(message).name.from);
    match loss {
        Loss::Partitioned => {
            Some(say!("The partition drops {sender}'s message to {here}", "{sender:#}发给{here:#}的消息因分区丢失"))
        }
        Loss::ReceiverDown => {
            Some(say!("{sender}'s message is lost because {here} is down", "{here:#}已宕机，{sender:#}发来的消息丢失"))
        }
        Loss::Dropped | Loss::ConnectionBroken => None,
    }
}

fn synced(context: &EventContext, here: &Text) -> Option<Text> {
    let content = match context.durable()? {
        Record::Copy { content, .. } => content,
        Record::Epoch(epoch) => return Some(say!("{here} persists epoch {epoch}", "{here:#}持久化任期 {epoch}")),
    };
    let mut merged = disk_before(context)?;
    merged.merge(content);
    let has = listed(&merged.values());
    Some(if context.sends("update") {
        say!(
            "{here} persists x = {has} and acknowledges without waiting for other replicas",
            "{here:#}持久化 x = {has:#}，不等其他副本就返回成功"
        )
    } else if context.sends("store") || context.sends("replicate") {
        say!("{here} persists x = {has} and replicates it", "{here:#}持久化 x = {has:#}，并复制给其他副本")
    } else {
        say!("{here} persists x = {has}", "{here:#}持久化 x = {has:#}")
    })
}

fn quorum_event(context: &EventContext, here: &Text) -> Option<Text> {
    let (before, _) = context.ran::<majority::Server>()?;
    let (after, _) = context.runs::<majority::Server>()?;
    if context.fired::<Timer>().is_some() {
        return match (after.settings.mistake, read_result(context)) {
            (Mistake::Reachable, _) => Some(say!(
                "{here} has no quorum, but incorrectly proceeds with only the reachable replicas",
                "{here:#}收到的响应未达到 Quorum，却仅凭可达的副本继续执行"
            )),
            (_, value) => value.map(|value| {
                say!(
                    "{here} has no quorum, and falls back to its cached value, {value}",
                    "{here:#}收到的响应未达到 Quorum，降级返回缓存值 {value}"
                )
            }),
        };
    }
    let (from, message) = arrival(context)?;
    let sender = &context.display_name(from);
    Some(match (message, &before.open, &after.open) {
        (Message::Client(_), ..) if context.sends("ask") => {
            let needed = after.settings.read_quorum();
            let all = after.settings.replicas;
            say!(
                "{here} queries the other replicas. It needs {needed} of {all} to respond, including itself",
                "{here:#}查询其他副本的版本：{all} 个副本中需有 {needed} 个响应（含自身）"
            )
        }
        (Message::Request { .. }, ..) => {
            let (_, Message::Have { version, .. }) = context.sent().next()? else { return None };
            let value = value_text(*version);
            say!("{here} reports x = {value} to {sender}", "{here:#}向{sender:#}返回 x = {value}")
        }
        (Message::Store { version: Version { value, .. }, .. }, ..) => {
            match (context.writes("copy"), context.sends("stored")) {
                (true, true) => {
                    say!(
                        "{here} acknowledges x = {value} before its fsync",
                        "x = {value} 还没刷盘，{here:#}就返回了 ACK"
                    )
                }
                (true, false) => say!("{here} writes x = {value} to disk", "{here:#}把 x = {value} 写入磁盘"),
                (false, _) => say!(
                    "{here}'s version is at least as new, so it keeps its value and acknowledges",
                    "{here:#}已有相同或更新的版本，因此保留本地值，直接返回 ACK"
                ),
            }
        }
        (Message::Have { request, .. }, Some((open, Phase::Asking { .. })), now) if request == open => {
            match (now, request.writes, read_result(context)) {
                (Some((_, Phase::Asking { .. })), ..) => {
                    say!(
                        "{here} receives {sender}'s version, but has no quorum yet",
                        "{here:#}收到{sender:#}的版本，响应数尚未达到 Quorum"
                    )
                }
                (_, Some(value), _) => {
                    say!(
                        "{here} has a quorum and tags x = {value} with a higher version",
                        "{here:#}收到的响应已达到 Quorum，为 x = {value} 分配更大的版本号"
                    )
                }
                (Some((_, Phase::Storing { version: Version { value, .. }, .. })), ..) => {
                    say!(
                        "The latest value, {value}, may not be on a quorum yet, so {here} writes it back first",
                        "最新值 {value} 可能尚未写入足够多的副本，{here:#}先将其回写"
                    )
                }
                (None, _, value) => {
                    let value = value?;
                    say!(
                        "{here} has a quorum of responses, and returns the newest among them, {value}",
                        "{here:#}收到的响应已达到 Quorum，返回其中的最新值 {value}"
                    )
                }
            }
        }
        (Message::Stored { request, .. }, Some((open, Phase::Storing { version, .. })), now) if request == open => {
            let value = version.value;
            match now {
                Some(_) => say!(
                    "{sender} acknowledges x = {value}, but {here} has no quorum yet",
                    "{sender:#}已确认 x = {value}，但{here:#}收到的确认数尚未达到 Quorum"
                ),
                None => {
                    say!(
                        "A quorum has acknowledged x = {value}, so {here} responds",
                        "x = {value} 的确认数已达到 Quorum，{here:#}响应客户端"
                    )
                }
            }
        }
        (Message::Have { .. } | Message::Stored { .. }, ..) => late_response(here, sender),
        _ => return None,
    })
}

fn late_response(here: &Text, sender: &Text) -> Text {
    say!("{here} ignores {sender}'s late response", "{here:#}忽略{sender:#}迟到的响应")
}

fn lease_event(context: &EventContext, here: &Text) -> Option<Text> {
    let (before, _) = context.ran::<lease::Server>()?;
    let (after, _) = context.runs::<lease::Server>()?;
    let epoch = after.epoch;
    let votes = || {
        say!(
            "The lease that {here} granted has expired, so it votes in epoch {epoch}",
            "{here:#}授予的租约已到期，于是它在任期 {epoch} 中投票"
        )
    };
    match context.fired() {
        Some(Timer::Suspect) => {
            return Some(say!(
                "{here} can't reach the leader and considers the lease expired, so it starts an election",
                "{here:#}无法连接 Leader，且按本地时钟租约已到期，于是发起选举"
            ));
        }
        Some(_) => return before.deferred_vote.map(|_| votes()),
        None => {}
    }
    let (from, message) = arrival(context)?;
    let sender = &context.display_name(from);
    let lease =
        |server: &lease::Server| if let LeaseState::Leads(leader) = &server.state { leader.lease } else { None };
    let leads = |server: &lease::Server| matches!(server.state, LeaseState::Leads(_));
    Some(match message {
        _ if context.sends("superseded") => {
            say!(
                "{here} is in epoch {epoch}, and rejects {sender}'s stale request",
                "{here:#}已进入任期 {epoch}，拒绝{sender:#}的过期请求"
            )
        }
        _ if leads(before) && !leads(after) => {
            say!("{here} learns of epoch {epoch} and steps down", "{here:#}发现更大的任期 {epoch}，退为 Follower")
        }
        Message::Replicate { .. } => {
            say!(
                "{here} accepts the request, and promises not to vote during {sender}'s lease",
                "{here:#}接受请求，并承诺在{sender:#}的租约期内不投票"
            )
        }
        Message::Accepted { .. } if lease(before) != lease(after) => {
            let value = value_text(lease(after)?.1);
            say!(
                "A majority has accepted x = {value}, which gives {here} a lease",
                "多数派已接受 x = {value}，{here:#}同时获得租约"
            )
        }
        Message::Elect { .. } if after.deferred_vote.is_some() => {
            say!("{here} defers its vote until the lease expires", "{here:#}暂不投票，等待租约到期")
        }
        Message::Elect { .. } => votes(),
        Message::Vote { .. } if !leads(before) && leads(after) => {
            say!(
                "{here} wins a majority and becomes the leader of epoch {epoch}",
                "{here:#}获得多数票，成为任期 {epoch} 的 Leader"
            )
        }
        Message::Vote { .. } | Message::Accepted { .. } => {
            say!(
                "{here} receives {sender}'s response; its state is unchanged",
                "{here:#}收到{sender:#}的响应，状态不变"
            )
        }
        Message::Client(_) | Message::Forward { .. } if leads(after) => match read_result(context) {
            Some(value) if context.view().now(context.step().node) < lease(after)?.0 => {
                say!(
                    "By its own clock {here} still holds the lease, so it returns x = {value} locally",
                    "按本地时钟租约仍有效，{here:#}直接返回 x = {value}"
                )
            }
            Some(value) => say!(
                "{here}'s lease has expired, but it still returns x = {value} locally",
                "{here:#}的租约已到期，却仍直接返回 x = {value}"
            ),
            None if request(context)?.writes.is_none() && context.sends("replicate") => {
                say!(
                    "{here} has no valid lease, so it must contact a majority first",
                    "{here:#}没有有效的租约，必须先向多数派确认"
                )
            }
            None => return None,
        },
        _ => return None,
    })
}

/// Events that involve no quorum: local reads and writes, forwarding and asynchronous replication.
fn local_event(context: &EventContext, here: &Text) -> Option<Text> {
    let (from, message) = arrival(context)?;
    let sender = &context.display_name(from);
    if let Some((leader, Message::Forward { .. })) = context.sent().next() {
        let leader = &context.display_name(leader);
        return Some(say!("{here} forwards the request to {leader}", "{here:#}把请求转发给{leader:#}"));
    }
    match message {
        Message::Response { .. } => {
            Some(say!("{here} relays {sender}'s response to the client", "{here:#}把{sender:#}的响应转发给客户端"))
        }
        Message::Update { content } | Message::CatchUp { content } => merge_event(context, here, sender, content),
        _ => match (request(context)?.writes, read_result(context)) {
            (Some(value), _) if context.writes("copy") => {
                Some(say!("{here} writes x = {value} to disk", "{here:#}把 x = {value} 写入磁盘"))
            }
            (None, Some(values)) => Some(say!(
                "{here} serves the read locally: x = {values}",
                "{here:#}直接读本地副本，返回 x = {values:#}"
            )),
            _ => None,
        },
    }
}

fn merge_event(context: &EventContext, here: &Text, sender: &Text, content: &Content) -> Option<Text> {
    let before = disk_before(context)?;
    let mut after = before.clone();
    after.merge(content);
    let had = listed(&before.values());
    let received = listed(&content.values());
    let has = listed(&after.values());
    let by_timestamps = context.runs::<local::Server>().is_some_and(|(server, _)| !server.keeps_siblings);
    let is_conflict = by_timestamps && before.version.is_some() && content.version.is_some() && had != received;
    Some(match () {
        () if is_conflict && after == before => {
            say!(
                "{here} discards {received} from {sender}, because {had} has a later timestamp",
                "{here:#}丢弃{sender:#}发来的 {received}：{had} 的时间戳更大"
            )
        }
        () if is_conflict => say!(
            "{here} overwrites {had} with {received}, which has a later timestamp",
            "{received} 的时间戳更大，{here:#}用它覆盖 {had}"
        ),
        () if after == before => {
            say!("{here} already has everything that {sender} sent", "{here:#}已有{sender:#}发来的全部数据")
        }
        () if has != received => {
            say!(
                "The writes are concurrent, so {here} keeps the siblings {has}",
                "这些写入是并发的，{here:#}保留多个版本：{has:#}"
            )
        }
        () => say!("{here} applies x = {received} from {sender}", "{here:#}应用{sender:#}发来的 x = {received:#}"),
    })
}
