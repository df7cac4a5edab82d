//! Narration of events at the coordinator.

use super::*;

impl Event<'_> {
    pub(super) fn at_coordinator(&self, from: &Text, transaction: Transaction, body: Body) -> Option<Text> {
        let was = self.phase_before(transaction);
        let is = self.phase_after(transaction);
        let all = self.all();
        Some(match (body, was, is) {
            (
                Body::Inquire,
                Some(Phase::Voting { .. } | Phase::PreCommitting { .. }),
                Some(Phase::Decided { outcome: Outcome::Abort, .. }),
            ) => say!(
                "The client asks about order {transaction:#} before it is decided, and the coordinator wrongly \
                 treats the missing decision as an abort",
                "客户端查询订单 {transaction:#} 时，协调者尚未作出决定，却误判为已回滚"
            ),
            (Body::Order { order, .. }, ..) => {
                let what = Business::describe(order);
                say!(
                    "The coordinator receives order {transaction:#} ({what}) and sends canCommit to every database; \
                     this phase takes no locks",
                    "协调者收到订单 {transaction:#}（{what:#}），向每个数据库发送 canCommit；这个阶段不加锁"
                )
            }
            (Body::Yes, Some(Phase::Voting { .. }), Some(Phase::Voting { yes })) => {
                let yes = yes.len();
                say!(
                    "The coordinator has {yes} of {all} yes votes; a single no vote or a timeout would still abort order {transaction:#}",
                    "协调者已收到 {yes}/{all} 张赞成票；只要一票反对或超时，订单 {transaction:#} 仍会回滚"
                )
            }
            (Body::Yes, Some(Phase::Voting { .. }), _) => say!(
                "The coordinator has enough yes votes for order {transaction:#}, and logs phase 2 before it sends \
                 preCommit",
                "订单 {transaction:#} 已获得足够的赞成票，协调者先写日志，再发送 preCommit"
            ),
            (Body::No, Some(Phase::Voting { .. }), Some(Phase::Decided { .. })) => say!(
                "{from} votes no, so the coordinator aborts order {transaction:#}; nothing has been executed yet",
                "{from:#}投了反对票，协调者回滚订单 {transaction:#}；此时还没有任何写入"
            ),
            (Body::No, Some(Phase::Voting { .. }), _) => say!(
                "{from} votes no, but the coordinator wrongly keeps waiting for a majority",
                "{from:#}投了反对票，协调者却仍在等待多数赞成票"
            ),
            (Body::Yes | Body::No, ..) => say!(
                "The vote from {from} arrives too late to affect order {transaction:#}",
                "{from:#}的投票到达过晚，不再影响订单 {transaction:#}"
            ),
            (Body::Done { outcome }, Some(Phase::Decided { outcome: decided, .. }), _) if outcome != *decided => say!(
                "{from} reports that it made the opposite decision, which the coordinator cannot undo",
                "{from:#}报告已作出相反的决定，协调者无法撤销"
            ),
            (Body::Done { .. }, Some(_), Some(Phase::Decided { missing, .. })) => {
                shared::ack_received(from, &self.context.names(missing))
            }
            (Body::Done { .. }, Some(_), _) => shared::last_ack_received(transaction),
            (Body::Ack { .. }, Some(Phase::PreCommitting { .. }), Some(Phase::PreCommitting { acknowledged })) => {
                let count = acknowledged.len();
                say!(
                    "The coordinator has {count} of {all} acks for preCommit, and cannot send doCommit yet",
                    "协调者已收到 {count}/{all} 个 preCommit 的 ack，还不能发送 doCommit"
                )
            }
            (
                Body::Ack { .. } | Body::State { .. },
                Some(Phase::PreCommitting { .. }),
                Some(Phase::Decided { outcome: Outcome::Commit, .. }),
            )
            | (Body::Ack { .. }, Some(Phase::PreCommitting { .. }), None) => say!(
                "Enough participants are in PRECOMMIT, so the coordinator decides to commit order {transaction:#}",
                "已有足够的参与者进入 PRECOMMIT，协调者决定提交订单 {transaction:#}"
            ),
            (Body::Refuse { .. }, Some(Phase::PreCommitting { .. }), Some(Phase::Ending { .. })) => say!(
                "{from} rejects preCommit. Others may be in PRECOMMIT, so the coordinator collects all states before \
                 it decides",
                "{from:#}拒绝 preCommit。可能有参与者处于 PRECOMMIT，协调者先收集状态，再作决定"
            ),
            (
                _,
                Some(Phase::PreCommitting { .. } | Phase::Voting { .. }),
                Some(Phase::Decided { outcome: Outcome::Abort, .. }),
            ) => say!(
                "{from} cannot commit, so the coordinator aborts order {transaction:#}. The abort must reach any participants in PRECOMMIT before they time out and commit",
                "{from:#}无法提交，协调者回滚订单 {transaction:#}；处于 PRECOMMIT 的参与者超时后会自行提交，abort 必须在此之前送达"
            ),
            (_, Some(Phase::Ending { .. }), Some(Phase::Ending { .. })) if self.has_quorums() => say!(
                "{from} responds; the coordinator needs a commit quorum or an abort quorum to decide",
                "{from:#}已响应；达到提交或回滚的 Quorum，协调者才能作出决定"
            ),
            (_, Some(Phase::Ending { .. }), Some(Phase::Ending { .. })) => say!(
                "{from} responds; the coordinator can abort only when no participant is left in PRECOMMIT",
                "{from:#}已响应；只有所有参与者都不处于 PRECOMMIT，协调者才能回滚"
            ),
            (
                _,
                Some(Phase::Ending { .. } | Phase::Unsure { .. }),
                Some(Phase::Decided { outcome: Outcome::Abort, .. }),
            ) => say!(
                "From the responses that it has, the coordinator concludes that no participant can commit order {transaction:#}, and aborts it",
                "协调者根据已收到的响应，认定没有参与者能提交订单 {transaction:#}，于是决定回滚"
            ),
            (
                _,
                Some(Phase::Ending { .. } | Phase::Unsure { .. }),
                Some(Phase::Decided { outcome: Outcome::Commit, .. }),
            ) => say!(
                "Based on the participants' states, the coordinator commits order {transaction:#} and notifies the remaining participants",
                "根据各参与者的状态，订单 {transaction:#} 必须提交，协调者提交后通知其余参与者"
            ),
            (Body::StateRequest { .. }, ..) => say!(
                "{from} has restarted and asks the coordinator for the state of order {transaction:#}",
                "{from:#}重启后向协调者询问订单 {transaction:#} 的状态"
            ),
            (Body::Inquire, _, Some(Phase::Decided { .. })) | (Body::Inquire, _, None) => say!(
                "The client asks about order {transaction:#}, and the coordinator returns the result",
                "客户端查询订单 {transaction:#}，协调者返回结果"
            ),
            (Body::Inquire, ..) => say!(
                "The client asks about order {transaction:#}, which is undecided; the coordinator will respond once \
                 it decides",
                "客户端查询订单 {transaction:#}；协调者尚未作出决定，暂不响应"
            ),
            (_, Some(Phase::Decided { .. }) | None, _) => say!(
                "The message from {from} has no effect: order {transaction:#} is already decided",
                "订单 {transaction:#} 已有决定，{from:#}的消息被忽略"
            ),
            _ => say!(
                "{from} reports its state for order {transaction:#}; the coordinator can no longer decide alone",
                "{from:#}报告订单 {transaction:#} 的状态；协调者已不能单独决定"
            ),
        })
    }

    pub(super) fn logged(&self, record: &CoordinatorRecord) -> Option<Text> {
        Some(match record {
            CoordinatorRecord::PreCommitting { transaction } if self.terminates() => say!(
                "The coordinator sends preCommit for order {transaction:#} to one database at a time; a crash midway \
                 would leave some in PRECOMMIT and some in READY",
                "协调者逐个发送订单 {transaction:#} 的 preCommit；若中途宕机，参与者会分别处于 PRECOMMIT 和 READY"
            ),
            CoordinatorRecord::PreCommitting { transaction } => say!(
                "The coordinator sends preCommit for order {transaction:#} to one database at a time; a crash midway would make some commit and others abort",
                "协调者逐个发送订单 {transaction:#} 的 preCommit；若中途宕机，有的数据库会超时提交，有的会超时回滚"
            ),
            CoordinatorRecord::Decided { transaction, outcome: Outcome::Commit } => say!(
                "The decision to commit order {transaction:#} is durable, and the coordinator sends doCommit",
                "订单 {transaction:#} 的提交决定已落盘，协调者发送 doCommit"
            ),
            CoordinatorRecord::Decided { transaction, outcome: Outcome::Abort }
                if self.participants_in(*transaction, |state| state == LocalState::PreCommitted).is_empty() =>
            {
                say!(
                    "The decision to abort order {transaction:#} is durable, and no participant is in PRECOMMIT",
                    "订单 {transaction:#} 的回滚决定已落盘，没有参与者处于 PRECOMMIT"
                )
            }
            CoordinatorRecord::Decided { transaction, outcome: Outcome::Abort } => say!(
                "The decision to abort order {transaction:#} is durable; it must reach any participants in PRECOMMIT before they time out",
                "订单 {transaction:#} 的回滚决定已落盘；该决定必须在处于 PRECOMMIT 的参与者超时前送达"
            ),
            CoordinatorRecord::Started { .. } | CoordinatorRecord::Ended { .. } => return None,
        })
    }

    pub(super) fn coordinator_restart(&self, disk: &CoordinatorDisk) -> Option<Text> {
        let Some((transaction, logged)) = disk.runs.iter().next() else {
            return Some(Text::new(
                "The coordinator restarts with no open transactions in its log, and will report any unknown order as \
                 aborted",
                "协调者重启，日志中没有未完成的事务；查不到的订单一律按回滚处理",
            ));
        };
        Some(match (logged.outcome, logged.pre_committing, self.phase_after(*transaction)) {
            (Some(_), ..) => say!(
                "The coordinator restarts, finds its decision on order {transaction:#} in its log, and resends it",
                "协调者重启，从日志查到订单 {transaction:#} 的决定并重发"
            ),
            (None, false, _) => say!(
                "The coordinator restarts and aborts order {transaction:#}: phase 2 was never logged, so no \
                 participant can be in PRECOMMIT",
                "协调者重启并回滚订单 {transaction:#}：日志中没有阶段 2 的记录，不可能有参与者处于 PRECOMMIT"
            ),
            (None, true, Some(Phase::PreCommitting { .. })) => say!(
                "The coordinator restarts and reruns phase 2 for order {transaction:#}, but it is too late if any participant has already timed out",
                "协调者重启，重做订单 {transaction:#} 的阶段 2；若已有参与者超时，就来不及了"
            ),
            _ => say!(
                "The coordinator restarts and queries the participants, since they may have decided order {transaction:#} on their own",
                "协调者重启；参与者可能已自行对订单 {transaction:#} 作出决定，所以协调者先询问它们的状态"
            ),
        })
    }
}
