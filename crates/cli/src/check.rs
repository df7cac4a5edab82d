//! `faultline check`: model checking of a protocol over all interleavings, within a fault budget.

use super::conclusion::Coverage;
use super::options::{self, Parsed};
use super::search_report::{Bounds, MEGABYTES_DEFAULT, Replay, SearchResult, hit_limit};
use super::timed_check::TimedCheck;
use super::{Conclusion, Failure, checked_property, help, progress, timed_check, verdicts};
use clap::parser::ValueSource;
use clap::{ArgMatches, Command};
use faultline_check::search::{End, Outcome};
use faultline_check::state_space::{Asymmetry, StateSpace, TimerRule};
use faultline_check::{Property, PropertyKind};
use faultline_protocol::Protocol;
use faultline_scenario::Scenario;
use faultline_scenario::assumed::in_force;
use faultline_scenario::assumptions::statement;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::words::Words;
use faultline_search::default_search::{DefaultSearchReport, Search as DefaultSearch};
use faultline_search::fault_injection::{Budget, Found};
use faultline_search::model_check::{self, Model};
use faultline_search::{Request, Search as _, Stages, Verdicts};
use faultline_sim::payload::Subject;
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use faultline_sim::untimed::Names;
use faultline_text::{Text, counted, grouped, say};
use serde_json::{Map, Value};
use std::io::Write;

/// The untimed model's default limit on work.
const STATES_DEFAULT: u32 = 1_000_000;

/// The command's arguments.
struct Check {
    /// With the settings of `--set`.
    scenario: Scenario,
    /// It names only the properties of `--property`.
    request: Request,
    /// What the untimed model checks.
    properties: Vec<&'static Property>,
    partial_order: bool,
    symmetry: bool,
    /// Whether an option selects the untimed model, and no search in time.
    is_untimed: bool,
    bounds: Bounds,
}

/// A finished search of the untimed model.
struct Untimed {
    budget: Budget,
    result: SearchResult,
    verdicts: Verdicts,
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
    let check = Check::read(scenario, arguments)?;
    let Check { scenario, request, bounds, .. } = &check;
    let is_program = scenario.protocol.source().is_some();
    let is_assumed = request.faults.is_none();

    // Only the search in time has every assumed fault, so it comes first. It needs a property that a run can violate.
    let is_breakable = is_program || check.properties.iter().any(|property| property.kind != PropertyKind::Sometimes);
    let mut sampled = None;
    if is_assumed && !check.is_untimed && is_breakable {
        let timed = TimedCheck::of(scenario, request, bounds, catalogue)?;
        if is_program || timed.is_decisive() {
            return timed.write(scenario, bounds, arguments.get_flag("verbose"), catalogue, out);
        }
        sampled = Some(timed.report);
    }

    let mut untimed = check.search_untimed(catalogue)?;
    if is_assumed {
        let gaps = model_check::left_out(&untimed.budget, request.timers);
        add_assumptions(&mut untimed.verdicts, scenario, &gaps, sampled.as_ref());
    }

    // The search in time has the last word: the one that came first, or for a program one with the chosen faults.
    untimed.verdicts = {
        let follows = is_program && !is_assumed && !check.is_untimed;
        let mut stages = Stages::new(scenario, &mut untimed.verdicts).then(|_| Some(sampled?.verdicts));
        if follows {
            stages = stages.then(|earlier| DefaultSearch::following(earlier, &untimed.budget, request, catalogue));
        }
        // A stage that is over takes no time, so the limit must not skip it.
        progress::finish_in_time(&mut stages, &|| follows && bounds.is_out_of_time());
        stages.verdicts()
    };

    let coverage = Coverage::Exhaustive { stopped_at_limit: hit_limit(untimed.result.report.end) };
    let conclusion = Conclusion::of_search(&untimed.verdicts, scenario, coverage);
    if bounds.json {
        writeln!(out, "{}", check.to_json(untimed, catalogue))?;
    } else {
        check.write(&untimed, matches!(conclusion, Ok(Conclusion::NotChecked)), catalogue, out)?;
    }
    conclusion
}

impl Check {
    fn search_untimed(&self, catalogue: Catalogue) -> Result<Untimed, Failure> {
        let properties = self.properties.iter().map(|property| property.id.to_owned()).collect();
        let request = Request { properties, ..self.request.clone() };
        let Model { scenario, state_space, budget, .. } = Model::of(&request, self.symmetry, catalogue)?;
        let space = self.reduced(state_space)?;

        let mut findings = Vec::new();
        let mut result = SearchResult::measure::<Failure>(&self.bounds, |watch| {
            // A program that has reached a limit of the interpreter does nothing more, so its further states mean nothing.
            let source = scenario.protocol.source();
            let is_at_limit = || source.is_some_and(|source| source.limit(&scenario.values).is_some());
            let watch = &mut |progress| watch(progress).or_else(|| is_at_limit().then_some(End::Cancelled));
            let mut report = model_check::run(&space, self.bounds.options(STATES_DEFAULT), watch);
            model_check::discard_results_of_limits(&scenario, &mut report);
            findings.clone_from(&report.findings);
            Ok(report.without_states())
        })?;
        if let Some(conflict) = model_check::timer_conflict(&scenario, request.timers)
            && !findings.iter().all(|finding| finding.outcome.is_broken())
        {
            return Err(Failure::Input(format!("no counterexample was found, but that proves nothing: {conflict}")));
        }

        let found: Vec<_> = findings.iter().map(|finding| model_check::shown(&scenario, &space, finding)).collect();
        let replay = |found: &Found| Replay { link: found.link().to_string(), order_only: found.is_order_only() };
        result.replays = found.iter().map(|found| found.as_ref().map(replay)).collect();
        let verdicts = model_check::verdicts(&scenario, &budget, request.timers, &result.report, &found);
        Ok(Untimed { budget, result, verdicts })
    }

    fn reduced(&self, mut space: StateSpace) -> Result<StateSpace, Failure> {
        let scenario = &self.scenario;
        if !self.bounds.json {
            space = space.with_names(DisplayNames::of(scenario));
        }
        if self.partial_order {
            space = space.with_partial_order_reduction().ok_or_else(|| liveness_conflict("--partial-order"))?;
        }
        if self.symmetry {
            let nodes = scenario.protocol.interchangeable(&scenario.values);
            space = space.with_symmetry(&nodes).map_err(|asymmetry| symmetry_conflict(scenario, asymmetry))?;
        }
        Ok(space)
    }

    fn faults(&self, untimed: &Untimed) -> String {
        untimed.budget.write(&self.scenario.protocol.topology(&self.scenario.values))
    }

    fn timers(&self) -> &'static str {
        match self.request.timers {
            TimerRule::WhenIdle => "patient",
            TimerRule::Any => "any",
        }
    }

    fn to_json(&self, mut untimed: Untimed, catalogue: Catalogue) -> Value {
        let mut faults = Map::new();
        for (kind, limit) in self.faults(&untimed).split(',').filter_map(|allowance| allowance.split_once('=')) {
            faults.insert(kind.to_owned(), limit.parse::<u8>().unwrap_or(0).into());
        }
        for row in &untimed.verdicts.rows {
            if !untimed.refutes(&row.property) {
                timed_check::correct(&mut untimed.result, row, catalogue);
            }
        }

        let mut object = Value::Object(untimed.result.to_json());
        object["protocol"] = self.scenario.protocol.id().into();
        object["timers"] = self.timers().into();
        object["partial_order"] = self.partial_order.into();
        object["symmetry"] = self.symmetry.into();
        object["faults"] = faults.into();
        object["at_most"] = untimed.budget.in_all().into();
        verdicts::add_to_json(&untimed.verdicts, &mut object);
        object
    }

    fn write(
        &self,
        untimed: &Untimed,
        is_undecided: bool,
        catalogue: Catalogue,
        out: &mut dyn Write,
    ) -> Result<(), Failure> {
        let Untimed { budget, result, verdicts } = untimed;
        let faults_max = budget.in_all();
        let has_assumed_faults = self.request.faults.is_none() && faults_max > 0;
        let faults = self.faults(untimed).replace(',', ", ");
        let faults = if faults.is_empty() { Budget::NONE } else { &faults };
        let origin = if has_assumed_faults { ", as assumed; restarts are free" } else { "" };

        writeln!(out, "protocol    {}, untimed, timers {}", self.scenario.protocol.id(), self.timers())?;
        writeln!(out, "faults      {faults}; at most {faults_max} in total{origin}")?;
        if self.partial_order {
            writeln!(out, "reduction   partial order: independent actions are explored in one order only")?;
        }
        if self.symmetry {
            writeln!(out, "reduction   symmetry: states that differ only by a permutation of nodes are merged")?;
        }
        if !self.scenario.faults.is_empty() {
            writeln!(out, "ignored     the scenario's own faults")?;
        }
        result.write_statistics(out)?;
        writeln!(out)?;

        verdicts::write_rows(verdicts, out)?;
        result.write_findings(&|finding| untimed.refutes(finding.id), catalogue, out)?;
        for row in verdicts.rows.iter().filter(|row| !untimed.refutes(&row.property)) {
            verdicts::write_counterexample(row, catalogue, out)?;
        }
        verdicts::write_scope(verdicts, &self.scenario, out)?;

        if is_undecided && hit_limit(result.report.end) {
            if has_assumed_faults {
                writeln!(out, "Fewer faults need fewer states: choose them with --faults, such as --faults drop=1.")?;
            }
            result.write_advice(out)?;
        }
        Ok(())
    }
}

impl Untimed {
    /// Whether the untimed model itself violates the property.
    fn refutes(&self, property: &str) -> bool {
        let mut findings = self.result.report.findings.iter();
        findings.any(|finding| finding.id == property && matches!(finding.outcome, Outcome::Violated { .. }))
    }
}

/// Adds the assumptions to the untimed model's verdicts. Its `gaps` are only notes if a search in time has sampled them.
fn add_assumptions(untimed: &mut Verdicts, scenario: &Scenario, gaps: &[Text], sampled: Option<&DefaultSearchReport>) {
    untimed.assumptions = Some(statement(&Scenario { faults: Vec::new(), ..scenario.clone() }));
    let Some(sampled) = sampled else {
        let stops = in_force(scenario, &scenario.protocol.topology(&scenario.values)).stops;
        untimed.left_out.extend((stops > 0).then_some(Text::new("nodes that stay down", "一直宕机的节点")));
        return;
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

impl Check {
    fn read(mut scenario: Scenario, arguments: &ArgMatches) -> Result<Check, Failure> {
        for setting in arguments.texts("set") {
            set(&mut scenario, setting).map_err(Failure::Input)?;
        }
        if let Some(conflict) = scenario.protocol.conflict(&scenario.values) {
            return Err(Failure::Input(conflict.en.to_string()));
        }

        let ids = arguments.texts("property");
        let symmetry = arguments.get_flag("symmetry");
        let partial_order = arguments.get_flag("partial-order");
        let mut properties = properties(&scenario, &ids).map_err(Failure::Input)?;
        if (partial_order || symmetry) && ids.is_empty() {
            properties.retain(|property| property.kind != PropertyKind::Eventually);
        }

        let timers = *arguments.value("timers");
        let is_expiry_free = |property: &&Property| scenario.protocol.expiry_free_properties().contains(&property.id);
        if let Some(conflict) = model_check::timer_conflict(&scenario, timers)
            && !properties.iter().all(is_expiry_free)
        {
            return Err(Failure::Input(conflict.en.into_owned()));
        }

        let fault_free = Scenario { faults: Vec::new(), schedule: None, ..scenario.clone() };
        let request = Request {
            properties: properties.iter().filter(|_| !ids.is_empty()).map(|property| property.id.to_owned()).collect(),
            faults: arguments.text("faults").map(str::to_owned),
            timers,
            ..Request::of(&Link::of(fault_free))
        };
        let is_given = |name| arguments.value_source(name) == Some(ValueSource::CommandLine);
        let is_untimed = ["timers", "partial-order", "symmetry", "exact", "depth"].into_iter().any(is_given);
        Ok(Check {
            scenario,
            request,
            properties,
            partial_order,
            symmetry,
            is_untimed,
            bounds: Bounds::read(arguments),
        })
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
    let value =
        faultline_scenario::settings::parse(scenario, parameter, value).map_err(|error| error.en.to_string())?;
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
