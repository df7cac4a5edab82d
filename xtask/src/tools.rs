//! What a build needs besides Cargo: the WebAssembly target and the project's own build programs.

use crate::process::{Outcome, cargo, command, find, output, root, run, say, target};
use std::fs;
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

    /// Its latest build: the development and the test profile share this folder.
    pub fn path(self) -> PathBuf {
        target().join("debug").join(format!("{}{}", self.name(), std::env::consts::EXE_SUFFIX))
    }

    pub fn command(self) -> Command {
        command(self.path())
    }
}

/// Compiles programs in one invocation, so that they share their dependencies.
pub fn compile(programs: &[Program]) -> Outcome {
    let selection = programs.iter().flat_map(|program| ["--package", program.name(), "--bin", program.name()]);
    let mut build = cargo();
    build.arg("build");
    // The development server exports no PNG or GIF.
    if programs.iter().any(|program| matches!(program, Program::Faultline)) {
        build.args(["--no-default-features", "--features", "faultline/command"]);
    }
    run(build.args(selection))
}

/// An optional build tool that is installed from npm into `.tools/`.
pub struct NpmTool {
    pub package: &'static str,
    pub version: &'static str,
}

impl NpmTool {
    fn prefix(&self) -> PathBuf {
        root().join(".tools").join(format!("{}-{}", self.package, self.version))
    }

    /// The package's folder, once it is installed.
    pub fn folder(&self) -> PathBuf {
        self.prefix().join("node_modules").join(self.package)
    }

    /// A failure is only reported, because the build can do without the tool.
    pub fn install(&self) {
        let name = format!("{}@{}", self.package, self.version);
        let Some(npm) = find("npm") else { return say(&format!("There is no npm to install {name}.")) };

        say(&format!("Installing {name} from npm into .tools/"));
        let mut install = command(npm);
        install.args(["install", "--no-save", "--no-package-lock", "--no-audit", "--no-fund", "--fetch-retries=1"]);
        install.arg("--prefix").arg(self.prefix()).arg(&name);

        // npm fails if the prefix does not exist.
        if fs::create_dir_all(self.prefix()).is_err() || run(&mut install).is_err() {
            say(&format!("{name} could not be installed."));
        }
    }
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
