//! The visible part of a scenario's page.

use super::page::Page;
use crate::edition::Edition;
use crate::first_frame::{Sizes, caption, flow};
use faultline_check::Verdict;
use faultline_scenario::run::{Judged, Run};
use faultline_state::headline::Headline;
use faultline_text::Text;
use maud::{Markup, html};

const SIZES: Sizes = Sizes { phone: (358.0, 418.0), desktop: (869.0, 554.0) };

/// The first frame. Readers without scripts see the whole run, the answer and the verdicts instead.
pub(super) fn frame(page: &Page, run: &Run) -> Markup {
    let (edition, protocol) = (page.edition, page.listed.protocol);
    let (_, other_path, other_name) = edition.other();
    html! {
        div.app.first-frame {
            header.bar {
                a.mark href=(edition.up()) { "Faultline" }
                span.place { (edition.words(&protocol.family().title())) " / " (edition.words(&protocol.name())) }
                a.quiet href=(other_path) { (other_name) }
            }
            main.page {
                div.screen {
                    div.opening {
                        h1.question { (page.question) }
                        span.verdict-line {}
                        @if Headline::of(run).is_some_and(|headline| headline.also.is_some()) { span.verdict-also {} }
                    }
                    div.stage {
                        (flow(run, edition.language, &SIZES))
                        div.transport { div.time { div.scrubber {} } }
                    }
                    div.words { (caption(run, edition.language)) }
                }
                noscript {
                    div.whole { img src="run.svg" alt=(page.question); }
                    p { (page.answer) }
                    ul.ends { @for judged in &run.verdicts { li { (verdict(judged, edition)) } } }
                }
            }
        }
    }
}

/// A property, its verdict and the reason.
fn verdict(judged: &Judged, edition: Edition) -> Markup {
    let (verdict, why) = match &judged.verdict {
        Verdict::Violated { why, .. } => (Text::new("violated", "被违反"), Some(why)),
        Verdict::NotYet { why } => (Text::new("not by the end of the run", "运行结束前未达成"), Some(why)),
        Verdict::NotSeen => (Text::new("not seen in this run", "本次运行未出现"), None),
        Verdict::Holds => (Text::new("holds", "成立"), None),
    };
    html! {
        (edition.words(&judged.property.title)) (edition.words(&Text::new(": ", "："))) (edition.words(&verdict))
        @if let Some(why) = why { (edition.words(&Text::new(". ", "。"))) (edition.words(why)) }
    }
}
