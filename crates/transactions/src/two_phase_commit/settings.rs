//! The protocol's parameters: what may be set, the defaults with where they come from, and the values of one run.

use faultline_components::atomic_commitment::{
    claim,
    parameters::{self as shared, LatencyModel, Refuser},
};
use faultline_components::business::Business;
use faultline_protocol::prelude::*;

settings! {
    /// The parameters, in the order of the form, and their values in one run, as every node is told them.
    pub struct Settings {
        participants: u8 = shared::PARTICIPANTS,
        orders: u32 = shared::ORDERS,
        at_once: u32 = shared::AT_ONCE,
        rows: u16 = shared::ROWS,
        refuse: Refuser = shared::REFUSE
            .help(
                "A database with nothing to give: an empty shelf, a card over its limit. It votes no.",
                "没有资源可给的数据库：货架空了，或银行卡超限。它会投反对票。",
            ),
        /// Presumed abort: an abort is neither logged by the coordinator nor acknowledged.
        presumed_abort: bool = either("presumption", const { &[
            word("none", "none", "无"),
            word("abort", "presumed abort", "推定中止"),
        ] })
            .named("Presumption", "推定规则")
            .help(
                "What the coordinator saves on an abort. Without a presumption it forces a record and waits for \
                 acknowledgements; presumed abort does neither. Having no record means abort either way.",
                "中止时协调者能省下什么。无推定：强制写记录并等待应答；推定中止（presumed abort）：两者都省。没有记录\
                 一律视为中止。",
            )
            .source(
                "Mohan, Lindsay, Obermarck 1986; the basic protocol has none",
                "Mohan、Lindsay、Obermarck 1986；基本协议没有推定",
            ),
        /// The first participant begins, rather than the coordinator.
        participant_begins: bool = either("initiator", const { &[
            word("coordinator", "the coordinator", "协调者"),
            word("participant", "the first participant", "第一个参与者"),
        ] })
            .named("Who begins", "发起者")
            .help(
                "The coordinator asks everybody; or the first participant prepares unasked and has the others asked: \
                 one message fewer.",
                "由协调者询问所有参与者；或由第一个参与者主动准备，再请协调者询问其余参与者，少一条消息。",
            )
            .cited("Gray, Lamport 2006: Consensus on Transaction Commit, §3"),
        inquiry: bool = on("inquiry")
            .named("Inquiry", "询问")
            .help(
                "Whether a participant in doubt asks the coordinator again and again what was decided.",
                "存疑的参与者是否反复询问协调者。",
            )
            .source(
                "Mohan, Lindsay, Obermarck 1986; under XA the transaction manager asks",
                "Mohan、Lindsay、Obermarck 1986；XA 中由事务管理器来问",
            ),
        vote_timeout: Span = time("vote-timeout", Span::millis(1)..=Span::seconds(3_600), Span::seconds(60))
            .named("Vote time-out", "投票超时")
            .help(
                "How long the coordinator waits for all votes before it aborts.",
                "协调者等待全部投票的时间，超过则中止。",
            )
            .cited("Seata: DEFAULT_GLOBAL_TRANSACTION_TIMEOUT, 60 s"),
        decision_retry: Span = time("decision-retry", Span::millis(1)..=Span::seconds(3_600), Span::seconds(1))
            .named("Decision retry", "决定重发间隔")
            .help(
                "How often the coordinator repeats a decision to those that have not acknowledged it.",
                "对尚未应答者，协调者每隔多久重发一次决定。",
            )
            .source("Seata: committingRetryPeriod, 1 s, for ever", "Seata：committingRetryPeriod，1 s，一直重试"),
        inquiry_retry: Span = time("inquiry-retry", Span::millis(1)..=Span::seconds(3_600), Span::seconds(1))
            .named("Inquiry retry", "询问间隔")
            .help("How often a participant in doubt asks.", "存疑的参与者每隔多久询问一次。")
            .source("as the decision retry: Seata, 1 s", "与决定重发相同：Seata，1 s"),
        lock_wait: Span = time("lock-wait", Span::millis(1)..=Span::seconds(3_600), Span::seconds(50))
            .named("Lock wait", "等锁超时")
            .help(
                "How long an order waits for a row that another holds before the database votes no.",
                "等待他人持有的行锁多久之后，数据库放弃并投反对票。",
            )
            .cited("MySQL: innodb_lock_wait_timeout, 50 s"),
        answer_timeout: Span = shared::ANSWER_TIMEOUT.source("as the vote time-out: Seata, 60 s", "与投票超时相同：Seata，60 s"),
        latency_model: LatencyModel = shared::LATENCY_MODEL,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// What is not so by default: one line of the protocol, written wrongly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// vote yes before the promise is on disk
    #[mistake("reply-before-fsync", "日志尚未落盘就投赞成票", claim::AGREEMENT)]
    ReplyBeforeFsync,
    /// send commit before the decision is on disk
    #[mistake("commit-before-fsync", "决定尚未落盘就发出 commit", claim::AGREEMENT)]
    CommitBeforeFsync,
    /// commit when a majority voted yes
    #[mistake("commit-on-majority", "多数赞成就提交", claim::ALL_VOTED_YES)]
    CommitOnMajority,
    /// abort when an acknowledgement is missing
    #[mistake("abort-after-commit-point", "缺少应答就改为中止", claim::AGREEMENT)]
    AbortAfterCommitPoint,
    /// abort alone when the decision is late
    #[mistake("prepared-timeout-abort", "决定迟迟不到就自行中止", claim::AGREEMENT)]
    PreparedTimeoutAbort,
    /// commit alone when the decision is late
    #[mistake("prepared-timeout-commit", "决定迟迟不到就自行提交", claim::AGREEMENT)]
    PreparedTimeoutCommit,
    /// a late prepare opens an aborted order again
    #[mistake("reopen-after-abort", "迟到的 prepare 重新打开已中止的订单", claim::IRREVOCABLE)]
    ReopenAfterAbort,
    /// acknowledge a commit without any record of it
    #[mistake("acknowledge-unknown", "没有记录也应答 commit", claim::FORGETTING)]
    AcknowledgeUnknown,
    /// let go of locks after the vote
    #[mistake("release-after-vote", "投票后立即放锁", claim::LOCKS)]
    ReleaseAfterVote,
}

impl Settings {
    /// The shop.
    pub fn business(&self) -> Business {
        Business { databases: self.participants, rows: self.rows, orders: self.orders, refuses: self.refuse.0 }
    }

    /// Why these values do not go together, if they do not.
    pub fn conflict(&self) -> Option<Text> {
        shared::too_few(self.business())
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "at-once" | "lock-wait" => self.orders > 1,
            "inquiry-retry" => {
                self.inquiry || matches!(self.mistake, Mistake::PreparedTimeoutAbort | Mistake::PreparedTimeoutCommit)
            }
            _ => true,
        }
    }
}
