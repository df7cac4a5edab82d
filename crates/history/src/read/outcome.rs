//! How an operation ended, from the status, the error and the result that its response records.

use super::about;
use super::edn::Edn;
use super::event::{Event, Function};
use super::mapping::Mapping;
use super::names::folded;
use faultline_text::{Text, say};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Completion {
    Ok,
    /// It returned true, which for a set says that the element was added or removed.
    True,
    /// It returned false: the condition of a compare-and-set, a try-lock or the like did not hold.
    False,
    /// The key did not exist, or the queue was empty.
    NotFound,
    /// It did not take effect.
    Fail,
    /// It is indeterminate.
    Info,
}

/// What a response says about its outcome, apart from its result.
#[derive(Clone, Copy, Default)]
pub struct Signals {
    pub status: Option<Completion>,
    /// Whether the status is only `false`, which harnesses write for an error and for a condition that did not hold.
    pub is_not_ok: bool,
    pub error: Option<Completion>,
    pub applied: Option<bool>,
    pub found: Option<bool>,
    pub has_no_end: bool,
    /// Whether a Jepsen error says that the key does not exist, which does not change the outcome.
    pub misses_key: bool,
}

const OK: &str = "ok okay success successful succeeded done ack acked acknowledged completed complete committed stored \
                  written created updated deleted applied swapped acquired released found hit return returned response \
                  end 200 201 204 成功";
const FAIL: &str = "fail failed failure rejected refused denied aborted rolledback notapplied notstored 失败";
// After an error, a client cannot know whether its request took effect.
const INFO: &str = "info unknown indeterminate pending ambiguous maybe err crash crashed unavailable cancelled canceled \
                    408 500 502 503 504 超时 未知";
const INFO_PARTS: [&str; 7] = ["timeout", "timedout", "deadline", "error", "exception", "errmaybe", "connection"];
const FALSE: &str = "false conflict errversion busy locked 409 412";
const FALSE_PARTS: [&str; 6] =
    ["mismatch", "casfail", "comparefail", "comparisonfail", "precondition", "conditionfail"];
const NOT_FOUND: &str = "nil null none undefined empty missing absent miss enoent 404 不存在";
const NOT_FOUND_PARTS: [&str; 6] = ["notfound", "nosuchkey", "notexist", "nokey", "keymissing", "missingkey"];

impl Completion {
    /// What a status, an error or a result says, if it is a known word or phrase.
    pub fn of(text: &str) -> Option<Completion> {
        let word = folded(text);
        let is = |words: &str, parts: &[&str]| {
            words.split(' ').any(|it| it == word) || parts.iter().any(|it| word.contains(it))
        };
        let meanings: [(&str, &[&str], _); 6] = [
            (OK, &[], Completion::Ok),
            ("true", &[], Completion::True),
            (NOT_FOUND, &NOT_FOUND_PARTS, Completion::NotFound),
            (FALSE, &FALSE_PARTS, Completion::False),
            (FAIL, &[], Completion::Fail),
            (INFO, &INFO_PARTS, Completion::Info),
        ];
        meanings.into_iter().find(|(words, parts, _)| is(words, parts)).map(|(.., meaning)| meaning)
    }

    /// As a mapping writes it.
    pub fn word(self) -> &'static str {
        match self {
            Completion::Ok | Completion::True => "ok",
            Completion::False => "false",
            Completion::NotFound => "not-found",
            Completion::Fail => "fail",
            Completion::Info => "timeout",
        }
    }
}

/// How the operation that `call` invoked has ended, with the result that says so, if one does. `is_false_a_result` says
/// what a status of `false` without an error means for an operation with a condition.
pub fn completion<'e, 'a>(
    function: Function,
    (call, answer): (&Event, &'e Event<'a>),
    mapping: &Mapping,
    is_false_a_result: bool,
) -> Result<(Completion, Option<&'e Edn<'a>>), Text> {
    use Completion::*;
    let Signals { status, is_not_ok, error, applied, found, has_no_end, .. } = answer.signals;
    let stated = match (status, error) {
        (Some(Fail | Info), _) if answer.is_jepsen => status,
        (Some(Fail), _) if has_no_end => status,
        _ if has_no_end => Some(Info),
        (None | Some(Fail | Info), Some(NotFound | False)) => error,
        (Some(Info), None) if is_not_ok && found == Some(false) => Some(NotFound),
        (Some(Info), None) if is_not_ok && is_false_a_result && function.has_condition() => Some(False),
        // `"event": "return"` does not say that it succeeded.
        (Some(Ok), Some(_)) if !answer.is_jepsen => error,
        _ => status.or(error),
    };
    if let Some(stated @ (False | NotFound | Fail | Info)) = stated {
        return Result::Ok((stated, None));
    }
    // All responses often share one structure, so an update's `found` and a read's `applied` may be only zero values.
    let is_empty_queue = function == Function::Dequeue
        && applied == Some(false)
        && answer.value.text().is_none_or(|text| ["", "0"].contains(&&*text));
    match (function, applied) {
        (Function::Read | Function::Dequeue, _) if found.map_or(is_empty_queue, |found| !found) => {
            return Result::Ok((NotFound, None));
        }
        (Function::Read | Function::Dequeue | Function::Contains, _) => return Result::Ok((Ok, None)),
        (_, Some(applied)) if function.has_condition() => {
            return Result::Ok((if applied { True } else { False }, None));
        }
        _ => {}
    }
    let Some(result) = result_of_update(call, answer) else { return Result::Ok((Ok, None)) };
    let text = result.name().unwrap_or_default();
    let is_flag = matches!(function, Function::CompareAndSet | Function::WriteIfAbsent);
    let meaning = match result.integer() {
        Some(0) if is_flag => Some(False),
        Some(1) if is_flag => Some(True),
        // A revision, a length, a token or a counter's value.
        Some(_) if !is_flag => return Result::Ok((Ok, None)),
        _ if text.is_empty() => return Result::Ok((Ok, None)),
        _ => Completion::of(text).or_else(|| mapping.other_results().and_then(Completion::of)),
    };
    meaning.map(|meaning| (meaning, Some(result))).ok_or_else(|| {
        about(
            text,
            say!(
                "is an unknown result for an update. Say what it means with --map result:{text}=ok, or =fail, =false or \
                 =timeout; result:*=ok accepts all others",
                "是未知的更新结果。请用 --map result:{text}=ok（或 =fail、=false、=timeout）说明其含义；result:*=ok 表示其余结果都算成功"
            ),
        )
    })
}

/// A result that is more than an echo of the argument. Without a field of its own, only a boolean is.
fn result_of_update<'e, 'a>(call: &Event, answer: &'e Event<'a>) -> Option<&'e Edn<'a>> {
    let in_value =
        || Some(answer.value.two().map_or(&answer.value, |(_, last)| last)).filter(|it| it.boolean().is_some());
    let result = answer.result.as_ref().or_else(|| in_value().filter(|_| answer.value != call.value));
    result.filter(|result| result.text() != call.value.text())
}
