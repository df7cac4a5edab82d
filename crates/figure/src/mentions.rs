//! Typed mentions of nodes in the catalogue's texts: `{@c2}` stands for the display name of the node `c2`.

use crate::ShownRun;
use faultline_sim::topology::Topology;
use faultline_text::{Text, spaced};

const OPENING: &str = "{@";
const CLOSING: char = '}';

/// The words before the first mention, the ID in it, and the rest.
fn split(template: &str) -> Option<(&str, &str, &str)> {
    let (before, rest) = template.split_once(OPENING)?;
    let (id, after) = rest.split_once(CLOSING)?;
    Some((before, id, after))
}

/// A mention of an unknown node stays as it is.
pub(crate) fn expand(template: &Text, topology: &Topology) -> Text {
    let en = fill(&template.en, topology, |name| format!("{name}"));
    let zh = fill(&template.zh, topology, |name| format!("{name:#}"));
    Text { en: en.into(), zh: spaced(zh) }
}

fn fill(template: &str, topology: &Topology, write: fn(Text) -> String) -> String {
    let mut filled = String::new();
    let mut rest = template;
    while let Some((before, id, after)) = split(rest) {
        filled += before;
        match topology.named(id) {
            Some(node) => filled += &write(topology.display_name(node)),
            None => filled += &format!("{OPENING}{id}{CLOSING}"),
        }
        rest = after;
    }
    filled + rest
}

/// Whether the topology has every node that a template mentions.
pub(crate) fn are_known(template: &Text, topology: &Topology) -> bool {
    for mut rest in [&*template.en, &*template.zh] {
        while let Some((_, id, after)) = split(rest) {
            if topology.named(id).is_none() {
                return false;
            }
            rest = after;
        }
    }
    true
}

/// Whether a template expands to this text under some names.
pub(crate) fn can_expand_to(template: &Text, text: &Text) -> bool {
    let Some((start, _, mut rest)) = split(&template.en) else { return template.en == text.en };
    let Some(mut unread) = text.en.strip_prefix(start) else { return false };

    while let Some((between, _, after)) = split(rest) {
        let Some((_, later)) = unread.split_once(between) else { return false };
        unread = later;
        rest = after;
    }
    unread.ends_with(rest)
}

impl ShownRun {
    /// A text of the catalogue's annotations or of a sandbox's controls and tries, with each `{@id}` replaced by that node's
    /// display name. A mention of an unknown node stays as it is.
    pub fn expand_mentions(&self, template: &Text) -> Text {
        expand(template, &self.topology)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::Errand;
    use faultline_scenario::Scenario;
    use faultline_sim::trace::NodeId;

    const TEMPLATE: Text = Text::new("{@a} keeps {@a}'s lock.", "锁仍归{@a}所有，{@a}未释放。");

    fn topology(name: Text) -> Topology {
        Topology { renamed: vec![(NodeId(0), name)], ..ShownRun::of(Scenario::of(&Errand)).run.topology }
    }

    #[test]
    fn a_mention_is_spaced_by_its_name() {
        let latin = expand(&TEMPLATE, &topology(Text::same("Web")));
        assert_eq!(latin, Text::new("Web keeps Web's lock.", "锁仍归 Web 所有，Web 未释放。"));
        assert_eq!(expand(&TEMPLATE, &topology(Text::same("网关"))).zh, "锁仍归网关所有，网关未释放。");

        assert!(can_expand_to(&TEMPLATE, &latin));
        assert!(!can_expand_to(&TEMPLATE, &Text::same("Web loses Web's lock.")));
    }

    #[test]
    fn a_name_is_not_expanded_and_an_unknown_node_stays() {
        let topology = topology(Text::same("{@w1}"));
        let template = Text::same("{@a}, {@z}, {@");
        assert_eq!(expand(&template, &topology), Text::same("{@w1}, {@z}, {@"));
        assert!(!are_known(&template, &topology) && are_known(&TEMPLATE, &topology));
    }
}
