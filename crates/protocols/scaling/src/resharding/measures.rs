//! Measures computed from the trace, the same for every strategy.

use super::message::{Message, Reply, ShardReport, Timer};
use super::mover::{Checkpoint, Stage};
use super::operations::{ADD_SHARD, REMOVE_SHARD};
use super::queries::Found;
use super::settings::{Placement, Settings, ShardKey};
use super::store::Record;
use faultline_check::measure::{Finished, Measure, Total, Unit};
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::trace::Ending;

pub(super) fn measures(run: &Finished) -> Vec<Measure> {
    let trace = run.trace;
    let line = |id, en, zh, unit, total| run.measure(id, Text::new(en, zh), unit, total);
    let count = |id, en, zh, value| line(id, en, zh, Unit::Count, Total { value, goes_on: false });
    let share = |id, en, zh, part, whole| line(id, en, zh, Unit::Percent, percent(part, whole));
    let sent = || trace.messages.iter().filter_map(|message| Some((message.name.from, message.payload.get()?)));

    // A batch that is read again after a fault counts once.
    let mut batches = SortedMap::new();
    let mut redirections = 0;
    let mut queries = 0;
    let mut rows_sent = 0;
    let mut tables = SortedMap::new();
    for (from, message) in sent() {
        match message {
            Message::Report { report: ShardReport::Rows { rows, scanned, .. }, .. } => {
                batches.entry((scanned.up_to, from)).or_insert((rows.len() as u64, u64::from(scanned.rows)));
            }
            Message::Reply { reply: Reply::Moved { .. } | Reply::Ask(_), .. } => redirections += 1,
            Message::Query(_) => queries += 1,
            Message::Found(Found::Rows(rows)) => rows_sent += rows.len() as u64,
            Message::Found(Found::Counts(counts)) => drop(tables.insert(from, counts)),
            _ => {}
        }
    }
    let (moved, scanned) = batches.values().fold((0, 0), |sum, batch| (sum.0 + batch.0, sum.1 + batch.1));
    let shards = || tables.values().map(|counts| u64::from(counts.iter().sum::<u32>()));
    let tables_that = |are_used: bool| {
        let all = tables.values().flat_map(|counts| counts.iter());
        (!tables.is_empty()).then(|| all.filter(|rows| (**rows > 0) == are_used).count() as u64)
    };
    let fullest = shards().max().unwrap_or(0);
    vec![
        share("share-moved", "Share of rows moved", "迁移的数据占比", moved, scanned),
        count("rows-moved", "Rows moved", "迁移的行数", Some(moved)),
        line("writes-stopped", "Write downtime", "停写时长", Unit::Micros, writes_stopped(run)),
        line("longest-wait", "Longest write wait", "写入最长等待时间", Unit::Micros, longest_wait(run)),
        line("move-time", "Migration time", "迁移总耗时", Unit::Micros, move_time(run)),
        count("redirections", "Redirects (MOVED, ASK)", "重定向次数（MOVED、ASK）", Some(redirections)),
        count("shards-asked", "Shards queried", "查询访问的分片数", (queries > 0).then_some(queries)),
        count("rows-sent", "Rows returned by shards", "各分片返回的总行数", (queries > 0).then_some(rows_sent)),
        share("fullest-shard", "Share of rows on the largest shard", "最大分片的数据占比", fullest, shards().sum()),
        count("tables-used", "Non-empty tables", "有数据的表", tables_that(true)),
        count("tables-empty", "Empty tables", "空表", tables_that(false)),
    ]
}

fn percent(part: u64, whole: u64) -> Total {
    Total { value: (100 * part + whole / 2).checked_div(whole), goes_on: false }
}

/// From N shards to M, modulo placement keeps a row with probability N / lcm(N, M); otherwise only the new shards'
/// share moves.
pub(super) fn expected_share(settings: &Settings) -> Option<Measure> {
    let before = u64::from(settings.shards);
    let after = u64::from(settings.all_shards());
    let whole = match settings.placed_by() {
        Placement::Modulo => (1..=before).map(|times| times * after).find(|multiple| multiple % before == 0)?,
        Placement::Ring | Placement::Slots => after,
    };
    let name = Text::new("Theoretical value", "理论值");
    let share = percent(whole - before, whole);
    let applies = settings.added > 0 && settings.shard_key == ShardKey::Id;
    applies.then(|| Measure::of("share-expected", name, Unit::Percent, share, Ending::Quiescent))
}

/// Total time during which at least one shard was read-only.
fn writes_stopped(run: &Finished) -> Total {
    let trace = run.trace;
    let mut stopped = SortedSet::new();
    let mut since = Instant::START;
    let mut total = 0;
    for step in &trace.steps {
        let StepKind::Write(record) = step.kind else { continue };
        if !stopped.is_empty() {
            total += step.at.since(since).as_micros();
        }
        since = step.at;
        match trace.local(record).payload.get() {
            Some(Record::ReadOnly) => stopped.insert(step.node),
            Some(Record::Routing(_)) => stopped.remove(&step.node),
            _ => continue,
        };
    }
    if stopped.is_empty() { Total::of(total) } else { Total::sum([Total::of(total), run.duration(since, None)]) }
}

/// The longest time from sending a write to its response, including redirects.
fn longest_wait(run: &Finished) -> Total {
    let trace = run.trace;
    let mut began = SortedMap::new();
    let mut waits = Vec::new();
    let is_limit = |timer| trace.local(timer).payload.get() == Some(&Timer::Limit);
    for step in &trace.steps {
        match step.kind {
            StepKind::Set(timer) if is_limit(timer) => drop(began.insert(step.node, step.at)),
            StepKind::Deliver(message) => {
                if let Some(Message::Reply { request, reply: Reply::Written(_) | Reply::ZeroRows }) =
                    trace.message(message).payload.get()
                    && request.verb.is_first_write()
                {
                    waits.extend(began.remove(&step.node).map(|began| run.duration(began, Some(step.at))));
                }
            }
            _ => {}
        }
    }
    for (client, began) in &began {
        let crash = run.outages(*client).map(|outage| outage.from).find(|crash| crash >= began);
        waits.push(run.duration(*began, crash));
    }
    Total::longest(waits)
}

/// In a sandbox, the duration of the latest migration.
fn move_time(run: &Finished) -> Total {
    let Finished { trace, faults, .. } = *run;
    let is_start = |fault: u16| {
        matches!(faults.get(usize::from(fault)), Some(Fault::CustomFault { key: ADD_SHARD | REMOVE_SHARD, .. }))
    };
    let start = trace.steps.iter().rfind(|step| matches!(step.kind, StepKind::Inject(fault) if is_start(fault)));
    let began = start.map_or(Instant::START, |step| step.at);

    let last = trace.locals.iter().rev().find_map(|local| Some((local.due, local.payload.get::<Checkpoint>()?.stage)));
    match last {
        Some((at, Stage::Done)) => Total::of(at.since(began).as_micros()),
        Some(_) => run.duration(began, None),
        None => Total::default(),
    }
}
