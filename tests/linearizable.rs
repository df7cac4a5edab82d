//! The `linearizable` command on externally recorded histories.

#[path = "support/command.rs"]
mod command;

use command::streams;
use faultline_cli::{BAD_INPUT, FINE, INCOMPLETE, VIOLATED};
use faultline_export::history::{Source, open};
use serde_json::Value;
use std::fs;
use std::path::PathBuf;

fn history(name: &str) -> String {
    format!("{}/tests/histories/{name}", env!("CARGO_MANIFEST_DIR"))
}

/// A temporary file, removed on drop.
struct TempFile(PathBuf);

impl TempFile {
    fn of(name: &str, bytes: &[u8]) -> TempFile {
        let path = std::env::temp_dir().join(format!("faultline-{}-{name}", std::process::id()));
        fs::write(&path, bytes).unwrap();
        TempFile(path)
    }

    fn path(&self) -> &str {
        self.0.to_str().unwrap()
    }
}

impl Drop for TempFile {
    fn drop(&mut self) {
        let _ = fs::remove_file(&self.0);
    }
}

/// In `lost-write.edn` a CAS writes 2, a read returns 2, and a later read returns 1 again.
#[test]
fn history_files_are_checked() {
    let (code, out, err) = streams(&["linearizable", "--spec", "register", &history("lost-write.edn")]);
    assert_eq!((code, err.as_str()), (VIOLATED, ""));
    assert!(out.starts_with("not linearizable\nline 14  #jepsen.history.Op{:index 13, "), "{out}");
    assert!(out.contains("invoked on line 13; ") && out.contains("\noperations: 7 (1 indeterminate)"), "{out}");

    let (code, out, _) = streams(&["linearizable", "--spec", "register", &history("overlapping.txt")]);
    assert_eq!((code, out.lines().next()), (FINE, Some("linearizable")));
    assert!(out.contains("\nnil reads: 2, treated as reads of an empty register; --nil unknown"), "{out}");
}

#[test]
fn the_initial_value_can_be_set_and_is_suggested() {
    let file = history("zero-at-first.log");
    let (code, out, _) = streams(&["linearizable", "--spec", "key-value", &file]);
    assert_eq!((code, out.lines().next()), (VIOLATED, Some("not linearizable")));
    assert!(out.contains("it would be linearizable with --initial 0"), "{out}");
    let (code, out, _) = streams(&["linearizable", "--spec", "key-value", "--initial", "0", &file]);
    assert_eq!((code, out.lines().next()), (FINE, Some("linearizable")));
    // An initial value of 1 does not explain the read of 0.
    let (code, out, _) = streams(&["linearizable", "--spec", "key-value", "--initial", "1", &file, "--json"]);
    let report: Value = serde_json::from_str(&out).unwrap();
    assert_eq!((code, &report["linearizable"], &report["linearizable_with"]), (VIOLATED, &false.into(), &Value::Null));
}

#[test]
fn the_meaning_of_nil_can_be_set() {
    let read = |value| format!("0 :invoke :read nil\n0 :ok :read {value}\n");
    let lines = format!("0 :invoke :write 1\n0 :ok :write 1\n{}{}", read("nil"), read("1"));
    let file = TempFile::of("nil.txt", lines.as_bytes());
    let (code, out, _) = streams(&["linearizable", "--spec", "register", file.path(), "--json"]);
    let report: Value = serde_json::from_str(&out).unwrap();
    assert_eq!((code, report["nil"].as_str(), report["nil_reads"].as_u64()), (VIOLATED, Some("nothing"), Some(1)));
    assert_eq!(report["linearizable_with"], "--nil unknown");
    assert!(!streams(&["linearizable", file.path()]).1.contains("--nil"), "the text never advises it");
    let (code, out, _) = streams(&["linearizable", "--spec", "register", file.path(), "--nil", "unknown"]);
    assert_eq!(code, FINE);
    assert!(out.contains("nil reads: 1, ignored"), "{out}");
}

#[test]
fn a_lost_write_gets_no_advice() {
    let file = TempFile::of("lost.txt", b"0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 1\n1 :invoke :read nil\n1 :ok :read nil\n");
    let report: Value = serde_json::from_str(&streams(&["linearizable", file.path(), "--json"]).1).unwrap();
    assert_eq!((&report["linearizable"], &report["linearizable_with"]), (&false.into(), &Value::Null));
    assert_eq!(report["conflicting_lines"], serde_json::json!([4]));
}

#[test]
fn an_empty_initial_value_can_be_typed() {
    let get = |value| format!("0 :invoke :get [a nil]\n0 :ok :get [a {value}]\n");
    let lines = format!("{}0 :invoke :put [a 1]\n0 :ok :put [a 1]\n{}", get("\"\""), get("\"\""));
    let file = TempFile::of("empty-string.txt", lines.as_bytes());
    for initial in [&[][..], &["--initial", ""], &["--initial", "\"\""]] {
        let (_, out, _) = streams(&[&["linearizable", file.path()], initial].concat());
        assert!(out.starts_with("not linearizable\nline 6 ") && out.contains("initially \"\""), "{out}");
    }
    let (_, out, _) = streams(&["linearizable", file.path(), "--initial", "nil"]);
    assert!(
        out.contains("with --initial='\"\"', if that matches your system, the first violation is on line 6"),
        "{out}"
    );
}

#[test]
fn the_output_has_what_was_detected_and_the_pages_sentence() {
    let (code, out, _) = streams(&["linearizable", &history("lock.jsonl")]);
    let opened = open(Source::File(fs::read(history("lock.jsonl")).unwrap()), None, &|_| {}).unwrap();
    assert_eq!((code, out.lines().nth(2)), (VIOLATED, Some(&*opened.keys[0].sentence().en)));
    assert!(
        out.contains("\nformat: JSON Lines, one record per event; data type: mutex with fencing tokens\n"),
        "{out}"
    );
    assert_eq!(streams(&["linearizable", &history("timeout.csv")]).0, FINE);
}

#[test]
fn the_picture_is_written_with_its_faults() {
    let svg = TempFile::of("lock.svg", b"");
    let png = TempFile::of("lock.png", b"");
    assert_eq!(streams(&["linearizable", &history("lock.jsonl"), "--picture", svg.path()]).0, VIOLATED);
    let picture = fs::read_to_string(svg.path()).unwrap();
    assert!(
        [">partition<", "acquire 34", "p2 acquired the lock while p1 held it."].iter().all(|it| picture.contains(it))
    );
    let (_, _, err) = streams(&["linearizable", &history("timeout.csv"), "--picture", png.path()]);
    assert_eq!(fs::read(png.path()).unwrap().starts_with(b"\x89PNG"), cfg!(feature = "raster"), "{err}");
}

#[test]
fn reaching_the_memory_limit_is_undecided() {
    let writes =
        |kind| (0..60).map(|process| format!("{process} :{kind} :write {}\n", process % 30)).collect::<String>();
    let reads: String = (0..30).map(|value| format!("0 :invoke :read nil\n0 :ok :read {value}\n")).collect();
    let file = TempFile::of("hard.txt", (writes("invoke") + &writes("ok") + &reads).as_bytes());
    let (code, out, _) = streams(&["linearizable", file.path(), "--memory", "1", "--configurations", "1000000000"]);
    assert_eq!(
        (code, out.lines().next()),
        (INCOMPLETE, Some("undecided: the search reached its memory limit; raise --memory"))
    );
}

/// The encodings that Windows and PowerShell write.
#[test]
fn utf8_with_a_bom_and_utf16_are_accepted() {
    let text = fs::read_to_string(history("lost-write.edn")).unwrap();
    let (_, expected, _) = streams(&["linearizable", "--spec", "register", &history("lost-write.edn")]);
    let marked = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    let wide: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for (name, bytes) in [("marked.edn", marked.as_bytes()), ("wide.edn", &wide[..])] {
        let file = TempFile::of(name, bytes);
        assert_eq!(streams(&["linearizable", "--spec", "register", file.path()]).1, expected, "{name}");
    }
}

/// Histories of real systems with published verdicts. They are not in the repository.
fn external_histories() -> Option<PathBuf> {
    let folder = std::env::var_os("FAULTLINE_HISTORIES").map(PathBuf::from);
    if folder.is_none() {
        faultline_testkit::skip("FAULTLINE_HISTORIES names no folder");
    }
    folder
}

#[test]
fn external_histories_get_their_published_verdicts() {
    let Some(folder) = external_histories() else { return };
    let expected = fs::read_to_string(folder.join("expected.csv")).unwrap();
    let rows: Vec<Vec<&str>> = expected.lines().skip(1).map(|line| line.split(',').collect()).collect();
    assert_eq!(rows.len(), 4);
    for row in rows {
        let file = folder.join(row[0]);
        let (code, out, err) = streams(&["linearizable", "--spec", "register", file.to_str().unwrap(), "--json"]);
        let report: Value = serde_json::from_str(&out).unwrap();
        let linearizable = row[2] == "linearizable";
        assert_eq!((code, err.as_str()), (if linearizable { FINE } else { VIOLATED }, ""), "{}", row[0]);
        assert_eq!(report["linearizable"].as_bool(), Some(linearizable), "{}", row[0]);
        assert_eq!(report["first_that_cannot_be_placed"].is_null(), linearizable);
    }
}

/// The prefix that ends with the reported response is not linearizable; one line shorter, it is.
#[test]
fn the_first_non_linearizable_operation_is_reported() {
    assert_first_operation_is_named(&[PathBuf::from(history("lost-write.edn"))]);
}

#[test]
fn the_first_non_linearizable_operation_is_reported_in_external_histories() {
    let Some(folder) = external_histories() else { return };
    assert_first_operation_is_named(&[folder.join("etcd_000.log"), folder.join("etcd_010.log")]);
}

fn assert_first_operation_is_named(files: &[PathBuf]) {
    for file in files {
        let (_, out, _) = streams(&["linearizable", "--spec=register", "--json", file.to_str().unwrap()]);
        let report: Value = serde_json::from_str(&out).unwrap();
        let line = report["first_that_cannot_be_placed"]["line"].as_u64().unwrap() as usize;
        let text = fs::read_to_string(file).unwrap();
        for (lines, expected) in [(line - 1, FINE), (line, VIOLATED)] {
            let prefix: Vec<&str> = text.lines().take(lines).collect();
            let prefix = TempFile::of(&format!("{lines}.log"), prefix.join("\n").as_bytes());
            let (code, ..) = streams(&["linearizable", "--spec", "register", prefix.path()]);
            assert_eq!(code, expected, "{} up to line {lines}", file.display());
        }
    }
}

#[test]
fn transactions_are_reported_as_unsupported() {
    let file = TempFile::of("elle.edn", b"{:process 0, :type :invoke, :f :txn, :value [[:append 1 2] [:r 1 nil]]}\n");
    for specification in ["register", "key-value", "versioned"] {
        let (code, _, err) = streams(&["linearizable", "--spec", specification, file.path()]);
        assert!(code == BAD_INPUT && err.contains("line 1: transactions (:txn) are not supported"), "{err}");
    }
}

#[test]
fn an_uncheckable_history_is_bad_input() {
    let here = history("overlapping.txt");
    let keys = history("zero-at-first.log");
    let readme = format!("{}/README.md", env!("CARGO_MANIFEST_DIR"));
    let empty = TempFile::of("empty.txt", b"");
    let other = TempFile::of("other.log", b"INFO  jepsen.core - Everything looks good\n:nemesis :info :start nil\n");
    let failed = TempFile::of("failed.txt", b"0 :invoke :write 1\n0 :fail :write 1\n");
    let unanswered =
        TempFile::of("unanswered.txt", b"0 :invoke :read nil\n0 :info :read nil :timeout\n1 :invoke :write 1\n");
    let only_written = TempFile::of("written.txt", b"0 :invoke :write 1\n0 :ok :write 1\n");
    for (arguments, named) in [
        (&["linearizable", "--spec", "register"][..], "not provided:\n  <FILE>"),
        (
            &["linearizable", "--spec", "stack", &here],
            "invalid value 'stack' for '--spec <SPEC>'\n  [possible values: register, key-value, versioned, counter, set, mutex, queue]",
        ),
        (&["linearizable", "--spec", "register", "nowhere.log"], "“nowhere.log” cannot be read"),
        (&["linearizable", "--spec", "register", &here, &here], "unexpected argument"),
        (&["linearizable", "--spec", "key-value", &here], "line 1: the key is missing: write [key value]"),
        (&["linearizable", "--spec", "register", &keys], "line 12: “[7 nil]” has a key: use --spec key-value"),
        (&["linearizable", "--spec", "register", &readme], "contains no operations"),
        (&["linearizable", "--quick", &here], "unexpected argument '--quick'"),
        (&["linearizable", "--spec", "register", "--nil", "zero", &here], "invalid value 'zero' for '--nil"),
        (
            &["linearizable", "--spec", "register", "--initial", "[1", &here],
            "invalid value '[1' for '--initial <VALUE>': “]” is missing",
        ),
        (&["linearizable", "--spec", "versioned", "--initial", "1", &here], "--initial cannot be used with"),
        (&["linearizable", "--spec", "register", empty.path()], "contains no operations"),
        (&["linearizable", "--spec", "register", other.path()], "contains no operations"),
        (&["linearizable", "--spec", "register", failed.path()], "has nothing to check: no completed operation"),
        (&["linearizable", "--spec", "register", unanswered.path()], "has nothing to check: no completed operation"),
        (&["linearizable", "--spec", "register", only_written.path()], "has nothing to check: no completed operation"),
        (&["linearizable", "--picture", "out.gif", &here], "ends in .svg or .png"),
    ] {
        let (code, out, err) = streams(arguments);
        assert_eq!((code, out.as_str()), (BAD_INPUT, ""), "{arguments:?}");
        assert!(err.contains(named), "{arguments:?}: {err}");
    }
}

#[test]
fn the_command_and_the_page_give_the_same_warnings() {
    let text = r#"{:process 0 :type :invoke :f :write :value [0 7]}
        {:process 0 :type :ok :f :write :value [0 7]}
        {:process 0 :type :invoke :f :read :value [0 nil]}
        {:process 0 :type :ok :f :read :value [0 "7"]}
        {:process 0 :type :invoke :f :read :value [0 nil]}
        {:process 0 :type :fail :f :read :value [0 nil] :error [:key-does-not-exist "missing"]}"#;
    let file = TempFile::of("warnings.edn", text.as_bytes());
    let (code, out, _) = streams(&["linearizable", file.path()]);
    let warnings: Vec<&str> = out.lines().filter_map(|line| line.strip_prefix("warning: ")).collect();
    assert_eq!((code, warnings.len()), (VIOLATED, 2), "{out}");

    let (_, json, _) = streams(&["linearizable", "--json", file.path()]);
    assert_eq!(serde_json::from_str::<Value>(&json).unwrap()["warnings"], Value::from(warnings.clone()));

    let opened = open(Source::File(text.into()), None, &|_| {}).unwrap();
    assert_eq!(opened.detected.en.lines().skip(1).collect::<Vec<_>>(), warnings);
}

#[test]
fn inference_is_suggested_for_a_used_store_and_kept_in_its_link() {
    let text = "0 :invoke :read [x nil]\n0 :ok :read [x a]\n0 :invoke :read [y nil]\n0 :ok :read [y b]\n";
    let file = TempFile::of("used-store.txt", text.as_bytes());
    let (code, out, _) = streams(&["linearizable", file.path()]);
    assert!(code == VIOLATED && out.contains("linearizable with --initial :infer,"), "{out}");
    assert_eq!(streams(&["linearizable", "--initial", ":infer", file.path()]).0, FINE);

    let suggested = open(Source::File(text.into()), None, &|_| {}).unwrap().otherwise;
    let link = open(Source::File(text.into()), suggested, &|_| {}).unwrap().link.unwrap();
    assert_eq!(open(Source::Link(link), None, &|_| {}).unwrap().verdict().en, "Linearizable.");
}
