//! Every link that the page writes returns to the event at the playhead.

use super::*;
use crate::embedding::Order;
use crate::{Action, Move};

const DIES: &str = "1/2pc-coordinator-dies";
const BROWSER: Browser = Browser { language: Language::English, theme: Theme::Auto, still: false, framed: false };

fn page(link: &str) -> State {
    first(link, BROWSER)
}

fn obey(state: &State, order: Order) -> State {
    state.after(Action::Obey(Rc::new(order))).unwrap()
}

#[test]
fn two_steps_at_one_instant_have_different_addresses() {
    let opened = page(DIES);
    let steps = &opened.player.outline().steps;
    let [one, two] = [0, 1].map(|step| of(&opened.after(Action::Go(steps[step])).unwrap()));
    assert!(one.starts_with(&format!("{DIES}?t=3.5ms*")), "{one}");
    assert_eq!(two, format!("{DIES}?t=3.5ms"));
}

#[test]
fn every_outlet_returns_to_the_same_event() {
    let opened = page(DIES);
    let embed = first(&format!("{DIES}?embed=1"), Browser { framed: true, ..BROWSER });
    let crash = opened.player.outline().steps[1];
    for event in [0, 1, crash - 1, crash] {
        let paused = opened.after(Action::Go(event)).unwrap();
        let shared = to_share(&paused, paused.player.is_paused()).to_string();
        let talk = format!("1/talk?scene={}", of(&paused)[2..].replace(['?', '&'], ";"));
        let states = [
            page(&of(&paused)),
            page(&shared),
            page(&full_page_link(&paused, Language::English)),
            page(&talk),
            obey(&embed, Order::Load(here(&paused))),
            obey(&embed, Order::Return(here(&paused))),
            obey(&embed, Order::Seek(paused.player.position())),
        ];
        for (outlet, state) in states.iter().enumerate() {
            assert_eq!((state.player.cursor, state.player.playing), (event, false), "outlet {outlet} of {shared}");
        }
    }
}

#[test]
fn a_run_that_has_played_to_its_end_is_not_paused() {
    assert!(!page(DIES).player.is_paused());
    assert!(page(DIES).after(Action::Move(Move::First)).unwrap().player.is_paused());
    assert!(!page("1/2pc-all-yes?picture=live&t=100s").player.is_paused());
}

#[test]
fn a_position_beyond_a_partial_run_waits_for_the_rest() {
    let link = "1/raft?until=200s&t=200s";
    let opened = page(link);
    assert!(partial_run::is_begun(&opened.player.run));
    assert!(of(&opened).ends_with("t=200s"), "{}", of(&opened));

    let whole = Shared::new(ShownRun::of(opened.player.run.scenario.clone()));
    let arrived = opened.after(Action::Arrived { whole: whole.clone(), took_micros: 0 }).unwrap();
    assert_eq!(arrived.player.cursor, whole.len() - 1);
}
