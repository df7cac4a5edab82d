//! Readings from the states that the nodes show in a replay.

use super::{Amount, Reading, Readings, count, exactly, lasting, longest, ratio, steps, sum};
use faultline_figure::ShownRun;
use faultline_scenario::run::NodeScene;
use faultline_sim::fault::Fault;
use faultline_sim::show::{ConditionKind, Database, Panel};
use faultline_sim::time::Instant;
use faultline_sim::topology::Position;
use faultline_sim::trace::{EventIndex, Step, StepKind, Stretch, StretchKind};
use std::slice;

const PRICE_YUAN: i64 = 30;
/// A longer run is hours of polling, and its states take minutes to read.
const EVENTS_MAX: EventIndex = 20_000;
/// The statuses of a client from its first attempt until it has the lock.
const WAITING: [&str; 5] = ["Acquiring", "Joining", "Waiting", "Needs token", "Rechecking"];

/// The nodes after each event.
fn replay(run: &ShownRun) -> Vec<Vec<NodeScene>> {
    let mut driver = run.replay().unwrap();
    let after = |event| {
        driver.replay_to(run.end_of(event));
        run.node_scenes(driver.world())
    };
    (0..run.len()).map(after).collect()
}

/// The event at which a state begins, and the one that ends it.
type Period = (EventIndex, Option<EventIndex>);

fn periods(states: impl IntoIterator<Item = bool>) -> Vec<Period> {
    let mut periods: Vec<Period> = Vec::new();
    for (event, is_so) in (0..).zip(states) {
        match periods.last_mut() {
            Some((_, to @ None)) if !is_so => *to = Some(event),
            Some((_, None)) => {}
            _ if is_so => periods.push((event, None)),
            _ => {}
        }
    }
    periods
}

fn at(run: &ShownRun, event: EventIndex) -> Instant {
    run.trace.event(event).at
}

fn lengths(run: &ShownRun, periods: &[Period]) -> Vec<Amount> {
    periods.iter().map(|(from, to)| lasting(run, at(run, *from), to.map(|to| at(run, to)))).collect()
}

fn having(nodes: &[NodeScene], kind: ConditionKind) -> usize {
    nodes.iter().flat_map(|node| &node.conditions).filter(|condition| condition.kind == kind).count()
}

/// The time that all conditions of a kind have lasted together.
fn total(run: &ShownRun, replay: &[Vec<NodeScene>], kind: ConditionKind) -> Amount {
    let mut parts = Vec::new();
    for (event, nodes) in (0..).zip(replay) {
        let next = (event + 1 < run.len()).then(|| at(run, event + 1));
        parts.extend(vec![lasting(run, at(run, event), next); having(nodes, kind)]);
    }
    sum(&parts)
}

pub(super) fn of_orders(run: &ShownRun) -> Readings {
    if run.len() > EVENTS_MAX {
        return Vec::new();
    }

    let replay = replay(run);
    let held = total(run, &replay, ConditionKind::Holds);
    let mut all = vec![("blocked", Reading::Is(total(run, &replay, ConditionKind::InDoubt)))];

    // Money that is spent outside any order leaves the rows, but is no mismatch.
    if !run.scenario.faults.iter().any(|fault| matches!(fault, Fault::CustomFault { key: "spend", .. })) {
        all.push(("divergence", Reading::Is(sum(&lengths(run, &periods(mismatches(run)))))));
    }
    if run.scenario.protocol.id() == "tcc" {
        all.extend([("locks-held", exactly(0)), ("set-aside", Reading::AtLeast(held.value))]);
    } else {
        all.push(("locks-held", Reading::Is(held)));
    }
    all
}

/// Whether the ledger's rows of stock and payments differ in value, after each event.
fn mismatches(run: &ShownRun) -> Vec<bool> {
    let change = |database: &Database| -> i64 {
        let rows = database.rows.iter();
        rows.map(|row| row.committed + row.reserved.as_ref().map_or(0, |it| it.frozen) - row.initially).sum()
    };

    let mut differs = false;
    let mut all = Vec::new();
    for event in 0..run.len() {
        let step = run.trace.event(event);
        let is_service = matches!(run.topology.nodes[step.node.index()].position, Position::Service(1 | 2));
        if is_service && matches!(step.kind, StepKind::Durable(_) | StepKind::Inject(_) | StepKind::Start) {
            for panel in run.scene(event).panels {
                if let Panel::Ledger(ledger) = panel
                    && let [stock, payments, ..] = &ledger.databases[..]
                {
                    differs = PRICE_YUAN * change(stock) + change(payments) != 0;
                }
            }
        }
        all.push(differs);
    }
    all
}

pub(super) fn of_leaders(run: &ShownRun) -> Readings {
    let replay = replay(run);
    let kind = if run.scenario.protocol.id() == "raft" { "vote" } else { "prepare" };
    let is_campaign = |event: &EventIndex| {
        let sender = &replay[*event as usize][run.trace.event(*event).node.index()];
        let asks = |step: &Step| matches!(step.kind, StepKind::Send(it) if run.trace.message(it).name.kind == kind);
        run.trace.steps_of(*event).iter().any(asks) && having(slice::from_ref(sender), ConditionKind::Leads) == 0
    };

    let leaders: Vec<usize> = replay.iter().map(|nodes| having(nodes, ConditionKind::Leads)).collect();
    let mut gaps = lengths(run, &periods(leaders.iter().map(|count| *count == 0)));

    // The wait for the first leader is no outage.
    if let Some(first) = gaps.first_mut().filter(|first| !first.is_open) {
        first.value = 0;
    }
    vec![
        ("elections", count((0..run.len()).filter(is_campaign).count())),
        ("without-leader", longest(&gaps)),
        ("two-leaders", Reading::Is(sum(&lengths(run, &periods(leaders.iter().map(|count| *count > 1)))))),
    ]
}

pub(super) fn of_lock(run: &ShownRun) -> Readings {
    let replay = replay(run);
    let clients = run.topology.nodes.iter().take_while(|node| node.name.starts_with('c')).count();
    let is_waiting = |node: &NodeScene| node.role_status.as_ref().is_some_and(|it| WAITING.contains(&&*it.word.en));

    let mut waits = Vec::new();
    let mut grants = Vec::new();
    for client in 0..clients {
        let own = periods(replay.iter().map(|nodes| is_waiting(&nodes[client])));
        let ends = own.iter().filter_map(|(_, to)| *to);
        grants.extend(ends.filter(|end| replay[*end as usize][client].role_status.is_some()));
        waits.extend(lengths(run, &own));
    }

    let polls = steps(run, |kind| matches!(kind, StepKind::Fire(timer) if run.trace.local(timer).name.kind == "retry"));
    let mut all = vec![
        ("longest-wait", longest(&waits)),
        ("grants", count(grants.len())),
        ("messages-per-grant", ratio(run.trace.messages.len(), grants.len())),
        ("polls-per-grant", ratio(polls, grants.len())),
        ("hand-over", Reading::AtMost(waits.iter().max().map_or(0, |wait| wait.value))),
    ];

    // Nobody acts as the holder while some clients wait and the others are down.
    let is_leaderless = |nodes: &Vec<NodeScene>| {
        let clients = &nodes[..clients];
        clients.iter().any(is_waiting) && clients.iter().all(|node| is_waiting(node) || node.role_status.is_none())
    };
    let mut gaps = periods(replay.iter().map(is_leaderless));
    gaps.retain(|(from, _)| grants.iter().any(|grant| grant < from));
    gaps.retain(|(_, to)| to.is_none_or(|to| grants.contains(&to)));
    all.extend(lengths(run, &gaps).iter().map(|gap| ("without-leader", Reading::AtLeast(gap.value))));

    let exclusion = run.verdicts.iter().find(|result| result.property.id == "one-holder").unwrap();
    let overlap = exclusion.turns.first().map_or(0, |first| lasting(run, at(run, *first), None).value.max(1));
    all.push(("two-leaders", Reading::AtMost(overlap)));
    all.extend(of_grants(run));
    all
}

/// A lease expires between two events, so a grant lasts at least until the event before the one that shows its end.
fn of_grants(run: &ShownRun) -> Readings {
    let of_kind = |kind| {
        let stretches = run.trace.stretches.iter();
        stretches.filter(move |it| matches!(&it.what, StretchKind::Condition(condition) if condition.kind == kind))
    };
    let certain = |from: EventIndex, to: Option<EventIndex>| {
        at(run, to.unwrap_or(run.len()) - 1).since(at(run, from)).as_micros()
    };
    let least = |kind| Reading::AtLeast(of_kind(kind).map(|it: &Stretch| certain(it.from, it.to)).sum());

    let mut all =
        vec![("locks-held", least(ConditionKind::Holds)), ("only-believed", least(ConditionKind::BelievesToHold))];
    let outages: Vec<&Stretch> = run.trace.stretches.iter().filter(|it| it.what == StretchKind::Down).collect();
    if outages.is_empty() {
        all.push(("freed-after", Reading::Absent));
    }
    for hold in of_kind(ConditionKind::Holds) {
        let is_within =
            |it: &&&Stretch| it.node == hold.node && (hold.from..hold.to.unwrap_or(run.len())).contains(&it.from);
        if let Some(crash) = outages.iter().find(is_within) {
            all.push(("freed-after", Reading::AtLeast(certain(crash.from, hold.to))));
        }
    }
    all
}
