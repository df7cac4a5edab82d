//! A suggestion does what its label says. Each is applied as the page applies it.

use crate::catalogue::runs;
use faultline::protocols::entry::{Change, Suggestion};
use faultline::scenario::catalogue::Listed;
use faultline::scenario::run::Run;
use faultline::scenario::untriggered::untriggered;
use faultline::state::breaking::offers::{read, suggested_at};
use faultline::state::breaking::purpose::{Purpose, by_effect};
use faultline::state::edit::edit;
use faultline::state::verdict::fails;
use faultline_scenario::edits::Edit;
use std::fmt;

/// The properties that a fix may give up, because that is its lesson: the beginning of the scenario's ID, and the property.
const PRICES: &[(&str, &str)] = &[
    // Without a majority or a replica, a consistent system stops responding.
    ("leader-follower-", "available"),
    ("multi-paxos-", "answered"),
    ("partitioned-register-", "available"),
    ("quorum-store-", "available"),
    ("raft-stale-read", "answered"),
    ("raft-mistake-half-is-enough", "answered"),
    ("raft-mistake-members-too-early", "answered"),
    // After the point of no return, a transaction can only wait for the failing service.
    ("saga-mistake-compensate-after-pivot", "all-or-nothing-in-the-end"),
    ("saga-mistake-compensate-after-pivot", "every-order-is-answered"),
    ("tcc-mistake-cancel-after-failed-confirm", "nothing-stays-reserved"),
    // It refuses or waits where it would otherwise do harm.
    ("cache-under-load-", "recovers"),
    ("database-gap-locks-read-committed", "no-deadlock"),
    ("idempotent-request-row-first", "not-locked-out"),
    ("memcached-lock-last-second", "every-client-is-served"),
    ("service-chain-two-orders", "answered"),
    ("unique-ids-", "in-time"),
    // Each way of storing a session has a failure of its own.
    ("session-half-deleted", "stays-logged-in"),
    ("session-log-out-while-saving", "every-request-answered"),
    // Nothing is lost, but redelivery reorders, and siblings are not linearizable.
    ("ordered-requests-mistake-commit-highest", "in-order"),
    ("quorum-store-mistake-first-sibling", "linearizable"),
    // These runs have no PreVote, so the candidate that loses goes on to depose the one leader.
    ("raft-mistake-term-lost", "healthy-leader-stays"),
    ("raft-mistake-vote-", "healthy-leader-stays"),
];

pub struct Edited {
    pub listed: &'static Listed,
    pub suggestion: &'static Suggestion,
    pub before: &'static Run,
    pub after: Run,
}

impl fmt::Display for Edited {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "{}, “{}”", self.listed.entry.id, self.suggestion.name)
    }
}

fn apply(run: &Run, suggestion: &Suggestion) -> Run {
    let place = || format!("{}, “{}”", run.scenario.origin.unwrap().entry.id, suggestion.name);
    let change = read(run, suggested_at(run, run.story().decisive), suggestion);
    let edited = edit(run, &change.unwrap_or_else(|| panic!("{} changes nothing", place())));
    Run::of(edited.unwrap_or_else(|why| panic!("{}: {why}", place())).scenario)
}

pub fn fails_question(run: &Run) -> bool {
    run.asked().is_some_and(fails)
}

pub fn applied(id: &str, name: &str) -> Run {
    let run = crate::catalogue::run(&format!("1/{id}"));
    let suggestions = run.scenario.origin.unwrap().entry.suggestions;
    apply(&run, suggestions.iter().find(|suggestion| suggestion.name.en == name).unwrap())
}

pub fn edited_runs() -> impl Iterator<Item = Edited> {
    runs().iter().flat_map(|(listed, before)| {
        let edited = move |suggestion| Edited { listed, suggestion, before, after: apply(before, suggestion) };
        listed.entry.suggestions.iter().map(edited)
    })
}

#[test]
fn removing_the_standby_keeps_the_crash() {
    let run = applied("tcc-stand-by-finishes", "Remove the standby");
    assert!(run.scenario.faults.len() == 1 && run.trace.applied(0));
    assert!(fails_question(&run));
}

#[test]
fn the_fix_of_an_early_read_returns_the_committed_value() {
    let run = applied("raft-mistake-reads-too-early", "Append a no-op on election");
    assert!(run.verdicts.iter().all(|result| !fails(result)));
    assert!(
        run.outline().rows.iter().any(|row| row.sentence.en.contains("Reader") && row.label.en.contains("counter = 1"))
    );
}

/// The rules that a suggestion breaks.
fn broken_rules(Edited { listed, suggestion, before, after }: &Edited) -> Vec<String> {
    let edit = Edit::between(before, after);
    let line = Edit::of(after).and_then(|edit| edit.sentence()).map(|line| line.to_string()).unwrap_or_default();
    let has_untriggered = untriggered(after).next().is_some();

    let mut broken = Vec::new();
    let mut require = |holds: bool, rule: &str| broken.extend((!holds).then(|| rule.to_owned()));
    match suggestion.change {
        Change::Protocol(_) => return Vec::new(),
        Change::Fault(_) | Change::Instead(_) => require(!has_untriggered, "every fault triggers"),
        Change::Parameter(..) => {
            let has_all = after.scenario.faults.len() == before.scenario.faults.len();
            require(has_all || line.contains("no longer applies"), "it says that a fault is gone");
            require(!has_untriggered || fails_question(after) || line.contains("no longer triggers"), "it says so");
        }
    }

    let is_named_fix = suggestion.name.en == "Fix the mistake";
    require(!is_named_fix || !fails_question(after), "the mistake is fixed");
    if is_named_fix || (matches!(suggestion.change, Change::Parameter(..)) && by_effect(before, after) == Purpose::Fix)
    {
        for problem in edit.new_problems().map(|result| result.property.id) {
            let is_lesson = PRICES.iter().any(|(id, price)| listed.entry.id.starts_with(id) && *price == problem);
            require(is_lesson, &format!("it has no new problem such as {problem}"));
        }
    }
    broken
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn every_suggestion_does_what_its_label_says() {
        let wrong = |edited: Edited| {
            let broken = broken_rules(&edited);
            (!broken.is_empty()).then(|| format!("{edited}: {}", broken.join("; ")))
        };
        let wrong: Vec<String> = edited_runs().filter_map(wrong).collect();
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
}
