//! Splits the page's module into chunks with `xtask/wasm`, and lists them in the page for `static/boot.js`.

use crate::files;
use crate::process::{Outcome, root, run_observed, say, target};
use crate::tools::{Profile, Program, WASM_TARGET};
use std::path::{Path, PathBuf};

/// The modules that are loaded later.
pub const LATER_MODULES: &str = "xtask/wasm/modules.txt";
/// Where `index.html` lists the chunks. The value is empty until the page is split.
pub const CHUNKS_META: &str = "name=\"faultline-parts\" content=";

/// All files of the page get one new hash, because chunks fit only the module that they were cut from.
pub fn split(staging: &Path, tools: Profile) -> Outcome {
    say("Splitting the page into chunks");
    let stem = page_stem(staging)?;
    let whole = [format!("{stem}_bg.wasm"), format!("{stem}.js")];
    files::empty_folder(&unsplit_folder())?;
    whole.iter().try_for_each(|name| files::copy(&staging.join(name), &unsplit_folder().join(name)))?;

    let (folder, whole) = (staging.join("chunks"), whole.map(|name| staging.join(name)));
    let mut split = Program::WasmTool.command(tools);
    split.arg("split").args(&whole).arg(linked_module()).arg(root().join(LATER_MODULES)).arg(&folder);
    let mut lines = Vec::new();
    if !run_observed(&mut split, |line| lines.push(line.to_owned()))? {
        return Err("The page could not be split.".to_owned());
    }

    let hashed = format!("page-{}", files::hash(whole.into_iter().chain(files::walk(&folder)))?);
    let mut listed = Vec::new();
    for line in lines {
        // Number, name, bytes and the chunks that it needs: `5 locks/redis_lock 56012 +0+2`.
        let [number, name, _, needs] = line.split(' ').collect::<Vec<_>>()[..] else {
            return Err(format!("Unexpected output from the splitter: `{line}`."));
        };
        files::rename(&folder.join(format!("{number}.wasm")), &staging.join(format!("{hashed}_{number}.wasm")))?;
        listed.push(format!("{name}{needs}"));
    }
    files::remove_folder(&folder)?;
    for end in [".js", "_bg.wasm"] {
        files::rename(&staging.join(format!("{stem}{end}")), &staging.join(format!("{hashed}{end}")))?;
    }
    let index = staging.join("index.html");
    files::replace(&index, &stem, &hashed)?;
    files::replace(&index, &format!("{CHUNKS_META}\"\""), &format!("{CHUNKS_META}\"{}\"", listed.join(" ")))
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
