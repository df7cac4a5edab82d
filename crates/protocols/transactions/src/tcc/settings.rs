//! TCC's settings, with their defaults and sources.

use crate::components::atomic_commitment::{
    COORDINATOR,
    parameters::{self as shared, LatencyModel, Refuser},
    participant,
};
use crate::components::business::Business;
use crate::components::eventual::{parameters as eventual, property};
use faultline_protocol::prelude::*;

settings! {
    /// The settings of one run, in form order.
    pub struct Settings {
        participants: u8 = eventual::SERVICES,
        orders: u32 = shared::ORDERS,
        at_once: u32 = shared::AT_ONCE,
        rows: u16 = shared::ROWS,
        stock: u16 = shared::STOCK,
        refuse: Refuser = eventual::REFUSE,
        guard: Guard = choice("guard")
            .named("Guard", "防护机制")
            .help(
                "How a branch handles duplicate calls, empty rollbacks and late Try calls: with Seata’s fence table, with dtm’s barrier, or by checking only its own reservations.",
                "分支如何保证幂等并处理空回滚和悬挂：使用 Seata 的事务控制表、dtm 的子事务屏障，或只检查业务的预留记录。",
            )
            .source(
                "Seata: tcc_fence_log, useTCCFence; dtm: barrier.go",
                "Seata：tcc_fence_log、useTCCFence；dtm：barrier.go",
            ),
        has_stand_by: bool = off("stand-by")
            .named("Standby", "备用协调者")
            .help(
                "A second coordinator that replicates the log and takes over stalled transactions.",
                "第二个协调者：复制日志，并接管停滞的事务。",
            )
            .source(
                "Seata and dtm let several coordinators share a database instead",
                "Seata 与 dtm 则让多个协调者共享一个数据库",
            ),
        global_timeout: Span = time("global-timeout", Span::millis(1)..=DURATION_MAX, Span::seconds(60))
            .named("Global timeout", "全局超时")
            .help(
                "How long the initiator has to finish before the coordinator rolls the order back.",
                "发起方必须在这段时间内结束事务，否则由协调者回滚。",
            )
            .source(
                "Seata: DEFAULT_GLOBAL_TRANSACTION_TIMEOUT, 60 s (dtm: TimeoutToFail, 35 s)",
                "Seata：DEFAULT_GLOBAL_TRANSACTION_TIMEOUT，60 s（dtm：TimeoutToFail，35 s）",
            ),
        call_timeout: Span = eventual::CALL_TIMEOUT,
        retry: Span = eventual::RETRY,
        doubling: bool = eventual::BACK_OFF,
        take_over: Span = time("take-over", Span::millis(1)..=DURATION_MAX, Span::seconds(130))
            .named("Takeover timeout", "接管超时")
            .help(
                "How long an order may be idle before the standby takes it over.",
                "订单停滞超过这段时间，备用协调者就会接管。",
            )
            .source(
                "Seata 2.3: retryDeadThreshold, 130 s, but measured from the start of the transaction",
                "Seata 2.3：retryDeadThreshold，130 s，但从事务开始时算起",
            ),
        latency_model: LatencyModel = shared::LATENCY_MODEL,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// A branch's protection against duplicate and reordered calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Guard {
    /// fence (Seata)
    #[word("seata", "事务控制表（Seata）")]
    Seata,
    /// barrier (dtm)
    #[word("dtm", "子事务屏障（dtm）")]
    Dtm,
    /// reservation check only
    ///
    /// Checks for an existing reservation and records nothing else.
    #[mistake("reservations", "只检查预留记录", property::NO_LATE_EFFECT)]
    Reservations,
    /// none
    #[mistake("off", "无", property::NO_EFFECT_TWICE)]
    None,
}

/// An optional implementation mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// confirm before the decision is on disk
    #[mistake("decide-before-fsync", "决定尚未落盘就发出 Confirm", property::ONE_WAY)]
    DecideBeforeFsync,
    /// cancel when a confirm fails
    #[mistake("cancel-after-failed-confirm", "Confirm 失败就改为 Cancel", property::ONE_WAY)]
    CancelAfterFailedConfirm,
    /// decide without the standby
    #[mistake("decide-alone", "未同步到备用协调者就作出决定", property::ONE_WAY)]
    DecideAlone,
    /// respond to Try before fsync
    #[mistake("reply-before-fsync", "预留记录尚未落盘就返回成功", property::NEVER_BELOW_ZERO)]
    ReplyBeforeFsync,
    /// write the fence row in a separate transaction
    #[mistake("fence-apart", "控制记录与业务数据不在同一个本地事务中", property::UNDOES_WHAT_WAS_DONE)]
    FenceApart,
    /// cause a side effect outside the local transaction, then throw
    #[mistake("act-outside", "Try 在本地事务之外做了操作，然后抛异常", property::NOTHING_RESERVED)]
    ActOutside,
    /// delete the fence row on a duplicate Try (as Seata does)
    #[mistake("delete-on-duplicate", "Try 重复时删除控制记录（Seata 的做法）", property::NO_LATE_EFFECT)]
    DeleteOnDuplicate,
    /// purge fence rows after 1 s
    #[mistake("clean-early", "一秒后就清理事务控制表", property::NO_LATE_EFFECT)]
    CleanEarly,
}

impl Settings {
    /// The workload.
    pub fn business(&self) -> Business {
        Business {
            databases: self.participants,
            rows: self.rows,
            orders: self.orders,
            refuses: self.refuse.0,
            stock: None,
        }
        .sandboxed_if(self.is_sandbox, self.stock)
    }

    /// How many branches an order has.
    pub fn branches(&self) -> u8 {
        self.participants
    }

    /// Why these settings conflict, if they do.
    pub fn conflict(&self) -> Option<Text> {
        eventual::too_few(self.business())
    }

    /// The primary coordinator.
    pub fn coordinator(&self) -> NodeId {
        COORDINATOR
    }

    /// The standby, if any. Its node comes after the branches.
    pub fn stand_by(&self) -> Option<NodeId> {
        self.has_stand_by.then(|| participant(self.branches() + 1))
    }

    /// The coordinator to try after `asked` times out.
    pub fn other_coordinator(&self, asked: NodeId) -> NodeId {
        match self.stand_by() {
            Some(stand_by) if asked == COORDINATOR => stand_by,
            _ => COORDINATOR,
        }
    }

    /// The delay before the next retry of the second phase.
    pub fn pause_before_repeat(&self, repeated: u8) -> Span {
        eventual::pause(self.retry, self.doubling, repeated)
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "orders" | "at-once" if self.is_sandbox => false,
            "at-once" => self.orders > 1,
            "take-over" => self.has_stand_by,
            _ => true,
        }
    }
}
