//! The steps after bundling, for both `cargo xtask` and Trunk, which calls them as a hook.
//!
//! - A release is split into chunks (`split.rs`) and given its static pages (`xtask/publish`)
//!   and the manual (`xtask/manual`).
//! - Under Trunk, a development build gets its static pages (`page_cache.rs`) and the manual.
//! - The worker's files move into a folder named after their content, so that a browser never pairs the page with a cached
//!   worker of an earlier build.
//! - Every build gets the fonts for its images (`fonts.rs`).
//! - A release's scripts and style sheets are minified (`minify.rs`), and it gets the version that names its offline cache.

use crate::builds::{self, Build};
use crate::bundle::Edition;
use crate::process::{Outcome, both, root, run, say, target};
use crate::split::WORKER_LOADER;
use crate::tools::Program;
use crate::{directives, files, fonts, minify, page_cache, source, split};
use pulldown_cmark::{Options, Parser, html};
use std::env;
use std::path::{Path, PathBuf};

const WORKER_FILES: [&str; 3] = ["worker.js", "worker_bg.wasm", WORKER_LOADER];
const TUTORIALS: [&str; 2] = ["playground.md", "playground.zh.md"];
/// Where `index.html` has the URL of the source code.
const SOURCE_META: &str = "id=\"faultline-source\" content=";
const VERSION_META: &str = "name=\"faultline-version\" content=";
/// Says that the site has static pages.
pub const PAGES_META: &str = "<meta name=\"faultline-pages\" content=\"\" />";

/// `cargo xtask finish`: Trunk's `post_build` hook.
pub fn trunk_hook() -> Outcome {
    let staging = env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
    let staging = staging.ok_or("`cargo xtask finish` is a hook for Trunk. Use `cargo xtask build`.")?;
    if env::var_os("TRUNK_PROFILE").is_none_or(|profile| profile != "release") {
        builds::compile(&[Build::SiteTools, Build::Renderer])?;
        finish(&staging, Edition::Development)?;
        page_cache::write_pages(&staging)?;
        return write_manual(&staging, Some(Program::Faultline));
    }

    minify::install();
    builds::compile(&[Build::SiteTools, Build::Publisher])?;
    finish(&staging, Edition::Public { base: env::var("FAULTLINE_BASE").ok().as_deref() })
}

pub fn finish(staging: &Path, edition: Edition) -> Outcome {
    render_tutorials(staging)?;
    fonts::write(staging)?;

    let worker = gather_worker(staging)?;
    if edition != Edition::Development {
        both(|| split::split_page(staging), || split::split_worker(&worker))?;
    }
    name_worker(staging, &worker)?;

    if let Some(url) = source::url()? {
        files::replace(&staging.join("index.html"), &format!("{SOURCE_META}\"\""), &format!("{SOURCE_META}\"{url}\""))?;
    }
    let index = staging.join("index.html");
    files::write(&index, directives::without_comments(&files::read_text(&index)?))?;

    let options = match edition {
        Edition::Development => return Ok(()),
        Edition::Test => vec!["--sample-cards"],
        Edition::Public { base } => base.map_or_else(Vec::new, |base| vec!["--base", base]),
    };
    let is_script = |name: &str| name.starts_with("boot-") || ["fault-line.js", "offline.js", "sw.js"].contains(&name);
    minify::minify(staging, |name| name.ends_with(".css") || is_script(name))?;
    let version = files::hash(files::walk(staging))?;
    files::replace(&index, &format!("{VERSION_META}\"\""), &format!("{VERSION_META}\"{version}\""))?;
    files::write(&staging.join("version.txt"), version)?;

    say("Writing the chapters, the scenarios' pages and preview cards, and the single-file page");
    let folders = [staging, &target().join("cards"), &split::unsplit_folder()];
    run(Program::Publish.command().args(folders).args(options))?;
    write_manual(staging, Some(Program::Faultline))
}

/// The essays' figures need a `renderer`.
pub fn write_manual(site: &Path, renderer: Option<Program>) -> Outcome {
    let mut manual = Program::Manual.command();
    if let Some(renderer) = renderer {
        manual.arg("--figures").arg(renderer.path());
    }
    run(manual.arg(root()).arg(site).args(source::url()?))
}

/// The markup goes in a `.txt` file, because a blog's generator would make a page of any other.
fn render_tutorials(staging: &Path) -> Outcome {
    for file in TUTORIALS.map(|name| staging.join(name)) {
        let mut markup = String::new();
        html::push_html(&mut markup, Parser::new_ext(&files::read_text(&file)?, Options::ENABLE_TABLES));
        files::write(&file, markup)?;
        files::rename(&file, &file.with_extension("txt"))?;
    }
    Ok(())
}

/// The worker's files name each other by relative URLs, so they can move together.
fn gather_worker(staging: &Path) -> Outcome<PathBuf> {
    let folder = staging.join("worker");
    files::empty_folder(&folder)?;
    WORKER_FILES.iter().try_for_each(|file| files::rename(&staging.join(file), &folder.join(file)))?;
    Ok(folder)
}

/// Names the worker's folder after its content.
fn name_worker(staging: &Path, worker: &Path) -> Outcome {
    let folder = format!("worker-{}", files::hash(files::walk(worker))?);
    files::remove_folder(&staging.join(&folder))?;
    files::rename(worker, &staging.join(&folder))?;
    files::replace(
        &staging.join("index.html"),
        &format!("\"{WORKER_LOADER}\""),
        &format!("\"{folder}/{WORKER_LOADER}\""),
    )
}
