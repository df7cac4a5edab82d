//! A program's parameters as a protocol's.

use crate::names;
use faultline_lang::{Argument, ParameterKind as Declared, excerpt};
use faultline_protocol::card::literal;
use faultline_protocol::parameter::Choice;
use faultline_protocol::setting::{DURATION_MAX, Setting, off, on, time};
use faultline_protocol::{Parameter, ParameterKind, Value, Values};
use faultline_sim::time::{Span, TIME_MAX_MICROS};
use faultline_text::say;

const HELP_MAX: usize = 200;

pub const LATENCY: Setting<Span> = time("latency", Span::micros(1)..=DURATION_MAX, Span::millis(1))
    .named("Network latency", "网络延迟")
    .help("The one-way delay of every message.", "每条消息的单程延迟。");
pub const FSYNC: Setting<Span> = time("fsync", Span::micros(1)..=DURATION_MAX, Span::millis(1))
    .named("fsync time", "刷盘耗时")
    .help("How long it takes to sync durable fields to disk.", "持久化字段刷盘所需的时间。");

/// Of the parameters that every program has.
pub const BUILT_IN_KEYS: [&str; 2] = ["latency", "fsync"];

pub fn parameter(declared: &faultline_lang::Parameter) -> Parameter {
    let key = names::key(&declared.name);
    let line = declared.at.line;
    let choice = |word: &String| Choice { key: names::intern(word), name: literal(word), breaks: None };
    let kind = match &declared.kind {
        Declared::Switch(is_on) => if *is_on { on(key) } else { off(key) }.parameter().kind,
        Declared::Number(default, range) => {
            ParameterKind::Number { minimum: *range.start(), maximum: *range.end(), default: *default }
        }
        Declared::Duration(micros) => ParameterKind::Time {
            minimum: Span::micros((*micros).min(1)),
            maximum: Span::micros((*micros).max(TIME_MAX_MICROS)),
            default: Span::micros(*micros),
        },
        Declared::Choice(words) => ParameterKind::Choice(words.iter().map(choice).collect::<Vec<_>>().leak()),
    };
    let help = literal(excerpt(&declared.help, HELP_MAX));
    Parameter { key, name: literal(&declared.name), help, kind, source: say!("line {line}", "第 {line} 行") }
}

/// The values of the declared parameters, in order.
pub fn arguments(declared: &[faultline_lang::Parameter], values: &Values) -> Vec<Argument> {
    let argument = |declared: &faultline_lang::Parameter| {
        Some(match (values.get(names::key(&declared.name))?, &declared.kind) {
            (Value::Choice(word), Declared::Switch(_)) => Argument::Switch(word == "on"),
            (Value::Choice(word), _) => Argument::Choice(word.to_owned()),
            (Value::Number(number), _) => Argument::Number(number),
            (Value::Time(span), _) => Argument::Duration(span.as_micros()),
        })
    };
    declared.iter().map_while(argument).collect()
}

/// What a sweep varies by default: a database's engine and isolation level, and the program's own durations; or else its
/// first parameter, or else the latency.
pub fn key_timeouts(declared: &[faultline_lang::Parameter], has_database: bool) -> Vec<&'static str> {
    let settings = declared.iter().filter(|parameter| has_database && crate::database::is_setting(parameter));
    let durations = declared.iter().filter(|parameter| matches!(parameter.kind, Declared::Duration(_)));
    let keys: Vec<_> = settings.chain(durations).map(|parameter| names::key(&parameter.name)).collect();
    if keys.is_empty() { vec![declared.first().map_or("latency", |first| names::key(&first.name))] } else { keys }
}
