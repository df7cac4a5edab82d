//! Faultline is in no public registry, and the crate named `faultline` there is another project's.

use std::fs;
use std::path::{Path, PathBuf};

const FOLDERS: [&str; 8] = [".github", "action", "crates", "docs", "npm", "src", "static", "xtask"];
const EXTENSIONS: [&str; 8] = ["html", "js", "json", "md", "rs", "sh", "toml", "yml"];
const MANAGERS: [&str; 9] = ["bun", "cargo", "npm", "pip", "pip3", "pipx", "pnpm", "uv", "yarn"];
const VERBS: [&str; 6] = ["add", "binstall", "dlx", "exec", "i", "install"];
/// These download a program that is not installed.
const RUNNERS: [&str; 3] = ["bunx", "npx", "uvx"];
/// With one of these options, no registry is asked for the package.
const LOCAL_OPTIONS: [&str; 3] = ["--git", "--no", "--path"];
const REGISTRY_URLS: [&str; 5] = ["crates.io/crates", "docs.rs", "jsdelivr.net/npm", "npmjs.com/package", "unpkg.com"];

fn is_package(word: &str) -> bool {
    let name = word.split('@').next().unwrap_or_default().trim_end_matches(['.', ',']);
    name == "faultline" || (name.starts_with("faultline-") && !name.contains('.'))
}

fn is_download(command: &str) -> bool {
    let words: Vec<&str> = command.split_whitespace().collect();
    let Some(package) = words.iter().rposition(|word| is_package(word)) else { return false };

    let before = &words[..package];
    let installs = before.windows(2).any(|pair| MANAGERS.contains(&pair[0]) && VERBS.contains(&pair[1]));
    let runs = before.iter().any(|word| RUNNERS.contains(word));
    (installs || runs) && !words.iter().any(|word| LOCAL_OPTIONS.contains(word))
}

fn is_registry_dependency(code: &str) -> bool {
    let Some((name, source)) = code.split_once(" = ") else { return false };
    let has_version = source.starts_with('"') || source.contains("version");
    is_package(name.trim()) && has_version && !source.contains("path") && !source.contains("git")
}

fn uses_registry(line: &str) -> bool {
    line.split(['`', '"', '#', '&', ';', '|']).any(is_download)
        || line.split('`').any(is_registry_dependency)
        || REGISTRY_URLS.iter().any(|url| line.contains(&format!("{url}/faultline")))
}

fn entries(folder: &Path) -> impl Iterator<Item = PathBuf> {
    fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path())
}

fn files_under(path: &Path) -> Vec<PathBuf> {
    if !path.is_dir() {
        return vec![path.to_owned()];
    }
    entries(path).filter(|entry| !entry.ends_with("node_modules")).flat_map(|entry| files_under(&entry)).collect()
}

#[test]
fn registry_installs_are_distinguished_from_local_ones() {
    for line in [
        "Run `cargo install --locked faultline`.",
        "cargo add faultline-sim@0.1",
        "faultline = \"0.1\"",
        "faultline = { version = \"0.1\", default-features = false }",
        "npm i -D faultline",
        "npx faultline explore design.md",
        "https://docs.rs/faultline",
    ] {
        assert!(uses_registry(line), "{line}");
    }

    for line in [
        "cargo install --path . --locked && faultline list",
        "cargo add faultline --path ../faultline",
        "faultline = { path = \"../faultline\", version = \"0.1\" }",
        "npm install --save-dev ./faultline.tgz",
        "npx --no -- faultline --help",
    ] {
        assert!(!uses_registry(line), "{line}");
    }
}

#[test]
fn no_instruction_installs_faultline_from_a_registry() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let nested = FOLDERS.iter().flat_map(|folder| files_under(&root.join(folder)));
    let is_text = |path: &PathBuf| path.extension().is_some_and(|found| EXTENSIONS.iter().any(|known| found == *known));
    let files: Vec<PathBuf> = entries(root).chain(nested).filter(is_text).collect();
    assert!(files.contains(&root.join("npm/README.md")));

    for file in files {
        let text = fs::read_to_string(&file).unwrap();
        for line in text.lines().filter(|line| line.contains("faultline")) {
            assert!(!uses_registry(line), "{}: {line}", file.display());
        }
    }
}
