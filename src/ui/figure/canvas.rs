//! The figure in the editor. It is the image's own layout, with a button over each name and each row.

use super::Editing;
use super::forms::{FIRST_FIELD_ID, TITLE_ID};
use crate::ui::environment;
use faultline_figure::draft::Draft;
use faultline_figure::outline::RowKind;
use faultline_picture::flow::Area;
use faultline_picture::layout::{Layout, Part, Role, Target};
use faultline_picture::path::written;
use faultline_protocol::annotation::Name;
use faultline_text::{Text, say};
use web_sys::Element;
use yew::prelude::*;

/// What has its form open. Names outlast the edits that renumber rows and move columns.
#[derive(Clone, PartialEq)]
pub(super) enum Selected {
    /// By the index of its sheet and the ID of its first node.
    Column(usize, Name),
    Row(Name),
    /// By the name of the row below it.
    Fold(Name),
}

impl Selected {
    pub fn of_column(draft: &Draft, sheet: usize, column: usize) -> Option<Selected> {
        let (id, _) = draft.sheets.get(sheet)?.nodes.get(column)?.first()?;
        Some(Selected::Column(sheet, id.clone()))
    }

    pub fn of_row(draft: &Draft, sheet: usize, position: usize) -> Option<Selected> {
        let sheet = draft.sheets.get(sheet)?;
        let name = sheet.handles.get(position)?.name.clone()?;
        Some(if sheet.outline.rows[position].kind == RowKind::Fold {
            Selected::Fold(name)
        } else {
            Selected::Row(name)
        })
    }
}

pub(super) struct Canvas<'a> {
    pub editing: &'a Editing,
    pub layout: &'a Layout,
    pub draft: &'a Draft,
    pub selected: &'a UseStateHandle<Option<Selected>>,
}

/// The image without its file's wrapping. The style sheet shrinks it to a narrow screen.
pub(super) fn picture(layout: &Layout) -> Html {
    let [width, height] = [layout.width, layout.height].map(written);
    let elements = layout.elements(usize::MAX);
    let svg = format!(
        "<svg class=\"paper\" aria-hidden=\"true\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\">{elements}</svg>"
    );
    Html::from_html_unchecked(svg.into())
}

impl Canvas<'_> {
    pub fn view(&self, picture: Html) -> Html {
        let mut buttons = Vec::new();
        for part in &self.layout.parts {
            buttons.extend(part.targets.iter().filter_map(|target| self.button(part, target)));
        }

        let title_px = self.layout.parts.first().map_or(0.0, |part| part.strip.height);
        let on_title = |_: MouseEvent| environment::focus(TITLE_ID);
        let label = self.editing.app.text(&Text::new("Names and rows of the figure", "图中的节点名称和各行"));
        html! {
            <div class="figure-sheet">
                { picture }
                <svg class="figure-targets" role="group" aria-label={label} viewBox={format!("0 0 {} {}", self.layout.width, self.layout.height)}>
                    <rect class="figure-text" width="100%" height={written(title_px)} rx="8" onclick={on_title} />
                    <>{ for buttons }</>
                </svg>
            </div>
        }
    }

    /// `None` for what cannot be edited: the verdict, and a run of another protocol.
    fn button(&self, part: &Part, target: &Target) -> Option<Html> {
        let app = &self.editing.app;
        let index = match self.draft.sheets.len() {
            2 => target.side,
            _ if target.side == self.layout.own => 0,
            _ => return None,
        };
        let sheet = self.draft.sheets.get(index)?;

        let (class, own, label) = if part.role == Role::Heading {
            let name = &sheet.outline.columns.get(target.index)?.name;
            let label = say!("Rename or move {name}", "重命名或移动{name:#}");
            ("figure-column", Selected::of_column(self.draft, index, target.index)?, app.text(&label))
        } else {
            let mut shown = sheet.outline.rows.iter().enumerate().filter(|(_, row)| !row.is_hidden);
            let (position, row) = shown.nth(target.index)?;
            ("figure-row", Selected::of_row(self.draft, index, position)?, app.text(&row.sentence))
        };

        let is_open = self.selected.as_ref() == Some(&own);
        let toggle = self.toggle(if is_open { None } else { Some(own) });
        let onclick = toggle.reform(|_: MouseEvent| ());
        let onkeydown = move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                toggle.emit(());
            }
        };

        let Area { x, y, width, height } = target.area;
        let [x, y, width, height] = [x + 1.0, part.top + y + 1.0, width - 2.0, height - 2.0].map(written);
        Some(html! {
            <rect {class} role="button" tabindex="0" aria-label={label} aria-expanded={is_open.to_string()} data-side={target.side.to_string()}
                {x} {y} {width} {height} rx="8" {onclick} {onkeydown} />
        })
    }

    /// Opens a form, or closes it. A phone's keyboard would cover the form's buttons, so only a mouse moves the focus.
    fn toggle(&self, next: Option<Selected>) -> Callback<()> {
        let editing = self.editing.clone();
        let selected = self.selected.clone();
        Callback::from(move |()| {
            editing.commit();
            selected.set(next.clone());
            if next.is_some() && environment::matches("(pointer: fine)") {
                environment::focus_when_rendered(FIRST_FIELD_ID);
            }
        })
    }
}

/// Scrolls the dialog until the selection is above its form, if that is docked over the figure.
pub(super) fn scroll_above_form() {
    let Some(selection) = find(".figure-targets [aria-expanded=true]") else { return };
    let Some((form, dialog)) = find(".figure-selection").zip(find("dialog.sharing")) else { return };

    let selection = selection.get_bounding_client_rect();
    let form = form.get_bounding_client_rect();
    if form.left() < selection.right() && form.top() < selection.bottom() {
        dialog.set_scroll_top(dialog.scroll_top() + (selection.bottom() - form.top()).ceil() as i32);
    }
}

fn find(selector: &str) -> Option<Element> {
    gloo::utils::document().query_selector(selector).ok().flatten()
}
