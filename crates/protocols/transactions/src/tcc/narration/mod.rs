//! Narration of TCC's events.

mod at_branch;
mod at_coordinator;

use super::branch::Branch;
use super::coordinator::Coordinator;
use super::initiator::{Initiator, Stage};
use super::log::Log;
use super::message::{Message, Timer};
use super::table::{self, Table};
use crate::components::atomic_commitment::CLIENT as INITIATOR;
use crate::components::database::Transaction;
use faultline_protocol::prelude::*;

/// The narration of an event; `None` falls back to the generic one.
pub fn narrate(context: &EventContext) -> Option<Text> {
    let step = context.step();
    let event = Event { context, node: step.node, here: context.display_name(step.node) };
    match step.kind {
        StepKind::Start => event.start(),
        StepKind::Deliver(message) => {
            let message = context.trace.message(message);
            let from = message.name.from;
            let payload = message.payload.get()?;
            match step.node {
                INITIATOR => event.at_initiator(&context.display_name(from), payload),
                _ if event.context.ran::<Branch>().is_some() => event.at_branch(payload),
                _ => event.at_coordinator(&context.display_name(from), payload),
            }
        }
        StepKind::Durable(record) => {
            let payload = &context.trace.local(record).payload;
            match payload.get::<table::Record>() {
                Some(record) => Some(event.committed(record)),
                None => Some(event.logged(payload.get()?)),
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
    node: NodeId,
    here: Text,
}

impl Event<'_> {
    /// Whether anything is written in this event.
    fn writes(&self) -> bool {
        self.context.written().next().is_some()
    }

    fn start(&self) -> Option<Text> {
        let here = &self.here;
        if self.context.step().at == Instant::START {
            return (self.node == INITIATOR).then(|| {
                Text::new(
                    "An order spans several services. Instead of holding locks, each service first reserves its resources",
                    "一个订单涉及多个服务；各服务先预留资源，无需一直持有锁",
                )
            });
        }
        if let Some((_, disk)) = self.context.runs::<Branch>() {
            let disk: &Table = disk;
            return Some(match disk.reserved().next() {
                Some(transaction) => say!(
                    "{here} restarts with its reservation for order {transaction:#} intact and waits for the second \
                     phase",
                    "{here:#}重启；订单 {transaction:#} 的预留记录还在数据库里，等待二阶段调用"
                ),
                None => say!(
                    "{here} restarts: every local transaction has either committed or rolled back, and no locks remain",
                    "{here:#}重启：本地事务要么已提交，要么已回滚，没有遗留的锁"
                ),
            });
        }
        if let Some((_, disk)) = self.context.runs::<Coordinator>() {
            let disk: &Log = disk;
            return Some(match disk.all_open().next().map(|(transaction, entry)| (transaction, entry.decided)) {
                Some((transaction, Some(Outcome::Commit))) => say!(
                    "{here} restarts, finds the commit decision for order {transaction:#} in its log and resumes",
                    "{here:#}重启，从日志恢复订单 {transaction:#} 的提交决定，继续执行"
                ),
                Some((transaction, Some(Outcome::Abort))) => say!(
                    "{here} restarts, finds the rollback decision for order {transaction:#} in its log and resumes",
                    "{here:#}重启，从日志恢复订单 {transaction:#} 的回滚决定，继续执行"
                ),
                Some((transaction, None)) => say!(
                    "{here} restarts: order {transaction:#} is undecided, and its timeout starts again",
                    "{here:#}重启：订单 {transaction:#} 尚无决定，全局超时重新计时"
                ),
                None => say!("{here} restarts with no open transactions", "{here:#}重启，没有未完成的事务"),
            });
        }
        (self.node == INITIATOR).then(|| {
            say!(
                "{here} restarts and has lost its order state: undecided orders will time out and roll back",
                "{here:#}重启，订单状态全部丢失：未决事务将由协调者超时回滚"
            )
        })
    }

    fn at_initiator(&self, from: &Text, message: &Message) -> Option<Text> {
        let transaction = Transaction::of(message);
        let (after, _) = self.context.runs::<Initiator>()?;
        let (before, _) = self.context.ran::<Initiator>()?;
        let stage = after.stage(transaction);
        Some(match message {
            Message::Begun { .. } => say!(
                "Order {transaction:#} has a global transaction ID; each branch must be registered before its Try",
                "订单 {transaction:#} 获得全局事务 ID；各分支需先注册，再调用 Try"
            ),
            Message::Registered { branch, .. } => {
                let branch = self.context.display_name(*branch);
                say!(
                    "{branch} is registered, so the initiator can send its Try",
                    "{branch:#}已注册，发起方可以调用它的 Try"
                )
            }
            Message::Tried { .. } => match stage {
                Some(Stage::Trying { tried, .. }) => {
                    let tried = tried.len();
                    say!(
                        "The Try at {from} has succeeded (successful branches so far: {tried}). No row is locked, and order {transaction:#} can still be cancelled",
                        "{from:#}的 Try 成功（目前已有 {tried} 个分支成功）：不持有行锁，订单 {transaction:#} 仍可回滚"
                    )
                }
                Some(Stage::Ending { wants: Outcome::Commit }) if self.context.sends("submit") => say!(
                    "Every Try has succeeded, so the initiator asks the coordinator to commit order {transaction:#}",
                    "Try 全部成功，发起方请求提交订单 {transaction:#}"
                ),
                None => say!(
                    "{from} responds too late: the initiator has already finished order {transaction:#}",
                    "{from:#}的响应到达太晚：发起方已处理完订单 {transaction:#}"
                ),
                Some(Stage::Ending { wants: Outcome::Commit }) => {
                    say!(
                        "The initiator ignores a duplicate Try response from {from}",
                        "发起方忽略{from:#}重复的 Try 响应"
                    )
                }
                _ => say!(
                    "{from} responds too late: order {transaction:#} is already being rolled back, so {from} also gets a Cancel",
                    "{from:#}的响应迟到了：订单 {transaction:#} 正在回滚，该分支也会收到 Cancel"
                ),
            },
            Message::Refused { .. } if self.context.sends("give-up") => say!(
                "A single failed Try forces a rollback: the initiator asks the coordinator to roll back order {transaction:#} on every branch, including {from}",
                "一个 Try 失败就要全局回滚：订单 {transaction:#} 的所有分支都会收到 Cancel，包括{from:#}"
            ),
            Message::Refused { .. } => {
                say!("The initiator ignores a late rejection from {from}", "发起方忽略{from:#}迟到的失败响应")
            }
            Message::Result { outcome: Outcome::Commit, .. } if before.stage(transaction).is_some() => say!(
                "The initiator learns that order {transaction:#} is committed, although some branches may not have confirmed yet",
                "发起方得知订单 {transaction:#} 已提交，但各分支可能还没执行完 Confirm"
            ),
            Message::Result { outcome: Outcome::Abort, .. } if before.stage(transaction).is_some() => say!(
                "The initiator learns that order {transaction:#} is rolled back",
                "发起方得知订单 {transaction:#} 已回滚"
            ),
            Message::Result { .. } => say!("The initiator ignores any further result", "发起方忽略后到的结果"),
            _ => return None,
        })
    }

    fn fire(&self, timer: Timer) -> Option<Text> {
        let here = &self.here;
        let transaction = Transaction::of(&timer);
        Some(match timer {
            Timer::Call(_) if self.context.sends("give-up") => say!(
                "A Try times out. The initiator cannot know whether it took effect, so it asks the coordinator to roll back order {transaction:#}",
                "Try 调用超时，发起方不知道资源是否已预留，于是请求回滚订单 {transaction:#}"
            ),
            Timer::Call(_) => say!(
                "The request to the coordinator for order {transaction:#} times out, so the initiator retries",
                "协调者没有响应订单 {transaction:#} 的请求，发起方超时重试"
            ),
            Timer::Global(_) => say!(
                "Order {transaction:#} reaches the global timeout, so {here} rolls it back to release its \
                 reservations",
                "订单 {transaction:#} 全局超时，{here:#}将它回滚，释放预留的资源"
            ),
            Timer::Retry(_) => self.retries(transaction)?,
            Timer::TakeOver(_) => self.takes_over(transaction)?,
            Timer::Clean(_) => say!(
                "{here} deletes the fence row for order {transaction:#} and can no longer detect late calls",
                "{here:#}删除订单 {transaction:#} 的控制记录：此后无法识别迟到的调用"
            ),
        })
    }

    /// Narration of faults with a TCC-specific consequence.
    fn fault(&self) -> Option<Text> {
        let here = &self.here;
        if let (Some((before, _)), None) = (self.context.ran::<Coordinator>(), self.context.runs::<Coordinator>()) {
            let log = before.log();
            let (transaction, decided) =
                log.all_open().next().map(|(transaction, entry)| (transaction, entry.decided))?;
            return Some(match decided {
                Some(_) => say!(
                    "{here} crashes after deciding order {transaction:#}: the reservations remain until recovery, but \
                     block no other order",
                    "{here:#}对订单 {transaction:#} 作出决定后宕机：恢复之前，预留的资源不会释放，但其他订单不会被阻塞"
                ),
                None => say!(
                    "{here} crashes before deciding order {transaction:#}: the reservations remain until a restart or \
                     takeover",
                    "{here:#}宕机，此时尚未决定订单 {transaction:#} 是提交还是回滚：重启或切换之前，预留的资源不会释放"
                ),
            });
        }
        if let (Some((before, _)), None) = (self.context.ran::<Initiator>(), self.context.runs::<Initiator>()) {
            let waiting = before.unanswered()??;
            return Some(say!(
                "The initiator crashes while processing order {waiting:#}: unless it has already requested a commit, the reservations remain until the global timeout",
                "发起方在处理订单 {waiting:#} 时宕机：若还没请求提交，预留的资源要等全局超时后才会释放"
            ));
        }
        let (before, _) = self.context.ran::<Branch>()?;
        let (after, _) = self.context.runs::<Branch>()?;
        if let Some(broken) = after.failing().difference(before.failing()).next() {
            return Some(say!(
                "{here} starts throwing an exception on every Confirm of order {broken:#}",
                "{here:#}对订单 {broken:#} 的 Confirm 开始抛异常"
            ));
        }
        let fixed = before.failing().difference(after.failing()).next()?;
        Some(say!(
            "{here} has been fixed and can now confirm order {fixed:#}",
            "{here:#}已修复，可以对订单 {fixed:#} 执行 Confirm"
        ))
    }
}
