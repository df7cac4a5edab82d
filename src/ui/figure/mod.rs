//! Edit figure: the editor in the share dialog, and the notice that the reader of an edited figure gets.

mod field;
mod forms;
pub mod notice;
mod sheet;

use crate::ui::context::{AppContext, Dispatcher};
use crate::ui::icon::{self, icon};
use crate::ui::style_sheet::style_sheet;
use faultline_figure::draft::Draft;
use faultline_figure::edits::Change;
use faultline_protocol::annotation::{Annotation, Extra};
use faultline_scenario::figure_edits::encoding::TEXT_MAX;
use faultline_scenario::link::Diagram;
use faultline_scenario::outline::{Reason, Unapplied};
use faultline_state::shared::Shared;
use faultline_state::variation::heading;
use faultline_state::{self, Action, figure, words};
use faultline_text::Text;
use field::Field;
use sheet::{Selected, SheetView};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const HINT: Text = Text::new(
    "Select a name or a row to change it. The order, the faults and the verdict stay as they ran.",
    "点选节点名称或某一行即可修改。顺序、故障和结论保持实际运行的样子。",
);

/// Makes changes to the figure, and shows the reason if they exceed a limit.
#[derive(Clone, PartialEq)]
struct Editing {
    app: AppContext,
    refusal: UseStateHandle<Option<Text>>,
}

impl Editing {
    fn apply(&self, changes: &[Change]) {
        let dispatcher = &self.app.dispatcher;
        match figure::changing(&dispatcher.state().bench.run, changes) {
            Ok(action) => {
                self.refusal.set(None);
                dispatcher.emit(action);
            }
            Err(why) => self.refusal.set(Some(why)),
        }
    }

    /// For changes that only the steps show.
    fn apply_to_steps(&self, changes: &[Change]) {
        self.apply(changes);
        if !matches!(self.app.dispatcher.state().diagram(), Diagram::Steps | Diagram::Pair) {
            self.app.dispatcher.emit(Action::Picture(Diagram::Steps));
        }
    }

    fn button(&self, class: &'static str, label: &Text, changes: Vec<Change>) -> Html {
        let editing = self.clone();
        let onclick = move |_: MouseEvent| editing.apply_to_steps(&changes);
        html! { <button type="button" class={classes!("button", class)} {onclick}>{ self.app.text(label) }</button> }
    }

    fn has(&self, edit: &Annotation) -> bool {
        self.app.state.bench.run.figure_edits().is_some_and(|figure| figure.annotations().contains(edit))
    }
}

#[derive(PartialEq, Properties)]
pub struct EditorProps {
    pub app: AppContext,
    /// The controls that take the figure elsewhere.
    pub children: Html,
}

#[component]
pub fn Editor(EditorProps { app, children }: &EditorProps) -> Html {
    let player = &app.state.bench;
    let editing = Editing { app: app.clone(), refusal: use_state_eq(|| None) };
    let selected = use_state_eq(|| None::<Selected>);

    let is_pair = app.state.diagram() == Diagram::Pair;
    let draft = use_memo((player.run.clone(), player.compared.clone(), is_pair), |_| {
        Shared::new(Draft::of(&player.run, player.other_run().filter(|_| is_pair)))
    });
    let sheet = |index: usize| {
        html! { <SheetView key={index} editing={editing.clone()} draft={(*draft).clone()} {index} selected={selected.clone()} /> }
    };

    html! {
        <div class={classes!("figure-editor", is_pair.then_some("is-pair"))} onkeydown={on_key(&app.dispatcher)}>
            { style_sheet("figure") }
            <div class="figure-canvas">
                <p class="small muted">{ app.text(&HINT) }</p>
                { captions(&editing) }
                <div class="figure-sheets">{ for (0..draft.sheets.len()).map(sheet) }</div>
            </div>
            <div class="figure-panel">
                <p class="warning" role="alert" hidden={editing.refusal.is_none()}>{ editing.refusal.as_ref().map(|why| app.text(why)) }</p>
                { unapplied(&editing, &draft.unapplied) }
                { history(app) }
                { for Extra::ALL.map(|extra| switch(&editing, extra)) }
                { pair_switch(app) }
                { children.clone() }
            </div>
        </div>
    }
}

/// The title and the text under it. An empty title is the run's question again.
fn captions(editing: &Editing) -> Html {
    let app = &editing.app;
    let run = &app.state.bench.run;
    let on_title = editing.clone();
    let on_title = move |title: Text| match title == Text::NONE {
        true => on_title.apply(&[Change::Unset(Annotation::Title(title))]),
        false => on_title.apply(&[Change::Set(Annotation::Title(title))]),
    };

    let answer = app.state.bench.written().map(|spec| run.renamed(&spec.0.answer));
    let has_answer = answer.is_some();
    let on_caption = editing.clone();
    let on_caption = move |caption: Text| match caption == Text::NONE && !has_answer {
        true => on_caption.apply(&[Change::Unset(Annotation::Caption(caption))]),
        false => on_caption.apply(&[Change::Set(Annotation::Caption(caption))]),
    };

    let caption = run.edited_caption().or(answer.as_ref()).map(|caption| app.text(caption)).unwrap_or_default();
    html! {
        <>
            <Field id="figure-title" name={app.text(&Text::new("Title", "标题"))} value={app.text(&heading(&app.state.bench).0)}
                most={TEXT_MAX} on_text={on_title} />
            <Field id="figure-caption" name={app.text(&Text::new("Text under the title", "标题下的说明"))} value={caption}
                most={TEXT_MAX} on_text={on_caption} />
        </>
    }
}

fn switch(editing: &Editing, extra: Extra) -> Html {
    let name = match extra {
        Extra::Times => Text::new("Times", "时间"),
        Extra::Tags => Text::new("State tags", "状态标签"),
        _ => Text::new("Automatic notes", "自动生成的注释"),
    };
    let edit = Annotation::Without(extra);
    let is_on = !editing.has(&edit);

    let change = if is_on { Change::Set(edit) } else { Change::Unset(edit) };
    let handler = editing.clone();
    let onchange = move |_: Event| handler.apply_to_steps(std::slice::from_ref(&change));
    html! {
        <label class="check">
            <input type="checkbox" id={format!("figure-{}", extra.word())} checked={is_on} {onchange} />
            <span>{ editing.app.text(&name) }</span>
        </label>
    }
}

fn pair_switch(app: &AppContext) -> Option<Html> {
    let player = &app.state.bench;
    player.other_run().map(drop).or_else(|| figure::pairing(player).map(drop))?;

    let name = match figure::fails(&player.run) {
        true => Text::new("Beside a run that passes", "与不出错的运行并排"),
        false => Text::new("Beside the run before the change", "与改动前的运行并排"),
    };
    let is_pair = app.state.diagram() == Diagram::Pair;
    let dispatcher = app.dispatcher.clone();
    let onchange = move |_: Event| {
        let action =
            if is_pair { Some(Action::Picture(Diagram::Steps)) } else { figure::pairing(&dispatcher.state().bench) };
        action.into_iter().for_each(|action| dispatcher.emit(action));
    };
    Some(html! {
        <label class="check"><input type="checkbox" id="figure-pair" checked={is_pair} {onchange} /><span>{ app.text(&name) }</span></label>
    })
}

/// Whether the last edit was one of the figure. The editor undoes no change of the run.
fn can_undo(player: &state::PlayerState) -> bool {
    player.history.last().is_some_and(|past| past.scenario == player.run.scenario)
}

fn history(app: &AppContext) -> Html {
    let player = &app.state.bench;
    let button = |id: &'static str, name: Text, sign: Option<&'static str>, is_enabled: bool, action: Action| {
        let onclick = app.dispatcher.on(move |_: MouseEvent| action.clone());
        html! { <button class="button" {id} disabled={!is_enabled} {onclick}>{ sign.map(icon) }{ app.text(&name) }</button> }
    };
    let has_edits = player.run.scenario.values.figure_edits().is_some();
    html! {
        <p class="figure-history">
            { button("figure-undo", words::UNDO, Some(icon::UNDO), can_undo(player), Action::Undo) }
            { button("figure-redo", words::REDO, Some(icon::REDO), player.history.next_redo().is_some(), Action::Redo) }
            { button("figure-reset", Text::new("Reset", "全部还原"), None, has_edits, Action::Change(state::Change::Figure(None))) }
        </p>
    }
}

/// The usual keys for undo and redo. A text field has its own.
fn on_key(dispatcher: &Dispatcher) -> Callback<KeyboardEvent> {
    let dispatcher = dispatcher.clone();
    Callback::from(move |event: KeyboardEvent| {
        let is_typing = event.target_dyn_into::<HtmlInputElement>().is_some_and(|field| field.type_() == "text");
        if is_typing || !(event.ctrl_key() || event.meta_key()) || !event.key().eq_ignore_ascii_case("z") {
            return;
        }

        event.prevent_default();
        if event.shift_key() {
            dispatcher.emit(Action::Redo);
        } else if can_undo(&dispatcher.state().bench) {
            dispatcher.emit(Action::Undo);
        }
    })
}

fn unapplied(editing: &Editing, all: &[Unapplied]) -> Option<Html> {
    let app = &editing.app;
    let item = |unapplied: &Unapplied| {
        let confirmation = match (&unapplied.edit, unapplied.reason) {
            (Annotation::Note(row, _), Reason::Changed(digest)) => Some(Annotation::RowDigest(row.clone(), digest)),
            _ => None,
        };
        html! {
            <li>
                <span>{ app.text(&unapplied.sentence()) }</span>
                if let Some(digest) = confirmation { { editing.button("keep", &Text::new("Still true", "仍然成立"), vec![Change::Set(digest)]) } }
                { editing.button("remove", &Text::new("Remove", "删除"), vec![Change::Unset(unapplied.edit.clone())]) }
            </li>
        }
    };
    (!all.is_empty()).then(|| html! {
        <section class="figure-unapplied"><h3>{ app.text(&notice::to_review(all.len())) }</h3><ul>{ for all.iter().map(item) }</ul></section>
    })
}
