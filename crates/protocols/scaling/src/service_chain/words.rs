//! The protocol's summary, scope, terms and custom faults.

use super::is_database;
use super::message::{Message, Timer};
use super::store::{FAIL, STALL};
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "Services call each other, and each retries failed calls. Retries multiply across layers and can keep a database overloaded long after the original trigger is gone. Retry budgets, deadlines, circuit breakers and bulkheads limit the damage.",
    "系统拆分后，服务层层调用，每层失败都会重试。重试逐层放大，诱因消失后仍能让数据库持续过载。\
     重试预算、超时传递、熔断和线程池隔离可以限制影响。",
);

pub const MODELLED: &[Text] = &[
    Text::new(
        "Up to five services in front of a database, with workers, queues and timeouts. Every message takes 1 ms.",
        "数据库上游最多有五层服务，每层都有各自的线程池、队列和超时设置。每条消息的传输耗时为 1 毫秒。",
    ),
    Text::new(
        "Retries at every layer, at the first only, or within a budget; exponential backoff with full jitter.",
        "每层重试、只在第一层重试、每层按预算重试；带随机抖动的指数退避。",
    ),
    Text::new(
        "Deadline propagation (sent as remaining time), circuit breakers and bulkheads.",
        "超时传递、熔断、按下游做线程池隔离。",
    ),
    Text::new(
        "A database with a FIFO queue and a service time that doesn't depend on the backlog.",
        "数据库按顺序处理队列，速度不受队列长度影响。",
    ),
];

pub const NOT_MODELLED: &[Text] = &[
    Text::new(
        "A service's own processing time, parallel calls, and multiple instances of a service.",
        "服务自身的计算耗时、并行调用、一个服务的多个实例。",
    ),
    Text::new(
        "Retries by users, cancellation, and fallback responses.",
        "用户手动重试、主动取消调用、降级时的兜底内容。",
    ),
    Text::new(
        "The database's rows and idempotency keys: see “Idempotent request”.",
        "数据库里的记录和幂等键，见“接口幂等”。",
    ),
    Text::new("Caches and cold starts: see “Cache under load”.", "缓存和重启后的冷启动，见“缓存击穿、穿透、雪崩”。"),
];

pub const TERMS: &[Term] = terms![Message::TERMS, Timer::TERMS];

const DURATION: &[Argument] = &[Argument::number("milliseconds", "milliseconds", "持续时长（毫秒）", 1..=600_000)];

pub static CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: STALL,
        name: Text::new("Database stall", "数据库卡顿"),
        help: Text::new(
            "How long the database queues calls without executing them, as if blocked on a lock.",
            "在此期间调用只排队、不执行，相当于阻塞在锁上。",
        ),
        applies: is_database,
        arguments: DURATION,
    },
    CustomFault {
        key: FAIL,
        name: Text::new("Database errors", "数据库报错"),
        help: Text::new("For this duration, every new call returns an error.", "在此期间，所有新调用都返回错误。"),
        applies: is_database,
        arguments: DURATION,
    },
];
