//! The development server. It renders a chapter or a scenario's page when it is first requested, because rendering all of
//! them would add minutes to every build.
//!
//! Each connection has its own thread and one request. A server with a pool of threads (`tiny_http`) can leave one of a
//! browser's parallel connections waiting behind the idle ones, and the page then never finishes loading.

use crate::files;
use crate::process::Outcome;
use crate::tools::{Profile, Program};
use std::fs;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError, RwLock};
use std::thread;

/// The folders whose subfolders are rendered on demand.
const RENDERED: [&str; 2] = ["learn", "s"];
/// The folders that are rendered on demand as a whole.
const RENDERED_WHOLE: [&str; 2] = ["course", "interview"];

const REQUEST_BYTES_MAX: u64 = 64 * 1024;

pub struct Server {
    pub url: String,
    site: Arc<Site>,
}

struct Site {
    /// The build of the command line that renders pages.
    tools: Profile,
    folder: PathBuf,
    /// Whether the folder holds a build. Locked for writing while one replaces another.
    is_built: RwLock<bool>,
    /// Held while a page is rendered or read, so that no request sees it half written.
    rendering: Mutex<()>,
}

struct Reply {
    status: u16,
    header: (&'static str, String),
    body: Vec<u8>,
}

impl Server {
    /// Listens on the loopback interface. Port 0 means any free port.
    pub fn start(port: u16, tools: Profile, folder: PathBuf) -> Outcome<Server> {
        let unusable = |error| format!("Port {port} cannot be used: {error}.");
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(unusable)?;
        let url = format!("http://{}/", listener.local_addr().map_err(unusable)?);
        let site = Arc::new(Site { tools, folder, is_built: RwLock::new(false), rendering: Mutex::new(()) });
        let served = site.clone();
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let site = served.clone();
                // An error means that the browser has navigated away.
                thread::spawn(move || site.respond(stream));
            }
        });
        Ok(Server { url, site })
    }

    /// Serves the site that `assemble` writes into the folder it is given; if that fails, still the previous one.
    pub fn replace_site(&self, assemble: impl FnOnce(&Path) -> Outcome) -> Outcome {
        let staging = self.site.folder.with_extension("staging");
        assemble(&staging)?;
        let mut is_built = self.site.is_built.write().unwrap_or_else(PoisonError::into_inner);
        files::remove_folder(&self.site.folder)?;
        files::rename(&staging, &self.site.folder)?;
        *is_built = true;
        Ok(())
    }
}

impl Site {
    fn respond(&self, mut stream: TcpStream) -> io::Result<()> {
        let lines = BufReader::new((&stream).take(REQUEST_BYTES_MAX)).lines().map_while(Result::ok);
        let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
        let mut words = head.first().into_iter().flat_map(|line| line.split(' '));
        let (Some(method), Some(url)) = (words.next(), words.next()) else { return Ok(()) };
        let Reply { status, header: (name, value), body } = self.reply(url);
        let headers = format!("{name}: {value}\r\nContent-Length: {}\r\nCache-Control: no-store", body.len());
        stream.write_all(format!("HTTP/1.1 {status} \r\n{headers}\r\nConnection: close\r\n\r\n").as_bytes())?;
        if method == "HEAD" { Ok(()) } else { stream.write_all(&body) }
    }

    fn reply(&self, url: &str) -> Reply {
        let is_built = self.is_built.read().unwrap_or_else(PoisonError::into_inner);
        if !*is_built {
            return Reply::text(
                503,
                "The first build is still running. Reload when the terminal says that it is done.",
            );
        }
        let path = url.split('?').next().unwrap_or_default();
        let Some(segments) = segments(path) else { return Reply::text(404, "Not found") };
        let mut _rendering = None;
        let page = match segments[..] {
            [kind, id, ..] if RENDERED.contains(&kind) => Some(format!("{kind}/{id}")),
            [folder, ..] if RENDERED_WHOLE.contains(&folder) => Some(folder.to_owned()),
            _ => None,
        };
        if let Some(page) = page {
            _rendering = Some(self.rendering.lock().unwrap_or_else(PoisonError::into_inner));
            if let Err(reply) = self.render(&page) {
                return reply;
            }
        }
        let mut file = self.folder.join(segments.join("/"));
        if file.is_dir() && !path.ends_with('/') {
            return Reply { status: 302, header: ("Location", format!("/{}/", segments.join("/"))), body: Vec::new() };
        } else if file.is_dir() {
            file.push("index.html");
        }
        match fs::read(&file) {
            Ok(body) => Reply { status: 200, header: ("Content-Type", media_type(&file).to_owned()), body },
            Err(_) => Reply::text(404, "Not found"),
        }
    }

    fn render(&self, page: &str) -> Result<(), Reply> {
        if self.folder.join(page).is_dir() {
            return Ok(());
        }
        let output =
            Program::Faultline.command(self.tools).arg("pages").arg(&self.folder).args(["--only", page]).output();
        let output =
            output.map_err(|error| Reply::text(500, &format!("The command line cannot be started: {error}")))?;
        // The command line exits with 2 for an unknown page.
        let status = if output.status.code() == Some(2) { 404 } else { 500 };
        if output.status.success() {
            Ok(())
        } else {
            Err(Reply::text(status, &String::from_utf8_lossy(&output.stderr)))
        }
    }
}

impl Reply {
    fn text(status: u16, text: &str) -> Reply {
        Reply { status, header: ("Content-Type", "text/plain; charset=utf-8".to_owned()), body: text.into() }
    }
}

/// The names in a URL's path; none if one of them is not a plain file name, as every name in the site is.
fn segments(path: &str) -> Option<Vec<&str>> {
    let is_plain = |name: &str| {
        !name.starts_with('.') && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
    };
    path.split('/').filter(|name| !name.is_empty()).map(|name| is_plain(name).then_some(name)).collect()
}

fn media_type(file: &Path) -> &'static str {
    match file.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("txt" | "pyi") => "text/plain; charset=utf-8",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("wasm") => "application/wasm",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn idle_connections_do_not_block_a_request() {
        let server = Server::start(0, Profile::Dev, PathBuf::new()).unwrap();
        let connect = || TcpStream::connect(server.url.trim_start_matches("http://").trim_end_matches('/')).unwrap();
        let _idle: Vec<TcpStream> = (0..16).map(|_| connect()).collect();
        let mut stream = connect();
        let mut response = String::new();
        stream.write_all(b"GET / HTTP/1.1\r\nHost: localhost\r\n\r\n").unwrap();
        stream.read_to_string(&mut response).unwrap();
        assert!(response.starts_with("HTTP/1.1 503") && response.contains("still running"), "{response}");
    }

    #[test]
    fn a_path_stays_inside_the_site() {
        assert_eq!(segments("/learn/2pc/zh/"), Some(vec!["learn", "2pc", "zh"]));
        for outside in ["/../Cargo.toml", "/s/../../x", "/%2e%2e/x", "/a\\b"] {
            assert_eq!(segments(outside), None, "{outside}");
        }
    }
}
