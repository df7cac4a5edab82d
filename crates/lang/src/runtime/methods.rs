//! The methods of lists, tuples, dicts, sets and strings.

use super::arguments::Arguments;
use super::exception::{Exception, ExceptionKind, Outcome};
use super::heap::Heap;
use super::value::{Kind, Value};
use crate::bytecode::{Binary, Module};
use crate::error::{Error, Location};
use faultline_text::say;

/// Each type's methods. The two digits are the least and the most arguments.
const METHODS: [(&str, &str); 6] = [
    ("list", "append11 extend11 insert22 pop01 remove11 clear00 copy00 index11 count11 sort00 reverse00"),
    ("tuple", "index11 count11"),
    ("group", "index11 count11"),
    ("dict", "get12 setdefault12 pop12 keys00 values00 items00 update01 clear00 copy00"),
    (
        "set",
        "add11 discard11 remove11 pop00 clear00 copy00 update11 union11 intersection11 difference11 issubset11 issuperset11 isdisjoint11",
    ),
    (
        "str",
        "join11 split02 rsplit02 partition11 replace22 format09 find11 index11 count11 startswith11 endswith11 removeprefix11 removesuffix11 strip01 lstrip01 rstrip01 isdigit00 upper00 lower00",
    ),
];

/// The methods of a type, or of all types, each with the bounds on its arguments.
fn signatures(of: Option<&str>) -> impl Iterator<Item = (&'static str, &'static str)> {
    let lists = METHODS.iter().filter(move |(class, _)| of.is_none_or(|of| of == *class));
    lists.flat_map(|(_, list)| list.split(' ')).map(|signature| signature.split_at(signature.len() - 2))
}

pub fn names(of: Option<&str>) -> impl Iterator<Item = &'static str> {
    signatures(of).map(|(name, _)| name)
}

impl Heap<'_> {
    pub fn method(&mut self, module: &Module, receiver: Value, name: &str, mut arguments: Arguments) -> Outcome<Value> {
        let receiver = self.spelt(receiver).map(|receiver| self.plain(receiver))?;
        let class = self.type_name(receiver);
        let Some((_, bounds)) = signatures(Some(class)).find(|(own, _)| *own == name) else {
            let known: Vec<&str> = names(Some(class)).collect();
            let what = say!("{class} has no method “{name}”", "{class} 没有方法“{name}”");
            let list = known.join(", ");
            let fix = match known[..] {
                [] => say!("Check the value before the dot", "请检查点号前的值"),
                _ => say!("The supported ones are {list}", "支持的方法有 {list}"),
            };
            let message = Error::unknown(Location::START, name, &known, what, fix).message;
            return Err(Exception::mistake_if(self.lacks_in_python(receiver, name), message));
        };

        // These take keywords, which the check of the argument count would refuse.
        if (class, name) == ("dict", "update") {
            return self.update(module, receiver, &mut arguments).map(|()| Value::None);
        }
        if name == "format" {
            return self.format(module, receiver, arguments);
        }
        if name.ends_with("split") && arguments.positional.len() == 1 {
            let most = arguments.take(module, "maxsplit");
            arguments.positional.push(most);
        }
        if name == "sort" {
            let keys = arguments.take(module, "key");
            let reverse = arguments.take(module, "reverse");
            arguments.between(module, name, 0, 0)?;
            return self.sort(receiver, keys, reverse).map(|()| Value::None);
        }

        let [least, most] = [0, 1].map(|index| usize::from(bounds.as_bytes()[index] - b'0'));
        let [first, second, _] = arguments.between(module, name, least, most)?;
        match (self.kind(receiver), name) {
            (None, _) => return self.string_method(receiver, name, first, second),
            (Some(kind), "copy") => return self.object(kind, self.contents(receiver).to_vec()),
            (_, "clear") => self.items_mut(receiver)?.clear(),
            (_, "append" | "add") => self.add(receiver, first)?,
            (_, "extend" | "update") => self.extend(receiver, first)?,
            (Some(Kind::Dict), _) => return self.dict_method(receiver, name, first, second),
            (Some(Kind::Set), _) => return self.set_method(receiver, name, first),
            _ => return self.list_method(receiver, name, first, second),
        }
        Ok(Value::None)
    }

    /// Whether Python is known to have no such attribute either.
    pub(super) fn lacks_in_python(&self, owner: Value, name: &str) -> bool {
        let class = self.type_name(owner);
        if name.starts_with('_') || names(Some(class)).any(|own| own == name) {
            return false;
        }

        match class {
            "None" | "list" | "tuple" => true,
            "dict" => !matches!(name, "popitem" | "fromkeys"),
            // Of these only the methods of other types are known to be missing.
            "set" | "str" | "int" | "bool" => names(None).any(|other| other == name),
            _ => matches!(self.kind(owner), Some(Kind::Record { .. })),
        }
    }

    fn list_method(&mut self, list: Value, name: &str, first: Value, second: Value) -> Outcome<Value> {
        let items = self.contents(list);
        self.spend_on_shift(items.len())?;

        match name {
            "pop" => return self.remove_index(list, first.or(Value::Int(-1))),
            "count" => {
                return items
                    .iter()
                    .try_fold(0, |count, item| Ok(count + i64::from(self.equal(*item, first, 0)?)))
                    .map(Value::Int);
            }
            "reverse" => self.items_mut(list)?.reverse(),
            "insert" => {
                let index = self.int(first)?;
                let length = items.len() as i64;
                let index = if index < 0 { index + length } else { index };
                self.items_mut(list)?.insert(index.clamp(0, length) as usize, second);
            }
            _ => match self.position(items, 1, first)? {
                None => {
                    return Err(self.raise_text(ExceptionKind::ValueError, &format!("list.{name}(x): x not in list")));
                }
                Some(index) if name == "index" => return Ok(Value::Int(index as i64)),
                Some(index) => drop(self.items_mut(list)?.remove(index)),
            },
        }
        Ok(Value::None)
    }

    fn dict_method(&mut self, dict: Value, name: &str, key: Value, default: Value) -> Outcome<Value> {
        let view = [("keys", Kind::Keys), ("values", Kind::Values), ("items", Kind::Items)]
            .into_iter()
            .find(|(own, _)| *own == name);
        if let Some((_, kind)) = view {
            return self.object(kind, vec![dict]);
        }

        match (name, self.find_key(dict, key)?) {
            ("pop", found) if found.is_some() || default == Value::Unset => self.remove_index(dict, key),
            (_, Some(index)) => Ok(self.contents(dict)[index + 1]),
            ("setdefault", None) => {
                self.set_index(dict, key, default.or(Value::None)).map(|()| default.or(Value::None))
            }
            _ => Ok(default.or(Value::None)),
        }
    }

    fn set_method(&mut self, set: Value, name: &str, argument: Value) -> Outcome<Value> {
        self.spend_on_shift(self.contents(set).len())?;

        if matches!(name, "pop" | "remove" | "discard") {
            let (index, is_present) = if name == "pop" {
                (self.any_position(set), self.truth(set))
            } else {
                self.find_element(set, argument)?
            };
            if !is_present && name != "discard" {
                return Err(self.raise(ExceptionKind::KeyError, argument));
            }
            let items = self.items_mut(set)?;
            return Ok(is_present.then(|| items.remove(index)).filter(|_| name == "pop").unwrap_or(Value::None));
        }

        let other = self.converted(Kind::Set, argument)?;
        match name {
            "union" => self.binary(Binary::Or, set, other),
            "intersection" => self.binary(Binary::And, set, other),
            "difference" => self.binary(Binary::Subtract, set, other),
            "issubset" => self.is_subset(set, other).map(Value::Bool),
            "issuperset" => self.is_subset(other, set).map(Value::Bool),
            _ => self.binary(Binary::And, set, other).map(|common| Value::Bool(!self.truth(common))),
        }
    }
}
