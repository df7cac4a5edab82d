//! The forms of the title, of a column and of a row, and the changes that their controls make.

use super::Editing;
use super::canvas::Selected;
use super::field::Field;
use faultline_figure::Resolved;
use faultline_figure::composition::change::Change;
use faultline_figure::draft::Draft;
use faultline_figure::edits::BESIDE;
use faultline_figure::edits::encoding::{NODE_NAME_MAX, TEXT_MAX};
use faultline_figure::edits::{FigureEdit, written};
use faultline_figure::outline::sheet::{Handle, Sheet};
use faultline_figure::outline::{Row, RowKind};
use faultline_protocol::annotation::{Annotation, Name};
use faultline_scenario::link::Picture;
use faultline_sim::trace::NodeId;
use faultline_state::resolved;
use faultline_text::{Text, say};
use yew::prelude::*;

pub(super) const TITLE_ID: &str = "figure-title";
pub(super) const FIRST_FIELD_ID: &str = "figure-text";
const NOTE_ID: &str = "figure-note";

/// The title and the text under it. An empty title is the run's question again.
pub(super) fn captions(editing: &Editing, figure: &Resolved, caption: &Text) -> Html {
    // Only a composed figure keeps its heading through whatever is played in the preview.
    let composes = figure.picture() == Picture::Live && !figure.run().scenario.values.is_sandbox();
    let composing = move |changes: Vec<FigureEdit>| {
        composes.then_some(FigureEdit::Compose(Change::Begin)).into_iter().chain(changes).collect::<Vec<_>>()
    };
    let on_title = move |title: Text| composing(vec![set_unless_empty(&title, Annotation::Title(title.clone()))]);

    // Removing the figure's own caption takes an edit.
    let has_own = figure.answer().is_some() || figure.hint().is_some() || figure.run().origin().is_some();
    let run = editing.app.state.player.run.clone();
    // The preview of Live has only what the author has written.
    let (title, caption) = match figure.picture() {
        Picture::Live => (figure.edited_title().unwrap_or(Text::NONE), figure.edited_caption().unwrap_or(Text::NONE)),
        _ => (figure.title(), caption.clone()),
    };
    let on_caption = move |caption: Text| {
        let is_unset = caption == Text::NONE && !has_own;
        let edit = Annotation::Caption(caption);
        composing(if is_unset { vec![FigureEdit::Unset(edit)] } else { written(edit, &run) })
    };
    html! {
        <>
            <Field editing={editing.clone()} id={TITLE_ID} name={Text::new("Title", "标题")} value={title} most={TEXT_MAX} changes={on_title} />
            <Field editing={editing.clone()} id="figure-caption" name={Text::new("Text under the title", "标题下的说明")} value={caption}
                most={TEXT_MAX} changes={on_caption} />
        </>
    }
}

/// The form of the selected name or row, unless an edit has removed it.
pub(super) fn selected(editing: &Editing, draft: &Draft, selected: &Selected) -> Option<Html> {
    let key = match selected {
        Selected::Column(_, name) => format!("column {name}"),
        Selected::Row(name) => format!("row {name}"),
        Selected::Fold(name) => format!("fold {name}"),
    };
    let is_selected = |own: Option<Selected>| own.as_ref() == Some(selected);

    for (index, sheet) in draft.sheets.iter().enumerate() {
        let of_column = (0..sheet.nodes.len()).find(|it| is_selected(Selected::of_column(draft, index, *it)));
        let of_row = (0..sheet.handles.len()).find(|it| is_selected(Selected::of_row(draft, index, *it)));
        let form = match (of_column, of_row) {
            (Some(position), _) => column(editing, sheet, position),
            (_, Some(position)) => row(editing, sheet, position)?,
            _ => continue,
        };
        return Some(html! { <div {key} class="figure-form">{ form }</div> });
    }
    None
}

fn name_field(editing: &Editing, id: String, label: Text, (node, name): &(Name, Text)) -> Html {
    let renamed = node.clone();
    let changes = move |name: Text| vec![set_unless_empty(&name, Annotation::Rename(renamed.clone(), name.clone()))];
    html! { <Field key={&**node} editing={editing.clone()} {id} name={label} value={name.clone()} most={NODE_NAME_MAX} {changes} /> }
}

/// For a picture without columns to select: a field for each node, under its usual name.
pub(super) fn names(editing: &Editing) -> Html {
    let run = &editing.app.state.player.run;
    let mut fields = Vec::new();
    for (node, spec) in (0..).map(NodeId).zip(&run.topology.nodes) {
        let named = (Name::from(spec.name), run.topology.display_name(node));
        let usual = run.unedited().topology.display_name(node);
        fields.push(name_field(editing, format!("figure-node-{}", spec.name), usual, &named));
    }
    html! {
        <section>
            <h3>{ editing.app.text(&Text::new("Names of the nodes", "节点名称")) }</h3>
            <div class="figure-form figure-names">{ for fields }</div>
        </section>
    }
}

fn column(editing: &Editing, sheet: &Sheet, column: usize) -> Html {
    let nodes = &sheet.nodes[column];
    let mut fields = Vec::new();
    for (index, named @ (node, _)) in nodes.iter().enumerate() {
        let id = if index == 0 { FIRST_FIELD_ID.to_owned() } else { format!("figure-node-{node}") };
        let label =
            if nodes.len() == 1 { Text::new("Name", "名称") } else { say!("Name of {node}", "{node} 的名称") };
        fields.push(name_field(editing, id, label, named));
    }

    html! {
        <>
            <>{ for fields }</>
            <p>
                { move_button(editing, sheet, "move-left", &Text::new("Move left", "左移"), column, column.checked_sub(1)) }
                { move_button(editing, sheet, "move-right", &Text::new("Move right", "右移"), column, Some(column + 1)) }
            </p>
        </>
    }
}

/// `None` if there is no column to swap with.
fn move_button(
    editing: &Editing,
    sheet: &Sheet,
    class: &'static str,
    label: &Text,
    from: usize,
    to: Option<usize>,
) -> Option<Html> {
    let mut order: Vec<_> = sheet.nodes.iter().collect();
    order.swap(from, to.filter(|to| *to < sheet.nodes.len())?);
    let order = order.into_iter().flatten().map(|(id, _)| id.clone()).collect();
    Some(editing.button(class, label, vec![FigureEdit::Set(Annotation::Columns(order))]))
}

/// Clearing a field brings the figure's own text back.
fn set_unless_empty(text: &Text, edit: Annotation) -> FigureEdit {
    if *text == Text::NONE { FigureEdit::Unset(edit) } else { FigureEdit::Set(edit) }
}

/// Clearing a note or a fold removes it, which takes an edit if the user has not written it.
fn set_or_remove(text: &Text, edit: Annotation, handle: &Handle) -> FigureEdit {
    if handle.has_own_text { FigureEdit::Set(edit) } else { set_unless_empty(text, edit) }
}

fn row(editing: &Editing, sheet: &Sheet, position: usize) -> Option<Html> {
    let row = &sheet.outline.rows[position];
    let handle = &sheet.handles[position];
    let name = handle.name.as_ref()?;

    let field = |id: &'static str, label: Text, value: &Text, changes: fn(Name, Text, &Handle) -> Vec<FigureEdit>| {
        let name = name.clone();
        let handle = handle.clone();
        let changes = move |text: Text| changes(name.clone(), text, &handle);
        html! { <Field editing={editing.clone()} {id} name={label} value={value.clone()} most={TEXT_MAX} {changes} /> }
    };

    let controls = if row.kind == RowKind::Fold {
        let edit = Annotation::Fold(name.clone(), Text::NONE);
        let (label, visibility) = if row.is_hidden {
            (SHOW, showing(row, name))
        } else {
            (HIDE, vec![set_or_remove(&Text::NONE, edit, handle)])
        };
        html! {
            <>
                { field(FIRST_FIELD_ID, Text::new("Text of the fold", "折叠行的文字"), &row.label, fold_edits) }
                <p>{ editing.button("hide", &label, visibility) }</p>
            </>
        }
    } else {
        html! {
            <>
                if let Some(label) = &handle.label { { field(FIRST_FIELD_ID, Text::new("Label", "标签"), label, label_edits) } }
                { field(NOTE_ID, Text::new("Note", "注释"), row.note.as_ref().unwrap_or(&Text::NONE), note_edits) }
                <p>{ cause(editing, row, name) }{ visibility(editing, sheet, position, name) }</p>
            </>
        }
    };
    Some(html! { <>{ controls }{ folded(editing, handle) }</> })
}

fn fold_edits(row: Name, text: Text, handle: &Handle) -> Vec<FigureEdit> {
    vec![set_or_remove(&text, Annotation::Fold(row, text.clone()), handle)]
}

fn label_edits(row: Name, text: Text, _: &Handle) -> Vec<FigureEdit> {
    vec![set_unless_empty(&text, Annotation::Label(row, text.clone()))]
}

fn note_edits(row: Name, text: Text, handle: &Handle) -> Vec<FigureEdit> {
    let mut edits = vec![set_or_remove(&text, Annotation::Note(row.clone(), text.clone()), handle)];
    // The digest lets the note be listed for review if its row changes.
    if text != Text::NONE {
        edits.push(FigureEdit::Set(Annotation::RowDigest(row, handle.digest)));
    }
    edits
}

const HIDE: Text = Text::new("Hide", "隐藏");
pub(super) const SHOW: Text = Text::new("Show", "显示");

fn cause(editing: &Editing, row: &Row, name: &Name) -> Option<Html> {
    let edit = Annotation::Culprit(name.clone());
    if editing.has(&edit) {
        return Some(editing.button(
            "cause",
            &Text::new("Unmark the cause", "取消原因标记"),
            vec![FigureEdit::Unset(edit)],
        ));
    }
    if row.is_culprit {
        return None;
    }
    Some(editing.button("cause", &Text::new("Mark as the cause", "标为原因"), vec![FigureEdit::Set(edit)]))
}

fn visibility(editing: &Editing, sheet: &Sheet, position: usize, name: &Name) -> Html {
    let row = &sheet.outline.rows[position];
    if !sheet.handles[position].can_hide {
        let why = Text::new("A fault cannot be hidden.", "故障不能隐藏。");
        return html! { <small class="muted">{ editing.app.text(&why) }</small> };
    }

    let (label, changes) =
        if row.is_hidden { (SHOW, showing(row, name)) } else { (HIDE, vec![FigureEdit::Set(omit(name))]) };
    html! {
        <>
            { editing.button("hide", &label, changes) }
            if !row.is_hidden { { editing.button("fold", &Text::new("Fold", "折叠"), folding(editing, sheet, position, name)) } }
        </>
    }
}

fn omit(name: &str) -> Annotation {
    Annotation::Omit(vec![name.to_owned().into()].into())
}

/// Brings a hidden row back. The other run of a pair also hides what the own one does.
pub(super) fn showing(row: &Row, name: &str) -> Vec<FigureEdit> {
    let mut changes = Vec::new();
    for name in [name, name.strip_prefix(BESIDE).unwrap_or(name)] {
        let fold = Annotation::Fold(name.to_owned().into(), Text::NONE);
        changes.push(FigureEdit::Unset(if row.kind == RowKind::Fold { fold } else { omit(name) }));
    }
    changes
}

/// Hides a row behind a fold. That is the user's fold above or below it, if there is one, so that several rows share it.
fn folding(editing: &Editing, sheet: &Sheet, position: usize, name: &Name) -> Vec<FigureEdit> {
    let rows = &sheet.outline.rows;

    // A fold is named by the row below it. The last row has none, and stands in for it.
    let below = (position + 1..rows.len()).find(|below| rows[*below].number.is_some());
    let below = below.and_then(|below| sheet.handles[below].name.as_ref()).unwrap_or(name);
    let text = users_fold(editing, name)
        .or_else(|| users_fold(editing, below))
        .unwrap_or_else(|| rows[position].label.clone());
    vec![
        FigureEdit::Set(Annotation::Omit(vec![name.clone()].into())),
        FigureEdit::Unset(Annotation::Fold(name.clone(), Text::NONE)),
        FigureEdit::Set(Annotation::Fold(below.clone(), text)),
    ]
}

/// The text of the fold that the user has put above a row.
fn users_fold(editing: &Editing, name: &Name) -> Option<Text> {
    let edits = resolved::of(&editing.app.state).edits()?;
    edits.annotations().iter().find_map(|edit| match edit {
        Annotation::Fold(row, text) if row == name && *text != Text::NONE => Some(text.clone()),
        _ => None,
    })
}

/// The messages behind a row, each with a button that gives it a row of its own.
fn folded(editing: &Editing, handle: &Handle) -> Option<Html> {
    if handle.folded.is_empty() {
        return None;
    }

    let items = handle.folded.iter().map(|(name, label)| {
        let show = FigureEdit::Set(Annotation::Keep(vec![name.clone()].into()));
        html! { <li key={&**name}><span>{ editing.app.text(label) }</span>{ editing.button("show", &SHOW, vec![show]) }</li> }
    });
    let title = editing.app.text(&Text::new("Folded messages", "被折叠的消息"));
    Some(html! { <details><summary>{ title }</summary><ul>{ for items }</ul></details> })
}
