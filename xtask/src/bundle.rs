//! Does for this page what `trunk build` does, with the same file names and markup. Compiling Trunk and the wasm-bindgen
//! command would take longer than compiling the page.

use crate::directives::{self, Directive};
use crate::files;
use crate::process::{Outcome, cargo, in_parallel, root, run, target};
use crate::tools::{Program, WASM_TARGET};
use std::path::{Path, PathBuf};
use std::process::Command;

const BINDGEN_OPTIONS: &str = "xtask/wasm/src/bindgen.rs";

/// What a site is built for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Edition<'a> {
    Development,
    /// The release site with only a sample of its preview cards, which take minutes to render.
    Test,
    /// The release site. The site map and oEmbed need `base`, its URL.
    Public {
        base: Option<&'a str>,
    },
}

/// The crate that is built for a directive with `rel="rust"`.
struct Module<'a> {
    binary: &'a str,
    features: &'a str,
    profile: &'a str,
}

impl<'a> Module<'a> {
    fn of(directive: &'a Directive, edition: Edition) -> Outcome<Module<'a>> {
        let profile = directive.require(match edition {
            Edition::Development => "data-cargo-profile-dev",
            Edition::Test | Edition::Public { .. } => "data-cargo-profile-release",
        })?;
        Ok(Module {
            binary: directive.require("data-bin")?,
            features: directive.require("data-cargo-features")?,
            profile,
        })
    }

    fn linked(&self) -> PathBuf {
        target().join(WASM_TARGET).join(self.profile).join(format!("{}.wasm", self.binary))
    }
}

/// The commands that compile the page and the worker: one for each profile.
pub fn commands(edition: Edition) -> Outcome<Vec<Command>> {
    let page = files::read_text(&root().join("index.html"))?;
    let directives = directives::read(&page)?;
    let mut builds: Vec<(&str, Command)> = Vec::new();
    for directive in directives.iter().filter(|directive| directive.get("rel") == Some("rust")) {
        let Module { binary, features, profile } = Module::of(directive, edition)?;
        if builds.last().is_none_or(|(last, _)| *last != profile) {
            let mut build = cargo();
            build.args(["build", "--package", "faultline", "--target", WASM_TARGET]);
            build.args(["--profile", profile, "--no-default-features"]);
            builds.push((profile, build));
        }
        builds.last_mut().expect("one was just added").1.args(["--bin", binary, "--features", features]);
    }
    Ok(builds.into_iter().map(|(_, build)| build).collect())
}

/// Writes the compiled page and its assets into an empty folder.
pub fn stage(edition: Edition, folder: &Path) -> Outcome {
    files::empty_folder(folder)?;
    let mut page = files::read_text(&root().join("index.html"))?;
    let elements = in_parallel(directives::read(&page)?, |directive| {
        Ok((directive.range.clone(), stage_one(&directive, edition, folder)?))
    })?;
    for (range, element) in elements.into_iter().rev() {
        page.replace_range(range, &element);
    }
    files::write(&folder.join("index.html"), page)
}

/// Writes a directive's files, and returns the markup that replaces it.
fn stage_one(directive: &Directive, edition: Edition, folder: &Path) -> Outcome<String> {
    let hashed = |attribute| copy_hashed(&root().join(directive.require(attribute)?), folder);
    Ok(match directive.get("rel") {
        None => format!("<script src=\"./{}\"></script>", hashed("src")?),
        Some("css") => format!("<link rel=\"stylesheet\" href=\"./{}\"/>", hashed("href")?),
        Some("icon") => {
            format!("<link rel=\"icon\" href=\"./{}\" type=\"{}\"/>", hashed("href")?, directive.require("type")?)
        }
        Some("copy-file" | "copy-dir") => {
            let source = root().join(directive.require("href")?);
            files::copy(&source, &folder.join(source.file_name().unwrap_or_default()))?;
            String::new()
        }
        Some("rust") => bind(&Module::of(directive, edition)?, directive.get("data-type") == Some("worker"), folder)?,
        Some(other) => return Err(format!("index.html: xtask/src/bundle.rs does not implement rel=\"{other}\".")),
    })
}

fn bind(module: &Module, is_worker: bool, folder: &Path) -> Outcome<String> {
    let binary = module.binary;
    let linked = module.linked();
    let hash = files::hash([&linked, &root().join(BINDGEN_OPTIONS)])?;
    let name = if is_worker { binary.to_owned() } else { format!("{binary}-{hash}") };

    // The latest bindings are kept, so that a change to a style sheet or the manual does not wait for them.
    let cache = linked.with_extension("bindings");
    let bindings = cache.join(hash);
    if !bindings.is_dir() {
        files::empty_folder(&cache)?;
        let unfinished = cache.join("unfinished");
        run(Program::WasmTool.command().arg("bindgen").arg(&linked).arg(&unfinished).arg(&name))?;
        files::rename(&unfinished, &bindings)?;
    }
    files::copy(&bindings, folder)?;

    if is_worker {
        files::write(
            &folder.join(format!("{name}_loader.js")),
            format!("import init from './{name}.js';await init();"),
        )?;
        return Ok(String::new());
    }

    let settings = files::read_text(&root().join("Trunk.toml"))?;
    let pattern = settings.lines().find_map(|line| line.strip_prefix("pattern_script = '")?.strip_suffix('\''));
    let pattern = pattern.ok_or("Trunk.toml has no `pattern_script = '…'`.")?;
    Ok(pattern.replace("{js}", &format!("{name}.js")).replace("{wasm}", &format!("{name}_bg.wasm")))
}

/// Copies a file under a name that changes with its content, and returns that name.
fn copy_hashed(source: &Path, folder: &Path) -> Outcome<String> {
    let [stem, extension] =
        [source.file_stem(), source.extension()].map(|part| part.unwrap_or_default().to_string_lossy());
    let name = format!("{stem}-{}.{extension}", files::hash([source])?);
    files::copy(source, &folder.join(&name))?;
    Ok(name)
}
