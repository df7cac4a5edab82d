//! What the browser tests need: Node with its packages, the browsers, and fonts for both languages.

use crate::process::{Outcome, command, find, output, root, run, say};
use crate::{files, packages};
use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The first version with `--test-concurrency` and `--test-reporter`. Debian 12 ships a later 18.x.
const NODE_MIN: (u32, u32) = (18, 19);
const NODE_WITH_TIMEOUT: (u32, u32) = (20, 11);
const TEST_TIME_MS_MAX: u32 = 1_200_000;
/// What the blog tests need from conda-forge. Astro needs a newer Node than the other tests.
const GENERATOR_PACKAGES: [&str; 3] = ["nodejs=24", "hugo=0.162", "mkdocs=1.6"];
/// The headless shell comes first: it opens a new profile, as every test does, in half the time.
const CHROMIUM_NAMES: [&str; 6] =
    ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome-stable", "google-chrome", "chrome"];
const CHROMIUM_VARIABLE: &str = "FAULTLINE_CHROMIUM";
#[cfg(target_os = "macos")]
const CHROMIUM_PLACES: [&str; 2] = [
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
];
#[cfg(not(target_os = "macos"))]
const CHROMIUM_PLACES: [&str; 0] = [];

#[derive(Clone)]
pub struct Browser {
    node: Node,
    chromium: PathBuf,
}

#[derive(Clone)]
struct Node {
    program: PathBuf,
    version: (u32, u32),
}

impl Browser {
    /// The command that runs these test files with Node's test runner. They compare the page's results with those of
    /// `command_line`.
    pub fn run_tests(&self, files: &[PathBuf], concurrency: usize, command_line: &Path) -> Command {
        let mut node = command(&self.node.program);
        node.current_dir(folder()).env(CHROMIUM_VARIABLE, &self.chromium);
        node.env("FAULTLINE_COMMAND", command_line);
        node.args(["--test", "--test-reporter=spec", &format!("--test-concurrency={concurrency}")]);
        if self.node.version >= NODE_WITH_TIMEOUT {
            // A browser that hangs should cost minutes, not the rest of the day.
            node.arg(format!("--test-timeout={TEST_TIME_MS_MAX}"));
        }
        node.args(files);
        node
    }
}

pub fn folder() -> PathBuf {
    root().join("tests/browser")
}

/// Finds Node and Chromium, and installs the tests' npm packages under the project. It installs no system package.
pub fn prepare() -> Outcome<Browser> {
    let node = node().ok_or(format!(
        "The browser tests need Node {}.{} or newer and npm. Install them from https://nodejs.org.",
        NODE_MIN.0, NODE_MIN.1
    ))?;
    let chromium = chromium().ok_or(format!(
        "The browser tests need Chromium or Chrome. Install one, or set {CHROMIUM_VARIABLE} to its program."
    ))?;
    if !has_chinese_fonts() {
        say("No font for Chinese was found: screenshots will show boxes. Install Noto Sans CJK.");
    }
    install_node_packages()?;
    Ok(Browser { node, chromium })
}

/// The Debian packages of the missing tools.
pub fn missing_packages() -> Vec<&'static str> {
    let mut packages = Vec::new();
    if node().is_none() {
        packages.extend(["nodejs", "npm"]);
    }
    if chromium().is_none() {
        packages.push("chromium-headless-shell");
    }
    if !has_chinese_fonts() {
        packages.extend(["fontconfig", "fonts-noto-cjk"]);
    }
    packages
}

/// Firefox's Debian package, unless `tests/browser/lib/firefox.mjs` will find the browser.
pub fn missing_firefox() -> Option<&'static str> {
    let is_found =
        env::var_os("FAULTLINE_FIREFOX").is_some() || find("firefox").or_else(|| find("firefox-esr")).is_some();
    (!is_found).then_some("firefox-esr")
}

fn node() -> Option<Node> {
    find("npm")?;
    let program = find("node")?;
    let text = output(command(&program).arg("--version"))?;
    let mut numbers = text.trim().trim_start_matches('v').split('.').map_while(|number| number.parse::<u32>().ok());
    let version = (numbers.next()?, numbers.next()?);
    (version >= NODE_MIN).then_some(Node { program, version })
}

fn chromium() -> Option<PathBuf> {
    let named = env::var_os(CHROMIUM_VARIABLE).map(PathBuf::from);
    let usual = || CHROMIUM_PLACES.iter().map(PathBuf::from).find(|place| place.is_file());
    named.or_else(|| CHROMIUM_NAMES.iter().find_map(|name| find(name))).or_else(usual)
}

/// Checked only on Linux: other systems ship with Chinese fonts.
fn has_chinese_fonts() -> bool {
    let fonts = || output(command(find("fc-list")?).arg(":lang=zh-cn"));
    !cfg!(target_os = "linux") || fonts().is_some_and(|fonts| !fonts.is_empty())
}

pub fn install_node_packages() -> Outcome {
    install_locked(&folder())
}

/// Installs the site generators and the language server with which the npm package is tested.
pub fn install_generators() -> Outcome {
    // The tests put these programs first on their PATH.
    if packages::install_from_conda_forge("generators", &GENERATOR_PACKAGES)?.is_none() {
        say(&format!(
            "There is no micromamba, so the blog tests need these on the PATH: {}",
            GENERATOR_PACKAGES.join(" ")
        ));
    }
    install_locked(&folder().join("generators"))
}

/// Runs `npm ci` in a folder if its lock file has changed since the last install.
fn install_locked(folder: &Path) -> Outcome {
    let lock = files::read_text(&folder.join("package-lock.json"))?;
    let installed = folder.join("node_modules/.installed-lock.json");
    if files::read_text(&installed).is_ok_and(|earlier| earlier == lock) {
        return Ok(());
    }
    say(&format!("Installing the npm packages of {}", folder.display()));
    let npm = find("npm").ok_or("npm was not found. Install it.")?;
    let install = || run(command(&npm).current_dir(folder).args(["ci", "--no-audit", "--no-fund"]));
    // npm does not retry a download that breaks off.
    install().or_else(|_| install())?;
    files::write(&installed, lock)
}
