//! The single-file build, which runs from disk. Browsers do not let a `file:` page load other files, so everything is
//! inlined. Its content security policy allows each script and style by hash, and forbids all requests.

use crate::{Outcome, compress, only, read, replace_once, save, unreadable};
use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use sha2::{Digest, Sha256};
use std::fs;
use std::path::Path;

const FILE: &str = "faultline.html";
/// The placeholder for the scenario link, filled in when a copy is exported.
const SCENARIO: &str = "<meta name=\"faultline-scenario\" content=\"\" />";
/// The module loader that static/boot.js uses instead of importing the bindings.
const START: &str = "\
globalThis.faultline = { default: async () => {
const text = atob(document.getElementById(\"module\").textContent);
const packed = new Blob([Uint8Array.from(text, (letter) => letter.charCodeAt(0))]).stream();
const module_or_path = await new Response(packed.pipeThrough(new DecompressionStream(\"gzip\"))).arrayBuffer();
return __wbg_init({ module_or_path });
} };
";

/// Writes the file from the built page and the unsplit module and script, because it cannot load chunks.
pub fn write(folder: &Path, unsplit: &Path) -> Outcome {
    let name = |prefix: &str, suffix: &str| only(folder, prefix, suffix);
    let boot = name("boot-", ".js")?;
    let icon = name("icon-", ".svg")?;
    let whole = |suffix: &str| only(unsplit, "page-", suffix).map(|name| unsplit.join(name));
    let glue = whole(".js")?;
    let module = whole("_bg.wasm")?;
    let mut html = read(&folder.join("index.html"))?;

    let mut scripts = Vec::new();
    let mut styles = Vec::new();
    html = without(&html, "<link rel=\"modulepreload\"")?;
    for name in ["module", "worker", "parts", "version", "pages"] {
        html = without(&html, &format!("<meta name=\"faultline-{name}\""))?;
    }
    // This page is no folder, and has no relative URL.
    html = replace_once(&html, between(&html, "<script id=\"restore-address\">", "</script>")?, "")?;
    let script = inlinable(&read(&folder.join(&boot))?, "script")?;
    html = replace_once(
        &html,
        &format!("<script src=\"./{boot}\"></script>"),
        &format!("{SCENARIO}\n<script>{script}</script>"),
    )?;
    scripts.push(hash(&script));
    let sheets = [
        "faultline",
        "picture",
        "run",
        "views",
        "search",
        "charts",
        "comparison",
        "catalogue",
        "live",
        "front",
        "topics",
    ];
    for sheet in sheets {
        let sheet = name(&format!("{sheet}-"), ".css")?;
        let style = inlinable(&read(&folder.join(&sheet))?, "style")?;
        let link = format!("<link rel=\"stylesheet\" href=\"./{sheet}\"/>");
        html = replace_once(&html, &link, &format!("<style>{style}</style>"))?;
        styles.push(hash(&style));
    }
    // The app uses these instead of loading the style sheets of the same names.
    for sheet in ["sharing", "figure", "presenting", "logs", "history", "shop", "playground", "sql"] {
        let style = inlinable(&read(&folder.join(format!("{sheet}.css")))?, "style")?;
        html = replace_once(&html, "</head>", &format!("<style id=\"{sheet}\">{style}</style>\n  </head>"))?;
        styles.push(hash(&style));
    }
    let icon_text = BASE64.encode(read(&folder.join(&icon))?);
    html =
        replace_once(&html, &format!("href=\"./{icon}\""), &format!("href=\"data:image/svg+xml;base64,{icon_text}\""))?;

    let glue = inlinable(&format!("{}\n{START}", read(&glue)?), "script")?;
    scripts.push(hash(&glue));
    let module = fs::read(&module).map_err(|error| unreadable(&module, &error))?;
    let module = without_custom_sections(&module).ok_or("The page's module is not valid WebAssembly.")?;
    let module = BASE64.encode(compress::gzip(&module));
    let end = format!(
        "<script id=\"module\" type=\"application/octet-stream\">{module}</script>\n<script type=\"module\">{glue}</script>\n  </body>"
    );
    html = replace_once(&html, "</body>", &end)?;
    let policy = format!(
        "default-src 'none'; script-src {} 'wasm-unsafe-eval'; style-src {}; img-src data: blob:; base-uri 'none'; form-action 'none'",
        scripts.join(" "),
        styles.join(" ")
    );
    let given = between(&html, "content=\"default-src", "\"")?.to_owned();
    html = replace_once(&html, &given, &format!("content=\"{policy}\""))?;
    html = replace_once(&html, "<head>", "<head>\n    <!-- Faultline in one file: it loads nothing, and may not. -->")?;
    if html.contains("href=\"./") || html.contains("src=\"./") {
        return Err(format!("{FILE} still references an external file."));
    }
    save(&folder.join(FILE), &html)
}

/// Removes the self-closing element that starts with this prefix.
fn without(html: &str, prefix: &str) -> Outcome<String> {
    let element = between(html, prefix, "/>")?.to_owned();
    replace_once(html, &element, "")
}

/// The substring from `from` to `to`, inclusive.
fn between<'a>(text: &'a str, from: &str, to: &str) -> Outcome<&'a str> {
    let found = text.find(from).and_then(|start| {
        let end = start + from.len() + text[start + from.len()..].find(to)? + to.len();
        Some(&text[start..end])
    });
    found.ok_or_else(|| format!("index.html has no `{from}`."))
}

/// Checks that a text can be inlined in an element without escaping.
fn inlinable(text: &str, element: &str) -> Outcome<String> {
    let lower = text.to_ascii_lowercase();
    if lower.contains(&format!("</{element}")) || lower.contains("<!--") {
        Err(format!("A {element} cannot be inlined in {FILE}: it has a closing tag or a comment opener."))
    } else {
        Ok(text.to_owned())
    }
}

/// The CSP hash of an inline script or style.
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
        let header = &b"\0asm\x01\0\0\0"[..];
        let types = &[1, 1, 0][..];
        let custom = [&[0, 0x82, 0x01][..], &[0; 130]].concat();
        assert_eq!(without_custom_sections(&[header, &custom, types].concat()), Some([header, types].concat()));
        assert_eq!(without_custom_sections(&[header, &custom[..9]].concat()), None);
    }
}
