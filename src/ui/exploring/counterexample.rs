//! An opened counterexample: its cause and added faults, and its buttons.

use super::next_steps::fix_button;
use crate::ui::context::{AppContext, AppProps, Dialog};
use crate::ui::environment;
use crate::ui::faults::targets::FLOW_ID;
use crate::ui::icon::{self, icon};
use faultline_scenario::link::Picture;
use faultline_sim::trace::EventIndex;
use faultline_state::Action;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::fixes::FixStatus;
use faultline_state::exploring::saved_run::differences;
use faultline_state::figure::making_lesson;
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

pub const CAUSE_ID: &str = "found-run";

/// The counterexample's cause and added faults, in place of the answer.
#[component]
pub fn Cause(AppProps { app }: &AppProps) -> Html {
    // The other searches are below the run, so the page must scroll back to it.
    let takes_focus = app.state.default_search().is_none();
    use_effect_with(app.state.player.run.clone(), move |_| {
        if takes_focus {
            environment::focus(CAUSE_ID);
        }
    });
    let Some(saved) = &app.state.player.saved_run else { return Html::default() };
    let label = app.text(&Text::new("Counterexample", "反例"));
    let why = &saved.why;
    html! {
        <section class="trial" id={CAUSE_ID} tabindex="-1" aria-label={label.clone()}>
            <p class="why"><b>{ label }{ app.text(&Text::new(": ", "：")) }</b>{ app.text(&say!("{why}.", "{why:#}。")) }</p>
            <ul class="added">
                { for differences(saved, &app.state.player.run).into_iter().map(|(what, event)| html! {
                    <li>{ difference(app, &what, event) }</li>
                }) }
                if let Some(threshold) = threshold(app) { <li class="threshold">{ app.text(threshold) }</li> }
            </ul>
        </section>
    }
}

/// They replace the fault chips and the suggestions.
#[component]
pub fn CounterexampleActions(AppProps { app }: &AppProps) -> Html {
    let is_compared = app.state.diagram() == Picture::Pair;
    let compare = app.dispatcher.on(move |_: MouseEvent| Action::Explore(Command::Compare(!is_compared)));
    let end_with = |command: Command| {
        app.dispatcher.on(move |_: MouseEvent| {
            // The button goes away.
            environment::focus(FLOW_ID);
            Action::Explore(command.clone())
        })
    };
    let translate = |en, zh| app.text(&Text::new(en, zh));
    let back = translate("Back to your run", "回到你的运行");
    html! {
        <div class="counterexample-actions">
            <button class="button" id="leave-found" aria-label={back.clone()} onclick={end_with(Command::Return)}>
                { icon(icon::BACK) }<span>{ back }</span>
            </button>
            <button class="button" id="compare-found" aria-pressed={is_compared.to_string()} onclick={compare}
                title={translate("Show it beside the nearest run that passes", "与最接近的正确运行并排显示")}>
                { translate("Compare", "对比") }
            </button>
            <button class="button" id="keep-found" onclick={end_with(Command::Keep)}>
                { translate("Keep as your run", "保留为当前运行") }
            </button>
            { fix_button(app, "fix-counterexample") }
            if !app.state.frame.embedded { { lesson_button(app) } }
        </div>
    }
}

/// It waits for the check of the fix, which becomes the last try.
fn lesson_button(app: &AppContext) -> Html {
    let property = app.state.player.run.asked().map(|asked| asked.property.id);
    let status = app.state.default_search().and_then(|search| Some(search.fix_status(search.fix(property)?)));
    let dispatcher = app.dispatcher.clone();
    let open_editor = dispatcher.opening(Dialog::FigureEditor);
    let onclick = move |event: MouseEvent| match making_lesson(&dispatcher.state()) {
        Ok(action) => {
            dispatcher.emit(action);
            dispatcher.emit(Action::Picture(Picture::Live));
            open_editor.emit(event);
        }
        Err(why) => dispatcher.emit(Action::Say(why)),
    };

    let hint = Text::new(
        "Write three tries: without faults, this counterexample, and its fix",
        "生成三个实验：无故障的运行、这个反例，以及它的修复",
    );
    let is_checking = status == Some(FixStatus::Checking);
    let name = app.text(&if is_checking {
        Text::new("Checking the fix…", "正在检查修复…")
    } else {
        Text::new("Make this a figure", "做成交互图")
    });
    html! {
        <button class="button" id="make-figure" title={app.text(&hint)} aria-label={name.clone()} disabled={is_checking} {onclick}>
            { icon(icon::EDIT) }<span>{ name }</span>
        </button>
    }
}

/// How long the faults of the counterexample on the screen must last.
fn threshold(app: &AppContext) -> Option<&Text> {
    let property = app.state.player.run.asked()?.property;
    app.state.inquiry.as_ref()?.answer.as_ref()?.verdicts()?.row(property.id)?.threshold.as_ref()
}

/// Clicking a fault seeks to the event at which it is injected.
fn difference(app: &AppContext, what: &Text, event: Option<EventIndex>) -> Html {
    let what = app.text(what);
    let Some(event) = event else { return html! { { what } } };
    let on_press = app.dispatcher.on(move |_: MouseEvent| Action::Go(event));
    html! { <button type="button" class="quiet" onclick={on_press}>{ what }</button> }
}
