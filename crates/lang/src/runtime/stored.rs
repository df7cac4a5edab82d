//! Values that a program has read from Redis.
//!
//! `Redis` returns a value as it was stored, whereas redis-py returns a string. Most code means the same either way, or fails at
//! once with redis-py. Two uses differ silently, so they are input errors:
//!
//! - `0` is false, and `"0"` is true. A stored value that is false here carries a mark, through variables, fields and messages,
//!   until something is computed from it. No other value is marked, so that few states differ only by a mark.
//! - `7` does not equal `"7"`.
//!
//! Components and properties are no clients of Redis, and ignore both.

use super::exception::{Exception, Outcome};
use super::heap::Heap;
use super::value::{Value, Zero};
use faultline_text::say;

impl Value {
    /// The same without its mark, unless it is a container.
    #[inline]
    pub fn unmarked(self) -> Value {
        match self {
            Value::Stored(Zero::Int) => Value::Int(0),
            Value::Stored(Zero::Bool) => Value::Bool(false),
            Value::Stored(Zero::Duration) => Value::Duration(0),
            _ => self,
        }
    }
}

impl Heap<'_> {
    /// `stored(value)` in `redis.py`. The empty string is false in redis-py too.
    pub(super) fn marked(&mut self, value: Value) -> Outcome<Value> {
        Ok(match (value, self.items(value)) {
            (Value::Int(0), _) => Value::Stored(Zero::Int),
            (Value::Bool(false), _) => Value::Stored(Zero::Bool),
            (Value::Duration(0), _) => Value::Stored(Zero::Duration),
            (_, Some((kind, []))) if self.count(value).is_some() => {
                let copy = self.object(kind, Vec::new())?;
                self.own.objects.last_mut().into_iter().for_each(|object| object.is_stored = true);
                copy
            }
            _ => value,
        })
    }

    pub(super) fn is_marked(&self, value: Value) -> bool {
        match value {
            Value::Stored(_) => true,
            Value::Object(index) => {
                let own = (index as usize).checked_sub(self.constants.objects.len());
                own.is_some_and(|own| self.own.objects[own].is_stored)
            }
            _ => false,
        }
    }

    /// Whether it is false here, and true with redis-py.
    #[inline]
    pub(super) fn is_ambiguous(&self, value: Value) -> bool {
        self.is_redis_client && self.is_marked(value)
    }

    /// The truth of a value that the program tests.
    #[inline]
    pub(super) fn tested(&self, value: Value) -> Outcome<bool> {
        if self.is_ambiguous(value) { Err(self.ambiguous_truth(value)) } else { Ok(self.truth(value)) }
    }

    /// The result of an expression that has tested an ambiguous value, if it is the same both ways, as in `value or 0`.
    pub(super) fn agreed(&self, tested: Value, if_true: Value, if_false: Value) -> Outcome<Value> {
        let is_same = self.spells(if_true, if_false) || self.equal(if_true, if_false, 0)?;
        match if_false {
            _ if !is_same => Err(self.ambiguous_truth(tested)),
            Value::Str(_) => Ok(if_false),
            _ => Ok(if_true),
        }
    }

    #[cold]
    fn ambiguous_truth(&self, value: Value) -> Exception {
        let shown = self.shown(value);
        let test = if self.kind(value).is_some() { "len(value) > 0" } else { "int(value or 0) != 0" };
        self.unmodelled(say!(
            "This tests the truth of {shown} from Redis. It is false here, but redis-py returns a string, which is true. Write “value is not None” to test that it exists, or “{test}” to test the value.",
            "这里对从 Redis 读出的 {shown} 做真值判断：它在这里为假，而 redis-py 返回的是字符串，为真。判断是否存在请写“value is not None”，判断值本身请写“{test}”。"
        ))
    }

    /// Whether one is an integer, and the other its string.
    fn spells(&self, one: Value, other: Value) -> bool {
        match (self.plain(one), self.plain(other)) {
            (Value::Int(number), Value::Str(text)) | (Value::Str(text), Value::Int(number)) => {
                self.text(text) == number.to_string()
            }
            _ => false,
        }
    }

    /// Refuses to find two values different that are one to Redis.
    pub(super) fn check_spelling(&self, one: Value, other: Value) -> Outcome<()> {
        if !self.is_redis_client || !self.spells(one, other) {
            return Ok(());
        }

        let shown = self.shown(one);
        Err(self.unmodelled(say!(
            "This compares the number {shown} with the string \"{shown}\". Redis returns a value as it was stored here, but redis-py returns a string. Convert what you read from Redis, as in “int(value) == {shown}” or “{shown} in [int(x) for x in values]”, or store a string with str(…).",
            "这里在比较数字 {shown} 和字符串 \"{shown}\"。这里的 Redis 按存入时的类型返回值，而 redis-py 返回的是字符串。请转换从 Redis 读出的值，例如“int(value) == {shown}”或“{shown} in [int(x) for x in values]”；也可以在写入时用 str(…) 存成字符串。"
        )))
    }
}
