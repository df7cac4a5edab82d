//! `faultline check`: model checking of a protocol over all interleavings, within a fault budget.

use super::options::{self, Parsed};
use super::search_report::{Bounds, Replay, SearchResult};
use super::{Failure, check_program, checked_property, help, verdicts};
use clap::parser::ValueSource;
use clap::{ArgMatches, Command};
use faultline_check::search::{End, Finding, Outcome};
use faultline_check::state_space::{self, Asymmetry, TimerRule};
use faultline_check::{Property, PropertyKind};
use faultline_protocol::Protocol;
use faultline_scenario::Scenario;
use faultline_scenario::alias;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::words::Words;
use faultline_search::fault_injection::{Budget, Found};
use faultline_search::model_check;
use faultline_search::{Search as _, default_search, follow_up};
use faultline_sim::payload::Subject;
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use faultline_sim::untimed::Names;
use serde_json::{Map, Value};
use std::io::Write;
use web_time::Instant;

struct Request {
    scenario: Scenario,
    properties: Vec<&'static Property>,
    rule: TimerRule,
    partial_order: bool,
    symmetry: bool,
    budget: state_space::Budget,
    /// The same as the user wrote it.
    chosen: Budget,
    bounds: Bounds,
}

pub(super) fn command() -> Command {
    let rules = options::one_of([("patient", TimerRule::Patient), ("any", TimerRule::Any)]);
    Command::new("check")
        .about("Model check a protocol: explore all interleavings within a fault budget")
        .args([
            options::scenario_or_sql(),
            options::set("Set a parameter of the protocol"),
            options::property(),
            options::faults(),
            options::option("timers", "RULE", "When a timer can fire").value_parser(rules).default_value("patient"),
            options::flag("partial-order", "Use partial-order reduction: the same states, fewer transitions"),
            options::flag("symmetry", "Use symmetry reduction: merge states that differ only by a permutation of nodes")
                .conflicts_with("exact"),
            options::verbose(),
        ])
        .args(Bounds::arguments())
        .after_help(help::notes(
            &format!(
                "Exits with 1 and a link to a counterexample if a property is violated. The scenario's own faults are ignored.\n\n\
                 A program is checked under its assumptions, as by `explore` but with ten times the model checker's budget.\n\
                 `--faults`, `--timers`, `--depth`, `--exact` or a reduction select the untimed model instead, which a protocol in\n\
                 Rust always uses. With only `--faults`, a program is then also searched in time with those faults.\n\n\
                 The untimed model injects only the faults of `--faults`, and the report lists what it leaves out.\n\
                 A `patient` timer fires only when nothing else can happen; with `any`, it can fire at\n\
                 any step. `any` freezes clocks, so it is refused for a scenario that reads them (leases, TTLs, deadlines),\n\
                 unless it finds a counterexample to a property that must not rely on expiry, such as `cache-agrees`.\n\
                 Both reductions skip liveness properties. `--symmetry` needs interchangeable nodes, such as Paxos's acceptors.\n\
                 Pauses need a bound such as `--states`, because other nodes can send to a paused node forever.\n\n{}\n\
                 In the untimed model, `delay` and `jump` are not available.\n\n\
                 SQL is checked as by `explore`, but at one isolation level and with ten times the states, on one thread.\n\
                 `--set` sets its options. Those that select the untimed model do not apply.",
                options::faults_syntax()
            ),
            &[
                ("Verify agreement in two-phase commit", "check 2pc --set participants=2 --property agreement --faults crash=1"),
                ("Find a violation in three-phase commit (exits with 1)", "check 3pc --set participants=2 --faults crash=1"),
            ],
        ))
}

pub(super) fn check(
    scenario: Scenario,
    catalogue: Catalogue,
    arguments: &ArgMatches,
    out: &mut dyn Write,
) -> Result<i32, Failure> {
    let Request { scenario, properties, rule, partial_order, symmetry, budget, chosen, bounds } =
        Request::read(scenario, arguments)?;
    let start = Instant::now();
    let source = scenario.protocol.source();
    let is_given = |name| arguments.value_source(name) == Some(ValueSource::CommandLine);
    let named = properties.iter().filter(|_| is_given("property")).map(|property| property.id.to_owned()).collect();
    let fault_free = Scenario { faults: Vec::new(), schedule: None, ..scenario.clone() };
    let timed = default_search::Request { properties: named, ..default_search::Request::of(&Link::of(fault_free)) };
    let is_untimed = ["timers", "partial-order", "symmetry", "exact", "depth"].into_iter().any(is_given);
    if source.is_some() && !is_untimed && !is_given("faults") {
        return check_program::check(&scenario, &timed, &bounds, arguments.get_flag("verbose"), catalogue, out);
    }
    let faults = chosen.write(&scenario.protocol.topology(&scenario.values));
    let total = budget.in_all();
    let all = model_check::state_space(&scenario, properties, rule, budget);
    let all = if bounds.json { all } else { all.with_names(DisplayNames::of(&scenario)) };
    let mut space = if partial_order {
        all.with_partial_order_reduction().ok_or_else(|| liveness_conflict("--partial-order"))?
    } else {
        all
    };
    if symmetry {
        let nodes = scenario.protocol.interchangeable(&scenario.values);
        space = space.with_symmetry(&nodes).map_err(|asymmetry| symmetry_conflict(&scenario, asymmetry))?;
    }
    let mut findings = Vec::new();
    let mut result = SearchResult::measure::<Failure>(&bounds, |options, watch| {
        let is_at_limit = || source.is_some_and(|source| source.limit(&scenario.values).is_some());
        let watch = &mut |progress| watch(progress).or_else(|| is_at_limit().then_some(End::Cancelled));
        let mut report = model_check::run(&space, options, watch);
        model_check::discard_results_of_limits(&scenario, &mut report);
        findings.clone_from(&report.findings);
        Ok(report.without_states())
    })?;
    if let Some(conflict) = model_check::timer_conflict(&scenario, rule)
        && !findings.iter().all(|finding| finding.outcome.is_broken())
    {
        return Err(Failure::Input(format!("no counterexample was found, but that proves nothing: {conflict}")));
    }
    let found: Vec<_> = findings.iter().map(|finding| model_check::shown(&scenario, &space, finding)).collect();
    let replay = |found: &Found| Replay { link: found.link().to_string(), order_only: found.is_order_only() };
    result.replays = found.iter().map(|found| found.as_ref().map(replay)).collect();
    let mut verdicts = model_check::verdicts(&scenario, &chosen, rule, &result.report, &found);
    let follows = source.is_some() && !is_untimed;
    if let Some(mut second) =
        follows.then(|| follow_up::search(&scenario, &timed, &chosen, &verdicts, catalogue)).flatten()
    {
        check_program::run(&mut second, &bounds, start);
        verdicts = follow_up::merged(&scenario, verdicts, second.verdicts());
    }
    let is_violated = |finding: &&Finding<()>| matches!(finding.outcome, Outcome::Violated { .. });
    let refuted: Vec<&str> = result.report.findings.iter().filter(is_violated).map(|finding| finding.id).collect();
    let later = || verdicts.rows.iter().filter(|row| !refuted.contains(&&*row.property));
    let id = scenario.protocol.id();
    let rule = match rule {
        TimerRule::Patient => "patient",
        TimerRule::Any => "any",
    };
    let limit = |allowance: &str| allowance.split_once('=').map(|(kind, limit)| (kind.to_owned(), limit.to_owned()));
    if bounds.json {
        let number = |(kind, limit): (String, String)| (kind, limit.parse::<u8>().unwrap_or(0).into());
        let faults: Map<String, Value> = faults.split(',').filter_map(limit).map(number).collect();
        later().for_each(|row| check_program::correct(&mut result, row, catalogue));
        let mut object = result.to_json();
        object.insert("protocol".to_owned(), id.into());
        object.insert("timers".to_owned(), rule.into());
        object.insert("partial_order".to_owned(), partial_order.into());
        object.insert("symmetry".to_owned(), symmetry.into());
        object.insert("faults".to_owned(), faults.into());
        object.insert("at_most".to_owned(), total.into());
        let mut object = Value::Object(object);
        verdicts::add_to_json(&verdicts, &mut object);
        writeln!(out, "{object}")?;
    } else {
        let faults = if faults.is_empty() { "none".to_owned() } else { faults.replace(',', ", ") };
        writeln!(out, "protocol    {id}, untimed, timers {rule}")?;
        writeln!(out, "faults      {faults}; at most {total} in total")?;
        if partial_order {
            writeln!(out, "reduction   partial order: independent actions are explored in one order only")?;
        }
        if symmetry {
            writeln!(out, "reduction   symmetry: states that differ only by a permutation of nodes are merged")?;
        }
        if !scenario.faults.is_empty() {
            writeln!(out, "ignored     the scenario's own faults: only those of --faults are injected")?;
        }
        result.write_statistics(out)?;
        writeln!(out)?;
        verdicts::write_rows(&verdicts, out)?;
        result.write_findings(&|finding| refuted.contains(&finding.id), catalogue, out)?;
        later().try_for_each(|row| verdicts::write_counterexample(row, catalogue, out))?;
        verdicts::write_scope(&verdicts, &scenario, out)?;
    }
    Ok(bounds.requirement.exit_code(&verdicts, &scenario))
}

/// Names for readers. JSON keeps the IDs that links use.
struct DisplayNames {
    protocol: &'static dyn Protocol,
    topology: Topology,
}

impl DisplayNames {
    fn of(scenario: &Scenario) -> DisplayNames {
        DisplayNames { protocol: scenario.protocol, topology: scenario.protocol.topology(&scenario.values) }
    }
}

impl Names for DisplayNames {
    fn node(&self, node: NodeId) -> String {
        self.topology.display_name(node).en.into_owned()
    }

    fn item(&self, kind: &'static str, subject: Subject) -> String {
        Words::new(self.protocol, &self.topology).named(kind, subject).en.into_owned()
    }
}

fn liveness_conflict(flag: &str) -> Failure {
    Failure::Input(format!(
        "{flag} skips transitions, so it cannot check an eventually property (liveness); remove that property or {flag}"
    ))
}

fn symmetry_conflict(scenario: &Scenario, asymmetry: Asymmetry) -> Failure {
    let why = match asymmetry {
        Asymmetry::Liveness => return liveness_conflict("--symmetry"),
        Asymmetry::Nodes => format!(
            "the nodes of this {} scenario have their own IDs and data, so they are not interchangeable; remove --symmetry",
            scenario.protocol.id()
        ),
        Asymmetry::PartialOrder => "it cannot be combined with --partial-order; remove one of them".to_owned(),
        Asymmetry::InterruptedBroadcast => "a crash or pause can interrupt a broadcast, which reaches the nodes in a \
                                            fixed order; use `power`, which stops a node between steps"
            .to_owned(),
        Asymmetry::Partition => "partitions tell the nodes apart; use `drop` instead".to_owned(),
        Asymmetry::Target(node) => {
            let name = scenario.protocol.topology(&scenario.values).name(node);
            format!("a fault is restricted to {name}; allow it at any node")
        }
    };
    Failure::Input(format!("--symmetry does not apply: {why}"))
}

impl Request {
    fn read(mut scenario: Scenario, arguments: &ArgMatches) -> Result<Request, Failure> {
        let symmetry = arguments.get_flag("symmetry");
        let ids = arguments.texts("property");
        let partial_order = arguments.get_flag("partial-order");
        for setting in arguments.texts("set") {
            set(&mut scenario, setting).map_err(Failure::Input)?;
        }
        if let Some(conflict) = scenario.protocol.conflict(&scenario.values) {
            return Err(Failure::Input(conflict.en.to_string()));
        }
        let mut properties = properties(&scenario, &ids).map_err(Failure::Input)?;
        if (partial_order || symmetry) && ids.is_empty() {
            properties.retain(|property| property.kind != PropertyKind::Eventually);
        }
        let topology = scenario.protocol.topology(&scenario.values);
        let budget = match arguments.text("faults") {
            Some(text) => Budget::read(text, None, scenario.protocol, &topology)?,
            None => Budget::new(Vec::new(), 0),
        };
        let chosen = budget;
        let budget = model_check::faults(&chosen).map_err(|sentence| Failure::Input(sentence.en.into_owned()))?;
        let rule = *arguments.value("timers");
        let bounds = Bounds::read(arguments);
        let is_expiry_free = |property: &&Property| scenario.protocol.expiry_free_properties().contains(&property.id);
        if let Some(conflict) = model_check::timer_conflict(&scenario, rule)
            && !properties.iter().all(is_expiry_free)
        {
            return Err(Failure::Input(conflict.en.into_owned()));
        }
        Ok(Request { scenario, properties, rule, partial_order, symmetry, budget, chosen, bounds })
    }
}

/// Applies one `--set key=value`.
fn set(scenario: &mut Scenario, setting: &str) -> Result<(), String> {
    let Some((key, value)) = setting.split_once('=') else {
        return Err(format!("“{setting}” has no value; write --set key=value"));
    };
    let Some(parameter) = alias::parameter(scenario.protocol, key) else {
        let known = scenario.protocol.parameters().iter().map(|parameter| parameter.key).collect::<Vec<_>>().join(", ");
        return Err(format!("unknown parameter “{key}” of {}; expected one of: {known}", scenario.protocol.id()));
    };
    let value = faultline_scenario::settings::parse(scenario.protocol, parameter, value)
        .map_err(|error| error.en.to_string())?;
    scenario.set(parameter.key, value);
    Ok(())
}

/// The properties with these IDs, or all checked properties if there are none.
fn properties(scenario: &Scenario, ids: &[&str]) -> Result<Vec<&'static Property>, String> {
    if ids.is_empty() {
        return Ok(scenario.properties().collect());
    }
    ids.iter().map(|id| checked_property(scenario, id)).collect()
}
