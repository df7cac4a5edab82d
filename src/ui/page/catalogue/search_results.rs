//! The results of a search: the questions that match, the chapters to read, how well the catalogue covers the query, and the scenarios with the
//! reason for each.

use super::lookup::use_lookup;
use super::scenario_list::{entry, use_summaries};
use super::tools;
use crate::ui::environment;
use crate::ui::page::subjects::{beginning, chapter};
use faultline_index::front::INTERVIEW;
use faultline_index::interview::folder_of;
use faultline_index::lookup::{
    ANSWER_ANCHOR, Chapter, Coverage, Excerpt, Field, Hit, Lookup, Question, Reason, languages_for,
};
use faultline_index::subjects::Subject;
use faultline_state::address::of_comparison;
use faultline_state::words;
use faultline_text::say;
use faultline_text::{Language, Text};
use yew::prelude::*;

/// Each listed scenario takes a request or a simulation for its picture, so the list is limited.
const SHOWN_MAX: usize = 30;

const RELATED: Text = Text::new("Related", "相关场景");
const SEARCHING: Text = Text::new("Searching…", "正在搜索…");

#[derive(Clone, PartialEq, Properties)]
pub struct SearchResultsProps {
    pub language: Language,
    pub query: String,
    /// Follows a search that has found nothing.
    pub fallback: Html,
}

/// A listed scenario, with its question and the reasons already rendered.
struct Row {
    id: &'static str,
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
    let lookup = use_lookup(languages_for(&props.query, language));
    let shown = use_memo((props.query.clone(), language, lookup.is_some()), |(query, ..)| match &lookup {
        Some(lookup) => Shown::of(lookup, query, language),
        None => {
            let heading = html! { <p class="summary muted">{ SEARCHING.in_language(language) }</p> };
            Shown { heading, ..Shown::default() }
        }
    });
    let summaries = use_summaries(shown.matches.iter().chain(&shown.related).map(|row| row.id).collect());
    let list = |rows: &[Row]| {
        let rows =
            rows.iter().map(|row| entry(language, row.id, &summaries, row.question.clone(), row.reasons.clone()));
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
            hits.iter().take(SHOWN_MAX).map(|hit| row(hit, results.reasons(hit, language), language)).collect()
        };
        let chapters = results.closest_chapters(language);
        let [sql, shop, history] = [tools::sql, tools::shop, tools::history].map(|tool| tool(query, language));
        let has_tool = sql.is_some() || shop.is_some() || history.is_some();
        let is_empty = results.matches.is_empty() && results.related.is_empty();
        let summary =
            if is_empty && results.coverage == Coverage::Partial { words::NO_MATCH } else { results.summary() };
        let class = if results.matches.is_empty() && chapters.is_empty() { "summary none" } else { "summary muted" };
        let admission = results.admission().filter(|_| !has_tool);
        let questions = results.questions(language);
        let has_nothing = is_empty && chapters.is_empty() && questions.is_empty() && !has_tool;
        let heading = html! {
            <>
                if let Some(admission) = admission { <p class="summary muted" role="status">{ admission.in_language(language) }</p> }
                { for questions.iter().map(|question| question_card(question, language)) }
                { for results.comparisons().into_iter().filter_map(|subject| comparison_link(subject, language)) }
                { sql }
                { for chapters.iter().map(|chapter| card(chapter, language)) }
                { shop }
                { history }
                if !(is_empty && has_tool) {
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
fn row(hit: &Hit, reasons: Vec<Reason>, language: Language) -> Row {
    let asked = hit.question.in_language(language);
    let (in_question, others): (Vec<Reason>, Vec<Reason>) =
        reasons.into_iter().partition(|reason| matches!(reason.field, Field::Question));
    let line = |Reason { field, excerpt }: &Reason| {
        let label = field.label().in_language(language).to_owned() + words::COLON.in_language(language);
        html! { <span class="reason small muted">{ label }{ marked(excerpt) }</span> }
    };
    let question = in_question.first().map_or_else(|| Html::from(asked), |reason| marked(&reason.excerpt));
    Row { id: hit.id, question, reasons: others.iter().map(line).collect() }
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
