//! Split points: functions that the initial load references but never calls. The main module ends at them.
//!
//! They are the functions of the modules listed in `modules.txt`, all `Debug` implementations, and all protocols except
//! what the front page shows of its own. Everything reachable without crossing a boundary stays in the main module.

use crate::graph::Graph;
use crate::names::{self, longest};
use std::collections::BTreeMap;

/// The file's sections: the protocols that the front page shows, the modules that only a deep link's initial load
/// calls, and the modules that no initial load calls.
const FRONT: &str = "[front]";
const LINKED: &str = "[linked]";
const LATER: &str = "[later]";
/// Starts a section like `[feature language]`: later modules that get a chunk of that name, with all that they call.
const FEATURE: &str = "[feature ";
/// Starts a section like `[extension database]`: later modules that only some visits need. Their chunk has what nothing
/// else needs.
const EXTENSION: &str = "[extension ";
/// Ends the name of an extension that only programs use, as in `[extension mutants of language]`.
const OF_LANGUAGE: &str = " of language";
/// Starts a section like `[carve-out sql/shared]`. Its chunk has what these modules would otherwise need from `later`. What
/// they would need from `language` goes into `common`. Unlike a feature, it adds nothing to `linked`.
const CARVE_OUT: &str = "[carve-out ";
/// An empty section, which asks for a chunk of what other code would otherwise borrow from the chunks of protocols.
const BORROWED: &str = "[borrowed]";
/// An empty section, which asks for a chunk for each protocol with all that its sandboxes need.
const SANDBOXES: &str = "[sandboxes]";
/// Starts a section like `[sandboxes of locks/]`: later modules that the sandboxes of the protocols in such folders need.
const SANDBOXES_OF: &str = "[sandboxes of ";

#[derive(Default)]
pub struct Boundaries {
    front: Vec<String>,
    linked: Vec<String>,
    later: Vec<String>,
    features: BTreeMap<String, Vec<String>>,
    extensions: BTreeMap<String, Vec<String>>,
    language_extensions: Vec<String>,
    carve_outs: BTreeMap<String, Vec<String>>,
    of_sandboxes: BTreeMap<String, Vec<String>>,
    pub has_borrowed: bool,
    pub has_sandboxes: bool,
}

impl Boundaries {
    pub fn parse(text: &str) -> Result<Boundaries, String> {
        let mut boundaries = Boundaries::default();
        let mut section = None;
        for line in text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#')) {
            if let Some(feature) = line.strip_prefix(FEATURE).and_then(|rest| rest.strip_suffix(']')) {
                section = Some(boundaries.features.entry(feature.to_owned()).or_default());
                continue;
            }
            if let Some(extension) = line.strip_prefix(EXTENSION).and_then(|rest| rest.strip_suffix(']')) {
                let of_language = extension.strip_suffix(OF_LANGUAGE);
                boundaries.language_extensions.extend(of_language.map(str::to_owned));
                section = Some(boundaries.extensions.entry(of_language.unwrap_or(extension).to_owned()).or_default());
                continue;
            }
            if let Some(carve_out) = line.strip_prefix(CARVE_OUT).and_then(|rest| rest.strip_suffix(']')) {
                section = Some(boundaries.carve_outs.entry(carve_out.to_owned()).or_default());
                continue;
            }
            if let Some(folder) = line.strip_prefix(SANDBOXES_OF).and_then(|rest| rest.strip_suffix(']')) {
                section = Some(boundaries.of_sandboxes.entry(folder.to_owned()).or_default());
                continue;
            }
            match (line, &mut section) {
                (FRONT, _) => section = Some(&mut boundaries.front),
                (LINKED, _) => section = Some(&mut boundaries.linked),
                (LATER, _) => section = Some(&mut boundaries.later),
                (BORROWED, _) => {
                    boundaries.has_borrowed = true;
                    section = None;
                }
                (SANDBOXES, _) => {
                    boundaries.has_sandboxes = true;
                    section = None;
                }
                _ if line.starts_with('[') => return Err(format!("modules.txt: `{line}` is not a section.")),
                (path, Some(section)) => section.push(path.to_owned()),
                _ => return Err(format!("modules.txt: `{line}` comes before the first section.")),
            }
        }
        boundaries.later.extend(boundaries.features.values().chain(boundaries.extensions.values()).flatten().cloned());
        Ok(boundaries)
    }

    /// Whether the front page's initial load does not need this function.
    pub fn contains(&self, name: &str) -> bool {
        longest(&self.linked, name) + longest(&self.later, name) > 0
            || self.is_other_protocol(name)
            || names::is_debug(name)
            || names::is_detail(name)
    }

    /// Whether no initial load needs this function.
    pub fn is_later(&self, name: &str) -> bool {
        longest(&self.later, name) > longest(&self.linked, name)
    }

    /// Whether the sandboxes of the protocol in this folder need a function that others do without.
    pub fn is_of_sandboxes(&self, name: &str, folder: &str) -> bool {
        self.of_sandboxes.iter().any(|(start, paths)| folder.starts_with(start) && longest(paths, name) > 0)
    }

    /// The feature whose modules contain this function.
    pub fn feature(&self, name: &str) -> Option<&str> {
        let best = Some(longest(&self.later, name)).filter(|length| *length > 0)?;
        self.features.iter().find(|(_, paths)| longest(paths, name) == best).map(|(feature, _)| feature.as_str())
    }

    pub fn extensions(&self) -> impl Iterator<Item = &str> {
        self.extensions.keys().map(String::as_str)
    }

    pub fn is_extension(&self, chunk: &str) -> bool {
        self.extensions.contains_key(chunk)
    }

    pub fn extends_language(&self, chunk: &str) -> bool {
        self.language_extensions.iter().any(|extension| extension == chunk)
    }

    pub fn is_in_extension(&self, name: &str, extension: &str) -> bool {
        self.extensions.get(extension).is_some_and(|paths| longest(paths, name) > 0)
    }

    pub fn carve_outs(&self) -> impl Iterator<Item = &str> {
        self.carve_outs.keys().map(String::as_str)
    }

    pub fn is_in_carve_out(&self, name: &str, carve_out: &str) -> bool {
        self.carve_outs.get(carve_out).is_some_and(|paths| longest(paths, name) > 0)
    }

    /// Whether the function belongs to a protocol that the front page does not show.
    fn is_other_protocol(&self, name: &str) -> bool {
        names::protocol(name).is_some_and(|folder| !self.front.contains(&folder))
    }

    /// The listed protocols and modules that contain no function.
    pub fn unmatched(&self, graph: &Graph) -> Vec<&str> {
        let names = graph.all_names();
        let is_unmatched = |path: &&String| !names.iter().any(|name| names::is_in(name, path));
        let is_unknown = |folder: &&String| !names.iter().any(|name| names::protocol(name).as_ref() == Some(folder));
        let modules = self.linked.iter().chain(&self.later).filter(is_unmatched);
        self.front.iter().filter(is_unknown).chain(modules).map(String::as_str).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::Boundaries;
    use crate::fixture::{LEASE, Program};

    #[test]
    fn every_function_of_a_listed_module_is_a_boundary() {
        let text = "# Why.\n[front]\nlocks/lease\n[linked]\na::b\na::c::d\n[later]\na::c\n";
        let boundaries = Boundaries::parse(text).expect("a valid list");
        for (name, is_boundary, is_later) in [
            ("a::b::make", true, false),
            ("<a::b::B as core::clone::Clone>::clone", true, false),
            ("<&mut a::c::C>::go::{closure}", true, true),
            ("a::c::d::go", true, false),
            ("a::by::make", false, false),
            ("<a::by::B as core::fmt::Debug>::fmt", true, false),
            ("<a::by::B as faultline_protocol::protocol::Protocol>::measures", true, false),
            ("core::ptr::drop_in_place::<a::c::C>", false, false),
        ] {
            assert_eq!((boundaries.contains(name), boundaries.is_later(name)), (is_boundary, is_later), "{name}");
        }
        let of = |protocol| {
            format!("<faultline_locks::{protocol}::Lock as faultline_protocol::protocol::Protocol>::topology")
        };
        assert!(boundaries.contains(&of("fencing")) && !boundaries.contains(&of("lease")));
    }

    #[test]
    fn the_longest_path_decides_a_functions_feature() {
        let text = "[feature one]\na\n[feature two]\na::b\n[later]\na::c\n";
        let boundaries = Boundaries::parse(text).expect("a valid list");
        let names = ["a::go", "a::b::go", "a::c::go", "d::go"];
        assert_eq!(names.map(|name| boundaries.feature(name)), [Some("one"), Some("two"), None, None]);
        assert_eq!(names.map(|name| boundaries.is_later(name)), [true, true, true, false]);
    }

    #[test]
    fn a_later_module_may_be_needed_by_the_sandboxes_of_some_protocols() {
        let boundaries = Boundaries::parse("[later]\na\n[sandboxes of locks/]\na::queue\n").expect("a valid list");
        let cases = [("a::queue::draw", "locks/lease"), ("a::queue::draw", "consensus/raft"), ("a::go", "locks/lease")];
        assert_eq!(cases.map(|(name, folder)| boundaries.is_of_sandboxes(name, folder)), [true, false, false]);
    }

    #[test]
    fn a_malformed_list_is_rejected_with_the_line_at_fault() {
        for (text, message) in [
            ("a::b\n[later]\n", "modules.txt: `a::b` comes before the first section."),
            ("[front]\nlocks/lease\n[latter]\na::b\n", "modules.txt: `[latter]` is not a section."),
            ("[later]\n[feature language\n", "modules.txt: `[feature language` is not a section."),
        ] {
            assert_eq!(Boundaries::parse(text).err().as_deref(), Some(message));
        }
    }

    #[test]
    fn lines_that_match_no_function_are_reported() {
        let linked = Program::calling(&["a::b::go", LEASE]).function("a::b::go", &[]).function(LEASE, &[]).link();
        let text = "[front]\nlocks/lease\nlocks/leas\n[linked]\na\nb\n[later]\na::b\na::c\n[feature f]\nd\n";
        let boundaries = Boundaries::parse(text).expect("a valid list");
        assert_eq!(boundaries.unmatched(&linked.graph()), ["locks/leas", "b", "a::c", "d"]);
    }
}
