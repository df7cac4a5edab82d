//! Parameters, deliberate mistakes and node layout.

use super::properties::property;
use faultline_components::consensus::{majority, parameters as shared};
use faultline_protocol::prelude::*;

settings! {
    /// The settings of one run, in form order.
    pub struct Settings {
        acceptors: u8 = number("acceptors", 3..=5, 3)
            .named("Acceptors", "接受者")
            .help("The number of acceptors. They also act as learners.", "接受者（Acceptor）的数量，它们同时也是学习者（Learner）。")
            .source("the minimum that tolerates one crash", "能容忍一台宕机的最小规模"),
        proposers: u8 = number("proposers", 1..=3, 2)
            .named("Proposers", "提议者")
            .help("The number of proposers. Their values are X, Y and Z, in that order.", "提议者（Proposer）的数量，依次提议 X、Y、Z。")
            .source("the minimum for contention", "产生竞争所需的最少数量"),
        quorums: Quorums = choice("quorums")
            .named("Quorums", "Quorum 规则")
            .help(
                "The quorum sizes of phase 1 and phase 2. The two quorums must intersect.",
                "两个阶段各需要多少个接受者。两个 Quorum 必须有交集。",
            )
            .cited("Howard, Malkhi, Spiegelman, Flexible Paxos, 2016"),
        retry: Retry = choice("retry")
            .named("Retry strategy", "重试策略")
            .help("Which proposers start a new round after a rejection, and when.", "提案被拒绝后，由哪些提议者重试，以及何时重试。")
            .cited("Lamport, Paxos Made Simple, 2001, §2.4"),
        timeout: Span = time("timeout", Span::millis(1)..=DURATION_MAX, Span::millis(100))
            .named("Timeout", "超时时间")
            .help(
                "How long a proposer waits for a quorum before it starts a new round. It retransmits once before that.",
                "提议者等待 Quorum 响应的时间。等待期间会重发一次请求，超时后开始新一轮。",
            )
            .source("about five round trips", "约五次往返"),
        back_off: Span = time("backoff", Span::millis(1)..=DURATION_MAX, Span::millis(100))
            .named("Backoff", "退避时间")
            .help(
                "The maximum random delay before a new round. It doubles each round, up to 16 times this value.",
                "新一轮之前随机退避的上限。每轮翻倍，最多 16 倍。",
            )
            .source("same as the timeout", "与超时时间相同"),
        second_starts: Span = time("p2-starts", Span::ZERO..=DURATION_MAX, Span::millis(100))
            .named("Proposer 2 start time", "提议者 2 开始时间")
            .help("When Proposer 2 gets its client's request. Proposer 1 starts immediately.", "提议者 2 何时收到客户端请求。提议者 1 立即开始。"),
        third_starts: Span = time("p3-starts", Span::ZERO..=DURATION_MAX, Span::millis(200))
            .named("Proposer 3 start time", "提议者 3 开始时间")
            .help("When Proposer 3 gets its client's request.", "提议者 3 何时收到客户端请求。"),
        answers_early: bool = either("answer", const { &[
            word("after-fsync", "after fsync", "落盘之后"),
            wrong("before-fsync", "before fsync", "落盘之前", property::ONE_VALUE),
        ] })
            .named("Acceptor response timing", "接受者响应时机")
            .help("Whether an acceptor persists its state before it responds.", "接受者是否先落盘再响应。")
            .cited("Lamport, Paxos Made Simple, 2001, §2.5"),
        slow_disk: u8 = shared::slow_disk(5).help(
            "The acceptor and the proposer with this ID have disks that are 30 times slower. 0 means no slow disks.",
            "指定一个 ID，对应的接受者和提议者磁盘慢 30 倍；0 表示没有慢盘。",
        ),
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// The quorum sizes of the two phases.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Quorums {
    /// majorities
    #[word("majority", "多数派")]
    Majority,
    /// 3 of 4 to promise, 2 to accept
    #[word("3-and-2", "4 台中 3 台承诺、2 台接受")]
    ThreeAndTwo,
}

/// The retry strategy after a rejection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Retry {
    /// randomised backoff
    #[word("random-wait", "随机退避后重试")]
    RandomWait,
    /// immediate retry
    #[word("at-once", "立即重试")]
    AtOnce,
    /// only Proposer 1 retries
    #[word("one-leader", "只有提议者 1 重试")]
    OneLeader,
}

/// A deliberate one-line bug in the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// a majority is computed as n / 2, rounded down
    #[mistake("half", "把一半（向下取整）当作多数派", property::ONE_VALUE)]
    Half,
    /// an acceptor ignores its promise
    #[mistake("ignore-promise", "接受提案时不检查承诺", property::PROMISES)]
    IgnorePromise,
    /// a proposer always proposes its own value
    #[mistake("own-value", "总是提议自己的值", property::ONE_VALUE)]
    OwnValue,
    /// a proposer adopts any reported value, not the highest-numbered
    #[mistake("any-value", "任取一个已接受的值，而非编号最大的", property::HIGHEST)]
    AnyValue,
    /// a proposer reuses proposal numbers after a restart
    #[mistake("reuse-number", "提议者重启后重复使用编号", property::ONE_PER_NUMBER)]
    ReuseNumber,
    /// an acceptor loses its state on restart
    #[mistake("forget", "接受者重启后丢失状态", property::ONE_VALUE)]
    Forget,
    /// a proposer counts stale promises
    #[mistake("any-answer", "计入旧编号的承诺", property::ONE_VALUE)]
    AnyAnswer,
    /// an acceptor accepts without updating its promised number
    #[mistake("low-promise", "接受提案时不更新承诺编号", property::ONE_VALUE)]
    LowPromise,
    /// Prepare carries a value that acceptors treat as accepted
    #[mistake("prepare-with-value", "把 Prepare 携带的值当作已接受的值", property::SAFE)]
    PrepareWithValue,
    /// acceptances are counted by value, not by proposal number
    #[mistake("count-by-value", "按值而非提案编号统计多数派", property::ANNOUNCED)]
    CountByValue,
}

const PROPOSER_NAMES: [&str; 3] = ["p1", "p2", "p3"];
const ACCEPTOR_NAMES: [&str; 5] = ["a1", "a2", "a3", "a4", "a5"];

impl Settings {
    /// The proposers, with their numbers from 1.
    pub fn proposers(&self) -> impl Iterator<Item = (u8, &'static str)> + use<> {
        (1..=self.proposers).zip(PROPOSER_NAMES)
    }

    /// Acceptors follow the proposers in node order.
    pub fn acceptors(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.proposers..self.proposers + self.acceptors).map(NodeId)
    }

    pub fn acceptor_names(&self) -> impl Iterator<Item = (u8, &'static str)> + use<> {
        (1..=self.acceptors).zip(ACCEPTOR_NAMES)
    }

    /// When a proposer gets its client's request.
    pub fn starts(&self, proposer: u8) -> Span {
        match proposer {
            1 => Span::ZERO,
            2 => self.second_starts,
            _ => self.third_starts,
        }
    }

    /// The phase 1 quorum size.
    pub fn promises(&self) -> usize {
        match self.quorums {
            Quorums::Majority => majority(self.acceptors.into()),
            Quorums::ThreeAndTwo => 3,
        }
    }

    /// The phase 2 quorum size.
    pub fn acceptances(&self) -> usize {
        match self.quorums {
            Quorums::Majority => majority(self.acceptors.into()),
            Quorums::ThreeAndTwo => 2,
        }
    }

    /// Why these settings are incompatible, if they are.
    pub fn conflict(&self) -> Option<Text> {
        if self.quorums == Quorums::ThreeAndTwo && self.acceptors != 4 {
            return Some(Text::new(
                "Quorums of 3 and 2 need exactly 4 acceptors: set acceptors to 4",
                "“3 台承诺、2 台接受”只适用于 4 个接受者：请把接受者设为 4",
            ));
        }
        if self.slow_disk > self.acceptors {
            let acceptors = self.acceptors;
            return Some(say!("There are only {acceptors} acceptors.", "只有 {acceptors} 个接受者。"));
        }
        let response_time = self.latency + self.latency + self.fsync;
        (self.timeout <= response_time).then(|| {
            say!(
                "A response takes {response_time}: set a longer timeout",
                "一次响应需要 {response_time}：请调大超时时间"
            )
        })
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "p2-starts" | "p3-starts" if self.is_sandbox => false,
            "backoff" => self.retry != Retry::AtOnce,
            "p2-starts" => self.proposers >= 2,
            "p3-starts" => self.proposers >= 3,
            _ => true,
        }
    }
}
