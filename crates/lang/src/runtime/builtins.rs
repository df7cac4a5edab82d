//! The built-in functions that only compute.

use super::arguments::Arguments;
use super::exception::{ExceptionKind, Outcome};
use super::heap::Heap;
use super::operators::overflow;
use super::value::{Kind, Value};
use crate::bytecode::{Binary, Module, Unary};

/// Takes a bare number for seconds. No program can name it.
pub const AS_SECONDS: &str = "time.sleep";

impl Heap<'_> {
    /// `None` if the function needs its host. The compiler has turned a `key=` function into the list of its results.
    pub fn builtin(&mut self, module: &Module, name: &str, arguments: &mut Arguments) -> Outcome<Option<Value>> {
        let mut keyword = |keyword: &str, of: &[&str]| {
            if of.contains(&name) { arguments.take(module, keyword) } else { Value::Unset }
        };
        let keys = keyword("key", &["min", "max", "sorted"]);
        let option = keyword("default", &["min", "max"])
            .or(keyword("reverse", &["sorted"]))
            .or(keyword("start", &["enumerate", "sum"]));

        let (least, most) = match name {
            "len" | "abs" | "repr" | "stored" | "as_score" | "sorted" | "reversed" | "min" | "max" => (1, 1),
            "ms" | "seconds" | "minutes" | "hours" | "days" | AS_SECONDS => (1, 1),
            "replace" => return self.replaced(module, arguments).map(Some),
            "str" | "int" | "bool" | "list" | "tuple" | "set" => (0, 1),
            "sum" | "enumerate" => (1, 2),
            "isinstance" => (2, 2),
            "range" => (1, 3),
            "zip" => (0, arguments.positional.len()),
            "dict" => return self.dict(module, arguments).map(Some),
            _ => return Ok(None),
        };
        let [first, second, third] = arguments.between(module, name, least, most)?;

        let collection = |heap: &mut Heap, kind| {
            if first == Value::Unset { heap.object(kind, Vec::new()) } else { heap.converted(kind, first) }
        };
        Ok(Some(match name {
            "len" => self.length(first)?,
            "abs" if matches!(first.unmarked(), Value::Int(..0) | Value::Duration(..0)) => {
                self.unary(Unary::Minus, first)?
            }
            "abs" if matches!(first.unmarked(), Value::Duration(_)) => first.unmarked(),
            "abs" => self.unary(Unary::Plus, first)?,
            "str" | "repr" => self.formatted(first, name == "repr")?,
            "int" => self.parsed(first.or(Value::Int(0)))?,
            "bool" => Value::Bool(self.tested(first)?),
            "stored" => self.marked(first)?,
            "as_score" => self.as_score(first)?,
            "list" => collection(self, Kind::List)?,
            "tuple" => collection(self, Kind::Tuple)?,
            "set" => collection(self, Kind::Set)?,
            AS_SECONDS if self.type_name(first) != "int" && first.int().is_none() => first,
            "ms" | "seconds" | "minutes" | "hours" | "days" | AS_SECONDS => {
                let count = if first.is_huge() { first } else { Value::Int(self.int(first)?) };
                self.binary(Binary::Multiply, count, Value::Duration(unit_micros(name)))?
            }
            "isinstance" => {
                let class = self.owned(second)?;
                self.check_type_test(first, &class)?;
                let actual = self.type_name(first);
                let is_base = class == self.type_name(self.plain(first)) || (class == "int" && actual == "bool");
                Value::Bool(class == actual || is_base)
            }
            "sum" if matches!(self.plain(option.or(second)), Value::Str(_)) => {
                mistake!("sum() cannot add strings. Use \"\".join(…).", "sum() 不能拼接字符串。请使用 \"\".join(…)。")
            }
            "sum" => {
                // Only sequences add up differently in another order, and they need a start.
                let start = option.or(second);
                let items = if start == Value::Unset { self.collect_unordered(first)? } else { self.collect(first)? };
                items.into_iter().try_fold(start.or(Value::Int(0)), |sum, item| self.binary(Binary::Add, sum, item))?
            }
            "range" => {
                self.range(if second == Value::Unset { [Value::Int(0), first, third] } else { [first, second, third] })?
            }
            "enumerate" => {
                let items = vec![self.iterable(first)?, Value::Int(self.int(option.or(second).or(Value::Int(0)))?)];
                self.object(Kind::Enumerate, items)?
            }
            "zip" => {
                let inners = arguments.positional.iter().map(|inner| self.iterable(*inner)).collect::<Outcome<_>>()?;
                self.object(Kind::Zip, inners)?
            }
            "reversed" if self.kind(first) == Some(Kind::Set) => {
                return Err(self.expected("list, tuple, dict, str", first));
            }
            "reversed" => {
                let inner = self.iterable(first)?;
                let items = vec![inner, self.length(inner)?];
                self.object(Kind::Reversed, items)?
            }
            "sorted" => {
                let items = self.collect_unordered(first)?;
                let list = self.object(Kind::List, items)?;
                self.sort(list, keys, option)?;
                list
            }
            _ => self.extreme(name, first, keys, option)?,
        }))
    }

    fn length(&self, value: Value) -> Outcome<Value> {
        let length = match (value, self.numeral(value)) {
            (Value::Str(_), _) | (_, Some(_)) => self.owned(value)?.chars().count() as u64,
            _ => self.count(value).ok_or_else(|| self.expected("list, tuple, set, dict, str", value))?,
        };
        length.try_into().map(Value::Int).map_err(|_| overflow())
    }

    fn parsed(&mut self, value: Value) -> Outcome<Value> {
        let Value::Str(_) = value else { return self.int(value).map(Value::Int) };
        let text = self.owned(value)?;
        if text.chars().any(|letter| letter.is_numeric() && !letter.is_ascii()) {
            fatal!("int() supports only the digits 0 to 9.", "int() 只支持数字 0 到 9。");
        }
        let (sign, digits) = text.trim().split_at(usize::from(text.trim().starts_with(['+', '-'])));
        if !digits.split('_').all(|group| !group.is_empty() && group.bytes().all(|byte| byte.is_ascii_digit())) {
            return Err(self
                .raise_text(ExceptionKind::ValueError, &format!("invalid literal for int() with base 10: '{text}'")));
        }
        [sign, &digits.replace('_', "")].concat().parse().map(Value::Int).map_err(|_| overflow())
    }

    fn range(&mut self, [start, stop, step]: [Value; 3]) -> Outcome<Value> {
        let bounds = [self.int(start)?, self.int(stop)?, self.int(step.or(Value::Int(1)))?];
        if bounds[2] == 0 {
            return Err(self.raise_text(ExceptionKind::ValueError, "range() arg 3 must not be zero"));
        }
        self.object(Kind::Range, bounds.map(Value::Int).to_vec())
    }

    fn dict(&mut self, module: &Module, arguments: &mut Arguments) -> Outcome<Value> {
        let dict = self.object(Kind::Dict, Vec::new())?;
        self.update(module, dict, arguments)?;
        Ok(dict)
    }

    /// `dict.update`, which also takes keywords.
    pub(super) fn update(&mut self, module: &Module, dict: Value, arguments: &mut Arguments) -> Outcome<()> {
        let keywords = std::mem::take(&mut arguments.keywords);
        let [source, ..] = arguments.between(module, "dict", 0, 1)?;
        if source != Value::Unset {
            self.extend(dict, source)?;
        }
        for (keyword, value) in keywords {
            let key = self.string(module.name(keyword))?;
            self.set_index(dict, key, value)?;
        }
        Ok(())
    }

    /// The keys of these items: those given, or the items themselves.
    fn keys<'k>(&'k self, items: &'k [Value], keys: Value) -> Outcome<&'k [Value]> {
        let keys = if keys == Value::Unset { items } else { self.contents(keys) };
        if keys.len() != items.len() {
            fatal!(
                "The list changed while its keys were computed. Use a copy.",
                "计算排序键时列表被修改了。请先复制一份。"
            );
        }
        Ok(keys)
    }

    pub(super) fn sort(&mut self, list: Value, keys: Value, reverse: Value) -> Outcome<()> {
        let items = self.contents(list);
        *self.items_mut(list)? = self.sorted(items, self.keys(items, keys)?, self.tested(reverse)?)?;
        Ok(())
    }

    /// `min` or `max`: the first of the extreme items.
    fn extreme(&mut self, name: &str, iterable: Value, keys: Value, default: Value) -> Outcome<Value> {
        let items = self.collect_unordered(iterable)?;
        let keys = self.keys(&items, keys)?;

        let mut best = 0;
        for index in 1..items.len() {
            let order = self.order(keys[index], keys[best], 0)?;
            let is_better = if name == "min" { order.is_lt() } else { order.is_gt() };
            if is_better {
                best = index;
            }
        }

        match items.get(best).copied().unwrap_or(default) {
            Value::Unset => {
                Err(self.raise_text(ExceptionKind::ValueError, &format!("{name}() iterable argument is empty")))
            }
            found => Ok(found),
        }
    }
}

/// The length of `seconds(1)` and its kin.
fn unit_micros(function: &str) -> i64 {
    match function {
        "ms" => 1_000,
        "seconds" | AS_SECONDS => 1_000_000,
        "minutes" => 60_000_000,
        "hours" => 3_600_000_000,
        _ => 86_400_000_000,
    }
}
