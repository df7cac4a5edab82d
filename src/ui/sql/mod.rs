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
use super::environment;
use super::playground::file;
use document::Document;
use faultline_index::front::SQL_INVITATION;
use faultline_scenario::link::Link as RunLink;
use faultline_sql::{Link, Options, SOURCE_BYTES_MAX, TEXT_BYTES_MAX};
use faultline_state::Action;
use faultline_state::address::{CATALOGUE, SQL};
use faultline_text::{Language, Text};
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
                let link = exported_run(&opened.text).unwrap_or_else(|| save_as_draft(opened.text));
                drop(environment::window().location().set_hash(&link));
            }
            Err(why) => dispatcher.emit(Action::Say(why)),
        }
    });
}

/// The link on the first line of a program's SQL script.
fn exported_run(text: &str) -> Option<String> {
    let address = text.lines().next()?.strip_prefix("-- ").filter(|line| line.contains("1/"))?;
    RunLink::read(address, CATALOGUE).ok().map(|link| link.unframed().to_string())
}

/// Returns the draft's link.
fn save_as_draft(text: String) -> String {
    let document = Document::new(Link::new(text, Options::default()));
    document.save();
    document.link.to_string()
}

/// Whether a search query should suggest this page.
pub fn matches_query(query: &str) -> bool {
    // The product's name alone says nothing about locks.
    let query = query.to_ascii_lowercase().replace("mysql", "");
    let english = ["sql", "deadlock", "innodb", "postgres", "gap lock", "next-key", "for update", "isolation"];
    english.iter().chain(&["死锁", "间隙锁", "临键锁", "行锁", "隔离级别"]).any(|word| query.contains(word))
}

/// A question about a statement's locks leads to the example that answers it.
pub fn search_link(query: &str, language: Language) -> Html {
    let query = query.to_ascii_lowercase();
    let has = |words: &[&str]| words.iter().any(|word| query.contains(word));
    let (link, text) = if has(&["lock", "锁"]) && !has(&["deadlock", "死锁"]) {
        ("?example=which-locks", Text::new("Which locks does your SQL statement take?", "你的 SQL 语句加了哪些锁？"))
    } else {
        ("", SQL_INVITATION)
    };
    html! { <p><a class="onward" href={format!("#{SQL}{link}")}>{ text.in_language(language) }</a></p> }
}
