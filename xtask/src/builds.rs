//! Every compilation that `cargo xtask` starts. The tests pin those of the merge gate, because each one costs it minutes.
//!
//! | Cargo profile | Builds |
//! | --- | --- |
//! | `dev` | the command line of `serve`, the build tools, the publisher of the release site's static pages, and the quick tests |
//! | `site` | the development page and worker |
//! | `optimised` | the slow tests, and the command line that the release tier runs |
//! | `page`, `worker` | the release page; the release worker and the npm package |
//! | `release`, `dist` | the installed and the published command line |
//!
//! The release page is optimised for size and the release worker for speed, both with LTO.

#[cfg(test)]
mod tests;

use crate::bundle::{self, Edition};
use crate::process::{Outcome, cargo_with, in_parallel, run};
use crate::tools::{self, WASM_TARGET};
use crate::{npm, phases};
use std::collections::BTreeMap;
use std::process::Command;

/// The quick tier is plain `cargo test`, so that either command reuses the other's build.
pub const QUICK_TESTS: &str = "test";
/// An alias in `.cargo/config.toml`.
pub const SLOW_TESTS: &str = "test-slow";
pub const TOOL_TESTS: &str = "test --package wasm-tool --package publish";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Build {
    /// The page and the worker, unoptimised.
    DevelopmentModules,
    /// The bindings generator and the manual's renderer.
    SiteTools,
    /// The command line, which renders the development site's static pages.
    Renderer,
    /// The quick tier's test programs, and the command line.
    QuickTests,
    /// The slow tier's one test program, and the optimised command line.
    SlowTests,
    /// The page and the worker, with LTO.
    ReleaseModules,
    /// The publisher, and the command line with its rasteriser. Optimising them would take far longer than they run.
    Publisher,
    /// The optimised command line with its rasteriser.
    OptimisedCommandLine,
    NpmModule,
}

impl Build {
    fn name(self) -> &'static str {
        match self {
            Build::DevelopmentModules => "the development page and worker",
            Build::SiteTools => "the site's tools",
            Build::Renderer => "the command line",
            Build::QuickTests => "the quick tests",
            Build::SlowTests => "the slow tests",
            Build::ReleaseModules => "the release page and worker",
            Build::Publisher => "the publisher",
            Build::OptimisedCommandLine => "the optimised command line",
            Build::NpmModule => "the npm package",
        }
    }

    /// Cargo locks a profile's folder, so builds with the same one take turns.
    fn folder(self) -> &'static str {
        match self {
            Build::DevelopmentModules => "site",
            Build::SiteTools | Build::Renderer | Build::QuickTests | Build::Publisher => "debug",
            Build::SlowTests | Build::OptimisedCommandLine => "optimised",
            Build::ReleaseModules | Build::NpmModule => "worker",
        }
    }

    /// They can run side by side.
    fn commands(self) -> Outcome<Vec<Command>> {
        let arguments = match self {
            Build::DevelopmentModules => return bundle::commands(Edition::Development),
            Build::ReleaseModules => return bundle::commands(Edition::Test),
            Build::SiteTools => "build --package wasm-tool --package manual",
            Build::Renderer => "build --package faultline --no-default-features --features development",
            Build::QuickTests => &format!("{QUICK_TESTS} --no-run"),
            Build::SlowTests => &format!("{SLOW_TESTS} --no-run"),
            Build::Publisher => "build --package publish --package faultline --features faultline/development",
            Build::OptimisedCommandLine => "build --profile optimised --package faultline --features development",
            Build::NpmModule => &format!(
                "build --target {WASM_TARGET} --profile {} --package {} --features npm",
                npm::PROFILE,
                npm::CRATE
            ),
        };
        Ok(vec![cargo_with(arguments)])
    }

    fn run(self) -> Outcome {
        if matches!(self, Build::DevelopmentModules | Build::ReleaseModules | Build::NpmModule) {
            tools::install_target()?;
        }

        let commands = self.commands()?;
        let run_all = || in_parallel(commands, |mut command| run(&mut command)).map(drop);
        phases::timed(&format!("Compiling {}", self.name()), run_all)
    }
}

pub fn compile(builds: &[Build]) -> Outcome {
    let mut queues = BTreeMap::<&str, Vec<Build>>::new();
    for build in builds {
        queues.entry(build.folder()).or_default().push(*build);
    }
    in_parallel(queues.into_values().collect(), |queue| queue.into_iter().try_for_each(Build::run)).map(drop)
}
