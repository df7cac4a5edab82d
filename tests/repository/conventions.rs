//! Rules that the compiler does not enforce, checked by reading the sources.

use faultline_catalogue::CATALOGUE;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Whether a file belongs to one of these folders of `crates/`.
fn is_in(path: &str, crates: &[&str]) -> bool {
    crates.iter().any(|name| path.starts_with(&format!("crates/{name}/")))
}

/// Whether a file belongs to a protocol, a shared component or the protocol API.
fn is_protocol_code(path: &str) -> bool {
    is_in(path, &["protocol", "components", "protocols"])
}

fn root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
}

/// The relative path and content of every file under a folder that has one of these suffixes.
fn files(folder: &str, endings: &[&str]) -> Vec<(String, String)> {
    let mut found = Vec::new();
    let mut folders = vec![root().join(folder)];
    while let Some(folder) = folders.pop() {
        let entries = fs::read_dir(&folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
        for entry in entries {
            let path = entry.expect("an entry").path();
            let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default().to_string();
            if path.is_dir() && !["target", "dist", "node_modules"].contains(&name.as_str()) && !name.starts_with('.') {
                folders.push(path);
            } else if endings.iter().any(|ending| name.ends_with(ending)) {
                let text = fs::read_to_string(&path).expect("text");
                found.push((relative(&path), text));
            }
        }
    }
    found.sort();
    assert!(!found.is_empty(), "nothing under {folder}");
    found
}

fn relative(path: &Path) -> String {
    path.strip_prefix(root()).unwrap_or(path).to_string_lossy().replace('\\', "/")
}

fn sources() -> Vec<(String, String)> {
    [files("src", &[".rs"]), files("crates", &[".rs"])].concat()
}

/// Test files are exempt from the rules.
fn is_test(path: &str) -> bool {
    path.ends_with("/tests.rs") || path.contains("/tests/") || path.ends_with("/fixture.rs")
}

/// The source without its comments and without the tests at its end.
fn code(text: &str) -> String {
    let end = text.find("#[cfg(test)]\nmod tests {").unwrap_or(text.len());
    text[..end].lines().map(|line| line.split("//").next().unwrap_or_default()).collect::<Vec<_>>().join("\n")
}

#[test]
fn nothing_above_the_protocols_names_one() {
    let ids: Vec<&str> = CATALOGUE.iter().map(|protocol| protocol.id()).collect();
    for (path, text) in sources() {
        let code = code(&text);
        // Chapters and the index describe protocols, so they may name them.
        if is_protocol_code(&path) || is_in(&path, &["chapters", "index"]) || is_test(&path) {
            continue;
        }
        // SQL has sessions too.
        let is_about_sql = is_in(&path, &["sql-parser", "cli/src/sql", "lang/src/database"]);
        for id in ids.iter().filter(|id| !(is_about_sql && **id == "session")) {
            let quoted = format!("\"{id}\"");
            assert!(!code.contains(&quoted), "{path} names {id}");
        }
    }
}

/// How often a source searches, compares or rewrites one language of a `Text`.
fn sentence_reads(code: &str) -> usize {
    let reads = "contains starts_with ends_with find rfind split rsplit strip_ replace trim_end_ trim_start_";
    let code: String = code.split_whitespace().collect();

    let mut count = 0;
    for language in [".en", ".zh"] {
        count += code.matches(&format!("{language}==")).count() + code.matches(&format!("{language}!=")).count();
        count += reads.split(' ').map(|read| code.matches(&format!("{language}.{read}")).count()).sum::<usize>();
    }
    count
}

/// Rewording a sentence must not change behaviour: carry the fact as a type, and word it last.
/// The exceptions may only become fewer.
#[test]
fn no_new_logic_reads_a_sentence() {
    assert_eq!(sentence_reads("why.en\n    .contains(\"line\") || why.zh == other.zh || why.en.len() > 3"), 2);

    let mut found = String::new();
    for (path, text) in sources() {
        let count = sentence_reads(&code(&text));
        if count > 0 && !is_test(&path) && !path.ends_with("_tests.rs") && !is_in(&path, &["testkit"]) {
            found += &format!("{path} {count}\n");
        }
    }
    assert_eq!(found, include_str!("sentence-reads.txt"), "remove a new case; lower the list for one that is gone");
}

/// The identifiers in a source.
fn words(code: &str) -> BTreeSet<&str> {
    code.split(|c: char| !c.is_alphanumeric() && c != '_').collect()
}

#[test]
fn deterministic_code_has_no_floats_and_no_unordered_collections() {
    for (path, text) in sources() {
        let deterministic = is_in(&path, &["sim", "lang", "database", "program"]) || is_protocol_code(&path);
        if !deterministic || is_test(&path) {
            continue;
        }
        // A serde serializer must declare these methods.
        let code = code(&text).replace("serialize_f32(value: f32)", "").replace("serialize_f64(value: f64)", "");
        let words = words(&code);
        for word in ["f32", "f64", "HashMap", "HashSet", "SystemTime", "thread_rng"] {
            assert!(!words.contains(word), "{path} uses {word}");
        }
    }
}

/// The bodies of the types that derive `Serialize`, which are hashed or sent to the browser.
fn serialized(code: &str) -> Vec<&str> {
    let derives = code.match_indices("Serialize").map(|(place, _)| place);
    derives
        .filter_map(|place| {
            let line = code[..place].rfind('\n').map_or(0, |newline| newline + 1);
            code[line..].trim_start().starts_with("#[derive(").then_some(())?;
            let body = &code[place..];
            let open = body.find([';', '{'])?;
            let tuple = body[open..].starts_with(';');
            let close = if tuple { open } else { body[open..].find("\n}").map_or(body.len(), |end| open + end) };
            Some(&body[..close])
        })
        .collect()
}

#[test]
fn hashed_types_have_no_platform_dependent_integers() {
    let mut types = 0;
    for (path, text) in sources() {
        if !is_in(&path, &["sim", "lang", "database", "program"]) && !is_protocol_code(&path) {
            continue;
        }
        for body in serialized(&code(&text)) {
            types += 1;
            let words = words(body);
            assert!(!words.contains("usize") && !words.contains("isize"), "{path}: {body}");
        }
    }
    assert!(types > 20, "only {types} types were read");
}

#[test]
fn chinese_text_has_one_term_for_each_concept() {
    for (path, text) in ["crates", "src", "static"].iter().flat_map(|folder| files(folder, &[".rs", ".toml", ".js"])) {
        for (avoided, term) in [("章节", "专题"), ("本章", "本专题"), ("工作负载", "测试用例"), ("中继", "投递任务")]
        {
            assert!(!text.contains(avoided), "{path}: write {term} for {avoided}");
        }
    }
}

#[test]
fn only_the_tests_evaluate_every_debug_assertion() {
    let manifest = fs::read_to_string(root().join("Cargo.toml")).expect("the manifest");
    for (path, _) in files("crates", &[".rs"]).iter().filter(|(_, text)| text.contains("debug_assert")) {
        let package =
            format!("faultline-{}", path.split('/').skip(1).find(|name| *name != "protocols").expect("a crate"));
        for (profile, setting) in [("dev", "debug-assertions = true"), ("dist", "debug-assertions = false")] {
            let (_, rest) = manifest.split_once(&format!("[profile.{profile}.package]\n")).expect("its overrides");
            let mut overrides = rest.lines().take_while(|line| !line.is_empty());
            let is_set = overrides.any(|line| line.starts_with(&package) && line.contains(setting));
            assert!(is_set, "{path}: give {package} `{setting}` in the profile `{profile}` of Cargo.toml");
        }
    }
}

/// `cargo test-slow` goes by the attribute, and `cargo xtask test` by the module. No tier would run any other ignored test.
#[test]
fn a_test_is_ignored_exactly_if_it_is_in_a_release_module_of_the_slow_program() {
    let program = fs::read_to_string(root().join("tests/slow.rs")).expect("the slow program");
    let is_slow = |path: &str| {
        let folder = path.strip_prefix("tests/").and_then(|inner| inner.split_once('/'));
        folder.is_some_and(|(folder, _)| program.contains(&format!("mod {folder};")))
    };

    for (path, text) in [sources(), files("tests", &[".rs"])].concat() {
        let lines: Vec<&str> = text.lines().collect();
        // The line that closes the enclosing module named `release`.
        let mut end = None;

        for (index, line) in lines.iter().enumerate() {
            let code = line.trim_start();
            let indent = &line[..line.len() - code.len()];

            if code == "mod release {" && is_slow(&path) {
                end = Some(format!("{indent}}}"));
            } else if end.as_deref() == Some(line) {
                end = None;
            } else if code == "#[test]" {
                let found = Some(lines[index + 1].trim()).filter(|next| next.starts_with("#[ignore"));
                let expected = end.is_some().then_some("#[ignore = \"release\"]");
                assert_eq!(found, expected, "{path}:{}", index + 2);
            }
        }
    }
}

/// `test = false` saves compiling a crate a second time, and would silently skip its first unit test.
#[test]
fn a_crate_with_unit_tests_builds_them() {
    for (path, manifest) in files("crates", &["Cargo.toml"]) {
        if manifest.lines().any(|line| line == "test = false") {
            for (source, text) in files(&path.replace("Cargo.toml", "src"), &[".rs"]) {
                assert!(!text.contains("#[test]"), "{source} has a test: remove `test = false` from {path}");
            }
        }
    }
    for (source, text) in files("src", &[".rs"]) {
        assert!(!text.contains("#[test]"), "{source} has a test, which belongs in a crate or in tests/");
    }
}

#[test]
fn the_engines_and_the_families_are_tested_without_each_other() {
    let manifests = files("crates", &["Cargo.toml"]);
    let families = manifests.iter().filter_map(|(path, _)| path.strip_prefix("crates/protocols/")?.split('/').next());
    let protocols: Vec<&str> = families.chain(["catalogue", "index"]).collect();

    for (path, manifest) in &manifests {
        let needs = |name: &str| manifest.lines().any(|line| line.starts_with(&format!("faultline-{name}")));
        if is_in(path, &["search", "picture", "scenario", "testkit"]) {
            assert!(!protocols.iter().any(|name| needs(name)), "{path}: move the tests that need a protocol to tests/");
        }
        if is_in(path, &["protocols", "testkit"]) {
            assert!(!needs("search"), "{path}: move the tests that need a search to tests/searches/");
        }
    }
}

#[test]
fn the_default_search_does_not_read_the_answer() {
    let engines = ["default_search/", "checker/", "random_walk/", "fault_space.rs"];
    let is_engine = |path: &str| engines.iter().any(|engine| path.starts_with(&format!("crates/search/src/{engine}")));
    for (path, text) in sources().into_iter().filter(|(path, _)| is_engine(path) && !is_test(path)) {
        let code = code(&text);
        for answer in ["mistake.breaks", ".entries()", "scenarios_in", "own_source"] {
            assert!(!code.contains(answer), "{path} reads {answer}");
        }
    }
}
