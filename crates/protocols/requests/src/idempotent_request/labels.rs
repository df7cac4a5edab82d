//! Arrow labels: HTTP requests with their key and amount, and the statements that handle them.

use super::cards::{redis_state, state};
use super::message::{Message, Receipt, Reply, Request, Verb};
use super::strategy::Step;
use super::tables::{Key, Row};
use faultline_components::redis::{self, Command, log::Record, message::Message as Redis};
use faultline_components::store::{self, Query, Response, Write};
use faultline_protocol::prelude::*;

fn word(en: &'static str, zh: &'static str) -> MessageLabel {
    MessageLabel::of(Text::new(en, zh))
}

/// "paid", "500 error"
pub(super) fn outcome(reply: Reply) -> Text {
    let (en, zh) = match reply {
        Reply::Paid(_) => ("paid", "已支付"),
        Reply::Duplicate => ("duplicate", "重复提交"),
        Reply::InProgress => ("409 in progress", "409 处理中"),
        Reply::Mismatch => ("422 mismatch", "422 参数不符"),
        Reply::Invalid => ("400 invalid", "400 参数缺失"),
        Reply::Failed => ("500 error", "500 内部错误"),
        Reply::NotFound => ("not found", "查无此单"),
        Reply::Closed => ("closed", "已关单"),
    };
    Text::new(en, zh)
}

pub(super) fn response(reply: Reply) -> MessageLabel {
    let Reply::Paid(Receipt { number, amount, .. }) = reply else { return MessageLabel::of(outcome(reply)) };
    MessageLabel::new(
        say!("paid {amount}, receipt {number}", "已支付 {amount}，回执 {number}"),
        say!("paid {amount}", "已支付 {amount}"),
    )
}

pub(super) fn label(message: &Message, context: &EventContext) -> Option<MessageLabel> {
    Some(match message {
        Message::Request(request) => request_label(*request),
        Message::Reply { request, reply: Reply::Paid(Receipt { customer, .. }) } if *customer != request.customer => {
            let owner = NodeId(customer.saturating_sub(1));
            let owner = context.view().name_or(owner, say!("Client {customer}", "客户端 {customer}"));
            let long = say!("{owner}'s receipt", "{owner:#}的回执");
            MessageLabel::new(long, Text::new("receipt", "回执"))
        }
        Message::Reply { reply, .. } => response(*reply),
        Message::Collect { key, receipt: Receipt { amount, .. }, .. } => MessageLabel::new(
            say!("charge {amount}, reference {key}", "扣款 {amount}，单号 {key}"),
            say!("charge {amount}", "扣款 {amount}"),
        ),
        // A new charge is confirmed after its fsync, a repeated one at once.
        Message::Collected { .. } if context.delivered::<Message>().is_some() => {
            MessageLabel::new(Text::new("already charged", "此前已扣款"), Text::new("repeat", "重复调用"))
        }
        Message::Collected { .. } => word("charged", "已扣款"),
        Message::Store(store::Message::Request { call, query }) => statement(call.step, query),
        Message::Store(store::Message::Response { call, response: answer }) => match (call.step, answer) {
            (_, Response::Found(Row::Payment(row))) => MessageLabel::of(state(row.state)),
            (Step::Insert | Step::InsertAndCharge | Step::Claim, Response::RolledBack(_)) => {
                MessageLabel::new(Text::new("duplicate key", "唯一键冲突"), Text::new("duplicate", "键冲突"))
            }
            (Step::CheckToken, Response::Found(_)) => word("token valid", "Token 有效"),
            (Step::CheckToken | Step::DeleteToken, Response::Missing | Response::RolledBack(_)) => {
                MessageLabel::new(Text::new("already used", "已被使用"), Text::new("token used", "Token 已使用"))
            }
            (_, Response::RolledBack(Some(_))) => {
                MessageLabel::new(Text::new("stale version", "拒绝：版本已变"), Text::new("rejected", "拒绝"))
            }
            _ => answer.label(),
        },
        // No instance follows the log.
        Message::Store(_) => return None,
        Message::Redis(message) => redis_label(message),
    })
}

fn request_label(Request { verb, key, amount, .. }: Request) -> MessageLabel {
    let short = match verb {
        Verb::Pay => say!("pay {amount}", "支付 {amount}"),
        Verb::Query => Text::new("query", "查单"),
        Verb::Close => Text::new("close", "关单"),
    };
    let key = key.map_or(Text::new("no key", "无幂等键"), |key| say!("key {key}", "键 {key}"));
    MessageLabel::new(say!("{short}, {key}", "{}，{}", short.zh, key.zh), short)
}

fn statement(step: Step, query: &Query<Row>) -> MessageLabel {
    let writes = if let Query::Transact(writes) = query { &writes[..] } else { &[] };
    let mut key = if let Query::Get(key) = query { Some(*key) } else { None };
    let mut amount = 0;
    for row in writes.iter().filter_map(Write::row) {
        match row {
            Row::Payment(row) => key = Some(row.key),
            Row::Charge(receipt) => amount = receipt.amount,
            Row::Token { .. } => {}
        }
    }
    let key = if let Some(Key::Payment { key, .. }) = key { key } else { 0 };
    let (en, zh) = match step {
        Step::Charge => return MessageLabel::of(say!("charge {amount}", "扣款 {amount}")),
        Step::CheckToken => return word("check token", "查 Token"),
        Step::DeleteToken => return word("delete token", "删 Token"),
        Step::Scan => return word("scan claims", "扫表"),
        Step::Insert | Step::InsertAndCharge => ("INSERT", "INSERT"),
        Step::Claim => ("claim", "占位"),
        Step::TakeOver => ("take over", "接管"),
        Step::Record | Step::Finish | Step::FinishAndCharge => ("finish", "存结果"),
        Step::Release => ("release", "释放"),
        _ => ("SELECT", "SELECT"),
    };
    let mut long = match writes.first() {
        Some(Write::Update(_, version)) if step == Step::FinishAndCharge => {
            say!("charge + save if version {version}", "扣款并存结果（若版本为 {version}）")
        }
        _ if matches!(step, Step::Record | Step::Finish) => say!("save result for key {key}", "保存键 {key} 的结果"),
        _ if step == Step::TakeOver => say!("take over key {key}", "接管键 {key}"),
        Some(Write::Update(_, version)) => say!("{en} if version {version}", "{zh}（若版本为 {version}）"),
        _ => say!("{en} key {key}", "{zh} 键 {key}"),
    };
    if step == Step::InsertAndCharge {
        long = say!("{long} + charge", "{} + 扣款", long.zh);
    }
    MessageLabel::new(long, Text::new(en, zh))
}

fn redis_label(message: &Redis) -> MessageLabel {
    let set = |verb: &'static str, value: &str| {
        let state = redis_state(value);
        MessageLabel::new(say!("{verb} key: {state}", "{verb} 键：{}", state.zh), Text::same(verb))
    };
    match message {
        Redis::Request { command: Command::Set { value, only_new, .. }, .. } => {
            set(if *only_new { "SET NX" } else { "SET" }, value)
        }
        Redis::Request { command: Command::Get { .. }, .. } => word("GET key", "GET 键"),
        Redis::Request { command: Command::Del { .. }, .. } => word("DEL key", "DEL 键"),
        Redis::Request { .. } => word("EVAL release", "EVAL 释放"),
        Redis::Response { reply: redis::Reply::Text(value), .. } => MessageLabel::of(redis_state(value)),
        Redis::Response { reply, .. } => crate::show::redis_reply(reply),
        Redis::Changed { record: Record::Put { .. } } => {
            MessageLabel::new(Text::new("replicate SET", "复制 SET"), Text::new("replicate", "复制"))
        }
        Redis::Changed { .. } => word("replicate", "复制"),
        Redis::Promoted | Redis::Follow => word("new primary", "新主库"),
        _ => MessageLabel::routine(Text::new("sync", "同步")),
    }
}
