//! The visible part of a scenario's page.

use super::page::Page;
use crate::edition::Edition;
use crate::files::CHAPTERS_FOLDER;
use crate::files::SCENARIOS;
use crate::first_frame::{Sizes, caption, flow};
use faultline_check::Verdict;
use faultline_figure::ShownRun;
use faultline_figure::measures::answering;
use faultline_index::subjects::subject_of;
use faultline_picture::steps::stage;
use faultline_scenario::run::PropertyVerdict;
use faultline_scenario::settings::non_default;
use faultline_scenario::window::left_open;
use faultline_sim::trace::EventIndex;
use faultline_state::headline::{Headline, Line, further_failures, unstated};
use faultline_state::verdict::decided_at;
use faultline_state::words;
use faultline_text::Text;
use maud::{Markup, html};

/// These follow from static/run.css, for a question and an answer of typical length.
const SIZES: Sizes = Sizes {
    phone: (376.0, 600.0),
    desktop: (1014.0, 780.0),
    draw: |run, language, _, size| stage::opening(run, language, size),
};

/// The first frame, laid out like `src/ui/page/scenario/mod.rs`. Readers without scripts see the exported picture and all verdicts
/// in place of the stage.
pub(super) fn frame(page: &Page, run: &ShownRun) -> Markup {
    let edition = page.edition;
    let header = edition.header(edition.up(), SCENARIOS);
    html! {
        div.app.first-frame {
            (header.html(&html! {}))
            main.page {
                div.screen.whole-figure.document {
                    div.opening { (lead(page, run)) (outcome(run, edition)) }
                    div.stage {
                        div.stage-bar.is-resting {
                            div.transport {
                                span.quiet {}
                                button.button.first data-for="play" { (edition.words(&words::PLAY)) }
                                span.quiet {}
                            }
                            div.step-bar.brief {}
                            (caption(run, opening_event(run), edition.language))
                        }
                        div.stage-body { (flow(run, edition.language, &SIZES)) }
                    }
                    div.actions {}
                }
                noscript {
                    div.whole { img src="run.svg" alt=(page.question); }
                    ul.ends { @for result in &run.verdicts { li { (verdict(result, edition)) } } }
                    @if let Some(settings) = non_default(&run.scenario) {
                        p.small { b { (edition.words(&words::SETTINGS_USED)) } " " (edition.words(&settings)) }
                    }
                    @if let Some(window) = left_open(run) { p.small { (edition.words(&window)) } }
                }
            }
        }
    }
}

fn opening_event(run: &ShownRun) -> EventIndex {
    run.outline().opening_event(run, stage::suited_to(run))
}

fn ends_in_outcome(run: &ShownRun) -> bool {
    run.outline().ends_in_outcome(stage::suited_to(run))
}

fn outcome(run: &ShownRun, edition: Edition) -> Markup {
    if !ends_in_outcome(run) {
        return chips(run, edition);
    }
    html! { @if let Some(also) = unstated(run) { p.also-fails { (edition.words(&also)) } } }
}

/// The question and its answer.
fn lead(page: &Page, run: &ShownRun) -> Markup {
    let edition = page.edition;
    let figures = if ends_in_outcome(run) { Vec::new() } else { answering(run) };
    let chapter = subject_of(page.listed.scenario_spec.id).and_then(|(_, subject)| subject.chapter());
    html! {
        div.lead {
            h1.question { (page.question) }
            div.answer-box {
                p.answer { b { (edition.words(&words::ANSWER)) } " " (page.answer) }
                @if !figures.is_empty() { ul.figures-asked { @for figure in &figures { li { (edition.words(figure)) } } } }
                @if let Some(id) = chapter {
                    a.topic-link href={ (edition.up()) (CHAPTERS_FOLDER) "/" (id) "/" (edition.under) } {
                        (edition.words(&words::READ_TOPIC))
                    }
                }
            }
            @if run.scenario.schedule.is_some() { p.muted.small { (edition.words(&words::ORDER_ONLY_HINT)) } }
        }
    }
}

/// The verdicts of the whole run.
fn chips(run: &ShownRun, edition: Edition) -> Markup {
    let Some(Headline { asked, also, more }) = Headline::of(run) else { return html! {} };
    let chip = |class: &str, line: &Line, is_upcoming: bool| {
        let (tone, detail) = line.detail(run, is_upcoming);
        html! {
            div.(class).(tone) { span.glyph {} span { (edition.words(line.text)) } small { (edition.words(&detail)) } }
        }
    };
    html! {
        div.verdict-row {
            (chip("verdict-line", &asked, false))
            @if let Some(also) = also { (chip("verdict-also", &also, opening_event(run) < decided_at(run, also.result))) }
            @if more > 0 { span.quiet.verdict-more { (edition.words(&further_failures(more))) } }
        }
    }
}

/// A property, its verdict and the reason.
fn verdict(result: &PropertyVerdict, edition: Edition) -> Markup {
    let (verdict, why) = match &result.verdict {
        Verdict::Violated { why, .. } => (words::VIOLATED, Some(why)),
        Verdict::NotYet { why } => (words::NOT_BY_THE_END, Some(why)),
        Verdict::NotSeen => (words::NOT_SEEN, None),
        Verdict::Holds => (words::HOLDS, None),
    };
    html! {
        (edition.words(&result.property.title)) (edition.words(&Text::new(": ", "："))) (edition.words(&verdict))
        @if let Some(why) = why { (edition.words(&Text::new(". ", "。"))) (edition.words(why)) }
    }
}
