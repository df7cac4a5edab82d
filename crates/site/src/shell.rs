//! The built `index.html`: the app's shell, into which the front page and every scenario page are inserted.

use crate::edition::{ENGLISH, Edition};
use crate::failure::Failure;
use crate::files::SCENARIOS;
use faultline_scenario::catalogue::Catalogue;
use maud::{Markup, PreEscaped, html};
use std::fs;
use std::path::{Path, PathBuf};

/// The name prefixes of the style sheets that lay out a first frame, in cascade order.
const SHEETS: [&str; 10] =
    ["faultline-", "picture-", "run-", "views-", "charts-", "comparison-", "catalogue-", "live-", "front-", "topics-"];

/// What the study pages load from outside their own folders.
const SCRIPTS: [&str; 4] = ["editor/persistence.js", "editor/reference.js", "fault-line.js", "offline.js"];

/// The comments around the front page's first frame, by which a later call finds and replaces it.
const FIRST_FRAME: (&str, &str) = ("    <!-- The first frame. -->\n", "    <!-- The page. -->\n");
/// Likewise around its link preview.
const PREVIEW: (&str, &str) = ("<!--preview-->", "<!--/preview-->");

const CHUNKS: &str = "name=\"faultline-parts\" content=\"";
const VERSION: &str = "name=\"faultline-version\" content=\"";
const SOURCE: &str = "id=\"faultline-source\" content=\"";
const BODY: &str = "<body>\n";

/// The built page without a first frame.
pub(crate) struct Shell {
    page: String,
    folder: PathBuf,
    /// The folder of the default scenario, whose card is the preview of a page without one of its own.
    opening: Option<String>,
}

impl Shell {
    pub fn read(catalogue: Catalogue, folder: &Path) -> Result<Shell, Failure> {
        let index = folder.join("index.html");
        let page = fs::read_to_string(&index)
            .map_err(|error| Failure::Input(format!("pages: {} cannot be read: {error}", index.display())))?;
        let mut page = without_first_frame(&page);

        // The build names a protocol's chunks after its folder, but links name the protocol by its ID. The front page
        // shows its number of scenarios without loading it.
        let renamed = |chunk: &str| {
            let (name, rest) = chunk.split_at(chunk.find(['.', '=']).unwrap_or(chunk.len()));
            match catalogue.0.iter().find(|protocol| protocol.folder() == name) {
                Some(protocol) if rest.starts_with('.') => format!("{}{rest}", protocol.id()),
                Some(protocol) => format!("{}:{}{rest}", protocol.id(), protocol.scenarios().len()),
                None => chunk.to_owned(),
            }
        };
        let listed = between(&page, CHUNKS, "\"")?;
        let chunks: Vec<String> = listed[CHUNKS.len()..listed.len() - 1].split(' ').map(renamed).collect();
        page = page.replace(listed, &format!("{CHUNKS}{}\"", chunks.join(" ")));

        let opening = catalogue.opening().map(|listed| format!("{SCENARIOS}/{}/", listed.scenario_spec.id));
        Ok(Shell { page, folder: folder.to_owned(), opening })
    }

    /// The URL of the source code, if the build was given one.
    pub fn source(&self) -> Option<&str> {
        self.meta(SOURCE)
    }

    /// Only a release has one.
    pub(crate) fn version(&self) -> Option<&str> {
        self.meta(VERSION)
    }

    fn meta(&self, start: &str) -> Option<&str> {
        let (content, _) = self.page.split_once(start)?.1.split_once('"')?;
        Some(content).filter(|content| !content.is_empty())
    }

    pub(crate) fn front_page(&self, frames: &Markup, base: Option<&str>) -> Result<String, Failure> {
        let description = between(&self.page, "<meta name=\"description\"", "/>")?;
        let preview = html! {
            meta property="og:title" content="Faultline";
            (PreEscaped(description.replace("name=\"description\"", "property=\"og:description\"")))
            meta property="og:type" content="website";
            (self.preview_image(ENGLISH, base.unwrap_or("")))
        };

        let (begin, end) = FIRST_FRAME;
        let head = format!("{description}{}{}{}", PREVIEW.0, preview.0, PREVIEW.1);
        replaced(&self.page, &[(description, &head), (BODY, &format!("{BODY}{begin}{}\n{end}", frames.0))])
    }

    /// The image of a link preview, if the site has cards. `root` is the site's URL, or else the path to it.
    pub(crate) fn preview_image(&self, edition: Edition, root: &str) -> Markup {
        let cards =
            self.opening.iter().flat_map(|folder| [edition.under, ""].map(|under| format!("{folder}{under}card.png")));
        let card = cards.into_iter().find(|card| self.folder.join(card).is_file());
        html! {
            @if let Some(card) = &card { meta property="og:image" content={ (root) (card) }; }
            meta name="twitter:card" content=(if card.is_some() { "summary_large_image" } else { "summary" });
        }
    }

    /// The shell in a scenario's folder. `head` replaces its title, description and style sheets.
    pub fn scenario_page(&self, edition: Edition, head: &Markup, frame: &Markup) -> Result<String, Failure> {
        let up = edition.up();
        let mut page = self.page.clone();
        while let Ok(sheet) = between(&page, "<link rel=\"stylesheet\" href=\"./", ">") {
            page = page.replace(sheet, "");
        }
        let page = replaced(
            &page,
            &[
                ("<link rel=\"modulepreload\"", "<link rel=\"modulepreload\" fetchpriority=\"low\""),
                (between(&self.page, "<meta name=\"description\"", "/>")?, ""),
                ("<html lang=\"en\">", &format!("<html lang=\"{}\">", edition.tag)),
                ("=\"./", &format!("=\"{up}")),
            ],
        )?;
        // Indentation would be repeated in every scenario's page.
        let lines = page.lines().map(str::trim_start).filter(|line| !line.is_empty());
        let page: String = lines.flat_map(|line| [line, "\n"]).collect();
        replaced(&page, &[("<title>Faultline</title>", &head.0), (BODY, &format!("{BODY}{}\n", frame.0))])
    }

    pub(crate) fn restore_address(&self) -> Markup {
        faultline_header::restore_address(&self.page)
    }

    /// The elements that name the icon and the worker, and keep a document for offline use. `up` leads to the site's root.
    pub(crate) fn shared_head(&self, up: &str) -> Result<Markup, Failure> {
        let icon = between(&self.page, "<link rel=\"icon\"", "/>")?.replace("./", up);
        let worker = between(&self.page, "<meta name=\"faultline-worker\"", ">")?;
        Ok(html! { (PreEscaped(icon)) (PreEscaped(worker)) (faultline_header::offline(&self.page, up)) })
    }

    /// The files of the app and of the study pages, each with its size. They are all but the worker and the editor.
    pub(crate) fn app_files(&self) -> Result<Vec<(String, u64)>, Failure> {
        let is_app = |name: &str| {
            ["page-", "boot-", "icon-"].iter().any(|start| name.starts_with(start)) || name.ends_with(".css")
        };
        let mut paths = Vec::from(SCRIPTS.map(str::to_owned));
        for folder in ["", "chapter/", "study/"] {
            for file in fs::read_dir(self.folder.join(folder)).into_iter().flatten() {
                let name = file?.file_name().to_string_lossy().into_owned();
                if !folder.is_empty() || is_app(&name) {
                    paths.push(format!("{folder}{name}"));
                }
            }
        }
        paths.sort();

        let mut files = Vec::new();
        for path in paths {
            if let Ok(file) = fs::metadata(self.folder.join(&path)) {
                files.push((path, file.len()));
            }
        }
        Ok(files)
    }
}

/// The front page without its first frame and its link preview, if it has them.
pub fn without_first_frame(page: &str) -> String {
    let mut page = page.to_owned();
    for (begin, end) in [FIRST_FRAME, PREVIEW] {
        if let Ok(part) = between(&page, begin, end) {
            page = page.replace(part, "");
        }
    }
    page
}

/// The concatenated style sheets that a first frame needs.
pub(crate) fn first_sheet(folder: &Path) -> Result<String, Failure> {
    let mut names = Vec::new();
    for file in fs::read_dir(folder)? {
        names.push(file?.file_name().to_string_lossy().into_owned());
    }
    let sheet = |start: &&str| -> Result<String, Failure> {
        let name = names.iter().find(|name| name.starts_with(start) && name.ends_with(".css"));
        Ok(fs::read_to_string(folder.join(name.ok_or_else(|| not_built(start))?))?)
    };
    SHEETS.iter().map(sheet).collect()
}

/// The first span from `from` to `to`, both included.
fn between<'a>(text: &'a str, from: &str, to: &str) -> Result<&'a str, Failure> {
    let found = text.find(from).and_then(|start| {
        let end = text[start + from.len()..].find(to)?;
        Some(&text[start..start + from.len() + end + to.len()])
    });
    found.ok_or_else(|| not_built(from))
}

/// Applies the replacements in order. Each must match.
fn replaced(text: &str, replacements: &[(&str, &str)]) -> Result<String, Failure> {
    replacements.iter().try_fold(text.to_owned(), |text, (from, to)| {
        if text.contains(from) { Ok(text.replace(from, to)) } else { Err(not_built(from)) }
    })
}

fn not_built(missing: &str) -> Failure {
    Failure::Input(format!("pages: the folder's index.html is not that of a built page: it has no {missing}"))
}
