//! `cargo xtask test` and `cargo xtask bench`. `docs/testing.md` describes the tiers.

use crate::browser::{self, Browser};
use crate::bundle::{self, Mode};
use crate::finish::Edition;
use crate::process::{Outcome, both, cargo, processors, root, run, run_observed, say, target};
use crate::server::Server;
use crate::tally::{Skips, Tally};
use crate::tools::Profile;
use crate::{build, files, npm, optimiser, packages, servers, tools};
use std::env;
use std::path::PathBuf;
use std::process::Command;

/// Native tests in a module of this name run only with `--full`.
const FULL_ONLY: &str = "slow::";
const TEST_SUFFIX: &str = ".test.mjs";
/// How the names of the npm package's test files begin.
const PACKAGE_TESTS: &str = "package";
/// Folders under `tests/browser`.
const SMOKE: &str = "smoke";
const MEASURED: &str = "measured";

/// Native tests, and browser smoke tests against the development server.
pub fn default_tier() -> Outcome {
    let browser = browser::prepare();
    tools::install_target()?;
    both(|| compile_native(Profile::Dev), || bundle::compile(Mode::Development))?;
    let (native, smoke) = both(|| Ok(quick_tests()), || smoke_tests(browser, Profile::Dev))?;
    report(vec![native, smoke])
}

/// Compiles the full tier, and meanwhile installs what its tests need, which mostly waits for the network and the disk.
pub fn prepare_full_tier() -> Outcome<Browser> {
    let install = || {
        packages::install(&[browser::missing_packages(), servers::missing_packages()].concat())?;
        optimiser::install()?;
        browser::install_generators()?;
        browser::prepare()
    };
    tools::install_target()?;
    let compile =
        || both(|| compile_native(Profile::Test), || bundle::compile(Mode::Release).and_then(|()| npm::compile()));
    Ok(both(install, compile)?.0)
}

/// The tests of the default tier and all others, on one optimised build.
pub fn full_tier() -> Outcome {
    let browser = prepare_full_tier()?;
    // Tests often wait for a server or for playback, which leaves the processors to the other half.
    let development = || {
        let native = native_tests(Profile::Test, &["--include-ignored"]);
        bundle::compile(Mode::Development)?;
        Ok((native, smoke_tests(Ok(browser.clone()), Profile::Test)?))
    };
    let release = || {
        build::assemble_release(Profile::Test, Edition::Test)?;
        build::pack(Profile::Test)?;
        Ok(release_tests(&browser, &all_files(&[])?))
    };
    let ((native, smoke), released) = both(development, release)?;
    report(vec![native, smoke, released])
}

/// Only the native tests of the default tier.
pub fn native() -> Outcome {
    report(vec![quick_tests()])
}

/// The default tier's tests of the protocol in the folder of this name.
pub fn protocol(folder: &str) -> Outcome {
    let crates = root().join("crates/protocols");
    let folder = folder.replace('-', "_");
    let is_family = |name: &String| crates.join(name).join("src").join(&folder).join("scenarios.toml").is_file();
    let family = files::names(&crates)?.into_iter().find(is_family);
    let family = family.ok_or_else(|| {
        format!("There is no protocol in crates/protocols/*/src/{folder}. Name its folder, such as redis_lock.")
    })?;
    let mut tests = cargo();
    tests.args([
        "test",
        "--package",
        &format!("faultline-{family}"),
        "--",
        "--skip",
        FULL_ONLY,
        &format!("{folder}::"),
    ]);
    report(vec![tallied("protocol", &mut tests)])
}

/// Browser tests of the release site: all, or the files with these names.
pub fn release_browser(names: &[&str]) -> Outcome {
    let files = all_files(names)?;
    if files.is_empty() {
        return Err("No file in tests/browser has that name.".to_owned());
    }
    let browser = browser::prepare()?;
    both(|| compile_native(Profile::Test), build::compile_release)?;
    build::assemble_release(Profile::Test, Edition::Test)?;
    prepare_package(&files, Profile::Test)?;
    report(vec![release_tests(&browser, &files)])
}

/// Repeats the measurements of `tests/browser/measured`, one file at a time, beside the release command line.
pub fn bench(names: &[&str]) -> Outcome {
    let files = test_files(MEASURED, names)?;
    if files.is_empty() {
        return Err("No file in tests/browser/measured has that name.".to_owned());
    }
    let browser = browser::prepare()?;
    build::build(None)?;
    prepare_package(&files, Profile::Dev)?;
    run(cargo().args(["build", "--release", "--bin", "faultline"]))?;
    let mut node = browser.run_tests(&files, 1, Profile::Dev);
    node.env("FAULTLINE_COMMAND", target().join(format!("release/faultline{}", env::consts::EXE_SUFFIX)));
    report(vec![tallied("benchmarks", node.env("FAULTLINE_BENCHMARK", "1"))])
}

/// Builds the npm package from `dist/`, if one of these files tests it.
fn prepare_package(files: &[PathBuf], tools: Profile) -> Outcome {
    if !files.iter().any(|file| file.file_name().is_some_and(|name| name.to_string_lossy().starts_with(PACKAGE_TESTS)))
    {
        return Ok(());
    }
    browser::install_generators()?;
    npm::compile()?;
    npm::pack(tools)
}

/// Compiles the native tests and every [`tools::Program`] in one invocation, so that they share their dependencies.
fn compile_native(profile: Profile) -> Outcome {
    say("Compiling the native tests");
    run(profile.cargo("build").args(["--workspace", "--exclude", "xtask", "--bins", "--tests"]))
}

fn smoke_tests(browser: Outcome<Browser>, profile: Profile) -> Outcome<Outcome<String>> {
    let server = Server::start(0, profile, target().join("test-site"))?;
    server.replace_site(|folder| build::assemble_development(profile, folder))?;
    let files = test_files(SMOKE, &[])?;
    Ok(match browser {
        Ok(browser) => tallied("smoke", browser.run_tests(&files, 1, profile).env("FAULTLINE_SITE", &server.url)),
        Err(reason) => match Skips::from_environment() {
            Skips::Any => Ok(format!("smoke: all skipped. {reason}")),
            Skips::Named(_) => Err(reason),
        },
    })
}

fn release_tests(browser: &Browser, files: &[PathBuf]) -> Outcome<String> {
    // One more than there are processors, because a test often waits for the next frame.
    tallied("browser", &mut browser.run_tests(files, processors() + 1, Profile::Test))
}

/// The native tests of the default tier.
fn quick_tests() -> Outcome<String> {
    native_tests(Profile::Dev, &["--skip", FULL_ONLY, "--skip", "release::"])
}

fn native_tests(profile: Profile, filter: &[&str]) -> Outcome<String> {
    tallied("native", profile.cargo("test").args(["--workspace", "--no-fail-fast", "--"]).args(filter))
}

fn tallied(name: &str, runner: &mut Command) -> Outcome<String> {
    say(&format!("Running the {name} tests"));
    let mut tally = Tally::default();
    let succeeded = run_observed(runner, |line| tally.add(line))?;
    tally.summary(name, succeeded, &Skips::from_environment())
}

fn report(summaries: Vec<Outcome<String>>) -> Outcome {
    summaries.iter().flatten().for_each(|summary| println!("{summary}"));
    let errors: Vec<String> = summaries.into_iter().filter_map(Result::err).collect();
    if errors.is_empty() { Ok(()) } else { Err(errors.join("\n")) }
}

/// The test files for the release site: all, or those with these names.
fn all_files(names: &[&str]) -> Outcome<Vec<PathBuf>> {
    Ok([test_files(MEASURED, names)?, test_files("", names)?].concat())
}

/// The test files of a folder under `tests/browser`: all, or those with these names. A name needs no path or suffix.
fn test_files(folder: &str, names: &[&str]) -> Outcome<Vec<PathBuf>> {
    let folder = browser::folder().join(folder);
    let is_named =
        |stem: &str| names.iter().any(|name| name.trim_end_matches(TEST_SUFFIX).rsplit('/').next() == Some(stem));
    let is_wanted =
        |file: &String| file.strip_suffix(TEST_SUFFIX).is_some_and(|stem| names.is_empty() || is_named(stem));
    Ok(files::names(&folder)?.into_iter().filter(is_wanted).map(|file| folder.join(file)).collect())
}
