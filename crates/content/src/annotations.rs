//! Reads `annotations.toml`. The names in it need a run, so the family's tests check them.
//!
//! The file has a table for each scenario. A row is named by its event, by its message (`c1 sends set to m`), or as
//! `expiry at m`. A trailing ` #11` counts from the start of the run. Neither a violation's verdict nor a fault of the
//! network, a process, a clock or a disk can be left out.
//!
//! ```text
//! [redis-lock-pause]
//! digest = "8e4e21c6"
//! columns = ["c1", "m", "c2", "r"]
//! keep = ["c1 sends set to m", "expiry at m", "c2 sends set to m #11", "c2 sends write to r"]
//! [redis-lock-pause.row."c1 sends write to r"]
//! note.en = "Without a fencing token, Storage cannot tell that {@c1} has lost the lock."
//! note.zh = "没有 fencing token，存储无法识别{@c1}已失去锁。"
//! ```
//!
//! Aim for five to nine steps, five columns and three notes, and look at the result with
//! `faultline export 'redis-lock-pause?picture=steps' --as small-svg`.
//!
//! # Keys
//!
//! All but `digest` are optional. They include the keys of a user's figure (`docs/reference/figures.md`), except for
//! `run`, `title`, `caption`, `names` and `without`.
//!
//! - `digest`: the run that the texts were written for. If the run changes, a test fails and prints the new value.
//!   Reread the texts before you copy it.
//! - `keep`: the rows. A request brings its broadcast and its responses, as far as they fit on its row. Rows that other
//!   keys name are kept too.
//! - `apart`: messages that share their row with neither their request nor similar messages. The rest of such a
//!   request's broadcast has a row only if it is kept.
//! - `omit`: what would otherwise be shown. That is a response, one message of a broadcast, a recovery or an operation
//!   (an outlined pill), or, with a `culprit`, the event at which the failure is detected. Omit a protocol's own
//!   operation (`do=`) only if another row tells it.
//! - `culprit`: the row to mark red, if the mistake is not where the failure is detected, or violates no property.
//! - `row.<name>.note`: what the arrow cannot show, such as a local check with its values, a quorum count, or what a
//!   node cannot know. An edited run inherits a text only while it is still true, so a note may quote the scenario's
//!   values.
//! - `row.<name>.fold`: a grey row before it, which says what the omitted events achieve, or gives the initial state.
//! - `row.<name>.label`: a short name for a fault, a timer, an fsync or an expiry. Simultaneous ones with the same
//!   label share a row. For a message, it is plainer words for what it carries; its fate and its response are still
//!   added.
//! - `row.<name>.detail`: content to add to a message's label, such as the ID that makes a retry safe.
//! - `reason`: what the verdict means in this run. It replaces the checker's reason in the closing box, under the
//!   computed verdict. In a run without a failure, it is the heading of a neutral box if `results` is empty or begins
//!   with a measure.
//! - `row.verdict.label`: a heading for the closing box, where the property's own does not answer the question. The
//!   computed verdict keeps its sign and colour, and takes the place of the checker's reason on the next line.
//! - `columns`: the order of the nodes. Keep each side of a partition together.
//! - `idle`: nodes that have a column although they take part in no row, such as a server that gets no request.
//! - `hide-tags`: the state tags to omit, by the beginning of their English text.
//! - `results`: the IDs of the properties and measures in the closing box. They are added to a failure, and replace any
//!   other verdict.
//! - `show`: `steps`, `subject` or `both`. It chooses the picture that opens, and whether a narrow one has the subject
//!   below the steps.
//! - `charts`: the charts that are the subject, counted from 1.
//! - `subject-at`: the event at which a figure shows the subject, and at which `picture=subject` opens.
//!
//! # Mentions
//!
//! `{@c1}` expands to the display name of the node `c1`. It works in `note`, `fold`, `label`, `detail` and `reason`, in
//! the names of a sandbox's buttons and menus, and in a try's `say`, `repeat` and `result`. A mention of an unknown
//! node fails the protocol's tests.
//!
//! Use a mention for a numbered or lettered name that stands alone: `{@c1}'s lock`, `{@c1}的锁`. In Chinese, leave out
//! the spaces around it, because the expansion adds those that the name needs. Write several nodes, a common noun or a
//! product in plain words: `Clients 2 and 4`, `the cache`, `Redis`.
//!
//! Nothing else in an author's text follows a new name, and a user's own text is never expanded. Generated text follows
//! it by asking for the name: `EventContext::display_name` in narration, cards and labels, and `View::name_or` in a
//! monitor's reason.

use crate::document::{Document, Result, kept};
use crate::figure::{self, Author, Entry, Name, Value, Words};
use faultline_specs::annotation::{Annotation, Figure, Names};
use faultline_text::Text;

/// `scenarios` is the `scenarios.toml` in the same folder.
pub fn read(document: Option<&Document>, scenarios: &Document) -> Result<Vec<(&'static str, Figure)>> {
    let known = scenarios.root().get("scenario")?;
    let mut figures = Vec::new();
    for (id, node) in document.map_or(Ok(Vec::new()), |document| document.root().entries())? {
        if known.optional(id).is_none() {
            return Err(node.error(format!("this protocol has no scenario `{id}`")));
        }
        let entries = figure::read(node, Author::Catalogue)?;
        figures.push((kept(id), entries.into_iter().map(annotation).collect::<Result<_>>()?));
    }
    Ok(figures)
}

fn annotation(entry: Entry) -> Result<Annotation> {
    let name = |name: &str| kept(name).into();
    Ok(match entry.value {
        Value::Digest(digest) => Annotation::Digest(digest),
        Value::Keep(rows) => Annotation::Keep(names(rows)),
        Value::Apart(rows) => Annotation::Apart(names(rows)),
        Value::Omit(rows) => Annotation::Omit(names(rows)),
        Value::Columns(nodes) => Annotation::Columns(names(nodes)),
        Value::Idle(nodes) => Annotation::Idle(names(nodes)),
        Value::HideTags(tags) => Annotation::HideTags(names(tags)),
        Value::Results(results) => Annotation::Results(names(results)),
        Value::Show(show) => Annotation::Show(show),
        Value::Charts(positions) => Annotation::Charts(positions.into()),
        Value::SubjectAt(row) => Annotation::SubjectAt(name(row)),
        Value::Culprit(row) => Annotation::Culprit(name(row)),
        Value::Reason(words) => Annotation::Reason(text(words)),
        Value::Fold(row, words) => Annotation::Fold(name(row), text(words)),
        Value::Label(row, words) => Annotation::Label(name(row), text(words)),
        Value::Detail(row, words) => Annotation::Detail(name(row), text(words)),
        Value::Note(row, words) => Annotation::Note(name(row), text(words)),
        Value::Title(_) | Value::Caption(_) | Value::Rename(..) | Value::Without(_) => {
            return Err(entry.place.error("only a user's figure has this key"));
        }
    })
}

fn names(items: Vec<Name>) -> Names {
    items.iter().map(|item| kept(item.text).into()).collect()
}

fn text(Words { en, zh }: Words) -> Text {
    Text::new(kept(en), kept(zh))
}
