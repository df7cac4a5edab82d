//! Compiles `annotations.toml`. The names in it need a run, so the family's tests check them.

use crate::document::{Document, Node, Result, list};
use crate::figure::{self, Author, Entry, Name, Value, Words};

const BORROWED: &str = "std::borrow::Cow::Borrowed";
const FIGURE: &str = "faultline_protocol::annotation::Figure";

/// `scenarios` is the `scenarios.toml` in the same folder.
pub fn compile(document: Option<&Document>, scenarios: &Document) -> Result<String> {
    let known = scenarios.root().get("scenario")?;
    let entries = document.map_or(Ok(Vec::new()), |document| document.root().entries())?;
    let table = list(entries, |(id, node)| match known.optional(id) {
        Some(_) => Ok(format!("({id:?}, {FIGURE}::from_static(const {{ &[{}] }}))", scenario(node)?)),
        None => Err(node.error(format!("this protocol has no scenario `{id}`"))),
    })?;
    Ok(format!("pub static ANNOTATIONS: AnnotationTable = &[{table}];\n"))
}

fn scenario(table: Node) -> Result<String> {
    list(figure::read(table, Author::Catalogue)?, annotation)
}

fn annotation(entry: Entry) -> Result<String> {
    let variant = match entry.value {
        // Only the tests read it, so the page is built without.
        Value::Digest(digest) => {
            return Ok(format!("#[cfg(not(target_family = \"wasm\"))] Annotation::Digest({digest})"));
        }
        Value::Keep(rows) => format!("Keep({})", names(rows)),
        Value::Apart(rows) => format!("Apart({})", names(rows)),
        Value::Omit(rows) => format!("Omit({})", names(rows)),
        Value::Columns(nodes) => format!("Columns({})", names(nodes)),
        Value::Idle(nodes) => format!("Idle({})", names(nodes)),
        Value::HideTags(tags) => format!("HideTags({})", names(tags)),
        Value::Results(results) => format!("Results({})", names(results)),
        Value::Show(show) => format!("Show(Show::{show:?})"),
        Value::Charts(positions) => format!("Charts({BORROWED}(&{positions:?}))"),
        Value::SubjectAt(row) => format!("SubjectAt({})", name(row)),
        Value::Culprit(row) => format!("Culprit({})", name(row)),
        Value::Reason(words) => format!("Reason({})", text(words)),
        Value::Fold(row, words) => format!("Fold({}, {})", name(row), text(words)),
        Value::Label(row, words) => format!("Label({}, {})", name(row), text(words)),
        Value::Detail(row, words) => format!("Detail({}, {})", name(row), text(words)),
        Value::Note(row, words) => format!("Note({}, {})", name(row), text(words)),
        Value::Title(_) | Value::Caption(_) | Value::Rename(..) | Value::Without(_) => {
            return Err(entry.place.error("only a user's figure has this key"));
        }
    };
    Ok(format!("Annotation::{variant}"))
}

fn name(name: &str) -> String {
    format!("{BORROWED}({name:?})")
}

fn names(items: Vec<Name>) -> String {
    let items: Vec<String> = items.iter().map(|item| name(item.text)).collect();
    format!("{BORROWED}(&[{}])", items.join(", "))
}

fn text(Words { en, zh }: Words) -> String {
    format!("Text::new({en:?}, {zh:?})")
}
