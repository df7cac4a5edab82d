//! Calls of the built-in `Redis` as the commands and replies that they stand for.

/// The methods that have a command's name and its order of arguments.
const COMMANDS: &str = "get set setnx setex exists incr incrby decr decrby expire ttl pttl hset hget hgetall hdel lpush \
                        rpush lpop rpop lrem llen sadd srem sismember smembers scard zrem zscore zpopmin zcard";

/// "SET lock a NX, TTL 10 s". `None` if no single command does the same.
pub fn command(method: &str, arguments: &[(&str, String)]) -> Option<String> {
    let has = |parameter| arguments.iter().any(|(name, _)| *name == parameter);
    let mut command = match method {
        "incr" if has("px") => return None,
        "hset" if has("mapping") => return None,
        "incr" if has("amount") => "INCRBY".to_owned(),
        "decr" if has("amount") => "DECRBY".to_owned(),
        _ => name(method)?,
    };
    let mut ttl = String::new();
    for (name, value) in arguments {
        match (*name, &**value) {
            ("nx" | "xx" | "px" | "ex", "False" | "None" | "0") | ("count", "None") => {}
            ("nx" | "xx", _) => command += &format!(" {}", name.to_ascii_uppercase()),
            ("px" | "ex", _) if value.bytes().all(|byte| byte.is_ascii_digit()) => {
                ttl = format!(" {} {value}", name.to_ascii_uppercase());
            }
            ("px" | "ex", _) => ttl = format!(", TTL {value}"),
            _ => command += &format!(" {value}"),
        }
    }
    Some(command + &ttl)
}

/// `None` if the reply is the method's result itself.
pub fn reply(method: &str, result: &str) -> Option<&'static str> {
    match (method, result) {
        ("set" | "setex", "True") => Some("OK"),
        (_, "None") => Some("nil"),
        ("setnx" | "expire", "True") => Some("1"),
        ("setnx" | "expire", "False") => Some("0"),
        _ => None,
    }
}

fn name(method: &str) -> Option<String> {
    match method {
        "delete" => Some("DEL".to_owned()),
        _ => COMMANDS.split(' ').find(|command| *command == method).map(str::to_ascii_uppercase),
    }
}
