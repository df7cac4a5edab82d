//! The real servers that `tests/conformance` compares the models with.

use crate::packages;
use crate::process::{find, say};
use std::fs;
use std::path::Path;

/// Each server's program or file, and its Debian package.
const SERVERS: [(&str, &str); 4] = [
    ("redis-server", "redis-server"),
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
