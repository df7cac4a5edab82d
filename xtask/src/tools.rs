//! What a build needs besides Cargo: the WebAssembly target and the project's own build programs.

use crate::process::{Outcome, cargo, command, find, output, root, run, say, target};
use std::path::{Path, PathBuf};
use std::process::Command;

pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// A native program of this workspace that builds use.
#[derive(Clone, Copy)]
pub enum Program {
    /// The command line, which renders chapters for the development server.
    Faultline,
    /// Generates bindings and splits the page (`xtask/wasm`).
    WasmTool,
    /// Renders the manual (`xtask/manual`).
    Manual,
    /// Writes the static pages and the archive (`xtask/publish`).
    Publish,
}

/// The Cargo profile of native programs and tests.
#[derive(Clone, Copy)]
pub enum Profile {
    /// Compiles fastest.
    Dev,
    /// Optimised.
    Test,
}

impl Profile {
    /// A Cargo command that builds with this profile.
    pub fn cargo(self, subcommand: &str) -> Command {
        let name = match self {
            Profile::Dev => "dev",
            Profile::Test => "test",
        };
        let mut cargo = cargo();
        cargo.args([subcommand, "--profile", name]);
        cargo
    }

    fn folder(self) -> PathBuf {
        target().join(match self {
            Profile::Dev => "debug",
            Profile::Test => "debug",
        })
    }
}

impl Program {
    /// The name of both its package and its binary.
    fn name(self) -> &'static str {
        match self {
            Program::Faultline => "faultline",
            Program::WasmTool => "wasm-tool",
            Program::Manual => "manual",
            Program::Publish => "publish",
        }
    }

    pub fn path(self, profile: Profile) -> PathBuf {
        profile.folder().join(format!("{}{}", self.name(), std::env::consts::EXE_SUFFIX))
    }

    pub fn command(self, profile: Profile) -> Command {
        command(self.path(profile))
    }
}

/// Compiles programs with [`Profile::Dev`] in one invocation, so that they share their dependencies.
pub fn compile(programs: &[Program]) -> Outcome {
    let selection = programs.iter().flat_map(|program| ["--package", program.name(), "--bin", program.name()]);
    let mut build = Profile::Dev.cargo("build");
    // The development server exports no PNG or GIF.
    if programs.iter().any(|program| matches!(program, Program::Faultline)) {
        build.args(["--no-default-features", "--features", "faultline/command"]);
    }
    run(build.args(selection))
}

/// The install folder for missing tools.
pub fn folder() -> PathBuf {
    root().join(".tools")
}

pub fn install_target() -> Outcome {
    let sysroot = output(command("rustc").args(["--print", "sysroot"]))
        .ok_or("`rustc` cannot be run. Install Rust from https://rustup.rs first.")?;
    if Path::new(sysroot.trim()).join("lib/rustlib").join(WASM_TARGET).join("lib").is_dir() {
        return Ok(());
    }
    if find("rustup").is_none() {
        return Err(format!(
            "This Rust has no {WASM_TARGET} target and there is no rustup to add it. Install the target with the package \
             manager that installed Rust, or Rust itself from https://rustup.rs."
        ));
    }
    say(&format!("Adding the {WASM_TARGET} target to Rust"));
    run(command("rustup").args(["target", "add", WASM_TARGET]))
}
