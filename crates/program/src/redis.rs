//! Calls of the built-in `Redis` as the commands and replies that they stand for.

/// The methods that have a command's name and its order of arguments.
const COMMANDS: &str = "get set incr hset hget hgetall hdel lpush rpush lpop rpop llen zrem zscore zcard";

/// "SET lock a NX, TTL 10s". `None` if no single command does the same.
pub fn command(method: &str, arguments: &[(&str, String)]) -> Option<String> {
    let has = |parameter| arguments.iter().any(|(name, _)| *name == parameter);
    let mut command = match method {
        "incr" if has("px") => return None,
        "incr" if has("by") => "INCRBY".to_owned(),
        _ => name(method)?,
    };
    for (name, value) in arguments {
        match (*name, &**value) {
            ("nx" | "px", "False" | "None" | "0") => {}
            ("nx", _) => command += " NX",
            ("px", _) => command += &format!(", TTL {value}"),
            _ => command += &format!(" {value}"),
        }
    }
    Some(command)
}

/// `None` if the reply is the method's result itself.
pub fn reply(method: &str, result: &str) -> Option<&'static str> {
    match (method, result) {
        ("set", "True") => Some("OK"),
        ("set", "False") | ("get" | "hget" | "lpop" | "rpop" | "zscore", "None") => Some("nil"),
        ("delete" | "hset" | "hdel" | "zrem", "True") => Some("1"),
        ("delete" | "hset" | "hdel" | "zrem", "False") => Some("0"),
        _ => None,
    }
}

fn name(method: &str) -> Option<String> {
    match method {
        "delete" => Some("DEL".to_owned()),
        _ => COMMANDS.split(' ').find(|command| *command == method).map(str::to_ascii_uppercase),
    }
}
