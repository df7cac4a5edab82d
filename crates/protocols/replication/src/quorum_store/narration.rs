//! Narration, derived from the node's state and effects in each event.

use super::disk::{DiskChange, Record};
use super::message::{ClientMessage, Message, RequestId, Timer};
use super::panels::clock_reading;
use super::server::Server;
use super::server::reads::Stage;
use super::settings::Mistake;
use super::versions::Versions;
use crate::components::register::Verb;
use faultline_protocol::prelude::*;

/// An event at a server that is up before and after it.
struct Scene<'a> {
    context: &'a EventContext<'a>,
    me: &'a Text,
    before: &'a Server,
    after: &'a Server,
}

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let (before, _) = context.ran::<Server>()?;
    let (after, _) = context.runs::<Server>()?;
    let me = &context.display_name(context.step().node);
    let scene = Scene { context, me, before, after };
    let event = match context.step().kind {
        StepKind::Deliver(index) => scene.delivered(context.trace.message(index).name.from, context.delivered()?),
        StepKind::Fire(_) => scene.fired(context.fired()?),
        StepKind::Inject(_) if after.settings().is_sandbox && context.sends("fetch") => Some(say!(
            "{me} starts an anti-entropy repair and asks every replica for its version",
            "{me:#}发起反熵修复，向所有副本查询各自的版本"
        )),
        StepKind::Durable(_) => Some(scene.persisted(context.durable()?)),
        _ => None,
    };
    sentences([event, scene.response(), scene.repairs()])
}

/// Joins the sentences that are present.
fn sentences(all: impl IntoIterator<Item = Option<Text>>) -> Option<Text> {
    all.into_iter().flatten().reduce(|one, next| say!("{one}. {next}", "{}。{}", one.zh, next.zh))
}

impl Scene<'_> {
    fn has_mistake(&self, mistake: Mistake) -> bool {
        self.after.settings().mistake == mistake
    }

    fn receivers(&self, kind: &str) -> Option<Text> {
        let sent = self.context.sent::<Message>().filter(|(_, message)| message.kind() == kind);
        let nodes: Vec<NodeId> = sent.map(|(to, _)| to).collect();
        (!nodes.is_empty()).then(|| self.context.names(&nodes))
    }

    fn delivered(&self, sender: NodeId, message: &Message) -> Option<Text> {
        let me = self.me;
        let from = &self.context.display_name(sender);
        Some(match message {
            Message::Client(ClientMessage::Request { verb, .. }) => self.coordinates(*verb),
            Message::Hint { versions } if self.has_mistake(Mistake::RestampedHint) && versions.stamp().is_some() => {
                let merges = self.merges(from, versions);
                say!("{me} gives the hint a new timestamp. {merges}", "{me:#}给 hint 换上新的时间戳。{merges:#}")
            }
            Message::Store { versions, .. } | Message::Repair { versions, .. } | Message::Hint { versions } => {
                self.merges(from, versions)
            }
            Message::StandIn { replica, .. } => {
                let replica = self.context.display_name(*replica);
                say!(
                    "{me} acts as the fallback for {replica} and stores the write as a hint",
                    "{me:#}代替{replica:#}接收写入，存为 hint"
                )
            }
            Message::Ack { request_id } => self.acknowledged(from, *request_id),
            Message::Fetch { .. } => {
                let (_, Message::Copy { versions, .. }) = self.context.sent().next()? else { return None };
                let contents = versions.told();
                say!("{me} returns {contents} to {from}", "{me:#}向{from:#}返回{contents:#}")
            }
            Message::Copy { request_id, versions } => match self.before.read(*request_id).map(|read| &read.stage) {
                Some(Stage::Comparing) if self.misses_difference(*request_id, versions) => {
                    let contents = versions.told();
                    say!(
                        "{from} has {contents} with the same timestamp, so {me} doesn't detect the mismatch",
                        "{from:#}上的数据是{contents:#}，值不同但时间戳相同，{me:#}误以为副本一致"
                    )
                }
                Some(Stage::Collecting(_) | Stage::Comparing) => {
                    let contents = versions.told();
                    say!("{me} reads {contents} from {from}", "{me:#}从{from:#}读到{contents:#}")
                }
                _ => {
                    say!("The response from {from} arrives too late and is ignored", "{from:#}的响应来得太晚，被忽略")
                }
            },
            Message::Taken { .. } if self.context.writes("hint-removed") => {
                say!("{from} acknowledges the hint, and {me} deletes it", "{from:#}已确认 hint，{me:#}将其删除")
            }
            Message::Up if self.context.sends("hint") => {
                say!("{me} learns that {from} is back and replays its hint", "{me:#}得知{from:#}已恢复，补发 hint")
            }
            Message::Up => say!("{me} learns that {from} is back", "{me:#}得知{from:#}已恢复"),
            Message::Client(_) | Message::Taken { .. } => return None,
        })
    }

    /// Whether comparing only timestamps misses a difference from an earlier response.
    fn misses_difference(&self, request_id: RequestId, versions: &Versions) -> bool {
        let mut earlier = self.before.read(request_id).into_iter().flat_map(|read| &read.copies);
        self.has_mistake(Mistake::TimestampDigest)
            && versions.stamp().is_some()
            && earlier.any(|(_, other)| other != versions && other.stamp() == versions.stamp())
    }

    fn coordinates(&self, verb: Verb) -> Text {
        let me = self.me;
        let settings = self.after.settings();
        let Some(request_id) = self.after.opened_since(self.before) else {
            return say!("{me} ignores a duplicate or stale request", "{me:#}忽略重复或过期的请求");
        };
        let Some(write) = self.after.write(request_id).filter(|_| verb != Verb::Read) else {
            let r = settings.r;
            if self.context.sends("value") {
                return say!(
                    "{me} queries all replicas, but with R = {r} its local read is sufficient",
                    "{me:#}向所有副本发起查询；由于 R = {r}，读到本地副本即可返回"
                );
            }
            return say!(
                "{me} queries all replicas and waits for a read quorum (R = {r})",
                "{me:#}查询所有副本，等待 R = {r} 个响应"
            );
        };
        let needed = write.needed;
        let to = self.context.names(write.missing.iter().map(|(replica, _)| replica));
        let made = match (write.versions.stamp().map(clock_reading), verb) {
            (Some(stamp), Verb::Write(value)) => {
                say!("{me} assigns {value} the timestamp {stamp}", "{me:#}给 {value} 打上时间戳 {stamp}")
            }
            (Some(_), _) if self.has_mistake(Mistake::NoTombstone) => {
                say!("{me} creates a tombstone that no replica will keep", "{me:#}生成墓碑，但各副本都不会保留")
            }
            (Some(stamp), _) => {
                say!("{me} creates a tombstone with timestamp {stamp}", "{me:#}生成墓碑，时间戳 {stamp}")
            }
            (None, _) => {
                let vector = write.versions.context().written(|server| self.context.name(server));
                say!("{me} creates a version with version vector {vector}", "{me:#}生成新版本，版本向量为 {vector}")
            }
        };
        say!(
            "{made}. The write is sent to {to}, and {needed} must acknowledge it",
            "{made:#}，写请求发往{to:#}，需要 {needed} 个确认"
        )
    }

    fn merges(&self, from: &Text, sent: &Versions) -> Text {
        let me = self.me;
        let had = &self.before.state().versions;
        let has = &self.after.state().versions;
        let new = sent.told();
        let old = had.told();
        let now = has.told();
        if has == had && had.values() == sent.values() {
            say!(
                "{me} receives {new} from {from}, but already has that version",
                "{me:#}从{from:#}收到{new:#}，但本地已有该版本"
            )
        } else if has == had && had.stamp() > sent.stamp() && !self.has_mistake(Mistake::RestampedHint) {
            say!(
                "{me} receives {new} from {from} but keeps {old}, whose timestamp is later",
                "{me:#}从{from:#}收到{new:#}，但本地版本的时间戳更大，仍保留{old:#}"
            )
        } else if has == had {
            say!("{me} receives {new} from {from} but keeps {old}", "{me:#}从{from:#}收到{new:#}，仍保留{old:#}")
        } else if has.values().len() > 1 {
            say!("{me} keeps the concurrent versions as siblings: {now}", "{me:#}同时保留并发版本：{now:#}")
        } else if *had == Versions::Nothing {
            say!("{me} receives {new} from {from} and stores it", "{me:#}从{from:#}收到{new:#}，写入本地")
        } else {
            say!("{me} receives {new} from {from} and overwrites {old}", "{me:#}从{from:#}收到{new:#}，覆盖{old:#}")
        }
    }

    fn acknowledged(&self, from: &Text, request_id: RequestId) -> Text {
        match self.before.write(request_id).zip(self.after.write(request_id)) {
            Some((_, write)) if write.confirmed <= write.needed => {
                let confirmed = write.confirmed;
                let needed = write.needed;
                say!(
                    "{from} acknowledges the write: {confirmed} of {needed} required ACKs",
                    "收到{from:#}的确认（{confirmed}/{needed}）"
                )
            }
            _ => say!("{from} acknowledges that the write is on disk", "{from:#}确认已经落盘"),
        }
    }

    fn fired(&self, timer: &Timer) -> Option<Text> {
        let me = self.me;
        match timer {
            Timer::Silence { request_id } => Some(self.times_out(*request_id)),
            Timer::HandOff { replica, .. } => {
                let replica = self.context.display_name(*replica);
                let replayed = self
                    .context
                    .sends("hint")
                    .then(|| say!("{me} replays its hint to {replica}", "{me:#}向{replica:#}补发 hint"));
                let dropped = || {
                    say!(
                        "The hint for {replica} has expired, so {me} drops it",
                        "给{replica:#}的 hint 已过期，{me:#}把它丢弃"
                    )
                };
                replayed.or_else(|| self.context.writes("hint-removed").then(dropped))
            }
            Timer::Purge => self.context.writes("purged").then(|| {
                say!(
                    "{me} purges the tombstone, its only record of the delete",
                    "{me:#}清除墓碑，这次删除不再留有任何记录"
                )
            }),
            Timer::AntiEntropy => Some(say!(
                "{me} starts an anti-entropy repair and reads all replicas",
                "{me:#}开始反熵修复，读取所有副本"
            )),
            Timer::Transit { .. } => None,
        }
    }

    fn times_out(&self, request_id: RequestId) -> Text {
        let me = self.me;
        let Some(write) = self.before.write(request_id) else {
            return match self.after.read(request_id) {
                Some(_) => {
                    say!(
                        "{me} has too few responses and tries fallback nodes",
                        "{me:#}收到的响应不足，转而读取备用节点"
                    )
                }
                None => say!("{me} stops waiting for the other replicas", "{me:#}不再等待其余副本"),
            };
        };
        let unresponsive = self.context.names(write.missing.iter().map(|(replica, _)| replica));
        let then = match (self.after.write(request_id), self.context.writes("hinted")) {
            (Some(_), true) => Text::new("tries fallback nodes, including itself", "转而写入备用节点（含自身）"),
            (Some(_), false) => Text::new("tries fallback nodes", "转而写入备用节点"),
            (None, true) => Text::new("stores the write as a hint", "把这次写入存成 hint"),
            (None, false) => Text::new("stores no hint", "不存 hint"),
        };
        say!("No ACK arrives from {unresponsive}; {me} {then}", "{unresponsive:#}没有确认，{me:#}{then:#}")
    }

    fn persisted(&self, Record { change, disk }: &Record) -> Text {
        let me = self.me;
        let contents = disk.versions.told();
        match change {
            DiskChange::Stored => say!("{me} persists {contents}", "{me:#}落盘完成，本地数据为{contents:#}"),
            DiskChange::Hinted => say!("{me} persists the hint", "hint 已在{me:#}落盘"),
            DiskChange::HintRemoved => say!("{me} deletes the hint from disk", "hint 已从{me:#}的磁盘上删除"),
            DiskChange::Purged => say!("{me} purges the tombstone from disk", "墓碑已从{me:#}的磁盘上清除"),
            DiskChange::Emptied => say!("{me} continues with an empty disk", "{me:#}换上空磁盘继续运行"),
        }
    }

    /// Narrates the response to a client in this event.
    fn response(&self) -> Option<Text> {
        let me = self.me;
        self.context.sent::<Message>().find_map(|(client, message)| {
            let client = self.context.display_name(client);
            match message {
                Message::Client(ClientMessage::Done { .. }) => {
                    Some(say!("Quorum is reached, so {me} acknowledges the write", "已达到 Quorum，{me:#}返回写入成功"))
                }
                Message::Client(ClientMessage::Value { values, .. }) if self.hides_siblings(values) => Some(say!(
                    "{me} returns only the first sibling to {client}",
                    "{me:#}只向{client:#}返回第一个并发版本"
                )),
                Message::Client(ClientMessage::Value { .. }) => {
                    Some(say!("{me} responds to {client}", "{me:#}随即响应{client:#}"))
                }
                Message::Client(_) => Some(say!(
                    "Quorum is not reached, so {client} gets an error",
                    "未达到 Quorum，向{client:#}返回错误"
                )),
                _ => None,
            }
        })
    }

    /// Whether a response has only the first of the server's siblings.
    fn hides_siblings(&self, returned: &[u32]) -> bool {
        let own = self.after.state().versions.values();
        self.has_mistake(Mistake::FirstSibling) && own.len() > 1 && own[..1] == *returned
    }

    /// The repairs that a read or anti-entropy starts in this event.
    fn repairs(&self) -> Option<Text> {
        let me = self.me;
        let is_reading = matches!(self.context.delivered(), Some(Message::Copy { .. }));
        let others = self
            .receivers("repair")
            .map(|to| say!("{me} sends the merged version to {to}", "{me:#}把合并结果写回{to:#}"));
        let own = (is_reading && self.context.writes("stored"))
            .then(|| say!("{me} repairs its local data", "{me:#}修复本地数据"));
        sentences([own, others])
    }
}
