//! The client's side of `Redis`: the calls that it refuses, because redis-py would or because the model lacks their meaning.

use crate::bytecode::{Function, Module};
use crate::runtime::arguments::Arguments;
use crate::runtime::exception::Outcome;
use crate::runtime::heap::Heap;
use crate::runtime::value::{Kind, Value};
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
        _ => arguments.find_map(|((name, default), value)| {
            refusal(heap, method, module.name(*name), default.is_some(), heap.plain(*value))
        }),
    };
    refusal.map_or(Ok(()), |message| Err(heap.unmodelled(message)))
}

fn refusal(heap: &Heap, method: &str, parameter: &str, is_optional: bool, value: Value) -> Option<Text> {
    match (parameter, value) {
        ("min" | "max", _) => score(heap, value, true),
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
    let is_modelled = match value {
        Value::Int(_) | Value::Time(_) | Value::Duration(_) => true,
        Value::Str(text) if is_bound => {
            let text = heap.text(text);
            let number = text.strip_prefix('(').unwrap_or(text);
            matches!(number, "-inf" | "+inf" | "inf") || number.parse::<i64>().is_ok()
        }
        Value::Str(text) => heap.text(text).parse::<i64>().is_ok(),
        _ => false,
    };
    if is_modelled {
        return None;
    }

    let shown = heap.shown(value);
    Some(say!(
        "“{shown}” is not a score. Write an integer or a time, as in zadd(name, {{member: 1}}); a bound can also be \"(1\", \"-inf\" or \"+inf\".",
        "“{shown}”不是分数。请使用整数或时刻，如 zadd(name, {{member: 1}})；区间的边界还可以写成 \"(1\"、\"-inf\" 或 \"+inf\"。"
    ))
}
