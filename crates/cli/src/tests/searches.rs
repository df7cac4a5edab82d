//! `explore`, `sweep` and `sample`.

use super::*;

#[test]
fn explore_links_to_a_counterexample() {
    let (code, out, err) =
        cli_with_catalogue(&["explore", "3pc", "--property", "agreement,irrevocable", "--faults=crash:c=1", "--json"]);
    assert_eq!((code, err.as_str()), (VIOLATED, ""));
    let report: Value = serde_json::from_str(&out).unwrap();
    assert_eq!((&report["standing"], &report["covered_at_most"]), (&"covered".into(), &1.into()));
    for number in ["runs", "candidates", "steps", "states", "seconds", "runs_per_second"] {
        assert!(report[number].as_f64().unwrap() > 0.0, "{number}");
    }
    let [agreement, irrevocable] = &report["properties"].as_array().unwrap()[..] else { panic!("{out}") };
    assert_eq!((&agreement["verdict"], &irrevocable["verdict"]), (&"violated".into(), &"not-violated".into()));
    let (_, run, _) = cli_with_catalogue(&["run", agreement["link"].as_str().unwrap(), "--json"]);
    let result: Vec<Value> = lines(&run).into_iter().filter(|line| line["property"] == "agreement").collect();
    assert_eq!((&result[0]["verdict"], &result[0]["at_event"]), (&"violated".into(), &agreement["at_event"]));
    let (code, out, _) = cli_with_catalogue(&["explore", "3pc", "--faults", "crash:c=1"]);
    assert_eq!(code, VIOLATED);
    assert!(out.contains("violated      agreement\n    + crash=c@after:pre-commit.1:p1\n"), "{out}");
}

#[test]
fn explore_stops_at_its_step_limit_with_the_counterexamples_so_far() {
    let limited = |steps| {
        let faults = "crash:c=1,drop=2";
        cli_with_catalogue(&["explore", "3pc", "--faults", faults, "--steps", steps])
    };
    let (code, out, err) = limited("5000");
    assert!(code == VIOLATED && is_hint(&err), "{code}: {err}");
    assert!(out.contains("violated      agreement\n") && out.contains("\n○ Validity: "), "{out}");
    assert!(out.contains("Incomplete: ") && out.contains("all runs with at most "), "{out}");
    assert_eq!(limited("1").0, INCOMPLETE);
}

#[test]
fn explore_reports_its_coverage() {
    let (code, out, err) = cli_with_catalogue(&["explore", "1/2pc?until=5s", "--faults", "crash", "--at-most", "1"]);
    // The chosen crash is inside the assumptions, and without a restart it blocks the databases.
    assert!(code == VIOLATED && is_hint(&err), "{code}: {err}");
    assert!(out.contains("violated      nobody-stays-in-doubt\n"), "{out}");

    let safety = ["explore", "1/2pc?until=5s", "--faults", "crash", "--at-most", "1", "--property", "agreement"];
    let (code, out, err) = cli_with_catalogue(&safety);
    assert_eq!((code, err.as_str()), (FINE, ""));
    assert!(out.contains("with at most 1 crash, each simulated for 5 s; not a proof beyond that"), "{out}");

    let from = ["explore", "2pc", "--from", "1/2pc?until=5s&crash=c@4ms&t=1s", "--steps", "9999", "--json"];
    let report: Value = serde_json::from_str(&cli_with_catalogue(&from).1).unwrap();
    assert_eq!((&report["from_us"], &report["at_most"]), (&1_000_000.into(), &2.into()));
}

#[test]
fn a_bare_explore_searches_the_whole_run_and_keeps_the_keys_of_the_exhaustive_search() {
    let link = "1/idempotent-request?strategy=charge-first&t=9ms";
    let report = |more: &[&str]| {
        let (code, out, _) = cli_with_catalogue(&[&["explore", link, "--json"], more].concat());
        (code, serde_json::from_str::<Value>(&out).unwrap())
    };
    let (code, default) = report(&[]);
    let (_, exhaustive) = report(&["--faults", "partition=1"]);
    assert_eq!((code, &default["properties"][0]["verdict"]), (VIOLATED, &"violated".into()));
    assert!(exhaustive.as_object().unwrap().keys().all(|key| default.get(key).is_some()), "{default}");
}

#[test]
fn a_sampled_search_without_a_violation_passes_as_no_proof_unless_its_plan_is_required() {
    let limited = ["explore", "2pc", "--property", "agreement", "--steps", "1000"];
    let (code, out, _) = cli_with_catalogue(&limited);
    assert_eq!((code, out.starts_with("○ Incomplete") && out.contains("not a proof")), (FINE, true), "{out}");
    assert_eq!(cli_with_catalogue(&[&limited[..], &["--require-complete"]].concat()).0, INCOMPLETE);
}

#[test]
fn sweep_gives_a_verdict_and_a_link_for_each_cell() {
    let sweep =
        ["sweep", "redis-lock-pause", "--vary", "lease=5s,30s", "--vary", "pause=10s", "--steps=20000", "--json"];
    let (code, out, err) = cli_with_catalogue(&sweep);
    let report: Value = serde_json::from_str(&out).unwrap_or_else(|_| panic!("{err}"));
    let [short, long] = &report["cells"].as_array().unwrap()[..] else { panic!("{out}") };
    assert_eq!((code, &short["verdict"], long["verdict"] == "violated"), (VIOLATED, &"violated".into(), false));
    assert_eq!(cli_with_catalogue(&["run", short["link"].as_str().unwrap()]).0, VIOLATED);
    let (code, _, err) = cli_with_catalogue(&["sweep", "redis-lock", "--vary", "leese"]);
    assert_eq!((code, err.contains("leese")), (BAD_INPUT, true), "{err}");
}

#[test]
fn explore_reports_invalid_arguments() {
    for (arguments, part) in [
        (&["explore"][..], "not provided:\n  <SCENARIO>"),
        (&["explore", "nonsense"], "“nonsense”"),
        (&["explore", "2pc", "3pc", "--at-most", "1"], "need the default search"),
        (&["explore", "2pc", "--fault", "crash"], "'--fault'"),
        (&["explore", "2pc", "--faults"], "a value is required for '--faults"),
        (&["explore", "2pc", "--faults", "crush=1"], "“crush”"),
        (&["explore", "2pc", "--at-most", "ten"], "'ten'"),
        (&["explore", "2pc", "--property", "agreeable"], "“agreeable”"),
        (&["explore", "2pc", "--from", "1/3pc"], "3pc"),
    ] {
        let (code, out, err) = cli_with_catalogue(arguments);
        assert_eq!((code, out.as_str()), (BAD_INPUT, ""), "{arguments:?}");
        assert!(err.contains(part), "{arguments:?}: {err}");
    }
    let (code, _, err) = cli(&["explore", "errand", "--by", "faults"]);
    assert_eq!((code, err.contains("no safety property")), (BAD_INPUT, true), "{err}");
    let (code, _, err) = cli(&["explore", "errand", "--property", "answered"]);
    assert_eq!((code, err.contains("“answered”")), (BAD_INPUT, true), "{err}");
}

#[test]
fn explore_walks_by_exchanges() {
    let walk = [
        "explore",
        "1/raft?mistake=votes-twice&pre-vote=off",
        "--by",
        "exchanges",
        "--property",
        "one-leader",
        "--json",
    ];
    let (code, out, err) = cli_with_catalogue(&walk);
    assert_eq!((code, err.as_str()), (VIOLATED, ""));
    let report: Value = serde_json::from_str(&out).unwrap();
    let (_, run, _) = cli_with_catalogue(&["run", report["properties"][0]["link"].as_str().unwrap()]);
    assert!(run.contains("violated  one-leader"), "{run}");
    let (code, out, err) = cli_with_catalogue(&["explore", "raft", "--by", "exchanges", "--steps", "1000"]);
    assert_eq!((code, err.as_str()), (FINE, ""));
    assert!(out.contains("\n○ Election Safety: ") && out.contains("No violation in"), "{out}");
    for (arguments, part) in [
        (&["explore", "raft", "--by", "chance"][..], "'chance'"),
        (&["explore", "raft", "--by", "exchanges", "--faults", "crash"], "remove --faults"),
        (&["explore", "2pc", "--by", "exchanges"], "--by faults"),
    ] {
        let (code, _, err) = cli_with_catalogue(arguments);
        assert_eq!((code, err.contains(part)), (BAD_INPUT, true), "{arguments:?}: {err}");
    }
}

#[test]
fn sample_reports_costs_and_violations() {
    let link = "1/2pc?latency-model=long-tailed&refuse=p2&mistake=reopen-after-abort&until=5s";
    let (code, out, err) = cli_with_catalogue(&["sample", link, "--seeds", "150", "--json"]);
    assert_eq!((code, err.as_str()), (VIOLATED, ""));
    let sweep: Value = serde_json::from_str(&out).unwrap();
    assert_eq!(sweep["seeds"], 150);
    let costs = sweep["costs"].as_array().unwrap();
    assert!(costs.iter().any(|cost| cost["measure"] == "messages" && cost["quantiles"]["median"].as_u64() > Some(5)));
    let broken: Vec<&Value> =
        sweep["properties"].as_array().unwrap().iter().filter(|property| property["violated"] != 0).collect();
    let (_, run, _) = cli_with_catalogue(&["run", broken[0]["link"].as_str().unwrap()]);
    assert!(run.contains(&format!("violated  {}", broken[0]["property"].as_str().unwrap())), "{run}");
    let (code, out, _) = cli_with_catalogue(&["sample", "2pc-all-yes", "--seeds=20"]);
    assert_eq!(code, FINE);
    assert!(out.contains("agreement: holds in 20\n") && out.contains("\nfsyncs"), "{out}");
    for (arguments, part) in [
        (&["sample"][..], "not provided:\n  <SCENARIO>"),
        (&["sample", "2pc", "--seeds", "0"], "'0'"),
        (&["sample", "2pc", "--seed", "1"], "'--seed'"),
        (&["sample", "2pc", "3pc"], "'3pc'"),
        (&["sample", "nonsense"], "“nonsense”"),
    ] {
        let (code, _, err) = cli_with_catalogue(arguments);
        assert_eq!((code, err.contains(part)), (BAD_INPUT, true), "{err}");
    }
}
