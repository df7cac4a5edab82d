//! Narration: one sentence per event.

use super::client::Client;
use super::generator::{ADDRESSES, Generator, Record, Wait, configured_worker};
use super::id::Id;
use super::message::{Message, Reason, Timer};
use super::panels::{IssuedId, issued};
use super::properties::competitors_guess;
use super::segments::SegmentGenerator;
use super::settings::{Mistake, Strategy};
use super::snowflake::IdFields;
use faultline_protocol::prelude::*;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let is_operation =
        context.runs::<Client>().is_some_and(|(client, _)| client.settings.is_sandbox) && context.sends("next");
    if matches!(context.step().kind, StepKind::Lose(..) | StepKind::Inject(_) | StepKind::Heal(_)) && !is_operation {
        return None;
    }
    let here = &context.display_name(context.step().node);
    if let Some((client, _)) = context.runs::<Client>() {
        return at_client(context, client, here);
    }
    responded(context, here)
        .or_else(|| at_generator(context, here))
        .or_else(|| at_segments(context, here))
        .or_else(|| at_store(context, here))
}

fn at_client(context: &EventContext, client: &Client, here: &Text) -> Option<Text> {
    if let Some((to, Message::Next { request })) = context.sent().next() {
        let to = context.display_name(to);
        return Some(match context.sent::<Message>().count() {
            1 => {
                say!(
                    "{here} requests an ID from {to} for order {request}",
                    "{here:#} 向 {to:#} 申请订单 {request} 的 ID"
                )
            }
            count => say!("{here} requests IDs for {count} orders at once", "{here:#} 同时为 {count} 笔订单取号"),
        });
    }
    if let Some(Timer::Timeout(request)) = context.fired() {
        return Some(say!(
            "{here} times out: order {request} has no ID",
            "{here:#} 请求超时：订单 {request} 没拿到 ID"
        ));
    }
    let (Message::Issued { request, .. } | Message::Refused { request, .. }) = context.delivered()? else {
        return None;
    };
    if !context.ran::<Client>()?.0.awaits(*request) {
        return Some(say!("{here} ignores the late response", "{here:#} 忽略迟到的响应"));
    }
    let Message::Issued { id, .. } = context.delivered()? else {
        return Some(say!("Order {request} gets no ID", "订单 {request} 没拿到 ID"));
    };
    Some(match (client.reads(*id), competitors_guess(client)) {
        (shown, _) if shown != *id => say!("JavaScript shows {id} as {shown}", "JavaScript 把 {id} 显示成了 {shown}"),
        (_, Some((difference, orders))) => say!(
            "The competitor's two IDs differ by {difference}, and {orders} orders were placed after the first",
            "竞争对手的两个 ID 相差 {difference}，第一笔之后实际有 {orders} 笔订单"
        ),
        _ => say!("Order {request} gets ID {id}", "订单 {request} 拿到 ID {id}"),
    })
}

/// An event that issues IDs or rejects requests.
fn responded(context: &EventContext, here: &Text) -> Option<Text> {
    let count = context.sent().filter(|(_, message)| matches!(message, Message::Issued { .. })).count();
    if count == 0 {
        return context.sent().find_map(|(_, message)| match message {
            Message::Refused { reason, .. } => Some(refused(context, *reason, here)),
            _ => None,
        });
    }
    let all = issued(context);
    let (earlier, now) = all.split_at_checked(all.len().checked_sub(count)?)?;
    let IssuedId { id, by, .. } = *now.first()?;
    let short = id.short();
    if let Some(IssuedId { request, .. }) = earlier.iter().find(|other| other.id == id) {
        return Some(say!(
            "{here} issues {short}, a duplicate of order {request}'s ID",
            "{here:#} 发出 {short}，和订单 {request} 的 ID 重复"
        ));
    }
    if count > 1 {
        return Some(say!(
            "{here} assigns IDs to {count} pending orders, starting at {short}",
            "{here:#} 给等待中的 {count} 笔订单发号，从 {short} 开始"
        ));
    }
    let before = earlier.iter().rev().find(|other| other.by == by).map(|other| other.id);
    Some(match (id, before) {
        (Id::Snowflake(value), Some(Id::Snowflake(before))) => {
            snowflake(IdFields::of(value), Some(IdFields::of(before)), here)
        }
        (Id::Snowflake(value), _) => snowflake(IdFields::of(value), None, here),
        (Id::Random(..), _) => say!("{here} generates the random ID {short}", "{here:#} 随机生成 {short}"),
        _ if context.runs::<SegmentGenerator>().is_none() => {
            say!("The counter is persisted: {here} issues {id}", "计数器已落盘，{here:#} 发出 {id}")
        }
        _ if context.sends("reserve") => {
            say!("{here} issues {id} and prefetches the next segment", "{here:#} 发出 {id}，同时预取下一个号段")
        }
        (_, Some(before)) if id.value() > before.value() + 1 => {
            say!(
                "{here} switches to the next segment: ID {before} is followed by {id}",
                "{here:#} 切换号段：{before} 之后是 {id}"
            )
        }
        _ => say!("{here} issues {id} from its in-memory segment", "{here:#} 从内存中的号段取出 {id} 并返回"),
    })
}

fn snowflake(parts: IdFields, before: Option<IdFields>, here: &Text) -> Text {
    let IdFields { time, sequence, .. } = parts;
    match before.map(|before| before.time) {
        Some(last) if last == time => say!(
            "{here}'s clock still reads {time} ms, so it increments the sequence to {sequence}",
            "{here:#} 的时钟读数仍是 {time} ms，序列号递增到 {sequence}"
        ),
        Some(last) if last > time => say!(
            "{here} reads {time} ms from its clock and issues {parts}, because its last timestamp ({last} ms) was lost",
            "{here:#} 丢失了上次的时间戳（{last} ms），按当前时钟 {time} ms 生成 {parts}"
        ),
        _ => say!(
            "{here}'s clock reads {time} ms, and the sequence starts at {sequence}: {parts}",
            "{here:#} 的时钟读数为 {time} ms，序列号从 {sequence} 开始：{parts}"
        ),
    }
}

fn refused(context: &EventContext, reason: Reason, here: &Text) -> Text {
    let has_issued = context.runs::<Generator>().is_some_and(|(generator, _)| generator.latest.is_some());
    match reason {
        Reason::ClockBehind(by) if has_issued => {
            let by = by.short();
            say!(
                "{here} rejects the request: its clock is {by} behind its last timestamp",
                "{here:#} 拒绝发号：时钟比上次的时间戳落后 {by}"
            )
        }
        Reason::ClockBehind(by) => {
            let by = by.short();
            say!(
                "{here} rejects the request: its clock is {by} behind the persisted timestamp limit",
                "{here:#} 拒绝发号：当前时钟比已持久化的时间戳上限落后 {by}"
            )
        }
        Reason::StartFailed => say!("{here} failed to start and issues no IDs", "{here:#} 启动失败，不发号"),
        Reason::NoSegment => {
            say!(
                "{here} rejects the request: its segments are exhausted",
                "{here:#} 拒绝发号：没有可用 ID，也未能获取新号段"
            )
        }
    }
}

fn at_generator(context: &EventContext, here: &Text) -> Option<Text> {
    let (generator, disk) = context.runs::<Generator>()?;
    let step = context.step();
    let settings = &generator.settings;
    if step.kind == StepKind::Start {
        let index = step.node.0 - settings.generator(0).0;
        let worker = configured_worker(settings, index);
        let [a, b, c, d] = ADDRESSES[usize::from(index)];
        return Some(match (settings.strategy, settings.mistake, disk.limit) {
            (Strategy::Leaf, ..) => {
                say!("{here} starts and requests its worker ID", "{here:#} 启动，向注册中心申请机器号")
            }
            (_, _, Some(limit)) => {
                say!(
                    "{here} starts and treats timestamps up to {limit} ms as used",
                    "{here:#} 启动，将 {limit} ms 及之前的时间戳视为已使用"
                )
            }
            (_, Mistake::AddressByte, _) => {
                say!(
                    "{here} starts at {a}.{b}.{c}.{d} and derives worker ID {worker}",
                    "{here:#} 在 {a}.{b}.{c}.{d} 上启动，机器号取 {worker}"
                )
            }
            _ => say!(
                "{here} starts as worker {worker}, with no record of its last timestamp",
                "{here:#} 以机器号 {worker} 启动，没有上次时间戳的记录"
            ),
        });
    }
    if let Some(&Message::Worker { worker, reported }) = context.delivered() {
        return match (reported, context.writes("worker-file"), generator.is_running()) {
            (_, _, false) => Some(say!("{here} fails to start", "{here:#} 启动失败")),
            _ if context.ran::<Generator>()?.0.is_running() => None,
            (None, true, _) => Some(say!(
                "{here} caches worker ID {worker} in a local file",
                "{here:#} 把机器号 {worker} 缓存到本地文件"
            )),
            (Some(time), true, _) => Some(say!(
                "{here} passes the clock check: its clock is not behind its last reported time, {time} ms",
                "{here:#} 通过时钟检查：当前时间不早于最后上报的 {time} ms"
            )),
            (Some(time), false, true) => Some(say!(
                "{here}'s clock is behind its last reported time, {time} ms, but it catches the exception and starts anyway",
                "{here:#} 的时钟落后于上次上报的 {time} ms，但它捕获异常后仍照常启动"
            )),
            _ => None,
        };
    }
    if let Some(Record::Limit(_)) = context.durable() {
        return Some(say!("{here} has persisted its timestamp limit", "{here:#} 的时间上限已落盘"));
    }
    if let (Some(Timer::Clock), Some(Wait::Millisecond)) = (context.fired(), generator.wait) {
        return Some(say!(
            "{here} keeps waiting for the next millisecond",
            "{here:#} 的序列号已耗尽，继续等待下一毫秒"
        ));
    }
    if context.sends("report") {
        return Some(say!("{here} reports its local time", "{here:#} 上报本机时间"));
    }
    let Message::Next { request } = context.delivered()? else { return None };
    Some(match (context.ran::<Generator>()?.0.wait, generator.wait?) {
        (Some(_), _) => say!("Order {request} queues behind a blocked request", "订单 {request} 排在等待中的请求后面"),
        (None, Wait::Sleep(span)) => {
            let span = span.short();
            say!(
                "{here} detects a small clock rollback and waits for twice the rollback duration: {span}",
                "{here:#} 发现时钟小幅回拨，等待回拨时长的两倍：{span}"
            )
        }
        (None, Wait::Millisecond) => {
            say!(
                "The sequence is exhausted: order {request} waits for the next millisecond",
                "当前毫秒的序列号已耗尽，订单 {request} 等待下一毫秒"
            )
        }
        (None, Wait::Limit(limit)) => {
            say!("{here} first persists a timestamp limit of {limit} ms", "{here:#} 先把时间上限 {limit} ms 写入磁盘")
        }
    })
}

fn at_segments(context: &EventContext, here: &Text) -> Option<Text> {
    let left = context.runs::<SegmentGenerator>()?.0.left();
    match (context.step().kind, context.delivered()) {
        (StepKind::Start, _) => Some(say!("{here} starts without a segment", "{here:#} 启动，尚无号段")),
        (StepKind::Disconnected(_), _) => Some(say!(
            "{here} loses its database connection; IDs left in memory: {left}",
            "{here:#} 与数据库的连接断开，内存中还剩 {left} 个 ID"
        )),
        (_, Some(Message::Next { request })) => Some(say!(
            "{here} is out of IDs: order {request} waits for a segment",
            "{here:#} 没有可用 ID，订单 {request} 等待新号段"
        )),
        (_, Some(Message::Segment { .. })) => Some(say!(
            "{here} receives a segment and has {left} IDs in memory",
            "{here:#} 收到号段，内存中现有 {left} 个 ID"
        )),
        _ => None,
    }
}

/// Narrates an event at a database or the registry.
fn at_store(context: &EventContext, here: &Text) -> Option<Text> {
    if let Some((to, message)) = context.sent().next() {
        let to = context.display_name(to);
        return match message {
            Message::Segment { ids } => {
                let first = ids.start;
                let last = ids.end - 1;
                Some(say!(
                    "{here} persists segment {first}–{last}, allocated to {to}",
                    "号段 {first} 到 {last} 已落盘，分配给 {to:#}"
                ))
            }
            Message::Worker { worker, reported: None } => {
                Some(say!("{here} assigns worker ID {worker} to {to}", "{here:#} 给 {to:#} 分配机器号 {worker}"))
            }
            Message::Worker { reported: Some(time), .. } => Some(say!(
                "{here} finds that {to} is already registered, with a last reported time of {time} ms",
                "{here:#} 查到 {to:#} 已注册，最后上报的时间是 {time} ms"
            )),
            _ => None,
        };
    }
    context.written().next()?;
    match context.delivered()? {
        Message::Next { .. } => Some(say!("{here} advances its counter and persists it", "{here:#} 递增计数器并落盘")),
        Message::Reserve { length } => {
            Some(say!("{here} advances its counter by {length}", "{here:#} 将计数器增加 {length}"))
        }
        Message::Register { .. } => Some(say!("{here} records a new address", "{here:#} 登记一个新地址")),
        Message::Report { time } => {
            Some(say!("{here} records the reported time, {time} ms", "{here:#} 记下上报的时间 {time} ms"))
        }
        _ => None,
    }
}
