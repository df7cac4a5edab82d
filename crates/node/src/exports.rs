//! The module's one export, and its output streams.

use faultline_catalogue::CATALOGUE;
use faultline_scenario::catalogue::Catalogue;
use std::io::{self, BufWriter, Write};
use wasm_bindgen::prelude::*;

#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

const STANDARD_OUTPUT: u8 = 1;
const STANDARD_ERROR: u8 = 2;

#[wasm_bindgen(raw_module = "./host.js")]
extern "C" {
    /// Returns whether the stream still has a reader.
    #[wasm_bindgen(catch)]
    fn print(descriptor: u8, bytes: &[u8]) -> Result<bool, JsValue>;
}

struct Stream(u8);

impl Write for Stream {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        match print(self.0, bytes) {
            Ok(true) => Ok(bytes.len()),
            Ok(false) => Err(io::ErrorKind::BrokenPipe.into()),
            Err(thrown) => Err(io::Error::other(thrown.as_string().unwrap_or_default())),
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Runs one command, and returns its exit code.
#[wasm_bindgen]
pub fn run(arguments: Vec<String>) -> i32 {
    // Otherwise a panic would be a trap without a message.
    std::panic::set_hook(Box::new(|panic| drop(writeln!(Stream(STANDARD_ERROR), "{panic}"))));
    let mut out = BufWriter::new(Stream(STANDARD_OUTPUT));
    faultline_cli::main(Catalogue(CATALOGUE), &arguments, &mut out, &mut Stream(STANDARD_ERROR))
}
