//! Narration, derived from what a node did in each event.

use super::cache::Cache;
use super::database::Database;
use super::follower::Follower;
use super::message::{Commit, Key, Message, Row, Timer};
use super::observer::{now, price};
use super::reader::Reader;
use super::settings::Local;
use super::strategy::Step;
use super::writer::Writer;
use faultline_protocol::prelude::*;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let here = &context.display_name(context.step().node);
    match context.step().kind {
        StepKind::Lose(message, _) => match context.trace.message(message).payload.get()? {
            Message::Delete { .. } => Some(Text::new("The delete does not reach the cache", "删除请求未到达缓存")),
            Message::Replicate { .. } => Some(say!("{here} never receives this change", "{here:#}没有收到这次变更")),
            _ => None,
        },
        StepKind::Start | StepKind::Deliver(_) | StepKind::Fire(_) | StepKind::Durable(_) => at_reader(context, here)
            .or_else(|| at_cache(context, here))
            .or_else(|| at_database(context, here))
            .or_else(|| at_writer(context, here))
            .or_else(|| at_consumer(context, here)),
        _ => None,
    }
}

fn first_sent<'a>(context: &'a EventContext) -> Option<(NodeId, &'a Message)> {
    context.sent().next()
}

pub(super) fn at_reader(context: &EventContext, here: &Text) -> Option<Text> {
    let (reader, _) = context.runs::<Reader>()?;
    let before = context.ran::<Reader>().map(|(reader, _)| reader);
    let responses = reader.answered.get(before.map_or(0, |before| before.answered.len())..)?;
    if let Some((_, served)) = responses.first() {
        return Some(response(context, reader, *served, responses.len(), here));
    }
    Some(match (context.delivered(), first_sent(context)) {
        (Some(Message::Reload { price }), _) => {
            say!(
                "The user reloads after saving {price}, and {here} checks the cache",
                "用户保存 {price} 后刷新，{here:#}查缓存"
            )
        }
        (_, Some((_, Message::Get { .. }))) => say!("{here} looks up the price in the cache", "{here:#}从缓存读取价格"),
        (Some(Message::Wait { .. }), Some(_)) => {
            say!(
                "{here} stops waiting and queries the database without a lease",
                "{here:#}不再等待，直接回源，但不回填"
            )
        }
        (Some(Message::Miss { is_marked: true, .. }), Some(_)) if reader.settings.replica().is_some() => {
            say!("The remote marker is set, so {here} reads from the primary", "缓存中存在标记，{here:#}改读主库")
        }
        (Some(Message::Miss { .. }), Some((source, _))) => {
            let source = context.display_name(source);
            say!("After the miss, {here} queries {source}", "{here:#}未命中缓存，回源查询{source:#}")
        }
        (Some(Message::Miss { call, .. }), None) if reader.has_joined(*call) => {
            say!("{here} coalesces this read with its in-flight query", "{here:#}把这个请求合并到正在进行的回源")
        }
        (Some(Message::Stored { .. }), _) => say!("{here}'s fill is acknowledged", "{here:#}回填成功"),
        (Some(Message::Refused { .. }), _) => say!("{here}'s fill is rejected", "{here:#}的回填被拒绝"),
        (Some(Message::Invalidate), _) => match before?.local {
            Some(Row { price, .. }) => {
                say!("{here} removes {price} from its local cache", "{here:#}清除本地缓存里的 {price}")
            }
            None => say!("{here} has nothing to invalidate yet", "失效通知到达时，{here:#}的本地缓存中还没有数据"),
        },
        _ => return switched(context, here),
    })
}

fn response(context: &EventContext, reader: &Reader, served: u32, reads: usize, here: &Text) -> Text {
    let sentence = match context.delivered() {
        Some(Message::Loaded { .. }) if reads > 1 => {
            say!(
                "{here} returns {served} to {reads} coalesced reads",
                "{here:#}将 {served} 返回给被合并的 {reads} 个请求"
            )
        }
        Some(Message::Loaded { .. }) if context.sends("fill") => {
            say!("{here} returns {served} and writes it to the cache", "{here:#}返回 {served}，并回填缓存")
        }
        Some(Message::Loaded { .. }) => say!("{here} returns {served}", "{here:#}返回 {served}"),
        Some(Message::Hit { .. }) => match (reader.settings.local, reader.local) {
            (Local::Off, _) => say!("{here} returns {served} from the cache", "{here:#}返回缓存里的 {served}"),
            (_, Some(Row { price, .. })) if price == served => {
                say!("{here} returns {served} and caches it locally", "{here:#}返回 {served}，并存入本地缓存")
            }
            _ => say!(
                "The placeholder was invalidated, so {here} returns {served} without caching it",
                "占位符已被清除，{here:#}返回 {served}，不存入本地缓存"
            ),
        },
        _ => say!("{here} returns {served} from its local cache", "{here:#}返回本地缓存里的 {served}"),
    };
    noting_staleness(context, sentence, served)
}

/// Appends the primary's price to a sentence about a different one.
fn noting_staleness(context: &EventContext, sentence: Text, mentioned: u32) -> Text {
    match price(&context.view()) {
        current if current == mentioned => sentence,
        current => say!("{sentence}, but the database has {current}", "{sentence:#}，而数据库里是 {current}"),
    }
}

fn switched(context: &EventContext, here: &Text) -> Option<Text> {
    let (Message::Switch, StepKind::Deliver(message)) = (context.delivered()?, context.step().kind) else {
        return None;
    };
    let cache = context.display_name(context.trace.message(message).name.from);
    Some(say!("{here} switches to {cache}", "{here:#}切换到{cache:#}"))
}

fn at_cache(context: &EventContext, here: &Text) -> Option<Text> {
    let (cache, _) = context.runs::<Cache>()?;
    let key = cache.settings.read_key();
    let now = now(&context.view(), context.step().node);
    let Some((before, _)) = context.ran::<Cache>() else {
        return Some(match cache.row(key, now) {
            Some(Row { price, .. }) => say!("{here} starts with price {price}", "{here:#}启动，已预热价格 {price}"),
            None => say!("{here} starts empty", "{here:#}启动，没有数据"),
        });
    };
    let has_expired = before.memory.kept(key.name()).is_some() && before.memory.peek(key.name(), now).is_none();
    Some(match (context.delivered()?, first_sent(context).map(|(_, reply)| reply)) {
        (_, Some(&Message::Hit { row: Row { price, .. }, .. })) => {
            noting_staleness(context, say!("Cache hit: {here} has {price}", "命中：{here:#}里是 {price}"), price)
        }
        (_, Some(Message::Miss { token: Some(_), .. })) => {
            say!("Cache miss: {here} grants a lease", "未命中，{here:#}发放租约")
        }
        (_, Some(Message::Miss { .. })) if has_expired => {
            Text::new("Cache miss: the entry has expired", "未命中：缓存已过期")
        }
        (_, Some(Message::Miss { .. })) => {
            say!("Cache miss: the key is not in {here}", "未命中：{here:#}里没有价格")
        }
        (_, Some(Message::Wait { .. })) => {
            Text::new("The lease is already held, so this read must wait", "租约已被占用，这个请求需要等待")
        }
        (Message::Fill { row: Row { price, .. }, token: Some(_), .. }, Some(Message::Refused { .. })) => {
            say!("{here} rejects {price}: the lease is no longer valid", "租约已作废，{here:#}拒绝回填 {price}")
        }
        (write @ (Message::Fill { row, .. } | Message::Set { row, .. }), Some(Message::Refused { .. })) => {
            let key = if matches!(write, Message::Set { .. }) { Key::Product } else { key };
            let Row { price, version } = row;
            let held = before.row(key, now)?.version;
            say!(
                "{here} has version {held}, so it rejects {price} at version {version}",
                "{here:#}中已是版本 {held}，拒绝写入 {price}（版本 {version}）"
            )
        }
        (&(Message::Fill { row: Row { price, .. }, .. } | Message::Set { row: Row { price, .. }, .. }), _) => {
            noting_staleness(context, say!("{here} stores {price}", "{here:#}写入 {price}"), price)
        }
        (Message::Delete { .. } | Message::Replicate { row: None, .. }, _) => deleted(before, cache, now, here),
        (Message::Mark { .. }, _) => {
            Text::new("The remote marker is set: cache misses now go to the primary", "标记已设置：未命中时改读主库")
        }
        (Message::Unmark, _) => {
            Text::new("The remote marker is cleared: cache misses now go to the replica", "标记已清除：未命中时读从库")
        }
        _ => return None,
    })
}

fn deleted(before: &Cache, after: &Cache, now: LocalTime, here: &Text) -> Text {
    if let Some(Row { price, .. }) = after.row(Key::List, now) {
        return say!(
            "{here} deletes the product's key, but the cached product list still has {price}",
            "{here:#}删除商品的缓存键，但列表缓存中的价格仍是 {price}"
        );
    }
    match before.row(Key::Product, now) {
        Some(Row { price, .. }) => say!("{here} deletes {price}", "{here:#}删除缓存值 {price}"),
        None if after.is_leased(Key::Product, now) => {
            Text::new("The delete does not revoke the lease", "删除之后，租约仍然有效")
        }
        None if before.is_leased(Key::Product, now) => Text::new("The delete revokes the lease", "删除操作使租约失效"),
        None => say!("{here} has nothing to delete", "{here:#}里没有这个键，无需删除"),
    }
}

fn at_database(context: &EventContext, here: &Text) -> Option<Text> {
    let (database, log) = context.runs::<Database>()?;
    let Row { price, .. } = database.row(log);
    if context.durable::<Commit>().is_some() {
        return Some(say!("The commit is durable: {here} now has {price}", "提交落盘：{here:#}里的价格变为 {price}"));
    }
    Some(match context.delivered() {
        Some(Message::Load { .. }) => {
            noting_staleness(context, say!("{here} returns price {price}", "{here:#}返回价格 {price}"), price)
        }
        Some(Message::Update { price: new, .. }) if context.writes("commit") => {
            say!(
                "{here} writes {new}; reads see {price} until the commit",
                "{here:#}写入 {new}，提交完成前查询读到的仍是 {price}"
            )
        }
        Some(Message::Update { .. }) => {
            say!("The transaction rolls back, and the price stays {price}", "事务回滚，价格仍是 {price}")
        }
        Some(Message::Logged { row: Row { price, .. }, .. }) => {
            say!("The new price {price} is replicated to {here}", "新价格 {price} 同步到{here:#}")
        }
        None if context.step().kind == StepKind::Start => {
            say!("{here} starts with price {price}", "{here:#}启动，价格是 {price}")
        }
        _ => return None,
    })
}

pub(super) fn at_writer(context: &EventContext, here: &Text) -> Option<Text> {
    let (writer, _) = context.runs::<Writer>()?;
    let before = context.ran::<Writer>().map(|(writer, _)| writer);
    let price = writer.row.price;
    let has_advanced = before.is_none_or(|before| before.steps != writer.steps);
    let acknowledges = writer.is_saved && before.is_some_and(|before| !before.is_saved);
    Some(match (context.delivered(), context.fired(), writer.steps.first()) {
        (_, Some(Timer::Timeout), _) if !has_advanced => {
            say!("{here}'s cache request times out, so it retries", "{here:#}操作缓存超时，重试")
        }
        (_, Some(Timer::Timeout), _) => {
            say!("{here}'s cache request times out, and it does not retry", "{here:#}操作缓存超时，不再重试")
        }
        (Some(Message::RolledBack), ..) => {
            say!("{here} learns that the update to {price} rolled back", "{here:#}得知事务已回滚，价格未能改为 {price}")
        }
        _ if !has_advanced => return switched(context, here),
        (_, Some(Timer::SecondDelete), _) => say!("{here} sends the second delete", "{here:#}发出第二次删除"),
        (.., Some(Step::Sleep)) => {
            say!(
                "{here} acknowledges the write and schedules the second delete",
                "{here:#}返回成功，稍后执行第二次缓存删除"
            )
        }
        (.., Some(Step::Delete | Step::Set)) if acknowledges => {
            say!(
                "{here} acknowledges the write before updating or invalidating the cache",
                "{here:#}先返回成功，然后才操作缓存"
            )
        }
        (.., Some(Step::Commit)) => {
            say!("{here} asks the database to update the price to {price}", "{here:#}请求数据库把价格改为 {price}")
        }
        (.., Some(Step::Delete)) => say!("{here} sends a delete to the cache", "{here:#}请求删除缓存"),
        (.., Some(Step::Set)) => say!("{here} sends {price} to the cache", "{here:#}把 {price} 写入缓存"),
        (.., Some(Step::Mark)) => say!("{here} first sets a remote marker in the cache", "{here:#}先在缓存里设置标记"),
        _ if acknowledges => say!("{here} acknowledges the write", "{here:#}返回成功"),
        (Some(_), ..) => say!("{here} is done", "{here:#}处理完毕"),
        _ => return None,
    })
}

fn at_consumer(context: &EventContext, here: &Text) -> Option<Text> {
    context.runs::<Follower>()?;
    Some(match (context.delivered(), first_sent(context)) {
        (Some(Message::Logged { row: Row { price, .. }, .. }), Some((_, Message::Delete { .. }))) => {
            say!("{here} sees {price} in the binlog and deletes the key", "{here:#}从 binlog 读到 {price}，删除缓存")
        }
        (Some(Message::Logged { row: Row { price, .. }, .. }), Some(_)) => {
            say!("{here} sees {price} in the binlog and updates the cache", "{here:#}从 binlog 读到 {price}，更新缓存")
        }
        (None, Some((_, Message::Delete { .. } | Message::Set { .. }))) => {
            say!("{here}'s cache request times out, so it retries", "{here:#}操作缓存超时，重试")
        }
        (Some(Message::Deleted { .. } | Message::Stored { .. } | Message::Refused { .. }), _) => {
            say!("{here} receives the cache's response", "{here:#}收到缓存的响应")
        }
        _ => return switched(context, here),
    })
}
