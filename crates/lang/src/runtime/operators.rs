//! Unary and binary operators.

use super::exception::{Exception, ExceptionKind, Outcome};
use super::heap::Heap;
use super::huge;
use super::value::{Kind, Value};
use crate::bytecode::{Binary, Unary};
use faultline_text::{Text, say};

pub(super) const OVERFLOW: Text =
    Text::new("The result does not fit in 64 bits. Use smaller numbers.", "结果超出 64 位整数的范围。请使用更小的数。");

pub fn overflow() -> Exception {
    Exception::fatal(OVERFLOW)
}

impl Heap<'_> {
    pub fn unary(&self, operator: Unary, value: Value) -> Outcome<Value> {
        let result = match (operator, value.unmarked()) {
            (Unary::Not, _) => Value::Bool(!self.tested(value)?),
            (Unary::Minus, Value::Duration(_)) if value.is_unknown() => value,
            (Unary::Minus, Value::Duration(micros)) => Value::Duration(micros.checked_neg().ok_or_else(overflow)?),
            (Unary::Minus, _) => Value::Int(self.int(value)?.checked_neg().ok_or_else(overflow)?),
            (Unary::Plus, _) => Value::Int(self.int(value)?),
            (Unary::Invert, _) => Value::Int(!self.int(value)?),
        };
        self.score_if_any(&[value], result)
    }

    pub fn binary(&mut self, operator: Binary, left: Value, right: Value) -> Outcome<Value> {
        use Binary::*;
        use Value::{Bool, Duration, Int, Str, Time};

        let marked = if self.is_redis_client { self.numeral_operands(operator, left, right)? } else { [left, right] };
        let [left, right] = marked.map(Value::unmarked);
        if (left.is_unknown() || right.is_unknown())
            && let Some(result) = self.unknown_result(operator, left, right)
        {
            return Ok(result);
        }

        if let (Modulo, template @ Str(_)) = (operator, self.plain(left)) {
            return self.interpolated(template, marked[1]);
        }

        let mut operands = [self.plain(left), self.plain(right)];
        if left.is_huge() || right.is_huge() {
            return huge::result(operator, operands[0], operands[1]);
        }
        if matches!((operator, left), (Divide | Modulo, Time(_)) | (Subtract, Duration(_))) {
            operands = self.since_epoch(operands);
        }
        let [left, right] = operands;
        self.use_number(left);
        self.use_number(right);
        if let (Time(_), Time(_)) = (left, right) {
            self.use_times(left, right);
        }

        // Numbers, durations and times share integer arithmetic, and differ only in the type of the result.
        let (wrap, one, other): (fn(i64) -> Value, _, _) = match (operator, left, right, left.int(), right.int()) {
            (And | Or | Xor, Bool(_), Bool(_), Some(one), Some(other)) => (|number| Bool(number != 0), one, other),
            (.., Some(one), Some(other)) | (Divide, Duration(one), Duration(other), ..) => (Int, one, other),
            (Add | Subtract | Modulo, Duration(one), Duration(other), ..)
            | (Multiply | Divide, Duration(one), Int(other), ..)
            | (Multiply, Int(one), Duration(other), ..)
            | (Subtract, Time(one), Time(other), ..) => (Duration, one, other),
            (Add | Subtract, Time(one), Duration(other), ..) | (Add, Duration(one), Time(other), ..) => {
                (Time, one, other)
            }
            (Add, Str(_), Str(_), ..) => return self.joined("", &[left, right]),
            (Multiply, .., None, Some(times)) => return self.repeated(left, times),
            (Multiply, .., Some(times), None) => return self.repeated(right, times),
            _ => return self.combined(operator, left, right),
        };

        let Some(result) = self.arithmetic(operator, one, other)?.map(wrap) else {
            return huge::result(operator, left, right);
        };
        // A difference is usually an elapsed time, which follows from the run's faults instead of bounding them.
        if let (Duration(micros), Add | Multiply | Divide) = (result, operator) {
            self.record_duration(micros.unsigned_abs());
        }
        self.score_if_any(&marked, result)
    }

    /// `+=` and its kin, which change a list, a set or a dict in place.
    pub fn augmented(&mut self, operator: Binary, left: Value, right: Value) -> Outcome<Value> {
        match (operator, self.kind(left)) {
            (Binary::Add, Some(Kind::List)) | (Binary::Or, Some(Kind::Dict)) => self.extend(left, right)?,
            (_, Some(Kind::List | Kind::Set)) if self.kind(right) != Some(Kind::Keys) => {
                let result = self.binary(operator, left, right)?;
                *self.items_mut(left)? = self.contents(result).to_vec();
            }
            _ => return self.binary(operator, left, right),
        }
        Ok(left)
    }

    /// `None` if it overflows.
    fn arithmetic(&mut self, operator: Binary, one: i64, other: i64) -> Outcome<Option<i64>> {
        // Python rounds a quotient down, so a remainder has the sign of the divisor.
        let is_rounded = || one.wrapping_rem(other) != 0 && (one < 0) != (other < 0);
        Ok(match operator {
            Binary::Divide | Binary::Modulo if other == 0 => {
                return Err(self.raise_text(ExceptionKind::ZeroDivisionError, "division by zero"));
            }
            Binary::ShiftLeft | Binary::ShiftRight if other < 0 => {
                return Err(self.raise_text(ExceptionKind::ValueError, "negative shift count"));
            }
            Binary::Power if other < 0 => {
                fatal!("Floats are not supported. Use an exponent of at least 0.", "不支持浮点数。指数不能小于 0。")
            }
            Binary::Add => one.checked_add(other),
            Binary::Subtract => one.checked_sub(other),
            Binary::Multiply => one.checked_mul(other),
            Binary::Divide => one.checked_div(other).map(|quotient| quotient - i64::from(is_rounded())),
            Binary::Modulo => Some(one.wrapping_rem(other) + if is_rounded() { other } else { 0 }),
            Binary::Power => u32::try_from(other).ok().and_then(|exponent| one.checked_pow(exponent)),
            Binary::And => Some(one & other),
            Binary::Or => Some(one | other),
            Binary::Xor => Some(one ^ other),
            Binary::ShiftLeft => (other < 64).then(|| one << other).filter(|shifted| shifted >> other == one),
            Binary::ShiftRight => Some(one >> other.min(63)),
        })
    }

    fn repeated(&mut self, sequence: Value, times: i64) -> Outcome<Value> {
        let times = usize::try_from(times.max(0)).unwrap_or(usize::MAX);
        match (sequence, self.items(sequence)) {
            (Value::Str(slice), _) => {
                self.spend_on_text((slice.length as usize).saturating_mul(times))?;
                self.string(&self.text(slice).repeat(times))
            }
            (_, Some((kind @ (Kind::List | Kind::Tuple), items))) => {
                self.spend(items.len().saturating_mul(times))?;
                self.object(kind, items.repeat(times))
            }
            _ => Err(self.mismatch(Some("*"), sequence, Value::Int(0))),
        }
    }

    /// An operator on two containers.
    fn combined(&mut self, operator: Binary, left: Value, right: Value) -> Outcome<Value> {
        let [left, right] = self.keys_as_sets([left, right])?;
        let kind = match (operator, self.kind(left), self.kind(right)) {
            (Binary::Add, Some(Kind::Group), Some(Kind::List)) | (Binary::Add, Some(Kind::List), Some(Kind::Group)) => {
                Kind::List
            }
            (Binary::Add, Some(kind), other) if kind.is_sequence() && Some(kind) == other => kind,
            (Binary::Or, Some(kind @ (Kind::Set | Kind::Dict)), other) if Some(kind) == other => kind,
            (Binary::And | Binary::Subtract, Some(Kind::Set), Some(Kind::Set)) => {
                return self.filtered(left, right, operator == Binary::And);
            }
            (Binary::Xor, Some(Kind::Set), Some(Kind::Set)) => {
                let ours = self.filtered(left, right, false)?;
                let theirs = self.filtered(right, left, false)?;
                return self.combined(Binary::Or, ours, theirs);
            }
            _ => return Err(self.mismatch(Some(operator.word()), left, right)),
        };

        let result = self.object(kind, self.contents(left).to_vec())?;
        self.extend(result, right)?;
        Ok(result)
    }

    /// Beside a set or other keys, a dict's keys stand for a set.
    pub(super) fn keys_as_sets(&mut self, mut pair: [Value; 2]) -> Outcome<[Value; 2]> {
        if pair.iter().all(|value| matches!(self.kind(*value), Some(Kind::Keys | Kind::Set))) {
            for value in &mut pair {
                if self.kind(*value) == Some(Kind::Keys) {
                    *value = self.converted(Kind::Set, *value)?;
                }
            }
        }
        Ok(pair)
    }

    /// The elements of one set that are, or are not, in another.
    fn filtered(&mut self, set: Value, other: Value, keeps_common: bool) -> Outcome<Value> {
        let mut kept = Vec::new();
        for item in self.contents(set) {
            if self.find_element(other, *item)?.1 == keeps_common {
                kept.push(*item);
            }
        }
        self.object(Kind::Set, kept)
    }

    /// The error for an operator, or else for an ordering, of two values whose types do not go together.
    pub(super) fn mismatch(&self, operator: Option<&str>, left: Value, right: Value) -> Exception {
        let types = [self.type_name(left), self.type_name(right)];
        let fix = match () {
            () if types.contains(&"None") => Text::new("Check for None first", "请先判断是否为 None"),
            () if types.contains(&"time") || types.contains(&"duration") => Text::new(
                "Write durations as seconds(…) or ms(…), and use None for a time that is not set",
                "时长请写成 seconds(…) 或 ms(…)，尚未设置的时刻请用 None",
            ),
            () if types.contains(&"str") => {
                Text::new("Use an f-string, str(…) or int(…)", "请使用 f-string、str(…) 或 int(…)")
            }
            () => Text::new("Convert one of them, as with list(…) or set(…)", "请先转换类型，如 list(…) 或 set(…)"),
        };

        // Python sorts sets by inclusion.
        let are_ordinary = self.is_ordinary(left) && self.is_ordinary(right) && types != ["set"; 2];
        let python_raises = are_ordinary || types.contains(&"None");

        let [left, right] = types;
        let message = match operator {
            None => say!("Cannot compare {left} with {right}. {fix}.", "无法比较 {left} 和 {right} 的大小。{fix:#}。"),
            Some(operator) => say!(
                "“{operator}” does not apply to {left} and {right}. {fix}.",
                "“{operator}”不能用于 {left} 和 {right}。{fix:#}。"
            ),
        };
        Exception::mistake_if(python_raises, message)
    }
}
