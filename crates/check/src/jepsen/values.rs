//! Parsers for operation values: plain, keyed, or keyed and versioned.

use super::about;
use super::edn::Edn;
use super::events::Event;
use crate::linearizable::KeyValueCall;
use faultline_text::Text;
use faultline_text::say;

const HAS_KEYS: Text = Text::new("has a key: use --spec key-value", "带有 key：请改用 --spec key-value");
const HAS_VERSIONS: Text = Text::new("has a version: use --spec versioned", "带有版本号：请改用 --spec versioned");
const LACKS_VERSION: Text =
    Text::new("has no version: write [key [version value]]", "缺少版本号：请写成 [key [version value]]");
const LACKS_KEY: Text = Text::new("is not a pair: expected [key value]", "应为 [key value]");

pub fn reads(event: &Event) -> bool {
    matches!(event.function.as_str(), "read" | "get")
}

/// A register is one key without a name.
pub fn register(event: &Event) -> Result<KeyValueCall, Text> {
    let value = &event.value;
    if event.key.is_some() {
        return Err(about(&event.text, HAS_KEYS));
    }
    Ok(match event.function.as_str() {
        "read" | "get" => match value.two().and_then(|(first, rest)| asked_besides(first, rest)) {
            Some(has) => return Err(about(&value.shown(), has)),
            None => KeyValueCall::Get(String::new()),
        },
        "write" | "put" => KeyValueCall::Put(String::new(), value.text()),
        "cas" => {
            let (expected, new) = two(value)?;
            if let (Edn::Word(_), Some((first, second))) = (expected, new.two()) {
                let has = if *first == Edn::Nil && second.two().is_some() { HAS_VERSIONS } else { HAS_KEYS };
                return Err(about(&value.shown(), has));
            }
            KeyValueCall::CompareAndSet(String::new(), expected.text(), new.text())
        }
        other => {
            return Err(say!(
                "a register supports only read, write and cas, not “{other}”",
                "寄存器只支持 read、write 和 cas，不支持“{other}”"
            ));
        }
    })
}

pub fn key_value(event: &Event) -> Result<KeyValueCall, Text> {
    if !has_key(event) {
        return Err(about(&event.value.shown(), HAS_VERSIONS));
    }
    let (key, value) = keyed(event)?;
    let has_version = match value.two() {
        Some((Edn::Nil, new)) => event.function != "cas" || new.two().is_some(),
        _ => false,
    };
    if has_version {
        return Err(about(&event.value.shown(), HAS_VERSIONS));
    }
    call(event, key, value)
}

pub fn versioned(event: &Event) -> Result<KeyValueCall, Text> {
    let (key, value) = if has_key(event) { keyed(event)? } else { (&Edn::Nil, &event.value) };
    let value = match value.two() {
        Some((_, value)) => value,
        None if reads(event) && *value == Edn::Nil => value,
        None => return Err(about(&event.value.shown(), LACKS_VERSION)),
    };
    call(event, key, value)
}

/// Parses a register's response.
pub fn register_response(call: &Event, answer: &Event) -> Result<(Option<u64>, Option<String>), Text> {
    let asked = &call.value;
    // Some tools also put the result in the invocation.
    if reads(call) && *asked != Edn::Nil && *asked != answer.value {
        let (line, key) = (call.number, asked.shown());
        return Err(say!(
            "line {line} reads key “{key}”: use --spec key-value",
            "第 {line} 行读的是 key“{key}”：请改用 --spec key-value"
        ));
    }
    Ok((None, answer.value.text()))
}

/// Parses a key's response.
pub fn key_value_response(call: &Event, answer: &Event) -> Result<(Option<u64>, Option<String>), Text> {
    if reads(answer) { Ok((None, answered(call, answer)?.text())) } else { Ok((None, None)) }
}

/// Parses a versioned key's response.
pub fn versioned_response(call: &Event, answer: &Event) -> Result<(Option<u64>, Option<String>), Text> {
    let answered = if has_key(call) { answered(call, answer)? } else { &answer.value };
    match answered.two() {
        Some((Edn::Nil, value)) => Ok((None, value.text())),
        Some((version, value)) => {
            let number = version
                .shown()
                .parse()
                .map_err(|_| about(&version.shown(), Text::new("is not a version number", "不是版本号")))?;
            Ok((Some(number), value.text()))
        }
        None if *answered == Edn::Nil => Ok((None, None)),
        None => Err(about(&answer.value.shown(), LACKS_VERSION)),
    }
}

/// The expected value of a CAS: the first element of the innermost pair.
pub fn expected(call: &Event) -> Option<String> {
    let (first, second) = call.value.two().filter(|_| call.function == "cas")?;
    second.two().map_or(first, |(expected, _)| expected).text()
}

/// A response's value, without its key.
fn answered<'a>(call: &Event, answer: &'a Event) -> Result<&'a Edn, Text> {
    let (asked, _) = keyed(call)?;
    let had_pair = call.key.is_none() && call.value.two().is_some();
    match answer.value.two() {
        Some((key, value)) if answer.key.is_none() && key == asked => Ok(value),
        Some((key, _)) if had_pair => {
            let (key, line, asked) = (key.shown(), call.number, asked.shown());
            Err(say!(
                "the response is for key “{key}”, but line {line} requested “{asked}”",
                "第 {line} 行读的 key 是“{asked}”，响应中的 key 却是“{key}”"
            ))
        }
        _ => Ok(&answer.value),
    }
}

/// Splits an operation into key and value.
fn keyed(event: &Event) -> Result<(&Edn, &Edn), Text> {
    let (key, value) = match (&event.key, event.value.two()) {
        (Some(key), _) => (key, &event.value),
        (None, Some(pair)) => pair,
        (None, None) if reads(event) => (&event.value, &Edn::Nil),
        (None, None) => return Err(about(&event.value.shown(), LACKS_KEY)),
    };
    match key {
        Edn::Nil => Err(Text::new(
            "the key is missing: write [key value], or use --spec register",
            "缺少 key：请写成 [key value]，或改用 --spec register",
        )),
        key => Ok((key, value)),
    }
}

fn call(event: &Event, key: &Edn, value: &Edn) -> Result<KeyValueCall, Text> {
    let key = key.shown();
    Ok(match event.function.as_str() {
        "read" | "get" => KeyValueCall::Get(key),
        "write" | "put" => KeyValueCall::Put(key, value.text()),
        "append" => KeyValueCall::Append(key, value.text().unwrap_or_default()),
        "cas" => {
            let (expected, new) = two(value)?;
            KeyValueCall::CompareAndSet(key, expected.text(), new.text())
        }
        other => {
            return Err(say!(
                "a key supports only read, write, append and cas, not “{other}”",
                "key 只支持 read、write、append 和 cas，不支持“{other}”"
            ));
        }
    })
}

/// Whether a versioned value has a key. Jepsen's per-key files omit it: `[nil 1]`.
fn has_key(call: &Event) -> bool {
    call.key.is_some() || !matches!(call.value.two(), Some((Edn::Nil, _)))
}

/// The error for a register read of a pair: `[7 nil]` has a key; `[nil nil]` and `[7 [nil nil]]` have versions.
fn asked_besides(first: &Edn, rest: &Edn) -> Option<Text> {
    match (first, rest) {
        (Edn::Nil, Edn::Nil) => Some(HAS_VERSIONS),
        (_, Edn::Nil) => Some(HAS_KEYS),
        _ => (rest.two() == Some((&Edn::Nil, &Edn::Nil))).then_some(HAS_VERSIONS),
    }
}

fn two(value: &Edn) -> Result<(&Edn, &Edn), Text> {
    value.two().ok_or_else(|| about(&value.shown(), Text::new("is not a pair", "应为二元组")))
}
