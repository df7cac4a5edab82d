//! Violations of a register with appends: a failed append that was read, and appends that are lost, repeated or reordered.

use super::register::observation;
use super::{Case, Explanation};
use crate::{Action, Operation, Value};
use faultline_text::say;

/// Only this many of the latest appends are looked for, because each takes a scan of the value.
const APPENDS_MAX: usize = 256;

fn appended(operation: &Operation) -> Option<Value> {
    let Action::Append(value) = operation.action else { return None };
    Some(value)
}

pub(super) fn explain(case: &Case) -> Option<Explanation> {
    let history = case.object.history;
    let value = case.violating.found()?;
    // A final space ends a list's last element like all others.
    let end = if history.appends_to_lists { " " } else { "" };
    let text = format!("{}{end}", history.content(value));
    let pattern = |value| format!("{}{end}", history.suffix(value));
    let saw = observation(case, value);
    let appends = || case.others().filter_map(|(index, other)| Some((index, other, appended(other)?))).rev();
    // Whether a suffix can have come only from `sources` appends of it, not from a longer text.
    let is_distinct = |suffix: Value, sources: usize| {
        let pattern = pattern(suffix);
        let text_of = |other: &Operation| {
            other.action.written().map(|it| history.content(it)).or(appended(other).map(|it| history.suffix(it)))
        };
        let texts = case.others().filter_map(|(_, other)| text_of(other)).chain([history.content(case.object.initial)]);
        texts.filter(|text| format!("{text}{end}").contains(&pattern)).count() == sources
    };
    let failed =
        case.failed().take(APPENDS_MAX).find(|failed| appended(failed).is_some_and(|it| text.contains(&pattern(it))));
    if let Some(failed) = failed.filter(|failed| appended(failed).is_some_and(|it| is_distinct(it, 0))) {
        return Some(case.blame(saw, failed));
    }
    // The appends that no write can have replaced.
    let overwrites = case.others().filter(|(_, other)| other.action.written().is_some());
    let since = overwrites.map(|(_, other)| other.returned).max().unwrap_or(0);
    let kept = appends().filter(|(_, other, _)| other.called > since && other.returned < case.violating.called);
    if let Some((index, lost, suffix)) = kept.take(APPENDS_MAX).find(|(.., suffix)| !text.contains(&pattern(*suffix))) {
        let who = case.client(lost);
        let suffix = history.short(suffix);
        let says = say!(
            "{saw} after {who} had appended {suffix}, which is missing from it.",
            "{who:#}已经追加 {suffix}，此后{saw:#}，其中却没有 {suffix}。"
        );
        return Some(Explanation::new(says, [index]));
    }
    let position = |(index, other, suffix)| {
        let pattern = pattern(suffix);
        Some((text.find(&pattern)?, text.rfind(&pattern)?, index, other, suffix))
    };
    let mut seen: Vec<_> = appends().take(APPENDS_MAX).filter_map(position).collect();
    seen.sort_unstable_by_key(|(first, ..)| *first);
    if let Some(&(.., index, append, suffix)) = seen.iter().find(|(first, last, ..)| first != last) {
        let who = case.client(append);
        let shown = history.short(suffix);
        let says = say!(
            "{saw}, which has {shown} more than once, but {who} appended it only once.",
            "{saw:#}，其中 {shown} 出现了不止一次，但{who:#}只追加过一次。"
        );
        return is_distinct(suffix, 1).then(|| Explanation::new(says, [index]));
    }
    let mut pairs =
        seen.iter().enumerate().flat_map(|(place, one)| seen[place + 1..].iter().map(move |other| (one, other)));
    let (&(.., index, _, first), &(.., other, _, second)) =
        pairs.find(|(one, other)| other.3.returned < one.3.called)?;
    let early = history.short(second);
    let late = history.short(first);
    let says = say!(
        "{saw}, which has {late} before {early}, but {early} had been appended before the append of {late} began.",
        "{saw:#}，其中 {late} 排在 {early} 之前，但追加 {early} 完成之后才开始追加 {late}。"
    );
    (is_distinct(first, 1) && is_distinct(second, 1)).then(|| Explanation::new(says, [index, other]))
}
