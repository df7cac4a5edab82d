//! The explanation of a linearizability violation: the conflicting operations, and the values a read could have
//! returned.

use super::view::{NamedClients, Operation, found, is_read, short};
use super::{Effort, History, KeyValueCall, Keys, Linearizability, RegisterAnswer, VersionedAnswer, verdict};
use faultline_sim::show::Contradiction;
use faultline_text::Text;
use faultline_text::say;

/// Above this many candidates, possible values are omitted: each needs its own check.
const CANDIDATES_MAX: usize = 12;
/// The number of earlier reads to remove, one by one, when minimising the conflict.
const READS_TRIED: usize = 24;

type Value = Option<String>;

/// Explains the first operation that cannot be linearized.
pub(super) fn contradiction(
    keys: &Keys,
    operations: &[Operation],
    index: usize,
    clients: &NamedClients,
    effort: &mut Effort,
) -> Contradiction {
    let violating = &operations[index];
    let operations = &operations[..operations.partition_point(|operation| operation.called < violating.returned)];
    let violation = Violation { keys, operations, index, violating };
    let name = |operation: &Operation| (clients.display_name)((clients.of_process)(operation.process));
    let (me, value) = (name(violating), found(violating));
    let observed = value.map(short).unwrap_or_default();
    let saw =
        if is_read(violating) { Text::new("read", "读到") } else { Text::new("replaced", "通过 CAS 替换了") };
    let (says, excluded_by) = if value.is_some_and(|value| violation.is_unwritten(value)) {
        (
            say!(
                "{me} {saw} {observed}, which nobody had written.",
                "{me:#}{saw:#} {observed}，但此前从未写入过这个值。"
            ),
            Vec::new(),
        )
    } else if let Some((source, newer)) = value.and_then(|value| violation.overwritten(value)) {
        let other = &operations[newer];
        let (who, new) = (name(other), left(other).map(short).unwrap_or_default());
        // For one client, English uses a pronoun and Chinese omits the second subject.
        let subject = if other.process == violating.process {
            Text::new("it", "")
        } else {
            Text { en: who.en.clone(), zh: me.zh.clone() }
        };
        let had = if is_read(other) { Text::new("read", "读到") } else { Text::new("written", "写入") };
        let says = say!(
            "{me} {saw} {observed} after {subject} had {had} {new}, and nobody wrote {observed} in between.",
            "{who:#}已经{had:#} {new}，此后{subject:#}却{saw:#} {observed}，而其间并未写入过 {observed}。"
        );
        (says, source.into_iter().chain([newer]).collect())
    } else {
        let says = match violating.answer.as_ref().and_then(|answer| answer.version) {
            Some(version) => say!(
                "No linearization is consistent with the response {me} received (version {version}).",
                "{me:#}收到的响应（版本 {version}）与所有可能的线性化顺序都矛盾。"
            ),
            None => {
                say!(
                    "No linearization explains why {me} {saw} {observed}.",
                    "{me:#}{saw:#} {observed}，这与所有可能的线性化顺序都矛盾。"
                )
            }
        };
        (says, violation.involved(effort))
    };
    Contradiction {
        operation: index as u32,
        excluded_by: excluded_by.into_iter().map(|index| index as u32).collect(),
        says,
        possible: violation.possible(effort).and_then(|values| could_only_be(&values)),
    }
}

/// The violating operation, and everything invoked before its response.
struct Violation<'a> {
    keys: &'a Keys,
    operations: &'a [Operation],
    index: usize,
    violating: &'a Operation,
}

impl Violation<'_> {
    fn others(&self) -> impl DoubleEndedIterator<Item = (usize, &Operation)> {
        self.operations.iter().enumerate().filter(|(index, _)| *index != self.index)
    }

    /// The operations that may have written a value.
    fn writers(&self, value: &Value) -> Vec<(usize, &Operation)> {
        let may_write = |operation: &Operation| match &operation.call {
            KeyValueCall::Append(_, more) => value.as_ref().is_some_and(|value| value.ends_with(more)),
            _ => written(operation) == Some(value),
        };
        self.others().filter(|(_, operation)| may_write(operation)).collect()
    }

    fn is_unwritten(&self, value: &Value) -> bool {
        *value != self.keys.initial && self.writers(value).is_empty()
    }

    /// Evidence of a stale read: an operation by whose response the value had last been written (none for the initial
    /// value), and one that left a different value strictly between that and the violating operation.
    fn overwritten(&self, value: &Value) -> Option<(Option<usize>, usize)> {
        let writers = self.writers(value);
        let answered = |(_, operation): &(usize, &Operation)| operation.returned;
        let source = if writers.len() == 1 && *value != self.keys.initial {
            // A read of the value proves that its only write had taken effect.
            self.others().filter(|(_, other)| found(other) == Some(value)).chain(writers).min_by_key(answered)
        } else {
            writers.into_iter().max_by_key(answered)
        };
        let since = source.as_ref().map_or(0, answered);
        let (newer, _) = self.others().rfind(|(_, other)| {
            since < other.called
                && other.returned < self.violating.called
                && left(other).is_some_and(|left| left != value)
        })?;
        Some((source.map(|(index, _)| index), newer))
    }

    /// The writes whose value may be current at or after a step: no other write lies strictly in between.
    fn changes_since(&self, step: u64) -> impl Iterator<Item = (usize, &Operation)> {
        let done = self.others().filter(|(_, other)| !is_read(other) && other.returned < step);
        let last = done.map(|(_, other)| other.called).max().unwrap_or(0);
        self.others().filter(move |(_, other)| !is_read(other) && other.returned > last)
    }

    /// The recent reads that the violation depends on, and the writes around them.
    fn involved(&self, effort: &mut Effort) -> Vec<usize> {
        let reads = self.others().filter(|(_, other)| is_read(other) && other.returned < self.violating.returned);
        let (mut needless, mut involved) = (Vec::new(), Vec::new());
        for (index, _) in reads.rev().take(READS_TRIED) {
            needless.push(index);
            match self.is_linearizable(self.violating.clone(), &needless, effort) {
                Some(true) => involved.extend(needless.pop()),
                Some(false) => {}
                None => break,
            }
        }
        let reads = || involved.iter().map(|index| &self.operations[*index]).chain([self.violating]);
        let is_seen = |change: &Operation| reads().any(|read| found(read) == written(change));
        let changes = self.changes_since(reads().map(|read| read.called).min().unwrap_or(0));
        let changes = changes.filter(|(_, change)| change.answer.is_some() || is_seen(change));
        let mut all: Vec<usize> = changes.map(|(index, _)| index).chain(involved.iter().copied()).collect();
        all.sort_unstable();
        all
    }

    /// The values that the violating read could have returned; none if unknown, or if they include its own.
    fn possible(&self, effort: &mut Effort) -> Option<Vec<String>> {
        let observed = found(self.violating).filter(|_| is_read(self.violating))?;
        let changes = self.changes_since(self.violating.called).map(|(_, change)| written(change));
        let mut candidates: Vec<&Value> = changes.chain([Some(&self.keys.initial)]).collect::<Option<_>>()?;
        // Shorter first, so that numbers sort numerically.
        candidates.sort_unstable_by_key(|value| (value.as_ref().map(String::len), *value));
        candidates.dedup();
        if candidates.len() > CANDIDATES_MAX {
            return None;
        }
        let mut possible = Vec::new();
        for value in candidates {
            let answer = Some(VersionedAnswer { version: None, answer: RegisterAnswer::Holds(value.clone()) });
            if self.is_linearizable(Operation { answer, ..self.violating.clone() }, &[], effort)? {
                possible.push(value);
            }
        }
        (!possible.contains(&observed)).then(|| possible.into_iter().map(short).collect())
    }

    /// Whether the history is linearizable up to the violation, with that operation replaced and some reads removed.
    fn is_linearizable(&self, instead: Operation, without: &[usize], effort: &mut Effort) -> Option<bool> {
        let kept = self.operations.iter().enumerate().filter(|(index, _)| !without.contains(index));
        let operations = kept.map(|(index, operation)| match index == self.index {
            true => instead.clone(),
            false if operation.returned > instead.returned => Operation { returned: u64::MAX, ..operation.clone() },
            false => operation.clone(),
        });
        match verdict(self.keys, &History::of(operations.collect()), effort) {
            Linearizability::Linearizable(_) => Some(true),
            Linearizability::Not { .. } => Some(false),
            Linearizability::Undecided => None,
        }
    }
}

/// The value that an operation writes; none for a read, or for an append, which depends on the previous value.
fn written(operation: &Operation) -> Option<&Value> {
    match &operation.call {
        KeyValueCall::Put(_, value) | KeyValueCall::CompareAndSet(_, _, value) => Some(value),
        KeyValueCall::Get(_) | KeyValueCall::Append(..) => None,
    }
}

/// The register's value right after a completed operation, if known.
fn left(operation: &Operation) -> Option<&Value> {
    written(operation).or_else(|| found(operation))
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
