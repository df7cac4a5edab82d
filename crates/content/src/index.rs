//! Reads `contents.toml`, `subjects.toml`, `search.toml`, `references.toml` and the chapters' searchable text.
//!
//! # `subjects.toml` and `contents.toml`
//!
//! A subject is a card on the front page. It is a table whose ID is its English name in lower case, with hyphens.
//!
//! - `name`, `question`: what the front page shows.
//! - `picture`: the name of a stock picture in `static/topics.css`, such as `lease`, `queue` or `ring`.
//! - `protocol`, `scenarios`: the protocol, and up to six of its scenarios. The first answers the question.
//! - `comparison`: the ID of a comparison. A subject with neither protocol nor comparison lists the shop.
//!
//! `crates/catalogue/src/contents.toml` groups and orders the subjects, and thereby the chapters. A chapter's footer
//! links to the next one, and to any subjects without a chapter in between. For a reader who comes from the interview
//! path (`?stop=`), it links to the next stop instead.
//!
//! # `search.toml`
//!
//! ```toml
//! [[topic]]
//! words = ["空回滚", "empty rollback"]                 # what people search for, in either language
//! related = ["Hmily"]                                  # not covered, but these scenarios come closest
//! scenarios = ["tcc-try-lost", "tcc-empty-rollback"]   # the best first
//! ```
//!
//! A topic needs `words`, `related` or both. Put a name in `words` only if the scenarios model it: the search reports
//! these as matches, whereas for a `related` word it says "No scenario covers …". A word that the texts already have
//! needs no topic. With `scenarios = []`, the search recommends nothing for the `related` words;
//! `crates/catalogue/src/search.toml` lists those.
//!
//! # `references.toml`
//!
//! ```toml
//! [[reference]]
//! kind = "paper"            # paper, standard or product
//! names = ["Ongaro 2014"]   # these words become links wherever a source cites them
//! title = "…"
//! url = "https://…"
//! ```

use crate::document::{Node, Result, kept, list};
use crate::tree::Tree;
use crate::{interview, sandboxes};
use faultline_specs::search::{Kind, Paragraph, Topic};
use faultline_specs::sources::Reference;
use faultline_specs::subject::{Group, Subject};
use std::collections::BTreeMap;

/// In the order in which references are listed.
const REFERENCE_KINDS: [&str; 3] = ["paper", "standard", "product"];

pub fn groups(tree: &Tree) -> Result<&'static [Group]> {
    let mut unlisted = BTreeMap::new();
    for document in tree.named("subjects.toml") {
        for (id, node) in document.root().entries()? {
            if unlisted.insert(id, node).is_some() {
                return Err(node.error(format!("another file already has a subject `{id}`")));
            }
        }
    }
    let sandboxes = sandboxes::by_subject(tree, &|id| unlisted.contains_key(id))?;
    let groups = list(tree.groups()?, |group| {
        let title = group.with_keys(&["title", "subjects"])?.text_of("title")?;
        let subjects = list(group.get("subjects")?.items()?, |name| {
            let id = name.str()?;
            let node = unlisted.remove(id).ok_or_else(|| name.error(format!("unknown or repeated subject `{id}`")))?;
            subject(tree, id, node, sandboxes.get(id).copied())
        })?;
        Ok(Group { title, subjects })
    })?;
    match unlisted.pop_first() {
        Some((id, node)) => Err(node.error(format!("no group in contents.toml lists the subject `{id}`"))),
        None => Ok(groups),
    }
}

fn subject(tree: &Tree, id: &str, node: Node, sandbox: Option<&'static str>) -> Result<Subject> {
    node.with_keys(&["name", "question", "picture", "scenarios", "protocol", "comparison"])?;
    Ok(Subject {
        id: kept(id),
        name: node.text_of("name")?,
        question: node.text_of("question")?,
        picture: node.get("picture")?.kept()?,
        scenarios: list(node.items_of("scenarios")?, |id| tree.scenario(id))?,
        protocol: node.maybe("protocol", Node::kept)?,
        comparison: node.maybe("comparison", Node::kept)?,
        sandbox,
        has_chapter: tree.chapters().any(|(chapter, _)| chapter == id),
    })
}

pub fn topics(tree: &Tree) -> Result<&'static [Topic]> {
    list(tree.arrays("search.toml", "topic")?, |node| {
        node.with_keys(&["words", "related", "scenarios"])?;
        if node.optional("words").or(node.optional("related")).is_none() {
            return Err(node.error("a topic needs `words` or `related`"));
        }
        Ok(Topic {
            words: list(node.items_of("words")?, Node::kept)?,
            related: list(node.items_of("related")?, Node::kept)?,
            scenarios: list(node.get("scenarios")?.items()?, |id| tree.scenario(id))?,
        })
    })
}

/// The paragraphs of the chapters and of the interview path that the search indexes, each with the scenario that shows it. Steps and tasks are left
/// out: they only narrate a run, and every indexed text adds to the page's size.
pub fn paragraphs(tree: &Tree) -> Result<Vec<Paragraph>> {
    let mut all = Vec::new();
    for (id, node) in tree.chapters() {
        let guessed = Some(node.get("guess")?.get("run")?);
        let fix = node.get("fix")?;
        all.push(paragraph(id, guessed, &[node.get("answer")?], Kind::Answer)?);
        all.push(paragraph(id, guessed, &[node.get("question")?, node.get("begins")?], Kind::Prose)?);
        all.push(paragraph(id, Some(fix.get("run")?), &[fix.get("words")?], Kind::Prose)?);
        for (it, number) in node.items_of("follow-up")?.into_iter().zip(1..) {
            let texts = [it.get("question")?, it.get("better")?];
            all.push(paragraph(id, Some(it.get("scenario")?), &texts, Kind::FollowUp(number))?);
        }
    }

    for stop in interview::stop_tables(tree)? {
        let id = stop.get("id")?.kept()?;
        let mut alternatives = Vec::new();
        for table in stop.items_of("table")? {
            for row in table.items_of("row")? {
                alternatives.push(row.get("name")?.both_languages()?.map(kept));
            }
        }
        let chapter = stop.get("chapter").or_else(|_| stop.get("id"))?.str()?;
        let texts = match tree.chapters().find(|(own, _)| *own == id) {
            Some((_, chapter)) => [chapter.get("question")?, stop.get("short")?],
            None => [stop.get("question")?, stop.get("answer")?],
        };
        all.push(paragraph(chapter, None, &texts, Kind::Stop { id, alternatives: alternatives.leak() })?);
    }
    Ok(all)
}

/// The texts joined, with the length of the first.
fn paragraph(chapter: &str, run: Option<Node>, texts: &[Node], kind: Kind) -> Result<Paragraph> {
    let link = run.map_or(Ok(""), Node::str)?;
    let scenario = link.trim_start_matches("1/").split('?').next().unwrap_or_default();
    let parts = |language: &str| texts.iter().map(|text| text.get(language)?.str()).collect::<Result<Vec<_>>>();
    let [en, zh] = [parts("en")?, parts("zh")?];

    let first_bytes = [&en, &zh].map(|parts| parts.first().map_or(0, |first| first.len()));
    let [en, zh] = [en.join(" "), zh.concat()].map(|text| kept(&text.replace("**", "")));
    Ok(Paragraph { chapter: kept(chapter), scenario: kept(scenario), kind, first_bytes, en, zh })
}

pub fn references(tree: &Tree) -> Result<Vec<Reference>> {
    let references = tree.arrays("references.toml", "reference")?.into_iter().map(reference);
    let mut references = references.collect::<Result<Vec<_>>>()?;
    references.sort_by_key(|(rank, reference)| (*rank, reference.names[0].to_lowercase(), reference.names));
    Ok(references.into_iter().map(|(_, reference)| reference).collect())
}

/// A reference after the rank of its kind.
fn reference(node: Node) -> Result<(usize, Reference)> {
    let kind = node.with_keys(&["kind", "names", "title", "url"])?.get("kind")?;
    let rank = REFERENCE_KINDS.iter().position(|known| kind.string() == Some(known));
    let rank = rank.ok_or_else(|| kind.error(format!("expected one of {}", REFERENCE_KINDS.join(", "))))?;
    let names = list(node.get("names")?.items()?, Node::kept)?;
    if names.is_empty() {
        return Err(node.error("a reference needs a name"));
    }
    Ok((rank, Reference { names, title: node.get("title")?.kept()?, address: node.get("url")?.url()? }))
}
