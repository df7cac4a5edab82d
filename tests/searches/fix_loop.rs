//! The loop of finding, fixing and searching again, with real searches.

use faultline_protocol::Value;
use faultline_scenario::Scenario;
use faultline_scenario::assumed::Assumed;
use faultline_scenario::link::{Link, Picture};
use faultline_scenario::program::{EXAMPLES, carried, compile};
use faultline_search::Verdict;
use faultline_search::share::Share;
use faultline_state::ScenarioEdit;
use faultline_state::address;
use faultline_state::address::CATALOGUE;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::design::{own_run, without_counterexample};
use faultline_state::exploring::fixes::FixStatus;
use faultline_state::exploring::inquiry::{SubmittedTask, Trigger, for_worker};
use faultline_state::program::rerun;
use faultline_state::verdict::fails;
use faultline_state::{Action, Browser, State, Theme};
use faultline_text::Language;
use faultline_worker::work::{Task, Work};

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
    let state = search_until(page("1/own?view=search"), |state| state.player.saved_run.is_some());
    assert!(state.player.saved_run.is_some() && !state.player.run.scenario.faults.is_empty());
    state
}

fn apply_fix(state: &State, property: Option<&str>) -> (String, State) {
    let fix = state.default_search().and_then(|search| search.fix(property)).expect("a fix is offered").clone();
    (fix.name.en.to_string(), state.after(Action::Try(fix.name, fix.change)).unwrap())
}

fn is_searching_the_run(state: &State) -> bool {
    let search = state.default_search().expect("the result is open");
    search.is_in_progress() && search.answer.is_none() && search.asked.scenario == state.player.run.scenario
}

#[test]
fn a_fix_replays_the_counterexample_while_the_design_is_searched() {
    let shown = charged_twice();
    let faults = shown.player.run.scenario.faults.clone();
    for state in [after(&shown, Command::Keep), shown] {
        let fixed = state.after(Action::Change(ScenarioEdit::Set("send-key", Value::Choice("on")))).unwrap();
        let run = &fixed.player.run;
        assert!(fixed.player.saved_run.is_none() && run.scenario.faults == faults && run.trace.applied(0));
        assert!(!run.verdicts.iter().any(fails) && run.origin().unwrap().verdicts.iter().any(fails));

        let search = fixed.default_search().unwrap();
        assert!(search.is_in_progress() && search.asked.scenario.faults.is_empty());
        assert_eq!(search.asked.scenario.values, run.scenario.values);

        let paired = fixed.after(Action::Picture(Picture::Pair)).unwrap();
        assert_eq!(paired.default_search().unwrap().number, search.number);
        let shared = page(&address::to_share(&paired, false).to_string());
        assert!(shared.player.run.scenario == run.scenario && shared.diagram() == Picture::Pair);

        let reloaded = page(&address::of(&fixed));
        assert!(reloaded.player.run.scenario == search.asked.scenario && is_searching_the_run(&reloaded));
    }
}

#[test]
fn undoing_a_fix_searches_the_old_design_again() {
    let (name, fixed) = apply_fix(&charged_twice(), None);
    assert_eq!(name, "Turn on SEND_KEY");
    let undone = fixed.after(Action::Undo).unwrap();
    assert!(undone.player.run.scenario == page("1/own").player.run.scenario && is_searching_the_run(&undone));
}

#[test]
fn an_edited_program_is_searched_without_the_counterexample() {
    let state = charged_twice();
    let edited = compile(&format!("{}# edited\n", EXAMPLES[0].source)).unwrap();
    let design = carried(&without_counterexample(&state.player), edited);
    let state = state.after(rerun(&state.player, design)).unwrap();
    assert!(state.player.run.scenario.faults.is_empty() && is_searching_the_run(&state));
}

#[test]
fn editing_a_counterexample_keeps_it_and_opens_no_other() {
    let state = charged_twice();
    let again = ScenarioEdit::Add(state.player.run.scenario.faults.clone());
    let state = state.after(Action::Inject(again)).unwrap();
    assert_eq!(state.default_search().unwrap().trigger, Trigger::FaultEdit);
    let state = search_until(state, |state| verdict(state, "charged-once") == Some(Verdict::Violated));
    assert!(state.player.saved_run.is_none());
}

#[test]
fn a_dismissed_counterexample_does_not_reopen_with_the_next_report() {
    let state = after(&charged_twice(), Command::Return);
    let state = search_until(state, |state| verdict(state, "charged-once") == Some(Verdict::Violated));
    assert!(state.player.saved_run.is_none());
}

#[test]
fn a_search_from_a_counterexample_is_about_the_design() {
    assert!(SubmittedTask::default_search(&charged_twice().player, None).scenario.faults.is_empty());
}

#[test]
fn an_edited_assumption_decides_the_verdict() {
    let state = charged_twice().after(Action::Change(ScenarioEdit::Assume(Assumed::Faults(0)))).unwrap();
    assert!(address::of(&state).contains("assume.faults=0"));
    assert_eq!(verdict(&search_until(state, |_| false), "charged-once"), Some(Verdict::Verified));
}

#[test]
fn edits_are_not_searched_once_the_result_is_closed_or_in_an_embed() {
    let closed = after(&charged_twice(), Command::CloseResult);
    assert!(closed.after(Action::Change(ScenarioEdit::Seed(7))).unwrap().inquiry.is_none());
    for link in ["1/own?view=search&embed=1", "1/own?view=search&readonly=1"] {
        assert!(page(link).inquiry.is_none(), "{link}");
    }
}

#[test]
fn a_counterexample_is_about_its_own_property_and_has_no_idle_fault() {
    let state = search_until(page("1/leader-follower-semi-sync?view=search"), |state| state.player.saved_run.is_some());
    let run = &state.player.run;
    assert_eq!(run.asked().unwrap().property.id, "writes-kept");
    assert_eq!(faultline_scenario::untriggered::untriggered(run).count(), 0);
}

/// Runs the requested search with a small budget, which the checks of its fixes inherit.
fn search_briefly(state: &State) -> State {
    search_within(state, 20_000)
}

fn search_within(state: &State, steps_max: u64) -> State {
    let mut asked = state.default_search().expect("the result is open").asked.clone();
    let Task::DefaultSearch(request) = &mut asked.task else { unreachable!() };
    request.steps_max = steps_max;
    search_until(after(state, Command::Ask(Box::new(asked))), |_| false)
}

/// Runs the checks of the fixes, as the page's worker does.
fn check_fixes(mut state: State) -> State {
    while let Some(check) = for_worker(&state).cloned() {
        assert!(check.is_fix_check());
        let mut work = Work::begin(&check.asked.task, Share::WHOLE, CATALOGUE).expect("a valid task");
        while for_worker(&state) == Some(&check) {
            let done = work.advance(2_000);
            let report = Command::Hear { number: check.number, answer: Box::new(work.answer()), done, took_micros: 0 };
            state = state.after(Action::Explore(report)).unwrap_or(state);
        }
    }
    state
}

fn checked(link: &str) -> State {
    check_fixes(search_briefly(&page(link)))
}

/// The name and the status of the fix for exactly this property.
fn offer<'a>(state: &'a State, property: &str) -> Option<(&'a str, FixStatus)> {
    let search = state.default_search()?;
    let fix = search.fix(Some(property)).filter(|fix| fix.property == property)?;
    Some((&fix.name.en, search.fix_status(fix)))
}

/// Applies the fix for a property, searches again and checks the next fixes.
fn follow(state: &State, property: &str) -> State {
    check_fixes(search_briefly(&apply_fix(state, Some(property)).1))
}

#[test]
fn a_fix_that_has_not_met_every_single_fault_is_not_said_to_survive() {
    let state = checked("1/kafka-consumer-commit-before?view=search");
    assert_eq!(offer(&state, "no-loss"), Some(("Commit after processing", FixStatus::Partial)));

    let state = follow(&state, "no-loss");
    assert_eq!(offer(&state, "no-duplicates"), Some(("Make processing idempotent", FixStatus::NotChecked)));
}

#[test]
fn the_fixes_of_a_stale_cache_are_partial_unless_they_survive_and_never_repeat_a_design() {
    let search = |state: &State| check_fixes(search_within(state, 200_000));
    let mut state = search(&page("1/cache-beside-database-delete-before?view=search"));
    let mut designs = Vec::new();
    while let Some((name, status)) = offer(&state, "cache-agrees") {
        let name = name.to_owned();
        let design = own_run(&state.player).0.scenario.values.clone();
        assert!(!designs.contains(&design), "{design:?}");
        designs.push(design);

        state = search(&apply_fix(&state, Some("cache-agrees")).1);
        let is_violated = verdict(&state, "cache-agrees") == Some(Verdict::Violated);
        assert_eq!(status, if is_violated { FixStatus::Partial } else { FixStatus::Survives }, "{name}");
    }
    assert!(designs.len() > 1);
}

#[test]
fn the_fix_of_a_gap_lock_deadlock_is_a_unique_index() {
    for workload in ["different-orders", "same-order"] {
        let state = checked(&format!("1/database-gap-locks-deadlock?workload={workload}&view=search"));
        assert_eq!(offer(&state, "no-deadlock"), Some(("Replace the check with a unique index", FixStatus::Survives)));
    }
}

#[test]
fn another_workload_is_not_a_fix() {
    let state = page("1/database-gap-locks-read-committed?engine=postgresql&view=search");
    // A unique index would be the first survivor, so rule it out by having tried it.
    let earlier = ["unique", "unique-only", "plain"].map(|index| ScenarioEdit::Set("index", Value::Choice(index)));
    let state = earlier.into_iter().fold(state, |state, change| state.after(Action::Change(change)).unwrap());
    let state = check_fixes(search_briefly(&state));
    assert_eq!(verdict(&state, "no-duplicate"), Some(Verdict::Violated));

    let fix = state.default_search().unwrap().fix(Some("no-duplicate"));
    assert!(!fix.is_some_and(|fix| matches!(fix.change, ScenarioEdit::Set("workload", _))));
}

/// `CACHE` stops a duplicate only as long as the server does not restart.
const TWO_SWITCHES: &str = r#"
CACHE = param(False)
STORE = param(False)


class Server(Node):
    charges = durable(0)
    cached = False

    def charge(self):
        if not (CACHE and self.cached) and not (STORE and self.charges):
            self.charges += 1
        self.cached = True


class Client(Node):
    def main(self):
        for _ in range(2):
            try:
                server.charge()
            except Timeout:
                pass


server = Server()
client = Client()


@always
def charged_once():
    return server.charges <= 1
"#;

fn own_program(source: &str) -> State {
    let link = Link::of(Scenario::of(compile(source).unwrap()));
    search_briefly(&page(&format!("{link}&view=search")))
}

#[test]
fn the_switch_that_survives_is_offered_and_its_check_is_the_search_that_follows() {
    let state = own_program(TWO_SWITCHES);
    assert_eq!(offer(&state, "charged-once"), Some(("Turn on CACHE", FixStatus::Checking)));

    let check = for_worker(&state).unwrap().clone();
    let (_, early) = apply_fix(&state, None);
    assert!(is_searching_the_run(&early) && early.player.run.scenario == check.asked.scenario);
    assert!(early.after(Action::Explore(Command::Lose(check.number))).is_none(), "the check is superseded");

    let checked = check_fixes(state.clone());
    assert_eq!(offer(&checked, "charged-once"), Some(("Turn on STORE", FixStatus::Survives)));
    assert!(checked.player.run == state.player.run && checked.announcement == state.announcement);
    assert_eq!(verdict(&follow(&checked, "charged-once"), "charged-once"), Some(Verdict::Verified));
}

#[test]
fn a_switch_is_not_offered_if_it_leads_back() {
    let set = |state: State, to| state.after(Action::Change(ScenarioEdit::Set("store", Value::Choice(to)))).unwrap();
    let state = check_fixes(search_briefly(&["on", "off"].into_iter().fold(own_program(TWO_SWITCHES), set)));
    assert_eq!(offer(&state, "charged-once"), Some(("Turn on CACHE", FixStatus::Partial)));
}

#[test]
fn a_fix_is_not_checked_after_a_cancelled_search_or_a_lost_worker() {
    let answered = own_program(TWO_SWITCHES);
    let lost = after(&answered, Command::Lose(for_worker(&answered).unwrap().number));
    assert_eq!(verdict(&lost, "charged-once"), Some(Verdict::Violated));

    for state in [lost, after(&charged_twice(), Command::Stop)] {
        assert_eq!(offer(&state, "charged-once").unwrap().1, FixStatus::NotChecked);
        assert!(for_worker(&state).is_none());
    }
}

mod release {
    use super::*;

    /// Enough for every single fault of the Kafka consumer.
    const STEPS: u64 = 1_000_000;

    #[test]
    #[ignore = "release"]
    fn a_consumer_is_led_to_idempotent_processing_and_not_back_to_its_bug() {
        let (_, state) = apply_fix(&checked("1/kafka-consumer-commit-before?view=search"), Some("no-loss"));
        let state = check_fixes(search_within(&state, STEPS));
        assert_eq!(offer(&state, "no-duplicates"), Some(("Make processing idempotent", FixStatus::Survives)));

        let state = follow(&state, "no-duplicates");
        assert!([offer(&state, "no-loss"), offer(&state, "no-duplicates")] == [None, None]);
    }

    #[test]
    #[ignore = "release"]
    fn a_survivor_replaces_the_first_candidate() {
        let state = search_within(&page("1/kafka-consumer-calm?crash=consumer1@3s&until=55s&view=search"), STEPS);
        assert_eq!(offer(&state, "no-duplicates"), Some(("Commit before processing", FixStatus::Checking)));
        let survivor = Some(("Make processing idempotent", FixStatus::Survives));
        assert_eq!(offer(&check_fixes(state), "no-duplicates"), survivor);
    }

    /// Applies the fixes that are offered for a property, and returns the final link and verdict.
    fn fixed(link: &str, property: &str) -> (String, Option<Verdict>) {
        let is_violated = |state: &State| verdict(state, property) == Some(Verdict::Violated);
        let mut state = search_until(page(&format!("{link}&view=search")), is_violated);
        assert!(is_violated(&state), "{link}");
        while state.default_search().and_then(|it| it.fix(Some(property))).is_some_and(|fix| fix.property == property) {
            state = search_until(apply_fix(&state, Some(property)).1, is_violated);
        }
        (Link::of(own_run(&state.player).0.scenario.clone()).to_string(), verdict(&state, property))
    }

    /// The remedies are those of each product's documentation.
    #[test]
    #[ignore = "release"]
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

            // Kafka has more single faults than the default budget reaches.
            let expected = if link.contains("kafka") { Verdict::NotChecked } else { Verdict::NoViolationFound };
            assert_eq!(verdict, Some(expected), "{fixed}");
        }
    }

    /// A delete or an update can always be lost, so only the TTL bounds staleness.
    #[test]
    #[ignore = "release"]
    fn no_fix_makes_cache_aside_converge_before_the_ttl() {
        let (fixed, verdict) = fixed("1/cache-beside-database-late-fill?", "cache-agrees");
        assert!(fixed.contains("strategy="), "{fixed}");
        assert_eq!(verdict, Some(Verdict::Violated), "{fixed}");
    }
}
