//! The built `index.html`: the app's shell, into which the front page and every scenario page are inserted.

use crate::edition::Edition;
use crate::failure::Failure;
use faultline_scenario::catalogue::Catalogue;
use maud::{Markup, PreEscaped, html};
use std::fs;
use std::path::Path;

/// The name prefixes of the style sheets that lay out a first frame, in cascade order.
const SHEETS: [&str; 10] =
    ["faultline-", "picture-", "run-", "views-", "charts-", "comparison-", "catalogue-", "live-", "front-", "topics-"];

/// The comments around the front page's first frame, by which a later call finds and replaces it.
const FIRST_FRAME: (&str, &str) = ("    <!-- The first frame. -->\n", "    <!-- The page. -->\n");

const CHUNKS: &str = "name=\"faultline-parts\" content=\"";
const SOURCE: &str = "id=\"faultline-source\" content=\"";
const BODY: &str = "<body>\n";

/// The built page without a first frame.
pub(crate) struct Shell(String);

impl Shell {
    pub fn read(catalogue: Catalogue, folder: &Path) -> Result<Shell, Failure> {
        let index = folder.join("index.html");
        let page = fs::read_to_string(&index)
            .map_err(|error| Failure::Input(format!("pages: {} cannot be read: {error}", index.display())))?;
        let page = without_first_frame(&page);

        // The build names a protocol's chunk after its folder, but links name the protocol by its ID. The front page
        // shows its number of scenarios without loading it.
        let renamed = |chunk: &str| {
            let (name, needs) = chunk.split_at(chunk.find('+').unwrap_or(chunk.len()));
            let protocol = catalogue.0.iter().find(|protocol| protocol.folder() == name);
            match protocol {
                Some(protocol) => format!("{}:{}{needs}", protocol.id(), protocol.scenarios().len()),
                None => chunk.to_owned(),
            }
        };
        let listed = between(&page, CHUNKS, "\"")?;
        let chunks: Vec<String> = listed[CHUNKS.len()..listed.len() - 1].split(' ').map(renamed).collect();
        let page = page.replace(listed, &format!("{CHUNKS}{}\"", chunks.join(" ")));
        Ok(Shell(page))
    }

    /// The URL of the source code, if the build was given one.
    pub fn source(&self) -> Option<&str> {
        let (url, _) = self.0.split_once(SOURCE)?.1.split_once('"')?;
        Some(url).filter(|url| !url.is_empty())
    }

    pub(crate) fn front_page(&self, frames: &Markup) -> Result<String, Failure> {
        let (begin, end) = FIRST_FRAME;
        replaced(&self.0, &[(BODY, &format!("{BODY}{begin}{}\n{end}", frames.0))])
    }

    /// The shell in a scenario's folder. `head` replaces its title, description and style sheets.
    pub fn scenario_page(&self, edition: Edition, head: &Markup, frame: &Markup) -> Result<String, Failure> {
        let up = edition.up();
        let mut page = self.0.clone();
        while let Ok(sheet) = between(&page, "<link rel=\"stylesheet\" href=\"./", ">") {
            page = page.replace(sheet, "");
        }
        let page = replaced(
            &page,
            &[
                ("<link rel=\"modulepreload\"", "<link rel=\"modulepreload\" fetchpriority=\"low\""),
                (between(&self.0, "<meta name=\"description\"", "/>")?, ""),
                ("<html lang=\"en\">", &format!("<html lang=\"{}\">", edition.tag)),
                ("=\"./", &format!("=\"{up}")),
            ],
        )?;
        // Indentation would be repeated in every scenario's page.
        let lines = page.lines().map(str::trim_start).filter(|line| !line.is_empty());
        let page: String = lines.flat_map(|line| [line, "\n"]).collect();
        replaced(&page, &[("<title>Faultline</title>", &head.0), (BODY, &format!("{BODY}{}\n", frame.0))])
    }

    /// The elements that name the icon and the worker, for the head of a document. `up` leads to the site's root.
    pub(crate) fn icon_and_worker(&self, up: &str) -> Result<Markup, Failure> {
        let icon = between(&self.0, "<link rel=\"icon\"", "/>")?.replace("./", up);
        let worker = between(&self.0, "<meta name=\"faultline-worker\"", ">")?;
        Ok(html! { (PreEscaped(icon)) (PreEscaped(worker)) })
    }
}

/// The front page without its first frame, if it has one.
pub fn without_first_frame(page: &str) -> String {
    between(page, FIRST_FRAME.0, FIRST_FRAME.1).map_or_else(|_| page.to_owned(), |frame| page.replace(frame, ""))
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
