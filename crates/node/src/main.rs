//! The command line as a WebAssembly module, which `npm/lib/command.js` loads. On other targets it is empty.

#[cfg(target_family = "wasm")]
mod exports;

fn main() {}
