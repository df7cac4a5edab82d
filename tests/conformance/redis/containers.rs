//! Hashes, lists, sets, sorted sets, counters, TTLs in seconds and `MULTI`, which only the language's `Redis` has.

use super::program::{Recording, boolean};
use super::resp::{Connection, Response};
use super::start;
use crate::conformance::process::{Folder, installed};
use crate::conformance::sequence::Choices;

const SEQUENCES: u64 = 30;
const LENGTH: usize = 80;

/// What a method returns for a response.
#[derive(Clone, Copy)]
enum Returns {
    Same,
    Boolean,
    Dict,
    List,
    /// A list of members with their scores.
    Pairs,
    /// A set, whose order the server does not define.
    Set,
    /// A TTL, which is compared in hundreds of seconds.
    Seconds,
}

/// A method call, the same as a command, and the form of its result. Keys mostly have the command's type.
fn random_call(choices: &mut Choices) -> (String, String, Returns) {
    use Returns::*;
    let mut key = |own| if choices.below(12) == 0 { choices.one_of(&["h", "l", "z", "s"]) } else { own };
    let [h, l, z, s, other] = ["h", "l", "z", "s", "5"].map(&mut key);
    let [word, field] = [["a", "b", "10", "9"], ["f", "F", "-1", "1"]].map(|all| choices.one_of(&all));
    let [n, m] = [(); 2].map(|()| choices.below(7) as i64 - 3);
    let option = choices.one_of(&["nx", "xx", "gt", "lt"]);
    let time = n * 1_000;
    let all = [
        (format!("hset('{h}', '{field}', '{word}')"), format!("HSET {h} {field} {word}"), Same),
        (format!("hget('{h}', '{field}')"), format!("HGET {h} {field}"), Same),
        (format!("hgetall('{h}')"), format!("HGETALL {h}"), Dict),
        (format!("hdel('{h}', '{field}')"), format!("HDEL {h} {field}"), Same),
        (format!("hincrby('{h}', '{field}', {n})"), format!("HINCRBY {h} {field} {n}"), Same),
        (format!("lpush('{l}', '{word}')"), format!("LPUSH {l} {word}"), Same),
        (format!("rpush('{l}', '{word}')"), format!("RPUSH {l} {word}"), Same),
        (format!("rpush('{other}', '{word}')"), format!("RPUSH {other} {word}"), Same),
        (format!("lpop('{l}')"), format!("LPOP {l}"), Same),
        (format!("rpop('{other}')"), format!("RPOP {other}"), Same),
        (format!("lmove('{other}', '{l}')"), format!("LMOVE {other} {l} LEFT RIGHT"), Same),
        (format!("lmove('{l}', '{l}', 'RIGHT', 'LEFT')"), format!("LMOVE {l} {l} RIGHT LEFT"), Same),
        (format!("lpush('{l}', '{word}', 'a', 'b')"), format!("LPUSH {l} {word} a b"), Same),
        (format!("lpop('{l}', {n})"), format!("LPOP {l} {n}"), List),
        (format!("rpop('{l}', {n})"), format!("RPOP {l} {n}"), List),
        (format!("lrem('{l}', {n}, '{word}')"), format!("LREM {l} {n} {word}"), Same),
        (format!("lrange('{l}', {n}, {m})"), format!("LRANGE {l} {n} {m}"), List),
        (format!("llen('{l}')"), format!("LLEN {l}"), Same),
        (format!("zadd('{z}', {{'{word}': {n}, 'c': {m}}})"), format!("ZADD {z} {n} {word} {m} c"), Same),
        (format!("zadd('{z}', {{'{word}': {n}}}, {option}=True)"), format!("ZADD {z} {option} {n} {word}"), Same),
        (format!("zadd('{z}', {{'c': {n}}}, {option}=True, ch=True)"), format!("ZADD {z} {option} CH {n} c"), Same),
        (format!("zrem('{z}', '{word}', 'c')"), format!("ZREM {z} {word} c"), Same),
        (format!("zscore('{z}', '{word}')"), format!("ZSCORE {z} {word}"), Same),
        (format!("zrangebyscore('{z}', {n}, {m})"), format!("ZRANGEBYSCORE {z} {n} {m}"), List),
        (format!("zrangebyscore('{z}', '({n}', '({m}')"), format!("ZRANGEBYSCORE {z} ({n} ({m}"), List),
        (format!("zrangebyscore('{z}', '-inf', 9, {n}, {m})"), format!("ZRANGEBYSCORE {z} -inf 9 LIMIT {n} {m}"), List),
        (
            format!("zrangebyscore('{z}', {n}, '+inf', withscores=True)"),
            format!("ZRANGEBYSCORE {z} {n} +inf WITHSCORES"),
            Pairs,
        ),
        (format!("zpopmin('{z}')"), format!("ZPOPMIN {z}"), Pairs),
        (format!("zpopmin('{z}', {n})"), format!("ZPOPMIN {z} {n}"), Pairs),
        (format!("delete('{other}', '{h}')"), format!("DEL {other} {h}"), Same),
        (format!("exists('{other}', '{l}', '{l}')"), format!("EXISTS {other} {l} {l}"), Same),
        (format!("hset('{h}', mapping={{'{field}': 1, 'g': 2}})"), format!("HSET {h} {field} 1 g 2"), Same),
        (format!("hdel('{h}', '{field}', 'g')"), format!("HDEL {h} {field} g"), Same),
        (format!("sadd('{s}', '{word}', 'a')"), format!("SADD {s} {word} a"), Same),
        (format!("srem('{s}', '{word}', 'b')"), format!("SREM {s} {word} b"), Same),
        (format!("expire('{other}', {time}, xx=True)"), format!("EXPIRE {other} {time} XX"), Boolean),
        (format!("zcard('{z}')"), format!("ZCARD {z}"), Same),
        (format!("delete('{other}')"), format!("DEL {other}"), Same),
        (format!("incr('{other}')"), format!("INCR {other}"), Same),
        (format!("decr('{other}')"), format!("DECR {other}"), Same),
        (format!("incrby('{other}', {n})"), format!("INCRBY {other} {n}"), Same),
        (format!("decrby('{other}', {n})"), format!("DECRBY {other} {n}"), Same),
        (format!("exists('{other}')"), format!("EXISTS {other}"), Same),
        (format!("setnx('{other}', '{word}')"), format!("SETNX {other} {word}"), Boolean),
        (format!("set('{other}', '{word}', {time})"), format!("SET {other} {word} EX {time}"), Boolean),
        (format!("set('{other}', '{word}', xx=True)"), format!("SET {other} {word} XX"), Boolean),
        (format!("setex('{other}', {time}, '{word}')"), format!("SETEX {other} {time} {word}"), Boolean),
        (format!("expire('{other}', {time})"), format!("EXPIRE {other} {time}"), Boolean),
        (format!("expire('{other}', {time}, nx=True)"), format!("EXPIRE {other} {time} NX"), Boolean),
        (format!("ttl('{other}')"), format!("TTL {other}"), Seconds),
        (format!("sadd('{s}', '{word}')"), format!("SADD {s} {word}"), Same),
        (format!("sadd('{other}', '{word}')"), format!("SADD {other} {word}"), Same),
        (format!("srem('{s}', '{word}')"), format!("SREM {s} {word}"), Same),
        (format!("sismember('{s}', '{word}')"), format!("SISMEMBER {s} {word}"), Same),
        (format!("smembers('{s}')"), format!("SMEMBERS {s}"), Set),
        (format!("scard('{s}')"), format!("SCARD {s}"), Same),
    ];
    let (mut call, command, returns) = all[choices.below(all.len() as u64) as usize].clone();

    // A client sends an integer as its string.
    for text in [other, word, field] {
        if text.parse::<i64>().is_ok() && choices.below(2) == 0 {
            call = call.replace(&format!("'{text}'"), text);
        }
    }
    (call, command, returns)
}

fn literal(response: &Response) -> String {
    match response {
        Response::Error(_) => "'Failed'".to_owned(),
        Response::Nil => "None".to_owned(),
        Response::Integer(number) => number.to_string(),
        Response::Text(text) | Response::Simple(text) => format!("'{text}'"),
        Response::Array(items) => format!("[{}]", items.iter().map(literal).collect::<Vec<_>>().join(", ")),
    }
}

#[test]
fn containers_counters_and_expiries_agree_with_the_server() {
    let Some(program) = installed("redis-server") else { return };
    let folder = Folder::new();
    let server = start(&program, &folder, &["--appendonly", "no"]);
    let mut real = Connection::new(server.connect());
    for seed in 0..SEQUENCES {
        real.call_raw(&["FLUSHALL"]);
        let mut choices = Choices::of(seed);
        let mut recording = Recording::default();
        for _ in 0..LENGTH {
            let (call, command, returns) = random_call(&mut choices);
            let response = real.call_raw(&command.split(' ').collect::<Vec<_>>());
            // The server has only strings, whereas the model keeps a number a number.
            let (call, result) = match (returns, &response) {
                (Returns::Boolean, Response::Integer(count)) => (format!("redis.{call}"), boolean(*count == 1)),
                (Returns::Boolean, Response::Simple(_)) => (format!("redis.{call}"), boolean(true)),
                (Returns::Set, Response::Array(members)) => {
                    let mut members: Vec<String> = members.iter().map(literal).collect();
                    members.sort();
                    (format!("sorted(str(it) for it in redis.{call})"), format!("[{}]", members.join(", ")))
                }
                (Returns::Seconds, Response::Integer(left @ 0..)) => {
                    (format!("(redis.{call} + 50) // 100"), ((left + 50) / 100).to_string())
                }
                (Returns::Dict, _) => {
                    (format!("[str(it) for pair in redis.{call}.items() for it in pair]"), literal(&response))
                }
                (Returns::List, Response::Array(_)) => {
                    (format!("[str(it) for it in redis.{call}]"), literal(&response))
                }
                (Returns::Pairs, _) => (
                    format!("[str(it) for member, score in redis.{call} for it in (member, int(score))]"),
                    literal(&response),
                ),
                _ => (format!("redis.{call}"), literal(&response)),
            };
            recording.push_call(call, result);
        }
        recording.assert_conforms("redis = Redis()", &[]);
    }
}

#[test]
fn multi_agrees_with_the_server_and_undoes_nothing_after_an_error() {
    let Some(program) = installed("redis-server") else { return };
    let folder = Folder::new();
    let server = start(&program, &folder, &["--appendonly", "no"]);
    let mut real = Connection::new(server.connect());
    let mut recording = Recording::default();

    for (calls, commands) in [
        ("incr('n').decr('m').rpush('l', 'a')", ["INCR n", "DECR m", "RPUSH l a"]),
        ("incr('n').incr('l').incr('n')", ["INCR n", "INCR l", "INCR n"]),
        ("incr('n').llen('l').scard('s')", ["INCR n", "LLEN l", "SCARD s"]),
    ] {
        for command in ["MULTI"].into_iter().chain(commands) {
            real.call_raw(&command.split(' ').collect::<Vec<_>>());
        }
        let Response::Array(results) = real.call_raw(&["EXEC"]) else { panic!("{calls} was not executed") };

        // Like redis-py, the model raises the first error.
        let error = results.iter().find(|result| matches!(result, Response::Error(_))).cloned();
        recording.push_call(
            format!("redis.pipeline().{calls}.execute()"),
            literal(&error.unwrap_or(Response::Array(results))),
        );
    }
    recording.assert_conforms("redis = Redis()", &[]);
}
