//! The development server. It renders a chapter or a scenario's page when it is first requested, because rendering all of
//! them would add minutes to every build.
//!
//! It adds `static/reload.js` to every page, and names its build in every response, so that a page reloads after a rebuild.
//!
//! Each connection has its own thread and one request. A server with a pool of threads (`tiny_http`) can leave one of a
//! browser's parallel connections waiting behind the idle ones, and the page then never finishes loading.

use crate::files;
use crate::process::{Outcome, run};
use crate::tools::Program;
use std::fs;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Arc, Mutex, PoisonError, RwLock};
use std::thread;
use std::time::SystemTime;

/// The folders whose subfolders are rendered on demand.
const RENDERED: [&str; 2] = ["learn", "s"];
/// The folders that are rendered on demand as a whole.
const RENDERED_WHOLE: [&str; 2] = ["course", "interview"];

const REQUEST_BYTES_MAX: u64 = 64 * 1024;

const RELOAD_PATH: &str = "/reload.js";
const RELOAD_SCRIPT: &str = include_str!("../../static/reload.js");
const HTML: &str = "text/html; charset=utf-8";
const STILL_COMPILING: &str = "\
<!DOCTYPE html><html lang=\"en\"><head><title>Faultline</title><meta name=\"color-scheme\" content=\"light dark\"></head>
<p>This page is still being compiled, and will open when it is ready. The terminal shows the progress.</p>
<p lang=\"zh-Hans\">此页面仍在编译，完成后会自动打开。编译进度见终端。</p></html>";

pub struct Server {
    pub url: String,
    site: Arc<Site>,
}

struct Site {
    folder: PathBuf,
    /// The build in the folder. Locked for writing while one replaces another.
    build: RwLock<Option<Build>>,
    /// Held while a page is rendered or read, so that no request sees it half written.
    rendering: Mutex<()>,
}

struct Build {
    /// The time of the build, so that it also differs after a restart of the server.
    id: String,
    /// Whether the command line has been compiled from the same sources.
    can_render: bool,
}

struct Reply {
    status: u16,
    headers: Vec<(&'static str, String)>,
    body: Vec<u8>,
}

impl Server {
    /// Listens on the loopback interface. Port 0 means any free port.
    pub fn start(port: u16, folder: PathBuf) -> Outcome<Server> {
        let unusable = |error| format!("Port {port} cannot be used: {error}.");
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(unusable)?;
        let url = format!("http://{}/", listener.local_addr().map_err(unusable)?);
        let site = Arc::new(Site { folder, build: RwLock::new(None), rendering: Mutex::new(()) });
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

        let mut build = self.site.build.write().unwrap_or_else(PoisonError::into_inner);
        files::remove_folder(&self.site.folder)?;
        files::rename(&staging, &self.site.folder)?;
        let id = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_nanos().to_string();
        *build = Some(Build { id, can_render: false });
        Ok(())
    }

    /// Starts to serve the static pages, and gives the front page its first frame. The command line must be up to date.
    pub fn enable_rendering(&self) -> Outcome {
        run(&mut self.site.renderer("index"))?;
        if let Some(build) = &mut *self.site.build.write().unwrap_or_else(PoisonError::into_inner) {
            build.can_render = true;
        }
        Ok(())
    }
}

impl Site {
    fn respond(&self, mut stream: TcpStream) -> io::Result<()> {
        let lines = BufReader::new((&stream).take(REQUEST_BYTES_MAX)).lines().map_while(Result::ok);
        let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
        let mut words = head.first().into_iter().flat_map(|line| line.split(' '));
        let (Some(method), Some(url)) = (words.next(), words.next()) else { return Ok(()) };

        let Reply { status, headers, body } = self.reply(url);
        let mut head = format!("HTTP/1.1 {status} \r\nContent-Length: {}\r\n", body.len());
        head.extend(headers.iter().map(|(name, value)| format!("{name}: {value}\r\n")));
        head += "Cache-Control: no-store\r\nConnection: close\r\n\r\n";

        stream.write_all(head.as_bytes())?;
        if method == "HEAD" { Ok(()) } else { stream.write_all(&body) }
    }

    fn reply(&self, url: &str) -> Reply {
        let path = url.split('?').next().unwrap_or_default();
        if path == RELOAD_PATH {
            return Reply::new(200, media_type(path.as_ref()), RELOAD_SCRIPT);
        }

        let Some(segments) = segments(path) else { return Reply::text(404, "Not found") };
        let page = match segments[..] {
            [kind, id, ..] if RENDERED.contains(&kind) => Some(format!("{kind}/{id}")),
            [folder, ..] if RENDERED_WHOLE.contains(&folder) => Some(folder.to_owned()),
            _ => None,
        };

        let build = self.build.read().unwrap_or_else(PoisonError::into_inner);
        let Some(build) = build.as_ref().filter(|build| page.is_none() || build.can_render) else {
            return Reply::page(503, STILL_COMPILING, "");
        };

        let _rendering = page.is_some().then(|| self.rendering.lock().unwrap_or_else(PoisonError::into_inner));
        let mut reply = match page.map_or(Ok(()), |page| self.render(&page)) {
            Ok(()) => self.file(&segments.join("/"), path.ends_with('/'), build),
            Err(reply) => reply,
        };
        reply.headers.push(("Faultline-Build", build.id.clone()));
        reply
    }

    fn file(&self, path: &str, has_final_slash: bool, build: &Build) -> Reply {
        let mut file = self.folder.join(path);
        if file.is_dir() && !has_final_slash {
            return Reply { status: 302, headers: vec![("Location", format!("/{path}/"))], body: Vec::new() };
        } else if file.is_dir() {
            file.push("index.html");
        }

        match (fs::read(&file), media_type(&file)) {
            (Ok(body), HTML) => Reply::page(200, &String::from_utf8_lossy(&body), &build.id),
            (Ok(body), media_type) => Reply::new(200, media_type, body),
            (Err(_), _) => Reply::text(404, "Not found"),
        }
    }

    fn render(&self, page: &str) -> Result<(), Reply> {
        if self.folder.join(page).is_dir() {
            return Ok(());
        }

        let cannot_start = |error| Reply::text(500, &format!("The command line cannot be started: {error}"));
        let output = self.renderer(page).output().map_err(cannot_start)?;
        let status = match output.status.code() {
            Some(0) => return Ok(()),
            // The command line exits with 2 for an unknown page.
            Some(2) => 404,
            _ => 500,
        };
        Err(Reply::text(status, &String::from_utf8_lossy(&output.stderr)))
    }

    fn renderer(&self, page: &str) -> Command {
        let mut command = Program::Faultline.command();
        command.arg("pages").arg(&self.folder).args(["--only", page]);
        command
    }
}

impl Reply {
    fn new(status: u16, media_type: &str, body: impl Into<Vec<u8>>) -> Reply {
        Reply { status, headers: vec![("Content-Type", media_type.to_owned())], body: body.into() }
    }

    fn text(status: u16, text: &str) -> Reply {
        Reply::new(status, "text/plain; charset=utf-8", text)
    }

    /// A page that reloads once the server names another build.
    fn page(status: u16, html: &str, build: &str) -> Reply {
        let script = format!("<script src=\"{RELOAD_PATH}\" data-build=\"{build}\" defer></script></head>");
        Reply::new(status, HTML, html.replacen("</head>", &script, 1))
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
        Some("html") => HTML,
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

    fn connect(server: &Server) -> TcpStream {
        TcpStream::connect(server.url.trim_start_matches("http://").trim_end_matches('/')).unwrap()
    }

    fn get(server: &Server, path: &str) -> String {
        let mut stream = connect(server);
        write!(stream, "GET {path} HTTP/1.1\r\nHost: localhost\r\n\r\n").unwrap();
        io::read_to_string(stream).unwrap()
    }

    fn build_of(response: &str) -> Option<&str> {
        response.lines().find_map(|line| line.strip_prefix("Faultline-Build: "))
    }

    #[test]
    fn idle_connections_do_not_block_a_request() {
        let server = Server::start(0, PathBuf::new()).unwrap();
        let _idle: Vec<TcpStream> = (0..16).map(|_| connect(&server)).collect();

        let response = get(&server, "/");
        assert!(response.starts_with("HTTP/1.1 503") && response.contains("still being compiled"), "{response}");
    }

    #[test]
    fn the_app_is_served_before_the_chapters_and_names_each_build() {
        let folder = std::env::temp_dir().join(format!("faultline-server-{}", std::process::id()));
        let server = Server::start(0, folder.clone()).unwrap();
        let assemble = |site: &Path| {
            files::empty_folder(site)?;
            files::write(&site.join("index.html"), "<head></head>")
        };

        server.replace_site(assemble).unwrap();
        let app = get(&server, "/");
        assert!(app.contains(&format!("data-build=\"{}\"", build_of(&app).unwrap())), "{app}");

        let chapter = get(&server, "/learn/2pc/");
        assert!(chapter.starts_with("HTTP/1.1 503") && chapter.contains(RELOAD_PATH), "{chapter}");
        assert_eq!(build_of(&chapter), None);

        server.replace_site(|_| Err("It does not compile.".to_owned())).unwrap_err();
        assert_eq!(build_of(&get(&server, "/")), build_of(&app));

        server.replace_site(assemble).unwrap();
        assert_ne!(build_of(&get(&server, "/")), build_of(&app));
        files::remove_folder(&folder).unwrap();
    }

    #[test]
    fn a_path_stays_inside_the_site() {
        assert_eq!(segments("/learn/2pc/zh/"), Some(vec!["learn", "2pc", "zh"]));
        for outside in ["/../Cargo.toml", "/s/../../x", "/%2e%2e/x", "/a\\b"] {
            assert_eq!(segments(outside), None, "{outside}");
        }
    }
}
