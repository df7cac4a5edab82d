//! The whole page as one HTML file, which plays from a disk: browsers let such a file load no other, so that everything
//! is inside. It asks nobody for anything, and its policy, which names every script and style by its hash, forbids it to.

use crate::{Outcome, compress, only, read, replaced, save, unreadable};
use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use sha2::{Digest, Sha256};
use std::fs;
use std::path::Path;

const FILE: &str = "faultline.html";
/// Where the link stands that the file opens: whoever hands out a copy writes one in there.
const SCENARIO: &str = "<meta name=\"faultline-scenario\" content=\"\" />";
/// What static/boot.js takes for the page's module.
const START: &str = "\
globalThis.faultline = { default: async () => {
const text = atob(document.getElementById(\"module\").textContent);
const packed = new Blob([Uint8Array.from(text, (letter) => letter.charCodeAt(0))]).stream();
const module_or_path = await new Response(packed.pipeThrough(new DecompressionStream(\"gzip\"))).arrayBuffer();
return __wbg_init({ module_or_path });
} };
";

/// Writes the file beside the page, from it and from its module and its script as they were before they were divided: a
/// file on a disk cannot load parts later.
pub fn write(folder: &Path, undivided: &Path) -> Outcome {
    let name = |begins: &str, ends: &str| only(folder, begins, ends);
    let (boot, icon) = (name("boot-", ".js")?, name("icon-", ".svg")?);
    let whole = |ends: &str| only(undivided, "page-", ends).map(|name| undivided.join(name));
    let (glue, module) = (whole(".js")?, whole("_bg.wasm")?);
    let mut html = read(&folder.join("index.html"))?;

    let mut scripts = Vec::new();
    let mut styles = Vec::new();
    html = without(&html, "<link rel=\"modulepreload\"")?;
    for name in ["module", "worker", "parts", "pages"] {
        html = without(&html, &format!("<meta name=\"faultline-{name}\""))?;
    }
    let script = inside(&read(&folder.join(&boot))?, "script")?;
    html = replaced(
        &html,
        &format!("<script src=\"./{boot}\"></script>"),
        &format!("{SCENARIO}\n<script>{script}</script>"),
    )?;
    scripts.push(hash(&script));
    for sheet in ["faultline", "picture", "run", "views", "charts", "comparison", "front", "topics"] {
        let sheet = name(&format!("{sheet}-"), ".css")?;
        let style = inside(&read(&folder.join(&sheet))?, "style")?;
        let link = format!("<link rel=\"stylesheet\" href=\"./{sheet}\"/>");
        html = replaced(&html, &link, &format!("<style>{style}</style>"))?;
        styles.push(hash(&style));
    }
    // The page takes these for its files of those names.
    for sheet in ["sharing", "presenting", "logs", "history", "shop"] {
        let style = inside(&read(&folder.join(format!("{sheet}.css")))?, "style")?;
        html = replaced(&html, "</head>", &format!("<style id=\"{sheet}\">{style}</style>\n  </head>"))?;
        styles.push(hash(&style));
    }
    let icon_text = BASE64.encode(read(&folder.join(&icon))?);
    html = replaced(&html, &format!("href=\"./{icon}\""), &format!("href=\"data:image/svg+xml;base64,{icon_text}\""))?;

    let glue = inside(&format!("{}\n{START}", read(&glue)?), "script")?;
    scripts.push(hash(&glue));
    let module = fs::read(&module).map_err(|error| unreadable(&module, &error))?;
    let module = without_custom_sections(&module).ok_or("The page's module is not valid WebAssembly.")?;
    let module = BASE64.encode(compress::gzip(&module));
    let end = format!(
        "<script id=\"module\" type=\"application/octet-stream\">{module}</script>\n<script type=\"module\">{glue}</script>\n  </body>"
    );
    html = replaced(&html, "</body>", &end)?;
    let policy = format!(
        "default-src 'none'; script-src {} 'wasm-unsafe-eval'; style-src {}; img-src data: blob:; base-uri 'none'; form-action 'none'",
        scripts.join(" "),
        styles.join(" ")
    );
    let given = between(&html, "content=\"default-src", "\"")?.to_owned();
    html = replaced(&html, &given, &format!("content=\"{policy}\""))?;
    html = replaced(&html, "<head>", "<head>\n    <!-- Faultline in one file: it loads nothing, and may not. -->")?;
    if html.contains("href=\"./") || html.contains("src=\"./") {
        return Err(format!("{FILE} would still name a file beside it."));
    }
    save(&folder.join(FILE), &html)
}

/// A text without the element that begins so, which holds no other.
fn without(html: &str, begins: &str) -> Outcome<String> {
    let element = between(html, begins, "/>")?.to_owned();
    replaced(html, &element, "")
}

/// What a text has from these words to those, both included.
fn between<'a>(text: &'a str, from: &str, to: &str) -> Outcome<&'a str> {
    let found = text.find(from).and_then(|start| {
        let end = start + from.len() + text[start + from.len()..].find(to)? + to.len();
        Some(&text[start..end])
    });
    found.ok_or_else(|| format!("index.html has no `{from}`."))
}

/// A text that may stand in an element as it is.
fn inside(text: &str, element: &str) -> Outcome<String> {
    let lower = text.to_ascii_lowercase();
    match lower.contains(&format!("</{element}")) || lower.contains("<!--") {
        true => Err(format!("A {element} of the page ends itself where it stands inside {FILE}.")),
        false => Ok(text.to_owned()),
    }
}

/// How a policy names what stands in an element.
fn hash(text: &str) -> String {
    format!("'sha256-{}'", BASE64.encode(Sha256::digest(text)))
}

/// Function names and relocations are most of the module, and only the splitter reads them.
fn without_custom_sections(module: &[u8]) -> Option<Vec<u8>> {
    const HEADER_BYTES: usize = 8;
    const CUSTOM: u8 = 0;
    let (header, mut rest) = module.split_at_checked(HEADER_BYTES)?;
    let mut stripped = header.to_vec();
    while let [id, after @ ..] = rest {
        // The section's length, in LEB128.
        let length = &after[..=after.iter().position(|byte| byte & 0x80 == 0)?];
        let content = length.iter().rev().fold(0, |sum, byte| sum << 7 | usize::from(byte & 0x7f));
        let (section, next) = rest.split_at_checked(1 + length.len() + content)?;
        if *id != CUSTOM {
            stripped.extend(section);
        }
        rest = next;
    }
    Some(stripped)
}

#[cfg(test)]
mod tests {
    use super::without_custom_sections;

    #[test]
    fn only_custom_sections_are_removed() {
        let (header, types) = (&b"\0asm\x01\0\0\0"[..], &[1, 1, 0][..]);
        let custom = [&[0, 0x82, 0x01][..], &[0; 130]].concat();
        assert_eq!(without_custom_sections(&[header, &custom, types].concat()), Some([header, types].concat()));
        assert_eq!(without_custom_sections(&[header, &custom[..9]].concat()), None);
    }
}
