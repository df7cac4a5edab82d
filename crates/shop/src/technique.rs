//! The seven scaling techniques: each one's benefit, and the scenarios that show its cost and its failure mode.

use faultline_text::Text;
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Technique {
    Index,
    Cache,
    Split,
    Copies,
    Shard,
    Queue,
    Balancer,
}

/// A technique's description, which doesn't depend on the design.
pub struct About {
    key: &'static str,
    pub name: Text,
    /// A typical product, or another name.
    pub known_as: Text,
    pub does: Text,
    /// Its cost in a few words.
    pub price: Text,
    pub buys: Text,
    pub costs: Price,
    pub breaks: Price,
    /// Its clause in the answer to the interview question.
    pub advice: Text,
}

/// A drawback, and the ID of the scenario that shows it.
pub struct Price {
    pub words: Text,
    pub scenario: &'static str,
}

const fn price(scenario: &'static str, en: &'static str, zh: &'static str) -> Price {
    Price { words: Text::new(en, zh), scenario }
}

impl Technique {
    pub const ALL: [Technique; 7] = [
        Technique::Index,
        Technique::Cache,
        Technique::Balancer,
        Technique::Split,
        Technique::Copies,
        Technique::Shard,
        Technique::Queue,
    ];

    /// Its key in links.
    pub fn key(self) -> &'static str {
        self.about().key
    }

    pub fn about(self) -> &'static About {
        &ABOUT[self as usize]
    }
}

/// In the order of the variants.
static ABOUT: [About; 7] = [
    About {
        key: "index",
        name: Text::new("Search index", "搜索索引"),
        known_as: Text::same("Elasticsearch"),
        does: Text::new("Offloads searches from the database", "搜索请求改查索引，不再查数据库"),
        price: Text::new("1 s lag", "延迟 1 秒"),
        buys: Text::new("No more full table scans", "搜索不再全表扫描"),
        costs: price(
            "search-index-saved-not-found",
            "New products take up to 1 s to become searchable",
            "新商品最长 1 秒后才能搜到",
        ),
        breaks: price(
            "search-index-crash-between-writes",
            "A crash between dual writes leaves a stale price in the index",
            "双写中途宕机，索引里就一直是旧值",
        ),
        advice: Text::new(
            "Offload searches, which need full table scans, to a search index",
            "搜索需要全表扫描，改由搜索索引承担",
        ),
    },
    About {
        key: "cache",
        name: Text::new("Cache", "缓存"),
        known_as: Text::same("Redis"),
        does: Text::new("Keeps hot data in memory", "把热点数据放进内存"),
        price: Text::new("stale data", "可能读到旧值"),
        buys: Text::new("Hot product pages are served from memory", "热门商品页不用查库"),
        costs: price(
            "cache-beside-database-late-fill",
            "A stale price can be served for up to 60 s",
            "改价后，最长 60 秒内仍可能读到旧值",
        ),
        breaks: price(
            "cache-under-load-cold-start",
            "A cold cache sends every read to the database",
            "缓存冷启动时，请求全打到数据库",
        ),
        advice: Text::new("Cache hot products", "热门商品放进缓存"),
    },
    About {
        key: "split",
        name: Text::new("Microservices", "系统拆分"),
        known_as: Text::new("service split", "微服务"),
        does: Text::new("Separate product and order services and databases", "商品、订单各有独立的服务和数据库"),
        price: Text::new("dual writes", "订单跨两个库"),
        buys: Text::new("Each service scales independently", "各服务可独立扩容"),
        costs: price(
            "outbox-mistake-send-after-commit",
            "An order spans two databases, and may commit in only one of them",
            "一笔订单跨两个库，可能只有一个库提交",
        ),
        breaks: price(
            "service-chain-243-calls",
            "Retry amplification: three attempts at each of five layers turn one request into 243 calls",
            "重试放大：五层各尝试三次，一个请求变成 243 次调用",
        ),
        advice: Text::new(
            "Split into services, so that each has its own database and scales independently",
            "按业务拆成微服务，各自使用独立的数据库，分别扩容",
        ),
    },
    About {
        key: "replicas",
        name: Text::new("Read replicas", "读写分离"),
        known_as: Text::new("replication", "主从复制"),
        does: Text::new("The primary takes writes, and replicas serve reads", "主库负责写，从库负责读"),
        price: Text::new("replication lag", "从库有延迟"),
        buys: Text::new("Reads are spread across replicas", "读请求分摊到多个从库"),
        costs: price(
            "leader-follower-old-text",
            "Replication lag (0.2 s here) can break read-your-writes",
            "从库有延迟（这里是 0.2 秒），刚写入的数据可能读不到",
        ),
        breaks: price(
            "leader-follower-leader-dies",
            "A primary failover can lose an acknowledged write",
            "主从切换时，已确认的写入可能丢失",
        ),
        advice: Text::new("Send reads to read replicas", "读写分离，读请求走从库"),
    },
    About {
        key: "shard",
        name: Text::new("Sharding", "分库分表"),
        known_as: Text::new("by customer", "按用户分片"),
        does: Text::new("Shards orders by customer", "订单按用户分到多个库"),
        price: Text::new("scatter-gather", "跨库查询"),
        buys: Text::new("Writes are spread across shards", "写请求分摊到多个库"),
        costs: price(
            "resharding-ask-all-shards",
            "Listing a seller’s orders queries every shard",
            "查询卖家的订单需要访问所有分库",
        ),
        breaks: price(
            "resharding-fifth-shard",
            "With ID mod N, going from four shards to five moves 80% of the rows",
            "按 ID 取模，4 个库扩到 5 个，80% 的数据要迁移",
        ),
        advice: Text::new(
            "If writes are still the bottleneck, shard by customer",
            "如果写入仍是瓶颈，再按用户分库分表",
        ),
    },
    About {
        key: "queue",
        name: Text::new("Message queue", "消息队列"),
        known_as: Text::same("MQ"),
        does: Text::new("Buffers orders in front of the database", "下单先入队，数据库异步消费"),
        price: Text::new("async results", "结果异步返回"),
        buys: Text::new("The queue absorbs bursts", "突发流量由队列削峰"),
        costs: price(
            "peak-shaving-accepted-then-failed",
            "A queued order is not yet committed: two buyers get confirmations for the same unit",
            "入队不等于下单成功：两人看到“抢购成功”，库存却只有一件",
        ),
        breaks: price(
            "peak-shaving-endless-rush",
            "Under sustained overload, the backlog keeps growing",
            "持续过载时，消息积压不断增长",
        ),
        advice: Text::new("Absorb bursts of orders with a message queue", "用消息队列为突发订单削峰"),
    },
    About {
        key: "balancer",
        name: Text::new("Load balancer", "负载均衡"),
        known_as: Text::same("nginx"),
        does: Text::new("Spreads requests over identical servers", "把请求分给多台相同的服务器"),
        price: Text::new("shared sessions", "需共享会话"),
        buys: Text::new("Scales out without splitting the application", "无需拆分应用即可增加服务器"),
        costs: price(
            "session-round-robin",
            "An in-memory session is not visible to other servers",
            "如果会话只保存在单台服务器的内存里，请求转到其他服务器时就要重新登录",
        ),
        breaks: price(
            "load-balancer-silent-death",
            "When a server dies, requests to it time out until health checks remove it",
            "服务器宕机后，在健康检查摘除它之前，发给它的请求都会超时",
        ),
        advice: Text::new("Run stateless servers behind a load balancer", "服务器做成无状态，通过负载均衡水平扩容"),
    },
];
