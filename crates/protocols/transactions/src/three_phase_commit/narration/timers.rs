//! Narration of timeouts and retries.

use super::*;

impl Event<'_> {
    pub(super) fn fire(&self, timer: Timer) -> Option<Text> {
        let here = &self.here;
        let transaction = timer.transaction;
        let before = self.site_before(transaction).map(|site| site.state);
        let after = self.site_after(transaction).map(|site| site.state);
        Some(match timer.kind {
            TimerKind::Votes => say!(
                "The vote timeout expires: a missing vote counts as no, so the coordinator aborts order \
                 {transaction:#}",
                "投票超时：未收到的票视为反对，协调者回滚订单 {transaction:#}"
            ),
            TimerKind::Acks => match self.phase_after(transaction) {
                Some(Phase::Ending { .. }) => say!(
                    "The ack timeout expires. Some participants may be in PRECOMMIT, so the coordinator collects all \
                     states first",
                    "等待 ack 超时。可能有参与者处于 PRECOMMIT，协调者先收集所有状态"
                ),
                _ => say!(
                    "The ack timeout expires, so the coordinator aborts order {transaction:#}; the abort must reach \
                     participants in PRECOMMIT before they time out",
                    "等待 ack 超时，协调者回滚订单 {transaction:#}；有参与者处于 PRECOMMIT 状态，abort 必须在其超时前送达"
                ),
            },
            TimerKind::Retry => {
                let Some(Phase::Decided { missing, .. }) = self.phase_after(transaction) else { return None };
                shared::decision_resent(&self.context.names(missing))
            }
            TimerKind::Timeout => match (before?, after) {
                (LocalState::PreCommitted, Some(LocalState::Decided(_))) => say!(
                    "{here} times out in PRECOMMIT and commits order {transaction:#} unilaterally",
                    "{here:#}在 PRECOMMIT 状态超时，按规则自行提交订单 {transaction:#}"
                ),
                (state, Some(LocalState::Decided(_)) | None) => {
                    let state = state.word();
                    say!(
                        "{here} times out in {state} and aborts order {transaction:#} unilaterally",
                        "{here:#}在 {state} 状态超时，按规则自行回滚订单 {transaction:#}"
                    )
                }
                (state, Some(_)) => {
                    let state = state.word();
                    say!(
                        "{here} times out in {state}, takes over as backup coordinator, and requests the other \
                         participants' states",
                        "{here:#}在 {state} 状态超时，成为新协调者，询问其他参与者的状态"
                    )
                }
            },
            TimerKind::Answers if self.node == COORDINATOR => match self.phase_after(transaction) {
                Some(Phase::Decided { .. }) => say!(
                    "The coordinator times out and decides order {transaction:#} based on the responses so far",
                    "协调者等待超时，根据已有响应决定订单 {transaction:#} 的结果"
                ),
                Some(Phase::Ending { .. }) => say!(
                    "The coordinator times out, and first brings the responding participants to the same state",
                    "协调者等待超时，先让已响应的参与者进入同一状态"
                ),
                _ => say!(
                    "The coordinator has too few responses to decide order {transaction:#}, and will retry",
                    "收到的响应数不足，协调者还无法对订单 {transaction:#} 作出决定，稍后重试"
                ),
            },
            TimerKind::Answers => {
                match (after, self.site_after(transaction).is_some_and(|s| s.termination.is_some())) {
                    (Some(LocalState::Decided(Outcome::Commit)), _) => say!(
                        "{here} times out and commits order {transaction:#} based on the responses so far",
                        "{here:#}等待超时，根据已有响应提交订单 {transaction:#}"
                    ),
                    (Some(LocalState::Decided(Outcome::Abort)) | None, _) => say!(
                        "{here} times out and aborts order {transaction:#} based on the responses so far",
                        "{here:#}等待超时，根据已有响应回滚订单 {transaction:#}"
                    ),
                    (Some(_), true) => say!(
                        "{here} times out and moves the participants that responded to the same state before deciding",
                        "{here:#}等待超时，先将已响应的参与者同步到相同状态，再作决定"
                    ),
                    (Some(_), false) => say!(
                        "{here} has too few responses to commit or abort order {transaction:#}, so it blocks and \
                         will retry",
                        "响应不足，{here:#}既不能提交也不能回滚订单 {transaction:#}，只能阻塞，稍后重试"
                    ),
                }
            }
            TimerKind::Again => say!(
                "{here} still has no decision on order {transaction:#}, and requests the others' states again",
                "{here:#}仍不知道订单 {transaction:#} 的结果，再次询问其他节点"
            ),
            TimerKind::Answer => shared::client_timed_out(transaction),
        })
    }
}
