#[path = "../../../tests/support/errand.rs"]
mod errand;
mod searches;

use super::*;
use serde_json::Value;

const CATALOGUE: Catalogue = Catalogue(&[&errand::Errand]);

/// Runs the CLI on the test protocol. Returns the exit code, standard output and standard error.
pub(super) fn cli(arguments: &[&str]) -> (i32, String, String) {
    let arguments: Vec<String> = arguments.iter().map(|word| (*word).to_owned()).collect();
    let mut out = Vec::new();
    let mut err = Vec::new();
    let code = main(CATALOGUE, &arguments, &mut out, &mut err);
    (code, String::from_utf8(out).unwrap(), String::from_utf8(err).unwrap())
}

/// Whether standard error has only the command that draws a counterexample.
fn is_hint(err: &str) -> bool {
    err.trim().starts_with(counterexample::HINT) && err.trim().lines().count() == 1
}

fn lines(out: &str) -> Vec<Value> {
    out.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

#[test]
fn list_names_every_scenario_with_its_verdicts() {
    let (code, out, err) = cli(&["list", "--json"]);
    assert_eq!((code, err.as_str()), (FINE, ""));
    let listed: Value = serde_json::from_str(&out).unwrap();
    let ids: Vec<&str> = listed.as_array().unwrap().iter().map(|entry| entry["id"].as_str().unwrap()).collect();
    assert_eq!(ids, ["errand-done", "errand-lost", "errand-wrong"]);
    assert_eq!(listed[1]["protocol"], "errand");
    assert_eq!(listed[1]["family"], "messaging");
    assert_eq!(listed[1]["expected"]["answered"], "not-seen");
    let (_, out, _) = cli(&["list"]);
    assert!(out.contains("errand-lost   errand, all hold except answered (not-seen)"), "{out}");
}

#[test]
fn list_finds_scenarios_by_words() {
    let (code, out, _) = cli(&["list", "errand", "lost"]);
    assert_eq!(code, FINE);
    assert!(out.starts_with("errand-lost"), "{out}");
    let (code, out, _) = cli(&["list", "submarine"]);
    assert_eq!(code, FINE);
    assert!(out.contains("No scenario mentions “submarine”"), "{out}");
}

#[test]
fn list_shows_match_reasons_and_related_results() {
    let (code, out, _) = cli_with_catalogue(&["list", "lockWatchdogTimeout"]);
    assert!(code == FINE && out.contains("lockWatchdogTimeout"), "{out}");
    let (code, out, _) = cli_with_catalogue(&["list", "PBFT", "--json"]);
    let results: Value = serde_json::from_str(&out).unwrap();
    assert_eq!((code, &results[0]["match"]), (FINE, &"related".into()), "{out}");
}

#[test]
fn list_starts_with_the_chapter_and_answers_in_the_language_of_the_query() {
    let (code, out, _) = cli_with_catalogue(&["list", "重复消费"]);
    assert!(code == FINE && out.lines().next().unwrap().ends_with("”：learn/consumer-offsets/"), "{out}");
    assert!(!out.contains(" the "), "{out}");
}

#[test]
fn run_exits_with_1_for_any_violation_and_with_3_if_a_fault_never_triggers() {
    for (link, expected) in [
        ("1/redis-lock?work=40s&until=5min", VIOLATED),
        ("redis-lock-pause", VIOLATED),
        ("1/2pc?drop=c:abort.1:p1", INCOMPLETE),
        ("1/2pc?crash=c@after:commit.1:p1&until=5s", FINE),
    ] {
        let (code, _, err) = cli_with_catalogue(&["run", link]);
        assert_eq!((code, err.as_str()), (expected, ""), "{link}");
    }
}

#[test]
fn an_unknown_parameter_suggests_similar_ones() {
    for (link, suggestion) in [("raft?timeout=1s", "`election`"), ("raft?zzz=1", "")] {
        let (code, _, err) = cli_with_catalogue(&["run", link]);
        assert!(code == BAD_INPUT && err.contains(suggestion) && err.contains("`faultline describe raft`"), "{err}");
    }
}

#[test]
fn links_set_and_vary_accept_old_keys() {
    assert_eq!(cli(&["run", "errand?timeout=50ms"]), cli(&["run", "errand?patience=50ms"]));
    assert_eq!(cli(&["check", "errand", "--set", "patience=50ms", "--states", "10"]).0, INCOMPLETE);
    let sweep = |vary| cli_with_catalogue(&["sweep", "idempotent-request", "--vary", vary, "--steps", "1000"]);
    let old = sweep("way=row-first");
    let current = sweep("strategy=row-first");
    assert_eq!((old.2.as_str(), &old), ("", &current));
}

#[test]
fn run_prints_events_then_verdicts_then_a_summary() {
    let (code, out, err) = cli(&["run", "errand-lost", "--json"]);
    assert_eq!((code, err.as_str()), (FINE, ""));
    let lines = lines(&out);
    let [events @ .., verdict, end] = &lines[..] else { panic!("{out}") };
    assert_eq!(end["events"], events.len());
    assert_eq!(end["digest"].as_str().unwrap().len(), 16);
    assert_eq!(end["ending"], "quiescent");
    assert_eq!((&verdict["property"], &verdict["verdict"]), (&"answered".into(), &"not-seen".into()));
    assert_eq!(verdict["expected"], "not-seen");
    assert_eq!(events[0]["what"], "start");
    assert_eq!(events[0]["effects"][0]["message"]["kind"], "ask");
    let lost = events.iter().find(|event| event["what"] == "lose").unwrap();
    assert_eq!((&lost["message"]["to"], &lost["why"]), (&"w1".into(), &"dropped".into()));
    assert!(events.iter().all(|event| !event["narration"]["zh"].as_str().unwrap().is_empty()));
}

#[test]
fn ids_and_links_give_the_same_run() {
    let end = |argument: &str| {
        let (code, out, err) = cli(&["run", argument]);
        assert_eq!((code, err.as_str()), (FINE, ""), "{argument}");
        out.lines().last().unwrap().to_owned()
    };
    assert_eq!(end("errand-done"), end("https://example.org/#1/errand-done"));
    assert_eq!(end("errand-done"), end("#1/errand?seed=7&workers=3&pause=w3@after:write:noted.1%2B20ms&until=5s"));
    assert_ne!(end("errand-done"), end("errand"));
}

#[test]
fn an_unexpected_verdict_that_is_no_violation_exits_with_3() {
    let (code, _, err) = cli(&["run", "errand-wrong"]);
    assert_eq!(code, INCOMPLETE);
    assert!(err.contains("unexpected verdict for answered: expected “holds”, got “not-seen”"), "{err}");
    assert_eq!(cli(&["run", "1/errand-wrong?seed=3"]).0, FINE, "a modified run has no expected verdicts");
}

#[test]
fn a_digest_mismatch_exits_with_3() {
    let (code, _, err) = cli(&["run", "1/errand?model=1&digest=00000000"]);
    assert_eq!(code, INCOMPLETE);
    assert!(err.contains("version 1 of the model") && err.contains("digest 00000000"), "{err}");
}

#[test]
fn invalid_input_is_reported_on_standard_error() {
    for (arguments, part) in [
        (&[][..], "requires a subcommand"),
        (&["walk"], "'walk'"),
        (&["list", "--xml"], "'--xml'"),
        (&["run"], "not provided:\n  <SCENARIO>"),
        (&["run", "errand-done", "twice"], "'twice'"),
        (&["compare"], "not provided:\n  <SCENARIO>"),
        (&["compare", "errand-done", "erand"], "“erand”"),
        (&["run", "errand-dome"], "did you mean “errand-done”?"),
        (&["run", "1/errand?crash=w9@1ms"], "“w9” at character 16"),
        (&["run", "2/errand"], "version"),
        (&["run", ""], "“”"),
        (&["bench"], "name a scenario"),
        (&["export", "--as", "svg"], "not provided:\n  <SCENARIO>"),
        (&["export", "errand-done"], "--as"),
        (&["export", "errand-done", "--as", "pdf"], "'pdf'"),
        (&["export", "1/errand-done?play=900s-", "--as", "svg"], "Nothing happens"),
    ] {
        let (code, out, err) = cli(arguments);
        assert_eq!((code, out.as_str()), (BAD_INPUT, ""), "{arguments:?}");
        assert!(err.starts_with("faultline: ") && err.contains(part), "{arguments:?}: {err}");
    }
}

#[test]
fn compare_reports_the_costs_of_each_protocol() {
    let (code, out, err) = cli(&["compare", "errand-lost", "errand", "--json"]);
    assert_eq!((code, err.as_str()), (FINE, ""));
    let lines = lines(&out);
    assert_eq!(lines.len(), 2);
    assert_eq!(lines[0]["verdicts"][0]["verdict"], lines[1]["verdicts"][0]["verdict"]);
    assert_eq!((&lines[0]["first_difference_us"], &lines[0]["left_behind"]), (&Value::Null, &Value::Array(vec![])));
    assert!(lines[1]["costs"].as_array().is_some_and(|costs| !costs.is_empty()));
    let (_, out, _) = cli(&["compare", "errand-lost", "errand"]);
    assert!(out.trim_start().starts_with("errand "), "{out}");
    let (_, out, _) = cli_with_catalogue(&["compare", "2pc-coordinator-dies", "saga"]);
    let column = out.find("2pc").unwrap();
    let table = out.lines().take_while(|line| !line.starts_with("digest"));
    assert!(table.clone().all(|line| line[column - 2..column] == *"  " && !line[column..].starts_with(' ')), "{out}");
    assert!(table.clone().any(|line| line.starts_with("answer-time") && line.ends_with("at least 3.5 s")), "{out}");
    let (_, out, _) = cli_with_catalogue(&["compare", "1/2pc-all-yes?drop=c:prepare.1:p1", "tcc"]);
    assert!(out.contains("\ntcc without drop=c:prepare.1:p1: ") && !out.contains("2pc without"), "{out}");
}

/// Like [`cli`], with the real catalogue.
fn cli_with_catalogue(arguments: &[&str]) -> (i32, String, String) {
    let arguments: Vec<String> = arguments.iter().map(|word| (*word).to_owned()).collect();
    let mut out = Vec::new();
    let mut err = Vec::new();
    let known = faultline_scenario::catalogue::Catalogue(faultline_catalogue::CATALOGUE);
    let code = main(known, &arguments, &mut out, &mut err);
    (code, String::from_utf8(out).unwrap(), String::from_utf8(err).unwrap())
}

#[test]
fn pages_needs_a_built_site_and_a_valid_base_url() {
    let (code, _, err) = cli(&["pages", "no-such-folder"]);
    assert_eq!(code, BAD_INPUT);
    assert!(err.contains("no-such-folder/index.html cannot be read"), "{err}");
    let (code, _, err) = cli(&["pages", "docs", "--base", "example.org"]);
    assert_eq!(code, BAD_INPUT);
    assert!(err.contains("'example.org' for '--base <URL>': expected a URL"), "{err}");
}

#[test]
fn help_and_version_succeed() {
    assert!(cli(&["--help"]).1.contains("faultline run"));
    assert_eq!(cli(&["help"]).0, FINE);
    assert_eq!(cli(&["--version"]).1, format!("faultline {}\n", env!("CARGO_PKG_VERSION")));
}

#[test]
fn help_and_version_take_precedence_over_other_arguments() {
    let help = cli(&["help", "run"]);
    assert!(help.1.contains("Usage: faultline run"), "{help:?}");
    for arguments in [&["run", "-h"][..], &["--help", "run"], &["--json", "run", "one", "two", "--help"]] {
        assert_eq!(cli(arguments), help, "{arguments:?}");
    }
    assert_eq!(cli(&["walk", "--help"]), cli(&["--json", "help"]));
    assert_eq!(cli(&["help", "walk"]).0, BAD_INPUT);
    for arguments in [&["-V"][..], &["run", "errand-done", "--version"], &["walk", "-V"], &["-V", "-h"]] {
        assert_eq!(cli(arguments), cli(&["--version"]), "{arguments:?}");
    }
}

#[test]
fn equivalent_spellings_give_the_same_output() {
    for (spelling, plain) in [
        ("--json run errand-done", "run errand-done --json"),
        ("--json --json list errand --json lost", "list errand lost --json"),
        ("compare errand-lost --json errand", "compare errand-lost errand --json"),
        ("export --as=svg errand-done --as table", "export errand-done --as table"),
        ("pick random --seed=1 --providers=x --providers a=2,b --seed 7", "pick random --providers a=2,b --seed 7"),
        ("pick random --providers -a,--b", "pick random --providers=-a,--b"),
        ("pick random --providers -V", "pick random --providers=-V"),
    ] {
        let [spelt, expected] = [spelling, plain].map(|line| cli(&line.split(' ').collect::<Vec<_>>()));
        assert_eq!((spelt.0, &spelt), (FINE, &expected), "{spelling}");
    }
    assert_eq!(cli(&["--json", "export", "errand-done", "--as", "svg"]).0, BAD_INPUT);
}

#[test]
fn completions_cover_commands_and_options() {
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let (code, out, _) = cli(&["completions", shell]);
        assert!(code == FINE && out.contains("linearizable") && out.contains("partial-order"), "{shell}");
    }
    assert_eq!(cli(&["completions", "dos"]).0, BAD_INPUT);
}

#[test]
fn bench_reports_results_and_the_machine() {
    let (code, out, _) = cli(&["bench", "errand-done", "--json"]);
    assert_eq!(code, FINE);
    let figures: Value = serde_json::from_str(&out).unwrap();
    assert!(figures["events"].as_u64().unwrap() > 5);
    assert!(figures["events_per_second"].as_u64().unwrap() > 0);
    assert!(figures["machine"]["threads"].as_u64().unwrap() > 0);
    assert!(cli(&["bench", "errand-done"]).1.contains("events/s"));
}

#[test]
fn a_load_test_sends_the_given_number_of_requests() {
    let (code, out, err) = cli_with_catalogue(&["sample", "load-balancer-smooth", "--requests", "700", "--json"]);
    assert_eq!((code, err.as_str()), (FINE, ""));
    let report: Value = serde_json::from_str(&out).unwrap();
    let figure = |id: &str| {
        let figures = report["figures"].as_array().unwrap();
        figures.iter().find(|figure| figure["measure"] == id).unwrap()["value"].as_u64().unwrap()
    };
    assert_eq!((report["requests"].as_u64(), report["wanted"].as_u64()), (Some(700), Some(700)));
    // Weights of 5, 1 and 1: a hundred cycles of seven.
    assert_eq!(["requests-p1", "requests-p2", "requests-p3"].map(figure), [500, 100, 100]);
    assert_eq!(figure("fairness"), 1_000);
    assert_eq!(report["charts"][0]["series"][0]["points"].as_array().unwrap().last().unwrap()[1], 500);
    let (code, out, _) = cli_with_catalogue(&["sample", "load-balancer-smooth", "--requests=700"]);
    assert!(code == FINE && out.contains("700 requests, all answered or failed"), "{out}");
    for (arguments, part) in [
        (&["sample", "2pc", "--requests", "10"][..], "any size"),
        (&["sample", "load-balancer", "--requests", "1000001"], "'1000001'"),
        (&["sample", "load-balancer", "--requests", "10", "--seeds", "10"], "cannot be used with '--seeds"),
    ] {
        let (code, out, err) = cli_with_catalogue(arguments);
        assert_eq!((code, out.as_str()), (BAD_INPUT, ""), "{arguments:?}");
        assert!(err.contains(part), "{arguments:?}: {err}");
    }
}

#[test]
fn a_closed_pipe_changes_no_exit_code() {
    struct Closed;
    impl Write for Closed {
        fn write(&mut self, _: &[u8]) -> io::Result<usize> {
            Err(io::ErrorKind::BrokenPipe.into())
        }
        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }
    for line in ["list", "--help", "--version", "completions bash"] {
        let arguments: Vec<String> = line.split(' ').map(str::to_owned).collect();
        assert_eq!(main(CATALOGUE, &arguments, &mut Closed, &mut Vec::new()), FINE, "{line}");
    }
    let violated = ["model", "ACP_NB_WRONG"].map(str::to_owned);
    assert_eq!(main(CATALOGUE, &violated, &mut Closed, &mut Closed), VIOLATED);
}

#[test]
fn next_starts_at_one_of_several_events_at_an_instant() {
    let [first, last] = ["1/errand?t=0ms*1", "1/errand?t=0ms"].map(|link| cli(&["next", link]).1);
    assert!(first.contains("t=0ms*1") && !last.contains("t=0ms*"), "{first}{last}");
}

#[test]
fn next_lists_possible_events_with_a_link_to_each() {
    let (code, out, err) = cli(&["next", "1/errand?t=0ms", "--json"]);
    assert_eq!((code, err.as_str()), (FINE, ""));
    let listed = lines(&out);
    assert!(listed.len() > 2, "{out}");
    assert_eq!((&listed[0]["number"], &listed[0]["group"]), (&1.into(), &"under way".into()));
    for next in &listed {
        let (code, run, err) = cli(&["run", next["link"].as_str().unwrap(), "--json"]);
        assert_eq!((code, err.as_str()), (FINE, ""), "{next}");
        let verdict = lines(&run).into_iter().find(|line| line["property"] == next["property"]).unwrap();
        assert_eq!(verdict["verdict"], next["verdict"], "{next}");
    }
    assert_eq!(cli(&["next"]).0, BAD_INPUT);
}

#[test]
fn a_sandbox_is_described_and_run_but_not_searched() {
    assert!(cli_with_catalogue(&["describe", "2pc"]).1.contains("2pc-sandbox"));
    assert_eq!(cli_with_catalogue(&["run", "2pc-sandbox"]).0, FINE);
    assert!(!cli_with_catalogue(&["describe", "resharding"]).1.contains(" ()"));
    assert!(cli_with_catalogue(&["run", "redis-lock?do=c1@1ms:acquire"]).1.contains("only in a sandbox"));
    assert_eq!(cli_with_catalogue(&["export", "raft-sandbox?play=2s-3s", "--as", "svg"]).0, FINE);

    for command in ["explore", "check", "sample", "sweep", "mutate", "compare"] {
        let (code, out, err) = cli_with_catalogue(&[command, "2pc-sandbox"]);
        assert_eq!(code, BAD_INPUT, "{command}");
        assert!((out + &err).contains("Use 1/2pc instead"), "{command}: {err}");
    }
}
