//! `cargo xtask serve`: builds the development site, serves it, and rebuilds it when a source changes.
//!
//! It prints its URL as soon as the app is built. It then compiles the native command line, which renders the chapters,
//! the course and the scenario pages. Until that has finished, these pages show a notice, and open by themselves
//! afterwards.

use crate::build;
use crate::builds::{self, Build};
use crate::process::{Outcome, command, root, run, say, target};
use crate::server::Server;
use crate::tools::Program;
use crate::watcher::Watcher;
use std::thread;
use std::time::Instant;

const PORT_PREFERRED: u16 = 8080;
/// Each build replaces this folder of `target/`, so it must not have the name of a Cargo profile.
const SITE_FOLDER: &str = "served-site";
const WATCHED: [&str; 11] = [
    "src",
    "crates",
    "static",
    "index.html",
    "Cargo.toml",
    "docs",
    "examples",
    "README.md",
    "README.zh-CN.md",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
];

pub fn serve(options: &[&str]) -> Outcome {
    let options = Options::parse(options)?;
    // Before the build, so that a port in use is reported at once.
    let start = |port| Server::start(port, target().join(SITE_FOLDER), Program::Faultline);
    let server = options.port.map_or_else(|| start(PORT_PREFERRED).or_else(|_| start(0)), start)?;

    say("Building the development site. The first build takes a few minutes.");
    let watcher = Watcher::start(&root(), &WATCHED)?;
    build_app(&server)?;
    say(&format!("Serving at {} until you press Ctrl-C. The page reloads when a source changes.", server.url));
    if options.open {
        open(&server.url);
    }
    build_renderer(&server);

    loop {
        watcher.wait()?;

        let start = Instant::now();
        match build_app(&server) {
            Ok(()) => {
                say(&format!("Rebuilt the app in {} s.", start.elapsed().as_secs()));
                build_renderer(&server);
            }
            Err(error) => say(&format!("{error} The previous build is still served.")),
        }
    }
}

/// Builds the page, the worker and the manual, none of which needs a native build of the product.
fn build_app(server: &Server) -> Outcome {
    builds::compile(&[Build::SiteTools, Build::DevelopmentModules])?;
    server.replace_site(build::assemble_development)
}

/// Builds the command line, which renders the static pages. The app stays usable meanwhile, and if this fails.
fn build_renderer(server: &Server) {
    say("Compiling the chapters and the course.");
    match builds::compile(&[Build::Renderer]).and_then(|()| server.enable_rendering()) {
        Ok(()) => say(&format!("The whole site is ready at {}", server.url)),
        Err(error) => say(&format!("{error} The chapters and the course are unavailable until the next change.")),
    }
}

fn open(url: &str) {
    let opener: &[&str] = match std::env::consts::OS {
        "macos" => &["open"],
        "windows" => &["cmd", "/c", "start"],
        _ => &["xdg-open"],
    };
    let mut open = command(opener[0]);
    open.args(&opener[1..]).arg(url);
    // Some openers return only when the browser is closed.
    thread::spawn(move || run(&mut open).inspect_err(|error| say(&format!("No browser was opened: {error}"))));
}

struct Options {
    port: Option<u16>,
    open: bool,
}

impl Options {
    fn parse(mut words: &[&str]) -> Outcome<Self> {
        let mut options = Self { port: None, open: false };
        loop {
            words = match words {
                [] => return Ok(options),
                ["--open", rest @ ..] => {
                    options.open = true;
                    rest
                }
                ["--port", port, rest @ ..] => {
                    let number = port.parse().ok().filter(|number| *number != 0);
                    options.port = Some(number.ok_or(format!("`{port}` is not a port: give a number up to 65535."))?);
                    rest
                }
                [word, ..] => {
                    return Err(format!("Unknown option `{word}`; expected --port <number> or --open."));
                }
            };
        }
    }
}
