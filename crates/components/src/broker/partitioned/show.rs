//! The broker's state card, and the labels of its messages. "P0" is partition 0.

use super::Partition;
use super::group::Refusal;
use super::log::Log;
use super::message::Message;
use super::server::Owners;
use crate::broker::Body;
use faultline_protocol::prelude::*;

/// Above this many non-empty partitions, the card shows only their count.
const NAMED_MAX: usize = 2;

/// The card of a broker; `owners` is none while it is down.
pub fn card<B>(context: &EventContext, world: &World, node: NodeId, log: &Log<B>, owners: Option<Owners>) -> Card {
    let used: Vec<Partition> = log.used().map(|(partition, _)| partition).collect();
    let is_named = (1..=NAMED_MAX).contains(&used.len());
    let clock = world.clock(node);
    let now = world.now();
    let owner = used.first().zip(owners).and_then(|(partition, owners)| owners.of(*partition, clock.wall(now)));
    let is_shared =
        |other: &Partition| owners.and_then(|it| it.of(*other, clock.wall(now))).map(|it| it.0) == owner.map(|it| it.0);
    let owner = owner.filter(|_| is_named && used.iter().all(is_shared));
    let partitions = if is_named { names("P", &used) } else { used.len().to_string() };
    let consumer = owner.map(|(owner, _)| context.display_name(owner));
    let card = Card::new(Icon::Queue)
        .field(Text::new("lag", "积压"), literal(log.lag()))
        .optional(Text::new("consumer", "消费者"), consumer.clone());
    let unowned = Band::new(
        BandKind::Waiting,
        say!("{partitions}: no consumer", "{partitions}：没有消费者"),
        Text::new("no owner", "无消费者"),
    );
    let (Some((_, until)), Some(consumer)) = (owner, consumer) else {
        return card.band((used.len() == 1 && owners.is_some()).then_some(unowned));
    };
    let label = match until {
        Some(_) => say!("{partitions} locked by {consumer}", "{partitions} 被{} 锁定", consumer.zh),
        None => say!("{partitions} read by {consumer}", "{partitions} 由{} 消费", consumer.zh),
    };
    // A lock is still valid at its last microsecond.
    let ends = until.map(|until| clock.monotonic(now).after(until.since(clock.wall(now)) + Span::micros(1)));
    let expiry = ends.map(|ends| Expiry {
        at: clock.instant_of(ends),
        label: Some(Text::new("lock expires", "锁过期")),
        then: Some(unowned),
    });
    card.band(Some(Band::new(BandKind::Held, label, consumer))).expiry(expiry)
}

fn names(prefix: &str, partitions: &[Partition]) -> String {
    match partitions {
        [first, _, .., last] if (last.abs_diff(*first) as usize) < partitions.len() => {
            format!("{prefix}{first}–{prefix}{last}")
        }
        _ => partitions.iter().map(|partition| format!("{prefix}{partition}")).collect::<Vec<_>>().join(", "),
    }
}

impl<B: Body + Named> Message<B> {
    /// The arrow's label, given those of the bodies.
    pub fn label(&self, body_label: &dyn Fn(&B) -> MessageLabel) -> MessageLabel {
        let word = |en, zh| MessageLabel::of(Text::new(en, zh));
        let with_noun = |verb: Text, noun: Text, partitions: &[Partition]| {
            let numbers = names("", partitions);
            let long = match partitions {
                [] => say!("{verb} no {noun}s", "未{verb:#}{noun:#}"),
                [_] => say!("{verb} {noun} {numbers}", "{verb:#}{noun:#} {numbers}"),
                _ => say!("{verb} {noun}s {numbers}", "{verb:#}{noun:#} {numbers}"),
            };
            MessageLabel::new(long, verb)
        };
        let of = |en: &'static str, zh: &'static str, queues: &[Partition]| {
            with_noun(Text::new(en, zh), Text::new("queue", "队列"), queues)
        };
        match self {
            Message::Produce { body, partition, batch } => {
                let MessageLabel { long, short, .. } = body_label(body);
                let long = match batch.map(|batch| batch.first) {
                    Some(first) => {
                        say!("{long}, partition {partition}, seq {first}", "{long:#}，分区 {partition}，序号 {first}")
                    }
                    None => say!("{long}, partition {partition}", "{long:#}，分区 {partition}"),
                };
                MessageLabel::new(long, short)
            }
            Message::Deliver { body, .. } => body_label(body),
            Message::Stored { .. } => word("ack", "已保存"),
            Message::OutOfSequence { .. } => {
                MessageLabel::new(Text::new("rejected: gap", "拒绝：序号不连续"), Text::new("rejected", "拒绝"))
            }
            Message::Metadata { partitions } => MessageLabel::new(
                say!("now {partitions} partitions", "现有 {partitions} 个分区"),
                Text::new("metadata", "元数据"),
            ),
            Message::Join => MessageLabel::of(Text::same("JoinGroup")),
            Message::Assigned { partitions, .. } => {
                let partitions: Vec<Partition> = partitions.clone().collect();
                with_noun(Text::new("assigned", "分配"), Text::new("partition", "分区"), &partitions)
            }
            Message::Heartbeat { .. } => MessageLabel::routine(Text::new("heartbeat", "心跳")),
            Message::Refused(Refusal::UnknownMember) => word("unknown member", "已不在组内"),
            Message::Refused(Refusal::IllegalGeneration) => word("stale generation", "generation 过期"),
            Message::Refused(Refusal::Rebalancing) => word("rebalancing", "重平衡中"),
            Message::Commit { offset, .. } => MessageLabel::new(
                say!("commit offset {offset}", "提交位移 {offset}"),
                say!("offset {offset}", "位移 {offset}"),
            ),
            Message::Lock { acquire, .. } if acquire.is_empty() => MessageLabel::routine(Text::new("renew", "续期")),
            Message::Lock { acquire, .. } => of("lock", "加锁", acquire),
            Message::Locked { acquired, .. } if acquired.is_empty() => {
                MessageLabel::routine(Text::new("no locks acquired", "未获得新锁"))
            }
            Message::Locked { acquired, .. } => of("locked", "已锁定", acquired),
            Message::Unlock { queues } => of("unlock", "解锁", queues),
        }
    }
}
