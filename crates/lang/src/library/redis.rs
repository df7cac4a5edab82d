//! The client's side of `Redis`: what it sends, and the calls that it refuses because redis-py would or the model lacks their meaning.

use crate::bytecode::{Function, Module};
use crate::runtime::arguments::{Arguments, Values};
use crate::runtime::exception::Outcome;
use crate::runtime::heap::Heap;
use crate::runtime::stored::inexact_score;
use crate::runtime::value::{Kind, Value};
use faultline_database::UNKNOWN_MICROS;
use faultline_text::{Text, say};

/// A last parameter of `redis.py` with one of these names takes any number of arguments.
pub const VARIADIC: [&str; 3] = ["names", "keys", "values"];

const ZADD: Text = Text::new(
    "zadd() takes a dict from members to scores, as in redis-py. Write zadd(name, {member: score}).",
    "与 redis-py 一样，zadd() 的参数是从成员到分数的字典。请写成 zadd(name, {member: score})。",
);

const LREM: Text = Text::new(
    "lrem() takes a count before the value, as in redis-py. To remove every equal element, write lrem(name, 0, value).",
    "与 redis-py 一样，lrem() 在值之前还有一个 count 参数。要删除所有相等的元素，请写成 lrem(name, 0, value)。",
);

const FLOAT: Text = Text::new(
    "This passes a score to Redis as something else. redis-py returns a float, and would send 1 as \"1.0\". Write int(score).",
    "这里把分数当作其他参数传给了 Redis。redis-py 返回的分数是浮点数，1 会被发送为 \"1.0\"。请写成 int(score)。",
);

/// The rewrite of a call that has the number of arguments of another client's.
pub fn misshapen(method: &str, arguments: &Arguments) -> Option<Text> {
    match (method, arguments.positional.len(), arguments.keywords.len()) {
        ("zadd", 3, _) => Some(ZADD),
        ("lrem", 2, 0) => Some(LREM),
        _ => None,
    }
}

/// `values` are a command's bound arguments.
pub fn check(module: &Module, heap: &Heap, function: &Function, values: &[Value]) -> Outcome<()> {
    let method = module.name(function.name);
    let is_given = |wanted: &str| {
        let mut arguments = function.bound_parameters().zip(values);
        arguments.any(|(name, value)| module.name(name.0) == wanted && value.or(Value::None) != Value::None)
    };

    let mut arguments = function.bound_parameters().zip(values).filter(|(_, value)| **value != Value::Unset);
    let refusal = match method {
        "hset" if is_given("key") != is_given("value") => Some(none(method)),
        "hset" if !is_given("key") && !is_given("mapping") => Some(none(method)),
        "zrangebyscore" if is_given("start") != is_given("num") => Some(Text::new(
            "zrangebyscore() takes start and num together, as in redis-py. For the first n members, write start=0, num=n.",
            "与 redis-py 一样，zrangebyscore() 的 start 和 num 必须同时给出。要取前 n 个成员，请写 start=0, num=n。",
        )),
        _ => arguments
            .find_map(|((name, default), value)| refusal(heap, method, module.name(*name), default.is_some(), *value)),
    };
    refusal.map_or(Ok(()), |message| Err(heap.unmodelled(message)))
}

/// The arguments as the server gets them: without their marks, and with each TTL rounded down to its unit, as by redis-py.
pub fn encoded(module: &Module, heap: &mut Heap, function: &Function, mut values: Values) -> Outcome<Values> {
    for ((name, _), value) in function.bound_parameters().zip(&mut values) {
        let unit = match (module.name(function.name), module.name(*name)) {
            (_, "px") | ("pexpire", "time") => 1_000,
            (_, "ex" | "time") => 1_000_000,
            (_, "mapping") if heap.kind(*value) == Some(Kind::Dict) => {
                let items = heap.contents(*value).iter().map(|item| item.unmarked()).collect();
                *value = heap.object(Kind::Dict, items)?;
                continue;
            }
            _ => 1,
        };

        *value = value.unmarked();
        if let Value::Duration(micros) = value
            && *micros != UNKNOWN_MICROS
            && *micros % unit != 0
        {
            *micros -= *micros % unit;
            heap.record_duration(micros.unsigned_abs());
        }
    }
    Ok(values)
}

fn refusal(heap: &Heap, method: &str, parameter: &str, is_optional: bool, given: Value) -> Option<Text> {
    let value = heap.plain(given);
    let is_score = |value: &Value| matches!(value, Value::Score(_));
    match (parameter, value) {
        ("min" | "max", _) => score(heap, value, true),
        _ if is_score(&given) => Some(FLOAT),
        ("mapping", _) if heap.contents(value).iter().step_by(if method == "zadd" { 2 } else { 1 }).any(is_score) => {
            Some(FLOAT)
        }
        (_, Value::None) if !is_optional => Some(none(method)),
        ("ex" | "px" | "time", Value::Bool(_)) => Some(say!(
            "In {method}(), this argument is the TTL “{parameter}”, as in redis-py. Pass a switch by name, as in nx=True.",
            "与 redis-py 一样，{method}() 的这个参数是 TTL（{parameter}）。开关请用关键字参数传递，如 nx=True。"
        )),
        ("incr", _) if heap.truth(value) => Some(Text::new(
            "zadd() with incr is not modelled. Write the step as a method of a node of your own.",
            "zadd() 的 incr 选项未建模。请把这一步写成自定义节点的方法。",
        )),
        ("mapping", _) if method == "zadd" && heap.kind(value) != Some(Kind::Dict) => Some(ZADD),
        ("mapping", _) if heap.contents(value).contains(&Value::None) => Some(none(method)),
        ("mapping", _) if method == "zadd" => {
            heap.contents(value).iter().skip(1).step_by(2).find_map(|it| score(heap, heap.plain(*it), false))
        }
        _ => None,
    }
}

fn none(method: &str) -> Text {
    say!(
        "{method}() got None as a key or a value, which redis-py refuses. Check for None first, or store a marker such as \"missing\".",
        "{method}() 的键或值是 None，redis-py 会拒绝这样的调用。请先判断是否为 None，或改存一个标记值，如 \"missing\"。"
    )
}

/// Only the bound of a range can be infinite, or exclusive.
fn score(heap: &Heap, value: Value, is_bound: bool) -> Option<Text> {
    match value {
        Value::Int(number) => return inexact_score(number),
        Value::Time(_) | Value::Duration(_) => return None,
        Value::Str(text) => {
            let text = heap.text(text);
            let text = text.strip_prefix('(').filter(|_| is_bound).unwrap_or(text);
            if is_bound && matches!(text, "-inf" | "+inf" | "inf") {
                return None;
            }
            if let Ok(number) = text.strip_suffix(".0").unwrap_or(text).parse() {
                return inexact_score(number);
            }
        }
        _ => {}
    }

    let shown = heap.shown(value);
    Some(say!(
        "“{shown}” is not a score. Write an integer or a time, as in zadd(name, {{member: 1}}); a bound can also be \"(1\", \"-inf\" or \"+inf\".",
        "“{shown}”不是分数。请使用整数或时刻，如 zadd(name, {{member: 1}})；区间的边界还可以写成 \"(1\"、\"-inf\" 或 \"+inf\"。"
    ))
}
