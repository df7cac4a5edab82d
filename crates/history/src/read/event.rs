//! The meaning of a record: an invocation, a completion, a whole operation, or an action of the nemesis.

use super::edn::Edn;
use super::names::folded;
use super::outcome::{Completion, Signals};
use super::record::{Field, Record};
use super::survey::Survey;
use super::time::{self, Clock, Time};
use super::{Syntax, about, days, etcd};
use crate::Span;
use faultline_text::{Text, say};
use std::borrow::Cow;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Function {
    Read,
    Write,
    WriteIfAbsent,
    Delete,
    CompareAndSet,
    Append,
    /// To a counter or a set.
    Add,
    Increment,
    Decrement,
    Remove,
    Contains,
    Acquire,
    Release,
    Enqueue,
    Dequeue,
}

impl Function {
    pub fn named(name: &str) -> Option<Function> {
        let known = |name: &str| {
            Some(match name {
                "read" | "get" | "r" | "load" | "finalread" | "members" | "读" => Function::Read,
                "write" | "put" | "w" | "set" | "store" | "写" => Function::Write,
                "setnx" | "putifabsent" | "setifabsent" => Function::WriteIfAbsent,
                "delete" | "del" => Function::Delete,
                "cas" | "compareandset" | "compareandswap" | "cmpxchg" => Function::CompareAndSet,
                "append" => Function::Append,
                "add" | "insert" => Function::Add,
                "incr" | "inc" | "increment" => Function::Increment,
                "decr" | "dec" | "decrement" => Function::Decrement,
                "remove" => Function::Remove,
                "contains" => Function::Contains,
                "acquire" | "lock" | "trylock" => Function::Acquire,
                "release" | "unlock" => Function::Release,
                "enqueue" | "enq" | "offer" => Function::Enqueue,
                "dequeue" | "deq" | "poll" => Function::Dequeue,
                _ => return None,
            })
        };
        known(name).or_else(|| known(&folded(name)))
    }

    /// Whether returning false says something about the object.
    pub(crate) fn has_condition(self) -> bool {
        use Function::*;
        matches!(self, CompareAndSet | WriteIfAbsent | Acquire | Release)
    }

    /// How many values it takes besides a key.
    pub(crate) fn arity(self) -> usize {
        use Function::*;
        match self {
            Read | Delete | Acquire | Release | Dequeue => 0,
            CompareAndSet => 2,
            _ => 1,
        }
    }

    /// Whether the value of a whole operation is its result, not its argument.
    fn returns_value(self) -> bool {
        matches!(self, Function::Read | Function::Acquire | Function::Dequeue)
    }
}

/// An invocation or a completion.
#[derive(Clone)]
pub struct Event<'a> {
    pub span: Span,
    /// A completion may omit it.
    pub function: Option<(Function, Cow<'a, str>)>,
    pub key: Option<Edn<'a>>,
    pub value: Edn<'a>,
    /// A result or a token that is recorded beside the value.
    pub result: Option<Edn<'a>>,
    /// Whether it says anything about a value, if only that there is none.
    pub has_value: bool,
    pub signals: Signals,
    pub is_jepsen: bool,
}

/// A start time, and an end time if there is one.
pub type Period = (Time, Option<Time>);

#[allow(clippy::large_enum_variant, reason = "none is stored, and a box would cost an allocation for each operation")]
pub enum Entry<'a> {
    Invocation {
        process: Cow<'a, str>,
        event: Event<'a>,
    },
    Completion {
        process: Cow<'a, str>,
        event: Event<'a>,
    },
    Operation {
        process: Option<Cow<'a, str>>,
        invocation: Event<'a>,
        response: Event<'a>,
        period: Period,
        clock: Clock,
    },
    Nemesis {
        function: String,
        period: Option<Period>,
    },
}

impl<'a> Entry<'a> {
    pub(super) fn of(mut record: Record<'a>, syntax: Syntax, survey: &mut Survey) -> Result<Entry<'a>, Text> {
        etcd::translate(&mut record)?;
        let process = record.take(Field::Process).and_then(|process| process.text());
        if process.as_ref().is_some_and(|name| name.starts_with(':') || name.eq_ignore_ascii_case("nemesis")) {
            let function = record.get(Field::Function).and_then(Edn::name).unwrap_or_default().to_owned();
            return Ok(Entry::Nemesis { function, period: period(&record).ok().flatten().map(|(period, _)| period) });
        }
        let is_invocation =
            [Field::Type, Field::Outcome].iter().filter_map(|it| record.get(*it)?.name()).any(is_event_type);
        let has_type =
            [Field::Type, Field::Outcome].iter().any(|field| record.get(*field).is_some_and(|it| *it != Edn::Nil));
        if !is_invocation && let Some(period) = period(&record)? {
            return operation(record, process, period, syntax, survey);
        }
        if !has_type {
            return Err(missing(
                if record.has(Field::End) || syntax != Syntax::Edn { Field::Start } else { Field::Type },
                syntax,
                survey,
            ));
        }
        let process = process.ok_or_else(|| missing(Field::Process, syntax, survey))?;
        let event = event(record, is_invocation, survey)?;
        if is_invocation && event.function.is_none() {
            return Err(missing(Field::Function, syntax, survey));
        }
        Ok(if is_invocation { Entry::Invocation { process, event } } else { Entry::Completion { process, event } })
    }
}

/// Whether a word marks an invocation.
pub fn is_event_type(name: &str) -> bool {
    let is = |name: &str| matches!(name, "invoke" | "invoked" | "invocation" | "call" | "start" | "begin" | "request");
    is(name) || (!matches!(name, "ok" | "fail" | "info") && is(&folded(name)))
}

pub(super) fn missing(field: Field, syntax: Syntax, survey: &Survey) -> Text {
    let what = match (field, syntax) {
        (Field::Start, _) => Text::new("the start time is missing", "缺少开始时间"),
        (Field::Process, Syntax::Edn) => Text::new(":process is missing", "缺少 :process"),
        (Field::Type, _) => Text::new(":type is missing", "缺少 :type"),
        (_, Syntax::Edn) => Text::new(":f is missing", "缺少 :f"),
        (Field::Process, _) => Text::new("the client is missing", "缺少客户端"),
        _ => Text::new("the operation's name is missing", "缺少操作名"),
    };
    let Some(candidates) = survey.candidates(field) else {
        let expectation = syntax.expectation();
        return say!("{what}{expectation}", "{what:#}{expectation:#}");
    };
    if syntax == Syntax::Edn {
        return say!("{what}{candidates}", "{what:#}{candidates:#}");
    }
    let words = Field::WORDS.map(|(word, _)| word);
    let en = words.join(", ");
    let zh = words.join("、");
    say!("{what}{candidates}. The accepted fields are {en}", "{what:#}{candidates:#}。可识别的字段有 {zh}")
}

fn signals(record: &mut Record, survey: &mut Survey) -> Result<Signals, Text> {
    let mut signals = Signals { misses_key: record.misses_key, ..Signals::default() };
    for status in [Field::Type, Field::Outcome].map(|field| record.take(field)).into_iter().flatten() {
        let Some(word) = status.text().filter(|word| !word.is_empty()) else { continue };
        let word = word.trim_start_matches(':');
        let meaning = match word {
            "ok" => Some(Completion::Ok),
            _ if status.boolean() == Some(false) => Some(Completion::Info),
            _ => Completion::of(word).map(|it| if it == Completion::True { Completion::Ok } else { it }),
        };
        let meaning = meaning.ok_or_else(|| unknown_status(&status, record))?;
        signals.is_not_ok |= status.boolean() == Some(false);
        signals.status = signals.status.filter(|other| *other != Completion::Ok).or(Some(meaning));
        if !record.is_jepsen && meaning != Completion::Ok && !signals.is_not_ok {
            survey.note(Field::Type, word, meaning.word());
        }
    }
    let error =
        record.take(Field::Error).and_then(|error| error.text()).filter(|it| !matches!(&**it, "" | "false" | "0"));
    signals.error = match error.as_deref().map(|error| (folded(error), Completion::of(error))) {
        None | Some((_, Some(Completion::Ok))) => None,
        Some((word, _)) if matches!(&*word, "nil" | "null" | "none" | "noerror") => None,
        Some((_, Some(meaning @ (Completion::NotFound | Completion::False | Completion::Fail)))) => Some(meaning),
        Some(_) => Some(Completion::Info),
    };
    error.iter().zip(signals.error).for_each(|(error, meaning)| survey.note(Field::Type, error, meaning.word()));
    let mut flag = |field: Field| match record.take(field).filter(|it| *it != Edn::Nil) {
        Some(flag) => flag
            .flag()
            .map(Some)
            .ok_or_else(|| about(&flag.shown(), Text::new("is neither true nor false", "应为 true 或 false"))),
        None => Ok(None),
    };
    signals.applied = flag(Field::Applied)?;
    signals.found = flag(Field::Found)?;
    signals.has_no_end = flag(Field::Indeterminate)? == Some(true);
    Ok(signals)
}

fn unknown_status(status: &Edn, record: &Record) -> Text {
    let word = super::shortened(&status.shown());
    let why = match word.starts_with(':') {
        true => Text::new("is not one of :invoke, :ok, :fail, :info", "应为 :invoke、:ok、:fail 或 :info"),
        false if record.has(Field::Function) => say!(
            "is an unknown status. Say what it means with --map status:{word}=ok, or =fail (it did not happen), =timeout \
             (it may have) or =not-found",
            "是未知的状态。请用 --map status:{word}=ok 说明其含义，也可以是 =fail（确定未生效）、=timeout（可能已生效）或 =not-found"
        ),
        false => say!(
            "is neither a known operation nor a known status. Say what it means, as in --map op:{word}=get or --map \
             status:{word}=ok",
            "既不是已知的操作，也不是已知的状态。请说明其含义，例如 --map op:{word}=get 或 --map status:{word}=ok"
        ),
    };
    about(&word, why)
}

/// None if the record has no start time.
fn period(record: &Record) -> Result<Option<(Period, Clock)>, Text> {
    let time = |field| record.get(field).and_then(Edn::text).map(|text| time::parse(&text)).transpose();
    let Some((start, clock)) = time(Field::Start)? else { return Ok(None) };
    let end = match time(Field::End)? {
        None => None,
        Some((end, Clock::OfDay)) if clock == Clock::OfDay && end + time::DAY - start <= days::NEAR => {
            Some(end + time::DAY)
        }
        Some((end, own)) if own == clock && (start..time::INFINITY).contains(&end) => Some(end),
        // Harnesses record a missing response as 0, -1 or the largest integer.
        Some((end, _)) if !(1..time::INFINITY).contains(&end) => None,
        Some((_, own)) if own != clock => return Err(time::MIXED_CLOCKS),
        Some((end, Clock::OfDay)) if (0..=days::NEAR).contains(&(end + time::DAY / 2 - start)) => {
            return Err(days::TWELVE_HOURS);
        }
        Some(_) => return Err(Text::new("the operation ends before it starts", "操作的结束时间早于开始时间")),
    };
    Ok(Some(((start, end), clock)))
}

fn event<'a>(mut record: Record<'a>, is_invocation: bool, survey: &mut Survey) -> Result<Event<'a>, Text> {
    let signals = if is_invocation { Signals::default() } else { signals(&mut record, survey)? };
    let function = record.take(Field::Function).and_then(|name| name.text()).map(|name| {
        // The numbers of the key-value model in Porcupine's tests.
        let numbered = ["0", "1", "2"].iter().position(|number| record.has(Field::Key) && *number == name);
        let numbered = numbered.map(|number| ["get", "put", "append"][number]);
        for function in numbered.iter() {
            survey.note(Field::Function, &name, function);
        }
        let word = numbered.unwrap_or(name.trim_start_matches(':'));
        Function::named(word).ok_or_else(|| unknown(word)).map(|function| (function, name.clone()))
    });
    let function = function.transpose()?;
    if let Some((function, _)) = function {
        split_arguments(&mut record, function)?;
    }
    let key = record.take(Field::Key).filter(|key| *key != Edn::Nil);
    let is_cas = matches!(function, Some((Function::CompareAndSet, _)));
    let result = record.take(Field::Token).filter(|it| *it != Edn::Nil).or(record.take(Field::Result));
    let has_value = record.omits_nil || result.is_some() || record.has(Field::Value);
    let value = match (record.take(Field::Expected), record.take(Field::Value)) {
        (Some(expected), new) if is_cas => Edn::Sequence(vec![expected, new.unwrap_or_default()]),
        (None, Some(new)) if is_cas && record.omits_expected && new.members().is_none() => {
            Edn::Sequence(vec![Edn::Nil, new])
        }
        // `[key old new]` stands for `[key [old new]]`.
        (None, Some(Edn::Sequence(mut parts))) if is_cas && key.is_none() && parts.len() == 3 => {
            Edn::Sequence(vec![parts.remove(0), Edn::Sequence(parts)])
        }
        (_, value) => value.unwrap_or_default(),
    };
    Ok(Event { span: record.span, function, key, value, result, has_value, signals, is_jepsen: record.is_jepsen })
}

/// Takes the key and the values from a list of positional arguments.
fn split_arguments(record: &mut Record, function: Function) -> Result<(), Text> {
    let Some(Edn::Sequence(mut arguments)) = record.take(Field::Arguments) else { return Ok(()) };
    let is_counted = matches!(function, Function::Increment | Function::Decrement);
    let arity =
        if is_counted && arguments.last().is_none_or(|last| last.integer().is_none()) { 0 } else { function.arity() };
    if arguments.len() == arity + 1 && !record.has(Field::Key) {
        record.set(Field::Key, arguments.remove(0));
    }
    match arguments.len() {
        count if count != arity => {
            let why = Text::new("are not a key and this operation's values", "不是 key 加上该操作所需的值");
            return Err(about(&Edn::Sequence(arguments).shown(), why));
        }
        0 => {}
        1 => record.set(Field::Value, arguments.remove(0)),
        _ => record.set(Field::Value, Edn::Sequence(arguments)),
    }
    Ok(())
}

pub fn unknown(function: &str) -> Text {
    let known =
        "read, write, cas, append, delete, add, incr, decr, remove, contains, acquire, release, enqueue, dequeue";
    let chinese = known.replace(", ", "、");
    let word = super::shortened(function);
    match function {
        "drain" => about(
            function,
            Text::new(
                "is not atomic: record it as one dequeue per element",
                "不是原子操作：请把每个元素记为一次 dequeue",
            ),
        ),
        _ => about(
            function,
            say!(
                "is not a supported operation; these are: {known}. If it is one of them, write --map op:{word}=read or the like",
                "不是支持的操作，支持的有：{chinese}。如果它是其中之一，请写成 --map op:{word}=read 等"
            ),
        ),
    }
}

/// Splits a record with start and end times into its two events.
fn operation<'a>(
    record: Record<'a>,
    process: Option<Cow<'a, str>>,
    (period, clock): (Period, Clock),
    syntax: Syntax,
    survey: &mut Survey,
) -> Result<Entry<'a>, Text> {
    let mut response = event(record, false, survey)?;
    let (function, _) = *response.function.as_ref().ok_or_else(|| missing(Field::Function, syntax, survey))?;
    response.signals.has_no_end |= period.1.is_none();
    if period.1.is_none() {
        survey.suspect(response.span, Field::End);
    }
    let mut invocation = response.clone();
    // Beside a result, a read's value is its key, unless it is a placeholder.
    let is_name = |value: &Edn| value.name().is_some_and(|name| !name.is_empty()) && value.integer().is_none();
    let names_key = is_name(&response.value) && response.result.as_ref().is_some_and(|it| *it != response.value);
    if function.returns_value() && !(names_key && function == Function::Read && response.key.is_none()) {
        invocation.value = Edn::Nil;
    }
    Ok(Entry::Operation { process, invocation, response, period, clock })
}

impl<'a> Event<'a> {
    /// As the response to this function, whose value is its result wherever that is recorded.
    pub(crate) fn responding_to(mut self, function: Function) -> Event<'a> {
        // A status in the result's place leaves the value as the result.
        let is_status =
            |result: &Edn| result.name().is_some_and(|it| it.eq_ignore_ascii_case("ok")) && self.value != Edn::Nil;
        if let Some(result) = self.result.clone().filter(|it| function.returns_value() && !is_status(it)) {
            self.value = result;
        }
        if let (Function::Contains, None, Some(flag)) =
            (function, &self.result, self.signals.found.or(self.signals.applied))
        {
            self.result = Some(Edn::Word(flag.to_string().into()));
        }
        self
    }
}
