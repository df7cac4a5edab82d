//! *Save for offline*: what the interview path needs in one language. `static/study/save-offline.js` stores it.

use crate::document::Document;
use crate::failure::Failure;
use maud::{Markup, html};

/// `stops` has each path and text of the stops' pages and figures.
pub(super) fn button(stops: &[(String, String)], document: &Document) -> Result<Markup, Failure> {
    let mut files = document.shell.app_files()?;
    files.extend(stops.iter().map(|(path, text)| (path.clone(), text.len() as u64)));
    let megabytes = files.iter().map(|(_, size)| size).sum::<u64>().div_ceil(1_000_000);

    // A page comes after what it needs, and every sandbox needs the app's page.
    let (pages, others): (Vec<&str>, Vec<&str>) =
        files.iter().map(|(path, _)| &**path).partition(|it| it.ends_with(".html"));
    let list = [others.join(" "), "index.html".to_owned(), pages.join(" "), document.file("index.html")].join(" ");
    Ok(html! {
        button.button id="save-offline" data-files=(list) data-megabytes=(megabytes) hidden {}
        span.small.muted id="offline-status" role="status" {}
    })
}
