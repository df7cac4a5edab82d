//! Boundaries: functions to which code of a first run refers, but which no first run calls. The rest of the page ends at them.
//!
//! They are the functions of modules that `modules.txt` names, which is written by hand. Implementations of `Protocol` are
//! boundaries by themselves, but for those that the front page shows, and so are those of `Debug`. What is behind no boundary stays in the rest.

use crate::graph::Graph;
use crate::names;

/// The sections of the file: the folders of protocols that the front page's first run shows; modules that first runs behind a
/// link call, although that of the front page does not; and modules that no first run calls.
const FRONT: &str = "[front]";
const LINKED: &str = "[linked]";
const LATER: &str = "[later]";

#[derive(Default)]
pub struct Boundaries {
    front: Vec<String>,
    linked: Vec<String>,
    later: Vec<String>,
}

impl Boundaries {
    pub fn read(text: &str) -> Result<Boundaries, String> {
        let mut boundaries = Boundaries::default();
        let mut section = None;
        for line in text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#')) {
            match (line, &mut section) {
                (FRONT, _) => section = Some(&mut boundaries.front),
                (LINKED, _) => section = Some(&mut boundaries.linked),
                (LATER, _) => section = Some(&mut boundaries.later),
                (path, Some(section)) => section.push(path.to_owned()),
                _ => return Err(format!("modules.txt: `{line}` stands before the first section.")),
            }
        }
        Ok(boundaries)
    }

    /// Whether the front page's first run does without this function.
    pub fn has(&self, name: &str) -> bool {
        longest(&self.linked, name) + longest(&self.later, name) > 0 || self.is_elsewhere(name) || names::is_debug(name)
    }

    /// Whether every first run does.
    pub fn is_later(&self, name: &str) -> bool {
        longest(&self.later, name) > longest(&self.linked, name)
    }

    /// Whether this leads to a protocol that the front page does not show.
    fn is_elsewhere(&self, name: &str) -> bool {
        names::protocol(name).is_some_and(|folder| !self.front.contains(&folder))
    }

    /// The lines that lead nowhere: no function of that module is left.
    pub fn gone(&self, graph: &Graph) -> Vec<&str> {
        let names = graph.all_names();
        let is_gone = |path: &&String| !names.iter().any(|name| names::is_in(name, path));
        self.linked.iter().chain(&self.later).filter(is_gone).map(String::as_str).collect()
    }
}

/// How long the longest of the paths is in which a function stands; 0 if it stands in none.
fn longest(paths: &[String], name: &str) -> usize {
    paths.iter().filter(|path| names::is_in(name, path)).map(String::len).max().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::Boundaries;

    #[test]
    fn a_module_is_a_door_with_all_that_is_in_it() {
        let text = "# Why.\n[front]\nlocks/lease\n[linked]\na::b\na::c::d\n[later]\na::c\n";
        let boundaries = Boundaries::read(text).expect("it is well written");
        for (name, has, is_later) in [
            ("a::b::make", true, false),
            ("<a::b::B as core::clone::Clone>::clone", true, false),
            ("<&mut a::c::C>::go::{closure}", true, true),
            ("a::c::d::go", true, false),
            ("a::by::make", false, false),
            ("<a::by::B as core::fmt::Debug>::fmt", true, false),
            ("core::ptr::drop_in_place::<a::c::C>", false, false),
        ] {
            assert_eq!((boundaries.has(name), boundaries.is_later(name)), (has, is_later), "{name}");
        }
        let of = |protocol| {
            format!("<faultline_locks::{protocol}::Lock as faultline_protocol::protocol::Protocol>::entries")
        };
        assert!(boundaries.has(&of("fencing")) && !boundaries.has(&of("lease")));
        assert!(Boundaries::read("a\n[later]\n").is_err());
    }
}
