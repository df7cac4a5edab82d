//! The protocol's parameters, call graph and timeouts.

use super::message::Response;
use super::properties::property;
use faultline_protocol::prelude::*;

/// The one-way latency of every message.
pub const LATENCY: Span = Span::millis(1);
pub const ROUND_TRIP: Span = LATENCY.times(2);

pub const USERS: NodeId = NodeId(0);
pub const FIRST_SERVICE: NodeId = NodeId(1);

/// Fewer requests are an example rather than a load.
const LOAD_REQUESTS_MIN: u32 = 10;
/// Caps the exponential backoff.
const DOUBLINGS_MAX: u32 = 5;

settings! {
    pub struct Settings {
        depth: u8 = number("depth", 1..=5, 2)
            .named("Services in the chain", "调用链层数")
            .help(
                "A successful request generates 4 events plus 2 per service: 8 with two services, 14 with five.",
                "一次正常请求产生 4 个事件，每层再加 2 个：两层 8 个，五层 14 个。",
            )
            .source("Brooker, Timeouts: the example has five layers", "Brooker 在 Timeouts 一文中举的例子有五层调用"),
        retries: Retries = choice("retries")
            .named("Retry policy", "重试策略")
            .help("Which services retry after an error or a timeout.", "出错或超时后，哪些服务会重试。"),
        tries: u32 = number("tries", 1..=1_000, 3)
            .named("Maximum attempts", "最大尝试次数")
            .help("Includes the first attempt, so 1 means no retries.", "包含第一次调用，1 表示不重试。")
            .source(
                "Dubbo: retries=2, so three attempts; unlike this model, it doesn't retry an exception thrown by the service",
                "Dubbo：retries=2，即最多调用三次；与本模型不同，Dubbo 不会对业务异常重试",
            ),
        budget: u32 = number("budget", 1..=100, 10)
            .named("Retry budget (%)", "重试预算（%）")
            .help(
                "The number of retries allowed per 100 initial attempts. The budget starts at zero and is capped at ten retries.",
                "每 100 次首次调用允许的重试次数。预算从零开始，最多累积 10 次。",
            )
            .cited("Google SRE, Handling Overload"),
        timeout: Span = time("timeout", Span::millis(10)..=DURATION_MAX, Span::seconds(1))
            .named("Call timeout", "调用超时")
            .help("How long a service waits for one attempt.", "服务每次调用下游的超时时间。")
            .source("Dubbo: timeout=1000", "Dubbo：timeout=1000"),
        timeouts_fall: bool = either("timeouts", const { &[
            word("equal", "equal", "每层相同"),
            word("falling", "decreasing", "逐层递减"),
        ] })
            .named("Per-layer timeouts", "各层超时时间")
            .help(
                "Decreasing: the last service uses the call timeout, and each caller's timeout covers all of its callee's attempts.",
                "逐层递减：最后一层使用“调用超时”的值，其余各层的超时时间都能覆盖下一层的全部重试。",
            ),
        back_off: Span = time("backoff", Span::ZERO..=DURATION_MAX, Span::ZERO)
            .named("Backoff", "退避时间")
            .help("The delay before the first retry. It doubles with each retry, up to five times.", "首次重试前的等待时间，之后逐次翻倍，最多翻倍五次。")
            .source("Dubbo retries immediately", "Dubbo 会立即重试"),
        jitter: bool = off("jitter")
            .named("Jitter", "随机抖动")
            .help("Full jitter: each delay is random, between zero and the backoff.", "每次的等待时间在零到退避时间之间随机取值。")
            .cited("Brooker, Timeouts"),
        deadlines: bool = off("deadlines")
            .named("Deadline propagation", "超时传递（deadline）")
            .help("Each call carries its remaining time, and is dropped if it can't finish in time.", "每次调用都携带剩余时间，时间不够就不再处理。")
            .cited("gRPC, Deadlines"),
        breakers: Breakers = choice("breaker")
            .named("Circuit breaker", "熔断器")
            .help(
                "The breaker opens once five of the last ten calls have failed. After 5 s it goes half-open and allows one probe.",
                "最近十次调用有五次失败就熔断，5 秒后进入半开状态，放行一次探测调用。",
            )
            .source("Resilience4j: failureRateThreshold=50, slidingWindowSize=100, waitDurationInOpenState=60s", "Resilience4j：failureRateThreshold=50，slidingWindowSize=100，waitDurationInOpenState=60s"),
        second_path: SecondPath = choice("second-path")
            .named("Second path", "第二条路径")
            .help("The path that even-numbered requests take.", "编号为偶数的请求使用的调用路径。"),
        workers: u32 = number("workers", 2..=100_000, 200)
            .named("Workers per service", "每个服务的线程数")
            .help(
                "A worker stays busy while it waits for the next layer, so the pool acts as a concurrency limit. Retries can keep the database overloaded only if the maximum queueing delay (workers ÷ database capacity) exceeds the timeout.",
                "等待下游响应时线程一直被占用，因此线程数就是并发上限。只有当“线程数 ÷ 数据库吞吐量”大于超时时间时，重试才可能导致数据库持续过载。",
            )
            .source("Dubbo: threads=200", "Dubbo：threads=200"),
        pool_per_callee: bool = either("pools", const { &[
            word("shared", "shared", "共用"),
            word("per-callee", "one per dependency", "按下游隔离"),
        ] })
            .named("Worker pools (bulkheads)", "线程池隔离")
            .help("A service with two dependencies can reserve half of its workers for each.", "服务有两个下游时，可以为每个下游各分配一半线程。"),
        queue: u32 = number("queue", 0..=100_000, 10_000)
            .named("Queue limit", "队列长度上限")
            .help("Applies to each service and database. A full queue rejects new calls.", "每个服务和数据库都有队列，满了立即拒绝。"),
        capacity: u32 = number("capacity", 1..=10_000, 10)
            .named("Database capacity (calls/s)", "数据库处理能力（QPS）")
            .help("The database executes one call at a time.", "数据库逐个处理调用。")
            .source(
                "1,000 calls a second, scaled down by a factor of 100. To scale back up, also multiply the request rate, the number of requests and the workers by 100",
                "按每秒 1000 次调用缩小 100 倍。要还原到实际规模，请求速率、请求总数和线程数也需乘以 100",
            ),
        rate: u32 = number("load", 1..=10_000, 3)
            .named("Request rate (requests/s)", "请求速率（QPS）")
            .help("Open-loop load: requests keep arriving regardless of response time.", "开环负载：无论系统多慢，请求都照常到达。"),
        /// The number of requests.
        requests: u32 = number("clicks", 1..=1_000_000, 30)
            .named("Requests", "请求总数")
            .help("With 10 or more requests, the run can be scaled up into a load test.", "请求数不少于 10 个时，可放大规模进行压测。"),
        is_random: bool = either("timing", const { &[
            word("even", "even", "均匀"),
            word("random", "random", "随机"),
        ] })
            .named("Timing distribution", "请求间隔与耗时分布")
            .help(
                "Random: inter-arrival times and database service times are exponentially distributed, as in M/M/1.",
                "随机：请求间隔和数据库耗时都服从指数分布，即 M/M/1。",
            ),
        /// The request timeout.
        user_timeout: Span = time("user-timeout", Span::millis(10)..=DURATION_MAX, Span::seconds(4))
            .named("Client timeout", "客户端超时")
            .help("How long a user waits for a response.", "用户等待响应的最长时间。"),
        errors: u32 = number("errors", 0..=1_000, 0)
            .named("Errors per 1,000 calls", "每千次调用的出错数")
            .help("The rate at which each service fails at random, excluding downstream errors.", "各服务自身的随机错误率。"),
        creates_orders: bool = either("click", const { &[
            word("reads", "read", "查询"),
            word("orders", "create an order", "下单"),
        ] })
            .named("Request type", "请求类型")
            .help("Creating an order is not idempotent: every call that the database executes creates one.", "下单不是幂等的：数据库每执行一次调用就多一笔订单。"),
        mistake: Mistake = mistakes(),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Retries {
    /// every layer
    #[word("everywhere", "每层都重试")]
    Everywhere,
    /// only the first layer
    #[word("first", "只在第一层重试")]
    First,
    /// every layer, within its budget
    #[word("budget", "每层在预算内重试")]
    Budget,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Breakers {
    /// off
    #[word("off", "关闭")]
    Off,
    /// one per dependency, shared by its shards
    #[word("on", "每个下游服务一个，其分片共用")]
    On,
    /// one per shard
    #[word("per-shard", "每个分片一个")]
    PerShard,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum SecondPath {
    /// the same chain
    #[word("none", "同一条调用链")]
    None,
    /// Service A calls Service X, which has its own database
    #[word("service", "服务 A 调用服务 X，后者有独立的数据库")]
    Service,
    /// Service A calls Service X, which shares the database
    #[word("shared-store", "服务 A 调用服务 X，共用同一个数据库")]
    SharedStore,
    /// the same call chain, ending at a second shard
    #[word("shard", "同一条调用链，另一个分片")]
    Shard,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// retries on “overloaded” errors
    #[mistake("retry-overloaded", "收到“过载”也重试", property::FEW_CALLS)]
    RetryOverloaded,
    /// retries are unlimited
    #[mistake("no-limit", "重试不限次数", property::FEW_CALLS)]
    NoLimit,
    /// deadlines use the wall clock
    #[mistake("wall-clock", "截止时间用墙上时钟", property::ANSWERED)]
    WallClock,
    /// the circuit breaker counts its own rejections as failures
    #[mistake("count-refusals", "熔断器把自己拒绝的调用也算作失败", property::BREAKER_PROBES)]
    CountRefusals,
}

/// Node order: the users, the chain, its database, and the nodes of the second path.
impl Settings {
    fn database(&self) -> NodeId {
        NodeId(self.depth + 1)
    }

    /// Service X, if there is one.
    pub fn side_service(&self) -> Option<NodeId> {
        matches!(self.second_path, SecondPath::Service | SecondPath::SharedStore).then_some(NodeId(self.depth + 2))
    }

    pub fn takes_second_path(&self, click: u32) -> bool {
        self.second_path != SecondPath::None && click.is_multiple_of(2)
    }

    /// Whether this service has two callees.
    pub fn forks_at(&self, service: NodeId) -> bool {
        match self.second_path {
            SecondPath::None => false,
            SecondPath::Service | SecondPath::SharedStore => service == FIRST_SERVICE,
            SecondPath::Shard => service.0 == self.depth,
        }
    }

    /// The node that a service calls for this request.
    pub fn callee(&self, service: NodeId, click: u32) -> NodeId {
        if self.forks_at(service) && self.takes_second_path(click) {
            NodeId(self.database().0 + 1)
        } else if Some(service) == self.side_service() && self.second_path == SecondPath::SharedStore {
            self.database()
        } else {
            NodeId(service.0 + 1)
        }
    }

    /// The number of services from this node down to a database.
    fn layers_from(&self, node: NodeId) -> u8 {
        if Some(node) == self.side_service() { 1 } else { self.database().0.saturating_sub(node.0) }
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "retries" | "backoff" => self.tries > 1 || self.mistake == Mistake::NoLimit,
            "budget" => self.retries == Retries::Budget,
            "timeouts" => self.depth > 1 || self.side_service().is_some(),
            "jitter" => self.back_off > Span::ZERO,
            "pools" => self.second_path != SecondPath::None,
            _ => true,
        }
    }
}

impl Settings {
    pub fn is_retried(&self, response: Response) -> bool {
        match response {
            Response::Error | Response::Late => true,
            Response::Overloaded => self.mistake == Mistake::RetryOverloaded,
            Response::Reply | Response::BreakerOpen => false,
        }
    }

    pub fn tries_at(&self, service: NodeId) -> u32 {
        match (self.retries, self.mistake) {
            (Retries::First, _) if service != FIRST_SERVICE => 1,
            (_, Mistake::NoLimit) => u32::MAX,
            _ => self.tries,
        }
    }

    /// The backoff after this many attempts, before jitter.
    pub fn back_off_after(&self, tries: u32) -> Span {
        self.back_off.times(1 << tries.saturating_sub(1).min(DOUBLINGS_MAX))
    }

    /// The timeout for one attempt at this callee.
    pub fn timeout_for(&self, callee: NodeId) -> Span {
        if !self.timeouts_fall {
            return self.timeout;
        }
        let tries = self.tries_at(callee).min(self.tries);
        let margin = (1..tries).fold(ROUND_TRIP.times(2), |sum, tried| sum + self.back_off_after(tried));
        (0..self.layers_from(callee)).fold(self.timeout, |below, _| below.times(tries.into()) + margin)
    }

    /// The most database calls that this many requests may cause: one layer's attempts, or what all budgets allow.
    pub fn calls_allowed(&self, requests: u32) -> u64 {
        if self.retries != Retries::Budget {
            return u64::from(requests) * u64::from(self.tries);
        }
        let layers = if self.side_service().is_some() { self.depth.max(2) } else { self.depth };
        (0..layers).fold(requests.into(), |calls, _| calls + calls * u64::from(self.budget) / 100)
    }

    pub fn think_time(&self) -> Span {
        interval_at(self.rate)
    }

    pub fn service_time(&self) -> Span {
        interval_at(self.capacity)
    }

    /// The distribution of times with this mean.
    pub fn around(&self, mean: Span) -> Distribution {
        if self.is_random { Distribution::Exponential { mean } } else { Distribution::Fixed(mean) }
    }

    pub fn is_load(&self) -> bool {
        self.requests >= LOAD_REQUESTS_MIN && !self.is_sandbox
    }

    pub fn conflict(&self) -> Option<Text> {
        (self.mistake == Mistake::NoLimit && self.back_off == Span::ZERO).then_some(Text::new(
            "mistake=no-limit requires a backoff above zero",
            "mistake=no-limit 要求退避时间大于零",
        ))
    }
}

fn interval_at(rate: u32) -> Span {
    Span::micros(((1_000_000 + rate / 2) / rate).into())
}
