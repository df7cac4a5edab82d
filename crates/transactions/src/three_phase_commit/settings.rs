//! The protocol's parameters: what may be set, the defaults with where they come from, and the values of one run.

use super::properties::NOBODY_LAGS;
use super::state::LocalState;
use faultline_components::atomic_commitment::parameters::{self as shared, LatencyModel, Refuser};
use faultline_components::atomic_commitment::{PARTICIPANTS_MAX, claim};
use faultline_components::business::Business;
use faultline_protocol::prelude::*;

const LEAST: Span = Span::millis(1);
const HOUR: Span = Span::seconds(3_600);

settings! {
    /// The parameters, in the order of the form, and their values in one run, as every node is told them.
    pub struct Settings {
        termination: TerminationMode = choice("termination")
            .named("Termination", "终止协议")
            .help(
                "When the coordinator falls silent: each participant decides by itself after a time-out; or one of \
                 them first collects everybody's state; or it also needs a quorum.",
                "协调者没有消息时：每个参与者超时后自行决定；或由其中一个先收集所有参与者的状态；或者还必须凑够法定人\
                 数（quorum）。",
            )
            .source(
                "off: the variant that most introductions show; Skeen 1981 and 1982 for the others",
                "关闭时是多数入门文章介绍的变体；其余见 Skeen 1981、1982",
            ),
        participants: u8 = shared::PARTICIPANTS,
        orders: u32 = shared::ORDERS,
        at_once: u32 = shared::AT_ONCE,
        rows: u16 = shared::ROWS,
        refuse: Refuser = shared::REFUSE,
        /// The database that refuses says yes in phase 1 and finds out in phase 2.
        refuses_late: bool = either("refuse-in", const { &[
            word("can-commit", "phase 1 (canCommit)", "阶段 1（canCommit）"),
            word("pre-commit", "phase 2 (preCommit)", "阶段 2（preCommit）"),
        ] })
            .named("Refuses in", "在哪一阶段拒绝")
            .help(
                "Whether the refusing database says no when it is asked, or says yes and finds out when it executes: \
                 phase 1 only looks and locks nothing.",
                "拒绝者在被询问时就答 no，还是先答 yes、执行时才发现做不到：第一阶段只检查，不加锁。",
            )
            .source(
                "phase 1 without locks allows the refusal; in Skeen 1981 a yes binds",
                "阶段 1 不加锁才可能反悔；在 Skeen 1981 中 yes 即承诺",
            ),
        phase_timeout: Span = time("phase-timeout", LEAST..=HOUR, Span::seconds(3))
            .named("Phase time-out", "阶段超时")
            .help(
                "How long the coordinator waits for all votes, and again for all acknowledgements, before it aborts; \
                 and how long whoever leads a termination waits for answers.",
                "协调者等待全部投票、以及等待全部 ack 的时间，超过就中止；接任协调者的参与者等待答复也用这个时间。",
            )
            .source("chosen here: no product has a default", "本实验设定：没有产品提供默认值"),
        participant_timeout: Span = time("participant-timeout", LEAST..=HOUR, Span::seconds(6))
            .named("Participant time-out", "参与者超时")
            .help(
                "How long a participant waits for the next word of the coordinator. It has to exceed the phase \
                 time-out by more than the slowest message.",
                "参与者等待协调者下一步消息的时间。它必须比阶段超时长，多出的部分要超过最慢的一条消息。",
            )
            .source("chosen here: twice the coordinator’s", "本实验设定：协调者超时的两倍"),
        stagger: Span = time("stagger", Span::ZERO..=Span::seconds(60), Span::millis(200))
            .named("Stagger", "错开时间")
            .help(
                "With a termination protocol, how much longer each participant waits than the one before it, so that \
                 normally one of them leads. Zero: all stand for election at once.",
                "使用终止协议时，每个参与者比前一个多等多久，这样通常只有一个接任协调者。0 表示同时竞选。",
            )
            .source(
                "as Raft spreads its election time-outs over 150 ms (Ongaro, Ousterhout 2014)",
                "如 Raft 将选举超时分散在 150 ms 内（Ongaro、Ousterhout 2014）",
            ),
        commit_quorum: u8 = number("commit-quorum", 0..=PARTICIPANTS_MAX as u32, 0)
            .named("Commit quorum", "提交法定人数")
            .help(
                "With quorums: how many databases in PRECOMMIT make a commit. 0 is a majority.",
                "法定人数模式：多少个数据库处于 PRECOMMIT 才能提交。0 表示过半数。",
            )
            .cited("Skeen 1982: Vc + Va > N"),
        abort_quorum: u8 = number("abort-quorum", 0..=PARTICIPANTS_MAX as u32, 0)
            .named("Abort quorum", "中止法定人数")
            .help(
                "With quorums: how many databases in PREABORT make an abort. 0 is the fewest that meet every commit \
                 quorum.",
                "法定人数模式：多少个数据库处于 PREABORT 才能中止。0 表示与任何提交法定人数必有交集的最小数。",
            )
            .cited("Skeen 1982: Vc + Va > N"),
        decision_retry: Span = time("decision-retry", LEAST..=HOUR, Span::seconds(1))
            .named("Decision retry", "决定重发间隔")
            .help(
                "How often the coordinator repeats a decision to those that have not acknowledged it, and how often a \
                 node that came back asks.",
                "对尚未应答者，协调者每隔多久重发一次决定；恢复后的节点也按此间隔询问。",
            )
            .source("Seata: committingRetryPeriod, 1 s, for ever", "Seata：committingRetryPeriod，1 s，一直重试"),
        answer_timeout: Span = shared::ANSWER_TIMEOUT.cited("Seata: DEFAULT_GLOBAL_TRANSACTION_TIMEOUT, 60 s"),
        latency_model: LatencyModel = shared::LATENCY_MODEL,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// What happens when the coordinator falls silent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum TerminationMode {
    /// off: time-outs alone
    ///
    /// The time-out rules: each participant decides by itself when its time is up.
    #[word("off", "关闭：只靠超时")]
    Off,
    /// on: Skeen 1981
    ///
    /// Skeen's termination protocol: one of them collects all states first.
    #[word("on", "开启：Skeen 1981")]
    On,
    /// quorum: Skeen 1982
    ///
    /// Skeen's quorum protocol: and needs enough of them.
    #[word("quorum", "法定人数：Skeen 1982")]
    Quorum,
}

/// What is not so by default: one line of the protocol, written wrongly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// acknowledge preCommit before it is on disk
    #[mistake("reply-before-fsync", "PRECOMMIT 尚未落盘就应答", claim::AGREEMENT)]
    ReplyBeforeFsync,
    /// go on when a majority said yes
    #[mistake("commit-on-majority", "多数赞成就继续", claim::ALL_VOTED_YES)]
    CommitOnMajority,
    /// participants wait half as long as the coordinator
    #[mistake("impatient-participants", "参与者只等协调者一半的时间", claim::AGREEMENT)]
    ImpatientParticipants,
    /// back in READY, abort alone
    #[mistake("ready-decides-alone", "恢复后处于 READY 就自行中止", claim::AGREEMENT)]
    ReadyDecidesAlone,
    /// commit at the first PRECOMMIT seen
    #[mistake("commit-without-moving", "看到一个 PRECOMMIT 就直接提交", NOBODY_LAGS)]
    CommitWithoutMoving,
    /// quorums of half the databases
    #[mistake("small-quorums", "一半数据库就算法定人数", claim::AGREEMENT)]
    SmallQuorums,
    /// PRECOMMIT and PREABORT do not bar each other
    #[mistake("ignores-preabort", "PRECOMMIT 与 PREABORT 互不排斥", claim::AGREEMENT)]
    IgnoresPreAbort,
    /// a late word overrides one's own decision
    #[mistake("takes-back", "迟到的命令推翻自己已作的决定", claim::IRREVOCABLE)]
    TakesBack,
    /// no decision yet means abort
    #[mistake("presumes-abort", "还没有决定就当作中止", claim::ABORT_HAS_A_REASON)]
    PresumesAbort,
    /// forget once everybody has been told
    #[mistake("forgets-early", "通知完所有人就忘记", claim::FORGETTING)]
    ForgetsEarly,
    /// let go of locks after the acknowledgement
    #[mistake("release-after-pre-commit", "应答 preCommit 之后就放锁", claim::LOCKS)]
    ReleaseAfterPreCommit,
}

impl Settings {
    /// The shop.
    pub fn business(&self) -> Business {
        Business { databases: self.participants, rows: self.rows, orders: self.orders, refuses: self.refuse.0 }
    }

    /// Whether the participants end a transaction together when the coordinator is silent.
    pub fn terminates(&self) -> bool {
        self.termination != TerminationMode::Off
    }

    /// Vc and Va, where quorums decide.
    pub fn quorums(&self) -> Option<(usize, usize)> {
        let (commit, abort) = self.vc_and_va();
        (self.termination == TerminationMode::Quorum).then_some((usize::from(commit), usize::from(abort)))
    }

    /// How many sites in PRECOMMIT make a commit, and how many in PREABORT an abort.
    fn vc_and_va(&self) -> (u8, u8) {
        let set = |number: u8, default: u8| match number {
            _ if self.mistake == Mistake::SmallQuorums => (self.participants / 2).max(1),
            0 => default,
            number => number,
        };
        let commit = set(self.commit_quorum, self.participants / 2 + 1);
        (commit, set(self.abort_quorum, (self.participants + 1).saturating_sub(commit).max(1)))
    }

    /// Whether a site in that state may not move to the opposite one any more.
    pub fn bars(&self, state: LocalState) -> bool {
        self.termination == TerminationMode::Quorum
            && self.mistake != Mistake::IgnoresPreAbort
            && matches!(state, LocalState::PreCommitted | LocalState::PreAborted)
    }

    /// Whether that participant's look in phase 1 finds nothing amiss, whatever phase 2 will find.
    pub fn trusts_at_first(&self, number: u8) -> bool {
        self.refuses_late && self.business().refuses == Some(number)
    }

    /// How long the participant of that number, from 1, waits for the next word. With a termination protocol each
    /// waits a little longer than the one before it, so that normally one of them leads.
    pub fn patience(&self, number: u8) -> Span {
        if self.mistake == Mistake::ImpatientParticipants {
            return Span::micros(self.phase_timeout.as_micros() / 2);
        }
        let stagger = if self.terminates() { self.stagger } else { Span::ZERO };
        self.participant_timeout + stagger.times(u64::from(number.saturating_sub(1)))
    }

    /// Why these values do not go together, if they do not.
    pub fn conflict(&self) -> Option<Text> {
        let databases = self.participants;
        if let Some(why) = shared::too_few(self.business()) {
            return Some(why);
        }
        let (commit, abort) = self.vc_and_va();
        if commit > databases || abort > databases {
            return Some(say!(
                "a quorum cannot be larger than the number of databases, which is {databases}",
                "法定人数不能超过数据库的数量（{databases} 个）"
            ));
        }
        let meet = u32::from(commit) + u32::from(abort) > u32::from(databases);
        (self.mistake != Mistake::SmallQuorums && !meet).then(|| {
            say!(
                "commit-quorum and abort-quorum must add up to more than {databases}, or both could be reached at once",
                "commit-quorum 与 abort-quorum 之和必须大于 {databases}，否则两者可能同时凑齐"
            )
        })
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "at-once" => self.orders > 1,
            "refuse-in" => self.refuse.0.is_some(),
            "participant-timeout" => self.mistake != Mistake::ImpatientParticipants,
            "stagger" => self.terminates() && self.mistake != Mistake::ImpatientParticipants,
            "commit-quorum" | "abort-quorum" => self.quorums().is_some() && self.mistake != Mistake::SmallQuorums,
            _ => true,
        }
    }
}
