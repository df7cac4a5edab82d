//! `faultline list`: the catalogue and its full-text search.

use super::options;
use super::{Conclusion, Failure, help};
use clap::{Arg, ArgAction, Command};
use faultline_export::json::text;
use faultline_index::lookup::{Chapter, Coverage, Field, Hit, Lookup, Reason, corpus, language_of};
use faultline_protocol::Expected;
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_text::Text;
use serde_json::{Value, json};
use std::io::Write;

pub(super) fn command() -> Command {
    Command::new("list")
        .about("List the scenarios and their expected verdicts, or search them")
        .arg(
            Arg::new("words").value_name("WORDS").action(ArgAction::Append).help("Search terms, in English or Chinese"),
        )
        .arg(options::json())
        .after_help(help::notes(
            "A search covers questions, answers, chapters and settings, including the products' own setting names. It prints the\n\
             best chapters, then the scenarios that match every word, best first, and where each one matched. If there are none,\n\
             it prints the closest ones. A query in Chinese is answered in Chinese. With `--json`, it prints only\n\
             the scenarios, each with `match` (`exact`, `scattered`, `corrected` or `related`) and `reasons`.",
            &[("List every scenario", "list"), ("Find scenarios about an expired Redis lock", "list redis 锁过期")],
        ))
}

pub(super) fn list(catalogue: Catalogue, as_json: bool, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    if as_json {
        let entries: Vec<String> = catalogue.scenarios().map(|listed| to_json(listed).to_string()).collect();
        writeln!(out, "[\n{}\n]", entries.join(",\n"))?;
        return Ok(Conclusion::Done);
    }
    let width = catalogue.scenarios().map(|listed| listed.scenario_spec.id.len()).max().unwrap_or(0);
    for (family, entries) in catalogue.families() {
        writeln!(out, "{}", family.title())?;
        for Listed { protocol, scenario_spec } in entries {
            let others = scenario_spec.expected.iter().filter(|expectation| expectation.verdict != Expected::Holds);
            let others: Vec<String> = others.map(|e| format!("{} ({})", e.property, e.verdict.word())).collect();
            let exceptions = if others.is_empty() { String::new() } else { format!(" except {}", others.join(", ")) };
            writeln!(out, "  {:<width$}  {}, all hold{exceptions}", scenario_spec.id, protocol.id())?;
        }
    }
    Ok(Conclusion::Done)
}

/// The results of the page's search.
pub(super) fn find(
    catalogue: Catalogue,
    words: &str,
    as_json: bool,
    out: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let lookup = Lookup::of(corpus(catalogue));
    let results = lookup.search(words);
    let matches = &results.matches;
    let related = &results.related;
    let language = language_of(words);
    let say = |text: &Text| text.in_language(language).to_owned();
    let reasons = |hit: &Hit| results.reasons(hit, language);
    if as_json {
        let kind = match results.coverage {
            Coverage::Scattered => "scattered",
            Coverage::Corrected(_) => "corrected",
            _ => "exact",
        };
        let hits = matches.iter().map(|hit| (hit, kind)).chain(related.iter().map(|hit| (hit, "related")));
        let entries = hits.filter_map(|(hit, kind)| {
            let reason = |Reason { field, excerpt }: Reason| json!({ "field": field.key(), "excerpt": excerpt.text });
            let mut entry = to_json(catalogue.find(hit.id)?);
            entry["match"] = kind.into();
            entry["reasons"] = reasons(hit).into_iter().map(reason).collect();
            Some(entry.to_string())
        });
        writeln!(out, "[\n{}\n]", entries.collect::<Vec<_>>().join(",\n"))?;
        return Ok(Conclusion::Done);
    }
    let colon = say(&Text::new(": ", "："));
    if let Some(admission) = results.admission() {
        writeln!(out, "{}", say(&admission))?;
    }
    for found in results.questions(language) {
        let page = found.stop.map(|id| format!("interview/{id}/"));
        let page =
            page.unwrap_or_else(|| format!("learn/{}/#{}", found.subject.chapter().unwrap_or_default(), found.anchor));
        writeln!(out, "{} {page}\n    {}", found.question.text, found.answer.text)?;
    }
    for id in results.comparisons().iter().filter_map(|subject| subject.comparison) {
        writeln!(out, "{}{colon}faultline compare {id}", say(&Text::new("Measured side by side", "实测对比")))?;
    }

    let chapters = results.closest_chapters(language);
    for (index, Chapter { subject, answer, .. }) in chapters.iter().enumerate() {
        let label = say(&Field::Chapter(subject).label());
        let id = subject.chapter().unwrap_or_default();
        writeln!(out, "{label}{colon}learn/{id}/")?;
        if index == 0 {
            writeln!(out, "    {}", answer.text)?;
        }
    }
    if !chapters.is_empty() {
        writeln!(out)?;
    }
    if matches.is_empty() && related.is_empty() {
        let hint = Text::new(" `faultline list` shows all scenarios.", "`faultline list` 会列出全部场景。");
        writeln!(out, "{}{}", say(&results.summary()), say(&hint))?;
    } else if results.coverage != Coverage::Exact {
        writeln!(out, "{}", say(&results.summary()))?;
    }
    let width = matches.iter().chain(related).map(|hit| hit.id.len()).max().unwrap_or(0);
    for (index, hit) in matches.iter().chain(related).enumerate() {
        if index > 0 && index == matches.len() {
            writeln!(out, "\n{}", say(&Text::new("Related:", "相关场景：")))?;
        }
        let id = hit.id;
        let question = say(&hit.question);
        writeln!(out, "{id:<width$}  {question}")?;
        // The line above already shows a match in the question.
        for Reason { field, excerpt } in reasons(hit).into_iter().filter(|it| !matches!(it.field, Field::Question)) {
            writeln!(out, "{:<width$}    {}{colon}{}", "", say(&field.label()), excerpt.text)?;
        }
    }
    Ok(Conclusion::Done)
}

fn to_json(Listed { protocol, scenario_spec }: Listed) -> Value {
    let expected: serde_json::Map<String, Value> = scenario_spec
        .expected
        .iter()
        .map(|expectation| (expectation.property.to_owned(), Value::from(expectation.verdict.word())))
        .collect();
    json!({
        "id": scenario_spec.id,
        "protocol": protocol.id(),
        "family": protocol.family().id(),
        "question": text(&scenario_spec.question),
        "expected": expected,
    })
}
