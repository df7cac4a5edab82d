//! Values that a program has read from Redis.
//!
//! `Redis` keeps a value as it was stored, whereas redis-py returns a string, and a float for a score. What it returns therefore
//! carries a mark, through variables, fields and messages. In a client's task:
//!
//! - A *numeral*, which is a stored integer, is the string of its digits. Where Python raises a `TypeError` for the string, it is the
//!   number. Where both would run, and the result could differ unnoticed, the use is an input error.
//! - A *score* is a float with a whole value.
//! - `False`, a zero duration and an empty container stand for an encoded value, which is true. Testing one is an input error.
//!
//! Components, properties and views are no clients of Redis, and ignore the marks.

use super::exception::{Exception, Outcome};
use super::heap::Heap;
use super::value::{Kind, Value, Zero};
use crate::bytecode::Binary;
use faultline_text::{Text, say};
use std::cmp::Ordering;

/// Up to here, a double holds every integer.
const EXACT_SCORE_MAX: u64 = 1 << 53;

impl Value {
    /// The same without its mark, unless it is a container.
    #[inline]
    pub fn unmarked(self) -> Value {
        match self {
            Value::Numeral(number) | Value::Score(number) => Value::Int(number),
            Value::Stored(Zero::Bool) => Value::Bool(false),
            Value::Stored(Zero::Duration) => Value::Duration(0),
            _ => self,
        }
    }
}

/// The refusal of a score that Redis or Python would round.
pub fn inexact_score(number: i64) -> Option<Text> {
    (number.unsigned_abs() > EXACT_SCORE_MAX).then(|| {
        say!(
            "The score {number} is beyond 2 ** 53. A score is a double, which would round it. Use a smaller score, such as a counter from incr(), and keep the ID in the member.",
            "分数 {number} 超过了 2 ** 53。分数是双精度浮点数，会丢失精度。请使用更小的分数，如 incr() 生成的序号，并把 ID 放在成员里。"
        )
    })
}

impl Heap<'_> {
    /// `stored(value)` in `redis.py`. The empty string is false in redis-py too.
    pub(super) fn marked(&mut self, value: Value) -> Outcome<Value> {
        Ok(match (value, self.items(value)) {
            (Value::Int(number), _) => Value::Numeral(number),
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

    /// `as_score(value)` in `redis.py`. A time stays one.
    pub(super) fn as_score(&self, value: Value) -> Outcome<Value> {
        let Value::Int(number) = value else { return Ok(value) };
        inexact_score(number).map_or(Ok(Value::Score(number)), |message| Err(self.unmodelled(message)))
    }

    /// The result of an operator, which is a score if an operand is.
    #[inline]
    pub(super) fn score_if_any(&self, operands: &[Value], result: Value) -> Outcome<Value> {
        let has_score = self.is_redis_client && operands.iter().any(|it| matches!(it, Value::Score(_)));
        if has_score { self.as_score(result) } else { Ok(result) }
    }

    /// Whether it is a false value with a mark.
    pub(super) fn is_stored_false(&self, value: Value) -> bool {
        match value {
            Value::Stored(_) | Value::Numeral(0) => true,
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
        self.is_redis_client && self.is_stored_false(value)
    }

    /// The truth of a value that the program tests.
    #[inline]
    pub(super) fn tested(&self, value: Value) -> Outcome<bool> {
        if self.is_ambiguous(value) { Err(self.ambiguous_truth(value)) } else { Ok(self.truth(value)) }
    }

    /// The result of an expression that has tested an ambiguous value, if it is the same both ways, as in `value or 0`.
    pub(super) fn agreed(&self, tested: Value, if_true: Value, if_false: Value) -> Outcome<Value> {
        let is_spelt = self.kind(if_true).is_none() && self.spells(if_true, if_false);
        let is_same = is_spelt || self.equal(if_true.unmarked(), if_false.unmarked(), 0)?;
        if is_same { Ok(if_true) } else { Err(self.ambiguous_truth(tested)) }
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

    /// The number of a numeral, if the running code sees it as a string.
    #[inline]
    pub(super) fn numeral(&self, value: Value) -> Option<i64> {
        match value {
            Value::Numeral(number) if self.is_redis_client => Some(number),
            _ => None,
        }
    }

    /// A numeral as a string. Any other value stays.
    #[inline]
    pub(super) fn spelt(&mut self, value: Value) -> Outcome<Value> {
        self.numeral(value).map_or(Ok(value), |number| self.string(&number.to_string()))
    }

    /// Whether one is a numeral and the other its string, or two keys have such a pair in the same place.
    pub(super) fn spells(&self, one: Value, other: Value) -> bool {
        if let (Some((kind, ours)), Some((_, theirs))) = (self.items(one), self.items(other)) {
            return !kind.is_mutable() && ours.iter().zip(theirs).any(|(one, other)| self.spells(*one, *other));
        }
        let is_string_of = |numeral: Value, string: Value| match (self.numeral(numeral), self.plain(string)) {
            (Some(number), Value::Str(text)) => self.text(text) == number.to_string(),
            _ => false,
        };
        is_string_of(one, other) || is_string_of(other, one)
    }

    /// Whether a set, or one of its elements, has a numeral. That sorts as a number, so an equal set may be in another order.
    pub(super) fn has_numeral(&self, value: Value) -> bool {
        self.is_redis_client
            && (matches!(value, Value::Numeral(_)) || self.contents(value).iter().any(|it| self.has_numeral(*it)))
    }

    /// `None` unless exactly one of the two is a numeral.
    #[inline]
    pub(super) fn numeral_equality(&self, left: Value, right: Value) -> Outcome<Option<bool>> {
        let (number, other) = match (self.numeral(left), self.numeral(right)) {
            (Some(number), None) => (number, right),
            (None, Some(number)) => (number, left),
            _ => return Ok(None),
        };
        if self.plain(other).int() == Some(number) {
            return Err(self.unmodelled(say!(
                "This compares {number} from Redis with the number {number}. redis-py returns the string \"{number}\", which equals no number. Convert what you read from Redis, as in “int(value) == {number}” or “{number} in [int(x) for x in values]”, or look up str({number}).",
                "这里把从 Redis 读出的 {number} 与数字 {number} 比较。redis-py 返回的是字符串 \"{number}\"，不等于任何数字。请转换从 Redis 读出的值，例如“int(value) == {number}”或“{number} in [int(x) for x in values]”；也可以改用 str({number}) 查找。"
            )));
        }
        self.use_number(Value::Int(number));
        self.use_number(self.plain(other));
        Ok(Some(self.spells(left, right)))
    }

    /// `None` unless one is a numeral, and the other a numeral or a string.
    pub(super) fn numeral_order(&self, left: Value, right: Value) -> Outcome<Option<Ordering>> {
        match [left, right].map(|value| (self.numeral(value), self.plain(value))) {
            // Even if these two agree: a search only meets small numbers.
            [(Some(_), _), (Some(_), _)] => Err(self.unmodelled(Text::new(
                "This orders two numbers from Redis. redis-py returns strings, and \"10\" < \"9\". Convert them, as in “int(a) > int(b)” or “sorted(values, key=int)”.",
                "这里在比较两个从 Redis 读出的数字的大小。redis-py 返回的是字符串，而 \"10\" < \"9\"。请先转换，例如“int(a) > int(b)”或“sorted(values, key=int)”。",
            ))),
            [(Some(_), _), (_, Value::Str(_))] | [(_, Value::Str(_)), (Some(_), _)] => {
                Ok(Some(self.owned(left)?.cmp(&self.owned(right)?)))
            }
            _ => Ok(None),
        }
    }

    /// The operands of a binary operator, with a numeral as its string wherever Python accepts one.
    pub(super) fn numeral_operands(&mut self, operator: Binary, left: Value, right: Value) -> Outcome<[Value; 2]> {
        let is_count =
            |value| !matches!(value, Value::Numeral(_) | Value::Score(_)) && self.plain(value).int().is_some();
        let is_string = |value| matches!(self.plain(value), Value::Str(_));
        let are_numerals = [left, right].map(|value| self.numeral(value).is_some());

        match operator {
            _ if are_numerals == [false; 2] => Ok([left, right]),
            Binary::Add if are_numerals == [true; 2] => Err(self.unmodelled(Text::new(
                "This adds two numbers from Redis. redis-py returns strings, and \"1\" + \"2\" is \"12\". Write “int(a) + int(b)”, or an f-string to join them.",
                "这里把两个从 Redis 读出的数字相加。redis-py 返回的是字符串，而 \"1\" + \"2\" 是 \"12\"。请写成“int(a) + int(b)”；要拼接请使用 f-string。",
            ))),
            Binary::Multiply if is_count(left) || is_count(right) => Err(self.unmodelled(Text::new(
                "This multiplies a number from Redis. redis-py returns a string, and \"7\" * 2 is \"77\". Write “int(value) * 2”.",
                "这里对从 Redis 读出的数字做乘法。redis-py 返回的是字符串，而 \"7\" * 2 是 \"77\"。请写成“int(value) * 2”。",
            ))),
            Binary::Add if is_string(left) || is_string(right) => Ok([self.spelt(left)?, self.spelt(right)?]),
            Binary::Modulo if matches!(self.kind(right), Some(Kind::Tuple | Kind::List | Kind::Dict)) => {
                Ok([self.spelt(left)?, right])
            }
            _ => Ok([left, right]),
        }
    }

    /// Refuses `isinstance(value, int)` for a numeral or a score.
    pub(super) fn check_type_test(&self, value: Value, class: &str) -> Outcome<()> {
        if self.is_redis_client && class == "int" && matches!(value, Value::Numeral(_) | Value::Score(_)) {
            return Err(self.unmodelled(Text::new(
                "This tests whether a number from Redis is an int. redis-py returns a string, or a float for a score. Write “value is not None” or “value.isdigit()”, or convert it with int(…) first.",
                "这里判断从 Redis 读出的数字是否为 int。redis-py 返回的是字符串，分数则是浮点数。请写“value is not None”或“value.isdigit()”，或先用 int(…) 转换。",
            )));
        }
        Ok(())
    }
}
