//! Narration of events at the orchestrator.

use super::Event;
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::saga::log::{Record, SagaState};
use crate::saga::message::Message;
use crate::saga::orchestrator::Orchestrator;
use faultline_protocol::prelude::*;

impl Event<'_> {
    pub(super) fn at_orchestrator(&self, from: &Text, message: &Message) -> Option<Text> {
        let here = &self.here;
        let transaction = Transaction::of(message);
        let (after, _) = self.context.runs::<Orchestrator>()?;
        let wrote = self.writes();
        Some(match message {
            Message::Order { order, .. } if wrote == Some("opened") => {
                let what = Business::describe(*order);
                say!(
                    "{here} starts a saga for order {transaction:#} ({what}) and records it in the saga log",
                    "{here:#}为订单 {transaction:#}（{what:#}）开启 Saga，并写入日志"
                )
            }
            Message::Order { .. } => say!(
                "{here} recognises order {transaction:#} as a duplicate and doesn’t start it again",
                "{here:#}按 ID 识别出订单 {transaction:#} 是重复请求，不会重新执行"
            ),
            Message::Done { .. } => match (wrote, after.step(transaction)) {
                (Some("ended"), _) => say!(
                    "{from} has committed the last step, so order {transaction:#} is complete",
                    "{from:#}提交了最后一步，订单 {transaction:#} 完成"
                ),
                (Some(_), Some(step)) => say!(
                    "{from} has committed its step; {here} logs that and moves on to step {step}",
                    "{from:#}已提交；{here:#}写入日志，继续执行第 {step} 步"
                ),
                _ => say!("{here} ignores a late response from {from}", "{here:#}忽略{from:#}迟到的响应"),
            },
            Message::Refused { .. } if wrote.is_some() => {
                say!("{from} rejects its step, so {here} starts compensating", "{from:#}执行失败，{here:#}开始补偿")
            }
            Message::Refused { .. } => match after.state(transaction) {
                Some(SagaState::Forward(_)) => say!(
                    "{from} rejects its step, but only forward recovery is possible, so {here} keeps retrying",
                    "{from:#}执行失败，但只能向前恢复：{here:#}会一直重试"
                ),
                _ => say!(
                    "The rejection from {from} is stale: order {transaction:#} has moved past that step",
                    "{from:#}的失败响应来得太晚：订单 {transaction:#} 已不再等待这一步的结果"
                ),
            },
            Message::Busy { .. } => say!(
                "Another saga holds the semantic lock at {from}, so order {transaction:#} will retry",
                "{from:#}的语义锁被另一个 Saga 持有，订单 {transaction:#} 稍后重试"
            ),
            Message::Compensated { .. } => match (wrote, after.step(transaction)) {
                (Some("ended"), _) => say!(
                    "Every step of order {transaction:#} is compensated, although other orders may have seen its \
                     changes",
                    "订单 {transaction:#} 已全部补偿，但其他订单可能读到过中间状态"
                ),
                (Some(_), Some(step)) => {
                    say!(
                        "{from} has compensated its step; step {step} is compensated next",
                        "{from:#}已补偿；接下来补偿第 {step} 步"
                    )
                }
                _ => say!("{here} ignores a duplicate response from {from}", "{here:#}忽略{from:#}的重复响应"),
            },
            Message::Failed { .. } => say!(
                "The compensation at {from} fails. A compensation must eventually succeed, so {here} keeps retrying",
                "{from:#}补偿失败。补偿最终必须成功，所以{here:#}会一直重试"
            ),
            Message::Finished { .. } => say!("{from} has released its semantic lock", "{from:#}已释放语义锁"),
            _ => return None,
        })
    }

    pub(super) fn logged(&self, record: &Record) -> Option<Text> {
        let here = &self.here;
        let transaction = Transaction::of(record);
        Some(match record {
            Record::Opened { .. } => match self.context.sent::<Message>().next() {
                Some((first, _)) => {
                    let first = self.context.display_name(first);
                    say!(
                        "The start record for order {transaction:#} is on disk, so {here} calls {first}",
                        "订单 {transaction:#} 的开始记录已落盘，{here:#}调用{first:#}"
                    )
                }
                None => say!(
                    "The start record for order {transaction:#} is on disk",
                    "订单 {transaction:#} 的开始记录已落盘"
                ),
            },
            Record::Turned { .. } => say!(
                "The decision to compensate order {transaction:#} is durable: {here} will not resume forward execution, even after a crash",
                "订单 {transaction:#} 的补偿决定已落盘：{here:#}即使重启也不会再执行正向操作"
            ),
            Record::Ended { outcome: Outcome::Commit, .. } => say!(
                "The completion record for order {transaction:#} is on disk, so {here} responds to the client",
                "订单 {transaction:#} 的完成记录已落盘，{here:#}向客户端返回结果"
            ),
            Record::Ended { outcome: Outcome::Abort, .. } => say!(
                "The rollback record for order {transaction:#} is on disk, so {here} responds to the client",
                "订单 {transaction:#} 的回滚记录已落盘，{here:#}向客户端返回结果"
            ),
            Record::StepDone { step, .. } => say!(
                "{here} has logged step {step} of order {transaction:#} as complete and will not repeat it after a crash",
                "订单 {transaction:#} 第 {step} 步的完成记录已落盘，{here:#}重启后不会再调用这一步"
            ),
            Record::StepUndone { step, .. } => say!(
                "{here} has logged that step {step} of order {transaction:#} is compensated",
                "{here:#}已持久化订单 {transaction:#} 第 {step} 步的补偿记录"
            ),
            _ => return None,
        })
    }

    pub(super) fn retries(&self, transaction: Transaction) -> Option<Text> {
        let here = &self.here;
        let (after, _) = self.context.runs::<Orchestrator>()?;
        Some(match after.state(transaction)? {
            SagaState::Forward(step) => say!(
                "Step {step} of order {transaction:#} has not reported success, so {here} retries it",
                "订单 {transaction:#} 的第 {step} 步没有返回成功，{here:#}重试"
            ),
            SagaState::Back { .. } => say!(
                "{here} retries a compensating transaction for order {transaction:#}",
                "{here:#}重试订单 {transaction:#} 的补偿"
            ),
            SagaState::Over(_) => say!(
                "Order {transaction:#} may still hold a semantic lock, so {here} retries the unlock",
                "订单 {transaction:#} 可能还持有语义锁，{here:#}重试解锁"
            ),
        })
    }
}
