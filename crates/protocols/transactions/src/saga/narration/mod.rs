//! Narration of a saga's events.

mod at_orchestrator;
mod at_service;

use super::client::Client;
use super::message::{Message, Timer};
use super::orchestrator::Orchestrator;
use super::service::Service;
use super::store;
use crate::components::database::Transaction;
use faultline_protocol::prelude::*;

/// The narration of an event; `None` falls back to the generic one.
pub fn narrate(context: &EventContext) -> Option<Text> {
    let step = context.step();
    let event = Event { context, here: context.display_name(step.node) };
    match step.kind {
        StepKind::Start => event.start(),
        StepKind::Deliver(message) => {
            let message = context.trace.message(message);
            let from = &context.display_name(message.name.from);
            let payload = message.payload.get()?;
            if event.context.ran::<Service>().is_some() {
                event.at_service(from, payload)
            } else if event.context.ran::<Orchestrator>().is_some() {
                event.at_orchestrator(from, payload)
            } else {
                event.at_client(payload)
            }
        }
        StepKind::Durable(record) => {
            let payload = &context.trace.local(record).payload;
            match payload.get::<store::Record>() {
                Some(record) => event.committed(record),
                None => event.logged(payload.get()?),
            }
        }
        StepKind::Fire(timer) => event.fire(*context.trace.local(timer).payload.get()?),
        StepKind::Inject(_) => event.fault(),
        _ => None,
    }
}

/// An event at its node.
struct Event<'a> {
    context: &'a EventContext<'a>,
    here: Text,
}

impl Event<'_> {
    /// The kind of what is written in this event, if anything is.
    fn writes(&self) -> Option<&'static str> {
        self.context.written().next()
    }

    fn start(&self) -> Option<Text> {
        let here = &self.here;
        if self.context.step().at == Instant::START {
            return (self.context.runs::<Client>().is_some()).then(|| {
                Text::new(
                    "An order passes through several services in sequence. Each step commits immediately, and only a compensation can undo it",
                    "一个订单依次经过多个服务；每一步立即提交，之后只能靠补偿撤销",
                )
            });
        }
        if let Some((_, disk)) = self.context.runs::<Service>() {
            return Some(match disk.outbox().next() {
                Some((transaction, _)) => say!(
                    "{here} restarts, finds an unacknowledged event for order {transaction:#} in its outbox and \
                     republishes it",
                    "{here:#}重启，发现订单 {transaction:#} 的事件还没被确认，重新发布"
                ),
                None => say!(
                    "{here} restarts: every local transaction has either committed or rolled back",
                    "{here:#}重启：本地事务要么已提交，要么已回滚"
                ),
            });
        }
        if let Some((_, disk)) = self.context.runs::<Orchestrator>() {
            let open = disk.all_open().next().map(|(transaction, _)| transaction);
            return Some(match open {
                Some(transaction) => say!(
                    "{here} restarts and resumes order {transaction:#} at the first unlogged step, which may already \
                     have run",
                    "{here:#}重启，从日志中尚无记录的第一步起继续处理订单 {transaction:#}，但这一步可能已执行过"
                ),
                None => say!("{here} restarts with no saga to resume", "{here:#}重启，没有需要恢复的 Saga"),
            });
        }
        Some(say!(
            "{here} restarts and has lost its order state; the sagas continue without it",
            "{here:#}重启，订单状态全部丢失；Saga 照常执行"
        ))
    }

    fn at_client(&self, message: &Message) -> Option<Text> {
        let (transaction, outcome) = match *message {
            Message::Result { transaction, outcome } => (transaction, outcome),
            Message::Text { transaction } => {
                return Some(say!(
                    "The customer gets an SMS saying that order {transaction:#} has shipped",
                    "顾客收到短信：订单 {transaction:#} 已发货"
                ));
            }
            _ => return None,
        };
        Some(match outcome {
            Outcome::Commit => say!(
                "The client learns that every step of order {transaction:#} has committed",
                "客户端得知订单 {transaction:#} 的所有步骤都已提交"
            ),
            Outcome::Abort => say!(
                "The client learns that order {transaction:#} was rolled back",
                "客户端得知订单 {transaction:#} 已回滚"
            ),
        })
    }

    fn fire(&self, timer: Timer) -> Option<Text> {
        let here = &self.here;
        let transaction = Transaction::of(&timer);
        Some(match timer {
            Timer::ResponseTimeout(_) => say!(
                "The client times out waiting for order {transaction:#} and retries with the same ID",
                "客户端等待订单 {transaction:#} 超时，用同一个 ID 重试"
            ),
            Timer::Global(_) if self.writes() == Some("turned") => say!(
                "Order {transaction:#} times out, so {here} starts compensating, including the in-flight step, which may have run",
                "订单 {transaction:#} 超时，{here:#}开始补偿；没有响应的那一步可能已执行，也要补偿"
            ),
            Timer::Global(_) => say!(
                "Order {transaction:#} times out but can no longer roll back, so {here} keeps retrying",
                "订单 {transaction:#} 超时，但已不能回滚，{here:#}继续重试"
            ),
            Timer::Retry(_) if self.context.runs::<Service>().is_some() => say!(
                "The event for order {transaction:#} is unacknowledged, so {here} republishes it",
                "订单 {transaction:#} 的事件没有收到确认，{here:#}重新发布"
            ),
            Timer::Retry(_) => self.retries(transaction)?,
        })
    }

    /// Narration of faults with a saga-specific consequence.
    fn fault(&self) -> Option<Text> {
        let here = &self.here;
        if let (Some((before, _)), None) = (self.context.ran::<Orchestrator>(), self.context.runs::<Orchestrator>()) {
            let (transaction, _) = before.log().all_open().next()?;
            return Some(say!(
                "{here} crashes while processing order {transaction:#}: the committed steps stay visible while it is down",
                "{here:#}在处理订单 {transaction:#} 时宕机：宕机期间，已提交步骤的结果一直对外可见"
            ));
        }
        if self.writes() == Some("spent") {
            return Some(say!(
                "Another transaction spends the money credited to {here}",
                "另一个事务花掉了{here:#}已入账的钱"
            ));
        }
        let (before, _) = self.context.ran::<Service>()?;
        let (after, _) = self.context.runs::<Service>()?;
        if let Some(broken) = after.failing().difference(before.failing()).next() {
            return Some(say!(
                "{here} now throws an exception on every attempt to compensate order {broken:#}",
                "{here:#}对订单 {broken:#} 的补偿开始抛异常"
            ));
        }
        let fixed = before.failing().difference(after.failing()).next()?;
        Some(say!(
            "{here} has been repaired and can now compensate order {fixed:#}",
            "{here:#}已修复，可以补偿订单 {fixed:#} 了"
        ))
    }
}
