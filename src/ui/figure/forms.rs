//! The forms of a column and of a row, and the changes that their controls make.

use super::Editing;
use super::field::Field;
use faultline_figure::edits::Change;
use faultline_protocol::annotation::{Annotation, Name};
use faultline_scenario::figure_edits::BESIDE;
use faultline_scenario::figure_edits::encoding::{NODE_NAME_MAX, TEXT_MAX};
use faultline_scenario::outline::sheet::{Handle, Sheet};
use faultline_scenario::outline::{Row, RowKind};
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

pub(super) const FIRST_FIELD_ID: &str = "figure-text";
const NOTE_ID: &str = "figure-note";

pub(super) fn column(editing: &Editing, sheet: &Sheet, column: usize) -> Html {
    let app = &editing.app;
    let nodes = &sheet.nodes[column];
    let field = |(index, (node, name)): (usize, &(Name, Text))| {
        let id = if index == 0 { FIRST_FIELD_ID.to_owned() } else { format!("figure-node-{index}") };
        let label =
            if nodes.len() == 1 { Text::new("Name", "名称") } else { say!("Name of {node}", "{node} 的名称") };

        let handler = editing.clone();
        let renamed = node.clone();
        let on_text = move |name: Text| {
            handler.apply(&[set_unless_empty(&name, Annotation::Rename(renamed.clone(), name.clone()))])
        };
        html! { <Field key={&**node} {id} name={app.text(&label)} value={app.text(name)} most={NODE_NAME_MAX} {on_text} /> }
    };

    let moved = |class, label: Text, to: Option<usize>| {
        let mut order: Vec<_> = sheet.nodes.iter().collect();
        order.swap(column, to.filter(|to| *to < sheet.nodes.len())?);
        let order = order.into_iter().flatten().map(|(id, _)| id.clone()).collect();
        Some(editing.button(class, &label, vec![Change::Set(Annotation::Columns(order))]))
    };
    html! {
        <div class="figure-form">
            <>{ for nodes.iter().enumerate().map(field) }</>
            <p>
                { moved("move-left", Text::new("Move left", "左移"), column.checked_sub(1)) }
                { moved("move-right", Text::new("Move right", "右移"), Some(column + 1)) }
            </p>
        </div>
    }
}

/// Clearing a field brings the figure's own text back.
fn set_unless_empty(text: &Text, edit: Annotation) -> Change {
    if *text == Text::NONE { Change::Unset(edit) } else { Change::Set(edit) }
}

/// Clearing a note or a fold removes it, which takes an edit if the user has not written it.
fn set_or_remove(text: &Text, edit: Annotation, handle: &Handle) -> Change {
    if handle.has_own_text { Change::Set(edit) } else { set_unless_empty(text, edit) }
}

pub(super) fn row(editing: &Editing, sheet: &Sheet, position: usize) -> Option<Html> {
    let row = &sheet.outline.rows[position];
    let handle = &sheet.handles[position];
    let name = handle.name.as_ref()?;

    let field = |id: &'static str, label: Text, value: &Text, changes: fn(Name, Text, &Handle) -> Vec<Change>| {
        let captured = (editing.clone(), name.clone(), handle.clone());
        let on_text = move |text: Text| {
            let (editing, name, handle) = &captured;
            editing.apply_to_steps(&changes(name.clone(), text, handle));
        };
        html! { <Field {id} name={editing.app.text(&label)} value={editing.app.text(value)} most={TEXT_MAX} {on_text} /> }
    };

    let controls = if row.kind == RowKind::Fold {
        let changes = |name, text: Text, handle: &Handle| {
            vec![set_or_remove(&text, Annotation::Fold(name, text.clone()), handle)]
        };
        let edit = Annotation::Fold(name.clone(), Text::NONE);
        let (label, change) =
            if row.is_hidden { (SHOW, Change::Unset(edit)) } else { (HIDE, set_or_remove(&Text::NONE, edit, handle)) };
        html! {
            <>
                { field(FIRST_FIELD_ID, Text::new("Text of the fold", "折叠行的文字"), &row.label, changes) }
                <p>{ editing.button("hide", &label, vec![change]) }</p>
            </>
        }
    } else {
        let relabel =
            |name, text: Text, _: &Handle| vec![set_unless_empty(&text, Annotation::Label(name, text.clone()))];
        let annotate = |name: Name, text: Text, handle: &Handle| {
            let digest = (text != Text::NONE).then(|| Change::Set(Annotation::RowDigest(name.clone(), handle.digest)));
            [set_or_remove(&text, Annotation::Note(name, text.clone()), handle)].into_iter().chain(digest).collect()
        };
        html! {
            <>
                if let Some(label) = &handle.label { { field(FIRST_FIELD_ID, Text::new("Label", "标签"), label, relabel) } }
                { field(NOTE_ID, Text::new("Note", "注释"), row.note.as_ref().unwrap_or(&Text::NONE), annotate) }
                <p>{ cause(editing, row, name) }{ visibility(editing, sheet, position, name) }</p>
            </>
        }
    };
    Some(html! { <div class="figure-form">{ controls }{ folded(editing, handle) }</div> })
}

const HIDE: Text = Text::new("Hide", "隐藏");
const SHOW: Text = Text::new("Show", "显示");

fn cause(editing: &Editing, row: &Row, name: &Name) -> Option<Html> {
    let edit = Annotation::Culprit(name.clone());
    if editing.has(&edit) {
        return Some(editing.button(
            "cause",
            &Text::new("Unmark the cause", "取消原因标记"),
            vec![Change::Unset(edit)],
        ));
    }
    (!row.is_culprit)
        .then(|| editing.button("cause", &Text::new("Mark as the cause", "标为原因"), vec![Change::Set(edit)]))
}

fn visibility(editing: &Editing, sheet: &Sheet, position: usize, name: &Name) -> Html {
    let row = &sheet.outline.rows[position];
    if !sheet.handles[position].can_hide {
        let why = Text::new("A fault cannot be hidden.", "故障不能隐藏。");
        return html! { <small class="muted">{ editing.app.text(&why) }</small> };
    }

    let omit = |name: &str| Annotation::Omit(vec![name.to_owned().into()].into());
    // The other run of a pair also hides what the own one does.
    let shown = [name, name.strip_prefix(BESIDE).unwrap_or(name)].map(|name| Change::Unset(omit(name)));
    let (label, changes) = if row.is_hidden { (SHOW, shown.to_vec()) } else { (HIDE, vec![Change::Set(omit(name))]) };
    html! {
        <>
            { editing.button("hide", &label, changes) }
            if !row.is_hidden { { editing.button("fold", &Text::new("Fold", "折叠"), folding(editing, sheet, position, name)) } }
        </>
    }
}

/// Hides a row behind a fold. That is the user's fold above or below it, if there is one, so that several rows share it.
fn folding(editing: &Editing, sheet: &Sheet, position: usize, name: &Name) -> Vec<Change> {
    let rows = &sheet.outline.rows;
    let users_fold = |name: &Name| {
        let edits = editing.app.state.bench.run.figure_edits()?.annotations();
        edits.iter().find_map(|edit| match edit {
            Annotation::Fold(row, text) if row == name && *text != Text::NONE => Some(text.clone()),
            _ => None,
        })
    };

    // A fold is named by the row below it. The last row has none, and stands in for it.
    let below = (position + 1..rows.len()).find(|below| rows[*below].number.is_some());
    let below = below.and_then(|below| sheet.handles[below].name.as_ref()).unwrap_or(name);
    let text = users_fold(name).or_else(|| users_fold(below)).unwrap_or_else(|| rows[position].label.clone());
    vec![
        Change::Set(Annotation::Omit(vec![name.clone()].into())),
        Change::Unset(Annotation::Fold(name.clone(), Text::NONE)),
        Change::Set(Annotation::Fold(below.clone(), text)),
    ]
}

/// The messages behind a row, each with a button that gives it a row of its own.
fn folded(editing: &Editing, handle: &Handle) -> Option<Html> {
    let item = |(name, label): &(Name, Text)| {
        let show = Change::Set(Annotation::Keep(vec![name.clone()].into()));
        html! { <li key={&**name}><span>{ editing.app.text(label) }</span>{ editing.button("show", &SHOW, vec![show]) }</li> }
    };
    let title = editing.app.text(&Text::new("Folded messages", "被折叠的消息"));
    (!handle.folded.is_empty()).then(
        || html! { <details><summary>{ title }</summary><ul>{ for handle.folded.iter().map(item) }</ul></details> },
    )
}
