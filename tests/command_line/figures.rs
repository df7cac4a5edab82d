//! A figure's edits as text: `export --figure`, and the blocks of a post.

use crate::command::streams;
use faultline_catalogue::CATALOGUE;
use faultline_cli::{BAD_INPUT, FINE};
use faultline_figure::ShownRun;
use faultline_figure::edits::text;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_text::Language;
use std::fs;

const RUN: &str = "1/idempotent-request-answer-lost?mistake=key-per-attempt";
const EDITS: &str = r#"title = "Why we \"charged\" twice"
names.c.zh = "收银台"
omit = ["c sends pay to s1"]
without = ["times"]

[row."c sends pay to s2"]
note = { en = "A new key", zh = "换了新键" }
"#;

fn file(name: &str, contents: impl AsRef<[u8]>) -> String {
    let path = format!("{}/figure-{name}", env!("CARGO_TARGET_TMPDIR"));
    fs::write(&path, contents).unwrap();
    path
}

fn export(path: &str) -> (i32, String, String) {
    streams(&["export", RUN, "--figure", path, "--as", "mermaid"])
}

fn run_of(link: &str) -> ShownRun {
    ShownRun::of(Link::read(link.trim(), Catalogue(CATALOGUE)).unwrap().scenario)
}

#[test]
fn a_file_of_edits_is_read_however_it_was_saved() {
    let (code, expected, err) = export(&file("plain.toml", EDITS));
    assert_eq!((code, err.as_str()), (FINE, ""));
    assert!(expected.contains("participant c as 收银台") && expected.contains("A new key"), "{expected}");
    assert!(!expected.contains("pay 100, key 1"), "{expected}");

    let utf16: Vec<u8> = format!("\u{feff}{EDITS}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let windows = format!("\u{feff}{}", EDITS.replace('\n', "\r\n")).into_bytes();
    let fenced = format!("```toml faultline\nrun = \"{RUN}\"\n{EDITS}```\n").into_bytes();
    for contents in [utf16, windows, fenced] {
        assert_eq!(export(&file("saved.toml", contents)).1, expected);
    }
}

#[test]
fn an_edit_that_does_not_apply_is_an_error_on_its_line() {
    let long = format!("names.c = \"{}\"", "x".repeat(41));
    for (line, cause) in [
        ("names.client = \"Web\"", "The figure has `c`, `s1`, `s2`, `db`."),
        ("row.\"c sends refund to s1\".note = \"?\"", "nothing of that name. The figure has `c sends pay to s1`"),
        ("columns = [\"c\", \"cache\"]", "nothing of that name"),
        ("omit = [\"s1 sends paid to c\"]", "cannot be edited or hidden"),
        ("row.verdict.label = \"Fine\"", "cannot be edited or hidden"),
        ("reason = \"Fine\"", "unknown key `reason`"),
        ("without = [\"faults\"]", "expected one of times, tags, notes"),
        ("caption = 3", "expected a string"),
        ("caption = “curly”", ""),
        (long.as_str(), "at most 40 characters"),
    ] {
        let path = file("wrong.toml", format!("title = \"Ours\"\n\n{line}\n"));
        let (code, out, err) = export(&path);
        assert!(
            code == BAD_INPUT && out.is_empty() && err.contains(&format!("{path}:3: ")) && err.contains(cause),
            "{line}: {err}"
        );
    }
}

#[test]
fn a_character_that_no_font_has_is_a_warning_in_png_and_gif() {
    let edits = file("emoji.toml", "names.c = \"→ 🦀\"\n");
    for format in ["png", "gif"] {
        let arguments = ["export", "1/2pc-all-yes?play=-1ms", "--figure", &edits, "--as", format].map(str::to_owned);
        let mut image = Vec::new();
        let mut err = Vec::new();
        let code = faultline_cli::main(Catalogue(CATALOGUE), &arguments, &mut image, &mut err);

        let err = String::from_utf8(err).unwrap();
        assert!(code == FINE && !image.is_empty(), "{err}");
        assert!(err.starts_with("warning: ") && err.contains("boxes: 🦀 (U+1F980). Replace them"), "{err}");
    }
}

#[test]
fn a_block_gives_a_link_whose_text_gives_the_same_link() {
    let post = file("post.md", format!("Text\n\n```toml faultline\nrun = \"{RUN}\"\n{EDITS}```\n"));
    let (code, link, err) = streams(&["link", &post]);
    assert_eq!(code, FINE, "{err}");

    let run = run_of(&link);
    let copied =
        file("copied.md", text::block(RUN, run.figure_edits().unwrap(), &Default::default(), Language::English));
    assert_eq!(streams(&["link", &copied]).1, link);

    let wrong = file("wrong.md", format!("Text\n\n```toml faultline\nrun = \"{RUN}\"\nomit = [\"nothing\"]\n```\n"));
    assert!(streams(&["link", &wrong]).2.contains(&format!("{wrong}:5: ")));
    let unnamed = file("unnamed.md", "```toml faultline\ntitle = \"Ours\"\n```\n");
    assert!(streams(&["link", &unnamed]).2.contains(&format!("{unnamed}:1: this figure names no run")));
}

#[test]
fn a_program_has_its_edits_in_comments() {
    let source = streams(&["source", "1/own"]).1;
    let post = |edit: &str| {
        format!("```python faultline?drop=bank:charge-reply:api\n#| echo: false\n#| {edit}\n{source}```\n")
    };

    let (code, link, err) = streams(&["link", &file("program.md", post("names.bank = \"Stripe\""))]);
    assert_eq!(code, FINE, "{err}");
    assert!(run_of(&link).outline().columns.iter().any(|column| column.name.en == "Stripe"));

    let wrong = file("wrong-program.md", post("names.shop = \"Stripe\""));
    assert!(streams(&["link", &wrong]).2.contains(&format!("{wrong}:3: ")));
}

#[test]
fn the_documented_example_draws_the_picture_of_both_readmes() {
    let root = env!("CARGO_MANIFEST_DIR");
    let edits = format!("{root}/docs/pictures/charged-twice.toml");
    for (language, name) in [("en", "charged-twice.svg"), ("zh", "charged-twice.zh.svg")] {
        let link = format!("{RUN}&picture=pair&lang={language}");
        let (code, svg, err) = streams(&["export", &link, "--figure", &edits, "--as", "svg"]);
        assert_eq!((code, err.as_str()), (FINE, ""));

        let path = format!("{root}/docs/pictures/{name}");
        if std::env::var_os("FAULTLINE_BLESS").is_some() {
            fs::write(&path, &svg).unwrap();
        }
        assert!(
            fs::read_to_string(&path).unwrap() == svg,
            "{name} is out of date: run this test with FAULTLINE_BLESS=1"
        );
    }
}

#[test]
fn an_export_says_if_its_link_was_made_for_another_run() {
    for (link, notice) in [("1/2pc?model=1&digest=00000000", "no longer reproduces"), ("1/2pc?model=99", "version 99")]
    {
        let (code, svg, err) = streams(&["export", link, "--as", "svg"]);
        assert!(code == FINE && svg.starts_with("<svg") && err.contains(notice), "{link}: {err}");
    }
}
