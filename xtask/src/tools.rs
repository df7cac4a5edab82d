//! What a build needs besides Cargo: the WebAssembly target, npm packages and the project's own programs.

use crate::process::{Outcome, command, find, output, root, run, say, target};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;

pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// A native program of this workspace that builds use. `builds.rs` compiles them.
#[derive(Clone, Copy)]
pub enum Program {
    /// The command line, which renders static pages for the development server.
    Faultline,
    OptimisedFaultline,
    /// Generates bindings and splits the page (`xtask/wasm`).
    WasmTool,
    /// Renders the manual (`xtask/manual`).
    Manual,
    /// Writes the static pages and the archives (`xtask/publish`).
    Publish,
}

impl Program {
    pub fn path(self) -> PathBuf {
        let path = match self {
            Program::Faultline => "debug/faultline",
            Program::OptimisedFaultline => "optimised/faultline",
            Program::WasmTool => "debug/wasm-tool",
            Program::Manual => "debug/manual",
            Program::Publish => "debug/publish",
        };
        target().join(format!("{path}{}", std::env::consts::EXE_SUFFIX))
    }

    pub fn command(self) -> Command {
        command(self.path())
    }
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
    // Builds run side by side, and rustup fails if it downloads one component twice at once.
    static INSTALLING: Mutex<()> = Mutex::new(());
    let _turn = INSTALLING.lock();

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
