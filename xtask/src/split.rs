//! Splits the page and the worker into chunks with `xtask/wasm`, and lists the chunks for the scripts that load them.

use crate::files;
use crate::process::{Outcome, root, run_observed, say, target};
use crate::tools::{Program, WASM_TARGET};
use std::path::{Path, PathBuf};
use std::process::Command;

/// The modules that are loaded later.
pub const LATER_MODULES: &str = "xtask/wasm/modules.txt";
/// Where `index.html` lists the chunks. The value is empty until the page is split.
pub const CHUNKS_META: &str = "name=\"faultline-parts\" content=";
/// The modules that a search in the worker does without.
const WORKER_MODULES: &str = "xtask/wasm/worker-modules.txt";
/// The script that loads the worker's chunks.
const WORKER_CHUNKS: &str = "src/bin/worker/chunks.js";
pub const WORKER_LOADER: &str = "worker_loader.js";

struct Chunk {
    name: String,
    /// The numbers of the chunks that it needs: `+0+2`.
    needs: String,
}

/// All files of the page get one new hash, because chunks fit only the module that they were cut from.
pub fn split_page(staging: &Path) -> Outcome {
    say("Splitting the page into chunks");
    let stem = page_stem(staging)?;
    let whole = [format!("{stem}_bg.wasm"), format!("{stem}.js")];
    files::empty_folder(&unsplit_folder())?;
    whole.iter().try_for_each(|name| files::copy(&staging.join(name), &unsplit_folder().join(name)))?;

    let folder = staging.join("chunks");
    let whole = whole.map(|name| staging.join(name));
    let mut split = Program::WasmTool.command();
    split.arg("split").args(&whole).arg(linked_module()).arg(root().join(LATER_MODULES)).arg(&folder);
    let chunks = run_splitter(&mut split)?;

    let hashed = format!("page-{}", files::hash(whole.into_iter().chain(files::walk(&folder)))?);
    move_chunks(&folder, staging, &hashed)?;
    let listed: Vec<String> = chunks.iter().map(|Chunk { name, needs }| format!("{name}{needs}")).collect();
    for end in [".js", "_bg.wasm"] {
        files::rename(&staging.join(format!("{stem}{end}")), &staging.join(format!("{hashed}{end}")))?;
    }
    let index = staging.join("index.html");
    files::replace(&index, &stem, &hashed)?;
    files::replace(&index, &format!("{CHUNKS_META}\"\""), &format!("{CHUNKS_META}\"{}\"", listed.join(" ")))
}

/// Splits the worker in its folder, and adds the script that loads the chunks to its loader.
pub fn split_worker(worker: &Path) -> Outcome {
    say("Splitting the worker into chunks");
    let folder = worker.join("chunks");
    let linked = target().join(WASM_TARGET).join("worker/worker.wasm");
    let mut split = Program::WasmTool.command();
    split.arg("split").args(["worker_bg.wasm", "worker.js"].map(|name| worker.join(name)));
    split.arg(linked).arg(root().join(WORKER_MODULES)).arg(&folder).arg("--speed");
    let chunks = run_splitter(&mut split)?;
    move_chunks(&folder, worker, "worker")?;

    let array = |chunk: &Chunk| format!("[{}]", chunk.needs.trim_start_matches('+').replace('+', ","));
    let needs: Vec<String> = chunks.iter().map(array).collect();
    let loader = worker.join(WORKER_LOADER);
    let script = files::read_text(&root().join(WORKER_CHUNKS))? + &files::read_text(&loader)?;
    files::write(&loader, script)?;
    files::replace(&loader, "const needs = [];", &format!("const needs = [{}];", needs.join(",")))
}

/// Returns the chunks in the order of their numbers.
fn run_splitter(split: &mut Command) -> Outcome<Vec<Chunk>> {
    let mut lines = Vec::new();
    if !run_observed(split, |line| lines.push(line.to_owned()))? {
        return Err("The module could not be split.".to_owned());
    }
    // Number, name, bytes and the chunks that it needs: `5 locks/redis_lock 56012 +0+2`.
    let chunk = |line: &String| match line.split(' ').collect::<Vec<_>>()[..] {
        [_, name, _, needs] => Ok(Chunk { name: name.to_owned(), needs: needs.to_owned() }),
        _ => Err(format!("Unexpected output from the splitter: `{line}`.")),
    };
    lines.iter().map(chunk).collect()
}

/// Moves each `<number>.wasm` to `<stem>_<number>.wasm` in another folder, and removes the splitter's folder.
fn move_chunks(from: &Path, to: &Path, stem: &str) -> Outcome {
    for name in files::names(from)? {
        files::rename(&from.join(&name), &to.join(format!("{stem}_{name}")))?;
    }
    files::remove_folder(from)
}

/// `page-<hash>`: the common prefix of the page's module and script in a folder.
pub fn page_stem(folder: &Path) -> Outcome<String> {
    let names = files::names(folder)?;
    let stem = names.iter().filter(|name| name.starts_with("page-")).find_map(|name| name.strip_suffix("_bg.wasm"));
    stem.map(str::to_owned).ok_or_else(|| format!("{} holds no page.", folder.display()))
}

/// Holds the module and its script before splitting. The single-file page is made of them, since it cannot load chunks.
pub fn unsplit_folder() -> PathBuf {
    target().join("unsplit")
}

/// The module as the linker left it, with its relocations.
pub fn linked_module() -> PathBuf {
    target().join(WASM_TARGET).join("page/page.wasm")
}
