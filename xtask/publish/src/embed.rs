//! Copies the app without its static pages, for the npm package and the archive for embeds.

use crate::{Outcome, entries, read, save, unwritable};
use faultline_site::{PAGE_FOLDERS, without_first_frame};
use std::fs;
use std::path::Path;

/// What no embed loads, besides the static pages.
const LEFT_OUT: [&str; 8] = [
    "faultline.html",
    "faultline.pyi",
    "first.css",
    "llms.txt",
    "manual",
    "manual.css",
    "scriptless.css",
    "sitemap.xml",
];

pub fn write(site: &Path, folder: &Path) -> Outcome<String> {
    copy(site, folder, &[&PAGE_FOLDERS[..], &LEFT_OUT].concat())?;

    let index = folder.join("index.html");
    save(&index, &without_first_frame(&read(&index)?))?;
    Ok(format!("{} has the app for embeds", folder.display()))
}

fn copy(from: &Path, to: &Path, left_out: &[&str]) -> Outcome {
    fs::create_dir_all(to).map_err(|error| unwritable(to, &error))?;
    for (name, path) in entries(from)?.into_iter().filter(|(name, _)| !left_out.contains(&name.as_str())) {
        let destination = to.join(name);
        if path.is_dir() {
            copy(&path, &destination, &[])?;
        } else {
            fs::copy(&path, &destination).map_err(|error| unwritable(&destination, &error))?;
        }
    }
    Ok(())
}
