//! Linker options for the page and the worker.

use std::env;

/// Keeps the names of functions in a development build, for stack traces and profiles. They double its size.
const NAMES_VARIABLE: &str = "FAULTLINE_NAMES";

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if !is_set_to("CARGO_CFG_TARGET_ARCH", "wasm32") {
        return;
    }

    if !is_set_to("OPT_LEVEL", "0") {
        // The splitter (`xtask/wasm`) reads the relocations, and removes them.
        return link_with("--emit-relocs");
    }

    println!("cargo::rerun-if-env-changed={NAMES_VARIABLE}");
    if !is_set_to(NAMES_VARIABLE, "1") {
        link_with("--strip-all");
        // wasm-bindgen reads from it which features of WebAssembly are in use.
        link_with("--keep-section=target_features");
    }
}

fn is_set_to(variable: &str, value: &str) -> bool {
    env::var(variable).is_ok_and(|actual| actual == value)
}

fn link_with(option: &str) {
    for binary in ["page", "worker"] {
        println!("cargo::rustc-link-arg-bin={binary}={option}");
    }
}
