//! Reads `crates/catalogue/src/interview.toml`, which lists the interview path as `[[part]]` tables. Each has a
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

use crate::document::{Node, Result, list};
use crate::tree::Tree;
use faultline_specs::interview::{Answer, Figure, Part, Point, Row, Stop, Table};

/// The keys of a stop that has an answer of its own, and not that of the chapter with its ID.
const OWN_KEYS: [&str; 4] = ["chapter", "name", "question", "answer"];

pub fn stop_tables(tree: &Tree) -> Result<Vec<Node<'_>>> {
    let parts = tree.arrays("interview.toml", "part")?;
    Ok(parts.iter().map(|part| part.items_of("stop")).collect::<Result<Vec<_>>>()?.concat())
}

pub fn parts(tree: &Tree) -> Result<&'static [Part]> {
    list(tree.arrays("interview.toml", "part")?, |part| {
        let title = part.with_keys(&["title", "stop"])?.text_of("title")?;
        Ok(Part { title, stops: list(part.get("stop")?.items()?, |stop| stop.get("id")?.kept())? })
    })
}

pub fn stops(tree: &Tree) -> Result<&'static [Stop]> {
    list(stop_tables(tree)?, |node| stop(tree, node))
}

fn stop(tree: &Tree, node: Node) -> Result<Stop> {
    let own_keys = if node.optional("chapter").is_some() { &OWN_KEYS[..] } else { &[] };
    node.with_keys(&[&["id", "short", "sandbox", "figures", "designs", "essay", "point", "table"], own_keys].concat())?;

    let chapter = node.get("chapter").or_else(|_| node.get("id"))?;
    if !tree.chapters().any(|(id, _)| chapter.string() == Some(id)) {
        return Err(chapter.error("no chapter has this ID"));
    }

    let figure = match node.optional("designs") {
        Some(designs) => Figure::Designs(list(designs.items()?, Node::kept)?),
        None => Figure::Runs(list(node.get("figures")?.items()?, |link| tree.link(link))?),
    };
    Ok(Stop {
        id: node.get("id")?.kept()?,
        chapter: chapter.kept()?,
        own: node.maybe("chapter", |_| answer(node))?,
        short: node.text_of("short")?,
        sandbox: node.maybe("sandbox", Node::kept)?,
        figure,
        essay: node.maybe("essay", Node::kept)?,
        points: list(node.items_of("point")?, |it| point(tree, it))?,
        tables: list(node.items_of("table")?, |it| table(tree, it))?,
    })
}

fn answer(stop: Node) -> Result<Answer> {
    Ok(Answer { name: stop.text_of("name")?, question: stop.text_of("question")?, answer: stop.text_of("answer")? })
}

fn point(tree: &Tree, node: Node) -> Result<Point> {
    let text = node.with_keys(&["text", "scenario"])?.text_of("text")?;
    Ok(Point { text, scenario: node.maybe("scenario", |id| tree.scenario(id))? })
}

fn table(tree: &Tree, node: Node) -> Result<Table> {
    node.with_keys(&["title", "words", "columns", "results", "row"])?;
    let columns = list(node.get("columns")?.items()?, Node::text)?;
    let rows = list(node.get("row")?.items()?, |row| {
        let cells = list(row.with_keys(&["name", "run", "cells"])?.get("cells")?.items()?, Node::text)?;
        if cells.len() != columns.len() {
            return Err(row.error(format!("expected {} cells, one for each column", columns.len())));
        }
        Ok(Row { name: row.text_of("name")?, run: tree.link(row.get("run")?)?, cells })
    })?;

    let results = list(node.get("results")?.items()?, Node::kept)?;
    Ok(Table { title: node.text_of("title")?, words: node.text_of("words")?, columns, results, rows })
}
