//! What a reader has to know about Redis or a queue, because the program does not say it.

use super::{Note, Rank, Step};
use crate::outline::order::Item;
use crate::outline::program::execution::state_before;
use faultline_explanation::components::{argument, has_key};
use faultline_explanation::{Component, Recorded};
use faultline_program::ProgramNode;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind};
use faultline_text::{Text, say};

impl Step<'_> {
    pub(super) fn of_component(self, item: Item) -> Option<Note> {
        match item {
            Item::Local(event) => Some((Rank::Cause, self.failover(event)?)),
            Item::Send(message) => Some((Rank::Context, self.redelivered(message)?)),
            Item::End(message, end) if self.source.kind(end) == StepKind::Deliver(message) => {
                let cause = [Self::at_old_primary, Self::expired, Self::foreign_delete]
                    .iter()
                    .find_map(|it| it(self, message, end));
                cause
                    .map(|words| (Rank::Cause, words))
                    .or_else(|| Some((Rank::Context, self.ignored_replication(message, end)?)))
            }
            _ => None,
        }
    }

    /// The Redis that an event promotes.
    fn promoted(self, event: EventIndex) -> Option<NodeId> {
        let source = self.source;
        let StepKind::Strike(index) = source.kind(event) else { return None };
        let Fault::Intervention { node, key: "failover", .. } = source.run.scenario.faults.get(usize::from(index))?
        else {
            return None;
        };
        Some(*node).filter(|node| source.is(*node, Component::Redis) && source.assigns(event))
    }

    fn failover(self, event: EventIndex) -> Option<Text> {
        let name = self.source.name(self.promoted(event)?);
        Some(say!(
            "{name} becomes the primary. Replication is asynchronous, so any write that it has not received yet is lost.",
            "{name:#}成为主库。复制是异步的，它此时还没收到的写入都会丢失。"
        ))
    }

    /// A write to a Redis whose replica has been promoted.
    fn at_old_primary(self, request: MessageIndex, end: EventIndex) -> Option<Text> {
        let source = self.source;
        let primary = (0..end).rev().find_map(|event| self.promoted(event))?;
        let sending = source.synced(end).unwrap_or(end);
        let is_replicated = source.sent_in(sending..sending + 1).any(|it| source.message(it).name.to == primary);
        source.access(request).filter(|_| is_replicated && source.applies(request, end))?;

        let [client, old] = self.ends(request);
        Some(say!(
            "Neither {client} nor {old} knows of the failover yet, so this write succeeds.",
            "{client:#}和{old:#}都还不知道已经发生故障转移，所以写入成功。"
        ))
    }

    /// A `SET NX` that finds its key expired before a timer has removed it, as after a clock jump.
    fn expired(self, request: MessageIndex, end: EventIndex) -> Option<Text> {
        let source = self.source;
        let place = source.access(request).filter(|_| self.is_claim(request))?.place;
        let before = state_before(source.run, NodeId(place.node), end)?;

        let key = source.words()?.path(&place);
        let [_, redis] = self.ends(request);
        has_key(ProgramNode::of(&*before)?, place.keys.first()?).then(|| {
            say!(
                "By {redis}'s clock, “{key}” has already expired, so NX succeeds.",
                "按{redis:#}的时钟，{key} 已经过期，所以 NX 成功。"
            )
        })
    }

    /// A `DEL` of a key that its sender has once taken with `NX`, and another node since.
    fn foreign_delete(self, request: MessageIndex, end: EventIndex) -> Option<Text> {
        let source = self.source;
        let place = (source.method(request) == "delete" && source.assigns(end)).then(|| source.access(request))??.place;
        let is_of_key = |it: &MessageIndex| source.access(*it).is_some_and(|access| access.place == place);
        let mut claims = source
            .sent_in(0..end)
            .filter(|it| self.is_claim(*it) && source.ends(*it).any(|own| own < end))
            .filter(is_of_key);

        let [owner, _] = self.ends(claims.next_back()?);
        let [name, _] = self.ends(request);
        (owner != name && claims.any(|claim| self.ends(claim)[0] == name)).then(|| {
            say!(
                "The key now belongs to {owner}, but {name} deletes it.",
                "这个 key 此时已属于{owner:#}，{name:#}却删除了它。"
            )
        })
    }

    /// Whether it is a `SET NX` that succeeds.
    pub(super) fn is_claim(self, request: MessageIndex) -> bool {
        let source = self.source;
        let nx = source.system().and_then(|system| argument(system, source.message(request), "nx"));

        // Replacing an expired key with the same value changes no field that a picture shows.
        let is_granted =
            || source.response_to(request).is_some_and(|response| source.label(response).long.en == "True");
        nx == Some(Recorded::Bool(true))
            && (source.ends(request).any(|end| source.applies(request, end)) || is_granted())
    }

    fn ignored_replication(self, message: MessageIndex, end: EventIndex) -> Option<Text> {
        let source = self.source;
        let name = Some(source.message(message).name).filter(|name| name.kind == "replicate")?;
        let receiver = source.name(name.to);
        let is_primary = (0..end).rev().find_map(|event| self.promoted(event)) == Some(name.to) && !source.assigns(end);
        is_primary.then(|| {
            say!("{receiver} is already promoted, and ignores this.", "{receiver:#}已成为主库，会忽略这次复制。")
        })
    }

    /// A queue's next attempt at a message that was not acknowledged in time, or its move to a dead-letter queue.
    fn redelivered(self, message: MessageIndex) -> Option<Text> {
        let source = self.source;
        let name = Some(source.message(message).name).filter(|name| source.is(name.from, Component::Queue))?;
        let first =
            source.timed_out(source.trigger_at_node(source.sent(message))).filter(|_| !source.is_lost(message))?;

        let queue = source.name(name.from);
        if source.is(name.to, Component::Queue) {
            return Some(say!(
                "{queue} gives up, and moves the message to its dead-letter queue.",
                "{queue:#}不再重试，把消息转入死信队列。"
            ));
        }

        let step = self.step_of(first).filter(|_| source.full_label(first) == source.full_label(message))?;
        Some(say!(
            "This is a redelivery: {queue} got no ack for step {step} in time.",
            "这是重新投递：{queue:#}没有及时收到第 {step} 步的 ack。"
        ))
    }
}
