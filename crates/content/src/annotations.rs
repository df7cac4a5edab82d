//! Compiles `annotations.toml`. The names in it need a run, so the family's tests check them.

use crate::document::{Document, Node, Result, list};

const CHARTS_MAX: i64 = 16;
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

fn scenario(node: Node) -> Result<String> {
    node.with_keys(&[
        "digest",
        "keep",
        "apart",
        "omit",
        "columns",
        "idle",
        "hide-tags",
        "results",
        "show",
        "charts",
        "subject-at",
        "culprit",
        "reason",
        "row",
    ])?;

    let mut all = Vec::new();
    for (key, variant) in [
        ("keep", "Keep"),
        ("apart", "Apart"),
        ("omit", "Omit"),
        ("columns", "Columns"),
        ("idle", "Idle"),
        ("hide-tags", "HideTags"),
        ("results", "Results"),
    ] {
        if let Some(names) = node.optional(key) {
            all.push(format!("{variant}({BORROWED}(&[{}]))", list(names.items()?, name)?));
        }
    }
    if let Some(choice) = node.optional("show") {
        all.push(format!("Show(Show::{})", show(choice)?));
    }
    if let Some(reason) = node.optional("reason") {
        all.push(format!("Reason({})", reason.text()?));
    }
    if let Some(charts) = node.optional("charts") {
        let position = |number: Node| Ok((number.number_in(1..=CHARTS_MAX)? - 1).to_string());
        all.push(format!("Charts({BORROWED}(&[{}]))", list(charts.items()?, position)?));
    }
    for (key, variant) in [("subject-at", "SubjectAt"), ("culprit", "Culprit")] {
        if let Some(event) = node.optional(key) {
            all.push(format!("{variant}({})", name(event)?));
        }
    }

    for (name, row) in node.entries_of("row")? {
        row.with_keys(&["fold", "label", "detail", "note"])?;
        for (key, variant) in [("fold", "Fold"), ("label", "Label"), ("detail", "Detail"), ("note", "Note")] {
            if let Some(words) = row.optional(key) {
                all.push(format!("{variant}({BORROWED}({name:?}), {})", words.text()?));
            }
        }
    }

    let mut all: Vec<String> = all.iter().map(|annotation| format!("Annotation::{annotation}")).collect();
    all.extend(node.optional("digest").map(digest).transpose()?);
    list(all, Ok)
}

fn name(node: Node) -> Result<String> {
    Ok(format!("{BORROWED}({})", node.literal()?))
}

/// Only the tests read it, so the page is built without.
fn digest(node: Node) -> Result<String> {
    let digits = node.str()?;
    match u32::from_str_radix(digits, 16) {
        Ok(digest) if digits.len() == 8 => {
            Ok(format!("#[cfg(not(target_family = \"wasm\"))] Annotation::Digest({digest})"))
        }
        _ => Err(node.error("expected the first eight hexadecimal digits of the run's digest")),
    }
}

fn show(choice: Node) -> Result<&'static str> {
    match choice.str()? {
        "steps" => Ok("Steps"),
        "subject" => Ok("Subject"),
        "both" => Ok("Both"),
        other => Err(choice.error(format!("unknown picture `{other}`; expected steps, subject or both"))),
    }
}
