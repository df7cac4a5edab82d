//! The SQL page (docs/guide/sql.md). The worker parses and checks the text; the page shows its answer.
//!
//! SQL may come from anyone, so it is only ever rendered as text.

mod actions;
mod answer;
mod assumptions;
mod cause;
mod checker;
mod document;
mod log;
mod long_file;
mod pane;
mod picture;
mod proposal;
mod run;
mod workspace;

use super::context::{AppProps, Dispatcher};
use super::playground::file;
use super::{chunks, environment};
use document::Document;
use faultline_scenario::link::Link as RunLink;
use faultline_sql::{Link, Options, SOURCE_BYTES_MAX, TEXT_BYTES_MAX};
use faultline_state::Action;
use faultline_state::address::CATALOGUE;
use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use workspace::Workspace;
use yew::prelude::*;

pub const PAGE_ID: &str = "sql-page";

/// The only entry from the app, so that the rest stays out of the initial load.
#[component]
pub fn SqlPage(AppProps { app }: &AppProps) -> Html {
    html! { <Workspace app={app.clone()} /> }
}

/// Opens a file on the SQL page, from any page, or says why it cannot.
pub fn open_file(dispatcher: &Dispatcher, file: File) {
    let dispatcher = dispatcher.clone();
    spawn_local(async move {
        match file::read(&file, TEXT_BYTES_MAX).await {
            Ok(opened) if opened.text.len() > SOURCE_BYTES_MAX => long_file::open(opened.text),
            Ok(opened) => {
                let link = exported_run(&opened.text).await.unwrap_or_else(|| save_as_draft(opened.text));
                drop(environment::window().location().set_hash(&link));
            }
            Err(why) => dispatcher.emit(Action::Say(why)),
        }
    });
}

/// The link on the first line of a program's SQL script.
async fn exported_run(text: &str) -> Option<String> {
    let address = text.lines().next()?.strip_prefix("-- ").filter(|line| line.contains("1/"))?;
    chunks::load_for(address).await.then_some(())?;
    RunLink::read(address, CATALOGUE).ok().map(|link| link.unframed().to_string())
}

/// Returns the draft's link.
fn save_as_draft(text: String) -> String {
    let document = Document::new(Link::new(text, Options::default()));
    document.save();
    document.link.to_string()
}
