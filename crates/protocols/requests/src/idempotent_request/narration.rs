//! Narration of events, derived from what the node did in each.

mod in_redis;

use super::super::note_duplicate;
use super::client::{Belief, Client};
use super::instance::Instance;
use super::message::{Message, Receipt, Reply, Request, Timer, Verb};
use super::properties::{charges_at, times_charged};
use super::strategy::Step;
use super::tables::{Row, Store};
use faultline_components::redis::{self, message::Message as Redis};
use faultline_components::store::{self, Query, Response};
use faultline_protocol::prelude::*;
use faultline_sim::trace;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    match context.step().kind {
        StepKind::Lose(message, _) => lost(context, context.trace.message(message)),
        _ => at_node(context).map(|sentence| note_duplicate(context, sentence)),
    }
}

fn lost(context: &EventContext, message: &trace::Message) -> Option<Text> {
    let Message::Reply { reply: Reply::Paid(_), .. } = message.payload.get()? else { return None };
    let to = context.display_name(message.name.to);
    Some(match context.view().node::<Client>(message.name.to).and_then(|(client, _)| client).map(Client::belief) {
        Some(Belief::Waiting | Belief::Unknown) => say!(
            "The “paid” response is lost, so {to} can't tell whether the payment succeeded",
            "“支付成功”的响应丢失，{to:#}不知道是否已扣款"
        ),
        _ => say!("This “paid” response doesn't reach {to}", "这条“支付成功”的响应没有送达{to:#}"),
    })
}

fn at_node(context: &EventContext) -> Option<Text> {
    let here = &context.display_name(context.step().node);
    // Its disk need not be empty: tokens are there from the start.
    if matches!(context.step().kind, StepKind::Start)
        && context.runs::<Store>().is_some_and(|(_, log)| log.0.is_empty())
    {
        return Some(say!("{here} starts with no payment records", "{here:#}启动，还没有支付记录"));
    }
    if let Some((client, _)) = context.runs::<Client>() {
        return at_client(context, client, here);
    }
    if let Some((instance, _)) = context.runs::<Instance>() {
        return at_instance(context, instance, here);
    }
    let writes = context.written().next().is_some();
    match context.delivered() {
        Some(Message::Store(store::Message::Request { call, query: Query::Transact(_) })) => {
            transaction(call.step, writes)
        }
        Some(Message::Store(store::Message::Request { query: Query::Get(_), .. })) if context.sends("no-row") => {
            Some(Text::new("The database finds no matching row", "数据库没查到对应的记录"))
        }
        Some(Message::Collect { .. }) if writes => Some(Text::new(
            "The provider makes the charge outside the service's transaction",
            "支付渠道扣款，这一步不在本地事务里",
        )),
        Some(Message::Collect { .. }) => Some(Text::new(
            "The provider recognises the key and returns the original charge",
            "支付渠道发现幂等键重复，返回首次扣款的结果",
        )),
        Some(Message::Redis(Redis::Request { command, .. })) => in_redis::executes(context, command, here),
        Some(Message::Redis(Redis::Everything { .. } | Redis::Changed { .. })) => {
            Some(say!("{here} replicates its master's data", "主库的数据同步到了{here:#}"))
        }
        _ => charged(context),
    }
}

/// A charge has become durable.
fn charged(context: &EventContext) -> Option<Text> {
    let step = context.step();
    let after = context.view();
    let StepKind::Durable(_) = step.kind else { return None };
    let before = charges_at(&View::new(step, context.trace, context.before), step.node).count();
    let Receipt { customer, amount, .. } = charges_at(&after, step.node).nth(before)?;
    Some(match times_charged(&after, customer) {
        1 => say!("The charge of {amount} is now durable", "扣款 {amount} 已落盘"),
        times => {
            say!(
                "Another {amount} is charged: this order has now been charged {times} times",
                "再次扣款 {amount}：同一笔订单共扣款 {times} 次"
            )
        }
    })
}

fn transaction(step: Step, commits: bool) -> Option<Text> {
    let (en, zh) = match (step, commits) {
        (Step::InsertAndCharge, true) => (
            "The key is new, so the record and the charge commit in one transaction",
            "键不存在，幂等记录和扣款在同一个事务里提交",
        ),
        (Step::InsertAndCharge, false) => {
            ("The insert hits a duplicate key, so the charge is rolled back", "唯一键冲突，扣款随事务一起回滚")
        }
        (Step::Insert | Step::Claim, false) => ("The insert fails with a duplicate key", "唯一键冲突，插入失败"),
        (Step::Insert, true) => {
            ("The idempotency record is inserted in a separate transaction", "幂等记录在单独的事务里插入")
        }
        (Step::Charge, _) => {
            ("The database applies the charge without checking the idempotency key", "数据库扣款；这个事务不检查幂等键")
        }
        (Step::Record, _) => ("The idempotency record is written unconditionally", "不做检查，直接写入幂等记录"),
        (Step::DeleteToken, true) => {
            ("The token is now deleted, so later requests will be rejected", "Token 已删除，之后的请求都会被拒绝")
        }
        (Step::DeleteToken, false) => ("The token has already been deleted", "Token 已被删除"),
        (Step::Claim, true) => ("The key is claimed and marked “in progress”", "占位成功，记录状态为“处理中”"),
        (Step::TakeOver, true) => {
            ("The claim changes owner and its version is incremented", "占位的持有者变更，版本号加一")
        }
        (Step::FinishAndCharge, true) => (
            "The version matches, so the response and the charge commit in one transaction",
            "版本号匹配，保存响应和扣款在同一个事务里完成",
        ),
        (Step::Finish, true) => {
            ("The version matches, so the response is stored for retries", "版本号匹配，保存响应供重试使用")
        }
        (Step::Release, true) => {
            ("The claim is released, so a retry can claim the key", "占位已释放，重试请求可以接管")
        }
        (_, false) => {
            ("The record has changed since it was read, so the write is rejected", "记录在读取后已被修改，写入被拒绝")
        }
        _ => return None,
    };
    Some(Text::new(en, zh))
}

fn at_instance(context: &EventContext, instance: &Instance, here: &Text) -> Option<Text> {
    let received = context.delivered::<Message>()?;
    if context.ran::<Instance>()?.0.throws() && !instance.throws() {
        return Some(say!("{here} throws an exception", "{here:#}抛出异常，处理中断"));
    }
    if let Message::Redis(Redis::Promoted) = received {
        return Some(say!("{here} switches to the new primary", "{here:#}改连新的主库"));
    }
    let step = match context.sent().next()?.1 {
        Message::Reply { reply, .. } => return replies(received, *reply, here),
        Message::Store(store::Message::Request { call, .. }) | Message::Collect { call, .. } => call.step,
        Message::Redis(Redis::Request { command, .. }) => return in_redis::sends(received, command, here),
        _ => return None,
    };
    Some(match (received, step) {
        (Message::Request(Request { verb: Verb::Close, .. }), _) => say!(
            "{here} tries to insert a “closed” record under the payment's key",
            "{here:#}尝试用这笔支付的幂等键插入一条“已关单”记录"
        ),
        (Message::Request(_), Step::Charge) => {
            say!(
                "{here} doesn't find the key in memory, so it charges the customer",
                "{here:#}的内存里没有这个键，于是扣款"
            )
        }
        (Message::Store(store::Message::Response { response: Response::Missing, .. }), _) => {
            say!("{here} finds no record, so it charges the customer", "{here:#}没查到记录，于是扣款")
        }
        (Message::Store(store::Message::Response { response: Response::Rows(_), .. }), _) => say!(
            "The sweeper on {here} finds an abandoned payment and retries it",
            "{here:#}的补偿任务发现一笔中断的支付，开始重试"
        ),
        (Message::Redis(_), Step::CallProvider) => say!(
            "SET NX succeeds, so {here} calls the provider with the idempotency key",
            "SET NX 成功，{here:#}带着幂等键调用支付渠道"
        ),
        (Message::Redis(Redis::Response { reply: redis::Reply::Ok, .. }), _) => {
            say!("{here} sees the OK for its SET NX and charges the customer", "{here:#}收到 SET NX 的 OK，发起扣款")
        }
        (_, Step::InsertAndCharge) => {
            say!("{here} sends the insert and the charge as one transaction", "{here:#}在同一个事务里插入记录并扣款")
        }
        (_, Step::Charge) => say!("{here} charges the customer without checking again", "{here:#}不再检查，直接扣款"),
        (_, Step::Insert) => say!("{here} tries to insert the idempotency record", "{here:#}尝试插入幂等记录"),
        (_, Step::Record | Step::Finish) => {
            say!("{here} asks the database to store the response", "{here:#}请求数据库保存响应")
        }
        (_, Step::Look) => say!("{here} looks up the idempotency key", "{here:#}按幂等键查记录"),
        (_, Step::Claim) => say!("{here} first tries to claim the key", "{here:#}先尝试抢占该幂等键"),
        (_, Step::TakeOver) => {
            say!("The claim is no longer held, so {here} tries to take it over", "幂等键的占用已失效，{here:#}尝试接管")
        }
        (_, Step::CallProvider) => {
            say!(
                "{here} calls the provider with a key derived from the record",
                "{here:#}调用支付渠道，并传入根据幂等记录生成的键"
            )
        }
        (_, Step::FinishAndCharge) => {
            say!(
                "{here} charges the customer only if it still owns the claim",
                "{here:#}发起扣款，扣款时校验自己是否仍持有占位"
            )
        }
        _ => return None,
    })
}

fn replies(received: &Message, reply: Reply, here: &Text) -> Option<Text> {
    let is_replay = match received {
        Message::Store(store::Message::Response { response, .. }) => {
            matches!(response, Response::Found(Row::Payment(_)) | Response::RolledBack(Some(_)))
        }
        Message::Redis(Redis::Response { reply, .. }) => matches!(reply, redis::Reply::Text(_)),
        _ => matches!(received, Message::Request(_)),
    };
    Some(match reply {
        Reply::Invalid => {
            say!("{here} rejects the incomplete request and stores nothing", "请求不完整，{here:#}直接拒绝，不留记录")
        }
        Reply::Mismatch => {
            say!(
                "The key was already used with a different amount, so {here} rejects the request",
                "该幂等键已用于另一个金额的支付，{here:#}拒绝请求"
            )
        }
        Reply::InProgress => {
            say!("The payment is still in progress, so {here} returns 409", "这笔支付还没处理完，{here:#}返回 409")
        }
        Reply::Duplicate => {
            say!("{here} returns “duplicate” without the original result", "{here:#}只返回“重复提交”，不带第一次的结果")
        }
        Reply::NotFound => say!(
            "{here} returns “not found”, because in-flight requests are not visible to the query",
            "支付请求仍在途中，{here:#}查不到，返回“查无此单”"
        ),
        _ if is_replay => {
            say!("{here} returns the stored response for this key", "{here:#}返回之前为该幂等键保存的响应")
        }
        Reply::Paid(_) => say!("{here} finishes and returns “paid”", "{here:#}处理完毕，返回“支付成功”"),
        _ => return None,
    })
}

fn at_client(context: &EventContext, client: &Client, here: &Text) -> Option<Text> {
    let mut requests = context.sent().filter_map(|(to, message)| match message {
        Message::Request(request) => Some((context.display_name(to), *request)),
        _ => None,
    });
    let timed_out = matches!(context.fired(), Some(Timer::Timeout));
    if let Some((to, Request { verb, key: Some(key), amount, .. })) = requests.next() {
        return Some(match verb {
            Verb::Query => say!(
                "{here} times out and asks {to} for the status of key {key}",
                "{here:#}请求超时，向{to:#}查询键 {key} 的状态"
            ),
            Verb::Close => say!(
                "The payment request may still arrive, so {here} asks the service to close the payment",
                "支付请求可能仍在途中，于是{here:#}发起关单"
            ),
            Verb::Pay if timed_out => {
                say!(
                    "{here} times out and retries the payment on {to} with key {key}",
                    "{here:#}请求超时，携带幂等键 {key} 重新请求{to:#}"
                )
            }
            Verb::Pay if requests.next().is_some() => {
                say!(
                    "The customer double-clicks, so {here} sends the payment twice",
                    "用户连点两次，{here:#}发出两个支付请求"
                )
            }
            Verb::Pay => say!(
                "{here} sends {to} a payment of {amount} with key {key}",
                "{here:#}向{to:#}发起支付，金额 {amount}，幂等键为 {key}"
            ),
        });
    }
    let (before, _) = context.ran::<Client>()?;
    if (before.belief(), client.belief()) == (Belief::Waiting, Belief::Unknown) {
        return Some(say!(
            "{here} exhausts its retries, and the outcome is unknown",
            "{here:#}重试次数用尽，支付结果未知"
        ));
    }
    let Message::Reply { request, reply } = context.delivered()? else { return None };
    Some(match (reply, client.belief()) {
        _ if !before.awaits(request) => {
            say!("{here} ignores a response that it is no longer waiting for", "{here:#}收到已不再需要的响应，直接忽略")
        }
        (Reply::Paid(Receipt { number, .. }), _) => {
            say!("{here} receives “paid” with receipt #{number}", "{here:#}收到“支付成功”，回执 #{number}")
        }
        (Reply::NotFound, Belief::Unpaid) => {
            say!("{here} treats “not found” as “not paid”", "{here:#}把“查无此单”当成了“未支付”")
        }
        (Reply::Closed, Belief::Unpaid) => {
            say!("The payment is closed, so {here} shows “not paid”", "关单成功，{here:#}显示“未支付”")
        }
        (Reply::InProgress, Belief::Waiting) => {
            say!("{here} receives “in progress” and waits", "{here:#}得知支付仍在处理中，继续等待")
        }
        (_, Belief::TurnedAway) => {
            say!(
                "{here}'s request is rejected, and it can't tell whether the payment succeeded",
                "{here:#}的请求被拒绝，无法判断是否已扣款"
            )
        }
        (_, Belief::Rejected) => say!("{here} receives a validation error", "{here:#}收到参数校验错误"),
        (Reply::Failed, _) => {
            say!(
                "{here} receives an error and can't tell whether the payment succeeded",
                "{here:#}收到错误，无法判断是否已扣款"
            )
        }
        _ => return None,
    })
}
