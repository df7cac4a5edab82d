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
                match self.expired(message, end).or_else(|| self.missed(message, end)) {
                    Some(words) => Some((Rank::Cause, words)),
                    None => Some((Rank::Context, self.ignored_replication(message, end)?)),
                }
            }
            _ => None,
        }
    }

    /// The Redis that an event promotes.
    fn promoted(self, event: EventIndex) -> Option<NodeId> {
        let source = self.source;
        let StepKind::Inject(index) = source.kind(event) else { return None };
        let Fault::CustomFault { node, key: "failover", .. } = source.run.scenario.faults.get(usize::from(index))?
        else {
            return None;
        };
        (source.is(*node, Component::Redis) && source.assigns(event)).then_some(*node)
    }

    fn failover(self, event: EventIndex) -> Option<Text> {
        let name = self.source.name(self.promoted(event)?);
        Some(say!(
            "{name} becomes the primary. Replication is asynchronous, so any write that it has not received yet is lost.",
            "{name:#}成为主库。复制是异步的，它此时还没收到的写入都会丢失。"
        ))
    }

    /// A `SET NX` that finds its key expired before a timer has removed it, as after a clock jump.
    fn expired(self, request: MessageIndex, end: EventIndex) -> Option<Text> {
        let source = self.source;
        let place = source.access(request)?.place;
        if !self.is_claim(request) {
            return None;
        }

        let before = state_before(source.run, NodeId(place.node), end)?;
        if !has_key(ProgramNode::of(&*before)?, place.keys.first()?) {
            return None;
        }

        let key = source.words()?.path(&place);
        let [_, redis] = self.ends(request);
        Some(say!(
            "By {redis}'s clock, “{key}” has already expired, so NX succeeds.",
            "按{redis:#}的时钟，{key} 已经过期，所以 NX 成功。"
        ))
    }

    /// Whether it is a `SET NX` that succeeds.
    pub(super) fn is_claim(self, request: MessageIndex) -> bool {
        let source = self.source;
        let nx = source.system().and_then(|system| argument(system, source.message(request), "nx"));
        if nx != Some(Recorded::Bool(true)) {
            return false;
        }
        if source.ends(request).any(|end| source.applies(request, end)) {
            return true;
        }

        // Replacing an expired key with the same value changes no field that a picture shows.
        source.response_to(request).is_some_and(|response| source.result(response) == Some(Recorded::Bool(true)))
    }

    fn ignored_replication(self, message: MessageIndex, end: EventIndex) -> Option<Text> {
        let source = self.source;
        let name = source.message(message).name;
        if name.kind != "replicate" {
            return None;
        }

        let primary = (0..end).rev().find_map(|event| self.promoted(event))?;
        if primary != name.to || source.assigns(end) {
            return None;
        }

        let receiver = source.name(name.to);
        Some(say!("{receiver} is already promoted, and ignores this.", "{receiver:#}已成为主库，会忽略这次复制。"))
    }

    /// A queue's next attempt at a message that was not acknowledged in time, or its move to a dead-letter queue.
    fn redelivered(self, message: MessageIndex) -> Option<Text> {
        let source = self.source;
        let name = source.message(message).name;
        if !source.is(name.from, Component::Queue) || source.is_lost(message) {
            return None;
        }
        let first = source.timed_out(source.trigger_at_node(source.sent(message)))?;

        let queue = source.name(name.from);
        if source.is(name.to, Component::Queue) {
            return Some(say!(
                "{queue} gives up, and moves the message to its dead-letter queue.",
                "{queue:#}不再重试，把消息转入死信队列。"
            ));
        }

        let step = self.step_of(first)?;
        if source.full_label(first) != source.full_label(message) {
            return None;
        }
        Some(say!(
            "This is a redelivery: {queue} got no ack for step {step} in time.",
            "这是重新投递：{queue:#}没有及时收到第 {step} 步的 ack。"
        ))
    }
}
