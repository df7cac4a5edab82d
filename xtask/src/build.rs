//! `cargo xtask build` and `package`, and the development build.

use crate::bundle::{self, Mode};
use crate::finish::Edition;
use crate::process::{Outcome, both, root, run, say, target};
use crate::tools::{self, Profile, Program};
use crate::{files, finish, npm, optimiser};
use std::path::{Path, PathBuf};

pub fn dist() -> PathBuf {
    root().join("dist")
}

/// Builds the release site into `dist/`. The site map and oEmbed need `base`, the site's URL.
pub fn build(base: Option<&str>) -> Outcome {
    say("Building the release site");
    both(|| tools::compile(&[Program::WasmTool, Program::Manual, Program::Publish]), compile_release)?;
    assemble_release(Profile::Dev, Edition::Public { base })
}

pub fn compile_release() -> Outcome {
    tools::install_target()?;
    optimiser::install()?;
    bundle::compile(Mode::Release)
}

/// Turns the compiled modules into `dist/`, which a failed build leaves as it was.
pub fn assemble_release(tools: Profile, edition: Edition) -> Outcome {
    // Beside `dist/`, because the target folder may be on another file system.
    let staging = root().join("dist.staging");
    bundle::stage(Mode::Release, tools, &staging)?;
    finish::finish(&staging, tools, edition)?;
    files::remove_folder(&dist())?;
    files::rename(&staging, &dist())?;
    let sizes: Vec<u64> = files::walk(&dist()).iter().filter_map(|file| Some(file.metadata().ok()?.len())).collect();
    say(&format!("dist/ has {} files, {:.1} MB", sizes.len(), sizes.iter().sum::<u64>() as f64 / 1e6));
    Ok(())
}

/// Turns the compiled modules into a development site. Chapters and scenario pages are left to the server.
pub fn assemble_development(tools: Profile, folder: &Path) -> Outcome {
    bundle::stage(Mode::Development, tools, folder)?;
    finish::finish(folder, tools, Edition::Development)?;
    finish::write_manual(folder, tools)?;
    run(Program::Faultline.command(tools).arg("pages").arg(folder).args(["--only", "index"]))
}

pub fn package() -> Outcome {
    build(None)?;
    npm::compile()?;
    pack(Profile::Dev)
}

/// Packs `dist/` into `target/faultline-site.zip` and, with the compiled command line, into the npm package.
pub fn pack(tools: Profile) -> Outcome {
    run(Program::Publish.command(tools).arg("package").arg(dist()).arg(target().join("faultline-site.zip")))?;
    npm::pack(tools)
}
