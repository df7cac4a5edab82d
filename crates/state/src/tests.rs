//! Tests of user actions on the state.

use super::breaking::offers::offers;
use super::breaking::purpose::{self, Purpose};
use super::breaking::targets::injection_points;
use super::embedding::Order;
use super::headline::Headline;
use super::selection::Target;
use super::verdict::PropertyStatus;
use super::*;
use faultline_protocol::Value;
use faultline_scenario::link::Picture;
use faultline_scenario::notation::Notation;
use faultline_scenario::side_by_side::are_comparable;
use faultline_sim::fault::InjectionPoint;
use faultline_sim::time::Instant;

const BROWSER: Browser = Browser { language: Language::English, theme: Theme::Auto, still: false, framed: false };

fn page(link: &str) -> State {
    address::first(link, BROWSER)
}

fn frame(link: &str) -> State {
    address::first(link, Browser { framed: true, ..BROWSER })
}

fn after(state: &State, action: Action) -> State {
    state.after(action).expect("the action changes something")
}

fn add(state: &State, fault: &str) -> Action {
    let run = &state.player.run;
    let fault = Notation::new(run.scenario.protocol, &run.topology).fault(fault);
    Action::Inject(ScenarioEdit::Add(vec![fault.unwrap_or_else(|bad| panic!("{}", bad.sentence()))]))
}

#[test]
fn a_searchs_result_goes_when_its_run_changes() {
    use exploring::command::Command;
    use exploring::inquiry::SubmittedTask;
    use faultline_scenario::link::Link;
    use faultline_search::{Request, sweep};
    use faultline_worker::work::Task;

    let searching = |task: fn(&Link) -> Task| {
        let opened = page("1/2pc?t=0ms");
        after(&opened, Action::Explore(Command::Ask(Box::new(SubmittedTask::about(&opened.player, task)))))
    };
    let visit = |link: &str| Action::Visit(link.to_owned());

    let advanced = searching(|link| Task::SearchFaults(Request::of(link)));
    assert!(after(&advanced, Action::Open(None)).inquiry.is_some());
    for change in [add(&advanced, "crash=c@1ms"), Action::Change(ScenarioEdit::Seed(9)), visit("1/2pc?participants=2")]
    {
        assert!(after(&advanced, change).inquiry.is_none());
    }

    // Each cell of a sweep is a link.
    let swept = searching(|link| Task::Sweep(sweep::Request::of(link)));
    assert!(after(&swept, visit("1/2pc?participants=2")).inquiry.is_some());
    assert!(after(&swept, visit("1/3pc")).inquiry.is_none());
    assert!(after(&swept, add(&swept, "crash=c@1ms")).inquiry.is_none());
}

#[test]
fn an_address_round_trips() {
    for link in ["1/", "1/2pc-all-yes", "1/2pc?seed=7&t=1ms&view=faults", "1/compare/locks", "1/nonsense?x"] {
        assert_eq!(address::of(&page(link)), link);
    }
    assert!(matches!(page("1/nonsense?x").route, Route::InvalidLink { .. }));
}

#[test]
fn a_run_opens_on_its_decisive_event_unless_its_link_says_otherwise() {
    for link in ["1/2pc-all-yes?picture=timeline", "1/redis-lock-pause"] {
        let opened = page(link);
        assert_eq!((opened.player.playing, opened.player.cursor), (false, opened.player.run.story().decisive));
        assert_eq!(address::of(&opened), link);
    }
    assert_eq!(page("1/2pc-all-yes?t=1ms").player.at().to_string(), "1ms");
    for link in ["1/2pc-all-yes?embed=1", "1/2pc-all-yes?play=1ms-3ms"] {
        assert!(page(link).player.playing);
        assert!(!address::first(link, Browser { still: true, ..BROWSER }).player.playing);
    }
}

#[test]
fn play_starts_again_from_the_decisive_event_and_ends_there() {
    let opened = page("1/redis-lock-pause");
    let decisive = opened.player.cursor;
    let playing = after(&opened, Action::Play);
    assert_eq!((playing.player.playing, playing.player.cursor, playing.player.stops_at()), (true, 0, decisive));
    let ended = after(&playing, Action::Reach { event: decisive, rests: true });
    assert!(embedding::has_played(&ended));
    let aftermath = after(&after(&ended, Action::Move(Move::Next)), Action::Play).player;
    assert_eq!((aftermath.cursor, aftermath.stops_at()), (decisive + 1, aftermath.run.len() - 1));
}

#[test]
fn a_resting_run_follows_a_setting_to_its_new_decisive_event() {
    let fenced =
        after(&page("1/redis-lock-pause"), Action::Change(ScenarioEdit::Set("fencing", Value::Choice("on")))).player;
    assert_eq!((fenced.playing, fenced.cursor), (false, fenced.run.story().decisive));
}

#[test]
fn only_one_drawer_is_open_at_a_time() {
    let open = |State { player, .. }: &State| (player.section, player.is_action_list_open, player.legend);
    let legend = after(&page("1/2pc-all-yes?view=parameters"), Action::Legend(true));
    assert_eq!(open(&legend), (None, false, true));
    let actions = after(&legend, Action::ActionList(true));
    assert_eq!(open(&actions), (None, true, false));
    assert_eq!(open(&after(&actions, Action::Open(Some(Section::Faults)))), (Some(Section::Faults), false, false));
}

#[test]
fn an_edit_hides_the_answer_and_undo_restores_it() {
    let opened = page("1/2pc-all-yes");
    let broken = after(&opened, add(&opened, "crash=c@3.7ms"));
    assert!(broken.player.written().is_none() && address::of(&broken).contains("crash=c@3.7ms"));
    let undone = after(&broken, Action::Undo);
    assert!(undone.player.written().is_some());
    assert_eq!(undone.player.run.digest, opened.player.run.digest);
    assert_eq!(after(&undone, Action::Redo).player.run.digest, broken.player.run.digest);
}

#[test]
fn removing_its_fault_hides_the_question() {
    let calm = after(&page("1/redis-lock-pause"), Action::Change(ScenarioEdit::Remove(0)));
    assert_eq!(calm.player.title(), calm.player.run.scenario.protocol.name());
}

#[test]
fn switching_protocol_extends_the_time_limit() {
    let three_phase = address::CATALOGUE.protocol("3pc").expect("it is in the catalogue");
    let changed = after(&page("1/redis-lock-pause"), Action::Change(ScenarioEdit::Protocol(three_phase)));
    assert!(changed.route == Route::Scenario);
    assert_eq!(changed.player.run.asked().map(|result| result.verdict.word()), Some("holds"));
}

#[test]
fn a_fix_is_grouped_as_a_fix_and_marked_once_applied() {
    let opened = page("1/redis-lock-pause");
    purpose::find_out(&opened.player);
    let purposes = purpose::known(&opened.player).expect("they were found out");
    let fix =
        offers(&opened.player, &purposes).into_iter().find(|offer| offer.purpose == Purpose::Fix).expect("a cure");
    let cured = after(&opened, Action::Try(fix.name.clone(), fix.change.expect("it is open")));
    assert_eq!(cured.player.run.asked().map(|result| result.verdict.word()), Some("holds"));
    assert!(offers(&cured.player, &purposes).iter().any(|offer| offer.name == fix.name && offer.change.is_none()));
}

/// The names of the actions that can be taken.
fn open_offers(state: &State) -> Vec<String> {
    purpose::find_out(&state.player);
    let all = offers(&state.player, &purpose::known(&state.player).expect("they were found out"));
    all.into_iter().filter(|offer| offer.change.is_some()).map(|offer| offer.name.en.into_owned()).collect()
}

#[test]
fn an_applied_restart_is_not_offered_after_a_reload() {
    let name = "Restart the coordinator";
    let opened = page("1/2pc-coordinator-dies");
    purpose::find_out(&opened.player);
    let all = offers(&opened.player, &purpose::known(&opened.player).expect("they were found out"));
    let restart = all.into_iter().find(|offer| offer.name.en == name).expect(name);
    let restarted = after(&opened, Action::Try(restart.name, restart.change.expect("it is open")));

    let reloaded = page(&address::of(&restarted));
    assert_eq!(group(&reloaded, name), Purpose::Fix);
    for event in [0, opened.player.cursor, reloaded.player.run.len() - 1] {
        assert!(!open_offers(&after(&reloaded, Action::Go(event))).contains(&name.to_owned()), "at event {event}");
    }
}

#[test]
fn a_crash_needs_a_node_that_is_up_and_a_restart_one_that_is_down() {
    let is_offered = |link: &str, name: &str| open_offers(&page(link)).contains(&name.to_owned());
    assert!(is_offered("1/2pc-all-yes?t=2ms", "Crash the coordinator"));
    assert!(!is_offered("1/2pc-all-yes?power=c@1ms&t=2ms", "Crash the coordinator"));
    assert!(is_offered("1/2pc-coordinator-dies?t=2s", "Restart the coordinator"));
    assert!(!is_offered("1/2pc-coordinator-dies?t=1ms", "Restart the coordinator"));
    assert!(!is_offered("1/2pc-coordinator-dies?faults=none", "Restart the coordinator"));
    assert!(is_offered("1/2pc-coordinator-dies?crash=c@1ms&restart=c@2ms&crash=c@3ms&t=2s", "Restart the coordinator"));
}

#[test]
fn a_suggestion_is_offered_only_if_it_changes_the_run() {
    let name = "Disable deduplication".to_owned();
    assert!(!open_offers(&page("1/notify-reconciled")).contains(&name));
    assert!(open_offers(&page("1/2pc-coordinator-dies-decided")).contains(&"Lose the commit record".to_owned()));
}

#[test]
fn a_setting_that_was_changed_back_is_offered_again() {
    let name = "Write with fencing tokens";
    let set = |choice| ScenarioEdit::Set("fencing", Value::Choice(choice));
    let fenced = after(&page("1/redis-lock-pause"), Action::Try(Text::new(name, "带 fencing token 写入"), set("on")));
    assert!(!open_offers(&fenced).contains(&name.to_owned()));
    assert!(open_offers(&after(&fenced, Action::Change(set("off")))).contains(&name.to_owned()));
}

/// The group in which a suggestion is offered.
fn group(state: &State, name: &str) -> Purpose {
    purpose::find_out(&state.player);
    let purposes = purpose::known(&state.player).expect("they were found out");
    offers(&state.player, &purposes).into_iter().find(|offer| offer.name.en == name).expect(name).purpose
}

fn headline(state: &State) -> Headline<'_> {
    Headline::of(&state.player.run).expect("a property is checked")
}

#[test]
fn avoiding_a_fault_is_no_fix() {
    let opened = page("1/cache-beside-database-late-fill");
    assert_eq!(group(&opened, "Start with a warm cache"), Purpose::WhatIf);
    let warm = after(&opened, Action::Change(ScenarioEdit::Set("cached", Value::Choice("on"))));
    assert_eq!(
        (headline(&warm).asked.status, headline(&warm).asked.text),
        (PropertyStatus::Undecided, &words::INCONCLUSIVE)
    );
}

#[test]
fn a_program_that_runs_nothing_gets_no_tick() {
    let source = "class A(Node):\n    n = 0\n    def mian(self):\n        self.n = 1\na = A()\n@always\ndef ok():\n    return a.n < 2\n";
    for (source, expected) in
        [(source.to_owned(), PropertyStatus::Undecided), (source.replace("mian", "main"), PropertyStatus::Holds)]
    {
        let opened = page(&format!("1/own?code={}", faultline_scenario::program::code_of(&source).unwrap()));
        assert_eq!(headline(&opened).asked.status, expected);
        assert_eq!(opened.player.run.outline().verdict().is_some(), expected == PropertyStatus::Holds);
    }
}

#[test]
fn a_fix_may_cost_another_property() {
    assert_eq!(group(&page("1/leader-follower-degraded"), "Never fall back to async"), Purpose::Fix);
}

#[test]
fn trading_lost_messages_for_duplicates_is_no_fix() {
    assert_eq!(group(&page("1/kafka-consumer-commit-before"), "Commit after processing"), Purpose::WhatIf);
}

#[test]
fn an_edited_run_has_a_pair_that_its_link_keeps() {
    let opened = page("1/redis-lock-pause");
    let fixed = after(&opened, Action::Change(ScenarioEdit::Set("fencing", Value::Choice("on"))));
    assert!(!opened.player.has_pair() && fixed.player.has_pair());

    let paired = after(&fixed, Action::Picture(Picture::Pair));
    assert_eq!(paired.preferred_picture, None);
    let reopened = page(&address::of(&paired));
    assert_eq!(reopened.diagram(), Picture::Pair);
    assert!(reopened.player.other_run().unwrap().scenario == opened.player.run.scenario);
}

#[test]
fn a_comparison_opens_as_a_pair_until_another_picture_is_chosen() {
    for link in ["1/2pc-coordinator-dies?compare=3pc", "1/2pc-all-yes?view=compare&beside=2pc-one-no&picture=steps"] {
        let opened = page(link);
        assert_eq!((opened.diagram(), opened.player.section), (Picture::Pair, Some(Section::Compare)));

        let alone = after(&opened, Action::Picture(Picture::Steps));
        assert_eq!(page(&address::of(&alone)).diagram(), Picture::Steps);
    }
    assert_eq!(page("1/2pc-all-yes?picture=pair").diagram(), Picture::Steps);
}

#[test]
fn no_fix_is_offered_once_nothing_fails() {
    let opened = page("1/cache-beside-database-late-fill");
    let fixes = |state: &State| {
        purpose::find_out(&state.player);
        let purposes = purpose::known(&state.player).expect("they were found out");
        offers(&state.player, &purposes).iter().filter(|offer| offer.purpose == Purpose::Fix).count()
    };
    assert!(fixes(&opened) > 0);
    assert_eq!(fixes(&after(&opened, Action::Change(ScenarioEdit::Remove(0)))), 0);
}

#[test]
fn a_longer_chain_keeps_its_fault_and_its_question() {
    let longer =
        after(&page("1/service-chain-nine-calls"), Action::Change(ScenarioEdit::Set("depth", Value::Number(5))));
    let run = &longer.player.run;
    assert_eq!(run.scenario.faults[0].node(), run.topology.named("db"));
    assert_eq!(headline(&longer).asked.status, PropertyStatus::Violated);
    let spec = longer.player.scenario_spec.expect("a catalogue scenario").0;
    assert!(variation::changed_settings(spec, run).is_some_and(|changed| changed.en.ends_with(": 5")));
}

#[test]
fn the_headline_names_a_failure_beside_a_property_that_holds() {
    let fenced = page("1/redis-lock-pause?fencing=on&t=0ms");
    let Headline { asked, also, .. } = headline(&fenced);
    assert_eq!(asked.status, PropertyStatus::Holds);
    assert_eq!(also.map(|also| (also.result.property.id, also.status)), Some(("one-holder", PropertyStatus::Violated)));
}

#[test]
fn after_a_fault_the_run_plays_on_or_jumps_to_its_consequence() {
    let link = "1/2pc-all-yes?t=1ms";
    let inject = |state: &State| after(state, add(state, "crash=c@3.7ms"));
    let moving = inject(&page(link));
    assert!(moving.player.playing);
    assert_eq!(headline(&moving).asked.status, PropertyStatus::Open);
    let still = inject(&address::first(link, Browser { still: true, ..BROWSER }));
    for PlayerState { playing, cursor, run, .. } in
        [still.player, inject(&frame(&format!("{link}&embed=1&only=messages"))).player]
    {
        assert_eq!((playing, cursor), (false, playhead::resting_event(&run)));
    }
}

#[test]
fn the_fault_menu_stalls_and_resumes_a_disk() {
    let offered = |link: &str, node: &str| -> Vec<(String, usize)> {
        let player = page(link).player;
        let target = Target::Node { node: player.run.topology.named(node).expect(node), event: player.run.len() - 1 };
        let lasting = player.run.topology.base_latency;
        let verbs = breaking::verbs::verbs(&player, target, InjectionPoint::At(Instant::START), Some(lasting));
        let added = verbs.into_iter().filter_map(|verb| match verb.change {
            ScenarioEdit::Add(faults) if verb.name.en.contains("disk") => {
                Some((verb.name.en.into_owned(), faults.len()))
            }
            _ => None,
        });
        added.collect()
    };
    let stall = ("The disk stalls".to_owned(), 2);
    let resume = ("The disk resumes".to_owned(), 1);
    assert_eq!(offered("1/2pc", "cl"), []);
    assert_eq!(offered("1/2pc?do=p1@1ms:stall-disk", "p1"), [stall.clone(), resume]);
    assert_eq!(offered("1/2pc?do=p1@1ms:stall-disk", "p2"), [stall]);
}

#[test]
fn a_setting_is_disabled_if_it_has_no_effect_or_no_other_value() {
    let disabled = |link: &str, key: &str| {
        let scenario = page(link).player.run.scenario.clone();
        let parameter = scenario.protocol.parameters().iter().find(|parameter| parameter.key == key).expect(key);
        edit::why_disabled(&scenario, parameter).is_some()
    };
    assert!(disabled("1/idempotent-request", "lease") && !disabled("1/idempotent-request?strategy=lease", "lease"));
    assert!(
        disabled("1/idempotent-request?strategy=memory", "on-timeout")
            && !disabled("1/idempotent-request", "on-timeout")
    );
}

#[test]
fn default_faults_target_servers_before_clients() {
    let opened = page("1/service-chain-nine-calls?t=0ms");
    let names: Vec<Text> = offers(&opened.player, &[]).into_iter().map(|offer| offer.name).collect();
    let topology = &opened.player.run.topology;
    let name = |id: &str| topology.display_name(topology.named(id).expect(id));
    assert_eq!(names[0].en, format!("Crash {}", name("a")));
    assert!(names.iter().all(|offered| offered.en != format!("Isolate {}", name("u"))));
}

#[test]
fn only_protocols_for_the_same_problem_are_compared() {
    let protocol = |id| address::CATALOGUE.protocol(id).expect(id);
    assert!(are_comparable(protocol("2pc"), protocol("saga")));
    assert!(!are_comparable(protocol("service-chain"), protocol("unique-ids")));
}

#[test]
fn the_live_region_is_cleared_on_another_page() {
    let stepped = after(&page("1/2pc-all-yes"), Action::Move(Move::Next));
    assert_ne!(stepped.announcement.text, Text::NONE);
    assert_eq!(after(&stepped, Action::Visit("1/shop".to_owned())).announcement.text, Text::NONE);
}

#[test]
fn a_node_fault_is_injected_after_its_latest_event() {
    let player = page("1/redis-lock-calm?retry=2s&seed=18&think=0ms&t=2ms").player;
    let holder = player.run.trace.event(player.cursor - 1).node;
    assert_ne!(holder, player.run.trace.event(player.cursor).node);
    assert!(matches!(injection_points(&player, holder, player.cursor)[0], InjectionPoint::After(_)));
}

#[test]
fn an_embed_stays_read_only_across_navigation() {
    let load = Action::Obey(Rc::new(Order::Load("1/3pc-all-yes".to_owned())));
    let led = after(&frame("1/2pc-all-yes?embed=1&readonly=1"), load);
    assert!(led.frame.embedded && led.player.run.scenario.protocol.id() == "3pc");
    assert!(led.after(add(&led, "crash=c@1ms")).is_none());
}

#[test]
fn presentation_steps_are_reversible_and_restore_the_playhead() {
    use presenting::Command::{Back, Begin, Leave, Onward};
    let opened = page("1/2pc-coordinator-dies?t=2ms&picture=timeline");
    let mut state = opened.clone();
    let [question, first, second, back, asked_again, left] =
        [Begin(Default::default()), Onward, Onward, Back, Back, Leave].map(|command| {
            state = after(&state, Action::Present(command));
            state.player.cursor
        });
    assert!(first < second);
    assert_eq!((back, asked_again, left), (first, question, opened.player.cursor));
}

#[test]
fn a_bare_frame_stays_bare_and_reports_links_to_the_whole_page() {
    let load = Action::Obey(Rc::new(Order::Load("1/3pc-all-yes".to_owned())));
    let led = after(&frame("1/2pc-all-yes?embed=1&only=panel"), load);
    let led = after(&led, Action::Obey(Rc::new(Order::SeekEvent(2))));
    assert_eq!((led.frame.only, led.player.cursor), (Some(Only::Panel), 2));
    assert_eq!(address::here(&led), "1/3pc-all-yes?t=0ms*3");
    assert_eq!(page("1/2pc-all-yes?only=panel").frame.only, None);
}

#[test]
fn a_link_selects_the_headline_property() {
    let opened = page("1/2pc-all-yes?about=agreement");
    let blocked = after(&opened, add(&opened, "crash=c@3.7ms"));
    assert_eq!(blocked.player.run.asked().map(|result| result.property.id), Some("agreement"));
    assert!(address::of(&blocked).contains("about=agreement"));
    assert!(matches!(page("1/2pc?about=nothing").route, Route::InvalidLink { .. }));
}
