//! What the figure does not show by itself: its hidden rows, and the edits and sentences that need another look.

use super::forms::{SHOW, showing};
use super::{Editing, notice};
use crate::ui::environment;
use faultline_figure::draft::Draft;
use faultline_figure::edits::{FigureEdit, row_described, written};
use faultline_figure::outline::{Reason, Unapplied};
use faultline_figure::review::OldName;
use faultline_protocol::annotation::Annotation;
use faultline_text::{Text, say};
use yew::prelude::*;

pub(super) const REVIEW_ID: &str = "figure-review";

pub(super) fn hidden(editing: &Editing, draft: &Draft) -> Option<Html> {
    let app = &editing.app;
    let mut sentences = Vec::new();
    let mut items = Vec::new();
    for sheet in &draft.sheets {
        for (row, handle) in sheet.outline.rows.iter().zip(&sheet.handles) {
            let (Some(name), true) = (&handle.name, row.is_hidden) else { continue };
            let sentence =
                if row.sentence == Text::NONE { Text::new("A fold", "折叠行") } else { row.sentence.clone() };
            // Both sides of a pair hide a row that they share.
            if !sentences.contains(&sentence) {
                let button = editing.button("show", &SHOW, showing(row, name));
                items.push(html! { <li><span>{ app.text(&sentence) }</span>{ button }</li> });
                sentences.push(sentence);
            }
        }
    }
    list("figure-hidden", app.text(&Text::new("Hidden rows", "已隐藏的行")), None, items)
}

pub(super) fn unapplied(editing: &Editing, all: &[Unapplied]) -> Option<Html> {
    let app = &editing.app;
    let mut items = Vec::new();
    for unapplied in all {
        let edit = unapplied.edit.clone();
        let confirmation = match (row_described(&edit), unapplied.reason) {
            (Some(row), Reason::Changed(digest)) => Some(Annotation::RowDigest(row, digest)),
            (_, Reason::OtherRun) => Some(edit.clone()),
            _ => None,
        };
        let removal =
            if unapplied.reason == Reason::OtherRun { FigureEdit::Discard(edit) } else { FigureEdit::Unset(edit) };
        items.push(html! {
            <li>
                <span>{ app.text(&unapplied.sentence_in(&app.state.player.run)) }</span>
                if let Some(edit) = confirmation { { editing.button("keep", &Text::new("Still true", "仍然成立"), vec![FigureEdit::Set(edit)]) } }
                { editing.button("remove", &Text::new("Remove", "删除"), vec![removal]) }
            </li>
        });
    }
    list("figure-unapplied", app.text(&notice::to_review(all.len())), None, items)
}

pub(super) fn old_names(editing: &Editing, all: &[OldName]) -> Option<Html> {
    let app = &editing.app;
    let mut items = Vec::new();
    for old in all {
        let remedy = match &old.edit {
            Some(edit) => html! {
                <>
                    <span class="muted">{ "→ " }{ app.text(&old.proposal) }</span>
                    { editing.button("replace", &Text::new("Use the new name", "改用新名称"), written(edit.clone(), &app.state.player.run)) }
                </>
            },
            None => {
                html! { <span class="muted">{ app.text(&Text::new("The verdict cannot be edited.", "结论不能编辑。")) }</span> }
            }
        };
        items.push(html! { <li><span>{ app.text(&old.text) }</span>{ remedy }</li> });
    }

    let hint = Text::new(
        "These sentences may mean the node, or only use the same word, so they were left as they are.",
        "这些句子可能指的是该节点，也可能只是用了同一个词，因此没有自动修改。",
    );
    list(
        "figure-old-names",
        app.text(&Text::new("Old names to review", "需要检查的旧名称")),
        Some(app.text(&hint)),
        items,
    )
}

/// Beside the outputs, because the lists may be out of view when the author saves the figure.
pub(super) fn reminder(editing: &Editing, texts: usize) -> Option<Html> {
    if texts == 0 {
        return None;
    }

    let name = say!("Review before you publish ({texts})", "发布前请先检查（{texts} 处）");
    let onclick = |_: MouseEvent| environment::go_to(REVIEW_ID);
    Some(html! { <button class="quiet warning" id="figure-reminder" {onclick}>{ editing.app.text(&name) }</button> })
}

fn list(class: &'static str, title: String, hint: Option<String>, items: Vec<Html>) -> Option<Html> {
    if items.is_empty() {
        return None;
    }
    Some(html! {
        <section class={classes!("figure-list", class)}>
            <h3>{ title }</h3>
            if let Some(hint) = hint { <p class="small muted">{ hint }</p> }
            <ul>{ for items }</ul>
        </section>
    })
}
