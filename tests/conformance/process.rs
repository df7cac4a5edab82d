//! A real server as a child process: found on the PATH, started on a free port, killed on drop.

use std::env;
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::thread::sleep;
use std::time::{Duration, Instant};

/// The timeout for a server to accept connections.
const START_MAX: Duration = Duration::from_secs(10);
/// How many ports to try: another process may take a free port first.
const PORTS_MAX: u32 = 5;
/// Below the ephemeral port range of every OS.
const PORTS: Range<u32> = 10_000..32_000;

/// A running server.
pub struct Server {
    child: Child,
    pub address: SocketAddr,
}

impl Server {
    /// Starts a program. `arguments` builds its command line from the port.
    pub fn start(program: &Path, arguments: impl Fn(u16) -> Vec<String>) -> Server {
        for _ in 0..PORTS_MAX {
            let port = free_port();
            let mut command = Command::new(program);
            command.args(arguments(port)).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
            let mut child = command.spawn().unwrap_or_else(|error| panic!("{}: {error}", program.display()));
            let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
            let since = Instant::now();
            while since.elapsed() < START_MAX && child.try_wait().is_ok_and(|ended| ended.is_none()) {
                if TcpStream::connect(address).is_ok() {
                    return Server { child, address };
                }
                sleep(Duration::from_millis(20));
            }
            kill(&mut child);
        }
        panic!("{} did not start", program.display());
    }

    /// Connects with a read timeout.
    pub fn connect(&self) -> TcpStream {
        let stream = TcpStream::connect(self.address).expect("the server listens");
        stream.set_nodelay(true).expect("a socket");
        stream.set_read_timeout(Some(START_MAX)).expect("a socket");
        stream
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        kill(&mut self.child);
    }
}

/// Errors are ignored: the process may have exited already.
fn kill(child: &mut Child) {
    let _ = child.kill();
    let _ = child.wait();
}

/// A port with no listener, unique among the tests of this process.
///
/// Probing by binding would be racy: a child forked by another thread inherits the listener until it calls `exec`, and
/// would be mistaken for the server.
fn free_port() -> u16 {
    static COUNT: AtomicU32 = AtomicU32::new(0);
    loop {
        let next = std::process::id().wrapping_mul(100).wrapping_add(COUNT.fetch_add(1, Ordering::Relaxed));
        let port = (PORTS.start + next % (PORTS.end - PORTS.start)) as u16;
        if TcpStream::connect((Ipv4Addr::LOCALHOST, port)).is_err() {
            return port;
        }
    }
}

/// Finds a program on the PATH, or reports the test as skipped.
pub fn installed(name: &str) -> Option<PathBuf> {
    let folders = env::var_os("PATH").unwrap_or_default();
    let found = env::split_paths(&folders).map(|folder| folder.join(name)).find(|program| program.is_file());
    if found.is_none() {
        skip(name);
    }
    found
}

pub fn skip(name: &str) {
    faultline_testkit::skip(&format!("{name} is not installed"));
}

/// A temporary folder for one server, removed on drop.
pub struct Folder(pub PathBuf);

impl Folder {
    pub fn new() -> Folder {
        static COUNT: AtomicU32 = AtomicU32::new(0);
        let count = COUNT.fetch_add(1, Ordering::Relaxed);
        let path = env::temp_dir().join(format!("faultline-conformance-{}-{count}", std::process::id()));
        std::fs::create_dir_all(&path).expect("a folder for the server's files");
        Folder(path)
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}
