//! Narration of events at a coordinator.

use super::Event;
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::tcc::coordinator::{Coordinator, Rank};
use crate::tcc::log::Record;
use crate::tcc::message::Message;
use faultline_protocol::prelude::*;

impl Event<'_> {
    pub(super) fn at_coordinator(&self, from: &Text, message: &Message) -> Option<Text> {
        let here = &self.here;
        let transaction = Transaction::of(message);
        let (after, _) = self.context.runs::<Coordinator>()?;
        let (before, _) = self.context.ran::<Coordinator>()?;
        Some(match message {
            Message::Begin { order, .. } if self.writes() => {
                let what = Business::describe(*order);
                say!(
                    "{here} begins a global transaction for order {transaction:#} ({what})",
                    "{here:#}为订单 {transaction:#}（{what:#}）开启全局事务"
                )
            }
            Message::Register { branch, .. } if self.writes() => {
                let branch = self.context.display_name(*branch);
                say!(
                    "{here} registers {branch} as a branch before its Try is sent",
                    "{here:#}先把{branch:#}注册为分支，之后才会调用它的 Try"
                )
            }
            Message::Submit { .. } | Message::GiveUp { .. } if self.writes() => match message {
                Message::Submit { .. } if self.context.sends("confirm") => say!(
                    "Every Try has succeeded: {here} sends Confirm before the commit decision is on disk",
                    "Try 全部成功：提交决定还没落盘，{here:#}就发出了 Confirm"
                ),
                Message::Submit { .. } => say!(
                    "Every Try has succeeded: {here} logs the commit decision before sending Confirm",
                    "Try 全部成功：{here:#}先记录提交决定，再通知各分支"
                ),
                _ => say!(
                    "{here} logs the decision to roll back order {transaction:#}",
                    "{here:#}记录订单 {transaction:#} 的回滚决定"
                ),
            },
            Message::Begin { .. } | Message::Register { .. } | Message::Submit { .. } | Message::GiveUp { .. } => {
                match after.log().outcome(transaction) {
                    Some(_) if self.context.sends("result") => say!(
                        "The request is late or duplicated: order {transaction:#} is already decided, so {here} \
                         returns the result",
                        "请求迟到或重复：订单 {transaction:#} 已有决定，{here:#}直接返回结果"
                    ),
                    None if after.rank() == Rank::StandBy => say!(
                        "{here} doesn’t respond yet: the primary coordinator may still be running order \
                         {transaction:#}",
                        "{here:#}暂不响应：主协调者可能仍在处理订单 {transaction:#}"
                    ),
                    _ => say!(
                        "{here} already has a record of order {transaction:#}, so the duplicate has no effect",
                        "{here:#}已有订单 {transaction:#} 的记录，忽略重复请求"
                    ),
                }
            }
            Message::Confirmed { .. } | Message::Cancelled { .. } => {
                let waited = before.second_phase(transaction).is_some_and(|second_phase| !second_phase.left.is_empty());
                match (waited, after.second_phase(transaction)) {
                    (true, Some(second_phase)) => {
                        let left = self.context.names(second_phase.left.iter());
                        say!(
                            "{from} has finished order {transaction:#}; {here} is still waiting for {left}",
                            "{from:#}已处理完订单 {transaction:#}；还在等待{left:#}的响应"
                        )
                    }
                    (true, None) => match before.second_phase(transaction)?.outcome {
                        Outcome::Commit => {
                            say!(
                                "Every branch has confirmed order {transaction:#}",
                                "订单 {transaction:#} 的所有分支均已完成 Confirm"
                            )
                        }
                        Outcome::Abort => {
                            say!(
                                "Every branch has cancelled order {transaction:#}",
                                "所有分支都已取消订单 {transaction:#}"
                            )
                        }
                    },
                    (false, _) => {
                        say!("{here} ignores a duplicate response from {from}", "{here:#}忽略{from:#}的重复响应")
                    }
                }
            }
            Message::Failed { .. } if self.writes() => say!(
                "The Confirm at {from} fails, and {here} switches to Cancel, but confirmed branches cannot roll back",
                "{from:#}的 Confirm 失败，{here:#}改发 Cancel，但已执行 Confirm 的分支无法回滚"
            ),
            Message::Failed { .. } => say!(
                "The second phase of order {transaction:#} fails at {from}. The decision is final, so {here} keeps retrying",
                "{from:#}在订单 {transaction:#} 的第二阶段执行失败。决定不变，{here:#}会一直重试"
            ),
            Message::Replicate { record } => match (record, after.log().outcome(transaction)) {
                (Record::Decided { outcome, .. }, Some(ours)) if ours != *outcome => say!(
                    "{here} has already taken over order {transaction:#} and decided the opposite; its decision takes precedence",
                    "{here:#}已接管订单 {transaction:#} 并作出相反的决定，以该决定为准"
                ),
                (Record::Decided { .. }, _) => say!(
                    "{here} logs the decision too, so either coordinator can finish order {transaction:#}",
                    "{here:#}也记录决定，此后两个协调者都能完成订单 {transaction:#}"
                ),
                (Record::Ended { .. }, _) => {
                    say!("{here} stops tracking order {transaction:#}", "{here:#}不再跟踪订单 {transaction:#}")
                }
                _ => say!(
                    "{here} replicates the record so that it can take over if {from} fails",
                    "{here:#}复制这条记录，以便在{from:#}故障时接管"
                ),
            },
            Message::Replicated { decided, record } => match (decided, before.log().outcome(transaction)) {
                (Some(theirs), ours) if ours != Some(*theirs) && self.writes() => say!(
                    "{here} learns that {from} has already decided order {transaction:#} and adopts that decision",
                    "{here:#}得知{from:#}已对订单 {transaction:#} 作出决定，以对方为准"
                ),
                _ => match record {
                    Record::Decided { .. } => say!(
                        "Both coordinators have the decision on disk, so it takes effect and the second phase can start",
                        "决定已在两个协调者落盘，正式生效，可以进入二阶段"
                    ),
                    _ => say!(
                        "Both coordinators have the record, so order {transaction:#} can finish even if one of them fails",
                        "两个协调者都已保存这条记录，即使其中一个发生故障，订单 {transaction:#} 也不会丢失"
                    ),
                },
            },
            _ => return None,
        })
    }

    pub(super) fn logged(&self, record: &Record) -> Text {
        let here = &self.here;
        let transaction = Transaction::of(record);
        match record {
            Record::Decided { outcome: Outcome::Commit, .. } if self.context.sends("confirm") => say!(
                "The commit decision for order {transaction:#} is durable: {here} sends Confirm to every branch",
                "订单 {transaction:#} 的提交决定已落盘：{here:#}向所有分支发送 Confirm"
            ),
            Record::Decided { outcome: Outcome::Abort, .. } if self.context.sends("cancel") => say!(
                "The rollback decision for order {transaction:#} is durable: {here} sends Cancel to every registered branch, whether or not its Try ran",
                "订单 {transaction:#} 的回滚决定已落盘：{here:#}向所有已注册的分支发送 Cancel，无论是否执行过 Try"
            ),
            Record::Opened { .. } if self.context.sends("begun") => say!(
                "{here} has logged order {transaction:#} and can finish it even after a crash",
                "{here:#}已把订单 {transaction:#} 写入日志，宕机重启后也能继续处理"
            ),
            Record::Branch { branch, .. } if self.context.sends("registered") => {
                let branch = self.context.display_name(*branch);
                say!(
                    "{branch} is registered: it will get a Confirm or Cancel even if its Try never arrives",
                    "{branch:#}已注册：即使 Try 没有到达，也会收到二阶段调用"
                )
            }
            _ if self.context.sends("replicate") => say!(
                "{here} has the record for order {transaction:#} on disk and replicates it to the standby",
                "{here:#}已持久化订单 {transaction:#} 的记录，接着复制给备用协调者"
            ),
            _ if self.context.sends("replicated") => say!(
                "{here} has the record for order {transaction:#} on disk and acknowledges it",
                "{here:#}持久化订单 {transaction:#} 的记录后返回确认"
            ),
            Record::Decided { outcome: Outcome::Commit, .. } => say!(
                "{here} has the commit decision for order {transaction:#} on disk",
                "{here:#}已把订单 {transaction:#} 的提交决定落盘"
            ),
            Record::Decided { outcome: Outcome::Abort, .. } => say!(
                "{here} has the rollback decision for order {transaction:#} on disk",
                "{here:#}已把订单 {transaction:#} 的回滚决定落盘"
            ),
            _ => say!(
                "{here} has the record for order {transaction:#} on disk",
                "{here:#}已把订单 {transaction:#} 的记录落盘"
            ),
        }
    }

    pub(super) fn retries(&self, transaction: Transaction) -> Option<Text> {
        let here = &self.here;
        let (after, _) = self.context.runs::<Coordinator>()?;
        match after.second_phase(transaction) {
            Some(second_phase) => {
                let left = self.context.names(second_phase.left.iter());
                Some(match second_phase.outcome {
                    Outcome::Commit => say!(
                        "{here} retries Confirm on {left}: it may retry forever, but must never switch to Cancel",
                        "{here:#}向{left:#}重发 Confirm：只能一直重试，不能改为 Cancel"
                    ),
                    Outcome::Abort => say!(
                        "{here} retries Cancel on {left} to avoid leaking reservations",
                        "{here:#}向{left:#}重发 Cancel，确保预留的资源得到释放"
                    ),
                })
            }
            None => Some(say!(
                "The standby has not acknowledged the record for order {transaction:#}. {here} cannot continue without it and resends the record",
                "{here:#}未收到备用协调者的确认，无法继续处理订单 {transaction:#}，于是重发记录"
            )),
        }
    }

    pub(super) fn takes_over(&self, transaction: Transaction) -> Option<Text> {
        let here = &self.here;
        let (after, _) = self.context.runs::<Coordinator>()?;
        Some(match after.second_phase(transaction) {
            Some(_) => say!(
                "{here} times out and takes over order {transaction:#}, and starts phase two at once",
                "{here:#}等待超时，接管订单 {transaction:#}，随即开始二阶段"
            ),
            None => say!(
                "{here} times out and takes over order {transaction:#}: no decision has been made, so {here} decides to roll back, and that decision is final",
                "{here:#}等待超时，接管订单 {transaction:#}。该订单尚无决定，因此将其回滚，主协调者无法再更改这一结果"
            ),
        })
    }
}
