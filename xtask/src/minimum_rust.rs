//! Checks that every library and program compiles with the `rust-version` that it declares.

use crate::packages;
use crate::phases;
use crate::process::{Outcome, command, run, target};
use crate::runner::Summary;
use crate::tools::WASM_TARGET;
use std::process::Command;

const VERSION: &str = env!("CARGO_PKG_RUST_VERSION");

pub fn check() -> Summary {
    let native = "--workspace".to_owned();
    let modules = format!(
        "--target {WASM_TARGET} --package faultline --package faultline-node --no-default-features \
         --features page,worker,faultline-node/npm"
    );

    phases::timed(&format!("Checking with Rust {VERSION}"), || {
        let cargo = install()?;
        [native, modules].iter().try_for_each(|selection| {
            let mut check = cargo();
            check.args(["check", "--locked"]).args(selection.split(' '));
            // Cargo tells its subprocesses to use the toolchain that runs this program.
            check.env_remove("CARGO").env_remove("RUSTC").env("CARGO_INCREMENTAL", "0");
            run(check.env("CARGO_TARGET_DIR", target().join("minimum-rust")))
        })
    })?;
    Ok(format!("minimum-rust: everything compiles with Rust {VERSION}"))
}

/// Installs that version from conda-forge, or else with rustup. Returns how to start its Cargo.
fn install() -> Outcome<impl Fn() -> Command> {
    let compiler = format!("rust={VERSION}");
    let library = format!("rust-std-{WASM_TARGET}={VERSION}");
    let programs = packages::install_from_conda_forge("minimum-rust", &[&compiler, &library])?;
    if programs.is_none() {
        run(command("rustup").args([
            "toolchain",
            "install",
            VERSION,
            "--profile",
            "minimal",
            "--target",
            WASM_TARGET,
        ]))?;
    }

    Ok(move || match &programs {
        Some(folder) => {
            let mut cargo = command(folder.join("cargo"));
            cargo.args(["--config", &format!("build.rustc = '{}'", folder.join("rustc").display())]);
            cargo
        }
        None => {
            let mut cargo = command("rustup");
            cargo.args(["run", VERSION, "cargo"]);
            cargo
        }
    })
}
