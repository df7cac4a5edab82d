//! Reads `scenarios.toml`.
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

use crate::document::{Document, Node, Result, kept, list};
use faultline_specs::scenario::{Expectation, Expected, ScenarioSpec, SuggestedChange, Suggestion};
use std::collections::BTreeSet;

/// The keys of a link that hold faults. Any other key must be a parameter, so a fault missing here fails the family's tests.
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

pub fn read(document: &Document) -> Result<Vec<ScenarioSpec>> {
    let root = document.root().with_keys(&["suggestion", "baseline", "scenario", "sandbox"])?;
    let mut reader = Reader { root, used: BTreeSet::new() };
    let mut scenarios = Vec::new();
    for (id, node) in root.entries_of("scenario")? {
        scenarios.push(reader.scenario(id, node)?);
    }
    if scenarios.is_empty() {
        return Err(root.error("there is no [scenario.<id>]"));
    }

    for table in ["suggestion", "baseline"] {
        for (name, node) in root.entries_of(table)? {
            if !reader.used.contains(&(table, name)) {
                return Err(node.error(format!("no scenario uses [{table}.{name}]")));
            }
        }
    }
    Ok(scenarios)
}

struct Reader<'a> {
    root: Node<'a>,
    /// The suggestions and baselines that scenarios name.
    used: BTreeSet<(&'a str, &'a str)>,
}

impl<'a> Reader<'a> {
    fn scenario(&mut self, id: &str, node: Node<'a>) -> Result<ScenarioSpec> {
        node.with_keys(&["question", "answer", "run", "about", "rests-on", "suggest", "baseline", "expect"])?;
        Ok(ScenarioSpec {
            question: node.text_of("question")?,
            answer: node.text_of("answer")?,
            rests_on: node.maybe("rests-on", Node::kept)?,
            suggestions: list(node.items_of("suggest")?, |name| {
                suggestion(self.shared("suggestion", name.str()?, name)?)
            })?,
            expected: self.expected(node)?,
            ..run(id, node)?
        })
    }

    /// The verdicts of a scenario's baseline, with its own in their place or after them.
    fn expected(&mut self, scenario: Node<'a>) -> Result<&'static [Expectation]> {
        let baseline = match scenario.optional("baseline") {
            Some(name) if name.str()? == BASELINE_NONE => None,
            Some(name) => Some(self.shared("baseline", name.str()?, name)?),
            None => self.shared("baseline", BASELINE_DEFAULT, scenario).ok(),
        };

        let mut all: Vec<Expectation> = Vec::new();
        for table in baseline.into_iter().chain(scenario.optional("expect")) {
            for (property, node) in table.entries()? {
                let expectation = expectation(property, node)?;
                match all.iter_mut().find(|known| known.property == property) {
                    Some(known) => *known = expectation,
                    None => all.push(expectation),
                }
            }
        }
        Ok(all.leak())
    }

    /// The table of a suggestion or a baseline that `place` names.
    fn shared(&mut self, table: &'a str, name: &'a str, place: Node) -> Result<Node<'a>> {
        let found = self.root.optional(table).and_then(|all| all.optional(name));
        self.used.insert((table, name));
        found.ok_or_else(|| place.error(format!("there is no [{table}.{name}] in this file")))
    }
}

/// What a scenario and a sandbox have in common: the keys `about` and `run`.
pub fn run(id: &str, table: Node) -> Result<ScenarioSpec> {
    let mut spec = ScenarioSpec { id: kept(id), about: table.get("about")?.kept()?, ..ScenarioSpec::EMPTY };
    let mut parameters = Vec::new();
    let mut faults = Vec::new();
    let mut seen = BTreeSet::new();
    for (key, value, node) in table.maybe("run", Node::query)?.unwrap_or_default() {
        match key {
            _ if FAULT_KEYS.contains(&key) => faults.push(kept(&format!("{key}={value}"))),
            _ if !seen.insert(key) => return Err(node.error(format!("`{key}` is given twice"))),
            "seed" => spec.seed = value.parse().map_err(|_| node.error("`seed` takes a whole number"))?,
            "until" => {
                spec.until_micros =
                    micros(value).ok_or_else(|| node.error("`until` takes a time such as 12ms or 1.5s"))?;
            }
            _ => parameters.push((kept(key), kept(value))),
        }
    }
    Ok(ScenarioSpec { parameters: parameters.leak(), faults: faults.leak(), ..spec })
}

fn suggestion(node: Node) -> Result<Suggestion> {
    let mut changes = node.with_keys(&["name", "gives-up", "fault", "instead", "protocol", "set"])?.entries()?;
    changes.retain(|(key, _)| !["name", "gives-up"].contains(key));

    // Only `tests/catalogue/suggestions.rs` reads these, from the file.
    for (_, reason) in node.entries_of("gives-up")? {
        reason.str()?;
    }

    let change = match changes[..] {
        [("fault", fault)] => SuggestedChange::Fault(fault.kept()?),
        [("instead", query)] => SuggestedChange::Instead(faults(query)?),
        [("protocol", id)] => SuggestedChange::Protocol(id.kept()?),
        [("set", query)] => match query.query()?[..] {
            [(key, value, _)] => SuggestedChange::Parameter(kept(key), kept(value)),
            _ => return Err(query.error("`set` takes one key=value")),
        },
        _ => return Err(node.error("a suggestion has exactly one of fault, instead, protocol and set")),
    };
    Ok(Suggestion { name: node.text_of("name")?, change })
}

/// An entry of the form `<property>.<verdict> = "<reason>"`.
fn expectation(property: &str, node: Node) -> Result<Expectation> {
    let Ok(&[(word, reason)]) = node.entries().as_deref() else {
        return Err(node.error(format!("write `{property}.<verdict> = \"<reason>\"`, with one verdict")));
    };
    Ok(Expectation { property: kept(property), verdict: verdict(word, node)?, because: reason.kept()? })
}

/// A query of faults only. An empty array means no faults.
pub fn faults(query: Node) -> Result<&'static [&'static str]> {
    list(query.query()?, |(key, value, node)| {
        if !FAULT_KEYS.contains(&key) {
            return Err(node.error(format!("`{key}` is not a fault; expected one of {}", FAULT_KEYS.join(", "))));
        }
        Ok(kept(&format!("{key}={value}")))
    })
}

pub fn verdict(word: &str, node: Node) -> Result<Expected> {
    let known = Expected::ALL.into_iter().find(|verdict| verdict.word() == word);
    known.ok_or_else(|| node.error(format!("unknown verdict `{word}`; expected holds, violated, not-yet or not-seen")))
}

/// A time as links write it. The simulator's own parser would have to be compiled a second time, for the build machine.
fn micros(time: &str) -> Option<u64> {
    const UNITS: [(&str, u64); 5] =
        [("us", 1), ("ms", 1_000), ("s", 1_000_000), ("min", 60_000_000), ("h", 3_600_000_000)];
    let (number, unit) = UNITS.iter().find_map(|(suffix, unit)| Some((time.strip_suffix(suffix)?, *unit)))?;
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let scaled = format!("{whole}{fraction}").parse::<u64>().ok()?.checked_mul(unit)?;
    let scale = 10u64.checked_pow(fraction.len().try_into().ok()?)?;
    (scaled % scale == 0).then_some(scaled / scale)
}
