//! Parameters, with their defaults and sources.

use super::properties::property;
use faultline_components::balancing::algorithms::AlgorithmInput;
use faultline_components::balancing::{Algorithm, Balancer as _, Guarantee, Picker, Settings as Tuning};
use faultline_protocol::prelude::*;

pub const BALANCERS_MAX: u32 = 3;
pub const PROVIDERS_MAX: u32 = 10;
pub const STANDBY_MAX: u32 = 3;

/// The window for average response times (Dubbo: `shortestresponse.slidePeriod`, 30 s).
pub const WINDOW: Span = Span::seconds(30);

/// The assumed uptime of the initial providers: long enough to have warmed up.
pub const LONG_UP: Span = Span::seconds(24 * 3_600);

settings! {
    /// The parameter values of one run, in form order.
    pub struct Settings {
        algorithm: Algorithm = choice("algorithm")
            .named("Algorithm", "算法")
            .help("How a balancer picks a provider for a request.", "负载均衡器用哪种算法为请求选择提供者。")
            .source("nginx: the default for an upstream block", "nginx：upstream 的默认算法"),
        providers: u16 = number("providers", 1..=PROVIDERS_MAX, 3)
            .named("Providers", "提供者数量")
            .help("The initial number of providers.", "初始的提供者数量。"),
        standby: u16 = number("standby", 0..=STANDBY_MAX, 0)
            .named("Standby providers", "待加入的提供者")
            .help("How many more providers may join during the run.", "运行过程中还可以加入多少个提供者。"),
        /// How many of the initial providers are backups.
        backups: u16 = number("backups", 0..=PROVIDERS_MAX - 1, 0)
            .named("Backups", "备用节点")
            .help(
                "The number of backup providers, taken from the end of the list. Backups get requests only when no other provider is available.",
                "列表末尾有几个提供者作为备用节点。只有其他提供者都不可用时，备用节点才会收到请求。",
            )
            .source("nginx: server … backup", "nginx：server … backup"),
        weights: Weights = choice("weights")
            .named("Weights", "权重")
            .help(
                "Each provider's share of the requests, in provider order. The pattern repeats if there are more providers than weights.",
                "各提供者分到的请求比例，按提供者编号依次填写；权重个数少于提供者数量时，循环使用。",
            )
            .source("nginx: weight=1; Dubbo: weight 100", "nginx：weight=1；Dubbo：weight 100"),
        balancers: u32 = number("balancers", 1..=BALANCERS_MAX, 1)
            .named("Balancers", "负载均衡器数量")
            .help(
                "Each balancer counts only its own requests, as nginx's worker processes do without a shared zone.",
                "每个负载均衡器只统计自己发出的请求，如同 nginx 未配置 zone 时的各个 worker 进程。",
            ),
        requests: u32 = number("requests", 1..=20_000, 12)
            .named("Requests", "请求数")
            .help("The total number of requests.", "请求总数。"),
        poisson: bool = either("arrivals", const { &[
            word("regular", "regular", "等间隔"),
            word("poisson", "Poisson", "泊松"),
        ] })
            .named("Arrivals", "到达过程")
            .help(
                "At fixed intervals, or at random as a Poisson process.",
                "按固定间隔到达，或按泊松过程随机到达。",
            ),
        is_steady: bool = either("hashed-traffic", const { &[
            word("on-demand", "on demand", "按需发送"),
            word("steady", "steady", "持续流量"),
        ] })
            .named("Traffic under hashing", "哈希算法下的流量")
            .help(
                "With a hash algorithm, a sandbox shows the ring and waits for lookups, or has steady traffic as with other algorithms.",
                "使用哈希类算法时，沙盒可以显示哈希环并等待查询，也可以像其他算法一样持续产生流量。",
            ),
        every: Span = time("every", Span::micros(100)..=DURATION_MAX, Span::millis(10))
            .named("Arrival interval", "到达间隔")
            .help("The mean time between requests.", "两个请求之间的平均间隔。"),
        keys: u32 = number("keys", 1..=10_000, 12)
            .named("Clients", "客户端数量")
            .help(
                "Hashing algorithms use the client's address as the key.",
                "哈希类算法以客户端地址为键。",
            ),
        popularity: Popularity = choice("popularity")
            .named("Key distribution", "热度分布")
            .help(
                "Requests per client: uniform, Zipf-distributed, or half from one hot client.",
                "请求在客户端之间的分布：均匀分布、Zipf 分布，或单个热点客户端占一半。",
            )
            .source("Zipf: Breslau et al. 1999, exponent 0.8", "Zipf：Breslau 等 1999，指数 0.8"),
        /// Whether all clients are behind one NAT.
        one_network: bool = either("addresses", const { &[
            word("spread", "spread", "分散"),
            word("one-network", "one subnet", "同一网段"),
        ] })
            .named("Client addresses", "客户端地址")
            .help(
                "Each client is in its own subnet, or all clients share one /24, as if behind a NAT.",
                "各客户端位于不同网段，或全部位于同一个 /24 网段（例如共用一个 NAT 出口）。",
            ),
        service_times: ServiceTimes = choice("service-times")
            .named("Service times", "处理耗时分布")
            .help(
                "The distribution of service times.",
                "请求耗时固定，或服从某种随机分布。",
            ),
        service_time: Span = time("service", Span::micros(100)..=DURATION_MAX, Span::millis(15))
            .named("Service time", "处理耗时")
            .help(
                "The time to serve one request: the mean, or the median if log-normal.",
                "工作线程处理一个请求的平均耗时；采用对数正态分布时，表示中位数。",
            ),
        workers: u32 = number("workers", 1..=10_000, 2)
            .named("Workers", "工作线程")
            .help("How many requests a provider serves concurrently.", "单个提供者可并发处理的请求数。")
            .source(
                "Dubbo: threads, 200; fewer here, to show queueing",
                "Dubbo：threads 默认 200；这里取小值，便于观察排队",
            ),
        queue: u32 = number("queue", 0..=100_000, 100)
            .named("Queue capacity", "队列长度")
            .help(
                "A provider with a full queue rejects requests, and the balancer retries elsewhere.",
                "队列满后，提供者拒绝新请求，负载均衡器换一个提供者重试。",
            ),
        slow: SlowProvider = choice("slow-provider")
            .named("Slow provider", "慢节点")
            .help("The provider that runs slower than the others.", "指定处理速度较慢的提供者。"),
        slow_factor: u32 = number("slow-factor", 2..=1_000, 5)
            .named("Slowdown factor", "耗时倍数")
            .help("Multiplies the slow provider's service time.", "慢节点的处理耗时是其他节点的几倍。"),
        timeout: Span = time("timeout", Span::millis(1)..=DURATION_MAX, Span::seconds(1))
            .named("Timeout", "超时")
            .help("How long a balancer waits for a provider's reply.", "负载均衡器等待提供者响应的最长时间。")
            .source("Dubbo: timeout, 1,000 ms", "Dubbo：timeout，1,000 ms"),
        tries: u32 = number("tries", 1..=1_000, 3)
            .named("Max attempts", "尝试次数")
            .help(
                "The maximum number of attempts per request, each on a different provider.",
                "单个请求的最大尝试次数，每次尝试都换一个提供者。",
            )
            .source("Dubbo: retries, 2 in addition to the first attempt", "Dubbo：retries 默认 2，即首次之后再试 2 次"),
        check_every: Span = time("check-every", Span::millis(1)..=DURATION_MAX, Span::seconds(2))
            .named("Health check interval", "检查间隔")
            .help(
                "How often a balancer checks the health of every provider.",
                "负载均衡器每隔多久对各提供者做一次健康检查。",
            )
            .source("HAProxy: inter, 2 s", "HAProxy：inter，2 s"),
        fall: u32 = number("fall", 1..=1_000, 3)
            .named("Unhealthy threshold", "失败阈值（fall）")
            .help("Consecutive failed health checks before a provider is marked down.", "健康检查连续失败多少次后摘除提供者。")
            .source("HAProxy: fall, 3", "HAProxy：fall，3"),
        rise: u32 = number("rise", 1..=1_000, 2)
            .named("Healthy threshold", "恢复阈值（rise）")
            .help("Consecutive successful health checks before a provider is marked up again.", "摘除后，连续几次健康检查通过才恢复。")
            .source("HAProxy: rise, 2", "HAProxy：rise，2"),
        passive: PassiveChecks = choice("passive-checks")
            .named("Passive health checks", "被动检查")
            .help(
                "Whether a provider is marked down after one failed request, after five in a row, or never.",
                "请求失败多少次后摘除提供者：一次、连续五次，或从不摘除。",
            )
            .source(
                "nginx: max_fails, 1; Envoy: consecutive_5xx, 5",
                "nginx：max_fails 默认 1；Envoy：consecutive_5xx 默认 5",
            ),
        fail_timeout: Span = time("fail-timeout", Span::millis(1)..=DURATION_MAX, Span::seconds(10))
            .named("Fail timeout", "摘除时长")
            .help(
                "How long a failed provider stays marked down. An outlier's ejection time grows with each ejection.",
                "提供者失败后被摘除的时长；使用异常点检测时，该时长随摘除次数递增。",
            )
            .source(
                "nginx: fail_timeout, 10 s; Envoy: base_ejection_time, 30 s",
                "nginx：fail_timeout 默认 10 s；Envoy：base_ejection_time 默认 30 s",
            ),
        /// The maximum share of providers ejected as outliers.
        ejected_percent: u32 = number("ejected-percent", 0..=100, 10)
            .named("Max ejection percent", "异常点摘除上限")
            .help(
                "The maximum percentage of providers ejected at once.",
                "异常点检测最多可同时摘除的提供者比例。",
            )
            .source("Envoy: max_ejection_percent, 10", "Envoy：max_ejection_percent 默认 10"),
        /// Zero if providers do not warm up.
        warm_up: Span = time("warm-up", Span::ZERO..=DURATION_MAX, Span::ZERO)
            .named("Warm-up", "预热")
            .help(
                "How long a provider's weight takes to ramp from 1 to its full value after startup; 0 disables warm-up.",
                "提供者启动后，权重从 1 升到设定值所需的时间；0 表示不预热。",
            )
            .source(
                "Dubbo: warmup, 10 min; nginx: slow_start, commercial edition only",
                "Dubbo：warmup 默认 10 分钟；nginx 的 slow_start 只有商业版才有",
            ),
        virtual_nodes: u32 = number("virtual-nodes", 1..=10_000, 160)
            .named("Virtual nodes", "虚拟节点")
            .help(
                "Virtual nodes per provider on Dubbo's ring (at least 4), and on a sandbox's ring.",
                "每个提供者在 Dubbo 哈希环（至少 4 个）或沙盒哈希环上的虚拟节点数。",
            )
            .source("Dubbo: hash.nodes, 160", "Dubbo：hash.nodes 默认 160"),
        ring_size: u32 = number("ring-size", 1..=65_536, 1_024)
            .named("Ring size", "虚拟节点总数")
            .help(
                "The minimum total number of virtual nodes on Envoy's ring. Also applies to consistent hashing with bounded loads.",
                "Envoy 哈希环的虚拟节点总数下限，由所有提供者分摊。同样适用于有界负载的一致性哈希。",
            )
            .source("Envoy: minimum_ring_size, 1,024", "Envoy：minimum_ring_size，1,024"),
        table_size: u32 = number("table-size", 2..=65_537, 65_537)
            .named("Maglev table size", "Maglev 表大小")
            .help(
                "Slots in the lookup table, rounded up to a prime.",
                "Maglev 查找表的槽位数，向上取到质数。",
            )
            .source("Envoy: table_size, 65,537", "Envoy：table_size，65,537"),
        factor_hundredths: u32 = number("bound", 100..=1_000, 125)
            .named("Load bound", "负载上限")
            .help(
                "A provider's maximum load, as a percentage of the average.",
                "有界负载：单个提供者的负载上限，以平均负载的百分比表示。",
            )
            .source(
                "HAProxy: hash-balance-factor, typically 125 to 200",
                "HAProxy：hash-balance-factor，建议取 125 到 200",
            ),
        latency: Span = time("latency", Span::micros(1)..=DURATION_MAX, Span::millis(1))
            .named("Network latency", "网络延迟")
            .help("One-way network latency.", "消息的单程网络延迟。"),
        mistake: Mistake = choice("mistake")
            .named("Mistake", "故意引入的错误")
            .help("A deliberate bug in the balancer.", "在负载均衡器中故意引入的 bug。"),
    }
}

/// The distribution of requests over keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Popularity {
    /// uniform
    #[word("uniform", "均匀")]
    Uniform,
    /// Zipf
    #[word("zipf", "Zipf")]
    Zipf,
    /// one hot key
    ///
    /// Half of all requests are about the first key.
    #[word("one-hot", "单个热点")]
    OneHot,
}

/// The passive health check policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum PassiveChecks {
    /// after one failure (nginx)
    ///
    /// One failure marks the provider down for the fail timeout (nginx: `max_fails`, 1).
    #[word("on", "失败一次即摘除（nginx）")]
    FirstFailure,
    /// outlier detection (Envoy)
    ///
    /// Consecutive failures eject the provider, up to the ejection limit.
    #[word("outliers", "异常点检测（Envoy outlier detection）")]
    Outliers,
    /// off
    #[word("off", "关闭")]
    Off,
}

/// Consecutive failures that make an outlier (Envoy: `consecutive_5xx`, 5).
pub const FAILURES_OF_AN_OUTLIER: u32 = 5;

/// A deliberate mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// ignores health check results
    ///
    /// Providers that are marked down still get requests.
    #[mistake("ignores-health", "忽略健康检查结果", property::DEAD_GET_NOTHING)]
    IgnoresHealth,
    /// counts failed requests as in flight
    ///
    /// A call that failed stays in flight forever.
    #[mistake("never-uncounts", "请求失败后不递减在途计数", property::COUNTED_ONCE)]
    NeverUncounts,
    /// refreshes counts only at health checks
    ///
    /// In-flight counts are stale between checks.
    #[mistake("stale-counts", "只在健康检查时才刷新在途计数", property::LEAST_BUSY)]
    StaleCounts,
}

/// A pattern of weights, repeated over all providers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Weights {
    /// equal
    #[word("equal", "相等")]
    Equal,
    /// 3, 2, 1
    #[word("3-2-1", "3, 2, 1")]
    ThreeTwoOne,
    /// 5, 1, 1
    #[word("5-1-1", "5, 1, 1")]
    FiveOneOne,
    /// 100 each
    #[word("all-100", "均为 100")]
    Hundred,
}

/// How service times are distributed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum ServiceTimes {
    /// fixed
    #[word("fixed", "固定")]
    Fixed,
    /// exponential
    #[word("exponential", "指数")]
    Exponential,
    /// log-normal, sigma 0.5
    #[word("log-normal", "对数正态，σ=0.5")]
    LogNormal,
}

/// The slow provider, if any.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum SlowProvider {
    /// none
    #[word("nobody", "无")]
    Nobody,
    /// Provider 1
    #[word("p1", "提供者 1")]
    First,
    /// Provider 2
    #[word("p2", "提供者 2")]
    Second,
    /// Provider 3
    #[word("p3", "提供者 3")]
    Third,
}

impl Settings {
    /// The distribution of inter-arrival times.
    pub fn arrivals(&self) -> Distribution {
        if self.poisson { Distribution::Exponential { mean: self.every } } else { Distribution::Fixed(self.every) }
    }

    /// The distribution of service times.
    pub fn service(&self) -> Distribution {
        match self.service_times {
            ServiceTimes::Fixed => Distribution::Fixed(self.service_time),
            ServiceTimes::Exponential => Distribution::Exponential { mean: self.service_time },
            ServiceTimes::LogNormal => Distribution::LogNormal { median: self.service_time, sigma_thousandths: 500 },
        }
    }

    /// The algorithm in its initial state.
    pub fn picker(&self) -> Picker {
        self.algorithm.picker(&Tuning {
            virtual_nodes: self.virtual_nodes,
            ring_size: self.ring_size,
            table_size: self.table_size,
            factor_hundredths: self.factor_hundredths,
        })
    }

    /// Whether the algorithm guarantees `aim` with these values. With equal, constant weights, the weighted and
    /// unweighted guarantees coincide.
    pub fn guarantees(&self, guarantee: Guarantee) -> bool {
        let picker = self.picker();
        let mut weights = self.provider_indices().map(|index| self.weight(index));
        let has_equal_weights = weights.all(|weight| weight == self.weight(0)) && self.warm_up == Span::ZERO;
        let is_same = |aimed: Guarantee| match (guarantee, aimed) {
            (Guarantee::WeightedCycles, Guarantee::EqualCycles)
            | (Guarantee::LeastBusy, Guarantee::LeastBusyByWeight) => has_equal_weights,
            _ => aimed == guarantee,
        };
        picker.guarantees().iter().any(|aimed| is_same(*aimed))
    }

    /// The reason why these values are incompatible, if any.
    pub fn conflict(&self) -> Option<Text> {
        if self.slow().is_some_and(|slow| slow >= self.providers + self.standby) {
            return Some(Text::new(
                "The slow provider does not exist: change the “providers” or “slow-provider” setting",
                "指定的慢节点不存在：请调整 providers 或 slow-provider",
            ));
        }
        if self.backups >= self.providers {
            return Some(Text::new(
                "All providers would be backups: “backups” must be less than “providers”",
                "所有提供者都被设成了备用节点：backups 必须小于 providers",
            ));
        }
        if self.algorithm == Algorithm::DubboRing && self.virtual_nodes < 4 {
            return Some(Text::new(
                "Dubbo's ring needs at least 4 virtual nodes per provider: increase “virtual-nodes”",
                "Dubbo 哈希环要求每个提供者至少有 4 个虚拟节点：请调大 virtual-nodes",
            ));
        }
        let is_random = matches!(self.algorithm, Algorithm::Random | Algorithm::WeightedRandom);
        let may_have_backups = self.algorithm.input() != AlgorithmInput::AtKey && !is_random;
        (self.backups > 0 && !may_have_backups).then_some(Text::new(
            "As in nginx, hash and random algorithms do not support backup servers: set backups=0 or choose another algorithm",
            "与 nginx 一样，哈希类算法和 random 不能配备用服务器：请设 backups=0，或换一个算法",
        ))
    }
}
