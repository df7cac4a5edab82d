//! `cargo xtask test` and `cargo xtask bench`. `docs/internals/testing.md` describes the tiers.

use crate::browser::Browser;
use crate::builds::{self, Build, QUICK_TESTS, SLOW_TESTS, TOOL_TESTS};
use crate::bundle::Edition;
use crate::costs::{self, Tier};
use crate::process::{Outcome, both, cargo_with, find, processors, root, run, target};
use crate::runner::{self, Summary, report};
use crate::server::Server;
use crate::suites::{self, Check, JOURNEYS, MEASURED, SITE, SMOKE, Tests};
use crate::tally::Skips;
use crate::tools::Program;
use crate::{browser, build, files, minify, minimum_rust, npm, packages, phases, servers, trunk};
use std::env;
use std::path::PathBuf;

/// In the slow tier's program, the tests in modules of this name belong to the release tier.
const RELEASE_MODULE: &str = "release::";

/// The tests that a command runs.
#[derive(Default)]
pub struct Selection {
    quick: bool,
    slow: bool,
    /// The release tier's browser tests of the release site.
    files: Vec<PathBuf>,
    /// The rest of the release tier.
    checks: Vec<Check>,
}

impl Selection {
    pub fn parse(words: &[&str]) -> Outcome<Selection> {
        let none = Selection::default();
        match words {
            [] => Ok(Selection { quick: true, ..none }),
            ["--slow"] => Ok(Selection { slow: true, ..none }),
            ["--release", areas @ ..] => none.with_areas(areas),
            ["--full"] => Selection { quick: true, slow: true, ..none }.with_areas(&[]),
            ["browser"] => Ok(Selection { checks: Vec::new(), ..none.with_areas(&[])? }),
            ["browser", names @ ..] => none.with_files(names),
            _ => Err(format!("`{}` selects no tests. `cargo xtask help` lists the options.", words.join(" "))),
        }
    }

    fn with_areas(mut self, names: &[&str]) -> Outcome<Selection> {
        for area in suites::areas(names)? {
            match area.tests {
                Tests::Site => self.files.extend(suites::files("", &[JOURNEYS, SITE].concat())?),
                Tests::Browser(names) => self.files.extend(suites::files("", names)?),
                Tests::Measured => self.files.extend(suites::files(MEASURED, &[])?),
                Tests::Other(check) => self.checks.push(check),
            }
        }
        Ok(self)
    }

    fn with_files(mut self, names: &[&str]) -> Outcome<Selection> {
        self.files.extend(suites::files(MEASURED, names)?);
        self.files.extend(suites::files("", names)?);
        if self.files.is_empty() { Err("No file in tests/browser has that name.".to_owned()) } else { Ok(self) }
    }

    fn tiers(&self) -> Vec<Tier> {
        let has_release = !self.files.is_empty() || !self.checks.is_empty();
        let tiers = [(Tier::Quick, self.quick), (Tier::Slow, self.slow), (Tier::Release, has_release)];
        tiers.into_iter().filter(|(_, is_selected)| *is_selected).map(|(tier, _)| tier).collect()
    }

    /// The program that has the conformance tests, of both the slow and the release tier.
    fn needs_slow_program(&self) -> bool {
        self.slow || self.checks.contains(&Check::LongTests)
    }

    pub fn builds(&self) -> Vec<Build> {
        let has_development_site = self.quick || self.slow;
        let has_release_site = !self.files.is_empty();
        let builds = [
            (Build::DevelopmentModules, has_development_site),
            (Build::SiteTools, has_development_site || has_release_site),
            (Build::QuickTests, self.quick),
            (Build::SlowTests, self.needs_slow_program()),
            (Build::ReleaseModules, has_release_site),
            (Build::Publisher, has_release_site),
            (Build::OptimisedCommandLine, has_release_site || self.checks.contains(&Check::Trunk)),
            (Build::NpmModule, suites::need_package(&self.files)),
        ];
        builds.into_iter().filter(|(_, is_needed)| *is_needed).map(|(build, _)| build).collect()
    }

    /// Compiles the tests, and meanwhile installs what they need, which mostly waits for the network and the disk.
    pub fn prepare(&self) -> Outcome {
        both(|| phases::timed("Installing", || self.install()), || builds::compile(&self.builds())).map(drop)
    }

    /// The quick tier installs no system package.
    fn install(&self) -> Outcome {
        if !self.needs_slow_program() && self.files.is_empty() && !self.checks.contains(&Check::Trunk) {
            return Ok(());
        }

        let mut missing = browser::missing_packages();
        if self.needs_slow_program() {
            servers::install_mysql();
            missing.extend(servers::missing_packages());
        }
        if suites::need_firefox(&self.files) {
            missing.extend(browser::missing_firefox());
        }
        if suites::need_spin(&self.files) && find("spin").is_none() {
            missing.push("spin");
        }
        packages::install(&missing)?;

        // These need npm, which may only just have been installed.
        if !self.files.is_empty() {
            minify::install();
        }
        if suites::need_package(&self.files) {
            browser::install_generators()?;
        }
        browser::install_node_packages()
    }

    pub fn run(&self) -> Outcome {
        self.prepare()?;
        let mut tiers = self.tiers();
        tiers.iter().try_for_each(|tier| tier.reset())?;

        let mut summaries = Vec::new();
        if self.quick {
            summaries.extend(side_by_side(quick_tests, smoke_tests)?);
        }
        if self.slow {
            summaries.extend(side_by_side(slow_tests, journeys)?);
            summaries.push(costs::check_budget());
        }
        if !self.files.is_empty() {
            summaries.push(release_site_tests(&self.files));
        }
        // One at a time, because each rebuilds the command line in its own way.
        summaries.extend(self.checks.iter().map(|check| run_check(*check)));

        // The slow tier ends the gate, so it reports on all of it.
        if self.slow && !self.quick {
            tiers.push(Tier::Quick);
        }
        phases::print();
        costs::print_slowest(&tiers);
        report(summaries)
    }
}

/// Tests often wait for a server or for playback, which leaves the processors to the other group.
fn side_by_side(native: fn() -> Summary, browser: fn() -> Summary) -> Outcome<[Summary; 2]> {
    both(|| Ok(native()), || Ok(browser())).map(Into::into)
}

/// Only the quick native tests.
pub fn native() -> Outcome {
    Tier::Quick.reset()?;
    report(vec![quick_tests()])
}

/// The quick tests of the protocol in the folder of this name.
pub fn protocol(folder: &str) -> Outcome {
    let families = root().join("crates/protocols");
    let folder = folder.replace('-', "_");
    let is_family = |name: &String| families.join(name).join("src").join(&folder).join("scenarios.toml").is_file();
    let family = files::names(&families)?.into_iter().find(is_family).ok_or_else(|| {
        format!("There is no protocol in crates/protocols/*/src/{folder}. Name its folder, such as redis_lock.")
    })?;

    Tier::Quick.reset()?;
    let tests = format!("test --package faultline-{family}");
    report(vec![runner::native(Tier::Quick, "protocol", &tests, &[&format!("{folder}::")])])
}

/// Repeats the measurements of `tests/browser/measured`, one file at a time, beside the published command line.
pub fn bench(names: &[&str]) -> Outcome {
    let files = suites::files(MEASURED, names)?;
    if files.is_empty() {
        return Err("No file in tests/browser/measured has that name.".to_owned());
    }

    let browser = browser::prepare()?;
    if suites::need_package(&files) {
        browser::install_generators()?;
        build::package()?;
    } else {
        build::build(None)?;
    }
    run(&mut cargo_with("build --profile dist --package faultline"))?;

    Tier::Release.reset()?;
    let command_line = target().join(format!("dist/faultline{}", env::consts::EXE_SUFFIX));
    let mut node = browser.run_tests(&files, 1, &command_line);
    report(vec![runner::run(Tier::Release, "benchmarks", node.env("FAULTLINE_BENCHMARK", "1"))])
}

fn quick_tests() -> Summary {
    runner::native(Tier::Quick, "native", QUICK_TESTS, &[])
}

fn slow_tests() -> Summary {
    runner::native(Tier::Slow, "slow", SLOW_TESTS, &["--skip", RELEASE_MODULE])
}

fn run_check(check: Check) -> Summary {
    match check {
        Check::LongTests => runner::native(Tier::Release, "release", SLOW_TESTS, &["--ignored", RELEASE_MODULE]),
        Check::BuildTools => runner::native(Tier::Release, "build-tools", TOOL_TESTS, &[]),
        Check::Trunk => trunk::test(),
        Check::MinimumRust => minimum_rust::check(),
    }
}

fn smoke_tests() -> Summary {
    match (browser::prepare(), Skips::from_environment()) {
        (Ok(browser), _) => development_site_tests(&browser, Tier::Quick, "smoke", SMOKE, Program::Faultline),
        (Err(reason), Skips::Any) => Ok(format!("smoke: all skipped. {reason}")),
        (Err(reason), Skips::Named(_)) => Err(reason),
    }
}

fn journeys() -> Summary {
    development_site_tests(&browser::prepare()?, Tier::Slow, "journeys", JOURNEYS, Program::OptimisedFaultline)
}

fn development_site_tests(browser: &Browser, tier: Tier, name: &str, files: &[&str], renderer: Program) -> Summary {
    let folder = target().join("test-site");
    let server = Server::start(0, folder.clone(), renderer)?;
    phases::timed("Assembling the development site", || {
        server.replace_site(build::assemble_development)?;
        server.enable_rendering()
    })?;

    let mut node = browser.run_tests(&suites::files("", files)?, processors(), &renderer.path());
    runner::run(tier, name, node.env("FAULTLINE_SITE", &server.url).env("FAULTLINE_SITE_FOLDER", folder))
}

fn release_site_tests(files: &[PathBuf]) -> Summary {
    let browser = browser::prepare()?;
    phases::timed("Assembling the release site", || {
        build::assemble_release(Edition::Test)?;
        build::archive()?;
        if suites::need_package(files) { npm::pack() } else { Ok(()) }
    })?;

    // Running the slow tier puts its own command line, which has no rasteriser, in the same place.
    builds::compile(&[Build::OptimisedCommandLine])?;

    // One more than there are processors, because a test often waits for the next frame.
    let mut node = browser.run_tests(files, processors() + 1, &Program::OptimisedFaultline.path());
    runner::run(Tier::Release, "browser", &mut node)
}
