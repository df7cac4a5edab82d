//! The settings of 3PC, with their defaults and sources.

use super::properties::NOBODY_LAGS;
use super::state::LocalState;
use crate::components::atomic_commitment::parameters::{self as shared, LatencyModel, Refuser};
use crate::components::atomic_commitment::{PARTICIPANTS_MAX, property};
use crate::components::business::Business;
use faultline_protocol::prelude::*;

const TIMEOUT_MIN: Span = Span::millis(1);

settings! {
    /// The settings of one run, in display order.
    pub struct Settings {
        termination: TerminationMode = choice("termination")
            .named("Termination protocol", "终止协议")
            .help(
                "What participants do when the coordinator is unresponsive: decide unilaterally, elect a backup coordinator that collects all states, or elect one that also needs a quorum.",
                "协调者无响应时参与者的处理策略：各自决定；选举新协调者并由其收集所有参与者的状态；或在选举的基础上再要求达到 Quorum。",
            )
            .source(
                "off is the variant in most introductions; the other options follow Skeen 1981 and 1982",
                "“关闭”对应多数入门文章介绍的变体；其余选项见 Skeen 1981、1982",
            ),
        participants: u8 = shared::PARTICIPANTS,
        orders: u32 = shared::ORDERS,
        at_once: u32 = shared::AT_ONCE,
        rows: u16 = shared::ROWS,
        stock: u16 = shared::STOCK,
        refuse: Refuser = shared::REFUSE,
        /// The rejecting database votes yes in phase 1 and fails in phase 2.
        refuses_late: bool = either("refuse-in", const { &[
            word("can-commit", "phase 1 (canCommit)", "阶段 1（canCommit）"),
            word("pre-commit", "phase 2 (preCommit)", "阶段 2（preCommit）"),
        ] })
            .named("Rejection phase", "拒绝时机")
            .help(
                "Whether the rejecting database votes no on canCommit, or votes yes and then fails to execute \
                 preCommit.",
                "数据库拒绝订单的时机：在 canCommit 阶段投反对票，或先投赞成票，到 preCommit 阶段才执行失败。",
            )
            .source(
                "possible because phase 1 takes no locks; in Skeen 1981 a yes vote is binding",
                "阶段 1 不加锁，参与者才可能在投赞成票后拒绝执行；Skeen 1981 中赞成票不可撤回",
            ),
        phase_timeout: Span = time("phase-timeout", TIMEOUT_MIN..=DURATION_MAX, Span::seconds(3))
            .named("Phase timeout", "阶段超时")
            .help(
                "How long the coordinator waits in each phase (for votes, then for acks) before aborting. A backup coordinator uses the same timeout.",
                "协调者等待全部投票或全部 ack 的超时时间，超时则回滚。新协调者等待响应时也使用该值。",
            )
            .source("arbitrary: no product has a default", "自定义值：没有可参考的产品默认值"),
        participant_timeout: Span = time("participant-timeout", TIMEOUT_MIN..=DURATION_MAX, Span::seconds(6))
            .named("Participant timeout", "参与者超时")
            .help(
                "How long a participant waits for the coordinator's next message. It must exceed the phase timeout \
                 plus the maximum message delay.",
                "参与者等待协调者下一条消息的时间，必须大于阶段超时加最大消息延迟。",
            )
            .source("arbitrary: twice the phase timeout", "本模拟器的取值：阶段超时的两倍"),
        stagger: Span = time("stagger", Span::ZERO..=DURATION_MAX, Span::millis(200))
            .named("Timeout stagger", "超时递增量")
            .help(
                "How much longer each participant waits than the previous one, so that usually only one becomes the backup coordinator. At 0, they all compete simultaneously.",
                "各参与者的超时时间依次递增的间隔，通常可保证只有一个参与者成为新协调者。0 表示同时竞选。",
            )
            .source(
                "like Raft's randomized election timeouts, spread over 150 ms (Ongaro, Ousterhout 2014)",
                "类似 Raft 把选举超时分散在 150 ms 内（Ongaro、Ousterhout 2014）",
            ),
        commit_quorum: u8 = number("commit-quorum", 0..=PARTICIPANTS_MAX as u32, 0)
            .named("Commit quorum", "提交 Quorum")
            .help(
                "The number of databases that must be in PRECOMMIT before the transaction can commit (Vc). 0 means a majority.",
                "提交时，处于 PRECOMMIT 状态的数据库数量下限（Vc）。0 表示过半数。",
            )
            .cited("Skeen 1982: Vc + Va > N"),
        abort_quorum: u8 = number("abort-quorum", 0..=PARTICIPANTS_MAX as u32, 0)
            .named("Abort quorum", "回滚 Quorum")
            .help(
                "The number of databases that must be in PREABORT before an abort (Va). 0 selects the smallest quorum that intersects every commit quorum.",
                "回滚所需的 PREABORT 状态数据库个数（Va）。设为 0 则自动取最小值，保证与任意提交 Quorum 相交。",
            )
            .cited("Skeen 1982: Vc + Va > N"),
        decision_retry: Span = time("decision-retry", TIMEOUT_MIN..=DURATION_MAX, Span::seconds(1))
            .named("Decision retry interval", "决定的重发间隔")
            .help(
                "How often the coordinator resends an unacknowledged decision, and how often a restarted node \
                 queries the others.",
                "协调者重发未确认决定的间隔；节点重启后也按此间隔向其他节点查询。",
            )
            .source("Seata: committingRetryPeriod, 1 s, with no retry limit", "Seata：committingRetryPeriod，1 s，不限次数"),
        answer_timeout: Span = shared::ANSWER_TIMEOUT.cited("Seata: DEFAULT_GLOBAL_TRANSACTION_TIMEOUT, 60 s"),
        latency_model: LatencyModel = shared::LATENCY_MODEL,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// The participants' response to a coordinator timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum TerminationMode {
    /// off: timeouts only
    ///
    /// Each participant decides unilaterally.
    #[word("off", "关闭：只靠超时")]
    Off,
    /// on: Skeen 1981
    ///
    /// A backup coordinator collects all states first.
    #[word("on", "开启：Skeen 1981")]
    On,
    /// quorum: Skeen 1982
    ///
    /// The backup coordinator also needs a quorum.
    #[word("quorum", "Quorum：Skeen 1982")]
    Quorum,
}

/// A deliberate implementation bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// acknowledge preCommit before it is durable
    #[mistake("reply-before-fsync", "PRECOMMIT 尚未落盘就返回 ack", property::AGREEMENT)]
    ReplyBeforeFsync,
    /// proceed on a majority of yes votes
    #[mistake("commit-on-majority", "仅多数赞成就预提交", property::ALL_VOTED_YES)]
    CommitOnMajority,
    /// participants time out before the coordinator
    #[mistake("impatient-participants", "参与者比协调者先超时", property::AGREEMENT)]
    ImpatientParticipants,
    /// abort unilaterally after restarting in READY
    #[mistake("ready-decides-alone", "重启后处于 READY 就自行回滚", property::AGREEMENT)]
    ReadyDecidesAlone,
    /// commit as soon as one participant is in PRECOMMIT
    #[mistake("commit-without-moving", "有一个参与者处于 PRECOMMIT 就直接提交", NOBODY_LAGS)]
    CommitWithoutMoving,
    /// treat half of the databases as a quorum
    #[mistake("small-quorums", "把半数数据库当作 Quorum", property::AGREEMENT)]
    SmallQuorums,
    /// allow moves between PRECOMMIT and PREABORT
    #[mistake("ignores-preabort", "PRECOMMIT 与 PREABORT 不互斥", property::AGREEMENT)]
    IgnoresPreAbort,
    /// let a late message reverse a decision
    #[mistake("takes-back", "迟到的消息推翻已作的决定", property::IRREVOCABLE)]
    TakesBack,
    /// treat an undecided order as aborted
    #[mistake("presumes-abort", "把尚未决定的事务当作已回滚", property::ABORT_HAS_A_REASON)]
    PresumesAbort,
    /// forget the decision without waiting for acks
    #[mistake("forgets-early", "未收齐 ack 就清除事务记录", property::FORGETTING)]
    ForgetsEarly,
    /// release locks after acknowledging preCommit
    #[mistake("release-after-pre-commit", "确认 preCommit 后就释放锁", property::LOCKS)]
    ReleaseAfterPreCommit,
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

    /// Whether a termination protocol is enabled.
    pub fn terminates(&self) -> bool {
        self.termination != TerminationMode::Off
    }

    /// The commit and abort quorums (Vc, Va), in quorum mode.
    pub fn quorums(&self) -> Option<(usize, usize)> {
        let (commit, abort) = self.vc_and_va();
        (self.termination == TerminationMode::Quorum).then_some((usize::from(commit), usize::from(abort)))
    }

    /// Vc and Va, with their defaults applied.
    fn vc_and_va(&self) -> (u8, u8) {
        let set = |number: u8, default: u8| match number {
            _ if self.mistake == Mistake::SmallQuorums => (self.participants / 2).max(1),
            0 => default,
            number => number,
        };
        let commit = set(self.commit_quorum, self.participants / 2 + 1);
        (commit, set(self.abort_quorum, (self.participants + 1).saturating_sub(commit).max(1)))
    }

    /// Whether a site in this state can no longer join the opposite quorum.
    pub fn is_quorum_bound(&self, state: LocalState) -> bool {
        self.termination == TerminationMode::Quorum
            && self.mistake != Mistake::IgnoresPreAbort
            && matches!(state, LocalState::PreCommitted | LocalState::PreAborted)
    }

    /// Whether the participant votes yes in phase 1 although it will reject phase 2.
    pub fn rejects_late(&self, number: u8) -> bool {
        self.refuses_late && self.business().refuses == Some(number)
    }

    /// The timeout of participant `number`. With a termination protocol the timeouts are staggered, so that usually
    /// only one participant takes over.
    pub fn timeout_of(&self, number: u8) -> Span {
        if self.mistake == Mistake::ImpatientParticipants {
            return Span::micros(self.phase_timeout.as_micros() / 2);
        }
        let stagger = if self.terminates() { self.stagger } else { Span::ZERO };
        self.participant_timeout + stagger.times(u64::from(number.saturating_sub(1)))
    }

    /// An error if the settings are incompatible.
    pub fn conflict(&self) -> Option<Text> {
        let databases = self.participants;
        if let Some(why) = shared::too_few(self.business()) {
            return Some(why);
        }
        let (commit, abort) = self.vc_and_va();
        if commit > databases || abort > databases {
            return Some(say!(
                "a quorum cannot be larger than the number of databases, which is {databases}",
                "Quorum 不能超过数据库的数量（{databases} 个）"
            ));
        }
        let intersect = u32::from(commit) + u32::from(abort) > u32::from(databases);
        (self.mistake != Mistake::SmallQuorums && !intersect).then(|| {
            say!(
                "commit-quorum and abort-quorum must add up to more than {databases}, or both could be reached at once",
                "commit-quorum 与 abort-quorum 之和必须大于 {databases}，否则两者可能同时满足"
            )
        })
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "orders" | "at-once" if self.is_sandbox => false,
            "at-once" => self.orders > 1,
            "refuse-in" => self.refuse.0.is_some(),
            "participant-timeout" => self.mistake != Mistake::ImpatientParticipants,
            "stagger" => self.terminates() && self.mistake != Mistake::ImpatientParticipants,
            "commit-quorum" | "abort-quorum" => self.quorums().is_some() && self.mistake != Mistake::SmallQuorums,
            _ => true,
        }
    }
}
