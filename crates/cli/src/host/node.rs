//! The files and the terminal of Node.js. `npm/lib/host.js` throws its errors as strings.

use std::io;
use wasm_bindgen::JsValue;

pub const HAS_THREADS: bool = false;

mod script {
    use wasm_bindgen::prelude::*;

    #[wasm_bindgen(raw_module = "./host.js")]
    extern "C" {
        #[wasm_bindgen(catch)]
        pub fn read(path: &str, bytes_max: u32) -> Result<Vec<u8>, JsValue>;
        #[wasm_bindgen(catch)]
        pub fn write(path: &str, bytes: &[u8]) -> Result<(), JsValue>;
        #[wasm_bindgen(js_name = isFolder)]
        pub fn is_folder(path: &str) -> bool;
        /// The name of a folder ends in a slash.
        #[wasm_bindgen(catch)]
        pub fn entries(folder: &str) -> Result<Vec<String>, JsValue>;
        /// Whether standard error is a terminal.
        #[wasm_bindgen(js_name = hasTerminal)]
        pub fn has_terminal() -> bool;
        #[wasm_bindgen(catch, js_name = writeToTerminal)]
        pub fn write_to_terminal(text: &str) -> Result<(), JsValue>;
    }
}

pub use script::{has_terminal, is_folder};

fn error(thrown: JsValue) -> io::Error {
    io::Error::other(thrown.as_string().unwrap_or_default())
}

/// At most this many bytes of a file, or of standard input for `-`.
pub fn read(path: &str, bytes_max: u32) -> io::Result<Vec<u8>> {
    script::read(path, bytes_max).map_err(error)
}

pub fn write(path: &str, bytes: &[u8]) -> io::Result<()> {
    script::write(path, bytes).map_err(error)
}

/// Each name, and whether it is a folder.
pub fn entries(folder: &str) -> io::Result<Vec<(String, bool)>> {
    let described = |name: String| (name.trim_end_matches('/').to_owned(), name.ends_with('/'));
    Ok(script::entries(folder).map_err(error)?.into_iter().map(described).collect())
}

pub fn write_to_terminal(text: &str) {
    // A terminal that has gone must not end the command.
    let _ = script::write_to_terminal(text);
}
