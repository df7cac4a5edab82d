//! Labels and glosses of Redis commands, replies, records and timers.

use faultline_protocol::prelude::*;

pub const SET: Term = term(
    "set",
    Text::same("SET"),
    Text::new(
        "Sets a key. NX: only if absent. PX: TTL in ms.",
        "写入 key。NX：仅当 key 不存在时写入；PX：过期时间（毫秒）。",
    ),
);
pub const GET: Term = term("get", Text::same("GET"), Text::new("Reads a key.", "读取 key。"));
pub const DEL: Term = term("del", Text::same("DEL"), Text::new("Deletes a key unconditionally.", "无条件删除 key。"));
pub const PEXPIRE: Term = term("pexpire", Text::same("PEXPIRE"), Text::new("Sets a key's TTL.", "设置过期时间。"));
pub const EXISTS: Term =
    term("exists", Text::same("EXISTS"), Text::new("Checks whether a key exists.", "检查 key 是否存在。"));
pub const HSET: Term =
    term("hset", Text::same("HSET"), Text::new("Sets only the given fields of a hash.", "只写入 Hash 的指定字段。"));
pub const HGETALL: Term =
    term("hgetall", Text::same("HGETALL"), Text::new("Reads all fields of a hash.", "读取 Hash 的全部字段。"));
pub const FIELDS: Term = term(
    "fields",
    Text::new("fields", "全部字段"),
    Text::new("The hash's fields; empty if the key is missing.", "Hash 的全部字段；key 不存在则为空。"),
);
pub const EVICT: Term = term(
    "evict",
    Text::new("evict", "淘汰"),
    Text::new("A key is evicted to free memory.", "内存已满，淘汰一个 key。"),
);
pub const EVAL_LOCK: Term = term(
    "eval-lock",
    Text::new("EVAL lock", "EVAL 加锁"),
    Text::new("Lua script: acquires the lock atomically.", "Lua 脚本：以原子操作加锁。"),
);
pub const EVAL_UNLOCK: Term = term(
    "eval-unlock",
    Text::new("EVAL unlock", "EVAL 解锁"),
    Text::new("Lua script: releases the lock only if the caller owns it.", "Lua 脚本：只释放自己的锁。"),
);
pub const EVAL_RENEW: Term = term(
    "eval-renew",
    Text::new("EVAL renew", "EVAL 续期"),
    Text::new("Lua script: renews the lock only if the caller owns it.", "Lua 脚本：只为自己持有的锁续期。"),
);
pub const SUBSCRIBE: Term =
    term("subscribe", Text::same("SUBSCRIBE"), Text::new("Subscribes to a channel.", "订阅频道。"));
pub const UNSUBSCRIBE: Term =
    term("unsubscribe", Text::same("UNSUBSCRIBE"), Text::new("Unsubscribes from a channel.", "退订频道。"));
pub const PUBLISHED: Term = term(
    "published",
    Text::new("release notification", "释放通知"),
    Text::new("A Pub/Sub message, delivered at most once.", "Pub/Sub 消息，最多投递一次。"),
);
pub const OK: Term = term("ok", Text::same("OK"), Text::new("Success.", "执行成功。"));
pub const NIL: Term = term(
    "nil",
    Text::same("nil"),
    Text::new("The key does not exist, or the NX condition was not met.", "key 不存在，或不满足 NX 条件。"),
);
pub const INTEGER: Term = term(
    "integer",
    Text::new("integer reply", "整数响应"),
    Text::new("An integer, such as the number of keys deleted.", "整数结果，如删除的 key 数。"),
);
pub const TEXT: Term =
    term("text", Text::new("string reply", "字符串响应"), Text::new("The key's value.", "key 的值。"));
pub const ERROR: Term = term("error", Text::new("error", "报错"), Text::new("The command failed.", "命令执行失败。"));
pub const PSYNC: Term = term("psync", Text::same("PSYNC"), Text::new("A replica requests a sync.", "从库请求同步。"));
pub const FULL_SYNC: Term = term(
    "full-sync",
    Text::new("full sync", "全量同步"),
    Text::new("The primary's whole dataset.", "主库的全部数据。"),
);
pub const REPLICATE: Term = term(
    "replicate",
    Text::new("replicate", "复制"),
    Text::new("One write, replicated asynchronously.", "异步复制一次写入。"),
);
pub const PROMOTED: Term = term(
    "promoted",
    Text::new("new primary", "新主库通知"),
    Text::new("Announces the new primary, as Sentinel does.", "告知新主库的地址，作用与 Sentinel 的通知相同。"),
);
pub const FOLLOW: Term =
    term("follow", Text::same("REPLICAOF"), Text::new("Demotes the old primary.", "把旧主库降为从库。"));
pub const APPEND_PUT: Term = term(
    "append-put",
    Text::new("AOF: set", "AOF 写入记录"),
    Text::new("Records a key and its absolute expiry time in the AOF.", "记录 key 及其绝对过期时间。"),
);
pub const APPEND_DELETE: Term = term(
    "append-delete",
    Text::new("AOF: delete", "AOF 删除记录"),
    Text::new("Records a key's deletion in the AOF.", "记录一次删除。"),
);
pub const APPEND_LOAD: Term =
    term("append-load", Text::new("AOF rewrite", "AOF 重写"), Text::new("Replaces the whole AOF.", "重写整个 AOF。"));
pub const FSYNC: Term =
    term("fsync", Text::new("fsync", "刷盘"), Text::new("Flushes the AOF to disk.", "把 AOF 刷到磁盘。"));
pub const RECONNECT: Term =
    term("reconnect", Text::new("reconnect", "重连"), Text::new("A replica reconnects.", "从库重连主库。"));
pub const COME_BACK: Term = term(
    "come-back",
    Text::new("resume", "恢复服务"),
    Text::new(
        "The restart delay ends; any lock lost in the crash has expired by now.",
        "延迟重启的等待期结束，宕机时丢失的锁此时都已过期。",
    ),
);
pub const WAIT: Term = term(
    "wait",
    Text::same("WAIT"),
    Text::new("Blocks until replicas acknowledge, or times out.", "阻塞等待，直到从库确认或超时。"),
);
pub const HOW_FAR: Term = term(
    "replconf-getack",
    Text::same("REPLCONF GETACK"),
    Text::new("Requests the replication offset.", "查询复制偏移量。"),
);
pub const THIS_FAR: Term =
    term("replconf-ack", Text::same("REPLCONF ACK"), Text::new("Reports the replication offset.", "上报复制偏移量。"));
pub const WAITED: Term = term(
    "waited",
    Text::new("WAIT timeout", "WAIT 超时"),
    Text::new("Too few replicas acknowledged in time.", "超时前确认的从库数量不足。"),
);
pub const REPORT: Term = term(
    "report",
    Text::new("replica check", "检查从库"),
    Text::new(
        "Checks the replicas every second to enforce min-replicas-to-write.",
        "每秒检查一次是否满足 min-replicas-to-write。",
    ),
);
