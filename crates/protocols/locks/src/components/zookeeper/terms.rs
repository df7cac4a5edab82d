//! Glossary terms for protocols that use ZooKeeper.

use faultline_protocol::prelude::*;

/// Terms for client messages, quorum messages, log records and timers.
pub const ALL: &[Term] = &[
    // Clients and servers, and the timers of the library.
    term(
        "connect",
        Text::new("connect", "建立会话"),
        Text::new("Opens a session, or resumes one on a new connection.", "创建会话，或在新连接上恢复原有会话。"),
    ),
    term(
        "connected",
        Text::new("connected", "会话有效"),
        Text::new("The session is valid, with the negotiated timeout.", "确认会话有效，并返回协商后的会话超时时间。"),
    ),
    term(
        "expired",
        Text::new("expired", "会话过期"),
        Text::new(
            "The ensemble has expired the session and deleted its ephemeral znodes.",
            "集群判定会话过期，它的临时节点随之删除。",
        ),
    ),
    term(
        "create",
        Text::same("create"),
        Text::new(
            "Creates a znode. Sequential znodes get a sequence number from the parent; ephemeral ones are deleted when the session ends.",
            "创建节点；顺序节点由父节点分配序号，临时节点在会话结束时删除。",
        ),
    ),
    term(
        "delete",
        Text::same("delete"),
        Text::new("Deletes a znode without checking its creator.", "删除节点，不校验创建者。"),
    ),
    term("set-data", Text::same("setData"), Text::new("Sets a znode's data.", "设置节点数据。")),
    term(
        "exists",
        Text::same("exists"),
        Text::new("Reads a znode's stat, and optionally sets a watch.", "查询节点状态，可同时注册 watch。"),
    ),
    term(
        "get-data",
        Text::same("getData"),
        Text::new(
            "Reads a znode's data, and optionally sets a watch if it exists.",
            "读取节点数据；节点存在时可同时注册 watch。",
        ),
    ),
    term("get-children", Text::same("getChildren"), Text::new("Lists a znode's children.", "列出子节点。")),
    term(
        "sync",
        Text::same("sync"),
        Text::new(
            "Waits until the server has applied all previously committed transactions.",
            "等待服务器把此前已提交的事务应用到本地。",
        ),
    ),
    term(
        "close",
        Text::new("close", "关闭会话"),
        Text::new("Closes the session and deletes its ephemeral znodes.", "立即结束会话，临时节点随之删除。"),
    ),
    term(
        "closed",
        Text::new("closed", "连接关闭"),
        Text::new(
            "The server closes the connection; the session may still be valid.",
            "服务器断开连接；会话可能仍然有效。",
        ),
    ),
    term("ok", Text::same("OK"), Text::new("The request succeeded.", "请求成功。")),
    term(
        "error",
        Text::new("error", "报错"),
        Text::new("The request failed, with an error code.", "请求失败，返回错误码。"),
    ),
    term(
        "event",
        Text::new("event", "watch 通知"),
        Text::new(
            "A watch notification. Each watch fires only once.",
            "监听的事件已发生。watch 是一次性的，触发后即失效。",
        ),
    ),
    term(
        "set-watches",
        Text::same("setWatches"),
        Text::new(
            "Re-registers watches after a reconnect, and triggers any events that the client missed.",
            "重连后重新注册 watch，补发错过的事件。",
        ),
    ),
    term("ping", Text::new("ping", "心跳"), Text::new("A heartbeat that keeps the session alive.", "维持会话的心跳。")),
    term("pong", Text::new("pong", "心跳响应"), Text::new("The response to a heartbeat.", "服务器对心跳的响应。")),
    term(
        "silence",
        Text::new("read timeout", "连接超时"),
        Text::new(
            "The client drops a connection that is silent for 2/3 of the session timeout.",
            "服务器无响应的时间达到会话超时的 2/3 时，客户端断开连接。",
        ),
    ),
    term(
        "reconnect",
        Text::new("reconnect", "重连"),
        Text::new("The delay before the next connection attempt.", "下一次尝试连接前的等待时间。"),
    ),
    // Servers among themselves, their records and timers.
    term(
        "vote",
        Text::new("vote", "投票"),
        Text::new(
            "A leader election vote: the highest zxid wins, then the highest server ID.",
            "Leader 选举的选票：zxid 大的优先，其次比较 myid。",
        ),
    ),
    term(
        "elected",
        Text::new("elected", "选举完成"),
        Text::new(
            "A quorum has voted for the same server, and no better vote arrived within finalizeWait.",
            "多数派达成一致，且 finalizeWait 内没有更优的选票。",
        ),
    ),
    term(
        "follow",
        Text::same("FOLLOWERINFO"),
        Text::new("A follower sends the leader its accepted epoch.", "Follower 向 Leader 上报已接受的 epoch。"),
    ),
    term(
        "join",
        Text::new("join", "重试加入"),
        Text::new("Retries connecting to the elected leader.", "重试连接当选的 Leader。"),
    ),
    term(
        "new-epoch",
        Text::same("LEADERINFO"),
        Text::new(
            "The new epoch, higher than any the quorum has accepted.",
            "新的 epoch，比多数派已接受的任何 epoch 都大。",
        ),
    ),
    term(
        "promised",
        Text::same("ACKEPOCH"),
        Text::new(
            "The follower accepts the epoch and rejects older leaders.",
            "Follower 接受新 epoch，不再跟随旧 Leader。",
        ),
    ),
    term(
        "new-leader",
        Text::same("NEWLEADER"),
        Text::new("The leader's snapshot, which replaces the follower's state.", "Leader 的快照，用于全量同步。"),
    ),
    term(
        "loaded",
        Text::new("loaded", "已同步"),
        Text::new("The follower has persisted the snapshot.", "Follower 已将快照落盘。"),
    ),
    term(
        "up-to-date",
        Text::same("UPTODATE"),
        Text::new("A quorum is in sync, so the follower can serve clients.", "多数派已同步，Follower 可以提供服务。"),
    ),
    term(
        "forward",
        Text::same("REQUEST"),
        Text::new("A follower forwards a write to the leader.", "Follower 把写请求转发给 Leader。"),
    ),
    term(
        "open",
        Text::new("open session", "新会话"),
        Text::new("A follower asks the leader for a new session.", "Follower 向 Leader 申请新会话。"),
    ),
    term(
        "revalidate",
        Text::same("REVALIDATE"),
        Text::new(
            "Asks the leader to validate a reconnecting client's session.",
            "客户端重连时，请求 Leader 校验它的会话。",
        ),
    ),
    term("valid", Text::new("validity", "校验结果"), Text::new("Whether the session is valid.", "会话是否有效。")),
    term(
        "propose",
        Text::same("PROPOSAL"),
        Text::new(
            "The leader broadcasts a transaction for followers to log.",
            "Leader 广播事务，由 Follower 写入日志。",
        ),
    ),
    term("ack", Text::same("ACK"), Text::new("The follower has persisted the transaction.", "事务已在本机落盘。")),
    term(
        "commit",
        Text::same("COMMIT"),
        Text::new("A quorum has persisted the transaction, so it is committed.", "事务已在多数派节点落盘，随即提交。"),
    ),
    term(
        "heartbeat",
        Text::new("heartbeat", "Leader 心跳"),
        Text::new("The leader's ping to its followers.", "Leader 发给 Follower 的心跳。"),
    ),
    term(
        "touched",
        Text::new("active sessions", "活跃会话"),
        Text::new(
            "The sessions that have been active on a follower since the last ping.",
            "上次心跳以来，Follower 上活跃的会话。",
        ),
    ),
    term(
        "half-tick",
        Text::new("half-tick timer", "半个 tick"),
        Text::new(
            "Sends pings and checks that the leader or quorum is reachable.",
            "发送心跳，并检查 Leader 或多数派是否可达。",
        ),
    ),
    term(
        "session-expiry",
        Text::new("expiry check", "会话到期检查"),
        Text::new("Expires sessions that have timed out.", "清理已超时的会话。"),
    ),
    term(
        "log-promise",
        Text::new("accepted epoch", "已接受的 epoch"),
        Text::new(
            "Leaders of lower epochs are rejected (acceptedEpoch).",
            "拒绝 epoch 更小的 Leader（acceptedEpoch）。",
        ),
    ),
    term(
        "log-lead",
        Text::new("current epoch", "当前 epoch"),
        Text::new(
            "The epoch in which this server leads (currentEpoch).",
            "本服务器担任 Leader 的 epoch（currentEpoch）。",
        ),
    ),
    term(
        "log-load",
        Text::new("snapshot", "快照"),
        Text::new("The snapshot from this epoch's leader.", "当前 epoch 的 Leader 发来的快照。"),
    ),
    term(
        "log-transaction",
        Text::new("transaction", "事务日志"),
        Text::new("A transaction in the log.", "写入日志的一个事务。"),
    ),
];
