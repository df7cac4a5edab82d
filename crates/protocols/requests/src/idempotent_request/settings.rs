//! Parameters, node layout and parameter validation.

use super::properties::property;
use super::strategy::Strategy;
use faultline_components::timing::{FSYNC, LATENCY, LATENCY_MODEL, LatencyModel};
use faultline_protocol::prelude::*;

settings! {
    pub struct Settings {
        /// The strategy.
        strategy: Strategy = choice("strategy")
            .named("Strategy", "幂等方案")
            .help("How the service detects a duplicate payment request.", "服务如何识别重复的支付请求。"),
        plan: Plan = choice("customer")
            .named("Customer behaviour", "用户行为")
            .help("The customer's request pattern in a fault-free run.", "没有故障时，用户发出哪些请求。"),
        on_timeout: OnTimeout = choice("on-timeout")
            .named("On timeout", "超时之后")
            .help(
                "Whether the client queries the payment status before retrying, and how it handles “not found”.",
                "客户端是否先查单，以及查不到时如何处理。",
            ),
        instances: u8 = number("instances", 1..=3, 2)
            .named("Instances", "实例数量")
            .help("After a timeout, the client tries the next instance.", "请求超时后，客户端改向下一个实例重试。"),
        attempts: u8 = number("attempts", 1..=100, 3)
            .named("Attempts", "尝试次数")
            .help("The client gives up after this many timeouts or errors.", "超时或出错达到这个次数，客户端就放弃。"),
        timeout: Span = time("timeout", Span::millis(200)..=DURATION_MAX, Span::seconds(1))
            .named("Request timeout", "请求超时")
            .help(
                "How long the client waits for a response. After a 409 or 500, backoff starts at twice this value.",
                "客户端等待响应的时长。收到 409 或 500 后按指数退避重试，初始间隔为该时长的两倍。",
            ),
        lease: Span = time("lease", Span::millis(1)..=DURATION_MAX, Span::seconds(2))
            .named("Claim lease", "占位租约")
            .help(
                "After this time another request may take over the claim. In Redis it is the TTL of the in-progress \
                 key (SET NX PX).",
                "占位超过这个时长，其他请求就可以接管。在 Redis 里，它就是“处理中”状态的 TTL（SET NX PX）。",
            )
            .source(
                "shortened from the 90 s of rocket-rides-atomic and the 5 min of the Idempo gem",
                "rocket-rides-atomic 为 90 秒，Idempo gem 为 5 分钟，这里取了更小的值",
            ),
        // Not a `time`: searches scale their pauses and run length to the longest of those, for every strategy.
        retention_hours: u32 = number("retention-hours", 1..=240, 24)
            .named("Response TTL, in hours", "响应的 TTL（小时）")
            .help(
                "How long the Redis strategies keep the stored response. A retry after it expires is treated as a new request.",
                "Redis 方案中响应的保存时长。过期后，重试会被当作新请求。",
            )
            .source("Stripe keeps keys for at least 24 hours", "Stripe 至少保留 24 小时"),
        errors: Errors = choice("errors")
            .named("On error", "异常处理")
            .help(
                "What a retry gets after an exception, with a claim-based strategy. The Redis strategies either store the error or delete the key, in which case the retry starts from scratch.",
                "在占位方案中，请求抛出异常后如何处理重试。Redis 方案如果不保存错误，就会删除键，重试时从头执行。",
            )
            .source("Stripe: API v2 resumes, API v1 replays the error", "Stripe：API v2 继续处理，API v1 返回原错误"),
        provider_honours_keys: bool = unless("provider", const { &[
            word("honours-keys", "supports idempotency keys", "支持幂等键"),
            word("ignores-keys", "ignores keys", "不支持幂等键"),
        ] })
            .named("Provider", "支付渠道")
            .help(
                "Whether the payment provider deduplicates charges by key.",
                "支付渠道是否按幂等键对扣款去重。",
            )
            .cited("Stripe"),
        in_redis: bool = either("keys-in", const { &[
            word("database", "the strategy's default store", "方案默认的存储"),
            word("redis", "Redis (SET NX)", "Redis（SET NX）"),
        ] })
            .named("Key store", "幂等键存储")
            .help(
                "For “insert, then charge”, stores the idempotency key in Redis instead of the database. The two Redis strategies always use Redis.",
                "把“先插唯一记录，后扣款”方案的幂等键改存到 Redis，而不是数据库。两种 Redis 方案不受此项影响。",
            ),
        latency_model: LatencyModel = LATENCY_MODEL,
        latency: Span = LATENCY,
        fsync: Span = FSYNC,
        mistake: Mistake = mistakes(),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Plan {
    /// clicks once
    #[word("one-click", "点一次")]
    OneClick,
    /// double-clicks
    #[word("double-click", "连点两次")]
    DoubleClick,
    /// pays 100, then 200 with the same key
    #[word("other-amount", "先付 100，再用同一个键付 200")]
    OtherAmount,
    /// has the same key as another customer
    #[word("two-customers", "和另一个用户的键相同")]
    TwoCustomers,
    /// sends no key
    #[word("no-key", "不带幂等键")]
    NoKey,
    /// sends no amount
    #[word("no-amount", "不填金额")]
    NoAmount,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum OnTimeout {
    /// retry
    #[word("retry", "直接重试")]
    Retry,
    /// query; retry if not found
    #[word("query-retry", "查单，查不到就重试")]
    QueryAndRetry,
    /// query; close if not found
    #[word("query-close", "查单，查不到就关单")]
    QueryAndClose,
    /// query; treat “not found” as failed
    #[word("query-give-up", "查单，查不到就当失败")]
    QueryAndGiveUp,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Errors {
    /// the retry finishes the work
    #[word("resumed", "重试时继续处理")]
    Resumed,
    /// the retry gets the same error
    #[word("stored", "重试得到同一个错误")]
    Stored,
    /// the retry is a new payment
    #[word("forgotten", "重试视为新支付")]
    Forgotten,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// a new key for each attempt
    #[mistake("key-per-attempt", "每次重试换新幂等键", property::ONCE)]
    KeyPerAttempt,
    /// use a new key after HTTP 500
    #[mistake("key-after-error", "收到 500 就换键", property::ONCE)]
    KeyAfterError,
    /// payloads are not compared
    #[mistake("no-fingerprint", "不比对请求参数", property::RIGHT_AMOUNT)]
    NoFingerprint,
    /// keys are not scoped by customer
    #[mistake("shared-keys", "幂等键不区分用户", property::OWN_RECEIPT)]
    SharedKeys,
    /// a retry returns only a “duplicate” error
    #[mistake("no-reply", "重试只返回“重复提交”", property::SAME_ANSWER)]
    NoReply,
    /// releases a claim without an owner check
    #[mistake("release-any", "释放占位时不校验持有者", property::ONCE)]
    ReleaseAny,
}

/// The clients come first, then the instances, the database, Redis and the provider, if the strategy has them.
impl Settings {
    pub fn customers(&self) -> u8 {
        if self.plan == Plan::TwoCustomers { 2 } else { 1 }
    }

    pub fn instance(&self, index: u8) -> NodeId {
        NodeId(self.customers() + index)
    }

    pub fn store(&self) -> NodeId {
        NodeId(self.customers() + self.instances)
    }

    pub fn provider(&self) -> NodeId {
        let redis_servers = if self.uses_redis() { 2 } else { 0 };
        NodeId(self.store().0 + redis_servers + 1)
    }

    /// The first master.
    pub fn redis(&self) -> NodeId {
        NodeId(self.store().0 + 1)
    }

    pub fn uses_redis(&self) -> bool {
        self.in_redis || self.strategy.claims_in_redis()
    }

    /// The TTL of a response in Redis.
    pub fn retention(&self) -> Span {
        Span::seconds(3_600).times(self.retention_hours.into())
    }

    /// Whether the database has idempotency records to query.
    pub(super) fn has_records(&self) -> bool {
        !(self.uses_redis() || self.strategy == Strategy::Memory || self.strategy.has_tokens())
    }

    pub fn conflict(&self) -> Option<Text> {
        if self.is_sandbox
            && (self.plan != Plan::OneClick || self.on_timeout != OnTimeout::Retry || self.strategy.has_tokens())
        {
            return Some(Text::new(
                "the sandbox needs customer=one-click, retries on timeout and a strategy without tokens",
                "沙盒只支持 customer=one-click、超时后重试和不使用 Token 的方案",
            ));
        }
        if self.in_redis && self.strategy != Strategy::RowFirst && !self.strategy.claims_in_redis() {
            return Some(Text::new(
                "keys-in=redis works only with strategy=redis-claim (the usual design), strategy=redis-provider or strategy=row-first",
                "keys-in=redis 只适用于 strategy=redis-claim（常见做法）、strategy=redis-provider 或 strategy=row-first",
            ));
        }
        (!self.has_records() && self.on_timeout != OnTimeout::Retry).then_some(Text::new(
            "a status query needs a strategy that stores idempotency records in the database",
            "查单只适用于把幂等记录保存在数据库中的方案",
        ))
    }
}
