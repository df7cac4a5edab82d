//! Non-interactive installation of system packages.

use crate::process::{Outcome, command, find, output, run, say};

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
