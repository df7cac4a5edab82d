//! `cargo xtask test` and `cargo xtask bench`. `docs/internals/testing.md` describes the tiers.

use crate::bundle::{self, Edition};
use crate::process::{Outcome, both, cargo, find, processors, root, run, run_observed, say, target};
use crate::server::Server;
use crate::suites::{self, JOURNEYS, MEASURED, SMOKE, Tests};
use crate::tally::{Skips, Tally};
use crate::{browser, build, files, npm, packages, servers};
use std::env;
use std::path::PathBuf;
use std::process::Command;

/// Native tests in modules of these names belong to those tiers.
const SLOW: &str = "slow::";
const RELEASE: &str = "release::";
/// Filters out the other tiers, whose tests would count as skipped.
const QUICK_ONLY: [&str; 4] = ["--skip", SLOW, "--skip", RELEASE];

/// The line that sums up a group of tests, as an error if one failed.
type Summary = Outcome<String>;

/// The tests that a command runs.
#[derive(Default)]
pub struct Selection {
    /// Whether it has the quick native tests, and the smoke tests of the development site.
    quick: bool,
    /// Filters for the other native tests.
    modules: Vec<&'static str>,
    /// The browser tests of the release site.
    files: Vec<PathBuf>,
}

impl Selection {
    pub fn parse(words: &[&str]) -> Outcome<Selection> {
        let none = Selection::default();
        let quick = Selection { quick: true, ..Selection::default() };
        match words {
            [] => Ok(quick),
            ["--slow"] => none.with_slow_tier(),
            ["--release", areas @ ..] => none.with_areas(areas),
            ["--full"] => quick.with_slow_tier()?.with_areas(&[]),
            ["browser"] => Ok(Selection { modules: Vec::new(), ..none.with_slow_tier()?.with_areas(&[])? }),
            ["browser", names @ ..] => none.with_files(names),
            _ => Err(format!("`{}` selects no tests. `cargo xtask help` lists the options.", words.join(" "))),
        }
    }

    fn with_slow_tier(mut self) -> Outcome<Selection> {
        self.modules.push(SLOW);
        self.files.extend(suites::files("", JOURNEYS)?);
        Ok(self)
    }

    fn with_areas(mut self, names: &[&str]) -> Outcome<Selection> {
        for area in suites::areas(names)? {
            match area.tests {
                Tests::Native => self.modules.push(RELEASE),
                Tests::Browser(names) => self.files.extend(suites::files("", names)?),
                Tests::Measured => self.files.extend(suites::files(MEASURED, &[])?),
            }
        }
        Ok(self)
    }

    fn with_files(mut self, names: &[&str]) -> Outcome<Selection> {
        self.files.extend(suites::files(MEASURED, names)?);
        self.files.extend(suites::files("", names)?);
        if self.files.is_empty() { Err("No file in tests/browser has that name.".to_owned()) } else { Ok(self) }
    }

    /// Compiles the tests, and meanwhile installs what they need, which mostly waits for the network and the disk.
    pub fn prepare(&self) -> Outcome {
        both(|| self.install(), || both(compile_native, || self.compile_modules())).map(drop)
    }

    fn install(&self) -> Outcome {
        if self.files.is_empty() {
            return Ok(());
        }

        let mut missing = browser::missing_packages();
        if self.modules.contains(&SLOW) {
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
        build::install_tools();
        if suites::need_package(&self.files) {
            browser::install_generators()?;
        }
        browser::install_node_packages()
    }

    fn compile_modules(&self) -> Outcome {
        if self.quick {
            bundle::compile(Edition::Development)?;
        }
        if !self.files.is_empty() {
            bundle::compile(Edition::Test)?;
        }
        if suites::need_package(&self.files) {
            npm::compile()?;
        }
        Ok(())
    }

    pub fn run(&self) -> Outcome {
        self.prepare()?;

        // Tests often wait for a server or for playback, which leaves the processors to the other half.
        let (native, browser) = both(|| Ok(self.run_native()), || Ok(self.run_in_browser()))?;
        report([native, browser].concat())
    }

    fn run_native(&self) -> Vec<Summary> {
        let quick = self.quick.then(|| native_tests("native", &QUICK_ONLY));
        let others = self
            .modules
            .iter()
            .map(|module| native_tests(module.trim_end_matches(':'), &["--include-ignored", module]));
        quick.into_iter().chain(others).collect()
    }

    fn run_in_browser(&self) -> Vec<Summary> {
        let smoke = self.quick.then(smoke_tests);
        let site = (!self.files.is_empty()).then(|| site_tests(&self.files));
        smoke.into_iter().chain(site).collect()
    }
}

/// Only the quick native tests.
pub fn native() -> Outcome {
    report(vec![native_tests("native", &QUICK_ONLY)])
}

/// The quick tests of the protocol in the folder of this name.
pub fn protocol(folder: &str) -> Outcome {
    let families = root().join("crates/protocols");
    let folder = folder.replace('-', "_");
    let is_family = |name: &String| families.join(name).join("src").join(&folder).join("scenarios.toml").is_file();
    let family = files::names(&families)?.into_iter().find(is_family).ok_or_else(|| {
        format!("There is no protocol in crates/protocols/*/src/{folder}. Name its folder, such as redis_lock.")
    })?;

    let mut tests = cargo();
    tests.args(["test", "--package", &format!("faultline-{family}"), "--", &format!("{folder}::")]).args(QUICK_ONLY);
    report(vec![tallied("protocol", &mut tests)])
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
    run(cargo().args(["build", "--profile", "dist", "--package", "faultline"]))?;

    let mut node = browser.run_tests(&files, 1);
    node.env("FAULTLINE_COMMAND", target().join(format!("dist/faultline{}", env::consts::EXE_SUFFIX)));
    report(vec![tallied("benchmarks", node.env("FAULTLINE_BENCHMARK", "1"))])
}

/// Compiles the native tests and every [`crate::tools::Program`] in one invocation, so that they share their dependencies.
fn compile_native() -> Outcome {
    say("Compiling the native tests");
    run(cargo().args(["build", "--profile", "test", "--workspace", "--exclude", "xtask", "--bins", "--tests"]))
}

fn native_tests(name: &str, filter: &[&str]) -> Summary {
    tallied(name, cargo().args(["test", "--no-fail-fast", "--"]).args(filter))
}

fn smoke_tests() -> Summary {
    let server = Server::start(0, target().join("test-site"))?;
    server.replace_site(build::assemble_development)?;
    server.enable_rendering()?;

    let files = suites::files("", SMOKE)?;
    match (browser::prepare(), Skips::from_environment()) {
        (Ok(browser), _) => tallied("smoke", browser.run_tests(&files, 1).env("FAULTLINE_SITE", &server.url)),
        (Err(reason), Skips::Any) => Ok(format!("smoke: all skipped. {reason}")),
        (Err(reason), Skips::Named(_)) => Err(reason),
    }
}

fn site_tests(files: &[PathBuf]) -> Summary {
    let browser = browser::prepare()?;
    build::assemble_release(Edition::Test)?;
    build::archive()?;
    if suites::need_package(files) {
        npm::pack()?;
    }

    // One more than there are processors, because a test often waits for the next frame.
    tallied("browser", &mut browser.run_tests(files, processors() + 1))
}

fn tallied(name: &str, runner: &mut Command) -> Summary {
    say(&format!("Running the {name} tests"));
    let mut tally = Tally::default();
    let succeeded = run_observed(runner, |line| tally.add(line))?;
    tally.summary(name, succeeded, &Skips::from_environment())
}

fn report(summaries: Vec<Summary>) -> Outcome {
    summaries.iter().flatten().for_each(|summary| println!("{summary}"));
    let errors: Vec<String> = summaries.into_iter().filter_map(Result::err).collect();
    if errors.is_empty() { Ok(()) } else { Err(errors.join("\n")) }
}
