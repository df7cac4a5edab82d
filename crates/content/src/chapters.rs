//! Compiles `<id>.chapter.toml`.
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

use crate::document::{Node, Result, list, option};
use crate::scenarios::{faults, verdict};
use crate::tree::Tree;
use std::collections::BTreeMap;

/// All chapters, in the order of their subjects.
pub fn compile(tree: &Tree) -> Result<String> {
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
        None => Ok(format!("vec![{}]", chapters.join(",\n"))),
    }
}

fn chapter(tree: &Tree, id: &str, node: Node) -> Result<String> {
    let sections = ["calm", "guess", "fix", "table", "search", "further", "task", "follow-up"];
    node.with_keys(&[&["name", "question", "begins", "answer", "terms"][..], &sections].concat())?;
    check_terms(node.get("answer")?, node.get("terms")?)?;
    let texts = node.texts(&["name", "question", "begins", "answer"])?;
    let calm = story(tree, node.get("calm")?.with_keys(&["run", "step"])?)?;
    let guess = guess(tree, node.get("guess")?)?;
    let fix = fix(tree, node.get("fix")?)?;
    let table = option(node.optional("table"), |node| table(tree, node))?;
    let further = option(node.optional("further"), |node| {
        Ok(format!("({}, {})", node.get("question")?.text()?, search(tree, node, &["question"])?))
    })?;
    let search = default_search(tree, node.get("search")?)?;
    let task = task(tree, node.get("task")?)?;
    let follow_ups = list(node.items_of("follow-up")?, |node| follow_up(tree, node))?;
    Ok(format!(
        "Chapter {{ id: {id:?}, {texts}, calm: {calm}, guess: {guess}, fix: {fix}, table: {table}, search: {search}, \
         further: {further}, task: {task}, follow_ups: const {{ &[{follow_ups}] }} }}"
    ))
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

fn three<'a>(node: Node<'a>, key: &str) -> Result<Vec<Node<'a>>> {
    let items = node.get(key)?.items()?;
    if items.len() == 3 { Ok(items) } else { Err(node.get(key)?.error(format!("expected three of `{key}`"))) }
}

fn story(tree: &Tree, node: Node) -> Result<String> {
    let steps = list(node.get("step")?.items()?, |step| {
        let event = step.with_keys(&["event", "words", "button"])?.get("event")?;
        let words = step.get("words")?.text()?;
        let button = option(step.optional("button"), Node::text)?;
        Ok(format!(
            "NamedStep {{ location: {:?}, event: {}, words: {words}, button: {button} }}",
            event.location(),
            event.literal()?
        ))
    })?;
    Ok(format!("story({}, vec![{steps}])", tree.link(node.get("run")?)?))
}

fn guess(tree: &Tree, node: Node) -> Result<String> {
    node.with_keys(&["question", "option", "right", "because", "run", "step", "property", "verdict"])?;
    let texts = node.texts(&["question", "because"])?;
    let options = list(three(node, "option")?, Node::text)?;
    let right = node.get("right")?.number_in(1..=3)? - 1;
    let story = story(tree, node)?;
    let property = node.get("property")?.literal()?;
    let word = node.get("verdict")?;
    let verdict = verdict(word.str()?, word)?;
    Ok(format!(
        "Guess {{ {texts}, options: [{options}], right: {right}, story: {story}, shown_by: ({property}, {verdict}) }}"
    ))
}

fn fix(tree: &Tree, node: Node) -> Result<String> {
    node.with_keys(&["title", "words", "without", "with", "run", "step", "trade-off"])?;
    Ok(format!(
        "Fix {{ {}, run: {}, steps: {}.steps, is_trade_off: {} }}",
        node.texts(&["title", "words", "without", "with"])?,
        tree.link(node.get("run")?)?,
        story(tree, node)?,
        node.optional("trade-off").map_or(Ok(false), Node::boolean)?
    ))
}

fn default_search(tree: &Tree, node: Node) -> Result<String> {
    node.with_keys(&["run", "property"])?;
    let run = tree.link(node.get("run")?)?;
    let property = node.get("property")?.literal()?;
    Ok(format!("Search {{ run: {run}, property: {property}, faults: \"\", at_most: 0 }}"))
}

/// A search for chosen faults, in a table that may have `other_keys` too.
fn search(tree: &Tree, node: Node, other_keys: &[&str]) -> Result<String> {
    node.with_keys(&[&["run", "property", "faults", "at-most"], other_keys].concat())?;
    let run = tree.link(node.get("run")?)?;
    let property = node.get("property")?.literal()?;
    Ok(format!("Search {{ run: {run}, property: {property}, {} }}", budget(node)?))
}

fn budget(node: Node) -> Result<String> {
    Ok(format!("faults: {}, at_most: {}", node.get("faults")?.literal()?, node.get("at-most")?.number_in(0..=255)?))
}

fn table(tree: &Tree, node: Node) -> Result<String> {
    if let Some(property) = node.optional("property") {
        return table_of_runs(tree, node, &property.literal()?);
    }
    node.with_keys(&["title", "words", "faults", "at-most", "column", "row"])?;
    let columns = list(node.get("column")?.items()?, |column| {
        column.with_keys(&["name", "property"])?;
        Ok(format!("({}, {})", column.get("name")?.text()?, column.get("property")?.literal()?))
    })?;
    let rows = list(node.get("row")?.items()?, |row| {
        row.with_keys(&["name", "run", "breaks"])?;
        let run = tree.link(row.get("run")?)?;
        let breaks = list(row.items_of("breaks")?, Node::literal)?;
        Ok(format!("Row {{ {}, run: {run}, breaks: &[{breaks}], runs: &[] }}", row.texts(&["name"])?))
    })?;
    let texts = node.texts(&["title", "words"])?;
    let budget = budget(node)?;
    Ok(format!("const {{ Table {{ {texts}, columns: &[{columns}], rows: &[{rows}], {budget} }} }}"))
}

/// Each cell is its row's run with its column's settings.
fn table_of_runs(tree: &Tree, node: Node, property: &str) -> Result<String> {
    let columns = node.with_keys(&["title", "words", "property", "column", "row"])?.get("column")?.items()?;
    let rows = list(node.get("row")?.items()?, |row| {
        let run = row.with_keys(&["name", "run", "breaks"])?.get("run")?;
        let runs = list(columns.iter(), |column| {
            let link = format!(
                "{}{}{}",
                run.str()?,
                if run.str()?.contains('?') { '&' } else { '?' },
                column.get("set")?.str()?
            );
            Ok(format!("Search {{ run: {link:?}, property: {property}, faults: Search::ONLY_THE_RUN, at_most: 0 }}"))
        })?;
        let run = tree.link(run)?;
        let breaks = list(row.items_of("breaks")?, Node::literal)?;
        Ok(format!("Row {{ {}, run: {run}, breaks: &[{breaks}], runs: &[{runs}] }}", row.texts(&["name"])?))
    })?;
    let columns = list(columns, |column| {
        column.with_keys(&["key", "name", "set"])?;
        Ok(format!("({}, {})", column.get("name")?.text()?, column.get("key")?.literal()?))
    })?;
    let texts = node.texts(&["title", "words"])?;
    Ok(format!(
        "const {{ Table {{ {texts}, columns: &[{columns}], rows: &[{rows}], faults: Search::ONLY_THE_RUN, at_most: 0 }} }}"
    ))
}

fn task(tree: &Tree, node: Node) -> Result<String> {
    let search = search(tree, node, &["asks", "hint", "barred", "attempt"])?;
    let attempts = list(three(node, "attempt")?, |attempt| {
        attempt.with_keys(&["name", "faults"])?;
        Ok(format!("Attempt {{ {}, faults: &[{}] }}", attempt.texts(&["name"])?, faults(attempt.get("faults")?)?))
    })?;
    let texts = node.texts(&["asks", "hint"])?;
    let barred = list(node.items_of("barred")?, Node::literal)?;
    Ok(format!("Task {{ {texts}, search: {search}, barred: &[{barred}], attempts: [{attempts}] }}"))
}

fn follow_up(tree: &Tree, node: Node) -> Result<String> {
    node.with_keys(&["card", "question", "often-heard", "better", "scenario"])?;
    let often_heard = option(node.optional("often-heard"), Node::text)?;
    let run = tree.scenario(node.get("scenario")?)?;
    let card = option(node.optional("card"), |card| card.literal())?;
    Ok(format!(
        "FollowUp {{ {}, card: {card}, often_heard: {often_heard}, run: {run} }}",
        node.texts(&["question", "better"])?
    ))
}
