//! Fetches the files of `faultline_index::published`. Each function gives `None` if the site lacks its file.

use crate::ui::environment;
use faultline_index::lookup::Corpus;
use faultline_index::published::{corpus_file, summary_file, unpack};
use faultline_state::run_summary::RunSummary;
use faultline_text::Language;
use js_sys::Uint8Array;
use serde::Deserialize;
use wasm_bindgen_futures::JsFuture;

pub async fn corpus(languages: &[Language]) -> Option<Corpus> {
    let version = environment::published_version()?;
    let mut editions = [None, None];
    for language in languages {
        editions[usize::from(*language != Language::English)] = Some(read(&corpus_file(*language, &version)).await?);
    }
    let [english, chinese] = editions;
    Corpus::of_editions(english, chinese)
}

pub async fn summary(id: &str) -> Option<RunSummary> {
    read(&summary_file(id, &environment::published_version()?)).await
}

async fn read<T: Deserialize<'static>>(file: &str) -> Option<T> {
    let body = JsFuture::from(environment::fetch(file).await?.array_buffer().ok()?).await.ok()?;
    unpack(&Uint8Array::new(&body).to_vec())
}
