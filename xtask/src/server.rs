//! The development server. It renders a chapter or a scenario's page when it is first requested, because rendering all of
//! them would add minutes to every build.
//!
//! It adds `static/reload.js` to every page, and names its build in every response, so that a page reloads after a rebuild.

use crate::files;
use crate::process::{Outcome, run};
use crate::tools::Program;
use oxhttp::model::header::{CACHE_CONTROL, CONTENT_TYPE, LOCATION};
use oxhttp::model::{Body, HeaderName, HeaderValue, Method, Request, Response, StatusCode};
use std::fs;
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Arc, Mutex, PoisonError, RwLock};
use std::time::SystemTime;

/// The folders whose subfolders are rendered on demand.
pub const RENDERED: [&str; 2] = ["learn", "s"];
/// The folders that are rendered on demand as a whole.
pub const RENDERED_WHOLE: [&str; 2] = ["course", "interview"];

const BUILD_HEADER: HeaderName = HeaderName::from_static("faultline-build");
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
    /// The command line that renders the static pages.
    renderer: Program,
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

type Reply = Response<Vec<u8>>;

/// The port if it is free, or any free one for 0.
pub fn free_port(port: u16) -> Outcome<u16> {
    let address = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).and_then(|listener| listener.local_addr());
    address.map(|address| address.port()).map_err(|error| format!("Port {port} cannot be used: {error}."))
}

impl Server {
    /// Listens on the loopback interface. Port 0 means any free port.
    pub fn start(port: u16, folder: PathBuf, renderer: Program) -> Outcome<Server> {
        let port = free_port(port)?;
        let site = Arc::new(Site { folder, renderer, build: RwLock::new(None), rendering: Mutex::new(()) });

        let served = site.clone();
        let server = oxhttp::Server::new(move |request| served.respond(request)).bind((Ipv4Addr::LOCALHOST, port));
        server.spawn().map_err(|error| format!("Port {port} cannot be used: {error}."))?;
        Ok(Server { url: format!("http://{}:{port}/", Ipv4Addr::LOCALHOST), site })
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

    /// Starts to serve the static pages, and gives the front page its first frame and the essays their figures. The command
    /// line must be up to date.
    pub fn enable_rendering(&self) -> Outcome {
        run(&mut self.site.render_command("index"))?;
        crate::finish::write_manual(&self.site.folder, Some(self.site.renderer))?;
        if let Some(build) = &mut *self.site.build.write().unwrap_or_else(PoisonError::into_inner) {
            build.can_render = true;
        }
        Ok(())
    }
}

impl Site {
    fn respond(&self, request: &Request<Body>) -> Response<Body> {
        let reply = with_header(self.reply(request.uri().path()), CACHE_CONTROL, "no-store");
        reply.map(|body| if request.method() == Method::HEAD { Body::empty() } else { body.into() })
    }

    fn reply(&self, path: &str) -> Reply {
        if path == RELOAD_PATH {
            return content(StatusCode::OK, media_type(path.as_ref()), RELOAD_SCRIPT);
        }

        let Some(segments) = segments(path) else { return text(StatusCode::NOT_FOUND, "Not found") };
        let page = match segments[..] {
            [kind, id, ..] if RENDERED.contains(&kind) => Some(format!("{kind}/{id}")),
            [folder, ..] if RENDERED_WHOLE.contains(&folder) => Some(folder.to_owned()),
            _ => None,
        };

        let build = self.build.read().unwrap_or_else(PoisonError::into_inner);
        let Some(build) = build.as_ref().filter(|build| page.is_none() || build.can_render) else {
            return reloading_page(StatusCode::SERVICE_UNAVAILABLE, STILL_COMPILING, "");
        };

        let _rendering = page.is_some().then(|| self.rendering.lock().unwrap_or_else(PoisonError::into_inner));
        let reply = match page.map_or(Ok(()), |page| self.render(&page)) {
            Ok(()) => self.file(&segments.join("/"), path.ends_with('/'), build),
            Err((status, message)) => text(status, &message),
        };
        with_header(reply, BUILD_HEADER, &build.id)
    }

    fn file(&self, path: &str, has_final_slash: bool, build: &Build) -> Reply {
        let mut file = self.folder.join(path);
        if file.is_dir() && !has_final_slash {
            return with_header(text(StatusCode::FOUND, ""), LOCATION, &format!("/{path}/"));
        } else if file.is_dir() {
            file.push("index.html");
        }

        match (fs::read(&file), media_type(&file)) {
            (Ok(body), HTML) => reloading_page(StatusCode::OK, &String::from_utf8_lossy(&body), &build.id),
            (Ok(body), media_type) => content(StatusCode::OK, media_type, body),
            (Err(_), _) => text(StatusCode::NOT_FOUND, "Not found"),
        }
    }

    fn render(&self, page: &str) -> Result<(), (StatusCode, String)> {
        if self.folder.join(page).is_dir() {
            return Ok(());
        }

        let cannot_start =
            |error| (StatusCode::INTERNAL_SERVER_ERROR, format!("The command line cannot be started: {error}"));
        let output = self.render_command(page).output().map_err(cannot_start)?;
        let status = match output.status.code() {
            Some(0) => return Ok(()),
            // The command line exits with 2 for an unknown page.
            Some(2) => StatusCode::NOT_FOUND,
            _ => StatusCode::INTERNAL_SERVER_ERROR,
        };
        Err((status, String::from_utf8_lossy(&output.stderr).into_owned()))
    }

    fn render_command(&self, page: &str) -> Command {
        let mut command = self.renderer.command();
        command.arg("pages").arg(&self.folder).args(["--only", page]);
        command
    }
}

fn with_header(mut reply: Reply, name: HeaderName, value: &str) -> Reply {
    reply.headers_mut().extend(HeaderValue::from_str(value).ok().map(|value| (name, value)));
    reply
}

fn content(status: StatusCode, media_type: &str, body: impl Into<Vec<u8>>) -> Reply {
    let mut reply = Response::new(body.into());
    *reply.status_mut() = status;
    with_header(reply, CONTENT_TYPE, media_type)
}

fn text(status: StatusCode, text: &str) -> Reply {
    content(status, "text/plain; charset=utf-8", text)
}

/// A page that reloads once the server names another build.
fn reloading_page(status: StatusCode, html: &str, build: &str) -> Reply {
    let script = format!("<script src=\"{RELOAD_PATH}\" data-build=\"{build}\" defer></script></head>");
    content(status, HTML, html.replacen("</head>", &script, 1))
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
    use std::io::{self, Write};
    use std::net::TcpStream;

    fn connect(server: &Server) -> TcpStream {
        TcpStream::connect(server.url.trim_start_matches("http://").trim_end_matches('/')).unwrap()
    }

    fn get(server: &Server, path: &str) -> String {
        let mut stream = connect(server);
        write!(stream, "GET {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n").unwrap();
        io::read_to_string(stream).unwrap()
    }

    fn build_of(response: &str) -> Option<&str> {
        response.lines().find_map(|line| line.strip_prefix("faultline-build: "))
    }

    #[test]
    fn idle_connections_do_not_block_a_request() {
        let server = Server::start(0, PathBuf::new(), Program::Faultline).unwrap();
        let _idle: Vec<TcpStream> = (0..16).map(|_| connect(&server)).collect();

        let response = get(&server, "/");
        assert!(response.starts_with("HTTP/1.1 503") && response.contains("still being compiled"), "{response}");
    }

    #[test]
    fn the_app_is_served_before_the_chapters_and_names_each_build() {
        let folder = std::env::temp_dir().join(format!("faultline-server-{}", std::process::id()));
        let server = Server::start(0, folder.clone(), Program::Faultline).unwrap();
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
