//! The protocol's parameters: what may be set, the defaults with where they come from, and the values of one run.

use super::properties::{COMMITTED_STAYS, ELECTIONS_GO_ON, LEASE_ENDS, LINEARIZABLE, ONE_LEADER, REPLICATION_GOES_ON};
use faultline_components::consensus::{client, parameters as shared};
use faultline_protocol::prelude::*;

/// The most servers.
pub const SERVERS_MAX: u8 = 7;

settings! {
    /// The parameters, in the order of the form, and their values in one run, as every node is told them.
    pub struct Settings {
        servers: u8 = number("servers", 1..=SERVERS_MAX as u32, 3)
            .named("Servers", "服务器数量")
            .help(
                "How many servers have the log. A majority must agree; four survive no more crashes than three.",
                "有几台服务器保存日志。多数派同意才算数；四台能容忍的宕机数并不比三台多。",
            )
            .source("the smallest group that survives a crash", "能容忍一台宕机的最小规模"),
        /// Of the server whose first election time-out is the shortest; 0 leaves it to chance.
        first: u8 = number("candidate", 0..=SERVERS_MAX as u32, 1)
            .named("First candidate", "首个候选者")
            .help(
                "Which server's time-out ends first at the start, so that it will lead; 0 leaves it to chance.",
                "启动后哪台服务器最先选举超时，从而当选；0 表示随机。",
            ),
        /// How many of them belong to the group at the start; 0 is all.
        members_at_start: u8 = shared::members(SERVERS_MAX),
        commands: u32 = number("commands", 0..=10_000, 3)
            .named("Additions", "加一次数")
            .help("How often a client adds one to the counter.", "客户端给计数器加一的次数。"),
        queries: u32 = number("queries", 0..=10_000, 0)
            .named("Reads", "读取次数")
            .help("How often a second client reads the counter.", "另一个客户端读取计数器的次数。"),
        interval: Span = shared::INTERVAL,
        patience: Span = shared::PATIENCE,
        election: Span = time("election", Span::millis(1)..=Span::seconds(60), Span::millis(150))
            .named("Election time-out", "选举超时")
            .help(
                "How long a server waits for a leader, at the least, before it stands for election.",
                "服务器至少等多久没有领导者的消息才会参选。",
            )
            .cited("Ongaro, Ousterhout 2014: Raft, extended version, §9.3: 150 to 300 ms"),
        spread: Span = time("spread", Span::ZERO..=Span::seconds(60), Span::millis(150))
            .named("Random part", "随机部分")
            .help(
                "Up to so much longer, drawn anew each time: so servers rarely stand for election at once.",
                "在此基础上每次随机增加的上限：这样很少有服务器同时参选。",
            )
            .cited("Ongaro, Ousterhout 2014: Raft, extended version, §5.2"),
        beat: Span = time("heartbeat", Span::millis(1)..=Span::seconds(60), Span::millis(50))
            .named("Heartbeat", "心跳间隔")
            .help("How often a leader shows that it is there.", "领导者多久发一次心跳。")
            .source("a third of the election time-out", "选举超时的三分之一"),
        pre_vote: PreVote = choice("pre-vote")
            .named("Pre-vote", "预投票（PreVote）")
            .help(
                "Before it begins a new term, a server asks whether it would win. Whoever still hears a leader says no, \
                 unless only logs are compared.",
                "服务器先问能否当选，确认之后才开始新的任期。还能听到领导者的服务器会拒绝，除非只比较日志。",
            )
            .cited("Ongaro 2014: Consensus: Bridging Theory and Practice, §9.6; etcd 3.5: --pre-vote"),
        steps_down: bool = on("step-down")
            .named("Leader steps down", "领导者退位")
            .help(
                "A leader that has not heard from a majority for an election time-out gives up.",
                "领导者在一个选举超时内没有收到多数派的回应，就主动退位。",
            )
            .cited("Ongaro 2014, §6.2; etcd-io/raft: CheckQuorum"),
        ignores_votes: bool = on("ignore-votes")
            .named("Ignore votes while led", "有领导者时不理会投票请求")
            .help(
                "A server that has just heard from its leader takes no notice of who else would lead.",
                "刚收到领导者消息的服务器，不理会别人的投票请求。",
            )
            .cited("Ongaro 2014, §4.2.3; etcd-io/raft: CheckQuorum"),
        no_op: bool = on("no-op")
            .named("Empty entry at election", "当选后的空条目")
            .help(
                "A new leader writes an entry that does nothing: with it all earlier ones are committed.",
                "新领导者先写入一个空条目，随之提交此前的所有条目。",
            )
            .cited("Ongaro, Ousterhout 2014: Raft, extended version, §8"),
        batch: u32 = number("batch", 1..=10_000, 64)
            .named("Entries per message", "每条消息的条目数")
            .help("How many entries an append carries at most.", "一条追加消息最多携带多少条目。")
            .cited("hashicorp/raft: MaxAppendEntries, 64"),
        hints: bool = on("hints")
            .named("Hints", "冲突提示")
            .help(
                "A follower that refuses says where the logs may be equal; without that the leader goes back one by one.",
                "跟随者拒绝时提示日志可能一致的位置；没有提示，领导者只能一条一条往回退。",
            )
            .cited("Ongaro, Ousterhout 2014: Raft, extended version, §5.3"),
        reads: Reads = choice("reads")
            .named("Reads", "读取方式")
            .help(
                "How a leader makes sure that what it answers is current.",
                "领导者怎样保证读到的是最新值。",
            )
            .cited("Ongaro 2014, §6.4; etcd-io/raft: ReadOnlySafe"),
        /// Whom the client that reads asks first; 0 is as the other client, and only leaders answer.
        reads_at: u8 = number("reads-at", 0..=SERVERS_MAX as u32, 0)
            .named("Read at server", "在哪台服务器读取")
            .help(
                "Whom the reading client asks first. Followers then answer too: they ask the leader how much is committed. \
                 With 0 only leaders answer.",
                "读取的客户端先问哪台服务器。这时跟随者也答复读取：先向领导者询问提交位置。0 表示只由领导者答复。",
            )
            .cited("Ongaro 2014, §6.4"),
        lease: Span = time("lease", Span::ZERO..=Span::seconds(60), Span::millis(135))
            .named("Lease", "租约")
            .help(
                "How long after it asked a majority a leader may answer reads alone. It must end before anyone else can \
                 be elected.",
                "领导者问过多数派之后，多久之内可以独自答复读取。必须在别人可能当选之前结束。",
            )
            .source("nine tenths of the election time-out, for clocks that differ", "选举超时的九成，为时钟误差留余量"),
        snapshot_every: u32 = number("snapshot", 0..=1_000_000, 0)
            .named("Snapshot after", "快照间隔")
            .help(
                "After how many entries a server keeps its state instead of them; 0 is never.",
                "每应用多少条目就做一次快照并清理日志；0 表示从不。",
            )
            .source(
                "etcd 3.6: 10,000 entries (100,000 in 3.5), more than a short run has",
                "etcd 3.6：10,000 条（3.5 是 100,000 条），短时间的运行达不到",
            ),
        sessions: bool = unless("sessions", const { &[
            word("on", "on", "开启"),
            wrong("off", "off", "关闭", LINEARIZABLE),
        ] })
            .named("Sessions", "客户端会话")
            .help(
                "The servers remember what each client was told, so that a command that comes twice counts once.",
                "服务器记住给每个客户端的答复，重复的命令只算一次。",
            )
            .cited("Ongaro 2014, §6.3"),
        change: ChangeOfMembers = choice("change")
            .named("Changing members", "成员变更方式")
            .help(
                "One voter at a time; or any number, while old and new members must both agree.",
                "一次只变更一台；或者一次变更多台，其间新旧两组都要同意。",
            )
            .cited("Ongaro 2014: Consensus: Bridging Theory and Practice, §4.1 and §4.3"),
        learners: bool = on("learners")
            .named("New servers learn first", "新服务器先学习")
            .help(
                "A new server gets the whole log before it has a vote.",
                "新服务器先补齐日志，然后才有投票权。",
            )
            .cited("Ongaro 2014, §4.2.1"),
        own_entry_first: bool = unless("own-entry-first", const { &[
            word("on", "on", "开启"),
            wrong("off", "off", "关闭", COMMITTED_STAYS),
        ] })
            .named("Own entry before a change", "变更前先提交本任期条目")
            .help(
                "A leader changes members only after an entry of its own term is committed.",
                "领导者先提交一条本任期的条目，然后才变更成员。",
            )
            .source("Ongaro, raft-dev, July 2015: a bug in single-server membership changes", "Ongaro，raft-dev 邮件列表，2015 年 7 月"),
        logs: Logs = choice("logs")
            .named("Logs at the start", "初始日志")
            .help("What the servers' disks hold at the start.", "启动时各服务器磁盘上的日志。")
            .cited("Ongaro, Ousterhout 2014: Raft, extended version, figure 7"),
        slow_disk: u8 = shared::slow_disk(SERVERS_MAX),
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// Whether a server asks before it stands for election, and what the others look at then.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum PreVote {
    /// on
    #[word("on", "开启")]
    On,
    /// off
    #[word("off", "关闭")]
    Off,
    /// compare logs only
    #[word("logs-only", "只比较日志")]
    LogsOnly,
}

/// How a leader answers reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Reads {
    /// ask a majority
    #[word("read-index", "问过多数派")]
    ReadIndex,
    /// under a lease
    #[word("lease", "凭租约")]
    Lease,
    /// through the log
    #[word("log", "写入日志")]
    Log,
    /// at once
    #[mistake("local", "直接读本地", LINEARIZABLE)]
    Local,
}

/// How the group changes its members.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum ChangeOfMembers {
    /// one by one
    #[word("one-by-one", "逐台变更")]
    OneByOne,
    /// joint consensus
    #[word("joint", "联合共识")]
    Joint,
    /// all at once
    #[mistake("at-once", "一步到位", COMMITTED_STAYS)]
    AtOnce,
}

/// What is on the disks at the start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Logs {
    /// empty
    #[word("empty", "空")]
    Empty,
    /// after years of accidents (figure 7)
    #[word("figure-7", "多年事故之后（图 7）")]
    Figure7,
}

/// What is not so by default: one line of the protocol, written wrongly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// vote twice in one term
    #[mistake("votes-twice", "同一任期投两次票", ONE_LEADER)]
    VotesTwice,
    /// answer before the vote is on disk
    #[mistake("vote-not-on-disk", "票还没落盘就答复", ONE_LEADER)]
    VoteNotOnDisk,
    /// forget the vote when a leader is heard
    #[mistake("vote-forgotten", "收到领导者消息就清掉选票", ONE_LEADER)]
    VoteForgotten,
    /// count votes of an older term
    #[mistake("old-votes-counted", "把旧任期的票也算上", ONE_LEADER)]
    OldVotesCounted,
    /// take half for a majority
    #[mistake("half-is-enough", "半数就算多数派", ONE_LEADER)]
    HalfIsEnough,
    /// take old and new members for one group
    #[mistake("union-is-enough", "把新旧成员当作一组", ONE_LEADER)]
    UnionIsEnough,
    /// vote without comparing logs
    #[mistake("logs-not-compared", "投票时不比较日志", COMMITTED_STAYS)]
    LogsNotCompared,
    /// compare logs by length alone
    #[mistake("length-only", "只比较日志长度", COMMITTED_STAYS)]
    LengthOnly,
    /// compare logs by the last term alone
    #[mistake("last-term-only", "只比较最后一条的任期", COMMITTED_STAYS)]
    LastTermOnly,
    /// answer before the entries are on disk
    #[mistake("answer-before-fsync", "条目还没落盘就答复", COMMITTED_STAYS)]
    AnswerBeforeFsync,
    /// take a heartbeat for proof that the logs are equal
    #[mistake("previous-not-checked", "收到心跳就当作日志一致", COMMITTED_STAYS)]
    PreviousNotChecked,
    /// commit up to the own last entry
    #[mistake("commits-own-last", "提交到自己的最后一条", COMMITTED_STAYS)]
    CommitsOwnLast,
    /// confirm the own last entry
    #[mistake("confirms-own-last", "答复时报告自己的最后一条", COMMITTED_STAYS)]
    ConfirmsOwnLast,
    /// take a refused entry for a confirmed one
    #[mistake("refusal-confirms", "把被拒绝的位置当作已确认", COMMITTED_STAYS)]
    RefusalConfirms,
    /// take an answer for all that the log holds by now
    #[mistake("confirms-all", "把答复当作确认了当前整个日志", COMMITTED_STAYS)]
    ConfirmsAll,
    /// take entries from a leader of an older term
    #[mistake("old-leader-heard", "接受旧任期领导者的条目", COMMITTED_STAYS)]
    OldLeaderHeard,
    /// cut the log at every append
    #[mistake("cuts-always", "每次追加都截断日志", COMMITTED_STAYS)]
    CutsAlways,
    /// commit entries of older terms by counting
    #[mistake("older-terms-counted", "按副本数提交旧任期的条目", COMMITTED_STAYS)]
    OlderTermsCounted,
    /// count answers of an older term
    #[mistake("old-answers-counted", "把旧任期的答复也算上", COMMITTED_STAYS)]
    OldAnswersCounted,
    /// count the leader's own copy before it is on disk
    #[mistake("counts-itself-early", "领导者自己还没落盘就计入", COMMITTED_STAYS)]
    CountsItselfEarly,
    /// read before an entry of the own term is committed
    #[mistake("reads-too-early", "本任期尚无提交就答复读取", LINEARIZABLE)]
    ReadsTooEarly,
    /// start again in term 0
    #[mistake("term-lost", "重启后任期归零", ONE_LEADER)]
    TermLost,
    /// trust the lease again after a hand-over has failed
    #[mistake("lease-after-hand-over", "移交失败后继续使用租约", LEASE_ENDS)]
    LeaseAfterHandOver,
    /// vote only for a log that is newer
    #[mistake("strictly-newer", "只投给日志比自己新的", ELECTIONS_GO_ON)]
    StrictlyNewer,
    /// keep the vote in a new term
    #[mistake("vote-kept", "进入新任期不清空选票", ELECTIONS_GO_ON)]
    VoteKept,
    /// restart the election timer at any message of a server
    #[mistake("timer-restarted", "任何服务器的消息都重置选举计时器", ELECTIONS_GO_ON)]
    TimerRestarted,
    /// leave pre-votes of an older term unanswered
    #[mistake("old-pre-votes-dropped", "不答复旧任期的预投票", ELECTIONS_GO_ON)]
    OldPreVotesDropped,
    /// never go back after a refusal
    #[mistake("never-goes-back", "被拒绝后从不回退", REPLICATION_GOES_ON)]
    NeverGoesBack,
    /// go back after an old refusal too
    #[mistake("old-refusals-heeded", "收到过时的拒绝也回退", REPLICATION_GOES_ON)]
    OldRefusalsHeeded,
    /// keep a log that conflicts with a snapshot
    #[mistake("conflicting-log-kept", "保留与快照冲突的日志", REPLICATION_GOES_ON)]
    ConflictingLogKept,
}

impl Settings {
    /// What a client is told.
    pub fn client(&self, name: &'static str, reads: bool) -> client::Setup {
        client::Setup {
            name,
            reads,
            wanted: if reads { self.queries } else { self.commands },
            servers: self.servers,
            first: if reads && self.reads_at > 0 { self.reads_at } else { self.first },
            begins: client::after_election(self.election, self.latency, self.fsync),
            interval: self.interval,
            patience: self.patience,
            again: self.beat,
        }
    }

    /// How many servers belong to the group at the start, from the first on.
    pub fn members(&self) -> u8 {
        if self.members_at_start == 0 { self.servers } else { self.members_at_start }
    }

    /// Why these values do not go together, if they do not.
    pub fn conflict(&self) -> Option<Text> {
        let servers = self.servers;
        if self.first.max(self.slow_disk).max(self.members_at_start).max(self.reads_at) > servers {
            return Some(say!("There are {servers} servers only.", "只有 {servers} 台服务器。"));
        }
        (self.beat >= self.election).then(|| {
            Text::new(
                "Heartbeats must come more often than elections: set a shorter heartbeat or a longer election time-out.",
                "心跳间隔必须小于选举超时：请缩短心跳间隔，或加长选举超时。",
            )
        })
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "interval" => self.commands > 1 || self.queries > 0,
            "reads-at" => self.queries > 0,
            "lease" => self.reads == Reads::Lease,
            _ => true,
        }
    }
}
