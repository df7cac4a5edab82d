//! Readings from the names of the messages that clients send and receive.

use super::{Amount, Reading, Readings, count, exactly, lasting, longest, ratio, sent, steps, sum};
use faultline_figure::ShownRun;
use faultline_sim::fault::Fault;
use faultline_sim::payload::{Subject, Tone};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{NodeId, StepKind, StretchKind};
use std::collections::{BTreeMap, BTreeSet};

/// From its first attempt to the first thing that ends it.
#[derive(Clone, Copy)]
struct Request {
    client: NodeId,
    subject: Subject,
    kind: &'static str,
    sent: Instant,
    /// When, and by which kind of message or timer.
    ended: Option<(Instant, &'static str)>,
}

impl Request {
    fn wait(&self, run: &ShownRun) -> Amount {
        lasting(run, self.sent, self.ended.map(|(at, _)| at))
    }

    fn is_ended_by(&self, kinds: &[&str]) -> bool {
        self.ended.is_some_and(|(_, kind)| kinds.contains(&kind))
    }
}

/// The requests of the nodes whose names start with a letter of `clients`. One that restarts has forgotten its earlier ones.
fn requests(run: &ShownRun, clients: &str, kinds: &[&str], ends: &[&str]) -> Vec<Request> {
    let mut all: Vec<Request> = Vec::new();
    let mut known: BTreeMap<(NodeId, Subject), usize> = BTreeMap::new();
    for step in
        run.trace.steps.iter().filter(|step| run.topology.name(step.node).starts_with(|first| clients.contains(first)))
    {
        let client = step.node;
        match step.kind {
            StepKind::Start => known.retain(|(own, _), _| *own != client),
            StepKind::Send(message) => {
                let name = run.trace.message(message).name;
                if kinds.contains(&name.kind) && !known.contains_key(&(client, name.subject)) {
                    known.insert((client, name.subject), all.len());
                    all.push(Request { client, subject: name.subject, kind: name.kind, sent: step.at, ended: None });
                }
            }
            StepKind::Deliver(message) => {
                let name = run.trace.message(message).name;
                if let Some(index) = known.get(&(client, name.subject)).filter(|_| ends.contains(&name.kind)) {
                    all[*index].ended.get_or_insert((step.at, name.kind));
                }
            }
            StepKind::Fire(timer) if ends.contains(&run.trace.local(timer).name.kind) => {
                if let Some(latest) = all.iter_mut().rfind(|request| request.client == client) {
                    latest.ended.get_or_insert((step.at, run.trace.local(timer).name.kind));
                }
            }
            _ => {}
        }
    }
    all
}

fn waits(run: &ShownRun, requests: &[Request]) -> Vec<Amount> {
    requests.iter().map(|request| request.wait(run)).collect()
}

/// The nearest rank. An open wait only grows, so it makes this a bound.
fn percentile(mut waits: Vec<Amount>, percent: usize) -> Reading {
    waits.sort_unstable();
    let rank = (waits.len() * percent).div_ceil(100).max(1);
    match waits.get(rank - 1) {
        None => Reading::Absent,
        Some(wait) if waits.iter().any(|wait| wait.is_open) => Reading::AtLeast(wait.value),
        Some(wait) => Reading::Is(*wait),
    }
}

/// A client that crashes stops waiting, and each protocol's client resumes in its own way.
fn has_crashed(run: &ShownRun, requests: &[Request]) -> bool {
    let mut outages = run.trace.stretches.iter().filter(|stretch| stretch.what == StretchKind::Down);
    outages.any(|outage| requests.iter().any(|request| request.client == outage.node))
}

fn written(run: &ShownRun, kind: &str) -> Vec<Instant> {
    let is_record = |step| matches!(step, StepKind::Write(record) if run.trace.local(record).name.kind == kind);
    run.trace.steps.iter().filter(|step| is_record(step.kind)).map(|step| step.at).collect()
}

pub(super) fn of_orders(run: &ShownRun) -> Readings {
    let orders = requests(run, "c", &["order", "begin"], &["result"]);
    let mut decisions: BTreeMap<Subject, Instant> = BTreeMap::new();
    for step in &run.trace.steps {
        if let StepKind::Durable(record) = step.kind
            && matches!(run.trace.local(record).payload.tone(), Tone::Decision(_))
        {
            decisions.insert(run.trace.local(record).name.subject, step.at);
        }
    }

    // A forged message can decide an order that no client has placed.
    decisions.retain(|subject, _| orders.iter().any(|order| order.subject == *subject));

    let mut all = vec![("answer-time", longest(&waits(run, &orders)))];
    for order in &orders {
        let Some(decided) = decisions.get(&order.subject) else { continue };
        all.push(("decision-time", Reading::AtLeast(decided.since(order.sent).as_micros())));
    }
    if let Some((first, last)) = orders.first().zip(decisions.values().max()) {
        let most = (orders.len() as u64 * 10_000_000).div_ceil(last.since(first.sent).as_micros().max(1));
        all.push(("decided-per-second", Reading::AtMost(most)));
    }

    if orders.iter().any(|order| order.ended.is_some()) {
        all.extend([
            ("round-trips", Reading::AtLeast(2)),
            ("round-trips", Reading::AtMost(run.trace.messages.len() as u64)),
        ]);
    } else {
        all.push(("round-trips", Reading::Absent));
    }
    all
}

pub(super) fn of_log(run: &ShownRun) -> Readings {
    let requests = requests(run, "cr", &["add", "read"], &["value"]);
    if has_crashed(run, &requests) {
        return Vec::new();
    }

    let answered = requests.iter().filter(|request| request.ended.is_some()).count();
    let mut all = vec![
        ("answered", count(answered)),
        ("messages-per-answer", ratio(run.trace.messages.len(), answered)),
        ("answer-time", percentile(waits(run, &requests), 50)),
        ("longest-wait", longest(&waits(run, &requests))),
    ];
    all.extend(around_a_partition(run, &requests));
    all
}

pub(super) fn of_register(run: &ShownRun) -> Readings {
    let requests = requests(run, "c", &["read", "write", "delete"], &["value", "done", "refused", "error", "timeout"]);
    around_a_partition(run, &requests)
}

fn around_a_partition(run: &ShownRun, requests: &[Request]) -> Readings {
    let is_served = |request: &Request| request.is_ended_by(&["value", "done"]);
    let ended = |request: &Request| request.ended.map_or(run.trace.end(), |(at, _)| at);
    let partition = run.scenario.faults.iter().find_map(|fault| match fault {
        Fault::Partition { groups, at, lasting, .. } => Some((groups, *at, *lasting)),
        _ => None,
    });

    let acknowledged = requests.iter().filter(|request| request.kind != "read" && is_served(request)).count();
    let mut all = vec![
        ("failed", count(requests.iter().filter(|request| !is_served(request)).count())),
        ("lost", Reading::AtMost(acknowledged as u64)),
    ];
    for (id, is_read, percent) in
        [("read-time", true, 50), ("write-time", false, 50), ("read-time-p99", true, 99), ("write-time-p99", false, 99)]
    {
        let mut by_client: BTreeMap<NodeId, Vec<Amount>> = BTreeMap::new();
        for request in requests.iter().filter(|request| is_served(request) && (request.kind == "read") == is_read) {
            if partition.is_none_or(|(_, cut, _)| ended(request) <= cut) {
                by_client.entry(request.client).or_default().push(request.wait(run));
            }
        }
        let each = by_client.into_values().map(|waits| percentile(waits, percent));
        let each: Vec<Amount> =
            each.filter_map(|it| if let Reading::Is(wait) = it { Some(wait) } else { None }).collect();
        all.push((id, longest(&each)));
    }

    let Some((groups, cut, length)) = partition else { return all };
    let healed = length.map_or(run.trace.end().max(cut), |length| cut + length);
    let minority = groups.iter().min_by_key(|group| group.len()).unwrap();
    for (id, is_minority, is_read) in [
        ("minority-reads", true, Some(true)),
        ("minority-writes", true, Some(false)),
        ("majority-requests", false, None),
    ] {
        let mut affected = 0;
        let mut served = 0;
        for request in requests.iter().filter(|request| minority.contains(&request.client) == is_minority) {
            let is_within = request.sent >= cut && ended(request) <= healed;
            let is_held_up = ended(request) >= healed && request.sent.max(cut) + Span::millis(100) <= healed;
            if is_read.is_none_or(|is_read| is_read == (request.kind == "read")) && (is_within || is_held_up) {
                affected += 1;
                served += u64::from(is_within && is_served(request));
            }
        }
        let percent = (100 * served).checked_div(affected);
        all.push((id, percent.map_or(Reading::Absent, |percent| exactly(percent.max(served.min(1))))));
    }
    all
}

pub(super) fn of_balancer(run: &ShownRun) -> Readings {
    let mut calls: BTreeMap<NodeId, usize> = BTreeMap::new();
    for message in run.trace.messages.iter().filter(|message| message.name.kind == "call") {
        *calls.entry(message.name.to).or_default() += 1;
    }
    let busiest = calls.values().copied().max().unwrap_or(0);
    let providers = run.topology.nodes.iter().filter(|node| node.name.starts_with('p')).count();

    let mut requests = requests(run, "c", &["request"], &["response", "failure"]);
    let mut all = vec![
        ("busiest", ratio(busiest * providers, sent(run, &["call"]))),
        ("at-once", Reading::AtMost(busiest as u64)),
        ("keys-moved", Reading::AtMost(requests.len() as u64)),
    ];

    // A request on a broken connection fails without a message.
    let is_broken = run.trace.steps.iter().any(|step| {
        matches!(step.kind, StepKind::Disconnected(_)) && requests.iter().any(|request| request.client == step.node)
    });
    let failed = requests.iter().filter(|request| request.is_ended_by(&["failure"])).count();
    let unanswered = requests.iter().filter(|request| request.ended.is_none()).count();
    requests.retain(|request| !request.is_ended_by(&["failure"]));
    if is_broken {
        all.push(("failed", Reading::AtMost((failed + unanswered) as u64)));
    } else {
        all.extend([
            ("failed", count(failed)),
            ("latency-median", percentile(waits(run, &requests), 50)),
            ("latency-99", percentile(waits(run, &requests), 99)),
        ]);
    }
    all
}

pub(super) fn of_sessions(run: &ShownRun) -> Readings {
    let between = |from: char, to: char| {
        let names = run.trace.messages.iter().map(|it| [it.name.from, it.name.to].map(|node| run.topology.name(node)));
        names.filter(|[sender, receiver]| sender.starts_with(from) && receiver.starts_with(to)).count()
    };
    let requests =
        requests(run, "u", &["log-in", "add", "view", "log-out"], &["page", "please-log-in", "goodbye", "broken"]);
    let logins = requests.iter().filter(|request| request.is_ended_by(&["please-log-in"])).count();
    let waits = waits(run, &requests);
    let slowest = waits.iter().copied().max().unwrap_or_default();
    let mut all = vec![
        ("between-servers", ratio(between('s', 's'), between('u', 'l'))),
        ("store-commands", ratio(between('s', 'r'), between('u', 'l'))),
        ("logins-lost", Reading::AtMost(logins as u64)),
        ("latency", Reading::AtMost(slowest.value)),
    ];

    // An attacker's replayed request comes from the same browser, and does not count.
    let is_replayed = run.scenario.faults.iter().any(|fault| matches!(fault, Fault::CustomFault { key: "replay", .. }));
    if !is_replayed && !waits.is_empty() && !sum(&waits).is_open && !has_crashed(run, &requests) {
        all.push(("latency", exactly((sum(&waits).value as f64 / waits.len() as f64).round() as u64)));
    }
    all
}

pub(super) fn of_payment(run: &ShownRun) -> Readings {
    let is_store = |node| run.topology.name(node) == "db" || run.topology.name(node).starts_with('r');
    let names = run.trace.messages.iter().map(|message| message.name);
    let calls = names.filter(|name| run.topology.name(name.from).starts_with('s') && is_store(name.to)).count();
    let mut all =
        vec![("store-calls", count(calls)), ("commits", count(steps(run, |kind| matches!(kind, StepKind::Write(_)))))];

    // Each attempt has its own number, so the wait lasts at least until the last one is sent.
    let attempts = requests(run, "c", &["pay", "query", "close"], &[]);
    if let Some((first, last)) = attempts.first().zip(attempts.last()) {
        all.push(("answer-time", Reading::AtLeast(last.sent.since(first.sent).as_micros())));
    }
    all
}

/// A step is an order's insert, update or delete.
pub(super) fn of_steps(run: &ShownRun) -> Readings {
    let mut asked = BTreeSet::new();
    let mut accepted = BTreeMap::new();
    let mut arrived = BTreeMap::new();
    for step in &run.trace.steps {
        let (StepKind::Send(message) | StepKind::Deliver(message)) = step.kind else { continue };
        let name = run.trace.message(message).name;
        if ["accepted", "stored"].contains(&name.kind) && step.node == name.from {
            accepted.insert(name.subject, step.at);
        }
        if !["insert", "update", "delete"].contains(&name.kind) {
            continue;
        }
        match run.topology.name(step.node) {
            "db" => _ = arrived.entry((name.kind, name.subject)).or_insert(step.at),
            client if client.starts_with('c') => _ = asked.insert((name.kind, name.subject)),
            _ => {}
        }
    }

    let most = arrived.values().max().map_or(0, |last| (asked.len() as u64 * 1_000_000).div_ceil(last.as_micros()));
    // An acknowledgement names only its order, so a step has waited at least since the order's last one.
    let wait = |((_, order), at): (&(&str, Subject), &Instant)| Some(at.since(*accepted.get(order)?).as_micros());
    let slowest = arrived.iter().filter_map(wait).max().unwrap_or(0);
    vec![
        ("throughput", Reading::AtMost(most)),
        ("unfinished", Reading::AtMost(asked.len() as u64)),
        ("longest-wait", Reading::AtLeast(slowest)),
    ]
}

pub(super) fn of_sale(run: &ShownRun) -> Readings {
    let results = ["bought", "sold-out", "failed", "accepted", "repeated"];
    let buyers = requests(run, "u", &["buy"], &[&results[..], &["busy"]].concat());
    let refused = requests(run, "u", &["buy"], &["busy"]).iter().filter(|buyer| buyer.ended.is_some()).count();
    let answered = requests(run, "u", &["buy"], &results).iter().filter(|buyer| buyer.ended.is_some()).count();
    let mut all = vec![("refused", Reading::AtMost(refused as u64)), ("answered", Reading::AtMost(answered as u64))];

    // A buyer who has given up does not wait for the late response.
    let gives_up = |kind| matches!(kind, StepKind::Fire(timer) if run.trace.local(timer).name.kind == "give-up");
    if steps(run, gives_up) == 0 {
        let slowest = waits(run, &buyers).into_iter().max().unwrap_or_default();
        all.push(("longest-wait", Reading::AtLeast(slowest.value)));
    }
    all
}

pub(super) fn of_resharding(run: &ShownRun) -> Readings {
    let mut writes = Vec::new();
    let mut pending = BTreeMap::new();
    for step in run.trace.steps.iter().filter(|step| run.topology.name(step.node).starts_with('c')) {
        match step.kind {
            StepKind::Start => _ = pending.remove(&step.node),
            StepKind::Send(it) if ["insert", "update", "delete"].contains(&run.trace.message(it).name.kind) => {
                pending.entry(step.node).or_insert(step.at);
            }
            StepKind::Deliver(it) if ["written", "zero-rows"].contains(&run.trace.message(it).name.kind) => {
                writes.extend(pending.remove(&step.node).map(|sent| step.at.since(sent).as_micros()));
            }
            _ => {}
        }
    }

    let since = |first: Option<&Instant>, last: Option<&Instant>| {
        first.zip(last).map_or(0, |(first, last)| last.since(*first).as_micros())
    };
    let checkpoints = written(run, "checkpoint");
    let stop = written(run, "read-only").first().copied();
    let stopped = stop.map_or(0, |stop| lasting(run, stop, None).value);
    vec![
        ("longest-wait", Reading::AtLeast(writes.into_iter().max().unwrap_or(0))),
        ("move-time", Reading::AtLeast(since(checkpoints.first(), checkpoints.last()))),
        ("writes-stopped", Reading::AtLeast(stopped.min(1))),
        ("writes-stopped", Reading::AtMost(stopped)),
    ]
}
