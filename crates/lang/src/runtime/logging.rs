//! Python's `logging`. A message of any level is printed, and the configuration has no effect.

use super::arguments::Arguments;
use super::exception::Outcome;
use super::heap::Heap;
use super::value::Value;
use crate::bytecode::Module;

const LEVELS: &str = "debug info warning warn error exception critical";
/// These return the logger, which also stands for a handler or a formatter.
const CONFIGURATION: &str = "getLogger basicConfig setLevel addHandler StreamHandler Formatter setFormatter";

pub fn is_method(name: &str) -> bool {
    LEVELS.split(' ').chain(CONFIGURATION.split(' ')).any(|own| own == name)
}

/// The arguments of the `print` that a logger's method amounts to, if it prints.
///
/// The values stay apart from the text around them, because formatting a time would count as depending on it.
pub fn printed(module: &Module, heap: &mut Heap, method: &str, arguments: &Arguments) -> Outcome<Option<Arguments>> {
    if !is_method(method) {
        let levels = LEVELS.replace(' ', ", ");
        fatal!(
            "A logger has no method “{method}”. Use one of: {levels}.",
            "logger 没有方法“{method}”。可用的方法有：{levels}。"
        );
    }
    let Some((format, values)) =
        arguments.positional.split_first().filter(|_| LEVELS.split(' ').any(|own| own == method))
    else {
        return Ok(None);
    };

    let mut printed = Arguments::default();
    printed.keywords.extend(module.symbol("sep").zip(Some(heap.string("")?)));
    let (Value::Str(_), [_, ..]) = (format, values) else {
        printed.positional.push(*format);
        return Ok(Some(printed));
    };

    let format = heap.owned(*format)?;
    let mut rest = &*format;
    for value in values {
        let (text, after) = split_at_placeholder(rest);
        printed.positional.extend([heap.string(&text.replace("%%", "%"))?, *value]);
        rest = after;
    }
    printed.positional.push(heap.string(&rest.replace("%%", "%"))?);
    printed.positional.retain(|value| !matches!(value, Value::Str(text) if text.length == 0));
    Ok(Some(printed))
}

/// The text before and after the first placeholder, such as `%s` or `%5d`.
fn split_at_placeholder(format: &str) -> (&str, &str) {
    let mut from = 0;
    while let Some(start) = format[from..].find('%').map(|offset| from + offset) {
        let after = &format[start + 1..];
        if after.starts_with('%') {
            from = start + 2;
            continue;
        }
        let end = after.find(|letter: char| letter.is_ascii_alphabetic()).map_or(after.len(), |letter| letter + 1);
        return (&format[..start], &after[end..]);
    }
    (format, "")
}
