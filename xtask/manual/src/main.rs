//! `manual [--figures <faultline>] <repository> <site> [<source URL>]` renders the README, the changelog, `CONTRIBUTING.md`,
//! `docs/` and `examples/` into `<site>/manual/`. Without the command line, an essay shows its figures' source.
//! It also writes the language's reference for programs to read: `llms.txt` and `faultline.pyi`.
//!
//! The README is the manual's first page, and its tables of pages are the navigation. A scenario link in a code span,
//! such as `1/2pc-all-yes`, opens the run.
//!
//! `docs/guide/` explains tasks, `docs/reference/` is for lookup, and `docs/internals/` is for contributors. A page's
//! URL omits that folder: `docs/guide/tour.md` is `manual/tour/`.
//!
//! A link to a source file is the source URL followed by the file's path.

mod figures;
mod layout;
mod links;
mod markdown;
mod navigation;
mod plain;
mod stubs;

use layout::Assets;
use links::{Links, Page};
use navigation::Navigation;
use std::path::Path;
use std::process::ExitCode;
use std::{env, fs, io};

/// An error is a message for the person who runs the build.
type Outcome<T = ()> = Result<T, String>;

const FOLDER: &str = "manual";
/// The files and folders of the repository that make up the manual.
const SOURCES: [&str; 6] =
    [links::README, links::README_CHINESE, "CHANGELOG.md", "CONTRIBUTING.md", "docs", figures::EXAMPLES];

fn main() -> ExitCode {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let (faultline, arguments) = match &arguments[..] {
        [option, faultline, rest @ ..] if option == "--figures" => (Some(Path::new(faultline)), rest),
        all => (None, all),
    };
    let outcome = match arguments {
        [repository, site] => write(repository.as_ref(), site.as_ref(), None, faultline),
        [repository, site, source] => write(repository.as_ref(), site.as_ref(), Some(source), faultline),
        _ => Err("Usage: manual [--figures <faultline>] <repository> <site> [<source URL>]".to_owned()),
    };
    outcome.inspect_err(|message| eprintln!("manual: {message}")).map_or(ExitCode::FAILURE, |()| ExitCode::SUCCESS)
}

fn write(repository: &Path, site: &Path, source: Option<&str>, faultline: Option<&Path>) -> Outcome {
    let files = SOURCES.iter().map(|name| files_in(repository, name)).collect::<Outcome<Vec<_>>>()?.concat();
    let index = site.join("index.html");
    let front_page = fs::read_to_string(&index).map_err(|error| failed(&index, &error))?;
    let assets = Assets::among(&names_in(site)?, &front_page)?;
    let read = |file: &str| {
        let path = repository.join(file);
        fs::read_to_string(&path).map_err(|error| failed(&path, &error))
    };
    let save = |name: &str, content: &[u8]| {
        let path = site.join(name);
        let folder = path.parent().map_or(Ok(()), fs::create_dir_all);
        folder.and_then(|()| fs::write(&path, content)).map_err(|error| failed(&path, &error))
    };
    for file in &files {
        let Some(page) = Page::of(file) else {
            let path = repository.join(file);
            save(
                &format!("{FOLDER}/{}", links::asset(file)),
                &fs::read(&path).map_err(|error| failed(&path, &error))?,
            )?;
            continue;
        };
        let folder = format!("{FOLDER}/{}", page.folder());
        let markdown = read(file)?;
        let mut figures = Vec::new();
        if page.is_essay() {
            save(&format!("{folder}{}", figures::SOURCE), markdown.as_bytes())?;
            if let Some(faultline) = faultline {
                figures = figures::of(faultline, &repository.join(file), page.language())?;
            }
        }
        for figure in &figures {
            save(&format!("{folder}{}", figure.file), figure.svg.as_bytes())?;
        }

        let links = Links { page: &page, files: &files, source };
        let navigation = Navigation::of(&read(page.readme())?);
        let document = layout::document(&links, &markdown::render(&markdown, &links, &figures), &navigation, &assets);
        save(&format!("{folder}index.html"), document.0.as_bytes())?;
    }
    let pages = plain::PAGES.iter().map(|page| read(page)).collect::<Outcome<Vec<_>>>()?;
    save("llms.txt", plain::reference(&pages).as_bytes())?;
    save("faultline.pyi", stubs::of(&read(stubs::SOURCE)?)?.as_bytes())
}

/// A file, or all files under a folder, by their paths in the repository.
fn files_in(repository: &Path, name: &str) -> Outcome<Vec<String>> {
    if !repository.join(name).is_dir() {
        return Ok(vec![name.to_owned()]);
    }
    let names = names_in(&repository.join(name))?;
    let inner = names.iter().filter(|inner| !inner.starts_with('.'));
    Ok(inner.map(|inner| files_in(repository, &format!("{name}/{inner}"))).collect::<Outcome<Vec<_>>>()?.concat())
}

fn names_in(folder: &Path) -> Outcome<Vec<String>> {
    let entries = fs::read_dir(folder).map_err(|error| failed(folder, &error))?;
    Ok(entries.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned()).collect())
}

fn failed(path: &Path, error: &io::Error) -> String {
    format!("{}: {error}.", path.display())
}
