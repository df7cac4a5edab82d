//! Messages, log records and timers. The subject of a message that carries a price is that price.

use faultline_protocol::prelude::*;

/// The price before any write.
pub const FIRST_PRICE: u32 = 100;

/// The database's only row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Row {
    /// Unique per write.
    pub price: u32,
    pub version: u64,
}

impl About for Row {
    fn subject(&self) -> Subject {
        Subject(self.price)
    }
}

/// A cache key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Key {
    Product,
    /// The product list, which also contains the price.
    List,
    /// The remote marker: set while the replica may be missing a write.
    Marker,
}

/// A request ID, which matches a response to its request.
pub type Call = u64;

/// A price change in the database's log.
#[derive(Clone, Copy, Debug, Serialize, Named)]
#[word("commit", "提交记录", "数据库日志中的一条价格变更记录。")]
pub struct Commit {
    pub row: Row,
    /// Starts at 1.
    pub position: u32,
}

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    /// Reads the price from the cache.
    #[request("get" = "GET", "读缓存", "从缓存读取价格。")]
    #[about]
    Get { call: Call },
    /// The cache returns the price.
    #[word("hit", "命中", "缓存返回价格。")]
    Hit { row: Row, call: Call },
    /// The key is not cached. With leases, the reader gets a token for its fill.
    #[word("miss", "未命中", "缓存里没有这个键。使用租约时，同时返回一个回填令牌。")]
    #[about]
    Miss { call: Call, token: Option<u64>, is_marked: bool },
    /// Another reader holds the lease: retry shortly.
    #[word("wait", "稍后重试", "租约已被其他请求持有，稍后重试。")]
    #[about]
    Wait { call: Call, is_marked: bool },
    /// Reads the row from the database or its replica.
    #[request("load" = "SELECT", "回源", "从主库或从库读取这条记录。")]
    #[about]
    Load { call: Call },
    /// The latest price committed on that server.
    #[word("row", "查询结果", "该库最新提交的价格。")]
    Loaded { row: Row, call: Call },
    /// A reader caches the price that it read from the database.
    #[request("fill", "回填", "读服务把从数据库查到的价格写入缓存。")]
    Fill { row: Row, call: Call, token: Option<u64> },
    /// Writes the new price to the cache.
    #[request("set" = "SET", "写缓存", "把新价格写进缓存。")]
    Set { row: Row, call: Call },
    /// The cache accepted the write.
    #[word("stored", "已写入", "缓存已写入。")]
    #[about]
    Stored { call: Call },
    /// The lease was revoked, or the cached version is at least as new.
    #[abort("refused" = "rejected", "拒绝写入", "租约已失效，或缓存中的版本不低于要写入的版本。")]
    #[about]
    Refused { call: Call },
    /// Invalidates the product's cache key.
    #[request("delete" = "DEL", "删缓存", "删除这个商品的缓存键。")]
    #[about]
    Delete { call: Call },
    /// Acknowledges a delete, whether or not the key existed.
    #[word("deleted", "已删除", "删除已执行，无论键是否存在。")]
    #[about]
    Deleted { call: Call },
    /// Sets the remote marker, indicating that the replica may be stale.
    #[request("mark", "设标记", "在缓存中设置标记，表示从库可能存在延迟。")]
    #[about]
    Mark { call: Call },
    /// The replica has applied a write and clears the marker.
    #[request("unmark", "清标记", "从库回放完写入后，清除标记。")]
    Unmark,
    /// Updates the price in one transaction.
    #[request("update" = "UPDATE", "更新", "在一个事务里修改价格。")]
    Update { price: u32, version: Option<u64> },
    /// The new price is durable.
    #[commit("committed", "已提交", "新价格已落盘。")]
    Committed(Row),
    /// The transaction failed, and the price is unchanged.
    #[abort("rolled-back" = "rolled back", "已回滚", "事务失败，价格不变。")]
    RolledBack,
    /// The write is acknowledged, and the user reloads the page.
    #[request("reload", "刷新", "用户看到保存成功，立即刷新页面。")]
    Reload { price: u32 },
    /// A binlog event for a replica or the CDC consumer.
    #[request("logged" = "binlog", "binlog", "发给从库或 Canal 的一条 binlog。")]
    Logged { row: Row, position: u32 },
    /// Requests the latest binlog event after a restart.
    #[request("follow" = "subscribe", "订阅", "重启后请求最新的 binlog。")]
    Follow,
    /// Tells a reader to invalidate its local cache.
    #[request("invalidate", "失效通知", "通知读服务清除本地缓存。")]
    Invalidate,
    /// Replicates a change to the cache's replica.
    #[request("replicate", "复制", "把缓存的变更同步给它的从库。")]
    #[about]
    Replicate { key: Key, row: Option<Row> },
    /// Redirects clients to this cache server.
    #[request("switch", "切换", "通知客户端切换到这台缓存服务器。")]
    Switch,
}

#[derive(Clone, Copy, Debug, Serialize, Named)]
pub enum Timer {
    /// A user requests the price.
    #[word("read", "读取", "用户请求查看价格。")]
    Read,
    /// A user saves a new price.
    #[word("save", "改价", "用户保存新价格。")]
    Save,
    /// A reader that did not get the lease retries.
    #[word("ask-again" = "retry", "重试", "未获得租约的读请求发起重试。")]
    AskAgain,
    /// The delay before the second delete has elapsed.
    #[word("second-delete" = "second delete", "第二次删除", "第二次删除的延迟已到。")]
    SecondDelete,
    /// The cache did not respond in time.
    #[word("timeout", "超时", "缓存没有及时响应。")]
    Timeout,
    /// The binlog is resent after a connection failure.
    #[word("resend", "重发 binlog", "连接断开后重发 binlog。")]
    Resend,
}
