//! One run's steps in the editor: each column and row is a button that opens its form.

use super::{Editing, forms};
use crate::ui::environment;
use crate::ui::views::steps::{svg, use_size};
use faultline_figure::draft::Draft;
use faultline_picture::steps::{Steps, Strip};
use faultline_protocol::annotation::Name;
use faultline_scenario::outline::{Row, RowKind};
use faultline_state::shared::Shared;
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

/// Any wider, and the labels would be far apart.
const WIDTH_PX_MAX: i32 = 820;

/// What has its form open. Names outlast the edits that renumber rows and move columns.
#[derive(Clone, PartialEq)]
pub(super) enum Selected {
    /// By the index of its sheet and the ID of its first node.
    Column(usize, Name),
    Row(Name),
    /// By the name of the row below it.
    Fold(Name),
}

#[derive(PartialEq, Properties)]
pub(super) struct SheetProps {
    pub editing: Editing,
    pub draft: Shared<Draft>,
    pub index: usize,
    pub selected: UseStateHandle<Option<Selected>>,
}

#[component]
pub(super) fn SheetView(props: &SheetProps) -> Html {
    let SheetProps { editing, draft, index, .. } = props;
    let app = &editing.app;
    let container = use_node_ref();
    let width = use_size(&container).map(|(width, _)| width.min(WIDTH_PX_MAX));
    let steps = use_memo((draft.clone(), *index, width, app.language()), |(draft, index, width, language)| {
        Some(Steps::of(&draft.sheets.get(*index)?.outline, (*width)?.into(), *language))
    });

    let contents = (*steps).as_ref().zip(draft.sheets.get(*index)).map(|(steps, sheet)| {
        let picture = |strip: &Strip| svg(steps.width, strip.height, &strip.svg);
        let rows = sheet.outline.rows.iter().zip(&steps.rows).enumerate();
        let open_column = sheet.nodes.iter().position(|nodes| *props.selected == Some(column(*index, nodes)));
        html! {
            <div class="sequence-diagram">
                if sheet.title != Text::NONE { <h3>{ app.text(&sheet.title) }</h3> }
                <div class="figure-columns">{ picture(&steps.header) }{ columns(props, &steps.edges) }</div>
                if let Some(column) = open_column { { forms::column(editing, sheet, column) } }
                <ol role="list">{ for rows.map(|(position, (row, strip))| item(props, position, row, picture(strip))) }</ol>
            </div>
        }
    });
    html! { <div ref={container} class="figure-sheet">{ contents }</div> }
}

fn column(sheet: usize, nodes: &[(Name, Text)]) -> Selected {
    Selected::Column(sheet, nodes.first().map(|(id, _)| id.clone()).unwrap_or_default())
}

/// Opens a form, or closes it. A phone's keyboard would cover the form's buttons, so only a mouse moves the focus.
fn toggle(props: &SheetProps, own: &Selected) -> Callback<MouseEvent> {
    let selected = props.selected.clone();
    let next = Some(own.clone()).filter(|own| selected.as_ref() != Some(own));
    Callback::from(move |_| {
        selected.set(next.clone());
        if environment::matches("(pointer: fine)") {
            environment::focus_when_rendered(forms::FIRST_FIELD_ID);
        }
    })
}

fn columns(props: &SheetProps, edges: &[f64]) -> Html {
    let sheet = &props.draft.sheets[props.index];
    let button = |(position, edges): (usize, &[f64])| {
        let name = &sheet.outline.columns[position].name;
        let label = props.editing.app.text(&say!("Rename or move {name}", "重命名或移动{name:#}"));
        let own = column(props.index, &sheet.nodes[position]);
        let is_open = props.selected.as_ref() == Some(&own);
        html! {
            <button type="button" aria-label={label.clone()} title={label} aria-expanded={is_open.to_string()} onclick={toggle(props, &own)}>
                { svg(edges[1] - edges[0], 1.0, "") }
            </button>
        }
    };
    html! { <div class="sequence-nodes">{ for edges.windows(2).enumerate().map(button) }</div> }
}

fn item(props: &SheetProps, position: usize, row: &Row, picture: Html) -> Html {
    let app = &props.editing.app;
    let sheet = &props.draft.sheets[props.index];
    let sentence = html! { <span class="unseen">{ app.text(&row.sentence) }</span> };
    let Some(name) = sheet.handles[position].name.clone() else {
        return html! { <li key={position}>{ picture }{ sentence }</li> };
    };

    let is_fold = row.kind == RowKind::Fold;
    let key = format!("{name} {is_fold}");
    let own = if is_fold { Selected::Fold(name) } else { Selected::Row(name) };
    let is_open = props.selected.as_ref() == Some(&own);
    html! {
        <li {key} class={classes!(row.is_hidden.then_some("is-hidden"), is_open.then_some("is-open"))}>
            <button type="button" class="figure-row" aria-expanded={is_open.to_string()} onclick={toggle(props, &own)}>
                { picture }{ sentence }
                if row.is_hidden { <small>{ app.text(&Text::new("hidden", "已隐藏")) }</small> }
            </button>
            if is_open { { forms::row(&props.editing, sheet, position) } }
        </li>
    }
}
