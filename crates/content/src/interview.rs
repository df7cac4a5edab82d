//! Compiles `crates/catalogue/src/interview.toml`, which lists the interview path as `[[part]]` tables. Each has a
//! `title` and its `[[part.stop]]` tables.
//!
//! # Keys of a stop
//!
//! - `id`: a chapter's ID. The stop has that chapter's name, question and full answer.
//! - `chapter`, `name`, `question`, `answer` (all or none): the stop has these of its own, and leads to this chapter.
//! - `short`: the answer in two or three sentences, with its key terms between `**`.
//! - `sandbox` (optional): the ID of a sandbox, if its tries are about the question.
//! - `figures`: links to the runs that answer the question, with the method that the answer recommends. A method that
//!   it warns against appears only with its fix. The list is empty if the stop's table says it all.
//! - `designs`, instead of `figures`: links to designs of the shop, which are drawn side by side.
//! - `essay` (optional): the name of a file in `examples/` about its subject.
//! - `point` (optional): further things to know, each with a `text` and optionally a `scenario`.
//! - `table` (optional): alternatives, with `title`, `words`, `columns`, `results` and `row` (`name`, `run`, `cells`).
//!   `results` names the measures and properties that the site computes for each row's run. The chapter shows the table
//!   too.
//!
//! `crates/site/src/interview/fundamentals.txt` maps each heading of the syllabus to its stop, and to terms that the
//! stop must use. A test checks them and their order. `figures.txt` beside it lists what each figure must show.

use crate::document::{Node, Result, list, option};
use crate::tree::Tree;

/// The keys of a stop that has an answer of its own, and not that of the chapter with its ID.
const OWN_KEYS: [&str; 4] = ["chapter", "name", "question", "answer"];

pub fn stops(tree: &Tree) -> Result<Vec<Node<'_>>> {
    let parts = tree.arrays("interview.toml", "part")?;
    Ok(parts.iter().map(|part| part.items_of("stop")).collect::<Result<Vec<_>>>()?.concat())
}

/// `PARTS` is a separate table, so that the front page does not load the stops.
pub fn compile(tree: &Tree) -> Result<String> {
    let parts = list(tree.arrays("interview.toml", "part")?, |part| {
        let title = part.with_keys(&["title", "stop"])?.get("title")?.text()?;
        let ids = list(part.get("stop")?.items()?, |stop| stop.get("id")?.literal())?;
        Ok(format!("Part {{ title: {title}, stops: &[{ids}] }}"))
    })?;
    let stops = list(stops(tree)?, |node| stop(tree, node))?;
    Ok(format!("pub static PARTS: &[Part] = &[{parts}];\npub static STOPS: &[Stop] = &[{stops}];\n"))
}

fn stop(tree: &Tree, node: Node) -> Result<String> {
    let own_keys = if node.optional("chapter").is_some() { &OWN_KEYS[..] } else { &[] };
    node.with_keys(&[&["id", "short", "sandbox", "figures", "designs", "essay", "point", "table"], own_keys].concat())?;

    let chapter = node.get("chapter").or_else(|_| node.get("id"))?;
    if !tree.chapters().any(|(id, _)| chapter.string() == Some(id)) {
        return Err(chapter.error("no chapter has this ID"));
    }

    let own = option(node.optional("chapter"), |_| {
        Ok(format!("Answer {{ {} }}", node.texts(&["name", "question", "answer"])?))
    })?;
    let short = node.get("short")?.text()?;
    let sandbox = option(node.optional("sandbox"), Node::literal)?;
    let figure = match node.optional("designs") {
        Some(designs) => format!("Figure::Designs(&[{}])", list(designs.items()?, Node::literal)?),
        None => format!("Figure::Runs(&[{}])", list(node.get("figures")?.items()?, |link| tree.link(link))?),
    };
    let essay = option(node.optional("essay"), Node::literal)?;
    let points = list(node.items_of("point")?, |point| {
        let text = point.with_keys(&["text", "scenario"])?.get("text")?.text()?;
        Ok(format!(
            "Point {{ text: {text}, scenario: {} }}",
            option(point.optional("scenario"), |id| tree.scenario(id))?
        ))
    })?;
    let tables = list(node.items_of("table")?, |it| table(tree, it))?;
    let [id, chapter] = [node.get("id")?.literal()?, chapter.literal()?];
    Ok(format!(
        "Stop {{ id: {id}, chapter: {chapter}, own: {own}, short: {short}, sandbox: {sandbox}, figure: {figure}, \
         essay: {essay}, points: &[{points}], tables: &[{tables}] }}"
    ))
}

fn table(tree: &Tree, node: Node) -> Result<String> {
    node.with_keys(&["title", "words", "columns", "results", "row"])?;
    let columns = node.get("columns")?.items()?;
    let rows = list(node.get("row")?.items()?, |row| {
        let cells = row.with_keys(&["name", "run", "cells"])?.get("cells")?.items()?;
        if cells.len() != columns.len() {
            return Err(row.error(format!("expected {} cells, one for each column", columns.len())));
        }

        let name = row.get("name")?.text()?;
        Ok(format!(
            "Row {{ name: {name}, run: {}, cells: &[{}] }}",
            tree.link(row.get("run")?)?,
            list(cells, Node::text)?
        ))
    })?;

    let texts = node.texts(&["title", "words"])?;
    let columns = list(columns, Node::text)?;
    let results = list(node.get("results")?.items()?, Node::literal)?;
    Ok(format!("Table {{ {texts}, columns: &[{columns}], results: &[{results}], rows: &[{rows}] }}"))
}
