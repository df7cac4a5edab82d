//! Seata AT's costs, for the comparison of transaction schemes.
//!
//! A branch's data is durable after phase one, so a commit is complete once the TC records it, and a rollback once the
//! TC records that every branch is undone. A branch counts as locked from its successful registration request, which
//! it sends under the row lock, and as in doubt while it has the global lock.

use faultline_check::measure::transactions::{self, Commit, Scheme};
use faultline_check::measure::{Finished, Interval, Measure, Total};
use faultline_program::trace::{content, durable_field};
use faultline_sim::fault::Fault;
use faultline_sim::sorted::SortedMap;
use faultline_sim::time::Instant;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{LocalIndex, Message, NodeId, StepKind, Trace};

const SCHEME: Scheme = Scheme { result: "global_commit-reply", commit: Commit::Atomic, balance: None };
/// The services whose rows must match, each with the yuan that one unit of a row is worth.
const BALANCED: [(&str, i64); 2] = [("stock", 30), ("payments", 1)];
const INITIAL_VALUE: i64 = 100;

/// The measures of every transaction scheme, with the values that only this program's fields can tell.
pub(crate) fn measures(run: &Finished) -> Vec<Measure> {
    let History { transactions, locks, beginning, mismatches, .. } = History::read(run.trace, run.topology, run.faults);
    // The TM never uses the XID of a duplicated or unanswered GlobalBegin.
    let orders = || transactions.values().filter(|transaction| transaction.calls > 0);
    let unbegun = beginning.map(|requested| run.duration(requested, None));
    let longest = |end: fn(&Transaction) -> Option<Instant>| {
        Total::longest(orders().map(|order| run.duration(order.requested, end(order))).chain(unbegun))
    };
    let answered = orders().filter(|order| order.answered.is_some());
    let chain = answered.map(|order| 2 * (1 + order.calls)).max();

    let completions = || orders().filter_map(|order| order.completed);
    let is_unfinished = beginning.is_some() || orders().any(|order| order.completed.and(order.answered).is_none());
    let last = if is_unfinished { None } else { completions().max() };
    let first = orders().map(|order| order.requested).chain(beginning).min();
    let rate = first.map(|first| run.per_second(10 * completions().count() as u64, first, last));

    let totals = [
        ("round-trips", Total { value: chain, goes_on: false }),
        ("answer-time", longest(|order| order.answered)),
        ("locks-held", Total::sum(locks.iter().map(|lock| run.duration(lock.requested, lock.released)))),
        ("decision-time", longest(|order| order.completed)),
        ("decided-per-second", rate.unwrap_or_default()),
        ("blocked", Total::sum(locks.iter().map(|lock| run.duration(lock.granted, lock.released)))),
        ("divergence", run.covered(mismatches)),
    ];
    let replace = |generic: Measure| match totals.iter().find(|(id, _)| *id == generic.id) {
        Some(&(id, total)) => run.measure(id, generic.name, generic.unit, total),
        None => generic,
    };
    transactions::measures(run, &SCHEME).into_iter().map(replace).collect()
}

struct Transaction {
    requested: Instant,
    /// The requests between GlobalBegin and the TM's result. No two run in parallel.
    calls: u64,
    completed: Option<Instant>,
    answered: Option<Instant>,
}

struct Lock {
    key: String,
    requested: Instant,
    granted: Instant,
    released: Option<Instant>,
}

#[derive(Default)]
struct History {
    /// By XID.
    transactions: SortedMap<String, Transaction>,
    locks: Vec<Lock>,
    /// Since when the TM has been waiting for the response to a GlobalBegin.
    beginning: Option<Instant>,
    /// What the orders have added to each balanced service, in yuan, and when that did not add up to zero.
    changes: [i64; 2],
    mismatches: Vec<Interval>,
}

impl History {
    fn read(trace: &Trace, topology: &Topology, faults: &[Fault]) -> History {
        let mut history = History::default();
        let tc = topology.named("tc");
        // Each node's records, with the time at which the TC's latest request was sent.
        let mut logs: SortedMap<NodeId, Vec<(LocalIndex, Instant)>> = SortedMap::new();
        let mut requested = Instant::START;
        for step in &trace.steps {
            let is_tc = Some(step.node) == tc;
            let unsynced = logs.entry(step.node).or_default();
            let mut durable = 0;
            match step.kind {
                StepKind::Send(index) => history.sent(topology, trace.message(index), step.at),
                StepKind::Deliver(index) if is_tc => requested = trace.steps[trace.message(index).sent as usize].at,
                StepKind::Deliver(index) => history.delivered(topology, trace.message(index), step.at),
                StepKind::Write(record) => unsynced.push((record, requested)),
                StepKind::Durable(last) => {
                    durable = unsynced.iter().position(|(record, _)| *record == last).map_or(0, |index| index + 1);
                }
                StepKind::Inject(fault) => match faults.get(usize::from(fault)) {
                    Some(Fault::Crash { .. }) => durable = unsynced.len(),
                    Some(Fault::PowerLoss { kept, .. }) => {
                        unsynced.truncate(*kept as usize);
                        durable = unsynced.len();
                    }
                    _ => {}
                },
                _ => {}
            }
            for (record, requested) in unsynced.drain(..durable) {
                let keys = |field| durable_field(topology, step.node, &*trace.local(record).payload, field);
                if is_tc {
                    history.update_transactions(&keys("branches"), requested, step.at);
                    history.update_locks(keys("locks"), requested, step.at);
                } else if let Some(service) = BALANCED.iter().position(|(name, _)| *name == topology.name(step.node)) {
                    history.update_balance(service, &keys("rows"), &keys("restocked"), step.at);
                }
            }
        }
        history
    }

    /// The transaction that a message names first, unless the TM already has its result.
    fn unanswered(&mut self, topology: &Topology, message: &Message) -> Option<&mut Transaction> {
        let xid = content(topology, message).first()?.split(',').next()?.to_owned();
        self.transactions.get_mut(&xid).filter(|transaction| transaction.answered.is_none())
    }

    fn sent(&mut self, topology: &Topology, message: &Message, at: Instant) {
        if message.name.kind == "global_begin" {
            self.beginning.get_or_insert(at);
        }

        let calls = ["update", "branch_register", "global_commit", "global_rollback", "branch_rollback"];
        if calls.contains(&message.name.kind)
            && let Some(transaction) = self.unanswered(topology, message)
        {
            transaction.calls += 1;
        }
    }

    fn delivered(&mut self, topology: &Topology, message: &Message, at: Instant) {
        if message.name.kind == "global_begin-reply" {
            self.beginning = None;
        }
        if matches!(message.name.kind, "global_commit-reply" | "global_rollback-reply")
            && let Some(transaction) = self.unanswered(topology, message)
        {
            transaction.answered = Some(at);
        }
    }

    fn update_transactions(&mut self, incomplete: &[String], requested: Instant, at: Instant) {
        for xid in incomplete {
            let new = Transaction { requested, calls: 0, completed: None, answered: None };
            self.transactions.entry(xid.clone()).or_insert(new);
        }
        for (xid, transaction) in self.transactions.iter_mut() {
            if !incomplete.contains(xid) {
                transaction.completed.get_or_insert(at);
            }
        }
    }

    fn update_balance(&mut self, service: usize, rows: &[String], restocked: &[String], at: Instant) {
        let sum = |values: &[String]| values.iter().filter_map(|value| value.parse::<i64>().ok()).sum::<i64>();
        let change = sum(rows) - sum(restocked) - INITIAL_VALUE * rows.len() as i64;
        self.changes[service] = change * BALANCED[service].1;

        let is_balanced = self.changes.iter().sum::<i64>() == 0;
        match self.mismatches.last_mut().filter(|last| last.to.is_none()) {
            Some(open) if is_balanced => open.to = Some(at),
            None if !is_balanced => self.mismatches.push(Interval { from: at, to: None }),
            _ => {}
        }
    }

    fn update_locks(&mut self, mut keys: Vec<String>, requested: Instant, at: Instant) {
        for lock in self.locks.iter_mut().filter(|lock| lock.released.is_none()) {
            if keys.contains(&lock.key) {
                keys.retain(|key| *key != lock.key);
            } else {
                lock.released = Some(at);
            }
        }
        self.locks.extend(keys.into_iter().map(|key| Lock { key, requested, granted: at, released: None }));
    }
}

#[cfg(test)]
mod tests {
    use faultline_check::measure::Extent;
    use faultline_testkit::{Catalogue, Run, measure, measured, scenario};

    fn run(query: &str) -> Run {
        Run::of(scenario(Catalogue(crate::PROTOCOLS), &format!("1/seata-at?services=3&fsync=500us&{query}")))
    }

    #[track_caller]
    fn assert_costs(query: &str, expected: &[(&str, u64)]) {
        let run = run(query);
        let actual: Vec<_> = expected.iter().map(|&(id, _)| (id, measured(&run, id))).collect();
        assert_eq!(actual, expected);
    }

    /// GlobalBegin and GlobalCommit take 2.5 ms each, and a branch 5 ms. The branches register at 3.5, 8.5 and 13.5 ms
    /// and get their locks 1.5 ms later. The commit is durable at 19 ms. Payments commits one branch later than Stock.
    #[test]
    fn a_commit_holds_locks_until_the_tc_records_it() {
        let expected = [
            ("messages", 2 + 3 * 4 + 2 + 3 * 2),
            ("round-trips", 2 + 3 * 4 + 2),
            ("answer-time", 20_000),
            ("fsyncs", 1 + 3 * 2 + 1 + 3),
            ("locks-held", 15_500 + 10_500 + 5_500),
            ("decision-time", 19_000),
            ("decided-per-second", 526),
            ("blocked", 14_000 + 9_000 + 4_000),
            ("divergence", 5_000),
        ];
        assert_costs("", &expected);
    }

    /// The TM learns of the failure at 9.5 ms. The decision is durable at 11 ms, and the release of Stock's lock at 14.
    /// Stock's own commit is durable at 6.5 ms, and its undoing at 12.5.
    #[test]
    fn a_rollback_holds_locks_until_the_branch_is_undone() {
        let expected =
            [("answer-time", 15_000), ("locks-held", 10_500), ("decision-time", 14_000), ("divergence", 6_000)];
        assert_costs("decline=on", &expected);
    }

    #[test]
    fn sequential_orders_are_timed_separately() {
        assert_costs("orders=2", &[("answer-time", 20_000), ("round-trips", 16), ("locks-held", 2 * 31_500)]);
    }

    #[test]
    fn a_failed_rollback_holds_its_lock_forever() {
        assert_eq!(measure(&run("decline=on&outside=write"), "locks-held").extent, Extent::ForEver);
    }
}
