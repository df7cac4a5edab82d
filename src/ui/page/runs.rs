//! Scenarios in a list, each with its question, a small picture of its real run, and how that ends. The runs are made when the
//! browser has nothing better to do, one at a time, and only of what is shown.

use super::contents::ContentsProps;
use super::thumbnail::thumb;
use crate::ui::icon::glyph;
use faultline::picture::thumbnail::Thumbnail;
use faultline::protocols::Protocol;
use faultline::protocols::subjects::subject_of;
use faultline::say;
use faultline::scenario::catalogue::Listed;
use faultline::scenario::run::Run;
use faultline::state::address::{self, CATALOGUE};
use faultline::state::{Action, Unfolded, verdict, words};
use faultline::text::{Language, Text};
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use yew::prelude::*;

/// Between two runs made for their pictures, in milliseconds: the page stays responsive meanwhile.
const IDLE_MS: u32 = 40;

/// What a scenario's line shows of its run.
#[derive(Clone, PartialEq)]
pub(super) struct Ends {
    id: &'static str,
    picture: Rc<Thumbnail>,
    standing: verdict::Standing,
    /// "No two databases decide differently: violated".
    property: Text,
    word: Text,
}

impl Ends {
    fn of(listed: Listed) -> Ends {
        let run = Run::of(listed.scenario());
        let asked = run.asked();
        let (standing, property, word) = match asked {
            Some(judged) => (verdict::at_end(judged), judged.property.title.clone(), verdict::word(judged)),
            None => (verdict::Standing::Undecided, Text::same(""), Text::same("")),
        };
        Ends { id: listed.entry.id, picture: Rc::new(Thumbnail::of(&run)), standing, property, word }
    }
}

/// How runs end, as far as it is known.
pub(super) type Known = Rc<Vec<Ends>>;

fn known_of<'a>(known: &'a Known, listed: &Listed) -> Option<&'a Ends> {
    known.iter().find(|ends| ends.id == listed.entry.id)
}

/// Makes the next of these runs that is missing, after a pause.
#[hook]
pub(super) fn use_ends(shown: &[Listed]) -> Known {
    let known = use_state_eq(Known::default);
    let next = shown.iter().find(|listed| known_of(&known, listed).is_none()).copied();
    {
        let known = known.clone();
        use_effect_with(next.map(|listed| listed.entry.id), move |_| {
            let waiting = next.map(|listed| {
                Timeout::new(IDLE_MS, move || {
                    let mut more = (**known).clone();
                    more.push(Ends::of(listed));
                    known.set(Rc::new(more));
                })
            });
            move || drop(waiting)
        });
    }
    (*known).clone()
}

#[derive(Clone, PartialEq, Properties)]
pub struct RunPictureProps {
    /// Of a scenario of the catalogue.
    pub id: &'static str,
}

/// The picture of one scenario alone.
#[component]
pub fn RunPicture(RunPictureProps { id }: &RunPictureProps) -> Html {
    let listed = CATALOGUE.entry(id);
    let known = use_ends(listed.as_slice());
    html! { <span class="picture">if let Some(ends) = listed.and_then(|listed| known_of(&known, &listed)) { { thumb(&ends.picture) } }</span> }
}

#[derive(Clone, PartialEq, Properties)]
pub struct RunsProps {
    pub language: Language,
    /// The ID of a protocol.
    pub protocol: &'static str,
}

/// The scenarios of a protocol.
#[component]
pub fn Runs(RunsProps { language, protocol }: &RunsProps) -> Html {
    let shown: Vec<Listed> = CATALOGUE.entries().filter(|listed| listed.protocol.id() == *protocol).collect();
    let known = use_ends(&shown);
    let line = |listed: &Listed| {
        entry(*language, listed, &known, listed.entry.question.in_language(*language).into(), Html::default())
    };
    html! { <ul class="runs">{ for shown.iter().map(line) }</ul> }
}

/// A scenario's item in a list; `notes` follow its question.
pub(super) fn entry(language: Language, listed: &Listed, known: &Known, question: Html, notes: Html) -> Html {
    let words = |text: &Text| text.in_language(language).to_owned();
    let (ends, colon) = (known_of(known, listed), words(&words::COLON));
    html! {
        <li key={listed.entry.id}>
            <a class="entry" href={address::of_entry(listed.entry.id)}>
                <span class="asks">{ question }</span>
                { notes }
                <span class="picture">if let Some(ends) = ends { { thumb(&ends.picture) } }</span>
                <span class="ends">
                    if let Some(ends) = ends {
                        { glyph(ends.standing) }
                        <span>{ words(&ends.property) }{ colon }{ words(&ends.word) }</span>
                    }
                </span>
            </a>
        </li>
    }
}

/// How many scenarios a protocol has.
pub fn count_of(protocol: &str) -> usize {
    CATALOGUE.protocol(protocol).map_or(0, |protocol| protocol.entries().len())
}

/// The id of the button that unfolds a protocol's scenarios.
pub fn chapter_id(protocol: &str) -> String {
    format!("all-{protocol}")
}

/// Every scenario there is, folded by protocol: one is open at a time.
pub fn all(contents: &ContentsProps) -> Html {
    let ContentsProps { language, act, unfolded, .. } = contents;
    let count = CATALOGUE.entries().count();
    let chapter = |protocol: &'static dyn Protocol| {
        let id = protocol.id();
        let is_open = unfolded.protocol == Some(id);
        let unfolded = Unfolded { protocol: (!is_open).then_some(id), ..*unfolded };
        let subject = subject_of(id);
        let name = subject.map_or_else(|| protocol.name(), |(_, subject)| subject.name.clone());
        html! {
            <button id={chapter_id(id)} aria-expanded={is_open.to_string()} onclick={act.on(move |_: MouseEvent| Action::Unfold(unfolded))}>
                { name.in_language(*language) }<span>{ format!(" {}", protocol.entries().len()) }</span>
            </button>
        }
    };
    html! {
        <section class="all" id="scenarios" tabindex="-1">
            <h2>{ say!("All {count} runs", "全部 {count} 次运行").in_language(*language) }</h2>
            <div class="chapters">{ for CATALOGUE.protocols().map(chapter) }</div>
            if let Some(id) = unfolded.protocol { <Runs language={*language} protocol={id} /> }
        </section>
    }
}
