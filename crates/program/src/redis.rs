//! Calls of the built-in `Redis` as the commands and replies that they stand for.

/// The methods that have a command's name and its order of arguments.
const COMMANDS: &str = "get set setnx setex exists incr incrby decr decrby expire ttl hset hget hgetall hdel lpush rpush \
                        lpop rpop llen sadd srem sismember smembers scard zrem zscore zcard";

/// The methods whose boolean result is an integer reply.
const COUNTED: &str = "delete setnx exists expire hset hdel sadd srem sismember zrem";

/// "SET lock a NX, TTL 10 s". `None` if no single command does the same.
pub fn command(method: &str, arguments: &[(&str, String)]) -> Option<String> {
    let has = |parameter| arguments.iter().any(|(name, _)| *name == parameter);
    let mut command = match method {
        "incr" if has("px") => return None,
        "incr" if has("by") => "INCRBY".to_owned(),
        "decr" if has("by") => "DECRBY".to_owned(),
        _ => name(method)?,
    };
    for (name, value) in arguments {
        match (*name, &**value) {
            ("nx" | "px" | "ex", "False" | "None" | "0") => {}
            ("nx", _) => command += " NX",
            ("ex", _) if value.bytes().all(|byte| byte.is_ascii_digit()) => command += &format!(" EX {value}"),
            ("px" | "ex", _) => command += &format!(", TTL {value}"),
            _ => command += &format!(" {value}"),
        }
    }
    Some(command)
}

/// `None` if the reply is the method's result itself.
pub fn reply(method: &str, result: &str) -> Option<&'static str> {
    let is_counted = COUNTED.split(' ').any(|command| command == method);
    match (method, result) {
        ("set" | "setex", "True") => Some("OK"),
        ("set", "False") | ("get" | "hget" | "lpop" | "rpop" | "zscore", "None") => Some("nil"),
        (_, "True") if is_counted => Some("1"),
        (_, "False") if is_counted => Some("0"),
        _ => None,
    }
}

fn name(method: &str) -> Option<String> {
    match method {
        "delete" => Some("DEL".to_owned()),
        _ => COMMANDS.split(' ').find(|command| *command == method).map(str::to_ascii_uppercase),
    }
}
