//! The model's editable assumptions: the request mix, capacities and machine counts.

use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// Each value is within the range of its [`Field`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assumptions {
    /// Percentages of all requests; the rest are product pages.
    pub searches: u32,
    pub own_orders: u32,
    pub orders: u32,
    /// The database cost of a search and of an order, in simple queries.
    pub search_queries: u32,
    pub order_queries: u32,
    /// The capacity of one machine, per second.
    pub server: u32,
    pub database: u32,
    pub cache: u32,
    pub index: u32,
    pub queue: u32,
    /// The cache hit rate, in percent.
    pub hits: u32,
    /// Servers behind the load balancer, or of each service once the shop is split.
    pub servers: u32,
    /// Overrides `servers` for the order service.
    pub order_servers: Option<u32>,
    /// Read replicas of each primary.
    pub copies: u32,
    /// Overrides `copies` for the order database.
    pub order_copies: Option<u32>,
    pub shards: u32,
    /// The client timeout, in seconds.
    pub timeout: u32,
}

/// One assumption, as a link parameter and a form field.
pub struct Field {
    pub key: &'static str,
    pub name: Text,
    pub least: u32,
    pub most: u32,
    accessor: Accessor,
}

enum Accessor {
    Value(fn(&mut Assumptions) -> &mut u32),
    /// An optional value, and the value that applies without it.
    Override(fn(&mut Assumptions) -> (&mut Option<u32>, u32)),
}

const fn field(
    key: &'static str,
    (least, most): (u32, u32),
    accessor: fn(&mut Assumptions) -> &mut u32,
    en: &'static str,
    zh: &'static str,
) -> Field {
    Field { key, name: Text::new(en, zh), least, most, accessor: Accessor::Value(accessor) }
}

const fn overriding(
    key: &'static str,
    (least, most): (u32, u32),
    accessor: fn(&mut Assumptions) -> (&mut Option<u32>, u32),
    en: &'static str,
    zh: &'static str,
) -> Field {
    Field { key, name: Text::new(en, zh), least, most, accessor: Accessor::Override(accessor) }
}

const SERVERS: (u32, u32) = (1, 64);
const REPLICAS: (u32, u32) = (1, 8);
const SHARE: (u32, u32) = (0, 100);
/// Beyond this a worker's job is so short that microseconds no longer resolve it.
const CAPACITY: (u32, u32) = (10, 200_000);

pub static FIELDS: [Field; 17] = [
    field("searches", SHARE, |all| &mut all.searches, "Searches, % of requests", "搜索占请求的比例（%）"),
    field("own-orders", SHARE, |all| &mut all.own_orders, "Order-history reads, %", "订单查询的比例（%）"),
    field("orders", SHARE, |all| &mut all.orders, "New orders, %", "下单的比例（%）"),
    field("search-queries", (1, 1_000), |all| &mut all.search_queries, "Queries per search", "单次搜索的等效查询次数"),
    field("order-queries", (2, 100), |all| &mut all.order_queries, "Queries per order", "每次下单的读写次数"),
    field("timeout", (1, 30), |all| &mut all.timeout, "Client timeout, s", "客户端超时（秒）"),
    field("server", CAPACITY, |all| &mut all.server, "Server capacity, requests/s", "单台服务器吞吐量（QPS）"),
    field(
        "database",
        CAPACITY,
        |all| &mut all.database,
        "Database capacity, queries/s",
        "单个数据库吞吐量（次读写/秒）",
    ),
    field("cache", CAPACITY, |all| &mut all.cache, "Cache capacity, reads/s", "缓存吞吐量（次读取/秒）"),
    field("index", CAPACITY, |all| &mut all.index, "Index capacity, searches/s", "索引吞吐量（次搜索/秒）"),
    field("queue", CAPACITY, |all| &mut all.queue, "Queue capacity, messages/s", "队列吞吐量（条消息/秒）"),
    field("hits", SHARE, |all| &mut all.hits, "Cache hit rate, %", "缓存命中率（%）"),
    field("servers", SERVERS, |all| &mut all.servers, "Number of servers", "服务器数"),
    overriding(
        "order-servers",
        SERVERS,
        |all| (&mut all.order_servers, all.servers),
        "Number of order servers",
        "订单服务的服务器数",
    ),
    field("replicas", REPLICAS, |all| &mut all.copies, "Number of read replicas", "从库数"),
    overriding(
        "order-replicas",
        REPLICAS,
        |all| (&mut all.order_copies, all.copies),
        "Read replicas per order primary",
        "每个订单主库的从库数",
    ),
    field("shards", (2, 64), |all| &mut all.shards, "Number of order shards", "订单的分库数"),
];

impl Field {
    pub(super) fn with_key(key: &str) -> Option<&'static Field> {
        FIELDS.iter().find(|field| field.key == key)
    }

    pub fn get(&self, mut assumptions: Assumptions) -> u32 {
        match self.accessor {
            Accessor::Value(accessor) => *accessor(&mut assumptions),
            Accessor::Override(accessor) => {
                let (value, inherited) = accessor(&mut assumptions);
                value.unwrap_or(inherited)
            }
        }
    }

    pub(super) fn set(&self, assumptions: &mut Assumptions, value: u32) {
        match self.accessor {
            Accessor::Value(accessor) => *accessor(assumptions) = value,
            Accessor::Override(accessor) => *accessor(assumptions).0 = Some(value),
        }
    }

    /// Whether a link can leave it out.
    pub(super) fn is_default(&self, mut assumptions: Assumptions) -> bool {
        match self.accessor {
            Accessor::Value(_) => self.get(assumptions) == self.get(Assumptions::default()),
            Accessor::Override(accessor) => accessor(&mut assumptions).0.is_none(),
        }
    }

    /// Whether it is a tier's machine count.
    pub fn counts_machines(&self) -> bool {
        matches!(self.key, "servers" | "order-servers" | "replicas" | "order-replicas" | "shards")
    }
}

impl Default for Assumptions {
    fn default() -> Assumptions {
        Assumptions {
            searches: 5,
            own_orders: 10,
            orders: 5,
            search_queries: 25,
            order_queries: 4,
            server: 2_000,
            database: 1_000,
            cache: 50_000,
            index: 2_000,
            queue: 50_000,
            hits: 90,
            servers: 6,
            order_servers: None,
            copies: 2,
            order_copies: None,
            shards: 4,
            timeout: 3,
        }
    }
}

impl Assumptions {
    /// The percentage of requests that are product pages; `None` if the other shares exceed 100.
    pub fn pages(&self) -> Option<u32> {
        100u32.checked_sub(self.searches + self.own_orders + self.orders)
    }

    /// Drops overrides that change nothing, so that equal designs have equal links.
    pub(super) fn normalise(&mut self) {
        self.order_servers = self.order_servers.filter(|count| *count != self.servers);
        self.order_copies = self.order_copies.filter(|count| *count != self.copies);
    }
}
