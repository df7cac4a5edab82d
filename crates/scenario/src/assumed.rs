//! A user's changes to a protocol's assumptions, and their notation in links: `assume.faults=1`.

use crate::Scenario;
use faultline_link::parsing::{InputSlice, Read, listed};
use faultline_protocol::assumptions::DUPLICATES;
use faultline_protocol::{Assumptions, Clocks};
use faultline_sim::time::Span;
use faultline_sim::topology::Topology;
use faultline_text::{Text, say};
use std::mem::discriminant;

/// What the keys begin with. No parameter's key has a dot, so none can collide.
pub(crate) const PREFIX: &str = "assume.";
const KEYS: [&str; 8] = ["faults", "stops", "reliable", "max-pause", "max-delay", "max-downtime", "clocks", "also"];
const NONE: &str = "none";
/// The limit of the fault counts, as in a program's `assume`.
pub const FAULTS_MAX: u8 = 9;
pub const CLOCKS: [(&str, Clocks); 3] = [
    ("unreliable", Clocks::Unreliable),
    ("bounded-drift", Clocks::BoundedDrift),
    ("synchronized", Clocks::Synchronized),
];

/// A new value for one field of [`Assumptions`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Assumed {
    Faults(u8),
    Stops(u8),
    /// By name, so that the nodes survive a change of the topology.
    Reliable(Vec<&'static str>),
    PauseMax(Option<Span>),
    DelayMax(Option<Span>),
    DowntimeMax(Option<Span>),
    Clocks(Clocks),
    /// The keys of excluded faults that are injected after all.
    Also(Vec<&'static str>),
}

/// The protocol's assumptions with the scenario's changes.
pub fn in_force(scenario: &Scenario, topology: &Topology) -> Assumptions {
    let mut assumptions = scenario.protocol.assumptions(&scenario.values, topology);
    for assumed in &scenario.assumed {
        assumed.apply(&mut assumptions, topology);
    }
    assumptions
}

/// The scenario's changes with one more. A value that the protocol assumes anyway is no change.
pub fn with(scenario: &Scenario, new: Assumed) -> Vec<Assumed> {
    let topology = scenario.protocol.topology(&scenario.values);
    let usual = scenario.protocol.assumptions(&scenario.values, &topology);
    let mut changed = usual.clone();
    new.apply(&mut changed, &topology);
    let is_change = Assumptions { source: usual.source, ..changed } != usual;

    let mut all = scenario.assumed.clone();
    all.retain(|old| discriminant(old) != discriminant(&new));
    if is_change {
        all.push(new);
    }
    all
}

impl Assumed {
    fn apply(&self, assumptions: &mut Assumptions, topology: &Topology) {
        match self {
            Assumed::Faults(faults) => assumptions.faults = *faults,
            // The protocol's source justifies only its own values of these two.
            Assumed::Stops(stops) => {
                assumptions.stops = *stops;
                assumptions.source = "";
            }
            Assumed::Clocks(clocks) => {
                assumptions.clocks = *clocks;
                assumptions.source = "";
            }
            Assumed::Reliable(names) => {
                assumptions.reliable = names.iter().filter_map(|name| topology.named(name)).collect();
            }
            Assumed::PauseMax(most) => assumptions.pause_max = *most,
            Assumed::DelayMax(most) => assumptions.delay_max = *most,
            Assumed::DowntimeMax(most) => assumptions.downtime_max = *most,
            Assumed::Also(keys) => assumptions.excluded.retain(|key| !keys.contains(key)),
        }
    }

    pub fn read(key: InputSlice, value: InputSlice, scenario: &Scenario, topology: &Topology) -> Read<Assumed> {
        let nodes: Vec<&str> = topology.nodes.iter().map(|node| node.name).collect();
        let faults = excludable(scenario);
        Ok(match key.after(PREFIX.len()).text() {
            "faults" => Assumed::Faults(read_count(value)?),
            "stops" => Assumed::Stops(read_count(value)?),
            "reliable" => Assumed::Reliable(read_list(value, &nodes)?),
            "max-pause" => Assumed::PauseMax(read_limit(value)?),
            "max-delay" => Assumed::DelayMax(read_limit(value)?),
            "max-downtime" => Assumed::DowntimeMax(read_limit(value)?),
            "clocks" => Assumed::Clocks(CLOCKS[position(value, &CLOCKS.map(|(word, _)| word))?].1),
            "also" => Assumed::Also(read_list(value, &faults)?),
            _ => {
                let keys = listed(KEYS);
                return Err(key.bad(
                    Text::new("unknown assumption", "没有这项假设"),
                    say!("After “{PREFIX}”, write one of: {keys}", "“{PREFIX}”之后的可选值：{keys:#}"),
                ));
            }
        })
    }

    /// As `key=value`, without the nodes and faults that no longer exist.
    pub fn write(&self, scenario: &Scenario, topology: &Topology) -> String {
        let (key, value) = match self {
            Assumed::Faults(faults) => ("faults", faults.to_string()),
            Assumed::Stops(stops) => ("stops", stops.to_string()),
            Assumed::Reliable(names) => ("reliable", write_list(names, &|name| topology.named(name).is_some())),
            Assumed::PauseMax(most) => ("max-pause", write_limit(*most)),
            Assumed::DelayMax(most) => ("max-delay", write_limit(*most)),
            Assumed::DowntimeMax(most) => ("max-downtime", write_limit(*most)),
            Assumed::Clocks(clocks) => {
                ("clocks", CLOCKS.iter().filter(|(_, known)| known == clocks).map(|(word, _)| *word).collect())
            }
            Assumed::Also(keys) => ("also", write_list(keys, &|key| excludable(scenario).contains(&key))),
        };
        format!("{PREFIX}{key}={value}")
    }
}

/// The keys of the faults that a protocol's assumptions can exclude.
fn excludable(scenario: &Scenario) -> Vec<&'static str> {
    let own = scenario.protocol.custom_faults().iter().map(|fault| fault.key);
    own.chain(scenario.protocol.source().map(|_| DUPLICATES)).collect()
}

fn position(value: InputSlice, words: &[&str]) -> Read<usize> {
    words.iter().position(|word| *word == value.text()).ok_or_else(|| {
        let words = listed(words.iter().copied().chain(words.is_empty().then_some(NONE)));
        value.bad(Text::new("invalid value", "取值无效"), say!("Expected one of: {words}", "可选值：{words:#}"))
    })
}

fn read_count(value: InputSlice) -> Read<u8> {
    value.number(0, FAULTS_MAX.into()).map(|count| count as u8)
}

fn read_limit(value: InputSlice) -> Read<Option<Span>> {
    if value.text() == NONE { Ok(None) } else { value.time().map(Some) }
}

fn write_limit(most: Option<Span>) -> String {
    most.map_or(NONE.to_owned(), |most| most.to_string())
}

fn write_list(names: &[&str], exists: &dyn Fn(&str) -> bool) -> String {
    let names: Vec<&str> = names.iter().copied().filter(|name| exists(name)).collect();
    if names.is_empty() { NONE.to_owned() } else { names.join(",") }
}

/// Some of the known words, in their order.
fn read_list(value: InputSlice, known: &[&'static str]) -> Read<Vec<&'static str>> {
    if value.text() == NONE {
        return Ok(Vec::new());
    }

    let mut is_named = vec![false; known.len()];
    for word in value.split_all(',') {
        is_named[position(word, known)?] = true;
    }
    Ok(known.iter().zip(is_named).filter_map(|(word, is_named)| is_named.then_some(*word)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::CATALOGUE;
    use crate::link::Link;

    fn read(link: &str) -> Read<Link> {
        Link::read(link, CATALOGUE)
    }

    #[test]
    fn an_invalid_assumption_says_what_is_expected() {
        for (query, expected) in [
            ("assume.fault=1", "faults"),
            ("assume.faults=10", "9"),
            ("assume.reliable=db", "w1"),
            ("assume.clocks=good", "synchronized"),
            ("assume.faults=1&assume.faults=2", "duplicate"),
        ] {
            let sentence = read(&format!("1/errand?{query}")).unwrap_err().sentence().en;
            assert!(sentence.contains(expected), "{query}: {sentence}");
        }
    }

    #[test]
    fn restoring_the_usual_value_removes_the_change() {
        let scenario = read("1/errand?assume.faults=1&assume.stops=1").unwrap().scenario;
        assert_eq!(with(&scenario, Assumed::Faults(2)), [Assumed::Stops(1)]);
    }

    #[test]
    fn plain_equality_ignores_assumptions() {
        let usual = read("1/errand").unwrap().scenario;
        let changed = read("1/errand?assume.faults=1").unwrap().scenario;
        assert_eq!(usual, changed);
        assert!(!usual.eq_with_assumptions(&changed));
        assert!(changed.eq_with_assumptions(&changed));
    }
}
