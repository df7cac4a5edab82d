//! A comparison of session strategies under the same users and faults.

use faultline_protocol::comparison::{Column, ComparedStrategy, Comparison, Load, Trial};
use faultline_protocol::prelude::*;

pub static SESSIONS: Comparison = Comparison {
    id: "sessions",
    family: Family::Sessions,
    question: Text::new(
        "Sticky, replicated, in Redis or in the cookie: what does each strategy lose, and what does it cost?",
        "粘性会话、会话复制、存入 Redis、存入 Cookie：各会丢失什么，代价是什么？",
    ),
    about: Text::new(
        "Three servers and the same users, who log in and add items to their carts. Each number is the median across seeds and links to its run.",
        "三台服务器，同一批用户：登录后往购物车里加商品。每个数字都是多次运行（不同随机种子）的中位数，\
         点击可打开对应的那次运行。",
    ),
    advice: Text::new(
        "Use sticky sessions if forced logouts are acceptable. If sessions must survive a crash, use Spring Session with Redis, or keep a backup on a second server. Use a JWT if the session rarely changes.",
        "如果能接受重新登录，就用粘性会话；如果登录态不能丢，就用 Spring Session 存到 Redis，或在另一台服务器上保留备份；如果会话很少修改，可以用 JWT。",
    ),
    strategies: &[
        strategy(Text::new("Sticky sessions (cookie)", "Cookie 粘性会话"), &["keeping=memory", "routing=cookie"]),
        strategy(
            Text::new("Sticky sessions (ip_hash)", "IP 粘性会话（ip_hash）"),
            &["keeping=memory", "routing=ip-hash"],
        ),
        strategy(Text::new("All-to-all replication", "复制到所有服务器"), &["keeping=all-to-all", "routing=cookie"]),
        strategy(Text::new("Primary-backup", "一主一备"), &["keeping=backup", "routing=cookie"]),
        redis_strategy(
            Text::new("Redis, whole sessions", "Redis，由容器读写整个会话"),
            &["keeping=store-container", "routing=round-robin"],
        ),
        redis_strategy(
            Text::new("Redis, Spring Session", "Redis，由 Spring Session 读写"),
            &["keeping=store-above", "routing=round-robin"],
        ),
        strategy(Text::new("Signed token (JWT)", "签名令牌（JWT）"), &["keeping=token", "routing=round-robin"]),
    ],
    searched: None,
    trials: &[
        Trial {
            title: Text::new("No faults", "没有故障"),
            note: Text::new(
                "The overhead: cookie size, session replicas in memory, messages between servers, and Redis commands.",
                "各方案的开销：Cookie 大小、内存中的会话副本、服务器间的消息、Redis 命令数。",
            ),
            loads: &[Load::of(Text::same(""), &["users=6", "clicks=6"])],
            columns: &[
                Column::Cost("cookie-bytes"),
                Column::Cost("sessions-in-memory"),
                Column::Cost("between-servers"),
                Column::Cost("store-commands"),
                Column::Cost("latency"),
            ],
        },
        Trial {
            title: Text::new("A server crashes", "一台服务器宕机"),
            note: Text::new("Server 1 crashes at 10 s and stays down.", "服务器 1 在第 10 秒宕机，不再恢复。"),
            loads: &[Load::of(Text::same(""), &["users=6", "clicks=6", "crash=s1@10s"])],
            columns: FAULT_COLUMNS,
        },
        Trial {
            title: Text::new("Redis is down for 10 s", "Redis 宕机 10 秒"),
            note: Text::new(
                "Redis crashes at 10 s and restarts empty at 20 s, because no snapshot was due yet. Strategies \
                 without Redis are unaffected.",
                "Redis 在第 10 秒宕机，第 20 秒重启；由于尚未触发快照，数据全部丢失。不使用 Redis 的方案不受影响。",
            ),
            loads: &[Load { name: Text::same(""), link: &["users=6", "clicks=6"], accident: Some(0) }],
            columns: FAULT_COLUMNS,
        },
        Trial {
            title: Text::new("Concurrent writes from two tabs", "两个标签页并发写入"),
            note: Text::new(
                "Both requests read the session and write it back. Saving the whole session causes a lost update.",
                "两个请求都先读会话再写回；如果写回的是整个会话，就会丢失更新。",
            ),
            loads: &[Load::of(Text::same(""), &["users=3", "clicks=4", "tabs=2", "tabs-write=their-own"])],
            columns: &[Column::Guarantees],
        },
    ],
};

const FAULT_COLUMNS: &[Column] = &[Column::Cost("logins-lost"), Column::Cost("latency"), Column::Guarantees];

const fn strategy(name: Text, parameters: &'static [&'static str]) -> ComparedStrategy {
    ComparedStrategy { name, protocol: "session", parameters, accidents: &[] }
}

/// A strategy that stores sessions in Redis.
const fn redis_strategy(name: Text, parameters: &'static [&'static str]) -> ComparedStrategy {
    ComparedStrategy { name, protocol: "session", parameters, accidents: &[&["crash=r@10s", "restart=r@20s"]] }
}
