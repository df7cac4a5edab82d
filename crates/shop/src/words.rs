//! The text that describes a design and its results, on the page and on the command line.

use super::simulation::STOCK;
use super::{
    BUYERS, Data, Design, Findings, Kind, Load, Outcome, Saturation, Technique, TierKind, UTILISATION_TARGET_PERCENT,
    Usage,
};
use faultline_sim::time::Span;
use faultline_text::Text;
use faultline_text::grouped;
use faultline_text::say;

pub const QUESTION: Text = Text::new("How do you design a system for high load?", "如何设计一个高并发系统？");

/// The legend of the table of tiers.
pub const LOAD_LEGEND: Text = Text::new(
    "Offered load is the load that a tier would receive if no upstream tier were saturated: use it to size the tier. Admitted load is the load that actually reached the tier's queue in the run. Utilisation is offered load divided by capacity.",
    "需求负载：上游均未饱和时本层应收到的负载，用于容量规划。实际到达的负载：运行中进入本层队列的负载。利用率 = 需求负载 ÷ 容量。",
);

/// The explanation of the model, by paragraph.
pub const EXPLANATION: [Text; 4] = [
    Text::new(
        "Offered load is calculated from the request mix. Admitted load and latency come from a simulation: requests arrive at random for ten seconds, and each tier serves them in FIFO order, with up to eight concurrent requests per machine. Requests that have timed out are still processed.",
        "需求负载按请求比例计算。实际到达的负载和延迟来自模拟运行：请求在 10 秒内随机到达，各层按到达顺序处理，每台机器的并发数为 8；已超时的请求仍会处理完。",
    ),
    Text::new(
        "The throughput limit is measured in a run of 2,000 requests: it is the minimum, over all tiers, of capacity divided by work \
         per request. Latency rises steeply near the limit.",
        "吞吐上限通过运行 2,000 个请求测得：用各层容量除以单个请求在该层的开销，再取最小值。接近上限时，延迟会急剧上升。",
    ),
    Text::new(
        "The flash sale adds 10,000 buyers competing for 100 units during the third second, on top of 1,000 requests/s. Each buyer tries to decrement the stock. With a queue, the consumer returns “sold out” after the first 100 without querying the database.",
        "秒杀：平时流量为 1,000 QPS，第 3 秒另有 1 万人抢购 100 件商品，每人都要尝试扣减库存。使用消息队列时，第 100 人之后的请求由消费者直接返回“已售罄”，不再查库。",
    ),
    Text::new(
        "The model is simplified. Network latency is zero, and the machines in a tier share one queue, as if behind an ideal load balancer, which is not counted as a machine. A replica replays each write at half the cost. Index updates are free. Only orders are sharded, so one primary handles every stock update. Machine counts include no spares for failover. Capacities are rough estimates: measure and enter your own.",
        "模型做了简化：网络延迟为零；同一层的机器共用一个队列，相当于理想的负载均衡，负载均衡器不计入机器数；从库重放每次写入的开销是主库的一半；更新索引不计开销；只有订单做了分库，扣库存都落在一个主库上；机器数不含故障切换所需的冗余。容量只是估算值，请填入你自己压测的结果。",
    ),
];

/// A gain below one part in this many counts as none.
const NOTICEABLE: u64 = 50;

/// A measured count to three significant digits, since the rest is noise.
pub fn rounded(count: u64) -> String {
    rounded_down(count + third_digit(count) / 2)
}

/// Like [`rounded`], for a limit, which must never be overstated.
pub fn rounded_down(count: u64) -> String {
    grouped(count - count % third_digit(count))
}

fn third_digit(count: u64) -> u64 {
    10u64.pow(count.max(1).ilog10().saturating_sub(2))
}

/// A latency, rounded up to whole milliseconds or tenths of a second.
fn latency_text(wait: Span) -> Text {
    let millis = wait.as_micros().div_ceil(1_000);
    let tenths = wait.as_micros().div_ceil(100_000);
    let seconds = tenths / 10;
    let tenth = tenths % 10;
    if millis < 1_000 {
        say!("{millis} ms", "{millis} 毫秒")
    } else {
        say!("{seconds}.{tenth} s", "{seconds}.{tenth} 秒")
    }
}

fn is_gain(before: u64, after: u64) -> bool {
    after > before + before / NOTICEABLE
}

impl TierKind {
    /// The tier's name, as used within a sentence.
    pub fn name(self) -> Text {
        match self {
            TierKind::Servers(Data::All) => Text::new("server tier", "服务器"),
            TierKind::Servers(Data::Goods) => Text::new("product service", "商品服务"),
            TierKind::Servers(Data::Orders) => Text::new("order service", "订单服务"),
            TierKind::Cache => Text::new("cache", "缓存"),
            TierKind::Index => Text::new("search index", "搜索索引"),
            TierKind::Queue => Text::new("queue", "消息队列"),
            TierKind::Database(Data::All) => Text::new("database", "数据库"),
            TierKind::Database(Data::Goods) => Text::new("product database", "商品库"),
            TierKind::Database(Data::Orders) => Text::new("order database", "订单库"),
            TierKind::Copies(Data::All) => Text::new("read replicas", "从库"),
            TierKind::Copies(Data::Goods) => Text::new("product replicas", "商品从库"),
            TierKind::Copies(Data::Orders) => Text::new("order replicas", "订单从库"),
        }
    }

    /// The unit of its load and capacity.
    pub fn unit(self) -> Text {
        match self {
            TierKind::Servers(_) => Text::new("requests/s", "请求/秒"),
            TierKind::Cache => Text::new("reads/s", "次读取/秒"),
            TierKind::Index => Text::new("searches/s", "次搜索/秒"),
            TierKind::Queue => Text::new("messages/s", "条消息/秒"),
            TierKind::Database(_) | TierKind::Copies(_) => Text::new("queries/s", "次读写/秒"),
        }
    }

    /// Whether its work is counted in queries.
    pub fn is_database(self) -> bool {
        matches!(self, TierKind::Database(_) | TierKind::Copies(_))
    }
}

impl Saturation {
    /// Empty for a tier with enough headroom.
    pub fn warning(self) -> Text {
        match self {
            Saturation::Headroom => Text::NONE,
            Saturation::Near => Text::new("near saturation", "接近饱和"),
            Saturation::Saturated => Text::new("saturated", "已饱和"),
            Saturation::Overloaded => Text::new("overloaded", "过载"),
        }
    }
}

impl Findings {
    /// The headline: whether the shop keeps up with its load, or which tier is the bottleneck and why.
    pub fn sentence(&self) -> Text {
        let rate = grouped(self.design.load.rate().into());
        let requests = if self.design.load.rate() == 1 { "request" } else { "requests" };
        let load = say!("{rate} {requests}/s", "{rate} QPS");
        let Some(outcome) = self.ended() else {
            return match self.design.load {
                Load::Steady(_) => say!("Simulating {load} …", "正在模拟{load:#}……"),
                Load::Sale => Text::new("Simulating the flash sale …", "正在模拟秒杀……"),
            };
        };
        if self.design.load == Load::Sale {
            return self.of_sale(outcome);
        }
        let median = latency_text(outcome.median);
        let p99 = latency_text(outcome.p99);
        let timeouts = grouped(outcome.gave_up.into());
        let latency = match outcome.gave_up {
            0 => say!("Median latency is {median}, p99 {p99}.", "延迟中位数{median:#}，P99 {p99:#}。"),
            _ => say!("Timed-out requests: {timeouts}.", "{timeouts} 个请求超时。"),
        };
        match self.strained_tier() {
            Some(usage) if usage.is_full() => self.of_overload(usage, &load),
            Some(usage) => {
                let name = usage.tier.name();
                let percent = usage.percent();
                let warning = usage.saturation().warning();
                say!(
                    "At {load} the shop is {warning}: {percent}% utilisation of the {name}, where \
                     {UTILISATION_TARGET_PERCENT}% would leave headroom for spikes. {latency}",
                    "{load:#}时{name:#}{warning:#}：利用率 {percent}%，超过 {UTILISATION_TARGET_PERCENT}% 就难以应对突发流量。{latency:#}"
                )
            }
            None if outcome.gave_up > 0 => say!(
                "At {load} every tier keeps up, but some responses are too slow. {latency}",
                "{load:#}时各层都未过载，但有些响应太慢。{latency:#}"
            ),
            None if self.design.techniques.is_empty() => say!(
                "A small shop: one server, one database, {load}. {latency} What if the load grows?",
                "一个小店：一台服务器，一个数据库，{load:#}。{latency:#}流量再涨呢？"
            ),
            None => say!("At {load} the shop keeps up. {latency}", "{load:#}时系统运行正常。{latency:#}"),
        }
    }

    fn of_sale(&self, outcome: &Outcome) -> Text {
        let buyers = grouped(BUYERS.into());
        let timeouts = grouped(outcome.gave_up.into());
        let buyer_timeouts = grouped(outcome.buyers_gave_up.into());
        let result = match self.bottleneck() {
            _ if outcome.gave_up == 0 => {
                let longest = latency_text(outcome.longest);
                say!(
                    "The first {STOCK} succeed, and the rest get “sold out”. Maximum latency is {longest}.",
                    "前 {STOCK} 人抢购成功，其余请求返回“已售罄”。最大延迟{longest:#}。"
                )
            }
            Some(usage @ Usage { tier: TierKind::Database(Data::All | Data::Goods), .. })
                if !self.design.has(Technique::Queue)
                    && self.exceeded().is_none()
                    && usage.busiest() == Kind::Order
                    && outcome.buyers_gave_up > 0 =>
            {
                let capacity = grouped(usage.capacity);
                say!(
                    "All requests update the same stock row, in a database limited to {capacity} queries/s. Timed-out buyers: {buyer_timeouts}.",
                    "所有请求都要更新同一行库存，数据库每秒只能读写 {capacity} 次。{buyer_timeouts} 个买家的请求超时。"
                )
            }
            Some(usage) => {
                let name = usage.tier.name();
                let capacity = grouped(usage.capacity);
                let unit = usage.tier.unit();
                say!(
                    "The bottleneck is the {name}, with a capacity of {capacity} {unit}. Timed-out requests: {timeouts}.",
                    "瓶颈是{name:#}：容量只有 {capacity} {unit:#}。{timeouts} 个请求超时。"
                )
            }
            None => say!(
                "Some responses are too slow. Timed-out requests: {timeouts}.",
                "有些响应太慢，{timeouts} 个请求超时。"
            ),
        };
        let baseline = self.exceeded().map_or(Text::NONE, |limit| {
            let name = limit.tier.name();
            let rate = grouped(Load::Sale.rate().into());
            say!(
                " Even the usual {rate} requests/s overload the {name}.",
                "即使是平时的 {rate} QPS，也已让{name:#}过载。"
            )
        });
        say!(
            "Flash sale: {buyers} buyers, {STOCK} units. {result}{baseline}",
            "秒杀：1 万人抢 {STOCK} 件。{result:#}{baseline:#}"
        )
    }

    fn of_overload(&self, usage: &Usage, load: &Text) -> Text {
        let name = usage.tier.name();
        let unit = usage.tier.unit();
        let offered = grouped(usage.offered_total());
        let capacity = grouped(usage.capacity);
        let cause = if usage.tier.is_database() { self.main_cause(usage) } else { Text::NONE };
        say!(
            "At {load} the bottleneck is the {name}: offered load {offered} {unit}, capacity {capacity}.{cause}",
            "{load:#}时瓶颈是{name:#}：需要 {offered} {unit:#}，容量只有 {capacity}。{cause:#}"
        )
    }

    /// Which requests cause most of a database's load.
    fn main_cause(&self, usage: &Usage) -> Text {
        let kind = usage.busiest();
        let is_replica = matches!(usage.tier, TierKind::Copies(_));
        let most = usage.offered[kind as usize];
        let some = match grouped(most) {
            _ if most == usage.offered_total() => Text::new("All", "全是"),
            most => say!("Of the queries, {most}", "其中 {most} 次是"),
        };
        let assumptions = &self.design.assumptions;
        let why = match kind {
            Kind::Page if self.design.has(Technique::Cache) => {
                Text::new("product pages that miss the cache", "未命中缓存的商品页查询")
            }
            Kind::Page if assumptions.hits > 50 => {
                Text::new("product pages, mostly for a few hot products", "商品页查询，集中在热点商品")
            }
            Kind::Page => Text::new("product pages", "商品页查询"),
            Kind::Search if assumptions.search_queries > 1 => {
                Text::new("searches, each a full table scan", "搜索，每次都要全表扫描")
            }
            Kind::Search => Text::new("searches", "搜索"),
            Kind::OwnOrders => Text::new("order-history reads", "订单查询"),
            Kind::Order if is_replica => {
                Text::new("new orders: every replica replays the writes", "下单，每个从库都要重放写入")
            }
            Kind::Order if self.design.has(Technique::Copies) => {
                Text::new("new orders, which must go to the primary", "下单，写只能走主库")
            }
            Kind::Order => Text::new("new orders", "下单"),
        };
        say!(" {some} are for {why}.", "{some:#}{why:#}。")
    }

    /// A design's throughput limit or, in a sale, the number of buyers who get a response.
    fn score(&self, design: &Design) -> Option<u64> {
        if self.fails_buyers() {
            self.buyers_answered(design).map(u64::from)
        } else {
            self.limit(design).map(|limit| limit.rate)
        }
    }

    /// False until every technique that is off has been measured.
    pub(super) fn no_technique_helps(&self) -> bool {
        Technique::ALL.into_iter().filter(|technique| !self.design.has(*technique)).all(|technique| {
            let scores = self.score(&self.design).zip(self.score(&self.design.toggled(technique)));
            scores.is_some_and(|(now, then)| !is_gain(now, then))
        })
    }

    /// The result that enabling a technique would give; `None` until that is measured.
    pub fn promise(&self, technique: Technique) -> Option<Text> {
        let now = self.score(&self.design)?;
        let then = self.score(&self.design.toggled(technique))?;
        let score = rounded_down(then);
        Some(if is_gain(now, then) { say!("→ {score}", "→ {score}") } else { Text::new("no gain", "没有提升") })
    }

    /// The measured gain from the design's technique at that index, if there is any.
    pub fn gain(&self, index: usize) -> Option<Text> {
        let design = &self.design;
        if design.techniques.get(index) == Some(&Technique::Queue) {
            let answered = |design: &Design| self.buyers_answered(design).map(u64::from);
            let without = answered(&design.toggled(Technique::Queue))?;
            let with = answered(design)?;
            let from = rounded_down(without);
            let to = rounded_down(with);
            return is_gain(without, with).then(|| say!("buyers served {from} → {to}", "得到响应的买家 {from} → {to}"));
        }
        let before = self.limit(&design.beginning(index))?;
        let after = self.limit(&design.beginning(index + 1))?;
        let from = rounded_down(before.rate);
        let to = rounded_down(after.rate);
        is_gain(before.rate, after.rate).then(|| say!("{from} → {to} requests/s", "{from} → {to} QPS"))
    }

    /// The failure mode of an enabled technique. For the cache, it includes the throughput while every read misses.
    pub fn breaks(&self, technique: Technique) -> Text {
        let words = &technique.about().breaks.words;
        let limits = self.limit(&self.design).zip(self.limit(&self.design.toggled(technique)));
        match limits.filter(|_| technique == Technique::Cache) {
            Some((with, without)) => {
                // An empty cache is still queried, and may itself be the bottleneck.
                let rate = rounded_down(with.rate.min(without.rate));
                say!("{words}: throughput is then limited to {rate} requests/s", "{words:#}：此时吞吐上限为 {rate} QPS")
            }
            None => words.clone(),
        }
    }
}

impl Design {
    /// The interview answer for this design's techniques.
    pub fn answer(&self) -> Text {
        let advice = || self.techniques.iter().map(|technique| &technique.about().advice);
        let en: String = advice().map(|advice| format!("{advice}. ")).collect();
        let zh: String = advice().map(|advice| format!("{}。", advice.zh)).collect();
        say!(
            "Load-test for throughput and p99 latency, find the bottleneck, and scale that tier. {en}Reject any remaining excess \
             with rate limiting. Each step has a cost: check first that the business can accept it.",
            "先压测，根据 QPS 和 P99 延迟找到瓶颈，再扩容该层。{zh}仍超出容量的请求通过限流拒绝。每一步都有代价，要先确认业务能否接受。"
        )
    }
}
