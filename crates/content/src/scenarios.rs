//! Compiles `scenarios.toml`.
//!
//! Parameters and properties are declared in Rust, which a build script cannot see. So each name that the file uses
//! becomes a constant assertion whose message has the file and line.
//!
//! Scenarios appear in the catalogue in the order of the file. An ID begins with the protocol's ID.
//!
//! ```text
//! [baseline.usual]
//! one-holder.holds = "no client acquires the lock before its holder releases it"
//!
//! [scenario.redis-lock-pause]
//! question.en = "Redis lock: The holder is paused for longer than its lease. What happens?"
//! question.zh = "Redis 锁：持有者停顿超过了租期，会怎样？"
//! answer.en = "…"
//! answer.zh = "…"
//! run = "think=0ms&pause=c1@before:write.1:r+40s&until=60s"
//! about = "no-stale-write"
//! suggest = ["fence"]
//! expect.one-holder.violated = "the pause is longer than the lease"
//!
//! [suggestion.fence]
//! name.en = "Write with fencing tokens"
//! name.zh = "写入时带上 fencing token"
//! set = "fencing=on"
//! ```
//!
//! # Keys of `[scenario.<id>]`
//!
//! - `question`: the title of the scenario's page, links and embeds, so it must stand alone. State the situation, and
//!   begin with the system's name (`Raft: …`) unless the words make it obvious. Tests reject duplicates, and references
//!   to a neighbour such as "The same crash…" or "What now?".
//! - `answer`: the text that answers it.
//! - `run` (optional): a query with parameters, faults, `seed` (default 1) and `until` (default 5s). A long one may be
//!   an array of strings.
//! - `about`: the property whose verdict answers the question.
//! - `rests-on` (optional): the name of the event that answers the question, if the run would open elsewhere. It means
//!   the first such event of the run. If the `about` property fails, the event must follow the failure closely enough
//!   to share a phone's picture with it.
//! - `suggest` (optional): the names of `[suggestion.<name>]` tables.
//! - `expect.<property>.<verdict>`: the reason or source for the verdict, which is `holds`, `violated`, `not-yet` or
//!   `not-seen`. Every checked property needs one, here or in the baseline.
//! - `baseline` (optional): the `[baseline.<name>]` table with the other verdicts. It is `usual` by default, and `none`
//!   means no baseline.
//!
//! # Keys of `[suggestion.<name>]`
//!
//! A suggestion has a `name` and exactly one of these:
//!
//! - `fault` adds a fault. `@now` is the playhead. `holder` or `leader` in place of a node is whichever has that role
//!   then, or else the next to get it.
//! - `instead` replaces all faults.
//! - `set` changes one parameter.
//! - `protocol` runs the same faults under another protocol.
//!
//! `tests/catalogue/suggestions.rs` checks that each keeps the faults and hits the role that it names, and that a fix
//! has no new problem. A fix whose lesson is a trade-off names each one, with its reason: `gives-up.<property> = "…"`.
//! That applies to every scenario that offers the suggestion.

use crate::document::{Document, Error, Node, Result, list};
use crate::programs::{has_parameter, has_property};
use crate::sandboxes;
use std::collections::{BTreeMap, BTreeSet};

/// The keys of a link that hold faults. Any other key must be a parameter, so a fault missing here fails the build.
const FAULT_KEYS: [&str; 15] = [
    "crash",
    "power",
    "restart",
    "pause",
    "partition",
    "oneway",
    "reset",
    "drop",
    "twice",
    "delay",
    "slow",
    "jump",
    "rate",
    "do",
    "first",
];
/// The name of the default baseline. A scenario opts out with [`BASELINE_NONE`].
const BASELINE_DEFAULT: &str = "usual";
const BASELINE_NONE: &str = "none";

/// `program` is the `program.toml` of a protocol that is not written in Rust.
pub fn compile(document: &Document, program: Option<&Document>) -> Result<String> {
    let root = document.root().with_keys(&["suggestion", "baseline", "scenario", "sandbox"])?;
    let mut compiler =
        Compiler { root, program: program.map(Document::root), assertions: BTreeMap::new(), used: BTreeSet::new() };
    let scenarios = root.entries_of("scenario")?.into_iter().map(|(id, node)| compiler.scenario(id, node));
    let scenarios = scenarios.collect::<Result<Vec<_>>>()?;
    let Some((first, others)) = scenarios.split_first() else { return Err(root.error("there is no [scenario.<id>]")) };
    let mut code = format!("pub const FIRST: ScenarioSpec = {first};\n");
    code += &format!("pub static ENTRIES: &[ScenarioSpec] = &[FIRST, {}];\n", others.join(",\n"));
    for (index, (name, node)) in root.entries_of("suggestion")?.into_iter().enumerate() {
        compiler.require_use("suggestion", name, node)?;
        code += &format!("const SUGGESTION_{index}: Suggestion = {};\n", compiler.suggestion(node)?);
    }
    for (index, (name, node)) in root.entries_of("baseline")?.into_iter().enumerate() {
        compiler.require_use("baseline", name, node)?;
        code += &format!("const BASELINE_{index}: &[Expectation] = &[{}];\n", compiler.expectations(node.entries()?)?);
    }
    code += &sandboxes::compile(root, &mut compiler)?;
    for (condition, message) in &compiler.assertions {
        code += &format!("const _: () = assert!({condition}, \"{{}}\", {message:?});\n");
    }
    Ok(code)
}

pub struct Compiler<'a> {
    root: Node<'a>,
    program: Option<Node<'a>>,
    /// Each condition with the message of its first use.
    assertions: BTreeMap<String, String>,
    /// The suggestions and baselines that scenarios name.
    used: BTreeSet<(&'a str, &'a str)>,
}

impl<'a> Compiler<'a> {
    fn scenario(&mut self, id: &str, node: Node<'a>) -> Result<String> {
        node.with_keys(&["question", "answer", "run", "about", "rests-on", "suggest", "baseline", "expect"])?;
        let question = node.get("question")?.text()?;
        let answer = node.get("answer")?.text()?;
        let about = self.property(node.get("about")?.str()?, node.get("about")?);
        let run = self.run(node.optional("run").map_or(Ok(Vec::new()), Node::query)?)?;
        let rests_on = node.optional("rests-on").map(Node::str).transpose()?;
        let suggestions = list(node.items_of("suggest")?, |name| self.constant("suggestion", name.str()?, name))?;
        let baseline = match node.optional("baseline") {
            Some(name) if name.str()? == BASELINE_NONE => "&[]".to_owned(),
            Some(name) => self.constant("baseline", name.str()?, name)?,
            None => self.constant("baseline", BASELINE_DEFAULT, node).unwrap_or("&[]".to_owned()),
        };
        let expected = self.expectations(node.entries_of("expect")?)?;
        Ok(format!(
            "ScenarioSpec {{ id: {id:?}, question: {question}, answer: {answer}, about: {about}, {run} \
             rests_on: {rests_on:?}, suggestions: &[{suggestions}], expected: Expectations::but({baseline}, &[{expected}]) }}"
        ))
    }

    /// The fields of an entry that its link sets.
    pub fn run(&mut self, query: Vec<(&str, &str, Node)>) -> Result<String> {
        let mut seed = "ScenarioSpec::EMPTY.seed".to_owned();
        let mut until = "ScenarioSpec::EMPTY.until".to_owned();
        let mut parameters = Vec::new();
        let mut faults = Vec::new();
        let mut seen = BTreeSet::new();
        for (key, value, node) in query {
            match key {
                _ if FAULT_KEYS.contains(&key) => faults.push(format!("{key}={value}")),
                _ if !seen.insert(key) => return Err(node.error(format!("`{key}` is given twice"))),
                "seed" => {
                    seed = value.parse::<u64>().map_err(|_| node.error("`seed` takes a whole number"))?.to_string()
                }
                "until" => {
                    let micros =
                        micros(value).ok_or_else(|| node.error("`until` takes a time such as 12ms or 1.5s"))?;
                    until = format!("Span::micros({micros})");
                }
                _ => parameters.push(format!("({})", self.parameter(key, value, node))),
            }
        }
        Ok(format!("parameters: &[{}], seed: {seed}, faults: &{faults:?}, until: {until},", parameters.join(", ")))
    }

    fn suggestion(&mut self, node: Node) -> Result<String> {
        let mut changes = node.with_keys(&["name", "gives-up", "fault", "instead", "protocol", "set"])?.entries()?;
        changes.retain(|(key, _)| !["name", "gives-up"].contains(key));

        // Only `tests/catalogue/suggestions.rs` reads these, from the file, so they are checked but not compiled.
        for (property, reason) in node.entries_of("gives-up")? {
            self.property(property, reason);
            reason.str()?;
        }

        let change = match changes[..] {
            [("fault", fault)] => format!("SuggestedChange::Fault({})", fault.literal()?),
            [("instead", query)] => format!("SuggestedChange::Instead(&[{}])", faults(query)?),
            [("protocol", id)] => format!("SuggestedChange::Protocol({})", id.literal()?),
            [("set", query)] => match query.query()?[..] {
                [(key, value, _)] => format!("SuggestedChange::Parameter({})", self.parameter(key, value, query)),
                _ => return Err(query.error("`set` takes one key=value")),
            },
            _ => return Err(node.error("a suggestion has exactly one of fault, instead, protocol and set")),
        };
        Ok(format!("Suggestion {{ name: {}, change: {change} }}", node.get("name")?.text()?))
    }

    /// Entries of the form `<property>.<verdict> = "<reason>"`.
    fn expectations(&mut self, entries: Vec<(&str, Node)>) -> Result<String> {
        list(entries, |(property, node)| {
            let Ok(&[(word, reason)]) = node.entries().as_deref() else {
                return Err(node.error(format!("write `{property}.<verdict> = \"<reason>\"`, with one verdict")));
            };
            let property = self.property(property, node);
            let verdict = verdict(word, node)?;
            let because = reason.literal()?;
            Ok(format!("Expectation {{ property: {property}, alike: &[], verdict: {verdict}, because: {because} }}"))
        })
    }

    /// The constant that holds a suggestion or a baseline.
    fn constant(&mut self, table: &'a str, name: &'a str, node: Node) -> Result<String> {
        let index = self.root.entries_of(table)?.iter().position(|(known, _)| *known == name);
        let index = index.ok_or_else(|| node.error(format!("there is no [{table}.{name}] in this file")))?;
        self.used.insert((table, name));
        Ok(format!("{}_{index}", table.to_uppercase()))
    }

    fn require_use(&self, table: &str, name: &str, node: Node) -> Result<()> {
        let is_used = self.used.contains(&(table, name));
        if is_used { Ok(()) } else { Err(node.error(format!("no scenario uses [{table}.{name}]"))) }
    }

    /// Makes the build fail unless the protocol declares a name.
    fn require(&mut self, in_rust: String, in_program: impl FnOnce(Node) -> bool, message: Error) {
        let condition = match self.program.map(in_program) {
            Some(true) => return,
            Some(false) => "false".to_owned(),
            None => in_rust,
        };
        self.assertions.entry(condition).or_insert(message.to_string());
    }

    pub fn property(&mut self, id: &str, node: Node) -> String {
        let message = node.error(format!("this protocol has no property `{id}`"));
        self.require(format!("has_property::<Owner>({id:?})"), |program| has_property(program, id), message);
        format!("{id:?}")
    }

    pub fn parameter(&mut self, key: &str, value: &str, node: Node) -> String {
        let message =
            node.error(format!("this protocol has no parameter `{key}`, or `{value}` is not one of its choices"));
        let in_rust = format!("has_parameter::<Owner>({key:?}, {value:?})");
        self.require(in_rust, |program| has_parameter(program, key, value), message);
        format!("{key:?}, {value:?}")
    }
}

/// A query of faults only, as Rust literals. An empty array means no faults.
pub fn faults(query: Node) -> Result<String> {
    list(query.query()?, |(key, value, node)| {
        if !FAULT_KEYS.contains(&key) {
            return Err(node.error(format!("`{key}` is not a fault; expected one of {}", FAULT_KEYS.join(", "))));
        }
        Ok(format!("{:?}", format!("{key}={value}")))
    })
}

pub fn verdict(word: &str, node: Node) -> Result<&'static str> {
    match word {
        "holds" => Ok("Expected::Holds"),
        "violated" => Ok("Expected::Violated"),
        "not-yet" => Ok("Expected::NotYet"),
        "not-seen" => Ok("Expected::NotSeen"),
        _ => Err(node.error(format!("unknown verdict `{word}`; expected holds, violated, not-yet or not-seen"))),
    }
}

/// A time as links write it. The simulator's own parser would have to be compiled a second time, for the build machine.
pub fn micros(time: &str) -> Option<u64> {
    const UNITS: [(&str, u64); 5] =
        [("us", 1), ("ms", 1_000), ("s", 1_000_000), ("min", 60_000_000), ("h", 3_600_000_000)];
    let (number, unit) = UNITS.iter().find_map(|(suffix, unit)| Some((time.strip_suffix(suffix)?, *unit)))?;
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let scaled = format!("{whole}{fraction}").parse::<u64>().ok()?.checked_mul(unit)?;
    let scale = 10u64.checked_pow(fraction.len().try_into().ok()?)?;
    (scaled % scale == 0).then_some(scaled / scale)
}
