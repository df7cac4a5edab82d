//! Assigns each browser test to a tier, and to an area within the release tier.
//!
//! # The areas
//!
//! - `site`: the smoke tests, user journeys and digests on the release site, where every scenario is also opened; its
//!   chunks and download limits.
//! - `catalogue`: natively, every scenario's exports, panels, suggestions and time window; sandboxes at their limits;
//!   the comparisons' figures; the longest searches and their fixes; the course's correct answers.
//! - `pictures`: labels, charts, logs, rings and tables at several screen sizes; every scenario's steps in real fonts.
//! - `player`: the run's page, accessibility, phones, the fault menu, Live's controls, dragging the playhead and
//!   interrupted renders.
//! - `searches`: each search's controls and results, and the loop from a counterexample to its fix for every protocol.
//! - `programs`: the editor, databases, and programs in each view.
//! - `sharing`: the share dialog, exports, talks, frames, the custom element, posters, blog themes and the single-file
//!   page.
//! - `pages`: the front page, every chapter, every scenario's page, the manual, puzzles, offline use, scroll positions,
//!   backups and redeployments.
//! - `tools`: the course, the history checker, the shop and the SQL page.
//! - `npm`: the packed tarball, installed without a network. The tests compare its commands with the native ones, run
//!   the GitHub Action's script and Pyright, and build and visit a blog with each set-up of `docs/guide/npm.md`.
//! - `browsers`: the smoke tests and Live's sandboxes in Firefox; the themes and the notice in older browsers,
//!   simulated in Chromium.
//! - `benchmarks`: each browser benchmark once, for its assertions.
//! - `build-tools`: the unit tests of the splitter and the publisher.
//! - `trunk`: the smoke tests on what `trunk build` and `trunk serve` give.
//! - `minimum-rust`: `cargo check` of every library and program with the `rust-version` of `Cargo.toml`.

use crate::process::Outcome;
use crate::{browser, files};
use std::path::PathBuf;

const SUFFIX: &str = ".test.mjs";

/// The benchmarks' folder under `tests/browser`.
pub const MEASURED: &str = "measured";

/// The quick tier, on the development site.
pub const SMOKE: &[&str] = &["development-server", "journeys"];

/// The slow tier, on the development site: the digests and the main user journeys.
pub const JOURNEYS: &[&str] = &[
    "digests",
    "drafts",
    "live",
    "notices",
    "playground",
    "rig",
    "sleeps",
    "sql",
    "sql-loops",
    "steps",
    "stored",
    "verdicts",
];

/// The smoke tests, and what only the release site has: its chunks, its download limits and a fast worker.
pub const SITE: &[&str] =
    &["chunks", "composed-chunks", "downloads", "journeys", "page", "whole-searches", "worker-download"];

/// A part of the release tier that can be run alone.
pub struct Area {
    pub name: &'static str,
    pub tests: Tests,
}

pub enum Tests {
    /// The gate's journeys again, and [`SITE`], on the release site.
    Site,
    /// These files of `tests/browser`, on the release site.
    Browser(&'static [&'static str]),
    /// The benchmarks, each once, for their assertions.
    Measured,
    Other(Check),
}

/// What the release tier checks without the release site.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Check {
    /// The tests of `tests/slow.rs` in modules named `release`.
    LongTests,
    /// The unit tests of the splitter and the publisher.
    BuildTools,
    Trunk,
    MinimumRust,
}

pub const AREAS: &[Area] = &[
    Area { name: "site", tests: Tests::Site },
    Area { name: "catalogue", tests: Tests::Other(Check::LongTests) },
    Area {
        name: "pictures",
        tests: Tests::Browser(&[
            "charts",
            "live-geometry",
            "live-geometry-sideways",
            "live-geometry-wide",
            "logs",
            "look",
            "replication",
            "ring",
            "steps-geometry",
            "story",
            "views",
        ]),
    },
    Area {
        name: "player",
        tests: Tests::Browser(&[
            "access",
            "document",
            "fault-menu",
            "hidden",
            "live-controls",
            "next",
            "phone",
            "return",
            "scrubber",
            "slow-renders",
            "standing",
        ]),
    },
    Area {
        name: "searches",
        tests: Tests::Browser(&["comparison", "default-search", "explore", "found", "loop", "memory", "ways"]),
    },
    Area {
        name: "programs",
        tests: Tests::Browser(&["catalogue-programs", "databases", "editor", "editor-input", "programs"]),
    },
    Area {
        name: "sharing",
        tests: Tests::Browser(&[
            "composer",
            "element",
            "embed",
            "embed-shape",
            "exports",
            "figure",
            "image-fonts",
            "outlets",
            "own-code",
            "present",
            "share",
            "single",
            "themes",
        ]),
    },
    Area {
        name: "pages",
        tests: Tests::Browser(&[
            "arrived",
            "backup",
            "chapter-phone",
            "chapters",
            "front",
            "hosting",
            "interview",
            "manual",
            "offline",
            "pages",
            "puzzles",
            "redeploy",
            "scroll",
        ]),
    },
    Area { name: "tools", tests: Tests::Browser(&["course", "history", "shop", "sql-page"]) },
    Area { name: "npm", tests: Tests::Browser(&["package", "package-action", "package-blogs", "package-plugins"]) },
    Area { name: "browsers", tests: Tests::Browser(&["firefox", "older-browsers"]) },
    Area { name: "benchmarks", tests: Tests::Measured },
    Area { name: "build-tools", tests: Tests::Other(Check::BuildTools) },
    Area { name: "trunk", tests: Tests::Other(Check::Trunk) },
    Area { name: "minimum-rust", tests: Tests::Other(Check::MinimumRust) },
];

/// The areas with these names, or all if there is no name.
pub fn areas(names: &[&str]) -> Outcome<Vec<&'static Area>> {
    let known: Vec<&str> = AREAS.iter().map(|area| area.name).collect();
    if let Some(unknown) = names.iter().find(|name| !known.contains(name)) {
        return Err(format!("`{unknown}` is not an area; expected one of {}.", known.join(", ")));
    }
    Ok(AREAS.iter().filter(|area| names.is_empty() || names.contains(&area.name)).collect())
}

/// The test files of a folder under `tests/browser`: all, or those with these names. A name needs no path or suffix.
pub fn files(folder: &str, names: &[&str]) -> Outcome<Vec<PathBuf>> {
    let folder = browser::folder().join(folder);
    let is_named = |stem: &str| names.iter().any(|name| name.trim_end_matches(SUFFIX).rsplit('/').next() == Some(stem));
    let is_wanted = |file: &String| file.strip_suffix(SUFFIX).is_some_and(|stem| names.is_empty() || is_named(stem));
    Ok(files::names(&folder)?.into_iter().filter(is_wanted).map(|file| folder.join(file)).collect())
}

/// Whether one of these files tests the npm package.
pub fn need_package(files: &[PathBuf]) -> bool {
    let mut names = files.iter().filter_map(|file| file.file_name()).map(|name| name.to_string_lossy());
    names.any(|name| name.starts_with("package") || name.starts_with("features"))
}

/// Whether one of these files runs in Firefox.
pub fn need_firefox(files: &[PathBuf]) -> bool {
    files.iter().any(|file| file.ends_with(format!("firefox{SUFFIX}")))
}

/// Whether one of these files runs the SPIN model checker.
pub fn need_spin(files: &[PathBuf]) -> bool {
    files.iter().any(|file| file.ends_with(format!("spin{SUFFIX}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_browser_test_is_in_a_suite() {
        let mut names = [SMOKE, JOURNEYS, SITE].concat();
        for area in AREAS {
            if let Tests::Browser(files) = area.tests {
                names.extend(files);
            }
        }

        let mut listed: Vec<PathBuf> =
            names.iter().map(|name| browser::folder().join(format!("{name}{SUFFIX}"))).collect();
        listed.sort();
        listed.dedup();
        assert_eq!(listed, files("", &[]).unwrap());
    }

    #[test]
    fn areas_are_chosen_by_name() {
        let names = |chosen| areas(chosen).map(|areas| areas.iter().map(|area| area.name).collect::<Vec<_>>());

        assert_eq!(names(&["npm"]).unwrap(), ["npm"]);
        assert_eq!(names(&[]).unwrap().len(), AREAS.len());
        assert!(names(&["picture"]).unwrap_err().contains("expected one of site, catalogue"));
    }
}
