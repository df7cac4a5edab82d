//! Tests that `trunk build` and `trunk serve` give the whole product.

use crate::costs::Tier;
use crate::process::{Outcome, cargo_with, command, find, root, run, say, target};
use crate::runner::{self, Summary};
use crate::tools::{self, Program};
use crate::{browser, files, packages, phases, server, suites};
use std::env;
use std::ffi::OsString;
use std::net::{Ipv4Addr, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Command};
use std::thread;
use std::time::Duration;

const PACKAGE: &str = "trunk=0.21";

/// Runs the smoke tests on what each command gives.
pub fn test() -> Summary {
    let browser = browser::prepare()?;
    let path = phases::timed("Installing Trunk", install)?;
    let folder = target().join("trunk-site");
    let trunk = |subcommand: &str| {
        let mut trunk = command("trunk");
        trunk.env("PATH", &path).args([subcommand, "--skip-version-check", "--dist"]).arg(&folder);
        trunk
    };
    let files = suites::files("", &["journeys"])?;
    let smoke_tests = || browser.run_tests(&files, 1, &Program::OptimisedFaultline.path());

    phases::timed("trunk build", || run(&mut trunk("build")))?;
    let built = runner::run(Tier::Release, "trunk-build", smoke_tests().env("FAULTLINE_SITE_FOLDER", &folder))?;

    files::remove_folder(&folder)?;
    let port = server::free_port(0)?;
    let _server = phases::timed("trunk serve", || Serving::start(&mut trunk("serve"), port))?;
    let url = format!("http://127.0.0.1:{port}/");
    let served = runner::run(Tier::Release, "trunk-serve", smoke_tests().env("FAULTLINE_SITE", url))?;

    Ok(format!("{built}\n{served}"))
}

/// Returns a PATH with Trunk and wasm-bindgen.
fn install() -> Outcome<OsString> {
    tools::install_target()?;
    let trunk = packages::install_from_conda_forge("trunk", &[PACKAGE])?;
    if trunk.is_none() && find("trunk").is_none() {
        return Err("Trunk is missing. Install it, or micromamba, with which the tests install it.".to_owned());
    }

    let own = env::var_os("PATH").unwrap_or_default();
    let folders = trunk.into_iter().chain([install_bindgen()?]).chain(env::split_paths(&own));
    env::join_paths(folders).map_err(|error| format!("The PATH cannot be extended: {error}."))
}

/// Trunk would download it from GitHub, whereas the tests use only package registries.
fn install_bindgen() -> Outcome<PathBuf> {
    let lock = files::read_text(&root().join("Cargo.lock"))?;
    let version = lock.split_once("name = \"wasm-bindgen\"\nversion = \"").and_then(|(_, rest)| rest.split('"').next());
    let version = version.ok_or("Cargo.lock has no wasm-bindgen.")?;

    let prefix = root().join(format!(".tools/wasm-bindgen-{version}"));
    if !prefix.join(format!("bin/wasm-bindgen{}", env::consts::EXE_SUFFIX)).is_file() {
        say(&format!("Installing wasm-bindgen {version} from crates.io into .tools/"));
        let mut install = cargo_with("install wasm-bindgen-cli --bin wasm-bindgen --version");
        install.arg(version).arg("--root").arg(&prefix);

        // Most of its dependencies serve its other programs. Only the two that rewrite a module repay optimisation.
        for level in ["opt-level=0", "package.walrus.opt-level=1", "package.wasm-encoder.opt-level=1"] {
            install.args(["--config", &format!("profile.release.{level}")]);
        }
        run(&mut install)?;
    }
    Ok(prefix.join("bin"))
}

/// A running `trunk serve`.
struct Serving(Child);

impl Serving {
    /// Returns once it listens, which it does after its first build.
    fn start(trunk: &mut Command, port: u16) -> Outcome<Serving> {
        let child = trunk.args(["--port", &port.to_string()]).spawn();
        let mut serving = Serving(child.map_err(|error| format!("Trunk cannot be started: {error}."))?);

        while TcpStream::connect((Ipv4Addr::LOCALHOST, port)).is_err() {
            if !matches!(serving.0.try_wait(), Ok(None)) {
                return Err("`trunk serve` has ended.".to_owned());
            }
            thread::sleep(Duration::from_millis(500));
        }
        Ok(serving)
    }
}

impl Drop for Serving {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}
