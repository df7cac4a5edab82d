//! Narration of events at the coordinator.

use super::Event;
use crate::components::atomic_commitment::narration as shared;
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::two_phase_commit::coordinator::{Coordinator, Stage};
use crate::two_phase_commit::log::Record;
use crate::two_phase_commit::message::Message;
use faultline_protocol::prelude::*;

impl Event<'_> {
    pub(super) fn at_coordinator(&self, from: &Text, message: &Message) -> Option<Text> {
        let transaction = Transaction::of(message);
        let (before, _) = self.context.ran::<Coordinator>()?;
        let (after, disk) = self.context.runs::<Coordinator>()?;
        let was = before.stage(transaction);
        let is = after.stage(transaction);
        Some(match message {
            Message::Order { order, .. } => {
                let what = Business::describe(*order);
                say!(
                    "The coordinator receives order {transaction:#} ({what}) and starts phase 1: it sends prepare to \
                     every database",
                    "协调者收到订单 {transaction:#}（{what:#}），进入准备阶段，向每个数据库发送 prepare"
                )
            }
            Message::BeginCommit { .. } => say!(
                "{from} is already prepared, so the coordinator sends prepare only to the others",
                "{from:#}已准备完成，协调者只需向其余参与者发送 prepare"
            ),
            Message::Yes { .. } => match (was, is) {
                (Some(Stage::Collecting { .. }), Some(Stage::Collecting { yes, .. })) => {
                    let yes = yes.len();
                    let all = self.context.after.len() - 2;
                    say!(
                        "The coordinator has {yes} of {all} yes votes; a single no vote or a timeout would still abort order {transaction:#}",
                        "协调者已收到 {yes}/{all} 张赞成票；只要一票反对或超时，订单 {transaction:#} 仍会回滚"
                    )
                }
                (Some(Stage::Collecting { .. }), _) if self.context.sends("commit") => say!(
                    "The coordinator sends commit before the decision is durable; a power failure now would erase \
                     the decision",
                    "决定尚未落盘，协调者就发出了 commit：此刻断电，决定就会丢失"
                ),
                (Some(Stage::Collecting { .. }), _) => say!(
                    "The coordinator has enough yes votes and logs its decision to commit order {transaction:#}",
                    "协调者收到足够的赞成票，把订单 {transaction:#} 的提交决定写入日志"
                ),
                (None, None) if !disk.is_committed_everywhere(transaction) => say!(
                    "{from} votes yes, but the coordinator has no record of order {transaction:#}, so it can only \
                     abort",
                    "{from:#}投了赞成票，但协调者没有订单 {transaction:#} 的记录，只能回滚"
                ),
                _ => say!(
                    "The vote from {from} arrives too late: order {transaction:#} is already decided",
                    "{from:#}的投票到达过晚：订单 {transaction:#} 已有决定"
                ),
            },
            Message::No { .. } => match (was, is) {
                (Some(Stage::Collecting { .. }), Some(Stage::Collecting { .. })) => say!(
                    "{from} votes no, but the coordinator wrongly keeps waiting for a majority",
                    "{from:#}投了反对票，协调者却仍在等待多数赞成票"
                ),
                (Some(Stage::Collecting { .. }), _) => say!(
                    "{from} votes no, and a single no vote is enough: the coordinator aborts order {transaction:#}",
                    "{from:#}投了反对票，一票否决：协调者回滚订单 {transaction:#}"
                ),
                _ => say!(
                    "The no vote from {from} has no effect: order {transaction:#} is already decided",
                    "订单 {transaction:#} 已有决定，{from:#}的反对票被忽略"
                ),
            },
            Message::Ack { .. } | Message::Heuristic { .. } => {
                let heuristic = matches!(message, Message::Heuristic { .. });
                match (was, is) {
                    _ if heuristic => say!(
                        "{from} reports that it made the opposite decision on order {transaction:#}; the coordinator cannot undo that decision",
                        "{from:#}报告已对订单 {transaction:#} 作出相反的决定，协调者无法撤销"
                    ),
                    (Some(Stage::SecondPhase { .. }), Some(Stage::SecondPhase { unacknowledged, .. })) => {
                        shared::ack_received(from, &self.context.names(unacknowledged))
                    }
                    (Some(Stage::SecondPhase { .. }), None) => shared::last_ack_received(transaction),
                    _ => say!("The ack from {from} is no longer needed", "协调者收到{from:#}的 ack，但已无需处理"),
                }
            }
            Message::Inquire { .. } => match (is, disk.decision(transaction)) {
                (_, Some(Outcome::Commit)) => say!(
                    "{from} asks about order {transaction:#}, and the coordinator returns the logged decision: commit",
                    "{from:#}询问订单 {transaction:#} 的结果，协调者查日志后返回已提交"
                ),
                (_, Some(Outcome::Abort)) => say!(
                    "{from} asks about order {transaction:#}, and the coordinator returns the logged decision: abort",
                    "{from:#}询问订单 {transaction:#} 的结果，协调者查日志后返回已回滚"
                ),
                (Some(_), None) => say!(
                    "{from} asks about order {transaction:#}, which is undecided; the coordinator will respond once \
                     it decides",
                    "{from:#}查询订单 {transaction:#} 的结果；协调者尚未作出决定，暂不响应"
                ),
                (None, None) if disk.is_committed_everywhere(transaction) => say!(
                    "{from} asks about order {transaction:#}, which is already committed everywhere",
                    "{from:#}询问订单 {transaction:#} 的结果，该订单已在所有数据库提交"
                ),
                (None, None) => say!(
                    "The coordinator has no record of order {transaction:#}, so it responds with “abort”",
                    "协调者没有订单 {transaction:#} 的记录，按回滚处理"
                ),
            },
            _ => return None,
        })
    }

    pub(super) fn decision_durable(&self, record: &Record) -> Option<Text> {
        Some(match record {
            Record::DecidedCommit { transaction } => say!(
                "The decision is durable: this is the commit point, and order {transaction:#} can no longer abort",
                "决定已落盘，这就是提交点：订单 {transaction:#} 从此不能再回滚"
            ),
            Record::DecidedAbort { transaction } => say!(
                "The decision to abort order {transaction:#} is durable, and the coordinator resends it until every database acknowledges",
                "订单 {transaction:#} 的回滚决定已落盘，协调者会不断重发，直到所有数据库都确认"
            ),
            Record::End { .. } => return None,
        })
    }
}
