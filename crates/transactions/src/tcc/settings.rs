//! The protocol's parameters: what may be set, the defaults with where they come from, and the values of one run.

use faultline_components::atomic_commitment::{
    COORDINATOR,
    parameters::{self as shared, LatencyModel, Refuser},
    participant,
};
use faultline_components::business::Business;
use faultline_components::flexible::{claim, parameters as flexible};
use faultline_protocol::prelude::*;

settings! {
    /// The parameters, in the order of the form, and their values in one run, as every node is told them.
    pub struct Settings {
        participants: u8 = flexible::SERVICES,
        orders: u32 = shared::ORDERS,
        at_once: u32 = shared::AT_ONCE,
        rows: u16 = shared::ROWS,
        refuse: Refuser = flexible::REFUSE,
        guard: Guard = choice("guard")
            .named("Guard", "防护")
            .help(
                "What keeps a branch from doing something twice, too late or for nothing: Seata’s fence, dtm’s \
                 barrier, or only what the business knows of itself.",
                "靠什么防止分支重复执行、迟到后执行或凭空执行：Seata 的 fence 表、dtm 的屏障表，或者只看业务自己的记录\
                 。",
            )
            .source(
                "Seata: tcc_fence_log, useTCCFence; dtm: barrier.go",
                "Seata：tcc_fence_log、useTCCFence；dtm：barrier.go",
            ),
        has_stand_by: bool = off("stand-by")
            .named("Stand-by", "备用协调者")
            .help(
                "A second coordinator that keeps every record too, and takes over what the first one no longer drives.",
                "第二个协调者：也保存每条记录，第一个不再推进时由它接管。",
            )
            .source(
                "Seata and dtm let several coordinators share a database instead",
                "Seata 与 dtm 则让多个协调者共享一个数据库",
            ),
        global_timeout: Span = time("global-timeout", Span::millis(1)..=Span::seconds(3_600), Span::seconds(60))
            .named("Global time-out", "全局超时")
            .help(
                "How long the initiator may take before the coordinator calls the order off.",
                "发起方必须在这段时间内结束事务，否则由协调者取消。",
            )
            .source(
                "Seata: DEFAULT_GLOBAL_TRANSACTION_TIMEOUT, 60 s (dtm: TimeoutToFail, 35 s)",
                "Seata：DEFAULT_GLOBAL_TRANSACTION_TIMEOUT，60 s（dtm：TimeoutToFail，35 s）",
            ),
        call_timeout: Span = flexible::CALL_TIMEOUT,
        retry: Span = flexible::RETRY,
        doubling: bool = flexible::BACK_OFF,
        take_over: Span = time("take-over", Span::millis(1)..=Span::seconds(3_600), Span::seconds(130))
            .named("Take-over", "接管时限")
            .help(
                "How long the stand-by hears nothing of an order before it takes it over.",
                "备用协调者多久没有收到某个订单的消息就接管它。",
            )
            .source(
                "Seata 2.3: retryDeadThreshold, 130 s, but counted from the transaction’s begin",
                "Seata 2.3：retryDeadThreshold，130 s，但从事务开始时算起",
            ),
        latency_model: LatencyModel = shared::LATENCY_MODEL,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// What guards a branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Guard {
    /// fence (Seata)
    #[word("seata", "fence 表（Seata）")]
    Seata,
    /// barrier (dtm)
    #[word("dtm", "子事务屏障（dtm）")]
    Dtm,
    /// only a look at what is reserved
    ///
    /// The business looks whether something is reserved, and remembers nothing else.
    #[mistake("reservations", "只看有没有预留记录", claim::NO_LATE_EFFECT)]
    Reservations,
    /// none
    #[mistake("off", "无", claim::NO_EFFECT_TWICE)]
    None,
}

/// What is not so by default: one line of the protocol, written wrongly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// confirm before the decision is on disk
    #[mistake("decide-before-fsync", "决定尚未落盘就发出 confirm", claim::ONE_WAY)]
    DecideBeforeFsync,
    /// cancel when a confirm fails
    #[mistake("cancel-after-failed-confirm", "confirm 失败就改为 cancel", claim::ONE_WAY)]
    CancelAfterFailedConfirm,
    /// decide without the stand-by
    #[mistake("decide-alone", "不等备用协调者就作决定", claim::ONE_WAY)]
    DecideAlone,
    /// say that it is reserved before it is on disk
    #[mistake("reply-before-fsync", "预留尚未落盘就答复成功", claim::NEVER_BELOW_ZERO)]
    ReplyBeforeFsync,
    /// write the fence in a local transaction of its own
    #[mistake("fence-apart", "fence 与业务不在同一个本地事务", claim::UNDOES_WHAT_WAS_DONE)]
    FenceApart,
    /// act outside the local transaction, then throw
    #[mistake("act-outside", "try 在本地事务之外做了操作，然后抛异常", claim::NOTHING_RESERVED)]
    ActOutside,
    /// delete the fence row when a try comes twice (as Seata does)
    #[mistake("delete-on-duplicate", "try 重复时删除 fence 行（Seata 即如此）", claim::NO_LATE_EFFECT)]
    DeleteOnDuplicate,
    /// clean the fence after a second
    #[mistake("clean-early", "一秒后就清理 fence 表", claim::NO_LATE_EFFECT)]
    CleanEarly,
}

impl Settings {
    /// The shop.
    pub fn business(&self) -> Business {
        Business { databases: self.participants, rows: self.rows, orders: self.orders, refuses: self.refuse.0 }
    }

    /// How many branches an order has.
    pub fn branches(&self) -> u8 {
        self.participants
    }

    /// Why these values do not go together, if they do not.
    pub fn conflict(&self) -> Option<Text> {
        flexible::too_few(self.business())
    }

    /// The coordinator that is asked first.
    pub fn coordinator(&self) -> NodeId {
        COORDINATOR
    }

    /// The stand-by, if there is one: it stands after the branches.
    pub fn stand_by(&self) -> Option<NodeId> {
        self.has_stand_by.then(|| participant(self.branches() + 1))
    }

    /// The coordinator to ask when this one is silent.
    pub fn other_coordinator(&self, asked: NodeId) -> NodeId {
        match self.stand_by() {
            Some(stand_by) if asked == COORDINATOR => stand_by,
            _ => COORDINATOR,
        }
    }

    /// How long the coordinator waits before it repeats the second phase once more.
    pub fn pause_before_repeat(&self, repeated: u8) -> Span {
        flexible::pause(self.retry, self.doubling, repeated)
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "at-once" => self.orders > 1,
            "take-over" => self.has_stand_by,
            _ => true,
        }
    }
}
