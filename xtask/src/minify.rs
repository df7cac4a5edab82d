//! Minifies the release site's scripts and style sheets with esbuild. It comes from npm and is optional.

use crate::files;
use crate::process::{Outcome, command, find, run, say};
use crate::tools::NpmTool;
use std::path::Path;

const ESBUILD: NpmTool = NpmTool { package: "esbuild", version: "0.28.2" };

/// Rewrites the files that it is given. It uses the library, because the package's launcher differs between systems, and
/// leaves out `minifySyntax`, which could introduce syntax that older browsers lack.
const SCRIPT: &str = "\
const [, library, ...entryPoints] = process.argv;
const options = { minifyWhitespace: true, minifyIdentifiers: true, charset: 'utf8' };
require(library).buildSync({ ...options, entryPoints, outdir: '.', allowOverwrite: true });";

pub fn install() {
    if !ESBUILD.folder().is_dir() {
        ESBUILD.install();
    }
}

/// Minifies the chosen files of a folder in place.
pub fn minify(folder: &Path, is_chosen: impl Fn(&str) -> bool) -> Outcome {
    let Some(node) = find("node").filter(|_| ESBUILD.folder().is_dir()) else {
        say("There is no esbuild: scripts and style sheets are not minified.");
        return Ok(());
    };

    let names = files::names(folder)?.into_iter().filter(|name| is_chosen(name));
    run(command(node).current_dir(folder).args(["--eval", SCRIPT]).arg(ESBUILD.folder()).args(names))
}
