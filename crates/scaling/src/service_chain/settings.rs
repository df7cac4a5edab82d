//! The protocol's parameters, who calls whom, and how long each waits.

use super::message::Answer;
use super::properties::claim;
use faultline_protocol::prelude::*;

/// How long every message takes.
pub const LATENCY: Span = Span::millis(1);
pub const ROUND_TRIP: Span = LATENCY.times(2);

pub const USERS: NodeId = NodeId(0);
pub const FIRST_SERVICE: NodeId = NodeId(1);

/// Fewer clicks are a script.
const LOAD_CLICKS_MIN: u32 = 10;
/// A back-off doubles so often.
const DOUBLINGS_MAX: u32 = 5;

settings! {
    pub struct Settings {
        depth: u8 = number("depth", 1..=5, 2)
            .named("Services in the chain", "调用链层数")
            .help(
                "A healthy click costs 4 events and 2 for each service: 8 with two, 14 with five.",
                "一次正常点击产生 4 个事件，每层再加 2 个：两层 8 个，五层 14 个。",
            )
            .source("Brooker, Timeouts: five in its example", "Brooker, Timeouts 的例子是五层"),
        retries: Retries = choice("retries")
            .named("Who retries", "由谁重试")
            .help("Which services try again after an error or a time-out.", "出错或超时后，哪些服务会重试。"),
        tries: u32 = number("tries", 1..=10, 3)
            .named("Tries", "尝试次数")
            .help("The first try counts too: 1 means no retry.", "包含第一次调用，1 表示不重试。")
            .source(
                "Dubbo: retries=2, so three attempts; unlike this model, it doesn't retry an exception thrown by the service",
                "Dubbo：retries=2，共三次；与这里不同，它不重试服务抛出的业务异常",
            ),
        budget: u32 = number("budget", 1..=100, 10)
            .named("Retry budget, in percent", "重试预算（百分比）")
            .help(
                "With a budget: how many retries a hundred first tries earn. It starts empty and holds ten at most.",
                "启用预算时，每一百次首次调用换来几次重试；从零攒起，最多攒十次。",
            )
            .cited("Google SRE, Handling Overload"),
        timeout: Span = time("timeout", Span::millis(10)..=Span::seconds(600), Span::seconds(1))
            .named("Time-out", "调用超时")
            .help("How long a service waits for one try.", "服务等待一次调用的时长。")
            .source("Dubbo: timeout=1000", "Dubbo：timeout=1000"),
        timeouts_fall: bool = either("timeouts", const { &[
            word("equal", "equal", "每层相同"),
            word("falling", "falling", "逐层递减"),
        ] })
            .named("Time-outs along the chain", "各层超时")
            .help(
                "Falling: the last service has the time-out above, and each other outwaits all tries of the next.",
                "逐层递减：最后一层用上面的超时，其余每层都等得起下一层的全部重试。",
            ),
        back_off: Span = time("back-off", Span::ZERO..=Span::seconds(60), Span::ZERO)
            .named("Back-off", "退避时间")
            .help("The wait before the first retry. It doubles, five times at most.", "第一次重试前的等待，之后逐次翻倍，最多翻五次。")
            .source("Dubbo retries at once", "Dubbo 会立即重试"),
        jitter: bool = off("jitter")
            .named("Jitter", "随机抖动")
            .help("Each wait is drawn between zero and the back-off.", "每次等待在零到退避时间之间随机取值。")
            .cited("Brooker, Timeouts"),
        deadlines: bool = off("deadlines")
            .named("Deadlines", "传递截止时间")
            .help("Each call says how much time is left. Whoever is late stops.", "每次调用都带上剩余时间，来不及就不做。")
            .cited("gRPC, Deadlines"),
        breakers: Breakers = choice("breaker")
            .named("Breaker", "熔断器")
            .help(
                "It opens once five of the last ten calls have failed. After 5 s one call may try.",
                "最近十次调用有五次失败就熔断，5 秒后放一次调用去试探。",
            )
            .source("Resilience4j: half of 100 calls, and 60 s", "Resilience4j：100 次中失败一半，熔断 60 秒"),
        second_path: SecondPath = choice("second-path")
            .named("Second path", "第二条路径")
            .help("Where the even-numbered clicks go.", "偶数号的点击走哪条路径。"),
        workers: u32 = number("workers", 2..=100_000, 200)
            .named("Workers of a service", "每个服务的线程数")
            .help(
                "A worker is held while it waits for the next layer, so the pool is a concurrency limit. Retries can \
                 keep the database overloaded only if workers ÷ capacity exceeds the timeout.",
                "线程在等待下一层响应期间一直被占用，所以线程池就是并发限制。只有线程数 ÷ 数据库处理能力大于超时时间，\
                 重试才可能让数据库持续过载。",
            )
            .source("Dubbo: threads=200", "Dubbo：threads=200"),
        pool_per_callee: bool = either("pools", const { &[
            word("shared", "shared", "共用"),
            word("per-callee", "one for each callee", "按下游隔离"),
        ] })
            .named("Pools of workers", "线程池")
            .help("A service with two callees may keep half of its workers for each.", "有两个下游的服务，可以给它们各留一半线程。"),
        queue: u32 = number("queue", 0..=100_000, 10_000)
            .named("Places in a queue", "队列长度")
            .help("At each service and store. A full queue refuses at once.", "每个服务和数据库都有队列，满了立即拒绝。"),
        capacity: u32 = number("capacity", 1..=10_000, 10)
            .named("Calls a second that a store can do", "数据库每秒处理能力")
            .help("It carries them out one after the other.", "数据库逐个处理调用。")
            .source(
                "1,000 a second, scaled down 100 times. To scale back up, also multiply the request rate, the number \
                 of requests and the workers by 100",
                "由每秒 1000 次缩小 100 倍。还原时，请求速率、请求总数和线程数也要乘以 100",
            ),
        rate: u32 = number("load", 1..=10_000, 3)
            .named("Clicks a second", "每秒点击数")
            .help("Users keep coming however the site is doing.", "无论系统状况如何，用户都照常到来。"),
        clicks: u32 = number("clicks", 1..=1_000_000, 30)
            .named("Clicks", "点击总数")
            .help("Ten or more are a load, which can be run at any size.", "十次及以上算作负载，可以放大到任意规模。"),
        is_random: bool = either("timing", const { &[
            word("even", "even", "均匀"),
            word("random", "random", "随机"),
        ] })
            .named("Timing", "到达与耗时")
            .help(
                "Random: gaps between clicks and the store's times are exponential, as in M/M/1.",
                "随机：点击间隔和数据库耗时都服从指数分布，即 M/M/1。",
            ),
        patience: Span = time("patience", Span::millis(10)..=Span::seconds(600), Span::seconds(4))
            .named("A user's patience", "用户等待上限")
            .help("An answer that comes later is of no use.", "超过这个时间，答复就没有用了。"),
        errors: u32 = number("errors", 0..=1_000, 0)
            .named("Errors in 1,000 calls", "每千次调用的出错数")
            .help("Each service fails so many calls by itself, at random.", "每个服务自身随机出错的比例。"),
        creates_orders: bool = either("click", const { &[
            word("reads", "reads", "查询"),
            word("orders", "creates an order", "下单"),
        ] })
            .named("A click", "点击的作用")
            .help("If it orders, each call that the store carries out is one order.", "下单时，数据库每执行一次调用就多一笔订单。"),
        mistake: Mistake = mistakes(),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Retries {
    /// every layer
    #[word("everywhere", "每层都重试")]
    Everywhere,
    /// only the first layer
    #[word("first", "只有第一层")]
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
    /// one for each callee, with all its shards
    #[word("on", "每个下游一个，不分分片")]
    On,
    /// one for each shard
    #[word("per-shard", "每个分片一个")]
    PerShard,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum SecondPath {
    /// down the same chain
    #[word("none", "同一条调用链")]
    None,
    /// from a to service x, which has its own store
    #[word("service", "由 a 调用服务 x，x 有自己的库")]
    Service,
    /// from a to service x, which shares the store
    #[word("shared-store", "由 a 调用服务 x，x 共用同一个库")]
    SharedStore,
    /// down the chain, to a second shard
    #[word("shard", "同一条调用链，另一个分片")]
    Shard,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// “overloaded” is retried
    #[mistake("retry-overloaded", "收到“过载”也重试", claim::FEW_CALLS)]
    RetryOverloaded,
    /// tries have no limit
    #[mistake("no-limit", "重试不限次数", claim::FEW_CALLS)]
    NoLimit,
    /// a deadline is a time of day
    #[mistake("wall-clock", "截止时间用墙上时钟", claim::ANSWERED)]
    WallClock,
    /// a breaker counts its own refusals as failures
    #[mistake("count-refusals", "熔断器把自己的拒绝也算作失败", claim::BREAKER_PROBES)]
    CountRefusals,
}

/// The users come first, then the chain, its store, and what the second path adds.
impl Settings {
    fn store(&self) -> NodeId {
        NodeId(self.depth + 1)
    }

    /// Service x, if there is one.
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

    /// Whom a service calls for this click.
    pub fn callee(&self, service: NodeId, click: u32) -> NodeId {
        if self.forks_at(service) && self.takes_second_path(click) {
            NodeId(self.store().0 + 1)
        } else if Some(service) == self.side_service() && self.second_path == SecondPath::SharedStore {
            self.store()
        } else {
            NodeId(service.0 + 1)
        }
    }

    /// How many services there are from this node down to a store.
    fn layers_from(&self, node: NodeId) -> u8 {
        if Some(node) == self.side_service() { 1 } else { self.store().0.saturating_sub(node.0) }
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "retries" | "back-off" => self.tries > 1 || self.mistake == Mistake::NoLimit,
            "budget" => self.retries == Retries::Budget,
            "timeouts" => self.depth > 1 || self.side_service().is_some(),
            "jitter" => self.back_off > Span::ZERO,
            "pools" => self.second_path != SecondPath::None,
            _ => true,
        }
    }
}

impl Settings {
    pub fn is_retried(&self, answer: Answer) -> bool {
        match answer {
            Answer::Error | Answer::Late => true,
            Answer::Overloaded => self.mistake == Mistake::RetryOverloaded,
            Answer::Reply | Answer::BreakerOpen => false,
        }
    }

    pub fn tries_at(&self, service: NodeId) -> u32 {
        match (self.retries, self.mistake) {
            (Retries::First, _) if service != FIRST_SERVICE => 1,
            (_, Mistake::NoLimit) => u32::MAX,
            _ => self.tries,
        }
    }

    /// The wait after so many tries, before jitter.
    pub fn back_off_after(&self, tries: u32) -> Span {
        self.back_off.times(1 << tries.saturating_sub(1).min(DOUBLINGS_MAX))
    }

    /// How long one try at this callee is waited for.
    pub fn timeout_for(&self, callee: NodeId) -> Span {
        if !self.timeouts_fall {
            return self.timeout;
        }
        let tries = self.tries_at(callee).min(self.tries);
        let margin = (1..tries).fold(ROUND_TRIP.times(2), |sum, tried| sum + self.back_off_after(tried));
        (0..self.layers_from(callee)).fold(self.timeout, |below, _| below.times(tries.into()) + margin)
    }

    /// What so many clicks may cost the stores: the tries of one layer, or what the budgets of all layers add.
    pub fn calls_allowed(&self, clicks: u32) -> u64 {
        if self.retries != Retries::Budget {
            return u64::from(clicks) * u64::from(self.tries);
        }
        let layers = if self.side_service().is_some() { self.depth.max(2) } else { self.depth };
        (0..layers).fold(clicks.into(), |calls, _| calls + calls * u64::from(self.budget) / 100)
    }

    pub fn between_clicks(&self) -> Span {
        one_in_a_second_of(self.rate)
    }

    pub fn service_time(&self) -> Span {
        one_in_a_second_of(self.capacity)
    }

    /// Times with this mean.
    pub fn around(&self, mean: Span) -> Distribution {
        if self.is_random { Distribution::Exponential { mean } } else { Distribution::Fixed(mean) }
    }

    pub fn is_load(&self) -> bool {
        self.clicks >= LOAD_CLICKS_MIN
    }

    pub fn conflict(&self) -> Option<Text> {
        (self.mistake == Mistake::NoLimit && self.back_off == Span::ZERO)
            .then_some(Text::new("mistake=no-limit needs a back-off", "mistake=no-limit 需要设置 back-off"))
    }
}

fn one_in_a_second_of(rate: u32) -> Span {
    Span::micros(((1_000_000 + rate / 2) / rate).into())
}
