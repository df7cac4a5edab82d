//! The subjects as cards within their families. A card unfolds to list its scenarios.

use super::contents::ContentsProps;
use super::opened::{CHAPTER, Opened};
use super::runs::{chapter_id, count_of};
use crate::ui::environment;
use faultline::protocols::COMPARISONS;
use faultline::protocols::subjects::{SUBJECTS, Subject, numbered};
use faultline::say;
use faultline::scenario::front::{runs_of, topic_count};
use faultline::state::address::{self, CATALOGUE};
use faultline::state::{Action, Unfolded, words};
use faultline::text::{Language, Text};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

fn family_id(place: usize) -> String {
    format!("family-{place}")
}

/// Links to the families. The URL's fragment holds the app's state, so `static/boot.js` does the scrolling.
pub fn jump_links(language: Language) -> Html {
    html! {
        <div class="jump">
            { for SUBJECTS.iter().enumerate().map(|(place, group)| html! {
                <a href={format!("#{}", address::FRONT)} data-jump={family_id(place)}>{ group.title.in_language(language) }</a>
            }) }
        </div>
    }
}

pub fn families(contents: &ContentsProps, opened: &Opened) -> Html {
    let words = |text: &Text| text.in_language(contents.language).to_owned();
    let here = opened.last_subject().map(|(number, _)| number);
    let mut all = numbered();
    html! {
        { for SUBJECTS.iter().enumerate().map(|(place, group)| html! {
            <section class="family" id={family_id(place)} tabindex="-1">
                <h3>{ words(&group.title) }<small>{ words(&topic_count(group.subjects.len())) }</small></h3>
                <ol>
                    { for all.by_ref().take(group.subjects.len()).map(|(number, subject)| {
                        card(contents, opened, number, subject, here == Some(number))
                    }) }
                </ol>
            </section>
        }) }
    }
}

/// The address of a subject's chapter, if that can be had: chapters are not kept for times without a network.
pub fn chapter(subject: &Subject, language: Language) -> Option<String> {
    let id = subject.chapter().filter(|_| environment::window().navigator().on_line())?;
    environment::page_of(&format!("{CHAPTER}{id}"), language)
}

/// Where a subject begins: with its chapter, else with the run that answers its question.
pub fn beginning(subject: &Subject, language: Language) -> String {
    chapter(subject, language).unwrap_or_else(|| address::of_entry(&subject.answer()))
}

/// A subject, below which its runs unfold.
fn card(contents: &ContentsProps, opened: &Opened, number: usize, subject: &'static Subject, is_here: bool) -> Html {
    let is_read = opened.has_read(subject);
    let words = |text: &Text| text.in_language(contents.language).to_owned();
    let unfolded = contents.unfolded;
    let is_open = unfolded.subject == Some(number);
    let said = html! {
        <>
            <span class="drawing" data-picture={subject.picture}></span>
            <span class="name">{ words(&subject.name) }</span>
            <span class="asks">{ words(&subject.question) }</span>
            if is_read { <span class="unseen">{ words(&words::READ) }</span> }
        </>
    };
    let current = is_here.then_some("true");
    let onclick = contents
        .act
        .on(move |_: MouseEvent| Action::Unfold(Unfolded { subject: (!is_open).then_some(number), ..unfolded }));
    html! {
        <li class={classes!(is_here.then_some("here"), (is_read && !is_here).then_some("read"))}>
            <a class="subject" href={beginning(subject, contents.language)} aria-current={current}>{ said }</a>
            <button class="unfold" id={format!("unfold-{number}")} hidden={subject.is_the_shop()} aria-expanded={is_open.to_string()}
                aria-label={words(&runs_of(subject))} {onclick} />
            if is_open && contents.has_all { { scenarios(contents, opened, subject) } }
        </li>
    }
}

/// The scenarios of a subject that tell the most, its comparison, and the way to all others.
fn scenarios(contents: &ContentsProps, opened: &Opened, subject: &'static Subject) -> Html {
    let words = |text: &Text| text.in_language(contents.language).to_owned();
    let listed = subject.scenarios.iter().filter_map(|id| CATALOGUE.entry(id));
    let compared = COMPARISONS.iter().filter(|comparison| subject.comparison == Some(comparison.id));
    let all = subject.protocol.map(|protocol| {
        let (act, unfolded) = (contents.act.clone(), Unfolded { protocol: Some(protocol), ..contents.unfolded });
        let onclick = Callback::from(move |_: MouseEvent| {
            act.emit(Action::Unfold(unfolded));
            // Once it is drawn.
            Timeout::new(0, move || environment::go_to(&chapter_id(protocol))).forget();
        });
        let count = count_of(protocol);
        html! { <li><button class="all-of" {onclick}>{ words(&say!("All {count} runs", "全部 {count} 次运行")) }</button></li> }
    });
    html! {
        <ul>
            { for listed.map(|listed| html! {
                <li>
                    <a class={opened.has(listed.entry.id).then_some("read")} href={address::of_entry(listed.entry.id)}>
                        { words(&listed.entry.question) }
                    </a>
                </li>
            }) }
            { for compared.map(|comparison| html! {
                <li><a href={address::of_comparison(comparison.id)}>{ words(&comparison.question) }</a></li>
            }) }
            { for all }
        </ul>
    }
}
