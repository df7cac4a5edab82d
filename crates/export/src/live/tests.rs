use crate::animated_gif::GifLayout;
use crate::tests::{made, written};
use crate::{Export, Form};

const ELECTION: &str = "1/raft-sandbox?crash=s1@300ms&until=2s";

#[test]
fn a_sandbox_is_exported_with_its_link_and_without_its_hint() {
    for text in ["1/2pc-sandbox", "1/redis-lock-sandbox", "1/raft-sandbox?picture=steps"] {
        let link = made(text).1;
        let hint: String = link.scenario.sandbox().unwrap().spec.answer.en.chars().take(32).collect();
        for form in [Form::Picture, Form::Small, Form::Mermaid] {
            let file = written(text, form);
            assert!(file.contains(text) && !file.contains(&hint), "{file}");
        }
    }
}

#[test]
fn a_still_shows_a_violation_only_once_it_has_happened() {
    let has_violation = |link| written(link, Form::Picture).contains("caption violation");
    assert!(has_violation("1/redis-lock-pause?picture=live"));
    assert!(!has_violation("1/redis-lock-pause?picture=live&t=0us"));
}

#[test]
fn a_still_shows_one_of_several_events_at_an_instant() {
    let has_crash =
        |at| written(&format!("1/2pc-coordinator-dies?picture=live&t={at}"), Form::Picture).contains("crashes");
    assert!(has_crash("3.5ms") && !has_crash("3.5ms*1"));
}

#[test]
fn an_election_is_a_small_animation_with_moving_messages_and_timers() {
    let svg = written(ELECTION, Form::Animation);
    for part in ["{transform:translate(", "{stroke-dashoffset:", "prefers-reduced-motion", "prefers-color-scheme"] {
        assert!(svg.contains(part), "{part}");
    }

    let length_ms: usize = svg.split("animation-duration:").nth(1).unwrap().split('m').next().unwrap().parse().unwrap();
    assert!(svg.len() < 150_000 * length_ms.max(20_000) / 20_000, "{} bytes for {length_ms} ms", svg.len());
}

#[test]
fn an_election_fits_in_a_gif() {
    let (run, link) = made(ELECTION);
    let gif = GifLayout::of(&Export::of_shown(&run, &link).unwrap()).unwrap();
    assert!((100..=300).contains(&gif.frames()) && gif.sprite_sheet().contains("packet"));
}
