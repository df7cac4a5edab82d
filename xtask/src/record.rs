//! `cargo xtask record`: records the functions that initial loads call in a browser, and compares them with the list of
//! modules that are loaded later.

use crate::process::{Outcome, output, root, run, say, target};
use crate::split::{PAGE, linked_module, page_stem, unsplit_folder};
use crate::tools::Program;
use crate::{browser, build, files};
use std::path::Path;

pub fn record() -> Outcome {
    let browser = browser::prepare()?;
    build::build(None)?;
    let site = target().join("instrumented");
    instrument(&site)?;

    say("Recording initial loads (some minutes)");
    let [called, list] = ["called.txt", "list.json"].map(|name| site.join(name));
    let catalogue = output(Program::Faultline.command().args(["list", "--json"]));
    files::write(&list, catalogue.ok_or("The command line does not list its scenarios.")?)?;
    run(browser.run("record.mjs").arg(&site).arg(&list).arg(&called))?;
    let module = unsplit_folder().join(format!("{}_bg.wasm", page_stem(&unsplit_folder())?));
    run(Program::WasmTool.command().arg("record").args([module, linked_module(), root().join(PAGE.modules), called]))
}

/// Writes a copy of the release page whose module is not split and records which functions are called.
fn instrument(site: &Path) -> Outcome {
    files::empty_folder(site)?;
    for name in files::names(&build::dist())?.iter().filter(|name| build::dist().join(name).is_file()) {
        files::copy(&build::dist().join(name), &site.join(name))?;
    }
    let unsplit = page_stem(&unsplit_folder())?;
    let stem = page_stem(site)?;
    for end in [".js", "_bg.wasm"] {
        files::copy(&unsplit_folder().join(format!("{unsplit}{end}")), &site.join(format!("{stem}{end}")))?;
    }
    run(Program::WasmTool.command().arg("watch").arg(site.join(format!("{stem}_bg.wasm"))))?;

    let index = site.join("index.html");
    let page = files::read_text(&index)?;
    let (head, list) = page.split_once(&format!("{}\"", PAGE.meta)).ok_or("The built page lists no chunks.")?;
    let (_, tail) = list.split_once('"').ok_or("The built page lists no chunks.")?;
    files::write(&index, format!("{head}{}\"\"{tail}", PAGE.meta))
}
