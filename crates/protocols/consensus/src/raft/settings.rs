//! Raft's parameters, their defaults and sources, and the mistakes that can be switched on.

use super::properties::{
    ELECTION_PROGRESS, ELECTION_SAFETY, LEADER_COMPLETENESS, LEASE_REVOCATION, LINEARIZABLE, REPLICATION_PROGRESS,
};
use faultline_components::consensus::{client, parameters as shared};
use faultline_protocol::prelude::*;

/// The maximum cluster size.
pub const SERVERS_MAX: u8 = 7;

settings! {
    /// The parameter values of one run, in the order of the form.
    pub struct Settings {
        servers: u8 = number("servers", 1..=SERVERS_MAX as u32, 3)
            .named("Servers", "服务器数量")
            .help(
                "The cluster size. A quorum is a majority, so four servers tolerate no more crashes than three.",
                "集群的节点数。提交需要多数派同意，因此四个节点的容错能力与三个节点相同。",
            )
            .source("the smallest cluster that tolerates a crash", "能容忍一台宕机的最小集群"),
        /// The server whose first election timeout is the shortest; 0 for random timeouts.
        first: u8 = number("candidate", 0..=SERVERS_MAX as u32, 1)
            .named("First candidate", "首个 Candidate")
            .help(
                "The server that times out first at startup, and so becomes the leader; 0 means random.",
                "启动后最先触发选举超时并当选的服务器；0 表示随机。",
            ),
        /// The size of the initial configuration; 0 for all servers.
        members_at_start: u8 = shared::members(SERVERS_MAX),
        commands: u32 = number("commands", 0..=10_000, 3)
            .named("Client writes", "写请求数")
            .help("How many times the client increments the counter.", "客户端给计数器加一的次数。"),
        queries: u32 = number("queries", 0..=10_000, 0)
            .named("Client reads", "读请求数")
            .help("How many times a second client reads the counter.", "另一个客户端读取计数器的次数。"),
        interval: Span = shared::INTERVAL,
        /// The request timeout.
        timeout: Span = shared::TIMEOUT,
        election: Span = time("election", Span::millis(1)..=DURATION_MAX, Span::millis(150))
            .named("Election timeout", "选举超时")
            .help(
                "The minimum time that a follower waits to hear from a leader before it starts an election.",
                "Follower 收不到 Leader 的消息时，发起选举前的最短等待时间。",
            )
            .cited("Ongaro, Ousterhout 2014, §9.3: 150 to 300 ms; etcd: --election-timeout"),
        spread: Span = time("spread", Span::ZERO..=DURATION_MAX, Span::millis(150))
            .named("Election timeout jitter", "选举超时随机范围")
            .help(
                "The maximum random time added to each election timeout, which makes split votes rare.",
                "选举超时随机增量的上限，用于降低选票被瓜分的概率。",
            )
            .cited("Ongaro, Ousterhout 2014: Raft, extended version, §5.2"),
        heartbeat_interval: Span = time("heartbeat", Span::millis(1)..=DURATION_MAX, Span::millis(50))
            .named("Heartbeat interval", "心跳间隔")
            .help("The time between the leader's heartbeats.", "Leader 发送心跳的间隔。")
            .source("a third of the election timeout; etcd: --heartbeat-interval", "选举超时的三分之一；etcd：--heartbeat-interval"),
        pre_vote: PreVote = choice("pre-vote")
            .named("PreVote", "预投票（PreVote）")
            .help(
                "A server checks that it could win an election before it increments its term. Servers that still hear from a leader deny the PreVote, unless they are configured to check only the candidate's log.",
                "服务器先确认自己能当选，再增加任期。仍能收到 Leader 心跳的节点会拒绝预投票，除非此项设为“只比较日志”。",
            )
            .cited("Ongaro 2014: Consensus: Bridging Theory and Practice, §9.6; etcd 3.5: --pre-vote"),
        steps_down: bool = on("step-down")
            .named("CheckQuorum", "多数派检查（CheckQuorum）")
            .help(
                "A leader steps down if it doesn't hear from a majority within an election timeout.",
                "Leader 在一个选举超时内收不到多数派的响应，就主动退位。",
            )
            .cited("Ongaro 2014, §6.2; etcd-io/raft: CheckQuorum"),
        ignores_votes: bool = on("ignore-votes")
            .named("Leader stickiness", "Leader 粘性")
            .help(
                "A server that has heard from the leader within the election timeout ignores RequestVote and PreVote.",
                "节点若在选举超时时间内收到过 Leader 的消息，就会忽略 RequestVote 和 PreVote。",
            )
            .cited("Ongaro 2014, §4.2.3; etcd-io/raft: CheckQuorum"),
        no_op: bool = on("no-op")
            .named("No-op on election", "当选后追加空日志")
            .help(
                "A new leader appends a no-op entry. Committing it also commits the entries of earlier terms.",
                "新 Leader 先追加一条空日志（no-op），它提交时，之前任期的日志也一并提交。",
            )
            .cited("Ongaro, Ousterhout 2014: Raft, extended version, §8"),
        batch: u32 = number("batch", 1..=10_000, 64)
            .named("Entries per message", "每条消息的条目数")
            .help("The maximum number of entries in one AppendEntries.", "一次 AppendEntries 最多携带的日志条数。")
            .cited("hashicorp/raft: MaxAppendEntries, 64"),
        hints: bool = on("hints")
            .named("Fast log backtracking", "日志快速回退")
            .help(
                "A rejection includes a hint at the last index where the two logs may match. Without the hint, the leader decrements nextIndex one entry at a time.",
                "Follower 拒绝时带上日志可能匹配的位置；否则 Leader 每次只能把 nextIndex 减一。",
            )
            .cited("Ongaro, Ousterhout 2014: Raft, extended version, §5.3"),
        reads: Reads = choice("reads")
            .named("Read mode", "读取方式")
            .help(
                "How the leader ensures that a read is linearizable.",
                "Leader 保证线性一致读的方式。",
            )
            .cited("Ongaro 2014, §6.4; etcd-io/raft: ReadOnlySafe, ReadOnlyLeaseBased"),
        /// The server that the reading client tries first; 0 if only the leader serves reads.
        reads_at: u8 = number("reads-at", 0..=SERVERS_MAX as u32, 0)
            .named("Read target", "处理读请求的服务器")
            .help(
                "The server that the client sends reads to first. Setting this enables follower reads: the follower gets a read index from the leader. 0 means only the leader serves reads.",
                "客户端发起读请求时首先访问的服务器。设置后 Follower 也可处理读请求，但要先向 Leader 获取 ReadIndex。0 表示只由 Leader 处理。",
            )
            .cited("Ongaro 2014, §6.4"),
        lease: Span = time("lease", Span::ZERO..=DURATION_MAX, Span::millis(135))
            .named("Leader lease", "Leader 租约")
            .help(
                "How long the leader may serve reads locally, measured from when it sent the last heartbeat acknowledged by a majority. The lease must expire before another leader can be elected.",
                "心跳得到多数派确认后，Leader 可直接读取本地数据的时长，从发出心跳时算起。租约必须在新 Leader 可能当选之前到期。",
            )
            .source("90% of the election timeout, to allow for clock drift", "选举超时的 90%，为时钟漂移留余量"),
        snapshot_every: u32 = number("snapshot", 0..=1_000_000, 0)
            .named("Snapshot interval", "快照间隔")
            .help(
                "The number of applied entries after which a server takes a snapshot and compacts its log; 0 disables snapshots.",
                "每应用多少条日志就生成快照并压缩日志；0 表示禁用。",
            )
            .source(
                "etcd 3.6: --snapshot-count, 10,000 (100,000 in 3.5), never reached in a short run",
                "etcd 3.6：--snapshot-count，10,000 条（3.5 是 100,000 条），短时间运行不会达到该阈值",
            ),
        sessions: bool = unless("sessions", const { &[
            word("on", "on", "开启"),
            wrong("off", "off", "关闭", LINEARIZABLE),
        ] })
            .named("Client sessions", "客户端会话")
            .help(
                "The state machine keeps each client's last request number and response, so a retried command is \
                 applied only once.",
                "状态机记录每个客户端最近的请求序号和响应，重试的命令只执行一次。",
            )
            .cited("Ongaro 2014, §6.3"),
        change: ChangeOfMembers = choice("change")
            .named("Membership changes", "成员变更方式")
            .help(
                "Single-server changes add or remove one voter at a time. Joint consensus changes any number, and \
                 needs majorities of both the old and the new configuration.",
                "单节点变更一次只增删一个节点；联合共识可以一次变更多个节点，期间需要同时得到新、旧配置中多数派的同意。",
            )
            .cited("Ongaro 2014: Consensus: Bridging Theory and Practice, §4.1 and §4.3"),
        learners: bool = on("learners")
            .named("Join as learner", "先作为 Learner 加入")
            .help(
                "A new server catches up as a non-voting learner before it becomes a voter.",
                "新节点先作为不参与投票的 Learner 追平日志，再获得投票权。",
            )
            .cited("Ongaro 2014, §4.2.1"),
        own_entry_first: bool = unless("own-entry-first", const { &[
            word("on", "on", "开启"),
            wrong("off", "off", "关闭", LEADER_COMPLETENESS),
        ] })
            .named("Commit before reconfiguring", "变更前先提交本任期日志")
            .help(
                "A leader starts a membership change only after it has committed an entry in its current term.",
                "Leader 先提交一条当前任期的日志，才开始成员变更。",
            )
            .source("Ongaro, raft-dev, July 2015: a bug in single-server membership changes", "Ongaro，raft-dev 邮件列表，2015 年 7 月"),
        logs: Logs = choice("logs")
            .named("Initial logs", "初始日志")
            .help("The logs on the servers' disks at startup.", "启动时各服务器磁盘上的日志。")
            .cited("Ongaro, Ousterhout 2014: Raft, extended version, Figure 7"),
        slow_disk: u8 = shared::slow_disk(SERVERS_MAX),
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// Whether elections begin with a PreVote round, and what its receivers check.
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

/// The read mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Reads {
    /// ReadIndex
    #[word("read-index", "ReadIndex")]
    ReadIndex,
    /// lease read
    #[word("lease", "租约读")]
    Lease,
    /// through the log
    #[word("log", "日志读")]
    Log,
    /// local read
    #[mistake("local", "本地读", LINEARIZABLE)]
    Local,
}

/// The membership change algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum ChangeOfMembers {
    /// single-server
    #[word("one-by-one", "单节点变更")]
    OneByOne,
    /// joint consensus
    #[word("joint", "联合共识")]
    Joint,
    /// all at once
    #[mistake("at-once", "直接切换", LEADER_COMPLETENESS)]
    AtOnce,
}

/// The initial logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Logs {
    /// empty
    #[word("empty", "空")]
    Empty,
    /// divergent (Figure 7)
    #[word("figure-7", "互不一致（图 7）")]
    Figure7,
}

/// Implementation bugs that can be switched on, each in one line of the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// vote twice in one term
    #[mistake("votes-twice", "同一任期投两次票", ELECTION_SAFETY)]
    VotesTwice,
    /// grant a vote before persisting it
    #[mistake("vote-not-on-disk", "选票未落盘就响应", ELECTION_SAFETY)]
    VoteNotOnDisk,
    /// clear votedFor on hearing from a leader
    #[mistake("vote-forgotten", "收到 Leader 消息就清空 votedFor", ELECTION_SAFETY)]
    VoteForgotten,
    /// count votes from an older term
    #[mistake("old-votes-counted", "计入旧任期的选票", ELECTION_SAFETY)]
    OldVotesCounted,
    /// treat exactly half as a majority
    #[mistake("half-is-enough", "把恰好半数当作多数派", ELECTION_SAFETY)]
    HalfIsEnough,
    /// use a single majority across old and new members
    #[mistake("union-is-enough", "新旧配置合并计算多数派", ELECTION_SAFETY)]
    UnionIsEnough,
    /// vote without comparing logs
    #[mistake("logs-not-compared", "投票时不比较日志", LEADER_COMPLETENESS)]
    LogsNotCompared,
    /// compare logs by length only
    #[mistake("length-only", "只比较日志长度", LEADER_COMPLETENESS)]
    LengthOnly,
    /// compare logs by last term only
    #[mistake("last-term-only", "只比较 lastLogTerm", LEADER_COMPLETENESS)]
    LastTermOnly,
    /// acknowledge entries before fsync
    #[mistake("answer-before-fsync", "日志未落盘就确认", LEADER_COMPLETENESS)]
    AnswerBeforeFsync,
    /// skip the consistency check on heartbeats
    #[mistake("previous-not-checked", "心跳跳过一致性检查", LEADER_COMPLETENESS)]
    PreviousNotChecked,
    /// commit up to the follower's last entry
    #[mistake("commits-own-last", "Follower 直接提交全部本地日志", LEADER_COMPLETENESS)]
    CommitsOwnLast,
    /// acknowledge the follower's last index
    #[mistake("confirms-own-last", "Follower 确认时返回本地日志末尾的索引", LEADER_COMPLETENESS)]
    ConfirmsOwnLast,
    /// advance matchIndex on a rejection
    #[mistake("refusal-confirms", "被拒绝也推进 matchIndex", LEADER_COMPLETENESS)]
    RefusalConfirms,
    /// set matchIndex to the leader's last index
    #[mistake("confirms-all", "matchIndex 直接设为 Leader 日志末尾", LEADER_COMPLETENESS)]
    ConfirmsAll,
    /// accept AppendEntries with a stale term
    #[mistake("old-leader-heard", "接受旧任期的 AppendEntries", LEADER_COMPLETENESS)]
    OldLeaderHeard,
    /// truncate the log on every AppendEntries
    #[mistake("cuts-always", "每次 AppendEntries 都截断日志", LEADER_COMPLETENESS)]
    CutsAlways,
    /// commit entries from older terms by counting replicas
    #[mistake("older-terms-counted", "按副本数提交旧任期的日志", LEADER_COMPLETENESS)]
    OlderTermsCounted,
    /// count acknowledgements from an older term
    #[mistake("old-answers-counted", "把旧任期的 ack 计入多数派", LEADER_COMPLETENESS)]
    OldAnswersCounted,
    /// the leader counts itself before fsync
    #[mistake("counts-itself-early", "Leader 未落盘就把自己计入多数派", LEADER_COMPLETENESS)]
    CountsItselfEarly,
    /// serve reads before committing an entry in the current term
    #[mistake("reads-too-early", "未提交本任期日志就处理读请求", LINEARIZABLE)]
    ReadsTooEarly,
    /// restart in term 0
    #[mistake("term-lost", "重启后任期归零", ELECTION_SAFETY)]
    TermLost,
    /// reuse the lease after a failed transfer
    #[mistake("lease-after-hand-over", "Leader 转移失败后继续使用租约", LEASE_REVOCATION)]
    LeaseAfterHandOver,
    /// vote only for a strictly newer log
    #[mistake("strictly-newer", "只投给日志比自己新的节点", ELECTION_PROGRESS)]
    StrictlyNewer,
    /// keep votedFor in a new term
    #[mistake("vote-kept", "进入新任期不清空 votedFor", ELECTION_PROGRESS)]
    VoteKept,
    /// reset the election timer on any RPC
    #[mistake("timer-restarted", "任何 RPC 都重置选举计时器", ELECTION_PROGRESS)]
    TimerRestarted,
    /// ignore PreVotes with a stale term
    #[mistake("old-pre-votes-dropped", "忽略旧任期的 PreVote", ELECTION_PROGRESS)]
    OldPreVotesDropped,
    /// never lower nextIndex on a rejection
    #[mistake("never-goes-back", "被拒绝后不回退 nextIndex", REPLICATION_PROGRESS)]
    NeverGoesBack,
    /// lower nextIndex on a stale rejection
    #[mistake("old-refusals-heeded", "收到过期的拒绝响应也回退 nextIndex", REPLICATION_PROGRESS)]
    OldRefusalsHeeded,
    /// keep a log that conflicts with a snapshot
    #[mistake("conflicting-log-kept", "保留与快照冲突的日志", REPLICATION_PROGRESS)]
    ConflictingLogKept,
}

impl Settings {
    /// The setup of the writing or the reading client.
    pub fn client(&self, name: &'static str, reads: bool) -> client::Setup {
        let scripted = if reads { self.queries } else { self.commands };
        client::Setup {
            name,
            reads,
            wanted: if self.is_sandbox { client::Setup::ON_DEMAND } else { scripted },
            servers: self.servers,
            first: if reads && self.reads_at > 0 { self.reads_at } else { self.first },
            begins: client::after_election(self.election, self.latency, self.fsync),
            interval: self.interval,
            timeout: self.timeout,
            again: self.heartbeat_interval,
        }
    }

    /// The size of the initial configuration, which starts at server 1.
    pub fn members(&self) -> u8 {
        if self.members_at_start == 0 { self.servers } else { self.members_at_start }
    }

    /// An error message if the values conflict.
    pub fn conflict(&self) -> Option<Text> {
        let servers = self.servers;
        if self.first.max(self.slow_disk).max(self.members_at_start).max(self.reads_at) > servers {
            return Some(say!("There are only {servers} servers.", "集群中只有 {servers} 台服务器。"));
        }
        (self.heartbeat_interval >= self.election).then(|| {
            Text::new("The heartbeat interval must be shorter than the election timeout.", "心跳间隔必须小于选举超时。")
        })
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "commands" | "interval" if self.is_sandbox => false,
            "interval" => self.commands > 1 || self.queries > 0,
            "reads-at" => self.queries > 0,
            "lease" => self.reads == Reads::Lease,
            _ => true,
        }
    }
}
