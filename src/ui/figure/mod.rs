//! Edit figure: the editor, and the notice that the reader of an edited figure gets.

mod canvas;
mod composer;
mod editing;
mod field;
mod forms;
mod lists;
pub mod notice;
mod session;
mod switches;

pub use session::reopen;

use crate::ui::context::{AppContext, AppProps};
use crate::ui::sharing::dialog::Modal;
use crate::ui::sharing::outputs::{is_touched, use_outputs};
use crate::ui::sharing::settings::Settings;
use crate::ui::sharing::{code, options};
use crate::ui::style_sheet::style_sheet;
use canvas::{Canvas, Selected};
use editing::{Editing, use_editing};
use faultline_export::EventRange;
use faultline_export::{ImageFrame, WIDTH_PX};
use faultline_figure::composition::change::Change;
use faultline_figure::draft::Draft;
use faultline_figure::edits::FigureEdit;
use faultline_figure::review::{self, OldName};
use faultline_picture::layout::{Frame, Layout};
use faultline_scenario::link::Picture;
use faultline_state::{resolved, words};
use faultline_text::Text;
use yew::prelude::*;

const HINT: Text = Text::new(
    "This is the image as it is saved. Select a name or a row to change it.",
    "这就是保存后的图片。点选节点名称或某一行即可修改。",
);
const NAMES_HINT: Text = Text::new(
    "This picture shows your title and your names. To change rows and notes, switch to the steps.",
    "这种视图会显示你填写的标题和节点名称。如需修改各行和注释，请切换到步骤视图。",
);

/// What the editor knows about the figure. Each edit computes it once.
struct Drawn {
    /// With its picture. The timeline and Live have none.
    layout: Option<(Layout, Html)>,
    /// The timeline and Live show no rows.
    draft: Option<Draft>,
    caption: Text,
    old_names: Vec<OldName>,
}

impl Drawn {
    fn of(app: &AppContext, image: ImageFrame, address: &str) -> Drawn {
        let figure = resolved::of(&app.state);
        let has_layout = Layout::suits(figure.picture());
        let draft = if has_layout { Some(figure.draft()) } else { None };

        let mut frame = Frame::image(image.width_px.unwrap_or(WIDTH_PX).into(), app.language());
        frame.source = image.source(address);
        if let Some(range) = EventRange::of(figure.run(), app.state.player.range) {
            frame.events = range.events();
        }
        let layout = if has_layout {
            let layout = Layout::of(&figure, &frame);
            let picture = canvas::picture(&layout);
            Some((layout, picture))
        } else {
            None
        };

        Drawn {
            layout,
            caption: figure.hint().cloned().unwrap_or_else(|| figure.caption()),
            old_names: review::old_names(&figure, draft.as_ref(), app.language()),
            draft,
        }
    }
}

#[component]
pub fn Editor(AppProps { app }: &AppProps) -> Html {
    let player = &app.state.player;
    let editing = use_editing(app);
    let selected = use_state_eq(|| None::<Selected>);
    let is_recording = player.recording.is_some();
    session::use_session(app);
    let settings = use_state_eq(|| Settings { from_here: false, ..Settings::new(&app.state) });
    let outputs = use_outputs(app, (*settings).clone(), {
        let editing = editing.clone();
        Callback::from(move |()| editing.committed())
    });

    let request = outputs.request();
    let address = request.as_ref().map(|request| request.address()).unwrap_or_default();
    let picture = app.state.chosen_picture();
    let key = (player.run.clone(), player.compared.clone(), picture, settings.image, address, app.language());
    let drawn = use_memo(key, |(.., image, address, _)| Drawn::of(app, *image, address));

    // On a phone, the form would cover what it edits.
    use_effect_with((*selected).clone(), |_| canvas::scroll_above_form());

    let unapplied = drawn.draft.as_ref().map_or(&[][..], |draft| &draft.unapplied);
    let to_review = unapplied.len() + drawn.old_names.len();
    let has_rows = matches!(picture, Picture::Steps | Picture::Pair);
    let is_live = picture == Picture::Live;
    // The preview is composed even before the first change, and so must its embed be.
    let for_embed = Callback::from({
        let editing = editing.clone();
        move |()| editing.after(&Vec::from_iter(is_live.then_some(FigureEdit::Compose(Change::Begin))))
    });
    let laid_out = drawn.layout.as_ref().zip(drawn.draft.as_ref());
    let form = selected.as_ref().zip(drawn.draft.as_ref()).and_then(|(it, draft)| forms::selected(&editing, draft, it));
    let on_press = Callback::from({
        let editing = editing.clone();
        move |is_down| editing.wait(is_down)
    });
    let deselect = {
        let selected = selected.clone();
        move |_: MouseEvent| selected.set(None)
    };

    html! {
        <Modal app={app.clone()} title={words::EDIT_FIGURE} focus="close-sharing" {on_press} plays={is_live} stays={is_recording}>
            <div class="figure-editor" onkeydown={switches::on_key(&editing)}>
                { style_sheet("figure") }
                <div class="figure-canvas" onkeydown={composer::on_key(is_recording)}>
                    if is_live { { composer::preview(&editing) } }
                    <div class="options">{ options::image_frame(app, &settings, request.as_ref()) }</div>
                    if !is_live { <p class="small muted">{ app.text(&if has_rows { HINT } else { NAMES_HINT }) }</p> }
                    if let Some(((layout, picture), draft)) = laid_out {
                        { Canvas { editing: &editing, layout, draft, selected: &selected }.view(picture.clone()) }
                    } else if !is_live {
                        { outputs.image() }
                    }
                </div>
                <div class="figure-selection" hidden={form.is_none() || !has_rows}>
                    { form }
                    <button class="button figure-done" onclick={deselect}>{ app.text(&Text::new("Done", "完成")) }</button>
                </div>
                <div class="figure-panel">
                    { forms::captions(&editing, &resolved::of(&app.state), &drawn.caption) }
                    if is_live { { composer::panel(&editing) } }
                    if !has_rows { { forms::names(&editing) } }
                    { switches::title(&editing) }
                    { switches::history(&editing) }
                    { switches::picture(&editing, drawn.layout.as_ref().is_some_and(|(layout, _)| layout.has_band)) }
                    { switches::reveal(app, &settings) }
                    <p class="warning" role="alert" hidden={editing.refusal.is_none()}>{ editing.refusal.as_ref().map(|why| app.text(why)) }</p>
                    <div id={lists::REVIEW_ID} tabindex="-1" hidden={to_review == 0}>
                        { lists::unapplied(&editing, unapplied) }
                        { lists::old_names(&editing, &drawn.old_names) }
                    </div>
                    if let Some(draft) = &drawn.draft { { lists::hidden(&editing, draft) } }
                </div>
                <div class="figure-outputs">
                    { lists::reminder(&editing, to_review) }
                    { outputs.for_figure(for_embed) }
                    { code::notice(app, &settings) }
                    if is_touched() && (is_live || laid_out.is_some()) { { outputs.image() } }
                </div>
            </div>
        </Modal>
    }
}
