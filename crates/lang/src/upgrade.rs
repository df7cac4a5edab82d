//! Rewrites the calls of an older program whose arguments are spelt differently now. Every line keeps its number.
//!
//! A text keeps its old version while a line has a notice, so it can be upgraded again. Only forms that are refused today are
//! therefore rewritten.

use crate::changed::{Call, calls};
use crate::compiler::{Compilation, errors};
use crate::error::Location;
use crate::syntax::ast::Form;
use crate::syntax::lexer::{Kind, Token};

/// The first version in which `Redis` has redis-py's signatures.
const REDIS_PY: u16 = 2;

/// Some commands, the old name of a parameter, and what now stands in place of `name=`.
const RENAMED: [(&str, &str, &str); 11] = [
    ("incr decr hincrby", "by", "amount="),
    ("hset hget hincrby", "field", "key="),
    ("hdel", "field", ""),
    ("lpush rpush", "value", ""),
    ("sadd srem sismember zrem zscore", "member", ""),
    ("lmove", "source", "first_list="),
    ("lmove", "destination", "second_list="),
    ("lrange", "stop", "end="),
    ("zrangebyscore", "low", "min="),
    ("zrangebyscore", "high", "max="),
    ("zrangebyscore", "limit", "start=0, num="),
];

/// The source in today's language, if it was written for this version and has such calls.
pub fn upgraded(source: &str, version: u16) -> Option<String> {
    if version >= REDIS_PY || !source.contains("Redis") {
        return None;
    }

    let Compilation { block, tokens, .. } = Compilation::of(source);
    let mut edits = Vec::new();
    calls(&block, |call| {
        if call.is_on_redis()
            && let Some(arguments) = arguments(call, &tokens)
        {
            rewrite(call, &arguments, &mut edits);
        }
    });
    if edits.is_empty() {
        return None;
    }

    // From the end, so that no edit moves another.
    edits.sort_by_key(|(at, _)| (at.line, at.column, at.length));
    let mut text = source.to_owned();
    for (at, replacement) in edits.into_iter().rev() {
        text = at.replaced(&text, replacement)?;
    }
    (errors(&text).len() <= errors(source).len()).then_some(text)
}

type Edit = (Location, &'static str);

/// An argument as it is written.
struct Written<'a> {
    keyword: Option<&'a str>,
    tokens: &'a [Token],
    /// The comma or the bracket after it.
    end: Location,
}

impl Written<'_> {
    fn is(&self, parameter: &str) -> bool {
        self.keyword.is_none_or(|keyword| keyword == parameter)
    }

    /// Puts a text before its value, in place of its keyword.
    fn begin_with(&self, text: &'static str, edits: &mut Vec<Edit>) {
        match self.tokens {
            [keyword, equals, ..] if self.keyword.is_some() => edits.extend([(keyword.at, text), (equals.at, "")]),
            [first, ..] => edits.push((Location { length: 0, ..first.at }, text)),
            [] => {}
        }
    }
}

fn rewrite(call: &Call, arguments: &[Written], edits: &mut Vec<Edit>) {
    let is_switch = |index: usize| call.arguments.get(index).is_some_and(|it| matches!(it.value.form, Form::Bool(_)));
    let positional = |from: usize| arguments.iter().skip(from).take_while(|argument| argument.keyword.is_none());
    match (call.name, arguments) {
        ("zadd", [_, member, score, rest @ ..]) if member.is("member") && score.is("score") && !is_switch(2) => {
            member.begin_with("{", edits);
            edits.push((member.end, ":"));
            score.begin_with("", edits);
            edits.push((Location { length: 0, ..score.end }, "}"));
            if let [only_if_new] = rest {
                only_if_new.begin_with("nx=", edits);
            }
        }
        ("lrem", [_, value]) if value.is("value") => value.begin_with("0, ", edits),
        ("set", _) if is_switch(2) => {
            for (argument, keyword) in positional(2).zip(["nx=", "px=", "ex=", "xx="]) {
                argument.begin_with(keyword, edits);
            }
        }
        ("zrangebyscore", [_, _, _, limit]) if limit.keyword.is_none() => limit.begin_with("start=0, num=", edits),
        _ => {}
    }

    for (index, argument) in arguments.iter().enumerate() {
        let is_renamed = |(commands, old, _): &&(&str, &str, &str)| {
            argument.keyword == Some(old) && commands.split(' ').any(|command| command == call.name)
        };
        if let Some((_, _, new)) = RENAMED.iter().find(is_renamed) {
            argument.begin_with(new, edits);
        } else if index == 0 && argument.keyword == Some("key") && call.name != "sort" {
            argument.begin_with("", edits);
        }
    }
}

/// `None` for a call inside an f-string, whose tokens are not among the file's.
fn arguments<'a>(call: &Call<'a>, tokens: &'a [Token]) -> Option<Vec<Written<'a>>> {
    let name = tokens.iter().position(|token| token.at == call.callee().at)?;
    let inside = tokens.get(name + 2..)?;

    let mut written = Vec::new();
    let mut start = 0;
    let mut depth = 0;
    for (index, token) in inside.iter().enumerate() {
        match token.kind {
            Kind::Word("(" | "[" | "{") => depth += 1,
            Kind::Word(")" | "]" | "}") if depth > 0 => depth -= 1,
            Kind::Word(end @ ("," | ")")) if depth == 0 => {
                if start < index {
                    let keyword = call.arguments.get(written.len())?.keyword.as_ref().map(|name| &*name.text);
                    written.push(Written { keyword, tokens: &inside[start..index], end: token.at });
                }
                if end == ")" {
                    return Some(written);
                }
                start = index + 1;
            }
            _ => {}
        }
    }
    None
}
