//! Reads a figure's edits from TOML: the file of `export --figure`, or a block of a Markdown document.
//! `docs/reference/figures.md` has the keys.

use crate::options::Parsed;
use crate::{Failure, input};
use clap::ArgMatches;
use faultline_content::document::{Document, Error, Node};
use faultline_figure::draft::Draft;
use faultline_figure::edits::text::RUN;
use faultline_figure::edits::{Change, changed};
use faultline_figure::named_run;
use faultline_protocol::annotation::{Annotation, Extra, Figure, Name};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::figure_edits::encoding::{self, cleaned};
use faultline_scenario::link::{Diagram, Link};
use faultline_scenario::outline::{Reason, Unapplied};
use faultline_scenario::run::Run;
use faultline_text::Text;

/// Begins a line of edits in a program, to which it is a comment.
const COMMENT: &str = "#|";
/// Far more than the edits that a link can hold, with the longest link.
const BYTES_MAX: usize = 256 * 1024;

const KEYS: [&str; 10] =
    [RUN, "title", "caption", "names", "columns", "keep", "omit", "culprit", "hide-tags", "without"];
const ROW: &str = "row";

/// Edits as text, whose lines have the numbers of their file.
pub(crate) struct Edits(Document);

type Read<T> = Result<T, Error>;

/// The link with the edits of `--figure`.
pub(crate) fn of_option(link: Link, arguments: &ArgMatches) -> Result<Link, Failure> {
    let Some(file) = arguments.text("figure") else { return Ok(link) };
    let text = input::read(file).map_err(Failure::Input)?;

    // Copy as text writes a fenced block.
    let lines = text.lines().map(|line| if line.starts_with("```") { "" } else { line });
    Edits::read(file, 0, &lines.collect::<Vec<_>>().join("\n"))?.applied_to(link)
}

/// What is wrong with the edits in a run's link.
pub(crate) fn warnings(link: &Link, run: &Run) -> Vec<String> {
    let unapplied = run.figure_edits().map_or(Vec::new(), |_| with_pair(link, run, Draft::unapplied));
    let unapplied = unapplied.iter().map(Unapplied::sentence);
    run.figure_error().cloned().into_iter().chain(unapplied).map(|warning| warning.en.into_owned()).collect()
}

/// Calls `draft` with a run, and with the other run if its link shows a pair.
fn with_pair<T>(link: &Link, run: &Run, draft: fn(&Run, Option<&Run>) -> T) -> T {
    let named = named_run(link, run);
    let counterpart = || (link.diagram() == Some(Diagram::Pair)).then(|| run.counterpart())?;
    draft(run, named.as_ref().or_else(counterpart))
}

impl Edits {
    /// `text` follows this many lines of its file.
    pub fn read(file: &str, lines_before: usize, text: &str) -> Result<Edits, Failure> {
        if text.len() > BYTES_MAX {
            let limit = BYTES_MAX / 1024;
            return Err(Failure::Input(format!(
                "{file}:{}: a figure's edits are limited to {limit} KB",
                lines_before + 1
            )));
        }
        Document::parse(file.into(), &("\n".repeat(lines_before) + text)).map(Edits).map_err(failure)
    }

    /// Those in a program's comments, if it has any.
    pub fn in_program(file: &str, lines_before: usize, source: &str) -> Result<Option<Edits>, Failure> {
        // Quarto's options have the same prefix, but are YAML.
        let edit = |line: &'_ str| {
            let line = line.strip_prefix(COMMENT)?.trim_start();
            let key = line.split(['.', '=', ' ']).next().filter(|key| KEYS.contains(key) || *key == ROW);
            key.map(|_| line.to_owned())
        };
        let lines: Vec<String> = source.lines().map(|line| edit(line).unwrap_or_default()).collect();
        lines
            .iter()
            .any(|line| !line.is_empty())
            .then(|| Edits::read(file, lines_before, &lines.join("\n")))
            .transpose()
    }

    /// The run that they name.
    pub fn link(&self, catalogue: Catalogue, fence: usize) -> Result<Link, Failure> {
        let Some(node) = self.0.root().optional(RUN) else {
            let file = self.0.path.display();
            return Err(Failure::Input(format!(
                "{file}:{fence}: this figure names no run; add `{RUN} = \"1/…\"` with its link"
            )));
        };
        let text = node.str().map_err(failure)?;
        Link::read(text, catalogue).map_err(|error| failure(node.error(error.sentence())))
    }

    /// They come after any that the link has. One that does not apply to its run is an error.
    pub fn applied_to(&self, mut link: Link) -> Result<Link, Failure> {
        let edits = self.edits().map_err(failure)?;
        let earlier = link.scenario.values.figure_edits().map(|encoded| encoding::decode(encoded)).transpose();
        let earlier = earlier.map_err(|why| Failure::Input(why.en.into_owned()))?;

        let too_large = |why: Text| failure(edits.last().map_or(self.0.root(), |(_, node)| *node).error(why));
        encoding::encode(&edits.iter().map(|(edit, _)| edit.clone()).collect::<Figure>()).map_err(too_large)?;
        let changes: Vec<Change> = edits.iter().map(|(edit, _)| Change::Set(edit.clone())).collect();
        link.scenario
            .values
            .set_figure_edits(encoding::encode(&changed(earlier.as_ref(), &changes)).map_err(too_large)?);

        let draft = with_pair(&link, &Run::of(link.scenario.clone()), Draft::of);

        let error = |(edit, node): &(Annotation, Node)| {
            let unapplied = draft.unapplied.iter().find(|unapplied| unapplied.edit == *edit)?;
            let hint = if unapplied.reason == Reason::Missing { expected(&draft, edit) } else { String::new() };
            Some(node.error(format!("{}{hint}", unapplied.sentence())).to_string())
        };
        let errors: Vec<String> = edits.iter().filter_map(error).collect();
        if errors.is_empty() { Ok(link) } else { Err(Failure::Input(errors.join("\n"))) }
    }

    /// Each with its place.
    fn edits(&self) -> Read<Vec<(Annotation, Node<'_>)>> {
        let root = self.0.root().with_keys(&[&KEYS[..], &[ROW]].concat())?;
        let mut edits = Vec::new();
        for (key, node) in root.entries()? {
            match key {
                "title" => edits.push((Annotation::Title(filled(node)?), node)),
                "caption" => edits.push((Annotation::Caption(text(node)?), node)),
                "culprit" => edits.push((Annotation::Culprit(name(node)?), node)),
                "columns" => edits.push((Annotation::Columns(names(node)?.into()), node)),
                "hide-tags" => edits.push((Annotation::HideTags(names(node)?.into()), node)),
                "keep" | "omit" | "without" => {
                    for item in node.items()? {
                        edits.push((listed(key, item)?, item));
                    }
                }
                "names" => {
                    for (id, node) in node.entries()? {
                        edits.push((Annotation::Rename(cleaned(id).into(), filled(node)?), node));
                    }
                }
                ROW => {
                    for (row, node) in node.entries()? {
                        edits.extend(of_row(cleaned(row).into(), node)?);
                    }
                }
                _ => {}
            }
        }

        edits.iter().try_for_each(|(edit, node)| encoding::check(edit).map_err(|why| node.error(why)))?;
        Ok(edits)
    }
}

fn of_row(row: Name, node: Node<'_>) -> Read<Vec<(Annotation, Node<'_>)>> {
    let edit = |(key, node)| {
        let edit = match key {
            "label" => Annotation::Label(row.clone(), filled(node)?),
            "note" => Annotation::Note(row.clone(), text(node)?),
            _ => Annotation::Fold(row.clone(), text(node)?),
        };
        Ok((edit, node))
    };
    node.with_keys(&["label", "note", "fold"])?.entries()?.into_iter().map(edit).collect()
}

/// One item of a list.
fn listed(key: &str, item: Node) -> Read<Annotation> {
    let unknown = || item.error(format!("expected one of {}", Extra::ALL.map(Extra::word).join(", ")));
    Ok(match key {
        "keep" => Annotation::Keep(vec![name(item)?].into()),
        "omit" => Annotation::Omit(vec![name(item)?].into()),
        _ => Annotation::Without(Extra::of(item.str()?).ok_or_else(unknown)?),
    })
}

fn name(node: Node) -> Read<Name> {
    Ok(cleaned(node.str()?).into())
}

fn names(node: Node) -> Read<Vec<Name>> {
    node.items()?.into_iter().map(name).collect()
}

/// A string, or a table with `en`, `zh` or both. One language stands for the other.
fn text(node: Node) -> Read<Text> {
    let words = |node: Node| node.string().map(cleaned).ok_or_else(|| node.error("expected a string"));
    let [en, zh] = match node.entries() {
        Ok(_) => ["en", "zh"].map(|language| node.optional(language)),
        Err(_) => [Some(node), None],
    };
    if node.entries().is_ok() {
        node.with_keys(&["en", "zh"])?;
    }

    let either = en.or(zh).ok_or_else(|| node.error("expected a string, or `en` or `zh`"))?;
    Ok(Text { en: words(en.unwrap_or(either))?.into(), zh: words(zh.unwrap_or(either))?.into() })
}

fn filled(node: Node) -> Read<Text> {
    let text = text(node)?;
    if text.en.is_empty() || text.zh.is_empty() { Err(node.error("expected a non-empty string")) } else { Ok(text) }
}

/// The names that an edit could have meant.
fn expected(draft: &Draft, edit: &Annotation) -> String {
    let nodes = draft.sheets.iter().flat_map(|sheet| sheet.nodes.iter().flatten().map(|(id, _)| id));
    let rows = draft.sheets.iter().flat_map(|sheet| sheet.handles.iter().flat_map(|handle| &handle.name));
    let is_about_nodes = matches!(edit, Annotation::Rename(..) | Annotation::Columns(_));

    let mut names: Vec<String> = Vec::new();
    for name in nodes.filter(|_| is_about_nodes).chain(rows.filter(|_| !is_about_nodes)) {
        let name = format!("`{name}`");
        names.extend((!names.contains(&name)).then_some(name));
    }
    format!(" The figure has {}.", names.join(", "))
}

fn failure(error: Error) -> Failure {
    Failure::Input(error.to_string())
}
