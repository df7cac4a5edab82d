//! The loop of finding, fixing and searching again, with real searches.

use super::command::Command;
use super::design::{own_run, without_counterexample};
use super::inquiry::{SubmittedTask, Trigger};
use crate::address::{self, CATALOGUE};
use crate::program::rerun;
use crate::{Action, Browser, Change, State, Theme};
use faultline_scenario::assumed::Assumed;
use faultline_scenario::link::Link;
use faultline_scenario::program::{EXAMPLES, carried, compile};
use faultline_search::Verdict;
use faultline_search::share::Share;
use faultline_text::Language;
use faultline_worker::work::Work;

fn page(link: &str) -> State {
    address::first(link, Browser { language: Language::English, theme: Theme::Auto, still: true, framed: false })
}

fn after(state: &State, command: Command) -> State {
    state.after(Action::Explore(command)).expect("the command applies")
}

/// Runs the requested search until it ends or the state is as wanted.
fn search_until(mut state: State, is_wanted: impl Fn(&State) -> bool) -> State {
    let inquiry = state.inquiry.clone().expect("a search is requested");
    let mut work = Work::begin(&inquiry.asked.task, Share::WHOLE, CATALOGUE).expect("a valid task");
    loop {
        let done = work.advance(20_000);
        let answer = Box::new(work.answer());
        state = after(&state, Command::Hear { number: inquiry.number, answer, done, took_micros: 0 });
        if done || is_wanted(&state) {
            return state;
        }
    }
}

fn verdict(state: &State, property: &str) -> Option<Verdict> {
    Some(state.inquiry.as_ref()?.answer.as_ref()?.verdicts()?.row(property)?.verdict)
}

/// The payment example with its counterexample on the screen, while the search goes on.
fn charged_twice() -> State {
    let state = search_until(page("1/own?view=search"), |state| state.bench.beside.is_some());
    assert!(state.bench.beside.is_some() && !state.bench.run.scenario.faults.is_empty());
    state
}

fn apply_fix(state: &State, property: Option<&str>) -> (String, State) {
    let fix = state.default_search().and_then(|search| search.fix(property)).expect("a fix is offered").clone();
    (fix.name.en.to_string(), state.after(Action::Try(fix.name, fix.change)).unwrap())
}

fn is_searching_the_run(state: &State) -> bool {
    let search = state.default_search().expect("the result is open");
    search.is_in_progress() && search.answer.is_none() && search.asked.scenario == state.bench.run.scenario
}

#[test]
fn a_fix_changes_the_design_drops_the_counterexample_and_survives_a_reload() {
    let shown = charged_twice();
    for state in [after(&shown, Command::Keep), shown] {
        let fixed = state.after(Action::Change(Change::Set("send-key", faultline_protocol::Value::Choice("on"))));
        let fixed = fixed.unwrap();
        assert!(fixed.bench.beside.is_none() && fixed.bench.run.scenario.faults.is_empty());
        assert!(is_searching_the_run(&fixed));
        let reloaded = page(&address::of(&fixed));
        assert!(reloaded.bench.run.scenario == fixed.bench.run.scenario && is_searching_the_run(&reloaded));
    }
}

#[test]
fn undoing_a_fix_searches_the_old_design_again() {
    let (name, fixed) = apply_fix(&charged_twice(), None);
    assert_eq!(name, "Turn on SEND_KEY");
    let undone = fixed.after(Action::Undo).unwrap();
    assert!(undone.bench.run.scenario == page("1/own").bench.run.scenario && is_searching_the_run(&undone));
}

#[test]
fn an_edited_program_is_searched_without_the_counterexample() {
    let state = charged_twice();
    let edited = compile(&format!("{}# edited\n", EXAMPLES[0].source)).unwrap();
    let design = carried(&without_counterexample(&state.bench), edited);
    let state = state.after(rerun(&state.bench, design)).unwrap();
    assert!(state.bench.run.scenario.faults.is_empty() && is_searching_the_run(&state));
}

#[test]
fn editing_a_counterexample_keeps_it_and_opens_no_other() {
    let state = charged_twice();
    let again = Change::Add(state.bench.run.scenario.faults.clone());
    let state = state.after(Action::Inject(again)).unwrap();
    assert_eq!(state.default_search().unwrap().trigger, Trigger::FaultEdit);
    let state = search_until(state, |state| verdict(state, "charged-once") == Some(Verdict::Violated));
    assert!(state.bench.beside.is_none());
}

#[test]
fn a_dismissed_counterexample_does_not_reopen_with_the_next_report() {
    let state = after(&charged_twice(), Command::Return);
    let state = search_until(state, |state| verdict(state, "charged-once") == Some(Verdict::Violated));
    assert!(state.bench.beside.is_none());
}

#[test]
fn a_search_from_a_counterexample_is_about_the_design() {
    assert!(SubmittedTask::default_search(&charged_twice().bench, None).scenario.faults.is_empty());
}

#[test]
fn an_edited_assumption_decides_the_verdict() {
    let state = charged_twice().after(Action::Change(Change::Assume(Assumed::Faults(0)))).unwrap();
    assert!(address::of(&state).contains("assume.faults=0"));
    assert_eq!(verdict(&search_until(state, |_| false), "charged-once"), Some(Verdict::Verified));
}

#[test]
fn edits_are_not_searched_once_the_result_is_closed_or_in_an_embed() {
    let closed = after(&charged_twice(), Command::CloseResult);
    assert!(closed.after(Action::Change(Change::Seed(7))).unwrap().inquiry.is_none());
    for link in ["1/own?view=search&embed=1", "1/own?view=search&readonly=1"] {
        assert!(page(link).inquiry.is_none(), "{link}");
    }
}

#[test]
fn a_counterexample_is_about_its_own_property_and_has_no_idle_fault() {
    let state = search_until(page("1/leader-follower-semi-sync?view=search"), |state| state.bench.beside.is_some());
    let run = &state.bench.run;
    assert_eq!(run.asked().unwrap().property.id, "writes-kept");
    assert_eq!(faultline_scenario::untriggered::untriggered(run).count(), 0);
}

mod slow {
    use super::*;

    /// Applies the fixes that are offered for a property, and returns the final link and verdict.
    fn fixed(link: &str, property: &str) -> (String, Option<Verdict>) {
        let is_violated = |state: &State| verdict(state, property) == Some(Verdict::Violated);
        let mut state = search_until(page(&format!("{link}&view=search")), is_violated);
        assert!(is_violated(&state), "{link}");
        while state.default_search().and_then(|it| it.fix(Some(property))).is_some_and(|fix| fix.property == property) {
            state = search_until(apply_fix(&state, Some(property)).1, is_violated);
        }
        (Link::of(own_run(&state.bench).0.scenario.clone()).to_string(), verdict(&state, property))
    }

    /// The remedies are those of each product's documentation.
    #[test]
    #[ignore = "slow"]
    fn the_offered_fixes_lead_to_the_known_remedy() {
        for (link, property, remedies) in [
            ("1/kafka-replication-acks-all?min-isr=1", "no-loss", &["min-isr=2"][..]),
            ("1/redis-lock-watchdog?", "no-stale-write", &["fencing=on", "append-only=always"]),
            ("1/redis-lock-pause?", "no-stale-write", &["fencing=on", "append-only=always"]),
            ("1/redis-sentinel-min-replicas?", "no-lost-write", &["wait=1"]),
            ("1/leader-follower-semi-sync?timeout=2s", "writes-kept", &["unconfirmed=wait"]),
        ] {
            let (fixed, verdict) = fixed(link, property);
            assert!(remedies.iter().all(|remedy| fixed.contains(remedy)), "{fixed}");
            assert_eq!(verdict, Some(Verdict::NoViolationFound), "{fixed}");
        }
    }

    /// A delete or an update can always be lost, so only the TTL bounds staleness.
    #[test]
    #[ignore = "slow"]
    fn no_fix_makes_cache_aside_converge_before_the_ttl() {
        let (fixed, verdict) = fixed("1/cache-beside-database-late-fill?", "cache-agrees");
        assert!(fixed.contains("way="), "{fixed}");
        assert_eq!(verdict, Some(Verdict::Violated), "{fixed}");
    }
}
