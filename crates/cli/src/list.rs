//! `faultline list`: the catalogue and its full-text search.

use super::options;
use super::{FINE, Failure, UNEXPECTED, help};
use clap::{Arg, ArgAction, Command};
use faultline_export::json::text;
use faultline_index::lookup::{Coverage, Field, Hit, Lookup, Reason};
use faultline_protocol::Expected;
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_text::Language;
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
             scenarios that match every word, best first, and where each one matched. If there are none, it prints the closest\n\
             ones and exits with 1. With `--json`, each result has `match` (`exact`, `scattered`, `corrected` or `related`) and\n\
             `reasons`.",
            &[("List every scenario", "list"), ("Find scenarios about an expired Redis lock", "list redis 锁过期")],
        ))
}

pub(super) fn list(catalogue: Catalogue, as_json: bool, out: &mut dyn Write) -> Result<i32, Failure> {
    if as_json {
        let entries: Vec<String> = catalogue.entries().map(|listed| to_json(listed).to_string()).collect();
        writeln!(out, "[\n{}\n]", entries.join(",\n"))?;
        return Ok(FINE);
    }
    let width = catalogue.entries().map(|listed| listed.entry.id.len()).max().unwrap_or(0);
    for (family, entries) in catalogue.families() {
        writeln!(out, "{}", family.title())?;
        for Listed { protocol, entry } in entries {
            let others = entry.expected.iter().filter(|expectation| expectation.verdict != Expected::Holds);
            let others: Vec<String> = others.map(|e| format!("{} ({})", e.property, e.verdict.word())).collect();
            let exceptions = if others.is_empty() { String::new() } else { format!(" except {}", others.join(", ")) };
            writeln!(out, "  {:<width$}  {}, all hold{exceptions}", entry.id, protocol.id())?;
        }
    }
    Ok(FINE)
}

/// The results of the page's search.
pub(super) fn find(catalogue: Catalogue, words: &str, as_json: bool, out: &mut dyn Write) -> Result<i32, Failure> {
    let lookup = Lookup::of(catalogue);
    let results = lookup.search(words);
    let (matches, related) = (&results.matches, &results.related);
    let code = if matches.is_empty() { UNEXPECTED } else { FINE };
    let reasons = |hit: &Hit| results.reasons(hit, Language::English);
    if as_json {
        let kind = match results.coverage {
            Coverage::Scattered => "scattered",
            Coverage::Corrected(_) => "corrected",
            _ => "exact",
        };
        let hits = matches.iter().map(|hit| (hit, kind)).chain(related.iter().map(|hit| (hit, "related")));
        let entries = hits.map(|(hit, kind)| {
            let reason = |Reason { field, excerpt }: Reason| json!({ "field": field.key(), "excerpt": excerpt.text });
            let mut entry = to_json(hit.listed);
            entry["match"] = kind.into();
            entry["reasons"] = reasons(hit).into_iter().map(reason).collect();
            entry.to_string()
        });
        writeln!(out, "[\n{}\n]", entries.collect::<Vec<_>>().join(",\n"))?;
        return Ok(code);
    }
    if matches.is_empty() && related.is_empty() {
        writeln!(out, "{} `faultline list` shows all scenarios.", results.summary())?;
    } else if results.coverage != Coverage::Exact {
        writeln!(out, "{}", results.summary())?;
    }
    let width = matches.iter().chain(related).map(|hit| hit.listed.entry.id.len()).max().unwrap_or(0);
    for (index, hit) in matches.iter().chain(related).enumerate() {
        if index > 0 && index == matches.len() {
            writeln!(out, "\nRelated:")?;
        }
        let entry = hit.listed.entry;
        writeln!(out, "{:<width$}  {}", entry.id, entry.question)?;
        for Reason { field, excerpt } in reasons(hit) {
            // The line above already shows a match in the English question.
            if !matches!(field, Field::Question) || excerpt.text != entry.question.en {
                writeln!(out, "{:<width$}    {}: {}", "", field.label(), excerpt.text)?;
            }
        }
    }
    Ok(code)
}

fn to_json(Listed { protocol, entry }: Listed) -> Value {
    let expected: serde_json::Map<String, Value> = entry
        .expected
        .iter()
        .map(|expectation| (expectation.property.to_owned(), Value::from(expectation.verdict.word())))
        .collect();
    json!({
        "id": entry.id,
        "protocol": protocol.id(),
        "family": protocol.family().id(),
        "question": text(&entry.question),
        "expected": expected,
    })
}
