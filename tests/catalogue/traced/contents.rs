//! Readings from what messages contain. Their types are private, so a field is read from their debug text.

use super::{Reading, Readings, count, exactly, sent};
use faultline_figure::ShownRun;
use faultline_protocol::Value;
use faultline_sim::fault::Fault;
use faultline_sim::payload::Subject;
use faultline_sim::time::Instant;
use faultline_sim::trace::{Message, NodeId, StepKind};
use std::collections::{BTreeMap, BTreeSet};

/// `JSESSIONID=` and 32 digits.
const IDENTIFIER_BYTES: u64 = 43;
/// `.s1`
const ROUTE_BYTES: u64 = 3;
const FIRST_PRICE: Subject = Subject(100);

fn text(message: &Message) -> String {
    format!("{:?}", message.payload)
}

/// The number after each occurrence of a prefix.
fn numbers(text: &str, prefix: &str) -> Vec<u64> {
    let number = |rest: &str| rest.split(|it: char| !it.is_ascii_digit()).next()?.parse().ok();
    text.split(prefix).skip(1).filter_map(number).collect()
}

fn of_kinds<'a>(run: &'a ShownRun, kinds: &'a [&str]) -> impl Iterator<Item = &'a Message> {
    run.trace.messages.iter().filter(|message| kinds.contains(&message.name.kind))
}

fn sent_at(run: &ShownRun, message: &Message) -> Instant {
    run.trace.steps[message.sent as usize].at
}

/// Then every message is answered, and every node keeps its state.
fn has_only_late_messages(run: &ShownRun) -> bool {
    run.scenario.faults.iter().all(|fault| matches!(fault, Fault::Delay { .. } | Fault::Pause { .. }))
}

pub(super) fn of_sessions(run: &ShownRun) -> Readings {
    let is_from = |message: &Message, letter| run.topology.name(message.name.from).starts_with(letter);
    let mut sizes = Vec::new();
    for request in run.trace.messages.iter().filter(|it| is_from(it, 'u')).map(text) {
        if request.contains("cookie: Some") {
            let held = numbers(&request, "bytes: ").first().copied().unwrap_or(IDENTIFIER_BYTES);
            sizes.push(held + if request.contains("route: Some") { ROUTE_BYTES } else { 0 });
        }
    }

    // An attacker's request comes from the same browser, and does not count.
    let has_attack = run.scenario.faults.iter().any(|fault| matches!(fault, Fault::CustomFault { .. }));
    let mean = match sizes.iter().max() {
        None => Reading::Absent,
        Some(largest) if has_attack => Reading::AtMost(*largest),
        Some(_) => exactly((sizes.iter().sum::<u64>() as f64 / sizes.len() as f64).round() as u64),
    };

    let mut replicas = BTreeSet::new();
    for message in run.trace.messages.iter().filter(|it| is_from(it, 's')) {
        let text = text(message);
        let holder = match message.name.kind {
            "page" if text.contains("keeps: true") => message.name.from,
            "delta" | "copy" | "everything" if !message.ends.is_empty() => message.name.to,
            _ => continue,
        };
        let held = text.split("located: ").next().unwrap();
        replicas.extend(numbers(held, "SessionId(").into_iter().map(|session| (holder, session)));
    }

    let is_none_removed = run.scenario.faults.is_empty() && sent(run, &["goodbye", "whereabouts", "gone"]) == 0;
    let peak = if is_none_removed { count(replicas.len()) } else { Reading::AtMost(replicas.len() as u64) };
    vec![("cookie-bytes", mean), ("sessions-in-memory", peak)]
}

/// For each price that the primary has overwritten: when.
fn replacements(run: &ShownRun) -> BTreeMap<Subject, Instant> {
    let mut all = BTreeMap::new();
    let mut current = FIRST_PRICE;
    for commit in of_kinds(run, &["committed"]) {
        all.insert(std::mem::replace(&mut current, commit.name.subject), sent_at(run, commit));
    }
    all
}

pub(super) fn of_cache(run: &ShownRun) -> Readings {
    let replaced = replacements(run);
    let mut asked: BTreeMap<(NodeId, Vec<u64>), Option<Instant>> = BTreeMap::new();
    let mut stored: BTreeMap<NodeId, Instant> = BTreeMap::new();
    let mut stale_answers = 0;
    let mut stale_for = 0;
    for step in &run.trace.steps {
        let (StepKind::Send(index) | StepKind::Deliver(index)) = step.kind else { continue };
        let message = run.trace.message(index);
        let is_sent = matches!(step.kind, StepKind::Send(_));
        let read = (step.node, numbers(&text(message), "call: "));
        let stale_since = replaced.get(&message.name.subject).copied().filter(|since| *since < step.at);

        match (message.name.kind, is_sent) {
            ("get" | "load", true) => _ = asked.entry(read).or_insert(Some(step.at)),
            ("hit" | "row", false) => {
                let began = asked.get_mut(&read).and_then(Option::take);
                stale_answers += u64::from(began.zip(stale_since).is_some_and(|(began, since)| since < began));
            }
            ("fill" | "set" | "replicate", false) => _ = stored.insert(step.node, step.at),
            // The cache has had this price at least since it last stored any.
            ("hit", true) => {
                let since = stale_since.map(|since| stored.get(&step.node).map_or(since, |stored| since.max(*stored)));
                stale_for = stale_for.max(since.map_or(0, |since| step.at.since(since).as_micros()));
            }
            _ => {}
        }
    }

    // A local cache and a shared load answer a read without a message of its own.
    let is_off = |key| run.scenario.values.get(key) == Some(Value::Choice("off"));
    let is_exact = has_only_late_messages(run) && is_off("local") && is_off("shared-loads");
    let mut all = vec![
        ("stale-answers", if is_exact { exactly(stale_answers) } else { Reading::AtLeast(stale_answers) }),
        ("stale-for", Reading::AtLeast(stale_for)),
    ];
    if sent(run, &["update", "set"]) == 0 {
        all.push(("stale-for", exactly(0)));
    }

    // A write is answered at one of its responses, or at once.
    let writer = run.topology.named("w1");
    let own = || run.trace.steps.iter().filter(|step| Some(step.node) == writer);
    let began = own().find(|step| matches!(step.kind, StepKind::Send(_)));
    let responses: Vec<Instant> = own().filter(|it| matches!(it.kind, StepKind::Deliver(_))).map(|it| it.at).collect();
    if let (Some(began), Some(first), Some(last)) = (began, responses.first(), responses.last())
        && has_only_late_messages(run)
    {
        all.push(("write-time", Reading::AtLeast(first.since(began.at).as_micros())));
        all.push(("write-time", Reading::AtMost(last.since(began.at).as_micros())));
    }
    all
}

pub(super) fn of_sale(run: &ShownRun) -> Readings {
    let mut finished = BTreeSet::new();
    let mut wasted = 0;
    for step in &run.trace.steps {
        match step.kind {
            StepKind::Fire(timer) if run.trace.local(timer).name.kind == "give-up" => {
                finished.insert(run.trace.local(timer).name.subject);
            }
            StepKind::Send(message) => {
                let name = run.trace.message(message).name;
                wasted += usize::from(
                    ["ordered", "duplicate", "no-stock"].contains(&name.kind) && !finished.insert(name.subject),
                );
            }
            _ => {}
        }
    }

    let Some(Value::Number(stock)) = run.scenario.values.get("stock") else { panic!("a sale has a stock") };
    let unsold = (stock as usize + sent(run, &["expired"])).saturating_sub(sent(run, &["ordered"]));
    // An order that commits just before a crash has no message.
    let unsold = if has_only_late_messages(run) { count(unsold) } else { Reading::AtMost(unsold as u64) };
    vec![("wasted", count(wasted)), ("unsold", unsold)]
}

pub(super) fn of_resharding(run: &ShownRun) -> Readings {
    // A batch that is read again after a fault counts once.
    let mut batches = BTreeMap::new();
    for message in of_kinds(run, &["rows"]) {
        let text = text(message);
        let Some((rows, scanned)) = text.split_once(" rows: [").and_then(|(_, rest)| rest.split_once("scanned: "))
        else {
            continue;
        };
        let (up_to, _) = scanned.split_once("rows: ").unwrap();
        let counts = (rows.matches("RowChange").count() as u64, numbers(scanned, "rows: ")[0]);
        batches.entry((message.name.from, up_to.to_owned())).or_insert(counts);
    }

    let moved: u64 = batches.values().map(|(moved, _)| moved).sum();
    let scanned: u64 = batches.values().map(|(_, scanned)| scanned).sum();
    let share =
        if scanned == 0 { Reading::Absent } else { exactly((100.0 * moved as f64 / scanned as f64).round() as u64) };
    vec![("share-moved", share)]
}
