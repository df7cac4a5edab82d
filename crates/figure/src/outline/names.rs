//! What columns and sentences call one node, or several.

use super::Source;
use super::labels::joined;
use crate::ShownRun;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::NodeId;
use faultline_text::{Text, say};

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
        self.worded_run().topology.display_name(node)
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
