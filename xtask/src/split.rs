//! Splits the page and the worker into chunks with `xtask/wasm`, and lists the chunks for the scripts that load them.

use crate::files;
use crate::process::{Outcome, root, run, say, target};
use crate::tools::{Program, WASM_TARGET};
use std::path::{Path, PathBuf};

const PARTS: &str = "xtask/wasm/parts.txt";
/// Where `index.html` lists the chunks. The value is empty until the page is split.
const PARTS_META: &str = "name=\"faultline-parts\" content=";
/// The script that loads the worker's chunks.
const WORKER_CHUNKS: &str = "src/bin/worker/chunks.js";
pub const WORKER_LOADER: &str = "worker_loader.js";

struct Chunk {
    name: String,
    bases: Vec<String>,
    file: PathBuf,
}

/// All of the page's files get one new hash, because chunks fit only the module that they were cut from.
pub fn split_page(staging: &Path) -> Outcome {
    let stem = page_stem(staging)?;
    let whole = ["_bg.wasm", ".js"].map(|end| staging.join(format!("{stem}{end}")));
    files::empty_folder(&unsplit_folder())?;
    for end in ["_bg.wasm", ".js"] {
        files::copy(&staging.join(format!("{stem}{end}")), &unsplit_folder().join(format!("{stem}{end}")))?;
    }
    let chunks = split("page", &whole)?;

    let hash = files::hash(whole.iter().chain(chunks.iter().map(|chunk| &chunk.file)))?;
    let mut listed = Vec::new();
    for (number, Chunk { name, bases, file }) in chunks.iter().enumerate() {
        listed.push([&[format!("{name}={}", kilobytes(file)?)], &bases[..]].concat().join("+"));
        files::copy(file, &staging.join(format!("page-{hash}_{number}.wasm")))?;
    }

    let index = staging.join("index.html");
    let list = format!("{PARTS_META}\"{}\" data-main=\"{}\"", listed.join(" "), kilobytes(&whole[0])?);
    files::replace(&index, &format!("{PARTS_META}\"\""), &list)?;
    files::replace(&index, &stem, &format!("page-{hash}"))?;
    files::rename(&whole[0], &staging.join(format!("page-{hash}_bg.wasm")))?;
    files::rename(&whole[1], &staging.join(format!("page-{hash}.js")))
}

/// Splits the worker in its folder, and adds the script that loads the chunks to its loader.
pub fn split_worker(worker: &Path) -> Outcome {
    let chunks = split("worker", &["worker_bg.wasm", "worker.js"].map(|name| worker.join(name)))?;
    let mut bases = Vec::new();
    for (number, chunk) in chunks.iter().enumerate() {
        bases.push(format!("[{}]", chunk.bases.join(",")));
        files::copy(&chunk.file, &worker.join(format!("worker_{number}.wasm")))?;
    }

    let loader = worker.join(WORKER_LOADER);
    let script = files::read_text(&root().join(WORKER_CHUNKS))? + &files::read_text(&loader)?;
    files::write(&loader, script)?;
    files::replace(&loader, "const bases = [];", &format!("const bases = [{}];", bases.join(",")))
}

/// Rewrites a program's module and script, and returns its chunks in the order of their numbers.
fn split(program: &str, module_and_script: &[PathBuf; 2]) -> Outcome<Vec<Chunk>> {
    say(&format!("Splitting the {program} into chunks"));
    let folder = target().join("chunks").join(program);
    files::empty_folder(&folder)?;
    // The module as the linker left it, with its relocations.
    let linked = target().join(WASM_TARGET).join(format!("{program}/{program}.wasm"));
    let mut splitter = Program::WasmTool.command();
    run(splitter.arg("split").args(module_and_script).args([linked, root().join(PARTS)]).arg(program).arg(&folder))?;

    let chunk = |(number, line): (usize, &str)| {
        let mut words = line.split('+').map(str::to_owned);
        let name = words.next().unwrap_or_default();
        Chunk { name, bases: words.collect(), file: folder.join(format!("{number}.wasm")) }
    };
    Ok(files::read_text(&folder.join("chunks.txt"))?.lines().enumerate().map(chunk).collect())
}

fn kilobytes(file: &Path) -> Outcome<u64> {
    let metadata = file.metadata().map_err(|error| format!("{}: {error}.", file.display()))?;
    Ok(metadata.len().div_ceil(1000))
}

/// `page-<hash>`: the common prefix of the page's module and script in a folder.
fn page_stem(folder: &Path) -> Outcome<String> {
    let names = files::names(folder)?;
    let stem = names.iter().filter(|name| name.starts_with("page-")).find_map(|name| name.strip_suffix("_bg.wasm"));
    stem.map(str::to_owned).ok_or_else(|| format!("{} holds no page.", folder.display()))
}

/// Holds the module and its script before splitting. The single-file page is made of them, since it cannot load chunks.
pub fn unsplit_folder() -> PathBuf {
    target().join("unsplit")
}
