//! Post-processes WebAssembly modules for `cargo xtask`. See docs/internals/decisions/0004-code-splitting.md.
//!
//! - `bindgen <module> <folder> <name>` generates the JavaScript bindings.
//! - `split <module> <script> <linked> <parts.txt> <section> <folder>` rewrites the module and its script in place. `<linked>`
//!   is the module as the linker left it. The folder gets each chunk as `<number>.wasm`, and two lists. `chunks.txt` has each
//!   chunk's name with the numbers of its bases, as in `run+0+2`. `entries.txt` names the function in each slot that has a stub.

mod bindgen;
mod cut;
#[cfg(test)]
mod fixture;
mod glue;
mod graph;
mod names;
mod pack;
mod parts;
mod plan;
mod references;
mod source;

use graph::Graph;
use plan::Plan;
use references::References;
use source::Source;
use std::path::Path;
use std::process::ExitCode;
use walrus::{Module, ModuleConfig};

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let outcome = match words.as_slice() {
        ["bindgen", module, folder, name] => bindgen::generate(module, folder, name),
        ["split", module, script, linked, list, section, folder] => {
            split(module, script, linked, list, section, Path::new(folder))
        }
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

fn parse(bytes: &[u8]) -> Result<Module, String> {
    let module = ModuleConfig::new().generate_producers_section(false).parse(bytes);
    let mut module = module.map_err(|error| error.to_string())?;
    // The linker's metadata refers to outdated indices.
    for section in ["linking", "reloc.CODE", "reloc.DATA"] {
        module.customs.remove_raw(section);
    }
    Ok(module)
}

fn split(path: &str, script: &str, linked: &str, list: &str, section: &str, folder: &Path) -> Result<(), String> {
    let bytes = read(path)?;
    let graph = Graph::of(&parse(&bytes)?, References::read(&read(linked)?)?)?;
    let parts = parts::parse(&String::from_utf8_lossy(&read(list)?), section)?;
    // Another compiler may inline all of a module, so this is no error.
    for module in parts::unmatched(&parts, graph.functions().map(|id| graph.name(id))) {
        eprintln!("{list} lists {module}, but the {section} has no function from it.");
    }
    let plan = Plan::of(&graph, parts);

    let mut source = Source::read(&bytes)?;
    let short = glue::short_names(&source);
    glue::shorten(&mut source, &short);
    let split = cut::split(&source, &graph, &plan)?;
    write(script, glue::rewrite(&String::from_utf8_lossy(&read(script)?), &short))?;
    write(path, split.main_module)?;

    std::fs::create_dir_all(folder).map_err(|error| format!("{}: {error}.", folder.display()))?;
    let mut chunks = String::new();
    for (number, (chunk, bytes)) in plan.chunks.iter().zip(split.chunks).enumerate() {
        write(folder.join(format!("{number}.wasm")), bytes)?;
        let bases: String = chunk.bases.iter().map(|base| format!("+{base}")).collect();
        chunks += &format!("{}{bases}\n", chunk.name);
    }
    write(folder.join("chunks.txt"), chunks)?;

    let entries = plan.entries.keys().map(|id| format!("{} {}\n", split.slots[id], graph.name(*id)));
    write(folder.join("entries.txt"), entries.collect::<String>())
}
