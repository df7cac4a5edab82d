//! Builds, serves and tests Faultline. It has few dependencies, so that it starts quickly in a fresh checkout.

mod browser;
mod build;
mod builds;
mod bundle;
mod costs;
mod directives;
mod files;
mod finish;
mod fonts;
mod minify;
mod minimum_rust;
mod npm;
mod packages;
mod page_cache;
mod phases;
mod process;
mod runner;
mod serve;
mod server;
mod servers;
mod source;
mod split;
mod stopwatch;
mod suites;
mod tally;
mod test;
mod tools;
mod trunk;
mod watcher;

use process::Outcome;
use std::process::ExitCode;
use test::Selection;

const USAGE: &str = "\
cargo xtask serve [--port <number>] [--open]
    Builds the development site, and serves it on this machine. When a source changes, it rebuilds and reloads the page.
    Set FAULTLINE_NAMES=1 to keep the names of functions, for stack traces and profiles.
cargo xtask build [--base <URL>]
    Builds the release site into dist/. With the site's URL it adds absolute links, a site map and oEmbed.
    Set FAULTLINE_SOURCE to the source code's URL, and the front page and the manual link to it.
cargo xtask package
    Builds the release site and packs it into target/faultline-site.zip, to be unpacked into any static site.
    Also packs the app alone, for embeds, into target/faultline-embed.zip, and builds the npm package,
    target/faultline.tgz.
cargo xtask test
    Runs the quick native tests and the browser smoke tests. It reuses the build of `serve`.
cargo xtask test --slow [--no-run]
    Runs the rest of the merge gate: the optimised test program, and the user journeys on the development site.
    It installs missing system packages where it can. With --no-run it only installs and compiles.
cargo xtask test --release [<area>…] [--no-run]
    Runs the release tier, or some of its areas (docs/internals/testing.md). The area `site` builds the release site,
    and runs its user journeys and download limits.
cargo xtask test --full [--no-run]
    Runs all three tiers.
cargo xtask test <protocol folder>
    Runs the native tests of one protocol, such as redis_lock. It builds no other family.
cargo xtask test native
    Runs only the quick native tests.
cargo xtask test browser [<file>…]
    Runs only the browser tests of the release site: all, or the named files.
cargo xtask bench [<file>…]
    Measures frames, loading and searches in a browser (tests/browser/measured/).
cargo xtask install
    Installs the WebAssembly target, esbuild and the browser tests' npm packages. It installs no system package.";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match dispatch(&arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("\nerror: {message}");
            ExitCode::FAILURE
        }
    }
}

fn dispatch(arguments: &[&str]) -> Outcome {
    // A wrong URL is reported now, not at the end of a build.
    source::url()?;
    match arguments {
        ["serve", options @ ..] => serve::serve(options),
        ["build"] => build::build(None),
        ["build", "--base", url] if url.starts_with("https://") || url.starts_with("http://") => {
            build::build(Some(url))
        }
        ["build", "--base", ..] => {
            Err("`--base` takes the site's URL, such as https://example.org/faultline.".to_owned())
        }
        ["package"] => build::package(),
        ["test", "native"] => test::native(),
        ["test", protocol] if *protocol != "browser" && !protocol.starts_with('-') => test::protocol(protocol),
        ["test", words @ .., "--no-run"] => Selection::parse(words)?.prepare().inspect(|()| phases::print()),
        ["test", words @ ..] => Selection::parse(words)?.run(),
        ["bench", files @ ..] => test::bench(files),
        ["install"] => {
            tools::install_target()?;
            minify::install();
            browser::install_node_packages()
        }
        ["finish"] => finish::trunk_hook(),
        [] | ["help" | "--help" | "-h"] => {
            println!("{USAGE}");
            Ok(())
        }
        _ => Err(format!("`cargo xtask {}` is not a command. Usage:\n\n{USAGE}", arguments.join(" "))),
    }
}
