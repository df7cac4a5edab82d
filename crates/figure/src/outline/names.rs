//! What columns and sentences call one node, or several.

use super::Source;
use super::labels::joined;
use super::program::component_name;
use crate::ShownRun;
use faultline_protocol::card::literal;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::NodeId;
use faultline_text::{Text, say};

const ACRONYMS: [&str; 14] =
    ["api", "atm", "cdn", "crm", "db", "dlq", "dns", "erp", "gc", "lb", "mq", "sms", "ttl", "wal"];

impl Source<'_> {
    /// "Client 1, Servers 2–4".
    pub fn names(self, nodes: &[NodeId]) -> Text {
        let mut nodes = nodes.to_vec();
        sort_by_key(&mut nodes, |node| *node);
        nodes.dedup();
        joined(
            nodes.chunk_by(|one, other| self.role(*one) == self.role(*other)).map(|alike| self.name_of_alike(alike)),
            ", ",
        )
    }

    pub fn name(self, node: NodeId) -> Text {
        name_in_steps(self.worded_run(), node)
    }

    fn name_of_alike(self, nodes: &[NodeId]) -> Text {
        let mut names: Vec<Text> = nodes.iter().map(|node| self.name(*node)).collect();

        // A user's names need not share a stem, nor differ.
        if nodes.iter().any(|node| is_renamed(self.worded_run(), *node)) {
            names.dedup();
            return joined(names.into_iter(), ", ");
        }

        let numbers: Option<Vec<u32>> = names.iter().map(|name| name.en[stem(&name.en).len()..].parse().ok()).collect();
        let Some(mut numbers) = numbers.filter(|numbers| numbers.len() > 1) else {
            return joined(names.into_iter(), ", ");
        };

        sort_by_key(&mut numbers, |number| *number);
        let is_range = numbers.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1]));
        let numbers = if is_range {
            format!("{}–{}", numbers[0], numbers[numbers.len() - 1])
        } else {
            numbers.iter().map(u32::to_string).collect::<Vec<_>>().join(", ")
        };

        let en = plural(stem(&names[0].en));
        say!("{en}{numbers}", "{}{numbers}", stem(&names[0].zh))
    }
}

/// A program's variable becomes a proper name, so that "Old has changed" reads as a sentence.
pub(crate) fn name_in_steps(run: &ShownRun, node: NodeId) -> Text {
    let name = run.topology.display_name(node);
    if run.scenario.own_source().is_none() || !name.is_untranslated() || is_renamed(run, node) {
        return name;
    }

    if let Some(name) = component_name(run, node, &name.en) {
        return name;
    }

    let own = proper(&name.en);

    let namesakes = run.topology.nodes.iter().filter(|other| proper(other.name) == own);
    if namesakes.count() > 1 { name } else { literal(own) }
}

fn is_renamed(run: &ShownRun, node: NodeId) -> bool {
    run.topology.renamed.iter().any(|(renamed, _)| *renamed == node)
}

/// A name without its number.
fn stem(name: &str) -> &str {
    name.trim_end_matches(|letter: char| letter.is_ascii_digit())
}

/// Of a name before its number. Only a plain noun has one: not Redis, ZooKeeper or etcd.
fn plural(stem: &str) -> String {
    let plain_noun = stem.strip_suffix(' ').filter(|noun| is_capitalised(noun));
    match plain_noun {
        Some(noun) if noun.ends_with("ry") => format!("{}ies ", &noun[..noun.len() - 1]),
        Some(noun) if !noun.ends_with(['s', 'x', 'h']) && !noun.ends_with("xy") => format!("{noun}s "),
        Some(noun) if noun.ends_with("ch") => format!("{noun}es "),
        _ => stem.to_owned(),
    }
}

/// Whether the first letter is the only capital.
fn is_capitalised(noun: &str) -> bool {
    noun.chars().enumerate().all(|(index, letter)| letter.is_uppercase() == (index == 0))
}

/// `order_api2` is "Order API 2".
pub(super) fn proper(variable: &str) -> String {
    let stem = stem(variable);
    let (stem, number) = if stem.len() > 1 { variable.split_at(stem.len()) } else { (variable, "") };
    let words = stem.split(['_', ' ']).chain([number]).filter(|word| !word.is_empty());
    let words = words.map(|word| if ACRONYMS.contains(&word) { word.to_ascii_uppercase() } else { word.to_owned() });

    let mut name = words.collect::<Vec<_>>().join(" ");
    if let Some(initial) = name.get_mut(..1) {
        initial.make_ascii_uppercase();
    }
    name
}
