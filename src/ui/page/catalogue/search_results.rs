//! The results of a search: the questions that match, the chapters to read, how well the catalogue covers the query, and the scenarios with the
//! reason for each.

use super::scenario_list::{entry, use_outcomes};
use crate::ui::page::subjects::{beginning, chapter};
use crate::ui::{environment, history, shop, sql};
use faultline_index::front::INTERVIEW;
use faultline_index::interview::folder_of;
use faultline_index::lookup::{
    ANSWER_ANCHOR, Chapter, Coverage, Excerpt, Field, Hit, Indexer, Lookup, Question, Reason,
};
use faultline_index::subjects::Subject;
use faultline_scenario::catalogue::Listed;
use faultline_state::address::{CATALOGUE, of_comparison};
use faultline_state::words;
use faultline_text::say;
use faultline_text::{Language, Text};
use gloo::timers::callback::Interval;
use std::cell::RefCell;
use std::ops::ControlFlow;
use std::rc::Rc;
use yew::prelude::*;

/// Each listed scenario is simulated for its picture, so the list is limited.
const SHOWN_MAX: usize = 30;

const RELATED: Text = Text::new("Related", "相关场景");
const SEARCHING: Text = Text::new("Searching…", "正在搜索…");

thread_local! {
    /// Built for the first search, and kept when the field is cleared.
    static LOOKUP: RefCell<Option<Rc<Lookup>>> = const { RefCell::new(None) };
}

/// The index, once it is built. It is built in steps, between which the field takes input.
#[hook]
fn use_lookup() -> Option<Rc<Lookup>> {
    let lookup = LOOKUP.with_borrow(Clone::clone);
    let rerender = use_force_update();
    use_effect_with(lookup.is_some(), move |is_built| {
        let steps = (!is_built).then(|| {
            let mut indexer = Some(Indexer::new(CATALOGUE));
            Interval::new(1, move || match indexer.take().map(Indexer::step) {
                Some(ControlFlow::Continue(next)) => indexer = Some(next),
                Some(ControlFlow::Break(lookup)) => {
                    LOOKUP.set(Some(Rc::new(lookup)));
                    rerender.force_update();
                }
                None => {}
            })
        });
        move || drop(steps)
    });
    lookup
}

#[derive(Clone, PartialEq, Properties)]
pub struct SearchResultsProps {
    pub language: Language,
    pub query: String,
    /// Follows a search that has found nothing.
    pub fallback: Html,
}

/// A listed scenario, with its question and the reasons already rendered.
struct Row {
    listed: Listed,
    question: Html,
    reasons: Html,
}

/// What is shown for a query. It is kept while the pictures arrive, each of which renders the list again.
#[derive(Default)]
struct Shown {
    heading: Html,
    matches: Vec<Row>,
    related: Vec<Row>,
    omitted: usize,
    has_nothing: bool,
}

#[component]
pub fn SearchResults(props: &SearchResultsProps) -> Html {
    let language = props.language;
    let lookup = use_lookup();
    let shown = use_memo((props.query.clone(), language, lookup.is_some()), |(query, ..)| match &lookup {
        Some(lookup) => Shown::of(lookup, query, language),
        None => {
            let heading = html! { <p class="summary muted">{ SEARCHING.in_language(language) }</p> };
            Shown { heading, ..Shown::default() }
        }
    });
    let listed: Vec<Listed> = shown.matches.iter().chain(&shown.related).map(|row| row.listed).collect();
    let known = use_outcomes(&listed);
    let list = |rows: &[Row]| {
        let rows =
            rows.iter().map(|row| entry(language, &row.listed, &known, row.question.clone(), row.reasons.clone()));
        html! { <ul class="runs">{ for rows }</ul> }
    };
    let omitted = shown.omitted;
    let more = say!("{omitted} more. Add a word to narrow the search.", "还有 {omitted} 个。增加关键词可以缩小范围。");
    html! {
        <>
            { shown.heading.clone() }
            if shown.has_nothing { { props.fallback.clone() } }
            if !shown.matches.is_empty() { { list(&shown.matches) } }
            if omitted > 0 { <p class="summary muted">{ more.in_language(language) }</p> }
            if !shown.related.is_empty() {
                if !shown.matches.is_empty() { <p class="summary muted">{ RELATED.in_language(language) }</p> }
                { list(&shown.related) }
            }
        </>
    }
}

impl Shown {
    fn of(lookup: &Lookup, query: &str, language: Language) -> Shown {
        let results = lookup.search(query);
        let rows = |hits: &[Hit]| -> Vec<Row> {
            hits.iter().take(SHOWN_MAX).map(|hit| row(hit.listed, results.reasons(hit, language), language)).collect()
        };
        let chapters = results.closest_chapters(language);
        let is_shop = shop::matches_query(query);
        let is_history = history::matches_query(query);
        let is_sql = sql::matches_query(query);
        let is_empty = results.matches.is_empty() && results.related.is_empty();
        let summary =
            if is_empty && results.coverage == Coverage::Partial { words::NO_MATCH } else { results.summary() };
        let class = if results.matches.is_empty() && chapters.is_empty() { "summary none" } else { "summary muted" };
        let admission = results.admission().filter(|_| !(is_shop || is_history || is_sql));
        let questions = results.questions(language);
        let has_nothing = is_empty && chapters.is_empty() && questions.is_empty() && !(is_shop || is_history || is_sql);
        let heading = html! {
            <>
                if let Some(admission) = admission { <p class="summary muted" role="status">{ admission.in_language(language) }</p> }
                { for questions.iter().map(|question| question_card(question, language)) }
                { for results.comparisons().into_iter().filter_map(|subject| comparison_link(subject, language)) }
                if is_sql { { sql::search_link(query, language) } }
                { for chapters.iter().map(|chapter| card(chapter, language)) }
                if is_shop { { shop::search_link(language) } }
                if is_history { { history::search_link(language) } }
                if !(is_empty && (is_shop || is_history || is_sql)) {
                    <p {class} role="status">{ summary.in_language(language) }</p>
                }
            </>
        };
        let omitted = results.matches.len().saturating_sub(SHOWN_MAX);
        Shown { heading, matches: rows(&results.matches), related: rows(&results.related), omitted, has_nothing }
    }
}

fn question_card(Question { subject, stop, anchor, question, answer, .. }: &Question, language: Language) -> Html {
    let on_path = stop.and_then(|id| environment::page_of(&folder_of(id), language));
    let place = if on_path.is_some() { INTERVIEW } else { subject.name.clone() };
    html! {
        <a class="to-chapter question-found" href={on_path.unwrap_or_else(|| in_chapter(subject, anchor, language))}>
            <b>{ marked(question) }<small>{ place.in_language(language) }</small></b>
            <span class="short-answer">{ marked(answer) }</span>
        </a>
    }
}

fn in_chapter(subject: &Subject, anchor: &str, language: Language) -> String {
    chapter(subject, language).map_or_else(|| beginning(subject, language), |page| format!("{page}#{anchor}"))
}

fn comparison_link(subject: &Subject, language: Language) -> Option<Html> {
    let name = &subject.name;
    let label = say!("Measured side by side: {name}", "实测对比：{name:#}");
    Some(
        html! { <p><a class="onward" href={of_comparison(subject.comparison?)}>{ label.in_language(language) }</a></p> },
    )
}

fn card(Chapter { subject, title, answer }: &Chapter, language: Language) -> Html {
    html! {
        <a class="to-chapter" href={in_chapter(subject, ANSWER_ANCHOR, language)}>
            <span class="drawing" data-picture={subject.picture}></span>
            <b>{ marked(title) }<small>{ words::CHAPTER.in_language(language) }</small></b>
            <span class="asks">{ subject.question.in_language(language) }</span>
            <span class="short-answer">{ marked(answer) }</span>
        </a>
    }
}

/// A match in the question is marked in place; every other reason gets a line.
fn row(listed: Listed, reasons: Vec<Reason>, language: Language) -> Row {
    let asked = listed.scenario_spec.question.in_language(language);
    let (in_question, others): (Vec<Reason>, Vec<Reason>) =
        reasons.into_iter().partition(|reason| matches!(reason.field, Field::Question));
    let line = |Reason { field, excerpt }: &Reason| {
        let label = field.label().in_language(language).to_owned() + words::COLON.in_language(language);
        html! { <span class="reason small muted">{ label }{ marked(excerpt) }</span> }
    };
    let question = in_question.first().map_or_else(|| Html::from(asked), |reason| marked(&reason.excerpt));
    Row { listed, question, reasons: others.iter().map(line).collect() }
}

fn marked(excerpt: &Excerpt) -> Html {
    let span = |(text, is_marked): (&str, bool)| {
        if is_marked {
            html! { <mark>{ text }</mark> }
        } else {
            text.into()
        }
    };
    excerpt.spans().into_iter().map(span).collect()
}
