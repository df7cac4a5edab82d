//! The real servers that `tests/conformance` compares the models with.

use crate::packages;
use crate::process::{command, find, output, say};
use std::ffi::OsString;
use std::path::Path;
use std::{env, fs};

/// Each server's program or file, and its Debian package.
const SERVERS: [(&str, &str); 5] = [
    ("redis-server", "redis-server"),
    ("/usr/lib/python3/dist-packages/redis/__init__.py", "python3-redis"),
    ("memcached", "memcached"),
    ("/usr/share/java/zookeeper.jar", "zookeeper"),
    ("initdb", "postgresql"),
];

fn is_installed(server: &str) -> bool {
    // Debian keeps PostgreSQL's programs off the PATH, in a folder for each version.
    let mut versions = fs::read_dir("/usr/lib/postgresql").into_iter().flatten().flatten();
    find(server).is_some()
        || Path::new(server).is_file()
        || versions.any(|version| version.path().join("bin").join(server).is_file())
}

/// The packages to install. None unless this runs as root (in CI or a container): they also start their servers at every
/// boot, which a test must not arrange on a personal machine.
pub fn missing_packages() -> Vec<&'static str> {
    let missing: Vec<&str> =
        SERVERS.iter().filter(|(server, _)| !is_installed(server)).map(|(_, package)| *package).collect();
    if missing.is_empty() || packages::is_root() {
        return missing;
    }
    say(&format!("Conformance tests need these Debian packages, and are skipped without them: {}", missing.join(" ")));
    Vec::new()
}

/// The models follow this version. Debian has only MariaDB, and GitHub's runners come with MySQL 8.0.
const MYSQL_VERSION: &str = "8.4";

fn is_modelled_mysql_on_path() -> bool {
    let version = output(command("mysqld").arg("--version")).unwrap_or_default();
    version.contains(&format!("Ver {MYSQL_VERSION}."))
}

/// Installs MySQL into `.tools/`, unless the `PATH` has that version. Without it, its tests report that they are skipped.
pub fn install_mysql() {
    if is_modelled_mysql_on_path() {
        return;
    }

    let server = format!("mysql-server={MYSQL_VERSION}");
    let client = format!("mysql-client={MYSQL_VERSION}");
    match packages::install_from_conda_forge("mysql", &[&server, &client]) {
        Ok(Some(_)) => {}
        Ok(None) => {
            say(&format!("Conformance tests need MySQL {MYSQL_VERSION} on the PATH, or micromamba to install it."))
        }
        Err(reason) => say(&format!("MySQL {MYSQL_VERSION} could not be installed. {reason}")),
    }
}

/// The `PATH` for tests, if the installed MySQL has to come first on it.
pub fn path_with_mysql() -> Option<OsString> {
    let programs = packages::conda_prefix("mysql").join("bin");
    if !programs.is_dir() || is_modelled_mysql_on_path() {
        return None;
    }

    let mut folders = vec![programs];
    folders.extend(env::split_paths(&env::var_os("PATH")?));
    env::join_paths(folders).ok()
}
