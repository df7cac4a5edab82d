//! Post-processes WebAssembly modules for `cargo xtask`. See docs/internals/decisions/0004-code-splitting.md.
//!
//! - `bindgen <module> <folder> <name>` generates the JavaScript bindings.
//! - `split <module> <script> <linked> <modules.txt> <folder> [--speed]` rewrites the module and its script in place, and
//!   writes each chunk as `<folder>/<number>.wasm`. For each it prints number, name, bytes and the numbers of the chunks that
//!   it needs. `<linked>` is the module as the linker left it. `--speed` writes faster, larger stubs.
//! - `watch <module>` makes the module record which functions are called.
//! - `record <module> <linked> <modules.txt> <called>` compares such a record with the list of modules.
//!
//! A chunk fills its slots of the function table and copies its constant data when it is loaded. It imports functions
//! by table index, because thousands of names would add to the initial load. Mutable data stays in the main module, so
//! loading a chunk twice is harmless. Panic locations are in `later`; an earlier panic is printed without one.
//!
//! A small shared chunk is merged into `linked`. A catalogue program's link also loads `language` and `later`.
//!
//! Only main modules go through `wasm-opt`: it does not make chunks smaller after compression. It sorts functions by
//! names that put the implementations of a method side by side.
//!
//! The worker's calls between chunks are in a search's inner loops, so with `--speed` a stub checks a flag instead of
//! the table.
//!
//! # The page's chunks
//!
//! | Chunk | Contents |
//! | --- | --- |
//! | one per protocol | what only that protocol needs, with its texts |
//! | one per catalogue program | its source and texts |
//! | one per family or component | what several protocols need and nothing else does |
//! | `linked` | what any run behind a link needs beyond the front page; all other chunks depend on it |
//! | `borrowed` | what protocols share with `later` or `language` |
//! | `language` | the playground's compiler and VM |
//! | `database` | the engines and the panel of `Database` |
//! | `proofs`, `mutants` | proofs for any number of faults; mutation testing |
//! | `coverage` | a search's warnings and unreached lines |
//! | `sql` | the SQL page, without the parser and the checker |
//! | `searches` | the searches, for a page without a worker |
//! | `lookup` | the index of the front page's search field |
//! | `shop`, `comparison` | those pages |
//! | `later` | everything else |
//!
//! Those from `database` to `comparison` are *extensions*, which only some programs or pages need.
//!
//! # A composed embed's chunks
//!
//! The page's module is cut a second time, with Live in its main module and without the site. A figure of a sandbox loads one
//! more chunk, `<protocol>.sandbox`. Any other loads its protocol's usual chunks and `story`, and a program's also `language`
//! and `database/engines`.
//!
//! # The worker's chunks
//!
//! Its main module has the simulator and links. The language and each search algorithm are *features*: a feature's
//! chunk has everything that it calls, so using it never loads `later` or another protocol. A search needs no panels,
//! narration or traced replay, so those have chunks of their own.
//!
//! The worker prefetches nothing. `tests/browser/downloads.test.mjs` limits the download of a first search.
//!
//! The course's grader is an extension of the worker, and so are the SQL parser and checker. What these two share with
//! `later` is in a *carve-out*, `sql/shared`, so that a check does not load all of `later`. What they share with the
//! language is in `common`. An extension loads the language only if its section says `of language`.

mod bindgen;
mod boundaries;
mod cut;
mod data;
#[cfg(test)]
mod fixture;
mod glue;
mod graph;
mod names;
mod pack;
mod plan;
mod record;
mod references;
mod sections;

use boundaries::Boundaries;
use cut::Goal;
use graph::Graph;
use plan::Plan;
use record::Recording;
use references::References;
use std::path::Path;
use std::process::ExitCode;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let outcome = match words.as_slice() {
        ["bindgen", module, folder, name] => bindgen::generate(module, folder, name),
        ["split", module, script, linked, boundaries, folder] => {
            split(module, script, linked, boundaries, folder, Goal::Size)
        }
        ["split", module, script, linked, boundaries, folder, "--speed"] => {
            split(module, script, linked, boundaries, folder, Goal::Speed)
        }
        ["watch", module] => watch(module),
        ["record", module, linked, boundaries, recording] => record(module, linked, boundaries, recording),
        _ => Err("invalid arguments; see xtask/wasm/src/main.rs.".to_owned()),
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("wasm-tool: {message}");
            ExitCode::FAILURE
        }
    }
}

fn read(path: &str) -> Result<Vec<u8>, String> {
    std::fs::read(path).map_err(|error| format!("{path}: {error}."))
}

fn write(path: impl AsRef<Path>, bytes: impl AsRef<[u8]>) -> Result<(), String> {
    let path = path.as_ref();
    std::fs::write(path, bytes).map_err(|error| format!("{}: {error}.", path.display()))
}

fn read_boundaries(path: &str) -> Result<Boundaries, String> {
    Boundaries::parse(&String::from_utf8_lossy(&read(path)?))
}

fn split(path: &str, script: &str, linked: &str, list: &str, folder: &str, goal: Goal) -> Result<(), String> {
    let mut module = cut::parse(&read(path)?)?;
    let short = glue::shorten(&mut module);
    write(script, glue::rewrite(&String::from_utf8_lossy(&read(script)?), &short))?;
    let bytes = module.emit_wasm();
    let module = cut::parse(&bytes)?;
    let graph = Graph::of(&module, References::read(&read(linked)?)?)?;
    let boundaries = read_boundaries(list)?;
    for path in boundaries.unmatched(&graph) {
        eprintln!("{list} lists {path}, but the module has no function from it.");
    }
    let plan = Plan::of(&module, &graph, &boundaries);
    let split = cut::split(&sections::without_names(&bytes)?, module, &plan, &graph.ranges, goal)?;
    std::fs::create_dir_all(folder).map_err(|error| format!("{folder}: {error}."))?;
    for (number, chunk) in split.chunks.iter().enumerate() {
        write(Path::new(folder).join(format!("{number}.wasm")), chunk)?;
        let needs: String = plan.dependencies[number].iter().map(|needed| format!("+{needed}")).collect();
        println!("{number} {} {} {needs}", plan.chunks[number], chunk.len());
    }
    write(path, split.main_module)
}

fn watch(path: &str) -> Result<(), String> {
    let mut module = cut::parse(&read(path)?)?;
    record::instrument(&mut module);
    write(path, module.emit_wasm())
}

fn record(path: &str, linked: &str, boundaries: &str, recording: &str) -> Result<(), String> {
    let module = cut::parse(&read(path)?)?;
    let graph = Graph::of(&module, References::read(&read(linked)?)?)?;
    let boundaries = read_boundaries(boundaries)?;
    let plan = Plan::of(&module, &graph, &boundaries);
    let recording = read(recording)?;
    let recording = String::from_utf8_lossy(&recording);
    let recording = Recording::parse(&recording);
    for line in record::missed(&module, &graph, &plan, &recording) {
        println!("{line}");
    }
    println!("Modules that could be added to the list:");
    for line in record::proposals(&module, &graph, &boundaries, &recording) {
        println!("{line}");
    }
    Ok(())
}
