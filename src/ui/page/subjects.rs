//! The subjects as cards, grouped by family. A card expands to list its scenarios.

use super::catalogue::subject_scenarios::SubjectScenarios;
use super::contents::ContentsProps;
use super::visited::{CHAPTER, Visited};
use crate::ui::environment;
use faultline_header::INCIDENTS_ID;
use faultline_index::front::{SANDBOX, runs_of, sandbox_of, topic_count};
use faultline_index::subjects::{Subject, groups, numbered};
use faultline_state::address;
use faultline_state::{Action, Unfolded, words};
use faultline_text::{Language, Text};
use yew::prelude::*;

fn family_id(index: usize) -> String {
    if index + 1 == groups().len() { INCIDENTS_ID.to_owned() } else { format!("family-{index}") }
}

/// Links to the families. The URL's fragment holds the app's state, so `static/boot.js` does the scrolling.
pub fn jump_links(language: Language) -> Html {
    html! {
        <div class="jump">
            { for groups().iter().enumerate().map(|(index, group)| html! {
                <a href={format!("#{}", address::FRONT)} data-jump={family_id(index)}>{ group.title.in_language(language) }</a>
            }) }
        </div>
    }
}

/// On a phone, only the groups that have a bit in `opened` show their cards. The unfolded card lists its scenarios once
/// they are loaded.
pub fn families(
    contents: &ContentsProps,
    visited: &Visited,
    opened: u32,
    is_loaded: bool,
    toggle: &Callback<usize>,
) -> Html {
    let translate = |text: &Text| text.in_language(contents.language).to_owned();
    let here = visited.current_subject().map(|(number, _)| number);
    let mut all = numbered();
    html! {
        { for groups().iter().enumerate().map(|(index, group)| html! {
            <section class="family" id={family_id(index)} tabindex="-1">
                <h3>{ translate(&group.title) }<small>{ translate(&topic_count(group.subjects.len())) }</small></h3>
                { group_button(format!("open-family-{index}"), translate(&group.title), opened >> index & 1 == 1, toggle.reform(move |_| index)) }
                <ol>
                    { for all.by_ref().take(group.subjects.len()).map(|(number, subject)| {
                        card(contents, visited, number, subject, here == Some(number), is_loaded)
                    }) }
                </ol>
            </section>
        }) }
    }
}

/// The IDs of the scenarios that a subject's card lists.
pub fn listed_ids(number: usize) -> Option<String> {
    numbered().find(|(other, _)| *other == number).map(|(_, subject)| subject.scenarios.join(" "))
}

/// On a phone it covers a group's heading, and opens what follows it.
pub fn group_button(id: String, name: String, is_open: bool, onclick: Callback<MouseEvent>) -> Html {
    html! { <button class="open-family" {id} aria-label={name} aria-expanded={is_open.to_string()} {onclick} /> }
}

/// The URL of a subject's chapter, if available. Chapters are not in the offline cache.
pub fn chapter(subject: &Subject, language: Language) -> Option<String> {
    let id = subject.chapter().filter(|_| environment::window().navigator().on_line())?;
    environment::page_of(&format!("{CHAPTER}{id}"), language)
}

/// A subject's entry point: its chapter, or else its main scenario.
pub fn beginning(subject: &Subject, language: Language) -> String {
    chapter(subject, language).unwrap_or_else(|| address::of_scenario(&subject.answer()))
}

fn card(
    contents: &ContentsProps,
    visited: &Visited,
    number: usize,
    subject: &'static Subject,
    is_here: bool,
    is_loaded: bool,
) -> Html {
    let is_read = visited.has_read(subject);
    let translate = |text: &Text| text.in_language(contents.language).to_owned();
    let unfolded = contents.unfolded;
    let is_open = unfolded.subject == Some(number);
    let content = html! {
        <>
            <span class="drawing" data-picture={subject.picture}></span>
            <span class="name">{ translate(&subject.name) }</span>
            <span class="asks">{ translate(&subject.question) }</span>
            if is_read { <span class="unseen">{ translate(&words::READ) }</span> }
        </>
    };
    let current = is_here.then_some("true");
    let onclick = contents
        .dispatcher
        .on(move |_: MouseEvent| Action::Unfold(Unfolded { subject: (!is_open).then_some(number), ..unfolded }));
    html! {
        <li class={classes!(is_here.then_some("here"), (is_read && !is_here).then_some("read"))}>
            <a class="subject" href={beginning(subject, contents.language)} aria-current={current}>{ content }</a>
            if let Some(id) = subject.sandbox {
                <a class="to-sandbox" href={address::of_scenario(id)} aria-label={translate(&sandbox_of(subject))}>{ translate(&SANDBOX) }</a>
            }
            <button class="unfold" id={format!("unfold-{number}")} aria-expanded={is_open.to_string()}
                aria-label={translate(&runs_of(subject))} data-needs={subject.scenarios.join(" ")} {onclick} />
            if is_open && is_loaded { <SubjectScenarios contents={contents.clone()} {number} /> }
        </li>
    }
}
