//! Splits the page and the worker into chunks with `xtask/wasm`, and lists the chunks for the scripts that load them.

use crate::files;
use crate::process::{Outcome, both, root, run_observed, say, target};
use crate::tools::{Program, WASM_TARGET};
use std::path::{Path, PathBuf};
use std::process::Command;

/// A division of the page's module into chunks.
pub struct Cut {
    /// Begins the names of its files.
    name: &'static str,
    /// The list of the modules that are loaded later.
    pub modules: &'static str,
    /// Where `index.html` lists the chunks. The value is empty until the page is split.
    pub meta: &'static str,
}

pub const PAGE: Cut =
    Cut { name: "page", modules: "xtask/wasm/modules.txt", meta: "name=\"faultline-parts\" content=" };
const FIGURE: Cut =
    Cut { name: "figure", modules: "xtask/wasm/figure-modules.txt", meta: "name=\"faultline-figure-parts\" content=" };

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

/// Cuts the page's module twice: for the site, and for composed embeds. All files get one new hash, because chunks fit
/// only the module that they were cut from. Returns the two main modules.
pub fn split_page(staging: &Path) -> Outcome<[PathBuf; 2]> {
    say("Splitting the page into chunks");
    let stem = page_stem(staging)?;
    files::empty_folder(&unsplit_folder())?;
    for name in [format!("{stem}_bg.wasm"), format!("{stem}.js")] {
        files::rename(&staging.join(&name), &unsplit_folder().join(&name))?;
    }

    let folder = staging.join("cuts");
    let split = |cut: &Cut| {
        let own = folder.join(cut.name);
        files::empty_folder(&own.join("chunks"))?;
        let whole = ["main.wasm", "main.js"].map(|name| own.join(name));
        files::copy(&unsplit_folder().join(format!("{stem}_bg.wasm")), &whole[0])?;
        files::copy(&unsplit_folder().join(format!("{stem}.js")), &whole[1])?;

        let mut split = Program::WasmTool.command();
        split.arg("split").args(&whole).arg(linked_module()).arg(root().join(cut.modules)).arg(own.join("chunks"));
        run_splitter(&mut split)
    };
    let (page, figure) = both(|| split(&PAGE), || split(&FIGURE))?;

    let hash = files::hash(files::walk(&folder))?;
    let index = staging.join("index.html");
    let module = |cut: &Cut| staging.join(format!("{}-{hash}_bg.wasm", cut.name));
    for (cut, chunks) in [(&PAGE, page), (&FIGURE, figure)] {
        let own = folder.join(cut.name);
        move_chunks(&own.join("chunks"), staging, &format!("{}-{hash}", cut.name))?;
        files::rename(&own.join("main.wasm"), &module(cut))?;
        let listed: Vec<String> = chunks.iter().map(|Chunk { name, needs }| format!("{name}{needs}")).collect();
        files::replace(&index, &format!("{}\"\"", cut.meta), &format!("{}\"{}\"", cut.meta, listed.join(" ")))?;
    }

    // Both cuts have the same script.
    files::rename(&folder.join(PAGE.name).join("main.js"), &staging.join(format!("page-{hash}.js")))?;
    files::remove_folder(&folder)?;
    files::replace(&index, &stem, &format!("page-{hash}"))?;
    Ok([&PAGE, &FIGURE].map(module))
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
