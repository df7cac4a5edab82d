//! The first frame of a sandbox in its first try, laid out like `src/ui/live/`.

use crate::edition::Edition;
use crate::svg;
use faultline_picture::live::Stage;
use faultline_state::live::{Playback, words};
use faultline_state::{Browser, PlayerState, Theme, address};
use maud::{Markup, html};

/// The picture's size in a window of 390 × 844 and in one of 1440 × 900. These follow from static/front.css.
const PHONE_PX: (f64, f64) = (356.0, 340.0);
const DESKTOP_PX: (f64, f64) = (862.0, 340.0);

fn opened(link: &str, edition: Edition) -> PlayerState {
    let browser = Browser { language: edition.language, theme: Theme::Auto, still: true, framed: false };
    address::first(link, browser).player
}

pub(crate) fn front_sandbox(edition: Edition) -> Markup {
    html! {
        section.live {
            h2 { (edition.words(&opened(address::FRONT, edition).title())) }
            (first_frame(address::FRONT, edition))
        }
    }
}

pub(crate) fn first_frame(link: &str, edition: Edition) -> Markup {
    let player = opened(link, edition);
    let playback = Playback::new(&player);
    let tries = &player.run.composition().tries;
    let sentence = playback.instruction().map(|text| edition.words(&player.run.expand_mentions(text)));
    let next = tries.get(1).map(|next| edition.words(&words::next_try(&next.name))).unwrap_or_default();

    html! {
        div.live-stage { div.live-view {
            div.live-tries {
                @for (index, script) in tries.iter().enumerate() {
                    button.quiet data-for={ "try-" (index) } aria-current=[(index == 0).then_some("step")] {
                        (index + 1) "\u{a0}" (edition.words(&script.name))
                    }
                }
            }
            div.live-picture data-for="flow" {
                div.sight.phone { (picture(&player, &playback, PHONE_PX, edition)) }
                div.sight.desktop { (picture(&player, &playback, DESKTOP_PX, edition)) }
            }
            div.live-guide {
                div role="status" { p { (sentence.unwrap_or_default()) } }
                div.live-next {
                    button.button.suggested data-for="proceed" { (next) }
                    button.quiet data-for="leave-try" { (edition.words(&words::FREE_PLAY)) }
                }
            }
            div.live-transport {}
        } }
    }
}

fn picture(player: &PlayerState, playback: &Playback, size: (f64, f64), edition: Edition) -> Markup {
    let mut stage = Stage::of(&player.run, size, edition.language);
    let frame = stage.shot(&player.run, &player.scene, playback.moment()).frame(playback.drawn_micros(false));
    svg::inline(&stage.write(&frame))
}
