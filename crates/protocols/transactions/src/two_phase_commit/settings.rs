//! The settings of 2PC, with their defaults and sources.

use crate::components::atomic_commitment::{
    parameters::{self as shared, LatencyModel, Refuser},
    property,
};
use crate::components::business::Business;
use faultline_protocol::prelude::*;

settings! {
    /// The settings of one run, in display order.
    pub struct Settings {
        participants: u8 = shared::PARTICIPANTS,
        orders: u32 = shared::ORDERS,
        at_once: u32 = shared::AT_ONCE,
        rows: u16 = shared::ROWS,
        stock: u16 = shared::STOCK,
        refuse: Refuser = shared::REFUSE
            .help(
                "The database that votes no on every order, because the item is out of stock or the card is over its limit.",
                "指定哪个数据库因库存不足或银行卡超限而对所有订单投反对票。",
            ),
        /// Presumed abort: an abort is neither logged by the coordinator nor acknowledged.
        presumed_abort: bool = either("presumption", const { &[
            word("none", "none", "无"),
            word("abort", "presumed abort", "推定回滚（presumed abort）"),
        ] })
            .named("Presumption", "推定规则")
            .help(
                "Basic 2PC logs an abort and waits for acks; presumed abort skips both. In either mode, a missing \
                 record means abort.",
                "基本 2PC 回滚时要写日志并等待 ack，推定回滚省去这两步。两种模式下，没有记录都视为回滚。",
            )
            .source(
                "Mohan, Lindsay, Obermarck 1986; basic 2PC makes no presumption",
                "Mohan、Lindsay、Obermarck 1986；基本 2PC 不对事务结果做任何推定",
            ),
        /// The first participant initiates the transaction instead of the coordinator.
        participant_begins: bool = either("initiator", const { &[
            word("coordinator", "the coordinator", "协调者"),
            word("participant", "the first participant", "第一个参与者"),
        ] })
            .named("Initiator", "发起者")
            .help(
                "The node that starts the commit. If the first participant prepares and then calls the coordinator, one message is saved.",
                "发起提交的节点。如果由第一个参与者先完成准备再通知协调者，可以少发一条消息。",
            )
            .cited("Gray, Lamport 2006: Consensus on Transaction Commit, §3"),
        inquiry: bool = on("inquiry")
            .named("Inquiry", "主动询问")
            .help(
                "Whether an in-doubt participant keeps asking the coordinator for the decision.",
                "参与者不知道事务结果时，是否反复向协调者查询决定。",
            )
            .source(
                "Mohan, Lindsay, Obermarck 1986; in XA the transaction manager asks instead",
                "Mohan、Lindsay、Obermarck 1986；XA 中由事务管理器查询",
            ),
        vote_timeout: Span = time("vote-timeout", Span::millis(1)..=DURATION_MAX, Span::seconds(60))
            .named("Vote timeout", "投票超时")
            .help(
                "How long the coordinator waits for all votes before it aborts.",
                "协调者等待全部投票的时间，超时则回滚。",
            )
            .cited("Seata: DEFAULT_GLOBAL_TRANSACTION_TIMEOUT, 60 s"),
        decision_retry: Span = time("decision-retry", Span::millis(1)..=DURATION_MAX, Span::seconds(1))
            .named("Decision retry interval", "决定重发间隔")
            .help(
                "How often the coordinator resends an unacknowledged decision.",
                "协调者每隔多久重发一次未被确认的决定。",
            )
            .source("Seata: committingRetryPeriod, 1 s, with no retry limit", "Seata：committingRetryPeriod，1 s，不限次数"),
        inquiry_retry: Span = time("inquiry-retry", Span::millis(1)..=DURATION_MAX, Span::seconds(1))
            .named("Inquiry interval", "询问间隔")
            .help("How often an in-doubt participant asks for the decision.", "结果未知的参与者每隔多久询问一次决定。")
            .source("same as the decision retry interval: Seata, 1 s", "与决定重发间隔相同：Seata，1 s"),
        lock_wait: Span = time("lock-wait", Span::millis(1)..=DURATION_MAX, Span::seconds(50))
            .named("Lock wait timeout", "锁等待超时")
            .help(
                "How long an order waits for a row lock before the database votes no.",
                "订单等待行锁的时间，超时后数据库投反对票。",
            )
            .cited("MySQL: innodb_lock_wait_timeout, 50 s"),
        answer_timeout: Span = shared::ANSWER_TIMEOUT.source("same as the vote timeout: Seata, 60 s", "与投票超时相同：Seata，60 s"),
        latency_model: LatencyModel = shared::LATENCY_MODEL,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// A deliberate implementation bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// vote yes before the prepared record is durable
    #[mistake("reply-before-fsync", "日志尚未落盘就投赞成票", property::AGREEMENT)]
    ReplyBeforeFsync,
    /// send commit before the decision is durable
    #[mistake("commit-before-fsync", "决定尚未落盘就发出 commit", property::AGREEMENT)]
    CommitBeforeFsync,
    /// commit on a majority of yes votes
    #[mistake("commit-on-majority", "多数赞成就提交", property::ALL_VOTED_YES)]
    CommitOnMajority,
    /// abort when an ack is missing
    #[mistake("abort-after-commit-point", "未收到 ack 就改为回滚", property::AGREEMENT)]
    AbortAfterCommitPoint,
    /// abort unilaterally on timeout
    #[mistake("prepared-timeout-abort", "等待超时就自行回滚", property::AGREEMENT)]
    PreparedTimeoutAbort,
    /// commit unilaterally on timeout
    #[mistake("prepared-timeout-commit", "等待超时就自行提交", property::AGREEMENT)]
    PreparedTimeoutCommit,
    /// let a late prepare reopen an aborted order
    #[mistake("reopen-after-abort", "允许迟到的 prepare 重新执行已回滚的订单", property::IRREVOCABLE)]
    ReopenAfterAbort,
    /// acknowledge a commit without a prepared record
    #[mistake("acknowledge-unknown", "没有 prepared 记录也确认 commit", property::FORGETTING)]
    AcknowledgeUnknown,
    /// release locks after voting
    #[mistake("release-after-vote", "投票后立即释放锁", property::LOCKS)]
    ReleaseAfterVote,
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

    /// An error if the settings are incompatible.
    pub fn conflict(&self) -> Option<Text> {
        shared::too_few(self.business())
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "orders" | "at-once" if self.is_sandbox => false,
            "at-once" | "lock-wait" => self.business().orders > 1,
            "inquiry-retry" => {
                self.inquiry || matches!(self.mistake, Mistake::PreparedTimeoutAbort | Mistake::PreparedTimeoutCommit)
            }
            _ => true,
        }
    }
}
