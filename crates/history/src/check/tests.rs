use super::*;
use crate::testing::{Kind, Workload};
use crate::{Action, Options, Specification};
use faultline_sim::fingerprint::mix;
use std::collections::HashSet;

const LIMITS: Limits = Limits { configurations: 1_000_000, bytes: 1 << 28, threads: 2, decides_all: false };

fn read(text: &str) -> History {
    History::read(text.to_owned(), &Options::default())
        .unwrap_or_else(|bad| panic!("{text}\n{}: {}", bad.number, bad.why))
}

/// The specification of each data type, written without any of the checker's abstractions.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
struct Reference {
    text: Option<String>,
    number: i64,
    elements: Vec<Value>,
}

impl Reference {
    /// `is_known` says whether the response counts.
    fn after(&self, object: &Object, operation: &Operation, is_known: bool) -> Option<Reference> {
        let history = object.history;
        let mut next = self.clone();
        let text = |value| history.text(value).map(str::to_owned);
        let last = object.operations.iter().rfind(|other| other.process == operation.process)?;
        let owner = if last.is_completed() { text(operation.process) } else { Some("anyone".to_owned()) };
        let mut agrees = true;
        match operation.action {
            Action::Read(value) if object.specification() == Specification::Counter => {
                agrees = history.integer(value) == self.number
            }
            Action::Read(value) => agrees = text(value) == self.text,
            Action::Write(value) => next.text = text(value),
            Action::Delete => next.text = None,
            Action::CompareAndSet { expected, new } => next.text = (text(expected) == self.text).then(|| text(new))?,
            Action::Append(value) if history.appends_to_lists => {
                let head = self.text.as_ref().map_or("[".to_owned(), |list| list.replace(']', " "));
                next.text = Some(format!("{head}{}]", text(value)?));
            }
            Action::Append(value) => next.text = Some(self.text.clone().unwrap_or_default() + &text(value)?),
            Action::Increment { by, result } => {
                next.number += history.integer(by);
                agrees = result == Value::NIL || history.integer(result) == next.number;
            }
            Action::Acquire { token } => {
                next.text = self.text.is_none().then_some(owner)?;
                if is_known && token != Value::NIL {
                    next.number = history.integer(token);
                    agrees = next.number > self.number;
                }
            }
            Action::Release => {
                next.text = (self.text == owner || self.text.as_deref() == Some("anyone")).then_some(None)?
            }
            Action::FailedCompareAndSet { expected, .. } => agrees = text(expected) != self.text,
            Action::FailedAcquire => agrees = self.text.is_some(),
            Action::FailedRelease => agrees = self.text != text(operation.process),
            Action::Add(element) | Action::AddNew(element) => {
                agrees = operation.action == Action::Add(element) || !self.elements.contains(&element);
                next.elements.push(element);
                next.elements.sort_unstable();
                next.elements.dedup();
            }
            Action::Remove(element) | Action::RemovePresent(element) => {
                agrees = operation.action == Action::Remove(element) || self.elements.contains(&element);
                next.elements.retain(|other| *other != element);
            }
            Action::Contains(element, is_in) => agrees = self.elements.contains(&element) == is_in,
            Action::Members(set) => agrees = history.members(set) == self.elements,
            Action::Enqueue(element) => next.elements.push(element),
            Action::Dequeue(element) => {
                agrees = element == if self.elements.is_empty() { Value::NIL } else { next.elements.remove(0) };
            }
        }
        if object.specification() == Specification::Versioned {
            next.number += i64::from(!operation.action.is_read());
            agrees &= operation.version == Value::NIL || history.integer(operation.version) == next.number;
        }
        (agrees || !is_known).then_some(next)
    }
}

/// Tries every order of the operations up to a step. With `foresees`, later responses are known but optional.
fn by_brute_force(object: &Object, step: u32, foresees: bool) -> bool {
    let operations = object.until(step);
    let mut open = vec![(0u32, Reference::default())];
    let mut seen = HashSet::new();
    while let Some((done, state)) = open.pop() {
        let left = || operations.iter().enumerate().filter(|(index, _)| done >> index & 1 == 0);
        let Some(due) = left().map(|(_, it)| it.returned).min().filter(|due| *due <= step) else { return true };
        for (index, operation) in left().filter(|(_, it)| it.called < due) {
            let is_known = operation.returned <= step || foresees && operation.is_completed();
            let next = state.after(object, operation, is_known).map(|next| (done | 1 << index, next));
            open.extend(next.filter(|next| seen.insert(next.clone())));
        }
    }
    false
}

fn assert_is_linearization(object: &Object, order: &[u32], text: &str) {
    let operations = order.iter().map(|index| &object.operations[*index as usize]);
    assert_eq!(order.iter().collect::<HashSet<_>>().len(), order.len(), "{text}");
    let completed = object.operations.iter().filter(|it| it.is_completed()).count();
    assert_eq!(operations.clone().filter(|it| it.is_completed()).count(), completed, "{text}");
    assert!(object.respects_real_time(order), "{text}");
    let last =
        operations.clone().try_fold(Reference::default(), |state, it| state.after(object, it, it.is_completed()));
    assert!(last.is_some(), "{text}");
}

fn assert_agrees_with_brute_force(report: &Report, text: &str) {
    for KeyReport { object, verdict } in &report.keys {
        match verdict {
            Verdict::Linearizable(order) => assert_is_linearization(object, order, text),
            Verdict::Violated { operation, is_first } => {
                let step = object.operations[*operation].returned;
                assert!(!by_brute_force(object, step, report.configurations > 0), "{text}");
                assert!(*is_first && by_brute_force(object, step - 1, false), "{text}");
                assert!(object.explain(*operation).says.en.ends_with('.'));
            }
            Verdict::Undecided(_) | Verdict::Unfinished => panic!("{text}"),
        }
    }
}

/// Compares verdicts, first violations and linearizations with brute force. Returns how many were searched for.
fn compare(kind: Kind, functions: &'static [&'static str], values: Option<u64>) -> u64 {
    let seeds = std::env::var("FAULTLINE_SEEDS").map_or(400, |seeds| seeds.parse().unwrap());
    let mut violated = 0;
    let mut searched = 0;
    for seed in 0..seeds {
        let clients = 2 + seed % 3;
        let timeouts = [0, 3, 6][(seed / 3 % 3) as usize];
        let text =
            Workload { kind, functions, operations: 6 + seed % 7, clients, values, timeouts, bugs: 4 }.history(seed);
        let specification = match kind {
            Kind::Versioned => Some(Specification::Versioned),
            Kind::Set => Some(Specification::Set),
            _ => None,
        };
        let history = History::read(text.clone(), &Options { specification, ..Options::default() }).expect(&text);
        let report = history.check(&Limits { decides_all: true, ..LIMITS }, &|_| {});
        searched += u64::from(report.configurations > 0);
        violated += u64::from(report.violation().is_some());
        assert_agrees_with_brute_force(&report, &text);
    }
    assert!(violated > seeds / 40 && violated < seeds * 9 / 10, "{violated} of {seeds} are violated");
    searched
}

#[test]
fn the_algorithm_for_unique_values_agrees_with_brute_force() {
    assert_eq!(compare(Kind::Register, &["read", "write"], None), 0);
    assert_eq!(compare(Kind::Register, &["read", "write", "cas", "cas"], None), 0);
}

#[test]
fn the_algorithm_for_appends_agrees_with_brute_force() {
    assert_eq!(compare(Kind::List, &["read", "append"], None), 0);
    // Digits without separators can be ambiguous, and then the search takes over.
    compare(Kind::Register, &["read", "read", "append", "append", "write", "cas"], None);
    compare(Kind::List, &["read", "read", "append", "append", "delete"], None);
}

#[test]
fn the_algorithm_for_growing_sets_agrees_with_brute_force() {
    assert_eq!(compare(Kind::Set, &["read", "add"], None), 0);
}

#[test]
fn the_algorithm_for_queues_agrees_with_brute_force() {
    assert_eq!(compare(Kind::Queue, &["enqueue", "dequeue"], None), 0);
    assert_eq!(compare(Kind::Queue, &["enqueue", "enqueue", "dequeue"], None), 0);
}

#[test]
fn the_search_agrees_with_brute_force_on_registers() {
    for (kind, functions) in [
        (Kind::Register, &["read", "write", "cas"][..]),
        (Kind::Register, &["read", "read", "write", "append", "cas", "delete"]),
        (Kind::List, &["read", "append"]),
        (Kind::Versioned, &["read", "write", "cas"]),
    ] {
        assert!(compare(kind, functions, Some(3)) > 0);
    }
    assert!(compare(Kind::Register, &["read", "write", "delete"], None) > 0);
}

#[test]
fn the_search_agrees_with_brute_force_on_other_types() {
    for (kind, functions) in [
        (Kind::Counter, &["read", "add"][..]),
        (Kind::Counter, &["read", "incr"]),
        (Kind::Set, &["read", "add", "remove", "contains"]),
        (Kind::Set, &["add", "remove", "contains"]),
        (Kind::Mutex, &["acquire", "release"]),
        (Kind::Queue, &["enqueue", "dequeue"]),
    ] {
        assert!(compare(kind, functions, Some(3)) > 0);
    }
}

#[test]
fn the_search_is_linear_with_and_without_timeouts() {
    for (kind, functions, timeouts) in [
        (Kind::Register, &["read", "write", "cas"][..], 0),
        (Kind::Register, &["read", "write", "cas"], 50),
        (Kind::Counter, &["read", "incr"], 50),
        (Kind::Mutex, &["acquire", "release"], 50),
    ] {
        let text =
            Workload { kind, functions, operations: 10_000, clients: 5, values: Some(5), timeouts, bugs: 0 }.history(1);
        let limits = Limits { configurations: 30 * 10_000, bytes: 4 << 20, ..LIMITS };
        assert_eq!(read(&text).check(&limits, &|_| {}).is_linearizable(), Some(true), "{kind:?} {timeouts}");
    }
}

/// Concurrent writes of repeated values on a key, which no order of them can explain.
fn hard(key: &str) -> String {
    let writes = |kind| {
        (0..60).map(|process| format!("{process} :{kind} :write [{key} {}]\n", process % 30)).collect::<String>()
    };
    let read = |value| format!("0 :invoke :read [{key} nil]\n0 :ok :read [{key} {value}]\n");
    writes("invoke") + &writes("ok") + &(0..30).map(read).collect::<String>()
}

#[test]
fn a_hard_key_does_not_hide_a_violation_in_a_later_one() {
    let write = |value| format!("0 :invoke :write [b {value}]\n0 :ok :write [b {value}]\n");
    let stale = [1, 1, 2].map(write).concat() + "0 :invoke :read [b nil]\n0 :ok :read [b 1]\n";
    let history = read(&(hard("a") + &stale));
    let report = history.check(&LIMITS, &|_| {});
    assert_eq!((report.is_linearizable(), report.keys[0].object.name()), (Some(false), "b".to_owned()));
    assert!(report.configurations < 20_000, "{}", report.configurations);
}

#[test]
fn reaching_a_limit_is_undecided() {
    let history = read(&(hard("a") + &hard("b")));
    let verdict = |limits| history.check(&limits, &|_| {}).keys.remove(0).verdict;
    assert_eq!(verdict(Limits { configurations: 30_000, ..LIMITS }), Verdict::Undecided(Limit::Configurations));
    assert_eq!(
        verdict(Limits { configurations: u64::MAX, bytes: 100_000, ..LIMITS }),
        Verdict::Undecided(Limit::Memory)
    );
}

#[test]
fn an_excerpt_has_the_initial_value_that_its_reads_need() {
    let verdict = |text: &str| read(text).check(&LIMITS, &|_| {}).is_linearizable();
    let start = "0 :ok :write 3\n1 :invoke :read nil\n1 :ok :read 3\n";
    assert_eq!(verdict(start), Some(true));
    assert_eq!(verdict("2 :ok :read 9\n1 :invoke :read nil\n1 :ok :read 9\n"), Some(true));
    assert_eq!(verdict(&format!("{start}1 :invoke :read nil\n1 :ok :read 9\n")), Some(false));
    let appended = "0 :ok :append [k 2]\n0 :invoke :append [k 3]\n0 :ok :append [k 3]\n1 :invoke :read [k nil]\n";
    assert_eq!(verdict(&format!("{appended}1 :ok :read [k [1 2 3]]")), Some(true));
    assert_eq!(verdict(&format!("{appended}1 :ok :read [k [1 2]]")), Some(false));
}

#[test]
fn every_suffix_of_a_correct_history_is_linearizable() {
    for (kind, functions, values) in
        [(Kind::Register, &["read", "write", "cas"][..], Some(3)), (Kind::List, &["read", "append"], None)]
    {
        let text = Workload { kind, functions, operations: 60, clients: 4, values, timeouts: 0, bugs: 0 }.history(7);
        let lines: Vec<&str> = text.lines().collect();
        for excerpt in (0..100).map(|start| read(&lines[start..].join("\n"))).filter(|history| history.is_excerpt) {
            assert_eq!(excerpt.check(&LIMITS, &|_| {}).is_linearizable(), Some(true), "{}", excerpt.text);
        }
    }
}

#[test]
fn results_of_true_and_false_agree_with_brute_force() {
    let register =
        ["write,1,", "write,2,", "write,3,", "cas,[1 2],true", "cas,[1 3],false", "cas,[2 1],false", "read,,2"];
    let appends = ["append,a,", "write,a,", "delete,,", "cas,[a b],false", "cas,[aa b],false", "read,,aa"];
    let mutex = ["acquire,,true", "acquire,,false", "release,,true", "release,,false"];
    let set = ["add,x,true", "add,x,false", "add,x,", "remove,x,true", "remove,x,false", "remove,x,"];
    for rows in [&register[..], &appends, &mutex, &set] {
        let mut violated = 0;
        for seed in 0..1_000u64 {
            let row = |index: u64| {
                let draw = |salt: u64, count: u64| (mix(seed << 16 | index << 4 | salt) % count) as usize;
                let start = 3 * index as usize + draw(0, 3);
                let status = ["ok", "ok", "timeout"][draw(1, 3)];
                format!(
                    "{},{},{start},{},{status}\n",
                    index % 3,
                    rows[draw(2, rows.len() as u64)],
                    start + 1 + draw(3, 6)
                )
            };
            let text =
                format!("client,op,value,result,start,end,status\n{}", String::from_iter((0..3 + seed % 5).map(row)));
            let history = read(&text);
            let report = history.check(&Limits { decides_all: true, ..LIMITS }, &|_| {});
            violated += u64::from(report.violation().is_some());
            assert_agrees_with_brute_force(&report, &text);
        }
        assert!((50..950).contains(&violated), "{violated} are violated");
    }
}
