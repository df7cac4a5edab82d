//! Reads a figure's edits from TOML: the file of `export --figure`, or a block of a Markdown document.
//! `docs/reference/figures.md` has the keys.

use crate::options::Parsed;
use crate::{Failure, input};
use clap::ArgMatches;
use faultline_content::document::{Document, Error, Node};
use faultline_content::figure::{self, Author, Entry, Value, Words};
use faultline_figure::Resolved;
use faultline_figure::ShownRun;
use faultline_figure::composition::change::Change;
use faultline_figure::composition::{self, Description};
use faultline_figure::draft::Draft;
use faultline_figure::edits::Runs;
use faultline_figure::edits::encoding;
use faultline_figure::edits::encoding::cleaned;
use faultline_figure::edits::text::RUN;
use faultline_figure::edits::{FigureEdit, stored_after};
use faultline_figure::outline::Reason;
use faultline_figure::review;
use faultline_picture::layout::Layout;
use faultline_protocol::annotation::{Annotation, Extra, Figure, Name};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_text::{Language, Text};

/// Begins a line of edits in a program, to which it is a comment.
const COMMENT: &str = "#|";
/// Far more than the edits that a link can hold, with the longest link.
const BYTES_MAX: usize = 256 * 1024;

/// Edits as text, whose lines have the numbers of their file.
pub(crate) struct Edits(Document);

type Read<T> = Result<T, Error>;

/// What is wrong with the edits in a run's link, and the sentences that may still use an old name.
pub(crate) fn warnings(figure: &Resolved, language: Language) -> Vec<String> {
    let run = figure.run();
    let mut warnings: Vec<String> = run.figure_error().map(|why| why.to_string()).into_iter().collect();
    if run.figure_edits().is_some() {
        let draft = figure.draft();
        warnings.extend(draft.unapplied.iter().map(|edit| edit.sentence().to_string()));

        let rows = Layout::suits(figure.picture()).then_some(&draft);
        for old in review::old_names(figure, rows, language) {
            warnings.push(format!("“{}” may still use a node's old name.", old.text.in_language(language)));
        }
    }
    warnings
}

impl Edits {
    /// Those of `--figure`.
    pub fn of_option(arguments: &ArgMatches) -> Result<Option<Edits>, Failure> {
        let Some(file) = arguments.text("figure") else { return Ok(None) };
        let text = input::read(file).map_err(Failure::Input)?;

        // Copy as text writes a fenced block.
        let lines = text.lines().map(|line| if line.starts_with("```") { "" } else { line });
        Edits::read(file, 0, &lines.collect::<Vec<_>>().join("\n")).map(Some)
    }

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
        let mut is_in_table = false;
        let mut edit = |line: &'_ str| {
            let line = line.strip_prefix(COMMENT)?.trim_start();
            is_in_table |= line.starts_with("[[");
            let is_known = line.split(['.', '=', ' ']).next().is_some_and(|key| Author::User.keys().contains(&key));
            (is_in_table || is_known).then(|| line.to_owned())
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
        let run = ShownRun::of(link.scenario.clone());
        if let Some(why) = run.figure_error() {
            return Err(Failure::Input(why.en.to_string()));
        }

        let too_large = |why: Text| failure(edits.last().map_or(self.0.root(), |(_, node)| *node).error(why));
        encoding::encode(&edits.iter().map(|(edit, _)| edit.clone()).collect::<Figure>()).map_err(too_large)?;
        let mut changes: Vec<FigureEdit> = edits.iter().map(|(edit, _)| FigureEdit::Set(edit.clone())).collect();
        changes.push(FigureEdit::Compose(Change::Put(self.description(&run).map_err(failure)?)));
        // They are not bound to this run, because `--search` draws them on its counterexample.
        let encoded = encoding::encode(stored_after(&changes, Runs::alone(&run))).map_err(too_large)?;
        link.scenario.figure_edits = encoded.clone();

        let draft = Resolved::of(&link, &run.with_figure_edits(encoded)).draft();

        let error = |(edit, node): &(Annotation, Node)| {
            let unapplied = draft.unapplied.iter().find(|unapplied| unapplied.edit == *edit)?;
            let hint = if unapplied.reason == Reason::Missing { expected(&draft, edit) } else { String::new() };
            Some(node.error(format!("{}{hint}", unapplied.sentence())).to_string())
        };
        let errors: Vec<String> = edits.iter().filter_map(error).collect();
        if errors.is_empty() { Ok(link) } else { Err(Failure::Input(errors.join("\n"))) }
    }

    /// The keys that compose Live. They are checked by themselves first, so that an error names its line.
    fn description(&self, run: &ShownRun) -> Read<Description> {
        let lines = figure::description(self.0.root(), &|key| composition::KEYS.contains(&key))?;
        let description = Description::parse(lines.iter().map(|(line, _)| line.as_str())).unwrap_or_default();
        match run.unedited().composition().described(&description, &run.scenario) {
            Ok(_) => Ok(description),
            Err(problem) => Err(lines.get(problem.line).map_or(self.0.root(), |(_, node)| *node).error(problem.text)),
        }
    }

    /// Each with its place.
    fn edits(&self) -> Read<Vec<(Annotation, Node<'_>)>> {
        let mut edits = Vec::new();
        for entry in figure::read(self.0.root(), Author::User)? {
            add(entry, &mut edits)?;
        }

        for (edit, place) in &edits {
            encoding::check(edit).map_err(|why| place.error(why))?;
        }
        Ok(edits)
    }
}

/// An item of `keep`, `omit` or `without` is an edit of its own, so that an error names its line.
fn add<'a>(Entry { value, place, .. }: Entry<'a>, edits: &mut Vec<(Annotation, Node<'a>)>) -> Read<()> {
    match value {
        Value::Title(words) => edits.push((Annotation::Title(text(words)), place)),
        Value::Caption(words) => edits.push((Annotation::Caption(text(words)), place)),
        Value::Rename(id, words) => edits.push((Annotation::Rename(name(id), filled(words, place)?), place)),
        Value::Culprit(row) => edits.push((Annotation::Culprit(name(row)), place)),
        Value::Columns(nodes) => edits.push((Annotation::Columns(names(&nodes).into()), place)),
        Value::HideTags(tags) => edits.push((Annotation::HideTags(names(&tags).into()), place)),
        Value::Label(row, words) => edits.push((Annotation::Label(name(row), filled(words, place)?), place)),
        Value::Note(row, words) => edits.push((Annotation::Note(name(row), text(words)), place)),
        Value::Fold(row, words) => edits.push((Annotation::Fold(name(row), text(words)), place)),
        Value::Keep(rows) => {
            for row in rows {
                edits.push((Annotation::Keep(vec![name(row.text)].into()), row.place));
            }
        }
        Value::Omit(rows) => {
            for row in rows {
                edits.push((Annotation::Omit(vec![name(row.text)].into()), row.place));
            }
        }
        Value::Without(words) => {
            for word in words {
                edits.push((Annotation::Without(extra(&word)?), word.place));
            }
        }
        _ => return Err(place.error("only the catalogue's figures have this key")),
    }
    Ok(())
}

fn extra(word: &figure::Name) -> Read<Extra> {
    let words = Extra::ALL.map(Extra::word).join(", ");
    let unknown = || word.place.error(format!("expected one of {words}, {}", Extra::Band.word()));
    Extra::of(word.text).ok_or_else(unknown)
}

fn name(text: &str) -> Name {
    cleaned(text).into()
}

fn names(items: &[figure::Name]) -> Vec<Name> {
    items.iter().map(|item| name(item.text)).collect()
}

fn text(words: Words) -> Text {
    Text { en: cleaned(words.en).into(), zh: cleaned(words.zh).into() }
}

fn filled(words: Words, place: Node) -> Read<Text> {
    let text = text(words);
    if text.en.is_empty() || text.zh.is_empty() { Err(place.error("expected a non-empty string")) } else { Ok(text) }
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
