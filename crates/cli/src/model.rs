//! `faultline model`: model checking of a published specification.

use super::options::{self, Parsed, number};
use super::search_report::{Bounds, MEGABYTES_DEFAULT, SearchResult, conclusion};
use super::{Conclusion, Failure, help};
use clap::{Arg, ArgMatches, Command};
use faultline_models::{CATALOGUE, ReferenceModel, SearchWith};
use serde_json::{Map, Value};
use std::io::Write;

const STATES_DEFAULT: u32 = 100_000_000;

struct Request {
    model: &'static ReferenceModel,
    values: Vec<u32>,
    search: SearchWith,
    symmetry: bool,
    bounds: Bounds,
}

pub(super) fn command() -> Command {
    Command::new("model")
        .about("Model check a published specification")
        .args([
            Arg::new("model").value_name("MODEL").required(true).help(format!("The specification: {}", models())),
            options::set("Set a constant of the specification"),
            options::flag(
                "symmetry",
                "Use symmetry reduction: merge states that differ only by a permutation of nodes",
            ),
        ])
        .args(Bounds::arguments())
        .after_help(help::notes(
            &format!(
                "Explores every reachable state, and exits with 1 and a counterexample if a property is violated, or with 3 if it\n\
                 stops at a limit. By default those are {MEGABYTES_DEFAULT} MB, and {STATES_DEFAULT} states unless `--memory-mb` or `--seconds` is given."
            ),
            &[("Check two-phase commit with four resource managers", "model two-phase --set rms=4")],
        ))
}

fn models() -> String {
    CATALOGUE.iter().map(|model| model.id).collect::<Vec<_>>().join(", ")
}

pub(super) fn model(arguments: &ArgMatches, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    let Request { model, values, search, symmetry, bounds } = Request::read(arguments)?;
    let result = SearchResult::measure(&bounds, |watch| search(&values, bounds.options(STATES_DEFAULT), watch))
        .map_err(|message| Failure::Input(format!("{}: {message}", model.id)))?;
    let constants = model.constants.iter().map(|constant| constant.key).zip(values);
    if bounds.json {
        let constants: Map<String, Value> = constants.map(|(key, value)| (key.to_owned(), value.into())).collect();
        let mut object = result.to_json();
        object.insert("model".to_owned(), model.id.into());
        object.insert("constants".to_owned(), constants.into());
        object.insert("symmetry".to_owned(), symmetry.into());
        writeln!(out, "{}", Value::Object(object))?;
    } else {
        let constants: Vec<String> = constants.map(|(key, value)| format!("{key}={value}")).collect();
        writeln!(out, "model       {}: {} ({})", model.id, model.title, constants.join(", "))?;
        writeln!(out, "source      {}", model.source)?;
        if symmetry {
            writeln!(out, "symmetry    states that differ only by a permutation of nodes are merged")?;
        }
        result.write(out)?;
    }
    Ok(conclusion(&result.report))
}

impl Request {
    fn read(arguments: &ArgMatches) -> Result<Request, Failure> {
        let name = arguments.value::<String>("model");
        let model = ReferenceModel::of(name)
            .ok_or_else(|| Failure::Input(format!("unknown model “{name}”; expected one of: {}", models())))?;
        let mut values = model.defaults();
        for setting in arguments.texts("set") {
            set(model, &mut values, setting).map_err(Failure::Input)?;
        }
        let symmetry = arguments.get_flag("symmetry");
        let search = if symmetry { model.by_symmetry } else { Some(model.search) };
        let asymmetric =
            || Failure::Input(format!("{} does not support symmetry reduction; remove --symmetry", model.id));
        Ok(Request { model, values, search: search.ok_or_else(asymmetric)?, symmetry, bounds: Bounds::read(arguments) })
    }
}

/// Applies one `--set key=value`.
fn set(model: &ReferenceModel, values: &mut [u32], setting: &str) -> Result<(), String> {
    let Some((key, value)) = setting.split_once('=') else {
        return Err(format!("“{setting}” has no value; write --set key=value"));
    };
    let Some(index) = model.constants.iter().position(|constant| constant.key == key) else {
        let known = model.constants.iter().map(|constant| constant.key).collect::<Vec<_>>().join(", ");
        return Err(format!("unknown constant “{key}” of {}; expected one of: {known}", model.id));
    };
    let constant = &model.constants[index];
    let minimum = constant.minimum;
    let maximum = constant.maximum;
    match number(value, u64::from(minimum), u64::from(maximum)) {
        Some(number) => {
            values[index] = number as u32;
            Ok(())
        }
        None => Err(format!("{key} is the number of {}, from {minimum} to {maximum}, not “{value}”", constant.meaning)),
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::cli;
    use super::super::{BAD_INPUT, FINE, INCOMPLETE, VIOLATED};
    use serde_json::Value;

    fn json(arguments: &[&str]) -> (i32, Value) {
        let (code, out, err) = cli(arguments);
        assert_eq!(err, "");
        (code, serde_json::from_str(&out).unwrap())
    }

    #[test]
    fn state_counts_match_the_published_ones() {
        let (code, report) = json(&["model", "two-phase", "--set", "rms=4", "--json"]);
        assert_eq!(code, FINE);
        assert_eq!((report["complete"].as_bool(), report["distinct"].as_u64()), (Some(true), Some(1_568)));
        assert_eq!((report["constants"]["rms"].as_u64(), report["identity"].as_str()), (Some(4), Some("exact")));
        let (_, report) = json(&["model", "--json", "--threads=3", "MCPaxosTiny"]);
        assert_eq!((report["distinct"].as_u64(), report["generated"].as_u64()), (Some(3_921), Some(23_563)));
        assert_eq!(report["properties"][0]["verdict"], "holds");
        assert!(report["collision_odds"].as_f64().unwrap() < 1e-12);
    }

    #[test]
    fn symmetry_reduction_merges_states() {
        let (code, report) = json(&["model", "two-phase", "--set", "rms=5", "--symmetry", "--exact", "--json"]);
        assert_eq!((code, report["symmetry"].as_bool()), (FINE, Some(true)));
        assert!(report["distinct"].as_u64().unwrap() < 8_832 / 10, "{report}");
        assert_eq!(report["properties"][0]["verdict"], "holds");
    }

    #[test]
    fn a_violation_exits_with_1_and_a_counterexample() {
        let (code, report) = json(&["model", "ACP_NB_WRONG", "--json"]);
        assert_eq!(code, VIOLATED);
        let agreement = &report["properties"][0];
        assert_eq!((agreement["property"].as_str(), agreement["verdict"].as_str()), (Some("ac1"), Some("violated")));
        let last = agreement["path"].as_array().unwrap().last().unwrap();
        assert!(last.as_str().unwrap().starts_with("abortOnTimeout"));
        let (code, out, _) = cli(&["model", "acp-sb", "--set", "participants=2"]);
        assert_eq!(code, VIOLATED);
        assert!(out.contains("ac1    holds  always: All participants that decide reach the same decision"), "{out}");
        assert!(out.contains("ac5    violated") && out.contains("then stays in this state forever"), "{out}");
    }

    #[test]
    fn an_incomplete_search_reports_its_limit_and_no_verdict() {
        let (code, report) = json(&["model", "two-phase", "--states", "100", "--json"]);
        assert_eq!((code, report["end"].as_str()), (INCOMPLETE, Some("cut-off-by-states")));
        assert_eq!((report["complete"].as_bool(), report["distinct"].as_u64()), (Some(false), Some(100)));
        assert_eq!(report["properties"][0]["verdict"], "not-judged");
        let (_, out, _) = cli(&["model", "two-phase", "--depth", "3"]);
        assert!(out.contains("stopped at the depth limit") && out.contains("depth       3"), "{out}");
    }

    #[test]
    fn a_search_that_stops_at_a_limit_exits_with_3_and_names_the_option_to_raise() {
        let (code, out, _) = cli(&["model", "two-phase", "--set", "rms=5", "--states", "10"]);
        assert_eq!(code, INCOMPLETE);
        assert!(out.contains("  incomplete  always") && !out.contains("  holds  "), "{out}");
        assert!(out.contains("in 10 states, which is not a proof.") && out.ends_with("a larger --states.\n"), "{out}");
        let (code, out, _) = cli(&["model", "two-phase"]);
        assert!(code == FINE && !out.contains("incomplete"), "{out}");
    }

    #[test]
    fn invalid_arguments_are_reported() {
        for (arguments, expected) in [
            (&["model"][..], "required arguments were not provided:\n  <MODEL>"),
            (&["model", "raft"], "unknown model “raft”; expected one of: transaction-commit, two-phase"),
            (&["model", "two-phase", "--set", "rms"], "“rms” has no value"),
            (&["model", "two-phase", "--set", "rms=many"], "from 1 to 15, not “many”"),
            (&["model", "two-phase", "--set", "rms=99"], "from 1 to 15, not “99”"),
            (
                &["model", "two-phase", "--set", "nodes=3"],
                "unknown constant “nodes” of two-phase; expected one of: rms",
            ),
            (&["model", "two-phase", "--set"], "a value is required for '--set"),
            (&["model", "two-phase", "--depth", "0"], "'0' for '--depth <N>': expected an integer from 1"),
            (&["model", "two-phase", "--fast"], "unexpected argument '--fast'"),
            (&["model", "two-phase", "--json=yes"], "unexpected value 'yes' for '--json'"),
            (&["model", "two-phase", "again"], "unexpected argument 'again'"),
            (&["model", "acp-sb", "--symmetry"], "acp-sb does not support symmetry reduction"),
            (&["model", "paxos", "--set", "acceptors=5", "--set", "ballots=8"], "at most 128 fit"),
        ] {
            let (code, out, err) = cli(arguments);
            assert_eq!((code, out.as_str()), (BAD_INPUT, ""), "{arguments:?}");
            assert!(err.contains(expected), "{arguments:?}: {err}");
        }
    }
}
