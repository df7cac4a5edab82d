//! `faultline explore`: the search for a minimal set of faults that violates a property.

use super::conclusion::{Coverage, Requirement};
use super::memory::Memory;
use super::options::{self, Parsed};
use super::progress;
use super::{
    Conclusion, Failure, checked_property, counterexample, default_search, designs, help, open_searchable, random_walk,
    sql, verdicts,
};
use clap::{ArgAction, ArgMatches, Command};
use faultline_check::{Property, PropertyKind};
use faultline_export::json;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::{Link, Position};
use faultline_search::BY_ORDER;
use faultline_search::default_search::Search as DefaultSearch;
use faultline_search::fault_injection::{FAULTS_IN_ALL_MAX, Progress, Search, SearchParameters, SearchStatus};
use faultline_search::{Limits, Search as _, Stages};
use faultline_search::{Request, STEPS_DEFAULT};
use faultline_text::{Text, grouped};
use serde_json::{Value, json};
use std::io::Write;
use std::time::Duration;
use web_time::Instant;

pub(super) struct Options<'a> {
    scenario: Option<&'a str>,
    pub from: Option<&'a str>,
    pub properties: Vec<&'a str>,
    pub faults: Option<&'a str>,
    pub at_most: Option<u8>,
    method: Method,
    pub steps: Option<u64>,
    pub keeps_going: bool,
    pub requirement: Requirement,
    pub json: bool,
    pub is_verbose: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Method {
    Default,
    /// Every combination of the chosen faults.
    Faults,
    /// Random walks.
    Exchanges,
}

/// The largest budget that a search may be given.
pub(super) const STEPS_MAX: u64 = 1_000_000_000_000;

/// The default budget of an exhaustive search.
const STEPS_EXHAUSTIVE: u64 = 100_000_000;
/// How long it goes on after a violation.
const STEPS_AFTER_VIOLATION: u64 = 5_000_000;

pub(super) fn input_error(message: String) -> Failure {
    Failure::Input(message)
}

pub(super) fn command() -> Command {
    let methods = options::one_of([("faults", Method::Faults), ("exchanges", Method::Exchanges)]);
    let at_most = format!("The maximum number of faults in one run, up to {FAULTS_IN_ALL_MAX}");
    let steps = format!(
        "The budget in simulation steps [default: {STEPS_DEFAULT}, or {} with `--by exchanges`; see below for `--faults`]",
        faultline_search::random_walk::STEPS_MAX
    );
    Command::new("explore")
        .about("Search for a run that violates a property, or verify that there is none")
        .args([
            options::scenario().required(false).required_unless_present("from").num_args(1..).action(ArgAction::Append).help(
                "A scenario ID, a protocol ID, a link, a .py or .sql file, a Markdown file or a folder; or several of these",
            ),
            options::property(),
            options::faults(),
            options::number_option("at-most", 1, FAULTS_IN_ALL_MAX.into(), at_most),
            options::option("from", "LINK", "Start from this run, at its `t=`; replaces the scenario"),
            options::option("by", "METHOD", "Use this method instead of the default search").value_parser(methods),
            options::number_option("steps", 1, STEPS_MAX, steps),
            options::flag("keep-going", "After a counterexample, go on for the other properties, as the page does")
                .conflicts_with_all(["faults", "at-most", "by"]),
            options::require_complete(),
            options::require_proof(),
            options::verbose(),
            options::json(),
        ])
        .args(designs::arguments())
        .after_help(help::notes(
            &format!(
                "The default search is the page's: every kind of fault inside the assumptions, against all properties. Planned\n\
                 and random faults come first, then the proofs. Each property is violated (✗), verified (✓), without a violation found (○)\n\
                 or not checked (!). It stops at a violation of the headline property or the first `--property`, unless `--keep-going`.\n\
                 Exits with 1 for ✗ and 3 for !. What fails only beyond the assumptions is listed, and changes no exit code.\n\
                 After a counterexample, it prints the `export` command that draws it on standard error, except with `--json`.\n\n\
                 For SQL, it searches every interleaving of the sessions at each of the engine's isolation levels; the chosen level\n\
                 gives the exit code. `--steps` limits the states of each search (by default {}), and `order=` is ignored.\n\
                 It also reads a server's deadlock report, in a .sql or .log file. docs/guide/sql.md describes the file and its options.\n\n\
                 In a Markdown file, it searches each fenced block marked `python faultline` or `sql faultline`. One that is also marked\n\
                 `fails` must have a violation. With several designs, `--json` prints one line for each. docs/guide/ci.md has the details.\n\n\
                 `--faults`, `--at-most` or `--by faults` select an exhaustive search of the chosen faults (by default crashes and\n\
                 dropped messages) after the link's `t=`, against safety properties unless others are named. Unless `--steps` is\n\
                 given, it stops after {STEPS_EXHAUSTIVE} steps, or {STEPS_AFTER_VIOLATION} after its latest violation. If it stops at a limit without\n\
                 a violation, it exits with 3. If it finds none, the default search checks the other properties, and a program's again, with those faults.\n\n\
                 `--by exchanges` takes random walks in which a request and its responses are one step, which suits protocols\n\
                 that retry, such as Raft. It starts from the initial state, ignores the link's faults, and does not take\n\
                 `--faults`, `--at-most` or `--from`.\n\n{}\n\
                 `--at-most` defaults to the sum of the counts, or to 2 if a kind has no count.",
                sql::budget(None).states,
                options::faults_syntax()
            ),
            &[
                ("Find a fault that breaks a Redis lock (exits with 1)", "explore 'redis-lock-pause?faults=none'"),
                ("Find a deadlock between two SQL transactions (exits with 1)", "explore '1/sql?example=gap-lock'"),
                ("Break three-phase commit with one crash (exits with 1)", "explore 3pc --faults crash:c=1"),
                (
                    "Elect two leaders in a Raft that votes twice (exits with 1)",
                    "explore '1/raft?mistake=votes-twice&pre-vote=off' --by exchanges --property one-leader",
                ),
            ],
        ))
}

impl<'a> Options<'a> {
    fn read(arguments: &'a ArgMatches) -> Options<'a> {
        Options {
            scenario: arguments.text("scenario"),
            from: arguments.text("from"),
            properties: arguments.texts("property"),
            faults: arguments.text("faults"),
            at_most: arguments.number("at-most").map(|faults| faults as u8),
            method: match arguments.get_one("by") {
                Some(method) => *method,
                None if arguments.contains_id("faults") || arguments.contains_id("at-most") => Method::Faults,
                None => Method::Default,
            },
            keeps_going: arguments.get_flag("keep-going"),
            requirement: Requirement::read(arguments),
            steps: arguments.number("steps"),
            json: arguments.get_flag("json"),
            is_verbose: arguments.get_flag("verbose"),
        }
    }

    /// The argument that names the starting run.
    pub fn start(&self) -> &'a str {
        self.from.or(self.scenario).expect("a scenario is required without --from")
    }

    pub(crate) fn is_default_search(&self) -> bool {
        self.method == Method::Default && self.from.is_none()
    }

    fn limits(&self) -> Limits {
        match self.steps {
            Some(steps_max) => Limits { steps_max, ..Limits::default() },
            None => Limits {
                steps_max: STEPS_EXHAUSTIVE,
                steps_after_violation: STEPS_AFTER_VIOLATION,
                ..Limits::default()
            },
        }
    }

    /// The link to search.
    pub fn link(&self, catalogue: Catalogue) -> Result<Link, Failure> {
        let named = self.scenario.map(|text| open_searchable(catalogue, text)).transpose()?;
        let link = open_searchable(catalogue, self.start())?;
        let scenario = &link.scenario;
        if let Some(named) = named
            && named.scenario.protocol.id() != scenario.protocol.id()
        {
            let named = named.scenario.protocol.id();
            let from = scenario.protocol.id();
            return Err(input_error(format!("--from links to a run of {from}, but the scenario uses {named}")));
        }
        require_timed(scenario)?;
        Ok(link)
    }

    /// The request of an exhaustive search. Its budget in steps is that of the stage that follows.
    fn request(&self, link: &Link) -> Result<Request, Failure> {
        let request = Request {
            from: link.at.and_then(Position::last_complete_instant),
            faults: self.faults.map(str::to_owned),
            at_most: self.at_most,
            keeps_going: true,
            limits: self.limits(),
            ..default_search::default_request(link, &self.properties)?
        };
        Ok(match self.steps {
            Some(steps_max) => Request { steps_max, ..request },
            None if self.requirement >= Requirement::Complete => request.longer(),
            None => request,
        })
    }

    fn parameters(&self, request: &Request, catalogue: Catalogue) -> Result<SearchParameters, Failure> {
        // An explicit `until=` is never extended.
        let has_until = [self.scenario, self.from].into_iter().flatten().any(|text| text.contains("until="));
        let parameters =
            if has_until { request.parameters_within_run(catalogue)? } else { request.parameters(catalogue)? };

        if parameters.properties.is_empty() {
            let id = parameters.scenario.protocol.id();
            return Err(input_error(format!("{id} has no safety property to check; name one with --property")));
        }
        Ok(parameters)
    }
}

/// A fixed interleaving has no instants at which to inject faults.
pub(super) fn require_timed(scenario: &Scenario) -> Result<(), Failure> {
    if scenario.schedule.is_some() {
        return Err(input_error(BY_ORDER.en.into_owned()));
    }
    Ok(())
}

pub(super) fn property(scenario: &Scenario, id: &str) -> Result<&'static Property, Failure> {
    match checked_property(scenario, id).map_err(input_error)? {
        property if property.kind == PropertyKind::Sometimes => Err(input_error(format!(
            "“{id}” is a reachability property, which no single run can violate; leave out --property to check it"
        ))),
        property => Ok(property),
    }
}

struct Cost {
    elapsed: Duration,
    /// The peak resident memory, if the OS reports it.
    memory_bytes: Option<u64>,
}

pub(super) fn explore(
    catalogue: Catalogue,
    arguments: &ArgMatches,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let options = Options::read(arguments);
    if designs::are_asked_for(arguments, catalogue) {
        return designs::explore(&options, arguments, catalogue, out, err);
    }
    if options.scenario.into_iter().chain(options.from).any(sql::is_named) {
        return sql::explore(&options, arguments, out, err);
    }
    match options.method {
        Method::Default => default_search::explore(&options, catalogue, out, err),
        Method::Faults => exhaustively(&options, catalogue, out, err),
        Method::Exchanges => random_walk::explore(&options, catalogue, out, err),
    }
}

fn exhaustively(
    options: &Options,
    catalogue: Catalogue,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let request = options.request(&options.link(catalogue)?)?;
    let mut search = Search::new(options.parameters(&request, catalogue)?);
    let parameters = search.parameters().clone();
    // The second stage has the same extended run, and only the faults that the first one injects.
    let request = Request { link: Link::of(parameters.scenario.clone()).to_string(), ..request };

    let memory = Memory::watch();
    let start = Instant::now();
    let verdicts = {
        let mut stages = Stages::new(&parameters.scenario, &mut search)
            .then(|earlier| DefaultSearch::following(earlier, &parameters.budget, &request, catalogue));
        progress::finish(&mut stages);
        stages.verdicts()
    };
    let cost = Cost { elapsed: start.elapsed(), memory_bytes: memory.peak_bytes() };

    let progress = search.progress();
    let found = search.found();
    let is_at_step_limit = progress.status == SearchStatus::OutOfRuns && progress.runs <= parameters.limits.runs_max;
    // The first search's sentence would contradict a violation that only the second one has found.
    let sentence = if verdicts.has_violation() && found.is_empty() {
        Text::new("A property is violated with these faults", "这些故障会导致性质被违反")
    } else {
        progress.sentence(&parameters, found.len())
    };

    if options.json {
        let mut object = to_json(&parameters, &progress, &cost);
        object["properties"] = verdicts::properties(&verdicts).into();
        object["sentence"] = json::text(&sentence);
        verdicts::add_to_json(&verdicts, &mut object);
        writeln!(out, "{object}")?;
    } else {
        write_statistics(&parameters, &progress, &cost, out)?;
        writeln!(out, "{sentence}")?;
        verdicts::write(&verdicts, &parameters.scenario, catalogue, out)?;
        if is_at_step_limit && options.steps.is_none() {
            writeln!(out, "Stopped after {} steps; a larger --steps searches further", grouped(progress.steps))?;
        }
    }

    counterexample::suggest(counterexample::first(&verdicts), options, catalogue, out, err)?;
    let stopped_at_limit = matches!(progress.status, SearchStatus::OutOfRuns | SearchStatus::OutOfMemory);
    Conclusion::of_search(&verdicts, &parameters.scenario, Coverage::Exhaustive { stopped_at_limit })
}

fn budget_of(parameters: &SearchParameters) -> String {
    parameters.budget.write(&parameters.scenario.protocol.topology(&parameters.scenario.values))
}

pub(super) fn per_second(runs: u64, elapsed: Duration) -> u64 {
    (runs as f64 / elapsed.as_secs_f64().max(1e-9)) as u64
}

fn write_statistics(
    parameters: &SearchParameters,
    progress: &Progress,
    cost: &Cost,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    writeln!(out, "scenario    {}", Link::of(parameters.scenario.clone()))?;
    if let Some(from) = parameters.from {
        writeln!(out, "from        {from}")?;
    }
    let total = parameters.budget.in_all();
    writeln!(out, "faults      at most {total}: {}", budget_of(parameters))?;
    let Progress { runs, merged, repeating, candidates, steps, states, .. } = progress;
    writeln!(out, "runs        {runs}: {merged} pruned (state seen before), {repeating} cycles")?;
    writeln!(out, "candidates  {candidates} tried, {states} states, {steps} steps")?;
    let seconds = cost.elapsed.as_secs_f64();
    writeln!(out, "time        {seconds:.3} s, {} runs/s", per_second(*runs, cost.elapsed))?;
    if let Some(bytes) = cost.memory_bytes {
        writeln!(out, "memory      {:.1} MB peak", bytes as f64 / 1e6)?;
    }
    Ok(())
}

fn to_json(parameters: &SearchParameters, progress: &Progress, cost: &Cost) -> Value {
    json!({
        "scenario": Link::of(parameters.scenario.clone()).to_string(),
        "from_us": parameters.from.map(|from| from.as_micros()),
        "faults": budget_of(parameters),
        "at_most": parameters.budget.in_all(),
        "standing": progress.status.word(),
        "covered_at_most": progress.covered,
        "runs": progress.runs,
        "merged": progress.merged,
        "repeating": progress.repeating,
        "candidates": progress.candidates,
        "states": progress.states,
        "steps": progress.steps,
        "seconds": cost.elapsed.as_secs_f64(),
        "runs_per_second": per_second(progress.runs, cost.elapsed),
        "peak_memory_bytes": cost.memory_bytes,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_violation_limits_the_rest_of_the_search_unless_an_option_overrides_it() {
        let limits = |more: &[&str]| {
            let arguments = command().get_matches_from([&["explore", "2pc", "--faults", "crash"], more].concat());
            let limits = Options::read(&arguments).limits();
            [limits.steps_max, limits.steps_after_violation]
        };
        assert_eq!(limits(&[]), [STEPS_EXHAUSTIVE, STEPS_AFTER_VIOLATION]);
        assert_eq!(limits(&["--steps", "9"]), [9, u64::MAX]);
    }
}
