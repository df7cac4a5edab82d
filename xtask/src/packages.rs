//! Non-interactive installation of packages from Debian and conda-forge.
//!
//! - `apt-get` installs Node.js, the browsers, SPIN and a Chinese font, for root or with passwordless `sudo`.
//! - It installs Redis with redis-py, memcached, ZooKeeper and PostgreSQL only for root, because their packages start the servers at
//!   every boot.
//! - micromamba installs actionlint, MySQL 8.4, Trunk and the minimum Rust version into `.tools/`, and for the blog
//!   tests Node.js 24, Hugo and MkDocs. Without it, Rust comes from rustup, and the rest from the `PATH`.

use crate::files;
use crate::process::{Outcome, command, find, output, root, run, say};
use std::path::PathBuf;

/// Whether the process runs as root, as is usual in CI and containers.
pub fn is_root() -> bool {
    output(command("id").arg("-u")).is_some_and(|id| id.trim() == "0")
}

/// Installs packages with `apt-get`, if that is possible without a prompt.
pub fn install(packages: &[&str]) -> Outcome {
    if packages.is_empty() {
        return Ok(());
    }
    let names = packages.join(" ");
    let Some(apt) = find("apt-get") else {
        say(&format!("These Debian packages are missing: {names}."));
        return Ok(());
    };
    // Small images lack `sudo`, and root does not need it. Other users need it to be passwordless.
    let has_sudo = || output(command("sudo").args(["-n", "true"])).is_some();
    let prefix: &[&str] = if is_root() {
        &["env"]
    } else if has_sudo() {
        &["sudo", "-n", "env"]
    } else {
        say(&format!("Packages are missing. Install them with: sudo apt-get install {names}"));
        return Ok(());
    };
    say(&format!("The tests need system packages that are missing. Installing them with apt-get: {names}"));
    let apt_get = |arguments: &[&str]| {
        let mut invocation = command(prefix[0]);
        invocation.args(&prefix[1..]).arg("DEBIAN_FRONTEND=noninteractive").arg(&apt).args(arguments);
        run(&mut invocation)
    };
    apt_get(&["update", "--quiet=2"])?;
    apt_get(&[&["install", "--yes", "--quiet=2", "--no-install-recommends"], packages].concat())
}

pub fn conda_prefix(name: &str) -> PathBuf {
    root().join(".tools").join(name)
}

/// Installs packages into `.tools/<name>`, and returns the folder of their programs. `None` if there is no micromamba.
pub fn install_from_conda_forge(name: &str, packages: &[&str]) -> Outcome<Option<PathBuf>> {
    let prefix = conda_prefix(name);
    let installed = prefix.join(".installed-packages");
    let wanted = packages.join(" ");

    if !files::read_text(&installed).is_ok_and(|earlier| earlier == wanted) {
        let Some(micromamba) = find("micromamba") else { return Ok(None) };
        say(&format!("Installing {wanted} from conda-forge"));
        let options = ["create", "--yes", "--quiet", "--channel", "conda-forge", "--prefix"];
        run(command(micromamba).args(options).arg(&prefix).args(packages))?;
        files::write(&installed, wanted)?;
    }
    Ok(Some(prefix.join("bin")))
}
