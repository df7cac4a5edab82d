//! Narration of the messages that a participant receives from a coordinator.

use super::*;
use crate::components::order_cards::order_name;

impl Event<'_> {
    pub(super) fn can_commit(&self, transaction: Transaction) -> Option<Text> {
        let here = &self.here;
        let before = self.site_before(transaction);
        let after = self.site_after(transaction);
        Some(match (before, after, self.outcome_before(transaction)) {
            (_, _, Some(_)) => say!(
                "{here} has already decided order {transaction:#}, so the late canCommit changes nothing",
                "{here:#}已对订单 {transaction:#} 作出决定，迟到的 canCommit 不会改变结果"
            ),
            (Some(_), ..) => say!(
                "{here} receives a duplicate canCommit for order {transaction:#}, and its vote is unchanged",
                "{here:#}重复收到订单 {transaction:#} 的 canCommit，投票不变"
            ),
            (None, Some(_), _) => say!(
                "{here} checks order {transaction:#} without locking anything, and logs its yes vote",
                "{here:#}对订单 {transaction:#} 的检查通过，不加锁，只把赞成票写入日志"
            ),
            (None, None, None) => {
                let why = Business::refusal(participant_number(self.node)?);
                say!(
                    "{here} votes no on order {transaction:#} because {why}; nothing is locked, so there is nothing \
                     to undo",
                    "{here:#}对订单 {transaction:#} 投反对票：{why:#}。还没有加锁，无需撤销"
                )
            }
        })
    }

    pub(super) fn pre_commit(&self, from: NodeId, transaction: Transaction) -> Option<Text> {
        let here = &self.here;
        let leader = self.context.display_name(from);
        let before = self.site_before(transaction);
        let state = self.context.runs::<Participant>()?.0.database.state_of(transaction);
        let after = self.site_after(transaction).map(|site| (site.state, site.refuses));
        Some(match (before.map(|site| site.state), after, state) {
            (_, _, Some(TransactionState::Waiting(row))) => {
                let holder = self.context.runs::<Participant>()?.0.database.holder(row).map(order_name)?;
                say!(
                    "{here} cannot acknowledge preCommit for order {transaction:#} yet: phase 1 reserved nothing, \
                     and the row is locked by {holder}",
                    "{here:#}暂时无法确认订单 {transaction:#} 的 preCommit：第一阶段没有预留资源，行锁已被{holder:#}持有"
                )
            }
            (Some(LocalState::Ready), Some((LocalState::PreCommitted, _)), _) if from != COORDINATOR => say!(
                "{here} receives preCommit from {leader}, the backup coordinator, executes the order and enters \
                 PRECOMMIT",
                "{here:#}收到新协调者{leader:#}的 preCommit，执行订单并进入 PRECOMMIT"
            ),
            (Some(LocalState::Ready), Some((LocalState::PreCommitted, _)), _) => say!(
                "{here} receives preCommit, which means that all participants voted yes. It executes the order, locks the row, and writes undo and redo logs",
                "{here:#}收到 preCommit，得知全票赞成，于是执行订单、加行锁，并写入 undo 和 redo 日志"
            ),
            (Some(LocalState::PreCommitted), ..) => {
                say!("{here} is already in PRECOMMIT and acknowledges again", "{here:#}已处于 PRECOMMIT，再次返回 ack")
            }
            (Some(_), Some((LocalState::Ready, true)), _) => say!(
                "{here} voted yes but cannot execute the order. Other participants may be in PRECOMMIT, so it reports the failure instead of aborting",
                "{here:#}投赞成票后执行失败。由于其他参与者可能已进入 PRECOMMIT，它只上报失败，不自行回滚"
            ),
            (Some(_), Some((LocalState::Decided(Outcome::Abort), _)), _) => say!(
                "{here} voted yes but cannot execute the order, so it rolls back and rejects preCommit",
                "{here:#}已投赞成票，但执行失败，于是回滚并拒绝 preCommit"
            ),
            (Some(LocalState::PreAborted), Some((LocalState::PreCommitted, _)), _) if self.has_quorums() => say!(
                "{here} wrongly moves from PREABORT to PRECOMMIT, although it may already have been counted towards an abort quorum",
                "{here:#}可能已被计入回滚 Quorum，却错误地从 PREABORT 进入 PRECOMMIT"
            ),
            (Some(LocalState::PreAborted), Some((LocalState::PreCommitted, _)), _) => say!(
                "{here} moves from PREABORT to PRECOMMIT at the request of {leader}; no participant has decided yet",
                "{here:#}应{leader:#}的要求从 PREABORT 进入 PRECOMMIT；此时还没有参与者作出决定"
            ),
            (Some(_), Some((LocalState::PreAborted, _)), _) => say!(
                "{here} is in PREABORT, so it cannot count towards a commit quorum",
                "{here:#}处于 PREABORT，不能计入提交票数"
            ),
            (None, None, _) | (Some(LocalState::Decided(_)), ..) => say!(
                "{here} has already decided order {transaction:#}, and responds with that decision",
                "{here:#}已对订单 {transaction:#} 作出决定，返回该决定"
            ),
            _ => say!(
                "{here} ignores this preCommit because it has restarted or has already seen a higher attempt number",
                "{here:#}忽略这条 preCommit：本节点重启过，或已收到更大的尝试编号"
            ),
        })
    }

    pub(super) fn pre_abort(&self, transaction: Transaction) -> Option<Text> {
        let here = &self.here;
        let before = self.site_before(transaction).map(|site| site.state);
        let after = self.site_after(transaction).map(|site| site.state);
        Some(match (before, after) {
            (Some(LocalState::PreCommitted), Some(LocalState::PreAborted)) => say!(
                "{here} moves from PRECOMMIT to PREABORT and keeps its lock; no participant may abort while another \
                 is in PRECOMMIT",
                "{here:#}从 PRECOMMIT 转为 PREABORT，继续持锁；所有参与者都退出 PRECOMMIT 后才能回滚"
            ),
            (Some(LocalState::PreAborted), _) => {
                say!("{here} is already in PREABORT and acknowledges again", "{here:#}已处于 PREABORT，再次返回 ack")
            }
            (Some(_), Some(LocalState::PreAborted)) => say!(
                "{here} enters PREABORT and must no longer count towards a commit quorum",
                "{here:#}进入 PREABORT，此后不应再计入提交票数"
            ),
            (Some(_), Some(LocalState::PreCommitted)) => say!(
                "{here} is in PRECOMMIT, so it cannot count towards an abort quorum",
                "{here:#}处于 PRECOMMIT，不能计入回滚票数"
            ),
            _ => say!(
                "{here} ignores this preAbort and reports its state",
                "{here:#}忽略这条 preAbort，只报告自己的状态"
            ),
        })
    }

    pub(super) fn decision(&self, from: &Text, transaction: Transaction, outcome: Outcome) -> Option<Text> {
        let here = &self.here;
        let site = self.site_before(transaction);
        let after = self.site_after(transaction).map(|site| site.state);
        let obeys = self.context.written().next().is_some();
        Some(match (outcome, site.map(|site| site.state), self.outcome_before(transaction)) {
            (_, _, Some(known)) if known != outcome && obeys => say!(
                "{here} reverses its decision on order {transaction:#} as instructed by {from}, although other nodes may have acted on the original decision",
                "{here:#}按{from:#}的要求推翻了对订单 {transaction:#} 的决定，而其他节点可能已按原决定执行"
            ),
            (_, _, Some(known)) if known != outcome => match outcome {
                Outcome::Commit => say!(
                    "{here} receives doCommit from {from} but has already aborted order {transaction:#}: the \
                     inconsistency is permanent",
                    "{here:#}收到{from:#}的 doCommit，但已自行回滚订单 {transaction:#}：数据永久不一致"
                ),
                Outcome::Abort => say!(
                    "{here} receives abort from {from} but has already committed order {transaction:#}: the \
                     inconsistency is permanent",
                    "{here:#}收到{from:#}的 abort，但已自行提交订单 {transaction:#}：数据永久不一致"
                ),
            },
            (_, _, Some(_)) => {
                say!(
                    "{here} has already applied this decision, so the duplicate has no effect",
                    "{here:#}已执行过这个决定，重复的消息没有影响"
                )
            }
            (_, Some(LocalState::Decided(_)), _) => say!(
                "{here} is already logging its decision on order {transaction:#}, so this message has no effect",
                "{here:#}正在记录订单 {transaction:#} 的决定，因此忽略这条消息"
            ),
            (Outcome::Commit, Some(LocalState::PreCommitted), _) => say!(
                "{here} receives doCommit for order {transaction:#}, and will release its lock once the commit is \
                 durable",
                "{here:#}收到订单 {transaction:#} 的 doCommit，落盘后释放行锁"
            ),
            (Outcome::Commit, Some(_), _) if !matches!(after, Some(LocalState::Decided(_))) => say!(
                "{here} must commit order {transaction:#} but has not executed it yet, so it waits for the row lock",
                "{here:#}必须提交订单 {transaction:#}，但还没有执行，正在等待行锁"
            ),
            (Outcome::Commit, Some(_), _) => say!(
                "{here} receives doCommit before executing order {transaction:#}. Its yes vote is binding, so it \
                 executes and commits now",
                "{here:#}尚未执行订单 {transaction:#} 就收到了 doCommit。赞成票不可撤回，因此立即执行并提交"
            ),
            (Outcome::Abort, Some(LocalState::PreCommitted | LocalState::PreAborted), _) => say!(
                "{here} receives abort and rolls back order {transaction:#}",
                "{here:#}收到 abort，回滚订单 {transaction:#}"
            ),
            (Outcome::Abort, Some(_), _) => say!(
                "{here} aborts order {transaction:#} with nothing to undo: it executed nothing in READY",
                "{here:#}回滚订单 {transaction:#}：处于 READY 时还没有写入，无需撤销"
            ),
            (Outcome::Abort, None, None) => say!(
                "{here} has not voted on order {transaction:#}, but records the abort so that a late canCommit is \
                 rejected",
                "{here:#}尚未对订单 {transaction:#} 投票，但仍记录回滚，以便拒绝迟到的 canCommit"
            ),
            (Outcome::Commit, None, None) => say!(
                "{here} receives doCommit for order {transaction:#} but has no record of the order, so it cannot commit",
                "{here:#}收到订单 {transaction:#} 的 doCommit，却没有它的记录，无法执行"
            ),
        })
    }
}
