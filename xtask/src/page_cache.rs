//! The static pages of Trunk's development builds.
//!
//! Trunk's server cannot render a page on request, and rendering all of them takes minutes. They depend only on the command
//! line and on `index.html`, so they are kept until one of these changes in more than the names of the built files.

use crate::files;
use crate::process::{Outcome, run, say, target};
use crate::server::{RENDERED, RENDERED_WHOLE};
use crate::tools::Program;
use std::path::Path;

const INDEX: &str = "index.html";

/// Adds the chapters, the course and the scenarios' pages to a built page.
pub fn write_pages(site: &Path) -> Outcome {
    let folders = [RENDERED, RENDERED_WHOLE].concat();
    let caches = target().join("static-pages");
    let cache = caches.join(files::hash([Program::Faultline.path()])?);
    let index = files::read_text(&site.join(INDEX))?;
    let cached_index = files::read_text(&cache.join(INDEX)).unwrap_or_default();

    if let Some(renames) = renames(&cached_index, &index, |name| site.join(name).is_file()) {
        folders.iter().try_for_each(|folder| restore(&cache.join(folder), &site.join(folder), &renames))?;
        return run(Program::Faultline.command().arg("pages").arg(site).args(["--only", "index"]));
    }

    say("Writing the chapters, the course and the scenarios' pages. This takes a few minutes.");
    run(Program::Faultline.command().arg("pages").arg(site))?;

    files::empty_folder(&caches)?;
    folders.iter().try_for_each(|folder| files::copy(&site.join(folder), &cache.join(folder)))?;
    // Last, so that an interrupted copy is not used.
    files::write(&cache.join(INDEX), index)
}

/// The old and the new name of each file that has changed, if the two pages differ in nothing else.
fn renames<'a>(old: &'a str, new: &'a str, is_file: impl Fn(&str) -> bool) -> Option<Vec<(&'a str, &'a str)>> {
    let parts = |page: &'a str| page.split('"').map(|part| part.trim_start_matches("./"));
    let is_hashed = |name: &str| name.contains('-');

    let changed: Vec<_> = parts(old).zip(parts(new)).filter(|(old, new)| old != new).collect();
    let are_renames = changed.iter().all(|(old, new)| is_hashed(old) && is_file(new));
    (parts(old).count() == parts(new).count() && are_renames).then_some(changed)
}

fn restore(cached: &Path, folder: &Path, renames: &[(&str, &str)]) -> Outcome {
    files::copy(cached, folder)?;

    for file in files::walk(folder).iter().filter(|file| file.ends_with(INDEX)) {
        let page = renames.iter().fold(files::read_text(file)?, |page, (old, new)| page.replace(old, new));
        files::write(file, page)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::renames;

    #[test]
    fn pages_are_kept_only_if_nothing_but_file_names_has_changed() {
        let old = r#"<title>A</title><link href="./run-1a.css"/><meta content="worker-2b/loader.js"/>"#;
        let is_file = |name: &str| name.ends_with(".css") || name.ends_with(".js");

        assert_eq!(renames(old, old, is_file), Some(Vec::new()));

        let renamed = old.replace("1a", "3c").replace("2b", "4d");
        let expected = vec![("run-1a.css", "run-3c.css"), ("worker-2b/loader.js", "worker-4d/loader.js")];
        assert_eq!(renames(old, &renamed, is_file), Some(expected));

        assert_eq!(renames(old, &old.replace(">A<", ">B<"), is_file), None);
        assert_eq!(renames(old, &format!("{old}<link href=\"./new-5e.css\"/>"), is_file), None);
        assert_eq!(renames("", old, is_file), None);
    }
}
