//! Checks of the Markdown files: their links, their scenario links, their commands and the generated protocol index.
//!
//! Other tests run the examples in the READMEs and in the references of links, the command line and the Rust API. They
//! also compare the embedding tables, the content security policy and the search's known misses with the product.

use faultline_catalogue::{CATALOGUE, COMPARISONS};
use faultline_cli as command;
use faultline_figure::talk::Talk;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_shop::Design;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

const ROOT: &str = env!("CARGO_MANIFEST_DIR");
const KNOWN: Catalogue = Catalogue(CATALOGUE);

/// Every Markdown file, with its text.
fn pages() -> Vec<(PathBuf, String)> {
    let folders = [
        "",
        "docs/guide",
        "docs/reference",
        "docs/internals",
        "docs/internals/decisions",
        "crates",
        "examples",
        "tests",
        "tests/vectors",
    ];
    let entries = folders.into_iter().flat_map(|folder| fs::read_dir(Path::new(ROOT).join(folder)).unwrap());
    let paths = entries.map(|entry| entry.unwrap().path()).filter(|path| path.extension().is_some_and(|it| it == "md"));
    paths.map(|path| (path.clone(), fs::read_to_string(path).unwrap())).collect()
}

/// Fails with every error that `check` reports for the items of any page.
fn check_all(minimum: usize, items: fn(&str) -> Vec<String>, check: fn(&Path, &str) -> Result<(), String>) {
    let mut count = 0;
    let mut errors = Vec::new();
    for (path, text) in pages() {
        for item in items(&text) {
            count += 1;
            errors.extend(check(&path, &item).err().map(|error| format!("{}: {item}: {error}", path.display())));
        }
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
    assert!(count >= minimum, "only {count} were found");
}

/// The text between the delimiters, or the text outside them if `skip` is 0.
fn alternate<'a>(text: &'a str, delimiter: &'a str, skip: usize) -> impl Iterator<Item = &'a str> {
    text.split(delimiter).skip(skip).step_by(2)
}

fn without_code_blocks(text: &str) -> String {
    alternate(text, "```", 0).collect()
}

/// The lines of the code blocks, and the inline code spans.
fn code(text: &str) -> Vec<String> {
    let prose = without_code_blocks(text);
    let spans = alternate(&prose, "`", 1).map(|span| span.replace('\n', " "));
    alternate(text, "```", 1).flat_map(str::lines).map(str::to_owned).chain(spans).collect()
}

fn relative_links(text: &str) -> Vec<String> {
    let prose: String = alternate(&without_code_blocks(text), "`", 0).collect();
    let mut targets = Vec::new();
    for (open, close) in [("](", ')'), ("src=\"", '"'), ("srcset=\"", '"'), ("href=\"", '"')] {
        targets.extend(prose.split(open).skip(1).filter_map(|rest| rest.split(close).next()).map(str::to_owned));
    }
    targets.retain(|target| !target.contains("://"));
    targets
}

/// The anchors that GitHub derives from the headings.
fn anchors(text: &str) -> Vec<String> {
    let anchor = |heading: &str| {
        let title = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        title.chars().filter(|letter| letter.is_alphanumeric() || matches!(letter, '-' | '_')).collect()
    };
    without_code_blocks(text).lines().filter(|line| line.starts_with('#')).map(anchor).collect()
}

fn resolve(page: &Path, target: &str) -> Result<(), String> {
    let (file, anchor) = target.split_once('#').unwrap_or((target, ""));
    let path = if file.is_empty() { page.to_owned() } else { page.with_file_name(file) };
    if !path.exists() {
        return Err("no such file".to_owned());
    }
    let has_anchor = || anchors(&fs::read_to_string(&path).unwrap()).iter().any(|known| known == anchor);
    if anchor.is_empty() || has_anchor() { Ok(()) } else { Err("no such heading".to_owned()) }
}

#[test]
fn relative_links_and_anchors_resolve() {
    check_all(100, relative_links, resolve);
    let readme = Path::new(ROOT).join("README.md");
    assert!(resolve(&readme, "docs/absent.md").is_err() && resolve(&readme, "docs/reference/links.md#absent").is_err());
}

/// Every `1/…` in code, except for patterns with a placeholder.
fn scenario_links(text: &str) -> Vec<String> {
    let code = code(text);
    let words = code.iter().flat_map(|line| line.split([' ', '\'', '"', '#']));
    words.filter(|word| word.starts_with("1/") && !word.contains(['<', '…'])).map(str::to_owned).collect()
}

fn parse_link(link: &str) -> Result<(), String> {
    let path = link.split('?').next().unwrap_or(link);
    if let Some(id) = path.strip_prefix("1/compare/") {
        let is_known = COMPARISONS.iter().any(|comparison| comparison.id == id);
        return if is_known { Ok(()) } else { Err("no such comparison".to_owned()) };
    }
    let parsed = match path {
        "1/history/" => Ok(()),
        "1/sql" => {
            let mut error = Vec::new();
            let exit_code = command::main(KNOWN, &["link".to_owned(), link.to_owned()], &mut io::sink(), &mut error);
            return if exit_code == command::FINE { Ok(()) } else { Err(String::from_utf8(error).unwrap()) };
        }
        "1/shop" => Design::read(link).map(drop),
        "1/talk" => match Talk::read(link, KNOWN) {
            Ok(talk) => {
                return talk.scenes.into_iter().try_for_each(|it| it.link.map(drop).map_err(|it| it.to_string()));
            }
            Err(error) => Err(error),
        },
        _ => Link::read(link, KNOWN).map(drop),
    };
    parsed.map_err(|error| error.sentence().to_string())
}

#[test]
fn scenario_links_parse() {
    check_all(40, scenario_links, |_, link| parse_link(link));
    assert!(parse_link("1/two-phase-commit").is_err() && parse_link("1/2pc?crash=nobody@1ms").is_err());
}

/// The arguments of every `faultline …` in code, without comments and redirections. Patterns with a placeholder are
/// skipped, and so is `docs/reference/cli.md`, whose examples `crates/cli` runs.
fn commands(text: &str) -> Vec<String> {
    if text.contains("<!-- Generated from crates/cli") {
        return Vec::new();
    }
    let arguments = |line: &String| {
        let words = line.strip_prefix("faultline ")?.split_whitespace().take_while(|word| !matches!(*word, "#" | ">"));
        Some(words.map(|word| word.trim_matches('\'')).collect::<Vec<_>>().join(" "))
    };
    code(text).iter().filter_map(arguments).filter(|line| !line.contains(['<', '…'])).collect()
}

/// With an empty catalogue, a command that the parser accepts stops before it simulates a protocol.
fn parse_command(line: &str) -> Result<(), String> {
    let arguments: Vec<String> = line.split(' ').map(str::to_owned).collect();
    // A command's bare name in a sentence is not a complete invocation.
    let arguments = if arguments.len() == 1 { vec!["help".to_owned(), line.to_owned()] } else { arguments };
    let mut error = Vec::new();
    let exit_code = command::main(Catalogue(&[]), &arguments, &mut io::sink(), &mut error);
    let error = String::from_utf8(error).unwrap();
    if error.contains("For more information") || (arguments[0] == "help" && exit_code != command::FINE) {
        return Err(error);
    }
    let is_file = |word: &str| word.ends_with(".md") || [".sql", ".py", ".mmd"].iter().any(|it| word.contains(it));
    let is_link = |word: &str| !word.starts_with('-') && !is_file(word) && !Path::new(ROOT).join(word).is_dir();
    match arguments[0].as_str() {
        "run" | "next" | "sample" | "explore" | "sweep" | "check" | "export" if is_link(&arguments[1]) => {
            parse_link(&arguments[1])
        }
        _ => Ok(()),
    }
}

#[test]
fn commands_are_accepted_by_the_parser() {
    check_all(30, commands, |_, line| parse_command(line));
    for wrong in ["walk", "run 4pc", "run 2pc --fast", "export 2pc --as bmp", "export 2pc"] {
        assert!(parse_command(wrong).is_err(), "{wrong}");
    }
}

const INDEX_INTRODUCTION: &str = "\
# Protocols

<!-- Generated from the catalogue: FAULTLINE_BLESS=1 cargo test --test repository docs -->

Each protocol is a model, and a verdict says nothing about what the model leaves out. Its link opens it with default
settings and no faults. `faultline describe <protocol>` lists its parameters, faults and properties, and
`faultline list` its scenarios.
";

fn protocol_index() -> String {
    let mut page = INDEX_INTRODUCTION.to_owned();
    for (family, _) in KNOWN.families() {
        page += &format!("\n## {}\n", family.title());
        for protocol in KNOWN.protocols().filter(|protocol| protocol.family() == family) {
            let id = protocol.id();
            let name = protocol.name();
            let summary = protocol.summary();
            let scenarios = KNOWN.scenarios().filter(|listed| listed.protocol.id() == id).count();
            page += &format!("\n### {name}\n\n`1/{id}`, {scenarios} scenarios. {summary}\n\nNot modelled:\n\n");
            page.extend(protocol.not_modelled().iter().map(|omission| format!("- {omission}\n")));
        }
    }
    page
}

#[test]
fn the_protocol_index_is_current() {
    let path = Path::new(ROOT).join("docs/reference/protocols.md");
    if faultline_testkit::is_blessing() {
        fs::write(&path, protocol_index()).unwrap();
    }
    assert_eq!(
        fs::read_to_string(path).unwrap(),
        protocol_index(),
        "FAULTLINE_BLESS=1 regenerates docs/reference/protocols.md"
    );
}

/// One of the tables in the editor's reference, in Markdown.
fn reference_table(section: &serde_json::Value) -> String {
    let text = |value: &serde_json::Value| value.as_str().unwrap().to_owned();
    let rows = section["entries"].as_array().unwrap().iter();
    let rows: String = rows.map(|entry| format!("| `{}` | {} |\n", text(&entry["code"]), text(&entry["en"]))).collect();
    format!("| Code | Meaning |\n| --- | --- |\n{rows}")
}

#[test]
fn the_tables_of_the_language_reference_are_those_of_the_editor() {
    let read = |path: &str| fs::read_to_string(Path::new(ROOT).join(path)).unwrap();
    let sections: Vec<serde_json::Value> = serde_json::from_str(&read("static/editor/reference.json")).unwrap();
    let mut page = read("docs/reference/language.md");
    for section in &sections {
        let marker = format!("<!-- static/editor/reference.json: {} -->\n", section["id"].as_str().unwrap());
        let start =
            page.find(&marker).unwrap_or_else(|| panic!("docs/reference/language.md lacks {marker}")) + marker.len();
        let length: usize =
            page[start..].split_inclusive('\n').take_while(|line| line.starts_with('|')).map(str::len).sum();
        page.replace_range(start..start + length, &reference_table(section));
    }
    if faultline_testkit::is_blessing() {
        fs::write(Path::new(ROOT).join("docs/reference/language.md"), &page).unwrap();
    }
    assert_eq!(
        read("docs/reference/language.md"),
        page,
        "FAULTLINE_BLESS=1 regenerates the tables of docs/reference/language.md"
    );
}

#[test]
fn both_tutorials_have_the_same_program_and_steps() {
    let outline = |path: &str| {
        let text = fs::read_to_string(Path::new(ROOT).join(path)).unwrap();
        let programs = alternate(&text, "```", 1).filter_map(|block| block.strip_prefix("python"));
        let lines = programs.flat_map(str::lines).filter(|line| !line.contains("\"\"\""));
        (anchors(&text).len(), lines.map(|line| line.split("  #").next().unwrap().to_owned()).collect::<Vec<_>>())
    };
    assert_eq!(outline("docs/guide/playground.zh.md"), outline("docs/guide/playground.md"));
}
