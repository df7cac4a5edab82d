//! `cargo xtask build` and `package`, and the development build.

use crate::builds::{self, Build};
use crate::bundle::{self, Edition};
use crate::process::{Outcome, root, run, say, target};
use crate::tools::Program;
use crate::{files, finish, minify, npm};
use std::path::{Path, PathBuf};

pub fn dist() -> PathBuf {
    root().join("dist")
}

/// Builds the release site into `dist/`. The site map and oEmbed need `base`, the site's URL.
pub fn build(base: Option<&str>) -> Outcome {
    say("Building the release site");
    minify::install();

    builds::compile(&[Build::SiteTools, Build::Publisher, Build::ReleaseModules])?;
    assemble_release(Edition::Public { base })
}

/// Turns the compiled modules into `dist/`, which a failed build leaves as it was.
pub fn assemble_release(edition: Edition) -> Outcome {
    // Beside `dist/`, because the target folder may be on another file system.
    let staging = root().join("dist.staging");
    bundle::stage(edition, &staging)?;
    finish::finish(&staging, edition)?;
    files::remove_folder(&dist())?;
    files::rename(&staging, &dist())?;
    let sizes: Vec<u64> = files::walk(&dist()).iter().filter_map(|file| Some(file.metadata().ok()?.len())).collect();
    say(&format!("dist/ has {} files, {:.1} MB", sizes.len(), sizes.iter().sum::<u64>() as f64 / 1e6));
    Ok(())
}

/// Turns the compiled modules into a development site. The static pages are left to the server.
pub fn assemble_development(folder: &Path) -> Outcome {
    bundle::stage(Edition::Development, folder)?;
    finish::finish(folder, Edition::Development)?;
    finish::write_manual(folder, None)
}

pub fn package() -> Outcome {
    build(None)?;
    archive()?;
    builds::compile(&[Build::NpmModule])?;
    npm::pack()
}

/// Packs `dist/` into `target/faultline-site.zip`, and the app alone into `target/faultline-embed.zip`. It fails if the
/// latter exceeds its limit.
pub fn archive() -> Outcome {
    run(Program::Publish.command().arg("package").arg(dist()).arg(target().join("faultline-site.zip")))?;

    let embed = target().join("embed");
    files::remove_folder(&embed)?;
    copy_embed(&embed)?;
    run(Program::Publish.command().arg("package-embed").arg(embed).arg(target().join("faultline-embed.zip")))
}

/// Copies the app alone from `dist/`. It then links to no chapter.
pub fn copy_embed(site: &Path) -> Outcome {
    run(Program::Publish.command().arg("embed").arg(dist()).arg(site))?;
    files::replace(&site.join("index.html"), finish::PAGES_META, "")
}
