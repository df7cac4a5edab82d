//! Reads `<id>.chapter.toml`.
//!
//! # Keys
//!
//! Here `run` is a whole link, `1/<id>?…`. A *search* has the keys `run`, `property`, `faults` (a fault budget, as for
//! `faultline explore`) and `at-most`. Optional keys and tables are in parentheses.
//!
//! | Table | Keys |
//! | --- | --- |
//! | top level | `name`, `question`, `begins`, `answer`, `terms` |
//! | `[calm]` | `run`, `step` |
//! | `[guess]` | `question`, three `option`, `right`, `because`, `run`, `property`, `verdict`, `step` |
//! | `[[….step]]` | `event`, `words`, (`button`) |
//! | `[fix]` | `title`, `words`, `without`, `with`, `run`, `step`, (`trade-off`) |
//! | (`[table]`) | `title`, `words`, `faults`, `at-most`, `column` (`name`, `property`), `row` |
//! | or a table of runs | `title`, `words`, `property`, `column` (`key`, `name`, `set`), `row` |
//! | `[[table.row]]` | `name`, `run`, (`breaks`) |
//! | `[search]` | `run` and `property` of a default search |
//! | (`[further]`) | a search, `question` |
//! | `[task]` | a search, `asks`, `hint`, (`barred`), three `attempt` (`name`, `faults`) |
//! | `[[follow-up]]` | `question`, (`often-heard`), `better`, `scenario`, (`card`) |
//!
//! - `terms.en` and `terms.zh` list the standard terms that the thirty-second `answer` must use. The build checks each,
//!   ignoring case. Give the standard answer first, and then its pitfalls. A candidate must be able to say it, so state
//!   facts and never cite a run.
//! - `right` is from 1 to 3. The site reorders the options, and stores guesses by their order in the file.
//! - A step's `event` is a name, so it stays correct when the model gains or loses other events. It means the first
//!   such event after the previous step. If there is none, the test reports file and line, and lists the events that
//!   follow.
//! - The first step of `[fix]` is the event at which the fix takes effect. `trade-off = true` says that both variants
//!   are valid designs, so neither is marked as right or wrong.
//! - In a table of runs, a cell is its row's run with its column's parameters, and `breaks` lists columns.
//! - A follow-up is also read as a flashcard or a search result, so its question must make sense alone. `often-heard`
//!   is labelled as a misconception: it must be false, not just incomplete.
//! - A reader's progress is stored under a key made of the English question. When you reword a question on the
//!   interview path, keep its key with `card = "the-old-question"`. `crates/chapters/src/released-cards.txt` lists the
//!   keys that must stay.
//!
//! `faultline-chapters` says how the stages are shown, and what its tests require of each.

use crate::document::{Node, Result, kept, list};
use crate::scenarios::{faults, verdict};
use crate::tree::Tree;
use faultline_specs::chapter::{Attempt, Chapter, Fix, FollowUp, Guess, Row, Search, Step, Story, Table, Task};
use std::collections::BTreeMap;

/// All chapters, in the order of their subjects.
pub fn read(tree: &Tree) -> Result<Vec<Chapter>> {
    let mut unlisted = BTreeMap::new();
    for (id, node) in tree.chapters() {
        if unlisted.insert(id, node).is_some() {
            return Err(node.error(format!("another folder already has a chapter `{id}`")));
        }
    }
    let mut chapters = Vec::new();
    for group in tree.groups()? {
        for subject in group.get("subjects")?.items()? {
            if let Some((id, node)) = unlisted.remove_entry(subject.str()?) {
                chapters.push(chapter(tree, id, node)?);
            }
        }
    }
    match unlisted.pop_first() {
        Some((id, node)) => Err(node.error(format!("no group in contents.toml lists the subject `{id}`"))),
        None => Ok(chapters),
    }
}

fn chapter(tree: &Tree, id: &str, node: Node) -> Result<Chapter> {
    let sections = ["calm", "guess", "fix", "table", "search", "further", "task", "follow-up"];
    node.with_keys(&[&["name", "question", "begins", "answer", "terms"][..], &sections].concat())?;
    check_terms(node.get("answer")?, node.get("terms")?)?;
    Ok(Chapter {
        id: kept(id),
        name: node.text_of("name")?,
        question: node.text_of("question")?,
        begins: node.text_of("begins")?,
        calm: story(tree, node.get("calm")?.with_keys(&["run", "step"])?)?,
        guess: guess(tree, node.get("guess")?)?,
        fix: fix(tree, node.get("fix")?)?,
        table: node.maybe("table", |node| table(tree, node))?,
        search: default_search(tree, node.get("search")?.with_keys(&["run", "property"])?)?,
        further: node.maybe("further", |node| Ok((node.text_of("question")?, search(tree, node, &["question"])?)))?,
        task: task(tree, node.get("task")?)?,
        answer: node.text_of("answer")?,
        follow_ups: list(node.items_of("follow-up")?, |node| follow_up(tree, node))?,
    })
}

/// The thirty-second answer must use the chapter's standard terms, in each language.
pub(crate) fn check_terms(answer: Node, terms: Node) -> Result<()> {
    for language in ["en", "zh"] {
        let answer = answer.get(language)?;
        for term in terms.with_keys(&["en", "zh"])?.get(language)?.items()? {
            if !answer.str()?.to_lowercase().contains(&term.str()?.to_lowercase()) {
                return Err(answer.error(format!("the answer lacks the required term `{}`", term.str()?)));
            }
        }
    }
    Ok(())
}

fn three<T>(node: Node, key: &str, read: impl Fn(Node) -> Result<T>) -> Result<[T; 3]> {
    let array = node.get(key)?;
    let [first, second, third] = array.items()?[..] else {
        return Err(array.error(format!("expected three of `{key}`")));
    };
    Ok([read(first)?, read(second)?, read(third)?])
}

fn story(tree: &Tree, node: Node) -> Result<Story> {
    let steps = list(node.get("step")?.items()?, |step| {
        let event = step.with_keys(&["event", "words", "button"])?.get("event")?;
        Ok(Step {
            location: event.location().leak(),
            event_name: event.kept()?,
            event: 0,
            words: step.text_of("words")?,
            button: step.maybe("button", Node::text)?,
        })
    })?;
    Ok(Story { run: tree.link(node.get("run")?)?, steps })
}

fn guess(tree: &Tree, node: Node) -> Result<Guess> {
    node.with_keys(&["question", "option", "right", "because", "run", "step", "property", "verdict"])?;
    let word = node.get("verdict")?;
    Ok(Guess {
        question: node.text_of("question")?,
        options: three(node, "option", |option| option.text())?,
        right: node.get("right")?.number_in(1..=3)? as usize - 1,
        because: node.text_of("because")?,
        story: story(tree, node)?,
        shown_by: (node.get("property")?.kept()?, verdict(word.str()?, word)?),
    })
}

fn fix(tree: &Tree, node: Node) -> Result<Fix> {
    node.with_keys(&["title", "words", "without", "with", "run", "step", "trade-off"])?;
    let Story { run, steps } = story(tree, node)?;
    Ok(Fix {
        title: node.text_of("title")?,
        words: node.text_of("words")?,
        without: node.text_of("without")?,
        with: node.text_of("with")?,
        run,
        steps,
        is_trade_off: node.flag("trade-off")?,
    })
}

fn default_search(tree: &Tree, node: Node) -> Result<Search<'static>> {
    Ok(Search { run: tree.link(node.get("run")?)?, property: node.get("property")?.kept()?, faults: "", at_most: 0 })
}

/// A search for chosen faults, in a table that may have `other_keys` too.
fn search(tree: &Tree, node: Node, other_keys: &[&str]) -> Result<Search<'static>> {
    node.with_keys(&[&["run", "property", "faults", "at-most"], other_keys].concat())?;
    Ok(Search { faults: node.get("faults")?.kept()?, at_most: at_most(node)?, ..default_search(tree, node)? })
}

fn at_most(node: Node) -> Result<u8> {
    Ok(node.get("at-most")?.number_in(0..=u8::MAX.into())? as u8)
}

fn table(tree: &Tree, node: Node) -> Result<Table> {
    if let Some(property) = node.optional("property") {
        return table_of_runs(tree, node, property.kept()?);
    }

    node.with_keys(&["title", "words", "faults", "at-most", "column", "row"])?;
    let columns = list(node.get("column")?.items()?, |column| {
        column.with_keys(&["name", "property"])?;
        Ok((column.text_of("name")?, column.get("property")?.kept()?))
    })?;
    Ok(Table {
        title: node.text_of("title")?,
        words: node.text_of("words")?,
        columns,
        rows: list(node.get("row")?.items()?, |node| row(tree, node))?,
        faults: node.get("faults")?.kept()?,
        at_most: at_most(node)?,
    })
}

/// Each cell is its row's run with its column's settings.
fn table_of_runs(tree: &Tree, node: Node, property: &'static str) -> Result<Table> {
    let columns = node.with_keys(&["title", "words", "property", "column", "row"])?.get("column")?.items()?;
    let rows = list(node.get("row")?.items()?, |node| {
        let row = row(tree, node)?;
        let mark = if row.run.contains('?') { '&' } else { '?' };
        let runs = list(&columns, |column| {
            let run = format!("{}{mark}{}", row.run, column.get("set")?.str()?).leak();
            Ok(Search { run, property, faults: Search::ONLY_THE_RUN, at_most: 0 })
        })?;
        Ok(Row { runs, ..row })
    })?;
    let columns = list(columns, |column| {
        column.with_keys(&["key", "name", "set"])?;
        Ok((column.text_of("name")?, column.get("key")?.kept()?))
    })?;
    Ok(Table {
        title: node.text_of("title")?,
        words: node.text_of("words")?,
        columns,
        rows,
        faults: Search::ONLY_THE_RUN,
        at_most: 0,
    })
}

fn row(tree: &Tree, node: Node) -> Result<Row> {
    node.with_keys(&["name", "run", "breaks"])?;
    let breaks = list(node.items_of("breaks")?, Node::kept)?;
    Ok(Row { name: node.text_of("name")?, run: tree.link(node.get("run")?)?, breaks, runs: &[] })
}

fn task(tree: &Tree, node: Node) -> Result<Task> {
    let search = search(tree, node, &["asks", "hint", "barred", "attempt"])?;
    let attempts = three(node, "attempt", |attempt| {
        attempt.with_keys(&["name", "faults"])?;
        Ok(Attempt { name: attempt.text_of("name")?, faults: faults(attempt.get("faults")?)? })
    })?;
    let barred = list(node.items_of("barred")?, Node::kept)?;
    Ok(Task { asks: node.text_of("asks")?, search, barred, hint: node.text_of("hint")?, attempts })
}

fn follow_up(tree: &Tree, node: Node) -> Result<FollowUp> {
    node.with_keys(&["card", "question", "often-heard", "better", "scenario"])?;
    Ok(FollowUp {
        question: node.text_of("question")?,
        card: node.maybe("card", Node::kept)?,
        often_heard: node.maybe("often-heard", Node::text)?,
        better: node.text_of("better")?,
        run: tree.scenario(node.get("scenario")?)?,
    })
}
