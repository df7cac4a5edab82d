//! The protocol's parameters, its deliberate mistakes, and who takes part.

use super::properties::claim;
use faultline_components::consensus::{majority, parameters as shared};
use faultline_protocol::prelude::*;

settings! {
    /// The parameters, in the order of the form, and their values in one run, as every node is told them.
    pub struct Settings {
        acceptors: u8 = number("acceptors", 3..=5, 3)
            .named("Acceptors", "接受者")
            .help("How many servers accept proposals. They are the learners, too.", "有多少台服务器接受提案。它们也是学习者。")
            .source("the fewest that survive a crash", "能容忍一台宕机的最少台数"),
        proposers: u8 = number("proposers", 1..=3, 2)
            .named("Proposers", "提议者")
            .help("How many make proposals: p1 wants X, p2 wants Y, p3 wants Z.", "有多少个提议者：p1 想要 X，p2 想要 Y，p3 想要 Z。")
            .source("the fewest that compete", "能产生竞争的最少个数"),
        quorums: Quorums = choice("quorums")
            .named("Quorums", "多数派规则")
            .help(
                "How many must promise, and how many must accept. Two such groups always have a server in common.",
                "需要多少个承诺、多少个接受。两组之间必须至少有一台共同的服务器。",
            )
            .cited("Howard, Malkhi, Spiegelman, Flexible Paxos, 2016"),
        retry: Retry = choice("retry")
            .named("After a refusal", "被拒绝之后")
            .help("Who begins a new round, and when.", "由谁、在什么时候开始新一轮。")
            .cited("Lamport, Paxos Made Simple, 2001, §2.4"),
        timeout: Span = time("timeout", Span::millis(1)..=Span::seconds(3_600), Span::millis(100))
            .named("Time-out", "超时时间")
            .help(
                "How long a proposer waits for enough answers before it begins a new round. Before that it asks once more.",
                "提议者等待足够答复的时间，超过则开始新一轮。在此之前会再问一次。",
            )
            .source("some five round trips", "约五个来回"),
        back_off: Span = time("back-off", Span::millis(1)..=Span::seconds(60), Span::millis(100))
            .named("Random wait", "随机等待")
            .help(
                "The longest random wait before a new round. It doubles with each round, up to 16 times as much.",
                "新一轮之前随机等待的上限。每过一轮翻倍，最多 16 倍。",
            )
            .source("as the time-out", "与超时时间相同"),
        second_starts: Span = time("p2-starts", Span::ZERO..=Span::seconds(3_600), Span::millis(100))
            .named("p2 starts after", "p2 开始时间")
            .help("When the client of p2 asks. That of p1 asks at once.", "p2 的客户端何时提出请求。p1 的客户端一开始就提出。"),
        third_starts: Span = time("p3-starts", Span::ZERO..=Span::seconds(3_600), Span::millis(200))
            .named("p3 starts after", "p3 开始时间")
            .help("When the client of p3 asks.", "p3 的客户端何时提出请求。"),
        answers_early: bool = either("answer", const { &[
            word("after-fsync", "after its fsync", "落盘之后"),
            wrong("before-fsync", "before its fsync", "落盘之前", claim::ONE_VALUE),
        ] })
            .named("An acceptor answers", "接受者答复时机")
            .help("Whether it has on its disk what it says.", "答复时，内容是否已经落盘。")
            .cited("Lamport, Paxos Made Simple, 2001, §2.5"),
        slow_disk: u8 = shared::slow_disk(5).help(
            "The acceptor and the proposer of this number have disks that take thirty times as long; 0 is none.",
            "这个编号的接受者和提议者，磁盘都慢 30 倍；0 表示没有。",
        ),
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// How many must promise, and how many must accept.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Quorums {
    /// majorities
    #[word("majority", "多数派")]
    Majority,
    /// 3 of 4 promise, 2 accept
    #[word("3-and-2", "4 台中 3 台承诺、2 台接受")]
    ThreeAndTwo,
}

/// Who begins a new round after a refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Retry {
    /// anybody, after a random wait
    #[word("random-wait", "随机等待后重试")]
    RandomWait,
    /// anybody, at once
    #[word("at-once", "立即重试")]
    AtOnce,
    /// only p1
    #[word("one-leader", "只有 p1 重试")]
    OneLeader,
}

/// What is not so by default: one line of the protocol, written wrongly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// half of the acceptors, rounded down, pass for a majority
    #[mistake("half", "把一半（向下取整）当作多数派", claim::ONE_VALUE)]
    Half,
    /// an acceptor accepts whatever it has promised
    #[mistake("ignore-promise", "接受提案时不检查承诺", claim::PROMISES)]
    IgnorePromise,
    /// a proposer proposes its own value, whatever was reported
    #[mistake("own-value", "总是提议自己的值", claim::ONE_VALUE)]
    OwnValue,
    /// a proposer takes any value reported, not that of the highest number
    #[mistake("any-value", "任取一个报告的值，而不是编号最大的", claim::HIGHEST)]
    AnyValue,
    /// a proposer forgets its round when it restarts
    #[mistake("reuse-number", "提议者重启后重复使用编号", claim::ONE_PER_NUMBER)]
    ReuseNumber,
    /// an acceptor forgets everything when it restarts
    #[mistake("forget", "接受者重启后忘记一切", claim::ONE_VALUE)]
    Forget,
    /// a proposer counts promises for its earlier numbers
    #[mistake("any-answer", "把旧编号的承诺也算进来", claim::ONE_VALUE)]
    AnyAnswer,
    /// accepting does not raise the promise
    #[mistake("low-promise", "接受提案时不提高承诺", claim::ONE_VALUE)]
    LowPromise,
    /// a prepare carries a value, and counts as accepted
    #[mistake("prepare-with-value", "准备请求带上值，并当作已接受", claim::SAFE)]
    PrepareWithValue,
    /// a proposer counts who has accepted the value under any number
    #[mistake("count-by-value", "统计接受数时只看值，不看编号", claim::ANNOUNCED)]
    CountByValue,
}

const PROPOSER_NAMES: [&str; 3] = ["p1", "p2", "p3"];
const ACCEPTOR_NAMES: [&str; 5] = ["a1", "a2", "a3", "a4", "a5"];

impl Settings {
    /// The proposers, with their numbers from 1.
    pub fn proposers(&self) -> impl Iterator<Item = (u8, &'static str)> + use<> {
        (1..=self.proposers).zip(PROPOSER_NAMES)
    }

    /// The acceptors stand behind the proposers.
    pub fn acceptors(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.proposers..self.proposers + self.acceptors).map(NodeId)
    }

    pub fn acceptor_names(&self) -> impl Iterator<Item = (u8, &'static str)> + use<> {
        (1..=self.acceptors).zip(ACCEPTOR_NAMES)
    }

    /// When the client of a proposer asks.
    pub fn starts(&self, proposer: u8) -> Span {
        match proposer {
            1 => Span::ZERO,
            2 => self.second_starts,
            _ => self.third_starts,
        }
    }

    /// How many must promise before a value may be proposed.
    pub fn promises(&self) -> usize {
        match self.quorums {
            Quorums::Majority => majority(self.acceptors.into()),
            Quorums::ThreeAndTwo => 3,
        }
    }

    /// How many must accept a proposal for its value to be chosen.
    pub fn acceptances(&self) -> usize {
        match self.quorums {
            Quorums::Majority => majority(self.acceptors.into()),
            Quorums::ThreeAndTwo => 2,
        }
    }

    /// Why these values do not go together, if they do not.
    pub fn conflict(&self) -> Option<Text> {
        if self.quorums == Quorums::ThreeAndTwo && self.acceptors != 4 {
            return Some(Text::new(
                "3 promises and 2 acceptances are enough with exactly 4 acceptors: set acceptors to 4",
                "“3 台承诺、2 台接受”只适用于 4 个接受者：请把接受者设为 4",
            ));
        }
        if self.slow_disk > self.acceptors {
            let acceptors = self.acceptors;
            return Some(say!("There are {acceptors} acceptors only.", "只有 {acceptors} 个接受者。"));
        }
        let answer = self.latency + self.latency + self.fsync;
        (self.timeout <= answer).then(|| {
            say!(
                "An answer takes {answer}: a proposer must wait longer, so set the time-out higher",
                "一次答复需要 {answer}：提议者要等得更久，请调大超时时间"
            )
        })
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "back-off" => self.retry != Retry::AtOnce,
            "p2-starts" => self.proposers >= 2,
            "p3-starts" => self.proposers >= 3,
            _ => true,
        }
    }
}
