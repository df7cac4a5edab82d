//! The files that the site's build writes for the search: the corpus in each language, and a summary of each scenario's run.
//!
//! They are compressed, because a host may not compress a file whose type it does not know.

use faultline_text::Language;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib;
use serde::{Deserialize, Serialize};

pub const FOLDER: &str = "search";
const BEST_COMPRESSION: u8 = 9;

/// The path of a scenario's summary. With the site's version in it, a page never reads what another build has written.
pub fn summary_file(id: &str, version: &str) -> String {
    format!("{FOLDER}/{id}-{version}.bin")
}

pub fn corpus_file(language: Language, version: &str) -> String {
    summary_file(if language == Language::English { "en" } else { "zh" }, version)
}

pub fn pack(value: &impl Serialize) -> Vec<u8> {
    compress_to_vec_zlib(&postcard::to_allocvec(value).expect("every length is known"), BEST_COMPRESSION)
}

/// `None` if the file is damaged. The value borrows from memory that is never freed.
pub fn unpack<T: Deserialize<'static>>(file: &[u8]) -> Option<T> {
    postcard::from_bytes(decompress_to_vec_zlib(file).ok()?.leak()).ok()
}
