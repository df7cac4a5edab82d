//! The npm package: `npm/`, the command line as WebAssembly, the files that an embed needs, and the language's reference.

use crate::build::{copy_embed, dist};
use crate::files;
use crate::process::{Outcome, command, find, root, run, say, target};
use crate::tools::{Program, WASM_TARGET};

pub const CRATE: &str = "faultline-node";
/// The worker's, so that both share their compiled libraries.
pub const PROFILE: &str = "worker";
/// `xtask/manual` writes both into the site.
const REFERENCE: &str = "llms.txt";
const STUBS: &str = "faultline.pyi";

/// Packs the compiled module and `dist/` into `target/faultline.tgz`.
pub fn pack() -> Outcome {
    let npm = find("npm").ok_or("npm packs the npm package, and was not found. Install it from https://nodejs.org.")?;
    let folder = target().join("npm");
    files::remove_folder(&folder)?;
    files::copy(&root().join("npm"), &folder)?;
    files::copy(&root().join("LICENSE"), &folder.join("LICENSE"))?;
    files::copy(&dist().join(REFERENCE), &folder.join(REFERENCE))?;
    files::empty_folder(&folder.join("stubs"))?;
    files::copy(&dist().join(STUBS), &folder.join("stubs").join(STUBS))?;
    copy_embed(&folder.join("site"))?;
    let module = target().join(WASM_TARGET).join(PROFILE).join(format!("{CRATE}.wasm"));
    run(Program::WasmTool.command().arg("bindgen").arg(module).arg(folder.join("lib")).arg("faultline"))?;

    run(command(npm).current_dir(&folder).args(["pack", "--silent"]))?;
    let packed =
        files::names(&folder)?.into_iter().find(|name| name.ends_with(".tgz")).ok_or("npm has packed nothing.")?;
    let tarball = target().join("faultline.tgz");
    files::rename(&folder.join(packed), &tarball)?;
    say(&format!("The npm package is {}", tarball.display()));
    Ok(())
}
