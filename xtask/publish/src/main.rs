//! Completes a built page for publication, and packs the result for other sites.
//!
//! - `publish <built page> <card cache> <unsplit page> [--base <URL> | --sample-cards]` adds the static pages, their
//!   preview cards and the single-file page.
//! - `publish package <published folder> <archive>` writes the zip archive.
//! - `publish embed <published folder> <folder>` copies the app alone.
//! - `publish package-embed <that folder> <archive>` writes its zip archive, which has a size limit.

mod cards;
mod compress;
mod embed;
mod package;
mod palette;
mod single;

use cards::{Cards, Coverage};
use faultline_catalogue::CATALOGUE;
use faultline_scenario::catalogue::Catalogue;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs, io};

/// An error is a message for the person who runs the build.
type Outcome<T = ()> = Result<T, String>;

const USAGE: &str = "\
Usage: publish <built page> <card cache> <unsplit page> [--base https://… | --sample-cards]
       publish package <published folder> <archive>
       publish embed <published folder> <folder>
       publish package-embed <that folder> <archive>";

fn main() -> ExitCode {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let outcome = match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["package", folder, archive] => package::write(folder.as_ref(), archive.as_ref(), package::SITE),
        ["package-embed", folder, archive] => package::write(folder.as_ref(), archive.as_ref(), package::EMBED),
        ["embed", site, folder] => embed::write(site.as_ref(), folder.as_ref()),
        ["package" | "package-embed" | "embed", ..] => Err(USAGE.to_owned()),
        [folder, cache, unsplit] => publish(folder.as_ref(), cache.as_ref(), unsplit.as_ref(), None, Coverage::All),
        [folder, cache, unsplit, "--sample-cards"] => {
            publish(folder.as_ref(), cache.as_ref(), unsplit.as_ref(), None, Coverage::Sample)
        }
        [folder, cache, unsplit, "--base", base] if base.starts_with("https://") || base.starts_with("http://") => {
            let base = format!("{}/", base.trim_end_matches('/'));
            publish(folder.as_ref(), cache.as_ref(), unsplit.as_ref(), Some(&base), Coverage::All)
        }
        _ => Err(USAGE.to_owned()),
    };
    match outcome {
        Ok(summary) => {
            println!("{summary}");
            ExitCode::SUCCESS
        }
        Err(message) => {
            eprintln!("publish: {message}");
            ExitCode::FAILURE
        }
    }
}

fn publish(folder: &Path, cache: &Path, unsplit: &Path, base: Option<&str>, coverage: Coverage) -> Outcome<String> {
    // It has the app alone, so it comes before the static pages.
    single::write(folder, unsplit)?;
    let cards = Cards::new(folder, cache, coverage)?;
    let pages = faultline_site::write_with(Catalogue(CATALOGUE), folder, base, &|listed, run| cards.write(listed, run));
    let pages = pages.map_err(|failure| failure.to_string())?;
    Ok(format!("{}\n{pages}", cards.finish()?))
}

fn read(path: &Path) -> Outcome<String> {
    fs::read_to_string(path).map_err(|error| unreadable(path, &error))
}

fn save(path: &Path, text: &str) -> Outcome {
    fs::write(path, text).map_err(|error| unwritable(path, &error))
}

fn unreadable(path: &Path, error: &io::Error) -> String {
    format!("{} cannot be read: {error}.", path.display())
}

fn unwritable(path: &Path, error: &io::Error) -> String {
    format!("{} cannot be written: {error}.", path.display())
}

/// The names and paths of a folder's entries.
fn entries(folder: &Path) -> Outcome<Vec<(String, PathBuf)>> {
    let entries = fs::read_dir(folder).map_err(|error| unreadable(folder, &error))?;
    let named = |entry: fs::DirEntry| (entry.file_name().to_string_lossy().into_owned(), entry.path());
    Ok(entries.flatten().map(named).collect())
}

/// The only file in a folder with this prefix and suffix.
fn only(folder: &Path, prefix: &str, suffix: &str) -> Outcome<String> {
    let names = entries(folder)?.into_iter().map(|(name, _)| name);
    let mut found: Vec<String> = names.filter(|name| name.starts_with(prefix) && name.ends_with(suffix)).collect();
    match (found.pop(), found.is_empty()) {
        (Some(name), true) => Ok(name),
        _ => Err(format!("{} must have exactly one {prefix}…{suffix}.", folder.display())),
    }
}

/// Replaces a pattern that must occur exactly once.
fn replace_once(text: &str, from: &str, to: &str) -> Outcome<String> {
    match text.matches(from).count() {
        1 => Ok(text.replacen(from, to, 1)),
        count => Err(format!("`{from}` occurs {count} times in the build; expected once.")),
    }
}
