//! Compiles `contents.toml`, `subjects.toml`, `search.toml`, `references.toml` and the chapters' searchable text.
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

use crate::document::{Node, Result, list, option};
use crate::tree::Tree;
use crate::{interview, sandboxes};
use std::collections::BTreeMap;

/// In the order in which references are listed.
const REFERENCE_KINDS: [&str; 3] = ["paper", "standard", "product"];

pub fn subjects(tree: &Tree) -> Result<String> {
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
        let title = group.with_keys(&["title", "subjects"])?.get("title")?.text()?;
        let subjects = list(group.get("subjects")?.items()?, |name| {
            let id = name.str()?;
            let node = unlisted.remove(id).ok_or_else(|| name.error(format!("unknown or repeated subject `{id}`")))?;
            subject(tree, id, node)
        })?;
        Ok(format!("Group {{ title: {title}, subjects: &[{subjects}] }}"))
    })?;
    if let Some((id, node)) = unlisted.pop_first() {
        return Err(node.error(format!("no group in contents.toml lists the subject `{id}`")));
    }
    let chapters: Vec<&str> = tree.chapters().map(|(id, _)| id).collect();
    let count = format!("pub const SCENARIO_COUNT: usize = {};", tree.scenario_count());
    Ok(format!(
        "const GROUPS: &[Group] = &[{groups}];\nconst CHAPTERS: &[&str] = &{chapters:?};\n{sandboxes}\n{count}\n"
    ))
}

fn subject(tree: &Tree, id: &str, node: Node) -> Result<String> {
    node.with_keys(&["name", "question", "picture", "scenarios", "protocol", "comparison"])?;
    let name = node.get("name")?.text()?;
    let question = node.get("question")?.text()?;
    let scenarios = list(node.items_of("scenarios")?, |id| tree.scenario(id))?;
    let picture = node.get("picture")?.literal()?;
    let [protocol, comparison] = ["protocol", "comparison"].map(|key| option(node.optional(key), Node::literal));
    Ok(format!(
        "Subject {{ id: {id:?}, name: {name}, question: {question}, picture: {picture}, scenarios: &[{scenarios}], \
         protocol: {}, comparison: {} }}",
        protocol?, comparison?
    ))
}

pub fn topics(tree: &Tree) -> Result<String> {
    let topics = list(tree.arrays("search.toml", "topic")?, |node| {
        node.with_keys(&["words", "related", "scenarios"])?;
        if node.optional("words").or(node.optional("related")).is_none() {
            return Err(node.error("a topic needs `words` or `related`"));
        }
        let words = list(node.items_of("words")?, Node::literal)?;
        let related = list(node.items_of("related")?, Node::literal)?;
        let scenarios = list(node.get("scenarios")?.items()?, |id| tree.scenario(id))?;
        Ok(format!("Topic {{ words: &[{words}], related: &[{related}], scenarios: &[{scenarios}] }}"))
    })?;
    Ok(format!("&[{topics}]"))
}

/// The paragraphs of the chapters and of the interview path that the search indexes, each with the scenario that shows it. Steps and tasks are left
/// out: they only narrate a run, and every indexed text adds to the page's size.
pub fn paragraphs(tree: &Tree) -> Result<String> {
    let chapters = list(tree.chapters(), |(id, node)| {
        let guess = node.get("guess")?;
        let fix = node.get("fix")?;
        let mut paragraphs = vec![
            paragraph(id, Some(guess.get("run")?), &[node.get("answer")?], "Answer")?,
            paragraph(id, Some(guess.get("run")?), &[node.get("question")?, node.get("begins")?], "Prose")?,
            paragraph(id, Some(fix.get("run")?), &[fix.get("words")?], "Prose")?,
        ];
        for (it, number) in node.items_of("follow-up")?.into_iter().zip(1..) {
            paragraphs.push(paragraph(
                id,
                Some(it.get("scenario")?),
                &[it.get("question")?, it.get("better")?],
                &format!("FollowUp({number})"),
            )?);
        }
        Ok(paragraphs.join(",\n"))
    })?;

    let mut all = vec![chapters];
    for stop in interview::stops(tree)? {
        let id = stop.get("id")?.str()?;
        let mut alternatives = Vec::new();
        for table in stop.items_of("table")? {
            for row in table.items_of("row")? {
                let name = row.get("name")?;
                alternatives.push([name.get("en")?.str()?, name.get("zh")?.str()?]);
            }
        }
        let kind = format!("Stop {{ id: {id:?}, alternatives: &{alternatives:?} }}");
        let chapter = stop.get("chapter").or_else(|_| stop.get("id"))?.str()?;
        let texts = match tree.chapters().find(|(own, _)| *own == id) {
            Some((_, chapter)) => [chapter.get("question")?, stop.get("short")?],
            None => [stop.get("question")?, stop.get("answer")?],
        };
        all.push(paragraph(chapter, None, &texts, &kind)?);
    }
    Ok(format!("&[{}]", all.join(",\n")))
}

/// The texts joined, with the length of the first.
fn paragraph(chapter: &str, run: Option<Node>, texts: &[Node], kind: &str) -> Result<String> {
    let link = run.map_or(Ok(""), Node::str)?;
    let scenario = link.trim_start_matches("1/").split('?').next().unwrap_or_default();
    let parts = |language: &str| texts.iter().map(|text| text.get(language)?.str()).collect::<Result<Vec<_>>>();
    let [en, zh] = [parts("en")?, parts("zh")?];

    let first_bytes = [&en, &zh].map(|parts| parts.first().map_or(0, |first| first.len()));
    let [en, zh] = [en.join(" "), zh.concat()].map(|text| text.replace("**", ""));
    Ok(format!(
        "Paragraph {{ chapter: {chapter:?}, scenario: {scenario:?}, kind: Kind::{kind}, first_bytes: {first_bytes:?}, \
         en: {en:?}, zh: {zh:?} }}"
    ))
}

pub fn references(tree: &Tree) -> Result<String> {
    let references = tree.arrays("references.toml", "reference")?.into_iter().map(reference);
    let mut references = references.collect::<Result<Vec<_>>>()?;
    references.sort();
    Ok(format!("&[{}]", list(references, |(_, code)| Ok(code))?))
}

/// A reference with its sort key: kind, then first name.
fn reference(node: Node) -> Result<((usize, String), String)> {
    node.with_keys(&["kind", "names", "title", "url"])?;
    let kind = node.get("kind")?;
    let url = node.get("url")?;
    let names = node.get("names")?.items()?;
    let rank = REFERENCE_KINDS.iter().position(|known| kind.str().is_ok_and(|kind| kind == *known));
    let rank = rank.ok_or_else(|| kind.error(format!("expected one of {}", REFERENCE_KINDS.join(", "))))?;
    let first = names.first().ok_or_else(|| node.error("a reference needs a name"))?.str()?.to_lowercase();
    let names = list(names, Node::literal)?;
    let title = node.get("title")?.literal()?;
    let url = url.url()?;
    Ok(((rank, first), format!("Reference {{ names: &[{names}], title: {title}, address: {url} }}")))
}
