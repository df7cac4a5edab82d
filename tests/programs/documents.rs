//! `faultline explore` and `faultline link` on design documents and folders, and their reports.

use crate::command::streams;
use crate::programs::folder::Folder;
use faultline_cli::{BAD_INPUT, FINE, INCOMPLETE, VIOLATED};
use serde_json::Value;
use std::fs;

const PAYMENTS: &str = include_str!("documents/payments.md");
/// In `PAYMENTS`: the first block's fence, and its property's `return`.
const FENCE: usize = 9;
const RETURN: usize = 35;

pub fn outcomes(arguments: &[&str]) -> (i32, Vec<String>) {
    let (code, out, _) = streams(&[&["explore", "--json"], arguments].concat());
    let outcome = |line| serde_json::from_str::<Value>(line).unwrap()["outcome"].as_str().unwrap().to_owned();
    (code, out.lines().map(outcome).collect())
}

fn unmarked() -> String {
    PAYMENTS.replace(" fails=charged-once", "")
}

#[test]
fn a_block_must_fail_exactly_if_it_says_so() {
    let folder = Folder::new("marks");
    let raises = PAYMENTS.replacen("self.charges.add(key)", "self.charges.add([][0])", 1).replace("=charged-once", "");
    for (text, code, expected) in [
        (PAYMENTS.to_owned(), FINE, ["fails-as-expected", "no-violation"]),
        (PAYMENTS.replace("=charged-once", ""), FINE, ["fails-as-expected", "no-violation"]),
        (unmarked(), VIOLATED, ["violated", "no-violation"]),
        (PAYMENTS.replace("=on", "=on fails"), BAD_INPUT, ["fails-as-expected", "does-not-fail"]),
        (raises, VIOLATED, ["violated", "no-violation"]),
        (PAYMENTS.replace("=charged-once", "=charged"), BAD_INPUT, ["invalid", "no-violation"]),
        (PAYMENTS.replace("send-key", "sent-key"), BAD_INPUT, ["fails-as-expected", "invalid"]),
    ] {
        assert_eq!(outcomes(&[&folder.write("a.md", &text)]), (code, expected.map(str::to_owned).to_vec()), "{text}");
    }
}

#[test]
fn a_pass_that_checks_nothing_fails() {
    let folder = Folder::new("incomplete");
    for (property, code, outcome) in
        [("\"yes\"", BAD_INPUT, "invalid"), ("len(bank.charges) + 1", INCOMPLETE, "incomplete")]
    {
        let file = folder.write("a.md", unmarked().replace("len(bank.charges) <= 1", property));
        assert_eq!(outcomes(&[&file, "--steps", "5000"]), (code, vec![outcome.to_owned(); 2]), "{property}");
    }
}

#[test]
fn errors_and_violations_name_the_lines_of_the_document_however_it_was_saved() {
    let folder = Folder::new("lines");
    let utf16: Vec<u8> = format!("\u{FEFF}{}", unmarked()).encode_utf16().flat_map(u16::to_le_bytes).collect();
    for saved in [unmarked().into_bytes(), format!("\u{FEFF}{}", unmarked().replace('\n', "\r\n")).into_bytes(), utf16]
    {
        let (_, out, _) = streams(&["explore", "--github", &folder.write("a.md", saved)]);
        assert!(
            out.contains(&format!("a.md:{FENCE} Does a retry")) && out.contains(&format!("line {RETURN} is false")),
            "{out}"
        );
        assert!(
            out.contains(&format!("a.md,line={RETURN},title=Faultline::“The order is charged at most once”")),
            "{out}"
        );
    }
    let long = folder.write("long.md", "\n".repeat(70_000) + &unmarked());
    assert!(streams(&["explore", "--github", &long]).1.contains(&format!(",line={},", 70_000 + RETURN)));

    let hidden = folder.write("c.md", "Text\n\n<details>\n<p>```python faultline\n```\n");
    assert!(streams(&["explore", "--github", &hidden]).1.contains("c.md,line=4,"));

    let nested = folder
        .write("b.md", "- A list\n\n  ```python faultline\n  class A(Node):\n      x = missing\n  a = A()\n  ```\n");
    let (code, _, err) = streams(&["explore", &nested]);
    assert!(code == BAD_INPUT && err.contains("b.md:5:11: "), "{err}");
}

#[test]
fn folders_are_searched_without_their_ordinary_python_and_finding_nothing_is_an_error() {
    let folder = Folder::new("folders");
    let program = PAYMENTS.split("```").nth(1).unwrap().split_once('\n').unwrap().1;
    for (name, text) in [
        ("a/b/c.md", PAYMENTS),
        ("a/setup.py", "import os"),
        ("a/node_modules/d.py", program),
        ("a/.e.py", program),
        ("a/f.py", program),
    ] {
        folder.write(name, text);
    }
    let root = folder.0.join("a").display().to_string();
    let plain = folder.write("plain.md", "```python\npass\n```\n");
    assert_eq!(
        outcomes(&[&root, "--keep-going", &plain, "absent.md"]).1,
        ["fails-as-expected", "no-violation", "violated", "invalid"]
    );
    let (code, _, err) = streams(&["explore", &plain]);
    assert!(code == BAD_INPUT && err.contains("there is no design in"), "{err}");
    let (code, _, err) = streams(&["explore", &root, "--faults", "crash"]);
    assert!(code == BAD_INPUT && err.contains("need the default search"), "{err}");
}

#[test]
fn a_violation_in_a_tab_fails_whatever_its_title_says() {
    let folder = Folder::new("tabs");
    let titled = PAYMENTS.replace("fails=charged-once", "title=\"why it fails today\"");
    let file = folder.write("a.md", format!("=== \"Model\"\n{titled}").replace('\n', "\n    "));
    let (code, out, _) = streams(&["explore", "--github", &file]);
    assert!(code == VIOLATED && out.contains(&format!("a.md,line={},", RETURN + 1)), "{out}");
}

#[test]
fn every_report_names_the_examples_that_are_not_checked() {
    let folder = Folder::new("quoted");
    let file = folder.write("a.md", format!("~~~md\n```python faultline\n```\n~~~\n{PAYMENTS}"));
    let [markdown, junit] = ["summary.md", "junit.xml"].map(|name| folder.write(name, ""));
    let (code, out, _) = streams(&["explore", &file, "--require-complete", "--markdown", &markdown, "--junit", &junit]);
    assert!(code == FINE && out.ends_with("1 without a violation. Not checked: 1 quoted example.\n"), "{out}");

    let [markdown, junit] = [markdown, junit].map(|path| fs::read_to_string(path).unwrap());
    for report in [out, markdown, junit, streams(&["explore", "--json", &file]).2] {
        assert!(report.contains("a.md:2 is quoted as an example"), "{report}");
    }
}

#[test]
fn only_a_file_that_may_have_a_design_can_fail_a_folder() {
    const GBK: &[u8] = b"# \xd6\xd0\xce\xc4\n";
    let folder = Folder::new("unrelated");
    let root = folder.0.display().to_string();
    folder.write("a.md", PAYMENTS);
    folder.write("gbk.py", GBK);
    folder.write("gbk.md", GBK);
    folder.write("inline.py", "@always_inline\ndef f(): pass\n");
    folder.write("retry.py", "from retries import (\n    eventually,\n)\n@eventually(3)\ndef f(): pass\n");
    let large = folder.write("large.md", vec![0; (16 << 20) + 1]);
    assert_eq!(outcomes(&[&root, "--require-complete"]).0, FINE);
    #[cfg(unix)]
    {
        std::os::unix::fs::symlink("absent", folder.0.join("dangling.md")).unwrap();
        assert_eq!(outcomes(&[&root]).0, INCOMPLETE);
    }

    let (code, _, err) = streams(&["explore", &large]);
    assert!(code == BAD_INPUT && err.contains("limit of 16 MiB"), "{err}");

    folder.write("a.md", PAYMENTS.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>());
    folder.write("gbk.py", [GBK, b"@always\n"].concat());
    folder.write("gbk.md", [GBK, PAYMENTS.as_bytes()].concat());
    folder.write("large.md", [&vec![0; 16 << 20], PAYMENTS.as_bytes()].concat());
    assert_eq!(outcomes(&[&root]), (BAD_INPUT, vec!["invalid".to_owned(); 4]));
}

#[test]
fn errors_beyond_the_ten_that_github_shows_are_counted() {
    let folder = Folder::new("annotations");
    let (_, out, err) = streams(&["explore", "--github", &folder.write("a.md", "```js faultline\n```\n".repeat(12))]);
    assert_eq!((out.matches("::error ").count(), err.lines().count()), (10, 12));
    assert!(out.contains("::notice title=Faultline::GitHub shows 10 of 12 errors."), "{out}");
}

#[test]
fn reports_link_to_the_site_and_keep_a_title_as_text() {
    let folder = Folder::new("reports");
    let file = folder.write("a.md", unmarked().replace("at most once", "<b>|[once](x) & \u{1}100%"));
    let [markdown, junit] = ["summary.md", "junit.xml"].map(|name| folder.write(name, ""));
    let (code, out, _) = streams(&[
        "explore",
        &file,
        "--base",
        "https://example.org/lab",
        "--markdown",
        &markdown,
        "--junit",
        &junit,
        "--github",
    ]);
    let [markdown, junit] = [markdown, junit].map(|path| fs::read_to_string(path).unwrap());
    assert!(
        code == VIOLATED
            && out.contains("100%25”")
            && out.contains("%0ACounterexample: https://example.org/lab/#1/own?"),
        "{out}"
    );
    assert!(markdown.contains(r"| ✗ The order is charged \<b\>\|\[once\](x) \& "), "{markdown}");
    assert!(!markdown.contains('\u{1}') && !junit.contains('\u{1}'));
    assert!(
        junit.contains("tests=\"2\" failures=\"1\" errors=\"0\"") && junit.contains("&lt;b&gt;|[once](x) &amp; "),
        "{junit}"
    );

    // The link has the block alone, and still replays with its digest.
    let link = markdown.split("[Counterexample](<").nth(1).unwrap().split('>').next().unwrap();
    assert!(link.contains("digest=") && streams(&["source", link]).1.starts_with("\"\"\"Does a retry"), "{link}");
    let (code, out, err) = streams(&["run", link]);
    assert!(code == VIOLATED && out.contains("violated  charged-once") && err.is_empty(), "{out}{err}");
}

#[test]
fn a_document_links_to_the_counterexample_of_a_block_that_fails() {
    let folder = Folder::new("links");
    let (code, out, _) = streams(&["link", &folder.write("a.md", PAYMENTS)]);
    assert_eq!(
        (code, out.lines().map(|link| streams(&["run", link]).0).collect::<Vec<_>>()),
        (FINE, vec![VIOLATED, FINE])
    );
    let (code, _, err) = streams(&["link", &folder.write("b.md", PAYMENTS.replace("=on", "=on fails"))]);
    assert!(code == BAD_INPUT && err.contains("b.md:40: the block is marked `fails`"), "{err}");
}
