//! The playground: the page of a scenario whose protocol is a user's program.
//!
//! Program text may come from anyone, so it is only ever rendered as text.
//!
//! A user's program opens beside its run. A catalogue program uses the same editor read-only: beside the timeline from
//! 1200 px, and otherwise below the run.
//!
//! The editor (`static/editor.js`) is CodeMirror 6 over a `<textarea>`, which is also the fallback. It is in a shadow
//! root, because the content security policy would block its styles in the document. The bundles in `static/vendor` are
//! committed, so that building needs no npm packages; `npm run --prefix xtask/lint vendor` rebuilds them.
//!
//! Completion, hover help, the reference panel and the tables of `docs/reference/language.md` all come from
//! `static/editor/reference.json`. The tutorial panel renders `docs/guide/playground.md` or its translation.

mod diagram;
pub mod drafts;
pub mod editor;
pub mod file;
mod help;
mod pane;
pub mod source;
mod workspace;

use super::chunks::{ANY_PROGRAM, use_chunks};
use super::context::{AppContext, AppProps};
use super::page::scenario::{embed, screen};
use super::style_sheet::style_sheet;
use crate::ui::environment;
use faultline_state::playground::example_of;
use faultline_state::program::text_of;
use faultline_text::Text;
use workspace::Workspace;
use yew::prelude::*;

const PROGRAM: Text = Text::new("Program", "程序");
const FOREIGN: Text =
    Text::new("This program and its text were written by the link's author.", "此程序及其中的文字由链接的创建者编写。");

/// The only entry from the scenario's page, so that the rest stays out of the initial load.
#[component]
pub fn Playground(AppProps { app }: &AppProps) -> Html {
    // A catalogue program becomes a copy without a link being followed.
    let is_editable = !app.state.frame.embedded && !app.state.frame.read_only;
    use_chunks(is_editable.then(|| ANY_PROGRAM.to_owned()));
    html! {
        <>
            { style_sheet("playground") }
            if app.state.frame.embedded {
                { embed(app) }
                { listing(app) }
            } else if app.state.frame.read_only {
                { listing(app) }
                { screen(app, Classes::new(), Html::default()) }
            } else {
                <Workspace app={app.clone()} />
            }
        </>
    }
}

/// Whether a page of this origin embeds the run, and so answers for its text.
fn is_in_own_site() -> bool {
    environment::window().frame_element().is_ok_and(|frame| frame.is_some())
}

/// The program without an editor and without access to the user's drafts.
fn listing(app: &AppContext) -> Html {
    let scenario = &app.state.player.run.scenario;
    let text = text_of(scenario);
    let warning = scenario.protocol.source().and_then(|source| source.warning());
    html! {
        <details class="program-listing">
            <summary>
                { app.text(&PROGRAM) }
                if example_of(text).is_none() && !is_in_own_site() { <span class="program-note">{ app.text(&FOREIGN) }</span> }
            </summary>
            <div>
                if let Some(warning) = warning { <p class="warning">{ app.text(&warning) }</p> }
                <pre tabindex="0"><code>{ text }</code></pre>
            </div>
        </details>
    }
}
