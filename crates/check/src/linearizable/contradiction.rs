//! The explanation of a violation in a register's history: the conflicting operations, and the values that a read could
//! have returned.

use super::short;
use faultline_sim::show::Contradiction;
use faultline_text::Text;
use faultline_text::say;

/// Above this many candidates, possible values are omitted: each needs its own check.
const CANDIDATES_MAX: usize = 12;
/// The number of earlier reads to remove, one by one, when minimising the conflict.
const READS_TRIED: usize = 24;

/// An operation on a register.
pub struct Access<V> {
    /// Whether its process is the violating operation's.
    pub is_own: bool,
    pub called: u64,
    /// `u64::MAX` if there is no response.
    pub returned: u64,
    pub is_read: bool,
    /// The value before it, if its response reveals that.
    pub found: Option<V>,
    /// The value that it writes; none for a read, or for an append, which depends on the previous value.
    pub written: Option<V>,
}

/// A register's operations, in invocation order, up to the response of the first that cannot be linearized.
pub trait Violation {
    type Value: Copy + Eq;

    /// The number of operations.
    fn count(&self) -> usize;
    /// The index of the violating one.
    fn violating(&self) -> usize;
    fn access(&self, index: usize) -> Access<Self::Value>;
    /// The version in the violating response.
    fn version(&self) -> Option<String>;
    /// Whether an operation is an append that may have resulted in a value.
    fn may_append(&self, index: usize, value: Self::Value) -> bool;
    fn initial(&self) -> Self::Value;
    /// None for nil.
    fn text(&self, value: Self::Value) -> Option<&str>;
    fn client(&self, index: usize) -> Text;
    /// Whether the operations are linearizable without some reads, if the violating read returns `instead`. None if
    /// that would take too long to find out.
    fn is_linearizable(&self, instead: Option<Self::Value>, without: &[usize]) -> Option<bool>;
}

/// Explains a violation.
pub fn contradiction<H: Violation>(history: &H) -> Contradiction {
    let index = history.violating();
    let violating = history.access(history.violating());
    let me = history.client(index);
    let value = violating.found;
    let observed = value.map(|value| short(history.text(value))).unwrap_or_default();
    let saw =
        if violating.is_read { Text::new("read", "读到") } else { Text::new("replaced", "通过 CAS 替换了") };

    // Prefer the most specific explanation: a value that was never written, then a stale read.
    let (text, excluded_by) = if value.is_some_and(|value| is_unwritten(history, value)) {
        let text = say!(
            "{me} {saw} {observed}, which nobody had written.",
            "{me:#}{saw:#} {observed}，但此前从未写入过这个值。"
        );
        (text, Vec::new())
    } else if let Some((source, newer)) = value.and_then(|value| overwritten(history, value)) {
        let other = history.access(newer);
        let who = history.client(newer);
        let new = left(&other).map(|value| short(history.text(value))).unwrap_or_default();
        // For one client, English uses a pronoun and Chinese omits the second subject.
        let subject = if other.is_own { Text::new("it", "") } else { Text { en: who.en.clone(), zh: me.zh.clone() } };
        let had = if other.is_read { Text::new("read", "读到") } else { Text::new("written", "写入") };
        let text = say!(
            "{me} {saw} {observed} after {subject} had {had} {new}, and nobody wrote {observed} in between.",
            "{who:#}已经{had:#} {new}，此后{subject:#}却{saw:#} {observed}，而其间并未写入过 {observed}。"
        );
        (text, source.into_iter().chain([newer]).collect())
    } else {
        let text = match history.version() {
            Some(version) => say!(
                "No linearization is consistent with the response {me} received (version {version}).",
                "{me:#}收到的响应（版本 {version}）与所有可能的线性化顺序都矛盾。"
            ),
            None => say!(
                "No linearization explains why {me} {saw} {observed}.",
                "{me:#}{saw:#} {observed}，这与所有可能的线性化顺序都矛盾。"
            ),
        };
        (text, involved(history))
    };

    Contradiction {
        operation: index as u32,
        excluded_by: excluded_by.into_iter().map(|index| index as u32).collect(),
        text,
        possible: possible(history).and_then(|values| could_only_be(&values)),
    }
}

/// All operations but the violating one.
fn others<H: Violation>(history: &H) -> impl DoubleEndedIterator<Item = (usize, Access<H::Value>)> {
    (0..history.count()).filter(|index| *index != history.violating()).map(|index| (index, history.access(index)))
}

/// The operations that may have written a value.
fn writers<H: Violation>(history: &H, value: H::Value) -> impl Iterator<Item = (usize, Access<H::Value>)> {
    others(history).filter(move |(index, other)| other.written == Some(value) || history.may_append(*index, value))
}

fn is_unwritten<H: Violation>(history: &H, value: H::Value) -> bool {
    value != history.initial() && writers(history, value).next().is_none()
}

/// Evidence of a stale read: an operation by whose response the value had last been written (none for the initial
/// value), and one that left a different value strictly between that and the violating operation.
fn overwritten<H: Violation>(history: &H, value: H::Value) -> Option<(Option<usize>, usize)> {
    let answered = |(_, operation): &(usize, Access<H::Value>)| operation.returned;
    let source = if writers(history, value).count() == 1 && value != history.initial() {
        // A read of the value proves that its only write had taken effect.
        let readers = others(history).filter(|(_, other)| other.found == Some(value));
        readers.chain(writers(history, value)).min_by_key(answered)
    } else {
        writers(history, value).max_by_key(answered)
    };

    let since = source.as_ref().map_or(0, answered);
    let until = history.access(history.violating()).called;
    let (newer, _) = others(history).rfind(|(_, other)| {
        since < other.called && other.returned < until && left(other).is_some_and(|left| left != value)
    })?;
    Some((source.map(|(index, _)| index), newer))
}

/// The writes whose value may be current at or after a step: no other write lies strictly in between.
fn changes_since<H: Violation>(history: &H, step: u64) -> impl Iterator<Item = (usize, Access<H::Value>)> {
    let done = others(history).filter(|(_, other)| !other.is_read && other.returned < step);
    let last = done.map(|(_, other)| other.called).max().unwrap_or(0);
    others(history).filter(move |(_, other)| !other.is_read && other.returned > last)
}

/// The recent reads that the violation depends on, and the writes around them.
fn involved<H: Violation>(history: &H) -> Vec<usize> {
    let end = history.access(history.violating()).returned;
    let reads = others(history).filter(|(_, other)| other.is_read && other.returned < end);

    // A read is involved if the violation disappears without it. This greedy pass affects only the explanation, not the
    // verdict.
    let mut needless = Vec::new();
    let mut involved = Vec::new();
    for (index, _) in reads.rev().take(READS_TRIED) {
        needless.push(index);
        match history.is_linearizable(None, &needless) {
            Some(true) => involved.extend(needless.pop()),
            Some(false) => {}
            None => break,
        }
    }

    let reads = || involved.iter().copied().chain([history.violating()]).map(|index| history.access(index));
    let is_seen = |change: &Access<H::Value>| reads().any(|read| read.found == change.written);
    let changes = changes_since(history, reads().map(|read| read.called).min().unwrap_or(0));
    let changes = changes.filter(|(_, change)| change.returned != u64::MAX || is_seen(change));
    let mut all: Vec<usize> = changes.map(|(index, _)| index).chain(involved.iter().copied()).collect();
    all.sort_unstable();

    all
}

/// The values that the violating read could have returned; none if unknown, or if they include its own.
fn possible<H: Violation>(history: &H) -> Option<Vec<String>> {
    let violating = history.access(history.violating());
    let observed = violating.found.filter(|_| violating.is_read)?;
    let changes = changes_since(history, violating.called).map(|(_, change)| change.written);
    let mut candidates: Vec<H::Value> = changes.chain([Some(history.initial())]).collect::<Option<_>>()?;
    // Shorter first, so that numbers sort numerically.
    candidates.sort_unstable_by_key(|value| history.text(*value).map(|text| (text.len(), text)));
    candidates.dedup();
    if candidates.len() > CANDIDATES_MAX {
        return None;
    }

    let mut possible = Vec::new();
    for value in candidates {
        if history.is_linearizable(Some(value), &[])? {
            possible.push(value);
        }
    }
    (!possible.contains(&observed)).then(|| possible.into_iter().map(|value| short(history.text(value))).collect())
}

/// The register's value right after a completed operation, if known.
fn left<V: Copy>(operation: &Access<V>) -> Option<V> {
    operation.written.or(operation.found)
}

fn could_only_be(values: &[String]) -> Option<Text> {
    Some(match values.split_last()? {
        (only, []) => say!("could only be {only}", "只可能是 {only}"),
        (last, others) => {
            let listed = others.join(", ");
            say!("could only be {listed} or {last}", "只可能是 {} 或 {last}", others.join("、"))
        }
    })
}
