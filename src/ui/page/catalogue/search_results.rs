//! The results of a search: how well the catalogue covers the query, the chapters to read, and the scenarios with the
//! reason for each.

use super::scenario_list::{entry, use_outcomes};
use crate::ui::page::subjects::chapter;
use crate::ui::{history, shop};
use faultline::say;
use faultline::scenario::catalogue::Listed;
use faultline::scenario::lookup::{Coverage, Excerpt, Field, Hit, Lookup, Reason, Results};
use faultline::state::address::CATALOGUE;
use faultline::state::words;
use faultline::text::{Language, Text};
use std::rc::Rc;
use yew::prelude::*;

/// Each listed scenario is simulated for its picture, so the list is limited.
const SHOWN_MAX: usize = 30;
/// How many of the best results link to their chapters.
const CHAPTERS_MAX: usize = 3;

const RELATED: Text = Text::new("Related", "相关场景");

thread_local! {
    /// Built for the first search, and kept when the field is cleared.
    static LOOKUP: Rc<Lookup> = Rc::new(Lookup::of(CATALOGUE));
}

#[derive(Clone, PartialEq, Properties)]
pub struct SearchResultsProps {
    pub language: Language,
    pub query: String,
}

/// A listed scenario, with its question and the reasons already rendered.
struct Row {
    listed: Listed,
    question: Html,
    reasons: Html,
}

/// What is shown for a query. It is kept while the pictures arrive, each of which renders the list again.
struct Shown {
    heading: Html,
    matches: Vec<Row>,
    related: Vec<Row>,
    omitted: usize,
}

#[component]
pub fn SearchResults(props: &SearchResultsProps) -> Html {
    let language = props.language;
    let shown = use_memo(props.clone(), |SearchResultsProps { language, query }| Shown::of(query, *language));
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
    fn of(query: &str, language: Language) -> Shown {
        let lookup = LOOKUP.with(Rc::clone);
        let results = lookup.search(query);
        let rows = |hits: &[Hit]| -> Vec<Row> {
            hits.iter().take(SHOWN_MAX).map(|hit| row(hit.listed, results.reasons(hit, language), language)).collect()
        };
        let (is_shop, is_history) = (shop::matches_query(query), history::matches_query(query));
        let is_empty = results.matches.is_empty() && results.related.is_empty();
        let summary =
            if is_empty && results.coverage == Coverage::Partial { words::NO_MATCH } else { results.summary() };
        let class = if results.matches.is_empty() { "summary none" } else { "summary muted" };
        let heading = html! {
            <>
                if is_shop { { shop::search_link(language) } }
                if is_history { { history::search_link(language) } }
                if !(is_empty && (is_shop || is_history)) {
                    <p {class} role="status">{ summary.in_language(language) }</p>
                }
                { chapters(&results, language) }
            </>
        };
        let omitted = results.matches.len().saturating_sub(SHOWN_MAX);
        Shown { heading, matches: rows(&results.matches), related: rows(&results.related), omitted }
    }
}

/// Links to the chapters of the best results.
fn chapters(results: &Results, language: Language) -> Html {
    let translate = |text: &Text| text.in_language(language).to_owned();
    let best = if results.matches.is_empty() { &results.related } else { &results.matches };
    let (mut seen, mut links) = (Vec::new(), Vec::new());
    for subject in best.iter().take(CHAPTERS_MAX).filter_map(|hit| results.subject(hit)) {
        let Some(href) = chapter(subject, language).filter(|href| !seen.contains(href)) else { continue };
        seen.push(href.clone());
        let (name, colon, chapter) = (translate(&subject.name), translate(&words::COLON), translate(&words::CHAPTER));
        links.push(html! { <a class="to-chapter" {href}><b>{ name }</b>{ colon }{ chapter }</a> });
    }
    links.into_iter().collect()
}

/// A match in the question is marked in place; every other reason gets a line.
fn row(listed: Listed, reasons: Vec<Reason>, language: Language) -> Row {
    let asked = listed.entry.question.in_language(language);
    let (in_question, others): (Vec<Reason>, Vec<Reason>) =
        reasons.into_iter().partition(|reason| matches!(reason.field, Field::Question) && reason.excerpt.text == asked);
    let line = |Reason { field, excerpt }: &Reason| {
        let label = field.label().in_language(language).to_owned() + words::COLON.in_language(language);
        html! { <span class="reason small muted">{ label }{ marked(excerpt) }</span> }
    };
    let question = in_question.first().map_or_else(|| Html::from(asked), |reason| marked(&reason.excerpt));
    Row { listed, question, reasons: others.iter().map(line).collect() }
}

fn marked(excerpt: &Excerpt) -> Html {
    let piece = |(text, is_marked): (&str, bool)| {
        if is_marked {
            html! { <mark>{ text }</mark> }
        } else {
            text.into()
        }
    };
    excerpt.pieces().into_iter().map(piece).collect()
}
