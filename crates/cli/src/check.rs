//! `faultline check`: model checking of a protocol over all interleavings, within a fault budget.

use super::conclusion::Coverage;
use super::options::{self, Parsed};
use super::search_report::{Bounds, MEGABYTES_DEFAULT, Replay, SearchResult, hit_limit};
use super::timed_check::TimedCheck;
use super::{Conclusion, Failure, checked_property, help, timed_check, verdicts};
use clap::parser::ValueSource;
use clap::{ArgMatches, Command};
use faultline_check::search::{End, Finding, Outcome};
use faultline_check::state_space::{self, Asymmetry, TimerRule};
use faultline_check::{Property, PropertyKind};
use faultline_protocol::Protocol;
use faultline_scenario::Scenario;
use faultline_scenario::assumed::in_force;
use faultline_scenario::assumptions::statement;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::words::Words;
use faultline_search::default_search::DefaultSearchReport;
use faultline_search::fault_injection::{Budget, Found};
use faultline_search::model_check;
use faultline_search::{Search as _, Verdicts, default_search, follow_up};
use faultline_sim::payload::Subject;
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use faultline_sim::untimed::Names;
use faultline_text::{Text, counted, grouped, say};
use serde_json::{Map, Value};
use std::io::Write;

/// The untimed model's default limit on work.
const STATES_DEFAULT: u32 = 1_000_000;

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
    let rules = options::one_of([("patient", TimerRule::WhenIdle), ("any", TimerRule::Any)]);
    let timed_megabytes = timed_check::MEMORY_BYTES_DEFAULT / 1_000_000;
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
                "Exits with 1 and a link to a counterexample if a property is violated, and with 3 if it stops at a limit without one.\n\
                 It injects the assumed faults, or else those of `--faults`. The scenario's own faults are ignored.\n\n\
                 It first searches as `explore` does; a program gets ten times the model checker's budget, and {timed_megabytes} MB.\n\
                 Without a violation or a proof, a protocol in Rust goes on to the untimed model. `--faults`, `--timers`, `--depth`,\n\
                 `--exact` or a reduction select that model directly. With only `--faults`, a program is then also searched in time.\n\n\
                 Of the assumed faults, the untimed model injects crashes and power losses with restarts, dropped and duplicated\n\
                 messages, and partitions; the report lists what it leaves out. It stops at {MEGABYTES_DEFAULT} MB or {STATES_DEFAULT} states.\n\
                 `--states`, `--memory-mb` or `--seconds` replace the default limit on work.\n\
                 A `patient` timer fires only when nothing else can happen; with `any`, it can fire at\n\
                 any step. `any` freezes clocks, so it is refused for a scenario that reads them (leases, TTLs, deadlines),\n\
                 unless it finds a counterexample to a property that must not rely on expiry, such as `cache-agrees`.\n\
                 Both reductions skip liveness properties. `--symmetry` needs interchangeable nodes, such as Paxos's acceptors.\n\
                 A search with pauses may never finish, because other nodes can send to a paused node forever.\n\n{}\n\
                 In the untimed model, `delay` and `jump` are not available.\n\n\
                 SQL is checked as by `explore`, but at one isolation level and with ten times the states and {timed_megabytes} MB, on one thread.\n\
                 `--set` sets its options. Those that select the untimed model do not apply.",
                options::faults_syntax()
            ),
            &[
                ("Verify agreement in two-phase commit", "check 2pc --set participants=2 --property agreement --faults crash=1"),
                ("Find a violation in three-phase commit (exits with 1)", "check 3pc --set participants=2"),
            ],
        ))
}

pub(super) fn check(
    scenario: Scenario,
    catalogue: Catalogue,
    arguments: &ArgMatches,
    out: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let Request { scenario, properties, rule, partial_order, symmetry, budget, chosen, bounds } =
        Request::read(scenario, arguments)?;
    let source = scenario.protocol.source();
    let is_given = |name| arguments.value_source(name) == Some(ValueSource::CommandLine);
    let named = properties.iter().filter(|_| is_given("property")).map(|property| property.id.to_owned()).collect();
    let fault_free = Scenario { faults: Vec::new(), schedule: None, ..scenario.clone() };
    let request = default_search::Request { properties: named, ..default_search::Request::of(&Link::of(fault_free)) };
    let is_assumed = !is_given("faults");
    let is_untimed = ["timers", "partial-order", "symmetry", "exact", "depth"].into_iter().any(is_given);

    // Only the search in time has every assumed fault, so it comes first. It needs a property that a run can violate.
    let is_breakable = source.is_some() || properties.iter().any(|property| property.kind != PropertyKind::Sometimes);
    let mut sampled = None;
    if is_assumed && !is_untimed && is_breakable {
        let timed = TimedCheck::of(&scenario, &request, &bounds, catalogue)?;
        if source.is_some() || timed.is_decisive() {
            return timed.write(&scenario, &bounds, arguments.get_flag("verbose"), catalogue, out);
        }
        sampled = Some(timed.report);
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
    let mut result = SearchResult::measure::<Failure>(&bounds, |watch| {
        let is_at_limit = || source.is_some_and(|source| source.limit(&scenario.values).is_some());
        let watch = &mut |progress| watch(progress).or_else(|| is_at_limit().then_some(End::Cancelled));
        let mut report = model_check::run(&space, bounds.options(STATES_DEFAULT), watch);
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
    if is_assumed {
        verdicts = under_assumptions(verdicts, &scenario, &model_check::left_out(&chosen, rule), sampled);
    } else if source.is_some()
        && !is_untimed
        && let Some(mut second) = follow_up::search(&scenario, &request, &chosen, &verdicts, catalogue)
    {
        timed_check::run(&mut second, &bounds);
        verdicts = follow_up::merged(&scenario, verdicts, second.verdicts());
    }
    let coverage = Coverage::Exhaustive { stopped_at_limit: hit_limit(result.report.end) };
    let conclusion = Conclusion::of_search(&verdicts, &scenario, coverage);
    let is_violated = |finding: &&Finding<()>| matches!(finding.outcome, Outcome::Violated { .. });
    let refuted: Vec<&str> = result.report.findings.iter().filter(is_violated).map(|finding| finding.id).collect();
    let later = || verdicts.rows.iter().filter(|row| !refuted.contains(&&*row.property));
    let id = scenario.protocol.id();
    let rule = match rule {
        TimerRule::WhenIdle => "patient",
        TimerRule::Any => "any",
    };
    let limit = |allowance: &str| allowance.split_once('=').map(|(kind, limit)| (kind.to_owned(), limit.to_owned()));
    if bounds.json {
        let number = |(kind, limit): (String, String)| (kind, limit.parse::<u8>().unwrap_or(0).into());
        let faults: Map<String, Value> = faults.split(',').filter_map(limit).map(number).collect();
        later().for_each(|row| timed_check::correct(&mut result, row, catalogue));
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
        let origin = if is_assumed && total > 0 { ", as assumed; restarts are free" } else { "" };
        writeln!(out, "faults      {faults}; at most {total} in total{origin}")?;
        if partial_order {
            writeln!(out, "reduction   partial order: independent actions are explored in one order only")?;
        }
        if symmetry {
            writeln!(out, "reduction   symmetry: states that differ only by a permutation of nodes are merged")?;
        }
        if !scenario.faults.is_empty() {
            writeln!(out, "ignored     the scenario's own faults")?;
        }
        result.write_statistics(out)?;
        writeln!(out)?;
        verdicts::write_rows(&verdicts, out)?;
        result.write_findings(&|finding| refuted.contains(&finding.id), catalogue, out)?;
        later().try_for_each(|row| verdicts::write_counterexample(row, catalogue, out))?;
        verdicts::write_scope(&verdicts, &scenario, out)?;
        if matches!(conclusion, Ok(Conclusion::NotChecked)) && hit_limit(result.report.end) {
            if is_assumed && total > 0 {
                writeln!(out, "Fewer faults need fewer states: choose them with --faults, such as --faults drop=1.")?;
            }
            result.write_advice(out)?;
        }
    }
    conclusion
}

/// The untimed model's verdicts with the assumptions, and with those of the search in time that has sampled its `gaps`.
fn under_assumptions(
    mut untimed: Verdicts,
    scenario: &Scenario,
    gaps: &[Text],
    sampled: Option<DefaultSearchReport>,
) -> Verdicts {
    untimed.assumptions = Some(statement(&Scenario { faults: Vec::new(), ..scenario.clone() }));
    let Some(sampled) = sampled else {
        let stops = in_force(scenario, &scenario.protocol.topology(&scenario.values)).stops;
        untimed.left_out.extend((stops > 0).then_some(Text::new("nodes that stay down", "一直宕机的节点")));
        return untimed;
    };

    untimed.left_out.retain(|what| !gaps.contains(what));
    for what in gaps {
        untimed.notes.push(say!("The untimed model leaves out {what}.", "不计时的模型不包括{what:#}。"));
    }
    let runs = counted(sampled.runs, "run");
    let number = grouped(sampled.runs);
    untimed.notes.push(say!(
        "Every kind of assumed fault was also sampled in time, in {runs}. That is not a proof.",
        "另在 {number} 次计时运行中抽样尝试了假设内的各类故障，但这不是证明。"
    ));
    follow_up::merged(scenario, untimed, sampled.verdicts)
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
        let (chosen, budget) = match arguments.text("faults") {
            Some(text) => {
                let chosen = Budget::read(text, None, scenario.protocol, &topology)?;
                let budget =
                    model_check::faults(&chosen).map_err(|sentence| Failure::Input(sentence.en.into_owned()))?;
                (chosen, budget)
            }
            None => model_check::assumed_faults(&scenario, symmetry),
        };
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
    let Some(parameter) = faultline_scenario::settings::parameter(scenario.protocol, key) else {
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
