//! Messages and timers. The subject of nearly all of them is the number of a client's read.

use faultline_protocol::prelude::*;

/// A row ID, starting at 1.
pub type Key = u32;

/// The most popular key.
pub const HOT_KEY: Key = 1;

/// One attempt at a read. It also identifies the load that it starts, and is that load's lock token.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Read {
    pub key: Key,
    pub number: u32,
    /// The retries left.
    pub retries: u8,
    /// Whether the row was known to exist when the read was sent. Only properties and measures use this.
    pub exists: bool,
}

impl About for Read {
    fn subject(&self) -> Subject {
        Subject(self.number)
    }
}

/// A cached value.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Item {
    /// False for a cached null.
    pub is_row: bool,
    /// How long its load took: the δ of early refresh.
    pub took: Span,
    /// The number of the read that loaded it.
    pub loaded_by: u32,
}

impl Item {
    pub fn reply(&self) -> Reply {
        if self.is_row { Reply::Value } else { Reply::NotFound }
    }
}

#[derive(Clone, Copy, Debug, Serialize, Named)]
pub enum Message {
    /// A client reads a key.
    #[request("read", "读请求", "客户端读取一个键。")]
    Read(Read),
    /// The response.
    #[named_by(reply)]
    Response { read: Read, reply: Reply },
    /// An instance looks up the key in the cache.
    #[request("get" = "GET", "查缓存", "实例到缓存里查这个键。")]
    Get { read: Read, again: bool },
    /// The cache returns the value and its remaining TTL.
    #[word("hit", "命中", "缓存返回该键的值和剩余过期时间。")]
    Hit { read: Read, again: bool, item: Item, left: Span },
    /// The key is not cached.
    #[word("miss", "未命中", "缓存里没有这个键。")]
    Miss { read: Read, again: bool },
    /// The cache server's queue is full.
    #[word("overloaded", "过载", "缓存服务器的队列已满。")]
    Overloaded(Read),
    /// Caches the query's result with a TTL.
    #[request("fill", "回填", "把回源的结果写入缓存，并设置过期时间。")]
    Fill { read: Read, item: Item, ttl: Span },
    /// An instance tries to acquire the key's mutex.
    #[request("lock" = "SET NX", "加锁", "实例尝试获取这个键的互斥锁。")]
    Lock(Read),
    /// The mutex is acquired.
    #[word("locked", "加锁成功", "拿到了互斥锁。")]
    Locked(Read),
    /// Another instance holds the mutex.
    #[word("busy", "锁被占用", "互斥锁已被其他实例持有。")]
    Busy(Read),
    /// Releases the mutex if the sender still holds it.
    #[request("unlock", "解锁", "如果发送方仍持有互斥锁，则释放该锁。")]
    Unlock(Read),
    /// An instance queries the database for the key.
    #[request("load" = "SELECT", "回源", "实例到数据库查这个键。")]
    Load(Read),
    #[named_by(found)]
    Loaded { read: Read, found: Found },
    /// A row was inserted: delete the cached null and add the key to the Bloom filter.
    #[request("inserted", "新增通知", "通知有新增记录：删除缓存的空值，并把该记录的键加入布隆过滤器。")]
    Inserted(Key),
    /// Acknowledges the insert notification.
    #[word("noted" = "ack", "已处理", "确认已处理记录新增的通知。")]
    Noted(Key),
    /// Notifies clients that the row exists.
    #[word("announce", "发布", "通知客户端该记录已存在。")]
    Announce(Key),
}

/// The response to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Reply {
    /// The key's value.
    #[word("value", "返回数据", "这个键的值。")]
    Value,
    /// The database, or a cached null, says that the row does not exist.
    #[word("not-found" = "not found", "不存在", "数据库中没有该记录，或命中了缓存的空值。")]
    NotFound,
    /// The Bloom filter says that the row does not exist.
    #[word("filtered", "被过滤", "布隆过滤器判定记录不存在。")]
    Filtered,
    /// The rate limiter rejected the read. The client does not retry.
    #[word("refused" = "rejected", "被限流", "回源请求被限流，客户端不会重试。")]
    Refused,
    /// The database query failed.
    #[word("error", "出错", "回源失败。")]
    Error,
}

impl Reply {
    /// Whether the read got a result, even an incorrect one.
    pub fn is_response(self) -> bool {
        !matches!(self, Reply::Refused | Reply::Error)
    }
}

/// The result of a query.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Found {
    /// The database returns the row.
    #[word("row", "查到记录", "数据库返回这一行。")]
    Row,
    /// The database has no such row.
    #[word("no-row" = "no row", "没有记录", "数据库里没有这一行。")]
    NoRow,
    /// The query failed.
    #[word("failed", "查询失败", "这次查询失败了。")]
    Failed,
}

#[derive(Clone, Copy, Debug, Serialize, Named)]
pub enum Timer {
    /// The next read arrives.
    #[word("arrival", "新请求", "下一个读请求到来。")]
    Arrival(u32),
    /// The client stops waiting for this response.
    #[word("timeout", "超时", "客户端不再等待这次请求的响应。")]
    Timeout(Read),
    /// An instance wakes up to retry after failing to acquire the mutex.
    #[word("sleep", "休眠", "没拿到锁的实例休眠结束。")]
    Sleep(Read),
    /// The database or a cache server finishes a request.
    #[word("work", "处理", "数据库或缓存服务器处理完一个请求。")]
    Work(u32),
}
