//! Narration, derived from what a node did in each event.

use super::cache::Cache;
use super::client::Client;
use super::database::Database;
use super::instance::{Instance, SLEEP};
use super::message::{Found, Key, Message, Read, Reply, Timer};
use super::settings::Settings;
use faultline_protocol::prelude::*;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let node = context.step().node;
    let here = &context.display_name(node);
    let now = context.view().now(node);
    if let (StepKind::Start, Some((cache, _))) = (context.step().kind, context.runs::<Cache>()) {
        return Some(match cache.entries.len() {
            0 => say!("{here} starts empty", "{here:#}启动，缓存为空"),
            1 => say!("{here} starts with one key", "{here:#}启动，已预热 1 个键"),
            keys => say!("{here} starts with {keys} keys", "{here:#}启动，已预热 {keys} 个键"),
        });
    }
    if let Some((client, _)) = context.ran::<Client>() {
        return at_client(context, client);
    }
    if let Some((instance, _)) = context.ran::<Instance>() {
        return at_instance(context, instance, here, now);
    }
    if let Some((cache, _)) = context.ran::<Cache>() {
        return at_cache(context, cache, here, now);
    }
    at_database(context, context.runs::<Database>()?.0)
}

/// The event's first message, with its recipient's display name.
fn first_sent(context: &EventContext) -> Option<(Text, Message)> {
    context.sent().next().map(|(to, message)| (context.display_name(to), *message))
}

/// Random IDs never recur, so their digits carry no information.
fn key_name(key: Key, settings: &Settings) -> Text {
    if key > settings.next_key() { Text::new("a random ID", "随机 ID") } else { say!("key {key}", "键 {key}") }
}

pub(super) fn arrival(context: &EventContext, client: &Client) -> Option<Text> {
    let (to, Message::Read(read)) = first_sent(context)? else { return None };
    let key = key_name(read.key, &client.settings);
    Some(say!("A client requests {key} from {to}", "客户端向{to:#}发起请求，读取{key:#}"))
}

fn at_client(context: &EventContext, client: &Client) -> Option<Text> {
    let retries = context.sends("read");
    match (context.fired(), context.delivered()) {
        (Some(Timer::Arrival(_)), _) => arrival(context, client),
        (Some(Timer::Timeout(_)), _) => Some(if retries {
            Text::new("A read times out, and the client retries", "请求超时，客户端重试")
        } else {
            Text::new("A read times out, and the client gives up", "请求超时，客户端放弃")
        }),
        (_, Some(&Message::Response { read, reply })) => {
            let key = key_name(read.key, &client.settings);
            Some(match reply {
                _ if !client.awaits(read) => Text::new("A response arrives too late", "响应到达时，客户端已超时"),
                Reply::Value => say!("A client receives the value of {key}", "客户端读到{key:#}的值"),
                Reply::NotFound | Reply::Filtered => {
                    say!("A client gets “not found” for {key}", "客户端读取{key:#}，得到“不存在”")
                }
                Reply::Refused => Text::new("A read is rejected by the rate limit", "请求被限流"),
                Reply::Error if retries => Text::new("A read fails, and the client retries", "请求出错，客户端重试"),
                Reply::Error => Text::new("A read fails with an error", "请求返回错误"),
            })
        }
        (_, Some(Message::Announce(key))) => {
            Some(say!("Clients learn that key {key} exists", "客户端得知键 {key} 已存在"))
        }
        _ => None,
    }
}

fn at_instance(context: &EventContext, instance: &Instance, here: &Text, now: LocalTime) -> Option<Text> {
    let sends = |kind| context.sends(kind);
    let key_of = |read: Read| key_name(read.key, &instance.settings);
    if let Some(Timer::Sleep(_)) = context.fired() {
        return Some(if sends("get") {
            say!("{here} wakes up and checks the cache again", "{here:#}休眠结束，再查一次缓存")
        } else {
            say!("{here} wakes up and tries to acquire the lock again", "{here:#}休眠结束，再次尝试加锁")
        });
    }
    if let (StepKind::Disconnected(peer), Some((to, Message::Get { .. } | Message::Load(_)))) =
        (context.step().kind, first_sent(context))
    {
        let peer = context.display_name(peer);
        return Some(say!("{here} cannot reach {peer} and falls back to {to}", "{here:#}连不上{peer:#}，改查{to:#}"));
    }
    Some(match *context.delivered()? {
        _ if sends("refused") => {
            say!("{here} has reached its rate limit and rejects the read", "{here:#}触发限流，拒绝请求")
        }
        Message::Read(read) => match (first_sent(context)?, key_of(read)) {
            ((to, Message::Get { .. }), key) if instance.filter.is_some() => {
                say!(
                    "The Bloom filter reports that {key} may exist, so {here} checks {to}",
                    "布隆过滤器判定{key:#}可能存在，{here:#}继续查询{to:#}"
                )
            }
            ((to, Message::Get { .. }), key) => say!("{here} looks up {key} in {to}", "{here:#}在{to:#}中查询{key:#}"),
            (_, key) if sends("filtered") => {
                say!("{here}'s Bloom filter rules out {key}", "{here:#}的布隆过滤器判定{key:#}不存在")
            }
            _ => say!("{here} responds from its local cache", "{here:#}直接返回本地缓存的值"),
        },
        Message::Hit { again: false, left, .. } if sends("load") => {
            let left = left.short();
            say!(
                "{here} responds and starts an early refresh, {left} before expiry",
                "距离过期还有 {left}：{here:#}先返回结果，并触发提前刷新"
            )
        }
        Message::Hit { again: false, .. } if sends("lock") => {
            say!("{here} returns the stale value and requests the lock", "{here:#}先返回旧值，再尝试加锁")
        }
        Message::Hit { again: false, left: Span::ZERO, .. } => {
            say!("{here} returns the stale value", "{here:#}返回旧值")
        }
        Message::Hit { again: false, .. } => say!("{here} returns the cached result", "{here:#}返回缓存的结果"),
        Message::Hit { .. } | Message::Miss { again: true, .. } if sends("load") => {
            say!(
                "There is still no fresh value in the cache, so {here} queries the database",
                "缓存里仍然没有新值，{here:#}持锁回源"
            )
        }
        Message::Hit { left: Span::ZERO, .. } if sends("unlock") => {
            say!("{here} has reached its rate limit and skips the refresh", "{here:#}触发限流，暂不刷新旧值")
        }
        Message::Hit { .. } => {
            say!("The value is now cached, so {here} skips the query", "缓存里已有值，{here:#}无需回源")
        }
        Message::Miss { .. } if sends("lock") => {
            say!("After the miss, {here} requests the lock", "未命中，{here:#}尝试加锁")
        }
        Message::Miss { read, .. } if sends("load") => {
            let key = key_of(read);
            say!("After the miss, {here} queries the database for {key}", "缓存未命中，{here:#}回源查询{key:#}")
        }
        Message::Miss { .. } => {
            say!("{here} coalesces this read with its pending load", "{here:#}把这个请求合并到正在进行的回源")
        }
        Message::Locked(_) if sends("load") => {
            say!(
                "{here} acquires the lock and queries the database without double-checking the cache",
                "{here:#}拿到锁，不做双重检查就回源"
            )
        }
        Message::Locked(_) => {
            say!("{here} acquires the lock and double-checks the cache", "{here:#}拿到锁，先做双重检查")
        }
        Message::Busy(_) if context.effects().is_empty() => {
            say!(
                "The lock is already held and no read is waiting, so {here} stops trying to acquire it",
                "锁已被占用，且本地没有请求在等待，{here:#}放弃加锁"
            )
        }
        Message::Busy(_) => say!("The lock is held, so {here} sleeps for {SLEEP}", "锁被占用，{here:#}休眠 {SLEEP}"),
        Message::Loaded { read, .. } if instance.has_given_up(read, now) => {
            say!("The query has timed out, so {here} discards its result", "这次查询早已超时，{here:#}丢弃结果")
        }
        Message::Loaded { found, .. } => loaded(context, found, here),
        Message::Inserted(key) if instance.filter.is_some() => {
            say!("{here} adds key {key} to its Bloom filter", "{here:#}把键 {key} 加入布隆过滤器")
        }
        _ => return None,
    })
}

fn loaded(context: &EventContext, found: Found, here: &Text) -> Text {
    let count = |kind| context.sent::<Message>().filter(|(_, message)| message.kind() == kind).count();
    match (found, context.sends("fill")) {
        (Found::Row, true) => match count("value") {
            0 => say!("{here} sends a cache fill", "{here:#}发起缓存回填"),
            1 => say!("{here} sends a cache fill and responds", "{here:#}发起缓存回填并返回结果"),
            reads => {
                say!(
                    "{here} sends a cache fill and responds to {reads} reads",
                    "{here:#}发起缓存回填，并响应 {reads} 个请求"
                )
            }
        },
        (Found::Row, false) => say!(
            "{here} has the row, but no cache server is available to store it",
            "{here:#}查到了记录，但没有可用的缓存服务器，无法回填"
        ),
        (Found::NoRow, true) => say!("There is no row, so {here} caches a null", "没有查到记录，{here:#}缓存一个空值"),
        (Found::NoRow, false) => say!("There is no row, and {here} caches nothing", "没有查到记录，{here:#}不回填缓存"),
        (Found::Failed, true) => say!("{here} caches the error as a null", "{here:#}把查询失败当成空值缓存"),
        (Found::Failed, false) => match (count("load"), count("error")) {
            (0, 0 | 1) => say!("{here}'s query fails", "{here:#}回源失败"),
            (0, reads) => {
                say!(
                    "One query fails, and all {reads} waiting reads fail with it",
                    "一次回源失败，{reads} 个请求一起报错"
                )
            }
            _ => Text::new("The query fails, and each waiting read retries separately", "回源失败，等待的请求各自回源"),
        },
    }
}

fn at_cache(context: &EventContext, cache: &Cache, here: &Text, now: LocalTime) -> Option<Text> {
    let name = |key| key_name(key, &cache.settings);
    Some(match (context.delivered(), first_sent(context)) {
        (_, Some((_, Message::Hit { read, item, left, .. }))) => match (item.is_row, name(read.key)) {
            (false, key) => say!("{here} has a cached null for {key}", "{here:#}里缓存的{key:#}是空值"),
            (true, key) if left == Span::ZERO => {
                say!("{here} has {key}, but it is stale", "{here:#}里有{key:#}，但已逻辑过期")
            }
            (true, key) => say!("{here} has {key} cached", "{here:#}中已缓存{key:#}"),
        },
        (_, Some((_, Message::Miss { read, .. }))) => match (cache.entries.contains_key(&read.key), name(read.key)) {
            (true, key) => say!("The entry for {key} has expired", "{key:#}已经过期"),
            (false, key) => say!("{here} has no entry for {key}", "{here:#}中没有缓存{key:#}"),
        },
        (_, Some((to, Message::Locked(read)))) => match (cache.locks.get(&read.key), name(read.key)) {
            (Some(lock), _) => {
                let last = context.display_name(lock.holder);
                say!("{last}'s lock has expired, so {to} acquires it", "{last:#}的锁已过期，{to:#}拿到了锁")
            }
            (None, key) => say!("{to} acquires the lock for {key}", "{to:#}拿到{key:#}的锁"),
        },
        (_, Some((_, Message::Busy(read)))) => {
            let holder = context.display_name(cache.locks.get(&read.key)?.holder);
            say!("{holder} still holds the lock", "锁仍由{holder:#}持有")
        }
        (Some(Message::Get { .. }), None) => match context.runs::<Cache>()?.0.waiting() {
            0 => say!("{here} starts the lookup", "{here:#}开始处理这次查询"),
            queued => {
                say!(
                    "{here} is busy, so its queue length grows to {queued}",
                    "{here:#}正忙，这次查询排在第 {queued} 位"
                )
            }
        },
        (Some(&Message::Fill { read, ttl, .. }), _) => match (cache.victim(now).map(name), name(read.key)) {
            (_, key) if !cache.is_full_for(read.key) => {
                let ttl = ttl.short();
                say!("{here} stores {key} with a TTL of {ttl}", "{here:#}存入{key:#}，{ttl} 后过期")
            }
            (Some(victim), key) => {
                say!("{here} is full and evicts {victim} to store {key}", "{here:#}已满，淘汰{victim:#}，存入{key:#}")
            }
            (None, key) => say!("{here} is full and rejects {key}", "{here:#}已满，拒绝写入{key:#}"),
        },
        (Some(Message::Unlock(_)), _) => {
            if context.runs::<Cache>()?.0.locks.len() < cache.locks.len() {
                Text::new("The lock is released", "锁已释放")
            } else {
                Text::new(
                    "The unlock is ignored: its sender no longer holds the lock",
                    "锁已不属于这个实例，解锁不生效",
                )
            }
        }
        (Some(Message::Inserted(key)), _) if cache.entries.contains_key(key) => {
            say!("{here} deletes its entry for key {key}", "{here:#}删除键 {key}")
        }
        _ => return None,
    })
}

fn at_database(context: &EventContext, database: &Database) -> Option<Text> {
    if context.step().kind == StepKind::Start {
        return Some(Text::new("The database starts with all rows loaded", "数据库启动，数据完整"));
    }
    let key = database.settings.next_key();
    Some(match (context.delivered(), first_sent(context)) {
        (Some(Message::Load(_)), None) => match (database.queries.waiting.len(), database.queries.serving().count()) {
            (0, 1) => Text::new("The database starts the query", "数据库开始查询"),
            (0, running) => say!("The database is now running {running} queries", "数据库同时在执行 {running} 个查询"),
            (queued, _) => say!(
                "All database connections are busy, and the queue grows to {queued}",
                "数据库连接已满，这次查询排在第 {queued} 位"
            ),
        },
        (_, Some((to, Message::Loaded { found, .. }))) => match found {
            Found::Row => say!("The database returns the row to {to}", "数据库把记录返回给{to:#}"),
            Found::NoRow => say!("The database finds no row for {to}'s query", "{to:#}的查询结果为空"),
            Found::Failed => say!("{to}'s query fails", "{to:#}的查询失败了"),
        },
        (_, Some((_, Message::Inserted(_)))) => say!("The row for key {key} is committed", "键 {key} 的记录已提交"),
        (_, Some((_, Message::Announce(_)))) => {
            say!("The clients are notified that key {key} exists", "向客户端发送通知：键 {key} 已存在")
        }
        (Some(Message::Noted(_)), None) => {
            say!(
                "Clients are not told that key {key} exists until every node has acknowledged the insert",
                "所有节点都确认之后，才会通知客户端键 {key} 已存在"
            )
        }
        _ => return None,
    })
}
