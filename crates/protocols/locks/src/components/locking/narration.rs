//! Narration shared by all locks: the clients, the token counter and the storage.

use super::client::Client;
use super::message::{Message, Timer as TimerOf};
use super::recipe::Recipe;
use super::stage::{Stage, Timer};
use super::{Hold, counter, resource};
use faultline_protocol::prelude::*;
use faultline_sim::node::Node;
use faultline_sim::trace::{LocalIndex, MessageIndex};
use std::marker::PhantomData;
use std::sync::Arc;

/// One event of a run whose clients follow this recipe.
pub struct Event<'a, R> {
    /// The event context.
    pub context: &'a EventContext<'a>,
    pub node: NodeId,
    /// The node's ID, as links write it. Sentences use [`Event::name`].
    pub here: &'static str,
    recipe: PhantomData<fn() -> R>,
}

impl<'a, R: Recipe> Event<'a, R> {
    pub fn of(context: &'a EventContext<'a>) -> Self {
        let node = context.step().node;
        Event { context, node, here: context.name(node), recipe: PhantomData }
    }

    /// The display name of the node at which the event happened.
    pub fn name(&self) -> Text {
        self.context.display_name(self.node)
    }

    /// The display name of the node that runs a role. Empty if there is none.
    fn name_of_role<T: Role>(&self) -> Text {
        let view = self.context.view();
        view.all::<T>().next().map_or(Text::NONE, |(node, _)| self.context.display_name(node))
    }

    /// The display name of a hold's client.
    pub(crate) fn client_name(&self, hold: Hold) -> Text {
        self.context.display_name(hold.client)
    }

    fn client(nodes: &'a [Arc<dyn Node>], node: NodeId) -> Option<&'a Client<R>> {
        look::<Client<R>>(&**nodes.get(node.index())?)?.0
    }

    /// The client before the event, if this node is a running client.
    pub fn before(&self) -> Option<&'a Client<R>> {
        Self::client(self.context.before, self.node)
    }

    pub fn after(&self) -> Option<&'a Client<R>> {
        self.client_after(self.node)
    }

    pub(crate) fn client_after(&self, node: NodeId) -> Option<&'a Client<R>> {
        Self::client(self.context.after, node)
    }

    /// Whether the hold's client believed, before the event, that it held the lock.
    pub fn believes(&self, hold: Hold) -> bool {
        let client = Self::client(self.context.before, hold.client);
        client.is_some_and(|client| client.hold() == hold && matches!(client.stage(), Stage::Holding(_)))
    }

    fn service(&self, message: MessageIndex) -> Option<&'a R::Service> {
        match self.context.trace.message(message).payload.get()? {
            Message::<R>::Service(message) => Some(message),
            _ => None,
        }
    }

    /// The lock service message delivered in this event, and its sender.
    pub fn told(&self) -> Option<(NodeId, &'a R::Service)> {
        let StepKind::Deliver(message) = self.context.step().kind else { return None };
        Some((self.context.trace.message(message).name.from, self.service(message)?))
    }

    /// The lock service messages sent in this event.
    pub fn says(&self) -> impl Iterator<Item = &'a R::Service> {
        self.context.effects().iter().filter_map(|effect| match effect.kind {
            StepKind::Send(message) => self.service(message),
            _ => None,
        })
    }

    /// The client timer that fired.
    pub fn timer(&self) -> Option<TimerOf<R>> {
        let StepKind::Fire(timer) = self.context.step().kind else { return None };
        self.context.trace.local(timer).payload.get().cloned()
    }

    /// Narrates an event that is the same for every lock.
    pub fn common(&self) -> Option<Text> {
        match self.context.step().kind {
            StepKind::Deliver(message) => match self.context.trace.message(message).payload.get()? {
                Message::<R>::Service(_) => None,
                Message::Counter(message) => self.counter(message),
                Message::Resource(message) => self.resource(message),
            },
            StepKind::Fire(_) => match self.timer()? {
                TimerOf::Common(timer) => self.common_timer(timer),
                TimerOf::Own(_) => None,
            },
            StepKind::Durable(record) => self.durable(record),
            _ => None,
        }
    }

    // -- At a client -------------------------------------------------------------------------------------------------

    fn is_sandbox(&self) -> bool {
        self.before().is_some_and(|client| client.recipe().is_sandbox())
    }

    /// Narrates an injected event, if it is one of the user's operations.
    pub(crate) fn operation(&self) -> Option<Text> {
        match (self.before()?.stage(), self.after()?.stage()) {
            (Stage::Thinking, Stage::Asking) => self.common_timer(Timer::Want(0)),
            (Stage::Holding(_), Stage::Releasing) => Some(self.finished()),
            _ => None,
        }
    }

    fn finished(&self) -> Text {
        let node = self.name();
        say!("{node} finishes its work and releases the lock", "{node:#}执行完业务，释放锁")
    }

    /// Narrates a change of the client's state caused by a response.
    pub(crate) fn progressed(&self) -> Option<Text> {
        let counter = self.name_of_role::<counter::Counter<R>>();
        let node = self.name();
        Some(match (self.before()?.stage(), self.after()?.stage()) {
            (Stage::Asking, Stage::Holding(_)) => say!(
                "{node} now holds the lock, but will not be notified if it loses it",
                "{node:#}拿到锁；之后即使锁丢失，它也不会收到通知"
            ),
            (Stage::Asking, Stage::Drawing(_)) => say!(
                "{node} acquires the lock and requests a fencing token from {counter}",
                "{node:#}加锁成功，再向{counter:#}申请 fencing token"
            ),
            (Stage::LookingAgain(token), Stage::Holding(_)) => say!(
                "{node} still holds the lock, so token {token} is valid, and the client starts its work",
                "{node:#}仍持锁，token {token} 有效，开始执行业务"
            ),
            (Stage::LookingAgain(token), Stage::Waiting) => say!(
                "{node} has lost the lock and discards token {token}, which may be higher than the next holder's",
                "{node:#}已失去锁，丢弃 token {token}，因为它可能大于下一个持有者的 token"
            ),
            (Stage::Asking, Stage::Asking) if self.context.sends("get") => say!(
                "{node} fails to acquire the lock, but an earlier request timed out, so it checks whether it is already the owner",
                "{node:#}加锁失败，但之前有请求超时，于是检查自己是否已持锁"
            ),
            (Stage::Asking, Stage::Waiting) => {
                say!("{node} fails to get the lock and will retry", "{node:#}加锁失败，稍后重试")
            }
            _ => return None,
        })
    }

    /// Narrates a release that found no lock.
    pub(crate) fn nothing_released(&self, repeated: bool) -> Text {
        let node = self.name();
        if repeated {
            say!(
                "{node} finds no lock to release; its earlier release attempt may have succeeded",
                "{node:#}发现没有锁可释放，可能上一次已释放成功"
            )
        } else {
            say!("{node} learns only now that it had already lost the lock", "{node:#}此时才发现锁早已丢失")
        }
    }

    /// Narrates a request timeout.
    pub fn unanswered(&self) -> Text {
        let node = self.name();
        say!(
            "{node} times out and cannot tell whether its request was executed",
            "{node:#}请求超时，无法确定请求是否已执行"
        )
    }

    fn common_timer(&self, timer: Timer) -> Option<Text> {
        let storage = self.name_of_role::<resource::Resource<R>>();
        let node = self.name();
        Some(match timer {
            Timer::Want(_) => say!("{node} requests the lock", "{node:#}请求加锁"),
            Timer::Retry(_) => say!("{node} retries the lock", "{node:#}重试加锁"),
            Timer::Redraw(_) => {
                say!("{node} times out waiting for a token and requests another", "{node:#}取 token 超时，重新申请")
            }
            Timer::Work(_) | Timer::Resend(_) => match (self.after()?.stage(), timer) {
                (Stage::Holding(_), _) if self.is_sandbox() => {
                    say!(
                        "{node} believes it holds the lock and writes to {storage}",
                        "{node:#}认为自己持有锁，写入{storage:#}"
                    )
                }
                (Stage::Releasing, _) if self.is_sandbox() => self.finished(),
                (Stage::Holding(_), Timer::Work(_)) => {
                    say!(
                        "{node} finishes its work and writes the result to {storage}",
                        "{node:#}执行完业务，把结果写入{storage:#}"
                    )
                }
                (Stage::Holding(_), _) => {
                    say!(
                        "{node} gets no response from {storage} and retries the write",
                        "{storage:#}没有响应，{node:#}重试写入"
                    )
                }
                (Stage::Releasing, _) => {
                    say!("{node} runs out of write retries and releases the lock", "{node:#}写入重试次数用尽，释放锁")
                }
                _ => say!(
                    "{node} finds its lease expired, skips the write and will reacquire the lock",
                    "{node:#}发现租期已过，放弃写入，稍后重新加锁"
                ),
            },
            Timer::LeaseEnd(_) => say!(
                "{node}'s lease has expired according to its local clock, so it stops work",
                "按{node:#}自己的时钟，租期已过，于是停止执行业务"
            ),
        })
    }

    /// Whether a lock holder crashed in this event.
    pub(crate) fn holder_dies(&self) -> bool {
        let held = self.before().is_some_and(|before| matches!(before.stage(), Stage::Holding(_)));
        held && self.after().is_none()
    }

    // -- At the counter and the storage ------------------------------------------------------------------------------

    fn counter(&self, message: &counter::Message) -> Option<Text> {
        let node = self.name();
        Some(match message {
            counter::Message::Draw { hold } => {
                let client = self.client_name(*hold);
                say!(
                    "{node} issues the next token to {client} without checking who holds the lock",
                    "{node:#}把下一个 token 发给{client:#}，不校验对方是否持锁"
                )
            }
            counter::Message::Token { token, .. } => match self.after()?.stage() {
                Stage::LookingAgain(_) => say!(
                    "{node} gets token {token}, then rechecks that it still holds the lock in case of a pause",
                    "{node:#}取到 token {token}，再复查锁的归属，以防中途发生过停顿"
                ),
                Stage::Holding(_) => say!(
                    "{node} gets token {token} and starts work without rechecking the lock",
                    "{node:#}获取 token {token} 后，未再次校验锁就开始执行业务"
                ),
                _ => say!("{node} no longer needs this token", "{node:#}已不需要这个 token"),
            },
        })
    }

    fn resource(&self, message: &resource::Message) -> Option<Text> {
        let node = self.name();
        let holds = || matches!(self.before().map(Client::stage), Some(Stage::Holding(_)));
        Some(match message {
            resource::Message::Write { hold, token } => {
                let writer = self.client_name(*hold);
                match token {
                    Some(token) if self.context.sends("refused") => say!(
                        "{node} rejects {writer}'s write: it has seen a higher token than {token}",
                        "{node:#}拒绝{writer:#}的写入：token {token} 小于已见过的最大值"
                    ),
                    Some(token) => say!(
                        "{node} accepts {writer}'s write: token {token} is the highest so far",
                        "{node:#}接受{writer:#}的写入：token {token} 是目前最大的"
                    ),
                    None => say!(
                        "{node} accepts {writer}'s write: without a fencing token it cannot detect a stale holder",
                        "{node:#}接受{writer:#}的写入：没有 fencing token，无法识别过期的持有者"
                    ),
                }
            }
            resource::Message::Accepted { .. } if self.is_sandbox() => {
                say!("{node}'s write is confirmed", "{node:#}的写入已确认")
            }
            resource::Message::Accepted { .. } if holds() => {
                say!("{node}'s write is confirmed, so it releases the lock", "写入已确认，{node:#}释放锁")
            }
            resource::Message::Accepted { .. } => {
                say!("{node}'s write is confirmed after it has given up the lock", "写入已确认，但{node:#}此时已放弃锁")
            }
            resource::Message::Refused { .. } => say!(
                "{node} learns that its write was rejected: its fencing token is stale",
                "{node:#}得知写入被拒绝：fencing token 已过期"
            ),
        })
    }

    /// Narrates a completed fsync at the storage or the counter.
    fn durable(&self, record: LocalIndex) -> Option<Text> {
        let node = self.name();
        let payload = &self.context.trace.local(record).payload;
        if let Some(written) = payload.get::<resource::Written>() {
            let writer = self.client_name(written.hold);
            return Some(say!(
                "{node} persists {writer}'s write and confirms it",
                "{node:#}将{writer:#}的写入落盘并确认"
            ));
        }
        let token = payload.get::<counter::Drawn>()?.token;
        Some(say!(
            "{node} persists token {token}, so it will never be issued again",
            "{node:#}将 token {token} 落盘，保证不再重复发放"
        ))
    }
}
