//! Playing through the reducer, as the page does.

use super::{Bookmark, Command, Playback};
use crate::{Action, Browser, Route, Speed, State, Theme, address};
use faultline_figure::live::{Grade, Input, Status, horizon};
use faultline_scenario::link::Picture;
use faultline_sim::trace::NodeId;
use faultline_text::Language;

struct Page {
    state: State,
    playback: Playback,
}

impl Page {
    fn open(link: &str) -> Page {
        let state = address::first(
            link,
            Browser { language: Language::English, theme: Theme::Auto, still: false, framed: false },
        );
        Page { playback: Playback::new(&state.player), state }
    }

    fn act(&mut self, action: Action) -> &mut Page {
        if let Some(state) = self.state.after(action) {
            self.state = state;
            self.playback.follow(&self.state.player);
        }
        self
    }

    fn watch(&mut self, seconds: u32) -> &mut Page {
        for _ in 0..2 * seconds {
            self.playback.advance(&self.state.player, 500.0).map(|action| self.act(action));
        }
        self
    }

    fn input(&mut self, input: Option<Input>) -> &mut Page {
        self.act(Action::Live(Command::Input { input: input.expect("it is enabled"), now: self.playback.now() }))
    }

    fn press(&mut self, tool: usize) -> &mut Page {
        self.input(self.playback.toolbar().tools[tool].choices()[0].input.clone())
    }

    fn faults(&self) -> usize {
        self.state.player.run.scenario.faults.len() - self.state.player.author.faults.len()
    }
}

#[test]
fn a_sandbox_keeps_running_under_its_plain_address() {
    let mut page = Page::open("1/raft-sandbox?view=controls");
    let planned = page.state.player.run.len();
    page.watch(240);

    assert!(page.state.player.playing && page.state.player.cursor > planned);
    assert_eq!(address::of(&page.state), "1/raft-sandbox");
}

#[test]
fn an_input_keeps_the_past_and_its_link_replays_it() {
    let mut page = Page::open("1/raft-sandbox?view=controls");
    let before = page.watch(3).state.player.clone();
    page.press(0);

    let past = ..=before.run.trace.events[before.cursor as usize] as usize;
    assert_eq!(page.state.player.run.trace.steps[past], before.run.trace.steps[past]);
    assert_eq!(page.state.player.cursor, before.cursor + 1);

    let shared = Page::open(&address::to_share(&page.state, false).to_string()).state.player;
    assert_eq!((shared.run.digest, shared.warning), (page.state.player.run.digest, None));
    assert!(shared.playing && shared.cursor < before.cursor);
}

#[test]
fn an_input_in_the_past_replaces_later_ones_and_undo_restores_them() {
    let mut page = Page::open("1/raft-sandbox?view=controls");
    let start = page.playback.position_ms();
    let played = page.watch(2).press(1).watch(8).press(0).state.player.run.digest;

    let back = page.playback.seek(start).unwrap();
    assert_eq!(page.act(back).press(0).faults(), 1);
    assert_eq!(page.act(Action::Undo).state.player.run.digest, played);
    assert_eq!(page.act(Action::Live(Command::StartOver)).faults(), 0);
}

#[test]
fn healing_ends_the_partition_at_the_playhead() {
    let mut page = Page::open("1/raft-sandbox?view=controls");
    page.input(Input::partition(&page.state.player.run, &[NodeId(1)])).watch(3);
    assert_eq!(page.playback.moment().partitions.len(), 1);

    page.input(page.playback.toolbar().heal.clone().and_then(|heal| heal.input));
    assert_eq!((page.playback.moment().partitions.len(), page.faults()), (0, 1));
}

#[test]
fn a_violation_shows_only_once_it_happens_and_steps_explain_it() {
    let mut page = Page::open(address::FRONT);
    assert!(matches!(page.press(0).playback.status(), Status::Healthy));
    let Status::Violated(property) = page.watch(25).playback.status() else { panic!("the lock survives a pause") };
    assert!(page.state.route == Route::Front);

    let present = page.state.player.cursor;
    let state = &page.act(Action::Live(Command::Explain(property.id))).state;
    assert!(state.route == Route::Scenario && state.diagram() == Picture::Steps && state.preferred_picture.is_none());
    assert_eq!(state.player.run.asked().unwrap().property.id, "no-stale-write");
    assert!(state.player.axis.length() > 0.0);

    assert_eq!(page.act(Action::Picture(Picture::Live)).state.player.cursor, present);
}

#[test]
fn a_link_can_name_a_time_beyond_the_horizon() {
    assert!(Page::open("1/raft-sandbox?t=8s").state.player.at().as_micros() > 7_900_000);
    assert!(Page::open("1/raft-sandbox?play=8s-9s").state.player.playing);
}

#[test]
fn a_sandbox_says_when_it_is_at_its_limit_and_starts_over() {
    let mut page = Page::open("1/raft-sandbox?view=controls");
    page.act(Action::Speed(Speed(u16::MAX))).watch(30);
    assert!(matches!(page.playback.status(), Status::AtLimit));
    assert!(page.state.player.run.len() < horizon::EVENTS_MAX + 100);
    assert_eq!(page.press(0).faults(), 0);

    assert!(matches!(page.act(Action::Live(Command::StartOver)).playback.status(), Status::Healthy));
}

#[test]
fn a_scenario_plays_to_its_end_and_a_link_to_its_topology_opens_live() {
    let mut page = Page::open("1/2pc-all-yes?view=topology");
    assert!(page.state.diagram() == Picture::Live && page.state.player.playing && page.state.player.section.is_none());

    let player = &page.watch(60).state.player;
    assert!(!player.playing && player.cursor + 1 == player.run.len());
}

#[test]
fn a_sandbox_is_never_searched_and_a_read_only_one_takes_no_input() {
    let state = Page::open("1/2pc-sandbox?view=search,explore").state;
    assert!(state.inquiry.is_none() && state.player.section.is_none());
    assert!(Page::open("1/2pc-sandbox?compare=3pc").state.player.compared.is_none());

    assert_eq!(Page::open("1/2pc-sandbox?readonly=1").press(0).faults(), 0);
}

#[test]
fn a_paused_sandbox_is_shared_at_the_time_on_its_clock() {
    let mut page = Page::open("1/raft-sandbox?view=controls");
    page.watch(3).press(0).watch(1);
    assert!(!page.state.player.is_paused());

    page.playback.advance(&page.state.player, 130.0).map(|action| page.act(action));
    page.act(Action::Pause);
    page.playback.catch_up(&page.state.player).map(|action| page.act(action));
    let now = page.playback.now();
    assert!(now > page.state.player.at() && page.state.player.is_paused());
    assert!(page.playback.catch_up(&page.state.player).is_none());

    for link in [address::of(&page.state), address::to_share(&page.state, true).to_string()] {
        let Page { state, playback } = Page::open(&link);
        assert_eq!((state.player.cursor, state.player.playing), (page.state.player.cursor, false), "{link}");
        assert!(playback.now().as_micros().abs_diff(now.as_micros()) <= 1, "{link}");
        assert!(playback.catch_up(&state.player).is_none(), "{link}");
    }
}

#[test]
fn a_burst_of_events_is_reported_in_batches_and_in_full_when_the_clock_stops() {
    let mut page = Page::open("1/load-balancer?requests=500&every=4ms&latency=50ms&until=1s&t=300ms&picture=live");
    let first = page.state.player.cursor;
    let reports =
        (0..100).filter_map(|_| page.playback.advance(&page.state.player, 10.0).map(|it| page.act(it).faults()));
    assert!((8..=13).contains(&reports.count()));

    page.playback.catch_up(&page.state.player).map(|action| page.act(action));
    let player = &page.state.player;
    assert!(player.cursor > first + 50);
    assert_eq!(player.cursor, player.run.trace.event_at(page.playback.now()));
}

#[test]
fn a_setting_keeps_the_inputs_that_are_still_to_be_played() {
    let mut page = Page::open("1/raft-sandbox?crash=s1@900ms");
    let faults = page.state.player.run.scenario.faults.clone();
    let servers = faultline_protocol::Value::Number(3);
    let scenario = &page.input(Some(Input::Set("servers", servers))).state.player.run.scenario;
    assert_eq!((scenario.values.get("servers"), scenario.faults.len()), (Some(servers), faults.len()));
}

#[test]
fn starting_over_returns_to_the_start_of_the_range() {
    let mut page = Page::open("1/raft-sandbox?play=8s-");
    let start = page.state.player.at();
    assert_eq!(page.watch(2).press(0).act(Action::Live(Command::StartOver)).state.player.at(), start);
}

#[test]
fn an_untouched_sandbox_plays_its_first_try_under_its_plain_address() {
    let mut page = Page::open("1/2pc-sandbox");
    assert_eq!(page.playback.current_try(), Some(0));

    page.watch(30);
    assert_eq!(page.playback.outcome().map(|outcome| outcome.grade), Some(Grade::Good));
    assert_eq!((page.faults(), page.state.player.history.is_edited()), (1, false));
    assert_eq!(address::of(&page.state), "1/2pc-sandbox");

    page.playback.leave_try();
    assert!(address::of(&page.act(Action::Live(Command::LeaveTry)).state).contains("place-order"));
}

#[test]
fn a_link_with_clicks_or_settings_keeps_its_run_and_an_embed_its_controls() {
    let free = [
        "do=cl@1ms:place-order",
        "mistake=prepared-timeout-abort",
        "seed=7",
        "t=1ms",
        "embed=1",
        "readonly=1",
        "picture=steps",
    ];
    for query in free {
        assert_eq!(Page::open(&format!("1/2pc-sandbox?{query}")).playback.current_try(), None, "{query}");
    }

    assert_eq!(Page::open("1/2pc-sandbox?embed=1").state.tries().len(), 3);
    assert_eq!(Page::open("1/2pc-sandbox?embed=1&view=tries").playback.current_try(), Some(0));
}

#[test]
fn with_reduced_motion_the_first_try_waits_for_the_user() {
    let browser = Browser { language: Language::English, theme: Theme::Auto, still: true, framed: false };
    let player = address::first("1/2pc-sandbox", browser).player;
    let playback = Playback::new(&player);
    assert!(!player.playing && playback.awaited_step(&player).is_some_and(|stop| stop.choice.is_some()));
}

#[test]
fn a_bookmark_reopens_a_try_wherever_it_was_left() {
    for link in ["1/2pc-sandbox?embed=1&view=tries", "1/redis-lock-sandbox", "1/raft-sandbox"] {
        let mut page = Page::open(link);
        let start = page.playback.start_try(1);
        page.act(start);

        while page.playback.outcome().is_none() {
            if page.playback.waiting_at().is_some() {
                let step = page.playback.proceed();
                page.act(step);
            }
            page.watch(2);

            let bookmark = page.playback.bookmark(&page.state.player).unwrap();
            let mut reloaded = Page::open(link);
            let stored = Bookmark::read(&bookmark.to_string()).unwrap();
            let action = reloaded.playback.reopen(&reloaded.state.player, &stored).unwrap();
            let Page { state, playback } = reloaded.act(action);

            assert_eq!(state.player.run.scenario.faults, page.state.player.run.scenario.faults, "{link}");
            assert_eq!(playback.instruction(), page.playback.instruction(), "{link}");
            assert!(playback.now().as_micros().abs_diff(bookmark.at.as_micros()) <= 1, "{link}");
            assert_eq!(playback.is_paused_in_try(&state.player), page.playback.waiting_at().is_none(), "{link}");
        }
    }
}

#[test]
fn a_bookmark_leaves_another_run_alone() {
    let Page { state, mut playback } = Page::open("1/2pc-sandbox?crash=p1@1ms");
    for text in ["1 0 0ms", "9 0 0ms", "1 99 5s"] {
        assert!(playback.reopen(&state.player, &Bookmark::read(text).unwrap()).is_none(), "{text}");
    }
    assert_eq!(Bookmark::read("1 soon"), None);
}

#[test]
fn play_starts_over_at_the_limit() {
    let mut page = Page::open("1/raft-sandbox?embed=1&figure.controls=crash:s1&t=85.3s");
    let play = page.playback.play_or_pause(&page.state.player);
    page.act(play).act(Action::Speed(Speed(u16::MAX))).watch(2);
    assert!(matches!(page.playback.status(), Status::AtLimit));

    let play = page.playback.play_or_pause(&page.state.player);
    assert!(matches!(page.act(play).playback.status(), Status::Healthy));
    assert!(page.state.player.playing && page.state.player.cursor == page.state.player.plays_from());
}

#[test]
fn a_try_does_not_survive_into_another_link() {
    for (controls, expected) in [("reset", None), ("tries,reset", Some(0))] {
        let mut page = Page::open("1/redis-lock-sandbox?figure.controls=tries&embed=1");
        let start = page.playback.start_try(1);
        let left = page.act(start).playback.left_try().unwrap();

        page.act(Action::Visit(format!("1/redis-lock-sandbox?figure.controls={controls}&embed=1")));
        page.playback.return_to(left);
        assert_eq!(page.playback.current_try(), expected, "{controls}");
    }
}

#[test]
fn what_is_recorded_stays_out_of_the_address_and_of_the_figure() {
    let link = "1/2pc-sandbox?do=cl@1s:place-order";
    let mut page = Page::open(link);
    assert_eq!(page.act(Action::Live(Command::Record)).playback.now().as_micros(), 1_000_000);

    let mistake = Input::Set("mistake", faultline_protocol::Value::Choice("prepared-timeout-abort"));
    page.watch(1).press(0).input(Some(mistake));
    assert_eq!(page.faults(), 1);

    let [kept, own] = [&address::of(&page.state), link].map(|link| Page::open(link).state.player.author);
    assert_eq!((&kept.values, &kept.faults), (&own.values, &own.faults));
    assert_eq!(page.act(Action::Live(Command::EndRecording)).faults(), 0);
    assert_eq!(page.state.player.run.scenario.values, page.state.player.author.values);
}

#[test]
fn a_recording_does_not_start_from_the_steps_of_a_sandboxs_try() {
    let mut page = Page::open("1/2pc-sandbox");
    assert_eq!(page.watch(5).faults(), 1);
    assert_eq!(page.act(Action::Live(Command::Record)).faults(), 0);
}

#[test]
fn a_page_reopens_a_composed_figure_in_its_first_try_but_keeps_free_play() {
    let link = "1/2pc-sandbox?figure.controls=tries,tap";
    let mut page = Page::open(link);
    let start = page.playback.start_try(1);
    let step = page.act(start).playback.proceed();
    assert_eq!(Page::open(&address::of(&page.act(step).state)).playback.current_try(), Some(0));

    let free = Page::open(&format!("{link}&crash=p1@7ms"));
    assert_eq!((free.playback.current_try(), free.state.player.run.scenario.faults.len()), (None, 1));
}
